#include "journal/model/away.h"

#include "journal/facts/people.h"
#include "journal/model/pages.h"
#include "journal/model/quote.h"
#include "proto/short_names.h"
#include "proto/words/collate.h"

#include <stdlib.h>

struct response {
    struct source *source;
    const struct whole_school *school;
    struct page_teachers staff;   /* Each teacher of the pages once, by id. */
    struct candidate *candidates; /* One item for each teacher of `staff`. */
};

/* ---- who teaches, and when ---- */

static int by_person(const void *left, const void *right)
{
    const uint64_t a = (*(Zhurnal__V1__PageTeacher *const *)left)->person;
    const uint64_t b = (*(Zhurnal__V1__PageTeacher *const *)right)->person;
    return (a > b) - (a < b);
}

static bool is_away(const struct response *r, uint64_t person, uint32_t day)
{
    return people_away(&r->source->facts, person, day, day);
}

/* ---- who can take a lesson ---- */

enum { AT_HOME, AT_SCHOOL, OF_SUBJECT, BUSY };

struct candidate {
    const Zhurnal__V1__PageTeacher *teacher;
    int rank; /* The highest rank that applies to the teacher. */
};

static void raise_ranks(
    struct response *r, Zhurnal__V1__PageTeacher **teachers, size_t count, int rank)
{
    for (size_t i = 0; i < count; i++) {
        Zhurnal__V1__PageTeacher **found =
            bsearch(&teachers[i], r->staff.at, r->staff.n_at, sizeof *r->staff.at, by_person);
        if (found != NULL && r->candidates[found - r->staff.at].rank < rank) {
            r->candidates[found - r->staff.at].rank = rank;
        }
    }
}

/* Ranks all teachers in one pass over the school's lessons. A pass for each teacher would take
 * quadratic time. */
static void rank_staff(struct response *r, const struct whole_school_lesson *open)
{
    const Zhurnal__V1__PlannedLesson *lesson = open->shown;
    for (size_t i = 0; i < r->staff.n_at; i++) {
        const uint64_t person = r->staff.at[i]->person;
        const bool is_out = is_away(r, person, lesson->day) ||
            dismissals_is_gone(&r->source->facts, person, lesson->day);
        r->candidates[i] = (struct candidate){r->staff.at[i], is_out ? BUSY : AT_HOME};
    }
    for (size_t i = 0; i < r->school->n_lessons; i++) {
        const struct whole_school_lesson *own = r->school->lessons[i];
        if (own->shown->day == lesson->day) {
            raise_ranks(r, own->shown->holders, own->shown->n_holders,
                lesson_time_overlaps(own->time, open->time) ? BUSY : AT_SCHOOL);
        }
    }
    for (size_t i = 0; i < r->school->n_pages; i++) {
        const Zhurnal__V1__PageSummary *page = r->school->pages[i]->summary;
        if (page->subject == lesson->page->subject) {
            raise_ranks(r, page->teachers, page->n_teachers, OF_SUBJECT);
        }
    }
}

static int by_rank(const void *left, const void *right)
{
    const struct candidate *a = left;
    const struct candidate *b = right;
    return a->rank != b->rank ? b->rank - a->rank : collate(a->teacher->name, b->teacher->name);
}

static bool add_free(struct response *r, const struct whole_school_lesson *open)
{
    Zhurnal__V1__PlannedLesson *lesson = open->shown;
    size_t count = 0;
    if (r->staff.n_at == 0) {
        return true;
    }
    rank_staff(r, open);
    for (size_t i = 0; i < r->staff.n_at; i++) {
        if (r->candidates[i].rank != BUSY) {
            r->candidates[count++] = r->candidates[i];
        }
    }
    qsort(r->candidates, count, sizeof *r->candidates, by_rank);
    lesson->free_teachers = arena_alloc(r->source->arena, count * sizeof *lesson->free_teachers);
    for (size_t i = 0; lesson->free_teachers != NULL && i < count; i++) {
        lesson->free_teachers[lesson->n_free_teachers++] = r->candidates[i].teacher->person;
    }
    return lesson->free_teachers != NULL;
}

/* ---- the answer ---- */

static bool find_staff(struct response *r)
{
    struct page_teachers all = {0};
    bool ok = true;
    for (size_t i = 0; i < r->school->n_pages; i++) {
        const Zhurnal__V1__PageSummary *page = r->school->pages[i]->summary;
        for (size_t k = 0; ok && k < page->n_teachers; k++) {
            ok = SOURCE_ADD(r->source, &all, at, page->teachers[k]);
        }
    }
    if (ok && all.n_at > 1) {
        qsort(all.at, all.n_at, sizeof *all.at, by_person);
    }
    for (size_t i = 0; ok && i < all.n_at; i++) {
        ok = (i > 0 && all.at[i]->person == all.at[i - 1]->person) ||
            SOURCE_ADD(r->source, &r->staff, at, all.at[i]);
    }
    r->candidates = arena_alloc(r->source->arena, r->staff.n_at * sizeof *r->candidates);
    return ok && r->candidates != NULL;
}

/* Includes future absences, because the office may cancel them. */
static bool add_absences(struct response *r, uint64_t person, uint32_t from_day,
    Zhurnal__V1__GetTimetableResponse *reply)
{
    bool ok = true;
    FOR_EACH_FACT (fact, &r->source->facts, ROW_PERSON, person, KIND(STAFF_AWAY)) {
        ok = ok &&
            (fact->away.to_day < from_day ||
                SOURCE_ADD(r->source, reply, absences, quote_fact(r->source, fact, false)));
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

bool away_answer(const struct whole_school *school, const Zhurnal__V1__GetTimetableRequest *asked,
    Zhurnal__V1__GetTimetableResponse *reply)
{
    struct response r = {.source = school->source, .school = school};
    const bool keeps_all = asked->of_case != ZHURNAL__V1__GET_TIMETABLE_REQUEST__OF_AWAY;
    bool ok = find_staff(&r);
    for (size_t i = 0; ok && i < r.staff.n_at; i++) {
        ok = add_absences(&r, r.staff.at[i]->person, asked->from_day, reply);
    }
    reply->lessons = NULL;
    reply->n_lessons = 0;
    for (size_t i = 0; ok && i < school->n_lessons; i++) {
        Zhurnal__V1__PlannedLesson *lesson = school->lessons[i]->shown;
        const bool needs_free = lesson->absent != 0 || lesson->page->page == asked->free_for_page;
        if (keeps_all || is_missed(&r, lesson)) {
            ok = SOURCE_ADD(r.source, reply, lessons, lesson) &&
                (!needs_free || add_free(&r, school->lessons[i]));
        }
    }
    return ok;
}

bool away_add_substitutions(struct source *source, uint64_t teacher, uint32_t from_day,
    Zhurnal__V1__GetTimetableResponse *reply)
{
    bool ok = true;
    FOR_EACH_FACT (fact, &source->facts, ROW_PERSON, teacher, KIND(SUBSTITUTION_SET)) {
        const uint32_t to_day = fact->substitution.to_day;
        if (ok && fact->substitution.absent == teacher && (to_day == 0 || to_day >= from_day)) {
            Zhurnal__V1__Fact *quote = quote_fact(source, fact, false);
            ok = SOURCE_ADD(source, reply, substitutions, quote);
        }
    }
    return ok;
}
