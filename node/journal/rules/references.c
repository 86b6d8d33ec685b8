#include "node/journal/rules/references.h"

#include "node/journal/entry/kind.h"
#include "node/journal/facts/days.h"
#include "node/journal/facts/people.h"
#include "node/journal/rules/locks.h"

static bool is_other_event(const struct fact *fact, const struct fact *than)
{
    return fact->index != than->index || fact->event != than->event;
}

/* ---- what has an id of its own ---- */

/* Corrected works stand in the row of their page for readers alone. */
static bool has_other(
    struct judgement *j, enum fact_row_kind kind, uint64_t id, const struct fact *fact)
{
    const struct fact_list list = facts_of(j->facts, kind, id, 0);
    for (size_t i = 0; i < list.count; i++) {
        if (list.at[i].gone_index == 0 && list.at[i].kind != KIND(WORK_SET) &&
            is_other_event(&list.at[i], fact)) {
            return true;
        }
    }
    return false;
}

static bool has_period(struct judgement *j, uint64_t year)
{
    const struct fact_list list = facts_of(j->facts, ROW_YEARS, 0, 0);
    for (size_t i = 0; i < list.count; i++) {
        if (list.at[i].kind == KIND(PERIOD_DEFINED) && list.at[i].gone_index == 0 &&
            list.at[i].period.year == year) {
            return true;
        }
    }
    return false;
}

static bool has_lesson(struct judgement *j, uint64_t page)
{
    struct days days;
    struct fact_list list;
    uint32_t day;
    bool found = false;
    days_open(&days, j->facts, page, 0, UINT32_MAX);
    while (!found && days_next(&days, &day, &list)) {
        for (size_t i = 0; i < list.count; i++) {
            found = found || (list.at[i].gone_index == 0 && !days_is_result(&list.at[i]));
        }
    }
    days_close(&days);
    return found;
}

/* Whoever had a post may have written to the journal, also when the post was voided since. */
static bool was_somebody(struct judgement *j, const struct fact *registered)
{
    uint64_t person = registered->person.person;
    if (facts_of(j->facts, ROW_PUPIL, person, 0).count > 0) {
        return true;
    }
    const struct fact_list list = facts_of(j->facts, ROW_PERSON, person, 0);
    for (size_t i = 0; i < list.count; i++) {
        if (list.at[i].kind != KIND(PERSON_REGISTERED) && list.at[i].kind != KIND(PERSON_UPDATED)) {
            return true;
        }
    }
    return false;
}

/* ---- what has an end ---- */

/* As people.h finds the end of a post. */
static bool is_end_of_post(const struct fact *fact, const struct fact *begun)
{
    return fact->post.person == begun->post.person && fact->post.of == begun->post.of &&
        (fact->post.from_day == 0 || begun->post.from_day <= fact->post.to_day);
}

static bool is_end_of(const struct fact *fact, const struct fact *begun)
{
    switch (fact->kind) {
    case KIND(TEACHING_ENDED):
        return begun->kind == KIND(TEACHING_ASSIGNED) && is_end_of_post(fact, begun);
    case KIND(CLASS_TEACHER_ENDED):
        return begun->kind == KIND(CLASS_TEACHER_ASSIGNED) && is_end_of_post(fact, begun);
    case KIND(ROLE_REVOKED):
        return begun->kind == KIND(ROLE_GRANTED) && people_revokes(fact, begun);
    case KIND(GUARDIAN_UNLINKED):
        return begun->kind == KIND(GUARDIAN_LINKED) &&
            fact->guardian.guardian == begun->guardian.guardian &&
            fact->guardian.pupil == begun->guardian.pupil;
    case KIND(PUPIL_LEFT):
    case KIND(PUPIL_MOVED):
        return (begun->kind == KIND(PUPIL_ENROLLED) || begun->kind == KIND(PUPIL_MOVED)) &&
            fact->move.pupil == begun->move.pupil && fact->move.from == begun->move.to;
    case KIND(GROUP_LEFT):
        return begun->kind == KIND(GROUP_JOINED) && fact->move.pupil == begun->move.pupil &&
            fact->move.from == begun->move.to;
    default:
        return false;
    }
}

static bool has_end(struct judgement *j, const struct fact *begun)
{
    struct fact_row rows[FACT_ROWS_MAX];
    if (fact_rows(j->facts->school, begun, rows) == 0) {
        return false;
    }
    const struct fact_list list = facts_row(j->facts, &rows[0]);
    bool is_later = false;
    for (size_t i = 0; i < list.count; i++) {
        const struct fact *fact = &list.at[i];
        if (fact->gone_index == 0 && is_later && is_end_of(fact, begun)) {
            return true;
        }
        is_later = is_later || (fact->index == begun->index && fact->event == begun->event);
    }
    return false;
}

/* ---- lessons ---- */

/* work 0: any mark of the lesson. */
static bool has_marks_of_others(struct judgement *j, uint64_t lesson, uint64_t work)
{
    const struct fact_list list = facts_of(j->facts, ROW_LESSON, lesson, 0);
    uint64_t actor = j->entry->draft->actor->person;
    for (size_t i = 0; i < list.count; i++) {
        const struct fact *fact = &list.at[i];
        if (fact->kind == KIND(MARK_SET) && fact->gone_index == 0 && fact->author != actor &&
            fact->author != j->replaced->author && (work == 0 || fact->mark.work == work)) {
            return true;
        }
    }
    return false;
}

bool references_exist(struct judgement *j, const struct fact *fact)
{
    switch (fact->kind) {
    case KIND(SCHOOL_YEAR_OPENED):
        return has_period(j, fact->year.year) || has_other(j, ROW_NAMED_BY, fact->year.year, fact);
    case KIND(SUBJECT_DEFINED):
        return has_other(j, ROW_NAMED_BY, fact->subject.subject, fact);
    case KIND(CLASS_FORMED):
        return has_other(j, ROW_CLASS, fact->class_formed.class_id, fact) ||
            has_other(j, ROW_PAGES_OF, fact->class_formed.class_id, fact);
    case KIND(GROUP_FORMED):
        return has_other(j, ROW_GROUP, fact->group.group, fact) ||
            has_other(j, ROW_PAGES_OF, fact->group.group, fact);
    case KIND(PAGE_OPENED):
        return has_other(j, ROW_PAGE, fact->page.page, fact) || has_lesson(j, fact->page.page);
    case KIND(PERSON_REGISTERED):
        return was_somebody(j, fact);
    case KIND(LESSON_HELD):
        return !locks_is_unlocked(j, fact->lesson.page, fact->day) &&
            has_marks_of_others(j, fact->lesson.lesson, 0);
    case KIND(WORK_SET):
        return !locks_is_unlocked(j, fact->work.page, fact->day) &&
            has_marks_of_others(j, fact->work.lesson, fact->work.work);
    default:
        return has_end(j, fact);
    }
}
