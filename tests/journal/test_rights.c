/* The matrix of roles and events, whole: each event is really recorded in each role, and the answer
 * compared with rights.txt, which was written by hand. rights_events.json has one valid event of
 * each kind. Run from the project's root, as make does. */
#include "base/grpc_code.h"
#include "journal/entry/kind.h"
#include "journal/verdicts.h"
#include "proto/codec/json.h"
#include "tests/lib/rules_fixture.h"
#include "tests/lib/test.h"

#include <stdlib.h>
#include <string.h>

#define ROLE(name) ZHURNAL__V1__ROLE__ROLE_##name

enum {
    TECHNICIAN = 14,
    STRANGER = 51, /* Registered, and nothing else. */
    GROUP = 140,   /* With ANNA. */
    WORK = 1100,
    REMARK = 1200,
    WHOLE_YEAR = 1300, /* A period. */
    ROLES = 11,
    COLUMNS = ROLES + 3,
    KINDS_MAX = 256,
    LINE_SIZE = 256,
};

/* ---- the columns ---- */

/* In the order of the table's head. */
static const struct {
    const char *name;
    uint64_t person;
    const Zhurnal__V1__Principal *certificate;
} columns[COLUMNS] = {
    {"HEAD", HEAD, &ledger_front_end},
    {"DEPUTY", DEPUTY, &ledger_front_end},
    {"SUBJECT_TEACHER", TEACHER, &ledger_front_end},
    {"CLASS_TEACHER", CLASS_TEACHER, &ledger_front_end},
    {"SUBSTITUTE", OTHER_TEACHER, &ledger_front_end},
    {"SECRETARY", SECRETARY, &ledger_front_end},
    {"TECH", TECHNICIAN, &ledger_front_end},
    {"PUPIL", ANNA, &ledger_front_end},
    {"GUARDIAN", GUARDIAN, &ledger_front_end},
    {"AUDITOR", HEAD, &ledger_front_end}, /* No log ever holds it for a person. */
    {"SYSTEM", 0, &ledger_front_end},
    {"FOUNDER", 0, &ledger_founder},
    {"OPERATOR", 0, &ledger_operator},
    {"NODE", 0, &ledger_node},
};

/* ---- the table ---- */

struct line {
    char event[LINE_SIZE];
    bool may[COLUMNS];
};

static struct line lines[KINDS_MAX];
static size_t line_count;

static void read_cells(char *at, struct line *line)
{
    static const char space[] = " \n";
    char *rest;
    for (size_t c = 0; c < COLUMNS; c++) {
        const char *cell = strtok_r(c == 0 ? at : NULL, space, &rest);
        assert_non_null(cell);
        if (line == NULL) {
            assert_string_equal(cell, columns[c].name);
        } else {
            assert_true(strcmp(cell, "x") == 0 || strcmp(cell, ".") == 0);
            line->may[c] = cell[0] == 'x';
        }
    }
    assert_null(strtok_r(NULL, space, &rest));
}

static int read_table(void **state)
{
    (void)state;
    char text[LINE_SIZE];
    FILE *file = fopen("tests/journal/rights.txt", "r");
    assert_non_null(file);
    while (fgets(text, sizeof text, file) != NULL) {
        size_t size = strcspn(text, " \n");
        if (text[0] == '#' || text[0] == '\n') {
            continue;
        }
        if (size == 0) {
            read_cells(text, NULL);
            continue;
        }
        struct line *line = &lines[line_count++];
        assert_true(line_count < KINDS_MAX);
        memcpy(line->event, text, size);
        read_cells(text + size, line);
    }
    (void)fclose(file);
    return 0;
}

static const struct line *find_line(uint32_t kind)
{
    for (size_t i = 0; i < line_count; i++) {
        if (strcmp(lines[i].event, event_table_name(kind)) == 0) {
            return &lines[i];
        }
    }
    fail_msg("add a line to tests/journal/rights.txt that says who may record %s",
        event_table_name(kind));
    return NULL;
}

/* ---- the events ---- */

static struct arena event_arena;
static Zhurnal__V1__Event *events[KINDS_MAX];
static size_t event_count;

static int read_events(void **state)
{
    struct error err = {0};
    ProtobufCMessage *message;
    struct json_source source = {.file = fopen("tests/journal/rights_events.json", "r")};
    assert_non_null(source.file);
    arena_init(&event_arena, 1 << 20);
    int status;
    while ((status = json_decode_next(&zhurnal__v1__event__descriptor, &source, &event_arena,
                &message, &err)) == STATUS_OK) {
        assert_true(event_count < KINDS_MAX);
        events[event_count++] = (Zhurnal__V1__Event *)message;
    }
    if (status != STATUS_NOT_FOUND) {
        fail_msg("%s", err.text);
    }
    (void)fclose(source.file);
    return read_table(state);
}

static int forget_events(void **state)
{
    (void)state;
    arena_reset(&event_arena);
    return 0;
}

/* ---- the school ---- */

/* What the events refer to, beyond the fixture's. */
struct school {
    struct rules_fixture *f;
    uint64_t subscription_index; /* The guardian's. */
    struct rules_event message, request, block;
    /* What each column may void. */
    struct rules_event free_day, homework, substitutes_homework, excuse;
};

static struct rules_event record(struct rules_fixture *f)
{
    enum rule rule = rules_end(f);
    if (rule != 0) {
        fail_msg("the school was refused at event %u: %s", (unsigned)f->verdict.event, f->sentence);
    }
    return rules_event(f, 1);
}

static uint32_t add_text(struct school_draft *draft, uint64_t subject)
{
    return draft_part(draft, subject, ZHURNAL__V1__BASIS__BASIS_SERVICE, "Текст");
}

static void appoint(struct rules_fixture *f)
{
    struct school_draft *draft = rules_begin(f, HEAD, ROLE(HEAD), MONDAY);
    Zhurnal__V1__RoleGranted *granted = DRAFT_ADD(draft, role_granted, ROLE_GRANTED);
    granted->person = TECHNICIAN;
    granted->role = ROLE(TECH);
    rules_substitute(draft, TEACHER, OTHER_TEACHER, MONDAY);
    Zhurnal__V1__PersonRegistered *person = DRAFT_ADD(draft, person_registered, PERSON_REGISTERED);
    person->person = STRANGER;
    Zhurnal__V1__GroupFormed *formed = DRAFT_ADD(draft, group_formed, GROUP_FORMED);
    formed->group = GROUP;
    formed->year = YEAR;
    Zhurnal__V1__GroupJoined *joined = DRAFT_ADD(draft, group_joined, GROUP_JOINED);
    joined->group = GROUP;
    joined->pupil = ANNA;
    Zhurnal__V1__WitnessRecorded *witness = DRAFT_ADD(draft, witness_recorded, WITNESS_RECORDED);
    witness->key =
        draft_text(draft, "centre.example+aa43eb32+BAICAgICAgICAgICAgICAgICAgICAgICAgICAgICAgIC");
    witness->title = draft_text(draft, "Центр");
    (void)record(f);
}

static struct rules_event add_homework(struct rules_fixture *f, uint64_t person, int role)
{
    struct school_draft *draft = rules_begin(f, person, (Zhurnal__V1__Role)role, MONDAY);
    Zhurnal__V1__HomeworkSet *set = DRAFT_ADD(draft, homework_set, HOMEWORK_SET);
    set->lesson = LESSON;
    set->text = draft_text(draft, "§ 13");
    return record(f);
}

static void teach(struct school *s)
{
    rules_hold_lesson(s->f, LESSON, MONDAY, 1);
    struct school_draft *draft = rules_begin(s->f, TEACHER, ROLE(SUBJECT_TEACHER), MONDAY);
    Zhurnal__V1__WorkSet *work = DRAFT_ADD(draft, work_set, WORK_SET);
    work->work = WORK;
    work->lesson = LESSON;
    work->work_kind = ZHURNAL__V1__WORK_KIND__WORK_KIND_TEST;
    (void)record(s->f);
    s->homework = add_homework(s->f, TEACHER, ROLE(SUBJECT_TEACHER));
    s->substitutes_homework = add_homework(s->f, OTHER_TEACHER, ROLE(SUBSTITUTE));
}

static void control(struct school *s)
{
    struct school_draft *draft = rules_begin(s->f, HEAD, ROLE(HEAD), MONDAY);
    Zhurnal__V1__CalendarDaySet *day = DRAFT_ADD(draft, calendar_day_set, CALENDAR_DAY_SET);
    day->as_weekday = 5;
    Zhurnal__V1__InspectionRecorded *inspection =
        DRAFT_ADD(draft, inspection_recorded, INSPECTION_RECORDED);
    static uint64_t pages[] = {PAGE};
    inspection->n_pages = 1;
    inspection->pages = pages;
    inspection->n_remarks = 1;
    inspection->remarks = draft_alloc(draft, sizeof(struct Zhurnal__V1__Remark *));
    inspection->remarks[0] = draft_message(draft, &zhurnal__v1__remark__descriptor);
    inspection->remarks[0]->remark = REMARK;
    inspection->remarks[0]->page = PAGE;
    inspection->remarks[0]->due_day = TUESDAY;
    inspection->remarks[0]->text_part = add_text(draft, TEACHER);
    s->free_day = record(s->f);
}

static void write_home(struct school *s)
{
    static uint64_t staff[] = {DEPUTY, TEACHER, OTHER_TEACHER, CLASS_TEACHER, SECRETARY};
    struct school_draft *draft = rules_begin(s->f, HEAD, ROLE(HEAD), MONDAY);
    Zhurnal__V1__MessageSent *sent = DRAFT_ADD(draft, message_sent, MESSAGE_SENT);
    sent->class_id = CLASS;
    sent->n_staff = sizeof staff / sizeof *staff;
    sent->staff = staff;
    sent->text_part = add_text(draft, HEAD);
    s->message = record(s->f);
    draft = rules_begin(s->f, CLASS_TEACHER, ROLE(CLASS_TEACHER), MONDAY);
    rules_excuse(draft, ANNA, MONDAY, MONDAY);
    s->excuse = record(s->f);
}

/* What SubscriptionEnded, PushEnded and PrintoutEnded end. */
static void subscribe(struct rules_fixture *f, uint64_t person, int role, uint32_t device)
{
    static Zhurnal__V1__NoticeTopic topics[] = {ZHURNAL__V1__NOTICE_TOPIC__NOTICE_TOPIC_MARK};
    struct school_draft *draft = rules_begin(f, person, (Zhurnal__V1__Role)role, MONDAY);
    Zhurnal__V1__SubscriptionSet *set = DRAFT_ADD(draft, subscription_set, SUBSCRIPTION_SET);
    set->channel = device != 0 ? ZHURNAL__V1__NOTICE_CHANNEL__NOTICE_CHANNEL_PUSH
                               : ZHURNAL__V1__NOTICE_CHANNEL__NOTICE_CHANNEL_SMS;
    set->session = set->device = device;
    set->n_topics = 1;
    set->topics = topics;
    set->address_part = add_text(draft, person);
    (void)record(f);
}

static void serve_home(struct school *s)
{
    struct rules_fixture *f = s->f;
    subscribe(f, ANNA, ROLE(PUPIL), 0);
    subscribe(f, GUARDIAN, ROLE(GUARDIAN), 1);
    subscribe(f, GUARDIAN, ROLE(GUARDIAN), 0);
    s->subscription_index = f->ledger.last;
    struct school_draft *draft = rules_begin(f, GUARDIAN, ROLE(GUARDIAN), MONDAY);
    Zhurnal__V1__PrintoutRequested *asked =
        DRAFT_ADD(draft, printout_requested, PRINTOUT_REQUESTED);
    asked->pupil = ANNA;
    (void)record(f);
}

/* A year is closed once all its pages are signed off for it. */
static void sign_year_off(struct school *s)
{
    static const uint64_t pages[] = {PAGE, OTHER_PAGE};
    struct school_draft *draft = rules_begin(s->f, HEAD, ROLE(HEAD), MONDAY);
    rules_define_period(
        draft, WHOLE_YEAR, ZHURNAL__V1__PERIOD_KIND__PERIOD_KIND_YEAR, SET_UP_DAY, 20270531);
    for (size_t i = 0; i < 2; i++) {
        Zhurnal__V1__PageSignedOff *signed_off = DRAFT_ADD(draft, page_signed_off, PAGE_SIGNED_OFF);
        signed_off->page = pages[i];
        signed_off->period = WHOLE_YEAR;
        signed_off->seen_index = s->f->ledger.last;
    }
    (void)record(s->f);
}

/* The file that rights_events.json deletes. */
static void store_file(struct rules_fixture *f)
{
    struct school_draft *draft = ledger_begin(&f->ledger, MONDAY);
    Zhurnal__V1__FileStored *stored = DRAFT_ADD(draft, file_stored, FILE_STORED);
    stored->sha256.len = SHA256_SIZE;
    stored->sha256.data = memset(draft_alloc(draft, SHA256_SIZE), 7, SHA256_SIZE);
    stored->size = stored->quota_bytes = 1;
    stored->uploader = TEACHER;
    assert_int_equal(rules_end_as(f, &ledger_node), 0);
}

/* What RequestAnswered and TextsErased name. */
static void ask_and_block(struct school *s)
{
    static Zhurnal__V1__TextCategory notes[] = {ZHURNAL__V1__TEXT_CATEGORY__TEXT_CATEGORY_NOTE};
    struct school_draft *draft = rules_begin(s->f, HEAD, ROLE(HEAD), MONDAY);
    Zhurnal__V1__DataRequested *asked = DRAFT_ADD(draft, data_requested, DATA_REQUESTED);
    asked->person = ANNA;
    asked->request_kind = ZHURNAL__V1__REQUEST_KIND__REQUEST_KIND_ERASE;
    Zhurnal__V1__TextsBlocked *blocked = DRAFT_ADD(draft, texts_blocked, TEXTS_BLOCKED);
    blocked->person = ANNA;
    blocked->n_categories = 1;
    blocked->categories = notes;
    blocked->reason = ZHURNAL__V1__ERASURE_REASON__ERASURE_REASON_WITHDRAWN;
    s->request = record(s->f);
    s->block = rules_event(s->f, 2);
    rules_wait_until(s->f, MONDAY + 4, AT(9, 0));
}

/* What SchoolReopened takes back. */
static void plan_closing(struct rules_fixture *f)
{
    struct school_draft *draft = ledger_begin(&f->ledger, WEDNESDAY);
    Zhurnal__V1__SchoolClosed *closed = DRAFT_ADD(draft, school_closed, SCHOOL_CLOSED);
    closed->reason = draft_text(draft, "Приказ № 41");
    assert_int_equal(rules_end_as(f, &ledger_founder), 0);
}

enum { DEPARTMENT = 79 };

static bool is_of_department(int kind)
{
    return kind == KIND(DEPARTMENT_NAMED) || kind == KIND(DEPARTMENT_WITHDRAWN);
}

/* The fixture's own school has pupils, so it cannot be the department. */
static void found_department(struct rules_fixture *f)
{
    struct school_draft *draft = ledger_begin(&f->ledger, MONDAY);
    Zhurnal__V1__SchoolRegistered *school = DRAFT_ADD(draft, school_registered, SCHOOL_REGISTERED);
    school->school = DEPARTMENT;
    school->name = draft_text(draft, "Управление образования");
    draft->draft.school = 0;
    assert_int_equal(rules_end_as(f, &ledger_founder), 0);
    draft = ledger_begin(&f->ledger, MONDAY);
    (void)DRAFT_ADD(draft, department_named, DEPARTMENT_NAMED);
    draft->draft.school = DEPARTMENT;
    assert_int_equal(rules_end_as(f, &ledger_founder), 0);
}

static void open_school(struct school *s, int kind)
{
    void *state;
    assert_int_equal(rules_set_up(&state), 0);
    *s = (struct school){.f = state};
    rules_wait_until(s->f, MONDAY, AT(9, 0));
    appoint(s->f);
    teach(s);
    control(s);
    write_home(s);
    serve_home(s);
    if (kind == KIND(FILE_DELETED)) {
        store_file(s->f);
    }
    if (kind == KIND(REQUEST_ANSWERED) || kind == KIND(TEXTS_ERASED)) {
        ask_and_block(s);
    }
    if (kind == KIND(SCHOOL_REOPENED)) {
        plan_closing(s->f);
    }
    if (is_of_department(kind)) {
        found_department(s->f);
    }
    if (kind == KIND(YEAR_CLOSED)) {
        sign_year_off(s);
    }
}

static void close_school(struct school *s)
{
    void *state = s->f;
    (void)rules_tear_down(&state);
}

/* ---- recording ---- */

static const struct rules_event *voidable(const struct school *s, size_t column)
{
    switch (column + 1) {
    case ROLE(SUBJECT_TEACHER):
        return &s->homework;
    case ROLE(SUBSTITUTE):
        return &s->substitutes_homework;
    case ROLE(CLASS_TEACHER):
    case ROLE(SECRETARY):
        return &s->excuse;
    default:
        return &s->free_day;
    }
}

/* What no file can say: references to entries, and what depends on who records it. */
static void complete(struct school *s, struct school_draft *draft, size_t column)
{
    Zhurnal__V1__Event *event = draft->events[0];
    bool is_founder = columns[column].certificate == &ledger_founder;
    bool is_family = column + 1 == ROLE(PUPIL) || column + 1 == ROLE(GUARDIAN);
    switch ((int)event->kind_case) {
    case KIND(MESSAGE_SENT):
        event->message_sent->reply_to = is_family ? rules_ref(draft, &s->message) : NULL;
        event->message_sent->class_id = is_family ? 0 : CLASS;
        break;
    case KIND(MESSAGE_READ):
        event->message_read->ref = rules_ref(draft, &s->message);
        break;
    case KIND(ENTRY_CORRECTED):
        event->entry_corrected->ref = rules_ref(draft, voidable(s, column));
        break;
    case KIND(ENTRY_VOIDED):
        event->entry_voided->ref = rules_ref(draft, voidable(s, column));
        break;
    case KIND(REQUEST_ANSWERED):
        event->request_answered->request = rules_ref(draft, &s->request);
        break;
    case KIND(TEXTS_ERASED):
        event->texts_erased->blocked = rules_ref(draft, &s->block);
        break;
    case KIND(ADDRESS_RESTED):
        event->address_rested->subscription_index = s->subscription_index;
        break;
    case KIND(PAGE_SIGNED_OFF):
        event->page_signed_off->seen_index = s->f->ledger.last;
        break;
    case KIND(ROLE_GRANTED):
        event->role_granted->role = is_founder ? ROLE(HEAD) : ROLE(DEPUTY);
        break;
    case KIND(ROLE_REVOKED):
        event->role_revoked->role = is_founder ? ROLE(HEAD) : ROLE(DEPUTY);
        event->role_revoked->person = is_founder ? HEAD : DEPUTY;
        break;
    case KIND(CREDENTIAL_SET):
        event->credential_set->login_hmac.data[0] = (uint8_t)column; /* Each has another login. */
        event->credential_set->person = columns[column].person;
        break;
    default:
        break;
    }
}

static enum rule record_as(
    struct school *s, Zhurnal__V1__Event *event, size_t column, uint64_t person)
{
    const struct event_row *row = event_table_find((uint32_t)event->kind_case);
    struct school_draft *draft = ledger_begin(&s->f->ledger, MONDAY);
    if (column < ROLES) {
        draft_set_actor(draft, person, (Zhurnal__V1__Role)(column + 1));
    }
    (void)add_text(draft, ANNA);
    draft->draft.school = (row->flags & EVENT_IS_OF_CLUSTER) != 0 ? 0 : LEDGER_SCHOOL;
    if (is_of_department(row->kind) && columns[column].certificate == &ledger_founder) {
        draft->draft.school = DEPARTMENT;
    }
    draft->events[draft->draft.n_events++] = event;
    event->day = MONDAY;
    complete(s, draft, column);
    return rules_end_as(s->f, columns[column].certificate);
}

static void assert_denied(struct school *s, const Zhurnal__V1__Event *event, size_t column)
{
    if (verdict_grpc_code(&s->f->verdict) != GRPC_PERMISSION_DENIED) {
        fail_msg("%s by %s is not denied, but: %s", event_table_name((uint32_t)event->kind_case),
            columns[column].name, s->f->sentence);
    }
}

/* Refused entries change nothing, so one school does for all of them. */
static void refuse_others(Zhurnal__V1__Event *event, const struct line *line)
{
    struct school s;
    open_school(&s, (int)event->kind_case);
    for (size_t c = 0; c < COLUMNS; c++) {
        if (!line->may[c]) {
            (void)record_as(&s, event, c, columns[c].person);
            assert_denied(&s, event, c);
        } else if (c < ROLES) {
            assert_int_equal(record_as(&s, event, c, STRANGER), RULE_ROLE_NOT_HELD);
        }
    }
    close_school(&s);
}

/* A fact whose `derive` forgets the id or derive_add() is stored nowhere. A printout leaves a fact
 * only if somebody asked for it. */
static void assert_stored(struct rules_fixture *f, uint32_t kind)
{
    bool is_expected = (event_table_find(kind)->flags & EVENT_LEAVES_NO_FACT) == 0 &&
        kind != KIND(PRINTOUT_ISSUED);
    struct txn txn;
    struct verdicts_draft draft;
    txn_begin_read(&txn, &f->journal.views.env);
    bool is_stored = verdicts_get_draft(&txn, f->journal.verdicts, f->ledger.last, &draft) &&
        draft.places.size > 0;
    txn_abort(&txn);
    if (is_expected && !is_stored) {
        fail_msg("%s was accepted and left no fact: its .derive must fill the ids that its "
                 ".stored_in reads, and call derive_add()",
            event_table_name(kind));
    }
}

static void accept_from(Zhurnal__V1__Event *event, size_t column)
{
    struct school s;
    open_school(&s, (int)event->kind_case);
    if (record_as(&s, event, column, columns[column].person) != 0) {
        fail_msg("%s is refused: %s", columns[column].name, s.f->sentence);
    }
    assert_stored(s.f, (uint32_t)event->kind_case);
    close_school(&s);
}

/* R29, R31, R42 */
static void every_role_records_what_it_may_and_nothing_else(void **state)
{
    (void)state;
    for (size_t i = 0; i < event_count; i++) {
        const struct line *line = find_line((uint32_t)events[i]->kind_case);
        refuse_others(events[i], line);
        for (size_t c = 0; c < COLUMNS; c++) {
            if (line->may[c]) {
                accept_from(events[i], c);
            }
        }
    }
}

static void the_matrix_has_every_event_once(void **state)
{
    (void)state;
    for (size_t k = 0; k < events_count; k++) {
        const struct event_row *row = events_table[k];
        size_t samples = 0;
        for (size_t i = 0; i < event_count; i++) {
            samples += events[i]->kind_case == row->kind;
        }
        if (samples != 1) {
            fail_msg("tests/journal/rights_events.json needs one valid %s, and has %zu",
                event_table_name(row->kind), samples);
        }
        (void)find_line(row->kind);
    }
    assert_int_equal(line_count, events_count);
    assert_int_equal(event_count, events_count);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(the_matrix_has_every_event_once),
        cmocka_unit_test(every_role_records_what_it_may_and_nothing_else),
    };
    return cmocka_run_group_tests_name("journal/rights", tests, read_events, forget_events);
}
