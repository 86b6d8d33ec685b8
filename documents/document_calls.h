/* How a document gets its data. It calls no node itself: it names the next call, and the program
 * brings the answer. So the portal and the command line make the same file.
 *
 *     while (calls->next.request != NULL) {
 *         for each message of the answer: status = calls->take(calls->arg, message, &err);
 *         if the call was a stream: status = calls->end_stream(calls->arg, &err);
 *     }
 *
 * After an error the document can only be freed. Threads: any, one at a time. */
#ifndef DOCUMENTS_DOCUMENT_CALLS_H
#define DOCUMENTS_DOCUMENT_CALLS_H

#include "base/bytes.h"
#include "base/grpc_code.h"
#include "base/status.h"

#include <protobuf-c/protobuf-c.h>

struct document_call {
    const ProtobufCMessage *request; /* Valid until the answer is taken. NULL: all is read. */
    bool is_stream;                  /* The messages of its answer must be taken one by one. */
};

/* A document's next call and its callbacks. The document owns this struct. */
struct document_calls {
    struct document_call next;
    int (*take)(void *arg, struct bytes message, struct error *err);
    /* The stream has ended with OK. If it broke, make the same call again, at any node: messages
     * that were taken before are skipped. */
    int (*end_stream)(void *arg, struct error *err);
    /* Whether the document goes on although the call was refused. NULL: it never does. */
    bool (*take_refusal)(void *arg, enum grpc_code code);
    void *arg;
    /* The time, since 1970 UTC, of the oldest data in any answer. The program sets it before take()
     * if no node has up-to-date data. 0: all answers were up to date. */
    int64_t old_ms;
};

#endif
