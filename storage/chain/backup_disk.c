#include "storage/chain/backup_disk.h"

#include "base/directory.h"

#include <errno.h>
#include <mntent.h>
#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

/* Compares devices, because systemd also mounts each directory that a service may write to. */
static bool is_mounted(const char *path)
{
    char above[DIRECTORY_PATH_SIZE];
    struct stat here;
    struct stat there;
    if (stat(path, &here) != 0) {
        return errno != ENOENT; /* Other errors are reported when the backup is saved. */
    }
    return directory_join(above, path, "..") != STATUS_OK || stat(above, &there) != 0 ||
        here.st_dev != there.st_dev;
}

/* Whether path is at or below the mount point. False for "/", which is always mounted. */
static bool is_above(const char *point, const char *path)
{
    size_t size = strlen(point);
    while (size > 0 && point[size - 1] == '/') {
        size--;
    }
    return size > 0 && strncmp(point, path, size) == 0 && (path[size] == '/' || path[size] == '\0');
}

static int check_fstab(const struct backup_disk *disk, const char *directory, struct error *err)
{
    char line[2 * DIRECTORY_PATH_SIZE];
    struct mntent entry;
    int status = STATUS_OK;
    FILE *table = setmntent(disk->fstab, "re");
    if (table == NULL) {
        return STATUS_OK;
    }
    while (status == STATUS_OK && getmntent_r(table, &entry, line, sizeof line) != NULL) {
        /* Skip bind mounts: is_mounted() compares devices, and theirs may be the same. */
        bool is_bound = hasmntopt(&entry, "bind") != NULL || hasmntopt(&entry, "rbind") != NULL;
        if (!is_bound && is_above(entry.mnt_dir, directory) && !is_mounted(entry.mnt_dir)) {
            status = error_set(err, STATUS_UNAVAILABLE,
                "the disk at %s is not mounted, although %s names it: mount it", entry.mnt_dir,
                disk->fstab);
        }
    }
    (void)endmntent(table);
    return status;
}

/* Cuts the path back to the nearest mount point. It becomes empty if that is the root. */
static void find_point(char *path)
{
    struct stat unused;
    while (path[0] != '\0' && (stat(path, &unused) != 0 || !is_mounted(path))) {
        char *slash = strrchr(path, '/');
        *(slash != NULL ? slash : path) = '\0';
    }
}

static void read_note(const char *note, char point[DIRECTORY_PATH_SIZE])
{
    FILE *file = fopen(note, "re");
    if (file == NULL || fgets(point, DIRECTORY_PATH_SIZE, file) == NULL ||
        strchr(point, '\n') == NULL) {
        point[0] = '\0';
    }
    point[strcspn(point, "\n")] = '\0';
    if (file != NULL) {
        (void)fclose(file);
    }
}

/* Saves the mount point. If the write is cut short, the next check sees no newline and rewrites. */
static void write_note(const char *note, const char *point)
{
    FILE *file = fopen(note, "we");
    if (file != NULL) {
        (void)fprintf(file, "%s\n", point);
        (void)fclose(file);
    }
}

static bool is_on_one_device(const char *a, const char *b)
{
    struct stat first;
    struct stat second;
    return stat(a, &first) == 0 && stat(b, &second) == 0 && first.st_dev == second.st_dev;
}

int backup_disk_check(const struct backup_disk *disk, struct error *err)
{
    char directory[DIRECTORY_PATH_SIZE];
    char note[DIRECTORY_PATH_SIZE];
    char noted[DIRECTORY_PATH_SIZE];
    if (realpath(disk->directory, directory) == NULL) {
        (void)snprintf(directory, sizeof directory, "%s", disk->directory);
    }
    int status = check_fstab(disk, directory, err);
    if (status != STATUS_OK || directory_join(note, disk->data, "backup-disk") != STATUS_OK) {
        return status;
    }
    read_note(note, noted);
    if (is_above(noted, directory) && !is_mounted(noted)) {
        return error_set(err, STATUS_UNAVAILABLE,
            "the disk at %s is not mounted: mount it. If it is gone for good, delete %s", noted,
            note);
    }
    find_point(directory);
    /* Save the mount point, unless it is the data disk: without that the node cannot run. */
    if (directory[0] != '\0' && strcmp(directory, noted) != 0 &&
        !is_on_one_device(directory, disk->data)) {
        write_note(note, directory);
    }
    return STATUS_OK;
}
