#include "node/journal/facts/accounts.h"

#include <string.h>

void accounts_login(struct bytes hmac, uint64_t login[2])
{
    assert(hmac.size == ACCOUNTS_HMAC_SIZE);

    memcpy(login, hmac.data, 2 * sizeof *login);
}

const struct fact *accounts_of_person(struct facts *facts, uint64_t person)
{
    const struct fact_list list = facts_of(facts, ROW_ACCOUNT, person, 0);
    return list.count > 0 ? &list.at[list.count - 1] : NULL;
}

const struct fact *accounts_of_login(struct facts *facts, const uint64_t login[2])
{
    const struct fact_list list = facts_of(facts, ROW_LOGIN, login[0], login[1]);
    for (size_t i = list.count; i > 0; i--) {
        const struct fact *fact = &list.at[i - 1];
        const struct fact *newest = accounts_of_person(facts, fact->credential.person);
        if (newest != NULL && newest->index == fact->index && newest->event == fact->event) {
            return fact;
        }
    }
    return NULL;
}
