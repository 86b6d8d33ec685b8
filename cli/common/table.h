/* A table of UTF-8 text with aligned columns. */
#ifndef CLI_COMMON_TABLE_H
#define CLI_COMMON_TABLE_H

#include "base/status.h"

#include <stddef.h>
#include <stdio.h>

enum { TABLE_COLUMNS_MAX = 40, TABLE_GAP = 2 };

struct cli_table {
    char **rows; /* Each row has cells with tabs between them. The first row is the header. */
    size_t count, capacity;
    int status; /* The first error. */
};

/* `head` has the column names, separated by tabs. A > before a name aligns its column right. */
void table_init(struct cli_table *table, const char *head);
void table_add(struct cli_table *table, const char *format, ...)
    __attribute__((format(printf, 2, 3)));
size_t table_width(const struct cli_table *table);
/* Prints the table. Returns STATUS_OK, STATUS_NO_MEMORY or STATUS_IO. */
int table_write(const struct cli_table *table, FILE *out);
void table_deinit(struct cli_table *table);

#endif
