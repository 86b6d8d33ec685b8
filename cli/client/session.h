/* The connections of a command to its endpoints. Each channel is made when it is first needed.
 *
 * Threads: one. */
#ifndef CLI_CLIENT_SESSION_H
#define CLI_CLIENT_SESSION_H

#include "cli/client/credentials.h"
#include "rpc/cluster/health/machine_name.h"
#include "rpc/outcome.h"
#include <zhurnal/v1/cluster.pb-c.h>

struct max_age {
    bool is_set;
    uint64_t ms;
};

struct cli_session {
    const struct context *context;
    uv_loop_t loop;
    struct tls_context *tls;
    struct signed_settings
        *settings; /* Only what a caller needs, such as revoked nodes and renewals. May be NULL. */
    char warning[CREDENTIALS_WARNING_SIZE];      /* Set if the caller's certificate expires soon. */
    struct rpc_channel *channels[ENDPOINTS_MAX]; /* One per endpoint. NULL until first used. */
    unsigned current;                            /* The endpoint that answered last. */
    unsigned closing;
    bool expects_silence;   /* Failed calls are normal, so give no advice about old addresses. */
    bool slow_links;        /* A node has reported slow links, so all calls get more time. */
    struct max_age max_age; /* Applies to all reads. Set it after session_open(). */
};

/* Returns EXIT_OK, or an exit code after printing the error. */
int session_open(struct cli_session *session, const struct context *context);
void session_close(struct cli_session *session);

/* Whether --tls names a directory that `setup` has made. */
bool session_is_of_district(const struct context *context);

/* A node of `epoch` (0: any) that answers. The search expects that endpoints may be down. */
struct living_node {
    uint64_t epoch; /* 0 if no node answers. */
    char address[ENDPOINT_SIZE];
};
struct living_node session_find_living(const struct context *context, uint64_t epoch);

/* Call this after a command has failed. If no node answered at the addresses in the district's
 * directory, it prints that these addresses may be out of date. */
void session_advise_on_endpoints(const struct context *context);

/* Handles the option --max-age. `arg` is the struct max_age to fill. */
bool session_take_max_age(void *arg, const char *text);

/* On failure prints the error and returns NULL. */
struct rpc_channel *session_channel(struct cli_session *session, unsigned endpoint);
/* Adds the address if it is new. Returns its index, or ENDPOINTS_MAX if it cannot be added. */
unsigned session_add_endpoint(struct context *context, const char *address);
/* Adds the addresses of the members that these answers name, unless they have answered themselves.
 * An answer may be NULL. context is that of a session, which then calls them too. */
void session_add_members(
    struct context *context, const Zhurnal__V1__StatusResponse *const *answers, unsigned count);
void session_next(struct cli_session *session);
/* Makes the endpoint with the most entries the current one, for a call that reads the log. Another
 * endpoint may lack an entry that was recorded a moment ago. */
void session_find(struct cli_session *session);
/* Warns if this node has stopped at a crash, because its log is then longer than what it serves. */
void session_warn_of_crash(struct cli_session *session, unsigned endpoint);
/* Whether every endpoint was tried, and each time one side refused the other's certificate. */
bool session_is_untrusted(const struct cli_session *session);

/* ---- Calls. The request names its method. Call rpc_answer_deinit() in every case. ---- */

/* Calls the current endpoint, and if it does not answer the others. If none succeeds, answer has
 * the sentence of a node that was reached rather than "connection refused". A write whose outcome
 * is unknown ends as outcome_note() says. */
enum grpc_code session_call(
    struct cli_session *session, const ProtobufCMessage *request, struct rpc_answer *answer);
/* Like session_call(), for a request that may have been sent before. */
enum grpc_code session_call_again(struct cli_session *session, const ProtobufCMessage *request,
    struct outcome *outcome, struct rpc_answer *answer);
/* Calls one endpoint. If timeout_ms is 0, the value of --timeout is used. */
enum grpc_code session_call_at(struct cli_session *session, unsigned endpoint,
    const ProtobufCMessage *request, uint64_t timeout_ms, struct rpc_answer *answer);
/* Asks an endpoint for its status. The result points into `answer`. If NULL, `answer` says why. */
const Zhurnal__V1__StatusResponse *session_status(
    struct cli_session *session, unsigned endpoint, struct rpc_answer *answer);

/* ---- A call whose answer may have many messages ---- */

/* The caller sets the first group of fields. */
struct session_stream {
    /* Return false to cancel the call. No further message then comes. */
    bool (*take)(void *arg, const ProtobufCMessage *message, struct bytes encoded);
    void *arg;
    bool stays_encoded;      /* `take` gets only the encoded bytes, and no decoded message. */
    uint64_t timeout_ms;     /* 0: no deadline. */
    struct outcome *outcome; /* Tracks whether a write may have been recorded. NULL for a read. */

    bool has_begun;    /* A message has come. */
    bool is_cancelled; /* `take` has cancelled the call. */
    bool is_answered;  /* The node itself has sent the code. */
    bool is_over;
    enum grpc_code code;
    char sentence[RPC_SENTENCE_MAX];
};
/* Calls one endpoint, and waits for the end. Returns false if the call cannot be made. The code is
 * then GRPC_UNAVAILABLE, and the sentence says so. */
bool session_stream(struct cli_session *session, unsigned endpoint, const ProtobufCMessage *request,
    struct session_stream *stream);

/* Writes the display name of the node at this endpoint. The name does not depend on the address
 * that the node reports, because an auditor may distrust the node. Returns out. */
const char *session_name_node(const struct cli_session *session, unsigned endpoint, uint64_t node,
    char out[MACHINE_NAME_SIZE]);

#endif
