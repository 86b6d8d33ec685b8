#include "portal/notifications/push_address.h"

#include "base/base64.h"

#include <arpa/inet.h>
#include <limits.h>
#include <netinet/in.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define DIGITS "0123456789"
#define LOWER  "abcdefghijklmnopqrstuvwxyz"
#define UPPER  "ABCDEFGHIJKLMNOPQRSTUVWXYZ"

enum { HOST_SIZE = 254 };

/* Chromium, and Chrome outside its stable channel, use jmt17.google.com. */
static const char USUAL_HOSTS[] = "fcm.googleapis.com jmt17.google.com *.push.apple.com "
                                  "updates.push.services.mozilla.com *.notify.windows.com";

/* ---- hosts ---- */

/* Whether the host is a name whose last label begins with a letter, and so is no IP address. */
static bool is_name(const char *host)
{
    const char *dot = strrchr(host, '.');
    return host[strspn(host, LOWER DIGITS "-.")] == '\0' && host[0] != '.' &&
        strstr(host, "..") == NULL && dot != NULL && dot[1] >= 'a' && dot[1] <= 'z';
}

static bool is_local(const char *host)
{
    enum { DECIMAL = 10 };
    static const char start[] = "127.0.0.1:";
    if (strncmp(host, start, strlen(start)) != 0) {
        return false;
    }
    const char *port = host + strlen(start);
    return port[0] > '0' && port[strspn(port, DIGITS)] == '\0' &&
        strtoul(port, NULL, DECIMAL) <= UINT16_MAX;
}

/* Moves *list behind its first word. A word that is too long becomes empty. False: none is left. */
static bool take_host(const char **list, char host[HOST_SIZE])
{
    const char *word = *list + strspn(*list, " ");
    const size_t size = strcspn(word, " ");
    (void)snprintf(host, HOST_SIZE, "%.*s", size < HOST_SIZE ? (int)size : 0, word);
    *list = word + size;
    return size > 0;
}

bool push_hosts_are_valid(const char *hosts)
{
    char host[HOST_SIZE];
    while (take_host(&hosts, host)) {
        if (!is_local(host) && !is_name(strncmp(host, "*.", 2) == 0 ? host + 2 : host)) {
            return false;
        }
    }
    return true;
}

static bool find_service(const char *host, const char *hosts, unsigned *service)
{
    char listed[HOST_SIZE];
    const char *rest = hosts[0] != '\0' ? hosts : USUAL_HOSTS;
    for (unsigned i = 0; take_host(&rest, listed); i++) {
        const bool is_below = strncmp(listed, "*.", 2) == 0 && strlen(host) >= strlen(listed) &&
            strcmp(host + strlen(host) - strlen(listed + 1), listed + 1) == 0;
        if (is_below || strcmp(host, listed) == 0) {
            *service = i < PUSH_SERVICES_MAX ? i : PUSH_SERVICES_MAX - 1;
            return true;
        }
    }
    return false;
}

/* ---- an address ---- */

/* Accepts only URLs that every parser reads alike: no login, escapes in the host, or fragment. */
static bool read_endpoint(struct push_address *address, const char *hosts)
{
    char host[HOST_SIZE];
    address->is_local = strncmp(address->endpoint, "http://", strlen("http://")) == 0;
    const char *scheme = address->is_local ? "http://" : "https://";
    if (strncmp(address->endpoint, scheme, strlen(scheme)) != 0) {
        return false;
    }
    const char *start = address->endpoint + strlen(scheme);
    const char *path = strchr(start, '/');
    if (path == NULL || path - start >= HOST_SIZE ||
        path[strspn(path, LOWER UPPER DIGITS "-._~!$&'()*+,;=:@/?%")] != '\0') {
        return false;
    }
    (void)snprintf(host, sizeof host, "%.*s", (int)(path - start), start);
    char *port = strchr(host, ':');
    if (!address->is_local && port != NULL && strcmp(port, ":443") == 0) {
        *port = '\0';
    }
    (void)snprintf(address->origin, sizeof address->origin, "%s%s", scheme, host);
    return (address->is_local ? is_local(host) : is_name(host)) &&
        find_service(host, hosts, &address->service);
}

static bool read_key(struct bytes text, uint8_t *key, size_t size)
{
    uint8_t decoded[BASE64_SIZE(PUSH_PUBLIC_SIZE)];
    size_t decoded_size = 0;
    if (text.size > sizeof decoded || !base64_decode(text, decoded, &decoded_size) ||
        decoded_size != size) {
        return false;
    }
    memcpy(key, decoded, size);
    return true;
}

bool push_address_read(struct push_address *address, const char *text, const char *hosts)
{
    const char *key = strchr(text, ' ');
    const char *auth = key != NULL ? strchr(key + 1, ' ') : NULL;
    *address = (struct push_address){0};
    if (auth == NULL || strlen(text) >= PUSH_ADDRESS_SIZE) {
        return false;
    }
    memcpy(address->endpoint, text, (size_t)(key - text));
    struct push_browser *browser = &address->browser;
    return read_endpoint(address, hosts) &&
        read_key(bytes_of(key + 1, (size_t)(auth - key - 1)), browser->key, sizeof browser->key) &&
        read_key(bytes_of(auth + 1, strlen(auth + 1)), browser->auth, sizeof browser->auth) &&
        push_crypto_is_key(browser->key);
}

/* ---- what a name resolves to ---- */

struct network {
    const char *first;
    unsigned bits;
};

static bool is_in(int family, const void *ip, struct network network)
{
    uint8_t first[sizeof(struct in6_addr)] = {0};
    const uint8_t *bytes = ip;
    const unsigned whole = network.bits / CHAR_BIT, rest = network.bits % CHAR_BIT;
    (void)inet_pton(family, network.first, first);
    return memcmp(bytes, first, whole) == 0 &&
        (rest == 0 || (bytes[whole] ^ first[whole]) >> (CHAR_BIT - rest) == 0);
}

/* The networks are those of RFC 6890. Of IPv6 only global unicast is public, without the networks
 * that carry an address of IPv4. */
bool push_ip_is_public(const struct sockaddr *ip)
{
    static const struct network v4[] = {{"0.0.0.0", 8}, {"10.0.0.0", 8}, {"100.64.0.0", 10},
        {"127.0.0.0", 8}, {"169.254.0.0", 16}, {"172.16.0.0", 12}, {"192.0.0.0", 24},
        {"192.0.2.0", 24}, {"192.88.99.0", 24}, {"192.168.0.0", 16}, {"198.18.0.0", 15},
        {"198.51.100.0", 24}, {"203.0.113.0", 24}, {"224.0.0.0", 3}, {0}};
    static const struct network v6[] = {{"2001::", 23}, {"2001:db8::", 32}, {"2002::", 16}, {0}};
    static const struct network global = {"2000::", 3};
    const bool is_v4 = ip->sa_family == AF_INET;
    if (!is_v4 && ip->sa_family != AF_INET6) {
        return false;
    }
    const void *bytes = (const char *)ip +
        (is_v4 ? offsetof(struct sockaddr_in, sin_addr) : offsetof(struct sockaddr_in6, sin6_addr));
    for (const struct network *network = is_v4 ? v4 : v6; network->first != NULL; network++) {
        if (is_in(ip->sa_family, bytes, *network)) {
            return false;
        }
    }
    return is_v4 || is_in(AF_INET6, bytes, global);
}
