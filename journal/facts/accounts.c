#include "journal/facts/accounts.h"

#include "base/time_units.h"
#include "journal/facts/people.h"
#include "proto/short_names.h"

#include <string.h>

void accounts_login(struct bytes hmac, uint64_t login[2])
{
    assert(hmac.size == ACCOUNTS_HMAC_SIZE);

    memcpy(login, hmac.data, 2 * sizeof *login);
}

const struct fact *accounts_of_person(struct facts *facts, uint64_t person)
{
    const struct fact_list list = facts_with_history(facts, ROW_ACCOUNT, person, 0);
    /* Only PersonRemoved retires a credential, and it retires all of them. */
    const struct fact *newest = list.count > 0 ? &list.at[list.count - 1] : NULL;
    return newest != NULL && facts_in_force(facts, newest) ? newest : NULL;
}

const struct fact *accounts_of_login(struct facts *facts, const uint64_t login[2])
{
    const struct fact_list list = facts_with_history(facts, ROW_LOGIN, login[0], login[1]);
    /* Removed persons are read too: the rows read count against a limit that decides verdicts. */
    for (size_t i = list.count; i > 0; i--) {
        const struct fact *fact = &list.at[i - 1];
        const struct fact *newest = accounts_of_person(facts, fact->credential.person);
        if (newest != NULL && newest->index == fact->index && newest->event == fact->event) {
            return fact;
        }
    }
    return NULL;
}

bool accounts_is_before_code(struct facts *facts, uint64_t person, uint64_t index)
{
    const struct fact_list list = facts_with_history(facts, ROW_ACCOUNT, person, 0);
    for (size_t i = list.count; i > 0; i--) {
        if (list.at[i - 1].credential.one_time) {
            return i == list.count || index < list.at[i].index;
        }
    }
    return false;
}

bool accounts_may_give_code(
    struct facts *facts, const struct accounts_giver *giver, uint64_t holder, uint32_t today)
{
    const enum people_rank rank = people_rank_from(facts, holder, today);
    if (giver->role != ZHURNAL__V1__ROLE__ROLE_HEAD) {
        return giver->role == ZHURNAL__V1__ROLE__ROLE_SECRETARY && rank == RANK_OF_OTHERS;
    }
    const struct fact *head = people_role(facts, giver->person, giver->role, giver->day);
    return rank != RANK_OF_HEAD || (head != NULL && head->kind == KIND(ROLE_GRANTED));
}

uint64_t accounts_period(int64_t ms)
{
    static const int64_t period_ms = INT64_C(30) * 24 * 3600 * 1000;
    return ms > 0 ? (uint64_t)(ms / period_ms) + 1 : 1;
}

uint64_t accounts_day(int64_t ms)
{
    return ms > 0 ? (uint64_t)(ms / MS_IN_DAY) + 1 : 1;
}

bool accounts_has_signed_in(struct facts *facts, uint64_t person)
{
    FOR_EACH_FACT_WITH_HISTORY (set, facts_with_history(facts, ROW_ACCOUNT, person, 0)) {
        if (!set->credential.one_time) {
            return true;
        }
    }
    return false;
}
