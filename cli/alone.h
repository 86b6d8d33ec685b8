/* Lets one node go on alone, in a new epoch: after a restore, or when most of the others are lost.
 *
 * Threads: one. */
#ifndef CLI_ALONE_H
#define CLI_ALONE_H

#include "storage/log.h"

enum { ALONE_WHO_SIZE = 64 };

struct alone {
    uint64_t node;
    uint64_t epoch; /* Of alone_epoch(). */
    /* Up to here the log is what the epoch before had committed. Readers of a feed keep what they
     * have up to it, so it may be too small, but never too large. */
    uint64_t certain_index;
    uint64_t term;       /* Greater than all before. */
    const char *address; /* host:port. NULL: the one that the log has. */
    const char *who;     /* NULL: the user who runs this. */
    const char *why;
};

/* A new epoch: greater than the one before, and greater than those that began earlier. */
uint64_t alone_epoch(uint64_t before, int64_t now_ms);

/* What a membership record says of its epoch. */
uint64_t alone_epoch_in(const struct record *membership);
uint64_t alone_certain_in(const struct record *membership);

/* Tells the operator what readers of feeds will be told. */
void alone_explain(const struct alone *alone);

/* Appends the membership that names this node alone, and makes the whole log committed. */
int alone_append(const struct log *log, const struct alone *alone, struct error *err);

#endif
