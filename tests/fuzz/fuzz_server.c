/* A whole node, and a client that sends it any HTTP/2. There is no TLS here: the client's address
 * says whose certificate it would have. So the Makefile links this target with functions of its own
 * for rpc_server_create(), http2_connection_identity() and peers_is_member().
 *
 * The first byte of the input is the caller. Each part that follows is a call (a byte for the
 * method of the contract, one for flags, and the message) or, with the flag RAW, any bytes. The
 * node must answer a ping or close the connection, and it must not end. */
#include "node/common/config.h"
#include "node/daemon/daemon.h"
#include "node/peers/peers.h"
#include "rpc/certs/identity.h"
#include "rpc/http2/http2.h"
#include "rpc/server.h"
#include "tests/fuzz/input.h"
#include "tests/lib/contract.h"
#include "tests/lib/ports.h"
#include "tests/lib/tmpdir.h"

#include <arpa/inet.h>
#include <errno.h>
#include <poll.h>
#include <stdio.h>
#include <sys/socket.h>
#include <unistd.h>

enum {
    LATE_MS = 15000,
    STARTS_MS = 60000,
    PAUSE_MS = 50,
    OUT_MAX = 1 << 20,
    CALLS_MAX = 64,
    FRAME_MAX = 16384,
    LOG_MAP = 1 << 30
};
enum { RAW = 1, OPEN = 2, RESET = 4, TIMED = 8, HALF = 16, PACKED = 32 }; /* Flags of a part. */
enum { REFLECTION = 255 }; /* The number of its method. */
enum { DATA, HEADERS, RST_STREAM = 3, SETTINGS, PING = 6, WINDOW_UPDATE = 8 };
enum { END_STREAM = 1, END_HEADERS = 4, ACK = 1 };

enum { MEMBER = 0xa2, PATH_SIZE = 100 };

/* ---- what the linker puts in place of our functions ---- */

struct rpc_server *__real_rpc_server_create(uv_loop_t *loop, const struct rpc_server_options *o);
struct rpc_server *__wrap_rpc_server_create(uv_loop_t *loop, const struct rpc_server_options *o);
const struct identity *__wrap_http2_connection_identity(const struct http2_connection *connection);
bool __wrap_peers_is_member(const struct peers *peers, uint64_t node);
void __wrap__exit(int code);

struct rpc_server *__wrap_rpc_server_create(uv_loop_t *loop, const struct rpc_server_options *o)
{
    struct rpc_server_options plain = *o;
    plain.tls = NULL;
    return __real_rpc_server_create(loop, &plain);
}

/* 127.0.0.2 is a member, 127.0.0.3 a front end, and so on. The last is a node that was removed. */
const struct identity *__wrap_http2_connection_identity(const struct http2_connection *connection)
{
    static struct identity callers[] = {{.kind = IDENTITY_NODE, .node = MEMBER, .name = "a2"},
        {.kind = IDENTITY_FRONTEND, .name = "f", .schools = {1, 77}, .school_count = 2},
        {.kind = IDENTITY_OPERATOR, .name = "o"}, {.kind = IDENTITY_AUDITOR, .name = "u"},
        {.kind = IDENTITY_FOUNDER, .name = "e"},
        {.kind = IDENTITY_NODE, .node = MEMBER + 1, .name = "a3"}};
    int last = http2_connection_peer(connection)[sizeof "127.0.0." - 1] - '2';
    if (last < 0 || last >= (int)(sizeof callers / sizeof *callers)) {
        return NULL;
    }
    callers[last].certificate_sha256[0] = (uint8_t)last;
    return &callers[last];
}

/* The node is alone, and still serves a member. Its hello is refused: no input knows the id of the
 * cluster. */
bool __wrap_peers_is_member(const struct peers *peers, uint64_t node)
{
    (void)peers;
    return node == MEMBER;
}

/* A node that ends by itself has failed. */
void __wrap__exit(int code)
{
    (void)fprintf(stderr, "the node has ended: exit code %d\n", code);
    abort();
}

/* ---- the node ---- */

static struct node_config config;
static int port;

static void run(void *arg)
{
    (void)arg;
    __wrap__exit(daemon_run(&config));
}

static int dial(uint8_t caller)
{
    const struct linger none = {.l_onoff = 1};
    struct sockaddr_in own = {
        .sin_family = AF_INET, .sin_addr.s_addr = htonl(INADDR_LOOPBACK + 1U + caller % 6U)};
    struct sockaddr_in node = {.sin_family = AF_INET,
        .sin_port = htons((uint16_t)port),
        .sin_addr.s_addr = htonl(INADDR_LOOPBACK)};
    int fd = socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0);
    expect(fd >= 0 && bind(fd, (struct sockaddr *)&own, sizeof own) == 0);
    (void)setsockopt(fd, SOL_SOCKET, SO_LINGER, &none, sizeof none);
    int refused;
    do { /* libFuzzer's own timer interrupts it now and then. */
        refused = connect(fd, (struct sockaddr *)&node, sizeof node);
    } while (refused != 0 && errno == EINTR);
    if (refused != 0) {
        (void)close(fd);
        return -1;
    }
    return fd;
}

static void start(void)
{
    static struct tmpdir dir;
    char address[32];
    uv_thread_t thread;
    struct error err;
    tmpdir_make(&dir);
    port = free_port();
    config_init(&config);
    (void)snprintf(config.data, sizeof config.data, "%s", tmpdir_path(&dir, "node"));
    (void)snprintf(address, sizeof address, "127.0.0.1:%d", port);
    expect(node_config_add(&config, "listen", address, &err) == STATUS_OK);
    expect(config_complete(&config, &err) == STATUS_OK);
    config.level = LOGLINE_ERROR;
    config.log_map = config.views_map = LOG_MAP;
    expect(uv_thread_create(&thread, run, NULL) == 0);
    int fd = -1;
    for (int ms = 0; ms < STARTS_MS && fd < 0; ms += PAUSE_MS) {
        (void)usleep(PAUSE_MS * 1000);
        fd = dial(0);
    }
    expect(fd >= 0);
    (void)close(fd);
}

/* ---- what the client sends ---- */

struct out {
    size_t size;
    uint8_t bytes[OUT_MAX];
};

static void put(struct out *out, const void *data, size_t size)
{
    if (size > 0 && size <= sizeof out->bytes - out->size) {
        memcpy(out->bytes + out->size, data, size);
        out->size += size;
    }
}

struct frame {
    uint8_t type, flags;
    uint32_t stream;
};

static void put_frame(struct out *out, struct frame frame, const void *data, size_t size)
{
    const uint8_t head[] = {(uint8_t)(size >> 16), (uint8_t)(size >> 8), (uint8_t)size, frame.type,
        frame.flags, 0, 0, (uint8_t)(frame.stream >> 8), (uint8_t)frame.stream};
    put(out, head, sizeof head);
    put(out, data, size);
}

/* Literal, not indexed (RFC 7541 §6.2.2). */
static size_t put_header(uint8_t *at, const char *name, const char *value)
{
    int size = snprintf(
        (char *)at, 128, "%c%c%s%c%s", 1, (int)strlen(name), name, (int)strlen(value), value);
    at[0] = 0;
    return (size_t)size;
}

static void put_headers(struct out *out, uint32_t stream, const char *path, uint8_t flags)
{
    bool timed = (flags & TIMED) != 0;
    uint8_t block[512];
    size_t size = put_header(block, ":method", "POST");
    size += put_header(block + size, ":scheme", "http");
    size += put_header(block + size, ":authority", "node");
    size += put_header(block + size, ":path", path);
    size += put_header(block + size, "content-type", "application/grpc");
    size += (flags & PACKED) != 0 ? put_header(block + size, "grpc-encoding", "gzip") : 0;
    size += timed ? put_header(block + size, "grpc-timeout", "3m") : 0;
    size += timed ? put_header(block + size, "zhurnal-max-age-ms", "0") : 0;
    put_frame(out, (struct frame){HEADERS, END_HEADERS, stream}, block, size);
}

/* Any other number above those of the contract is a method that does not exist. */
static void path_of(unsigned number, char path[PATH_SIZE])
{
    const ProtobufCServiceDescriptor *service = NULL;
    const ProtobufCMethodDescriptor *method = contract_method(number, &service);
    (void)snprintf(path, PATH_SIZE, "/%s/%s", method != NULL ? service->name : "none",
        method != NULL ? method->name : "None");
    if (number == REFLECTION) {
        (void)snprintf(
            path, PATH_SIZE, "/grpc.reflection.v1.ServerReflection/ServerReflectionInfo");
    }
}

static void put_call(
    struct out *out, uint32_t stream, uint8_t number, uint8_t flags, struct bytes message)
{
    char path[PATH_SIZE];
    static const uint8_t cancel[] = {0, 0, 0, 8};
    const uint8_t prefix[] = {
        (flags & PACKED) != 0, 0, 0, (uint8_t)(message.size >> 8), (uint8_t)message.size};
    path_of(number, path);
    put_headers(out, stream, path, flags);
    put_frame(out, (struct frame){DATA, 0, stream}, prefix, sizeof prefix);
    size_t left = (flags & HALF) != 0 ? message.size / 2 : message.size;
    while (left > FRAME_MAX) {
        put_frame(out, (struct frame){DATA, 0, stream}, message.data, FRAME_MAX);
        message.data += FRAME_MAX;
        left -= FRAME_MAX;
    }
    uint8_t end = (flags & OPEN) != 0 ? 0 : END_STREAM;
    put_frame(out, (struct frame){DATA, end, stream}, message.data, left);
    if ((flags & RESET) != 0) {
        put_frame(out, (struct frame){RST_STREAM, 0, stream}, cancel, sizeof cancel);
    }
}

/* Returns whether some of it is raw. */
static bool put_all(struct out *out, struct input *input)
{
    bool raw = false;
    static const char preface[] = "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n";
    static const uint8_t window[] = {0, 4, 0x7f, 0xff, 0xff, 0xff};
    static const uint8_t update[] = {0x7f, 0, 0, 0};
    put(out, preface, sizeof preface - 1);
    put_frame(out, (struct frame){SETTINGS, 0, 0}, window, sizeof window);
    put_frame(out, (struct frame){WINDOW_UPDATE, 0, 0}, update, sizeof update);
    for (uint32_t i = 0; i < CALLS_MAX && !input_is_over(input); i++) {
        uint8_t method = input_byte(input);
        uint8_t flags = input_byte(input);
        size_t size;
        uint8_t *piece = input_piece(input, &size);
        if ((flags & RAW) != 0) {
            raw = true;
            put(out, piece, size);
        } else {
            put_call(out, 2 * i + 1, method, flags, bytes_of(piece, size));
        }
        free(piece);
    }
    put_frame(out, (struct frame){PING, 0, 0}, "last one", 8);
    return raw;
}

/* Until the node has answered the ping or hung up. Raw bytes may have swallowed the ping: then the
 * client hangs up when nothing more comes. */
static void converse(int fd, const struct out *out, bool raw)
{
    static uint8_t in[64 << 10];
    size_t sent = 0;
    size_t kept = 0;
    for (;;) {
        struct pollfd poll_fd = {.fd = fd, .events = POLLIN};
        poll_fd.events |= sent < out->size ? POLLOUT : 0;
        if (poll(&poll_fd, 1, raw ? 5 : LATE_MS) == 0) {
            expect(raw); /* The node does not answer. */
            return;
        }
        if ((poll_fd.revents & POLLOUT) != 0) {
            ssize_t n = send(fd, out->bytes + sent, out->size - sent, MSG_NOSIGNAL | MSG_DONTWAIT);
            sent = n < 0 && errno != EAGAIN ? out->size : sent + (size_t)(n > 0 ? n : 0);
        }
        if ((poll_fd.revents & (POLLIN | POLLHUP | POLLERR)) != 0) {
            ssize_t n = recv(fd, in + kept, sizeof in - kept, 0);
            if (n <= 0 || memmem(in, kept + (size_t)n, "last one", 8) != NULL) {
                return;
            }
            /* The answer may come in two parts. */
            size_t have = kept + (size_t)n;
            kept = have < 8 ? have : 8;
            memmove(in, in + have - kept, kept);
        }
    }
}

/* libFuzzer calls it first, and gives it as much time as it takes. */
int LLVMFuzzerInitialize(int *count, char ***arguments);
/* NOLINTNEXTLINE(readability-non-const-parameter) */
int LLVMFuzzerInitialize(int *count, char ***arguments)
{
    (void)count;
    (void)arguments;
    start();
    return 0;
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    static struct out out;
    struct input input = input_of(data, size);
    uint8_t caller = input_byte(&input);
    out.size = 0;
    bool raw = put_all(&out, &input);
    int fd = dial(caller);
    expect(fd >= 0);
    converse(fd, &out, raw);
    (void)close(fd);
    return 0;
}
