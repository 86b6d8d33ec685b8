#include "portal/common/nodes_blocking.h"

#include "proto/codec/api_method.h"
#include "proto/codec/guard.h"
#include "rpc/client.h"
#include "rpc/status_details.h"

#include <stdio.h>

/* The timer only wakes the loop. */
static void on_timer(uv_timer_t *timer)
{
    (void)timer;
}

int nodes_blocking_open(
    struct nodes_blocking *caller, const struct portal_config *config, struct error *err)
{
    *caller = (struct nodes_blocking){0};
    if (uv_loop_init(&caller->loop) != 0) {
        return error_no_memory(err);
    }
    (void)uv_async_init(&caller->loop, &caller->wake, NULL);
    (void)uv_timer_init(&caller->loop, &caller->timer);
    return nodes_open(&caller->cluster, &caller->loop, config->contacts, err);
}

void nodes_blocking_close(struct nodes_blocking *caller)
{
    if (caller->cluster != NULL) {
        nodes_close(caller->cluster);
    }
    uv_close((uv_handle_t *)&caller->wake, NULL);
    uv_close((uv_handle_t *)&caller->timer, NULL);
    (void)uv_run(&caller->loop, UV_RUN_DEFAULT);
    if (caller->cluster != NULL) {
        nodes_free(caller->cluster);
    }
    (void)uv_loop_close(&caller->loop);
}

void nodes_blocking_stop(struct nodes_blocking *caller)
{
    atomic_store(&caller->is_stopped, true);
    (void)uv_async_send(&caller->wake);
}

bool nodes_blocking_wait(struct nodes_blocking *caller, uint64_t ms)
{
    (void)uv_timer_start(&caller->timer, on_timer, ms, 0);
    while (uv_is_active((uv_handle_t *)&caller->timer) && !atomic_load(&caller->is_stopped)) {
        (void)uv_run(&caller->loop, UV_RUN_ONCE);
    }
    return !atomic_load(&caller->is_stopped);
}

struct call {
    struct nodes_blocking *caller;
    bool is_done;
    enum grpc_code code;
    const ProtobufCMessageDescriptor *type;
    struct arena *arena;
    const void *reply;
};

static void on_answer(void *arg, const struct nodes_answer *answer)
{
    struct call *call = arg;
    call->caller->has_verdict = status_details_has(answer->details, STATUS_DETAILS_VERDICT);
    call->is_done = true;
    call->code = answer->code;
    if (answer->sentence != NULL) {
        snprintf(call->caller->sentence, NODES_BLOCKING_SENTENCE_SIZE, "%s", answer->sentence);
    }
    if (answer->code == GRPC_OK) {
        call->reply = guard_decode(call->type, answer->reply, call->arena, NULL);
        call->code = call->reply != NULL ? GRPC_OK : GRPC_INTERNAL;
    }
}

enum grpc_code nodes_blocking_call(struct nodes_blocking *caller, const ProtobufCMessage *request,
    struct arena *arena, const void **reply)
{
    struct call call = {.caller = caller, .type = api_method_of(request).response, .arena = arena};
    caller->sentence[0] = '\0';
    (void)nodes_follow(caller->cluster, NULL); /* Apply new addresses: the loop has been idle. */
    nodes_call_encoded(caller->cluster, request, on_answer, &call);
    while (!call.is_done) {
        if (atomic_load(&caller->is_stopped)) {
            nodes_close(caller->cluster); /* Ends the call. */
        }
        (void)uv_run(&caller->loop, UV_RUN_ONCE);
    }
    *reply = call.reply;
    return call.code;
}

/* ---- one node ---- */

struct asking {
    struct nodes_blocking *caller;
    const struct nodes_question *question;
    bool is_given_up, is_done;
    enum grpc_code code;
};

static void on_message(
    struct rpc_stream *stream, const ProtobufCMessage *message, struct bytes encoded)
{
    struct asking *asking = rpc_stream_user(stream);
    (void)message;
    if (!asking->is_given_up && !asking->question->take(asking->question->arg, encoded)) {
        asking->is_given_up = true;
        rpc_stream_cancel(stream);
    }
}

static void on_status(struct rpc_stream *stream, const struct rpc_result *result)
{
    struct asking *asking = rpc_stream_user(stream);
    asking->is_done = true;
    asking->code = asking->is_given_up ? GRPC_CANCELLED : result->code;
    snprintf(asking->caller->sentence, NODES_BLOCKING_SENTENCE_SIZE, "%s",
        result->sentence != NULL ? result->sentence : "");
}

enum grpc_code nodes_blocking_ask(
    struct nodes_blocking *caller, unsigned place, const struct nodes_question *question)
{
    struct asking asking = {.caller = caller, .question = question};
    const struct rpc_stream_options options = {.stays_encoded = true,
        .timeout_ms = question->timeout_ms,
        .has_max_age = question->needs_newest,
        .on_message = on_message,
        .on_status = on_status,
        .user = &asking};
    const char *address;
    if (atomic_load(&caller->is_stopped)) {
        return GRPC_CANCELLED;
    }
    struct rpc_channel *channel = nodes_channel(caller->cluster, place, &address);
    uv_update_time(&caller->loop); /* The deadline counts from now, and not from the last call. */
    if (channel == NULL || rpc_unary_start(channel, &options, question->request) == NULL) {
        return GRPC_UNAVAILABLE;
    }
    while (!asking.is_done) {
        if (atomic_load(&caller->is_stopped)) {
            nodes_close(caller->cluster); /* Ends the call. */
        }
        (void)uv_run(&caller->loop, UV_RUN_ONCE);
    }
    return asking.code;
}
