#include "journal/reads/conflicts.h"

#include "base/numbers.h"
#include "journal/facts/people.h"
#include "journal/reads/stale_changes.h"

#define CONFLICT(name) ZHURNAL__V1__CONFLICT_KIND__CONFLICT_KIND_##name

/* A limit is needed: a timetable in which everything clashes has a hundred thousand conflicts. */
enum { CONFLICTS_MAX = 500 };

struct answer {
    struct reading *reading;
    struct source *source;
    const struct whole_school *school;
    Zhurnal__V1__GetTimetableResponse *reply;
};

/* Fill in the conflict before this call, because its size decides whether it fits the answer. */
static bool add(struct answer *a, Zhurnal__V1__Conflict *conflict)
{
    Zhurnal__V1__GetTimetableResponse *reply = a->reply;
    if (reply->n_conflicts == CONFLICTS_MAX || !reading_has_room(a->reading, &conflict->base)) {
        reply->has_more_conflicts = true;
        return true;
    }
    if (!SOURCE_ADD(a->source, reply, conflicts, conflict)) {
        return false;
    }
    /* Insert by first day. Conflicts of the same day stay in the order in which they were found. */
    size_t at = reply->n_conflicts - 1;
    for (; at > 0 && reply->conflicts[at - 1]->from_day > conflict->from_day; at--) {
        reply->conflicts[at] = reply->conflicts[at - 1];
    }
    reply->conflicts[at] = conflict;
    return true;
}

static Zhurnal__V1__Conflict *new_conflict(
    struct answer *a, Zhurnal__V1__ConflictKind kind, const struct whole_school_lesson *first)
{
    Zhurnal__V1__Conflict *conflict = source_new(a->source, &zhurnal__v1__conflict__descriptor);
    if (conflict == NULL) {
        return NULL;
    }
    conflict->kind = kind;
    conflict->from_day = conflict->to_day = first->shown->day;
    return SOURCE_ADD(a->source, conflict, lessons, first->shown) ? conflict : NULL;
}

/* ---- missing bells ---- */

static bool has_page(const Zhurnal__V1__Conflict *conflict, const Zhurnal__V1__PageSummary *page)
{
    bool has = false;
    for (size_t i = 0; i < conflict->n_lessons && !has; i++) {
        has = conflict->lessons[i]->page == page;
    }
    return has;
}

static bool find_missing_bells(struct answer *a)
{
    Zhurnal__V1__Conflict *conflict = NULL;
    for (size_t i = 0; i < a->school->n_lessons; i++) {
        const struct whole_school_lesson *lesson = a->school->lessons[i];
        if (!lesson->time.lacks_own_bells || lesson->shown->cancelled) {
            continue;
        }
        conflict = conflict != NULL ? conflict : new_conflict(a, CONFLICT(NO_BELLS), lesson);
        if (conflict == NULL ||
            (!has_page(conflict, lesson->shown->page) &&
                !SOURCE_ADD(a->source, conflict, lessons, lesson->shown))) {
            return false;
        }
        conflict->to_day = lesson->shown->day;
    }
    return conflict == NULL || add(a, conflict);
}

/* ---- two lessons at once ---- */

struct pair {
    const struct whole_school_lesson *first, *second;
};

/* Returns a teacher who gives both lessons, or NULL. A teacher who is away gives neither. */
static Zhurnal__V1__PageTeacher *common_teacher(struct answer *a, struct pair pair)
{
    const Zhurnal__V1__PlannedLesson *first = pair.first->shown;
    for (size_t i = 0; i < first->n_holders; i++) {
        const uint64_t person = first->holders[i]->person;
        if (whole_school_is_holder(pair.second, person) &&
            !people_away(&a->source->facts, person, first->day, first->day)) {
            return first->holders[i];
        }
    }
    return NULL;
}

static bool share_room(struct pair pair)
{
    return pair.first->shown->remote == NULL && pair.second->shown->remote == NULL &&
        whole_school_share_room(pair.first, pair.second);
}

/* Whether pupils must attend. They may leave a club or the after-school group for a lesson. */
static bool binds_pupils(const struct whole_school_lesson *lesson)
{
    const Zhurnal__V1__SubjectKind kind = whole_school_kind_of(lesson);
    return kind != ZHURNAL__V1__SUBJECT_KIND__SUBJECT_KIND_CLUB &&
        kind != ZHURNAL__V1__SUBJECT_KIND__SUBJECT_KIND_AFTER_SCHOOL;
}

static bool share_class(const Zhurnal__V1__PageSummary *a, const Zhurnal__V1__PageSummary *b)
{
    bool share = false;
    for (size_t i = 0; i < a->n_class_ids && !share; i++) {
        share = numbers_have(b->class_ids, b->n_class_ids, a->class_ids[i]);
    }
    return share;
}

/* Finds whether a pupil has both lessons. Classes are compared first, to avoid reading pupils. */
static bool find_common_pupil(struct answer *a, struct pair pair, bool *is_found)
{
    const bool is_class_first = pair.first->page->summary->class_id != 0;
    const struct whole_school_page *few = (is_class_first ? pair.second : pair.first)->page;
    const struct whole_school_page *other = (is_class_first ? pair.first : pair.second)->page;
    const struct day_span day = {pair.first->shown->day, pair.first->shown->day};
    const bool may_share = share_class(few->summary, other->summary) && binds_pupils(pair.first) &&
        binds_pupils(pair.second);
    *is_found = may_share && few->summary->class_id != 0;
    bool ok = true;
    for (size_t i = 0; ok && may_share && !*is_found && i < few->pupils.count; i++) {
        const uint64_t pupil = few->pupils.at[i];
        struct page_list on_few = {0};
        struct page_list on_other = {0};
        if (other->summary->class_id != 0 ||
            numbers_have(other->pupils.at, other->pupils.count, pupil)) {
            ok = pages_add_enrolments(a->source, few->opened, pupil, day, &on_few) &&
                pages_add_enrolments(a->source, other->opened, pupil, day, &on_other);
            *is_found = on_few.n_at > 0 && on_other.n_at > 0;
        }
    }
    return ok;
}

/* The teacher may be NULL. */
static bool add_pair(struct answer *a, Zhurnal__V1__ConflictKind kind, struct pair pair,
    Zhurnal__V1__PageTeacher *teacher)
{
    Zhurnal__V1__Conflict *conflict = new_conflict(a, kind, pair.first);
    if (conflict == NULL) {
        return false;
    }
    conflict->teacher = teacher;
    return SOURCE_ADD(a->source, conflict, lessons, pair.second->shown) && add(a, conflict);
}

/* Lessons that are given together may share a teacher and a room, but not a pupil. */
static bool check_pair(struct answer *a, struct pair pair)
{
    if (!lesson_time_overlaps(pair.first->time, pair.second->time) ||
        pair.first->shown->cancelled || pair.second->shown->cancelled) {
        return true;
    }
    const bool are_joined = whole_school_are_joined(pair.first, pair.second);
    Zhurnal__V1__PageTeacher *teacher = are_joined ? NULL : common_teacher(a, pair);
    bool has_pupil;
    return find_common_pupil(a, pair, &has_pupil) &&
        (teacher == NULL || add_pair(a, CONFLICT(TEACHER_TWICE), pair, teacher)) &&
        (!has_pupil || add_pair(a, CONFLICT(PUPILS_TWICE), pair, NULL)) &&
        (are_joined || !share_room(pair) || add_pair(a, CONFLICT(ROOM_TWICE), pair, NULL));
}

static bool find_pairs(struct answer *a)
{
    struct whole_school_lesson *const *lessons = a->school->lessons;
    const size_t count = a->school->n_lessons;
    bool ok = true;
    for (size_t i = 0; ok && i < count && !a->reply->has_more_conflicts; i++) {
        const uint32_t day = lessons[i]->shown->day;
        for (size_t k = i + 1; ok && k < count && lessons[k]->shown->day == day; k++) {
            ok = check_pair(a, (struct pair){lessons[i], lessons[k]});
        }
    }
    return ok;
}

/* Conflicts of two lessons come last, because only they can be so many as to fill the answer. */
bool conflicts_answer(struct reading *reading, const struct whole_school *school,
    Zhurnal__V1__GetTimetableResponse *reply)
{
    struct answer a = {reading, &reading->source, school, reply};
    struct stale_changes stale = {.max = CONFLICTS_MAX + 1};
    bool ok = find_missing_bells(&a) && stale_changes_find(school, &stale);
    for (size_t i = 0; ok && i < stale.n_at; i++) {
        ok = add(&a, stale.at[i]);
    }
    return ok && find_pairs(&a);
}
