/* Writes the output of -o json, and makes the values that json_pack() cannot make. Pass those to
 * json_pack() with the format "o". They are NULL only if there is no memory. */
#ifndef CLI_COMMON_JSON_OUT_H
#define CLI_COMMON_JSON_OUT_H

#include <jansson.h>

#include <stdint.h>
#include <stdio.h>

/* Writes one line without control characters, and frees the object. STATUS_OK, STATUS_IO, or
 * STATUS_NO_MEMORY, also if the object is NULL. */
int json_out_write(json_t *object, FILE *out);
/* Like json_out_write() to standard output, whose errors main() reports. Prints any other failure,
 * and returns an exit code. */
int json_out_print(json_t *object);

/* Makes a JSON string of a path, an argument, or a message that may have been cut. JSON holds only
 * UTF-8, so each other byte becomes '?'. NULL gives null. */
json_t *json_out_text(const char *text);
/* Returns the number as a decimal string: jansson's numbers have 63 bits, and many readers' 53. */
json_t *json_out_decimal(uint64_t number);
/* Returns a node's id as a hexadecimal string, the form in which the commands take it. */
json_t *json_out_node(uint64_t node);

#endif
