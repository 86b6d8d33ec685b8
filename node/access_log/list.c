/* ListReads, in three steps: the journal turns the request into a filter, all members search their
 * records with it, and the journal adds the names to what they have found. */
#include "base/integer.h"
#include "journal/reads/list_reads.h"
#include "node/access_log/readers_private.h"
#include "node/service/access.h"
#include "node/service/read.h"
#include "proto/codec/encode.h"

#include <stdio.h>

enum { USUAL_LIMIT = 100, TOKEN_BYTES = 16, FAILURE_SIZE = 256 };

struct member {
    struct listing *listing;
    Zhurnal__V1__ReadsOfMember shown;
    bool has_answered;
};

struct listing {
    struct read read;
    const Zhurnal__V1__ListReadsRequest *request;
    Zhurnal__Peer__V1__ScanReadsRequest filter;
    struct reads_scan own;
    LIST_ENTRY(listing) link;
    uint64_t own_due_ms;
    bool is_own_late; /* This node's own search took too long, and is not waited for any more. */
    struct found_reads found; /* The results of all members. */
    struct member members[DRIVER_MEMBERS_MAX + 1];
    unsigned member_count, awaited;
    uint64_t *removed; /* Former members, in the arena. */
    size_t removed_count;
    bool is_searched;
    struct bytes reply; /* Encoded, in the arena. */
};

static int refuse_size(struct error *err)
{
    return error_set(err, STATUS_TOO_LARGE,
        "the summary would be too long: ask for a shorter period, or for the single reads");
}

/* ---- the answer, on the pool ---- */

static Zhurnal__V1__RecordedRead *new_read(const struct found_read *found, struct arena *arena)
{
    const struct read_line *line = &found->line;
    Zhurnal__V1__RecordedRead *read = arena_alloc(arena, sizeof *read);
    if (read == NULL) {
        return NULL;
    }
    zhurnal__v1__recorded_read__init(read);
    read->time_ms = line->time_ms;
    /* The casts are safe: the message is only encoded. */
    read->certificate = (char *)line->certificate;
    read->call = (char *)line->call;
    read->status = (char *)grpc_code_name((int)line->status);
    read->school = line->school;
    read->reader = line->person;
    read->role = (Zhurnal__V1__Role)line->role;
    read->session = line->session;
    read->object_kind = (Zhurnal__V1__ReadObject)line->kind;
    read->object = line->object;
    read->index = line->index;
    read->days = found_days(found, arena, &read->n_days);
    return read->days != NULL ? read : NULL;
}

static bool add_reads(struct listing *listing, Zhurnal__V1__ListReadsResponse *reply)
{
    struct arena *arena = &listing->read.arena;
    const struct found_reads *found = &listing->found;
    const bool has_more = !listing->filter.summary && found->count == listing->filter.limit;
    const size_t count = found->count - has_more;
    reply->reads = arena_alloc(arena, (count + 1) * sizeof *reply->reads);
    for (size_t i = 0; reply->reads != NULL && i < count; i++) {
        reply->reads[i] = new_read(&found->at[i], arena);
        if (reply->reads[reply->n_reads++] == NULL) {
            return false;
        }
    }
    if (has_more) {
        uint8_t token[TOKEN_BYTES];
        char text[2 * TOKEN_BYTES + 1];
        put_u64_be(token, (uint64_t)found->at[count - 1].line.time_ms);
        put_u64_be(token + TOKEN_BYTES / 2, found->at[count - 1].hash);
        reply->next_token = arena_copy(arena, hex_encode(token, sizeof token, text), sizeof text);
    }
    return reply->reads != NULL && reply->next_token != NULL;
}

static int make_reply(struct listing *listing, const struct journal_reader *reader)
{
    struct read *read = &listing->read;
    Zhurnal__V1__ListReadsResponse reply = ZHURNAL__V1__LIST_READS_RESPONSE__INIT;
    Zhurnal__V1__ReadsOfMember *members[DRIVER_MEMBERS_MAX + 1];
    if (listing->found.status != STATUS_OK) {
        return listing->found.status == STATUS_TOO_LARGE ? refuse_size(&read->err)
                                                         : listing->found.status;
    }
    found_sort(&listing->found);
    reply.members = members;
    for (unsigned i = 0; i < listing->member_count; i++) {
        members[reply.n_members++] = &listing->members[i].shown;
    }
    reply.removed_members = listing->removed;
    reply.n_removed_members = listing->removed_count;
    reply.school = read->school;
    reply.utc_offset_minutes = listing->filter.utc_offset_minutes;
    int status = add_reads(listing, &reply)
        ? list_reads_name(reader, listing->request, &read->arena, &reply)
        : STATUS_NO_MEMORY;
    if (status == STATUS_OK && !encode_message(&reply.base, &read->arena, &listing->reply)) {
        status = STATUS_NO_MEMORY;
    }
    return status == STATUS_TOO_LARGE ? refuse_size(&read->err) : status;
}

static int run(struct read *read, const struct journal_reader *reader)
{
    struct listing *listing = (struct listing *)read;
    if (listing->is_searched) {
        return make_reply(listing, reader);
    }
    int status =
        list_reads_filter(reader, listing->request, &read->arena, &listing->filter, &read->err);
    read->school =
        status == STATUS_OK && listing->filter.n_schools == 1 ? listing->filter.schools[0] : 0;
    return status;
}

/* ---- the members, on the loop ---- */

static void end_wait(struct listing *listing)
{
    if (--listing->awaited == 0) {
        listing->is_searched = true;
        if (rpc_call_is_open(listing->read.call)) {
            read_at(&listing->read, 0);
        }
        read_release(&listing->read);
    }
}

static char *keep_text(struct listing *listing, const char *text, const char *otherwise)
{
    char *copy = arena_copy(&listing->read.arena, text, strlen(text) + 1);
    return copy != NULL && text[0] != '\0' ? copy : (char *)otherwise;
}

static void take_answer(struct member *member, const Zhurnal__Peer__V1__ScanReadsResponse *answer)
{
    struct found_reads *found = &member->listing->found;
    found->lost = answer->lost;
    found_add_answer(found, answer);
    member->shown.lost = found->lost;
    member->shown.first_day = answer->first_day;
    member->shown.damaged_days = answer->damaged_days;
    member->has_answered = true;
    if (answer->damaged_days > 0) { /* Older programs read only `failure`, so say it there too. */
        char why[FAILURE_SIZE];
        (void)snprintf(why, sizeof why,
            "the file of day %u is damaged or lost (such files in the period: %u). Put an intact "
            "copy into its folder `reads`, or ask for another period",
            answer->damaged_day, answer->damaged_days);
        member->shown.failure = keep_text(member->listing, why, "its access log is damaged");
    }
}

static void end_member(struct member *member, const char *why)
{
    if (!member->has_answered) {
        member->shown.failure = keep_text(member->listing, why, "it does not answer");
    }
    end_wait(member->listing);
}

static void on_member_message(
    struct rpc_stream *stream, const ProtobufCMessage *message, struct bytes encoded)
{
    (void)encoded;
    take_answer(rpc_stream_user(stream), (const void *)message);
}

static void on_member_status(struct rpc_stream *stream, const struct rpc_result *result)
{
    end_member(rpc_stream_user(stream),
        result->code == GRPC_UNIMPLEMENTED ? "it runs an older version, which keeps no access log"
            : result->answered             ? result->sentence
                                           : "it does not answer");
}

static void on_own_scan(struct reads_scan *scan)
{
    struct listing *listing = (void *)((char *)scan - offsetof(struct listing, own));
    Zhurnal__Peer__V1__ScanReadsResponse answer;
    if (!listing->is_own_late) {
        LIST_REMOVE(listing, link);
        if (scan->err.status == STATUS_TOO_LARGE) {
            listing->found.status = STATUS_TOO_LARGE;
        } else if (scan->err.status == STATUS_OK &&
            found_to_answer(&scan->found, &listing->read.arena, &answer)) {
            take_answer(&listing->members[0], &answer);
        }
        end_member(&listing->members[0], scan->err.text);
    }
    found_deinit(&scan->found);
    read_release(&listing->read);
}

void readers_turn_listings(struct readers *readers)
{
    for (struct listing *at = LIST_FIRST(&readers->listings), *next; at != NULL; at = next) {
        next = LIST_NEXT(at, link);
        if (uv_now(readers->service->loop) >= at->own_due_ms) {
            LIST_REMOVE(at, link);
            at->is_own_late = true;
            end_member(&at->members[0],
                "its search takes too long: the disk of its data or of its backups may hang");
        }
    }
}

/* The timeout for a member leaves time to tell the caller that the member did not answer. */
static uint64_t time_for_member_ms(const struct listing *listing)
{
    const uint64_t now_ms = uv_now(listing->read.service->loop);
    const uint64_t deadline_ms = rpc_call_deadline_ms(listing->read.call);
    return deadline_ms > now_ms ? (deadline_ms - now_ms) / 4 * 3 + 1 : 1;
}

/* Starts the search on this node. It keeps the listing alive: it may end long after the answer. */
static void search_own(struct listing *listing)
{
    struct read *read = &listing->read;
    read_use(read);
    listing->own = (struct reads_scan){.call = read->call, .done = on_own_scan};
    listing->own_due_ms = uv_now(read->service->loop) + time_for_member_ms(listing);
    LIST_INSERT_HEAD(&read->service->readers->listings, listing, link);
    readers_scan(read->service->readers, &listing->own, &listing->filter);
}

static void ask_member(struct listing *listing, struct member *member)
{
    struct peers *peers = listing->read.service->peers;
    struct rpc_channel *channel = peers != NULL ? peers_channel(peers, member->shown.node) : NULL;
    const uint64_t left_ms = time_for_member_ms(listing);
    const struct rpc_stream_options options = {.path = readers_scan_method.path,
        .response = &zhurnal__peer__v1__scan_reads_response__descriptor,
        .timeout_ms = left_ms < READERS_ANSWER_MS ? left_ms : READERS_ANSWER_MS,
        .on_message = on_member_message,
        .on_status = on_member_status,
        .user = member};
    if (channel != NULL) {
        rpc_channel_hurry(channel);
    }
    if (channel == NULL || rpc_unary_start(channel, &options, &listing->filter.base) == NULL) {
        end_member(member, "");
    }
}

/* Lists this node first, even if it is no longer a member. */
static void list_members(struct listing *listing)
{
    const struct service *service = listing->read.service;
    struct driver_member known[DRIVER_MEMBERS_MAX];
    const unsigned count = driver_members(group_driver(service->group), known);
    for (size_t i = 0; i < sizeof listing->members / sizeof *listing->members; i++) {
        listing->members[i].listing = listing;
        zhurnal__v1__reads_of_member__init(&listing->members[i].shown);
    }
    listing->members[listing->member_count++].shown.node = service->store->state.identity.node;
    for (unsigned i = 0; i < count; i++) {
        const bool is_own = known[i].node == service->store->state.identity.node;
        struct member *member = &listing->members[is_own ? 0 : listing->member_count++];
        member->shown.node = known[i].node;
        member->shown.address = keep_text(listing, known[i].address, "");
    }
}

/* A removed member cannot be asked, so the answer names it to show that reads may be missing. */
static void list_removed(struct listing *listing)
{
    const Zhurnal__Peer__V1__Membership *membership;
    (void)driver_membership(group_driver(listing->read.service->group), &membership);
    if (membership == NULL || membership->n_removed == 0) {
        return;
    }
    const size_t size = membership->n_removed * sizeof *membership->removed;
    listing->removed = arena_alloc(&listing->read.arena, size);
    if (listing->removed == NULL) {
        listing->found.status = STATUS_NO_MEMORY;
        return;
    }
    memcpy(listing->removed, membership->removed, size);
    listing->removed_count = membership->n_removed;
}

static void on_ran(struct read *read)
{
    struct listing *listing = (struct listing *)read;
    if (listing->is_searched) {
        if (rpc_call_send_encoded(read->call, listing->reply) == STATUS_OK) {
            rpc_call_finish(read->call, GRPC_OK, NULL, bytes_of(NULL, 0));
        }
        return;
    }
    found_init(&listing->found, &listing->filter);
    list_members(listing);
    list_removed(listing);
    listing->awaited = listing->member_count + 1;
    read_use(read);
    for (unsigned i = 1; i < listing->member_count; i++) {
        ask_member(listing, &listing->members[i]);
    }
    search_own(listing);
    end_wait(listing);
}

static void on_end(struct read *read)
{
    found_deinit(&((struct listing *)read)->found);
}

static const struct read_hooks hooks = {.run = run, .done = on_ran, .end = on_end};

/* ---- the request ---- */

static int check_caller(
    const struct identity *caller, const Zhurnal__V1__ListReadsRequest *request, struct error *err)
{
    const bool has_own_schools = caller != NULL &&
        (caller->kind == IDENTITY_OPERATOR ||
            (caller->kind == IDENTITY_AUDITOR && request->school == 0));
    return has_own_schools ? STATUS_OK
                           : access_read_schools(caller, request->actor, &request->school, 1, err);
}

static int take_request(const Zhurnal__V1__ListReadsRequest *request,
    Zhurnal__Peer__V1__ScanReadsRequest *filter, struct error *err)
{
    uint8_t token[TOKEN_BYTES] = {0};
    zhurnal__peer__v1__scan_reads_request__init(filter);
    if (request->pupil == 0 && request->reader == 0 && request->certificate[0] == '\0') {
        return error_set(err, STATUS_INVALID, "name a pupil, a reader or a certificate");
    }
    if (request->certificate[0] != '\0' &&
        (strlen(request->certificate) >= READ_LINE_WORD_SIZE ||
            !identity_name_is_valid(read_line_name(request->certificate)))) {
        return error_set(err, STATUS_INVALID,
            "a certificate is named as `inspector` or `auditor/inspector`, in Latin letters");
    }
    if (strlen(request->call) >= READ_LINE_WORD_SIZE) {
        return error_set(err, STATUS_INVALID, "a call is named as in a read, such as `GetFile`");
    }
    if (request->token[0] != '\0' &&
        (!hex_decode(request->token, token, sizeof token) ||
            get_u64_be(token) > (uint64_t)READ_LINE_TIME_MAX)) {
        return error_set(err, STATUS_INVALID, "the token is not the next_token of an answer");
    }
    filter->certificate = request->certificate;
    filter->call = request->call;
    filter->from_ms = request->from_ms;
    filter->to_ms = request->to_ms != 0 && request->to_ms < READ_LINE_TIME_MAX ? request->to_ms
                                                                               : READ_LINE_TIME_MAX;
    filter->summary = request->summary;
    filter->limit = (request->limit != 0 ? request->limit : USUAL_LIMIT) + 1;
    filter->before_ms = (int64_t)get_u64_be(token);
    filter->before_hash = get_u64_be(token + TOKEN_BYTES / 2);
    return found_filter_is_valid(filter) && filter->from_ms <= filter->to_ms
        ? STATUS_OK
        : error_set(err, STATUS_INVALID,
              "the limit is at most %d, and the period must begin after 1970 and before its end",
              FOUND_PAGE_MAX);
}

static void on_list(struct rpc_call *call, const ProtobufCMessage *message, struct bytes encoded)
{
    const Zhurnal__V1__ListReadsRequest *request = (const void *)message;
    Zhurnal__Peer__V1__ScanReadsRequest filter;
    struct error err;
    (void)encoded;
    if (check_caller(rpc_call_identity(call), request, &err) != STATUS_OK ||
        take_request(request, &filter, &err) != STATUS_OK ||
        read_check_views(rpc_call_context(call), &err) != STATUS_OK) {
        read_fail(call, message, &err);
        return;
    }
    struct listing *listing = read_begin(call, message, &hooks, sizeof *listing);
    if (listing != NULL) {
        listing->request = request;
        listing->filter = filter;
        read_start(&listing->read, read_at_min_index);
    }
}

const struct rpc_method readers_list_method = {.path = "/zhurnal.v1.ReadsService/ListReads",
    .kind = RPC_UNARY,
    .request_max = SERVICE_QUERY_MAX,
    .time_max_ms = READ_MAX_MS,
    .request = &zhurnal__v1__list_reads_request__descriptor,
    .on_message = on_list,
    .on_done = read_on_done};
