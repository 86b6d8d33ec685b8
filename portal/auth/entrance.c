#include "portal/auth/entrance.h"

#include "base/mail_address.h"
#include "base/wall_clock.h"
#include "portal/auth/accounts.h"
#include "portal/auth/card_proof.h"
#include "portal/auth/card_signin.h"
#include "portal/auth/cookies.h"
#include "portal/auth/family.h"
#include "portal/auth/proxy.h"
#include "portal/auth/sign_in_entry.h"
#include "portal/auth/sign_out.h"
#include "portal/auth/signin.h"
#include "portal/auth/start.h"
#include "portal/http/body.h"
#include "proto/feature_levels.h"

#include <jansson.h>

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { YEAR_S = 365 * 24 * 3600 };

/* Whether a parent or a pupil gets the long session, which has no role of the staff. */
enum stay { STAY_NOT, STAY_UNLESS_STAFF, STAY_ANYWAY };

struct entrance_wish {
    enum stay stay;
    bool is_shared;  /* This is not a personal device, whatever its cookie says. */
    bool takes_code; /* A person is there to type a code, so the portal may ask for one. */
};

struct entrance {
    struct portal *portal;
    struct http_request *request;
    struct entrance_wish wish;
    struct family_found family; /* All zeros if the sign-in does not need it. */
    struct accounts_found found;
    struct portal_session session; /* The session that will be opened. */
};

/* Below SessionEnded's feature level, nothing could revoke a signed cookie, so none is made. */
static const struct portal_session *open_session(struct entrance *entrance)
{
    struct portal *portal = entrance->portal;
    struct portal_session *from = &entrance->session;
    char token[TICKET_TEXT_SIZE];
    read_priority_note_screen(&from->priority, uv_now(portal->loop));
    if (entrance->found.level >= LEVEL_OF_PROMISES) {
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

/* `question` asks for a code of the card. It is NULL if no code is needed. */
static void let_in(void *arg, json_t *question)
{
    struct entrance *entrance = arg;
    struct portal *portal = entrance->portal;
    char mark[KEYS_MARK_SIZE];
    uint8_t login[KEYS_LOGIN_SIZE];
    struct portal_session *before = cookies_session(portal, entrance->request, NULL);
    if (before != NULL) { /* The browser is about to forget its previous session. */
        sign_out_session(portal->sign_outs, before, NULL);
    }
    const struct portal_session *session = open_session(entrance);
    if (session == NULL) {
        answer_code(entrance->request, GRPC_RESOURCE_EXHAUSTED, NULL);
    } else {
        keys_login(&portal->keys, session->school, session->login, login);
        keys_mark(&portal->keys, login, session->browser, mark);
        cookies_set(portal, entrance->request, COOKIE_MARK, mark, YEAR_S);
        sign_in_entry_begin(portal->cluster, &portal->sessions, session);
        json_t *object = signin_describe_own(portal, session);
        if (question != NULL) {
            (void)json_object_set(object, "card", question);
            (void)json_object_set_new(
                object, "hasFamily", json_boolean(entrance->family.role != 0));
        }
        start_answer(portal, entrance->request, session, object);
    }
    json_decref(question);
    free(entrance);
}

static void fill_session(struct entrance *entrance)
{
    const struct portal *portal = entrance->portal;
    const struct accounts_found *found = &entrance->found;
    uint8_t login[KEYS_LOGIN_SIZE];
    if (found->by_address) { /* The address becomes the login: the real one is unknown. */
        mail_address_drop_spaces(entrance->session.login);
    }
    entrance->session.id = sessions_new_id();
    keys_login(&portal->keys, portal->config.school, entrance->session.login, login);
    entrance->session.browser =
        keys_browser_of(&portal->keys, login, cookies_get(portal, entrance->request, COOKIE_MARK));
    entrance->session.is_unrecorded =
        found->level >= LEVEL_OF_SECOND_YEAR && entrance->family.is_staff;
    entrance->session.person = found->person;
    entrance->session.needs_password =
        (found->one_time || found->by_mail) && !entrance->session.by_proxy;
    entrance->session.by_mail = found->by_mail;
    entrance->session.is_confirmed = true;
    entrance->session.epoch = found->epoch;
    memcpy(entrance->session.credential, found->credential, sizeof found->credential);
    if (found->card.is_protected && !entrance->session.stays && !entrance->wish.is_shared) {
        card_signin_take_device(portal, entrance->request, &entrance->session, found);
    }
    family_limit_session(&entrance->session, &found->card, &entrance->family);
}

static void end_entrance(struct entrance *entrance)
{
    const struct accounts_found *found = &entrance->found;
    entrance->portal->sign_ins[found->code == GRPC_OK ? SIGN_IN_OK
            : found->wait_s > 0                       ? SIGN_IN_LIMITED
            : found->code == GRPC_UNAUTHENTICATED     ? SIGN_IN_REFUSED
                                                      : SIGN_IN_FAILED]++;
    if (found->code == GRPC_UNAUTHENTICATED && entrance->session.by_proxy) {
        proxy_refuse_unknown(entrance->request, entrance->session.login);
        free(entrance);
        return;
    }
    if (found->code != GRPC_OK) {
        signin_keep_out(entrance->request, found);
        free(entrance);
        return;
    }
    fill_session(entrance);
    if (entrance->wish.takes_code && card_proof_is_awaited(&entrance->session)) {
        card_signin_ask(entrance->portal, &entrance->session, found, let_in, entrance);
    } else {
        let_in(entrance, NULL);
    }
}

/* A person who is neither a parent nor a pupil gets an ordinary session. A code sent by e-mail is
 * valid only while the person is still allowed to ask for one. */
static void on_family(void *arg, const struct family_found *family)
{
    struct entrance *entrance = arg;
    bool is_refused = entrance->found.by_mail && family->address[0] == '\0';
    entrance->found.code =
        family->code == GRPC_OK && is_refused ? GRPC_UNAUTHENTICATED : family->code;
    const enum stay stay = entrance->wish.stay;
    const bool stays = stay == STAY_ANYWAY ||
        (stay == STAY_UNLESS_STAFF && !family_is_staff(family, &entrance->found.card));
    entrance->family = *family;
    entrance->session.family_role = stays ? family->role : 0;
    entrance->session.stays = entrance->session.family_role != 0;
    end_entrance(entrance);
}

static void on_checked(void *arg, const struct accounts_found *found)
{
    struct entrance *entrance = arg;
    entrance->request->as_of_ms = found->as_of_ms;
    entrance->found = *found;
    entrance->wish.stay = found->level >= LEVEL_OF_PROMISES ? entrance->wish.stay : STAY_NOT;
    if (found->code == GRPC_OK && found->by_mail) {
        family_find(entrance->portal, found->person, on_family, entrance);
    } else if (found->code == GRPC_OK &&
        (entrance->wish.stay != STAY_NOT || found->card.is_protected ||
            found->level >= LEVEL_OF_SECOND_YEAR)) {
        family_find_roles(entrance->portal, found->person, on_family, entrance);
    } else {
        end_entrance(entrance);
    }
}

/* `secret` is NULL if a proxy has signed the person in. */
static void sign_in(struct portal *portal, struct http_request *request, const char *login,
    const char *secret, struct entrance_wish wish)
{
    struct entrance *entrance = calloc(1, sizeof *entrance);
    if (entrance == NULL) {
        answer_code(request, GRPC_RESOURCE_EXHAUSTED, NULL);
        return;
    }
    entrance->portal = portal;
    entrance->request = request;
    entrance->wish = wish;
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
        .device = card_signin_device(portal, request),
        .takes_mail_code = true,
        .takes_address = secret != NULL,
        .may_be_expired = entrance->session.by_proxy};
    accounts_check(portal, &attempt, on_checked, entrance);
}

void entrance_take_password(struct portal *portal, struct http_request *request)
{
    char by_proxy[SESSION_LOGIN_SIZE];
    json_t *body = body_read(request);
    const char *login = body_text(body, "login", SESSION_LOGIN_SIZE - 1);
    const char *password = body_text(body, "password", KEYS_SECRET_MAX);
    struct entrance_wish wish = {
        .is_shared = json_is_false(json_object_get(body, "own")), .takes_code = true};
    if (proxy_login(portal, request, by_proxy)) {
        sign_in(portal, request, by_proxy, NULL, wish);
    } else if (login != NULL && password != NULL) {
        wish.stay = json_is_true(json_object_get(body, "stay")) ? STAY_ANYWAY
            : json_is_true(json_object_get(body, "own"))        ? STAY_UNLESS_STAFF
                                                                : STAY_NOT;
        sign_in(portal, request, login, password, wish);
    } else {
        answer_code(request, GRPC_INVALID_ARGUMENT, "Введите имя и пароль.");
    }
    json_decref(body);
}

/* The cookie is always deleted, no matter whose session it is. */
void entrance_take_end(struct portal *portal, struct http_request *request)
{
    enum grpc_code why = GRPC_OK;
    struct portal_session *session = cookies_session(portal, request, &why);
    cookies_set(portal, request, COOKIE_SESSION, "", 0);
    if (session != NULL) {
        sign_out_session(portal->sign_outs, session, request);
    } else if (why == GRPC_UNAUTHENTICATED) {
        answer_json(request, json_object());
    } else {
        answer_code(request, why, NULL);
    }
}

/* The ticket does not change and gives no new rights, so the journal need not be asked. */
void entrance_take_device(struct portal *portal, struct http_request *request)
{
    enum grpc_code why = GRPC_OK;
    const struct portal_session *session = cookies_session(portal, request, &why);
    if (session == NULL) {
        answer_code(request, why, NULL);
        return;
    }
    cookies_repeat(portal, request, session);
    if (!cookies_say_own(portal, request, session)) {
        cookies_forget_device(portal, request, session);
    }
    answer_json(request, json_object());
}

void entrance_take(struct portal *portal, struct http_request *request)
{
    char by_proxy[SESSION_LOGIN_SIZE];
    const struct portal_session *session = signin_session(portal, request);
    if (session != NULL) {
        start_answer(portal, request, session, signin_describe_own(portal, session));
    } else if (proxy_login(portal, request, by_proxy)) {
        sign_in(portal, request, by_proxy, NULL, (struct entrance_wish){.stay = STAY_NOT});
    } else {
        /* Having no session is no HTTP error: browsers would log an error in their console. */
        answer_json(request, json_object());
    }
}
