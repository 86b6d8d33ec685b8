/* A school that a seed has drawn, and its model. Whatever happens is recorded in the journal and
 * noted in the model, so the two can be compared at any time. The school lives in that of
 * rules_fixture.h, with classes and people of its own. What goes wrong fails the test.
 *
 *     for each day: seeded_begin_day(), seeded_change() some times, seeded_teach_until() */
#ifndef TESTS_LIB_SEEDED_SEEDED_H
#define TESTS_LIB_SEEDED_SEEDED_H

#include "tests/lib/rules_fixture.h"
#include "tests/lib/seeded/draw.h"

/* The id of each thing is its number in the model plus one of these. */
enum {
    SEEDED_CLASS = 200,
    SEEDED_PUPIL = 220,
    SEEDED_GUARDIAN = 240, /* Of the pupil with the same number. */
    SEEDED_TEACHER = 260,
    SEEDED_PAGE = 300,
    SEEDED_SUBJECT = 320,
    SEEDED_GROUP = 340,
};

enum {
    SEEDED_DAYS = 3 * MODEL_WEEK, /* That it lives. The model knows two more weeks. */
    SEEDED_PERIOD = 102,          /* It ends with the first week. */
    SEEDED_DIGEST_HOUR = 22,      /* Of each guardian. All lessons have ended by then. */
};

struct seeded {
    uint64_t seed;
    struct rules_fixture *f;
    struct model model;
    struct draw draw;
    unsigned minute;    /* Of draw.today, up to which the lessons were taught. */
    unsigned raise_day; /* On which it goes from level 12 to 13. 0: it has begun at 13. */
    struct rules_event events[MODEL_CHANGES]; /* Of the model's changes. */
    struct rules_event subjects[MODEL_PAGES];
};

extern const char *const seeded_teachers[MODEL_TEACHERS];
extern const char *const seeded_pupils[MODEL_PUPILS];
extern const char *const seeded_subjects[MODEL_PAGES];

/* As 20261026, of a day of the model; and back. */
uint32_t seeded_date(unsigned day);
unsigned seeded_day(uint32_t date);

struct seeded *seeded_open(uint64_t seed);
void seeded_close(struct seeded *s);

/* It is early in the morning. The level is raised on its day. */
void seeded_begin_day(struct seeded *s, unsigned day);
/* The office changes something of today or later, or takes a change back. Call it before today's
 * first lesson. */
void seeded_change(struct seeded *s);
/* Voids a change of the model, or ends it yesterday if it has begun. False: it stays, because it is
 * past, or a later change needs it. */
bool seeded_take_back(struct seeded *s, unsigned change);
/* Teachers record most of the lessons that have ended, and some pupils are absent. Lessons without
 * a time end at the hour of the digest. */
void seeded_teach_until(struct seeded *s, unsigned minute);
/* Signs SEEDED_PERIOD of each page. */
void seeded_sign(struct seeded *s);
/* The office may backdate bells, or label the kinds of its subjects by corrections. Returns whether
 * it has. */
bool seeded_rewrite_past(struct seeded *s);

#endif
