#include "cli/audit/witness/round.h"

#include "base/bytes.h"
#include "cli/audit/current_time.h"
#include "proto/codec/field_bytes.h"
#include "proto/proof/merkle.h"
#include "proto/proof/witness_times.h"
#include <zhurnal/v1/proof.pb-c.h>

#include <inttypes.h>
#include <stdlib.h>

struct round_node {
    bool is_asked; /* The node answers, and is in the newest epoch. */
    uint64_t epoch;
    bool has_checkpoint; /* `checkpoint` is set for the current school. */
    struct checkpoint checkpoint;
    struct error failure; /* The first failure. Each node gets one line at most. */
};

struct round {
    struct cli_session *session;
    struct witness_home *home;
    struct findings *findings;
    bool accept;
    struct round_node nodes[ENDPOINTS_MAX];
    unsigned node_count;
    unsigned members; /* The number of members that the cluster reports. */
    bool lists_schools;
    uint64_t schools[WITNESS_SCHOOLS_MAX]; /* In ascending order. */
    size_t school_count;
    bool has_more_schools;
    /* A node that a majority confirmed as up to date, and when. current_s is 0 if there is none. */
    unsigned current_node;
    int64_t current_s;
    struct witness_time current; /* What current_node has of the school being checked. */
    /* The school and the node that are being asked, and the answer. */
    uint64_t school;
    unsigned at;
    struct rpc_answer answer;
    bool has_answer;
    struct proof_recovery recoveries[WITNESS_RECOVERIES_MAX];
};

static void note_failure(struct round *round, unsigned at, const struct error *err)
{
    if (round->nodes[at].failure.status == STATUS_OK) {
        round->nodes[at].failure = *err;
    }
}

/* ---- calls ---- */

static void forget_answer(struct round *round)
{
    if (round->has_answer) {
        rpc_answer_deinit(&round->answer);
    }
    round->has_answer = false;
}

/* The result is valid until the next call. A node that does not answer is not asked again. */
static const void *call(struct round *round, const ProtobufCMessage *request, struct error *err)
{
    forget_answer(round);
    round->has_answer = true;
    enum grpc_code code = session_call_at(round->session, round->at, request, 0, &round->answer);
    if (code == GRPC_OK) {
        return round->answer.message;
    }
    if (code == GRPC_UNAVAILABLE || code == GRPC_DEADLINE_EXCEEDED) {
        round->nodes[round->at].is_asked = false;
    }
    error_set(err, STATUS_UNAVAILABLE, "%s", round->answer.sentence);
    return NULL;
}

static const Zhurnal__V1__GetProofResponse *get_proof(
    struct round *round, uint64_t leaves_from, struct error *err)
{
    Zhurnal__V1__GetProofRequest request = ZHURNAL__V1__GET_PROOF_REQUEST__INIT;
    request.school = round->school;
    request.leaves_from = leaves_from;
    return call(round, &request.base, err);
}

static int ask(
    void *context, uint64_t leaves_from, struct witness_answer *answer, struct error *err)
{
    struct round *round = context;
    const Zhurnal__V1__GetProofResponse *response = get_proof(round, leaves_from, err);
    if (response == NULL) {
        return STATUS_UNAVAILABLE;
    }
    if (response->n_recoveries > WITNESS_RECOVERIES_MAX) {
        return error_set(err, STATUS_TOO_LARGE, "the node reports more than %d recoveries",
            WITNESS_RECOVERIES_MAX);
    }
    for (size_t i = 0; i < response->n_recoveries; i++) {
        round->recoveries[i] = (struct proof_recovery){
            .epoch = response->recoveries[i]->epoch, .kept = response->recoveries[i]->kept};
    }
    *answer = (struct witness_answer){.checkpoint = bytes_of_text(response->checkpoint),
        .history = {.leaves = field_bytes(response->leaves),
            .recoveries = round->recoveries,
            .recovery_count = response->n_recoveries}};
    return STATUS_OK;
}

/* ---- the nodes, and which schools there are ---- */

static void add_school(struct round *round, uint64_t school)
{
    size_t at = round->school_count;
    while (at > 0 && round->schools[at - 1] > school) {
        at--;
    }
    if (at > 0 && round->schools[at - 1] == school) {
        return;
    }
    if (round->school_count == WITNESS_SCHOOLS_MAX) {
        round->has_more_schools = true;
        return;
    }
    memmove(
        &round->schools[at + 1], &round->schools[at], (round->school_count++ - at) * sizeof school);
    round->schools[at] = school;
}

/* Adds the cluster's new signing key to log.pub: TLS has shown that the node is genuine. A witness
 * that refused the key could check nothing more, and would miss a change signed with it. */
static int learn_key(struct round *round, const char *text, struct error *err)
{
    struct note_key key;
    char name[CHECKPOINT_KEY_NAME_SIZE];
    checkpoint_key_name(tls_context_identity(round->session->tls)->cluster, name);
    if (note_key_parse(bytes_of_text(text), &key, NULL) != STATUS_OK || key.type != NOTE_KEY_LOG ||
        strcmp(key.name, name) != 0) {
        return error_set(err, STATUS_INVALID, "the node reports no log key of this cluster");
    }
    bool is_first = round->home->log_keys.count == 0;
    int status = witness_home_add_log_key(round->home, &key, err);
    if (status == STATUS_OK && !is_first) {
        findings_add(round->findings, FINDING_WARNING,
            "the cluster signs with a new key, which is added to %s/log.pub.\n"
            "Ask its administrator why. The history is compared as before.",
            round->home->dir);
    }
    return status == STATUS_EXISTS ? STATUS_OK : status;
}

static int greet(struct round *round, struct error *err)
{
    struct checkpoint checkpoint;
    const Zhurnal__V1__GetProofResponse *response = get_proof(round, 0, err);
    if (response == NULL) {
        return STATUS_UNAVAILABLE;
    }
    int status = response->n_keys == 0
        ? STATUS_OK
        : learn_key(round, response->keys[response->n_keys - 1], err);
    if (status == STATUS_OK) {
        status = checkpoint_open(
            bytes_of_text(response->checkpoint), &round->home->log_keys, &checkpoint, err);
    }
    if (status != STATUS_OK) {
        return status;
    }
    round->nodes[round->at].epoch = checkpoint.epoch;
    for (size_t i = 0; round->lists_schools && i < response->n_schools; i++) {
        add_school(round, response->schools[i]);
    }
    return STATUS_OK;
}

/* Returns how many nodes will be asked. */
static unsigned greet_all(struct round *round)
{
    struct error err;
    uint64_t newest = 0;
    for (round->at = 0; round->at < round->node_count; round->at++) {
        struct round_node *node = &round->nodes[round->at];
        node->is_asked = greet(round, &err) == STATUS_OK;
        if (!node->is_asked) {
            note_failure(round, round->at, &err);
        }
        newest = node->epoch > newest ? node->epoch : newest;
    }
    unsigned count = 0;
    for (unsigned i = 0; i < round->node_count; i++) {
        if (round->nodes[i].is_asked && round->nodes[i].epoch < newest) {
            round->nodes[i].is_asked = false;
            error_set(&round->nodes[i].failure, STATUS_PRECONDITION,
                "it still has the data from before a recovery, and is left out");
        }
        count += round->nodes[i].is_asked;
    }
    return count;
}

static void find_current_node(struct round *round)
{
    for (unsigned i = 0; i < round->node_count && round->current_s == 0; i++) {
        if (round->nodes[i].is_asked) {
            round->current_node = i;
            round->current_s = current_time_s(current_time_ask(round->session, i, round->school));
        }
    }
}

static void add_held_schools(struct round *round)
{
    uint64_t *schools = NULL;
    size_t count = 0;
    struct error err;
    if (witness_dir_schools(round->home->dir, &schools, &count, &err) != STATUS_OK) {
        findings_add(round->findings, FINDING_UNKNOWN, "%s", err.text);
    }
    for (size_t i = 0; i < count; i++) {
        add_school(round, schools[i]);
    }
    free(schools);
}

/* ---- one school ---- */

static void fetch_checkpoints(struct round *round)
{
    for (round->at = 0; round->at < round->node_count; round->at++) {
        struct round_node *node = &round->nodes[round->at];
        struct error err;
        node->has_checkpoint = false;
        if (!node->is_asked) {
            continue;
        }
        const Zhurnal__V1__GetProofResponse *response = get_proof(round, 0, &err);
        node->has_checkpoint = response != NULL &&
            checkpoint_open(bytes_of_text(response->checkpoint), &round->home->log_keys,
                &node->checkpoint, &err) == STATUS_OK;
        if (!node->has_checkpoint) {
            note_failure(round, round->at, &err);
        }
    }
    const struct round_node *node = &round->nodes[round->current_node];
    round->current = (struct witness_time){.time = round->current_s,
        .size = node->checkpoint.size,
        .epoch = node->checkpoint.epoch,
        .is_confirmed = round->current_s != 0 && node->has_checkpoint};
}

static bool choose_longest(struct round *round)
{
    struct round_node *longest = NULL;
    for (unsigned i = 0; i < round->node_count; i++) {
        struct round_node *node = &round->nodes[i];
        if (node->has_checkpoint &&
            (longest == NULL || node->checkpoint.size > longest->checkpoint.size)) {
            longest = node;
            round->at = i;
        }
    }
    if (longest != NULL) {
        longest->has_checkpoint = false;
    }
    return longest != NULL;
}

/* Whether the checkpoint was just checked, or is a prefix of the saved history. */
static bool is_known(const struct checkpoint *checkpoint, struct witness_school *kept,
    const struct witness_finding *before)
{
    uint8_t root[SHA256_SIZE];
    if (memcmp(checkpoint->root, before->shown.root, SHA256_SIZE) == 0) {
        return true;
    }
    if (checkpoint->size > kept->held.checkpoint.size ||
        witness_school_read_rest(kept, NULL) != STATUS_OK) {
        return false;
    }
    merkle_root_of(
        bytes_of(buffer_bytes(&kept->held.leaves).data, (size_t)checkpoint->size * SHA256_SIZE),
        root);
    return memcmp(checkpoint->root, root, SHA256_SIZE) == 0;
}

/* Checks the longest history, and then each history that is not a prefix of it: a forger may have
 * changed only one node. Returns the status of the last failed check, unless one succeeded. */
static int check_nodes(struct round *round, struct witness_school *kept,
    struct witness_finding *gravest, struct error *err)
{
    struct witness_check check = {.school = round->school,
        .log_keys = &round->home->log_keys,
        .signer = &round->home->signer,
        .now = round->home->now,
        .accept = round->accept,
        .ask = ask,
        .context = round};
    memcpy(check.cluster, tls_context_identity(round->session->tls)->cluster, UUID_SIZE);
    bool has_seen = false;
    int status = error_set(err, STATUS_UNAVAILABLE, "no node has answered");
    fetch_checkpoints(round);
    while (choose_longest(round)) {
        struct witness_finding finding;
        if (has_seen && is_known(&round->nodes[round->at].checkpoint, kept, gravest)) {
            continue;
        }
        status = witness_check(&check, kept, &finding, err);
        if (status == STATUS_IO || status == STATUS_FULL) {
            return status;
        }
        if (status != STATUS_OK) {
            note_failure(round, round->at, err);
            continue;
        }
        if (!has_seen || finding.comparison.word > gravest->comparison.word) {
            *gravest = finding;
        }
        has_seen = true;
        check.accept = false;
    }
    return has_seen ? STATUS_OK : status;
}

static void hand_in(struct round *round, struct bytes note)
{
    char key[NOTE_KEY_TEXT_SIZE];
    Zhurnal__V1__PutStatementRequest request = ZHURNAL__V1__PUT_STATEMENT_REQUEST__INIT;
    request.key = note_key_text(&round->home->signer.key, key);
    request.note = strndup((const char *)note.data, note.size);
    for (round->at = 0; round->at < round->node_count; round->at++) {
        struct error err = {.status = STATUS_NO_MEMORY, .text = "out of memory"};
        if (!round->nodes[round->at].is_asked) {
            continue;
        }
        const Zhurnal__V1__PutStatementResponse *response =
            request.note != NULL ? call(round, &request.base, &err) : NULL;
        if (response == NULL) {
            error_wrap(&err, err.status, "it has not accepted what the witness has signed");
            note_failure(round, round->at, &err);
        } else if (response->members > round->members) {
            round->members = response->members;
        }
    }
    free(request.note);
}

static void watch_school(struct round *round, bool has_nodes)
{
    const struct witness_home *home = round->home;
    struct witness_school kept;
    struct witness_finding finding = {0};
    struct buffer note = {0};
    struct error err;
    int status = witness_school_read_end(&kept, home->dir, round->school, &err);
    bool is_read = status == STATUS_OK;
    if (is_read) {
        status = check_nodes(round, &kept, &finding, &err);
    }
    if (status == STATUS_OK && round->current.is_confirmed &&
        (finding.comparison.word == WITNESS_SAME || finding.accepted)) {
        status = witness_times_add(&kept, round->current, &err);
    }
    /* Report also after a failure: open alarms are read before the possibly damaged leaves. */
    findings_add_school(
        round->findings, home->dir, round->school, &kept, status == STATUS_OK ? &finding : NULL);
    if (status != STATUS_OK && (has_nodes || !is_read)) {
        findings_add(round->findings, FINDING_UNKNOWN, "school %" PRIu64 " is not checked: %s",
            round->school, err.text);
    }
    const struct witness_case *open = witness_school_alarm(&kept);
    if (open != NULL && alarm_sign(&open->alarm, &home->signer, home->now, &note) == STATUS_OK) {
        hand_in(round, buffer_bytes(&note));
    } else if (open == NULL && status == STATUS_OK &&
        (finding.comparison.word == WITNESS_SAME || finding.accepted)) {
        hand_in(round, buffer_bytes(&kept.held.note));
    }
    if (open != NULL && round->accept) {
        findings_add(round->findings, FINDING_CRITICAL,
            "school %" PRIu64 ": --accept has not closed the alarm, because %s.", round->school,
            status == STATUS_OK ? "the history is not the one that was printed before"
                                : "the school was not checked");
    }
    if (status == STATUS_OK && finding.shown.size == 0 && round->school != 0 &&
        kept.held.checkpoint.size == 0 && !round->lists_schools) {
        findings_add(round->findings, FINDING_WARNING,
            "school %" PRIu64 " has no entries: check its id", round->school);
    }
    buffer_deinit(&note);
    witness_school_free(&kept);
}

/* ---- all of it ---- */

static void report_nodes(struct round *round, bool has_nodes)
{
    if (!has_nodes) {
        findings_add(
            round->findings, FINDING_UNKNOWN, "no node gives a proof, so nothing is checked");
    }
    for (unsigned i = 0; i < round->node_count; i++) {
        if (round->nodes[i].failure.status != STATUS_OK) {
            findings_add(round->findings, has_nodes ? FINDING_WARNING : FINDING_UNKNOWN,
                "node %s: %s", round->session->context->endpoints[i], round->nodes[i].failure.text);
        }
    }
    if (round->members > round->node_count) {
        findings_add(round->findings, FINDING_WARNING,
            "the cluster has %u nodes, and this witness calls only %u of them.\n"
            "Get all addresses from its administrator, and write them into the file " ENDPOINTS_FILE
            ".",
            round->members, round->node_count);
    }
    if (round->has_more_schools) {
        findings_add(round->findings, FINDING_UNKNOWN,
            "only %d schools are checked: give others to another witness, by --school",
            WITNESS_SCHOOLS_MAX);
    }
}

void witness_round(struct cli_session *session, struct witness_home *home,
    const struct witness_wish *wish, struct findings *findings)
{
    static struct round round;
    round = (struct round){.session = session,
        .home = home,
        .findings = findings,
        .accept = wish->accept,
        .node_count = session->context->endpoint_count,
        .lists_schools = wish->school_count == 0};
    for (size_t i = 0; i < wish->school_count; i++) {
        add_school(&round, wish->schools[i]);
    }
    /* Add the saved schools first, so that a node's list cannot displace or omit them. */
    if (round.lists_schools) {
        add_held_schools(&round);
        add_school(&round, 0);
    }
    bool has_nodes = greet_all(&round) > 0;
    find_current_node(&round);
    for (size_t i = 0; i < round.school_count; i++) {
        round.school = round.schools[i];
        watch_school(&round, has_nodes);
    }
    report_nodes(&round, has_nodes);
    forget_answer(&round);
}
