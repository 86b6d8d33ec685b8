/* Detects the type of a file by its first bytes. Its name is not trusted, because a user has chosen
 * it. Pure; any thread. */
#ifndef BASE_FILE_TYPE_H
#define BASE_FILE_TYPE_H

#include "base/bytes.h"

/* Returns the media type of a raster picture, such as "image/jpeg" (static), or else NULL. */
const char *file_type_of_picture(struct bytes file);

bool file_type_is_photo_or_pdf(struct bytes file);

#endif
