#include "journal/rules/lessons.h"

#include "base/civil_day.h"
#include "base/numbers.h"
#include "journal/facts/days.h"
#include "journal/facts/derive.h"
#include "journal/facts/people.h"
#include "journal/rules/closing.h"
#include "journal/rules/corrections.h"
#include "journal/rules/deadlines.h"
#include "journal/rules/imports.h"
#include "journal/rules/locks.h"
#include "journal/rules/rights.h"
#include "journal/rules/validator.h"
#include "proto/short_names.h"

/* ---- the page, the lesson and the pupil ---- */

/* Feature level 1 opened years without days, and pages without years: those have no bounds. */
bool lessons_is_in_year(struct validation *j, uint64_t year, uint32_t day)
{
    const struct fact *opened = days_find_year(j->facts, year);
    return opened == NULL || opened->year.last_day == 0 ||
        (opened->year.first_day <= day && day <= opened->year.last_day);
}

/* Gives the cached result of the checks for this page, day and slot. It depends only on the
 * school's facts, so it is valid until one of them changes. */
static bool find_place(
    const struct validation *j, uint64_t page, uint8_t slot, struct lesson_place *place)
{
    const struct lessons_found *found = j->found;
    if (found->place_changes != j->facts->changes + 1 || found->place.day != j->event->day ||
        found->place.slot != slot || found->place.page->page.page != page) {
        return false;
    }
    *place = found->place;
    return true;
}

static bool open_page(struct validation *j, uint64_t page, uint8_t slot, struct lesson_place *place)
{
    uint32_t day = j->event->day;
    *place = (struct lesson_place){.day = day, .slot = slot};
    place->page = facts_newest(j->facts, ROW_PAGE, page, KIND(PAGE_OPENED));
    if (place->page == NULL) {
        return validator_refuse_about(j, RULE_PAGE_UNKNOWN, page);
    }
    if (day == 0) {
        return validator_refuse(j, RULE_DAY_MISSING);
    }
    if (day > j->today) {
        return validator_refuse(j, RULE_IN_FUTURE);
    }
    if (!closing_check_day(j, day)) {
        return false;
    }
    if (!lessons_is_in_year(j, place->page->page.year, day)) {
        return validator_refuse_about(j, RULE_OUTSIDE_YEAR, place->page->page.year);
    }
    struct rights_grant grant = {0};
    if (!j->is_import &&
        !rights_to_lesson(
            j, &(struct rights_place){.page = page, .day = day, .slot = slot}, &grant)) {
        return false;
    }
    enum lock lock = locks_of_day(j, page, day);
    if (lock == LOCK_SHUT) {
        return validator_refuse_about(j, RULE_PAGE_LOCKED, page);
    }
    place->is_opened = lock == LOCK_OPENED;
    place->until_limit = grant.until_limit;
    place->possible_since_ms = max_i64(grant.since_ms, rights_since_ms(j, place->page, day));
    if (j->level >= LEVEL_OF_SECOND_YEAR) {
        place->possible_since_ms =
            max_i64(place->possible_since_ms, closing_undone_at_ms(j->facts, day));
    }
    j->found->place = *place;
    j->found->place_changes = j->facts->changes + 1;
    return true;
}

bool lessons_open_page(
    struct validation *j, uint64_t page, uint8_t slot, struct lesson_place *place)
{
    return find_place(j, page, slot, place) || open_page(j, page, slot, place);
}

bool lessons_open(struct validation *j, uint64_t lesson, struct lesson_place *place)
{
    const struct fact *held = derive_lesson(j->facts, lesson);
    if (held == NULL) {
        return validator_refuse_about(j, RULE_LESSON_UNKNOWN, lesson);
    }
    if (held->day != j->event->day) {
        return validator_refuse(j, RULE_OTHER_DAY);
    }
    if (j->is_import && !imports_made(held)) {
        return validator_refuse(j, RULE_KEPT_HERE);
    }
    if (!lessons_open_page(j, held->lesson.page, held->slot, place)) {
        return false;
    }
    place->lesson = lesson;
    return true;
}

/* Whether the corrected event named this pupil. Marks and comments always did. For homework the
 * answer is false, because no fact has its pupils. */
static bool was_in_replaced(struct validation *j, uint64_t pupil)
{
    if (j->replaced == NULL || j->replaced->kind != KIND(ATTENDANCE_TAKEN)) {
        return j->replaced != NULL && j->replaced->kind != KIND(HOMEWORK_SET);
    }
    FOR_EACH_FACT (
        fact, j->facts, ROW_LESSON, j->replaced->attendance.lesson, KIND(ATTENDANCE_TAKEN)) {
        if (fact->attendance.pupil == pupil) {
            return true;
        }
    }
    return false;
}

/* From feature level 8 on a correction may repeat what was recorded about a pupil who is no longer
 * on the page that day, because his leaving was recorded late. */
bool lessons_check_pupil(struct validation *j, uint64_t pupil, struct lesson_place *place)
{
    const struct fact *enrolled = people_on_page(j->facts, place->page, pupil, place->day);
    if (enrolled == NULL) {
        return (j->level >= LEVEL_OF_LEAVERS && was_in_replaced(j, pupil)) ||
            validator_refuse_about(j, RULE_PUPIL_NOT_ON_PAGE, pupil);
    }
    place->possible_since_ms =
        max_i64(place->possible_since_ms, rights_since_ms(j, enrolled, place->day));
    return true;
}

/* ---- time limits ---- */

static bool is_too_late(struct validation *j, const struct lesson_place *place)
{
    uint32_t days = deadlines_policy_of(j->facts, place->day).refuse_after_days;
    return days != 0 && civil_day_number(j->today) > civil_day_number(place->day) + days;
}

static bool is_same(const struct deadline_question *a, const struct deadline_question *b)
{
    return a->limit == b->limit && a->day == b->day && a->page == b->page &&
        a->author == b->author && a->recorded_at_ms == b->recorded_at_ms &&
        a->possible_since_ms == b->possible_since_ms;
}

static void validate_limit(struct validation *j, const struct deadline_question *question)
{
    struct lessons_found *found = j->found;
    if (found->limit_changes != j->facts->changes + 1 || !is_same(&found->question, question)) {
        found->limit = (struct event_verdict){0};
        deadlines_validate(j->facts, question, &found->limit);
        found->question = *question;
        found->limit_changes = j->facts->changes + 1;
    }
    j->result->timeliness = found->limit.timeliness;
    j->result->due_at_ms = found->limit.due_at_ms;
}

bool lessons_validate_time(
    struct validation *j, const struct lesson_place *place, enum event_limit limit, uint32_t day)
{
    if (j->is_import) {
        return true; /* Imports have no time limit, and imports_check() has checked the rest. */
    }
    const struct deadline_question question = {.limit = limit,
        .day = day,
        .page = place->page->page.page,
        .author = j->entry->draft->actor->person,
        .recorded_at_ms = j->entry->recorded_at_ms,
        .possible_since_ms = place->possible_since_ms};
    validate_limit(j, &question);
    bool is_late = j->result->timeliness == ZHURNAL__V1__TIMELINESS__TIMELINESS_LATE;
    if (is_late && place->until_limit) {
        return validator_refuse(j, RULE_RIGHT_ENDED);
    }
    /* A retake comes months after its period, and the unlock has allowed it. */
    bool is_allowed = j->level >= LEVEL_OF_SECOND_YEAR && limit == LIMIT_PERIOD && place->is_opened;
    if (is_late && !is_allowed && is_too_late(j, place)) {
        return validator_refuse(j, RULE_TOO_LATE);
    }
    if (j->replaced != NULL) {
        return corrections_may_change(j, !place->until_limit, is_late || place->is_opened);
    }
    if (place->is_opened) {
        j->result->timeliness = ZHURNAL__V1__TIMELINESS__TIMELINESS_AFTER_SIGNOFF;
    }
    return true;
}

bool lessons_validate_answer(struct validation *j, const struct lesson_place *place)
{
    const struct deadline_work work = {.page = place->page->page.page, .day = place->day};
    return (!place->until_limit ||
               lessons_validate_time(
                   j, place, LIMIT_MARK, deadlines_last_checking_day(j->facts, &work))) &&
        lessons_validate_time(j, place, LIMIT_NONE, place->day);
}

bool lessons_may_void(struct validation *j, uint64_t lesson)
{
    struct lesson_place place;
    return lessons_open(j, lesson, &place) &&
        lessons_validate_time(
            j, &place, event_table_find(j->replaced->kind)->limit, j->replaced->day);
}
