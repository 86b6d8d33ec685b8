#include "journal/reports/due_texts.h"

#include "base/civil_day.h"
#include "journal/entry/entry.h"
#include "journal/erasure/coverage.h"
#include "journal/erasure/text_uses.h"
#include "journal/facts/merges.h"
#include "journal/reports/schema.h"
#include "journal/rules/presence.h"
#include "journal/rules/retention.h"
#include "proto/codec/field_bytes.h"
#include "proto/codec/wire.h"

#define CATEGORY(name) ZHURNAL__V1__TEXT_CATEGORY__TEXT_CATEGORY_##name

enum { DRAFT_EVENTS = 4, SEALED_SUBJECT = 1, FIRST_DAY = 19700101 };

/* A query asks about every person and many entries, so each call has an arena of its own. */
static void begin_call(sqlite3_context *context, struct source *own, struct arena *arena)
{
    const struct source *source = sqlite3_user_data(context);
    arena_init(arena, JOURNAL_ARENA_LIMIT);
    source_init(own, source->reader, source->facts.school, 0, arena);
}

/* ---- open_texts() ---- */

struct listing {
    struct source source;
    struct coverage_text text;
    struct bytes *sealed;
    bool *is_named;
    size_t count;
    sqlite3_str *json;
};

static void add_text(struct listing *l, uint64_t person, Zhurnal__V1__TextCategory category)
{
    sqlite3_str_appendf(l->json, "%s[%lld,\"%s\"]", sqlite3_str_length(l->json) > 1 ? "," : "",
        (long long)merges_kept(&l->source.facts, person),
        schema_enum_name(&zhurnal__v1__text_category__descriptor, (int)category));
}

/* Lists a personal text that is not hidden yet, under the person whose request could hide it. */
static void on_use(void *arg, const struct text_use *use)
{
    struct listing *l = arg;
    if (use->part > l->count) {
        return;
    }
    l->is_named[use->part - 1] = true;
    l->text.part = use->part;
    l->text.sealed = l->sealed[use->part - 1];
    bool has_one = use->persons[0].count == 1 && use->persons[1].count == 0;
    if (entry_text(l->text.sealed).size > 0 &&
        coverage_of_text(l->source.reader->journal, &l->source.facts, &l->text) == COVERAGE_OPEN) {
        add_text(l,
            has_one ? use->persons[0].at[0] : wire_scalar(l->text.sealed, SEALED_SUBJECT, 0),
            use->category);
    }
}

static void list_texts(struct listing *l, const struct entry *entry)
{
    const Zhurnal__V1__Draft *draft = entry->draft;
    const struct bytes entry_id = field_bytes(draft->entry_id);
    struct text_event of = {.journal = l->source.reader->journal,
        .facts = &l->source.facts,
        .index = l->text.index,
        .payload = entry->payload,
        .draft = entry->slice};
    struct wire_reader reader = wire_reader_of(entry->slice);
    struct wire_field field;
    for (size_t k = 0; k < draft->n_events && wire_next(&reader, &field);) {
        if (field.number == DRAFT_EVENTS) {
            l->text.offset = (uint32_t)(field.whole.data - entry->payload.data);
            of.event = draft->events[k++];
            text_uses_each(&of, on_use, l);
        }
    }
    for (size_t i = 0; i < l->count; i++) { /* Old releases accepted parts that no event names. */
        uint64_t subject = wire_scalar(l->sealed[i], SEALED_SUBJECT, 0);
        if (!l->is_named[i] && entry_text(l->sealed[i]).size > 0 &&
            coverage_of_note(&l->source.facts, subject, l->text.index, entry_id) == COVERAGE_OPEN) {
            add_text(l, subject, CATEGORY(NOTE));
        }
    }
}

static void on_open_texts(sqlite3_context *context, int count, sqlite3_value **values)
{
    struct listing l = {
        .text.index = (uint64_t)sqlite3_value_int64(values[0]), .json = sqlite3_str_new(NULL)};
    struct arena arena;
    struct record record;
    struct entry entry;
    (void)count;
    begin_call(context, &l.source, &arena);
    sqlite3_str_appendall(l.json, "[");
    if (log_read(l.source.reader->log, l.text.index, &record) && entry_has_parts(record.payload) &&
        entry_decode(record.payload, &arena, &entry) == STATUS_OK &&
        entry.draft->school == l.source.facts.school) {
        l.text.payload = record.payload;
        l.sealed = entry_sealed(record.payload, &arena, &l.count);
        l.is_named = arena_alloc(&arena, l.count * sizeof *l.is_named);
        if (l.sealed != NULL && l.is_named != NULL) {
            list_texts(&l, &entry);
        }
    }
    sqlite3_str_appendall(l.json, "]");
    char *json = sqlite3_str_finish(l.json);
    if (json == NULL || arena.status != STATUS_OK) {
        sqlite3_free(json);
        sqlite3_result_error_nomem(context);
    } else {
        sqlite3_result_text(context, json, -1, sqlite3_free);
    }
    arena_reset(&arena);
}

/* ---- last_day_in_school() ---- */

/* presence_in_school() asks about a day and all later days. So it is true up to some day, and false
 * from then on. This function searches for that day. */
static uint32_t find_last_day(struct facts *facts, uint64_t person, uint32_t day)
{
    if (presence_in_school(facts, person, day)) {
        return day;
    }
    if (day <= FIRST_DAY || !presence_in_school(facts, person, FIRST_DAY)) {
        return 0;
    }
    int64_t present = civil_day_number(FIRST_DAY);
    for (int64_t absent = civil_day_number(day); absent - present > 1;) {
        int64_t middle = present + (absent - present) / 2;
        if (presence_in_school(facts, person, civil_day_of_number(middle))) {
            present = middle;
        } else {
            absent = middle;
        }
    }
    return civil_day_of_number(present);
}

static void on_last_day_in_school(sqlite3_context *context, int count, sqlite3_value **values)
{
    struct source source;
    struct arena arena;
    uint32_t day = (uint32_t)sqlite3_value_int64(values[1]);
    (void)count;
    begin_call(context, &source, &arena);
    if (civil_day_exists(day)) {
        sqlite3_result_int64(
            context, find_last_day(&source.facts, (uint64_t)sqlite3_value_int64(values[0]), day));
    }
    arena_reset(&arena);
}

/* ---- the terms ---- */

static enum retention_term term_of(sqlite3_value *value)
{
    const unsigned char *name = sqlite3_value_text(value);
    return name != NULL ? retention_find((const char *)name) : RETENTION_TERMS;
}

static void on_retention_due(sqlite3_context *context, int count, sqlite3_value **values)
{
    enum retention_term term = term_of(values[0]);
    uint32_t due = term != RETENTION_TERMS
        ? retention_due_day(term, (uint32_t)sqlite3_value_int64(values[1]))
        : 0;
    (void)count;
    if (due != 0) {
        sqlite3_result_int64(context, due);
    }
}

static void on_retention_text(sqlite3_context *context, int count, sqlite3_value **values)
{
    char words[RETENTION_WORDS_SIZE];
    enum retention_term term = term_of(values[0]);
    (void)count;
    if (term != RETENTION_TERMS) {
        sqlite3_result_text(context, retention_words(term, words), -1, SQLITE_TRANSIENT);
    }
}

int due_texts_add_functions(sqlite3 *db, struct source *source)
{
    static const struct {
        const char *name;
        int arguments;
        void (*function)(sqlite3_context *, int, sqlite3_value **);
    } all[] = {{"open_texts", 1, on_open_texts}, {"last_day_in_school", 2, on_last_day_in_school},
        {"retention_due", 2, on_retention_due}, {"retention_text", 1, on_retention_text}};
    int result = SQLITE_OK;
    for (size_t i = 0; i < sizeof all / sizeof *all && result == SQLITE_OK; i++) {
        result = sqlite3_create_function(db, all[i].name, all[i].arguments,
            SQLITE_UTF8 | SQLITE_DETERMINISTIC, source, all[i].function, NULL, NULL);
    }
    return result;
}
