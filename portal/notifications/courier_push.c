#include "portal/notifications/courier_push.h"

#include "base/uuid.h"
#include "portal/notifications/courier_get.h"

#include <jansson.h>

#include <assert.h>
#include <curl/curl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

enum {
    SEND_MS = 10000,
    ANSWER_MAX = 16 << 10,
    ANSWER_KEPT = 511,
    REASON_SIZE = 100,
    /* RFC 8292 lets a token last a day. Apple asks for no more than one new token in an hour. */
    TOKEN_LIFE_S = 12 * 60 * 60,
    TOKEN_USE_S = 2 * 60 * 60,
    TOKENS_MAX = 16,
    LINE_SIZE = PUSH_TOKEN_SIZE + 20,
};

static const char MAILTO[] = "mailto:";

struct transfer {
    CURL *curl; /* NULL: the place is free. */
    struct curl_slist *headers;
    struct push_address address;
    struct push_body body;
    size_t received;
    char answer[ANSWER_KEPT + 1];
    bool is_private; /* The host's name has resolved to a private address. */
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
    if (courier_has(config, COURIER_PUSH) && !read_contact(config->push, contact)) {
        config_fault(file, config_line(file, "notices", "push"),
            "push needs the address at which push services reach you, such as "
            "mailto:admin@district.example, or off");
    }
    if (!push_hosts_are_valid(config->push_hosts)) {
        config_fault(file, config_line(file, "notices", "push_hosts"),
            "push_hosts needs host names in lower case with spaces between them, such as "
            "fcm.googleapis.com *.push.apple.com");
    }
}

/* ---- one push ---- */

/* Returns the VAPID token for this push service, cached or new. NULL: out of memory. */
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

/* The callback of CURLOPT_OPENSOCKETFUNCTION. It sees the exact address that libcurl uses. */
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

static size_t on_answer(char *data, size_t one, size_t count, void *arg)
{
    struct transfer *transfer = arg;
    if (transfer->received < ANSWER_KEPT) {
        const size_t room = ANSWER_KEPT - transfer->received;
        memcpy(transfer->answer + transfer->received, data, count < room ? count : room);
    }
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
    curl_easy_setopt(curl, CURLOPT_QUICK_EXIT, 1L); /* Do not wait for a DNS server that hangs. */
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

bool courier_push_begin(struct courier_push *courier, size_t place,
    const struct push_address *address, const char *text)
{
    struct push_once once;
    assert(place < COURIER_PUSHES_MAX && courier->transfers[place].curl == NULL);

    struct transfer *transfer = &courier->transfers[place];
    *transfer = (struct transfer){.address = *address, .curl = curl_easy_init()};
    random_bytes(&once, sizeof once);
    const char *token = token_for(courier, address->origin);
    if (transfer->curl == NULL || token == NULL || !add_headers(transfer, token) ||
        !push_crypto_encrypt(&address->browser, &once, text, &transfer->body) ||
        !set_options(transfer) ||
        curl_multi_add_handle(courier->multi, transfer->curl) != CURLM_OK) {
        release(courier, transfer);
    }
    explicit_bzero(&once, sizeof once);
    return transfer->curl != NULL;
}

/* ---- its answer ---- */

static const char TRY_LATER[] =
    "Служба уведомлений этого браузера сейчас не принимает сообщения. Попробуйте позже.";

/* Apple gives a "reason", Mozilla a "message", and Google plain text. The text may quote the
 * endpoint, which names a device. So it is cut before the first word with unusual characters. */
static void read_reason(const char *body, char reason[REASON_SIZE])
{
    static const char signs[] = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ ,.'";
    json_t *object = json_loads(body, 0, NULL);
    const char *text = json_string_value(json_object_get(object, "reason"));
    text = text != NULL ? text : json_string_value(json_object_get(object, "message"));
    text = text != NULL ? text : body;
    size_t size = strspn(text, signs);
    while (size > 0 && (size >= REASON_SIZE || strchr(" \r\n", text[size]) == NULL)) {
        size--;
    }
    (void)snprintf(reason, REASON_SIZE, "%.*s", (int)size, text);
    json_decref(object);
}

/* Whether the answer blames our token, which is the same for all devices of a service. */
static bool blames_token(const char *body)
{
    return strcasestr(body, "jwt") != NULL || strstr(body, "BadVapidPublicKey") != NULL ||
        strstr(body, "BadAuthorizationHeader") != NULL;
}

/* The outcome is never COURIER_DOWN, because a service has many hosts. */
static enum courier_outcome outcome_of(long code, const char *body)
{
    enum {
        OK = 200,
        MOVED = 300,
        UNAUTHORIZED = 401,
        FORBIDDEN = 403,
        NOT_FOUND = 404,
        GONE = 410
    };
    if (code >= OK && code < MOVED) {
        return COURIER_SENT;
    }
    if (code == NOT_FOUND || code == GONE) {
        return COURIER_WRONG_ADDRESS;
    }
    /* A device that has subscribed with another key gets 401 or 403, or this word from Apple. */
    const bool is_denied = (code == UNAUTHORIZED || code == FORBIDDEN) && !blames_token(body);
    return is_denied || strstr(body, "VapidPkHashMismatch") != NULL ? COURIER_DENIED
                                                                    : COURIER_FAILED;
}

static void classify(
    const struct transfer *transfer, CURLcode result, struct courier_answer *answer)
{
    const char *host = strrchr(transfer->address.origin, '/') + 1;
    char reason[REASON_SIZE];
    long code = 0;
    (void)curl_easy_getinfo(transfer->curl, CURLINFO_RESPONSE_CODE, &code);
    *answer = (struct courier_answer){
        .outcome = outcome_of(code, transfer->answer), .code = (unsigned)code};
    if (answer->outcome == COURIER_SENT) {
        return;
    }
    answer->wait_ms = courier_asked_wait_ms(transfer->curl);
    answer->russian = answer->outcome == COURIER_FAILED
        ? TRY_LATER
        : "Служба уведомлений не знает это устройство. Выключите уведомления и включите их снова.";
    if (code == 0) {
        answer->reason = transfer->is_private ? "its name resolves to a private address"
                                              : curl_easy_strerror(result);
        (void)snprintf(answer->service, sizeof answer->service, "%.38s (%s)", host, answer->reason);
    } else {
        read_reason(transfer->answer, reason);
        answer->reason = "the service refused it";
        (void)snprintf(answer->service, sizeof answer->service, "%.38s (answer %u%s%s)", host,
            answer->code, reason[0] != '\0' ? ": " : "", reason);
    }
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
    (void)read_contact(config->push, courier->contact); /* courier_push_check() has validated it. */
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

bool courier_push_step(struct courier_push *courier, size_t *place, struct courier_answer *answer)
{
    int count;
    (void)curl_multi_perform(courier->multi, &count);
    const CURLMsg *done = curl_multi_info_read(courier->multi, &count);
    for (size_t i = 0; done != NULL && i < COURIER_PUSHES_MAX; i++) {
        if (courier->transfers[i].curl == done->easy_handle) {
            classify(&courier->transfers[i], done->data.result, answer);
            release(courier, &courier->transfers[i]);
            *place = i;
            return true;
        }
    }
    return false;
}

void courier_push_sleep(struct courier_push *courier, unsigned ms)
{
    (void)curl_multi_poll(courier->multi, NULL, 0, (int)ms, NULL);
}

void courier_push_wake(struct courier_push *courier)
{
    (void)curl_multi_wakeup(courier->multi);
}

void courier_push_send(const struct portal_config *config, const uint8_t key[PUSH_SECRET_SIZE],
    const struct courier_message *message, struct courier_answer *answer)
{
    struct push_address address;
    size_t place = 0;
    struct courier_push *courier = courier_push_open(config, key);
    *answer = (struct courier_answer){.outcome = COURIER_FAILED,
        .reason = "the request could not be started",
        .russian = TRY_LATER};
    if (courier != NULL && push_address_read(&address, message->address, config->push_hosts) &&
        courier_push_begin(courier, place, &address, message->text)) {
        while (!courier_push_step(courier, &place, answer)) { /* libcurl ends it after SEND_MS. */
            courier_push_sleep(courier, SEND_MS);
        }
    }
    courier_push_close(courier);
}
