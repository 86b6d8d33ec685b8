/* Each function reads one thing that shows lessons, and adds its lines and those of the model to a
 * comparison. In a line, days and pages have the numbers of the model, and sets are hexadecimal. */
#ifndef TESTS_LIB_SEEDED_CHECKS_H
#define TESTS_LIB_SEEDED_CHECKS_H

#include "documents/printout/printout.h"
#include "tests/lib/seeded/lines.h"
#include "tests/lib/seeded/seeded.h"

/* ---- check_timetable.c: seven days from yesterday on ---- */

void seeded_check_school(const struct seeded *s, struct seeded_comparison *c);
void seeded_check_classes(const struct seeded *s, struct seeded_comparison *c);
void seeded_check_teachers(const struct seeded *s, struct seeded_comparison *c);
void seeded_check_topics(const struct seeded *s, struct seeded_comparison *c);
void seeded_check_joined(const struct seeded *s, struct seeded_comparison *c);

/* ---- check_conflicts.c: before today's first lesson ---- */

void seeded_check_clashes(const struct seeded *s, struct seeded_comparison *c);
void seeded_check_stale_changes(const struct seeded *s, struct seeded_comparison *c);
/* Takes back the changes that one conflict names. The model must not have that conflict then. */
void seeded_end_conflict(struct seeded *s, struct seeded_comparison *c);

/* ---- check_family.c: this week ---- */

void seeded_check_diaries(const struct seeded *s, struct seeded_comparison *c);
void seeded_check_calendars(const struct seeded *s, struct seeded_comparison *c);
void seeded_check_printed_diaries(const struct seeded *s, struct seeded_comparison *c);

/* What the paper's hash is taken of. The head prints it. The caller frees the text. */
char *seeded_print(const struct seeded *s, struct printout_options options);

/* ---- check_digests.c: at the hour of the digest ---- */

void seeded_check_outlooks(const struct seeded *s, struct seeded_comparison *c);
void seeded_check_digests(const struct seeded *s, struct seeded_comparison *c);

/* ---- check_reports.c: all days so far ---- */

void seeded_check_pay(const struct seeded *s, struct seeded_comparison *c);
void seeded_check_substitutions(const struct seeded *s, struct seeded_comparison *c);
void seeded_check_absences(const struct seeded *s, struct seeded_comparison *c);
void seeded_check_gaps(const struct seeded *s, struct seeded_comparison *c);

/* ---- check_past.c: these compare the product with what it has shown before ---- */

enum { SEEDED_PRINTOUTS = MODEL_CLASSES + MODEL_PAGES };

/* What was shown at the end of a week. Begin with {0}. */
struct seeded_past {
    unsigned day;
    uint64_t index;
    bool is_new;
    char *pay;
    char *printouts[SEEDED_PRINTOUTS];
};

/* Keeps the pay of all days so far, this week's diaries and the signed pages. */
void seeded_keep_past(const struct seeded *s, struct seeded_past *past);
void seeded_free_past(struct seeded_past *past);
/* These two hold only until seeded_rewrite_past() has changed something. */
void seeded_check_past_pay(
    const struct seeded *s, const struct seeded_past *past, struct seeded_comparison *c);
void seeded_check_printed_anew(
    const struct seeded *s, const struct seeded_past *past, struct seeded_comparison *c);
/* As «Проверить распечатку» makes the papers again. */
void seeded_check_printed_as_then(
    const struct seeded *s, const struct seeded_past *past, struct seeded_comparison *c);
void seeded_check_signatures(const struct seeded *s, struct seeded_comparison *c);

#endif
