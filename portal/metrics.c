#include "portal/metrics.h"

#include "base/time_units.h"
#include "base/version.h"
#include "portal/api/answer.h"
#include "portal/notifications/courier.h"
#include "portal/site_routes.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/resource.h>
#include <sys/time.h>

enum { HTTP_TOO_LARGE = 413 };

static void begin(FILE *out, const char *name, const char *type, const char *help)
{
    (void)fprintf(
        out, "# HELP zhurnal_portal_%s %s\n# TYPE zhurnal_portal_%s %s\n", name, help, name, type);
}

static void write_portal(FILE *out, const struct site *site)
{
    const struct site_school *school;
    int64_t ends_s = site->certificate.not_after_s;
    TAILQ_FOREACH (school, &site->schools, link) {
        if (school->is_open && school->portal.certificate.not_after_s < ends_s) {
            ends_s = school->portal.certificate.not_after_s;
        }
    }
    begin(out, "info", "gauge", "The version of the program.");
    (void)fprintf(out, "zhurnal_portal_info{version=\"%s\"} 1\n", zhurnal_version);
    begin(out, "healthy", "gauge", "1 if /health answers 200.");
    (void)fprintf(out, "zhurnal_portal_healthy %d\n", site_routes_is_healthy(site));
    begin(out, "address_works", "gauge", "1 if the portal reaches its public address.");
    probe_write_metric(site->probe, "zhurnal_portal_address_works", out);
    begin(out, "address_visited", "gauge",
        "1 if a browser has come through the public address since the last restore.");
    probe_write_browsers(
        site->probe, district_said(site->district)->epoch, "zhurnal_portal_address_visited", out);
    begin(out, "certificate_end_seconds", "gauge",
        "When a certificate expires, in seconds since 1970.");
    (void)fprintf(
        out, "zhurnal_portal_certificate_end_seconds{use=\"cluster\"} %" PRId64 "\n", ends_s);
    if (http_certificate_ends_ms(site->http) != 0) {
        (void)fprintf(out, "zhurnal_portal_certificate_end_seconds{use=\"https\"} %" PRId64 "\n",
            http_certificate_ends_ms(site->http) / MS_IN_S);
    }
    probe_write_ends(site->probe, "zhurnal_portal_certificate_end_seconds", out);
    begin(out, "alerts_failing", "gauge", "1 if e-mails to the administrator cannot be sent.");
    (void)fprintf(
        out, "zhurnal_portal_alerts_failing %d\n", alerts_failure(site->alerts)[0] != '\0');
    begin(out, "open_pages", "gauge",
        "Open browser pages, by how they learn of changes: by a stream (watch) or by polling "
        "(ask).");
    (void)fprintf(out,
        "zhurnal_portal_open_pages{how=\"watch\"} %u\nzhurnal_portal_open_pages{how=\"ask\"} %u\n",
        site->shared.watches, site->shared.asking_pages);
    begin(out, "answers_total", "counter", "Answers to browsers, by the class of their status.");
    for (unsigned first = 2; first < HTTP_STATUS_CLASSES; first++) {
        (void)fprintf(out, "zhurnal_portal_answers_total{status=\"%uxx\"} %" PRIu64 "\n", first,
            http_answers(site->http, first));
    }
}

static void write_requests(FILE *out, const struct request_sums *total)
{
    uint64_t count = 0, sum_ms = 0;
    begin(out, "request_seconds", "histogram", "How long the requests of people's screens took.");
    for (size_t i = 0; i < REQUEST_TIMES_BUCKETS; i++) {
        count += total->all.counts[i];
        sum_ms += total->all.sums_ms[i];
        if (i < REQUEST_TIMES_BUCKETS - 1) {
            (void)fprintf(out, "zhurnal_portal_request_seconds_bucket{le=\"%g\"} %" PRIu64 "\n",
                (double)request_times_limits_ms[i] / MS_IN_S, count);
        }
    }
    (void)fprintf(out,
        "zhurnal_portal_request_seconds_bucket{le=\"+Inf\"} %" PRIu64 "\n"
        "zhurnal_portal_request_seconds_sum %.3f\n"
        "zhurnal_portal_request_seconds_count %" PRIu64 "\n",
        count, (double)sum_ms / MS_IN_S, count);
    begin(out, "request_failures_total", "counter",
        "Requests of signed-in people that have failed, or were refused because of overload.");
    (void)fprintf(out, "zhurnal_portal_request_failures_total %" PRIu64 "\n", total->failed);
}

static void write_overload(FILE *out, const struct site *site)
{
    const struct read_queue *queue = &site->admission.queue;
    begin(out, "reads_waiting", "gauge", "Reads that wait for their turn.");
    (void)fprintf(out, "zhurnal_portal_reads_waiting %u\n", queue->all.waiting);
    begin(
        out, "overload_refusals_total", "counter", "Reads that were refused because of overload.");
    (void)fprintf(out,
        "zhurnal_portal_overload_refusals_total{kind=\"screen\"} %" PRIu64 "\n"
        "zhurnal_portal_overload_refusals_total{kind=\"background\"} %" PRIu64 "\n",
        queue->screen_refusals, queue->background_refusals);
    begin(out, "hash_refusals_total", "counter",
        "Refusals because too many passwords waited for their hash.");
    (void)fprintf(
        out, "zhurnal_portal_hash_refusals_total %" PRIu64 "\n", site->shared.hash_refusals);
}

/* Reports only the loop's thread: the process's time would include the pool's heavy work. */
static void write_loop_cpu(FILE *out)
{
    struct rusage used = {0};
    struct timeval sum;
    (void)getrusage(RUSAGE_THREAD, &used);
    timeradd(&used.ru_utime, &used.ru_stime, &sum);
    begin(out, "loop_cpu_seconds_total", "counter",
        "CPU time of the thread that serves all requests.");
    (void)fprintf(
        out, "zhurnal_portal_loop_cpu_seconds_total %ld.%06ld\n", sum.tv_sec, sum.tv_usec);
}

static void write_schools(FILE *out, const struct site *site)
{
    static const char *const results[SIGN_IN_RESULTS] = {[SIGN_IN_OK] = "ok",
        [SIGN_IN_REFUSED] = "refused",
        [SIGN_IN_LIMITED] = "limited",
        [SIGN_IN_FAILED] = "failed"};
    const struct site_school *school;
    begin(out, "school_healthy", "gauge", "1 if people can use the school.");
    TAILQ_FOREACH (school, &site->schools, link) {
        (void)fprintf(out, "zhurnal_portal_school_healthy{school=\"%" PRIu64 "\"} %d\n",
            school->portal.config.school, school->health.fault == FAULT_NONE);
    }
    begin(out, "school_fault", "gauge", "1 for each school that has a fault, with its name.");
    TAILQ_FOREACH (school, &site->schools, link) {
        if (school->health.fault != FAULT_NONE) {
            (void)fprintf(out,
                "zhurnal_portal_school_fault{school=\"%" PRIu64 "\",fault=\"%s\"} 1\n",
                school->portal.config.school, health_word(school->health.fault));
        }
    }
    begin(out, "sessions", "gauge", "Sessions in the portal's memory.");
    TAILQ_FOREACH (school, &site->schools, link) {
        (void)fprintf(out, "zhurnal_portal_sessions{school=\"%" PRIu64 "\"} %zu\n",
            school->portal.config.school, school->portal.sessions.count);
    }
    begin(out, "sign_ins_total", "counter", "Attempts to sign in, by their result.");
    TAILQ_FOREACH (school, &site->schools, link) {
        for (size_t i = 0; i < SIGN_IN_RESULTS; i++) {
            (void)fprintf(out,
                "zhurnal_portal_sign_ins_total{school=\"%" PRIu64 "\",result=\"%s\"} %" PRIu64 "\n",
                school->portal.config.school, results[i], school->portal.sign_ins[i]);
        }
    }
}

static void write_notifications(FILE *out, const struct site *site)
{
    Zhurnal__V1__PortalSchool sum;
    site_routes_sum_notifications(site, &sum);
    begin(out, "notices_waiting", "gauge",
        "Notifications that the portal has queued and not yet sent.");
    (void)fprintf(out, "zhurnal_portal_notices_waiting %" PRIu32 "\n", sum.waiting_notices);
    begin(out, "notices_stuck", "gauge", "1 if nothing can be sent on the channel.");
    for (int channel = COURIER_EMAIL; channel < COURIER_CHANNELS; channel++) {
        if ((sum.channels >> channel & 1) != 0) {
            (void)fprintf(out, "zhurnal_portal_notices_stuck{channel=\"%s\"} %" PRIu32 "\n",
                courier_channel_name((enum courier_channel)channel),
                sum.stuck_channels >> channel & 1);
        }
    }
}

static void take_metrics(const struct site *site, struct http_request *request)
{
    char *text = NULL;
    size_t size = 0;
    FILE *out = open_memstream(&text, &size);
    if (out != NULL) {
        write_portal(out, site);
        write_requests(out, &site->request_times.total);
        write_overload(out, site);
        write_loop_cpu(out);
        write_schools(out, site);
        write_notifications(out, site);
    }
    bool is_written = out != NULL && fclose(out) == 0;
    const struct http_answer answer = {
        .status = answer_status(is_written ? GRPC_OK : GRPC_UNAVAILABLE),
        .body = bytes_of(text, is_written ? size : 0),
        .headers = {{"Content-Type", "text/plain; version=0.0.4; charset=utf-8"}}};
    http_answer(request, &answer);
    free(text);
}

void portal_metrics_take(void *arg, struct http_request *request)
{
    static const char missing[] = "There are /metrics and /health.\n";
    if (strcmp(request->path, "/metrics") == 0) {
        take_metrics(arg, request);
    } else if (strcmp(request->path, "/health") == 0) {
        site_routes_take_health(arg, request);
    } else {
        http_answer(request,
            &(struct http_answer){
                .status = answer_status(GRPC_NOT_FOUND), .body = bytes_of_text(missing)});
    }
}

unsigned portal_metrics_refuse_large(void *arg, struct http_request *request)
{
    (void)arg;
    (void)request;
    return HTTP_TOO_LARGE;
}
