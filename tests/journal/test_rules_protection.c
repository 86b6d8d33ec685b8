/* The protection and the cards of codes. A case whose name begins with "without" plays the attack
 * that would work without that rule. test_reports_access.c has what is only shown. */
#include "journal/facts/cards.h"
#include "proto/short_names.h"
#include "tests/lib/access_fixture.h"
#include "tests/lib/test.h"
#include <zhurnal/peer/v1/peer.pb-c.h>

#define BY_THE_HEAD      ACCESS_AS(HEAD, HEAD)
#define BY_THE_DEPUTY    ACCESS_AS(DEPUTY, DEPUTY)
#define BY_THE_SECRETARY ACCESS_AS(SECRETARY, SECRETARY)
#define BY_THE_TEACHER   ACCESS_AS(TEACHER, SUBJECT_TEACHER)
#define BY_THE_ACTING    ACCESS_AS(TEACHER, HEAD)
#define BY_THE_FOUNDER   ACCESS_AS(0, UNSPECIFIED)
#define SLIP             ZHURNAL__V1__CORRECTION_REASON__CORRECTION_REASON_SLIP

enum { NEWCOMER = 51, THURSDAY = 20261126, FRIDAY = 20261127, MEMBERSHIP_MAX = 64 };

/* It is MONDAY, under the protection. ANNA and BORIS have marks, and TEACHER a password. */
static int set_up(void **state)
{
    int status = rules_set_up(state);
    access_give_marks(*state);
    access_protect(*state);
    assert_int_equal(access_set_password(*state, BY_THE_TEACHER), 0);
    return status;
}

/* A read is answered at the time of the last entry. */
static void pass_to(struct rules_fixture *f, uint32_t day)
{
    rules_wait_until(f, day, AT(8, 0));
    assert_int_equal(access_register(f, LESSON + f->ledger.last, "Прохожий"), 0);
}

static void make_teacher_acting_head(struct rules_fixture *f)
{
    assert_int_equal(access_appoint(f, TEACHER, TUESDAY), 0);
    pass_to(f, TUESDAY);
}

static enum rule draw(struct rules_fixture *f, uint64_t person, uint64_t session)
{
    Zhurnal__V1__SessionBegun *begun =
        DRAFT_ADD(rules_begin(f, 0, ROLE(SYSTEM), 0), session_begun, SESSION_BEGUN);
    begun->person = person;
    begun->session = session;
    begun->draws_code = true;
    return rules_end(f);
}

/* 0: none. */
static uint32_t number_of(struct rules_fixture *f, uint64_t session)
{
    const Zhurnal__V1__Draw *drawn = access_credential(f, TEACHER, session)->drawn;
    return drawn != NULL ? drawn->number : 0;
}

static const Zhurnal__V1__Card *card_of(struct rules_fixture *f, uint64_t reader, uint64_t person)
{
    Zhurnal__V1__GetPersonRequest request = ZHURNAL__V1__GET_PERSON_REQUEST__INIT;
    request.person = person;
    const Zhurnal__V1__GetPersonResponse *reply =
        views_read_as(f, reader, 0, VIEWS_CALL(get_person, reads_get_person), &request);
    return reply->person->card;
}

/* ---- the switch ---- */

static void check_protection(struct rules_fixture *f, bool on, uint32_t since, uint32_t changes)
{
    Zhurnal__V1__GetSchoolRequest request = ZHURNAL__V1__GET_SCHOOL_REQUEST__INIT;
    const Zhurnal__V1__GetSchoolResponse *school =
        views_read_as(f, TEACHER, 0, VIEWS_CALL(get_school, reads_get_school), &request);
    if (!on && changes == 0) {
        assert_null(school->protection);
        return;
    }
    assert_non_null(school->protection);
    assert_int_equal(school->protection->on, on);
    assert_int_equal(school->protection->since_day, since);
    assert_int_equal(school->protection->changes_day, changes);
}

static void the_protection_holds_from_its_day_and_needs_the_heads_card(void **state)
{
    struct rules_fixture *f = *state;
    pass_to(f, MONDAY);
    check_protection(f, false, 0, 0);
    assert_int_equal(access_switch(f, BY_THE_HEAD, true, 0), RULE_HEAD_WITHOUT_CARD);
    assert_int_equal(access_give_card(f, BY_THE_HEAD, HEAD), 0);
    assert_int_equal(access_switch(f, BY_THE_HEAD, true, MONDAY - 1), RULE_IN_PAST);
    assert_int_equal(access_switch(f, BY_THE_HEAD, true, TUESDAY), 0);
    check_protection(f, false, 0, TUESDAY);
    assert_int_equal(access_link(f, BY_THE_SECRETARY, DEPUTY, ANNA), 0);
    pass_to(f, WEDNESDAY);
    assert_int_equal(access_link(f, BY_THE_SECRETARY, DEPUTY, BORIS), RULE_HEAD_LINKS);
    assert_int_equal(access_switch(f, BY_THE_HEAD, false, FRIDAY), 0);
    check_protection(f, true, TUESDAY, FRIDAY);
    assert_int_equal(access_switch(f, BY_THE_HEAD, true, 0), 0); /* She changes her mind. */
    check_protection(f, true, TUESDAY, 0);
    pass_to(f, FRIDAY);
    check_protection(f, true, TUESDAY, 0);
    assert_int_equal(access_switch(f, BY_THE_HEAD, false, 0), 0);
    check_protection(f, false, 0, 0);
    assert_int_equal(access_link(f, BY_THE_SECRETARY, DEPUTY, BORIS), 0);
}

static void without_the_heads_switch_an_acting_head_ends_the_protection(void **state)
{
    struct rules_fixture *f = *state;
    make_teacher_acting_head(f);
    assert_int_equal(access_switch(f, BY_THE_ACTING, false, 0), RULE_NOT_THE_HEAD);
    assert_int_equal(access_switch(f, BY_THE_HEAD, true, 0), 0);
    assert_int_equal(access_void(f, BY_THE_ACTING, rules_event(f, 1)), RULE_NOT_VOIDED);
    assert_true(access_credential(f, TEACHER, 0)->protection->on);
}

static void below_level_11_there_is_no_card(void **state)
{
    struct rules_fixture *f = *state;
    rules_raise_level(f, LEVEL_OF_PROMISES);
    assert_int_equal(access_give_card(f, BY_THE_HEAD, HEAD), RULE_KIND_UNKNOWN);
    assert_int_equal(access_set_password(f, BY_THE_TEACHER), 0);
    const Zhurnal__V1__GetCredentialResponse *credential = access_credential(f, TEACHER, 1);
    assert_null(credential->protection);
    assert_null(credential->card);
    assert_int_equal(credential->today, SET_UP_DAY);
}

/* ---- draws ---- */

static void without_a_count_in_the_log_two_portals_ask_for_one_code(void **state)
{
    struct rules_fixture *f = *state;
    assert_int_equal(draw(f, TEACHER, 1), 0);
    assert_int_equal(draw(f, SECRETARY, 2), 0);
    assert_int_equal(draw(f, TEACHER, 3), 0);
    assert_int_equal(number_of(f, 1), 1);
    assert_int_equal(number_of(f, 2), 0);
    assert_int_equal(number_of(f, 3), 2);
    assert_int_equal(draw(f, TEACHER, 1), 0);
    assert_int_equal(number_of(f, 1), 3);
    assert_int_equal(access_credential(f, TEACHER, 0)->card->codes_left, CARDS_CODES - 3);
    assert_int_equal(draw(f, OTHER_TEACHER, 4), RULE_NO_CARD);
}

static void a_new_password_ends_the_exhaustion_of_a_days_draws(void **state)
{
    struct rules_fixture *f = *state;
    for (uint64_t session = 1; session <= CARDS_DRAWS_A_DAY; session++) {
        assert_int_equal(
            access_credential(f, TEACHER, 0)->draws_left, CARDS_DRAWS_A_DAY + 1 - session);
        assert_int_equal(draw(f, TEACHER, session), 0);
    }
    assert_int_equal(draw(f, TEACHER, 50), RULE_DRAWS_SPENT);
    assert_int_equal(number_of(f, 50), 0);
    assert_int_equal(access_set_password(f, BY_THE_TEACHER), 0);
    assert_int_equal(number_of(f, 1), 0);
    assert_int_equal(draw(f, TEACHER, 51), 0);
    assert_int_equal(number_of(f, 51), CARDS_DRAWS_A_DAY + 1);
}

static void a_spent_card_stays_in_force_until_a_new_one_ends_it(void **state)
{
    struct rules_fixture *f = *state;
    const uint64_t nonce = access_credential(f, TEACHER, 0)->card_nonce;
    for (uint32_t number = 1; number <= CARDS_CODES; number++) {
        if (number % CARDS_DRAWS_A_DAY == 1) {
            rules_wait_until(f, 20261201 + number / CARDS_DRAWS_A_DAY, 0);
        }
        assert_int_equal(draw(f, TEACHER, number), 0);
    }
    assert_int_equal(number_of(f, CARDS_CODES), CARDS_CODES);
    pass_to(f, 20261225);
    assert_int_equal(draw(f, TEACHER, 999), RULE_CARD_SPENT);
    const Zhurnal__V1__GetCredentialResponse *credential = access_credential(f, TEACHER, 0);
    assert_int_equal(credential->card_nonce, nonce);
    assert_int_equal(credential->card->codes_left + credential->draws_left, 0);

    Zhurnal__V1__CardIssued *again =
        DRAFT_ADD(access_begin(f, BY_THE_HEAD), card_issued, CARD_ISSUED);
    again->person = TEACHER;
    again->nonce = nonce;
    assert_int_equal(rules_end(f), RULE_STANDS_ALREADY);
    assert_int_equal(access_give_card(f, BY_THE_HEAD, TEACHER), 0);
    assert_int_not_equal(access_credential(f, TEACHER, 0)->card_nonce, nonce);
    assert_int_equal(number_of(f, CARDS_CODES), 0);
    assert_int_equal(draw(f, TEACHER, 999), 0);
    assert_int_equal(number_of(f, 999), 1);
}

static void begin_epoch(struct rules_fixture *f, uint64_t epoch)
{
    Zhurnal__Peer__V1__Membership membership = ZHURNAL__PEER__V1__MEMBERSHIP__INIT;
    uint8_t payload[MEMBERSHIP_MAX];
    membership.level = f->ledger.level;
    membership.epoch = epoch;
    membership.certain_index = f->ledger.last;
    size_t size = zhurnal__peer__v1__membership__pack(&membership, payload);
    uint64_t index = ledger_append_record(&f->ledger, RECORD_MEMBERSHIP, bytes_of(payload, size));
    assert_int_equal(ledger_apply(&f->ledger, &f->journal, index, 1), STATUS_OK);
}

static void a_restore_skips_the_numbers_that_it_may_have_lost(void **state)
{
    struct rules_fixture *f = *state;
    begin_epoch(f, 1);
    assert_int_equal(draw(f, TEACHER, 1), 0);
    begin_epoch(f, 2);
    assert_int_equal(number_of(f, 1), 0);
    assert_int_equal(draw(f, TEACHER, 2), 0);
    assert_int_equal(number_of(f, 2), CARDS_SKIPPED + 2);
    for (uint64_t epoch = 3; epoch <= 1 + CARDS_CODES / CARDS_SKIPPED; epoch++) {
        begin_epoch(f, epoch);
    }
    assert_int_equal(access_credential(f, TEACHER, 0)->draws_left, 0);
    assert_int_equal(draw(f, TEACHER, 3), 0);
    assert_int_equal(number_of(f, 3), 0);
    assert_int_equal(access_give_card(f, BY_THE_HEAD, TEACHER), 0);
    assert_int_equal(draw(f, TEACHER, 4), 0);
    assert_int_equal(number_of(f, 4), 1);
}

/* ---- who gives cards ---- */

static void without_cards_from_heads_alone_a_secretary_acts_as_a_teacher(void **state)
{
    struct rules_fixture *f = *state;
    const uint64_t nonce = access_credential(f, TEACHER, 0)->card_nonce;
    assert_int_equal(access_give_code(f, BY_THE_SECRETARY, TEACHER), 0);
    assert_int_equal(access_give_card(f, BY_THE_SECRETARY, TEACHER), RULE_ROLE_MAY_NOT);
    assert_int_equal(access_set_password(f, BY_THE_TEACHER), 0);
    assert_int_equal(access_give_card(f, BY_THE_TEACHER, TEACHER), RULE_ROLE_MAY_NOT);
    assert_int_equal(access_give_card(f, BY_THE_DEPUTY, TEACHER), RULE_ROLE_MAY_NOT);
    assert_int_equal(access_credential(f, TEACHER, 0)->card_nonce, nonce);
}

static void without_the_ban_an_acting_head_takes_the_heads_card(void **state)
{
    struct rules_fixture *f = *state;
    make_teacher_acting_head(f);
    assert_int_equal(access_give_card(f, BY_THE_ACTING, HEAD), RULE_MAY_NOT_GIVE_CARD);
    assert_int_equal(access_give_card(f, BY_THE_ACTING, DEPUTY), 0);
    assert_int_equal(access_grant(f, BY_THE_FOUNDER, DEPUTY, ROLE(HEAD), FRIDAY), 0);
    assert_int_equal(draw(f, DEPUTY, 1), RULE_NO_CARD);
    assert_int_equal(access_give_card(f, BY_THE_ACTING, DEPUTY), RULE_MAY_NOT_GIVE_CARD);
}

static void without_an_end_an_acting_heads_card_keeps_the_secretarys_account(void **state)
{
    struct rules_fixture *f = *state;
    make_teacher_acting_head(f);
    assert_int_equal(access_give_card(f, BY_THE_ACTING, SECRETARY), 0);
    assert_int_equal(card_of(f, HEAD, SECRETARY)->last_day, TUESDAY);
    assert_int_equal(draw(f, SECRETARY, 1), 0);
    pass_to(f, WEDNESDAY);
    assert_null(card_of(f, HEAD, SECRETARY));
    assert_int_equal(access_appoint(f, TEACHER, WEDNESDAY), 0);
    const struct rules_event again = rules_event(f, 1);
    assert_int_equal(draw(f, SECRETARY, 2), RULE_NO_CARD);
    assert_int_equal(access_give_card(f, BY_THE_ACTING, SECRETARY), 0);
    assert_int_equal(access_void(f, BY_THE_HEAD, again), 0);
    assert_int_equal(draw(f, SECRETARY, 3), RULE_NO_CARD);
}

static void the_cards_of_a_head_outlive_her_assignment_and_a_new_head_gets_her_own(void **state)
{
    struct rules_fixture *f = *state;
    assert_int_equal(access_dismiss(f, OTHER_TEACHER, MONDAY - 1), 0);
    Zhurnal__V1__RoleRevoked *revoked =
        DRAFT_ADD(access_begin(f, BY_THE_FOUNDER), role_revoked, ROLE_REVOKED);
    revoked->person = HEAD;
    revoked->role = ROLE(HEAD);
    revoked->last_day = MONDAY - 1;
    assert_int_equal(access_end(f, BY_THE_FOUNDER), 0);
    assert_int_equal(draw(f, TEACHER, 1), 0);
    /* One is not registered, and the other was dismissed. */
    static const uint64_t heads[] = {NEWCOMER, OTHER_TEACHER};
    for (size_t i = 0; i < sizeof heads / sizeof *heads; i++) {
        assert_int_equal(access_grant(f, BY_THE_FOUNDER, heads[i], ROLE(HEAD), MONDAY), 0);
        assert_int_equal(access_give_card(f, ACCESS_AS(heads[i], HEAD), heads[i]), 0);
        assert_int_equal(draw(f, heads[i], 2), 0);
    }
}

static void only_the_head_and_the_holder_see_a_card(void **state)
{
    struct rules_fixture *f = *state;
    assert_int_equal(draw(f, TEACHER, 1), 0);
    const Zhurnal__V1__Card *card = card_of(f, HEAD, TEACHER);
    assert_int_equal(card->giver, HEAD);
    assert_string_not_equal(card->giver_name, "");
    assert_int_equal(card->codes_left, CARDS_CODES - 1);
    assert_non_null(card_of(f, TEACHER, TEACHER));
    assert_null(card_of(f, SECRETARY, TEACHER));
    assert_null(card_of(f, DEPUTY, TEACHER));
}

/* ---- the end of a card ---- */

static void hire_again(struct rules_fixture *f, struct rules_event dismissal, uint32_t day)
{
    struct school_draft *draft = access_begin(f, BY_THE_HEAD);
    Zhurnal__V1__StaffDismissed *back = DRAFT_ADD(draft, staff_dismissed, STAFF_DISMISSED);
    back->person = TEACHER;
    back->last_day = MONDAY;
    back->back_day = day;
    rules_replace(draft, &dismissal, SLIP);
    assert_int_equal(rules_end(f), 0);
}

static void without_an_end_of_the_card_a_dismissed_teacher_stays_one(void **state)
{
    struct rules_fixture *f = *state;
    assert_int_equal(access_dismiss(f, TEACHER, MONDAY), 0);
    const struct rules_event dismissal = rules_event(f, 1);
    assert_int_equal(access_give_card(f, BY_THE_HEAD, TEACHER), 0);
    assert_int_equal(access_credential(f, TEACHER, 0)->card->last_day, MONDAY);
    pass_to(f, TUESDAY);
    assert_null(access_credential(f, TEACHER, 0)->card);
    assert_int_equal(draw(f, TEACHER, 1), RULE_NO_CARD);
    assert_int_equal(access_give_card(f, BY_THE_HEAD, TEACHER), RULE_PERSON_DISMISSED);
    hire_again(f, dismissal, WEDNESDAY);
    pass_to(f, WEDNESDAY);
    assert_int_equal(draw(f, TEACHER, 1), RULE_NO_CARD);
    assert_int_equal(access_give_card(f, BY_THE_HEAD, TEACHER), 0);
    assert_int_equal(draw(f, TEACHER, 1), 0);
}

static void without_an_end_of_future_assignments_a_rehired_teacher_is_acting_head(void **state)
{
    struct rules_fixture *f = *state;
    assert_int_equal(access_appoint(f, TEACHER, WEDNESDAY), 0);
    assert_int_equal(access_dismiss(f, TEACHER, MONDAY), 0);
    hire_again(f, rules_event(f, 1), WEDNESDAY);
    pass_to(f, WEDNESDAY);
    assert_int_equal(access_give_card(f, BY_THE_ACTING, TEACHER), RULE_ROLE_NOT_HELD);
}

static void a_card_goes_with_a_removed_person_and_passes_to_nobody_by_a_merge(void **state)
{
    struct rules_fixture *f = *state;
    assert_int_equal(access_give_card(f, BY_THE_HEAD, NEWCOMER), RULE_PERSON_UNKNOWN);
    assert_int_equal(access_register(f, NEWCOMER, "Новиков"), 0);
    assert_int_equal(access_give_card(f, BY_THE_HEAD, NEWCOMER), 0);
    assert_int_equal(access_merge(f, BY_THE_HEAD, OTHER_TEACHER, NEWCOMER), 0);
    const struct rules_event merge = rules_event(f, 1);
    assert_int_equal(draw(f, OTHER_TEACHER, 1), RULE_NO_CARD);
    assert_int_equal(draw(f, NEWCOMER, 1), RULE_NO_CARD);
    assert_int_equal(access_void(f, BY_THE_HEAD, merge), 0);
    assert_int_equal(draw(f, NEWCOMER, 1), 0);
    Zhurnal__V1__PersonRemoved *removed =
        DRAFT_ADD(access_begin(f, BY_THE_SECRETARY), person_removed, PERSON_REMOVED);
    removed->person = NEWCOMER;
    assert_int_equal(rules_end(f), 0);
    assert_int_equal(draw(f, NEWCOMER, 2), RULE_NO_CARD);
}

static void a_closed_school_still_signs_in(void **state)
{
    struct rules_fixture *f = *state;
    static char reason[] = "приказ 5";
    Zhurnal__V1__SchoolClosed *closed =
        DRAFT_ADD(ledger_begin(&f->ledger, MONDAY), school_closed, SCHOOL_CLOSED);
    closed->reason = reason;
    assert_int_equal(access_end(f, BY_THE_FOUNDER), 0);
    pass_to(f, FRIDAY);
    assert_int_equal(access_give_card(f, BY_THE_HEAD, TEACHER), 0);
    assert_int_equal(draw(f, TEACHER, 1), 0);
    assert_true(access_credential(f, TEACHER, 0)->protection->on);
}

/* ---- what is left to the head ---- */

static enum rule revoke_deputy(struct rules_fixture *f, struct access_actor by)
{
    Zhurnal__V1__RoleRevoked *revoked = DRAFT_ADD(access_begin(f, by), role_revoked, ROLE_REVOKED);
    revoked->person = DEPUTY;
    revoked->role = ROLE(DEPUTY);
    revoked->last_day = THURSDAY;
    return rules_end(f);
}

static void without_the_heads_roles_an_acting_head_makes_himself_deputy(void **state)
{
    struct rules_fixture *f = *state;
    make_teacher_acting_head(f);
    assert_int_equal(access_grant(f, BY_THE_ACTING, TEACHER, ROLE(DEPUTY), 0), RULE_HEAD_APPOINTS);
    assert_int_equal(access_grant(f, BY_THE_HEAD, TEACHER, ROLE(TECH), FRIDAY), 0);
    const struct rules_event granted = rules_event(f, 1);
    struct school_draft *draft = access_begin(f, BY_THE_ACTING);
    Zhurnal__V1__RoleGranted *sooner = DRAFT_ADD(draft, role_granted, ROLE_GRANTED);
    sooner->person = TEACHER;
    sooner->role = ROLE(TECH);
    rules_replace(draft, &granted, SLIP);
    assert_int_equal(rules_end(f), RULE_HEAD_APPOINTS);
    assert_int_equal(access_void(f, BY_THE_ACTING, granted), RULE_HEAD_APPOINTS);

    assert_int_equal(revoke_deputy(f, BY_THE_ACTING), 0);
    assert_int_equal(access_void(f, BY_THE_ACTING, rules_event(f, 1)), RULE_HEAD_APPOINTS);
    assert_int_equal(access_dismiss(f, SECRETARY, FRIDAY), 0);
    assert_int_equal(access_void(f, BY_THE_ACTING, rules_event(f, 1)), RULE_HEAD_APPOINTS);
    assert_int_equal(access_dismiss(f, OTHER_TEACHER, FRIDAY), 0);
    assert_int_equal(access_void(f, BY_THE_ACTING, rules_event(f, 1)), 0);
}

static void without_the_heads_merges_a_secretary_reads_a_mothers_letters(void **state)
{
    struct rules_fixture *f = *state;
    assert_int_equal(access_merge(f, BY_THE_SECRETARY, SECRETARY, GUARDIAN), RULE_HEAD_MERGES);
    assert_int_equal(access_merge(f, BY_THE_DEPUTY, OTHER_TEACHER, GUARDIAN), RULE_HEAD_MERGES);
    make_teacher_acting_head(f);
    assert_int_equal(access_merge(f, BY_THE_ACTING, TEACHER, GUARDIAN), RULE_HEAD_MERGES);
    assert_int_equal(access_merge(f, BY_THE_HEAD, TEACHER, GUARDIAN), 0);
    const struct rules_event merge = rules_event(f, 1);
    assert_int_equal(access_void(f, BY_THE_ACTING, merge), RULE_HEAD_MERGES);
    assert_int_equal(access_void(f, BY_THE_HEAD, merge), 0);
}

/* One part of a name, or the date of birth if is_name is false. old may be NULL. */
static enum rule update_anna(struct rules_fixture *f, bool is_name, const struct rules_event *old)
{
    struct school_draft *draft = access_begin(f, BY_THE_SECRETARY);
    Zhurnal__V1__PersonUpdated *updated = DRAFT_ADD(draft, person_updated, PERSON_UPDATED);
    updated->person = ANNA;
    *(is_name ? &updated->patronymic_part : &updated->birth_date_part) =
        draft_part(draft, ANNA, ZHURNAL__V1__BASIS__BASIS_LAW, "2015-03-07");
    if (old != NULL) {
        rules_replace(draft, old, SLIP);
    }
    return rules_end(f);
}

static void without_the_heads_renames_a_secretary_moves_results(void **state)
{
    struct rules_fixture *f = *state;
    assert_int_equal(access_rename(f, BY_THE_SECRETARY, ANNA, "Борисова"), RULE_HEAD_RENAMES);
    assert_int_equal(f->verdict.about, ANNA);
    assert_int_equal(update_anna(f, true, NULL), RULE_HEAD_RENAMES);
    assert_int_equal(access_rename(f, BY_THE_SECRETARY, VERA, "Борисова"), 0);
    assert_int_equal(access_rename(f, BY_THE_SECRETARY, GUARDIAN, "Борисова"), 0);
    assert_int_equal(update_anna(f, false, NULL), 0);
    const struct rules_event born = rules_event(f, 1);
    assert_int_equal(update_anna(f, true, &born), RULE_HEAD_RENAMES);
    assert_int_equal(access_void(f, BY_THE_SECRETARY, born), 0);

    assert_int_equal(access_rename(f, BY_THE_HEAD, ANNA, "Борисова"), 0);
    const struct rules_event renamed = rules_event(f, 1);
    assert_int_equal(access_void(f, BY_THE_SECRETARY, renamed), RULE_HEAD_RENAMES);
    assert_int_equal(update_anna(f, false, &renamed), RULE_HEAD_RENAMES);

    rules_wait_until(f, 20261228, 0);
    (void)rules_add_final(rules_begin(f, TEACHER, ROLE(SUBJECT_TEACHER), 20261228), VERA, 4);
    assert_int_equal(rules_end(f), 0);
    assert_int_equal(access_rename(f, BY_THE_DEPUTY, VERA, "Верина"), RULE_HEAD_RENAMES);
}

static void a_corrected_registration_is_a_new_name_too(void **state)
{
    struct rules_fixture *f = *state;
    assert_int_equal(access_register(f, NEWCOMER, "Новиков"), 0);
    const struct rules_event registered = rules_event(f, 1);
    Zhurnal__V1__PupilEnrolled *enrolled =
        DRAFT_ADD(access_begin(f, BY_THE_SECRETARY), pupil_enrolled, PUPIL_ENROLLED);
    enrolled->pupil = NEWCOMER;
    enrolled->class_id = CLASS;
    assert_int_equal(rules_end(f), 0);
    (void)rules_add_mark(rules_begin(f, TEACHER, ROLE(SUBJECT_TEACHER), MONDAY), NEWCOMER, 2);
    assert_int_equal(rules_end(f), 0);
    struct school_draft *draft = access_begin(f, BY_THE_SECRETARY);
    Zhurnal__V1__PersonRegistered *anew = DRAFT_ADD(draft, person_registered, PERSON_REGISTERED);
    anew->person = NEWCOMER;
    anew->surname_part = draft_part(draft, NEWCOMER, ZHURNAL__V1__BASIS__BASIS_LAW, "Борисов");
    rules_replace(draft, &registered, SLIP);
    assert_int_equal(rules_end(f), RULE_HEAD_RENAMES);
}

static void without_the_heads_links_a_secretary_makes_herself_a_parent(void **state)
{
    struct rules_fixture *f = *state;
    assert_int_equal(access_link(f, BY_THE_SECRETARY, SECRETARY, ANNA), RULE_HEAD_LINKS);
    assert_int_equal(access_link(f, BY_THE_SECRETARY, OTHER_TEACHER, ANNA), 0);
    assert_int_equal(access_appoint(f, TEACHER, FRIDAY), 0);
    assert_int_equal(access_link(f, BY_THE_SECRETARY, TEACHER, ANNA), RULE_HEAD_LINKS);
    assert_int_equal(access_link(f, BY_THE_HEAD, SECRETARY, BORIS), 0);
    assert_int_equal(access_void(f, BY_THE_SECRETARY, rules_event(f, 1)), RULE_HEAD_LINKS);
    assert_int_equal(access_unlink(f, BY_THE_SECRETARY, SECRETARY, BORIS), 0);
    assert_int_equal(access_void(f, BY_THE_SECRETARY, rules_event(f, 1)), RULE_HEAD_LINKS);
}

static void the_roster_tells_an_import_what_is_left_to_the_head(void **state)
{
    struct rules_fixture *f = *state;
    Zhurnal__V1__GetRosterRequest request = ZHURNAL__V1__GET_ROSTER_REQUEST__INIT;
    const struct reading_call *call = VIEWS_CALL(get_roster, reads_get_roster);
    const Zhurnal__V1__GetRosterResponse *roster = views_read_as(f, SECRETARY, 0, call, &request);
    const Zhurnal__V1__LeftToHead *left = roster->left_to_head;
    assert_int_equal(left->n_pupils_with_marks, 2);
    assert_memory_equal(left->pupils_with_marks, ((uint64_t[]){ANNA, BORIS}), 2 * sizeof(uint64_t));
    assert_int_equal(left->n_office, 3);
    assert_int_equal(access_switch(f, BY_THE_HEAD, false, 0), 0);
    roster = views_read_as(f, SECRETARY, 0, call, &request);
    assert_null(roster->left_to_head);
}

int main(void)
{
#define TEST(name) cmocka_unit_test_setup_teardown(name, set_up, rules_tear_down)
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_setup_teardown(the_protection_holds_from_its_day_and_needs_the_heads_card,
            rules_set_up, rules_tear_down),
        TEST(without_the_heads_switch_an_acting_head_ends_the_protection),
        cmocka_unit_test_setup_teardown(
            below_level_11_there_is_no_card, rules_set_up_at_level_4, rules_tear_down),
        TEST(without_a_count_in_the_log_two_portals_ask_for_one_code),
        TEST(a_new_password_ends_the_exhaustion_of_a_days_draws),
        TEST(a_spent_card_stays_in_force_until_a_new_one_ends_it),
        TEST(a_restore_skips_the_numbers_that_it_may_have_lost),
        TEST(without_cards_from_heads_alone_a_secretary_acts_as_a_teacher),
        TEST(without_the_ban_an_acting_head_takes_the_heads_card),
        TEST(without_an_end_an_acting_heads_card_keeps_the_secretarys_account),
        TEST(the_cards_of_a_head_outlive_her_assignment_and_a_new_head_gets_her_own),
        TEST(only_the_head_and_the_holder_see_a_card),
        TEST(without_an_end_of_the_card_a_dismissed_teacher_stays_one),
        TEST(without_an_end_of_future_assignments_a_rehired_teacher_is_acting_head),
        TEST(a_card_goes_with_a_removed_person_and_passes_to_nobody_by_a_merge),
        TEST(a_closed_school_still_signs_in),
        TEST(without_the_heads_roles_an_acting_head_makes_himself_deputy),
        TEST(without_the_heads_merges_a_secretary_reads_a_mothers_letters),
        TEST(without_the_heads_renames_a_secretary_moves_results),
        TEST(a_corrected_registration_is_a_new_name_too),
        TEST(without_the_heads_links_a_secretary_makes_herself_a_parent),
        TEST(the_roster_tells_an_import_what_is_left_to_the_head),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
