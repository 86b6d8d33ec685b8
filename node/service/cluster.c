#include "base/time_units.h"
#include "base/version.h"
#include "base/wall_clock.h"
#include "journal/model/night.h"
#include "node/common/backup_findings.h"
#include "node/service/cluster_signed_settings.h"
#include "node/service/epoch.h"
#include "storage/crash_note.h"
#include <zhurnal/v1/cluster.pb-c.h>

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

static Zhurnal__V1__NodeRole role_of(enum driver_role role)
{
    switch (role) {
    case DRIVER_FOLLOWER:
        return ZHURNAL__V1__NODE_ROLE__NODE_ROLE_FOLLOWER;
    case DRIVER_CANDIDATE:
        return ZHURNAL__V1__NODE_ROLE__NODE_ROLE_CANDIDATE;
    case DRIVER_LEADER:
        return ZHURNAL__V1__NODE_ROLE__NODE_ROLE_LEADER;
    case DRIVER_UNAVAILABLE:
        break;
    }
    return ZHURNAL__V1__NODE_ROLE__NODE_ROLE_UNAVAILABLE;
}

static void fill_member(const struct service *service, const struct driver_member *member,
    Zhurnal__V1__MemberStatus *out)
{
    zhurnal__v1__member_status__init(out);
    bool self = member->node == service->store->state.identity.node;
    out->node = member->node;
    out->address = (char *)member->address;
    out->match_index = member->match_index;
    out->refills = member->loss != 0;
    out->clock_heard = group_clock_ahead(service->group, member->node, &out->clock_ahead_ms);
    out->voter = member->voter;
    out->replaces = member->replaces;
    if (!self) {
        const struct peers_standing standing = peers_standing(service->peers, member->node);
        out->heard_ms_ago = standing.heard_ms_ago;
        out->round_trip_us = standing.round_trip_us;
        out->unreachable = (char *)standing.unreachable;
        out->refused_by_member = (char *)standing.refused_by_member;
        out->refused_by_node = (char *)standing.refused_by_node;
    }
}

static void fill_group(
    const struct service *service, struct group_status *status, Zhurnal__V1__GroupStatus *out)
{
    zhurnal__v1__group_status__init(out);
    out->group = service->store->state.identity.group;
    out->role = role_of(status->driver.role);
    out->term = status->driver.term;
    out->leader = status->driver.leader;
    out->last_index = status->driver.last_index;
    out->stored_index = status->driver.stored_index;
    out->committed_index = status->driver.commit_index;
    out->applied_index = status->applied.index;
    out->digest.data = status->applied.digest;
    out->digest.len = sizeof status->applied.digest;
    out->level = status->applied.level;
    out->clock_epoch = status->applied.clock_epoch;
    out->clock_untrusted = status->clock_untrusted;
    out->clock_ms = status->clock_ms;
    out->clock_agreed_ms = status->clock_agreed_ms;
    out->newest_ms = status->applied.last_stamp_ms;
    out->crashed_index = status->parked == APPLY_CRASHED ? status->applied.index + 1 : 0;
    out->rebuilding = out->crashed_index == 0 && status->applied.index < service->store->rebuild_to;
    out->pulling_to_index = status->driver.install_to;
    out->membership_index = status->driver.membership_index;
    out->log_bytes = log_size(group_log(service->group));
    out->damaged_index = service->damaged_index;
    out->differs_index = log_differs_index(service->log_differs);
    out->compared_ms = service->compared_ms;
    out->mended_records = service->repaired_records;
    if (status->parked != STATUS_OK) {
        out->parked = (char *)group_parked_text(status->parked);
    }
}

static void fill_node(const struct service *service, Zhurnal__V1__StatusResponse *out)
{
    const struct state_identity *identity = &service->store->state.identity;
    out->cluster.data = (uint8_t *)identity->cluster;
    out->cluster.len = sizeof identity->cluster;
    out->epoch = identity->epoch;
    out->node = identity->node;
    out->directory.data = (uint8_t *)identity->directory;
    out->directory.len = sizeof identity->directory;
    out->version = (char *)zhurnal_version;
    out->uptime_ms = (int64_t)(uv_now(service->loop) - service->started_ms);
    out->level_max = JOURNAL_LEVEL_MAX;
    out->machine_clock_ms = wall_clock_ms();
    out->is_night = service->has_zone && night_is_at(out->machine_clock_ms, service->zone_minutes);
    out->slow_links = service->config->slow_links;
    out->prefer = service->config->prefer;
    out->look_only = service->is_read_only;
    out->log_key = (char *)service->signing.verifier;
    out->log_key_failure = (char *)service->signing.failure.text;
    out->slowest_flush_ms = (uint32_t)service->slowest_flush_ms;
    out->stuck_job = (char *)service->stuck.what;
    out->stuck_job_ms = (int64_t)service->stuck.ms;
    out->disk_size_bytes = service->disk.size;
    out->disk_left_bytes = service->disk.left;
    out->lacks_inodes = service->disk.lacks_inodes;
    out->disk_clear = (char *)service->disk_clear;
    out->backup_every_ms = service->backup_every_ms;
    out->backup_ms = service->backup_ms;
    out->backup_failure = (char *)service->backup_failure;
    out->backup_encrypted = service->backup_recipient != NULL;
    out->backup_clear = service->backup_every_ms != 0 && service->backup_recipient == NULL;
    if (service->backup_recipient != NULL) {
        out->backup_recipient.data = (uint8_t *)service->backup_recipient;
        out->backup_recipient.len = BACKUP_CIPHER_KEY_SIZE;
        out->clear_backups = service->clear_backups;
    }
    out->newer_epoch = service->peers != NULL ? peers_newer_epoch(service->peers) : 0;
}

static void fill_certificates(const struct service *service, Zhurnal__V1__StatusResponse *out)
{
    out->certificate_begins_ms = service->certificate.not_before_s * MS_IN_S;
    out->certificate_ends_ms = service->certificate.not_after_s * MS_IN_S;
    out->authority_begins_ms = service->authority.not_before_s * MS_IN_S;
    out->authority_ends_ms = service->authority.not_after_s * MS_IN_S;
    out->certificate_order.data = (uint8_t *)service->certificate.signed_sha256;
    out->certificate_order.len = SHA256_SIZE;
}

enum { RESYNC_SIZE = 512, SIGNED_SETTINGS_ARENA = 8 << 20 };

/* The memory that the answer points to. */
struct answer {
    char resync[RESYNC_SIZE];
    struct group_status status;
    struct driver_member known[DRIVER_MEMBERS_MAX];
    Zhurnal__V1__MemberStatus members[DRIVER_MEMBERS_MAX], *member_list[DRIVER_MEMBERS_MAX];
    Zhurnal__V1__DigestAt digests[DIGESTS_MAX], *digest_list[DIGESTS_MAX];
    Zhurnal__V1__GroupStatus group, *groups[1];
    Zhurnal__V1__FilesStatus files;
    Zhurnal__V1__LeftBackup left[BACKUP_FINDINGS_MAX], *left_list[BACKUP_FINDINGS_MAX];
    Zhurnal__V1__ErasureStatus erasure;
    char refused[CONFIG_REFUSED_MAX][IDENTITY_NAME_SIZE + 16], *refuses[CONFIG_REFUSED_MAX];
};

/* Appends the members that the node waits for to `text`. If there are none, appends `rest`. */
static void name_awaited(const struct answer *answer, const char *rest, char text[RESYNC_SIZE])
{
    size_t begun = strlen(text);
    size_t used = begun;
    for (size_t i = 0; i < answer->group.n_members && used < RESYNC_SIZE; i++) {
        if (answer->known[i].awaited) {
            used += (size_t)snprintf(text + used, RESYNC_SIZE - used, "%s %" PRIx64,
                used > begun ? "," : "", answer->known[i].node);
        }
    }
    if (used == begun) {
        (void)snprintf(text + used, RESYNC_SIZE - used, " %s", rest);
    }
}

/* Describes lost data or an uncertain end of the log. If there are both, only the loss. */
static void fill_resync(struct answer *answer)
{
    const struct driver_status *driver = &answer->status.driver;
    char *text = answer->resync;
    if (driver->loss != 0 && driver->install_to > 0) {
        (void)snprintf(text, RESYNC_SIZE,
            "has lost data and copies it from the other members: %" PRIu64 " of %" PRIu64
            " entries",
            driver->stored_index, driver->install_to);
        answer->group.refill = text;
    } else if (driver->loss != 0) {
        (void)snprintf(text, RESYNC_SIZE, "has lost data and waits for");
        name_awaited(answer, "a leader to copy it from", text);
        answer->group.refill = text;
    } else if (driver->is_uncertain) {
        (void)snprintf(text, RESYNC_SIZE, "is uncertain about the end of its log and waits for");
        name_awaited(answer, "a leader to bring it up to date", text);
        answer->group.doubt = text;
    }
}

static void fill_members(const struct service *service, struct answer *answer)
{
    unsigned count = driver_members(group_driver(service->group), answer->known);
    for (unsigned i = 0; i < count; i++) {
        fill_member(service, &answer->known[i], &answer->members[i]);
        answer->member_list[i] = &answer->members[i];
    }
    answer->group.n_members = count;
    answer->group.members = answer->member_list;
    fill_resync(answer);
}

static void fill_digests(struct answer *answer)
{
    const struct digests *digests = answer->status.digests;
    for (size_t i = 0; i < digests->count; i++) {
        Zhurnal__V1__DigestAt *at = &answer->digests[i];
        zhurnal__v1__digest_at__init(at);
        at->index = digests->at[i].index;
        at->digest.data = (uint8_t *)digests->at[i].digest;
        at->digest.len = SHA256_SIZE;
        answer->digest_list[i] = at;
    }
    answer->group.n_digests = digests->count;
    answer->group.digests = answer->digest_list;
}

static void fill_files(const struct file_counts *counts, Zhurnal__V1__FilesStatus *out)
{
    zhurnal__v1__files_status__init(out);
    out->compared = counts->compared;
    out->missing = (uint32_t)counts->missing;
    out->unfetched = (uint32_t)counts->unfetched;
    out->backup_missing = (uint32_t)counts->backup_missing;
}

/* Adds the failures. They may name a file of any school, so a front end must not get them. */
static void name_failed_files(const struct file_counts *counts, Zhurnal__V1__FilesStatus *out)
{
    if (counts->unfetched > 0) {
        out->failure = (char *)counts->failure.text;
    }
    if (counts->backup_missing > 0) {
        out->backup_failure = (char *)counts->backup_failure.text;
    }
}

/* Paths and failures are included only if `whole`: they are for those who run the machine. */
static void fill_erasure(
    const Zhurnal__V1__ErasureStatus *erasure, bool whole, Zhurnal__V1__ErasureStatus *out)
{
    *out = *erasure;
    if (!whole) {
        out->n_copies = out->more_copies = 0;
        out->scrub_failure = (char *)protobuf_c_empty_string;
    }
}

static void fill_left_backups(
    const struct backup_findings *findings, struct answer *answer, Zhurnal__V1__StatusResponse *out)
{
    out->left_backups = answer->left_list;
    for (unsigned i = 0; findings != NULL && i < findings->count; i++) {
        Zhurnal__V1__LeftBackup *left = &answer->left[i];
        zhurnal__v1__left_backup__init(left);
        left->name = (char *)findings->at[i].name;
        left->reason = findings->at[i].reason;
        left->last_index = findings->at[i].last_index;
        if (left->reason != ZHURNAL__V1__LEFT_REASON__LEFT_REASON_UNSPECIFIED) {
            answer->left_list[out->n_left_backups++] = left;
        }
    }
}

static void fill_refused(
    const struct node_config *config, struct answer *answer, Zhurnal__V1__StatusResponse *out)
{
    for (unsigned i = 0; i < config->refused_count; i++) {
        const struct config_refused *refused = &config->refused[i];
        answer->refuses[i] = answer->refused[i];
        (void)snprintf(answer->refused[i], sizeof answer->refused[i], "%s %s",
            identity_kind_text(refused->kind), refused->name);
    }
    out->n_refuses = config->refused_count;
    out->refuses = answer->refuses;
}

/* Returns false without memory. */
static bool fill_crashes(struct arena *arena, Zhurnal__V1__StatusResponse *out)
{
    struct crash_note note;
    for (size_t at = 0, room = 0; crash_note_next(&at, &note);) {
        Zhurnal__V1__Crash crash = ZHURNAL__V1__CRASH__INIT;
        crash.work = (char *)arena_copy(arena, note.kind, sizeof note.kind);
        crash.school = note.school;
        crash.index = note.index;
        crash.count = note.crashes;
        crash.last_ms = note.last_ms;
        crash.refused = note.fate == CRASH_REFUSED || note.fate == CRASH_AWAITS_OTHERS;
        Zhurnal__V1__Crash *copy = (void *)arena_copy(arena, &crash, sizeof crash);
        out->crashes =
            arena_grow(arena, out->crashes, out->n_crashes, sizeof(Zhurnal__V1__Crash *), &room);
        if (crash.work == NULL || copy == NULL || out->crashes == NULL) {
            return false;
        }
        out->crashes[out->n_crashes++] = copy;
    }
    return true;
}

static int encode_status(
    const struct service *service, bool whole, bool is_for_some_schools, struct buffer *out)
{
    struct arena arena;
    struct answer answer = {.status = group_status(service->group), .groups = {&answer.group}};
    Zhurnal__V1__StatusResponse response = ZHURNAL__V1__STATUS_RESPONSE__INIT;
    fill_group(service, &answer.status, &answer.group);
    fill_members(service, &answer);
    fill_digests(&answer);
    fill_node(service, &response);
    fill_certificates(service, &response);
    if (!is_for_some_schools) {
        fill_refused(service->config, &answer, &response);
        fill_files(&service->file_counts, &answer.files);
        response.files = &answer.files;
        response.reads_lost = service->read_counts.lost;
    }
    if (whole) {
        fill_left_backups(service->backup_findings, &answer, &response);
        name_failed_files(&service->file_counts, &answer.files);
        response.reports_failure = (char *)service->failed_report.shown.text;
        response.uploads_failure = (char *)service->failed_upload.shown.text;
        response.schools = service->schools;
        const struct read_counts *reads = &service->read_counts;
        response.reads_failure =
            (char *)(reads->failure.status != STATUS_OK ? reads->failure.text
                                                        : reads->keep_failure.text);
    }
    if (service->erasure != NULL) {
        fill_erasure(service->erasure, whole, &answer.erasure);
        response.erasure = &answer.erasure;
    }
    response.disk_full = answer.status.full;
    response.n_groups = 1;
    response.groups = answer.groups;
    arena_init(&arena, SIGNED_SETTINGS_ARENA);
    uint8_t *room = !whole ||
            (cluster_fill_signed_settings(service, &arena, &response) &&
                fill_crashes(&arena, &response))
        ? buffer_reserve(out, zhurnal__v1__status_response__get_packed_size(&response))
        : NULL;
    if (room != NULL) {
        buffer_commit(out, zhurnal__v1__status_response__pack(&response, room));
    }
    arena_reset(&arena);
    return room != NULL ? STATUS_OK : STATUS_NO_MEMORY;
}

int service_status(const struct service *service, bool whole, struct buffer *out)
{
    return encode_status(service, whole, false, out);
}

/* On its own machine, zhurnalctl check calls with the node's certificate. */
bool service_admits(const struct service *service, struct rpc_call *call)
{
    const struct identity *caller = rpc_call_identity(call);
    bool is_self = caller != NULL && caller->kind == IDENTITY_NODE &&
        caller->node == service->store->state.identity.node;
    return is_self || service->peers == NULL || peers_admit(service->peers, call);
}

void service_refuse_non_member(struct rpc_call *call)
{
    const struct service *service = rpc_call_context(call);
    const struct identity *caller = rpc_call_identity(call);
    if (caller == NULL || caller->kind != IDENTITY_NODE) {
        rpc_call_finish(call, GRPC_PERMISSION_DENIED,
            "only nodes may call this service: use the services of zhurnal.v1", bytes_of(NULL, 0));
    } else if (service->peers == NULL) {
        rpc_call_finish(call, GRPC_UNAVAILABLE, "this node is stopping", bytes_of(NULL, 0));
    } else {
        (void)peers_admit(service->peers, call);
    }
}

static void on_status(struct rpc_call *call, const ProtobufCMessage *message, struct bytes encoded)
{
    (void)encoded;
    static const struct error no_memory = {.status = STATUS_NO_MEMORY, .text = "out of memory"};
    const Zhurnal__V1__StatusRequest *request = (const void *)message;
    const struct service *service = rpc_call_context(call);
    const struct identity *caller = rpc_call_identity(call);
    struct buffer answer = {0};
    if (!service_admits(service, call) || !epoch_admit(call, request->epoch)) {
        return;
    }
    /* Apply the entries that were held back: a caller that finds this node behind asks again. */
    (void)group_catch_up(service->group);
    /* Portals and backup copies need not know the other callers. An auditor of some schools would
     * learn of the other schools from the callers' names. */
    const bool audits_some = caller != NULL && identity_audits_some(caller);
    const bool whole = caller != NULL && caller->kind != IDENTITY_FRONTEND &&
        caller->kind != IDENTITY_WITNESS && !audits_some;
    if (encode_status(service, whole, audits_some, &answer) != STATUS_OK) {
        rpc_call_fail(call, &no_memory);
    } else if (rpc_call_send_encoded(call, buffer_bytes(&answer)) == STATUS_OK) {
        rpc_call_finish(call, GRPC_OK, NULL, bytes_of(NULL, 0));
    }
    buffer_deinit(&answer);
}

static const struct rpc_method methods[] = {
    {.path = "/zhurnal.v1.ClusterService/Status",
        .kind = RPC_UNARY,
        .vital = true,
        .request_max = SERVICE_QUERY_MAX,
        .request = &zhurnal__v1__status_request__descriptor,
        .on_message = on_status},
};

int service_cluster_register(struct service *service, struct rpc_server *server)
{
    return rpc_server_register(server, methods, sizeof methods / sizeof *methods, service);
}
