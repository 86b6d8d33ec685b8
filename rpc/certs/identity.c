#include "rpc/certs/identity.h"

#include "base/numbers.h"

#include <assert.h>
#include <stdio.h>
#include <strings.h>

#define HOST_SUFFIX     ".zhurnal"
#define NAME_CHARACTERS "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789._-"

static const char *const KINDS[] = {
    [IDENTITY_NODE] = "node",
    [IDENTITY_FRONTEND] = "frontend",
    [IDENTITY_OPERATOR] = "operator",
    [IDENTITY_AUDITOR] = "auditor",
    [IDENTITY_FOUNDER] = "founder",
    [IDENTITY_WITNESS] = "witness",
};

const char *identity_kind_text(enum identity_kind kind)
{
    assert(kind >= IDENTITY_NODE && kind <= IDENTITY_WITNESS);
    return KINDS[kind];
}

bool identity_kind_parse(const char *text, enum identity_kind *kind)
{
    for (enum identity_kind k = IDENTITY_NODE; k <= IDENTITY_WITNESS; k++) {
        if (strcmp(text, KINDS[k]) == 0) {
            *kind = k;
            return true;
        }
    }
    return false;
}

bool identity_name_is_valid(const char *name)
{
    size_t size = strlen(name);
    return size > 0 && size < IDENTITY_NAME_SIZE && strspn(name, NAME_CHARACTERS) == size;
}

char *identity_host(uint64_t node, char out[IDENTITY_HOST_SIZE])
{
    char digits[HEX_ID_SIZE];
    int n = snprintf(out, IDENTITY_HOST_SIZE, "%s" HOST_SUFFIX, hex_id(node, digits));
    assert(n == IDENTITY_HOST_SIZE - 1);
    (void)n;
    return out;
}

bool identity_is_host(struct bytes host)
{
    enum { SIZE = sizeof HOST_SUFFIX - 1 };
    return host.size >= SIZE &&
        strncasecmp((const char *)host.data + host.size - SIZE, HOST_SUFFIX, SIZE) == 0;
}

int identity_check_cluster(
    const struct identity *identity, const uint8_t cluster[UUID_SIZE], struct error *err)
{
    if (memcmp(identity->cluster, cluster, UUID_SIZE) == 0) {
        return STATUS_OK;
    }
    char theirs[2 * UUID_SIZE + 1];
    char ours[2 * UUID_SIZE + 1];
    return error_set(err, STATUS_UNAUTHENTICATED,
        "the certificate is of another cluster: %s, where ours is %s",
        hex_encode(identity->cluster, UUID_SIZE, theirs), hex_encode(cluster, UUID_SIZE, ours));
}

int identity_check_node(const struct identity *identity, uint64_t node, struct error *err)
{
    if (identity->kind != IDENTITY_NODE) {
        return error_set(err, STATUS_UNAUTHENTICATED, "a node was expected, this is %s %s",
            identity_kind_text(identity->kind), identity->name);
    }
    if (node != 0 && identity->node != node) {
        char expected[HEX_ID_SIZE];
        return error_set(err, STATUS_UNAUTHENTICATED, "node %s was expected, this is node %s",
            hex_id(node, expected), identity->name);
    }
    return STATUS_OK;
}

bool identity_serves(const struct identity *identity, uint64_t school)
{
    return identity->kind == IDENTITY_FRONTEND && !identity_is_limited(identity) &&
        identity_names_school(identity, school);
}

bool identity_audits_some(const struct identity *identity)
{
    return identity->kind == IDENTITY_AUDITOR && identity->school_count > 0;
}

bool identity_kind_has_schools(enum identity_kind kind)
{
    return kind == IDENTITY_FRONTEND || kind == IDENTITY_AUDITOR;
}

bool identity_names_school(const struct identity *identity, uint64_t school)
{
    assert(identity->school_count <= IDENTITY_SCHOOLS_MAX);
    return numbers_have(identity->schools, identity->school_count, school);
}

const char *identity_limit_text(enum identity_limit limit)
{
    static const char *const texts[IDENTITY_LIMITS] = {"roles", "calls", "events"};
    assert(limit < IDENTITY_LIMITS);
    return texts[limit];
}

bool identity_limits_equal(const struct identity_limits *a, const struct identity_limits *b)
{
    for (enum identity_limit limit = 0; limit < IDENTITY_LIMITS; limit++) {
        if (strcmp(a->lists[limit], b->lists[limit]) != 0) {
            return false;
        }
    }
    return true;
}

bool identity_is_limited(const struct identity *identity)
{
    static const struct identity_limits none;
    return identity != NULL && !identity_limits_equal(&identity->limits, &none);
}

bool identity_allows(const struct identity *identity, enum identity_limit limit, const char *word)
{
    const char *list = identity->limits.lists[limit];
    for (const char *at = list; *at != '\0';) {
        const size_t size = strcspn(at, ",");
        if (size == strlen(word) && strncasecmp(at, word, size) == 0) {
            return true;
        }
        at += size + (at[size] == ',');
    }
    return list[0] == '\0';
}

bool identity_equal(const struct identity *a, const struct identity *b)
{
    return a->kind == b->kind && memcmp(a->cluster, b->cluster, UUID_SIZE) == 0 &&
        strcmp(a->name, b->name) == 0 && a->school_count == b->school_count &&
        memcmp(a->schools, b->schools, a->school_count * sizeof *a->schools) == 0 &&
        identity_limits_equal(&a->limits, &b->limits);
}
