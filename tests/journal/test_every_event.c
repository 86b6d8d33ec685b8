/* The promises that hold for every event and every read call. The tests walk both tables, so they
 * cover a new row by themselves, and a failure says which field of which row is wrong. */
#include "journal/erasure/coverage.h"
#include "journal/model/recorded.h"
#include "journal/reads/list_reads.h"
#include "journal/reads/read_objects.h"
#include "proto/codec/encode.h"
#include "proto/codec/values.h"
#include "proto/short_names.h"
#include "tests/lib/environment.h"
#include "tests/lib/planted.h"
#include "tests/lib/story.h"
#include "tests/lib/test.h"
#include "tests/lib/views_fixture.h"

#include <glob.h>
#include <stdio.h>

#define CATEGORY(name) ZHURNAL__V1__TEXT_CATEGORY__TEXT_CATEGORY_##name

enum { TWIN = 60 };

/* What a walk has met, so that none passes because it has met nothing. */
static unsigned met;

static void walk(void (*each)(struct planted *p), unsigned least_met)
{
    met = 0;
    assert_true(planted_each(each) >= events_count);
    assert_int_equal(planted_faults, 0);
    assert_in_range(met, least_met, UINT32_MAX);
}

/* READ_CALLS for a stream. */
static size_t number_of(const struct read_call *call)
{
    size_t i = 0;
    while (i < READ_CALLS && read_calls[i].request != call->request) {
        i++;
    }
    return i;
}

/* Each of the names stands between spaces. */
static bool is_among(const char *name, const char *names)
{
    char spaced[128];
    (void)snprintf(spaced, sizeof spaced, " %s ", name);
    return strstr(names, spaced) != NULL;
}

static bool is_history(const struct read_call *call)
{
    return call->reading == reads_get_history;
}

static struct bytes encoded(const struct answered *answered)
{
    struct bytes bytes;
    assert_true(encode_message(answered->reply, answered->arena, &bytes));
    return bytes;
}

static bool shows(const struct answered *answered, const char *text)
{
    const struct bytes bytes = encoded(answered);
    return bytes.size > 0 && memmem(bytes.data, bytes.size, text, strlen(text)) != NULL;
}

static bool has_reports(void)
{
    return from_environment("ZHURNAL_WALK_REPORTS", 1) != 0;
}

static void ask(struct planted *p, uint64_t actor, bool (*is_asked)(const struct read_call *),
    void (*check)(void *arg, const struct answered *answered))
{
    struct every_request every = planted_requests(p, actor);
    every.is_asked = is_asked;
    every.with_reports = p->personal_texts > 0 && has_reports();
    every.check = check;
    every_request_ask(&every);
}

/* ---- the export about her ---- */

static void count_personal(
    void *count, ProtobufCMessage *message, const ProtobufCFieldDescriptor *field, void *place)
{
    (void)message;
    *(unsigned *)count +=
        field->type == PROTOBUF_C_TYPE_STRING && strstr(*(char **)place, PLANTED_PERSONAL) != NULL;
}

/* The export leaves out secrets, and the reasons that may speak of a second person. */
static bool is_exported(const struct event_row *row)
{
    return (row->flags & EVENT_HAS_SECRET_PARTS) == 0 && row->kind != KIND(PERSONS_MERGED) &&
        row->kind != KIND(GUARDIAN_LINKED) && row->kind != KIND(GUARDIAN_UNLINKED);
}

static void check_export(struct planted *p)
{
    Zhurnal__V1__ExportPersonRequest request = ZHURNAL__V1__EXPORT_PERSON_REQUEST__INIT;
    unsigned count = 0;
    request.person = p->pupil;
    request.guardian = p->pupil == ANNA && (p->row->by & BY_GUARDIAN) != 0 ? GUARDIAN : 0;
    request.after_index = p->entries[p->count - 1] - 1;
    const Zhurnal__V1__ExportPersonResponse *export = views_read_as(
        p->school.f, HEAD, 0, VIEWS_CALL(export_person, reads_export_person), &request);
    for (size_t i = 0; i < export->n_items; i++) {
        if (export->items[i]->section != 0) { /* The file has only the items of its sections. */
            every_value(&export->items[i]->base, count_personal, &count);
        }
    }
    if (count < p->personal_texts) {
        planted_fault(
            p, "her export lacks a text of version %zu: see journal/person/", p->ref_count);
    }
}

/* ---- erasure ---- */

static void erase_pupil(struct planted *p)
{
    static Zhurnal__V1__TextCategory all[] = {CATEGORY(NAME), CATEGORY(CONTACT), CATEGORY(NOTE)};
    struct rules_fixture *f = p->school.f;
    for (uint64_t class_id = CLASS; class_id <= OTHER_CLASS; class_id++) {
        struct school_draft *draft = rules_begin(f, HEAD, ROLE(HEAD), TUESDAY);
        Zhurnal__V1__PupilLeft *left = DRAFT_ADD(draft, pupil_left, PUPIL_LEFT);
        left->pupil = p->pupil;
        left->class_id = class_id;
        (void)rules_end(f); /* She is in one of them, unless she has left already. */
    }
    struct school_draft *draft = rules_begin(f, HEAD, ROLE(HEAD), MONDAY);
    Zhurnal__V1__TextsBlocked *blocked = DRAFT_ADD(draft, texts_blocked, TEXTS_BLOCKED);
    blocked->person = p->pupil;
    blocked->n_categories = sizeof all / sizeof *all;
    blocked->categories = all;
    blocked->reason = ZHURNAL__V1__ERASURE_REASON__ERASURE_REASON_UNLAWFUL;
    assert_int_equal(rules_end_at(f, 20261201, AT(9, 0)), 0);
    const struct rules_event block = rules_event(f, 1);
    draft = rules_begin(f, HEAD, ROLE(HEAD), MONDAY);
    Zhurnal__V1__TextsErased *act = DRAFT_ADD(draft, texts_erased, TEXTS_ERASED);
    act->blocked = rules_ref(draft, &block);
    act->act_number = draft_text(draft, "1");
    assert_int_equal(rules_end_at(f, 20261205, AT(9, 0)), 0);
}

/* The scrub of the log, of backups and of Replay asks the same question. */
static void check_log(struct planted *p, uint64_t index)
{
    struct txn txn;
    struct log_reader log;
    struct record record;
    struct coverage_parts parts;
    size_t count = 0;
    txn_begin_read(&txn, &p->school.f->journal.views.env);
    log_reader_open(&log, &p->school.f->ledger.log);
    assert_true(log_read(&log, index, &record));
    const struct bytes *sealed = entry_sealed(record.payload, &p->arena, &count);
    assert_int_equal(
        coverage_of_record(&txn, &p->school.f->journal, &record, &p->arena, &parts), STATUS_OK);
    for (size_t part = 1; part <= count; part++) {
        const bool is_personal = bytes_equal(
            entry_text(sealed[part - 1]), bytes_of(PLANTED_PERSONAL, strlen(PLANTED_PERSONAL)));
        met += is_personal;
        /* What refers to another event may be about her by that one. */
        if (coverage_of_part(&parts, part) == COVERAGE_ERASED
                ? !is_personal && p->row->refers_to == NULL
                : is_personal) {
            planted_fault(p, "the erasure of the pupil %s: correct .texts in its row",
                is_personal ? "leaves her text in the log" : "takes a text of others");
        }
    }
    assert_int_equal(log_reader_close(&log), STATUS_OK);
    txn_abort(&txn);
}

static void check_erased(void *p, const struct answered *answered)
{
    if (shows(answered, PLANTED_PERSONAL)) {
        planted_fault(p, "%s shows an erased text", answered->call->name);
    }
}

static void try_erasure(struct planted *p)
{
    for (unsigned step = 0; step < PLANTED_STEPS; step++) {
        if (planted_take_step(p, step) && p->personal_texts > 0 && is_exported(p->row)) {
            check_export(p);
        }
    }
    erase_pupil(p);
    for (size_t i = 0; i < p->count; i++) {
        check_log(p, p->entries[i]);
    }
    ask(p, 0, NULL, check_erased);
    /* Blocks are those of now, also for a reader of the past. */
    struct every_request past = planted_requests(p, 0);
    past.check = check_erased;
    for (size_t i = 0; i < p->count; i++) {
        past.as_of = p->entries[i];
        every_request_ask(&past);
    }
}

static void a_planted_text_is_in_her_export_and_gone_after_erasure(void **state)
{
    (void)state;
    walk(try_erasure, 100);
}

/* ---- voids and corrections ---- */

/* The text of each step. */
static const char *const versions[PLANTED_STEPS] = {"Первое", "Второе", "Третье"};

static bool shows_no_history(const struct read_call *call)
{
    static const char with_history[] = " "
#define HISTORY(service, Method) #Method " "
#include "journal/reads/calls.def"
        ;
    return !is_among(call->name, with_history);
}

static void check_old_texts(void *arg, const struct answered *answered)
{
    const struct planted *p = arg;
    const char *name = answered->call->name;
    if (answered->call->request == &zhurnal__v1__run_report_request__descriptor) {
        name = ((const Zhurnal__V1__RunReportRequest *)(const void *)answered->request)->name;
    }
    /* These reports are registers, from which nothing may vanish. */
    if (is_among(name, " corrections access documents ")) {
        return;
    }
    for (size_t step = 0; versions[step] != p->text; step++) {
        if (shows(answered, versions[step])) {
            planted_fault(p, "%s shows a text that was %s: read only the facts in force", name,
                p->text == versions[PLANTED_VOID] ? "voided" : "corrected");
        }
    }
}

static bool has_first_text;

static void find_first_text(void *p, const struct answered *answered)
{
    (void)p;
    has_first_text |= shows(answered, versions[PLANTED_RECORD]);
}

static void count_first_text(void *p, const struct answered *answered)
{
    (void)p;
    met += shows(answered, versions[PLANTED_RECORD]);
}

static void try_old_texts(struct planted *p)
{
    const uint64_t readers[] = {0, HEAD, TEACHER, GUARDIAN};
    p->text = versions[PLANTED_RECORD];
    has_first_text = false;
    if (planted_take_step(p, PLANTED_RECORD)) {
        ask(p, 0, is_history, find_first_text);
    }
    if (!has_first_text) { /* The event has no text. */
        return;
    }
    const uint64_t recorded = p->entries[p->count - 1];
    for (unsigned step = PLANTED_CORRECT; step < PLANTED_STEPS; step++) {
        p->text = versions[step];
        if (!planted_take_step(p, step)) {
            continue;
        }
        for (size_t i = 0; i < sizeof readers / sizeof *readers; i++) {
            struct every_request every = planted_requests(p, readers[i]);
            every.is_asked = shows_no_history;
            every.with_reports = readers[i] == 0 && has_reports();
            every.check = check_old_texts;
            every_request_ask(&every);
        }
        struct every_request past = planted_requests(p, 0);
        past.as_of = recorded;
        past.is_asked = shows_no_history;
        past.check = count_first_text;
        every_request_ask(&past);
    }
}

static void an_old_text_is_only_in_the_past_and_in_history(void **state)
{
    (void)state;
    walk(try_old_texts, 100);
}

/* ---- strangers ---- */

static bool is_for_persons(const struct read_call *call)
{
    return strcmp(call->callers, "front_ends") != 0;
}

/* The staff reads all timetables, where a pupil's own page has her name. */
static void check_teacher(void *arg, const struct answered *answered)
{
    const struct planted *p = arg;
    const bool is_name =
        p->row->texts == TEXTS_OF_NAME && answered->call->reading == reads_get_timetable;
    if (!is_name && shows(answered, PLANTED_PERSONAL)) {
        planted_fault(p, "%s shows her text to another teacher", answered->call->name);
    }
}

/* Her own teacher reads the roster. So a call that asks only for that right refuses all other
 * strangers, and still tells too much. */
static void check_own_teacher(void *p, const struct answered *answered)
{
    if (shows(answered, PLANTED_PERSONAL)) {
        planted_fault(p, "%s shows her private text to her teacher: ask read_rights_to_private()",
            answered->call->name);
    }
}

static bool is_private(const struct event_row *row)
{
    struct fact fact;
    fact_clear(&fact);
    fact.kind = row->kind;
    return row->scope != NULL && row->scope(&fact).is_private;
}

static void check_family(void *p, const struct answered *answered)
{
    if (shows(answered, PLANTED_PERSONAL) || shows(answered, PLANTED_REASON)) {
        planted_fault(p, "%s shows %s to another family", answered->call->name,
            shows(answered, PLANTED_PERSONAL) ? "her text" : "the staff's reason");
    }
}

static void count_shown(void *p, const struct answered *answered)
{
    (void)p;
    met += shows(answered, PLANTED_PERSONAL);
}

static void try_strangers(struct planted *p)
{
    for (unsigned step = 0; step < PLANTED_STEPS; step++) {
        if (planted_take_step(p, step)) {
            ask(p, FAR_TEACHER, is_for_persons, check_teacher);
            if (p->is_on_own_page) {
                ask(p, NEAR_TEACHER, is_for_persons, check_teacher);
            }
            if (is_private(p->row)) {
                ask(p, TEACHER, is_for_persons, check_own_teacher);
            }
            ask(p, VERA, is_for_persons, check_family);
            ask(p, VERAS_MOTHER, is_for_persons, check_family);
        }
    }
    ask(p, 0, is_history, count_shown);
}

static void a_stranger_sees_it_in_no_answer_and_no_version(void **state)
{
    (void)state;
    walk(try_strangers, 100);
}

/* ---- rights in the past ---- */

static void count_answer(void *count, const struct answered *answered)
{
    (void)answered;
    (*(unsigned *)count)++;
}

static unsigned count_answers(struct rules_fixture *f, uint64_t actor, uint64_t as_of)
{
    unsigned count = 0;
    every_request_ask(&(struct every_request){.f = f,
        .actor = actor,
        .as_of = as_of,
        .persons = {ANNA},
        .pages = {PAGE},
        .classes = {CLASS},
        .check = count_answer,
        .arg = &count});
    return count;
}

static void a_reader_of_the_past_has_the_rights_of_today(void **state)
{
    struct rules_fixture *f = *state;
    const uint64_t before = f->ledger.last;
    rules_wait_until(f, MONDAY, AT(9, 0));
    STORY(f, HEAD, MONDAY, "{'person_registered': {'person': %d}}", TWIN);
    const unsigned of_stranger = count_answers(f, TWIN, before);
    const struct rules_event granted = STORY(f, HEAD, MONDAY,
        "{'role_granted': {'person': %d, 'role': 'ROLE_DEPUTY', 'from_day': %d}}", TWIN, MONDAY);
    const uint64_t meanwhile = f->ledger.last;
    assert_int_equal(count_answers(f, TWIN, before), count_answers(f, DEPUTY, before));
    assert_true(count_answers(f, TWIN, meanwhile) > of_stranger);
    assert_int_equal(story_void(f, HEAD, MONDAY, granted), 0);
    assert_int_equal(count_answers(f, TWIN, meanwhile), of_stranger);
}

/* ---- limited certificates ---- */

static bool is_open_to_limited(const struct read_call *call)
{
    static const char open[] = " "
#define LIMITED(service, Method) #Method " "
#include "journal/reads/calls.def"
        ;
    return is_among(call->name, open);
}

static void ask_limited(struct planted *p, uint64_t actor, Zhurnal__V1__Role role,
    void (*check)(void *arg, const struct answered *answered))
{
    struct every_request every = planted_requests(p, actor);
    every.caller_roles = 1U << role;
    every.is_asked = is_open_to_limited;
    every.with_reports = role == ROLE(GUARDIAN); /* They are refused, and so take no time. */
    every.check = check;
    every_request_ask(&every);
}

static void check_guardian(void *p, const struct answered *answered)
{
    const Zhurnal__V1__GetAccessResponse *access = (const void *)answered->reply;
    check_family(p, answered);
    for (size_t i = 0; answered->call->reading == reads_get_access && i < access->n_grants; i++) {
        assert_int_equal(access->grants[i]->role, ROLE(GUARDIAN));
        met++;
    }
    if (answered->call->request == &zhurnal__v1__run_report_request__descriptor) {
        planted_fault(p, "a key for guardians gets a report");
    }
}

static void check_no_history(void *p, const struct answered *answered)
{
    if (is_history(answered->call)) {
        planted_fault(p, "GetHistory shows it to a limited certificate");
    }
}

/* The requests name no role. The head and her teachers are also parents of VERA, and the deputy is
 * no parent at all. */
static void try_limits(struct planted *p)
{
    static const uint64_t staff[] = {DEPUTY, HEAD, TEACHER, CLASS_TEACHER};
    struct school_draft *draft = rules_begin(p->school.f, HEAD, ROLE(HEAD), MONDAY);
    for (size_t i = 1; i < sizeof staff / sizeof *staff; i++) {
        Zhurnal__V1__GuardianLinked *linked = DRAFT_ADD(draft, guardian_linked, GUARDIAN_LINKED);
        linked->guardian = staff[i];
        linked->pupil = VERA;
        linked->guardian_kind = ZHURNAL__V1__GUARDIAN_KIND__GUARDIAN_KIND_PARENT;
    }
    assert_int_equal(rules_end(p->school.f), 0);
    if (!planted_take_step(p, PLANTED_RECORD)) {
        return;
    }
    for (size_t i = 0; i < sizeof staff / sizeof *staff; i++) {
        ask_limited(p, staff[i], ROLE(GUARDIAN), check_guardian);
    }
    if ((p->row->flags & EVENT_IS_OF_ACCOUNT) != 0) {
        ask_limited(p, HEAD, ROLE(HEAD), check_no_history);
        ask_limited(p, GUARDIAN, ROLE(GUARDIAN), check_no_history);
    }
}

static void a_limited_certificate_reads_only_in_its_roles(void **state)
{
    (void)state;
    walk(try_limits, 100);
}

/* ---- merges ---- */

struct merged {
    struct planted *p;
    uint64_t dropped;
    const struct answered *answered;
};

/* Of recorded_each(), which gives the facts as rules and readers see them. */
static bool check_fact(void *arg, uint32_t k, const struct fact *fact)
{
    const struct merged *m = arg;
    (void)k;
    for (size_t at = offsetof(struct fact, ids); at < sizeof *fact; at += sizeof(uint64_t)) {
        const uint64_t id = *(const uint64_t *)(const void *)((const char *)fact + at);
        met += id == TWIN;
        /* fact.h says why this one stays. test_closed_conversations.c merges such a child. */
        const bool is_child =
            fact->kind == KIND(MESSAGE_SENT) && at == offsetof(struct fact, message.about);
        if (id == m->dropped && event_table_tie(fact) != PERSONS_UNMERGED && !is_child) {
            planted_fault(m->p, "its fact keeps a dropped id: add PERSON_AT() to .persons");
        }
    }
    return true;
}

/* A dropped id keeps its name, and the journal goes on saying who wrote something, who was merged,
 * and whose texts were blocked. */
static bool may_name_dropped(const ProtobufCMessage *message, const ProtobufCFieldDescriptor *field)
{
    static const char *const places[] = {"PersonsMerged.dropped", "PersonsMerged.person",
        "MergedPerson.person", "Person.person", "PersonRecords.person", "PersonRegistered.person",
        "PersonUpdated.person", "TextsBlocked.person"};
    char place[128];
    (void)snprintf(place, sizeof place, "%s.%s", message->descriptor->short_name, field->name);
    bool may = strcmp(field->name, "author") == 0;
    for (size_t i = 0; i < sizeof places / sizeof *places; i++) {
        may |= strcmp(place, places[i]) == 0;
    }
    return may;
}

static void check_id(
    void *arg, ProtobufCMessage *message, const ProtobufCFieldDescriptor *field, void *place)
{
    const struct merged *m = arg;
    if (field->type == PROTOBUF_C_TYPE_FIXED64 && *(uint64_t *)place == m->dropped &&
        !may_name_dropped(message, field)) {
        planted_fault(m->p, "%s has a dropped id in %s.%s", m->answered->call->name,
            message->descriptor->short_name, field->name);
    }
}

static void check_merged(void *arg, const struct answered *answered)
{
    struct merged *m = arg;
    m->answered = answered;
    every_value(answered->reply, check_id, m);
    if (answered->call->reading == reads_get_school) { /* It is asked once. */
        struct source source;
        source_init(&source, answered->reader, LEDGER_SCHOOL, 0, answered->arena);
        assert_true(recorded_each(&source, m->p->entries[m->p->count - 1], check_fact, m));
    }
}

static void drop(struct planted *p, uint64_t dropped)
{
    if (!planted_take_step(p, PLANTED_RECORD)) {
        return;
    }
    struct school_draft *draft = rules_begin(p->school.f, HEAD, ROLE(HEAD), MONDAY);
    Zhurnal__V1__PersonRegistered *twin = DRAFT_ADD(draft, person_registered, PERSON_REGISTERED);
    twin->person = TWIN;
    Zhurnal__V1__PersonsMerged *merge = DRAFT_ADD(draft, persons_merged, PERSONS_MERGED);
    merge->person = TWIN;
    merge->dropped = dropped;
    const enum rule rule = rules_end(p->school.f);
    if (rule != 0) {
        assert_int_equal(rule, RULE_PAGE_LOCKED);
        return;
    }
    struct merged merged = {.p = p, .dropped = dropped};
    struct every_request every = planted_requests(p, 0);
    every.persons[dropped == GUARDIAN ? 3 : 0] = TWIN;
    every.check = check_merged;
    every.arg = &merged;
    every_request_ask(&every);
}

static void drop_pupil(struct planted *p)
{
    drop(p, p->pupil);
}

static void drop_guardian(struct planted *p)
{
    drop(p, GUARDIAN);
}

static void no_dropped_id_remains_after_a_merge(void **state)
{
    (void)state;
    walk(drop_pupil, 20);
    walk(drop_guardian, 1);
}

/* ---- the record of reads ---- */

static bool answers_of_call[READ_CALLS + 1];

static void find_pupils(
    void *found, ProtobufCMessage *message, const ProtobufCFieldDescriptor *field, void *place)
{
    const uint64_t id = field->type == PROTOBUF_C_TYPE_FIXED64 ? *(uint64_t *)place : 0;
    (void)message;
    *(unsigned *)found |= id >= ANNA && id <= VERA ? 1U << (id - ANNA) : 0;
}

/* Whether «Кто читал» of this person lists this answer. */
static bool is_listed(const struct answered *answered, uint64_t person)
{
    struct read_objects named;
    const struct read_objects *objects = read_objects_of_answer(
        answered->reader, answered->request, answered->reply, answered->arena);
    Zhurnal__V1__ListReadsRequest request = ZHURNAL__V1__LIST_READS_REQUEST__INIT;
    Zhurnal__Peer__V1__ScanReadsRequest filter = ZHURNAL__PEER__V1__SCAN_READS_REQUEST__INIT;
    struct journal_reader auditor = *answered->reader;
    struct error err;
    bool is_found = false;
    auditor.caller = &ledger_auditor;
    request.school = LEDGER_SCHOOL;
    request.pupil = person;
    assert_int_equal(list_reads_filter(&auditor, &request, answered->arena, &filter, &err), 0);
    read_objects_of_request(answered->request, &named);
    for (objects = objects != NULL ? objects : &named; objects != NULL; objects = objects->next) {
        for (size_t i = 0; i < objects->count * filter.n_objects; i++) {
            const struct read_object *object = &objects->at[i / filter.n_objects];
            const Zhurnal__Peer__V1__ScannedObject *wanted = filter.objects[i % filter.n_objects];
            is_found |= wanted->kind == object->kind && wanted->id == object->id;
        }
    }
    return is_found;
}

/* The texts about adults. Each timetable shows the names of the staff, so these get no line. */
static const struct adult {
    uint64_t person;
    const char *name, *phone, *birth_date;
} adults[] = {
    {GUARDIAN, "Опекунова", "+7 900 000-00-31", "1981-03-31"},
    {VERAS_MOTHER, "Верина", "+7 900 000-00-32", "1982-03-30"},
    {TEACHER, NULL, "+7 900 000-00-21", "1971-03-21"},
};

static void plant_adult(struct rules_fixture *f, const struct adult *adult)
{
    const Zhurnal__V1__Basis basis = ZHURNAL__V1__BASIS__BASIS_SERVICE;
    struct school_draft *draft = rules_begin(f, HEAD, ROLE(HEAD), MONDAY);
    Zhurnal__V1__PersonUpdated *updated = DRAFT_ADD(draft, person_updated, PERSON_UPDATED);
    updated->person = adult->person;
    updated->phone_part = draft_part(draft, adult->person, basis, adult->phone);
    updated->birth_date_part = draft_part(draft, adult->person, basis, adult->birth_date);
    if (adult->name != NULL) {
        updated->surname_part = draft_part(draft, adult->person, basis, adult->name);
        updated->given_name_part = draft_part(draft, adult->person, basis, adult->name);
    }
    assert_int_equal(rules_end(f), 0);
}

static void check_adults(const struct planted *p, const struct answered *answered)
{
    for (size_t i = 0; i < sizeof adults / sizeof *adults; i++) {
        const struct adult *adult = &adults[i];
        if (!shows(answered, adult->phone) && !shows(answered, adult->birth_date) &&
            (adult->name == NULL || !shows(answered, adult->name))) {
            continue;
        }
        met++;
        if (!is_listed(answered, adult->person)) {
            planted_fault(p, "%s gives out a text about the adult %d unrecorded",
                answered->call->name, (int)adult->person);
        }
    }
}

static void check_record(void *arg, const struct answered *answered)
{
    const struct planted *p = arg;
    unsigned pupils = shows(answered, PLANTED_PERSONAL) ? 1U << (p->pupil - ANNA) : 0;
    /* Reports have names and no ids. ANNA has the surname of her mother. */
    pupils |= shows(answered, "Бакаев") ? 1U << (BORIS - ANNA) : 0;
    every_value(answered->reply, find_pupils, &pupils);
    answers_of_call[number_of(answered->call)] = true;
    check_adults(p, answered);
    for (uint64_t pupil = ANNA; pupil <= VERA; pupil++) {
        if ((pupils >> (pupil - ANNA) & 1) == 0) {
            continue;
        }
        met++;
        if (!is_listed(answered, pupil)) {
            planted_fault(p, "%s gives out a pupil unrecorded: correct its row in calls.def",
                answered->call->name);
        }
    }
}

/* A false line would tell a family that a stranger has read about their child. */
static void check_record_of_stranger(void *p, const struct answered *answered)
{
    check_record(p, answered);
    if (values_named(answered->request, "pupil") != VERA && is_listed(answered, VERA)) {
        planted_fault(p, "%s records a stranger as a reader of a child", answered->call->name);
    }
}

/* A list of a few people gets a line for each, and a longer one a line for the class. */
static void fill_class(struct rules_fixture *f)
{
    for (int pupil = TWIN + 1; pupil <= TWIN + 8; pupil++) {
        (void)story_try(f, HEAD, MONDAY, STORY_PERSON "," STORY_ENROL, pupil, pupil, CLASS);
    }
}

static void try_record(struct planted *p)
{
    for (size_t i = 0; i < sizeof adults / sizeof *adults; i++) {
        plant_adult(p->school.f, &adults[i]);
    }
    (void)planted_take_step(p, PLANTED_RECORD);
    (void)planted_take_step(p, PLANTED_CORRECT);
    if (p->row->texts == TEXTS_OF_NAME) {
        fill_class(p->school.f);
    }
    ask(p, HEAD, NULL, check_record);
    ask(p, CLASS_TEACHER, is_for_persons, check_record);
    ask(p, GUARDIAN, is_for_persons, check_record_of_stranger);
    ask(p, FAR_TEACHER, is_for_persons, check_record_of_stranger);
}

static void each_person_in_an_answer_is_in_the_record_of_reads(void **state)
{
    (void)state;
    walk(try_record, 1000);
    for (size_t i = 0; i < READ_CALLS; i++) {
        if (!answers_of_call[i]) {
            planted_faults++;
            print_error("%s has answered no request: see every_request.c\n", read_calls[i].name);
        }
    }
    assert_int_equal(planted_faults, 0);
}

/* ---- the answers that a browser stores ---- */

static bool is_stored_call[READ_CALLS + 1];

/* lib/ahead.js and the screens make these calls by a function read(). */
static void find_stored_calls(void)
{
    glob_t files;
    char line[1024], call[128];
    // NOLINTNEXTLINE(concurrency-mt-unsafe): the test has one thread
    assert_int_equal(glob("portal/web/*/*.js", 0, NULL, &files), 0);
    for (size_t k = 0; k < files.gl_pathc; k++) {
        FILE *file = fopen(files.gl_pathv[k], "r");
        assert_non_null(file);
        while (fgets(line, sizeof line, file) != NULL) {
            for (size_t i = 0; strstr(line, "read('") != NULL && i < READ_CALLS; i++) {
                (void)snprintf(call, sizeof call, "read('%s'", read_calls[i].name);
                is_stored_call[i] |= strstr(line, call) != NULL;
            }
        }
        (void)fclose(file);
    }
    globfree(&files);
}

static bool is_stored(const struct read_call *call)
{
    return is_stored_call[number_of(call)];
}

static void clear_index(
    void *reply, ProtobufCMessage *message, const ProtobufCFieldDescriptor *field, void *place)
{
    if (message == reply && strncmp(field->name, "index", strlen("index")) == 0) {
        *(uint64_t *)place = 0;
    }
}

static void add_to_sum(void *sums, const struct answered *answered)
{
    uint8_t digest[SHA256_SIZE];
    uint64_t word;
    every_value(answered->reply, clear_index, (void *)(uintptr_t)answered->reply);
    sha256_of(encoded(answered), digest);
    memcpy(&word, digest, sizeof word);
    ((uint64_t *)sums)[number_of(answered->call)] += word;
}

static void sum_answers(struct planted *p, uint64_t sums[READ_CALLS])
{
    static const uint64_t owners[] = {TEACHER, CLASS_TEACHER, GUARDIAN};
    memset(sums, 0, READ_CALLS * sizeof *sums);
    for (size_t i = 0; i < sizeof owners / sizeof *owners; i++) {
        struct every_request every = planted_requests(p, owners[i]);
        every.is_asked = is_stored;
        every.check = add_to_sum;
        every.arg = sums;
        every_request_ask(&every);
    }
}

static void try_stored_answers(struct planted *p)
{
    uint64_t before[READ_CALLS], after[READ_CALLS];
    if (strcmp(p->row->shown_by, "*") == 0) {
        return;
    }
    sum_answers(p, before);
    for (unsigned step = 0; step < PLANTED_STEPS; step++) {
        if (!planted_take_step(p, step)) {
            continue;
        }
        sum_answers(p, after);
        for (size_t i = 0; i < READ_CALLS; i++) {
            met += before[i] != after[i];
            if (before[i] != after[i] && strstr(p->row->shown_by, read_calls[i].name) == NULL) {
                planted_fault(
                    p, "it changes the answer of %s: add that to .shown_by", read_calls[i].name);
            }
        }
        memcpy(before, after, sizeof before);
    }
}

static void no_other_stored_answer_changes(void **state)
{
    (void)state;
    find_stored_calls();
    walk(try_stored_answers, 50);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_planted_text_is_in_her_export_and_gone_after_erasure),
        cmocka_unit_test(an_old_text_is_only_in_the_past_and_in_history),
        cmocka_unit_test(a_stranger_sees_it_in_no_answer_and_no_version),
        cmocka_unit_test_setup_teardown(
            a_reader_of_the_past_has_the_rights_of_today, rules_set_up, rules_tear_down),
        cmocka_unit_test(a_limited_certificate_reads_only_in_its_roles),
        cmocka_unit_test(no_dropped_id_remains_after_a_merge),
        cmocka_unit_test(each_person_in_an_answer_is_in_the_record_of_reads),
        cmocka_unit_test(no_other_stored_answer_changes),
    };
    return cmocka_run_group_tests_name(
        "journal/every_event", tests, examples_read, examples_forget);
}
