#include "portal/auth/proxy.h"

#include "portal/api/answer.h"
#include "portal/api/calls.h"
#include "portal/auth/accounts.h"
#include "portal/auth/signin.h"
#include "portal/http/body.h"

#include <jansson.h>

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum {
    PROXY_NAME_MAX = 98,
    TEXT_SIZE = 512,
    HTTP_SEE_OTHER = 303,
    DECIMAL = 10,
    LONG_AGO_MS = 1,
};

static_assert(PROXY_NAME_MAX + sizeof KEYS_BOUND == SESSION_LOGIN_SIZE, "a bound login fits");

/* ---- the header ---- */

/* A name must be printable ASCII: proxies encode other letters differently, and trim spaces. */
static bool is_name(const char *name)
{
    const size_t size = strlen(name);
    bool is_plain = size > 0 && size <= PROXY_NAME_MAX && name[0] != ' ' && name[size - 1] != ' ';
    for (size_t i = 0; i < size; i++) {
        is_plain &= name[i] >= ' ' && name[i] <= '~';
    }
    return is_plain;
}

bool proxy_bound_login(const char *name, char login[SESSION_LOGIN_SIZE])
{
    const bool is_valid = is_name(name);
    (void)snprintf(login, SESSION_LOGIN_SIZE, KEYS_BOUND "%s", is_valid ? name : "");
    return is_valid;
}

bool proxy_login(
    const struct portal *portal, const struct http_request *request, char login[SESSION_LOGIN_SIZE])
{
    const char *header = portal->config.login_header;
    const char *name = header[0] != '\0' ? http_last_header(request, header) : NULL;
    if (name == NULL || name[0] == '\0') {
        return false;
    }
    if (portal->config.bound_logins) {
        (void)proxy_bound_login(name, login);
        return true;
    }
    return !keys_is_bound(name) &&
        snprintf(login, SESSION_LOGIN_SIZE, "%s", name) < SESSION_LOGIN_SIZE;
}

/* ---- what a browser is told ---- */

void proxy_describe(const struct portal *portal, bool by_proxy, json_t *object)
{
    if (by_proxy) {
        (void)json_object_set_new(object, "byProxy", json_true());
    }
    if (by_proxy && portal->config.sign_out[0] != '\0') {
        (void)json_object_set_new(object, "signOut", json_string(portal->config.sign_out));
    }
    if (portal->config.bound_logins) {
        (void)json_object_set_new(object, "boundLogins", json_true());
    }
}

void proxy_refuse_unknown(struct http_request *request, const char *login)
{
    char russian[TEXT_SIZE];
    const char *name = keys_login_name(login);
    (void)snprintf(russian, sizeof russian,
        "Эта школа вас пока не знает. Ваше имя в едином входе: %s. Назовите его секретарю школы.",
        name);
    answer_error(request,
        &(struct answer_error){.code = GRPC_UNAUTHENTICATED,
            .message = "this school has nobody under the name that the proxy has given",
            .russian = is_name(name) ? russian
                                     : "Эта школа вас пока не знает. Скажите об этом секретарю "
                                       "школы или администратору журнала."});
}

void proxy_take_return(struct portal *portal, struct http_request *request)
{
    char location[PORTAL_PREFIX_SIZE + 1];
    (void)snprintf(location, sizeof location, "%s/", portal->prefix);
    http_answer(request,
        &(struct http_answer){.status = HTTP_SEE_OTHER,
            .headers = {{"Location", location}, {"Cache-Control", "no-store"}}});
}

/* ---- binding ---- */

static void on_recorded(void *arg, const struct nodes_answer *answer)
{
    struct http_request *request = arg;
    if (answer->code == GRPC_OK) {
        answer_json(request, json_object());
    } else if (answer->is_unknown) {
        answer_code(request, answer->code, "Неизвестно, записано ли это. Повторите ещё раз.");
    } else {
        answer_refusal(request, answer);
    }
}

/* Links the person's account to a login at the proxy, or unlinks it if `login` is NULL. No event
 * just ends an account, so unlinking records an expired code under a random login. */
static void record(struct portal *portal, struct http_request *request,
    const struct portal_session *session, uint64_t person, const char *login)
{
    char code[KEYS_CODE_SIZE], name[KEYS_CODE_SIZE], unknown[SESSION_LOGIN_SIZE];
    keys_make_code(code);
    keys_make_code(name);
    (void)proxy_bound_login(name, unknown);
    const struct accounts_change change = {.actor = session->person,
        .session = session->id,
        .person = person,
        .login = login != NULL ? login : unknown,
        .secret = code,
        .address = session->address,
        .one_time = true,
        .expires_ms = login != NULL ? 0 : LONG_AGO_MS};
    accounts_set(portal, &change, on_recorded, request);
}

void proxy_take_binding(struct portal *portal, struct http_request *request)
{
    char login[SESSION_LOGIN_SIZE], *rest;
    const struct portal_session *session = signin_session(portal, request);
    const uint64_t person = strtoull(request->path + strlen(PROXY_BINDINGS_PATH), &rest, DECIMAL);
    const bool binds = strcmp(request->method, "POST") == 0;
    json_t *body = body_read(request);
    const char *name = body_text(body, "name", SIZE_MAX);
    if (session == NULL || session->needs_password) {
        answer_code(request, GRPC_UNAUTHENTICATED, NULL);
    } else if (!portal->config.bound_logins) {
        answer_error(request,
            &(struct answer_error){.code = GRPC_FAILED_PRECONDITION,
                .message = "the portal needs bound_logins = yes under [proxy]",
                .russian = "Администратор журнала не включил единый вход."});
    } else if (person == 0 || *rest != '\0') {
        answer_code(request, GRPC_INVALID_ARGUMENT, "Укажите человека.");
    } else if (binds && (name == NULL || !proxy_bound_login(name, login))) {
        answer_code(request, GRPC_INVALID_ARGUMENT,
            "Введите имя так, как его показал журнал: до 98 латинских букв, цифр и знаков.");
    } else if (person == session->person) {
        /* A person who finds an open session must not be able to take over the account. */
        answer_code(request, GRPC_PERMISSION_DENIED,
            "Свою привязку изменить нельзя. Попросите директора или администратора журнала.");
    } else if (!calls_admit(portal, request, session, SHARE_OF_SECRET)) {
        answer_code(request, GRPC_RESOURCE_EXHAUSTED, NULL);
    } else {
        record(portal, request, session, person, binds ? login : NULL);
    }
    json_decref(body);
}
