#include "base/steady_clock.h"
#include "base/time_units.h"
#include "rpc/http2/http2_private.h"

#include <assert.h>
#include <linux/sockios.h>
#include <stdio.h>
#include <sys/ioctl.h>

enum {
    READ_SIZE = 64 << 10,
    BATCH_SIZE = 64 << 10,
    /* Limits on the replies that pile up for a peer that provokes them but does not read: frames (a
     * reset takes some 160 bytes) and TLS bytes (alerts). Bodies of streams are limited elsewhere.
     * These frames do not count towards a caller's memory limit, so few are allowed. */
    UNREAD_FRAMES_MAX = 2000,
    UNREAD_TLS_MAX = 64 << 10,
};

/* libuv reads into this buffer and calls on_read() at once, so all connections can share it. */
static _Thread_local uint8_t read_buffer[READ_SIZE];

static void flush(struct http2_connection *c);

static void on_alloc(uv_handle_t *handle, size_t suggested, uv_buf_t *buffer);
static void on_read(uv_stream_t *tcp, ssize_t size, const uv_buf_t *buffer);

static void on_flusher(uv_idle_t *idle)
{
    struct http2_connection *c = idle->data;
    uv_idle_stop(idle);
    if (c->paused) {
        c->paused = false;
        (void)uv_read_start((uv_stream_t *)&c->tcp, on_alloc, on_read);
    }
    flush(c);
}

void http2_wake(struct http2_connection *c)
{
    if (c->state != HTTP2_ENDED) {
        uv_idle_start(&c->flusher, on_flusher);
    }
}

void http2_doom(struct http2_connection *c, const char *why)
{
    if (!c->doomed && c->state != HTTP2_ENDED) {
        c->doomed = true;
        if (why != c->why) {
            snprintf(c->why, sizeof c->why, "%s", why);
        }
        http2_wake(c);
    }
}

static void on_written(uv_write_t *request, int status)
{
    struct http2_connection *c = request->data;
    c->writing = false;
    buffer_clear(&c->in_flight);
    if (c->state == HTTP2_ENDED) {
        return;
    }
    if (status < 0) {
        http2_end(c, uv_strerror(status));
        return;
    }
    http2_wake(c);
}

uint64_t http2_taken(const struct http2_connection *c)
{
    uv_os_fd_t fd;
    int outstanding; /* Bytes that are not sent yet or not acknowledged. */
    if (uv_fileno((const uv_handle_t *)&c->tcp, &fd) != 0 ||
        ioctl(fd, SIOCOUTQ, &outstanding) != 0) {
        return 0;
    }
    uint64_t left =
        (uint64_t)outstanding + uv_stream_get_write_queue_size((const uv_stream_t *)&c->tcp);
    return c->handed > left ? c->handed - left : 0;
}

/* Sends what is ready: the kernel takes as much as it can now, libuv keeps the rest. Returns false
 * if the connection must end. */
static bool ship(struct http2_connection *c)
{
    struct buffer *from = c->tls == NULL ? &c->output : tls_output(c->tls);
    struct bytes bytes = buffer_bytes(from);
    if (bytes.size == 0 || c->writing) {
        return true;
    }
    uv_buf_t piece = uv_buf_init((char *)(uintptr_t)bytes.data, (unsigned)bytes.size);
    int taken = uv_try_write((uv_stream_t *)&c->tcp, &piece, 1);
    if (taken < 0 && taken != UV_EAGAIN) {
        http2_doom(c, uv_strerror(taken));
        return false;
    }
    if (taken > 0) {
        c->handed += (uint64_t)taken;
        buffer_consume(from, (size_t)taken);
    }
    if (from->size == 0) {
        return true;
    }
    struct buffer rest = *from;
    *from = c->in_flight;
    c->in_flight = rest;
    bytes = buffer_bytes(&c->in_flight);
    c->handed += bytes.size;
    piece = uv_buf_init((char *)(uintptr_t)bytes.data, (unsigned)bytes.size);
    c->write.data = c;
    int error = uv_write(&c->write, (uv_stream_t *)&c->tcp, &piece, 1, on_written);
    if (error != 0) {
        http2_doom(c, uv_strerror(error));
        return false;
    }
    c->writing = true;
    return true;
}

/* Takes about BATCH_SIZE bytes of frames from nghttp2. Returns false if there are none or the
 * connection must end. */
static bool collect(struct http2_connection *c)
{
    assert(c->output.size == 0);
    while (c->output.size < BATCH_SIZE) {
        const uint8_t *data;
        ssize_t size = nghttp2_session_mem_send(c->session, &data);
        if (size < 0) {
            http2_doom(c, nghttp2_strerror((int)size));
            return false;
        }
        if (size == 0) {
            break;
        }
        if (buffer_append(&c->output, data, (size_t)size) != STATUS_OK) {
            http2_doom(c, "out of memory");
            return false;
        }
    }
    if (c->tls != NULL && c->output.size > 0) {
        struct error err;
        if (tls_write(c->tls, buffer_bytes(&c->output), &err) != STATUS_OK) {
            http2_doom(c, err.text);
            return false;
        }
        buffer_clear(&c->output);
        return true;
    }
    return c->output.size > 0;
}

static void tell_writable(struct http2_connection *c)
{
    struct http2_stream *stream;
    while ((stream = TAILQ_FIRST(&c->drained)) != NULL) {
        TAILQ_REMOVE(&c->drained, stream, drained_link);
        stream->drained = false;
        stream->full = stream->queue.size >= HTTP2_QUEUE_HIGH;
        if (stream->user != NULL && !stream->full && !stream->finished) {
            c->options.events->on_writable(stream->user);
        }
    }
}

static bool session_is_over(const struct http2_connection *c)
{
    return c->session != NULL && !c->writing && nghttp2_session_want_read(c->session) == 0 &&
        nghttp2_session_want_write(c->session) == 0;
}

static void say_goodbye(struct http2_connection *c)
{
    if (c->tls != NULL) {
        tls_close(c->tls);
    }
    if (ship(c)) {
        http2_linger(c);
    }
}

void http2_connection_refuse(struct http2_connection *c, const char *why)
{
    assert(c->state == HTTP2_OPEN);
    if (c->tls != NULL) {
        tls_refuse(c->tls);
    }
    say_goodbye(c);
    snprintf(c->why, sizeof c->why, "%s", why);
}

/* The peer's certificate is valid, but it has not asked for HTTP/2. Its request is not read. */
static void turn_away(struct http2_connection *c)
{
    char answer[sizeof HTTP2_ONLY_GRPC + HTTP2_WHY_SIZE];
    struct error err;
    int size = snprintf(answer, sizeof answer,
        "HTTP/1.1 505 HTTP Version Not Supported\r\nContent-Type: text/plain\r\n"
        "Content-Length: %zu\r\nConnection: close\r\n\r\n" HTTP2_ONLY_GRPC "\n",
        sizeof HTTP2_ONLY_GRPC);
    if (tls_write(c->tls, bytes_of(answer, (size_t)size), &err) != STATUS_OK) {
        http2_doom(c, err.text);
        return;
    }
    c->state = HTTP2_OPEN;
    say_goodbye(c);
    snprintf(c->why, sizeof c->why, "the peer did not ask for HTTP/2 (ALPN \"h2\")");
}

/* Sends all that the session has. Returns false if the connection is over. */
static bool send_all(struct http2_connection *c)
{
    bool shipped = ship(c);
    while (shipped && !c->writing && collect(c)) {
        shipped = ship(c);
        tell_writable(c);
    }
    return !c->doomed && !session_is_over(c);
}

static void flush(struct http2_connection *c)
{
    if (c->off_loop) {
        return; /* The handshake's thread has the connection. http2_fed() goes on after it. */
    }
    bool goes_on = c->doomed || (c->state == HTTP2_OPEN ? send_all(c) : ship(c));
    if (c->doomed) {
        http2_end(c, c->why);
    } else if (!goes_on) {
        say_goodbye(c);
    }
}

void http2_connection_flush(struct http2_connection *c)
{
    if (c->state == HTTP2_OPEN && !c->doomed && send_all(c)) {
        uv_idle_stop(&c->flusher);
    }
}

void http2_connection_share(struct http2_connection *c, struct http2_reading *reading)
{
    c->reading = reading;
}

/* Limits a caller's reading time in one turn of the loop. With one certificate, it could send
 * thousands of small frames on each of hundreds of connections. */
static bool may_read(const struct http2_connection *c)
{
    struct http2_reading *reading = c->reading;
    uint64_t loop_ms = uv_now(c->tcp.loop);
    if (reading != NULL && reading->loop_ms != loop_ms) {
        *reading = (struct http2_reading){.loop_ms = loop_ms};
    }
    return reading == NULL || reading->spent_ns < (uint64_t)HTTP2_READING_MS * NS_IN_MS;
}

/* Without room libuv reads nothing, and calls on_read() with UV_ENOBUFS. */
static void on_alloc(uv_handle_t *handle, size_t suggested, uv_buf_t *buffer)
{
    (void)suggested;
    *buffer = uv_buf_init((char *)read_buffer, may_read(handle->data) ? READ_SIZE : 0);
}

void http2_fed(struct http2_connection *c, int status, const char *why)
{
    if (!ship(c)) { /* Sends the handshake's answer, or an alert. */
        return;
    }
    if (status != STATUS_OK) {
        c->untrusted = status == STATUS_UNAUTHENTICATED;
        http2_end(c, why);
        return;
    }
    bool is_shaken = c->state == HTTP2_SHAKING && tls_established(c->tls);
    if (is_shaken && tls_is_http2(c->tls)) {
        http2_established(c);
    } else if (is_shaken && c->plain.size > 0) { /* Not HTTP/2. Some clients drop early answers. */
        turn_away(c);
    }
    if (c->state == HTTP2_OPEN && !c->doomed && c->plain.size > 0) {
        http2_session_feed(c, buffer_bytes(&c->plain));
    }
    buffer_clear(&c->plain);
    if (tls_ended(c->tls)) {
        http2_doom(c, "the peer closed the connection");
    }
}

static void feed_tls(struct http2_connection *c, struct bytes ciphertext)
{
    struct error err = {.text = ""};
    if (c->state == HTTP2_SHAKING) {
        http2_shake(c, ciphertext);
        return;
    }
    int status = tls_feed(c->tls, ciphertext, &c->plain, &err);
    http2_fed(c, status, err.text);
}

/* Whether too much output waits for the peer. A client's frames are its own requests: no limit. */
static bool is_unread(const struct http2_connection *c)
{
    size_t frames = c->options.server ? nghttp2_session_get_outbound_queue_size(c->session) : 0;
    size_t bytes = c->tls == NULL ? 0 : tls_output(c->tls)->size;
    return c->writing && (frames > UNREAD_FRAMES_MAX || bytes > UNREAD_TLS_MAX);
}

static void take(struct http2_connection *c, ssize_t size, const uv_buf_t *buffer)
{
    if (size == 0 || c->state == HTTP2_ENDED) {
        return;
    }
    if (size < 0) {
        bool over = c->state == HTTP2_LINGERING;
        c->was_probe = !over && !c->has_spoken;
        http2_end(c,
            over                 ? c->why
                : size == UV_EOF ? "the peer closed the connection"
                                 : uv_strerror((int)size));
        return;
    }
    if (c->doomed || c->state == HTTP2_LINGERING) {
        return;
    }
    c->heard_ms = uv_now(c->tcp.loop);
    c->has_spoken = true;
    /* Any data is a sign of life: the ping's answer may be behind a lot of it. */
    c->pinged = false;
    struct bytes received = bytes_of(buffer->base, (size_t)size);
    if (c->tls != NULL) {
        feed_tls(c, received);
    } else {
        http2_session_feed(c, received);
    }
    if (c->state == HTTP2_OPEN && is_unread(c)) {
        http2_doom(c, "the peer keeps sending, but does not read our replies");
    }
}

static void on_read(uv_stream_t *tcp, ssize_t size, const uv_buf_t *buffer)
{
    struct http2_connection *c = tcp->data;
    uint64_t began_ns = steady_clock_ns();
    if (size == UV_ENOBUFS) {
        c->paused = true;
        (void)uv_read_stop(tcp);
        http2_wake(c);
        return;
    }
    take(c, size, buffer);
    if (c->reading != NULL) {
        c->reading->spent_ns += steady_clock_ns() - began_ns;
    }
}

void http2_io_start(struct http2_connection *c)
{
    if (c->state == HTTP2_ENDED) {
        return;
    }
    int error = uv_read_start((uv_stream_t *)&c->tcp, on_alloc, on_read);
    if (error != 0) {
        http2_doom(c, uv_strerror(error));
    }
    http2_wake(c);
}
