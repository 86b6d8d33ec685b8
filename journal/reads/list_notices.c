/* ListNotices: what is to be sent to those who have subscribed. Each fact is one notice for each of
 * them, at once or in a digest. */
#include "base/civil_day.h"
#include "base/time_units.h"
#include "journal/entry/kind.h"
#include "journal/facts/notices.h"
#include "journal/facts/people.h"
#include "journal/reads/calls.h"
#include "journal/reads/diary_hours.h"
#include "journal/reads/shared/pages.h"
#include "journal/reads/shared/recorded.h"
#include "journal/reads/subscribers.h"
#include "journal/rules/event_table.h"
#include "journal/rules/imports.h"
#include "journal/rules/lessons.h"

enum {
    /* An answer ends after so many entries or notices, or so much memory. */
    ENTRIES_MAX = 500,
    NOTICES_MAX = 200,
    ARENA_MAX = 16 << 20,
    /* Whoever records so much at once imports old records: further notices of the entry are left
     * out. */
    NOTICES_OF_ENTRY_MAX = 2000,
    HOMEWORK_LETTERS = 300,
    /* If no digest could be sent for so long, the next one leaves out what was recorded earlier. */
    DIGEST_DAYS_MAX = 7,
    NOON = 12, /* A later digest leaves out what was for that day's lessons. */
};

#define TOPIC(name) ZHURNAL__V1__NOTICE_TOPIC__NOTICE_TOPIC_##name

struct response {
    struct reading *reading;
    struct source *source;
    const Zhurnal__V1__ListNoticesRequest *asked;
    Zhurnal__V1__ListNoticesResponse *reply;
    uint64_t index;            /* The entry that is read now, */
    size_t first;              /* and its first notice in the reply. */
    Zhurnal__V1__Notice draft; /* What all notices of a fact have in common. */
    uint64_t origin_index;     /* Where the fact was first recorded, before any correction. */
    bool knows_start;          /* The draft says when its pupil comes to school. */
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
        return TOPIC(HOMEWORK);
    case KIND(MESSAGE_SENT):
    case KIND(COMMENT_ADDED):
        return TOPIC(MESSAGE);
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

/* The first letters of a text. */
static char *shorten(struct source *source, const char *text)
{
    size_t size = 0;
    for (size_t letters = 0; text[size] != '\0'; size++) {
        bool begins_letter = ((unsigned char)text[size] & 0xC0) != 0x80;
        if (begins_letter && letters++ == HOMEWORK_LETTERS) {
            break;
        }
    }
    return arena_copy(source->arena, text, size);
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
    r->draft.due_day = set->due_day;
    r->draft.files = (uint32_t)set->n_attachments;
    r->draft.homework = text != NULL ? shorten(r->source, text) : NULL;
    return r->draft.homework != NULL;
}

/* Homework without a day is for the next lesson, which is within a week. */
static uint32_t last_day_of(const struct fact *fact)
{
    enum { WEEK_DAYS = 7 };
    if (topic_of(fact) == TOPIC(TIMETABLE)) {
        return fact->change.to_day > fact->day ? fact->change.to_day : fact->day;
    }
    if (fact->kind != KIND(HOMEWORK_SET)) {
        return 0;
    }
    return fact->text.due_day != 0 || !civil_day_exists(fact->day)
        ? fact->text.due_day
        : civil_day_of_number(civil_day_number(fact->day) + WEEK_DAYS);
}

/* When the draft's pupil comes to school on its day. A whole school's lessons may be cancelled at
 * once, so the pupil's hours are read in an arena of their own. */
static bool put_start(struct response *r)
{
    Zhurnal__V1__Notice *draft = &r->draft;
    Zhurnal__V1__GetDiaryResponse diary = ZHURNAL__V1__GET_DIARY_RESPONSE__INIT;
    const Zhurnal__V1__DiaryHour *first = NULL;
    struct source source;
    struct arena arena;
    arena_init(&arena, READING_ARENA_LIMIT);
    source_init(&source, r->source->reader, r->source->facts.school, 0, &arena);
    diary.next_day = draft->day; /* So the next school day is not sought. */
    const bool ok = !civil_day_exists(draft->day) ||
        diary_hours_read(&source, draft->ref->pupil, (struct day_span){draft->day, draft->day},
            &(struct diary_lines){0}, &diary);
    for (size_t i = 0; ok && i < diary.n_hours && first == NULL; i++) {
        first = diary.hours[i]->cancelled ? NULL : diary.hours[i];
    }
    draft->changes_start = first == NULL || first->slot >= draft->slot;
    draft->first_slot = draft->changes_start && first != NULL ? first->slot : 0;
    draft->first_minute = draft->changes_start && first != NULL ? first->from_minute : 0;
    r->knows_start = true;
    arena_reset(&arena);
    return ok;
}

static bool put_fact(struct response *r, const struct fact *fact)
{
    const struct fact *opened = pages_find(r->source, page_of(fact));
    r->draft.topic = topic_of(fact);
    r->draft.day = fact->day;
    r->draft.last_day = last_day_of(fact);
    r->draft.recorded_at_ms = r->draft.taken_back ? 0 : fact->recorded_at_ms;
    r->draft.is_comment = fact->kind == KIND(COMMENT_ADDED);
    r->draft.subject_name =
        source_subject_name(r->source, opened != NULL ? opened->page.subject : 0);
    switch (fact->kind) {
    case KIND(MARK_SET):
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
    case KIND(LESSON_CANCELLED):
    case KIND(LESSON_MOVED):
        r->draft.slot = fact->slot;
        r->draft.moved_to_day = fact->change.to_day;
        r->draft.moved_to_slot = fact->change.to_slot;
        return true;
    default:
        return true;
    }
}

/* ---- one notice ---- */

/* The notice of the same event for the same subscriber; NULL: there is none. A guardian of two
 * pupils gets a message to their class once. */
static Zhurnal__V1__Notice *find_notice(const struct response *r, const Zhurnal__V1__NoticeRef *ref)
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

/* Whether the subscriber has heard of the fact's first version: that entry was before this
 * message's. A digest has only the last value of what was corrected within its own day. */
static bool knows_origin(const struct response *r, const struct fact *subscription)
{
    const Zhurnal__V1__DigestProgress *digest = r->asked->digest;
    return digest != NULL
        ? r->origin_index <= notices_digest_start(subscription, digest->from_index)
        : r->origin_index < r->index;
}

static bool is_wanted(const struct response *r, const struct fact *subscription)
{
    const Zhurnal__V1__DigestProgress *digest = r->asked->digest;
    if (r->draft.taken_back && !knows_origin(r, subscription)) {
        return false;
    }
    if (digest == NULL) {
        return (subscription->subscription.topics >> r->draft.topic & 1) != 0 &&
            subscription->subscription.since_index < r->index;
    }
    return (subscription->subscription.digest_topics >> r->draft.topic & 1) != 0 &&
        subscription->subscription.digest_hour == digest->hour &&
        notices_digest_start(subscription, digest->from_index) < r->index;
}

/* Of subscribers_cb. */
static bool add_notice(void *arg, const struct fact *subscription)
{
    struct response *r = arg;
    if (!is_wanted(r, subscription) || r->reply->n_notices - r->first >= NOTICES_OF_ENTRY_MAX) {
        return true;
    }
    if (r->draft.topic == TOPIC(TIMETABLE) && !r->knows_start && !put_start(r)) {
        return false;
    }
    Zhurnal__V1__NoticeRef *ref = source_new(r->source, &zhurnal__v1__notice_ref__descriptor);
    if (ref == NULL) {
        return false;
    }
    *ref = *r->draft.ref;
    ref->person = subscription->subscription.person;
    ref->channel = (Zhurnal__V1__NoticeChannel)subscription->subscription.channel;
    ref->device = subscription->subscription.device;
    /* Of what went with a voided lesson, a pupil's mark is told in place of the rest. */
    Zhurnal__V1__Notice *other = find_notice(r, ref);
    if (other != NULL && other->topic <= r->draft.topic) {
        return true;
    }
    Zhurnal__V1__Notice *notice =
        other != NULL ? other : source_new(r->source, &zhurnal__v1__notice__descriptor);
    if (notice == NULL) {
        return false;
    }
    const Zhurnal__V1__SubscriptionSet *set = subscribers_event(r->source, subscription);
    *notice = r->draft;
    notice->ref = ref;
    notice->corrected = !notice->taken_back && knows_origin(r, subscription);
    notice->code = set->code;
    notice->address = source_part(r->source, subscription, set->address_part);
    return notice->address != NULL &&
        (other != NULL || SOURCE_ADD(r->source, r->reply, notices, notice));
}

/* ---- whom a fact concerns ---- */

static bool add_for_pupil(struct response *r, uint64_t pupil)
{
    struct source_name name;
    source_name_of(r->source, pupil, &name);
    r->draft.ref->pupil = pupil;
    r->knows_start = false;
    r->draft.given_name = source_text(r->source, name.given_name);
    return r->draft.given_name != NULL && subscribers_of_pupil(r->reading, pupil, add_notice, r);
}

static struct fact_list members_of(struct response *r, const struct fact *opened)
{
    bool is_class = opened->page.owner_kind == ZHURNAL__V1__PAGE_OPENED__OWNER_CLASS_ID;
    return facts_of(&r->source->facts, is_class ? ROW_CLASS : ROW_GROUP, opened->page.owner, 0);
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
    bool ok = pages_pupils_of_row(r->source, members_of(r, opened), &ids);
    for (size_t i = 0; ok && i < ids.count; i++) {
        ok = people_on_page(&r->source->facts, opened, ids.at[i], fact->day) == NULL ||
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

/* Messages to a class or a pupil are for guardians; an answer is for whom it answers. */
static bool add_message(struct response *r, const struct fact *fact)
{
    uint64_t of = fact->message.of;
    const struct day_span day = {fact->day, fact->day};
    struct facts *facts = &r->source->facts;
    struct pupil_ids ids = {0};
    struct day_span stay;
    if (of == fact->author ||
        (fact->message.is_of_work && dismissals_is_gone(facts, of, r->reading->access.today))) {
        return true;
    }
    if (fact->message.message != 0) {
        return subscribers_person(r->reading, of, add_notice, r);
    }
    bool ok = pages_pupils_of_row(r->source, facts_of(facts, ROW_CLASS, of, 0), &ids);
    for (size_t i = 0; ok && i < ids.count; i++) {
        ok = !pages_stay_in(r->source, ids.at[i], of, day, &stay) ||
            subscribers_guardians(r->reading, ids.at[i], add_notice, r);
    }
    bool is_pupil = people_enrolment(facts, of, fact->day) != NULL;
    return ok &&
        (is_pupil ? subscribers_guardians(r->reading, of, add_notice, r)
                  : subscribers_person(r->reading, of, add_notice, r));
}

/* ---- what is news ---- */

/* The version that the fact has replaced, or the one that has replaced it; NULL: there is none. A
 * corrected roll call says everything anew, and may leave pupils out. */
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

/* Whether the family itself has told the school of this absence. */
static bool is_reported(struct response *r, const struct fact *fact)
{
    if (fact->kind != KIND(ATTENDANCE_TAKEN) || !civil_day_exists(fact->day) ||
        fact->attendance.code != ZHURNAL__V1__ATTENDANCE_CODE__ATTENDANCE_CODE_ABSENT) {
        return false;
    }
    struct facts_walk walk;
    struct fact_row row;
    struct fact_list list;
    bool is_found = false;
    facts_walk_open(&walk, &r->source->facts, ROW_MESSAGES, fact->attendance.pupil,
        fact_month(civil_day_of_number(civil_day_number(fact->day) - ABSENCES_AHEAD_DAYS)));
    while (!is_found && facts_walk_next(&walk, &row, &list)) {
        for (size_t i = 0; i < list.count && !is_found; i++) {
            const struct fact *report = &list.at[i];
            is_found = report->kind == KIND(ABSENCE_REPORTED) && report->gone_index == 0 &&
                report->excuse.from_day <= fact->day && fact->day <= report->excuse.to_day;
        }
    }
    facts_walk_close(&walk);
    return is_found;
}

static bool is_past(const struct response *r, const struct fact *fact)
{
    const Zhurnal__V1__DigestProgress *digest = r->asked->digest;
    const uint32_t last_day = last_day_of(fact);
    const int64_t sure_ms = r->source->reader->now_ms - r->source->reader->unsure_ms;
    const int64_t school_ms = r->reply->school_time_ms - r->source->reader->unsure_ms;
    const uint32_t today = civil_day_of_number(school_ms / MS_IN_DAY);
    const bool is_afternoon = digest != NULL && school_ms % MS_IN_DAY / MS_IN_HOUR >= NOON;
    const bool is_too_old = digest != NULL && fact->index == r->index &&
        sure_ms - fact->recorded_at_ms > (int64_t)DIGEST_DAYS_MAX * MS_IN_DAY;
    return is_too_old ||
        (last_day != 0 && (last_day < today || (last_day == today && is_afternoon)));
}

/* False: there is nothing to tell. What was corrected since tells of itself. Families know what
 * the office copies from the former journal. */
static bool is_news(struct response *r, const struct fact *fact)
{
    const bool is_comment = fact->kind == KIND(COMMENT_ADDED);
    if (topic_of(fact) == TOPIC(UNSPECIFIED) || imports_made(fact) || is_past(r, fact) ||
        (!r->asked->with_all_topics && (is_comment || topic_of(fact) == TOPIC(TIMETABLE))) ||
        is_reported(r, fact)) {
        return false;
    }
    if (fact->index != r->index) {
        r->draft.taken_back = true;
        return !is_comment && fact->gone_index == r->index && other_version(r, fact, false) == NULL;
    }
    const struct fact *before = other_version(r, fact, true);
    return (before == NULL || !says_same(before, fact)) && holds_still(r, fact);
}

static bool add_concerned(struct response *r, const struct fact *fact)
{
    switch (fact->kind) {
    case KIND(MESSAGE_SENT):
        return add_message(r, fact);
    case KIND(HOMEWORK_SET):
        return add_homework(r, fact);
    case KIND(LESSON_CANCELLED):
    case KIND(LESSON_MOVED):
        return add_for_page(r, fact);
    default:
        return add_for_pupil(r, pupil_of(fact));
    }
}

/* Of recorded_cb. */
static bool add_fact(void *arg, uint32_t k, const struct fact *fact)
{
    struct response *r = arg;
    Zhurnal__V1__NoticeRef ref = ZHURNAL__V1__NOTICE_REF__INIT;
    const struct fact said = *fact; /* Rows may move while others are read. */
    zhurnal__v1__notice__init(&r->draft);
    if (!is_news(r, &said)) {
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
    out->progress_index = notices_through(&source->facts);
    out->through_index = asked->after_index != 0 ? asked->after_index
        : digest != NULL                         ? subscribers_digests_start(&source->facts, digest)
                                                 : out->progress_index;
    bool ok = !asked->with_due_digest || subscribers_put_due_digest(source, out);
    for (size_t i = 0; ok && i < ENTRIES_MAX && out->through_index < last &&
         out->n_notices < NOTICES_MAX && source->arena->used < ARENA_MAX;
         i++) {
        r.index = ++out->through_index;
        r.first = out->n_notices;
        ok = recorded_each(source, r.index, add_fact, &r);
    }
    return ok ? STATUS_OK : reading_no_memory(reading);
}
