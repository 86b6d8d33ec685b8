/* The internal data of the realistic school. Only the files school_*.c include this. */
#ifndef TESTS_LIB_SCHOOL_SCHOOL_MODEL_H
#define TESTS_LIB_SCHOOL_SCHOOL_MODEL_H

#include "tests/lib/school/school.h"
#include "tests/lib/school/school_calendar.h"
#include "tests/lib/school/school_curriculum.h"
#include "tests/lib/school/school_draft.h"
#include "tests/lib/school/school_names.h"
#include "tests/lib/school/school_queue.h"

enum {
    CLASS_PUPILS_MAX = 40, /* The masks of absence have a bit for each pupil. */
    CLASSES_MAX = SCHOOL_GRADE_MAX * SCHOOL_PARALLELS_MAX,
    PUPILS_MAX = CLASSES_MAX * CLASS_PUPILS_MAX,
    /* A class has up to 20 subjects, three of them for two groups. One pupil in a hundred has a
       page alone. */
    PAGES_MAX = CLASSES_MAX * 23 + PUPILS_MAX / 50,
    TEACHERS_MAX = 256,
    KEPT_DAYS = 16,
    SCHOOL_CLUBS = 2,
    WORK_EVERY = 9, /* Lessons between two written works of a page. */
    NOBODY = -1,
};

/* A separate stream of random numbers for each purpose. Streams of a day start anew each day.
 * STREAM_IDS belongs to the set-up. */
enum {
    STREAM_PEOPLE = 1,
    STREAM_SET_UP,
    STREAM_ILLNESS,
    STREAM_DAY,
    STREAM_IDS,
    STREAM_DAY_IDS,
    STREAM_MOVES,
    STREAM_EDGES,
    STREAM_GUARDIANS,
    STREAM_CLASHES,
    STREAM_LAST_YEAR,
    STREAM_CLUBS,
};

/* The periods that have final marks: four quarters for grades 1 to 9, two half-years for grades 10
 * and 11, and the year. */
enum { PERIOD_HALF_YEARS = CALENDAR_QUARTERS, PERIOD_YEAR = 6, PERIODS = 7 };

/* `busy` has a bit for each slot, by weekday. */
struct school_teacher {
    uint64_t id;
    struct school_name name;
    enum school_department department;
    unsigned hours;
    unsigned busy[CALENDAR_WEEK_DAYS_MAX];
};

struct school_pupil {
    uint64_t id;
    struct school_name name;
    int64_t skill_milli;
    int32_t ill_from, ill_until; /* Ordinals of the first and last day of the illness. */
    uint32_t born;
    int class_number; /* NOBODY: has left the school. */
    unsigned number;  /* Position in the list of the class. */
    uint64_t sibling; /* Not 0: has the guardians of that pupil, who is earlier in the list. */
    /* These two only with is_last_year. */
    int next_class; /* NOBODY: leaves in summer. */
    bool is_debtor; /* Fails in Russian. */
};

struct school_guardian {
    uint64_t id;
    struct school_name name;
    bool trustee, restricted;
};

struct school_class {
    uint64_t id;
    unsigned grade;
    unsigned letter;
    /* Everybody who was ever in the class. A pupil keeps his number, because absence masks of
     * planned entries refer to it. */
    unsigned pupils;
    unsigned short list[CLASS_PUPILS_MAX];
    uint64_t gone; /* Mask of pupils who have left. */
    int teacher;   /* The class teacher. */
    /* Page number + 1. 0: free. */
    unsigned short timetable[CALENDAR_WEEK_DAYS_MAX][CALENDAR_SLOTS];
};

struct school_page {
    uint64_t id;
    unsigned class_number;
    enum school_subject subject;
    int teacher;
    int pupil;      /* For a page of a single pupil, otherwise NOBODY. */
    uint64_t group; /* For a page of half a class, otherwise 0. Its other half has the next page. */
    unsigned half;  /* 1: pupils with even numbers, 2: with odd ones, 0: the whole class. */
    uint64_t alone; /* Mask of pupils of the class who have their own page in the subject. */
    unsigned weekday; /* A page for a single pupil has one lesson a week, in the last slot of this
                         day. */
    unsigned hours;
    unsigned lessons; /* Number of lessons in this school year. */
    unsigned
        work_phase; /* Spreads written works, so that not all pages have them in the same week. */
    uint32_t unmarked_until; /* Its final marks are given, so it gets no marks up to this day. */
};

/* In minutes from midnight. */
struct school_bell {
    unsigned begin, end;
};

struct school_club {
    uint64_t subject, group, page;
    int teacher;
    unsigned weekdays; /* A bit for each. */
    struct school_bell times;
};

/* What a teacher goes by for a pupil's next final mark. */
struct school_tally {
    unsigned sum, weight;          /* Of the marks since the last one. */
    unsigned marks;                /* Their number, also of those that are words. */
    unsigned year_sum, year_count; /* Of the final marks of this year. */
};

struct kept_day {
    uint32_t day;
    struct school_expectation pages[PAGES_MAX];
};

struct school {
    struct school_options options;
    uint64_t id;
    char name[64];
    uint64_t head, deputy, secretary;
    unsigned years_begun;
    unsigned year; /* The year in which the school year begins. */
    uint64_t year_id;
    uint64_t period_ids[PERIODS];
    uint64_t subject_ids[SUBJECT_COUNT];

    struct random_stream people, set_up, illness, ids;
    unsigned people_drawn;

    struct school_teacher teachers[TEACHERS_MAX];
    int teacher_count;
    struct school_class classes[CLASSES_MAX];
    unsigned class_count;
    struct school_pupil pupils[PUPILS_MAX];
    unsigned pupil_count;
    struct school_page pages[PAGES_MAX];
    unsigned page_count;
    struct school_club clubs[SCHOOL_CLUBS];
    unsigned club_count;

    struct school_tally tallies[PAGES_MAX][CLASS_PUPILS_MAX];
    uint64_t written;   /* Entries so far. */
    uint32_t limit_day; /* The last day on which the events of this entry are on time. 0: each has
                           its own. */
    unsigned step, step_at; /* Position in the set-up. */
    int64_t set_up_ms;

    uint32_t today;
    struct school_queue queue;
    struct kept_day kept[KEPT_DAYS];
    unsigned days_begun;

    struct school_draft draft;
};

/* school_form.c, school_timetable.c: choose persons, classes and pages for a school year. */
void school_form_year(struct school *school);
void school_form_timetable(struct school *school);
struct school_name school_draw_person(struct school *school);
struct school_pupil school_draw_pupil(struct school *school, unsigned grade);
/* Makes an id for the set-up. Each day has its own stream of ids. */
uint64_t school_draw_id(struct school *school);
/* 1.6 guardians for each pupil: the mother, and mostly the father. Returns how many. They follow
 * from the pupil alone. */
enum { GUARDIANS_MAX = 2 };
unsigned school_guardians(
    const struct school_pupil *pupil, struct school_guardian guardians[GUARDIANS_MAX]);
/* Writes a name such as «7Б». */
void school_name_class(const struct school_class *class, char out[8]);
/* The present members of a page: as a mask, their number, and a pupil by number. */
uint64_t school_page_members(const struct school *school, const struct school_page *page);
unsigned school_page_pupils(const struct school *school, const struct school_page *page);
const struct school_pupil *school_page_pupil(
    const struct school *school, const struct school_page *page, unsigned number);
/* Whether the timetable has a lesson of page `number` then. Slots count from 1. */
bool school_is_lesson(
    const struct school *school, unsigned number, unsigned weekday, unsigned slot);
/* The class must have room. */
void school_join_class(struct school *school, unsigned number, unsigned pupil);

/* school_last_year.c */
void school_go_back_a_year(struct school *school);

/* school_family.c: only for a school in good order. */
void school_form_family(struct school *school);
size_t school_family_page(const struct school *school);
void school_plan_letters(struct school *school, struct random_stream *stream);
void school_write_letter(struct school *school, const struct school_action *action, char *label);

/* school_shifts.c. Weekdays count from 0, and slots from 1. */
struct school_bell school_bell(
    const struct school *school, unsigned grade, unsigned weekday, unsigned slot);
struct school_bell school_afternoon_bell(unsigned slot);

/* school_clubs.c: only for a school in good order. */
void school_form_clubs(struct school *school);
void school_plan_clubs(struct school *school, struct random_stream *ids);
void school_write_club(struct school *school, const struct school_action *action, char *label);

/* school_set_up.c */
void school_set_up_begin(struct school *school);

/* school_move.c: decides who changes class or leaves today, and writes the entries. */
void school_move_pupils(struct school *school, struct random_stream *stream);
void school_write_move(struct school *school, const struct school_action *action, char *label);
void school_write_regroup(struct school *school, const struct school_action *action, char *label);

/* school_terms.c: what the school does beside its lessons, during a year. */
struct calendar_days school_period_days(const struct school *school, unsigned period);
/* The last day of today's quarter or half-year. */
uint32_t school_period_end(const struct school *school, unsigned grade);
/* On the last days of a quarter nobody moves: both classes would give a final mark. */
bool school_gives_final_marks(const struct school *school);
void school_plan_terms(struct school *school, struct random_stream *stream);
void school_write_term(struct school *school, const struct school_action *action, char *label);

/* school_times.c: counts the events of the draft that are on time, in grace and late. */
void school_expect_times(const struct school *school, struct school_entry *entry);

/* school_writing.c: writes the entry of an action and plans the actions that follow from it. */
void school_act(
    struct school *school, const struct school_action *action, struct school_entry *entry);

/* school_day.c */
int64_t school_local_ms(const struct school *school, uint32_t day, unsigned minutes);
uint32_t school_day_at(const struct school *school, int64_t at_ms);
/* Sets local_ms and the expected times. Call it once for each entry. */
void school_entry_time(struct school *school, struct school_entry *entry);
/* Adds the delay. If everything must be entered on the same day, the result is before midnight. */
int64_t school_later(const struct school *school, int64_t at_ms, int64_t delay_ms);

/* Returns what the page must show on the day of the entry. NULL if that day is no longer kept. */
struct school_expectation *school_expectation_of(
    struct school *school, unsigned page, uint32_t day);

#endif
