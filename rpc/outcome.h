/* What the attempts to make one call have shown. After some errors nobody knows whether a write was
 * recorded. That stays so until OK or a verdict comes: any other error speaks of its own attempt
 * alone. Any thread. */
#ifndef RPC_OUTCOME_H
#define RPC_OUTCOME_H

#include "rpc/client.h"

struct outcome {
    bool is_write;
    bool is_unknown;
    char sentence[RPC_SENTENCE_MAX]; /* If it is unknown: for people. */
};

/* Before the first attempt to send this request. */
struct outcome outcome_of(const ProtobufCMessage *request);

/* An attempt that was sent and has ended so may have been carried out. */
bool outcome_is_left_open(enum grpc_code code);

/* Notes the end of an attempt, and returns what to tell of the call. That is the result itself,
 * unless the outcome is unknown: then it is UNAVAILABLE or DEADLINE_EXCEEDED, and its sentence,
 * which lives in *outcome, says so. */
struct rpc_result outcome_note(struct outcome *outcome, const struct rpc_result *result);

/* The same in place. */
void outcome_note_answer(struct outcome *outcome, struct rpc_answer *answer);

#endif
