#include "documents/archive/archive_drawn.h"

#include "base/civil_day.h"
#include "proto/feature_levels.h"
#include "proto/proof/proof_text.h"

#include <inttypes.h>

uint32_t archive_drawn_level(const struct archive_drawn *drawn)
{
    return drawn->format == ARCHIVE_FORMAT_FIRST        ? LEVEL_OF_SECOND_YEAR
        : drawn->format == ARCHIVE_FORMAT_OF_SIGNATURES ? LEVEL_OF_SIGNATURES
                                                        : LEVEL_OF_FAMILIES;
}

void archive_drawn_write(const struct archive_drawn *drawn, FILE *out)
{
    (void)fprintf(out,
        "format %" PRIu64 "\nindex %" PRIu64 "\nday %" PRIu32 "\nmade %" PRId64 "\nnodes %" PRIu64
        "\n",
        drawn->format, drawn->index, drawn->day, drawn->made_ms, drawn->nodes_level);
    (void)fprintf(out, "zone %" PRId32 "\nname %zu %.*s\n", drawn->utc_offset_minutes,
        drawn->name.size, (int)drawn->name.size, (const char *)drawn->name.data);
    if (drawn->dispute[0] != '\0') {
        (void)fprintf(out, "dispute %s\n", drawn->dispute);
    }
}

static bool take_line(struct bytes *rest, const char *word, uint64_t *number)
{
    return proof_take_word(rest, word) && proof_take_number(rest, '\n', number);
}

/* The school's name is preceded by its size, because the name may contain line breaks. */
static bool take_school(struct bytes *rest, struct archive_drawn *drawn)
{
    enum { MINUTES_MAX = 24 * 60 };
    uint64_t minutes;
    uint64_t size;
    const bool is_west = proof_take_word(rest, "zone -");
    if (!take_line(rest, is_west ? "" : "zone ", &minutes) || minutes > MINUTES_MAX ||
        !proof_take_word(rest, "name ") || !proof_take_number(rest, ' ', &size) ||
        size > rest->size) {
        return false;
    }
    drawn->utc_offset_minutes = is_west ? -(int32_t)minutes : (int32_t)minutes;
    drawn->name = bytes_of(rest->data, size);
    *rest = bytes_of(rest->data + size, rest->size - size);
    return proof_take_word(rest, "\n");
}

bool archive_drawn_parse(struct bytes text, struct archive_drawn *drawn)
{
    uint64_t day;
    uint64_t made_ms;
    struct bytes name;
    *drawn = (struct archive_drawn){0};
    if (!take_line(&text, "format ", &drawn->format) || drawn->format == 0) {
        return false;
    }
    if (drawn->format > ARCHIVE_FORMAT) {
        return true;
    }
    if (!take_line(&text, "index ", &drawn->index) || !take_line(&text, "day ", &day) ||
        !take_line(&text, "made ", &made_ms) || !take_line(&text, "nodes ", &drawn->nodes_level) ||
        !take_school(&text, drawn) || day > UINT32_MAX || !civil_day_exists((uint32_t)day) ||
        made_ms > ARCHIVE_MADE_MS_MAX) {
        return false;
    }
    drawn->day = (uint32_t)day;
    drawn->made_ms = (int64_t)made_ms;
    if (text.size == 0) {
        return true;
    }
    if (!proof_take_word(&text, "dispute ") || !proof_take_until(&text, '\n', &name) ||
        text.size > 0 || name.size >= sizeof drawn->dispute) {
        return false;
    }
    memcpy(drawn->dispute, name.data, name.size);
    return true;
}
