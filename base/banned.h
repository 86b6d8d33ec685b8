#ifndef BASE_BANNED_H
#define BASE_BANNED_H

/* Functions that no file may use. The Makefile includes this header before every file.
 *
 * These functions can write beyond their buffer or keep hidden state. Use memcpy() with a checked
 * length, or snprintf(). The system's headers come first, because a poisoned name cannot be
 * declared afterwards. Every file must still include what it uses: `make lint` compiles without
 * this header. */
#include <alloca.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* Assertions protect acknowledged writes, so every build keeps them. */
#ifdef NDEBUG
#error "zhurnal is never built without its assertions: take NDEBUG out of CFLAGS"
#endif

/* Some of these names are macros, depending on the compiler and its options. */
#undef alloca
#undef sprintf
#undef strcat
#undef strcpy
#undef strncat
#undef strncpy
#undef strtok
#undef vsprintf
#pragma GCC poison alloca gets sprintf strcat strcpy strncat strncpy strtok vsprintf

#endif
