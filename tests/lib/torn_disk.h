/* The disk under a write-ahead file. When the power fails, it loses any part of what was not
 * flushed. All operations fail from a chosen one on, because the process ends there. */
#ifndef TESTS_LIB_TORN_DISK_H
#define TESTS_LIB_TORN_DISK_H

#include "storage/write_ahead.h"
#include "tests/lib/fault.h"
#include "tests/lib/random.h"

/* Parts of the file. If there are more, the last one covers the others. */
struct torn_ranges {
    struct {
        size_t from, to;
    } range[8];
    size_t count;
};

struct torn_disk {
    uint8_t *written;  /* As the process sees it. */
    uint8_t *flushed;  /* What is certain to survive. */
    uint8_t *replaced; /* What each sector had before it was last flushed. */
    size_t size;
    unsigned garbage_permille; /* Sectors in flight that a power cut leaves neither old nor new. */
    struct torn_ranges dirty;  /* The two may differ here. */
    /* The next flush fails. The kernel then forgets that these parts were not flushed, so a second
     * flush succeeds and saves nothing. */
    bool flush_fails;
    struct torn_ranges lost;
    struct random_stream *random;
    struct fault *fault; /* Counts the operations. */
};

void torn_disk_open(
    struct torn_disk *disk, size_t size, struct random_stream *random, struct fault *fault);
void torn_disk_close(struct torn_disk *disk);
struct file_io torn_disk_io(struct torn_disk *disk);

/* Of each sector that was not flushed, the old or the new content remains, or garbage. */
void torn_disk_cut_power(struct torn_disk *disk);
/* For a new file on the same disk: all of it will be written before it is read. */
void torn_disk_forget(struct torn_disk *disk);
/* Nothing remains of the first `size` bytes, so that no fault brings back a block of another file.
 */
void torn_disk_wipe(struct torn_disk *disk, size_t size);
void torn_disk_flip(struct torn_disk *disk, size_t bit);

enum torn_fault {
    TORN_LOST,      /* The last write of the sector was never done. */
    TORN_MISPLACED, /* Another sector was written in its place. */
    TORN_FLIPPED,
    TORN_GARBAGE,
    TORN_FAULTS,
};
/* Spoils the sector at this offset. The file takes the first file_size bytes of the disk. */
void torn_disk_spoil(
    struct torn_disk *disk, size_t offset, enum torn_fault fault, size_t file_size);

#endif
