#include "portal/api/watch.h"

#include "portal/api/answer.h"
#include "portal/api/session_check.h"
#include "proto/codec/json.h"
#include "rpc/epoch_changed.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { SILENCE_MS = 25000, RETRY_S = 30, LINE_SIZE = 128 };

static const struct answer_error too_many = {
    .code = GRPC_RESOURCE_EXHAUSTED, .retry_after_s = RETRY_S};

/* A browser and its stream from the cluster. Either may end first; the other follows. */
struct watch {
    struct portal *portal;
    struct http_request *request; /* It waits for the node, which may refuse. NULL: answered. */
    struct portal_session of;     /* As it was: it may end, and is found again by its id. */
    struct http_feed *feed;       /* NULL: not begun, or the browser has gone. */
    struct nodes_watch *stream;   /* NULL: the cluster has ended it. */
    bool is_checked;              /* A check of its session is under way. */
    uv_timer_t timer;
};

static void on_timer_closed(uv_handle_t *timer)
{
    free(timer->data);
}

static void end_if_both_have(struct watch *watch)
{
    if (watch->feed == NULL && watch->stream == NULL && !watch->is_checked) {
        uv_close((uv_handle_t *)&watch->timer, on_timer_closed);
    }
}

static void on_gone(void *arg)
{
    struct watch *watch = arg;
    watch->feed = NULL;
    if (watch->stream != NULL) {
        nodes_watch_cancel(watch->stream);
    }
    end_if_both_have(watch);
}

static void begin_feed(void *arg)
{
    struct watch *watch = arg;
    if (watch->request == NULL) {
        return;
    }
    watch->feed = http_feed_begin(watch->request, "application/x-ndjson", on_gone, watch);
    watch->request = NULL;
    if (watch->feed == NULL && watch->stream != NULL) {
        nodes_watch_cancel(watch->stream);
    }
}

static void send_line(struct watch *watch, const char *line)
{
    if (watch->feed != NULL &&
        (!http_feed_send(watch->feed, bytes_of(line, strlen(line))) ||
            !http_feed_send(watch->feed, bytes_of("\n", 1)))) {
        http_feed_end(watch->feed);
    }
}

/* NULL: it has ended, or has lost the roles of the staff since the watch began. */
static struct portal_session *session_of(const struct watch *watch)
{
    struct portal_session *session =
        sessions_of_same(&watch->portal->sessions, &watch->of, watch->of.id);
    return session != NULL && (session->family_role == 0 || watch->of.family_role != 0) ? session
                                                                                        : NULL;
}

/* The browser asks again, and then learns whether it is signed out. */
static void on_checked(void *arg, enum grpc_code code)
{
    struct watch *watch = arg;
    watch->is_checked = false;
    if ((code != GRPC_OK || session_of(watch) == NULL) && watch->feed != NULL) {
        http_feed_end(watch->feed);
    }
    end_if_both_have(watch);
}

/* The session is checked if its last check would be too old at the next turn. */
static void on_silence(uv_timer_t *timer)
{
    struct watch *watch = timer->data;
    const struct portal_session *session = session_of(watch);
    if (watch->request != NULL) { /* The node hangs. */
        nodes_watch_cancel(watch->stream);
        return;
    }
    if (watch->feed == NULL) {
        return;
    }
    if (session == NULL || watch->is_checked) {
        http_feed_end(watch->feed);
        return;
    }
    send_line(watch, "");
    if (session_check_is_due(watch->portal, session, SESSION_CHECK_MS - SILENCE_MS)) {
        watch->is_checked = true;
        session_check_begin(watch->portal, session, on_checked, watch);
    }
}

static void on_message(void *arg, const ProtobufCMessage *message)
{
    struct watch *watch = arg;
    char *line = NULL;
    if (watch->feed != NULL && session_of(watch) == NULL) {
        http_feed_end(watch->feed);
    } else if (json_encode(message, &line, NULL) == STATUS_OK) {
        send_line(watch, line);
    }
    free(line);
}

static void on_end(void *arg, const struct nodes_answer *answer)
{
    struct watch *watch = arg;
    struct epoch_changed changed;
    watch->stream = NULL;
    if (watch->request != NULL && answer->code == GRPC_RESOURCE_EXHAUSTED) {
        answer_error(watch->request, &too_many);
        watch->request = NULL;
    }
    begin_feed(watch);
    /* After any other end the browser asks again, from the last index on. */
    if (epoch_changed_decode(answer->details, &changed)) {
        char line[LINE_SIZE];
        (void)snprintf(line, sizeof line,
            "{\"epochChanged\":{\"epoch\":\"%" PRIu64 "\",\"certainIndex\":\"%" PRIu64 "\"}}",
            changed.epoch, changed.certain_index);
        send_line(watch, line);
    }
    if (watch->feed != NULL) {
        http_feed_end(watch->feed);
    }
    end_if_both_have(watch);
}

void watch_take(struct portal *portal, struct http_request *request,
    const struct portal_session *session, const ProtobufCMessage *message)
{
    struct watch *watch = calloc(1, sizeof *watch);
    const struct nodes_watch_events events = {
        .on_begin = begin_feed, .on_message = on_message, .on_end = on_end, .arg = watch};
    if (watch != NULL) {
        watch->portal = portal;
        watch->request = request;
        watch->of = *session;
        watch->stream = nodes_watch(portal->cluster, message, &events);
    }
    if (watch == NULL || watch->stream == NULL) {
        free(watch);
        answer_error(request, &too_many);
        return;
    }
    (void)uv_timer_init(portal->loop, &watch->timer);
    watch->timer.data = watch;
    (void)uv_timer_start(&watch->timer, on_silence, SILENCE_MS, SILENCE_MS);
}
