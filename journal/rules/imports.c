#include "journal/rules/imports.h"

#include "journal/facts/days.h"
#include "proto/short_names.h"

uint32_t imports_kept_from(struct facts *facts)
{
    const struct fact *started = facts_newest(facts, ROW_SCHOOL, 0, KIND(JOURNAL_STARTED));
    return started != NULL ? started->day : 0;
}

/* Whether an event that the head or a deputy may record anyway counts as an import. It does for the
 * days of the former journal, because undoing an import voids only imported events. */
static bool still_is_import(struct validation *j, const struct event_row *row, uint32_t role)
{
    return (row->flags & EVENT_WAS_NOT_OF_HEADS) != 0 && (role & BY_HEADS) != 0 &&
        j->event->kind_case == row->kind && j->event->replaces == NULL &&
        j->event->day < imports_kept_from(j->facts);
}

/* No test of the feature level is needed: below level 10 imports_kept_from() is always 0. */
bool imports_are_open(struct validation *j, const struct event_row *row)
{
    const Zhurnal__V1__Actor *actor = j->entry->draft->actor;
    uint32_t role = actor != NULL ? 1U << actor->role : 0;
    return (role & BY_OFFICE) != 0 &&
        ((role & event_table_by(row, j->level)) == 0 || still_is_import(j, row, role)) &&
        (row->flags & EVENT_IS_IMPORTED) != 0 && imports_kept_from(j->facts) != 0;
}

bool imports_check(struct validation *j)
{
    if (j->event->day == 0) {
        return validator_refuse(j, RULE_DAY_MISSING);
    }
    if (j->event->day >= imports_kept_from(j->facts) ||
        (j->replaced != NULL && !imports_made(j->replaced))) {
        return validator_refuse(j, RULE_KEPT_HERE);
    }
    if (j->event->kind_case != KIND(ENTRY_VOIDED)) {
        j->result->timeliness = ZHURNAL__V1__TIMELINESS__TIMELINESS_IMPORTED;
    }
    return true;
}

/* Whether the lesson was imported, even if a teacher has corrected its topic since. */
static bool was_imported(struct fact_list list, const struct fact *held)
{
    for (const struct fact *fact = list.at; fact <= held; fact++) {
        if (fact->kind == KIND(LESSON_HELD) && fact->lesson.lesson == held->lesson.lesson &&
            imports_made(fact) &&
            (fact == held || held->timeliness == ZHURNAL__V1__TIMELINESS__TIMELINESS_NA)) {
            return true;
        }
    }
    return false;
}

static bool has_lesson(const struct facts *facts, struct fact_list list, uint32_t first_day,
    uint32_t last_day, bool with_copied)
{
    FOR_EACH_FACT_IN (fact, facts, list, KIND(LESSON_HELD)) {
        if (fact->day >= first_day && fact->day <= last_day &&
            (with_copied || !was_imported(list, fact))) {
            return true;
        }
    }
    return false;
}

bool imports_is_taught(struct facts *facts, uint64_t page, uint32_t first_day, uint32_t last_day)
{
    struct days days;
    struct fact_list list;
    uint32_t day;
    bool found = false;
    days_open(&days, facts, page, first_day, last_day);
    while (!found && days_next(&days, &day, &list)) {
        found = has_lesson(facts, list, day, day, false);
    }
    days_close(&days);
    return found;
}

static bool has_any_lesson(
    struct facts *facts, uint32_t first_day, uint32_t last_day, bool with_copied)
{
    struct facts_walk walk;
    struct fact_row row = {
        .school = facts->school, .kind = ROW_DAYS, .a = fact_ten_days(first_day)};
    struct fact_list list;
    bool found = false;
    facts_walk_open(&walk, facts, ROW_DAYS, 0, 0);
    bool has_row = facts_walk_seek(&walk, &row) && facts_walk_read(&walk, &list);
    while (has_row && !found && row.a <= fact_ten_days(last_day)) {
        found = has_lesson(facts, list, first_day, last_day, with_copied);
        has_row = facts_walk_next(&walk, &row, &list);
    }
    facts_walk_close(&walk);
    return found;
}

bool imports_is_any_taught(struct facts *facts, uint32_t first_day, uint32_t last_day)
{
    return has_any_lesson(facts, first_day, last_day, false);
}

bool imports_is_any_held(struct facts *facts, uint32_t first_day, uint32_t last_day)
{
    return has_any_lesson(facts, first_day, last_day, true);
}
