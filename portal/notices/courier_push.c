#include "portal/notices/courier_push.h"

#include "base/steady_clock.h"
#include "base/time_units.h"
#include "base/uuid.h"
#include "portal/notices/courier_get.h"

#include <assert.h>
#include <curl/curl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

enum {
    SEND_MS = 10000,
    ANSWER_MAX = 16 << 10,
    /* RFC 8292 allows a day. Apple asks for no more than one new token in an hour. */
    TOKEN_LIFE_S = 12 * 60 * 60,
    TOKEN_USE_S = 2 * 60 * 60,
    TOKENS_MAX = 16,
    LINE_SIZE = PUSH_TOKEN_SIZE + 20,
};

static const char MAILTO[] = "mailto:";

struct transfer {
    uint64_t number; /* 0: the place is free. */
    CURL *curl;
    struct curl_slist *headers;
    struct push_address address;
    struct push_body body;
    size_t received;
    bool is_private; /* The host's name has resolved to such an address. */
};

struct token {
    char origin[PUSH_ORIGIN_SIZE];
    char text[PUSH_TOKEN_SIZE];
    time_t made_s;
};

struct courier_push {
    CURLM *multi; /* Keeps the connections for the next pushes. */
    uint8_t key[PUSH_SECRET_SIZE];
    char contact[sizeof MAILTO + MAIL_ADDRESS_SIZE];
    uint64_t count;
    struct transfer transfers[COURIER_PUSHES_MAX];
    struct token tokens[TOKENS_MAX];
};

/* ---- settings ---- */

static bool read_contact(const char *setting, char contact[sizeof MAILTO + MAIL_ADDRESS_SIZE])
{
    memcpy(contact, MAILTO, sizeof MAILTO);
    return strncmp(setting, MAILTO, strlen(MAILTO)) == 0 &&
        mail_address_to_ascii(setting + strlen(MAILTO), contact + strlen(MAILTO));
}

void courier_push_check(const struct portal_config *config, struct config_file *file)
{
    char contact[sizeof MAILTO + MAIL_ADDRESS_SIZE];
    if (config->push[0] != '\0' && !read_contact(config->push, contact)) {
        config_fault(file, config_line(file, "notices", "push"),
            "push needs the address at which push services reach you, such as "
            "mailto:admin@district.example");
    }
    if (!push_hosts_are_valid(config->push_hosts)) {
        config_fault(file, config_line(file, "notices", "push_hosts"),
            "push_hosts needs host names in lower case with spaces between them, such as "
            "fcm.googleapis.com *.push.apple.com");
    }
}

/* ---- one push ---- */

/* NULL: out of memory. */
static const char *token_for(struct courier_push *courier, const char *origin)
{
    const time_t now_s = time(NULL);
    struct token *token = &courier->tokens[0];
    for (size_t i = 1; i < TOKENS_MAX && strcmp(token->origin, origin) != 0; i++) {
        struct token *other = &courier->tokens[i];
        token = strcmp(other->origin, origin) == 0 || other->made_s < token->made_s ? other : token;
    }
    if (strcmp(token->origin, origin) == 0 && token->made_s <= now_s &&
        now_s - token->made_s < TOKEN_USE_S) {
        return token->text;
    }
    const struct push_claims claims = {origin, courier->contact, now_s + TOKEN_LIFE_S};
    const bool is_made = push_crypto_token(courier->key, &claims, token->text);
    (void)snprintf(token->origin, sizeof token->origin, "%s", is_made ? origin : "");
    token->made_s = now_s;
    return is_made ? token->text : NULL;
}

/* There is no header Topic, because Apple's service refuses pushes with it. Pushes that have waited
 * for a device still become one notification there, by the tag that sw.js gives them. */
static bool add_headers(struct transfer *transfer, const char *token)
{
    char authorization[LINE_SIZE], life[LINE_SIZE];
    const char *const lines[] = {authorization, life, "Content-Encoding: aes128gcm",
        "Content-Type: application/octet-stream"};
    (void)snprintf(authorization, sizeof authorization, "Authorization: %s", token);
    (void)snprintf(life, sizeof life, "TTL: %d", COURIER_PUSH_TTL_S);
    for (size_t i = 0; i < sizeof lines / sizeof *lines; i++) {
        struct curl_slist *longer = curl_slist_append(transfer->headers, lines[i]);
        if (longer == NULL) {
            return false;
        }
        transfer->headers = longer;
    }
    return true;
}

/* Of CURLOPT_OPENSOCKETFUNCTION. It sees the very address to which libcurl connects. */
static curl_socket_t on_socket(void *arg, curlsocktype purpose, struct curl_sockaddr *to)
{
    struct transfer *transfer = arg;
    (void)purpose;
    if (!transfer->address.is_local && !push_ip_is_public(&to->addr)) {
        transfer->is_private = true;
        return CURL_SOCKET_BAD;
    }
    return socket(to->family, to->socktype | SOCK_CLOEXEC, to->protocol);
}

/* NOLINTNEXTLINE(readability-non-const-parameter): libcurl sets the type. */
static size_t on_answer(char *data, size_t one, size_t count, void *arg)
{
    struct transfer *transfer = arg;
    (void)data;
    transfer->received += one * count;
    return transfer->received <= ANSWER_MAX ? one * count : 0;
}

/* libcurl follows no redirect by itself. A proxy would hide the service's address from
 * on_socket(). */
static bool set_options(struct transfer *transfer)
{
    CURL *curl = transfer->curl;
    courier_find_authorities(curl);
    curl_easy_setopt(curl, CURLOPT_OPENSOCKETFUNCTION, on_socket);
    curl_easy_setopt(curl, CURLOPT_OPENSOCKETDATA, transfer);
    curl_easy_setopt(curl, CURLOPT_HTTPHEADER, transfer->headers);
    curl_easy_setopt(curl, CURLOPT_POSTFIELDSIZE, (long)transfer->body.size);
    curl_easy_setopt(curl, CURLOPT_POSTFIELDS, transfer->body.bytes);
    curl_easy_setopt(curl, CURLOPT_NOSIGNAL, 1L);
    curl_easy_setopt(curl, CURLOPT_QUICK_EXIT, 1L); /* It does not wait for a silent DNS server. */
    curl_easy_setopt(curl, CURLOPT_TIMEOUT_MS, (long)SEND_MS);
    curl_easy_setopt(curl, CURLOPT_WRITEFUNCTION, on_answer);
    curl_easy_setopt(curl, CURLOPT_WRITEDATA, transfer);
    return curl_easy_setopt(curl, CURLOPT_PROXY, "") == CURLE_OK &&
        curl_easy_setopt(curl, CURLOPT_URL, transfer->address.endpoint) == CURLE_OK;
}

static void release(struct courier_push *courier, struct transfer *transfer)
{
    (void)curl_multi_remove_handle(courier->multi, transfer->curl);
    curl_easy_cleanup(transfer->curl);
    curl_slist_free_all(transfer->headers);
    *transfer = (struct transfer){0};
}

uint64_t courier_push_begin(
    struct courier_push *courier, const struct push_address *address, const char *text)
{
    struct push_once once;
    struct transfer *transfer = courier->transfers;
    assert(courier_push_has_room(courier, address->endpoint));

    while (transfer->number != 0) {
        transfer++;
    }
    *transfer = (struct transfer){
        .number = ++courier->count, .address = *address, .curl = curl_easy_init()};
    random_bytes(&once, sizeof once);
    const char *token = token_for(courier, address->origin);
    if (transfer->curl == NULL || token == NULL || !add_headers(transfer, token) ||
        !push_crypto_encrypt(&address->browser, &once, text, &transfer->body) ||
        !set_options(transfer) ||
        curl_multi_add_handle(courier->multi, transfer->curl) != CURLM_OK) {
        release(courier, transfer);
    }
    explicit_bzero(&once, sizeof once);
    return transfer->number;
}

static void judge(const struct transfer *transfer, CURLcode result, struct courier_pushed *pushed)
{
    enum { OK = 200, MOVED = 300, NOT_FOUND = 404, GONE = 410, TOO_MANY = 429, BROKEN = 500 };
    long code = 0;
    curl_off_t wait_s = 0;
    (void)curl_easy_getinfo(transfer->curl, CURLINFO_RESPONSE_CODE, &code);
    (void)curl_easy_getinfo(transfer->curl, CURLINFO_RETRY_AFTER, &wait_s);
    *pushed = (struct courier_pushed){.number = transfer->number,
        .outcome = code < OK || code == TOO_MANY || code >= BROKEN ? COURIER_LATER
            : code < MOVED                                         ? COURIER_SENT
                                                                   : COURIER_REFUSED,
        .code = (unsigned)code,
        .is_gone = code == NOT_FOUND || code == GONE,
        .failure = "the service refused it"};
    if (wait_s > 0) {
        pushed->wait_ms =
            (uint64_t)(wait_s < COURIER_PUSH_TTL_S ? wait_s : COURIER_PUSH_TTL_S) * MS_IN_S;
    }
    if (code == 0) {
        pushed->failure = transfer->is_private ? "its name leads to a private address"
                                               : curl_easy_strerror(result);
    }
    memcpy(pushed->origin, transfer->address.origin, sizeof pushed->origin);
}

/* ---- all that are under way ---- */

struct courier_push *courier_push_open(
    const struct portal_config *config, const uint8_t key[PUSH_SECRET_SIZE])
{
    struct courier_push *courier = calloc(1, sizeof *courier);
    CURLM *multi = courier != NULL ? curl_multi_init() : NULL;
    if (multi == NULL) {
        free(courier);
        return NULL;
    }
    courier->multi = multi;
    memcpy(courier->key, key, sizeof courier->key);
    (void)read_contact(config->push, courier->contact); /* courier_push_check() has read it. */
    return courier;
}

void courier_push_close(struct courier_push *courier)
{
    if (courier == NULL) {
        return;
    }
    for (size_t i = 0; i < COURIER_PUSHES_MAX; i++) {
        release(courier, &courier->transfers[i]);
    }
    (void)curl_multi_cleanup(courier->multi);
    explicit_bzero(courier->key, sizeof courier->key);
    free(courier);
}

bool courier_push_is_busy(const struct courier_push *courier)
{
    bool is_busy = false;
    for (size_t i = 0; i < COURIER_PUSHES_MAX; i++) {
        is_busy |= courier->transfers[i].number != 0;
    }
    return is_busy;
}

bool courier_push_has_room(const struct courier_push *courier, const char *endpoint)
{
    const size_t size = strcspn(endpoint, " ");
    unsigned all = 0, of_service = 0;
    for (size_t i = 0; i < COURIER_PUSHES_MAX; i++) {
        const struct push_address *other = &courier->transfers[i].address;
        if (courier->transfers[i].number == 0) {
            continue;
        }
        if (strlen(other->endpoint) == size && memcmp(other->endpoint, endpoint, size) == 0) {
            return false;
        }
        all++;
        of_service += strncmp(other->origin, endpoint, strlen(other->origin)) == 0;
    }
    return all < COURIER_PUSHES_MAX && of_service < COURIER_PUSHES_OF_SERVICE_MAX;
}

bool courier_push_wait(struct courier_push *courier, unsigned ms, struct courier_pushed *pushed)
{
    const uint64_t until_ms = steady_clock_ms() + ms;
    int count;
    for (;;) {
        (void)curl_multi_perform(courier->multi, &count);
        const CURLMsg *done = curl_multi_info_read(courier->multi, &count);
        for (size_t i = 0; done != NULL && i < COURIER_PUSHES_MAX; i++) {
            if (courier->transfers[i].curl == done->easy_handle) {
                judge(&courier->transfers[i], done->data.result, pushed);
                release(courier, &courier->transfers[i]);
                return true;
            }
        }
        const uint64_t now_ms = steady_clock_ms();
        if (now_ms >= until_ms) {
            return false;
        }
        (void)curl_multi_poll(courier->multi, NULL, 0, (int)(until_ms - now_ms), NULL);
    }
}

void courier_push_send(const struct portal_config *config, const uint8_t key[PUSH_SECRET_SIZE],
    const struct courier_message *message, struct courier_answer *answer)
{
    struct push_address address;
    struct courier_pushed pushed = {.outcome = COURIER_LATER, .failure = "it could not be begun"};
    struct courier_push *courier = courier_push_open(config, key);
    if (courier != NULL && push_address_read(&address, message->address, config->push_hosts) &&
        courier_push_begin(courier, &address, message->text) != 0) {
        (void)courier_push_wait(courier, 2 * SEND_MS, &pushed);
    }
    courier_push_close(courier);
    const bool is_down = pushed.outcome == COURIER_LATER;
    *answer = (struct courier_answer){.outcome = is_down ? COURIER_DOWN : pushed.outcome,
        .code = pushed.code,
        .reason = pushed.outcome == COURIER_SENT ? NULL : pushed.failure,
        .russian = is_down
            ? "Служба уведомлений этого браузера сейчас недоступна. Попробуйте позже."
            : "Служба уведомлений не знает это устройство. Выключите уведомления и "
              "включите их снова."};
}
