/* zhurnalctl: administers a cluster, writes to it and audits it. */
#include "base/version.h"
#include "cli/client/present_nodes.h"
#include "cli/client/session.h"
#include "cli/common/command.h"
#include "cli/common/options.h"
#include "rpc/tls/tls.h"
#include "storage/bad_page.h"

#include <signal.h>
#include <stdio.h>
#include <string.h>

enum command_group {
    GROUP_SET_UP,
    GROUP_WATCH,
    GROUP_SCHOOL,
    GROUP_AUDIT,
    GROUP_REPAIR,
    GROUP_OTHER,
    GROUP_COUNT
};

static const char *const GROUP_TITLES[GROUP_COUNT] = {
    [GROUP_SET_UP] = "Set up and change a cluster",
    [GROUP_WATCH] = "Monitor a cluster",
    [GROUP_SCHOOL] = "Work with a school's journal",
    [GROUP_AUDIT] = "Audit",
    [GROUP_REPAIR] = "Back up and repair",
    [GROUP_OTHER] = "Other commands",
};

#define ROW(name, group) {&name##_command, GROUP_##group},
static const struct {
    const struct command *command;
    enum command_group group;
} commands[] = {COMMANDS(ROW)};
enum { COMMAND_COUNT = sizeof commands / sizeof *commands };

static const char HEAD[] = "zhurnalctl administers and audits the school journal.\n"
                           "\n"
                           "  zhurnalctl [OPTIONS] COMMAND [OPTIONS]\n";

static const char TAIL[] =
    "\n"
    "Options of every command:\n"
    "  --endpoint HOST:PORT   The node to connect to. For several nodes, repeat the\n"
    "                         option or use commas: if one does not answer, the next\n"
    "                         is tried. Put an IPv6 address in brackets. The default\n"
    "                         is ZHURNAL_ENDPOINTS, or else the file DIR/endpoints.\n"
    "  --ca FILE --cert FILE --key FILE\n"
    "                         The certificate of the certificate authority (CA), your\n"
    "                         own certificate, and your private key.\n"
    "  --tls DIR --as NAME    Uses DIR/ca.pem, DIR/NAME.pem and DIR/NAME.key as these\n"
    "                         three files (default: ZHURNAL_TLS, ZHURNAL_AS). Without\n"
    "                         a NAME, the certificate \"operator\" is used, or else the\n"
    "                         only one in DIR. If \"setup\" created DIR, each command\n"
    "                         selects the certificate that it needs.\n"
    "  -o, --output table|json\n"
    "                         The output format. Some commands have only one format,\n"
    "                         and some have more. For \"print\" and \"init\", this option\n"
    "                         specifies the output file instead.\n"
    "  --timeout SECONDS      How long to wait for an answer (default: 30).\n"
    "  -h, --help             Explains the tool, or the command before this option.\n"
    "  --version              Prints the version.\n"
    "\n"
    "Exit codes:\n"
    "  0  The command succeeded.\n"
    "  1  The request was refused, or the command failed.\n"
    "  2  The command line is wrong.\n"
    "  3  No node answers, or the outcome is not known.\n";

/* deploy/make-man and deploy/completion.bash read this text and the help of each command. */
static void print_help(void)
{
    (void)fputs(HEAD, stdout);
    for (enum command_group group = 0; group < GROUP_COUNT; group++) {
        printf("\n%s:\n", GROUP_TITLES[group]);
        for (size_t i = 0; i < COMMAND_COUNT; i++) {
            if (commands[i].group == group) {
                printf("  %-10s  %s\n", commands[i].command->name, commands[i].command->summary);
            }
        }
    }
    (void)fputs(TAIL, stdout);
}

static const struct command *find(const char *name)
{
    for (size_t i = 0; i < COMMAND_COUNT; i++) {
        if (strcmp(commands[i].command->name, name) == 0) {
            return commands[i].command;
        }
    }
    say("there is no command '%s': see zhurnalctl --help", name);
    return NULL;
}

static int run_help(const struct context *context, int argc, char **argv)
{
    (void)context;
    if (argc == 0) {
        print_help();
        return EXIT_OK;
    }
    const struct command *command = find(argv[0]);
    if (command == NULL) {
        return EXIT_WRONG_USE;
    }
    (void)fputs(command->help, stdout);
    return EXIT_OK;
}

const struct command help_command = {
    .name = "help",
    .summary = "explains the tool, or one command",
    .help = "zhurnalctl help [COMMAND]\n"
            "    Prints the same text as the option --help.\n",
    .operands_max = 1,
    .run = run_help,
};

static int run_version(const struct context *context, int argc, char **argv)
{
    (void)context, (void)argc, (void)argv;
    printf("zhurnalctl %s\n", zhurnal_version);
    return EXIT_OK;
}

const struct command version_command = {
    .name = "version",
    .summary = "prints the version of this tool",
    .help = "zhurnalctl version\n"
            "    Prints the version of zhurnalctl.\n",
    .run = run_version,
};

/* A command that asks every node only in some of its forms calls present_nodes_find() itself. */
static bool asks_every_node(const struct command *command)
{
    return command == &status_command || command == &check_command || command == &reads_command ||
        command == &scrub_command || command == &erasures_command;
}

/* argv[0] is the command's name. */
static int run(struct context *context, int argc, char **argv)
{
    static char program[] = "zhurnalctl"; /* getopt_long() begins its messages with this name. */
    const struct command *command = find(argv[0]);
    int operands;
    if (command == NULL) {
        return EXIT_WRONG_USE;
    }
    argv[0] = program;
    switch (options_read(context, command, argc, argv, &operands)) {
    case OPTIONS_HELP:
        (void)fputs(command->help, stdout);
        return EXIT_OK;
    case OPTIONS_READ:
        if (asks_every_node(command)) {
            present_nodes_find(context, true);
        }
        return command->run(context, argc - operands, argv + operands);
    case OPTIONS_WRONG:
    default:
        return command->wrong_use != 0 ? command->wrong_use : EXIT_WRONG_USE;
    }
}

/* Flushes standard output. It is no error if the reader has closed the pipe, as head(1) does. */
static int end(int code)
{
    bool written = fflush(stdout) == 0 && !ferror(stdout);
    if (!written && !reader_has_left()) {
        say("standard output cannot be written");
        return EXIT_REFUSED;
    }
    return code;
}

int main(int argc, char **argv)
{
    static char program[] = "zhurnalctl";
    static struct context context = {.timeout_s = 30};
    static bool version;
    static const struct option_row options[] = {{"version", .flag = &version}, {0}};
    static const struct command self = {.name = "", .options = options};
    int operands;
    argv[0] = program;
    (void)signal(SIGPIPE, SIG_IGN);
    bad_page_catch(program, false);
    tls_library_init();
    if (!options_from_environment(&context)) {
        return EXIT_WRONG_USE;
    }
    enum options_result result = options_read_first(&context, &self, argc, argv, &operands);
    if (result == OPTIONS_WRONG) {
        return EXIT_WRONG_USE;
    }
    if (version) {
        return end(run_version(&context, 0, NULL));
    }
    if (result == OPTIONS_HELP || operands == argc) {
        print_help();
        return end(result == OPTIONS_HELP ? EXIT_OK : EXIT_WRONG_USE);
    }
    const int code = end(run(&context, argc - operands, argv + operands));
    if (code != EXIT_OK) {
        session_advise_on_endpoints(&context);
    }
    return code;
}
