#include "portal/notifications/mailbox.h"

#include "base/file.h"
#include "base/integer.h"
#include "base/numbers.h"
#include "base/time_units.h"
#include "base/uuid.h"
#include "proto/channels/channel_setting.h"
#include "proto/codec/guard.h"

#include <sodium.h>
#include <uv.h>

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum {
    OTHERS_MAX = 32,
    FILE_MAX = 1024,
    PERCENT = 100,
    /* A portal reserves 1/20 of the daily limit at a time, and gives back what it has not used. */
    RESERVED_PART = 20,
    RESERVED_MAX = 200,
    UNUSED_MS = 5000,
    FULL_MS = 60000, /* How long the mailbox is reported as full after an e-mail hit the limit. */
};

/* The e-mails of one portal. */
struct tally {
    uint64_t portal, number;
    uint32_t newest_period;
    uint32_t counts[MAILBOX_PERIODS]; /* E-mails sent in each period, the newest first. */
};

struct usage {
    uint64_t id; /* Identifies the mailbox. 0: there is none. */
    struct tally own, others[OTHERS_MAX];
    int64_t blocked_until_ms;
    int64_t blocked_at_ms; /* When this portal learned that the provider blocks the mailbox. */
    uint64_t reserved;
    bool is_confirmed;        /* The reserved e-mails may be sent. */
    uint64_t reserved_number; /* The number of the first report that tells nodes of `reserved`. */
    int64_t asked_ms, full_ms;
    bool has_changed; /* The usage has changed since the last report to the nodes. */
    bool is_urgent;
};

struct mailbox {
    uv_mutex_t mutex;
    uint64_t limit; /* The most e-mails in a day. 0: no limit. */
    uint64_t fingerprint;
    char path[CONFIG_TEXT_SIZE + sizeof ".mailbox"];
    bool cannot_save;
    struct usage usage;
};

/* ---- counting ---- */

static uint32_t period_of(int64_t at_ms)
{
    return (uint32_t)(at_ms / MAILBOX_PERIOD_MS);
}

/* Shifts the counts to the current period. If the clock was set back, they last a day more. */
static void advance(struct tally *tally, int64_t now_ms)
{
    const uint32_t period = period_of(now_ms);
    const uint32_t passed = period > tally->newest_period ? period - tally->newest_period : 0;
    const size_t moved = passed < MAILBOX_PERIODS ? passed : MAILBOX_PERIODS;
    memmove(tally->counts + moved, tally->counts, (MAILBOX_PERIODS - moved) * sizeof(uint32_t));
    memset(tally->counts, 0, moved * sizeof(uint32_t));
    tally->newest_period = period;
}

static uint64_t sum_of(struct tally *tally, int64_t now_ms)
{
    uint64_t sum = 0;
    advance(tally, now_ms);
    for (size_t i = 0; i < MAILBOX_PERIODS; i++) {
        sum += tally->counts[i];
    }
    return sum;
}

/* How many more e-mails may be sent, without counting this portal's reservation. */
static uint64_t room_for(struct mailbox *m, enum mailbox_use use, int64_t now_ms)
{
    static const uint64_t percent[] = {[MAILBOX_NOTIFICATION] = MAILBOX_NOTIFICATIONS_PERCENT,
        [MAILBOX_CODE] = MAILBOX_CODES_PERCENT,
        [MAILBOX_ALERT] = PERCENT};
    const uint64_t most = m->limit * percent[use] / PERCENT;
    uint64_t used = sum_of(&m->usage.own, now_ms);
    for (size_t i = 0; i < OTHERS_MAX; i++) {
        used += sum_of(&m->usage.others[i], now_ms);
    }
    return most > used ? most - used : 0;
}

static void note_news(struct usage *u)
{
    u->has_changed = u->is_urgent = true;
}

static bool is_within(int64_t since_ms, int64_t length_ms, int64_t now_ms)
{
    return since_ms <= now_ms && now_ms - since_ms < length_ms;
}

/* Whether a provider's block is in force. An end too far ahead is from a wrong clock: ignored. */
static bool is_block(int64_t until_ms, int64_t now_ms)
{
    return until_ms > now_ms && until_ms - now_ms <= MAILBOX_BLOCK_MAX_MS + MS_IN_HOUR;
}

static void set_block(struct usage *u, int64_t until_ms, int64_t now_ms)
{
    u->blocked_until_ms = until_ms;
    u->blocked_at_ms = now_ms;
    note_news(u);
}

/* If the clock was set back to before the block began, the block begins again now. Small steps back
 * are ignored, because threads read the clock before they get the mutex. */
static void follow_clock(struct usage *u, int64_t now_ms)
{
    if (u->blocked_until_ms != 0 && u->blocked_at_ms - now_ms > MS_IN_MINUTE) {
        set_block(u, now_ms + u->blocked_until_ms - u->blocked_at_ms, now_ms);
    }
}

static void end_what_is_over(struct usage *u, int64_t now_ms)
{
    follow_clock(u, now_ms);
    if (u->reserved != 0 && u->is_confirmed && !is_within(u->asked_ms, UNUSED_MS, now_ms)) {
        u->reserved = 0;
        note_news(u);
    }
    if (u->full_ms != 0 && !is_within(u->full_ms, FULL_MS, now_ms)) {
        u->full_ms = 0;
        note_news(u);
    }
    if (u->blocked_until_ms != 0 && !is_block(u->blocked_until_ms, now_ms)) {
        u->blocked_until_ms = 0;
        note_news(u);
    }
}

static enum mailbox_state ask(struct mailbox *m, enum mailbox_use use, int64_t now_ms)
{
    struct usage *u = &m->usage;
    end_what_is_over(u, now_ms);
    if (u->blocked_until_ms != 0 || m->limit == 0) {
        return u->blocked_until_ms != 0 ? MAILBOX_BLOCKED : MAILBOX_OPEN;
    }
    const uint64_t room = room_for(m, use, now_ms);
    if (use != MAILBOX_NOTIFICATION) {
        return room > u->reserved ? MAILBOX_OPEN : MAILBOX_FULL;
    }
    u->asked_ms = now_ms;
    if (u->reserved != 0) {
        return u->is_confirmed ? MAILBOX_OPEN : MAILBOX_ASKING;
    }
    if (room == 0) {
        u->has_changed |= u->full_ms == 0;
        u->full_ms = now_ms;
        return MAILBOX_FULL;
    }
    /* Reserve at most half of what is left, because other portals may ask at the same time. */
    u->reserved = min_u64(min_u64(m->limit / RESERVED_PART + 1, RESERVED_MAX), (room + 1) / 2);
    u->is_confirmed = false;
    u->reserved_number = u->own.number + 1;
    u->full_ms = 0;
    note_news(u);
    return MAILBOX_ASKING;
}

enum mailbox_state mailbox_ask(struct mailbox *m, int64_t now_ms)
{
    uv_mutex_lock(&m->mutex);
    const enum mailbox_state state = ask(m, MAILBOX_NOTIFICATION, now_ms);
    uv_mutex_unlock(&m->mutex);
    return state;
}

enum mailbox_state mailbox_take(struct mailbox *m, enum mailbox_use use, int64_t now_ms)
{
    struct usage *u = &m->usage;
    uv_mutex_lock(&m->mutex);
    const enum mailbox_state state = ask(m, use, now_ms);
    if (state == MAILBOX_OPEN && m->limit != 0) {
        u->own.counts[0]++;
        u->reserved -= use == MAILBOX_NOTIFICATION;
        u->has_changed = true;
        u->is_urgent |= use != MAILBOX_NOTIFICATION; /* Report it soon, as it was not reserved. */
    }
    uv_mutex_unlock(&m->mutex);
    return state;
}

void mailbox_give_back(struct mailbox *m, int64_t taken_ms)
{
    struct tally *own = &m->usage.own;
    uv_mutex_lock(&m->mutex);
    const uint32_t age = own->newest_period - period_of(taken_ms);
    if (m->limit != 0 && age < MAILBOX_PERIODS && own->counts[age] > 0) {
        own->counts[age]--;
        m->usage.has_changed = true;
    }
    uv_mutex_unlock(&m->mutex);
}

/* ---- the report, and the file that holds the last one ---- */

static void write_report(struct mailbox *m, struct mailbox_report *room, int64_t now_ms)
{
    struct usage *u = &m->usage;
    Zhurnal__V1__MailboxReport *report = &room->message;
    advance(&u->own, now_ms);
    zhurnal__v1__mailbox_report__init(report);
    memcpy(room->counts, u->own.counts, sizeof room->counts);
    room->counts[0] += (uint32_t)u->reserved;
    report->counts = room->counts;
    report->n_counts = MAILBOX_PERIODS;
    while (report->n_counts > 0 && room->counts[report->n_counts - 1] == 0) {
        report->n_counts--;
    }
    report->mailbox = u->id;
    report->portal = u->own.portal;
    report->number = u->own.number;
    report->newest_period = report->n_counts > 0 ? u->own.newest_period : 0;
    report->blocked_until_ms = u->blocked_until_ms;
    report->blocked_settings = u->blocked_until_ms != 0 ? m->fingerprint : 0;
    report->is_full = u->full_ms != 0;
}

static void save(struct mailbox *m, int64_t now_ms)
{
    uint8_t packed[FILE_MAX];
    struct mailbox_report room;
    struct error err;
    if (!m->usage.has_changed) {
        return;
    }
    m->usage.has_changed = false;
    m->usage.own.number++;
    write_report(m, &room, now_ms);
    const struct bytes file = bytes_of(packed, protobuf_c_message_pack(&room.message.base, packed));
    const bool cannot_save =
        file_replace(m->path, file, FILE_OF_DIRECTORY_OWNER, &err) != STATUS_OK;
    if (cannot_save && !m->cannot_save) {
        (void)fprintf(stderr, "zhurnal-portal: the count of e-mails is not saved: %s\n", err.text);
    }
    m->cannot_save = cannot_save;
}

static void read_report(struct mailbox *m, const Zhurnal__V1__MailboxReport *report,
    struct tally *tally, int64_t now_ms)
{
    *tally = (struct tally){
        .portal = report->portal, .number = report->number, .newest_period = report->newest_period};
    for (size_t i = 0; i < report->n_counts && i < MAILBOX_PERIODS; i++) {
        tally->counts[i] = report->counts[i];
    }
    if (report->blocked_settings == m->fingerprint && is_block(report->blocked_until_ms, now_ms) &&
        report->blocked_until_ms > m->usage.blocked_until_ms) {
        set_block(&m->usage, report->blocked_until_ms, now_ms);
    }
}

/* If the portal was killed, the e-mails that it had reserved count as sent. */
static void load(struct mailbox *m, int64_t now_ms)
{
    struct buffer file = {0};
    struct arena arena;
    arena_init(&arena, guard_arena_limit(FILE_MAX));
    const Zhurnal__V1__MailboxReport *report =
        file_read(m->path, FILE_MAX, &file, NULL) == STATUS_OK
        ? (const void *)guard_decode(
              &zhurnal__v1__mailbox_report__descriptor, buffer_bytes(&file), &arena, NULL)
        : NULL;
    if (report != NULL && report->mailbox == m->usage.id) {
        read_report(m, report, &m->usage.own, now_ms);
    }
    /* Keep report numbers growing: after a full disk, the file may lag behind the last report. */
    m->usage.own.number = max_u64(m->usage.own.number, (uint64_t)now_ms);
    arena_reset(&arena);
    buffer_deinit(&file);
}

bool mailbox_has_news(struct mailbox *m, int64_t now_ms)
{
    uv_mutex_lock(&m->mutex);
    end_what_is_over(&m->usage, now_ms);
    const bool has_news = m->usage.is_urgent || (m->usage.reserved != 0 && !m->usage.is_confirmed);
    uv_mutex_unlock(&m->mutex);
    return has_news;
}

Zhurnal__V1__MailboxReport *mailbox_report(
    struct mailbox *m, struct mailbox_report *room, int64_t now_ms)
{
    uv_mutex_lock(&m->mutex);
    end_what_is_over(&m->usage, now_ms);
    save(m, now_ms);
    write_report(m, room, now_ms);
    m->usage.is_urgent = false;
    uv_mutex_unlock(&m->mutex);
    return room->message.mailbox != 0 ? &room->message : NULL;
}

/* ---- the other portals ---- */

void mailbox_hear(struct mailbox *m, const Zhurnal__V1__MailboxReport *other, int64_t now_ms)
{
    struct tally *place = NULL;
    uv_mutex_lock(&m->mutex);
    for (size_t i = 0; i < OTHERS_MAX; i++) {
        struct tally *at = &m->usage.others[i];
        if (at->portal == other->portal || (place == NULL && sum_of(at, now_ms) == 0)) {
            place = at;
        }
    }
    if (place != NULL && other->mailbox == m->usage.id && other->portal != m->usage.own.portal &&
        (place->portal != other->portal || place->number < other->number)) {
        const int64_t before_ms = m->usage.blocked_until_ms;
        read_report(m, other, place, now_ms);
        if (m->usage.blocked_until_ms != before_ms) {
            save(m, now_ms);
        }
    }
    uv_mutex_unlock(&m->mutex);
}

/* If two portals reserve at the same time, at least one hears of the other, and yields. */
void mailbox_confirm(struct mailbox *m, uint64_t number, int64_t now_ms)
{
    struct usage *u = &m->usage;
    uv_mutex_lock(&m->mutex);
    if (u->reserved != 0 && !u->is_confirmed && number >= u->reserved_number) {
        const uint64_t room = room_for(m, MAILBOX_NOTIFICATION, now_ms);
        if (room < u->reserved) {
            u->reserved = room;
            note_news(u);
        }
        u->is_confirmed = true;
        u->asked_ms = now_ms;
    }
    uv_mutex_unlock(&m->mutex);
}

/* ---- a provider's block ---- */

void mailbox_block(struct mailbox *m, int64_t for_ms, int64_t now_ms)
{
    uv_mutex_lock(&m->mutex);
    follow_clock(&m->usage, now_ms);
    if (m->usage.blocked_until_ms < now_ms + for_ms) {
        set_block(&m->usage, now_ms + for_ms, now_ms);
        save(m, now_ms);
    }
    uv_mutex_unlock(&m->mutex);
}

int64_t mailbox_blocked_until_ms(struct mailbox *m, int64_t now_ms)
{
    uv_mutex_lock(&m->mutex);
    end_what_is_over(&m->usage, now_ms);
    const int64_t until_ms = m->usage.blocked_until_ms;
    uv_mutex_unlock(&m->mutex);
    return until_ms;
}

/* ---- start and end ---- */

/* Hashes the texts with a key: the nodes see the result, and must not learn address or password. */
static uint64_t name_texts(const uint8_t district[KEYS_KEY_SIZE], const char *const *texts)
{
    uint8_t key[KEYS_KEY_SIZE], mac[crypto_auth_hmacsha256_BYTES];
    crypto_auth_hmacsha256_state state;
    (void)crypto_kdf_derive_from_key(key, sizeof key, 1, "zhmailbx", district);
    (void)crypto_auth_hmacsha256_init(&state, key, sizeof key);
    for (; *texts != NULL; texts++) {
        (void)crypto_auth_hmacsha256_update(&state, (const uint8_t *)*texts, strlen(*texts) + 1);
    }
    (void)crypto_auth_hmacsha256_final(&state, mac);
    sodium_memzero(key, sizeof key);
    return get_u64_be(mac) | 1;
}

void mailbox_configure(struct mailbox *m, struct portal_config *config, int64_t now_ms)
{
    uint8_t key[KEYS_KEY_SIZE] = {0};
    (void)keys_read(config->key, key, NULL); /* Checked at start: a portal needs its key. */
    const uint64_t id = channel_setting_is_on(config->smtp)
        ? name_texts(key, (const char *[]){config->sender, NULL})
        : 0;
    const uint64_t fingerprint =
        name_texts(key, (const char *[]){config->smtp, config->login, config->password, NULL});
    sodium_memzero(key, sizeof key);
    config->mailbox = m;
    uv_mutex_lock(&m->mutex);
    const bool has_settings = config->settings[0] != '\0';
    (void)snprintf(m->path, sizeof m->path, "%s%s", has_settings ? config->settings : config->spool,
        has_settings ? ".mailbox" : "/mailbox");
    if (fingerprint != m->fingerprint && m->usage.blocked_until_ms != 0) {
        m->usage.blocked_until_ms = 0;
        note_news(&m->usage);
    }
    m->usage.is_confirmed &= m->limit == config->daily_limit;
    m->limit = config->daily_limit;
    m->fingerprint = fingerprint;
    if (id != m->usage.id) {
        m->usage = (struct usage){.id = id, .own.portal = random_id()};
        load(m, now_ms);
    }
    uv_mutex_unlock(&m->mutex);
}

struct mailbox *mailbox_create(void)
{
    struct mailbox *m = calloc(1, sizeof *m);
    if (m != NULL && (sodium_init() < 0 || uv_mutex_init(&m->mutex) != 0)) {
        free(m);
        return NULL;
    }
    return m;
}

void mailbox_close(struct mailbox *m, int64_t now_ms)
{
    if (m != NULL) {
        m->usage.has_changed |= m->usage.reserved != 0;
        m->usage.reserved = 0;
        save(m, now_ms);
    }
}

void mailbox_destroy(struct mailbox *m)
{
    if (m != NULL) {
        uv_mutex_destroy(&m->mutex);
        free(m);
    }
}
