#include "tests/lib/access_fixture.h"

#include "journal/facts/accounts.h"
#include "tests/lib/test.h"

#define BY_THE_HEAD      ACCESS_AS(HEAD, HEAD)
#define BY_THE_SECRETARY ACCESS_AS(SECRETARY, SECRETARY)

struct school_draft *access_begin(struct rules_fixture *f, struct access_actor by)
{
    return by.person == 0 ? ledger_begin(&f->ledger, SET_UP_DAY)
                          : rules_begin(f, by.person, by.role, SET_UP_DAY);
}

enum rule access_end(struct rules_fixture *f, struct access_actor by)
{
    return by.person == 0 ? rules_end_as(f, &ledger_founder) : rules_end(f);
}

enum rule access_void(struct rules_fixture *f, struct access_actor by, struct rules_event event)
{
    rules_void(access_begin(f, by), &event, ZHURNAL__V1__CORRECTION_REASON__CORRECTION_REASON_SLIP);
    return access_end(f, by);
}

static enum rule set_credential(
    struct rules_fixture *f, struct access_actor by, uint64_t holder, bool one_time)
{
    struct school_draft *draft = access_begin(f, by);
    Zhurnal__V1__CredentialSet *set = DRAFT_ADD(draft, credential_set, CREDENTIAL_SET);
    set->person = holder;
    set->login_hmac.len = ACCOUNTS_HMAC_SIZE;
    set->login_hmac.data = draft_alloc(draft, ACCOUNTS_HMAC_SIZE);
    memcpy(set->login_hmac.data, &holder, sizeof holder);
    set->secret_part = draft_part(draft, holder, ZHURNAL__V1__BASIS__BASIS_SERVICE, "sealed");
    set->one_time = one_time;
    return access_end(f, by);
}

enum rule access_give_code(struct rules_fixture *f, struct access_actor by, uint64_t holder)
{
    return set_credential(f, by, holder, true);
}

enum rule access_set_password(struct rules_fixture *f, struct access_actor own)
{
    return set_credential(f, own, own.person, false);
}

const Zhurnal__V1__GetCredentialResponse *access_credential(
    struct rules_fixture *f, uint64_t person, uint64_t session)
{
    uint8_t hmac[ACCOUNTS_HMAC_SIZE] = {0};
    Zhurnal__V1__GetCredentialRequest request = ZHURNAL__V1__GET_CREDENTIAL_REQUEST__INIT;
    memcpy(hmac, &person, sizeof person);
    request.login_hmac = (ProtobufCBinaryData){sizeof hmac, hmac};
    request.session = session;
    return views_read_as(f, 0, 0, VIEWS_CALL(get_credential, reads_get_credential), &request);
}

enum rule access_give_card(struct rules_fixture *f, struct access_actor by, uint64_t holder)
{
    Zhurnal__V1__CardIssued *issued = DRAFT_ADD(access_begin(f, by), card_issued, CARD_ISSUED);
    issued->person = holder;
    issued->nonce = f->ledger.last + 1;
    return access_end(f, by);
}

enum rule access_switch(struct rules_fixture *f, struct access_actor by, bool on, uint32_t day)
{
    Zhurnal__V1__ProtectionSet *set =
        DRAFT_ADD(access_begin(f, by), protection_set, PROTECTION_SET);
    set->on = on;
    set->from_day = day;
    return access_end(f, by);
}

void access_protect(struct rules_fixture *f)
{
    static const uint64_t staff[] = {HEAD, DEPUTY, SECRETARY, TEACHER};
    for (size_t i = 0; i < sizeof staff / sizeof *staff; i++) {
        assert_int_equal(access_give_card(f, BY_THE_HEAD, staff[i]), 0);
    }
    assert_int_equal(access_switch(f, BY_THE_HEAD, true, 0), 0);
}

enum rule access_appoint(struct rules_fixture *f, uint64_t person, uint32_t day)
{
    Zhurnal__V1__ActingHeadAppointed *appointed =
        DRAFT_ADD(access_begin(f, BY_THE_HEAD), acting_head_appointed, ACTING_HEAD_APPOINTED);
    appointed->person = person;
    appointed->from_day = appointed->to_day = day;
    return rules_end(f);
}

enum rule access_grant(struct rules_fixture *f, struct access_actor by, uint64_t person,
    Zhurnal__V1__Role role, uint32_t from_day)
{
    Zhurnal__V1__RoleGranted *granted = DRAFT_ADD(access_begin(f, by), role_granted, ROLE_GRANTED);
    granted->person = person;
    granted->role = role;
    granted->from_day = from_day;
    return access_end(f, by);
}

enum rule access_dismiss(struct rules_fixture *f, uint64_t person, uint32_t last_day)
{
    Zhurnal__V1__StaffDismissed *dismissed =
        DRAFT_ADD(access_begin(f, BY_THE_HEAD), staff_dismissed, STAFF_DISMISSED);
    dismissed->person = person;
    dismissed->last_day = last_day;
    return rules_end(f);
}

enum rule access_register(struct rules_fixture *f, uint64_t person, const char *surname)
{
    struct school_draft *draft = access_begin(f, BY_THE_SECRETARY);
    Zhurnal__V1__PersonRegistered *registered =
        DRAFT_ADD(draft, person_registered, PERSON_REGISTERED);
    registered->person = person;
    registered->surname_part = draft_part(draft, person, ZHURNAL__V1__BASIS__BASIS_LAW, surname);
    return rules_end(f);
}

enum rule access_rename(
    struct rules_fixture *f, struct access_actor by, uint64_t person, const char *surname)
{
    struct school_draft *draft = access_begin(f, by);
    Zhurnal__V1__PersonUpdated *updated = DRAFT_ADD(draft, person_updated, PERSON_UPDATED);
    updated->person = person;
    updated->surname_part = draft_part(draft, person, ZHURNAL__V1__BASIS__BASIS_LAW, surname);
    return access_end(f, by);
}

enum rule access_link(
    struct rules_fixture *f, struct access_actor by, uint64_t guardian, uint64_t pupil)
{
    Zhurnal__V1__GuardianLinked *linked =
        DRAFT_ADD(access_begin(f, by), guardian_linked, GUARDIAN_LINKED);
    linked->guardian = guardian;
    linked->pupil = pupil;
    linked->guardian_kind = ZHURNAL__V1__GUARDIAN_KIND__GUARDIAN_KIND_PARENT;
    return access_end(f, by);
}

enum rule access_unlink(
    struct rules_fixture *f, struct access_actor by, uint64_t guardian, uint64_t pupil)
{
    Zhurnal__V1__GuardianUnlinked *unlinked =
        DRAFT_ADD(access_begin(f, by), guardian_unlinked, GUARDIAN_UNLINKED);
    unlinked->guardian = guardian;
    unlinked->pupil = pupil;
    return access_end(f, by);
}

enum rule access_merge(
    struct rules_fixture *f, struct access_actor by, uint64_t kept, uint64_t dropped)
{
    Zhurnal__V1__PersonsMerged *merged =
        DRAFT_ADD(access_begin(f, by), persons_merged, PERSONS_MERGED);
    merged->person = kept;
    merged->dropped = dropped;
    return access_end(f, by);
}

void access_give_marks(struct rules_fixture *f)
{
    rules_hold_lesson(f, LESSON, MONDAY, 1);
    struct school_draft *draft =
        rules_begin(f, TEACHER, ZHURNAL__V1__ROLE__ROLE_SUBJECT_TEACHER, MONDAY);
    (void)rules_add_mark(draft, ANNA, 3);
    (void)rules_add_mark(draft, BORIS, 5);
    assert_int_equal(rules_end(f), 0);
}
