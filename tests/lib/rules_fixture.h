/* A small school at the newest feature level, for tests of its rules: a head, a deputy, a
 * secretary, two teachers, a class of three with one page. Each entry is written as a person in a
 * role, at a moment of the school's own time, applied and judged.
 *
 * What goes wrong in the set-up fails the test. */
#ifndef TESTS_LIB_RULES_FIXTURE_H
#define TESTS_LIB_RULES_FIXTURE_H

#include "journal/rules/validator.h"
#include "tests/lib/ledger.h"

/* The set-up is recorded on 1 September 2026, a Tuesday. The school year is 2026/27. */
enum {
    SET_UP_DAY = 20260901,
    MONDAY = 20261123,
    TUESDAY = 20261124,
    WEDNESDAY = 20261125,

    HEAD = 11,
    DEPUTY = 12,
    SECRETARY = 13,
    TEACHER = 21,       /* Holds PAGE. */
    OTHER_TEACHER = 22, /* Holds OTHER_PAGE. */
    CLASS_TEACHER = 23,
    GUARDIAN = 31, /* Of ANNA. */
    ANNA = 41,
    BORIS = 42,
    VERA = 43,

    YEAR = 100,
    QUARTER = 101, /* The second: 5 November to 30 December. */
    CLASS = 110,   /* 5А */
    OTHER_CLASS = 111,
    SUBJECT = 120,
    OTHER_SUBJECT = 121,
    PAGE = 130,
    OTHER_PAGE = 131,
    LESSON = 1000, /* Free for tests, and all above. */
};

/* An event that was recorded, for later ones that name it. */
struct rules_event {
    uint8_t entry_id[SCHOOL_ENTRY_ID_SIZE];
    uint32_t number;
};

struct rules_fixture {
    struct ledger ledger;
    struct journal journal;
    struct arena arena; /* Holds the last verdict. */
    struct verdict verdict;
    char sentence[VERDICT_SENTENCE_SIZE]; /* Its own, in English. */
    struct rules_event year_opened;       /* The SchoolYearOpened of YEAR. */
};

/* cmocka's: *state is a struct rules_fixture. */
int rules_set_up(void **state);
int rules_tear_down(void **state);
/* The same school, in a log that began at another feature level. */
int rules_set_up_at(void **state, uint32_t level);
int rules_set_up_at_level_4(void **state);
/* The school is registered at feature level 1, and nothing else. */
int rules_set_up_at_level_1(void **state);
/* The same school as above at feature level 1, which knows no QUARTER. */
int rules_set_up_whole_at_level_1(void **state);
/* The operator raises the level, step by step. */
void rules_raise_level(struct rules_fixture *f, uint32_t to);

/* A draft whose events have this day. */
struct school_draft *rules_begin(
    struct rules_fixture *f, uint64_t person, Zhurnal__V1__Role role, uint32_t day);
/* The next entry is recorded at that moment of the school's time. */
void rules_wait_until(struct rules_fixture *f, uint32_t day, int64_t ms);
/* Records it at that day and time of the school (in milliseconds from midnight), applies it, and
 * returns the rule that refused it; 0: it was accepted. The whole verdict is f->verdict. Time may
 * not go back. */
enum rule rules_end_at(struct rules_fixture *f, uint32_t day, int64_t ms);
/* The same a second after the entry before. */
enum rule rules_end(struct rules_fixture *f);
/* The same with another certificate than a front end's: ledger_founder, ledger_operator. Begin it
 * with ledger_begin(), since no person acts. */
enum rule rules_end_as(struct rules_fixture *f, const Zhurnal__V1__Principal *principal);

/* Milliseconds from midnight. */
#define AT(hours, minutes) (((int64_t)(hours)*60 + (minutes)) * 60 * 1000)

/* Of the entry that was recorded last. */
struct rules_event rules_event(const struct rules_fixture *f, uint32_t number);
Zhurnal__V1__EventRef *rules_ref(struct school_draft *draft, const struct rules_event *event);
/* The draft's last event corrects the other one. reason 0: it gives none. */
void rules_replace(struct school_draft *draft, const struct rules_event *event,
    Zhurnal__V1__CorrectionReason reason);
void rules_void(struct school_draft *draft, const struct rules_event *event,
    Zhurnal__V1__CorrectionReason reason);

/* A mark for LESSON. */
Zhurnal__V1__MarkSet *rules_add_mark(struct school_draft *draft, uint64_t pupil, uint32_t number);
/* A final mark on PAGE, for QUARTER. */
Zhurnal__V1__FinalMarkSet *rules_add_final(
    struct school_draft *draft, uint64_t pupil, uint32_t number);
Zhurnal__V1__Mark *rules_number(struct school_draft *draft, uint32_t number);

/* For LESSON, due on WEDNESDAY. only: this pupil's; 0: everybody's. */
void rules_set_homework(struct school_draft *draft, const char *text, uint64_t only);

/* For illness. */
Zhurnal__V1__AbsenceExcused *rules_excuse(
    struct school_draft *draft, uint64_t pupil, uint32_t from_day, uint32_t to_day);
/* A group with its page in SUBJECT. */
Zhurnal__V1__PageOpened *rules_form_group(
    struct school_draft *draft, uint64_t group, uint64_t page);

/* From day to day. */
Zhurnal__V1__SubstitutionSet *rules_substitute(
    struct school_draft *draft, uint64_t absent, uint64_t substitute, uint32_t day);

/* The first one of its kind in YEAR, for all grades. */
Zhurnal__V1__PeriodDefined *rules_define_period(struct school_draft *draft, uint64_t period,
    Zhurnal__V1__PeriodKind kind, uint32_t first_day, uint32_t last_day);

Zhurnal__V1__PageOpened *rules_open_page(
    struct school_draft *draft, uint64_t page, uint64_t class_id, uint64_t subject);
Zhurnal__V1__TeachingAssigned *rules_assign(
    struct school_draft *draft, uint64_t teacher, uint64_t page, uint32_t from_day);

/* The secretary moves the pupil to another class, at 8:00 of that day or, where that is past, now.
 */
void rules_move_pupil(
    struct rules_fixture *f, uint64_t pupil, uint64_t from, uint64_t to, uint32_t day);

/* A lesson on PAGE by TEACHER, recorded at 9:00 or, where that is past, now. */
void rules_hold_lesson(struct rules_fixture *f, uint64_t lesson, uint32_t day, uint32_t slot);

#endif
