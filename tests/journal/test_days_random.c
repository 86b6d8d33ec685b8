/* Schools of many shapes live three weeks, and two portals tell their families of changed days. A
 * family sees each day while it is 14 days away, and afterwards only hears notices. Whenever
 * nothing waits, what it was last told must equal its diary, and so must the evening's digest.
 *
 * The portals are the product's code without its thread: this test decides when they claim, send
 * and restart. ZHURNAL_SEED=n ZHURNAL_SCHOOLS=1 repeats a school. */
#include "portal/notifications/unsent_days.h"
#include "tests/lib/environment.h"
#include "tests/lib/seeded/seeded.h"
#include "tests/lib/story.h"
#include "tests/lib/test.h"
#include "tests/lib/tmpdir.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { SCHOOLS = 100, CHANGES_A_DAY = 7, DAYS = 14, PORTALS = 2 };

#define CHANNEL(name) ZHURNAL__V1__NOTICE_CHANNEL__NOTICE_CHANNEL_##name

/* A slow portal drops what a later claim tells anew. That one may then repeat an older belief. */
enum life { AT_ONCE, SLOW_PORTALS, LIVES };

/* The pupil gets e-mails at once. His guardian gets SMS, and has the timetable in a digest. */
enum reader { BY_EMAIL, BY_SMS, BY_DIGEST, READERS };

struct belief {
    uint64_t lessons, start, end;
};

struct portal {
    struct unsent unsent;
    struct spool spool;
    struct batch_list batches;
    struct days_wait wait;
};

static struct world {
    struct seeded *s;
    enum life life;
    struct portal portals[PORTALS];
    struct belief told[MODEL_PUPILS][READERS][MODEL_DAYS + 1];
    struct message message;
} w;

static struct {
    unsigned claims, days, repeated, dropped;
} counts;

static struct keys keys;
static struct portal_config config = {.school = LEDGER_SCHOOL, .retry_s = 60};

static void check(bool holds, const char *condition)
{
    if (!holds) {
        fail_msg("ZHURNAL_SEED=%" PRIu64 ", day %u: %s", w.s->seed, w.s->draw.today, condition);
    }
}

#define CHECK(condition) check(condition, #condition)

/* ---- in place of the cluster ---- */

/* The fixture's subscriptions have no address and no code. */
static void prove(
    uint64_t person, unsigned channel, char **address, char **code, struct arena *arena)
{
    static char email[] = "parent@example.org", number[] = "+79281234567";
    *address = channel == CHANNEL(SMS) ? number : email;
    *code = arena_alloc(arena, KEYS_ADDRESS_CODE_SIZE);
    keys_address_code(&keys, &(struct keys_owner){.school = LEDGER_SCHOOL, .person = person},
        channel, *address, *code);
}

static void *read_into(struct arena *arena, const struct reading_call *call, const void *request)
{
    const ProtobufCMessage *reply = views_read_as(w.s->f, 0, 0, call, (void *)(uintptr_t)request);
    const size_t size = protobuf_c_message_get_packed_size(reply);
    uint8_t *bytes = arena_alloc(arena, size + 1);
    (void)protobuf_c_message_pack(reply, bytes);
    return protobuf_c_message_unpack(reply->descriptor, &arena->allocator, size, bytes);
}

enum grpc_code nodes_blocking_call(struct nodes_blocking *caller, const ProtobufCMessage *request,
    struct arena *arena, const void **reply)
{
    (void)caller;
    if (request->descriptor == &zhurnal__v1__list_notices_request__descriptor) {
        Zhurnal__V1__ListNoticesResponse *list =
            read_into(arena, VIEWS_CALL(list_notices, reads_list_notices), request);
        for (size_t i = 0; i < list->n_notices; i++) {
            Zhurnal__V1__Notice *notification = list->notices[i];
            prove(notification->ref->person, notification->ref->channel, &notification->address,
                &notification->code, arena);
        }
        *reply = list;
    } else if (request->descriptor == &zhurnal__v1__list_subscriptions_request__descriptor) {
        Zhurnal__V1__ListSubscriptionsResponse *list =
            read_into(arena, VIEWS_CALL(list_subscriptions, reads_list_subscriptions), request);
        for (size_t i = 0; i < list->n_subscriptions; i++) {
            Zhurnal__V1__Subscription *own = list->subscriptions[i];
            prove(0, own->channel, &own->address, &own->code, arena);
        }
        *reply = list;
    } else {
        return GRPC_UNIMPLEMENTED; /* Such as the question for the parent's rights. */
    }
    return GRPC_OK;
}

bool nodes_blocking_wait(struct nodes_blocking *caller, uint64_t ms)
{
    (void)caller;
    (void)ms;
    return false;
}

uint64_t nodes_epoch(const struct nodes *cluster)
{
    (void)cluster;
    return 1;
}

/* ---- what a family believes ---- */

static uint64_t number_of(const uint64_t *parts, size_t count)
{
    uint64_t number = 1;
    for (size_t i = 0; i < count; i++) {
        number = (number ^ parts[i]) * UINT64_C(0x9E3779B97F4A7C15);
        number ^= number >> 29;
    }
    return number;
}

#define NUMBER_OF(...) \
    number_of((uint64_t[]){__VA_ARGS__}, sizeof((uint64_t[]){__VA_ARGS__}) / sizeof(uint64_t))
#define LESSON_OF(l, is_remote)                                                     \
    NUMBER_OF((l)->slot, (l)->from_minute, (l)->to_minute, (l)->subject, is_remote, \
        (is_remote) ? 0 : strtoul((l)->room, NULL, 10))
#define TIME_OF(day, moment) \
    ((day)->moment##_minute != 0 ? (day)->moment##_minute : (day)->moment##_slot)

static struct belief belief_of(const Zhurnal__V1__PupilDay *day)
{
    struct belief belief = {.start = NUMBER_OF(day->state, TIME_OF(day, begin), TIME_OF(day, come)),
        .end = TIME_OF(day, leave)};
    for (size_t i = 0; i < day->n_lessons; i++) {
        const Zhurnal__V1__DayLesson *l = day->lessons[i];
        belief.lessons += l->cancelled ? 0 : LESSON_OF(l, l->remote != 0);
    }
    return belief;
}

static const Zhurnal__V1__GetDiaryResponse *read_diary(unsigned pupil)
{
    Zhurnal__V1__GetDiaryRequest request = ZHURNAL__V1__GET_DIARY_REQUEST__INIT;
    request.pupil = SEEDED_PUPIL + pupil;
    request.from_day = seeded_date(w.s->draw.today);
    request.to_day = seeded_date(w.s->draw.today + DAYS);
    request.with_hours = true;
    return views_read_as(
        w.s->f, SEEDED_GUARDIAN + pupil, 0, VIEWS_CALL(get_diary, reads_get_diary), &request);
}

static struct belief shown_on(const Zhurnal__V1__GetDiaryResponse *diary, unsigned day)
{
    struct belief shown =
        belief_of(&(Zhurnal__V1__PupilDay){.state = ZHURNAL__V1__DAY_STATE__DAY_STATE_OFF});
    for (size_t i = 0; i < diary->n_days; i++) {
        shown = diary->days[i]->day == seeded_date(day) ? belief_of(diary->days[i]) : shown;
    }
    for (size_t i = 0; i < diary->n_hours; i++) {
        const Zhurnal__V1__DiaryHour *h = diary->hours[i];
        shown.lessons +=
            h->day == seeded_date(day) && !h->cancelled ? LESSON_OF(h, h->remote != NULL) : 0;
    }
    return shown;
}

static unsigned count_pupils(void)
{
    return w.s->model.n_classes * MODEL_CLASS_SIZE;
}

static void look_at_diaries(unsigned first_day)
{
    for (unsigned pupil = 0; pupil < count_pupils(); pupil++) {
        const Zhurnal__V1__GetDiaryResponse *diary = read_diary(pupil);
        for (unsigned day = first_day; day <= w.s->draw.today + DAYS; day++) {
            for (enum reader reader = 0; reader < READERS; reader++) {
                w.told[pupil][reader][day] = shown_on(diary, day);
            }
        }
    }
}

static void compare_with_diaries(void)
{
    for (unsigned pupil = 0; pupil < count_pupils(); pupil++) {
        const Zhurnal__V1__GetDiaryResponse *diary = read_diary(pupil);
        for (unsigned day = w.s->draw.today; day < w.s->draw.today + DAYS; day++) {
            const struct belief shown = shown_on(diary, day);
            CHECK(w.told[pupil][BY_EMAIL][day].lessons == shown.lessons);
            for (enum reader reader = 0; reader < READERS; reader++) {
                CHECK(w.told[pupil][reader][day].start == shown.start);
                CHECK(w.told[pupil][reader][day].end == shown.end);
            }
        }
    }
}

static void hear(const Zhurnal__V1__Notice *notification)
{
    const Zhurnal__V1__NoticeRef *ref = notification->ref;
    const enum reader reader = ref->channel == CHANNEL(SMS) ? BY_SMS
        : ref->person == ref->pupil                         ? BY_EMAIL
                                                            : BY_DIGEST;
    for (size_t i = 0; i < notification->n_day_changes; i++) {
        const unsigned day = seeded_day(notification->day_changes[i]->after->day);
        struct belief *told = &w.told[ref->pupil - SEEDED_PUPIL][reader][day];
        const struct belief heard = belief_of(notification->day_changes[i]->after);
        /* No digest comes before today's lessons. */
        const bool has_lessons =
            reader == BY_EMAIL || (reader == BY_DIGEST && day == w.s->draw.today);
        const bool is_news = heard.start != told->start || heard.end != told->end ||
            (has_lessons && (heard.lessons != told->lessons || reader == BY_DIGEST));
        CHECK(is_news || w.life == SLOW_PORTALS);
        counts.repeated += !is_news;
        counts.days++;
        *told = heard;
    }
}

/* ---- the portals ---- */

static void read_batch(struct portal *portal, const struct spool_batch *spool)
{
    struct batch *batch = calloc(1, sizeof *batch);
    assert_non_null(batch);
    batch->spool = *spool;
    arena_init(&batch->arena, UNSENT_BATCH_LIMIT);
    TAILQ_INSERT_TAIL(&portal->batches, batch, next);
    assert_true(unsent_read(&portal->unsent, batch));
    for (size_t i = 0; i < batch->count; i++) {
        batch->items[i].key.channel =
            (enum courier_channel)batch->items[i].notification->ref->channel;
    }
}

static void resume(void *arg, const struct spool_batch *spool)
{
    read_batch(arg, spool);
}

static void drop_batches(struct portal *portal, bool only_finished)
{
    struct batch *next;
    for (struct batch *batch = TAILQ_FIRST(&portal->batches); batch != NULL; batch = next) {
        next = TAILQ_NEXT(batch, next);
        if (batch->open == 0) {
            spool_remove(&batch->spool);
        }
        if (batch->open == 0 || !only_finished) {
            TAILQ_REMOVE(&portal->batches, batch, next);
            arena_reset(&batch->arena);
            free(batch);
        }
    }
}

static void restart(struct portal *portal)
{
    drop_batches(portal, false);
    portal->unsent = (struct unsent){.config = &config, .keys = &keys};
    portal->wait = (struct days_wait){0};
    spool_each(&portal->spool, resume, portal);
}

static void claim(struct portal *portal)
{
    const struct days_wait *wait = &portal->wait;
    assert_true(unsent_days_poll(&portal->unsent, &portal->wait));
    struct spool_batch spool = {.from_index = wait->progress_index,
        .through_index = wait->progress_index == 0 ? wait->seen_index : wait->index,
        .is_of_days = true,
        .day = seeded_date(w.s->draw.today),
        .deliverer = 1};
    if (spool.through_index == 0) {
        return;
    }
    (void)rules_begin(w.s->f, 0, ZHURNAL__V1__ROLE__ROLE_SYSTEM, spool.day);
    char event[200];
    snprintf(event, sizeof event,
        "{'days_progress': {'deliverer': 1, 'from_index': %" PRIu64 ", 'through_index': %" PRIu64
        "}}",
        spool.from_index, spool.through_index);
    CHECK(story_end_as(w.s->f, &ledger_front_end, spool.day, event) == 0);
    assert_true(spool_create(&portal->spool, &spool));
    read_batch(portal, &spool);
    CHECK(days_wait_has_difference(wait) || TAILQ_LAST(&portal->batches, batch_list)->count == 0);
    counts.claims++;
}

/* A line of the spool costs a flush, so only a portal that will restart writes it. */
static void send_message(struct portal *portal, struct item *due, bool is_noted)
{
    static char text[SUMMARY_TEXT_SIZE];
    struct message *message = &w.message;
    message_gather(message, &portal->batches, due, 0);
    (void)unsent_check(&portal->unsent, due);
    assert_int_equal(unsent_days_renew(&portal->unsent, message), GRPC_OK);
    if (!summary_has_news(&message->summary)) {
        counts.dropped++;
    } else if (due->key.channel == COURIER_SMS) {
        CHECK(notification_letters(summary_sms(&message->summary, "Школа 12", text)) <=
            SUMMARY_SMS_LETTERS);
    } else {
        CHECK(summary_text(&message->summary, text)[0] != '\0');
    }
    for (size_t i = 0; i < message->summary.count; i++) {
        struct item *item = message->items[i];
        hear(message->notifications[i]);
        item->is_done = true;
        item->batch->open--;
        assert_true(!is_noted ||
            spool_add(&item->batch->spool, &(const struct spool_line *){&item->result}, 1));
    }
}

static void send_some(struct portal *portal, bool is_all)
{
    struct batch *batch;
    TAILQ_FOREACH (batch, &portal->batches, next) {
        for (struct item *item = batch->items; item < batch->items + batch->count; item++) {
            if (!item->is_done && (is_all || draw_one_in(&w.s->draw, 3))) {
                send_message(portal, item, !is_all);
            }
        }
    }
    drop_batches(portal, true);
}

static void send_all(void)
{
    const unsigned first = draw_one_in(&w.s->draw, 2);
    send_some(&w.portals[first], true);
    send_some(&w.portals[1 - first], true);
    compare_with_diaries();
}

static void claim_and_send(void)
{
    struct portal *portal = &w.portals[draw_one_in(&w.s->draw, 2)];
    claim(portal);
    send_some(portal, false);
    if (draw_one_in(&w.s->draw, 3)) {
        restart(portal);
    }
    if (w.life == AT_ONCE) {
        send_all();
    }
}

/* ---- the digest ---- */

static void compare_outlooks(void)
{
    Zhurnal__V1__ListNoticesRequest request = ZHURNAL__V1__LIST_NOTICES_REQUEST__INIT;
    Zhurnal__V1__DigestProgress digests = ZHURNAL__V1__DIGEST_PROGRESS__INIT;
    struct arena arena;
    digests.hour = SEEDED_DIGEST_HOUR;
    digests.through_index = request.after_index = w.s->f->ledger.last;
    request.digest = &digests;
    request.outlooks_from_person = 1;
    request.with_days = true;
    arena_init(&arena, UNSENT_ARENA_LIMIT);
    const Zhurnal__V1__ListNoticesResponse *reply =
        read_into(&arena, VIEWS_CALL(list_notices, reads_list_notices), &request);
    CHECK(reply->n_notices == count_pupils());
    for (size_t i = 0; i < reply->n_notices; i++) {
        const Zhurnal__V1__Outlook *outlook = reply->notices[i]->outlook;
        const Zhurnal__V1__GetDiaryResponse *diary =
            read_diary((unsigned)reply->notices[i]->ref->pupil - SEEDED_PUPIL);
        size_t next = 0; /* The first day after today. */
        while (next < diary->n_days && diary->days[next]->day <= seeded_date(w.s->draw.today)) {
            next++;
        }
        const bool begins_days_off = next < diary->n_days && diary->days[next]->is_day_off &&
            diary->days[next]->day == seeded_date(w.s->draw.today + 1) &&
            (next == 0 || !diary->days[0]->is_day_off);
        CHECK(!begins_days_off || outlook->days[0]->day == diary->days[next]->day);
        for (size_t k = 0; k < outlook->n_days; k++) {
            for (size_t d = next; d < diary->n_days; d++) {
                CHECK(diary->days[d]->day != outlook->days[k]->day ||
                    (diary->days[d]->state == outlook->days[k]->state &&
                        diary->days[d]->begin_minute == outlook->days[k]->first_minute));
            }
        }
    }
    arena_reset(&arena);
}

/* ---- the school ---- */

static void live_day(unsigned day)
{
    struct seeded *s = w.s;
    const bool was_new = s->model.is_new && day > 0;
    seeded_begin_day(s, day);
    if (s->model.is_new && !was_new) {
        claim(&w.portals[0]);
        look_at_diaries(day);
    }
    for (unsigned i = 0; i < CHANGES_A_DAY; i++) {
        seeded_change(s);
        if (s->model.is_new && (i + 1 == CHANGES_A_DAY || draw_one_in(&s->draw, 2))) {
            claim_and_send();
        }
    }
    if (s->model.is_new) {
        send_all();
        look_at_diaries(day + DAYS);
    }
    seeded_teach_until(s, SEEDED_DIGEST_HOUR * 60);
    if (s->model.is_new) {
        compare_outlooks();
    }
}

static void live(uint64_t seed)
{
    memset(&w, 0, sizeof w);
    w.s = seeded_open(seed);
    w.life = (enum life)(seed % LIVES);
    for (unsigned pupil = 0; pupil < count_pupils(); pupil++) {
        static const char set[] =
            "{'subscription_set': {'channel': %d, 'address_part': 1, 'topics': [3, 5]}}";
        char event[sizeof set];
        snprintf(event, sizeof event, set, CHANNEL(EMAIL));
        (void)rules_begin(w.s->f, SEEDED_PUPIL + pupil, ZHURNAL__V1__ROLE__ROLE_PUPIL, SET_UP_DAY);
        assert_int_equal(story_end_as(w.s->f, &ledger_front_end, SET_UP_DAY, event), 0);
        STORY(w.s->f, SEEDED_GUARDIAN + pupil, SET_UP_DAY, set, CHANNEL(SMS));
    }
    for (struct portal *portal = w.portals; portal < w.portals + PORTALS; portal++) {
        const char *path = tmpdir_path(&w.s->f->ledger.dir, portal == w.portals ? "one" : "other");
        assert_int_equal(spool_open(&portal->spool, path, NULL), STATUS_OK);
        TAILQ_INIT(&portal->batches);
        restart(portal);
    }
    for (unsigned day = 0; day < SEEDED_DAYS; day++) {
        live_day(day);
    }
    for (struct portal *portal = w.portals; portal < w.portals + PORTALS; portal++) {
        spool_close(&portal->spool);
    }
    arena_reset(&w.message.renewed);
    seeded_close(w.s);
}

static void what_was_told_last_is_in_the_diary(void **state)
{
    const uint64_t schools =
        from_environment("ZHURNAL_SCHOOLS", from_environment("ZHURNAL_SHAPES", SCHOOLS));
    (void)state;
    for (uint64_t i = 0; i < schools; i++) {
        live(from_environment("ZHURNAL_SEED", 1) + i);
    }
    print_message(
        "%u claims told %u days, %u of them twice; %u messages were not needed any more\n",
        counts.claims, counts.days, counts.repeated, counts.dropped);
    assert_true(counts.days > counts.claims / 2);
}

int main(void)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(what_was_told_last_is_in_the_diary)};
    tmpdir_use_memory();
    return cmocka_run_group_tests(tests, NULL, NULL);
}
