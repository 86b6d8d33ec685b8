/* The cluster's setting `mail`, for a portal whose file names no server.
 * Threads: only the thread that owns the signed settings. */
#ifndef PORTAL_NOTIFICATIONS_CLUSTER_MAIL_H
#define PORTAL_NOTIFICATIONS_CLUSTER_MAIL_H

#include "portal/common/config.h"
#include "rpc/cluster/signed_settings/signed_settings.h"

/* Puts the servers of the setting into config, replacing those of an earlier call. The portal's own
 * file has priority over the setting. epoch is the cluster's, or 0 if that is not known.
 *
 * Fails with a sentence if this portal should send by the setting and cannot. config then has no
 * server. The portal of one school is not meant to decrypt the setting, so that is no failure. */
int cluster_mail_take(struct portal_config *config, const struct signed_settings *settings,
    uint64_t epoch, struct error *err);

#endif
