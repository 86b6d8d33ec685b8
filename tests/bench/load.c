/* Loads a cluster of zhurnald or etcd on this machine, over mutual TLS, with the same client and
 * the same bytes.
 *
 *     bench_load zhurnal|etcd TLS SEED SCHOOLS FIRST_DAY
 *
 * TLS is a directory with ca.pem, frontend.pem and frontend.key. The entries are those of
 * school_day with --seed SEED --schools SCHOOLS --date FIRST_DAY --parallels 6 --fill 30, and of
 * later days.
 *
 * Reads commands from standard input, one a line, and answers each with a line:
 *  - set-up PORT: sends what must stand before the first lesson;
 *  - load PORT CONNECTIONS STREAMS COUNT EVENTS: sends COUNT entries, CONNECTIONS × STREAMS at a
 *    time. EVENTS chooses their kind, as for supply_load();
 *  - connect PORT CONNECTIONS STREAMS: makes the connections of the next load, and answers "ready";
 *  - first PORT...: connects, answers "ready", reads a line with a time, and says how long after it
 *    the first new entry was recorded.
 *
 * The answer to the first two is the line of tally.h. Exit: 0 end of input, 1 more than a few
 * entries were refused, 2 wrong arguments. */
#include "rpc/client.h"
#include "rpc/tls/tls.h"
#include "tests/bench/supply.h"
#include "tests/bench/tally.h"

#include <assert.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>

enum {
    CONNECTIONS_MAX = 64,
    STREAMS_MAX = 100,
    CONNECT_MS = 10000,
    ANSWER_MS = 30000,
    ATTEMPT_EVERY_MS = 5, /* Until the first new entry. */
    ATTEMPTS_MAX = 6000,
    REFUSED_OF = 1000, /* One of so many entries may be refused. */
    LINE_SIZE = 256,
    NS_IN_US = 1000,
};

struct flight {
    struct load *load;
    struct rpc_channel *channel;
    struct supply_item *item;
    uint64_t begun_ns;
};

struct load {
    uv_loop_t loop;
    struct tls_context *tls;
    const char *path;
    struct supply supply;
    struct rpc_channel *channels[CONNECTIONS_MAX];
    size_t connected, closing;
    struct flight flights[CONNECTIONS_MAX * STREAMS_MAX];
    struct flight *idle[CONNECTIONS_MAX * STREAMS_MAX];
    size_t flying, idle_count;
    struct tally tally;
    size_t refused;
    /* Of the command `first`. */
    uint64_t first_ns;
    size_t attempts;
};

/* ---- connections ---- */

static void on_closed(void *arg)
{
    ((struct load *)arg)->closing--;
}

static void disconnect(struct load *load)
{
    for (; load->connected > 0; load->connected--) {
        load->closing++;
        rpc_channel_close(load->channels[load->connected - 1], on_closed, load);
    }
    while (load->closing > 0) {
        (void)uv_run(&load->loop, UV_RUN_ONCE);
    }
}

/* Ends the process if a connection is not there in time. */
static void connect_to(struct load *load, int port)
{
    const struct rpc_channel_options options = {
        .host = "127.0.0.1", .port = port, .tls = load->tls, .connect_timeout_ms = CONNECT_MS};
    struct error err = {0};
    struct rpc_channel **channel = &load->channels[load->connected++];
    int status = rpc_channel_open(channel, &load->loop, &options, &err);
    while (status == STATUS_OK && rpc_channel_state(*channel) == RPC_CHANNEL_CONNECTING) {
        (void)uv_run(&load->loop, UV_RUN_ONCE);
    }
    if (status != STATUS_OK || rpc_channel_state(*channel) != RPC_CHANNEL_READY) {
        tally_fail("port %d cannot be reached %s", port, err.text);
    }
}

static void connect_up_to(struct load *load, int port, size_t connections)
{
    while (load->connected < connections) {
        connect_to(load, port);
    }
}

/* ---- a load ---- */

static void send_next(struct load *load);

static void on_status(struct rpc_stream *stream, const struct rpc_result *result)
{
    struct flight *flight = rpc_stream_user(stream);
    struct load *load = flight->load;
    tally_answered(&load->tally, flight->begun_ns);
    if (result->code != GRPC_OK && load->refused++ == 0) {
        (void)fprintf(stderr, "bench_load: refused: %s\n", result->sentence);
    }
    supply_answered(&load->supply, flight->item);
    load->flying--;
    load->idle[load->idle_count++] = flight;
    send_next(load);
}

static void send_next(struct load *load)
{
    const struct rpc_stream_options options = {
        .path = load->path, .timeout_ms = ANSWER_MS, .on_status = on_status};
    struct supply_item *item;
    while (load->idle_count > 0 && (item = supply_take(&load->supply)) != NULL) {
        struct flight *flight = load->idle[--load->idle_count];
        struct rpc_stream_options own = options;
        own.user = flight;
        flight->item = item;
        flight->begun_ns = uv_hrtime();
        load->flying++;
        struct rpc_stream *stream =
            rpc_unary_start_encoded(flight->channel, &own, bytes_of(item->request, item->size));
        assert(stream != NULL);
        (void)stream;
    }
}

static void run(struct load *load, int port, size_t connections, size_t streams)
{
    size_t count = load->supply.count;
    load->refused = load->idle_count = 0;
    connect_up_to(load, port, connections);
    /* The last one is used first: all connections get work from the beginning. */
    for (size_t i = 0; i < connections * streams; i++) {
        load->flights[i] =
            (struct flight){.load = load, .channel = load->channels[i % connections]};
        load->idle[load->idle_count++] = &load->flights[i];
    }
    tally_begin(&load->tally, count);
    send_next(load);
    while (load->flying > 0) {
        (void)uv_run(&load->loop, UV_RUN_ONCE);
    }
    tally_end(&load->tally);
    disconnect(load);
    if (load->refused > 1 + count / REFUSED_OF) {
        tally_fail("%zu of %zu entries were refused", load->refused, count);
    }
}

/* ---- the first new entry ---- */

static void on_attempt(struct rpc_stream *stream, const struct rpc_result *result)
{
    struct load *load = rpc_stream_user(stream);
    if (result->code == GRPC_OK && load->first_ns == 0) {
        load->first_ns = uv_hrtime();
    }
}

/* Each attempt is another entry, because an attempt may wait for a leader that is gone. */
static void attempt(uv_timer_t *timer)
{
    struct load *load = timer->data;
    const struct rpc_stream_options options = {
        .path = load->path, .timeout_ms = ANSWER_MS, .on_status = on_attempt, .user = load};
    struct supply_item *item = supply_take(&load->supply);
    if (item == NULL) {
        tally_fail("nothing was recorded in time");
    }
    struct rpc_channel *channel = load->channels[load->attempts++ % load->connected];
    (void)rpc_unary_start_encoded(channel, &options, bytes_of(item->request, item->size));
}

static void find_first(struct load *load, char *ports)
{
    char line[LINE_SIZE];
    uv_timer_t timer;
    for (char *end = ports; *ports != '\0' && *ports != '\n'; ports = end) {
        connect_to(load, (int)strtol(ports, &end, 10));
    }
    supply_persons(&load->supply, ATTEMPTS_MAX);
    load->first_ns = load->attempts = 0;
    (void)puts("ready");
    if (fgets(line, sizeof line, stdin) == NULL) {
        tally_fail("the input ended");
    }
    uint64_t since_ns = strtoull(line, NULL, 10);
    (void)uv_timer_init(&load->loop, &timer);
    timer.data = load;
    (void)uv_timer_start(&timer, attempt, 0, ATTEMPT_EVERY_MS);
    while (load->first_ns == 0) {
        (void)uv_run(&load->loop, UV_RUN_ONCE);
    }
    (void)uv_timer_stop(&timer);
    uv_close((uv_handle_t *)&timer, NULL);
    disconnect(load);
    (void)printf("%" PRIu64 "\n", (load->first_ns - since_ns) / NS_IN_US);
}

/* ---- commands ---- */

/* Returns false if there is no such command. */
static bool obey(struct load *load, char *line)
{
    enum { PORT, CONNECTIONS, STREAMS, COUNT, EVENTS, NUMBERS };
    char *at = line + strcspn(line, " ");
    unsigned long number[NUMBERS] = {0};
    if (strncmp(line, "first ", 6) == 0) {
        find_first(load, at);
        return true;
    }
    for (size_t i = 0; i < NUMBERS; i++) {
        number[i] = strtoul(at, &at, 10);
    }
    if (strncmp(line, "set-up ", 7) == 0) {
        run(load, (int)number[PORT], 1, load->supply.options.schools);
        return true;
    }
    if (number[CONNECTIONS] < 1 || number[STREAMS] < 1 || number[CONNECTIONS] > CONNECTIONS_MAX ||
        number[STREAMS] > STREAMS_MAX) {
        return false;
    }
    if (strncmp(line, "connect ", 8) == 0) {
        connect_up_to(load, (int)number[PORT], number[CONNECTIONS]);
        (void)puts("ready");
        return true;
    }
    if (strncmp(line, "load ", 5) != 0) {
        return false;
    }
    supply_load(&load->supply, number[COUNT], (unsigned)number[EVENTS]);
    run(load, (int)number[PORT], number[CONNECTIONS], number[STREAMS]);
    return true;
}

static int load_certificates(struct load *load, const char *directory, struct error *err)
{
    enum { PATH_SIZE = 4096 };
    char authority[PATH_SIZE], certificate[PATH_SIZE], key[PATH_SIZE];
    (void)snprintf(authority, sizeof authority, "%s/ca.pem", directory);
    (void)snprintf(certificate, sizeof certificate, "%s/frontend.pem", directory);
    (void)snprintf(key, sizeof key, "%s/frontend.key", directory);
    const struct tls_files files = {authority, certificate, key};
    return tls_context_load(&load->tls, TLS_CLIENT, &files, err);
}

int main(int argc, char **argv)
{
    enum { SERVER = 1, TLS, SEED, SCHOOLS, FIRST_DAY, ARGUMENTS };
    static struct load load;
    char line[LINE_SIZE];
    struct error err;
    if (argc != ARGUMENTS) {
        (void)fputs("usage: bench_load zhurnal|etcd TLS SEED SCHOOLS FIRST_DAY\n", stderr);
        return 2;
    }
    const struct supply_options options = {.for_etcd = strcmp(argv[SERVER], "etcd") == 0,
        .seed = strtoul(argv[SEED], NULL, 10),
        .schools = strtoul(argv[SCHOOLS], NULL, 10),
        .first_day = (uint32_t)strtoul(argv[FIRST_DAY], NULL, 10)};
    load.path = options.for_etcd ? "/etcdserverpb.KV/Put" : "/zhurnal.v1.JournalService/Append";
    tls_library_init();
    if (load_certificates(&load, argv[TLS], &err) != STATUS_OK) {
        (void)fprintf(stderr, "bench_load: %s\n", err.text);
        return EXIT_FAILURE;
    }
    (void)setvbuf(stdout, NULL, _IOLBF, 0);
    (void)uv_loop_init(&load.loop);
    supply_open(&load.supply, &options);
    supply_set_up(&load.supply);
    bool known = true;
    while (known && fgets(line, sizeof line, stdin) != NULL) {
        known = obey(&load, line);
    }
    disconnect(&load);
    supply_close(&load.supply);
    (void)uv_loop_close(&load.loop);
    tls_context_destroy(load.tls);
    return known ? EXIT_SUCCESS : 2;
}
