#include "base/version.h"
#include "node/daemon/command_line.h"
#include "node/daemon/daemon.h"

#include <stdio.h>

enum { EXIT_USAGE = 2 };

int main(int argc, char **argv)
{
    static char program[] = "zhurnald";
    static struct node_config config;
    struct config_file file = {.program = program, .messages = stderr};
    argv[0] = program; /* getopt_long() begins its messages with argv[0]. */
    switch (command_line_parse(argc, argv, &config, &file)) {
    case COMMAND_HELP:
        return fputs(command_line_help(), stdout) < 0;
    case COMMAND_VERSION:
        return printf("zhurnald %s\n", zhurnal_version) < 0;
    case COMMAND_CHECK:
        daemon_check(&config, &file);
        return config_check_end(&file) ? DAEMON_OK : EXIT_USAGE;
    case COMMAND_RUN:
        return daemon_run(&config);
    case COMMAND_WRONG:
    default:
        return EXIT_USAGE;
    }
}
