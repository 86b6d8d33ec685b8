/* GetTimetable: planned lessons of some days, what changed them, and what was held. */
#include "node/journal/entry/kind.h"
#include "node/journal/facts/days.h"
#include "node/journal/facts/people.h"
#include "node/journal/reads/calls.h"
#include "node/journal/reads/shared/away.h"
#include "node/journal/reads/shared/bells.h"
#include "node/journal/reads/shared/pages.h"
#include "node/journal/reads/shared/plan.h"
#include "node/journal/reads/shared/quote.h"
#include "node/journal/rules/deadlines.h"
#include "node/journal/rules/event_table.h"
#include "node/journal/rules/rights.h"
#include "proto/base/civil_day.h"

#include <inttypes.h>
#include <stdlib.h>

/* Whose timetable is asked for, by the generated names. */
#define OF(name) ZHURNAL__V1__GET_TIMETABLE_REQUEST__OF_##name

enum { DAYS_MAX = 62 };

/* A page whose lessons are shown. */
struct planned_page {
    const struct fact *opened;
    const struct fact
        *shown; /* Where the lesson is written: a substitute may hold another subject. */
    struct day_span days;
    const struct fact *substitution; /* Only the lessons that it gives to somebody; NULL: all. */
    Zhurnal__V1__PageSummary *summary;
    struct plan plan;
};

struct timetable {
    struct reading *reading;
    struct source *source;
    struct day_span days;
    uint64_t teacher; /* Whose it is; 0: a class's or a pupil's. */
    struct planned_page **pages;
    size_t n_pages;
    struct bells bells;
    Zhurnal__V1__GetTimetableResponse *reply;
};

/* ---- whose pages ---- */

/* substitution may be NULL. */
static bool add_page(struct timetable *t, const struct fact *opened, struct day_span days,
    const struct fact *substitution)
{
    struct planned_page *page = arena_alloc(t->source->arena, sizeof *page);
    const struct fact *held =
        substitution != NULL ? pages_find(t->source, substitution->substitution.held_page) : NULL;
    if (page == NULL) {
        return false;
    }
    *page = (struct planned_page){.opened = opened,
        .shown = held != NULL ? held : opened,
        .days = days,
        .substitution = substitution};
    page->summary = pages_summary(t->source, page->shown, days);
    plan_open(&page->plan, t->source, opened);
    return page->summary != NULL && SOURCE_ADD(t->source, t, pages, page);
}

static bool add_pages(
    struct timetable *t, const struct page_list *list, const struct fact *substitution)
{
    bool ok = true;
    for (size_t i = 0; ok && i < list->n_at; i++) {
        ok = add_page(t, list->at[i]->opened, list->at[i]->days, substitution);
    }
    return ok;
}

static bool add_substitution(struct timetable *t, const struct fact *fact)
{
    const struct day_span days = day_span_common(t->days,
        (struct day_span){fact->substitution.from_day,
            fact->substitution.to_day != 0 ? fact->substitution.to_day : READING_LAST_DAY});
    struct page_list list = {0};
    if (days.from > days.to) {
        return true;
    }
    if (fact->substitution.page != 0) {
        const struct fact *opened = pages_find(t->source, fact->substitution.page);
        return opened == NULL || add_page(t, opened, days, fact);
    }
    return pages_of_teacher(t->source, fact->substitution.absent, days, &list) &&
        add_pages(t, &list, fact);
}

/* The teacher's own pages, and those on which he substitutes. */
static bool add_teacher(struct timetable *t, uint64_t teacher)
{
    struct page_list own = {0};
    const struct fact_list person = facts_of(&t->source->facts, ROW_PERSON, teacher, 0);
    t->teacher = teacher;
    bool ok = pages_of_teacher(t->source, teacher, t->days, &own) && add_pages(t, &own, NULL);
    for (size_t i = 0; ok && i < person.count; i++) {
        const struct fact *fact = &person.at[i];
        ok = fact->kind != KIND(SUBSTITUTION_SET) || !source_holds(t->source, fact) ||
            fact->substitution.substitute != teacher || add_substitution(t, fact);
    }
    return ok;
}

/* Of the school years that the days are in. */
static bool add_school(struct timetable *t)
{
    struct facts_walk walk;
    struct fact_row row;
    struct fact_list list;
    bool ok = true;
    facts_walk_open(&walk, &t->source->facts, ROW_PAGE, 0, 0);
    while (ok && facts_walk_next(&walk, &row, &list)) {
        const struct fact *opened = source_find(t->source, list, KIND(PAGE_OPENED));
        ok = opened == NULL || !pages_is_of_days(t->source, opened, t->days) ||
            add_page(t, opened, t->days, NULL);
    }
    facts_walk_close(&walk);
    return ok;
}

static bool find_pages(struct timetable *t, const Zhurnal__V1__GetTimetableRequest *asked)
{
    struct page_list list = {0};
    switch ((int)asked->of_case) {
    case OF(CLASS_ID):
        return pages_of_class(t->source, asked->class_id, t->days, &list) &&
            add_pages(t, &list, NULL);
    case OF(PUPIL):
        return pages_of_pupil(t->source, asked->pupil, t->days, &list) && add_pages(t, &list, NULL);
    case OF(TEACHER):
        return add_teacher(t, asked->teacher);
    case OF(AWAY):
        return add_school(t);
    default:
        return add_teacher(t, t->reading->access.person);
    }
}

/* ---- lessons of one page and day ---- */

struct day {
    struct timetable *t;
    struct planned_page *page;
    uint32_t day;
    size_t first; /* Of the day's lessons in the reply. */
    struct fact_list facts;
};

static Zhurnal__V1__PlannedLesson *find_slot(const struct day *d, uint32_t slot)
{
    for (size_t i = d->first; i < d->t->reply->n_lessons; i++) {
        if (d->t->reply->lessons[i]->slot == slot) {
            return d->t->reply->lessons[i];
        }
    }
    return NULL;
}

/* The lesson at this bell, which is new where none is there yet. NULL: no memory. */
static Zhurnal__V1__PlannedLesson *put_slot(struct day *d, uint32_t slot)
{
    Zhurnal__V1__PlannedLesson *lesson = find_slot(d, slot);
    if (lesson != NULL) {
        return lesson;
    }
    lesson = source_new(d->t->source, &zhurnal__v1__planned_lesson__descriptor);
    if (!SOURCE_ADD(d->t->source, d->t->reply, lessons, lesson)) {
        return NULL;
    }
    lesson->day = d->day;
    lesson->slot = slot;
    lesson->page = d->page->summary;
    bells_find(&d->t->bells, d->page->opened, d->day, lesson);
    return lesson;
}

static bool add_change(struct day *d, Zhurnal__V1__PlannedLesson *lesson, const struct fact *change)
{
    Zhurnal__V1__EventRef *ref = lesson != NULL ? source_ref(d->t->source, change) : NULL;
    return lesson != NULL && SOURCE_ADD(d->t->source, lesson, changes, ref);
}

static bool add_planned(struct day *d)
{
    const struct fact *set = source_latest(d->t->source,
        facts_of(&d->t->source->facts, ROW_PAGE, d->page->opened->page.page, 0),
        KIND(TIMETABLE_SET), d->day);
    struct bells_day day = bells_day(&d->t->bells, d->page->opened, d->day);
    if (set == NULL || day.weekday == 0) {
        return true;
    }
    const Zhurnal__V1__Event *event = source_event(d->t->source, set);
    bool ok = true;
    for (size_t i = 0;
         ok && event->kind_case == KIND(TIMETABLE_SET) && i < event->timetable_set->n_hours; i++) {
        const Zhurnal__V1__TimetableHour *hour = event->timetable_set->hours[i];
        if (hour->weekday == day.weekday && (hour->week == 0 || hour->week == day.week)) {
            Zhurnal__V1__PlannedLesson *lesson = put_slot(d, hour->slot);
            ok = lesson != NULL;
            if (ok) {
                lesson->room = hour->room;
            }
        }
    }
    return ok;
}

static bool apply_change(struct day *d, const struct fact *fact)
{
    Zhurnal__V1__PlannedLesson *lesson;
    switch (fact->kind) {
    case KIND(LESSON_HELD):
        lesson = put_slot(d, fact->slot);
        if (lesson != NULL) {
            lesson->lesson = fact->lesson.lesson;
        }
        return lesson != NULL;
    case KIND(LESSON_CANCELLED):
    case KIND(LESSON_MOVED):
        if (fact->day == d->day) {
            lesson = put_slot(d, fact->slot);
            if (!add_change(d, lesson, fact)) {
                return false;
            }
            lesson->cancelled = true;
        }
        if (fact->kind == KIND(LESSON_MOVED) && fact->change.to_day == d->day) {
            lesson = put_slot(d, fact->change.to_slot);
            if (!add_change(d, lesson, fact)) {
                return false;
            }
            lesson->cancelled = false; /* Another one may have left this bell. */
        }
        return true;
    default:
        return true;
    }
}

/* ---- who holds them, and until when they are to be recorded ---- */

struct holder {
    uint64_t person;
    const struct fact *page;         /* On which he writes. */
    const struct fact *substitution; /* NULL: he is the page's own teacher. */
    bool is_away;
};

static bool is_same_event(const struct fact *a, const struct fact *b)
{
    return a->index == b->index && a->event == b->event;
}

static bool is_for_lesson(
    const struct day *d, const struct fact *fact, uint32_t slot, const struct holder *absent)
{
    uint64_t page = fact->substitution.page;
    return fact->kind == KIND(SUBSTITUTION_SET) && source_holds(d->t->source, fact) &&
        fact->substitution.absent == absent->person && fact->substitution.from_day <= d->day &&
        (fact->substitution.to_day == 0 || fact->substitution.to_day >= d->day) &&
        (page == d->page->opened->page.page || (page == 0 && absent->substitution == NULL)) &&
        (fact->slot == 0 || fact->slot == slot);
}

/* The newest substitution for this person. What was said before he was called himself does not
 * count, so a chain of them ends. */
static const struct fact *find_substitution(
    const struct day *d, uint32_t slot, const struct holder *absent)
{
    const struct fact_list list = facts_of(&d->t->source->facts, ROW_PERSON, absent->person, 0);
    const struct fact *found = NULL;
    for (size_t i = 0; i < list.count; i++) {
        if (absent->substitution != NULL && is_same_event(&list.at[i], absent->substitution)) {
            found = NULL;
        } else if (is_for_lesson(d, &list.at[i], slot, absent)) {
            found = &list.at[i];
        }
    }
    return found;
}

static uint64_t lesson_held_on(struct source *source, uint64_t page, uint32_t day, uint32_t slot)
{
    const struct fact_list list = days_on(&source->facts, page, day);
    for (size_t i = 0; i < list.count; i++) {
        if (list.at[i].kind == KIND(LESSON_HELD) && source_holds(source, &list.at[i]) &&
            list.at[i].slot == slot) {
            return list.at[i].lesson.lesson;
        }
    }
    return 0;
}

/* From the page's teacher to his substitute, and to the substitute's own. */
static bool follow_substitutions(
    struct day *d, Zhurnal__V1__PlannedLesson *lesson, struct holder *holder)
{
    uint64_t teacher = holder->person;
    const struct fact *next = find_substitution(d, lesson->slot, holder);
    bool ok = true;
    while (ok && next != NULL) {
        *holder = (struct holder){
            .person = next->substitution.substitute, .page = d->page->opened, .substitution = next};
        ok = add_change(d, lesson, next);
        next = find_substitution(d, lesson->slot, holder);
    }
    if (holder->person == teacher) { /* Nobody was sent, or he has come back. */
        holder->substitution = NULL;
        return ok;
    }
    lesson->substitute = holder->person;
    const struct fact *held =
        pages_find(d->t->source, holder->substitution->substitution.held_page);
    if (held != NULL) {
        holder->page = held;
        lesson->lesson = lesson->lesson != 0
            ? lesson->lesson
            : lesson_held_on(d->t->source, held->page.page, d->day, lesson->slot);
    }
    return ok;
}

static bool is_away(const struct day *d, uint64_t person)
{
    return people_away(&d->t->source->facts, person, d->day, d->day);
}

/* Who is to record the lesson: of two teachers of the page the one who is substituted, or who asks.
 * One of them who is away is not missed. */
static bool find_holder(struct day *d, Zhurnal__V1__PlannedLesson *lesson, struct holder *holder)
{
    const struct day_span day = {d->day, d->day};
    struct page_teachers teachers = {0};
    bool ok = pages_teachers(d->t->source, d->page->opened, day, &teachers);
    *holder = (struct holder){.page = d->page->opened};
    for (size_t i = 0; ok && i < teachers.n_at && holder->substitution == NULL; i++) {
        struct holder one = {.person = teachers.at[i]->person, .page = d->page->opened};
        ok = follow_substitutions(d, lesson, &one);
        one.is_away = is_away(d, one.person);
        if (i == 0 || one.substitution != NULL || holder->is_away ||
            (one.person == d->t->teacher && !one.is_away)) {
            *holder = one;
        }
    }
    return ok;
}

/* When the holder could write first, as the rules see it. */
static int64_t possible_since_ms(const struct day *d, uint32_t slot, const struct holder *holder)
{
    struct judgement j = {.facts = d->t->reading->access.facts};
    uint64_t page = holder->page->page.page;
    const struct fact *right = holder->substitution != NULL
        ? people_substitution(j.facts, holder->person, page, d->day, (uint8_t)slot)
        : people_teaching(j.facts, holder->person, page, d->day);
    int64_t page_ms = rights_since_ms(&j, holder->page, d->day);
    int64_t right_ms = right != NULL ? rights_since_ms(&j, right, d->day) : 0;
    return right_ms > page_ms ? right_ms : page_ms;
}

/* The lesson itself, and then its roll call. */
static void put_limit(
    struct day *d, Zhurnal__V1__PlannedLesson *lesson, const struct holder *holder)
{
    uint32_t missing = KIND(LESSON_HELD);
    if (lesson->lesson != 0) {
        const struct fact_list facts =
            facts_of(&d->t->source->facts, ROW_LESSON, lesson->lesson, 0);
        missing = source_find(d->t->source, facts, KIND(ATTENDANCE_TAKEN)) == NULL
            ? KIND(ATTENDANCE_TAKEN)
            : 0;
    }
    if (missing == 0 || lesson->cancelled) {
        return;
    }
    const struct deadline_question question = {
        .limit = (enum event_limit)event_table_find(missing)->limit,
        .day = d->day,
        .page = holder->page->page.page,
        .author = holder->person,
        .recorded_at_ms = d->t->source->reader->now_ms,
        .possible_since_ms = possible_since_ms(d, lesson->slot, holder)};
    struct event_verdict verdict = {0};
    deadlines_judge(d->t->reading->access.facts, &question, &verdict);
    lesson->due_at_ms = verdict.due_at_ms;
}

static int compare(uint64_t a, uint64_t b)
{
    return (a > b) - (a < b);
}

static int by_slot(const void *left, const void *right)
{
    const Zhurnal__V1__PlannedLesson *a = *(Zhurnal__V1__PlannedLesson *const *)left;
    const Zhurnal__V1__PlannedLesson *b = *(Zhurnal__V1__PlannedLesson *const *)right;
    int order = compare(a->day, b->day);
    order = order != 0 ? order : compare(a->slot, b->slot);
    order = order != 0 ? order : compare(a->page->page, b->page->page);
    return order != 0 ? order : compare(b->substitute, a->substitute);
}

/* A substitute with a subject of his own writes on a page that may be his anyway: he sees the
 * lesson once. */
static void sort_lessons(Zhurnal__V1__GetTimetableResponse *reply)
{
    size_t count = 0;
    if (reply->n_lessons > 1) {
        qsort(reply->lessons, reply->n_lessons, sizeof *reply->lessons, by_slot);
    }
    for (size_t i = 0; i < reply->n_lessons; i++) {
        const Zhurnal__V1__PlannedLesson *lesson = reply->lessons[i];
        const Zhurnal__V1__PlannedLesson *before = count > 0 ? reply->lessons[count - 1] : NULL;
        if (before == NULL || before->day != lesson->day || before->slot != lesson->slot ||
            before->page->page != lesson->page->page) {
            reply->lessons[count++] = reply->lessons[i];
        }
    }
    reply->n_lessons = count;
}

/* Whether the page is there for this lesson. */
static bool is_shown(const struct planned_page *page, const struct holder *holder)
{
    return page->substitution == NULL ||
        (holder->substitution != NULL && is_same_event(page->substitution, holder->substitution));
}

static bool read_day(struct timetable *t, struct planned_page *page, uint32_t day)
{
    struct day d = {.t = t,
        .page = page,
        .day = day,
        .first = t->reply->n_lessons,
        .facts = days_on(&t->source->facts, page->opened->page.page, day)};
    bool ok = add_planned(&d);
    for (size_t i = 0; ok && i < d.facts.count; i++) {
        ok = !source_holds(t->source, &d.facts.at[i]) || apply_change(&d, &d.facts.at[i]);
    }
    size_t count = t->reply->n_lessons - d.first;
    if (count > 1) {
        qsort(t->reply->lessons + d.first, count, sizeof *t->reply->lessons, by_slot);
    }
    t->reply->n_lessons = d.first;
    for (size_t i = d.first; ok && i < d.first + count; i++) {
        Zhurnal__V1__PlannedLesson *lesson = t->reply->lessons[i];
        struct holder holder;
        ok = find_holder(&d, lesson, &holder);
        if (!ok || !is_shown(page, &holder)) {
            continue;
        }
        t->reply->lessons[t->reply->n_lessons++] = lesson;
        put_limit(&d, lesson, &holder);
        if (holder.is_away && lesson->lesson == 0 && !lesson->cancelled &&
            read_rights_to_private(&t->reading->access, holder.person)) {
            lesson->absent = holder.person;
        }
        if (lesson->lesson == 0 && !lesson->cancelled) {
            plan_next(&page->plan, &lesson->plan_number, &lesson->plan_topic);
        }
    }
    return ok;
}

static bool read_page(struct timetable *t, struct planned_page *page)
{
    int64_t last = civil_day_number(page->days.to);
    bool ok = true;
    for (int64_t day = civil_day_number(page->days.from); ok && day <= last; day++) {
        ok = read_day(t, page, civil_day_of_number(day));
    }
    return ok;
}

/* ---- the hours that the timetable consists of ---- */

static bool add_hours(struct timetable *t, const struct planned_page *page)
{
    const struct fact *set =
        source_latest(t->source, facts_of(&t->source->facts, ROW_PAGE, page->opened->page.page, 0),
            KIND(TIMETABLE_SET), t->days.to);
    return set == NULL || SOURCE_ADD(t->source, t->reply, hours, quote_fact(t->source, set, false));
}

/* ---- those who are away ---- */

static bool answer_away(struct timetable *t)
{
    struct away_pages pages = {0};
    bool ok = true;
    for (size_t i = 0; ok && i < t->n_pages; i++) {
        ok = SOURCE_ADD(t->source, &pages, at, t->pages[i]->summary);
    }
    return ok && away_answer(t->source, &pages, t->days.from, t->reply);
}

/* ---- the call ---- */

/* A timetable has no marks in it: the staff may read each other's. Who is away is for the office.
 */
static bool may_read(
    const struct read_rights *access, const Zhurnal__V1__GetTimetableRequest *request)
{
    if (request->of_case == OF(AWAY)) {
        return read_rights_to_all(access, READ_RIGHTS_ROSTER);
    }
    if (read_rights_to_all(access, READ_RIGHTS_STAFF)) {
        return true;
    }
    switch ((int)request->of_case) {
    case OF(PUPIL):
        return read_rights_to_person(access, READ_RIGHTS_ROSTER, request->pupil);
    case OF(CLASS_ID):
    case OF(TEACHER):
        return false;
    default:
        return access->person != 0;
    }
}

int reads_get_timetable(struct reading *reading, const void *request, void *reply)
{
    const Zhurnal__V1__GetTimetableRequest *asked = request;
    struct timetable t = {.reading = reading,
        .source = &reading->source,
        .days = {asked->from_day, asked->to_day},
        .reply = reply};
    if (!may_read(&reading->access, asked)) {
        return reading_refuse(reading);
    }
    if (!civil_day_exists(asked->from_day) || !civil_day_exists(asked->to_day) ||
        asked->from_day > asked->to_day ||
        civil_day_number(asked->to_day) - civil_day_number(asked->from_day) >= DAYS_MAX) {
        return error_set(reading->err, STATUS_INVALID,
            "from_day %" PRIu32 ", to_day %" PRIu32
            ": name both, as 20261123, and at most %d days at once",
            asked->from_day, asked->to_day, (int)DAYS_MAX);
    }
    bool ok = bells_open(&t.bells, t.source) && find_pages(&t, asked);
    for (size_t i = 0; ok && i < t.n_pages; i++) {
        ok = read_page(&t, t.pages[i]) &&
            (asked->of_case != OF(CLASS_ID) || add_hours(&t, t.pages[i]));
    }
    sort_lessons(t.reply);
    ok = ok && (asked->of_case != OF(AWAY) || answer_away(&t));
    return ok ? STATUS_OK : reading_no_memory(reading);
}
