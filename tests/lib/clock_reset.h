/* A ClockReset in the school of rules_fixture.h. */
#ifndef TESTS_LIB_CLOCK_RESET_H
#define TESTS_LIB_CLOCK_RESET_H

#include "tests/lib/rules_fixture.h"
#include "tests/lib/test.h"

/* The operator sets the time back to that moment of the school. */
static inline void reset_clock_to(struct rules_fixture *f, uint32_t day, int64_t ms)
{
    f->ledger.clock_ms = 0;
    rules_wait_until(f, day, ms);
    struct school_draft *draft = ledger_begin(&f->ledger, day);
    draft->draft.school = 0;
    (void)DRAFT_ADD(draft, clock_reset, CLOCK_RESET);
    assert_int_equal(rules_end_as(f, &ledger_operator), 0);
}

#endif
