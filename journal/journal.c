#include "journal/journal.h"

#include "journal/entry/leaf.h"
#include "journal/evolve.h"
#include "journal/facts/clock_resets.h"
#include "journal/facts/entries.h"
#include "journal/facts/epochs.h"
#include "journal/facts/row_prefetch.h"
#include "journal/facts/setting_entries.h"
#include "journal/rules/lessons.h"
#include "journal/rules/means.h"
#include "journal/rules/validator.h"
#include "journal/verdicts.h"
#include "proto/codec/wire.h"
#include "proto/proof/tree_leaf.h"
#include "storage/bad_page.h"

#include <assert.h>

enum {
    TABLES = JOURNAL_SUMMED + 1,
    VERDICTS_PART_BITS = 16,
    MEMBERSHIP_EPOCH = 2, /* Fields of zhurnal.peer.v1.Membership. */
    MEMBERSHIP_LEVEL = 6,
    MEMBERSHIP_CERTAIN_INDEX = 8,
    VERDICT_ROOM = 1 << 20, /* Bytes of an entry's arena that are reserved for its verdict. */
    ROWS_KEPT = 2 << 20,    /* Bytes of rows that stay in memory for the next entries. */
};

static_assert(
    TABLES + 1 <= ENV_TABLES_KEPT, "each table keeps its cursors, behind that of views.c");

/* ---- rows that stay in memory ---- */

/* Drops the cached rows if they are stale. The caller may have aborted the transaction that they
 * come from, and then the table is at another index than they are. */
static void check_rows(struct journal *journal, uint64_t index)
{
    bool are_current = index != 0 && journal->rows_index == index;
    if (!are_current) {
        row_cache_forget(&journal->row_cache);
        schools_forget(&journal->schools);
    }
    if (!are_current || journal->rows_arena.held > ROWS_KEPT) {
        arena_reset(&journal->rows_arena);
        facts_init_validator(
            &journal->rows, journal->facts, &journal->rows_arena, &journal->row_cache);
    }
}

/* ---- opening ---- */

static uint64_t last_txn(struct journal *journal)
{
    struct txn txn;
    txn_begin_read(&txn, &journal->views.env);
    uint64_t number = txn_number(&txn);
    txn_abort(&txn);
    return number;
}

/* Fails a transaction that sees less than this process has committed. One LMDB page lists all
 * tables. If it is stale, the tables and their sums are stale together, so no sum shows that. */
static void guard(void *arg, struct txn *txn, uint64_t committed)
{
    struct journal *journal = arg;
    for (size_t i = 0; txn->writes && i < JOURNAL_SUMMED; i++) {
        sums_begin(&journal->sums[i]);
    }
    if (journal_is_damaged(journal) || journal_progress(txn, journal).index < committed) {
        checked_fail(txn, journal->state);
    }
}

static int open_tables(struct journal *journal, struct error *err)
{
    const struct {
        const char *name;
        struct checked_table *table;
        unsigned shift;
        bool only_grows;
    } tables[TABLES] = {
        /* Tables are scanned for damage in this order. The first ones are needed first, because the
         * event loop reads them for each write. */
        {"state", &journal->state, 0, false},
        {"entries", &journal->entries, 0, true},
        {"verdicts", &journal->verdicts, VERDICTS_PART_BITS, true},
        {"schools", &journal->schools.table, SUMS_ONE_PART, false},
        {"facts", &journal->facts, 0, false},
        {"tree", &journal->tree, 0, true},
    };
    int status = STATUS_OK;
    for (size_t i = 0; status == STATUS_OK && i < TABLES; i++) {
        status = checked_open(
            tables[i].table, &journal->views.env, tables[i].name, &journal->damaged, err);
    }
    for (size_t i = 0; i < JOURNAL_SUMMED; i++) {
        journal->sums[i] = (struct sums){.name = tables[i + 1].name,
            .rows = *tables[i + 1].table,
            .state = journal->state,
            .number = (uint8_t)i,
            .shift = tables[i + 1].shift,
            .only_grows = tables[i + 1].only_grows};
        tables[i + 1].table->sums = &journal->sums[i];
    }
    journal->views.env.guard = guard;
    journal->views.env.guard_arg = journal;
    journal->cache = status == STATUS_OK ? cache_create(last_txn(journal)) : NULL;
    journal->facts.cache = journal->cache;
    return status;
}

static int open_views(struct journal *journal, const char *path,
    const struct journal_options *options, uint64_t *index, struct error *err)
{
    const struct views_options views = {.map_size = options->map_size,
        .schema = JOURNAL_SCHEMA,
        .tables_max = TABLES,
        .boot_id = options->boot_id};
    journal->damaged = false;
    int status = views_open(&journal->views, path, &views, index, err);
    if (status != STATUS_OK) {
        return status;
    }
    status = open_tables(journal, err);
    if (status != STATUS_OK) {
        views_close(&journal->views, true);
    }
    return status;
}

/* Whether the journal's stored index equals that of the views. Nothing is scanned for damage. */
static bool resume_at(struct journal *journal, uint64_t index)
{
    struct txn txn;
    txn_begin_read(&txn, &journal->views.env);
    uint64_t applied = journal_progress(&txn, journal).index;
    for (size_t i = 0; index > 0 && i < JOURNAL_SUMMED; i++) {
        sums_open(&txn, &journal->sums[i]);
    }
    atomic_store(&journal->views.env.progress, index);
    int status = txn.status;
    txn_abort(&txn);
    return status == STATUS_OK && applied == index;
}

int journal_open(struct journal *journal, const char *path, uint32_t group,
    const struct journal_options *options, uint64_t *index, struct error *err)
{
    *journal = (struct journal){.group = group};
    arena_init(&journal->rows_arena, SIZE_MAX);
    row_cache_init(&journal->row_cache);
    const char *blamed = bad_page_blame(path);
    int status = open_views(journal, path, options, index, err);
    if (status == STATUS_OK && !resume_at(journal, *index)) {
        journal_close(journal, true);
        status = STATUS_CORRUPT;
    }
    if (status == STATUS_CORRUPT) { /* The views were closed as broken. */
        status = open_views(journal, path, options, index, err);
        journal->views.why_dropped = "they were damaged";
    }
    (void)bad_page_blame(blamed);
    if (status == STATUS_OK &&
        levels_init(&journal->levels, &zhurnal__v1__draft__descriptor, levels_messages) !=
            STATUS_OK) {
        journal_close(journal, false);
        status = error_no_memory(err);
    }
    return status;
}

bool journal_is_damaged(const struct journal *journal)
{
    return atomic_load(&journal->damaged);
}

void journal_distrust(struct journal *journal)
{
    views_distrust(&journal->views);
}

void journal_close(struct journal *journal, bool broken)
{
    arena_reset(&journal->rows_arena);
    row_cache_deinit(&journal->row_cache);
    levels_deinit(&journal->levels);
    for (size_t i = 0; i < JOURNAL_SUMMED; i++) {
        sums_close(&journal->sums[i]);
    }
    views_close(&journal->views, broken || journal_is_damaged(journal));
    cache_destroy(journal->cache);
    journal->cache = NULL;
}

/* ---- applying ---- */

struct application {
    struct txn *txn;
    struct journal *journal;
    const struct record *record;
    struct arena *arena;
    struct journal_progress state;
    struct verdicts_draft draft;
    uint8_t payload_hash[SHA256_SIZE];
    struct tree_head head;
};

static struct decide_state state_for(struct txn *txn, struct journal *journal, uint32_t level,
    const Zhurnal__V1__Draft *draft, const uint8_t draft_hash[SHA256_SIZE])
{
    struct decide_state state = {.level = level};
    uint8_t hash[SHA256_SIZE];
    state.same_draft =
        journal_find(txn, journal, draft->school, draft->entry_id.data, &state.first_index, hash) &&
        memcmp(hash, draft_hash, SHA256_SIZE) == 0;
    return state;
}

/* The event that this one corrects, voids, answers or has read; NULL: none. */
static const Zhurnal__V1__EventRef *named_by(const Zhurnal__V1__Event *event)
{
    const struct event_row *row = event_table_find((uint32_t)event->kind_case);
    const Zhurnal__V1__EventRef *ref = row->refers_to != NULL ? row->refers_to(event) : NULL;
    /* A CommentAdded may answer an event or correct one. Other kinds never have that choice. */
    const bool may_correct =
        row->refers_to == NULL || event->kind_case == ZHURNAL__V1__EVENT__KIND_COMMENT_ADDED;
    return ref == NULL && may_correct ? event->replaces : ref;
}

static const struct fact *find_named(void *evolution, const Zhurnal__V1__EventRef *ref)
{
    return evolve_target(evolution, ref);
}

/* Validates the events one after the other, each with those before it in force. False: refused. */
static bool validate_events(
    const struct journal *journal, struct evolution *e, struct verdict *verdict)
{
    const Zhurnal__V1__Draft *draft = e->entry->draft;
    struct event_verdict *events = verdict->events; /* Made by decide(). */
    struct means means = {0};
    struct lessons_found found = {0};
    struct validation j = {.facts = e->facts,
        .means = &means,
        .found = &found,
        .find = find_named,
        .find_arg = e,
        .entry = e->entry,
        .index = e->index,
        .level = e->level,
        .ranges = journal->levels.ranges[e->level],
        .verdict = verdict};
    if (e->level > 1 && !validate_entry(&j)) {
        return false;
    }
    for (size_t k = 1; k <= draft->n_events && e->txn->status == STATUS_OK; k++) {
        j.result = &events[k - 1];
        j.event = j.as_sent = draft->events[k - 1];
        const Zhurnal__V1__EventRef *named = named_by(j.event);
        if (e->level > 1 &&
            !validate_event(&j, k, named != NULL ? evolve_target(e, named) : NULL)) {
            return false;
        }
        if (!evolve_event(e, k, j.as_sent, &events[k - 1])) {
            return validator_refuse(&j, RULE_ROW_FULL);
        }
    }
    return true;
}

/* The entry needs more memory than the validator has. This is the same on every node, so it is a
 * verdict, and the transaction goes on: validating writes nothing. */
static bool refuse_too_much(struct txn *txn, struct arena *arena, struct verdict *verdict)
{
    if (txn->status != STATUS_TOO_LARGE || arena->status != STATUS_TOO_LARGE) {
        return false;
    }
    txn->status = arena->status = STATUS_OK;
    arena->limit += VERDICT_ROOM;
    verdict->outcome = VERDICT_REFUSED;
    verdict->rule = RULE_TOO_MUCH;
    verdict->event = verdict->kind = 0;
    verdict->about = verdict->first_index = 0;
    return true;
}

static struct evolve_at place_at(const struct journal *journal, uint64_t index, uint32_t level)
{
    return (struct evolve_at){
        .entries = journal->entries, .verdicts = journal->verdicts, .index = index, .level = level};
}

/* Applies a FeatureLevelRaised or a ClockReset. Such an event is always alone in its entry. */
static void turn(struct application *a, const Zhurnal__V1__Event *event)
{
    struct journal_progress *state = &a->state;
    if (event->kind_case == ZHURNAL__V1__EVENT__KIND_FEATURE_LEVEL_RAISED) {
        assert(event->feature_level_raised->level == state->level + 1);
        state->level++;
    } else if (event->kind_case == ZHURNAL__V1__EVENT__KIND_CLOCK_RESET) {
        state->clock_epoch++;
        clock_resets_add(a->txn, a->journal->facts, a->record->index, state->last_stamp_ms);
    }
}

/* Validates the events and writes what they say. False: the entry is refused. */
static bool carry_out(struct application *a, const struct entry *entry, struct verdict *verdict)
{
    struct evolution e;
    struct facts *facts = &a->journal->rows;
    const struct evolve_at at = place_at(a->journal, a->record->index, a->state.level);
    facts_next(facts, a->txn, a->arena, entry->draft->school);
    evolve_begin(&e, facts, &at, entry, a->arena);
    if (a->txn->status == STATUS_OK && validate_events(a->journal, &e, verdict)) {
        evolve_end(&e, &a->draft.places);
    }
    facts_undo(facts);
    return a->txn->status == STATUS_OK && verdict->outcome == VERDICT_ACCEPTED;
}

static void note_signed_settings(struct application *a, const Zhurnal__V1__Draft *draft)
{
    for (size_t i = 0; draft->school == 0 && i < draft->n_events && !a->journal->has_settings;
         i++) {
        if (draft->events[i]->kind_case == ZHURNAL__V1__EVENT__KIND_ORDER_RECORDED) {
            setting_entries_add(a->txn, a->journal->state, a->record->index);
            a->journal->has_settings = true;
        }
    }
}

static void validate(struct application *a, const struct entry *entry, struct verdict *verdict)
{
    const Zhurnal__V1__Draft *draft = entry->draft;
    struct row_prefetch prefetch;
    row_prefetch_slots(&prefetch, &a->journal->row_cache, draft);
    entry_hash(entry, a->draft.hash, a->payload_hash, &a->head);
    row_prefetch_rows(&prefetch);

    const struct school_row *row = schools_get(a->txn, &a->journal->schools, draft->school);
    memcpy(a->journal->entry_id, draft->entry_id.data, ENTRY_ID_SIZE);
    verdict->school = draft->school;
    verdict->school_index = row->tree.size + 1;
    memcpy(verdict->school_chain, row->chain, SHA256_SIZE);

    struct decide_state state = state_for(a->txn, a->journal, a->state.level, draft, a->draft.hash);
    state.is_plain = entry->is_plain;
    a->state.last_stamp_ms = entry->recorded_at_ms;
    if (state.first_index == 0) {
        entries_add(
            a->txn, a->journal->entries, draft->school, draft->entry_id.data, a->record->index);
    }
    txn_fail(a->txn, decide(&state, entry->slice, draft, entry->principal, a->arena, verdict));
    if (verdict->outcome == VERDICT_ACCEPTED && carry_out(a, entry, verdict)) {
        turn(a, draft->events[0]);
        note_signed_settings(a, draft);
        return;
    }
    (void)refuse_too_much(a->txn, a->arena, verdict);
    verdict->events = NULL;
    verdict->count = 0;
}

/* A payload that does not decode has no school and no entry id. So it is counted in no school, and
 * no id is marked as used. */
static void apply_command(struct application *a, struct verdict *verdict)
{
    struct entry entry;
    a->arena->limit = JOURNAL_ARENA_LIMIT - VERDICT_ROOM;
    int status = entry_decode_as(
        &a->journal->levels.at[a->state.level], a->record->payload, a->arena, &entry);
    if (status == STATUS_NO_MEMORY) {
        txn_fail(a->txn, STATUS_NO_MEMORY);
    } else if (status != STATUS_OK || submission_check_draft(entry.draft, NULL) != STATUS_OK) {
        verdict->outcome = VERDICT_REFUSED;
        verdict->rule = RULE_UNDECODABLE;
        sha256_of(a->record->payload, a->payload_hash);
        memset(a->journal->entry_id, 0, ENTRY_ID_SIZE);
    } else {
        validate(a, &entry, verdict);
    }
    a->arena->limit = JOURNAL_ARENA_LIMIT;
    verdicts_add(a->txn, a->journal->verdicts, a->record->index, verdict, &a->draft, a->arena);
}

/* The record at index 1 has the feature level at which the log begins. Older logs do not have this
 * field, and began at level 1. */
static uint32_t first_level(const struct record *record)
{
    uint64_t level = wire_scalar(record->payload, MEMBERSHIP_LEVEL, 0);
    return level == 0 ? 1 : level < UINT32_MAX ? (uint32_t)level : UINT32_MAX;
}

/* Notes a new epoch, which a restore begins. The index up to which the log is certain is read only
 * when the epoch changes, because older releases copy it into later memberships too. */
static void follow_epoch(struct application *a)
{
    const struct record *record = a->record;
    uint64_t epoch = wire_scalar(record->payload, MEMBERSHIP_EPOCH, a->state.epoch);
    if (epoch == a->state.epoch) {
        return;
    }
    if (a->state.epoch != 0) {
        epochs_end(a->txn, a->journal->state, a->state.epoch, record->index,
            wire_scalar(record->payload, MEMBERSHIP_CERTAIN_INDEX, 0));
    }
    a->state.epoch = epoch;
    a->state.epoch_index = record->index;
}

/* Adds the entry to its school's Merkle tree. Most entries have no personal text. For them the tree
 * uses the log's `leaf`, so they are not hashed again. */
static void add_to_school(struct application *a, const struct verdict *verdict,
    const uint8_t hash[SHA256_SIZE], const uint8_t leaf[SHA256_SIZE])
{
    struct journal *journal = a->journal;
    struct school_row *row = schools_get(a->txn, &journal->schools, verdict->school);
    const struct tree tree = {
        .txn = a->txn, .table = journal->tree, .school = verdict->school, .tail = &row->tree};
    const struct tree_entry entry = {.group = journal->group,
        .index = a->record->index,
        .payload = a->record->payload,
        .verdict_hash = hash};
    uint8_t bare_leaf[SHA256_SIZE];
    bool is_bare = tree_leaf_is_bare(entry.payload);
    if (!is_bare) {
        tree_leaf_after(&a->head, &entry, bare_leaf);
    }
    tree_add(&tree, entry.index, is_bare ? leaf : bare_leaf);
    memcpy(row->chain, leaf, SHA256_SIZE);
    row->is_changed = true;
    assert(row->tree.size == verdict->school_index || a->txn->status != STATUS_OK);
}

static bool is_known(const struct journal_progress *state, const struct record *record)
{
    return state->level <= JOURNAL_LEVEL_MAX && record->kind >= RECORD_COMMAND &&
        record->kind <= RECORD_ERASED;
}

void journal_begin(struct txn *txn, struct journal *journal)
{
    views_begin_write(txn, &journal->views);
    journal->now = journal_progress(txn, journal);
    /* Needed here too: the transaction may commit without applying any record. */
    check_rows(journal, journal->now.index);
}

int journal_commit(struct txn *txn, struct journal *journal)
{
    schools_write(txn, &journal->schools);
    for (size_t i = 0; i < JOURNAL_SUMMED; i++) {
        sums_write(txn, &journal->sums[i]);
    }
    progress_put(txn, journal->state, &journal->now);
    if (journal_is_damaged(
            journal)) { /* Another thread has found damage: these verdicts may be wrong. */
        checked_fail(txn, journal->state);
    }
    if (views_commit(txn, &journal->views, journal->now.index) == STATUS_OK) {
        atomic_store(&journal->views.env.progress, journal->now.index);
    }
    return txn->status;
}

int journal_apply(struct txn *txn, struct journal *journal, const struct record *record,
    struct arena *arena, struct verdict *verdict)
{
    assert(arena->limit == JOURNAL_ARENA_LIMIT && arena->used == 0);

    *verdict = (struct verdict){0};
    journal->has_settings = false;
    struct application a = {
        .txn = txn, .journal = journal, .record = record, .arena = arena, .state = journal->now};
    if (txn->status != STATUS_OK) {
        return txn->status;
    }
    assert(record->index == a.state.index + 1);
    if (record->index == 1 && record->kind == RECORD_MEMBERSHIP) {
        a.state.level = first_level(record);
    }
    if (!is_known(&a.state, record)) {
        return STATUS_UNIMPLEMENTED;
    }
    check_rows(journal, a.state.index);
    uint8_t hash[SHA256_SIZE];
    uint8_t leaf[SHA256_SIZE];
    if (record_is_entry(record->kind)) {
        apply_command(&a, verdict);
        verdict_hash(verdict, hash);
    } else {
        sha256_of(record->payload, a.payload_hash);
        sha256_of(bytes_of("", 0), hash);
    }
    if (record->kind == RECORD_MEMBERSHIP) {
        follow_epoch(&a);
    }
    leaf_of_hashes(journal->group, record, a.payload_hash, hash, leaf);
    digest_extend(a.state.digest, leaf);
    if (verdict->school_index != 0) {
        add_to_school(&a, verdict, hash, leaf);
    }
    a.state.index = record->index;
    journal->now = a.state;
    journal->rows_index = txn->status == STATUS_OK ? record->index : 0;
    return txn->status;
}

/* ---- asking ---- */

struct journal_progress journal_progress(struct txn *txn, struct journal *journal)
{
    return progress_get(txn, journal->state);
}

bool journal_find(struct txn *txn, struct journal *journal, uint64_t school,
    const uint8_t entry_id[ENTRY_ID_SIZE], uint64_t *index, uint8_t draft_hash[SHA256_SIZE])
{
    struct verdicts_draft draft;
    *index = entries_find(txn, journal->entries, school, entry_id);
    if (*index == 0 || !verdicts_get_draft(txn, journal->verdicts, *index, &draft)) {
        return false;
    }
    memcpy(draft_hash, draft.hash, SHA256_SIZE);
    return true;
}

bool journal_verdict(struct txn *txn, struct journal *journal, uint64_t index, struct arena *arena,
    struct verdict *verdict)
{
    return verdicts_get(txn, journal->verdicts, index, arena, verdict);
}

bool journal_node(
    struct txn *txn, struct journal *journal, uint64_t node, uint8_t directory[UUID_SIZE])
{
    struct arena arena;
    struct facts facts;
    arena_init(&arena, JOURNAL_ARENA_LIMIT);
    facts_init(&facts, txn, journal->facts, &arena, 0);
    const struct fact_list list = facts_with_history(&facts, ROW_NODE, node, 0);
    uint64_t epoch_index = journal_progress(txn, journal).epoch_index;
    size_t first = 0; /* The node's first NodeAdded in the present epoch counts. */
    while (first < list.count && list.at[first].index < epoch_index) {
        first++;
    }
    bool found = first < list.count;
    if (found) {
        memcpy(directory, list.at[first].node.directory, UUID_SIZE);
    }
    arena_reset(&arena);
    return found;
}

/* The key of each row of facts begins with its school, so one search finds the next school. */
bool journal_next_school(struct txn *txn, struct journal *journal, uint64_t *school)
{
    struct checked_walk walk;
    struct bytes key, value;
    uint8_t from[sizeof *school];
    if (*school == UINT64_MAX) {
        return false;
    }
    put_u64_be(from, *school + 1);
    checked_walk_begin(&walk, txn, journal->facts, bytes_of(from, 0));
    checked_walk_seek(&walk, bytes_of(from, sizeof from));
    bool is_found = checked_walk_next(&walk, &key, &value) && key.size >= sizeof from;
    if (is_found) {
        *school = get_u64_be(key.data);
    }
    checked_walk_close(&walk);
    return is_found;
}

bool journal_has_school(struct txn *txn, struct journal *journal)
{
    struct arena arena;
    struct facts facts;
    bool is_found = false;
    arena_init(&arena, JOURNAL_ARENA_LIMIT);
    for (uint64_t id = 0; !is_found && journal_next_school(txn, journal, &id);) {
        facts_init(&facts, txn, journal->facts, &arena, id);
        is_found = facts_with_history(&facts, ROW_SCHOOL, 0, 0).count > 0;
        arena_reset(&arena);
    }
    return is_found;
}

static int check(struct txn *txn, struct journal *journal, const struct entry *entry,
    uint32_t level, struct arena *arena, struct verdict *verdict)
{
    uint8_t hash[SHA256_SIZE];
    entry_hash_draft(entry->slice, hash);
    struct decide_state state = state_for(txn, journal, level, entry->draft, hash);
    if (txn->status != STATUS_OK) {
        return txn->status;
    }
    txn_fail(txn, decide(&state, entry->slice, entry->draft, entry->principal, arena, verdict));
    if (refuse_too_much(txn, arena, verdict) || verdict->outcome != VERDICT_ACCEPTED) {
        return txn->status;
    }
    struct evolution e;
    struct facts facts;
    const struct evolve_at at = place_at(journal, journal_progress(txn, journal).index + 1, level);
    facts_init(&facts, txn, journal->facts, arena, entry->draft->school);
    evolve_begin(&e, &facts, &at, entry, arena);
    bool accepted = validate_events(journal, &e, verdict);
    if (refuse_too_much(txn, arena, verdict) || !accepted) {
        verdict->events = NULL;
        verdict->count = 0;
    }
    return txn->status;
}

int journal_check(struct txn *txn, struct journal *journal, const struct submission *submission,
    const struct journal_check *as, struct arena *arena, struct verdict *verdict)
{
    *verdict = (struct verdict){.school = submission->draft->school};
    uint32_t level = journal_progress(txn, journal).level;
    if (txn->status == STATUS_OK && level > JOURNAL_LEVEL_MAX) {
        return STATUS_UNIMPLEMENTED;
    }
    if (txn->status != STATUS_OK) {
        return txn->status;
    }
    /* Decode the draft again as this feature level knows it, which may be with fewer fields. */
    struct arena decoded;
    struct entry entry = {.payload = submission->slice,
        .slice = submission->slice,
        .principal = as->principal,
        .recorded_at_ms = as->recorded_at_ms};
    arena_init(&decoded, JOURNAL_ARENA_LIMIT);
    entry.draft = (const void *)frozen_decode(
        journal->levels.at[level].draft, entry.slice, &decoded, &entry.is_plain);
    int status =
        entry.draft != NULL ? check(txn, journal, &entry, level, arena, verdict) : STATUS_NO_MEMORY;
    arena_reset(&decoded);
    return status;
}
