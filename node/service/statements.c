#include "node/service/statements.h"

#include "base/bytes.h"
#include "base/file.h"
#include "base/time_units.h"
#include "base/wall_clock.h"
#include "node/common/logline.h"
#include "proto/codec/guard.h"
#include "proto/proof/witness_files.h"
#include <zhurnal/v1/proof.pb-c.h>

#include <assert.h>
#include <dirent.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>

#define SUFFIX ".statement"

enum {
    ENCODED_MAX = NOTE_KEY_TEXT_SIZE + 2 * STATEMENT_NOTE_MAX + 32,
    FILE_NAME_SIZE = 32 + NOTE_NAME_SIZE,
};

int statement_read(const struct statements *statements, const char *key, const char *note,
    struct statement *statement, struct error *err)
{
    *statement = (struct statement){0};
    if (note_key_parse(bytes_of_text(key), &statement->key, err) != STATUS_OK) {
        return error_wrap(err, STATUS_INVALID, "key");
    }
    if (strlen(note) > STATEMENT_NOTE_MAX) {
        return error_set(err, STATUS_INVALID, "a note has at most %d bytes", STATEMENT_NOTE_MAX);
    }
    struct witness_alarm alarm;
    struct statement_note *kept = &statement->alarm;
    int status = alarm_open(bytes_of_text(note), &statement->key, &alarm, &kept->time, err);
    if (status == STATUS_INVALID) {
        kept = &statement->cosigned;
        status = checkpoint_open_cosigned(
            bytes_of_text(note), &statement->key, &alarm.shown, &kept->time, err);
    }
    if (status != STATUS_OK) {
        return error_wrap(err, STATUS_INVALID, "note");
    }
    if (memcmp(alarm.shown.cluster, statements->cluster, UUID_SIZE) != 0) {
        return error_set(err, STATUS_INVALID, "the note is about another cluster");
    }
    statement->school = alarm.shown.school;
    memcpy(kept->text, note, strlen(note) + 1);
    return STATUS_OK;
}

static bool has_note(const struct statement_note *note)
{
    return note->text[0] != '\0';
}

/* ---- places ---- */

static int find_place(struct statements *statements, const struct signed_settings *settings,
    const struct statement *statement, struct statement_place **found, struct error *err)
{
    unsigned of_witness = 0;
    unsigned of_school = 0;
    struct statement_place *place;
    LIST_FOREACH(place, &statements->places, link)
    {
        const char *name = place->statement.key.name;
        bool same_witness = strcmp(name, statement->key.name) == 0;
        bool same_school = place->statement.school == statement->school;
        if (same_witness && same_school) {
            *found = place;
            return STATUS_OK;
        }
        of_witness += same_witness;
        of_school += same_school && settings != NULL &&
            signed_settings_revocation(settings, IDENTITY_WITNESS, name) == NULL;
    }
    if (of_witness >= STATEMENTS_OF_WITNESS_MAX) {
        return error_set(err, STATUS_FULL, "a witness may report on at most %d schools",
            STATEMENTS_OF_WITNESS_MAX);
    }
    if (of_school >= STATEMENTS_OF_SCHOOL_MAX) {
        return error_set(err, STATUS_FULL,
            "the school has %d witnesses already: the administrator must revoke one that is gone",
            STATEMENTS_OF_SCHOOL_MAX);
    }
    *found = calloc(1, sizeof **found);
    if (*found == NULL) {
        return error_no_memory(err);
    }
    (*found)->statement.school = statement->school;
    (*found)->statement.key = statement->key;
    LIST_INSERT_HEAD(&statements->places, *found, link);
    return STATUS_OK;
}

/* Whether `note` may replace `old`. It may if it is later, or the same (a repeated call). It also
 * may if `old` is dated in the future, because a wrong clock has then dated `old`. */
static bool may_follow(const struct statement_note *note, const struct statement_note *old)
{
    return !has_note(note) || !has_note(old) || note->time > old->time ||
        old->time > wall_clock_ms() / MS_IN_S + STATEMENT_AHEAD_SECONDS ||
        strcmp(note->text, old->text) == 0;
}

static int merge(struct statement *statement, const struct statement *old, struct error *err)
{
    const struct statement_note *note =
        has_note(&statement->alarm) ? &statement->alarm : &statement->cosigned;
    /* What an earlier key has signed is dropped, so the new note must be later than all of it. */
    bool same_key = note_key_equal(&statement->key, &old->key);
    if (!may_follow(same_key ? &statement->cosigned : note, &old->cosigned) ||
        !may_follow(same_key ? &statement->alarm : note, &old->alarm)) {
        return error_set(err, STATUS_PRECONDITION,
            "this node has a newer cosignature or alarm of this witness. Check the clock of the "
            "witness, and that no other machine uses its certificate");
    }
    if (same_key && !has_note(&statement->cosigned)) {
        statement->cosigned = old->cosigned;
    }
    if (same_key && !has_note(&statement->alarm)) {
        statement->alarm = old->alarm;
    }
    return STATUS_OK;
}

int statement_begin(struct statements *statements, const struct signed_settings *settings,
    struct statement *statement, struct statement_place **place, struct error *err)
{
    int status = find_place(statements, settings, statement, place, err);
    if (status != STATUS_OK) {
        return status;
    }
    assert(*place != NULL);
    if ((*place)->is_saving) {
        return error_set(
            err, STATUS_BUSY, "the last cosignature or alarm is still being saved: try again");
    }
    status = merge(statement, &(*place)->statement, err);
    (*place)->is_saving = status == STATUS_OK;
    return status;
}

void statement_end(struct statement_place *place, const struct statement *saved)
{
    place->is_saving = false;
    if (saved != NULL) {
        place->statement = *saved;
    }
}

/* ---- encoding ---- */

/* The casts are safe: the message is only encoded. */
static Zhurnal__V1__WitnessStatement message_of(
    const struct statement *statement, char key[NOTE_KEY_TEXT_SIZE])
{
    Zhurnal__V1__WitnessStatement message = ZHURNAL__V1__WITNESS_STATEMENT__INIT;
    message.key = note_key_text(&statement->key, key);
    message.cosigned = (char *)statement->cosigned.text;
    message.alarm = (char *)statement->alarm.text;
    return message;
}

int statements_encode(const struct statements *statements, uint64_t school, struct buffer *out)
{
    const struct statement_place *place;
    LIST_FOREACH(place, &statements->places, link)
    {
        const struct statement *statement = &place->statement;
        if (statement->school != school ||
            (!has_note(&statement->cosigned) && !has_note(&statement->alarm))) {
            continue;
        }
        /* Encoded messages that follow each other are one message with all their fields. */
        char key[NOTE_KEY_TEXT_SIZE];
        Zhurnal__V1__WitnessStatement message = message_of(statement, key);
        Zhurnal__V1__WitnessStatement *list = &message;
        Zhurnal__V1__GetProofResponse response = ZHURNAL__V1__GET_PROOF_RESPONSE__INIT;
        response.witnesses = &list;
        response.n_witnesses = 1;
        uint8_t *room = buffer_reserve(out, ENCODED_MAX);
        if (room == NULL) {
            return STATUS_NO_MEMORY;
        }
        buffer_commit(out, zhurnal__v1__get_proof_response__pack(&response, room));
    }
    return STATUS_OK;
}

/* ---- for receipts ---- */

/* The node has checked only the witness's own line of the note, so no other line is handed on. */
static int copy_cosignature(
    const struct statement *statement, struct arena *arena, struct cosignature *copy)
{
    const struct note_keys own = {.count = 1, .keys = {statement->key}};
    const struct bytes whole = bytes_of_text(statement->cosigned.text);
    struct signed_note note;
    struct buffer kept = {0};
    if (checkpoint_parse(whole, &copy->checkpoint, NULL) == STATUS_OK &&
        signed_note_parse(whole, &note, NULL) == STATUS_OK &&
        signed_note_keep(&note, &own, &kept) == STATUS_OK &&
        signed_note_parse(buffer_bytes(&kept), &note, NULL) == STATUS_OK) {
        copy->line = bytes_of(
            arena_copy(arena, note.signatures.data, note.signatures.size), note.signatures.size);
    }
    buffer_deinit(&kept);
    return copy->line.data != NULL ? STATUS_OK : STATUS_NO_MEMORY;
}

int statements_copy_cosignatures(const struct statements *statements,
    const struct signed_settings *settings, uint64_t school, struct arena *arena,
    struct cosignatures *found)
{
    int status = STATUS_OK;
    const struct statement_place *place;
    *found = (struct cosignatures){0};
    LIST_FOREACH(place, &statements->places, link)
    {
        const struct statement *statement = &place->statement;
        if (status == STATUS_OK && found->count < STATEMENTS_OF_SCHOOL_MAX &&
            statement->school == school && has_note(&statement->cosigned) &&
            (settings == NULL ||
                signed_settings_revocation(settings, IDENTITY_WITNESS, statement->key.name) ==
                    NULL)) {
            status = copy_cosignature(statement, arena, &found->items[found->count++]);
        }
    }
    return status;
}

/* ---- files ---- */

static const char *file_name(const struct statement *statement, char out[FILE_NAME_SIZE])
{
    (void)snprintf(
        out, FILE_NAME_SIZE, "%" PRIu64 "-%s" SUFFIX, statement->school, statement->key.name);
    return out;
}

int statement_save(const char *folder, const struct statement *statement, struct error *err)
{
    char key[NOTE_KEY_TEXT_SIZE];
    char name[FILE_NAME_SIZE];
    char path[DIRECTORY_PATH_SIZE];
    uint8_t encoded[ENCODED_MAX];
    const Zhurnal__V1__WitnessStatement message = message_of(statement, key);
    size_t size = zhurnal__v1__witness_statement__pack(&message, encoded);
    if (directory_join(path, folder, file_name(statement, name)) != STATUS_OK) {
        return error_set(err, STATUS_IO, "the path of the data directory is too long");
    }
    int status = directory_make(folder, err);
    return status != STATUS_OK
        ? status
        : file_replace(path, bytes_of(encoded, size), FILE_OF_DIRECTORY_OWNER, err);
}

static bool load_note(
    struct statements *statements, const char *name, const char *key, const char *note)
{
    char expected[FILE_NAME_SIZE];
    struct statement statement;
    struct statement_place *place = NULL;
    if (note[0] == '\0') {
        return true;
    }
    if (statement_read(statements, key, note, &statement, NULL) != STATUS_OK ||
        strcmp(name, file_name(&statement, expected)) != 0 ||
        statement_begin(statements, NULL, &statement, &place, NULL) != STATUS_OK) {
        return false;
    }
    assert(place != NULL);
    statement_end(place, &statement);
    return true;
}

static bool load_file(struct statements *statements, const char *name)
{
    struct buffer encoded = {0};
    struct arena arena;
    arena_init(&arena, guard_arena_limit(ENCODED_MAX));
    const Zhurnal__V1__WitnessStatement *message = NULL;
    if (witness_file_read(statements->folder, name, ENCODED_MAX, &encoded, NULL) == STATUS_OK) {
        message = (const void *)guard_decode(
            &zhurnal__v1__witness_statement__descriptor, buffer_bytes(&encoded), &arena, NULL);
    }
    bool loaded = message != NULL && load_note(statements, name, message->key, message->alarm) &&
        load_note(statements, name, message->key, message->cosigned);
    arena_reset(&arena);
    buffer_deinit(&encoded);
    return loaded;
}

void statements_open(
    struct statements *statements, const char *data, const uint8_t cluster[UUID_SIZE])
{
    *statements = (struct statements){0};
    memcpy(statements->cluster, cluster, UUID_SIZE);
    (void)snprintf(statements->folder, sizeof statements->folder, "%s/witnesses", data);
    DIR *stream = opendir(statements->folder);
    if (stream == NULL) {
        return;
    }
    /* No other thread has this stream. NOLINTNEXTLINE(concurrency-mt-unsafe) */
    for (const struct dirent *item; (item = readdir(stream)) != NULL;) {
        const char *dot = strrchr(item->d_name, '.');
        if (dot != NULL && strcmp(dot, SUFFIX) == 0 && !load_file(statements, item->d_name)) {
            log_warn("a cosignature or alarm of a witness is damaged, and is ignored until the "
                     "next witness check: file=%s/%s",
                statements->folder, item->d_name);
        }
    }
    (void)closedir(stream);
}

void statements_close(struct statements *statements)
{
    struct statement_place *place = LIST_FIRST(&statements->places);
    while (place != NULL) {
        struct statement_place *next = LIST_NEXT(place, link);
        free(place);
        place = next;
    }
    LIST_INIT(&statements->places);
}
