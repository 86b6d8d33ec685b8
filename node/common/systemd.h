/* Tells systemd how the node stands (sd_notify(3), Type=notify). Without systemd it does nothing.
 * Threads: the loop's. */
#ifndef NODE_COMMON_SYSTEMD_H
#define NODE_COMMON_SYSTEMD_H

/* For example "READY=1". */
void systemd_notify(const char *state);

#endif
