/* The shifts and bells of a school in good order: grades 2 and 6 learn in the afternoon, and grade
 * 1 has shorter lessons. The second shift begins after the last lesson of the first's classes, so a
 * timetable without clashes in one shift has none in two. */
#include "tests/lib/school/school_set_up.h"

#include <stdio.h>

enum {
    AFTERNOON_MINUTE = 14 * 60 + 30,
    AFTERNOON_SLOTS = 6,
    LESSON_MINUTES = 40,
    BREAK_MINUTES = 5,
    FIRST_GRADE_SLOTS = 5,
    FIRST_GRADE_MINUTES = 35,
};

static bool is_in_afternoon(const struct school *school, unsigned grade)
{
    return school->options.in_good_order && (grade == 2 || grade == 6);
}

struct school_bell school_afternoon_bell(unsigned slot)
{
    const unsigned begin = AFTERNOON_MINUTE + (slot - 1) * (LESSON_MINUTES + BREAK_MINUTES);
    return (struct school_bell){begin, begin + LESSON_MINUTES};
}

struct school_bell school_bell(
    const struct school *school, unsigned grade, unsigned weekday, unsigned slot)
{
    if (is_in_afternoon(school, grade)) {
        return school_afternoon_bell(slot);
    }
    struct school_bell bell = {
        calendar_bell_begin(weekday, slot), calendar_bell_end(weekday, slot)};
    if (school->options.in_good_order && grade == 1 &&
        bell.end > bell.begin + FIRST_GRADE_MINUTES) {
        bell.end = bell.begin + FIRST_GRADE_MINUTES;
    }
    return bell;
}

/* The bells of this grade, for the weekdays from `from` up to `to`. */
Zhurnal__V1__BellScheduleSet *set_up_add_bells(
    struct school *school, unsigned grade, unsigned from, unsigned to, unsigned slots)
{
    struct school_draft *draft = &school->draft;
    Zhurnal__V1__BellScheduleSet *e = DRAFT_ADD(draft, bell_schedule_set, BELL_SCHEDULE_SET);
    e->weekdays = draft_alloc(draft, CALENDAR_WEEK_DAYS_MAX * sizeof *e->weekdays);
    for (unsigned weekday = from; weekday < to; weekday++) {
        e->weekdays[e->n_weekdays++] = weekday + 1;
    }
    e->bells = draft_alloc(draft, slots * sizeof *e->bells);
    for (unsigned slot = 1; slot <= slots; slot++) {
        const struct school_bell times = school_bell(school, grade, from, slot);
        Zhurnal__V1__Bell *bell = draft_message(draft, &zhurnal__v1__bell__descriptor);
        bell->slot = slot;
        bell->from_minute = times.begin;
        bell->to_minute = times.end;
        e->bells[e->n_bells++] = bell;
    }
    return e;
}

static void ring_for_first_grade(struct school *school, unsigned from, unsigned to)
{
    Zhurnal__V1__BellScheduleSet *e = set_up_add_bells(school, 1, from, to, FIRST_GRADE_SLOTS);
    e->name = draft_text(&school->draft, "Первые классы");
    e->class_ids = draft_alloc(&school->draft, school->class_count * sizeof *e->class_ids);
    for (unsigned c = 0; c < school->class_count; c++) {
        if (school->classes[c].grade == 1) {
            e->class_ids[e->n_class_ids++] = school->classes[c].id;
        }
    }
}

void set_up_shifts(struct school *school, unsigned number, char *label)
{
    (void)number;
    const unsigned week_days = school->options.week_days;
    act_as_deputy(school);
    school->draft.day = calendar_first_day(school->year, week_days);
    for (unsigned c = 0; c < school->class_count; c++) {
        if (is_in_afternoon(school, school->classes[c].grade)) {
            Zhurnal__V1__ClassShiftSet *e =
                DRAFT_ADD(&school->draft, class_shift_set, CLASS_SHIFT_SET);
            e->class_id = school->classes[c].id;
            e->shift = 2;
        }
    }
    set_up_add_bells(school, 2, 0, week_days, AFTERNOON_SLOTS)->shift = 2;
    ring_for_first_grade(school, 0, 1);
    ring_for_first_grade(school, 1, week_days);
    (void)snprintf(label, SCHOOL_LABEL_SIZE, "вторая смена и звонки первых классов");
}
