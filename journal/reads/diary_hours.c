#include "journal/reads/diary_hours.h"

#include "base/civil_day.h"
#include "base/time_units.h"
#include "journal/facts/days.h"
#include "journal/facts/people.h"
#include "journal/model/lesson.h"
#include "journal/model/planned_works.h"
#include "journal/model/schedule.h"
#include "journal/reads/pupil_day.h"
#include "journal/rules/deadlines.h"
#include "proto/feature_levels.h"
#include "proto/short_names.h"

#include <stdlib.h>

enum {
    BACK_DAYS = 28,   /* How far back the previous lesson is searched for. */
    AHEAD_DAYS = 120, /* How far ahead the next school day may be: the summer is shorter. */
};

typedef Zhurnal__V1__DiaryHour Hour;

struct hours {
    struct source *source;
    uint64_t pupil;
    uint32_t level;
    struct bells bells;
    Zhurnal__V1__GetDiaryResponse *reply;
};

static struct schedule schedule_of(struct hours *h, const struct fact *opened)
{
    return (struct schedule){
        .source = h->source, .bells = &h->bells, .opened = opened, .pupil = h->pupil};
}

/* ---- one hour ---- */

static bool put_page(struct hours *h, const struct fact *opened, Hour *hour)
{
    hour->page = opened->page.page;
    hour->subject = opened->page.subject;
    hour->subject_kind = source_subject_kind(h->source, hour->subject);
    hour->subject_name = source_subject_name(h->source, hour->subject);
    return hour->subject_name != NULL;
}

static Hour *add_hour(struct hours *h, const struct fact *opened, uint32_t day, uint32_t slot)
{
    Hour *hour = source_new(h->source, &zhurnal__v1__diary_hour__descriptor);
    if (!SOURCE_ADD(h->source, h->reply, hours, hour)) {
        return NULL;
    }
    hour->day = day;
    hour->slot = slot;
    return put_page(h, opened, hour) ? hour : NULL;
}

/* Adds an hour for something that is not in the timetable. NULL: no memory. */
static Hour *add_unplanned(struct hours *h, const struct fact *opened, uint32_t day, uint32_t slot)
{
    Hour *hour = add_hour(h, opened, day, slot);
    return hour != NULL && bells_find_remote(&h->bells, opened, h->pupil, day, &hour->remote)
        ? hour
        : NULL;
}

static void put_time(struct hours *h, struct lesson_time time, Hour *hour)
{
    if (time.to_minute == 0) {
        return;
    }
    int64_t local_ms =
        (civil_day_number(hour->day) * MINUTES_IN_DAY + time.from_minute) * MS_IN_MINUTE;
    hour->from_minute = time.from_minute;
    hour->to_minute = time.to_minute;
    hour->begins_at_ms =
        local_ms - (int64_t)deadlines_offset_minutes(&h->source->facts, local_ms) * MS_IN_MINUTE;
}

/* A substitute may teach another subject. The hour then belongs to that subject's page. */
static bool put_substitute(struct hours *h, const struct schedule_resolved *resolved, Hour *hour)
{
    hour->substitute_name = source_person_name(h->source, resolved->substitute->person);
    if (hour->substitute_name == NULL || resolved->page->page.page == hour->page) {
        return hour->substitute_name != NULL;
    }
    hour->replaced_page = hour->page;
    hour->replaced_subject_name = hour->subject_name;
    return put_page(h, resolved->page, hour);
}

static bool put_resolved(struct hours *h, const struct schedule_resolved *resolved, Hour *hour)
{
    put_time(h, resolved->time, hour);
    hour->room = resolved->room;
    hour->usual_room = resolved->usual_room;
    hour->room_changed = resolved->room_change != NULL;
    hour->remote = resolved->remote;
    hour->moved_from_day = resolved->moves.from_day;
    hour->moved_from_slot = resolved->moves.from_slot;
    hour->moved_to_day = resolved->moves.to_day;
    hour->moved_to_slot = resolved->moves.to_slot;
    return hour->cancelled || resolved->substitute == NULL || put_substitute(h, resolved, hour);
}

/* ---- the hours of a page ---- */

/* Whether homework may still come. A teacher who gives none records that as a homework too. */
static bool may_give_homework(struct hours *h, const struct schedule_lesson *lesson)
{
    return lesson->held == 0 ||
        !planned_works_has_task(
            h->source, facts_with_history(&h->source->facts, ROW_LESSON, lesson->held, 0));
}

/* What earlier days leave for the page's next lesson: expected homework, and homework moved on. */
struct left {
    bool is_awaited;                     /* The last lesson may still give homework. */
    Zhurnal__V1__PageHomework **carried; /* Homework due at lessons that did not take place. */
    size_t n_carried;
};

/* Returns the last lesson of the day that takes place, or NULL. */
static const struct schedule_lesson *last_of(
    struct schedule *schedule, const struct schedule_day *lessons)
{
    for (size_t i = lessons->n_at; i > 0; i--) {
        if (schedule_takes_place(schedule, lessons->at[i - 1])) {
            return lessons->at[i - 1];
        }
    }
    return NULL;
}

/* Whether a substitute teaches this page's subject to the pupil, in place of another lesson. */
static bool find_extra_lesson(struct hours *h, uint64_t page, uint32_t day, bool *is_found)
{
    struct page_list pages = {0};
    bool ok = pages_of_pupil(h->source, h->pupil, (struct day_span){day, day}, &pages);
    for (size_t i = 0; ok && i < pages.n_at; i++) {
        struct schedule schedule = schedule_of(h, pages.at[i]->opened);
        struct schedule_day lessons;
        ok = schedule_read_day(&schedule, day, &lessons);
        for (size_t k = 0; ok && k < lessons.n_at; k++) {
            struct schedule_resolved resolved;
            ok = schedule_resolve(&schedule, lessons.at[k], &resolved);
            *is_found = *is_found ||
                (ok && !lessons.at[k]->is_cancelled && resolved.page->page.page == page);
        }
    }
    return ok;
}

/* For a day without a lesson of the page: whether homework due then moves to the next lesson.
 * Without a timetable it usually stays, because the day's lesson may just not be recorded yet. */
static bool find_moves_on(
    struct hours *h, struct schedule *schedule, uint32_t day, uint64_t index, bool *moves_on)
{
    bool has_extra = false;
    bool has_lost = false;
    const bool ok = find_extra_lesson(h, schedule->opened->page.page, day, &has_extra) &&
        schedule_has_lost_lesson(schedule, day, index, &has_lost);
    *moves_on = !has_extra && (has_lost || schedule_has_timetable(schedule, day));
    return ok;
}

static bool carry_homework(
    struct hours *h, struct schedule *schedule, uint32_t day, struct left *left)
{
    struct facts *facts = &h->source->facts;
    const struct fact *opened = schedule->opened;
    FOR_EACH_FACT_IN (fact, facts, days_on(facts, opened->page.page, day), KIND(HOMEWORK_SET)) {
        bool moves_on = people_on_page(facts, opened, h->pupil, day) != NULL;
        if (moves_on && h->level >= LEVEL_OF_FAMILIES &&
            !find_moves_on(h, schedule, day, fact->index, &moves_on)) {
            return false;
        }
        Zhurnal__V1__PageHomework *homework = moves_on ? reading_homework(h->source, fact) : NULL;
        if (moves_on &&
            (homework == NULL ||
                (reading_homework_narrow(homework, h->pupil) &&
                    !SOURCE_ADD(h->source, left, carried, homework)))) {
            return false;
        }
    }
    return true;
}

/* Updates `left` for one earlier day. Below feature level 13 only a cancelled lesson passes its
 * homework on, because diaries that were printed then show that. */
static bool note_day(struct hours *h, struct schedule *schedule, uint32_t day,
    const struct schedule_day *lessons, struct left *left)
{
    const struct schedule_lesson *last = last_of(schedule, lessons);
    if (last != NULL) {
        *left = (struct left){.is_awaited = may_give_homework(h, last)};
        return true;
    }
    return (lessons->n_at == 0 && h->level < LEVEL_OF_FAMILIES) ||
        carry_homework(h, schedule, day, left);
}

/* Calls note_day() for each day before `day`, beginning with the last lesson that took place. */
static bool note_earlier_days(
    struct hours *h, struct schedule *schedule, uint32_t day, struct left *left)
{
    struct schedule_day before[BACK_DAYS];
    const struct schedule_lesson *first = NULL;
    int count = 0;
    bool ok = true;
    for (; ok && first == NULL && count < BACK_DAYS; count++) {
        ok = schedule_read_day(schedule, civil_day_add(day, -count - 1), &before[count]) &&
            schedule_find_first(schedule, &before[count], &first);
    }
    for (; ok && count > 0; count--) {
        ok = note_day(h, schedule, civil_day_add(day, -count), &before[count - 1], left);
    }
    return ok;
}

/* Adds the diary row (hour) of a planned lesson. A lesson outside the timetable gets its row later,
 * from its diary line, unless homework is carried over to it. */
static bool add_planned(
    struct hours *h, struct schedule *schedule, struct schedule_lesson *lesson, struct left *left)
{
    const bool may_show = lesson->is_planned || left->n_carried > 0;
    if (may_show && !schedule_drop_held_instead(schedule, lesson)) {
        return false;
    }
    if (!lesson->is_planned && (lesson->held == 0 || left->n_carried == 0)) {
        return true;
    }
    Hour *hour = add_hour(h, schedule->opened, lesson->day, lesson->slot);
    struct schedule_resolved resolved;
    if (hour == NULL || !schedule_resolve(schedule, lesson, &resolved)) {
        return false;
    }
    hour->cancelled = lesson->is_cancelled && lesson->held == 0;
    const bool takes_place = schedule_takes_place(schedule, lesson);
    hour->homework_awaited = left->is_awaited && takes_place;
    if (takes_place && left->n_carried > 0) {
        hour->carried = left->carried;
        hour->n_carried = left->n_carried;
        for (size_t i = 0; i < left->n_carried; i++) {
            hour->homework_awaited = hour->homework_awaited && left->carried[i]->is_announcement;
        }
        *left = (struct left){.is_awaited = hour->homework_awaited};
    }
    return put_resolved(h, &resolved, hour);
}

/* Steps day by day to the enrolment's start, because that itself may be an invalid date. */
static uint32_t first_day_of(const struct page_enrolment *enrolment, uint32_t from)
{
    while (from < enrolment->days.from && from <= enrolment->days.to) {
        from = civil_day_add(from, 1);
    }
    return from;
}

static bool add_enrolment(struct hours *h, const struct page_enrolment *enrolment, uint32_t from)
{
    struct schedule schedule = schedule_of(h, enrolment->opened);
    struct left left = {0};
    uint32_t day = first_day_of(enrolment, from);
    bool ok = note_earlier_days(h, &schedule, day, &left);
    for (; ok && day <= enrolment->days.to; day = civil_day_add(day, 1)) {
        struct schedule_day lessons;
        ok = schedule_read_day(&schedule, day, &lessons);
        for (size_t i = 0; ok && i < lessons.n_at; i++) {
            ok = add_planned(h, &schedule, lessons.at[i], &left);
        }
        ok = ok && note_day(h, &schedule, day, &lessons, &left);
    }
    return ok;
}

/* ---- the lines ---- */

/* Hours without a slot come last. Diaries that were printed below level 13 have this order. */
static int by_slot(const void *left, const void *right)
{
    const Hour *a = *(Hour *const *)left;
    const Hour *b = *(Hour *const *)right;
    uint32_t slot_a = a->slot != 0 ? a->slot : UINT32_MAX;
    uint32_t slot_b = b->slot != 0 ? b->slot : UINT32_MAX;
    return a->day != b->day            ? (a->day > b->day) - (a->day < b->day)
        : slot_a != slot_b             ? (slot_a > slot_b) - (slot_a < slot_b)
        : a->cancelled != b->cancelled ? b->cancelled - a->cancelled
        : a->page != b->page           ? (a->page > b->page) - (a->page < b->page)
                                       : (a->line > b->line) - (a->line < b->line);
}

/* A club may meet before the first lesson, although its slot is the last. Hours without a time come
 * after all others. */
static int by_time(const void *left, const void *right)
{
    const Hour *a = *(Hour *const *)left;
    const Hour *b = *(Hour *const *)right;
    const uint32_t minute_a = a->to_minute != 0 ? a->from_minute : UINT32_MAX;
    const uint32_t minute_b = b->to_minute != 0 ? b->from_minute : UINT32_MAX;
    return a->day == b->day && minute_a != minute_b ? (minute_a > minute_b) - (minute_a < minute_b)
                                                    : by_slot(left, right);
}

static int64_t roll_call_at_ms(struct hours *h, uint64_t lesson)
{
    FOR_EACH_FACT_BACKWARDS (fact, &h->source->facts, ROW_LESSON, lesson, KIND(ATTENDANCE_TAKEN)) {
        if (fact->attendance.pupil == h->pupil) {
            return fact->recorded_at_ms;
        }
    }
    return 0;
}

static bool join_lesson(struct hours *h, const struct diary_line *line, uint32_t number)
{
    const struct fact *opened = line->enrolment->opened;
    Hour *found = NULL;
    for (size_t i = 0; i < h->reply->n_hours && found == NULL; i++) {
        Hour *hour = h->reply->hours[i];
        bool is_this = hour->day == line->day && hour->slot == line->slot &&
            hour->page == opened->page.page && hour->line == 0 && !hour->cancelled;
        found = is_this ? hour : NULL;
    }
    if (found == NULL) {
        found = add_unplanned(h, opened, line->day, line->slot);
        if (found == NULL) {
            return false;
        }
        put_time(h, bells_find(&h->bells, opened, line->day, line->slot), found);
    }
    found->line = number;
    found->absence_at_ms = roll_call_at_ms(h, line->lesson);
    return true;
}

/* The newest homework that is due at this line, or NULL. */
static const struct fact *homework_of(struct hours *h, const struct diary_line *line)
{
    struct facts *facts = &h->source->facts;
    const uint64_t page = line->enrolment->opened->page.page;
    return line->has_due
        ? facts_newest_in(facts, days_on(facts, page, line->day), KIND(HOMEWORK_SET))
        : NULL;
}

static Hour *add_hour_of_homework(struct hours *h, const struct diary_line *line)
{
    struct schedule schedule = schedule_of(h, line->enrolment->opened);
    Hour *hour = add_unplanned(h, schedule.opened, line->day, 0);
    bool is_off = false;
    if (hour == NULL ||
        !schedule_has_lost_lesson(&schedule, line->day, homework_of(h, line)->index, &is_off)) {
        return NULL;
    }
    hour->lesson_is_off = is_off;
    return hour;
}

/* Homework is shown at the page's first lesson of the day that takes place, or else at one that
 * does not. Without either it gets an hour of its own. */
static bool join_homework(struct hours *h, const struct diary_line *line, uint32_t number)
{
    Hour *found = NULL;
    for (size_t i = 0; i < h->reply->n_hours; i++) {
        Hour *hour = h->reply->hours[i];
        if (hour->day != line->day || hour->page != line->enrolment->opened->page.page) {
            continue;
        }
        if (found == NULL ||
            (hour->cancelled != found->cancelled ? found->cancelled : hour->slot < found->slot)) {
            found = hour;
        }
        hour->homework_awaited = hour->homework_awaited &&
            !planned_works_has_task(h->source, days_on(&h->source->facts, hour->page, hour->day));
    }
    found = found != NULL ? found : add_hour_of_homework(h, line);
    if (found != NULL) {
        found->due_line = number;
    }
    return found != NULL;
}

static bool join_lines(struct hours *h, const struct diary_lines *lines)
{
    bool ok = true;
    for (size_t i = 0; ok && i < lines->n_at; i++) {
        ok = lines->at[i]->lesson == 0 || join_lesson(h, lines->at[i], (uint32_t)i + 1);
    }
    for (size_t i = 0; ok && i < lines->n_at; i++) {
        ok =
            homework_of(h, lines->at[i]) == NULL || join_homework(h, lines->at[i], (uint32_t)i + 1);
    }
    return ok;
}

static Hour *hour_of(const struct hours *h, const Zhurnal__V1__PlannedWork *work)
{
    for (size_t i = 0; i < h->reply->n_hours; i++) {
        Hour *hour = h->reply->hours[i];
        if (hour->page == work->page && hour->day == work->day && hour->slot == work->slot) {
            return hour;
        }
    }
    return NULL;
}

/* Links the hour to the diary line that shows its work as homework (diary_works.h). If that line
 * has real homework too, another hour shows it already. */
static void join_work_as_homework(struct hours *h, const struct diary_lines *lines, Hour *hour)
{
    const size_t number = diary_line_number_of_due(lines, hour->page, hour->day);
    if (number != 0 && h->reply->lessons[number - 1]->n_due > 0 &&
        homework_of(h, lines->at[number - 1]) == NULL) {
        hour->due_line = (uint32_t)number;
    }
}

/* A work gets an hour of its own if its lesson is cancelled, or has gone to another subject.
 * Diaries that were printed below level 12 have no such hours, and must keep their hashes. */
static bool join_works(struct hours *h, const struct diary_lines *lines)
{
    const size_t count = h->reply->level >= LEVEL_OF_SIGNATURES ? h->reply->n_planned_works : 0;
    for (size_t i = 0; i < count; i++) {
        Zhurnal__V1__PlannedWork *work = h->reply->planned_works[i];
        work->slot = hour_of(h, work) != NULL ? work->slot : 0;
        const struct fact *opened =
            hour_of(h, work) == NULL ? pages_find(h->source, work->page) : NULL;
        if (opened != NULL && add_unplanned(h, opened, work->day, 0) == NULL) {
            return false;
        }
        Hour *hour = hour_of(h, work);
        if (hour != NULL) {
            hour->lesson_is_off = opened != NULL ? work->lesson_is_off : hour->lesson_is_off;
            join_work_as_homework(h, lines, hour);
        }
    }
    return true;
}

/* ---- the next school day ---- */

static bool has_planned(const struct schedule_day *lessons)
{
    bool has = false;
    for (size_t i = 0; i < lessons->n_at && !has; i++) {
        has = lessons->at[i]->is_planned;
    }
    return has;
}

static bool find_next_day(struct hours *h, uint32_t after)
{
    struct page_list pages = {0};
    const struct day_span days = {civil_day_add(after, 1), civil_day_add(after, AHEAD_DAYS)};
    uint32_t first = UINT32_MAX;
    bool ok = pages_of_pupil(h->source, h->pupil, days, &pages);
    for (size_t i = 0; ok && i < pages.n_at; i++) {
        const struct page_enrolment *enrolment = pages.at[i];
        struct schedule schedule = schedule_of(h, enrolment->opened);
        for (uint32_t day = first_day_of(enrolment, days.from);
             ok && day <= enrolment->days.to && day < first; day = civil_day_add(day, 1)) {
            struct schedule_day lessons;
            ok = schedule_read_day(&schedule, day, &lessons);
            first = ok && has_planned(&lessons) ? day : first;
        }
    }
    h->reply->next_school_day = first != UINT32_MAX ? first : 0;
    return ok;
}

/* ---- the days ---- */

static void sort_hours(struct hours *h)
{
    if (h->reply->n_hours > 1) {
        qsort(h->reply->hours, h->reply->n_hours, sizeof *h->reply->hours,
            h->level >= LEVEL_OF_FAMILIES ? by_time : by_slot);
    }
}

static void count_hour(Zhurnal__V1__PupilDay *day, const Hour *hour)
{
    const Zhurnal__V1__DayLesson lesson = {.slot = hour->slot,
        .from_minute = hour->from_minute,
        .to_minute = hour->to_minute,
        .subject_kind = hour->subject_kind,
        .remote = hour->remote != NULL,
        .cancelled = hour->cancelled,
        .is_moved_here = hour->moved_from_day != 0};
    pupil_day_count(day, &lesson);
    if (hour->remote != NULL && day->reason[0] == '\0') {
        day->reason = hour->remote->reason;
    }
}

/* Call this before lessons outside the timetable are added to the reply. Otherwise a lesson that a
 * shared group has held without the pupil's class would make his day off a school day. */
static bool add_days(struct hours *h, struct day_span days)
{
    size_t next = 0;
    sort_hours(h);
    for (uint32_t date = days.from; date <= days.to; date = civil_day_add(date, 1)) {
        Zhurnal__V1__PupilDay *day = source_new(h->source, &zhurnal__v1__pupil_day__descriptor);
        if (day == NULL) {
            return false;
        }
        pupil_day_begin(day, &h->bells, h->pupil, date);
        for (; next < h->reply->n_hours && h->reply->hours[next]->day == date; next++) {
            count_hour(day, h->reply->hours[next]);
        }
        if (!pupil_day_is_blank(day) && !SOURCE_ADD(h->source, h->reply, days, day)) {
            return false;
        }
    }
    return true;
}

bool diary_hours_read(struct source *source, uint64_t pupil, struct day_span days,
    const struct diary_lines *lines, Zhurnal__V1__GetDiaryResponse *reply)
{
    struct page_list pages = {0};
    struct hours h = {
        .source = source, .pupil = pupil, .level = source_level(source), .reply = reply};
    bool ok = bells_open(&h.bells, source) && pages_of_pupil(source, pupil, days, &pages);
    for (size_t i = 0; ok && i < pages.n_at; i++) {
        ok = add_enrolment(&h, pages.at[i], days.from);
    }
    ok = ok && add_days(&h, days) && join_lines(&h, lines) && join_works(&h, lines) &&
        (reply->next_day != 0 || find_next_day(&h, days.to));
    if (ok) {
        sort_hours(&h);
    }
    return ok;
}
