/* ListNotices: the notifications to send to subscribers. Each fact gives one notification for each
 * subscriber, at once or in a digest. */
#include "base/civil_day.h"
#include "base/time_units.h"
#include "journal/entry/entry.h"
#include "journal/facts/clock_resets.h"
#include "journal/facts/guardians.h"
#include "journal/facts/handed_in.h"
#include "journal/facts/notifications.h"
#include "journal/facts/people.h"
#include "journal/model/addressees.h"
#include "journal/model/excuses.h"
#include "journal/model/pages.h"
#include "journal/model/planned_works.h"
#include "journal/model/recorded.h"
#include "journal/reads/absence_sms.h"
#include "journal/reads/calls.h"
#include "journal/reads/day_notifications.h"
#include "journal/reads/diary_hours.h"
#include "journal/reads/outlooks.h"
#include "journal/reads/pending_days.h"
#include "journal/reads/subscribers.h"
#include "journal/rules/event_table.h"
#include "journal/rules/imports.h"
#include "proto/short_names.h"
#include "proto/words/words.h"

#include <stdio.h>

enum {
    /* An answer ends after this many entries, notifications or bytes of memory. */
    ENTRIES_MAX = 500,
    NOTIFICATIONS_MAX = 200,
    ARENA_MAX = 16 << 20,
    /* An entry with more notifications is read in parts, each for some of the subscribers. */
    NOTIFICATIONS_OF_ENTRY_MAX = 2000,
    /* If no digest could be sent for this many days, the next one omits older entries. */
    DIGEST_DAYS_MAX = 7,
};

#define TOPIC(name) ZHURNAL__V1__NOTICE_TOPIC__NOTICE_TOPIC_##name

struct response {
    struct reading *reading;
    struct source *source;
    const Zhurnal__V1__ListNoticesRequest *asked;
    Zhurnal__V1__ListNoticesResponse *reply;
    uint64_t index;            /* The entry that is being read. */
    size_t first;              /* The position of that entry's first notification in the reply. */
    size_t left_out;           /* How many notifications of that entry did not fit. */
    Zhurnal__V1__Notice draft; /* What all notifications of a fact have in common. */
    uint64_t page;             /* The page of that fact, or 0. */
    uint64_t origin_index;     /* Where the fact was first recorded, before any correction. */
    bool knows_start;          /* put_start() has filled in when the pupil comes to school. */
    struct fact absence; /* The absence that the fact records or changes to "late", or zeros. */
    bool is_reported;    /* Somebody of the family has told the school of that absence. */
    bool is_news;        /* False: the fact is an absence that only an SMS may report. */
};

/* ---- what a fact says ---- */

static Zhurnal__V1__NoticeTopic topic_of(const struct fact *fact)
{
    switch (fact->kind) {
    case KIND(MARK_SET):
    case KIND(FINAL_MARK_SET):
        return TOPIC(MARK);
    case KIND(ATTENDANCE_TAKEN):
        return fact->attendance.pupil != 0 ? TOPIC(ABSENCE) : TOPIC(UNSPECIFIED);
    case KIND(HOMEWORK_SET):
    case KIND(WORK_PLANNED):
        return TOPIC(HOMEWORK);
    case KIND(SUBSTITUTION_SET):
        return TOPIC(SUBSTITUTION);
    case KIND(REMINDER_SENT):
    case KIND(CHOICE_MADE):
    case KIND(MESSAGE_SENT):
        return TOPIC(MESSAGE);
    case KIND(COMMENT_ADDED):
        return handed_in_is_silent_answer(fact) ? TOPIC(UNSPECIFIED) : TOPIC(MESSAGE);
    case KIND(LESSON_CANCELLED):
    case KIND(LESSON_MOVED):
        return TOPIC(TIMETABLE);
    default:
        return TOPIC(UNSPECIFIED);
    }
}

static uint64_t pupil_of(const struct fact *fact)
{
    switch (fact->kind) {
    case KIND(MARK_SET):
        return fact->mark.pupil;
    case KIND(FINAL_MARK_SET):
        return fact->final.pupil;
    case KIND(ATTENDANCE_TAKEN):
        return fact->attendance.pupil;
    case KIND(COMMENT_ADDED):
        return fact->text.pupil;
    default:
        return 0;
    }
}

static uint64_t page_of(const struct fact *fact)
{
    switch (fact->kind) {
    case KIND(MARK_SET):
        return fact->mark.page;
    case KIND(FINAL_MARK_SET):
        return fact->final.page;
    case KIND(ATTENDANCE_TAKEN):
        return fact->attendance.page;
    case KIND(HOMEWORK_SET):
    case KIND(COMMENT_ADDED):
        return fact->text.page;
    case KIND(LESSON_CANCELLED):
    case KIND(LESSON_MOVED):
        return fact->change.page;
    case KIND(WORK_PLANNED):
        return fact->planned.page;
    case KIND(SUBSTITUTION_SET):
        return fact->substitution.held_page != 0 ? fact->substitution.held_page
                                                 : fact->substitution.page;
    default:
        return 0;
    }
}

static bool put_mark(struct response *r, uint8_t kind, uint8_t number)
{
    Zhurnal__V1__Mark *mark = source_new(r->source, &zhurnal__v1__mark__descriptor);
    if (mark != NULL) {
        mark->mark_kind = (Zhurnal__V1__MarkKind)kind;
        mark->number = number;
    }
    r->draft.mark = mark;
    return mark != NULL;
}

/* Returns when the current entry was recorded, in the school's local time. 0: it is unreadable. */
static int64_t entry_time_ms(const struct response *r)
{
    struct facts *facts = &r->source->facts;
    const struct bytes payload = source_payload(r->source, r->index);
    return payload.size > 0 ? subscribers_school_time_ms(facts,
                                  clock_resets_cap(facts, r->index, entry_recorded_at(payload)))
                            : 0;
}

static void put_work_of_mark(struct response *r, const struct fact *mark)
{
    const struct fact *work = mark->mark.work != 0
        ? facts_newest(&r->source->facts, ROW_WORK, mark->mark.work, KIND(WORK_SET))
        : NULL;
    if (work != NULL) {
        r->draft.work = mark->mark.work;
        r->draft.work_kind = (Zhurnal__V1__WorkKind)work->work.work_kind;
        r->draft.slot = mark->slot;
    }
}

/* `day` is taken from this entry's time: a moved work's own day is its first announcement's. */
static bool put_plan(struct response *r, const struct fact *fact)
{
    const Zhurnal__V1__Event *event = source_event(r->source, fact);
    const char *text = words_of(WORDS_WORK_KIND, fact->planned.work_kind)->screen;
    if (r->asked->with_works_and_substitutions) {
        r->draft.work_kind = (Zhurnal__V1__WorkKind)fact->planned.work_kind;
        text = event->kind_case == KIND(WORK_PLANNED) ? event->work_planned->title : "";
    }
    r->draft.day = civil_day_of_number(entry_time_ms(r) / MS_IN_DAY);
    r->draft.due_day = fact->planned.due_day;
    r->draft.homework = subscribers_shorten(r->source, text);
    return r->draft.homework != NULL;
}

/* A pupil's own page is named by his surname, which no notification may contain. */
static bool put_substitution(struct response *r, const struct fact *fact, const struct fact *opened)
{
    r->draft.is_for_staff = true;
    r->draft.day = fact->substitution.from_day;
    r->draft.slot = fact->slot;
    if (opened != NULL && opened->page.owner_kind != ZHURNAL__V1__PAGE_OPENED__OWNER_PUPIL) {
        r->draft.class_name = pages_owner_name(r->source, opened);
    }
    return r->draft.class_name != NULL;
}

static bool put_homework(struct response *r, const struct fact *fact)
{
    const Zhurnal__V1__Event *event = source_event(r->source, fact);
    if (event->kind_case != KIND(HOMEWORK_SET)) {
        return true;
    }
    const Zhurnal__V1__HomeworkSet *set = event->homework_set;
    const char *text =
        set->text_part != 0 ? source_part(r->source, fact, set->text_part) : set->text;
    if (r->asked->with_works_and_substitutions) {
        r->draft.work_kind = planned_works_announced_by(r->source, fact);
        text = r->draft.work_kind != 0 ? "" : text;
    }
    r->draft.due_day = set->due_day;
    r->draft.files = (uint32_t)set->n_attachments;
    r->draft.homework = text != NULL ? subscribers_shorten(r->source, text) : NULL;
    return r->draft.homework != NULL;
}

/* Returns the last day that the fact is about. Homework without a day is due within a week. */
static uint32_t last_day_of(const struct fact *fact)
{
    if (topic_of(fact) == TOPIC(TIMETABLE)) {
        return fact->change.to_day > fact->day ? fact->change.to_day : fact->day;
    }
    if (fact->kind == KIND(SUBSTITUTION_SET)) {
        return fact->substitution.to_day;
    }
    if (fact->kind != KIND(HOMEWORK_SET)) {
        return fact->kind == KIND(WORK_PLANNED) ? fact->planned.due_day : 0;
    }
    return fact->text.due_day != 0 || !civil_day_exists(fact->day)
        ? fact->text.due_day
        : civil_day_add(fact->day, DAYS_IN_WEEK);
}

/* Whether the pupil's day begins before the lesson that the notification is about. Times are
 * compared if known, because a lesson may have its own times, out of the order of slots. */
static bool comes_earlier(const struct response *r, const Zhurnal__V1__GetDiaryResponse *diary,
    const Zhurnal__V1__PupilDay *day)
{
    for (size_t i = 0; i < diary->n_hours; i++) {
        const Zhurnal__V1__DiaryHour *changed = diary->hours[i];
        const uint64_t page = changed->replaced_page != 0 ? changed->replaced_page : changed->page;
        if (page == r->page && changed->slot == r->draft.slot && changed->to_minute != 0 &&
            day->begin_minute != 0) {
            return day->begin_minute < changed->from_minute;
        }
    }
    return day->begin_slot < r->draft.slot;
}

/* Sets when the notification's pupil comes to school that day. His lessons are read in a separate
 * arena, because one entry may cancel the lessons of a whole school. */
static bool put_start(struct response *r)
{
    Zhurnal__V1__Notice *draft = &r->draft;
    Zhurnal__V1__GetDiaryResponse diary = ZHURNAL__V1__GET_DIARY_RESPONSE__INIT;
    struct source source;
    struct arena arena;
    arena_init(&arena, READING_ARENA_LIMIT);
    source_init(&source, r->source->reader, r->source->facts.school, 0, &arena);
    diary.next_day = draft->day; /* This prevents a search for the next school day. */
    const bool ok = !civil_day_exists(draft->day) ||
        diary_hours_read(&source, draft->ref->pupil, (struct day_span){draft->day, draft->day},
            &(struct diary_lines){0}, &diary);
    const Zhurnal__V1__PupilDay *day = ok && diary.n_days > 0 ? diary.days[0] : NULL;
    const bool has_lesson = day != NULL && day->begin_slot != 0;
    /* Front ends present these fields as the time to come to school. */
    draft->changes_start = !has_lesson || (day->come_slot != 0 && !comes_earlier(r, &diary, day));
    draft->first_slot = draft->changes_start && has_lesson ? day->begin_slot : 0;
    draft->first_minute = draft->changes_start && has_lesson ? day->begin_minute : 0;
    r->knows_start = true;
    arena_reset(&arena);
    return ok;
}

static uint64_t subject_of(const struct response *r, uint64_t page)
{
    const struct fact *opened = pages_find(r->source, page);
    return opened != NULL ? opened->page.subject : 0;
}

static bool put_fact(struct response *r, const struct fact *fact)
{
    r->draft.topic = topic_of(fact);
    r->draft.day = fact->day;
    r->draft.last_day = last_day_of(fact);
    r->draft.recorded_at_ms = r->draft.taken_back ? 0 : fact->recorded_at_ms;
    r->draft.is_comment = fact->kind == KIND(COMMENT_ADDED);
    r->draft.is_reminder = fact->kind == KIND(REMINDER_SENT);
    r->draft.is_new_answer = fact->kind == KIND(CHOICE_MADE);
    r->page = page_of(fact);
    r->draft.subject_name = source_subject_name(r->source, subject_of(r, r->page));
    switch (fact->kind) {
    case KIND(MARK_SET):
        put_work_of_mark(r, fact);
        return put_mark(r, fact->mark.mark_kind, fact->mark.number);
    case KIND(FINAL_MARK_SET):
        r->draft.for_period = true;
        return put_mark(r, fact->final.mark_kind, fact->final.number);
    case KIND(ATTENDANCE_TAKEN):
        r->draft.absence = (Zhurnal__V1__AttendanceCode)fact->attendance.code;
        r->draft.late_minutes = fact->attendance.late_minutes;
        return true;
    case KIND(HOMEWORK_SET):
        return put_homework(r, fact);
    case KIND(WORK_PLANNED):
        return put_plan(r, fact);
    case KIND(SUBSTITUTION_SET):
        return put_substitution(r, fact, pages_find(r->source, page_of(fact)));
    case KIND(LESSON_CANCELLED):
    case KIND(LESSON_MOVED):
        r->draft.subject_kind = source_subject_kind(r->source, subject_of(r, r->page));
        r->draft.slot = fact->slot;
        r->draft.moved_to_day = fact->change.to_day;
        r->draft.moved_to_slot = fact->change.to_slot;
        return true;
    default:
        return true;
    }
}

/* ---- one notification ---- */

/* Returns the notification of the same event for the same subscriber, or NULL. A guardian of two
 * pupils gets a message to their class once. */
static Zhurnal__V1__Notice *find_notification(
    const struct response *r, const Zhurnal__V1__NoticeRef *ref)
{
    for (size_t i = r->first; i < r->reply->n_notices; i++) {
        const Zhurnal__V1__NoticeRef *other = r->reply->notices[i]->ref;
        if (other->event == ref->event && other->pupil == ref->pupil &&
            other->person == ref->person && other->channel == ref->channel &&
            other->device == ref->device) {
            return r->reply->notices[i];
        }
    }
    return NULL;
}

/* Whether the subscriber was told of the fact's first version in an earlier notification. If a fact
 * is corrected before its daily digest is sent, the digest has only the last value. */
static bool knows_origin(const struct response *r, const struct fact *subscription)
{
    const Zhurnal__V1__DigestProgress *digest = r->asked->digest;
    return digest != NULL
        ? r->origin_index <= notifications_digest_start(subscription, digest->from_index)
        : r->origin_index < r->index;
}

/* Whether the fact is about a day that has begun when the next digest of this hour comes. */
static bool misses_digest(const struct response *r, uint32_t hour)
{
    const bool is_homework = r->draft.topic == TOPIC(HOMEWORK);
    const bool is_substitution = r->draft.topic == TOPIC(SUBSTITUTION);
    if (r->draft.last_day == 0 && !is_substitution) {
        return false;
    }
    const int64_t at_ms = entry_time_ms(r);
    const uint32_t today = civil_day_of_number(at_ms / MS_IN_DAY);
    const uint32_t first_day = is_substitution && r->draft.day < today ? today : r->draft.day;
    const uint32_t days[] = {is_homework ? r->draft.due_day : first_day,
        is_homework ? r->draft.former_due_day : r->draft.moved_to_day};
    const int64_t digest_ms = subscribers_next_digest_ms(at_ms, hour);
    /* Homework that is recorded after the lesson for which it is due is of no use. */
    const int64_t useful_ms = is_homework ? OUTLOOKS_NOON_MS : MS_IN_DAY;
    bool misses = false;
    for (size_t i = 0; i < sizeof days / sizeof *days && !misses; i++) {
        const int64_t day_ms =
            civil_day_exists(days[i]) ? civil_day_number(days[i]) * MS_IN_DAY : 0;
        misses = at_ms < day_ms + useful_ms &&
            day_ms + (int64_t)OUTLOOKS_SCHOOL_HOUR * MS_IN_HOUR <= digest_ms;
    }
    return misses;
}

static bool is_wanted(const struct response *r, const struct fact *subscription)
{
    const Zhurnal__V1__DigestProgress *digest = r->asked->digest;
    const bool is_at_once = (subscription->subscription.topics >> r->draft.topic & 1) != 0;
    const bool is_in_digest = (subscription->subscription.digest_topics >> r->draft.topic & 1) != 0;
    const Zhurnal__V1__NoticeRef *only = r->asked->only;
    if (only != NULL) { /* A sender has taken it on, so a changed digest hour must not drop it. */
        return subscribers_is_named_by(subscription, only) && (is_at_once || is_in_digest);
    }
    if (r->draft.taken_back && !knows_origin(r, subscription)) {
        return false;
    }
    if (digest == NULL) {
        return subscription->subscription.since_index < r->index &&
            (is_at_once ||
                (is_in_digest && misses_digest(r, subscription->subscription.digest_hour)));
    }
    return is_in_digest && subscription->subscription.digest_hour == digest->hour &&
        notifications_digest_start(subscription, digest->from_index) < r->index &&
        !misses_digest(r, digest->hour);
}

/* Whether the person needs no notification of a reported absence: its reporter, and the pupil. */
static bool knows_absence(const struct response *r, uint64_t person)
{
    const uint64_t pupil = r->absence.attendance.pupil;
    return r->is_reported &&
        (person == pupil || excuses_is_reported(r->source, pupil, r->absence.day, person));
}

/* Whether the answer takes this person's notification. A large entry is split into parts by person,
 * so a subscription that changes meanwhile moves nobody else to another part. */
static bool has_room(struct response *r, uint64_t person)
{
    /* A factor for hashing, because ids may be evenly spaced. */
    const uint64_t SPREAD = UINT64_C(0x9E3779B97F4A7C15);
    if (r->asked->parts != 0) {
        return (person * SPREAD >> 32) % r->asked->parts + 1 == r->asked->part;
    }
    r->left_out += r->reply->n_notices - r->first >= NOTIFICATIONS_OF_ENTRY_MAX;
    return r->left_out == 0;
}

static bool add_notification(void *arg, const struct fact *subscription)
{
    struct response *r = arg;
    uint64_t page = 0;
    const uint64_t person = subscription->subscription.person;
    if (!is_wanted(r, subscription) || knows_absence(r, person) || !has_room(r, person)) {
        return true;
    }
    const bool is_of_day = r->asked->digest == NULL && absence_sms_covers(&r->absence) &&
        subscription->subscription.channel == ZHURNAL__V1__NOTICE_CHANNEL__NOTICE_CHANNEL_SMS;
    if (is_of_day &&
        !absence_sms_find(
            r->source, &r->absence, r->absence.index != r->index, subscription, &page)) {
        return false;
    }
    if (is_of_day ? page == 0 : !r->is_news) {
        return true;
    }
    if (r->draft.topic == TOPIC(TIMETABLE) && !r->knows_start && !put_start(r)) {
        return false;
    }
    Zhurnal__V1__Notice *notification =
        subscribers_notification(r->source, subscription, &r->draft);
    if (notification == NULL) {
        return false;
    }
    notification->corrected = !notification->taken_back && knows_origin(r, subscription);
    notification->subject_name =
        is_of_day && (int)notification->absence == r->absence.attendance.code
        ? source_subject_name(r->source, subject_of(r, page))
        : notification->subject_name;
    /* A voided lesson voids several facts. Only one is reported, and a mark is preferred. */
    Zhurnal__V1__Notice *other = find_notification(r, notification->ref);
    if (other != NULL && other->topic > notification->topic) {
        *other = *notification;
    }
    return notification->subject_name != NULL &&
        (other != NULL || SOURCE_ADD(r->source, r->reply, notices, notification));
}

/* ---- whom a fact concerns ---- */

/* Names the parent who has reported the absence, unless that parent is restricted now. */
static bool put_reporter(struct response *r, uint64_t pupil)
{
    FOR_EACH_GUARDIAN (link, r->reading->access.facts, pupil, r->reading->access.today) {
        if (!excuses_is_reported(r->source, pupil, r->absence.day, link.guardian)) {
            continue;
        }
        struct source_name name;
        source_name_of(r->source, link.guardian, &name);
        r->draft.reporter = link.guardian;
        const size_t size = name.given_name.size + name.patronymic.size + sizeof " ";
        r->draft.reported_by = arena_alloc(r->source->arena, size);
        if (r->draft.reported_by != NULL) {
            snprintf(r->draft.reported_by, size, "%.*s%s%.*s", (int)name.given_name.size,
                (const char *)name.given_name.data, name.patronymic.size > 0 ? " " : "",
                (int)name.patronymic.size, (const char *)name.patronymic.data);
        }
        return r->draft.reported_by != NULL;
    }
    return true;
}

static bool add_for_pupil(struct response *r, uint64_t pupil)
{
    struct source_name name;
    source_name_of(r->source, pupil, &name);
    r->draft.ref->pupil = pupil;
    r->knows_start = false;
    r->draft.given_name = source_text(r->source, name.given_name);
    return r->draft.given_name != NULL && (!r->is_reported || put_reporter(r, pupil)) &&
        subscribers_of_pupil(r->reading, pupil, add_notification, r);
}

static bool add_for_page(struct response *r, const struct fact *fact)
{
    const struct fact *opened = pages_find(r->source, page_of(fact));
    struct pupil_ids ids = {0};
    if (opened == NULL) {
        return true;
    }
    if (opened->page.owner_kind == ZHURNAL__V1__PAGE_OPENED__OWNER_PUPIL) {
        return add_for_pupil(r, opened->page.owner);
    }
    bool ok = pages_pupils_ever(r->source, opened, &ids);
    const uint32_t day = fact->kind == KIND(WORK_PLANNED) ? fact->planned.due_day : fact->day;
    for (size_t i = 0; ok && i < ids.count; i++) {
        ok = people_on_page(&r->source->facts, opened, ids.at[i], day) == NULL ||
            add_for_pupil(r, ids.at[i]);
    }
    return ok;
}

static bool add_homework(struct response *r, const struct fact *fact)
{
    const Zhurnal__V1__Event *event = source_event(r->source, fact);
    if (event->kind_case != KIND(HOMEWORK_SET) || event->homework_set->n_pupils == 0) {
        return add_for_page(r, fact);
    }
    bool ok = true;
    for (size_t i = 0; ok && i < event->homework_set->n_pupils; i++) {
        ok = add_for_pupil(r, event->homework_set->pupils[i]);
    }
    return ok;
}

static bool add_reader(void *arg, uint64_t person, uint64_t pupil, bool is_of_work)
{
    struct response *r = arg;
    (void)pupil;
    r->draft.is_for_staff = is_of_work;
    return (r->asked->only != NULL && r->asked->only->person != person) ||
        subscribers_person(r->reading, person, add_notification, r);
}

/* ---- what is news ---- */

/* Returns the previous (is_before) or the next version of the fact, or NULL if there is none. A
 * corrected roll call repeats all its absences, and may leave pupils out. */
static const struct fact *other_version(struct response *r, const struct fact *fact, bool is_before)
{
    const struct fact_list list = event_table_first_row(&r->source->facts, fact);
    for (size_t i = 0; i < list.count; i++) {
        const struct fact *other = &list.at[i];
        const struct fact *older = is_before ? other : fact;
        const struct fact *newer = is_before ? fact : other;
        if (older->gone_index == newer->index && older->gone_event == newer->event &&
            (older->index != newer->index || older->event != newer->event) &&
            other->kind == fact->kind && pupil_of(other) == pupil_of(fact)) {
            return other;
        }
    }
    return NULL;
}

/* Whether a correction tells a family nothing new. */
static bool says_same(const struct fact *a, const struct fact *b)
{
    if (topic_of(a) == TOPIC(TIMETABLE)) {
        return a->change.to_day == b->change.to_day && a->change.to_slot == b->change.to_slot;
    }
    if (a->kind == KIND(WORK_PLANNED)) {
        return a->planned.due_day == b->planned.due_day &&
            a->planned.work_kind == b->planned.work_kind;
    }
    return a->kind == KIND(ATTENDANCE_TAKEN) && a->attendance.code == b->attendance.code &&
        a->attendance.late_minutes == b->attendance.late_minutes;
}

static bool holds_still(struct response *r, const struct fact *fact)
{
    while (fact != NULL && fact->gone_index != 0) {
        const struct fact *next = other_version(r, fact, false);
        fact = next != NULL && says_same(fact, next) ? next : NULL;
    }
    return fact != NULL;
}

static uint64_t origin_of(struct response *r, const struct fact *fact)
{
    uint64_t index = 0;
    for (; fact != NULL; fact = other_version(r, fact, true)) {
        index = fact->index;
    }
    return index;
}

static bool is_past(const struct response *r, const struct fact *fact)
{
    const Zhurnal__V1__DigestProgress *digest = r->asked->digest;
    const uint32_t last_day = last_day_of(fact);
    const int64_t trusted_ms = r->source->reader->now_ms - r->source->reader->unsure_ms;
    const int64_t school_ms = r->reply->school_time_ms - r->source->reader->unsure_ms;
    const uint32_t today = civil_day_of_number(school_ms / MS_IN_DAY);
    const bool is_afternoon = digest != NULL && school_ms % MS_IN_DAY >= OUTLOOKS_NOON_MS;
    const bool is_too_old = digest != NULL && fact->index == r->index &&
        trusted_ms - fact->recorded_at_ms > (int64_t)DIGEST_DAYS_MAX * MS_IN_DAY;
    return is_too_old ||
        (last_day != 0 && (last_day < today || (last_day == today && is_afternoon)));
}

/* Whether this cancelled or moved lesson is left to day_notifications.h to report. */
static bool is_left_to_days(const struct response *r, const struct fact *fact)
{
    const struct fact *claim = notifications_days(&r->source->facts);
    return r->asked->with_days && r->asked->digest == NULL && claim != NULL &&
        r->index > claim->notifications.first_index &&
        last_day_of(fact) <
        civil_day_of_number(entry_time_ms(r) / MS_IN_DAY + DAY_NOTIFICATIONS_DAYS);
}

/* Returns false if there is nothing to report. A fact that was corrected since is reported with its
 * correction. Facts imported from the school's former journal are not reported. */
static bool find_news(struct response *r, const struct fact *fact)
{
    const Zhurnal__V1__NoticeTopic topic = topic_of(fact);
    const bool is_comment = fact->kind == KIND(COMMENT_ADDED);
    const bool is_absence = absence_sms_covers(fact);
    if (topic == TOPIC(UNSPECIFIED) || imports_made(fact) || is_past(r, fact) ||
        (!r->asked->with_all_topics && (is_comment || topic == TOPIC(TIMETABLE))) ||
        (!r->asked->with_works_and_substitutions && topic == TOPIC(SUBSTITUTION)) ||
        (topic == TOPIC(ABSENCE) &&
            !pages_counts_absences(r->source, pages_find(r->source, page_of(fact)))) ||
        (topic == TOPIC(TIMETABLE) && is_left_to_days(r, fact))) {
        return false;
    }
    r->is_reported =
        is_absence && excuses_is_reported(r->source, fact->attendance.pupil, fact->day, 0);
    r->absence = is_absence ? *fact : (struct fact){0};
    if (fact->index != r->index) {
        r->draft.taken_back = r->is_news = true;
        return !is_comment && fact->gone_index == r->index && other_version(r, fact, false) == NULL;
    }
    const struct fact *before = other_version(r, fact, true);
    if (topic == TOPIC(HOMEWORK) && before != NULL && last_day_of(before) != last_day_of(fact)) {
        r->draft.former_due_day = last_day_of(before);
    }
    if (!is_absence && before != NULL && absence_sms_covers(before)) {
        r->absence = *before;
    }
    r->is_news = (before == NULL || !says_same(before, fact)) && holds_still(r, fact);
    return r->is_news || is_absence;
}

static bool add_concerned(struct response *r, const struct fact *fact)
{
    switch (fact->kind) {
    case KIND(MESSAGE_SENT):
    case KIND(REMINDER_SENT):
    case KIND(CHOICE_MADE):
        return addressees_each(r->reading, fact, add_reader, r);
    case KIND(SUBSTITUTION_SET):
        return dismissals_is_gone(
                   &r->source->facts, fact->substitution.substitute, r->reading->access.today) ||
            subscribers_person(r->reading, fact->substitution.substitute, add_notification, r);
    case KIND(HOMEWORK_SET):
        return add_homework(r, fact);
    case KIND(LESSON_CANCELLED):
    case KIND(LESSON_MOVED):
    case KIND(WORK_PLANNED):
        return add_for_page(r, fact);
    default:
        return add_for_pupil(r, pupil_of(fact));
    }
}

static bool add_fact(void *arg, uint32_t k, const struct fact *fact)
{
    struct response *r = arg;
    Zhurnal__V1__NoticeRef ref = ZHURNAL__V1__NOTICE_REF__INIT;
    const struct fact said = *fact; /* A copy, because rows may move while others are read. */
    zhurnal__v1__notice__init(&r->draft);
    if ((r->asked->only != NULL && r->asked->only->event != k) || !find_news(r, &said)) {
        return true;
    }
    ref.index = r->index;
    ref.event = k;
    r->draft.ref = &ref;
    r->origin_index = origin_of(r, &said);
    bool ok = put_fact(r, &said) && add_concerned(r, &said);
    r->draft.ref = NULL;
    return ok;
}

/* from_index 0 is refused, because a source reads index 0 as "now". Only the first DaysProgress
 * begins at 0, and it has no notifications. */
static int read_days(struct reading *reading, const Zhurnal__V1__ListNoticesRequest *asked,
    Zhurnal__V1__ListNoticesResponse *reply)
{
    const Zhurnal__V1__ChangedDaysQuery *query = asked->changed_days;
    if (query != NULL &&
        (query->from_index == 0 || query->from_index >= query->through_index ||
            query->through_index > reply->index || query->day < RANGES_FIRST_DAY ||
            query->day > RANGES_LAST_DAY || !civil_day_exists(query->day))) {
        return error_set(reading->err, STATUS_INVALID,
            "changed_days needs a day, as 20261123, and 0 < from_index < through_index. Ask with "
            "min_index, so that the node has through_index");
    }
    const bool ok = asked->asks_pending_days ? pending_days_read(&reading->source, asked, reply)
                                             : day_notifications_read(reading, asked, reply);
    return ok ? STATUS_OK : reading_no_memory(reading);
}

int reads_list_notices(struct reading *reading, const void *request, void *reply)
{
    const Zhurnal__V1__ListNoticesRequest *asked = request;
    const Zhurnal__V1__DigestProgress *digest = asked->digest;
    Zhurnal__V1__ListNoticesResponse *out = reply;
    struct source *source = &reading->source;
    struct response r = {.reading = reading, .source = source, .asked = asked, .reply = out};
    const uint64_t last =
        digest != NULL && digest->through_index < out->index ? digest->through_index : out->index;
    reading->with_push = asked->with_push;
    out->school_time_ms = subscribers_school_time_ms(&source->facts, source->reader->now_ms);
    out->unsure_ms = source->reader->unsure_ms;
    out->progress_index = notifications_through(&source->facts);
    out->through_index = asked->after_index != 0 ? asked->after_index
        : digest != NULL                         ? subscribers_digests_start(&source->facts, digest)
                                                 : out->progress_index;
    if (digest != NULL && asked->outlooks_from_person != 0) {
        return outlooks_read(source, asked, out) ? STATUS_OK : reading_no_memory(reading);
    }
    if (asked->asks_pending_days || asked->changed_days != NULL) {
        return read_days(reading, asked, out);
    }
    const size_t entries = asked->only != NULL || asked->parts != 0 ? 1 : ENTRIES_MAX;
    bool ok = !asked->with_due_digest || subscribers_put_due_digest(source, out);
    for (size_t i = 0; ok && i < entries && out->through_index < last &&
         out->n_notices < NOTIFICATIONS_MAX && source->arena->used < ARENA_MAX;
         i++) {
        r.index = ++out->through_index;
        r.first = out->n_notices;
        ok = recorded_each(source, r.index, add_fact, &r);
    }
    if (r.left_out > 0) { /* Parts differ in size, so aim at half of the maximum for each. */
        out->parts = (uint32_t)(2 * r.left_out / NOTIFICATIONS_OF_ENTRY_MAX + 3);
    }
    return ok ? STATUS_OK : reading_no_memory(reading);
}
