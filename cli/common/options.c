#include "cli/common/options.h"

#include "base/endpoint.h"
#include "base/file.h"
#include "cli/common/text_buffer.h"

#include <assert.h>
#include <ctype.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

enum { TIMEOUT_MAX_S = 86400, JOINED_ROWS_MAX = 32 };

/* ---- where to call ---- */

static bool add_endpoint(struct context *context, const char *text, size_t size)
{
    if (context->endpoint_count == ENDPOINTS_MAX) {
        say("you can give at most %d endpoints: leave out '%.*s'", ENDPOINTS_MAX, (int)size, text);
        return false;
    }
    char host[ENDPOINT_SIZE];
    int port;
    char *endpoint = context->endpoints[context->endpoint_count];
    size_t kept = size < ENDPOINT_SIZE ? size : ENDPOINT_SIZE - 1;
    memcpy(endpoint, text, kept);
    endpoint[kept] = '\0';
    if (kept < size || !endpoint_split(endpoint, host, sizeof host, &port) || port == 0) {
        say("an endpoint is HOST:PORT, as in 127.0.0.1:7400 or [::1]:7400, not '%.*s'", (int)size,
            text);
        return false;
    }
    context->endpoint_count++;
    return true;
}

static bool add_endpoints(struct context *context, const char *list)
{
    while (*list != '\0') {
        size_t size = strcspn(list, ",");
        if (!add_endpoint(context, list, size)) {
            return false;
        }
        list += size + (list[size] == ',');
    }
    return true;
}

bool options_from_environment(struct context *context)
{
    /* Nothing sets the environment here. NOLINTBEGIN(concurrency-mt-unsafe) */
    const char *endpoints = getenv("ZHURNAL_ENDPOINTS");
    context->tls = getenv("ZHURNAL_TLS");
    context->as = getenv("ZHURNAL_AS");
    /* NOLINTEND(concurrency-mt-unsafe) */
    return endpoints == NULL || add_endpoints(context, endpoints);
}

bool options_from_directory(struct context *context)
{
    static const char SPACES[] = " \t\r\n";
    char line[CLI_PATH_SIZE];
    bool good = true;
    if (context->endpoint_count > 0 || context->tls == NULL) {
        return true;
    }
    (void)snprintf(line, sizeof line, "%s/" ENDPOINTS_FILE, context->tls);
    FILE *file = fopen(line, "re");
    if (file == NULL) {
        return true;
    }
    while (good && fgets(line, sizeof line, file) != NULL) {
        char *text = line + strspn(line, SPACES);
        text[strcspn(text, SPACES)] = '\0';
        good = text[0] == '#' || add_endpoints(context, text);
    }
    (void)fclose(file);
    if (!good) {
        say("fix that line of %s/" ENDPOINTS_FILE ", or give --endpoint", context->tls);
    }
    return good;
}

static bool has_certificate(const char *dir, const char *name)
{
    char path[CLI_PATH_SIZE];
    (void)snprintf(path, sizeof path, "%s/%s.pem", dir, name);
    return access(path, F_OK) == 0;
}

/* Uses `dir` as --tls. An explicit --tls or --cert wins over it, and it wins over ZHURNAL_TLS. */
static void take_home(struct context *context, const char *dir)
{
    /* Nothing sets the environment here. NOLINTBEGIN(concurrency-mt-unsafe) */
    const bool is_tls_given = context->tls != NULL && context->tls != getenv("ZHURNAL_TLS");
    const bool is_as_inherited = context->as != NULL && context->as == getenv("ZHURNAL_AS");
    /* NOLINTEND(concurrency-mt-unsafe) */
    if (is_tls_given || context->cert != NULL || dir[0] == '\0' ||
        (context->tls != NULL && !has_certificate(dir, "ca"))) {
        return;
    }
    context->tls = dir;
    if (is_as_inherited && !has_certificate(dir, context->as)) {
        context->as = NULL;
    }
}

int options_save_endpoints(const char *dir, const struct context *endpoints)
{
    char path[CLI_PATH_SIZE];
    struct buffer text = {0};
    struct error err;
    for (unsigned i = 0; i < endpoints->endpoint_count; i++) {
        text_buffer_add(&text, "%s\n", endpoints->endpoints[i]);
    }
    (void)snprintf(path, sizeof path, "%s/" ENDPOINTS_FILE, dir);
    int status = file_replace_if_changed(path, buffer_bytes(&text), FILE_PUBLIC, &err);
    buffer_deinit(&text);
    return status == STATUS_OK ? EXIT_OK : say_error(&err);
}

/* The first --endpoint replaces those of the environment. */
static bool take_endpoints(void *arg, const char *text)
{
    struct context *context = arg;
    context->endpoint_count = context->own_endpoints ? context->endpoint_count : 0;
    context->own_endpoints = true;
    return add_endpoints(context, text);
}

/* ---- values ---- */

static bool take_output(void *arg, const char *text)
{
    struct context *context = arg;
    context->json = strcmp(text, "json") == 0;
    if (context->json || strcmp(text, "table") == 0) {
        return true;
    }
    say("-o is table or json, not '%s'", text);
    return false;
}

bool options_take_role(void *arg, const char *text)
{
    char name[64] = "ROLE_";
    size_t size = strlen(name);
    const char *at = text;
    for (; *at != '\0' && size + 1 < sizeof name; at++) {
        name[size++] = (char)toupper((unsigned char)*at);
    }
    const ProtobufCEnumValue *value =
        protobuf_c_enum_descriptor_get_value_by_name(&zhurnal__v1__role__descriptor, name);
    if (*at == '\0' && value != NULL && value->value != 0) {
        *(Zhurnal__V1__Role *)arg = (Zhurnal__V1__Role)value->value;
        return true;
    }
    say("--role is head, deputy, subject_teacher, class_teacher, substitute, secretary, tech, "
        "pupil, guardian, auditor or system, not '%s'",
        text);
    return false;
}

bool options_number(const char *name, const char *text, uint64_t low, uint64_t high, uint64_t *out)
{
    struct error err;
    if (option_rows_number(name, text, low, high, out, &err) != STATUS_OK) {
        say("%s", err.text);
        return false;
    }
    return true;
}

/* ---- the command line ---- */

static const struct option_row *rows_of(
    const struct command *command, struct option_row joined[JOINED_ROWS_MAX])
{
    const struct option_row *const tables[] = {command->options, command->shared};
    size_t count = 0;
    if (command->shared == NULL) {
        return command->options;
    }
    for (size_t i = 0; i < sizeof tables / sizeof(const struct option_row *); i++) {
        for (const struct option_row *row = tables[i]; row->name != NULL; row++) {
            assert(count + 1 < JOINED_ROWS_MAX);
            joined[count++] = *row;
        }
    }
    joined[count] = (struct option_row){0};
    return joined;
}

static enum options_result read_all(struct context *context, const struct command *command,
    bool stops_at_operand, int argc, char **argv, int *operands)
{
    bool help = false;
    const struct option_row common[] = {
        {"endpoint", .take = take_endpoints, .arg = context},
        {"tls", .text = &context->tls},
        {"as", .text = &context->as},
        {"ca", .text = &context->ca},
        {"cert", .text = &context->cert},
        {"key", .text = &context->key},
        {"output", .take = take_output, .arg = context},
        {"o", .take = take_output, .arg = context},
        {"timeout", .number = &context->timeout_s, .low = 1, .high = TIMEOUT_MAX_S},
        {"help", .flag = &help, .ends = true},
        {"h", .flag = &help, .ends = true},
        {0},
    };
    char name[64];
    struct error err;
    snprintf(
        name, sizeof name, "zhurnalctl%s%s", command->name[0] != '\0' ? " " : "", command->name);
    struct option_row joined[JOINED_ROWS_MAX];
    const struct option_rows rows = {.own = rows_of(command, joined),
        .common = common,
        .stops_at_operand = stops_at_operand,
        .command = name};
    if (option_rows_read(&rows, argc, argv, operands, &err) == STATUS_OK) {
        return help ? OPTIONS_HELP : OPTIONS_READ;
    }
    if (err.text[0] != '\0') {
        say("%s", err.text);
    }
    return OPTIONS_WRONG;
}

enum options_result options_read_first(
    struct context *context, const struct command *command, int argc, char **argv, int *operands)
{
    return read_all(context, command, true, argc, argv, operands);
}

enum options_result options_read(
    struct context *context, const struct command *command, int argc, char **argv, int *operands)
{
    enum options_result result = read_all(context, command, false, argc, argv, operands);
    if (result == OPTIONS_READ && argc - *operands > command->operands_max) {
        say("'%s' is not expected here: see 'zhurnalctl %s --help'",
            argv[*operands + command->operands_max], command->name);
        return OPTIONS_WRONG;
    }
    context->usual = command->usual_caller;
    if (result == OPTIONS_READ && command->has_home && *operands < argc) {
        take_home(context, argv[*operands]);
    }
    return result == OPTIONS_READ && !options_from_directory(context) ? OPTIONS_WRONG : result;
}
