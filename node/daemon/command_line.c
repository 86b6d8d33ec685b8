#include "node/daemon/command_line.h"

#include "proto/base/hex.h"

#include <getopt.h>
#include <stdio.h>
#include <string.h>

enum { OPTION_CONFIG = 'c', OPTION_DATA = 'd', OPTION_LISTEN = 'l', OPTION_HELP = 'h' };
enum { OPTION_VERSION = 'V', OPTION_JOIN = 'j', OPTION_NODE = 'n' };

static const struct option options[] = {
    {"config", required_argument, NULL, OPTION_CONFIG},
    {"data", required_argument, NULL, OPTION_DATA},
    {"listen", required_argument, NULL, OPTION_LISTEN},
    {"join", required_argument, NULL, OPTION_JOIN},
    {"node", required_argument, NULL, OPTION_NODE},
    {"help", no_argument, NULL, OPTION_HELP},
    {"version", no_argument, NULL, OPTION_VERSION},
    {0},
};

const char *command_line_help(void)
{
    return "zhurnald, a node of the school journal\n"
           "\n"
           "  zhurnald --config FILE\n"
           "      A node of a cluster, as FILE says (deploy/zhurnald.conf is an example). Its "
           "data\n"
           "      directory was made by zhurnalctl init.\n"
           "  zhurnald --data DIR [--listen ADDRESS:PORT]\n"
           "      One node by itself on loopback. In an empty DIR it founds a cluster of one, "
           "with\n"
           "      certificates in DIR/tls, and says how to call it.\n"
           "\n"
           "  --join HOST:PORT --node ID\n"
           "                          with --config: a new node joins the cluster of this "
           "member,\n"
           "                          when an operator adds it by zhurnalctl member add\n"
           "  --listen ADDRESS:PORT   instead of 127.0.0.1:7400; port 0 takes any; may be "
           "repeated\n"
           "  --help, --version\n"
           "\n"
           "SIGTERM and SIGINT stop it in order, SIGHUP reads the certificates anew.\n";
}

/* The options. They override the configuration file, which is read after them. */
struct said {
    const char *config, *data;
    struct node_config values; /* listen, join and join_as. */
};

static int take_option(
    int option, enum daemon_command *command, struct said *said, char **argv, struct error *err)
{
    switch (option) {
    case OPTION_CONFIG:
        said->config = optarg;
        return STATUS_OK;
    case OPTION_DATA:
        said->data = optarg;
        return STATUS_OK;
    case OPTION_LISTEN:
        return config_add_listen(&said->values, optarg, err);
    case OPTION_JOIN:
        return config_add_join(&said->values, optarg, err);
    case OPTION_NODE:
        return hex_parse_id(optarg, &said->values.join_as)
            ? STATUS_OK
            : error_set(err, STATUS_INVALID,
                  "--node needs an id of 1 to 16 hexadecimal digits, not '%.80s'", optarg);
    case OPTION_HELP:
        *command = COMMAND_HELP;
        return STATUS_OK;
    case OPTION_VERSION:
        *command = COMMAND_VERSION;
        return STATUS_OK;
    case ':':
        return error_set(err, STATUS_INVALID, "%s needs a value: see --help", argv[optind - 1]);
    default:
        return error_set(err, STATUS_INVALID, "unknown option %s: see --help", argv[optind - 1]);
    }
}

static int combine(const struct said *said, struct node_config *config, struct error *err)
{
    if (said->config == NULL && said->data == NULL) {
        return error_set(err, STATUS_INVALID, "give --config FILE or --data DIR: see --help");
    }
    int status = said->config == NULL ? STATUS_OK : node_config_read(config, said->config, err);
    if (status != STATUS_OK) {
        return status;
    }
    if (said->data != NULL) {
        int n = snprintf(config->data, sizeof config->data, "%s", said->data);
        if (n <= 0 || (size_t)n >= sizeof config->data) {
            return error_set(err, STATUS_INVALID, "--data is empty or too long");
        }
    }
    if (said->values.listen_count > 0) {
        config->listen_count = said->values.listen_count;
        for (unsigned i = 0; i < config->listen_count; i++) {
            config->listen[i] = said->values.listen[i];
        }
    }
    if (said->values.join_count > 0) {
        config->join_count = said->values.join_count;
        memcpy(config->join, said->values.join, sizeof config->join);
    }
    config->join_as = said->values.join_as;
    if (config->join_as != 0 && config->join_count == 0) {
        return error_set(err, STATUS_INVALID, "--node goes with --join HOST:PORT: see --help");
    }
    return config_complete(config, err);
}

int command_line_parse(int argc, char **argv, enum daemon_command *command,
    struct node_config *config, struct error *err)
{
    struct said said = {0};
    int status = STATUS_OK;
    int option;
    *command = COMMAND_RUN;
    config_init(config);
    optind = 0;
    opterr = 0;
    /* getopt is safe here: no other thread runs yet. */
    while (status == STATUS_OK &&
        (option = getopt_long(argc, argv, ":", options, NULL)) != -1) { /* NOLINT */
        status = take_option(option, command, &said, argv, err);
    }
    if (status != STATUS_OK || *command != COMMAND_RUN) {
        return status;
    }
    if (optind < argc) {
        return error_set(err, STATUS_INVALID, "unknown argument '%.80s': see --help", argv[optind]);
    }
    return combine(&said, config, err);
}
