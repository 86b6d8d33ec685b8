#include "portal/notices/courier.h"

#include "portal/notices/courier_get.h"
#include "portal/notices/email.h"

#include <jansson.h>

#include <ctype.h>
#include <curl/curl.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <time.h>
#include <unistd.h>

enum {
    GRACE_S = 5,
    CONNECT_S = 10,
    SEND_S = 60,
    WORD_SIZE = 8,
    REPLY_SIZE = 200,
    ANSWER_SIZE = 4096
};

struct courier {
    const struct portal_config *config;
    const atomic_bool *stop;
    time_t stopped_s; /* When that was first seen; 0: not yet. */
    CURL *curl;       /* Keeps its connections for the next message. */
    /* Of the conversation with a mail server. */
    char command[WORD_SIZE]; /* The last one: "RCPT". */
    char reply[REPLY_SIZE];  /* The server's last line. */
    /* What an HTTP server has answered. */
    char answer[ANSWER_SIZE];
    size_t answer_size;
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
    case COURIER_CHANNELS:
        break;
    }
    return "";
}

bool courier_has(const struct portal_config *config, enum courier_channel channel)
{
    return url_of(config, channel)[0] != '\0';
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

void courier_check(const struct portal_config *config, struct config_file *file)
{
    static const char *const names[] = {
        [COURIER_EMAIL] = "smtp", [COURIER_SMS] = "sms", [COURIER_APP] = "app"};
    int line = 0; /* Of the last server. */
    for (int channel = COURIER_EMAIL; channel < COURIER_CHANNELS; channel++) {
        if (!courier_has(config, (enum courier_channel)channel)) {
            continue;
        }
        struct url url = read_url(url_of(config, (enum courier_channel)channel));
        bool is_mail = channel == COURIER_EMAIL;
        line = config_line(file, "notices", names[channel]);
        if (!url.is_valid || url.is_mail != is_mail) {
            config_fault(file, line, "%s needs a URL that begins with %s://", names[channel],
                is_mail ? "smtp:// or smtps" : "https");
        } else if (!is_mail && !url.is_secure && !url.is_local) {
            config_fault(file, line, "numbers would cross the network unencrypted: use https://");
        }
    }
    if (courier_has(config, COURIER_EMAIL) &&
        !courier_address_is_valid(COURIER_EMAIL, config->sender)) {
        int sender = config_line(file, "notices", "sender");
        config_fault(file, sender != 0 ? sender : config_line(file, "notices", "smtp"),
            "set sender under [notices] to the address from which e-mails come, such as "
            "journal@school.example");
    }
    if (line != 0 && config->spool[0] == '\0') {
        config_fault(file, line,
            "set spool under [notices]: a directory that remembers what was handed over");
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

/* Of CURLOPT_DEBUGFUNCTION. It alone tells which command the server has refused, and why. After a
 * refusal libcurl says QUIT, which is not of interest. */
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

static void judge_email(const struct courier *courier, CURLcode code, struct courier_answer *answer)
{
    answer->code = (unsigned)strtoul(courier->reply, NULL, 10);
    bool is_closing = answer->code == 421;
    const char *what = "the mail server does not take messages";
    answer->outcome = COURIER_DOWN;
    answer->russian = "Почтовый сервер школы сейчас не принимает письма. Попробуйте позже.";
    if (courier->command[0] == '\0') {
        what = "no connection to the mail server";
    } else if (code == CURLE_LOGIN_DENIED || is(courier, "AUTH")) {
        what = courier->config->login[0] != '\0'
            ? "the mail server refused the login and password of the setting mail"
            : "the mail server refused the name and password of the file netrc";
    } else if (is(courier, "MAIL")) {
        what = "the mail server refused the sender";
    } else if (!is_closing && answer->code != 0 && email_is_wrong_address(courier->reply)) {
        what = "the mail server refused the address";
        answer->outcome = COURIER_REFUSED;
        answer->russian = "Почтовый сервер не принял этот адрес. Проверьте его.";
    } else if (!is_closing && answer->code != 0 && (is(courier, "RCPT") || is(courier, "DATA"))) {
        what = is(courier, "DATA")
            ? "the mail server refused the text"
            : "the mail server refused the address, or this machine or the sender";
        answer->outcome = COURIER_LATER;
        answer->russian =
            "Почтовый сервер не принял письмо. Проверьте адрес. Если он верный, попробуйте позже.";
    }
    answer->reason = what;
    snprintf(answer->sentence, sizeof answer->sentence, "%s: %s", what,
        answer->code != 0 ? courier->reply : curl_easy_strerror(code));
}

/* libcurl greets with the path of the URL, and without one with the bare name of the machine. Many
 * servers refuse a name without a domain, so it gets that of the sender. NULL: out of memory. */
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
    /* Both were checked before, so only memory can be missing. */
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
    /* A server of another machine must encrypt. */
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

/* {"id": "a17"}, or anything else. */
static void read_provider_id(const struct courier *courier, struct courier_answer *answer)
{
    json_t *object = json_loads(courier->answer, 0, NULL);
    const char *id = json_string_value(json_object_get(object, "id"));
    if (id != NULL && strlen(id) < sizeof answer->provider_id) {
        snprintf(answer->provider_id, sizeof answer->provider_id, "%s", id);
    }
    json_decref(object);
}

static void judge_request(
    const struct courier *courier, CURLcode code, struct courier_answer *answer)
{
    enum { BAD_REQUEST = 400, GONE = 410, UNPROCESSABLE = 422 };
    bool is_refused =
        answer->code == BAD_REQUEST || answer->code == GONE || answer->code == UNPROCESSABLE;
    answer->outcome = is_refused ? COURIER_REFUSED : COURIER_DOWN;
    answer->russian = is_refused ? "Такой номер не принят. Проверьте его."
                                 : "Сообщения сейчас не отправляются. Попробуйте позже.";
    if (answer->code != 0) {
        snprintf(answer->sentence, sizeof answer->sentence, "the provider answered %u: %.200s",
            answer->code, courier->answer);
    } else {
        snprintf(answer->sentence, sizeof answer->sentence, "no connection to the provider: %s",
            curl_easy_strerror(code));
    }
}

static CURLcode send_request(struct courier *courier, const struct courier_message *message)
{
    json_t *object = json_pack("{s:s, s:s, s:s, s:s}", "id", message->id, "channel",
        message->channel == COURIER_SMS ? "sms" : "app", "to", message->address, "text",
        message->text);
    char *body = object != NULL ? json_dumps(object, JSON_COMPACT) : NULL;
    struct curl_slist *headers = curl_slist_append(NULL, "Content-Type: application/json");
    courier->answer_size = 0;
    courier->answer[0] = '\0';
    curl_easy_setopt(courier->curl, CURLOPT_URL, url_of(courier->config, message->channel));
    curl_easy_setopt(courier->curl, CURLOPT_HTTPHEADER, headers);
    curl_easy_setopt(courier->curl, CURLOPT_POSTFIELDS, body);
    curl_easy_setopt(courier->curl, CURLOPT_WRITEFUNCTION, on_answer);
    curl_easy_setopt(courier->curl, CURLOPT_WRITEDATA, courier);
    CURLcode code =
        body != NULL && headers != NULL ? curl_easy_perform(courier->curl) : CURLE_OUT_OF_MEMORY;
    curl_slist_free_all(headers);
    free(body);
    json_decref(object);
    return code;
}

/* ---- both ---- */

/* Before a connection is closed. libcurl says QUIT to a mail server, and would wait for its answer
 * for minutes. */
static void stop_listening(struct courier *courier)
{
    curl_socket_t socket = CURL_SOCKET_BAD;
    (void)curl_easy_getinfo(courier->curl, CURLINFO_ACTIVESOCKET, &socket);
    if (socket != CURL_SOCKET_BAD) {
        (void)shutdown(socket, SHUT_RD);
    }
}

/* Of CURLOPT_XFERINFOFUNCTION, which runs at least once a second. */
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
    if (courier->stopped_s == 0) {
        courier->stopped_s = time(NULL);
    }
    if (time(NULL) - courier->stopped_s < GRACE_S) {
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

void courier_send(
    struct courier *courier, const struct courier_message *message, struct courier_answer *answer)
{
    bool is_email = message->channel == COURIER_EMAIL;
    long status = 0;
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
    CURLcode code = is_email ? send_email(courier, message) : send_request(courier, message);
    (void)curl_easy_getinfo(courier->curl, CURLINFO_RESPONSE_CODE, &status);
    answer->code = status > 0 ? (unsigned)status : 0;
    if (is_email && code != CURLE_OK) {
        judge_email(courier, code, answer);
    } else if (!is_email && (code != CURLE_OK || answer->code / 100 != 2)) {
        judge_request(courier, code, answer);
    } else if (!is_email) {
        read_provider_id(courier, answer);
    }
}
