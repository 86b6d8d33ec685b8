/* Parses the command line. Every function that returns false has printed the reason. */
#ifndef CLI_COMMON_OPTIONS_H
#define CLI_COMMON_OPTIONS_H

#include "cli/common/command.h"
#include <zhurnal/v1/entry.pb-c.h>

/* Reads ZHURNAL_ENDPOINTS, ZHURNAL_TLS and ZHURNAL_AS. */
bool options_from_environment(struct context *context);

/* If no endpoint is set yet, reads the endpoints from the directory of --tls. options_read() has
 * already done so, unless the command chooses that directory itself. */
bool options_from_directory(struct context *context);
/* Writes ENDPOINTS_FILE into `dir`. Prints any error, and returns an exit code. */
int options_save_endpoints(const char *dir, const struct context *endpoints);

enum options_result { OPTIONS_READ, OPTIONS_HELP, OPTIONS_WRONG };

/* Reads the options of the command and those of all commands. *operands is the index in argv of the
 * first argument that is no option. OPTIONS_HELP: --help was given. */
enum options_result options_read(
    struct context *context, const struct command *command, int argc, char **argv, int *operands);

/* Like options_read(), but stops at the first argument that is no option. */
enum options_result options_read_first(
    struct context *context, const struct command *command, int argc, char **argv, int *operands);

/* Parses the value of the option `name` as a number from low to high. high 0: no upper limit. */
bool options_number(const char *name, const char *text, uint64_t low, uint64_t high, uint64_t *out);

/* A `take` function for struct option_row: "head" gives ROLE_HEAD. arg is a Zhurnal__V1__Role *. */
bool options_take_role(void *arg, const char *text);

/* The options --person and --role: the person on whose behalf a command reads. */
#define OPTIONS_ACTOR(actor)                                            \
    {.name = "person", .number = &(actor).person, .low = 1},            \
    {                                                                   \
        .name = "role", .take = options_take_role, .arg = &(actor).role \
    }

#endif
