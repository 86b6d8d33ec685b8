#include "portal/api/signin.h"

#include "portal/api/accounts.h"
#include "portal/api/answer.h"
#include "portal/http/body.h"

#include <jansson.h>

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum {
    COOKIE_SIZE = 160,
    ID_SIZE = 24,
    /* A new password ends all sessions on all portals within this time. */
    RECHECK_MS = 5 * 60 * 1000,
};

static const char COOKIE[] = "session";

/* ---- the browser's session ---- */

/* The login of the person whom a proxy has signed in; NULL: none has. */
static const char *login_by_proxy(const struct portal *portal, const struct http_request *request)
{
    const char *header = portal->config.login_header;
    const char *login = header[0] != '\0' ? http_header(request, header) : NULL;
    return login != NULL && login[0] != '\0' && strlen(login) < SESSION_LOGIN_SIZE ? login : NULL;
}

/* The session may have ended meanwhile, so it is found again by its id. */
struct recheck {
    struct portal *portal;
    struct portal_session of;
    struct http_request *request;
    signin_then then;
};

static void on_rechecked(void *arg, const struct accounts_found *found)
{
    struct recheck *recheck = arg;
    const struct portal_session *of = &recheck->of;
    struct portal_session *session = sessions_of_same(&recheck->portal->sessions, of, of->id);
    bool holds = found->code != GRPC_UNAUTHENTICATED &&
        (found->code != GRPC_OK ||
            memcmp(found->credential, of->credential, sizeof of->credential) == 0);
    /* Unless the person has just changed the password here. */
    if (!holds && session != NULL &&
        memcmp(session->credential, of->credential, sizeof of->credential) == 0) {
        sessions_end(&recheck->portal->sessions, session);
    } else if (session != NULL && found->code == GRPC_OK) {
        session->old_reads = of->old_reads;
    }
    if (recheck->request != NULL) {
        recheck->then(recheck->portal, recheck->request);
    }
    free(recheck);
}

/* Asks whether the password still holds. request NULL: nothing waits for the answer. False: out of
 * memory. */
static bool check_again(struct portal *portal, struct portal_session *session,
    struct http_request *request, signin_then then)
{
    struct recheck *recheck = malloc(sizeof *recheck);
    if (recheck == NULL) {
        return false;
    }
    *recheck = (struct recheck){.portal = portal, .of = *session, .request = request, .then = then};
    recheck->of.old_reads = nodes_old_reads(portal->cluster);
    session->checked_ms = uv_now(&portal->loop);
    const struct accounts_attempt attempt = {
        .login = recheck->of.login, .by_proxy = recheck->of.by_proxy};
    accounts_check(portal, &attempt, on_rechecked, recheck);
    return true;
}

void signin_confirm(struct portal *portal, struct http_request *request, signin_then then)
{
    struct portal_session *session =
        sessions_find(&portal->sessions, http_cookie(request, COOKIE), uv_now(&portal->loop));
    bool signs_out =
        strcmp(request->method, "DELETE") == 0 && strcmp(request->path, "/api/session") == 0;
    if (session == NULL || signs_out || session->old_reads == nodes_old_reads(portal->cluster)) {
        then(portal, request);
    } else if (!check_again(portal, session, request, then)) {
        answer_error(request, &(struct answer_error){.code = GRPC_RESOURCE_EXHAUSTED});
    }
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
    struct portal_session *session =
        sessions_find(&portal->sessions, http_cookie(request, COOKIE), uv_now(&portal->loop));
    const char *login = login_by_proxy(portal, request);
    if (session == NULL || session->by_proxy != (login != NULL) ||
        (login != NULL && strcmp(login, session->login) != 0) || shows_another(request, session)) {
        return NULL; /* Somebody else has signed in meanwhile, or nobody is any more. */
    }
    if (uv_now(&portal->loop) - session->checked_ms >= RECHECK_MS) {
        (void)check_again(portal, session, NULL, NULL); /* Otherwise with the next request. */
    }
    return session;
}

/* ---- what it gets ---- */

int64_t signin_now_ms(void)
{
    uv_timeval64_t now;
    return uv_gettimeofday(&now) == 0 ? now.tv_sec * 1000 + now.tv_usec / 1000 : 0;
}

/* age: "; Max-Age=…", or "" until the browser closes. Browsers send a cookie marked Secure only by
 * HTTPS. */
static void write_cookie(const struct portal *portal, const char *name, const char *value,
    const char *age, char out[COOKIE_SIZE])
{
    bool is_secure =
        portal->config.https_key[0] != '\0' || portal->config.address_header[0] != '\0';
    snprintf(out, COOKIE_SIZE, "%s=%s; Path=/; HttpOnly; SameSite=Strict%s%s", name, value,
        is_secure ? "; Secure" : "", age);
}

json_t *signin_describe(const struct portal_session *session)
{
    char id[ID_SIZE], school[ID_SIZE], person[ID_SIZE];
    snprintf(id, sizeof id, "%" PRIu64, session->id);
    snprintf(school, sizeof school, "%" PRIu64, session->school);
    snprintf(person, sizeof person, "%" PRIu64, session->person);
    return json_pack("{s:s, s:s, s:s, s:s, s:b}", "id", id, "school", school, "person", person,
        "login", session->login, "needsPassword", session->needs_password);
}

void signin_answer(const struct portal *portal, struct http_request *request,
    const struct portal_session *session, const char *const cookies[ANSWER_COOKIES])
{
    char key[KEYS_BROWSER_KEY_SIZE];
    const struct keys_owner owner = {.school = session->school, .person = session->person};
    json_t *object = signin_describe(session);
    keys_browser_key(&portal->keys, &owner, key);
    (void)json_object_set_new(object, "key", json_string(key));
    answer_json(request, object, cookies);
}

static void refuse(struct http_request *request, enum grpc_code code, const char *russian)
{
    answer_error(request, &(struct answer_error){.code = code, .russian = russian});
}

/* Headers may hold any bytes, and JSON only text. */
static void copy_plain(char *out, size_t size, const char *text)
{
    size_t i = 0;
    for (; text != NULL && text[i] != '\0' && i < size - 1; i++) {
        out[i] = '?';
        if (text[i] >= ' ' && text[i] <= '~') {
            out[i] = text[i];
        }
    }
    out[i] = '\0';
}

/* Behind a proxy the last address in its header is the one that the proxy saw itself. */
static void read_address(
    const struct portal *portal, const struct http_request *request, char out[SESSION_ADDRESS_SIZE])
{
    const char *said = portal->config.address_header[0] != '\0'
        ? http_header(request, portal->config.address_header)
        : NULL;
    if (said == NULL) {
        http_address(request, out, SESSION_ADDRESS_SIZE);
        return;
    }
    const char *comma = strrchr(said, ',');
    said = comma != NULL ? comma + 1 : said;
    copy_plain(out, SESSION_ADDRESS_SIZE, said + strspn(said, " "));
}

/* ---- signing in ---- */

struct entrance {
    struct portal *portal;
    struct http_request *request;
    struct portal_session session; /* As it will be. */
};

static void begin_session(struct entrance *entrance, const struct accounts_found *found)
{
    struct portal *portal = entrance->portal;
    char token[SESSION_TOKEN_SIZE], mark[KEYS_MARK_SIZE];
    char cookies[ANSWER_COOKIES][COOKIE_SIZE];
    uint8_t login[KEYS_LOGIN_SIZE];
    entrance->session.person = found->person;
    entrance->session.needs_password = found->one_time && !entrance->session.by_proxy;
    entrance->session.checked_ms = uv_now(&portal->loop);
    memcpy(entrance->session.credential, found->credential, sizeof found->credential);
    struct portal_session *before = sessions_find(
        &portal->sessions, http_cookie(entrance->request, COOKIE), uv_now(&portal->loop));
    if (before != NULL) { /* The browser forgets it now. */
        sessions_end(&portal->sessions, before);
    }
    const struct portal_session *session =
        sessions_begin(&portal->sessions, &entrance->session, uv_now(&portal->loop), token);
    if (session == NULL) {
        refuse(entrance->request, GRPC_RESOURCE_EXHAUSTED, NULL);
        return;
    }
    keys_login(&portal->keys, session->school, session->login, login);
    keys_mark(&portal->keys, login, session->id, mark);
    write_cookie(portal, COOKIE, token, "", cookies[0]);
    write_cookie(portal, SIGNIN_MARK, mark, "; Max-Age=31536000", cookies[1]); /* A year. */
    signin_answer(
        portal, entrance->request, session, (const char *const[]){cookies[0], cookies[1]});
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

static void on_checked(void *arg, const struct accounts_found *found)
{
    struct entrance *entrance = arg;
    entrance->request->as_of_ms = found->as_of_ms;
    if (found->code == GRPC_OK) {
        begin_session(entrance, found);
    } else {
        signin_keep_out(entrance->request, found);
    }
    free(entrance);
}

/* secret NULL: a proxy has signed the person in. */
static void sign_in(
    struct portal *portal, struct http_request *request, const char *login, const char *secret)
{
    struct entrance *entrance = calloc(1, sizeof *entrance);
    if (entrance == NULL) {
        refuse(request, GRPC_RESOURCE_EXHAUSTED, NULL);
        return;
    }
    entrance->portal = portal;
    entrance->request = request;
    entrance->session.school = portal->config.school;
    entrance->session.by_proxy = secret == NULL;
    entrance->session.old_reads = nodes_old_reads(portal->cluster);
    entrance->session.began_ms = signin_now_ms();
    snprintf(entrance->session.login, SESSION_LOGIN_SIZE, "%s", login);
    copy_plain(entrance->session.agent, SESSION_AGENT_SIZE, http_header(request, "User-Agent"));
    read_address(portal, request, entrance->session.address);
    const struct accounts_attempt attempt = {.login = login,
        .secret = secret,
        .address = entrance->session.address,
        .mark = http_cookie(request, SIGNIN_MARK),
        .by_proxy = entrance->session.by_proxy};
    accounts_check(portal, &attempt, on_checked, entrance);
}

static void take_password(struct portal *portal, struct http_request *request)
{
    json_t *body = body_read(request);
    const char *login = body_text(body, "login", SESSION_LOGIN_SIZE - 1);
    const char *password = body_text(body, "password", KEYS_SECRET_MAX);
    if (login != NULL && password != NULL) {
        sign_in(portal, request, login, password);
    } else {
        refuse(request, GRPC_INVALID_ARGUMENT, "Введите имя и пароль.");
    }
    json_decref(body);
}

/* Whoever's session it is: the browser forgets its cookie. */
static void sign_out(struct portal *portal, struct http_request *request)
{
    char cookie[COOKIE_SIZE];
    struct portal_session *session =
        sessions_find(&portal->sessions, http_cookie(request, COOKIE), uv_now(&portal->loop));
    if (session != NULL) {
        sessions_end(&portal->sessions, session);
    }
    write_cookie(portal, COOKIE, "", "; Max-Age=0", cookie);
    answer_json(request, json_object(), (const char *const[]){cookie, NULL});
}

void signin_take(struct portal *portal, struct http_request *request)
{
    const char *by_proxy = login_by_proxy(portal, request);
    if (strcmp(request->method, "DELETE") == 0) {
        sign_out(portal, request);
        return;
    }
    const struct portal_session *session = signin_session(portal, request);
    bool is_post = strcmp(request->method, "POST") == 0;
    if (session != NULL && !is_post) {
        signin_answer(portal, request, session, NULL);
    } else if (by_proxy != NULL) {
        sign_in(portal, request, by_proxy, NULL);
    } else if (is_post) {
        take_password(portal, request);
    } else {
        /* That nobody has signed in yet is no error: browsers would write it into their console. */
        answer_json(request, json_object(), NULL);
    }
}
