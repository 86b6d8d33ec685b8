#include "node/service/metrics.h"

#include "base/version.h"
#include "journal/scan.h"
#include "rpc/cluster/health/served.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>

static const double us_in_s = 1e6;
static const double ms_in_s = 1e3;

void metrics_count_call(struct metrics *metrics, const char *path, enum grpc_code code)
{
    unsigned i = 0;
    while (i < metrics->method_count && metrics->methods[i].path != path) {
        i++;
    }
    if (i == RPC_METHODS_MAX || (unsigned)code >= METRICS_CODES) {
        return;
    }
    metrics->method_count += i == metrics->method_count;
    metrics->methods[i].path = path;
    metrics->methods[i].calls[code]++;
}

static void begin(FILE *out, const char *name, const char *type, const char *help)
{
    (void)fprintf(out, "# HELP zhurnal_%s %s\n# TYPE zhurnal_%s %s\n", name, help, name, type);
}

static void gauge(FILE *out, const char *name, const char *help, double value)
{
    begin(out, name, "gauge", help);
    (void)fprintf(out, "zhurnal_%s %.15g\n", name, value);
}

static void counter(FILE *out, const char *name, const char *help, uint64_t value)
{
    begin(out, name, "counter", help);
    (void)fprintf(out, "zhurnal_%s %" PRIu64 "\n", name, value);
}

static void durations(
    FILE *out, const char *name, const char *help, const struct histogram *histogram)
{
    uint64_t count = 0;
    begin(out, name, "histogram", help);
    for (unsigned i = 0; i < HISTOGRAM_BOUNDS; i++) {
        count += histogram->counts[i];
        (void)fprintf(out, "zhurnal_%s_bucket{le=\"%g\"} %" PRIu64 "\n", name,
            (double)histogram_bounds_us[i] / us_in_s, count);
    }
    count += histogram->counts[HISTOGRAM_BOUNDS];
    (void)fprintf(out,
        "zhurnal_%s_bucket{le=\"+Inf\"} %" PRIu64
        "\nzhurnal_%s_sum %.15g\nzhurnal_%s_count %" PRIu64 "\n",
        name, count, name, (double)histogram->sum_us / us_in_s, name, count);
}

static void write_log(FILE *out, const struct group_status *status)
{
    const struct driver_status *driver = &status->driver;
    gauge(out, "leader", "1 if this node leads", driver->role == DRIVER_LEADER);
    gauge(out, "leader_known", "1 if this node knows a leader", driver->leader != 0);
    gauge(out, "term", "the term of the cluster", (double)driver->term);
    gauge(out, "committed_index", "the newest committed entry that this node knows of",
        (double)driver->commit_index);
    gauge(out, "stored_index", "the newest entry that this node has flushed",
        (double)driver->stored_index);
    gauge(out, "applied_index", "the newest entry that this node has applied",
        (double)status->applied.index);
    gauge(out, "behind_entries", "committed entries that this node has not applied",
        driver->commit_index > status->applied.index
            ? (double)(driver->commit_index - status->applied.index)
            : 0);
    gauge(out, "parked", "1 if committed entries are not applied", status->parked != STATUS_OK);
    gauge(out, "log_in_doubt",
        "1 if the log may have lost its end, so the node does not vote until all other voters have "
        "answered or a leader has updated it",
        status->driver.is_uncertain);
    gauge(out, "waiting_writes", "writes that wait for an answer", (double)status->waiting);
    durations(out, "commit_seconds",
        "time from the timestamp of a write to its verdict, on the leader", status->commits);
}

static void write_members(FILE *out, const struct metrics *metrics)
{
    struct driver_member members[DRIVER_MEMBERS_MAX];
    struct group *group = metrics->service->group;
    unsigned count = driver_members(group_driver(group), members);
    unsigned voters = 0;
    int64_t ahead_ms;
    for (unsigned i = 0; i < count; i++) {
        voters += members[i].voter;
    }
    gauge(out, "voters", "members that vote", voters);
    begin(
        out, "clock_ahead_seconds", "gauge", "by how much a member's clock is ahead of the others");
    for (unsigned i = 0; i < count; i++) {
        if (group_clock_ahead(group, members[i].node, &ahead_ms)) {
            (void)fprintf(out, "zhurnal_clock_ahead_seconds{member=\"%" PRIx64 "\"} %.3f\n",
                members[i].node, (double)ahead_ms / ms_in_s);
        }
    }
    begin(out, "silent_seconds", "gauge", "time since this node last heard from a member");
    for (unsigned i = 0; i < count; i++) {
        const struct peers *peers = metrics->service->peers;
        bool self = members[i].node == metrics->service->store->state.identity.node;
        int64_t silent_ms =
            self || peers == NULL ? -1 : peers_standing(peers, members[i].node).heard_ms_ago;
        if (silent_ms >= 0) {
            (void)fprintf(out, "zhurnal_silent_seconds{member=\"%" PRIx64 "\"} %.3f\n",
                members[i].node, (double)silent_ms / ms_in_s);
        }
    }
}

static void write_machine(FILE *out, const struct metrics *metrics, bool full)
{
    const struct service *service = metrics->service;
    const struct histogram flushes = writer_durations(metrics->writer);
    gauge(out, "disk_size_bytes", "size of the disk of the data directory",
        (double)service->disk.size);
    gauge(out, "disk_free_bytes", "free space on the disk of the data directory",
        (double)service->disk.left);
    gauge(out, "job_stuck", "1 if an operation does not finish, for example on a disk that hangs",
        service->stuck.what != NULL);
    gauge(out, "disk_full", "1 if the log or the views cannot grow", full);
    gauge(
        out, "log_damaged", "1 if a record of the log cannot be read", service->damaged_index != 0);
    gauge(out, "log_differs", "1 if the log differs from its hashes",
        log_differs_index(service->log_differs) != 0);
    counter(out, "log_mended_total",
        "how often damaged records of the log were copied from another member", service->repaired);
    gauge(out, "certificate_expiry_timestamp_seconds", "when the node's certificate expires",
        (double)service->certificate.not_after_s);
    gauge(out, "authority_expiry_timestamp_seconds", "when the CA's certificate expires",
        (double)service->authority.not_after_s);
    gauge(out, "backup_failing", "1 if the last backup failed, or its disk is not mounted",
        service->backup_failure != NULL && service->backup_failure[0] != '\0');
    gauge(out, "backup_interval_seconds", "how often the node saves a backup; 0: it makes none",
        (double)service->backup_every_ms / ms_in_s);
    gauge(out, "backup_timestamp_seconds", "when the node made its newest backup; 0: there is none",
        (double)service->backup_ms / ms_in_s);
    durations(out, "flush_seconds", "duration of writes to disk, including their flush", &flushes);
}

static void write_views(FILE *out, const struct journal *journal)
{
    gauge(out, "views_calm",
        "1 if the views would survive a power cut; 0 on a leader under a heavy load",
        views_are_flushed(&journal->views));
    gauge(out, "views_unchecked_parts", "parts of the views that were not checked since the start",
        (double)scan_count_unchecked(journal));
}

static void write_files(FILE *out, const struct file_counts *counts)
{
    gauge(out, "files_missing", "homework files of which this node has no good copy",
        (double)counts->missing);
    gauge(out, "files_unfetched",
        "missing or damaged homework files that this node could not fetch from another member",
        (double)counts->unfetched);
    gauge(out, "backup_files_missing",
        "homework files of the newest backup that are missing from the backup directory",
        (double)counts->backup_missing);
    counter(out, "files_uploaded_total", "uploads that this node has confirmed", counts->uploads);
    counter(out, "files_mended_total",
        "missing or damaged homework files that this node has found and fetched", counts->repaired);
    counter(out, "files_removed_total", "copies of homework files that this node has removed",
        counts->removed);
}

static void write_reads(FILE *out, const struct read_counts *counts)
{
    counter(out, "reads_lost_total",
        "reads that were answered, but could not be recorded in the access log", counts->lost);
    gauge(out, "reads_failing", "1 if the access log cannot be written or copied",
        counts->failure.status != STATUS_OK || counts->keep_failure.status != STATUS_OK);
}

static void write_results(FILE *out, const struct service *service)
{
    unsigned overdue = 0;
    for (size_t i = 0; service->schools != NULL && i < service->schools->n_schools; i++) {
        overdue += service->schools->schools[i]->overdue_ms != 0;
    }
    gauge(out, "schools_with_overdue_notices",
        "schools with notifications that have waited a day for a portal to queue them", overdue);
    gauge(out, "reports_failing", "1 if reports fail by a fault of this node",
        service->failed_report.shown.status != STATUS_OK);
    gauge(out, "uploads_failing", "1 if this node cannot store homework files",
        service->failed_upload.shown.status != STATUS_OK || service->disk.lacks_inodes);
}

static void write_erasure(FILE *out, const Zhurnal__V1__ErasureStatus *erasure)
{
    bool is_open = erasure != NULL && erasure->open_index > erasure->clean_index;
    gauge(out, "erasure_open_timestamp_seconds",
        "time of the oldest erasure record whose texts this node may still hold; 0: there is none",
        is_open ? (double)erasure->open_ms / ms_in_s : 0);
}

/* Counts the callers as zhurnalctl check would if only this node answered. */
static void write_callers(FILE *out, const struct service *service)
{
    struct health_callers found = {0};
    struct buffer encoded = {0};
    Zhurnal__V1__StatusResponse *status = service_status(service, true, &encoded) == STATUS_OK
        ? zhurnal__v1__status_response__unpack(NULL, encoded.size, encoded.bytes)
        : NULL;
    if (status != NULL) {
        found = health_count_callers(status);
        gauge(out, "schools_without_address",
            "schools that had a portal, and have no working address", served_count_out(status));
    }
    zhurnal__v1__status_response__free_unpacked(status, NULL);
    buffer_deinit(&encoded);
    begin(out, "frontend_certificate_expiry_timestamp_seconds", "gauge",
        "when the first of the certificates expires that front ends use at this node");
    if (found.first_end_ms != 0) {
        (void)fprintf(out, "zhurnal_frontend_certificate_expiry_timestamp_seconds %.15g\n",
            (double)found.first_end_ms / ms_in_s);
    }
    gauge(out, "needs_attention",
        "1 if zhurnalctl check would not say OK; known only while a portal reports to this node",
        service->needs_attention);
    gauge(out, "portals", "portals that have reported to this node in the last minute",
        found.reporting);
}

static void write_calls(FILE *out, const struct metrics *metrics)
{
    struct rpc_server_stats stats;
    rpc_server_stats(metrics->server, &stats);
    gauge(out, "connections", "open connections", (double)stats.connections);
    gauge(out, "call_memory_bytes", "memory that calls use", (double)stats.held);
    counter(out, "refused_connections_total", "connections that were refused",
        metrics->refused_connections);
    counter(out, "limits_reached_total",
        "callers that reached one of their limits, each counted at most once a minute",
        metrics->limits_reached);
    begin(out, "calls_total", "counter", "calls that have ended, by method and status");
    for (unsigned i = 0; i < metrics->method_count; i++) {
        const struct metrics_method *method = &metrics->methods[i];
        for (unsigned code = 0; code < METRICS_CODES; code++) {
            if (method->calls[code] > 0) {
                (void)fprintf(out, "zhurnal_calls_total{method=\"%s\",status=\"%s\"} %" PRIu64 "\n",
                    method->path + 1, grpc_code_name((int)code), method->calls[code]);
            }
        }
    }
}

char *metrics_text(const struct metrics *metrics, size_t *size)
{
    const struct group_status status = group_status(metrics->service->group);
    char *text = NULL;
    FILE *out = open_memstream(&text, size);
    if (out == NULL) {
        return NULL;
    }
    begin(out, "build_info", "gauge", "the node's id and the version of its software");
    (void)fprintf(out, "zhurnal_build_info{node=\"%" PRIx64 "\",version=\"%s\"} 1\n",
        metrics->service->store->state.identity.node, zhurnal_version);
    write_log(out, &status);
    gauge(out, "clock_untrusted", "1 if no majority of the clocks agrees, as the leader knows",
        status.clock_untrusted);
    gauge(out, "clock_behind",
        "1 if the leader refuses writes, because the newest entry is ahead of the clocks",
        status.clock_behind);
    write_members(out, metrics);
    write_machine(out, metrics, status.full);
    write_views(out, &metrics->service->store->journal);
    write_files(out, &metrics->service->file_counts);
    write_reads(out, &metrics->service->read_counts);
    write_results(out, metrics->service);
    write_erasure(out, metrics->service->erasure);
    write_callers(out, metrics->service);
    write_calls(out, metrics);
    if (fclose(out) != 0) {
        free(text);
        return NULL;
    }
    return text;
}
