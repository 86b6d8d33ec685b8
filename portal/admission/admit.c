#include "portal/admission/admit.h"

#include "base/time_units.h"
#include "portal/api/answer.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { POLL_EVERY_MS = 50, BACKGROUND_RETRY_S = 30 };

struct admitted {
    struct read_turn turn; /* Must be the first field: the queue returns a pointer to it. */
    struct portal *portal;
    struct http_request *request;
    enum admit_work work;
    uint8_t token_sha256[SHA256_SIZE]; /* The session may end while the read waits. */
    void (*then)(struct portal *, struct http_request *);
};

bool admit_is_background(const struct http_request *request)
{
    const char *said = http_header(request, "Background");
    return said != NULL && strcmp(said, "1") == 0;
}

/* Logs the refusals: at the first one, and then once a minute while there are new ones. */
static void log_refusals(uv_timer_t *timer)
{
    struct portal_admission *admission = timer->data;
    const uint64_t in_background = admission->queue.background_refusals;
    const uint64_t of_screens = admission->queue.screen_refusals;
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

static void begin_read(struct portal_admission *admission, struct admitted *admitted)
{
    struct portal *portal = admitted->portal;
    struct portal_session *session = sessions_of_token(&portal->sessions, admitted->token_sha256);
    if (session != NULL && admitted->turn.kind == READ_OF_SCREEN) {
        read_priority_note_screen(&session->priority, uv_now(portal->loop));
    }
    if (admitted->work == ADMIT_REPORT) {
        read_queue_end(&admission->queue, &admitted->turn);
    }
    admitted->then(portal, admitted->request);
}

static void follow_turn(struct portal_admission *admission, struct admitted *admitted)
{
    if (admitted->turn.state == READ_RUNS) {
        begin_read(admission, admitted);
    } else if (admitted->turn.state == READ_IS_REFUSED) {
        if (!uv_is_active((uv_handle_t *)&admission->log_timer)) {
            log_refusals(&admission->log_timer);
        }
        admitted->request->is_overload = !admitted->turn.is_over_own_share;
        answer_overload(admitted->request,
            admitted->turn.kind == READ_IN_BACKGROUND ? BACKGROUND_RETRY_S : ANSWER_OVERLOAD_S);
    }
}

static void on_poll_time(uv_timer_t *timer)
{
    struct portal_admission *admission = timer->data;
    struct read_turn *turn;
    while ((turn = read_queue_next(&admission->queue, uv_now(timer->loop))) != NULL) {
        struct admitted *admitted = (struct admitted *)turn;
        if (turn->state == READ_RUNS && admitted->work != ADMIT_OTHER &&
            http_has_left(admitted->request)) {
            read_queue_end(&admission->queue, turn);
            /* Answer anyway: a client that has closed only its sending half will then retry. */
            answer_overload(admitted->request, ANSWER_OVERLOAD_S);
        } else {
            follow_turn(admission, admitted);
        }
    }
    if (admission->queue.all.waiting == 0) {
        (void)uv_timer_stop(timer);
    }
}

/* The timer starts the next reads, because this callback runs inside the HTTP server. */
static void on_over(void *arg)
{
    struct admitted *admitted = arg;
    struct portal_admission *admission = admitted->portal->shared->admission;
    read_queue_end(&admission->queue, &admitted->turn);
    free(admitted);
    if (admission->queue.all.waiting > 0) {
        (void)uv_timer_start(&admission->timer, on_poll_time, 0, POLL_EVERY_MS);
    }
}

void admit_request(struct portal *portal, struct http_request *request,
    struct portal_session *session, enum admit_work work,
    void (*then)(struct portal *, struct http_request *))
{
    struct portal_admission *admission = portal->shared->admission;
    struct admitted *admitted = admission->is_closed ? NULL : malloc(sizeof *admitted);
    if (admitted == NULL) {
        answer_error(request, &(struct answer_error){.code = GRPC_UNAVAILABLE});
        return;
    }
    const enum read_kind kind = admit_is_background(request)
        ? READ_IN_BACKGROUND
        : read_priority_take(&session->priority, uv_now(portal->loop));
    *admitted = (struct admitted){
        .turn = {.kind = kind}, .portal = portal, .request = request, .work = work, .then = then};
    memcpy(admitted->token_sha256, session->token_sha256, SHA256_SIZE);
    http_on_over(request, on_over, admitted);
    /* A session without the card's code may be a thief's, so it gets a separate share. */
    read_queue_add(&admission->queue, &admitted->turn, session->school,
        session->lacks_code ? ~session->person : session->person, uv_now(portal->loop));
    if (admitted->turn.state == READ_WAITS && !uv_is_active((uv_handle_t *)&admission->timer)) {
        (void)uv_timer_start(&admission->timer, on_poll_time, 0, POLL_EVERY_MS);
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
