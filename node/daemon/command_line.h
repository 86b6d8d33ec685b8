/* zhurnald's command line. Threads: one. */
#ifndef NODE_DAEMON_COMMAND_LINE_H
#define NODE_DAEMON_COMMAND_LINE_H

#include "node/common/config.h"

enum daemon_command { COMMAND_RUN, COMMAND_HELP, COMMAND_VERSION };

/* If *command is COMMAND_RUN, config is complete. Returns STATUS_INVALID with a sentence, or the
 * status of node_config_read(). */
int command_line_parse(int argc, char **argv, enum daemon_command *command,
    struct node_config *config, struct error *err);

/* The text of --help. Static. */
const char *command_line_help(void);

#endif
