/* Finds the journal pages of a pupil, a class or a teacher.
 *
 * A pupil is on the pages of his class, of his groups, and on his own. With an individual plan in a
 * subject he is on his own page alone.
 *
 * Threads: the source's. Functions that return bool return false where there is no memory. */
#ifndef JOURNAL_MODEL_PAGES_H
#define JOURNAL_MODEL_PAGES_H

#include "journal/model/reading.h"

/* A page, and the days on which a pupil or teacher was on it. Both ends are inclusive. */
struct page_enrolment {
    const struct fact *opened; /* The page's PageOpened. */
    struct day_span days;
    char *subject_name; /* A cache for callers that need the name often. NULL at first. */
};

struct page_list {
    struct page_enrolment **at;
    size_t n_at; /* SOURCE_ADD() requires this name. */
};

/* Returns the page's PageOpened, or NULL if there is no such page. */
const struct fact *pages_find(struct source *source, uint64_t page);

/* Whether an absence on this page counts as a missed lesson. An absence from a club does not. */
bool pages_counts_absences(struct source *source, const struct fact *opened);

/* Returns the SchoolYearOpened of the page's year, or NULL. */
const struct fact *pages_year(struct source *source, const struct fact *opened);
/* Whether the page's school year includes one of the days. */
bool pages_is_of_days(struct source *source, const struct fact *opened, struct day_span days);
/* Whether a lesson was held on the page on one of the days. */
bool pages_has_lesson(struct source *source, const struct fact *opened, struct day_span days);

/* Returns the grade of the pupil's class on that day, or of his last class before it, or 0. */
uint8_t pages_pupil_grade(struct source *source, uint64_t pupil, uint32_t day);
/* Returns the page's grade, as in PageSummary. */
uint8_t pages_grade(struct source *source, const struct fact *opened);

/* Returns the next fact after `after` that ends the enrolment `begin` by *to_day, or NULL, and sets
 * *to_day to that end. For the first call pass after = NULL and *to_day = READING_LAST_DAY. */
const struct fact *pages_next_end(const struct source *source, struct fact_list person,
    const struct fact *begin, const struct fact *after, uint32_t *to_day);
/* Returns the move into the pupil's next class within the days, and sets his enrolment period
 * there. *at begins as 0. NULL: there is none left. */
const struct fact *pages_next_class(struct source *source, uint64_t pupil, size_t *at,
    struct day_span days, struct day_span *enrolment);
/* Adds the periods in which the pupil was on this page, within the days, sorted by day. */
bool pages_add_enrolments(struct source *source, const struct fact *opened, uint64_t pupil,
    struct day_span days, struct page_list *list);
/* Whether the pupil was in the class or group on one of the days, and from when until when. */
bool pages_enrolment_in(struct source *source, uint64_t pupil, uint64_t owner, struct day_span days,
    struct day_span *enrolment);
/* Adds the pages on which the pupil was on one of the days. */
bool pages_of_pupil(
    struct source *source, uint64_t pupil, struct day_span days, struct page_list *list);
/* Adds the pages whose marks count for the pupil in the school years of these days, with his
 * enrolment periods. A period has no days if a later school order has cancelled it entirely. */
bool pages_of_marks(
    struct source *source, uint64_t pupil, struct day_span days, struct page_list *list);
/* Whether page i is also earlier in the list, as it is for a pupil who left and returned. */
bool pages_is_again(const struct page_list *list, size_t i);
/* Adds the pages of the class, and of its groups and single pupils on these days, once each. */
bool pages_of_class(
    struct source *source, uint64_t class_id, struct day_span days, struct page_list *list);
/* Adds the pages that the teacher taught on one of the days. */
bool pages_of_teacher(
    struct source *source, uint64_t teacher, struct day_span days, struct page_list *list);

/* Adds the pages of single pupils that stay with this teacher after the individual plan ended. */
bool pages_add_kept(
    struct source *source, uint64_t teacher, uint32_t today, struct page_list *list);

struct page_teachers {
    Zhurnal__V1__PageTeacher **at;
    size_t n_at;
};
/* Returns a new PageTeacher with the person's name. NULL: no memory. */
Zhurnal__V1__PageTeacher *pages_new_teacher(struct source *source, uint64_t person);
/* Adds the person to the list, unless he is there already. */
bool pages_add_teacher(struct source *source, uint64_t person, struct page_teachers *list);
/* Adds those who taught the page on one of the days. */
bool pages_teachers(struct source *source, const struct fact *opened, struct day_span days,
    struct page_teachers *list);
/* Adds those who were class teacher on one of the days. */
bool pages_class_teachers(
    struct source *source, uint64_t class_id, struct day_span days, struct page_teachers *list);
/* Sorts the pages by subject, in the order of the Russian alphabet. */
void pages_sort(Zhurnal__V1__PageSummary **pages, size_t count);

/* Returns the page's summary, with the teachers of those days. NULL: no memory. */
Zhurnal__V1__PageSummary *pages_summary(
    struct source *source, const struct fact *opened, struct day_span days);
/* The name of the page's class, group or pupil. NULL: no memory. */
char *pages_owner_name(struct source *source, const struct fact *opened);

/* A list of distinct pupils. pages_pupils_of_row() finds all who were ever in a class or group. */
struct pupil_ids {
    uint64_t *at;
    size_t count;
};
bool pages_pupils_of_row(struct source *source, struct fact_list row, struct pupil_ids *ids);
/* Finds all who were ever in the page's class or group, or the one pupil whose own page it is. */
bool pages_pupils_ever(struct source *source, const struct fact *opened, struct pupil_ids *ids);

#endif
