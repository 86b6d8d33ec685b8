/* Reports a server's state to systemd (sd_notify(3), Type=notify). Without systemd it does nothing.
 * Threads: the loop's. */
#ifndef BASE_SYSTEMD_H
#define BASE_SYSTEMD_H

void systemd_notify(const char *state);

#endif
