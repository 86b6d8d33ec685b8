/* GetAct. The pool finds the erasure record with the caller's rights. Then the loop asks all
 * members for their scrubbed indexes. No answer is cached, because such an index may fall. */
#include "node/erasure/get_act.h"

#include "base/hex.h"
#include "base/links.h"
#include "journal/facts/merges.h"
#include "journal/reads/calls.h"
#include "journal/reads/read_objects.h"
#include "node/erasure/sheets.h"
#include "node/service/access.h"
#include "node/service/read.h"
#include "proto/codec/encode.h"
#include "proto/codec/field_bytes.h"
#include "proto/codec/guard.h"

#include <assert.h>
#include <inttypes.h>

static_assert((int)DRIVER_MEMBERS_MAX <= (int)ERASURE_MEMBERS_MAX, "every member is judged");

struct erasure_record_read;

struct member_call {
    struct erasure_record_read *own;
    const Zhurnal__V1__StatusResponse *status; /* In the arena. NULL: it has not answered. */
};

struct erasure_record_read {
    struct read read;
    uint64_t index;
    const Zhurnal__V1__Erasure *erasure;
    const Zhurnal__V1__CountTextsResponse *counts;
    const char *placeholder;
    struct member_call calls[DRIVER_MEMBERS_MAX];
    unsigned count, open_calls;
};

/* ---- on the pool ---- */

static bool is_same_event(const Zhurnal__V1__EventRef *a, const Zhurnal__V1__EventRef *b)
{
    return a != NULL && b != NULL && a->event == b->event &&
        bytes_equal(field_bytes(a->entry_id), field_bytes(b->entry_id));
}

/* Copies a message into the arena: it borrows from the log, but is needed after that is closed. */
static const void *kept(struct arena *arena, const ProtobufCMessage *message)
{
    struct bytes encoded;
    return encode_message(message, arena, &encoded)
        ? guard_decode(message->descriptor, encoded, arena, NULL)
        : NULL;
}

static int find_erasure_record(
    struct erasure_record_read *own, const struct journal_reader *reader, struct arena *scratch)
{
    static const struct reading_call call = {
        reads_list_erasures, &zhurnal__v1__list_erasures_response__descriptor};
    const Zhurnal__V1__GetActRequest *asked = (const void *)own->read.request;
    Zhurnal__V1__ListErasuresRequest request = ZHURNAL__V1__LIST_ERASURES_REQUEST__INIT;
    request.actor = asked->actor;
    request.school = asked->school;
    do {
        const ProtobufCMessage *reply = NULL;
        arena_reset(scratch);
        int status = reading_answer(reader, &call, &request.base, scratch, &reply, &own->read.err);
        if (status != STATUS_OK) {
            return status;
        }
        const Zhurnal__V1__ListErasuresResponse *page = (const void *)reply;
        own->index = page->index;
        for (size_t i = 0; i < page->n_erasures; i++) {
            const Zhurnal__V1__Erasure *erasure = page->erasures[i];
            if (erasure->erased != NULL && is_same_event(erasure->erased->ref, asked->act)) {
                own->erasure = kept(&own->read.arena, &erasure->base);
                return own->erasure != NULL ? STATUS_OK : STATUS_NO_MEMORY;
            }
        }
        request.before_index = page->next_before_index;
    } while (request.before_index != 0);
    return error_set(&own->read.err, STATUS_NOT_FOUND,
        "school %" PRIu64 " has no such erasure record: give erased.ref of ListErasures",
        asked->school);
}

static int count_texts(
    struct erasure_record_read *own, const struct journal_reader *reader, struct arena *scratch)
{
    static const struct reading_call call = {
        reads_count_texts, &zhurnal__v1__count_texts_response__descriptor};
    const Zhurnal__V1__GetActRequest *asked = (const void *)own->read.request;
    const ProtobufCMessage *reply = NULL;
    Zhurnal__V1__CountTextsRequest request = ZHURNAL__V1__COUNT_TEXTS_REQUEST__INIT;
    request.actor = asked->actor;
    request.school = own->erasure->school;
    request.blocked = own->erasure->blocked->ref;
    arena_reset(scratch);
    int status = reading_answer(reader, &call, &request.base, scratch, &reply, &own->read.err);
    if (status != STATUS_OK) {
        return status;
    }
    own->counts = kept(&own->read.arena, reply);
    return own->counts != NULL ? STATUS_OK : STATUS_NO_MEMORY;
}

/* The placeholder is no personal data, so an operator gets it too. */
static int find_placeholder(
    struct erasure_record_read *own, const struct journal_reader *reader, struct arena *scratch)
{
    struct source source;
    struct source_name name;
    arena_reset(scratch);
    source_init(&source, reader, own->erasure->school, 0, scratch);
    source_name_of(&source, merges_kept(&source.facts, own->erasure->block->person), &name);
    int status = source_status(&source);
    if (status != STATUS_OK || name.state == ZHURNAL__V1__TEXT_STATE__TEXT_STATE_UNSPECIFIED) {
        return status;
    }
    own->placeholder = arena_copy(&own->read.arena, name.surname.data, name.surname.size);
    return own->placeholder != NULL ? STATUS_OK : STATUS_NO_MEMORY;
}

static int run(struct read *read, const struct journal_reader *reader)
{
    struct erasure_record_read *own = (struct erasure_record_read *)read;
    struct arena scratch;
    arena_init(&scratch, READING_ARENA_LIMIT);
    int status = find_erasure_record(own, reader, &scratch);
    if (status == STATUS_OK) {
        status = count_texts(own, reader, &scratch);
    }
    if (status == STATUS_OK && own->erasure->block->person != 0) {
        status = find_placeholder(own, reader, &scratch);
    }
    if (status == STATUS_OK) {
        read->objects = read_objects_of_answer(reader, read->request, NULL, &read->arena);
    }
    arena_reset(&scratch);
    return status;
}

/* ---- the answer ---- */

/* The memory that the answer points to. */
struct erasure_record_copies {
    Zhurnal__V1__ActMember at[COPIES_MAX], *list[COPIES_MAX];
};

/* The cast is safe: the message is only encoded. */
static void add_copies(struct cluster_erasure *progress, struct erasure_record_copies *room,
    Zhurnal__V1__GetActResponse *out)
{
    for (unsigned i = 0; i < progress->copies.count; i++) {
        room->list[i] = &room->at[i];
        zhurnal__v1__act_member__init(room->list[i]);
        room->at[i].name = (char *)progress->copies.at[i].name;
        room->at[i].obstacles = &progress->copy_obstacles[i];
        room->at[i].n_obstacles = progress->copy_obstacles[i] != 0;
    }
    out->copies = room->list;
    out->n_copies = progress->copies.count;
}

static void answer(struct erasure_record_read *own)
{
    static const struct error no_memory = {.status = STATUS_NO_MEMORY, .text = "out of memory"};
    const struct service *service = own->read.service;
    struct health_node nodes[DRIVER_MEMBERS_MAX] = {0};
    struct cluster_erasure progress;
    char names[ERASURE_MEMBERS_MAX][HEX_ID_SIZE];
    Zhurnal__V1__ActMember members[ERASURE_MEMBERS_MAX];
    Zhurnal__V1__ActMember *list[ERASURE_MEMBERS_MAX];
    Zhurnal__V1__GetActResponse response = ZHURNAL__V1__GET_ACT_RESPONSE__INIT;
    for (unsigned i = 0; i < own->count; i++) {
        nodes[i].status = own->calls[i].status;
    }
    erasure_assess(&progress, nodes, own->count, own->erasure->erased->index);
    for (unsigned i = 0; i < progress.count; i++) {
        list[i] = &members[i];
        zhurnal__v1__act_member__init(list[i]);
        (void)snprintf(names[i], HEX_ID_SIZE, "%" PRIx64, progress.members[i].node);
        members[i].name = names[i];
        members[i].obstacles = progress.members[i].obstacles;
        members[i].n_obstacles = progress.members[i].obstacle_count;
    }
    response.index = own->index;
    response.complete = progress.is_complete;
    response.members = list;
    response.n_members = progress.count;
    struct erasure_record_copies copies;
    add_copies(&progress, &copies, &response);
    const struct sheets_facts facts = {.erasure = own->erasure,
        .counts = own->counts,
        .progress = &progress,
        .placeholder = own->placeholder,
        .cluster = service->store->state.identity.cluster,
        .now_ms = own->read.now_ms};
    if (sheets_make(&facts, &own->read.arena, &response)) {
        rpc_call_reply(own->read.call, &response.base);
    } else {
        rpc_call_fail(own->read.call, &no_memory);
    }
}

/* ---- asking the members ---- */

static void end_call(struct erasure_record_read *own)
{
    if (--own->open_calls > 0) {
        return;
    }
    if (rpc_call_is_open(own->read.call)) {
        answer(own);
    }
    read_release(&own->read);
}

/* Scrubbed indexes of another epoch describe another log, which may lack this erasure record. */
static void take_status(struct member_call *call, struct bytes encoded)
{
    struct read *read = &call->own->read;
    const uint8_t *copy = (const uint8_t *)arena_copy(&read->arena, encoded.data, encoded.size);
    const Zhurnal__V1__StatusResponse *status = copy == NULL
        ? NULL
        : (const void *)guard_decode(&zhurnal__v1__status_response__descriptor,
              bytes_of(copy, encoded.size), &read->arena, NULL);
    if (status != NULL && status->epoch == read->service->store->state.identity.epoch) {
        call->status = status;
    }
}

static void on_member_message(
    struct rpc_stream *stream, const ProtobufCMessage *message, struct bytes encoded)
{
    (void)message;
    take_status(rpc_stream_user(stream), encoded);
}

static void on_member_end(struct rpc_stream *stream, const struct rpc_result *result)
{
    (void)result;
    const struct member_call *call = rpc_stream_user(stream);
    end_call(call->own);
}

static void ask_member(struct member_call *call, uint64_t node)
{
    const struct service *service = call->own->read.service;
    if (node == service->store->state.identity.node) {
        struct buffer status = {0};
        if (service_status(service, true, &status) == STATUS_OK) {
            take_status(call, buffer_bytes(&status));
        }
        buffer_deinit(&status);
        return;
    }
    const Zhurnal__V1__StatusRequest request = ZHURNAL__V1__STATUS_REQUEST__INIT;
    const struct rpc_stream_options options = {.stays_encoded = true,
        .timeout_ms = links_timers(service->config->slow_links)->call_ms,
        .on_message = on_member_message,
        .on_status = on_member_end,
        .user = call};
    struct rpc_channel *channel =
        service->peers != NULL ? peers_channel(service->peers, node) : NULL;
    if (channel != NULL && rpc_unary_start(channel, &options, &request.base) != NULL) {
        call->own->open_calls++;
    }
}

static void ask_members(struct read *read)
{
    struct erasure_record_read *own = (struct erasure_record_read *)read;
    struct driver_member members[DRIVER_MEMBERS_MAX];
    own->count = driver_members(group_driver(read->service->group), members);
    own->open_calls = 1; /* Counts this function, until it has started all calls. */
    read_use(read);
    for (unsigned i = 0; i < own->count; i++) {
        own->calls[i].own = own;
        ask_member(&own->calls[i], members[i].node);
    }
    end_call(own);
}

/* ---- the call ---- */

static const struct read_hooks hooks = {.run = run, .done = ask_members};

static void on_get(struct rpc_call *call, const ProtobufCMessage *message, struct bytes encoded)
{
    (void)encoded;
    const struct service *service = rpc_call_context(call);
    const Zhurnal__V1__GetActRequest *request = (const void *)message;
    struct error err;
    const struct identity *caller = rpc_call_identity(call);
    const bool is_operator = caller != NULL && caller->kind == IDENTITY_OPERATOR;
    if ((!is_operator &&
            access_read_schools(caller, request->actor, &request->school, 1, &err) != STATUS_OK) ||
        read_check_views(service, &err) != STATUS_OK) {
        read_fail(call, message, &err);
        return;
    }
    /* A read-only restore is its cluster's only member, so every erasure would seem complete. */
    if (service->is_read_only) {
        error_set(&err, STATUS_PRECONDITION,
            "this node is a read-only restore of an old state: ask the cluster for the erasure "
            "record");
        rpc_call_fail(call, &err);
        return;
    }
    struct erasure_record_read *own = read_begin(call, message, &hooks, sizeof *own);
    if (own != NULL) {
        read_start(&own->read, read_at_min_index);
    }
}

static const struct rpc_method method = {.path = "/zhurnal.v1.ActService/GetAct",
    .kind = RPC_UNARY,
    .request_max = SERVICE_QUERY_MAX,
    .time_max_ms = READ_MAX_MS,
    .request = &zhurnal__v1__get_act_request__descriptor,
    .on_message = on_get,
    .on_done = read_on_done};

int get_act_register(struct service *service, struct rpc_server *server)
{
    return rpc_server_register(server, &method, 1, service);
}
