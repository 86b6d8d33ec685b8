/* Checks that the portal can be reached at its public host name and at each machine's own. A thread
 * fetches, so the loop never waits. A file ending in .reached stores which names have ever worked,
 * their IP addresses, and the epoch of the last probe or browser visit. Threads: the loop's. */
#ifndef PORTAL_PROBE_H
#define PORTAL_PROBE_H

#include "portal/common/config.h"
#include "portal/probe_fetch.h"
#include "rpc/cluster/signed_settings/signed_settings.h"

#include <stdio.h>

struct probe;

/* Returns NULL if there is no memory. The probe does nothing until it is configured. */
struct probe *probe_create(void);
/* NULL is allowed. */
void probe_destroy(struct probe *probe);

/* Call this at the start and after a reload. Both arguments are copied. name is that of the
 * portal's certificate. The next round is due at once. */
void probe_configure(struct probe *probe, const struct portal_config *config, const char *name);

/* Call it several times a second. Returns true if the report has changed. epoch is the cluster's,
 * or 0 while it is not known. */
bool probe_tick(
    struct probe *probe, const struct signed_settings *settings, uint64_t epoch, uint64_t now_ms);
/* Notes that a browser has used this host, as named by the header Host. Does no I/O. */
void probe_note_browser(struct probe *probe, const char *host, uint64_t epoch);

/* Fills in the probe's part of the report, with pointers into the probe. */
void probe_report(struct probe *probe, Zhurnal__V1__PortalReport *report);
/* Writes a line of this metric for each address that has ever worked. */
void probe_write_metric(const struct probe *probe, const char *metric, FILE *out);
/* Like probe_write_metric(). The value is 1 if a browser used the address in this epoch, else 0. */
void probe_write_browsers(const struct probe *probe, uint64_t epoch, const char *metric, FILE *out);
/* Like probe_write_metric(), with the expiry of the certificate that each address shows. */
void probe_write_ends(const struct probe *probe, const char *metric, FILE *out);

/* Returns this portal's answer to another's challenge. NULL: none, as for a NULL challenge. */
const char *probe_answer(
    const struct probe *probe, const char *challenge, char proof[PROBE_PROOF_SIZE]);

#endif
