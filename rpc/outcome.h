/* Tracks the outcome of one call over several attempts. After some errors it is unknown whether a
 * write was recorded. It stays unknown until OK or the journal's verdict on the entry comes,
 * because any other error describes only its own attempt. Any thread. */
#ifndef RPC_OUTCOME_H
#define RPC_OUTCOME_H

#include "rpc/client.h"

struct outcome {
    bool is_write, is_upload;
    bool is_unknown;
    /* A node has refused the upload, perhaps only because its own disk is full, so ask the next
     * node. If no other node can be reached, the call ends with this refusal. */
    bool needs_other_node;
    char sentence[RPC_SENTENCE_MAX]; /* The message if is_unknown or needs_other_node is set. */
};

/* Returns the initial state. Call this before the first attempt to send the request. */
struct outcome outcome_of(const ProtobufCMessage *request);

/* Whether an attempt that was sent, and ended with this code, may have been carried out. */
bool outcome_is_left_open(enum grpc_code code);

/* Whether an upload was refused because the school's quota is used up. */
bool outcome_names_quota(const char *sentence);
/* Whether an upload was refused because this pupil or guardian has sent too much today. */
bool outcome_names_daily_limit(const char *sentence);

/* Notes the end of an attempt, and returns the result to report for the call. That is `result`
 * itself, unless the outcome is unknown: then it is UNAVAILABLE or DEADLINE_EXCEEDED, and its
 * sentence, which is stored in *outcome, says so. */
struct rpc_result outcome_note(struct outcome *outcome, const struct rpc_result *result);

/* Like outcome_note(), but changes `answer` in place. */
void outcome_note_answer(struct outcome *outcome, struct rpc_answer *answer);

#endif
