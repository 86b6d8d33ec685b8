#include "portal/api/proofs.h"

#include "documents/printout/printout.h"
#include "portal/api/answer.h"
#include "portal/api/calls.h"
#include "portal/api/context.h"
#include "portal/api/document_job.h"
#include "portal/api/genuine.h"
#include "portal/auth/cookies.h"
#include "portal/auth/signin.h"
#include "portal/http/body.h"
#include "portal/witness/printed_proof.h"
#include "proto/codec/json.h"

#include <jansson.h>

#include <stdlib.h>
#include <string.h>

/* ---- the printout that a QR code names ---- */

/* Makes the printout that a QR code names twice, as it was then and as it is now, with the rights
 * of the person who asks. */

struct redrawing {
    struct document_job job;
    struct printout_options options;
    struct printout *then, *now;
    json_t *answer;
};

/* If `printout` is NULL, the request fails with this code. */
static void end(struct redrawing *r, json_t *printout, enum grpc_code code)
{
    if (printout != NULL) {
        (void)json_object_set_new(r->answer, "paper", printout);
        answer_json(r->job.request, r->answer);
    } else {
        answer_error(r->job.request, &(struct answer_error){.code = code});
        json_decref(r->answer);
    }
    printout_free(r->then);
    printout_free(r->now);
    free(r);
}

static void end_with_state(struct redrawing *r, const char *state)
{
    end(r, json_pack("{s:s}", "state", state), GRPC_RESOURCE_EXHAUSTED);
}

/* Stale data counts as a failure, because it could hide a correction. */
static enum grpc_code code_of(const struct redrawing *r, const struct nodes_answer *refusal)
{
    return refusal != NULL          ? refusal->code
        : r->job.calls->old_ms != 0 ? GRPC_UNAVAILABLE
                                    : (enum grpc_code)status_to_grpc(r->job.status);
}

/* A refusal counts as "missing": a stranger must not learn whether the printout exists. */
static bool is_missing(enum grpc_code code)
{
    return code == GRPC_PERMISSION_DENIED || code == GRPC_NOT_FOUND ||
        code == GRPC_INVALID_ARGUMENT || code == GRPC_OUT_OF_RANGE;
}

/* Compares the printout as it was printed with `now`, which is NULL if it no longer exists. */
static json_t *describe(const struct redrawing *r, const struct printout *now)
{
    struct printout_description about;
    printout_describe(r->then, &about);
    const struct printout_changes changes =
        now != NULL ? printout_compare(r->then, now) : (struct printout_changes){.differs = true};
    return json_pack("{s:s, s:s, s:s, s:s, s:I, s:s, s:b, s:s, s:b, s:I, s:I, s:s*}", "state",
        "shown", "kind", printout_kind_name(r->options.kind), "title", printout_title(r->then),
        "period", about.period, "index", (json_int_t)about.index, "moment", about.moment,
        "hasHidden", about.has_hidden, "html", printout_markup(r->then), "differs", changes.differs,
        "changedMarks", (json_int_t)changes.changed_marks, "addedMarks",
        (json_int_t)changes.added_marks, "htmlNow",
        now != NULL && changes.differs ? printout_markup(now) : NULL);
}

static void draw(struct redrawing *r, struct printout **printout,
    void (*done)(void *arg, const struct nodes_answer *refusal))
{
    *printout = printout_create(&r->options);
    if (*printout == NULL) {
        end(r, NULL, GRPC_RESOURCE_EXHAUSTED);
        return;
    }
    r->job.calls = printout_calls(*printout);
    r->job.done = done;
    document_job_run(&r->job);
}

static void on_now(void *arg, const struct nodes_answer *refusal)
{
    struct redrawing *r = arg;
    const enum grpc_code code = code_of(r, refusal);
    if (code == GRPC_OK || is_missing(code)) {
        end(r, describe(r, code == GRPC_OK ? r->now : NULL), GRPC_RESOURCE_EXHAUSTED);
    } else {
        end(r, NULL, code);
    }
}

static void on_then(void *arg, const struct nodes_answer *refusal)
{
    struct redrawing *r = arg;
    const enum grpc_code code = code_of(r, refusal);
    if (code == GRPC_OK) {
        r->options.named.index = 0;
        draw(r, &r->now, on_now);
    } else if (is_missing(code)) {
        end_with_state(r, "withheld");
    } else if (refusal == NULL && (code == GRPC_DATA_LOSS || code == GRPC_FAILED_PRECONDITION)) {
        end_with_state(r, code == GRPC_DATA_LOSS ? "lost" : "unsupported");
    } else {
        end(r, NULL, code);
    }
}

/* Adds the printout, as it was and as it is now, to the answer. Then sends and releases the answer.
 * `options` names the reader and the printout. */
static void redrawing_answer(struct portal *portal, struct http_request *request,
    const struct printout_options *options, json_t *answer)
{
    struct redrawing *r = calloc(1, sizeof *r);
    if (r == NULL) {
        json_decref(answer);
        answer_error(request, &(struct answer_error){.code = GRPC_RESOURCE_EXHAUSTED});
        return;
    }
    r->job = (struct document_job){
        .portal = portal, .request = request, .kind = HEAVY_PRINTOUT, .arg = r};
    r->options = *options;
    r->answer = answer;
    draw(r, &r->then, on_then);
}

/* ---- the routes ---- */

enum { PASTED_MAX = 8000 };

/* Returns NULL unless the answer is from a node that is in contact with a majority. Stale data
 * would look like a journal that has lost its last entries. */
static const Zhurnal__V1__GetProofResponse *fresh_proof(const struct nodes_answer *answer)
{
    return answer->as_of_ms == 0 ? answer->message : NULL;
}

/* ---- a printout ---- */

struct check {
    struct portal *portal;
    struct http_request *request;
    bool has_checkpoint, has_name;
    struct printed_proof printed_proof;
    struct printout_name name;
    struct printout_options options;
};

/* Shows the printout only if the journal agrees with its checkpoint, or it came without one: a
 * phone's camera opens only the first line of a QR code, which lacks the checkpoint. */
static void end_check(struct check *check, const char *word)
{
    const struct checkpoint *printed = &check->printed_proof.checkpoint;
    json_t *answer = json_pack("{s:s}", "word", word);
    if (check->has_checkpoint) {
        (void)json_object_set_new(answer, "size", json_integer((json_int_t)printed->size));
        check->name.epoch = printed->epoch;
        check->name.size = printed->size;
    }
    if (check->has_name && (!check->has_checkpoint || strcmp(word, "same") == 0)) {
        printout_options_of_name(&check->options, &check->name);
        redrawing_answer(check->portal, check->request, &check->options, answer);
    } else {
        answer_json(check->request, answer);
    }
    free(check);
}

static void on_proof(void *arg, const struct nodes_answer *answer)
{
    struct check *check = arg;
    const Zhurnal__V1__GetProofResponse *reply = fresh_proof(answer);
    if (reply == NULL) {
        answer_error(check->request,
            &(struct answer_error){.code = GRPC_UNAVAILABLE,
                .message = answer->sentence,
                .russian = "Сейчас проверить нельзя: серверы журнала не выдают отпечатки. "
                           "Попробуйте позже или скажите администратору."});
        free(check);
    } else {
        struct note_keys keys = *genuine_log_keys(check->portal->genuine);
        proof_reply_add_keys(reply, &keys);
        end_check(check,
            check->has_checkpoint ? printed_proof_compare(&check->printed_proof, &keys, reply)
                                  : "unreadable");
    }
}

/* Asks at the newest index: a slightly lagging node would say that the printout is ahead of it. */
static void on_newest(void *arg, uint64_t index)
{
    struct check *check = arg;
    Zhurnal__V1__GetProofRequest request = ZHURNAL__V1__GET_PROOF_REQUEST__INIT;
    request.school = check->portal->config.school;
    request.old_size = check->has_checkpoint ? check->printed_proof.checkpoint.size : 0;
    request.min_index = check->options.min_index = index;
    nodes_call(check->portal->cluster, &request.base, on_proof, check);
}

static void read_pasted(struct check *check)
{
    json_t *body = body_read(check->request);
    const char *text = body_text(body, "text", PASTED_MAX);
    if (text != NULL) {
        check->has_checkpoint = printed_proof_read(bytes_of_text(text), &check->printed_proof);
        check->has_name = printout_name_find(bytes_of_text(text), &check->name);
    }
    json_decref(body);
}

void proofs_take_printout(struct portal *portal, struct http_request *request)
{
    const struct portal_session *session = signin_session(portal, request);
    if (session == NULL || session->needs_password) {
        answer_error(request, &(struct answer_error){.code = GRPC_UNAUTHENTICATED});
        return;
    }
    struct check *check = calloc(1, sizeof *check);
    if (check != NULL) {
        check->portal = portal;
        check->request = request;
        read_pasted(check);
    }
    if (check == NULL ||
        !calls_admit(portal, request, session, check->has_name ? SHARE_OF_PRINT : 1)) {
        answer_error(request, &(struct answer_error){.code = GRPC_RESOURCE_EXHAUSTED});
        free(check);
        return;
    }
    /* A family_role of 0 means that the printout is read with all the person's roles. */
    check->options = (struct printout_options){.now_ms = signin_now_ms(),
        .school = session->school,
        .person = session->person,
        .role = (Zhurnal__V1__Role)session->family_role};
    if (check->has_checkpoint || check->has_name) {
        nodes_newest(portal->cluster, on_newest, check);
    } else {
        end_check(check, "unreadable");
    }
}

/* ---- the browser's own check ---- */

static void on_quiet_proof(void *request, const struct nodes_answer *answer)
{
    char *text = NULL;
    const Zhurnal__V1__GetProofResponse *reply = fresh_proof(answer);
    if (reply != NULL) {
        Zhurnal__V1__GetProofResponse shown = *reply;
        shown.n_keys = shown.n_witnesses = 0; /* A phone does not need them. */
        (void)json_encode(&shown.base, &text, NULL);
    }
    answer_text(request, text != NULL ? text : "{}");
    free(text);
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
    nodes_call(portal->cluster, &asked.base, on_quiet_proof, request);
}
