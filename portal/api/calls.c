#include "portal/api/calls.h"

#include "portal/api/answer.h"
#include "portal/auth/card_proof.h"
#include "portal/auth/family.h"
#include "portal/auth/sign_in_entry.h"
#include "portal/auth/signin.h"
#include "proto/codec/json.h"
#include "proto/codec/values.h"
#include <zhurnal/v1/act.pb-c.h>
#include <zhurnal/v1/file.pb-c.h>
#include <zhurnal/v1/journal.pb-c.h>
#include <zhurnal/v1/reads.pb-c.h>
#include <zhurnal/v1/report.pb-c.h>

#include <assert.h>
#include <stdlib.h>
#include <string.h>

enum { ARENA_LIMIT = 64 << 20, RETRY_S = 30 };

/* Browsers get neither AccountService nor LogService, whose Replay would give anybody the whole
 * school. File contents have their own routes (attachments.h). GetFileUse is for operators. */
static bool is_offered(const struct api_method *method)
{
    return method->service == &zhurnal__v1__journal_service__descriptor ||
        method->service == &zhurnal__v1__report_service__descriptor ||
        method->service == &zhurnal__v1__reads_service__descriptor ||
        method->service == &zhurnal__v1__act_service__descriptor ||
        method->request == &zhurnal__v1__list_files_request__descriptor;
}

bool calls_find(const char *name, struct api_method *method)
{
    return strchr(name, '/') != NULL && api_method_find(name, method) && is_offered(method);
}

/* ---- requests ---- */

/* Sets the session's school and person in the message's fields `school` and `actor`. */
static int put_actor(ProtobufCMessage *message, const struct portal_session *session,
    struct arena *arena, struct error *err)
{
    uint64_t *school = values_place(message, "school");
    Zhurnal__V1__Actor **actor = values_place(message, "actor");
    assert(school != NULL && actor != NULL); /* A test checks this for every method. */

    if (*actor == NULL) {
        *actor = arena_alloc(arena, sizeof **actor);
        if (*actor == NULL) {
            return error_no_memory(err);
        }
        zhurnal__v1__actor__init(*actor);
    }
    if (*school != 0 || (*actor)->person != 0 || (*actor)->session[0] != '\0') {
        return error_set(err, STATUS_INVALID,
            "school, actor.person and actor.session follow from the session: leave them out");
    }
    /* The default is the family role, unless a two-factor code is awaited. A teacher's open page
     * names no role, and must then ask her to sign in. */
    if (session->family_role != 0 && !card_proof_is_awaited(session) &&
        (*actor)->role == ZHURNAL__V1__ROLE__ROLE_UNSPECIFIED) {
        (*actor)->role = (Zhurnal__V1__Role)session->family_role;
    }
    if (session->family_role != 0 && !family_has_role((int)(*actor)->role)) {
        return error_set(
            err, STATUS_UNAUTHENTICATED, "this session has only the roles of parent and pupil");
    }
    *school = session->school;
    (*actor)->person = session->person;
    return STATUS_OK;
}

/* Some events have their own route, which asks for a password or a code: an open session is not
 * proof enough. Returns NULL if a browser may send the event itself. */
static const char *own_route_of(const Zhurnal__V1__Event *event)
{
    switch ((int)event->kind_case) {
    case ZHURNAL__V1__EVENT__KIND_CREDENTIAL_SET:
        return "set a password by /api/session/password, and give a code by /api/codes";
    case ZHURNAL__V1__EVENT__KIND_CARD_ISSUED:
        return "print a card by /api/cards";
    case ZHURNAL__V1__EVENT__KIND_PROTECTION_SET:
        return "switch two-factor sign-in on or off by /api/cards/protection";
    case ZHURNAL__V1__EVENT__KIND_SESSION_BEGUN:
    case ZHURNAL__V1__EVENT__KIND_SESSION_CONFIRMED:
        return "the portal records sign-ins itself: use /api/session";
    default:
        return NULL;
    }
}

int calls_translate(const struct api_method *method, struct bytes json,
    const struct portal_session *session, struct arena *arena, ProtobufCMessage **request,
    struct error *err)
{
    int status = json_decode(method->request, json.size > 0 ? (const char *)json.data : "{}",
        json.size > 0 ? json.size : 2, arena, request, err);
    if (status != STATUS_OK) {
        return status;
    }
    ProtobufCMessage *acts = *request;
    if (acts->descriptor == &zhurnal__v1__append_request__descriptor) {
        Zhurnal__V1__AppendRequest *append = (Zhurnal__V1__AppendRequest *)acts;
        Zhurnal__V1__Draft *draft = append->draft;
        append->session = session->id; /* Overwrites any value from the browser. */
        if (draft == NULL) {
            return error_set(err, STATUS_INVALID, "draft is missing");
        }
        for (size_t i = 0; i < draft->n_events; i++) {
            const char *advice = own_route_of(draft->events[i]);
            if (advice != NULL) {
                return error_set(err, STATUS_DENIED, "%s", advice);
            }
            /* A push subscription ends with its session, so a browser may not name another one. */
            if (draft->events[i]->kind_case == ZHURNAL__V1__EVENT__KIND_SUBSCRIPTION_SET &&
                draft->events[i]->subscription_set->device != 0) {
                draft->events[i]->subscription_set->session = session->id;
            }
        }
        acts = &draft->base;
    }
    return put_actor(acts, session, arena, err);
}

/* ---- calls ---- */

static bool take_places(struct portal *portal, struct person_limits *limits,
    struct http_request *request, const struct portal_session *session, unsigned count)
{
    struct places *places =
        person_limits_take(limits, session, count, request->body.size, uv_now(portal->loop));
    if (places != NULL) {
        http_on_over(request, places_on_over, places);
    }
    return places != NULL;
}

bool calls_admit(struct portal *portal, struct http_request *request,
    const struct portal_session *session, unsigned count)
{
    return take_places(portal, &portal->person_limits, request, session, count);
}

static void on_answer(void *arg, const struct nodes_answer *answer)
{
    struct http_request *request = arg;
    char *text = NULL;
    request->as_of_ms = answer->as_of_ms;
    if (answer->code != GRPC_OK) {
        answer_refusal(request, answer);
    } else if (json_encode(answer->message, &text, NULL) == STATUS_OK) {
        answer_text(request, text);
    } else {
        answer_error(request, &(struct answer_error){.code = GRPC_INTERNAL});
    }
    free(text);
}

/* Drops a min_index from another epoch: after a restore, the log may never reach that index. The
 * browser learns the new epoch from a header of the answer. */
static void drop_old_index(const struct http_request *request, ProtobufCMessage *message)
{
    enum { DECIMAL = 10 };
    const char *epoch = http_header(request, "Epoch");
    uint64_t *min_index = values_place(message, "min_index");
    if (min_index != NULL && epoch != NULL && epoch[0] != '\0' && request->epoch != 0 &&
        strtoull(epoch, NULL, DECIMAL) != request->epoch) {
        *min_index = 0;
    }
}

static void call(struct portal *portal, struct http_request *request,
    const struct portal_session *session, ProtobufCMessage *message)
{
    (void)session;
    drop_old_index(request, message);
    nodes_call(portal->cluster, message, on_answer, request);
}

static bool is_save(const ProtobufCMessage *message)
{
    return message->descriptor == &zhurnal__v1__append_request__descriptor;
}

static bool records_as_staff(const ProtobufCMessage *message)
{
    return is_save(message) &&
        !family_has_role((int)((const Zhurnal__V1__AppendRequest *)message)->draft->actor->role);
}

void calls_take_with(struct portal *portal, struct http_request *request, const char *name,
    unsigned places, calls_taker take)
{
    struct portal_session *session = signin_session(portal, request);
    struct api_method method;
    struct arena arena;
    ProtobufCMessage *message;
    struct error err;
    if (session == NULL) {
        answer_error(request, &(struct answer_error){.code = GRPC_UNAUTHENTICATED});
        return;
    }
    if (session->needs_password) {
        answer_error(request,
            &(struct answer_error){
                .code = GRPC_PERMISSION_DENIED, .russian = "Сначала придумайте свой пароль."});
        return;
    }
    if (!calls_find(name, &method)) {
        answer_error(request, &(struct answer_error){.code = GRPC_UNIMPLEMENTED});
        return;
    }
    struct person_limits *limits =
        nodes_is_report(method.request) ? &portal->report_limits : &portal->person_limits;
    if (!take_places(portal, limits, request, session, places)) {
        answer_error(request,
            &(struct answer_error){.code = GRPC_RESOURCE_EXHAUSTED,
                .message = "this person has too many requests open, or has sent too much",
                .retry_after_s = RETRY_S});
        return;
    }
    sign_in_entry_begin(portal->cluster, &portal->sessions, session);
    arena_init(&arena, ARENA_LIMIT);
    int status = calls_translate(&method, request->body, session, &arena, &message, &err);
    if (status == STATUS_UNAUTHENTICATED) {
        signin_refuse_family(request);
    } else if (status != STATUS_OK) {
        answer_error(request,
            &(struct answer_error){
                .code = (enum grpc_code)status_to_grpc(err.status), .message = err.text});
    } else if (session->only_reads && records_as_staff(message)) {
        signin_refuse_sending(portal, request);
    } else {
        if (is_save(message)) {
            read_priority_note_save(&session->priority, uv_now(portal->loop));
        }
        take(portal, request, session, message);
    }
    arena_reset(&arena);
}

void calls_take(struct portal *portal, struct http_request *request)
{
    calls_take_with(portal, request, request->path + strlen("/api/"), 1, call);
}
