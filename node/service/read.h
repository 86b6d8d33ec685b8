/* Calls that read. Most are one function and one row of journal/reads/calls.def.
 *
 * A function such as read_take_persons() checks the caller, and read_answer() does the rest. It
 * waits until this node is as fresh as the header zhurnal-max-age-ms demands and has applied
 * min_index, runs the function on the pool, and sends its reply with its age. If the call ends
 * before the function has started, the function does not run.
 *
 * struct read is for calls that answer in pieces, such as Replay.
 *
 * Threads: the loop. The functions that read run on the pool. */
#ifndef NODE_SERVICE_READ_H
#define NODE_SERVICE_READ_H

#include "journal/model/reading.h"
#include "journal/reads/read_objects.h"
#include "node/service/fresh.h"
#include "node/service/service.h"
#include "proto/codec/values.h"

enum {
    READ_ARENA_LIMIT = READING_ARENA_LIMIT,
    READ_MAX_MS = 300000, /* A read's time limit, with its wait for min_index or a slow client. */
    READ_TURN_MS = 100,
};

/* ---- one request, one answer ---- */

struct read_method {
    struct rpc_method rpc;
    struct reading_call reading; /* The function that reads. It runs on the pool. */
};

/* `take` checks the caller, and calls read_answer(). The reply must have the field index. */
#define READ_METHOD(take, name, message, function)                               \
    {                                                                            \
        .rpc = {.path = (name),                                                  \
            .kind = RPC_UNARY,                                                   \
            .request_max = SERVICE_QUERY_MAX,                                    \
            .time_max_ms = READ_MAX_MS,                                          \
            .request = &zhurnal__v1__##message##_request__descriptor,            \
            .on_message = (take),                                                \
            .on_done = read_on_done},                                            \
        .reading = {(function), &zhurnal__v1__##message##_response__descriptor}, \
    }

/* methods must live as long as the server. Returns the status of rpc_server_register(). */
int read_register(struct service *service, struct rpc_server *server,
    const struct read_method *methods, size_t count);

/* The usual `take`: for auditors, and for front ends that name an actor. */
void read_take_persons(
    struct rpc_call *call, const ProtobufCMessage *message, struct bytes encoded);
void read_answer(struct rpc_call *call, const ProtobufCMessage *message);

/* STATUS_UNAVAILABLE: the views are being rebuilt. They lack people's rights and passwords, and the
 * newest of everything. For all calls that read them. */
int read_check_views(const struct service *service, struct error *err);

/* Fails the call. If the caller may not read this, the node's log says who tried. */
void read_fail(struct rpc_call *call, const ProtobufCMessage *request, const struct error *err);

/* On the pool, for a job that no caller has asked for: runs `work` over the journal as it is. */
void read_for_node(const struct service *service, int64_t now_ms,
    void (*work)(struct pool_job *job, const struct journal_reader *reader), struct pool_job *job);

/* ---- answers in pieces ---- */

struct read;

struct read_hooks {
    /* Runs on the pool. A failure ends the call; read->err may hold a sentence for it. */
    int (*run)(struct read *read, const struct journal_reader *reader);
    /* Runs on the loop after run has succeeded, if the call is still open. */
    void (*done)(struct read *read);
    /* Optional. Runs on the loop before the read is freed. */
    void (*end)(struct read *read);
};

/* The first member of the structure that a call needs. It is freed when the call is over and
 * nothing uses it. */
struct read {
    struct pool_job job; /* This field and the next ones, up to `status`, are private. */
    struct group_watch watch;
    const struct read_hooks *hooks;
    LIST_ENTRY(read) open; /* For calls that stay open: in one of the service's lists. */
    unsigned users;
    int64_t now_ms;    /* The time on which the nodes agree. */
    int64_t unsure_ms; /* How far now_ms is ahead of the trusted time: group_untrusted_ms(). */
    uint64_t fresh;    /* The data has all writes acknowledged before this time. 0: unknown. */
    /* These fields are used while the read waits in read_start(). */
    void (*start)(struct read *read);
    LIST_ENTRY(read) waiting;
    struct fresh_wish wish;
    uint64_t promised; /* The value of `fresh` once watch.index is applied. 0: not known yet. */
    uint64_t gathered; /* The index to wait for, from group_catch_up(). 0: none. */
    bool running;
    int status;
    /* The functions of struct read_hooks may use the fields below. */
    bool has_end; /* Set it once the last index to send is fixed. Later runs add nothing newer. */
    struct service *service;
    struct rpc_call *call;
    /* A copy for the pool: the connection may be closed while the function runs. */
    struct identity caller;
    const ProtobufCMessage *request;
    struct arena arena;
    struct error err;
    /* For the access log, where the request does not say enough. `run` may set them. */
    const struct read_objects *objects; /* Whose data was read. In the arena. */
    uint64_t school;
};

/* Allocates size bytes, beginning with a struct read, and makes them the user of the call. Returns
 * NULL without memory; the call has then failed. */
void *read_begin(struct rpc_call *call, const ProtobufCMessage *request,
    const struct read_hooks *hooks, size_t size);

/* Makes `caller`, not the certificate, the pool_job.caller whose limit of threads the read uses. */
void read_count_as(struct read *read, const void *caller);

/* A callback for struct query: whether the call is still open. arg is the read. On the pool. */
bool read_is_wanted(void *arg);

/* STATUS_BUSY: the list has `most` calls, or a quarter of that with this caller's certificate.
 * Operators are never refused. */
int read_check_room(
    const struct read_list *open, unsigned most, const struct rpc_call *call, struct error *err);

/* Calls start when this node's data is as new as the call's header zhurnal-max-age-ms demands, and
 * the entries of group_catch_up() are applied. If the data stays too old, the call fails. The read
 * may be freed when this returns. Call it after read_begin(), and use no index of this node
 * before start. */
void read_start(struct read *read, void (*start)(struct read *read));
/* Like read_start(), but max_age_ms replaces the call's header zhurnal-max-age-ms. */
void read_start_within(struct read *read, uint64_t max_age_ms, void (*start)(struct read *read));

/* Calls hooks->run when this node has applied index. Do not call it again while read_is_busy(). */
void read_at(struct read *read, uint64_t index);
/* Calls read_at() with the request's min_index. It can be the `start` of read_start(). */
void read_at_min_index(struct read *read);
/* Whether the read waits for an index, or runs on the pool. */
bool read_is_busy(const struct read *read);

/* Counts `size` bytes towards the caller's share of memory, because the data stays in memory until
 * the client takes it. Returns false if there is no room; the call has then failed. */
bool read_keep(struct read *read, size_t size);

/* The read is not freed between these two calls, even if its call ends. */
void read_use(struct read *read);
void read_release(struct read *read);

/* Must be on_done of every method that uses struct read. */
void read_on_done(struct rpc_call *call);

/* ---- the age of the data: read_age.c ---- */

/* The data's age: the views that hooks->run saw last have all writes acknowledged this many ms ago.
 * With has_end, so does the log up to that end. RPC_AGE_UNKNOWN: no leader confirmed any. */
uint64_t read_age_ms(const struct read *read);

/* Lets waiting reads continue, or refuses them. Call it in each turn, after the group's turn. If it
 * returns true, some still wait, and the next turn must come within READ_TURN_MS. */
bool read_turn(struct service *service);

/* Only read.c calls the functions below. */
void read_note_age(struct read *read);
uint64_t read_call_age_ms(const struct rpc_call *call);
void read_end_wait(struct read *read);

#endif
