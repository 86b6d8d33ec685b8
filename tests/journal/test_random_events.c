/* Schools record random events of all kinds, with corrections, voids, merges and absurd values, at
 * all feature levels. Applying, reading and reporting must hit no assertion, and must stay within
 * bounds. An event is a changed copy of its example in rights_events.json, or of an accepted one.
 *
 * ZHURNAL_SEED=n ZHURNAL_SCHOOLS=1 repeats a school, and ZHURNAL_TRACE=1 prints each step. */
#include "base/civil_day.h"
#include "journal/entry/kind.h"
#include "journal/entry/submission.h"
#include "journal/reads/watch_changes.h"
#include "journal/reports/catalogue.h"
#include "proto/codec/guard.h"
#include "proto/codec/json.h"
#include "tests/lib/environment.h"
#include "tests/lib/random_fields.h"
#include "tests/lib/read_calls.h"
#include "tests/lib/report_fixture.h"
#include "tests/lib/test.h"

#include <ftw.h>
#include <inttypes.h>
#include <stdlib.h>
#include <sys/time.h>

#define ROLE(name) ZHURNAL__V1__ROLE__ROLE_##name

enum {
    SCHOOLS = 6,
    MORE_SCHOOLS_MAX = 20, /* Until each event was accepted, and each call answered. */
    ROUNDS = 4,
    ENTRIES_IN_ROUND = 250,
    ATTEMPTS = 6, /* For one event, until the rules accept it. */
    SET_UP_EVENTS_MAX = 100,
    READS_IN_ROUND = 300,
    KINDS_MAX = 1024,
    ARENA_LIMIT = 64 << 20,
    DISK_MAX = 40 << 20, /* For the views, which reserve 32 MiB, and the tables of reports. */
    STEP_CPU_S = 20,     /* A step takes milliseconds. This only ends one that runs away. */
};

struct recorded {
    Zhurnal__V1__Event *event;
    struct rules_event ref;
    uint64_t index, person;
    unsigned by; /* The number of a bit of enum event_by. */
};

struct random_school {
    struct rules_fixture *f;
    struct random_fields fields;
    struct arena arena;
    struct recorded accepted[SET_UP_EVENTS_MAX + ROUNDS * ENTRIES_IN_ROUND];
    unsigned count;
    unsigned round, first_rounds[KINDS_MAX]; /* By the number of the example. */
    bool has_kind[KINDS_MAX];
    uint32_t closed_day; /* 0: the school is open. */
};

static Zhurnal__V1__Event *examples[KINDS_MAX];
static unsigned example_count;
static unsigned accepted_of_kind[KINDS_MAX];
static unsigned answers_of_call[READ_CALLS];
static unsigned corrections;
static uint64_t watched_index;
static size_t watched_changes;

/* `message` may be NULL. */
static void begin_step(const char *name, const ProtobufCMessage *message)
{
    char *text = NULL;
    assert_int_equal(
        setitimer(ITIMER_PROF, &(struct itimerval){.it_value.tv_sec = STEP_CPU_S}, NULL), 0);
    if (from_environment("ZHURNAL_TRACE", 0) != 0) {
        bool has_text = message != NULL && json_encode(message, &text, NULL) == STATUS_OK;
        (void)fprintf(stderr, "%ld ms: %s %s\n", clock() / (CLOCKS_PER_SEC / 1000), name,
            has_text ? text : "");
        free(text);
    }
}

static unsigned below(struct random_school *s, unsigned bound)
{
    return random_below(&s->fields.random, bound);
}

static void *field_of(ProtobufCMessage *message, const char *name)
{
    const ProtobufCFieldDescriptor *field =
        protobuf_c_message_descriptor_get_field_by_name(message->descriptor, name);
    return field != NULL ? (char *)message + field->offset : NULL;
}

/* ---- entries ---- */

static Zhurnal__V1__Event *copy_event(struct random_school *s, const Zhurnal__V1__Event *event)
{
    uint8_t *packed = arena_alloc(&s->arena, protobuf_c_message_get_packed_size(&event->base) + 1);
    const size_t size = protobuf_c_message_pack(&event->base, packed);
    void *copy = guard_decode(event->base.descriptor, bytes_of(packed, size), &s->arena, NULL);
    assert_non_null(copy);
    return copy;
}

/* Mostly an accepted event of this kind, if there is one. */
static const struct recorded *choose_accepted(struct random_school *s, int kind)
{
    const unsigned first = below(s, s->count + 1);
    for (unsigned i = below(s, 8) == 0 ? s->count : 0; i < s->count; i++) {
        const struct recorded *one = &s->accepted[(first + i) % s->count];
        if ((int)one->event->kind_case == kind) {
            return one;
        }
    }
    return &s->accepted[first > 0 ? first - 1 : 0];
}

static void choose_actor(struct random_school *s, struct recorded *next)
{
    static const uint64_t usual[16] = {
        0, HEAD, DEPUTY, TEACHER, CLASS_TEACHER, TEACHER, SECRETARY, 0, ANNA, GUARDIAN};
    const struct event_row *row = event_table_find((uint32_t)next->event->kind_case);
    const uint32_t allowed = row->by | ((row->flags & EVENT_IS_IMPORTED) != 0 ? BY_DEPUTY : 0);
    do {
        next->by = below(s, 16);
    } while ((allowed >> next->by & 1) == 0);
    next->person = below(s, 8) == 0 ? random_fields_id(&s->fields, "teacher") : usual[next->by];
}

/* Fills the reference of an event that names another one. */
static void choose_reference(struct random_school *s, struct recorded *next, ProtobufCMessage *body)
{
    static const struct {
        const char *field;
        int kind, named;
    } rows[] = {{"ref", KIND(MESSAGE_READ), KIND(MESSAGE_SENT)},
        {"reply_to", KIND(MESSAGE_SENT), KIND(MESSAGE_SENT)},
        {"request", KIND(REQUEST_ANSWERED), KIND(DATA_REQUESTED)},
        {"blocked", KIND(TEXTS_ERASED), KIND(TEXTS_BLOCKED)},
        {"ref", KIND(ENTRY_CORRECTED), KIND(HOMEWORK_SET)}, {"ref", KIND(ENTRY_VOIDED), 0}};
    const int kind = (int)next->event->kind_case;
    if (kind == KIND(MESSAGE_SENT)) {
        if (below(s, 2) == 0) {
            return;
        }
        next->event->message_sent->class_id = 0;
    }
    for (size_t i = 0; i < sizeof rows / sizeof *rows; i++) {
        if (rows[i].kind == kind) {
            const struct recorded *named = choose_accepted(s, rows[i].named);
            *(void **)field_of(body, rows[i].field) = rules_ref(s->f->ledger.draft, &named->ref);
        }
    }
}

/* Chance alone seldom names what these events end or answer. */
static void follow_accepted(struct random_school *s, Zhurnal__V1__Event *event)
{
    static const int begins[KINDS_MAX] = {[KIND(GROUP_LEFT)] = KIND(GROUP_JOINED),
        [KIND(WRITTEN_WORK_CHECKED)] = KIND(WORK_SET),
        [KIND(WITNESS_ENDED)] = KIND(WITNESS_RECORDED),
        [KIND(REMARK_ANSWERED)] = KIND(INSPECTION_RECORDED),
        [KIND(ADDRESS_RESTED)] = KIND(SUBSCRIPTION_SET),
        [KIND(PUSH_ENDED)] = KIND(SUBSCRIPTION_SET)};
    const struct recorded *recorded = choose_accepted(s, begins[event->kind_case]);
    const Zhurnal__V1__Event *begun = recorded->event;
    switch ((int)begun->kind_case == begins[event->kind_case] ? (int)event->kind_case : 0) {
    case KIND(GROUP_LEFT):
        event->group_left->group = begun->group_joined->group;
        event->group_left->pupil = begun->group_joined->pupil;
        break;
    case KIND(WRITTEN_WORK_CHECKED):
        event->day = begun->day;
        event->written_work_checked->work = begun->work_set->work;
        event->written_work_checked->finished_day = s->fields.today;
        break;
    case KIND(WITNESS_ENDED):
        event->witness_ended->key = begun->witness_recorded->key;
        break;
    case KIND(REMARK_ANSWERED):
        if (begun->inspection_recorded->n_remarks > 0) {
            event->remark_answered->remark = begun->inspection_recorded->remarks[0]->remark;
        }
        break;
    case KIND(PUSH_ENDED):
        event->push_ended->person = recorded->person;
        event->push_ended->device = begun->subscription_set->device;
        break;
    case KIND(ADDRESS_RESTED):
        event->address_rested->person = recorded->person;
        event->address_rested->channel = begun->subscription_set->channel;
        event->address_rested->subscription_index = recorded->index;
        break;
    default:
        break;
    }
}

/* Rare kinds come in round by round. Otherwise every school would soon have no teacher and no open
 * page, and its marks would all be refused. */
static Zhurnal__V1__Event *choose_example(struct random_school *s)
{
    static const int frequent[] = {KIND(ENTRY_VOIDED), KIND(LESSON_HELD), KIND(ATTENDANCE_TAKEN),
        KIND(HOMEWORK_SET), KIND(MARK_SET), KIND(MARK_SET), KIND(WORK_SET), KIND(FINAL_MARK_SET),
        KIND(PERSON_REGISTERED), KIND(PUPIL_ENROLLED), KIND(PERSONS_MERGED),
        KIND(INSPECTION_RECORDED)};
    const unsigned choice = below(s, 32);
    for (unsigned i = 0; choice < sizeof frequent / sizeof *frequent && i < example_count; i++) {
        if ((int)examples[i]->kind_case == frequent[choice]) {
            return examples[i];
        }
    }
    /* Kinds that this school has not accepted yet are tried more often. */
    unsigned i = below(s, example_count);
    while (s->first_rounds[i] > s->round ||
        (s->has_kind[examples[i]->kind_case] && below(s, 3) != 0)) {
        i = below(s, example_count);
    }
    return examples[i];
}

/* What the next event is made from. One that was recorded has a reference. */
static struct recorded choose_model(struct random_school *s)
{
    Zhurnal__V1__Event *example = choose_example(s);
    return below(s, 3) == 0 ? *choose_accepted(s, (int)example->kind_case)
                            : (struct recorded){.event = example};
}

static struct recorded add_event(struct random_school *s, struct recorded next)
{
    struct school_draft *draft = s->f->ledger.draft;
    const bool is_again = next.ref.number != 0;
    Zhurnal__V1__Event *event = next.event = copy_event(s, next.event);
    ProtobufCMessage *body = &event->lesson_held->base; /* All kinds share this place. */
    if (!is_again) {
        choose_actor(s, &next);
        event->day = below(s, 3) == 0 ? random_fields_day(&s->fields) : s->fields.today;
        follow_accepted(s, event);
    }
    /* Chance alone seldom gives a push all that it needs. */
    if (event->kind_case == KIND(SUBSCRIPTION_SET) && below(s, 2) == 0) {
        event->subscription_set->channel = ZHURNAL__V1__NOTICE_CHANNEL__NOTICE_CHANNEL_PUSH;
        event->subscription_set->session = event->subscription_set->device = 1;
    }
    event->replaces = is_again && below(s, 2) == 0 ? rules_ref(draft, &next.ref) : NULL;
    event->correction_reason = (Zhurnal__V1__CorrectionReason)(event->replaces != NULL);
    if (event->kind_case == KIND(PAGE_SIGNED_OFF)) {
        event->page_signed_off->seen_index = s->f->ledger.last;
    }
    s->fields.subject = next.person;
    random_fields_change(&s->fields, body, 3 + below(s, 8));
    choose_reference(s, &next, body);
    draft->events[draft->draft.n_events++] = event;
    return next;
}

/* The first release did not check the form of a request. */
static bool would_be_recorded(struct random_school *s)
{
    struct school_entry entry = {0};
    struct submission submission;
    struct error err;
    draft_end(s->f->ledger.draft, &entry);
    arena_reset(&s->f->arena);
    return (s->f->ledger.level == 1 ? submission_decode : submission_parse)(
               entry.request, &s->f->arena, &submission, &err) == STATUS_OK;
}

/* No accepted entry has anything of a lesson after the school's last day. */
static void follow_closing(struct random_school *s, const struct school_draft *draft)
{
    for (size_t i = 0; i < draft->draft.n_events; i++) {
        const Zhurnal__V1__Event *event = draft->events[i];
        const int kind = (int)event->kind_case;
        if (kind == KIND(SCHOOL_CLOSED) || kind == KIND(SCHOOL_REOPENED)) {
            s->closed_day = kind == KIND(SCHOOL_CLOSED) ? event->day : 0;
        } else if (s->closed_day != 0 &&
            (kind == KIND(LESSON_HELD) || kind == KIND(MARK_SET) || kind == KIND(WORK_SET) ||
                kind == KIND(ATTENDANCE_TAKEN) || kind == KIND(HOMEWORK_SET))) {
            assert_in_range(event->day, 0, s->closed_day);
        }
    }
}

static void record_entry(struct random_school *s, const struct recorded *model)
{
    static const Zhurnal__V1__Principal *const certificates[] = {
        &ledger_founder, &ledger_operator, &ledger_node};
    struct school_draft *draft = ledger_begin(&s->f->ledger, s->fields.today);
    struct recorded next = add_event(s, *model);
    while (below(s, 8) == 0) {
        (void)add_event(s, choose_model(s));
    }
    const bool is_person = next.by <= ROLE(SYSTEM);
    if (is_person) {
        draft_set_actor(draft, next.person, (Zhurnal__V1__Role)next.by);
    }
    if ((event_table_find((uint32_t)next.event->kind_case)->flags & EVENT_IS_OF_CLUSTER) != 0) {
        draft->draft.school = 0;
    }
    if (!would_be_recorded(s)) {
        return;
    }
    begin_step("entry", &draft->draft.base);
    if (rules_end_as(
            s->f, is_person ? &ledger_front_end : certificates[next.by - ROLE(SYSTEM) - 1]) == 0) {
        begin_step("accepted", NULL);
        follow_closing(s, draft);
        accepted_of_kind[next.event->kind_case]++;
        s->has_kind[next.event->kind_case] = true;
        corrections += next.event->replaces != NULL;
        next.event = copy_event(s, next.event);
        next.ref = rules_event(s->f, 1);
        next.index = s->f->ledger.last;
        s->accepted[s->count++] = next;
    }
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
    *(uint64_t *)field_of(request, "school") = LEDGER_SCHOOL;
    if (field_of(request, "actor") != NULL) {
        draft_set_actor(memory, below(s, 2) == 0 ? HEAD : random_fields_id(&s->fields, ""), 0);
        *(void **)field_of(request, "actor") = &memory->actor;
    }
    if (field_of(request, "ref") != NULL) {
        *(void **)field_of(request, "ref") = rules_ref(memory, &choose_accepted(s, 0)->ref);
    }
    const Zhurnal__V1__Event *set = choose_accepted(s, KIND(CREDENTIAL_SET))->event;
    if (field_of(request, "login_hmac") != NULL && set->kind_case == KIND(CREDENTIAL_SET)) {
        *(ProtobufCBinaryData *)field_of(request, "login_hmac") = set->credential_set->login_hmac;
    }
    const struct ledger_call call = {
        below(s, 3) == 0 ? &ledger_auditor : &ledger_front_end, reading, request, answers};
    const ProtobufCMessage *reply;
    struct arena arena;
    struct error err = {0};
    begin_step(request->descriptor->short_name, request);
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
    begin_step(step, NULL);
    expect_answer(step, report_try(s->f, &call, &err), &err);
}

static uint64_t disk_used;

static int count_file(const char *path, const struct stat *file, int type)
{
    (void)path;
    disk_used += type == FTW_F ? (uint64_t)file->st_blocks * 512 : 0;
    return 0;
}

/* ---- a school ---- */

/* So that the school's year, classes and pages are corrected and voided too. */
static void note_set_up(struct random_school *s)
{
    struct log_reader log;
    struct record record;
    log_reader_open(&log, &s->f->ledger.log);
    for (uint64_t index = 2; index <= s->f->ledger.last; index++) {
        assert_true(log_read(&log, index, &record));
        const Zhurnal__V1__Entry *entry =
            (void *)guard_decode(&zhurnal__v1__entry__descriptor, record.payload, &s->arena, NULL);
        const Zhurnal__V1__Draft *draft = (void *)guard_decode(&zhurnal__v1__draft__descriptor,
            bytes_of(entry->draft.data, entry->draft.len), &s->arena, NULL);
        for (uint32_t k = 0; draft->actor != NULL && k < draft->n_events; k++) {
            assert_true(s->count < SET_UP_EVENTS_MAX);
            s->accepted[s->count] = (struct recorded){copy_event(s, draft->events[k]),
                {.number = k + 1}, index, draft->actor->person, draft->actor->role};
            memcpy(
                s->accepted[s->count++].ref.entry_id, draft->entry_id.data, SCHOOL_ENTRY_ID_SIZE);
        }
    }
    assert_int_equal(log_reader_close(&log), STATUS_OK);
}

static void run_round(struct random_school *s)
{
    struct report report;
    rules_wait_until(s->f, s->fields.today, AT(10, 0));
    for (unsigned i = 0; i < ENTRIES_IN_ROUND; i++) {
        const struct recorded model = choose_model(s);
        const unsigned before = s->count;
        for (unsigned k = 0; k < ATTEMPTS && s->count == before; k++) {
            record_entry(s, &model);
        }
    }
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
    disk_used = 0;
    assert_int_equal(
        ftw(s->f->journal.views.path, count_file, 4), 0); // NOLINT(concurrency-mt-unsafe)
    assert_in_range(disk_used, 1, DISK_MAX);
}

static void expect_same_rebuild(struct rules_fixture *f)
{
    static struct journal other;
    begin_step("rebuild", NULL);
    (void)ledger_open_journal(&f->ledger, &other, "other");
    assert_int_equal(ledger_apply(&f->ledger, &other, f->ledger.last, 100), STATUS_OK);
    assert_memory_equal(ledger_state(&other).digest, ledger_state(&f->journal).digest, SHA256_SIZE);
    journal_close(&other, true);
}

static void run_school(uint64_t seed)
{
    static int (*const set_ups[])(void **) = {
        rules_set_up, rules_set_up_at_level_4, rules_set_up, rules_set_up_whole_at_level_1};
    static const int pauses[] = {1, 1, 4, 4, 40, 300};
    static struct random_school s;
    void *state;
    print_message("seed %" PRIu64 "\n", seed);
    assert_int_equal(set_ups[seed % 4](&state), 0);
    s = (struct random_school){.f = state, .fields = {.random = {seed}, .today = MONDAY}};
    s.fields.ledger = &s.f->ledger;
    arena_init(&s.arena, ARENA_LIMIT);
    if (s.f->ledger.level > 1) {
        report_set_timetable(s.f, OTHER_PAGE, SET_UP_DAY, 8);
    }
    rules_hold_lesson(s.f, LESSON, MONDAY, 1);
    note_set_up(&s);
    for (unsigned i = 1; i < example_count; i++) {
        s.first_rounds[i] = below(&s, ROUNDS);
    }
    for (; s.round < ROUNDS; s.round++) {
        run_round(&s);
        s.fields.today =
            civil_day_of_number(civil_day_number(s.fields.today) + pauses[below(&s, 6)]);
        const uint32_t level = s.f->ledger.level;
        rules_raise_level(s.f, level + below(&s, JOURNAL_LEVEL_MAX + 1 - level));
    }
    expect_same_rebuild(s.f);
    begin_step("export", NULL);
    report_check_export(s.f);
    arena_reset(&s.arena);
    (void)rules_tear_down(&state);
}

static void read_examples(struct arena *arena)
{
    struct error err;
    ProtobufCMessage *message;
    struct json_source source = {.file = fopen("tests/journal/rights_events.json", "r")};
    assert_non_null(source.file);
    while (json_decode_next(&zhurnal__v1__event__descriptor, &source, arena, &message, &err) ==
        STATUS_OK) {
        examples[example_count] = (Zhurnal__V1__Event *)message;
        assert_in_range(examples[example_count]->kind_case, 1, KINDS_MAX - 1);
        /* run_school() raises the level, because the ledger must know it. */
        example_count += examples[example_count]->kind_case != KIND(FEATURE_LEVEL_RAISED);
    }
    (void)fclose(source.file);
}

/* A test whose entries are all refused would show nothing. NULL: everything has succeeded once. */
static const char *find_untried(void)
{
    for (uint32_t kind = 0; kind < KINDS_MAX; kind++) {
        if (event_table_find(kind) != NULL && kind != KIND(FEATURE_LEVEL_RAISED) &&
            accepted_of_kind[kind] == 0) {
            return event_table_name(kind);
        }
    }
    for (unsigned i = 0; i < READ_CALLS; i++) {
        if (answers_of_call[i] == 0) {
            return read_calls[i].request->short_name;
        }
    }
    return corrections == 0 ? "a correction" : watched_changes == 0 ? "WatchChanges" : NULL;
}

static void no_events_break_a_node(void **state)
{
    const uint64_t schools = from_environment("ZHURNAL_SCHOOLS", SCHOOLS);
    struct arena arena;
    (void)state;
    arena_init(&arena, ARENA_LIMIT);
    read_examples(&arena);
    for (uint64_t i = 0; i < schools || (schools >= SCHOOLS && find_untried() != NULL); i++) {
        if (i == schools + MORE_SCHOOLS_MAX) {
            fail_msg(
                "%s never succeeds. An event may need a case in follow_accepted()", find_untried());
        }
        run_school(from_environment("ZHURNAL_SEED", 1) + i);
    }
    arena_reset(&arena);
}

int main(void)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(no_events_break_a_node)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
