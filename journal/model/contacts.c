#include "journal/model/contacts.h"

#include "journal/facts/accounts.h"
#include "journal/model/recording.h"
#include "journal/rules/deadlines.h"
#include "proto/short_names.h"

enum { LONG_AGO_MS = 1 };

static bool has_hidden_part(struct source *source, const struct fact *fact)
{
    const Zhurnal__V1__Event *event = source_event(source, fact);
    const uint32_t part = event->kind_case == KIND(CREDENTIAL_SET)
        ? event->credential_set->secret_part
        : event->kind_case == KIND(SUBSCRIPTION_SET) ? event->subscription_set->address_part
                                                     : 0;
    return source_part_state(source, fact, part) != ZHURNAL__V1__TEXT_STATE__TEXT_STATE_UNSPECIFIED;
}

bool contacts_is_hidden(struct source *source, const struct fact *fact)
{
    if (fact->kind != KIND(CALENDAR_ADDRESS_SET)) {
        return has_hidden_part(source, fact);
    }
    /* A calendar address is not a personal text, so a block cannot hide it directly. It is hidden
     * when the password that the person had when he made the address is hidden. */
    const struct fact_list list =
        facts_with_history(&source->facts, ROW_ACCOUNT, fact->calendar_address.person, 0);
    for (size_t i = list.count; i > 0; i--) {
        if (list.at[i - 1].index <= fact->index) {
            return has_hidden_part(source, &list.at[i - 1]);
        }
    }
    return false;
}

/* A sign-in code expires when its holder gets a role for which its giver may not give codes, so
 * even old front ends refuse it. The administrator's codes have the holder as their author. */
int64_t contacts_expiry(struct source *source, const struct fact *credential, uint32_t today)
{
    const uint64_t holder = credential->credential.person;
    if (credential->author == holder) {
        return credential->credential.expires_ms;
    }
    const struct accounts_giver giver = {.person = credential->author,
        .role = (uint32_t)recording_role(source, credential->index),
        .day = deadlines_day_at(&source->facts, credential->recorded_at_ms)};
    return accounts_may_give_code(&source->facts, &giver, holder, today)
        ? credential->credential.expires_ms
        : LONG_AGO_MS;
}

/* Whether the fact or a correction of it is in force. An old client omits the telephone in a
 * correction, and the number must survive that. */
static bool holds_in_some_version(
    struct source *source, struct fact_list row, const struct fact *fact)
{
    while (fact != NULL && !facts_in_force(&source->facts, fact)) {
        const struct fact *next = facts_find_in(row, fact->gone_index, fact->gone_event);
        fact = next != NULL && next->kind == fact->kind ? next : NULL;
    }
    return fact != NULL;
}

bool contacts_read_phone(struct source *source, Zhurnal__V1__Person *person)
{
    const struct fact_list row = facts_with_history(&source->facts, ROW_PERSON, person->person, 0);
    for (size_t i = row.count; i > 0; i--) {
        const struct fact *fact = &row.at[i - 1];
        const bool is_card =
            fact->kind == KIND(PERSON_REGISTERED) || fact->kind == KIND(PERSON_UPDATED);
        if (is_card && fact->person.phone != 0 && holds_in_some_version(source, row, fact)) {
            person->phone = source_open_part(source, fact, fact->person.phone);
            person->phone_state = source_part_state(source, fact, fact->person.phone);
            break;
        }
    }
    return person->phone != NULL;
}
