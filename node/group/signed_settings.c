/* Signed settings and the log: the group adds the items that it applies, and its leader records
 * those that the log lacks. rpc/cluster/signed_settings/README.md has the rules. */
#include "base/array.h"
#include "base/integer.h"
#include "journal/facts/setting_entries.h"
#include "node/group/group_private.h"
#include "proto/codec/draft_builder.h"
#include "proto/codec/field_bytes.h"
#include "proto/feature_levels.h"
#include <zhurnal/v1/journal.pb-c.h>

#include <stdlib.h>

enum {
    /* Every node checks the signatures on its loop, so one entry has only a few signed items. */
    ENTRY_SIGNED_SETTINGS_MAX = 16,
    RETRY_MS = 1000,
};

/* ---- which signed items the log has ---- */

/* The position of the item in the list, or where it belongs. */
static size_t position_of(const struct settings_log *log, const struct signed_setting *item)
{
    size_t low = 0;
    for (size_t high = log->count; low < high;) {
        size_t middle = low + (high - low) / 2;
        if (memcmp(log->recorded[middle]->id, item->id, SIGNED_SETTING_ID_SIZE) < 0) {
            low = middle + 1;
        } else {
            high = middle;
        }
    }
    return low;
}

static bool is_recorded(const struct settings_log *log, const struct signed_setting *item)
{
    size_t at = position_of(log, item);
    return at < log->count && log->recorded[at] == item;
}

static int note_recorded(struct settings_log *log, const struct signed_setting *item)
{
    if (is_recorded(log, item)) {
        return STATUS_OK;
    }
    const struct signed_setting **grown = array_grow(
        (void *)log->recorded, log->count + 1, sizeof(const struct signed_setting *), &log->room);
    if (grown == NULL) {
        return STATUS_NO_MEMORY;
    }
    log->recorded = grown;
    size_t at = position_of(log, item);
    for (size_t i = log->count++; i > at; i--) {
        grown[i] = grown[i - 1];
    }
    grown[at] = item;
    return STATUS_OK;
}

/* ---- from the log ---- */

/* A known item counts as recorded only with a valid signature. Otherwise a stolen member could keep
 * a revocation out of the backups, by recording it with a false signature. */
static int take_signed_setting(struct group *g, struct bytes encoded)
{
    struct signed_settings *settings = g->options.settings;
    struct signed_setting *item;
    struct error err;
    uint8_t id[SIGNED_SETTING_ID_SIZE];
    int status = signed_setting_decode(&item, encoded, &err);
    if (item == NULL) {
        return status;
    }
    memcpy(id, item->id, sizeof id);
    const struct signed_setting *known = signed_settings_find(settings, bytes_of(id, sizeof id));
    if (known == NULL) {
        status = signed_settings_take(settings, item, &err);
    } else {
        bool is_same = field_bytes_equal(item->message.signature, known->message.signature) &&
            field_bytes_equal(item->message.certificate, known->message.certificate);
        status = is_same ? STATUS_OK
                         : signed_setting_verify(signed_settings_verifier(settings), item, &err);
        free(item);
    }
    return status == STATUS_OK
        ? note_recorded(&g->settings_log, signed_settings_find(settings, bytes_of(id, sizeof id)))
        : status;
}

/* Adds the signed items of the entry at `index` to the settings. Skips forged items, and a damaged
 * record: its items are also in the file `orders`, and a leader records them again. */
static int take_entry(struct group *g, uint64_t index)
{
    struct log_reader reader;
    struct record record;
    struct entry entry;
    struct arena arena;
    arena_init(&arena, ENTRY_ARENA_LIMIT);
    log_reader_open(&reader, g->options.log);
    int status = log_read(&reader, index, &record) ? entry_decode(record.payload, &arena, &entry)
                                                   : STATUS_CORRUPT;
    size_t count = status == STATUS_OK ? entry.draft->n_events : 0;
    for (size_t i = 0; i < count && status != STATUS_NO_MEMORY; i++) {
        const Zhurnal__V1__Event *event = entry.draft->events[i];
        if (event->kind_case == ZHURNAL__V1__EVENT__KIND_ORDER_RECORDED) {
            const ProtobufCBinaryData item = event->order_recorded->order;
            status = take_signed_setting(g, field_bytes(item));
        }
    }
    (void)log_reader_close(&reader);
    arena_reset(&arena);
    return status == STATUS_NO_MEMORY ? status : STATUS_OK;
}

int group_take_signed_settings(struct group *g)
{
    struct settings_log *log = &g->settings_log;
    struct journal *journal = g->options.journal;
    struct txn views;
    int status = STATUS_OK;
    if (g->options.settings == NULL) {
        return STATUS_OK;
    }
    txn_begin_read(&views, &journal->views.env);
    uint64_t index;
    while (status == STATUS_OK &&
        (index = setting_entries_next(&views, journal->state, log->taken_index)) != 0) {
        status = take_entry(g, index);
        log->taken_index = status == STATUS_OK ? index : log->taken_index;
    }
    status = status == STATUS_OK ? views.status : status;
    txn_abort(&views);
    return status;
}

/* ---- to the log ---- */

size_t group_unrecorded_statements(const struct group *g)
{
    const struct signed_settings *settings = g->options.settings;
    size_t count = 0;
    for (size_t i = 0; settings != NULL && i < signed_settings_count(settings); i++) {
        const struct signed_setting *item = signed_settings_at(settings, i);
        count += signed_setting_der(item).size == 0 && !is_recorded(&g->settings_log, item);
    }
    return count;
}

void group_hurry_signed_settings(struct group *g)
{
    if (g->options.settings != NULL &&
        g->settings_log.count < signed_settings_count(g->options.settings)) {
        g->settings_log.is_hurried = true;
        g->world.wake(g->world.arg);
    }
}

void group_set_identity(struct group *g, const struct identity *self)
{
    g->settings_log.self = *self;
}

static void on_recorded(void *arg, const struct group_answer *answer)
{
    struct group *g = arg;
    bool is_accepted = answer->status == STATUS_OK && answer->verdict->outcome == VERDICT_ACCEPTED;
    g->settings_log.is_recording = false;
    /* If the entry added no item, repeating it at once would fill the log. */
    bool has_effect = is_accepted && g->settings_log.count > g->settings_log.count_before;
    uint64_t pause_ms = has_effect ? 0 : is_accepted ? GROUP_CERTIFICATES_WAIT_MS : RETRY_MS;
    g->settings_log.retry_ms = g->hooks.now_ms(g->world.arg) + pause_ms;
}

/* The memory of one entry. */
struct recording {
    struct buffer encoded[ENTRY_SIGNED_SETTINGS_MAX];
    Zhurnal__V1__OrderRecorded settings[ENTRY_SIGNED_SETTINGS_MAX];
    Zhurnal__V1__Event events[ENTRY_SIGNED_SETTINGS_MAX], *event_list[ENTRY_SIGNED_SETTINGS_MAX];
    size_t count;
};

static void gather(const struct group *g, bool statements, struct recording *recording)
{
    const struct signed_settings *settings = g->options.settings;
    for (size_t i = 0;
         i < signed_settings_count(settings) && recording->count < ENTRY_SIGNED_SETTINGS_MAX; i++) {
        const struct signed_setting *item = signed_settings_at(settings, i);
        size_t k = recording->count;
        if ((signed_setting_der(item).size == 0) != statements ||
            is_recorded(&g->settings_log, item) ||
            signed_setting_encode(item, &recording->encoded[k]) != STATUS_OK) {
            continue;
        }
        zhurnal__v1__order_recorded__init(&recording->settings[k]);
        recording->settings[k].order.data = recording->encoded[k].bytes;
        recording->settings[k].order.len = recording->encoded[k].size;
        zhurnal__v1__event__init(&recording->events[k]);
        recording->events[k].kind_case = ZHURNAL__V1__EVENT__KIND_ORDER_RECORDED;
        recording->events[k].order_recorded = &recording->settings[k];
        recording->event_list[recording->count++] = &recording->events[k];
    }
}

/* A UUIDv7 from the group's own clock and random numbers, so that a simulation can repeat it. */
static void make_entry_id(struct group *g, uint8_t id[ENTRY_ID_SIZE])
{
    enum { TIME_SIZE = 6, VERSION_AT = 6, VARIANT_AT = 8 };
    uint8_t time[sizeof(uint64_t)];
    put_u64_be(time, (uint64_t)group_now(g).ms);
    g->world.random(g->world.arg, id, ENTRY_ID_SIZE);
    memcpy(id, time + sizeof time - TIME_SIZE, TIME_SIZE);
    id[VERSION_AT] = (uint8_t)(0x70 | (id[VERSION_AT] & 0x0F));
    id[VARIANT_AT] = (uint8_t)(0x80 | (id[VARIANT_AT] & 0x3F));
}

static void submit(struct group *g, struct recording *recording)
{
    struct settings_log *log = &g->settings_log;
    struct draft_builder builder;
    Zhurnal__V1__Principal principal = ZHURNAL__V1__PRINCIPAL__INIT;
    draft_builder_init(&builder, 0);
    make_entry_id(g, builder.id);
    builder.draft.n_events = recording->count;
    builder.draft.events = recording->event_list;
    principal.kind = ZHURNAL__V1__PRINCIPAL_KIND__PRINCIPAL_KIND_NODE;
    principal.name = log->self.name;
    principal.certificate_sha256 =
        (ProtobufCBinaryData){.data = log->self.certificate_sha256, .len = SHA256_SIZE};
    uint8_t *raw = malloc(zhurnal__v1__append_request__get_packed_size(&builder.request));
    if (raw == NULL) {
        return; /* The next turn tries again. */
    }
    const struct group_request submitted = {
        .raw = bytes_of(raw, zhurnal__v1__append_request__pack(&builder.request, raw)),
        .principal = &principal,
        .received_by = g->options.driver.node,
        .answer = on_recorded,
        .arg = g};
    log->is_recording = true;
    log->count_before = log->count;
    group_submit(g, &submitted);
    free(raw);
}

/* Goes through the signed items only when there are new ones. */
static bool is_due(struct group *g, uint64_t now_ms)
{
    struct settings_log *log = &g->settings_log;
    size_t count = signed_settings_count(g->options.settings);
    if (log->count == count) {
        log->is_hurried = false;
        log->due_ms = 0;
        return false;
    }
    if (log->seen_count != count) {
        log->seen_count = count;
        log->is_hurried = log->is_hurried || group_unrecorded_statements(g) > 0;
    }
    log->due_ms = log->due_ms != 0 ? log->due_ms : now_ms + GROUP_CERTIFICATES_WAIT_MS;
    return log->is_hurried || now_ms >= log->due_ms;
}

void group_record_signed_settings(struct group *g)
{
    const struct settings_log *log = &g->settings_log;
    if (g->options.settings == NULL) {
        return;
    }
    uint64_t now_ms = g->hooks.now_ms(g->world.arg);
    /* A new leader knows which items the log lacks only after applying up to found_index. */
    if (!is_due(g, now_ms) || g->led_term == 0 || g->applied.index < g->found_index ||
        g->applied.level < LEVEL_OF_PROMISES || g->retiring || log->is_recording ||
        now_ms < log->retry_ms) {
        return;
    }
    struct recording recording = {0};
    gather(g, true, &recording);
    gather(g, false, &recording);
    if (recording.count > 0) {
        submit(g, &recording);
    }
    for (size_t i = 0; i < ENTRY_SIGNED_SETTINGS_MAX; i++) {
        buffer_deinit(&recording.encoded[i]);
    }
}
