#include "cli/setup/machine/newcomer.h"

#include "base/endpoint.h"
#include "base/time_units.h"
#include "base/wall_clock.h"
#include "cli/common/text_buffer.h"
#include "proto/codec/field_bytes.h"
#include "proto/codec/guard.h"

#include <ctype.h>
#include <errno.h>
#include <idn2.h>
#include <inttypes.h>
#include <netdb.h>
#include <stdio.h>
#include <strings.h>
#include <unistd.h>

enum {
    CONNECT_S = 5,
    OFFER_MAX = 4096,
    /* The nodes need clocks that agree as node/group/clock.h says. This computer's clock only dates
     * the certificates and the signed settings. */
    MACHINES_APART_MS = 2 * MS_IN_S,
    COMPUTER_APART_MS = 5 * 60 * MS_IN_S,
};

/* ---- HOST=CODE ---- */

/* Converts a host to lower case, and Russian letters to their DNS form. Keeps port and brackets. */
static bool to_ascii(const char *text, size_t size, char out[FOUNDING_ADDRESS_SIZE])
{
    char *encoded = NULL;
    bool is_ascii = true;
    if (size >= FOUNDING_ADDRESS_SIZE) {
        return false;
    }
    for (size_t i = 0; i < size; i++) {
        is_ascii = is_ascii && isascii(text[i]);
        out[i] = isascii(text[i]) ? (char)tolower(text[i]) : text[i];
    }
    out[size] = '\0';
    if (is_ascii) {
        return true;
    }
    size_t host_size = strcspn(out, ":");
    out[host_size] = '\0';
    bool fits = idn2_to_ascii_8z(out, &encoded, IDN2_NONTRANSITIONAL) == IDN2_OK &&
        snprintf(out, FOUNDING_ADDRESS_SIZE, "%s%.*s", encoded, (int)(size - host_size),
            text + host_size) < FOUNDING_ADDRESS_SIZE;
    idn2_free(encoded);
    return fits;
}

bool newcomer_site(const char *typed, char site[SITE_NAME_SIZE])
{
    static const char SCHEME[] = "https://";
    static_assert((int)SITE_NAME_SIZE == (int)FOUNDING_ADDRESS_SIZE, "to_ascii() fills it");
    const char *name =
        typed + (strncasecmp(typed, SCHEME, strlen(SCHEME)) == 0 ? strlen(SCHEME) : 0);
    size_t size = strlen(name);
    size -= size > 0 && name[size - 1] == '/' ? 1 : 0;
    if (to_ascii(name, size, site) && site_name_is_valid(site)) {
        return true;
    }
    say("the portal needs a host name, such as journal.example, not '%s'", typed);
    return false;
}

bool newcomer_has_code(const char *text)
{
    const char *sign = strchr(text, '=');
    if (sign == NULL) {
        return false;
    }
    size_t size = strcspn(sign + 1, "@");
    size_t digits = strspn(text, "0123456789abcdefABCDEF");
    bool may_be_id = text + digits == sign && digits < HEX_ID_SIZE;
    /* A code has no colon. After a possible node id, a short text is a host without a port. */
    return memchr(sign + 1, ':', size) == NULL && (!may_be_id || size >= PAIRING_CODE_DIGITS);
}

static bool take_address(struct newcomer *newcomer, const char *text, size_t size)
{
    char typed[FOUNDING_ADDRESS_SIZE];
    int port = 0;
    if (!to_ascii(text, size, typed)) {
        return false;
    }
    bool is_bare_ipv6 = typed[0] != '[' && strchr(typed, ':') != strrchr(typed, ':');
    newcomer->has_port = founding_address_is_valid(typed);
    int length = newcomer->has_port
        ? snprintf(newcomer->address, sizeof newcomer->address, "%s", typed)
        : snprintf(newcomer->address, sizeof newcomer->address, "%s%s%s:%d",
              is_bare_ipv6 ? "[" : "", typed, is_bare_ipv6 ? "]" : "", PAIRING_PORT);
    if (length >= (int)sizeof newcomer->address || !founding_address_is_valid(newcomer->address) ||
        !endpoint_split(newcomer->address, newcomer->host, sizeof newcomer->host, &port)) {
        return false;
    }
    (void)snprintf(newcomer->name, sizeof newcomer->name, "%s",
        port == PAIRING_PORT ? newcomer->host : newcomer->address);
    return true;
}

static int take_text(struct newcomer *newcomer, const char *text)
{
    struct error err;
    const char *sign = strchr(text, '=');
    if (sign == NULL || !take_address(newcomer, text, (size_t)(sign - text))) {
        say("name a machine as HOST=CODE, with the code that zhurnalctl join has printed there, "
            "not "
            "as '%.*s'",
            (int)strcspn(text, "="), text);
        return EXIT_WRONG_USE;
    }
    const char *code = sign + 1;
    size_t size = strcspn(code, "@");
    if (pairing_code_parse(bytes_of(code, size), &newcomer->code, &err) != STATUS_OK) {
        say("%s: %s", newcomer->name, err.text);
        return EXIT_WRONG_USE;
    }
    if (code[size] == '@' && !founding_address_is_valid(code + size + 1)) {
        say("%s: after @ comes the HOST:PORT of a tunnel, such as 127.0.0.1:17400", newcomer->name);
        return EXIT_WRONG_USE;
    }
    (void)snprintf(
        newcomer->via, sizeof newcomer->via, "%s", code[size] == '@' ? code + size + 1 : "");
    return EXIT_OK;
}

int newcomer_parse(struct newcomer *newcomer, const char *const *words, size_t count, size_t *used)
{
    struct buffer text = {0};
    *newcomer = (struct newcomer){.wire.fd = -1};
    arena_init(&newcomer->arena, guard_arena_limit(OFFER_MAX));
    for (*used = 0; *used < count && (*used == 0 || strchr(words[*used], '=') == NULL); (*used)++) {
        /* Stop at a word with a dot: it is not part of this code, but a host without its own. */
        if (*used > 0 && strchr(words[*used], '.') != NULL && strchr(words[*used], '@') == NULL) {
            break;
        }
        text_buffer_add(&text, "%s%s", *used > 0 ? " " : "", words[*used]);
    }
    text_buffer_add(&text, "%c", '\0');
    int code = take_text(newcomer, (const char *)buffer_bytes(&text).data);
    buffer_wipe(&text);
    return code;
}

void newcomer_close(struct newcomer *newcomer)
{
    pairing_wire_close(&newcomer->wire);
    buffer_deinit(&newcomer->public_key);
    arena_reset(&newcomer->arena);
    newcomer->offer = NULL;
}

/* ---- calling ---- */

static int dial(const char *host, int port, int *fd, struct error *err)
{
    const struct addrinfo wanted = {.ai_socktype = SOCK_STREAM};
    const struct timeval patience = {.tv_sec = CONNECT_S};
    struct addrinfo *found;
    char service[sizeof "65535"];
    int why = 0;
    (void)snprintf(service, sizeof service, "%d", port);
    int failure = getaddrinfo(host, service, &wanted, &found);
    if (failure != 0) {
        return error_set(
            err, STATUS_DEADLINE, "its name cannot be resolved: %s", gai_strerror(failure));
    }
    *fd = -1;
    for (const struct addrinfo *at = found; at != NULL && *fd < 0; at = at->ai_next) {
        *fd = socket(at->ai_family, SOCK_STREAM | SOCK_CLOEXEC, 0);
        if (*fd >= 0 &&
            (setsockopt(*fd, SOL_SOCKET, SO_SNDTIMEO, &patience, sizeof patience) != 0 ||
                connect(*fd, at->ai_addr, at->ai_addrlen) != 0)) {
            why = why == ECONNREFUSED ? why : errno;
            (void)close(*fd);
            *fd = -1;
        }
    }
    freeaddrinfo(found);
    if (*fd >= 0) {
        return STATUS_OK;
    }
    return why == ECONNREFUSED
        ? error_set(err, STATUS_UNAVAILABLE,
              "nothing listens on port %d. Run zhurnalctl join there: a code works once, and only "
              "while join waits",
              port)
        : error_set(err, STATUS_DEADLINE,
              "port %d cannot be reached: %s. Is the machine on, and the port open in its "
              "firewall?",
              port, strerrordesc_np(why == EINPROGRESS ? ETIMEDOUT : why));
}

/* Checks the machine's TLS key against its hash in the code. A thief of the code lacks the key. */
static int check_pin(struct newcomer *newcomer, struct error *err)
{
    uint8_t pin[PAIRING_PIN_SIZE];
    buffer_clear(&newcomer->public_key);
    int status = key_pair_public_of(tls_peer_der(newcomer->wire.tls), &newcomer->public_key, err);
    pairing_pin_of(buffer_bytes(&newcomer->public_key), pin);
    if (status == STATUS_OK && memcmp(pin, newcomer->code.pin, sizeof pin) != 0) {
        return error_set(err, STATUS_DENIED,
            "this is not the machine that has printed the code. Compare the last five groups. If "
            "they are right, somebody else answers at this address");
    }
    return status;
}

static int read_offer(struct newcomer *newcomer, int64_t begun_ms, struct error *err)
{
    struct buffer message = {0};
    int status = pairing_wire_receive(&newcomer->wire, PAIRING_HANDSHAKE_MS, &message, err);
    if (status == STATUS_OK) {
        newcomer->offer = (const void *)guard_decode(&zhurnal__pairing__v1__offer__descriptor,
            buffer_bytes(&message), &newcomer->arena, err);
    }
    buffer_deinit(&message);
    if (newcomer->offer == NULL) {
        return status != STATUS_OK ? status : STATUS_MALFORMED;
    }
    int64_t clock_ms = newcomer->offer->clock_ms > 0 ? newcomer->offer->clock_ms : 0;
    newcomer->ahead_least_ms = clock_ms - wall_clock_ms();
    newcomer->ahead_most_ms = clock_ms - begun_ms;
    return STATUS_OK;
}

static int call_at(struct newcomer *newcomer, struct tls_context *context, const char *host,
    int port, struct error *err)
{
    int fd = -1;
    pairing_wire_close(&newcomer->wire);
    int status = dial(host, port, &fd, err);
    if (status != STATUS_OK) {
        return status;
    }
    const int64_t begun_ms = wall_clock_ms();
    status = pairing_wire_open(&newcomer->wire, fd, context, err);
    while (status == STATUS_OK && !tls_established(newcomer->wire.tls)) {
        status = pairing_wire_turn(&newcomer->wire, PAIRING_HANDSHAKE_MS, err);
    }
    if (status != STATUS_OK) {
        return error_set(err, STATUS_UNAUTHENTICATED,
            "the program that answers on port %d does not know this code. Compare it with what "
            "zhurnalctl join has printed there: a code works once, and each run of join has its "
            "own",
            port);
    }
    status = check_pin(newcomer, err);
    return status == STATUS_OK ? read_offer(newcomer, begun_ms, err) : status;
}

static int call(struct newcomer *newcomer, struct error *err)
{
    char host[FOUNDING_ADDRESS_SIZE];
    int port = 0;
    struct key_pair own;
    struct tls_context *context = NULL;
    struct error second;
    bool is_direct = newcomer->via[0] == '\0';
    (void)endpoint_split(is_direct ? newcomer->address : newcomer->via, host, sizeof host, &port);
    int status = key_pair_make(&own, err);
    if (status == STATUS_OK) {
        status = pairing_context(&context, &newcomer->code, &own, TLS_CLIENT, err);
    }
    if (status == STATUS_OK) {
        status = call_at(newcomer, context, host, port, err);
    }
    if (status == STATUS_UNAUTHENTICATED && is_direct && !newcomer->has_port) {
        int other = call_at(newcomer, context, host, PAIRING_SECOND_PORT, &second);
        if (other == STATUS_DEADLINE) {
            (void)error_wrap(&second, other, "%.200s. If a node runs there, join waits on port %d",
                err->text, PAIRING_SECOND_PORT);
        }
        if (other != STATUS_UNAVAILABLE) {
            *err = second;
            status = other;
        }
    }
    tls_context_destroy(context);
    key_pair_deinit(&own);
    return status;
}

/* ---- all machines ---- */

static bool is_of_district(
    const struct district_directory *district, const Zhurnal__Pairing__V1__Offer *offer)
{
    const struct authority *authority = district->settings.authority;
    return authority != NULL &&
        bytes_equal(field_bytes(offer->cluster), bytes_of(authority_cluster(authority), UUID_SIZE));
}

static int reach(struct district_directory *district, struct newcomer *newcomer)
{
    struct error err;
    const struct paired_machine *record = newcomer->record =
        inventory_machine(&district->inventory, newcomer->code.pin);
    if (record != NULL &&
        (strcmp(record->address, newcomer->address) != 0 || district_has_ended(district, record))) {
        say("%s: this code was used already, for %s. A code works once: run zhurnalctl join again",
            newcomer->name, record->address);
        return EXIT_REFUSED;
    }
    if (record != NULL && record->state != MACHINE_SENT) {
        return EXIT_OK;
    }
    int status = call(newcomer, &err);
    if (record != NULL && (status == STATUS_UNAVAILABLE || status == STATUS_UNAUTHENTICATED)) {
        return EXIT_OK; /* join is gone, so the earlier attempt has probably paired it. */
    }
    if (status != STATUS_OK) {
        say("%s: %s", newcomer->name, err.text);
        return status == STATUS_UNAVAILABLE || status == STATUS_DEADLINE ? EXIT_UNREACHABLE
                                                                         : EXIT_REFUSED;
    }
    if (newcomer->offer->node != 0 && !is_of_district(district, newcomer->offer)) {
        say("%s holds a journal that does not belong to the directory %s. Give the right directory "
            "by --tls, or take another machine. If that directory is lost, see --cluster in "
            "'zhurnalctl cert --help'",
            newcomer->name, district->context.tls);
        return EXIT_REFUSED;
    }
    return EXIT_OK;
}

static int refuse_clock(const char *fast, int64_t by_ms, const char *slow)
{
    say("the clock of %s is %" PRId64
        " s ahead of that of %s. Set the clocks, best by NTP (timedatectl set-ntp true), and "
        "repeat this command. The codes are still valid",
        fast, by_ms / MS_IN_S, slow);
    return EXIT_REFUSED;
}

static int compare_clocks(const struct newcomer *newcomers, size_t count)
{
    for (size_t i = 0; i < count * count; i++) {
        const struct newcomer *a = &newcomers[i / count];
        const struct newcomer *b = &newcomers[i % count];
        if (a->offer != NULL && b->offer != NULL &&
            a->ahead_least_ms > b->ahead_most_ms + MACHINES_APART_MS) {
            return refuse_clock(a->name, a->ahead_least_ms - b->ahead_most_ms, b->name);
        }
    }
    for (const struct newcomer *a = newcomers; a < newcomers + count; a++) {
        if (a->offer != NULL && a->ahead_least_ms > COMPUTER_APART_MS) {
            return refuse_clock(a->name, a->ahead_least_ms, "this computer");
        }
        if (a->offer != NULL && a->ahead_most_ms < -COMPUTER_APART_MS) {
            return refuse_clock("this computer", -a->ahead_most_ms, a->name);
        }
    }
    return EXIT_OK;
}

int newcomers_reach(struct district_directory *district, struct newcomer *newcomers, size_t count)
{
    int code = EXIT_OK;
    for (size_t i = 0; i < count; i++) {
        int own = reach(district, &newcomers[i]);
        code = code == EXIT_OK ? own : code;
    }
    return code == EXIT_OK ? compare_clocks(newcomers, count) : code;
}
