#include "journal/reports/sample_fill.h"

#include "base/civil_day.h"
#include "journal/entry/entry.h"
#include "journal/reports/catalogue.h"
#include "journal/reports/fill_private.h"
#include "proto/codec/values.h"
#include "proto/codec/wire.h"
#include "proto/short_names.h"

enum { ENTRY_DRAFT = 1, DRAFT_EVENTS = 4, EVENT_DAY = 1, EVENT_REPLACES = 3 };

/* ---- signed days ---- */

static void read_signed(struct sample_fill *s)
{
    s->signed_day = (uint32_t)fill_ask(s->fill, s->find_signed);
}

static void follow_signings(struct sample_fill *s, const Zhurnal__V1__Draft *draft)
{
    bool is_concerned = false;
    for (size_t k = 0; k < draft->n_events; k++) {
        const int kind = (int)draft->events[k]->kind_case;
        is_concerned |= kind == KIND(PAGE_SIGNED_OFF) || kind == KIND(YEAR_CLOSED) ||
            kind == KIND(PERIOD_DEFINED);
    }
    if (is_concerned) {
        read_signed(s);
    }
}

void sample_fill_open(
    struct sample_fill *sampling, struct fill *fill, const struct journal_reader *reader)
{
    static const char find_index[] = "SELECT entry FROM entry WHERE entry = ?";
    *sampling = (struct sample_fill){.fill = fill, .reader = reader};
    if (fill->sample != NULL &&
        fill_check(fill, rows_prepare(fill->db, find_index, &sampling->find_index)) &&
        fill_check(
            fill, rows_prepare(fill->db, catalogue_sql("sample_signed"), &sampling->find_signed))) {
        read_signed(sampling);
    }
}

void sample_fill_close(struct sample_fill *sampling)
{
    (void)sqlite3_finalize(sampling->find_signed);
    (void)sqlite3_finalize(sampling->find_index);
}

/* ---- the entries that are needed for themselves ---- */

static bool needs_event(const struct sample_fill *s, struct bytes event)
{
    struct wire_field field;
    uint32_t day = 0;
    bool is_sampled = false;
    for (struct wire_reader fields = wire_reader_of(event); wire_next(&fields, &field);) {
        if (field.number == EVENT_REPLACES) {
            return true;
        }
        day = field.number == EVENT_DAY ? (uint32_t)field.value : day;
        is_sampled = is_sampled || sample_has_kind(field.number);
    }
    return !is_sampled || sample_has_day(s->fill->sample, day) || day <= s->signed_day;
}

/* The day before and the day after are tested too, because months are in the school's time zone.
 * Entries of feature level 1 are always needed: they may replace an event without naming it. */
bool sample_fill_needs(const struct sample_fill *sampling, const struct record *record)
{
    const struct sample *sample = sampling->fill->sample;
    const int64_t day_number = sample_day_number(record);
    struct bytes draft;
    struct wire_field event;
    if (sample == NULL || sample_has_day(sample, civil_day_of_number(day_number + 1)) ||
        sample_has_day(sample, civil_day_of_number(day_number - 1)) ||
        entry_is_of_level_1(record->payload) || !wire_first(record->payload, ENTRY_DRAFT, &draft)) {
        return true;
    }
    for (struct wire_reader events = wire_reader_of(draft); wire_next(&events, &event);) {
        if (event.number == DRAFT_EVENTS && needs_event(sampling, event.bytes)) {
            return true;
        }
    }
    return false;
}

/* ---- the entries that a later one needs ---- */

struct adding {
    struct sample_fill *sampling;
    uint64_t index;
    struct arena *arena;
    struct facts facts;
};

/* Returns NULL if the record does not decode. */
static const Zhurnal__V1__Draft *decode_draft(struct adding *a, const struct record *record)
{
    struct entry entry;
    return entry_decode(record->payload, a->arena, &entry) == STATUS_OK ? entry.draft : NULL;
}

/* All members of the union are pointers to messages. NULL: a later version knows this kind. */
static const ProtobufCMessage *kind_of(const Zhurnal__V1__Event *event)
{
    return (const void *)event->school_registered;
}

static void add_earlier(struct adding *a, uint64_t index)
{
    const struct sample_fill *s = a->sampling;
    struct record record;
    struct verdict verdict;
    (void)sqlite3_bind_int64(s->find_index, 1, (int64_t)index);
    if (index < a->index && fill_ask(s->fill, s->find_index) == 0 &&
        journal_verdict(s->reader->views, s->reader->journal, index, a->arena, &verdict) &&
        verdict.outcome == VERDICT_ACCEPTED && log_read(s->reader->log, index, &record)) {
        fill_add(s->fill, &record, &verdict);
    }
}

/* Adds the earlier entries that the register of corrections needs: the lessons of these events, and
 * all that the current entry replaces or voids in them. A work's lesson was added with the work,
 * because works are never left out. */
static void add_lessons(struct adding *a, const Zhurnal__V1__Draft *draft)
{
    uint64_t done = 0;
    for (size_t k = 0; draft != NULL && k < draft->n_events; k++) {
        const ProtobufCMessage *kind = kind_of(draft->events[k]);
        const uint64_t lesson = kind != NULL ? values_named(kind, "lesson") : 0;
        if (lesson == 0 || lesson == done) {
            continue;
        }
        /* A voided lesson has only facts that are no longer in force. */
        const struct fact_list facts = facts_with_history(&a->facts, ROW_LESSON, lesson, 0);
        for (size_t i = 0; i < facts.count; i++) {
            if (facts.at[i].kind == KIND(LESSON_HELD) || facts.at[i].gone_index == a->index) {
                add_earlier(a, facts.at[i].index);
            }
        }
        done = lesson;
    }
}

static void add_referred(struct adding *a, const Zhurnal__V1__EventRef *ref)
{
    const struct journal_reader *reader = a->sampling->reader;
    uint8_t draft_hash[SHA256_SIZE];
    struct record record;
    uint64_t index;
    if (ref != NULL && ref->entry_id.len == ENTRY_ID_SIZE &&
        journal_find(reader->views, reader->journal, a->sampling->fill->school, ref->entry_id.data,
            &index, draft_hash) &&
        log_read(reader->log, index, &record)) {
        add_lessons(a, decode_draft(a, &record));
        add_earlier(a, index);
    }
}

static void add_all_referred(struct adding *a, const Zhurnal__V1__Event *event)
{
    const ProtobufCMessage *kind = kind_of(event);
    add_referred(a, event->replaces);
    for (unsigned i = 0; kind != NULL && i < kind->descriptor->n_fields; i++) {
        const ProtobufCFieldDescriptor *field = &kind->descriptor->fields[i];
        if (schema_is_reference(field)) {
            add_referred(a, values_message(kind, field->name));
        }
    }
}

/* The register of corrections needs the entries that are dated later than this ClockReset. */
static void add_entries_ahead(struct adding *a, int64_t reset_ms)
{
    struct log_reader *log = a->sampling->reader->log;
    struct record record;
    uint64_t first = a->index;
    while (first > 1 && log_read(log, first - 1, &record) &&
        (!record_is_entry(record.kind) || entry_recorded_at(record.payload) > reset_ms)) {
        first--;
    }
    for (uint64_t index = first; index < a->index && log_read(log, index, &record); index++) {
        if (record_is_entry(record.kind) && fill_wants(&record, a->sampling->fill->school)) {
            struct arena arena;
            arena_init(&arena, JOURNAL_ARENA_LIMIT);
            add_earlier(
                &(struct adding){.sampling = a->sampling, .index = a->index, .arena = &arena},
                index);
            arena_reset(&arena);
        }
    }
}

void sample_fill_add(
    struct sample_fill *sampling, const struct record *record, const struct verdict *verdict)
{
    const struct journal_reader *reader = sampling->reader;
    struct fill *fill = sampling->fill;
    if (fill->sample == NULL || verdict->outcome != VERDICT_ACCEPTED) {
        fill_add(fill, record, verdict);
        return;
    }
    struct arena_start start;
    struct arena arena;
    struct adding a = {.sampling = sampling, .index = record->index, .arena = &arena};
    arena_init_in(&arena, JOURNAL_ARENA_LIMIT, &start);
    facts_init(&a.facts, reader->views, reader->journal->facts, &arena, fill->school);
    const Zhurnal__V1__Draft *draft = decode_draft(&a, record);
    for (size_t k = 0; draft != NULL && k < draft->n_events; k++) {
        add_all_referred(&a, draft->events[k]);
    }
    add_lessons(&a, draft);
    if (draft != NULL && draft->n_events == 1 && draft->events[0]->kind_case == KIND(CLOCK_RESET)) {
        add_entries_ahead(&a, entry_recorded_at(record->payload));
    }
    fill_add(fill, record, verdict);
    if (arena.status != STATUS_OK) {
        (void)fill_check(fill, SQLITE_NOMEM);
    } else if (draft != NULL) {
        follow_signings(sampling, draft);
    }
    arena_reset(&arena);
}
