/* DIR/members names the members as a node knew them last: a CRC-32C (u32, little-endian) over the
 * rest, then the payload of the newest membership record. It is written beside the old one and
 * renamed, so it may be read while the node runs.
 *
 * Threads: any. */
#ifndef STORAGE_MEMBERS_FILE_H
#define STORAGE_MEMBERS_FILE_H

#include <zhurnal/peer/v1/peer.pb-c.h>

#include <stdbool.h>

bool members_file_write(const char *dir, const Zhurnal__Peer__V1__Membership *membership);

/* Returns the payload, which the caller frees. NULL: the file is missing or damaged. */
uint8_t *members_file_read(const char *dir, size_t *size);

#endif
