#include "tests/lib/torn_disk.h"

#include <assert.h>
#include <sys/mman.h>

enum { SECTOR = 512 };

/* Each simulated node fills many megabytes at its start. With small pages, that would take a
 * third of the time of a short test. No sanitizer guards this memory, so assert the bounds. */
static uint8_t *map_zeros(size_t size)
{
    void *memory = mmap(NULL, size, PROT_READ | PROT_WRITE, MAP_PRIVATE | MAP_ANONYMOUS, -1, 0);
    assert(memory != MAP_FAILED);
    (void)madvise(memory, size, MADV_HUGEPAGE);
    return memory;
}

void torn_disk_open(
    struct torn_disk *disk, size_t size, struct random_stream *random, struct fault *fault)
{
    *disk = (struct torn_disk){.written = map_zeros(size),
        .flushed = map_zeros(size),
        .replaced = map_zeros(size),
        .size = size,
        .random = random,
        .fault = fault};
}

void torn_disk_close(struct torn_disk *disk)
{
    (void)munmap(disk->written, disk->size);
    (void)munmap(disk->flushed, disk->size);
    (void)munmap(disk->replaced, disk->size);
    *disk = (struct torn_disk){0};
}

static int disk_read(void *arg, uint64_t offset, void *data, size_t size)
{
    const struct torn_disk *disk = arg;
    assert(offset + size <= disk->size);
    memcpy(data, disk->written + offset, size);
    return STATUS_OK;
}

static void add_range(struct torn_ranges *ranges, size_t from, size_t to)
{
    size_t most = sizeof ranges->range / sizeof *ranges->range;
    size_t i = 0;
    while (i < ranges->count && i + 1 < most && ranges->range[i].to != from) {
        i++;
    }
    if (i == ranges->count) {
        ranges->range[ranges->count].from = ranges->range[ranges->count].to = from;
        ranges->count++;
    }
    ranges->range[i].from = from < ranges->range[i].from ? from : ranges->range[i].from;
    ranges->range[i].to = to > ranges->range[i].to ? to : ranges->range[i].to;
}

/* A process that is killed in the middle of a write leaves some of it. */
static int disk_write(void *arg, uint64_t offset, const void *data, size_t size)
{
    struct torn_disk *disk = arg;
    assert(offset + size <= disk->size && offset % SECTOR == 0 && size % SECTOR == 0);

    add_range(&disk->dirty, offset, offset + size);
    if (!fault_next(disk->fault)) {
        memcpy(disk->written + offset, data, size);
        return STATUS_OK;
    }
    for (size_t at = 0; at < size; at += SECTOR) {
        if (random_below(disk->random, 2) == 0) {
            memcpy(disk->written + offset + at, (const uint8_t *)data + at, SECTOR);
        }
    }
    return STATUS_IO;
}

static int disk_flush(void *arg)
{
    struct torn_disk *disk = arg;
    if (fault_next(disk->fault)) {
        return STATUS_IO;
    }
    if (disk->flush_fails) {
        disk->flush_fails = false;
        disk->lost = disk->dirty;
        disk->dirty.count = 0;
        return STATUS_IO;
    }
    for (size_t i = 0; i < disk->dirty.count; i++) {
        size_t from = disk->dirty.range[i].from;
        size_t size = disk->dirty.range[i].to - from;
        memcpy(disk->replaced + from, disk->flushed + from, size);
        memcpy(disk->flushed + from, disk->written + from, size);
    }
    disk->dirty.count = 0;
    return STATUS_OK;
}

struct file_io torn_disk_io(struct torn_disk *disk)
{
    return (struct file_io){
        .read = disk_read, .write = disk_write, .flush = disk_flush, .arg = disk};
}

static void fill_with_garbage(struct torn_disk *disk, uint8_t *sector)
{
    for (size_t i = 0; i < SECTOR; i += sizeof(uint64_t)) {
        uint64_t garbage = random_next(disk->random);
        memcpy(sector + i, &garbage, sizeof garbage);
    }
}

/* A range may cover sectors that were not written, or were flushed since. */
static bool becomes_garbage(struct torn_disk *disk, size_t at)
{
    return disk->garbage_permille > 0 &&
        memcmp(disk->written + at, disk->flushed + at, SECTOR) != 0 &&
        random_below(disk->random, 1000) < disk->garbage_permille;
}

static void tear(struct torn_disk *disk, struct torn_ranges *ranges)
{
    for (size_t i = 0; i < ranges->count; i++) {
        for (size_t at = ranges->range[i].from; at < ranges->range[i].to; at += SECTOR) {
            bool garbage = becomes_garbage(disk, at);
            if (garbage) {
                fill_with_garbage(disk, disk->written + at);
            }
            if (garbage || random_below(disk->random, 2) == 0) {
                memcpy(disk->flushed + at, disk->written + at, SECTOR);
            } else {
                memcpy(disk->written + at, disk->flushed + at, SECTOR);
            }
        }
    }
    ranges->count = 0;
}

void torn_disk_cut_power(struct torn_disk *disk)
{
    tear(disk, &disk->dirty);
    tear(disk, &disk->lost);
}

void torn_disk_forget(struct torn_disk *disk)
{
    disk->dirty.count = disk->lost.count = 0;
    disk->flush_fails = false;
}

void torn_disk_flip(struct torn_disk *disk, size_t bit)
{
    assert(bit < disk->size * 8);
    disk->written[bit / 8] ^= (uint8_t)(1U << (bit % 8));
    disk->flushed[bit / 8] ^= (uint8_t)(1U << (bit % 8));
}

void torn_disk_wipe(struct torn_disk *disk, size_t size)
{
    memset(disk->written, 0, size);
    memset(disk->flushed, 0, size);
    memset(disk->replaced, 0, size);
}

void torn_disk_spoil(struct torn_disk *disk, size_t offset, enum torn_fault fault, size_t file_size)
{
    uint8_t *sector = disk->written + offset;
    if (fault == TORN_LOST) {
        memcpy(sector, disk->replaced + offset, SECTOR);
    } else if (fault == TORN_MISPLACED) {
        size_t other = random_below(disk->random, (unsigned)(file_size / SECTOR));
        memmove(sector, disk->written + other * SECTOR, SECTOR);
    } else if (fault == TORN_FLIPPED) {
        sector[random_below(disk->random, SECTOR)] ^=
            (uint8_t)(1U << random_below(disk->random, 8));
    } else {
        fill_with_garbage(disk, sector);
    }
    memcpy(disk->flushed + offset, sector, SECTOR);
}
