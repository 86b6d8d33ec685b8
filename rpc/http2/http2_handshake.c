/* TLS handshakes. One step takes up to 5 ms of processor time and many clients may connect at once,
 * so each step runs on a thread of its own and the loop goes on. libuv's pool is not used: reads of
 * the disk may fill it for seconds.
 *
 * During a step no other function touches the connection: it neither reads nor sends. If it must
 * end, it ends after the step.
 *
 * A server runs only a few steps at a time. The newest connection is served first: when more
 * clients connect than can be served, some are still served in time. */
#include "rpc/http2/http2_private.h"

#include <assert.h>

enum { RUNNING_MAX = 2 };

static void on_thread(void *arg)
{
    struct http2_connection *c = arg;
    (void)tls_feed(c->tls, buffer_bytes(&c->shake.input), &c->plain, &c->shake.result);
    uv_async_send(&c->shake.done);
}

static void run(struct http2_connection *c)
{
    c->shake.result = (struct error){0};
    if (uv_thread_create(&c->shake.thread, on_thread, c) == 0) {
        c->off_loop = true;
    } else {
        http2_doom(c, "cannot start a thread for the handshake");
    }
}

static void run_waiting(struct http2_handshakes *handshakes)
{
    struct http2_connection *c;
    while (handshakes->running < RUNNING_MAX && (c = LIST_FIRST(&handshakes->waiting)) != NULL) {
        http2_shake_forget(c);
        run(c);
        handshakes->running += c->off_loop;
    }
}

static void on_done(uv_async_t *async)
{
    struct http2_connection *c = async->data;
    struct http2_handshakes *handshakes = c->options.handshakes;
    assert(c->off_loop);
    (void)uv_thread_join(&c->shake.thread);
    c->off_loop = false;
    buffer_deinit(&c->shake.input);
    if (handshakes != NULL) {
        handshakes->running--;
        run_waiting(handshakes);
    }
    if (c->doomed) {
        http2_end(c, c->why);
    } else {
        http2_fed(c, c->shake.result.status, c->shake.result.text);
        http2_io_start(c);
    }
}

int http2_shake_init(struct http2_connection *c, uv_loop_t *loop)
{
    c->shake.done.data = c;
    return uv_async_init(loop, &c->shake.done, on_done);
}

void http2_shake(struct http2_connection *c, struct bytes received)
{
    struct http2_handshakes *handshakes = c->options.handshakes;
    assert(c->state == HTTP2_SHAKING && !c->waits && !c->off_loop);
    if (buffer_append(&c->shake.input, received.data, received.size) != STATUS_OK) {
        http2_doom(c, "out of memory");
        return;
    }
    (void)uv_read_stop((uv_stream_t *)&c->tcp);
    if (handshakes == NULL) {
        run(c);
    } else {
        c->waits = true;
        LIST_INSERT_HEAD(&handshakes->waiting, c, shake.link);
        run_waiting(handshakes);
    }
}

void http2_shake_forget(struct http2_connection *c)
{
    if (c->waits) {
        c->waits = false;
        LIST_REMOVE(c, shake.link);
    }
}
