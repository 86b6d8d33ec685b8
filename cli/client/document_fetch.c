#include "cli/client/document_fetch.h"

#include "base/time_units.h"

#include <stdio.h>

struct fetch {
    struct cli_session *session;
    const struct document_calls *calls;
    int status; /* The status of building the document. `err` has the reason. */
    struct error err;
    enum grpc_code code; /* The result of the last call. `sentence` has the reason. */
    char sentence[RPC_SENTENCE_MAX];
};

static bool take(void *arg, const ProtobufCMessage *message, struct bytes encoded)
{
    struct fetch *fetch = arg;
    (void)message;
    fetch->status = fetch->calls->take(fetch->calls->arg, encoded, &fetch->err);
    return fetch->status == STATUS_OK;
}

/* If a node fails, the call continues on the next node. */
static void call_stream(struct fetch *fetch)
{
    struct cli_session *session = fetch->session;
    const struct document_calls *calls = fetch->calls;
    struct session_stream stream = {.take = take,
        .arg = fetch,
        .stays_encoded = true,
        .timeout_ms = session->context->timeout_s * MS_IN_S};
    for (unsigned tries = 1;; tries++) {
        (void)session_stream(session, session->current, calls->next.request, &stream);
        if (stream.code != GRPC_UNAVAILABLE || stream.is_cancelled ||
            tries == session->context->endpoint_count) {
            break;
        }
        session_next(session);
    }
    fetch->code = stream.code;
    (void)snprintf(fetch->sentence, sizeof fetch->sentence, "%s", stream.sentence);
    if (fetch->code == GRPC_OK && fetch->status == STATUS_OK) {
        fetch->status = calls->end_stream(calls->arg, &fetch->err);
    }
}

static void call_once(struct fetch *fetch)
{
    const struct document_calls *calls = fetch->calls;
    struct rpc_answer answer;
    fetch->code = session_call(fetch->session, calls->next.request, &answer);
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
