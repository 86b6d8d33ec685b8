/* Random bytes from the kernel (getrandom(2)), and ids made from them. The program aborts if the
 * kernel returns none, because ids would not be unique. */
#ifndef BASE_UUID_H
#define BASE_UUID_H

#include <stddef.h>
#include <stdint.h>

enum { UUID_SIZE = 16 };

void random_bytes(void *out, size_t size);

/* Returns a random number that is never 0. */
uint64_t random_id(void);

/* Makes a UUIDv7 (RFC 9562 §5.7) for this time. Ids of the same millisecond are not ordered. */
void uuid7(int64_t unix_ms, uint8_t out[UUID_SIZE]);

#endif
