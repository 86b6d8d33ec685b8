#include "node/journal/rules/corrections.h"

#include "node/journal/entry/kind.h"
#include "node/journal/facts/derive.h"
#include "node/journal/facts/people.h"
#include "node/journal/rules/families.h"
#include "node/journal/rules/finals.h"
#include "node/journal/rules/marks.h"
#include "node/journal/rules/references.h"
#include "node/journal/rules/rules.h"

/* ---- what is corrected ---- */

/* Of derive_facts(): keeps the first one. */
static void keep_first(void *arg, const struct fact *fact)
{
    struct fact *first = arg;
    if (first->kind == 0) {
        *first = *fact;
    }
}

/* A correction speaks of the same thing: another pupil's mark is not a correction of this one. */
static bool keeps_key(struct judgement *j, const struct fact *named)
{
    const struct fact head = {.kind = (uint16_t)j->event->kind_case, .day = j->event->day};
    struct fact said = {0};
    derive_facts(j->facts, &head, j->event, (struct derive_target){0}, keep_first, &said);
    return fact_is_of_same(j->facts->school, &said, named);
}

static bool check_correction(struct judgement *j, const struct fact *named)
{
    if ((j->row->flags & EVENT_IS_ACT) != 0) {
        return judge_refuse(j, RULE_NOT_REPLACED);
    }
    return keeps_key(j, named) || judge_refuse(j, RULE_OTHER_KEY);
}

/* Heads are appointed and dismissed by the founder, in whose entries nobody acts: a head who was
 * dismissed does not undo it. */
static bool is_the_founders(const struct fact *named)
{
    bool is_role = named->kind == KIND(ROLE_GRANTED) || named->kind == KIND(ROLE_REVOKED) ||
        named->kind == KIND(ACTING_HEAD_APPOINTED);
    return is_role && named->role.role == ZHURNAL__V1__ROLE__ROLE_HEAD && named->author == 0;
}

bool corrections_check(struct judgement *j, const struct fact *named)
{
    bool is_void = j->event->kind_case == KIND(ENTRY_VOIDED);
    j->replaced = NULL;
    if (!is_void && j->event->replaces == NULL) {
        return true;
    }
    if (named == NULL) {
        return judge_refuse(j, RULE_EVENT_UNKNOWN);
    }
    if (named->gone_index != 0) {
        return judge_refuse(j, RULE_STALE);
    }
    if (is_the_founders(named) && j->entry->draft->actor != NULL) {
        return judge_refuse(j, RULE_FOUNDER_ONLY);
    }
    j->replaced = named;
    return is_void || check_correction(j, named);
}

/* One that has a reference and a value is judged as the whole event, and never comes here. */
bool rule_entry_corrected(struct judgement *j)
{
    return judge_refuse(j, RULE_VALUE_MISSING);
}

/* ---- who may ---- */

static bool has_reason(const Zhurnal__V1__Event *event)
{
    return event->kind_case == KIND(ENTRY_VOIDED) ? event->entry_voided->reason != 0
                                                  : event->correction_reason != 0;
}

/* Few front ends know who wrote what. Who is named must be the author all the same. */
static bool speaks_for_author(const struct judgement *j)
{
    uint64_t person = j->entry->draft->actor->on_behalf_of;
    return person == j->replaced->author || (person == 0 && j->level >= LEVEL_OF_LEAVERS);
}

bool corrections_may_change(struct judgement *j, bool holds_page, bool is_late)
{
    bool is_author = j->entry->draft->actor->person == j->replaced->author;
    if (!is_author && (!holds_page || !speaks_for_author(j))) {
        return judge_refuse(j, RULE_NOT_AUTHOR);
    }
    if ((is_late || !is_author) && !has_reason(j->event)) {
        return judge_refuse(j, RULE_REASON_MISSING);
    }
    j->result->timeliness = ZHURNAL__V1__TIMELINESS__TIMELINESS_NA;
    j->result->due_at_ms = 0;
    return true;
}

/* ---- voids ---- */

static bool void_at_lesson(
    struct judgement *j, uint64_t lesson, enum event_limit limit, uint32_t day)
{
    struct lesson_place place;
    return lessons_open(j, lesson, &place) && lessons_judge_time(j, &place, limit, day);
}

static bool void_mark(struct judgement *j)
{
    struct lesson_place place;
    uint64_t work = j->replaced->mark.work;
    return lessons_open(j, j->replaced->mark.lesson, &place) &&
        marks_judge_time(j, &place, work != 0 ? derive_work(j->facts, work) : NULL);
}

/* Where the event could be recorded, by the same limits. */
static bool void_entry(struct judgement *j, enum event_limit limit)
{
    const struct fact *fact = j->replaced;
    switch (fact->kind) {
    case KIND(LESSON_HELD):
        return void_at_lesson(j, fact->lesson.lesson, limit, fact->day);
    case KIND(ATTENDANCE_TAKEN):
        return void_at_lesson(j, fact->attendance.lesson, limit, fact->day);
    case KIND(HOMEWORK_SET):
    case KIND(NOTE_ADDED):
    case KIND(COMMENT_ADDED):
        return void_at_lesson(j, fact->text.lesson, limit, fact->day);
    case KIND(WORK_SET):
        return void_at_lesson(j, fact->work.lesson, limit, fact->day);
    case KIND(WRITTEN_WORK_CHECKED):
        return void_at_lesson(j, fact->work.lesson, LIMIT_MARK, fact->work.finished_day);
    case KIND(MARK_SET):
        return void_mark(j);
    case KIND(FINAL_MARK_SET):
        return finals_void(j);
    default:
        return corrections_may_change(j, false, false);
    }
}

/* Two kinds are recorded by several people, each for their own pages or pupils. A policy that
 * lessons were judged by stays. */
static bool check_scope(struct judgement *j)
{
    const struct fact *fact = j->replaced;
    if (fact->kind == KIND(POLICY_ADOPTED) && fact->day < j->today) {
        return judge_refuse(j, RULE_IN_PAST);
    }
    if (fact->kind == KIND(ABSENCE_EXCUSED)) {
        return families_check_pupil(j, fact->excuse.pupil);
    }
    return fact->kind != KIND(PLAN_SET) ||
        people_teaching(j->facts, j->entry->draft->actor->person, fact->page.page, j->today) !=
        NULL ||
        judge_refuse_about(j, RULE_NOT_OWN_PAGE, fact->page.page);
}

bool rule_entry_voided(struct judgement *j)
{
    const struct event_row *row = event_table_find(j->replaced->kind);
    uint32_t role = (uint32_t)j->entry->draft->actor->role;
    if ((row->flags & EVENT_IS_KEPT) != 0) {
        return judge_refuse(j, RULE_NOT_VOIDED);
    }
    if ((row->by & 1U << role) == 0) {
        return judge_refuse(j, RULE_ROLE_MAY_NOT);
    }
    if (j->event->day != j->replaced->day) {
        return judge_refuse(j, RULE_OTHER_DAY);
    }
    if (references_exist(j, j->replaced)) {
        return judge_refuse(j, RULE_REFERRED_TO);
    }
    return (row->flags & EVENT_IS_OF_OFFICE) != 0 ? check_scope(j) : void_entry(j, row->limit);
}
