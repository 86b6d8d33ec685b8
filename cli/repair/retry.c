/* zhurnalctl retry: lets a node try the entry again at which it has crashed. */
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
        say("no node with its data in %s has crashed at an entry: see zhurnalctl status", data);
        return EXIT_REFUSED;
    }
    if (file_remove(path, &err) != STATUS_OK) {
        return say_error(&err);
    }
    if (context->json) {
        (void)json_out_print(json_pack("{sb}", "retries", true));
    } else {
        puts("The node tries the entry again: at once if it runs, or else at its next start");
    }
    return EXIT_OK;
}

static const struct option_row options[] = {
    {"data", .text = &data},
    {0},
};

const struct command retry_command = {
    .name = "retry",
    .summary = "lets a node retry the entry at which it crashed",
    .help = "zhurnalctl retry --data DIR\n"
            "    A node that has crashed twice at the same entry stops applying the log there\n"
            "    (\"parked\" in \"status\"). This command lets the node try again the entry at\n"
            "    which it crashed. Run the command on the node's machine, with the node's\n"
            "    data directory as DIR. The node may be running.\n",
    .options = options,
    .run = run,
};
