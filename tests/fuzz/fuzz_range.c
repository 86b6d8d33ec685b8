/* The header Range of a download. The first byte is the size of the file. */
#include "portal/http/byte_range.h"
#include "tests/fuzz/input.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    char header[128] = "";
    struct byte_range range;
    if (size > 0 && size <= sizeof header) {
        memcpy(header, data + 1, size - 1);
        expect(byte_range_parse(header, data[0], &range) || range.count == data[0]);
        expect(range.first <= data[0] && range.count <= data[0] - range.first);
    }
    return 0;
}
