/* Who sees that a family wants the diary on paper, and who may therefore read it: ListPrintouts. */
#include "base/sha256.h"
#include "proto/short_names.h"
#include "tests/lib/report_fixture.h"
#include "tests/lib/story.h"
#include "tests/lib/test.h"
#include "tests/lib/views_fixture.h"

#define PRINTOUTS VIEWS_CALL(list_printouts, reads_list_printouts)

enum { FRIDAY = 20261127, SUNDAY = 20261129 };

static const Zhurnal__V1__ListPrintoutsResponse *read_as(
    struct rules_fixture *f, uint64_t person, Zhurnal__V1__Role role)
{
    Zhurnal__V1__ListPrintoutsRequest request = ZHURNAL__V1__LIST_PRINTOUTS_REQUEST__INIT;
    return views_read_as(f, person, role, PRINTOUTS, &request);
}

static int read_diary(struct rules_fixture *f, uint64_t pupil)
{
    Zhurnal__V1__GetDiaryRequest request = ZHURNAL__V1__GET_DIARY_REQUEST__INIT;
    request.pupil = pupil;
    return views_try_as(
        f, SECRETARY, ROLE(SECRETARY), VIEWS_CALL(get_diary, reads_get_diary), &request);
}

static void ask(struct rules_fixture *f, uint64_t pupil, bool weekly)
{
    struct school_draft *draft = rules_begin(f, SECRETARY, ROLE(SECRETARY), MONDAY);
    Zhurnal__V1__PrintoutRequested *asked =
        DRAFT_ADD(draft, printout_requested, PRINTOUT_REQUESTED);
    asked->pupil = pupil;
    asked->weekly = weekly;
    assert_int_equal(rules_end(f), 0);
}

static void print(struct rules_fixture *f, uint64_t pupil, uint32_t to_day)
{
    struct school_draft *draft = rules_begin(f, CLASS_TEACHER, ROLE(CLASS_TEACHER), MONDAY);
    Zhurnal__V1__PrintoutIssued *issued = DRAFT_ADD(draft, printout_issued, PRINTOUT_ISSUED);
    issued->of_case = ZHURNAL__V1__PRINTOUT_ISSUED__OF_PUPIL;
    issued->pupil = pupil;
    issued->printout_kind = ZHURNAL__V1__PRINTOUT_KIND__PRINTOUT_KIND_DIARY;
    issued->from_day = MONDAY;
    issued->to_day = to_day;
    issued->sha256.data = draft_alloc(draft, SHA256_SIZE);
    issued->sha256.len = SHA256_SIZE;
    assert_int_equal(rules_end(f), 0);
}

/* R27 */
static void who_prints_sees_who_waits(void **state)
{
    struct rules_fixture *f = *state;
    assert_int_equal(read_as(f, SECRETARY, ROLE(SECRETARY))->n_printouts, 0);
    ask(f, BORIS, false);
    ask(f, ANNA, true);
    const Zhurnal__V1__ListPrintoutsResponse *list = read_as(f, SECRETARY, ROLE(SECRETARY));
    assert_int_equal(list->n_printouts, 2);
    assert_int_equal(list->printouts[0]->pupil, ANNA);
    assert_string_equal(list->printouts[0]->class_name, "5А");
    assert_true(list->printouts[0]->weekly);
    assert_int_equal(list->printouts[0]->printed_to_day, 0);
    assert_false(list->printouts[1]->weekly);
    assert_int_equal(read_as(f, CLASS_TEACHER, ROLE(CLASS_TEACHER))->n_printouts, 2);
    assert_int_equal(read_as(f, GUARDIAN, ROLE(GUARDIAN))->n_printouts, 1);
    assert_int_equal(read_as(f, TEACHER, ROLE(SUBJECT_TEACHER))->n_printouts, 0);
}

/* R27 */
static void a_printed_week_is_settled_and_the_next_one_waits(void **state)
{
    struct rules_fixture *f = *state;
    print(f, ANNA, FRIDAY); /* Nobody had asked for this one. */
    ask(f, ANNA, true);
    ask(f, BORIS, false);
    assert_int_equal(read_as(f, SECRETARY, 0)->printouts[0]->printed_to_day, 0);
    print(f, ANNA, FRIDAY);
    print(f, BORIS, FRIDAY);
    const Zhurnal__V1__ListPrintoutsResponse *list = read_as(f, SECRETARY, 0);
    assert_int_equal(list->n_printouts, 1);
    assert_int_equal(list->printouts[0]->pupil, ANNA);
    assert_int_equal(list->printouts[0]->printed_to_day, FRIDAY);
    print(f, ANNA, MONDAY); /* An older one once more. */
    assert_int_equal(read_as(f, SECRETARY, 0)->printouts[0]->printed_to_day, FRIDAY);
}

/* R27, R28 */
static void the_secretary_reads_only_diaries_that_were_asked_for(void **state)
{
    struct rules_fixture *f = *state;
    rules_wait_until(f, MONDAY, AT(9, 0));
    assert_int_equal(read_diary(f, ANNA), STATUS_DENIED);
    ask(f, ANNA, false);
    assert_int_equal(read_diary(f, ANNA), STATUS_OK);
    assert_int_equal(read_diary(f, BORIS), STATUS_DENIED);
    print(f, ANNA, FRIDAY);
    assert_int_equal(read_diary(f, ANNA), STATUS_OK); /* The paper may have jammed. */
    rules_wait_until(f, SUNDAY, 0);
    ask(f, BORIS, false);
    assert_int_equal(read_diary(f, ANNA), STATUS_OK);
    rules_wait_until(f, SUNDAY + 1, 0);
    ask(f, BORIS, false);
    assert_int_equal(read_diary(f, ANNA), STATUS_DENIED);
}

static void a_guardians_request_ends_with_his_right(void **state)
{
    struct rules_fixture *f = *state;
    rules_wait_until(f, MONDAY, AT(9, 0));
    STORY(f, GUARDIAN, MONDAY, "{'printout_requested': {'pupil': 41, 'weekly': true}}");
    print(f, ANNA, FRIDAY);
    assert_string_equal(read_as(f, SECRETARY, 0)->printouts[0]->author_name, "Алиева");
    STORY(f, SECRETARY, MONDAY, STORY_LINK, GUARDIAN, ANNA, "true");
    assert_int_equal(read_as(f, SECRETARY, 0)->n_printouts, 0);
    assert_int_equal(read_diary(f, ANNA), STATUS_DENIED);
    ask(f, ANNA, true); /* The other parent has come to the school. */
    assert_int_equal(read_as(f, SECRETARY, 0)->n_printouts, 1);
    assert_int_equal(read_diary(f, ANNA), STATUS_OK);
}

static void the_head_notices_a_secretary_who_asks_for_a_diary_herself(void **state)
{
    struct rules_fixture *f = *state;
    rules_wait_until(f, MONDAY, AT(9, 0));
    STORY(f, GUARDIAN, MONDAY, "{'printout_requested': {'pupil': 41}}");
    ask(f, BORIS, true);
    STORY(f, SECRETARY, MONDAY, "{'printout_ended': {'pupil': 42}}");
    const char *rows = report_run(f,
        &(struct report_call){.name = "access", .arguments = {{"from", MONDAY}, {"to", MONDAY}}});
    assert_int_equal(report_count(rows, "дневник открыт для печати"), 1);
    assert_int_equal(report_count(rows, "каждую неделю"), 1);
}

int main(void)
{
#define TEST(name) cmocka_unit_test_setup_teardown(name, rules_set_up, rules_tear_down)
    const struct CMUnitTest tests[] = {
        TEST(who_prints_sees_who_waits),
        TEST(a_printed_week_is_settled_and_the_next_one_waits),
        TEST(the_secretary_reads_only_diaries_that_were_asked_for),
        TEST(a_guardians_request_ends_with_his_right),
        TEST(the_head_notices_a_secretary_who_asks_for_a_diary_herself),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
