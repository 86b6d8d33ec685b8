/* Reads the log. */
#include "base/integer.h"
#include "storage/bad_page.h"
#include "storage/log_private.h"

#include <assert.h>
#include <stdlib.h>
#include <string.h>

void log_reader_open(struct log_reader *reader, const struct log *log)
{
    struct log_files *files = log->files;
    *reader = (struct log_reader){.log = log};
    /* Take both snapshots under one lock, or records could move from memory to LMDB in between. */
    (void)pthread_mutex_lock(&files->lock);
    reader->view = log->state->flushed;
    log_tail_ref(reader->view.tail);
    txn_begin_read(&reader->txn, &files->log_env);
    (void)pthread_mutex_unlock(&files->lock);
}

int log_reader_close(struct log_reader *reader)
{
    txn_abort(&reader->txn);
    log_tail_unref(reader->view.tail);
    reader->view.tail = NULL;
    return reader->txn.status;
}

int log_reader_status(const struct log_reader *reader)
{
    return reader->txn.status;
}

struct log_bounds log_bounds(struct log_reader *reader)
{
    return reader->view.bounds;
}

static bool find(struct log_reader *reader, uint64_t index, struct bytes *value)
{
    const struct log_view *view = &reader->view;
    if (reader->txn.status != STATUS_OK || index > view->bounds.last_index) {
        return false;
    }
    if (index >= view->first) {
        const struct log_item *item = log_item_at(view, index);
        *value = bytes_of(item->data, item->size);
        return true;
    }
    struct log_key key;
    bool found = log_find_repaired(&reader->txn, reader->log, index, value) ||
        txn_get(&reader->txn, reader->log->records, log_key_of(index, &key), value);
    if (!found && index > 0) {
        txn_fail(&reader->txn, STATUS_CORRUPT); /* A log has no gaps: a page is misplaced. */
    }
    return found;
}

struct one {
    struct log_reader *reader;
    uint64_t index;
    struct record *record;
    bool found;
};

static void read_one(void *arg)
{
    struct one *one = arg;
    struct log_reader *reader = one->reader;
    struct bytes value;
    if (find(reader, one->index, &value)) {
        txn_fail(&reader->txn, record_decode(value, reader->log->group, one->index, one->record));
        one->found = reader->txn.status == STATUS_OK;
    }
}

bool log_read(struct log_reader *reader, uint64_t index, struct record *record)
{
    struct one one = {.reader = reader, .index = index, .record = record};
    if (!bad_page_try(read_one, &one)) {
        txn_fail(&reader->txn, STATUS_CORRUPT);
    }
    return one.found;
}

struct repaired {
    struct log_reader *reader;
    uint64_t count;
};

static void count_repaired(void *arg)
{
    struct repaired *repaired = arg;
    repaired->count = log_count_repaired(&repaired->reader->txn, repaired->reader->log);
}

uint64_t log_repaired(const struct log *log)
{
    struct log_reader reader;
    struct repaired repaired = {.reader = &reader};
    log_reader_open(&reader, log);
    (void)bad_page_try(count_repaired, &repaired);
    (void)log_reader_close(&reader);
    return repaired.count;
}

bool log_find_membership(struct log_reader *reader, struct record *newest)
{
    const struct log_bounds bounds = log_bounds(reader);
    bool found = log_read(reader, bounds.membership_index, newest);
    for (uint64_t i = bounds.committed + 1; i <= bounds.last_index; i++) {
        struct record record;
        if (log_read(reader, i, &record) && record.kind == RECORD_MEMBERSHIP) {
            *newest = record;
            found = true;
        }
    }
    return found;
}

uint64_t log_term(struct log_reader *reader, uint64_t index)
{
    struct record record;
    return log_read(reader, index, &record) ? record.term : 0;
}

bool log_holds(struct log_reader *reader, uint64_t to, uint64_t to_term)
{
    return log_bounds(reader).committed >= to || (to_term > 0 && log_term(reader, to) == to_term);
}

/* ---- ranges ---- */

enum { PREFETCH_DISTANCE = 4096, PREFETCH_GAP = 64 };

/* Goes through the records in order, first in LMDB, then in memory. */
struct walk {
    struct log_reader *reader;
    struct cursor cursor;
    uint64_t next;
    bool placed; /* The cursor is at the record before `next`. */
};

static void walk_open(struct walk *walk, struct log_reader *reader, uint64_t first)
{
    *walk = (struct walk){.reader = reader, .next = first};
    cursor_open(&walk->cursor, &reader->txn, reader->log->records);
}

/* Like find(), for the next record of the walk. */
static bool walk_next(struct walk *walk, struct bytes *value)
{
    struct log_reader *reader = walk->reader;
    uint64_t index = walk->next++;
    if (index >= reader->view.first || index > reader->view.bounds.last_index) {
        return find(reader, index, value);
    }
    if (log_find_repaired(&reader->txn, reader->log, index, value)) {
        walk->placed = false;
        return true;
    }
    struct log_key at;
    struct bytes key;
    bool found = walk->placed ? cursor_next(&walk->cursor, &key, value)
                              : cursor_seek(&walk->cursor, log_key_of(index, &at), &key, value);
    if (!found || key.size != LOG_KEY_SIZE || get_u64_be(key.data) != index) {
        txn_fail(&reader->txn, STATUS_CORRUPT); /* A log has no gaps. */
        return false;
    }
    walk->placed = true;
    return true;
}

struct range {
    struct log_reader *reader;
    uint64_t first;
    size_t count, bytes_max;
    struct walk walk;
    size_t found, bytes; /* `bytes` counts only the payloads. */
    struct record *records;
};

/* Finds how many records from first on fit into count and bytes_max. */
static void measure(void *arg)
{
    struct range *range = arg;
    struct bytes value;
    while (range->found < range->count && walk_next(&range->walk, &value)) {
        if (value.size < RECORD_HEADER_SIZE) {
            txn_fail(&range->reader->txn, STATUS_CORRUPT);
            break;
        }
        size_t size = value.size - RECORD_HEADER_SIZE;
        if (range->found > 0 &&
            (range->bytes > range->bytes_max || size > range->bytes_max - range->bytes)) {
            break;
        }
        /* Prefetch, because records are consecutive in memory, and so are most pages of LMDB. */
        bytes_prefetch((uintptr_t)value.data + PREFETCH_DISTANCE, value.size + PREFETCH_GAP);
        range->bytes += size;
        range->found++;
    }
}

/* Verifies and copies the records that measure() has found. Their payloads follow the array of
 * records, in the same block of memory. */
static void copy(void *arg)
{
    struct range *range = arg;
    struct log_reader *reader = range->reader;
    struct bytes value;
    uint8_t *out = (uint8_t *)(range->records + range->found);
    for (size_t i = 0; i < range->found && walk_next(&range->walk, &value); i++) {
        struct record *record = &range->records[i];
        txn_fail(&reader->txn, record_decode(value, reader->log->group, range->first + i, record));
        if (reader->txn.status != STATUS_OK) {
            break;
        }
        if (record->payload.size > 0) {
            memcpy(out, record->payload.data, record->payload.size);
        }
        record->payload.data = out;
        out += record->payload.size;
    }
}

static void walk(struct range *range, void (*step)(void *range))
{
    walk_open(&range->walk, range->reader, range->first);
    if (!bad_page_try(step, range)) {
        txn_fail(&range->reader->txn, STATUS_CORRUPT);
    }
    cursor_close(&range->walk.cursor);
}

size_t log_read_range(struct log_reader *reader, uint64_t first, size_t count, size_t bytes_max,
    struct record **records)
{
    assert(first > 0);

    *records = NULL;
    struct txn *txn = &reader->txn;
    struct range range = {.reader = reader, .first = first, .count = count, .bytes_max = bytes_max};
    walk(&range, measure);
    if (range.found > 0 && txn->status == STATUS_OK) {
        range.records = malloc(range.found * sizeof *range.records + range.bytes);
        if (range.records == NULL) {
            txn_fail(txn, STATUS_NO_MEMORY);
        } else {
            walk(&range, copy);
        }
    }
    if (txn->status != STATUS_OK) {
        free(range.records);
        return 0;
    }
    *records = range.records;
    return range.found;
}

/* ---- with a reader of its own ---- */

static int read_once(const struct log *log, uint64_t first, size_t count, size_t bytes_max,
    struct record **records, size_t *found)
{
    struct log_reader reader;
    log_reader_open(&reader, log);
    *found = log_read_range(&reader, first, count, bytes_max, records);
    return log_reader_close(&reader);
}

int log_read_from(const struct log *log, uint64_t first, size_t count, size_t bytes_max,
    struct record **records, size_t *found)
{
    int status = read_once(log, first, count, bytes_max, records, found);
    return status == STATUS_OK ? status : read_once(log, first, 1, bytes_max, records, found);
}

int log_flushed(const struct log *log, struct log_bounds *bounds)
{
    struct log_reader reader;
    log_reader_open(&reader, log);
    *bounds = log_bounds(&reader);
    return log_reader_close(&reader);
}

uint64_t log_find_damaged(const struct log *log)
{
    enum { AT_ONCE = 4000 };
    size_t found = 1;
    for (uint64_t next = 1; found > 0; next += found) {
        struct record *records;
        int status = log_read_from(log, next, AT_ONCE, LOG_BATCH_BYTES, &records, &found);
        free(records);
        if (status != STATUS_OK) {
            return next;
        }
    }
    return 0;
}
