/* The requests that the load generator sends, each of them once: entries of the realistic schools
 * of a district. An entry waits until the one before it on the same page is answered, so all are
 * accepted, however many are on their way. So do those of a school that belong to no page, because
 * a remark comes before its answer. Messages and excuses wait for nothing. etcd and PostgreSQL get
 * the same bytes as values. */
#ifndef TESTS_BENCH_SUPPLY_H
#define TESTS_BENCH_SUPPLY_H

#include "base/bytes.h"
#include "tests/lib/random.h"
#include "tests/lib/school/school.h"

enum { SUPPLY_SCHOOLS_MAX = 32 };

struct supply_options {
    bool for_etcd;
    uint64_t seed; /* Of the first school; the next ones follow. */
    size_t schools;
    uint32_t first_day; /* That lessons are about. */
};

struct supply_item {
    uint8_t entry_id[SCHOOL_ENTRY_ID_SIZE];
    uint8_t *request;
    size_t size;
    size_t follower; /* The number of the entry that waits for this one; 0: none. */
    bool waits;
    bool passed; /* It still waited when its turn came. */
};

struct supply {
    struct supply_options options;
    struct school *schools[SUPPLY_SCHOOLS_MAX];
    size_t *last[SUPPLY_SCHOOLS_MAX]; /* The last entry of each page; of page 0: of no page. */
    size_t school;                    /* That writes next. */
    uint64_t id;                      /* The last one of a person, or of an entry with marks. */
    struct random_stream ids;         /* Of lessons and works with many marks. */
    size_t turn;                      /* Names the school and the page that get such marks next. */
    unsigned round;                   /* How often all pages have got them. */
    struct supply_item *items;        /* From 1. */
    size_t count, capacity;
    size_t next;
    size_t *ready; /* Passed entries that wait no longer. */
    size_t ready_begin, ready_end;
};

void supply_open(struct supply *supply, const struct supply_options *options);
void supply_close(struct supply *supply);

/* These make entries; those of the last call are gone. */

/* All that the schools' front end sends before the first lesson. */
void supply_set_up(struct supply *supply);
/* With `events` 0, what teachers write from day to day. With 1, what supply_persons() makes. With
 * more, each entry has a lesson, a dictation, and so many marks for it. */
void supply_load(struct supply *supply, size_t count, unsigned events);
/* A secretary registers one person with each entry. */
void supply_persons(struct supply *supply, size_t count);

/* Returns an entry that may be sent, or NULL: none, or none before another one is answered. */
struct supply_item *supply_take(struct supply *supply);
void supply_answered(struct supply *supply, const struct supply_item *item);

#endif
