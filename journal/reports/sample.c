#include "journal/reports/sample.h"

#include "base/civil_day.h"
#include "base/integer.h"
#include "base/time_units.h"
#include "journal/entry/entry.h"
#include "journal/school_entries.h"
#include "proto/short_names.h"

#include <string.h>

enum { DAYS_IN_YEAR = 365 };

/* The event kinds that are filled only for the sample's months. Works are always filled, because
 * the void of a lesson finds marks through them. */
static const struct {
    uint32_t kind;
    const char *name;
} sampled_kinds[] = {{KIND(LESSON_HELD), "lesson_held"},
    {KIND(ATTENDANCE_TAKEN), "attendance_taken"}, {KIND(HOMEWORK_SET), "homework_set"},
    {KIND(MARK_SET), "mark_set"}, {KIND(COMMENT_ADDED), "comment_added"},
    {KIND(NOTE_ADDED), "note_added"}, {KIND(WRITTEN_WORK_CHECKED), "written_work_checked"},
    {KIND(PLAN_SET), "plan_set"}};
enum { SAMPLED_KINDS = sizeof sampled_kinds / sizeof *sampled_kinds };

bool sample_has_kind(uint32_t kind)
{
    for (size_t i = 0; i < SAMPLED_KINDS; i++) {
        if (kind == sampled_kinds[i].kind) {
            return true;
        }
    }
    return false;
}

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

int64_t sample_day_number(const struct record *record)
{
    return entry_recorded_at(record->payload) / MS_IN_DAY;
}

static int64_t day_number_at(
    const struct journal_reader *reader, struct school_entries *entries, uint64_t position)
{
    struct record record;
    school_entries_go_to(entries, position);
    return log_read(reader->log, entries->next, &record) ? sample_day_number(&record) : 0;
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
