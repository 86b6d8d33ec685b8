/* Proposed overall marks, and the report card. ANNA goes through the grades in later years. */
#include "tests/lib/report_fixture.h"
#include "tests/lib/story.h"
#include "tests/lib/test.h"

#include <stdio.h>

/* The ids of a year are its calendar year, times 100, plus one of these. Pages are 20 and on. */
enum { FIRST = 1, SECOND, WHOLE, EXAM, OVERALL, OWN_CLASS = 10 };
enum { ALGEBRA = 120, GEOMETRY, STATISTICS, MUSIC };

#define NUMBER "{'mark_kind': 1, 'number': %d}"
#define PERIOD                                                                        \
    "{'period_defined': {'period': %d, 'year': %d, 'period_kind': %d, 'number': %d, " \
    "'first_day': %d, 'last_day': %d}}"
#define COPY                                                                          \
    "{'earlier_marks_copied': {'pupil': 41, 'subject': %d, 'grade': 10, 'page': %d, " \
    "'period_marks': [" NUMBER "," NUMBER "], 'year_mark': " NUMBER ", 'document_part': 1}}"

static struct {
    int year, class_id;
    uint32_t today;
} now;

static int page_of(int subject)
{
    return now.year + subject - 100;
}

/* It is 20 June of the next year, and the class has had the subjects up to this one. */
static void next_year(struct rules_fixture *f, int grade, int last_subject)
{
    const int id = now.year += 100;
    const int spring = id * 100;
    const int first = spring - 10000 + 901;
    const int periods[][4] = {{3, 1, first, first + 329}, {3, 2, spring + 110, spring + 526},
        {4, 1, first, spring + 526}, {5, 1, spring + 527, spring + 630},
        {6, 1, spring + 527, spring + 630}};
    now.today = (uint32_t)spring + 620;
    rules_wait_until(f, now.today, AT(9, 0));
    STORY(f, DEPUTY, (uint32_t)first,
        "{'school_year_opened': {'year': %d, 'label': '%d', 'first_day': %d, 'last_day': %d, "
        "'week_days': 5}},"
        "{'class_formed': {'class_id': %d, 'year': %d, 'grade': %d, 'letter': 'А'}},"
        "{'pupil_moved': {'pupil': 41, 'from_class': %d, 'to_class': %d}}",
        id, id, first, spring + 526, id + OWN_CLASS, id, grade, now.class_id, id + OWN_CLASS);
    now.class_id = id + OWN_CLASS;
    for (int i = 0; i < OVERALL; i++) {
        STORY(f, DEPUTY, now.today, PERIOD, id + i + 1, id, periods[i][0], periods[i][1],
            periods[i][2], periods[i][3]);
    }
    for (int subject = ALGEBRA; subject <= last_subject; subject++) {
        STORY(f, DEPUTY, now.today,
            "{'page_opened': {'page': %d, 'class_id': %d, 'subject': %d, 'year': %d}},"
            "{'teaching_assigned': {'teacher': 21, 'page': %d, 'from_day': %d}}",
            page_of(subject), now.class_id, subject, id, page_of(subject), first);
    }
}

static struct rules_fixture *begin(void **state)
{
    now.year = 202700;
    now.class_id = CLASS;
    for (int subject = STATISTICS; subject <= MUSIC; subject++) {
        STORY(*state, DEPUTY, SET_UP_DAY,
            "{'subject_defined': {'subject': %d, 'name': 'Курс %d', 'scale': 1, 'marked': true}}",
            subject, subject);
    }
    return *state;
}

static enum rule try_mark(struct rules_fixture *f, int subject, int period, int number)
{
    return story_try(f, TEACHER, now.today,
        "{'final_mark_set': {'pupil': 41, 'page': %d, 'period': %d, 'mean': 350, 'reason_part': 1, "
        "'mark': " NUMBER "}}",
        page_of(subject), now.year + period, number);
}

static struct rules_event mark(struct rules_fixture *f, int subject, int period, int number)
{
    return story_accepted(f, try_mark(f, subject, period, number), __LINE__);
}

static void mark_year(struct rules_fixture *f, int subject, const char *marks)
{
    for (int period = FIRST; period <= WHOLE; period++) {
        mark(f, subject, period, marks[period - 1] - '0');
    }
}

static void take_back(struct rules_fixture *f, struct rules_event event)
{
    assert_int_equal(story_void(f, TEACHER, now.today, event), 0);
}

static void join_courses(struct rules_fixture *f, int grade, const char *exam_for_all)
{
    STORY(f, DEPUTY, now.today,
        "{'courses_set': {'year': %d, 'grade': %d, 'courses': [{'subject': 121, 'carrier': 120},"
        "{'subject': 120, 'carrier': 120, 'name': 'Математика', 'exam_for_all': %s},"
        "{'subject': 122, 'carrier': 120}]}}",
        now.year, grade, exam_for_all);
}

/* "3 4 > 4", and the reason of another mark. A term that is awaited has a "?". */
static const char *proposed_in(struct rules_fixture *f, int class_id, uint64_t subject)
{
    static char text[200];
    Zhurnal__V1__GetOverallMarksRequest request = ZHURNAL__V1__GET_OVERALL_MARKS_REQUEST__INIT;
    request.class_id = (uint64_t)class_id;
    const Zhurnal__V1__GetOverallMarksResponse *reply =
        views_read_as(f, HEAD, 0, VIEWS_CALL(get_overall_marks, reads_get_overall_marks), &request);
    for (size_t i = 0; i < reply->n_marks; i++) {
        const Zhurnal__V1__OverallMark *one = reply->marks[i];
        char *at = text;
        for (size_t k = 0; k < one->n_terms; k++) {
            const Zhurnal__V1__OverallTerm *term = one->terms[k];
            at += snprintf(at, 8, "%.0u%s ", term->mark != NULL ? term->mark->number : 0,
                term->awaited ? "?" : "");
        }
        (void)snprintf(
            at, 32, "> %u%s", one->proposal != NULL ? one->proposal->number : 0, one->reason);
        if (one->subject == subject) {
            return text;
        }
    }
    return "none";
}

#define PROPOSED(subject, text) assert_string_equal(proposed_in(f, now.class_id, subject), text)

static bool warns(struct rules_fixture *f, int number)
{
    const struct rules_event event = mark(f, ALGEBRA, OVERALL, number);
    const bool has_warned = f->verdict.events[0].warnings == WARNING_FAR_FROM_MEAN;
    take_back(f, event);
    return has_warned;
}

static void any_other_mark_than_the_proposal_gets_a_warning_from_level_11_on(void **state)
{
    rules_raise_level(*state, LEVEL_OF_PROMISES);
    struct rules_fixture *f = begin(state);
    next_year(f, 9, ALGEBRA);
    PROPOSED(ALGEBRA, "? > 0");
    mark(f, ALGEBRA, WHOLE, 3);
    PROPOSED(ALGEBRA, "3 > 3");
    mark(f, ALGEBRA, EXAM, 4);
    PROPOSED(ALGEBRA, "3 4 > 4");
    assert_false(warns(f, 2));
    rules_raise_level(f, LEVEL_OF_SECOND_YEAR);
    assert_true(warns(f, 3));
    assert_false(warns(f, 4));
}

static void level_10_knows_no_courses_and_no_earlier_marks(void **state)
{
    struct rules_fixture *f = *state;
    rules_raise_level(f, LEVEL_OF_SECOND_YEAR - 1);
    assert_int_equal(story_try(f, DEPUTY, SET_UP_DAY, "{'courses_set': {'year': 100, 'grade': 9}}"),
        RULE_KIND_UNKNOWN);
    assert_int_equal(
        story_try(f, DEPUTY, SET_UP_DAY, COPY, ALGEBRA, 0, 3, 3, 3), RULE_KIND_UNKNOWN);
}

static void a_corrected_term_takes_the_reason_away(void **state)
{
    struct rules_fixture *f = begin(state);
    next_year(f, 9, ALGEBRA);
    mark(f, ALGEBRA, WHOLE, 3);
    const struct rules_event exam = mark(f, ALGEBRA, EXAM, 4);
    mark(f, ALGEBRA, OVERALL, 3);
    PROPOSED(ALGEBRA, "3 4 > 4Текст");
    take_back(f, exam);
    mark(f, ALGEBRA, EXAM, 5);
    PROPOSED(ALGEBRA, "3 5 > 4");
}

static void courses_are_rounded_once_and_one_page_carries_the_mark(void **state)
{
    struct rules_fixture *f = begin(state);
    next_year(f, 9, STATISTICS);
    const struct report_call closing = {
        .name = "closing", .arguments = {{"period", now.year + OVERALL}}};
    assert_int_equal(report_count(report_run(f, &closing), "| 1 |"), 3);
    join_courses(f, 9, "true");
    assert_int_equal(report_count(report_run(f, &closing), "| 1 |"), 1);
    const struct rules_event algebra = mark(f, ALGEBRA, WHOLE, 4);
    mark(f, GEOMETRY, WHOLE, 3);
    mark(f, STATISTICS, WHOLE, 3);
    PROPOSED(ALGEBRA, "4 3 3 ? > 0");
    const struct rules_event failed = mark(f, ALGEBRA, EXAM, 2);
    PROPOSED(ALGEBRA, "4 3 3 2? > 0");
    take_back(f, failed);
    mark(f, GEOMETRY, EXAM, 4);
    PROPOSED(ALGEBRA, "4 3 3 4 > 4");
    mark(f, ALGEBRA, EXAM, 4);
    take_back(f, algebra);
    mark(f, ALGEBRA, WHOLE, 3);
    PROPOSED(ALGEBRA, "3 3 3 4 > 3");
    PROPOSED(GEOMETRY, "none");
    assert_int_equal(try_mark(f, GEOMETRY, OVERALL, 3), RULE_OVERALL_ELSEWHERE);
}

static void courses_hold_in_later_years_and_never_in_earlier_ones(void **state)
{
    struct rules_fixture *f = begin(state);
    next_year(f, 9, GEOMETRY);
    const int first_class = now.class_id;
    join_courses(f, 9, "false");
    mark(f, ALGEBRA, WHOLE, 4);
    mark(f, GEOMETRY, WHOLE, 5);
    next_year(f, 9, GEOMETRY);
    PROPOSED(ALGEBRA, "? ? > 0");
    STORY(f, DEPUTY, now.today, "{'courses_set': {'year': %d, 'grade': 9}}", now.year);
    PROPOSED(ALGEBRA, "? > 0");
    assert_string_equal(proposed_in(f, first_class, ALGEBRA), "4 5 > 5");
}

static void a_subject_that_ended_earlier_has_its_last_year_mark(void **state)
{
    struct rules_fixture *f = begin(state);
    next_year(f, 7, MUSIC);
    mark(f, MUSIC, WHOLE, 5);
    next_year(f, 8, MUSIC);
    mark(f, MUSIC, WHOLE, 4);
    next_year(f, 9, ALGEBRA);
    PROPOSED(MUSIC, "4 > 4");
}

static void grade_11_counts_two_years_without_the_exam_or_a_repeated_year(void **state)
{
    struct rules_fixture *f = begin(state);
    next_year(f, 10, ALGEBRA);
    mark_year(f, ALGEBRA, "222");
    next_year(f, 10, ALGEBRA);
    mark_year(f, ALGEBRA, "455");
    next_year(f, 11, GEOMETRY);
    mark_year(f, ALGEBRA, "444");
    mark(f, ALGEBRA, EXAM, 5);
    STORY(f, SECRETARY, now.today, COPY, ALGEBRA, 0, 3, 3, 3);
    PROPOSED(ALGEBRA, "4 5 5 4 4 4 > 4");
    mark_year(f, GEOMETRY, "233");
    PROPOSED(GEOMETRY, "2 3 3 > 3");
    join_courses(f, 11, "false");
    PROPOSED(ALGEBRA, "4 5 5 4 4 4 2 3 3 > 4");

    Zhurnal__V1__GetReportCardRequest request = ZHURNAL__V1__GET_REPORT_CARD_REQUEST__INIT;
    request.pupil = ANNA;
    request.for_next_school = true;
    const Zhurnal__V1__GetReportCardResponse *card =
        views_read_as(f, HEAD, 0, VIEWS_CALL(get_report_card, reads_get_report_card), &request);
    assert_int_equal(card->n_earlier, 1);
    assert_int_equal(card->earlier[0]->n_period_marks, 2);
    assert_int_equal(card->earlier[0]->period_marks[0]->number, 4);
    assert_int_equal(card->earlier[0]->year_mark->number, 5);
}

static void a_grade_that_the_journal_lacks_is_copied_from_a_document(void **state)
{
    struct rules_fixture *f = begin(state);
    next_year(f, 11, GEOMETRY);
    const int page = page_of(ALGEBRA);
    mark_year(f, ALGEBRA, "444");
    PROPOSED(ALGEBRA, "? 4 4 4 > 0");
    assert_int_not_equal(story_try(f, OTHER_TEACHER, now.today, COPY, ALGEBRA, page, 5, 5, 5), 0);
    assert_int_not_equal(story_try(f, TEACHER, now.today, COPY, GEOMETRY, page, 5, 5, 5), 0);
    assert_int_not_equal(story_try(f, TEACHER, now.today, COPY, ALGEBRA, 0, 5, 5, 5), 0);
    const struct rules_event first = STORY(f, DEPUTY, now.today, COPY, ALGEBRA, 0, 3, 3, 3);
    const struct rules_event again = STORY(f, TEACHER, now.today, COPY, ALGEBRA, page, 5, 5, 5);
    PROPOSED(ALGEBRA, "5 5 5 4 4 4 > 5");
    assert_int_not_equal(story_void(f, TEACHER, now.today, first), 0);
    take_back(f, again);
    PROPOSED(ALGEBRA, "3 3 3 4 4 4 > 4");
}

static void each_call_is_for_those_who_read_its_marks(void **state)
{
    static const struct {
        uint64_t person;
        const char *may; /* The page, the class, Anna's card, and that of Boris, who has left. */
    } rows[] = {{DEPUTY, "++++"}, {SECRETARY, "----"}, {TEACHER, "+---"}, {OTHER_TEACHER, "----"},
        {CLASS_TEACHER, "++++"}, {GUARDIAN, "--+-"}};
    struct rules_fixture *f = *state;
    rules_wait_until(f, WEDNESDAY, AT(9, 0));
    STORY(f, SECRETARY, MONDAY, "{'pupil_left': {'pupil': 42, 'class_id': 110}}");
    for (size_t i = 0; i < 4 * (sizeof rows / sizeof *rows); i++) {
        Zhurnal__V1__GetOverallMarksRequest marks = ZHURNAL__V1__GET_OVERALL_MARKS_REQUEST__INIT;
        Zhurnal__V1__GetReportCardRequest card = ZHURNAL__V1__GET_REPORT_CARD_REQUEST__INIT;
        marks.page = i % 2 == 0 ? PAGE : 0;
        marks.class_id = i % 2 == 0 ? 0 : CLASS;
        card.pupil = ANNA + i % 2;
        const int status = i % 4 < 2
            ? views_try_as(f, rows[i / 4].person, 0,
                  VIEWS_CALL(get_overall_marks, reads_get_overall_marks), &marks)
            : views_try_as(f, rows[i / 4].person, 0,
                  VIEWS_CALL(get_report_card, reads_get_report_card), &card);
        assert_int_equal(status, rows[i / 4].may[i % 4] == '+' ? STATUS_OK : STATUS_DENIED);
    }
}

static enum rule issue(struct rules_fixture *f, uint64_t person, const char *kind, const char *of)
{
    return story_try(f, person, WEDNESDAY,
        "{'printout_issued': {'printout_kind': 'PRINTOUT_KIND_%s', %s, 'to_day': %d, 'sha256': "
        "'%043d='}}",
        kind, of, MONDAY, 0);
}

static void the_register_takes_the_printouts_of_a_year_from_level_11_on(void **state)
{
    const struct report_call documents = {
        .name = "documents", .arguments = {{"from", MONDAY}, {"to", WEDNESDAY}}};
    struct rules_fixture *f = *state;
    rules_raise_level(f, LEVEL_OF_PROMISES);
    rules_wait_until(f, WEDNESDAY, AT(9, 0));
    STORY(f, SECRETARY, MONDAY, "{'pupil_left': {'pupil': 42, 'class_id': 110}}");
    assert_int_equal(issue(f, HEAD, "CARD", "'pupil': 41"), RULE_VALUE_MISSING);
    rules_raise_level(f, LEVEL_OF_SECOND_YEAR);
    assert_int_equal(issue(f, CLASS_TEACHER, "LEAVER", "'pupil': 42"), 0);
    assert_int_equal(issue(f, CLASS_TEACHER, "COUNCIL", "'year': 100"), RULE_ROLE_MAY_NOT);
    assert_int_equal(issue(f, DEPUTY, "ARCHIVE", "'year': 100"), RULE_ROLE_MAY_NOT);
    assert_int_equal(issue(f, HEAD, "ARCHIVE", "'page': 100"), RULE_VALUE_MISSING);
    assert_int_equal(issue(f, HEAD, "ARCHIVE", "'year': 100"), 0);
    assert_int_equal(report_count(report_run(f, &documents), "Архив года | 1 |"), 1);
}

#define TEST(name) cmocka_unit_test_setup_teardown(name, rules_set_up, rules_tear_down)
#define OLD_TEST(name) \
    cmocka_unit_test_setup_teardown(name, rules_set_up_at_level_4, rules_tear_down)

int main(void)
{
    const struct CMUnitTest tests[] = {
        OLD_TEST(any_other_mark_than_the_proposal_gets_a_warning_from_level_11_on),
        OLD_TEST(level_10_knows_no_courses_and_no_earlier_marks),
        TEST(a_corrected_term_takes_the_reason_away),
        TEST(courses_are_rounded_once_and_one_page_carries_the_mark),
        TEST(courses_hold_in_later_years_and_never_in_earlier_ones),
        TEST(a_subject_that_ended_earlier_has_its_last_year_mark),
        TEST(grade_11_counts_two_years_without_the_exam_or_a_repeated_year),
        TEST(a_grade_that_the_journal_lacks_is_copied_from_a_document),
        TEST(each_call_is_for_those_who_read_its_marks),
        OLD_TEST(the_register_takes_the_printouts_of_a_year_from_level_11_on),
    };
    return cmocka_run_group_tests_name("journal/overall", tests, NULL, NULL);
}
