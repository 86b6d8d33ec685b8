/* One line of the access log (node/access_log/README.md). It holds numbers, and words of this
 * program or of a certificate. So no caller can put a text about a person, a tab or a line end
 * there.
 *
 * Pure. */
#ifndef NODE_ACCESS_LOG_READ_LINE_H
#define NODE_ACCESS_LOG_READ_LINE_H

#include "base/bytes.h"
#include "base/grpc_code.h"
#include "journal/reads/read_objects.h"

enum {
    READ_LINE_WORD_SIZE = 80, /* With the NUL. */
    READ_LINE_SIZE = 384,     /* The longest line fits, with its line end and a NUL. */
};

#define READ_LINE_TIME_MAX INT64_C(253402214399999) /* 30 December 9999. */

/* The `call` of a line that reports reads which could not be recorded. Its `session` is the number
 * of those reads, and its `index` is the time of the last one. */
#define READ_LINE_GAP "Gap"

struct read_line {
    int64_t time_ms; /* From 0 to READ_LINE_TIME_MAX. */
    char certificate[READ_LINE_WORD_SIZE];
    uint64_t school, person;
    uint32_t role; /* A zhurnal.v1.Role. */
    uint64_t session;
    char call[READ_LINE_WORD_SIZE];
    enum read_object_kind kind;
    uint64_t object;
    uint64_t index;
    enum grpc_code status;
};

/* Returns the size with the line end. A character that no word may have becomes a `_`, and an
 * unknown role becomes none. */
size_t read_line_format(const struct read_line *line, char text[READ_LINE_SIZE]);

/* Parses a line without its line end. Returns false unless read_line_format() could write it. */
bool read_line_parse(struct bytes text, struct read_line *line);
/* Whether the text may be the beginning of a line, left by an interrupted write. */
bool read_line_is_torn(struct bytes text);

/* Equal lines have equal hashes on every node. Lines of the same millisecond are sorted by it. */
uint64_t read_line_hash(const struct read_line *line);

/* These two add a number, or a word, to `hash`. They are for hashes in memory and in indexes. */
uint64_t read_line_mix(uint64_t hash, uint64_t number);
uint64_t read_line_mix_word(uint64_t hash, const char *word);

/* Returns "portal" for "frontend/portal". */
const char *read_line_name(const char *certificate);
bool read_line_is_gap(const struct read_line *line);

#endif
