/* What follows from each published answer of mail servers, providers of SMS and push services. A
 * mock on loopback gives it to the real couriers, and a made-up clock lets the days pass. */
#include "base/time_units.h"
#include "portal/notifications/attempts.h"
#include "tests/lib/test.h"
#include "tests/lib/tmpdir.h"

#include <uv.h>

#include <arpa/inet.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

/* The browser of RFC 8291 §5. */
#define KEYS                                                                                   \
    " BCVxsr7N_eNgVRqvHtD0zTZsEc6-VV-JvLexhqUzORcxaOzi6-AYWXvTBHm4bjyPjs7Vd8pZGH6SRpkNtoIAiw4" \
    " BTBZMqHH6r4Tts7J_aSIgg"

#define RU(code) "200 {\"status\": \"ERROR\", \"status_code\": " #code "}"
#define RU_SMS(status, rest)                                                     \
    "200 {\"status\": \"OK\", \"status_code\": 100, \"sms\": {\"79280000000\": " \
    "{\"status\": \"" status "\", \"status_code\": " rest "}}}"
#define RU_NUMBER(code)       RU_SMS("ERROR", #code)
#define SMSC_ERROR(code)      "200 {\"error\": \"refused\", \"error_code\": " #code "}"
#define APPLE(status, reason) #status " {\"reason\": \"" reason "\"}"
#define MOZILLA(status, number, text) \
#status " {\"code\": " #status ", \"errno\": " #number ", \"message\": \"" text "\"}"

/* The first three are a mail server that answers so to the sender, the address or the text. */
enum server { AT_MAIL, AT_RCPT, AT_TEXT, SMS_RU, SMSC, OTHER_SMS, OWN_SMS, PUSH };

enum fate {
    ARRIVES,
    RESTS, /* It is given up at once, with its address. */
    GIVEN_UP,
    THRICE,
    /* It waits, and its address rests after the term. A server that says so to everybody is named.
     */
    SUSPECTED,
    WAITS, /* Its address never rests. */
    ALL_WAIT,
};

static const char CUT[] = "", AWAY[] = "no connection";

static const struct row {
    enum server server;
    enum fate fate;
    const char *answers[16];
} ROWS[] = {
    {AT_MAIL, ALL_WAIT, {AWAY, "553 5.7.1 Sender address rejected", "421 4.3.2 Shutting down"}},
    {AT_RCPT, RESTS, {"550 5.1.1 No such user", "550 5.2.1 Disabled", "556 5.1.10 Null MX"}},
    {AT_RCPT, SUSPECTED, {"452 4.2.2 Over quota", "552 5.2.2 Mailbox size limit exceeded"}},
    {AT_RCPT, SUSPECTED, {"550 Unrouteable address", "554 5.7.1 Relay access denied"}},
    {AT_RCPT, WAITS, {"451 4.7.1 Try again later", "421 4.7.0 Try again later", CUT}},
    {AT_TEXT, ARRIVES, {"250 2.0.0 Ok"}},
    {AT_TEXT, RESTS, {"550 Message was not accepted -- invalid mailbox."}},
    {AT_TEXT, WAITS, {"550 5.7.26 Unauthenticated email", "550 spam message rejected", CUT}},
    {AT_TEXT, ALL_WAIT,
        {"554 5.7.1 Message rejected under suspicion of SPAM",
            "550 5.4.5 Daily sending quota exceeded", "451 Ratelimit exceeded for mailbox"}},

    {SMS_RU, ARRIVES, {RU_SMS("OK", "100, \"sms_id\": \"1-1\"")}},
    {SMS_RU, RESTS, {RU_NUMBER(202), RU_NUMBER(207)}},
    {SMS_RU, SUSPECTED,
        {RU_NUMBER(209), RU_NUMBER(214), RU_NUMBER(215), RU_NUMBER(230), RU_NUMBER(231),
            RU_NUMBER(232), RU_NUMBER(233)}},
    {SMS_RU, WAITS,
        {RU_NUMBER(203), RU_NUMBER(204), RU_NUMBER(205), RU_NUMBER(216), RU(210), RU(212), RU(220),
            RU(221), RU(301), RU(302), RU(500), "400 ", "429 ", "503 "}},
    {SMS_RU, ALL_WAIT, {AWAY, RU(200), RU_NUMBER(201), RU_NUMBER(206)}},
    {SMS_RU, THRICE, {"200 <html>", "502 ", "504 <html>", CUT}},
    {SMSC, ARRIVES, {"200 {\"id\": 9, \"cnt\": 1}"}},
    {SMSC, RESTS, {SMSC_ERROR(7)}},
    {SMSC, SUSPECTED, {SMSC_ERROR(8)}},
    {SMSC, WAITS, {SMSC_ERROR(1), SMSC_ERROR(5), SMSC_ERROR(6), SMSC_ERROR(9)}},
    {SMSC, ALL_WAIT, {SMSC_ERROR(2), SMSC_ERROR(3), SMSC_ERROR(4)}},
    {OTHER_SMS, WAITS, {"200 rejected"}},
    {OTHER_SMS, THRICE, {"200 {\"error_code\": 0}"}},
    {OWN_SMS, ARRIVES, {"200 {\"id\": \"a17\"}", "202 "}},
    {OWN_SMS, RESTS, {"410 {\"error\": \"unknown_address\"}"}},
    {OWN_SMS, GIVEN_UP, {"400 {\"status\": \"ERROR\"}", "410 ", "422 "}},
    {OWN_SMS, WAITS, {"302 ", "401 ", "404 ", "429 ", "500 ", "502 ", "503 ", "504 ", CUT}},
    {OWN_SMS, ALL_WAIT, {AWAY}},

    {PUSH, ARRIVES, {"201 ", "202 "}},
    {PUSH, RESTS,
        {APPLE(410, "Unregistered"), APPLE(404, "BadPath"),
            "410 push subscription has unsubscribed or expired.\n",
            MOZILLA(404, 102, "Invalid URL endpoint"), MOZILLA(410, 106, "Invalid subscription")}},
    {PUSH, SUSPECTED,
        {APPLE(400, "VapidPkHashMismatch"), MOZILLA(401, 109, "Invalid authentication"), "403 ",
            "403 the VAPID credentials in the authorization header do not correspond"}},
    {PUSH, WAITS,
        {APPLE(400, "BadWebPushTopic"), APPLE(403, "BadJwtToken"), APPLE(413, "PayloadTooLarge"),
            APPLE(429, "TooManyRequests"), APPLE(500, "InternalServerError"),
            APPLE(503, "Shutdown"), "400 UnauthorizedRegistration",
            MOZILLA(400, 112, "Invalid TTL"), "403 invalid JWT provided\n",
            APPLE(403, "BadVapidPublicKey"), APPLE(403, "BadAuthorizationHeader"),
            MOZILLA(502, 903, "Timed out"), "307 ", CUT, AWAY}},
};

/* The first two are as the manual of 0.3.0 has them. */
static const struct sms_setting SETTINGS[PUSH + 1] = {
    [SMS_RU] = {.request = "form api_id=KEY&to={digits}&msg={text}&json=1",
        .success = "sms_id:",
        .wrong_number = "status_code:202 | status_code:207",
        .account_fault = "status_code:200 | status_code:201 | status_code:204 | status_code:206"},
    [SMSC] = {.request = "form login=LOGIN&psw=KEY&phones={digits}&mes={text}&charset=utf-8&fmt=3",
        .success = "cnt:",
        .wrong_number = "error_code:7",
        .account_fault = "error_code:2 | error_code:3 | error_code:4"},
    [OTHER_SMS] = {.request = "query to={to}&text={text}",
        .success = "queued",
        .refusal = "rejected"},
};

/* ---- the mock ---- */

static struct {
    enum server server;
    const char *answer;
    int listener;
} mock;
static struct portal_config config;

static void say(FILE *line, const char *text)
{
    (void)send(fileno(line), text, strlen(text), MSG_NOSIGNAL);
}

static void serve_mail(FILE *line)
{
    static const char *const steps[] = {
        [AT_MAIL] = "MAIL FROM", [AT_RCPT] = "RCPT TO", [AT_TEXT] = ".\r"};
    const char *step = steps[mock.server];
    char text[1000];
    bool is_in_text = false;
    say(line, "220 mock\r\n");
    while (fgets(text, sizeof text, line) != NULL && strncmp(text, step, strlen(step)) != 0) {
        if (!is_in_text) {
            is_in_text = strcmp(text, "DATA\r\n") == 0;
            say(line, is_in_text ? "354 go on\r\n" : "250 ok\r\n");
        }
    }
    (void)snprintf(text, sizeof text, "%s\r\n", mock.answer);
    say(line, mock.answer != CUT ? text : "");
}

static void serve_http(FILE *line)
{
    char text[1000];
    if (fgets(text, sizeof text, line) != NULL && mock.answer != CUT) {
        const char *body = mock.answer + strlen("200 ");
        (void)snprintf(text, sizeof text, "HTTP/1.1 %.3s Mock\r\nContent-Length: %zu\r\n\r\n%s",
            mock.answer, strlen(body), body);
        say(line, text);
    }
}

static void serve(void *arg)
{
    FILE *line = fdopen(accept4(mock.listener, NULL, NULL, SOCK_CLOEXEC), "r");
    (void)arg;
    if (line == NULL) {
        return;
    }
    (mock.server <= AT_TEXT ? serve_mail : serve_http)(line);
    (void)shutdown(fileno(line), SHUT_WR);
    while (fgetc(line) != EOF) { /* Unread bytes would reset the connection. */
    }
    (void)fclose(line);
}

static void open_mock(enum server server, const char *answer)
{
    struct sockaddr_in own = {.sin_family = AF_INET, .sin_addr = {htonl(INADDR_LOOPBACK)}};
    socklen_t size = sizeof own;
    mock.server = server;
    mock.answer = answer;
    mock.listener = socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0);
    assert_int_equal(bind(mock.listener, (struct sockaddr *)&own, size), 0);
    assert_int_equal(getsockname(mock.listener, (struct sockaddr *)&own, &size), 0);
    assert_true(answer == AWAY || listen(mock.listener, 1) == 0);
    const int port = ntohs(own.sin_port);
    (void)snprintf(config.smtp, sizeof config.smtp, "smtp://127.0.0.1:%d", port);
    (void)snprintf(config.sms, sizeof config.sms, "http://127.0.0.1:%d/", port);
    (void)snprintf(config.push_hosts, sizeof config.push_hosts, "push.example 127.0.0.1:%d", port);
    (void)snprintf(config.push, sizeof config.push, "mailto:admin@district.example");
    (void)snprintf(config.sender, sizeof config.sender, "journal@school.example");
    config.of_sms = SETTINGS[server];
}

/* ---- one answer ---- */

static struct pacing_key ask(enum server server, const char *text, struct courier_answer *answer)
{
    static const uint8_t push_key[PUSH_SECRET_SIZE] = {1};
    char device[sizeof config.sms + sizeof KEYS];
    struct tmpdir spool;
    uv_thread_t thread;
    open_mock(server, text);
    (void)snprintf(device, sizeof device, "%s" KEYS, config.sms);
    const struct courier_message message = {.channel = server <= AT_TEXT ? COURIER_EMAIL
            : server == PUSH                                             ? COURIER_PUSH
                                                                         : COURIER_SMS,
        .address = server <= AT_TEXT ? "p@example.org"
            : server == PUSH         ? device
                                     : "+79280000000",
        .text = "text"};
    struct pacing_key key = pacing_key_of(&config, message.channel, message.address);
    tmpdir_make(&spool);
    (void)snprintf(config.spool, sizeof config.spool, "%s", spool.path);
    mailbox_configure(mailbox_create(), &config, 1);
    struct attempts *attempts = attempts_open(&config, push_key, NULL);
    assert_int_equal(uv_thread_create(&thread, serve, NULL), 0);
    assert_true(attempts_begin(attempts, key, &message));
    assert_false(attempts_have_room(attempts, key, false));
    assert_true(attempts_wait(attempts, 120000, &key, answer));
    attempts_close(attempts);
    assert_int_equal(uv_thread_join(&thread), 0);
    (void)close(mock.listener);
    mailbox_destroy(config.mailbox);
    tmpdir_remove(&spool);
    return key;
}

/* Other addresses of the same server. */
static struct pacing_key neighbour(struct pacing_key key, unsigned number)
{
    key.hash += number;
    return key;
}

static const struct courier_answer SENT = {.outcome = COURIER_SENT};

/* The server says so to everybody, while another push service works. */
static bool is_named(struct pacing_key key, const struct courier_answer *answer)
{
    const struct pacing_key elsewhere =
        pacing_key_of(&config, COURIER_PUSH, "https://push.example/a" KEYS);
    struct pacing pacing = {.retry_ms = MS_IN_MINUTE};
    for (unsigned i = 0; i < PACING_REFUSALS_MAX; i++) {
        (void)pacing_note(&pacing, neighbour(key, i), answer, 1);
        assert_true(pacing_is_due(&pacing, elsewhere, 1));
        (void)pacing_note(&pacing, elsewhere, &SENT, 1);
    }
    const bool is_failing = pacing_is_failing(&pacing, key.server);
    pacing_deinit(&pacing);
    return is_failing;
}

/* The server says so to one address for longer than the term, and takes the messages of another. */
static enum fate fate_of(
    struct pacing *pacing, struct pacing_key key, const struct courier_answer *answer)
{
    uint64_t now_ms = 1;
    enum pacing_verdict verdict = pacing_note(pacing, key, answer, now_ms);
    if (!pacing_is_due(pacing, neighbour(key, 1), now_ms)) {
        assert_int_equal(verdict, PACING_AGAIN);
        return ALL_WAIT;
    }
    if (verdict != PACING_AGAIN) {
        return verdict == PACING_REST         ? RESTS
            : answer->outcome == COURIER_SENT ? ARRIVES
                                              : GIVEN_UP;
    }
    if (answer->outcome == COURIER_UNCLEAR) {
        return THRICE; /* test_pacing.c counts them. */
    }
    while (verdict == PACING_AGAIN && !pacing_is_late(1, now_ms)) {
        now_ms += 2 * (uint64_t)MS_IN_HOUR;
        assert_true(pacing_is_due(pacing, key, now_ms));
        (void)pacing_note(pacing, neighbour(key, 1), &SENT, now_ms);
        verdict = pacing_note(pacing, key, answer, now_ms);
    }
    assert_true(pacing_is_late(1, now_ms));
    assert_true(is_named(key, answer));
    return verdict == PACING_REST ? SUSPECTED : WAITS;
}

static void check_fate(const struct row *row, const char *text)
{
    struct courier_answer answer;
    struct pacing pacing = {.retry_ms = MS_IN_MINUTE};
    const struct pacing_key key = ask(row->server, text, &answer);
    const enum fate fate = fate_of(&pacing, key, &answer);
    pacing_deinit(&pacing);
    if (fate != row->fate) {
        fail_msg("server %d, \"%s\": fate %d, not %d", row->server, text, fate, row->fate);
    }
    assert_true(fate == ARRIVES || (answer.reason != NULL && answer.russian != NULL));
}

static void each_answer_has_its_fate(void **state)
{
    (void)state;
    for (const struct row *row = ROWS; row < ROWS + sizeof ROWS / sizeof *ROWS; row++) {
        for (const char *const *text = row->answers; *text != NULL; text++) {
            check_fate(row, *text);
        }
    }
}

static void a_push_service_is_named_with_its_reason_and_no_device(void **state)
{
    static const char *const pairs[][2] = {
        {APPLE(403, "BadJwtToken"), " (answer 403: BadJwtToken)"},
        {MOZILLA(401, 109, "Invalid authentication"), " (answer 401: Invalid authentication)"},
        {"403 invalid JWT provided\n", " (answer 403: invalid JWT provided)"},
        {"400 unknown token dQw4:APA91b", " (answer 400: unknown token)"},
        {"502 \033[2J<html>", " (answer 502)"},
    };
    (void)state;
    for (size_t i = 0; i < sizeof pairs / sizeof *pairs; i++) {
        struct courier_answer answer;
        (void)ask(PUSH, pairs[i][0], &answer);
        assert_string_equal(answer.service + strcspn(answer.service, " "), pairs[i][1]);
    }
}

/* The service has taken a push for each device. After a pause it refuses the last ones. */
static void a_push_service_is_not_blamed_for_one_device(void **state)
{
    static const struct {
        const char *answer;
        unsigned devices, refused, pause_ms;
        bool is_named;
    } cases[] = {
        {"403 ", 2, 1, MS_IN_HOUR, false},
        {"401 ", 9, 1, MS_IN_HOUR, false},
        {"401 ", 2, 2, 1, true},
        {APPLE(403, "BadJwtToken"), 9, 1, MS_IN_HOUR, true},
        {APPLE(403, "BadJwtToken"), 1, 1, 1, true},
        {APPLE(403, "BadJwtToken"), 2, 2, 1, true},
    };
    (void)state;
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        struct courier_answer answer;
        struct pacing pacing = {.retry_ms = MS_IN_MINUTE};
        const struct pacing_key key = ask(PUSH, cases[i].answer, &answer);
        for (unsigned left = cases[i].devices; left > 0; left--) {
            (void)pacing_note(&pacing, neighbour(key, left - 1), &SENT, 1);
        }
        for (unsigned turn = 0; turn < 10; turn++) {
            (void)pacing_note(
                &pacing, neighbour(key, turn % cases[i].refused), &answer, 1 + cases[i].pause_ms);
        }
        assert_int_equal(pacing_is_failing(&pacing, key.server), cases[i].is_named);
        assert_int_equal(pacing_is_to_blame(&pacing, key), !cases[i].is_named);
        pacing_deinit(&pacing);
    }
}

/* No answer is fetched, so each push keeps its place. */
static void a_server_that_hangs_for_all_schools_gets_few_connections(void **state)
{
    enum { LAST = ATTEMPTS_OF_ALL_MAX / ATTEMPTS_PUSHES_MAX };
    static const uint8_t push_key[PUSH_SECRET_SIZE] = {1};
    struct attempts *schools[LAST + 1];
    char device[sizeof config.sms + sizeof KEYS];
    (void)state;
    open_mock(PUSH, AWAY);
    (void)snprintf(device, sizeof device, "%s" KEYS, config.sms);
    const struct courier_message message = {
        .channel = COURIER_PUSH, .address = device, .text = "text"};
    const struct pacing_key key = pacing_key_of(&config, message.channel, device);
    for (size_t i = 0; i <= LAST; i++) {
        schools[i] = attempts_open(&config, push_key, NULL);
        for (unsigned k = 0; k < (i < LAST ? ATTEMPTS_PUSHES_MAX : 1); k++) {
            assert_true(attempts_have_room(schools[i], neighbour(key, k), false));
            assert_true(attempts_begin(schools[i], neighbour(key, k), &message));
        }
    }
    for (size_t i = 0; i <= LAST; i++) {
        assert_int_equal(attempts_have_room(schools[LAST], neighbour(key, 1), false), i > 0);
        attempts_close(schools[i]);
    }
    (void)close(mock.listener);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(each_answer_has_its_fate),
        cmocka_unit_test(a_push_service_is_named_with_its_reason_and_no_device),
        cmocka_unit_test(a_push_service_is_not_blamed_for_one_device),
        cmocka_unit_test(a_server_that_hangs_for_all_schools_gets_few_connections),
    };
    (void)setenv("no_proxy", "*", 1); /* NOLINT(concurrency-mt-unsafe): no thread has begun. */
    tmpdir_use_memory();
    courier_library_init();
    return cmocka_run_group_tests(tests, NULL, NULL);
}
