/* Explains why a connection failed, in a sentence for administrators. Private to tls. */
#ifndef RPC_TLS_TLS_REASON_H
#define RPC_TLS_TLS_REASON_H

#include "base/status.h"

#include <mbedtls/ssl.h>

/* Explains mbedTLS's code, and its flags if it refused a certificate. identity is our own reason to
 * refuse the peer's identity, if any. Returns the status. */
int tls_reason(mbedtls_ssl_context *ssl, int code, const struct error *identity, struct error *err);

#endif
