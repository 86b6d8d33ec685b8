#include "journal/model/pages.h"

#include "journal/facts/days.h"
#include "journal/facts/people.h"
#include "proto/short_names.h"
#include "proto/words/collate.h"

#include <stdlib.h>

const struct fact *pages_find(struct source *source, uint64_t page)
{
    return facts_newest(&source->facts, ROW_PAGE, page, KIND(PAGE_OPENED));
}

/* ---- days ---- */

bool pages_counts_absences(struct source *source, const struct fact *opened)
{
    return opened == NULL || source_subject_kind(source, opened->page.subject) == 0;
}

static uint32_t last_day(uint32_t to_day)
{
    return to_day != 0 ? to_day : READING_LAST_DAY;
}

const struct fact *pages_year(struct source *source, const struct fact *opened)
{
    FOR_EACH_FACT_BACKWARDS (fact, &source->facts, ROW_YEARS, 0, KIND(SCHOOL_YEAR_OPENED)) {
        if (fact->year.year == opened->page.year) {
            return fact;
        }
    }
    return NULL;
}

bool pages_is_of_days(struct source *source, const struct fact *opened, struct day_span days)
{
    const struct fact *year = pages_year(source, opened);
    return year != NULL && year->year.first_day <= days.to && year->year.last_day >= days.from;
}

bool pages_has_lesson(struct source *source, const struct fact *opened, struct day_span days)
{
    struct days walk;
    struct fact_list list;
    uint32_t day;
    bool has = false;
    days_open(&walk, &source->facts, opened->page.page, days.from, days.to);
    while (!has && days_next(&walk, &day, &list)) {
        has = facts_newest_in(&source->facts, list, KIND(LESSON_HELD)) != NULL;
    }
    days_close(&walk);
    return has;
}

/* Group memberships and assignments do not end with the year, so the days of other school years are
 * cut off here. The summer belongs to both years. */
static struct day_span without_other_years(
    struct source *source, const struct fact *opened, struct day_span days)
{
    const struct fact *year = pages_year(source, opened);
    if (year == NULL || year->year.last_day == 0) {
        return days;
    }
    FOR_EACH_FACT (other, &source->facts, ROW_YEARS, 0, KIND(SCHOOL_YEAR_OPENED)) {
        if (other->year.first_day > year->year.last_day && other->year.first_day <= days.to) {
            days.to = fact_day_beside(other->year.first_day, -1);
        }
        if (other->year.last_day < year->year.first_day && other->year.last_day >= days.from) {
            days.from = fact_day_beside(other->year.last_day, 1);
        }
    }
    return days;
}

/* ---- a pupil's enrolment periods ---- */

static bool add_enrolment(
    struct source *source, const struct fact *opened, struct day_span days, struct page_list *list)
{
    struct page_enrolment *enrolment = arena_alloc(source->arena, sizeof *enrolment);
    if (enrolment != NULL) {
        *enrolment = (struct page_enrolment){.opened = opened, .days = days};
    }
    return SOURCE_ADD(source, list, at, enrolment);
}

/* Returns the first day, from `day` on, with an individual plan in the subject, or UINT32_MAX if
 * there is none. Sets *end to the plan's last day. */
static uint32_t next_plan(
    struct source *source, struct fact_list person, uint64_t subject, uint32_t day, uint32_t *end)
{
    uint32_t first = UINT32_MAX;
    FOR_EACH_FACT_IN (fact, &source->facts, person, KIND(INDIVIDUAL_PLAN_SET)) {
        if (fact->plan.subject != subject) {
            continue;
        }
        uint32_t last = last_day(people_plan_end(&source->facts, fact));
        uint32_t from = fact->plan.from_day > day ? fact->plan.from_day : day;
        if (last >= day && from < first) {
            first = from;
            *end = last;
        }
    }
    return first;
}

/* While an individual plan is in force, the pupil is only on his own page. */
static bool add_without_plans(struct source *source, const struct fact *opened, uint64_t pupil,
    struct day_span days, struct page_list *list)
{
    const struct fact_list person = facts_with_history(&source->facts, ROW_PUPIL, pupil, 0);
    bool ok = true;
    while (ok && days.from <= days.to) {
        uint32_t plan_end = 0;
        uint32_t plan = next_plan(source, person, opened->page.subject, days.from, &plan_end);
        if (plan > days.to) {
            return add_enrolment(source, opened, days, list);
        }
        if (plan > days.from) {
            const struct day_span before = {days.from, fact_day_beside(plan, -1)};
            ok = add_enrolment(source, opened, before, list);
        }
        days.from = fact_day_beside(plan_end, 1);
    }
    return ok;
}

/* Whether the move `fact` ends the enrolment that `begin` began. A pupil is in one class at a time,
 * and in any number of groups. Leaving the school ends them all. */
static bool ends(const struct fact *fact, const struct fact *begin)
{
    if (fact_is_group_move(begin) && fact->kind == KIND(PUPIL_LEFT)) {
        return fact->day >= begin->day; /* Leaving ends even a group joined on that same day. */
    }
    if (fact->day < begin->day || (fact->day == begin->day && fact <= begin)) {
        return false;
    }
    if (fact_is_class_move(begin)) {
        return fact_is_class_move(fact);
    }
    return fact_is_group_move(fact) &&
        (fact->move.to == begin->move.to || fact->move.from == begin->move.to);
}

const struct fact *pages_next_end(const struct source *source, struct fact_list person,
    const struct fact *begin, const struct fact *after, uint32_t *to_day)
{
    FOR_EACH_FACT_IN (
        fact, &source->facts, after != NULL ? facts_from(person, after + 1) : person, ANY_KIND) {
        if (fact->move.pupil != begin->move.pupil || !ends(fact, begin) ||
            people_is_forestalled(&source->facts, person, fact)) {
            continue;
        }
        /* PupilLeft and GroupLeft name the last day, other moves the first day in a new class. */
        const bool leaves = fact->move.to == 0;
        const uint32_t last = leaves ? fact->day : fact_day_beside(fact->day, -1);
        if (last < *to_day || (leaves && last == *to_day)) {
            *to_day = last;
            return fact;
        }
    }
    return NULL;
}

/* Returns the days from the move `begin` until the move that ends it. */
static struct day_span days_from(
    const struct source *source, struct fact_list person, const struct fact *begin)
{
    struct day_span days = {.from = begin->day, .to = READING_LAST_DAY};
    const struct fact *end = NULL;
    do {
        end = pages_next_end(source, person, begin, end, &days.to);
    } while (end != NULL);
    return days;
}

/* Whether this fact of the pupil's row, which is in force, brought him into a class or a group. */
static bool is_begin(const struct source *source, struct fact_list person, const struct fact *fact)
{
    return fact_is_move(fact) && fact->move.to != 0 &&
        !people_is_forestalled(&source->facts, person, fact);
}

bool pages_enrolment_in(struct source *source, uint64_t pupil, uint64_t owner, struct day_span days,
    struct day_span *enrolment)
{
    const struct fact_list person = facts_with_history(&source->facts, ROW_PUPIL, pupil, 0);
    bool found = false;
    FOR_EACH_FACT_IN (fact, &source->facts, person, ANY_KIND) {
        if (!is_begin(source, person, fact) || fact->move.to != owner) {
            continue;
        }
        const struct day_span one = day_span_common(days, days_from(source, person, fact));
        if (one.from <= one.to) {
            enrolment->from = !found || one.from < enrolment->from ? one.from : enrolment->from;
            enrolment->to = !found || one.to > enrolment->to ? one.to : enrolment->to;
            found = true;
        }
    }
    return found;
}

/* Adds the days on which the pupil was on this page, while he was in the class that he entered with
 * `entered`. The page's owner is that class, one of his groups, or he himself. */
static bool add_owner(struct source *source, const struct fact *opened, uint64_t pupil,
    const struct fact *entered, struct day_span days, struct page_list *list)
{
    uint64_t owner = opened->page.owner;
    if (owner == entered->move.to) {
        return add_without_plans(source, opened, pupil, days, list);
    }
    days = without_other_years(source, opened, days);
    if (owner == pupil || days.from > days.to) {
        return days.from > days.to || add_enrolment(source, opened, days, list);
    }
    const struct fact_list person = facts_with_history(&source->facts, ROW_PUPIL, pupil, 0);
    bool ok = true;
    FOR_EACH_FACT_IN (fact, &source->facts, person, KIND(GROUP_JOINED)) {
        if (ok && is_begin(source, person, fact) && fact->move.to == owner) {
            ok = add_without_plans(source, opened, pupil,
                day_span_common(days, days_from(source, person, fact)), list);
        }
    }
    return ok;
}

const struct fact *pages_next_class(struct source *source, uint64_t pupil, size_t *at,
    struct day_span days, struct day_span *enrolment)
{
    const struct fact_list person = facts_with_history(&source->facts, ROW_PUPIL, pupil, 0);
    while (*at < person.count) {
        const struct fact *fact = &person.at[(*at)++];
        if (fact_is_class_move(fact) && facts_in_force(&source->facts, fact) &&
            is_begin(source, person, fact)) {
            *enrolment = day_span_common(days, days_from(source, person, fact));
            if (enrolment->from <= enrolment->to) {
                return fact;
            }
        }
    }
    return NULL;
}

bool pages_add_enrolments(struct source *source, const struct fact *opened, uint64_t pupil,
    struct day_span days, struct page_list *list)
{
    struct day_span enrolment;
    size_t at = 0;
    bool ok = true;
    for (const struct fact *entered = pages_next_class(source, pupil, &at, days, &enrolment);
         ok && entered != NULL; entered = pages_next_class(source, pupil, &at, days, &enrolment)) {
        ok = add_owner(source, opened, pupil, entered, enrolment, list);
    }
    return ok;
}

/* ---- the pages of a pupil, a class or a teacher ---- */

/* Most pupils have no page of their own, and finding that a row is missing costs more than reading
 * one. So the result is cached. */
static struct fact_list pages_of(struct source *source, uint64_t owner)
{
    const struct cache_key key = {.kind = CACHE_PAGES, .school = source->facts.school, .id = owner};
    struct cache_rows rows = {0};
    struct source part;
    struct bytes kept;
    if (source->facts.as_of != 0) { /* A read of the past cannot use the cache. */
        return facts_with_history(&source->facts, ROW_PAGES_OF, owner, 0);
    }
    if (source_find_part(source, &key, &kept)) {
        return (struct fact_list){(const void *)kept.data, kept.size / sizeof(struct fact)};
    }
    source_begin_part(&part, source, &rows);
    const struct fact_list list = facts_with_history(&part.facts, ROW_PAGES_OF, owner, 0);
    source_put_part(source, &key, &rows, bytes_of(list.at, list.count * sizeof *list.at));
    return list;
}

static bool add_pages_of(struct source *source, uint64_t owner, uint64_t pupil,
    const struct fact *entered, struct day_span days, struct page_list *list)
{
    const struct fact_list pages = pages_of(source, owner);
    bool ok = true;
    FOR_EACH_FACT_IN (fact, &source->facts, pages, KIND(PAGE_OPENED)) {
        ok = ok && add_owner(source, fact, pupil, entered, days, list);
    }
    return ok;
}

/* Whether the pupil joined the same group before, so that its pages are in the list already. */
static bool is_again(
    const struct source *source, struct fact_list person, const struct fact *joined)
{
    FOR_EACH_FACT_IN (fact, &source->facts, person, KIND(GROUP_JOINED)) {
        if (fact < joined && fact->move.to == joined->move.to && is_begin(source, person, fact)) {
            return true;
        }
    }
    return false;
}

bool pages_of_pupil(
    struct source *source, uint64_t pupil, struct day_span days, struct page_list *list)
{
    const struct fact_list person = facts_with_history(&source->facts, ROW_PUPIL, pupil, 0);
    struct day_span enrolment;
    size_t at = 0;
    bool ok = true;
    for (const struct fact *entered = pages_next_class(source, pupil, &at, days, &enrolment);
         ok && entered != NULL; entered = pages_next_class(source, pupil, &at, days, &enrolment)) {
        ok = add_pages_of(source, entered->move.to, pupil, entered, enrolment, list) &&
            add_pages_of(source, pupil, pupil, entered, enrolment, list);
        FOR_EACH_FACT_IN (fact, &source->facts, person, KIND(GROUP_JOINED)) {
            if (ok && is_begin(source, person, fact) && !is_again(source, person, fact)) {
                ok = add_pages_of(source, fact->move.to, pupil, entered, enrolment, list);
            }
        }
    }
    return ok;
}

static struct page_enrolment *find_enrolment(const struct page_list *list, uint64_t page)
{
    for (size_t i = 0; i < list->n_at; i++) {
        if (list->at[i]->opened->page.page == page) {
            return list->at[i];
        }
    }
    return NULL;
}

static bool has_page(const struct page_list *list, uint64_t page)
{
    return find_enrolment(list, page) != NULL;
}

static struct day_span with_whole_years(struct source *source, struct day_span days)
{
    struct day_span whole = days;
    FOR_EACH_FACT (year, &source->facts, ROW_YEARS, 0, KIND(SCHOOL_YEAR_OPENED)) {
        if (year->year.first_day <= days.to && year->year.last_day >= days.from) {
            whole.from = year->year.first_day < whole.from ? year->year.first_day : whole.from;
            whole.to = year->year.last_day > whole.to ? year->year.last_day : whole.to;
        }
    }
    return whole;
}

/* Adds the pages of this class or group that are not in the list yet, if their year has one of the
 * days. */
static bool add_left_out(
    struct source *source, uint64_t owner, struct day_span days, struct page_list *list)
{
    const struct day_span none = {.from = 1, .to = 0};
    const struct fact_list pages = pages_of(source, owner);
    bool ok = true;
    FOR_EACH_FACT_IN (opened, &source->facts, pages, KIND(PAGE_OPENED)) {
        if (ok && !has_page(list, opened->page.page)) {
            ok = !pages_is_of_days(source, opened, days) ||
                add_enrolment(source, opened, none, list);
        }
    }
    return ok;
}

bool pages_of_marks(
    struct source *source, uint64_t pupil, struct day_span days, struct page_list *list)
{
    const struct fact_list person = facts_with_history(&source->facts, ROW_PUPIL, pupil, 0);
    days = with_whole_years(source, days);
    bool ok = pages_of_pupil(source, pupil, days, list);
    FOR_EACH_FACT_IN (fact, &source->facts, person, ANY_KIND) {
        uint64_t owner = people_entered(fact);
        bool counts =
            fact->kind == KIND(PERSONS_MERGED) ? owner != 0 : is_begin(source, person, fact);
        ok = ok && (!counts || add_left_out(source, owner, days, list));
    }
    return ok;
}

bool pages_is_again(const struct page_list *list, size_t i)
{
    const struct page_list before = {.at = list->at, .n_at = i};
    return has_page(&before, list->at[i]->opened->page.page);
}

bool pages_pupils_of_row(struct source *source, struct fact_list row, struct pupil_ids *ids)
{
    *ids = (struct pupil_ids){.at = arena_alloc(source->arena, row.count * sizeof *ids->at)};
    FOR_EACH_FACT_IN (fact, &source->facts, row, ANY_KIND) {
        bool is_new = ids->at != NULL && fact_is_move(fact);
        for (size_t k = 0; is_new && k < ids->count; k++) {
            is_new = ids->at[k] != fact->move.pupil;
        }
        if (is_new) {
            ids->at[ids->count++] = fact->move.pupil;
        }
    }
    return ids->at != NULL;
}

bool pages_pupils_ever(struct source *source, const struct fact *opened, struct pupil_ids *ids)
{
    const uint64_t owner = opened->page.owner;
    switch (opened->page.owner_kind) {
    case ZHURNAL__V1__PAGE_OPENED__OWNER_CLASS_ID:
        return pages_pupils_of_row(
            source, facts_with_history(&source->facts, ROW_CLASS, owner, 0), ids);
    case ZHURNAL__V1__PAGE_OPENED__OWNER_GROUP:
        return pages_pupils_of_row(
            source, facts_with_history(&source->facts, ROW_GROUP, owner, 0), ids);
    default:
        *ids = (struct pupil_ids){arena_alloc(source->arena, sizeof *ids->at), owner != 0};
        if (ids->at != NULL) {
            ids->at[0] = owner;
        }
        return ids->at != NULL;
    }
}

/* Adds the pages on which the pupil was while in the class. A page that is in the list already gets
 * his days too. */
static bool add_pages_of_member(struct source *source, uint64_t pupil, uint64_t class_id,
    struct day_span days, struct page_list *list)
{
    const struct fact_list person = facts_with_history(&source->facts, ROW_PUPIL, pupil, 0);
    struct page_list own = {0};
    bool ok = true;
    FOR_EACH_FACT_IN (fact, &source->facts, person, ANY_KIND) {
        if (ok && is_begin(source, person, fact) && fact->move.to == class_id) {
            ok = pages_of_pupil(
                source, pupil, day_span_common(days, days_from(source, person, fact)), &own);
        }
    }
    for (size_t i = 0; ok && i < own.n_at; i++) {
        const struct day_span his = own.at[i]->days;
        struct page_enrolment *enrolment = find_enrolment(list, own.at[i]->opened->page.page);
        if (enrolment == NULL) {
            ok = SOURCE_ADD(source, list, at, own.at[i]);
        } else {
            enrolment->days.from =
                his.from < enrolment->days.from ? his.from : enrolment->days.from;
            enrolment->days.to = his.to > enrolment->days.to ? his.to : enrolment->days.to;
        }
    }
    return ok;
}

bool pages_of_class(
    struct source *source, uint64_t class_id, struct day_span days, struct page_list *list)
{
    struct pupil_ids ids;
    bool ok = pages_pupils_of_row(
        source, facts_with_history(&source->facts, ROW_CLASS, class_id, 0), &ids);
    FOR_EACH_FACT (fact, &source->facts, ROW_PAGES_OF, class_id, KIND(PAGE_OPENED)) {
        ok = ok && add_enrolment(source, fact, days, list);
    }
    for (size_t i = 0; ok && i < ids.count; i++) {
        ok = add_pages_of_member(source, ids.at[i], class_id, days, list);
    }
    return ok;
}

bool pages_of_teacher(
    struct source *source, uint64_t teacher, struct day_span days, struct page_list *list)
{
    const struct fact_list person = facts_with_history(&source->facts, ROW_PERSON, teacher, 0);
    bool ok = true;
    FOR_EACH_FACT_IN (fact, &source->facts, person, KIND(TEACHING_ASSIGNED)) {
        if (!ok || has_page(list, fact->assignment.of)) {
            continue;
        }
        struct day_span held = day_span_common(days,
            (struct day_span){fact->assignment.from_day,
                last_day(people_assignment_end(&source->facts, person, fact))});
        const struct fact *opened = pages_find(source, fact->assignment.of);
        if (opened != NULL) {
            held = without_other_years(source, opened, held);
            ok = held.from > held.to || add_enrolment(source, opened, held, list);
        }
    }
    return ok;
}

bool pages_add_kept(struct source *source, uint64_t teacher, uint32_t today, struct page_list *list)
{
    bool ok = true;
    FOR_EACH_FACT (fact, &source->facts, ROW_PERSON, teacher, KIND(TEACHING_ASSIGNED)) {
        const bool is_kept = !has_page(list, fact->assignment.of) &&
            people_keeps_page(&source->facts, teacher, fact->assignment.of, today);
        const struct fact *opened = is_kept ? pages_find(source, fact->assignment.of) : NULL;
        ok = ok &&
            (opened == NULL ||
                add_enrolment(source, opened, (struct day_span){today, today}, list));
    }
    return ok;
}

/* ---- grades ---- */

uint8_t pages_pupil_grade(struct source *source, uint64_t pupil, uint32_t day)
{
    const struct fact_list person = facts_with_history(&source->facts, ROW_PUPIL, pupil, 0);
    const struct fact *last = NULL;
    FOR_EACH_FACT_IN (fact, &source->facts, person, ANY_KIND) {
        if (fact_is_class_move(fact) && is_begin(source, person, fact) && fact->day <= day &&
            (last == NULL || fact->day >= last->day)) {
            last = fact;
        }
    }
    return last != NULL ? source_class_grade(source, last->move.to) : 0;
}

/* A group's page has the highest grade of its pupils, because some may have left years ago. */
uint8_t pages_grade(struct source *source, const struct fact *opened)
{
    if (opened->page.owner_kind == ZHURNAL__V1__PAGE_OPENED__OWNER_CLASS_ID) {
        return source_class_grade(source, opened->page.owner);
    }
    const struct fact *year = pages_year(source, opened);
    uint32_t day = year != NULL ? last_day(year->year.last_day) : READING_LAST_DAY;
    struct pupil_ids ids = {.at = &(uint64_t){opened->page.owner}, .count = 1};
    uint8_t grade = 0;
    if (opened->page.owner_kind == ZHURNAL__V1__PAGE_OPENED__OWNER_GROUP) {
        (void)pages_pupils_of_row(
            source, facts_with_history(&source->facts, ROW_GROUP, opened->page.owner, 0), &ids);
    }
    for (size_t i = 0; i < ids.count; i++) {
        uint8_t own = pages_pupil_grade(source, ids.at[i], day);
        grade = own > grade ? own : grade;
    }
    return grade;
}

/* ---- summary ---- */

Zhurnal__V1__PageTeacher *pages_new_teacher(struct source *source, uint64_t person)
{
    Zhurnal__V1__PageTeacher *teacher = source_new(source, &zhurnal__v1__page_teacher__descriptor);
    if (teacher == NULL) {
        return NULL;
    }
    teacher->person = person;
    teacher->name = source_stated_name(source, person, &teacher->name_state);
    return teacher->name != NULL ? teacher : NULL;
}

bool pages_add_teacher(struct source *source, uint64_t person, struct page_teachers *list)
{
    for (size_t i = 0; i < list->n_at; i++) {
        if (list->at[i]->person == person) {
            return true;
        }
    }
    Zhurnal__V1__PageTeacher *teacher = pages_new_teacher(source, person);
    return SOURCE_ADD(source, list, at, teacher);
}

static bool add_assignments(struct source *source, struct fact_list row, uint16_t assigned,
    struct day_span days, struct page_teachers *list)
{
    bool ok = true;
    FOR_EACH_FACT_IN (fact, &source->facts, row, assigned) {
        if (ok && fact->assignment.from_day <= days.to &&
            last_day(people_assignment_end(&source->facts, row, fact)) >= days.from &&
            dismissals_allow(&source->facts, fact, fact->assignment.from_day)) {
            ok = pages_add_teacher(source, fact->assignment.person, list);
        }
    }
    return ok;
}

bool pages_teachers(struct source *source, const struct fact *opened, struct day_span days,
    struct page_teachers *list)
{
    const struct fact_list page =
        facts_with_history(&source->facts, ROW_PAGE, opened->page.page, 0);
    return add_assignments(source, page, KIND(TEACHING_ASSIGNED), days, list);
}

bool pages_class_teachers(
    struct source *source, uint64_t class_id, struct day_span days, struct page_teachers *list)
{
    const struct fact_list row = facts_with_history(&source->facts, ROW_CLASS, class_id, 0);
    return add_assignments(source, row, KIND(CLASS_TEACHER_ASSIGNED), days, list);
}

char *pages_owner_name(struct source *source, const struct fact *opened)
{
    switch (opened->page.owner_kind) {
    case ZHURNAL__V1__PAGE_OPENED__OWNER_CLASS_ID:
        return source_class_name(source, opened->page.owner);
    case ZHURNAL__V1__PAGE_OPENED__OWNER_GROUP:
        return source_group_name(source, opened->page.owner);
    default:
        return source_person_name(source, opened->page.owner);
    }
}

Zhurnal__V1__PageSummary *pages_summary(
    struct source *source, const struct fact *opened, struct day_span days)
{
    Zhurnal__V1__PageSummary *page = source_new(source, &zhurnal__v1__page_summary__descriptor);
    if (page == NULL) {
        return NULL;
    }
    page->page = opened->page.page;
    page->class_id = opened->page.owner_kind == ZHURNAL__V1__PAGE_OPENED__OWNER_CLASS_ID
        ? opened->page.owner
        : 0;
    page->group =
        opened->page.owner_kind == ZHURNAL__V1__PAGE_OPENED__OWNER_GROUP ? opened->page.owner : 0;
    page->pupil =
        opened->page.owner_kind == ZHURNAL__V1__PAGE_OPENED__OWNER_PUPIL ? opened->page.owner : 0;
    page->subject = opened->page.subject;
    page->subject_kind = source_subject_kind(source, opened->page.subject);
    page->grade = pages_grade(source, opened);
    page->class_name = pages_owner_name(source, opened);
    page->subject_name = source_subject_name(source, opened->page.subject);
    struct page_teachers teachers = {0};
    bool ok = page->class_name != NULL && page->subject_name != NULL &&
        pages_teachers(source, opened, days, &teachers);
    page->teachers = teachers.at;
    page->n_teachers = teachers.n_at;
    return ok ? page : NULL;
}

/* ---- sorting ---- */

static int by_subject(const void *left, const void *right)
{
    const Zhurnal__V1__PageSummary *a = *(Zhurnal__V1__PageSummary *const *)left;
    const Zhurnal__V1__PageSummary *b = *(Zhurnal__V1__PageSummary *const *)right;
    int order = collate(a->subject_name, b->subject_name);
    order = order != 0 ? order : collate(a->class_name, b->class_name);
    return order != 0 ? order : (a->page > b->page) - (a->page < b->page);
}

void pages_sort(Zhurnal__V1__PageSummary **pages, size_t count)
{
    if (count > 1) {
        qsort(pages, count, sizeof *pages, by_subject);
    }
}
