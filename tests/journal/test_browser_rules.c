/* The node's answers to the cases that also test the browser's own time limits and means:
 * tests/portal/browser_rules.json. Run from the project's root, as make test does. */
#include "journal/rules/deadlines.h"
#include "proto/codec/json.h"
#include "proto/short_names.h"
#include "tests/lib/test.h"
#include "tests/lib/views_fixture.h"

#include <jansson.h>

#include <stdlib.h>
#include <string.h>
#include <time.h>

enum { WORK = LESSON + 10, OWN_SUBJECT = LESSON + 100, OWN_PAGE };

static json_t *cases;

static uint32_t number_of(const json_t *object, const char *key)
{
    return (uint32_t)json_integer_value(json_object_get(object, key));
}

static const char *text_of(const json_t *object, const char *key)
{
    return json_string_value(json_object_get(object, key));
}

static void *decode(const ProtobufCMessageDescriptor *type, const json_t *json, struct arena *arena)
{
    ProtobufCMessage *message = NULL;
    struct error err = {0};
    char *text = json_dumps(json, 0);
    assert_non_null(text);
    if (json_decode(type, text, strlen(text), arena, &message, &err) != STATUS_OK) {
        fail_msg("%s: %s", text, err.text);
    }
    free(text);
    return message;
}

/* Runs check() for each case of a list, in a school of its own. */
static void for_each_case(const char *list, void (*check)(struct rules_fixture *, const json_t *))
{
    const json_t *all = json_object_get(cases, list);
    assert_true(json_array_size(all) > 0);
    for (size_t i = 0; i < json_array_size(all); i++) {
        void *school = NULL;
        print_message("%s\n", text_of(json_array_get(all, i), "name"));
        (void)rules_set_up(&school);
        check(school, json_array_get(all, i));
        (void)rules_tear_down(&school);
    }
}

/* ---- time limits ---- */

static void record_event(struct rules_fixture *f, const json_t *json)
{
    const Zhurnal__V1__Event *event = decode(&zhurnal__v1__event__descriptor, json, &f->arena);
    struct school_draft *draft = rules_begin(f, HEAD, ROLE(HEAD), event->day);
    (void)DRAFT_ADD(draft, policy_adopted, POLICY_ADOPTED);
    *draft->events[0] = *event;
    assert_int_equal(rules_end(f), 0);
}

static void expect_json(const ProtobufCMessage *message, const json_t *wanted)
{
    json_t *got = json_of(message);
    if (!json_equal(got, wanted)) {
        fail_msg("%s is not %s", json_dumps(got, 0), json_dumps(wanted, 0));
    }
    json_decref(got);
}

static void check_policies(struct rules_fixture *f, const json_t *wanted)
{
    Zhurnal__V1__GetSchoolRequest request = ZHURNAL__V1__GET_SCHOOL_REQUEST__INIT;
    const Zhurnal__V1__GetSchoolResponse *school =
        views_read_as(f, TEACHER, 0, VIEWS_CALL(get_school, reads_get_school), &request);
    assert_int_equal(school->n_policies, 1 + json_array_size(wanted));
    assert_int_equal(school->policies[0]->from_day, 0);
    expect_json(&school->policies[0]->policy->base, json_object_get(cases, "regulation"));
    for (size_t i = 1; i < school->n_policies; i++) {
        expect_json(&school->policies[i]->base, json_array_get(wanted, i - 1));
    }
    /* A program that writes a fact back must not adopt defaults that the school has left open. */
    for (size_t i = 0; i < school->n_facts; i++) {
        const Zhurnal__V1__Event *event = school->facts[i]->event;
        if (event->kind_case == ZHURNAL__V1__EVENT__KIND_POLICY_ADOPTED) {
            assert_true(event->policy_adopted->day_end_minutes == 0 ||
                event->policy_adopted->next_day_minutes == 0);
        }
    }
}

/* An event is in time a millisecond before the moment, which is of the school's time, and not at
 * it. */
static void check_limit(struct facts *facts, enum event_limit limit, uint32_t day, const char *text)
{
    struct tm local = {0};
    struct event_verdict verdict = {0};
    assert_non_null(strptime(text, "%Y-%m-%dT%H:%M", &local));
    struct deadline_question question = {
        .limit = limit, .day = day, .recorded_at_ms = timegm(&local) * 1000 - AT(3, 0) - 1};
    deadlines_validate(facts, &question, &verdict);
    assert_int_equal(verdict.timeliness, ZHURNAL__V1__TIMELINESS__TIMELINESS_ON_TIME);
    question.recorded_at_ms++;
    deadlines_validate(facts, &question, &verdict);
    assert_int_not_equal(verdict.timeliness, ZHURNAL__V1__TIMELINESS__TIMELINESS_ON_TIME);
}

static void check_limits(struct rules_fixture *f, const json_t *each)
{
    const json_t *events = json_object_get(each, "events");
    const json_t *lessons = json_object_get(each, "lessons");
    struct txn txn;
    struct facts facts;
    for (size_t i = 0; i < json_array_size(events); i++) {
        record_event(f, json_array_get(events, i));
    }
    check_policies(f, json_object_get(each, "policies"));
    txn_begin_read(&txn, &f->journal.views.env);
    facts_init(&facts, &txn, f->journal.facts, &f->arena, LEDGER_SCHOOL);
    for (size_t i = 0; i < json_array_size(lessons); i++) {
        const json_t *lesson = json_array_get(lessons, i);
        uint32_t day = number_of(lesson, "day");
        check_limit(&facts, LIMIT_LESSON_DAY, day, text_of(lesson, "marks"));
        check_limit(&facts, LIMIT_NEXT_DAY, day, text_of(lesson, "rest"));
    }
    txn_abort(&txn);
}

static void the_node_has_the_time_limits_of_the_cases(void **state)
{
    (void)state;
    for_each_case("limits", check_limits);
}

/* ---- means ---- */

static Zhurnal__V1__Mark *mark_of(struct school_draft *draft, const json_t *json)
{
    Zhurnal__V1__Mark *mark = rules_number(draft, number_of(json, "number"));
    const char *kind = text_of(json, "markKind");
    if (kind != NULL) {
        const ProtobufCEnumValue *value =
            protobuf_c_enum_descriptor_get_value_by_name(&zhurnal__v1__mark_kind__descriptor, kind);
        assert_non_null(value);
        mark->mark_kind = (Zhurnal__V1__MarkKind)value->value;
    }
    return mark;
}

/* OWN_PAGE is in a subject with the scale of the case. */
static void open_page(struct rules_fixture *f, const json_t *each)
{
    struct school_draft *draft = rules_begin(f, DEPUTY, ROLE(DEPUTY), SET_UP_DAY);
    Zhurnal__V1__SubjectDefined *subject = DRAFT_ADD(draft, subject_defined, SUBJECT_DEFINED);
    subject->subject = OWN_SUBJECT;
    subject->name = draft_text(draft, "Проект");
    subject->marked = true;
    subject->scale = text_of(each, "scale") != NULL ? ZHURNAL__V1__SCALE__SCALE_PASS
                                                    : ZHURNAL__V1__SCALE__SCALE_FIVE;
    (void)rules_open_page(draft, OWN_PAGE, CLASS, OWN_SUBJECT);
    (void)rules_assign(draft, TEACHER, OWN_PAGE, SET_UP_DAY);
    assert_int_equal(rules_end(f), 0);
}

static void give_marks(struct rules_fixture *f, const json_t *marks)
{
    struct school_draft *draft = rules_begin(f, TEACHER, ROLE(SUBJECT_TEACHER), MONDAY);
    Zhurnal__V1__LessonHeld *held = DRAFT_ADD(draft, lesson_held, LESSON_HELD);
    held->lesson = LESSON;
    held->page = OWN_PAGE;
    held->slot = 1;
    for (size_t i = 0; i < json_array_size(marks); i++) {
        Zhurnal__V1__WorkSet *work = DRAFT_ADD(draft, work_set, WORK_SET);
        work->work = WORK + i;
        work->lesson = LESSON;
        work->work_kind = ZHURNAL__V1__WORK_KIND__WORK_KIND_TEST;
        work->weight = number_of(json_array_get(marks, i), "weight");
        Zhurnal__V1__MarkSet *set = rules_add_mark(draft, ANNA, 0);
        set->given_for_case = ZHURNAL__V1__MARK_SET__GIVEN_FOR_WORK;
        set->work = work->work;
        set->mark = mark_of(draft, json_array_get(marks, i));
    }
    assert_int_equal(rules_end_at(f, MONDAY, AT(9, 0)), 0);
}

static void bring_marks(struct rules_fixture *f, const json_t *marks)
{
    struct school_draft *draft = rules_begin(f, SECRETARY, ROLE(SECRETARY), MONDAY);
    Zhurnal__V1__MarksBrought *brought = DRAFT_ADD(draft, marks_brought, MARKS_BROUGHT);
    brought->pupil = ANNA;
    brought->subject = OWN_SUBJECT;
    brought->period = QUARTER;
    brought->marks = draft_alloc(draft, json_array_size(marks) * sizeof(void *));
    for (; brought->n_marks < json_array_size(marks); brought->n_marks++) {
        brought->marks[brought->n_marks] = mark_of(draft, json_array_get(marks, brought->n_marks));
    }
    assert_int_equal(rules_end(f), 0);
}

static bool is_warned_of_few_marks(struct rules_fixture *f, const json_t *each)
{
    enum { LAST_DAY = 20261230 };
    Zhurnal__V1__FinalMarkSet *set =
        rules_add_final(rules_begin(f, TEACHER, ROLE(SUBJECT_TEACHER), LAST_DAY), ANNA, 4);
    set->page = OWN_PAGE;
    if (text_of(each, "scale") != NULL) {
        set->mark->mark_kind = ZHURNAL__V1__MARK_KIND__MARK_KIND_PASSED;
        set->mark->number = 0;
    }
    assert_int_equal(rules_end_at(f, LAST_DAY, AT(9, 0)), 0);
    return (f->verdict.events[0].warnings & WARNING_FEW_MARKS) != 0;
}

static void check_mean(struct rules_fixture *f, const json_t *each)
{
    Zhurnal__V1__GetPageRequest request = ZHURNAL__V1__GET_PAGE_REQUEST__INIT;
    open_page(f, each);
    give_marks(f, json_object_get(each, "marks"));
    if (json_object_get(each, "brought") != NULL) {
        bring_marks(f, json_object_get(each, "brought"));
    }
    assert_int_equal(
        is_warned_of_few_marks(f, each), json_is_true(json_object_get(each, "tooFew")));
    request.page = OWN_PAGE;
    const Zhurnal__V1__GetPageResponse *page =
        views_read_as(f, TEACHER, 0, VIEWS_CALL(get_page, reads_get_page), &request);
    assert_int_equal(page->n_results, 1);
    assert_int_equal(page->results[0]->mean, number_of(each, "mean"));
}

static void the_node_has_the_means_of_the_cases(void **state)
{
    (void)state;
    for_each_case("means", check_mean);
}

/* ---- bells ---- */

/* PAGE, of CLASS, has the first lesson of every day. */
static void check_bells(struct rules_fixture *f, const json_t *each)
{
    const json_t *events = json_object_get(each, "events");
    const json_t *days = json_object_get(each, "days");
    record_event(f, json_object_get(cases, "firstLessons"));
    for (size_t i = 0; i < json_array_size(events); i++) {
        record_event(f, json_array_get(events, i));
    }
    Zhurnal__V1__GetSchoolRequest of_school = ZHURNAL__V1__GET_SCHOOL_REQUEST__INIT;
    const Zhurnal__V1__GetSchoolResponse *school =
        views_read_as(f, TEACHER, 0, VIEWS_CALL(get_school, reads_get_school), &of_school);
    size_t next = 0; /* The browser relies on the order in which GetSchool gives them. */
    for (size_t i = 0; i < school->n_facts; i++) {
        json_t *quoted = json_of(&school->facts[i]->event->base);
        next += json_equal(quoted, json_array_get(events, next)) ? 1 : 0;
        json_decref(quoted);
    }
    assert_int_equal(next, json_array_size(events));

    for (size_t i = 0; i < json_array_size(days); i++) {
        const json_t *day = json_array_get(days, i);
        Zhurnal__V1__GetTimetableRequest request = ZHURNAL__V1__GET_TIMETABLE_REQUEST__INIT;
        request.from_day = request.to_day = number_of(day, "day");
        const Zhurnal__V1__GetTimetableResponse *week =
            views_read_as(f, TEACHER, 0, VIEWS_CALL(get_timetable, reads_get_timetable), &request);
        assert_int_equal(week->n_lessons, 1);
        assert_int_equal(week->lessons[0]->shift, number_of(day, "shift"));
        assert_int_equal(week->lessons[0]->from_minute, number_of(day, "fromMinute"));
    }
}

static void the_node_has_the_bells_of_the_cases(void **state)
{
    (void)state;
    for_each_case("bells", check_bells);
}

/* ---- clashes ---- */

static void record_events(struct rules_fixture *f, const json_t *events)
{
    for (size_t i = 0; i < json_array_size(events); i++) {
        record_event(f, json_array_get(events, i));
    }
}

static void check_clashes(struct rules_fixture *f, const json_t *each)
{
    static const struct {
        const char *name;
        Zhurnal__V1__ConflictKind kind;
    } kinds[] = {{"PUPILS", ZHURNAL__V1__CONFLICT_KIND__CONFLICT_KIND_PUPILS_TWICE},
        {"ROOM", ZHURNAL__V1__CONFLICT_KIND__CONFLICT_KIND_ROOM_TWICE},
        {"TEACHER", ZHURNAL__V1__CONFLICT_KIND__CONFLICT_KIND_TEACHER_TWICE}};
    Zhurnal__V1__GetTimetableRequest request = ZHURNAL__V1__GET_TIMETABLE_REQUEST__INIT;
    request.from_day = request.to_day = MONDAY;
    request.of_case = ZHURNAL__V1__GET_TIMETABLE_REQUEST__OF_CONFLICTS;
    request.conflicts = true;
    record_events(f, json_object_get(cases, "clashingPages"));
    record_events(f, json_object_get(each, "events"));
    const Zhurnal__V1__GetTimetableResponse *reply =
        views_read_as(f, DEPUTY, 0, VIEWS_CALL(get_timetable, reads_get_timetable), &request);
    json_t *found = json_array();
    for (size_t k = 0; k < sizeof kinds / sizeof kinds[0]; k++) {
        for (size_t i = 0; i < reply->n_conflicts; i++) {
            if (reply->conflicts[i]->kind == kinds[k].kind) {
                assert_int_equal(json_array_append_new(found, json_string(kinds[k].name)), 0);
            }
        }
    }
    if (!json_equal(found, json_object_get(each, "twice"))) {
        fail_msg("the node finds %s", json_dumps(found, 0));
    }
    json_decref(found);
}

static void the_node_has_the_clashes_of_the_cases(void **state)
{
    (void)state;
    for_each_case("clashes", check_clashes);
}

static int read_cases(void **state)
{
    json_error_t error;
    (void)state;
    cases = json_load_file("tests/portal/browser_rules.json", 0, &error);
    if (cases == NULL) {
        print_error("line %d: %s\n", error.line, error.text);
    }
    return cases != NULL ? 0 : -1;
}

static int free_cases(void **state)
{
    (void)state;
    json_decref(cases);
    return 0;
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(the_node_has_the_time_limits_of_the_cases),
        cmocka_unit_test(the_node_has_the_means_of_the_cases),
        cmocka_unit_test(the_node_has_the_bells_of_the_cases),
        cmocka_unit_test(the_node_has_the_clashes_of_the_cases),
    };
    return cmocka_run_group_tests_name("journal/browser_rules", tests, read_cases, free_cases);
}
