/* A lesson and what is recorded at it: the attendance record, homework, notes and comments. */
#include "journal/rules/lessons.h"

#include "journal/facts/days.h"
#include "journal/facts/derive.h"
#include "journal/facts/handed_in.h"
#include "journal/facts/people.h"
#include "journal/rules/known.h"
#include "journal/rules/locks.h"
#include "journal/rules/references.h"
#include "journal/rules/validator.h"
#include "proto/short_names.h"

static bool validate_time(struct validation *j, const struct lesson_place *place)
{
    return lessons_validate_time(j, place, j->row->limit, place->day);
}

static const struct fact *lesson_at(struct validation *j, uint64_t page, uint32_t day, uint8_t slot)
{
    FOR_EACH_FACT_IN (fact, j->facts, days_on(j->facts, page, day), KIND(LESSON_HELD)) {
        if (fact->slot == slot) {
            return fact;
        }
    }
    return NULL;
}

static bool rule_lesson_held(struct validation *j)
{
    const Zhurnal__V1__LessonHeld *held = j->event->lesson_held;
    struct lesson_place place;
    if (held->lesson == 0) {
        return validator_refuse(j, RULE_VALUE_MISSING);
    }
    if (held->slot == 0 || held->slot > UINT8_MAX) {
        return validator_refuse(j, RULE_SLOT_MISSING);
    }
    if (!lessons_open_page(j, held->page, (uint8_t)held->slot, &place)) {
        return false;
    }
    const struct fact *holder = derive_lesson(j->facts, held->lesson);
    holder = holder != NULL ? holder : lesson_at(j, held->page, place.day, place.slot);
    if (holder != NULL && j->replaced == NULL) {
        return validator_refuse_clash(j, holder);
    }
    return validate_time(j, &place);
}

static void derive_lesson_held(struct derivation *d)
{
    const Zhurnal__V1__LessonHeld *e = d->event->lesson_held;
    d->fact.slot = derive_byte(e->slot);
    d->fact.lesson.lesson = e->lesson;
    d->fact.lesson.page = e->page;
    d->fact.lesson.plan_number = e->plan_number;
    derive_add(d);
}

static void rows_of_lesson(struct fact_rows *rows, const struct fact *fact)
{
    fact_rows_add(rows, ROW_LESSON, fact->lesson.lesson, 0);
    fact_rows_add_days(rows, fact->day, fact->lesson.page);
}

static struct event_scope scope_of_lesson(const struct fact *fact)
{
    return (struct event_scope){.page = fact->lesson.page, .is_for_page = true};
}

static bool is_same_lesson(const struct fact *a, const struct fact *b)
{
    return a->lesson.page == b->lesson.page;
}

static bool may_void_lesson(struct validation *j)
{
    return lessons_may_void(j, j->replaced->lesson.lesson);
}

static bool is_lesson_referred_to(struct validation *j, const struct fact *fact)
{
    return (j->is_import || !locks_is_unlocked(j, fact->lesson.page, fact->day)) &&
        references_marks_of_others(j, fact->lesson.lesson, 0);
}

const struct event_row event_lesson_held = {
    .kind = KIND(LESSON_HELD),
    .level = 1,
    .by = BY_TEACHER,
    .limit = LIMIT_NEXT_DAY,
    .flags = EVENT_IS_OF_LESSON | EVENT_IS_IMPORTED | EVENT_IS_AT_LESSON,
    .persons = {PERSONS_NONE},
    .texts = TEXTS_OF_PAGE,
    .after_signing = SIGNED_REFUSED,
    .shown_by = "GetPage GetTimetable GetClass GetDiary",
    .needs = "the page, and its teacher of that day",
    .meaning = "a lesson (урок) was held on `day`, with its topic (тема); `slot` is its number in "
               "the bell schedule",
    .russian = "Урок",
    .rule = rule_lesson_held,
    .derive = derive_lesson_held,
    .stored_in = rows_of_lesson,
    .scope = scope_of_lesson,
    .same_key = is_same_lesson,
    .may_void = may_void_lesson,
    .is_referred_to = is_lesson_referred_to,
};

/* Each listed pupil must be absent or late, and be listed once. An attendance record from before a
 * merge may name both ids of a pupil. */
static bool check_exception(struct validation *j, size_t i)
{
    const Zhurnal__V1__AttendanceTaken *taken = j->as_sent->attendance_taken;
    const Zhurnal__V1__AttendanceException *exception = taken->exceptions[i];
    bool is_valid = exception->code == ZHURNAL__V1__ATTENDANCE_CODE__ATTENDANCE_CODE_ABSENT ||
        exception->code == ZHURNAL__V1__ATTENDANCE_CODE__ATTENDANCE_CODE_LATE;
    for (size_t k = 0; is_valid && k < i; k++) {
        is_valid = taken->exceptions[k]->pupil != exception->pupil;
    }
    return is_valid || validator_refuse(j, RULE_VALUE_MISSING);
}

static bool rule_attendance_taken(struct validation *j)
{
    const Zhurnal__V1__AttendanceTaken *taken = j->event->attendance_taken;
    struct lesson_place place;
    if (!lessons_open(j, taken->lesson, &place)) {
        return false;
    }
    const struct fact *holder =
        facts_newest(j->facts, ROW_LESSON, taken->lesson, KIND(ATTENDANCE_TAKEN));
    if (holder != NULL && j->replaced == NULL) {
        return validator_refuse_clash(j, holder);
    }
    for (size_t i = 0; i < taken->n_exceptions; i++) {
        if (!check_exception(j, i) ||
            !lessons_check_pupil(j, taken->exceptions[i]->pupil, &place)) {
            return false;
        }
    }
    return validate_time(j, &place);
}

static void derive_attendance_taken(struct derivation *d)
{
    const Zhurnal__V1__AttendanceTaken *e = d->event->attendance_taken;
    const struct fact *held = derive_lesson(d->facts, e->lesson);
    d->fact.attendance.lesson = e->lesson;
    d->fact.attendance.page = derive_page_of(held);
    d->fact.attendance.other_day = derive_is_other_day(d, held);
    derive_add(d);
    for (size_t i = 0; i < e->n_exceptions; i++) {
        const Zhurnal__V1__AttendanceException *x = e->exceptions[i];
        d->fact.attendance.pupil = x->pupil;
        d->fact.attendance.code = derive_byte((uint32_t)x->code);
        d->fact.attendance.late_minutes =
            x->late_minutes < UINT16_MAX ? (uint16_t)x->late_minutes : UINT16_MAX;
        derive_add(d);
    }
}

static void rows_of_attendance(struct fact_rows *rows, const struct fact *fact)
{
    fact_rows_add(rows, ROW_LESSON, fact->attendance.lesson, 0);
    if (fact->attendance.other_day && fact->attendance.pupil != 0) {
        fact_rows_add_days(rows, fact->day, fact->attendance.page);
    }
}

static struct event_scope scope_of_attendance(const struct fact *fact)
{
    return (struct event_scope){
        .page = fact->attendance.page, .person = fact->attendance.pupil, .is_heard_by_page = true};
}

static bool may_void_attendance(struct validation *j)
{
    return lessons_may_void(j, j->replaced->attendance.lesson);
}

const struct event_row event_attendance_taken = {
    .kind = KIND(ATTENDANCE_TAKEN),
    .level = 1,
    .by = BY_TEACHER,
    .limit = LIMIT_LESSON_DAY,
    .flags = EVENT_IS_OF_LESSON | EVENT_IS_IMPORTED | EVENT_IS_AT_LESSON,
    .persons = {PERSONS_RECORD, PERSON_AT(attendance.pupil)},
    .texts = TEXTS_OF_PAGE,
    .after_signing = SIGNED_REFUSED,
    .shown_by = "GetPage GetTimetable GetClass GetDiary ListAbsences",
    .needs = "the lesson",
    .meaning = "the attendance record (посещаемость): all pupils were present, except those listed "
               "as absent (Н) or late (ОП)",
    .russian = "Посещаемость",
    .rule = rule_attendance_taken,
    .derive = derive_attendance_taken,
    .stored_in = rows_of_attendance,
    .scope = scope_of_attendance,
    .same_key = event_key_is_row,
    .may_void = may_void_attendance,
};

/* A corrected homework may keep its work even if that was voided: a correction cannot drop it. */
static bool check_work_for_photos(struct validation *j, uint64_t lesson, uint64_t id)
{
    if (j->replaced != NULL && j->replaced->text.work == id) {
        return true;
    }
    const struct fact *work = derive_work(j->facts, id);
    if (work == NULL || work->work.lesson != lesson ||
        work->work.work_kind != ZHURNAL__V1__WORK_KIND__WORK_KIND_HOMEWORK) {
        return validator_refuse_about(j, RULE_WORK_UNKNOWN, id);
    }
    return known_unheld(
        j, handed_in_homework(j->facts, facts_with_history(j->facts, ROW_LESSON, lesson, 0), id));
}

static bool rule_homework_set(struct validation *j)
{
    const Zhurnal__V1__HomeworkSet *set = j->event->homework_set;
    struct lesson_place place;
    if (!lessons_open(j, set->lesson, &place) ||
        (set->work != 0 && !check_work_for_photos(j, set->lesson, set->work))) {
        return false;
    }
    for (size_t i = 0; i < set->n_pupils; i++) {
        if (!lessons_check_pupil(j, set->pupils[i], &place)) {
            return false;
        }
    }
    return validate_time(j, &place);
}

static void add_text(struct derivation *d, uint64_t lesson)
{
    d->fact.text.lesson = lesson;
    d->fact.text.page = derive_page_of(derive_lesson(d->facts, lesson));
    derive_add(d);
}

static void derive_homework_set(struct derivation *d)
{
    const Zhurnal__V1__HomeworkSet *e = d->event->homework_set;
    d->fact.text.due_day = e->due_day;
    d->fact.text.work = e->work;
    d->fact.text.is_before_level_12 = d->facts->until_level_11;
    add_text(d, e->lesson);
}

/* Only homework has a due day, and so only homework is also stored in the row of that day. */
static void rows_of_text(struct fact_rows *rows, const struct fact *fact)
{
    fact_rows_add(rows, ROW_LESSON, fact->text.lesson, 0);
    if (fact->text.due_day != 0) {
        fact_rows_add_days(rows, fact->text.due_day, fact->text.page);
    }
    if (fact->kind == KIND(HOMEWORK_SET) && fact->text.work != 0) {
        fact_rows_add(rows, ROW_PHOTO_WORKS, fact->text.page, 0);
    }
}

static struct event_scope scope_of_text(const struct fact *fact)
{
    return (struct event_scope){.lesson = fact->text.lesson, .is_for_page = true};
}

static bool may_void_text(struct validation *j)
{
    return lessons_may_void(j, j->replaced->text.lesson);
}

const struct event_row event_homework_set = {
    .kind = KIND(HOMEWORK_SET),
    .level = 1,
    .by = BY_TEACHER,
    .limit = LIMIT_NEXT_DAY,
    .flags = EVENT_IS_OF_LESSON | EVENT_IS_IMPORTED | EVENT_IS_AT_LESSON,
    .persons = {PERSONS_NONE},
    .texts = TEXTS_OF_PAGE,
    .after_signing = SIGNED_REFUSED,
    .shown_by = "GetPage GetTimetable GetClass GetDiary",
    .needs = "the lesson",
    .meaning =
        "homework (домашнее задание) given at a lesson; if `pupils` is empty, it is for all pupils",
    .russian = "Домашнее задание",
    .rule = rule_homework_set,
    .derive = derive_homework_set,
    .stored_in = rows_of_text,
    .scope = scope_of_text,
    .same_key = event_key_is_row,
    .may_void = may_void_text,
};

static bool rule_note_added(struct validation *j)
{
    struct lesson_place place;
    return lessons_open(j, j->event->note_added->lesson, &place) && validate_time(j, &place);
}

static void derive_note_added(struct derivation *d)
{
    add_text(d, d->event->note_added->lesson);
}

const struct event_row event_note_added = {
    .kind = KIND(NOTE_ADDED),
    .level = 2,
    .by = BY_TEACHER,
    .limit = LIMIT_NEXT_DAY,
    .flags = EVENT_IS_OF_LESSON | EVENT_IS_IMPORTED | EVENT_IS_AT_LESSON,
    .persons = {PERSONS_NONE},
    .texts = TEXTS_OF_PAGE,
    .after_signing = SIGNED_REFUSED,
    .shown_by = "GetPage GetTimetable GetClass GetDiary",
    .needs = "the lesson",
    .meaning = "a note on the lesson that is not about any person",
    .russian = "Заметка к уроку",
    .rule = rule_note_added,
    .derive = derive_note_added,
    .stored_in = rows_of_text,
    .scope = scope_of_text,
    .same_key = event_key_is_row,
    .may_void = may_void_text,
};

/* The teacher must answer the photos that are in force now. */
static bool check_answered_work(struct validation *j, const Zhurnal__V1__CommentAdded *added)
{
    const struct fact *named = j->named;
    if (named == NULL || named->kind != KIND(HOMEWORK_HANDED_IN) ||
        named->handed_in.lesson != added->lesson || named->handed_in.pupil != added->pupil) {
        return validator_refuse(j, RULE_EVENT_UNKNOWN);
    }
    const struct handed_in last =
        handed_in_find(j->facts, facts_with_history(j->facts, ROW_LESSON, added->lesson, 0),
            named->handed_in.work, added->pupil);
    if (last.fact == NULL || last.fact->index != named->index || last.fact->event != named->event) {
        return validator_refuse(j, RULE_WORK_REPLACED);
    }
    return !added->again || added->text_part != 0 || validator_refuse(j, RULE_VALUE_MISSING);
}

static bool rule_comment_added(struct validation *j)
{
    const Zhurnal__V1__CommentAdded *added = j->event->comment_added;
    struct lesson_place place;
    if (!lessons_open(j, added->lesson, &place) || !lessons_check_pupil(j, added->pupil, &place)) {
        return false;
    }
    if (j->replaced != NULL && j->replaced->text.answered_index != 0) {
        return validator_refuse(j, RULE_NOT_REPLACED);
    }
    if (added->answers == NULL) {
        return added->again ? validator_refuse(j, RULE_VALUE_MISSING) : validate_time(j, &place);
    }
    return check_answered_work(j, added) && lessons_validate_answer(j, &place);
}

static const Zhurnal__V1__EventRef *answered_work(const Zhurnal__V1__Event *event)
{
    return event->comment_added->answers;
}

static void derive_comment_added(struct derivation *d)
{
    const Zhurnal__V1__CommentAdded *e = d->event->comment_added;
    d->fact.text.pupil = e->pupil;
    if (e->answers != NULL) {
        d->fact.text.answered_index = d->target.index;
        d->fact.text.answered_event = (uint16_t)d->target.event;
        d->fact.text.again = e->again;
        d->fact.text.is_silent = e->text_part == 0;
    }
    add_text(d, e->lesson);
}

static bool may_void_comment(struct validation *j)
{
    struct lesson_place place;
    return j->replaced->text.answered_index == 0
        ? may_void_text(j)
        : lessons_open(j, j->replaced->text.lesson, &place) && lessons_validate_answer(j, &place);
}

static struct event_scope scope_of_comment(const struct fact *fact)
{
    return (struct event_scope){.lesson = fact->text.lesson, .person = fact->text.pupil};
}

static bool is_same_comment(const struct fact *a, const struct fact *b)
{
    return a->text.pupil == b->text.pupil;
}

const struct event_row event_comment_added = {
    .kind = KIND(COMMENT_ADDED),
    .level = 1,
    .by = BY_TEACHER,
    .limit = LIMIT_NEXT_DAY,
    .flags = EVENT_IS_OF_LESSON | EVENT_IS_IMPORTED | EVENT_IS_AT_LESSON,
    .persons = {PERSONS_RECORD, PERSON_AT(text.pupil)},
    .texts = TEXTS_OF_PERSON,
    .after_signing = SIGNED_REFUSED,
    .shown_by = "GetPage GetTimetable GetClass GetDiary",
    .needs = "the lesson, and the pupil on its page",
    .meaning = "a comment (замечание) on a pupil; with `answers` it accepts or returns the "
               "homework that he has handed in",
    .russian = "Замечание",
    .rule = rule_comment_added,
    .refers_to = answered_work,
    .derive = derive_comment_added,
    .stored_in = rows_of_text,
    .scope = scope_of_comment,
    .same_key = is_same_comment,
    .may_void = may_void_comment,
};
