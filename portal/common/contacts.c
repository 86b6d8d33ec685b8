#include "portal/common/contacts.h"

#include "base/endpoint.h"

#include <uv.h>

#include <stdatomic.h>
#include <stdlib.h>
#include <string.h>

enum { AUTHORITY, CERTIFICATE, KEY, REVOKED, PARTS };

struct contacts {
    uv_mutex_t mutex;
    atomic_uint_fast64_t version;
    uint64_t tls_version;
    struct node_addresses addresses;
    struct buffer parts[PARTS];
};

bool node_addresses_have(const struct node_addresses *addresses, const char *address)
{
    for (unsigned i = 0; i < addresses->count; i++) {
        if (strcmp(addresses->at[i], address) == 0) {
            return true;
        }
    }
    return false;
}

void node_addresses_add(struct node_addresses *addresses, const char *address)
{
    char host[CONFIG_NAME_SIZE];
    int port;
    if (addresses->count < CONTACTS_NODES_MAX && strlen(address) < CONFIG_NAME_SIZE &&
        endpoint_split(address, host, sizeof host, &port) && port != 0 &&
        !node_addresses_have(addresses, address)) {
        char *place = addresses->at[addresses->count++];
        memset(place, 0, CONFIG_NAME_SIZE); /* Lists are compared by their bytes. */
        memcpy(place, address, strlen(address) + 1);
    }
}

struct contacts *contacts_create(void)
{
    struct contacts *contacts = calloc(1, sizeof *contacts);
    if (contacts != NULL && uv_mutex_init(&contacts->mutex) != 0) {
        free(contacts);
        return NULL;
    }
    return contacts;
}

static void wipe(struct buffer parts[PARTS])
{
    for (size_t i = 0; i < PARTS; i++) {
        buffer_wipe(&parts[i]);
    }
}

void contacts_destroy(struct contacts *contacts)
{
    if (contacts != NULL) {
        wipe(contacts->parts);
        uv_mutex_destroy(&contacts->mutex);
        free(contacts);
    }
}

bool contacts_set(struct contacts *contacts, const struct node_addresses *addresses,
    const struct tls_credentials *credentials, struct bytes revoked)
{
    const struct bytes given[PARTS] = {
        credentials->authority, credentials->certificate, credentials->key, revoked};
    struct buffer copies[PARTS] = {0};
    for (size_t i = 0; i < PARTS; i++) {
        if (buffer_append(&copies[i], given[i].data, given[i].size) != STATUS_OK) {
            wipe(copies);
            return false;
        }
    }
    bool is_new_tls = false;
    uv_mutex_lock(&contacts->mutex);
    for (size_t i = 0; i < PARTS; i++) {
        const struct buffer before = contacts->parts[i];
        is_new_tls |= i != REVOKED && !bytes_equal(buffer_bytes(&before), given[i]);
        contacts->parts[i] = copies[i];
        copies[i] = before;
    }
    contacts->addresses = *addresses;
    contacts->tls_version += is_new_tls;
    atomic_fetch_add(&contacts->version, 1);
    uv_mutex_unlock(&contacts->mutex);
    wipe(copies);
    return true;
}

uint64_t contacts_version(const struct contacts *contacts)
{
    return atomic_load(&contacts->version);
}

void contacts_addresses(struct contacts *contacts, struct node_addresses *addresses)
{
    uv_mutex_lock(&contacts->mutex);
    *addresses = contacts->addresses;
    uv_mutex_unlock(&contacts->mutex);
}

bool contacts_is_revoked(struct contacts *contacts, uint64_t node)
{
    bool is_revoked = false;
    uv_mutex_lock(&contacts->mutex);
    const struct bytes ids = buffer_bytes(&contacts->parts[REVOKED]);
    for (size_t at = 0; at + sizeof node <= ids.size; at += sizeof node) {
        is_revoked |= memcmp(ids.data + at, &node, sizeof node) == 0;
    }
    uv_mutex_unlock(&contacts->mutex);
    return is_revoked;
}

int contacts_new_tls(
    struct contacts *contacts, uint64_t *version, struct tls_context **tls, struct error *err)
{
    int status = STATUS_OK;
    *tls = NULL;
    uv_mutex_lock(&contacts->mutex);
    if (*version != contacts->tls_version) {
        const struct tls_credentials credentials = {
            .authority = buffer_bytes(&contacts->parts[AUTHORITY]),
            .certificate = buffer_bytes(&contacts->parts[CERTIFICATE]),
            .key = buffer_bytes(&contacts->parts[KEY])};
        status = tls_context_create(tls, TLS_CLIENT, &credentials, err);
        *version = status == STATUS_OK ? contacts->tls_version : *version;
    }
    uv_mutex_unlock(&contacts->mutex);
    return status;
}
