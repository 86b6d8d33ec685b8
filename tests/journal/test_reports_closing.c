/* The report of what is open in a period: only what the journal would accept. And subjects on the
 * summary sheet. */
#include "proto/short_names.h"
#include "tests/lib/report_fixture.h"
#include "tests/lib/story.h"
#include "tests/lib/test.h"

enum { NEW_CLASS = 4100, NEW_PAGE, GROUP = 5000, LATER = 5100, WHOLE_YEAR, JANUARY = 20270111 };

static struct school_draft *begin_office(struct rules_fixture *f, uint32_t day)
{
    return rules_begin(f, DEPUTY, ROLE(DEPUTY), day);
}

static const char *run(struct rules_fixture *f, uint64_t period)
{
    const struct report_call call = {.name = "closing", .arguments = {{"period", (int64_t)period}}};
    return report_run(f, &call);
}

static void define_period(struct rules_fixture *f, uint64_t id, Zhurnal__V1__PeriodKind kind,
    uint32_t first_day, uint32_t last_grade)
{
    Zhurnal__V1__PeriodDefined *period =
        rules_define_period(begin_office(f, MONDAY), id, kind, first_day, 20270320);
    period->number = 3;
    period->last_grade = last_grade;
    assert_int_equal(rules_end(f), 0);
}

/* ---- grades ---- */

/* The page belongs to a class of that grade, and its only pupil comes from 5А. */
static void open_page_with_pupil(struct rules_fixture *f, uint32_t grade)
{
    struct school_draft *draft = begin_office(f, MONDAY);
    Zhurnal__V1__ClassFormed *formed = DRAFT_ADD(draft, class_formed, CLASS_FORMED);
    formed->class_id = NEW_CLASS + grade * 10;
    formed->year = YEAR;
    formed->grade = grade;
    formed->letter = draft_text(draft, "В");
    formed->shift = 1;
    rules_open_page(draft, NEW_PAGE + grade * 10, formed->class_id, SUBJECT);
    assert_int_equal(rules_end(f), 0);
    draft = rules_begin(f, SECRETARY, ROLE(SECRETARY), MONDAY);
    Zhurnal__V1__PupilMoved *moved = DRAFT_ADD(draft, pupil_moved, PUPIL_MOVED);
    moved->pupil = grade == 1 ? BORIS : VERA;
    moved->from_class = CLASS;
    moved->to_class = NEW_CLASS + grade * 10;
    moved->order_number = draft_text(draft, "41 от 23.11.2026");
    assert_int_equal(rules_end(f), 0);
}

static void marks_are_not_expected_in_grade_1(void **state)
{
    struct rules_fixture *f = *state;
    const struct report_call call = {.name = "closing", .arguments = {{"period", QUARTER}}};
    const struct report_call few = {
        .name = "marks", .arguments = {{"from", SET_UP_DAY}, {"to", 20270531}}};
    open_page_with_pupil(f, 1);
    open_page_with_pupil(f, 2);
    assert_string_equal(report_run(f, &call),
        "Класс | Предмет | Учитель | Без отметки | Страница\n"
        "1В | Математика |  |  | не подписана\n"
        "2В | Математика |  | 1 | не подписана\n"
        "5А | История | Исаева | 1 | не подписана\n"
        "5А | Математика | Магомадов | 1 | не подписана\n");
    const char *rows = report_run(f, &few);
    assert_int_equal(report_count(rows, "1В | "), 0);
    assert_int_equal(report_count(rows, "2В | Математика |  | 1 | 0 | 0,00 | 1 | 1 | 0"), 1);
}

/* VERA learns in grade 10, and BORIS in grade 5. The group of VERA has no quarters. */
static void a_group_has_the_periods_of_its_pupils(void **state)
{
    struct rules_fixture *f = *state;
    open_page_with_pupil(f, 10);
    define_period(f, LATER, PERIOD(QUARTER), JANUARY, 9);
    struct school_draft *draft = begin_office(f, MONDAY);
    for (uint64_t i = 0; i < 4; i += 2) {
        Zhurnal__V1__GroupFormed *formed = DRAFT_ADD(draft, group_formed, GROUP_FORMED);
        formed->group = GROUP + 10 + i;
        formed->year = YEAR;
        formed->name = draft_text(draft, i == 0 ? "Группа 5" : "Группа 10");
        Zhurnal__V1__PageOpened *page = rules_open_page(draft, GROUP + 11 + i, 0, SUBJECT);
        page->owner_case = ZHURNAL__V1__PAGE_OPENED__OWNER_GROUP;
        page->group = formed->group;
        Zhurnal__V1__GroupJoined *joined = DRAFT_ADD(draft, group_joined, GROUP_JOINED);
        joined->group = formed->group;
        joined->pupil = i == 0 ? BORIS : VERA;
    }
    assert_int_equal(rules_end(f), 0);
    const char *rows = run(f, LATER);
    assert_int_equal(report_count(rows, "Группа 5 | Математика |  | 1 | не подписана"), 1);
    assert_int_equal(report_count(rows, "Группа 10"), 0);
    assert_int_equal(report_count(rows, "10В"), 0);
    assert_int_equal(report_count(run(f, QUARTER), "Группа 10 | Математика |  | 1 | "), 1);
}

/* ---- exemptions ---- */

static void exempt(struct rules_fixture *f, uint64_t pupil, uint32_t from_day, uint32_t to_day)
{
    Zhurnal__V1__ExemptionSet *set =
        DRAFT_ADD(begin_office(f, MONDAY), exemption_set, EXEMPTION_SET);
    set->pupil = pupil;
    set->subject = SUBJECT;
    set->from_day = from_day;
    set->to_day = to_day;
    assert_int_equal(rules_end(f), 0);
}

static void an_exemption_counts_if_it_lasts_to_the_end_of_the_period(void **state)
{
    struct rules_fixture *f = *state;
    exempt(f, ANNA, 20260907, 20260920);
    assert_int_equal(report_count(run(f, QUARTER), "Математика | Магомадов | 3 | "), 1);
    exempt(f, BORIS, 20261207, 0);
    assert_int_equal(report_count(run(f, QUARTER), "Математика | Магомадов | 2 | "), 1);
    exempt(f, VERA, 20261207, 20261230);
    assert_int_equal(report_count(run(f, QUARTER), "Математика | Магомадов | 1 | "), 1);
}

/* ---- signatures ---- */

static void sign_off(struct rules_fixture *f, uint64_t period)
{
    struct school_draft *draft = rules_begin(f, HEAD, ROLE(HEAD), JANUARY);
    Zhurnal__V1__PageSignedOff *signed_off = DRAFT_ADD(draft, page_signed_off, PAGE_SIGNED_OFF);
    signed_off->page = PAGE;
    signed_off->period = period;
    signed_off->seen_index = f->ledger.last;
    assert_int_equal(rules_end(f), 0);
}

static unsigned count_open(struct rules_fixture *f, uint64_t period)
{
    return report_count(run(f, period), "Математика | Магомадов | 3 | не подписана");
}

/* A page is settled for the year when no period of it was opened since. */
static void an_unlock_opens_its_own_period_and_the_year(void **state)
{
    struct rules_fixture *f = *state;
    const uint64_t periods[] = {QUARTER, LATER, WHOLE_YEAR};
    define_period(f, LATER, PERIOD(QUARTER), JANUARY, 0);
    define_period(f, WHOLE_YEAR, PERIOD(YEAR), SET_UP_DAY, 0);
    rules_wait_until(f, JANUARY, AT(9, 0));
    for (size_t i = 0; i < 3; i++) {
        assert_int_equal(count_open(f, periods[i]), 1);
        sign_off(f, periods[i]);
        assert_int_equal(count_open(f, periods[i]), 0);
    }
    struct school_draft *draft = begin_office(f, JANUARY);
    Zhurnal__V1__UnlockGranted *granted = DRAFT_ADD(draft, unlock_granted, UNLOCK_GRANTED);
    granted->page = PAGE;
    granted->period = QUARTER;
    granted->to_day = JANUARY;
    granted->reason_part = draft_part(draft, DEPUTY, ZHURNAL__V1__BASIS__BASIS_SERVICE, "Описка");
    assert_int_equal(rules_end(f), 0);
    assert_int_equal(count_open(f, QUARTER), 1);
    assert_int_equal(count_open(f, LATER), 0);
    assert_int_equal(count_open(f, WHOLE_YEAR), 1);
    sign_off(f, QUARTER);
    assert_int_equal(count_open(f, QUARTER), 0);
    assert_int_equal(count_open(f, WHOLE_YEAR), 1);
}

/* ---- the summary sheet ---- */

/* A mark stays, whether the other subject has one or not. */
static void subjects_of_one_name_share_a_column(void **state)
{
    enum { SAME_NAME = 122, SAME_PAGE = 132 };
    struct rules_fixture *f = *state;
    const struct report_call call = {
        .name = "sheet", .arguments = {{"class", CLASS}, {"period", QUARTER}}};
    struct school_draft *draft = begin_office(f, MONDAY);
    Zhurnal__V1__SubjectDefined *defined = DRAFT_ADD(draft, subject_defined, SUBJECT_DEFINED);
    defined->subject = SAME_NAME;
    defined->name = draft_text(draft, "Математика");
    defined->scale = ZHURNAL__V1__SCALE__SCALE_FIVE;
    defined->marked = true;
    rules_open_page(draft, SAME_PAGE, CLASS, SAME_NAME);
    rules_assign(draft, TEACHER, SAME_PAGE, SET_UP_DAY);
    assert_int_equal(rules_end(f), 0);
    rules_wait_until(f, 20261230, AT(9, 0));
    draft = rules_begin(f, TEACHER, ROLE(SUBJECT_TEACHER), 20261230);
    rules_add_final(draft, ANNA, 4);
    rules_add_final(draft, BORIS, 3);
    rules_add_final(draft, BORIS, 5)->page = SAME_PAGE;
    assert_int_equal(rules_end(f), 0);
    assert_string_equal(report_run(f, &call),
        "№ | Ученик | История | Математика\n"
        "1 | Алиева |  | 4\n"
        "2 | Бакаев |  | 3, 5\n"
        "3 | Висаитова |  | \n");
}

/* ---- a pupil's own page ---- */

#define OWN_PLAN "{'individual_plan_set': {'pupil': 41, 'subject': 120, 'from_day': %d}}"

enum { OWN_PAGE = 139 };

/* The report and the list for signing must agree, while the page lacks a mark or a signature. */
static bool has_own_page(struct rules_fixture *f, uint64_t period)
{
    Zhurnal__V1__GetControlRequest request = ZHURNAL__V1__GET_CONTROL_REQUEST__INIT;
    request.period = period;
    const Zhurnal__V1__GetControlResponse *control =
        views_read_as(f, HEAD, 0, VIEWS_CALL(get_control, reads_get_control), &request);
    bool has = false;
    for (size_t i = 0; i < control->n_pages; i++) {
        has |= control->pages[i]->page->page == OWN_PAGE;
    }
    assert_int_equal(report_count(run(f, period), "Алиева"), has);
    return has;
}

static void open_own_page(struct rules_fixture *f)
{
    rules_wait_until(f, MONDAY, AT(9, 0));
    define_period(f, LATER, PERIOD(QUARTER), JANUARY, 0);
    STORY(f, DEPUTY, MONDAY,
        "{'page_opened': {'page': 139, 'pupil': 41, 'subject': 120, 'year': 100}},"
        "{'teaching_assigned': {'teacher': %d, 'page': 139, 'from_day': %d}}",
        TEACHER, MONDAY);
}

static void an_own_page_is_in_the_terms_of_its_plan_and_in_the_year(void **state)
{
    struct rules_fixture *f = *state;
    open_own_page(f);
    define_period(f, WHOLE_YEAR, PERIOD(YEAR), SET_UP_DAY, 0);
    const struct rules_event plan = STORY(f, DEPUTY, MONDAY, OWN_PLAN, JANUARY);
    assert_false(has_own_page(f, QUARTER));
    assert_true(has_own_page(f, LATER));
    assert_int_equal(story_void(f, DEPUTY, MONDAY, plan), 0);
    assert_false(has_own_page(f, LATER));
    assert_true(has_own_page(f, WHOLE_YEAR));
    STORY(f, DEPUTY, MONDAY,
        "{'individual_plan_set': {'pupil': 41, 'subject': 120, 'from_day': %d, 'to_day': %d}}",
        MONDAY, MONDAY);
    assert_true(has_own_page(f, QUARTER));
    assert_false(has_own_page(f, LATER));
}

/* The page is in the quarter, and in no other, until this event is voided. */
static void expect_to_keep_own_page(struct rules_fixture *f, uint64_t author, const char *event)
{
    const struct rules_event recorded = STORY(f, author, MONDAY, "%s", event);
    assert_true(has_own_page(f, QUARTER));
    assert_false(has_own_page(f, LATER));
    assert_int_equal(story_void(f, author, MONDAY, recorded), 0);
    assert_false(has_own_page(f, QUARTER));
}

static void an_own_page_without_a_plan_hides_nothing(void **state)
{
    struct rules_fixture *f = *state;
    open_own_page(f);
    expect_to_keep_own_page(
        f, TEACHER, "{'lesson_held': {'lesson': 6000, 'page': 139, 'slot': 1}}");
    expect_to_keep_own_page(f, TEACHER,
        "{'final_mark_set': {'pupil': 41, 'page': 139, 'period': 101, "
        "'mark': {'mark_kind': 1, 'number': 5}}}");
    expect_to_keep_own_page(f, SECRETARY,
        "{'marks_brought': {'pupil': 41, 'subject': 120, 'period': 101, "
        "'marks': [{'mark_kind': 1, 'number': 5}]}}");
    story_sign_off(f, OWN_PAGE, QUARTER);
    assert_true(has_own_page(f, QUARTER));
}

#define TEST(name) cmocka_unit_test_setup_teardown(name, rules_set_up, rules_tear_down)

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST(marks_are_not_expected_in_grade_1),
        TEST(a_group_has_the_periods_of_its_pupils),
        TEST(an_exemption_counts_if_it_lasts_to_the_end_of_the_period),
        TEST(an_unlock_opens_its_own_period_and_the_year),
        TEST(subjects_of_one_name_share_a_column),
        TEST(an_own_page_is_in_the_terms_of_its_plan_and_in_the_year),
        TEST(an_own_page_without_a_plan_hides_nothing),
    };
    return cmocka_run_group_tests_name("journal/reports/closing", tests, NULL, NULL);
}
