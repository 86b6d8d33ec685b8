/* Threads that wait little for the processor, or let others go first. */
#include "base/steady_clock.h"
#include "node/threads/pace.h"
#include "tests/lib/test.h"

#include <sys/resource.h>
#include <sys/syscall.h>
#include <unistd.h>

enum { NICE = 3, ATTRIBUTES = 6, TURN = 3 };

static void turns_become_short_and_the_priority_stays(void **state)
{
    uint64_t attributes[ATTRIBUTES]; /* See sched_setattr(2). */
    (void)state;
    assert_int_equal(setpriority(PRIO_PROCESS, 0, NICE), 0);
    pace_thread(PACE_PROMPT);
    assert_int_equal(getpriority(PRIO_PROCESS, 0), NICE);
    assert_int_equal(syscall(SYS_sched_getattr, 0, attributes, sizeof attributes, 0), 0);
    if (attributes[TURN] == 0) {
        skip(); /* The kernel is older than 6.12. */
    }
    assert_int_equal(attributes[TURN], PACE_TURN_NS);
}

static void who_is_patient_lets_others_go_first(void **state)
{
    (void)state;
    int before = getpriority(PRIO_PROCESS, 0);
    pace_thread(PACE_PATIENT);
    assert_int_equal(getpriority(PRIO_PROCESS, 0), before + PACE_NICE);
}

static void note_priority(void *nice)
{
    *(int *)nice = getpriority(PRIO_PROCESS, 0);
}

static void work_is_patient_only_until_its_time(void **state)
{
    const int usual = getpriority(PRIO_PROCESS, 0);
    int seen = usual;
    (void)state;
    pace_patiently(UINT64_MAX, note_priority, &seen);
    assert_int_equal(seen, usual + PACE_NICE);
    pace_patiently(steady_clock_ms(), note_priority, &seen);
    assert_int_equal(seen, usual);
}

static void try_to_regain(void *status)
{
    *(int *)status = setpriority(PRIO_PROCESS, 0, getpriority(PRIO_PROCESS, 0) - PACE_NICE);
}

/* It gets nothing done until it has this priority, as on a machine that stays busy. */
static void starve(void *nice)
{
    enum { LOOKS = 6000, PAUSE_US = 10000 };
    for (int i = 0; i < LOOKS && getpriority(PRIO_PROCESS, 0) != *(int *)nice; i++) {
        (void)usleep(PAUSE_US);
    }
    note_priority(nice);
}

static void work_that_is_overdue_gets_its_priority_back(void **state)
{
    enum { PATIENCE_MS = 50 };
    int status = -1, seen = getpriority(PRIO_PROCESS, 0);
    (void)state;
    pace_patiently(UINT64_MAX, try_to_regain, &status);
    if (status != 0) {
        skip(); /* This process lacks the privilege. */
    }
    pace_patiently(steady_clock_ms() + PATIENCE_MS, starve, &seen);
    assert_int_equal(seen, getpriority(PRIO_PROCESS, 0));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(turns_become_short_and_the_priority_stays),
        cmocka_unit_test(work_is_patient_only_until_its_time),
        cmocka_unit_test(work_that_is_overdue_gets_its_priority_back),
        cmocka_unit_test(who_is_patient_lets_others_go_first),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
