#include "journal/erasure/scrub.h"

#include "journal/erasure/coverage.h"
#include "proto/codec/wire.h"
#include "proto/proof/erased.h"
#include "storage/log_scrub.h"

#include <inttypes.h>
#include <stdlib.h>

enum { ENTRY_DRAFT = 1, DRAFT_EVENTS = 4, SCAN_RECORDS = 4000, SCAN_BYTES = 1 << 20 };

/* ---- whether a scrub is due ---- */

int scrub_due(const struct log *log, struct journal *journal, uint64_t *erasure_record)
{
    struct txn txn;
    txn_begin_read(&txn, &journal->views.env);
    const uint64_t newest = coverage_newest_erasure(&txn, journal);
    txn_abort(&txn);
    *erasure_record = txn.status == STATUS_OK && newest > log_scrubbed(log) ? newest : 0;
    return txn.status;
}

static bool has_erasure_record(const struct record *record)
{
    struct bytes draft;
    struct bytes erasure_record;
    struct wire_field field;
    if (!record_is_entry(record->kind) || !wire_first(record->payload, ENTRY_DRAFT, &draft)) {
        return false;
    }
    struct wire_reader reader = wire_reader_of(draft);
    while (wire_next(&reader, &field)) {
        if (field.number == DRAFT_EVENTS && field.type == WIRE_BYTES &&
            wire_first(field.bytes, ZHURNAL__V1__EVENT__KIND_TEXTS_ERASED, &erasure_record)) {
            return true;
        }
    }
    return false;
}

bool scrub_may_become_due(const struct log *log, uint64_t applied)
{
    struct log_bounds bounds;
    const uint64_t scrubbed = log_scrubbed(log);
    uint64_t next = (applied > scrubbed ? applied : scrubbed) + 1;
    bool reads = log_flushed(log, &bounds) == STATUS_OK;
    bool found = false;
    while (reads && !found && next <= bounds.committed) {
        struct record *records;
        size_t count;
        /* A damaged record ends the search: it would end the scrub too. */
        reads = log_read_from(log, next, SCAN_RECORDS, SCAN_BYTES, &records, &count) == STATUS_OK &&
            count > 0;
        for (size_t i = 0; i < count && !found && next <= bounds.committed; i++, next++) {
            found = has_erasure_record(&records[i]);
        }
        free(records);
    }
    return found;
}

/* ---- the copy ---- */

struct eraser {
    struct scrub *scrub;
    struct txn views;
    struct arena arena;
    struct coverage_parts parts; /* What covers the parts of the current record. */
    struct buffer payload;       /* The new payload of the current record. */
};

static bool is_covered(void *context, size_t part)
{
    const struct eraser *eraser = context;
    return coverage_of_part(&eraser->parts, part) == COVERAGE_ERASED;
}

static int erase(void *arg, struct record *record, struct error *err)
{
    struct eraser *eraser = arg;
    struct scrub *scrub = eraser->scrub;
    if (record->index >= scrub->erasure_record || !record_is_entry(record->kind)) {
        return STATUS_OK; /* An erasure record covers only entries before it. */
    }
    size_t count = 0;
    arena_reuse(&eraser->arena);
    buffer_clear(&eraser->payload);
    int status =
        coverage_of_record(&eraser->views, scrub->journal, record, &eraser->arena, &eraser->parts);
    if (status == STATUS_OK && eraser->parts.most == COVERAGE_ERASED) {
        const struct erased_plan plan = {.payload = record->payload,
            .is_erased = record->kind == RECORD_ERASED,
            .covers = is_covered,
            .context = eraser};
        status = erased_make(&plan, &eraser->payload, &count);
    }
    if (status != STATUS_OK) {
        return error_set(err, status,
            "the texts of the entry at index %" PRIu64 " cannot be erased: %s", record->index,
            status == STATUS_MALFORMED
                ? "no node writes an entry in that form. Check the log with zhurnalctl verify"
                : status_text(status));
    }
    if (count > 0) {
        record->kind = RECORD_ERASED;
        record->payload = buffer_bytes(&eraser->payload);
        scrub->records++;
        scrub->parts += count;
    }
    return STATUS_OK;
}

static void tell_progress(void *arg, uint64_t done, uint64_t total)
{
    const struct scrub *scrub = ((const struct eraser *)arg)->scrub;
    if (scrub->progress != NULL) {
        scrub->progress(scrub->arg, done, total);
    }
}

int scrub_copy(struct scrub *scrub, struct error *err)
{
    struct eraser eraser = {.scrub = scrub};
    const struct log_scrub plan = {.scrubbed = scrub->erasure_record,
        .change = erase,
        .progress = tell_progress,
        .arg = &eraser};
    arena_init(&eraser.arena, JOURNAL_ARENA_LIMIT);
    txn_begin_read(&eraser.views, &scrub->journal->views.env);
    int status = log_scrub_copy(scrub->log, &plan, err);
    txn_abort(&eraser.views);
    arena_reset(&eraser.arena);
    buffer_deinit(&eraser.payload);
    return status;
}

/* ---- how far the scrub is already done ---- */

struct tried_parts {
    const struct coverage_tried *at;
    size_t count;
};

static bool was_covered(void *context, size_t part)
{
    const struct tried_parts *parts = context;
    return part >= 1 && part <= parts->count && parts->at[part - 1].before == COVERAGE_ERASED;
}

/* Whether the record has a text that an erasure record up to this index covers. */
static bool has_text(struct txn *views, struct journal *journal, const struct record *record,
    uint64_t erasure_record)
{
    const struct fact after = {.index = erasure_record + 1};
    const struct coverage_trial trial = {.journal = journal, .erasure_record = &after};
    struct tried_parts parts = {0};
    struct buffer payload = {0};
    struct arena arena;
    size_t count = 0;
    arena_init(&arena, JOURNAL_ARENA_LIMIT);
    parts.count = coverage_try(views, &trial, record, &arena, &parts.at);
    if (parts.count > 0) {
        const struct erased_plan plan = {.payload = record->payload,
            .is_erased = record->kind == RECORD_ERASED,
            .covers = was_covered,
            .context = &parts};
        txn_fail(views, erased_make(&plan, &payload, &count));
    }
    buffer_deinit(&payload);
    arena_reset(&arena);
    return count > 0;
}

/* Returns the newest erasure record between these two indexes, or 0 if there is none. */
static uint64_t erasure_between(
    struct txn *views, struct journal *journal, uint64_t after, uint64_t before)
{
    uint64_t found = 0;
    uint64_t next = coverage_erasure_after(views, journal, after).index;
    while (next != 0 && next < before) {
        found = next;
        next = coverage_erasure_after(views, journal, next).index;
    }
    return found;
}

int scrub_search_step(struct scrub_search *search, const struct log *log, struct journal *journal)
{
    struct txn views;
    struct record *records = NULL;
    size_t count = 0;
    if (search->next == 0) {
        search->next = 1;
        return scrub_due(log, journal, &search->erasure_record);
    }
    const int status = log_read_from(log, search->next, SCAN_RECORDS, SCAN_BYTES, &records, &count);
    txn_begin_read(&views, &journal->views.env);
    for (size_t i = 0; i < count; i++, search->next++) {
        while (search->next < search->erasure_record &&
            has_text(&views, journal, &records[i], search->erasure_record)) {
            search->erasure_record =
                erasure_between(&views, journal, log_scrubbed(log), search->erasure_record);
        }
    }
    txn_abort(&views);
    free(records);
    return status != STATUS_OK ? status : count == 0 ? STATUS_NOT_FOUND : views.status;
}
