/* Keeps files while browsers download them, however slowly. All readers of a file share one copy.
 * The copy has no name, and is deleted with its last reader.
 *
 * A copy is stored in /tmp, unless that would leave less than SENT_FILES_LEAVE there: a node may
 * need the same disk. Then the copy is in memory. Threads: one. */
#ifndef PORTAL_HTTP_SENT_FILES_H
#define PORTAL_HTTP_SENT_FILES_H

#include "base/bytes.h"
#include "base/sha256.h"

#include <sys/queue.h>

enum { SENT_FILES_DISK_MAX = 1 << 30, SENT_FILES_LEAVE = 1 << 30 };

struct sent_file {
    int fd;
    uint8_t sha256[SHA256_SIZE];
    size_t size;
    size_t *counted_in;
    unsigned readers;
    LIST_ENTRY(sent_file) link;
};

/* A zeroed struct is empty. */
struct sent_files {
    LIST_HEAD(, sent_file) all;
    size_t disk_bytes, memory_bytes; /* Sizes of all copies. The caller limits memory_bytes. */
};

/* The copy of these contents, for one more reader. NULL: none can be made. */
struct sent_file *sent_files_hold(
    struct sent_files *files, const uint8_t sha256[SHA256_SIZE], struct bytes contents);
void sent_file_release(struct sent_file *file); /* Accepts NULL. */

#endif
