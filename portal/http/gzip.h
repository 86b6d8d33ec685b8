/* Text packed by gzip, for slow networks: JSON becomes five to ten times smaller. Any thread. */
#ifndef PORTAL_HTTP_GZIP_H
#define PORTAL_HTTP_GZIP_H

#include "base/buffer.h"

enum { GZIP_WORTHWHILE = 2000 }; /* Smaller texts are not packed: they fit two network packets. */

/* Whether the browser accepts gzip. `accepted` is the header Accept-Encoding, or NULL. */
bool gzip_is_accepted(const char *accepted);

/* Appends the packed text to out. False: there is no memory, and out is not usable. */
bool gzip_pack(struct bytes text, struct buffer *out);

#endif
