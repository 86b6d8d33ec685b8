/* GetTimetable: planned lessons of some days, what changed them, and what was held. */
#include "base/civil_day.h"
#include "base/numbers.h"
#include "journal/facts/days.h"
#include "journal/facts/people.h"
#include "journal/model/away.h"
#include "journal/model/bells.h"
#include "journal/model/lesson_gaps.h"
#include "journal/model/pages.h"
#include "journal/model/plan.h"
#include "journal/model/planned_works.h"
#include "journal/model/quote.h"
#include "journal/model/schedule.h"
#include "journal/model/whole_school.h"
#include "journal/reads/calls.h"
#include "journal/reads/conflicts.h"
#include "journal/reads/day_notifications.h"
#include "journal/reads/works_to_hand_in.h"
#include "journal/rules/imports.h"
#include "proto/short_names.h"

#include <inttypes.h>
#include <stdlib.h>

#define OF(name) ZHURNAL__V1__GET_TIMETABLE_REQUEST__OF_##name

enum { DAYS_MAX = 62, SCHOOL_DAYS_MAX = 7, CONFLICT_DAYS_MAX = 14 };

struct planned_page {
    const struct fact *opened;
    const struct fact
        *shown; /* Where the lesson is recorded: `opened`, or the page of a substitute's subject. */
    struct day_span days;
    const struct fact *substitution; /* If not NULL, only its lessons are shown. */
    struct whole_school_page listed; /* The page's item in `school`, with the summary of `shown`. */
    struct plan plan;
    struct schedule schedule;
};

struct timetable {
    struct reading *reading;
    struct source *source;
    struct day_span days;
    uint64_t teacher; /* The teacher whose timetable it is, or 0. */
    bool with_gaps;
    bool is_whole_school;       /* If set, topics are omitted: they need all lessons of the year. */
    struct planned_works works; /* The works of the page that is being read. */
    struct planned_page **pages;
    size_t n_pages;
    struct bells bells;
    struct whole_school school; /* Collects the lessons, even if not of the whole school. */
    Zhurnal__V1__GetTimetableResponse *reply;
};

/* ---- whose pages ---- */

/* Adds a page to the timetable. If substitution is not NULL, only its lessons are shown. */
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
        .substitution = substitution,
        .schedule = {.source = t->source, .bells = &t->bells, .opened = opened}};
    page->listed.opened = opened;
    page->listed.summary = pages_summary(t->source, page->shown, days);
    if (!t->is_whole_school) {
        plan_open(&page->plan, t->source, opened);
    }
    return page->listed.summary != NULL && SOURCE_ADD(t->source, t, pages, page) &&
        SOURCE_ADD(t->source, &t->school, pages, &page->listed);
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

/* Adds the teacher's own pages, and those on which he substitutes. */
static bool add_teacher(struct timetable *t, uint64_t teacher)
{
    struct page_list own = {0};
    t->teacher = teacher;
    bool ok = pages_of_teacher(t->source, teacher, t->days, &own) && add_pages(t, &own, NULL);
    FOR_EACH_FACT (fact, &t->source->facts, ROW_PERSON, teacher, KIND(SUBSTITUTION_SET)) {
        ok = ok && (fact->substitution.substitute != teacher || add_substitution(t, fact));
    }
    return ok;
}

static bool add_school(struct timetable *t)
{
    struct facts_walk walk;
    struct fact_row row;
    struct fact_list list;
    bool ok = true;
    facts_walk_open(&walk, &t->source->facts, ROW_PAGE, 0, 0);
    while (ok && facts_walk_next(&walk, &row, &list)) {
        const struct fact *opened = facts_newest_in(&t->source->facts, list, KIND(PAGE_OPENED));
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
    case OF(CONFLICTS):
    case OF(WHOLE_SCHOOL):
        return add_school(t);
    default:
        return add_teacher(t, read_rights_own_teacher(&t->reading->access));
    }
}

/* ---- one lesson ---- */

struct holder {
    struct schedule_holder who;
    bool is_away;
};

static uint64_t lesson_held_on(struct source *source, uint64_t page, uint32_t day, uint32_t slot)
{
    FOR_EACH_FACT_IN (fact, &source->facts, days_on(&source->facts, page, day), KIND(LESSON_HELD)) {
        if (fact->slot == slot) {
            return fact->lesson.lesson;
        }
    }
    return 0;
}

/* Returns the recorded lesson's id, even if a substitute used another page. 0: not recorded. */
static uint64_t recorded_lesson(struct timetable *t, const struct planned_page *page,
    const struct schedule_lesson *lesson, const struct schedule_holder *who)
{
    return lesson->held == 0 && !lesson->is_cancelled && who->page != page->opened
        ? lesson_held_on(t->source, who->page->page.page, lesson->day, lesson->slot)
        : lesson->held;
}

/* Whether this page was added to the timetable in order to show this lesson. */
static bool is_shown(const struct planned_page *page, const struct fact *substitution)
{
    return page->substitution == NULL ||
        (substitution != NULL && substitution->index == page->substitution->index &&
            substitution->event == page->substitution->event);
}

/* Chooses who must record the lesson: of two teachers of the page, the one who is substituted, or
 * the one who asks. A teacher who is away is passed over if the other is present. */
static struct holder choose_holder(struct timetable *t, const struct planned_page *page,
    struct schedule_lesson *lesson, const struct schedule_holders *holders)
{
    struct holder chosen = {.who.page = page->opened};
    for (size_t i = 0; i < holders->n_at; i++) {
        const struct schedule_holder *who = holders->at[i];
        if (chosen.who.substitution != NULL && is_shown(page, chosen.who.substitution)) {
            /* End the changes at his substitution: clients void the last one to remove him. */
            lesson->n_changes = chosen.who.n_changes;
            break;
        }
        const bool is_away = people_away(&t->source->facts, who->person, lesson->day, lesson->day);
        if (i == 0 || who->substitution != NULL || chosen.is_away ||
            (who->person == t->teacher && !is_away)) {
            chosen = (struct holder){*who, is_away};
        }
    }
    return chosen;
}

/* Sets the time limits of the lesson itself, and then of its roll call. */
static void put_limit(
    struct timetable *t, Zhurnal__V1__PlannedLesson *lesson, const struct schedule_holder *holder)
{
    struct schedule_duty duty = {.kind = KIND(LESSON_HELD),
        .day = lesson->day,
        .slot = lesson->slot,
        .person = holder->person,
        .page = holder->page,
        .is_substitute = holder->substitution != NULL};
    if (lesson->lesson != 0) {
        const struct fact_list facts =
            facts_with_history(&t->source->facts, ROW_LESSON, lesson->lesson, 0);
        duty.kind = facts_newest_in(&t->source->facts, facts, KIND(ATTENDANCE_TAKEN)) == NULL
            ? KIND(ATTENDANCE_TAKEN)
            : 0;
    }
    if (duty.kind != 0 && !lesson->cancelled &&
        lesson->day >= imports_kept_from(&t->source->facts)) {
        lesson->due_at_ms = schedule_due_at_ms(&t->source->facts, &duty, t->source->reader->now_ms);
    }
}

/* A pupil's own page is named after him. So it is omitted for a family, and for anybody who asks
 * about one pupil or class, because the access log then names only that pupil or class. */
static bool put_page(struct timetable *t, const struct fact *opened, uint32_t day,
    Zhurnal__V1__PageSummary **summary)
{
    const bool names_pupils = (t->teacher != 0 || t->is_whole_school) &&
        read_rights_to_all(&t->reading->access, READ_RIGHTS_STAFF);
    if (opened->page.owner_kind == ZHURNAL__V1__PAGE_OPENED__OWNER_PUPIL && !names_pupils) {
        return true;
    }
    *summary = pages_summary(t->source, opened, (struct day_span){day, day});
    return *summary != NULL;
}

static bool put_substitution(struct timetable *t, const struct planned_page *page,
    const struct holder *holder, Zhurnal__V1__PlannedLesson *lesson)
{
    if (holder->who.substitution == NULL) {
        return true;
    }
    lesson->substitute = holder->who.person;
    lesson->replaced_teacher = pages_new_teacher(t->source, holder->who.teacher);
    lesson->substitution = source_ref(t->source, holder->who.substitution);
    return lesson->replaced_teacher != NULL && lesson->substitution != NULL &&
        (holder->who.page->page.page == page->opened->page.page ||
            (put_page(t, page->opened, lesson->day, &lesson->replaced_page) &&
                put_page(t, holder->who.page, lesson->day, &lesson->held_page)));
}

/* The person who has recorded a lesson is paid for it, whoever was planned. This does not apply to
 * lessons from a former journal, because the office records those. */
static bool put_holders(
    struct timetable *t, const struct schedule_holders *holders, Zhurnal__V1__PlannedLesson *lesson)
{
    const bool is_recorded =
        lesson->lesson != 0 && lesson->day >= imports_kept_from(&t->source->facts);
    const uint64_t recorder = is_recorded ? schedule_recorder(t->source, lesson->lesson) : 0;
    struct page_teachers all = {0};
    bool is_as_planned = recorder == 0;
    bool ok = true;
    for (size_t i = 0; ok && !lesson->cancelled && i < holders->n_at; i++) {
        ok = pages_add_teacher(t->source, holders->at[i]->person, &all);
        is_as_planned = is_as_planned || holders->at[i]->person == recorder;
    }
    if (ok && !is_as_planned) {
        all = (struct page_teachers){0};
        ok = pages_add_teacher(t->source, recorder, &all);
    }
    lesson->holders = all.at;
    lesson->n_holders = all.n_at;
    return ok;
}

static bool put_resolved(struct timetable *t, const struct schedule_resolved *resolved,
    Zhurnal__V1__PlannedLesson *lesson)
{
    lesson->shift = resolved->time.shift;
    lesson->from_minute = resolved->time.from_minute;
    lesson->to_minute = resolved->time.to_minute;
    lesson->room = resolved->room;
    lesson->usual_room = resolved->usual_room;
    lesson->remote = resolved->remote;
    lesson->moved_from_day = resolved->moves.from_day;
    lesson->moved_from_slot = resolved->moves.from_slot;
    lesson->moved_to_day = resolved->moves.to_day;
    lesson->moved_to_slot = resolved->moves.to_slot;
    if (resolved->room_change != NULL) {
        lesson->room_change = source_ref(t->source, resolved->room_change);
    }
    return (resolved->room_change == NULL || lesson->room_change != NULL) &&
        put_holders(t, &resolved->holders, lesson);
}

/* Whether the lesson uses up a topic of the plan. It does not if another subject replaces it. */
static bool takes_topic(const struct planned_page *page, const struct schedule_lesson *lesson,
    const struct schedule_holder *who)
{
    return !lesson->is_cancelled && lesson->held == 0 &&
        who->page->page.page == page->opened->page.page;
}

static void put_topic(
    struct timetable *t, struct planned_page *page, Zhurnal__V1__PlannedLesson *lesson)
{
    char *topic = lesson->plan_topic;
    plan_next(&page->plan, lesson->day, &lesson->plan_number, &topic);
    /* The topics of a pupil's own page are personal data of that pupil. */
    if (page->opened->page.owner_kind != ZHURNAL__V1__PAGE_OPENED__OWNER_PUPIL ||
        read_rights_to_page(&t->reading->access, page->opened)) {
        lesson->plan_topic = topic;
    }
}

/* Adds the lesson's planned works. A lesson that went to another subject has none. */
static bool put_works(
    struct timetable *t, const struct schedule_holder *who, Zhurnal__V1__PlannedLesson *lesson)
{
    bool ok = true;
    for (size_t i = 0; ok && i < t->works.n_at; i++) {
        Zhurnal__V1__PlannedWork *work = t->works.at[i];
        if (work->day == lesson->day && work->slot == lesson->slot &&
            work->page == who->page->page.page) {
            ok = SOURCE_ADD(t->source, lesson, planned_works, work);
        }
    }
    return ok;
}

static bool add_lesson(struct timetable *t, struct planned_page *page,
    const struct schedule_lesson *found, const struct schedule_resolved *resolved,
    const struct holder *holder)
{
    const struct schedule_holder *who = &holder->who;
    Zhurnal__V1__PlannedLesson *lesson =
        source_new(t->source, &zhurnal__v1__planned_lesson__descriptor);
    struct whole_school_lesson *listed = arena_alloc(t->source->arena, sizeof *listed);
    if (lesson == NULL || !SOURCE_ADD(t->source, &t->school, lessons, listed)) {
        return false;
    }
    *listed = (struct whole_school_lesson){lesson, &page->listed, found, resolved->time};
    lesson->day = found->day;
    lesson->slot = found->slot;
    lesson->page = page->listed.summary;
    lesson->cancelled = found->is_cancelled;
    lesson->lesson = recorded_lesson(t, page, found, who);
    if (!t->is_whole_school) {
        put_limit(t, lesson, who);
    }
    if (lesson->lesson == 0 && !lesson->cancelled && holder->is_away &&
        read_rights_to_private(&t->reading->access, who->person)) {
        lesson->absent = who->person;
    }
    if (takes_topic(page, found, who)) {
        put_topic(t, page, lesson);
    }
    bool ok = put_resolved(t, resolved, lesson) && put_substitution(t, page, holder, lesson) &&
        put_works(t, who, lesson) && (!t->with_gaps || lesson_gaps_add(t->source, who, lesson));
    for (size_t i = 0; ok && i < found->n_changes; i++) {
        Zhurnal__V1__EventRef *ref = source_ref(t->source, found->changes[i]);
        ok = SOURCE_ADD(t->source, lesson, changes, ref);
    }
    return ok;
}

/* ---- all lessons ---- */

static int by_slot(const void *left, const void *right)
{
    const Zhurnal__V1__PlannedLesson *a = (*(struct whole_school_lesson *const *)left)->shown;
    const Zhurnal__V1__PlannedLesson *b = (*(struct whole_school_lesson *const *)right)->shown;
    int order = numbers_compare(a->day, b->day);
    order = order != 0 ? order : numbers_compare(a->slot, b->slot);
    order = order != 0 ? order : numbers_compare(a->page->page, b->page->page);
    order = order != 0 ? order : numbers_compare(a->n_holders == 0, b->n_holders == 0);
    return order != 0 ? order : numbers_compare(b->substitute, a->substitute);
}

/* Sorts the lessons, and removes repeats. A substitute may record on a page that is his own anyway.
 * He sees that lesson once, and a lesson that does not take place never hides it. */
static void sort_lessons(struct whole_school *school)
{
    size_t count = 0;
    if (school->n_lessons > 1) {
        qsort(school->lessons, school->n_lessons, sizeof *school->lessons, by_slot);
    }
    for (size_t i = 0; i < school->n_lessons; i++) {
        const Zhurnal__V1__PlannedLesson *lesson = school->lessons[i]->shown;
        const Zhurnal__V1__PlannedLesson *before =
            count > 0 ? school->lessons[count - 1]->shown : NULL;
        if (before == NULL || before->day != lesson->day || before->slot != lesson->slot ||
            before->page->page != lesson->page->page) {
            school->lessons[count++] = school->lessons[i];
        }
    }
    school->n_lessons = count;
}

/* Advances the plan of topics past a lesson that the answer omits. */
static void pass_topic(struct planned_page *page, const struct schedule_lesson *lesson,
    const struct schedule_holder *who)
{
    uint32_t number = 0;
    char *topic = NULL;
    if (takes_topic(page, lesson, who)) {
        plan_next(&page->plan, lesson->day, &number, &topic);
    }
}

static bool read_day(struct timetable *t, struct planned_page *page, uint32_t day)
{
    struct schedule_day lessons;
    bool ok = schedule_read_day(&page->schedule, day, &lessons);
    for (size_t i = 0; ok && i < lessons.n_at; i++) {
        struct schedule_resolved resolved;
        struct schedule_lesson *lesson = lessons.at[i];
        if (!schedule_drop_held_instead(&page->schedule, lesson) ||
            !schedule_resolve(&page->schedule, lesson, &resolved)) {
            return false;
        }
        const struct holder holder = choose_holder(t, page, lesson, &resolved.holders);
        if (!lesson->is_planned && !lesson->is_cancelled && lesson->held == 0) {
            continue;
        }
        if (is_shown(page, holder.who.substitution)) {
            ok = add_lesson(t, page, lesson, &resolved, &holder);
        } else {
            pass_topic(page, lesson, &holder.who);
        }
    }
    return ok;
}

/* The lessons between the last recorded one and the requested days use up their topics too.
 * Otherwise each answer would begin with the same topic. */
static bool pass_earlier_topics(struct timetable *t, struct planned_page *page)
{
    if (page->plan.day == 0) {
        return true;
    }
    const int64_t end = civil_day_number(page->days.from);
    const int64_t last_held = civil_day_number(page->plan.day);
    bool ok = true;
    for (int64_t day = end - last_held > DAYS_MAX ? end - DAYS_MAX : last_held; ok && day < end;
         day++) {
        struct schedule_day lessons;
        ok = schedule_read_day(&page->schedule, civil_day_of_number(day), &lessons);
        for (size_t i = 0; ok && i < lessons.n_at; i++) {
            struct schedule_lesson *lesson = lessons.at[i];
            struct schedule_holders holders;
            ok = schedule_find_holders(&page->schedule, lesson, &holders);
            const struct holder holder = choose_holder(t, page, lesson, &holders);
            pass_topic(page, lesson, &holder.who);
        }
    }
    return ok;
}

static bool read_page(struct timetable *t, struct planned_page *page)
{
    int64_t last = civil_day_number(page->days.to);
    bool ok = pass_earlier_topics(t, page);
    t->works = (struct planned_works){.bells = t->works.bells};
    if (ok && t->teacher != 0 && read_rights_to_page(&t->reading->access, page->opened)) {
        ok = planned_works_add(t->source, page->opened, page->days, &t->works) &&
            (!t->with_gaps || works_to_hand_in_waiting(t->source, page->opened, t->reply));
    }
    for (int64_t day = civil_day_number(page->days.from); ok && day <= last; day++) {
        ok = read_day(t, page, civil_day_of_number(day));
    }
    return ok;
}

/* ---- the hours that the timetable consists of ---- */

static bool add_hours(struct timetable *t, const struct planned_page *page)
{
    const struct fact_list list =
        facts_with_history(&t->source->facts, ROW_PAGE, page->opened->page.page, 0);
    const struct fact *set = source_latest(t->source, list, KIND(TIMETABLE_SET), READING_LAST_DAY);
    while (set != NULL && set->day > t->days.to) {
        if (!SOURCE_ADD(t->source, t->reply, later_hours, quote_fact(t->source, set, false))) {
            return false;
        }
        set = source_latest(t->source, list, KIND(TIMETABLE_SET), set->day - 1);
    }
    return set == NULL || SOURCE_ADD(t->source, t->reply, hours, quote_fact(t->source, set, false));
}

/* ---- the whole school ---- */

static bool answer_school(struct timetable *t, const Zhurnal__V1__GetTimetableRequest *asked)
{
    bool ok = true;
    if (t->is_whole_school) {
        ok = whole_school_put_classes(&t->school);
        for (size_t i = 0; ok && i < t->n_pages; i++) {
            ok = SOURCE_ADD(t->source, t->reply, pages, t->pages[i]->listed.summary);
        }
    }
    return ok && whole_school_put_joined(&t->school) &&
        (!read_rights_to_all(&t->reading->access, READ_RIGHTS_ROSTER) ||
            away_answer(&t->school, asked, t->reply));
}

/* ---- the call ---- */

static bool answer(struct timetable *t, const Zhurnal__V1__GetTimetableRequest *asked)
{
    sort_lessons(&t->school);
    if (asked->of_case == OF(CONFLICTS)) {
        return whole_school_put_classes(&t->school) &&
            conflicts_answer(t->reading, &t->school, t->reply) &&
            day_notifications_add_unreached(t->source, t->days, t->reply);
    }
    bool ok = true;
    for (size_t i = 0; ok && i < t->school.n_lessons; i++) {
        ok = SOURCE_ADD(t->source, t->reply, lessons, t->school.lessons[i]->shown);
    }
    if (ok && asked->of_case == OF(TEACHER) &&
        read_rights_to_all(&t->reading->access, READ_RIGHTS_ROSTER)) {
        return away_add_substitutions(t->source, t->teacher, t->days.from, t->reply);
    }
    return ok && ((!t->is_whole_school && asked->of_case != OF(AWAY)) || answer_school(t, asked));
}

/* A timetable has no marks, so the staff may read each other's. Only the office may read who is
 * away, and the conflicts. */
static bool may_read(
    const struct read_rights *access, const Zhurnal__V1__GetTimetableRequest *request)
{
    if (request->of_case == OF(AWAY) || request->of_case == OF(CONFLICTS)) {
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
    case OF(WHOLE_SCHOOL):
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
        .with_gaps = asked->with_gaps && asked->of_case == OF(_NOT_SET),
        .is_whole_school = asked->of_case == OF(WHOLE_SCHOOL) || asked->of_case == OF(CONFLICTS),
        .reply = reply};
    const int days_max = asked->of_case == OF(CONFLICTS) ? CONFLICT_DAYS_MAX
        : t.is_whole_school                              ? SCHOOL_DAYS_MAX
                                                         : DAYS_MAX;
    if (!may_read(&reading->access, asked)) {
        return reading_refuse(reading);
    }
    if (!civil_day_exists(asked->from_day) || !civil_day_exists(asked->to_day) ||
        asked->from_day > asked->to_day ||
        civil_day_number(asked->to_day) - civil_day_number(asked->from_day) >= days_max) {
        return error_set(reading->err, STATUS_INVALID,
            "from_day %" PRIu32 ", to_day %" PRIu32
            ": name both, as 20261123, and at most %d days at once",
            asked->from_day, asked->to_day, days_max);
    }
    t.school = (struct whole_school){.source = t.source, .bells = &t.bells, .days = t.days};
    bool ok = bells_open(&t.bells, t.source) && find_pages(&t, asked);
    for (size_t i = 0; ok && i < t.n_pages; i++) {
        t.pages[i]->schedule.pupil = asked->of_case == OF(PUPIL) ? asked->pupil : 0;
        ok = read_page(&t, t.pages[i]) &&
            (asked->of_case != OF(CLASS_ID) || add_hours(&t, t.pages[i]));
    }
    return ok && answer(&t, asked) ? STATUS_OK : reading_no_memory(reading);
}
