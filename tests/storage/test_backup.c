/* The file of a backup: what was written is read, and any damage is named. */
#include "base/hex.h"
#include "base/integer.h"
#include "storage/backup.h"
#include "storage/backup_file.h"
#include "storage/disk/crc32c.h"
#include "tests/storage/log_fixture.h"

#include <fcntl.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <unistd.h>

enum { FEW = 5, MANY = 5000, BATCH = 500, TERM = 2 };

static const struct backup_head few = {.cluster = {0xc1},
    .epoch = 1,
    .group = GROUP,
    .node = 0xa1,
    .version = "test",
    .last_index = FEW,
    .last_term = TERM,
    .digest = {0xd1}};

static struct backup_head sealed_for(const char *key_path)
{
    struct backup_head head = few;
    struct error err = {0};
    assert_int_equal(backup_cipher_key_create(key_path, head.recipient, &err), STATUS_OK);
    head.sealed = true;
    return head;
}

/* Writes the backup to backup.zhb. Returns its path. */
static const char *save(struct fixture *f, const struct backup_head *head)
{
    struct backup_writer writer;
    struct error err = {0};
    uint8_t *data;
    size_t size;
    const char *path = tmpdir_path(&f->dir, "backup.zhb");
    FILE *file = fopen(path, "we");
    assert_non_null(file);
    backup_begin(&writer, head, &f->log);
    for (;;) {
        assert_int_equal(backup_make(&writer, &data, &size, &err), STATUS_OK);
        if (size == 0) {
            break;
        }
        assert_int_equal(fwrite(data, 1, size, file), size);
        free(data);
    }
    assert_int_equal(fclose(file), 0);
    return path;
}

/* Reads the whole backup, with the private key if key_path is not NULL. Compares its records with
 * those of append_range(). */
static int read_all(const char *path, const char *key_path, uint64_t *records, struct error *err)
{
    struct backup backup;
    uint8_t key[BACKUP_CIPHER_KEY_SIZE];
    *records = 0;
    err->status = STATUS_OK;
    int status = backup_open(&backup, path, err);
    if (status != STATUS_OK) {
        return status;
    }
    if (key_path != NULL) {
        assert_int_equal(backup_cipher_key_read(key_path, key, err), STATUS_OK);
        status = backup_unseal(&backup, key, err);
    }
    for (bool more = true; more && status == STATUS_OK;) {
        struct record record;
        struct filler expected;
        status = backup_next(&backup, err);
        more = backup.count > 0;
        while (status == STATUS_OK && backup_is_readable(&backup) &&
            backup_record(&backup, &record, err)) {
            fill(&expected, ++*records, TERM);
            assert_int_equal(record.index, expected.record.index);
            assert_int_equal(record.term, TERM);
            assert_true(bytes_equal(record.payload, expected.record.payload));
        }
        status = status == STATUS_OK ? err->status : status;
    }
    backup_close(&backup);
    return status;
}

static void what_was_saved_is_read(void **state)
{
    struct fixture *f = *state;
    struct error err = {0};
    uint64_t records;
    append_range(f, 1, FEW + 2, TERM);
    assert_int_equal(read_all(save(f, &few), NULL, &records, &err), STATUS_OK);
    assert_int_equal(records, FEW);
}

/* The hash is of what the release of format 2 writes. */
static void a_full_backup_keeps_its_bytes(void **state)
{
    struct fixture *f = *state;
    uint8_t bytes[4096];
    uint8_t hash[SHA256_SIZE];
    char text[2 * SHA256_SIZE + 1];
    append_range(f, 1, FEW, TERM);
    int file = open(save(f, &few), O_RDONLY | O_CLOEXEC);
    ssize_t size = read(file, bytes, sizeof bytes);
    assert_true(size > 0 && close(file) == 0);
    sha256_of(bytes_of(bytes, (size_t)size), hash);
    assert_string_equal(hex_encode(hash, sizeof hash, text),
        "587dcbbc5912ded8281868c7eea6f16a7f3a06127575bc7ba2a2c81020965bd2");
}

/* The mend may bring back a text that the scrubbed index of the head denies. */
static void a_backup_carries_its_scrubbed_index_and_fails_if_the_log_loses_it(void **state)
{
    struct fixture *f = *state;
    struct backup backup;
    struct backup_writer writer;
    struct backup_head head = few;
    struct error err = {0};
    uint8_t *data;
    size_t size;
    append_range(f, 1, FEW, TERM);
    f->log.files->scrubbed = head.scrubbed_index = FEW;
    assert_int_equal(backup_open(&backup, save(f, &head), &err), STATUS_OK);
    assert_int_equal(backup.head.scrubbed_index, FEW);
    backup_close(&backup);

    backup_begin(&writer, &head, &f->log);
    assert_int_equal(backup_make(&writer, &data, &size, &err), STATUS_OK);
    free(data);
    f->log.files->scrubbed = 0;
    assert_int_equal(backup_make(&writer, &data, &size, &err), STATUS_PRECONDITION);
    assert_non_null(strstr(err.text, "repaired"));
}

static void many_blocks_make_one_backup(void **state)
{
    struct fixture *f = *state;
    struct error err = {0};
    uint64_t records;
    static struct filler fillers[MANY];
    static struct record written[MANY];
    struct backup_head head = few;
    head.last_index = MANY;
    for (uint64_t i = 0; i < MANY; i++) {
        written[i] = *fill(&fillers[i], i + 1, TERM);
    }
    for (size_t i = 0; i < MANY; i += BATCH) {
        const struct log_write write = {.records = &written[i], .count = BATCH};
        assert_int_equal(write_log(f, &write), STATUS_OK);
    }
    assert_int_equal(read_all(save(f, &head), NULL, &records, &err), STATUS_OK);
    assert_int_equal(records, MANY);
}

static void only_the_right_key_opens_an_encrypted_backup(void **state)
{
    struct fixture *f = *state;
    struct error err = {0};
    uint64_t records;
    char key[TMPDIR_SIZE + 16];
    char other[TMPDIR_SIZE + 16];
    uint8_t unused[BACKUP_CIPHER_KEY_SIZE];
    snprintf(key, sizeof key, "%s/key", f->dir.path);
    snprintf(other, sizeof other, "%s/other", f->dir.path);
    append_range(f, 1, FEW, TERM);
    const struct backup_head head = sealed_for(key);
    assert_int_equal(backup_cipher_key_create(key, unused, &err), STATUS_EXISTS);
    assert_int_equal(backup_cipher_key_create(other, unused, &err), STATUS_OK);
    const char *path = save(f, &head);
    assert_int_equal(read_all(path, key, &records, &err), STATUS_OK);
    assert_int_equal(records, FEW);
    assert_int_equal(read_all(path, other, &records, &err), STATUS_DENIED);
    assert_non_null(strstr(err.text, "another private key"));
    assert_int_equal(chmod(key, 0640), 0);
    assert_int_equal(backup_cipher_key_read(key, unused, &err), STATUS_OK);
    /* Without a key anybody sees that it is whole, and nobody what is in it. */
    assert_int_equal(read_all(path, NULL, &records, &err), STATUS_OK);
    assert_int_equal(records, 0);
    uint8_t bytes[4096];
    int file = open(path, O_RDONLY | O_CLOEXEC);
    ssize_t size = read(file, bytes, sizeof bytes);
    assert_true(size > 0 && close(file) == 0);
    assert_null(memmem(bytes, (size_t)size, "3 of 2", 6));
}

static void assert_names_damage(const char *path, const char *key, off_t at)
{
    struct error err = {0};
    uint64_t records;
    if (read_all(path, key, &records, &err) != STATUS_CORRUPT || strstr(err.text, path) == NULL) {
        fail_msg("byte %ld: %s", (long)at, err.text);
    }
}

/* Flips a bit of each byte, and then cuts the file short at each length. */
static void damage_everywhere(const char *path, const char *key)
{
    int file = open(path, O_RDWR | O_CLOEXEC);
    off_t size = lseek(file, 0, SEEK_END);
    uint8_t byte;
    assert_true(size > 200);
    for (off_t at = 0; at < size; at++) {
        assert_int_equal(pread(file, &byte, 1, at), 1);
        byte ^= 0x10;
        assert_int_equal(pwrite(file, &byte, 1, at), 1);
        assert_names_damage(path, key, at);
        byte ^= 0x10;
        assert_int_equal(pwrite(file, &byte, 1, at), 1);
    }
    assert_int_equal(pwrite(file, "x", 1, size), 1);
    assert_names_damage(path, key, size);
    for (off_t at = size - 1; at >= 0; at--) {
        assert_int_equal(ftruncate(file, at), 0);
        assert_names_damage(path, key, at);
    }
    assert_int_equal(close(file), 0);
}

static void a_flipped_bit_or_a_cut_anywhere_is_named(void **state)
{
    struct fixture *f = *state;
    append_range(f, 1, FEW, TERM);
    damage_everywhere(save(f, &few), NULL);
}

static void damage_of_an_encrypted_backup_is_named_without_its_key(void **state)
{
    struct fixture *f = *state;
    char key[TMPDIR_SIZE + 16];
    snprintf(key, sizeof key, "%s/key", f->dir.path);
    append_range(f, 1, FEW, TERM);
    const struct backup_head head = sealed_for(key);
    damage_everywhere(save(f, &head), NULL);
}

/* ---- backups that somebody has forged, with the right check sums ---- */

static void a_block_cannot_have_more_records_than_its_bytes_hold(void **state)
{
    enum { NAME = 16, HEAD = 24, AT_RECORDS = 4, AT_CRC = 20 };
    struct fixture *f = *state;
    struct error err = {0};
    struct backup backup;
    uint8_t head[HEAD];
    append_range(f, 1, FEW, TERM);
    const char *path = save(f, &few);
    int file = open(path, O_RDWR | O_CLOEXEC);
    assert_int_equal(pread(file, head, HEAD, NAME), HEAD);
    off_t block = NAME + HEAD + (off_t)get_u32_le(head);
    assert_int_equal(pread(file, head, HEAD, block), HEAD);
    put_u32_le(head + AT_RECORDS, UINT32_MAX);
    put_u32_le(head + AT_CRC, crc32c(0, head, AT_CRC));
    assert_int_equal(pwrite(file, head, HEAD, block), HEAD);
    assert_int_equal(close(file), 0);
    assert_int_equal(backup_open(&backup, path, &err), STATUS_OK);
    assert_int_equal(backup_next(&backup, &err), STATUS_CORRUPT);
    backup_close(&backup);
}

/* A restored cluster goes on after the term that the head names. */
static void the_term_of_the_head_is_that_of_the_last_record(void **state)
{
    struct fixture *f = *state;
    struct error err = {0};
    uint64_t records;
    struct backup_head head = few;
    append_range(f, 1, FEW, TERM);
    head.last_term = TERM + 1;
    assert_int_equal(read_all(save(f, &head), NULL, &records, &err), STATUS_CORRUPT);
    head.last_term = TERM - 1;
    assert_int_equal(read_all(save(f, &head), NULL, &records, &err), STATUS_CORRUPT);
    head.last_term = INT64_MAX - 1;
    assert_int_equal(read_all(save(f, &head), NULL, &records, &err), STATUS_CORRUPT);
    assert_int_equal(records, 0);
}

static void two_processes_do_not_write_the_same_file(void **state)
{
    struct fixture *f = *state;
    struct backup_file first, second;
    char content[16] = {0};
    struct error err;
    const char *path = tmpdir_path(&f->dir, "twice");
    assert_int_equal(backup_file_create(&first, path, &err), STATUS_OK);
    assert_int_equal(backup_file_add(&first, bytes_of("first", 5), &err), STATUS_OK);
    assert_int_equal(backup_file_create(&second, path, &err), STATUS_LOCKED);
    assert_non_null(strstr(err.text, "another process"));
    backup_file_abandon(&second);
    assert_int_equal(backup_file_flush(&first, &err), STATUS_OK);
    assert_int_equal(backup_file_create(&second, path, &err), STATUS_LOCKED);
    assert_int_equal(backup_file_install(&first, &err), STATUS_OK);
    assert_int_equal(backup_file_create(&second, path, &err), STATUS_EXISTS);
    FILE *file = fopen(path, "re");
    assert_non_null(file);
    assert_int_equal(fread(content, 1, sizeof content, file), 5);
    assert_int_equal(fclose(file), 0);
    assert_string_equal(content, "first");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST_WITH_FIXTURE(what_was_saved_is_read),
        TEST_WITH_FIXTURE(a_full_backup_keeps_its_bytes),
        TEST_WITH_FIXTURE(a_backup_carries_its_scrubbed_index_and_fails_if_the_log_loses_it),
        TEST_WITH_FIXTURE(many_blocks_make_one_backup),
        TEST_WITH_FIXTURE(two_processes_do_not_write_the_same_file),
        TEST_WITH_FIXTURE(only_the_right_key_opens_an_encrypted_backup),
        TEST_WITH_FIXTURE(a_flipped_bit_or_a_cut_anywhere_is_named),
        TEST_WITH_FIXTURE(damage_of_an_encrypted_backup_is_named_without_its_key),
        TEST_WITH_FIXTURE(a_block_cannot_have_more_records_than_its_bytes_hold),
        TEST_WITH_FIXTURE(the_term_of_the_head_is_that_of_the_last_record),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
