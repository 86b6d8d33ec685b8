#include "node/service/append.h"

#include "base/integer.h"
#include "base/steady_clock.h"
#include "base/time_units.h"
#include "journal/scan.h"
#include "node/common/logline.h"
#include "node/service/access.h"
#include "node/service/limited.h"
#include "proto/codec/encode.h"
#include "proto/codec/field_bytes.h"
#include "proto/codec/wire.h"
#include "rpc/status_details.h"

#include <inttypes.h>
#include <stdlib.h>

enum {
    REPLY_ARENA = 1 << 20, /* Ten times what a verdict of 1,000 events needs. */
    REQUEST_DRAFT = 1,
    DRAFT_SCHOOL = 2,
};

/* A write that has not been answered yet. It holds a reference to its call. */
struct append {
    struct queued_write queued; /* Must be the first member: see append_go_on(). */
    struct service *service;
    struct rpc_call *call;
    struct bytes raw;
    /* The client's principal, if another node has forwarded the write. In the call's memory. NULL:
     * a client has sent it here. */
    const Zhurnal__V1__Principal *forwarded;
    uint64_t school; /* The write's school. Set, like `next`, only in service->unchecked. */
    struct append *next;
};

static void end(struct append *append)
{
    write_queue_end(&append->queued);
    rpc_call_unref(append->call);
    free(append);
}

static struct append *begin(struct service *service, struct rpc_call *call, struct bytes raw)
{
    struct append *append = malloc(sizeof *append);
    if (append == NULL) {
        const struct error err = {.status = STATUS_NO_MEMORY, .text = "out of memory"};
        rpc_call_fail(call, &err);
        return NULL;
    }
    *append = (struct append){.service = service, .call = call, .raw = raw};
    rpc_call_ref(call);
    return append;
}

static void fail(struct rpc_call *call, int status, const char *sentence)
{
    struct error err;
    error_set(&err, status, "%s", sentence);
    rpc_call_fail(call, &err);
}

/* ---- answers ---- */

/* Adds the details of a refusal: the verdict for programs, and a sentence in both languages. */
static int put_details(struct buffer *details, const struct verdict *verdict, const char *sentence)
{
    struct arena arena;
    struct bytes encoded;
    char russian[VERDICT_SENTENCE_SIZE];
    arena_init(&arena, REPLY_ARENA);
    int status = verdict_encode(verdict, &arena, &encoded);
    if (status == STATUS_OK) {
        status =
            status_details_begin(details, (enum grpc_code)verdict_grpc_code(verdict), sentence);
    }
    if (status == STATUS_OK) {
        status = status_details_add(details, STATUS_DETAILS_VERDICT, encoded);
    }
    if (status == STATUS_OK) {
        status = status_details_add_text(details, "en", sentence);
    }
    if (status == STATUS_OK) {
        status = status_details_add_text(
            details, "ru", verdict_sentence(verdict, VERDICT_RUSSIAN, russian));
    }
    if (status == STATUS_OK && verdict->kind != 0) {
        struct verdict bare = *verdict;
        bare.kind = 0;
        status = status_details_add_text(
            details, "ru-x-bare", verdict_sentence(&bare, VERDICT_RUSSIAN, russian));
    }
    arena_reset(&arena);
    return status;
}

/* Without memory the details are left out. Code and sentence are always sent. */
static void refuse(struct rpc_call *call, const struct verdict *verdict, const char *sentence)
{
    struct buffer details;
    buffer_init(&details);
    bool complete = put_details(&details, verdict, sentence) == STATUS_OK;
    rpc_call_finish(call, (enum grpc_code)verdict_grpc_code(verdict), sentence,
        complete ? buffer_bytes(&details) : bytes_of(NULL, 0));
    buffer_deinit(&details);
}

static void refuse_field(struct rpc_call *call, const struct group_answer *answer)
{
    struct buffer details;
    enum grpc_code code = (enum grpc_code)status_to_grpc(answer->status);
    buffer_init(&details);
    int status = status_details_begin(&details, code, answer->sentence);
    if (status == STATUS_OK) {
        status = status_details_add_violation(&details, answer->field, answer->sentence);
    }
    rpc_call_finish(call, code, answer->sentence,
        status == STATUS_OK ? buffer_bytes(&details) : bytes_of(NULL, 0));
    buffer_deinit(&details);
}

/* No verdict exists, because the entry was not validated. The client still gets one, so that it
 * finds the index in the same place. */
static void refuse_taken(struct rpc_call *call, const struct group_answer *answer)
{
    const struct verdict verdict = {.outcome = VERDICT_REFUSED,
        .rule = RULE_ENTRY_ID_TAKEN,
        .first_index = answer->taken_index};
    refuse(call, &verdict, answer->sentence);
}

static void reply(const struct append *append, const struct group_answer *answer)
{
    struct arena arena;
    Zhurnal__V1__AppendResponse response = ZHURNAL__V1__APPEND_RESPONSE__INIT;
    Zhurnal__Peer__V1__ForwardResponse wrapped = ZHURNAL__PEER__V1__FORWARD_RESPONSE__INIT;
    struct arena_start start;
    arena_init_in(&arena, REPLY_ARENA, &start);
    response.index = answer->index;
    response.recorded_at_ms = answer->recorded_at_ms;
    response.verdict = verdict_to_message(answer->verdict, &arena);
    wrapped.response = &response;
    struct bytes encoded;
    if (response.verdict == NULL ||
        !encode_message(
            append->forwarded != NULL ? &wrapped.base : &response.base, &arena, &encoded)) {
        fail(append->call, STATUS_OUTCOME_UNKNOWN, status_text(STATUS_OUTCOME_UNKNOWN));
    } else if (rpc_call_send_encoded(append->call, encoded) == STATUS_OK) {
        rpc_call_finish(append->call, GRPC_OK, NULL, bytes_of(NULL, 0));
    }
    arena_reset(&arena);
}

/* ---- forwarding to the leader ---- */

static void on_forwarded(
    void *arg, const struct rpc_result *result, const Zhurnal__V1__AppendResponse *response)
{
    struct append *append = arg;
    append->service->forwards--;
    if (result->code == GRPC_OK) {
        rpc_call_reply(append->call, &response->base);
    } else if (result->not_sent) {
        fail(append->call, STATUS_UNAVAILABLE,
            "the leader cannot be reached. Nothing was recorded: send again");
    } else if (rpc_call_deadline_ms(append->call) <= uv_now(append->service->loop)) {
        fail(append->call, STATUS_DEADLINE, status_text(STATUS_DEADLINE));
    } else {
        rpc_call_finish(append->call, result->code, result->sentence, result->details);
    }
    end(append);
}

static uint64_t time_left(const struct append *append)
{
    uint64_t deadline = rpc_call_deadline_ms(append->call);
    uint64_t now = uv_now(append->service->loop);
    uint64_t left = deadline > now ? deadline - now : 1;
    return left < APPEND_FORWARD_MS ? left : APPEND_FORWARD_MS;
}

/* Includes the roles that a limited certificate allows, because the validator checks them. */
static Zhurnal__V1__Principal principal_of(const struct identity *identity)
{
    Zhurnal__V1__Principal principal = access_principal(identity);
    principal.limited_roles = limited_roles(identity);
    return principal;
}

/* Passes the write to the leader. Returns false if there is no other node to pass it to. */
static bool forward(struct append *append)
{
    struct service *service = append->service;
    uint64_t leader = group_status(service->group).driver.leader;
    const struct identity *identity = rpc_call_identity(append->call);
    if (append->forwarded != NULL || service->peers == NULL || leader == 0 ||
        leader == service->store->state.identity.node || identity == NULL) {
        return false;
    }
    Zhurnal__Peer__V1__ForwardRequest request = ZHURNAL__PEER__V1__FORWARD_REQUEST__INIT;
    Zhurnal__V1__Principal principal = principal_of(identity);
    request.group = service->store->state.identity.group;
    request.request.data = (uint8_t *)append->raw.data;
    request.request.len = append->raw.size;
    request.principal = &principal;
    bool taken = peers_forward(service->peers, leader, &request, time_left(append), on_forwarded,
                     append) == STATUS_OK;
    service->forwards += taken;
    return taken;
}

/* ---- to the group ---- */

/* The journal does not record this attempt, so a log line of the node names the caller. */
static void note_turned_away(struct rpc_call *call, const struct verdict *verdict)
{
    const struct identity *identity = rpc_call_identity(call);
    log_warn("a write was refused, because the certificate does not allow it: peer=%s kind=%s "
             "name=%s school=%" PRIu64 " rule=%" PRIu32,
        rpc_call_peer(call), identity_kind_text(identity->kind), identity->name, verdict->school,
        verdict->rule);
}

static void on_answer(void *arg, const struct group_answer *answer)
{
    struct append *append = arg;
    struct service *service = append->service;
    char sentence[VERDICT_SENTENCE_SIZE];
    if (answer->index > 0) {
        rate_limit_note(
            &service->rate_limits, append->queued.caller, append->raw.size, uv_now(service->loop));
    }
    if (answer->status == STATUS_NOT_LEADER && forward(append)) {
        return;
    }
    if (answer->status == STATUS_ENTRY_ID_TAKEN) {
        refuse_taken(append->call, answer);
    } else if (answer->field != NULL) {
        refuse_field(append->call, answer);
    } else if (answer->status != STATUS_OK) {
        fail(append->call, answer->status, answer->sentence);
    } else if (verdict_grpc_code(answer->verdict) != GRPC_OK) {
        if (answer->turned_away) {
            note_turned_away(append->call, answer->verdict);
        }
        refuse(append->call, answer->verdict,
            verdict_sentence(answer->verdict, VERDICT_ENGLISH, sentence));
    } else {
        reply(append, answer);
    }
    end(append);
}

static bool is_over_quota(const struct append *append, const Zhurnal__V1__Principal *principal)
{
    struct service *service = append->service;
    bool report;
    bool spent = rate_limit_is_reached(
        &service->rate_limits, append->queued.caller, uv_now(service->loop), &report);
    if (report) {
        log_warn("a caller writes too much, and is rate-limited: kind=%s name=%s",
            identity_kind_text((enum identity_kind)principal->kind), principal->name);
    }
    return spent;
}

static void submit(struct append *append)
{
    const struct identity *identity = rpc_call_identity(append->call);
    if (identity == NULL || !rpc_call_is_open(append->call)) {
        end(append); /* The client has gone while the write waited. */
        return;
    }
    Zhurnal__V1__Principal principal =
        append->forwarded != NULL ? *append->forwarded : principal_of(identity);
    principal.base.n_unknown_fields = 0; /* Fields that this version does not know are dropped. */
    const struct group_request request = {.raw = append->raw,
        .principal = &principal,
        .received_by = append->forwarded != NULL ? identity->node
                                                 : append->service->store->state.identity.node,
        .over_quota = is_over_quota(append, &principal),
        .answer = on_answer,
        .arg = append};
    group_submit(append->service->group, &request);
}

/* ---- after a start ---- */

/* The group reads the views on the loop. The first access to a school scans its part of them. With
 * many years of data that takes seconds: long enough to lose an election. So the pool scans, while
 * the write waits. Later writes of the same caller wait behind it, to keep their order. */

static struct unchecked_writes *unchecked_of(struct pool_job *job)
{
    return (struct unchecked_writes *)job;
}

static struct service *service_of(struct pool_job *job)
{
    return (void *)((char *)job - offsetof(struct service, unchecked.job));
}

static void check_school(struct pool_job *job)
{
    scan_school(group_journal(service_of(job)->group), unchecked_of(job)->school);
}

static bool is_behind_own(const struct append *append)
{
    const struct append *other = append->service->unchecked.first;
    while (other != NULL && other != append && other->queued.caller != append->queued.caller) {
        other = other->next;
    }
    return other != NULL && other != append;
}

static bool must_wait(const struct append *append)
{
    return is_behind_own(append) ||
        !scan_has_checked_school(group_journal(append->service->group), append->school);
}

static void on_school_checked(struct pool_job *job);

static void check_next_school(struct service *service)
{
    struct unchecked_writes *unchecked = &service->unchecked;
    if (unchecked->first != NULL && !unchecked->is_checking) {
        unchecked->is_checking = true;
        unchecked->school = unchecked->first->school;
        unchecked->job = (struct pool_job){
            .run = check_school, .done = on_school_checked, .kind = "the check of the views"};
        pool_give(service->pool, &unchecked->job);
    }
}

/* Submits the writes that waited for the check of their school's views. The first one goes on even
 * if the check has failed: the group then meets the same failure. */
static void on_school_checked(struct pool_job *job)
{
    struct unchecked_writes *unchecked = unchecked_of(job);
    const struct append *checked = unchecked->first;
    for (struct append **at = &unchecked->first; *at != NULL; checked = NULL) {
        struct append *append = *at;
        if (append == checked || !rpc_call_is_open(append->call) || !must_wait(append)) {
            *at = append->next;
            submit(append);
        } else {
            at = &append->next;
        }
    }
    unchecked->is_checking = false;
    check_next_school(service_of(job));
}

static void submit_when_checked(struct append *append)
{
    struct service *service = append->service;
    struct bytes draft;
    bool may_wait = rpc_call_is_open(append->call) &&
        (service->unchecked.first != NULL || !scan_has_checked_all(group_journal(service->group)));
    if (may_wait && wire_slice(append->raw, REQUEST_DRAFT, &draft) == STATUS_OK) {
        append->school = wire_scalar(draft, DRAFT_SCHOOL, 0);
    }
    if (!may_wait || !must_wait(append)) {
        submit(append);
        return;
    }
    struct append **at = &service->unchecked.first;
    while (*at != NULL) {
        at = &(*at)->next;
    }
    *at = append;
    check_next_school(service);
}

/* ---- from the client ---- */

static void take_place(struct append *append, const Zhurnal__V1__Principal *principal)
{
    append->queued = (struct queued_write){
        .caller = get_u64_le(principal->certificate_sha256.data), .size = append->raw.size};
    uint64_t now_ms = uv_now(append->service->loop);
    if (write_queue_take(&append->service->writes, &append->queued, now_ms)) {
        submit_when_checked(append);
    }
}

/* A write that is only checked is answered at once. So without a time limit, thousands could follow
 * each other here, and block the loop for seconds. */
bool append_go_on(struct service *service)
{
    uint64_t end_ns = steady_clock_ns() + (uint64_t)APPEND_TURN_MS * NS_IN_MS;
    struct queued_write *write;
    while ((write = write_queue_next(&service->writes, uv_now(service->loop))) != NULL) {
        submit_when_checked((struct append *)write);
        if (steady_clock_ns() >= end_ns) {
            return true;
        }
    }
    return false;
}

void append_check_caller(struct rpc_call *call)
{
    const struct identity *identity = rpc_call_identity(call);
    if (identity != NULL &&
        (identity->kind == IDENTITY_AUDITOR || identity->kind == IDENTITY_NODE)) {
        const struct verdict verdict = {.outcome = VERDICT_REFUSED, .rule = RULE_MAY_NOT_WRITE};
        char sentence[VERDICT_SENTENCE_SIZE];
        note_turned_away(call, &verdict);
        refuse(call, &verdict, verdict_sentence(&verdict, VERDICT_ENGLISH, sentence));
    }
}

void append_take(struct service *service, struct rpc_call *call, struct bytes raw)
{
    const struct identity *identity = rpc_call_identity(call);
    if (identity == NULL) {
        fail(call, STATUS_UNAUTHENTICATED, "the call has no certificate");
        return;
    }
    struct append *append = begin(service, call, raw);
    if (append != NULL) {
        const Zhurnal__V1__Principal principal = access_principal(identity);
        take_place(append, &principal);
    }
}

/* Whether access_principal() could have made it. Each entry stores one, so its size is limited. */
static bool is_principal(const Zhurnal__V1__Principal *principal)
{
    return principal != NULL && (int)principal->kind >= IDENTITY_NODE &&
        (int)principal->kind <= IDENTITY_FOUNDER && strlen(principal->name) < IDENTITY_NAME_SIZE &&
        principal->n_schools <= IDENTITY_SCHOOLS_MAX &&
        principal->certificate_sha256.len == SHA256_SIZE;
}

static int check_forwarded(const struct service *service,
    const Zhurnal__Peer__V1__ForwardRequest *request, struct error *err)
{
    if (request->group != service->store->state.identity.group) {
        return error_set(err, STATUS_NOT_FOUND, "this node has no group %" PRIu32, request->group);
    }
    if (!is_principal(request->principal)) {
        return error_set(err, STATUS_INVALID, "the request must name the principal");
    }
    return STATUS_OK;
}

void append_take_forwarded(struct service *service, struct rpc_call *call,
    const Zhurnal__Peer__V1__ForwardRequest *request)
{
    struct error err;
    const struct identity *identity = rpc_call_identity(call);
    if (identity == NULL || identity->kind != IDENTITY_NODE) {
        fail(call, STATUS_DENIED, "only nodes may call this: use JournalService.Append");
        return;
    }
    if (check_forwarded(service, request, &err) != STATUS_OK) {
        rpc_call_fail(call, &err);
        return;
    }
    struct append *append = begin(service, call, field_bytes(request->request));
    if (append != NULL) {
        append->forwarded = request->principal;
        take_place(append, request->principal);
    }
}
