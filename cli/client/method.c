#include "cli/client/method.h"

#include "base/time/time_units.h"
#include "cli/common/object_table.h"
#include "cli/common/text.h"
#include "proto/codec/json.h"
#include <zhurnal/v1/account.pb-c.h>
#include <zhurnal/v1/act.pb-c.h>
#include <zhurnal/v1/backup.pb-c.h>
#include <zhurnal/v1/cluster.pb-c.h>
#include <zhurnal/v1/file.pb-c.h>
#include <zhurnal/v1/journal.pb-c.h>
#include <zhurnal/v1/log.pb-c.h>
#include <zhurnal/v1/notice.pb-c.h>
#include <zhurnal/v1/proof.pb-c.h>
#include <zhurnal/v1/reads.pb-c.h>
#include <zhurnal/v1/report.pb-c.h>
#include <zhurnal/v1/watch.pb-c.h>

#include <jansson.h>

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* A service that the contract gets is added here. */
static const ProtobufCServiceDescriptor *const services[] = {
    &zhurnal__v1__journal_service__descriptor,
    &zhurnal__v1__account_service__descriptor,
    &zhurnal__v1__notice_service__descriptor,
    &zhurnal__v1__log_service__descriptor,
    &zhurnal__v1__cluster_service__descriptor,
    &zhurnal__v1__report_service__descriptor,
    &zhurnal__v1__backup_service__descriptor,
    &zhurnal__v1__file_service__descriptor,
    &zhurnal__v1__reads_service__descriptor,
    &zhurnal__v1__witness_service__descriptor,
    &zhurnal__v1__act_service__descriptor,
    &zhurnal__v1__watch_service__descriptor,
};
enum { SERVICE_COUNT = sizeof services / sizeof *services };

bool method_find(const char *name, struct method *method)
{
    const char *slash = strrchr(name, '/');
    const char *wanted = slash != NULL ? slash + 1 : name;
    size_t size = slash != NULL ? (size_t)(slash - name) : 0;
    for (size_t i = 0; i < SERVICE_COUNT; i++) {
        const ProtobufCServiceDescriptor *service = services[i];
        if (slash != NULL &&
            (strlen(service->short_name) != size || memcmp(service->short_name, name, size) != 0)) {
            continue;
        }
        method->descriptor = protobuf_c_service_descriptor_get_method_by_name(service, wanted);
        if (method->descriptor != NULL) {
            snprintf(method->path, sizeof method->path, "/%s/%s", service->name, wanted);
            return true;
        }
    }
    return false;
}

void method_list(FILE *out)
{
    for (size_t i = 0; i < SERVICE_COUNT; i++) {
        for (unsigned j = 0; j < services[i]->n_methods; j++) {
            (void)fprintf(out, "%s/%s\n", services[i]->short_name, services[i]->methods[j].name);
        }
    }
}

/* ---- calling ---- */

struct method_run {
    struct cli_session *session;
    const struct method_taker *taker;
    unsigned answers;
    int code; /* The exit code of the last take(). */
    struct outcome outcome;
    struct rpc_result result;
    char sentence[RPC_SENTENCE_MAX];
};

static int print(void *arg, const ProtobufCMessage *message)
{
    const struct context *context = arg;
    json_t *object = json_of(message);
    char *line = context->json ? json_line(object) : NULL;
    bool printed = context->json
        ? line != NULL && puts(line) != EOF
        : object != NULL && object_table_write(object, text_columns(stdout), stdout) == STATUS_OK;
    free(line);
    json_decref(object);
    printed = printed && fflush(stdout) == 0; /* A stream may wait for hours for its next one. */
    if (!printed && !ferror(stdout)) {
        say("the answer cannot be shown: out of memory");
    }
    return printed ? EXIT_OK : EXIT_REFUSED;
}

static void on_message(
    struct rpc_stream *stream, const ProtobufCMessage *message, struct bytes encoded)
{
    struct method_run *run = rpc_stream_user(stream);
    (void)encoded;
    if (run->code != EXIT_OK) {
        return; /* The call is being cancelled. */
    }
    run->answers++;
    run->code = run->taker->take(run->taker->arg, message);
    if (run->code != EXIT_OK) {
        rpc_stream_cancel(stream);
    }
}

static void on_status(struct rpc_stream *stream, const struct rpc_result *result)
{
    struct method_run *run = rpc_stream_user(stream);
    run->result = outcome_note(&run->outcome, result);
    snprintf(run->sentence, sizeof run->sentence, "%s", run->result.sentence);
    uv_stop(&run->session->loop);
}

/* False: the call could not be made. */
static bool call_once(
    struct method_run *run, const struct method *method, const ProtobufCMessage *request)
{
    struct cli_session *session = run->session;
    struct rpc_channel *channel = session_channel(session, session->current);
    const struct rpc_stream_options options = {.path = method->path,
        .response = method->descriptor->output,
        .timeout_ms = session->context->timeout_s * MS_IN_S,
        .has_max_age = session->max_age.is_set,
        .max_age_ms = session->max_age.ms,
        .on_message = on_message,
        .on_status = on_status,
        .user = run};
    if (channel == NULL || rpc_unary_start(channel, &options, request) == NULL) {
        say("the call cannot be made");
        return false;
    }
    (void)uv_run(&session->loop, UV_RUN_DEFAULT); /* on_status() stops it. */
    return true;
}

int method_call(
    struct cli_session *session, const struct method *method, const ProtobufCMessage *request)
{
    const struct method_taker printer = {.take = print, .arg = (void *)session->context};
    return method_call_with(session, method, request, &printer);
}

int method_call_with(struct cli_session *session, const struct method *method,
    const ProtobufCMessage *request, const struct method_taker *taker)
{
    struct method_run run = {.session = session, .taker = taker, .outcome = outcome_of(request)};
    for (unsigned tries = 0; tries < session->context->endpoint_count; tries++) {
        if (!call_once(&run, method, request)) {
            return run.outcome.is_unknown ? say_failure(run.result.code, run.sentence)
                                          : EXIT_REFUSED;
        }
        if (run.code != EXIT_OK || run.result.code == GRPC_OK) {
            return run.code;
        }
        if ((run.result.code != GRPC_UNAVAILABLE && !run.outcome.needs_other_node) ||
            run.answers > 0) {
            break;
        }
        session_next(session);
    }
    return say_failure(run.result.code, run.sentence);
}
