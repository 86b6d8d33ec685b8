#include "journal/facts/protection.h"

#include "journal/entry/kind.h"
#include "journal/facts/people.h"

static bool counts(const struct facts *facts, const struct fact *fact)
{
    return fact->kind == KIND(PROTECTION_SET) && fact_stood_at(fact, facts->as_of);
}

bool protection_holds(struct facts *facts, uint32_t day)
{
    if (facts->until_level_10) {
        return false;
    }
    const struct fact_list list = facts_with_history(facts, ROW_SCHOOL, 0, 0);
    for (size_t i = list.count; i > 0; i--) {
        const struct fact *fact = &list.at[i - 1];
        if (counts(facts, fact) && fact->protection.from_day <= day) {
            return fact->protection.on;
        }
    }
    return false;
}

static uint32_t since_day_of(const struct facts *facts, struct fact_list list, uint32_t day)
{
    for (size_t i = list.count; i > 0; i--) {
        const struct fact *fact = &list.at[i - 1];
        if (counts(facts, fact) && fact->protection.from_day <= day) {
            if (!fact->protection.on) {
                break;
            }
            day = fact->protection.from_day;
        }
    }
    return day;
}

struct protection protection_find(struct facts *facts, uint32_t day)
{
    struct protection found = {.on = protection_holds(facts, day)};
    const struct fact_list list = facts_with_history(facts, ROW_SCHOOL, 0, 0);
    found.since_day = found.on ? since_day_of(facts, list, day) : 0;
    for (size_t i = 0; i < list.count; i++) {
        const uint32_t from_day = counts(facts, &list.at[i]) ? list.at[i].protection.from_day : 0;
        if (from_day > day && (found.changes_day == 0 || from_day < found.changes_day) &&
            protection_holds(facts, from_day) != found.on) {
            found.changes_day = from_day;
        }
    }
    return found;
}

bool protection_is_head(struct facts *facts, uint64_t person, uint32_t day)
{
    const struct fact *head = people_role(facts, person, ZHURNAL__V1__ROLE__ROLE_HEAD, day);
    return head != NULL && head->kind == KIND(ROLE_GRANTED);
}
