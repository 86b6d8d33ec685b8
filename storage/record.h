/* One record of the log as it is stored: a header of fixed size, little-endian, and the payload.
 *
 *     offset  size  field
 *          0     1  format, 1
 *          1     1  kind
 *          2     2  zero
 *          4     4  payload length
 *          8     8  term
 *         16     4  CRC-32C over group u32 LE, index u64 LE, header up to here, payload
 *         20     …  payload
 *
 * The checksum covers the group and the index, which are not stored in the record. So a record that
 * is found at the index or in the group of another one does not verify.
 *
 * Threads: any. */
#ifndef STORAGE_RECORD_H
#define STORAGE_RECORD_H

#include "base/bytes.h"

/* The numbers are those of zhurnal.v1.RecordKind. */
enum record_kind {
    RECORD_COMMAND = 1,
    RECORD_BARRIER = 2,
    RECORD_MEMBERSHIP = 3,
    RECORD_ERASED = 4,
};

enum { RECORD_HEADER_SIZE = 20, RECORD_FORMAT = 1 };

/* Returns false if the number is not a kind, or is a kind that only a newer version knows. */
bool record_kind_is_known(unsigned kind);

/* True if the payload is an Entry. An erased record is a command from which some texts were removed
 * (proto/proof/erased.h). */
static inline bool record_is_entry(enum record_kind kind)
{
    return kind == RECORD_COMMAND || kind == RECORD_ERASED;
}

struct record {
    uint64_t index;
    uint64_t term;
    enum record_kind kind;
    struct bytes payload; /* Borrowed. */
};

/* Writes RECORD_HEADER_SIZE bytes to out. The caller puts the payload behind them, at most
 * UINT32_MAX bytes. */
void record_encode_header(const struct record *record, uint32_t group, uint8_t *out);

/* Verifies the checksum and every field. STATUS_CORRUPT: the record is damaged.
 * STATUS_UNIMPLEMENTED: the checksum is right, but only a newer version knows the format or the
 * kind. record->payload points into stored. */
int record_decode(struct bytes stored, uint32_t group, uint64_t index, struct record *record);

#endif
