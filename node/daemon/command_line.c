#include "node/daemon/command_line.h"

#include "base/config/option_rows.h"

#include <stdio.h>
#include <string.h>

const char *command_line_help(void)
{
    return "zhurnald, a node of the school journal\n"
           "\n"
           "  zhurnald --config FILE\n"
           "      Runs a node (a server) of a cluster with the configuration in FILE.\n"
           "      \"zhurnalctl init\" creates its data directory. \"man zhurnald\" describes the\n"
           "      configuration.\n"
           "  zhurnald --data DIR [--listen ADDRESS:PORT]\n"
           "      Runs a single node that accepts only local connections. If DIR is empty,\n"
           "      it creates a one-node cluster with certificates in DIR/tls, and prints how\n"
           "      to connect to it.\n"
           "  zhurnald --check --config FILE\n"
           "      Reports every error in FILE and in the files that it refers to. It changes\n"
           "      nothing.\n"
           "\n"
           "  --join HOST:PORT --node ID\n"
           "                         With --config, starts a new node. It joins the cluster\n"
           "                         of the member at HOST:PORT when an operator runs\n"
           "                         \"zhurnalctl member add\".\n"
           "  --listen ADDRESS:PORT  The address to listen on (default: 127.0.0.1:7400).\n"
           "                         Port 0 selects any free port. May be repeated.\n"
           "  --help, --version\n"
           "\n"
           "SIGTERM and SIGINT shut the node down cleanly. SIGHUP reloads the certificates,\n"
           "and the configuration keys \"refuse\" and \"recipient\".\n";
}

/* The command-line options. They override the configuration file, which is read after them. */
struct said {
    const char *data;
    bool check, help, version;
    struct node_config values; /* Only listen, join and join_as are used. */
    struct error why;          /* Why listen or join was refused. */
};

static bool take_listen(void *arg, const char *text)
{
    struct said *said = arg;
    return node_config_add(&said->values, "listen", text, &said->why) == STATUS_OK;
}

static bool take_join(void *arg, const char *text)
{
    struct said *said = arg;
    return node_config_add(&said->values, "join", text, &said->why) == STATUS_OK;
}

static int read_options(
    int argc, char **argv, struct said *said, const char **path, struct error *err)
{
    const struct option_row options[] = {
        {"config", .text = path},
        /* Older releases, without --check, accepted --c as short for --config. */
        {"c", .text = path, .is_long = true},
        {"data", .text = &said->data},
        {"listen", .take = take_listen, .arg = said},
        {"join", .take = take_join, .arg = said},
        {"node", .node = &said->values.join_as},
        {"check", .flag = &said->check},
        {"help", .flag = &said->help, .ends = true},
        {"h", .flag = &said->help, .ends = true},
        {"version", .flag = &said->version, .ends = true},
        {0},
    };
    const struct option_rows rows = {.own = options, .command = "zhurnald"};
    int operands;
    int status = option_rows_read(&rows, argc, argv, &operands, err);
    if (said->why.status != STATUS_OK) {
        return error_set(err, STATUS_INVALID, "--%s", said->why.text);
    }
    if (status != STATUS_OK || said->help || said->version) {
        return status;
    }
    if (operands < argc) {
        return error_set(
            err, STATUS_INVALID, "'%.80s' is not expected here: see --help", argv[operands]);
    }
    if (*path == NULL && said->check) {
        return error_set(err, STATUS_INVALID, "--check needs --config FILE");
    }
    if (*path == NULL && said->data == NULL) {
        return error_set(err, STATUS_INVALID, "give --config FILE or --data DIR: see --help");
    }
    bool data_fits =
        said->data == NULL || (said->data[0] != '\0' && strlen(said->data) < DIRECTORY_PATH_SIZE);
    return data_fits ? STATUS_OK : error_set(err, STATUS_INVALID, "--data is empty or too long");
}

static void override(const struct said *said, struct node_config *config)
{
    if (said->data != NULL) {
        (void)snprintf(config->data, sizeof config->data, "%s", said->data);
    }
    if (said->values.listen_count > 0) {
        config->listen_count = said->values.listen_count;
        memcpy(config->listen, said->values.listen, sizeof config->listen);
    }
    if (said->values.join_count > 0) {
        config->join_count = said->values.join_count;
        memcpy(config->join, said->values.join, sizeof config->join);
    }
    config->join_as = said->values.join_as;
}

static enum daemon_command refuse(const struct config_file *file, const char *sentence)
{
    (void)fprintf(file->messages, "%s: %s\n", file->program, sentence);
    return COMMAND_WRONG;
}

enum daemon_command command_line_parse(
    int argc, char **argv, struct node_config *config, struct config_file *file)
{
    struct said said = {0};
    struct error err;
    config_init(config);
    if (read_options(argc, argv, &said, &file->path, &err) != STATUS_OK) {
        return refuse(file, err.text);
    }
    if (said.help || said.version) {
        return said.help ? COMMAND_HELP : COMMAND_VERSION;
    }
    if (file->path != NULL) {
        node_config_read(config, file);
        if (!file->is_read) {
            return COMMAND_WRONG;
        }
    }
    override(&said, config);
    if (config->join_as != 0 && config->join_count == 0) {
        return refuse(file, "--node needs --join HOST:PORT: see --help");
    }
    if (config_complete(config, &err) != STATUS_OK) {
        if (file->path == NULL) {
            return refuse(file, err.text);
        }
        config_fault(file, config_line(file, "node", "data"), "%s", err.text);
    }
    if (said.check) {
        return COMMAND_CHECK;
    }
    return file->faults == 0 ? COMMAND_RUN : COMMAND_WRONG;
}
