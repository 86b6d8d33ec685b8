/* R28: the report `retention` lists whose texts are due, and each row says how to block them. */
#include "base/hex.h"
#include "proto/short_names.h"
#include "tests/lib/person_fixture.h"
#include "tests/lib/report_fixture.h"
#include "tests/lib/test.h"

#include <inttypes.h>
#include <stdio.h>

#define SUBSCRIBE "{'subscription_set': {'channel': 1, 'topics': [%d], 'address_part': 1}}"

enum { STRAY = 46 };

static int set_up(void **state)
{
    int status = rules_set_up(state);
    rules_hold_lesson(*state, LESSON, MONDAY, 1);
    return status;
}

static int tear_down(void **state)
{
    return rules_tear_down(state);
}

static const char *due_on(struct rules_fixture *f, uint32_t day)
{
    return report_run(
        f, &(struct report_call){.name = "retention", .person = HEAD, .arguments = {{"day", day}}});
}

static unsigned rows_on(struct rules_fixture *f, uint32_t day)
{
    return report_count(due_on(f, day), "");
}

static void let_anna_leave(struct rules_fixture *f)
{
    PERSON_SAYS(f, GUARDIAN, GUARDIAN, "31:mother@example.org", SUBSCRIBE, 1);
    story_give_code(f, ANNA, 1);
    story_give_code(f, BORIS, 2);
    STORY(f, SECRETARY, TUESDAY, "{'pupil_left': {'pupil': 41, 'class_id': 110}}");
}

static void only_the_head_runs_it(void **state)
{
    const struct report_call call = {
        .name = "retention", .person = DEPUTY, .arguments = {{"day", MONDAY}}};
    assert_int_equal(report_refusal(*state, &call), STATUS_DENIED);
    assert_int_equal(rows_on(*state, MONDAY), 0);
}

static void contacts_are_due_thirty_days_after_leaving(void **state)
{
    struct rules_fixture *f = *state;
    let_anna_leave(f);
    assert_int_equal(rows_on(f, 20261224), 0);
    const char *rows = due_on(f, 20261225);
    PERSON_HAS(rows,
        "Алиева | родитель | адреса и пароли | 1 | 25.12.2026 | В школе по 24.11.2026. Срок "
        "хранения – 30 дней после ухода из школы | 31 | CONTACT | ");
    PERSON_HAS(rows, "Алиева | ученик | адреса и пароли | 1 | 25.12.2026 | ");
    assert_int_equal(report_count(rows, ""), 2);
}

static void a_guardian_with_another_child_has_not_left(void **state)
{
    struct rules_fixture *f = *state;
    STORY(f, SECRETARY, MONDAY, STORY_LINK, GUARDIAN, VERA, "false");
    let_anna_leave(f);
    PERSON_LACKS(due_on(f, 20261225), "родитель");
}

static void names_are_due_by_who_the_person_was(void **state)
{
    struct rules_fixture *f = *state;
    let_anna_leave(f);
    PERSON_SAYS(f, SECRETARY, SECRETARY, "46:Лишний", STORY_PERSON, STRAY);
    PERSON_LACKS(due_on(f, 20261223), "Лишний");
    PERSON_HAS(due_on(f, 20261224), "Лишний |  | имя и дата рождения | 1 | 24.12.2026 | Срок");
    PERSON_LACKS(due_on(f, 20320831), "31 | NAME");
    PERSON_HAS(due_on(f, 20320901), "31 | NAME");
    PERSON_LACKS(due_on(f, 20520831), "41 | NAME");
    PERSON_HAS(due_on(f, 20520901), "41 | NAME");
    PERSON_LACKS(due_on(f, 20520901), "11 | NAME"); /* The head is still in office. */
}

static void notes_are_due_five_years_after_their_school_year(void **state)
{
    struct rules_fixture *f = *state;
    char wanted[200];
    PERSON_SAYS(f, TEACHER, SUBJECT_TEACHER, "41:Шумела|42:Дрался",
        "{'comment_added': {'pupil': 41, 'lesson': 1000, 'text_part': 1}},"
        "{'comment_added': {'pupil': 42, 'lesson': 1000, 'text_part': 2}}");
    assert_int_not_equal(
        person_try(f,
            (struct person_entry){OTHER_TEACHER, ROLE(SUBJECT_TEACHER), MONDAY, "41:Спала"},
            "{'comment_added': {'pupil': 41, 'lesson': 1000, 'text_part': 1}}"),
        0);
    uint64_t before = f->ledger.last + 1;
    rules_wait_until(f, 20270901, AT(9, 0));
    PERSON_SAYS(f, TEACHER, SUBJECT_TEACHER, "41:Через год",
        "{'comment_added': {'pupil': 41, 'lesson': 1000, 'text_part': 1}}");
    assert_int_equal(rows_on(f, 20320831), 0);
    const char *rows = due_on(f, 20320901);
    PERSON_HAS(rows, "Все люди сразу |  | замечания, сообщения и пояснения | 3 | 01.09.2032 | ");
    PERSON_HAS(rows, "Алиева | ученик | замечания, сообщения и пояснения | 2 | 01.09.2032 | ");
    snprintf(wanted, sizeof wanted, "| 41 | NOTE | %" PRIu64 " | \n", before);
    PERSON_HAS(rows, wanted);

    const struct rules_event block = PERSON_SAYS(f, HEAD, HEAD, NULL,
        "{'texts_blocked': {'person': 41, 'categories': [3], 'before_index': %" PRIu64
        ", 'reason': 2}}",
        before);
    assert_int_equal(rows_on(f, 20320901), 1);
    PERSON_HAS(due_on(f, 20330901), "Алиева | ученик | замечания, сообщения и пояснения | 1 | ");
    assert_int_equal(story_void(f, HEAD, MONDAY, block), 0);
    assert_int_equal(rows_on(f, 20320901), 3);
}

static void an_address_is_due_when_nothing_is_sent_to_it(void **state)
{
    struct rules_fixture *f = *state;
    char id[2 * SCHOOL_ENTRY_ID_SIZE + 1];
    const struct rules_event first =
        PERSON_SAYS(f, GUARDIAN, GUARDIAN, "31:old@example.org", SUBSCRIBE, 1);
    PERSON_SAYS(f, GUARDIAN, GUARDIAN, "31:old@example.org", SUBSCRIBE, 2);
    assert_int_equal(rows_on(f, MONDAY), 0);
    PERSON_SAYS(f, GUARDIAN, GUARDIAN, "31:new@example.org", SUBSCRIBE, 2);
    assert_int_equal(rows_on(f, MONDAY), 2);
    STORY(f, GUARDIAN, MONDAY, "{'subscription_ended': {'channel': 1}}");
    assert_int_equal(rows_on(f, MONDAY), 3);
    hex_encode(first.entry_id, sizeof first.entry_id, id);
    PERSON_HAS(due_on(f, MONDAY), id);

    struct school_draft *draft = rules_begin(f, HEAD, ROLE(HEAD), MONDAY);
    Zhurnal__V1__TextsBlocked *block = DRAFT_ADD(draft, texts_blocked, TEXTS_BLOCKED);
    Zhurnal__V1__TextCategory contact = ZHURNAL__V1__TEXT_CATEGORY__TEXT_CATEGORY_CONTACT;
    block->person = GUARDIAN;
    block->categories = &contact;
    block->n_categories = 1;
    block->entry_id = rules_ref(draft, &first)->entry_id;
    block->reason = ZHURNAL__V1__ERASURE_REASON__ERASURE_REASON_EXPIRED;
    assert_int_equal(rules_end(f), 0);
    PERSON_LACKS(due_on(f, MONDAY), id);
    assert_int_equal(rows_on(f, MONDAY), 2);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST_WITH_FIXTURE(only_the_head_runs_it),
        TEST_WITH_FIXTURE(contacts_are_due_thirty_days_after_leaving),
        TEST_WITH_FIXTURE(a_guardian_with_another_child_has_not_left),
        TEST_WITH_FIXTURE(names_are_due_by_who_the_person_was),
        TEST_WITH_FIXTURE(notes_are_due_five_years_after_their_school_year),
        TEST_WITH_FIXTURE(an_address_is_due_when_nothing_is_sent_to_it),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
