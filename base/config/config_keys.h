/* The keys that a configuration file sets, as a text that is sent to the cluster. It has a line for
 * each key, and no secret:
 *
 *     [node] links = slow
 *     [notices] smtp
 *
 * Readers take any text, because it comes from other machines. Threads: any. */
#ifndef BASE_CONFIG_CONFIG_KEYS_H
#define BASE_CONFIG_CONFIG_KEYS_H

#include <stdbool.h>
#include <stddef.h>

enum { CONFIG_KEYS_SIZE = 4096 };

/* Adds the line of a key, if there is space. The value is left out if it is NULL or not printable
 * ASCII, or if it could use the space that later keys need. */
void config_keys_add(
    char text[CONFIG_KEYS_SIZE], const char *section, const char *name, const char *value);

bool config_keys_have(const char *text, const char *section, const char *name);

/* Copies the value of the key. Returns false if the key has no value, or out is too small. */
bool config_keys_value(
    const char *text, const char *section, const char *name, char *out, size_t size);

#endif
