#include "journal/facts/department.h"

#include "journal/entry/kind.h"

const struct fact *department_find_naming(struct facts *facts)
{
    const struct fact_list list = facts_with_history(facts, ROW_SCHOOL, 0, 0);
    for (size_t i = list.count; i > 0; i--) {
        const struct fact *fact = &list.at[i - 1];
        if ((fact->kind == KIND(DEPARTMENT_NAMED) || fact->kind == KIND(DEPARTMENT_WITHDRAWN)) &&
            fact_stood_at(fact, facts->as_of)) {
            return fact->kind == KIND(DEPARTMENT_NAMED) ? fact : NULL;
        }
    }
    return NULL;
}

bool department_finds_pupils(struct facts *facts)
{
    struct facts_walk walk;
    struct fact_row row;
    struct fact_list list;
    bool found = false;
    facts_walk_open(&walk, facts, ROW_PUPIL, 0, 0);
    walk.as_stored = true;
    while (!found && facts_walk_next(&walk, &row, &list)) {
        found = facts_only(list, KIND(PUPIL_ENROLLED)) != NULL;
    }
    facts_walk_close(&walk);
    return found;
}
