/* The state that the files of this folder share while a school is exported.
 *
 * documents/import/ reads the people, the set-up and the enrolments. Its arena has the long-lived
 * data, and jumps back to school_export.c when it is full. So anything that needs freeing must be a
 * member of this struct. Threads: one at a time. */
#ifndef DOCUMENTS_EXPORT_EXPORT_JOB_H
#define DOCUMENTS_EXPORT_EXPORT_JOB_H

#include "documents/export/oneroster.h"
#include "documents/export/school_export.h"
#include "documents/export/spreadsheet.h"
#include "documents/import/lists.h"
#include "documents/import/model/holdings.h"
#include "proto/words/scales.h"
#include "proto/words/words.h"

/* The tabs of a year's workbook that are filled page by page. */
enum export_tab {
    TAB_LESSONS,
    TAB_HOMEWORK,
    TAB_MARKS,
    TAB_RESULTS,
    TAB_ABSENCES,
    TAB_COMMENTS,
    TAB_COUNT
};

struct export_person {
    const Zhurnal__V1__Person *person;
    const char *name;
    struct held_spans enrolments; /* The person's enrolment periods in classes. */
};

struct export_page {
    const Zhurnal__V1__PageOpened *opened;
    const char *sourced_id;
    const char *owner, *subject; /* For example «7Б» and «Алгебра». */
    const char *least, *most;    /* The range of its scores in OneRoster. */
};

/* A pupil's result in a subject. It appears on each page of that subject that the pupil was on. */
struct export_result {
    const struct export_page *page;
    const struct export_person *pupil;
    const Zhurnal__V1__PeriodDefined *period;
    size_t order;      /* The position in the order of reading. */
    uint32_t last_day; /* The pupil's last day on the page; 0 if the pupil came after the period. */
    uint32_t mean, marks, absences;
    Zhurnal__V1__MarkKind final_kind;
    uint32_t final_number, final_day;
};

struct school_export {
    struct school_export_options options;
    struct school_export_counts counts;
    struct lists *lists;
    const char *school_name; /* The school's name today. The UTC offset below is today's too. */
    int32_t utc_offset_minutes;
    struct lookup known;                  /* The persons and pages of export_names.c. */
    const struct export_person **persons; /* Sorted by name. Their number is counts.persons. */
    size_t person_at;                     /* The person whose documents are read next. */

    struct document_calls calls;
    Zhurnal__V1__Actor actor;
    Zhurnal__V1__GetRosterRequest get_roster;
    Zhurnal__V1__GetPersonRequest get_person;
    Zhurnal__V1__GetPageRequest get_page;
    struct arena reply;

    /* Finds AbsenceExcused and MarksBrought by kind, and MarksBrought by pupil and subject too. */
    struct lookup documents;
    struct oneroster set;
    struct lookup line_items; /* The ids of the lineItems.csv rows written for period results. */
    struct zip_member *books; /* The workbooks of the finished years. */
    size_t book_count, book_room;

    /* The year that is being read. */
    const struct lookup_item *year_at;
    const Zhurnal__V1__SchoolYearOpened *year;
    struct spreadsheet *book;
    struct spreadsheet_tab *tabs[TAB_COUNT];
    const struct export_page **pages;
    size_t page_count, page_at;
    struct export_result *results; /* Allocated by malloc(), and reused for each year. */
    size_t result_count, result_room;
};

/* Iterates over the events of a kind that are in force, in their recorded order. */
#define EXPORT_EACH(x, at, kind, a, b)                                                \
    for (const struct lookup_item *(at) =                                             \
             export_in_force(holdings_all((x)->lists, KIND(kind), a, b), KIND(kind)); \
         (at) != NULL; (at) = export_in_force((at)->next, KIND(kind)))
#define EXPORT_ROW(tab, ...)                                                    \
    spreadsheet_add_row((tab), (const struct spreadsheet_value[]){__VA_ARGS__}, \
        sizeof((const struct spreadsheet_value[]){__VA_ARGS__}) /               \
            sizeof(struct spreadsheet_value))

/* ---- export_names.c: the names and objects for ids ---- */

/* Returns the first item from `at` on that is a fact of this kind and is in force. */
const struct lookup_item *export_in_force(const struct lookup_item *at, uint32_t kind);
/* Never returns NULL. If no person is registered with the id, its number is used as the name. */
const struct export_person *export_person(struct school_export *x, uint64_t id);
/* Returns all persons, in alphabetical order. */
const struct export_person **export_persons(struct school_export *x, size_t *count);
const struct scale *export_scale(const Zhurnal__V1__SubjectDefined *subject);
const struct export_page *export_page(
    struct school_export *x, const Zhurnal__V1__PageOpened *opened);
/* Returns the pages of the year, sorted by class and subject. */
const struct export_page **export_pages_of_year(
    struct school_export *x, uint64_t year, size_t *count);
/* Returns the pupil's class on that day, or else the last one before it, or else "". */
const char *export_class_on(
    struct school_export *x, const struct export_person *pupil, uint32_t day);
/* Returns the latest guardian link, or NULL if the person is no guardian of the pupil. `at` is one
 * of the pupil's GuardianLinked items. Each guardian is returned for only one of those items. */
const Zhurnal__V1__GuardianLinked *export_link(
    struct school_export *x, const struct lookup_item *at);
/* Returns the page's timetable that was set last, or NULL if there is none. */
const Zhurnal__V1__Event *export_timetable(struct school_export *x, uint64_t page);
/* Returns the period's grades, such as "1-9", or "" if the period is for all grades. */
const char *export_grades(struct school_export *x, const Zhurnal__V1__PeriodDefined *period);
/* Returns the name of an enum's value without its prefix, such as "DICTATION". */
const char *export_enum_name(enum words_list list, int value);

/* ---- first_format.c: the old versions of holdings_enrolments() and holdings_has_role() ---- */

struct held_spans first_format_enrolments(struct lists *l, uint64_t pupil);
bool first_format_has_role(const struct lists *l, uint64_t person, Zhurnal__V1__Role role);

/* ---- the OneRoster set, without the lessons ---- */

void set_school_write(struct school_export *x);
void set_people_write(struct school_export *x);
/* Stores a pupil's excuses and marks from other schools, which GetRoster does not return. */
void set_people_take_documents(
    struct school_export *x, uint64_t pupil, const Zhurnal__V1__GetPersonResponse *answer);
void set_people_enrol(struct school_export *x, const char *class_id, uint64_t person,
    const char *role, struct held_span span);

/* ---- a year ---- */

/* Adds the tabs of x->book, and fills those that do not come from pages. */
void year_book_begin(struct school_export *x);
/* Writes one answer into the workbook and the set. */
void page_rows_write(struct school_export *x, const struct export_page *page,
    const Zhurnal__V1__GetPageResponse *answer);
/* Stores the results of an answer. Returns false if memory runs out. */
bool year_results_take(struct school_export *x, const struct export_page *page,
    const Zhurnal__V1__GetPageResponse *answer);
/* Writes the means, the final marks, and the marks of other schools. False: out of memory. */
bool year_results_write(struct school_export *x);

/* ---- export_marks.c: one mark ---- */

struct spreadsheet_value export_mark_value(const Zhurnal__V1__Mark *mark);
struct export_score {
    const char *line_item;
    uint64_t pupil;
    const Zhurnal__V1__Mark *mark;
    uint32_t day, position, weight;
    unsigned repeat; /* Numbers the marks in one cell. A merge of persons can leave several. */
};
void export_score_write(struct school_export *x, const struct export_score *score);

#endif
