/* What must hold after each call of a driver, and at the end. */
#include "journal/entry/entry.h"
#include "proto/proof/erased.h"
#include "tests/lib/sim/sim.h"

#include <assert.h>
#include <inttypes.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>

void sim_violation(struct sim *sim, const char *format, ...)
{
    if (sim->violation[0] != '\0') {
        return;
    }
    va_list args;
    va_start(args, format);
    (void)vsnprintf(sim->violation, sizeof sim->violation, format, args);
    va_end(args);
}

void sim_check_reset(struct sim *sim)
{
    sim->committed.last = 0;
    if (sim->leaders != NULL) {
        memset(sim->leaders, 0, sim->leaders_capacity * sizeof *sim->leaders);
    }
    sim->ack_count = 0;
    sim->written = 0;
    sim->true_us = 0;
    sim->violation[0] = '\0';
}

static uint64_t fnv(uint64_t hash, const uint8_t *data, size_t size)
{
    for (size_t i = 0; i < size; i++) {
        hash = (hash ^ data[i]) * 0x100000001b3U;
    }
    return hash;
}

/* An entry is the same whether or not its texts are erased. */
struct sim_entry sim_entry_of(const struct record *record)
{
    const bool is_entry = record_is_entry(record->kind);
    const uint8_t kind = (uint8_t)(is_entry ? RECORD_COMMAND : record->kind);
    uint8_t hash[SHA256_SIZE];
    struct bytes content = record->payload;
    if (record->kind == RECORD_ERASED && erased_first_hash(content) != NULL) {
        content = bytes_of(erased_first_hash(content), SHA256_SIZE);
    } else if (is_entry && entry_has_parts(content)) {
        sha256_of(content, hash);
        content = bytes_of(hash, sizeof hash);
    }
    uint64_t digest = fnv(0xcbf29ce484222325U, &kind, sizeof kind);
    return (struct sim_entry){.term = record->term,
        .digest = fnv(digest, content.data, content.size),
        .command = is_entry};
}

static bool equal(struct sim_entry a, struct sim_entry b)
{
    return a.term == b.term && a.digest == b.digest;
}

static bool holds(const struct sim_log *log, uint64_t index, struct sim_entry entry)
{
    return index <= log->last && equal(sim_log_at(log, index), entry);
}

/* What the node has at index. The disk may have damaged it since. False: there is nothing. */
static bool own_entry(
    struct sim_node *node, uint64_t index, struct log_reader *reader, struct sim_entry *entry)
{
    struct record record;
    if (sim_is_damaged(node, index, index)) {
        *entry = sim_log_at(&node->disk, index);
        return true;
    }
    bool found = sim_entry_at(node, index, reader, &record);
    if (found) {
        *entry = sim_entry_of(&record);
    }
    return found;
}

/* ---- the disk ---- */

void sim_check_write(struct sim_node *node, const struct driver_write *write)
{
    struct sim *sim = node->sim;
    uint64_t from = write->change.truncate_from;
    /* An entry that was not reported was not acknowledged. Others may have committed it without
     * this node.
     */
    if (from > 0 && from <= node->reported && from <= sim->committed.last &&
        equal(sim_log_at(&node->disk, from), sim_log_at(&sim->committed, from))) {
        sim_violation(
            sim, "node %" PRIu64 " truncates %" PRIu64 ", which is committed", node->id, from);
    }
    if (write->change.count > 0 && write->change.records[0].index != write->first) {
        sim_violation(sim, "node %" PRIu64 " writes from %" PRIu64 " and says %" PRIu64, node->id,
            write->change.records[0].index, write->first);
    }
    if (write->change.committed > sim->committed.last) {
        sim_violation(sim, "node %" PRIu64 " notes %" PRIu64 " as committed, and it is not",
            node->id, write->change.committed);
    }
}

void sim_check_saved(struct sim_node *node, uint64_t term, uint64_t vote)
{
    if (term < node->promised_term ||
        (term == node->promised_term && node->promised_vote != 0 && vote != node->promised_vote)) {
        sim_violation(node->sim, "node %" PRIu64 " breaks its promise of term %" PRIu64, node->id,
            node->promised_term);
    }
    node->promised_term = term;
    node->promised_vote = vote;
}

/* A restart must find the newest term and vote that were reported as saved, or newer ones, and all
 * flushed entries. */
void sim_check_started(struct sim_node *node)
{
    struct sim *sim = node->sim;
    const struct state *state = &node->state;
    if (state->term < node->promised_term ||
        (state->term == node->promised_term && node->promised_vote != 0 &&
            state->vote != node->promised_vote)) {
        sim_violation(sim, "node %" PRIu64 " has lost its promise of term %" PRIu64, node->id,
            node->promised_term);
    }
    node->promised_term = state->term;
    node->promised_vote = state->vote;

    struct log_reader reader;
    log_reader_open(&reader, &node->log);
    node->bounds = log_bounds(&reader);
    struct record last;
    bool whole = node->bounds.last_index == node->disk.last;
    if (whole && node->disk.last > 0) {
        whole = log_read(&reader, node->disk.last, &last) &&
            equal(sim_entry_of(&last), sim_log_at(&node->disk, node->disk.last));
    }
    if (!whole) {
        sim_violation(
            sim, "the log of node %" PRIu64 " does not end at %" PRIu64, node->id, node->disk.last);
    }
    (void)log_reader_close(&reader);
    uint64_t committed = node->bounds.committed;
    if (sim->committed.last > 0 && committed > 0 &&
        (committed > sim->committed.last || committed > node->disk.last ||
            !equal(sim_log_at(&node->disk, committed), sim_log_at(&sim->committed, committed)))) {
        sim_violation(
            sim, "the bounds of node %" PRIu64 " run ahead: %" PRIu64, node->id, committed);
    }
    node->reported = node->disk.last;
    node->checked = 0;
    node->led_term = 0;
}

/* ---- messages ---- */

static void check_promised(struct sim_node *node, uint64_t term)
{
    if (term > node->promised_term) {
        sim_violation(node->sim, "node %" PRIu64 " speaks of term %" PRIu64 " before it is on disk",
            node->id, term);
    }
}

/* An acknowledged entry must be on disk, and equal the leader's. */
static void check_answer(
    struct sim_node *node, uint64_t to, const Zhurnal__Peer__V1__AppendEntriesResult *result)
{
    struct sim_node *leader = sim_node(node->sim, to);
    uint64_t index = result->last_log_index;
    bool says = !result->stale && result->rejected == 0 && result->term == node->promised_term;
    if (!says || index == 0) {
        return;
    }
    if (index > node->disk.last) {
        sim_violation(node->sim,
            "node %" PRIu64 " acknowledges %" PRIu64 " with %" PRIu64 " on disk", node->id, index,
            node->disk.last);
        return;
    }
    if (!leader->up || driver_status(leader->driver).role != DRIVER_LEADER ||
        driver_status(leader->driver).term != result->term) {
        return;
    }
    struct log_reader reader = {0};
    struct sim_entry entry;
    if (!own_entry(leader, index, &reader, &entry) || !holds(&node->disk, index, entry)) {
        sim_violation(node->sim,
            "node %" PRIu64 " acknowledges %" PRIu64 ", and has another one on disk", node->id,
            index);
    }
    (void)log_reader_close(&reader);
}

/* Two leaders that change the same membership may each find a majority without the other. So a
 * leader first commits an entry of its term, which shows it all earlier changes. Without the guard
 * a test looks at what comes of it. */
static void check_change(struct sim_node *node, uint64_t term)
{
    const struct sim_log *committed = &node->sim->committed;
    bool guarded = node->sim->options.guards_off == 0;
    if (guarded && committed->last > 0 && sim_log_at(committed, committed->last).term < term) {
        sim_violation(node->sim,
            "node %" PRIu64 " changes the membership before an entry of its term %" PRIu64
            " is committed",
            node->id, term);
    }
}

/* A leader must send the entries of its log. */
static void check_append(struct sim_node *node, const Zhurnal__Peer__V1__AppendEntries *append)
{
    struct log_reader reader = {0};
    for (size_t i = 0; i < append->n_records; i++) {
        const Zhurnal__Peer__V1__Record *sent = append->records[i];
        const struct record record = {.index = append->prev_log_index + 1 + i,
            .term = sent->term,
            .kind = (enum record_kind)sent->kind,
            .payload = bytes_of(sent->payload.data, sent->payload.len)};
        struct sim_entry own;
        if (!own_entry(node, record.index, &reader, &own) || !equal(sim_entry_of(&record), own)) {
            sim_violation(node->sim, "node %" PRIu64 " sends %" PRIu64 ", and has another one",
                node->id, record.index);
        }
        if (record.kind == RECORD_MEMBERSHIP && record.term == append->term) {
            check_change(node, append->term);
        }
    }
    (void)log_reader_close(&reader);
}

static void check_vote(struct sim_node *node, uint64_t term, uint64_t candidate)
{
    check_promised(node, term);
    if (term == node->promised_term && node->promised_vote != candidate) {
        sim_violation(node->sim, "node %" PRIu64 " gives a vote that is not on disk", node->id);
    }
}

void sim_check_sent(struct sim_node *node, uint64_t to, const Zhurnal__Peer__V1__Frame *frame)
{
    switch (frame->message_case) {
    case ZHURNAL__PEER__V1__FRAME__MESSAGE_APPEND_ENTRIES:
        check_promised(node, frame->append_entries->term);
        check_append(node, frame->append_entries);
        break;
    case ZHURNAL__PEER__V1__FRAME__MESSAGE_APPEND_ENTRIES_RESULT:
        check_promised(node, frame->append_entries_result->term);
        check_answer(node, to, frame->append_entries_result);
        break;
    case ZHURNAL__PEER__V1__FRAME__MESSAGE_REQUEST_VOTE:
        if (!frame->request_vote->pre_vote) {
            check_vote(node, frame->request_vote->term, node->id);
        }
        break;
    case ZHURNAL__PEER__V1__FRAME__MESSAGE_REQUEST_VOTE_RESULT:
        if (!frame->request_vote_result->pre_vote && frame->request_vote_result->vote_granted) {
            check_vote(node, frame->request_vote_result->term, to);
        }
        break;
    case ZHURNAL__PEER__V1__FRAME__MESSAGE_INSTALL_SNAPSHOT:
        check_promised(node, frame->install_snapshot->term);
        break;
    case ZHURNAL__PEER__V1__FRAME__MESSAGE_TIMEOUT_NOW:
        check_promised(node, frame->timeout_now->term);
        break;
    case ZHURNAL__PEER__V1__FRAME__MESSAGE__NOT_SET:
    case _ZHURNAL__PEER__V1__FRAME__MESSAGE__CASE_IS_INT_SIZE:
        break;
    }
}

/* ---- leaders and what they commit ---- */

static void check_leader(struct sim_node *node, const struct driver_status *status)
{
    struct sim *sim = node->sim;
    if (status->role != DRIVER_LEADER) {
        return;
    }
    if (status->term >= sim->leaders_capacity) {
        size_t capacity = 2 * (size_t)status->term + 1024;
        sim->leaders = realloc(sim->leaders, capacity * sizeof *sim->leaders);
        assert(sim->leaders != NULL);
        memset(sim->leaders + sim->leaders_capacity, 0,
            (capacity - sim->leaders_capacity) * sizeof *sim->leaders);
        sim->leaders_capacity = capacity;
    }
    uint64_t *leader = &sim->leaders[status->term];
    sim->count.elections += *leader == 0;
    if (*leader != 0 && *leader != node->id) {
        sim_violation(sim, "nodes %" PRIu64 " and %" PRIu64 " lead term %" PRIu64, *leader,
            node->id, status->term);
    }
    *leader = node->id;
    node->led_term = status->term;
}

/* Counted by the membership of the leader. */
static bool majority_holds(const struct sim_node *leader, uint64_t index, struct sim_entry entry)
{
    struct driver_member members[DRIVER_MEMBERS_MAX];
    unsigned count = driver_members(leader->driver, members);
    unsigned voters = 0;
    unsigned copies = 0;
    for (unsigned i = 0; i < count; i++) {
        if (!members[i].voter) {
            continue;
        }
        const struct sim_node *node = &leader->sim->nodes[members[i].node - 1];
        voters++;
        /* What a node acknowledged and lost since, it gets back before it takes part. */
        copies += node->lost || holds(&node->disk, index, entry);
    }
    return copies > voters / 2;
}

static void check_commit(struct sim_node *node, const struct driver_status *status, uint64_t index,
    struct sim_entry entry)
{
    struct sim *sim = node->sim;
    if (index <= sim->committed.last) {
        if (!holds(&sim->committed, index, entry)) {
            sim_violation(sim,
                "node %" PRIu64 " commits %" PRIu64 " of term %" PRIu64
                ", another was committed there, of term %" PRIu64,
                node->id, index, entry.term, sim_log_at(&sim->committed, index).term);
        }
        return;
    }
    /* A leader that is no voter any more steps down in the step that commits this. */
    bool leads = status->role == DRIVER_LEADER || node->led_term == status->term;
    if (index > 1 && !leads) {
        sim_violation(
            sim, "node %" PRIu64 " commits %" PRIu64 " before any leader", node->id, index);
    } else if (!majority_holds(node, index, entry)) {
        sim_violation(sim, "node %" PRIu64 " commits %" PRIu64 ", which no majority has on disk",
            node->id, index);
    }
    entry.committed_us = sim_true_us(sim);
    sim_log_set(&sim->committed, index, entry);
}

/* Copies of an entry of an older term prove nothing: another leader may still replace it. So what a
 * leader commits ends with an entry of its own term, unless it is the only one that votes. */
static void check_newest_term(
    struct sim_node *node, const struct driver_status *status, uint64_t committed)
{
    struct driver_member members[DRIVER_MEMBERS_MAX];
    unsigned count = driver_members(node->driver, members);
    unsigned voters = 0;
    for (unsigned i = 0; i < count; i++) {
        voters += members[i].voter;
    }
    uint64_t term = sim_log_at(&node->sim->committed, committed).term;
    if (status->role == DRIVER_LEADER && voters > 1 && term != status->term) {
        sim_violation(node->sim,
            "node %" PRIu64 " leads term %" PRIu64 " and commits %" PRIu64 " of term %" PRIu64,
            node->id, status->term, committed, term);
    }
}

static void check_committed(struct sim_node *node, const struct driver_status *status)
{
    /* While the node installs a snapshot, its log is known to be committed as far as it was
     * fetched. */
    uint64_t present = status->install_to > 0 ? status->stored_index : status->commit_index;
    if (present > status->last_index) {
        sim_violation(node->sim, "node %" PRIu64 " commits %" PRIu64 ", its log ends at %" PRIu64,
            node->id, present, status->last_index);
        return;
    }
    struct log_reader reader = {0};
    uint64_t known = node->sim->committed.last;
    while (node->checked < present) {
        struct record record = {0};
        uint64_t index = node->checked + 1;
        if (sim_is_damaged(node, index, index)) {
            check_commit(node, status, index, sim_log_at(&node->disk, index));
            node->checked = index;
            continue;
        }
        if (!sim_entry_at(node, index, &reader, &record)) {
            sim_violation(
                node->sim, "node %" PRIu64 " commits %" PRIu64 ", and has it not", node->id, index);
            break;
        }
        bool newest = index > node->sim->committed.last;
        check_commit(node, status, index, sim_entry_of(&record));
        if (newest && record.kind == RECORD_MEMBERSHIP) {
            sim_note_members(node->sim, record.payload);
        }
        node->checked = index;
    }
    (void)log_reader_close(&reader);
    if (node->sim->committed.last > known && known > 0) {
        check_newest_term(node, status, node->sim->committed.last);
    }
}

void sim_check_node(struct sim_node *node)
{
    const struct driver_status status = driver_status(node->driver);
    if (status.loss != 0) {
        return; /* What it copies is not committed yet. It is checked after the restart. */
    }
    check_leader(node, &status);
    check_committed(node, &status);
    if (status.term > node->promised_term) {
        sim_violation(node->sim, "node %" PRIu64 " is in term %" PRIu64 " before it is on disk",
            node->id, status.term);
    }
    if (status.applicable > node->disk.last || status.marker > node->bounds.committed ||
        status.applicable > node->checked) {
        sim_violation(node->sim,
            "node %" PRIu64 ": applicable %" PRIu64 ", marker %" PRIu64 "; on disk %" PRIu64
            ", marker %" PRIu64,
            node->id, status.applicable, status.marker, node->disk.last, node->bounds.committed);
    }
}

/* ---- clients ---- */

void sim_check_acknowledged(struct sim_node *node, const struct sim_pending *pending)
{
    struct sim *sim = node->sim;
    const struct sim_entry entry = {.term = pending->term, .digest = pending->digest};
    if (!holds(&sim->committed, pending->index, entry)) {
        sim_violation(sim, "node %" PRIu64 " acknowledges %" PRIu64 ", and another one is there",
            node->id, pending->index);
    } else if (!majority_holds(node, pending->index, entry)) {
        sim_violation(sim, "node %" PRIu64 " acknowledges %" PRIu64 " without a majority", node->id,
            pending->index);
    }
    if (sim->ack_count == sim->ack_capacity) {
        sim->ack_capacity = sim->ack_capacity > 0 ? 2 * sim->ack_capacity : 1024;
        sim->acks = realloc(sim->acks, sim->ack_capacity * sizeof *sim->acks);
        assert(sim->acks != NULL);
    }
    sim->acks[sim->ack_count++] =
        (struct sim_ack){.index = pending->index, .digest = pending->digest};
    sim->count.acknowledged++;
}

void sim_acknowledge(struct sim_node *node, uint64_t index)
{
    struct sim *sim = node->sim;
    if (index == 0 || index > sim->committed.last) {
        sim_violation(sim, "node %" PRIu64 " acknowledges %" PRIu64 ", which is not committed",
            node->id, index);
        return;
    }
    const struct sim_entry entry = sim_log_at(&sim->committed, index);
    sim_check_acknowledged(
        node, &(struct sim_pending){.index = index, .term = entry.term, .digest = entry.digest});
}

/* ---- at the end ---- */

static int by_digest(const void *a, const void *b)
{
    const uint64_t *x = a;
    const uint64_t *y = b;
    return (*x > *y) - (*x < *y);
}

/* All clients' payloads are different, so if one is there twice, it was written twice. */
static void check_once(struct sim *sim)
{
    const struct sim_log *log = &sim->committed;
    uint64_t *digests = malloc((log->last + 1) * sizeof *digests);
    assert(digests != NULL);
    size_t n = 0;
    for (uint64_t i = 1; i <= log->last; i++) {
        if (sim_log_at(log, i).command) {
            digests[n++] = sim_log_at(log, i).digest;
        }
    }
    qsort(digests, n, sizeof *digests, by_digest);
    for (size_t i = 1; i < n; i++) {
        if (digests[i] == digests[i - 1]) {
            sim_violation(sim, "a write is in the log twice");
        }
    }
    free(digests);
}

static void check_disk(struct sim_node *node)
{
    struct sim *sim = node->sim;
    struct log_reader reader;
    log_reader_open(&reader, &node->log);
    for (uint64_t i = 1; i <= sim->committed.last; i++) {
        struct record record;
        if (!log_read(&reader, i, &record) || !holds(&sim->committed, i, sim_entry_of(&record))) {
            sim_violation(
                sim, "node %" PRIu64 " does not hold %" PRIu64 " at the end", node->id, i);
            break;
        }
    }
    (void)log_reader_close(&reader);
}

void sim_check_end(struct sim *sim)
{
    for (unsigned i = 0; i < sim->options.nodes; i++) {
        if (sim_has_all(sim, i)) {
            check_disk(&sim->nodes[i]);
        }
    }
    for (size_t i = 0; i < sim->ack_count; i++) {
        const struct sim_ack *ack = &sim->acks[i];
        if (ack->index > sim->committed.last ||
            sim_log_at(&sim->committed, ack->index).digest != ack->digest) {
            sim_violation(sim, "an acknowledged write is lost at %" PRIu64, ack->index);
        }
    }
    if (sim->app->write == NULL) {
        check_once(sim); /* Clients of groups may repeat a write. */
    }
    if (sim->app->check != NULL) {
        sim->app->check(sim->app->arg, sim);
    }
}
