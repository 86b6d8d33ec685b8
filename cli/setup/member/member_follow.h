/* The state of member_follow() and member_await() while a node joins. Threads: one. */
#ifndef CLI_SETUP_MEMBER_MEMBER_FOLLOW_H
#define CLI_SETUP_MEMBER_MEMBER_FOLLOW_H

#include "cli/client/leader.h"

struct member_following {
    struct leader_search *cluster;
    uint64_t node, replaced;
    const char *name; /* The node's id, or the host of a paired node. */
    const char *replaced_name;
    bool is_paired;
    bool terminal;
    uint64_t begun_ms, moved_ms, explain_ms;
    /* The fields below track how far the new node has come since it first answered. */
    bool seen, hinted, fetches;
    uint64_t first_bytes, seen_ms;
    uint64_t copied, total;
    double rate;           /* In MB/s. */
    unsigned silent_polls; /* Polls in a row that the new voter missed. It may only be busy. */
    uint32_t files_left;   /* How many homework files it lacked at the last poll. */
};

/* Prints what the command is waiting for. member is NULL while there is no leader. */
void member_explain_wait(const struct member_following *f, const Zhurnal__V1__MemberStatus *member);

#endif
