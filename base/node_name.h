/* A node's id as people read it. Pure. */
#ifndef BASE_NODE_NAME_H
#define BASE_NODE_NAME_H

#include <inttypes.h>
#include <stdint.h>
#include <stdio.h>
#include <string.h>

enum { NODE_NAME_SIZE = 20, NODE_NAME_DIGITS = 8 };

/* Writes the id in hexadecimal: only eight digits of a long id, and "-" for 0. Returns out. */
static inline const char *node_name(uint64_t node, char out[NODE_NAME_SIZE])
{
    snprintf(out, NODE_NAME_SIZE, "%" PRIx64, node);
    if (node == 0) {
        snprintf(out, NODE_NAME_SIZE, "-");
    } else if (strlen(out) > NODE_NAME_DIGITS) {
        snprintf(out + NODE_NAME_DIGITS, NODE_NAME_SIZE - NODE_NAME_DIGITS, "…");
    }
    return out;
}

#endif
