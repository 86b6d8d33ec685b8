/* Gets a file from other members, checks its hash, and keeps a copy. Uploads, reads and repairs all
 * come here, and those that need the same file share one fetch.
 *
 * Heartbeats and teachers' marks use the same network link between two nodes, and wait behind
 * whatever is queued on it. So only one piece of a file is on its way from a member at a time, and
 * the size of the pieces adapts: it shrinks when a piece takes much longer than the fastest one
 * did. */
#include "base/numbers.h"
#include "base/steady_clock.h"
#include "base/time_units.h"
#include "node/files/files_private.h"

#include <inttypes.h>
#include <stddef.h>
#include <stdlib.h>

enum {
    FETCHES_MAX = 256,
    PIECE_MIN = 2 << 10,
    PIECE_DELAY_US = 50 * 1000, /* The longest time that a piece may occupy the connection. */
    PIECE_TIMEOUT_MS = 20 * 1000,
    LINE_FORGOTTEN_MS = 10 * 1000,
};

struct fetch {
    struct pool_job job;
    LIST_ENTRY(fetch) link;
    struct files *files;
    struct stored_file file;
    LIST_HEAD(, fetch_waiter) waiters;
    bool is_patient;
    bool is_busy;           /* A piece is being fetched, or a job of the pool has the file. */
    uint64_t first, source; /* The member to ask first, and the one being asked now. 0: none. */
    uint64_t tried[DRIVER_MEMBERS_MAX];
    unsigned tried_count;
    struct fetch_line *line; /* Set while a piece is being fetched. */
    uint64_t asked_ns;
    size_t asked, got;
    bool has_piece, is_good;
    uint8_t *data; /* NULL until the first piece comes. */
    struct error err;
};

Zhurnal__Peer__V1__PeerFile fetch_name(const struct stored_file *file)
{
    Zhurnal__Peer__V1__PeerFile name = ZHURNAL__PEER__V1__PEER_FILE__INIT;
    name.school = file->school;
    name.sha256 = (ProtobufCBinaryData){.data = (uint8_t *)file->sha256, .len = SHA256_SIZE};
    name.size = file->size;
    name.generation = file->generation;
    return name;
}

static void finish(struct fetch *fetch)
{
    struct fetch_waiter *waiter;
    LIST_REMOVE(fetch, link);
    fetch->files->fetch_count--;
    while ((waiter = LIST_FIRST(&fetch->waiters)) != NULL) {
        LIST_REMOVE(waiter, link);
        waiter->done(waiter, bytes_of(fetch->data, fetch->is_good ? fetch->got : 0), &fetch->err);
    }
    free(fetch->data);
    free(fetch);
}

/* ---- members ---- */

static void give_up_source(struct fetch *fetch, const char *why)
{
    error_set(&fetch->err, STATUS_UNAVAILABLE,
        "no member has given a good copy: node %" PRIx64 " %s", fetch->source, why);
    if (fetch->tried_count < DRIVER_MEMBERS_MAX) {
        fetch->tried[fetch->tried_count++] = fetch->source;
    }
    fetch->source = 0;
    fetch->got = 0; /* Start again: the pieces from the failed member may be damaged. */
    fetch->files->fetches_wait = true;
}

static bool was_tried(const struct fetch *fetch, uint64_t node)
{
    return fetch->tried_count == DRIVER_MEMBERS_MAX ||
        numbers_have(fetch->tried, fetch->tried_count, node);
}

/* The file's hash chooses the first member, so that a new node does not copy all from one. */
static uint64_t next_source(struct fetch *fetch)
{
    const struct service *service = fetch->files->service;
    struct driver_member members[DRIVER_MEMBERS_MAX];
    uint64_t first = fetch->first;
    fetch->first = 0;
    unsigned count = first == 0 ? driver_members(group_driver(service->group), members) : 0;
    for (unsigned i = 0; i < count; i++) {
        uint64_t node = members[(i + fetch->file.sha256[0]) % count].node;
        if (node != service->store->state.identity.node && !was_tried(fetch, node)) {
            return node;
        }
    }
    return first;
}

/* Returns the state of the connection to a member. NULL: all slots are busy with other members. */
static struct fetch_line *line_to(struct files *files, uint64_t node)
{
    uint64_t now_ms = uv_now(files->service->loop);
    struct fetch_line *line = NULL;
    for (size_t i = 0; i < DRIVER_MEMBERS_MAX && (line == NULL || line->node != node); i++) {
        struct fetch_line *other = &files->lines[i];
        if (other->node == node ||
            (!other->is_busy && (line == NULL || other->used_ms < line->used_ms))) {
            line = other;
        }
    }
    if (line != NULL && !line->is_busy &&
        (line->node != node || now_ms - line->used_ms > LINE_FORGOTTEN_MS)) {
        *line = (struct fetch_line){
            .node = node, .piece = PIECE_MIN, .fastest_us = UINT64_MAX, .used_ms = now_ms};
    }
    return line;
}

void fetch_pace(struct fetch_line *line, uint64_t took_us)
{
    line->fastest_us = took_us < line->fastest_us ? took_us : line->fastest_us;
    uint64_t delay_us = took_us - line->fastest_us;
    if (delay_us > PIECE_DELAY_US && line->piece > PIECE_MIN) {
        line->piece /= 2;
    } else if (delay_us < PIECE_DELAY_US / 2 && line->piece < FILES_PIECE_MAX) {
        line->piece *= 2;
    }
}

/* ---- the whole file ---- */

static void check_and_keep(struct pool_job *job)
{
    struct fetch *fetch = (struct fetch *)job;
    const struct bytes data = bytes_of(fetch->data, fetch->got);
    fetch->is_good = stored_file_is(&fetch->file, data);
    if (fetch->is_good) {
        fetch->err.status = files_keep(fetch->files, &fetch->file, data, &fetch->err);
    }
}

static void on_checked(struct pool_job *job)
{
    struct fetch *fetch = (struct fetch *)job;
    fetch->is_busy = false;
    if (fetch->is_good) {
        /* STATUS_UNAVAILABLE says that the file was deleted meanwhile. */
        if (fetch->err.status != STATUS_OK && fetch->err.status != STATUS_UNAVAILABLE) {
            failures_note_upload(fetch->files->service, &fetch->file, &fetch->err);
        }
        finish(fetch);
    } else {
        give_up_source(fetch, "has a damaged one");
    }
}

/* ---- pieces ---- */

static void on_piece(
    struct rpc_stream *stream, const ProtobufCMessage *message, struct bytes encoded)
{
    struct fetch *fetch = rpc_stream_user(stream);
    const Zhurnal__Peer__V1__ReadFileResponse *response = (const void *)message;
    (void)encoded;
    if (fetch->data == NULL) {
        fetch->data = malloc(fetch->file.size);
    }
    fetch->has_piece = fetch->data != NULL && response->data.len == fetch->asked;
    if (fetch->has_piece) {
        memcpy(fetch->data + fetch->got, response->data.data, fetch->asked);
    }
}

static void on_status(struct rpc_stream *stream, const struct rpc_result *result)
{
    struct fetch *fetch = rpc_stream_user(stream);
    struct files *files = fetch->files;
    struct fetch_line *line = fetch->line;
    line->is_busy = fetch->is_busy = false;
    line->used_ms = uv_now(files->service->loop);
    files->fetches_wait = true;
    if (result->code != GRPC_OK || !fetch->has_piece) {
        give_up_source(fetch,
            result->code == GRPC_NOT_FOUND           ? "has none"
                : result->code == GRPC_UNIMPLEMENTED ? "runs a version without files"
                                                     : "does not answer");
        return;
    }
    if (fetch->asked == line->piece) {
        fetch_pace(line, (steady_clock_ns() - fetch->asked_ns) / NS_IN_US);
    }
    fetch->got += fetch->asked;
    if (fetch->got == fetch->file.size) {
        fetch->is_busy = true;
        fetch->job = (struct pool_job){.run = check_and_keep,
            .done = on_checked,
            .kind = "fetching a homework file",
            .what = "the homework files",
            .caller = &files->writing};
        pool_give(files->service->pool, &fetch->job);
    }
}

static void ask(struct fetch *fetch, struct fetch_line *line)
{
    struct rpc_channel *channel = peers_channel(fetch->files->service->peers, fetch->source);
    Zhurnal__Peer__V1__PeerFile name = fetch_name(&fetch->file);
    Zhurnal__Peer__V1__ReadFileRequest request = ZHURNAL__PEER__V1__READ_FILE_REQUEST__INIT;
    const struct rpc_stream_options options = {.path = "/zhurnal.peer.v1.PeerService/ReadFile",
        .response = &zhurnal__peer__v1__read_file_response__descriptor,
        .timeout_ms = PIECE_TIMEOUT_MS,
        .on_message = on_piece,
        .on_status = on_status,
        .user = fetch};
    size_t left = fetch->file.size - fetch->got;
    request.file = &name;
    request.offset = fetch->got;
    request.size = fetch->asked = left < line->piece ? left : line->piece;
    if (channel != NULL) {
        rpc_channel_hurry(channel);
    }
    if (channel == NULL || rpc_unary_start(channel, &options, &request.base) == NULL) {
        give_up_source(fetch, "cannot be reached");
        return;
    }
    line->is_busy = fetch->is_busy = true;
    fetch->line = line;
    fetch->has_piece = false;
    fetch->asked_ns = steady_clock_ns();
}

/* A small file does not wait for a large one, and a caller does not wait for a repair. */
static bool goes_before(const struct fetch *a, const struct fetch *b)
{
    return a->is_patient != b->is_patient ? b->is_patient
                                          : a->file.size - a->got <= b->file.size - b->got;
}

/* Asks for the most urgent piece whose member is not sending another. False: there is none. */
static bool ask_next(struct files *files)
{
    struct fetch *best = NULL;
    struct fetch *fetch;
    LIST_FOREACH(fetch, &files->fetches, link)
    {
        if (!fetch->is_busy && fetch->source != 0 && (best == NULL || goes_before(fetch, best))) {
            const struct fetch_line *line = line_to(files, fetch->source);
            best = line != NULL && !line->is_busy ? fetch : best;
        }
    }
    struct fetch_line *line = best != NULL ? line_to(files, best->source) : NULL;
    if (line != NULL) {
        ask(best, line);
    }
    return line != NULL;
}

/* Chooses a member for each fetch that needs one, and ends those that have none left to ask. */
static void choose_sources(struct files *files)
{
    struct fetch *next;
    for (struct fetch *fetch = LIST_FIRST(&files->fetches); fetch != NULL; fetch = next) {
        next = LIST_NEXT(fetch, link);
        if (fetch->is_busy || (!files->stops && fetch->source != 0)) {
            continue;
        }
        fetch->source = files->stops ? 0 : next_source(fetch);
        if (fetch->source == 0) {
            finish(fetch);
        }
    }
}

void fetch_turn(struct files *files)
{
    while (files->fetches_wait) {
        files->fetches_wait = false;
        choose_sources(files);
        while (!files->stops && ask_next(files)) {
        }
    }
}

int fetch_join(struct files *files, const struct stored_file *file, uint64_t first,
    struct fetch_waiter *waiter)
{
    struct fetch *fetch;
    LIST_FOREACH(fetch, &files->fetches, link)
    {
        if (stored_file_compare(&fetch->file, file) == 0 &&
            fetch->file.generation == file->generation && fetch->file.size == file->size) {
            break;
        }
    }
    if (fetch == NULL) {
        if (files->fetch_count == FETCHES_MAX) {
            return STATUS_BUSY;
        }
        fetch = malloc(sizeof *fetch);
        if (fetch == NULL) {
            return STATUS_NO_MEMORY;
        }
        *fetch = (struct fetch){.files = files, .file = *file, .is_patient = true};
        error_set(&fetch->err, STATUS_UNAVAILABLE, "no other member can be asked for a copy");
        LIST_INSERT_HEAD(&files->fetches, fetch, link);
        files->fetch_count++;
    }
    fetch->first = first != 0 ? first : fetch->first;
    fetch->is_patient = fetch->is_patient && waiter->is_patient;
    LIST_INSERT_HEAD(&fetch->waiters, waiter, link);
    files->fetches_wait = true;
    return STATUS_OK;
}
