#include "journal/reports/signed_changes.h"

#include "journal/facts/merges.h"
#include "journal/reads/shared/results.h"
#include "journal/reads/shared/signed_page.h"
#include "journal/rules/locks.h"

/* A register may ask thousands of times, so each call has an arena of its own. */
static void on_changes_page(sqlite3_context *context, int count, sqlite3_value **values)
{
    const struct source *of_query = sqlite3_user_data(context);
    const uint64_t entry = (uint64_t)sqlite3_value_int64(values[0]);
    struct arena arena;
    struct source after;
    bool differs = false;
    (void)count;
    arena_init(&arena, JOURNAL_ARENA_LIMIT);
    source_init(&after, of_query->reader, of_query->facts.school, entry, &arena);
    const struct fact *page = pages_find(&after, (uint64_t)sqlite3_value_int64(values[1]));
    const struct fact *period =
        results_find_period(&after, (uint64_t)sqlite3_value_int64(values[2]));
    if (page == NULL || period == NULL ||
        signed_page_differs(&after, page, period, entry - 1, &differs)) {
        sqlite3_result_int(context, differs);
    } else {
        sqlite3_result_error_nomem(context);
    }
    arena_reset(&arena);
}

/* The tables name the id that a pupil has now. At that index he may have had another one. */
static bool add_pages_at(struct source *of_query, uint64_t index, uint64_t pupil, sqlite3_str *json)
{
    const struct merges_ids ids = merges_ids_of(&of_query->facts, pupil);
    const struct day_span always = {0, READING_LAST_DAY};
    struct arena arena;
    struct source then;
    struct page_list pages = {0};
    bool ok = true;
    arena_init(&arena, JOURNAL_ARENA_LIMIT);
    source_init(&then, of_query->reader, of_query->facts.school, index, &arena);
    for (size_t i = 0; ok && i < ids.count; i++) {
        ok = pages_of_pupil(&then, merges_kept(&then.facts, ids.at[i]), always, &pages);
    }
    for (size_t i = 0; ok && i < pages.n_at; i++) {
        sqlite3_str_appendf(json, "%lld,", (sqlite3_int64)pages.at[i]->opened->page.page);
    }
    arena_reset(&arena);
    return ok;
}

static void on_pages_around(sqlite3_context *context, int count, sqlite3_value **values)
{
    struct source *of_query = sqlite3_user_data(context);
    const uint64_t entry = (uint64_t)sqlite3_value_int64(values[0]);
    const uint64_t pupil = (uint64_t)sqlite3_value_int64(values[1]);
    sqlite3_str *json = sqlite3_str_new(NULL);
    (void)count;
    sqlite3_str_appendall(json, "[");
    const bool ok = add_pages_at(of_query, entry - 1, pupil, json) &&
        add_pages_at(of_query, entry, pupil, json);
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
    struct arena arena;
    struct source before;
    bool is_signed = false;
    (void)count;
    arena_init(&arena, JOURNAL_ARENA_LIMIT);
    source_init(&before, of_query->reader, of_query->facts.school, entry - 1, &arena);
    const struct fact *period =
        results_find_period(&before, (uint64_t)sqlite3_value_int64(values[3]));
    for (size_t i = 0; period != NULL && !is_signed && i < ids.count; i++) {
        const uint64_t pupil = merges_kept(&before.facts, ids.at[i]);
        is_signed = locks_is_result_signed(&before.facts, pupil, subject, period);
    }
    sqlite3_result_int(context, is_signed);
    arena_reset(&arena);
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
    };
    int result = SQLITE_OK;
    for (size_t i = 0; result == SQLITE_OK && i < sizeof functions / sizeof *functions; i++) {
        result = sqlite3_create_function(db, functions[i].name, functions[i].arguments,
            SQLITE_UTF8 | SQLITE_DETERMINISTIC, source, functions[i].call, NULL, NULL);
    }
    return result;
}
