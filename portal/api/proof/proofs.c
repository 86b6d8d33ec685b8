#include "portal/api/proof/proofs.h"

#include "portal/api/calls.h"
#include "portal/api/cookies.h"
#include "portal/api/genuine.h"
#include "portal/api/signin.h"
#include "portal/http/body.h"
#include "portal/witness/printout.h"
#include "proto/codec/guard.h"
#include "proto/codec/json.h"

#include <jansson.h>

#include <stdlib.h>
#include <string.h>

enum { ARENA_LIMIT = 8 << 20, PASTED_MAX = 8000 };

/* NULL: there is no answer of a node that is in contact with a majority. Old data would look like a
 * journal that has lost its last entries. */
static Zhurnal__V1__GetProofResponse *decode(const struct nodes_answer *answer, struct arena *arena)
{
    arena_init(arena, ARENA_LIMIT);
    return answer->code != GRPC_OK || answer->as_of_ms != 0
        ? NULL
        : (void *)guard_decode(
              &zhurnal__v1__get_proof_response__descriptor, answer->reply, arena, NULL);
}

/* ---- a printout ---- */

struct check {
    struct portal *portal;
    struct http_request *request;
    struct printout printout;
};

static void on_proof(void *arg, const struct nodes_answer *answer)
{
    struct check *check = arg;
    struct arena arena;
    const Zhurnal__V1__GetProofResponse *reply = decode(answer, &arena);
    if (reply == NULL) {
        answer_error(check->request,
            &(struct answer_error){.code = GRPC_UNAVAILABLE,
                .message = answer->sentence,
                .russian = "Сейчас проверить нельзя: серверы журнала не выдают отпечатки. "
                           "Попробуйте позже или скажите администратору."});
    } else {
        struct note_keys keys = *genuine_log_keys(check->portal->genuine);
        proof_reply_add_keys(reply, &keys);
        answer_json(check->request,
            json_pack("{s:s, s:I}", "word", printout_compare(&check->printout, &keys, reply),
                "size", (json_int_t)check->printout.checkpoint.size));
    }
    arena_reset(&arena);
    free(check);
}

/* A node that is a moment behind the one that printed must not call the paper ahead of it. */
static void on_newest(void *arg, uint64_t index)
{
    struct check *check = arg;
    Zhurnal__V1__GetProofRequest request = ZHURNAL__V1__GET_PROOF_REQUEST__INIT;
    request.school = check->portal->config.school;
    request.old_size = check->printout.checkpoint.size;
    request.min_index = index;
    nodes_call(check->portal->cluster, PROOF_REPLY_PATH, &request.base, on_proof, check);
}

static bool read_printout(const struct http_request *request, struct printout *printout)
{
    json_t *body = body_read(request);
    const char *text = body_text(body, "text", PASTED_MAX);
    bool is_read = text != NULL && printout_read(bytes_of(text, strlen(text)), printout);
    json_decref(body);
    return is_read;
}

void proofs_take_printout(struct portal *portal, struct http_request *request)
{
    const struct portal_session *session = signin_session(portal, request);
    if (session == NULL || session->needs_password) {
        answer_error(request, &(struct answer_error){.code = GRPC_UNAUTHENTICATED});
        return;
    }
    struct check *check = calls_admit(portal, request, session, 1) ? malloc(sizeof *check) : NULL;
    if (check == NULL) {
        answer_error(request, &(struct answer_error){.code = GRPC_RESOURCE_EXHAUSTED});
        return;
    }
    check->portal = portal;
    check->request = request;
    if (read_printout(request, &check->printout)) {
        nodes_newest(portal->cluster, on_newest, check);
    } else {
        answer_json(request, json_pack("{s:s}", "word", "unreadable"));
        free(check);
    }
}

/* ---- the browser's own check ---- */

static void on_quiet_proof(void *request, const struct nodes_answer *answer)
{
    struct arena arena;
    char *text = NULL;
    Zhurnal__V1__GetProofResponse *reply = decode(answer, &arena);
    if (reply != NULL) {
        reply->n_keys = reply->n_witnesses = 0; /* A phone does not need them. */
        (void)json_encode(&reply->base, &text, NULL);
    }
    answer_text(request, text != NULL ? text : "{}");
    free(text);
    arena_reset(&arena);
}

void proofs_take_quietly(struct portal *portal, struct http_request *request)
{
    const struct portal_session *session =
        sessions_peek(&portal->sessions, cookies_get(portal, request, COOKIE_SESSION));
    if (session == NULL || !session->is_confirmed || !calls_admit(portal, request, session, 1)) {
        answer_text(request, "{}");
        return;
    }
    json_t *body = body_read(request);
    Zhurnal__V1__GetProofRequest asked = ZHURNAL__V1__GET_PROOF_REQUEST__INIT;
    asked.school = portal->config.school;
    asked.old_size = (uint64_t)json_integer_value(json_object_get(body, "oldSize"));
    json_decref(body);
    nodes_call(portal->cluster, PROOF_REPLY_PATH, &asked.base, on_quiet_proof, request);
}
