#include "cli/common/options.h"

#include "proto/base/bytes.h"
#include "proto/base/endpoint.h"
#include "proto/base/hex.h"

#include <ctype.h>
#include <errno.h>
#include <getopt.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { DECIMAL = 10, HEXADECIMAL = 16, PORT_DIGITS_MAX = 5, TIMEOUT_MAX_S = 86400 };
enum { ROWS_MAX = 48, FIRST_LONG = 1000 };
enum { FIRST_DAY = 19000101, LAST_DAY = 99991231 };

/* ---- where to call ---- */

static bool add_endpoint(struct context *context, const char *text, size_t size)
{
    if (context->endpoint_count == ENDPOINTS_MAX) {
        say("there are at most %d endpoints: leave out '%.*s'", ENDPOINTS_MAX, (int)size, text);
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
    char *end;
    errno = 0;
    int base = strncasecmp(text, "0x", 2) == 0 ? HEXADECIMAL : DECIMAL;
    unsigned long long value = strtoull(text, &end, base);
    *out = value;
    high = high != 0 ? high : UINT64_MAX;
    if (text[0] >= '0' && text[0] <= '9' && *end == '\0' && errno == 0 && value >= low &&
        value <= high) {
        return true;
    }
    say("--%s is a number from %" PRIu64 " to %" PRIu64 ", not '%s'", name, low, high, text);
    return false;
}

static bool take_day(const char *name, const char *text, uint32_t *day)
{
    uint64_t number;
    bool is = options_number(name, text, FIRST_DAY, LAST_DAY, &number);
    *day = is ? (uint32_t)number : 0;
    return is;
}

static bool take_node(const char *text, uint64_t *node)
{
    if (!hex_parse_id(text, node)) {
        say("a node's id is 1 to 16 hexadecimal digits, not '%s'", text);
        return false;
    }
    return true;
}

static bool take(const struct option_row *row, const char *text)
{
    if (row->flag != NULL) {
        *row->flag = true;
    } else if (row->text != NULL) {
        *row->text = text;
    } else if (row->number != NULL) {
        return options_number(row->name, text, row->low, row->high, row->number);
    } else if (row->node != NULL) {
        return take_node(text, row->node);
    } else if (row->day != NULL) {
        return take_day(row->name, text, row->day);
    } else {
        return row->take(row->arg, text);
    }
    return true;
}

/* ---- the command line ---- */

/* The rows of a command, in the form of getopt_long(3). */
struct parser {
    const struct option_row *rows[ROWS_MAX];
    struct option longs[ROWS_MAX + 1];
    char shorts[2 * ROWS_MAX + 2];
    int count, long_count;
};

static void add_rows(struct parser *parser, const struct option_row *rows)
{
    for (; rows != NULL && rows->name != NULL && parser->count < ROWS_MAX; rows++) {
        size_t used = strlen(parser->shorts);
        if (rows->name[1] == '\0') {
            snprintf(parser->shorts + used, sizeof parser->shorts - used, "%c%s", rows->name[0],
                rows->flag == NULL ? ":" : "");
        } else {
            parser->longs[parser->long_count++] = (struct option){.name = rows->name,
                .has_arg = rows->flag == NULL ? required_argument : no_argument,
                .val = FIRST_LONG + parser->count};
        }
        parser->rows[parser->count++] = rows;
    }
}

/* NULL: the command has no such option. Its own rows stand before those of all commands. */
static const struct option_row *row_of(const struct parser *parser, int option)
{
    if (option >= FIRST_LONG) {
        return parser->rows[option - FIRST_LONG];
    }
    for (int i = 0; i < parser->count; i++) {
        if (parser->rows[i]->name[0] == option && parser->rows[i]->name[1] == '\0') {
            return parser->rows[i];
        }
    }
    return NULL;
}

static enum options_result read_all(
    struct context *context, const struct command *command, const char *mode, int argc, char **argv)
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
        {"help", .flag = &help},
        {"h", .flag = &help},
        {0},
    };
    struct parser parser = {0};
    int option;
    snprintf(parser.shorts, sizeof parser.shorts, "%s", mode);
    add_rows(&parser, command->options);
    add_rows(&parser, common);
    optind = 0; /* getopt_long() begins anew. */
    /* One thread. NOLINTNEXTLINE(concurrency-mt-unsafe) */
    while ((option = getopt_long(argc, argv, parser.shorts, parser.longs, NULL)) != -1) {
        const struct option_row *row = row_of(&parser, option);
        if (row == NULL) { /* getopt_long() has named it. */
            say("see 'zhurnalctl%s%s --help'", command->name[0] != '\0' ? " " : "", command->name);
            return OPTIONS_WRONG;
        }
        if (!take(row, optarg)) {
            return OPTIONS_WRONG;
        }
        if (help) {
            return OPTIONS_HELP;
        }
    }
    return OPTIONS_READ;
}

enum options_result options_read_first(
    struct context *context, const struct command *command, int argc, char **argv, int *operands)
{
    enum options_result result = read_all(context, command, "+", argc, argv);
    *operands = optind;
    return result;
}

enum options_result options_read(
    struct context *context, const struct command *command, int argc, char **argv, int *operands)
{
    enum options_result result = read_all(context, command, "", argc, argv);
    *operands = optind;
    if (result == OPTIONS_READ && argc - optind > command->operands_max) {
        say("'%s' is not expected here: see 'zhurnalctl %s --help'",
            argv[optind + command->operands_max], command->name);
        return OPTIONS_WRONG;
    }
    return result;
}
