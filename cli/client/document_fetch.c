#include "cli/client/document_fetch.h"

#include "base/time/time_units.h"

#include <stdio.h>

struct fetch {
    struct cli_session *session;
    const struct document_calls *calls;
    int status; /* Of the document, with err. */
    struct error err;
    enum grpc_code code; /* Of the last call, with sentence. */
    char sentence[RPC_SENTENCE_MAX];
};

static void on_message(
    struct rpc_stream *stream, const ProtobufCMessage *message, struct bytes encoded)
{
    struct fetch *fetch = rpc_stream_user(stream);
    (void)message;
    if (fetch->status == STATUS_OK) {
        fetch->status = fetch->calls->take(fetch->calls->arg, encoded, &fetch->err);
        if (fetch->status != STATUS_OK) {
            rpc_stream_cancel(stream);
        }
    }
}

static void on_status(struct rpc_stream *stream, const struct rpc_result *result)
{
    struct fetch *fetch = rpc_stream_user(stream);
    fetch->code = result->code;
    (void)snprintf(fetch->sentence, sizeof fetch->sentence, "%s", result->sentence);
    uv_stop(&fetch->session->loop);
}

/* If a node fails, the next one goes on. */
static void call_stream(struct fetch *fetch)
{
    struct cli_session *session = fetch->session;
    const struct document_calls *calls = fetch->calls;
    const struct rpc_stream_options options = {.path = calls->next.path,
        .timeout_ms = session->context->timeout_s * MS_IN_S,
        .on_message = on_message,
        .on_status = on_status,
        .user = fetch};
    fetch->code = GRPC_UNAVAILABLE;
    for (unsigned tries = 0; fetch->code == GRPC_UNAVAILABLE && fetch->status == STATUS_OK &&
         tries < session->context->endpoint_count;
         tries++) {
        if (tries > 0) {
            session_next(session);
        }
        struct rpc_channel *channel = session_channel(session, session->current);
        if (channel != NULL && rpc_unary_start(channel, &options, calls->next.request) != NULL) {
            (void)uv_run(&session->loop, UV_RUN_DEFAULT); /* on_status() stops it. */
        }
    }
    if (fetch->code == GRPC_OK && fetch->status == STATUS_OK) {
        fetch->status = calls->end_stream(calls->arg, &fetch->err);
    }
}

static void call_once(struct fetch *fetch)
{
    const struct document_calls *calls = fetch->calls;
    const struct rpc_stream_options options = {.path = calls->next.path};
    struct rpc_answer answer;
    fetch->code = session_call(fetch->session, &options, calls->next.request, &answer);
    (void)snprintf(fetch->sentence, sizeof fetch->sentence, "%s", answer.sentence);
    if (fetch->code == GRPC_OK) {
        fetch->status = calls->take(calls->arg, answer.encoded, &fetch->err);
    } else if (calls->take_refusal != NULL && calls->take_refusal(calls->arg, fetch->code)) {
        fetch->code = GRPC_OK;
    }
    rpc_answer_deinit(&answer);
}

int document_fetch(struct cli_session *session, const struct document_calls *calls,
    void (*show_progress)(const void *arg, struct progress *progress), const void *arg)
{
    struct fetch fetch = {.session = session, .calls = calls};
    struct progress progress;
    progress_begin(&progress, "reading", 0);
    while (fetch.code == GRPC_OK && fetch.status == STATUS_OK && calls->next.request != NULL) {
        if (show_progress != NULL) {
            show_progress(arg, &progress);
        }
        (calls->next.is_stream ? call_stream : call_once)(&fetch);
    }
    progress_end(&progress);
    return fetch.status != STATUS_OK ? say_error(&fetch.err)
        : fetch.code != GRPC_OK      ? say_failure(fetch.code, fetch.sentence)
                                     : EXIT_OK;
}
