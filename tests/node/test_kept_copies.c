/* Which files of a node's machine count as copies of the journal, and with which scrubbed index. */
#include "base/directory.h"
#include "node/erasure/kept_copies.h"
#include "storage/backup.h"
#include "tests/lib/test.h"
#include "tests/lib/tmpdir.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#define COPY_KIND(name) ZHURNAL__V1__COPY_KIND__COPY_KIND_##name
#define OWN             "backups/zhurnal-a1-20261216T030000Z.backup"

enum { EPOCH = 5, OLD_ERASURE = 40, ACT = 70 };

static const int64_t NOW_MS = INT64_C(1797465600000); /* 2026-12-17 */
static const struct state_identity node = {
    .cluster = {1}, .epoch = EPOCH, .node = 0xa1, .group = 1};

static struct tmpdir dir;
static char data[DIRECTORY_PATH_SIZE], backups[DIRECTORY_PATH_SIZE];
static struct kept_search search;
static struct kept_copies found;

static void put_bytes(const char *name, const void *bytes, size_t size)
{
    char folder[DIRECTORY_PATH_SIZE];
    (void)snprintf(folder, sizeof folder, "%s", tmpdir_path(&dir, name));
    char *slash = strrchr(folder, '/');
    assert_non_null(slash);
    *slash = '\0';
    assert_int_equal(directory_make(folder, NULL), STATUS_OK);
    FILE *file = fopen(tmpdir_path(&dir, name), "we");
    assert_non_null(file);
    assert_int_equal(fwrite(bytes, 1, size, file), size);
    assert_int_equal(fclose(file), 0);
}

static void put_file(const char *name)
{
    put_bytes(name, "bytes", strlen("bytes"));
}

static struct backup_head head_with(uint64_t scrubbed)
{
    return (struct backup_head){.cluster = {1},
        .epoch = EPOCH,
        .group = 1,
        .node = 0xa1,
        .scrubbed_index = scrubbed,
        .number = 1};
}

/* Only the head is written, as if the writer had been killed after it. */
static void put_backup(const char *name, struct backup_head head)
{
    struct backup_writer writer;
    uint8_t *block;
    size_t size;
    backup_begin(&writer, &head, NULL);
    assert_int_equal(backup_make(&writer, &block, &size, NULL), STATUS_OK);
    put_bytes(name, block, size);
    free(block);
}

static int set_up(void **state)
{
    static const char *const own[] = {"data/state", "data/log/data.mdb", "data/log.key",
        "data/log.pub", "data/views/1/data.mdb", "data/tls/node.key", "backups/reads/a1/20261216",
        "backups/zhurnal-files/clear/77/00ff"};
    (void)state;
    tmpdir_make(&dir);
    (void)snprintf(data, sizeof data, "%s/data", dir.path);
    (void)snprintf(backups, sizeof backups, "%s/backups", dir.path);
    search = (struct kept_search){
        .node = &node, .data = data, .backups = backups, .act_index = ACT, .now_ms = NOW_MS};
    for (size_t i = 0; i < sizeof own / sizeof *own; i++) {
        put_file(own[i]);
    }
    return 0;
}

static int tear_down(void **state)
{
    (void)state;
    tmpdir_remove(&dir);
    return 0;
}

static void find(void)
{
    kept_copies_init(&found);
    kept_copies_find_backups(&found, &search);
    kept_copies_find_aside(&found, &search);
}

/* It must be the only copy that holds the act back. Then it is deleted. */
static void assert_only(const char *name, Zhurnal__V1__CopyKind kind, uint64_t scrubbed)
{
    find();
    assert_int_equal(found.count, 1);
    assert_string_equal(found.listed[0].path, tmpdir_path(&dir, name));
    assert_int_equal(found.listed[0].kind, kind);
    assert_int_equal(
        kind == COPY_KIND(OWN_BACKUP) ? found.own_scrubbed : found.other_scrubbed, scrubbed);
    struct tmpdir copy = {0};
    memcpy(copy.path, found.listed[0].path, sizeof copy.path - 1);
    if (unlink(copy.path) != 0) {
        tmpdir_remove(&copy);
    }
}

static void the_files_of_the_node_itself_are_no_copies(void **state)
{
    (void)state;
    put_bytes("backups/empty", "", 0);
    assert_int_equal(mkfifo(tmpdir_path(&dir, "backups/pipe"), 0600), 0);
    assert_int_equal(symlink(".", tmpdir_path(&dir, "backups/loop")), 0);
    assert_int_equal(symlink("nowhere", tmpdir_path(&dir, "backups/dangling")), 0);
    find();
    assert_int_equal(found.count, 0);
    assert_true(found.own_scrubbed == UINT64_MAX && found.other_scrubbed == UINT64_MAX);
}

static void a_backup_counts_whatever_its_name_is(void **state)
{
    static const char *const names[] = {"backups/zhurnal-b7-20261216T030000Z.backup",
        "backups/zhurnal-b7-20261216T030000Z.backup.new", "backups/.до обновления",
        "backups/old/zhurnal-a1-20261216T030000Z.backup", "data/by-hand.backup"};
    (void)state;
    for (size_t i = 0; i < sizeof names / sizeof *names; i++) {
        put_backup(names[i], head_with(OLD_ERASURE));
        assert_only(names[i], COPY_KIND(OTHER_BACKUP), OLD_ERASURE);
    }
    put_backup("elsewhere/linked", head_with(0));
    assert_int_equal(symlink("../elsewhere/linked", tmpdir_path(&dir, "backups/link")), 0);
    assert_only("backups/link", COPY_KIND(OTHER_BACKUP), 0);
    put_backup(OWN, head_with(OLD_ERASURE));
    assert_only(OWN, COPY_KIND(OWN_BACKUP), OLD_ERASURE);
    put_backup(OWN ".new", head_with(0));
    assert_only(OWN ".new", COPY_KIND(OWN_BACKUP), 0);
}

static void a_backup_from_after_the_scrub_holds_nothing_back(void **state)
{
    struct backup_head sealed = head_with(ACT);
    (void)state;
    sealed.sealed = true;
    sealed.recipient[0] = 9; /* The base point of Curve25519. */
    put_backup(OWN, sealed);
    put_backup("backups/by-hand", head_with(ACT));
    find();
    assert_int_equal(found.count, 0);
    assert_true(found.own_scrubbed == ACT && found.other_scrubbed == ACT && found.own_count == 1);
}

static void a_full_backup_is_listed_for_its_whole_chain(void **state)
{
    static const char increment[] = "backups/zhurnal-a1-20200102T000000Z.increment.backup";
    static const char full[] = "backups/zhurnal-a1-20200101T000000Z.backup";
    const int64_t full_ms = INT64_C(1577836800000);
    struct backup_head head = head_with(OLD_ERASURE);
    (void)state;
    put_backup(full, head);
    head.previous = (struct backup_previous){.links = 1, .full_made_at_ms = full_ms};
    put_backup(increment, head);
    put_backup("backups/zhurnal-a1-20200103T000000Z.backup", head_with(ACT));
    put_backup("backups/zhurnal-a1-20200104T000000Z.backup", head_with(ACT));
    assert_only(full, COPY_KIND(OWN_BACKUP), OLD_ERASURE);
    assert_int_equal(found.own_count, 3);
    assert_int_equal(found.own_clean_ms, full_ms + INT64_C(2) * 24 * 3600 * 1000);
    assert_only(increment, COPY_KIND(OWN_BACKUP), OLD_ERASURE);
}

static void the_scrubbed_index_of_another_log_counts_as_0(void **state)
{
    struct backup_head head = head_with(ACT + 1);
    (void)state;
    head.epoch--;
    put_backup("backups/before", head);
    assert_only("backups/before", COPY_KIND(OTHER_EPOCH), 0);
    put_backup(OWN, head);
    assert_only(OWN, COPY_KIND(OWN_BACKUP), 0);
    head = head_with(ACT + 1);
    head.cluster[0]++;
    put_backup("backups/trial", head);
    assert_only("backups/trial", COPY_KIND(OTHER_EPOCH), 0);
}

static void a_backup_is_promised_to_go_only_if_the_node_will_delete_it(void **state)
{
    static const char former[] = "backups/zhurnal-b7-20991216T030000Z.increment.backup";
    static struct backup_findings findings = {.count = 1, .at = {{.full_id = {7}}}};
    struct backup_head head = head_with(OLD_ERASURE);
    (void)state;
    search.findings = &findings;
    head.previous = (struct backup_previous){.links = 1, .full_id = {7}};
    head.node = 0xb7;
    put_backup(former, head);
    assert_only(former, COPY_KIND(OWN_BACKUP), OLD_ERASURE);
    findings.at[0].reason = ZHURNAL__V1__LEFT_REASON__LEFT_REASON_OTHER_HISTORY;
    head.node = node.node;
    put_backup(OWN, head);
    assert_only(OWN, COPY_KIND(OTHER_EPOCH), 0);
    head = head_with(OLD_ERASURE);
    head.number = 0; /* It was saved by hand. */
    put_backup(OWN, head);
    assert_only(OWN, COPY_KIND(OTHER_BACKUP), OLD_ERASURE);
}

static void what_cannot_be_read_may_hold_any_text(void **state)
{
    (void)state;
    put_file("backups/journal.backup.gpg");
    assert_only("backups/journal.backup.gpg", COPY_KIND(UNKNOWN_FILE), 0);
    put_file("backups/old/zhurnal-files/clear/77/00ff");
    assert_only("backups/old/zhurnal-files", COPY_KIND(UNKNOWN_FILE), 0);
    put_file("backups/\xe0\xf0\xf5\xe8\xe2");
    find();
    assert_string_equal(found.listed[0].path, tmpdir_path(&dir, "backups/\?\?\?\?\?"));
}

static void a_log_that_was_put_aside_counts(void **state)
{
    (void)state;
    put_file("data/log.damaged-1/ahead");
    assert_only("data/log.damaged-1", COPY_KIND(ASIDE), 0);
    put_file("data/log.tar.gz");
    assert_only("data/log.tar.gz", COPY_KIND(ASIDE), 0);
    put_file("data/saved/data.mdb");
    assert_only("data/saved/data.mdb", COPY_KIND(ASIDE), 0);
}

static void a_copy_inside_the_folder_of_the_log_counts(void **state)
{
    static const char *const names[] = {
        "data/log/data.mdb.bak", "data/log/old/data.mdb", "data/log/old/ahead"};
    (void)state;
    put_file("data/log/ahead");
    put_file("data/log/lock.mdb");
    put_file("data/log/scrubbed");
    for (size_t i = 0; i < sizeof names / sizeof *names; i++) {
        put_file(names[i]);
        assert_only(names[i], COPY_KIND(ASIDE), 0);
    }
    put_file("data/log/homework/77/00ff");
    assert_int_equal(symlink("log/homework", tmpdir_path(&dir, "data/files")), 0);
    find();
    assert_int_equal(found.count, 0);
}

/* The advice for a copy is to delete it. */
static void the_log_in_use_is_no_copy_wherever_its_link_leads(void **state)
{
    static const char *const places[] = {
        "data/log2", "data/ssd/log", "backups/log", "data/logs/a1"};
    char log[DIRECTORY_PATH_SIZE];
    char place[DIRECTORY_PATH_SIZE];
    (void)state;
    (void)snprintf(log, sizeof log, "%s", tmpdir_path(&dir, "data/log"));
    for (size_t i = 0; i < sizeof places / sizeof *places; i++) {
        (void)snprintf(place, sizeof place, "%s", tmpdir_path(&dir, places[i]));
        assert_int_equal(directory_make(place, NULL), STATUS_OK);
        assert_int_equal(rename(log, place), 0);
        assert_int_equal(symlink(place, log), 0);
        find();
        assert_int_equal(found.count, 0);
        assert_int_equal(unlink(log), 0);
        assert_int_equal(rename(place, log), 0);
    }
}

static void one_directory_may_lie_in_the_other(void **state)
{
    (void)state;
    (void)snprintf(backups, sizeof backups, "%s/data/saved", dir.path);
    put_backup("data/saved/zhurnal-a1-20261216T030000Z.backup", head_with(0));
    assert_only("data/saved/zhurnal-a1-20261216T030000Z.backup", COPY_KIND(OWN_BACKUP), 0);
    search.backups = data;
    put_backup("data/zhurnal-a1-20261216T030000Z.backup", head_with(0));
    assert_only("data/zhurnal-a1-20261216T030000Z.backup", COPY_KIND(OWN_BACKUP), 0);
    search.backups = dir.path;
    find();
    for (unsigned i = 0; i < found.count; i++) {
        assert_null(strstr(found.listed[i].path, "/data/"));
    }
}

static void of_too_many_copies_the_oldest_scrubbed_indexes_are_listed(void **state)
{
    (void)state;
    for (unsigned scrubbed = 0; scrubbed < ACT; scrubbed++) {
        char name[KEPT_PATH_SIZE];
        (void)snprintf(name, sizeof name, "backups/%u", scrubbed);
        put_backup(name, head_with(scrubbed));
    }
    find();
    assert_int_equal(found.more, ACT - KEPT_COPIES_LISTED);
    for (unsigned i = 0; i < KEPT_COPIES_LISTED; i++) {
        assert_int_equal(found.listed[i].scrubbed, i);
    }
}

static void the_fingerprint_follows_every_file(void **state)
{
    (void)state;
    put_file("backups/deep/er/file");
    uint32_t before = kept_copies_fingerprint(&search);
    put_file("backups/reads/a1/20261217");
    assert_int_equal(kept_copies_fingerprint(&search), before);
    put_backup("backups/deep/er/file", head_with(0));
    assert_int_not_equal(kept_copies_fingerprint(&search), before);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST_WITH_FIXTURE(the_files_of_the_node_itself_are_no_copies),
        TEST_WITH_FIXTURE(a_backup_counts_whatever_its_name_is),
        TEST_WITH_FIXTURE(a_backup_from_after_the_scrub_holds_nothing_back),
        TEST_WITH_FIXTURE(a_full_backup_is_listed_for_its_whole_chain),
        TEST_WITH_FIXTURE(the_scrubbed_index_of_another_log_counts_as_0),
        TEST_WITH_FIXTURE(a_backup_is_promised_to_go_only_if_the_node_will_delete_it),
        TEST_WITH_FIXTURE(what_cannot_be_read_may_hold_any_text),
        TEST_WITH_FIXTURE(a_log_that_was_put_aside_counts),
        TEST_WITH_FIXTURE(a_copy_inside_the_folder_of_the_log_counts),
        TEST_WITH_FIXTURE(the_log_in_use_is_no_copy_wherever_its_link_leads),
        TEST_WITH_FIXTURE(one_directory_may_lie_in_the_other),
        TEST_WITH_FIXTURE(of_too_many_copies_the_oldest_scrubbed_indexes_are_listed),
        TEST_WITH_FIXTURE(the_fingerprint_follows_every_file),
    };
    return cmocka_run_group_tests_name("node/erasure/kept_copies", tests, NULL, NULL);
}
