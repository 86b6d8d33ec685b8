#include "base/file_type.h"

#include <string.h>

#define JPEG_START "\xff\xd8\xff"
#define PNG_START  "\x89PNG\r\n\x1a\n"

/* The first bytes of each type of picture. A '?' matches any byte. */
static const struct {
    const char *start, *type;
} PICTURES[] = {
    {JPEG_START, "image/jpeg"},
    {PNG_START, "image/png"},
    {"GIF87a", "image/gif"},
    {"GIF89a", "image/gif"},
    {"RIFF????WEBPVP", "image/webp"},
};

static bool begins_with(struct bytes file, const char *start)
{
    size_t size = strlen(start);
    bool is_same = file.size >= size;
    for (size_t i = 0; is_same && i < size; i++) {
        is_same = start[i] == '?' || (uint8_t)start[i] == file.data[i];
    }
    return is_same;
}

const char *file_type_of_picture(struct bytes file)
{
    for (size_t i = 0; i < sizeof PICTURES / sizeof *PICTURES; i++) {
        if (begins_with(file, PICTURES[i].start)) {
            return PICTURES[i].type;
        }
    }
    return NULL;
}

bool file_type_is_photo_or_pdf(struct bytes file)
{
    return begins_with(file, JPEG_START) || begins_with(file, PNG_START) ||
        begins_with(file, "%PDF-");
}
