#include "documents/import/model/import_id.h"

#include "base/integer.h"

#include <string.h>

/* The layout of an id: six bytes of time, the UUID's version with two flags, the marker with the
 * UUID's variant, two bytes for the input, and three for the number. */
enum { FLAGS_AT = 6, MARK_AT = 7, INPUT_AT = 11, NUMBER_AT = 12, TIME_SHIFT = 16 };
enum { VERSION = 0x70, IS_LAST = 1, TAKES_BACK = 2, NUMBER_MASK = 0xffffff };
static const uint8_t mark[] = {0x4c, 0xaf, 0x61, 0x64};

void import_id_write(const struct import_id *id, uint8_t out[UUID_SIZE])
{
    put_u64_be(out, id->import << TIME_SHIFT);
    out[FLAGS_AT] =
        (uint8_t)(VERSION | (id->is_last ? IS_LAST : 0) | (id->takes_back ? TAKES_BACK : 0));
    memcpy(out + MARK_AT, mark, sizeof mark);
    put_u32_be(out + NUMBER_AT, id->number & NUMBER_MASK);
    out[INPUT_AT] = (uint8_t)(id->input >> 8);
    out[INPUT_AT + 1] = (uint8_t)id->input;
}

struct import_id import_id_read(const Zhurnal__V1__EventRef *ref)
{
    const uint8_t *id = ref->entry_id.data;
    if (ref->entry_id.len != UUID_SIZE || (id[FLAGS_AT] & ~(IS_LAST | TAKES_BACK)) != VERSION ||
        memcmp(id + MARK_AT, mark, sizeof mark) != 0) {
        return (struct import_id){0};
    }
    return (struct import_id){.import = get_u64_be(id) >> TIME_SHIFT,
        .input = (uint16_t)(id[INPUT_AT] << 8 | id[INPUT_AT + 1]),
        .number = (uint32_t)get_u64_be(id + UUID_SIZE - sizeof(uint64_t)) & NUMBER_MASK,
        .is_last = (id[FLAGS_AT] & IS_LAST) != 0,
        .takes_back = (id[FLAGS_AT] & TAKES_BACK) != 0};
}
