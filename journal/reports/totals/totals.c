#include "journal/reports/totals/totals.h"

#include "base/civil_day.h"
#include "base/time_units.h"
#include "journal/facts/department.h"
#include "journal/model/quote.h"
#include "journal/reports/totals/school_name.h"
#include "journal/reports/totals/totals_reply.h"
#include "journal/rules/closing.h"
#include "journal/rules/deadlines.h"
#include "proto/short_names.h"
#include "storage/crash_note.h"

#include <inttypes.h>
#include <stdlib.h>

#define ROLE_BIT(name) (1U << ZHURNAL__V1__ROLE__ROLE_##name)

enum { FIRST_DAY = 20000101, EARLIEST_ZONE_HOURS = 14 };

struct kept_counts {
    uint64_t school; /* 0: the place is free. */
    uint32_t day;
    uint64_t used; /* The value of totals.uses at the last use, to find the least recently used. */
    uint64_t entries;   /* The number of the school's entries when it was counted. */
    int64_t counted_ms; /* When the school was last counted. 0: never. */
    bool has_failed;
    bool is_filling, has_discarded; /* As in struct query, kept between steps of one counting. */
    struct school_counts counts;
};

struct listed {
    uint64_t school, entries;
    uint32_t day;
    char *name;
    struct kept_counts *kept;
};

/* The schools that the table of totals lists, and the education department that it is for. */
struct district {
    struct source source;
    struct listed **schools;
    size_t n_schools;
    uint64_t department; /* 0: there is none. */
};

void totals_deinit(struct totals *totals)
{
    free(totals->kept);
    *totals = (struct totals){0};
}

/* A failure of the transaction takes priority, because it explains any other failure. */
static int status_of(const struct source *source, int status, struct error *err)
{
    const int failed = source_status(source);
    return failed != STATUS_OK       ? error_set(err, failed, "%s", status_text(failed))
        : status == STATUS_NO_MEMORY ? error_set(err, status, "%s", status_text(status))
                                     : status;
}

/* ---- who may ask ---- */

static bool may_ask(struct reading *reading)
{
    const Zhurnal__V1__Principal *caller = reading->source.reader->caller;
    if (caller->kind == ZHURNAL__V1__PRINCIPAL_KIND__PRINCIPAL_KIND_AUDITOR) {
        return caller->n_schools == 0;
    }
    return department_find_naming(&reading->source.facts) != NULL &&
        read_rights_to_report(
            &reading->access, ROLE_BIT(HEAD) | ROLE_BIT(DEPUTY) | ROLE_BIT(SECRETARY), 0);
}

int totals_check_request(const struct journal_reader *reader, struct totals_call *call)
{
    const Zhurnal__V1__GetTotalsRequest *request = call->request;
    const uint32_t day = request->day;
    /* Refuse future days: they would show an unfinished period, where single marks show. */
    const uint32_t last_day = civil_day_of_number(
        (reader->now_ms + (int64_t)EARLIEST_ZONE_HOURS * MS_IN_HOUR) / MS_IN_DAY);
    struct reading reading;
    int status = STATUS_OK;
    reading_begin(&reading, reader, &request->base, call->arena, call->err);
    if (!may_ask(&reading)) {
        status = error_set(call->err, STATUS_DENIED,
            "the table of all schools is for the department's head, deputies and secretaries, and "
            "for auditors of all schools");
    } else if (day != 0 && (day < FIRST_DAY || day > last_day || !civil_day_exists(day))) {
        status = error_set(call->err, STATUS_INVALID,
            "day must be a date from the year 2000 to today, such as 20261123, not %" PRIu32, day);
    }
    const bool goes_on = request->asked_at_ms > 0 && request->asked_at_ms < reader->now_ms;
    call->asked_at_ms = goes_on ? request->asked_at_ms : reader->now_ms;
    return status_of(&reading.source, status, call->err);
}

/* ---- the schools, and what is kept of them ---- */

/* Lists the school, unless it is a department, unregistered or closed. False: no memory. */
static bool list_school(struct district *district, const struct totals_call *call, uint64_t id)
{
    const struct journal_reader *reader = district->source.reader;
    struct source source;
    struct school_row row = {.school = id};
    source_init(&source, reader, id, 0, call->arena);
    const uint32_t day = call->request->day != 0 ? call->request->day
                                                 : deadlines_day_at(&source.facts, reader->now_ms);
    if (department_find_naming(&source.facts) != NULL) {
        const bool is_first = district->department == 0 || id == call->request->school;
        district->department = is_first ? id : district->department;
        return true;
    }
    if (facts_newest(&source.facts, ROW_SCHOOL, 0, KIND(SCHOOL_REGISTERED)) == NULL ||
        closing_is_before(&source.facts, day)) {
        return true;
    }
    schools_read(reader->views, reader->journal->schools.table, &row);
    char *name = quote_school_name(&source, day);
    if (name == NULL) {
        return false;
    }
    school_name_abbreviate(name);
    const struct listed listed = {.school = id, .entries = row.tree.size, .day = day, .name = name};
    struct listed *copy = (void *)arena_copy(call->arena, &listed, sizeof listed);
    return SOURCE_ADD(&district->source, district, schools, copy);
}

static bool make_room(struct totals *totals, size_t schools)
{
    const size_t count = schools * TOTALS_KEPT_DAYS;
    if (count <= totals->count) {
        return true;
    }
    struct kept_counts *kept = reallocarray(totals->kept, count, sizeof *kept);
    if (kept != NULL) {
        memset(kept + totals->count, 0, (count - totals->count) * sizeof *kept);
        totals->kept = kept;
        totals->count = count;
    }
    return kept != NULL;
}

static struct kept_counts *find_kept(struct totals *totals, const struct listed *listed)
{
    struct kept_counts *found = &totals->kept[0];
    bool is_kept = false;
    for (size_t i = 0; i < totals->count && !is_kept; i++) {
        struct kept_counts *kept = &totals->kept[i];
        is_kept = kept->school == listed->school && kept->day == listed->day;
        found = is_kept || kept->used < found->used ? kept : found;
    }
    if (!is_kept) {
        *found = (struct kept_counts){.school = listed->school, .day = listed->day};
    }
    found->used = ++totals->uses;
    return found;
}

/* «Школа № 2» sorts before «Школа № 10». */
static int compare_names(const void *a, const void *b)
{
    const struct listed *first = *(const struct listed *const *)a;
    const struct listed *second = *(const struct listed *const *)b;
    const int order = strverscmp(first->name, second->name);
    return order != 0 ? order : (first->school > second->school) - (first->school < second->school);
}

static int list_district(struct district *district, struct totals *totals,
    const struct journal_reader *reader, const struct totals_call *call)
{
    bool has_memory = true;
    *district = (struct district){0};
    source_init(&district->source, reader, 0, 0, call->arena);
    /* Do not wait here for each school's first scan for damage: counting the school does that. */
    const char *begun = checked_glance_begin(reader->views);
    for (uint64_t id = 0; has_memory && journal_next_school(reader->views, reader->journal, &id);) {
        has_memory = list_school(district, call, id);
    }
    checked_glance_end(reader->views, begun);
    has_memory = has_memory && make_room(totals, district->n_schools);
    if (has_memory && district->n_schools > 0) {
        qsort(district->schools, district->n_schools, sizeof(struct listed *), compare_names);
    }
    for (size_t i = 0; has_memory && i < district->n_schools; i++) {
        district->schools[i]->kept = find_kept(totals, district->schools[i]);
    }
    return status_of(&district->source, has_memory ? STATUS_OK : STATUS_NO_MEMORY, call->err);
}

static bool is_unchanged(const struct listed *listed)
{
    const struct kept_counts *kept = listed->kept;
    return kept->counted_ms != 0 && !kept->has_failed && kept->entries == listed->entries;
}

/* Whether the school must be counted again. The age of its counts is measured at the time of the
 * caller's first request, or a slow node would never finish. */
static bool is_waiting(const struct listed *listed, const struct totals_call *call, int64_t now_ms)
{
    const int64_t counted_ms = listed->kept->counted_ms;
    return !is_unchanged(listed) &&
        (counted_ms == 0 || counted_ms <= call->asked_at_ms - TOTALS_KEPT_MS ||
            counted_ms > now_ms + TOTALS_KEPT_MS); /* The clock was set back. */
}

/* ---- counting ---- */

static int count_school(
    const struct listed *listed, const struct journal_reader *reader, struct totals_call *call)
{
    struct kept_counts *kept = listed->kept;
    struct reading reading = {.err = call->err};
    struct school_counts counts = {0};
    struct crash_work work;
    bool is_done = false;
    source_init(&reading.source, reader, listed->school, 0, call->arena);
    call->query.has_discarded = kept->has_discarded;
    int status = crash_note_begin(&work, "the counting of totals", listed->school, call->err);
    if (status == STATUS_OK) {
        status = school_counts_make(&reading, listed->day, &call->query, &counts, &is_done);
    }
    crash_note_end(&work);
    status = status_of(&reading.source, status, call->err);
    if (status == STATUS_CANCELLED) {
        return status;
    }
    kept->is_filling = status == STATUS_OK && !is_done;
    kept->has_discarded = kept->is_filling && call->query.has_discarded;
    if (!kept->is_filling) {
        static const struct school_counts unknown = {0};
        kept->has_failed = status != STATUS_OK;
        kept->counts = kept->has_failed ? unknown : counts;
        kept->entries = listed->entries;
        kept->counted_ms = reader->now_ms;
        call->failed_school = kept->has_failed ? listed->school : 0;
    }
    return STATUS_OK;
}

int totals_count_next(
    struct totals *totals, const struct journal_reader *reader, struct totals_call *call)
{
    struct district district;
    const struct listed *next = NULL;
    int status = list_district(&district, totals, reader, call);
    /* Schools whose tables are ready do not wait for one whose tables take long to fill. */
    for (size_t i = 0; status == STATUS_OK && i < district.n_schools; i++) {
        const struct listed *listed = district.schools[i];
        if (is_waiting(listed, call, reader->now_ms) &&
            (next == NULL || (next->kept->is_filling && !listed->kept->is_filling))) {
            next = listed;
        }
    }
    call->failed_school = 0;
    call->has_more = next != NULL;
    return next != NULL ? count_school(next, reader, call) : status;
}

/* ---- the answer ---- */

static bool name_department(const struct district *district, const struct totals_call *call,
    Zhurnal__V1__GetTotalsResponse *reply)
{
    const struct journal_reader *reader = district->source.reader;
    const bool is_nobodys = district->department == 0;
    const uint64_t zone_of =
        is_nobodys && district->n_schools > 0 ? district->schools[0]->school : district->department;
    struct source source;
    source_init(&source, reader, zone_of, 0, call->arena);
    reply->department =
        is_nobodys ? reply->department : quote_school_name(&source, call->request->day);
    reply->utc_offset_minutes = deadlines_offset_minutes(&source.facts, reader->now_ms);
    reply->day = call->request->day != 0 ? call->request->day
                                         : deadlines_day_at(&source.facts, reader->now_ms);
    return reply->department != NULL;
}

int totals_answer(struct totals *totals, const struct journal_reader *reader,
    struct totals_call *call, const Zhurnal__V1__GetTotalsResponse **reply)
{
    struct district district;
    struct totals_reply made;
    int status = list_district(&district, totals, reader, call);
    if (status != STATUS_OK) {
        return status;
    }
    bool has_memory =
        totals_reply_begin(&made, &district.source) && name_department(&district, call, made.out);
    for (size_t i = 0; has_memory && i < district.n_schools; i++) {
        const struct listed *listed = district.schools[i];
        const struct kept_counts *kept = listed->kept;
        Zhurnal__V1__TotalsRow row = ZHURNAL__V1__TOTALS_ROW__INIT;
        row.school = listed->school;
        row.name = listed->name;
        row.day = listed->day;
        row.failed = kept->has_failed;
        row.as_of_ms = is_unchanged(listed) ? reader->now_ms : row.failed ? 0 : kept->counted_ms;
        made.out->waiting += is_waiting(listed, call, reader->now_ms);
        has_memory = totals_reply_add_row(&made, &row, &kept->counts);
    }
    has_memory = has_memory && totals_reply_end(&made);
    if (has_memory) {
        made.out->asked_at_ms = call->asked_at_ms;
        *reply = made.out;
    }
    return status_of(&district.source, has_memory ? STATUS_OK : STATUS_NO_MEMORY, call->err);
}
