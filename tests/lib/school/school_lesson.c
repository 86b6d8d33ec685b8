#include "tests/lib/school/school_writing.h"

#include <assert.h>
#include <stdio.h>
#include <string.h>

/* Lessons. Topic and attendance are entered first, homework and marks with them or later. */

enum { LONGEST_EVERY = 2000 }; /* One homework in so many is as long as a text may be. */

static void hold_lesson(struct writing *w)
{
    const struct text_lesson lesson = writing_text_lesson(w);
    char topic[TEXT_SIZE];
    text_topic(&lesson, topic);
    Zhurnal__V1__LessonHeld *e = DRAFT_ADD(w->draft, lesson_held, LESSON_HELD);
    e->lesson = w->action->lesson;
    e->page = w->page->id;
    e->number = w->action->number;
    e->slot = w->action->slot;
    e->topic = draft_text(w->draft, topic);
    e->plan_number = w->action->number;
    w->expected->lessons++;
}

static void maybe_amend_attendance(struct writing *w, unsigned last_absent)
{
    if (!draw_chance(&w->stream, 20) || !writing_may_follow(w)) {
        return;
    }
    int64_t delay = (int64_t)draw_between(&w->stream, 5, 30) * MINUTE;
    struct school_action next = writing_follow_up(w, ACTION_CORRECT_ATTENDANCE, delay);
    next.pupil = last_absent;
    queue_add(&w->school->queue, &next);
}

static Zhurnal__V1__AttendanceException *make_exception(
    struct writing *w, unsigned number, bool late)
{
    Zhurnal__V1__AttendanceException *exception =
        draft_message(w->draft, &zhurnal__v1__attendance_exception__descriptor);
    exception->pupil = writing_pupil(w, number)->id;
    exception->code = late ? ZHURNAL__V1__ATTENDANCE_CODE__ATTENDANCE_CODE_LATE
                           : ZHURNAL__V1__ATTENDANCE_CODE__ATTENDANCE_CODE_ABSENT;
    exception->late_minutes = late ? draw_between(&w->stream, 1, 20) : 0;
    return exception;
}

void writing_add_attendance(struct writing *w)
{
    uint64_t late = w->action->late;
    uint64_t missing = w->action->absent | late;
    Zhurnal__V1__AttendanceTaken *e = DRAFT_ADD(w->draft, attendance_taken, ATTENDANCE_TAKEN);
    e->lesson = w->action->lesson;
    e->exceptions = draft_alloc(w->draft, CLASS_PUPILS_MAX * sizeof(*e->exceptions));
    for (unsigned i = 0; i < CLASS_PUPILS_MAX; i++) {
        if (missing >> i & 1) {
            e->exceptions[e->n_exceptions++] = make_exception(w, i, late >> i & 1);
        }
    }
}

static void take_attendance(struct writing *w)
{
    unsigned last_absent = 0;
    writing_add_attendance(w);
    for (unsigned i = 0; i < CLASS_PUPILS_MAX; i++) {
        if (w->action->absent >> i & 1) {
            w->expected->absent++;
            last_absent = i;
        }
        w->expected->late += (w->action->late >> i & 1) != 0;
    }
    w->expected->attendance_taken++;
    if (w->action->absent != 0) {
        maybe_amend_attendance(w, last_absent);
    }
}

static bool has_lesson_on(const struct school *school, unsigned number, uint32_t day)
{
    bool found = false;
    for (unsigned slot = 1; slot <= CALENDAR_SLOTS && !found; slot++) {
        found = school_is_lesson(school, number, calendar_weekday(day), slot);
    }
    return found;
}

/* Homework is due at the page's next lesson. Holidays may take its weekday out of some weeks. The
 * school of the tests looks one week ahead only: test_limit.c has frozen what its year costs. */
static uint32_t next_lesson_day(const struct writing *w)
{
    unsigned week_days = w->school->options.week_days;
    uint32_t next = school_day_after(w->action->day, week_days);
    uint32_t day = next;
    unsigned weeks = w->school->options.without_clashes ? 4 : 1;
    for (unsigned i = 0; i < weeks * week_days; i++, day = school_day_after(day, week_days)) {
        if (has_lesson_on(w->school, w->action->page, day)) {
            return day;
        }
    }
    return next;
}

void writing_add_homework(struct writing *w, const char *text)
{
    Zhurnal__V1__HomeworkSet *e = DRAFT_ADD(w->draft, homework_set, HOMEWORK_SET);
    e->lesson = w->action->lesson;
    e->due_day = next_lesson_day(w);
    e->text = draft_text(w->draft, text);
}

static void set_homework(struct writing *w)
{
    const struct text_lesson lesson = writing_text_lesson(w);
    char text[TEXT_SIZE];
    if (!w->school->options.in_good_order && draw_below(&w->stream, LONGEST_EVERY) == 0) {
        text_homework_longest(text);
    } else {
        text_homework(&w->stream, &lesson, text);
    }
    if (w->school->options.in_good_order &&
        calendar_school_year(next_lesson_day(w)) != w->school->year) {
        (void)snprintf(text, sizeof text, "Не задано"); /* As the portal's button records it. */
    }
    writing_add_homework(w, text);
    w->homework = true;
    w->expected->homework++;
    if (draw_chance(&w->stream, 5) && writing_may_follow(w)) {
        int64_t delay = (int64_t)draw_between(&w->stream, 2, 60) * MINUTE;
        struct school_action next = writing_follow_up(w, ACTION_CORRECT_HOMEWORK, delay);
        queue_add(&w->school->queue, &next);
    }
}

static bool gives_homework(const struct writing *w)
{
    return w->grade > 1 && w->subject->homework;
}

static void write_entries(struct writing *w)
{
    bool is_sure = w->action->kind == ACTION_LESSON_REST || w->school->options.in_good_order;
    if (gives_homework(w) && (is_sure || draw_chance(&w->stream, 880))) {
        set_homework(w);
    }
    if (writing_has_work(w)) {
        writing_set_work(w);
    } else if (writing_has_marks(w)) {
        writing_set_lesson_marks(w);
    }
    if (w->school->options.in_good_order) {
        writing_announce_work(w);
    }
}

static void label_lesson(const struct writing *w, const char *what, bool has_works, char *label)
{
    int used = snprintf(label, SCHOOL_LABEL_SIZE, "урок %u, %s, %s: %s", w->action->slot,
        w->class_name, w->subject->name, what);
    assert(used > 0 && used < SCHOOL_LABEL_SIZE - 128);
    if (w->homework) {
        used += snprintf(label + used, SCHOOL_LABEL_SIZE - (size_t)used, "%sдомашнее задание",
            *what ? ", " : "");
    }
    const char *comma = *what || w->homework ? ", " : "";
    if (has_works) {
        (void)snprintf(
            label + used, SCHOOL_LABEL_SIZE - (size_t)used, "%sписьменная работа", comma);
    } else if (w->marks > 0) {
        (void)snprintf(label + used, SCHOOL_LABEL_SIZE - (size_t)used, "%s%u %s", comma, w->marks,
            writing_marks_word(w->marks));
    }
}

void writing_lesson(struct writing *w, char *label)
{
    hold_lesson(w);
    take_attendance(w);
    bool split = w->action->split && gives_homework(w) && writing_may_follow(w);
    if (split) {
        int64_t delay = (int64_t)draw_between(&w->stream, 5, 150) * MINUTE;
        struct school_action next = writing_follow_up(w, ACTION_LESSON_REST, delay);
        queue_add(&w->school->queue, &next);
    } else {
        write_entries(w);
    }
    label_lesson(w, "тема, отсутствующие", !split && writing_has_work(w), label);
}

void writing_lesson_rest(struct writing *w, char *label)
{
    write_entries(w);
    label_lesson(w, "", writing_has_work(w), label);
}
