/* An act below level 12 misses some texts on a pupil's own page. It covers what it covered, it says
 * what it has left, and a new act erases that. */
#include "journal/reads/calls.h"
#include "journal/reads/read_objects.h"
#include "proto/short_names.h"
#include "tests/lib/planted.h"
#include "tests/lib/test.h"
#include <zhurnal/v1/act.pb-c.h>

static const char TEXT[] = "Месяц в больнице";

static void remark_on_own_page(struct rules_fixture *f)
{
    struct school_draft *draft = rules_begin(f, HEAD, ROLE(HEAD), SET_UP_DAY);
    Zhurnal__V1__IndividualPlanSet *plan =
        DRAFT_ADD(draft, individual_plan_set, INDIVIDUAL_PLAN_SET);
    plan->pupil = ANNA;
    plan->subject = SUBJECT;
    plan->from_day = SET_UP_DAY;
    Zhurnal__V1__PageOpened *opened = rules_open_page(draft, OWN_PAGE, ANNA, SUBJECT);
    opened->owner_case = ZHURNAL__V1__PAGE_OPENED__OWNER_PUPIL;
    assert_int_equal(rules_end(f), 0);
    planted_begin_remark(f, TEXT);
    assert_int_equal(rules_end_at(f, MONDAY, AT(9, 0)), 0);
}

static struct rules_event block_notes(struct rules_fixture *f)
{
    static Zhurnal__V1__TextCategory notes = ZHURNAL__V1__TEXT_CATEGORY__TEXT_CATEGORY_NOTE;
    struct school_draft *draft = rules_begin(f, HEAD, ROLE(HEAD), MONDAY);
    Zhurnal__V1__TextsBlocked *blocked = DRAFT_ADD(draft, texts_blocked, TEXTS_BLOCKED);
    blocked->person = ANNA;
    blocked->n_categories = 1;
    blocked->categories = &notes;
    blocked->reason = ZHURNAL__V1__ERASURE_REASON__ERASURE_REASON_UNLAWFUL;
    assert_int_equal(rules_end(f), 0);
    return rules_event(f, 1);
}

static void erase(struct rules_fixture *f, const struct rules_event *block, uint32_t day)
{
    struct school_draft *draft = rules_begin(f, HEAD, ROLE(HEAD), day);
    Zhurnal__V1__TextsErased *act = DRAFT_ADD(draft, texts_erased, TEXTS_ERASED);
    act->blocked = rules_ref(draft, block);
    act->act_number = draft_text(draft, "1");
    assert_int_equal(rules_end_at(f, day, AT(9, 0)), 0);
}

static void expect_count(
    struct rules_fixture *f, const struct rules_event *block, uint32_t texts, uint32_t missed)
{
    Zhurnal__V1__CountTextsRequest request = ZHURNAL__V1__COUNT_TEXTS_REQUEST__INIT;
    const struct ledger_call call = {&ledger_auditor, reads_count_texts, &request.base,
        &zhurnal__v1__count_texts_response__descriptor};
    const ProtobufCMessage *reply;
    request.school = LEDGER_SCHOOL;
    request.blocked = rules_ref(ledger_begin(&f->ledger, 0), block);
    assert_int_equal(ledger_read(&f->ledger, &f->journal, &call, &f->arena, &reply, NULL), 0);
    assert_int_equal(((const Zhurnal__V1__CountTextsResponse *)reply)->texts, texts);
    assert_int_equal(((const Zhurnal__V1__CountTextsResponse *)reply)->missed, missed);
}

static bool shows_remark(struct rules_fixture *f)
{
    Zhurnal__V1__GetControlRequest request = ZHURNAL__V1__GET_CONTROL_REQUEST__INIT;
    const struct ledger_call call = {&ledger_auditor, reads_get_control, &request.base,
        &zhurnal__v1__get_control_response__descriptor};
    const ProtobufCMessage *reply;
    request.school = LEDGER_SCHOOL;
    request.page = OWN_PAGE;
    assert_int_equal(ledger_read(&f->ledger, &f->journal, &call, &f->arena, &reply, NULL), 0);
    const Zhurnal__V1__GetControlResponse *control = (const void *)reply;
    return strcmp(control->pages[0]->remarks[0]->text, TEXT) == 0;
}

static void an_old_act_says_what_it_has_left_and_a_new_one_erases_it(void **state)
{
    struct rules_fixture *f = *state;
    rules_raise_level(f, LEVEL_OF_SECOND_YEAR);
    remark_on_own_page(f);
    const struct rules_event old = block_notes(f);
    /* It is the level of the block that counts: the head has seen what that one covers. */
    rules_raise_level(f, LEVEL_OF_SIGNATURES);
    erase(f, &old, 20261130);
    assert_true(shows_remark(f));
    expect_count(f, &old, 0, 1);

    const struct rules_event again = block_notes(f);
    assert_false(shows_remark(f));
    expect_count(f, &again, 1, 0);
    expect_count(f, &old, 0, 1);
    erase(f, &again, 20261207);
    expect_count(f, &old, 0, 0);
}

static void who_reads_an_act_is_recorded_for_its_person(void **state)
{
    struct rules_fixture *f = *state;
    Zhurnal__V1__GetActRequest request = ZHURNAL__V1__GET_ACT_REQUEST__INIT;
    struct txn views;
    const struct rules_event block = block_notes(f);
    erase(f, &block, 20261130);
    const struct rules_event act = rules_event(f, 1);
    request.school = LEDGER_SCHOOL;
    request.act = rules_ref(ledger_begin(&f->ledger, 0), &act);
    txn_begin_read(&views, &f->journal.views.env);
    const struct journal_reader reader = {.views = &views, .journal = &f->journal};
    const struct read_objects *objects =
        read_objects_of_answer(&reader, &request.base, NULL, &f->arena);
    txn_abort(&views);
    assert_int_equal(objects->at[0].kind, READ_OBJECT_PERSON);
    assert_int_equal(objects->at[0].id, ANNA);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_setup_teardown(an_old_act_says_what_it_has_left_and_a_new_one_erases_it,
            rules_set_up_at_level_4, rules_tear_down),
        cmocka_unit_test_setup_teardown(
            who_reads_an_act_is_recorded_for_its_person, rules_set_up, rules_tear_down),
    };
    return cmocka_run_group_tests_name("journal/old_erasure_records", tests, NULL, NULL);
}
