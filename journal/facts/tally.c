#include "journal/facts/tally.h"

#include "journal/entry/costs.h"
#include "journal/facts/days.h"
#include "proto/short_names.h"
#include <zhurnal/v1/entry.pb-c.h>

struct counting {
    struct facts *facts;
    struct tally_list list;
    size_t room;
    tally_weight_cb weight;
    void *arg;
};

void tally_mark(struct tally *tally, uint32_t mark_kind, uint32_t number, uint32_t weight)
{
    switch (mark_kind) {
    case ZHURNAL__V1__MARK_KIND__MARK_KIND_NUMBER:
        weight = weight != 0 ? weight : 1;
        tally->sum += number * weight;
        tally->weight += weight;
        tally->marks++;
        break;
    case ZHURNAL__V1__MARK_KIND__MARK_KIND_PASSED:
    case ZHURNAL__V1__MARK_KIND__MARK_KIND_FAILED:
        tally->marks++;
        break;
    case ZHURNAL__V1__MARK_KIND__MARK_KIND_DEBT:
        tally->debts++;
        break;
    default:
        break;
    }
}

void tally_add(struct tally *tally, const struct tally *more)
{
    tally->sum += more->sum;
    tally->weight += more->weight;
    tally->marks += more->marks;
    tally->debts += more->debts;
    tally->absences += more->absences;
}

const struct tally *tally_find(const struct tally_list *list, uint64_t pupil)
{
    for (size_t i = 0; i < list->n_at; i++) {
        if (list->at[i].pupil == pupil) {
            return &list->at[i];
        }
    }
    return NULL;
}

/* NULL: the facts' transaction has failed. */
static struct tally *tally_for(struct counting *c, uint64_t pupil)
{
    struct tally *found = (struct tally *)tally_find(&c->list, pupil);
    if (found != NULL) {
        return found;
    }
    struct tally *list = arena_grow_as(
        c->facts->arena, c->list.at, c->list.n_at, sizeof *list, COST_TALLY, &c->room);
    if (list == NULL) {
        txn_fail(c->facts->txn, c->facts->arena->status);
        return NULL;
    }
    c->list.at = list;
    found = &c->list.at[c->list.n_at++];
    *found = (struct tally){.pupil = pupil};
    return found;
}

static bool count(void *arg, const struct fact *fact)
{
    struct counting *c = arg;
    if (!facts_in_force(c->facts, fact)) {
        return true;
    }
    bool is_mark = fact->kind == KIND(MARK_SET);
    struct tally *tally = tally_for(c, is_mark ? fact->mark.pupil : fact->attendance.pupil);
    if (tally != NULL && is_mark) {
        tally_mark(tally, fact->mark.mark_kind, fact->mark.number, c->weight(c->arg, fact));
    } else if (tally != NULL) {
        tally->absences +=
            fact->attendance.code == ZHURNAL__V1__ATTENDANCE_CODE__ATTENDANCE_CODE_ABSENT;
    }
    return tally != NULL;
}

struct tally_list tally_page(struct facts *facts, uint64_t page, uint32_t first_day,
    uint32_t last_day, tally_weight_cb weight, void *arg)
{
    struct counting c = {.facts = facts, .weight = weight, .arg = arg};
    return days_results(facts, page, first_day, last_day, count, &c) ? c.list
                                                                     : (struct tally_list){0};
}
