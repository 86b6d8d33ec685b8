/* The name in the client certificates of a district's directory. Pure. */
#ifndef RPC_CERTS_DISTRICT_NAME_H
#define RPC_CERTS_DISTRICT_NAME_H

#include <stdbool.h>
#include <string.h>

#define DISTRICT_NAME "district"

/* Whether name is "district" or "district-N". A number is added when a name has been revoked. */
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
