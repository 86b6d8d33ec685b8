/* What a node reads from its disk, but for LMDB's own pages. The first byte says what the rest is.
 */
#include "base/file.h"
#include "base/integer.h"
#include "journal/entry/entry.h"
#include "storage/chain/backup_chain.h"
#include "storage/crash_note.h"
#include "storage/disk/crc32c.h"
#include "storage/founding.h"
#include "storage/record.h"
#include "storage/state.h"
#include "storage/write_ahead.h"
#include "tests/fuzz/input.h"
#include <zhurnal/v1/backup.pb-c.h>

#include <fcntl.h>
#include <stdio.h>
#include <sys/mman.h>
#include <sys/stat.h>
#include <unistd.h>

enum { RECORD, ENTRY, STATE, FOUNDING, BACKUP, AHEAD, CRASHES, KINDS };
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
    expect(
        !ahead.is_uncertain || (status == STATUS_NOT_FOUND && ahead.copies == WRITE_AHEAD_COPIES));
    write_ahead_close(&ahead);
}

static void add(int fd, const void *data, size_t size)
{
    expect(write(fd, data, size) == (ssize_t)size);
}

static void add_block(int fd, uint64_t first, uint8_t count, const uint8_t *content, size_t size)
{
    uint8_t head[24];
    put_u32_le(head, (uint32_t)size);
    put_u32_le(head + 4, count);
    put_u64_le(head + 8, first);
    put_u32_le(head + 16, crc32c(0, content, size));
    put_u32_le(head + 20, crc32c(0, head, 20));
    add(fd, head, sizeof head);
    add(fd, content, size);
}

/* An increment gets `id` as that of the link before it, and `id` becomes its own. Returns the index
 * of its first record. */
static uint64_t add_head(int fd, struct input *input, uint8_t id[SHA256_SIZE])
{
    size_t size;
    const uint8_t count = input_byte(input);
    uint8_t *content = input_piece(input, &size);
    Zhurnal__V1__BackupHead *head = zhurnal__v1__backup_head__unpack(NULL, size, content);
    const Zhurnal__V1__BackupPrevious *previous = head != NULL ? head->previous : NULL;
    const uint64_t first = previous != NULL ? previous->last_index + 1 : 1;
    uint8_t *named = previous != NULL && previous->id.len == SHA256_SIZE
        ? memmem(content, size, previous->id.data, SHA256_SIZE)
        : NULL;
    if (named != NULL) {
        memcpy(named, id, SHA256_SIZE);
    }
    add(fd, previous != NULL ? "zhurnal follow 1" : "zhurnal backup 1", 16);
    add_block(fd, 0, count, content, size);
    sha256_of(bytes_of(content, size), id);
    if (head != NULL) {
        zhurnal__v1__backup_head__free_unpacked(head, NULL);
    }
    free(content);
    return first;
}

/* A link from somebody who can count: only what stands in the blocks is wrong. Each has a byte for
 * the number of its records, and its content. One without records ends the link. */
static void add_link(const char *path, struct input *input, uint8_t id[SHA256_SIZE])
{
    int fd = open(path, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0600);
    expect(fd >= 0);
    uint64_t first = add_head(fd, input, id);
    for (uint8_t count = 1; count > 0 && !input_is_over(input); first += count) {
        size_t size;
        count = input_byte(input);
        uint8_t *content = input_piece(input, &size);
        add_block(fd, first, count, content, size);
        free(content);
    }
    (void)close(fd);
}

/* Whatever is read as whole has each record once, in order. */
static void read_chain(const char *path)
{
    static const uint8_t key[BACKUP_CIPHER_KEY_SIZE] = {1};
    struct backup_chain chain = {0};
    struct record record;
    struct error err;
    uint64_t next = 1;
    int status = backup_chain_open(&chain, path, &err);
    if (status == STATUS_OK && chain.last->head.sealed) {
        (void)backup_chain_unseal(&chain, key, &err);
    }
    while (status == STATUS_OK && (status = backup_chain_next(&chain, &err)) == STATUS_OK &&
        chain.file.count > 0) {
        expect(chain.file.first == next);
        next += chain.file.count;
        while (backup_chain_is_readable(&chain) && backup_record(&chain.file, &record, &err)) {
            read_entry(record.payload);
        }
    }
    expect(status != STATUS_OK || next == chain.last->head.last_index + 1);
    backup_chain_close(&chain);
}

static void read_backup(struct input *input)
{
    enum { LINKS_MAX = 4 };
    char directory[] = "/tmp/zhurnal-fuzz-XXXXXX";
    char paths[LINKS_MAX][2 * PATH_SIZE];
    uint8_t id[SHA256_SIZE] = {0};
    unsigned count = 0;
    expect(mkdtemp(directory) != NULL);
    do {
        (void)snprintf(paths[count], sizeof paths[count], "%s/%u", directory, count);
        add_link(paths[count++], input, id);
    } while (count < LINKS_MAX && !input_is_over(input));
    read_chain(paths[count - 1]);
    while (count > 0) {
        expect(unlink(paths[--count]) == 0);
    }
    expect(rmdir(directory) == 0);
}

static void read_founding(struct bytes text)
{
    static struct founding founding;
    char path[PATH_SIZE];
    struct error err;
    int fd = memfd_create("fuzz", MFD_CLOEXEC);
    expect(fd >= 0);
    (void)snprintf(path, sizeof path, "/proc/self/fd/%d", fd);
    add(fd, text.data, text.size);
    (void)founding_read(&founding, path, &err);
    (void)close(fd);
}

static void read_crashes(struct bytes file)
{
    char directory[] = "/tmp/zhurnal-fuzz-XXXXXX";
    char log[2 * PATH_SIZE], path[2 * PATH_SIZE];
    expect(mkdtemp(directory) != NULL);
    (void)snprintf(log, sizeof log, "%s/log", directory);
    (void)snprintf(path, sizeof path, "%s/" CRASH_NOTE_FILE, directory);
    expect(mkdir(log, 0700) == 0 && file_write_unflushed(path, file, NULL) == STATUS_OK);
    (void)crash_note_open(directory);
    (void)unlink(path);
    expect(rmdir(log) == 0 && rmdir(directory) == 0);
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
    case CRASHES:
        read_crashes(rest);
        break;
    case BACKUP:
        read_backup(&input);
        break;
    default:
        read_founding(rest);
        break;
    }
    return 0;
}
