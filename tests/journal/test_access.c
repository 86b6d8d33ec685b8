/* Who may read what: every role against every call, with the answers written by hand from the
 * regulation's table of rights. */
#include "proto/short_names.h"
#include "tests/lib/test.h"
#include "tests/lib/views_fixture.h"

enum { TECHNICIAN = 51, BANNED_GUARDIAN = 52, STRANGER = 53 };

/* ---- the questions ---- */

union request {
    ProtobufCMessage base;
    Zhurnal__V1__GetAccessRequest access;
    Zhurnal__V1__GetClassRequest class;
    Zhurnal__V1__GetControlRequest control;
    Zhurnal__V1__GetDiaryRequest diary;
    Zhurnal__V1__GetHistoryRequest history;
    Zhurnal__V1__GetPageRequest page;
    Zhurnal__V1__GetPersonRequest person;
    Zhurnal__V1__GetRosterRequest roster;
    Zhurnal__V1__GetSchoolRequest school;
    Zhurnal__V1__GetTimetableRequest timetable;
    Zhurnal__V1__ListMessagesRequest messages;
    Zhurnal__V1__ListPagesRequest pages;
    Zhurnal__V1__ListPersonsRequest persons;
    Zhurnal__V1__ListReadersRequest readers;
    Zhurnal__V1__PreviewMergeRequest merge;
};

static void ask_page(union request *r, uint64_t id)
{
    r->page.page = id;
}

static void ask_diary(union request *r, uint64_t id)
{
    r->diary.pupil = id;
}

static void ask_class(union request *r, uint64_t id)
{
    r->class.class_id = id;
}

static void ask_person(union request *r, uint64_t id)
{
    r->person.person = id;
}

static void ask_pages_of_class(union request *r, uint64_t id)
{
    r->pages.of_case = ZHURNAL__V1__LIST_PAGES_REQUEST__OF_CLASS_ID;
    r->pages.class_id = id;
}

static void ask_timetable(union request *r, uint64_t id)
{
    r->timetable.of_case = ZHURNAL__V1__GET_TIMETABLE_REQUEST__OF_PUPIL;
    r->timetable.pupil = id;
    r->timetable.from_day = r->timetable.to_day = MONDAY;
}

static void ask_control(union request *r, uint64_t id)
{
    r->control.page = id;
}

/* ANNA's. */
static struct rules_event mark;

static void ask_history(union request *r, uint64_t id)
{
    static Zhurnal__V1__EventRef ref = ZHURNAL__V1__EVENT_REF__INIT;
    (void)id;
    ref.entry_id = (ProtobufCBinaryData){.data = mark.entry_id, .len = sizeof mark.entry_id};
    ref.event = mark.number;
    r->history.ref = &ref;
}

static void ask_merge(union request *r, uint64_t id)
{
    r->merge.person = ANNA;
    r->merge.dropped = id;
}

static void ask_readers(union request *r, uint64_t id)
{
    r->readers.pupil = id;
}

static void ask_nothing(union request *r, uint64_t id)
{
    (void)r;
    (void)id;
}

#define QUESTION(name, reading, ask, id)                            \
    {                                                               \
        {(reading), &zhurnal__v1__##name##_response__descriptor},   \
            &zhurnal__v1__##name##_request__descriptor, (ask), (id) \
    }

static const struct question {
    struct reading_call call;
    const ProtobufCMessageDescriptor *request;
    void (*ask)(union request *request, uint64_t id);
    uint64_t id;
} questions[] = {
    QUESTION(get_access, reads_get_access, ask_nothing, 0),
    QUESTION(get_school, reads_get_school, ask_nothing, 0),
    QUESTION(list_persons, reads_list_persons, ask_nothing, 0),
    QUESTION(get_person, reads_get_person, ask_person, ANNA),
    QUESTION(get_person, reads_get_person, ask_person, BORIS),
    QUESTION(get_person, reads_get_person, ask_person, TEACHER),
    QUESTION(get_page, reads_get_page, ask_page, PAGE),
    QUESTION(get_page, reads_get_page, ask_page, OTHER_PAGE),
    QUESTION(get_diary, reads_get_diary, ask_diary, ANNA),
    QUESTION(get_diary, reads_get_diary, ask_diary, BORIS),
    QUESTION(get_class, reads_get_class, ask_class, CLASS),
    QUESTION(get_class, reads_get_class, ask_class, OTHER_CLASS),
    QUESTION(list_pages, reads_list_pages, ask_pages_of_class, CLASS),
    QUESTION(get_timetable, reads_get_timetable, ask_timetable, ANNA),
    QUESTION(get_timetable, reads_get_timetable, ask_timetable, BORIS),
    QUESTION(get_history, reads_get_history, ask_history, ANNA),
    QUESTION(get_control, reads_get_control, ask_control, PAGE),
    QUESTION(list_messages, reads_list_messages, ask_nothing, 0),
    QUESTION(get_roster, reads_get_roster, ask_nothing, 0),
    QUESTION(preview_merge, reads_preview_merge, ask_merge, BORIS),
    QUESTION(list_readers, reads_list_readers, ask_readers, ANNA),
};
enum { QUESTIONS = sizeof questions / sizeof *questions };

/* ---- the answers ---- */

static const struct row {
    uint64_t person;
    Zhurnal__V1__Role role;
    /* In the order of the questions:
     * access, school, persons; persons Anna, Boris, their teacher; pages own, other; diaries Anna,
     * Boris; classes own, other; pages of the class; timetables Anna, Boris; the history of Anna's
     * mark, the control of its page, the own messages: everybody has those; the whole roster, a
     * merge; the readers of a letter about Anna. */
    const char *may;
} table[] = {
    {HEAD, ROLE(HEAD), "+++ +++ ++ ++ ++ + ++ +++ ++ +"},
    {DEPUTY, ROLE(DEPUTY), "+++ +++ ++ ++ ++ + ++ +++ ++ +"},
    {SECRETARY, ROLE(SECRETARY), "+++ +++ -- -- -- + ++ --+ ++ -"},
    {TEACHER, ROLE(SUBJECT_TEACHER), "+++ +++ +- -- -- - ++ +++ -- +"},
    {OTHER_TEACHER, ROLE(SUBJECT_TEACHER), "+++ +++ -+ -- -- - ++ --+ -- +"},
    {OTHER_TEACHER, ROLE(SUBSTITUTE), "+++ +++ +- -- -- - ++ +++ -- -"},
    {CLASS_TEACHER, ROLE(CLASS_TEACHER), "+++ +++ ++ ++ +- + ++ +-+ -- +"},
    {ANNA, ROLE(PUPIL), "+++ +-- -- +- -- - +- +-+ -- +"},
    {BORIS, ROLE(PUPIL), "+++ -+- -- -+ -- - -+ --+ -- -"},
    {GUARDIAN, ROLE(GUARDIAN), "+++ +-- -- +- -- - +- +-+ -- -"},
    {BANNED_GUARDIAN, ROLE(GUARDIAN), "+-- --- -- -- -- - -- --+ -- -"},
    {TECHNICIAN, ROLE(TECH), "+-- --- -- -- -- - -- --+ -- -"},
    {STRANGER, ROLE(UNSPECIFIED), "+-- --- -- -- -- - -- --+ -- -"},
    /* A role that the journal does not hold for the person opens nothing. */
    {GUARDIAN, ROLE(HEAD), "+-- --- -- -- -- - -- --+ -- -"},
    {TEACHER, ROLE(CLASS_TEACHER), "+-- --+ -- -- -- - -- --+ -- -"}, /* Himself. */
    /* Without a role, all that the person has count. */
    {CLASS_TEACHER, ROLE(UNSPECIFIED), "+++ +++ ++ ++ +- + ++ +-+ -- +"},
    {GUARDIAN, ROLE(UNSPECIFIED), "+++ +-- -- +- -- - +- +-+ -- -"},
};

static void add_people(struct rules_fixture *f)
{
    struct school_draft *draft = rules_begin(f, HEAD, ROLE(HEAD), SET_UP_DAY);
    Zhurnal__V1__RoleGranted *granted = DRAFT_ADD(draft, role_granted, ROLE_GRANTED);
    granted->person = TECHNICIAN;
    granted->role = ROLE(TECH);
    assert_int_equal(rules_end(f), 0);
    draft = rules_begin(f, SECRETARY, ROLE(SECRETARY), SET_UP_DAY);
    Zhurnal__V1__PersonRegistered *person = DRAFT_ADD(draft, person_registered, PERSON_REGISTERED);
    person->person = BANNED_GUARDIAN;
    Zhurnal__V1__GuardianLinked *linked = DRAFT_ADD(draft, guardian_linked, GUARDIAN_LINKED);
    linked->guardian = BANNED_GUARDIAN;
    linked->pupil = ANNA;
    linked->guardian_kind = ZHURNAL__V1__GUARDIAN_KIND__GUARDIAN_KIND_PARENT;
    linked->restricted = true;
    assert_int_equal(rules_end(f), 0);
    draft = rules_begin(f, DEPUTY, ROLE(DEPUTY), MONDAY);
    rules_substitute(draft, TEACHER, OTHER_TEACHER, MONDAY);
    assert_int_equal(rules_end_at(f, MONDAY, AT(8, 0)), 0);
    rules_hold_lesson(f, LESSON, MONDAY, 1);
    rules_add_mark(rules_begin(f, TEACHER, ROLE(SUBJECT_TEACHER), MONDAY), ANNA, 5);
    assert_int_equal(rules_end(f), 0);
    mark = rules_event(f, 1);
}

static void check(struct rules_fixture *f, const struct row *row)
{
    const char *expected = row->may;
    for (size_t i = 0; i < QUESTIONS; i++) {
        union request request;
        protobuf_c_message_init(questions[i].request, &request.base);
        questions[i].ask(&request, questions[i].id);
        expected += *expected == ' ';
        int status = views_try_as(f, row->person, row->role, &questions[i].call, &request);
        if (status != (*expected == '+' ? STATUS_OK : STATUS_DENIED)) {
            fail_msg("person %u as role %d, question %zu (%s %u): status %d, expected %c",
                (unsigned)row->person, (int)row->role, i, questions[i].request->short_name,
                (unsigned)questions[i].id, status, *expected);
        }
        expected++;
    }
    assert_int_equal(*expected, 0);
}

/* R23, R29, R35, R39, R41, R42: the whole table. */
static void each_role_reads_what_the_regulation_gives_it(void **state)
{
    struct rules_fixture *f = *state;
    add_people(f);
    for (size_t i = 0; i < sizeof table / sizeof *table; i++) {
        check(f, &table[i]);
    }
}

/* Whoever may not read all pages does not learn which exist. */
static void what_does_not_exist_is_refused_like_what_is_not_yours(void **state)
{
    struct rules_fixture *f = *state;
    const struct reading_call *page = VIEWS_CALL(get_page, reads_get_page);
    Zhurnal__V1__GetPageRequest request = ZHURNAL__V1__GET_PAGE_REQUEST__INIT;
    request.page = 999;
    assert_int_equal(views_try_as(f, TEACHER, 0, page, &request), STATUS_DENIED);
    assert_int_equal(views_try_as(f, HEAD, 0, page, &request), STATUS_NOT_FOUND);
}

/* A teacher finishes what is due after the post has ended, and reads no more of it later. */
static void an_assignment_opens_its_page_until_two_weeks_after_its_end(void **state)
{
    struct rules_fixture *f = *state;
    const struct reading_call *page = VIEWS_CALL(get_page, reads_get_page);
    Zhurnal__V1__GetPageRequest request = ZHURNAL__V1__GET_PAGE_REQUEST__INIT;
    struct school_draft *draft = rules_begin(f, DEPUTY, ROLE(DEPUTY), MONDAY);
    Zhurnal__V1__TeachingEnded *ended = DRAFT_ADD(draft, teaching_ended, TEACHING_ENDED);
    ended->teacher = TEACHER;
    ended->page = PAGE;
    ended->last_day = MONDAY;
    assert_int_equal(rules_end_at(f, MONDAY, AT(8, 0)), 0);
    request.page = PAGE;
    f->ledger.clock_ms += INT64_C(14) * 24 * 3600 * 1000;
    assert_int_equal(views_try_as(f, TEACHER, 0, page, &request), STATUS_OK);
    f->ledger.clock_ms += INT64_C(24) * 3600 * 1000;
    assert_int_equal(views_try_as(f, TEACHER, 0, page, &request), STATUS_DENIED);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_setup_teardown(
            each_role_reads_what_the_regulation_gives_it, rules_set_up, rules_tear_down),
        cmocka_unit_test_setup_teardown(
            what_does_not_exist_is_refused_like_what_is_not_yours, rules_set_up, rules_tear_down),
        cmocka_unit_test_setup_teardown(an_assignment_opens_its_page_until_two_weeks_after_its_end,
            rules_set_up, rules_tear_down),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
