/* The example of an event (event_examples.h) is recorded, corrected and voided, with a marked text
 * in each of its parts. One pupil has a page of her own there, and the school has people who are
 * strangers to her. Nothing here names a kind of event, so a new kind is tried by itself. */
#ifndef TESTS_LIB_PLANTED_H
#define TESTS_LIB_PLANTED_H

#include "tests/lib/event_examples.h"
#include "tests/lib/every_request.h"

enum {
    FAR_TEACHER = 24,  /* Of another class. */
    NEAR_TEACHER = 25, /* Of her class, but not of her own page. */
    VERAS_MOTHER = 32, /* VERA is a classmate. */
    OWN_PAGE = 134,
    PLANTED_MAX = 8,
};

/* The texts: one about the pupil, another reason, and any other. */
#define PLANTED_PERSONAL "Личное"
#define PLANTED_REASON   "Причина"
#define PLANTED_OTHER    "Прочее"

enum planted_step { PLANTED_RECORD, PLANTED_CORRECT, PLANTED_VOID, PLANTED_STEPS };

enum planted_variant {
    PLANTED_AS_IT_IS,
    PLANTED_FOR_PUPIL,   /* It stands on her own page, or is addressed to her alone. */
    PLANTED_AMONG_PAGES, /* It names the page of FAR_TEACHER first, and then her own. */
    PLANTED_VARIANTS,
};

struct planted {
    struct example_school school;
    const struct event_row *row;
    uint64_t pupil; /* ANNA or BORIS. */
    enum planted_variant variant;
    bool is_on_own_page;
    /* Not NULL: the next step gives this text to all its parts, and adds it to its open texts. */
    const char *text;
    /* Private, up to `count`. */
    const Zhurnal__V1__Event *example;
    size_t column;
    struct arena arena;
    bool was_personal;
    /* The entries so far, also the refused ones. */
    size_t count;
    uint64_t entries[PLANTED_MAX];
    /* Of the accepted ones. */
    size_t ref_count;
    struct rules_event refs[PLANTED_STEPS];
    unsigned personal_texts; /* How many the last of them has. */
};

/* Calls each() for all examples, in each variant that they can have. Nothing of the
 * example is recorded yet. Returns how many there were. */
unsigned planted_each(void (*each)(struct planted *p));
/* False: the rules have refused it, or do not allow such a step. */
bool planted_take_step(struct planted *p, enum planted_step step);

/* Begins an entry in which the head writes a remark on OWN_PAGE. The caller ends it. */
void planted_begin_remark(struct rules_fixture *f, const char *text);

/* Requests about all that the school has. The caller sets `check`. */
struct every_request planted_requests(struct planted *p, uint64_t actor);

/* Prints a fault with the event's name, unless the same was printed just before. */
void planted_fault(const struct planted *p, const char *format, ...)
    __attribute__((format(printf, 2, 3)));
extern unsigned planted_faults;

#endif
