#include "cli/client/session.h"

#include "base/duration.h"
#include "base/endpoint.h"
#include "base/links.h"
#include "base/node_name.h"
#include "base/time_units.h"
#include "cli/client/revoked_nodes.h"
#include "rpc/cluster/health/machine_name.h"

#include <errno.h>
#include <inttypes.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

enum { CONNECT_TIMEOUT_MS = 3000 };

/* Whether any session of this command has made a call, and whether any has reached a node. */
static _Atomic bool has_called, has_met_node;

bool session_take_max_age(void *arg, const char *text)
{
    int64_t ms = 0;
    if (strcmp(text, "0") != 0 && !duration_parse(text, &ms)) {
        say("--max-age is 0, or a time such as 2s, 5min or 1h, not '%s'", text);
        return false;
    }
    *(struct max_age *)arg = (struct max_age){.is_set = true, .ms = (uint64_t)ms};
    return true;
}

static bool has_file(const struct context *context, const char *name, const char *ending)
{
    char path[CLI_PATH_SIZE];
    (void)snprintf(path, sizeof path, "%s/%s%s", context->tls, name, ending);
    return access(path, F_OK) == 0;
}

bool session_is_of_district(const struct context *context)
{
    return context->tls != NULL && has_file(context, "ca", ".key") &&
        has_file(context, ENDPOINTS_FILE, "");
}

static void advise_on_caller(const struct context *context)
{
    static const char SCHOOL[] = "school-";
    const char *name = context->as != NULL ? context->as : context->usual;
    if (name != NULL && strncmp(name, SCHOOL, strlen(SCHOOL)) == 0 && context->cert == NULL &&
        session_is_of_district(context) && !has_file(context, name, ".pem")) {
        say("%s has no certificate %s. If it is an old copy, from before school add, bring it up "
            "to date: zhurnalctl --tls %s setup",
            context->tls, name, context->tls);
    }
}

int session_open(struct cli_session *session, const struct context *context)
{
    *session = (struct cli_session){.context = context};
    if (context->endpoint_count == 0 && context->tls != NULL && access(context->tls, X_OK) != 0) {
        say("the directory %s is missing, or cannot be read (%s). If it is kept on a disk of its "
            "own, connect that",
            context->tls, strerrordesc_np(errno));
        return EXIT_WRONG_USE;
    }
    if (context->endpoint_count == 0) {
        say("which node? give --endpoint HOST:PORT, or set ZHURNAL_ENDPOINTS");
        return EXIT_WRONG_USE;
    }
    advise_on_caller(context);
    int code = credentials_load(context, &session->tls, &session->settings, session->warning);
    if (code == EXIT_OK && uv_loop_init(&session->loop) != 0) {
        tls_context_destroy(session->tls);
        say("out of memory");
        code = EXIT_REFUSED;
    }
    if (code != EXIT_OK) {
        signed_settings_destroy(session->settings);
    } else {
        revoked_nodes_prepare(session);
    }
    return code;
}

static void on_closed(void *arg)
{
    ((struct cli_session *)arg)->closing--;
}

void session_close(struct cli_session *session)
{
    for (unsigned i = 0; i < ENDPOINTS_MAX; i++) {
        if (session->channels[i] != NULL) {
            session->closing++;
            rpc_channel_close(session->channels[i], on_closed, session);
        }
    }
    while (session->closing > 0) {
        uv_run(&session->loop, UV_RUN_ONCE);
    }
    uv_run(&session->loop, UV_RUN_DEFAULT);
    (void)uv_loop_close(&session->loop);
    tls_context_destroy(session->tls);
    signed_settings_destroy(session->settings);
}

static bool is_revoked(struct rpc_channel *channel, const struct identity *server)
{
    const struct cli_session *session = rpc_channel_user(channel);
    const bool is = revoked_nodes_refuse(session, server);
    has_met_node = has_met_node || !is;
    return is;
}

void session_advise_on_endpoints(const struct context *context)
{
    if (has_called && !has_met_node && !context->own_endpoints && session_is_of_district(context)) {
        say("no node of %s/" ENDPOINTS_FILE
            " has answered. If that is an old copy, the machines or the CA may have changed since. "
            "To update its list of nodes: zhurnalctl --tls %s setup --endpoint HOST:PORT",
            context->tls, context->tls);
    }
}

struct rpc_channel *session_channel(struct cli_session *session, unsigned endpoint)
{
    /* The loop's time is not updated between calls. A stale time would cause false time-outs. */
    uv_update_time(&session->loop);
    if (session->channels[endpoint] != NULL) {
        return session->channels[endpoint];
    }
    char host[ENDPOINT_SIZE];
    struct error err;
    const char *text = session->context->endpoints[endpoint];
    struct rpc_channel_options options = {.host = host,
        .tls = session->tls,
        .connect_timeout_ms =
            session->slow_links ? links_timers(true)->connect_ms : CONNECT_TIMEOUT_MS,
        .is_refused = is_revoked,
        .user = session};
    has_called = has_called || !session->expects_silence;
    (void)endpoint_split(text, host, sizeof host, &options.port); /* Validated earlier. */
    if (rpc_channel_open(&session->channels[endpoint], &session->loop, &options, &err) !=
        STATUS_OK) {
        say("%s: %s", text, err.text);
    }
    return session->channels[endpoint];
}

unsigned session_add_endpoint(struct context *context, const char *address)
{
    char host[ENDPOINT_SIZE];
    int port;
    for (unsigned i = 0; i < context->endpoint_count; i++) {
        if (strcmp(context->endpoints[i], address) == 0) {
            return i;
        }
    }
    if (context->endpoint_count == ENDPOINTS_MAX || strlen(address) >= ENDPOINT_SIZE ||
        !endpoint_split(address, host, sizeof host, &port)) {
        return ENDPOINTS_MAX;
    }
    (void)snprintf(context->endpoints[context->endpoint_count], ENDPOINT_SIZE, "%s", address);
    return context->endpoint_count++;
}

static bool has_answered(
    const Zhurnal__V1__StatusResponse *const *answers, unsigned count, uint64_t node)
{
    for (unsigned i = 0; i < count; i++) {
        if (answers[i] != NULL && answers[i]->node == node) {
            return true;
        }
    }
    return false;
}

void session_add_members(
    struct context *context, const Zhurnal__V1__StatusResponse *const *answers, unsigned count)
{
    for (unsigned i = 0; i < count; i++) {
        bool has_group = answers[i] != NULL && answers[i]->n_groups > 0;
        for (size_t j = 0; has_group && j < answers[i]->groups[0]->n_members; j++) {
            const Zhurnal__V1__MemberStatus *member = answers[i]->groups[0]->members[j];
            if (!has_answered(answers, count, member->node)) {
                (void)session_add_endpoint(context, member->address);
            }
        }
    }
}

void session_next(struct cli_session *session)
{
    session->current = (session->current + 1) % session->context->endpoint_count;
}

bool session_is_untrusted(const struct cli_session *session)
{
    for (unsigned i = 0; i < session->context->endpoint_count; i++) {
        if (session->channels[i] == NULL || !rpc_channel_untrusted(session->channels[i])) {
            return false;
        }
    }
    return true;
}

enum grpc_code session_call_at(struct cli_session *session, unsigned endpoint,
    const ProtobufCMessage *request, uint64_t timeout_ms, struct rpc_answer *answer)
{
    struct rpc_channel *channel = session_channel(session, endpoint);
    const struct rpc_stream_options options = {
        .timeout_ms = timeout_ms != 0 ? timeout_ms : session->context->timeout_s * MS_IN_S,
        .has_max_age = session->max_age.is_set,
        .max_age_ms = session->max_age.ms};
    if (channel == NULL) {
        *answer = (struct rpc_answer){.code = GRPC_UNAVAILABLE, .not_sent = true};
        arena_init(&answer->arena, 0);
        return answer->code;
    }
    return rpc_unary_sync(channel, &options, request, answer);
}

static void slow_down(struct cli_session *session)
{
    session->slow_links = true;
    for (unsigned i = 0; i < ENDPOINTS_MAX; i++) {
        if (session->channels[i] != NULL) {
            rpc_channel_set_connect_timeout(session->channels[i], links_timers(true)->connect_ms);
        }
    }
}

const Zhurnal__V1__StatusResponse *session_status(
    struct cli_session *session, unsigned endpoint, struct rpc_answer *answer)
{
    const Zhurnal__V1__StatusRequest request = ZHURNAL__V1__STATUS_REQUEST__INIT;
    const uint64_t timeout_ms = links_timers(session->slow_links)->call_ms;
    enum grpc_code code = session_call_at(session, endpoint, &request.base, timeout_ms, answer);
    const Zhurnal__V1__StatusResponse *status =
        code == GRPC_OK ? (const void *)answer->message : NULL;
    if (status != NULL && status->slow_links) {
        slow_down(session);
    }
    return status;
}

struct living_node session_find_living(const struct context *context, uint64_t epoch)
{
    struct cli_session session;
    struct living_node found = {0};
    if (context->endpoint_count == 0 || session_open(&session, context) != EXIT_OK) {
        return found;
    }
    session.expects_silence = true;
    for (unsigned i = 0; i < context->endpoint_count && found.epoch == 0; i++) {
        struct rpc_answer answer;
        const Zhurnal__V1__StatusResponse *status = session_status(&session, i, &answer);
        if (status != NULL && (epoch == 0 || status->epoch == epoch)) {
            found.epoch = status->epoch;
            memcpy(found.address, context->endpoints[i], sizeof found.address);
        }
        rpc_answer_deinit(&answer);
    }
    session_close(&session);
    return found;
}

static uint64_t readable_index(const Zhurnal__V1__GroupStatus *group)
{
    return group->crashed_index != 0 ? group->applied_index : group->committed_index;
}

void session_warn_of_crash(struct cli_session *session, unsigned endpoint)
{
    struct rpc_answer answer;
    const Zhurnal__V1__StatusResponse *status = session_status(session, endpoint, &answer);
    if (status != NULL && status->n_groups > 0 && status->groups[0]->crashed_index != 0) {
        char name[MACHINE_NAME_SIZE];
        say("%s has stopped applying entries, so it shows none after index %" PRIu64,
            machine_name_of_node(status->groups[0], status->node, name),
            status->groups[0]->applied_index);
    }
    rpc_answer_deinit(&answer);
}

void session_find(struct cli_session *session)
{
    bool has_stopped = false;
    uint64_t most = 0;
    for (unsigned i = 0; i < session->context->endpoint_count; i++) {
        struct rpc_answer answer;
        const Zhurnal__V1__StatusResponse *status = session_status(session, i, &answer);
        if (status != NULL && status->n_groups > 0 && readable_index(status->groups[0]) > most) {
            most = readable_index(status->groups[0]);
            has_stopped = status->groups[0]->crashed_index != 0;
            session->current = i;
        }
        rpc_answer_deinit(&answer);
    }
    if (has_stopped) {
        session_warn_of_crash(session, session->current);
    }
}

enum grpc_code session_call(
    struct cli_session *session, const ProtobufCMessage *request, struct rpc_answer *answer)
{
    struct outcome outcome = outcome_of(request);
    return session_call_again(session, request, &outcome, answer);
}

enum grpc_code session_call_again(struct cli_session *session, const ProtobufCMessage *request,
    struct outcome *outcome, struct rpc_answer *answer)
{
    char said[RPC_SENTENCE_MAX] = ""; /* The sentence of a node that was reached. */
    for (unsigned tries = 1;; tries++) {
        (void)session_call_at(session, session->current, request, 0, answer);
        outcome_note_answer(outcome, answer);
        if (answer->code != GRPC_UNAVAILABLE) {
            return answer->code;
        }
        if (!answer->not_sent) {
            snprintf(said, sizeof said, "%s", answer->sentence);
        }
        if (tries == session->context->endpoint_count) {
            break;
        }
        rpc_answer_deinit(answer);
        session_next(session);
    }
    if (said[0] != '\0') {
        snprintf(answer->sentence, sizeof answer->sentence, "%s", said);
    }
    return answer->code;
}

static void on_message(
    struct rpc_stream *call, const ProtobufCMessage *message, struct bytes encoded)
{
    struct session_stream *stream = rpc_stream_user(call);
    stream->has_begun = true;
    if (!stream->is_cancelled && !stream->take(stream->arg, message, encoded)) {
        stream->is_cancelled = true;
        rpc_stream_cancel(call);
    }
}

static void on_status(struct rpc_stream *call, const struct rpc_result *result)
{
    struct session_stream *stream = rpc_stream_user(call);
    const struct rpc_result told =
        stream->outcome != NULL ? outcome_note(stream->outcome, result) : *result;
    stream->is_over = true;
    stream->is_answered = result->answered;
    stream->code = told.code;
    (void)snprintf(stream->sentence, sizeof stream->sentence, "%s", told.sentence);
}

bool session_stream(struct cli_session *session, unsigned endpoint, const ProtobufCMessage *request,
    struct session_stream *stream)
{
    struct rpc_channel *channel = session_channel(session, endpoint);
    const struct rpc_stream_options options = {.stays_encoded = stream->stays_encoded,
        .timeout_ms = stream->timeout_ms,
        .has_max_age = session->max_age.is_set,
        .max_age_ms = session->max_age.ms,
        .on_message = on_message,
        .on_status = on_status,
        .user = stream};
    stream->has_begun = stream->is_cancelled = stream->is_answered = stream->is_over = false;
    if (channel == NULL || rpc_unary_start(channel, &options, request) == NULL) {
        stream->code = GRPC_UNAVAILABLE;
        (void)snprintf(stream->sentence, sizeof stream->sentence, "the call cannot be made");
        return false;
    }
    while (!stream->is_over) {
        (void)uv_run(&session->loop, UV_RUN_ONCE);
    }
    return true;
}

const char *session_name_node(const struct cli_session *session, unsigned endpoint, uint64_t node,
    char out[MACHINE_NAME_SIZE])
{
    const struct context *context = session->context;
    char id[NODE_NAME_SIZE];
    unsigned on_host = 0;
    for (unsigned i = 0; i < context->endpoint_count; i++) {
        on_host += machine_has_same_host(context->endpoints[endpoint], context->endpoints[i]);
    }
    return machine_name(context->endpoints[endpoint], node_name(node, id), on_host > 1, out);
}
