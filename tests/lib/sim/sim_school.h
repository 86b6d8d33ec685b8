/* What the clients of the simulated cluster write: first a little school, then one lesson with a
 * mark after another, and now and then a dismissal or the council's decision. Each entry has a
 * number, and the same bytes each time it is sent. */
#ifndef TESTS_LIB_SIM_SIM_SCHOOL_H
#define TESTS_LIB_SIM_SIM_SCHOOL_H

#include "tests/lib/school/school_draft.h"

enum {
    SIM_SCHOOL = 77,
    SIM_STRANGE_SCHOOL = 78, /* The front end's certificate does not name it. */
    SIM_SCHOOL_SET_UP = 6,   /* Entries with smaller numbers set up the school, in this order. */
    SIM_SCHOOL_MARK = 5,
};

/* The time at which every life begins. All lessons are older. */
extern const int64_t sim_school_begun_ms;

/* mark: of a lesson; a dismissal or a decision carries it in a field, and the set-up has none.
 * Borrowed until the next one. */
struct bytes sim_school_request(
    struct school_draft *draft, uint64_t school, uint64_t number, uint32_t mark);
/* The order of the set-up. A leader's log keeps its order, so the next entry follows at once.
 * Another leader may lack the last ones: there it begins again with the first that was not
 * accepted. */
struct sim_school_writer {
    uint64_t node, term; /* Where the last entry was sent to. */
    uint64_t next;
};
/* accepted: so many entries of the set-up have had their effect. Returns the number of the next one
 * to send, or SIM_SCHOOL_SET_UP if none is due. */
uint64_t sim_school_next(
    struct sim_school_writer *writer, uint64_t node, uint64_t term, uint64_t accepted);

/* Who sends it. */
const Zhurnal__V1__Principal *sim_school_sender(uint64_t number);

/* The number and the mark of an entry that was recorded. */
uint64_t sim_school_number(const uint8_t *entry_id);
uint32_t sim_school_mark(const Zhurnal__V1__Draft *draft);

#endif
