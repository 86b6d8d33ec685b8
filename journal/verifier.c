#include "journal/verifier.h"

#include "base/array.h"
#include "base/numbers.h"
#include "journal/entry/day_fields.h"
#include "journal/entry/entry.h"
#include "journal/entry/leaf.h"
#include "proto/proof/checkpoint.h"
#include "proto/proof/tree_leaf.h"
#include "proto/short_names.h"

#include <assert.h>
#include <inttypes.h>
#include <stdlib.h>

#define IN_TIME(name) ZHURNAL__V1__TIMELINESS__TIMELINESS_##name

enum { BATCH_RECORDS = 500, ENTRY_DRAFT = 1 };

int verifier_open(
    struct verifier *verifier, const char *directory, uint32_t group, struct error *err)
{
    const struct journal_options options = {0};
    uint64_t index;
    *verifier = (struct verifier){.group = group, .erased.directory = directory};
    arena_init(&verifier->arena, JOURNAL_ARENA_LIMIT);
    int status = journal_open(&verifier->journal, directory, group, &options, &index, err);
    assert(status != STATUS_OK || index == 0);
    return status;
}

void verifier_close(struct verifier *verifier)
{
    if (verifier->in_txn) {
        txn_abort(&verifier->txn);
    }
    journal_close(&verifier->journal, !verifier->keep);
    arena_reset(&verifier->arena);
    free(verifier->leaves);
    buffer_deinit(&verifier->erased_indexes);
    erased_check_close(&verifier->erased);
}

/* ---- hashes ---- */

static void hash_leaf(const struct verifier *verifier, const struct record *record,
    const struct verdict *verdict, uint8_t leaf[SHA256_SIZE])
{
    uint8_t hash[SHA256_SIZE];
    if (record_is_entry(record->kind)) {
        verdict_hash(verdict, hash);
    } else {
        sha256_of(bytes_of("", 0), hash);
    }
    leaf_hash(verifier->group, record, hash, leaf);
}

static bool keep_leaf(
    struct verifier *verifier, const struct record *record, const struct verdict *verdict)
{
    size_t at = (size_t)record->index - 1;
    void *grown = array_grow(verifier->leaves, at + 1, sizeof *verifier->leaves, &verifier->room);
    if (grown == NULL) {
        return false;
    }
    verifier->leaves = grown;
    hash_leaf(verifier, record, verdict, verifier->leaves[at]);
    return record->kind != RECORD_ERASED ||
        buffer_append(&verifier->erased_indexes, &record->index, sizeof record->index) == STATUS_OK;
}

/* ---- differences ---- */

static int differ(struct verifier *verifier, uint64_t index, const char *what, struct error *err)
{
    verifier->differing_index = index;
    return error_set(err, STATUS_CORRUPT, "index %" PRIu64 ": %s", index, what);
}

/* A verdict has the leaf of its school's previous entry. If only that leaf differs, the previous
 * entry was changed. Returns the index of that entry. */
static uint64_t find_changed(const struct verifier *verifier, uint64_t index,
    const struct verdict *validated, const struct verdict *said)
{
    uint8_t hashes[2][SHA256_SIZE];
    struct verdict linked = *said;
    memcpy(linked.school_chain, validated->school_chain, SHA256_SIZE);
    verdict_hash(validated, hashes[0]);
    verdict_hash(&linked, hashes[1]);
    for (uint64_t i = index; memcmp(hashes[0], hashes[1], SHA256_SIZE) == 0 && i > 1; i--) {
        if (memcmp(verifier->leaves[i - 2], validated->school_chain, SHA256_SIZE) == 0) {
            return i - 1;
        }
    }
    return index;
}

static int check_verdict(struct verifier *verifier, uint64_t index, const struct verdict *validated,
    const struct verdict *said, struct error *err)
{
    uint8_t hashes[2][SHA256_SIZE];
    verdict_hash(validated, hashes[0]);
    verdict_hash(said, hashes[1]);
    if (memcmp(hashes[0], hashes[1], SHA256_SIZE) == 0) {
        return STATUS_OK;
    }
    uint64_t changed = find_changed(verifier, index, validated, said);
    return changed != index
        ? differ(verifier, changed, "the entry was changed after it was validated", err)
        : differ(verifier, index, "the rules give another verdict than the one that the node has",
              err);
}

/* ---- erased parts ---- */

static int take_erased(struct verifier *verifier, const struct record *record, struct error *err)
{
    int status =
        erased_check_take(&verifier->erased, record, &verifier->withheld, &verifier->arena);
    verifier->withheld = (struct erased_withheld){0};
    arena_reset(&verifier->arena);
    if (status == STATUS_CORRUPT) {
        return differ(verifier, record->index,
            "the entry was changed: it is marked as erased, but no node erases like that", err);
    }
    return status == STATUS_OK ? STATUS_OK
                               : error_set(err, status, "index %" PRIu64 " cannot be set aside: %s",
                                     record->index, status_text(status));
}

int verifier_check_erased(
    struct verifier *verifier, struct erased_findings *findings, struct error *err)
{
    assert(!verifier->in_txn);

    int status =
        erased_check_end(&verifier->erased, &verifier->journal, &verifier->arena, findings);
    return error_set(err, status, "the erased entries cannot be checked: %s", status_text(status));
}

/* ---- counting ---- */

static void count_events(
    struct verifier *verifier, const struct record *record, const struct verdict *verdict)
{
    struct verifier_counts *counts = &verifier->counts;
    struct entry entry;
    if (entry_decode(record->payload, &verifier->arena, &entry) != STATUS_OK) {
        return; /* This cannot happen for an accepted entry. */
    }
    for (size_t k = 0; k < entry.draft->n_events; k++) {
        const Zhurnal__V1__Event *event = entry.draft->events[k];
        uint8_t timeliness = k < verdict->count ? verdict->events[k].timeliness : 0;
        counts->events++;
        counts->corrections += event->replaces != NULL || event->kind_case == KIND(ENTRY_CORRECTED);
        counts->voids += event->kind_case == KIND(ENTRY_VOIDED);
        counts->clock_resets += event->kind_case == KIND(CLOCK_RESET);
        counts->late += timeliness == IN_TIME(LATE) || timeliness == IN_TIME(AFTER_SIGNOFF);
        counts->extended += timeliness == IN_TIME(EXTENDED);
    }
}

static void count(
    struct verifier *verifier, const struct record *record, const struct verdict *verdict)
{
    struct verifier_counts *counts = &verifier->counts;
    counts->records++;
    /* Each recovery or restore of a cluster begins a new epoch. */
    counts->recoveries += record->index > 1 && verifier->journal.now.epoch_index == record->index;
    if (!record_is_entry(record->kind)) {
        return;
    }
    counts->last_ms = entry_recorded_at(record->payload);
    counts->first_ms = counts->first_ms != 0 ? counts->first_ms : counts->last_ms;
    counts->accepted += verdict->outcome == VERDICT_ACCEPTED;
    counts->refused += verdict->outcome == VERDICT_REFUSED;
    counts->duplicates += verdict->outcome == VERDICT_DUPLICATE;
    if (verdict->outcome == VERDICT_ACCEPTED) {
        count_events(verifier, record, verdict);
    }
}

/* ---- the first copy ---- */

static int commit(struct verifier *verifier)
{
    verifier->in_txn = false;
    verifier->batch = 0;
    return journal_commit(&verifier->txn, &verifier->journal);
}

static int validate(struct verifier *verifier, const struct record *record,
    const struct verdict *said, struct error *err)
{
    struct verdict verdict;
    int status =
        journal_apply(&verifier->txn, &verifier->journal, record, &verifier->arena, &verdict);
    if (status == STATUS_UNIMPLEMENTED) { /* The usual text of this status names zhurnald. */
        return error_set(err, status,
            "index %" PRIu64 " needs a newer zhurnalctl: install it on this computer. This is no "
            "sign of a changed entry",
            record->index);
    }
    if (status == STATUS_OK && said != NULL) {
        status = check_verdict(verifier, record->index, &verdict, said, err);
        if (status != STATUS_OK) {
            return status;
        }
    }
    if (status == STATUS_OK) {
        bool kept = verifier->digest_only || keep_leaf(verifier, record, &verdict);
        status = kept ? STATUS_OK : STATUS_NO_MEMORY;
        count(verifier, record, &verdict);
    }
    if (status == STATUS_OK && verifier->on_validated != NULL) {
        status = verifier->on_validated(verifier->arg, record, &verdict);
    }
    return status == STATUS_OK
        ? STATUS_OK
        : error_set(err, status, "index %" PRIu64 " cannot be validated here: %s", record->index,
              status_text(status));
}

bool verifier_has_possible_time(const struct journal *journal, const struct record *record)
{
    const int64_t year_9999_ms = INT64_C(253370764800000);
    if (!record_is_entry(record->kind)) {
        return true;
    }
    const int64_t at_ms = entry_recorded_at(record->payload);
    /* Check only the fields of the current feature level. The leader may not have known later ones,
     * and the rules do not read them. */
    const uint32_t level = journal->now.level;
    struct bytes draft;
    const bool has_impossible_day = level <= JOURNAL_LEVEL_MAX &&
        wire_first(record->payload, ENTRY_DRAFT, &draft) &&
        day_fields_have_impossible(&journal->levels.at[level].draft->descriptor, draft);
    return at_ms >= 0 && at_ms < year_9999_ms && !has_impossible_day;
}

int verifier_take(struct verifier *verifier, const struct record *record,
    const struct verdict *said, struct error *err)
{
    if (record->index != verifier->counts.records + 1) {
        return differ(verifier, verifier->counts.records + 1, "the log has a gap here", err);
    }
    int status = verifier->digest_only ? STATUS_OK : take_erased(verifier, record, err);
    if (status != STATUS_OK) {
        return status;
    }
    if (!verifier->in_txn) {
        journal_begin(&verifier->txn, &verifier->journal);
        verifier->in_txn = true;
    }
    if (!verifier_has_possible_time(&verifier->journal, record)) {
        return differ(verifier, record->index,
            "the entry was changed: it has a time or a day that does not exist", err);
    }
    status = validate(verifier, record, said, err);
    arena_reset(&verifier->arena);
    if (status == STATUS_OK && ++verifier->batch == BATCH_RECORDS) {
        status = commit(verifier);
        (void)error_set(err, status, "%s", status_text(status));
    }
    return status;
}

int verifier_list_files(struct verifier *verifier, struct stored_files *files, struct error *err)
{
    struct txn txn;
    struct facts facts;
    int status = verifier->in_txn ? commit(verifier) : STATUS_OK;
    txn_begin_read(&txn, &verifier->journal.views.env);
    facts_init(&facts, &txn, verifier->journal.facts, &verifier->arena, 0);
    file_rows_for_backup(&facts, UINT64_MAX, files, NULL);
    status = status == STATUS_OK ? txn.status : status;
    txn_abort(&txn);
    return error_set(err, status, "%s", status_text(status));
}

int verifier_end(struct verifier *verifier, struct error *err)
{
    struct txn txn;
    int status = verifier->in_txn ? commit(verifier) : STATUS_OK;
    txn_begin_read(&txn, &verifier->journal.views.env);
    const struct journal_progress state = journal_progress(&txn, &verifier->journal);
    status = status == STATUS_OK ? txn.status : status;
    txn_abort(&txn);
    memcpy(verifier->digest, state.digest, SHA256_SIZE);
    return error_set(err, status, "%s", status_text(status));
}

void verifier_open_views(struct verifier *verifier, struct txn *views)
{
    assert(!verifier->in_txn);

    txn_begin_read(views, &verifier->journal.views.env);
}

void verifier_close_views(struct txn *views)
{
    txn_abort(views);
}

int verifier_list_checkpoints(struct verifier *verifier, struct buffer *list, struct error *err)
{
    static const uint8_t first[sizeof(uint64_t)];
    struct journal *journal = &verifier->journal;
    struct txn txn;
    struct checked_walk walk;
    struct bytes key;
    struct bytes value;
    int status = STATUS_OK;
    txn_begin_read(&txn, &journal->views.env);
    const uint64_t epoch = journal_progress(&txn, journal).epoch;
    checked_walk_open(&walk, &txn, journal->schools.table, bytes_of(first, sizeof first), 0);
    while (status == STATUS_OK && checked_walk_next(&walk, &key, &value)) {
        struct school_row row = {.school = get_u64_be(key.data)};
        schools_read(&txn, journal->schools.table, &row);
        struct tree tree = {&txn, journal->tree, row.school, &row.tree};
        const struct merkle_tree merkle = tree_merkle(&tree);
        struct checkpoint made = {.school = row.school, .epoch = epoch, .size = row.tree.size};
        status = merkle_root(&merkle, made.root);
        status = status == STATUS_OK ? buffer_append(list, &made, sizeof made) : status;
    }
    checked_walk_close(&walk);
    status = status == STATUS_OK ? txn.status : status;
    txn_abort(&txn);
    return error_set(err, status, "%s", status_text(status));
}

/* ---- other copies ---- */

/* The verdict computed for the first copy of the log; zeros if it cannot be read. */
static struct verdict validated_at(struct verifier *verifier, uint64_t index)
{
    struct txn txn;
    struct verdict verdict = {0};
    txn_begin_read(&txn, &verifier->journal.views.env);
    (void)journal_verdict(&txn, &verifier->journal, index, &verifier->arena, &verdict);
    txn_abort(&txn);
    return verdict;
}

static bool is_erased_in_first(const struct verifier *verifier, uint64_t index)
{
    const struct bytes indexes = buffer_bytes(&verifier->erased_indexes);
    return indexes.size > 0 &&
        bsearch(&index, indexes.data, indexes.size / sizeof index, sizeof index,
            numbers_compare_at) != NULL;
}

/* Compares an erased record by its leaf in the school's Merkle tree. That hash covers the bytes
 * that are left, and is the same whatever a copy has erased. The log's leaf does not cover them. */
static bool has_same_tree_leaf(
    struct verifier *verifier, const struct record *record, const struct verdict *verdict)
{
    if (verdict->school_index == 0 ||
        (record->kind != RECORD_ERASED && !is_erased_in_first(verifier, record->index))) {
        return true;
    }
    uint8_t hash[SHA256_SIZE], own[SHA256_SIZE], first[SHA256_SIZE] = {0};
    struct school_row row = {.school = verdict->school};
    struct txn txn;
    verdict_hash(verdict, hash);
    tree_leaf_of(&(struct tree_entry){verifier->group, record->index, record->payload, hash}, own);
    txn_begin_read(&txn, &verifier->journal.views.env);
    schools_read(&txn, verifier->journal.schools.table, &row);
    const struct tree tree = {
        .txn = &txn, .table = verifier->journal.tree, .school = row.school, .tail = &row.tree};
    if (verdict->school_index <= row.tree.size) {
        tree_copy_leaves(&tree, verdict->school_index - 1, 1, first);
    }
    txn_abort(&txn);
    return memcmp(own, first, SHA256_SIZE) == 0;
}

int verifier_compare(struct verifier *verifier, const struct record *record,
    const struct verdict *said, struct error *err)
{
    uint8_t leaf[SHA256_SIZE];
    struct verdict verdict = {0};
    assert(record->index >= 1 && record->index <= verifier->counts.records);
    if (said != NULL) {
        verdict = *said;
    } else if (record_is_entry(record->kind)) {
        verdict = validated_at(verifier, record->index);
    }
    hash_leaf(verifier, record, &verdict, leaf);
    bool is_same = memcmp(leaf, verifier->leaves[record->index - 1], SHA256_SIZE) == 0 &&
        has_same_tree_leaf(verifier, record, &verdict);
    arena_reset(&verifier->arena);
    return is_same ? take_erased(verifier, record, err)
                   : differ(verifier, record->index, "the copies of the log differ", err);
}

int verifier_check_digest(const struct verifier *verifier, uint64_t index,
    const uint8_t digest[SHA256_SIZE], struct error *err)
{
    uint8_t expected[SHA256_SIZE] = {0};
    assert(index >= 1 && index <= verifier->counts.records);
    for (uint64_t i = 0; i < index; i++) {
        digest_extend(expected, verifier->leaves[i]);
    }
    return memcmp(expected, digest, SHA256_SIZE) == 0
        ? STATUS_OK
        : error_set(err, STATUS_CORRUPT,
              "index %" PRIu64 ": the node's running digest does not match", index);
}
