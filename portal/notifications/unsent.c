#include "portal/notifications/unsent.h"

#include "base/civil_day.h"
#include "base/hex.h"
#include "base/sha256.h"
#include "base/steady_clock.h"
#include "base/time_units.h"
#include "base/wall_clock.h"
#include "proto/codec/draft_builder.h"
#include "rpc/outcome.h"
#include <zhurnal/v1/cluster.pb-c.h>
#include <zhurnal/v1/journal.pb-c.h>

#include <stdio.h>
#include <string.h>
#include <time.h>

/* ---- restores ---- */

bool unsent_is_outdated(struct unsent *unsent)
{
    uint64_t epoch = nodes_epoch(unsent->caller.cluster);
    if (unsent->epoch == 0) {
        unsent->epoch = epoch;
    }
    return unsent->epoch != epoch;
}

void unsent_renew(struct unsent *unsent)
{
    unsent->epoch = nodes_epoch(unsent->caller.cluster);
    unsent->min_index = 0;
    unsent->digests_hour = 0;
    unsent->days_index = 0;
}

/* ---- recording ---- */

uint32_t unsent_today(void)
{
    return civil_day_of_number((int64_t)time(NULL) / S_IN_DAY);
}

int64_t unsent_school_time_ms(const struct unsent *unsent)
{
    return unsent->knows_time ? (int64_t)steady_clock_ms() + unsent->school_ahead_ms : 0;
}

uint32_t unsent_school_day(const struct unsent *unsent)
{
    return unsent->knows_time ? civil_day_of_number(unsent_school_time_ms(unsent) / MS_IN_DAY) : 0;
}

bool unsent_is_past(const struct unsent *unsent, const Zhurnal__V1__Notice *notification)
{
    const int64_t trusted_ms = unsent_school_time_ms(unsent) - unsent->uncertain_ms;
    return notification->last_day != 0 && trusted_ms > 0 &&
        notification->last_day < civil_day_of_number(trusted_ms / MS_IN_DAY);
}

/* Whether it is still unknown if the entry was recorded. A malformed one certainly was not. */
static bool stays_unknown(const struct unsent *unsent, bool was_unknown, enum grpc_code code)
{
    bool is_settled =
        code == GRPC_OK || code == GRPC_INVALID_ARGUMENT || unsent->caller.has_verdict;
    return !is_settled && (was_unknown || outcome_is_left_open(code));
}

/* Records the events in the role SYSTEM, and resends the same entry until the outcome is known.
 * GRPC_CANCELLED: the thread was stopped before that. */
static enum grpc_code record(struct unsent *unsent, const uint8_t entry_id[UUID_SIZE],
    Zhurnal__V1__Event **events, size_t count, bool is_unknown, uint64_t *index)
{
    struct draft_builder builder;
    draft_builder_init(&builder, unsent->config->school);
    draft_builder_set_actor(&builder, 0, ZHURNAL__V1__ROLE__ROLE_SYSTEM);
    memcpy(builder.id, entry_id, sizeof builder.id);
    builder.draft.n_events = count;
    builder.draft.events = events;
    enum grpc_code code;
    bool must_repeat;
    do {
        struct arena arena;
        const void *reply;
        arena_init(&arena, UNSENT_ARENA_LIMIT);
        code = nodes_blocking_call(&unsent->caller, &builder.request.base, &arena, &reply);
        if (code == GRPC_OK) {
            *index = ((const Zhurnal__V1__AppendResponse *)reply)->index;
        }
        arena_reset(&arena);
        is_unknown = stays_unknown(unsent, is_unknown, code);
        must_repeat = is_unknown || code == GRPC_RESOURCE_EXHAUSTED;
    } while (must_repeat && nodes_blocking_wait(&unsent->caller, UNSENT_PAUSE_MS));
    return must_repeat ? GRPC_CANCELLED : code;
}

enum grpc_code unsent_record_now(struct unsent *unsent, Zhurnal__V1__Event *event)
{
    uint8_t entry_id[UUID_SIZE];
    uuid7(wall_clock_ms(), entry_id);
    event->day = unsent->knows_time ? unsent_school_day(unsent) : unsent_today();
    return record(unsent, entry_id, &event, 1, false, &unsent->min_index);
}

Zhurnal__V1__ChangedDaysQuery unsent_query_of(const struct spool_batch *spool)
{
    Zhurnal__V1__ChangedDaysQuery query = ZHURNAL__V1__CHANGED_DAYS_QUERY__INIT;
    query.from_index = spool->from_index;
    query.through_index = spool->through_index;
    query.day = spool->day;
    return query;
}

Zhurnal__V1__DigestProgress unsent_digests_of(const struct spool_batch *spool)
{
    Zhurnal__V1__DigestProgress digests = ZHURNAL__V1__DIGEST_PROGRESS__INIT;
    digests.deliverer = spool->deliverer;
    digests.hour = spool->digest_hour;
    digests.from_index = spool->from_index;
    digests.through_index = spool->through_index;
    return digests;
}

enum grpc_code unsent_take_over(
    struct unsent *unsent, const struct spool_batch *spool, bool is_again)
{
    Zhurnal__V1__Event event = ZHURNAL__V1__EVENT__INIT;
    Zhurnal__V1__NoticeProgress progress = ZHURNAL__V1__NOTICE_PROGRESS__INIT;
    Zhurnal__V1__DigestProgress digests = unsent_digests_of(spool);
    Zhurnal__V1__DaysProgress days = ZHURNAL__V1__DAYS_PROGRESS__INIT;
    Zhurnal__V1__Event *events[] = {&event};
    event.day = spool->day;
    event.kind_case = ZHURNAL__V1__EVENT__KIND_NOTICE_PROGRESS;
    event.notice_progress = &progress;
    progress.deliverer = days.deliverer = spool->deliverer;
    progress.from_index = days.from_index = spool->from_index;
    progress.through_index = days.through_index = spool->through_index;
    if (spool->digest_hour != 0) {
        event.kind_case = ZHURNAL__V1__EVENT__KIND_DIGEST_PROGRESS;
        event.digest_progress = &digests;
    } else if (spool->is_of_days) {
        event.kind_case = ZHURNAL__V1__EVENT__KIND_DAYS_PROGRESS;
        event.days_progress = &days;
    }
    return record(unsent, spool->entry_id, events, 1, is_again, &unsent->min_index);
}

/* ---- what has become of a batch ---- */

static bool has_outcome(const struct item *item)
{
    return item->result.has_failed || item->result.provider_id[0] != '\0';
}

/* Room for the message of either kind of event. */
union fate {
    Zhurnal__V1__NoticeFailed failed;
    Zhurnal__V1__NoticeDelivered delivered;
};

static void fill_outcome(const struct item *item, Zhurnal__V1__Event *event, union fate *outcome)
{
    zhurnal__v1__event__init(event);
    event->day = unsent_today();
    if (item->result.has_failed) {
        zhurnal__v1__notice_failed__init(&outcome->failed);
        outcome->failed.notice = item->notification->ref;
        outcome->failed.code = item->result.code;
        event->kind_case = ZHURNAL__V1__EVENT__KIND_NOTICE_FAILED;
        event->notice_failed = &outcome->failed;
    } else {
        zhurnal__v1__notice_delivered__init(&outcome->delivered);
        outcome->delivered.notice = item->notification->ref;
        outcome->delivered.provider_id =
            (char *)(uintptr_t)item->result.provider_id; /* Safe cast: it is only read. */
        event->kind_case = ZHURNAL__V1__EVENT__KIND_NOTICE_DELIVERED;
        event->notice_delivered = &outcome->delivered;
    }
}

/* Records failures, and ids that providers gave, in entries of some hundred events. The entries'
 * ids are derived from the batch's id, so a restart does not record them twice. */
bool unsent_report(struct unsent *unsent, const struct batch *batch)
{
    enum { EVENTS_MAX = 500 };
    static _Thread_local Zhurnal__V1__Event events[EVENTS_MAX];
    static _Thread_local union fate outcomes[EVENTS_MAX];
    Zhurnal__V1__Event *list[EVENTS_MAX];
    uint8_t entry_id[UUID_SIZE];
    enum grpc_code code = GRPC_OK;
    size_t count = 0;
    memcpy(entry_id, batch->spool.entry_id, sizeof entry_id);
    for (size_t i = 0; i < batch->count && code != GRPC_CANCELLED; i++) {
        if (has_outcome(&batch->items[i])) {
            list[count] = &events[count];
            fill_outcome(&batch->items[i], &events[count], &outcomes[count]);
            count++;
        }
        if (count == EVENTS_MAX || (count > 0 && i + 1 == batch->count)) {
            uint64_t index;
            entry_id[UUID_SIZE - 1]++;
            code = record(unsent, entry_id, list, count, false, &index);
            count = 0;
        }
    }
    return code != GRPC_CANCELLED;
}

/* ---- the notifications of a batch ---- */

/* Names the notification in the spool of its batch. */
static void make_id(const struct unsent *unsent, const Zhurnal__V1__NoticeRef *ref, char *id)
{
    uint8_t hash[SHA256_SIZE];
    struct sha256 sha;
    sha256_init(&sha);
    sha256_update_u64(&sha, unsent->config->school);
    sha256_update_u64(&sha, ref->index);
    sha256_update_u32(&sha, ref->event);
    sha256_update_u64(&sha, ref->pupil);
    sha256_update_u64(&sha, ref->person);
    sha256_update_u32(&sha, (uint32_t)ref->channel);
    if (ref->device != 0) { /* Skip 0, so that ids in an earlier release's spool still match. */
        sha256_update_u32(&sha, ref->device);
    }
    sha256_final(&sha, hash);
    (void)hex_encode(hash, COURIER_ID_SIZE / 2, id);
}

/* False if nobody has proved that the subscriber reads the messages at this address. */
static bool is_proved(const struct unsent *unsent, const Zhurnal__V1__Notice *notification)
{
    char code[KEYS_ADDRESS_CODE_SIZE];
    const struct keys_owner owner = {
        .school = unsent->config->school, .person = notification->ref->person};
    keys_address_code(
        unsent->keys, &owner, (unsigned)notification->ref->channel, notification->address, code);
    return strcmp(code, notification->code) == 0 &&
        (notification->ref->device != 0 || /* pacing_key_of() checks a push's address. */
            courier_address_is_valid(
                (enum courier_channel)notification->ref->channel, notification->address));
}

static bool add_items(
    struct unsent *unsent, struct batch *batch, const Zhurnal__V1__ListNoticesResponse *reply)
{
    for (size_t i = 0; i < reply->n_notices; i++) {
        const Zhurnal__V1__Notice *notification = reply->notices[i];
        const bool is_off =
            courier_is_off(unsent->config, (enum courier_channel)notification->ref->channel);
        const bool comes_in_parts =
            reply->parts != 0 && notification->ref->index == reply->through_index;
        if (is_off || comes_in_parts || notification->ref->index > batch->spool.through_index ||
            !is_proved(unsent, notification)) {
            continue;
        }
        struct item *items =
            arena_grow(&batch->arena, batch->items, batch->count, sizeof *items, &batch->room);
        if (items == NULL) {
            return false;
        }
        batch->items = items;
        items[batch->count] = (struct item){.notification = notification, .batch = batch};
        make_id(unsent, notification->ref, items[batch->count++].result.id);
    }
    return true;
}

static bool add_families(struct batch *batch, const Zhurnal__V1__ListNoticesResponse *reply)
{
    for (size_t i = 0; i < reply->n_families; i++) {
        struct family *all = arena_grow(&batch->arena, batch->families, batch->n_families,
            sizeof *all, &batch->room_of_families);
        if (all == NULL) {
            return false;
        }
        batch->families = all;
        all[batch->n_families++] = (struct family){.number = reply->families[i]};
    }
    if (reply->n_families > 0 &&
        (batch->changed_day == 0 || reply->changed_day < batch->changed_day)) {
        batch->changed_day = reply->changed_day;
    }
    return true;
}

/* Marks the "what is due next" items of a sent digest as done. An earlier release did not save
 * their results, so they would go out as a second digest. */
static void end_outlooks(struct batch *batch, const Zhurnal__V1__NoticeRef *sent)
{
    for (size_t i = 0; i < batch->count; i++) {
        struct item *item = &batch->items[i];
        if (item->notification->outlook != NULL && !item->is_done &&
            item->notification->ref->person == sent->person &&
            item->notification->ref->channel == sent->channel) {
            item->is_done = true;
            batch->open--;
        }
    }
}

static void note_done(void *arg, const struct spool_line *line)
{
    enum { CODES_OF_CLASS = 100, ACCEPTED = 2 }; /* SMTP and HTTP codes 2xx mean success. */
    struct batch *batch = arg;
    for (size_t i = 0; i < batch->count; i++) {
        struct item *item = &batch->items[i];
        if (strcmp(item->result.id, line->id) == 0 && !item->is_done) {
            item->is_done = true;
            item->has_failed = line->has_failed;
            item->result = *line;
            batch->open--;
            if (line->has_failed || line->code / CODES_OF_CLASS == ACCEPTED) {
                end_outlooks(batch, item->notification->ref);
            }
        }
    }
}

enum grpc_code unsent_list_notifications(struct unsent *unsent,
    Zhurnal__V1__ListNoticesRequest *request, struct arena *arena, const void **reply)
{
    request->school = unsent->config->school;
    request->min_index =
        unsent->min_index > request->min_index ? unsent->min_index : request->min_index;
    request->with_days = true;
    request->with_all_topics = true;
    request->with_works_and_substitutions = true;
    request->with_push = true;
    enum grpc_code code = nodes_blocking_call(&unsent->caller, &request->base, arena, reply);
    const Zhurnal__V1__ListNoticesResponse *answer = code == GRPC_OK ? *reply : NULL;
    if (answer != NULL && answer->school_time_ms > 0) {
        unsent->school_ahead_ms = answer->school_time_ms - (int64_t)steady_clock_ms();
        unsent->uncertain_ms = answer->unsure_ms;
        unsent->knows_time = true;
    }
    return code;
}

enum grpc_code unsent_list(
    struct unsent *unsent, uint64_t after, struct arena *arena, const void **reply)
{
    Zhurnal__V1__ListNoticesRequest request = ZHURNAL__V1__LIST_NOTICES_REQUEST__INIT;
    request.after_index = after;
    request.with_due_digest =
        !unsent->knows_time || unsent_school_time_ms(unsent) / MS_IN_HOUR != unsent->digests_hour;
    enum grpc_code code = unsent_list_notifications(unsent, &request, arena, reply);
    const Zhurnal__V1__ListNoticesResponse *answer = code == GRPC_OK ? *reply : NULL;
    if (answer != NULL && request.with_due_digest && answer->due_digest == NULL) {
        unsent->digests_hour = answer->school_time_ms / MS_IN_HOUR;
    }
    return code;
}

/* An older node does not know the call. The notifications are then sent without the name. */
static void read_school_name(struct unsent *unsent)
{
    Zhurnal__V1__ListSchoolsRequest request = ZHURNAL__V1__LIST_SCHOOLS_REQUEST__INIT;
    struct arena arena;
    const void *message = NULL;
    arena_init(&arena, UNSENT_ARENA_LIMIT);
    enum grpc_code code = nodes_blocking_call(&unsent->caller, &request.base, &arena, &message);
    const Zhurnal__V1__ListSchoolsResponse *reply = message;
    for (size_t i = 0; code == GRPC_OK && i < reply->n_schools; i++) {
        const Zhurnal__V1__ListedSchool *listed = reply->schools[i];
        if (listed->school == unsent->config->school &&
            strlen(listed->name) < sizeof unsent->school_name) {
            snprintf(unsent->school_name, sizeof unsent->school_name, "%s", listed->name);
        }
    }
    arena_reset(&arena);
}

/* Adds the notifications of one answer, and retries until it gets one. NULL: the caller was
 * stopped, or the cluster was restored, so that its log may never reach these indexes. */
static const Zhurnal__V1__ListNoticesResponse *read_answer(
    struct unsent *unsent, struct batch *batch, Zhurnal__V1__ListNoticesRequest *request)
{
    const size_t before = batch->count;
    while (!unsent_is_outdated(unsent)) {
        const void *reply;
        if (unsent_list_notifications(unsent, request, &batch->arena, &reply) == GRPC_OK &&
            add_items(unsent, batch, reply) && add_families(batch, reply)) {
            return reply;
        }
        batch->count = before;
        if (!nodes_blocking_wait(&unsent->caller, UNSENT_PAUSE_MS)) {
            break;
        }
    }
    return NULL;
}

static bool read_entries(
    struct unsent *unsent, struct batch *batch, Zhurnal__V1__ListNoticesRequest *request)
{
    while (request->after_index < batch->spool.through_index) {
        const Zhurnal__V1__ListNoticesResponse *reply = read_answer(unsent, batch, request);
        if (reply == NULL) {
            return false;
        }
        Zhurnal__V1__ListNoticesRequest of_part = *request;
        of_part.after_index = reply->through_index - 1;
        of_part.parts = reply->through_index <= batch->spool.through_index ? reply->parts : 0;
        for (of_part.part = 1; of_part.part <= of_part.parts; of_part.part++) {
            if (read_answer(unsent, batch, &of_part) == NULL) {
                return false;
            }
        }
        request->after_index = reply->through_index;
    }
    return true;
}

static bool read_digests(struct unsent *unsent, struct batch *batch)
{
    Zhurnal__V1__DigestProgress digests = unsent_digests_of(&batch->spool);
    Zhurnal__V1__ListNoticesRequest request = ZHURNAL__V1__LIST_NOTICES_REQUEST__INIT;
    request.digest = &digests;
    bool ok = read_entries(unsent, batch, &request);
    for (request.outlooks_from_person = 1; ok && request.outlooks_from_person != 0;) {
        const Zhurnal__V1__ListNoticesResponse *reply = read_answer(unsent, batch, &request);
        ok = reply != NULL;
        request.outlooks_from_person = ok ? reply->next_person : 0;
    }
    return ok;
}

/* A daily limit may not have room for all e-mails. So e-mails go first if their subscriber has no
 * other channel for this news. The journal lists his other channels right after his e-mail. */
static void put_only_emails_first(struct batch *batch)
{
    size_t first = 0;
    for (size_t i = 0; i < batch->count; i++) {
        const struct item item = batch->items[i];
        const Zhurnal__V1__NoticeRef *ref = item.notification->ref;
        const Zhurnal__V1__NoticeRef *next =
            i + 1 < batch->count ? batch->items[i + 1].notification->ref : NULL;
        if (ref->channel == ZHURNAL__V1__NOTICE_CHANNEL__NOTICE_CHANNEL_EMAIL &&
            (next == NULL || next->person != ref->person || next->pupil != ref->pupil)) {
            batch->items[i] = batch->items[first];
            batch->items[first++] = item;
        }
    }
}

static bool read_days(struct unsent *unsent, struct batch *batch)
{
    Zhurnal__V1__ChangedDaysQuery query = unsent_query_of(&batch->spool);
    Zhurnal__V1__ListNoticesRequest request = ZHURNAL__V1__LIST_NOTICES_REQUEST__INIT;
    const Zhurnal__V1__ListNoticesResponse *reply;
    request.changed_days = &query;
    do {
        reply = read_answer(unsent, batch, &request);
        query.position = reply != NULL ? reply->next_position : 0;
    } while (query.position != 0);
    put_only_emails_first(batch);
    return reply != NULL;
}

/* A school's very first batch stays empty: its entries are from before sending was switched on. */
bool unsent_read(struct unsent *unsent, struct batch *batch)
{
    Zhurnal__V1__ListNoticesRequest request = ZHURNAL__V1__LIST_NOTICES_REQUEST__INIT;
    request.after_index = batch->spool.from_index;
    const bool is_read = batch->spool.digest_hour != 0 ? read_digests(unsent, batch)
        : batch->spool.from_index == 0                 ? true
        : batch->spool.is_of_days                      ? read_days(unsent, batch)
                                                       : read_entries(unsent, batch, &request);
    if (!is_read) {
        return false;
    }
    if (batch->count > 0) { /* The school may have been renamed since the last batch. */
        read_school_name(unsent);
    }
    batch->open = batch->count;
    spool_read(&batch->spool, note_done, batch);
    return true;
}

/* Whether the notification still has this subscription, with this address, and the address is not
 * suspended. GRPC_NOT_FOUND: no. Otherwise *index is the subscription's. */
static enum grpc_code check_subscription(
    struct unsent *unsent, const Zhurnal__V1__Notice *notification, uint64_t *index)
{
    Zhurnal__V1__ListSubscriptionsRequest request = ZHURNAL__V1__LIST_SUBSCRIPTIONS_REQUEST__INIT;
    struct arena arena;
    const void *message;
    request.school = unsent->config->school;
    request.person = notification->ref->person;
    request.with_push = notification->ref->device != 0;
    request.min_index = unsent->min_index;
    arena_init(&arena, UNSENT_ARENA_LIMIT);
    enum grpc_code code = nodes_blocking_call(&unsent->caller, &request.base, &arena, &message);
    const Zhurnal__V1__ListSubscriptionsResponse *reply = message;
    bool holds = false;
    if (code == GRPC_OK && reply->days_progress_index > unsent->days_index) {
        unsent->days_index = reply->days_progress_index;
    }
    for (size_t i = 0; code == GRPC_OK && i < reply->n_subscriptions && !holds; i++) {
        holds = reply->subscriptions[i]->channel == notification->ref->channel &&
            reply->subscriptions[i]->device == notification->ref->device &&
            strcmp(reply->subscriptions[i]->address, notification->address) == 0 &&
            reply->subscriptions[i]->rests_until_day == 0;
        *index = reply->subscriptions[i]->index;
    }
    arena_reset(&arena);
    return code == GRPC_OK && !holds ? GRPC_NOT_FOUND : code;
}

/* Whether the subscriber may still read about the pupil. GRPC_NOT_FOUND: no. */
static enum grpc_code check_access(struct unsent *unsent, const Zhurnal__V1__NoticeRef *ref)
{
    Zhurnal__V1__GetAccessRequest request = ZHURNAL__V1__GET_ACCESS_REQUEST__INIT;
    Zhurnal__V1__Actor actor = ZHURNAL__V1__ACTOR__INIT;
    struct arena arena;
    const void *message;
    actor.person = ref->person;
    request.actor = &actor;
    request.school = unsent->config->school;
    request.min_index = unsent->min_index;
    arena_init(&arena, UNSENT_ARENA_LIMIT);
    enum grpc_code code = nodes_blocking_call(&unsent->caller, &request.base, &arena, &message);
    const Zhurnal__V1__GetAccessResponse *reply = message;
    bool may = false;
    for (size_t i = 0; code == GRPC_OK && i < reply->n_grants && !may; i++) {
        may = reply->grants[i]->pupil == ref->pupil;
    }
    arena_reset(&arena);
    return code == GRPC_OK && !may ? GRPC_NOT_FOUND : code;
}

/* Whether the journal still lists the notification (GRPC_NOT_FOUND: no). A message may have been
 * withdrawn, or its reader dismissed. An older node knows no withdrawals and ignores `only`. It
 * never gives a false "no", as its answer either has notifications or goes past ref->index. */
static enum grpc_code check_listed(struct unsent *unsent, Zhurnal__V1__NoticeRef *ref)
{
    Zhurnal__V1__ListNoticesRequest request = ZHURNAL__V1__LIST_NOTICES_REQUEST__INIT;
    struct arena arena;
    const void *message;
    request.only = ref;
    request.after_index = ref->index - 1;
    arena_init(&arena, UNSENT_ARENA_LIMIT);
    enum grpc_code code = unsent_list_notifications(unsent, &request, &arena, &message);
    const Zhurnal__V1__ListNoticesResponse *reply = message;
    const bool is_gone =
        code == GRPC_OK && reply->n_notices == 0 && reply->through_index == ref->index;
    arena_reset(&arena);
    return is_gone ? GRPC_NOT_FOUND : code;
}

enum grpc_code unsent_check(struct unsent *unsent, const struct item *item)
{
    Zhurnal__V1__NoticeRef *ref = item->notification->ref;
    uint64_t index;
    enum grpc_code code = check_subscription(unsent, item->notification, &index);
    if (code != GRPC_OK || ref->pupil == ref->person) {
        return code;
    }
    return ref->pupil != 0 ? check_access(unsent, ref) : check_listed(unsent, ref);
}

bool unsent_rest_address(
    struct unsent *unsent, const Zhurnal__V1__Notice *notification, unsigned code)
{
    Zhurnal__V1__Event event = ZHURNAL__V1__EVENT__INIT;
    Zhurnal__V1__AddressRested rest = ZHURNAL__V1__ADDRESS_RESTED__INIT;
    Zhurnal__V1__PushEnded ended = ZHURNAL__V1__PUSH_ENDED__INIT;
    event.kind_case = ZHURNAL__V1__EVENT__KIND_ADDRESS_RESTED;
    event.address_rested = &rest;
    rest.person = notification->ref->person;
    rest.channel = notification->ref->channel;
    rest.code = code;
    if (notification->ref->device != 0) {
        event.kind_case = ZHURNAL__V1__EVENT__KIND_PUSH_ENDED;
        event.push_ended = &ended;
        ended.person = notification->ref->person;
        ended.device = notification->ref->device;
    }
    return check_subscription(unsent, notification, &rest.subscription_index) == GRPC_OK &&
        unsent_record_now(unsent, &event) == GRPC_OK;
}
