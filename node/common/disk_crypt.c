#include "node/common/disk_crypt.h"

#include "base/directory.h"
#include "base/text_match.h"

#include <dirent.h>
#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <sys/sysmacros.h>
#include <unistd.h>

enum { LAYERS_MAX = 16, UUID_TEXT_SIZE = 160 };

/* cryptsetup gives the prefix CRYPT- also to devices that only check their data. */
static bool encrypts(const char *device)
{
    char path[DIRECTORY_PATH_SIZE];
    char uuid[UUID_TEXT_SIZE] = "";
    FILE *file = directory_join(path, device, "dm/uuid") == STATUS_OK ? fopen(path, "re") : NULL;
    if (file == NULL) {
        return false;
    }
    bool is_read = fgets(uuid, sizeof uuid, file) != NULL;
    (void)fclose(file);
    return is_read && text_begins_with(uuid, "CRYPT-") && !text_begins_with(uuid, "CRYPT-VERITY") &&
        !text_begins_with(uuid, "CRYPT-INTEGRITY") && !text_begins_with(uuid, "CRYPT-SUBDEV");
}

static bool is_partition(const char *device)
{
    char path[DIRECTORY_PATH_SIZE];
    return directory_join(path, device, "partition") == STATUS_OK && access(path, F_OK) == 0;
}

/* A volume or an array is encrypted only if all devices below it are. If not, sets `why`. */
// NOLINTNEXTLINE(misc-no-recursion): LAYERS_MAX ends it
static bool is_encrypted(const char *link, unsigned layer, char why[DISK_CRYPT_TEXT_SIZE])
{
    char device[DIRECTORY_PATH_SIZE];
    char slaves[DIRECTORY_PATH_SIZE];
    if (layer == LAYERS_MAX || realpath(link, device) == NULL) {
        (void)snprintf(why, DISK_CRYPT_TEXT_SIZE, "its file system names no block device");
        return false;
    }
    if (encrypts(device)) {
        return true;
    }
    const char *lower = is_partition(device) ? "../slaves" : "slaves";
    DIR *below = directory_join(slaves, device, lower) == STATUS_OK ? opendir(slaves) : NULL;
    const struct dirent *entry;
    unsigned count = 0;
    bool all = true;
    while (all && below != NULL &&
        (entry = readdir(below)) != NULL) { // NOLINT(concurrency-mt-unsafe): it is ours alone
        char next[DIRECTORY_PATH_SIZE];
        if (entry->d_name[0] != '.' && directory_join(next, slaves, entry->d_name) == STATUS_OK) {
            count++;
            all = is_encrypted(next, layer + 1, why);
        }
    }
    if (below != NULL) {
        (void)closedir(below);
    }
    if (count == 0) {
        const char *slash = strrchr(device, '/');
        (void)snprintf(why, DISK_CRYPT_TEXT_SIZE, "no dm-crypt above %.64s",
            slash != NULL ? slash + 1 : device);
    }
    return all && count > 0;
}

void disk_crypt_of_device(const char *sysfs, dev_t device, char why[DISK_CRYPT_TEXT_SIZE])
{
    char link[DIRECTORY_PATH_SIZE];
    (void)snprintf(link, sizeof link, "%s/dev/block/%u:%u", sysfs, major(device), minor(device));
    why[0] = '\0';
    (void)is_encrypted(link, 0, why);
}

void disk_crypt_of_path(const char *path, char why[DISK_CRYPT_TEXT_SIZE])
{
    struct stat st;
    disk_crypt_of_device("/sys", stat(path, &st) == 0 ? st.st_dev : 0, why);
}
