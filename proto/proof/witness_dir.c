#include "proto/proof/witness_dir.h"

#include "base/array.h"
#include "base/integer.h"
#include "base/numbers.h"
#include "base/time_text.h"
#include "proto/proof/merkle.h"
#include "proto/proof/proof_text.h"
#include "proto/proof/witness_times.h"

#include <assert.h>
#include <dirent.h>
#include <errno.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <time.h>

enum {
    LINE_SIZE = 48, /* Enough for a line of two numbers. */
    BLOCK_LEVEL = 12,
    BLOCK_SIZE = WITNESS_BLOCK * SHA256_SIZE,
};
static_assert(WITNESS_BLOCK == 1 << BLOCK_LEVEL, "a block is a whole subtree");

static int damaged(const char *folder, const char *name, struct error *err)
{
    return error_set(err, STATUS_CORRUPT,
        "%s/%s is damaged or missing. Restore the witness's directory from a copy, or move the "
        "school's folder away to start again",
        folder, name);
}

/* ---- a copy: checkpoint, leaves and recoveries in one folder ---- */

struct proof_history witness_copy_history(const struct witness_copy *copy)
{
    return (struct proof_history){.leaves = buffer_bytes(&copy->leaves),
        .recoveries = (const void *)buffer_bytes(&copy->recoveries).data,
        .recovery_count = copy->recoveries.size / sizeof(struct proof_recovery)};
}

uint64_t witness_copy_skipped(const struct witness_copy *copy)
{
    return (uint64_t)copy->blocks.size / SHA256_SIZE * WITNESS_BLOCK;
}

bool witness_copy_fits(const struct witness_copy *copy)
{
    struct merkle_stream of_blocks = {0};
    struct merkle_stream all = {.size = witness_copy_skipped(copy)};
    uint8_t root[SHA256_SIZE];
    for (size_t at = 0; at < copy->blocks.size; at += SHA256_SIZE) {
        merkle_stream_add(&of_blocks, buffer_bytes(&copy->blocks).data + at);
    }
    memcpy(all.peaks[BLOCK_LEVEL], of_blocks.peaks, (MERKLE_LEVELS - BLOCK_LEVEL) * sizeof root);
    for (size_t at = 0; at + SHA256_SIZE <= copy->leaves.size; at += SHA256_SIZE) {
        merkle_stream_add(&all, buffer_bytes(&copy->leaves).data + at);
    }
    merkle_stream_root(&all, root);
    return all.size == copy->checkpoint.size &&
        memcmp(root, copy->checkpoint.root, SHA256_SIZE) == 0;
}

void witness_copy_free(struct witness_copy *copy)
{
    buffer_deinit(&copy->note);
    buffer_deinit(&copy->blocks);
    buffer_deinit(&copy->leaves);
    buffer_deinit(&copy->recoveries);
    *copy = (struct witness_copy){0};
}

static int read_recoveries(const char *folder, struct buffer *recoveries, struct error *err)
{
    struct buffer text = {0};
    int status = witness_file_read(
        folder, "recoveries", (size_t)WITNESS_RECOVERIES_MAX * LINE_SIZE, &text, err);
    for (struct bytes rest = buffer_bytes(&text); status == STATUS_OK && rest.size > 0;) {
        struct proof_recovery recovery;
        if (!proof_take_number(&rest, ' ', &recovery.epoch) ||
            !proof_take_number(&rest, '\n', &recovery.kept)) {
            status = damaged(folder, "recoveries", err);
        } else if (buffer_append(recoveries, &recovery, sizeof recovery) != STATUS_OK) {
            status = error_no_memory(err);
        }
    }
    buffer_deinit(&text);
    return status == STATUS_NOT_FOUND ? damaged(folder, "recoveries", err) : status;
}

static int read_leaves(const char *folder, struct witness_copy *copy, struct error *err)
{
    /* After a crash, the file may have more leaves than the checkpoint. */
    size_t from = (size_t)witness_copy_skipped(copy) * SHA256_SIZE;
    size_t size = (size_t)copy->checkpoint.size * SHA256_SIZE - from;
    int status = witness_file_read_at(folder, "leaves", from, size, &copy->leaves, err);
    if (status != STATUS_OK && status != STATUS_NOT_FOUND) {
        return status;
    }
    return witness_copy_fits(copy) ? STATUS_OK : damaged(folder, "leaves", err);
}

static bool is_block_whole(const char *folder, const struct witness_copy *copy, uint64_t turn)
{
    size_t number = (size_t)(turn % (copy->blocks.size / SHA256_SIZE));
    struct buffer leaves = {0};
    uint8_t root[SHA256_SIZE];
    (void)witness_file_read_at(folder, "leaves", number * BLOCK_SIZE, BLOCK_SIZE, &leaves, NULL);
    bool is_whole = leaves.size == BLOCK_SIZE;
    if (is_whole) {
        merkle_root_of(buffer_bytes(&leaves), root);
        is_whole =
            memcmp(root, buffer_bytes(&copy->blocks).data + number * SHA256_SIZE, sizeof root) == 0;
    }
    buffer_deinit(&leaves);
    return is_whole;
}

/* Reads the newest leaves, and only a subtree root for each block of older ones. False: they are
 * missing or do not give the checkpoint's root. Only reading all leaves shows what is damaged. */
static bool read_end(const char *folder, struct witness_copy *copy, uint64_t *turn)
{
    /* Leave the last leaf outside the blocks: reading it detects a truncated file at once. */
    size_t count = copy->checkpoint.size > 0 ? (copy->checkpoint.size - 1) / WITNESS_BLOCK : 0;
    struct buffer file = {0};
    (void)witness_file_read(folder, "blocks", sizeof *turn + count * SHA256_SIZE, &file, NULL);
    bool is_read = file.size > sizeof *turn && (file.size - sizeof *turn) % SHA256_SIZE == 0;
    if (is_read) {
        const uint8_t *at = buffer_bytes(&file).data;
        *turn = get_u64_le(at);
        is_read = buffer_append(&copy->blocks, at + sizeof *turn, file.size - sizeof *turn) ==
                STATUS_OK &&
            read_leaves(folder, copy, NULL) == STATUS_OK && is_block_whole(folder, copy, *turn);
    }
    if (!is_read) {
        buffer_clear(&copy->blocks);
        buffer_clear(&copy->leaves);
    }
    buffer_deinit(&file);
    return is_read;
}

/* Reads a stored history, with all leaves if turn is NULL. STATUS_NOT_FOUND: no checkpoint. */
static int read_copy(
    const char *folder, struct witness_copy *copy, uint64_t *turn, struct error *err)
{
    int status = witness_file_read(folder, "checkpoint", NOTE_SIZE_MAX, &copy->note, err);
    if (status != STATUS_OK) {
        return status;
    }
    if (checkpoint_parse(buffer_bytes(&copy->note), &copy->checkpoint, NULL) != STATUS_OK ||
        copy->checkpoint.size > WITNESS_ENTRIES_MAX) {
        return damaged(folder, "checkpoint", err);
    }
    if (turn == NULL || !read_end(folder, copy, turn)) {
        status = read_leaves(folder, copy, err);
    }
    return status != STATUS_OK ? status : read_recoveries(folder, &copy->recoveries, err);
}

static int write_blocks(
    const char *folder, const struct witness_copy *copy, uint64_t turn, struct error *err)
{
    struct buffer file = {0};
    uint8_t field[SHA256_SIZE];
    if (copy->checkpoint.size < WITNESS_BLOCK) {
        return STATUS_OK;
    }
    put_u64_le(field, turn);
    bool ok = buffer_append(&file, field, sizeof turn) == STATUS_OK &&
        buffer_append(&file, buffer_bytes(&copy->blocks).data, copy->blocks.size) == STATUS_OK;
    for (size_t at = 0; ok && at + BLOCK_SIZE <= copy->leaves.size; at += BLOCK_SIZE) {
        merkle_root_of(bytes_of(buffer_bytes(&copy->leaves).data + at, BLOCK_SIZE), field);
        ok = buffer_append(&file, field, sizeof field) == STATUS_OK;
    }
    int status = ok ? witness_file_replace(folder, "blocks", buffer_bytes(&file), err)
                    : error_no_memory(err);
    buffer_deinit(&file);
    return status;
}

/* Writes the leaves and the recoveries. The folder already has the leaves for which `copy` holds
 * only subtree roots, and the first `stored` bytes of copy->leaves. */
static int write_history(
    const char *folder, const struct witness_copy *copy, size_t stored, struct error *err)
{
    struct proof_history history = witness_copy_history(copy);
    assert(stored <= history.leaves.size);
    struct buffer text = {0};
    int status = STATUS_OK;
    for (size_t i = 0; i < history.recovery_count && status == STATUS_OK; i++) {
        char line[LINE_SIZE];
        snprintf(line, sizeof line, "%" PRIu64 " %" PRIu64 "\n", history.recoveries[i].epoch,
            history.recoveries[i].kept);
        status = buffer_append(&text, line, strlen(line)) == STATUS_OK ? STATUS_OK
                                                                       : error_no_memory(err);
    }
    if (status == STATUS_OK) {
        struct bytes tail = stored == 0
            ? history.leaves
            : bytes_of(history.leaves.data + stored, history.leaves.size - stored);
        size_t offset = (size_t)witness_copy_skipped(copy) * SHA256_SIZE + stored;
        status = witness_file_extend(folder, "leaves", offset, tail, err);
    }
    if (status == STATUS_OK) {
        status = witness_file_replace(folder, "recoveries", buffer_bytes(&text), err);
    }
    buffer_deinit(&text);
    return status;
}

static int write_copy(
    const char *folder, const struct witness_copy *copy, size_t stored, struct error *err)
{
    int status = write_history(folder, copy, stored, err);
    return status != STATUS_OK
        ? status
        : witness_file_replace(folder, "checkpoint", buffer_bytes(&copy->note), err);
}

/* ---- files that hold one time ---- */

/* *time gets 0 if the file is not there. */
static int read_time(const char *folder, const char *name, int64_t *time, struct error *err)
{
    struct buffer text = {0};
    uint64_t value = 0;
    int status = witness_file_read(folder, name, LINE_SIZE, &text, err);
    struct bytes rest = buffer_bytes(&text);
    if (status == STATUS_OK && (!proof_take_number(&rest, '\n', &value) || value > INT64_MAX)) {
        status = damaged(folder, name, err);
    }
    buffer_deinit(&text);
    *time = status == STATUS_OK ? (int64_t)value : 0;
    return status == STATUS_NOT_FOUND ? STATUS_OK : status;
}

static int write_time(const char *folder, const char *name, int64_t time, struct error *err)
{
    char line[LINE_SIZE];
    snprintf(line, sizeof line, "%" PRId64 "\n", time);
    return witness_file_replace(folder, name, bytes_of_text(line), err);
}

int witness_school_behind(
    const struct witness_school *kept, int64_t now, int64_t *since, struct error *err)
{
    int status = read_time(kept->path, "behind", since, err);
    /* A time in the future comes from a clock that was wrong, and would delay the alarm. */
    if (status != STATUS_OK || (*since != 0 && *since <= now)) {
        return status;
    }
    *since = now;
    return write_time(kept->path, "behind", now, err);
}

int witness_school_not_behind(const struct witness_school *kept, struct error *err)
{
    return witness_file_remove(kept->path, "behind", err);
}

/* ---- alarms, in the folder `cases` ---- */

static int case_folder(const struct witness_school *kept, unsigned number, const char *below,
    char out[WITNESS_PATH_SIZE], struct error *err)
{
    char name[LINE_SIZE];
    snprintf(name, sizeof name, "cases/%u%s", number, below);
    return witness_file_path(out, kept->path, name, err);
}

static int add_case(struct witness_school *kept, const struct witness_case *one, struct error *err)
{
    struct witness_case *cases =
        array_grow(kept->cases, kept->case_count + 1, sizeof *cases, &kept->case_room);
    if (cases == NULL) {
        return error_no_memory(err);
    }
    kept->cases = cases;
    kept->cases[kept->case_count++] = *one;
    return STATUS_OK;
}

/* Reads the next alarm. STATUS_NOT_FOUND: there is no further one. */
static int read_next_case(struct witness_school *kept, struct error *err)
{
    struct witness_case one = {.number = (unsigned)kept->case_count + 1};
    struct buffer text = {0};
    char folder[WITNESS_PATH_SIZE];
    int status = case_folder(kept, one.number, "", folder, err);
    if (status == STATUS_OK) {
        status = witness_file_read(folder, "alarm", ALARM_TEXT_SIZE, &text, err);
    }
    if (status == STATUS_OK && !alarm_parse_text(buffer_bytes(&text), &one.alarm)) {
        status = damaged(folder, "alarm", err);
    }
    buffer_deinit(&text);
    status = status != STATUS_OK ? status : read_time(folder, "accepted", &one.accepted, err);
    return status != STATUS_OK ? status : add_case(kept, &one, err);
}

static int read_case_copy(const struct witness_school *kept, unsigned number, const char *below,
    struct witness_copy *copy, struct error *err)
{
    char folder[WITNESS_PATH_SIZE];
    int status = case_folder(kept, number, below, folder, err);
    status = status != STATUS_OK ? status : read_copy(folder, copy, NULL, err);
    return status == STATUS_NOT_FOUND ? damaged(folder, "checkpoint", err) : status;
}

int witness_school_read_shown(const struct witness_school *kept, unsigned number,
    struct witness_copy *shown, struct error *err)
{
    *shown = (struct witness_copy){0};
    return read_case_copy(kept, number, "/shown", shown, err);
}

int witness_school_extend_shown(const struct witness_school *kept, unsigned number,
    const struct witness_copy *shown, size_t stored, struct error *err)
{
    char folder[WITNESS_PATH_SIZE];
    int status = case_folder(kept, number, "/shown", folder, err);
    return status != STATUS_OK ? status : write_copy(folder, shown, stored, err);
}

int witness_school_open_case(struct witness_school *kept, const struct witness_alarm *alarm,
    const struct witness_copy *shown, struct error *err)
{
    assert(kept->held.blocks.size == 0 && shown->blocks.size == 0);
    struct witness_case one = {.number = (unsigned)kept->case_count + 1, .alarm = *alarm};
    char folder[WITNESS_PATH_SIZE];
    char text[ALARM_TEXT_SIZE];
    alarm_text(alarm, text);
    int status = case_folder(kept, one.number, "/held", folder, err);
    status = status != STATUS_OK ? status : write_copy(folder, &kept->held, 0, err);
    if (status == STATUS_OK) {
        status = witness_school_extend_shown(kept, one.number, shown, 0, err);
    }
    status = status != STATUS_OK ? status : case_folder(kept, one.number, "", folder, err);
    if (status == STATUS_OK) {
        status = witness_file_replace(folder, "alarm", bytes_of_text(text), err);
    }
    return status != STATUS_OK ? status : add_case(kept, &one, err);
}

int witness_school_accept(struct witness_school *kept, int64_t now, struct error *err)
{
    assert(now > 0);
    int status = STATUS_OK;
    for (size_t i = 0; i < kept->case_count && status == STATUS_OK; i++) {
        char folder[WITNESS_PATH_SIZE];
        if (kept->cases[i].accepted == 0) {
            status = case_folder(kept, kept->cases[i].number, "", folder, err);
            status = status != STATUS_OK ? status : write_time(folder, "accepted", now, err);
            kept->cases[i].accepted = status == STATUS_OK ? now : 0;
        }
    }
    return status;
}

const struct witness_case *witness_school_alarm(const struct witness_school *kept)
{
    const struct witness_case *gravest = NULL;
    for (size_t i = 0; i < kept->case_count; i++) {
        const struct witness_case *one = &kept->cases[i];
        if (one->accepted == 0 && (gravest == NULL || one->alarm.word > gravest->alarm.word)) {
            gravest = one;
        }
    }
    return gravest;
}

/* ---- a school ---- */

int witness_dir_schools(const char *dir, uint64_t **schools, size_t *count, struct error *err)
{
    *schools = NULL;
    *count = 0;
    DIR *stream = opendir(dir);
    if (stream == NULL) {
        return error_set(err, errno == ENOENT ? STATUS_NOT_FOUND : STATUS_IO, "cannot read %s: %s",
            dir, strerrordesc_np(errno));
    }
    int status = STATUS_OK;
    size_t room = 0;
    /* No other thread has this stream. NOLINTNEXTLINE(concurrency-mt-unsafe) */
    for (const struct dirent *item; status == STATUS_OK && (item = readdir(stream)) != NULL;) {
        struct bytes name = bytes_of(item->d_name, strlen(item->d_name) + 1);
        uint64_t school = 0;
        if (!proof_take_number(&name, '\0', &school)) {
            continue;
        }
        uint64_t *more = array_grow(*schools, *count + 1, sizeof school, &room);
        if (more == NULL) {
            status = error_no_memory(err);
        } else {
            *schools = more;
            more[(*count)++] = school;
        }
    }
    closedir(stream);
    if (*count > 1) {
        qsort(*schools, *count, sizeof **schools, numbers_compare_at);
    }
    return status;
}

static int read_school(
    struct witness_school *kept, const char *dir, uint64_t school, bool whole, struct error *err)
{
    *kept = (struct witness_school){0};
    char name[LINE_SIZE];
    snprintf(name, sizeof name, "%" PRIu64, school);
    int status = witness_file_path(kept->path, dir, name, err);
    while (status == STATUS_OK) {
        status = read_next_case(kept, err);
    }
    if (status != STATUS_NOT_FOUND) {
        return status;
    }
    whole = whole || witness_school_alarm(kept) != NULL;
    status = read_copy(kept->path, &kept->held, whole ? NULL : &kept->turn, err);
    if (status == STATUS_NOT_FOUND && witness_school_alarm(kept) != NULL) {
        /* A crash interrupted replacing the leaves. The newest alarm has a copy of the old ones. */
        status = read_case_copy(kept, (unsigned)kept->case_count, "/held", &kept->held, err);
    } else if (status == STATUS_NOT_FOUND) {
        bool had_one = witness_file_exists(kept->path, "checkpoints");
        return had_one ? damaged(kept->path, "checkpoint", err) : STATUS_OK;
    }
    if (status == STATUS_OK && kept->held.checkpoint.school != school) {
        return damaged(kept->path, "checkpoint", err);
    }
    return status;
}

int witness_school_read(
    struct witness_school *kept, const char *dir, uint64_t school, struct error *err)
{
    return read_school(kept, dir, school, true, err);
}

int witness_school_read_end(
    struct witness_school *kept, const char *dir, uint64_t school, struct error *err)
{
    return read_school(kept, dir, school, false, err);
}

int witness_school_read_rest(struct witness_school *kept, struct error *err)
{
    struct witness_copy whole = {.checkpoint = kept->held.checkpoint};
    if (kept->held.blocks.size == 0) {
        return STATUS_OK;
    }
    int status = read_leaves(kept->path, &whole, err);
    if (status == STATUS_OK) {
        buffer_clear(&kept->held.blocks);
        buffer_deinit(&kept->held.leaves);
        kept->held.leaves = whole.leaves;
    } else {
        buffer_deinit(&whole.leaves);
    }
    return status;
}

void witness_school_free(struct witness_school *kept)
{
    witness_copy_free(&kept->held);
    free(kept->cases);
    kept->cases = NULL;
    kept->case_count = 0;
}

static int file_checkpoint(const struct witness_school *kept, int64_t now, struct error *err)
{
    char folder[WITNESS_PATH_SIZE];
    char day[TIME_TEXT_SIZE];
    (void)time_text_of_s(now, TIME_AS_DAY, day);
    int status = witness_file_path(folder, kept->path, "checkpoints", err);
    return status != STATUS_OK
        ? status
        : witness_file_replace(folder, day, buffer_bytes(&kept->held.note), err);
}

int witness_school_hold(struct witness_school *kept, struct witness_copy *copy,
    const struct note_signer *signer, int64_t now, struct error *err)
{
    assert(copy->blocks.size == kept->held.blocks.size);
    struct proof_history held = witness_copy_history(&kept->held);
    struct proof_history shown = witness_copy_history(copy);
    uint64_t differs = comparison_of(&held, &shown).entry;
    bool is_new = differs != 0 || shown.leaves.size > held.leaves.size;
    int status = STATUS_OK;
    if (differs != 0) {
        assert(witness_school_alarm(kept) != NULL);
        status = witness_file_remove(kept->path, "checkpoint", err);
    }
    size_t stored = witness_file_exists(kept->path, "checkpoint") ? held.leaves.size : 0;
    status = status != STATUS_OK ? status : write_history(kept->path, copy, stored, err);
    status = status != STATUS_OK ? status : write_blocks(kept->path, copy, ++kept->turn, err);
    if (status == STATUS_OK && signer != NULL &&
        signed_note_cosign(&copy->note, signer, now) != STATUS_OK) {
        status = error_no_memory(err);
    }
    if (status == STATUS_OK) {
        status = witness_file_replace(kept->path, "checkpoint", buffer_bytes(&copy->note), err);
    }
    if (status != STATUS_OK) {
        return status;
    }
    witness_copy_free(&kept->held);
    kept->held = *copy;
    *copy = (struct witness_copy){0};
    if (!is_new) {
        return STATUS_OK;
    }
    const struct witness_time unchanged = {.time = now, .size = differs - 1};
    const struct witness_time all = {.time = now, .size = kept->held.checkpoint.size};
    status = differs != 0 ? witness_times_add(kept, unchanged, err) : STATUS_OK;
    status = status != STATUS_OK ? status : witness_times_add(kept, all, err);
    return status != STATUS_OK ? status : file_checkpoint(kept, now, err);
}
