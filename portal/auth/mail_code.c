#include "portal/auth/mail_code.h"

#include "base/time_units.h"
#include "base/wall_clock.h"
#include "portal/api/answer.h"
#include "portal/api/send_code.h"
#include "portal/auth/accounts.h"
#include "portal/auth/cookies.h"
#include "portal/auth/family.h"
#include "portal/http/body.h"

#include <jansson.h>

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { TEXT_SIZE = 4096, BUSY_S = 60 };

static const char OF_ADDRESS[] = "\n\nВместо имени для входа введите адрес этой почты. С новым "
                                 "паролем он станет вашим именем для входа.";

/* ---- limits, which are the same whether or not the login exists ---- */

struct turn {
    char what[sizeof "mail"];
    uint8_t login[KEYS_LOGIN_SIZE];
    uint8_t number; /* 0: the pause between e-mails. From 1: which e-mail of the day it is. */
    uint8_t period[sizeof(uint64_t)];
};

static struct turn turn_of(const uint8_t login[KEYS_LOGIN_SIZE], unsigned number, uint64_t period)
{
    struct turn turn = {.what = "mail", .number = (uint8_t)number};
    memcpy(turn.login, login, sizeof turn.login);
    memcpy(turn.period, &period, sizeof period);
    return turn;
}

static unsigned until_end_s(uint64_t now_ms, uint64_t period_ms)
{
    return (unsigned)((period_ms - now_ms % period_ms) / MS_IN_S + 1);
}

/* Returns 0 if the login may get an e-mail now, or else the seconds to wait. */
static unsigned take_turn(
    struct login_limits *limits, const uint8_t login[KEYS_LOGIN_SIZE], uint64_t now_ms)
{
    const struct turn pause = turn_of(login, 0, now_ms / MAIL_CODE_PAUSE_MS);
    const struct turn before = turn_of(login, 0, now_ms / MAIL_CODE_PAUSE_MS - 1);
    if (login_limits_remember(limits, &pause, sizeof pause)) {
        return until_end_s(now_ms, MAIL_CODE_PAUSE_MS) + MAIL_CODE_PAUSE_MS / MS_IN_S;
    }
    if (login_limits_remember(limits, &before, sizeof before)) {
        return until_end_s(now_ms, MAIL_CODE_PAUSE_MS);
    }
    for (unsigned number = 1; number <= MAIL_CODES_A_DAY; number++) {
        const struct turn turn = turn_of(login, number, now_ms / MS_IN_DAY);
        if (!login_limits_remember(limits, &turn, sizeof turn)) {
            login_limits_begin(limits, &turn, sizeof turn, 1, now_ms);
            login_limits_begin(limits, &pause, sizeof pause, 1, now_ms);
            return 0;
        }
    }
    return until_end_s(now_ms, MS_IN_DAY);
}

static unsigned count_request(struct portal *portal, const char *address, const char *name)
{
    uint8_t login[KEYS_LOGIN_SIZE];
    struct {
        char what[sizeof "mail"];
        uint8_t origin[SESSION_ADDRESS_SIZE];
    } key = {.what = "mail"};
    uint64_t now_ms = uv_now(portal->loop);
    (void)accounts_origin(address, key.origin);
    unsigned wait_s =
        login_limits_wait_s(&portal->login_limits, &key, sizeof key, MAIL_CODES_OF_ADDRESS, now_ms);
    if (wait_s > 0 || portal->mail_codes >= MAIL_CODES_OPEN_MAX) {
        return wait_s > 0 ? wait_s : BUSY_S;
    }
    login_limits_begin(&portal->login_limits, &key, sizeof key, MAIL_CODES_OF_ADDRESS, now_ms);
    keys_login(&portal->keys, portal->config.school, name, login);
    return take_turn(&portal->login_limits, login, now_ms);
}

/* ---- after the answer ---- */

struct wish {
    struct portal *portal;
    uint64_t asked_ms; /* When the code was requested, by the loop's clock. */
    struct accounts_found account;
};

static void end(struct wish *wish)
{
    wish->portal->mail_codes--;
    free(wish);
}

static void on_sent(void *arg, const struct courier_answer *answer)
{
    (void)answer; /* The requester must not learn the result. A failure is logged. */
    end(arg);
}

/* The e-mail contains nothing that the requester has typed, not even the login. */
static void on_family(void *arg, const struct family_found *found)
{
    struct wish *wish = arg;
    const struct portal *portal = wish->portal;
    char code[KEYS_CODE_SIZE], text[TEXT_SIZE];
    const struct keys_owner owner = {
        .school = portal->config.school, .person = wish->account.person};
    if (found->code != GRPC_OK || found->address[0] == '\0') {
        end(wish);
        return;
    }
    keys_mail_code(&portal->keys, &owner, wish->account.credential, wall_clock_ms(), code);
    (void)snprintf(text, sizeof text,
        "Код для входа в школьный журнал: %s\n\nВведите его вместо пароля и придумайте новый "
        "пароль. Код действует полчаса. Никому его не сообщайте.%s\n\nЕсли вы не просили код, "
        "ничего делать не нужно: ваш пароль остаётся прежним.\n\n%s\n%s",
        code, wish->account.by_address ? OF_ADDRESS : "", portal->name, portal->config.address);
    const struct courier_message message = {.channel = COURIER_EMAIL,
        .address = found->address,
        .subject = "Код для входа",
        .text = text};
    send_code_begin(wish->portal, &message, on_sent, wish);
    explicit_bzero(text, sizeof text);
}

/* The login and all spellings of the address share the person's limit. Exceeding it gives no error,
 * because a refusal would reveal that they belong to one person. */
static void on_account(void *arg, const struct accounts_found *found)
{
    struct wish *wish = arg;
    uint8_t person[KEYS_LOGIN_SIZE] = {0};
    memcpy(person, &found->person, sizeof found->person);
    wish->account = *found;
    if (found->code == GRPC_OK &&
        take_turn(&wish->portal->login_limits, person, wish->asked_ms) == 0) {
        family_find(wish->portal, found->person, on_family, wish);
    } else {
        end(wish);
    }
}

static void begin(struct portal *portal, struct http_request *request, const char *login)
{
    struct portal_session browser;
    cookies_describe_browser(portal, request, &browser);
    unsigned wait_s = count_request(portal, browser.address, login);
    struct wish *wish = wait_s == 0 ? malloc(sizeof *wish) : NULL;
    if (wish == NULL) {
        answer_error(request,
            &(struct answer_error){.code = GRPC_RESOURCE_EXHAUSTED,
                .russian = "Код уже запрашивали недавно. Проверьте почту или попробуйте позже.",
                .retry_after_s = wait_s});
        return;
    }
    *wish = (struct wish){.portal = portal, .asked_ms = uv_now(portal->loop)};
    portal->mail_codes++;
    answer_json(request, json_object());
    const struct accounts_attempt attempt = {
        .login = login, .takes_address = true, .may_be_expired = true};
    accounts_check(portal, &attempt, on_account, wish);
}

void mail_code_take(struct portal *portal, struct http_request *request)
{
    char why[NODES_WHY_SIZE];
    json_t *body = body_read(request);
    const char *login = body_text(body, "login", SESSION_LOGIN_SIZE - 1);
    struct answer_error error = {.code = GRPC_OK};
    if (!courier_has(&portal->config, COURIER_EMAIL)) {
        error = (struct answer_error){.code = GRPC_FAILED_PRECONDITION,
            .message = "this portal sends no e-mail",
            .russian = "Школа не отправляет писем. Новый код напечатает секретарь."};
    } else if (login == NULL) {
        error = (struct answer_error){
            .code = GRPC_INVALID_ARGUMENT, .russian = "Введите имя для входа или почту."};
    } else if (nodes_reach(portal->cluster, why) < NODES_UNKNOWN) {
        error.code = GRPC_UNAVAILABLE; /* Without the cluster, no new password can be saved. */
    }
    if (error.code == GRPC_OK) {
        begin(portal, request, login);
    } else {
        answer_error(request, &error);
    }
    json_decref(body);
}
