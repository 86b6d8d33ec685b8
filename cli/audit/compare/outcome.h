/* The result of comparing the nodes' rows with the rebuild, and the functions that print it: in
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
    /* The next three reasons are the auditor's choice, and apply to all nodes. */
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
    DIFFERENCES_IN_SCHOOL = 50, /* The most to list. All pieces that differ are still counted. */
};

struct compared_node {
    uint64_t node;
    char name[MACHINE_NAME_SIZE];        /* The node's name in messages. */
    char version[COMPARED_VERSION_SIZE]; /* Only letters, digits and punctuation. */
    uint64_t compared, differing;        /* How many ranges of rows were compared, and differed. */
    uint64_t rows;                       /* The number of rows in the compared ranges. */
    struct {
        bool holds;
        uint64_t answers; /* Ranges of rows not compared. 0 if no call was made to any node. */
        char detail[COMPARED_DETAIL_SIZE]; /* The first error's sentence. */
    } uncompared[UNCOMPARED_REASONS];
};

/* The nodes that the endpoints reach. Two endpoints may lead to the same node. */
struct heard_nodes {
    uint64_t ids[ENDPOINTS_MAX];
    size_t count;
    size_t members; /* The largest cluster size that a node reports, and at least `count`. */
};

struct comparison_outcome {
    enum comparison_scope scope;
    enum uncompared choice; /* Why nothing was compared. */
    uint64_t seed;
    /* How many classes, pages or pupils were compared, by kind of view. For reports: schools. */
    uint64_t covered[SHOWN_IN_KINDS];
    struct compared_node nodes[ENDPOINTS_MAX];
    size_t node_count;
    struct heard_nodes heard;
    struct buffer differences; /* An array of struct difference. The caller frees it. */
};

/* Call this once for each endpoint that has answered. */
void heard_nodes_add(struct heard_nodes *heard, uint64_t node, size_t members);

/* Returns how many answers, of all nodes together, differ from the rebuild. */
uint64_t comparison_count_differing(const struct comparison_outcome *outcome);
/* Returns false if an answer that should have been compared was not compared. */
bool compared_node_is_complete(const struct compared_node *node);
bool comparison_is_complete(const struct comparison_outcome *outcome);
/* Checks --must-compare. Also fails if the endpoints leave out a cluster member. Prints why. */
bool comparison_covers_cluster(const struct comparison_outcome *outcome);

/* Prints each difference, and warns about everything that was not compared. */
void comparison_say(const struct comparison_outcome *outcome);
/* Returns the outcome as a JSON object, or NULL if memory runs out. */
json_t *comparison_json(const struct comparison_outcome *outcome);
/* Writes the report's lines from «Сверка с узлами» to «Расхождений». put_label() begins each. */
void comparison_write_report(const struct comparison_outcome *outcome,
    void (*put_label)(FILE *out, const char *label), FILE *out);

#endif
