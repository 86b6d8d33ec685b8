/* Parses the header Range (RFC 9110, 14), which resumes a broken download. Threads: any. */
#ifndef PORTAL_HTTP_BYTE_RANGE_H
#define PORTAL_HTTP_BYTE_RANGE_H

#include <stdbool.h>
#include <stdint.h>

struct byte_range {
    uint64_t first, count;
};

/* Sets the part of a file of this size that the header asks for. Its count is 0 if the file has no
 * such bytes. False: the header is NULL, malformed or names several parts, and the range is the
 * whole file. */
bool byte_range_parse(const char *header, uint64_t size, struct byte_range *range);

#endif
