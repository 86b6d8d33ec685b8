/* Reads a configuration file into a struct, by a table that has a row for each key. ini.h describes
 * the syntax. The reader goes on after a fault, so that one run names all of them:
 *
 *     zhurnald: zhurnald.conf:3: log needs debug, info, warn or error, not 'loud'
 *
 * Threads: any. */
#ifndef BASE_CONFIG_CONFIG_FILE_H
#define BASE_CONFIG_CONFIG_FILE_H

#include "base/config/config_keys.h"
#include "base/config/ini.h"

#include <stdio.h>

enum { CONFIG_KEYS_MAX = 48, CONFIG_EXPIRY_WARN_DAYS = 30 };

/* The type of a value. Each comment gives the C type that its field must have. */
enum config_type {
    CONFIG_TEXT,     /* An array of char. */
    CONFIG_PATH,     /* An array of char. It may contain " #" if such a file exists. */
    CONFIG_NUMBER,   /* uint64_t, from low to high. */
    CONFIG_DURATION, /* int64_t milliseconds, written as "24 h". Also "0", if low is 0. */
    CONFIG_PARSED,   /* Whatever the row's parse() function stores. */
};

struct config_key {
    /* The rows of a section must be adjacent. "school N" matches [school 77] with any number. */
    const char *section;
    const char *name; /* NULL matches every name, and parse() reads the name. */
    enum config_type type;
    size_t offset, size; /* The field's place: use CONFIG_FIELD() or CONFIG_LIST(). */
    size_t count_offset; /* The offset of the `unsigned` that counts the values of a list. */
    unsigned most;       /* The maximum number of values in a list. 0: the key is not a list. */
    bool is_required;
    bool is_secret;        /* The value may hold a password, so it never leaves the machine. */
    const char *otherwise; /* The default, as it would be written in a file. A list has none. */
    uint64_t low, high;
    uint64_t unit; /* The field gets the number multiplied by this. 0 means 1. */
    /* Parses the line's value into the field. Returns false if the value is wrong. */
    bool (*parse)(const struct ini_line *line, void *field);
    const char *needs; /* What parse() accepts. It completes the sentence "log needs …". */
};

#define CONFIG_FIELD(type, field) .offset = offsetof(type, field), .size = sizeof((type *)0)->field
#define CONFIG_LIST(type, array, count)                                  \
    .offset = offsetof(type, array), .size = sizeof *((type *)0)->array, \
    .count_offset = offsetof(type, count),                               \
    .most = sizeof((type *)0)->array / sizeof *((type *)0)->array

/* The state of reading one file. The caller sets the first three fields and zeroes the others. */
struct config_file {
    const char *program; /* Each message begins with this name. */
    const char *path;
    FILE *messages;
    unsigned faults, warnings;
    bool is_read; /* False: the file could not be read at all. */
    const struct config_key *keys;
    int lines[CONFIG_KEYS_MAX]; /* For each key, the last line that names it, or 0. */
    /* The keys that the file sets, as text (config_keys.h). The values of lists are left out. */
    char configured[CONFIG_KEYS_SIZE];
};

/* Sets the fields that have a default. The last row of keys is {0}. */
void config_set_defaults(const struct config_key *keys, void *config);

/* Sets one value from another source, such as the command line. The key must be in the table.
 * Returns STATUS_INVALID with a message if the value is wrong. */
int config_set(
    const struct config_key *keys, const struct ini_line *line, void *config, struct error *err);

/* Reads the file, whose values replace the defaults. A wrong value leaves its field unchanged. */
void config_file_read(struct config_file *file, const struct config_key *keys, void *config);

/* Returns the number of a section such as [school 77], or 0 if the section has none. */
uint64_t config_section_number(const char *section);

/* Returns the number of the last line that names the key, or 0 if no line does. */
int config_line(const struct config_file *file, const char *section, const char *name);

/* Both print and count a message. A fault prevents the program from starting. line may be 0. */
void config_fault(struct config_file *file, int line, const char *format, ...)
    __attribute__((format(printf, 3, 4)));
void config_warn(struct config_file *file, int line, const char *format, ...)
    __attribute__((format(printf, 3, 4)));

/* ---- for --check. These functions change nothing on the disk. ---- */

/* Reports a fault and returns false unless this user can read the file at path. */
bool config_check_readable(struct config_file *file, int line, const char *path);

/* Checks a directory in which the program writes. If it is missing, that is only a warning, because
 * the program or systemd makes it. */
void config_check_directory(struct config_file *file, int line, const char *path);

/* Reports a certificate that has expired as a fault, and warns of one that expires soon. */
void config_check_expiry(struct config_file *file, int line, const char *path, int64_t ends_s);

/* Prints the result of the check, and returns whether the file has no fault. */
bool config_check_end(const struct config_file *file);

#endif
