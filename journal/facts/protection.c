#include "journal/facts/protection.h"

#include "journal/facts/people.h"
#include "proto/short_names.h"

bool protection_holds(struct facts *facts, uint32_t day)
{
    if (facts->until_level_10) {
        return false;
    }
    FOR_EACH_FACT_BACKWARDS (fact, facts, ROW_SCHOOL, 0, KIND(PROTECTION_SET)) {
        if (fact->protection.from_day <= day) {
            return fact->protection.on;
        }
    }
    return false;
}

static uint32_t since_day_of(struct facts *facts, uint32_t day)
{
    FOR_EACH_FACT_BACKWARDS (fact, facts, ROW_SCHOOL, 0, KIND(PROTECTION_SET)) {
        if (fact->protection.from_day <= day) {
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
    found.since_day = found.on ? since_day_of(facts, day) : 0;
    FOR_EACH_FACT (fact, facts, ROW_SCHOOL, 0, KIND(PROTECTION_SET)) {
        const uint32_t from_day = fact->protection.from_day;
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
