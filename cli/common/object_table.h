/* Any JSON object as tables: its fields, and below them a table for each list of objects. */
#ifndef CLI_COMMON_OBJECT_TABLE_H
#define CLI_COMMON_OBJECT_TABLE_H

#include "base/status.h"

#include <stdio.h>

struct json_t; /* jansson's. */

/* A list that is wider than width gets a table for each of its objects, with a line for each value:
 * lesson.marks.1.mark.number. STATUS_OK, STATUS_NO_MEMORY or STATUS_IO. */
int object_table_write(const struct json_t *object, size_t width, FILE *out);

#endif
