/* Checks that the tables of an archive are those that its entries give, and that its verify.py and
 * README.txt are those of a release.
 *
 * Anybody can edit the file `drawn`. So no value in that file makes false tables agree: at most it
 * makes them "not compared", and only where an honest archive can look the same. Threads: one. */
#ifndef CLI_AUDIT_ARCHIVE_TABLES_CHECK_H
#define CLI_AUDIT_ARCHIVE_TABLES_CHECK_H

#include "documents/archive/year_archive.h"

#include <jansson.h>

enum tables_outcome { TABLES_AGREE, TABLES_DIFFER, TABLES_NOT_COMPARED };

struct tables_check {
    enum tables_outcome outcome;
    const char *reason;         /* Why the tables were not compared. */
    struct archive_drawn drawn; /* This points into the archive's files. */
    bool lacks_label;           /* The file `drawn` is missing, but the entries require it. */
    bool has_other_guide;       /* verify.py or README.txt matches no release. */
    bool is_dated_early;        /* The archive's date is before its last entry. */
    json_t *differences;        /* The differences, as the command prints them. */
    struct year_archive *truth; /* The rebuilt tables. NULL if they were not rebuilt. */
};

/* `found` is the result of a successful archive_check(). With needs_truth, the tables are rebuilt
 * even if they cannot be compared. Call tables_check_deinit() in every case. */
int tables_check_run(struct archive_files files, const struct archive_findings *found,
    bool needs_truth, struct tables_check *check, struct error *err);
void tables_check_deinit(struct tables_check *check);

/* Prints the differences, and a line with the outcome. */
void tables_check_print(const struct tables_check *check);
void tables_check_add_json(const struct tables_check *check, json_t *object);
/* Prints on standard error what the outcome means and what to do, unless all is well. */
void tables_check_warn(const struct tables_check *check);

#endif
