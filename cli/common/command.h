/* The commands of zhurnalctl, and the options that they all get from the command line. */
#ifndef CLI_COMMON_COMMAND_H
#define CLI_COMMON_COMMAND_H

#include "base/config/option_rows.h"
#include "cli/common/say.h"

#include <stdbool.h>
#include <stdint.h>

enum {
    EXIT_OK = 0,
    EXIT_REFUSED = 1, /* A node refused the request, or something failed here. */
    EXIT_WRONG_USE = 2,
    EXIT_UNREACHABLE = 3, /* No node answers, or the outcome is not known. */
    ENDPOINTS_MAX = 16,
    ENDPOINT_SIZE = 256,
    CLI_PATH_SIZE = 4096,
};

/* This file in the directory of --tls has the addresses of the nodes, one on each line. */
#define ENDPOINTS_FILE "endpoints"

/* The options that all commands take, from the command line and the environment. */
struct context {
    char endpoints[ENDPOINTS_MAX][ENDPOINT_SIZE]; /* host:port */
    unsigned endpoint_count;
    bool own_endpoints;          /* The endpoints are from the command line, not the environment. */
    const char *ca, *cert, *key; /* NULL: not given. */
    const char *tls, *as;
    /* The default for --as, in a directory that has ENDPOINTS_FILE. NULL means "operator". */
    const char *usual;
    bool json;
    const char *settings; /* The signed settings' file. NULL: the one in the --tls directory. */
    uint64_t timeout_s;
};

struct command {
    const char *name;
    const char *summary;              /* One line that describes the command in --help. */
    const char *help;                 /* The command's usage and options. */
    const struct option_row *options; /* The last row is {0}. NULL: no options of its own. */
    const struct option_row *shared;  /* Options of another command, which this one takes too. */
    bool has_home;            /* The first operand is a directory that may hold the certificate. */
    int operands_max;         /* The maximum number of arguments that are not options. */
    int wrong_use;            /* The exit code for wrong options. 0: EXIT_WRONG_USE. */
    const char *usual_caller; /* The command's default for --as: see context.usual. */
    /* Runs the command, and returns the exit code. argv holds only the operands. */
    int (*run)(const struct context *context, int argc, char **argv);
};

/* To add a command, define a struct command NAME_command in the folder of its group, and add its
 * row. The row names the group in which --help lists it. main.c has the groups. */
#define COMMANDS(ROW)       \
    ROW(join, SET_UP)       \
    ROW(setup, SET_UP)      \
    ROW(school, SET_UP)     \
    ROW(department, SET_UP) \
    ROW(portal, SET_UP)     \
    ROW(cert, SET_UP)       \
    ROW(init, SET_UP)       \
    ROW(member, SET_UP)     \
    ROW(set, SET_UP)        \
    ROW(level, SET_UP)      \
    ROW(status, WATCH)      \
    ROW(check, WATCH)       \
    ROW(erasures, WATCH)    \
    ROW(import, SCHOOL)     \
    ROW(append, SCHOOL)     \
    ROW(page, SCHOOL)       \
    ROW(report, SCHOOL)     \
    ROW(print, SCHOOL)      \
    ROW(export, SCHOOL)     \
    ROW(files, SCHOOL)      \
    ROW(audit, AUDIT)       \
    ROW(verify, AUDIT)      \
    ROW(witness, AUDIT)     \
    ROW(receipt, AUDIT)     \
    ROW(archive, AUDIT)     \
    ROW(replay, AUDIT)      \
    ROW(reads, AUDIT)       \
    ROW(backup, REPAIR)     \
    ROW(copy, REPAIR)       \
    ROW(recover, REPAIR)    \
    ROW(retry, REPAIR)      \
    ROW(clock, REPAIR)      \
    ROW(scrub, REPAIR)      \
    ROW(inspect, REPAIR)    \
    ROW(call, OTHER)        \
    ROW(events, OTHER)      \
    ROW(help, OTHER)        \
    ROW(version, OTHER)

#define COMMAND_DECLARE(name, group) extern const struct command name##_command;
COMMANDS(COMMAND_DECLARE)

#endif
