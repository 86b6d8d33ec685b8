#include "node/daemon/command_line.h"
#include "node/daemon/daemon.h"
#include "proto/base/version.h"

#include <stdio.h>

enum { EXIT_USAGE = 2 };

int main(int argc, char **argv)
{
    static struct node_config config;
    struct error err;
    enum daemon_command command;
    if (command_line_parse(argc, argv, &command, &config, &err) != STATUS_OK) {
        (void)fprintf(stderr, "zhurnald: %s\n", err.text);
        return EXIT_USAGE;
    }
    switch (command) {
    case COMMAND_HELP:
        return fputs(command_line_help(), stdout) < 0;
    case COMMAND_VERSION:
        return printf("zhurnald %s\n", zhurnal_version) < 0;
    case COMMAND_RUN:
        break;
    }
    return daemon_run(&config);
}
