#include "journal/reads/stale_changes.h"

#include "journal/facts/days.h"
#include "journal/facts/people.h"
#include "journal/model/quote.h"
#include "journal/rules/closing.h"
#include "journal/rules/imports.h"
#include "proto/short_names.h"

#include <stdlib.h>

struct search {
    const struct whole_school *school;
    struct source *source;
    struct facts *facts;
    struct stale_changes *found;
};

struct changes {
    const struct fact **at;
    size_t n_at;
};

static bool has_room(const struct search *s)
{
    return s->found->n_at < s->found->max;
}

static Zhurnal__V1__Conflict *add_conflict(
    struct search *s, Zhurnal__V1__ConflictKind kind, struct day_span days)
{
    Zhurnal__V1__Conflict *conflict = source_new(s->source, &zhurnal__v1__conflict__descriptor);
    if (!SOURCE_ADD(s->source, s->found, at, conflict)) {
        return NULL;
    }
    conflict->kind = kind;
    conflict->from_day = days.from;
    conflict->to_day = days.to;
    return conflict;
}

static bool add_change(struct search *s, Zhurnal__V1__Conflict *conflict, const struct fact *fact)
{
    Zhurnal__V1__Fact *quote = quote_fact(s->source, fact, false);
    return SOURCE_ADD(s->source, conflict, changes, quote);
}

static int compare_order(const struct fact *a, const struct fact *b)
{
    return a->index != b->index ? (a->index > b->index ? 1 : -1)
                                : (a->event > b->event) - (a->event < b->event);
}

static bool is_for_one_lesson(const struct fact *set)
{
    return set->substitution.page != 0 && set->slot != 0 &&
        set->substitution.from_day == set->substitution.to_day;
}

/* ---- a teacher who is back ---- */

static struct day_span days_away(const struct fact *away)
{
    return (struct day_span){away->away.from_day, away->away.to_day};
}

/* Whether the fact is a StaffAway that is or was in force. */
static bool is_absence(const struct search *s, const struct fact *fact)
{
    return fact->kind == KIND(STAFF_AWAY) && facts_is_recorded(s->facts, fact);
}

static bool is_former_absence(const struct search *s, const struct fact *fact)
{
    return is_absence(s, fact) && !facts_in_force(s->facts, fact);
}

/* Returns the index of the entry that first made the substitution, before all its corrections. */
static uint64_t first_index(struct fact_list list, const struct fact *set)
{
    for (size_t i = list.count; i > 0; i--) {
        const struct fact *fact = &list.at[i - 1];
        if (fact->gone_index == set->index && fact->gone_event == set->event) {
            set = fact;
        }
    }
    return set->index;
}

/* Whether the substitution was made for a teacher's absence on some of these days, and that absence
 * was later corrected or voided. A substitution that began while the teacher was at school was not
 * made for an absence. */
static bool has_lost_absence(struct search *s, const struct fact *set, struct day_span days)
{
    const uint32_t first = set->substitution.from_day;
    const uint32_t last = set->substitution.to_day;
    days = day_span_common(days, (struct day_span){first, last != 0 ? last : READING_LAST_DAY});
    const struct fact_list list =
        facts_with_history(s->facts, ROW_PERSON, set->substitution.absent, 0);
    const uint64_t made = first_index(list, set);
    bool began_in_absence = false;
    bool has_lost = false;
    FOR_EACH_FACT_WITH_HISTORY (fact, list) {
        if (is_absence(s, fact)) {
            const struct day_span lost = day_span_common(days, days_away(fact));
            began_in_absence = began_in_absence || day_span_has(days_away(fact), first);
            has_lost = has_lost ||
                (is_former_absence(s, fact) && fact->gone_index > made && lost.from <= lost.to);
        }
    }
    return began_in_absence && has_lost;
}

/* Returns the days around `day` on which the teacher was to be away, but now is not. */
static struct day_span days_back(struct search *s, uint64_t person, uint32_t day)
{
    const struct fact_list list = facts_with_history(s->facts, ROW_PERSON, person, 0);
    struct day_span days = {day, day};
    for (struct day_span before = {0}; before.from != days.from || before.to != days.to;) {
        before = days;
        FOR_EACH_FACT_WITH_HISTORY (fact, list) {
            if (is_former_absence(s, fact) && fact->away.from_day <= fact_day_beside(days.to, 1) &&
                fact->away.to_day >= fact_day_beside(days.from, -1)) {
                days.from = fact->away.from_day < days.from ? fact->away.from_day : days.from;
                days.to = fact->away.to_day > days.to ? fact->away.to_day : days.to;
            }
        }
    }
    struct day_span present = {s->school->days.from, READING_LAST_DAY};
    FOR_EACH_FACT_IN (fact, s->facts, list, KIND(STAFF_AWAY)) {
        present = day_span_common(present,
            fact->away.to_day < day
                ? (struct day_span){fact_day_beside(fact->away.to_day, 1), READING_LAST_DAY}
                : (struct day_span){0, fact_day_beside(fact->away.from_day, -1)});
    }
    return day_span_common(days, present);
}

/* Adds the room change that was recorded with the substitution, as when groups are joined. */
static bool add_room_of(struct search *s, Zhurnal__V1__Conflict *conflict, const struct fact *set)
{
    const struct fact_list list =
        days_on(s->facts, set->substitution.page, set->substitution.from_day);
    bool ok = true;
    FOR_EACH_FACT_IN (fact, s->facts, list, KIND(LESSON_ROOM_SET)) {
        ok = ok &&
            (fact->index != set->index || fact->slot != set->slot || add_change(s, conflict, fact));
    }
    return ok;
}

static bool has_change(const struct whole_school_lesson *lesson, const struct fact *change)
{
    bool has = false;
    for (size_t i = 0; i < lesson->found->n_changes && !has; i++) {
        has = compare_order(lesson->found->changes[i], change) == 0;
    }
    return has;
}

static bool is_substituted(const struct whole_school_lesson *lesson, uint64_t person)
{
    bool is = false;
    for (size_t i = 0; i < lesson->found->n_changes && !is; i++) {
        const struct fact *fact = lesson->found->changes[i];
        is = fact->kind == KIND(SUBSTITUTION_SET) && fact->substitution.absent == person;
    }
    return is && !lesson->shown->cancelled;
}

/* Whether a substitute has recorded a lesson of that day under this substitution. */
static bool is_in_use(const struct search *s, const struct fact *set, uint32_t day)
{
    bool is = false;
    for (size_t i = 0; i < s->school->n_lessons && !is; i++) {
        const struct whole_school_lesson *lesson = s->school->lessons[i];
        is = lesson->shown->lesson != 0 && lesson->shown->day == day && has_change(lesson, set);
    }
    return is;
}

/* A substitution for one lesson is not stale if the substitute has recorded that lesson. */
static bool add_substitution(
    struct search *s, Zhurnal__V1__Conflict *conflict, const struct fact *set)
{
    if (!is_for_one_lesson(set)) {
        return add_change(s, conflict, set);
    }
    return is_in_use(s, set, set->substitution.from_day) ||
        (add_change(s, conflict, set) && add_room_of(s, conflict, set));
}

static bool add_teacher(struct search *s, uint64_t person, uint32_t day)
{
    for (size_t i = 0; i < s->found->n_at; i++) {
        if (s->found->at[i]->teacher->person == person && day <= s->found->at[i]->to_day) {
            return true;
        }
    }
    const struct day_span days = days_back(s, person, day);
    Zhurnal__V1__Conflict *conflict =
        add_conflict(s, ZHURNAL__V1__CONFLICT_KIND__CONFLICT_KIND_TEACHER_IS_BACK, days);
    if (conflict == NULL) {
        return false;
    }
    conflict->teacher = pages_new_teacher(s->source, person);
    bool ok = conflict->teacher != NULL;
    for (size_t i = 0; ok && i < s->school->n_lessons; i++) {
        const struct whole_school_lesson *lesson = s->school->lessons[i];
        if (day_span_has(days, lesson->shown->day) && is_substituted(lesson, person)) {
            ok = SOURCE_ADD(s->source, conflict, lessons, lesson->shown);
        }
    }
    FOR_EACH_FACT (set, s->facts, ROW_PERSON, person, KIND(SUBSTITUTION_SET)) {
        if (ok && set->substitution.absent == person && has_lost_absence(s, set, days)) {
            ok = add_substitution(s, conflict, set);
        }
    }
    return ok;
}

static bool find_teachers(struct search *s)
{
    bool ok = true;
    for (size_t i = 0; ok && i < s->school->n_lessons && has_room(s); i++) {
        const struct schedule_lesson *lesson = s->school->lessons[i]->found;
        const uint32_t day = lesson->day;
        for (size_t k = 0; ok && !lesson->is_cancelled && k < lesson->n_changes; k++) {
            const struct fact *set = lesson->changes[k];
            if (set->kind == KIND(SUBSTITUTION_SET) &&
                !people_away(s->facts, set->substitution.absent, day, day) &&
                has_lost_absence(s, set, (struct day_span){day, day}) && !is_in_use(s, set, day)) {
                ok = add_teacher(s, set->substitution.absent, day);
            }
        }
    }
    return ok;
}

/* ---- a lesson that is gone ---- */

static bool leaves_bell(const struct fact *fact)
{
    return fact->kind == KIND(LESSON_CANCELLED) || fact->kind == KIND(LESSON_MOVED);
}

static bool add_once(struct search *s, struct changes *list, const struct fact *fact)
{
    for (size_t i = 0; i < list->n_at; i++) {
        if (compare_order(list->at[i], fact) == 0) {
            return true;
        }
    }
    return SOURCE_ADD(s->source, list, at, fact);
}

static bool add_later_at(
    struct search *s, struct changes *list, const struct fact *change, uint32_t day, uint32_t slot)
{
    bool ok = true;
    FOR_EACH_FACT_IN (fact, s->facts, days_on(s->facts, change->change.page, day),
        KIND(LESSON_CANCELLED), KIND(LESSON_MOVED)) {
        const bool is_at_bell = (fact->day == day && fact->slot == slot) ||
            (fact->change.to_day == day && fact->change.to_slot == slot);
        ok = ok && (!is_at_bell || compare_order(fact, change) <= 0 || add_once(s, list, fact));
    }
    return ok;
}

static int newest_first(const void *left, const void *right)
{
    return compare_order(*(const struct fact *const *)right, *(const struct fact *const *)left);
}

/* Adds `first`. For a move or cancellation it also adds the later ones in the same timetable slots,
 * newest first, because those must be voided before it. */
static bool add_with_later(
    struct search *s, Zhurnal__V1__Conflict *conflict, const struct fact *first)
{
    struct changes list = {0};
    bool ok = add_once(s, &list, first);
    for (size_t i = 0; ok && leaves_bell(first) && i < list.n_at; i++) {
        const struct fact *fact = list.at[i];
        ok = add_later_at(s, &list, fact, fact->day, fact->slot) &&
            (fact->kind != KIND(LESSON_MOVED) ||
                add_later_at(s, &list, fact, fact->change.to_day, fact->change.to_slot));
    }
    if (ok) {
        qsort(list.at, list.n_at, sizeof *list.at, newest_first);
    }
    for (size_t i = 0; ok && i < list.n_at; i++) {
        ok = add_change(s, conflict, list.at[i]);
    }
    return ok;
}

/* All changes of one lesson are one conflict. NULL: no memory. */
static Zhurnal__V1__Conflict *conflict_at(
    struct search *s, const struct whole_school_page *page, uint32_t day, uint32_t slot)
{
    for (size_t i = 0; i < s->found->n_at; i++) {
        const Zhurnal__V1__PlannedLesson *known = s->found->at[i]->lessons[0];
        if (s->found->at[i]->teacher == NULL && known->page == page->summary && known->day == day &&
            known->slot == slot) {
            return s->found->at[i];
        }
    }
    Zhurnal__V1__Conflict *conflict = add_conflict(
        s, ZHURNAL__V1__CONFLICT_KIND__CONFLICT_KIND_LESSON_IS_GONE, (struct day_span){day, day});
    Zhurnal__V1__PlannedLesson *lesson =
        source_new(s->source, &zhurnal__v1__planned_lesson__descriptor);
    if (conflict == NULL || !SOURCE_ADD(s->source, conflict, lessons, lesson)) {
        return NULL;
    }
    lesson->day = day;
    lesson->slot = slot;
    lesson->page = page->summary;
    return conflict;
}

/* Whether the lesson of `change` is gone (NULL counts). A cancelled or moved one still exists. */
static bool is_gone(const struct schedule_lesson *lesson, const struct fact *change)
{
    if (lesson == NULL || lesson->held != 0 || lesson->hour != NULL) {
        return lesson == NULL;
    }
    /* The timetable has no lesson at this time, so one exists only if it was moved here. */
    return leaves_bell(change) ? compare_order(lesson->changes[0], change) == 0
                               : !lesson->is_planned;
}

static bool check_change(
    struct search *s, const struct whole_school_page *page, const struct fact *change, uint32_t day)
{
    struct schedule schedule = {
        .source = s->source, .bells = s->school->bells, .opened = page->opened};
    struct schedule_lesson *lesson;
    if (!has_room(s) || day < imports_kept_from(s->facts) || closing_is_before(s->facts, day)) {
        return true;
    }
    if (!schedule_read_slot(&schedule, day, change->slot, &lesson)) {
        return false;
    }
    if (!is_gone(lesson, change)) {
        return true;
    }
    Zhurnal__V1__Conflict *conflict = conflict_at(s, page, day, change->slot);
    if (conflict != NULL && change->kind == KIND(LESSON_MOVED)) {
        const uint32_t to_day = change->change.to_day;
        conflict->lessons[0]->moved_to_day = to_day;
        conflict->lessons[0]->moved_to_slot = change->change.to_slot;
        conflict->from_day = to_day < day ? to_day : day;
        conflict->to_day = to_day > day ? to_day : day;
    }
    return conflict != NULL && add_with_later(s, conflict, change);
}

static bool check_page(struct search *s, const struct whole_school_page *page)
{
    const struct day_span asked = s->school->days;
    struct days days;
    struct fact_list list;
    uint32_t day;
    bool ok = true;
    days_open(&days, s->facts, page->opened->page.page, asked.from, asked.to);
    while (ok && days_next(&days, &day, &list)) {
        FOR_EACH_FACT_IN (fact, s->facts, list, KIND(LESSON_CANCELLED), KIND(LESSON_MOVED),
            KIND(LESSON_ROOM_SET)) {
            /* A move is stored under both its days. */
            if (ok && (fact->day == day || !day_span_has(asked, fact->day))) {
                ok = check_change(s, page, fact, fact->day);
            }
        }
    }
    days_close(&days);
    return ok;
}

/* Checks the substitutions of the page's teachers, and then those of their substitutes. */
static bool check_substitutions(struct search *s, const struct whole_school_page *page)
{
    struct page_teachers absent = {0};
    bool ok = true;
    for (size_t i = 0; ok && i < page->summary->n_teachers; i++) {
        ok = SOURCE_ADD(s->source, &absent, at, page->summary->teachers[i]);
    }
    for (size_t i = 0; ok && i < absent.n_at; i++) {
        const uint64_t person = absent.at[i]->person;
        FOR_EACH_FACT (set, s->facts, ROW_PERSON, person, KIND(SUBSTITUTION_SET)) {
            const uint64_t of_page = set->substitution.page;
            const uint32_t day = set->substitution.from_day;
            if (!ok || set->substitution.absent != person || day > s->school->days.to ||
                (set->substitution.to_day != 0 &&
                    set->substitution.to_day < s->school->days.from) ||
                (of_page != 0 && of_page != page->opened->page.page)) {
                continue;
            }
            ok = pages_add_teacher(s->source, set->substitution.substitute, &absent) &&
                (!is_for_one_lesson(set) || check_change(s, page, set, day));
        }
    }
    return ok;
}

bool stale_changes_find(const struct whole_school *school, struct stale_changes *found)
{
    struct search s = {school, school->source, &school->source->facts, found};
    bool ok = find_teachers(&s);
    for (size_t i = 0; ok && i < school->n_pages; i++) {
        ok = check_page(&s, school->pages[i]) && check_substitutions(&s, school->pages[i]);
    }
    return ok;
}
