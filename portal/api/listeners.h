/* A listener is a browser page that waits for changes. All listeners of a school share one
 * WatchSchool, which is open while there are any. After new entries, ListChanges returns what each
 * listener's own WatchChanges would have sent. The nodes keep nothing about listeners, so listeners
 * continue at another node when one fails.
 *
 * Threads: the loop's. */
#ifndef PORTAL_API_LISTENERS_H
#define PORTAL_API_LISTENERS_H

#include "portal/common/nodes.h"
#include <zhurnal/v1/journal.pb-c.h>

#include <sys/queue.h>

enum { LISTENER_IDS_MAX = 8 };

enum listener_end {
    LISTENER_LOST,    /* No fresh node answers, the journal was restored, or the portal stops. */
    LISTENER_NO_ROOM, /* The node has too many watches. */
    /* The listener needs its own WatchChanges: its epoch differs, or the nodes' version is old. */
    LISTENER_UNFIT,
};

/* The changes that a listener wants to receive, and the person and role for whom it asks. */
struct listener_wish {
    uint64_t person, epoch;
    Zhurnal__V1__Role role;
    unsigned page_count, pupil_count;
    uint64_t ids[LISTENER_IDS_MAX]; /* Ids of page_count journal pages, then pupil_count pupils. */
};

struct listener;

/* Inside these callbacks, do not call listener_leave() for any other listener. */
struct listener_events {
    /* Called once, when the listener has received the changes from before it joined. */
    void (*on_caught_up)(struct listener *listener);
    void (*on_changes)(struct listener *listener, const Zhurnal__V1__WatchChangesResponse *message);
    void (*on_end)(struct listener *listener, enum listener_end why); /* It was already removed. */
};

/* The owner allocates the listener, and sets the first three fields. */
struct listener {
    const struct listener_events *events;
    struct listener_wish wish;
    uint64_t after; /* The listener has all changes up to this index. 0: it begins now. */
    /* Private. */
    struct listeners *school; /* NULL: the listener has not joined, or has left. */
    uint64_t position; /* The index to ask from, at most `after`. Equal positions share a call. */
    struct listener **asked; /* Its slot in the running ListChanges call. NULL: there is none. */
    bool is_admitted, is_caught_up;
    TAILQ_ENTRY(listener) link;
};

/* NULL: out of memory. */
struct listeners *listeners_open(uv_loop_t *loop, struct nodes *cluster, uint64_t school_id);
/* Ends all listeners. Then close the cluster, run the loop until it is empty, and call
 * listeners_free(). Both functions accept NULL. */
void listeners_close(struct listeners *school);
void listeners_free(struct listeners *school);

/* False: the request names too many ids for a listener. */
bool listener_wish_of(const Zhurnal__V1__WatchChangesRequest *request, struct listener_wish *wish);
bool listener_wishes_equal(const struct listener_wish *a, const struct listener_wish *b);

/* Calls no callback before it returns. False: the page needs its own WatchChanges instead. */
bool listener_join(struct listeners *school, struct listener *listener);
/* No callback is called afterwards. The listener need not have joined. */
void listener_leave(struct listener *listener);

#endif
