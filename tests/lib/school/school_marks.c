#include "tests/lib/school/school_writing.h"

#include <assert.h>
#include <stdio.h>
#include <string.h>

/* Marks for a lesson, and for a written work. A work is written in a lesson and marked some days
 * later. */

bool writing_has_marks(const struct writing *w)
{
    if (w->school->options.in_good_order) {
        return w->grade > 1 && w->action->day > w->page->unmarked_until;
    }
    bool is_talk = calendar_weekday(w->action->day) == 0 && w->action->slot == 1;
    return w->grade > 1 && !is_talk;
}

bool writing_is_work_due(const struct writing *w, unsigned lesson)
{
    return w->grade > 1 && w->subject->written && (lesson + w->page->work_phase) % WORK_EVERY == 0;
}

bool writing_has_work(const struct writing *w)
{
    return writing_has_marks(w) && writing_is_work_due(w, w->action->number);
}

static unsigned draw_number(struct writing *w, const struct school_pupil *pupil)
{
    int64_t mean = (w->subject->easy ? 4450 : 3950) + pupil->skill_milli * 55 / 100;
    int64_t drawn = (draw_normal(&w->stream, mean, 750) + 500) / 1000;
    return drawn < 2 ? 2 : drawn > 5 ? 5 : (unsigned)drawn;
}

static bool must_fail(const struct writing *w, const struct school_pupil *pupil)
{
    return w->school->options.in_good_order && pupil->is_debtor &&
        w->page->subject == SUBJECT_RUSSIAN;
}

/* In a school in good order the mean is below 2.5 for the debtors, and for nobody else. */
static unsigned draw_fitting_number(struct writing *w, const struct school_pupil *pupil)
{
    const struct school_tally *tally =
        &w->school->tallies[w->action->page][w->page->pupil == NOBODY ? pupil->number : 0];
    unsigned number = draw_number(w, pupil);
    if (must_fail(w, pupil)) {
        return tally->marks > 3 && tally->sum * 10 < tally->weight * 22 ? 3 : 2;
    }
    return number == 2 && tally->sum < tally->weight * 3 + 2 ? 3 : number;
}

static Zhurnal__V1__Mark *draw_mark(struct writing *w, const struct school_pupil *pupil)
{
    Zhurnal__V1__Mark *mark = draft_message(w->draft, &zhurnal__v1__mark__descriptor);
    if (w->school->options.in_good_order) {
        mark->mark_kind = w->subject->passed ? ZHURNAL__V1__MARK_KIND__MARK_KIND_PASSED
                                             : ZHURNAL__V1__MARK_KIND__MARK_KIND_NUMBER;
        mark->number = w->subject->passed ? 0 : draw_fitting_number(w, pupil);
    } else if (draw_chance(&w->stream, 10)) {
        mark->mark_kind = ZHURNAL__V1__MARK_KIND__MARK_KIND_DEBT;
    } else if (w->subject->passed) {
        mark->mark_kind = draw_chance(&w->stream, 920) ? ZHURNAL__V1__MARK_KIND__MARK_KIND_PASSED
                                                       : ZHURNAL__V1__MARK_KIND__MARK_KIND_FAILED;
    } else {
        mark->mark_kind = ZHURNAL__V1__MARK_KIND__MARK_KIND_NUMBER;
        mark->number = draw_number(w, pupil);
    }
    return mark;
}

static void maybe_amend_mark(
    struct writing *w, unsigned pupil, unsigned slot, const Zhurnal__V1__Mark *mark)
{
    unsigned chance = draw_below(&w->stream, 1000);
    if (chance >= 16 || w->subject->passed || !writing_may_follow(w) ||
        must_fail(w, writing_pupil(w, pupil))) {
        return;
    }
    enum action_kind kind = chance == 15 ? ACTION_VOID_MARK : ACTION_CORRECT_MARK;
    struct school_action next = writing_follow_up(w, kind, writing_correction_delay(&w->stream));
    next.pupil = pupil;
    next.mark_slot = slot;
    next.mark_number = mark->number;
    next.corrections = 0;
    queue_add(&w->school->queue, &next);
}

static void add_comment(struct writing *w, const struct school_pupil *pupil)
{
    Zhurnal__V1__CommentAdded *e = DRAFT_ADD(w->draft, comment_added, COMMENT_ADDED);
    e->pupil = pupil->id;
    e->lesson = w->action->lesson;
    e->text_part = draft_part(
        w->draft, pupil->id, ZHURNAL__V1__BASIS__BASIS_SERVICE, text_comment(&w->stream));
    w->expected->comments++;
}

/* `slot` tells several marks for one work apart. */
Zhurnal__V1__MarkSet *writing_add_mark(
    struct writing *w, const struct school_pupil *pupil, unsigned slot)
{
    Zhurnal__V1__MarkSet *e = DRAFT_ADD(w->draft, mark_set, MARK_SET);
    e->pupil = pupil->id;
    if (w->action->work != 0) {
        e->given_for_case = ZHURNAL__V1__MARK_SET__GIVEN_FOR_WORK;
        e->work = w->action->work;
    } else {
        e->given_for_case = ZHURNAL__V1__MARK_SET__GIVEN_FOR_LESSON;
        e->lesson = w->action->lesson;
        e->weight = 1;
    }
    e->slot = slot;
    e->mark = draw_mark(w, pupil);
    return e;
}

/* 0: no number. A mark of a former period is no longer in the tally. */
void writing_tally(struct writing *w, unsigned number, unsigned old_mark, unsigned new_mark)
{
    struct school_tally *tally = &w->school->tallies[w->action->page][number];
    unsigned weight = w->action->work != 0 ? 2 : 1;
    if (old_mark != 0 && tally->weight >= weight && tally->sum >= old_mark * weight) {
        tally->sum -= old_mark * weight;
        tally->weight -= weight;
    }
    tally->sum += new_mark * weight;
    tally->weight += new_mark != 0 ? weight : 0;
}

static void set_mark(struct writing *w, unsigned number, unsigned slot)
{
    const struct school_pupil *pupil = writing_pupil(w, number);
    const Zhurnal__V1__MarkSet *e = writing_add_mark(w, pupil, slot);
    w->marks++;
    w->expected->marks++;
    w->expected->mark_sum += e->mark->number;
    w->school->tallies[w->action->page][number].marks++;
    writing_tally(w, number, 0, e->mark->number);
    maybe_amend_mark(w, number, slot, e->mark);
    if (draw_chance(&w->stream, 60)) {
        add_comment(w, pupil);
    }
}

/* A final mark needs three marks. The fewer lessons are left, the likelier a pupil is asked. */
static bool needs_mark(struct writing *w, unsigned number)
{
    enum { MARKS_LEAST = 3, WEEK = 7 };
    unsigned marks = w->school->tallies[w->action->page][number].marks;
    int32_t days = calendar_ordinal(school_period_end(w->school, w->grade)) -
        calendar_ordinal(w->action->day) - 2 * WEEK;
    unsigned lessons = days > 0 ? (unsigned)days * w->page->hours / WEEK : 0;
    return marks < MARKS_LEAST && draw_below(&w->stream, lessons + 1) < MARKS_LEAST - marks;
}

/* A teacher asks about five pupils of a full class and fewer of a small one. Each pupil then gets
 * 6.6 to 6.9 marks a week, including those for works. */
void writing_set_lesson_marks(struct writing *w)
{
    unsigned present[CLASS_PUPILS_MAX];
    unsigned here = writing_present(w, present);
    int64_t drawn = (draw_normal(&w->stream, (int64_t)here * 190, 2000) + 500) / 1000;
    unsigned wanted = drawn < 0 ? 0 : (unsigned)drawn;
    for (unsigned i = 0; i < wanted && i < here; i++) {
        unsigned chosen = i + draw_below(&w->stream, here - i);
        unsigned number = present[chosen];
        present[chosen] = present[i];
        present[i] = number;
        set_mark(w, number, 1);
    }
    for (unsigned i = wanted; w->school->options.in_good_order && i < here; i++) {
        if (needs_mark(w, present[i])) {
            set_mark(w, present[i], 1);
        }
    }
}

static const struct {
    const char *title;
    Zhurnal__V1__WorkKind kind;
} works[] = {
    {"Контрольная работа", ZHURNAL__V1__WORK_KIND__WORK_KIND_TEST},
    {"Диктант", ZHURNAL__V1__WORK_KIND__WORK_KIND_DICTATION},
    {"Сочинение", ZHURNAL__V1__WORK_KIND__WORK_KIND_COMPOSITION},
    {"Лабораторная работа", ZHURNAL__V1__WORK_KIND__WORK_KIND_LABORATORY},
    {"Самостоятельная работа", ZHURNAL__V1__WORK_KIND__WORK_KIND_INDEPENDENT},
};

enum { WORK_TEST, WORK_DICTATION, WORK_COMPOSITION, WORK_LABORATORY, WORK_INDEPENDENT };

/* A school in good order announces its works, so their kinds must be known before the lesson. */
static unsigned choose_work(struct writing *w, unsigned lesson)
{
    struct random_stream of_lesson = draw_stream(w->page->id + lesson, STREAM_DAY);
    struct random_stream *stream = w->school->options.in_good_order ? &of_lesson : &w->stream;
    if (draw_chance(stream, 500)) {
        return draw_chance(stream, 500) ? WORK_TEST : WORK_INDEPENDENT;
    }
    switch (w->subject->department) {
    case DEPARTMENT_RUSSIAN:
    case DEPARTMENT_NATIVE:
        return w->page->subject == SUBJECT_LITERATURE ? WORK_COMPOSITION : WORK_DICTATION;
    case DEPARTMENT_PHYSICS:
    case DEPARTMENT_NATURE:
        return WORK_LABORATORY;
    case DEPARTMENT_ENGLISH:
    case DEPARTMENT_MATHEMATICS:
    case DEPARTMENT_SOCIETY:
    case DEPARTMENT_ARTS:
    case DEPARTMENT_CRAFT:
    case DEPARTMENT_SPORT:
    case DEPARTMENT_PRIMARY:
        break;
    }
    return WORK_TEST;
}

/* The day of the page's lesson that comes so many after this one. 0: it is not before last_day. */
static uint32_t day_of_later_lesson(const struct writing *w, unsigned ahead, uint32_t last_day)
{
    unsigned slot = w->action->slot + 1;
    for (uint32_t day = w->action->day; day < last_day; slot = 1) {
        for (; slot <= CALENDAR_SLOTS; slot++) {
            ahead -= school_is_lesson(w->school, w->action->page, calendar_weekday(day), slot);
            if (ahead == 0) {
                return day;
            }
        }
        day = school_day_after(day, w->school->options.week_days);
    }
    return 0;
}

/* No work is announced for a quarter's last week, in which the final marks end all marking. */
void writing_announce_work(struct writing *w)
{
    enum { LESSONS_AHEAD = 4, WEEK = 7 };
    struct text_lesson lesson = writing_text_lesson(w);
    lesson.number += LESSONS_AHEAD;
    if (!writing_may_follow(w) || w->page->pupil != NOBODY ||
        !writing_is_work_due(w, lesson.number)) {
        return;
    }
    uint32_t last_day = 0;
    for (unsigned quarter = 0; last_day < w->action->day; quarter++) {
        last_day = calendar_quarter(w->school->year, quarter, w->school->options.week_days).last;
    }
    const uint32_t due_day = day_of_later_lesson(w, LESSONS_AHEAD, last_day);
    if (due_day == 0 || calendar_ordinal(last_day) - calendar_ordinal(due_day) < WEEK) {
        return;
    }
    char title[TEXT_SIZE];
    text_work_title(&lesson, lesson.number / WORK_EVERY + 1, title);
    Zhurnal__V1__WorkPlanned *e = DRAFT_ADD(w->draft, work_planned, WORK_PLANNED);
    e->page = w->page->id;
    e->due_day = due_day;
    e->work_kind = works[choose_work(w, lesson.number)].kind;
    e->weight = 2;
    e->title = draft_text(w->draft, title);
}

/* A work is marked in the evening, one to six days later. */
static int64_t draw_checked_at(struct writing *w)
{
    static const unsigned days[] = {1, 1, 2, 3, 6};
    const struct school *school = w->school;
    unsigned wait = school->options.whole_day ? 0 : days[draw_below(&w->stream, 5)];
    unsigned minutes = (wait * 24 + 19) * 60;
    return school_local_ms(school, w->action->day, minutes) + draw_below(&w->stream, 120 * MINUTE);
}

void writing_set_work(struct writing *w)
{
    unsigned kind = choose_work(w, w->action->number);
    const struct text_lesson lesson = writing_text_lesson(w);
    char title[TEXT_SIZE];
    text_work_title(&lesson, w->action->number / WORK_EVERY + 1, title);
    int64_t delay = draw_checked_at(w) - w->action->at_ms;
    Zhurnal__V1__WorkSet *e = DRAFT_ADD(w->draft, work_set, WORK_SET);
    e->work = draw_id_of_day(&w->stream, w->action->day);
    e->lesson = w->action->lesson;
    e->work_kind = works[kind].kind;
    e->weight = 2;
    e->title = draft_text(w->draft, title);
    e->marks = kind == WORK_DICTATION || kind == WORK_COMPOSITION ? 2 : 1;
    w->expected->works++;
    unsigned present[CLASS_PUPILS_MAX];
    if (writing_present(w, present) == 0) {
        return;
    }
    struct school_action next = writing_follow_up(w, ACTION_WORK_MARKS, delay);
    next.work = e->work;
    next.work_kind = kind;
    queue_add(&w->school->queue, &next);
}

void writing_work_marks(struct writing *w, char *label)
{
    unsigned present[CLASS_PUPILS_MAX];
    unsigned here = writing_present(w, present);
    unsigned kind = w->action->work_kind;
    bool two = kind == WORK_DICTATION || kind == WORK_COMPOSITION;
    Zhurnal__V1__WrittenWorkChecked *e =
        DRAFT_ADD(w->draft, written_work_checked, WRITTEN_WORK_CHECKED);
    e->work = w->action->work;
    e->finished_day = school_day_at(w->school, w->action->at_ms);
    for (unsigned i = 0; i < here; i++) {
        set_mark(w, present[i], 1);
        if (two) {
            set_mark(w, present[i], 2);
        }
    }
    (void)snprintf(label, SCHOOL_LABEL_SIZE, "%s, %s, %s: %u %s", w->class_name, w->subject->name,
        works[kind].title, w->marks, writing_marks_word(w->marks));
}
