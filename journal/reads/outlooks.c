#include "journal/reads/outlooks.h"

#include "base/civil_day.h"
#include "base/time_units.h"
#include "journal/facts/guardians.h"
#include "journal/facts/notifications.h"
#include "journal/facts/people.h"
#include "journal/model/contacts.h"
#include "journal/model/diary_cache.h"
#include "journal/model/planned_works.h"
#include "journal/reads/diary_hours.h"
#include "journal/reads/diary_missed.h"
#include "journal/reads/pupil_day.h"
#include "journal/reads/subscribers.h"
#include "proto/short_names.h"
#include "proto/words/fold.h"

#include <string.h>

enum {
    /* An answer ends after the person with whom it reaches this many outlooks, or bytes. */
    OUTLOOKS_MAX = 20,
    ARENA_MAX = 8 << 20,
    DAYS_WITHOUT_TIMETABLE = 7, /* How far ahead to find homework if no lesson is planned. */
    CARRIED_DAYS = 7,           /* How far ahead to find the lesson that homework moved to. */
};

typedef Zhurnal__V1__DiaryHour Hour;
typedef Zhurnal__V1__OutlookLine Line;

struct child {
    struct source *source;
    uint64_t pupil;
    bool wants_changes, wants_lost_works;
    bool with_days; /* The caller reports changed days, so outlooks name days off too. */
    Zhurnal__V1__GetDiaryResponse diary;
    struct planned_works works;
    Zhurnal__V1__OutlookDay *day; /* The day that is being filled. */
};

/* Reads the diary's lines without the cache, because cached lines are already encoded. */
static bool read_diary(struct child *c, struct day_span days, bool with_next_day)
{
    struct page_list pages = {0};
    struct diary_lines lines = {0};
    zhurnal__v1__get_diary_response__init(&c->diary);
    c->diary.next_day = with_next_day ? 0 : days.to;
    bool ok = pages_of_pupil(c->source, c->pupil, days, &pages);
    for (size_t i = 0; ok && i < pages.n_at; i++) {
        ok = diary_line_add_all(c->source, pages.at[i], &lines);
    }
    for (size_t i = 0; ok && i < lines.n_at; i++) {
        Zhurnal__V1__DiaryLesson *lesson = diary_cache_read_line(c->source, lines.at[i], c->pupil);
        if (lesson != NULL && lines.at[i]->lesson == 0 && lesson->n_due == 0) {
            continue; /* The line has only homework for other pupils. */
        }
        lines.at[c->diary.n_lessons] = lines.at[i];
        ok = SOURCE_ADD(c->source, &c->diary, lessons, lesson);
    }
    lines.n_at = c->diary.n_lessons;
    return ok && diary_hours_read(c->source, c->pupil, days, &lines, &c->diary) &&
        diary_missed_read(c->source, c->pupil, &lines, &c->diary);
}

/* ---- the lines of a day ---- */

static bool add_line(struct child *c, const Line *line)
{
    Line *copy = source_new(c->source, &zhurnal__v1__outlook_line__descriptor);
    if (copy != NULL) {
        *copy = *line;
    }
    return line->homework != NULL && SOURCE_ADD(c->source, c->day, lines, copy);
}

/* Adds the works of this hour. If `hour` is NULL, it adds all remaining works of the day. */
static bool add_works(struct child *c, const Hour *hour)
{
    bool ok = true;
    for (size_t i = 0; ok && i < c->works.n_at; i++) {
        const Zhurnal__V1__PlannedWork *work = c->works.at[i];
        if (work != NULL && work->day == c->day->day &&
            (!work->lesson_is_off || c->wants_lost_works) &&
            (hour == NULL || (work->page == hour->page && work->slot == hour->slot))) {
            Line line = ZHURNAL__V1__OUTLOOK_LINE__INIT;
            line.slot = work->slot;
            line.subject_name = work->subject_name;
            line.work_kind = work->work_kind;
            line.work_title = work->title;
            line.cancelled = work->lesson_is_off;
            c->works.at[i] = NULL;
            ok = add_line(c, &line);
        }
    }
    return ok;
}

/* Whether this is real homework. Teachers write «не задано» to say that there is none. */
static bool is_task(const Zhurnal__V1__PageHomework *homework)
{
    char text[FOLD_SIZE];
    (void)fold_name(homework->text, text);
    const bool is_nothing =
        text[0] == '\0' || strcmp(text, "не задано") == 0 || strcmp(text, "не задано.") == 0;
    return !homework->is_announcement && (!is_nothing || homework->n_attachments > 0);
}

/* Whether homework may still be given for this hour. The first grade gets no homework. */
static bool is_awaited(struct child *c, const Hour *hour)
{
    const struct fact *defined =
        facts_newest(&c->source->facts, ROW_SUBJECT, hour->subject, KIND(SUBJECT_DEFINED));
    if (!hour->homework_awaited || hour->line != 0 || defined == NULL) {
        return false;
    }
    const Zhurnal__V1__Event *event = source_event(c->source, defined);
    return event->kind_case == KIND(SUBJECT_DEFINED) && event->subject_defined->homework &&
        pages_pupil_grade(c->source, c->pupil, hour->day) != 1;
}

static bool add_change(struct child *c, const Hour *hour)
{
    const bool has_new_room = hour->room_changed && hour->remote == NULL;
    if (!c->wants_changes || (hour->replaced_page == 0 && !has_new_room)) {
        return true;
    }
    Line *change = source_new(c->source, &zhurnal__v1__outlook_line__descriptor);
    if (!SOURCE_ADD(c->source, c->day, changes, change)) {
        return false;
    }
    change->slot = hour->slot;
    change->subject_name = hour->subject_name;
    change->subject_kind = hour->subject_kind;
    change->replaced_subject_name = hour->replaced_subject_name;
    change->new_room = has_new_room ? hour->room : change->new_room;
    return true;
}

static bool add_hour(struct child *c, const Hour *hour)
{
    const Zhurnal__V1__DiaryLesson *lesson =
        hour->due_line != 0 ? c->diary.lessons[hour->due_line - 1] : NULL;
    const size_t first = c->day->n_lines;
    Line line = ZHURNAL__V1__OUTLOOK_LINE__INIT;
    line.slot = hour->slot;
    line.subject_name = hour->subject_name;
    line.subject_kind = hour->subject_kind;
    if (hour->cancelled) {
        line.cancelled = true;
        line.moved = hour->moved_to_day != 0;
        return !c->wants_changes || add_line(c, &line);
    }
    if (hour->lesson_is_off) {
        return true;
    }
    bool ok = add_change(c, hour) && add_works(c, hour);
    bool has_work = ok && c->day->n_lines > first; /* The first task then shares the work's line. */
    for (size_t i = 0; ok && i < hour->n_carried + (lesson != NULL ? lesson->n_due : 0); i++) {
        const Zhurnal__V1__PageHomework *homework = lesson == NULL || i < hour->n_carried
            ? hour->carried[i]
            : lesson->due[i - hour->n_carried];
        if (is_task(homework)) {
            Line task = has_work ? *c->day->lines[--c->day->n_lines] : line;
            task.homework = subscribers_shorten(c->source, homework->text);
            task.files = (uint32_t)homework->n_attachments;
            has_work = false;
            ok = add_line(c, &task);
        }
    }
    line.homework_awaited = c->day->n_lines == first && is_awaited(c, hour);
    for (size_t i = 0; ok && i < first; i++) { /* Say "homework awaited" once per subject. */
        line.homework_awaited = line.homework_awaited &&
            (c->day->lines[i]->cancelled ||
                strcmp(c->day->lines[i]->subject_name, line.subject_name) != 0);
    }
    return ok && (!line.homework_awaited || add_line(c, &line));
}

/* Returns the day, or NULL if neither the timetable nor the calendar has anything for it. */
static const Zhurnal__V1__PupilDay *find_day(const struct child *c, uint32_t day)
{
    for (size_t i = 0; i < c->diary.n_days; i++) {
        if (c->diary.days[i]->day == day) {
            return c->diary.days[i];
        }
    }
    return NULL;
}

static bool read_day(struct child *c, uint32_t day)
{
    const Zhurnal__V1__PupilDay *planned = find_day(c, day);
    c->day = source_new(c->source, &zhurnal__v1__outlook_day__descriptor);
    if (c->day == NULL) {
        return false;
    }
    c->day->day = day;
    if (planned != NULL) {
        c->day->state = planned->state;
        c->day->reason = planned->reason;
        c->day->has_lost_lessons =
            planned->state == DAY_STATE(OFF) && (planned->is_day_off || planned->usual_slot != 0);
        c->day->first_slot = planned->begin_slot;
        c->day->first_minute = planned->begin_minute;
        c->day->remote = planned->state == DAY_STATE(DISTANT);
    }
    bool ok = true;
    for (size_t i = 0; ok && i < c->diary.n_hours; i++) {
        ok = c->diary.hours[i]->day != day || add_hour(c, c->diary.hours[i]);
    }
    return ok && add_works(c, NULL);
}

static bool is_day_off(const struct child *c, uint32_t day)
{
    return find_day(c, day) != NULL && find_day(c, day)->is_day_off;
}

/* Adds the days after `after`, the day in c->diary. Of several days off the first is named. */
static bool add_days(struct child *c, uint32_t after, Zhurnal__V1__Outlook *outlook)
{
    const uint32_t school_day = c->diary.next_school_day;
    const bool names_day_off = c->with_days && !is_day_off(c, after);
    const struct day_span days = {fact_day_beside(after, 1),
        school_day != 0 ? school_day : civil_day_add(after, DAYS_WITHOUT_TIMETABLE)};
    bool ok =
        read_diary(c, days, false) && planned_works_of_pupil(c->source, c->pupil, days, &c->works);
    for (uint32_t day = days.from; ok && day <= days.to; day = fact_day_beside(day, 1)) {
        const bool is_named =
            day == school_day || (day == days.from && names_day_off && is_day_off(c, day));
        ok = read_day(c, day) &&
            ((c->day->n_lines == 0 && !is_named) || SOURCE_ADD(c->source, outlook, days, c->day));
    }
    return ok;
}

/* ---- the tasks of a changed day ---- */

static bool add_moved_on(struct child *c, const Hour *hour)
{
    bool ok = true;
    for (size_t i = 0; ok && i < hour->n_carried; i++) {
        Line line = ZHURNAL__V1__OUTLOOK_LINE__INIT;
        if (hour->carried[i]->due_day == c->day->day && is_task(hour->carried[i])) {
            line.subject_name = hour->subject_name;
            line.homework = subscribers_shorten(c->source, hour->carried[i]->text);
            line.files = (uint32_t)hour->carried[i]->n_attachments;
            line.carried_to_day = hour->day;
            ok = add_line(c, &line);
        }
    }
    return ok;
}

bool outlooks_put_tasks(struct source *source, uint64_t pupil, Zhurnal__V1__DayChange *change)
{
    struct child c = {.source = source, .pupil = pupil, .wants_lost_works = true};
    const uint32_t day = change->after->day;
    const struct day_span days = {day, civil_day_add(day, CARRIED_DAYS)};
    bool ok = read_diary(&c, days, false) &&
        planned_works_of_pupil(source, pupil, (struct day_span){day, day}, &c.works) &&
        read_day(&c, day);
    for (size_t i = 0; ok && i < c.diary.n_hours; i++) {
        ok = add_moved_on(&c, c.diary.hours[i]);
    }
    change->tasks = ok ? c.day->lines : NULL;
    change->n_tasks = ok ? c.day->n_lines : 0;
    return ok;
}

/* ---- one child ---- */

static bool ends_with(struct bytes text, const char *end)
{
    const size_t size = strlen(end);
    return text.size > size && memcmp(text.data + text.size - size, end, size) == 0;
}

static bool fill(
    struct child *c, uint64_t class_id, Zhurnal__V1__Notice *notification, const unsigned topics)
{
    Zhurnal__V1__Outlook *outlook = source_new(c->source, &zhurnal__v1__outlook__descriptor);
    struct source_name name;
    if (outlook == NULL ||
        !read_diary(c, (struct day_span){notification->day, notification->day},
            HAS_TOPIC(topics, HOMEWORK))) {
        return false;
    }
    source_name_of(c->source, c->pupil, &name);
    notification->outlook = outlook;
    notification->given_name = source_text(c->source, name.given_name);
    outlook->is_boy = ends_with(name.patronymic, "ич");
    outlook->is_girl = ends_with(name.patronymic, "вна") || ends_with(name.patronymic, "чна");
    outlook->class_name = source_class_name(c->source, class_id);
    if (HAS_TOPIC(topics, ABSENCE) && c->diary.n_missed_days > 0) {
        outlook->missed_whole_day = c->diary.missed_days[0]->whole_day;
        outlook->lacks_reason = c->diary.missed_days[0]->absence_reason == 0 &&
            !(c->with_days && c->diary.missed_days[0]->reported);
    }
    return notification->given_name != NULL && outlook->class_name != NULL &&
        (!HAS_TOPIC(topics, HOMEWORK) || add_days(c, notification->day, outlook));
}

/* ---- the subscribers ---- */

struct response {
    struct source *source;
    struct source *diaries; /* Reads the diaries as of the index that the digest describes. */
    bool with_days;
    Zhurnal__V1__ListNoticesResponse *reply;
    Zhurnal__V1__Notice draft;
    uint32_t today;
};

static bool add_child(struct response *r, const struct fact *subscription, uint64_t pupil)
{
    const struct fact *enrolment = people_enrolment(&r->source->facts, pupil, r->today);
    struct child c = {.source = r->diaries,
        .pupil = pupil,
        .wants_changes = HAS_TOPIC(subscribers_all_topics(subscription), TIMETABLE),
        .with_days = r->with_days};
    if (enrolment == NULL) {
        return true;
    }
    r->draft.ref->pupil = pupil;
    Zhurnal__V1__Notice *notification =
        subscribers_notification(r->source, subscription, &r->draft);
    return SOURCE_ADD(r->source, r->reply, notices, notification) &&
        fill(&c, enrolment->move.to, notification, subscription->subscription.digest_topics);
}

static bool add_children(struct response *r, const struct fact *subscription)
{
    const uint64_t person = subscription->subscription.person;
    bool ok = add_child(r, subscription, person);
    FOR_EACH_CHILD (link, &r->source->facts, person, r->today) {
        ok = ok && add_child(r, subscription, link.pupil);
    }
    return ok;
}

static bool has_outlooks(
    const struct fact *subscription, const Zhurnal__V1__DigestProgress *digests)
{
    return subscription->subscription.digest_hour == digests->hour &&
        subscribers_gets_long_texts(subscription) &&
        notifications_digest_start(subscription, digests->from_index) <= digests->through_index;
}

bool outlooks_come_in_time(const struct fact *subscription, int64_t school_ms, uint32_t day)
{
    return subscribers_gets_long_texts(subscription) &&
        HAS_TOPIC(subscription->subscription.digest_topics, HOMEWORK) &&
        subscribers_next_digest_ms(school_ms, subscription->subscription.digest_hour) <
        civil_day_number(day) * MS_IN_DAY + (int64_t)OUTLOOKS_SCHOOL_HOUR * MS_IN_HOUR;
}

/* Returns the day after which a daily digest begins to list lessons and homework. A digest that is
 * delayed keeps its day until noon. */
static uint32_t day_told(uint32_t hour, int64_t school_ms)
{
    const int64_t hour_ms = (int64_t)hour * MS_IN_HOUR;
    const bool is_during_lessons = hour >= OUTLOOKS_SCHOOL_HOUR && hour_ms < OUTLOOKS_NOON_MS;
    return civil_day_of_number(
        (school_ms - (is_during_lessons ? hour_ms : OUTLOOKS_NOON_MS)) / MS_IN_DAY);
}

bool outlooks_read(struct source *source, const Zhurnal__V1__ListNoticesRequest *asked,
    Zhurnal__V1__ListNoticesResponse *reply)
{
    Zhurnal__V1__NoticeRef ref = ZHURNAL__V1__NOTICE_REF__INIT;
    const uint64_t days_index = asked->with_days ? notifications_days_through(&source->facts) : 0;
    struct source diaries = {0};
    struct response r = {.source = source,
        .diaries = days_index != 0 ? &diaries : source,
        .with_days = asked->with_days,
        .reply = reply,
        .draft = ZHURNAL__V1__NOTICE__INIT};
    struct facts_walk walk;
    const struct fact *subscription;
    uint64_t last = 0;
    bool ok = true;
    ref.index = asked->digest->through_index;
    ref.event = UINT16_MAX;
    /* Read the diaries without changes that no DaysProgress covers yet. Such a change may still be
     * undone, and nobody would be notified of that. */
    source_init(&diaries, source->reader, source->facts.school,
        days_index > ref.index ? days_index : ref.index, source->arena);
    r.today = civil_day_of_number(reply->school_time_ms / MS_IN_DAY);
    r.draft.ref = &ref;
    r.draft.day = day_told(asked->digest->hour, reply->school_time_ms);
    facts_walk_open(&walk, &source->facts, ROW_SUBSCRIPTION, 0, 0);
    while (ok && (subscription = subscribers_next_with_digest(&walk)) != NULL) {
        const uint64_t person = subscription->subscription.person;
        if (person < asked->outlooks_from_person || !has_outlooks(subscription, asked->digest)) {
            continue;
        }
        if (asked->only != NULL && person != asked->only->person) {
            break;
        }
        if (last != 0 && person != last &&
            (reply->n_notices >= OUTLOOKS_MAX || source->arena->used >= ARENA_MAX)) {
            reply->next_person = person;
            break;
        }
        last = person;
        ok = contacts_is_hidden(source, subscription) || add_children(&r, subscription);
    }
    facts_walk_close(&walk);
    return ok;
}
