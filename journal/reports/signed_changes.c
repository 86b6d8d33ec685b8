#include "journal/reports/signed_changes.h"

#include "journal/facts/merges.h"
#include "journal/model/results.h"
#include "journal/model/signed_page.h"
#include "journal/rules/locks.h"

/* The school as of one index. A report may ask thousands of times, so each call of a function has
 * an arena of its own. */
struct snapshot {
    sqlite3_context *context;
    struct arena arena;
    struct source source;
};

static struct source *open_snapshot(struct snapshot *s, sqlite3_context *context, uint64_t index)
{
    const struct source *of_query = sqlite3_user_data(context);
    s->context = context;
    arena_init(&s->arena, JOURNAL_ARENA_LIMIT);
    source_init(&s->source, of_query->reader, of_query->facts.school, index, &s->arena);
    return &s->source;
}

/* A row that did not fit into the arena looks empty, so the result would be wrong. Returns false if
 * memory was lacking, and the call has failed. */
static bool close_snapshot(struct snapshot *s, bool ok)
{
    ok = ok && s->arena.status == STATUS_OK;
    arena_reset(&s->arena);
    if (!ok) {
        sqlite3_result_error_nomem(s->context);
    }
    return ok;
}

static void on_changes_page(sqlite3_context *context, int count, sqlite3_value **values)
{
    const uint64_t entry = (uint64_t)sqlite3_value_int64(values[0]);
    struct snapshot snapshot;
    struct source *after = open_snapshot(&snapshot, context, entry);
    bool differs = false;
    (void)count;
    const struct fact *page = pages_find(after, (uint64_t)sqlite3_value_int64(values[1]));
    const struct fact *period =
        results_find_period(after, (uint64_t)sqlite3_value_int64(values[2]));
    const bool ok = page == NULL || period == NULL ||
        signed_page_differs(after, page, period, entry - 1, &differs);
    if (close_snapshot(&snapshot, ok)) {
        sqlite3_result_int(context, differs);
    }
}

/* The tables name the id that a pupil has now. At that index he may have had another one. */
static bool add_pages_at(
    sqlite3_context *context, uint64_t index, uint64_t pupil, sqlite3_str *json)
{
    struct source *of_query = sqlite3_user_data(context);
    const struct merges_ids ids = merges_ids_of(&of_query->facts, pupil);
    const struct day_span always = {0, READING_LAST_DAY};
    struct snapshot snapshot;
    struct source *then = open_snapshot(&snapshot, context, index);
    struct page_list pages = {0};
    bool ok = true;
    for (size_t i = 0; ok && i < ids.count; i++) {
        ok = pages_of_pupil(then, merges_kept(&then->facts, ids.at[i]), always, &pages);
    }
    for (size_t i = 0; ok && i < pages.n_at; i++) {
        sqlite3_str_appendf(json, "%lld,", (sqlite3_int64)pages.at[i]->opened->page.page);
    }
    return close_snapshot(&snapshot, ok);
}

static void on_pages_around(sqlite3_context *context, int count, sqlite3_value **values)
{
    const uint64_t entry = (uint64_t)sqlite3_value_int64(values[0]);
    const uint64_t pupil = (uint64_t)sqlite3_value_int64(values[1]);
    sqlite3_str *json = sqlite3_str_new(NULL);
    (void)count;
    sqlite3_str_appendall(json, "[");
    const bool ok =
        add_pages_at(context, entry - 1, pupil, json) && add_pages_at(context, entry, pupil, json);
    sqlite3_str_appendall(json, "0]"); /* JSON allows no comma at the end, and no page is 0. */
    char *text = sqlite3_str_finish(json);
    if (ok && text != NULL) {
        sqlite3_result_text(context, text, -1, SQLITE_TRANSIENT);
    } else {
        sqlite3_result_error_nomem(context);
    }
    sqlite3_free(text);
}

static void on_is_result_signed(sqlite3_context *context, int count, sqlite3_value **values)
{
    struct source *of_query = sqlite3_user_data(context);
    const uint64_t entry = (uint64_t)sqlite3_value_int64(values[0]);
    const struct merges_ids ids =
        merges_ids_of(&of_query->facts, (uint64_t)sqlite3_value_int64(values[1]));
    const uint64_t subject = (uint64_t)sqlite3_value_int64(values[2]);
    struct snapshot snapshot;
    struct source *before = open_snapshot(&snapshot, context, entry - 1);
    bool is_signed = false;
    (void)count;
    const struct fact *period =
        results_find_period(before, (uint64_t)sqlite3_value_int64(values[3]));
    for (size_t i = 0; period != NULL && !is_signed && i < ids.count; i++) {
        const uint64_t pupil = merges_kept(&before->facts, ids.at[i]);
        is_signed = locks_is_result_signed(&before->facts, pupil, subject, period);
    }
    if (close_snapshot(&snapshot, true)) {
        sqlite3_result_int(context, is_signed);
    }
}

static void on_is_in_period(sqlite3_context *context, int count, sqlite3_value **values)
{
    const struct source *of_query = sqlite3_user_data(context);
    struct snapshot snapshot;
    struct source *now = open_snapshot(&snapshot, context, of_query->facts.as_of);
    const struct fact *page = pages_find(now, (uint64_t)sqlite3_value_int64(values[0]));
    const struct fact *period = results_find_period(now, (uint64_t)sqlite3_value_int64(values[1]));
    const bool is_in =
        page == NULL || period == NULL || signed_page_is_in_period(now, page, period);
    (void)count;
    if (close_snapshot(&snapshot, true)) {
        sqlite3_result_int(context, is_in);
    }
}

static void on_differs_from_signed(sqlite3_context *context, int count, sqlite3_value **values)
{
    const struct source *of_query = sqlite3_user_data(context);
    struct snapshot snapshot;
    struct source *now = open_snapshot(&snapshot, context, of_query->facts.as_of);
    const struct fact *page = pages_find(now, (uint64_t)sqlite3_value_int64(values[0]));
    const struct fact *period = results_find_period(now, (uint64_t)sqlite3_value_int64(values[1]));
    const struct fact *signing = page != NULL && period != NULL
        ? locks_find_signing(&now->facts, page, period->period.period)
        : NULL;
    bool differs = false;
    (void)count;
    const bool ok =
        signing == NULL || signed_page_differs(now, page, period, signing->index, &differs);
    if (close_snapshot(&snapshot, ok)) {
        sqlite3_result_int(context, differs);
    }
}

int signed_changes_add_functions(sqlite3 *db, struct source *source)
{
    static const struct {
        const char *name;
        int arguments;
        void (*call)(sqlite3_context *context, int count, sqlite3_value **values);
    } functions[] = {
        {"changes_page", 3, on_changes_page},
        {"pages_around", 2, on_pages_around},
        {"is_result_signed", 4, on_is_result_signed},
        {"is_in_period", 2, on_is_in_period},
        {"differs_from_signed", 2, on_differs_from_signed},
    };
    int result = SQLITE_OK;
    for (size_t i = 0; result == SQLITE_OK && i < sizeof functions / sizeof *functions; i++) {
        result = sqlite3_create_function(db, functions[i].name, functions[i].arguments,
            SQLITE_UTF8 | SQLITE_DETERMINISTIC, source, functions[i].call, NULL, NULL);
    }
    return result;
}
