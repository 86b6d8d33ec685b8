#include "journal/reads/shared/away.h"

#include "journal/entry/kind.h"
#include "journal/facts/people.h"
#include "journal/reads/shared/pages.h"
#include "journal/reads/shared/quote.h"
#include "proto/words/collate.h"

#include <stdlib.h>

struct response {
    struct source *source;
    const struct away_pages *pages;
    struct page_teachers staff; /* Each teacher of the pages once. */
    /* Of the whole school. */
    Zhurnal__V1__PlannedLesson **lessons;
    size_t n_lessons;
};

/* ---- who teaches, and when ---- */

static bool has_teacher(const Zhurnal__V1__PageSummary *page, uint64_t person)
{
    for (size_t i = 0; i < page->n_teachers; i++) {
        if (page->teachers[i]->person == person) {
            return true;
        }
    }
    return false;
}

static bool teaches(const struct response *r, uint64_t person, uint64_t subject)
{
    for (size_t i = 0; i < r->pages->n_at; i++) {
        if (r->pages->at[i]->subject == subject && has_teacher(r->pages->at[i], person)) {
            return true;
        }
    }
    return false;
}

static bool holds(const Zhurnal__V1__PlannedLesson *lesson, uint64_t person)
{
    return !lesson->cancelled &&
        (lesson->substitute != 0 ? lesson->substitute == person
                                 : has_teacher(lesson->page, person));
}

/* Classes of two shifts have other times at the same bell. */
static bool overlaps(const Zhurnal__V1__PlannedLesson *a, const Zhurnal__V1__PlannedLesson *b)
{
    return a->to_minute == 0 || b->to_minute == 0
        ? a->slot == b->slot
        : a->from_minute < b->to_minute && b->from_minute < a->to_minute;
}

static bool is_away(const struct response *r, uint64_t person, uint32_t day)
{
    return people_away(&r->source->facts, person, day, day);
}

/* ---- who can take a lesson ---- */

enum { BUSY, AT_HOME, AT_SCHOOL, OF_SUBJECT };

struct candidate {
    const Zhurnal__V1__PageTeacher *teacher;
    int rank; /* The highest comes first. */
};

static int rank_of(
    const struct response *r, const Zhurnal__V1__PlannedLesson *lesson, uint64_t person)
{
    int rank = AT_HOME;
    for (size_t i = 0; i < r->n_lessons; i++) {
        const Zhurnal__V1__PlannedLesson *own = r->lessons[i];
        if (own->day == lesson->day && holds(own, person)) {
            if (overlaps(own, lesson)) {
                return BUSY;
            }
            rank = AT_SCHOOL;
        }
    }
    return teaches(r, person, lesson->page->subject) ? OF_SUBJECT : rank;
}

static int by_rank(const void *left, const void *right)
{
    const struct candidate *a = left;
    const struct candidate *b = right;
    return a->rank != b->rank ? b->rank - a->rank : collate(a->teacher->name, b->teacher->name);
}

static bool add_free(const struct response *r, Zhurnal__V1__PlannedLesson *lesson)
{
    size_t count = 0;
    struct candidate *free_ones = arena_alloc(r->source->arena, r->staff.n_at * sizeof *free_ones);
    lesson->free_teachers =
        arena_alloc(r->source->arena, r->staff.n_at * sizeof *lesson->free_teachers);
    if (free_ones == NULL || lesson->free_teachers == NULL) {
        return false;
    }
    for (size_t i = 0; i < r->staff.n_at; i++) {
        const Zhurnal__V1__PageTeacher *teacher = r->staff.at[i];
        int rank = is_away(r, teacher->person, lesson->day) ||
                dismissals_is_gone(&r->source->facts, teacher->person, lesson->day)
            ? BUSY
            : rank_of(r, lesson, teacher->person);
        if (rank != BUSY) {
            free_ones[count++] = (struct candidate){teacher, rank};
        }
    }
    if (count > 1) {
        qsort(free_ones, count, sizeof *free_ones, by_rank);
    }
    for (size_t i = 0; i < count; i++) {
        lesson->free_teachers[lesson->n_free_teachers++] = free_ones[i].teacher->person;
    }
    return true;
}

/* ---- the answer ---- */

static bool add_staff(struct response *r, const Zhurnal__V1__PageSummary *page)
{
    bool ok = true;
    for (size_t i = 0; ok && i < page->n_teachers; i++) {
        bool is_new = true;
        for (size_t k = 0; k < r->staff.n_at && is_new; k++) {
            is_new = r->staff.at[k]->person != page->teachers[i]->person;
        }
        ok = !is_new || SOURCE_ADD(r->source, &r->staff, at, page->teachers[i]);
    }
    return ok;
}

/* Also those that lie ahead: the office may take them back. */
static bool add_absences(struct response *r, uint64_t person, uint32_t from_day,
    Zhurnal__V1__GetTimetableResponse *reply)
{
    const struct fact_list list = facts_of(&r->source->facts, ROW_PERSON, person, 0);
    bool ok = true;
    for (size_t i = 0; ok && i < list.count; i++) {
        const struct fact *fact = &list.at[i];
        ok = fact->kind != KIND(STAFF_AWAY) || !source_holds(r->source, fact) ||
            fact->away.to_day < from_day ||
            SOURCE_ADD(r->source, reply, absences, quote_fact(r->source, fact, false));
    }
    return ok;
}

static bool is_missed(const struct response *r, const Zhurnal__V1__PlannedLesson *lesson)
{
    bool is = lesson->absent != 0;
    for (size_t i = 0; i < lesson->page->n_teachers && !is; i++) {
        is = lesson->substitute != 0 && is_away(r, lesson->page->teachers[i]->person, lesson->day);
    }
    return is && !lesson->cancelled;
}

bool away_answer(struct source *source, const struct away_pages *pages, uint32_t from_day,
    Zhurnal__V1__GetTimetableResponse *reply)
{
    struct response r = {
        .source = source, .pages = pages, .lessons = reply->lessons, .n_lessons = reply->n_lessons};
    bool ok = true;
    for (size_t i = 0; ok && i < pages->n_at; i++) {
        ok = add_staff(&r, pages->at[i]);
    }
    for (size_t i = 0; ok && i < r.staff.n_at; i++) {
        ok = add_absences(&r, r.staff.at[i]->person, from_day, reply);
    }
    reply->lessons = NULL;
    reply->n_lessons = 0;
    for (size_t i = 0; ok && i < r.n_lessons; i++) {
        ok = !is_missed(&r, r.lessons[i]) ||
            (SOURCE_ADD(source, reply, lessons, r.lessons[i]) &&
                (r.lessons[i]->absent == 0 || add_free(&r, r.lessons[i])));
    }
    return ok;
}
