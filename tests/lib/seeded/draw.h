/* Draws the shape of a school, and what its office does. It writes only into the model, and calls
 * no code of the product. Pure; any thread. */
#ifndef TESTS_LIB_SEEDED_DRAW_H
#define TESTS_LIB_SEEDED_DRAW_H

#include "tests/lib/random.h"
#include "tests/lib/seeded/model.h"

struct draw {
    struct random_stream random;
    const struct model *model;
    unsigned today;
    unsigned weekdays; /* 5 or 6. */
    bool counts_on;    /* The second shift has the bells 5 to 8, and not 1 to 4 again. */
};

/* What the office records in one entry. */
struct draw_step {
    struct model_change changes[2];
    unsigned count; /* 0: there was nothing to change. */
};

/* True in one of so many calls. */
bool draw_one_in(struct draw *d, unsigned count);
/* Any member of a set that is not empty. */
unsigned draw_member(struct draw *d, unsigned set);

/* Fills an empty model with classes and pages, and with their bells and timetables as changes. */
void draw_school(struct draw *d, struct model *m);
/* It concerns no day before today. */
struct draw_step draw_step(struct draw *d);
struct model_change draw_bells(struct draw *d, unsigned day);

#endif
