#include "journal/model/schedule.h"

#include "base/civil_day.h"
#include "journal/facts/days.h"
#include "journal/facts/people.h"
#include "journal/model/pages.h"
#include "journal/rules/closing.h"
#include "journal/rules/deadlines.h"
#include "journal/rules/event_table.h"
#include "journal/rules/imports.h"
#include "journal/rules/rights.h"
#include "proto/short_names.h"

#include <stdlib.h>
#include <string.h>

enum { MOVES_MAX = 32 }; /* Older levels accepted moves that form a circle. */

/* ---- the lessons of a day ---- */

/* Returns the lesson in this slot, and adds it if there is none yet. NULL: no memory. */
static struct schedule_lesson *put_slot(
    struct source *source, struct schedule_day *lessons, uint32_t day, uint32_t slot)
{
    for (size_t i = 0; i < lessons->n_at; i++) {
        if (lessons->at[i]->slot == slot) {
            return lessons->at[i];
        }
    }
    struct schedule_lesson *lesson = arena_alloc(source->arena, sizeof *lesson);
    if (lesson != NULL) {
        *lesson = (struct schedule_lesson){.day = day, .slot = slot};
    }
    return SOURCE_ADD(source, lessons, at, lesson) ? lesson : NULL;
}

/* Returns the timetable in force on the day, or NULL. */
static const Zhurnal__V1__TimetableSet *timetable_on(struct schedule *s, uint32_t day)
{
    const struct fact *set = source_latest(s->source,
        facts_with_history(&s->source->facts, ROW_PAGE, s->opened->page.page, 0),
        KIND(TIMETABLE_SET), day);
    if (set != NULL && set != s->set) {
        s->set = set;
        s->set_event = source_event(s->source, set);
    }
    return set != NULL && s->set_event->kind_case == KIND(TIMETABLE_SET)
        ? s->set_event->timetable_set
        : NULL;
}

bool schedule_has_timetable(struct schedule *schedule, uint32_t day)
{
    const Zhurnal__V1__TimetableSet *set = timetable_on(schedule, day);
    return set != NULL && set->n_hours > 0;
}

static bool add_planned(struct schedule *s, uint32_t day, struct schedule_day *lessons)
{
    const Zhurnal__V1__TimetableSet *set = timetable_on(s, day);
    if (set == NULL || day < imports_kept_from(&s->source->facts)) {
        return true;
    }
    const struct bells_day calendar = bells_day(s->bells, s->opened, day);
    for (size_t i = 0; calendar.weekday != 0 && i < set->n_hours; i++) {
        const Zhurnal__V1__TimetableHour *hour = set->hours[i];
        if (hour->weekday == calendar.weekday && (hour->week == 0 || hour->week == calendar.week)) {
            struct schedule_lesson *lesson = put_slot(s->source, lessons, day, hour->slot);
            if (lesson == NULL) {
                return false;
            }
            lesson->is_planned = true;
            lesson->hour = hour;
        }
    }
    return true;
}

static bool apply_change(
    struct source *source, struct schedule_day *lessons, uint32_t day, const struct fact *fact)
{
    struct schedule_lesson *lesson;
    if (fact->kind == KIND(LESSON_HELD)) {
        lesson = put_slot(source, lessons, day, fact->slot);
        if (lesson != NULL) {
            lesson->held = fact->lesson.lesson;
        }
        return lesson != NULL;
    }
    bool is_move = fact->kind == KIND(LESSON_MOVED);
    if ((is_move || fact->kind == KIND(LESSON_CANCELLED)) && fact->day == day) {
        lesson = put_slot(source, lessons, day, fact->slot);
        if (lesson == NULL || !SOURCE_ADD(source, lesson, changes, fact)) {
            return false;
        }
        lesson->is_cancelled = true;
    }
    if (is_move && fact->change.to_day == day && day >= imports_kept_from(&source->facts)) {
        lesson = put_slot(source, lessons, day, fact->change.to_slot);
        if (lesson == NULL || !SOURCE_ADD(source, lesson, changes, fact)) {
            return false;
        }
        lesson->is_planned = true;
        lesson->is_cancelled = false; /* The slot's own lesson may have been moved away. */
    }
    return true;
}

/* A change of room applies only to an existing lesson. It does not create one. */
static void apply_room(const struct schedule_day *lessons, const struct fact *set)
{
    for (size_t i = 0; i < lessons->n_at; i++) {
        if (lessons->at[i]->slot == set->slot) {
            lessons->at[i]->room_change = set;
        }
    }
}

/* Returns the last move to this slot before the change `until` (which may be NULL), or NULL. */
static const struct fact *last_arrival(
    const struct schedule_lesson *lesson, const struct fact *until)
{
    const struct fact *found = NULL;
    for (size_t i = 0; i < lesson->n_changes; i++) {
        const struct fact *fact = lesson->changes[i];
        if (until != NULL && fact->index == until->index && fact->event == until->event) {
            break;
        }
        if (fact->kind == KIND(LESSON_MOVED) && fact->change.to_day == lesson->day &&
            fact->change.to_slot == lesson->slot) {
            found = fact;
        }
    }
    return found;
}

static bool is_day_off(const struct bells_event *set)
{
    return set != NULL && set->event->calendar_day_set->no_lessons;
}

/* Whether this is a day off that also cancels moved lessons, as those from level 13 on do. */
static bool ends_all_lessons(const struct bells_event *set)
{
    return is_day_off(set) && set->fact->calendar.is_from_level_13;
}

/* Whether the pupil's class has a day off, although the page as a whole does not. */
static bool is_off_for_pupil(struct schedule *s, uint32_t day)
{
    return s->pupil != 0 &&
        s->opened->page.owner_kind != ZHURNAL__V1__PAGE_OPENED__OWNER_CLASS_ID &&
        ends_all_lessons(bells_day_of_pupil(s->bells, s->pupil, day)) &&
        !is_day_off(bells_day(s->bells, s->opened, day).set);
}

/* Drops lessons that were moved here before it became a day off. A later move is deliberate. */
static void drop_moved_to_day_off(struct schedule *s, uint32_t day, struct schedule_day *lessons)
{
    size_t kept = 0;
    for (size_t i = 0; i < lessons->n_at; i++) {
        struct schedule_lesson *lesson = lessons->at[i];
        const struct fact *move = last_arrival(lesson, NULL);
        const struct bells_event *set =
            move != NULL ? bells_day(s->bells, s->opened, day).set : NULL;
        if (ends_all_lessons(set) && move->index < set->fact->index) {
            lesson->is_planned = false;
        }
        if (lesson->is_planned || lesson->is_cancelled || lesson->held != 0) {
            lessons->at[kept++] = lesson;
        }
    }
    lessons->n_at = kept;
}

static int by_slot(const void *left, const void *right)
{
    const struct schedule_lesson *a = *(struct schedule_lesson *const *)left;
    const struct schedule_lesson *b = *(struct schedule_lesson *const *)right;
    return (a->slot > b->slot) - (a->slot < b->slot);
}

bool schedule_read_timetable(struct schedule *schedule, uint32_t day, struct schedule_day *lessons)
{
    *lessons = (struct schedule_day){0};
    return closing_is_before(&schedule->source->facts, day) || add_planned(schedule, day, lessons);
}

bool schedule_read_day(struct schedule *schedule, uint32_t day, struct schedule_day *lessons)
{
    struct source *source = schedule->source;
    const struct fact_list list = days_on(&source->facts, schedule->opened->page.page, day);
    *lessons = (struct schedule_day){0};
    if (closing_is_before(&source->facts, day)) {
        return true;
    }
    bool ok = add_planned(schedule, day, lessons);
    FOR_EACH_FACT_IN (fact, &source->facts, list, ANY_KIND) {
        ok = ok && apply_change(source, lessons, day, fact);
    }
    FOR_EACH_FACT_IN (fact, &source->facts, list, KIND(LESSON_ROOM_SET)) {
        apply_room(lessons, fact);
    }
    drop_moved_to_day_off(schedule, day, lessons);
    if (lessons->n_at > 0 && is_off_for_pupil(schedule, day)) {
        lessons->n_at = 0;
    }
    if (ok && lessons->n_at > 1) {
        qsort(lessons->at, lessons->n_at, sizeof *lessons->at, by_slot);
    }
    return ok;
}

bool schedule_read_slot(
    struct schedule *s, uint32_t day, uint32_t slot, struct schedule_lesson **lesson)
{
    struct schedule_day lessons;
    const bool ok = schedule_read_day(s, day, &lessons);
    *lesson = NULL;
    for (size_t i = 0; ok && i < lessons.n_at; i++) {
        *lesson = lessons.at[i]->slot == slot ? lessons.at[i] : *lesson;
    }
    return ok;
}

/* ---- moves, rooms and times ---- */

static struct schedule_moves moves_of(const struct schedule_lesson *lesson)
{
    struct schedule_moves moves = {0};
    for (size_t i = 0; i < lesson->n_changes; i++) {
        const struct fact *fact = lesson->changes[i];
        if (fact->kind == KIND(SUBSTITUTION_SET)) {
            continue;
        }
        if (fact->day != lesson->day || fact->slot != lesson->slot) {
            moves.from_day = fact->day;
            moves.from_slot = fact->slot;
        } else if (lesson->is_cancelled && lesson->held == 0) { /* to_day is 0 if not moved. */
            moves.to_day = fact->change.to_day;
            moves.to_slot = fact->change.to_slot;
        }
    }
    return moves;
}

/* Finds the timetable item that the lesson comes from, or NULL. From feature level 12 on, a moved
 * lesson keeps its item, and so its room. From level 13 on, the item is read as of the move, so a
 * new timetable cannot change a lesson that was brought forward and held. */
static bool find_hour(struct schedule *s, const struct schedule_lesson *lesson,
    const Zhurnal__V1__TimetableHour **hour)
{
    struct facts *facts = &s->source->facts;
    const uint64_t as_of = facts->as_of;
    struct schedule of_page = {.source = s->source, .bells = s->bells, .opened = s->opened};
    const bool is_elsewhere = lesson != NULL && lesson->hour == NULL && lesson->n_changes > 0;
    const uint32_t level = is_elsewhere ? source_level(s->source) : 0;
    const struct fact *move = NULL;
    bool ok = true;
    for (int i = 0; ok && i < MOVES_MAX && lesson != NULL && lesson->hour == NULL; i++) {
        move = level >= LEVEL_OF_FAMILIES                           ? last_arrival(lesson, move)
            : level >= LEVEL_OF_SIGNATURES && lesson->n_changes > 0 ? lesson->changes[0]
                                                                    : NULL;
        if (move == NULL || move->kind != KIND(LESSON_MOVED)) {
            break;
        }
        struct schedule_lesson *origin;
        facts->as_of = level >= LEVEL_OF_FAMILIES ? move->index : as_of;
        ok = schedule_read_slot(&of_page, move->day, move->slot, &origin);
        lesson = origin;
    }
    facts->as_of = as_of;
    *hour = lesson != NULL ? lesson->hour : NULL;
    return ok;
}

/* A timetable item may have its own times. A moved lesson keeps them only if its new slot has no
 * bell. */
static void use_own_times(const struct schedule_lesson *lesson,
    const Zhurnal__V1__TimetableHour *hour, struct lesson_time *time)
{
    if (hour != NULL && hour->to_minute != 0 && (hour == lesson->hour || time->to_minute == 0)) {
        time->from_minute = hour->from_minute;
        time->to_minute = hour->to_minute;
        time->lacks_own_bells = false;
    }
}

static bool has_own_times(const Zhurnal__V1__TimetableSet *set)
{
    bool has = false;
    for (size_t i = 0; set != NULL && i < set->n_hours && !has; i++) {
        has = set->hours[i]->to_minute != 0;
    }
    return has;
}

bool schedule_find_time(
    struct schedule *schedule, uint32_t day, uint32_t slot, struct lesson_time *time)
{
    *time = bells_find(schedule->bells, schedule->opened, day, slot);
    /* Reports call this often, so read the day's lessons only if they can change the time. */
    if (!civil_day_exists(day) ||
        (time->to_minute != 0 && !has_own_times(timetable_on(schedule, day)))) {
        return true;
    }
    struct schedule_lesson *lesson;
    const Zhurnal__V1__TimetableHour *hour;
    const bool ok =
        schedule_read_slot(schedule, day, slot, &lesson) && find_hour(schedule, lesson, &hour);
    if (ok && lesson != NULL) {
        use_own_times(lesson, hour, time);
    }
    return ok;
}

static void put_room(struct schedule *s, const struct schedule_lesson *lesson,
    const Zhurnal__V1__TimetableHour *hour, struct schedule_resolved *resolved)
{
    resolved->usual_room = (char *)(uintptr_t)protobuf_c_empty_string;
    resolved->room = hour != NULL ? hour->room : resolved->usual_room;
    const Zhurnal__V1__Event *event =
        lesson->room_change != NULL ? source_event(s->source, lesson->room_change) : NULL;
    if (event != NULL && event->kind_case == KIND(LESSON_ROOM_SET) &&
        strcmp(event->lesson_room_set->room, resolved->room) != 0) {
        resolved->room_change = lesson->room_change;
        resolved->usual_room = resolved->room;
        resolved->room = event->lesson_room_set->room;
    }
}

/* ---- who holds a lesson ---- */

static bool is_at_bell(const struct fact *fact, const struct schedule_lesson *lesson)
{
    return fact->substitution.from_day <= lesson->day &&
        (fact->substitution.to_day == 0 || fact->substitution.to_day >= lesson->day) &&
        (fact->slot == 0 || fact->slot == lesson->slot);
}

static bool is_for_lesson(const struct schedule *s, const struct fact *fact,
    const struct schedule_lesson *lesson, const struct schedule_holder *absent)
{
    uint64_t page = fact->substitution.page;
    return is_at_bell(fact, lesson) && fact->substitution.absent == absent->person &&
        (page == s->opened->page.page || (page == 0 && absent->substitution == NULL)) &&
        dismissals_allow(&s->source->facts, fact, lesson->day);
}

/* Returns the newest substitution for the absent person. If he is a substitute himself, those
 * recorded before he became one do not count, so a chain of substitutions always ends. */
static const struct fact *find_substitution(const struct schedule *s,
    const struct schedule_lesson *lesson, const struct schedule_holder *absent)
{
    const struct fact *called = absent->substitution;
    const struct fact *found = NULL;
    FOR_EACH_FACT (fact, &s->source->facts, ROW_PERSON, absent->person, KIND(SUBSTITUTION_SET)) {
        if (called != NULL && fact->index == called->index && fact->event == called->event) {
            found = NULL;
        } else if (is_for_lesson(s, fact, lesson, absent)) {
            found = fact;
        }
    }
    return found;
}

static bool find_holder(struct schedule *schedule, struct schedule_lesson *lesson, uint64_t teacher,
    struct schedule_holder *holder)
{
    *holder =
        (struct schedule_holder){.person = teacher, .teacher = teacher, .page = schedule->opened};
    for (const struct fact *next = find_substitution(schedule, lesson, holder); next != NULL;
         next = find_substitution(schedule, lesson, holder)) {
        holder->person = next->substitution.substitute;
        holder->substitution = next;
        if (!SOURCE_ADD(schedule->source, lesson, changes, next)) {
            return false;
        }
    }
    if (holder->person == teacher) { /* There is no substitute, or the teacher is back. */
        holder->substitution = NULL;
    }
    const struct fact *held = holder->substitution != NULL
        ? pages_find(schedule->source, holder->substitution->substitution.held_page)
        : NULL;
    holder->page = held != NULL ? held : schedule->opened;
    holder->n_changes = lesson->n_changes;
    return true;
}

static const struct schedule_holder *first_substitute(const struct schedule_holders *holders)
{
    for (size_t i = 0; i < holders->n_at; i++) {
        if (holders->at[i]->substitution != NULL) {
            return holders->at[i];
        }
    }
    return NULL;
}

/* This must read no names from the log, because an export has only the facts. */
bool schedule_find_holders(
    struct schedule *schedule, struct schedule_lesson *lesson, struct schedule_holders *holders)
{
    struct source *source = schedule->source;
    const uint64_t page = schedule->opened->page.page;
    bool ok = true;
    *holders = (struct schedule_holders){0};
    FOR_EACH_FACT (assignment, &source->facts, ROW_PAGE, page, KIND(TEACHING_ASSIGNED)) {
        if (ok &&
            people_teaching(&source->facts, assignment->assignment.person, page, lesson->day) ==
                assignment) {
            struct schedule_holder *holder = arena_alloc(source->arena, sizeof *holder);
            ok = SOURCE_ADD(source, holders, at, holder) &&
                find_holder(schedule, lesson, assignment->assignment.person, holder);
        }
    }
    const struct schedule_holder *substitute = ok ? first_substitute(holders) : NULL;
    lesson->is_replaced = substitute != NULL && substitute->page->page.page != page;
    return ok;
}

bool schedule_resolve(
    struct schedule *schedule, struct schedule_lesson *lesson, struct schedule_resolved *resolved)
{
    const Zhurnal__V1__TimetableHour *hour;
    *resolved = (struct schedule_resolved){.page = schedule->opened,
        .time = bells_find(schedule->bells, schedule->opened, lesson->day, lesson->slot),
        .moves = moves_of(lesson)};
    if (!find_hour(schedule, lesson, &hour) ||
        !bells_find_remote(
            schedule->bells, schedule->opened, schedule->pupil, lesson->day, &resolved->remote) ||
        !schedule_find_holders(schedule, lesson, &resolved->holders)) {
        return false;
    }
    use_own_times(lesson, hour, &resolved->time);
    put_room(schedule, lesson, hour, resolved);
    resolved->substitute = first_substitute(&resolved->holders);
    resolved->page = resolved->substitute != NULL ? resolved->substitute->page : resolved->page;
    return true;
}

/* ---- whether a lesson takes place ---- */

bool schedule_takes_place(struct schedule *schedule, const struct schedule_lesson *lesson)
{
    const bool is_replaced = lesson->is_planned && lesson->is_replaced &&
        source_level(schedule->source) >= LEVEL_OF_FAMILIES;
    return lesson->held != 0 || (!lesson->is_cancelled && !is_replaced);
}

bool schedule_find_first(struct schedule *schedule, const struct schedule_day *lessons,
    const struct schedule_lesson **first)
{
    *first = NULL;
    for (size_t i = 0; i < lessons->n_at && *first == NULL; i++) {
        struct schedule_lesson copy = *lessons->at[i]; /* A copy keeps lesson->changes intact. */
        struct schedule_holders holders;
        copy.changes = NULL;
        copy.n_changes = 0;
        if (copy.held == 0 && !schedule_find_holders(schedule, &copy, &holders)) {
            return false;
        }
        lessons->at[i]->is_replaced = copy.is_replaced;
        *first = schedule_takes_place(schedule, &copy) ? lessons->at[i] : NULL;
    }
    return true;
}

bool schedule_has_lost_lesson(
    struct schedule *schedule, uint32_t day, uint64_t index, bool *has_lost)
{
    struct facts *facts = &schedule->source->facts;
    const uint64_t as_of = facts->as_of;
    struct schedule_day now;
    struct schedule_day then;
    *has_lost = false;
    if (!civil_day_exists(day) || source_level(schedule->source) < LEVEL_OF_FAMILIES) {
        return true;
    }
    bool ok = schedule_read_day(schedule, day, &now);
    facts->as_of = index;
    ok = ok && schedule_read_day(schedule, day, &then);
    facts->as_of = as_of;
    *has_lost = ok &&
        (now.n_at > 0 || then.n_at > 0 || is_off_for_pupil(schedule, day) ||
            is_day_off(bells_day(schedule->bells, schedule->opened, day).set));
    return ok;
}

/* A lesson that was voided may be recorded anew, with the same id. */
uint64_t schedule_recorder(struct source *source, uint64_t lesson)
{
    const struct fact *before = NULL;
    uint64_t recorder = 0;
    FOR_EACH_FACT_WITH_HISTORY (fact, facts_with_history(&source->facts, ROW_LESSON, lesson, 0)) {
        if (fact->kind == KIND(LESSON_HELD)) {
            const bool is_correction = before != NULL && before->gone_index == fact->index &&
                before->gone_event == fact->event;
            recorder = is_correction ? recorder : fact->author;
            before = fact;
        }
    }
    return recorder;
}

static bool are_of_two_classes(const struct fact *a, const struct fact *b)
{
    return a->page.owner_kind == ZHURNAL__V1__PAGE_OPENED__OWNER_CLASS_ID &&
        b->page.owner_kind == a->page.owner_kind && a->page.owner != b->page.owner;
}

/* Sets lesson->held to 0 only if it really replaces a lesson of the page `opened`, which then shows
 * it. This needs checking, because the validator accepts any substitution. */
static bool drop_if_replaces(
    struct schedule *s, struct schedule_lesson *lesson, const struct fact *opened)
{
    struct schedule other = {.source = s->source, .bells = s->bells, .opened = opened};
    struct schedule_lesson *replaced;
    struct schedule_holders holders;
    bool ok = schedule_read_slot(&other, lesson->day, lesson->slot, &replaced);
    if (!ok || replaced == NULL || replaced->is_cancelled || replaced->held != 0 ||
        are_of_two_classes(opened, s->opened)) {
        return ok;
    }
    ok = schedule_find_holders(&other, replaced, &holders);
    for (size_t i = 0; ok && i < holders.n_at; i++) {
        lesson->held = holders.at[i]->page->page.page == s->opened->page.page ? 0 : lesson->held;
    }
    return ok;
}

static bool drop_by_substitution(
    struct schedule *s, struct schedule_lesson *lesson, const struct fact *set)
{
    const uint64_t absent = set->substitution.absent;
    const struct fact *named = pages_find(s->source, set->substitution.page);
    if (named != NULL) {
        return drop_if_replaces(s, lesson, named);
    }
    struct page_list pages = {0};
    bool ok =
        pages_of_teacher(s->source, absent, (struct day_span){lesson->day, lesson->day}, &pages);
    for (size_t i = 0; ok && i < pages.n_at; i++) {
        ok = drop_if_replaces(s, lesson, pages.at[i]->opened);
    }
    return ok;
}

bool schedule_drop_held_instead(struct schedule *schedule, struct schedule_lesson *lesson)
{
    struct source *source = schedule->source;
    if (lesson->held == 0 || (lesson->is_planned && !lesson->is_cancelled) ||
        source_level(source) < LEVEL_OF_SIGNATURES) {
        return true;
    }
    const uint64_t recorder = schedule_recorder(source, lesson->held);
    bool ok = true;
    FOR_EACH_FACT (fact, &source->facts, ROW_PERSON, recorder, KIND(SUBSTITUTION_SET)) {
        if (ok && lesson->held != 0 && is_at_bell(fact, lesson) &&
            fact->substitution.held_page == schedule->opened->page.page) {
            ok = drop_by_substitution(schedule, lesson, fact);
        }
    }
    return ok;
}

/* ---- the time limit for recording a lesson ---- */

/* Returns when the holder was first able to record the event, as the rules compute it. */
static int64_t possible_since_ms(struct facts *facts, const struct schedule_duty *duty)
{
    struct validation j = {.facts = facts};
    uint64_t page = duty->page->page.page;
    const struct fact *right = duty->is_substitute
        ? people_substitution(facts, duty->person, page, duty->day, (uint8_t)duty->slot)
        : people_teaching(facts, duty->person, page, duty->day);
    int64_t page_ms = rights_since_ms(&j, duty->page, duty->day);
    int64_t right_ms = right != NULL ? rights_since_ms(&j, right, duty->day) : 0;
    int64_t open_ms = closing_undone_at_ms(facts, duty->day);
    int64_t since_ms = right_ms > page_ms ? right_ms : page_ms;
    return open_ms > since_ms ? open_ms : since_ms;
}

int64_t schedule_due_at_ms(struct facts *facts, const struct schedule_duty *duty, int64_t now_ms)
{
    const struct deadline_question question = {
        .limit = (enum event_limit)event_table_find(duty->kind)->limit,
        .day = duty->day,
        .page = duty->page->page.page,
        .author = duty->person,
        .recorded_at_ms = now_ms,
        .possible_since_ms = possible_since_ms(facts, duty)};
    struct event_verdict verdict = {0};
    deadlines_validate(facts, &question, &verdict);
    return verdict.due_at_ms;
}
