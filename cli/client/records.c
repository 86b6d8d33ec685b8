#include "cli/client/records.h"

#include "proto/codec/field_bytes.h"
#include "proto/codec/wire.h"

#include <inttypes.h>

/* A field number in zhurnal.v1.ReplayResponse, and the memory limit for decoding a verdict. */
enum { RESPONSE_VERDICT = 4, VERDICT_ARENA = 16 << 20 };
enum { TRIES = 10, PAUSE_MS = 100 };

struct reading {
    const struct records_taker *taker;
    struct error *err;
    struct arena arena; /* Memory for one verdict. */
};

static int take(
    struct reading *reading, const Zhurnal__V1__ReplayResponse *response, struct bytes encoded)
{
    const struct record record = {.index = response->index,
        .kind = response->n_withheld_parts > 0 ? RECORD_ERASED : (enum record_kind)response->kind,
        .payload = field_bytes(response->entry)};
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

static bool on_message(void *reading, const ProtobufCMessage *message, struct bytes encoded)
{
    return take(reading, (const Zhurnal__V1__ReplayResponse *)message, encoded) == STATUS_OK;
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
    struct reading reading = {.taker = taker, .err = err};
    struct session_stream stream = {.take = on_message, .arg = &reading};
    err->status = STATUS_OK;
    arena_init(&reading.arena, VERDICT_ARENA);
    /* Retry after a pause, because the connection may have been lost while the caller was reading
     * another copy of the log. */
    unsigned tries = 0;
    do {
        uv_sleep(tries > 0 ? PAUSE_MS : 0);
        if (!session_stream(session, endpoint, &request->base, &stream)) {
            say("%s", stream.sentence);
            return EXIT_REFUSED;
        }
        tries++;
    } while (stream.code == GRPC_UNAVAILABLE && !stream.has_begun && tries < TRIES);
    arena_reset(&reading.arena);
    if (err->status != STATUS_OK) {
        return EXIT_REFUSED;
    }
    return stream.code == GRPC_OK ? EXIT_OK : say_failure(stream.code, stream.sentence);
}
