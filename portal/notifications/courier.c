#include "portal/notifications/courier.h"

#include "base/control_chars.h"
#include "base/steady_clock.h"
#include "base/time_text.h"
#include "base/time_units.h"
#include "base/wall_clock.h"
#include "portal/notifications/courier_get.h"
#include "portal/notifications/courier_push.h"
#include "portal/notifications/email.h"
#include "portal/notifications/sms_answer.h"
#include "proto/channels/channel_setting.h"

#include <jansson.h>

#include <curl/curl.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <unistd.h>

enum {
    GRACE_MS = 5000,
    CONNECT_S = 10,
    SEND_S = 60,
    WORD_SIZE = 8,
    REPLY_SIZE = 200,
    ANSWER_SIZE = 4096
};

struct courier {
    const struct portal_config *config;
    const atomic_bool *stop;
    uint64_t stopped_ms; /* When `stop` was first seen to be true. 0: not yet. */
    CURL *curl;          /* Keeps its connections for the next message. */
    /* The state of the conversation with a mail server. */
    char command[WORD_SIZE]; /* The last command, such as "RCPT". */
    char reply[REPLY_SIZE];  /* The server's last line. */
    /* What an HTTP server has answered. */
    char answer[ANSWER_SIZE];
    size_t answer_size;
    bool has_connected;
};

void courier_library_init(void)
{
    (void)curl_global_init(CURL_GLOBAL_DEFAULT);
}

/* ---- settings ---- */

static const char *url_of(const struct portal_config *config, enum courier_channel channel)
{
    switch (channel) {
    case COURIER_EMAIL:
        return config->smtp;
    case COURIER_SMS:
        return config->sms;
    case COURIER_APP:
        return config->app;
    case COURIER_PUSH:
        return config->push;
    case COURIER_CHANNELS:
        break;
    }
    return "";
}

bool courier_has(const struct portal_config *config, enum courier_channel channel)
{
    return channel_setting_is_on(url_of(config, channel));
}

bool courier_is_off(const struct portal_config *config, enum courier_channel channel)
{
    return channel_setting_is_off(url_of(config, channel));
}

const char *courier_quiet_hours(const struct portal_config *config, enum courier_channel channel)
{
    return channel == COURIER_SMS ? config->of_sms.quiet
        : channel == COURIER_APP  ? config->of_app.quiet
                                  : "";
}

const char *courier_channel_name(enum courier_channel channel)
{
    static const char *const names[COURIER_CHANNELS] = {[COURIER_EMAIL] = "e-mail",
        [COURIER_SMS] = "SMS",
        [COURIER_APP] = "app",
        [COURIER_PUSH] = "push"};
    return names[channel];
}

const char *courier_code_text(const struct courier_answer *answer, char text[COURIER_CODE_SIZE])
{
    text[0] = '\0';
    if (answer->code != 0) {
        (void)snprintf(text, COURIER_CODE_SIZE, " (answer %u)", answer->code);
    }
    return text;
}

struct url {
    bool is_valid, is_secure, is_mail, is_local;
};

static struct url read_url(const char *text)
{
    struct url url = {0};
    char *scheme = NULL;
    char *host = NULL;
    CURLU *parts = curl_url();
    url.is_valid = parts != NULL && curl_url_set(parts, CURLUPART_URL, text, 0) == CURLUE_OK &&
        curl_url_get(parts, CURLUPART_SCHEME, &scheme, 0) == CURLUE_OK &&
        curl_url_get(parts, CURLUPART_HOST, &host, 0) == CURLUE_OK;
    if (url.is_valid) {
        url.is_secure = scheme[strlen(scheme) - 1] == 's';
        url.is_mail = strncmp(scheme, "smtp", 4) == 0;
        url.is_local = strncmp(host, "127.", 4) == 0 || strcmp(host, "[::1]") == 0 ||
            strcmp(host, "localhost") == 0;
    }
    curl_free(scheme);
    curl_free(host);
    curl_url_cleanup(parts);
    return url;
}

/* Reports options whose server is not in this file: they never apply to the cluster's setting. */
static void check_further_keys(const struct portal_config *config, struct config_file *file)
{
    const char *key;
    const char *fault = sms_setting_fault(&config->of_sms, config->sms[0] != '\0', &key);
    if (fault != NULL) {
        config_fault(file, config_line(file, "notices", key), "%s", fault);
    }
    fault = app_setting_fault(&config->of_app, config->app[0] != '\0', &key);
    if (fault != NULL) {
        config_fault(file, config_line(file, "notices", key), "%s", fault);
    }
    if (config->daily_limit != 0 && config->smtp[0] == '\0') {
        config_fault(file, config_line(file, "notices", "daily_limit"),
            "daily_limit needs smtp in the same file: give both here, or both to zhurnalctl set "
            "mail");
    }
}

void courier_check(const struct portal_config *config, struct config_file *file)
{
    static const char *const names[] = {
        [COURIER_EMAIL] = "smtp", [COURIER_SMS] = "sms", [COURIER_APP] = "app"};
    int line = config_line(file, "notices", "push"); /* Will be the last configured server's. */
    for (int channel = COURIER_EMAIL; channel < COURIER_PUSH; channel++) {
        const char *value = url_of(config, (enum courier_channel)channel);
        line = value[0] != '\0' ? config_line(file, "notices", names[channel]) : line;
        if (!channel_setting_is_on(value)) {
            continue;
        }
        struct url url = read_url(value);
        bool is_mail = channel == COURIER_EMAIL;
        if (!url.is_valid || url.is_mail != is_mail) {
            config_fault(file, line, "%s needs a URL that begins with %s://, or off",
                names[channel], is_mail ? "smtp:// or smtps" : "https");
        } else if (!is_mail && !url.is_secure && !url.is_local) {
            config_fault(
                file, line, "phone numbers would cross the network unencrypted: use https://");
        }
    }
    if (courier_has(config, COURIER_EMAIL) &&
        !courier_address_is_valid(COURIER_EMAIL, config->sender)) {
        int sender = config_line(file, "notices", "sender");
        config_fault(file, sender != 0 ? sender : config_line(file, "notices", "smtp"),
            "set sender under [notices] to the address from which e-mails come, such as "
            "journal@school.example");
    }
    check_further_keys(config, file);
    courier_push_check(config, file);
    if (line != 0 && config->spool[0] == '\0') {
        config_fault(file, line,
            "set spool under [notices]: a directory for the portal's queue of notifications");
    }
}

/* ---- addresses ---- */

static bool has_only(const char *text, const char *allowed)
{
    return text[0] != '\0' && text[strspn(text, allowed)] == '\0';
}

bool courier_address_is_valid(enum courier_channel channel, const char *address)
{
    enum { DIGITS_MIN = 10, DIGITS_MAX = 15 };
    size_t size = strlen(address);
    if (size >= COURIER_ADDRESS_SIZE) {
        return false;
    }
    if (channel == COURIER_SMS) {
        return address[0] == '+' && has_only(address + 1, "0123456789") && size > DIGITS_MIN &&
            size <= DIGITS_MAX + 1;
    }
    if (channel == COURIER_APP) {
        return has_only(address, MAIL_ADDRESS_LETTERS);
    }
    char ascii[MAIL_ADDRESS_SIZE];
    return mail_address_to_ascii(address, ascii);
}

/* ---- e-mail ---- */

static bool is(const struct courier *courier, const char *command)
{
    return strcmp(courier->command, command) == 0;
}

/* The callback of CURLOPT_DEBUGFUNCTION. It is the only way to learn which command the server has
 * refused, and why. After a refusal libcurl sends QUIT, which is ignored. */
static int on_dialogue(CURL *curl, curl_infotype type, char *data, size_t size, void *arg)
{
    enum { WORD = 4 };
    struct courier *courier = arg;
    (void)curl;
    if (size < WORD) {
        return 0;
    }
    if (type == CURLINFO_HEADER_OUT && memcmp(data, "QUIT", WORD) != 0) {
        snprintf(courier->command, sizeof courier->command, "%.*s", WORD, data);
        courier->reply[0] = '\0';
    } else if (type == CURLINFO_HEADER_IN && (data[0] == '4' || data[0] == '5')) {
        snprintf(courier->reply, sizeof courier->reply, "%.*s", (int)size, data);
        courier->reply[strcspn(courier->reply, "\r\n")] = '\0';
    }
    return 0;
}

/* Classifies a refusal after the server got the address. It may be about that address alone. */
static enum courier_outcome classify_refusal(const struct courier *courier, unsigned code)
{
    enum { CLOSING = 421, PERMANENT = 500 };
    if (code == CLOSING) {
        return COURIER_FAILED;
    }
    if (email_blames_address(courier->reply)) {
        return COURIER_ADDRESS_BUSY;
    }
    return code >= PERMANENT && is(courier, "RCPT") ? COURIER_DENIED : COURIER_LATER;
}

static void classify_email(
    const struct courier *courier, CURLcode code, struct courier_answer *answer)
{
    answer->code = (unsigned)strtoul(courier->reply, NULL, 10);
    const char *what = "the mail server does not accept messages";
    answer->outcome = COURIER_DOWN;
    answer->russian = "Почтовый сервер школы сейчас не принимает письма. Попробуйте позже.";
    if (courier->command[0] == '\0') {
        what = "no connection to the mail server";
    } else if (email_block_ms(courier->reply) != 0) {
        what = "the provider has blocked the mailbox, so the portal does not use it for a while";
        answer->outcome = COURIER_HELD;
    } else if (code == CURLE_LOGIN_DENIED || is(courier, "AUTH")) {
        what = courier->config->login[0] != '\0'
            ? "the mail server refused the login and password of the setting mail"
            : "the mail server refused the name and password of the file netrc";
    } else if (is(courier, "MAIL")) {
        what = "the mail server refused the sender";
    } else if (email_is_wrong_address(courier->reply)) {
        what = "the mail server refused the address";
        answer->outcome = COURIER_WRONG_ADDRESS;
        answer->russian = "Почтовый сервер не принял этот адрес. Проверьте его.";
    } else if (is(courier, "RCPT") || is(courier, "DATA")) {
        what = answer->code == 0 ? "the mail server stopped answering during this message"
            : is(courier, "DATA")
            ? "the mail server refused the text"
            : "the mail server refused the address, or this machine or the sender";
        answer->outcome = classify_refusal(courier, answer->code);
        answer->russian =
            "Почтовый сервер не принял письмо. Проверьте адрес. Если он верный, попробуйте позже.";
    }
    answer->reason = what;
    snprintf(answer->sentence, sizeof answer->sentence, "%s: %s", what,
        answer->code != 0 ? courier->reply : curl_easy_strerror(code));
}

/* libcurl's SMTP greeting is the URL's path, or else the machine's bare name. Many servers refuse a
 * name without a domain, so the sender's domain is added. NULL: out of memory. */
static CURLU *server_url(const char *text, const char *sender)
{
    char machine[HOST_NAME_MAX + 1] = "";
    char greeting[sizeof machine + MAIL_ADDRESS_SIZE + 2];
    char *path = NULL;
    CURLU *url = curl_url();
    if (url == NULL || curl_url_set(url, CURLUPART_URL, text, 0) != CURLUE_OK ||
        curl_url_get(url, CURLUPART_PATH, &path, 0) != CURLUE_OK) {
        curl_url_cleanup(url);
        return NULL;
    }
    if (strcmp(path, "/") == 0 && gethostname(machine, sizeof machine - 1) == 0) {
        bool is_bare = strchr(machine, '.') == NULL;
        snprintf(greeting, sizeof greeting, "/%s%s%s", machine, is_bare ? "." : "",
            is_bare ? strchr(sender, '@') + 1 : "");
        (void)curl_url_set(url, CURLUPART_PATH, greeting, 0);
    }
    curl_free(path);
    return url;
}

static CURLcode send_email(struct courier *courier, const struct courier_message *message)
{
    const struct portal_config *config = courier->config;
    struct url url = read_url(config->smtp);
    struct email email;
    char sender[MAIL_ADDRESS_SIZE];
    char address[MAIL_ADDRESS_SIZE];
    courier->command[0] = courier->reply[0] = '\0';
    /* Both addresses were checked before, so a failure means that there is no memory. */
    if (!mail_address_to_ascii(config->sender, sender) ||
        !mail_address_to_ascii(message->address, address)) {
        return CURLE_OUT_OF_MEMORY;
    }
    struct courier_message ascii = *message;
    ascii.address = address;
    email_write(&email, sender, &ascii);
    struct curl_slist *to = curl_slist_append(NULL, address);
    CURLU *server = server_url(config->smtp, sender);
    curl_easy_setopt(courier->curl, CURLOPT_CURLU, server);
    /* TLS is required unless the server is on this machine. */
    curl_easy_setopt(
        courier->curl, CURLOPT_USE_SSL, (long)(url.is_local ? CURLUSESSL_NONE : CURLUSESSL_ALL));
    if (config->login[0] != '\0') {
        curl_easy_setopt(courier->curl, CURLOPT_USERNAME, config->login);
        curl_easy_setopt(courier->curl, CURLOPT_PASSWORD, config->password);
    }
    curl_easy_setopt(courier->curl, CURLOPT_CONNECT_ONLY, (long)message->only_connects);
    curl_easy_setopt(courier->curl, CURLOPT_MAIL_FROM, sender);
    curl_easy_setopt(courier->curl, CURLOPT_MAIL_RCPT, to);
    curl_easy_setopt(courier->curl, CURLOPT_UPLOAD, 1L);
    curl_easy_setopt(courier->curl, CURLOPT_READFUNCTION, email_read);
    curl_easy_setopt(courier->curl, CURLOPT_READDATA, &email);
    curl_easy_setopt(courier->curl, CURLOPT_VERBOSE, 1L);
    curl_easy_setopt(courier->curl, CURLOPT_DEBUGFUNCTION, on_dialogue);
    curl_easy_setopt(courier->curl, CURLOPT_DEBUGDATA, courier);
    CURLcode code =
        to != NULL && server != NULL ? curl_easy_perform(courier->curl) : CURLE_OUT_OF_MEMORY;
    curl_easy_setopt(courier->curl, CURLOPT_CURLU, NULL);
    curl_url_cleanup(server);
    curl_slist_free_all(to);
    return code;
}

static void explain_hold(
    struct mailbox *mailbox, enum mailbox_state state, struct courier_answer *answer)
{
    char until[TIME_TEXT_SIZE];
    *answer = (struct courier_answer){.outcome = COURIER_HELD,
        .reason = state == MAILBOX_BLOCKED ? "the provider has blocked the mailbox"
                                           : "the mailbox has reached its daily_limit",
        .russian = "Сегодня школа больше не может отправлять письма. Попробуйте завтра."};
    if (state == MAILBOX_BLOCKED) {
        snprintf(answer->sentence, sizeof answer->sentence,
            "%s. An attempt would prolong that, so none is made before %s", answer->reason,
            time_text(
                mailbox_blocked_until_ms(mailbox, wall_clock_ms()), TIME_AS_MINUTE_UTC, until));
    } else {
        snprintf(answer->sentence, sizeof answer->sentence, "%s", answer->reason);
    }
}

static unsigned last_status(const struct courier *courier)
{
    long status = 0;
    (void)curl_easy_getinfo(courier->curl, CURLINFO_RESPONSE_CODE, &status);
    return status > 0 ? (unsigned)status : 0;
}

static void hand_over_email(
    struct courier *courier, const struct courier_message *message, struct courier_answer *answer)
{
    struct mailbox *mailbox = courier->config->mailbox;
    const int64_t taken_ms = wall_clock_ms();
    const enum mailbox_state state = mailbox_take(mailbox, message->use, taken_ms);
    if (state != MAILBOX_OPEN) {
        explain_hold(mailbox, state, answer);
        return;
    }
    const CURLcode code = send_email(courier, message);
    answer->code = last_status(courier);
    if (code != CURLE_OK) {
        classify_email(courier, code, answer);
    }
    if (answer->outcome == COURIER_HELD) {
        mailbox_block(mailbox, email_block_ms(courier->reply), wall_clock_ms());
    }
    /* A server that stops answering after the text may have accepted the e-mail. */
    if (message->only_connects ||
        (code != CURLE_OK && (answer->code != 0 || !is(courier, "DATA")))) {
        mailbox_give_back(mailbox, taken_ms);
    }
}

/* ---- providers ---- */

static size_t on_answer(char *data, size_t one, size_t size, void *arg)
{
    struct courier *courier = arg;
    size_t room = sizeof courier->answer - 1 - courier->answer_size;
    size_t taken = size < room ? size : room;
    (void)one;
    memcpy(courier->answer + courier->answer_size, data, taken);
    courier->answer_size += taken;
    courier->answer[courier->answer_size] = '\0';
    return size;
}

/* Reads the id from an answer such as {"id": "a17"}. Any other answer is ignored. */
static void read_provider_id(const struct courier *courier, struct courier_answer *answer)
{
    json_t *object = json_loads(courier->answer, 0, NULL);
    const char *id = json_string_value(json_object_get(object, "id"));
    if (id != NULL && strlen(id) < sizeof answer->provider_id) {
        snprintf(answer->provider_id, sizeof answer->provider_id, "%s", id);
    }
    json_decref(object);
}

uint64_t courier_asked_wait_ms(void *curl)
{
    curl_off_t wait_s = 0;
    (void)curl_easy_getinfo(curl, CURLINFO_RETRY_AFTER, &wait_s);
    return wait_s > 0 ? (uint64_t)(wait_s < S_IN_DAY ? wait_s : S_IN_DAY) * MS_IN_S : 0;
}

/* The callback of CURLOPT_PREREQFUNCTION, which runs just before the request is sent. */
/* NOLINTNEXTLINE(readability-non-const-parameter): libcurl sets the type. */
static int on_connected(void *arg, char *ip, char *own_ip, int port, int own_port)
{
    struct courier *courier = arg;
    (void)ip;
    (void)own_ip;
    (void)port;
    (void)own_port;
    courier->has_connected = true;
    return CURL_PREREQFUNC_OK;
}

/* Classifies an HTTP provider's answer. of_sms is NULL if the message is for an app. */
static void classify_request(const struct courier *courier, const struct sms_setting *of_sms,
    CURLcode code, struct courier_answer *answer)
{
    static const struct sms_setting none;
    const struct sms_answer heard = {.was_asked = courier->has_connected,
        .is_whole = code == CURLE_OK,
        .status = answer->code,
        .body = courier->answer};
    const struct sms_meaning meaning = sms_answer_read(of_sms != NULL ? of_sms : &none, &heard);
    answer->outcome = meaning.outcome;
    answer->reason = meaning.reason;
    if (answer->outcome == COURIER_SENT) {
        read_provider_id(courier, answer);
        return;
    }
    answer->wait_ms = courier_asked_wait_ms(courier->curl);
    answer->russian = answer->outcome == COURIER_REFUSED || answer->outcome == COURIER_WRONG_ADDRESS
        ? "Такой номер не принят. Проверьте его."
        : "Сообщения сейчас не отправляются. Попробуйте позже.";
    if (answer->code != 0) {
        snprintf(answer->sentence, sizeof answer->sentence, "%s; it answered %u: %.280s",
            answer->reason, answer->code, courier->answer);
    } else {
        snprintf(answer->sentence, sizeof answer->sentence, "%s: %s", answer->reason,
            curl_easy_strerror(code));
    }
}

/* Writes the request for the school's own program. Returns like sms_setting_write_request(). */
static enum sms_format write_own_request(const struct courier_message *message, struct buffer *out)
{
    json_t *object = json_pack("{s:s, s:s, s:s, s:s}", "id", message->id, "channel",
        message->channel == COURIER_SMS ? "sms" : "app", "to", message->address, "text",
        message->text);
    char *body = object != NULL ? json_dumps(object, JSON_COMPACT) : NULL;
    const bool is_written = body != NULL && buffer_append(out, body, strlen(body) + 1) == STATUS_OK;
    free(body);
    json_decref(object);
    return is_written ? SMS_JSON : SMS_FORMATS;
}

static CURLcode send_request(
    struct courier *courier, const char *provider, enum sms_format format, const char *text)
{
    CURLU *url = curl_url();
    struct curl_slist *headers = curl_slist_append(NULL,
        format == SMS_JSON ? "Content-Type: application/json"
                           : "Content-Type: application/x-www-form-urlencoded");
    const bool is_made = url != NULL && headers != NULL &&
        curl_url_set(url, CURLUPART_URL, provider, 0) == CURLUE_OK &&
        (format != SMS_QUERY ||
            curl_url_set(url, CURLUPART_QUERY, text, CURLU_APPENDQUERY) == CURLUE_OK);
    if (format != SMS_QUERY) {
        curl_easy_setopt(courier->curl, CURLOPT_HTTPHEADER, headers);
        curl_easy_setopt(courier->curl, CURLOPT_POSTFIELDS, text);
    }
    curl_easy_setopt(courier->curl, CURLOPT_CURLU, url);
    curl_easy_setopt(courier->curl, CURLOPT_PREREQFUNCTION, on_connected);
    curl_easy_setopt(courier->curl, CURLOPT_PREREQDATA, courier);
    curl_easy_setopt(courier->curl, CURLOPT_WRITEFUNCTION, on_answer);
    curl_easy_setopt(courier->curl, CURLOPT_WRITEDATA, courier);
    const CURLcode code = is_made ? curl_easy_perform(courier->curl) : CURLE_OUT_OF_MEMORY;
    curl_easy_setopt(courier->curl, CURLOPT_CURLU, NULL);
    curl_slist_free_all(headers);
    curl_url_cleanup(url);
    return code;
}

static void hand_over_request(
    struct courier *courier, const struct courier_message *message, struct courier_answer *answer)
{
    const struct sms_setting *of_sms =
        message->channel == COURIER_SMS ? &courier->config->of_sms : NULL;
    const struct sms_values values = {
        .to = message->address, .text = message->text, .id = message->id};
    struct buffer text = {0};
    CURLcode code = CURLE_OUT_OF_MEMORY;
    const enum sms_format format = of_sms != NULL && of_sms->request[0] != '\0'
        ? sms_setting_write_request(of_sms, &values, &text)
        : write_own_request(message, &text);
    courier->has_connected = false;
    courier->answer_size = 0;
    courier->answer[0] = '\0';
    if (format != SMS_FORMATS) {
        code = send_request(courier, url_of(courier->config, message->channel), format,
            (const char *)buffer_bytes(&text).data);
        answer->code = last_status(courier);
    }
    buffer_wipe(&text);
    classify_request(courier, of_sms, code, answer);
}

/* ---- code for all channels ---- */

/* Call this before a connection is closed. Otherwise libcurl sends QUIT to a mail server, and may
 * wait minutes for the answer. */
static void stop_listening(struct courier *courier)
{
    curl_socket_t socket = CURL_SOCKET_BAD;
    (void)curl_easy_getinfo(courier->curl, CURLINFO_ACTIVESOCKET, &socket);
    if (socket != CURL_SOCKET_BAD) {
        (void)shutdown(socket, SHUT_RD);
    }
}

/* The callback of CURLOPT_XFERINFOFUNCTION, which runs at least once a second. */
static int on_progress(
    void *arg, curl_off_t all_in, curl_off_t in, curl_off_t all_out, curl_off_t out)
{
    struct courier *courier = arg;
    (void)all_in;
    (void)in;
    (void)all_out;
    (void)out;
    if (courier->stop == NULL || !atomic_load(courier->stop)) {
        return 0;
    }
    if (courier->stopped_ms == 0) {
        courier->stopped_ms = steady_clock_ms();
    }
    if (steady_clock_ms() - courier->stopped_ms < GRACE_MS) {
        return 0;
    }
    stop_listening(courier);
    return 1;
}

/* The bundle has Debian's libcurl, which looks for the system's authorities only where Debian keeps
 * them. The other files are those of RED OS and of ALT. */
void courier_find_authorities(void *curl)
{
    static const char *const others[] = {
        "/etc/pki/tls/certs/ca-bundle.crt", "/usr/share/ca-certificates/ca-bundle.crt"};
    if (access("/etc/ssl/certs/ca-certificates.crt", F_OK) == 0) {
        return;
    }
    for (size_t i = 0; i < sizeof others / sizeof *others; i++) {
        if (access(others[i], R_OK) == 0) {
            curl_easy_setopt(curl, CURLOPT_CAINFO, others[i]);
            curl_easy_setopt(curl, CURLOPT_CAPATH, NULL);
            return;
        }
    }
}

struct courier *courier_open(const struct portal_config *config, const atomic_bool *stop)
{
    struct courier *courier = calloc(1, sizeof *courier);
    CURL *curl = courier != NULL ? curl_easy_init() : NULL;
    if (curl == NULL) {
        free(courier);
        return NULL;
    }
    *courier = (struct courier){.config = config, .stop = stop, .curl = curl};
    return courier;
}

void courier_close(struct courier *courier)
{
    if (courier != NULL) {
        stop_listening(courier);
        curl_easy_cleanup(courier->curl);
        free(courier);
    }
}

/* Replaces control characters by spaces, because a server's text is printed on a terminal. */
static void blank_controls(char *text)
{
    uint32_t character;
    for (size_t left = strlen(text); left > 0; left--, text++) {
        memset(text, ' ', control_chars_at(text, left, &character));
    }
}

void courier_send(
    struct courier *courier, const struct courier_message *message, struct courier_answer *answer)
{
    *answer = (struct courier_answer){.outcome = COURIER_SENT};
    curl_easy_reset(courier->curl);
    courier_find_authorities(courier->curl);
    curl_easy_setopt(courier->curl, CURLOPT_NOSIGNAL, 1L);
    curl_easy_setopt(courier->curl, CURLOPT_CONNECTTIMEOUT, (long)CONNECT_S);
    curl_easy_setopt(courier->curl, CURLOPT_TIMEOUT, (long)SEND_S);
    curl_easy_setopt(courier->curl, CURLOPT_SERVER_RESPONSE_TIMEOUT, (long)SEND_S / 2);
    curl_easy_setopt(courier->curl, CURLOPT_NOPROGRESS, 0L);
    curl_easy_setopt(courier->curl, CURLOPT_XFERINFOFUNCTION, on_progress);
    curl_easy_setopt(courier->curl, CURLOPT_XFERINFODATA, courier);
    if (courier->config->netrc[0] != '\0') {
        curl_easy_setopt(courier->curl, CURLOPT_NETRC, (long)CURL_NETRC_OPTIONAL);
        curl_easy_setopt(courier->curl, CURLOPT_NETRC_FILE, courier->config->netrc);
    }
    if (message->channel == COURIER_EMAIL) {
        hand_over_email(courier, message, answer);
    } else {
        hand_over_request(courier, message, answer);
    }
    blank_controls(answer->sentence);
}
