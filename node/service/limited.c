#include "node/service/limited.h"

#include "base/text_match.h"
#include "journal/entry/submission.h"
#include "journal/rules/event_table.h"
#include "node/common/logline.h"
#include "proto/codec/values.h"
#include "rpc/certs/limit_roles.h"

#define PATH(service, Method) "/zhurnal.v1." #service "Service/" #Method

/* ---- calls ---- */

static bool is_always_open(const char *path)
{
    return text_begins_with(path, "/grpc.") || strcmp(path, PATH(Cluster, Status)) == 0;
}

static bool has_row(const char *path)
{
    static const char *const paths[] = {
#define LIMITED(service, Method) PATH(service, Method),
#include "journal/reads/calls.def"
    };
    for (size_t i = 0; i < sizeof paths / sizeof *paths; i++) {
        if (strcmp(paths[i], path) == 0) {
            return true;
        }
    }
    return false;
}

static int refuse_unnamed(
    const struct identity *caller, enum identity_limit limit, const char *word, struct error *err)
{
    return error_set(err, STATUS_DENIED,
        "this certificate does not allow %s: ask the administrator for one that does. Its %s are "
        "%s",
        word, identity_limit_text(limit), caller->limits.lists[limit]);
}

/* The message does not suggest an unlimited certificate, because that may be refused too. */
static int refuse_closed(const char *word, struct error *err)
{
    return error_set(err, STATUS_DENIED,
        "no limited certificate allows %s: docs/operating/security.md says who may do what", word);
}

static int check_call(const struct identity *caller, const char *path, struct error *err)
{
    const char *method = strrchr(path, '/') + 1;
    if (!has_row(path)) {
        return refuse_closed(method, err);
    }
    return identity_allows(caller, IDENTITY_CALLS, method)
        ? STATUS_OK
        : refuse_unnamed(caller, IDENTITY_CALLS, method, err);
}

/* ---- roles ---- */

uint32_t limited_roles(const struct identity *caller)
{
    if (!identity_is_limited(caller)) {
        return 0;
    }
    /* This bit keeps the result from being 0 ("no limits"), even if no role is known here. */
    uint32_t roles = 1U << ZHURNAL__V1__ROLE__ROLE_UNSPECIFIED;
    for (unsigned role = 1; limit_role_word(role) != NULL; role++) {
        roles |= identity_allows(caller, IDENTITY_ROLES, limit_role_word(role)) ? 1U << role : 0;
    }
    return roles;
}

static int check_role(const struct identity *caller, Zhurnal__V1__Role role, struct error *err)
{
    const char *word = limit_role_word((unsigned)role);
    if (role == ZHURNAL__V1__ROLE__ROLE_UNSPECIFIED) {
        return STATUS_OK;
    }
    if (word == NULL) {
        return refuse_closed("this role", err);
    }
    return (limited_roles(caller) >> role & 1) != 0
        ? STATUS_OK
        : refuse_unnamed(caller, IDENTITY_ROLES, word, err);
}

/* Finds each actor, wherever a request has one. Recursive: the decoder limits how deep messages
 * nest. */
static int check_actors(
    const struct identity *caller, const ProtobufCMessage *message, struct error *err)
{
    if (message->descriptor == &zhurnal__v1__actor__descriptor) {
        return check_role(caller, ((const Zhurnal__V1__Actor *)message)->role, err);
    }
    int status = STATUS_OK;
    for (unsigned f = 0; f < message->descriptor->n_fields; f++) {
        const ProtobufCFieldDescriptor *field = &message->descriptor->fields[f];
        const struct values values = values_of(message, field);
        const size_t count = field->type == PROTOBUF_C_TYPE_MESSAGE ? values.count : 0;
        for (size_t i = 0; i < count && status == STATUS_OK; i++) {
            status = check_actors(caller, values_pointer(values, i), err);
        }
    }
    return status;
}

/* ---- entries ---- */

/* An unknown kind of event is refused here, because a newer leader might know and accept it. */
static int check_event(const struct identity *caller, uint32_t kind, struct error *err)
{
    const struct event_row *row = event_table_find(kind);
    if (row == NULL) {
        return refuse_closed("an event of no kind, or of one that this node does not know", err);
    }
    if ((row->flags & EVENT_IS_OF_ACCOUNT) != 0) {
        return refuse_closed(event_table_name(kind), err);
    }
    return identity_allows(caller, IDENTITY_EVENTS, event_table_name(kind))
        ? STATUS_OK
        : refuse_unnamed(caller, IDENTITY_EVENTS, event_table_name(kind), err);
}

static int check_entry(
    const struct identity *caller, const struct submission *submission, struct error *err)
{
    const Zhurnal__V1__Draft *draft = submission->draft;
    /* With a session's id, the entry would seem to come from the person's own browser. */
    if (submission->session != 0) {
        return error_set(err, STATUS_DENIED,
            "a limited certificate has no sessions: leave AppendRequest.session out");
    }
    int status = draft->actor != NULL ? check_role(caller, draft->actor->role, err) : STATUS_OK;
    for (size_t i = 0; i < draft->n_events && status == STATUS_OK; i++) {
        status = check_event(caller, (uint32_t)draft->events[i]->kind_case, err);
    }
    return status;
}

int limited_check_append(
    const struct identity *caller, struct bytes raw, uint32_t level, struct error *err)
{
    struct arena arena;
    struct submission submission;
    arena_init(&arena, SUBMISSION_ARENA_LIMIT);
    int status = submission_decode(raw, &arena, &submission, err);
    if (status == STATUS_OK) {
        status = check_entry(caller, &submission, err);
    }
    arena_reset(&arena);
    /* A node that has only begun to apply its log is also at level 1, so another node may help. */
    if (status == STATUS_OK && level == 1) {
        return error_set(err, STATUS_UNAVAILABLE,
            "this node is at feature level 1, where no role is checked: use another node, or run "
            "zhurnalctl level raise");
    }
    return status;
}

/* ---- the whole ---- */

int limited_check(const struct service *service, struct rpc_call *call,
    const ProtobufCMessage *message, const struct bytes *encoded, struct error *err)
{
    const struct identity *caller = rpc_call_identity(call);
    const char *path = rpc_call_method(call)->path;
    int status = STATUS_OK;
    if (is_always_open(path)) {
        return STATUS_OK;
    }
    if (encoded == NULL) {
        status = check_call(caller, path, err);
    } else if (strcmp(path, PATH(Journal, Append)) == 0) {
        status =
            limited_check_append(caller, *encoded, group_status(service->group).applied.level, err);
    } else if (message != NULL) {
        status = check_actors(caller, message, err);
    }
    if (status == STATUS_DENIED) {
        log_warn("a call was refused, because the certificate is limited: call=%s peer=%s name=%s",
            path, rpc_call_peer(call), caller->name);
    }
    return status;
}
