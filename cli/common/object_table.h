/* Any JSON object as tables: its fields, and below them a table for each list of objects. */
#ifndef CLI_COMMON_OBJECT_TABLE_H
#define CLI_COMMON_OBJECT_TABLE_H

#include "base/status.h"

#include <stdio.h>

struct json_t; /* This is the type of the library jansson. */

/* Writes the object. If a list is wider than `width`, each of its objects gets a table with one
 * value per line, such as lesson.marks.1.mark.number. Fails with STATUS_NO_MEMORY or STATUS_IO. */
int object_table_write(const struct json_t *object, size_t width, FILE *out);

#endif
