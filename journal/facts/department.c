#include "journal/facts/department.h"

#include "proto/short_names.h"

const struct fact *department_find_naming(struct facts *facts)
{
    FOR_EACH_FACT_BACKWARDS (
        fact, facts, ROW_SCHOOL, 0, KIND(DEPARTMENT_NAMED), KIND(DEPARTMENT_WITHDRAWN)) {
        return fact->kind == KIND(DEPARTMENT_NAMED) ? fact : NULL;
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
        found = facts_newest_in(facts, list, KIND(PUPIL_ENROLLED)) != NULL;
    }
    facts_walk_close(&walk);
    return found;
}
