#include "proto/short_names.h"
#include "tests/lib/school/school_model.h"

/* What the regulation says about the time of each entry, computed apart from the journal's own
 * rules: a test compares both. A correction has no limit, and a written work is marked on the day
 * on which its checking ends. */

enum { NOON = 12 * 60 };

/* The marks for a lesson and the roll call belong to the same day; until noon they are tolerated.
 */
static void count_lesson_day(const struct school *school, uint32_t day, struct school_entry *entry)
{
    uint32_t next = calendar_day(calendar_ordinal(day) + 1);
    if (entry->at_ms < school_local_ms(school, next, 0)) {
        entry->on_time++;
    } else if (entry->at_ms < school_local_ms(school, next, NOON)) {
        entry->grace++;
    } else {
        entry->late++;
    }
}

static void count_before(int64_t limit_ms, struct school_entry *entry)
{
    if (entry->at_ms < limit_ms) {
        entry->on_time++;
    } else {
        entry->late++;
    }
}

static void count_event(
    const struct school *school, const Zhurnal__V1__Event *event, struct school_entry *entry)
{
    uint32_t next = event->day != 0 ? calendar_day(calendar_ordinal(event->day) + 1) : 0;
    switch ((int)event->kind_case) {
    case KIND(ATTENDANCE_TAKEN):
        count_lesson_day(school, event->day, entry);
        break;
    case KIND(MARK_SET):
        if (event->mark_set->given_for_case == ZHURNAL__V1__MARK_SET__GIVEN_FOR_WORK) {
            entry->on_time++;
        } else {
            count_lesson_day(school, event->day, entry);
        }
        break;
    case KIND(LESSON_HELD):
    case KIND(HOMEWORK_SET):
    case KIND(WORK_SET):
    case KIND(COMMENT_ADDED):
        count_before(school_local_ms(school, next, NOON), entry);
        break;
    default:
        break;
    }
}

void school_expect_times(const struct school *school, struct school_entry *entry)
{
    const struct school_draft *draft = &school->draft;
    for (size_t i = 0; i < draft->draft.n_events; i++) {
        if (draft->events[i]->replaces == NULL) {
            count_event(school, draft->events[i], entry);
        }
    }
    if (school->limit_day != 0) {
        uint32_t next = calendar_day(calendar_ordinal(school->limit_day) + 1);
        for (size_t i = 0; i < draft->draft.n_events; i++) {
            count_before(school_local_ms(school, next, 0), entry);
        }
    }
}
