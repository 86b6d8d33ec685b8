#include "cli/common/owner.h"

#include <errno.h>
#include <grp.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

int owner_become(const char *dir, struct error *err)
{
    struct stat info;
    if (geteuid() != 0 || stat(dir, &info) != 0 || info.st_uid == 0) {
        return STATUS_OK;
    }
    return setgroups(0, NULL) == 0 && setgid(info.st_gid) == 0 && setuid(info.st_uid) == 0
        ? STATUS_OK
        : error_set(
              err, STATUS_DENIED, "cannot act as the owner of %s: %s", dir, strerrordesc_np(errno));
}
