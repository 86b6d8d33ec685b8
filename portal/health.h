/* Finds out whether people can use a school, and if not, why. /health, the metrics, the log and the
 * report for `zhurnalctl check` all show this result. Threads: the loop's. */
#ifndef PORTAL_HEALTH_H
#define PORTAL_HEALTH_H

#include "portal/api/context.h"

enum portal_fault {
    FAULT_STARTING,
    FAULT_NONE,
    /* These three are faults of the cluster, so they affect all schools at once. */
    FAULT_SILENT,
    FAULT_UNTRUSTED,
    FAULT_NO_MAJORITY,
    FAULT_WRONG_SCHOOL,
    FAULT_UNKNOWN_SCHOOL,
    FAULT_WRONG_KEY,
    FAULT_NOT_OPENED,
    FAULTS,
};

enum health_answer { HEALTH_NOT_ASKED, HEALTH_YES, HEALTH_NO };

/* What is known about one school's health. Zero it before the first use. */
struct school_health {
    enum portal_fault fault;
    enum health_answer is_registered; /* The journal has the school. site.c asks ListSchools. */
    enum health_answer has_key;       /* The school's key opens one of its newest credentials. */
    uint64_t sampled_ms; /* When credentials were fetched to test the key. 0: a test is due. */
    bool is_sampling;
    struct portal *portal;
};

/* Call it several times a second. Returns the school's fault, which the caller stores. why is set
 * for faults of the cluster. */
enum portal_fault health_poll(
    struct school_health *health, struct portal *portal, char why[NODES_WHY_SIZE]);

/* A portal opens hundreds of connections at its start, and some may time out behind the others. So
 * for this time after the start, a node that has not answered yet is no fault. */
enum { HEALTH_START_MS = 15000 };
enum portal_fault health_after_start(
    enum portal_fault before, enum portal_fault found, uint64_t running_ms);

enum portal_fault health_of_reach(enum nodes_reach reach);
bool health_is_of_cluster(enum portal_fault fault);

/* Static texts: a word for metrics, a sentence that anybody may read, and advice for the log. */
const char *health_word(enum portal_fault fault);
const char *health_sentence(enum portal_fault fault);
const char *health_advice(enum portal_fault fault);

#endif
