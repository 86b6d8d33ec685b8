/* ListNotices: what is to be sent to those who have subscribed. Each fact is one notice for each of
 * them. */
#include "journal/entry/kind.h"
#include "journal/facts/notices.h"
#include "journal/facts/people.h"
#include "journal/reads/calls.h"
#include "journal/reads/shared/pages.h"
#include "journal/reads/shared/recorded.h"
#include "journal/reads/subscribers.h"
#include "journal/rules/event_table.h"
#include "journal/rules/imports.h"

enum {
    /* An answer ends after so many entries or notices, or so much memory. */
    ENTRIES_MAX = 500,
    NOTICES_MAX = 200,
    ARENA_MAX = 16 << 20,
    /* Whoever records so much at once imports old records: further notices of the entry are left
     * out. */
    NOTICES_OF_ENTRY_MAX = 2000,
    HOMEWORK_LETTERS = 300,
};

#define TOPIC(name) ZHURNAL__V1__NOTICE_TOPIC__NOTICE_TOPIC_##name

struct response {
    struct reading *reading;
    struct source *source;
    Zhurnal__V1__ListNoticesResponse *reply;
    uint64_t index;            /* The entry that is read now, */
    size_t first;              /* and its first notice in the reply. */
    Zhurnal__V1__Notice draft; /* What all notices of a fact have in common. */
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
        return TOPIC(MESSAGE);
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
        return fact->text.page;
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
    r->draft.homework = text != NULL ? shorten(r->source, text) : NULL;
    return r->draft.homework != NULL;
}

static bool put_fact(struct response *r, const struct fact *fact)
{
    const struct fact *opened = pages_find(r->source, page_of(fact));
    r->draft.topic = topic_of(fact);
    r->draft.day = fact->day;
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

/* Of subscribers_cb. */
static bool add_notice(void *arg, const struct fact *subscription)
{
    struct response *r = arg;
    bool wants = (subscription->subscription.topics >> r->draft.topic & 1) != 0 &&
        subscription->subscription.since_index < r->index;
    if (!wants || r->reply->n_notices - r->first >= NOTICES_OF_ENTRY_MAX) {
        return true;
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

/* What event k of this entry says in place of the fact, or what it has replaced by it; NULL: there
 * is none. A corrected roll call says everything anew, and may leave pupils out. */
static const struct fact *counterpart(
    struct response *r, const struct fact *fact, uint32_t k, bool is_before)
{
    const struct fact_list list = event_table_first_row(&r->source->facts, fact);
    for (size_t i = 0; i < list.count; i++) {
        const struct fact *other = &list.at[i];
        bool is_of_event = is_before ? other->gone_index == r->index && other->gone_event == k
                                     : other->index == r->index && other->event == k;
        if (is_of_event && other->kind == fact->kind && pupil_of(other) == pupil_of(fact)) {
            return other;
        }
    }
    return NULL;
}

/* False: there is nothing to tell. What was corrected since tells of itself. Families know what
 * the office copies from the former journal. */
static bool is_news(struct response *r, uint32_t k, const struct fact *fact)
{
    if (topic_of(fact) == TOPIC(UNSPECIFIED) || imports_made(fact)) {
        return false;
    }
    if (fact->index != r->index) {
        r->draft.taken_back = true;
        return fact->gone_index == r->index && counterpart(r, fact, k, false) == NULL;
    }
    const struct fact *before = counterpart(r, fact, k, true);
    r->draft.corrected = before != NULL;
    bool is_repeated = before != NULL && fact->kind == KIND(ATTENDANCE_TAKEN) &&
        before->attendance.code == fact->attendance.code &&
        before->attendance.late_minutes == fact->attendance.late_minutes;
    return fact->gone_index == 0 && !is_repeated;
}

/* Of recorded_cb. */
static bool add_fact(void *arg, uint32_t k, const struct fact *fact)
{
    struct response *r = arg;
    Zhurnal__V1__NoticeRef ref = ZHURNAL__V1__NOTICE_REF__INIT;
    zhurnal__v1__notice__init(&r->draft);
    if (!is_news(r, k, fact)) {
        return true;
    }
    ref.index = r->index;
    ref.event = k;
    r->draft.ref = &ref;
    const struct fact said = *fact; /* Rows may move while others are read. */
    bool ok = put_fact(r, &said) &&
        (said.kind == KIND(MESSAGE_SENT)          ? add_message(r, &said)
                : said.kind == KIND(HOMEWORK_SET) ? add_homework(r, &said)
                                                  : add_for_pupil(r, pupil_of(&said)));
    r->draft.ref = NULL;
    return ok;
}

int reads_list_notices(struct reading *reading, const void *request, void *reply)
{
    const Zhurnal__V1__ListNoticesRequest *asked = request;
    Zhurnal__V1__ListNoticesResponse *out = reply;
    struct response r = {.reading = reading, .source = &reading->source, .reply = out};
    bool ok = true;
    reading->with_push = asked->with_push;
    out->progress_index = notices_through(&reading->source.facts);
    out->through_index = asked->after_index != 0 ? asked->after_index : out->progress_index;
    for (size_t i = 0; ok && i < ENTRIES_MAX && out->through_index < out->index &&
         out->n_notices < NOTICES_MAX && reading->source.arena->used < ARENA_MAX;
         i++) {
        r.index = ++out->through_index;
        r.first = out->n_notices;
        ok = recorded_each(&reading->source, r.index, add_fact, &r);
    }
    return ok ? STATUS_OK : reading_no_memory(reading);
}
