#include "journal/model/whole_school.h"

#include "base/numbers.h"
#include "journal/facts/people.h"
#include "proto/words/collate.h"

#include <stdlib.h>

/* ---- the classes of a page ---- */

static void add_class(Zhurnal__V1__PageSummary *summary, uint64_t class_id)
{
    if (!numbers_have(summary->class_ids, summary->n_class_ids, class_id)) {
        summary->class_ids[summary->n_class_ids++] = class_id;
    }
}

static bool put_classes(const struct whole_school *school, struct whole_school_page *page)
{
    struct source *source = school->source;
    Zhurnal__V1__PageSummary *summary = page->summary;
    if (summary->class_id != 0) {
        summary->class_ids = &summary->class_id;
        summary->n_class_ids = 1;
        return true;
    }
    struct page_list enrolments = {0};
    bool ok = pages_pupils_ever(source, page->opened, &page->pupils);
    size_t *ends = arena_alloc(source->arena, page->pupils.count * sizeof *ends);
    ok = ok && ends != NULL;
    for (size_t i = 0; ok && i < page->pupils.count; i++) {
        ok = pages_add_enrolments(
            source, page->opened, page->pupils.at[i], school->days, &enrolments);
        ends[i] = enrolments.n_at;
    }
    summary->class_ids = arena_alloc(source->arena, enrolments.n_at * sizeof *summary->class_ids);
    ok = ok && summary->class_ids != NULL;
    /* A pupil who changes class has one enrolment period in each. */
    for (size_t i = 0, enrolment = 0; ok && i < page->pupils.count; i++) {
        for (; enrolment < ends[i]; enrolment++) {
            const struct fact *entered = people_enrolment(
                &source->facts, page->pupils.at[i], enrolments.at[enrolment]->days.from);
            if (entered != NULL) {
                add_class(summary, entered->move.to);
            }
        }
    }
    return ok;
}

bool whole_school_put_classes(const struct whole_school *school)
{
    bool ok = true;
    for (size_t i = 0; ok && i < school->n_pages; i++) {
        ok = put_classes(school, school->pages[i]);
    }
    return ok;
}

/* ---- joined lessons ---- */

bool whole_school_is_holder(const struct whole_school_lesson *lesson, uint64_t person)
{
    bool is = false;
    for (size_t i = 0; i < lesson->shown->n_holders && !is; i++) {
        is = lesson->shown->holders[i]->person == person;
    }
    return is;
}

Zhurnal__V1__SubjectKind whole_school_kind_of(const struct whole_school_lesson *lesson)
{
    const Zhurnal__V1__PlannedLesson *shown = lesson->shown;
    return (shown->held_page != NULL ? shown->held_page : shown->page)->subject_kind;
}

bool whole_school_share_room(
    const struct whole_school_lesson *a, const struct whole_school_lesson *b)
{
    return a->shown->room[0] != '\0' && collate_begins(a->shown->room, b->shown->room) &&
        collate_begins(b->shown->room, a->shown->room);
}

static bool share_day_and_room(
    const struct whole_school_lesson *a, const struct whole_school_lesson *b)
{
    return a->shown->day == b->shown->day && whole_school_share_room(a, b);
}

bool whole_school_are_joined(
    const struct whole_school_lesson *a, const struct whole_school_lesson *b)
{
    bool has_one_teacher = false;
    for (size_t i = 0; i < a->shown->n_holders && !has_one_teacher; i++) {
        has_one_teacher = whole_school_is_holder(b, a->shown->holders[i]->person);
    }
    return has_one_teacher && a->page != b->page && lesson_time_is_together(a->time, b->time) &&
        share_day_and_room(a, b) && whole_school_kind_of(a) == whole_school_kind_of(b);
}

static int by_place(const void *left, const void *right)
{
    const struct whole_school_lesson *a = *(struct whole_school_lesson *const *)left;
    const struct whole_school_lesson *b = *(struct whole_school_lesson *const *)right;
    const uint64_t a_page = a->shown->page->page;
    const uint64_t b_page = b->shown->page->page;
    if (a->shown->day != b->shown->day) {
        return a->shown->day > b->shown->day ? 1 : -1;
    }
    const int order = collate(a->shown->room, b->shown->room);
    return order != 0 ? order : (a_page > b_page) - (a_page < b_page);
}

/* `others` are the lessons in the same room on that day, sorted by page. */
static bool put_joined(struct source *source, const struct whole_school_lesson *lesson,
    struct whole_school_lesson *const *others, size_t count)
{
    Zhurnal__V1__PlannedLesson *shown = lesson->shown;
    for (size_t i = 0; i < count; i++) {
        const uint64_t page = others[i]->shown->page->page;
        const size_t found = shown->n_joined_pages;
        if (others[i] == lesson || !whole_school_are_joined(lesson, others[i]) ||
            (found > 0 && shown->joined_pages[found - 1] == page)) {
            continue;
        }
        if (found == 0) {
            shown->joined_pages = arena_alloc(source->arena, (count - i) * sizeof page);
        }
        if (shown->joined_pages == NULL) {
            return false;
        }
        shown->joined_pages[shown->n_joined_pages++] = page;
    }
    return true;
}

bool whole_school_put_joined(const struct whole_school *school)
{
    struct whole_school_lesson **sorted =
        arena_alloc(school->source->arena, school->n_lessons * sizeof *sorted);
    if (sorted == NULL) {
        return false;
    }
    size_t count = 0;
    for (size_t i = 0; i < school->n_lessons; i++) {
        if (school->lessons[i]->shown->room[0] != '\0') {
            sorted[count++] = school->lessons[i];
        }
    }
    qsort(sorted, count, sizeof *sorted, by_place);
    bool ok = true;
    for (size_t first = 0, end = 0; first < count; first = end) {
        while (end < count && share_day_and_room(sorted[first], sorted[end])) {
            end++;
        }
        for (size_t i = first; ok && i < end; i++) {
            ok = put_joined(school->source, sorted[i], &sorted[first], end - first);
        }
    }
    return ok;
}
