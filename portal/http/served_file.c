#include "portal/http/served_file.h"

#include "base/file_type.h"

#include <assert.h>
#include <stdio.h>
#include <string.h>

/* Returns the length of the first character of rest if it is unsafe in a name, otherwise 0. Unsafe
 * are path characters, control characters, and those that change the direction of text, with which
 * a program's name can look like a document's. */
static size_t unsafe_length(struct bytes rest)
{
    const uint8_t *at = rest.data;
    if (at[0] < ' ' || at[0] == 0x7f || strchr("/\\:*?\"<>|", at[0]) != NULL) {
        return 1;
    }
    if (rest.size < 3 || at[0] != 0xe2) {
        return 0;
    }
    bool is_mark = at[1] == 0x80 && at[2] >= 0x8b && at[2] <= 0x8f;     /* U+200B to U+200F */
    bool is_override = at[1] == 0x80 && at[2] >= 0xa8 && at[2] <= 0xae; /* U+2028 to U+202E */
    bool is_isolate = at[1] == 0x81 && at[2] >= 0xa6 && at[2] <= 0xa9;  /* U+2066 to U+2069 */
    return is_mark || is_override || is_isolate ? 3 : 0;
}

/* A name begins with a whole UTF-8 character, and not with a dot, which would hide the file. */
static bool may_begin(uint8_t byte)
{
    return (byte & 0xc0) != 0x80 && byte != '.' && byte != ' ';
}

void served_file_describe(struct served_file *out, struct bytes file, struct bytes name)
{
    const char *picture = file_type_of_picture(file);
    out->type = picture != NULL ? picture : "application/octet-stream";

    size_t at = name.size > SERVED_FILE_NAME_MAX ? name.size - SERVED_FILE_NAME_MAX : 0;
    while (at < name.size && !may_begin(name.data[at])) {
        at++;
    }
    /* RFC 8187. Every byte is escaped, so none can end the header. */
    size_t size =
        (size_t)snprintf(out->disposition, sizeof out->disposition, "%s; filename*=UTF-8''%s",
            picture != NULL ? "inline" : "attachment", at == name.size ? "file" : "");
    while (at < name.size) {
        size_t unsafe = unsafe_length(bytes_of(name.data + at, name.size - at));
        assert(size + sizeof "%00" <= sizeof out->disposition);
        size += (size_t)snprintf(out->disposition + size, sizeof out->disposition - size, "%%%02X",
            unsafe > 0 ? (unsigned)'_' : name.data[at]);
        at += unsafe > 0 ? unsafe : 1;
    }
}
