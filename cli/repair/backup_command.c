/* zhurnalctl backup: saves the journal in a file, and makes a node from it. */
#include "cli/repair/backup.h"

#include <limits.h>
#include <string.h>

static struct backup_options given;
static bool has_evidence;

/* With --against the command `verify` does the work. This gives it an option. */
static bool hand_to_verify(const char *name, const char *text)
{
    const struct option_row *row = verify_command.options;
    while (strcmp(row->name, name) != 0) {
        row++;
    }
    if (row->take != NULL) {
        return row->take(row->arg, text);
    }
    *row->text = text;
    return true;
}

static bool take_evidence(void *arg, const char *text)
{
    (void)arg;
    has_evidence = true;
    return hand_to_verify("against", text);
}

static int verify_against(const struct context *context, int count, char **paths)
{
    struct context alone = *context;
    alone.own_endpoints = false;
    return hand_to_verify("backup-key", given.key) ? verify_command.run(&alone, count, paths)
                                                   : EXIT_WRONG_USE;
}

static int run(const struct context *context, int argc, char **argv)
{
    const char *what = argc > 0 ? argv[0] : "";
    if (given.look && strcmp(what, "restore") != 0) {
        say("--look goes with backup restore");
        return EXIT_WRONG_USE;
    }
    if (has_evidence && strcmp(what, "verify") != 0) {
        say("--against goes with backup verify");
        return EXIT_WRONG_USE;
    }
    if (given.after != NULL && strcmp(what, "save") != 0) {
        say("--after goes with backup save");
        return EXIT_WRONG_USE;
    }
    const struct backup_paths paths = {
        .at = (const char *const *)argv + 1, .count = argc > 1 ? (size_t)argc - 1 : 0};
    if (argc == 2 && strcmp(what, "save") == 0) {
        return backup_save(context, &given, argv[1]);
    }
    if (argc >= 2 && strcmp(what, "verify") == 0) {
        return has_evidence ? verify_against(context, argc - 1, argv + 1)
                            : backup_verify(context, &given, paths);
    }
    if (argc >= 2 && strcmp(what, "restore") == 0) {
        return backup_restore(context, &given, paths);
    }
    if (argc >= 2 && strcmp(what, "mend") == 0) {
        return backup_mend(context, &given, paths);
    }
    if (argc == 2 && strcmp(what, "key") == 0) {
        return backup_make_key(argv[1]);
    }
    if (argc <= 2 && strcmp(what, "recipient") == 0) {
        return backup_recipient(context, &given, argc == 2 ? argv[1] : NULL);
    }
    say("backup save FILE, verify FILE, restore FILE, mend FILE, key FILE or recipient KEY? see "
        "'zhurnalctl backup --help'");
    return EXIT_WRONG_USE;
}

static const struct option_row options[] = {
    {"clear", .flag = &given.clear},
    {"after", .text = &given.after},
    {"look", .flag = &given.look},
    {"backup-key", .text = &given.key},
    {"against", .take = take_evidence},
    {"data", .text = &given.data},
    {"node", .node = &given.node},
    {"until", .text = &given.until},
    {"address", .text = &given.address},
    {"by", .text = &given.by},
    {"why", .text = &given.why},
    {0},
};

const struct command backup_command = {
    .name = "backup",
    .summary = "saves the journal in a file, and restores it",
    .help = "zhurnalctl backup save FILE [--clear] [--after BACKUP]\n"
            "    Saves the whole journal as it stands now, and verifies the file. It is\n"
            "    encrypted for the recipient that the node's orders or configuration name.\n"
            "    The files of homework go into the folder zhurnal-files beside it, each\n"
            "    once for all backups there. Keep that folder with the backups.\n"
            "  --clear     not encrypted. For auditors\n"
            "  --after BACKUP  saves an increment: only what BACKUP lacks. If none can\n"
            "              follow it, as after an erasure, a full backup is saved\n"
            "zhurnalctl backup verify BACKUP...\n"
            "    Says whether a backup and its files are whole. With the private key it also\n"
            "    judges each entry anew, and compares the digest with that of the node.\n"
            "    A BACKUP is a full backup, or an increment with the earlier links of its\n"
            "    chain beside it. Of a directory or of several files, the chain that reaches\n"
            "    furthest is taken. A missing link is named. Between two histories, restore\n"
            "    asks for a file.\n"
            "  --against FILE  compares it with the past, as zhurnalctl verify does\n"
            "zhurnalctl backup restore BACKUP... --data DIR --node ID [--until TIME|INDEX]\n"
            "    Makes the data directory of one node, the only member of its cluster. Others\n"
            "    can then join it. Nodes from before are refused. The node gets the orders of\n"
            "    the whole backup and of --tls DIR. It prints whom the node will admit.\n"
            "  --look      makes a copy for looking into an old state. It takes no writes\n"
            "  --until     leaves out what was recorded later. TIME is UTC, such as\n"
            "              2026-12-17T14:03; with +03:00 at the end it is of another zone.\n"
            "              All of that minute stays, and of a date alone all of that day\n"
            "  --address HOST:PORT  where the node will be called, if not where it was before\n"
            "  --by NAME, --why TEXT  who restores, and the reason, for the log\n"
            "zhurnalctl backup mend BACKUP... --data DIR\n"
            "    Puts records and files of homework back that the disk of a node has\n"
            "    damaged. The node must be stopped, and keeps everything else.\n"
            "zhurnalctl backup key FILE\n"
            "    Makes the private key, and prints its recipient.\n"
            "zhurnalctl backup recipient [KEY] --tls DIR [--why TEXT]\n"
            "    Signs the order that all nodes encrypt their backups for KEY. It is the\n"
            "    recipient that backup key has printed, or the file that it has made. DIR\n"
            "    has ca.key. Without KEY it prints the present recipient.\n"
            "  --backup-key FILE  the private key. Else it is backup.key in the directory of\n"
            "              --tls\n",
    .options = options,
    .operands_max = INT_MAX,
    .run = run,
};
