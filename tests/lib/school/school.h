/* A realistic school for tests, the demo and benchmarks. It produces the requests that the school's
 * front end would send in a year. The same options give the same bytes on every machine. Texts,
 * names, timetables and habits are those of a village school in Chechnya. All persons are invented.
 * Ask for entries in this order: school_set_up_next() for the persons, classes and pages; then
 * school_day_begin() and school_day_next() for a chosen day; or school_next(), which gives
 * everything in order and never ends. Entries are sorted by the time at which they would be sent,
 * and refer only to earlier entries.
 * A year has groups, substitutes, excuses, final marks, inspections, sign-offs and its closing. It
 * has no exemptions, consents, subscriptions and printouts. Only school_edges.h changes names,
 * teachers of pages and the UTC offset. The size of the school limits the memory, which
 * school_create() allocates. One thread. */
#ifndef TESTS_LIB_SCHOOL_SCHOOL_H
#define TESTS_LIB_SCHOOL_SCHOOL_H

#include "base/bytes.h"

enum {
    SCHOOL_GRADE_MAX = 11,
    SCHOOL_PARALLELS_MAX = 6,
    SCHOOL_FILL_MAX = 32,
    SCHOOL_LABEL_SIZE = 256,
    SCHOOL_ENTRY_ID_SIZE = 16,
};

struct school_options {
    uint64_t seed;
    uint64_t school;     /* 0: chosen from the seed */
    unsigned grade_from; /* 0: 1 */
    unsigned grade_to;   /* 0: 11 */
    unsigned parallels;  /* Classes of each grade, 1–6; 0: 1 */
    unsigned fill;       /* Mean number of pupils in a class; 0: 25 */
    /* Number of pupils in each class, at most 40. NULL: random. Must outlive the school. */
    const unsigned *class_sizes;
    unsigned week_days; /* 5 or 6; 0: 5 */
    uint32_t day;       /* The first day with lessons, such as 20261123. Must be a school day. */
    int utc_offset_minutes; /* 180 is Moscow. */
    /* Enter everything about a day on that day, and let nobody change class. Any two days that are
     * made with the same options then fit together. */
    bool whole_day;
    /* Move lessons until no teacher has two at once. A school that people look at needs that. */
    bool without_clashes;
    /* The year before that of a school with the same options and a day in the next year. It ends
     * with debtors, a pupil who is kept, graduates, and a teacher who leaves. Needs whole_day. */
    bool is_last_year;
    /* The school of `make run`. Teachers record each lesson while it lasts, everybody has enough
     * marks, and final marks follow from them. One family has two children.
     * There are two shifts, own bells for grade 1, a club and a ГПД. Needs whole_day,
     * all grades, and every day from the first of the year. */
    bool in_good_order;
    /* The index in the log of the school's first entry, if all its entries follow one after
     * another. Who signs off a page names the index that he has seen. 0: nobody signs off pages. */
    uint64_t first_index;
};

/* Whose certificate the call must use. */
enum school_sender { SCHOOL_SENDER_FOUNDER, SCHOOL_SENDER_FRONTEND };

struct school_entry {
    struct bytes
        request; /* An encoded AppendRequest. Borrowed until the next entry is requested. */
    enum school_sender sender;
    uint64_t school; /* The school of the draft. 0: the cluster. */
    uint8_t entry_id[SCHOOL_ENTRY_ID_SIZE];
    int64_t at_ms;     /* When it would be sent, in milliseconds since 1970 UTC. */
    uint32_t local_ms; /* The time of day in the school, in milliseconds. */
    uint32_t day;      /* The school day that the entry is about. */
    /* The number of its page, from 1; 0: it is about no page, or about several. Entries of
     * different pages do not depend on each other. */
    size_t page;
    bool is_unordered;     /* A message or an excuse: no other entry of the day waits for it. */
    bool is_beyond_roster; /* A part of the set-up that school_write_roster() leaves out, such as a
                              plan of topics. */
    bool is_final;         /* Final marks. They can be recorded without the lessons before them. */
    unsigned events;
    unsigned on_time, grace, late; /* Events that have a time limit, by the regulation. */
    char label[SCHOOL_LABEL_SIZE]; /* Describes the entry for people, without names. */
};

/* What a page must show for one day, after all entries that were produced so far. */
struct school_expectation {
    unsigned pupils;
    unsigned lessons;
    unsigned attendance_taken;
    unsigned absent;
    unsigned late;
    unsigned homework;
    unsigned works;
    unsigned marks;    /* Valid marks: set and not voided. */
    unsigned mark_sum; /* The sum of the numeric marks among them. */
    unsigned comments;
    unsigned corrections; /* Corrections of valid marks. */
};

struct school_page_info {
    uint64_t page;
    char class_name[8];
    const char *subject; /* Static text. */
    uint64_t teacher;
    unsigned pupils;
};

struct school;

/* Returns NULL when out of memory. Invalid options fail an assertion. */
struct school *school_create(const struct school_options *options);
void school_destroy(struct school *school);

/* Gives the next entry of the set-up. Returns false when there is none left. Call it until then,
 * before the first day. */
bool school_set_up_next(struct school *school, struct school_entry *entry);

/* Plans the lessons of a school day. It must be later than the previous one and in the same school
 * year. */
void school_day_begin(struct school *school, uint32_t day);
/* Gives the next entry that is sent before midnight of that day, including late ones about earlier
 * days. Returns false when there is none left. */
bool school_day_next(struct school *school, struct school_entry *entry);

/* Gives the rest of the set-up, then the rest of the current day, then one school day after another
 * without end. At the end of a school year it closes all classes and forms new ones with new
 * pupils. */
void school_next(struct school *school, struct school_entry *entry);

/* Pages are numbered from 0. Numbers and names change only when school_next() starts a new school
 * year. */
uint64_t school_id(const struct school *school);
uint64_t school_head(const struct school *school);
/* With is_last_year: who has no page in the next year. */
uint64_t school_former_teacher(const struct school *school);
/* The current school day. 0: none yet. */
uint32_t school_today(const struct school *school);
size_t school_page_count(const struct school *school);
struct school_page_info school_page(const struct school *school, size_t number);
/* Writes the ids of at most `most` present pupils of the page, and returns how many. 0: the page
 * takes no marks from 2 to 5. */
size_t school_marked_pupils(const struct school *school, size_t number, uint64_t *ids, size_t most);
/* Returns false if the day is not one of the last 16. */
bool school_expect(const struct school *school, size_t number, uint32_t day,
    struct school_expectation *expectation);
/* Returns the page that shows most on that day: marks, absences and homework. A school in good
 * order has the same one on all days: a page of the family's elder child. */
size_t school_page_to_show(const struct school *school, uint32_t day);

/* People who have to do with this page, and no two of them the same if the school is large enough.
 */
struct school_people {
    uint64_t head, deputy, secretary;
    uint64_t teacher, class_teacher;
    uint64_t pupil, guardian;
};
struct school_people school_people(const struct school *school, size_t number);

/* That guardian subscribes to a daily digest. code is the one that a portal sends to the address.
 */
struct school_subscription {
    int64_t at_ms;
    unsigned hour;
    const char *address, *code;
};
void school_subscribe(
    struct school *school, const struct school_subscription *wish, struct school_entry *entry);

/* A lesson of that pupil. substitute is a teacher who is free then, and none of those people. */
struct school_hour {
    uint64_t page, teacher, substitute;
    bool has_homework;
};
/* slot counts from 1. False: the pupil has no lesson then. */
bool school_hour(const struct school *school, size_t number, uint32_t day, unsigned slot,
    struct school_hour *hour);

/* The school calendar. Quarters are 01.09–24.10, 05.11–30.12, 12.01–27.03 and 06.04–26.05. Sundays
 * and public holidays are free, Saturdays too if the week has 5 days. Both functions return a day
 * as yyyymmdd. */
uint32_t school_day_on_or_before(uint32_t day, unsigned week_days);
uint32_t school_day_after(uint32_t day, unsigned week_days);

#endif
