/* Writes the entries and their proof.
 *
 * Every entry of the checkpoint is in the archive, whole or as a hash. So none can be dropped
 * unnoticed: neither a correction that came after the year, nor a name from before it. */
#include "base/bytes.h"
#include "documents/archive/archive_job.h"
#include "proto/codec/field_bytes.h"
#include "proto/codec/guard.h"
#include "proto/proof/alarm.h"
#include "proto/proof/merkle.h"
#include "proto/proof/tree_leaf.h"

#include <assert.h>
#include <inttypes.h>

int archive_proof_open(struct year_archive *a, struct bytes message, struct error *err)
{
    a->proof = (const void *)guard_decode(
        &zhurnal__v1__get_proof_response__descriptor, message, &a->lasting, err);
    if (a->proof == NULL) {
        return err->status;
    }
    a->note = a->proof->checkpoint;
    struct note_keys *keys = &a->keys;
    keys->count = 0;
    if (a->options.keys.size > 0 && note_keys_parse(a->options.keys, keys, err) != STATUS_OK) {
        return error_wrap(err, STATUS_INVALID, "log.pub");
    }
    for (size_t i = 0; a->options.keys.size == 0 && i < a->proof->n_keys && i < NOTE_KEYS_MAX;
         i++) {
        keys->count += note_key_parse(bytes_of_text(a->proof->keys[i]), &keys->keys[keys->count],
                           err) == STATUS_OK;
    }
    if (checkpoint_open(bytes_of_text(a->proof->checkpoint), keys, &a->checkpoint, err) !=
        STATUS_OK) {
        return error_wrap(
            err, STATUS_CORRUPT, "no key of log.pub has signed the node's checkpoint");
    }
    return a->checkpoint.school == a->options.school
        ? STATUS_OK
        : error_set(err, STATUS_CORRUPT, "the node's checkpoint is of another school");
}

/* ---- entries ---- */

/* Requests more entries, even past the checkpoint, to see if texts were hidden meanwhile. */
static void ask_entries(struct year_archive *a)
{
    a->replay.from_index = a->last_index + 1;
    a->replay.limit = YEAR_ARCHIVE_STREAM_MAX;
    a->streamed = 0;
    a->calls.next = (struct document_call){.request = &a->replay.base, .is_stream = true};
}

static int write_entry(struct year_archive *a, struct archive_entry entry)
{
    uint8_t bare[SHA256_SIZE];
    uint8_t leaf[SHA256_SIZE];
    struct bytes opened;
    archive_entry_bare_hash(&entry, bare);
    archive_entry_leaf(&entry, bare, leaf);
    a->has_year_begun = a->has_year_begun || archive_entry_opens(&entry, a->year->year, &opened);
    const bool is_omitted = !a->has_year_begun && archive_entry_may_be_omitted(&entry);
    int status = buffer_append(&a->leaves, leaf, sizeof leaf);
    buffer_clear(&a->payload);
    buffer_clear(&a->record);
    if (status == STATUS_OK && !is_omitted) {
        archive_entry_names(&entry, &a->names);
        if (a->has_year_begun) {
            archive_shown_keep(a, &entry);
        }
        status = tree_leaf_erase(entry.payload, archive_entry_is_name, &a->names, &a->payload);
    }
    entry.payload = is_omitted ? bytes_of(bare, sizeof bare) : buffer_bytes(&a->payload);
    status = status == STATUS_OK ? archive_entry_put(&entry, &a->record) : status;
    if (status == STATUS_OK) {
        const struct bytes record = buffer_bytes(&a->record);
        (void)fwrite(record.data, 1, record.size, is_omitted ? a->omitted->out : a->entries->out);
    }
    return status;
}

static int take_entry(struct year_archive *a, struct bytes message, struct error *err)
{
    arena_reuse(&a->reply);
    const Zhurnal__V1__ReplayResponse *record = (const void *)guard_decode(
        &zhurnal__v1__replay_response__descriptor, message, &a->reply, err);
    if (record == NULL) {
        return err->status;
    }
    if (record->index <= a->last_index) {
        return STATUS_OK;
    }
    const bool is_wanted = a->progress.done < a->checkpoint.size;
    if (record->verdict == NULL || record->entry.len == 0 ||
        (is_wanted && record->verdict->school_index != a->progress.done + 1)) {
        return error_set(err, STATUS_CORRUPT,
            "the node has left out entry %" PRIu64 " of the school", a->progress.done + 1);
    }
    a->last_index = record->index;
    a->streamed++;
    a->progress.done += is_wanted;
    buffer_clear(&a->verdict);
    bool changes_blocks = false;
    int status = archive_entry_put_verdict(record->verdict, &a->verdict);
    const struct archive_entry entry = {
        record->index, field_bytes(record->entry), buffer_bytes(&a->verdict)};
    if (status == STATUS_OK) {
        status = archive_entry_note_blocks(&entry, &a->blocks, &changes_blocks);
    }
    a->is_outdated |= changes_blocks && entry.index > a->drawn.index;
    status = status == STATUS_OK && is_wanted ? write_entry(a, entry) : status;
    return status == STATUS_OK ? STATUS_OK : error_no_memory(err);
}

static int end_stream(void *arg, struct error *err)
{
    struct year_archive *a = arg;
    assert(a->calls.next.is_stream && a->calls.next.request != NULL);
    if (a->is_outdated) {
        return archive_begin_again(a, err);
    }
    if (a->progress.done == a->checkpoint.size && a->streamed < YEAR_ARCHIVE_STREAM_MAX) {
        a->calls.next = (struct document_call){0};
        return archive_status(a, err);
    }
    if (a->streamed == 0) {
        return error_set(err, STATUS_UNAVAILABLE,
            "the node does not have entry %" PRIu64
            " of the school: try again, or use another node",
            a->progress.done + 1);
    }
    ask_entries(a);
    return archive_status(a, err);
}

static int begin_entries(struct year_archive *a)
{
    archive_shown_end(a);
    a->entries = archive_begin(a, "entries");
    a->omitted = archive_begin(a, "omitted");
    zhurnal__v1__replay_request__init(&a->replay);
    a->replay.actor = a->get_proof.actor;
    a->replay.schools = &a->options.school;
    a->replay.n_schools = 1;
    a->replay.epoch = a->checkpoint.epoch;
    a->progress.total = a->checkpoint.size;
    a->take = take_entry;
    a->calls.end_stream = end_stream;
    ask_entries(a);
    return STATUS_OK;
}

static int take_checkpoint(struct year_archive *a, struct bytes message, struct error *err)
{
    int status = archive_proof_open(a, message, err);
    return status == STATUS_OK ? begin_entries(a) : status;
}

/* If a node of an old release has answered with its newest data, gets a checkpoint for that. */
static int take_day(struct year_archive *a, struct bytes message, struct error *err)
{
    (void)message; /* year_archive.c has already read the day from it. */
    if (a->is_outdated) {
        return archive_begin_again(a, err);
    }
    if (a->drawn.nodes_level != 0) {
        return begin_entries(a);
    }
    a->get_proof.min_index = a->counts.index;
    a->calls.next = (struct document_call){.request = &a->get_proof.base};
    a->take = take_checkpoint;
    return STATUS_OK;
}

/* Begins by reading today's date: GetRoster for a year that does not exist returns only that. */
int archive_proof_begin(struct year_archive *a)
{
    a->progress.step = YEAR_ARCHIVE_ENTRIES;
    a->progress.done = a->progress.total = 0;
    zhurnal__v1__get_roster_request__init(&a->get_roster);
    a->get_roster.actor = a->get_proof.actor;
    a->get_roster.school = a->options.school;
    a->get_roster.only_year = UINT64_MAX;
    a->calls.next =
        (struct document_call){.request = a->options.redraw == NULL ? &a->get_roster.base : NULL};
    a->take = take_day;
    return STATUS_OK;
}

/* ---- checkpoints ---- */

static bool has_root(const struct year_archive *a, const struct checkpoint *checkpoint)
{
    uint8_t root[SHA256_SIZE];
    if (checkpoint->size > a->leaves.size / SHA256_SIZE) {
        return false;
    }
    merkle_root_of(bytes_of(a->leaves.bytes, (size_t)checkpoint->size * SHA256_SIZE), root);
    return memcmp(root, checkpoint->root, SHA256_SIZE) == 0;
}

/* A cosignature of the archive's own checkpoint is added to it, so one file has them all. */
static void add_cosigned(
    struct year_archive *a, const char *cosigned, const struct note_key *witness, FILE *checkpoint)
{
    char name[ARCHIVE_NAME_SIZE];
    char own[CHECKPOINT_TEXT_SIZE];
    char start[NOTE_NAME_SIZE + sizeof "\n—  "];
    checkpoint_text(&a->checkpoint, own);
    (void)snprintf(start, sizeof start, "\n— %s ", witness->name);
    const char *line = strstr(cosigned, start);
    a->keys.keys[a->keys.count++] = *witness;
    if (line != NULL && strncmp(cosigned, own, strlen(own)) == 0) {
        (void)fwrite(line + 1, 1, strcspn(line + 1, "\n") + 1, checkpoint);
        return;
    }
    (void)snprintf(name, sizeof name, "cosigned/%08" PRIx32, witness->id);
    (void)archive_add(a, name, bytes_of_text(cosigned));
}

static void take_statement(
    struct year_archive *a, const Zhurnal__V1__WitnessStatement *statement, FILE *checkpoint)
{
    struct note_key key;
    struct checkpoint seen;
    struct witness_alarm alarm;
    struct error err;
    int64_t cosigned_s = 0;
    int64_t alarm_s = 0;
    if (note_key_parse(bytes_of_text(statement->key), &key, &err) != STATUS_OK ||
        key.type != NOTE_KEY_WITNESS) {
        return;
    }
    const bool has_cosigned = checkpoint_open_cosigned(bytes_of_text(statement->cosigned), &key,
                                  &seen, &cosigned_s, &err) == STATUS_OK &&
        seen.school == a->checkpoint.school && seen.size <= a->checkpoint.size &&
        memcmp(seen.cluster, a->checkpoint.cluster, UUID_SIZE) == 0;
    const bool has_alarm =
        alarm_open(bytes_of_text(statement->alarm), &key, &alarm, &alarm_s, &err) == STATUS_OK &&
        alarm_s >= cosigned_s;
    const bool agrees = has_cosigned && has_root(a, &seen);
    if (has_alarm || (has_cosigned && !agrees)) {
        memcpy(a->drawn.dispute, key.name, sizeof a->drawn.dispute);
    }
    if (agrees && a->keys.count < NOTE_KEYS_MAX) {
        add_cosigned(a, statement->cosigned, &key, checkpoint);
    }
}

int archive_proof_write(struct year_archive *a, struct error *err)
{
    char text[NOTE_KEY_TEXT_SIZE];
    if (!has_root(a, &a->checkpoint)) {
        return error_set(err, STATUS_CORRUPT,
            "the entries are not those that the node has signed. To find the entry, run "
            "zhurnalctl verify --school %" PRIu64,
            a->options.school);
    }
    (void)archive_add(a, "leaves", buffer_bytes(&a->leaves));
    (void)snprintf(text, sizeof text, "%" PRIu64 "\n", a->year->year);
    (void)archive_add(a, "year", bytes_of_text(text));
    struct archive_member *checkpoint = archive_begin(a, "checkpoint");
    struct archive_member *keys = archive_begin(a, "keys");
    if (checkpoint != NULL && keys != NULL) {
        (void)fputs(a->proof->checkpoint, checkpoint->out);
        for (size_t i = 0; i < a->proof->n_witnesses; i++) {
            take_statement(a, a->proof->witnesses[i], checkpoint->out);
        }
        for (size_t i = 0; i < a->keys.count; i++) {
            (void)fprintf(keys->out, "%s\n", note_key_text(&a->keys.keys[i], text));
        }
    }
    size_t at = 0;
    const Zhurnal__V1__Event *registered =
        archive_next_event(a, ZHURNAL__V1__EVENT__KIND_SCHOOL_REGISTERED, &at);
    a->drawn.name = bytes_of_text(registered != NULL ? registered->school_registered->name : "");
    a->drawn.utc_offset_minutes =
        registered != NULL ? registered->school_registered->utc_offset_minutes : 0;
    struct archive_member *drawn = archive_begin(a, ARCHIVE_DRAWN);
    if (drawn != NULL) {
        archive_drawn_write(&a->drawn, drawn->out);
    }
    return archive_status(a, err);
}
