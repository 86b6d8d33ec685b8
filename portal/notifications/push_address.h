/* Parses the address of a browser's pushes, and checks that it is allowed. The address is "ENDPOINT
 * P256DH AUTH", as the browser has them. It comes from a user, and the portal would call it from
 * inside the school's network. Pure; any thread. */
#ifndef PORTAL_NOTIFICATIONS_PUSH_ADDRESS_H
#define PORTAL_NOTIFICATIONS_PUSH_ADDRESS_H

#include "portal/notifications/push_crypto.h"

#include <sys/socket.h>

enum {
    PUSH_ADDRESS_SIZE = 2048, /* With the NUL. */
    PUSH_ORIGIN_SIZE = 272,
    PUSH_SERVICES_MAX = 8, /* Hosts in push_hosts beyond this many share the last service number. */
};

struct push_address {
    char endpoint[PUSH_ADDRESS_SIZE];
    char origin[PUSH_ORIGIN_SIZE]; /* "https://fcm.googleapis.com" */
    bool is_local;    /* It is plain HTTP to a server on this machine, which push_hosts allows. */
    unsigned service; /* Which word of push_hosts has its host, from 0. */
    struct push_browser browser;
};

/* `hosts` is the value of push_hosts: words such as "fcm.googleapis.com" and "*.push.apple.com",
 * which get HTTPS on port 443, or "127.0.0.1:8090", which gets HTTP. An empty value means the
 * services of Chrome, Safari, Firefox and Edge. */
bool push_hosts_are_valid(const char *hosts);
/* Parses `text`. Returns false if it is malformed, or its host is not among `hosts`. */
bool push_address_read(struct push_address *address, const char *text, const char *hosts);

/* False for all that is not reached through the Internet: loopback, private, link-local and their
 * like. A name may resolve to anything, so ask before each connection. */
bool push_ip_is_public(const struct sockaddr *ip);

#endif
