#include "portal/http/gzip.h"

#include "base/status.h"

#include <zlib.h>

#include <string.h>

enum { LEVEL = 3, GZIP_WINDOW = 15 + 16, MEMORY = 8 };

/* The weight 0, as in "gzip;q=0.0", refuses it (RFC 9110, 12.4.2). */
bool gzip_is_accepted(const char *accepted)
{
    const char *gzip = accepted != NULL ? strcasestr(accepted, "gzip") : NULL;
    return gzip != NULL &&
        (gzip[strcspn(gzip, "=,")] != '=' || strcspn(gzip, "123456789") < strcspn(gzip, ","));
}

bool gzip_pack(struct bytes text, struct buffer *out)
{
    z_stream stream = {0};
    if (deflateInit2(&stream, LEVEL, Z_DEFLATED, GZIP_WINDOW, MEMORY, Z_DEFAULT_STRATEGY) != Z_OK) {
        return false;
    }
    size_t room = deflateBound(&stream, text.size);
    stream.next_out = buffer_reserve(out, room);
    stream.avail_out = (uInt)room;
    stream.next_in = (Bytef *)(uintptr_t)text.data;
    stream.avail_in = (uInt)text.size;
    bool packed = stream.next_out != NULL && deflate(&stream, Z_FINISH) == Z_STREAM_END;
    if (packed) {
        buffer_commit(out, stream.total_out);
    }
    (void)deflateEnd(&stream);
    return packed;
}
