/* Passwords and one-time codes, by which people sign in to a front end. */
#include "journal/facts/accounts.h"

#include "journal/facts/derive.h"
#include "journal/facts/people.h"
#include "journal/facts/protection.h"
#include "journal/rules/known.h"
#include "journal/rules/validator.h"
#include "proto/codec/field_bytes.h"
#include "proto/short_names.h"

static bool is_of_office(struct validation *j, uint64_t person)
{
    static const uint32_t roles[] = {ROLE(HEAD), ROLE(DEPUTY), ROLE(SECRETARY), ROLE(TECH)};
    for (size_t i = 0; i < sizeof roles / sizeof *roles; i++) {
        if (people_role(j->facts, person, roles[i], j->today) != NULL) {
            return true;
        }
    }
    return false;
}

/* From level 8 on, an acting head may not give the head a code: he could extend his own term. */
static bool may_as_head(struct validation *j, uint64_t person)
{
    return j->level < LEVEL_OF_LEAVERS || !protection_is_head(j->facts, person, j->today) ||
        protection_is_head(j->facts, j->entry->draft->actor->person, j->today);
}

/* Older feature levels check only the roles that the holder has today. */
static bool may_give_code(struct validation *j, uint64_t holder)
{
    const Zhurnal__V1__Actor *actor = j->entry->draft->actor;
    if (j->level >= LEVEL_OF_SECOND_YEAR) {
        const struct accounts_giver giver = {actor->person, (uint32_t)actor->role, j->today};
        return accounts_may_give_code(j->facts, &giver, holder, j->today);
    }
    return ((int)actor->role == ROLE(HEAD) && may_as_head(j, holder)) ||
        ((int)actor->role == ROLE(SECRETARY) && !is_of_office(j, holder));
}

/* Nobody may set a permanent password for another person. */
static bool check_giver(struct validation *j, const Zhurnal__V1__CredentialSet *set)
{
    const Zhurnal__V1__Actor *actor = j->entry->draft->actor;
    if (actor->person == set->person) {
        return true; /* Even an unregistered person may set his own, as a new school's head must. */
    }
    if (!may_give_code(j, set->person) || !set->one_time) {
        return validator_refuse_about(j, RULE_ROLE_MAY_NOT, set->person);
    }
    return known_person(j, set->person) != NULL;
}

static bool rule_credential_set(struct validation *j)
{
    const Zhurnal__V1__CredentialSet *set = j->event->credential_set;
    uint64_t login[2];
    if (set->person == 0 || set->login_hmac.len != ACCOUNTS_HMAC_SIZE || set->secret_part == 0) {
        return validator_refuse(j, RULE_VALUE_MISSING);
    }
    if (!check_giver(j, set)) {
        return false;
    }
    accounts_login(field_bytes(set->login_hmac), login);
    const struct fact *holder = accounts_of_login(j->facts, login);
    return holder == NULL || holder->credential.person == set->person ||
        validator_refuse_clash(j, holder);
}

static void derive_credential_set(struct derivation *d)
{
    const Zhurnal__V1__CredentialSet *e = d->event->credential_set;
    d->fact.credential.person = e->person;
    accounts_login(field_bytes(e->login_hmac), d->fact.credential.login);
    d->fact.credential.expires_ms = e->expires_ms;
    d->fact.credential.one_time = e->one_time;
    derive_add(d);
}

static void rows_of_credential(struct fact_rows *rows, const struct fact *fact)
{
    fact_rows_add(rows, ROW_ACCOUNT, fact->credential.person, 0);
    fact_rows_add(rows, ROW_LOGIN, fact->credential.login[0], fact->credential.login[1]);
}

static struct event_scope scope_of_credential(const struct fact *fact)
{
    return (struct event_scope){.person = fact->credential.person, .is_private = true};
}

const struct event_row event_credential_set = {
    .kind = KIND(CREDENTIAL_SET),
    .level = 3,
    .by = BY_ALL_WHO_RECORD | BY_TECH | BY_FAMILY,
    .flags = EVENT_IS_ACTION | EVENT_IS_KEPT | EVENT_HAS_SECRET_PARTS | EVENT_IS_OF_ACCOUNT,
    .persons = {PERSONS_UNMERGED},
    .texts = TEXTS_OF_PERSON,
    .after_signing = SIGNED_HARMLESS,
    .shown_by = "",
    .needs = "",
    .meaning = "a person's password or one-time code (учётная запись) for front ends; the newest "
               "one is valid",
    .russian = "Пароль или код",
    .rule = rule_credential_set,
    .derive = derive_credential_set,
    .stored_in = rows_of_credential,
    .scope = scope_of_credential,
};
