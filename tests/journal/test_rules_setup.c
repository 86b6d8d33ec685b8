/* How a school and its years are set up: who starts it, and what must stand before the rest. */
#include "proto/short_names.h"
#include "tests/lib/rules_fixture.h"
#include "tests/lib/test.h"

enum { OTHER_SCHOOL = 78, NEW = 5000, HOUR_MS = 60 * 60 * 1000 };

static struct school_draft *as_deputy(struct rules_fixture *f)
{
    return rules_begin(f, DEPUTY, ROLE(DEPUTY), MONDAY);
}

/* ---- the school ---- */

static void add_school(struct school_draft *draft, uint64_t id)
{
    Zhurnal__V1__SchoolRegistered *school = DRAFT_ADD(draft, school_registered, SCHOOL_REGISTERED);
    school->school = id;
    school->name = draft_text(draft, "СОШ № 2");
    draft->draft.school = 0;
}

/* R01 */
static void a_school_is_registered_once(void **state)
{
    struct rules_fixture *f = *state;
    add_school(ledger_begin(&f->ledger, MONDAY), OTHER_SCHOOL);
    assert_int_equal(rules_end_as(f, &ledger_founder), 0);
    uint64_t first = f->ledger.last;
    add_school(ledger_begin(&f->ledger, MONDAY), OTHER_SCHOOL);
    assert_int_equal(rules_end_as(f, &ledger_founder), RULE_STANDS_ALREADY);
    assert_int_equal(f->verdict.first_index, first);
}

static void grant(struct school_draft *draft, uint64_t person, Zhurnal__V1__Role role)
{
    Zhurnal__V1__RoleGranted *granted = DRAFT_ADD(draft, role_granted, ROLE_GRANTED);
    granted->person = person;
    granted->role = role;
}

static void nothing_is_recorded_in_an_unknown_school(void **state)
{
    struct rules_fixture *f = *state;
    struct school_draft *draft = ledger_begin(&f->ledger, MONDAY);
    draft->draft.school = OTHER_SCHOOL;
    grant(draft, HEAD, ROLE(HEAD));
    assert_int_equal(rules_end_as(f, &ledger_founder), RULE_SCHOOL_UNKNOWN);
    assert_int_equal(f->verdict.about, OTHER_SCHOOL);
}

static void set_offset(struct school_draft *draft, int64_t from_ms, int32_t minutes)
{
    Zhurnal__V1__UtcOffsetSet *set = DRAFT_ADD(draft, utc_offset_set, UTC_OFFSET_SET);
    set->from_ms = from_ms;
    set->minutes = minutes;
}

static void the_offset_from_utc_changes_in_the_future_alone(void **state)
{
    struct rules_fixture *f = *state;
    int64_t next_ms = f->ledger.clock_ms + 1000; /* When the next entry is recorded. */
    set_offset(rules_begin(f, HEAD, ROLE(HEAD), MONDAY), next_ms, 240);
    assert_int_equal(rules_end(f), RULE_IN_PAST);
    set_offset(rules_begin(f, HEAD, ROLE(HEAD), MONDAY), next_ms + HOUR_MS, 24 * 60);
    assert_int_equal(rules_end(f), RULE_VALUE_MISSING);
    set_offset(ledger_begin(&f->ledger, MONDAY), next_ms + HOUR_MS, 240);
    assert_int_equal(rules_end_as(f, &ledger_founder), 0);
}

/* ---- policy ---- */

static void adopt(struct school_draft *draft, uint32_t next_day_minutes)
{
    Zhurnal__V1__PolicyAdopted *adopted = DRAFT_ADD(draft, policy_adopted, POLICY_ADOPTED);
    adopted->next_day_minutes = next_day_minutes;
}

static void appoint(struct school_draft *draft, uint32_t from_day, uint32_t to_day)
{
    Zhurnal__V1__ActingHeadAppointed *appointed =
        DRAFT_ADD(draft, acting_head_appointed, ACTING_HEAD_APPOINTED);
    appointed->person = DEPUTY;
    appointed->from_day = from_day;
    appointed->to_day = to_day;
}

/* R12 */
static void only_a_head_adopts_policy(void **state)
{
    struct rules_fixture *f = *state;
    appoint(rules_begin(f, HEAD, ROLE(HEAD), MONDAY), TUESDAY, TUESDAY);
    assert_int_equal(rules_end_at(f, MONDAY, AT(23, 0)), 0);
    adopt(rules_begin(f, DEPUTY, ROLE(DEPUTY), TUESDAY), 600);
    assert_int_equal(rules_end(f), RULE_ROLE_MAY_NOT);
    adopt(rules_begin(f, DEPUTY, ROLE(HEAD), TUESDAY), 600);
    assert_int_equal(rules_end_at(f, MONDAY, AT(24, 0) - 1), RULE_ROLE_NOT_HELD);
    adopt(rules_begin(f, DEPUTY, ROLE(HEAD), TUESDAY), 600);
    assert_int_equal(rules_end_at(f, TUESDAY, 0), 0);
    adopt(rules_begin(f, DEPUTY, ROLE(HEAD), WEDNESDAY), 600);
    assert_int_equal(rules_end_at(f, WEDNESDAY, 0), RULE_ROLE_NOT_HELD);
}

static void add_homework(struct school_draft *draft, uint64_t lesson)
{
    Zhurnal__V1__HomeworkSet *set = DRAFT_ADD(draft, homework_set, HOMEWORK_SET);
    set->lesson = lesson;
    set->text = draft_text(draft, "§ 14");
}

/* R01: each lesson is judged by the policy of its own day. */
static void a_policy_holds_from_its_day_on(void **state)
{
    struct rules_fixture *f = *state;
    rules_hold_lesson(f, LESSON, MONDAY, 1);
    adopt(rules_begin(f, HEAD, ROLE(HEAD), MONDAY - 1), 600);
    assert_int_equal(rules_end(f), RULE_IN_PAST);
    adopt(rules_begin(f, HEAD, ROLE(HEAD), TUESDAY), 600);
    assert_int_equal(rules_end(f), 0);
    rules_hold_lesson(f, LESSON + 1, TUESDAY, 1);
    add_homework(rules_begin(f, TEACHER, ROLE(SUBJECT_TEACHER), MONDAY), LESSON);
    assert_int_equal(rules_end_at(f, TUESDAY, AT(10, 0)), 0);
    assert_int_equal(f->verdict.events[0].timeliness, ZHURNAL__V1__TIMELINESS__TIMELINESS_ON_TIME);
    add_homework(rules_begin(f, TEACHER, ROLE(SUBJECT_TEACHER), TUESDAY), LESSON + 1);
    assert_int_equal(rules_end_at(f, WEDNESDAY, AT(10, 0)), 0);
    assert_int_equal(f->verdict.events[0].timeliness, ZHURNAL__V1__TIMELINESS__TIMELINESS_LATE);
}

/* ---- years ---- */

static void add_year(struct school_draft *draft, uint32_t first_day, uint32_t last_day)
{
    Zhurnal__V1__SchoolYearOpened *year = DRAFT_ADD(draft, school_year_opened, SCHOOL_YEAR_OPENED);
    year->year = NEW;
    year->first_day = first_day;
    year->last_day = last_day;
    year->week_days = 5;
}

static void school_years_do_not_overlap(void **state)
{
    struct rules_fixture *f = *state;
    add_year(as_deputy(f), 20270901, 20270831);
    assert_int_equal(rules_end(f), RULE_DAYS_REVERSED);
    add_year(as_deputy(f), 20270531, 20280531);
    assert_int_equal(rules_end(f), RULE_STANDS_ALREADY);
    add_year(as_deputy(f), 20270601, 20280531);
    assert_int_equal(rules_end(f), 0);
}

struct period {
    Zhurnal__V1__PeriodKind kind;
    uint32_t first_day, last_day, first_grade, last_grade;
};

static enum rule define_period(struct rules_fixture *f, uint64_t id, const struct period *period)
{
    Zhurnal__V1__PeriodDefined *defined =
        rules_define_period(as_deputy(f), id, period->kind, period->first_day, period->last_day);
    defined->first_grade = period->first_grade;
    defined->last_grade = period->last_grade;
    return rules_end(f);
}

/* The fixture has the second quarter, for all grades. */
static void periods_of_one_kind_do_not_overlap_for_a_grade(void **state)
{
    struct rules_fixture *f = *state;
    const Zhurnal__V1__PeriodKind quarter = ZHURNAL__V1__PERIOD_KIND__PERIOD_KIND_QUARTER;
    const Zhurnal__V1__PeriodKind half = ZHURNAL__V1__PERIOD_KIND__PERIOD_KIND_HALF_YEAR;
    const Zhurnal__V1__PeriodKind exam = ZHURNAL__V1__PERIOD_KIND__PERIOD_KIND_EXAM;
    const struct {
        struct period period;
        enum rule rule;
    } cases[] = {
        {{quarter, 20260901, 20261105, 0, 0}, RULE_PERIOD_OVERLAPS},
        {{quarter, 20260901, 20261024, 0, 0}, 0},
        {{half, 20260901, 20261230, 10, 11}, 0},
        {{half, 20261101, 20261231, 11, 12}, RULE_PERIOD_OVERLAPS},
        {{half, 20261101, 20261231, 8, 9}, 0},
        {{half, 20261101, 20261231, 9, 8}, RULE_VALUE_MISSING},
        {{quarter, 20270406, 20270601, 0, 0}, RULE_OUTSIDE_YEAR},
        {{exam, 20270601, 20270620, 9, 9}, 0},
    };
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        assert_int_equal(define_period(f, NEW + i, &cases[i].period), cases[i].rule);
    }
    assert_int_equal(define_period(f, NEW + 1, &cases[1].period), RULE_STANDS_ALREADY);
}

static void add_quarter(struct school_draft *draft, uint32_t last_day)
{
    rules_define_period(
        draft, NEW, ZHURNAL__V1__PERIOD_KIND__PERIOD_KIND_QUARTER, 20260901, last_day);
}

/* Until then the days of holidays may move. */
static void a_period_stays_once_a_page_is_signed_off(void **state)
{
    struct rules_fixture *f = *state;
    add_quarter(as_deputy(f), 20261024);
    assert_int_equal(rules_end_at(f, MONDAY, AT(9, 0)), 0);
    struct rules_event defined = rules_event(f, 1);
    add_quarter(as_deputy(f), 20261026);
    rules_replace(f->ledger.draft, &defined, 0);
    assert_int_equal(rules_end(f), 0);
    defined = rules_event(f, 1);
    Zhurnal__V1__PageSignedOff *signed_off =
        DRAFT_ADD(as_deputy(f), page_signed_off, PAGE_SIGNED_OFF);
    signed_off->page = PAGE;
    signed_off->period = NEW;
    signed_off->seen_index = f->ledger.last;
    assert_int_equal(rules_end(f), 0);
    add_quarter(as_deputy(f), 20261024);
    rules_replace(f->ledger.draft, &defined, 0);
    assert_int_equal(rules_end(f), RULE_SIGNED_OFF);
}

static void a_day_is_free_or_has_the_lessons_of_another(void **state)
{
    struct rules_fixture *f = *state;
    const struct {
        bool no_lessons;
        uint32_t as_weekday;
        enum rule rule;
    } cases[] = {{true, 0, 0}, {false, 5, 0}, {true, 5, RULE_VALUE_MISSING},
        {false, 0, RULE_VALUE_MISSING}, {false, 8, RULE_VALUE_MISSING}};
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        Zhurnal__V1__CalendarDaySet *set =
            DRAFT_ADD(as_deputy(f), calendar_day_set, CALENDAR_DAY_SET);
        set->no_lessons = cases[i].no_lessons;
        set->as_weekday = cases[i].as_weekday;
        assert_int_equal(rules_end(f), cases[i].rule);
    }
}

/* ---- classes, groups, pages ---- */

static void a_class_stands_in_a_year_and_once(void **state)
{
    struct rules_fixture *f = *state;
    const struct {
        uint64_t id, year;
        uint32_t grade;
        enum rule rule;
    } cases[] = {{NEW, NEW, 5, RULE_YEAR_UNKNOWN}, {NEW, YEAR, 0, RULE_VALUE_MISSING},
        {CLASS, YEAR, 5, RULE_STANDS_ALREADY}, {NEW, YEAR, 5, 0}};
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        Zhurnal__V1__ClassFormed *formed = DRAFT_ADD(as_deputy(f), class_formed, CLASS_FORMED);
        formed->class_id = cases[i].id;
        formed->year = cases[i].year;
        formed->grade = cases[i].grade;
        assert_int_equal(rules_end(f), cases[i].rule);
    }
}

/* A family read the messages to a class that had the id of its child. Until level 8 it was taken.
 */
static void an_id_names_one_person_class_or_group(void **state)
{
    struct rules_fixture *f = *state;
    enum rule rule =
        ledger_state(&f->journal).level >= LEVEL_OF_PRESENCE ? RULE_ID_TAKEN : RULE_UNSPECIFIED;
    Zhurnal__V1__ClassFormed *formed = DRAFT_ADD(as_deputy(f), class_formed, CLASS_FORMED);
    formed->class_id = ANNA;
    formed->year = YEAR;
    formed->grade = 5;
    assert_int_equal(rules_end(f), rule);
    assert_int_equal(f->verdict.about, rule != 0 ? ANNA : 0);
    Zhurnal__V1__GroupFormed *group = DRAFT_ADD(as_deputy(f), group_formed, GROUP_FORMED);
    group->group = OTHER_CLASS;
    group->year = YEAR;
    assert_int_equal(rules_end(f), rule);
    group = DRAFT_ADD(as_deputy(f), group_formed, GROUP_FORMED);
    group->group = NEW;
    group->year = YEAR;
    assert_int_equal(rules_end(f), 0);
    struct school_draft *draft = rules_begin(f, SECRETARY, ROLE(SECRETARY), MONDAY);
    Zhurnal__V1__PersonRegistered *person = DRAFT_ADD(draft, person_registered, PERSON_REGISTERED);
    person->person = NEW;
    assert_int_equal(rules_end(f), rule);
}

/* R33, R36: the refusal names what is missing. */
static void a_page_needs_its_class_subject_and_year(void **state)
{
    struct rules_fixture *f = *state;
    rules_open_page(as_deputy(f), NEW, 991, SUBJECT);
    assert_int_equal(rules_end(f), RULE_CLASS_UNKNOWN);
    assert_int_equal(f->verdict.about, 991);
    rules_open_page(as_deputy(f), NEW, OTHER_CLASS, 992);
    assert_int_equal(rules_end(f), RULE_SUBJECT_UNKNOWN);
    assert_int_equal(f->verdict.about, 992);
    rules_open_page(as_deputy(f), NEW, OTHER_CLASS, SUBJECT)->year = 993;
    assert_int_equal(rules_end(f), RULE_YEAR_UNKNOWN);
    assert_int_equal(f->verdict.about, 993);
    rules_open_page(as_deputy(f), NEW, OTHER_CLASS, SUBJECT);
    assert_int_equal(rules_end(f), 0);
}

static void add_lesson(struct school_draft *draft, uint64_t page)
{
    Zhurnal__V1__LessonHeld *held = DRAFT_ADD(draft, lesson_held, LESSON_HELD);
    held->lesson = LESSON;
    held->page = page;
    held->slot = 1;
}

/* R33, R35: a teacher writes on the pages that are his today. */
static void a_lesson_needs_a_page_and_its_teacher(void **state)
{
    struct rules_fixture *f = *state;
    add_lesson(rules_begin(f, TEACHER, ROLE(SUBJECT_TEACHER), SET_UP_DAY), NEW);
    assert_int_equal(rules_end(f), RULE_PAGE_UNKNOWN);
    assert_int_equal(f->verdict.about, NEW);
    rules_open_page(as_deputy(f), NEW, OTHER_CLASS, SUBJECT);
    assert_int_equal(rules_end(f), 0);
    add_lesson(rules_begin(f, TEACHER, ROLE(SUBJECT_TEACHER), SET_UP_DAY), NEW);
    assert_int_equal(rules_end(f), RULE_NOT_OWN_PAGE);
    struct school_draft *draft = as_deputy(f);
    rules_assign(draft, TEACHER, NEW, SET_UP_DAY);
    assert_int_equal(rules_end(f), 0);
    add_lesson(rules_begin(f, TEACHER, ROLE(SUBJECT_TEACHER), SET_UP_DAY), NEW);
    assert_int_equal(rules_end(f), 0);
}

/* R32: who is late with the set-up is late in the report of 5 September; nothing is refused for it,
 * and lessons do not wait for it. */
static void the_year_is_set_up_after_the_first_lesson_too(void **state)
{
    struct rules_fixture *f = *state;
    enum { SEPTEMBER_6 = 20260906 };
    rules_hold_lesson(f, LESSON, SET_UP_DAY, 1); /* No period has this day yet. */
    add_quarter(rules_begin(f, DEPUTY, ROLE(DEPUTY), SEPTEMBER_6), 20261024);
    assert_int_equal(rules_end_at(f, SEPTEMBER_6, AT(0, 1)), 0);
}

static void a_class_has_one_page_in_a_subject(void **state)
{
    struct rules_fixture *f = *state;
    rules_open_page(as_deputy(f), NEW, OTHER_CLASS, SUBJECT);
    assert_int_equal(rules_end(f), 0);
    uint64_t first = f->ledger.last;
    rules_open_page(as_deputy(f), NEW + 1, OTHER_CLASS, SUBJECT);
    assert_int_equal(rules_end(f), RULE_STANDS_ALREADY);
    assert_int_equal(f->verdict.first_index, first);
}

static Zhurnal__V1__PlanSet *add_topic(struct school_draft *draft, uint32_t number)
{
    Zhurnal__V1__PlanSet *set = DRAFT_ADD(draft, plan_set, PLAN_SET);
    set->page = PAGE;
    set->n_topics = 1;
    set->topics = draft_alloc(draft, sizeof(struct Zhurnal__V1__PlanTopic *));
    set->topics[0] = draft_message(draft, &zhurnal__v1__plan_topic__descriptor);
    set->topics[0]->number = number;
    set->topics[0]->topic = draft_text(draft, "Проценты");
    return set;
}

static void the_plan_is_the_teachers_own(void **state)
{
    struct rules_fixture *f = *state;
    add_topic(rules_begin(f, OTHER_TEACHER, ROLE(SUBJECT_TEACHER), MONDAY), 1);
    assert_int_equal(rules_end(f), RULE_NOT_OWN_PAGE);
    add_topic(rules_begin(f, TEACHER, ROLE(SUBJECT_TEACHER), MONDAY), 0);
    assert_int_equal(rules_end(f), RULE_VALUE_MISSING);
    add_topic(rules_begin(f, TEACHER, ROLE(SUBJECT_TEACHER), MONDAY), 1);
    assert_int_equal(rules_end(f), 0);
}

enum { NEXT_YEAR = 1001, NEXT_CLASS, NEXT_PAGE, NEXT_SEPTEMBER = 20270901 };

static void add_next_year(struct school_draft *draft, uint32_t last_day)
{
    Zhurnal__V1__SchoolYearOpened *year = DRAFT_ADD(draft, school_year_opened, SCHOOL_YEAR_OPENED);
    year->year = NEXT_YEAR;
    year->first_day = NEXT_SEPTEMBER;
    year->last_day = last_day;
    year->week_days = 5;
}

static void open_next_year(struct rules_fixture *f)
{
    struct school_draft *draft = rules_begin(f, DEPUTY, ROLE(DEPUTY), MONDAY);
    add_next_year(draft, 20280526);
    Zhurnal__V1__ClassFormed *formed = DRAFT_ADD(draft, class_formed, CLASS_FORMED);
    formed->class_id = NEXT_CLASS;
    formed->year = NEXT_YEAR;
    formed->grade = 6;
    Zhurnal__V1__PageOpened *page = DRAFT_ADD(draft, page_opened, PAGE_OPENED);
    page->page = NEXT_PAGE;
    page->owner_case = ZHURNAL__V1__PAGE_OPENED__OWNER_CLASS_ID;
    page->class_id = NEXT_CLASS;
    page->subject = SUBJECT;
    page->year = NEXT_YEAR;
    rules_assign(draft, TEACHER, NEXT_PAGE, NEXT_SEPTEMBER);
    assert_int_equal(rules_end(f), 0);
}

static void a_plan_is_made_before_the_year_begins(void **state)
{
    struct rules_fixture *f = *state;
    open_next_year(f);
    add_topic(rules_begin(f, OTHER_TEACHER, ROLE(SUBJECT_TEACHER), MONDAY), 1)->page = NEXT_PAGE;
    assert_int_equal(rules_end(f), RULE_NOT_OWN_PAGE);
    add_topic(rules_begin(f, TEACHER, ROLE(SUBJECT_TEACHER), MONDAY), 1)->page = NEXT_PAGE;
    assert_int_equal(rules_end(f), 0);
}

/* The school prolongs it after a quarantine. */
static void each_year_has_its_own_pages(void **state)
{
    enum { PROLONGED = 20280530 };
    struct rules_fixture *f = *state;
    open_next_year(f);
    struct rules_event opened = rules_event(f, 1);
    const struct {
        uint32_t day;
        uint64_t page;
        enum rule rule;
    } cases[] = {{20270531, NEXT_PAGE, RULE_OUTSIDE_YEAR}, {NEXT_SEPTEMBER, NEXT_PAGE, 0},
        {NEXT_SEPTEMBER, PAGE, RULE_OUTSIDE_YEAR}, {PROLONGED, NEXT_PAGE, RULE_OUTSIDE_YEAR},
        {PROLONGED, NEXT_PAGE, 0}};
    enum { CASES = sizeof cases / sizeof *cases };
    for (size_t i = 0; i < CASES; i++) {
        if (i == CASES - 1) {
            add_next_year(as_deputy(f), PROLONGED);
            rules_replace(f->ledger.draft, &opened, 0);
            f->ledger.draft->events[0]->day = MONDAY;
            assert_int_equal(rules_end(f), 0);
        }
        add_lesson(rules_begin(f, TEACHER, ROLE(SUBJECT_TEACHER), cases[i].day), cases[i].page);
        f->ledger.draft->events[0]->lesson_held->lesson = LESSON + i;
        assert_int_equal(rules_end_at(f, cases[i].day, AT(9, (int64_t)i)), cases[i].rule);
    }
}

#define RULES_TEST(name) cmocka_unit_test_setup_teardown(name, rules_set_up, rules_tear_down)

int main(void)
{
    const struct CMUnitTest tests[] = {
        RULES_TEST(a_school_is_registered_once),
        RULES_TEST(nothing_is_recorded_in_an_unknown_school),
        RULES_TEST(the_offset_from_utc_changes_in_the_future_alone),
        RULES_TEST(only_a_head_adopts_policy),
        RULES_TEST(a_policy_holds_from_its_day_on),
        RULES_TEST(school_years_do_not_overlap),
        RULES_TEST(periods_of_one_kind_do_not_overlap_for_a_grade),
        RULES_TEST(a_period_stays_once_a_page_is_signed_off),
        RULES_TEST(a_day_is_free_or_has_the_lessons_of_another),
        RULES_TEST(a_class_stands_in_a_year_and_once),
        RULES_TEST(an_id_names_one_person_class_or_group),
        cmocka_unit_test_setup_teardown(
            an_id_names_one_person_class_or_group, rules_set_up_at_level_4, rules_tear_down),
        RULES_TEST(a_page_needs_its_class_subject_and_year),
        RULES_TEST(a_lesson_needs_a_page_and_its_teacher),
        RULES_TEST(the_year_is_set_up_after_the_first_lesson_too),
        RULES_TEST(a_class_has_one_page_in_a_subject),
        RULES_TEST(the_plan_is_the_teachers_own),
        RULES_TEST(a_plan_is_made_before_the_year_begins),
        RULES_TEST(each_year_has_its_own_pages),
    };
    return cmocka_run_group_tests_name("journal/rules/setup", tests, NULL, NULL);
}
