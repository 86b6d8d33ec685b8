/* ReportService. The first report of a school fills its tables, piece by piece: each
 * piece is one job of the pool, so other reads take their turn. */
#include "journal/reports/reports.h"
#include "node/service/access.h"
#include "node/service/read.h"
#include "node/service/report_fill.h"

struct report_read {
    struct read read;
    uint64_t school;
    struct query query;
    struct query_answer answer;
    int status; /* The status of the last run. */
    size_t sent;
};

static int run_report(struct read *read, const struct journal_reader *reader)
{
    struct report_read *report = (struct report_read *)read;
    arena_reset(&read->arena);
    int status = reports_run(reader, (const Zhurnal__V1__RunReportRequest *)read->request,
        &report->query, &read->arena, &report->answer, &read->err);
    read->objects = status == STATUS_OK
        ? read_objects_of_answer(reader, read->request, NULL, &read->arena)
        : NULL;
    report->status = status;
    return status;
}

static int send_next(struct report_read *report)
{
    Zhurnal__V1__RunReportResponse *part = &report->answer.parts[report->sent];
    part->age_ms = read_age_ms(&report->read);
    part->age_case = part->age_ms != RPC_AGE_UNKNOWN
        ? ZHURNAL__V1__RUN_REPORT_RESPONSE__AGE_AGE_MS
        : ZHURNAL__V1__RUN_REPORT_RESPONSE__AGE__NOT_SET;
    return rpc_call_send(report->read.call, &part->base);
}

/* Sends as many parts as the client takes now. on_writable sends the rest. */
static void send_parts(struct report_read *report)
{
    struct rpc_call *call = report->read.call;
    read_use(&report->read);
    while (report->sent < report->answer.count && rpc_call_writable(call) &&
        send_next(report) == STATUS_OK) {
        report->sent++;
    }
    if (report->sent == report->answer.count && rpc_call_is_open(call)) {
        rpc_call_finish(call, GRPC_OK, NULL, bytes_of(NULL, 0));
    }
    read_release(&report->read);
}

static void report_done(struct read *read)
{
    struct report_read *report = (struct report_read *)read;
    if (report->answer.count == 0) {
        read_at(read, 0);
    } else if (read_keep(read, read->arena.held)) {
        send_parts(report);
    }
}

static void report_end(struct read *read)
{
    const struct report_read *report = (const struct report_read *)read;
    read->err.status = report->status;
    failures_note_report(read->service, (const void *)read->request, &read->err);
    if (report->query.is_filling) {
        report_fill_go_on(read->service, report->school);
    }
}

static const struct read_hooks hooks = {.run = run_report, .done = report_done, .end = report_end};

static void on_run(struct rpc_call *call, const ProtobufCMessage *message, struct bytes encoded)
{
    const Zhurnal__V1__RunReportRequest *request = (const Zhurnal__V1__RunReportRequest *)message;
    struct error err;
    (void)encoded;
    if (access_read_schools(rpc_call_identity(call), request->actor, &request->school, 1, &err) !=
            STATUS_OK ||
        read_check_views(rpc_call_context(call), &err) != STATUS_OK) {
        read_fail(call, message, &err);
        return;
    }
    struct report_read *report = read_begin(call, message, &hooks, sizeof *report);
    if (report != NULL) {
        report->school = request->school;
        report->query = (struct query){.is_wanted = read_is_wanted,
            .arg = report,
            .disk_budget = report->read.service->config->reports_disk};
        read_count_as(&report->read, &pool_reports);
        read_start(&report->read, read_at_min_index);
    }
}

static void on_writable(struct rpc_call *call)
{
    struct report_read *report = rpc_call_user(call);
    if (report != NULL && !read_is_busy(&report->read) && report->answer.count > 0) {
        send_parts(report);
    }
}

static const struct rpc_method run_method = {.path = "/zhurnal.v1.ReportService/RunReport",
    .kind = RPC_SERVER_STREAM,
    .request_max = SERVICE_QUERY_MAX,
    .request = &zhurnal__v1__run_report_request__descriptor,
    .on_message = on_run,
    .on_writable = on_writable,
    .on_done = read_on_done};

int service_report_register(struct service *service, struct rpc_server *server)
{
    return rpc_server_register(server, &run_method, 1, service);
}
