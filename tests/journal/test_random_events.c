/* Random schools (random_school.h) are applied, read and reported. That must hit no assertion, and
 * must stay within bounds. A read as of an index must give what it gave at that index.
 *
 * ZHURNAL_SEED=n ZHURNAL_SCHOOLS=1 repeats a school, and ZHURNAL_TRACE=1 prints each step. */
#include "journal/facts/blocks.h"
#include "journal/reads/watch_changes.h"
#include "journal/reports/catalogue.h"
#include "proto/codec/encode.h"
#include "proto/codec/guard.h"
#include "proto/codec/json.h"
#include "proto/codec/values.h"
#include "proto/short_names.h"
#include "tests/lib/environment.h"
#include "tests/lib/random_school.h"
#include "tests/lib/read_calls.h"
#include "tests/lib/report_fixture.h"
#include "tests/lib/test.h"

#include <ftw.h>
#include <inttypes.h>
#include <stdlib.h>

enum {
    SCHOOLS = 6,
    MORE_SCHOOLS_MAX = 30, /* Until each event was accepted, and each call answered. */
    READS_IN_ROUND = 300,
    DISK_MAX = 40 << 20, /* For the views, which reserve 32 MiB, and the tables of reports. */
};

static unsigned answers_of_call[READ_CALLS];
static unsigned answers_of_past;
static uint64_t watched_index;
static size_t watched_changes;

static unsigned below(struct random_school *s, unsigned bound)
{
    return random_below(&s->fields.random, bound);
}

/* ---- reads and reports ---- */

static void expect_answer(const char *name, int status, const struct error *err)
{
    if (status != STATUS_OK && status != STATUS_NOT_FOUND && status != STATUS_INVALID &&
        status != STATUS_TOO_LARGE && status != STATUS_DENIED && status != STATUS_PRECONDITION) {
        fail_msg("%s: %s", name, err->text);
    }
}

/* False: the request was refused. */
static bool read_randomly(struct random_school *s, reading_cb reading,
    const ProtobufCMessageDescriptor *asks, const ProtobufCMessageDescriptor *answers)
{
    struct school_draft *memory = ledger_begin(&s->f->ledger, 0);
    ProtobufCMessage *request = draft_message(memory, asks);
    random_fields_change(&s->fields, request, 1 + below(s, 2));
    if (values_place(request, "school") != NULL) {
        *(uint64_t *)values_place(request, "school") = LEDGER_SCHOOL;
    }
    if (values_place(request, "actor") != NULL) {
        draft_set_actor(memory, below(s, 2) == 0 ? HEAD : random_fields_id(&s->fields, ""), 0);
        *(void **)values_place(request, "actor") = &memory->actor;
    }
    if (values_place(request, "ref") != NULL) {
        *(void **)values_place(request, "ref") =
            rules_ref(memory, &random_school_choose(s, 0)->ref);
    }
    const Zhurnal__V1__Event *set = random_school_choose(s, KIND(CREDENTIAL_SET))->event;
    if (values_place(request, "login_hmac") != NULL && set->kind_case == KIND(CREDENTIAL_SET)) {
        *(ProtobufCBinaryData *)values_place(request, "login_hmac") =
            set->credential_set->login_hmac;
    }
    const struct ledger_call call = {
        below(s, 3) == 0 ? &ledger_auditor : &ledger_front_end, reading, request, answers};
    const ProtobufCMessage *reply;
    struct arena arena;
    struct error err = {0};
    random_school_begin_step(request->descriptor->short_name, request);
    arena_init(&arena, READING_ARENA_LIMIT);
    const int status = ledger_read(&s->f->ledger, &s->f->journal, &call, &arena, &reply, &err);
    arena_reset(&arena);
    expect_answer(request->descriptor->short_name, status, &err);
    return status == STATUS_OK;
}

static int watch_entry(struct reading *reading, const void *request, void *reply)
{
    const int status = reads_watch_changes(reading, request, watched_index, reply);
    watched_changes += ((const Zhurnal__V1__WatchChangesResponse *)reply)->n_changes;
    return status;
}

/* A watch may begin far back, so it also meets entries that were corrected or voided since. */
static void watch_all(struct random_school *s)
{
    for (watched_index = 1; watched_index <= s->f->ledger.last; watched_index++) {
        (void)read_randomly(s, watch_entry, &zhurnal__v1__watch_changes_request__descriptor,
            &zhurnal__v1__watch_changes_response__descriptor);
    }
}

static void run_report(struct random_school *s, const struct report *report)
{
    struct report_call call = {.name = report->name};
    struct error err = {0};
    char step[256];
    int used = snprintf(step, sizeof step, "%s", report->name);
    for (size_t i = 0; i < report->parameter_count; i++) {
        const struct report_parameter *parameter = &report->parameters[i];
        const bool is_day = parameter->kind == ZHURNAL__V1__PARAMETER_KIND__PARAMETER_KIND_DAY;
        const bool is_usual = strcmp(parameter->name, "from") == 0 && below(s, 2) == 0;
        call.arguments[i].name = parameter->name;
        call.arguments[i].value = is_usual ? SET_UP_DAY
            : is_day                       ? random_fields_day(&s->fields)
                                           : (int64_t)random_fields_id(&s->fields, parameter->name);
        used +=
            snprintf(step + used, sizeof step - (size_t)used, " %" PRId64, call.arguments[i].value);
    }
    random_school_begin_step(step, NULL);
    expect_answer(step, report_try(s->f, &call, &err), &err);
}

static uint64_t disk_used;

static int count_file(const char *path, const struct stat *file, int type)
{
    (void)path;
    disk_used += type == FTW_F ? (uint64_t)file->st_blocks * 512 : 0;
    return 0;
}

/* ---- reads of the past ---- */

struct past_read {
    struct ledger_call call;
    int status;
    struct bytes answer;
};

static struct past_read read_as_auditor(struct random_school *s, struct ledger_call call)
{
    struct past_read read = {.call = call};
    const ProtobufCMessage *reply;
    struct arena arena;
    random_school_begin_step("the past", call.request);
    arena_init(&arena, READING_ARENA_LIMIT);
    read.status = ledger_read(&s->f->ledger, &s->f->journal, &call, &arena, &reply, NULL);
    if (read.status == STATUS_OK && call.reading == reads_get_roster) { /* A load wants today's. */
        ((Zhurnal__V1__GetRosterResponse *)(uintptr_t)reply)->last_load.len = 0;
    }
    assert_true(read.status != STATUS_OK || encode_message(reply, &s->arena, &read.answer));
    arena_reset(&arena);
    return read;
}

/* Returns how many reads it has made. The export about a person knows only today's merges. */
static size_t read_present(struct random_school *s, struct past_read reads[READS_IN_ROUND])
{
    size_t count = 0;
    for (unsigned i = 0; i < READS_IN_ROUND / 3; i++) {
        const unsigned k = below(s, READ_CALLS);
        ProtobufCMessage *request =
            draft_message(ledger_begin(&s->f->ledger, 0), read_calls[k].request);
        if (values_place(request, "as_of_index") == NULL ||
            read_calls[k].reading == reads_export_person) {
            continue;
        }
        random_fields_change(&s->fields, request, 1 + below(s, 2));
        *(uint64_t *)values_place(request, "school") = LEDGER_SCHOOL;
        *(uint64_t *)values_place(request, "as_of_index") = 0;
        *(void **)values_place(request, "actor") = NULL;
        reads[count++] = read_as_auditor(s,
            (struct ledger_call){&ledger_auditor, read_calls[k].reading,
                ledger_as_received(request, &s->arena), read_calls[k].reply});
    }
    return count;
}

/* Blocks and the school's day are those of now in every answer. */
static bool changes_all_answers(struct random_school *s, uint64_t index)
{
    struct arena arena;
    struct facts facts;
    struct txn txn;
    bool changes = false;
    arena_init(&arena, JOURNAL_ARENA_LIMIT);
    txn_begin_read(&txn, &s->f->journal.views.env);
    facts_init(&facts, &txn, s->f->journal.facts, &arena, LEDGER_SCHOOL);
    const struct fact_list lists[] = {blocks_list(&facts, KIND(TEXTS_BLOCKED)),
        blocks_list(&facts, KIND(TEXTS_ERASED)), facts_with_history(&facts, ROW_SCHOOL, 0, 0)};
    for (size_t k = 0; k < sizeof lists / sizeof *lists; k++) {
        for (size_t i = 0; i < lists[k].count; i++) {
            const struct fact *fact = &lists[k].at[i];
            changes |= (fact->index > index || fact->gone_index > index) &&
                (k < 2 || fact->kind == KIND(UTC_OFFSET_SET));
        }
    }
    txn_abort(&txn);
    arena_reset(&arena);
    return changes;
}

static void print_answers(
    const struct past_read *then, const struct past_read *again, struct arena *arena)
{
    const ProtobufCMessage *messages[] = {then->call.request,
        guard_decode(then->call.reply, then->answer, arena, NULL),
        guard_decode(then->call.reply, again->answer, arena, NULL)};
    for (size_t i = 0; i < sizeof messages / sizeof *messages; i++) {
        char *text = NULL;
        if (messages[i] != NULL && json_encode(messages[i], &text, NULL) == STATUS_OK) {
            (void)fprintf(stderr, "%s\n", text);
        }
        free(text);
    }
}

static void repeat_read(struct random_school *s, const struct past_read *then, uint64_t index)
{
    ProtobufCMessage *request = (ProtobufCMessage *)(uintptr_t)then->call.request;
    *(uint64_t *)values_place(request, "as_of_index") = index;
    const struct past_read again = read_as_auditor(s, then->call);
    if (again.status != then->status || !bytes_equal(again.answer, then->answer)) {
        print_answers(then, &again, &s->arena);
        fail_msg("%s as of index %" PRIu64 " gives another answer than it gave then",
            request->descriptor->short_name, index);
    }
    answers_of_past += again.status == STATUS_OK;
}

/* Records the entries of a round, in some steps. After each, the reads before it are repeated. */
static void record_after_reads(struct random_school *s)
{
    enum { STEPS = 5 };
    static struct past_read reads[READS_IN_ROUND];
    /* An entry that raises the level is stamped with the level before it. */
    random_school_record(s, ENTRIES_IN_ROUND / STEPS);
    for (unsigned step = 1; step < STEPS; step++) {
        const uint64_t index = s->f->ledger.last;
        const struct random_fields of_entries = s->fields;
        const size_t count = read_present(s, reads);
        s->fields = of_entries;
        random_school_record(s, ENTRIES_IN_ROUND / STEPS);
        for (size_t i = changes_all_answers(s, index) ? count : 0; i < count; i++) {
            repeat_read(s, &reads[i], index);
        }
    }
}

/* ---- a school ---- */

/* Reads leave the random numbers as they were, so a school has the same entries without them. */
static void run_round(struct random_school *s)
{
    struct report report;
    record_after_reads(s);
    const struct random_fields of_entries = s->fields;
    for (unsigned i = 0; i < READS_IN_ROUND; i++) {
        const unsigned k = below(s, READ_CALLS);
        answers_of_call[k] +=
            read_randomly(s, read_calls[k].reading, read_calls[k].request, read_calls[k].reply);
    }
    watch_all(s);
    for (const char *at = NULL; catalogue_next(&at, &report);) {
        if (report.roles != 0) {
            run_report(s, &report);
        }
    }
    s->fields = of_entries;
    disk_used = 0;
    assert_int_equal(
        ftw(s->f->journal.views.path, count_file, 4), 0); // NOLINT(concurrency-mt-unsafe)
    assert_in_range(disk_used, 1, DISK_MAX);
}

static void expect_same_rebuild(struct rules_fixture *f)
{
    static struct journal other;
    random_school_begin_step("rebuild", NULL);
    (void)ledger_open_journal(&f->ledger, &other, "other");
    assert_int_equal(ledger_apply(&f->ledger, &other, f->ledger.last, 100), STATUS_OK);
    assert_memory_equal(ledger_state(&other).digest, ledger_state(&f->journal).digest, SHA256_SIZE);
    journal_close(&other, true);
}

/* Returns how many events the school has accepted. */
static unsigned run_school(uint64_t seed)
{
    static struct random_school s;
    random_school_open(&s, seed);
    while (s.round < ROUNDS) {
        run_round(&s);
        random_school_end_round(&s);
    }
    expect_same_rebuild(s.f);
    random_school_begin_step("export", NULL);
    report_check_export(s.f);
    random_school_close(&s);
    return s.count;
}

static unsigned count_accepted_kinds(void)
{
    unsigned count = 0;
    for (uint32_t kind = 0; kind < KINDS_MAX; kind++) {
        count += random_school_accepted[kind] > 0;
    }
    return count;
}

/* Few schools have a rare event. Recording alone shows which, in a tenth of the time. */
static void run_school_if_it_has_a_new_kind(uint64_t seed)
{
    static struct random_school s;
    const unsigned kinds = count_accepted_kinds();
    random_school_open(&s, seed);
    while (s.round < ROUNDS) {
        random_school_record(&s, ENTRIES_IN_ROUND);
        random_school_end_round(&s);
    }
    random_school_close(&s);
    if (count_accepted_kinds() > kinds) {
        assert_int_equal(run_school(seed), s.count);
    }
}

static const char *find_untried_kind(void)
{
    for (uint32_t kind = 0; kind < KINDS_MAX; kind++) {
        /* These schools have pupils, so none becomes the department. */
        if (event_table_find(kind) != NULL && kind != KIND(FEATURE_LEVEL_RAISED) &&
            kind != KIND(DEPARTMENT_NAMED) && kind != KIND(DEPARTMENT_WITHDRAWN) &&
            random_school_accepted[kind] == 0) {
            return event_table_name(kind);
        }
    }
    return NULL;
}

/* A test whose entries are all refused would show nothing. NULL: everything has succeeded once. */
static const char *find_untried(void)
{
    if (find_untried_kind() != NULL) {
        return find_untried_kind();
    }
    for (unsigned i = 0; i < READ_CALLS; i++) {
        if (answers_of_call[i] == 0) {
            return read_calls[i].request->short_name;
        }
    }
    return random_school_corrections == 0 ? "a correction"
        : watched_changes == 0            ? "WatchChanges"
        : answers_of_past == 0            ? "a read of the past"
                                          : NULL;
}

static void no_events_break_a_node(void **state)
{
    const uint64_t schools = from_environment("ZHURNAL_SCHOOLS", SCHOOLS);
    (void)state;
    for (uint64_t i = 0; i < schools || (schools >= SCHOOLS && find_untried() != NULL); i++) {
        if (i == schools + MORE_SCHOOLS_MAX) {
            fail_msg("%s never succeeds. An event may need a case in follow_accepted() of "
                     "random_school.c",
                find_untried());
        }
        const uint64_t seed = from_environment("ZHURNAL_SEED", 1) + i;
        if (i >= schools && find_untried_kind() != NULL) {
            run_school_if_it_has_a_new_kind(seed);
        } else {
            (void)run_school(seed);
        }
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(no_events_break_a_node)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
