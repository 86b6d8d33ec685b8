/* Threads that wait little for the processor, or let others go first. */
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

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(turns_become_short_and_the_priority_stays),
        cmocka_unit_test(who_is_patient_lets_others_go_first),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
