/* CRC-32C (Castagnoli; RFC 3720, appendix B.4). Uses the processor's own instruction where there is
 * one.
 *
 * Threads: any. */
#ifndef STORAGE_DISK_CRC32C_H
#define STORAGE_DISK_CRC32C_H

#include <stddef.h>
#include <stdint.h>

/* Returns the checksum. Pass crc 0 for the first piece, and the last result for each later one. */
uint32_t crc32c(uint32_t crc, const void *data, size_t size);

/* CRC-32C in plain C. crc32c() uses it if the processor has no instruction for it. */
uint32_t crc32c_portable(uint32_t crc, const void *data, size_t size);

#endif
