#include "journal/erasure/erased_check.h"

#include "journal/erasure/coverage.h"
#include "proto/proof/erased.h"
#include "proto/proof/tree_leaf.h"

#include <fcntl.h>
#include <limits.h>
#include <stdlib.h>
#include <unistd.h>

/* The header of a saved record. In the file it is followed by the numbers of the parts that lack
 * their text, then by those of the withheld parts, and by the bare payload. */
struct set_aside {
    uint64_t index, part_count, withheld_count, payload_size;
};

static FILE *open_nameless(const char *directory)
{
    char path[PATH_MAX];
    int size = snprintf(path, sizeof path, "%s/erased-XXXXXX", directory);
    int fd = size > 0 && (size_t)size < sizeof path ? mkostemp(path, O_CLOEXEC) : -1;
    if (fd < 0) {
        return NULL;
    }
    (void)unlink(path);
    FILE *file = fdopen(fd, "w+");
    if (file == NULL) {
        (void)close(fd);
    }
    return file;
}

/* The parts that lack their text on the node's disk. */
struct lacking {
    uint32_t *parts;
    size_t count;
};

/* Returns STATUS_CORRUPT if a part that is listed as withheld has its text, or does not exist. */
static int find_lacking(struct bytes payload, const struct erased_withheld *withheld,
    struct arena *arena, struct lacking *lacking)
{
    size_t count, next_withheld = 0;
    const struct bytes *sealed = entry_sealed(payload, arena, &count);
    lacking->parts = sealed != NULL ? arena_alloc(arena, count * sizeof *lacking->parts) : NULL;
    if (lacking->parts == NULL) {
        return STATUS_NO_MEMORY;
    }
    for (uint32_t part = 1; part <= count; part++) {
        if (!entry_lacks_text(sealed[part - 1])) {
            continue;
        }
        if (next_withheld < withheld->count && withheld->parts[next_withheld] == part) {
            next_withheld++;
        } else {
            lacking->parts[lacking->count++] = part;
        }
    }
    return next_withheld == withheld->count ? STATUS_OK : STATUS_CORRUPT;
}

static bool write_parts(FILE *file, const uint32_t *parts, size_t count)
{
    return count == 0 || fwrite(parts, sizeof *parts, count, file) == count;
}

static int put_aside(struct erased_check *check, const struct record *record,
    const struct lacking *lacking, const struct erased_withheld *withheld)
{
    buffer_clear(&check->scratch);
    int status = tree_leaf_erase(record->payload, NULL, NULL, &check->scratch);
    if (status != STATUS_OK) {
        return status;
    }
    const struct bytes bare = buffer_bytes(&check->scratch);
    const struct set_aside head = {record->index, lacking->count, withheld->count, bare.size};
    check->file = check->file != NULL ? check->file : open_nameless(check->directory);
    check->set_aside++;
    check->found.records += lacking->count > 0;
    check->found.parts += lacking->count;
    return check->file != NULL && fwrite(&head, sizeof head, 1, check->file) == 1 &&
            write_parts(check->file, lacking->parts, lacking->count) &&
            write_parts(check->file, withheld->parts, withheld->count) &&
            fwrite(bare.data, 1, bare.size, check->file) == bare.size
        ? STATUS_OK
        : STATUS_IO;
}

/* The hash that an erased record claims cannot be recomputed, and is trusted. So such a record must
 * really lack a personal text, for which an erasure record or a block is then required. */
int erased_check_take(struct erased_check *check, const struct record *record,
    const struct erased_withheld *withheld, struct arena *arena)
{
    const bool is_erased = record->kind == RECORD_ERASED && !withheld->is_stored_whole;
    const bool is_trusted = is_erased || withheld->count > 0;
    check->last_index = record->index;
    if (!record_is_entry(record->kind) || (!is_trusted && !entry_has_parts(record->payload))) {
        return STATUS_OK;
    }
    struct lacking lacking = {0};
    int status = find_lacking(record->payload, withheld, arena, &lacking);
    if (status != STATUS_OK) {
        return status;
    }
    if ((is_erased && lacking.count == 0) ||
        (is_trusted && erased_first_hash(record->payload) == NULL)) {
        return STATUS_CORRUPT;
    }
    return lacking.count + withheld->count > 0 ? put_aside(check, record, &lacking, withheld)
                                               : STATUS_OK;
}

static int check_next(
    struct erased_check *check, struct txn *txn, struct journal *journal, struct arena *arena)
{
    struct set_aside head;
    if (fread(&head, sizeof head, 1, check->file) != 1) {
        return STATUS_IO;
    }
    const size_t count = head.part_count + head.withheld_count;
    uint32_t *parts = arena_alloc(arena, count * sizeof *parts);
    uint8_t *payload = arena_alloc(arena, head.payload_size);
    if (parts == NULL || payload == NULL) {
        return STATUS_NO_MEMORY;
    }
    if (fread(parts, sizeof *parts, count, check->file) != count ||
        fread(payload, 1, head.payload_size, check->file) != head.payload_size) {
        return STATUS_IO;
    }
    const struct record record = {.index = head.index,
        .kind = RECORD_COMMAND,
        .payload = bytes_of(payload, head.payload_size)};
    struct coverage_parts covered;
    /* The node that sent the records may not know of a block's void after its last index. */
    int status =
        coverage_of_record_since(txn, journal, &record, check->last_index, arena, &covered);
    for (size_t i = 0; i < head.part_count && status == STATUS_OK; i++) {
        if (coverage_of_part(&covered, parts[i]) != COVERAGE_ERASED &&
            check->found.uncovered++ == 0) {
            check->found.index = head.index;
            check->found.part = parts[i];
        }
    }
    for (size_t i = head.part_count; i < count && status == STATUS_OK; i++) {
        if (coverage_of_part(&covered, parts[i]) == COVERAGE_OPEN &&
            check->found.unblocked.count++ == 0) {
            check->found.unblocked.index = head.index;
            check->found.unblocked.part = parts[i];
        }
    }
    return status;
}

int erased_check_end(struct erased_check *check, struct journal *journal, struct arena *arena,
    struct erased_findings *findings)
{
    struct txn txn;
    int status =
        check->file == NULL || fseek(check->file, 0, SEEK_SET) == 0 ? STATUS_OK : STATUS_IO;
    txn_begin_read(&txn, &journal->views.env);
    for (uint64_t i = 0; check->file != NULL && i < check->set_aside && status == STATUS_OK; i++) {
        status = check_next(check, &txn, journal, arena);
        arena_reset(arena);
    }
    txn_abort(&txn);
    *findings = check->found;
    erased_check_close(check);
    return status;
}

void erased_check_close(struct erased_check *check)
{
    if (check->file != NULL) {
        (void)fclose(check->file);
    }
    buffer_deinit(&check->scratch);
    *check = (struct erased_check){.directory = check->directory};
}
