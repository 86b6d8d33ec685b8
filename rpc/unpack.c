#include "rpc/unpack.h"

#include "base/status.h"

#define ZLIB_CONST
#include <zlib.h>

#include <assert.h>
#include <limits.h>

enum { GZIP_ONLY = 16 + MAX_WBITS, STEP_MIN = 4 << 10 };

/* The size in gzip's trailer is the sender's claim, so the room grows with what really comes. */
static int inflate_all(z_stream *stream, size_t size_max, struct buffer *out)
{
    for (;;) {
        size_t step = out->size > STEP_MIN ? out->size : STEP_MIN;
        size_t left = size_max + 1 - out->size;
        size_t room = step < left ? step : left;
        stream->next_out = buffer_reserve(out, room);
        if (stream->next_out == NULL) {
            return STATUS_NO_MEMORY;
        }
        stream->avail_out = (uInt)room;
        int code = inflate(stream, Z_NO_FLUSH);
        buffer_commit(out, room - stream->avail_out);
        if (out->size > size_max) {
            return STATUS_TOO_LARGE;
        }
        if (code == Z_STREAM_END && stream->avail_in == 0) {
            return STATUS_OK;
        }
        if (code == Z_STREAM_END) { /* A file of gzip may have several members. */
            code = inflateReset(stream);
        }
        if (code != Z_OK) {
            return code == Z_MEM_ERROR ? STATUS_NO_MEMORY : STATUS_MALFORMED;
        }
    }
}

int unpack_gzip(struct bytes packed, size_t size_max, struct buffer *out)
{
    assert(packed.size <= UINT_MAX && size_max < BUFFER_SIZE_MAX);
    z_stream stream = {.next_in = packed.data, .avail_in = (uInt)packed.size};
    int status = STATUS_NO_MEMORY;
    buffer_clear(out);
    if (inflateInit2(&stream, GZIP_ONLY) == Z_OK) {
        status = inflate_all(&stream, size_max, out);
        (void)inflateEnd(&stream);
    }
    if (status != STATUS_OK) {
        buffer_deinit(out);
    }
    return status;
}
