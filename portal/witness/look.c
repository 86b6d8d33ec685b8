#include "base/directory.h"
#include "base/time_units.h"
#include "portal/witness/look_job.h"
#include "proto/codec/api_method.h"
#include "proto/codec/guard.h"
#include "proto/proof/witness_look.h"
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

const void *look_ask(struct look *look, unsigned place, struct nodes_question question)
{
    struct decoding decoding = {
        .type = api_method_of(question.request).response, .arena = &look->reply};
    arena_reset(&look->reply);
    question.timeout_ms = ASK_MS;
    question.take = decode;
    question.arg = &decoding;
    look->code = nodes_blocking_ask(look->options->caller, place, &question);
    return look->code == GRPC_OK ? decoding.reply : NULL;
}

const Zhurnal__V1__GetProofResponse *look_ask_proof(
    struct look *look, unsigned place, uint64_t old_size, uint64_t leaves_from)
{
    Zhurnal__V1__GetProofRequest request = ZHURNAL__V1__GET_PROOF_REQUEST__INIT;
    request.school = look->options->school;
    request.old_size = old_size;
    request.leaves_from = leaves_from;
    return look_ask(
        look, place, (struct nodes_question){.request = &request.base, .needs_newest = true});
}

/* Also a node that lags or is cut off answers this. It may be the only one that holds an alarm. */
static const Zhurnal__V1__GetProofResponse *ask_at_any_age(struct look *look, unsigned place)
{
    Zhurnal__V1__GetProofRequest request = ZHURNAL__V1__GET_PROOF_REQUEST__INIT;
    request.school = look->options->school;
    return look_ask(look, place, (struct nodes_question){.request = &request.base});
}

static void note_failure(struct look *look, const struct error *err)
{
    if (look->failure.status == STATUS_OK) {
        look->failure = *err;
    }
}

/* ---- the portal as a witness ---- */

/* Of witness_look(). */
static int ask_leaves(
    void *context, uint64_t leaves_from, struct witness_answer *answer, struct error *err)
{
    struct look *look = context;
    const Zhurnal__V1__GetProofResponse *reply = look_ask_proof(look, look->place, 0, leaves_from);
    struct proof_recovery *recoveries = reply == NULL
        ? NULL
        : arena_alloc(&look->reply, (reply->n_recoveries + 1) * sizeof *recoveries);
    if (recoveries == NULL) {
        return error_set(err, STATUS_UNAVAILABLE,
            "a node has not sent the leaves of the school's Merkle tree: %s",
            look->options->caller->sentence);
    }
    for (size_t i = 0; i < reply->n_recoveries; i++) {
        recoveries[i] =
            (struct proof_recovery){reply->recoveries[i]->epoch, reply->recoveries[i]->kept};
    }
    answer->checkpoint = bytes_of(reply->checkpoint, strlen(reply->checkpoint));
    answer->history = (struct proof_history){
        bytes_of(reply->leaves.data, reply->leaves.len), recoveries, reply->n_recoveries};
    return STATUS_OK;
}

static bool is_held(const struct look *look, const struct checkpoint *served)
{
    const struct checkpoint *held = &look->kept.held.checkpoint;
    return held->epoch == served->epoch && held->size == served->size &&
        memcmp(held->root, served->root, SHA256_SIZE) == 0;
}

/* People read from every node, and a forger may have changed only one. So each is compared. */
static void compare_node(struct look *look, unsigned place)
{
    const struct look_options *options = look->options;
    const Zhurnal__V1__GetProofResponse *reply = look_ask_proof(look, place, 0, 0);
    struct checkpoint served;
    if (reply == NULL || !proof_reply_checkpoint(reply, &served)) {
        return;
    }
    look->is_fresh[place] = true;
    bool is_first = look->served_note == NULL;
    if (is_first || served.size > look->served.size) {
        look->served = served;
        json_decref(look->served_note);
        look->served_note = json_string(reply->checkpoint);
    }
    if (!look->has_files || (!is_first && is_held(look, &served))) {
        return;
    }
    struct witness_look one = {.school = options->school,
        .log_keys = &look->log_keys,
        .now = options->now,
        .accept = is_first && options->outcome != NULL,
        .ask = ask_leaves,
        .context = look};
    struct witness_finding finding;
    struct error err;
    memcpy(one.cluster, options->cluster, UUID_SIZE);
    look->place = place;
    if (witness_look(&one, &look->kept, &finding, &err) != STATUS_OK) {
        note_failure(look, &err);
        look->has_files = err.status == STATUS_UNAVAILABLE; /* Else `kept` may be out of date. */
    } else if (witness_school_alarm(&look->kept) == NULL) {
        look_set(look->memory, "sameAt", options->now);
        look->has_closed |= finding.accepted;
    }
}

/* A node without its key, or with a damaged tree, still shows marks, and no witness can compare
 * them. A forger needs only to change one node and to delete its key. */
static void note_refusal(struct look *look)
{
    look->has_no_key |= look->code == GRPC_FAILED_PRECONDITION || look->code == GRPC_UNIMPLEMENTED;
    error_set(&look->refusal, STATUS_PRECONDITION, "a node gives no proof: %s",
        look->options->caller->sentence);
}

/* Not a node that is down or busy. */
static bool is_refusal(enum grpc_code code)
{
    return code == GRPC_FAILED_PRECONDITION || code == GRPC_UNIMPLEMENTED || code == GRPC_DATA_LOSS;
}

static void ask_nodes(struct look *look)
{
    bool gives_proofs[CONTACTS_NODES_MAX] = {0};
    bool is_listed = false;
    for (unsigned place = 0; place < CONTACTS_NODES_MAX; place++) {
        const Zhurnal__V1__GetProofResponse *reply = ask_at_any_age(look, place);
        bool refuses = is_refusal(look->code);
        look->answers[place] = reply != NULL || refuses;
        gives_proofs[place] = reply != NULL;
        if (reply != NULL) {
            proof_reply_add_keys(reply, &look->log_keys);
        } else if (refuses) {
            note_refusal(look);
        }
        if (!is_listed && (reply != NULL || refuses)) {
            is_listed = statements_list_witnesses(look, place);
        }
    }
    /* Only now all keys are known that the statements are verified with. */
    for (unsigned place = 0; place < CONTACTS_NODES_MAX; place++) {
        const Zhurnal__V1__GetProofResponse *reply =
            gives_proofs[place] ? ask_at_any_age(look, place) : NULL;
        if (reply != NULL) {
            statements_take(look, reply);
            compare_node(look, place);
        }
    }
    if (look->served_note != NULL && look->refusal.status != STATUS_OK) {
        note_failure(look, &look->refusal);
    }
}

/* What the nodes say of their own comparison of entries and hashes. Nothing proves it. Two places
 * may lead to one node. */
static json_t *ask_self_checks(struct look *look)
{
    Zhurnal__V1__StatusRequest request = ZHURNAL__V1__STATUS_REQUEST__INIT;
    uint64_t nodes[CONTACTS_NODES_MAX] = {0};
    size_t count = 0, members = 0;
    int64_t oldest_ms = 0;
    bool differs = false;
    for (unsigned place = 0; place < CONTACTS_NODES_MAX; place++) {
        const Zhurnal__V1__StatusResponse *status = !look->answers[place]
            ? NULL
            : look_ask(look, place, (struct nodes_question){.request = &request.base});
        bool is_new = status != NULL && status->n_groups > 0;
        for (size_t i = 0; is_new && i < count; i++) {
            is_new = nodes[i] != status->node;
        }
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
static bool read_memory(struct look *look)
{
    struct buffer text = {0};
    struct error err;
    int status =
        witness_school_read_end(&look->kept, look->options->directory, look->options->school, &err);
    look->has_files = status == STATUS_OK;
    if (status != STATUS_OK) {
        note_failure(look, &err);
    }
    status = witness_file_read(look->kept.path, MEMORY_FILE, MEMORY_MAX, &text, &err);
    if (status == STATUS_OK) {
        look->memory = json_loadb((const char *)buffer_bytes(&text).data, text.size, 0, NULL);
        status = json_is_object(look->memory)
            ? STATUS_OK
            : error_set(&err, STATUS_CORRUPT, "%s/%s is damaged: move it away", look->kept.path,
                  MEMORY_FILE);
    }
    buffer_deinit(&text);
    look->may_save = status == STATUS_OK || status == STATUS_NOT_FOUND;
    if (!look->may_save) {
        note_failure(look, &err);
    }
    if (status != STATUS_OK) {
        json_decref(look->memory);
        look->memory = json_object();
    }
    look->witnesses = list_in(look->memory, "witnesses");
    look->cases = list_in(look->memory, "cases");
    look->outcomes = list_in(look->memory, "outcomes");
    return look->witnesses != NULL && look->cases != NULL && look->outcomes != NULL;
}

static void save_memory(struct look *look)
{
    struct error err;
    char *text = look->may_save ? json_dumps(look->memory, JSON_INDENT(1)) : NULL;
    if (text != NULL &&
        witness_file_replace(look->kept.path, MEMORY_FILE, bytes_of(text, strlen(text)), &err) !=
            STATUS_OK) {
        note_failure(look, &err);
    }
    free(text);
}

/* ---- the report ---- */

static json_t *all_cases(struct look *look)
{
    json_t *cases = json_array();
    for (size_t i = 0; i < look->kept.case_count; i++) {
        const struct witness_case *own = &look->kept.cases[i];
        json_t *one = statements_case("portal", &own->alarm);
        if (own->accepted != 0) {
            look_set(one, "endedAt", own->accepted);
        } else {
            look_set(one, "sameAt", look_number(look->memory, "sameAt"));
        }
        (void)json_array_append_new(cases, one);
    }
    (void)json_array_extend(cases, look->cases);
    return cases;
}

/* The gravest word of the cases that are open. NULL: none is. */
static const char *word_of_cases(const json_t *cases)
{
    for (enum witness_word word = WITNESS_CHANGED; word > WITNESS_SAME; word--) {
        for (size_t i = 0; i < json_array_size(cases); i++) {
            const json_t *one = json_array_get(cases, i);
            if (look_number(one, "endedAt") == 0 &&
                strcmp(look_text(one, "word"), witness_word_text(word)) == 0) {
                return witness_word_text(word);
            }
        }
    }
    return NULL;
}

/* One witness that is silent is enough: the others may be a forger's own. */
static const char *word_of_witnesses(const struct look *look)
{
    const char *word = "unwitnessed";
    if (look->served_note == NULL) {
        return look->has_no_key ? "keyless" : "unreachable";
    }
    for (size_t i = 0; i < json_array_size(look->witnesses); i++) {
        const json_t *witness = json_array_get(look->witnesses, i);
        if (look_number(witness, "endedAt") != 0) {
            continue;
        }
        if (look->options->now - look_number(witness, "confirmedAt") >= LOOK_SILENCE_S) {
            return "silent";
        }
        word = look->refusal.status != STATUS_OK ? "partial" : "confirmed";
    }
    return word;
}

/* The earliest entry that an open case calls changed. */
static json_t *changed_entry(struct look *look, const json_t *cases)
{
    json_int_t first = 0;
    for (size_t i = 0; i < json_array_size(cases); i++) {
        const json_t *one = json_array_get(cases, i);
        json_int_t entry = look_number(one, "entry");
        if (look_number(one, "endedAt") == 0 && entry > 0 && (first == 0 || entry < first) &&
            strcmp(look_text(one, "word"), witness_word_text(WITNESS_CHANGED)) == 0) {
            first = entry;
        }
    }
    return first != 0 && look->options->person != 0 ? named_entry_find(look, (uint64_t)first)
                                                    : NULL;
}

static json_t *report_of(struct look *look)
{
    json_t *cases = all_cases(look);
    json_t *self_check = ask_self_checks(look);
    const char *alarm = word_of_cases(cases);
    return json_pack("{s:s, s:I, s:I, s:O*, s:O, s:O, s:o, s:O, s:o*, s:s*, s:O*, s:o*}", "word",
        alarm != NULL ? alarm : word_of_witnesses(look), "lookedAt", (json_int_t)look->options->now,
        "size", (json_int_t)look->served.size, "checkpoint", look->served_note, "witnesses",
        look->witnesses, "strangers", look->strangers, "cases", cases, "outcomes", look->outcomes,
        "entry", changed_entry(look, cases), "failure",
        look->failure.status != STATUS_OK ? look->failure.text : NULL, "audits", look->audits,
        "selfCheck", self_check);
}

/* Two portals on one machine may share the directory. Returns what to close; -1: it has no lock,
 * and then reading or writing the directory says why. */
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

json_t *look_at_school(const struct look_options *options)
{
    struct look *look = calloc(1, sizeof *look);
    json_t *report = NULL;
    if (look == NULL) {
        return NULL;
    }
    int locked = lock(options->directory);
    look->options = options;
    look->log_keys = *options->log_keys;
    look->strangers = json_array();
    arena_init(&look->reply, guard_arena_limit(NODES_REPLY_MAX));
    if (read_memory(look)) {
        ask_nodes(look);
        statements_check(look);
        if (look->has_closed) {
            (void)json_array_append_new(look->outcomes,
                json_pack("{s:I, s:s}", "at", (json_int_t)options->now, "text", options->outcome));
        }
        save_memory(look);
        report = report_of(look);
    }
    if (locked >= 0) {
        (void)close(locked);
    }
    arena_reset(&look->reply);
    witness_school_free(&look->kept);
    json_decref(look->memory);
    json_decref(look->strangers);
    json_decref(look->audits);
    json_decref(look->served_note);
    free(look);
    return report;
}
