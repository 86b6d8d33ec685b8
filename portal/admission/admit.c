#include "portal/admission/admit.h"

#include "base/time_units.h"
#include "portal/api/answer.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { LOOK_EVERY_MS = 50, BACKGROUND_RETRY_S = 30 };

struct admitted {
    struct read_turn turn; /* First: the queue returns a pointer to it. */
    struct portal *portal;
    struct http_request *request;
    bool is_report;
    void (*then)(struct portal *, struct http_request *);
};

bool admit_is_background(const struct http_request *request)
{
    const char *said = http_header(request, "Background");
    return said != NULL && strcmp(said, "1") == 0;
}

/* At the first refusal, and then once a minute until the log has told of all. */
static void log_refusals(uv_timer_t *timer)
{
    struct portal_admission *admission = timer->data;
    const uint64_t in_background = admission->queue.refusals[READ_IN_BACKGROUND];
    const uint64_t of_screens = admission->queue.refusals[READ_OF_SCREEN];
    if (in_background + of_screens > admission->logged) {
        admission->logged = in_background + of_screens;
        (void)fprintf(stderr,
            "zhurnal-portal: overload: since the start %" PRIu64 " background reads and %" PRIu64
            " reads for users' screens were refused. If the second number grows, check the CPU "
            "load of the portal and the nodes\n",
            in_background, of_screens);
        (void)uv_timer_start(timer, log_refusals, MS_IN_MINUTE, 0);
    }
}

static void follow_turn(struct portal_admission *admission, struct admitted *admitted)
{
    if (admitted->turn.state == READ_RUNS) {
        if (admitted->is_report) {
            read_queue_end(&admission->queue, &admitted->turn);
        }
        admitted->then(admitted->portal, admitted->request);
    } else if (admitted->turn.state == READ_IS_REFUSED) {
        if (!uv_is_active((uv_handle_t *)&admission->log_timer)) {
            log_refusals(&admission->log_timer);
        }
        admitted->request->is_overload = !admitted->turn.is_over_own_share;
        answer_overload(admitted->request,
            admitted->turn.kind == READ_IN_BACKGROUND ? BACKGROUND_RETRY_S : ANSWER_OVERLOAD_S);
    }
}

static void on_look_time(uv_timer_t *timer)
{
    struct portal_admission *admission = timer->data;
    struct read_turn *turn;
    while ((turn = read_queue_next(&admission->queue, uv_now(timer->loop))) != NULL) {
        follow_turn(admission, (struct admitted *)turn);
    }
    if (admission->queue.all.waiting == 0) {
        (void)uv_timer_stop(timer);
    }
}

/* The next reads begin from the timer, because the HTTP server is at work now. */
static void on_over(void *arg)
{
    struct admitted *admitted = arg;
    struct portal_admission *admission = admitted->portal->shared->admission;
    read_queue_end(&admission->queue, &admitted->turn);
    free(admitted);
    if (admission->queue.all.waiting > 0) {
        (void)uv_timer_start(&admission->timer, on_look_time, 0, LOOK_EVERY_MS);
    }
}

void admit_request(struct portal *portal, struct http_request *request,
    const struct portal_session *session, bool is_report,
    void (*then)(struct portal *, struct http_request *))
{
    struct portal_admission *admission = portal->shared->admission;
    struct admitted *admitted = admission->is_closed ? NULL : malloc(sizeof *admitted);
    if (admitted == NULL) {
        answer_error(request, &(struct answer_error){.code = GRPC_UNAVAILABLE});
        return;
    }
    *admitted = (struct admitted){
        .turn = {.kind = admit_is_background(request) ? READ_IN_BACKGROUND : READ_OF_SCREEN},
        .portal = portal,
        .request = request,
        .is_report = is_report,
        .then = then};
    http_on_over(request, on_over, admitted);
    /* Whoever knows only her password has another share than the teacher herself. */
    read_queue_add(&admission->queue, &admitted->turn, session->school,
        session->lacks_code ? ~session->person : session->person, uv_now(portal->loop));
    if (admitted->turn.state == READ_WAITS && !uv_is_active((uv_handle_t *)&admission->timer)) {
        (void)uv_timer_start(&admission->timer, on_look_time, 0, LOOK_EVERY_MS);
    }
    follow_turn(admission, admitted);
}

void admit_open(struct portal_admission *admission, uv_loop_t *loop)
{
    *admission =
        (struct portal_admission){.timer = {.data = admission}, .log_timer = {.data = admission}};
    read_queue_init(&admission->queue);
    (void)uv_timer_init(loop, &admission->timer);
    (void)uv_timer_init(loop, &admission->log_timer);
}

void admit_close(struct portal_admission *admission)
{
    struct read_turn *turn;
    admission->is_closed = true;
    while ((turn = read_queue_drop(&admission->queue)) != NULL) {
        answer_error(
            ((struct admitted *)turn)->request, &(struct answer_error){.code = GRPC_UNAVAILABLE});
    }
    log_refusals(&admission->log_timer);
    uv_close((uv_handle_t *)&admission->timer, NULL);
    uv_close((uv_handle_t *)&admission->log_timer, NULL);
}
