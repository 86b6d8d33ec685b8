/* Works, and the marks that are given for a work or at a lesson. */
#include "journal/rules/marks.h"

#include "journal/facts/derive.h"
#include "journal/facts/people.h"
#include "journal/rules/deadlines.h"
#include "journal/rules/known.h"
#include "journal/rules/lessons.h"
#include "journal/rules/locks.h"
#include "journal/rules/references.h"
#include "journal/rules/validator.h"
#include "proto/short_names.h"

enum { MARKS_MAX = 2 };

/* ---- works ---- */

/* Whether the writer's right to mark a lesson's works ends with the school's usual time limit. From
 * feature level 8 on it does for a substitute or a former teacher of the page. */
static bool ends_with_checking(const struct validation *j, const struct lesson_place *place)
{
    return place->until_limit && j->level >= LEVEL_OF_LEAVERS;
}

static uint32_t last_checking_day(
    struct validation *j, const struct lesson_place *place, const struct fact *work)
{
    const struct deadline_work asked = {.page = place->page->page.page,
        .day = work->day,
        .is_composition = work->work.work_kind == ZHURNAL__V1__WORK_KIND__WORK_KIND_COMPOSITION,
        .of_any_grade = j->level < LEVEL_OF_PROMISES};
    return deadlines_last_checking_day(j->facts, &asked);
}

static bool rule_work_set(struct validation *j)
{
    const Zhurnal__V1__WorkSet *set = j->event->work_set;
    struct lesson_place place;
    if (set->work == 0) {
        return validator_refuse(j, RULE_VALUE_MISSING);
    }
    if (!lessons_open(j, set->lesson, &place)) {
        return false;
    }
    const struct fact *holder = derive_work(j->facts, set->work);
    if (holder != NULL && j->replaced == NULL) {
        return validator_refuse_clash(j, holder);
    }
    if (set->marks > MARKS_MAX) {
        return validator_refuse(j, RULE_MARKS_TOO_MANY);
    }
    return lessons_validate_time(j, &place, j->row->limit, place.day);
}

static void derive_work_set(struct derivation *d)
{
    const Zhurnal__V1__WorkSet *e = d->event->work_set;
    d->fact.work.work = e->work;
    d->fact.work.lesson = e->lesson;
    d->fact.work.page = derive_page_of(derive_lesson(d->facts, e->lesson));
    d->fact.work.work_kind = derive_byte((uint32_t)e->work_kind);
    d->fact.work.weight = derive_byte(e->weight);
    d->fact.work.marks = derive_byte(e->marks);
    /* Feature level 1 accepts a second WorkSet with the same id. It may change the weight too. */
    d->fact.work.reweighed = d->event->replaces != NULL || derive_work(d->facts, e->work) != NULL;
    derive_add(d);
}

static void rows_of_work(struct fact_rows *rows, const struct fact *fact)
{
    fact_rows_add(rows, ROW_WORK, fact->work.work, 0);
    fact_rows_add(rows, ROW_LESSON, fact->work.lesson, 0);
    if (fact->work.reweighed) {
        fact_rows_add(rows, ROW_PAGE, fact->work.page, 0);
    }
}

static struct event_scope scope_of_work(const struct fact *fact)
{
    return (struct event_scope){.page = fact->work.page, .is_for_page = true};
}

static bool is_same_work(const struct fact *a, const struct fact *b)
{
    return a->work.lesson == b->work.lesson;
}

static bool may_void_work(struct validation *j)
{
    return lessons_may_void(j, j->replaced->work.lesson);
}

static bool is_work_referred_to(struct validation *j, const struct fact *fact)
{
    return (j->is_import || !locks_is_unlocked(j, fact->work.page, fact->day)) &&
        references_marks_of_others(j, fact->work.lesson, fact->work.work);
}

const struct event_row event_work_set = {
    .kind = KIND(WORK_SET),
    .level = 1,
    .by = BY_TEACHER,
    .limit = LIMIT_NEXT_DAY,
    .flags = EVENT_IS_OF_LESSON | EVENT_IS_IMPORTED | EVENT_IS_AT_LESSON,
    .persons = {PERSONS_NONE},
    .texts = TEXTS_OF_PAGE,
    .after_signing = SIGNED_REFUSED,
    .shown_by = "GetPage GetTimetable GetClass GetDiary",
    .needs = "the lesson",
    .meaning = "a piece of work (работа): answer, test, dictation, essay …",
    .russian = "Работа",
    .rule = rule_work_set,
    .derive = derive_work_set,
    .stored_in = rows_of_work,
    .scope = scope_of_work,
    .same_key = is_same_work,
    .may_void = may_void_work,
    .is_referred_to = is_work_referred_to,
};

static bool rule_written_work_checked(struct validation *j)
{
    const Zhurnal__V1__WrittenWorkChecked *checked = j->event->written_work_checked;
    const struct fact *work = derive_work(j->facts, checked->work);
    struct lesson_place place;
    if (work == NULL) {
        return validator_refuse_about(j, RULE_WORK_UNKNOWN, checked->work);
    }
    if (!lessons_open(j, work->work.lesson, &place)) {
        return false;
    }
    if (checked->finished_day > j->today) {
        return validator_refuse(j, RULE_IN_FUTURE);
    }
    if (checked->finished_day < place.day) {
        return validator_refuse(j, RULE_BEFORE_LESSON);
    }
    const struct fact *holder =
        facts_newest(j->facts, ROW_WORK, checked->work, KIND(WRITTEN_WORK_CHECKED));
    if (holder != NULL && j->replaced == NULL) {
        return validator_refuse_clash(j, holder);
    }
    if (j->replaced != NULL) {
        return lessons_validate_time(j, &place, LIMIT_MARK, j->replaced->work.finished_day);
    }
    return (!ends_with_checking(j, &place) ||
               lessons_validate_time(j, &place, LIMIT_MARK, last_checking_day(j, &place, work))) &&
        lessons_validate_time(j, &place, LIMIT_NONE, place.day);
}

static void derive_written_work_checked(struct derivation *d)
{
    const Zhurnal__V1__WrittenWorkChecked *e = d->event->written_work_checked;
    const struct fact *work = derive_work(d->facts, e->work);
    d->fact.work.work = e->work;
    d->fact.work.finished_day = e->finished_day;
    d->fact.work.lesson = work != NULL ? work->work.lesson : 0;
    d->fact.work.page = work != NULL ? work->work.page : 0;
    derive_add(d);
}

static bool may_void_checking(struct validation *j)
{
    struct lesson_place place;
    return lessons_open(j, j->replaced->work.lesson, &place) &&
        lessons_validate_time(j, &place, LIMIT_MARK, j->replaced->work.finished_day);
}

const struct event_row event_written_work_checked = {
    .kind = KIND(WRITTEN_WORK_CHECKED),
    .level = 2,
    .by = BY_TEACHER,
    .flags = EVENT_IS_OF_LESSON | EVENT_IS_AT_LESSON,
    .persons = {PERSONS_NONE},
    .texts = TEXTS_OF_PAGE,
    .after_signing = SIGNED_REFUSED,
    .shown_by = "GetPage GetTimetable GetClass GetDiary",
    .needs = "the work",
    .meaning = "the teacher finished checking a written work on finished_day; the time limit for "
               "its marks depends on that day",
    .russian = "Проверка работ",
    .rule = rule_written_work_checked,
    .derive = derive_written_work_checked,
    .stored_in = rows_of_work,
    .scope = scope_of_work,
    .same_key = event_key_is_row,
    .may_void = may_void_checking,
};

/* ---- the mark itself ---- */

static bool check_value(struct validation *j, const struct lesson_place *place)
{
    const Zhurnal__V1__MarkSet *set = j->event->mark_set;
    const struct fact *subject = known_subject(j, place->page->page.subject);
    return subject != NULL &&
        marks_check_value(
            j, subject, marks_grade_of(j, set->pupil, place->day), set->mark, MARKS_OF_LESSON);
}

/* ---- the work or lesson that a mark is for ---- */

static bool is_written(const struct fact *work)
{
    return work != NULL && work->work.work_kind != ZHURNAL__V1__WORK_KIND__WORK_KIND_ANSWER;
}

static bool check_slot(struct validation *j, const struct fact *work)
{
    uint32_t slot = j->event->mark_set->slot;
    uint32_t marks = work != NULL && work->work.marks > 1 ? work->work.marks : 1;
    return slot <= marks || validator_refuse(j, RULE_MARKS_TOO_MANY);
}

static bool check_key(struct validation *j, const struct fact *work, uint64_t lesson)
{
    const Zhurnal__V1__MarkSet *set = j->event->mark_set;
    uint8_t slot = set->slot > 0 ? (uint8_t)set->slot : 1;
    FOR_EACH_FACT (fact, j->facts, ROW_LESSON, lesson, KIND(MARK_SET)) {
        if (j->replaced == NULL && fact->mark.pupil == set->pupil && fact->slot == slot &&
            fact->mark.work == (work != NULL ? work->work.work : 0)) {
            return validator_refuse_clash(j, fact);
        }
    }
    return true;
}

static bool is_absent(struct validation *j, uint64_t pupil, uint64_t lesson)
{
    FOR_EACH_FACT (fact, j->facts, ROW_LESSON, lesson, KIND(ATTENDANCE_TAKEN)) {
        if (fact->attendance.pupil == pupil &&
            fact->attendance.code == ZHURNAL__V1__ATTENDANCE_CODE__ATTENDANCE_CODE_ABSENT) {
            return true;
        }
    }
    return false;
}

/* Returns the day on which a written work's marks are due: the day on which its checking ended.
 * Until that is recorded, it is the day on which the mark is given. */
static uint32_t due_day(
    struct validation *j, const struct lesson_place *place, const struct fact *work)
{
    const struct fact *checked =
        facts_newest(j->facts, ROW_WORK, work->work.work, KIND(WRITTEN_WORK_CHECKED));
    if (checked != NULL) {
        return checked->work.finished_day;
    }
    if (j->replaced != NULL) {
        return deadlines_day_at(j->facts, j->replaced->recorded_at_ms);
    }
    return ends_with_checking(j, place) ? last_checking_day(j, place, work) : j->today;
}

/* `work` is NULL if the mark is for the lesson itself. */
static bool validate_mark_time(
    struct validation *j, const struct lesson_place *place, const struct fact *work)
{
    return is_written(work) ? lessons_validate_time(j, place, LIMIT_MARK, due_day(j, place, work))
                            : lessons_validate_time(j, place, LIMIT_LESSON_DAY, place->day);
}

static bool rule_mark_set(struct validation *j)
{
    const Zhurnal__V1__MarkSet *set = j->event->mark_set;
    bool for_work = set->given_for_case == ZHURNAL__V1__MARK_SET__GIVEN_FOR_WORK;
    const struct fact *work = for_work ? derive_work(j->facts, set->work) : NULL;
    if (for_work && work == NULL) {
        return validator_refuse_about(j, RULE_WORK_UNKNOWN, set->work);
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
    return validate_mark_time(j, &place, work);
}

static void derive_mark_set(struct derivation *d)
{
    const Zhurnal__V1__MarkSet *e = d->event->mark_set;
    d->fact.slot = e->slot > 0 ? derive_byte(e->slot) : 1;
    d->fact.mark.pupil = e->pupil;
    d->fact.mark.weight = derive_byte(e->weight);
    if (e->given_for_case == ZHURNAL__V1__MARK_SET__GIVEN_FOR_WORK) {
        const struct fact *work = derive_work(d->facts, e->work);
        d->fact.mark.work = e->work;
        d->fact.mark.lesson = work != NULL ? work->work.lesson : 0;
        d->fact.mark.weight = work != NULL ? work->work.weight : 0;
    } else {
        d->fact.mark.lesson = e->lesson;
    }
    const struct fact *held = derive_lesson(d->facts, d->fact.mark.lesson);
    d->fact.mark.page = derive_page_of(held);
    d->fact.mark.other_day = derive_is_other_day(d, held);
    if (e->mark != NULL) {
        d->fact.mark.mark_kind = derive_byte((uint32_t)e->mark->mark_kind);
        d->fact.mark.number = derive_byte(e->mark->number);
    }
    derive_add(d);
}

static void rows_of_mark(struct fact_rows *rows, const struct fact *fact)
{
    fact_rows_add(rows, ROW_LESSON, fact->mark.lesson, 0);
    if (fact->mark.other_day) {
        fact_rows_add_days(rows, fact->day, fact->mark.page);
    }
}

static struct event_scope scope_of_mark(const struct fact *fact)
{
    return (struct event_scope){.page = fact->mark.page, .person = fact->mark.pupil};
}

static bool is_same_mark(const struct fact *a, const struct fact *b)
{
    return a->mark.pupil == b->mark.pupil && a->mark.work == b->mark.work;
}

static bool may_void_mark(struct validation *j)
{
    struct lesson_place place;
    uint64_t work = j->replaced->mark.work;
    return lessons_open(j, j->replaced->mark.lesson, &place) &&
        validate_mark_time(j, &place, work != 0 ? derive_work(j->facts, work) : NULL);
}

const struct event_row event_mark_set = {
    .kind = KIND(MARK_SET),
    .level = 1,
    .by = BY_TEACHER,
    .limit = LIMIT_MARK,
    .flags = EVENT_IS_OF_LESSON | EVENT_IS_IMPORTED | EVENT_IS_AT_LESSON,
    .persons = {PERSONS_RECORD, PERSON_AT(mark.pupil)},
    .texts = TEXTS_OF_PERSON,
    .after_signing = SIGNED_REFUSED,
    .shown_by = "GetPage GetTimetable GetClass GetDiary",
    .needs = "the lesson or work, and the pupil on its page",
    .meaning = "a mark (отметка): a number, pass (зачёт), fail (незачёт), or «.» for a mark that "
               "the pupil still owes",
    .russian = "Отметка",
    .rule = rule_mark_set,
    .derive = derive_mark_set,
    .stored_in = rows_of_mark,
    .scope = scope_of_mark,
    .same_key = is_same_mark,
    .may_void = may_void_mark,
};
