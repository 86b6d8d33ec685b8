/* Slow reads of one caller delay nobody else. */
#include "node/threads/pool.h"
#include "tests/lib/test.h"

#include <stdbool.h>

enum { SLOW = 20, LATE_MS = 10000 };

struct fixture {
    uv_loop_t loop;
    struct pool pool;
    uv_sem_t end; /* The slow reads wait for it. */
    unsigned done;
    bool late;
};

struct job {
    struct pool_job job;
    struct fixture *fixture;
    bool slow, done;
};

static void run(struct pool_job *pool_job)
{
    struct job *job = (struct job *)pool_job;
    if (job->slow) {
        uv_sem_wait(&job->fixture->end);
    }
}

static void on_done(struct pool_job *pool_job)
{
    struct job *job = (struct job *)pool_job;
    job->done = true;
    job->fixture->done++;
}

static void give(struct fixture *f, struct job *job, const void *caller, bool slow)
{
    job->job.run = run;
    job->job.done = on_done;
    job->job.caller = caller;
    job->fixture = f;
    job->slow = slow;
    pool_give(&f->pool, &job->job);
}

static void on_timer(uv_timer_t *timer)
{
    ((struct fixture *)timer->data)->late = true;
}

static const char callers[4];

/* So many callers take their whole share, and wait for more. So do reports, unless the further job
 * is one. The further job must end meanwhile. */
static void pass_slow_jobs(int slow_callers, const void *caller, bool is_quick)
{
    struct fixture f = {0};
    struct job slow[SLOW] = {0};
    struct job other = {.job = {.is_quick = is_quick}}, own = {0};
    uv_timer_t timer;
    assert_int_equal(uv_loop_init(&f.loop), 0);
    assert_int_equal(uv_sem_init(&f.end, 0), 0);
    uv_timer_init(&f.loop, &timer);
    timer.data = &f;
    uv_timer_start(&timer, on_timer, LATE_MS, 0);
    pool_init(&f.pool, &f.loop);
    for (int i = 0; i < SLOW; i++) {
        const bool is_report = i < SLOW / 2 && caller != &pool_reports;
        give(&f, &slow[i], is_report ? &pool_reports : &callers[i % slow_callers], true);
    }
    give(&f, &other, caller, false);
    give(&f, &own, NULL, false);
    while (!f.late && !(other.done && own.done)) {
        uv_run(&f.loop, UV_RUN_ONCE);
    }
    bool late = f.late;
    for (int i = 0; i < SLOW; i++) {
        uv_sem_post(&f.end);
    }
    uv_close((uv_handle_t *)&timer, NULL);
    uv_run(&f.loop, UV_RUN_DEFAULT);
    assert_false(late);
    assert_int_equal(f.done, SLOW + 2);
    assert_int_equal(f.pool.running, 0);
    uv_sem_destroy(&f.end);
    assert_int_equal(uv_loop_close(&f.loop), 0);
}

static void a_slow_caller_delays_nobody_else(void **state)
{
    (void)state;
    pass_slow_jobs(2, &callers[2], false);
}

static void a_quick_job_passes_the_slow_ones_of_all_callers(void **state)
{
    (void)state;
    pass_slow_jobs(4, &callers[0], true);
}

static void a_report_passes_the_slow_jobs_of_all_callers(void **state)
{
    (void)state;
    pass_slow_jobs(4, &pool_reports, false);
}

static void the_steps_of_a_report_share_one_time_of_patience(void **state)
{
    struct fixture f = {0};
    struct job report = {0}, diary = {0};
    (void)state;
    assert_int_equal(uv_loop_init(&f.loop), 0);
    pool_init(&f.pool, &f.loop);
    give(&f, &report, &pool_reports, false);
    give(&f, &diary, callers, false);
    uv_run(&f.loop, UV_RUN_DEFAULT);
    assert_true(report.job.patient_until_ms > 0 && diary.job.patient_until_ms == 0);
    report.job.patient_until_ms = 1; /* Time has passed. */
    give(&f, &report, &pool_reports, false);
    uv_run(&f.loop, UV_RUN_DEFAULT);
    assert_int_equal(report.job.patient_until_ms, 1);
    assert_int_equal(uv_loop_close(&f.loop), 0);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_slow_caller_delays_nobody_else),
        cmocka_unit_test(a_quick_job_passes_the_slow_ones_of_all_callers),
        cmocka_unit_test(a_report_passes_the_slow_jobs_of_all_callers),
        cmocka_unit_test(the_steps_of_a_report_share_one_time_of_patience),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
