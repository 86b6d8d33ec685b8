/* What a node reads from its disk, but for LMDB's own pages. The first byte says what the rest is.
 */
#include "node/journal/entry/entry.h"
#include "proto/base/integer.h"
#include "storage/backup.h"
#include "storage/disk/crc32c.h"
#include "storage/founding.h"
#include "storage/record.h"
#include "storage/state.h"
#include "storage/write_ahead.h"
#include "tests/fuzz/input.h"

#include <stdio.h>
#include <sys/mman.h>
#include <unistd.h>

enum { RECORD, ENTRY, STATE, FOUNDING, BACKUP, AHEAD, KINDS };
enum { ARENA_LIMIT = 8 << 20, GROUP = 1, INDEX = 5, PATH_SIZE = 32 };

static void read_entry(struct bytes payload)
{
    struct arena arena;
    struct entry entry;
    size_t parts;
    arena_init(&arena, ARENA_LIMIT);
    (void)entry_decode(payload, &arena, &entry);
    (void)entry_has_parts(payload);
    (void)entry_parts(payload, &arena, &parts);
    arena_reset(&arena);
}

static int read_slot(void *arg, uint64_t offset, void *data, size_t size)
{
    const struct bytes *file = arg;
    if (offset > file->size || file->size - offset < size) {
        return STATUS_IO;
    }
    memcpy(data, file->data + offset, size);
    return STATUS_OK;
}

static int write_slot(void *arg, uint64_t offset, const void *data, size_t size)
{
    (void)arg;
    (void)offset;
    (void)data;
    (void)size;
    return STATUS_OK;
}

static int flush_slots(void *arg)
{
    (void)arg;
    return STATUS_OK;
}

static void read_state(struct bytes file)
{
    struct state state;
    const struct file_io io = {
        .read = read_slot, .write = write_slot, .flush = flush_slots, .arg = &file};
    (void)state_load(&state, &io);
}

enum { AHEAD_BLOCKS = 64, AHEAD_FIRST = 2 * AHEAD_BLOCKS, AT_NUMBER = 4, AT_CONTENT = 12 };
enum { MARKED = 1, GARBAGE = 2 };

/* Each block has a byte for its place, one for its number, one of flags, and its content. */
static void put_block(uint8_t file[AHEAD_BLOCKS][WRITE_AHEAD_BLOCK_SIZE], struct input *input)
{
    enum { CONTENT_SIZE = WRITE_AHEAD_BLOCK_SIZE - AT_CONTENT };
    uint8_t *block = file[input_byte(input) % AHEAD_BLOCKS];
    uint64_t number = input_byte(input);
    uint64_t flags = input_byte(input);
    size_t size;
    uint8_t *content = input_piece(input, &size);
    put_u64_le(block + AT_NUMBER, number | (flags & MARKED) << 63);
    if (size > 0) {
        memcpy(block + AT_CONTENT, content, size < CONTENT_SIZE ? size : CONTENT_SIZE);
    }
    uint32_t crc = crc32c(0, block + AT_NUMBER, WRITE_AHEAD_BLOCK_SIZE - AT_NUMBER);
    put_u32_le(block, flags & GARBAGE ? ~crc : crc);
    free(content);
}

/* The first byte chooses the layout. Places that get no block have garbage. */
static void read_ahead(struct bytes blocks)
{
    static uint8_t file[AHEAD_BLOCKS][WRITE_AHEAD_BLOCK_SIZE];
    struct bytes bytes = bytes_of(file, sizeof file);
    const struct file_io io = {
        .read = read_slot, .write = write_slot, .flush = flush_slots, .arg = &bytes};
    struct input input = input_of(blocks.data, blocks.size);
    struct write_ahead ahead;
    expect(write_ahead_open_io(&ahead, &io, sizeof file) == STATUS_OK);
    ahead.copies = 1 + input_byte(&input) % WRITE_AHEAD_COPIES;
    ahead.next = AHEAD_FIRST;
    memset(file, 0, sizeof file);
    while (!input_is_over(&input)) {
        put_block(file, &input);
    }
    int status = STATUS_OK;
    while (status == STATUS_OK) {
        uint8_t *data;
        struct bytes frame;
        status = write_ahead_read(&ahead, &data, &frame);
        (void)(status == STATUS_OK ? crc32c(0, frame.data, frame.size) : 0);
        free(data);
    }
    expect(
        status == STATUS_NOT_FOUND || status == STATUS_CORRUPT || status == STATUS_UNIMPLEMENTED);
    expect(!ahead.in_doubt || (status == STATUS_NOT_FOUND && ahead.copies == WRITE_AHEAD_COPIES));
    write_ahead_close(&ahead);
}

static void add(int fd, const void *data, size_t size)
{
    expect(write(fd, data, size) == (ssize_t)size);
}

/* A backup from somebody who can count: only what stands in the blocks is wrong. Each has a byte
 * for the number of its records, and its content. */
static void add_backup(int fd, struct bytes blocks)
{
    static const char name[] = "zhurnal backup 1";
    struct input input = input_of(blocks.data, blocks.size);
    uint64_t first = 0;
    add(fd, name, sizeof name - 1);
    while (!input_is_over(&input)) {
        uint8_t head[24];
        size_t size;
        uint8_t count = input_byte(&input);
        uint8_t *content = input_piece(&input, &size);
        put_u32_le(head, (uint32_t)size);
        put_u32_le(head + 4, count);
        put_u64_le(head + 8, first);
        put_u32_le(head + 16, crc32c(0, content, size));
        put_u32_le(head + 20, crc32c(0, head, 20));
        add(fd, head, sizeof head);
        add(fd, content, size);
        free(content);
        first += first == 0 ? 1 : count;
    }
}

static void read_backup(const char *path)
{
    static const uint8_t key[BACKUP_CIPHER_KEY_SIZE] = {1};
    struct backup backup;
    struct record record;
    struct error err;
    if (backup_open(&backup, path, &err) != STATUS_OK) {
        return;
    }
    if (backup.head.sealed) {
        (void)backup_unseal(&backup, key, &err);
    }
    while (backup_next(&backup, &err) == STATUS_OK && backup.count > 0) {
        while (backup_is_readable(&backup) && backup_record(&backup, &record, &err)) {
            read_entry(record.payload);
        }
    }
    backup_close(&backup);
}

/* These functions take a path. */
static void read_file(struct bytes text, unsigned kind)
{
    static struct founding founding;
    char path[PATH_SIZE];
    struct error err;
    int fd = memfd_create("fuzz", MFD_CLOEXEC);
    expect(fd >= 0);
    (void)snprintf(path, sizeof path, "/proc/self/fd/%d", fd);
    if (kind == BACKUP) {
        add_backup(fd, text);
        read_backup(path);
        (void)close(fd);
        return;
    }
    add(fd, text.data, text.size);
    (void)founding_read(&founding, path, &err);
    (void)close(fd);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    struct input input = input_of(data, size);
    unsigned kind = input_byte(&input) % KINDS;
    struct bytes rest = bytes_of(input.at, (size_t)(input.end - input.at));
    struct record record;
    switch (kind) {
    case RECORD:
        (void)record_decode(rest, GROUP, INDEX, &record);
        break;
    case ENTRY:
        read_entry(rest);
        break;
    case STATE:
        read_state(rest);
        break;
    case AHEAD:
        read_ahead(rest);
        break;
    default:
        read_file(rest, kind);
        break;
    }
    return 0;
}
