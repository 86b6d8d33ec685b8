#include "journal/model/night.h"

#include "journal/rules/deadlines.h"

int32_t night_zone_minutes(const struct journal_reader *reader)
{
    uint32_t schools[MINUTES_IN_DAY] = {0};
    int32_t most = 0;
    struct arena arena;
    arena_init(&arena, JOURNAL_ARENA_LIMIT);
    const char *begun = checked_glance_begin(reader->views);
    for (uint64_t id = 0; journal_next_school(reader->views, reader->journal, &id);) {
        struct source source;
        source_init(&source, reader, id, 0, &arena);
        if (facts_with_history(&source.facts, ROW_SCHOOL, 0, 0).count > 0) {
            const int32_t offset = deadlines_offset_minutes(&source.facts, reader->now_ms);
            const int32_t zone = (offset % MINUTES_IN_DAY + MINUTES_IN_DAY) % MINUTES_IN_DAY;
            schools[zone]++;
            most = schools[zone] > schools[most] ? zone : most;
        }
        arena_reset(&arena);
    }
    checked_glance_end(reader->views, begun);
    return most;
}
