/* Rows of the log that were changed or lost on disk. */
#include "base/directory.h"
#include "base/integer.h"
#include "storage/bad_page.h"
#include "storage/disk/crc32c.h"
#include "storage/log_scrub.h"
#include "tests/storage/log_fixture.h"

#include <fcntl.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <unistd.h>

static struct bytes key_of(uint64_t index, uint8_t key[8])
{
    for (int i = 0; i < 8; i++) {
        key[i] = (uint8_t)(index >> (8 * (7 - i)));
    }
    return bytes_of(key, 8);
}

/* Changes a stored row directly in the database. */
static void overwrite(
    struct fixture *f, struct env_table table, struct bytes key, struct bytes value)
{
    struct txn txn;
    txn_begin_write(&txn, &f->files.log_env);
    txn_put(&txn, table, key, value);
    assert_int_equal(txn_commit(&txn), STATUS_OK);
}

static size_t stored_bytes(
    struct fixture *f, struct env_table table, struct bytes key, uint8_t *out, size_t room)
{
    struct txn txn;
    struct bytes value;
    fault_settle(&f->log);
    txn_begin_read(&txn, &f->files.log_env);
    assert_true(txn_get(&txn, table, key, &value));
    assert_true(value.size <= room);
    memcpy(out, value.data, value.size);
    txn_abort(&txn);
    return value.size;
}

static int read_status(struct fixture *f, uint64_t index)
{
    struct log_reader reader;
    struct record record;
    log_reader_open(&reader, &f->log);
    assert_false(log_read(&reader, index, &record));
    return log_reader_close(&reader);
}

/* As behind a misplaced page. */
static void a_record_that_the_table_lacks_is_damaged(void **state)
{
    struct fixture *f = *state;
    struct txn txn;
    uint8_t key[8];
    append_range(f, 1, 3, 1);
    fault_settle(&f->log);
    txn_begin_write(&txn, &f->files.log_env);
    txn_delete(&txn, f->log.records, key_of(2, key));
    assert_int_equal(txn_commit(&txn), STATUS_OK);
    assert_int_equal(read_status(f, 2), STATUS_CORRUPT);
    assert_int_equal(read_status(f, 0), STATUS_OK);
    assert_int_equal(read_status(f, 4), STATUS_OK);
}

static void every_flipped_bit_of_a_stored_record_is_caught(void **state)
{
    struct fixture *f = *state;
    append_range(f, 1, 3, 1);
    uint8_t key[8];
    uint8_t bytes[64];
    size_t size = stored_bytes(f, f->log.records, key_of(2, key), bytes, sizeof bytes);
    for (size_t bit = 0; bit < size * 8; bit++) {
        bytes[bit / 8] ^= (uint8_t)(1U << (bit % 8));
        overwrite(f, f->log.records, key_of(2, key), bytes_of(bytes, size));
        assert_int_equal(read_status(f, 2), STATUS_CORRUPT);
        bytes[bit / 8] ^= (uint8_t)(1U << (bit % 8));
    }
    struct log_reader reader;
    struct record *records;
    bytes[0] ^= 1;
    overwrite(f, f->log.records, key_of(2, key), bytes_of(bytes, size));
    log_reader_open(&reader, &f->log);
    assert_int_equal(log_read_range(&reader, 1, 3, 1000, &records), 0);
    assert_null(records);
    assert_int_equal(log_reader_close(&reader), STATUS_CORRUPT);
}

static void every_flipped_bit_of_the_bounds_is_caught(void **state)
{
    struct fixture *f = *state;
    append_range(f, 1, 3, 1);
    static const uint8_t key_bytes[] = {0, 0, 0, GROUP};
    struct bytes key = bytes_of(key_bytes, sizeof key_bytes);
    uint8_t bytes[64];
    size_t size = stored_bytes(f, f->files.bounds, key, bytes, sizeof bytes);
    for (size_t bit = 0; bit < size * 8; bit++) {
        bytes[bit / 8] ^= (uint8_t)(1U << (bit % 8));
        overwrite(f, f->files.bounds, key, bytes_of(bytes, size));
        struct error err;
        assert_int_equal(reopen(f, &err), STATUS_CORRUPT);
        bytes[bit / 8] ^= (uint8_t)(1U << (bit % 8));
    }
}

static void assert_newer(struct fixture *f)
{
    struct error err = {0};
    assert_int_equal(reopen(f, &err), STATUS_UNIMPLEMENTED);
    assert_non_null(strstr(err.text, "newer zhurnald"));
}

static void bounds_that_a_newer_version_wrote_are_not_called_damage(void **state)
{
    struct fixture *f = *state;
    append_range(f, 1, 3, 1);
    static const uint8_t key_bytes[] = {0, 0, 0, GROUP};
    struct bytes key = bytes_of(key_bytes, sizeof key_bytes);
    static const size_t more[] = {0, 8};
    for (size_t i = 0; i < sizeof more / sizeof *more; i++) {
        uint8_t bytes[64];
        uint8_t place[4];
        size_t size = stored_bytes(f, f->files.bounds, key, bytes, sizeof bytes) + more[i];
        put_u32_le(bytes, 3);
        put_u32_le(place, GROUP);
        put_u32_le(bytes + size - 4, crc32c(crc32c(0, place, sizeof place), bytes, size - 4));
        overwrite(f, f->files.bounds, key, bytes_of(bytes, size));
        assert_newer(f);
    }
}

static void a_record_in_anothers_place_is_caught(void **state)
{
    struct fixture *f = *state;
    append_range(f, 1, 3, 1);
    struct log other;
    assert_int_equal(log_open(&other, &f->files, GROUP + 1, NULL), STATUS_OK);
    struct filler filler;
    const struct log_write write = {.records = fill(&filler, 1, 1), .count = 1};
    assert_int_equal(log_write(&other, &write), STATUS_OK);
    uint8_t key[8];
    uint8_t bytes[64];
    size_t size = stored_bytes(f, f->log.records, key_of(1, key), bytes, sizeof bytes);
    overwrite(f, other.records, key_of(1, key), bytes_of(bytes, size));
    overwrite(f, f->log.records, key_of(2, key), bytes_of(bytes, size));
    assert_int_equal(read_status(f, 2), STATUS_CORRUPT);
    struct log_reader reader;
    struct record record;
    log_reader_open(&reader, &other);
    assert_false(log_read(&reader, 1, &record));
    assert_int_equal(log_reader_close(&reader), STATUS_CORRUPT);
}

static void drop_row(struct fixture *f, struct env_table table, struct bytes key)
{
    struct txn txn;
    fault_settle(&f->log);
    txn_begin_write(&txn, &f->files.log_env);
    txn_delete(&txn, table, key);
    assert_int_equal(txn_commit(&txn), STATUS_OK);
}

static void assert_refused(struct fixture *f)
{
    struct error err = {0};
    assert_int_equal(reopen(f, &err), STATUS_CORRUPT);
    assert_non_null(strstr(err.text, "stays stopped"));
    assert_non_null(strstr(err.text, "Keep its data directory"));
}

static void a_table_shorter_than_its_bounds_is_refused(void **state)
{
    struct fixture *f = *state;
    uint8_t key[8];
    append_range(f, 1, 3, 1);
    drop_row(f, f->log.records, key_of(3, key));
    assert_refused(f);
}

static void a_table_with_a_hole_is_refused(void **state)
{
    struct fixture *f = *state;
    uint8_t key[8];
    append_range(f, 1, 3, 1);
    drop_row(f, f->log.records, key_of(2, key));
    assert_refused(f);
}

static void a_table_longer_than_its_bounds_is_refused(void **state)
{
    struct fixture *f = *state;
    append_range(f, 1, 3, 1);
    struct filler filler;
    uint8_t key[8];
    uint8_t bytes[64];
    struct record *record = fill(&filler, 4, 1);
    fault_settle(&f->log);
    record_encode_header(record, GROUP, bytes);
    memcpy(bytes + RECORD_HEADER_SIZE, record->payload.data, record->payload.size);
    overwrite(f, f->log.records, key_of(4, key),
        bytes_of(bytes, RECORD_HEADER_SIZE + record->payload.size));
    assert_refused(f);
}

static void a_table_without_bounds_is_refused(void **state)
{
    struct fixture *f = *state;
    static const uint8_t key[] = {0, 0, 0, GROUP};
    append_range(f, 1, 3, 1);
    drop_row(f, f->files.bounds, bytes_of(key, sizeof key));
    assert_refused(f);
}

static void bounds_without_a_table_are_refused(void **state)
{
    struct fixture *f = *state;
    append_range(f, 1, 3, 1);
    fault_settle(&f->log);
    struct txn txn;
    txn_begin_write(&txn, &f->files.log_env);
    txn_clear(&txn, f->log.records);
    assert_int_equal(txn_commit(&txn), STATUS_OK);
    assert_refused(f);
}

static void a_last_record_that_does_not_verify_is_refused(void **state)
{
    struct fixture *f = *state;
    append_range(f, 1, 3, 1);
    uint8_t key[8];
    uint8_t bytes[64];
    size_t size = stored_bytes(f, f->log.records, key_of(3, key), bytes, sizeof bytes);
    bytes[size - 1] ^= 1;
    overwrite(f, f->log.records, key_of(3, key), bytes_of(bytes, size));
    assert_refused(f);
    struct error err = {0};
    assert_int_equal(reopen(f, &err), STATUS_CORRUPT);
    assert_non_null(strstr(err.text, "log 3 does not verify at index 3"));
}

/* A page behind the end of the file is like one that the disk does not read. Later writes use pages
 * that became free, so the large record remains the last in the file. */
static void a_page_that_cannot_be_read_damages_only_its_record(void **state)
{
    enum { PAGE = 4096, LARGE = 24 * PAGE, CUT = 12 * PAGE, SMALL_WRITES = 8 };
    struct fixture *f = *state;
    static const uint8_t payload[LARGE];
    const struct record large = {
        .index = 2, .term = 1, .kind = RECORD_COMMAND, .payload = bytes_of(payload, LARGE)};
    const struct log_write write = {.records = &large, .count = 1};
    struct stat st;
    bad_page_catch("test", false);
    append_range(f, 1, 1, 1);
    assert_int_equal(write_log(f, &write), STATUS_OK);
    for (uint64_t i = 3; i < 3 + SMALL_WRITES; i++) {
        append_range(f, i, i, 1);
        fault_settle(&f->log);
    }
    const char *path = tmpdir_path(&f->dir, "data.mdb");
    assert_int_equal(stat(path, &st), 0);
    assert_int_equal(truncate(path, st.st_size - CUT), 0);
    assert_int_equal(read_status(f, 2), STATUS_CORRUPT);
    struct record *records;
    size_t found;
    assert_int_equal(log_read_from(&f->log, 1, 3, LARGE, &records, &found), STATUS_OK);
    assert_int_equal(found, 1);
    free(records);
    assert_int_equal(log_read_from(&f->log, 2, 1, LARGE, &records, &found), STATUS_CORRUPT);
    assert_true(holds(f, 1, 1) && holds(f, 3, 1));
    assert_int_equal(truncate(path, st.st_size), 0);
}

static uint64_t rows_of(struct fixture *f, struct env_table table)
{
    struct txn txn;
    txn_begin_read(&txn, &f->files.log_env);
    uint64_t rows = txn_count(&txn, table);
    txn_abort(&txn);
    return rows;
}

static void assert_all_are_read(struct fixture *f, uint64_t last)
{
    struct record *records;
    size_t found;
    assert_int_equal(log_read_from(&f->log, 1, last, 1000, &records, &found), STATUS_OK);
    assert_int_equal(found, last);
    free(records);
    for (uint64_t i = 1; i <= last; i++) {
        assert_true(holds(f, i, 1));
    }
}

static void a_damaged_record_is_read_after_it_was_stored_again(void **state)
{
    struct fixture *f = *state;
    struct filler fillers[4];
    struct record records[4];
    append_range(f, 1, 5, 1);
    const struct log_write write = {.committed = 5};
    assert_int_equal(write_log(f, &write), STATUS_OK);
    fault_in_log(&f->log, 2, bytes_of("", 1));
    fault_in_log(&f->log, 3, bytes_of("", 1));
    for (uint64_t i = 0; i < 4; i++) {
        records[i] = *fill(&fillers[i], i + 1, 1);
    }
    uint64_t rows = rows_of(f, f->files.bounds);
    assert_int_equal(log_repair(&f->log, records, 4), STATUS_OK);
    assert_int_equal(rows_of(f, f->files.bounds), rows + 2); /* The others were whole. */
    assert_all_are_read(f, 5);
    assert_int_equal(reopen(f, NULL), STATUS_OK);
    assert_int_equal(log_repaired(&f->log), 2);
    append_range(f, 6, 6, 1);
    assert_all_are_read(f, 6);
}

/* Where the page of the database is in the file that has this record. */
static off_t page_of(struct fixture *f, uint64_t index)
{
    enum { PAGE = 4096 };
    struct log_reader reader;
    struct record record;
    uint64_t number; /* A page begins with it. */
    log_reader_open(&reader, &f->log);
    assert_true(log_read(&reader, index, &record));
    memcpy(&number, record.payload.data - (uintptr_t)record.payload.data % PAGE, sizeof number);
    assert_int_equal(log_reader_close(&reader), STATUS_OK);
    return (off_t)(number * PAGE);
}

/* LMDB would end the process: it finds no page of a table there. */
static void a_damaged_page_damages_only_its_records(void **state)
{
    enum { LAST = 400, LOST = 200, FLAGS = 10 };
    struct fixture *f = *state;
    static struct filler fillers[LAST];
    static struct record records[LAST];
    static const uint8_t zeros[2];
    bad_page_catch("test", false);
    append_range(f, 1, LAST, 1);
    const struct log_write write = {.committed = LAST};
    assert_int_equal(write_log(f, &write), STATUS_OK);
    fault_settle(&f->log);
    off_t page = page_of(f, LOST);
    int fd = open(tmpdir_path(&f->dir, "data.mdb"), O_WRONLY | O_CLOEXEC);
    assert_int_equal(pwrite(fd, zeros, sizeof zeros, page + FLAGS), sizeof zeros);
    assert_int_equal(close(fd), 0);

    struct record *some;
    size_t found;
    assert_int_equal(read_status(f, LOST), STATUS_CORRUPT);
    assert_int_equal(log_read_from(&f->log, LOST, 1, 1000, &some, &found), STATUS_CORRUPT);
    assert_int_equal(log_read_from(&f->log, 1, LAST, 1 << 20, &some, &found), STATUS_OK);
    assert_in_range(found, 1, LOST - 1); /* Those before the page. */
    free(some);
    assert_true(holds(f, 1, 1) && holds(f, LAST, 1));
    for (uint64_t i = 0; i < LAST; i++) {
        records[i] = *fill(&fillers[i], i + 1, 1);
    }
    assert_int_equal(log_repair(&f->log, records, LAST), STATUS_OK);
    assert_true(rows_of(f, f->files.bounds) < LAST / 2); /* Most were whole. */
    for (uint64_t i = 1; i <= LAST; i++) {
        assert_true(holds(f, i, 1));
    }
    append_range(f, LAST + 1, LAST + 1, 1);
    fault_settle(&f->log);
    assert_int_equal(reopen(f, NULL), STATUS_OK);
    assert_true(holds(f, LOST, 1));
}

static void a_write_ahead_file_of_another_user_is_named(void **state)
{
    enum { NOBODY = 65534 };
    struct fixture *f = *state;
    char path[DIRECTORY_PATH_SIZE];
    struct error err = {0};
    struct filler first;
    const bool root = geteuid() == 0;
    assert_int_equal(
        write_log(f, &(struct log_write){.records = fill(&first, 1, 1), .count = 1}), STATUS_OK);
    log_files_close(&f->files);
    open_files(f);
    assert_int_equal(directory_join(path, f->dir.path, "ahead"), STATUS_OK);
    assert_int_equal(chmod(path, S_IRUSR), 0);
    assert_int_equal(root ? seteuid(NOBODY) : 0, 0);
    const int status = log_open(&f->log, &f->files, GROUP, &err);
    assert_int_equal(root ? seteuid(0) : 0, 0);
    assert_int_equal(status, STATUS_IO);
    assert_non_null(strstr(err.text, "ahead: Permission denied"));
}

static void a_log_is_noted_as_clean_only_as_far_as_it_is_committed(void **state)
{
    struct fixture *f = *state;
    struct filler first;
    assert_int_equal(
        write_log(f, &(struct log_write){.records = fill(&first, 1, 1), .count = 1}), STATUS_OK);
    assert_int_equal(log_scrub_note_clean(&f->log, 1), STATUS_PRECONDITION);
    assert_int_equal(write_log(f, &(struct log_write){.committed = 1}), STATUS_OK);
    assert_int_equal(log_scrub_note_clean(&f->log, 1), STATUS_OK);
    assert_int_equal(reopen(f, NULL), STATUS_OK);
    assert_int_equal(log_scrubbed(&f->log), 1);
}

static void a_log_that_must_exist_is_not_made(void **state)
{
    struct fixture *f = *state;
    const struct log_options options = {
        .map_size = MAP_SIZE, .ahead_size = SMALL_AHEAD, .no_flush = true, .must_exist = true};
    append_range(f, 1, 3, 1);
    log_files_close(&f->files);
    assert_int_equal(log_files_open(&f->files, f->dir.path, &options, NULL), STATUS_OK);
    for (int i = 0; i < 2; i++) { /* The first attempt made nothing that the second could find. */
        struct log other;
        struct error err = {0};
        assert_int_equal(log_open(&other, &f->files, GROUP + 1, &err), STATUS_CORRUPT);
        assert_non_null(strstr(err.text, "log 4 is missing"));
    }
    assert_int_equal(log_open(&f->log, &f->files, GROUP, NULL), STATUS_OK);
    assert_int_equal(bounds_of(f).last_index, 3);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST_WITH_FIXTURE(every_flipped_bit_of_a_stored_record_is_caught),
        TEST_WITH_FIXTURE(a_record_that_the_table_lacks_is_damaged),
        TEST_WITH_FIXTURE(every_flipped_bit_of_the_bounds_is_caught),
        TEST_WITH_FIXTURE(bounds_that_a_newer_version_wrote_are_not_called_damage),
        TEST_WITH_FIXTURE(a_record_in_anothers_place_is_caught),
        TEST_WITH_FIXTURE(a_table_shorter_than_its_bounds_is_refused),
        TEST_WITH_FIXTURE(a_table_with_a_hole_is_refused),
        TEST_WITH_FIXTURE(a_table_longer_than_its_bounds_is_refused),
        TEST_WITH_FIXTURE(a_table_without_bounds_is_refused),
        TEST_WITH_FIXTURE(bounds_without_a_table_are_refused),
        TEST_WITH_FIXTURE(a_last_record_that_does_not_verify_is_refused),
        TEST_WITH_FIXTURE(a_page_that_cannot_be_read_damages_only_its_record),
        TEST_WITH_FIXTURE(a_damaged_record_is_read_after_it_was_stored_again),
        TEST_WITH_FIXTURE(a_damaged_page_damages_only_its_records),
        TEST_WITH_FIXTURE(a_write_ahead_file_of_another_user_is_named),
        TEST_WITH_FIXTURE(a_log_is_noted_as_clean_only_as_far_as_it_is_committed),
        TEST_WITH_FIXTURE(a_log_that_must_exist_is_not_made),
    };
    return cmocka_run_group_tests_name("storage/log_damage", tests, NULL, NULL);
}
