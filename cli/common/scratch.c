#include "cli/common/scratch.h"

#include <ftw.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/wait.h>
#include <unistd.h>

static char newest[CLI_PATH_SIZE]; /* The newest directory. Empty after it was removed. */
static char renamed[CLI_PATH_SIZE + sizeof "-ended"];

/* A signal handler may not walk a directory, because that allocates, so a child runs rm. The
 * directory is renamed first, because other threads still run and could make new files in it. */
static void remove_and_end(int number)
{
    const pid_t child = newest[0] != '\0' ? _Fork() : -1;
    if (child == 0) {
        const char *path = rename(newest, renamed) == 0 ? renamed : newest;
        (void)execl("/bin/rm", "rm", "-rf", "--", path, (char *)NULL);
        _exit(EXIT_REFUSED);
    }
    if (child > 0) {
        (void)waitpid(child, NULL, 0);
    }
    (void)raise(number);
}

/* Makes signals remove the directory, because it may hold all marks of a district. A signal that is
 * ignored, as under nohup, stays ignored. */
static void remove_at_signals(const char *path)
{
    static const int numbers[] = {SIGHUP, SIGINT, SIGTERM};
    const struct sigaction action = {.sa_handler = remove_and_end, .sa_flags = (int)SA_RESETHAND};
    (void)snprintf(newest, sizeof newest, "%s", path);
    (void)snprintf(renamed, sizeof renamed, "%s-ended", path);
    for (size_t i = 0; i < sizeof numbers / sizeof *numbers; i++) {
        struct sigaction old;
        if (sigaction(numbers[i], NULL, &old) == 0 && old.sa_handler == SIG_DFL) {
            (void)sigaction(numbers[i], &action, NULL);
        }
    }
}

bool scratch_make(char path[CLI_PATH_SIZE])
{
    /* Nothing sets the environment here. NOLINTNEXTLINE(concurrency-mt-unsafe) */
    const char *parent = getenv("TMPDIR");
    snprintf(path, CLI_PATH_SIZE, "%s/zhurnalctl-XXXXXX", parent != NULL ? parent : "/tmp");
    if (mkdtemp(path) == NULL) {
        say("%s cannot be made: set TMPDIR to a directory with free space", path);
        return false;
    }
    remove_at_signals(path);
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
    if (strcmp(path, newest) == 0) {
        newest[0] = '\0';
    }
}
