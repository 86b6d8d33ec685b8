#include "cli/audit/against.h"

#include "base/array.h"
#include "base/memory_text.h"
#include "base/time_units.h"
#include "base/wall_clock.h"
#include "cli/audit/replay_show.h"
#include "cli/repair/new_epoch.h"
#include "journal/entry/entry.h"
#include "journal/entry/leaf.h"

#include <stdlib.h>

enum { VERDICT_ARENA = 1 << 20 };

static struct against_school *find_school(const struct against *against, uint64_t school)
{
    for (size_t i = 0; i < against->school_count; i++) {
        if (against->schools[i].school == school) {
            return &against->schools[i];
        }
    }
    return NULL;
}

/* Starts to track a school. Call it before the school's first entry, because it notes for each
 * recovery so far that the recovery has kept no entry of this school. */
static int follow_school(struct against *against, uint64_t id)
{
    if (find_school(against, id) != NULL) {
        return STATUS_OK;
    }
    struct against_school *grown = array_grow(
        against->schools, against->school_count + 1, sizeof *grown, &against->school_room);
    if (grown == NULL) {
        return STATUS_NO_MEMORY;
    }
    against->schools = grown;
    struct against_school *school = &grown[against->school_count++];
    *school = (struct against_school){.school = id};
    const struct proof_history earlier = evidence_history(&against->recoveries);
    int status = STATUS_OK;
    for (size_t i = 0; i < earlier.recovery_count && status == STATUS_OK; i++) {
        const struct proof_recovery none_kept = {.epoch = earlier.recoveries[i].epoch};
        status = buffer_append(&school->recoveries, &none_kept, sizeof none_kept);
    }
    return status;
}

int against_open(struct against *against, const struct evidence_list *evidence, uint32_t group)
{
    *against = (struct against){.group = group,
        .results = calloc(evidence->count + 1, sizeof *against->results),
        .backdated.now_s = wall_clock_ms() / MS_IN_S};
    int status = against->results != NULL ? STATUS_OK : STATUS_NO_MEMORY;
    for (size_t i = 0; i < evidence->count && status == STATUS_OK; i++) {
        const struct evidence *piece = &evidence->pieces[i];
        against->results[against->count++].evidence = piece;
        if (piece->kind != EVIDENCE_REPORT) {
            status = follow_school(against, piece->checkpoint.school);
        }
        if (piece->kind != EVIDENCE_REPORT && status == STATUS_OK) {
            struct against_school *school = find_school(against, piece->checkpoint.school);
            status = backdated_add_bounds(&against->backdated, &school->bounds, piece);
        }
        const struct evidence_checkpoints trees = evidence_checkpoints(&piece->report.checkpoints);
        for (size_t k = 0; k < trees.count && status == STATUS_OK; k++) {
            status = follow_school(against, trees.at[k].school);
        }
    }
    return status;
}

void against_close(struct against *against)
{
    for (size_t i = 0; i < against->count; i++) {
        free(against->results[i].entry);
        buffer_deinit(&against->results[i].payload);
    }
    for (size_t i = 0; i < against->school_count; i++) {
        buffer_deinit(&against->schools[i].indexes);
        buffer_deinit(&against->schools[i].recoveries);
        buffer_deinit(&against->schools[i].leaves);
        buffer_deinit(&against->schools[i].bounds.all);
    }
    free(against->results);
    free(against->schools);
    buffer_deinit(&against->recoveries);
    buffer_deinit(&against->next_times);
    backdated_free(&against->backdated);
    *against = (struct against){0};
}

/* ---- the whole log ---- */

static uint64_t entries_up_to(const struct against_school *school, uint64_t index)
{
    const uint64_t *indexes = (const void *)school->indexes.bytes;
    size_t count = school->indexes.size / sizeof *indexes;
    while (count > 0 && indexes[count - 1] > index) {
        count--;
    }
    return count;
}

static int take_membership(struct against *against, const struct record *record)
{
    const struct proof_recovery recovery = {
        .epoch = new_epoch_number_in(record), .kept = new_epoch_certain_in(record)};
    const bool is_recovery = against->epoch != 0 && recovery.epoch != against->epoch;
    if (is_recovery) {
        backdated_uncertain_after(&against->backdated, recovery.kept);
    }
    if (recovery.epoch != against->epoch &&
        backdated_begin_epoch(&against->backdated, recovery.epoch, record->payload) != STATUS_OK) {
        return STATUS_NO_MEMORY;
    }
    against->first_epoch = against->epoch == 0 ? recovery.epoch : against->first_epoch;
    against->epoch = recovery.epoch;
    int status =
        is_recovery ? buffer_append(&against->recoveries, &recovery, sizeof recovery) : STATUS_OK;
    for (size_t i = 0; is_recovery && status == STATUS_OK && i < against->school_count; i++) {
        struct against_school *school = &against->schools[i];
        const struct proof_recovery kept = {
            .epoch = recovery.epoch, .kept = entries_up_to(school, recovery.kept)};
        status = buffer_append(&school->recoveries, &kept, sizeof kept);
        backdated_pass_epoch(&against->backdated, &school->bounds);
    }
    return status;
}

static int note_time(struct against *against, const struct record *record)
{
    const size_t count = evidence_history(&against->recoveries).recovery_count;
    int status = STATUS_OK;
    while (status == STATUS_OK && against->next_times.size < count * sizeof(int64_t)) {
        const int64_t ms = entry_recorded_at(record->payload);
        status = buffer_append(&against->next_times, &ms, sizeof ms);
    }
    return status;
}

static bool has_tree_of(const struct evidence_report *report, const struct against_school *school)
{
    const struct evidence_checkpoints trees = evidence_checkpoints(&report->checkpoints);
    bool found = false;
    for (size_t i = 0; school != NULL && i < trees.count && !found; i++) {
        found = trees.at[i].school == school->school;
    }
    return found;
}

/* Call this when the log has just been read up to the report's last record. */
static void compare_report(const struct against *against, struct against_result *result)
{
    const struct evidence_report *report = &result->evidence->report;
    const struct evidence_checkpoints trees = evidence_checkpoints(&report->checkpoints);
    result->differs = memcmp(report->digest, against->digest, SHA256_SIZE) != 0;
    for (size_t i = 0; i < trees.count && !result->differs; i++) {
        const struct against_school *school = find_school(against, trees.at[i].school);
        uint8_t root[SHA256_SIZE];
        assert(school != NULL);
        merkle_stream_root(&school->tree, root);
        result->differs = memcmp(root, trees.at[i].root, SHA256_SIZE) != 0;
        result->other_tree = result->differs ? &trees.at[i] : NULL;
    }
}

/* The record is already in the tree of `school`, which is NULL if the school is not followed. */
static void extend_digest(struct against *against, const struct record *record,
    const uint8_t of_verdict[SHA256_SIZE], const struct against_school *school)
{
    uint8_t leaf[SHA256_SIZE];
    leaf_hash(against->group, record, of_verdict, leaf);
    digest_extend(against->digest, leaf);
    against->records = record->index;
    for (size_t i = 0; i < against->count; i++) {
        struct against_result *result = &against->results[i];
        const struct evidence *piece = result->evidence;
        result->unvouched += piece->kind == EVIDENCE_REPORT && record->kind == RECORD_ERASED &&
            record->index <= piece->report.records && !has_tree_of(&piece->report, school);
        if (piece->kind == EVIDENCE_REPORT && piece->report.records == record->index) {
            compare_report(against, result);
            backdated_pass(&against->backdated,
                (struct time_bound){{.time = piece->report.made_s}, piece->file});
        }
    }
}

/* ---- a school ---- */

uint64_t against_index_of(const struct against *against, uint64_t school, uint64_t size)
{
    const struct against_school *found = find_school(against, school);
    const uint64_t count = found == NULL ? 0 : size < found->tree.size ? size : found->tree.size;
    return count > 0 ? ((const uint64_t *)(const void *)found->indexes.bytes)[count - 1] : 0;
}

char *against_describe(const struct record *record, const struct verdict *verdict)
{
    struct arena arena;
    struct memory_text line;
    if (!memory_text_open(&line)) {
        return NULL;
    }
    arena_init(&arena, VERDICT_ARENA);
    Zhurnal__V1__ReplayResponse shown = ZHURNAL__V1__REPLAY_RESPONSE__INIT;
    shown.index = record->index;
    shown.kind = ZHURNAL__V1__RECORD_KIND__RECORD_KIND_COMMAND;
    /* The cast is safe: the message is only read. */
    shown.entry = (ProtobufCBinaryData){record->payload.size, (uint8_t *)record->payload.data};
    shown.verdict = verdict != NULL ? verdict_to_message(verdict, &arena) : NULL;
    replay_show_entry(&shown, line.out);
    arena_reset(&arena);
    return memory_text_close(&line);
}

struct hashed {
    uint8_t data[TREE_LEAF_DATA_SIZE], leaf[SHA256_SIZE];
};

/* Whether the evidence has a different entry at the position of the school's newest entry. */
static bool knows_another(
    const struct evidence *piece, const struct against_school *school, const struct hashed *entry)
{
    const uint64_t size = school->tree.size;
    if (piece->kind == EVIDENCE_RECEIPT) {
        return size == piece->school_index &&
            memcmp(piece->leaf_data, entry->data, TREE_LEAF_DATA_SIZE) != 0;
    }
    return piece->kind == EVIDENCE_LEAVES && size <= piece->checkpoint.size &&
        memcmp(piece->leaves.bytes + (size - 1) * SHA256_SIZE, entry->leaf, SHA256_SIZE) != 0;
}

/* Tells against->backdated which epochs and evidence times the school's entries have passed. When
 * only one school is read, no membership records mark the start of an epoch. It is then taken to
 * begin after the entries that its recovery has kept for certain. */
static int pass_bounds(struct against *against, struct against_school *school)
{
    const struct proof_history shown = evidence_history(&school->recoveries);
    while (school->recoveries_ahead > 0) {
        const struct proof_recovery *next =
            &shown.recoveries[shown.recovery_count - school->recoveries_ahead];
        if (next->kept > school->tree.size) {
            break;
        }
        if (backdated_begin_epoch(&against->backdated, next->epoch, (struct bytes){0}) !=
            STATUS_OK) {
            return STATUS_NO_MEMORY;
        }
        school->recoveries_ahead--;
    }
    backdated_pass_size(&against->backdated, &school->bounds, school->tree.size);
    return STATUS_OK;
}

static int take_entry(struct against *against, struct against_school *school,
    const struct record *record, const struct verdict *verdict, const uint8_t *of_verdict)
{
    struct hashed hashed;
    uint8_t root[SHA256_SIZE];
    tree_leaf_data(&(struct tree_entry){against->group, record->index, record->payload, of_verdict},
        hashed.data);
    merkle_leaf(bytes_of(hashed.data, sizeof hashed.data), hashed.leaf);
    if (pass_bounds(against, school) != STATUS_OK) {
        return STATUS_NO_MEMORY;
    }
    merkle_stream_add(&school->tree, hashed.leaf);
    for (size_t i = 0; i < against->count; i++) {
        struct against_result *result = &against->results[i];
        const struct evidence *piece = result->evidence;
        if (piece->checkpoint.school != school->school || result->differs) {
            continue;
        }
        if (piece->kind == EVIDENCE_CHECKPOINT && piece->checkpoint.size == school->tree.size) {
            merkle_stream_root(&school->tree, root);
            result->differs = memcmp(root, piece->checkpoint.root, SHA256_SIZE) != 0;
            result->last_s = entry_recorded_at(record->payload) / MS_IN_S;
        } else if (knows_another(piece, school, &hashed)) {
            result->differs = true;
            result->school_index = school->tree.size;
            result->index = record->index;
            result->is_entry_intact = piece->kind == EVIDENCE_RECEIPT &&
                receipt_is_same_entry(piece->leaf_data, hashed.data);
            result->entry = against_describe(record, verdict);
            if (against->keeps_leaves && piece->kind == EVIDENCE_LEAVES &&
                buffer_append(&result->payload, record->payload.data, record->payload.size) !=
                    STATUS_OK) {
                return STATUS_NO_MEMORY;
            }
        }
    }
    if (against->keeps_leaves &&
        buffer_append(&school->leaves, hashed.leaf, sizeof hashed.leaf) != STATUS_OK) {
        return STATUS_NO_MEMORY;
    }
    return buffer_append(&school->indexes, &record->index, sizeof record->index);
}

int against_take(
    struct against *against, const struct record *record, const struct verdict *verdict)
{
    uint8_t of_verdict[SHA256_SIZE];
    if (!record_is_entry(record->kind)) {
        sha256_of(bytes_of("", 0), of_verdict);
        extend_digest(against, record, of_verdict, NULL);
        return record->kind == RECORD_MEMBERSHIP ? take_membership(against, record) : STATUS_OK;
    }
    verdict_hash(verdict, of_verdict);
    if (note_time(against, record) != STATUS_OK) {
        return STATUS_NO_MEMORY;
    }
    /* An entry that cannot be decoded is in no school's tree: its school_index is 0. */
    if (against->keeps_leaves && verdict->school_index != 0 &&
        follow_school(against, verdict->school) != STATUS_OK) {
        return STATUS_NO_MEMORY;
    }
    struct against_school *school =
        verdict->school_index != 0 ? find_school(against, verdict->school) : NULL;
    int status =
        school != NULL ? take_entry(against, school, record, verdict, of_verdict) : STATUS_OK;
    status = status == STATUS_OK ? backdated_take(&against->backdated, record, verdict) : status;
    extend_digest(against, record, of_verdict, school);
    return status;
}

int against_know_recoveries(
    struct against *against, const struct checkpoint *present, const struct buffer *recoveries)
{
    if (against->keeps_leaves && follow_school(against, present->school) != STATUS_OK) {
        return STATUS_NO_MEMORY;
    }
    struct against_school *school = find_school(against, present->school);
    const struct proof_history shown = evidence_history(recoveries);
    against->first_epoch = evidence_first_epoch(&shown, present);
    against->epoch = present->epoch;
    against->backdated.epoch = against->first_epoch;
    if (school == NULL || recoveries->size == 0) {
        return STATUS_OK;
    }
    school->recoveries_ahead = shown.recovery_count;
    return buffer_append(&school->recoveries, recoveries->bytes, recoveries->size);
}

/* ---- limits: how much no recovery since the evidence has touched ---- */

/* Returns the epoch in which a report was made, or 0 if that is no epoch of this log. */
static uint64_t epoch_of_report(const struct against *against, const struct evidence_report *report)
{
    const struct evidence_checkpoints trees = evidence_checkpoints(&report->checkpoints);
    if (report->recoveries == 0) {
        return against->first_epoch;
    }
    if (trees.count > 0) {
        return trees.at[0].epoch;
    }
    /* With no checkpoints, only its time shows if the report is newer than its last recovery. */
    const int64_t *next_ms = (const void *)against->next_times.bytes;
    const uint64_t last = report->recoveries - 1;
    return last < against->next_times.size / sizeof *next_ms &&
            next_ms[last] / MS_IN_S <= report->made_s
        ? evidence_history(&against->recoveries).recoveries[last].epoch
        : 0;
}

static void validate(const struct against *against, struct against_result *result)
{
    const struct evidence *piece = result->evidence;
    const struct against_school *school = find_school(against, piece->checkpoint.school);
    uint64_t covered = piece->report.records;
    if (piece->kind == EVIDENCE_REPORT) {
        result->size = against->records;
        const struct proof_history log = evidence_history(&against->recoveries);
        result->limit = evidence_limit_since(
            epoch_of_report(against, &piece->report), &log, against->first_epoch);
    } else if (school != NULL) {
        covered = piece->kind == EVIDENCE_RECEIPT ? piece->school_index : piece->checkpoint.size;
        result->size = school->tree.size;
        const struct proof_history shown = evidence_history(&school->recoveries);
        result->limit = evidence_limit(piece, &shown, against->first_epoch);
    }
    if (result->other_tree != NULL) {
        result->word = WITNESS_CHANGED; /* Not a loss: that would change the digest too. */
    } else if (result->differs) {
        /* Evidence without leaf hashes cannot locate the difference: assume its last entry. */
        const uint64_t at = result->school_index != 0 ? result->school_index : covered;
        result->word = at <= result->limit ? WITNESS_CHANGED : WITNESS_LOST;
    } else if (result->size < covered) {
        result->word = result->size < result->limit ? WITNESS_BEHIND : WITNESS_LOST;
    }
}

enum witness_word against_end(struct against *against)
{
    enum witness_word gravest = WITNESS_SAME;
    for (size_t i = 0; i < against->school_count; i++) {
        (void)pass_bounds(
            against, &against->schools[i]); /* Handles recoveries that no entry follows. */
    }
    for (size_t i = 0; i < against->count; i++) {
        validate(against, &against->results[i]);
        gravest = against->results[i].word > gravest ? against->results[i].word : gravest;
    }
    return gravest;
}
