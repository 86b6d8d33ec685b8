#include "journal/reports/sample.h"

#include "base/civil_day.h"
#include "base/integer.h"
#include "base/time_units.h"
#include "journal/entry/entry.h"
#include "journal/entry/kind.h"
#include "journal/reports/fill_private.h"
#include "journal/school_entries.h"
#include "proto/codec/values.h"
#include "proto/codec/wire.h"

#include <string.h>

enum { ENTRY_DRAFT = 1, DRAFT_EVENTS = 4, EVENT_DAY = 1, EVENT_REPLACES = 3, DAYS_IN_YEAR = 365 };

/* Works are not among them: a voided lesson finds the marks of its works through that table. */
static const struct {
    uint32_t kind;
    const char *name;
} sampled_kinds[] = {{KIND(LESSON_HELD), "lesson_held"},
    {KIND(ATTENDANCE_TAKEN), "attendance_taken"}, {KIND(HOMEWORK_SET), "homework_set"},
    {KIND(MARK_SET), "mark_set"}, {KIND(COMMENT_ADDED), "comment_added"},
    {KIND(NOTE_ADDED), "note_added"}, {KIND(WRITTEN_WORK_CHECKED), "written_work_checked"},
    {KIND(PLAN_SET), "plan_set"}};
enum { SAMPLED_KINDS = sizeof sampled_kinds / sizeof *sampled_kinds };

const char *sample_kind_of_table(const char *table)
{
    for (size_t i = 0; i < SAMPLED_KINDS; i++) {
        const size_t size = strlen(sampled_kinds[i].name);
        if (strncmp(table, sampled_kinds[i].name, size) == 0 && table[size] == '_') {
            return sampled_kinds[i].name;
        }
    }
    return NULL;
}

/* ---- the months ---- */

static int64_t day_number_of(const struct record *record)
{
    return entry_recorded_at(record->payload) / MS_IN_DAY;
}

/* Of the entry behind so many others. */
static int64_t day_number_at(
    const struct journal_reader *reader, struct school_entries *entries, uint64_t position)
{
    struct record record;
    school_entries_go_to(entries, position);
    return log_read(reader->log, entries->next, &record) ? day_number_of(&record) : 0;
}

struct sample sample_choose(const struct journal_reader *reader, uint64_t school, uint64_t seed)
{
    struct school_entries entries;
    struct sample sample;
    uint8_t random[SHA256_SIZE];
    uint8_t numbers[2 * sizeof seed];
    put_u64_be(numbers, seed);
    put_u64_be(numbers + sizeof seed, school);
    sha256_of(bytes_of(numbers, sizeof numbers), random);

    school_entries_open(&entries, reader->views, reader->journal, school, 0);
    const uint64_t count = entries.row.tree.size > 0 ? entries.row.tree.size : 1;
    const int64_t year_ago = day_number_at(reader, &entries, count - 1) - DAYS_IN_YEAR;
    uint64_t older = 0;
    for (uint64_t end = count - 1; older < end;) {
        const uint64_t middle = older + (end - older) / 2;
        if (day_number_at(reader, &entries, middle) <= year_ago) {
            older = middle + 1;
        } else {
            end = middle;
        }
    }
    const uint64_t recent = older + get_u64_be(random) % (count - older);
    const uint64_t positions[SAMPLE_MONTHS] = {
        recent, older > 0 ? get_u64_be(random + sizeof seed) % older : recent};
    for (size_t i = 0; i < SAMPLE_MONTHS; i++) {
        sample.months[i] =
            fact_month(civil_day_of_number(day_number_at(reader, &entries, positions[i])));
    }
    return sample;
}

bool sample_has_day(const struct sample *sample, uint32_t day)
{
    return sample == NULL || fact_month(day) == sample->months[0] ||
        fact_month(day) == sample->months[1];
}

/* ---- the entries ---- */

static bool needs_event(const struct sample *sample, struct bytes event)
{
    struct wire_field field;
    bool is_sampled = false;
    for (struct wire_reader fields = wire_reader_of(event); wire_next(&fields, &field);) {
        if (field.number == EVENT_REPLACES ||
            (field.number == EVENT_DAY && sample_has_day(sample, (uint32_t)field.value))) {
            return true;
        }
        for (size_t i = 0; i < SAMPLED_KINDS; i++) {
            is_sampled = is_sampled || field.number == sampled_kinds[i].kind;
        }
    }
    return !is_sampled;
}

/* The tables count months in the school's time, which is less than a day from UTC. An event of
 * level 1 may take another one out of force without naming it. */
bool sample_needs(const struct sample *sample, const struct record *record)
{
    struct bytes draft;
    struct wire_field event;
    if (sample_has_day(sample, civil_day_of_number(day_number_of(record) + 1)) ||
        sample_has_day(sample, civil_day_of_number(day_number_of(record) - 1)) ||
        entry_is_of_level_1(record->payload) || !wire_first(record->payload, ENTRY_DRAFT, &draft)) {
        return true;
    }
    for (struct wire_reader events = wire_reader_of(draft); wire_next(&events, &event);) {
        if (event.number == DRAFT_EVENTS && needs_event(sample, event.bytes)) {
            return true;
        }
    }
    return false;
}

static void add_referred(struct fill *fill, const struct journal_reader *reader, uint64_t before,
    const Zhurnal__V1__EventRef *ref, struct arena *arena)
{
    uint8_t draft_hash[SHA256_SIZE];
    struct record record;
    struct verdict verdict;
    uint64_t index;
    if (ref != NULL && ref->entry_id.len == ENTRY_ID_SIZE && fill_find_row(fill, ref) == 0 &&
        journal_find(
            reader->views, reader->journal, fill->school, ref->entry_id.data, &index, draft_hash) &&
        index < before && journal_verdict(reader->views, reader->journal, index, arena, &verdict) &&
        verdict.outcome == VERDICT_ACCEPTED && log_read(reader->log, index, &record)) {
        fill_add(fill, &record, &verdict);
    }
}

void sample_add_referred(
    struct fill *fill, const struct journal_reader *reader, const struct record *record)
{
    struct arena_start start;
    struct arena arena;
    struct entry entry;
    arena_init_in(&arena, JOURNAL_ARENA_LIMIT, &start);
    const int status = entry_decode(record->payload, &arena, &entry);
    for (size_t k = 0; status == STATUS_OK && k < entry.draft->n_events; k++) {
        const Zhurnal__V1__Event *event = entry.draft->events[k];
        /* All members of the union are pointers to messages. */
        const ProtobufCMessage *kind = (const void *)event->school_registered;
        add_referred(fill, reader, record->index, event->replaces, &arena);
        for (unsigned i = 0; kind != NULL && i < kind->descriptor->n_fields; i++) {
            const ProtobufCFieldDescriptor *field = &kind->descriptor->fields[i];
            if (schema_is_reference(field)) {
                add_referred(
                    fill, reader, record->index, values_message(kind, field->name), &arena);
            }
        }
    }
    if (status == STATUS_NO_MEMORY) {
        (void)fill_check(fill, SQLITE_NOMEM);
    }
    arena_reset(&arena);
}
