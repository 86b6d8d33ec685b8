#include "portal/api/attachments.h"

#include "base/buffer.h"
#include "base/hex.h"
#include "base/sha256.h"
#include "portal/api/answer.h"
#include "portal/auth/family.h"
#include "portal/auth/signin.h"
#include "portal/http/served_file.h"
#include "proto/codec/json.h"
#include "proto/codec/wire.h"
#include "proto/feature_levels.h"
#include "rpc/outcome.h"
#include <zhurnal/v1/file.pb-c.h>

#include <assert.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum {
    /* These two limits are the same as those of PutFile. */
    FILE_SIZE_MAX = 10 << 20,
    FAMILY_FILE_SIZE_MAX = 2 << 20,
    /* A person's limit of bytes is sized for entries, so this many bytes of a file count as 1. */
    BYTES_FOR_ONE = 8,
    HASH_DIGITS = 2 * SHA256_SIZE,
    RETRY_S = 30,
    DECIMAL = 10,
    HEADER_SIZE = 80,
    HTTP_OK = 200,
    HTTP_PART = 206,
    HTTP_TOO_LARGE = 413,
};
/* Fields of GetFileResponse. */
enum { FIELD_SIZE = 2, FIELD_NAME = 3, FIELD_DATA = 4 };

static const char ONLY_PHOTO_OR_PDF[] = "Отправить можно только фото или PDF не больше 2 МБ.";

/* ---- allowances ---- */

/* One upload or download, and what it uses of the person's limits and of memory until it ends. */
struct transfer {
    struct http_request *request;
    struct portal_shared *shared;
    struct places *places;
    size_t bytes, *counted_in;
    /* These fields are used only by a fetch. */
    uint8_t sha256[SHA256_SIZE];
    struct sent_file *copy;
};

static void hold_bytes(struct transfer *transfer, size_t bytes)
{
    assert(*transfer->counted_in >= transfer->bytes);
    *transfer->counted_in += bytes - transfer->bytes;
    transfer->bytes = bytes;
}

static void on_over(void *arg)
{
    struct transfer *transfer = arg;
    hold_bytes(transfer, 0);
    sent_file_release(transfer->copy);
    places_give_back(transfer->places);
    free(transfer);
}

/* The path of an upload ends with the role. */
static bool is_upload_of_family(const struct http_request *request)
{
    const ProtobufCEnumValue *role = protobuf_c_enum_descriptor_get_value_by_name(
        &zhurnal__v1__role__descriptor, request->path + strlen(ATTACHMENTS_PATH));
    return role != NULL && family_has_role(role->value);
}

/* Reserves memory for a file of this size. NULL: the person or the process is at its limit. */
static struct transfer *admit(struct portal *portal, struct http_request *request,
    const struct portal_session *session, size_t size)
{
    struct portal_shared *shared = portal->shared;
    bool is_upload = strcmp(request->method, "POST") == 0;
    const bool is_of_family = is_upload_of_family(request);
    const size_t uploads_max =
        is_of_family ? ATTACHMENTS_FAMILY_UPLOADS_MAX : ATTACHMENTS_UPLOADS_MAX;
    const size_t least = is_of_family ? ATTACHMENTS_FAMILY_UPLOAD_MIN : 0;
    const size_t held = size > least ? size : least;
    bool fits = is_upload
        ? shared->upload_bytes + held <= uploads_max
        : shared->fetch_bytes + shared->sent_files.memory_bytes + size <= ATTACHMENTS_FETCHES_MAX;
    struct transfer *transfer = fits ? malloc(sizeof *transfer) : NULL;
    if (transfer == NULL) {
        return NULL;
    }
    *transfer = (struct transfer){.request = request,
        .shared = shared,
        .counted_in = is_upload ? &shared->upload_bytes : &shared->fetch_bytes,
        .places = person_limits_take(is_upload ? &portal->upload_limits : &portal->fetch_limits,
            session, SHARE_OF_LARGE, is_upload ? size / BYTES_FOR_ONE : 0, uv_now(portal->loop))};
    if (transfer->places == NULL) {
        free(transfer);
        return NULL;
    }
    hold_bytes(transfer, held);
    http_on_over(request, on_over, transfer);
    return transfer;
}

unsigned attachments_admit_large(
    struct portal *portal, struct http_request *request, const struct portal_session *session)
{
    const char *length = http_header(request, "Content-Length");
    const bool is_of_family = is_upload_of_family(request);
    const uint64_t size_max = is_of_family ? FAMILY_FILE_SIZE_MAX : FILE_SIZE_MAX;
    uint64_t size = length != NULL ? strtoull(length, NULL, DECIMAL) : size_max;
    if (size > size_max || strcmp(request->method, "POST") != 0) {
        return HTTP_TOO_LARGE;
    }
    /* The status 401 makes a browser keep the file, and send it after the next sign-in. */
    if (session->family_role != 0 && !is_of_family) {
        return answer_status(session->lacks_code ? GRPC_UNAUTHENTICATED : GRPC_PERMISSION_DENIED);
    }
    request->body_max = (size_t)size;
    return admit(portal, request, session, (size_t)size) != NULL
        ? 0
        : answer_status(GRPC_RESOURCE_EXHAUSTED);
}

const char *attachments_why_too_large(const struct http_request *request)
{
    return is_upload_of_family(request) ? ONLY_PHOTO_OR_PDF
                                        : "Файл больше 10 МБ. Уменьшите его или дайте ссылку.";
}

static void refuse_busy(struct http_request *request)
{
    answer_error(request,
        &(struct answer_error){.code = GRPC_RESOURCE_EXHAUSTED,
            .message = "too many files are being transferred",
            .russian = "Сейчас передаётся слишком много файлов. Повторите через минуту.",
            .retry_after_s = RETRY_S});
}

/* ---- the person who sends the request ---- */

/* Returns the session, or NULL after it has answered the request. role is the end of the path. */
static const struct portal_session *find_actor(struct portal *portal, struct http_request *request,
    const char *role, Zhurnal__V1__Actor *actor)
{
    const struct portal_session *session = signin_session(portal, request);
    const ProtobufCEnumValue *value =
        protobuf_c_enum_descriptor_get_value_by_name(&zhurnal__v1__role__descriptor, role);
    if (session == NULL || session->needs_password) {
        answer_error(request, &(struct answer_error){.code = GRPC_UNAUTHENTICATED});
    } else if (value == NULL) {
        answer_error(request,
            &(struct answer_error){.code = GRPC_INVALID_ARGUMENT,
                .message = "the path must end with a role, for example ROLE_GUARDIAN"});
    } else if (session->family_role != 0 && !family_has_role(value->value)) {
        signin_refuse_family(request);
    } else {
        actor->person = session->person;
        actor->role = (Zhurnal__V1__Role)value->value;
        return session;
    }
    return NULL;
}

/* ---- uploads ---- */

static const char *why_not_stored_for_family(const struct nodes_answer *answer)
{
    if (answer->code == GRPC_INVALID_ARGUMENT) {
        return ONLY_PHOTO_OR_PDF;
    }
    if (answer->code != GRPC_FAILED_PRECONDITION) {
        return answer->code == GRPC_PERMISSION_DENIED ? "Отправлять файлы вам сейчас нельзя."
                                                      : NULL;
    }
    if (outcome_names_daily_limit(answer->sentence)) {
        return "За один день можно отправить не больше 30 МБ файлов. Попробуйте завтра.";
    }
    return outcome_names_quota(answer->sentence) ? "У школы кончилось место для фото."
                                                 : "На сервере журнала кончилось место для фото.";
}

static const char *why_not_stored(
    const struct portal_shared *shared, const struct nodes_answer *answer)
{
    enum grpc_code code = answer->code;
    if (code != GRPC_FAILED_PRECONDITION) {
        return code == GRPC_PERMISSION_DENIED ? "В этой роли прикладывать файлы нельзя." : NULL;
    }
    if (outcome_names_quota(answer->sentence)) {
        return "У школы кончилось место для файлов. Директор может удалить ненужные, а пока дайте "
               "в тексте ссылку.";
    }
    return shared->level != 0 && shared->level < LEVEL_OF_PROMISES
        ? "Журнал ещё не принимает файлы: администратор не закончил его обновление."
        : "На сервере журнала кончилось место для файлов. Скажите администратору, а пока дайте в "
          "тексте ссылку.";
}

struct upload {
    struct http_request *request;
    const struct portal_shared *shared;
};

static void on_stored(void *arg, const struct nodes_answer *answer)
{
    struct upload *upload = arg;
    char *text = NULL;
    const ProtobufCMessage *reply = answer->message;
    if (reply != NULL && json_encode(reply, &text, NULL) == STATUS_OK) {
        answer_text(upload->request, text);
    } else {
        answer_error(upload->request,
            &(struct answer_error){.code = answer->code != GRPC_OK ? answer->code : GRPC_INTERNAL,
                .message = answer->sentence,
                .russian = is_upload_of_family(upload->request)
                    ? why_not_stored_for_family(answer)
                    : why_not_stored(upload->shared, answer)});
    }
    free(text);
    free(upload);
}

void attachments_take_upload(struct portal *portal, struct http_request *request)
{
    Zhurnal__V1__Actor actor = ZHURNAL__V1__ACTOR__INIT;
    const struct portal_session *session =
        find_actor(portal, request, request->path + strlen(ATTACHMENTS_PATH), &actor);
    if (session == NULL) {
        return;
    }
    if (session->only_reads && !is_upload_of_family(request)) {
        signin_refuse_sending(portal, request);
        return;
    }
    /* A large body was already admitted while it was arriving. */
    bool is_admitted = request->body.size > HTTP_BODY_SMALL ||
        admit(portal, request, session, request->body.size) != NULL;
    struct upload *upload = is_admitted ? malloc(sizeof *upload) : NULL;
    if (upload == NULL) {
        refuse_busy(request);
        return;
    }
    *upload = (struct upload){.request = request, .shared = portal->shared};
    Zhurnal__V1__PutFileRequest put = ZHURNAL__V1__PUT_FILE_REQUEST__INIT;
    put.actor = &actor;
    put.school = session->school;
    put.size = request->body.size;
    put.data = (ProtobufCBinaryData){request->body.size, (uint8_t *)(uintptr_t)request->body.data};
    nodes_call(portal->cluster, &put.base, on_stored, upload);
}

/* ---- fetches ---- */

/* Joins the pieces of the file. The reply is the concatenated messages of a stream, so a decoder
 * would keep only the last piece. `name` points into the reply. False: incomplete, or no memory. */
static bool join_pieces(struct bytes reply, struct buffer *file, struct bytes *name)
{
    struct wire_reader reader = wire_reader_of(reply);
    struct wire_field field;
    uint64_t size = 0;
    bool ok = true;
    while (ok && wire_next(&reader, &field)) {
        if (field.number == FIELD_SIZE && field.type == WIRE_VARINT) {
            size = field.value;
        } else if (field.number == FIELD_NAME && field.type == WIRE_BYTES) {
            *name = field.bytes;
        } else if (field.number == FIELD_DATA && field.type == WIRE_BYTES) {
            ok = buffer_append(file, field.bytes.data, field.bytes.size) == STATUS_OK;
        }
    }
    return ok && !reader.malformed && size == file->size && size <= FILE_SIZE_MAX;
}

/* The hash is the file's ETag, because its bytes never change. */
static void send_file(struct transfer *transfer, struct bytes file, struct bytes name)
{
    struct http_request *request = transfer->request;
    char digits[HASH_DIGITS + 1];
    char tag[HEADER_SIZE];
    char part[HEADER_SIZE];
    struct byte_range range;
    (void)snprintf(tag, sizeof tag, "\"%s\"", hex_encode(transfer->sha256, SHA256_SIZE, digits));
    const char *begun = http_header(request, "If-Range");
    const bool is_same = begun == NULL || strcmp(begun, tag) == 0;
    const bool is_part =
        byte_range_parse(is_same ? http_header(request, "Range") : NULL, file.size, &range);
    if (is_part && range.count == 0) {
        answer_refused_range(request, file.size);
        return;
    }
    transfer->copy = sent_files_hold(&transfer->shared->sent_files, transfer->sha256, file);
    if (transfer->copy == NULL) {
        refuse_busy(request);
        return;
    }
    (void)snprintf(part, sizeof part, "bytes %" PRIu64 "-%" PRIu64 "/%zu", range.first,
        range.first + range.count - 1, file.size);
    struct served_file served;
    served_file_describe(&served, file, name);
    const struct http_answer answer = {.status = is_part ? HTTP_PART : HTTP_OK,
        .headers = {{"Content-Type", served.type}, {"Content-Disposition", served.disposition},
            {"Content-Security-Policy", SERVED_FILE_POLICY}, {"X-Content-Type-Options", "nosniff"},
            {"Cache-Control", "no-store"}, {"Cross-Origin-Resource-Policy", "same-origin"},
            {"Referrer-Policy", "no-referrer"}, {"Accept-Ranges", "bytes"}, {"ETag", tag},
            {"Content-Range", is_part ? part : NULL}}};
    http_answer_range(request, &answer, transfer->copy->fd, range);
}

static void on_fetched(void *arg, const struct nodes_answer *answer)
{
    struct transfer *transfer = arg;
    struct buffer file;
    struct bytes name = {0};
    buffer_init(&file);
    bool is_whole = answer->code == GRPC_OK && join_pieces(answer->reply, &file, &name);
    hold_bytes(transfer, 0);
    if (is_whole) {
        send_file(transfer, buffer_bytes(&file), name);
    } else {
        answer_error(transfer->request,
            &(struct answer_error){.code = answer->code != GRPC_OK ? answer->code : GRPC_INTERNAL,
                .message = answer->sentence,
                .russian = answer->code == GRPC_FAILED_PRECONDITION
                    ? "Этого файла в журнале нет: он удалён или не был загружен."
                    : NULL});
    }
    buffer_deinit(&file);
}

void attachments_take_fetch(struct portal *portal, struct http_request *request)
{
    const char *rest = request->path + strlen(ATTACHMENTS_PATH);
    char digits[HASH_DIGITS + 1] = "";
    uint8_t sha256[SHA256_SIZE];
    if (strcspn(rest, "/") == HASH_DIGITS && rest[HASH_DIGITS] == '/') {
        memcpy(digits, rest, HASH_DIGITS);
    }
    if (!hex_decode(digits, sha256, sizeof sha256)) {
        answer_error(request,
            &(struct answer_error){.code = GRPC_INVALID_ARGUMENT,
                .message = "ask for /api/files/SHA256/ROLE, with the hash as 64 hex digits"});
        return;
    }
    Zhurnal__V1__Actor actor = ZHURNAL__V1__ACTOR__INIT;
    const struct portal_session *session =
        find_actor(portal, request, rest + HASH_DIGITS + 1, &actor);
    if (session == NULL) {
        return;
    }
    /* The file's size is unknown until the node answers, so reserve the maximum. */
    struct transfer *transfer = admit(portal, request, session, FILE_SIZE_MAX);
    if (transfer == NULL) {
        refuse_busy(request);
        return;
    }
    memcpy(transfer->sha256, sha256, SHA256_SIZE);
    Zhurnal__V1__GetFileRequest get = ZHURNAL__V1__GET_FILE_REQUEST__INIT;
    get.actor = &actor;
    get.school = session->school;
    get.sha256 = (ProtobufCBinaryData){sizeof sha256, sha256};
    nodes_call_encoded(portal->cluster, &get.base, on_fetched, transfer);
}
