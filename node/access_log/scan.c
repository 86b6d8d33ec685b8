/* Searches this node's access log, for ListReads on this node and for other members. */
#include "node/access_log/readers_private.h"
#include "node/service/read.h"

#include <stdlib.h>

static bool is_wanted(void *arg)
{
    return rpc_call_is_open(arg);
}

static void run(struct pool_job *job)
{
    struct reads_scan *scan = (struct reads_scan *)job;
    (void)reads_folders_search(&scan->readers->folders, &scan->found,
        (struct reads_wish){is_wanted, scan->call}, &scan->err);
}

static void on_ran(struct pool_job *job)
{
    struct reads_scan *scan = (struct reads_scan *)job;
    scan->readers->searches--;
    scan->done(scan);
}

static uint64_t lost_in(const struct reads_gap *gap, const struct found_reads *found)
{
    return gap->first_ms <= found->filter->to_ms && gap->last_ms >= found->filter->from_ms
        ? gap->count
        : 0;
}

static void on_flushed(struct flush_waiter *waiter, bool is_stalled)
{
    struct reads_scan *scan = (void *)((char *)waiter - offsetof(struct reads_scan, waiter));
    struct readers *readers = scan->readers;
    if (is_stalled) {
        error_set(&scan->err, STATUS_UNAVAILABLE, "its disk does not answer");
        scan->done(scan);
        return;
    }
    scan->found.lost = lost_in(&readers->writing.gap, &scan->found);
    /* All searches count as one caller of the pool, so a slow disk blocks at most two threads. */
    scan->job = (struct pool_job){.run = run,
        .done = on_ran,
        .kind = "a search in the access log",
        .what = "the access log or its copy beside the backups",
        .caller = &readers->searches};
    readers->searches++;
    pool_give(readers->service->pool, &scan->job);
}

void readers_scan(struct readers *readers, struct reads_scan *scan,
    const Zhurnal__Peer__V1__ScanReadsRequest *filter)
{
    scan->readers = readers;
    scan->err = (struct error){0};
    scan->waiter.flushed = on_flushed;
    found_init(&scan->found, filter);
    readers_await_flush(readers, &scan->waiter);
}

/* ---- ScanReads ---- */

static void answer_member(struct reads_scan *scan)
{
    Zhurnal__Peer__V1__ScanReadsResponse answer;
    struct arena arena;
    arena_init(&arena, READ_ARENA_LIMIT);
    if (scan->err.status == STATUS_OK && !found_to_answer(&scan->found, &arena, &answer)) {
        error_no_memory(&scan->err);
    }
    if (scan->err.status == STATUS_OK) {
        rpc_call_reply(scan->call, &answer.base);
    } else {
        rpc_call_fail(scan->call, &scan->err);
    }
    arena_reset(&arena);
    found_deinit(&scan->found);
    rpc_call_unref(scan->call);
    free(scan);
}

static void on_scan(struct rpc_call *call, const ProtobufCMessage *message, struct bytes encoded)
{
    const struct service *service = rpc_call_context(call);
    const Zhurnal__Peer__V1__ScanReadsRequest *filter = (const void *)message;
    (void)encoded;
    if (!found_filter_is_valid(filter)) {
        rpc_call_finish(call, GRPC_INVALID_ARGUMENT, "the limit or the period is out of range",
            bytes_of(NULL, 0));
        return;
    }
    struct reads_scan *scan = calloc(1, sizeof *scan);
    if (scan == NULL) {
        rpc_call_finish(call, GRPC_RESOURCE_EXHAUSTED, "out of memory", bytes_of(NULL, 0));
        return;
    }
    rpc_call_ref(call);
    scan->call = call;
    scan->done = answer_member;
    readers_scan(service->readers, scan, filter);
}

const struct rpc_method readers_scan_method = {.path = "/zhurnal.peer.v1.PeerService/ScanReads",
    .kind = RPC_UNARY,
    .time_max_ms = READERS_ANSWER_MS,
    .request = &zhurnal__peer__v1__scan_reads_request__descriptor,
    .on_start = service_refuse_non_member,
    .on_message = on_scan};
