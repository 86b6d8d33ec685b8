#include "base/config/option_rows.h"

#include "base/hex.h"

#include <assert.h>
#include <errno.h>
#include <getopt.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { DECIMAL = 10, HEXADECIMAL = 16, ROWS_MAX = 48, FIRST_LONG = 1000 };
enum { FIRST_DAY = 19000101, LAST_DAY = 99991231 };

/* ---- values ---- */

int option_rows_number(const char *name, const char *text, uint64_t low, uint64_t high,
    uint64_t *out, struct error *err)
{
    char *end;
    errno = 0;
    int base = strncasecmp(text, "0x", 2) == 0 ? HEXADECIMAL : DECIMAL;
    unsigned long long value = strtoull(text, &end, base);
    *out = value;
    high = high != 0 ? high : UINT64_MAX;
    if (text[0] >= '0' && text[0] <= '9' && *end == '\0' && errno == 0 && value >= low &&
        value <= high) {
        return STATUS_OK;
    }
    return error_set(err, STATUS_INVALID,
        "--%s is a number from %" PRIu64 " to %" PRIu64 ", not '%s'", name, low, high, text);
}

static int take(const struct option_row *row, const char *text, struct error *err)
{
    if (row->flag != NULL) {
        *row->flag = true;
    } else if (row->text != NULL) {
        *row->text = text;
    } else if (row->number != NULL) {
        return option_rows_number(row->name, text, row->low, row->high, row->number, err);
    } else if (row->node != NULL) {
        if (!hex_parse_id(text, row->node)) {
            return error_set(
                err, STATUS_INVALID, "a node's id is 1 to 16 hexadecimal digits, not '%s'", text);
        }
    } else if (row->day != NULL) {
        uint64_t number;
        if (option_rows_number(row->name, text, FIRST_DAY, LAST_DAY, &number, err) != STATUS_OK) {
            return error_set(err, STATUS_INVALID, "--%s is a day, written as 20261123, not '%s'",
                row->name, text);
        }
        *row->day = (uint32_t)number;
    } else if (!row->take(row->arg, text)) {
        return error_set(err, STATUS_INVALID, "%s", "");
    }
    return STATUS_OK;
}

/* ---- the command line ---- */

struct parser {
    const struct option_row *rows[ROWS_MAX];
    struct option longs[ROWS_MAX + 1];
    char shorts[2 * ROWS_MAX + 2];
    int count, long_count;
};

static void add_rows(struct parser *parser, const struct option_row *rows)
{
    for (; rows != NULL && rows->name != NULL; rows++) {
        assert(parser->count < ROWS_MAX);
        size_t used = strlen(parser->shorts);
        if (rows->name[1] == '\0' && !rows->is_long) {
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

int option_rows_read(
    const struct option_rows *rows, int argc, char **argv, int *operands, struct error *err)
{
    struct parser parser = {.shorts = {rows->stops_at_operand ? '+' : '\0'}};
    int status = STATUS_OK;
    bool ends = false;
    int option;
    add_rows(&parser, rows->own);
    add_rows(&parser, rows->common);
    optind = 0; /* This resets getopt_long(). */
    while (status == STATUS_OK && !ends &&
        /* One thread. NOLINTNEXTLINE(concurrency-mt-unsafe) */
        (option = getopt_long(argc, argv, parser.shorts, parser.longs, NULL)) != -1) {
        const struct option_row *row = row_of(&parser, option);
        status = row != NULL ? take(row, optarg, err)
                             : error_set(err, STATUS_INVALID, "see '%s --help'", rows->command);
        ends = row != NULL && row->ends;
    }
    *operands = optind;
    return status;
}
