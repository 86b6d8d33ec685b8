/* Makes GET requests, and reads one header of each answer. This is a part of the courier because
 * only the courier uses libcurl. Threads: any, after courier_library_init(). */
#ifndef PORTAL_NOTIFICATIONS_COURIER_GET_H
#define PORTAL_NOTIFICATIONS_COURIER_GET_H

#include <stdatomic.h>
#include <stdint.h>

enum { COURIER_GETS_MAX = 16, COURIER_HEADER_SIZE = 512, COURIER_IP_SIZE = 48 };

struct courier_get {
    /* HOST or HOST:PORT to connect to instead of the URL's host. The certificate must still be for
     * the URL's host. Empty: connect to the URL's host. */
    const char *via;
    char sent[COURIER_HEADER_SIZE]; /* The value to send in the request's header `header`. */

    const char *failure; /* A static text. NULL: a server has answered. */
    long status;
    /* The value of that header in the answer, and the server's IP address. Empty: there is none. */
    char received[COURIER_HEADER_SIZE], ip[COURIER_IP_SIZE];
    int64_t begins_ms, ends_ms; /* The validity of the server's certificate. 0: not known. */
};

/* Makes all requests at once, without a proxy, and follows no redirection. Blocks for at most ten
 * seconds, or until *stop is true. */
void courier_get(const char *url, const char *header, struct courier_get *requests, unsigned count,
    const atomic_bool *stop);

/* For the courier's own files: lets a handle of libcurl trust the system's authorities. */
void courier_find_authorities(void *curl);

#endif
