/* Final marks, and marks that a pupil brings from another school. */
#include "journal/facts/days.h"
#include "journal/facts/derive.h"
#include "journal/facts/people.h"
#include "journal/rules/deadlines.h"
#include "journal/rules/half_years.h"
#include "journal/rules/imports.h"
#include "journal/rules/known.h"
#include "journal/rules/lessons.h"
#include "journal/rules/locks.h"
#include "journal/rules/marks.h"
#include "journal/rules/means.h"
#include "journal/rules/overall.h"
#include "journal/rules/rights.h"
#include "journal/rules/validator.h"
#include "proto/short_names.h"
#include "proto/words/scales.h"

/* ---- existing marks ---- */

/* Refuses a second final mark for the period. The first may have come from another school. */
static bool check_key(struct validation *j, uint64_t pupil, uint64_t subject, uint64_t period)
{
    FOR_EACH_FACT_OF_PAIR (fact, j->facts, ROW_FINALS, pupil, subject, ANY_KIND) {
        if (fact->final.period == period && fact_is_final_mark(fact) &&
            !validator_replaces(j, fact)) {
            return validator_refuse_clash(j, fact);
        }
    }
    return true;
}

/* ---- the page and the period ---- */

/* If the period continues in this journal and the page has a lesson there, only the teacher sets
 * its final mark. */
static bool check_imported_period(struct validation *j, const struct fact *period, uint64_t page)
{
    uint32_t kept_from = imports_kept_from(j->facts);
    bool is_kept_here = period->period.first_day >= kept_from ||
        (period->period.last_day >= kept_from &&
            imports_is_taught(j->facts, page, kept_from, period->period.last_day));
    return !is_kept_here || validator_refuse(j, RULE_KEPT_HERE);
}

/* A final mark may be given before or after the period ends. The teacher and the pupils of the page
 * are checked for the period's last day, or for today if that is earlier. */
static bool open_period(struct validation *j, const struct fact *period, struct lesson_place *place)
{
    uint32_t last_day = period->period.last_day;
    uint64_t page = place->page->page.page;
    struct rights_grant grant = {0};
    place->day = last_day < j->today ? last_day : j->today;
    if (j->is_import ? !check_imported_period(j, period, page)
                     : !rights_to_lesson(
                           j, &(struct rights_place){.page = page, .day = place->day}, &grant)) {
        return false;
    }
    enum lock lock = locks_of_period(j, page, period->period.period);
    if (lock == LOCK_SHUT) {
        return validator_refuse_about(j, RULE_PAGE_LOCKED, page);
    }
    place->is_opened = lock == LOCK_OPENED;
    place->until_limit = grant.until_limit;
    place->possible_since_ms = grant.since_ms;
    return true;
}

/* Voiding a final mark needs the same right, and has the same time limit, as setting it. */
static bool may_void_final(struct validation *j)
{
    struct lesson_place place = {.page = known_page(j, j->replaced->final.page)};
    const struct fact *period =
        place.page != NULL ? known_period(j, j->replaced->final.period) : NULL;
    return period != NULL && open_period(j, period, &place) &&
        locks_check_result(j, j->replaced->final.pupil, j->replaced->final.subject, period) &&
        lessons_validate_time(j, &place, LIMIT_PERIOD, period->period.last_day);
}

static void warn(
    struct validation *j, const struct fact *subject, uint8_t grade, const struct fact *period)
{
    const Zhurnal__V1__FinalMarkSet *set = j->event->final_mark_set;
    const struct deadlines_policy policy = deadlines_policy_of(j->facts, period->period.last_day);
    const struct mean mean = means_of(j, set->pupil, grade, subject->subject.subject, period);
    bool is_assessed = set->mark->mark_kind <= ZHURNAL__V1__MARK_KIND__MARK_KIND_FAILED;
    if (is_assessed && mean.of_lessons && mean.count < policy.marks_minimum) {
        j->result->warnings |= WARNING_FEW_MARKS;
    }
    if (set->mark->mark_kind == ZHURNAL__V1__MARK_KIND__MARK_KIND_NUMBER &&
        means_is_far(&mean, set->mark->number, scales_find(subject->subject.scale, j->level))) {
        j->result->warnings |= WARNING_FAR_FROM_MEAN;
    }
}

/* Returns the day on which the pupil must belong to the page. From feature level 11 on that may be
 * the year's last day, so that a graduate who leaves before the exams end still gets his marks. */
static uint32_t day_on_page(struct validation *j, uint64_t pupil, const struct lesson_place *place)
{
    if (j->level < LEVEL_OF_SECOND_YEAR ||
        people_on_page(j->facts, place->page, pupil, place->day) != NULL) {
        return place->day;
    }
    const struct fact *year = days_find_year(j->facts, place->page->page.year);
    return year != NULL && year->year.last_day < place->day ? year->year.last_day : place->day;
}

/* Any mark other than the proposed one gets the warning: a tolerance would accept 3 for 3.5. */
static bool check_overall(struct validation *j, const struct fact *page)
{
    const Zhurnal__V1__FinalMarkSet *set = j->event->final_mark_set;
    const struct fact *year = known_year(j, page->page.year);
    struct overall_pupil way;
    struct overall overall;
    if (year == NULL) {
        return false;
    }
    overall_open(&way, j->facts, set->pupil, page->page.year,
        marks_grade_of(j, set->pupil, year->year.last_day));
    if (overall_carrier(way.courses, page->page.subject) != page->page.subject) {
        return validator_refuse(j, RULE_OVERALL_ELSEWHERE);
    }
    overall_propose(&way, page->page.subject, &overall);
    if (overall.proposal.kind != 0 &&
        (overall.proposal.kind != set->mark->mark_kind ||
            overall.proposal.number != set->mark->number)) {
        j->result->warnings |= WARNING_FAR_FROM_MEAN;
    }
    return true;
}

static bool rule_final_mark_set(struct validation *j)
{
    const Zhurnal__V1__FinalMarkSet *set = j->event->final_mark_set;
    struct lesson_place place = {.page = known_page(j, set->page)};
    const struct fact *period = place.page != NULL ? known_period(j, set->period) : NULL;
    const struct fact *subject = period != NULL ? known_subject(j, place.page->page.subject) : NULL;
    if (subject == NULL || !known_day(j)) {
        return false;
    }
    bool is_early = j->level >= LEVEL_OF_YEARS && period->period.first_day > j->today;
    if (j->event->day > j->today || is_early) {
        return validator_refuse(j, RULE_IN_FUTURE);
    }
    if (!open_period(j, period, &place)) {
        return false;
    }
    struct lesson_place listed = place;
    listed.day = day_on_page(j, set->pupil, &place);
    if (!lessons_check_pupil(j, set->pupil, &listed)) {
        return false;
    }
    place.possible_since_ms = listed.possible_since_ms;
    /* A correction skips this check: it keeps the period, and a pupil who left has no grade. */
    uint8_t grade = marks_grade_of(j, set->pupil, listed.day);
    bool is_known = j->replaced != NULL && j->level >= LEVEL_OF_LEAVERS;
    if (!is_known &&
        (period->period.year != place.page->page.year || !marks_period_serves(period, grade))) {
        return validator_refuse_about(j, RULE_PERIOD_UNKNOWN, set->period);
    }
    if (!is_known && half_years_skips(j->facts, period, grade, subject->subject.subject)) {
        return validator_refuse_about(j, RULE_MARKED_BY_HALF_YEARS, subject->subject.subject);
    }
    if (!marks_check_value(j, subject, grade, set->mark, MARKS_FINAL) ||
        !check_key(j, set->pupil, subject->subject.subject, set->period) ||
        !locks_check_result(j, set->pupil, subject->subject.subject, period)) {
        return false;
    }
    if (!j->is_import) {
        warn(j, subject, grade, period);
    }
    const bool is_proposed = j->level >= LEVEL_OF_SECOND_YEAR && !j->is_import &&
        period->period.period_kind == ZHURNAL__V1__PERIOD_KIND__PERIOD_KIND_OVERALL;
    return (!is_proposed || check_overall(j, place.page)) &&
        lessons_validate_time(j, &place, j->row->limit, period->period.last_day);
}

static void put_mark(struct derivation *d, const Zhurnal__V1__Mark *mark)
{
    if (mark != NULL) {
        d->fact.final.mark_kind = derive_byte((uint32_t)mark->mark_kind);
        d->fact.final.number = derive_byte(mark->number);
    }
}

static void derive_final_mark_set(struct derivation *d)
{
    const Zhurnal__V1__FinalMarkSet *e = d->event->final_mark_set;
    const struct fact *opened = facts_newest(d->facts, ROW_PAGE, e->page, KIND(PAGE_OPENED));
    d->fact.final.pupil = e->pupil;
    d->fact.final.page = e->page;
    d->fact.final.period = e->period;
    d->fact.final.subject = opened != NULL ? opened->page.subject : 0;
    put_mark(d, e->mark);
    derive_add(d);
}

static void rows_of_final(struct fact_rows *rows, const struct fact *fact)
{
    fact_rows_add(rows, ROW_FINALS, fact->final.pupil, fact->final.subject);
}

static struct event_scope scope_of_final(const struct fact *fact)
{
    return (struct event_scope){.page = fact->final.page, .person = fact->final.pupil};
}

static bool is_same_final(const struct fact *a, const struct fact *b)
{
    return a->final.period == b->final.period && a->final.page == b->final.page;
}

const struct event_row event_final_mark_set = {
    .kind = KIND(FINAL_MARK_SET),
    .level = 2,
    .by = BY_SUBJECT_TEACHER,
    .limit = LIMIT_PERIOD,
    .flags = EVENT_IS_LASTING | EVENT_IS_IMPORTED,
    .persons = {PERSONS_RECORD, PERSON_AT(final.pupil)},
    .texts = TEXTS_OF_PERSON,
    .after_signing = SIGNED_REFUSED,
    .shown_by = "GetPage GetTimetable GetClass GetDiary",
    .needs = "the page, the period, and the pupil on the page",
    .meaning = "a final mark (итоговая отметка) of a period; it may also be not assessed (н/а) or "
               "exempt (осв.)",
    .russian = "Итоговая отметка",
    .rule = rule_final_mark_set,
    .derive = derive_final_mark_set,
    .stored_in = rows_of_final,
    .scope = scope_of_final,
    .same_key = is_same_final,
    .may_void = may_void_final,
};

/* ---- marks from another school ---- */

static bool rule_marks_brought(struct validation *j)
{
    const Zhurnal__V1__MarksBrought *brought = j->event->marks_brought;
    const struct fact *subject =
        known_pupil(j, brought->pupil) != NULL ? known_subject(j, brought->subject) : NULL;
    const struct fact *period = subject != NULL ? known_period(j, brought->period) : NULL;
    if (period == NULL || !known_day(j) ||
        !locks_check_result(j, brought->pupil, brought->subject, period)) {
        return false;
    }
    /* An overall mark (for the certificate) cannot be brought from another school: this school sets
     * it. Only an import from its own former journal may record one with this event, and the
     * secretary's entries here do not count as imports. */
    if (j->level >= LEVEL_OF_SIGNATURES && !j->is_import &&
        period->period.period_kind == ZHURNAL__V1__PERIOD_KIND__PERIOD_KIND_OVERALL) {
        return validator_refuse(j, RULE_OVERALL_NOT_BROUGHT);
    }
    if (brought->n_marks == 0 && brought->final_mark == NULL) {
        return validator_refuse(j, RULE_VALUE_MISSING);
    }
    uint8_t grade = marks_grade_of(j, brought->pupil, j->today);
    for (size_t i = 0; i < brought->n_marks; i++) {
        if (!marks_check_value(j, subject, grade, brought->marks[i], MARKS_OF_LESSON)) {
            return false;
        }
    }
    return brought->final_mark == NULL ||
        (marks_check_value(j, subject, grade, brought->final_mark, MARKS_FINAL) &&
            check_key(j, brought->pupil, brought->subject, brought->period));
}

static bool may_void_brought(struct validation *j)
{
    const struct fact *brought = j->replaced;
    const struct fact *period =
        j->level >= LEVEL_OF_SIGNATURES ? locks_find_period(j->facts, brought->final.period) : NULL;
    return period == NULL ||
        locks_check_result(j, brought->final.pupil, brought->final.subject, period);
}

static void derive_marks_brought(struct derivation *d)
{
    const Zhurnal__V1__MarksBrought *e = d->event->marks_brought;
    d->fact.final.pupil = e->pupil;
    d->fact.final.period = e->period;
    d->fact.final.subject = e->subject;
    put_mark(d, e->final_mark);
    derive_add(d);
    d->fact.final.of_lessons = true;
    for (size_t i = 0; i < e->n_marks; i++) {
        put_mark(d, e->marks[i]);
        derive_add(d);
    }
}

const struct event_row event_marks_brought = {
    .kind = KIND(MARKS_BROUGHT),
    .level = 2,
    .by = BY_SECRETARY,
    .flags =
        EVENT_ANY_WRITER_CORRECTS | EVENT_IS_LASTING | EVENT_IS_IMPORTED | EVENT_HEADS_MAY_VOID,
    .persons = {PERSONS_RECORD, PERSON_AT(final.pupil)},
    .texts = TEXTS_OF_PERSON,
    .after_signing = SIGNED_REFUSED,
    .shown_by = "*",
    .needs = "the pupil, the subject and the period",
    .meaning = "marks from another school, a hospital or a sanatorium, copied from its document",
    .russian = "Отметки из другой школы",
    .rule = rule_marks_brought,
    .derive = derive_marks_brought,
    .stored_in = rows_of_final,
    .scope = scope_of_final,
    .same_key = is_same_final,
    .may_void = may_void_brought,
};
