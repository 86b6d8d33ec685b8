/* Changes history as somebody could who has the files, for tests and the demo. It is never
 * installed. It makes all checksums right, and in a backup the digest too.
 *
 *     forge EDIT INDEX --data DIR          the directory of a stopped node; its views are deleted
 *     forge EDIT INDEX --log DIR           the same, but its views stay, and the old trees in them
 *     forge EDIT INDEX --ahead DIR         as --log, but the records are in the write-ahead file
 *     forge EDIT INDEX --views DIR         only its facts change, as if the log had been changed
 *     forge EDIT INDEX --backup IN OUT     a backup that is not encrypted
 *     forge byte TABLE N DIR               byte N of the last row of a table of the views changes
 *     forge copy TABLE SCHOOL DIR          that row is copied into another school
 *     forge state WHAT DIR                 the table `state` gets another level, clock, epoch or
 * sum
 *
 * INDEX is an index of the log. EDIT is one of
 *
 *     mark   the first mark of 3 in the entry at INDEX, or in a later one, becomes a 5
 *     final  the same for a final mark
 *     word   the word «сорван» in the entry at INDEX becomes «усвоен»
 *     day    the day of the entry's first event changes by one, within its month
 *     no-day that day becomes the 0th of its month
 *     drop   the entry becomes a barrier, so that no other index changes
 *     swap   the entry and the next one change places
 *     time   the entry gets a time beyond the calendar
 *     text   the first entry with a personal text, at INDEX or later, is erased as by a scrub
 *     texts  a third of all personal texts are erased so. INDEX is the seed that chooses them
 *
 * It prints the index of the first record that it has changed. */
#include "base/civil_day.h"
#include "base/directory.h"
#include "base/integer.h"
#include "journal/facts/epochs.h"
#include "proto/codec/wire.h"
#include "proto/proof/erased.h"
#include "storage/chain/backup_chain.h"
#include "storage/disk/lock.h"
#include "tests/lib/ledger.h"

#include <ftw.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>

enum {
    BATCH = 200,
    ENTRY_RECORDED_AT = 4,
    /* The way from an Entry to the number of a mark. */
    ENTRY_DRAFT = 1,
    DRAFT_EVENTS = 4,
    EVENT_DAY = 1,
    EVENT_MARK_SET = 132,
    MARK_SET_MARK = 5,
    EVENT_FINAL_MARK_SET = 140,
    FINAL_MARK_SET_MARK = 4,
    MARK_NUMBER = 2,
};

/* It has one thread. NOLINTBEGIN(concurrency-mt-unsafe) */

static struct record *records; /* Each owns its payload. */
static size_t count;
static struct error err;

static void need(bool good, const char *what)
{
    if (!good) {
        (void)fprintf(stderr, "forge: %s\n", what);
        exit(1);
    }
}

static void must(int status)
{
    need(status == STATUS_OK, err.text[0] != '\0' ? err.text : status_text(status));
}

static void keep(const struct record *record)
{
    uint8_t *payload = malloc(record->payload.size + 1);
    struct record *more = reallocarray(records, count + 1, sizeof *records);
    need(payload != NULL && more != NULL, "out of memory");
    if (record->payload.size > 0) {
        memcpy(payload, record->payload.data, record->payload.size);
    }
    records = more;
    records[count] = *record;
    records[count++].payload.data = payload;
}

/* ---- edits ---- */

static bool raise_mark(struct bytes payload, bool is_final)
{
    struct bytes draft;
    struct wire_field event;
    if (!wire_first(payload, ENTRY_DRAFT, &draft)) {
        return false;
    }
    for (struct wire_reader events = wire_reader_of(draft); wire_next(&events, &event);) {
        struct bytes set;
        struct bytes mark;
        struct wire_field field;
        if (event.number != DRAFT_EVENTS ||
            !wire_first(event.bytes, is_final ? EVENT_FINAL_MARK_SET : EVENT_MARK_SET, &set) ||
            !wire_first(set, is_final ? FINAL_MARK_SET_MARK : MARK_SET_MARK, &mark)) {
            continue;
        }
        for (struct wire_reader fields = wire_reader_of(mark); wire_next(&fields, &field);) {
            if (field.number == MARK_NUMBER && field.value == 3) {
                /* The cast is safe: keep() has copied the payload. */
                ((uint8_t *)field.whole.data)[field.whole.size - 1] = 5;
                return true;
            }
        }
    }
    return false;
}

static void change_day(struct bytes payload, bool must_exist)
{
    struct bytes draft, event;
    struct wire_field day = {0};
    need(wire_first(payload, ENTRY_DRAFT, &draft) && wire_first(draft, DRAFT_EVENTS, &event),
        "the entry has no event");
    struct wire_reader fields = wire_reader_of(event);
    need(wire_next(&fields, &day) && day.number == EVENT_DAY, "the event has no day");
    const uint64_t other = !must_exist              ? day.value - day.value % 100
        : civil_day_exists((uint32_t)day.value + 1) ? day.value + 1
                                                    : day.value - 1;
    /* The cast is safe as above, and all days of a month take the same number of bytes. */
    (void)wire_put_varint((uint8_t *)day.whole.data + 1, other);
}

/* Of two fields with one number, the last one counts. */
static void set_endless_time(struct record *record)
{
    static const uint8_t field[] = {
        ENTRY_RECORDED_AT << 3, 0xff, 0xff, 0xff, 0xff, 0xff, 0xff, 0xff, 0xff, 0x3f};
    struct buffer made = {0};
    must(buffer_append(&made, record->payload.data, record->payload.size));
    must(buffer_append(&made, field, sizeof field));
    free((void *)record->payload.data);
    record->payload = buffer_bytes(&made);
}

static size_t next_entry(size_t at)
{
    while (at < count && !record_is_entry(records[at].kind)) {
        at++;
    }
    need(at < count, "the log has no such entry");
    return at;
}

/* The seed 0 chooses all parts. */
static bool is_chosen(void *seed, size_t part)
{
    const uint64_t number = *(const uint64_t *)seed;
    return number == 0 || ((number * 4099 + part) * UINT64_C(0x9E3779B97F4A7C15) >> 40) % 3 == 0;
}

static bool erase_texts(struct record *record, uint64_t seed)
{
    const struct erased_plan plan = {
        record->payload, record->kind == RECORD_ERASED, is_chosen, &seed};
    struct buffer made = {0};
    size_t erased = 0;
    must(record_is_entry(record->kind) ? erased_make(&plan, &made, &erased) : STATUS_OK);
    if (erased > 0) {
        free((void *)record->payload.data);
        record->payload = buffer_bytes(&made);
        record->kind = RECORD_ERASED;
    }
    return erased > 0;
}

/* Returns the first record that has changed. */
static size_t erase_some(uint64_t seed)
{
    size_t first = count;
    for (size_t at = count; at > 0; at--) {
        first = erase_texts(&records[at - 1], seed * count + at) ? at - 1 : first;
    }
    need(first < count, "the log has no texts");
    return first;
}

static void edit(const char *how, uint64_t index)
{
    const bool is_seed = strcmp(how, "texts") == 0;
    size_t at = next_entry(index > 0 && !is_seed ? index - 1 : 0);
    if (is_seed) {
        at = erase_some(index);
    } else if (strcmp(how, "text") == 0) {
        while (!erase_texts(&records[at], 0)) {
            at = next_entry(at + 1);
        }
    } else if (strcmp(how, "mark") == 0 || strcmp(how, "final") == 0) {
        while (!raise_mark(records[at].payload, strcmp(how, "final") == 0)) {
            at = next_entry(at + 1);
        }
    } else if (strcmp(how, "word") == 0) {
        const size_t size = sizeof "сорван" - 1;
        void *word = memmem(records[at].payload.data, records[at].payload.size, "сорван", size);
        need(word != NULL, "the entry lacks that word");
        memcpy(word, "усвоен", size);
    } else if (strcmp(how, "day") == 0 || strcmp(how, "no-day") == 0) {
        change_day(records[at].payload, strcmp(how, "day") == 0);
    } else if (strcmp(how, "time") == 0) {
        set_endless_time(&records[at]);
    } else if (strcmp(how, "drop") == 0) {
        records[at].kind = RECORD_BARRIER;
        records[at].payload.size = 0;
    } else {
        need(strcmp(how, "swap") == 0,
            "the edit is mark, final, word, day, drop, swap, time, text or texts");
        size_t other = next_entry(at + 1);
        struct bytes payload = records[at].payload;
        records[at].payload = records[other].payload;
        records[other].payload = payload;
    }
    printf("%" PRIu64 "\n", records[at].index);
}

/* ---- files ---- */

static void write_records(const struct log *log, struct log_bounds bounds)
{
    for (size_t at = 0; at < count; at += BATCH) {
        struct log_write write = {
            .records = records + at, .count = count - at < BATCH ? count - at : BATCH};
        if (at + write.count == count) {
            write.committed = bounds.committed;
            write.membership_index = bounds.membership_index;
            write.last_stamp_ms = bounds.last_stamp_ms;
            write.write_term = bounds.write_term;
        }
        must(log_write(log, &write));
    }
}

static int remove_one(const char *path, const struct stat *info, int type, struct FTW *walk)
{
    (void)info, (void)type, (void)walk;
    return remove(path);
}

static struct log_bounds read_log(const char *path)
{
    struct log_files files;
    struct log log;
    struct log_reader reader;
    struct record record;
    must(log_files_open(&files, path, &(struct log_options){.must_exist = true}, &err));
    must(log_open(&log, &files, LEDGER_GROUP, &err));
    log_reader_open(&reader, &log);
    const struct log_bounds bounds = log_bounds(&reader);
    while (log_read(&reader, count + 1, &record)) {
        keep(&record);
    }
    must(log_reader_close(&reader));
    log_files_close(&files);
    return bounds;
}

/* The log, the verdicts, the trees and the digest stay the true ones. */
static void forge_views(const char *how, uint64_t index, const char *data)
{
    static const uint8_t first[1];
    static struct ledger ledger;
    static struct journal own, forged;
    char path[DIRECTORY_PATH_SIZE];
    struct file_lock lock;
    struct txn from, to;
    struct checked_walk walk;
    struct bytes key, value;
    uint64_t applied;
    must(lock_take(&lock, data, &err));
    must(directory_join(path, data, "log"));
    (void)read_log(path);
    edit(how, index);
    must(directory_join(path, data, "views/1"));
    must(journal_open(&own, path, LEDGER_GROUP, &(struct journal_options){0}, &applied, &err));

    ledger_open(&ledger);
    write_records(&ledger.log, (struct log_bounds){.committed = count});
    (void)ledger_open_journal(&ledger, &forged, "views");
    must(ledger_apply(&ledger, &forged, applied, BATCH));
    txn_begin_read(&from, &forged.views.env);
    journal_begin(&to, &own);
    checked_walk_open(&walk, &from, forged.facts, bytes_of(first, sizeof first), 0);
    while (checked_walk_next(&walk, &key, &value)) {
        checked_put(&to, own.facts, key, value);
    }
    checked_walk_close(&walk);
    txn_abort(&from);
    must(journal_commit(&to, &own));
    journal_close(&own, false);
    journal_close(&forged, false);
    ledger_close(&ledger);
    lock_release(&lock);
}

static void forge_row(const char *how, const char *name, uint64_t number, const char *data)
{
    static struct journal journal;
    static const uint8_t first[1];
    char path[DIRECTORY_PATH_SIZE];
    struct buffer key = {0}, value = {0};
    struct bytes each_key, each_value;
    struct checked_walk walk;
    struct txn txn;
    uint64_t applied;
    must(directory_join(path, data, "views/1"));
    must(journal_open(&journal, path, LEDGER_GROUP, &(struct journal_options){0}, &applied, &err));
    struct sums *sums = journal.sums;
    while (strcmp(sums->name, name) != 0) {
        need(++sums < journal.sums + JOURNAL_SUMMED, "the views have no such table");
    }
    struct checked_table table = sums->rows;
    table.sums = sums;
    sums->only_grows = false; /* So the old row leaves the sum. */
    journal_begin(&txn, &journal);
    checked_walk_open(&walk, &txn, table, bytes_of(first, sizeof first), 0);
    while (checked_walk_next(&walk, &each_key, &each_value)) {
        buffer_clear(&key);
        buffer_clear(&value);
        must(buffer_append(&key, each_key.data, each_key.size));
        must(buffer_append(&value, each_value.data, each_value.size));
    }
    checked_walk_close(&walk);
    if (strcmp(how, "copy") == 0) {
        need(key.size > 0, "the table has no row");
        put_u64_be(key.bytes, number);
    } else {
        need(number < value.size, "the table has no row with so many bytes");
        value.bytes[number] ^= 1;
    }
    checked_put(&txn, table, buffer_bytes(&key), buffer_bytes(&value));
    must(journal_commit(&txn, &journal));
    journal_close(&journal, false);
    buffer_deinit(&key);
    buffer_deinit(&value);
}

static void forge_state(const char *what, const char *data)
{
    static struct journal journal;
    static const uint8_t unused_part[1 + sizeof(uint64_t)] = {0x80, 1}, zero[sizeof(uint64_t)];
    char path[DIRECTORY_PATH_SIZE];
    struct txn txn;
    uint64_t applied;
    must(directory_join(path, data, "views/1"));
    must(journal_open(&journal, path, LEDGER_GROUP, &(struct journal_options){0}, &applied, &err));
    journal_begin(&txn, &journal);
    if (strcmp(what, "level") == 0) {
        journal.now.level = 1;
    } else if (strcmp(what, "clock") == 0) {
        journal.now.clock_epoch++;
    } else if (strcmp(what, "epoch") == 0) {
        epochs_end(&txn, journal.state, 1, applied, 1);
    } else {
        need(strcmp(what, "sum") == 0, "the state has a level, a clock, an epoch and a sum");
        checked_put(&txn, journal.state, bytes_of(unused_part, sizeof unused_part),
            bytes_of(zero, sizeof zero));
    }
    must(journal_commit(&txn, &journal));
    journal_close(&journal, false);
}

static void forge_node(const char *how, uint64_t index, const char *data, const char *where)
{
    const struct log_options options = {.no_ahead = strcmp(where, "--ahead") != 0};
    enum { OPEN_FOLDERS = 8 };
    char path[DIRECTORY_PATH_SIZE];
    struct file_lock lock;
    struct log_files files;
    struct log log;
    must(lock_take(&lock, data, &err));
    must(directory_join(path, data, "log"));
    const struct log_bounds bounds = read_log(path);

    edit(how, index);

    need(nftw(path, remove_one, OPEN_FOLDERS, FTW_DEPTH | FTW_PHYS) == 0, "the old log stays");
    must(log_files_open(&files, path, &options, &err));
    must(log_open(&log, &files, LEDGER_GROUP, &err));
    write_records(&log, bounds);
    log_files_close(&files);
    must(directory_join(path, data, "views"));
    if (strcmp(where, "--data") == 0) {
        (void)nftw(path, remove_one, OPEN_FOLDERS, FTW_DEPTH | FTW_PHYS); /* There may be none. */
    }
    lock_release(&lock);
}

/* A chain becomes one full backup. */
static struct backup_head read_backup(const char *path)
{
    struct backup_chain chain = {0};
    struct record record;
    must(backup_chain_open(&chain, path, &err));
    need(backup_chain_is_readable(&chain), "the backup is encrypted");
    do {
        must(backup_chain_next(&chain, &err));
        while (chain.file.count > 0 && backup_record(&chain.file, &record, &err)) {
            keep(&record);
        }
    } while (chain.file.count > 0);
    struct backup_head head = chain.last->head;
    head.previous = (struct backup_previous){0};
    backup_chain_close(&chain);
    return head;
}

static void forge_backup(const char *how, uint64_t index, const char *in, const char *out)
{
    static struct ledger ledger;
    static struct journal journal;
    struct backup_head head = read_backup(in);
    head.scrubbed_index = 0; /* The log that is written here has no mark. */
    edit(how, index);

    ledger_open(&ledger);
    write_records(&ledger.log, (struct log_bounds){.committed = count});
    /* No rule can judge these two, so they give no digest. */
    if (strcmp(how, "time") != 0 && strcmp(how, "no-day") != 0) {
        (void)ledger_open_journal(&ledger, &journal, "views");
        must(ledger_apply(&ledger, &journal, count, BATCH));
        const struct journal_progress progress = ledger_state(&journal);
        memcpy(head.digest, progress.digest, SHA256_SIZE);
        journal_close(&journal, false);
    }

    struct backup_writer writer;
    FILE *file = fopen(out, "wxe");
    need(file != NULL, "the new backup cannot be made");
    backup_begin(&writer, &head, &ledger.log);
    for (size_t size = 1; size > 0;) {
        uint8_t *data = NULL;
        must(backup_make(&writer, &data, &size, &err));
        need(size == 0 || fwrite(data, size, 1, file) == 1, "the new backup cannot be written");
        free(data);
    }
    need(fclose(file) == 0, "the new backup cannot be written");
    ledger_close(&ledger);
}

int main(int argc, char **argv)
{
    const bool keeps_views =
        argc == 5 && (strcmp(argv[3], "--log") == 0 || strcmp(argv[3], "--ahead") == 0);
    if (argc == 4 && strcmp(argv[1], "state") == 0) {
        forge_state(argv[2], argv[3]);
    } else if (argc == 5 && (strcmp(argv[1], "byte") == 0 || strcmp(argv[1], "copy") == 0)) {
        forge_row(argv[1], argv[2], strtoull(argv[3], NULL, 10), argv[4]);
    } else if (keeps_views || (argc == 5 && strcmp(argv[3], "--data") == 0)) {
        forge_node(argv[1], strtoull(argv[2], NULL, 10), argv[4], argv[3]);
    } else if (argc == 5 && strcmp(argv[3], "--views") == 0) {
        forge_views(argv[1], strtoull(argv[2], NULL, 10), argv[4]);
    } else if (argc == 6 && strcmp(argv[3], "--backup") == 0) {
        forge_backup(argv[1], strtoull(argv[2], NULL, 10), argv[4], argv[5]);
    } else {
        (void)fputs(
            "usage: forge EDIT INDEX (--data|--log|--views DIR | --backup IN OUT)\n", stderr);
        return 2;
    }
    return 0;
}
/* NOLINTEND(concurrency-mt-unsafe) */
