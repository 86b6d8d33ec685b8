#include "journal/reports/functions.h"

#include "base/civil_day.h"
#include "journal/entry/lesson_texts.h"
#include "journal/model/lesson.h"
#include "journal/model/pages.h"
#include "journal/model/planned_works.h"
#include "journal/model/results.h"
#include "journal/model/schedule.h"
#include "journal/model/work_checking.h"
#include "journal/reads/unusual_actions.h"
#include "journal/reports/due_texts.h"
#include "journal/reports/schema.h"
#include "journal/reports/signed_changes.h"
#include "journal/rules/closing.h"
#include "journal/rules/deadlines.h"
#include "journal/rules/half_years.h"
#include "proto/short_names.h"
#include "proto/words/collate.h"
#include "proto/words/scales.h"
#include "proto/words/words.h"

#include <inttypes.h>
#include <stdio.h>

/* The text lives in the source's arena, at least as long as the query. NULL: no memory. */
static void give(sqlite3_context *context, const char *text)
{
    if (text == NULL) {
        sqlite3_result_error_nomem(context);
    } else {
        sqlite3_result_text(context, text, -1, SQLITE_STATIC);
    }
}

static void on_name(sqlite3_context *context, int count, sqlite3_value **values)
{
    struct functions *functions = sqlite3_user_data(context);
    uint64_t person = (uint64_t)sqlite3_value_int64(values[0]);
    size_t slot = person % FUNCTIONS_NAMES;
    (void)count;
    if (person == 0) {
        return; /* The SQL result is NULL. */
    }
    if (functions->names[slot].person != person) {
        functions->names[slot].person = person;
        functions->names[slot].name = source_person_name(functions->source, person);
    }
    give(context, functions->names[slot].name);
}

static bool find_event(struct source *source, sqlite3_value *row, struct fact *at)
{
    const uint64_t id = (uint64_t)sqlite3_value_int64(row);
    const uint32_t event = (uint32_t)(id & ((1U << SCHEMA_EVENT_BITS) - 1));
    return id != 0 && source_find_event(source, id >> SCHEMA_EVENT_BITS, event, at);
}

static void on_text(sqlite3_context *context, int count, sqlite3_value **values)
{
    struct functions *functions = sqlite3_user_data(context);
    struct fact at;
    uint32_t part = (uint32_t)sqlite3_value_int64(values[1]);
    (void)count;
    if (part != 0 && find_event(functions->source, values[0], &at)) {
        give(context, source_part(functions->source, &at, part));
    }
}

/* A report may ask about thousands of lessons, so each call has an arena of its own. */
static void on_lesson_text(sqlite3_context *context, int count, sqlite3_value **values)
{
    const struct functions *functions = sqlite3_user_data(context);
    struct source own;
    struct arena arena;
    struct lesson_text text;
    struct fact at;
    (void)count;
    arena_init(&arena, JOURNAL_ARENA_LIMIT);
    source_init(&own, functions->source->reader, functions->source->facts.school, 0, &arena);
    if (find_event(&own, values[0], &at) && lesson_texts_at(source_event(&own, &at), 0, &text)) {
        const uint32_t part = text.part != NULL ? *text.part : 0;
        sqlite3_result_text(context, part != 0 ? source_part(&own, &at, part) : *text.in_draft, -1,
            SQLITE_TRANSIENT);
    }
    if (arena.status != STATUS_OK) {
        sqlite3_result_error_nomem(context);
    }
    arena_reset(&arena);
}

static void on_date_text(sqlite3_context *context, int count, sqlite3_value **values)
{
    enum { FIELD = 100, YEAR = 10000, MOMENT = 1000000 };
    char text[64];
    int64_t moment = sqlite3_value_int64(values[0]);
    int64_t day = moment >= (int64_t)YEAR * MOMENT ? moment / MOMENT : moment;
    (void)count;
    if (moment == 0) {
        return; /* The SQL result is NULL. */
    }
    int used = snprintf(text, sizeof text, "%02" PRId64 ".%02" PRId64 ".%04" PRId64, day % FIELD,
        day / FIELD % FIELD, day / YEAR);
    if (moment != day) {
        snprintf(text + used, sizeof text - (size_t)used, " %02" PRId64 ":%02" PRId64,
            moment / YEAR % FIELD, moment / FIELD % FIELD);
    }
    sqlite3_result_text(context, text, -1, SQLITE_TRANSIENT);
}

/* ---- the words of proto/words/words.def ---- */

static const struct words_row *row_of(enum words_list list, sqlite3_value *name)
{
    return words_named(list, (const char *)sqlite3_value_text(name));
}

/* Makes a static word the SQL result. For an empty word the result stays NULL. */
static void give_word(sqlite3_context *context, const char *word)
{
    if (word[0] != '\0') {
        sqlite3_result_text(context, word, -1, SQLITE_STATIC);
    }
}

static void on_mark_text(sqlite3_context *context, int count, sqlite3_value **values)
{
    const char *word = row_of(WORDS_MARK_KIND, values[0])->report_short;
    (void)count;
    if (word[0] == '\0' && sqlite3_value_type(values[0]) != SQLITE_NULL) {
        sqlite3_result_value(context, values[1]);
    } else {
        give_word(context, word);
    }
}

static void on_attendance_text(sqlite3_context *context, int count, sqlite3_value **values)
{
    (void)count;
    give_word(context, row_of(WORDS_ATTENDANCE_CODE, values[0])->report_short);
}

static void on_correction_text(sqlite3_context *context, int count, sqlite3_value **values)
{
    (void)count;
    give_word(context, row_of(WORDS_CORRECTION_REASON, values[0])->report);
}

static void on_leaving_text(sqlite3_context *context, int count, sqlite3_value **values)
{
    (void)count;
    give_word(context, row_of(WORDS_LEAVING_REASON, values[0])->report);
}

static void on_decision_text(sqlite3_context *context, int count, sqlite3_value **values)
{
    (void)count;
    give_word(context, row_of(WORDS_YEAR_DECISION, values[0])->report);
}

static void on_list_day(sqlite3_context *context, int count, sqlite3_value **values)
{
    const struct functions *functions = sqlite3_user_data(context);
    const struct fact *period =
        results_find_period(functions->source, (uint64_t)sqlite3_value_int64(values[0]));
    (void)count;
    if (period != NULL) {
        sqlite3_result_int64(context, results_list_day(functions->source, period));
    }
}

static void on_period_title(sqlite3_context *context, int count, sqlite3_value **values)
{
    Zhurnal__V1__PeriodDefined period = ZHURNAL__V1__PERIOD_DEFINED__INIT;
    char text[WORDS_SIZE];
    (void)count;
    period.period_kind = (Zhurnal__V1__PeriodKind)row_of(WORDS_PERIOD_KIND, values[0])->value;
    period.number = (uint32_t)sqlite3_value_int64(values[1]);
    sqlite3_result_text(context, words_period(&period, text), -1, SQLITE_TRANSIENT);
}

static void on_period_text(sqlite3_context *context, int count, sqlite3_value **values)
{
    const struct words_row *kind = row_of(WORDS_PERIOD_KIND, values[0]);
    char text[WORDS_SIZE];
    (void)count;
    if (kind->report[0] != '\0' && words_is_numbered((Zhurnal__V1__PeriodKind)kind->value)) {
        snprintf(text, sizeof text, "%lld %s", sqlite3_value_int64(values[1]), kind->report);
        sqlite3_result_text(context, text, -1, SQLITE_TRANSIENT);
    } else {
        give_word(context, kind->report);
    }
}

/* ---- days and order ---- */

static void on_days_between(sqlite3_context *context, int count, sqlite3_value **values)
{
    uint32_t from = (uint32_t)sqlite3_value_int64(values[0]);
    uint32_t to = (uint32_t)sqlite3_value_int64(values[1]);
    (void)count;
    if (civil_day_exists(from) && civil_day_exists(to)) {
        sqlite3_result_int64(context, civil_day_number(to) - civil_day_number(from));
    }
}

/* ---- the school's time limits ---- */

static struct source *source_of(sqlite3_context *context)
{
    const struct functions *functions = sqlite3_user_data(context);
    return functions->source;
}

static struct deadlines_policy policy_of(sqlite3_context *context, sqlite3_value *day)
{
    return deadlines_policy_of(&source_of(context)->facts, (uint32_t)sqlite3_value_int64(day));
}

static void on_marks_minimum(sqlite3_context *context, int count, sqlite3_value **values)
{
    (void)count;
    sqlite3_result_int64(context, policy_of(context, values[0]).marks_minimum);
}

static void on_next_day_minutes(sqlite3_context *context, int count, sqlite3_value **values)
{
    (void)count;
    sqlite3_result_int64(context, policy_of(context, values[0]).next_day_minutes);
}

static void on_last_checking_day(sqlite3_context *context, int count, sqlite3_value **values)
{
    const struct deadline_work work = {.page = (uint64_t)sqlite3_value_int64(values[0]),
        .day = (uint32_t)sqlite3_value_int64(values[1]),
        .is_composition = sqlite3_value_int(values[2]) != 0};
    (void)count;
    if (civil_day_exists(work.day)) {
        sqlite3_result_int64(
            context, deadlines_last_checking_day(&source_of(context)->facts, &work));
    }
}

/* A year has thousands of works, so their facts must not stay in the query's arena. */
static void on_checked_day(sqlite3_context *context, int count, sqlite3_value **values)
{
    const struct source *of_query = source_of(context);
    struct arena arena;
    struct source source;
    struct work_checking checking;
    (void)count;
    arena_init(&arena, JOURNAL_ARENA_LIMIT);
    source_init(&source, of_query->reader, of_query->facts.school, 0, &arena);
    if (!work_checking_find(&source, (uint64_t)sqlite3_value_int64(values[0]),
            (uint64_t)sqlite3_value_int64(values[1]), &checking) ||
        arena.status != STATUS_OK) {
        sqlite3_result_error_nomem(context);
    } else if (checking.finished_day != 0) {
        sqlite3_result_int64(context, checking.finished_day);
    }
    arena_reset(&arena);
}

static void on_lesson_is_overdue(sqlite3_context *context, int count, sqlite3_value **values)
{
    struct deadline_question question = {
        .limit = (enum event_limit)event_table_find(KIND(LESSON_HELD))->limit,
        .page = (uint64_t)sqlite3_value_int64(values[0]),
        .day = (uint32_t)sqlite3_value_int64(values[1]),
        .author = (uint64_t)sqlite3_value_int64(values[2]),
        .recorded_at_ms = sqlite3_value_int64(values[3])};
    struct event_verdict verdict = {0};
    (void)count;
    if (civil_day_exists(question.day)) {
        question.possible_since_ms = closing_undone_at_ms(&source_of(context)->facts, question.day);
        deadlines_validate(&source_of(context)->facts, &question, &verdict);
        sqlite3_result_int(context, verdict.timeliness == ZHURNAL__V1__TIMELINESS__TIMELINESS_LATE);
    }
}

static void on_is_extended(sqlite3_context *context, int count, sqlite3_value **values)
{
    enum { MOMENTS_IN_DAY = 1000000 }; /* A moment is written as 20261123140511. */
    const char *name = (const char *)sqlite3_value_text(values[0]);
    const ProtobufCFieldDescriptor *kind = protobuf_c_message_descriptor_get_field_by_name(
        &zhurnal__v1__event__descriptor, name != NULL ? name : "");
    const int64_t due = sqlite3_value_int64(values[7]);
    const uint32_t due_day = (uint32_t)(due / MOMENTS_IN_DAY);
    const struct extensions_event event = {.kind = kind != NULL ? kind->id : 0,
        .is_of_written_work = sqlite3_value_int(values[1]) != 0,
        .is_late = sqlite3_value_int(values[2]) != 0,
        .page = (uint64_t)sqlite3_value_int64(values[3]),
        .author = (uint64_t)sqlite3_value_int64(values[4]),
        .day = (uint32_t)sqlite3_value_int64(values[5]),
        .recorded_day = (uint32_t)(sqlite3_value_int64(values[6]) / MOMENTS_IN_DAY),
        .limit_day = due % MOMENTS_IN_DAY == 0 ? fact_day_beside(due_day, -1) : due_day};
    (void)count;
    sqlite3_result_int(context, extensions_cover(source_of(context), &event));
}

/* ---- the register of access ---- */

static void on_name_at(sqlite3_context *context, int count, sqlite3_value **values)
{
    const uint64_t person = (uint64_t)sqlite3_value_int64(values[0]);
    const uint64_t index = (uint64_t)sqlite3_value_int64(values[1]);
    (void)count;
    if (person != 0) {
        give(context, unusual_actions_name_at(source_of(context), person, index));
    }
}

struct wanted_action {
    uint32_t event;
    Zhurnal__V1__UnusualAct action;
};

static void take_wanted_action(void *arg, const struct unusual_action *found)
{
    struct wanted_action *wanted = arg;
    wanted->action = found->event == wanted->event ? found->action : wanted->action;
}

/* A report may call this thousands of times, as in September, so each call has its own arena. */
static void on_unusual_action(sqlite3_context *context, int count, sqlite3_value **values)
{
    const struct source *of_query = source_of(context);
    const uint64_t id = (uint64_t)sqlite3_value_int64(values[0]);
    struct wanted_action wanted = {.event = (uint32_t)(id & ((1U << SCHEMA_EVENT_BITS) - 1))};
    struct arena arena;
    struct source source;
    (void)count;
    arena_init(&arena, JOURNAL_ARENA_LIMIT);
    source_init(&source, of_query->reader, of_query->facts.school, 0, &arena);
    const struct unusual_search search = {.source = &source,
        .index = id >> SCHEMA_EVENT_BITS,
        .each = take_wanted_action,
        .arg = &wanted};
    unusual_actions_find(&search, (uint64_t)sqlite3_value_int64(values[1]));
    if (arena.status != STATUS_OK) {
        sqlite3_result_error_nomem(context);
    } else if (wanted.action != 0) {
        give(context, schema_enum_name(&zhurnal__v1__unusual_act__descriptor, (int)wanted.action));
    }
    arena_reset(&arena);
}

/* ---- planned works and lessons ---- */

/* Closes the JSON array, makes it the SQL result, and frees it. */
static void give_list(sqlite3_context *context, sqlite3_str *json, bool ok)
{
    sqlite3_str_appendall(json, "]");
    char *text = sqlite3_str_finish(json);
    if (ok && text != NULL) {
        sqlite3_result_text(context, text, -1, SQLITE_TRANSIENT);
    } else {
        sqlite3_result_error_nomem(context);
    }
    sqlite3_free(text);
}

static void append_work(sqlite3_str *json, const Zhurnal__V1__PlannedWork *work)
{
    sqlite3_str_appendf(json, "[%u,%u,\"%s\",\"", work->day, work->slot,
        words_of(WORDS_WORK_KIND, work->work_kind)->screen);
    for (const char *at = work->title; *at != '\0'; at++) {
        if ((unsigned char)*at < ' ' || *at == '"' || *at == '\\') {
            sqlite3_str_appendf(json, "\\u%04x", (unsigned char)*at);
        } else {
            sqlite3_str_appendchar(json, 1, *at);
        }
    }
    sqlite3_str_appendall(json, "\"]");
}

static void on_planned_works(sqlite3_context *context, int count, sqlite3_value **values)
{
    const struct source *of_query = ((struct functions *)sqlite3_user_data(context))->source;
    const struct day_span days = {
        (uint32_t)sqlite3_value_int64(values[1]), (uint32_t)sqlite3_value_int64(values[2])};
    struct planned_works works = {0};
    struct source own;
    struct arena arena;
    (void)count;
    arena_init(&arena, JOURNAL_ARENA_LIMIT);
    source_init(&own, of_query->reader, of_query->facts.school, of_query->facts.as_of, &arena);
    const struct fact *page = pages_find(&own, (uint64_t)sqlite3_value_int64(values[0]));
    const bool ok = page == NULL || planned_works_add(&own, page, days, &works);
    sqlite3_str *json = sqlite3_str_new(NULL);
    sqlite3_str_appendall(json, "[");
    for (size_t i = 0; ok && i < works.n_at; i++) {
        sqlite3_str_appendall(json, i > 0 ? "," : "");
        append_work(json, works.at[i]);
    }
    give_list(context, json, ok && arena.status == STATUS_OK);
    arena_reset(&arena);
}

static bool append_timetable(sqlite3_str *json, struct schedule *schedule, struct day_span days)
{
    enum { YEAR_DAYS = 2 * 366 }; /* Limits the loop: old school years may last centuries. */
    bool ok = true;
    uint32_t day = days.from;
    for (int i = 0; ok && i < YEAR_DAYS && day <= days.to && civil_day_exists(day); i++) {
        struct schedule_day lessons;
        ok = schedule_read_timetable(schedule, day, &lessons);
        for (size_t k = 0; k < lessons.n_at; k++) {
            sqlite3_str_appendf(json, "%s%u", sqlite3_str_length(json) > 1 ? "," : "", day);
        }
        day = fact_day_beside(day, 1);
    }
    return ok;
}

static void on_timetable_days(sqlite3_context *context, int count, sqlite3_value **values)
{
    struct functions *functions = sqlite3_user_data(context);
    struct source *of_query = functions->source;
    const struct day_span days = {
        (uint32_t)sqlite3_value_int64(values[1]), (uint32_t)sqlite3_value_int64(values[2])};
    struct source own;
    struct arena arena;
    (void)count;
    bool ok = functions->bells.source != NULL || bells_open(&functions->bells, of_query);
    functions->bells.ignores_days_off_of_classes = true;
    arena_init(&arena, JOURNAL_ARENA_LIMIT);
    source_init(&own, of_query->reader, of_query->facts.school, of_query->facts.as_of, &arena);
    struct schedule schedule = {.source = &own,
        .bells = &functions->bells,
        .opened = pages_find(&own, (uint64_t)sqlite3_value_int64(values[0]))};
    sqlite3_str *json = sqlite3_str_new(NULL);
    sqlite3_str_appendall(json, "[");
    ok = ok && (schedule.opened == NULL || append_timetable(json, &schedule, days));
    give_list(context, json, ok && arena.status == STATUS_OK);
    arena_reset(&arena);
}

/* ---- means ---- */

static void on_mean(sqlite3_context *context, int count, sqlite3_value **values)
{
    struct functions *functions = sqlite3_user_data(context);
    uint32_t mean;
    (void)count;
    if (!pupil_means_find(&functions->means, (uint64_t)sqlite3_value_int64(values[0]),
            (uint64_t)sqlite3_value_int64(values[1]), (uint64_t)sqlite3_value_int64(values[2]),
            &mean)) {
        sqlite3_result_error_nomem(context);
    } else if (mean != 0) {
        sqlite3_result_int64(context, mean);
    }
}

static void on_is_mark_due(sqlite3_context *context, int count, sqlite3_value **values)
{
    struct source *source = ((struct functions *)sqlite3_user_data(context))->source;
    const struct fact *period =
        results_find_period(source, (uint64_t)sqlite3_value_int64(values[0]));
    (void)count;
    sqlite3_result_int(context,
        period == NULL ||
            !half_years_skips(&source->facts, period, (uint8_t)sqlite3_value_int(values[1]),
                (uint64_t)sqlite3_value_int64(values[2])));
}

static void on_mark_of_mean(sqlite3_context *context, int count, sqlite3_value **values)
{
    const struct scale *five = &scales[SCALES_ROW_FIVE];
    int64_t mean = sqlite3_value_int64(values[0]);
    (void)count;
    if (mean != 0) {
        sqlite3_result_int64(context,
            (int64_t)five->lowest + (mean >= five->fair_hundredths) +
                (mean >= five->good_hundredths) + (mean >= five->top_hundredths));
    }
}

/* ---- all functions ---- */

/* SQLite's strings need not end with a NUL; those that it compares are short. */
static int on_collate(void *arg, int left_size, const void *left, int right_size, const void *right)
{
    char a[512];
    char b[512];
    (void)arg;
    snprintf(a, sizeof a, "%.*s", left_size, (const char *)left);
    snprintf(b, sizeof b, "%.*s", right_size, (const char *)right);
    return collate(a, b);
}

int functions_add(sqlite3 *db, struct functions *functions, struct source *source)
{
    const int flags = SQLITE_UTF8 | SQLITE_DETERMINISTIC;
    const struct {
        const char *name;
        int arguments;
        void (*function)(sqlite3_context *, int, sqlite3_value **);
    } all[] = {{"name", 1, on_name}, {"text", 2, on_text}, {"lesson_text", 1, on_lesson_text},
        {"date_text", 1, on_date_text}, {"mark_text", 2, on_mark_text},
        {"attendance_text", 1, on_attendance_text}, {"correction_text", 1, on_correction_text},
        {"leaving_text", 1, on_leaving_text}, {"decision_text", 1, on_decision_text},
        {"list_day", 1, on_list_day}, {"period_text", 2, on_period_text},
        {"days_between", 2, on_days_between}, {"marks_minimum", 1, on_marks_minimum},
        {"next_day_minutes", 1, on_next_day_minutes},
        {"last_checking_day", 3, on_last_checking_day}, {"checked_day", 2, on_checked_day},
        {"lesson_is_overdue", 4, on_lesson_is_overdue}, {"is_extended", 8, on_is_extended},
        {"name_at", 2, on_name_at}, {"unusual_act", 2, on_unusual_action}, {"mean", 3, on_mean},
        {"mark_of_mean", 1, on_mark_of_mean}, {"is_mark_due", 3, on_is_mark_due},
        {"period_title", 2, on_period_title}, {"planned_works", 3, on_planned_works},
        {"timetable_days", 3, on_timetable_days}};
    *functions = (struct functions){.source = source};
    pupil_means_init(&functions->means, source);
    int result = sqlite3_create_collation(db, "ru", SQLITE_UTF8, NULL, on_collate);
    for (size_t i = 0; i < sizeof all / sizeof *all && result == SQLITE_OK; i++) {
        result = sqlite3_create_function(
            db, all[i].name, all[i].arguments, flags, functions, all[i].function, NULL, NULL);
    }
    result = result == SQLITE_OK ? time_functions_add(db, &functions->times, source) : result;
    result = result == SQLITE_OK ? signed_changes_add_functions(db, source) : result;
    return result == SQLITE_OK ? due_texts_add_functions(db, source) : result;
}

void functions_deinit(struct functions *functions)
{
    pupil_means_deinit(&functions->means);
    time_functions_deinit(&functions->times);
}
