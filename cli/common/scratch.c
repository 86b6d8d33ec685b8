#include "cli/common/scratch.h"

#include <ftw.h>
#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>

bool scratch_make(char path[CLI_PATH_SIZE])
{
    /* Nothing sets the environment here. NOLINTNEXTLINE(concurrency-mt-unsafe) */
    const char *parent = getenv("TMPDIR");
    snprintf(path, CLI_PATH_SIZE, "%s/zhurnalctl-XXXXXX", parent != NULL ? parent : "/tmp");
    if (mkdtemp(path) == NULL) {
        say("%s cannot be made: set TMPDIR to a directory with free space", path);
        return false;
    }
    return true;
}

static int remove_one(const char *path, const struct stat *stat, int kind, struct FTW *at)
{
    (void)stat, (void)kind, (void)at;
    (void)remove(path);
    return 0;
}

void scratch_remove(const char *path)
{
    enum { OPEN_FILES = 16 };
    /* One thread. NOLINTNEXTLINE(concurrency-mt-unsafe) */
    (void)nftw(path, remove_one, OPEN_FILES, FTW_DEPTH | FTW_PHYS);
}
