#include "portal/auth/signin.h"

#include "base/time_units.h"
#include "base/wall_clock.h"
#include "portal/api/answer.h"
#include "portal/api/genuine.h"
#include "portal/auth/accounts.h"
#include "portal/auth/card_proof.h"
#include "portal/auth/cookies.h"
#include "portal/auth/device_token.h"
#include "portal/auth/proxy.h"
#include "portal/notifications/courier.h"
#include "proto/feature_levels.h"

#include <jansson.h>

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

enum { TAKEOVER_SHOWN_DAYS = 30 };

enum { ID_SIZE = 24 };

/* ---- the browser's session ---- */

/* All tabs of a browser share one cookie. So each tab names its person in a header, and its changes
 * are never recorded for somebody else who has signed in since. */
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
    char login[SESSION_LOGIN_SIZE];
    const bool by_proxy = proxy_login(portal, request, login);
    if (session == NULL || !session->is_confirmed || session->by_proxy != by_proxy ||
        (by_proxy && strcmp(login, session->login) != 0) || shows_another(request, session)) {
        return NULL; /* Somebody else has signed in meanwhile, or the person has signed out. */
    }
    return session;
}

/* ---- what the browser is told ---- */

int64_t signin_now_ms(void)
{
    return wall_clock_ms();
}

static void add_if_true(json_t *object, const char *name, bool is_true)
{
    if (is_true) {
        (void)json_object_set_new(object, name, json_true());
    }
}

json_t *signin_describe(const struct portal_session *session)
{
    char id[ID_SIZE], school[ID_SIZE], person[ID_SIZE];
    snprintf(id, sizeof id, "%" PRIu64, session->id);
    snprintf(school, sizeof school, "%" PRIu64, session->school);
    snprintf(person, sizeof person, "%" PRIu64, session->person);
    json_t *object = json_pack("{s:s, s:s, s:s, s:s, s:b, s:b}", "id", id, "school", school,
        "person", person, "login", keys_login_name(session->login), "needsPassword",
        session->needs_password, "stays", session->stays);
    add_if_true(object, "lacksCode", session->lacks_code);
    add_if_true(object, "needsCode", card_proof_is_awaited(session));
    add_if_true(object, "onlyReads", session->only_reads);
    add_if_true(object, "isKnownDevice", session->card.device != 0);
    return object;
}

json_t *signin_describe_own(const struct portal *portal, const struct portal_session *session)
{
    char key[KEYS_BROWSER_KEY_SIZE], token[TICKET_TEXT_SIZE];
    const struct keys_owner owner = {.school = session->school, .person = session->person};
    json_t *object = signin_describe(session);
    proxy_describe(portal, session->by_proxy, object);
    /* Without the card code, send no key: it would open drafts and marks in a shared browser. */
    if (session->lacks_code) {
        return object;
    }
    keys_browser_key(&portal->keys, &owner, key);
    (void)json_object_set_new(object, "key", json_string(key));
    device_token_write(&portal->keys, session, token);
    (void)json_object_set_new(object, "token", json_string(token));
    return object;
}

/* Adds a warning for head teachers if the cluster has recently moved to another certificate
 * authority. They must know, because whoever is root on the nodes can make that move. */
static void add_takeover(const struct portal_shared *shared, json_t *object)
{
    const struct signed_setting *takeover = signed_settings_takeover(trust_settings(shared->trust));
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
    char school[ID_SIZE], login[SESSION_LOGIN_SIZE];
    const struct portal_shared *shared = portal->shared;
    snprintf(school, sizeof school, "%" PRIu64, portal->config.school);
    json_t *object = json_pack("{s:s, s:s, s:b, s:b}", "school", school, "name", portal->name,
        "mayStay", shared->level >= LEVEL_OF_PROMISES, "codeByMail",
        courier_has(&portal->config, COURIER_EMAIL));
    proxy_describe(portal, proxy_login(portal, request, login), object);
    if (portal->closed_day != 0) {
        (void)json_object_set_new(object, "closedDay", json_integer(portal->closed_day));
    }
    /* Only peek: a head teacher's browser asks every minute, and must not keep a session alive. */
    const struct portal_session *session =
        sessions_peek(&portal->sessions, cookies_get(portal, request, COOKIE_SESSION));
    if (session != NULL && session->is_confirmed) {
        (void)json_object_set_new(object, "needsAttention", json_boolean(shared->needs_attention));
        (void)json_object_set_new(object, "genuine", json_string(genuine_word(portal->genuine)));
        add_takeover(shared, object);
    }
    answer_json(request, object);
}

/* The status is 401 and not 403, so that a browser keeps the marks that it could not send. */
void signin_refuse_family(struct http_request *request)
{
    answer_error(request,
        &(struct answer_error){.code = GRPC_UNAUTHENTICATED,
            .message = "this session has only the roles of parent and pupil: sign in without stay, "
                       "and give the code of the card if one is asked for",
            .russian = "Этот вход открывает только дневник. Для работы войдите заново."});
}

/* The status is 401 only if a node is up to date. Otherwise signing in again would not help. */
void signin_refuse_sending(const struct portal *portal, struct http_request *request)
{
    char why[NODES_WHY_SIZE];
    const bool can_draw = nodes_reach(portal->cluster, why) == NODES_FRESH;
    answer_error(request,
        &(struct answer_error){.code = can_draw ? GRPC_UNAUTHENTICATED : GRPC_UNAVAILABLE,
            .message = "a reserve code gives read-only access: sign in again when the journal "
                       "accepts writes",
            .russian = can_draw ? "С запасным кодом можно только читать. Войдите заново." : NULL});
}

void signin_keep_out(struct http_request *request, const struct accounts_found *found)
{
    if (found->code == GRPC_RESOURCE_EXHAUSTED && found->wait_s == 0) {
        answer_overload(request, ANSWER_OVERLOAD_S); /* It does not count as a failed sign-in. */
        return;
    }
    const char *russian = found->wait_s > 0
        ? "Слишком много неудачных попыток. Подождите и попробуйте снова."
        : found->code == GRPC_UNAUTHENTICATED ? "Имя или пароль не подходят."
                                              : NULL;
    answer_error(request,
        &(struct answer_error){
            .code = found->code, .russian = russian, .retry_after_s = found->wait_s});
}
