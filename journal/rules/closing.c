#include "journal/rules/closing.h"

#include "proto/short_names.h"

const struct fact *closing_find(struct facts *facts)
{
    FOR_EACH_FACT_BACKWARDS (
        fact, facts, ROW_SCHOOL, 0, KIND(SCHOOL_CLOSED), KIND(SCHOOL_REOPENED)) {
        return fact->kind == KIND(SCHOOL_CLOSED) ? fact : NULL;
    }
    return NULL;
}

bool closing_is_before(struct facts *facts, uint32_t day)
{
    const struct fact *closed = closing_find(facts);
    return closed != NULL && closed->day < day;
}

bool closing_check_day(struct validation *j, uint32_t day)
{
    return j->level < LEVEL_OF_SECOND_YEAR || !closing_is_before(j->facts, day) ||
        validator_refuse(j, RULE_SCHOOL_CLOSED);
}

int64_t closing_undone_at_ms(struct facts *facts, uint32_t day)
{
    int64_t at_ms = 0;
    bool was_closed = false;
    FOR_EACH_FACT (fact, facts, ROW_SCHOOL, 0, KIND(SCHOOL_CLOSED), KIND(SCHOOL_REOPENED)) {
        const bool is_closed = fact->kind == KIND(SCHOOL_CLOSED) && fact->day < day;
        at_ms = was_closed && !is_closed ? fact->recorded_at_ms : at_ms;
        was_closed = is_closed;
    }
    return at_ms;
}
