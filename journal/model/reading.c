#include "journal/model/reading.h"

#include "base/civil_day.h"
#include "journal/facts/merges.h"
#include "journal/rules/deadlines.h"
#include "proto/codec/values.h"
#include "proto/short_names.h"

#include <assert.h>
#include <inttypes.h>

/* An auditor reads everything. So does anybody at level 1, where anybody could grant any role. */
static bool reads_all(const struct journal_reader *reader)
{
    return reader->caller->kind == ZHURNAL__V1__PRINCIPAL_KIND__PRINCIPAL_KIND_AUDITOR ||
        journal_progress(reader->views, reader->journal).level == 1;
}

void reading_begin(struct reading *reading, const struct journal_reader *reader,
    const ProtobufCMessage *request, struct arena *arena, struct error *err)
{
    const uint64_t *as_of = values_place(request, "as_of_index");
    const uint64_t *named = values_place(request, "school");
    const uint64_t school = named != NULL ? *named : 0;
    reading->err = err;
    reading->with_push = false;
    reading->listed = 0;
    source_init(&reading->source, reader, school, as_of != NULL ? *as_of : 0, arena);
    struct facts *now = &reading->source.facts;
    if (now->as_of != 0) {
        now = &reading->now;
        facts_init(now, reader->views, reader->journal->facts, arena, school);
    }
    read_rights_init(&reading->access, now, values_message(request, "actor"), reads_all(reader),
        deadlines_day_at(now, reader->now_ms));
    read_rights_limit(&reading->access, reader->caller_roles);
    reading->source.hides_reasons = !read_rights_to_all(&reading->access, READ_RIGHTS_STAFF);
}

/* Sets the reply's `index`: the log index whose state the answer shows. */
static int put_index(struct reading *reading, const ProtobufCMessage *reply)
{
    const struct journal_reader *reader = reading->source.reader;
    uint64_t applied = journal_progress(reader->views, reader->journal).index;
    uint64_t *index = values_place(reply, "index");
    assert(index != NULL); /* Every answer begins with this field. */
    *index = source_index(&reading->source);
    return *index <= applied ? STATUS_OK
                             : error_set(reading->err, STATUS_OUT_OF_RANGE,
                                   "this node has applied entries up to index %" PRIu64
                                   ": use min_index to wait for a later one",
                                   applied);
}

int reading_fit(const struct journal_reader *reader, struct arena *arena,
    reading_attempt_cb attempt, void *arg, struct error *err)
{
    /* Encoding an answer needs about ENCODING times as much memory as its result. */
    enum { TEXT_MIN = 64, SHORTER_BY = 4, ENCODING = 5 };
    const struct arena_mark mark = arena_mark(arena);
    struct journal_reader own = *reader;
    for (size_t next = READING_TEXT_MAX;; next /= SHORTER_BY) {
        size_t size = 0;
        const int status = attempt(&own, arg, &size);
        const bool is_too_large = size > READING_MESSAGE_MAX;
        const bool lacks_room =
            arena->status == STATUS_TOO_LARGE || !arena_allows(arena, ENCODING * size);
        if (next < TEXT_MIN || (!is_too_large && !lacks_room)) {
            return !is_too_large ? status
                                 : error_set(err, STATUS_TOO_LARGE,
                                       "the answer has too many items for a message: ask for less");
        }
        arena_return(arena, &mark);
        if (reader->views->status == STATUS_TOO_LARGE) { /* The arena was full. */
            reader->views->status = STATUS_OK;
        }
        own.text_max = next;
    }
}

struct answering {
    const struct reading_call *call;
    const ProtobufCMessage *request;
    struct arena *arena;
    const ProtobufCMessage **reply;
    struct error *err;
};

static int answer_once(const struct journal_reader *reader, void *arg, size_t *size)
{
    const struct answering *a = arg;
    struct reading reading;
    reading_begin(&reading, reader, a->request, a->arena, a->err);
    ProtobufCMessage *message = source_new(&reading.source, a->call->reply);
    if (message == NULL) {
        return reading_no_memory(&reading);
    }
    int status = put_index(&reading, message);
    if (status == STATUS_OK) {
        status = a->call->reading(&reading, a->request, message);
    }
    *a->reply = message;
    /* A failure of a transaction is the cause of any other error, so it is reported first. */
    int failed = source_status(&reading.source);
    if (failed != STATUS_OK) {
        return error_set(a->err, failed, "%s", status_text(failed));
    }
    if (status == STATUS_OK && a->arena->status == STATUS_OK) {
        *size = protobuf_c_message_get_packed_size(message);
    }
    return status;
}

int reading_answer(const struct journal_reader *reader, const struct reading_call *call,
    const ProtobufCMessage *request, struct arena *arena, const ProtobufCMessage **reply,
    struct error *err)
{
    struct answering answering = {call, request, arena, reply, err};
    return reading_fit(reader, arena, answer_once, &answering, err);
}

int reading_refuse(struct reading *reading)
{
    return error_set(reading->err, STATUS_DENIED,
        "the journal does not let this person read it: GetAccess lists what the person may read");
}

bool reading_may_read_person(struct reading *reading, enum read_rights_thing thing, uint64_t person)
{
    const struct merges_ids ids = merges_ids_of(&reading->source.facts, person);
    bool may = true;
    for (size_t i = 0; may && i < ids.count; i++) {
        may = read_rights_to_person(
            &reading->access, thing, merges_kept(reading->access.facts, ids.at[i]));
    }
    return may;
}

static bool may_read_each_id(struct reading *reading, uint64_t person,
    bool (*has_right)(const struct read_rights *access, uint64_t person))
{
    const struct merges_ids ids = merges_ids_of(&reading->source.facts, person);
    bool may = true;
    for (size_t i = 0; may && i < ids.count; i++) {
        may = has_right(&reading->access, merges_kept(reading->access.facts, ids.at[i]));
    }
    return may;
}

bool reading_may_read_private(struct reading *reading, uint64_t person)
{
    return may_read_each_id(reading, person, read_rights_to_private);
}

bool reading_may_read_phone(struct reading *reading, uint64_t person)
{
    return may_read_each_id(reading, person, read_rights_to_phone);
}

int reading_no_memory(struct reading *reading)
{
    return error_no_memory(reading->err);
}

static bool is_bound(uint32_t day)
{
    return day == 0 || (civil_day_exists(day) && day < READING_LAST_DAY);
}

int reading_check_days(struct reading *reading, struct day_span *days)
{
    if (!is_bound(days->from) || !is_bound(days->to)) {
        return error_set(reading->err, STATUS_INVALID,
            "from_day %" PRIu32 ", to_day %" PRIu32 ": days are written as 20261123, or left out",
            days->from, days->to);
    }
    days->to = days->to != 0 ? days->to : READING_LAST_DAY;
    if (days->from > days->to) {
        return error_set(reading->err, STATUS_INVALID,
            "from_day %" PRIu32 " is after to_day %" PRIu32, days->from, days->to);
    }
    return STATUS_OK;
}

bool reading_is_nearer(const struct reading *reading, struct day_span a, struct day_span b)
{
    bool a_began = a.from <= reading->access.today;
    bool b_began = b.from <= reading->access.today;
    if (a_began != b_began) {
        return a_began;
    }
    return a.from != b.from ? (a.from > b.from) == a_began : a.to < b.to;
}

static struct day_span days_of_year(const struct fact *year)
{
    return (struct day_span){year->year.first_day, year->year.last_day};
}

int reading_find_year(struct reading *reading, uint64_t id, const struct fact **year)
{
    *year = NULL;
    FOR_EACH_FACT (fact, &reading->source.facts, ROW_YEARS, 0, KIND(SCHOOL_YEAR_OPENED)) {
        if (id != 0 && fact->year.year != id) {
            continue;
        }
        if (*year == NULL || reading_is_nearer(reading, days_of_year(fact), days_of_year(*year))) {
            *year = fact;
        }
    }
    return *year != NULL || id == 0
        ? STATUS_OK
        : error_set(reading->err, STATUS_NOT_FOUND, "the school has no year %" PRIu64, id);
}

/* Bytes of a repeated message's tag and length. */
enum { MESSAGE_OVERHEAD = 1 + 5 };

bool reading_has_room(struct reading *reading, const ProtobufCMessage *item)
{
    const bool is_first = reading->listed == 0;
    reading->listed += protobuf_c_message_get_packed_size(item) + MESSAGE_OVERHEAD;
    return is_first || reading->listed <= READING_REPLY_MAX;
}

/* Tracks the reply's encoded size once the arena has passed the limit. An encoded message is never
 * larger than the memory in which it was built, so most answers are not measured. */
static void measure(
    struct reading *reading, struct reading_cut *cut, const ProtobufCMessage *lesson)
{
    if (cut->size != 0) {
        cut->size += protobuf_c_message_get_packed_size(lesson) + MESSAGE_OVERHEAD;
    } else if (reading->source.arena->used > READING_REPLY_MAX) {
        cut->size = protobuf_c_message_get_packed_size(cut->reply);
    }
}

void reading_cut_at(struct reading *reading, struct reading_cut *cut, uint32_t day,
    const ProtobufCMessage *lesson, size_t *count)
{
    if (day != cut->day) {
        cut->day = day;
        cut->day_start = *count - 1;
    }
    measure(reading, cut, lesson);
    if (cut->size > READING_REPLY_MAX && cut->day_start > 0) {
        *count = cut->day_start;
        cut->next_day = day;
    }
}
