#include "journal/facts/gather.h"

#include "journal/facts/merges.h"

#include <stdlib.h>

static int compare_places(const void *left, const void *right)
{
    const struct fact *a = left, *b = right;
    if (a->index != b->index) {
        return a->index < b->index ? -1 : 1;
    }
    return (a->event > b->event) - (a->event < b->event);
}

struct fact_list facts_gather(struct facts *facts, enum fact_row_kind rows, uint16_t kind,
    bool (*takes)(const struct fact *fact))
{
    struct merges_list found = {0};
    struct facts_walk walk;
    struct fact_row row;
    struct fact_list list;
    facts_walk_open(&walk, facts, rows, 0, 0);
    while (facts_walk_next(&walk, &row, &list)) {
        FOR_EACH_FACT_WITH_HISTORY (other, list) {
            if (other->kind == kind && (takes == NULL || takes(other))) {
                merges_append(facts, &found, other);
            }
        }
    }
    facts_walk_close(&walk);
    if (found.count > 0) {
        qsort(found.at, found.count, sizeof *found.at, compare_places);
    }
    return (struct fact_list){.at = found.at, .count = found.count};
}
