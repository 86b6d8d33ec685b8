/* The end of a school year in the node: debts, decisions, retakes, and the reports about them. */
#include "proto/words/promotion.h"
#include "tests/lib/report_fixture.h"
#include "tests/lib/story.h"
#include "tests/lib/test.h"

#include <stdio.h>

#define RESULTS     VIEWS_CALL(get_year_results, reads_get_year_results)
#define PLACE(name) ZHURNAL__V1__PUPIL_PLACE__PUPIL_PLACE_##name
#define PERIOD                                                                                     \
    "{'period_defined': {'period': %d, 'year': 100, 'period_kind': %d, 'number': 1, 'first_day': " \
    "%d, 'last_day': %d}}"
#define DECIDED "{'year_decided': {'pupil': %d, 'year': 100, 'decision': %d, 'next_class': '%s'}}"
#define UNLOCK  "{'unlock_granted': {'page': %d, 'period': %d, 'to_day': %d, 'reason_part': 1}}"
#define LEFT \
    "{'pupil_left': {'pupil': 41, 'class_id': 110, 'leaving_reason': 2, 'destination_part': 1}}"

enum { WHOLE = 2000, EXAM, OVERALL, NEXT_YEAR, NEXT_CLASS, TWIN };
enum {
    MAY = 20270527,
    JUNE = 20270625,
    AUGUST = 20270825,
    SEPTEMBER = 20270901,
    OCTOBER = 20271013
};
enum { SLIP = 1, REASSESSED = 2 };

/* Anna has a 5 in mathematics, Boris a 2, and Vera no mark. Returns the mark of Boris. */
static struct rules_event end_lessons(struct rules_fixture *f)
{
    STORY(f, HEAD, MONDAY, "{'policy_adopted': {'refuse_after_days': 14, 'order_number': '1'}}");
    STORY(f, DEPUTY, MONDAY, PERIOD "," PERIOD "," PERIOD, WHOLE, 4, SET_UP_DAY, 20270531, EXAM, 5,
        20270601, 20270630, OVERALL, 6, 20270601, 20270630);
    for (int pupil = ANNA; pupil <= VERA; pupil++) {
        STORY(f, DEPUTY, MONDAY, "{'exemption_set': {'pupil': %d, 'subject': 121}}", pupil);
    }
    rules_wait_until(f, MONDAY, AT(9, 0));
    STORY(f, TEACHER, MONDAY, STORY_FINAL, BORIS, QUARTER, 3);
    rules_wait_until(f, MAY, AT(9, 0));
    STORY(f, TEACHER, MAY, STORY_FINAL, ANNA, WHOLE, 5);
    return STORY(f, TEACHER, MAY, STORY_FINAL, BORIS, WHOLE, 2);
}

static void sign_off(struct rules_fixture *f, int page)
{
    STORY(f, HEAD, MAY, "{'page_signed_off': {'page': %d, 'period': %d, 'seen_index': %d}}", page,
        WHOLE, (int)f->ledger.last);
}

static void close_year(struct rules_fixture *f)
{
    rules_wait_until(f, JUNE, AT(9, 0));
    sign_off(f, PAGE);
    sign_off(f, OTHER_PAGE);
    STORY(f, HEAD, JUNE, "{'year_closed': {'year': 100}}");
}

static void promote_boris(struct rules_fixture *f)
{
    rules_wait_until(f, AUGUST, AT(9, 0));
    STORY(f, DEPUTY, SEPTEMBER,
        "{'school_year_opened': {'year': %d, 'first_day': 20270901, 'last_day': 20280531, "
        "'week_days': 5}},"
        "{'class_formed': {'class_id': %d, 'year': %d, 'grade': 6, 'letter': 'А'}},"
        "{'pupil_moved': {'pupil': 42, 'from_class': 110, 'to_class': %d}}",
        NEXT_YEAR, NEXT_CLASS, NEXT_YEAR, NEXT_CLASS);
}

static enum rule correct(
    struct rules_fixture *f, uint64_t teacher, struct rules_event *mark, int reason, int number)
{
    const enum rule rule = story_try(f, teacher, MAY,
        "{'replaces': %s, 'correction_reason': %d, 'final_mark_set': {'pupil': 42, 'page': 130, "
        "'period': %d, 'mark': {'mark_kind': 1, 'number': %d}}}",
        story_ref(*mark), reason, WHOLE, number);
    *mark = rule == 0 ? rules_event(f, 1) : *mark;
    return rule;
}

static const Zhurnal__V1__GetYearResultsResponse *read_as(
    struct rules_fixture *f, uint64_t person, uint64_t pupil)
{
    Zhurnal__V1__GetYearResultsRequest request = ZHURNAL__V1__GET_YEAR_RESULTS_REQUEST__INIT;
    request.year = YEAR;
    request.pupil = pupil;
    return views_read_as(f, person, 0, RESULTS, &request);
}

static const Zhurnal__V1__PupilYear *row_of(struct rules_fixture *f, uint64_t pupil)
{
    const Zhurnal__V1__GetYearResultsResponse *results = read_as(f, DEPUTY, pupil);
    assert_int_equal(results->n_pupils, 1);
    return results->pupils[0];
}

static void proposals_follow_from_the_marks(void **state)
{
    struct rules_fixture *f = *state;
    struct rules_event mark = end_lessons(f);
    const Zhurnal__V1__GetYearResultsResponse *results = read_as(f, DEPUTY, 0);
    assert_int_equal(results->n_pupils, 3);
    assert_int_equal(results->pupils[0]->proposal, YEAR_DECISION(PROMOTED));
    assert_string_equal(results->pupils[0]->proposed_class, "6А");
    assert_int_equal(results->pupils[1]->proposal, YEAR_DECISION(CONDITIONAL));
    assert_int_equal(results->pupils[1]->n_debts, 1);
    assert_int_equal(results->pupils[1]->debts[0]->n_period_marks, 1);
    assert_int_equal(results->pupils[2]->proposal, 0);
    assert_int_equal(results->pupils[2]->n_missing, 1);
    assert_string_equal(results->pupils[2]->missing[0]->subject_name, "Математика");

    static const int grades[][3] = {{4, 0, 0},
        {9, YEAR_DECISION(EXAMS_IN_SEPTEMBER), YEAR_DECISION(NOT_ADMITTED)},
        {10, YEAR_DECISION(CONDITIONAL), 0}};
    for (int i = 0; i < 3; i++) {
        STORY(f, DEPUTY, MAY,
            "{'class_formed': {'class_id': %d, 'year': 100, 'grade': %d, 'letter': 'А'}}", 3000 + i,
            grades[i][0]);
        rules_move_pupil(f, BORIS, i == 0 ? CLASS : 2999 + (uint64_t)i, 3000 + (uint64_t)i, MAY);
        assert_int_equal(row_of(f, BORIS)->proposal, grades[i][1]);
        assert_int_equal(row_of(f, BORIS)->proposed_admission, grades[i][2]);
    }
    assert_int_equal(correct(f, TEACHER, &mark, SLIP, 4), 0); /* A slip was never a debt. */
    assert_int_equal(row_of(f, BORIS)->n_debts, 0);
}

static void who_was_not_admitted_is_proposed_no_certificate(void **state)
{
    struct rules_fixture *f = *state;
    (void)end_lessons(f);
    STORY(f, DEPUTY, MAY,
        "{'class_formed': {'class_id': 3000, 'year': 100, 'grade': 9, 'letter': 'А'}}");
    rules_move_pupil(f, ANNA, CLASS, 3000, MAY);
    STORY(f, DEPUTY, MAY, DECIDED, ANNA, YEAR_DECISION(NOT_ADMITTED), "");
    assert_int_equal(row_of(f, ANNA)->n_debts, 0);
    assert_int_equal(row_of(f, ANNA)->proposal, YEAR_DECISION(EXAMS_IN_SEPTEMBER));
    STORY(f, DEPUTY, MAY, DECIDED, ANNA, YEAR_DECISION(ADMITTED), "");
    assert_int_equal(row_of(f, ANNA)->proposal, YEAR_DECISION(GRADUATED));
}

static void graduation_waits_for_the_overall_marks(void **state)
{
    enum { NINTH = 3000, NINTH_PAGE };
    static const char FINAL[] = "{'final_mark_set': {'pupil': %d, 'page': %d, 'period': %d, "
                                "'mark': {'mark_kind': 1, 'number': 5}}}";
    struct rules_fixture *f = *state;
    (void)end_lessons(f);
    STORY(f, DEPUTY, MAY,
        "{'class_formed': {'class_id': 3000, 'year': 100, 'grade': 9, 'letter': 'А'}},"
        "{'page_opened': {'page': 3001, 'class_id': 3000, 'subject': 120, 'year': 100}},"
        "{'teaching_assigned': {'teacher': 21, 'page': 3001, 'from_day': %d}}",
        SET_UP_DAY);
    rules_move_pupil(f, ANNA, CLASS, NINTH, MAY);
    rules_move_pupil(f, VERA, CLASS, NINTH, MAY);
    STORY(f, TEACHER, MAY, FINAL, VERA, NINTH_PAGE, WHOLE);
    const Zhurnal__V1__PupilYear *row = row_of(f, ANNA);
    assert_int_equal(row->proposal, 0);
    assert_int_equal(row->proposed_admission, YEAR_DECISION(ADMITTED));
    assert_int_equal(row->n_missing, 0);
    assert_int_equal(row->n_missing_overall, 1);
    assert_int_equal(row->missing_overall[0]->page, NINTH_PAGE);

    rules_wait_until(f, JUNE, AT(9, 0));
    STORY(f, TEACHER, JUNE, FINAL, ANNA, NINTH_PAGE, OVERALL);
    assert_int_equal(row_of(f, ANNA)->proposal, YEAR_DECISION(GRADUATED));
    assert_int_equal(row_of(f, ANNA)->n_missing_overall, 0);
    STORY(f, DEPUTY, JUNE, DECIDED, VERA, YEAR_DECISION(EXAMS_IN_SEPTEMBER), "");
    assert_int_equal(row_of(f, VERA)->n_missing_overall, 1);
    STORY(f, DEPUTY, JUNE, DECIDED, VERA, YEAR_DECISION(GRADUATED), "");
    assert_int_equal(row_of(f, VERA)->n_missing_overall, 0);
}

static void each_reads_only_the_own_pupils(void **state)
{
    static const struct {
        uint64_t person, class_id, pupil;
        int status;
    } cases[] = {{GUARDIAN, 0, ANNA, STATUS_OK}, {GUARDIAN, 0, BORIS, STATUS_DENIED},
        {GUARDIAN, CLASS, 0, STATUS_DENIED}, {GUARDIAN, 0, 0, STATUS_DENIED},
        {SECRETARY, 0, 0, STATUS_DENIED}, {CLASS_TEACHER, CLASS, 0, STATUS_OK},
        {CLASS_TEACHER, OTHER_CLASS, 0, STATUS_DENIED}, {TEACHER, CLASS, 0, STATUS_DENIED},
        {TEACHER, 0, BORIS, STATUS_DENIED}};
    struct rules_fixture *f = *state;
    (void)end_lessons(f);
    STORY(f, DEPUTY, MAY, DECIDED, BORIS, YEAR_DECISION(CONDITIONAL), "6А");
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        Zhurnal__V1__GetYearResultsRequest request = ZHURNAL__V1__GET_YEAR_RESULTS_REQUEST__INIT;
        request.year = YEAR;
        request.class_id = cases[i].class_id;
        request.pupil = cases[i].pupil;
        assert_int_equal(views_try_as(f, cases[i].person, 0, RESULTS, &request), cases[i].status);
    }
    assert_int_equal(read_as(f, GUARDIAN, ANNA)->n_pupils, 1);
    assert_int_equal(read_as(f, OTHER_TEACHER, 0)->n_pupils, 0);
    assert_int_equal(read_as(f, TEACHER, 0)->n_pupils, 1);
    assert_null(read_as(f, TEACHER, 0)->pupils[0]->decided);
}

static bool diary_says_conditional(struct rules_fixture *f, uint64_t pupil)
{
    Zhurnal__V1__GetDiaryRequest request = ZHURNAL__V1__GET_DIARY_REQUEST__INIT;
    request.pupil = pupil;
    request.from_day = request.to_day = MAY;
    request.with_hours = true;
    const Zhurnal__V1__GetDiaryResponse *diary =
        views_read_as(f, DEPUTY, 0, VIEWS_CALL(get_diary, reads_get_diary), &request);
    return diary->was_conditional;
}

static void a_diary_says_who_may_have_debts(void **state)
{
    struct rules_fixture *f = *state;
    (void)end_lessons(f);
    assert_false(diary_says_conditional(f, BORIS));
    STORY(f, DEPUTY, MAY, DECIDED, BORIS, YEAR_DECISION(CONDITIONAL), "6А");
    STORY(f, DEPUTY, MAY, DECIDED, ANNA, YEAR_DECISION(PROMOTED), "6А");
    assert_true(diary_says_conditional(f, BORIS));
    assert_false(diary_says_conditional(f, ANNA));
}

static void a_debt_is_retaken_in_a_closed_year(void **state)
{
    struct rules_fixture *f = *state;
    struct rules_event mark = end_lessons(f);
    STORY(f, DEPUTY, MAY, DECIDED, BORIS, YEAR_DECISION(CONDITIONAL), "6А");
    assert_int_equal(row_of(f, BORIS)->place, PLACE(WAITING));
    rules_wait_until(f, JUNE, AT(9, 0));
    assert_int_equal(correct(f, TEACHER, &mark, REASSESSED, 3), RULE_TOO_LATE);
    close_year(f);
    STORY(
        f, DEPUTY, JUNE, "{'teaching_ended': {'teacher': 21, 'page': 130, 'last_day': %d}}", JUNE);
    promote_boris(f);
    rules_wait_until(f, OCTOBER, AT(9, 0));
    assert_int_equal(row_of(f, BORIS)->debts[0]->page->n_teachers, 0);
    STORY(f, DEPUTY, OCTOBER,
        "{'teaching_assigned': {'teacher': 22, 'page': 130, 'from_day': %d, 'to_day': %d}}",
        OCTOBER, OCTOBER + 3);
    assert_int_equal(correct(f, OTHER_TEACHER, &mark, REASSESSED, 2), RULE_PAGE_LOCKED);
    assert_int_equal(
        story_try(f, DEPUTY, OCTOBER, UNLOCK, OTHER_PAGE, WHOLE, OCTOBER), RULE_ROLE_MAY_NOT);
    assert_int_equal(
        story_try(f, DEPUTY, OCTOBER, UNLOCK, PAGE, QUARTER, OCTOBER), RULE_ROLE_MAY_NOT);
    STORY(f, DEPUTY, OCTOBER, UNLOCK, PAGE, WHOLE, OCTOBER + 3);
    assert_int_equal(read_as(f, OTHER_TEACHER, 0)->pupils[0]->debts[0]->open_to_day, OCTOBER + 3);
    assert_int_equal(correct(f, OTHER_TEACHER, &mark, REASSESSED, 2), 0);
    assert_false(row_of(f, BORIS)->debts[0]->settled);
    assert_int_equal(read_as(f, DEPUTY, 0)->changed_marks, 0);
    assert_int_equal(correct(f, OTHER_TEACHER, &mark, REASSESSED, 4), 0);
    assert_int_equal(correct(f, OTHER_TEACHER, &mark, SLIP, 3), 0);
    assert_int_equal(
        story_try(f, DEPUTY, OCTOBER, UNLOCK, PAGE, WHOLE, OCTOBER), RULE_ROLE_MAY_NOT);
    STORY(f, DEPUTY, OCTOBER, DECIDED, BORIS, YEAR_DECISION(PROMOTED), "6А");

    const Zhurnal__V1__PupilYear *row = row_of(f, BORIS);
    assert_true(row->was_conditional && row->debts[0]->settled);
    assert_int_equal(row->decided->decision, YEAR_DECISION(PROMOTED));
    assert_string_equal(row->class_name, "5А");
    assert_string_equal(row->class_name_today, "6А");
    assert_int_equal(row->debts[0]->mark->number, 2);
    assert_int_equal(row->debts[0]->n_retakes, 2);
    assert_int_equal(row->debts[0]->retakes[0]->mark->number, 2);
    assert_int_equal(row->debts[0]->retakes[1]->mark->number, 3);
    assert_int_equal(read_as(f, DEPUTY, 0)->changed_marks, 1);
}

/* Anna fails mathematics in a group, and Vera on a page of her own. Both are in the class too,
 * whose page has only a 2 for a quarter. */
static void a_deputy_unlocks_only_a_page_with_a_debt(void **state)
{
    static const char *const owners[] = {"'group': 3000", "'pupil': 43"};
    struct rules_fixture *f = *state;
    STORY(f, DEPUTY, SET_UP_DAY,
        PERIOD ", {'group_formed': {'group': 3000, 'year': 100}},"
               "{'group_joined': {'group': 3000, 'pupil': 41}},"
               "{'individual_plan_set': {'pupil': 43, 'subject': 120, 'from_day': 20260901}}",
        WHOLE, 4, SET_UP_DAY, 20270531);
    rules_wait_until(f, MAY, AT(9, 0));
    STORY(f, TEACHER, MAY, STORY_FINAL, BORIS, QUARTER, 2);
    for (int i = 0; i < 2; i++) {
        const int page = 3001 + i;
        STORY(f, DEPUTY, MAY,
            "{'page_opened': {'page': %d, %s, 'subject': 120, 'year': 100}},"
            "{'teaching_assigned': {'teacher': 21, 'page': %d, 'from_day': %d}}",
            page, owners[i], page, MAY);
        STORY(f, TEACHER, MAY,
            "{'final_mark_set': {'pupil': %d, 'page': %d, 'period': %d, 'mark': {'mark_kind': 1, "
            "'number': 2}}}",
            i == 0 ? ANNA : VERA, page, WHOLE);
        sign_off(f, page);
    }
    close_year(f);
    STORY(f, DEPUTY, JUNE, UNLOCK "," UNLOCK, 3001, WHOLE, JUNE, 3002, WHOLE, JUNE);
    assert_int_equal(story_try(f, DEPUTY, JUNE, UNLOCK, PAGE, WHOLE, JUNE), RULE_ROLE_MAY_NOT);
    assert_int_equal(story_try(f, DEPUTY, JUNE, UNLOCK, PAGE, QUARTER, JUNE), RULE_ROLE_MAY_NOT);
}

static void a_decision_is_made_by_today_about_a_pupil_of_its_year(void **state)
{
    struct rules_fixture *f = *state;
    promote_boris(f);
    assert_int_equal(story_try(f, DEPUTY, SEPTEMBER, DECIDED, ANNA, 1, ""), RULE_IN_FUTURE);
    assert_int_equal(
        story_try(f, DEPUTY, AUGUST, DECIDED, ANNA, YEAR_DECISION(NOT_ADMITTED) + 1, ""),
        RULE_VALUE_MISSING);
    assert_int_equal(story_try(f, DEPUTY, AUGUST,
                         "{'year_decided': {'pupil': 41, 'year': %d, 'decision': 1}}", NEXT_YEAR),
        RULE_NOT_IN_CLASS);
}

static void a_debt_follows_the_pupil_into_the_next_may(void **state)
{
    enum { NEXT_MAY = MAY + 10000 };
    struct rules_fixture *f = *state;
    Zhurnal__V1__GetYearResultsRequest request = ZHURNAL__V1__GET_YEAR_RESULTS_REQUEST__INIT;
    request.year = NEXT_YEAR;
    request.debts_only = true;
    struct rules_event mark = end_lessons(f);
    STORY(f, DEPUTY, MAY, DECIDED, BORIS, YEAR_DECISION(CONDITIONAL), "6А");
    close_year(f);
    promote_boris(f);
    rules_wait_until(f, NEXT_MAY, AT(9, 0));
    const Zhurnal__V1__GetYearResultsResponse *results =
        views_read_as(f, DEPUTY, 0, RESULTS, &request);
    assert_int_equal(results->n_pupils, 1);
    assert_int_equal(results->pupils[0]->n_debts, 0);
    assert_int_equal(results->pupils[0]->earlier_debts[0]->year, YEAR);
    assert_int_equal(results->pupils[0]->proposal, 0);
    assert_int_equal(row_of(f, BORIS)->n_earlier_debts, 0);

    STORY(f, DEPUTY, NEXT_MAY,
        "{'teaching_assigned': {'teacher': 22, 'page': 130, 'from_day': %d, 'to_day': %d}}," UNLOCK,
        NEXT_MAY, NEXT_MAY, PAGE, WHOLE, NEXT_MAY);
    results = views_read_as(f, OTHER_TEACHER, 0, RESULTS, &request);
    assert_int_equal(results->pupils[0]->earlier_debts[0]->open_to_day, NEXT_MAY);
    assert_int_equal(correct(f, OTHER_TEACHER, &mark, REASSESSED, 3), 0);
    results = views_read_as(f, DEPUTY, 0, RESULTS, &request);
    assert_true(results->pupils[0]->earlier_debts[0]->settled);
    assert_int_equal(results->pupils[0]->proposal, YEAR_DECISION(PROMOTED));
    STORY(f, DEPUTY, NEXT_MAY, DECIDED, BORIS, YEAR_DECISION(PROMOTED), "6А");
    results = views_read_as(f, DEPUTY, 0, RESULTS, &request);
    assert_int_equal(results->n_pupils, 0);
}

static void each_protocol_keeps_its_last_word(void **state)
{
    static const int said[][2] = {{7, YEAR_DECISION(ADMITTED)}, {7, YEAR_DECISION(KEPT)},
        {7, YEAR_DECISION(CONDITIONAL)}, {2, YEAR_DECISION(KEPT)}, {2, YEAR_DECISION(PROMOTED)}};
    struct rules_fixture *f = *state;
    rules_wait_until(f, MAY, AT(9, 0));
    STORY(f, DEPUTY, MAY, DECIDED, BORIS, YEAR_DECISION(KEPT), "");
    for (size_t i = 0; i < sizeof said / sizeof *said; i++) {
        STORY(f, DEPUTY, MAY,
            "{'year_decided': {'pupil': 42, 'year': 100, 'protocol_number': '%d', 'decision': %d}}",
            said[i][0], said[i][1]);
    }
    const Zhurnal__V1__PupilYear *row = row_of(f, BORIS);
    assert_int_equal(row->n_superseded, 1);
    assert_int_equal(row->superseded[0]->decision, YEAR_DECISION(CONDITIONAL));
}

static void level_10_keeps_its_verdicts(void **state)
{
    struct rules_fixture *f = *state;
    rules_raise_level(f, LEVEL_OF_SECOND_YEAR - 1);
    struct rules_event mark = end_lessons(f);
    assert_int_equal(story_try(f, DEPUTY, MAY, DECIDED, ANNA, 1, ""), RULE_KIND_UNKNOWN);
    close_year(f);
    STORY(f, DEPUTY, JUNE - 1, "{'pupil_left': {'pupil': 41, 'class_id': 110}}");
    assert_int_equal(story_try(f, DEPUTY, JUNE, UNLOCK, PAGE, WHOLE, JUNE), RULE_ROLE_MAY_NOT);
    STORY(f, HEAD, JUNE, UNLOCK "," UNLOCK, PAGE, WHOLE, JUNE, PAGE, EXAM, JUNE);
    assert_int_equal(correct(f, TEACHER, &mark, REASSESSED, 3), RULE_TOO_LATE);
    assert_int_equal(
        story_try(f, TEACHER, JUNE, STORY_FINAL, ANNA, EXAM, 5), RULE_PUPIL_NOT_ON_PAGE);
    assert_int_equal(row_of(f, ANNA)->place, PLACE(LEFT));
}

static void a_closed_year_opens_a_period_that_nobody_signed(void **state)
{
    struct rules_fixture *f = *state;
    Zhurnal__V1__GetControlRequest request = ZHURNAL__V1__GET_CONTROL_REQUEST__INIT;
    (void)end_lessons(f);
    close_year(f);
    assert_int_equal(story_try(f, TEACHER, JUNE, STORY_FINAL, ANNA, EXAM, 5), RULE_PAGE_LOCKED);
    STORY(f, HEAD, JUNE, UNLOCK, PAGE, EXAM, JUNE);
    STORY(f, TEACHER, JUNE, STORY_FINAL, ANNA, EXAM, 5);
    request.page = PAGE;
    const Zhurnal__V1__GetControlResponse *control =
        views_read_as(f, TEACHER, 0, VIEWS_CALL(get_control, reads_get_control), &request);
    assert_int_equal(control->pages[0]->n_locks, 1);
    assert_int_equal(control->pages[0]->locks[0]->period, EXAM);
    assert_int_equal(control->pages[0]->locks[0]->open_to_day, JUNE);
}

static void graduates_stay_in_the_results_of_their_exams(void **state)
{
    static const struct report_call calls[] = {
        {.name = "results", .arguments = {{"period", OVERALL}}},
        {.name = "sheet", .arguments = {{"class", CLASS}, {"period", OVERALL}}},
        {.name = "closing", .arguments = {{"period", EXAM}}}};
    static char before[3][REPORT_TEXT_SIZE];
    struct rules_fixture *f = *state;
    (void)end_lessons(f);
    rules_wait_until(f, JUNE, AT(9, 0));
    STORY(f, TEACHER, JUNE, STORY_FINAL, ANNA, OVERALL, 5);
    for (size_t i = 0; i < 3; i++) {
        snprintf(before[i], sizeof before[i], "%s", report_run(f, &calls[i]));
    }
    STORY(f, DEPUTY, JUNE - 1, LEFT);
    for (size_t i = 0; i < 3; i++) {
        assert_string_equal(report_run(f, &calls[i]), before[i]);
    }
    STORY(f, TEACHER, JUNE, STORY_FINAL, ANNA, EXAM, 5);
}

static void reports_say_who_has_left_and_who_is_left_behind(void **state)
{
    const struct report_call readiness = {.name = "readiness", .arguments = {{"day", AUGUST}}};
    const struct report_call movements = {
        .name = "movements_out", .arguments = {{"from", JUNE}, {"to", JUNE}}};
    struct rules_fixture *f = *state;
    promote_boris(f);
    STORY(f, DEPUTY, JUNE, LEFT);
    assert_string_equal(row_of(f, ANNA)->destination, "Текст");
    assert_int_equal(
        report_count(report_run(f, &readiness), "прошлого года | 3 | 1 |  | не готово"), 1);
    assert_int_equal(report_count(report_run(f, &movements), "в колледж | Текст"), 1);
    STORY(f, DEPUTY, AUGUST, DECIDED, VERA, YEAR_DECISION(EXAMS_IN_SEPTEMBER), "");
    assert_int_equal(row_of(f, VERA)->place, PLACE(EXAMS));
    assert_int_equal(report_count(report_run(f, &readiness),
                         "прошлого года | 3 | 0 | 25.08.2027 09:00 | в срок"),
        1);
    report_check_export(f);
}

static void a_decision_follows_a_merge_and_keeps_its_pupil(void **state)
{
    struct rules_fixture *f = *state;
    rules_wait_until(f, MAY, AT(9, 0));
    STORY(f, DEPUTY, SET_UP_DAY, STORY_PERSON "," STORY_ENROL, TWIN, TWIN, CLASS);
    STORY(f, DEPUTY, MAY, DECIDED, TWIN, YEAR_DECISION(KEPT), "5А");
    assert_int_equal(story_try(f, DEPUTY, MAY, STORY_REMOVE, TWIN), RULE_HAS_RECORDS);
    STORY(f, HEAD, MAY, STORY_MERGE, VERA, TWIN);
    assert_int_equal(read_as(f, DEPUTY, 0)->n_pupils, 3);
    assert_int_equal(row_of(f, VERA)->decided->decision, YEAR_DECISION(KEPT));
}

#define TEST(name) cmocka_unit_test_setup_teardown(name, rules_set_up, rules_tear_down)

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST(proposals_follow_from_the_marks),
        TEST(who_was_not_admitted_is_proposed_no_certificate),
        TEST(graduation_waits_for_the_overall_marks),
        TEST(each_reads_only_the_own_pupils),
        TEST(a_diary_says_who_may_have_debts),
        TEST(a_debt_is_retaken_in_a_closed_year),
        TEST(a_deputy_unlocks_only_a_page_with_a_debt),
        TEST(a_decision_is_made_by_today_about_a_pupil_of_its_year),
        TEST(a_debt_follows_the_pupil_into_the_next_may),
        TEST(each_protocol_keeps_its_last_word),
        cmocka_unit_test_setup_teardown(
            level_10_keeps_its_verdicts, rules_set_up_at_level_4, rules_tear_down),
        TEST(a_closed_year_opens_a_period_that_nobody_signed),
        TEST(graduates_stay_in_the_results_of_their_exams),
        TEST(reports_say_who_has_left_and_who_is_left_behind),
        TEST(a_decision_follows_a_merge_and_keeps_its_pupil),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
