#include "portal/auth/stored_pages.h"

#include "portal/api/answer.h"
#include "portal/auth/accounts.h"
#include "portal/auth/device_token.h"
#include "portal/auth/family.h"
#include "portal/auth/session_check.h"
#include "portal/auth/sign_out.h"
#include "portal/http/body.h"
#include "proto/feature_levels.h"
#include <zhurnal/v1/journal.pb-c.h>

#include <jansson.h>

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

struct question {
    struct portal *portal;
    struct http_request *request;
    struct portal_session of; /* The session, as the device's token describes it. */
    /* What the device says about its stored pages. It is trusted: only it can delete them. */
    uint64_t blocked_index;
    bool is_of_staff;
    json_t *children; /* The ids of the children whose pages it stores, as strings, or NULL. */
};

static void free_question(struct question *question)
{
    json_decref(question->children);
    free(question);
}

static void answer(struct question *question, bool may_stay)
{
    answer_json(question->request, json_pack("{s:b}", "mayStay", may_stay));
    free_question(question);
}

/* If the journal gives no answer, that is not a "no": the device keeps its pages and asks again. */
static void answer_failure(struct question *question, enum grpc_code code)
{
    if (code == GRPC_UNAUTHENTICATED || code == GRPC_PERMISSION_DENIED || code == GRPC_NOT_FOUND) {
        answer(question, false);
        return;
    }
    answer_error(question->request, &(struct answer_error){.code = code});
    free_question(question);
}

static bool has_role(const Zhurnal__V1__GetAccessResponse *access, bool must_be_of_staff)
{
    bool has = false;
    for (size_t i = 0; i < access->n_grants; i++) {
        has |= !must_be_of_staff || !family_has_role((int)access->grants[i]->role);
    }
    return has;
}

static bool has_child(const Zhurnal__V1__GetAccessResponse *access, const char *child)
{
    for (size_t i = 0; child != NULL && i < access->n_grants; i++) {
        char id[sizeof "18446744073709551615"];
        (void)snprintf(id, sizeof id, "%" PRIu64, access->grants[i]->pupil);
        if (access->grants[i]->role == ZHURNAL__V1__ROLE__ROLE_GUARDIAN && strcmp(id, child) == 0) {
            return true;
        }
    }
    return false;
}

static bool has_children(const Zhurnal__V1__GetAccessResponse *access, const json_t *children)
{
    bool has = true;
    for (size_t i = 0; has && i < json_array_size(children); i++) {
        has = has_child(access, json_string_value(json_array_get(children, i)));
    }
    return has;
}

static void on_access(void *arg, const struct nodes_answer *result)
{
    struct question *question = arg;
    const Zhurnal__V1__GetAccessResponse *access = result->message;
    if (access != NULL) {
        answer(question,
            access->blocked_index <= question->blocked_index &&
                has_role(access, question->is_of_staff) &&
                has_children(access, question->children));
    } else {
        answer_failure(question, result->code);
    }
}

/* Whether the session has merely expired, and was certainly not signed out. That cannot be known
 * after a restore, or at a feature level without SessionEnded. */
static bool has_only_run_out(const struct question *question, const struct accounts_found *found)
{
    const struct portal_session *of = &question->of;
    return found->person == of->person && found->epoch == of->epoch &&
        memcmp(found->credential, of->credential, sizeof of->credential) == 0 &&
        found->level >= LEVEL_OF_PROMISES && !found->is_ended &&
        !session_check_has_old_card(of, found) &&
        !sign_out_has_session(question->portal->sign_outs, of);
}

static void on_account(void *arg, const struct accounts_found *found)
{
    struct question *question = arg;
    Zhurnal__V1__GetAccessRequest request = ZHURNAL__V1__GET_ACCESS_REQUEST__INIT;
    Zhurnal__V1__Actor actor = ZHURNAL__V1__ACTOR__INIT;
    if (found->code != GRPC_OK) {
        answer_failure(question, found->code);
    } else if (!has_only_run_out(question, found)) {
        answer(question, false);
    } else {
        actor.person = question->of.person;
        request.actor = &actor;
        request.school = question->of.school;
        nodes_call(question->portal->cluster, &request.base, on_access, question);
    }
}

/* False: the body has no token of this school. */
static bool read_question(struct question *question)
{
    const struct portal *portal = question->portal;
    json_t *body = body_read(question->request);
    const char *token = body_text(body, "token", TICKET_TEXT_SIZE - 1);
    const json_int_t index = json_integer_value(json_object_get(body, "blockedIndex"));
    const bool is_token = token != NULL && device_token_read(&portal->keys, token, &question->of) &&
        question->of.school == portal->config.school;
    question->blocked_index = index > 0 ? (uint64_t)index : 0;
    question->is_of_staff = json_is_true(json_object_get(body, "isOfStaff"));
    question->children = json_incref(json_object_get(body, "children"));
    json_decref(body);
    return is_token;
}

void stored_pages_take(struct portal *portal, struct http_request *request)
{
    struct question *question = malloc(sizeof *question);
    if (question == NULL) {
        answer_error(request, &(struct answer_error){.code = GRPC_RESOURCE_EXHAUSTED});
        return;
    }
    *question = (struct question){.portal = portal, .request = request};
    if (!read_question(question)) {
        answer(question, false);
        return;
    }
    /* may_be_expired: a user of a sign-in proxy has no password, only a code that may expire. */
    const struct accounts_attempt attempt = {.login = question->of.login,
        .session = question->of.id,
        .device = question->of.card.device,
        .may_be_expired = true};
    accounts_check(portal, &attempt, on_account, question);
}
