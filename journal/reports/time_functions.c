#include "journal/reports/time_functions.h"

#include "journal/model/pages.h"
#include "proto/feature_levels.h"

enum { KEPT_BYTES = 2 << 20 };

/* ---- a time as one number ---- */

/* The number has these fields, from the highest: the first minute, the slot, the last minute and
 * the shift. So SQL can order by it. A lesson without a bell has NO_BELL as its first minute, and
 * comes after those that have one. */
enum { FIELD_BITS = 15, FIELD_MAX = (1 << FIELD_BITS) - 1, NO_BELL = FIELD_MAX };

/* Appends a bit field, capped because older feature levels accepted any slot or minute. */
static int64_t append(int64_t number, uint32_t field)
{
    return number << FIELD_BITS | (field < FIELD_MAX ? field : FIELD_MAX);
}

static int64_t number_of(struct lesson_time time)
{
    const bool comes_last = time.to_minute == 0 && time.slot != 0;
    const int64_t first = append(0, comes_last ? NO_BELL : time.from_minute);
    return append(append(append(first, time.slot), time.to_minute), time.shift);
}

static struct lesson_time time_of(sqlite3_value *value)
{
    const uint64_t number = (uint64_t)sqlite3_value_int64(value);
    struct lesson_time time = {.shift = number & FIELD_MAX,
        .to_minute = number >> FIELD_BITS & FIELD_MAX,
        .slot = number >> 2 * FIELD_BITS & FIELD_MAX};
    time.from_minute = time.to_minute != 0 ? number >> 3 * FIELD_BITS & FIELD_MAX : 0;
    return time;
}

static void on_from_minute(sqlite3_context *context, int count, sqlite3_value **values)
{
    const struct lesson_time time = time_of(values[0]);
    (void)count;
    if (time.to_minute != 0) {
        sqlite3_result_int64(context, time.from_minute);
    }
}

static void on_to_minute(sqlite3_context *context, int count, sqlite3_value **values)
{
    const struct lesson_time time = time_of(values[0]);
    (void)count;
    if (time.to_minute != 0) {
        sqlite3_result_int64(context, time.to_minute);
    }
}

static void on_slot_of(sqlite3_context *context, int count, sqlite3_value **values)
{
    (void)count;
    if (sqlite3_value_type(values[0]) != SQLITE_NULL) {
        sqlite3_result_int64(context, time_of(values[0]).slot);
    }
}

static void on_shift_of(sqlite3_context *context, int count, sqlite3_value **values)
{
    (void)count;
    sqlite3_result_int64(context, time_of(values[0]).shift);
}

/* ---- the time of a lesson ---- */

static void turn_to_page(struct time_functions *times, uint64_t page)
{
    if (times->source.arena == NULL || times->arena.used > KEPT_BYTES) {
        const struct source *of_query = times->of_query;
        arena_reuse(&times->arena);
        source_init(&times->source, of_query->reader, of_query->facts.school, 0, &times->arena);
        times->schedule.opened = NULL;
    }
    if (times->schedule.opened == NULL || times->schedule.opened->page.page != page) {
        times->schedule = (struct schedule){.source = &times->source,
            .bells = &times->bells,
            .opened = pages_find(&times->source, page)};
    }
}

static void on_lesson_time(sqlite3_context *context, int count, sqlite3_value **values)
{
    struct time_functions *times = sqlite3_user_data(context);
    const uint32_t day = (uint32_t)sqlite3_value_int64(values[1]);
    const uint32_t slot = (uint32_t)sqlite3_value_int64(values[2]);
    struct lesson_time time = {.slot = slot, .shift = 1};
    (void)count;
    turn_to_page(times, (uint64_t)sqlite3_value_int64(values[0]));
    const bool ok = (times->bells.source != NULL || bells_open(&times->bells, times->of_query)) &&
        (times->schedule.opened == NULL || schedule_find_time(&times->schedule, day, slot, &time));
    if (ok && times->arena.status == STATUS_OK) {
        sqlite3_result_int64(context, number_of(time));
    } else {
        sqlite3_result_error_nomem(context);
    }
}

/* ---- the hours of pay ---- */

struct hour {
    struct lesson_time time;
    bool is_new;
};

/* The state of the window function is_hour(), for the lessons of one teacher, day and kind. */
struct hours {
    struct hour *at; /* The lessons so far that each count as a separate paid hour. */
    size_t count;
    bool is_last_an_hour;
};

static void on_level_of_families(sqlite3_context *context, int count, sqlite3_value **values)
{
    (void)count;
    (void)values;
    sqlite3_result_int(context, LEVEL_OF_FAMILIES);
}

/* Whether two lessons count as one paid hour. Lessons recorded below feature level 13 were paid by
 * slot number, and must lose no paid hour, so for them the slots must be equal too. */
static bool is_one_hour(struct hour a, struct hour b)
{
    return (a.time.slot == b.time.slot || (a.is_new && b.is_new)) &&
        lesson_time_is_together(a.time, b.time);
}

static void on_hour_step(sqlite3_context *context, int count, sqlite3_value **values)
{
    struct hours *hours = sqlite3_aggregate_context(context, sizeof *hours);
    const struct hour lesson = {time_of(values[0]), sqlite3_value_int(values[1]) != 0};
    (void)count;
    if (hours == NULL) {
        sqlite3_result_error_nomem(context);
        return;
    }
    hours->is_last_an_hour = true;
    if (lesson.time.slot == 0) { /* Without a slot, the lesson's time is unknown. */
        return;
    }
    for (size_t i = 0; i < hours->count; i++) {
        if (is_one_hour(hours->at[i], lesson)) {
            hours->is_last_an_hour = false;
            return;
        }
    }
    struct hour *grown = sqlite3_realloc64(hours->at, (hours->count + 1) * sizeof *grown);
    if (grown == NULL) {
        sqlite3_result_error_nomem(context);
        return;
    }
    hours->at = grown;
    hours->at[hours->count++] = lesson;
}

static void on_hour_value(sqlite3_context *context)
{
    const struct hours *hours = sqlite3_aggregate_context(context, 0);
    sqlite3_result_int(context, hours != NULL && hours->is_last_an_hour);
}

static void on_hour_final(sqlite3_context *context)
{
    const struct hours *hours = sqlite3_aggregate_context(context, 0);
    on_hour_value(context);
    sqlite3_free(hours != NULL ? hours->at : NULL);
}

/* SQLite demands this callback for rows that leave the window. With is_hour() none may leave. */
static void on_hour_inverse(sqlite3_context *context, int count, sqlite3_value **values)
{
    (void)count;
    (void)values;
    sqlite3_result_error(context, "is_hour() needs ROWS UNBOUNDED PRECEDING", -1);
}

int time_functions_add(sqlite3 *db, struct time_functions *times, struct source *of_query)
{
    const int flags = SQLITE_UTF8 | SQLITE_DETERMINISTIC;
    static const struct {
        const char *name;
        int arguments;
        void (*function)(sqlite3_context *, int, sqlite3_value **);
    } all[] = {{"lesson_time", 3, on_lesson_time}, {"from_minute", 1, on_from_minute},
        {"to_minute", 1, on_to_minute}, {"slot_of", 1, on_slot_of}, {"shift_of", 1, on_shift_of},
        {"level_of_families", 0, on_level_of_families}};
    *times = (struct time_functions){.of_query = of_query};
    arena_init(&times->arena, JOURNAL_ARENA_LIMIT);
    int result = sqlite3_create_window_function(db, "is_hour", 2, flags, NULL, on_hour_step,
        on_hour_final, on_hour_value, on_hour_inverse, NULL);
    for (size_t i = 0; i < sizeof all / sizeof *all && result == SQLITE_OK; i++) {
        result = sqlite3_create_function(
            db, all[i].name, all[i].arguments, flags, times, all[i].function, NULL, NULL);
    }
    return result;
}

void time_functions_deinit(struct time_functions *times)
{
    arena_reset(&times->arena);
}
