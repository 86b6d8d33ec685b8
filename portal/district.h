/* The portal's connection to the cluster as a whole, with the portal's own certificate. Every ten
 * seconds it asks each node for its Status, exchanges signed settings with the node, and reports
 * the portal's state. Threads: the loop's. */
#ifndef PORTAL_DISTRICT_H
#define PORTAL_DISTRICT_H

#include "portal/common/nodes.h"
#include "portal/common/trust.h"
#include "portal/notifications/alert_heard.h"

enum { DISTRICT_EVERY_MS = 10000 };

struct district;

struct district_events {
    /* Fills in the portal's report. Memory that it points to must last until the next call. */
    void (*report)(void *arg, Zhurnal__V1__PortalReport *report);
    Zhurnal__V1__AlertReport *(*report_alerts)(void *arg); /* Like report(). May return NULL. */
    /* A node has answered. The signed settings and district_said() may have changed. */
    void (*answered)(void *arg);
    void *arg;
};

struct district_said {
    struct node_addresses addresses; /* Configured nodes, and those learnt from the cluster. */
    bool has_settings; /* A node has answered the exchange of signed settings, even with none. */
    bool needs_attention;
    struct alert_heard alerts;
    uint32_t level;
    uint64_t epoch; /* The newest epoch. 0: no node has answered yet. */
};

/* Reads the members that were learnt before. config and trust are borrowed. NULL: out of memory. */
struct district *district_create(const struct portal_config *config, struct trust *trust);
/* Begins to connect and to ask. Call district_renew() before. */
int district_start(struct district *district, uv_loop_t *loop, const struct district_events *events,
    struct error *err);
/* After district_close(), run the loop until it is empty, then free. Both functions accept NULL. */
void district_close(struct district *district);
void district_free(struct district *district);

/* Applies a change of the configured nodes, of the signed settings or of the certificate. Describes
 * the certificate in *own. */
int district_renew(struct district *district, struct certificate *own, struct error *err);
/* Asks all nodes now, so that they hear of a change. */
void district_hurry(struct district *district);

const struct district_said *district_said(const struct district *district);
/* Whether a node has just heard from another portal that can send this school's notifications. */
bool district_has_other_sender(const struct district *district, uint64_t school);
/* Like nodes_reach(), but based on the last answers to Status. Never returns NODES_OLD. */
enum nodes_reach district_reach(const struct district *district, char why[NODES_WHY_SIZE]);
/* Returns the connections for calls that name no school. */
struct nodes *district_nodes(const struct district *district);

#endif
