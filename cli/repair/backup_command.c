/* zhurnalctl backup: saves the journal in a file, and restores a node from such a file. */
#include "cli/repair/backup.h"

#include <limits.h>
#include <string.h>

static struct backup_options given;
static bool has_evidence;

/* With --against, the command `verify` does the work. This passes one option to that command. */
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
    if (given.read_only && strcmp(what, "restore") != 0) {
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
        return backup_repair(context, &given, paths);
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
    {"look", .flag = &given.read_only},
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
    .summary = "saves, verifies and restores backups of the journal",
    .help = "zhurnalctl backup save FILE [--clear] [--after BACKUP]\n"
            "    Saves the whole journal from the most up-to-date endpoint, and verifies the\n"
            "    file. The node encrypts the backup with the configured public key. The\n"
            "    command does not look for other nodes, so list all members as endpoints.\n"
            "\n"
            "    Homework files go into the folder zhurnal-files next to FILE, which all\n"
            "    backups there share. Keep that folder with the backups. Homework files that\n"
            "    no backup next to FILE needs are deleted. If a homework file cannot be\n"
            "    saved, the backup is kept, and the exit code is 1.\n"
            "  --clear         Does not encrypt the backup. Only auditors may do this.\n"
            "  --after BACKUP  Saves an incremental backup: only what is not in BACKUP. It\n"
            "                  needs no private key, and checks only that the earlier backups\n"
            "                  exist and are not truncated. If an incremental backup is not\n"
            "                  possible, as after an erasure or a restore, it saves a full\n"
            "                  one.\n"
            "\n"
            "zhurnalctl backup verify BACKUP...\n"
            "    Checks that a backup and its homework files are intact. If they are damaged,\n"
            "    it reports the damage and exits with code 1. With the private key it also\n"
            "    validates each entry again, and compares the resulting digest (a hash) with\n"
            "    the node's.\n"
            "\n"
            "    BACKUP is a full backup, an incremental backup with the earlier ones in the\n"
            "    same directory, or a directory. \"man zhurnalctl\" explains under BACKUP\n"
            "    CHAINS how one of several backups is chosen.\n"
            "  --against FILE  Compares the backup with earlier reports, receipts or other\n"
            "                  evidence, as \"verify\" does.\n"
            "  --backup-key FILE\n"
            "                  The private key that decrypts backups, also for \"restore\" and\n"
            "                  \"mend\" (default: backup.key in the directory of --tls).\n"
            "\n"
            "zhurnalctl backup restore BACKUP... --data DIR --node ID [--until TIME|INDEX]\n"
            "    Creates the data directory of one node, which becomes the only member of its\n"
            "    cluster. Former members are refused, because they may have other entries;\n"
            "    they can join again with empty directories. Homework files are restored too,\n"
            "    and missing ones are listed.\n"
            "\n"
            "    The command begins with the backup's date and age. It looks for evidence of\n"
            "    a later state: newer backups in and below that directory, the signed\n"
            "    settings in --tls DIR, and members that still answer. If there is any, it\n"
            "    shows the loss, and at a terminal it asks. In a script it goes on.\n"
            "\n"
            "    The node gets the signed cluster settings from the whole backup and from\n"
            "    --tls DIR, so revoked certificates stay revoked. The command lists the\n"
            "    clients that the node will accept.\n"
            "  --look          Makes a read-only restore, for viewing an old state. The node\n"
            "                  accepts no writes and saves no backups.\n"
            "  --until TIME|INDEX\n"
            "                  Omits the entries recorded after this time or log index. TIME\n"
            "                  is in UTC, such as 2026-12-17T14:03, or ends with an offset\n"
            "                  such as +03:00. The whole minute of TIME is kept, or the whole\n"
            "                  day if you give only a date. If TIME is ambiguous because the\n"
            "                  clock was set back, the possible indexes are listed.\n"
            "  --address HOST:PORT\n"
            "                  The node's new address, if it has changed.\n"
            "  --by NAME, --why TEXT\n"
            "                  Your name and the reason, which are recorded in the log.\n"
            "\n"
            "zhurnalctl backup mend BACKUP... --data DIR\n"
            "    Repairs a stopped node: copies damaged log records, and damaged or missing\n"
            "    homework files, from the backup. All other data is kept, including entries\n"
            "    newer than the backup. A backup of another journal is refused.\n"
            "\n"
            "zhurnalctl backup key FILE\n"
            "    Creates a private key for backups, and prints its public key (the\n"
            "    recipient). Nobody can read an encrypted backup without the private key.\n"
            "\n"
            "zhurnalctl backup recipient [KEY] --tls DIR [--why TEXT]\n"
            "    Makes all nodes encrypt their backups with KEY. KEY is the public key that\n"
            "    \"backup key\" printed, or the file that it created. DIR must contain ca.key.\n"
            "    Without KEY, the command prints the current public key.\n",
    .options = options,
    .operands_max = INT_MAX,
    .run = run,
};
