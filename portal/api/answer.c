#include "portal/api/answer.h"

#include "base/arena.h"
#include "base/time_units.h"
#include "portal/http/gzip.h"
#include "proto/codec/guard.h"
#include "proto/codec/json.h"
#include "rpc/status_details.h"
#include <zhurnal/v1/entry.pb-c.h>

#include <jansson.h>

#include <google/rpc/error_details.pb-c.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>

enum {
    OWN_HEADERS = 4,
    NUMBER_SIZE = 24,
    RETRY_S = 30,
    HTTP_TOO_LARGE = 413,
    HTTP_BAD_RANGE = 416
};

/* ---- codes ---- */

static const struct {
    unsigned status;
    const char *russian;
} codes[] = {
    [GRPC_OK] = {200, ""},
    [GRPC_CANCELLED] = {503, "Запрос прерван. Повторите его."},
    [GRPC_UNKNOWN] = {500, "Что-то пошло не так. Повторите позже."},
    [GRPC_INVALID_ARGUMENT] = {400, "Запрос составлен неверно. Обновите страницу."},
    [GRPC_DEADLINE_EXCEEDED] = {504, "Журнал не ответил вовремя. Повторите запрос."},
    [GRPC_NOT_FOUND] = {404, "Этого нет в журнале."},
    [GRPC_ALREADY_EXISTS] = {409, "Это уже записано."},
    [GRPC_PERMISSION_DENIED] = {403, "У вас нет доступа к этому."},
    [GRPC_RESOURCE_EXHAUSTED] = {429, "Журнал сейчас перегружен. Повторите через минуту."},
    [GRPC_FAILED_PRECONDITION] = {409, "Сейчас это невозможно."},
    [GRPC_ABORTED] = {409, "Тем временем кто-то внёс изменения. Обновите страницу."},
    [GRPC_OUT_OF_RANGE] = {400, "Этого в журнале ещё нет."},
    [GRPC_UNIMPLEMENTED] = {501, "Журнал этого ещё не умеет."},
    [GRPC_INTERNAL] = {500, "Что-то пошло не так. Повторите позже."},
    [GRPC_UNAVAILABLE] = {503, "Журнал сейчас недоступен. Повторите чуть позже."},
    [GRPC_DATA_LOSS] = {500, "Данные повреждены. Обратитесь к администратору."},
    [GRPC_UNAUTHENTICATED] = {401, "Войдите в журнал."},
};

static size_t row_of(enum grpc_code code)
{
    return (size_t)code < sizeof codes / sizeof *codes ? (size_t)code : GRPC_UNKNOWN;
}

unsigned answer_status(enum grpc_code code)
{
    return codes[row_of(code)].status;
}

/* ---- answers ---- */

static const struct http_field no_header = {0};

/* `fields` are the headers that are special to this answer. A long text is compressed. */
static void send_text(struct http_request *request, unsigned status, const char *text,
    const struct http_field fields[OWN_HEADERS])
{
    struct bytes body = bytes_of_text(text);
    char as_of[NUMBER_SIZE];
    snprintf(as_of, sizeof as_of, "%" PRId64, request->as_of_ms);
    char epoch[NUMBER_SIZE];
    snprintf(epoch, sizeof epoch, "%" PRIu64, request->epoch);
    struct buffer packed;
    buffer_init(&packed);
    bool is_packed = body.size >= GZIP_WORTHWHILE &&
        gzip_is_accepted(http_header(request, "Accept-Encoding")) && gzip_pack(body, &packed);
    const struct http_answer answer = {.status = status,
        .body = is_packed ? buffer_bytes(&packed) : body,
        .headers = {{"Content-Encoding", is_packed ? "gzip" : NULL}, {"Cache-Control", "no-store"},
            {"X-Content-Type-Options", "nosniff"},
            {"Data-As-Of", request->as_of_ms != 0 ? as_of : NULL},
            {"Epoch", request->epoch != 0 ? epoch : NULL}, fields[0], fields[1], fields[2],
            fields[3]}};
    http_answer(request, &answer);
    buffer_deinit(&packed);
}

static void send_json(
    struct http_request *request, unsigned status, const char *text, struct http_field header)
{
    const struct http_field fields[OWN_HEADERS] = {
        {"Content-Type", text[0] != '\0' ? "application/json; charset=utf-8" : NULL}, header};
    send_text(request, status, text, fields);
}

static void send_object(
    struct http_request *request, unsigned status, json_t *object, struct http_field header)
{
    char *text = object != NULL ? json_dumps(object, JSON_COMPACT) : NULL;
    send_json(request, text != NULL ? status : answer_status(GRPC_UNAVAILABLE),
        text != NULL ? text : "", header);
    free(text);
    json_decref(object);
}

void answer_json(struct http_request *request, json_t *object)
{
    send_object(request, answer_status(GRPC_OK), object, no_header);
}

void answer_text(struct http_request *request, const char *text)
{
    send_json(request, answer_status(GRPC_OK), text, no_header);
}

void answer_document(struct http_request *request, const char *html, const char *policy)
{
    const struct http_field fields[OWN_HEADERS] = {{"Content-Type", "text/html; charset=utf-8"},
        {"Content-Security-Policy", policy}, {"Referrer-Policy", "no-referrer"}};
    send_text(request, answer_status(GRPC_OK), html, fields);
}

void answer_calendar(struct http_request *request, const char *text)
{
    const struct http_field fields[OWN_HEADERS] = {
        {"Content-Type", "text/calendar; charset=utf-8"}, {"X-Robots-Tag", "noindex"}};
    send_text(request, answer_status(GRPC_OK), text, fields);
}

void answer_file(struct http_request *request, FILE *file, const char *type)
{
    char as_of[NUMBER_SIZE];
    snprintf(as_of, sizeof as_of, "%" PRId64, request->as_of_ms);
    const struct http_answer answer = {.status = answer_status(GRPC_OK),
        .headers = {{"Content-Type", type}, {"Content-Disposition", "attachment"},
            {"Cache-Control", "no-store"}, {"X-Content-Type-Options", "nosniff"},
            {"Data-As-Of", request->as_of_ms != 0 ? as_of : NULL}}};
    http_answer_file(request, &answer, fileno(file));
    (void)fclose(file);
}

/* ---- errors ---- */

static json_t *error_object(enum grpc_code code, const char *message, const char *russian)
{
    return json_pack("{s:i, s:s, s:s}", "code", (int)code, "message",
        message != NULL ? message : grpc_code_name((int)code), "ru",
        russian != NULL ? russian : codes[row_of(code)].russian);
}

static void send_error(
    struct http_request *request, enum grpc_code code, json_t *object, unsigned retry_after_s)
{
    char seconds[NUMBER_SIZE];
    if (retry_after_s > 0) {
        (void)json_object_set_new(
            object, "retryMs", json_integer((json_int_t)retry_after_s * MS_IN_S));
    }
    snprintf(seconds, sizeof seconds, "%u", retry_after_s);
    send_object(request, answer_status(code), object,
        (struct http_field){"Retry-After", retry_after_s > 0 ? seconds : NULL});
}

void answer_error(struct http_request *request, const struct answer_error *error)
{
    send_error(request, error->code, error_object(error->code, error->message, error->russian),
        error->retry_after_s);
}

void answer_code(struct http_request *request, enum grpc_code code, const char *russian)
{
    answer_error(request, &(struct answer_error){.code = code, .russian = russian});
}

void answer_overload(struct http_request *request, unsigned retry_after_s)
{
    json_t *object = error_object(
        GRPC_RESOURCE_EXHAUSTED, "the portal is overloaded: ask again after retryMs", NULL);
    (void)json_object_set_new(object, "overloaded", json_true());
    send_error(request, GRPC_RESOURCE_EXHAUSTED, object, retry_after_s);
}

void answer_refused_body(struct http_request *request, unsigned status, const char *too_large)
{
    if (status == HTTP_TOO_LARGE) {
        send_object(request, status,
            error_object(
                GRPC_INVALID_ARGUMENT, "the body is too large: send less at once", too_large),
            no_header);
        return;
    }
    struct answer_error error = {.code = GRPC_UNKNOWN};
    for (size_t row = 0; row < sizeof codes / sizeof *codes; row++) {
        error.code = codes[row].status == status ? (enum grpc_code)row : error.code;
    }
    error.retry_after_s = error.code == GRPC_RESOURCE_EXHAUSTED ? RETRY_S : 0;
    answer_error(request, &error);
}

void answer_refused_range(struct http_request *request, uint64_t size)
{
    char range[2 * NUMBER_SIZE];
    snprintf(range, sizeof range, "bytes */%" PRIu64, size);
    send_object(request, HTTP_BAD_RANGE,
        error_object(GRPC_OUT_OF_RANGE, "the range is outside the file: ask without Range",
            "Скачайте файл заново."),
        (struct http_field){"Content-Range", range});
}

static void add_verdict(json_t *object, struct bytes details, struct arena *arena)
{
    struct bytes encoded;
    if (!status_details_find(details, STATUS_DETAILS_VERDICT, arena, &encoded)) {
        return;
    }
    const ProtobufCMessage *message =
        guard_decode(&zhurnal__v1__verdict__descriptor, encoded, arena, NULL);
    json_t *verdict = message != NULL ? json_of(message) : NULL;
    if (verdict != NULL) {
        (void)json_object_set(object, "rule", json_object_get(verdict, "rule"));
        (void)json_object_set_new(object, "verdict", verdict);
    }
    const char *bare = status_details_find_text(details, "ru-x-bare", arena);
    if (bare != NULL) {
        (void)json_object_set_new(object, "ruBare", json_string(bare));
    }
}

static json_t *text_of(const char *text)
{
    json_t *string = json_string(text);
    return string != NULL ? string : json_string("");
}

static void add_fields(json_t *object, struct bytes details, struct arena *arena)
{
    const Google__Rpc__BadRequest *request =
        status_details_find_message(details, &google__rpc__bad_request__descriptor, arena);
    if (request == NULL) {
        return;
    }
    json_t *fields = json_array();
    for (size_t i = 0; i < request->n_field_violations; i++) {
        const Google__Rpc__BadRequest__FieldViolation *violation = request->field_violations[i];
        (void)json_array_append_new(fields,
            json_pack("{s:o, s:o}", "field", text_of(violation->field), "description",
                text_of(violation->description)));
    }
    (void)json_object_set_new(object, "fields", fields);
}

json_t *answer_describe(const struct nodes_answer *refusal)
{
    struct arena arena;
    arena_init(&arena, STATUS_DETAILS_ARENA);
    const char *russian = refusal->russian != NULL
        ? refusal->russian
        : status_details_find_text(refusal->details, "ru", &arena);
    json_t *object = error_object(refusal->code, refusal->sentence,
        refusal->is_unknown ? "Неизвестно, записано ли это. Повторите запрос чуть позже."
                            : russian);
    add_verdict(object, refusal->details, &arena);
    add_fields(object, refusal->details, &arena);
    arena_reset(&arena);
    return object;
}

void answer_refusal(struct http_request *request, const struct nodes_answer *refusal)
{
    if (refusal->is_overload) {
        answer_overload(request, ANSWER_OVERLOAD_S);
    } else {
        send_object(request, answer_status(refusal->code), answer_describe(refusal), no_header);
    }
}

void answer_sentence(struct http_request *request, const struct nodes_answer *refusal)
{
    const struct http_field fields[OWN_HEADERS] = {{"Content-Type", "text/plain; charset=utf-8"}};
    json_t *object = answer_describe(refusal);
    const char *russian = json_string_value(json_object_get(object, "ru"));
    send_text(request, answer_status(refusal->code), russian != NULL ? russian : "", fields);
    json_decref(object);
}
