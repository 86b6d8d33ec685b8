#include "documents/archive/archive_check.h"

#include "base/text_match.h"
#include "documents/archive/archive_entry.h"
#include "proto/codec/wire.h"
#include "proto/proof/merkle.h"
#include "proto/proof/proof_text.h"

#include <inttypes.h>
#include <stdlib.h>

enum { ENTRY_RECORDED_AT = 4, YEAR_OPENED_LABEL = 2, NAME_SHOWN_MAX = 200 };

struct checker {
    struct archive_files files;
    struct archive_findings *found;
    struct error *err;
    struct note_keys keys;
    struct bytes leaves;
    struct archive_names names;
    struct archive_erasures erasures;
};

#define DAMAGED(c, ...) error_set((c)->err, STATUS_CORRUPT, __VA_ARGS__)

/* Returns the position of the file, or files.count if there is no such file. */
static size_t place_of(struct archive_files files, struct bytes name)
{
    size_t i = 0;
    while (i < files.count && !bytes_equal(name, bytes_of_text(files.at[i].name))) {
        i++;
    }
    return i;
}

const struct archive_file *archive_files_find(struct archive_files files, const char *name)
{
    const size_t i = place_of(files, bytes_of_text(name));
    return i < files.count ? &files.at[i] : NULL;
}

static int read_file(struct checker *c, const char *name, struct bytes *bytes)
{
    const struct archive_file *file = archive_files_find(c->files, name);
    *bytes = file != NULL ? file->bytes : bytes_of("", 0);
    return file != NULL ? STATUS_OK : DAMAGED(c, "the file %s is missing", name);
}

/* ---- SHA256SUMS ---- */

bool archive_ignores(const char *name)
{
    const char *slash = strrchr(name, '/');
    const char *last = slash != NULL ? slash + 1 : name;
    return text_begins_with(name, ARCHIVE_SUMS) || text_begins_with(name, "__pycache__/") ||
        *last == '.' || strcmp(last, "Thumbs.db") == 0 || strcmp(last, "desktop.ini") == 0;
}

static int check_sum(struct checker *c, struct bytes *rest, bool *is_listed)
{
    struct bytes digits;
    struct bytes name;
    uint8_t listed[SHA256_SIZE];
    uint8_t hash[SHA256_SIZE];
    if (!proof_take_until(rest, ' ', &digits) || !proof_unhex(digits, listed, SHA256_SIZE) ||
        !proof_take_word(rest, " ") || !proof_take_until(rest, '\n', &name)) {
        return DAMAGED(c, "line %zu of " ARCHIVE_SUMS " is damaged", c->found->file_count + 1);
    }
    const size_t i = place_of(c->files, name);
    if (i == c->files.count) {
        return DAMAGED(c, "the file %.*s is missing",
            name.size < NAME_SHOWN_MAX ? (int)name.size : NAME_SHOWN_MAX, (const char *)name.data);
    }
    sha256_of(c->files.at[i].bytes, hash);
    is_listed[i] = true;
    c->found->file_count++;
    return memcmp(hash, listed, SHA256_SIZE) == 0
        ? STATUS_OK
        : DAMAGED(c, "the file %s is not the one that " ARCHIVE_SUMS " lists", c->files.at[i].name);
}

static int check_sums(struct checker *c, const uint8_t *trusted)
{
    struct bytes rest;
    bool *is_listed = calloc(c->files.count + 1, sizeof *is_listed);
    if (is_listed == NULL) {
        return error_no_memory(c->err);
    }
    int status = read_file(c, ARCHIVE_SUMS, &rest);
    sha256_of(rest, c->found->sums_sha256);
    if (status == STATUS_OK && trusted != NULL &&
        memcmp(trusted, c->found->sums_sha256, SHA256_SIZE) != 0) {
        status = DAMAGED(c, ARCHIVE_SUMS " has another fingerprint than the one that you gave");
    }
    while (status == STATUS_OK && rest.size > 0) {
        status = check_sum(c, &rest, is_listed);
    }
    for (size_t i = 0; status == STATUS_OK && i < c->files.count; i++) {
        if (!is_listed[i] && !archive_ignores(c->files.at[i].name)) {
            status = DAMAGED(c, "the file %s is not in " ARCHIVE_SUMS, c->files.at[i].name);
        }
    }
    free(is_listed);
    return status;
}

/* ---- checkpoints ---- */

static struct archive_signer *find_signer(
    struct archive_findings *found, const struct note_key *key)
{
    for (size_t i = 0; i < found->signer_count; i++) {
        if (note_key_equal(&found->signers[i].key, key)) {
            return &found->signers[i];
        }
    }
    return NULL;
}

static void note_signer(struct archive_findings *found, const struct archive_signer *signer)
{
    struct archive_signer *known = find_signer(found, &signer->key);
    if (known == NULL) {
        found->signers[found->signer_count++] = *signer;
    } else if (known->size < signer->size) {
        *known = *signer;
    }
}

/* Checks that a key of type `needed` has signed the note, and no known key's signature is wrong. */
static int check_signatures(struct checker *c, const char *name, struct bytes bytes, uint64_t size,
    enum note_key_type needed)
{
    char log_name[CHECKPOINT_KEY_NAME_SIZE];
    struct signed_note note;
    bool is_signed = false;
    int status = signed_note_parse(bytes, &note, c->err);
    checkpoint_key_name(c->found->checkpoint.cluster, log_name);
    for (size_t i = 0; status == STATUS_OK && i < c->keys.count; i++) {
        struct archive_signer signer = {.key = c->keys.keys[i], .size = size};
        const int verified = signed_note_verify(&note, &signer.key, &signer.time_s);
        if (verified == STATUS_CORRUPT) {
            status = DAMAGED(c, "%s: the signature of %s is wrong", name, signer.key.name);
        } else if (verified == STATUS_OK &&
            (signer.key.type == NOTE_KEY_WITNESS || strcmp(signer.key.name, log_name) == 0)) {
            note_signer(c->found, &signer);
            is_signed |= signer.key.type == needed;
        }
    }
    return status != STATUS_OK || is_signed
        ? status
        : DAMAGED(c, "%s: no %s of the file keys has signed it", name,
              needed == NOTE_KEY_LOG ? "cluster" : "witness");
}

static int check_note(
    struct checker *c, const char *name, struct bytes bytes, enum note_key_type needed)
{
    const struct checkpoint *whole = &c->found->checkpoint;
    struct checkpoint checkpoint;
    uint8_t root[SHA256_SIZE];
    if (checkpoint_parse(bytes, &checkpoint, c->err) != STATUS_OK) {
        return error_wrap(c->err, STATUS_CORRUPT, "%s", name);
    }
    c->found->checkpoint = needed == NOTE_KEY_LOG ? checkpoint : *whole;
    int status = check_signatures(c, name, bytes, checkpoint.size, needed);
    if (status != STATUS_OK) {
        return status;
    }
    if (memcmp(checkpoint.cluster, whole->cluster, UUID_SIZE) != 0 ||
        checkpoint.school != whole->school || checkpoint.size > whole->size) {
        return DAMAGED(c, "%s is about other entries than those of the archive", name);
    }
    if (c->leaves.size % SHA256_SIZE != 0 || c->leaves.size / SHA256_SIZE != whole->size) {
        return DAMAGED(c, "the file leaves must have %" PRIu64 " hashes", whole->size);
    }
    merkle_root_of(bytes_of(c->leaves.data, (size_t)checkpoint.size * SHA256_SIZE), root);
    return memcmp(root, checkpoint.root, SHA256_SIZE) == 0
        ? STATUS_OK
        : DAMAGED(c, "the file leaves does not give the root of %s", name);
}

static int check_checkpoints(struct checker *c)
{
    struct bytes keys;
    struct bytes note;
    if (read_file(c, "keys", &keys) != STATUS_OK ||
        read_file(c, "checkpoint", &note) != STATUS_OK ||
        read_file(c, "leaves", &c->leaves) != STATUS_OK) {
        return STATUS_CORRUPT;
    }
    if (note_keys_parse(keys, &c->keys, c->err) != STATUS_OK) {
        return error_wrap(c->err, STATUS_CORRUPT, "keys");
    }
    int status = check_note(c, "checkpoint", note, NOTE_KEY_LOG);
    for (size_t i = 0; status == STATUS_OK && i < c->files.count; i++) {
        const struct archive_file *file = &c->files.at[i];
        if (text_begins_with(file->name, "cosigned/") && !archive_ignores(file->name)) {
            status = check_note(c, file->name, file->bytes, NOTE_KEY_WITNESS);
        }
    }
    return status;
}

static int check_trusted_keys(struct checker *c, const struct note_keys *trusted)
{
    bool has_log_key = false;
    bool log_has_signed = false;
    for (size_t i = 0; i < trusted->count; i++) {
        const struct note_key *key = &trusted->keys[i];
        const struct archive_signer *signer = find_signer(c->found, key);
        if (key->type == NOTE_KEY_WITNESS && signer == NULL) {
            return DAMAGED(c, "the witness %s has not signed this archive", key->name);
        }
        has_log_key |= key->type == NOTE_KEY_LOG;
        log_has_signed |= key->type == NOTE_KEY_LOG && signer != NULL &&
            signer->size == c->found->checkpoint.size;
    }
    return has_log_key && !log_has_signed
        ? DAMAGED(c, "none of the cluster's keys that you gave has signed the checkpoint")
        : STATUS_OK;
}

/* ---- entries ---- */

struct entry_file {
    const char *name;
    struct bytes rest;
    struct archive_entry next;
    bool has_next;
};

static int advance(struct checker *c, struct entry_file *file)
{
    file->has_next = file->rest.size > 0;
    return !file->has_next || archive_entry_take(&file->rest, &file->next)
        ? STATUS_OK
        : DAMAGED(c, "the file %s is cut or damaged", file->name);
}

static int check_leaf(
    struct checker *c, const struct archive_entry *entry, const uint8_t *bare, uint64_t n)
{
    uint8_t leaf[SHA256_SIZE] = {0};
    if (bare != NULL) {
        archive_entry_leaf(entry, bare, leaf);
    }
    return bare != NULL && memcmp(leaf, c->leaves.data + (n - 1) * SHA256_SIZE, SHA256_SIZE) == 0
        ? STATUS_OK
        : DAMAGED(c, "entry %" PRIu64 " was changed", n);
}

static int check_omitted(struct checker *c, const struct archive_entry *entry, uint64_t n)
{
    int status =
        check_leaf(c, entry, entry->payload.size == SHA256_SIZE ? entry->payload.data : NULL, n);
    c->found->omitted++;
    return status == STATUS_OK &&
            (c->found->first_of_year != 0 || !archive_entry_may_be_omitted(entry))
        ? DAMAGED(c, "entry %" PRIu64 " is omitted, but the year needs it", n)
        : status;
}

static int check_entry(struct checker *c, const struct archive_entry *entry, uint64_t n)
{
    struct archive_findings *found = c->found;
    struct bytes opened = {0};
    struct bytes label;
    uint8_t bare[SHA256_SIZE];
    archive_entry_bare_hash(entry, bare);
    if (check_leaf(c, entry, bare, n) != STATUS_OK) {
        return STATUS_CORRUPT;
    }
    if (archive_entry_opens(entry, found->year, &opened) && found->first_of_year == 0) {
        found->first_of_year = n;
    }
    if (wire_first(opened, YEAR_OPENED_LABEL, &label) && label.size < sizeof found->label) {
        memcpy(found->label, label.data, label.size);
        found->label[label.size] = '\0';
    }
    found->last_ms = (int64_t)wire_scalar(entry->payload, ENTRY_RECORDED_AT, 0);
    return archive_entry_note_erased(entry, &c->names, &c->erasures) == STATUS_OK
        ? STATUS_OK
        : error_no_memory(c->err);
}

static bool comes_next(const struct entry_file *file, uint64_t n)
{
    return file->has_next && archive_entry_school_index(&file->next) == n;
}

static int check_entries(struct checker *c)
{
    struct entry_file whole = {.name = "entries"};
    struct entry_file omitted = {.name = "omitted"};
    struct bytes year;
    if (read_file(c, whole.name, &whole.rest) != STATUS_OK || advance(c, &whole) != STATUS_OK ||
        read_file(c, omitted.name, &omitted.rest) != STATUS_OK ||
        advance(c, &omitted) != STATUS_OK || read_file(c, "year", &year) != STATUS_OK) {
        return STATUS_CORRUPT;
    }
    int status = proof_take_number(&year, '\n', &c->found->year) && year.size == 0
        ? STATUS_OK
        : DAMAGED(c, "the file year is damaged");
    for (uint64_t n = 1; status == STATUS_OK && n <= c->found->checkpoint.size; n++) {
        struct entry_file *file = comes_next(&omitted, n) ? &omitted : &whole;
        status = !comes_next(file, n) ? DAMAGED(c, "entry %" PRIu64 " is missing or moved", n)
            : file == &omitted        ? check_omitted(c, &file->next, n)
                                      : check_entry(c, &file->next, n);
        status = status == STATUS_OK ? advance(c, file) : status;
    }
    if (status == STATUS_OK && (whole.has_next || omitted.has_next)) {
        return DAMAGED(c, "the archive has more entries than its checkpoint");
    }
    const uint64_t unblocked = archive_erasures_find_unblocked(&c->erasures);
    if (status == STATUS_OK && unblocked != 0) {
        return DAMAGED(c, "a name was erased from entry %" PRIu64, unblocked);
    }
    return status == STATUS_OK && c->found->first_of_year == 0
        ? DAMAGED(c, "no entry opens the year that the file year names")
        : status;
}

int archive_check(struct archive_files files, const struct archive_trust *trust,
    struct archive_findings *findings, struct error *err)
{
    struct checker *c = calloc(1, sizeof *c);
    if (c == NULL) {
        return error_no_memory(err);
    }
    *findings = (struct archive_findings){0};
    c->files = files;
    c->found = findings;
    c->err = err;
    int status = check_sums(c, trust->sums_sha256);
    status = status == STATUS_OK ? check_checkpoints(c) : status;
    if (status == STATUS_OK && trust->keys != NULL) {
        status = check_trusted_keys(c, trust->keys);
    }
    status = status == STATUS_OK ? check_entries(c) : status;
    archive_erasures_deinit(&c->erasures);
    free(c);
    return status;
}
