/* Checks of the files that a configuration names. */
#include "base/config/config_file.h"
#include "base/duration.h"
#include "base/time_units.h"

#include <errno.h>
#include <string.h>
#include <sys/stat.h>
#include <time.h>
#include <unistd.h>

bool config_check_readable(struct config_file *file, int line, const char *path)
{
    struct stat st;
    if (stat(path, &st) != 0 || access(path, R_OK) != 0) {
        config_fault(file, line, "cannot read %s: %s", path, strerrordesc_np(errno));
        return false;
    }
    if (S_ISDIR(st.st_mode)) {
        config_fault(file, line, "%s is a directory: name a file", path);
        return false;
    }
    return true;
}

void config_check_directory(struct config_file *file, int line, const char *path)
{
    struct stat st;
    bool exists = stat(path, &st) == 0;
    if (!exists && errno == ENOENT) {
        config_warn(file, line, "%s does not exist yet: the service must be able to make it", path);
    } else if (exists && !S_ISDIR(st.st_mode)) {
        config_fault(file, line, "%s is a file: name a directory", path);
    } else if (access(path, R_OK | W_OK | X_OK) != 0) {
        config_fault(file, line, "cannot write in %s: %s", path, strerrordesc_np(errno));
    }
}

void config_check_expiry(struct config_file *file, int line, const char *path, int64_t ends_s)
{
    enum { SOON_S = CONFIG_EXPIRY_WARN_DAYS * 24 * 3600 };
    char left[DURATION_SIZE];
    int64_t left_s = ends_s - (int64_t)time(NULL);
    if (left_s <= 0) {
        config_fault(
            file, line, "%s has expired: issue another one with zhurnalctl cert issue", path);
    } else if (left_s < SOON_S) {
        config_warn(file, line, "%s expires in %s: issue another one with zhurnalctl cert issue",
            path, duration_text(left_s * MS_IN_S, left));
    }
}

bool config_check_end(const struct config_file *file)
{
    if (file->faults == 0) {
        (void)printf("%s: no faults\n", file->path);
    } else {
        (void)printf("%s: %u fault%s\n", file->path, file->faults, file->faults > 1 ? "s" : "");
    }
    if (geteuid() == 0) {
        (void)printf("root can read every file: run the check as the user of the service too\n");
    }
    return file->faults == 0;
}
