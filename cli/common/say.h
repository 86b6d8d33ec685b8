/* The messages that zhurnalctl prints on standard error. */
#ifndef CLI_COMMON_SAY_H
#define CLI_COMMON_SAY_H

#include "base/grpc_code.h"
#include "base/status.h"

#include <stdbool.h>
#include <stdio.h>

/* Prints "zhurnalctl: …" and a line end, without control characters. */
void say(const char *format, ...) __attribute__((format(printf, 1, 2)));

/* From now on say() also writes each line to `copy`. Pass NULL to stop that. */
void say_also_to(FILE *copy);

/* Returns the beginning of the last message that say() has printed. */
const char *say_last(void);

/* Prints why a call failed, and returns the exit code. For a write, `code` must come from
 * rpc/outcome.h: the code of the last attempt does not show whether the write was refused. */
int say_failure(enum grpc_code code, const char *sentence);
int say_error(const struct error *err);
/* Warns if other users may read this private key. The key is not refused, because the keys of a
 * district are often on a memory stick, whose file system has no permissions. */
void say_if_key_is_open(const char *path);

/* True after a write to standard output failed because its reader has closed the pipe, as head(1)
 * does. That is no error. */
bool reader_has_left(void);

#endif
