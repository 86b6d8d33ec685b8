#include "tests/lib/event_examples.h"

#include "proto/codec/json.h"
#include "proto/short_names.h"
#include "tests/lib/photos_fixture.h"
#include "tests/lib/test.h"

#include <string.h>

const struct example_author example_authors[EXAMPLE_AUTHORS] = {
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

/* ---- the events ---- */

static struct arena event_arena;
Zhurnal__V1__Event *examples[EXAMPLES_MAX];
size_t example_count;

int examples_read(void **state)
{
    (void)state;
    struct error err = {0};
    ProtobufCMessage *message;
    struct json_source source = {.file = fopen("tests/journal/rights_events.json", "r")};
    assert_non_null(source.file);
    arena_init(&event_arena, 1 << 20);
    int status;
    while ((status = json_decode_next(&zhurnal__v1__event__descriptor, &source, &event_arena,
                &message, &err)) == STATUS_OK) {
        assert_true(example_count < EXAMPLES_MAX);
        examples[example_count++] = (Zhurnal__V1__Event *)message;
    }
    if (status != STATUS_NOT_FOUND) {
        fail_msg("%s", err.text);
    }
    (void)fclose(source.file);
    return 0;
}

int examples_forget(void **state)
{
    (void)state;
    arena_reset(&event_arena);
    return 0;
}

/* ---- the school ---- */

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

static void teach(struct example_school *s)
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

static void control(struct example_school *s)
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

static void write_home(struct example_school *s)
{
    static uint64_t staff[] = {DEPUTY, TEACHER, OTHER_TEACHER, CLASS_TEACHER, SECRETARY};
    struct school_draft *draft = rules_begin(s->f, HEAD, ROLE(HEAD), MONDAY);
    Zhurnal__V1__MessageSent *sent = DRAFT_ADD(draft, message_sent, MESSAGE_SENT);
    sent->class_id = CLASS;
    sent->for_pupils = true;
    sent->n_staff = sizeof staff / sizeof *staff;
    sent->staff = staff;
    sent->text_part = add_text(draft, HEAD);
    s->message = record(s->f);
    draft = rules_begin(s->f, CLASS_TEACHER, ROLE(CLASS_TEACHER), MONDAY);
    rules_excuse(draft, ANNA, MONDAY, MONDAY);
    s->excuse = record(s->f);
}

/* What MessageWithdrawn, ReminderSent and ChoiceMade name. Those who may not write name a refused
 * entry. */
static void write_in_each_role(struct example_school *s, bool asks)
{
    Zhurnal__V1__Choice choice = ZHURNAL__V1__CHOICE__INIT;
    Zhurnal__V1__Choice *choices[] = {&choice};
    choice.text_part = choice.places = 1;
    for (size_t column = 0; column < EXAMPLE_AUTHORS; column++) {
        Zhurnal__V1__MessageSent sent = ZHURNAL__V1__MESSAGE_SENT__INIT;
        Zhurnal__V1__Event event = ZHURNAL__V1__EVENT__INIT;
        sent.text_part = 1;
        sent.choices = choices;
        sent.n_choices = asks;
        sent.answer_by_day = asks ? MONDAY + 7 : 0;
        event.kind_case = KIND(MESSAGE_SENT);
        event.message_sent = &sent;
        (void)examples_draft(s, &event, column, example_authors[column].person);
        (void)rules_end(s->f);
        s->own_messages[column] = rules_event(s->f, 1);
    }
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

static void serve_home(struct example_school *s, int kind)
{
    struct rules_fixture *f = s->f;
    for (int role = ROLE(HEAD); kind == KIND(SUBSCRIPTION_ENDED) && role <= ROLE(SECRETARY);
         role++) {
        subscribe(f, example_authors[role - 1].person, role, 0);
    }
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
static void sign_year_off(struct example_school *s)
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
static void ask_and_block(struct example_school *s)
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

void examples_open_school(struct example_school *s, int kind)
{
    examples_open_school_at(s, kind, JOURNAL_LEVEL_MAX);
}

void examples_open_school_at(struct example_school *s, int kind, uint32_t level)
{
    void *state;
    assert_int_equal(rules_set_up_at(&state, level), 0);
    *s = (struct example_school){.f = state};
    rules_wait_until(s->f, MONDAY, AT(9, 0));
    appoint(s->f);
    teach(s);
    control(s);
    write_home(s);
    serve_home(s, kind);
    if (kind == KIND(MESSAGE_WITHDRAWN) || kind == KIND(REMINDER_SENT) ||
        kind == KIND(CHOICE_MADE)) {
        write_in_each_role(s, kind == KIND(CHOICE_MADE));
    }
    if (kind == KIND(HOMEWORK_HANDED_IN)) {
        photos_prepare(s->f);
    }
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

void examples_close_school(struct example_school *s)
{
    void *state = s->f;
    (void)rules_tear_down(&state);
}

/* ---- recording ---- */

static const struct rules_event *voidable(const struct example_school *s, size_t column)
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
static void complete(struct example_school *s, struct school_draft *draft, size_t column)
{
    Zhurnal__V1__Event *event = draft->events[0];
    bool is_founder = example_authors[column].certificate == &ledger_founder;
    bool is_family = column + 1 == ROLE(PUPIL) || column + 1 == ROLE(GUARDIAN);
    switch ((int)event->kind_case) {
    case KIND(MESSAGE_SENT):
        event->message_sent->reply_to = is_family ? rules_ref(draft, &s->message) : NULL;
        event->message_sent->class_id = is_family ? 0 : CLASS;
        break;
    case KIND(MESSAGE_READ):
        event->message_read->ref = rules_ref(draft, &s->message);
        break;
    case KIND(MESSAGE_WITHDRAWN):
        event->message_withdrawn->ref = rules_ref(draft, &s->own_messages[column]);
        break;
    case KIND(REMINDER_SENT):
        event->reminder_sent->ref = rules_ref(draft, &s->own_messages[column]);
        break;
    case KIND(CHOICE_MADE): /* A family answers the head, who has the first column. */
        event->choice_made->ref = rules_ref(draft, &s->own_messages[is_family ? 0 : column]);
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
        event->credential_set->person = example_authors[column].person;
        break;
    default:
        break;
    }
}

struct school_draft *examples_draft(
    struct example_school *s, Zhurnal__V1__Event *event, size_t column, uint64_t person)
{
    const struct event_row *row = event_table_find((uint32_t)event->kind_case);
    struct school_draft *draft = ledger_begin(&s->f->ledger, MONDAY);
    if (column < EXAMPLE_ROLES) {
        draft_set_actor(draft, person, (Zhurnal__V1__Role)(column + 1));
    }
    (void)add_text(draft, ANNA);
    draft->draft.school = (row->flags & EVENT_IS_OF_CLUSTER) != 0 ? 0 : LEDGER_SCHOOL;
    if (is_of_department(row->kind) && example_authors[column].certificate == &ledger_founder) {
        draft->draft.school = DEPARTMENT;
    }
    draft->events[draft->draft.n_events++] = event;
    event->day = MONDAY;
    complete(s, draft, column);
    return draft;
}
