/* Sessions at front ends: their beginning, their end, and disowned entries («Это не я»). */
#include "journal/facts/accounts.h"
#include "journal/facts/cards.h"
#include "journal/facts/derive.h"
#include "journal/rules/deadlines.h"
#include "journal/rules/validator.h"
#include "proto/short_names.h"

enum { SESSION_DEVICE_MAX = 64, DISOWNINGS_A_DAY = 30 };

static struct event_scope scope_of_session(const struct fact *fact)
{
    return (struct event_scope){.person = fact->session.person, .is_private = true};
}

/* ---- the beginning ---- */

/* Checks that the card has a code left. Codes skipped after a restore must not affect a verdict. */
static bool check_draw(struct validation *j, uint64_t person)
{
    const struct fact *issued = cards_in_force(j->facts, person, j->today).issued;
    if (issued == NULL) {
        return validator_refuse_about(j, RULE_NO_CARD, person);
    }
    if (cards_draws(j->facts, issued).count >= CARDS_CODES) {
        return validator_refuse_about(j, RULE_CARD_SPENT, person);
    }
    return cards_draws_left(j->facts, issued, j->today) > 0 ||
        validator_refuse_about(j, RULE_DRAWS_SPENT, person);
}

/* The person need not be registered: a new school's head signs in before his registration. */
static bool rule_session_begun(struct validation *j)
{
    const Zhurnal__V1__SessionBegun *begun = j->event->session_begun;
    if (begun->person == 0 || begun->session == 0) {
        return validator_refuse(j, RULE_VALUE_MISSING);
    }
    if (strlen(begun->device) > SESSION_DEVICE_MAX) {
        return validator_refuse(j, RULE_DEVICE_TOO_LONG);
    }
    return !begun->draws_code || check_draw(j, begun->person);
}

static void derive_session_begun(struct derivation *d)
{
    d->fact.session.person = d->event->session_begun->person;
    d->fact.session.id = d->event->session_begun->session;
    if (d->event->session_begun->draws_code) {
        d->fact.day = deadlines_day_at(d->facts, d->fact.recorded_at_ms);
        const struct card card = cards_in_force(d->facts, d->fact.session.person, d->fact.day);
        d->fact.session.card_index = card.issued != NULL ? card.issued->index : 0;
    }
    derive_add(d);
}

static void rows_of_session_begun(struct fact_rows *rows, const struct fact *fact)
{
    fact_rows_add(rows, ROW_SESSIONS, fact->session.person, accounts_day(fact->recorded_at_ms));
    if (fact->session.card_index != 0) {
        fact_rows_add(rows, ROW_DRAWS, fact->session.person, fact->session.card_index);
    }
}

const struct event_row event_session_begun = {
    .kind = KIND(SESSION_BEGUN),
    .level = 11,
    .by = BY_SYSTEM,
    .flags = EVENT_IS_ACTION | EVENT_IS_KEPT | EVENT_IS_UNWATCHED | EVENT_IS_OF_ACCOUNT,
    .persons = {PERSONS_UNMERGED},
    .texts = TEXTS_OF_PERSON,
    .after_signing = SIGNED_HARMLESS,
    .shown_by = "*",
    .needs = "",
    .meaning = "a member of the staff has given the right password (вход)",
    .russian = "Вход в журнал",
    .rule = rule_session_begun,
    .derive = derive_session_begun,
    .stored_in = rows_of_session_begun,
    .scope = scope_of_session,
};

static bool rule_session_confirmed(struct validation *j)
{
    const Zhurnal__V1__SessionConfirmed *confirmed = j->event->session_confirmed;
    return (confirmed->person != 0 && confirmed->session != 0) ||
        validator_refuse(j, RULE_VALUE_MISSING);
}

static void derive_session_confirmed(struct derivation *d)
{
    d->fact.session.person = d->event->session_confirmed->person;
    d->fact.session.id = d->event->session_confirmed->session;
    derive_add(d);
}

const struct event_row event_session_confirmed = {
    .kind = KIND(SESSION_CONFIRMED),
    .level = 11,
    .by = BY_SYSTEM,
    .flags = EVENT_IS_ACTION | EVENT_IS_KEPT | EVENT_IS_UNWATCHED | EVENT_IS_OF_ACCOUNT,
    .persons = {PERSONS_UNMERGED},
    .texts = TEXTS_OF_PERSON,
    .after_signing = SIGNED_HARMLESS,
    .shown_by = "*",
    .needs = "",
    .meaning = "the session was confirmed with a code from the person's card (код с карточки)",
    .russian = "Код с карточки принят",
    .rule = rule_session_confirmed,
    .derive = derive_session_confirmed,
    .stored_in = rows_of_session_begun,
    .scope = scope_of_session,
};

/* ---- the end ---- */

static bool rule_session_ended(struct validation *j)
{
    const Zhurnal__V1__SessionEnded *ended = j->event->session_ended;
    return (ended->person != 0 && ended->session != 0) || validator_refuse(j, RULE_VALUE_MISSING);
}

static void derive_session_ended(struct derivation *d)
{
    d->fact.session.person = d->event->session_ended->person;
    d->fact.session.id = d->event->session_ended->session;
    derive_add(d);
}

static void rows_of_session_ended(struct fact_rows *rows, const struct fact *fact)
{
    fact_rows_add(
        rows, ROW_ENDED_SESSIONS, fact->session.person, accounts_period(fact->recorded_at_ms));
}

const struct event_row event_session_ended = {
    .kind = KIND(SESSION_ENDED),
    .level = 10,
    .by = BY_SYSTEM,
    .flags = EVENT_IS_ACTION | EVENT_IS_KEPT | EVENT_IS_UNWATCHED | EVENT_IS_OF_ACCOUNT,
    .persons = {PERSONS_UNMERGED},
    .texts = TEXTS_OF_PERSON,
    .after_signing = SIGNED_HARMLESS,
    .shown_by = "*",
    .needs = "",
    .meaning = "a person has signed out (выход), so no front end accepts this session again",
    .russian = "Выход из журнала",
    .rule = rule_session_ended,
    .derive = derive_session_ended,
    .stored_in = rows_of_session_ended,
    .scope = scope_of_session,
};

/* ---- disowned entries («Это не я») ---- */

/* A daily limit keeps one stolen account from filling the row that the whole school shares. */
static bool rule_entries_disowned(struct validation *j)
{
    const Zhurnal__V1__EntriesDisowned *disowned = j->event->entries_disowned;
    if ((disowned->session == 0 && (disowned->from_index == 0 || disowned->to_index == 0)) ||
        (disowned->to_index != 0 && disowned->to_index < disowned->from_index)) {
        return validator_refuse(j, RULE_VALUE_MISSING);
    }
    const struct fact_list list =
        facts_with_history(j->facts, ROW_DISOWNED, j->entry->draft->actor->person, 0);
    return list.count < DISOWNINGS_A_DAY ||
        accounts_day(list.at[list.count - DISOWNINGS_A_DAY].recorded_at_ms) !=
        accounts_day(j->entry->recorded_at_ms) ||
        validator_refuse(j, RULE_TOO_MANY_DISOWNINGS);
}

static void derive_entries_disowned(struct derivation *d)
{
    const Zhurnal__V1__EntriesDisowned *e = d->event->entries_disowned;
    d->fact.session.person = d->fact.author;
    d->fact.session.id = e->session;
    d->fact.session.from_index = e->from_index;
    d->fact.session.to_index = e->to_index;
    derive_add(d);
}

static void rows_of_entries_disowned(struct fact_rows *rows, const struct fact *fact)
{
    fact_rows_add(rows, ROW_DISOWNED, fact->session.person, 0);
    fact_rows_add(rows, ROW_DISOWNINGS, accounts_period(fact->recorded_at_ms), 0);
}

const struct event_row event_entries_disowned = {
    .kind = KIND(ENTRIES_DISOWNED),
    .level = 11,
    .by = BY_ALL_WHO_RECORD | BY_TECH,
    .flags = EVENT_IS_ACTION | EVENT_IS_KEPT | EVENT_IS_OF_ACCOUNT,
    .persons = {PERSONS_UNMERGED},
    .texts = TEXTS_OF_NOBODY,
    .after_signing = SIGNED_HARMLESS,
    .shown_by = "*",
    .needs = "",
    .meaning = "the actor denies having made entries that were recorded in his name (это не я): "
               "they are flagged, and their session ends",
    .russian = "«Это не я»",
    .rule = rule_entries_disowned,
    .derive = derive_entries_disowned,
    .stored_in = rows_of_entries_disowned,
    .scope = scope_of_session,
};
