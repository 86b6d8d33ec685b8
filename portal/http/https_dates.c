#include "portal/http/https_dates.h"

#include "base/time_units.h"

#include <gnutls/x509.h>
#include <string.h>

void https_dates_read(const char *pem, int64_t *begins_ms, int64_t *ends_ms)
{
    const gnutls_datum_t text = {(unsigned char *)(uintptr_t)pem, (unsigned)strlen(pem)};
    gnutls_x509_crt_t first;
    if (gnutls_x509_crt_init(&first) < 0) {
        return;
    }
    if (gnutls_x509_crt_import(first, &text, GNUTLS_X509_FMT_PEM) >= 0) {
        *begins_ms = (int64_t)gnutls_x509_crt_get_activation_time(first) * MS_IN_S;
        *ends_ms = (int64_t)gnutls_x509_crt_get_expiration_time(first) * MS_IN_S;
    }
    gnutls_x509_crt_deinit(first);
}
