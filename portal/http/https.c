#include "portal/http/https.h"

#include "base/sha256.h"
#include "base/time/time_units.h"

#include <stdlib.h>
#include <string.h>

enum { CHAIN_MAX = 16 };

struct chain {
    gnutls_pcert_st certificates[CHAIN_MAX];
    unsigned count;
    gnutls_privkey_t key;
    uint8_t sha256[SHA256_SIZE]; /* Of the certificates' text. */
    int64_t ends_ms;
    /* The one that it has replaced. Open connections may still point to that, so it is kept. */
    struct chain *before;
};

static struct chain *newest;

static void release(struct chain *chain)
{
    for (unsigned i = 0; i < chain->count; i++) {
        gnutls_pcert_deinit(&chain->certificates[i]);
    }
    gnutls_privkey_deinit(chain->key);
    free(chain);
}

static gnutls_datum_t datum_of(const char *text)
{
    return (gnutls_datum_t){(unsigned char *)(uintptr_t)text, (unsigned)strlen(text)};
}

static bool read_chain(struct chain *chain, const char *certificate, const char *key)
{
    const gnutls_datum_t certificates = datum_of(certificate);
    const gnutls_datum_t secret = datum_of(key);
    gnutls_x509_crt_t first;
    unsigned count = CHAIN_MAX;
    if (gnutls_pcert_list_import_x509_raw(chain->certificates, &count, &certificates,
            GNUTLS_X509_FMT_PEM, GNUTLS_X509_CRT_LIST_SORT) < 0) {
        return false;
    }
    chain->count = count;
    if (gnutls_privkey_init(&chain->key) < 0 ||
        gnutls_privkey_import_x509_raw(chain->key, &secret, GNUTLS_X509_FMT_PEM, NULL, 0) < 0 ||
        gnutls_pcert_export_x509(&chain->certificates[0], &first) < 0) {
        return false;
    }
    chain->ends_ms = (int64_t)gnutls_x509_crt_get_expiration_time(first) * MS_IN_S;
    gnutls_x509_crt_deinit(first);
    return true;
}

bool https_use(const char *certificate, const char *key)
{
    uint8_t sha256[SHA256_SIZE];
    sha256_of(bytes_of(certificate, strlen(certificate)), sha256);
    if (newest != NULL && memcmp(newest->sha256, sha256, sizeof sha256) == 0) {
        return true;
    }
    struct chain *chain = calloc(1, sizeof *chain);
    if (chain == NULL) {
        return false;
    }
    if (!read_chain(chain, certificate, key)) {
        release(chain);
        return false;
    }
    memcpy(chain->sha256, sha256, sizeof sha256);
    chain->before = newest;
    newest = chain;
    return true;
}

int64_t https_ends_ms(void)
{
    return newest != NULL ? newest->ends_ms : 0;
}

void https_forget(void)
{
    while (newest != NULL) {
        struct chain *chain = newest;
        newest = chain->before;
        release(chain);
    }
}

/* NOLINTNEXTLINE(readability-function-size): GnuTLS gives it eight parameters. */
int https_give_certificate(gnutls_session_t session, const gnutls_datum_t *authorities,
    int authority_count, const gnutls_pk_algorithm_t *algorithms, int algorithm_count,
    gnutls_pcert_st **certificates, unsigned *count, gnutls_privkey_t *key)
{
    (void)session;
    (void)authorities;
    (void)authority_count;
    (void)algorithms;
    (void)algorithm_count;
    if (newest == NULL) {
        return -1;
    }
    *certificates = newest->certificates;
    *count = newest->count;
    *key = newest->key;
    return 0;
}
