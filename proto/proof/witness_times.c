#include "proto/proof/witness_times.h"

#include "proto/proof/proof_text.h"

#include <inttypes.h>
#include <stdio.h>

#define SEEN    "seen"
#define CURRENT "current"

enum {
    LINE_SIZE = 72, /* Enough for a line of three numbers. */
    FILE_MAX = 256 << 20,
    END_SIZE = 4096, /* Most witness checks need only this many bytes at the end of a file. */
};

/* Returns the offset of the file's last END_SIZE bytes. It is usually in the middle of a line. */
static size_t end_of(const struct witness_school *kept, const char *name)
{
    size_t all = witness_file_size(kept->path, name);
    return all > END_SIZE ? all - END_SIZE : 0;
}

/* Searches the lines after offset `from`. Returns true if earlier lines cannot change *first. */
static bool find_seen(
    const struct witness_school *kept, size_t from, uint64_t entry, uint64_t *first)
{
    struct buffer text = {0};
    (void)witness_file_read_at(kept->path, SEEN, from, FILE_MAX, &text, NULL);
    struct bytes rest = buffer_bytes(&text);
    uint64_t time = 0;
    uint64_t size = 0;
    bool is_certain = from == 0;
    for (bool is_cut = from > 0; is_cut && rest.size > 0; rest.data++, rest.size--) {
        is_cut = rest.data[0] != '\n';
    }
    *first = 0;
    /* The size may fall after an accepted alarm. The number then names a new entry: search anew. */
    while (proof_take_number(&rest, ' ', &time) && proof_take_number(&rest, '\n', &size)) {
        if (size < entry || *first == 0) {
            *first = size < entry ? 0 : time;
        }
        is_certain = is_certain || size < entry;
    }
    buffer_deinit(&text);
    return is_certain;
}

int64_t witness_times_seen(const struct witness_school *kept, uint64_t entry)
{
    uint64_t first;
    if (!find_seen(kept, end_of(kept, SEEN), entry, &first)) {
        (void)find_seen(kept, 0, entry, &first);
    }
    return first <= INT64_MAX ? (int64_t)first : 0;
}

int witness_times_add(
    const struct witness_school *kept, struct witness_time seen, struct error *err)
{
    const char *name = seen.is_confirmed ? CURRENT : SEEN;
    struct buffer text = {0};
    size_t from = end_of(kept, name);
    int status = witness_file_read_at(kept->path, name, from, FILE_MAX, &text, err);
    /* A crash may have left a part of a line. */
    struct bytes lines = buffer_bytes(&text);
    while (lines.size > 0 && lines.data[lines.size - 1] != '\n') {
        lines.size--;
    }
    buffer_deinit(&text);
    if (status != STATUS_OK && status != STATUS_NOT_FOUND) {
        return status;
    }
    char line[LINE_SIZE];
    if (seen.is_confirmed) {
        snprintf(line, sizeof line, "%" PRId64 " %" PRIu64 " %" PRIu64 "\n", seen.time, seen.size,
            seen.epoch);
    } else {
        snprintf(line, sizeof line, "%" PRId64 " %" PRIu64 "\n", seen.time, seen.size);
    }
    return witness_file_extend(kept->path, name, from + lines.size, bytes_of_text(line), err);
}

static bool take_line(struct bytes *rest, struct witness_time *line)
{
    uint64_t time = 0;
    const bool is_read = proof_take_number(rest, ' ', &time) && time <= INT64_MAX &&
        proof_take_number(rest, line->is_confirmed ? ' ' : '\n', &line->size) &&
        (!line->is_confirmed || proof_take_number(rest, '\n', &line->epoch));
    line->time = (int64_t)time;
    return is_read;
}

static int read_lines(
    const struct witness_school *kept, bool is_confirmed, struct buffer *times, struct error *err)
{
    struct buffer text = {0};
    struct witness_time line = {.is_confirmed = is_confirmed};
    int status = witness_file_read(kept->path, is_confirmed ? CURRENT : SEEN, FILE_MAX, &text, err);
    int64_t previous = -1;
    for (struct bytes rest = buffer_bytes(&text); status == STATUS_OK && take_line(&rest, &line);) {
        /* Of two lines with one time, drop the first: it only marks where a change began. */
        times->size -= line.time == previous ? sizeof line : 0;
        previous = line.time;
        if (buffer_append(times, &line, sizeof line) != STATUS_OK) {
            status = error_no_memory(err);
        }
    }
    buffer_deinit(&text);
    return status == STATUS_NOT_FOUND ? STATUS_OK : status;
}

int witness_times_read(const struct witness_school *kept, struct buffer *times, struct error *err)
{
    const int status = read_lines(kept, false, times, err);
    return status == STATUS_OK ? read_lines(kept, true, times, err) : status;
}
