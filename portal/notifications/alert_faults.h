/* Tells the faults in the lines of `check` apart. A fault stays the same while only its numbers,
 * its times, or the reason behind its colon change. Pure. */
#ifndef PORTAL_NOTIFICATIONS_ALERT_FAULTS_H
#define PORTAL_NOTIFICATIONS_ALERT_FAULTS_H

#include "rpc/cluster/signed_settings/alert_record.h"

struct alert_faults alert_faults_of(const char *lines);

bool alert_faults_are_in(const struct alert_faults *faults, const struct alert_faults *known);

/* Returns the faults of `first`, and as many other faults of `second` as fit. */
struct alert_faults alert_faults_join(
    const struct alert_faults *first, const struct alert_faults *second);

/* Appends each line whose fault is neither in `known` nor in `to`, if it has room. */
void alert_faults_copy_new(
    char *to, size_t size, const char *lines, const struct alert_faults *known);

#endif
