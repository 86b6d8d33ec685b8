/* The syntax of configuration files and founding files. It knows no key: config_file.h does.
 *
 *     # A comment. It may also begin with a semicolon.
 *     [section]
 *     name = value      # A comment after a value needs a space before its # or ;.
 *     name: value
 *     list = first
 *         second        # An indented line that is no setting repeats the name above it.
 *
 * The text is UTF-8, UTF-16, or any encoding that contains ASCII. Lines may have any length, and
 * end in LF, CRLF or CR. Spaces around names and values do not count. Threads: any. */
#ifndef BASE_CONFIG_INI_H
#define BASE_CONFIG_INI_H

#include "base/arena.h"
#include "base/bytes.h"

enum { INI_FILE_MAX = 1 << 20 };

enum ini_kind {
    INI_SECTION,
    INI_SETTING,
    INI_NONSENSE, /* Not a section or setting, or has a NUL byte. `value` has the line. */
};

struct ini_line {
    enum ini_kind kind;
    int number;          /* The first line of the file is 1. */
    const char *section; /* The section's name in lower case. "" before the first section. */
    const char *name;    /* The key's name in lower case. Only settings have one. */
    const char *value;   /* For a section: the text after its bracket, unless that is a comment. */
    /* The value together with its # comment, or NULL if it has none. A path may contain " #". */
    const char *with_remark;
    bool continues;    /* The line is indented and has no name of its own. */
    bool lacks_indent; /* If this line were indented, it would continue the line above. */
};

/* The lines of a file, without empty lines and comments. */
struct ini {
    struct ini_line *lines;
    size_t count;
    struct arena arena;
};

/* Call ini_close() after both functions, also if they fail. They fail with STATUS_INVALID if the
 * text is too large or is broken UTF-16, and with STATUS_NO_MEMORY. ini_load() also fails with
 * STATUS_NOT_FOUND or STATUS_IO. The sentence does not name the file. */
int ini_split(struct ini *ini, struct bytes content, struct error *err);
int ini_load(struct ini *ini, const char *path, struct error *err);
void ini_close(struct ini *ini);

/* Returns the key's value, or `absent` if no line sets it. Of two lines, the last one counts. */
const char *ini_value(
    const struct ini *ini, const char *section, const char *name, const char *absent);

#endif
