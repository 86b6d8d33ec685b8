/* Whether a disk is encrypted, in a made-up sysfs that is laid out as the kernel's is. */
#include "base/directory.h"
#include "node/common/disk_crypt.h"
#include "tests/lib/test.h"
#include "tests/lib/tmpdir.h"

#include <stdbool.h>
#include <stdio.h>
#include <string.h>
#include <sys/sysmacros.h>
#include <unistd.h>

enum { MAJOR = 8 };

static const char LUKS[] = "CRYPT-LUKS2-5b1c0c8e5d7c4d0f9f0a3c1e2b4d6f70-data\n";
static const char LVM[] = "LVM-kR0c3n1Zx\n";

static struct tmpdir sysfs;
static unsigned minors;

static int set_up(void **state)
{
    (void)state;
    tmpdir_make(&sysfs);
    return directory_make(tmpdir_path(&sysfs, "dev/block"), NULL);
}

static int tear_down(void **state)
{
    (void)state;
    tmpdir_remove(&sysfs);
    return 0;
}

static const char *at(char path[DIRECTORY_PATH_SIZE], const char *device, const char *name)
{
    (void)snprintf(path, DIRECTORY_PATH_SIZE, "%s/devices/%s/%s", sysfs.path, device, name);
    return path;
}

static void put(const char *device, const char *name, const char *text)
{
    char path[DIRECTORY_PATH_SIZE];
    FILE *file = fopen(at(path, device, name), "we");
    assert_non_null(file);
    (void)fputs(text, file);
    assert_int_equal(fclose(file), 0);
}

/* A name with a slash is a partition. uuid is NULL unless the device mapper has made it. */
static void device(const char *name, const char *uuid)
{
    char path[DIRECTORY_PATH_SIZE];
    bool is_partition = strchr(name, '/') != NULL;
    assert_int_equal(directory_make(at(path, name, is_partition ? "" : "slaves"), NULL), STATUS_OK);
    if (is_partition) {
        put(name, "partition", "1\n");
    }
    if (uuid != NULL) {
        assert_int_equal(directory_make(at(path, name, "dm"), NULL), STATUS_OK);
        put(name, "dm/uuid", uuid);
    }
}

static void lies_on(const char *upper, const char *lower)
{
    char name[DISK_CRYPT_TEXT_SIZE];
    char link[DIRECTORY_PATH_SIZE];
    char target[DIRECTORY_PATH_SIZE];
    (void)snprintf(name, sizeof name, "slaves/%u", minors++);
    assert_int_equal(symlink(at(target, lower, ""), at(link, upper, name)), 0);
}

static const char *verdict(const char *name)
{
    static char why[DISK_CRYPT_TEXT_SIZE];
    char link[DIRECTORY_PATH_SIZE];
    char target[DIRECTORY_PATH_SIZE];
    (void)snprintf(link, sizeof link, "%s/dev/block/%d:%u", sysfs.path, MAJOR, ++minors);
    assert_int_equal(symlink(at(target, name, ""), link), 0);
    disk_crypt_of_device(sysfs.path, makedev(MAJOR, minors), why);
    return why;
}

static void put_luks(const char *name, const char *partition)
{
    device(partition, NULL);
    device(name, LUKS);
    lies_on(name, partition);
}

static void a_plain_partition_is_named(void **state)
{
    (void)state;
    device("sda", NULL);
    device("sda/sda2", NULL);
    assert_string_equal(verdict("sda/sda2"), "no dm-crypt above sda2");
}

static void luks_is_seen_also_below_a_volume(void **state)
{
    (void)state;
    put_luks("dm-0", "sda/sda2");
    device("dm-1", LVM);
    lies_on("dm-1", "dm-0");
    assert_string_equal(verdict("dm-0"), "");
    assert_string_equal(verdict("dm-1"), "");
}

static void every_disk_of_an_array_must_be_encrypted(void **state)
{
    (void)state;
    put_luks("dm-0", "sda/sda1");
    put_luks("dm-1", "sdb/sdb1");
    device("md0", NULL);
    device("md0/md0p1", NULL);
    lies_on("md0", "dm-0");
    lies_on("md0", "dm-1");
    assert_string_equal(verdict("md0/md0p1"), "");
    device("sdc", NULL);
    lies_on("md0", "sdc");
    assert_string_equal(verdict("md0/md0p1"), "no dm-crypt above sdc");
    device("dm-2", LUKS);
    lies_on("dm-2", "md0");
    assert_string_equal(verdict("dm-2"), "");
}

static void a_device_that_only_checks_does_not_encrypt(void **state)
{
    (void)state;
    device("sda", NULL);
    device("dm-0", "CRYPT-INTEGRITY-data\n");
    lies_on("dm-0", "sda");
    assert_string_equal(verdict("dm-0"), "no dm-crypt above sda");
}

static void what_cannot_be_seen_is_not_called_encrypted(void **state)
{
    char why[DISK_CRYPT_TEXT_SIZE];
    (void)state;
    disk_crypt_of_device(sysfs.path, makedev(0, 1), why);
    assert_string_equal(why, "its file system names no block device");
    device("dm-0", LVM);
    lies_on("dm-0", "dm-0");
    assert_string_not_equal(verdict("dm-0"), "");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST_WITH_FIXTURE(a_plain_partition_is_named),
        TEST_WITH_FIXTURE(luks_is_seen_also_below_a_volume),
        TEST_WITH_FIXTURE(every_disk_of_an_array_must_be_encrypted),
        TEST_WITH_FIXTURE(a_device_that_only_checks_does_not_encrypt),
        TEST_WITH_FIXTURE(what_cannot_be_seen_is_not_called_encrypted),
    };
    return cmocka_run_group_tests_name("node/common/disk_crypt", tests, NULL, NULL);
}
