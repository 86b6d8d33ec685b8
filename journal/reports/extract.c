#include "journal/reports/extract.h"

#include "journal/entry/submission.h"
#include "journal/evolve.h"
#include "journal/facts/entries.h"
#include "journal/rules/event_table.h"
#include "journal/rules/validator.h"
#include "proto/codec/draft_builder.h"
#include "proto/codec/encode.h"
#include "proto/short_names.h"

#include <inttypes.h>
#include <stdlib.h>

enum { BATCH_ENTRIES = 2000, ANY_GROUP = 1 };

int extract_open(struct extract *extract, const char *directory, struct error *err)
{
    const struct journal_options options = {0};
    uint64_t index;
    *extract = (struct extract){.level = 1};
    arena_init(&extract->arena, SIZE_MAX);
    arena_init(&extract->kept_arena, SIZE_MAX);
    return journal_open(&extract->journal, directory, ANY_GROUP, &options, &index, err);
}

void extract_close(struct extract *extract)
{
    if (extract->in_txn) {
        txn_abort(&extract->txn);
    }
    journal_close(&extract->journal, true);
    arena_reset(&extract->kept_arena);
}

static int fail(int status, struct error *err)
{
    return error_set(err, status,
        "the temporary tables cannot be written: %s. Set TMPDIR to a directory with "
        "more room",
        status_text(status));
}

/* ---- records that are read again ---- */

/* The kinds whose events model/schedule.h reads from the log. */
static bool is_read_again(const Zhurnal__V1__Event *event)
{
    return event->kind_case == KIND(TIMETABLE_SET) || event->kind_case == KIND(CALENDAR_DAY_SET) ||
        event->kind_case == KIND(BELL_SCHEDULE_SET) || event->kind_case == KIND(LESSON_ROOM_SET);
}

static void keep(struct extract *x, const struct record *record)
{
    struct record *kept =
        arena_grow(&x->kept_arena, x->kept, x->kept_count, sizeof *kept, &x->kept_room);
    const void *copy = x->borrows_all
        ? (const void *)record->payload.data
        : arena_copy(&x->kept_arena, record->payload.data, record->payload.size);
    if (kept == NULL || copy == NULL) {
        txn_fail(&x->txn, STATUS_NO_MEMORY);
        return;
    }
    x->kept = kept;
    kept[x->kept_count] = *record;
    kept[x->kept_count++].payload = bytes_of(copy, record->payload.size);
}

static int by_index(const void *key, const void *item)
{
    uint64_t index = *(const uint64_t *)key;
    const struct record *record = item;
    return (index > record->index) - (index < record->index);
}

/* Finds a record in x->kept, as the callback of struct journal_reader. A missing record fails the
 * export, because the tables would be wrong without it. */
static bool read_kept(void *arg, uint64_t index, struct record *record)
{
    struct extract *x = arg;
    const struct record *found = x->kept_count > 0
        ? bsearch(&index, x->kept, x->kept_count, sizeof *x->kept, by_index)
        : NULL;
    if (found == NULL) {
        txn_fail(&x->txn, STATUS_NOT_FOUND);
        return false;
    }
    *record = *found;
    return true;
}

/* ---- adding ---- */

/* From level 2 on, the validator turns an EntryCorrected into the whole event that it means. */
static const Zhurnal__V1__Event *as_validated(struct evolution *e, size_t k)
{
    const Zhurnal__V1__Event *event = e->entry->draft->events[k - 1];
    if (e->level == 1 || event->kind_case != KIND(ENTRY_CORRECTED)) {
        return event;
    }
    struct validation j = {
        .facts = e->facts, .entry = e->entry, .index = e->index, .level = e->level};
    (void)validator_read_event(&j, k, evolve_target(e, event->entry_corrected->ref));
    return j.as_sent;
}

static void evolve(struct extract *x, const struct record *record, const struct entry *entry,
    const struct verdict *verdict)
{
    static const struct event_verdict not_validated;
    const Zhurnal__V1__Draft *draft = entry->draft;
    const struct evolve_at at = {.entries = x->journal.entries,
        .verdicts = x->journal.verdicts,
        .index = record->index,
        .level = x->level};
    struct verdicts_draft places = {0};
    struct evolution e;
    struct facts facts;
    bool is_kept = x->borrows_all;
    facts_init(&facts, &x->txn, x->journal.facts, &x->arena, draft->school);
    evolve_begin(&e, &facts, &at, entry, &x->arena);
    for (size_t k = 1; k <= draft->n_events; k++) {
        const Zhurnal__V1__Event *event = draft->events[k - 1];
        if (event_table_find((uint32_t)event->kind_case) != NULL) { /* Newer kinds are skipped. */
            (void)evolve_event(&e, k, as_validated(&e, k),
                k <= verdict->count ? &verdict->events[k - 1] : &not_validated);
        }
        is_kept = is_kept || is_read_again(event);
        if (event->kind_case == KIND(FEATURE_LEVEL_RAISED)) {
            x->level = event->feature_level_raised->level;
        }
    }
    evolve_end(&e, &places.places);
    entries_add(&x->txn, x->journal.entries, draft->school, draft->entry_id.data, record->index);
    verdicts_add(&x->txn, x->journal.verdicts, record->index, verdict, &places, &x->arena);
    if (is_kept) {
        keep(x, record);
    }
}

/* Decodes the entry as its validator saw it: without the fields of later feature levels. */
static int decode(struct extract *x, struct bytes payload, struct entry *entry)
{
    int status = x->level <= JOURNAL_LEVEL_MAX
        ? entry_decode_as(&x->journal.levels.at[x->level], payload, &x->arena, entry)
        : entry_decode(payload, &x->arena, entry);
    return status == STATUS_OK && x->borrows_all ? submission_check_draft(entry->draft, NULL)
                                                 : status;
}

static int commit(struct extract *x)
{
    x->in_txn = false;
    x->batch = 0;
    return journal_commit(&x->txn, &x->journal);
}

bool extract_make_registration(const Zhurnal__V1__Event *event, const uint8_t entry_id[UUID_SIZE],
    struct arena *arena, struct record *record)
{
    struct draft_builder builder;
    Zhurnal__V1__Entry entry = ZHURNAL__V1__ENTRY__INIT;
    Zhurnal__V1__Principal founder = ZHURNAL__V1__PRINCIPAL__INIT;
    struct bytes encoded = {0};
    *record = (struct record){.index = 1, .kind = RECORD_COMMAND};
    draft_builder_init(&builder, 0);
    memcpy(builder.id, entry_id, UUID_SIZE);
    builder.event = *event;
    founder.kind = ZHURNAL__V1__PRINCIPAL_KIND__PRINCIPAL_KIND_FOUNDER;
    entry.principal = &founder;
    entry.level = 1;
    const bool ok = encode_message(&builder.draft.base, arena, &encoded);
    entry.draft =
        (ProtobufCBinaryData){.len = encoded.size, .data = (uint8_t *)(uintptr_t)encoded.data};
    return ok && encode_message(&entry.base, arena, &record->payload);
}

void extract_reach(struct extract *extract, uint64_t index)
{
    if (!extract->in_txn) {
        journal_begin(&extract->txn, &extract->journal);
        extract->in_txn = true;
    }
    extract->journal.now.index = index;
}

int extract_add(struct extract *extract, const struct record *record, const struct verdict *verdict,
    struct error *err)
{
    struct entry entry;
    if (verdict->outcome != VERDICT_ACCEPTED) {
        return STATUS_OK;
    }
    extract_reach(extract, record->index);
    /* The leader writes its feature level into each entry, which shows the level at which the log
     * began. That number is too low only just after the level was raised. */
    uint32_t stamped = entry_stamped_level(record->payload);
    extract->level = stamped > extract->level ? stamped : extract->level;
    extract->journal.now.level = extract->level;
    int status = decode(extract, record->payload, &entry);
    if (status == STATUS_OK) {
        evolve(extract, record, &entry, verdict);
    }
    arena_reset(&extract->arena);
    if (status != STATUS_OK && status != STATUS_NO_MEMORY) {
        return error_set(err, STATUS_CORRUPT,
            "no node would have accepted the entry at index %" PRIu64, record->index);
    }
    status = status == STATUS_OK ? extract->txn.status : status;
    if (status == STATUS_OK && ++extract->batch == BATCH_ENTRIES) {
        status = commit(extract);
    }
    return status == STATUS_OK ? status : fail(status, err);
}

int extract_read(struct extract *extract, const struct journal_reader **reader, struct error *err)
{
    int status = extract->in_txn ? commit(extract) : STATUS_OK;
    if (status != STATUS_OK) {
        return fail(status, err);
    }
    txn_begin_read(&extract->txn, &extract->journal.views.env);
    extract->in_txn = true;
    extract->reader = (struct journal_reader){.views = &extract->txn,
        .journal = &extract->journal,
        .read_record = read_kept,
        .arg = extract};
    *reader = &extract->reader;
    return STATUS_OK;
}
