/* What a comparison of the nodes' rows with the rebuild has found, and how it is said: in
 * English on standard error, in JSON, and in the Russian report.
 *
 * Threads: one. */
#ifndef CLI_AUDIT_COMPARE_OUTCOME_H
#define CLI_AUDIT_COMPARE_OUTCOME_H

#include "base/buffer.h"
#include "cli/audit/compare/differences.h"
#include "cli/common/command.h"
#include "rpc/cluster/health/machine_name.h"

#include <jansson.h>

#include <stdio.h>

enum comparison_scope { COMPARE_SAMPLE, COMPARE_ALL, COMPARE_NONE, COMPARE_SCOPES };
/* The names of the scopes, as values of --compare. */
extern const char *const comparison_scope_names[COMPARE_SCOPES];

/* Why something was not compared. */
enum uncompared {
    UNCOMPARED_NOTHING,
    /* These three are the auditor's choice, and hold for all nodes. */
    UNCOMPARED_NOT_ASKED,
    UNCOMPARED_NO_NODES,
    UNCOMPARED_SOME_SCHOOLS,
    UNCOMPARED_RELEASE,
    UNCOMPARED_EPOCH,
    UNCOMPARED_NO_ANSWER,
    UNCOMPARED_BEHIND,
    UNCOMPARED_REFUSED,
    UNCOMPARED_INDEX,
    UNCOMPARED_HERE,
    UNCOMPARED_REASONS
};

enum {
    COMPARED_VERSION_SIZE = 32,
    COMPARED_DETAIL_SIZE = 256,
    DIFFERENCES_IN_SCHOOL = 50, /* The most that are listed. All pieces that differ are counted. */
};

struct compared_node {
    uint64_t node;
    char name[MACHINE_NAME_SIZE];        /* For people. */
    char version[COMPARED_VERSION_SIZE]; /* Only letters, digits and punctuation. */
    uint64_t compared, differing;        /* Answers: each has the hash of one piece of rows. */
    uint64_t rows;                       /* In these pieces. */
    struct {
        bool holds;
        uint64_t answers; /* 0 if no node could be compared, so that no call was made. */
        char detail[COMPARED_DETAIL_SIZE]; /* The first error's sentence. */
    } uncompared[UNCOMPARED_REASONS];
};

/* How much of the cluster the endpoints reach. Two of them may lead to one node. */
struct heard_nodes {
    uint64_t ids[ENDPOINTS_MAX];
    size_t count;
    size_t members; /* The most that a node says the cluster has, and at least `count`. */
};

struct comparison_outcome {
    enum comparison_scope scope;
    enum uncompared choice; /* Why nothing was compared. */
    uint64_t seed;
    /* How many classes, pages and pupils the rows are about. Of reports: how many schools. */
    uint64_t covered[SHOWN_IN_KINDS];
    struct compared_node nodes[ENDPOINTS_MAX];
    size_t node_count;
    struct heard_nodes heard;
    struct buffer differences; /* Of struct difference. The caller frees it. */
};

/* Call it once for each endpoint that has answered. */
void heard_nodes_add(struct heard_nodes *heard, uint64_t node, size_t members);

/* Returns how many answers, of all nodes together, differ from the rebuild. */
uint64_t comparison_count_differing(const struct comparison_outcome *outcome);
/* False if an answer that was to be compared was not. */
bool compared_node_is_complete(const struct compared_node *node);
bool comparison_is_complete(const struct comparison_outcome *outcome);
/* For --must-compare. Also false if the endpoints leave out a member of the cluster. Says why. */
bool comparison_covers_cluster(const struct comparison_outcome *outcome);

/* Says each difference, and warns of all that was not compared. */
void comparison_say(const struct comparison_outcome *outcome);
/* NULL: no memory. */
json_t *comparison_json(const struct comparison_outcome *outcome);
/* The report's lines from «Сверка с узлами» to «Расхождений». put_label() begins each. */
void comparison_write_report(const struct comparison_outcome *outcome,
    void (*put_label)(FILE *out, const char *label), FILE *out);

#endif
