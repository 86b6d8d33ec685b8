/* Reads a command line by tables that have a row for each option. Threads: one, because
 * getopt_long(3) has global state. */
#ifndef BASE_CONFIG_OPTION_ROWS_H
#define BASE_CONFIG_OPTION_ROWS_H

#include "base/status.h"

#include <stdbool.h>
#include <stdint.h>

/* One option. Set one of the pointers: it says where the value goes. */
struct option_row {
    const char *name;   /* The name "school" means --school, and "o" means -o. */
    bool *flag;         /* The option takes no value. */
    bool ends;          /* The arguments after this flag are not read, as after --help. */
    bool is_long;       /* The name has one letter, but is written with two dashes. */
    const char **text;  /* The value as it was given. */
    uint64_t *number;   /* Decimal, or hexadecimal with 0x. */
    uint64_t low, high; /* Limits of the number. If high is 0, there is no upper limit. */
    uint64_t *node;     /* A node's id: hexadecimal. */
    uint32_t *day;      /* A date, stored as the number YYYYMMDD. */
    /* Parses any other kind of value. If the value is wrong, prints why and returns false. */
    bool (*take)(void *arg, const char *text);
    void *arg;
};

struct option_rows {
    /* Each table ends with {0}, and may be NULL. A name in `own` hides the same one in `common`. */
    const struct option_row *own, *common;
    bool stops_at_operand; /* If false, options may also come after the operands. */
    const char *command;   /* For the advice "see 'zhurnalctl status --help'". */
};

/* Parses the options. *operands gets the index in argv of the first other argument. Returns
 * STATUS_INVALID if an option is wrong; the message is empty if the row's function has printed one.
 * getopt_long() itself reports an unknown option on standard error, after argv[0]. */
int option_rows_read(
    const struct option_rows *rows, int argc, char **argv, int *operands, struct error *err);

/* Parses the value of the option `name` in the same way as the `number` of a row. */
int option_rows_number(const char *name, const char *text, uint64_t low, uint64_t high,
    uint64_t *out, struct error *err);

#endif
