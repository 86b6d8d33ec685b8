#include "portal/api/signin.h"

#include "base/time/time_units.h"
#include "base/time/wall_clock.h"
#include "portal/api/accounts.h"
#include "portal/api/answer.h"
#include "portal/api/cookies.h"
#include "portal/api/family.h"
#include "portal/api/genuine.h"
#include "portal/api/sign_out.h"
#include "portal/auth/device_token.h"
#include "portal/http/body.h"
#include "portal/sign_ins/sign_in_entry.h"

#include <jansson.h>

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { TAKEOVER_SHOWN_DAYS = 30 };

enum { ID_SIZE = 24, YEAR_S = 365 * 24 * 3600 };

/* ---- the browser's session ---- */

/* The login of the person whom a proxy has signed in; NULL: none has. */
static const char *login_by_proxy(const struct portal *portal, const struct http_request *request)
{
    const char *header = portal->config.login_header;
    const char *login = header[0] != '\0' ? http_last_header(request, header) : NULL;
    return login != NULL && login[0] != '\0' && strlen(login) < SESSION_LOGIN_SIZE ? login : NULL;
}

/* All tabs of a browser have one cookie. So each names the person whom it shows: what is written
 * there is never recorded for somebody who has signed in since. */
static bool shows_another(const struct http_request *request, const struct portal_session *session)
{
    char person[ID_SIZE];
    const char *shown = http_header(request, "Person");
    snprintf(person, sizeof person, "%" PRIu64, session->person);
    return shown != NULL && shown[0] != '\0' && strcmp(shown, person) != 0;
}

struct portal_session *signin_session(struct portal *portal, const struct http_request *request)
{
    struct portal_session *session = sessions_find(
        &portal->sessions, cookies_get(portal, request, COOKIE_SESSION), uv_now(portal->loop));
    const char *login = login_by_proxy(portal, request);
    if (session == NULL || !session->is_confirmed || session->by_proxy != (login != NULL) ||
        (login != NULL && strcmp(login, session->login) != 0) || shows_another(request, session)) {
        return NULL; /* Somebody else has signed in meanwhile, or nobody is any more. */
    }
    return session;
}

/* ---- what it gets ---- */

int64_t signin_now_ms(void)
{
    return wall_clock_ms();
}

json_t *signin_describe(const struct portal_session *session)
{
    char id[ID_SIZE], school[ID_SIZE], person[ID_SIZE];
    snprintf(id, sizeof id, "%" PRIu64, session->id);
    snprintf(school, sizeof school, "%" PRIu64, session->school);
    snprintf(person, sizeof person, "%" PRIu64, session->person);
    return json_pack("{s:s, s:s, s:s, s:s, s:b, s:b}", "id", id, "school", school, "person", person,
        "login", session->login, "needsPassword", session->needs_password, "stays",
        session->family_role != 0);
}

json_t *signin_describe_own(const struct portal *portal, const struct portal_session *session)
{
    char key[KEYS_BROWSER_KEY_SIZE], token[TICKET_TEXT_SIZE];
    const struct keys_owner owner = {.school = session->school, .person = session->person};
    json_t *object = signin_describe(session);
    keys_browser_key(&portal->keys, &owner, key);
    (void)json_object_set_new(object, "key", json_string(key));
    device_token_write(&portal->keys, session, token);
    (void)json_object_set_new(object, "token", json_string(token));
    return object;
}

void signin_answer(
    const struct portal *portal, struct http_request *request, const struct portal_session *session)
{
    answer_json(request, signin_describe_own(portal, session));
}

/* Root on the members can put the journal under another authority, so the heads must learn of it.
 */
static void add_takeover(const struct portal_shared *shared, json_t *object)
{
    const struct order *takeover = orders_takeover(trust_orders(shared->trust));
    if (takeover != NULL &&
        takeover->number / MS_IN_DAY + TAKEOVER_SHOWN_DAYS >=
            (uint64_t)wall_clock_ms() / MS_IN_DAY) {
        (void)json_object_set_new(object, "newAuthority",
            json_pack("{s:I, s:b, s:b}", "atMs", (json_int_t)takeover->number, "stolen",
                takeover->is_stolen, "newCodes", takeover->has_new_portal_key));
    }
}

void signin_take_school(struct portal *portal, struct http_request *request)
{
    char school[ID_SIZE];
    const struct portal_shared *shared = portal->shared;
    snprintf(school, sizeof school, "%" PRIu64, portal->config.school);
    json_t *object = json_pack("{s:s, s:s, s:b, s:b}", "school", school, "name", portal->name,
        "mayStay", shared->level >= PORTAL_LEVEL_OF_SESSIONS, "codeByMail",
        courier_has(&portal->config, COURIER_EMAIL));
    if (portal->closed_day != 0) {
        (void)json_object_set_new(object, "closedDay", json_integer(portal->closed_day));
    }
    /* A head's browser asks every minute. That must not keep the session from its idle end. */
    const struct portal_session *session =
        sessions_peek(&portal->sessions, cookies_get(portal, request, COOKIE_SESSION));
    if (session != NULL && session->is_confirmed) {
        (void)json_object_set_new(object, "needsAttention", json_boolean(shared->needs_attention));
        (void)json_object_set_new(object, "genuine", json_string(genuine_word(portal->genuine)));
        add_takeover(shared, object);
    }
    answer_json(request, object);
}

static void refuse(struct http_request *request, enum grpc_code code, const char *russian)
{
    answer_error(request, &(struct answer_error){.code = code, .russian = russian});
}

/* It is 401 and not 403, so a browser keeps the marks that it could not send. */
void signin_refuse_family(struct http_request *request)
{
    answer_error(request,
        &(struct answer_error){.code = GRPC_UNAUTHENTICATED,
            .message = "this session has only the roles of parent and pupil: sign in without stay",
            .russian = "Этот вход открывает только дневник. Для работы войдите заново."});
}

void signin_keep_out(struct http_request *request, const struct accounts_found *found)
{
    const char *russian = found->wait_s > 0
        ? "Слишком много неудачных попыток. Подождите и попробуйте снова."
        : found->code == GRPC_UNAUTHENTICATED ? "Имя или пароль не подходят."
                                              : NULL;
    answer_error(request,
        &(struct answer_error){
            .code = found->code, .russian = russian, .retry_after_s = found->wait_s});
}

/* ---- signing in ---- */

/* Whether a parent or a pupil gets the long session, which has no role of the staff. */
enum stay { STAY_NOT, STAY_UNLESS_STAFF, STAY_ANYWAY };

struct entrance {
    struct portal *portal;
    struct http_request *request;
    enum stay stay;
    struct accounts_found found;
    struct portal_session session; /* As it will be. */
};

/* Below the level of SessionEnded nothing could end a ticket, so the session stays in memory. */
static const struct portal_session *open_session(struct entrance *entrance)
{
    struct portal *portal = entrance->portal;
    struct portal_session *from = &entrance->session;
    char token[TICKET_TEXT_SIZE];
    if (entrance->found.level >= PORTAL_LEVEL_OF_SESSIONS) {
        from->id = sessions_new_id();
        return cookies_issue(portal, entrance->request, from, token)
            ? sessions_adopt(&portal->sessions, from, uv_now(portal->loop), token)
            : NULL;
    }
    const struct portal_session *session =
        sessions_begin(&portal->sessions, from, uv_now(portal->loop), token);
    if (session != NULL) {
        cookies_set(portal, entrance->request, COOKIE_SESSION, token, -1);
    }
    return session;
}

static void let_in(struct entrance *entrance)
{
    struct portal *portal = entrance->portal;
    const struct accounts_found *found = &entrance->found;
    char mark[KEYS_MARK_SIZE];
    uint8_t login[KEYS_LOGIN_SIZE];
    keys_login(&portal->keys, portal->config.school, entrance->session.login, login);
    entrance->session.browser =
        keys_browser_of(&portal->keys, login, cookies_get(portal, entrance->request, COOKIE_MARK));
    entrance->session.is_unrecorded = found->level >= SIGN_IN_ENTRY_LEVEL;
    entrance->session.person = found->person;
    entrance->session.needs_password =
        (found->one_time || found->by_mail) && !entrance->session.by_proxy;
    entrance->session.by_mail = found->by_mail;
    entrance->session.is_confirmed = true;
    entrance->session.epoch = found->epoch;
    memcpy(entrance->session.credential, found->credential, sizeof found->credential);
    struct portal_session *before = cookies_session(portal, entrance->request, NULL);
    if (before != NULL) { /* The browser forgets it now. */
        sign_out_session(portal->sign_outs, before, NULL);
    }
    const struct portal_session *session = open_session(entrance);
    if (session == NULL) {
        refuse(entrance->request, GRPC_RESOURCE_EXHAUSTED, NULL);
        return;
    }
    keys_mark(&portal->keys, login, session->browser, mark);
    cookies_set(portal, entrance->request, COOKIE_MARK, mark, YEAR_S);
    sign_in_entry_begin(portal->cluster, &portal->sessions, session);
    signin_answer(portal, entrance->request, session);
}

static void end_entrance(struct entrance *entrance)
{
    const struct accounts_found *found = &entrance->found;
    entrance->portal->sign_ins[found->code == GRPC_OK ? SIGN_IN_OK
            : found->wait_s > 0                       ? SIGN_IN_LIMITED
            : found->code == GRPC_UNAUTHENTICATED     ? SIGN_IN_REFUSED
                                                      : SIGN_IN_FAILED]++;
    if (found->code == GRPC_OK) {
        let_in(entrance);
    } else {
        signin_keep_out(entrance->request, found);
    }
    free(entrance);
}

/* Whoever is neither parent nor pupil gets an ordinary session. A code by e-mail holds only while
 * the person could still ask for one. */
static void on_family(void *arg, const struct family_found *family)
{
    struct entrance *entrance = arg;
    bool is_refused = entrance->found.by_mail && family->address[0] == '\0';
    entrance->found.code =
        family->code == GRPC_OK && is_refused ? GRPC_UNAUTHENTICATED : family->code;
    bool stays =
        entrance->stay == STAY_ANYWAY || (entrance->stay == STAY_UNLESS_STAFF && !family->is_staff);
    entrance->session.family_role = stays ? family->role : 0;
    end_entrance(entrance);
}

static void on_checked(void *arg, const struct accounts_found *found)
{
    struct entrance *entrance = arg;
    entrance->request->as_of_ms = found->as_of_ms;
    entrance->found = *found;
    entrance->stay = found->level >= PORTAL_LEVEL_OF_SESSIONS ? entrance->stay : STAY_NOT;
    if (found->code == GRPC_OK && (entrance->stay != STAY_NOT || found->by_mail)) {
        family_find(entrance->portal, found->person, on_family, entrance);
    } else {
        end_entrance(entrance);
    }
}

/* secret NULL: a proxy has signed the person in. */
static void sign_in(struct portal *portal, struct http_request *request, const char *login,
    const char *secret, enum stay stay)
{
    struct entrance *entrance = calloc(1, sizeof *entrance);
    if (entrance == NULL) {
        refuse(request, GRPC_RESOURCE_EXHAUSTED, NULL);
        return;
    }
    entrance->portal = portal;
    entrance->request = request;
    entrance->stay = stay;
    entrance->session.school = portal->config.school;
    entrance->session.by_proxy = secret == NULL;
    entrance->session.checked_ms = uv_now(portal->loop);
    entrance->session.old_reads = nodes_old_reads(portal->cluster);
    entrance->session.began_ms = wall_clock_ms();
    snprintf(entrance->session.login, SESSION_LOGIN_SIZE, "%s", login);
    cookies_describe_browser(portal, request, &entrance->session);
    const struct accounts_attempt attempt = {.login = login,
        .secret = secret,
        .address = entrance->session.address,
        .mark = cookies_get(portal, request, COOKIE_MARK),
        .takes_mail_code = true,
        .may_be_expired = entrance->session.by_proxy};
    accounts_check(portal, &attempt, on_checked, entrance);
}

void signin_take_password(struct portal *portal, struct http_request *request)
{
    const char *by_proxy = login_by_proxy(portal, request);
    json_t *body = body_read(request);
    const char *login = body_text(body, "login", SESSION_LOGIN_SIZE - 1);
    const char *password = body_text(body, "password", KEYS_SECRET_MAX);
    if (by_proxy != NULL) {
        sign_in(portal, request, by_proxy, NULL, STAY_NOT);
    } else if (login != NULL && password != NULL) {
        enum stay stay = json_is_true(json_object_get(body, "stay")) ? STAY_ANYWAY
            : json_is_true(json_object_get(body, "own"))             ? STAY_UNLESS_STAFF
                                                                     : STAY_NOT;
        sign_in(portal, request, login, password, stay);
    } else {
        refuse(request, GRPC_INVALID_ARGUMENT, "Введите имя и пароль.");
    }
    json_decref(body);
}

/* Whoever's session it is: the browser forgets its cookie. */
void signin_take_end(struct portal *portal, struct http_request *request)
{
    enum grpc_code why = GRPC_OK;
    struct portal_session *session = cookies_session(portal, request, &why);
    cookies_set(portal, request, COOKIE_SESSION, "", 0);
    if (session != NULL) {
        sign_out_session(portal->sign_outs, session, request);
    } else if (why == GRPC_UNAUTHENTICATED) {
        answer_json(request, json_object());
    } else {
        refuse(request, why, NULL);
    }
}

/* The ticket is the same as before and opens no more, so the journal need not be asked. */
void signin_take_device(struct portal *portal, struct http_request *request)
{
    enum grpc_code why = GRPC_OK;
    const struct portal_session *session = cookies_session(portal, request, &why);
    if (session == NULL) {
        refuse(request, why, NULL);
        return;
    }
    cookies_repeat(portal, request, session);
    answer_json(request, json_object());
}

void signin_take(struct portal *portal, struct http_request *request)
{
    const char *by_proxy = login_by_proxy(portal, request);
    const struct portal_session *session = signin_session(portal, request);
    if (session != NULL) {
        signin_answer(portal, request, session);
    } else if (by_proxy != NULL) {
        sign_in(portal, request, by_proxy, NULL, STAY_NOT);
    } else {
        /* That nobody has signed in yet is no error: browsers would write it into their console. */
        answer_json(request, json_object());
    }
}
