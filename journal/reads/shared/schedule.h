/* The lessons of a page on a day: those that its timetable plans, what the office has changed about
 * them, who is to hold them, and until when they are to be recorded. GetTimetable and the reports
 * both ask here.
 *
 * Threads: the source's. Functions that return bool return false where there is no memory. */
#ifndef JOURNAL_READS_SHARED_SCHEDULE_H
#define JOURNAL_READS_SHARED_SCHEDULE_H

#include "journal/reads/shared/bells.h"

struct schedule {
    struct source *source;
    struct bells *bells;
    const struct fact *opened; /* The page's PageOpened. */
    /* Private: the TimetableSet that was read last, because the next day mostly has the same. */
    const struct fact *set;
    const Zhurnal__V1__Event *set_event;
};

struct schedule_lesson {
    uint32_t day, slot;
    bool is_planned;   /* The timetable has it, or it was moved here. */
    bool is_cancelled; /* It was cancelled, or moved away from here. */
    char *room;        /* NULL: the timetable does not have this lesson. */
    uint64_t held;     /* The id of its LessonHeld; 0: it is not recorded. */
    /* The cancellations, moves and substitutions that concern it. */
    const struct fact **changes;
    size_t n_changes;
};

struct schedule_day {
    struct schedule_lesson **at; /* By slot. */
    size_t n_at;
};

/* Only what the timetable and the calendar plan, in no order. */
bool schedule_read_timetable(struct schedule *schedule, uint32_t day, struct schedule_day *lessons);
/* Every bell of the day at which the page has a lesson that is planned, cancelled or held. */
bool schedule_read_day(struct schedule *schedule, uint32_t day, struct schedule_day *lessons);

struct schedule_moves {
    uint32_t from_day, from_slot; /* 0: no lesson was moved here. */
    uint32_t to_day, to_slot;     /* 0: it was not moved away. */
};
struct schedule_moves schedule_moves_of(const struct schedule_lesson *lesson);

/* From feature level 12 on a moved lesson keeps its room. Leaves *room as it is if there is none.
 */
bool schedule_find_room(
    struct schedule *schedule, const struct schedule_lesson *lesson, char **room);

struct schedule_holder {
    uint64_t person;
    const struct fact *page;         /* On which he writes: a substitute may bring his own. */
    const struct fact *substitution; /* NULL: he is the page's own teacher. */
};

/* Who holds the lesson for this teacher of the page: he himself, his substitute, or the
 * substitute's own. Adds the substitutions to the lesson's changes. */
bool schedule_find_holder(struct schedule *schedule, struct schedule_lesson *lesson,
    uint64_t teacher, struct schedule_holder *holder);

/* Who recorded this lesson first, whoever has corrected it since. */
uint64_t schedule_recorder(struct source *source, uint64_t lesson);

/* A substitute who holds another subject records it on that subject's page. From feature level 12
 * on a list of lessons has it only where the replaced lesson stood. So this sets `held` to 0 if the
 * lesson is such a record. */
bool schedule_drop_held_instead(struct schedule *schedule, struct schedule_lesson *lesson);

/* Something that a holder has yet to record for a lesson. */
struct schedule_duty {
    uint32_t kind; /* Of the event. */
    uint32_t day, slot;
    uint64_t person;
    const struct fact *page; /* On which he writes. */
    bool is_substitute;
};

/* From when on the event is late, as the rules would judge it at now_ms. */
int64_t schedule_due_at_ms(struct facts *facts, const struct schedule_duty *duty, int64_t now_ms);

#endif
