#include "portal/auth/settings.h"

#include "base/time_units.h"
#include "portal/api/answer.h"
#include "portal/api/calls.h"
#include "portal/auth/accounts.h"
#include "portal/auth/card_proof.h"
#include "portal/auth/cookies.h"
#include "portal/auth/sign_in_entry.h"
#include "portal/auth/sign_out.h"
#include "portal/auth/signin.h"
#include "portal/auth/weak_password.h"
#include "portal/common/request_limits.h"
#include "portal/http/body.h"
#include <zhurnal/v1/journal.pb-c.h>

#include <jansson.h>

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum {
    ID_SIZE = 24,
    PASSWORD_MIN = 10,
    DECIMAL = 10,
    CODE_DAYS = 30,
};

/* ---- the person's own password ---- */

/* The session may end while the password is recorded, so it is found again by its id. */
struct renewal {
    struct portal *portal;
    struct http_request *request;
    struct portal_session of;
    char login[SESSION_LOGIN_SIZE];
    char secret[KEYS_SECRET_MAX + 1];
    bool is_weak;
    bool must_be_strong; /* The person is of the staff, and two-factor sign-in is on. */
};

static void on_renewed(void *arg, const struct nodes_answer *answer)
{
    struct renewal *renewal = arg;
    struct portal_session *session =
        sessions_of_same(&renewal->portal->sessions, &renewal->of, renewal->of.id);
    if (answer->is_unknown) {
        answer_code(renewal->request, answer->code,
            "Неизвестно, сменился ли пароль. Запомните оба: если прежний не подойдёт, войдите с "
            "новым.");
    } else if (answer->code == GRPC_PERMISSION_DENIED) {
        answer_code(renewal->request, answer->code,
            "В школе у вас пока нет роли. Придумайте пароль в первый день учёбы или работы.");
    } else if (answer->code != GRPC_OK) {
        answer_refusal(renewal->request, answer);
    } else if (session == NULL || session->card.proof != renewal->of.card.proof) {
        answer_code(renewal->request, GRPC_UNAUTHENTICATED, NULL);
    } else {
        cookies_keep_device(renewal->portal, renewal->request, session, renewal->of.credential);
        snprintf(session->login, sizeof session->login, "%s", renewal->login);
        session->needs_password = false;
        read_priority_note_screen(&session->priority, uv_now(renewal->portal->loop));
        memcpy(session->credential, renewal->of.credential, sizeof session->credential);
        sessions_end_others(&renewal->portal->sessions, session);
        char ticket[TICKET_TEXT_SIZE];
        session->by_mail = false;
        if (session->ends_ms != 0) { /* The old ticket names the old credential. */
            (void)cookies_issue(renewal->portal, renewal->request, session, ticket);
        }
        json_t *object = signin_describe_own(renewal->portal, session);
        (void)json_object_set_new(object, "isWeak", json_boolean(renewal->is_weak));
        answer_json(renewal->request, object);
    }
    explicit_bzero(renewal, sizeof *renewal);
    free(renewal);
}

static void renew(struct renewal *renewal)
{
    const struct accounts_change change = {.actor = renewal->of.person,
        .session = renewal->of.id,
        .person = renewal->of.person,
        .login = renewal->login,
        .secret = renewal->secret,
        .address = renewal->of.address,
        .credential = renewal->of.credential};
    accounts_set(renewal->portal, &change, on_renewed, renewal);
}

/* If the names cannot be read, the password's strength is checked without them. */
static void on_names(void *arg, const struct nodes_answer *answer)
{
    static const Zhurnal__V1__Person nobody = ZHURNAL__V1__PERSON__INIT;
    struct renewal *renewal = arg;
    const Zhurnal__V1__GetPersonResponse *reply = answer->message;
    const Zhurnal__V1__Person *person =
        reply != NULL && reply->person != NULL ? reply->person : &nobody;
    const char *const known[] = {renewal->login, person->surname, person->given_name,
        person->patronymic, renewal->portal->name};
    renewal->is_weak = password_is_weak(renewal->secret, known, sizeof known / sizeof *known);
    if (renewal->is_weak && renewal->must_be_strong) {
        answer_error(renewal->request,
            &(struct answer_error){.code = GRPC_INVALID_ARGUMENT,
                .message = "this password is easy to guess, and the school uses two-factor sign-in",
                .russian = "Такой пароль легко угадать. Придумайте другой: три-четыре случайных "
                           "слова, без имён и дат."});
        explicit_bzero(renewal, sizeof *renewal);
        free(renewal);
        return;
    }
    renew(renewal);
}

static void ask_names(struct renewal *renewal)
{
    Zhurnal__V1__GetPersonRequest request = ZHURNAL__V1__GET_PERSON_REQUEST__INIT;
    Zhurnal__V1__Actor actor = ZHURNAL__V1__ACTOR__INIT;
    actor.person = request.person = renewal->of.person;
    request.actor = &actor;
    request.school = renewal->of.school;
    nodes_call(renewal->portal->cluster, &request.base, on_names, renewal);
}

/* Called after the check of the old password, or of the code that opened the session. That code may
 * have been replaced meanwhile, because a stranger had found it. */
static void on_old_checked(void *arg, const struct accounts_found *found)
{
    struct renewal *renewal = arg;
    const struct portal_session *of = &renewal->of;
    bool holds = found->code == GRPC_OK && found->person == of->person &&
        (!of->needs_password ||
            memcmp(found->credential, of->credential, sizeof of->credential) == 0);
    if (holds) {
        renewal->must_be_strong =
            found->card.is_protected && (of->lacks_code || card_proof_is_shown(&of->card));
        ask_names(renewal);
        return;
    }
    if (found->code != GRPC_OK && found->code != GRPC_UNAUTHENTICATED) {
        signin_keep_out(renewal->request, found);
    } else {
        answer_code(renewal->request, GRPC_PERMISSION_DENIED,
            of->needs_password ? "Этот код больше не действует." : "Прежний пароль не подходит.");
    }
    explicit_bzero(renewal, sizeof *renewal);
    free(renewal);
}

void settings_take_password(struct portal *portal, struct http_request *request)
{
    const struct portal_session *session = signin_session(portal, request);
    json_t *body = body_read(request);
    const char *login = body_text(body, "login", SESSION_LOGIN_SIZE - 1);
    const char *old = body_text(body, "old", KEYS_SECRET_MAX);
    const char *secret = body_text(body, "password", SIZE_MAX);
    struct renewal *renewal = calloc(1, sizeof *renewal);
    if (renewal == NULL || session == NULL) {
        answer_code(
            request, session == NULL ? GRPC_UNAUTHENTICATED : GRPC_RESOURCE_EXHAUSTED, NULL);
        free(renewal);
    } else if (!session->needs_password && !card_proof_may_change_account(session)) {
        answer_code(request, GRPC_PERMISSION_DENIED,
            "Чтобы сменить пароль, войдите с кодом с карточки или на своём устройстве. Если не "
            "получается, попросите в школе новый листок с кодом.");
        free(renewal);
    } else if (secret == NULL || request_limits_letters(bytes_of_text(secret)) < PASSWORD_MIN) {
        answer_code(request, GRPC_INVALID_ARGUMENT, "В пароле должно быть не меньше 10 знаков.");
        free(renewal);
    } else if (strlen(secret) > KEYS_SECRET_MAX) {
        answer_code(request, GRPC_INVALID_ARGUMENT,
            "Пароль слишком длинный. В нём может быть до 100 русских букв или до 200 латинских.");
        free(renewal);
    } else if (old == NULL && !session->needs_password) {
        /* After a sign-in by code, the form asks for no old password. It gets here if it is sent
         * again because the first answer was lost. */
        answer_code(request, GRPC_INVALID_ARGUMENT,
            "Введите прежний пароль. Если такого поля нет, новый пароль уже сохранён: обновите "
            "страницу.");
        free(renewal);
    } else if (!calls_admit(portal, request, session, SHARE_OF_SECRET)) {
        answer_code(request, GRPC_RESOURCE_EXHAUSTED, NULL);
        free(renewal);
    } else {
        *renewal = (struct renewal){.portal = portal, .request = request, .of = *session};
        snprintf(
            renewal->login, sizeof renewal->login, "%s", login != NULL ? login : session->login);
        snprintf(renewal->secret, sizeof renewal->secret, "%s", secret);
        const struct accounts_attempt attempt = {.login = renewal->of.login,
            .secret = session->needs_password ? NULL : old,
            .address = renewal->of.address,
            .mark = cookies_get(portal, request, COOKIE_MARK),
            .takes_address = session->by_mail,
            .may_be_expired = session->by_mail};
        accounts_check(portal, &attempt, on_old_checked, renewal);
    }
    json_decref(body);
}

/* ---- the list of one's sessions ---- */

static bool may_see(const struct portal_session *own, const struct portal_session *other)
{
    return other == own || card_proof_may_change_account(own);
}

static void list(
    struct portal *portal, struct http_request *request, const struct portal_session *own)
{
    json_t *sessions = json_array();
    for (struct portal_session *s = NULL; (s = sessions_next(&portal->sessions, own, s)) != NULL;) {
        if (!s->is_confirmed || !may_see(own, s)) {
            continue;
        }
        char device[SIGN_IN_DEVICE_SIZE];
        sign_in_entry_device(s->agent, device);
        json_t *object = signin_describe(s);
        uint64_t silent_ms = uv_now(portal->loop) - s->seen_ms;
        (void)json_object_update_new(object,
            json_pack("{s:b, s:I, s:I, s:s, s:s, s:s}", "isThis", s == own, "beganMs",
                (json_int_t)s->began_ms, "seenMs",
                (json_int_t)(signin_now_ms() - (int64_t)silent_ms), "address", s->address, "agent",
                s->agent, "device", device));
        (void)json_array_append_new(sessions, object);
    }
    answer_json(request, json_pack("{s:o}", "sessions", sessions));
}

void settings_take_sessions(struct portal *portal, struct http_request *request)
{
    static const char path[] = "/api/sessions/";
    struct portal_session *own = signin_session(portal, request);
    if (own == NULL) {
        answer_code(request, GRPC_UNAUTHENTICATED, NULL);
        return;
    }
    if (strcmp(request->method, "DELETE") != 0) {
        list(portal, request, own);
        return;
    }
    bool has_id = strncmp(request->path, path, sizeof path - 1) == 0;
    uint64_t id = has_id ? strtoull(request->path + sizeof path - 1, NULL, DECIMAL) : 0;
    struct portal_session *session = sessions_of_same(&portal->sessions, own, id);
    if (session == NULL || !may_see(own, session)) {
        answer_code(request, GRPC_NOT_FOUND, NULL);
        return;
    }
    sign_out_device(portal->sign_outs, session);
    sign_out_session(portal->sign_outs, session, request);
}

/* ---- codes for others ---- */

struct issue {
    struct http_request *request;
    char login[SESSION_LOGIN_SIZE];
    char code[KEYS_CODE_SIZE];
};

static void on_issued(void *arg, const struct nodes_answer *answer)
{
    struct issue *issue = arg;
    if (answer->code == GRPC_OK) {
        const Zhurnal__V1__AppendResponse *recorded = answer->message;
        answer_json(issue->request,
            json_pack("{s:s, s:s, s:o}", "login", issue->login, "code", issue->code, "index",
                json_sprintf("%" PRIu64, recorded->index)));
    } else if (answer->is_unknown) {
        answer_code(issue->request, answer->code,
            "Неизвестно, действует ли ещё прежний пароль или код. Выдайте код ещё раз.");
    } else {
        answer_refusal(issue->request, answer);
    }
    explicit_bzero(issue, sizeof *issue);
    free(issue);
}

void settings_take_code(struct portal *portal, struct http_request *request)
{
    const struct portal_session *session = signin_session(portal, request);
    json_t *body = body_read(request);
    const char *login = body_text(body, "login", SESSION_LOGIN_SIZE - 1);
    const char *person = body_text(body, "person", ID_SIZE);
    struct issue *issue = calloc(1, sizeof *issue);
    if (session == NULL || session->needs_password) {
        answer_code(request, GRPC_UNAUTHENTICATED, NULL);
        free(issue);
    } else if (issue == NULL || login == NULL || person == NULL) {
        answer_code(request, GRPC_INVALID_ARGUMENT, "Укажите человека и имя для входа.");
        free(issue);
    } else if (strtoull(person, NULL, DECIMAL) == session->person) {
        /* A person who finds an open session must not be able to take over the account. */
        answer_code(
            request, GRPC_PERMISSION_DENIED, "Свой пароль меняют в разделе «Вход и пароль».");
        free(issue);
    } else if (!calls_admit(portal, request, session, SHARE_OF_SECRET)) {
        answer_code(request, GRPC_RESOURCE_EXHAUSTED, NULL);
        free(issue);
    } else {
        issue->request = request;
        snprintf(issue->login, sizeof issue->login, "%s", login);
        keys_make_code(issue->code);
        const struct accounts_change change = {.actor = session->person,
            .session = session->id,
            .person = strtoull(person, NULL, DECIMAL),
            .login = login,
            .secret = issue->code,
            .address = session->address,
            .one_time = true,
            .expires_ms = signin_now_ms() + (int64_t)CODE_DAYS * MS_IN_DAY};
        accounts_set(portal, &change, on_issued, issue);
    }
    json_decref(body);
}
