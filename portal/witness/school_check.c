#include "base/directory.h"
#include "base/numbers.h"
#include "base/time_units.h"
#include "portal/witness/school_check_job.h"
#include "proto/codec/api_method.h"
#include "proto/codec/field_bytes.h"
#include "proto/codec/guard.h"
#include "proto/proof/witness_check.h"
#include <zhurnal/v1/cluster.pb-c.h>

#include <fcntl.h>
#include <stdlib.h>
#include <string.h>
#include <sys/file.h>
#include <unistd.h>

enum { ASK_MS = 8000, MEMORY_MAX = 64 << 20 };

static const char MEMORY_FILE[] = "portal.json";

/* ---- calls ---- */

struct decoding {
    const ProtobufCMessageDescriptor *type;
    struct arena *arena;
    const void *reply;
};

static bool decode(void *arg, struct bytes message)
{
    struct decoding *decoding = arg;
    decoding->reply = guard_decode(decoding->type, message, decoding->arena, NULL);
    return decoding->reply != NULL;
}

const void *school_check_ask(
    struct school_check *check, unsigned place, struct nodes_question question)
{
    struct decoding decoding = {
        .type = api_method_of(question.request).response, .arena = &check->reply};
    arena_reset(&check->reply);
    question.timeout_ms = ASK_MS;
    question.take = decode;
    question.arg = &decoding;
    check->code = nodes_blocking_ask(check->options->caller, place, &question);
    return check->code == GRPC_OK ? decoding.reply : NULL;
}

const Zhurnal__V1__GetProofResponse *school_check_ask_proof(
    struct school_check *check, unsigned place, uint64_t old_size, uint64_t leaves_from)
{
    Zhurnal__V1__GetProofRequest request = ZHURNAL__V1__GET_PROOF_REQUEST__INIT;
    request.school = check->options->school;
    request.old_size = old_size;
    request.leaves_from = leaves_from;
    return school_check_ask(
        check, place, (struct nodes_question){.request = &request.base, .needs_newest = true});
}

/* Calls GetProof even at a node that lags or is cut off, since only it may have an alarm. */
static const Zhurnal__V1__GetProofResponse *ask_at_any_age(
    struct school_check *check, unsigned place)
{
    Zhurnal__V1__GetProofRequest request = ZHURNAL__V1__GET_PROOF_REQUEST__INIT;
    request.school = check->options->school;
    return school_check_ask(check, place, (struct nodes_question){.request = &request.base});
}

static void note_failure(struct school_check *check, const struct error *err)
{
    if (check->failure.status == STATUS_OK) {
        check->failure = *err;
    }
}

/* ---- the portal as a witness ---- */

static int ask_leaves(
    void *context, uint64_t leaves_from, struct witness_answer *answer, struct error *err)
{
    struct school_check *check = context;
    const Zhurnal__V1__GetProofResponse *reply =
        school_check_ask_proof(check, check->place, 0, leaves_from);
    struct proof_recovery *recoveries = reply == NULL
        ? NULL
        : arena_alloc(&check->reply, (reply->n_recoveries + 1) * sizeof *recoveries);
    if (recoveries == NULL) {
        return error_set(err, STATUS_UNAVAILABLE,
            "a node has not sent the leaves of the school's Merkle tree: %s",
            check->options->caller->sentence);
    }
    for (size_t i = 0; i < reply->n_recoveries; i++) {
        recoveries[i] =
            (struct proof_recovery){reply->recoveries[i]->epoch, reply->recoveries[i]->kept};
    }
    answer->checkpoint = bytes_of_text(reply->checkpoint);
    answer->history =
        (struct proof_history){field_bytes(reply->leaves), recoveries, reply->n_recoveries};
    return STATUS_OK;
}

static bool is_held(const struct school_check *check, const struct checkpoint *served)
{
    const struct checkpoint *held = &check->kept.held.checkpoint;
    return held->epoch == served->epoch && held->size == served->size &&
        memcmp(held->root, served->root, SHA256_SIZE) == 0;
}

/* People read from every node, and a forger may have changed only one. So each is compared. */
static void compare_node(struct school_check *check, unsigned place)
{
    const struct school_check_options *options = check->options;
    const Zhurnal__V1__GetProofResponse *reply = school_check_ask_proof(check, place, 0, 0);
    struct checkpoint served;
    if (reply == NULL || !proof_reply_checkpoint(reply, &served)) {
        return;
    }
    check->is_fresh[place] = true;
    bool is_first = check->served_note == NULL;
    if (is_first || served.size > check->served.size) {
        check->served = served;
        json_decref(check->served_note);
        check->served_note = json_string(reply->checkpoint);
    }
    if (!check->has_files || (!is_first && is_held(check, &served))) {
        return;
    }
    struct witness_check one = {.school = options->school,
        .log_keys = &check->log_keys,
        .now = options->now,
        .accept = is_first && options->outcome != NULL,
        .ask = ask_leaves,
        .context = check};
    struct witness_finding finding;
    struct error err;
    memcpy(one.cluster, options->cluster, UUID_SIZE);
    check->place = place;
    if (witness_check(&one, &check->kept, &finding, &err) != STATUS_OK) {
        note_failure(check, &err);
        check->has_files = err.status == STATUS_UNAVAILABLE; /* Other errors may outdate `kept`. */
    } else if (witness_school_alarm(&check->kept) == NULL) {
        school_check_set(check->memory, "sameAt", options->now);
        check->has_closed |= finding.accepted;
    }
}

/* Notes a node that gives no proof. It still shows marks that no witness can check, so a forger
 * could change one node and then delete its signing key or damage its tree. */
static void note_refusal(struct school_check *check)
{
    check->has_no_key |=
        check->code == GRPC_FAILED_PRECONDITION || check->code == GRPC_UNIMPLEMENTED;
    error_set(&check->refusal, STATUS_PRECONDITION, "a node gives no proof: %s",
        check->options->caller->sentence);
}

/* Whether the node refuses to give a proof, as opposed to being down or busy. */
static bool is_refusal(enum grpc_code code)
{
    return code == GRPC_FAILED_PRECONDITION || code == GRPC_UNIMPLEMENTED || code == GRPC_DATA_LOSS;
}

static void ask_nodes(struct school_check *check)
{
    bool gives_proofs[CONTACTS_NODES_MAX] = {0};
    bool is_listed = false;
    for (unsigned place = 0; place < CONTACTS_NODES_MAX; place++) {
        const Zhurnal__V1__GetProofResponse *reply = ask_at_any_age(check, place);
        bool refuses = is_refusal(check->code);
        check->answers[place] = reply != NULL || refuses;
        gives_proofs[place] = reply != NULL;
        if (reply != NULL) {
            proof_reply_add_keys(reply, &check->log_keys);
        } else if (refuses) {
            note_refusal(check);
        }
        if (!is_listed && (reply != NULL || refuses)) {
            is_listed = statements_list_witnesses(check, place);
        }
    }
    /* Statements are verified in a second pass, because only now all their keys are known. */
    for (unsigned place = 0; place < CONTACTS_NODES_MAX; place++) {
        const Zhurnal__V1__GetProofResponse *reply =
            gives_proofs[place] ? ask_at_any_age(check, place) : NULL;
        if (reply != NULL) {
            statements_take(check, reply);
            compare_node(check, place);
        }
    }
    if (check->served_note != NULL && check->refusal.status != STATUS_OK) {
        note_failure(check, &check->refusal);
    }
}

/* Asks each node whether its own check of entries against hashes found a difference. That answer is
 * not proved. Two addresses may lead to the same node, which is counted once. */
static json_t *ask_self_checks(struct school_check *check)
{
    Zhurnal__V1__StatusRequest request = ZHURNAL__V1__STATUS_REQUEST__INIT;
    uint64_t nodes[CONTACTS_NODES_MAX] = {0};
    size_t count = 0, members = 0;
    int64_t oldest_ms = 0;
    bool differs = false;
    for (unsigned place = 0; place < CONTACTS_NODES_MAX; place++) {
        const Zhurnal__V1__StatusResponse *status = !check->answers[place]
            ? NULL
            : school_check_ask(check, place, (struct nodes_question){.request = &request.base});
        const bool is_new =
            status != NULL && status->n_groups > 0 && !numbers_have(nodes, count, status->node);
        if (is_new) {
            const Zhurnal__V1__GroupStatus *group = status->groups[0];
            oldest_ms =
                count == 0 || group->compared_ms < oldest_ms ? group->compared_ms : oldest_ms;
            members = group->n_members > members ? group->n_members : members;
            differs |= group->differs_index != 0;
            nodes[count++] = status->node;
        }
    }
    return json_pack("{s:I, s:b, s:I, s:I}", "at", (json_int_t)(oldest_ms / MS_IN_S), "differs",
        differs, "answered", (json_int_t)count, "members", (json_int_t)members);
}

/* ---- what the portal remembers ---- */

static json_t *list_in(json_t *memory, const char *name)
{
    if (!json_is_array(json_object_get(memory, name))) {
        (void)json_object_set_new(memory, name, json_array());
    }
    return json_object_get(memory, name);
}

/* A damaged file is left as it is, and the report names it. False: out of memory. */
static bool read_memory(struct school_check *check)
{
    struct buffer text = {0};
    struct error err;
    int status = witness_school_read_end(
        &check->kept, check->options->directory, check->options->school, &err);
    check->has_files = status == STATUS_OK;
    if (status != STATUS_OK) {
        note_failure(check, &err);
    }
    status = witness_file_read(check->kept.path, MEMORY_FILE, MEMORY_MAX, &text, &err);
    if (status == STATUS_OK) {
        check->memory = json_loadb((const char *)buffer_bytes(&text).data, text.size, 0, NULL);
        status = json_is_object(check->memory)
            ? STATUS_OK
            : error_set(&err, STATUS_CORRUPT, "%s/%s is damaged: move it away", check->kept.path,
                  MEMORY_FILE);
    }
    buffer_deinit(&text);
    check->may_save = status == STATUS_OK || status == STATUS_NOT_FOUND;
    if (!check->may_save) {
        note_failure(check, &err);
    }
    if (status != STATUS_OK) {
        json_decref(check->memory);
        check->memory = json_object();
    }
    check->witnesses = list_in(check->memory, "witnesses");
    check->cases = list_in(check->memory, "cases");
    check->outcomes = list_in(check->memory, "outcomes");
    return check->witnesses != NULL && check->cases != NULL && check->outcomes != NULL;
}

static void save_memory(struct school_check *check)
{
    struct error err;
    char *text = check->may_save ? json_dumps(check->memory, JSON_INDENT(1)) : NULL;
    if (text != NULL &&
        witness_file_replace(check->kept.path, MEMORY_FILE, bytes_of_text(text), &err) !=
            STATUS_OK) {
        note_failure(check, &err);
    }
    free(text);
}

/* ---- the report ---- */

static json_t *all_cases(struct school_check *check)
{
    json_t *cases = json_array();
    for (size_t i = 0; i < check->kept.case_count; i++) {
        const struct witness_case *own = &check->kept.cases[i];
        json_t *one = statements_case("portal", &own->alarm);
        if (own->accepted != 0) {
            school_check_set(one, "endedAt", own->accepted);
        } else {
            school_check_set(one, "sameAt", school_check_number(check->memory, "sameAt"));
        }
        (void)json_array_append_new(cases, one);
    }
    (void)json_array_extend(cases, check->cases);
    return cases;
}

/* Returns the most serious result among the open alarms, or NULL if none is open. */
static const char *word_of_cases(const json_t *cases)
{
    for (enum witness_word word = WITNESS_CHANGED; word > WITNESS_SAME; word--) {
        for (size_t i = 0; i < json_array_size(cases); i++) {
            const json_t *one = json_array_get(cases, i);
            if (school_check_number(one, "endedAt") == 0 &&
                strcmp(school_check_text(one, "word"), witness_word_text(word)) == 0) {
                return witness_word_text(word);
            }
        }
    }
    return NULL;
}

/* Sums up the witnesses' state. One silent witness gives a warning: the others may be a
 * forger's. */
static const char *word_of_witnesses(const struct school_check *check)
{
    const char *word = "unwitnessed";
    if (check->served_note == NULL) {
        return check->has_no_key ? "keyless" : "unreachable";
    }
    for (size_t i = 0; i < json_array_size(check->witnesses); i++) {
        const json_t *witness = json_array_get(check->witnesses, i);
        if (school_check_number(witness, "endedAt") != 0) {
            continue;
        }
        if (check->options->now - school_check_number(witness, "confirmedAt") >=
            SCHOOL_CHECK_SILENCE_S) {
            return "silent";
        }
        word = check->refusal.status != STATUS_OK ? "partial" : "confirmed";
    }
    return word;
}

/* Returns the earliest entry that an open alarm reports as changed. */
static json_t *changed_entry(struct school_check *check, const json_t *cases)
{
    json_int_t first = 0;
    for (size_t i = 0; i < json_array_size(cases); i++) {
        const json_t *one = json_array_get(cases, i);
        json_int_t entry = school_check_number(one, "entry");
        if (school_check_number(one, "endedAt") == 0 && entry > 0 &&
            (first == 0 || entry < first) &&
            strcmp(school_check_text(one, "word"), witness_word_text(WITNESS_CHANGED)) == 0) {
            first = entry;
        }
    }
    return first != 0 && check->options->person != 0 ? named_entry_find(check, (uint64_t)first)
                                                     : NULL;
}

static json_t *report_of(struct school_check *check)
{
    json_t *cases = all_cases(check);
    json_t *self_check = ask_self_checks(check);
    const char *alarm = word_of_cases(cases);
    return json_pack("{s:s, s:I, s:I, s:O*, s:O, s:O, s:o, s:O, s:o*, s:s*, s:O*, s:o*}", "word",
        alarm != NULL ? alarm : word_of_witnesses(check), "lookedAt",
        (json_int_t)check->options->now, "size", (json_int_t)check->served.size, "checkpoint",
        check->served_note, "witnesses", check->witnesses, "strangers", check->strangers, "cases",
        cases, "outcomes", check->outcomes, "entry", changed_entry(check, cases), "failure",
        check->failure.status != STATUS_OK ? check->failure.text : NULL, "audits", check->audits,
        "selfCheck", self_check);
}

/* Locks the directory, which two portals on one machine may share. Returns the descriptor to close,
 * or -1 without a lock. Reading or writing the directory then reports the reason. */
static int lock(const char *directory)
{
    struct error err;
    (void)directory_make_by_umask(directory, &err);
    int file = open(directory, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
    if (file >= 0) {
        (void)flock(file, LOCK_EX);
    }
    return file;
}

json_t *school_check_run(const struct school_check_options *options)
{
    struct school_check *check = calloc(1, sizeof *check);
    json_t *report = NULL;
    if (check == NULL) {
        return NULL;
    }
    int locked = lock(options->directory);
    check->options = options;
    check->log_keys = *options->log_keys;
    check->strangers = json_array();
    arena_init(&check->reply, guard_arena_limit(NODES_REPLY_MAX));
    if (read_memory(check)) {
        ask_nodes(check);
        statements_check(check);
        if (check->has_closed) {
            (void)json_array_append_new(check->outcomes,
                json_pack("{s:I, s:s}", "at", (json_int_t)options->now, "text", options->outcome));
        }
        save_memory(check);
        report = report_of(check);
    }
    if (locked >= 0) {
        (void)close(locked);
    }
    arena_reset(&check->reply);
    witness_school_free(&check->kept);
    json_decref(check->memory);
    json_decref(check->strangers);
    json_decref(check->audits);
    json_decref(check->served_note);
    free(check);
    return report;
}
