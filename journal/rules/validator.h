/* The validator from feature level 2 on, "The school's journal": who may record an event, what must
 * exist first, what it may replace, and by which time limit it is late.
 *
 * Each event is validated by the row of its kind (event_table.h) and by the rule that the row
 * names; the events before it in the same entry count already. The first refusal refuses the whole
 * entry.
 *
 * Pure: the same facts and the same entry give the same verdict on every node and in every later
 * version. No clock, no floating point, nothing that people read. Threads: those of the facts'
 * transaction. */
#ifndef JOURNAL_RULES_VALIDATOR_H
#define JOURNAL_RULES_VALIDATOR_H

#include "journal/entry/entry.h"
#include "journal/facts/facts.h"
#include "journal/rules/event_table.h"
#include "journal/rules/verdict.h"
#include "proto/feature_levels.h"

/* Bits of EventVerdict.warnings. */
enum validator_warning {
    WARNING_FEW_MARKS = 1 << 0,
    WARNING_FAR_FROM_MEAN = 1 << 1,
    WARNING_MARK_THOUGH_ABSENT = 1 << 2,
};

struct validation {
    struct facts *facts; /* The school's facts, with the earlier events of this entry. */
    const struct entry *entry;
    uint64_t index; /* The entry's index. If it is only tried, not recorded, the next free index. */
    uint32_t level;
    const struct ranges *ranges; /* The allowed values of fields at that level, or NULL if none. */
    uint32_t today;              /* The school's day at recorded_at. */
    struct verdict *verdict;
    struct means *means;         /* Caches the sums of marks between the entry's events. */
    struct lessons_found *found; /* Caches a lesson's checks between the entry's events. */
    /* Returns the first fact of the event that `ref` names, or NULL. For a second reference. */
    const struct fact *(*find)(void *find_arg, const Zhurnal__V1__EventRef *ref);
    void *find_arg;

    /* The next fields describe the event that is being validated. */
    size_t number;                   /* The event's number in the entry, from 1. */
    const Zhurnal__V1__Event *event; /* An EntryCorrected is expanded into the corrected event. */
    /* `event` has the kept ids of persons who were merged. `as_sent` has the ids that the client
     * sent, and is stored. */
    const Zhurnal__V1__Event *as_sent;
    const struct event_row *row;
    bool is_import; /* The event is copied from the school's former journal: rules/imports.h. */
    /* The first fact of the event that this one names: by Event.replaces, in an EntryCorrected
     * or EntryVoided, or as the message that it answers or has read. NULL: there is none. */
    const struct fact *named;
    /* Equal to `named` if this event corrects or voids that fact, and the fact is in force. */
    const struct fact *replaced;
    struct event_verdict *result;
};

/* Checks the entry as a whole: the actor, and the mix of kinds. Call it once, before the first
 * event. */
bool validate_entry(struct validation *j);
/* Does the first step of validate_event(): sets `event`, `as_sent` and `named`, and validates
 * nothing. If the event names a merged person, returns the id that the merge kept; otherwise 0. */
uint64_t validator_read_event(struct validation *j, size_t k, const struct fact *named);
/* Validates event number k, from 1. `named` becomes j->named. */
bool validate_event(struct validation *j, size_t k, const struct fact *named);

void validator_note_refusal(struct validation *j, enum rule rule);

/* For rules. All return false, so that a rule ends with `return validator_refuse(…)`. They are
 * inline so that the linter sees that, and knows that no missing fact is read after a refusal. */
static inline bool validator_refuse(struct validation *j, enum rule rule)
{
    validator_note_refusal(j, rule);
    return false;
}
/* `id` is what the refusal is about, such as the pupil who is not on the page. */
static inline bool validator_refuse_about(struct validation *j, enum rule rule, uint64_t id)
{
    j->verdict->about = id;
    return validator_refuse(j, rule);
}
/* Refuses because a fact with the same key exists already. The verdict names its entry. */
static inline bool validator_refuse_clash(struct validation *j, const struct fact *holder)
{
    j->verdict->first_index = holder->index;
    return validator_refuse(j, RULE_STANDS_ALREADY);
}
/* Whether the fact belongs to the event that is replaced, and so conflicts with nothing. */
bool validator_replaces(const struct validation *j, const struct fact *fact);

#endif
