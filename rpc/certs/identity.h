/* The identity in a certificate. Every role in the system comes from here.
 *
 * Each certificate of a cluster contains exactly one identity, as a URI in its alternative names:
 *
 *     zhurnal://<cluster>/node/<id>
 *     zhurnal://<cluster>/<kind>/<name>
 *     zhurnal://<cluster>/school/<id>
 *     zhurnal://<cluster>/<limit>/<word>,<word>
 *
 * - <cluster> has 32 lower-case hexadecimal digits, a node's <id> has 16.
 * - <kind> is frontend, operator, auditor, founder or witness. <name> is [A-Za-z0-9._-]{1,63}.
 * - Only a frontend and an auditor have school URIs, up to IDENTITY_SCHOOLS_MAX. The school's <id>
 *   is decimal, 1 to 2^53 - 1. An auditor without any reads all schools.
 * - <limit> is roles, calls or events, each at most once, and only for a frontend. A certificate
 *   with any of them is limited. A <word> is [A-Za-z0-9_]+; one that a node does not know allows
 *   nothing there. Releases before 0.4.0 refuse a certificate that has such a URI.
 *
 * A node's certificate is for servers and clients (extended key usage). It contains the DNS name
 * <id>.zhurnal, which peers check, beside the names that clients connect to. All other certificates
 * are for clients only and contain no host, so a client's key cannot act as a node.
 *
 * identity_from_der() enforces all these rules. It does not check who signed the certificate; tls.c
 * does.
 *
 * Any thread. */
#ifndef RPC_CERTS_IDENTITY_H
#define RPC_CERTS_IDENTITY_H

#include "base/bytes.h"
#include "base/hex.h"
#include "base/sha256.h"
#include "base/status.h"
#include "base/uuid.h"

enum {
    IDENTITY_NAME_SIZE = 64, /* Including the NUL. */
    IDENTITY_SCHOOLS_MAX = 64,
    IDENTITY_HOST_SIZE = HEX_ID_SIZE + sizeof ".zhurnal" - 1,
    IDENTITY_URI_SIZE = 10 + 2 * UUID_SIZE + 1 + 8 + 1 + IDENTITY_NAME_SIZE,
    IDENTITY_LIST_SIZE = 512,     /* The words of one limit, including the NUL. */
    IDENTITY_DER_MAX = 16 * 1024, /* The largest certificate in DER: one TLS record. */
};

#define IDENTITY_SCHOOL_MAX ((UINT64_C(1) << 53) - 1)

/* The same numbers as in zhurnal.v1.PrincipalKind. */
enum identity_kind {
    IDENTITY_NODE = 1,
    IDENTITY_FRONTEND = 2,
    IDENTITY_OPERATOR = 3,
    IDENTITY_AUDITOR = 4,
    IDENTITY_FOUNDER = 5,
    IDENTITY_WITNESS = 6,
};

enum identity_limit { IDENTITY_ROLES, IDENTITY_CALLS, IDENTITY_EVENTS, IDENTITY_LIMITS };

struct identity_limits {
    /* Each list is a text such as "guardian,pupil". It is empty if there is no such limit. */
    char lists[IDENTITY_LIMITS][IDENTITY_LIST_SIZE];
};

struct identity {
    enum identity_kind kind;
    uint8_t cluster[UUID_SIZE];
    uint64_t node;                 /* 0 if this is not a node. */
    char name[IDENTITY_NAME_SIZE]; /* The name, or a node's id as 16 digits. */
    /* The schools of a frontend or an auditor, in ascending order. There may be none. */
    uint64_t schools[IDENTITY_SCHOOLS_MAX];
    size_t school_count;
    struct identity_limits limits;
    uint8_t certificate_sha256[SHA256_SIZE]; /* The hash of the complete DER. */
};

/* Reads one certificate. Returns STATUS_UNAUTHENTICATED with a sentence if it breaks a rule above;
 * *identity is then zeroed. */
int identity_from_der(struct identity *identity, struct bytes der, struct error *err);

/* Returns STATUS_UNAUTHENTICATED with a sentence if identity belongs to another cluster. */
int identity_check_cluster(
    const struct identity *identity, const uint8_t cluster[UUID_SIZE], struct error *err);

/* Checks the identity of a server: it must be a node, and this node unless node is 0. */
int identity_check_node(const struct identity *identity, uint64_t node, struct error *err);

/* True if this is a frontend of that school, and not limited. Only such a frontend is trusted with
 * accounts, and with signing cookies. */
bool identity_serves(const struct identity *identity, uint64_t school);
/* True if the certificate names that school, whatever its kind is. */
bool identity_names_school(const struct identity *identity, uint64_t school);
/* True for an auditor who may read only the schools in the certificate, and not even school 0. */
bool identity_audits_some(const struct identity *identity);
bool identity_kind_has_schools(enum identity_kind kind);

/* True if the certificate has any limit. NULL is allowed. */
bool identity_is_limited(const struct identity *identity);
/* True if the certificate does not have this limit, or if the limit names the word. The case of
 * letters does not count. */
bool identity_allows(const struct identity *identity, enum identity_limit limit, const char *word);
bool identity_limits_equal(const struct identity_limits *a, const struct identity_limits *b);
/* Returns "roles", "calls" or "events", as a static text. */
const char *identity_limit_text(enum identity_limit limit);

/* True if both have the same kind, name, schools and limits. Their certificates may differ. */
bool identity_equal(const struct identity *a, const struct identity *b);

/* Returns the kind's word, such as "node" or "frontend", as a static text. */
const char *identity_kind_text(enum identity_kind kind);
/* Returns false for an unknown word. */
bool identity_kind_parse(const char *text, enum identity_kind *kind);

bool identity_name_is_valid(const char *name);

char *identity_uri(const struct identity *identity, char out[IDENTITY_URI_SIZE]);
/* Writes "<id>.zhurnal", the DNS name that peers check, to out and returns out. */
char *identity_host(uint64_t node, char out[IDENTITY_HOST_SIZE]);
/* True for any name that ends in .zhurnal. */
bool identity_is_host(struct bytes host);

#endif
