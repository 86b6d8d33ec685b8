#include "tests/lib/torn_disk.h"

#include <assert.h>
#include <stdlib.h>

enum { SECTOR = 512 };

void torn_disk_open(
    struct torn_disk *disk, size_t size, struct random_stream *random, struct fault *fault)
{
    *disk = (struct torn_disk){.written = calloc(1, size),
        .flushed = calloc(1, size),
        .replaced = calloc(1, size),
        .size = size,
        .random = random,
        .fault = fault};
    assert(disk->written != NULL && disk->flushed != NULL && disk->replaced != NULL);
}

void torn_disk_close(struct torn_disk *disk)
{
    free(disk->written);
    free(disk->flushed);
    free(disk->replaced);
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

    bool fails = fault_next(disk->fault);
    add_range(&disk->dirty, offset, offset + size);
    for (size_t at = 0; at < size; at += SECTOR) {
        if (!fails || random_below(disk->random, 2) == 0) {
            memcpy(disk->written + offset + at, (const uint8_t *)data + at, SECTOR);
        }
    }
    return fails ? STATUS_IO : STATUS_OK;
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
