#include "portal/api/watch.h"

#include "portal/api/answer.h"
#include "proto/codec/json.h"
#include "rpc/epoch_changed.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { SILENCE_MS = 25000, RETRY_S = 30, LINE_SIZE = 128 };

/* A browser and its stream from the cluster. Either may end first; the other follows. */
struct watch {
    struct portal *portal;
    struct portal_session of;   /* As it was: it may end, and is found again by its id. */
    struct http_feed *feed;     /* NULL: the browser has gone. */
    struct nodes_watch *stream; /* NULL: the cluster has ended it. */
    uv_timer_t timer;
};

static void on_timer_closed(uv_handle_t *timer)
{
    free(timer->data);
}

static void end_if_both_have(struct watch *watch)
{
    if (watch->feed == NULL && watch->stream == NULL) {
        uv_close((uv_handle_t *)&watch->timer, on_timer_closed);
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

static void on_silence(uv_timer_t *timer)
{
    struct watch *watch = timer->data;
    if (sessions_of_same(&watch->portal->sessions, &watch->of, watch->of.id) != NULL) {
        send_line(watch, "");
    } else if (watch->feed != NULL) {
        http_feed_end(watch->feed);
    }
}

static void on_message(void *arg, const ProtobufCMessage *message)
{
    char *line = NULL;
    if (json_encode(message, &line, NULL) == STATUS_OK) {
        send_line(arg, line);
    }
    free(line);
}

static void on_end(void *arg, const struct nodes_answer *answer)
{
    struct watch *watch = arg;
    struct epoch_changed changed;
    watch->stream = NULL;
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

static void on_gone(void *arg)
{
    struct watch *watch = arg;
    watch->feed = NULL;
    if (watch->stream != NULL) {
        nodes_watch_cancel(watch->stream);
    }
    end_if_both_have(watch);
}

void watch_take(struct portal *portal, struct http_request *request,
    const struct portal_session *session, const ProtobufCMessage *message)
{
    struct watch *watch = calloc(1, sizeof *watch);
    const struct nodes_watch_events events = {
        .on_message = on_message, .on_end = on_end, .arg = watch};
    if (watch != NULL) {
        watch->portal = portal;
        watch->of = *session;
        watch->stream = nodes_watch(portal->cluster, message, &events);
    }
    if (watch == NULL || watch->stream == NULL) {
        free(watch);
        answer_error(request,
            &(struct answer_error){.code = GRPC_RESOURCE_EXHAUSTED, .retry_after_s = RETRY_S});
        return;
    }
    (void)uv_timer_init(&portal->loop, &watch->timer);
    watch->timer.data = watch;
    (void)uv_timer_start(&watch->timer, on_silence, SILENCE_MS, SILENCE_MS);
    watch->feed = http_feed_begin(request, "application/x-ndjson", on_gone, watch);
    if (watch->feed == NULL) {
        nodes_watch_cancel(watch->stream);
    }
}
