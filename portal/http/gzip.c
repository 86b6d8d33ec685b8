#include "portal/http/gzip.h"

#include <libdeflate.h>
#include <string.h>

/* The portal's one loop packs each answer. Higher levels take twice the time, and save few bytes.
 */
enum { LEVEL = 1 };

/* The weight 0, as in "gzip;q=0.0", means that gzip is refused (RFC 9110, 12.4.2). */
bool gzip_is_accepted(const char *accepted)
{
    const char *gzip = accepted != NULL ? strcasestr(accepted, "gzip") : NULL;
    return gzip != NULL &&
        (gzip[strcspn(gzip, "=,")] != '=' || strcspn(gzip, "123456789") < strcspn(gzip, ","));
}

bool gzip_pack(struct bytes text, struct buffer *out)
{
    struct libdeflate_compressor *packer = libdeflate_alloc_compressor(LEVEL);
    if (packer == NULL) {
        return false;
    }
    const size_t room = libdeflate_gzip_compress_bound(packer, text.size);
    void *packed = buffer_reserve(out, room);
    const size_t size =
        packed != NULL ? libdeflate_gzip_compress(packer, text.data, text.size, packed, room) : 0;
    if (size != 0) {
        buffer_commit(out, size);
    }
    libdeflate_free_compressor(packer);
    return size != 0;
}
