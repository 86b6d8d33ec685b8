/* The lessons of a page on a day: what the timetable plans, what the office has changed, who is to
 * teach them, and until when they must be recorded. Code that shows a lesson copies it from
 * schedule_resolve(), and computes nothing itself.
 *
 * Threads: the source's. Functions that return bool return false where there is no memory. */
#ifndef JOURNAL_MODEL_SCHEDULE_H
#define JOURNAL_MODEL_SCHEDULE_H

#include "journal/model/bells.h"

struct schedule {
    struct source *source;
    struct bells *bells;
    const struct fact *opened; /* The page's PageOpened. */
    /* The pupil whose lessons these are, or 0. From feature level 13 on, his class's days off and
     * days of distance learning also apply to him in a group that is shared with another class. */
    uint64_t pupil;
    /* Private: the TimetableSet that was read last, because the next day mostly has the same. */
    const struct fact *set;
    const Zhurnal__V1__Event *set_event;
};

struct schedule_lesson {
    uint32_t day, slot;
    bool is_planned;   /* The timetable has it, or it was moved here. */
    bool is_cancelled; /* It was cancelled, or moved away from here. */
    bool is_replaced;  /* A substitute teaches another subject. schedule_find_holders() sets it. */
    uint64_t held;     /* The id of its LessonHeld; 0: it is not recorded. */
    const Zhurnal__V1__TimetableHour *hour; /* NULL: the timetable has nothing in this slot. */
    const struct fact *room_change;         /* The newest LessonRoomSet, or NULL. */
    /* The cancellations, moves and substitutions that concern it. */
    const struct fact **changes;
    size_t n_changes;
};

struct schedule_day {
    struct schedule_lesson **at; /* Sorted by slot. */
    size_t n_at;
};

/* Reads only the lessons that the timetable and the calendar plan. They are not sorted. */
bool schedule_read_timetable(struct schedule *schedule, uint32_t day, struct schedule_day *lessons);
/* Reads every slot of the day in which the page has a planned, cancelled or held lesson. From
 * feature level 13 on, a day off also cancels the lessons that had been moved to that day. */
bool schedule_read_day(struct schedule *schedule, uint32_t day, struct schedule_day *lessons);
/* Reads the lesson in one slot. *lesson is NULL if the page has none there. */
bool schedule_read_slot(
    struct schedule *s, uint32_t day, uint32_t slot, struct schedule_lesson **lesson);

struct schedule_moves {
    uint32_t from_day, from_slot; /* 0: no lesson was moved here. */
    uint32_t to_day, to_slot;     /* 0: it was not moved away. */
};

/* The person who gives the lesson for one teacher of the page: that teacher, his substitute, or the
 * substitute's substitute. */
struct schedule_holder {
    uint64_t person;
    uint64_t teacher;        /* The page's teacher: the holder, or the one he replaces. */
    const struct fact *page; /* The page on which he records. A substitute may use his own. */
    const struct fact *substitution; /* His SubstitutionSet. NULL: he is the page's teacher. */
    size_t n_changes; /* How many of lesson->changes there are up to his substitution. */
};

struct schedule_holders {
    struct schedule_holder **at; /* One for each teacher of the page. */
    size_t n_at;
};

/* Finds who teaches the lesson. Call it only once: it adds substitutions to lesson->changes. */
bool schedule_find_holders(
    struct schedule *schedule, struct schedule_lesson *lesson, struct schedule_holders *holders);

/* Whether the page's own subject is taught in this lesson. One that is not recorded yet counts.
 * Below feature level 13 a replaced lesson counts too. Call schedule_find_holders() first. */
bool schedule_takes_place(struct schedule *schedule, const struct schedule_lesson *lesson);
/* Finds the day's first lesson that takes place, or NULL. It calls schedule_find_holders(). */
bool schedule_find_first(struct schedule *schedule, const struct schedule_day *lessons,
    const struct schedule_lesson **first);
/* For a day without a lesson of the page: *has_lost says whether the homework or work of the entry
 * at `index` was meant for a lesson that was dropped later. If not, the teacher has chosen a day
 * without a lesson. Below feature level 13 it is always false. */
bool schedule_has_lost_lesson(
    struct schedule *schedule, uint32_t day, uint64_t index, bool *has_lost);
/* Whether a timetable with any lessons is in force for the page on that day. */
bool schedule_has_timetable(struct schedule *schedule, uint32_t day);

/* A lesson after all changes: its teachers, subject, time and room. */
struct schedule_resolved {
    struct schedule_holders holders;
    const struct schedule_holder *substitute; /* The first substitute in `holders`, or NULL. */
    const struct fact *page; /* The page whose subject is taught. It may be a substitute's. */
    struct lesson_time time;
    char *room;                     /* "" if the lesson has no room. */
    char *usual_room;               /* "" unless room_change has replaced it. */
    const struct fact *room_change; /* NULL: the lesson is in its usual room. */
    Zhurnal__V1__RemoteDay *remote; /* NULL: the lesson is held at school. */
    struct schedule_moves moves;
};

/* Applies all changes to the lesson. It calls schedule_find_holders() itself. */
bool schedule_resolve(
    struct schedule *schedule, struct schedule_lesson *lesson, struct schedule_resolved *resolved);

/* Finds only the time of a lesson of the page, whether it is planned or not. */
bool schedule_find_time(
    struct schedule *schedule, uint32_t day, uint32_t slot, struct lesson_time *time);

/* Returns the person who first recorded this lesson, even if another has corrected it since. */
uint64_t schedule_recorder(struct source *source, uint64_t lesson);

/* A substitute who teaches another subject records the lesson on that subject's page. If `lesson`
 * was recorded that way, this sets its `held` to 0: from feature level 12 on, a list of lessons
 * shows it only once, in place of the replaced lesson. */
bool schedule_drop_held_instead(struct schedule *schedule, struct schedule_lesson *lesson);

/* An event that a teacher or a substitute has yet to record for a lesson. */
struct schedule_duty {
    uint32_t kind; /* The kind of the event that is to be recorded. */
    uint32_t day, slot;
    uint64_t person;
    const struct fact *page; /* The page on which `person` records the event. */
    bool is_substitute;
};

/* Returns the time from which the event is late, as the validator would decide at now_ms. */
int64_t schedule_due_at_ms(struct facts *facts, const struct schedule_duty *duty, int64_t now_ms);

#endif
