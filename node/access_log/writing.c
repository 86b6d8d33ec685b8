/* Lines wait in memory, and a job of the pool appends them once a second. No read waits for that.
 * Lines that cannot be written are counted, and a "gap" line with the count is written later. */
#include "base/time_units.h"
#include "node/access_log/readers_private.h"
#include "node/common/logline.h"

#include <inttypes.h>
#include <stdlib.h>

/* On a nearly full disk only gaps are written, and so rarely that they take almost no space. */
enum { GAP_EVERY_MS = 60000, DECIMAL = 10 };

static void add_gap(struct reads_gap *gap, struct reads_gap more)
{
    if (more.count > 0) {
        gap->first_ms =
            gap->count == 0 || more.first_ms < gap->first_ms ? more.first_ms : gap->first_ms;
        gap->last_ms = gap->count == 0 || more.last_ms > gap->last_ms ? more.last_ms : gap->last_ms;
        gap->count += more.count;
    }
}

void readers_write(struct readers *readers, const struct read_line *line)
{
    struct reads_writing *writing = &readers->writing;
    char text[READ_LINE_SIZE];
    size_t size = read_line_format(line, text);
    if (writing->waiting.size + size > READERS_WAITING_MAX ||
        buffer_append(&writing->waiting, text, size) != STATUS_OK) {
        add_gap(&writing->gap, (struct reads_gap){1, line->time_ms, line->time_ms});
        readers->service->read_counts.lost++;
    }
}

/* ---- on the pool ---- */

static struct readers *readers_of(struct pool_job *job)
{
    return (void *)((char *)job - offsetof(struct readers, writing.job));
}

/* Takes the first lines that belong to the same day. Sets *taken to their number and times. */
static struct bytes take_day(struct bytes *lines, struct reads_gap *taken)
{
    const uint8_t *first = lines->data;
    *taken = (struct reads_gap){0};
    while (lines->size > 0) {
        const int64_t time_ms = strtoll((const char *)lines->data, NULL, DECIMAL);
        if (taken->count > 0 && time_ms / MS_IN_DAY != taken->first_ms / MS_IN_DAY) {
            break;
        }
        add_gap(taken, (struct reads_gap){1, time_ms, time_ms});
        const uint8_t *next = (const uint8_t *)rawmemchr(lines->data, '\n') + 1;
        *lines = bytes_of(next, lines->size - (size_t)(next - lines->data));
    }
    return bytes_of(first, (size_t)(lines->data - first));
}

/* A search reads only the days of its period, so each day of the gap gets the line. */
static void write_gap(const struct readers *readers, struct reads_gap *gap)
{
    struct read_line line = {.call = READ_LINE_GAP, .status = GRPC_DATA_LOSS};
    char text[READ_LINE_SIZE];
    memcpy(line.certificate, readers->self, sizeof line.certificate);
    line.session = gap->count;
    line.index = (uint64_t)gap->last_ms;
    for (unsigned days = 0; gap->count > 0; days++) {
        line.time_ms = gap->first_ms;
        const struct bytes bytes = bytes_of(text, read_line_format(&line, text));
        if (day_file_append(readers->folders.own, day_file_day(line.time_ms), bytes, NULL) !=
            STATUS_OK) {
            return;
        }
        gap->first_ms = (gap->first_ms / MS_IN_DAY + 1) * MS_IN_DAY;
        gap->count = gap->first_ms <= gap->last_ms && days < READS_KEPT_DAYS ? gap->count : 0;
    }
}

static void run(struct pool_job *job)
{
    struct readers *readers = readers_of(job);
    struct reads_writing *writing = &readers->writing;
    struct bytes lines = buffer_bytes(&writing->lines);
    writing->err = (struct error){0};
    int status = day_files_check_room(readers->service->store->path, lines.size, &writing->err);
    while (lines.size > 0) {
        struct reads_gap taken;
        const struct bytes day = take_day(&lines, &taken);
        if (status == STATUS_OK) {
            status = day_file_append(
                readers->folders.own, day_file_day(taken.first_ms), day, &writing->err);
        }
        if (status != STATUS_OK) {
            add_gap(&writing->lost, taken);
        }
    }
    write_gap(readers, &writing->told);
}

/* ---- on the loop ---- */

static void set_failure(struct readers *readers, const struct error *err)
{
    struct error *failure = &readers->service->read_counts.failure;
    if (failure->status == STATUS_OK && err->status != STATUS_OK) {
        log_warn("reads are answered, but not recorded in the access log: %s", err->text);
    } else if (failure->status != STATUS_OK && err->status == STATUS_OK) {
        log_info("reads are recorded again: lost=%" PRIu64, readers->service->read_counts.lost);
        readers_forget(readers); /* A read whose line was lost must get a new line. */
    }
    *failure = *err;
}

static void release_waiters(struct reads_writing *writing, bool is_stalled)
{
    struct flush_waiter *next;
    for (struct flush_waiter *waiter = LIST_FIRST(&writing->waiters); waiter != NULL;
         waiter = next) {
        next = LIST_NEXT(waiter, link);
        if (is_stalled || waiter->flush <= writing->begun) {
            LIST_REMOVE(waiter, link);
            waiter->flushed(waiter, is_stalled);
        }
    }
}

static void done(struct pool_job *job);

static void begin(struct readers *readers)
{
    struct reads_writing *writing = &readers->writing;
    const uint64_t now_ms = uv_now(readers->service->loop);
    const bool has_failed = readers->service->read_counts.failure.status != STATUS_OK;
    const bool is_due = !has_failed || now_ms >= writing->gap_ms + GAP_EVERY_MS;
    /* Write no "gap" line during a search, which has counted the gap from memory already. */
    if (writing->gap.count > 0 && (readers->stops || (is_due && readers->searches == 0))) {
        writing->told = writing->gap;
        writing->gap = (struct reads_gap){0};
        writing->gap_ms = now_ms;
    }
    writing->lines = writing->waiting;
    writing->waiting = (struct buffer){0};
    writing->is_running = true;
    writing->is_last = readers->stops;
    writing->begun++;
    writing->begun_ms = now_ms;
    writing->job = (struct pool_job){
        .run = run, .done = done, .kind = "writing the access log", .what = "the access log"};
    pool_give(readers->service->pool, &writing->job);
}

static void done(struct pool_job *job)
{
    struct readers *readers = readers_of(job);
    struct reads_writing *writing = &readers->writing;
    const bool has_lost = writing->lost.count > 0;
    /* A flush without lines does not show that a failed disk works again, unless it was full. */
    if (writing->lines.size > 0 || readers->service->read_counts.failure.status == STATUS_FULL) {
        set_failure(readers, &writing->err);
    }
    writing->is_running = false;
    readers->service->read_counts.lost += writing->lost.count;
    add_gap(&writing->gap, writing->lost);
    add_gap(&writing->gap, writing->told);
    writing->lost = writing->told = (struct reads_gap){0};
    buffer_deinit(&writing->lines);
    if (has_lost) {
        readers_forget(readers); /* Repeated reads must get a line again, or count as lost. */
    }
    release_waiters(writing, false);
    if (!LIST_EMPTY(&writing->waiters) || (readers->stops && (!writing->is_last || has_lost))) {
        begin(readers);
    }
}

static bool is_stalled(const struct readers *readers)
{
    return readers->writing.is_running &&
        uv_now(readers->service->loop) >= readers->writing.begun_ms + READERS_STALLED_MS;
}

void readers_turn_writing(struct readers *readers)
{
    static const struct error stalled = {
        .status = STATUS_UNAVAILABLE, .text = "the disk of the data directory does not answer"};
    struct reads_writing *writing = &readers->writing;
    const bool has_work = writing->waiting.size > 0 || writing->gap.count > 0 ||
        readers->service->read_counts.failure.status == STATUS_FULL;
    if (is_stalled(readers)) {
        set_failure(readers, &stalled);
        release_waiters(writing, true);
    } else if (has_work && !writing->is_running &&
        (readers->stops ||
            uv_now(readers->service->loop) >= writing->begun_ms + READERS_FLUSH_MS)) {
        begin(readers);
    }
}

void readers_await_flush(struct readers *readers, struct flush_waiter *waiter)
{
    struct reads_writing *writing = &readers->writing;
    if (is_stalled(readers) || (!writing->is_running && writing->waiting.size == 0)) {
        waiter->flushed(waiter, is_stalled(readers));
        return;
    }
    waiter->flush = writing->begun + 1;
    LIST_INSERT_HEAD(&writing->waiters, waiter, link);
    if (!writing->is_running) {
        begin(readers);
    }
}
