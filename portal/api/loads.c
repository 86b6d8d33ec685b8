#include "portal/api/loads.h"

#include "portal/api/answer.h"
#include "portal/api/load_work.h"
#include "portal/auth/signin.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define ROLE(name) ZHURNAL__V1__ROLE__ROLE_##name

enum { RETRY_S = 2, INDEX_SIZE = 24 };

struct load {
    struct portal *portal;
    struct http_request *request; /* NULL once the feed has begun. */
    struct http_feed *feed;       /* NULL before that, and after the browser has gone. */
    struct heavy_job step;
    struct load_work work;
    uint64_t index; /* What is read is at least as new; then the index of the last entry. */
    size_t recorded;
    uint64_t session;
    bool is_over;
};

/* The loads that have a place. Only the loop's thread comes here. */
static struct load *at_work[LOADS_MAX];

/* ---- places ---- */

/* A school records one list at a time, and the second one then sees what the first has recorded.
 * Otherwise the nodes would stop one of them (journal/rules/loads.h), or below level 11 take both.
 */
static bool take_place(struct load *load)
{
    struct load **place = NULL;
    size_t recordings = 0;
    for (size_t i = 0; i < LOADS_MAX; i++) {
        if (at_work[i] == NULL) {
            place = &at_work[i];
        } else if (at_work[i]->work.task == LOAD_RECORD) {
            recordings += at_work[i]->portal == load->portal ? LOADS_MAX : 1;
        }
    }
    if (place == NULL || (load->work.task == LOAD_RECORD && recordings + 1 >= LOADS_MAX)) {
        return false;
    }
    *place = load;
    return true;
}

static void end(struct load *load)
{
    for (size_t i = 0; i < LOADS_MAX; i++) {
        at_work[i] = at_work[i] != load ? at_work[i] : NULL;
    }
    load_work_deinit(&load->work);
    load->is_over = true;
    if (load->feed != NULL) {
        http_feed_end(load->feed); /* on_gone() follows. */
    } else {
        free(load);
    }
}

static void fail(struct load *load, const struct answer_error *error)
{
    answer_error(load->request, error);
    end(load);
}

static const struct answer_error BUSY = {.code = GRPC_RESOURCE_EXHAUSTED,
    .message = "too many lists are being imported",
    .russian = "Сейчас загружают другие списки. Повторите через минуту.",
    .retry_after_s = RETRY_S};

/* ---- recording ---- */

static void on_gone(void *arg)
{
    struct load *load = arg;
    load->feed = NULL;
    if (load->is_over) {
        free(load);
    }
}

/* Sends a line that says how far the load is. Takes over `error`, which may be NULL. */
static void tell(struct load *load, json_t *error)
{
    char index[INDEX_SIZE];
    snprintf(index, sizeof index, "%" PRIu64, load->index);
    char number[INDEX_SIZE];
    snprintf(number, sizeof number, "%" PRIu64, lists_load_number(load->work.lists));
    json_t *line = json_pack("{s:I, s:I, s:s, s:s, s:o*}", "recorded", (json_int_t)load->recorded,
        "entries", (json_int_t)lists_entry_count(load->work.lists), "index", index, "load", number,
        "error", error);
    char *text = line != NULL ? json_dumps(line, JSON_COMPACT) : NULL;
    if (text != NULL && load->feed != NULL) {
        size_t size = strlen(text);
        text[size] = '\n';
        (void)http_feed_send(load->feed, bytes_of(text, size + 1));
    }
    free(text);
    json_decref(line);
}

static void record_next(struct load *load);

static void on_recorded(void *arg, const struct nodes_answer *answer)
{
    struct load *load = arg;
    if (answer->code != GRPC_OK) {
        tell(load, answer_describe(answer));
        end(load);
        return;
    }
    const Zhurnal__V1__AppendResponse *response = answer->message;
    load->index = response->index;
    load->recorded++;
    record_next(load);
}

static void record_next(struct load *load)
{
    tell(load, NULL);
    if (load->recorded == lists_entry_count(load->work.lists)) {
        end(load);
        return;
    }
    const struct lists_entry *entry = lists_entry(load->work.lists, load->recorded);
    entry->request->session = load->session;
    nodes_append(load->portal->cluster, &entry->request->base, on_recorded, load);
}

static void record(struct load *load)
{
    load->feed = http_feed_begin(load->request, "application/x-ndjson", on_gone, load);
    load->request = NULL;
    if (load->feed != NULL) {
        record_next(load);
    } else {
        end(load);
    }
}

/* ---- reading and comparing ---- */

static void work_on_pool(struct load *load);

static bool is_refused(struct load *load, const struct nodes_answer *answer)
{
    if (answer->as_of_ms != 0) {
        load->request->as_of_ms = answer->as_of_ms;
    }
    if (answer->code == GRPC_OK) {
        return false;
    }
    answer_refusal(load->request, answer);
    end(load);
    return true;
}

static void on_roster(void *arg, const struct nodes_answer *answer)
{
    struct load *load = arg;
    if (is_refused(load, answer)) {
        return;
    }
    if (buffer_append(&load->work.roster, answer->reply.data, answer->reply.size) != STATUS_OK) {
        fail(load, &BUSY);
    } else {
        work_on_pool(load);
    }
}

static void run_step(void *arg)
{
    struct load *load = arg;
    load_work_step(&load->work);
}

static void after_step(void *arg)
{
    struct load *load = arg;
    struct load_work *work = &load->work;
    if (work->status == STATUS_NO_MEMORY) {
        fail(load, &BUSY);
    } else if (work->status == STATUS_UNIMPLEMENTED) {
        fail(load,
            &(struct answer_error){.code = GRPC_UNIMPLEMENTED,
                .message = "the import needs a newer zhurnald: upgrade all nodes first",
                .russian =
                    "Загрузка заработает, когда администратор закончит обновление журнала."});
    } else if (work->status != STATUS_OK) {
        fail(load,
            &(struct answer_error){.code = GRPC_INVALID_ARGUMENT,
                .message = "the list needs too much memory: send it in parts",
                .russian = "Список слишком велик. Разделите его на части."});
    } else if (work->next_read != NULL) {
        if (work->next_read->min_index < load->index) {
            work->next_read->min_index = load->index;
        }
        nodes_call_encoded(load->portal->cluster, &work->next_read->base, on_roster, load);
    } else if (work->is_agreed && load->request->as_of_ms != 0) {
        /* What was compared with old data may be in the journal already. */
        fail(load, &(struct answer_error){.code = GRPC_UNAVAILABLE});
    } else if (work->is_agreed) {
        record(load);
    } else {
        answer_text(load->request, work->answer);
        end(load);
    }
}

static void work_on_pool(struct load *load)
{
    load->step = (struct heavy_job){.run = run_step, .done = after_step, .arg = load};
    heavy_work_add(&load->portal->shared->heavy, HEAVY_IMPORT, &load->step);
}

/* ---- who may ---- */

static bool has_role(const struct load *load, const Zhurnal__V1__GetAccessResponse *access)
{
    bool has = false;
    for (size_t i = 0; i < access->n_grants; i++) {
        has = has || access->grants[i]->role == load->work.options.role;
    }
    return has;
}

static bool may_load(enum load_task task, Zhurnal__V1__Role role)
{
    return task == LOAD_TOPICS
        ? role == ROLE(SUBJECT_TEACHER)
        : role == ROLE(HEAD) || role == ROLE(DEPUTY) || role == ROLE(SECRETARY);
}

/* No file is opened for somebody who may not load it. */
static void on_access(void *arg, const struct nodes_answer *answer)
{
    struct load *load = arg;
    if (is_refused(load, answer)) {
        return;
    }
    if (!may_load(load->work.task, load->work.options.role) || !has_role(load, answer->message)) {
        fail(load, &(struct answer_error){.code = GRPC_PERMISSION_DENIED});
    } else if (!take_place(load)) {
        fail(load, &BUSY);
    } else {
        work_on_pool(load);
    }
}

static void on_newest(void *arg, uint64_t index)
{
    struct load *load = arg;
    Zhurnal__V1__Actor actor = ZHURNAL__V1__ACTOR__INIT;
    Zhurnal__V1__GetAccessRequest request = ZHURNAL__V1__GET_ACCESS_REQUEST__INIT;
    actor.person = load->work.options.person;
    request.actor = &actor;
    request.school = load->work.options.school;
    request.min_index = load->index = index;
    nodes_call(load->portal->cluster, &request.base, on_access, load);
}

/* ---- the request ---- */

static void on_over(void *places)
{
    places_give_back(places);
}

/* A file is sent again with each answer, so only the one that is recorded counts as written. */
static bool admit(struct load *load, const struct portal_session *session)
{
    struct portal *portal = load->portal;
    size_t written = load->work.task == LOAD_RECORD ? load->request->body.size : 0;
    struct places *places = person_limits_take(
        &portal->person_limits, session, SHARE_OF_LARGE, written, uv_now(portal->loop));
    if (places != NULL) {
        http_on_over(load->request, on_over, places);
    }
    return places != NULL;
}

static enum load_task task_of(const struct http_request *request)
{
    static const char *const names[LOAD_TASKS] = {[LOAD_PREVIEW] = "preview",
        [LOAD_RECORD] = "record",
        [LOAD_LIST] = "loads",
        [LOAD_TOPICS] = "topics"};
    enum load_task task = 0;
    while (task < LOAD_TASKS && strcmp(request->path + strlen(LOADS_PATH), names[task]) != 0) {
        task++;
    }
    return task;
}

void loads_take(struct portal *portal, struct http_request *request)
{
    const struct portal_session *session = signin_session(portal, request);
    struct load *load = calloc(1, sizeof *load);
    struct error err;
    if (load == NULL) {
        answer_error(request, &BUSY);
        return;
    }
    load->portal = portal;
    load->request = request;
    load->work.task = task_of(request);
    if (session == NULL || session->needs_password) {
        fail(load, &(struct answer_error){.code = GRPC_UNAUTHENTICATED});
    } else if (load->work.task == LOAD_TASKS) {
        fail(load, &(struct answer_error){.code = GRPC_UNIMPLEMENTED});
    } else if (!admit(load, session)) {
        fail(load, &BUSY);
    } else if (load_work_read_body(&load->work, request->body, &err) != STATUS_OK) {
        fail(load,
            &(struct answer_error){.code = GRPC_INVALID_ARGUMENT,
                .message = err.text,
                .russian = err.status == STATUS_TOO_LARGE
                    ? "Файл больше 10 МБ. Разделите его на части."
                    : NULL});
    } else {
        load->work.options.school = session->school;
        load->work.options.person = session->person;
        load->session = session->id;
        load->work.options.now_ms = signin_now_ms();
        nodes_newest(portal->cluster, on_newest, load);
    }
}
