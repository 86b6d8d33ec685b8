#include "journal/reports/rounds.h"

#include "journal/model/night.h"
#include "journal/reports/refresh.h"
#include "journal/reports/table_files.h"
#include "storage/crash_note.h"

/* Finds the next school to fill. Skips unregistered ids, and schools that a crash note excludes. */
static bool next_school(const struct journal_reader *reader, bool has_room, uint64_t *school)
{
    struct arena arena;
    bool is_found = false;
    arena_init(&arena, JOURNAL_ARENA_LIMIT);
    while (!is_found && journal_next_school(reader->views, reader->journal, school)) {
        struct source source;
        if (crash_note_refuses(REFRESH_WORK, *school)) {
            continue;
        }
        source_init(&source, reader, *school, 0, &arena);
        is_found = table_file_exists(reader->journal->views.path, *school) ||
            (has_room && facts_with_history(&source.facts, ROW_SCHOOL, 0, 0).count > 0);
        arena_reset(&arena);
    }
    return is_found;
}

/* Returns the school with the oldest tables, or 0 if all were begun this night or just before. A
 * time far in the future counts as old. */
static uint64_t find_oldest(const struct journal_reader *reader, bool has_room)
{
    uint64_t oldest = 0;
    int64_t oldest_ms = reader->now_ms - NIGHT_MS;
    for (uint64_t school = 0; next_school(reader, has_room, &school);) {
        int64_t made_ms = table_file_made_ms(reader->journal->views.path, school);
        made_ms = made_ms > reader->now_ms + NIGHT_MS ? 0 : made_ms;
        if (made_ms < oldest_ms) {
            oldest = school;
            oldest_ms = made_ms;
        }
    }
    return oldest;
}

/* Returns a school whose tables have no known age or an unfinished renewal, or 0. Uses no clock. */
static uint64_t find_inherited(const struct journal_reader *reader)
{
    const char *directory = reader->journal->views.path;
    for (uint64_t school = 0; next_school(reader, false, &school);) {
        if (!table_file_is_busy(directory, school) &&
            (table_file_made_ms(directory, school) == 0 || table_file_has_new(directory, school))) {
            return school;
        }
    }
    return 0;
}

static bool hold(const struct report_rounds *rounds, const struct journal_reader *reader,
    struct table_file *file)
{
    return table_file_hold_unasked(file, reader->journal->views.path, rounds->school,
               reader->now_ms, NULL) == STATUS_OK;
}

static bool take_next(
    struct report_rounds *rounds, const struct journal_reader *reader, bool is_night)
{
    const char *directory = reader->journal->views.path;
    struct table_file file;
    table_files_evict(directory, rounds->disk_budget, reader->now_ms);
    const bool has_room = table_files_have_room(directory, rounds->disk_budget);
    rounds->has_discarded = false;
    /* A school whose fill never ended ("busy") waits for the night. Otherwise it could crash the
     * node at each start, because a kill for lack of memory leaves no crash note. */
    while (!rounds->is_first_done && next_school(reader, has_room, &rounds->school)) {
        if (!table_file_is_busy(directory, rounds->school)) {
            return true;
        }
    }
    rounds->is_first_done = true;
    rounds->school = find_inherited(reader);
    if (rounds->school == 0 && is_night) {
        rounds->school = find_oldest(reader, has_room);
    }
    if (rounds->school == 0 || !hold(rounds, reader, &file)) {
        return false;
    }
    const bool has_begun = !table_file_exists(directory, rounds->school) ||
        table_file_begin_new(&file, directory, rounds->school, reader->now_ms);
    table_file_release(&file);
    return has_begun;
}

/* Returns true if the school has more to fill. */
static bool fill_piece(struct report_rounds *rounds, const struct journal_reader *reader)
{
    struct table_file file;
    enum refresh_result result;
    if (!hold(rounds, reader, &file)) {
        rounds->failed_school = rounds->school;
        return false;
    }
    const bool is_new =
        rounds->is_first_done && table_file_has_new(reader->journal->views.path, rounds->school);
    const int status = refresh_piece(
        reader, is_new ? file.new_path : file.path, rounds->school, NULL, &result, NULL);
    bool has_more = status == STATUS_OK && result == REFRESH_PARTIAL;
    if (is_new && result == REFRESH_COMPLETE) {
        has_more = !table_file_replace(&file);
    } else if (status == STATUS_FULL || result == REFRESH_UNUSABLE ||
        (is_new && status != STATUS_OK)) {
        /* Delete the old tables too: they must be renewed even if both do not fit on the disk. */
        has_more = table_file_discard(&file) && (is_new || status != STATUS_FULL) &&
            !rounds->has_discarded;
        rounds->has_discarded = true;
    }
    table_file_release(&file);
    if (status != STATUS_OK && status != STATUS_BUSY && !has_more) {
        rounds->failed_school = rounds->school;
    }
    return has_more;
}

bool rounds_step(struct report_rounds *rounds, const struct journal_reader *reader, bool is_night)
{
    const struct views *views = &reader->journal->views;
    rounds->is_flushed = views_are_flushed(views) && !atomic_load(&views->is_under_load);
    if ((!rounds->is_flushed && !is_night) ||
        (!rounds->is_filling && !take_next(rounds, reader, is_night))) {
        return false;
    }
    table_file_set_busy(reader->journal->views.path, rounds->school, true);
    rounds->is_filling = fill_piece(rounds, reader);
    table_file_set_busy(reader->journal->views.path, rounds->school, false);
    return true;
}

uint64_t rounds_pause_ms(const struct report_rounds *rounds, uint64_t took_ms)
{
    const uint64_t percent =
        rounds->is_first_done || !rounds->is_flushed ? ROUNDS_NIGHT_PERCENT : ROUNDS_FIRST_PERCENT;
    return took_ms * (100 - percent) / percent;
}
