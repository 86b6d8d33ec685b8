/* Reads a certificate that is not of the cluster, such as that of a web server. Any thread. */
#ifndef PORTAL_HTTP_HTTPS_DATES_H
#define PORTAL_HTTP_HTTPS_DATES_H

#include <stdint.h>

/* When the first certificate of the PEM text begins and expires, since 1970 UTC. Both stay as they
 * are if it cannot be read. */
void https_dates_read(const char *pem, int64_t *begins_ms, int64_t *ends_ms);

#endif
