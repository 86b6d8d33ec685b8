#include "rpc/turns.h"

#include "base/steady_clock.h"
#include "base/time_units.h"
#include "rpc/call_private.h"

#include <assert.h>

/* Whether this turn of the loop has used up TURNS_MS. A change of uv_now() shows a new turn. */
static bool is_over(struct turns *turns)
{
    uint64_t loop_ms = uv_now(turns->idle.loop);
    uint64_t now_ns = steady_clock_ns();
    if (turns->loop_ms != loop_ms) {
        turns->loop_ms = loop_ms;
        turns->deadline_ns = now_ns + (uint64_t)TURNS_MS * NS_IN_MS;
    }
    return now_ns >= turns->deadline_ns;
}

void turns_forget(struct turns *turns, struct rpc_call *call)
{
    if (call->is_due) {
        struct caller_limits *caller = call->caller;
        call->is_due = false;
        TAILQ_REMOVE(&caller->due, call, due);
        if (TAILQ_EMPTY(&caller->due)) {
            TAILQ_REMOVE(&turns->waiting, caller, turn);
        }
        rpc_call_unref(call);
    }
}

/* Handles the oldest request of the caller who has waited for longest. */
static void handle_next(struct turns *turns)
{
    struct caller_limits *caller = TAILQ_FIRST(&turns->waiting);
    struct rpc_call *call = TAILQ_FIRST(&caller->due);
    TAILQ_REMOVE(&turns->waiting, caller, turn);
    TAILQ_INSERT_TAIL(&turns->waiting, caller, turn);
    rpc_call_ref(call);
    turns_forget(turns, call);
    call->has_turn = true;
    call_deliver(call);
    rpc_call_unref(call);
}

static void on_idle(uv_idle_t *idle)
{
    struct turns *turns = idle->data;
    bool over = false;
    while (!TAILQ_EMPTY(&turns->waiting) && !over) {
        handle_next(turns);
        over = is_over(turns);
    }
    if (TAILQ_EMPTY(&turns->waiting)) {
        (void)uv_idle_stop(idle);
    }
}

void turns_start(struct turns *turns, uv_loop_t *loop)
{
    *turns = (struct turns){0};
    TAILQ_INIT(&turns->waiting);
    (void)uv_idle_init(loop, &turns->idle);
    turns->idle.data = turns;
}

bool turns_admit(struct turns *turns, struct rpc_call *call)
{
    struct caller_limits *caller = call->caller;
    if (caller == NULL || call->has_turn || call->method->vital) {
        return true;
    }
    bool waits = !TAILQ_EMPTY(&caller->due);
    if (!waits && !is_over(turns)) {
        return true;
    }
    if (!waits) {
        TAILQ_INSERT_TAIL(&turns->waiting, caller, turn);
    }
    TAILQ_INSERT_TAIL(&caller->due, call, due);
    call->is_due = true;
    rpc_call_ref(call);
    (void)uv_idle_start(&turns->idle, on_idle);
    return false;
}

void turns_stop(struct turns *turns, uv_close_cb closed)
{
    assert(TAILQ_EMPTY(&turns->waiting)); /* Each call has ended with its connection. */
    uv_close((uv_handle_t *)&turns->idle, closed);
}
