/* Limits what each person uses of the portal. All people's calls reach the nodes with the same
 * certificate, so the nodes cannot tell who sends too much. The portal can, and keeps one person
 * from delaying the others, or from filling the disks of the nodes.
 *
 * Memory: one share for each person who uses something now or has written lately. Threads: one. */
#ifndef PORTAL_ADMISSION_PERSON_LIMITS_H
#define PORTAL_ADMISSION_PERSON_LIMITS_H

#include "portal/common/person_lists.h"

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>
#include <sys/queue.h>

struct portal_session;

enum {
    /* All open requests of one person share this many units ("places"). A call takes one, other
     * requests take SHARE_OF_*. Those that take several must leave half of the units for calls. */
    SHARE_PLACES = 100,
    SHARE_OF_WATCH = 5,   /* Places that a watch takes: it stays open for hours. */
    SHARE_OF_PRINT = 25,  /* Places that a printout takes: it needs much memory. */
    SHARE_OF_LARGE = 10,  /* Places for a large body: it waits in memory until it is complete. */
    SHARE_OF_SECRET = 10, /* Places for a password or a code: hashing it takes a while. */
    /* A person may send SHARE_BYTES at once, and this allowance grows back by SHARE_BYTES_PER_S
     * each second. A full year's plan of a page has some 10 KB. */
    SHARE_BYTES = 32 << 20,
    SHARE_BYTES_PER_S = 1 << 10,
};

struct share {
    uint64_t school, person;
    bool lacks_code; /* Sessions without a two-factor code count apart: they may be a thief's. */
    unsigned places; /* How many of the person's SHARE_PLACES are in use. */
    uint64_t bytes;  /* The part of the allowance of bytes that was used up at sent_ms. */
    uint64_t sent_ms;
    LIST_ENTRY(share) link;
};

struct person_limits {
    LIST_HEAD(shares, share) lists[PERSON_LISTS];
};

struct places {
    struct share *share;
    unsigned count;
};

/* Takes `count` places for a request of `bytes` bytes. Returns NULL if the person is over a limit,
 * or there is no memory. The session may end before the places are given back. */
struct places *person_limits_take(struct person_limits *person_limits,
    const struct portal_session *session, unsigned count, size_t bytes, uint64_t now_ms);
void places_give_back(struct places *places);
void places_on_over(void *places); /* Calls places_give_back(). It is for http_on_over(). */

void person_limits_deinit(struct person_limits *person_limits);

#endif
