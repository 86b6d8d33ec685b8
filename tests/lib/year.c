#include "tests/lib/year.h"

#include "proto/codec/json.h"
#include "tests/lib/school/school_calendar.h"

#include <assert.h>
#include <inttypes.h>
#include <stdarg.h>
#include <stdio.h>

static void append(struct year *year, const struct school_entry *entry)
{
    bool is_founder = entry->sender == SCHOOL_SENDER_FOUNDER;
    if (entry->at_ms > year->ledger.clock_ms) {
        year->ledger.clock_ms = entry->at_ms;
    }
    ledger_append(&year->ledger, entry->request, is_founder ? &ledger_founder : &year->portal);
    year->events += entry->events;
    year->expected[ZHURNAL__V1__TIMELINESS__TIMELINESS_ON_TIME] += entry->on_time;
    year->expected[ZHURNAL__V1__TIMELINESS__TIMELINESS_GRACE] += entry->grace;
    year->expected[ZHURNAL__V1__TIMELINESS__TIMELINESS_LATE] += entry->late;
}

static void write_days(struct year *year, uint32_t first, uint32_t until, unsigned week_days)
{
    struct school_entry entry;
    uint32_t last = calendar_last_day(calendar_school_year(first), week_days);
    for (uint32_t day = first; day <= last && day <= until;
         day = school_day_after(day, week_days)) {
        school_day_begin(year->school, day);
        while (school_day_next(year->school, &entry)) {
            append(year, &entry);
        }
    }
}

void year_write(struct year *year, const struct school_options *options, uint32_t level)
{
    year_write_until(year, options, level, UINT32_MAX);
}

void year_write_until(
    struct year *year, const struct school_options *options, uint32_t level, uint32_t last_day)
{
    struct school_options followed = *options;
    struct school_entry entry;
    *year = (struct year){.portal = ledger_front_end};
    ledger_open(&year->ledger);
    year->ledger.clock_ms = 0; /* The school's entries say when they are recorded. */
    ledger_found(&year->ledger, level);
    followed.first_index = year->ledger.last + 1;
    year->school = school_create(&followed);
    assert(year->school != NULL);
    year->schools[0] = school_id(year->school);
    year->portal.schools = year->schools;
    while (school_set_up_next(year->school, &entry)) {
        append(year, &entry);
    }
    write_days(year, options->day, last_day, options->week_days != 0 ? options->week_days : 5);
}

void year_append(struct year *year, uint64_t person, const char *role, const char *format, ...)
{
    enum { TEXT_SIZE = 1000, ARENA_LIMIT = 1 << 20 };
    char rest[TEXT_SIZE];
    char text[2 * TEXT_SIZE];
    ProtobufCMessage *request = NULL;
    struct arena arena;
    va_list values;
    va_start(values, format);
    (void)vsnprintf(rest, sizeof rest, format, values);
    va_end(values);
    const int size = snprintf(text, sizeof text,
        "{\"draft\": {\"entryId\": \"%021" PRIu64 "A==\", \"school\": \"%" PRIu64 "\", \"actor\": "
        "{\"person\": \"%" PRIu64 "\", \"role\": \"%s\"}, \"events\": %s}",
        year->ledger.last, year->schools[0], person, role, rest);
    arena_init(&arena, ARENA_LIMIT);
    const int status = json_decode(
        &zhurnal__v1__append_request__descriptor, text, (size_t)size, &arena, &request, NULL);
    assert(status == STATUS_OK);
    (void)status;
    uint8_t *packed = arena_alloc(&arena, protobuf_c_message_get_packed_size(request));
    assert(packed != NULL);
    (void)ledger_append(
        &year->ledger, bytes_of(packed, protobuf_c_message_pack(request, packed)), &year->portal);
    arena_reset(&arena);
}

void year_close(struct year *year)
{
    school_destroy(year->school);
    ledger_close(&year->ledger);
}

uint64_t year_count(struct year *year, struct journal *journal, uint64_t counts[YEAR_TIMELINESS])
{
    struct arena arena;
    struct txn txn;
    uint64_t refused = 0;
    arena_init(&arena, JOURNAL_ARENA_LIMIT);
    txn_begin_read(&txn, &journal->views.env);
    for (uint64_t index = 2; index <= year->ledger.last && refused == 0; index++) {
        struct verdict verdict;
        bool found = journal_verdict(&txn, journal, index, &arena, &verdict);
        assert(found);
        (void)found;
        refused = verdict.outcome != VERDICT_ACCEPTED ? index : 0;
        for (size_t i = 0; i < verdict.count; i++) {
            counts[verdict.events[i].timeliness]++;
        }
        arena_reset(&arena);
    }
    txn_abort(&txn);
    return refused;
}
