#include "journal/rules/closing.h"

#include "journal/entry/kind.h"

static bool counts(const struct facts *facts, const struct fact *fact)
{
    return (fact->kind == KIND(SCHOOL_CLOSED) || fact->kind == KIND(SCHOOL_REOPENED)) &&
        fact_stood_at(fact, facts->as_of);
}

const struct fact *closing_find(struct facts *facts)
{
    const struct fact_list list = facts_with_history(facts, ROW_SCHOOL, 0, 0);
    for (size_t i = list.count; i > 0; i--) {
        const struct fact *fact = &list.at[i - 1];
        if (counts(facts, fact)) {
            return fact->kind == KIND(SCHOOL_CLOSED) ? fact : NULL;
        }
    }
    return NULL;
}

bool closing_is_before(struct facts *facts, uint32_t day)
{
    const struct fact *closed = closing_find(facts);
    return closed != NULL && closed->day < day;
}

bool closing_check_day(struct judgement *j, uint32_t day)
{
    return j->level < LEVEL_OF_SECOND_YEAR || !closing_is_before(j->facts, day) ||
        judge_refuse(j, RULE_SCHOOL_CLOSED);
}

int64_t closing_undone_at_ms(struct facts *facts, uint32_t day)
{
    const struct fact_list list = facts_with_history(facts, ROW_SCHOOL, 0, 0);
    int64_t at_ms = 0;
    bool was_closed = false;
    for (size_t i = 0; i < list.count; i++) {
        const struct fact *fact = &list.at[i];
        if (counts(facts, fact)) {
            const bool is_closed = fact->kind == KIND(SCHOOL_CLOSED) && fact->day < day;
            at_ms = was_closed && !is_closed ? fact->recorded_at_ms : at_ms;
            was_closed = is_closed;
        }
    }
    return at_ms;
}
