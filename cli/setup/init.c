/* zhurnalctl init: creates a cluster. */
#include "base/directory.h"
#include "base/hex.h"
#include "cli/common/command.h"
#include "journal/rules/decide.h"
#include "rpc/certs/authority.h"
#include "storage/disk/lock.h"
#include "storage/founding.h"

#include <stdio.h>
#include <string.h>

static struct init {
    struct founding founding;
    const char *file, *data, *from;
    uint64_t node;
} init;

static bool take_member(void *arg, const char *text)
{
    char id[HEX_ID_SIZE] = "";
    uint64_t node;
    struct error err;
    const char *address = strchr(text, '=');
    (void)arg;
    if (address != NULL && (size_t)(address - text) < sizeof id) {
        memcpy(id, text, (size_t)(address - text));
    }
    if (!hex_parse_id(id, &node)) {
        say("--found is ID=HOST:PORT with an id of 1 to 16 hexadecimal digits, not '%s'", text);
        return false;
    }
    if (founding_add(&init.founding, node, address + 1, &err) != STATUS_OK) {
        say("%s", err.text);
        return false;
    }
    return true;
}

static int write_founding(const struct context *context)
{
    struct authority *authority;
    struct error err;
    if (context->tls == NULL || init.file == NULL || init.founding.count == 0) {
        say("a founding file needs --tls DIR, --found for each member, and -o FILE");
        return EXIT_WRONG_USE;
    }
    if (authority_load(&authority, context->tls, &err) != STATUS_OK) {
        say("%s: --tls names the directory that zhurnalctl cert init made", err.text);
        return EXIT_REFUSED;
    }
    memcpy(init.founding.cluster, authority_cluster(authority), UUID_SIZE);
    init.founding.epoch = 1;
    init.founding.level = JOURNAL_LEVEL_MAX;
    authority_destroy(authority);
    if (founding_write(&init.founding, init.file, &err) != STATUS_OK) {
        return say_error(&err);
    }
    printf("%s: %u members. On each: zhurnalctl init --data DIR --founding %s --node ID\n",
        init.file, init.founding.count, init.file);
    if (init.founding.count == 2) {
        say("a cluster of 2 nodes stops when one is lost. With 3 nodes it keeps working");
    }
    return EXIT_OK;
}

/* Checks the directory before locking it: the lock is a file, and a refusal must change nothing. */
static int install(struct error *err)
{
    struct file_lock lock;
    int status = founding_check(init.data, NULL, err);
    if (status == STATUS_OK) {
        status = directory_make(init.data, err);
    }
    if (status == STATUS_OK) {
        status = lock_take(&lock, init.data, err);
    }
    if (status != STATUS_OK) {
        return status;
    }
    status = founding_install(&init.founding, init.data, init.node, 0, err);
    lock_release(&lock);
    return status;
}

static bool is_founder(void)
{
    for (unsigned i = 0; i < init.founding.count; i++) {
        if (init.founding.members[i].node == init.node) {
            return true;
        }
    }
    return false;
}

static int make_directory(void)
{
    char id[HEX_ID_SIZE];
    struct error err;
    if (init.from == NULL || init.node == 0) {
        say("a data directory needs --data DIR, --founding FILE and --node ID");
        return EXIT_WRONG_USE;
    }
    if (founding_read(&init.founding, init.from, &err) != STATUS_OK) {
        return say_error(&err);
    }
    if (!is_founder()) {
        say("node %s is not among the initial members in %s", hex_id(init.node, id), init.from);
        return EXIT_REFUSED;
    }
    if (install(&err) != STATUS_OK) {
        return say_error(&err);
    }
    printf("%s: node %s is ready to start: zhurnald --config FILE\n", init.data,
        hex_id(init.node, id));
    return EXIT_OK;
}

static int run(const struct context *context, int argc, char **argv)
{
    (void)argc, (void)argv;
    return init.data != NULL ? make_directory() : write_founding(context);
}

static const struct option_row options[] = {
    {"found", .take = take_member},
    {"o", .text = &init.file}, /* Here -o is a file, and not the output format. */
    {"data", .text = &init.data},
    {"founding", .text = &init.from},
    {"node", .node = &init.node},
    {0},
};

const struct command init_command = {
    .name = "init",
    .summary = "creates a cluster manually, without \"join\" and \"setup\"",
    .help = "zhurnalctl init --tls DIR --found ID=HOST:PORT... -o FILE\n"
            "    Writes the founding file, which identifies the cluster and lists its first\n"
            "    members. DIR is the directory that \"cert init\" created. Copy the file to\n"
            "    each member. The first record of the log is made from the founding file\n"
            "    alone, so that record is identical on all members.\n"
            "\n"
            "zhurnalctl init --data DIR --founding FILE --node ID\n"
            "    Creates the data directory of one of the cluster's first members. DIR may\n"
            "    contain certificates, but no journal and no other files. If the command is\n"
            "    interrupted, run it again. Then start the node:\n"
            "      zhurnald --config FILE\n",
    .options = options,
    .run = run,
};
