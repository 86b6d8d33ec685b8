/* The seed or the number of rounds that a campaign gives to a test. */
#ifndef TESTS_LIB_ENVIRONMENT_H
#define TESTS_LIB_ENVIRONMENT_H

#include <stdint.h>
#include <stdlib.h>

static inline uint64_t from_environment(const char *name, uint64_t otherwise)
{
    const char *text = getenv(name); // NOLINT(concurrency-mt-unsafe): no test sets these
    return text != NULL ? strtoull(text, NULL, 10) : otherwise;
}

#endif
