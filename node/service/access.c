#include "node/service/access.h"

#include <inttypes.h>

Zhurnal__V1__Principal access_principal(const struct identity *identity)
{
    Zhurnal__V1__Principal principal = ZHURNAL__V1__PRINCIPAL__INIT;
    /* The casts are safe: the message is only encoded. */
    principal.kind = (Zhurnal__V1__PrincipalKind)identity->kind;
    principal.name = (char *)identity->name;
    principal.n_schools = identity->school_count;
    principal.schools = (uint64_t *)identity->schools;
    principal.certificate_sha256.data = (uint8_t *)identity->certificate_sha256;
    principal.certificate_sha256.len = sizeof identity->certificate_sha256;
    return principal;
}

static int check_schools(
    const struct identity *identity, const uint64_t *schools, size_t count, struct error *err)
{
    for (size_t i = 0; i < count; i++) {
        if (!identity_names_school(identity, schools[i])) {
            return error_set(err, STATUS_DENIED,
                "this certificate is not for school %" PRIu64
                ": use a certificate that names the school",
                schools[i]);
        }
    }
    return STATUS_OK;
}

static int check_frontend(const struct identity *identity, const Zhurnal__V1__Actor *actor,
    const uint64_t *schools, size_t count, struct error *err)
{
    if (actor == NULL || actor->person == 0) {
        return error_set(
            err, STATUS_INVALID, "a front end reads for a person: name him in actor.person");
    }
    if (count == 0) {
        return error_set(
            err, STATUS_DENIED, "only auditors may read all schools at once: name the schools");
    }
    return check_schools(identity, schools, count, err);
}

static int check_auditor(
    const struct identity *identity, const uint64_t *schools, size_t count, struct error *err)
{
    if (!identity_audits_some(identity)) {
        return STATUS_OK;
    }
    return count > 0
        ? check_schools(identity, schools, count, err)
        : error_set(err, STATUS_DENIED,
              "this auditor reads only the schools of the certificate, such as %" PRIu64
              ": name them",
              identity->schools[0]);
}

int access_read_schools(const struct identity *identity, const Zhurnal__V1__Actor *actor,
    const uint64_t *schools, size_t count, struct error *err)
{
    if (identity == NULL) {
        return error_set(err, STATUS_UNAUTHENTICATED, "the call has no certificate");
    }
    switch (identity->kind) {
    case IDENTITY_AUDITOR:
        return check_auditor(identity, schools, count, err);
    case IDENTITY_FRONTEND:
        return check_frontend(identity, actor, schools, count, err);
    case IDENTITY_NODE:
    case IDENTITY_OPERATOR:
    case IDENTITY_FOUNDER:
    case IDENTITY_WITNESS:
        break;
    }
    return error_set(err, STATUS_DENIED,
        "the certificate of this %s does not allow reading personal data: use one of an auditor, "
        "or of a front end of the school",
        identity_kind_text(identity->kind));
}

int access_watch_school(const struct identity *identity, uint64_t school, struct error *err)
{
    return identity != NULL && identity->kind == IDENTITY_FRONTEND
        ? check_schools(identity, &school, 1, err)
        : access_read_schools(identity, NULL, &school, 1, err);
}

int access_read_proofs(const struct identity *identity, uint64_t school, struct error *err)
{
    if (identity == NULL) {
        return error_set(err, STATUS_UNAUTHENTICATED, "the call has no certificate");
    }
    enum identity_kind kind = identity->kind;
    if (kind == IDENTITY_NODE || kind == IDENTITY_FOUNDER) {
        return error_set(err, STATUS_DENIED,
            "the certificate of this %s does not allow reading proofs: use one of a witness, an "
            "auditor or an operator",
            identity_kind_text(kind));
    }
    bool reads_all = kind != IDENTITY_FRONTEND && identity->school_count == 0;
    return reads_all ? STATUS_OK : check_schools(identity, &school, 1, err);
}

int access_read_accounts(const struct identity *identity, uint64_t school, struct error *err)
{
    if (identity == NULL) {
        return error_set(err, STATUS_UNAUTHENTICATED, "the call has no certificate");
    }
    return identity->kind == IDENTITY_FRONTEND && identity_serves(identity, school)
        ? STATUS_OK
        : error_set(err, STATUS_DENIED, "only the front ends of the school may read accounts");
}
