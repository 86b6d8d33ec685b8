#include "cli/common/set_aside.h"

#include "base/directory.h"
#include "base/file.h"
#include "cli/common/command.h"

#include <stdio.h>
#include <unistd.h>

int set_aside(const char *directory, const char *name, struct error *err)
{
    char path[CLI_PATH_SIZE];
    char aside[CLI_PATH_SIZE];
    unsigned number = 0;
    (void)snprintf(path, sizeof path, "%s/%s", directory, name);
    if (access(path, F_OK) != 0) {
        return STATUS_OK;
    }
    do {
        (void)snprintf(aside, sizeof aside, "%s/%s.old%u", directory, name, ++number);
    } while (access(aside, F_OK) == 0);
    return rename(path, aside) == 0 && directory_sync(directory) == STATUS_OK
        ? STATUS_OK
        : file_error(err, "rename", path);
}
