#include "cli/client/records.h"

#include "proto/codec/wire.h"

#include <inttypes.h>
#include <stdio.h>

/* A field of zhurnal.v1.ReplayResponse, and the largest verdict in memory. */
enum { RESPONSE_VERDICT = 4, VERDICT_ARENA = 16 << 20 };
enum { TRIES = 10, PAUSE_MS = 100 };

struct reading {
    struct cli_session *session;
    const struct records_taker *taker;
    struct error *err;
    struct arena arena; /* Of one verdict. */
    bool has_begun;     /* A record has come. */
    enum grpc_code code;
    char sentence[RPC_SENTENCE_MAX];
};

static int take(
    struct reading *reading, const Zhurnal__V1__ReplayResponse *response, struct bytes encoded)
{
    const struct record record = {.index = response->index,
        .kind = response->n_withheld_parts > 0 ? RECORD_ERASED : (enum record_kind)response->kind,
        .payload = bytes_of(response->entry.data, response->entry.len)};
    struct bytes said;
    struct verdict verdict = {0};
    bool is_command = record_is_entry(record.kind);
    if (is_command && record.payload.size == 0) {
        return error_set(reading->err, STATUS_DENIED,
            "this certificate does not allow reading the entries: use one of an auditor");
    }
    if (is_command &&
        (wire_slice(encoded, RESPONSE_VERDICT, &said) != STATUS_OK ||
            verdict_decode(said, &reading->arena, &verdict) != STATUS_OK)) {
        return error_set(reading->err, STATUS_CORRUPT,
            "index %" PRIu64 ": the node has no verdict that can be read", record.index);
    }
    if (reading->taker->note != NULL) {
        reading->taker->note(reading->taker->arg, response);
    }
    int status = reading->taker->take(
        reading->taker->arg, &record, is_command ? &verdict : NULL, reading->err);
    arena_reset(&reading->arena);
    return status;
}

static void on_message(
    struct rpc_stream *stream, const ProtobufCMessage *message, struct bytes encoded)
{
    struct reading *reading = rpc_stream_user(stream);
    reading->has_begun = true;
    if (reading->err->status == STATUS_OK &&
        take(reading, (const Zhurnal__V1__ReplayResponse *)message, encoded) != STATUS_OK) {
        rpc_stream_cancel(stream);
    }
}

static void on_status(struct rpc_stream *stream, const struct rpc_result *result)
{
    struct reading *reading = rpc_stream_user(stream);
    reading->code = result->code;
    snprintf(reading->sentence, sizeof reading->sentence, "%s", result->sentence);
    uv_stop(&reading->session->loop);
}

Zhurnal__V1__ReplayRequest records_request_all(uint64_t limit)
{
    static Zhurnal__V1__RecordKind kinds[] = {ZHURNAL__V1__RECORD_KIND__RECORD_KIND_COMMAND,
        ZHURNAL__V1__RECORD_KIND__RECORD_KIND_BARRIER,
        ZHURNAL__V1__RECORD_KIND__RECORD_KIND_MEMBERSHIP,
        ZHURNAL__V1__RECORD_KIND__RECORD_KIND_ERASED};
    Zhurnal__V1__ReplayRequest request = ZHURNAL__V1__REPLAY_REQUEST__INIT;
    request.limit = limit;
    request.kinds = kinds;
    request.n_kinds = sizeof kinds / sizeof *kinds;
    return request;
}

int records_read(struct cli_session *session, unsigned endpoint,
    const Zhurnal__V1__ReplayRequest *request, const struct records_taker *taker, struct error *err)
{
    struct reading reading = {.session = session, .taker = taker, .err = err};
    struct rpc_channel *channel = session_channel(session, endpoint);
    const struct rpc_stream_options options = {.path = "/zhurnal.v1.LogService/Replay",
        .response = &zhurnal__v1__replay_response__descriptor,
        .on_message = on_message,
        .on_status = on_status,
        .user = &reading};
    err->status = STATUS_OK;
    arena_init(&reading.arena, VERDICT_ARENA);
    /* The connection may have been lost while the caller was busy with another copy. A new one is
     * made after a pause. */
    unsigned tries = 0;
    do {
        uv_sleep(tries > 0 ? PAUSE_MS : 0);
        if (channel == NULL || rpc_unary_start(channel, &options, &request->base) == NULL) {
            say("the call cannot be made");
            return EXIT_REFUSED;
        }
        (void)uv_run(&session->loop, UV_RUN_DEFAULT); /* on_status() stops it. */
        tries++;
    } while (reading.code == GRPC_UNAVAILABLE && !reading.has_begun && tries < TRIES);
    arena_reset(&reading.arena);
    if (err->status != STATUS_OK) {
        return EXIT_REFUSED;
    }
    return reading.code == GRPC_OK ? EXIT_OK : say_failure(reading.code, reading.sentence);
}
