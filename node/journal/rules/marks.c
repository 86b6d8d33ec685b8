#include "node/journal/rules/marks.h"

#include "node/journal/entry/kind.h"
#include "node/journal/facts/derive.h"
#include "node/journal/facts/people.h"
#include "node/journal/rules/deadlines.h"
#include "node/journal/rules/known.h"
#include "node/journal/rules/rules.h"
#include "proto/words/scales.h"

/* Enumerators by the generated names. */
#define MARK(name) ZHURNAL__V1__MARK_KIND__MARK_KIND_##name

enum { MARKS_MAX = 2 };

/* ---- works ---- */

/* From level 8 on a substitute, or who held the page on the lesson's day, checks its works for as
 * long as the school gives everybody. Until then his right did not end. */
static bool ends_with_checking(const struct judgement *j, const struct lesson_place *place)
{
    return place->until_limit && j->level >= LEVEL_OF_LEAVERS;
}

static uint32_t last_checking_day(
    struct judgement *j, const struct lesson_place *place, const struct fact *work)
{
    const struct deadline_work asked = {.page = place->page->page.page,
        .day = work->day,
        .is_composition = work->work.work_kind == ZHURNAL__V1__WORK_KIND__WORK_KIND_COMPOSITION,
        .of_any_grade = j->level < LEVEL_OF_PROMISES};
    return deadlines_last_checking_day(j->facts, &asked);
}

bool rule_work_set(struct judgement *j)
{
    const Zhurnal__V1__WorkSet *set = j->event->work_set;
    struct lesson_place place;
    if (set->work == 0) {
        return judge_refuse(j, RULE_VALUE_MISSING);
    }
    if (!lessons_open(j, set->lesson, &place)) {
        return false;
    }
    const struct fact *holder = derive_work(j->facts, set->work);
    if (holder != NULL && j->replaced == NULL) {
        return judge_refuse_clash(j, holder);
    }
    if (set->marks > MARKS_MAX) {
        return judge_refuse(j, RULE_MARKS_TOO_MANY);
    }
    return lessons_judge_time(j, &place, j->row->limit, place.day);
}

bool rule_written_work_checked(struct judgement *j)
{
    const Zhurnal__V1__WrittenWorkChecked *checked = j->event->written_work_checked;
    const struct fact *work = derive_work(j->facts, checked->work);
    struct lesson_place place;
    if (work == NULL) {
        return judge_refuse_about(j, RULE_WORK_UNKNOWN, checked->work);
    }
    if (!lessons_open(j, work->work.lesson, &place)) {
        return false;
    }
    if (checked->finished_day > j->today) {
        return judge_refuse(j, RULE_IN_FUTURE);
    }
    if (checked->finished_day < place.day) {
        return judge_refuse(j, RULE_BEFORE_LESSON);
    }
    const struct fact *holder =
        people_in_force(facts_of(j->facts, ROW_WORK, checked->work, 0), KIND(WRITTEN_WORK_CHECKED));
    if (holder != NULL && j->replaced == NULL) {
        return judge_refuse_clash(j, holder);
    }
    if (j->replaced != NULL) {
        return lessons_judge_time(j, &place, LIMIT_MARK, j->replaced->work.finished_day);
    }
    return (!ends_with_checking(j, &place) ||
               lessons_judge_time(j, &place, LIMIT_MARK, last_checking_day(j, &place, work))) &&
        lessons_judge_time(j, &place, LIMIT_NONE, place.day);
}

/* ---- the mark itself ---- */

uint8_t marks_grade_of(struct judgement *j, uint64_t pupil, uint32_t day)
{
    const struct fact *enrolled = people_enrolment(j->facts, pupil, day);
    const struct fact *formed = enrolled != NULL
        ? facts_first(j->facts, ROW_CLASS, enrolled->move.to, KIND(CLASS_FORMED))
        : NULL;
    return formed != NULL ? formed->class_formed.grade : 0;
}

static bool is_on_scale(
    const Zhurnal__V1__Mark *mark, const struct scale *scale, enum marks_use use)
{
    switch ((int)mark->mark_kind) {
    case MARK(NUMBER):
        return scale != NULL && scales_has_number(scale, mark->number);
    case MARK(PASSED):
    case MARK(FAILED):
        return scale != NULL && scale->has_pass;
    case MARK(DEBT):
        return use == MARKS_OF_LESSON;
    case MARK(NOT_ASSESSED):
    case MARK(EXEMPT):
        return use == MARKS_FINAL;
    default:
        return false; /* Of a later level. */
    }
}

bool marks_check_value(struct judgement *j, const struct fact *subject, uint8_t grade,
    const Zhurnal__V1__Mark *mark, enum marks_use use)
{
    if (grade == 1 || !subject->subject.marked) {
        return judge_refuse(j, RULE_NOT_MARKED);
    }
    const struct scale *scale = scales_find(subject->subject.scale, j->level);
    return (mark != NULL && is_on_scale(mark, scale, use)) || judge_refuse(j, RULE_NOT_ON_SCALE);
}

static bool check_value(struct judgement *j, const struct lesson_place *place)
{
    const Zhurnal__V1__MarkSet *set = j->event->mark_set;
    const struct fact *subject = known_subject(j, place->page->page.subject);
    return subject != NULL &&
        marks_check_value(
            j, subject, marks_grade_of(j, set->pupil, place->day), set->mark, MARKS_OF_LESSON);
}

/* ---- what it is for ---- */

static bool is_written(const struct fact *work)
{
    return work != NULL && work->work.work_kind != ZHURNAL__V1__WORK_KIND__WORK_KIND_ANSWER;
}

static bool check_slot(struct judgement *j, const struct fact *work)
{
    uint32_t slot = j->event->mark_set->slot;
    uint32_t marks = work != NULL && work->work.marks > 1 ? work->work.marks : 1;
    return slot <= marks || judge_refuse(j, RULE_MARKS_TOO_MANY);
}

static bool check_key(struct judgement *j, const struct fact *work, uint64_t lesson)
{
    const Zhurnal__V1__MarkSet *set = j->event->mark_set;
    uint8_t slot = set->slot > 0 ? (uint8_t)set->slot : 1;
    const struct fact_list list = facts_of(j->facts, ROW_LESSON, lesson, 0);
    for (size_t i = 0; i < list.count && j->replaced == NULL; i++) {
        const struct fact *fact = &list.at[i];
        if (fact->kind == KIND(MARK_SET) && fact->gone_index == 0 &&
            fact->mark.pupil == set->pupil && fact->slot == slot &&
            fact->mark.work == (work != NULL ? work->work.work : 0)) {
            return judge_refuse_clash(j, fact);
        }
    }
    return true;
}

static bool is_absent(struct judgement *j, uint64_t pupil, uint64_t lesson)
{
    const struct fact_list list = facts_of(j->facts, ROW_LESSON, lesson, 0);
    for (size_t i = 0; i < list.count; i++) {
        const struct fact *fact = &list.at[i];
        if (fact->kind == KIND(ATTENDANCE_TAKEN) && fact->gone_index == 0 &&
            fact->attendance.pupil == pupil &&
            fact->attendance.code == ZHURNAL__V1__ATTENDANCE_CODE__ATTENDANCE_CODE_ABSENT) {
            return true;
        }
    }
    return false;
}

/* The day on which a written work's marks are due: when its checking ended. Until that is said it
 * is the day on which the mark is given. */
static uint32_t due_day(
    struct judgement *j, const struct lesson_place *place, const struct fact *work)
{
    const struct fact *checked = people_in_force(
        facts_of(j->facts, ROW_WORK, work->work.work, 0), KIND(WRITTEN_WORK_CHECKED));
    if (checked != NULL) {
        return checked->work.finished_day;
    }
    if (j->replaced != NULL) {
        return deadlines_day_at(j->facts, j->replaced->recorded_at_ms);
    }
    return ends_with_checking(j, place) ? last_checking_day(j, place, work) : j->today;
}

bool marks_judge_time(
    struct judgement *j, const struct lesson_place *place, const struct fact *work)
{
    return is_written(work) ? lessons_judge_time(j, place, LIMIT_MARK, due_day(j, place, work))
                            : lessons_judge_time(j, place, LIMIT_LESSON_DAY, place->day);
}

bool rule_mark_set(struct judgement *j)
{
    const Zhurnal__V1__MarkSet *set = j->event->mark_set;
    bool for_work = set->given_for_case == ZHURNAL__V1__MARK_SET__GIVEN_FOR_WORK;
    const struct fact *work = for_work ? derive_work(j->facts, set->work) : NULL;
    if (for_work && work == NULL) {
        return judge_refuse_about(j, RULE_WORK_UNKNOWN, set->work);
    }
    struct lesson_place place;
    if (!lessons_open(j, for_work ? work->work.lesson : set->lesson, &place) ||
        !lessons_check_pupil(j, set->pupil, &place) || !check_value(j, &place) ||
        !check_slot(j, work) || !check_key(j, work, place.lesson)) {
        return false;
    }
    if (!is_written(work) && is_absent(j, set->pupil, place.lesson)) {
        j->result->warnings |= WARNING_MARK_THOUGH_ABSENT;
    }
    return marks_judge_time(j, &place, work);
}
