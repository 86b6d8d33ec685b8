#include "portal/api/person_download.h"

#include "base/buffer.h"
#include "documents/paper/person_file.h"
#include "portal/api/answer.h"
#include "portal/api/calls.h"
#include "portal/api/signin.h"
#include "proto/codec/guard.h"

#include <assert.h>
#include <stdlib.h>
#include <sys/mman.h>
#include <unistd.h>

enum { REQUEST_ARENA_LIMIT = 1 << 20 };

/* The loop and the pool use it in turns. */
struct person_download {
    struct portal *portal;
    struct http_request *request;
    uv_work_t work;
    struct calls_method method;
    struct arena arena; /* Holds `asked`. */
    Zhurnal__V1__ExportPersonRequest *asked;
    struct buffer reply; /* Of the last call. */
    struct person_file made;
    FILE *file; /* Once it is finished. */
    int status;
};

static void end(struct person_download *download)
{
    person_file_deinit(&download->made);
    buffer_deinit(&download->reply);
    arena_reset(&download->arena);
    free(download);
}

static void fail(struct person_download *download, const struct answer_error *error)
{
    answer_error(download->request, error);
    end(download);
}

/* ---- on the pool ---- */

static int write_file(struct person_download *download)
{
    int descriptor = memfd_create("person", MFD_CLOEXEC);
    FILE *file = descriptor >= 0 ? fdopen(descriptor, "w+") : NULL;
    int status = file != NULL ? person_file_write(&download->made, file) : STATUS_NO_MEMORY;
    if (status == STATUS_OK) {
        download->file = file;
    } else if (file != NULL) {
        (void)fclose(file);
    } else if (descriptor >= 0) {
        (void)close(descriptor);
    }
    return status;
}

static void take_reply(uv_work_t *work)
{
    struct person_download *download = work->data;
    struct arena arena;
    arena_init(&arena, guard_arena_limit(NODES_REPLY_MAX));
    const Zhurnal__V1__ExportPersonResponse *answer =
        (const void *)guard_decode(&zhurnal__v1__export_person_response__descriptor,
            buffer_bytes(&download->reply), &arena, NULL);
    download->status = answer != NULL ? person_file_add(&download->made, answer) : STATUS_MALFORMED;
    if (download->status == STATUS_OK && !person_file_ask_on(download->asked, answer)) {
        download->status = write_file(download);
    }
    arena_reset(&arena);
}

/* ---- on the loop ---- */

static void on_answer(void *arg, const struct nodes_answer *answer);

static void ask(struct person_download *download)
{
    nodes_call(download->portal->cluster, download->method.path, &download->asked->base, on_answer,
        download);
}

static void on_taken(uv_work_t *work, int status)
{
    struct person_download *download = work->data;
    assert(status == 0); /* Nobody cancels the work. */
    if (download->status != STATUS_OK) {
        fail(download,
            &(struct answer_error){.code = GRPC_INTERNAL,
                .message = status_text(download->status),
                .russian = "Выписку не удалось составить. Обратитесь к администратору."});
    } else if (download->file == NULL) {
        ask(download);
    } else {
        answer_file(download->request, download->file, PERSON_FILE_MEDIA_TYPE);
        end(download);
    }
}

static void on_answer(void *arg, const struct nodes_answer *answer)
{
    struct person_download *download = arg;
    if (answer->code == GRPC_FAILED_PRECONDITION && download->asked->guardian != 0) {
        fail(download,
            &(struct answer_error){.code = answer->code,
                .russian = "Этот человек сейчас не представитель ученика, или доступ ему закрыт. "
                           "Выписку ему выдать нельзя."});
        return;
    }
    if (answer->code != GRPC_OK) {
        answer_refusal(download->request, answer);
        end(download);
        return;
    }
    if (answer->as_of_ms != 0) {
        download->request->as_of_ms = answer->as_of_ms;
    }
    buffer_clear(&download->reply);
    download->work.data = download;
    if (buffer_append(&download->reply, answer->reply.data, answer->reply.size) != STATUS_OK ||
        uv_queue_work(download->portal->loop, &download->work, take_reply, on_taken) != 0) {
        fail(download, &(struct answer_error){.code = GRPC_RESOURCE_EXHAUSTED});
    }
}

void person_download_take(struct portal *portal, struct http_request *request)
{
    const struct portal_session *session = signin_session(portal, request);
    if (session == NULL || session->needs_password) {
        answer_error(request, &(struct answer_error){.code = GRPC_UNAUTHENTICATED});
        return;
    }
    struct person_download *download =
        calls_admit(portal, request, session, SHARE_OF_PRINT) ? calloc(1, sizeof *download) : NULL;
    if (download == NULL) {
        answer_error(request, &(struct answer_error){.code = GRPC_RESOURCE_EXHAUSTED});
        return;
    }
    ProtobufCMessage *message;
    struct error err;
    *download = (struct person_download){.portal = portal, .request = request};
    arena_init(&download->arena, REQUEST_ARENA_LIMIT);
    person_file_init(&download->made);
    bool is_found = calls_find("ReportService/ExportPerson", &download->method);
    assert(is_found);
    if (calls_translate(&download->method, request->body, session, &download->arena, &message,
            &err) != STATUS_OK) {
        fail(download,
            &(struct answer_error){
                .code = (enum grpc_code)status_to_grpc(err.status), .message = err.text});
        return;
    }
    download->asked = (Zhurnal__V1__ExportPersonRequest *)message;
    download->asked->after_index = download->asked->as_of_index = 0; /* A file is always whole. */
    ask(download);
}
