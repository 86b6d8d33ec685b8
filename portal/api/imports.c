#include "portal/api/imports.h"

#include "base/numbers.h"
#include "portal/api/answer.h"
#include "portal/api/import_work.h"
#include "portal/auth/signin.h"
#include "proto/short_names.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { RETRY_S = 2, INDEX_SIZE = 24 };

struct import_request {
    struct portal *portal;
    struct http_request *request; /* NULL once the feed has begun. */
    struct http_feed *feed;       /* NULL before the feed begins, and after the browser has gone. */
    struct heavy_job step;
    struct import_work work;
    uint64_t index; /* The minimum index for reads. Later, the index of the last recorded entry. */
    size_t recorded;
    uint64_t session;
    bool is_over;
};

/* The imports that are running. NULL: a free slot. Only the loop's thread uses this array. */
static struct import_request *at_work[IMPORTS_MAX];

/* ---- places ---- */

/* A school records one import at a time, so that the second import sees what the first has
 * recorded. Otherwise the nodes would stop one of them (journal/rules/import_turns.h), or, below
 * feature level 11, accept both. */
static bool take_place(struct import_request *import)
{
    struct import_request **place = NULL;
    size_t recordings = 0;
    for (size_t i = 0; i < IMPORTS_MAX; i++) {
        if (at_work[i] == NULL) {
            place = &at_work[i];
        } else if (at_work[i]->work.task == IMPORT_RECORD) {
            recordings += at_work[i]->portal == import->portal ? IMPORTS_MAX : 1;
        }
    }
    if (place == NULL || (import->work.task == IMPORT_RECORD && recordings + 1 >= IMPORTS_MAX)) {
        return false;
    }
    *place = import;
    return true;
}

static void end(struct import_request *import)
{
    for (size_t i = 0; i < IMPORTS_MAX; i++) {
        at_work[i] = at_work[i] != import ? at_work[i] : NULL;
    }
    import_work_deinit(&import->work);
    import->is_over = true;
    if (import->feed != NULL) {
        http_feed_end(import->feed); /* on_gone() follows. */
    } else {
        free(import);
    }
}

static void fail(struct import_request *import, const struct answer_error *error)
{
    answer_error(import->request, error);
    end(import);
}

static const struct answer_error BUSY = {.code = GRPC_RESOURCE_EXHAUSTED,
    .message = "too many lists are being imported",
    .russian = "Сейчас загружают другие списки. Повторите через минуту.",
    .retry_after_s = RETRY_S};

/* ---- recording ---- */

static void on_gone(void *arg)
{
    struct import_request *import = arg;
    import->feed = NULL;
    if (import->is_over) {
        free(import);
    }
}

/* Sends a line with the import's progress. Takes ownership of `error`, which may be NULL. */
static void tell(struct import_request *import, json_t *error)
{
    char index[INDEX_SIZE];
    snprintf(index, sizeof index, "%" PRIu64, import->index);
    char number[INDEX_SIZE];
    snprintf(number, sizeof number, "%" PRIu64, lists_import_number(import->work.lists));
    json_t *line = json_pack("{s:I, s:I, s:s, s:s, s:o*}", "recorded", (json_int_t)import->recorded,
        "entries", (json_int_t)lists_entry_count(import->work.lists), "index", index, "load",
        number, "error", error);
    char *text = line != NULL ? json_dumps(line, JSON_COMPACT) : NULL;
    if (text != NULL && import->feed != NULL) {
        size_t size = strlen(text);
        text[size] = '\n';
        (void)http_feed_send(import->feed, bytes_of(text, size + 1));
    }
    free(text);
    json_decref(line);
}

static void record_next(struct import_request *import);

static void on_recorded(void *arg, const struct nodes_answer *answer)
{
    struct import_request *import = arg;
    if (answer->code != GRPC_OK) {
        tell(import, answer_describe(answer));
        end(import);
        return;
    }
    const Zhurnal__V1__AppendResponse *response = answer->message;
    import->index = response->index;
    import->recorded++;
    record_next(import);
}

static void record_next(struct import_request *import)
{
    tell(import, NULL);
    if (import->recorded == lists_entry_count(import->work.lists)) {
        end(import);
        return;
    }
    const struct lists_entry *entry = lists_entry(import->work.lists, import->recorded);
    entry->request->session = import->session;
    nodes_append(import->portal->cluster, &entry->request->base, on_recorded, import);
}

static void record(struct import_request *import)
{
    import->feed = http_feed_begin(import->request, "application/x-ndjson", on_gone, import);
    import->request = NULL;
    if (import->feed != NULL) {
        record_next(import);
    } else {
        end(import);
    }
}

/* ---- reading and comparing ---- */

static void work_on_pool(struct import_request *import);

static bool is_refused(struct import_request *import, const struct nodes_answer *answer)
{
    if (answer->as_of_ms != 0) {
        import->request->as_of_ms = answer->as_of_ms;
    }
    if (answer->code == GRPC_OK) {
        return false;
    }
    answer_refusal(import->request, answer);
    end(import);
    return true;
}

static void on_roster(void *arg, const struct nodes_answer *answer)
{
    struct import_request *import = arg;
    if (is_refused(import, answer)) {
        return;
    }
    if (buffer_append(&import->work.roster, answer->reply.data, answer->reply.size) != STATUS_OK) {
        fail(import, &BUSY);
    } else {
        work_on_pool(import);
    }
}

static void run_step(void *arg)
{
    struct import_request *import = arg;
    import_work_step(&import->work);
}

static void after_step(void *arg)
{
    struct import_request *import = arg;
    struct import_work *work = &import->work;
    if (work->status == STATUS_NO_MEMORY) {
        fail(import, &BUSY);
    } else if (work->status == STATUS_UNIMPLEMENTED) {
        fail(import,
            &(struct answer_error){.code = GRPC_UNIMPLEMENTED,
                .message = "the import needs a newer zhurnald: upgrade all nodes first",
                .russian =
                    "Загрузка заработает, когда администратор закончит обновление журнала."});
    } else if (work->status != STATUS_OK) {
        fail(import,
            &(struct answer_error){.code = GRPC_INVALID_ARGUMENT,
                .message = "the list needs too much memory: send it in parts",
                .russian = "Список слишком велик. Разделите его на части."});
    } else if (work->next_read != NULL) {
        work->next_read->min_index = max_u64(work->next_read->min_index, import->index);
        nodes_call_encoded(import->portal->cluster, &work->next_read->base, on_roster, import);
    } else if (work->is_agreed && import->request->as_of_ms != 0) {
        /* The file was compared with stale data, so the journal may already have these changes. */
        fail(import, &(struct answer_error){.code = GRPC_UNAVAILABLE});
    } else if (work->is_agreed) {
        record(import);
    } else {
        answer_text(import->request, work->answer);
        end(import);
    }
}

static void work_on_pool(struct import_request *import)
{
    import->step = (struct heavy_job){.run = run_step, .done = after_step, .arg = import};
    heavy_work_add(&import->portal->shared->heavy, HEAVY_IMPORT, &import->step);
}

/* ---- permissions ---- */

static bool has_role(
    const struct import_request *import, const Zhurnal__V1__GetAccessResponse *access)
{
    bool has = false;
    for (size_t i = 0; i < access->n_grants; i++) {
        has = has || access->grants[i]->role == import->work.options.role;
    }
    return has;
}

static bool may_import(enum import_task task, Zhurnal__V1__Role role)
{
    return task == IMPORT_TOPICS
        ? role == ROLE(SUBJECT_TEACHER)
        : role == ROLE(HEAD) || role == ROLE(DEPUTY) || role == ROLE(SECRETARY);
}

/* The role is checked first, so no file is opened for a person who may not import it. */
static void on_access(void *arg, const struct nodes_answer *answer)
{
    struct import_request *import = arg;
    if (is_refused(import, answer)) {
        return;
    }
    if (!may_import(import->work.task, import->work.options.role) ||
        !has_role(import, answer->message)) {
        fail(import, &(struct answer_error){.code = GRPC_PERMISSION_DENIED});
    } else if (!take_place(import)) {
        fail(import, &BUSY);
    } else {
        work_on_pool(import);
    }
}

static void on_newest(void *arg, uint64_t index)
{
    struct import_request *import = arg;
    Zhurnal__V1__Actor actor = ZHURNAL__V1__ACTOR__INIT;
    Zhurnal__V1__GetAccessRequest request = ZHURNAL__V1__GET_ACCESS_REQUEST__INIT;
    actor.person = import->work.options.person;
    request.actor = &actor;
    request.school = import->work.options.school;
    request.min_index = import->index = index;
    nodes_call(import->portal->cluster, &request.base, on_access, import);
}

/* ---- the request ---- */

/* The browser resends the file at each step. It counts towards the limit only when recorded. */
static bool admit(struct import_request *import, const struct portal_session *session)
{
    struct portal *portal = import->portal;
    size_t written = import->work.task == IMPORT_RECORD ? import->request->body.size : 0;
    struct places *places = person_limits_take(
        &portal->person_limits, session, SHARE_OF_LARGE, written, uv_now(portal->loop));
    if (places != NULL) {
        http_on_over(import->request, places_on_over, places);
    }
    return places != NULL;
}

static enum import_task task_of(const struct http_request *request)
{
    static const char *const names[IMPORT_TASKS] = {[IMPORT_PREVIEW] = "preview",
        [IMPORT_RECORD] = "record",
        [IMPORT_LIST] = "loads",
        [IMPORT_TOPICS] = "topics"};
    enum import_task task = 0;
    while (task < IMPORT_TASKS && strcmp(request->path + strlen(IMPORTS_PATH), names[task]) != 0) {
        task++;
    }
    return task;
}

void imports_take(struct portal *portal, struct http_request *request)
{
    const struct portal_session *session = signin_session(portal, request);
    struct import_request *import = calloc(1, sizeof *import);
    struct error err;
    if (import == NULL) {
        answer_error(request, &BUSY);
        return;
    }
    import->portal = portal;
    import->request = request;
    import->work.task = task_of(request);
    if (session == NULL || session->needs_password) {
        fail(import, &(struct answer_error){.code = GRPC_UNAUTHENTICATED});
    } else if (import->work.task == IMPORT_TASKS) {
        fail(import, &(struct answer_error){.code = GRPC_UNIMPLEMENTED});
    } else if (!admit(import, session)) {
        fail(import, &BUSY);
    } else if (import_work_read_body(&import->work, request->body, &err) != STATUS_OK) {
        fail(import,
            &(struct answer_error){.code = GRPC_INVALID_ARGUMENT,
                .message = err.text,
                .russian = err.status == STATUS_TOO_LARGE
                    ? "Файл больше 10 МБ. Разделите его на части."
                    : NULL});
    } else {
        import->work.options.school = session->school;
        import->work.options.person = session->person;
        import->session = session->id;
        import->work.options.now_ms = signin_now_ms();
        nodes_newest(portal->cluster, on_newest, import);
    }
}
