#include "portal/api/watch.h"

#include "portal/api/answer.h"
#include "portal/api/calls.h"
#include "portal/api/listeners.h"
#include "portal/auth/session_check.h"
#include "proto/codec/json.h"
#include "rpc/epoch_changed.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>

enum { SILENCE_MS = 25000, RETRY_S = 30, LINE_SIZE = 128 };

static const struct answer_error too_many = {
    .code = GRPC_RESOURCE_EXHAUSTED, .retry_after_s = RETRY_S};

/* One browser's wait for changes. It shares the school's stream (listeners.h), or else has its own
 * stream from a node. When the browser or the cluster ends its side, the other is ended too. */
struct watch {
    struct listener listener; /* Must be the first field. */
    struct portal *portal;
    struct http_request *request; /* Waits until a node accepts the watch. NULL: answered. */
    struct portal_session of;     /* A copy of the session, which may end. The id finds it again. */
    struct http_feed *feed;       /* NULL: not begun, or the browser has gone. */
    struct nodes_watch *stream;   /* NULL: it has none, or the cluster has ended it. */
    bool is_checked;              /* A check of its session is under way. */
    bool is_ended;                /* The feed takes no more lines. */
    uv_timer_t timer;
};

bool watch_has_room(const struct portal *portal)
{
    return portal->shared->watches < portal->config.watches_max;
}

/* ---- the browser ---- */

static void on_timer_closed(uv_handle_t *timer)
{
    free(timer->data);
}

static void end_if_both_have(struct watch *watch)
{
    if (watch->feed == NULL && watch->stream == NULL && !watch->is_checked) {
        watch->portal->shared->watches--;
        uv_close((uv_handle_t *)&watch->timer, on_timer_closed);
    }
}

static void on_gone(void *arg)
{
    struct watch *watch = arg;
    watch->feed = NULL;
    listener_leave(&watch->listener);
    if (watch->stream != NULL) {
        nodes_watch_cancel(watch->stream);
    }
    end_if_both_have(watch);
}

/* False: there is no browser to send to. The watch then ends by itself. */
static bool begin_feed(struct watch *watch)
{
    if (watch->request != NULL) {
        watch->feed = http_feed_begin(watch->request, "application/x-ndjson", on_gone, watch);
        watch->request = NULL;
        if (watch->feed == NULL) {
            on_gone(watch);
        }
    }
    return watch->feed != NULL;
}

/* Ends the feed for good, because no later line may follow a line that was left out. */
static void end_feed(struct watch *watch)
{
    watch->is_ended = true;
    http_feed_end(watch->feed);
}

/* Ends the answer when the cluster sends no more. The browser asks again from its last index. */
static void end_answer(struct watch *watch, bool is_refused)
{
    if (watch->request != NULL && is_refused) {
        answer_error(watch->request, &too_many);
        watch->request = NULL;
    }
    if (watch->request == NULL && watch->feed == NULL) {
        end_if_both_have(watch);
    } else if (begin_feed(watch)) {
        end_feed(watch);
    }
}

static void send_line(struct watch *watch, const char *line)
{
    if (!watch->is_ended &&
        (!http_feed_send(watch->feed, bytes_of_text(line)) ||
            !http_feed_send(watch->feed, bytes_of("\n", 1)))) {
        end_feed(watch);
    }
}

/* ---- its session ---- */

/* Returns NULL if the session has ended, or has lost the staff roles since the watch began. */
static struct portal_session *session_of(const struct watch *watch)
{
    struct sessions *sessions = &watch->portal->sessions;
    struct portal_session *session = sessions_of_token(sessions, watch->of.token_sha256);
    if (session == NULL || !session->is_confirmed) { /* Its cookie may have been replaced. */
        session = sessions_of_same(sessions, &watch->of, watch->of.id);
    }
    return session != NULL && (session->family_role == 0 || watch->of.family_role != 0) ? session
                                                                                        : NULL;
}

/* If the check fails, the feed ends. The browser asks again, and learns if it is signed out. */
static void on_checked(void *arg, enum grpc_code code)
{
    struct watch *watch = arg;
    watch->is_checked = false;
    if ((code != GRPC_OK || session_of(watch) == NULL) && watch->feed != NULL) {
        end_feed(watch);
    }
    end_if_both_have(watch);
}

/* Checks the session if its last check would be too old at the next tick of this timer. */
static void on_silence(uv_timer_t *timer)
{
    struct watch *watch = timer->data;
    const struct portal_session *session = session_of(watch);
    if (watch->request != NULL) { /* The node has not answered the request in all this time. */
        listener_leave(&watch->listener);
        if (watch->stream != NULL) {
            nodes_watch_cancel(watch->stream);
        } else {
            end_answer(watch, false);
        }
        return;
    }
    if (watch->feed == NULL) {
        return;
    }
    if (session == NULL || watch->is_checked) {
        end_feed(watch);
        return;
    }
    send_line(watch, "");
    if (session_check_is_due(watch->portal, session, SESSION_CHECK_MS - SILENCE_MS)) {
        watch->is_checked = true;
        session_check_begin(watch->portal, session, on_checked, watch);
    }
}

/* ---- a stream of its own ---- */

static void on_begin(void *arg)
{
    (void)begin_feed(arg);
}

static void on_message(void *arg, const ProtobufCMessage *message)
{
    struct watch *watch = arg;
    char *line = NULL;
    if (!begin_feed(watch)) {
        return;
    }
    if (session_of(watch) == NULL || json_encode(message, &line, NULL) != STATUS_OK) {
        end_feed(watch);
    } else {
        send_line(watch, line);
    }
    free(line);
}

static void on_end(void *arg, const struct nodes_answer *answer)
{
    struct watch *watch = arg;
    struct epoch_changed changed;
    if (epoch_changed_decode(answer->details, &changed) && begin_feed(watch)) {
        char line[LINE_SIZE];
        (void)snprintf(line, sizeof line,
            "{\"epochChanged\":{\"epoch\":\"%" PRIu64 "\",\"certainIndex\":\"%" PRIu64 "\"}}",
            changed.epoch, changed.certain_index);
        send_line(watch, line);
    }
    watch->stream = NULL;
    end_answer(watch, answer->code == GRPC_RESOURCE_EXHAUSTED);
}

static void begin_stream(struct watch *watch, const ProtobufCMessage *request)
{
    const struct nodes_watch_events events = {
        .on_begin = on_begin, .on_message = on_message, .on_end = on_end, .arg = watch};
    watch->stream = nodes_watch(watch->portal->cluster, request, &events);
    if (watch->stream == NULL) {
        end_answer(watch, true);
    }
}

/* ---- as a listener ---- */

static void on_caught_up(struct listener *listener)
{
    on_begin(listener);
}

static void on_changes(struct listener *listener, const Zhurnal__V1__WatchChangesResponse *message)
{
    on_message(listener, &message->base);
}

static void on_left(struct listener *listener, enum listener_end why)
{
    struct watch *watch = (struct watch *)listener;
    if (why != LISTENER_UNFIT || watch->request == NULL) {
        end_answer(watch, why == LISTENER_NO_ROOM);
        return;
    }
    struct listener_wish *wish = &listener->wish;
    Zhurnal__V1__WatchChangesRequest request = ZHURNAL__V1__WATCH_CHANGES_REQUEST__INIT;
    Zhurnal__V1__Actor actor = ZHURNAL__V1__ACTOR__INIT;
    actor.person = wish->person;
    actor.role = wish->role;
    request.actor = &actor;
    request.school = watch->of.school;
    request.after_index = listener->after;
    request.epoch = wish->epoch;
    request.pages = wish->ids;
    request.n_pages = wish->page_count;
    request.pupils = wish->ids + wish->page_count;
    request.n_pupils = wish->pupil_count;
    begin_stream(watch, &request.base);
}

static void take_watch(struct portal *portal, struct http_request *request,
    const struct portal_session *session, ProtobufCMessage *message)
{
    static const struct listener_events events = {
        .on_caught_up = on_caught_up, .on_changes = on_changes, .on_end = on_left};
    const Zhurnal__V1__WatchChangesRequest *asked = (const void *)message;
    struct watch *watch = watch_has_room(portal) ? malloc(sizeof *watch) : NULL;
    if (watch == NULL) {
        answer_error(request, &too_many);
        return;
    }
    *watch = (struct watch){.listener = {.events = &events, .after = asked->after_index},
        .portal = portal,
        .request = request,
        .of = *session};
    portal->shared->watches++;
    (void)uv_timer_init(portal->loop, &watch->timer);
    watch->timer.data = watch;
    (void)uv_timer_start(&watch->timer, on_silence, SILENCE_MS, SILENCE_MS);
    /* Progress messages come from one node, so a watch that wants them needs its own stream. */
    if (asked->with_progress || !listener_wish_of(asked, &watch->listener.wish) ||
        !listener_join(portal->listeners, &watch->listener)) {
        begin_stream(watch, message);
    }
}

void watch_take(struct portal *portal, struct http_request *request)
{
    calls_take_with(portal, request, WATCH_CALL, SHARE_OF_WATCH, take_watch);
}
