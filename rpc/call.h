/* One call on the server, as its handler sees it.
 *
 * A handler is a row in a table of struct rpc_method. The server calls its functions on the loop's
 * thread, in this order: on_start, on_message, on_half_close, on_writable when needed, and on_done
 * last. A handler can answer at once or later. To answer later, take a reference with
 * rpc_call_ref(), and call rpc_call_finish() when the result is known. The call may have ended by
 * then (cancelled, past its deadline, connection lost). rpc_call_finish() then does nothing and
 * rpc_call_send() returns STATUS_CANCELLED, so a handler does not have to check first.
 *
 * on_done is called exactly once for every call that reached on_start or on_message. It may run
 * inside rpc_call_send(), rpc_call_finish() or rpc_call_abort(). No other function of the handler
 * runs after it.
 *
 * Invalid requests are answered before they reach a handler: a message that is too large gets
 * RESOURCE_EXHAUSTED before it is buffered, a malformed one INVALID_ARGUMENT. A handler gets a
 * message that came packed by gzip as if it had come unpacked, under the same limit.
 *
 * Threads: the loop's, for all functions except rpc_call_is_open(). */
#ifndef RPC_CALL_H
#define RPC_CALL_H

#include "base/bytes.h"
#include "base/grpc_code.h"
#include "base/status.h"

#include <protobuf-c/protobuf-c.h>

struct identity;
struct rpc_call;

enum rpc_kind { RPC_UNARY, RPC_SERVER_STREAM, RPC_CLIENT_STREAM, RPC_BIDI_STREAM };

/* An unknown age: the data may be arbitrarily old. As a maximum age, it means no limit. */
#define RPC_AGE_UNKNOWN UINT64_MAX

struct rpc_method {
    const char *path; /* For example "/zhurnal.v1.JournalService/Append". */
    enum rpc_kind kind;

    size_t request_max; /* Maximum size of one message in bytes; 0: the server's limit. */

    /* The longest time that a call may take, even if the client allows more. 0: no limit. */
    unsigned time_max_ms;

    /* The method is answered even if other calls have used up the memory. For small messages. */
    bool vital;

    /* NULL: messages are passed on as received, neither checked nor decoded. */
    const ProtobufCMessageDescriptor *request;

    /* Optional. The headers have arrived, the body has not. The handler may refuse the call with
     * rpc_call_finish(). */
    void (*on_start)(struct rpc_call *call);

    /* One message, encoded as received and decoded (NULL if request is NULL). RPC_UNARY and
     * RPC_SERVER_STREAM get exactly one, after the client has sent everything; both pointers are
     * valid until the call is freed. For other kinds they are valid until this function returns. */
    void (*on_message)(
        struct rpc_call *call, const ProtobufCMessage *message, struct bytes encoded);

    /* Optional, for RPC_CLIENT_STREAM and RPC_BIDI_STREAM: the client has sent its last message.
     * The call stays open until the handler finishes it. */
    void (*on_half_close)(struct rpc_call *call);

    /* Optional. rpc_call_writable() has become true again. */
    void (*on_writable)(struct rpc_call *call);

    /* Optional. The call has ended; rpc_call_code() returns its status. */
    void (*on_done)(struct rpc_call *call);
};

/* Returns the context that was passed to rpc_server_register(). */
void *rpc_call_context(const struct rpc_call *call);
/* Returns the call's row in the table that was passed to rpc_server_register(). */
const struct rpc_method *rpc_call_method(const struct rpc_call *call);

/* A pointer for the handler's own use; NULL at first. */
void rpc_call_set_user(struct rpc_call *call, void *user);
void *rpc_call_user(const struct rpc_call *call);

void rpc_call_ref(struct rpc_call *call);
void rpc_call_unref(struct rpc_call *call);

/* False when the call is finished or cancelled, its deadline has passed, or its connection is lost.
 * Any thread with a reference to the call may ask, so that it can stop its work early. */
bool rpc_call_is_open(const struct rpc_call *call);

/* The status of an ended call: the one passed to rpc_call_finish(), GRPC_DEADLINE_EXCEEDED, or
 * GRPC_CANCELLED if the client cancelled or the connection was lost. GRPC_OK while the call is
 * open. */
enum grpc_code rpc_call_code(const struct rpc_call *call);

/* The caller's identity; NULL without TLS. Borrowed while the call is open. */
const struct identity *rpc_call_identity(const struct rpc_call *call);

/* Returns a pointer that is the same for all calls with one certificate, or NULL without TLS. It is
 * valid until the call is freed. */
const void *rpc_call_caller(const struct rpc_call *call);

/* Returns the caller's address, such as "127.0.0.1:4000". It is valid until the call is freed. */
const char *rpc_call_peer(const struct rpc_call *call);

/* The time in uv_now() of the loop when the deadline passes; UINT64_MAX if there is none. */
uint64_t rpc_call_deadline_ms(const struct rpc_call *call);

/* The header zhurnal-max-age-ms; RPC_AGE_UNKNOWN if there is none. */
uint64_t rpc_call_max_age_ms(const struct rpc_call *call);
/* The call gets the trailer zhurnal-age-ms, whoever finishes it. age_ms is called at that moment,
 * before on_done, and may return RPC_AGE_UNKNOWN. */
void rpc_call_state_age(struct rpc_call *call, uint64_t (*age_ms)(const struct rpc_call *call));

/* Sends the response headers before there is a message, so that the client knows that the call has
 * been accepted. Does nothing if they were sent or the call has ended. */
void rpc_call_take_up(struct rpc_call *call);

/* Makes the server run its hook on_answer for the next message, even if the hook has just run. */
void rpc_call_tell_of_next(struct rpc_call *call);

/* Queues a copy of one message. Returns STATUS_OK if it is queued, even if rpc_call_writable() is
 * now false. Returns STATUS_CANCELLED if the call has ended. Otherwise it ends the call: with
 * RESOURCE_EXHAUSTED and STATUS_TOO_LARGE if the message is larger than reply_max, or with
 * UNAVAILABLE and STATUS_NO_MEMORY if memory or the caller's share of it is used up. UNAVAILABLE,
 * because the request may have been carried out. */
int rpc_call_send(struct rpc_call *call, const ProtobufCMessage *message);
int rpc_call_send_encoded(struct rpc_call *call, struct bytes message);

/* False when the queue has reached its high mark. Wait for on_writable before sending more;
 * otherwise a slow client decides how much memory the server uses. */
bool rpc_call_writable(const struct rpc_call *call);

/* Ends the call after all queued messages. sentence is for people and may be NULL. details is an
 * encoded google.rpc.Status (see rpc/status_details.h) or empty. Both are copied. Does nothing if
 * the call has ended. */
void rpc_call_finish(
    struct rpc_call *call, enum grpc_code code, const char *sentence, struct bytes details);

/* Ends the call with the status code and the sentence of err. */
void rpc_call_fail(struct rpc_call *call, const struct error *err);

/* Sends the only message of the answer and ends the call with GRPC_OK. */
void rpc_call_reply(struct rpc_call *call, const ProtobufCMessage *message);

/* Tells the server how much memory the handler uses for this call, in bytes. It counts towards the
 * caller's share until the next call of this function, or until the call is freed. Returns false if
 * there is no room; the old number then stays. */
bool rpc_call_use(struct rpc_call *call, size_t size);

/* Drops all queued messages and resets the stream. The client sees CANCELLED. */
void rpc_call_abort(struct rpc_call *call);

#endif
