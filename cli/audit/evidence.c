#include "cli/audit/evidence.h"

#include "base/array.h"
#include "base/file.h"
#include "cli/common/command.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <unistd.h>

static void free_piece(struct evidence *piece)
{
    buffer_deinit(&piece->note);
    buffer_deinit(&piece->report.checkpoints);
    buffer_deinit(&piece->leaves);
    buffer_deinit(&piece->recoveries);
    buffer_deinit(&piece->times);
}

/* Notes that the piece's checkpoint was seen at this time, unless that is 0. */
static bool add_time(struct evidence *piece, int64_t time_s)
{
    const struct witness_time seen = {
        .time = time_s, .size = piece->checkpoint.size, .epoch = piece->checkpoint.epoch};
    return time_s == 0 || buffer_append(&piece->times, &seen, sizeof seen) == STATUS_OK;
}

static bool add_time_of_cosignature(struct evidence *piece)
{
    struct signed_note note;
    return piece->kind == EVIDENCE_RECEIPT ||
        signed_note_parse(buffer_bytes(&piece->note), &note, NULL) != STATUS_OK ||
        add_time(piece, signed_note_cosigned_at(&note));
}

int evidence_add(struct evidence_list *list, struct evidence *piece, struct error *err)
{
    const bool is_full = list->count == EVIDENCE_PIECES_MAX;
    struct evidence *grown = is_full || !add_time_of_cosignature(piece)
        ? NULL
        : array_grow(list->pieces, list->count + 1, sizeof *grown, &list->room);
    if (grown == NULL) {
        free_piece(piece);
        return is_full
            ? error_set(err, STATUS_TOO_LARGE,
                  "one run compares at most %d reports and checkpoints", EVIDENCE_PIECES_MAX)
            : error_no_memory(err);
    }
    list->pieces = grown;
    list->pieces[list->count++] = *piece;
    return STATUS_OK;
}

void evidence_free(struct evidence_list *list)
{
    for (size_t i = 0; i < list->count; i++) {
        free_piece(&list->pieces[i]);
    }
    free(list->pieces);
    *list = (struct evidence_list){0};
}

/* ---- directories ---- */

static int read_in(const char *directory, const char *name, struct buffer *out, struct error *err)
{
    char path[CLI_PATH_SIZE];
    (void)snprintf(path, sizeof path, "%s/%s", directory, name);
    return file_read(path, BUFFER_SIZE_MAX / 2, out, err);
}

/* Reads the files `checkpoint` and `leaves` of an archive, or of a witness's saved history. */
static int read_leaves(struct evidence_list *list, const char *directory, struct error *err)
{
    struct evidence piece = {.kind = EVIDENCE_LEAVES, .file = directory};
    uint8_t root[SHA256_SIZE] = {0};
    int status = read_in(directory, "checkpoint", &piece.note, err);
    if (status == STATUS_OK) {
        status = checkpoint_parse(buffer_bytes(&piece.note), &piece.checkpoint, err);
    }
    if (status == STATUS_OK) {
        status = read_in(directory, "leaves", &piece.leaves, err);
    }
    if (status == STATUS_OK && piece.leaves.size / SHA256_SIZE >= piece.checkpoint.size) {
        piece.leaves.size = (size_t)piece.checkpoint.size * SHA256_SIZE;
        merkle_root_of(buffer_bytes(&piece.leaves), root);
    }
    if (status == STATUS_OK && memcmp(root, piece.checkpoint.root, SHA256_SIZE) != 0) {
        status = error_set(err, STATUS_CORRUPT,
            "it is damaged: its leaf hashes do not match the root hash of its checkpoint");
    }
    if (status != STATUS_OK) {
        free_piece(&piece);
        return status;
    }
    return evidence_add(list, &piece, err);
}

int evidence_add_held(struct evidence_list *list, const char *directory,
    struct witness_school *kept, int64_t last_s, struct error *err)
{
    struct witness_copy *held = &kept->held;
    if (held->note.size == 0) {
        return STATUS_OK;
    }
    struct evidence piece = {.kind = EVIDENCE_LEAVES,
        .file = directory,
        .checkpoint = held->checkpoint,
        .note = held->note,
        .leaves = held->leaves,
        .recoveries = held->recoveries,
        .knows_recoveries = true};
    *held = (struct witness_copy){0};
    int status = witness_times_read(kept, &piece.times, err);
    if (status == STATUS_OK && !add_time(&piece, last_s)) {
        status = error_no_memory(err);
    }
    if (status != STATUS_OK) {
        free_piece(&piece);
        return status;
    }
    return evidence_add(list, &piece, err);
}

bool evidence_is_of_audit(const struct evidence *piece)
{
    static const char line[] = "\n— " EVIDENCE_AUDIT_SIGNER " ";
    const struct bytes note = buffer_bytes(&piece->note);
    return note.size > 0 && memmem(note.data, note.size, line, strlen(line)) != NULL;
}

static int read_witnessed_school(
    struct evidence_list *list, const char *directory, uint64_t school, struct error *err)
{
    struct witness_school kept;
    int status = witness_school_read(&kept, directory, school, err);
    for (size_t i = 0; status == STATUS_OK && i < kept.case_count; i++) {
        if (kept.cases[i].accepted != 0) {
            say("the witness has accepted a difference in school %" PRIu64
                ". To see it, use --against %s/cases/%u/held",
                school, kept.path, kept.cases[i].number);
        }
    }
    status = status == STATUS_OK ? evidence_add_held(list, directory, &kept, 0, err) : status;
    witness_school_free(&kept);
    return status;
}

static int read_directory(struct evidence_list *list, const char *directory, struct error *err)
{
    char path[CLI_PATH_SIZE];
    (void)snprintf(path, sizeof path, "%s/leaves", directory);
    if (access(path, F_OK) == 0) {
        return read_leaves(list, directory, err);
    }
    const size_t before = list->count;
    uint64_t *schools = NULL;
    size_t count = 0;
    int status = witness_dir_schools(directory, &schools, &count, err);
    for (size_t i = 0; i < count && status == STATUS_OK; i++) {
        status = read_witnessed_school(list, directory, schools[i], err);
    }
    free(schools);
    return status == STATUS_OK && list->count == before
        ? error_set(
              err, STATUS_INVALID, "this directory is not an archive, and has no data of a witness")
        : status;
}

int evidence_read(struct evidence_list *list, const char *path, struct error *err)
{
    struct stat file;
    struct buffer contents = {0};
    int status;
    if (stat(path, &file) == 0 && S_ISDIR(file.st_mode)) {
        status = read_directory(list, path, err);
    } else {
        const char *source = strcmp(path, "-") == 0 ? "/dev/stdin" : path;
        if (file_read(source, EVIDENCE_FILE_MAX, &contents, err) != STATUS_OK) {
            buffer_deinit(&contents);
            return err->status;
        }
        status = evidence_parse(list, path, buffer_bytes(&contents), err);
        buffer_deinit(&contents);
    }
    return status == STATUS_OK ? status : error_wrap(err, status, "%s", path);
}

/* ---- recoveries ---- */

struct proof_history evidence_history(const struct buffer *recoveries)
{
    return (struct proof_history){.recoveries = (const void *)recoveries->bytes,
        .recovery_count = recoveries->size / sizeof(struct proof_recovery)};
}

uint64_t evidence_first_epoch(const struct proof_history *shown, const struct checkpoint *present)
{
    enum { FOUNDING_EPOCH = 1 };
    return shown->recovery_count > 0 ? FOUNDING_EPOCH : present->epoch;
}

/* Returns 0 if the log was never in `epoch`: a restore may then have dropped any entry. */
uint64_t evidence_limit_since(
    uint64_t epoch, const struct proof_history *shown, uint64_t first_epoch)
{
    uint64_t limit = COMPARISON_NO_LIMIT;
    for (size_t i = shown->recovery_count; i > 0; i--) {
        const struct proof_recovery *recovery = &shown->recoveries[i - 1];
        if (recovery->epoch == epoch) {
            return limit;
        }
        limit = recovery->kept < limit ? recovery->kept : limit;
    }
    return epoch == first_epoch ? limit : 0;
}

uint64_t evidence_limit(
    const struct evidence *piece, const struct proof_history *shown, uint64_t first_epoch)
{
    if (piece->knows_recoveries) {
        const struct proof_history held = evidence_history(&piece->recoveries);
        return comparison_limit(&held, shown);
    }
    return evidence_limit_since(piece->checkpoint.epoch, shown, first_epoch);
}
