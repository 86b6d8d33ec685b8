/* The head turns two-factor sign-in on or off, and issues the printed cards with codes. */
#include "journal/facts/protection.h"

#include "base/civil_day.h"
#include "journal/facts/accounts.h"
#include "journal/facts/cards.h"
#include "journal/facts/derive.h"
#include "journal/rules/deadlines.h"
#include "journal/rules/known.h"
#include "proto/short_names.h"

static bool rule_protection_set(struct validation *j)
{
    const Zhurnal__V1__ProtectionSet *set = j->event->protection_set;
    const uint64_t head = j->entry->draft->actor->person;
    if (!protection_is_head(j->facts, head, j->today)) {
        return validator_refuse(j, RULE_NOT_THE_HEAD);
    }
    if (set->from_day != 0 && !civil_day_exists(set->from_day)) {
        return validator_refuse(j, RULE_DAY_MISSING);
    }
    if (set->from_day != 0 && set->from_day < j->today) {
        return validator_refuse(j, RULE_IN_PAST);
    }
    return !set->on || cards_in_force(j->facts, head, j->today).issued != NULL ||
        validator_refuse_about(j, RULE_HEAD_WITHOUT_CARD, head);
}

static void derive_protection_set(struct derivation *d)
{
    const Zhurnal__V1__ProtectionSet *e = d->event->protection_set;
    d->fact.protection.on = e->on;
    d->fact.protection.from_day =
        e->from_day != 0 ? e->from_day : deadlines_day_at(d->facts, d->fact.recorded_at_ms);
    derive_add(d);
}

const struct event_row event_protection_set = {
    .kind = KIND(PROTECTION_SET),
    .level = LEVEL_OF_SECOND_YEAR,
    .by = BY_HEAD,
    .flags = EVENT_IS_ACTION | EVENT_IS_KEPT | EVENT_IS_OF_ACCOUNT,
    .persons = {PERSONS_NONE},
    .texts = TEXTS_OF_NOBODY,
    .after_signing = SIGNED_HARMLESS,
    .shown_by = "*",
    .needs = "the head's own card",
    .meaning = "switches two-factor sign-in (защита входа) on from a given day, or off. With it, "
               "the staff need a card of codes",
    .russian = "Защита входа",
    .rule = rule_protection_set,
    .derive = derive_protection_set,
    .stored_in = event_rows_of_school,
    .scope = event_scope_of_school,
};

/* ---- cards ---- */

/* Reusing a nonce would make used codes valid again. So the cards of a person who was removed are
 * checked too. */
static bool check_nonce(struct validation *j, const Zhurnal__V1__CardIssued *issued)
{
    const struct fact_list list = facts_with_history(j->facts, ROW_CARDS, issued->person, 0);
    FOR_EACH_FACT_WITH_HISTORY (fact, list) {
        if (fact->card.nonce == issued->nonce) {
            return validator_refuse_clash(j, fact);
        }
    }
    return true;
}

/* A person may issue his own card before he is registered, as a new school's head must. */
static bool rule_card_issued(struct validation *j)
{
    const Zhurnal__V1__CardIssued *issued = j->event->card_issued;
    const Zhurnal__V1__Actor *actor = j->entry->draft->actor;
    const struct accounts_giver giver = {actor->person, (uint32_t)actor->role, j->today};
    if (issued->person == 0 || issued->nonce == 0) {
        return validator_refuse(j, RULE_VALUE_MISSING);
    }
    if (!accounts_may_give_code(j->facts, &giver, issued->person, j->today)) {
        return validator_refuse_about(j, RULE_MAY_NOT_GIVE_CARD, issued->person);
    }
    return (issued->person == actor->person ||
               (known_person(j, issued->person) != NULL &&
                   known_as_employed(j, issued->person, j->today, 0))) &&
        check_nonce(j, issued);
}

/* The fact's day is that of the entry, whatever the event claims. */
static void derive_card_issued(struct derivation *d)
{
    d->fact.day = deadlines_day_at(d->facts, d->fact.recorded_at_ms);
    d->fact.card.person = d->event->card_issued->person;
    d->fact.card.nonce = d->event->card_issued->nonce;
    d->fact.card.by_acting_head = !protection_is_head(d->facts, d->fact.author, d->fact.day);
    derive_add(d);
}

static void rows_of_card(struct fact_rows *rows, const struct fact *fact)
{
    fact_rows_add(rows, ROW_CARDS, fact->card.person, 0);
}

static struct event_scope scope_of_card(const struct fact *fact)
{
    return (struct event_scope){.person = fact->card.person, .is_private = true};
}

const struct event_row event_card_issued = {
    .kind = KIND(CARD_ISSUED),
    .level = LEVEL_OF_SECOND_YEAR,
    .by = BY_HEAD,
    .flags = EVENT_IS_ACTION | EVENT_IS_KEPT | EVENT_IS_OF_ACCOUNT,
    .persons = {PERSONS_UNMERGED},
    .texts = TEXTS_OF_PERSON,
    .after_signing = SIGNED_HARMLESS,
    .shown_by = "*",
    .needs = "the person",
    .meaning = "a printed card of codes (карточка с кодами) for two-factor sign-in; the newest one "
               "is valid",
    .russian = "Карточка с кодами",
    .rule = rule_card_issued,
    .derive = derive_card_issued,
    .stored_in = rows_of_card,
    .scope = scope_of_card,
};
