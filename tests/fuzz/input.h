/* Takes a target's input apart. Each piece is copied into memory of its exact size, so that
 * AddressSanitizer sees a read beyond its end. */
#ifndef TESTS_FUZZ_INPUT_H
#define TESTS_FUZZ_INPUT_H

#include "base/bytes.h"

#include <stdlib.h>

/* What libFuzzer calls. The result is always 0. */
int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

struct input {
    const uint8_t *at, *end;
};

static inline struct input input_of(const uint8_t *data, size_t size)
{
    return (struct input){.at = data, .end = data + size};
}

static inline bool input_is_over(const struct input *input)
{
    return input->at == input->end;
}

/* 0 at the end. */
static inline uint8_t input_byte(struct input *input)
{
    return input_is_over(input) ? 0 : *input->at++;
}

/* A length of two bytes, little-endian, then so many bytes or as many as there are. To be freed. */
static inline uint8_t *input_piece(struct input *input, size_t *size)
{
    size_t wanted = input_byte(input);
    wanted |= (size_t)input_byte(input) << 8;
    size_t left = (size_t)(input->end - input->at);
    *size = wanted < left ? wanted : left;
    uint8_t *copy = malloc(*size + (*size == 0));
    if (copy == NULL) {
        abort();
    }
    if (*size > 0) {
        memcpy(copy, input->at, *size);
        input->at += *size;
    }
    return copy;
}

/* What must hold for any input. */
static inline void expect(bool truth)
{
    if (!truth) {
        abort();
    }
}

#endif
