/* The judge from feature level 2 on, "The school's journal": who may record what, what must stand
 * first, what it may replace, and by which time limit it is late.
 *
 * Each event is judged by the row of its kind (event_table.h) and by the rule that the row names;
 * the events before it in the same entry count already. The first refusal refuses the whole entry.
 *
 * Pure: the same facts and the same entry give the same verdict on every node and in every later
 * version. No clock, no floating point, nothing that people read. Threads: those of the facts'
 * transaction. */
#ifndef JOURNAL_RULES_JUDGE_H
#define JOURNAL_RULES_JUDGE_H

#include "journal/entry/entry.h"
#include "journal/facts/facts.h"
#include "journal/rules/event_table.h"
#include "journal/rules/verdict.h"

/* Bits of EventVerdict.warnings. */
enum judge_warning {
    WARNING_FEW_MARKS = 1 << 0,
    WARNING_FAR_FROM_MEAN = 1 << 1,
    WARNING_MARK_THOUGH_ABSENT = 1 << 2,
};

/* From this feature level on a closed year is locked as a whole, and a final mark waits until its
 * period has begun. */
enum { LEVEL_OF_YEARS = 5 };
/* From this one on a guardian writes first to the class teacher of his child. */
enum { LEVEL_OF_LETTERS = 6 };
/* From this one on a correction stands in the place of what it corrects, not behind what was said
 * since; a message to a class has reached those who were in it that day; and a moved lesson takes
 * only its own bell on the new day. */
enum { LEVEL_OF_PLACES = 7 };
/* From this one on the journal goes on where somebody has left: a page's present teacher corrects
 * what others wrote there, and what was said about a pupil who has left can still be corrected. */
enum { LEVEL_OF_LEAVERS = 8 };
/* From this one on the journal knows better who is there on a day: the end of a role leaves those
 * that begin later, a pupil may leave before a day for which he was moved, a move ends the groups
 * of the former class, a plan without an end is for its school year, and an id names one person,
 * class or group. */
enum { LEVEL_OF_PRESENCE = 9 };
/* From this one on programs of level 1 work again: EntryCorrected is judged as the same correction
 * by Event.replaces, and a role that follows from other events may be granted, without effect. All
 * that the judge reads counts against its limit. A composition has its longer time for checking in
 * grades 10 and 11 only. A pupil who has left and returned stays in a group that he joins anew. A
 * guardian writes first to the subject teachers of his child too. */
enum { LEVEL_OF_PROMISES = 10 };
/* The level of release 0.3.0. docs/operating/upgrade.md lists what the levels below it lack. */
enum { LEVEL_OF_SECOND_YEAR = 11 };
/* The level of release 0.4.0. */
enum { LEVEL_OF_SIGNATURES = 12 };

struct judgement {
    struct facts *facts; /* Of the school; with the earlier events of this entry. */
    const struct entry *entry;
    uint64_t index; /* Of the entry; in a check, the next free one. */
    uint32_t level;
    uint32_t today; /* The school's day at recorded_at. */
    struct verdict *verdict;
    struct means *means;         /* Of rules/means.h. */
    struct lessons_found *found; /* Of rules/lessons.h. */
    /* For an event with a second reference: the first fact of what it names, or NULL. */
    const struct fact *(*find)(void *find_arg, const Zhurnal__V1__EventRef *ref);
    void *find_arg;

    /* Of the event that is judged now. */
    size_t number;                   /* From 1. */
    const Zhurnal__V1__Event *event; /* For an EntryCorrected the whole one: facts/restate.h. */
    /* `event` names the kept ids of persons who were merged. This one names those that the client
     * sent, and is stored. */
    const Zhurnal__V1__Event *as_sent;
    const struct event_row *row;
    bool is_import; /* The office copies it from the former journal: rules/imports.h. */
    /* The first fact of the event that this one names: by Event.replaces, in an EntryCorrected
     * or EntryVoided, or as the message that it answers or has read. NULL: there is none. */
    const struct fact *named;
    /* The same where this event corrects or voids it, and it is in force. */
    const struct fact *replaced;
    struct event_verdict *result;
};

/* Whether the entry may be judged by its events at all: the actor, the mix of kinds. Call it once,
 * before the first event. */
bool judge_entry(struct judgement *j);
/* What judge_event() begins with: sets `event`, `as_sent` and `named`, and judges nothing. Returns
 * the id that was kept for a dropped one in the event, or 0. */
uint64_t judge_read_event(struct judgement *j, size_t k, const struct fact *named);
/* Judges event number k, from 1. `named` as above. */
bool judge_event(struct judgement *j, size_t k, const struct fact *named);

void judge_note_refusal(struct judgement *j, enum rule rule);

/* For rules. All return false, so that a rule ends with `return judge_refuse(…)`. They stand here
 * so that the linter sees it: after a refusal nothing is read that was not found. */
static inline bool judge_refuse(struct judgement *j, enum rule rule)
{
    judge_note_refusal(j, rule);
    return false;
}
/* id: what the refusal speaks of, such as the pupil who is not on the page. */
static inline bool judge_refuse_about(struct judgement *j, enum rule rule, uint64_t id)
{
    j->verdict->about = id;
    return judge_refuse(j, rule);
}
/* Something of the same key stands already, in the entry that the verdict then names. */
static inline bool judge_refuse_clash(struct judgement *j, const struct fact *holder)
{
    j->verdict->first_index = holder->index;
    return judge_refuse(j, RULE_STANDS_ALREADY);
}
/* Whether the fact is of the event that is replaced: it clashes with nothing. */
bool judge_replaces(const struct judgement *j, const struct fact *fact);

#endif
