/* zhurnalctl retry: makes a node forget its crashes, so that it retries the work that crashed. */
#include "base/directory.h"
#include "base/file.h"
#include "cli/common/command.h"
#include "cli/common/json_out.h"
#include "storage/crash_note.h"

#include <errno.h>
#include <stdio.h>
#include <unistd.h>

static const char *data;

static int run(const struct context *context, int argc, char **argv)
{
    char path[DIRECTORY_PATH_SIZE];
    struct error err;
    (void)argc, (void)argv;
    if (data == NULL || directory_join(path, data, CRASH_NOTE_FILE) != STATUS_OK) {
        say("which node? give its data directory by --data DIR");
        return EXIT_WRONG_USE;
    }
    if (access(path, F_OK) != 0 && errno == ENOENT) {
        say("no node with its data in %s has crashed: see zhurnalctl status", data);
        return EXIT_REFUSED;
    }
    if (file_remove(path, &err) != STATUS_OK) {
        return say_error(&err);
    }
    if (context->json) {
        (void)json_out_print(json_pack("{sb}", "retries", true));
    } else {
        puts("The node forgets its crashes and tries that work again: at once if it runs, or else "
             "at its next start");
    }
    return EXIT_OK;
}

static const struct option_row options[] = {
    {"data", .text = &data},
    {0},
};

const struct command retry_command = {
    .name = "retry",
    .summary = "lets a node retry the work in which it crashed",
    .help = "zhurnalctl retry --data DIR\n"
            "    A node refuses work of a school in which it has crashed twice, such as a\n"
            "    report. After a crash at an entry it may stop applying the log there\n"
            "    (\"parked\" in \"status\"). This command lets the node forget all its\n"
            "    crashes: it tries that work again, and \"check\" stops reporting them. Run\n"
            "    the command on the node's machine, with the node's data directory as DIR.\n"
            "    The node may be running.\n",
    .options = options,
    .run = run,
};
