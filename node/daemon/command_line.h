/* zhurnald's command line. Threads: one. */
#ifndef NODE_DAEMON_COMMAND_LINE_H
#define NODE_DAEMON_COMMAND_LINE_H

#include "node/common/config.h"

enum daemon_command { COMMAND_WRONG, COMMAND_RUN, COMMAND_CHECK, COMMAND_HELP, COMMAND_VERSION };

/* Reads the options and the configuration file, and writes what is wrong to file->messages. The
 * caller sets that field and file->program. For COMMAND_RUN, config is complete. For COMMAND_CHECK,
 * the file may have faults. */
enum daemon_command command_line_parse(
    int argc, char **argv, struct node_config *config, struct config_file *file);

/* The text of --help. Static. */
const char *command_line_help(void);

#endif
