/* What the office says of lessons that others hold: cancelled, moved, or held by a substitute. */
#include "node/journal/entry/kind.h"
#include "node/journal/facts/days.h"
#include "node/journal/facts/people.h"
#include "node/journal/rules/known.h"
#include "node/journal/rules/rules.h"

/* ---- cancelled and moved ---- */

/* Nothing may stand at this bell of the day yet: neither the lesson itself nor another change. */
static bool check_planned(struct judgement *j, uint64_t page, uint32_t slot)
{
    if (known_page(j, page) == NULL || !known_day(j)) {
        return false;
    }
    if (slot == 0 || slot > UINT8_MAX) {
        return judge_refuse(j, RULE_SLOT_MISSING);
    }
    if (j->event->day < j->today) {
        return judge_refuse(j, RULE_IN_PAST);
    }
    const struct fact_list list = days_on(j->facts, page, j->event->day);
    for (size_t i = 0; i < list.count; i++) {
        const struct fact *fact = &list.at[i];
        bool is_taken = fact->kind == KIND(LESSON_HELD) || fact->kind == KIND(LESSON_CANCELLED) ||
            fact->kind == KIND(LESSON_MOVED);
        bool is_of_day = fact->day == j->event->day || j->level < LEVEL_OF_PLACES;
        if (is_taken && is_of_day && fact->gone_index == 0 && fact->slot == slot &&
            !judge_replaces(j, fact)) {
            return judge_refuse_clash(j, fact);
        }
    }
    return true;
}

bool rule_lesson_cancelled(struct judgement *j)
{
    const Zhurnal__V1__LessonCancelled *cancelled = j->event->lesson_cancelled;
    return check_planned(j, cancelled->page, cancelled->slot);
}

bool rule_lesson_moved(struct judgement *j)
{
    const Zhurnal__V1__LessonMoved *moved = j->event->lesson_moved;
    if (!check_planned(j, moved->page, moved->slot)) {
        return false;
    }
    if (moved->to_slot == 0 || moved->to_slot > UINT8_MAX) {
        return judge_refuse(j, RULE_SLOT_MISSING);
    }
    if (moved->to_day < j->today) {
        return judge_refuse(j, moved->to_day == 0 ? RULE_DAY_MISSING : RULE_IN_PAST);
    }
    return true;
}

/* ---- substitutes ---- */

/* A last day is always named: who stays away longer gets another event, and nobody is away for ever
 * because it was forgotten. */
bool rule_staff_away(struct judgement *j)
{
    const Zhurnal__V1__StaffAway *away = j->event->staff_away;
    if (away->from_day == 0 || away->to_day == 0) {
        return judge_refuse(j, RULE_DAY_MISSING);
    }
    return known_days(j, away->from_day, away->to_day) && known_person(j, away->person) != NULL;
}

/* Who is away for a part of the days can have a substitute of his own. A correction keeps the
 * substitute, who may have fallen ill since. */
static bool check_there(struct judgement *j, const Zhurnal__V1__SubstitutionSet *set)
{
    return j->replaced != NULL ||
        !people_away(j->facts, set->substitute, set->from_day, set->to_day) ||
        judge_refuse_about(j, RULE_SUBSTITUTE_AWAY, set->substitute);
}

/* May be dated back: a substitute is called at 8:25, and recorded when there is time for it. */
bool rule_substitution_set(struct judgement *j)
{
    const Zhurnal__V1__SubstitutionSet *set = j->event->substitution_set;
    if (set->from_day == 0) {
        return judge_refuse(j, RULE_DAY_MISSING);
    }
    if (set->slot > UINT8_MAX) {
        return judge_refuse(j, RULE_SLOT_MISSING);
    }
    return known_days(j, set->from_day, set->to_day) && known_person(j, set->absent) != NULL &&
        known_person(j, set->substitute) != NULL &&
        (set->page == 0 || known_page(j, set->page) != NULL) &&
        (set->held_page == 0 || known_page(j, set->held_page) != NULL) && check_there(j, set);
}
