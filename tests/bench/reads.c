/* Measures what a node does to answer GetDiary, GetPage and GetControl, without the network: on the
 * whole year of a school with 550 pupils, for pupils, pages and weeks in no order.
 *
 *     bench_reads [READS]
 *
 * Prints processor time, because other programs may use the machine too. */
#include "base/civil_day.h"
#include "journal/entry/entry.h"
#include "proto/codec/encode.h"
#include "proto/short_names.h"
#include "tests/lib/random.h"
#include "tests/lib/year.h"

#include <assert.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <time.h>

enum {
    BATCH = 1000,
    READS = 20000,
    PUPILS_MAX = 1000,
    WEEK_DAYS = 7,
    READS_PER_ENTRY = 20,
    YEAR_WEEKS = 38
};

struct bench {
    struct year year;
    struct journal journal;
    uint64_t pupils[PUPILS_MAX];
    size_t pupil_count;
    struct random_stream random;
    size_t reads;
    int64_t *took_ns;
    size_t bytes; /* Of all answers. */
};

static int64_t now_ns(void)
{
    struct timespec now;
    (void)clock_gettime(CLOCK_THREAD_CPUTIME_ID, &now);
    return (int64_t)now.tv_sec * 1000000000 + now.tv_nsec;
}

/* As node/service/read.c: transactions, the answer, and its bytes. */
static void answer(struct bench *b, const struct ledger_call *call, struct arena *arena)
{
    struct txn views;
    struct log_reader log;
    struct error err = {0};
    const ProtobufCMessage *reply = NULL;
    txn_begin_read(&views, &b->journal.views.env);
    log_reader_open(&log, &b->year.ledger.log);
    const struct journal_reader reader = {.views = &views,
        .journal = &b->journal,
        .log = &log,
        .caller = call->caller,
        .now_ms = b->year.ledger.clock_ms};
    const struct reading_call reading = {call->reading, call->reply};
    int status = reading_answer(&reader, &reading, call->request, arena, &reply, &err);
    if (status != STATUS_OK) {
        fprintf(stderr, "a read failed: %s\n", err.text);
        abort();
    }
    struct bytes encoded;
    bool is_encoded = encode_message(reply, arena, &encoded);
    assert(is_encoded);
    (void)is_encoded;
    b->bytes += encoded.size;
    (void)log_reader_close(&log);
    txn_abort(&views);
}

static int by_time(const void *left, const void *right)
{
    int64_t a = *(const int64_t *)left;
    int64_t b = *(const int64_t *)right;
    return (a > b) - (a < b);
}

static void report(struct bench *b, const char *what)
{
    int64_t sum = 0;
    for (size_t i = 0; i < b->reads; i++) {
        sum += b->took_ns[i];
    }
    qsort(b->took_ns, b->reads, sizeof *b->took_ns, by_time);
    int64_t median = b->took_ns[b->reads / 2];
    int64_t slow = b->took_ns[b->reads * 99 / 100];
    printf("| %s | %.0f | %.0f µs | %.0f µs | %zu |\n", what, (double)b->reads * 1e9 / (double)sum,
        (double)median / 1e3, (double)slow / 1e3, b->bytes / b->reads);
    b->bytes = 0;
}

static void apply(struct bench *b, uint64_t index)
{
    int status = ledger_apply(&b->year.ledger, &b->journal, index, BATCH);
    assert(status == STATUS_OK);
    (void)status;
}

/* A monday in the school year. */
static uint32_t draw_monday(struct bench *b)
{
    return civil_day_of_number(
        civil_day_number(20260831) + WEEK_DAYS * (int64_t)random_below(&b->random, YEAR_WEEKS));
}

static void read_diaries(struct bench *b, struct arena *arena)
{
    Zhurnal__V1__Actor actor = ZHURNAL__V1__ACTOR__INIT;
    Zhurnal__V1__GetDiaryRequest request = ZHURNAL__V1__GET_DIARY_REQUEST__INIT;
    const struct ledger_call call = {.caller = &b->year.portal,
        .reading = reads_get_diary,
        .request = &request.base,
        .reply = &zhurnal__v1__get_diary_response__descriptor};
    request.actor = &actor;
    request.school = b->year.schools[0];
    for (size_t i = 0; i < b->reads; i++) {
        request.pupil = b->pupils[random_below(&b->random, (unsigned)b->pupil_count)];
        request.from_day = draw_monday(b);
        request.to_day = civil_day_of_number(civil_day_number(request.from_day) + WEEK_DAYS - 1);
        actor.person = request.pupil;
        int64_t begun = now_ns();
        answer(b, &call, arena);
        arena_reset(arena);
        b->took_ns[i] = now_ns() - begun;
    }
}

/* The week in which the entry was recorded. */
static void set_week_of(struct bench *b, uint64_t index, Zhurnal__V1__GetDiaryRequest *request)
{
    enum { DAY_MS = 24 * 60 * 60 * 1000 };
    struct log_reader log;
    struct record record;
    log_reader_open(&log, &b->year.ledger.log);
    bool is_read = log_read(&log, index, &record);
    assert(is_read);
    (void)is_read;
    int64_t day = entry_recorded_at(record.payload) / DAY_MS;
    (void)log_reader_close(&log);
    int64_t monday = day - (int64_t)civil_day_weekday(civil_day_of_number(day)) + 1;
    request->from_day = civil_day_of_number(monday);
    request->to_day = civil_day_of_number(monday + WEEK_DAYS - 1);
}

/* Families read this week's diary, while the school goes on writing. */
static void read_evening(struct bench *b, struct arena *arena, uint64_t index)
{
    Zhurnal__V1__Actor actor = ZHURNAL__V1__ACTOR__INIT;
    Zhurnal__V1__GetDiaryRequest request = ZHURNAL__V1__GET_DIARY_REQUEST__INIT;
    const struct ledger_call call = {.caller = &b->year.portal,
        .reading = reads_get_diary,
        .request = &request.base,
        .reply = &zhurnal__v1__get_diary_response__descriptor};
    actor.person = school_head(b->year.school); /* A pupil may leave meanwhile. */
    request.actor = &actor;
    request.school = b->year.schools[0];
    for (size_t i = 0; i < b->reads; i++) {
        if (i % READS_PER_ENTRY == 0) {
            apply(b, ++index);
            set_week_of(b, index, &request);
        }
        request.pupil = b->pupils[random_below(&b->random, (unsigned)b->pupil_count)];
        int64_t begun = now_ns();
        answer(b, &call, arena);
        arena_reset(arena);
        b->took_ns[i] = now_ns() - begun;
    }
}

static void read_pages(struct bench *b, struct arena *arena, unsigned weeks)
{
    Zhurnal__V1__Actor actor = ZHURNAL__V1__ACTOR__INIT;
    Zhurnal__V1__GetPageRequest request = ZHURNAL__V1__GET_PAGE_REQUEST__INIT;
    const struct ledger_call call = {.caller = &b->year.portal,
        .reading = reads_get_page,
        .request = &request.base,
        .reply = &zhurnal__v1__get_page_response__descriptor};
    actor.person = school_head(b->year.school);
    request.actor = &actor;
    request.school = b->year.schools[0];
    size_t pages = school_page_count(b->year.school);
    for (size_t i = 0; i < b->reads; i++) {
        request.page = school_page(b->year.school, random_below(&b->random, (unsigned)pages)).page;
        request.from_day = draw_monday(b);
        request.to_day = civil_day_of_number(
            civil_day_number(request.from_day) + (int64_t)weeks * WEEK_DAYS - 1);
        int64_t begun = now_ns();
        answer(b, &call, arena);
        arena_reset(arena);
        b->took_ns[i] = now_ns() - begun;
    }
}

/* Has any page changed since it was signed for the third quarter, the longest? */
static void check_quarter(struct bench *b, struct arena *arena)
{
    enum { IN_THIRD_QUARTER = 20270201, CHECKS = 5 };
    struct txn views;
    struct facts facts;
    Zhurnal__V1__GetControlRequest request = ZHURNAL__V1__GET_CONTROL_REQUEST__INIT;
    const struct ledger_call call = {.caller = &ledger_auditor,
        .reading = reads_get_control,
        .request = &request.base,
        .reply = &zhurnal__v1__get_control_response__descriptor};
    request.school = b->year.schools[0];
    request.with_changes = true;
    txn_begin_read(&views, &b->journal.views.env);
    facts_init(&facts, &views, b->journal.facts, arena, request.school);
    const struct fact_list years = facts_with_history(&facts, ROW_YEARS, 0, 0);
    for (const struct fact *fact = years.at; fact < years.at + years.count; fact++) {
        if (fact->kind == KIND(PERIOD_DEFINED) &&
            fact->period.period_kind == ZHURNAL__V1__PERIOD_KIND__PERIOD_KIND_QUARTER &&
            fact->period.first_day <= IN_THIRD_QUARTER &&
            fact->period.last_day >= IN_THIRD_QUARTER) {
            request.period = fact->period.period;
        }
    }
    txn_abort(&views);
    assert(request.period != 0);
    b->reads = b->reads < CHECKS ? b->reads : CHECKS;
    for (size_t i = 0; i < b->reads; i++) {
        int64_t begun = now_ns();
        answer(b, &call, arena);
        arena_reset(arena);
        b->took_ns[i] = now_ns() - begun;
    }
}

static void find_pupils(struct bench *b, struct arena *arena)
{
    Zhurnal__V1__Actor actor = ZHURNAL__V1__ACTOR__INIT;
    Zhurnal__V1__ListPersonsRequest request = ZHURNAL__V1__LIST_PERSONS_REQUEST__INIT;
    const struct ledger_call call = {.caller = &b->year.portal,
        .reading = reads_list_persons,
        .request = &request.base,
        .reply = &zhurnal__v1__list_persons_response__descriptor};
    const ProtobufCMessage *reply = NULL;
    actor.person = school_head(b->year.school);
    request.actor = &actor;
    request.school = b->year.schools[0];
    request.role = ZHURNAL__V1__ROLE__ROLE_PUPIL;
    request.limit = PUPILS_MAX;
    int status = ledger_read(&b->year.ledger, &b->journal, &call, arena, &reply, NULL);
    assert(status == STATUS_OK);
    (void)status;
    const Zhurnal__V1__ListPersonsResponse *list = (const void *)reply;
    b->pupil_count = 0;
    for (size_t i = 0; i < list->n_persons; i++) {
        b->pupils[b->pupil_count++] = list->persons[i]->person;
    }
    arena_reset(arena);
}

int main(int argc, char **argv)
{
    const struct school_options options = {
        .seed = 1, .parallels = 2, .fill = 26, .day = 20260901, .utc_offset_minutes = 180};
    struct bench *b = calloc(1, sizeof *b);
    struct arena arena;
    assert(b != NULL);
    b->reads = argc > 1 ? strtoul(argv[1], NULL, 10) : READS;
    b->took_ns = calloc(b->reads, sizeof *b->took_ns);
    assert(b->took_ns != NULL);
    arena_init(&arena, READING_ARENA_LIMIT);
    year_write(&b->year, &options, JOURNAL_LEVEL_MAX);
    (void)ledger_open_journal(&b->year.ledger, &b->journal, "views");
    apply(b, b->year.ledger.last / 2);
    find_pupils(b, &arena);
    printf("Reads in a school year of %" PRIu64 " entries and %zu pupils:\n\n"
           "| Call | A second, on one core | p50 | p99 | Bytes |\n|---|---|---|---|---|\n",
        b->year.ledger.last, b->pupil_count);
    read_evening(b, &arena, b->year.ledger.last / 2);
    report(b, "GetDiary of this week");
    apply(b, b->year.ledger.last);
    find_pupils(b, &arena); /* Some have left. */
    read_diaries(b, &arena);
    report(b, "GetDiary of any week");
    read_pages(b, &arena, 1);
    report(b, "GetPage of a week");
    read_pages(b, &arena, 8);
    report(b, "GetPage of a quarter");
    check_quarter(b, &arena);
    report(b, "GetControl with the changes of a quarter");
    journal_close(&b->journal, false);
    year_close(&b->year);
    free(b->took_ns);
    free(b);
    return EXIT_SUCCESS;
}
