/* A command may leave a session alone for longer than a call may take. */
#include "cli/client/session.h"
#include "tests/lib/ports.h"
#include "tests/lib/test.h"

#include <stdio.h>

enum { PAUSE_MS = 20 };

static void a_deadline_counts_from_its_own_call(void **state)
{
    struct context context = {.endpoint_count = 1};
    struct cli_session session = {.context = &context};
    (void)state;
    (void)snprintf(context.endpoints[0], ENDPOINT_SIZE, "127.0.0.1:%d", free_port());
    assert_int_equal(uv_loop_init(&session.loop), 0);
    for (unsigned call = 0; call < 2; call++) {
        const uint64_t before_ms = uv_now(&session.loop);
        uv_sleep(PAUSE_MS);
        assert_non_null(session_channel(&session, 0));
        assert_true(uv_now(&session.loop) > before_ms);
    }
    session_close(&session);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_deadline_counts_from_its_own_call),
    };
    return cmocka_run_group_tests_name("cli/session", tests, NULL, NULL);
}
