/* The name in the client certificates of a district's directory. Pure. */
#ifndef RPC_CERTS_DISTRICT_NAME_H
#define RPC_CERTS_DISTRICT_NAME_H

#include <stdbool.h>
#include <string.h>

#define DISTRICT_NAME "district"

/* A revoked name can never be used again, so the next name is district-2. */
static inline bool district_is_own_name(const char *name)
{
    const size_t size = strlen(DISTRICT_NAME);
    if (strncmp(name, DISTRICT_NAME, size) != 0) {
        return false;
    }
    return name[size] == '\0' ||
        (name[size] == '-' && name[size + 1 + strspn(name + size + 1, "0123456789")] == '\0');
}

#endif
