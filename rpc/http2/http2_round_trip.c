/* Measures the time of a round trip by pings. Unlike the kernel's own figure, it reaches through a
 * proxy or a tunnel. */
#include "base/steady_clock.h"
#include "base/time_units.h"
#include "rpc/http2/http2_private.h"

#include <netinet/tcp.h>
#include <string.h>

enum { PAUSE_MS = 60000 };

/* The payload of the pings that measure. It tells them apart from keepalive pings. */
static const uint8_t MARK[8] = {'m', 'e', 'a', 's', 'u', 'r', 'e', 0};

void http2_round_trip_tick(struct http2_connection *c)
{
    const uint64_t now_ms = uv_now(c->tcp.loop);
    bool is_due = c->trips.count < HTTP2_ROUND_TRIPS || now_ms - c->trips.ended_ms >= PAUSE_MS;
    if (c->options.measures_round_trip && c->trips.sent_ns == 0 && is_due &&
        nghttp2_submit_ping(c->session, NGHTTP2_FLAG_NONE, MARK) == 0) {
        c->trips.sent_ns = steady_clock_ns();
        http2_wake(c);
    }
}

void http2_round_trip_answered(struct http2_connection *c, const nghttp2_ping *ping)
{
    if (c->trips.sent_ns == 0 || memcmp(ping->opaque_data, MARK, sizeof MARK) != 0) {
        return;
    }
    /* 0 means "not measured", so the time is rounded up. */
    c->trips.us[c->trips.count++ % HTTP2_ROUND_TRIPS] =
        (steady_clock_ns() - c->trips.sent_ns) / NS_IN_US + 1;
    c->trips.sent_ns = 0;
    c->trips.ended_ms = uv_now(c->tcp.loop);
    http2_round_trip_tick(c);
}

/* A queue or a busy peer only adds time, so the shortest round trip is that of the network. */
uint64_t http2_connection_round_trip_us(const struct http2_connection *connection)
{
    uint64_t least = connection->trips.us[0];
    for (size_t i = 1; i < HTTP2_ROUND_TRIPS; i++) {
        least = connection->trips.us[i] < least ? connection->trips.us[i] : least;
    }
    return least;
}

/* Only data in flight counts as unacknowledged, not data that waits for the peer's TCP window. */
struct rpc_liveness http2_connection_probe(struct http2_connection *connection)
{
    uv_os_fd_t fd;
    struct tcp_info tcp = {0};
    socklen_t size = sizeof tcp;
    if (connection->state != HTTP2_OPEN || uv_fileno((uv_handle_t *)&connection->tcp, &fd) != 0 ||
        getsockopt(fd, IPPROTO_TCP, TCP_INFO, &tcp, &size) != 0 ||
        nghttp2_submit_ping(connection->session, NGHTTP2_FLAG_NONE, NULL) != 0) {
        return (struct rpc_liveness){0};
    }
    http2_wake(connection);
    uint64_t measured_us = http2_connection_round_trip_us(connection);
    return (struct rpc_liveness){
        .unacknowledged_ms = tcp.tcpi_unacked > 0 ? tcp.tcpi_last_ack_recv : 0,
        .round_trip_us = measured_us > 0 ? measured_us : tcp.tcpi_rtt};
}
