/* How a document is made for a request. The test stands in for the nodes and for the browser. */
#include "portal/api/document_job.h"
#include "tests/lib/test.h"

#include <pthread.h>

enum { CALLS = 3 };

static uv_loop_t loop;
static pthread_t loop_thread;
static struct portal_shared shared;
static struct portal portal = {.loop = &loop, .shared = &shared};
static const ProtobufCMessage question;

static struct document {
    struct document_job job;
    struct document_calls calls;
    bool has_left, was_on_loop, is_written, is_done;
    unsigned asked;
    enum grpc_code code;
} document;

bool http_has_left(const struct http_request *request)
{
    (void)request;
    return document.has_left;
}

void nodes_call_encoded(
    struct nodes *cluster, const ProtobufCMessage *request, nodes_cb done, void *arg)
{
    (void)cluster;
    (void)request;
    document.asked++;
    done(arg, &(struct nodes_answer){.code = GRPC_OK, .reply = bytes_of("x", 1)});
}

static int take(void *arg, struct bytes reply, struct error *err)
{
    (void)arg;
    (void)reply;
    (void)err;
    document.was_on_loop |= pthread_equal(pthread_self(), loop_thread) != 0;
    document.calls.next.request = document.asked < CALLS ? &question : NULL;
    return STATUS_OK;
}

static int write_file(void *arg, struct error *err)
{
    (void)arg;
    (void)err;
    document.was_on_loop |= pthread_equal(pthread_self(), loop_thread) != 0;
    document.is_written = true;
    return STATUS_OK;
}

static void on_done(void *arg, const struct nodes_answer *refusal)
{
    (void)arg;
    document.is_done = true;
    document.code = refusal != NULL ? refusal->code : GRPC_OK;
}

static void do_nothing(void *arg)
{
    (void)arg;
}

static int set_up(void **state)
{
    (void)state;
    loop_thread = pthread_self();
    heavy_work_init(&shared.heavy, &loop, 1);
    document = (struct document){.calls = {.next = {.request = &question}, .take = take},
        .job = {.portal = &portal,
            .calls = &document.calls,
            .kind = HEAVY_PRINTOUT,
            .write_file = write_file,
            .done = on_done}};
    return uv_loop_init(&loop);
}

static int tear_down(void **state)
{
    (void)state;
    return uv_loop_close(&loop);
}

static void make(bool is_behind_another)
{
    struct heavy_job other = {.run = do_nothing, .done = do_nothing};
    if (is_behind_another) {
        heavy_work_add(&shared.heavy, HEAVY_PRINTOUT, &other);
    }
    document_job_run(&document.job);
    (void)uv_run(&loop, UV_RUN_DEFAULT);
    assert_true(document.is_done);
}

static void a_printout_is_not_made_on_the_loop(void **state)
{
    (void)state;
    make(true);
    assert_int_equal(document.asked, CALLS);
    assert_true(document.is_written && !document.was_on_loop);
}

static void in_a_crowd_nothing_is_read_for_a_browser_that_has_left(void **state)
{
    (void)state;
    document.has_left = true;
    make(true);
    assert_int_equal(document.asked, 0);
    assert_int_equal(document.code, GRPC_CANCELLED);
}

static void a_printout_that_is_registered_is_finished(void **state)
{
    (void)state;
    document.has_left = document.job.records = true;
    make(true);
    assert_true(document.is_written);
}

static void an_idle_portal_answers_a_connection_that_is_half_closed(void **state)
{
    (void)state;
    document.has_left = true;
    make(false);
    assert_true(document.is_written);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST_WITH_FIXTURE(a_printout_is_not_made_on_the_loop),
        TEST_WITH_FIXTURE(in_a_crowd_nothing_is_read_for_a_browser_that_has_left),
        TEST_WITH_FIXTURE(a_printout_that_is_registered_is_finished),
        TEST_WITH_FIXTURE(an_idle_portal_answers_a_connection_that_is_half_closed),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
