#include "journal/rules/validator.h"

#include "journal/entry/ranges.h"
#include "journal/facts/homework.h"
#include "journal/facts/merges.h"
#include "journal/facts/people.h"
#include "journal/facts/restate.h"
#include "journal/rules/corrections.h"
#include "journal/rules/deadlines.h"
#include "journal/rules/import_turns.h"
#include "journal/rules/imports.h"
#include "journal/rules/rights.h"
#include "proto/short_names.h"

#include <assert.h>

void validator_note_refusal(struct validation *j, enum rule rule)
{
    j->verdict->outcome = VERDICT_REFUSED;
    j->verdict->rule = rule;
    j->verdict->event = (uint32_t)j->number;
    j->verdict->kind =
        j->number != 0 ? (uint32_t)j->entry->draft->events[j->number - 1]->kind_case : 0;
}

bool validator_replaces(const struct validation *j, const struct fact *fact)
{
    return j->replaced != NULL && fact->index == j->replaced->index &&
        fact->event == j->replaced->event;
}

/* ---- the entry ---- */

static bool check_school(struct validation *j)
{
    const struct fact_list list = facts_with_history(j->facts, ROW_SCHOOL, 0, 0);
    return j->facts->school == 0 ||
        facts_newest_in(j->facts, list, ZHURNAL__V1__EVENT__KIND_SCHOOL_REGISTERED) != NULL ||
        validator_refuse_about(j, RULE_SCHOOL_UNKNOWN, j->facts->school);
}

/* Stops at the first event that is not allowed in this school, or beside the events before it. */
static bool check_mix(struct validation *j)
{
    const Zhurnal__V1__Draft *draft = j->entry->draft;
    uint32_t flags = 0;
    for (j->number = 1; j->number <= draft->n_events; j->number++) {
        const struct event_row *row =
            event_table_find((uint32_t)draft->events[j->number - 1]->kind_case);
        bool is_of_cluster = (row->flags & EVENT_IS_OF_CLUSTER) != 0;
        if (is_of_cluster != (draft->school == 0)) {
            return validator_refuse(j, is_of_cluster ? RULE_WRONG_SCHOOL : RULE_CLUSTER_ONLY);
        }
        flags |= row->flags;
        if ((flags & EVENT_IS_LASTING) != 0 && (flags & EVENT_IS_OF_LESSON) != 0) {
            return validator_refuse(j, RULE_NOT_MIXED);
        }
    }
    return true;
}

static bool check_actor_is_kept(struct validation *j)
{
    const Zhurnal__V1__Actor *actor = j->entry->draft->actor;
    uint64_t person = actor != NULL ? actor->person : 0;
    uint64_t kept = merges_kept(j->facts, person);
    return kept == person || validator_refuse_about(j, RULE_PERSON_MERGED, kept);
}

bool validate_entry(struct validation *j)
{
    j->number = 0;
    j->today = deadlines_day_at(j->facts, j->entry->recorded_at_ms);
    return check_school(j) && rights_check_actor(j) && check_actor_is_kept(j) &&
        import_turns_check(j) && check_mix(j);
}

/* ---- one event ---- */

/* An EntryCorrected of homework names no pupils. This copies them from the corrected HomeworkSet,
 * so they are checked again. If that is in this same entry, it is not stored yet. */
static void name_pupils(
    struct validation *j, const struct fact *homework, Zhurnal__V1__HomeworkSet *set)
{
    uint64_t index = homework->text.whole_index != 0 ? homework->text.whole_index : homework->index;
    if (index != j->index) {
        homework_get_pupils(j->facts, homework, set);
        return;
    }
    Zhurnal__V1__Event *const *events = j->entry->draft->events;
    const Zhurnal__V1__Event *event = events[homework->event - 1];
    while (event->kind_case ==
        KIND(ENTRY_CORRECTED)) { /* An accepted correction names an earlier event, so this ends. */
        event = events[event->entry_corrected->ref->event - 1];
    }
    assert(event->kind_case == KIND(HOMEWORK_SET));
    set->pupils = event->homework_set->pupils;
    set->n_pupils = event->homework_set->n_pupils;
}

/* An EntryCorrected has only a new value. Returns the corrected event with that value, or the
 * EntryCorrected itself if it lacks its reference or its value. */
static const Zhurnal__V1__Event *make_whole(struct validation *j, const struct fact *named)
{
    Zhurnal__V1__Event *whole = restate(j->facts, j->event, named);
    if (whole != NULL && whole->kind_case == KIND(HOMEWORK_SET) && named != NULL &&
        named->kind == KIND(HOMEWORK_SET)) {
        name_pupils(j, named, whole->homework_set);
    }
    return whole != NULL ? whole : j->event;
}

/* A teacher's event may name an id that was merged into `kept`, as it may have waited in a browser.
 * The roles of BY_OFFICE may not, because they edit the lists, and must know whom they mean. */
static bool check_dropped_id(struct validation *j, uint64_t kept)
{
    const Zhurnal__V1__Actor *actor = j->entry->draft->actor;
    bool is_office = actor == NULL || (BY_OFFICE & 1U << actor->role) != 0;
    return kept == 0 || !is_office || j->event->replaces != NULL ||
        validator_refuse_about(j, RULE_PERSON_MERGED, kept);
}

/* Checks the ranges of numbers. It runs last, so that a value which the event's own rule refuses
 * keeps the refusal that clients know. It reads only what the client sent. A correction or a void
 * must repeat the day of its event, so that day may be out of range. */
static bool check_ranges(struct validation *j)
{
    if (j->ranges == NULL) {
        return true;
    }
    const Zhurnal__V1__Event *event = j->entry->draft->events[j->number - 1];
    uint64_t path = ranges_check(j->ranges, event);
    if (path != 0 && j->replaced != NULL && event->day == j->replaced->day) {
        Zhurnal__V1__Event without_day = *event;
        without_day.day = 0;
        path = ranges_check(j->ranges, &without_day);
    }
    return path == 0 || validator_refuse_about(j, RULE_OUT_OF_RANGE, path);
}

uint64_t validator_read_event(struct validation *j, size_t k, const struct fact *named)
{
    assert(k >= 1 && k <= j->entry->draft->n_events);

    uint64_t kept = 0;
    named = merges_rename_fact(j->facts, named);
    j->number = k;
    j->as_sent = j->entry->draft->events[k - 1];
    j->event = merges_rename_event(j->facts, j->as_sent, &kept);
    if (j->event->kind_case == KIND(ENTRY_CORRECTED) && j->event->replaces == NULL) {
        j->event = j->as_sent = make_whole(j, named);
    }
    j->named = named;
    return kept;
}

bool validate_event(struct validation *j, size_t k, const struct fact *named)
{
    const uint64_t kept = validator_read_event(j, k, named);
    j->row = event_table_find((uint32_t)j->event->kind_case);
    assert(j->row != NULL); /* The kinds were checked before. */
    j->is_import = imports_are_open(j, j->row);
    return rights_check_role(j) && check_dropped_id(j, kept) && corrections_check(j, j->named) &&
        rights_check_protection(j) && (!j->is_import || imports_check(j)) &&
        (j->row->rule == NULL || j->row->rule(j)) && check_ranges(j);
}
