/* What the file says twice, and the journal would refuse. */
#include "cli/import/import_existing.h"
#include "cli/import/import_plan.h"
#include "node/journal/entry/kind.h"

#include <stdlib.h>

struct said {
    struct existing_key key;
    const struct roster_row *row;
};

/* A pupil is in one class. A class, group or pupil has one page in a subject. Persons, classes and
 * groups share one range of ids. Kind 0: it may be said twice. */
static struct existing_key key_of(const Zhurnal__V1__Event *event)
{
    const uint32_t kind = (uint32_t)event->kind_case;
    if (existing_owner_of(event) != 0) {
        return (struct existing_key){KIND(PERSON_REGISTERED), existing_owner_of(event), 0, 0};
    }
    switch ((int)event->kind_case) {
    case KIND(PUPIL_ENROLLED):
        return (struct existing_key){kind, event->pupil_enrolled->pupil, 0, 0};
    case KIND(PAGE_OPENED): /* Groups and pupils have their id in the same place. */
        return (struct existing_key){
            kind, event->page_opened->class_id, event->page_opened->subject, 0};
    case KIND(CALENDAR_DAY_SET):    /* Holidays may overlap. */
    case KIND(INDIVIDUAL_PLAN_SET): /* It has a page. */
        return (struct existing_key){0};
    default:
        return existing_key_of(event);
    }
}

static const char *fault_of(uint32_t kind)
{
    return kind == KIND(PUPIL_ENROLLED) ? "the pupil is in another class too"
        : kind == KIND(PERSON_REGISTERED)
        ? "a person and a class have the same number as sourcedId: write one with a letter"
        : kind == KIND(PAGE_OPENED)
        ? "the class has a page in this subject already, and a study group has no classSourcedId"
        : "it is said twice";
}

static int compare(const void *left, const void *right)
{
    const struct said *a = left;
    const struct said *b = right;
    int order = existing_compare(&a->key, &b->key);
    return order != 0 ? order : (a->row > b->row) - (a->row < b->row);
}

void import_doubles(struct import_plan *plan)
{
    struct said *said = import_array(plan, plan->count + 1, sizeof *said);
    if (plan->no_memory) {
        return;
    }
    for (size_t i = 0; i < plan->count; i++) {
        said[i] = (struct said){key_of(plan->items[i].event), plan->items[i].row};
    }
    qsort(said, plan->count, sizeof *said, compare);
    for (size_t i = 1; i < plan->count; i++) {
        if (said[i].key.kind != 0 && existing_compare(&said[i - 1].key, &said[i].key) == 0) {
            roster_fault(plan->roster, said[i].row, "%s: see %s:%u", fault_of(said[i].key.kind),
                said[i - 1].row->file, said[i - 1].row->line);
        }
    }
}
