/* The proposed overall mark (итоговая отметка) of a pupil in a subject. Only this module computes
 * it. The validator warns by it from feature level 11 on, and read calls show it at every level.
 * docs/api/reading.md has the formulas.
 *
 * Nothing is allocated but the rows that are read. Threads: those of the facts' transaction. */
#ifndef JOURNAL_RULES_OVERALL_H
#define JOURNAL_RULES_OVERALL_H

#include "journal/rules/known.h"

/* With more terms or pages than these there is no proposal. */
enum { OVERALL_TERMS_MAX = 128, OVERALL_PAGES_MAX = 256 };

/* A pupil's grades and pages up to one school year. */
struct overall_pupil {
    struct facts *facts;
    uint64_t pupil;
    uint8_t first_grade, grade; /* The range of grades that count for the certificate. */
    /* The school year of each grade, the later one if it was repeated. 0: the journal lacks it. */
    uint64_t years[KNOWN_GRADE_MAX + 1];
    struct fact_list courses;
    /* The pages that the pupil was on at the last day of each school year. */
    struct overall_page {
        uint64_t page, subject;
        uint8_t grade;
    } pages[OVERALL_PAGES_MAX];
    size_t page_count;
};

struct overall_mark {
    uint8_t kind, number; /* `kind` is a zhurnal.v1.MarkKind, or 0 if there is no mark. */
};

struct overall_term {
    uint64_t subject;
    uint8_t grade, period_kind, period_number;
    struct overall_mark mark;
    bool is_copied;
};

struct overall {
    struct overall_term terms[OVERALL_TERMS_MAX];
    size_t term_count;
    struct overall_mark proposal;
    uint32_t sum, count, mean; /* Of the numeric marks; mean is in hundredths. 0: no proposal. */
};

/* Returns the facts of the CoursesSet in force for a grade and school year. There may be none. */
struct fact_list overall_courses(struct facts *facts, uint64_t year, uint8_t grade);
/* Returns the "carrier": of combined subjects, the one whose page has their overall mark. A subject
 * that is not combined is its own carrier. */
uint64_t overall_carrier(struct fact_list courses, uint64_t subject);

void overall_open(
    struct overall_pupil *p, struct facts *facts, uint64_t pupil, uint64_t year, uint8_t grade);
/* Returns the pupil's page of the subject at the end of that grade, or 0 if there was none. */
uint64_t overall_page_of(const struct overall_pupil *p, uint64_t subject, uint8_t grade);
/* The FinalMarkSet, or the MarksBrought that closes the period. NULL: there is none. */
const struct fact *overall_final(const struct overall_pupil *p, uint64_t subject, uint64_t period);
/* Adds the marks of a grade's periods, and last that of its year. It adds nothing if the pupil did
 * not have the subject then. */
void overall_add_grade(
    const struct overall_pupil *p, uint64_t subject, uint8_t grade, struct overall *overall);

/* Computes the proposed overall mark. term_count is 0 if the pupil has never had the subject. */
void overall_propose(const struct overall_pupil *p, uint64_t carrier, struct overall *overall);
/* Whether there is no proposal because of this term: it is missing, or must be retaken. */
bool overall_awaits(const struct overall_term *term);

#endif
