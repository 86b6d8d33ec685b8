#include "node/threads/apply.h"

#include "base/steady_clock.h"
#include "base/time_units.h"
#include "node/threads/worker.h"
#include "storage/crash_note.h"

#include <assert.h>
#include <stdlib.h>

enum { RESULTS_ARENA_LIMIT = 64 << 20, PIECES = 2 };

/* ---- one piece ---- */

/* The group finds the call that waits for this record by school and entry id. */
static int note_result(
    struct apply_piece *piece, const struct journal *journal, const struct verdict *verdict)
{
    struct apply_result *noted = &piece->results[piece->count];
    *noted = (struct apply_result){.index = journal->now.index,
        .school = verdict->school,
        .recorded_at_ms = journal->now.last_stamp_ms,
        .verdict = *verdict};
    memcpy(noted->entry_id, journal->entry_id, ENTRY_ID_SIZE);
    if (verdict->count > 0) {
        size_t size = verdict->count * sizeof *verdict->events;
        struct event_verdict *events = arena_alloc(&piece->arena, size);
        if (events == NULL) {
            return STATUS_NO_MEMORY;
        }
        memcpy(events, verdict->events, size);
        noted->verdict.events = events;
    }
    piece->count++;
    return STATUS_OK;
}

static int apply_record(
    struct apply_validated *validated, const struct record *record, struct arena *arena)
{
    struct apply_piece *piece = validated->piece;
    struct verdict verdict;
    crash_note_applying(record->index, record->term);
    int status = journal_apply(&validated->txn, validated->journal, record, arena, &verdict);
    if (status == STATUS_OK) {
        piece->upto = record->index;
        piece->has_settings = validated->journal->has_settings;
        if (record->index % DIGESTS_STEP == 0) {
            digests_add(&piece->digests, record->index, validated->journal->now.digest);
        }
        status = record_is_entry(record->kind) ? note_result(piece, validated->journal, &verdict)
                                               : STATUS_OK;
    }
    arena_reuse(arena);
    return status;
}

static void begin_piece(struct apply_piece *piece, uint64_t from)
{
    *piece = (struct apply_piece){.upto = from - 1};
    arena_init(&piece->arena, RESULTS_ARENA_LIMIT);
}

static bool takes_large_pieces(struct journal *journal)
{
    return views_are_flushed(&journal->views) && !views_have_little_room(&journal->views);
}

/* Whether the transaction may take another record. *until_ms is 0 below APPLY_PIECE_ROOM. */
static bool has_room(struct apply_validated *validated, uint64_t *until_ms)
{
    if (validated->txn.takes < APPLY_PIECE_ROOM) {
        return true;
    }
    if (*until_ms == 0 && takes_large_pieces(validated->journal)) {
        *until_ms = steady_clock_ms() + APPLY_FLUSHED_MS;
    }
    return validated->txn.takes < (uint64_t)APPLY_FLUSHED_TIMES * APPLY_PIECE_ROOM &&
        steady_clock_ms() < *until_ms;
}

void apply_validate(struct apply_validated *validated, struct journal *journal,
    const struct record *records, size_t count, struct apply_piece *piece)
{
    uint64_t until_ms = 0;
    struct arena arena;
    *validated =
        (struct apply_validated){.journal = journal, .piece = piece, .from = records->index};
    begin_piece(piece, records->index);
    crash_note_applying(records->index, records->term);
    journal_begin(&validated->txn, journal);
    piece->results = arena_alloc(&piece->arena, count * sizeof *piece->results);
    piece->status = piece->results == NULL ? STATUS_NO_MEMORY : STATUS_OK;
    arena_init(&arena, JOURNAL_ARENA_LIMIT);
    for (size_t i = 0; i < count && piece->status == STATUS_OK && !piece->has_settings &&
         has_room(validated, &until_ms);
         i++) {
        if (i + 1 < count) {
            bytes_prefetch((uintptr_t)records[i + 1].payload.data, records[i + 1].payload.size);
        }
        piece->status = apply_record(validated, &records[i], &arena);
    }
    arena_reset(&arena);
    piece->progress = journal->now;
}

int apply_settle(struct apply_validated *validated, bool committed)
{
    struct apply_piece *piece = validated->piece;
    bool keeps = committed && (piece->status == STATUS_OK || piece->status == STATUS_UNIMPLEMENTED);
    if (keeps) {
        const uint64_t began_ns = steady_clock_ns();
        crash_note_committing(validated->from);
        int status = journal_commit(&validated->txn, validated->journal);
        piece->commit_ms = (steady_clock_ns() - began_ns) / NS_IN_MS;
        keeps = status == STATUS_OK;
        piece->status = keeps ? piece->status : status;
    } else {
        txn_abort(&validated->txn);
        piece->status = committed ? piece->status : STATUS_OK;
    }
    crash_note_applying(0, 0);
    if (!keeps) {
        piece->upto = validated->from - 1;
        piece->count = 0;
        piece->has_settings = false;
        piece->digests.count = 0;
    }
    return piece->status;
}

/* Reads the records of a piece. A log has no gaps, so a missing first record means damage. */
static int read_piece(struct journal *journal, struct log *log, uint64_t from, uint64_t to,
    struct record **records, size_t *count)
{
    uint64_t wanted = to - from + 1;
    const bool is_large = wanted > APPLY_PIECE_RECORDS && takes_large_pieces(journal);
    const size_t most = (size_t)APPLY_PIECE_RECORDS * (is_large ? APPLY_FLUSHED_TIMES : 1);
    int status = log_read_from(log, from, wanted < most ? (size_t)wanted : most,
        is_large ? APPLY_FLUSHED_BYTES : APPLY_PIECE_BYTES, records, count);
    return status == STATUS_OK && *count == 0 ? STATUS_CORRUPT : status;
}

bool apply_parks(int status)
{
    return status == STATUS_UNIMPLEMENTED || status == STATUS_FULL || status == STATUS_MAP_FULL ||
        status == APPLY_CRASHED;
}

/* Each record that may have caused the last crash has a piece of its own, so that the next crash
 * shows which one it is. */
static uint64_t end_of_piece(uint64_t from, uint64_t to)
{
    const uint64_t first = crash_note_first();
    if (crash_note_index() < from || first > to) {
        return to;
    }
    return first > from ? first - 1 : from;
}

int apply_run(
    struct journal *journal, struct log *log, uint64_t from, uint64_t to, struct apply_piece *piece)
{
    assert(from >= 1 && from <= to);

    struct apply_validated validated;
    struct record *records = NULL;
    size_t count = 0;
    crash_note_review(from - 1);
    const int status = read_piece(journal, log, from, end_of_piece(from, to), &records, &count);
    const bool stops = status == STATUS_OK && crash_note_stops_at(from, records->term);
    if (status == STATUS_OK && !stops) {
        apply_validate(&validated, journal, records, count, piece);
        (void)apply_settle(&validated, true);
        crash_note_review(piece->upto);
    } else {
        begin_piece(piece, from);
        piece->status = stops ? APPLY_CRASHED : status;
        piece->log_failed = !stops;
    }
    free(records);
    return piece->status;
}

void apply_piece_deinit(struct apply_piece *piece)
{
    arena_reset(&piece->arena);
}

/* ---- the thread ---- */

/* What the loop has said about records that were given early. */
enum settled { NOT_YET, COMMITTED, CALLED_OFF };

struct applier {
    struct worker worker;
    struct applier_options options;
    /* Only for the thread. Its `journal` is set only while uncommitted records are validated. */
    struct apply_validated validated;
    /* Both threads use these fields, under the worker's lock. */
    uint64_t from, to;          /* `from` is 0 if there is nothing to do. */
    const struct record *early; /* Uncommitted records, borrowed. NULL: read them from the log. */
    enum settled settled;
    bool finished;
    /* The pieces are used in turn: `done` may read one while the thread fills the next. */
    struct apply_piece pieces[PIECES];
    unsigned turn;
};

/* Call this function, and the next one, with the lock held. */
static int finish(struct applier *a)
{
    a->finished = true;
    worker_tell(&a->worker);
    return WORKER_GO_ON;
}

static int settle(struct applier *a)
{
    bool committed = a->settled == COMMITTED;
    if (a->settled == NOT_YET) {
        return WORKER_SLEEP;
    }
    worker_unlock(&a->worker);
    (void)apply_settle(&a->validated, committed);
    a->validated.journal = NULL;
    worker_lock(&a->worker);
    return finish(a);
}

static int on_work(struct worker *worker)
{
    struct applier *a = (struct applier *)worker;
    if (a->validated.journal != NULL) {
        return settle(a);
    }
    if (a->from == 0) {
        return WORKER_SLEEP;
    }
    uint64_t from = a->from;
    uint64_t to = a->to;
    const struct record *early = a->early;
    struct apply_piece *piece = &a->pieces[a->turn];
    a->from = 0;
    worker_unlock(worker);
    if (early != NULL) {
        apply_validate(&a->validated, a->options.journal, early, to - from + 1, piece);
    } else {
        apply_run(a->options.journal, a->options.log, from, to, piece);
    }
    worker_lock(worker);
    return early != NULL ? WORKER_GO_ON : finish(a);
}

/* Cancels an open transaction here, because it must end on the thread that has begun it. */
static void on_leave(struct worker *worker)
{
    struct applier *a = (struct applier *)worker;
    if (a->validated.journal != NULL) {
        (void)apply_settle(&a->validated, false);
    }
}

static void on_told(struct worker *worker)
{
    struct applier *a = (struct applier *)worker;
    worker_lock(worker);
    bool finished = a->finished;
    struct apply_piece *piece = &a->pieces[a->turn];
    a->finished = false;
    a->turn = finished ? (a->turn + 1) % PIECES : a->turn;
    worker_unlock(worker);
    if (finished) {
        a->options.done(a->options.arg, piece, piece->status);
        apply_piece_deinit(piece);
    }
}

static void on_ended(struct worker *worker)
{
    struct applier *a = (struct applier *)worker;
    for (size_t i = 0; i < PIECES; i++) {
        apply_piece_deinit(&a->pieces[i]);
    }
    free(a);
}

int applier_start(struct applier **applier, uv_loop_t *loop, const struct applier_options *options)
{
    static const struct worker_hooks hooks = {
        .work = on_work, .told = on_told, .leave = on_leave, .ended = on_ended};
    *applier = NULL;
    struct applier *a = calloc(1, sizeof *a);
    if (a == NULL) {
        return STATUS_NO_MEMORY;
    }
    a->options = *options;
    int status = worker_start(&a->worker, loop, &hooks, options->pace);
    if (status == STATUS_OK) {
        *applier = a;
    }
    return status;
}

static void give(struct applier *a, uint64_t from, uint64_t to, const struct record *early)
{
    worker_lock(&a->worker);
    assert(a->from == 0 && !a->finished && from >= 1);
    a->from = from;
    a->to = to;
    a->early = early;
    a->settled = NOT_YET;
    worker_unlock(&a->worker);
}

void applier_wake(struct applier *a)
{
    worker_wake(&a->worker);
}

void applier_give(struct applier *a, uint64_t from, uint64_t to)
{
    give(a, from, to, NULL);
    applier_wake(a);
}

void applier_give_early(struct applier *a, const struct record *records, size_t count)
{
    give(a, records->index, records->index + count - 1, records);
}

void applier_settle(struct applier *a, bool committed)
{
    worker_lock(&a->worker);
    assert(a->settled == NOT_YET);
    a->settled = committed ? COMMITTED : CALLED_OFF;
    worker_unlock(&a->worker);
    worker_wake(&a->worker);
}

void applier_stop(struct applier *a, void (*closed)(void *arg), void *arg)
{
    worker_stop(&a->worker, closed, arg);
}
