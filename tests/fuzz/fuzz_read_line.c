/* A line of the record of reads, as a damaged disk or another member may give it. */
#include "node/access_log/read_line.h"
#include "tests/fuzz/input.h"

/* A valid line has one form, so writing it again gives the same bytes. */
int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    const uint8_t *end = size > 0 ? memchr(data, '\n', size) : NULL;
    const struct bytes given = bytes_of(data, end != NULL ? (size_t)(end - data) : size);
    struct read_line line;
    char text[READ_LINE_SIZE];
    if (read_line_parse(given, &line)) {
        expect(bytes_equal(given, bytes_of(text, read_line_format(&line, text) - 1)));
    }
    return 0;
}
