#include "portal/auth/sign_out.h"

#include "base/file.h"
#include "base/wall_clock.h"
#include "portal/api/answer.h"
#include "proto/codec/draft_builder.h"
#include "proto/credentials/credential_entry.h"
#include "rpc/status_details.h"

#include <jansson.h>

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { TICK_MS = 250, RETRY_MS = 3000, LINE_SIZE = 48, DECIMAL = 10 };

struct ending {
    uint64_t person, session;
    struct http_request *request; /* NULL: none waits. */
    uint64_t save_ms;             /* When the ending is written to the file, by uv_now(). */
};

struct sign_outs {
    struct portal *portal;
    /* The sign-outs, numbered from 0 and recorded in that order. Recorded ones stay in the ring
     * until their slot is needed, because a node that is cut off may not know them. */
    struct ending ring[SIGN_OUT_MAX];
    uint64_t count, recorded;
    uint64_t saved; /* Sign-outs below this number are recorded, or saved in the file. */
    bool is_sending;
    uint64_t retry_ms;
    uv_timer_t timer;
    bool is_closed;
    char path[CONFIG_TEXT_SIZE + LINE_SIZE]; /* The file of unrecorded sign-outs, or "". */
};

static struct ending *at(struct sign_outs *sign_outs, uint64_t number)
{
    return &sign_outs->ring[number % SIGN_OUT_MAX];
}

static struct ending *add(struct sign_outs *sign_outs, uint64_t person, uint64_t session)
{
    if (sign_outs->count - sign_outs->recorded == SIGN_OUT_MAX) {
        return NULL;
    }
    struct ending *ending = at(sign_outs, sign_outs->count++);
    *ending = (struct ending){.person = person, .session = session};
    return ending;
}

/* ---- the file ---- */

static void save(struct sign_outs *sign_outs)
{
    struct buffer text = {0};
    struct error err = {.text = "out of memory"};
    int status = STATUS_OK;
    for (uint64_t i = sign_outs->recorded; i < sign_outs->count && status == STATUS_OK; i++) {
        char line[LINE_SIZE];
        int size = snprintf(line, sizeof line, "%" PRIu64 " %" PRIu64 "\n",
            at(sign_outs, i)->person, at(sign_outs, i)->session);
        status = buffer_append(&text, line, (size_t)size);
    }
    if (sign_outs->path[0] != '\0' &&
        (status != STATUS_OK ||
            file_replace(sign_outs->path, buffer_bytes(&text), FILE_OF_DIRECTORY_OWNER, &err) !=
                STATUS_OK)) {
        (void)fprintf(stderr,
            "zhurnal-portal: sign-outs that are not recorded yet cannot be saved to disk, and are "
            "kept only in memory: %s\n",
            err.text);
    }
    sign_outs->saved = sign_outs->count;
    buffer_deinit(&text);
}

static void load(struct sign_outs *sign_outs)
{
    char line[LINE_SIZE];
    FILE *file = sign_outs->path[0] != '\0' ? fopen(sign_outs->path, "re") : NULL;
    if (file == NULL) {
        return;
    }
    while (fgets(line, sizeof line, file) != NULL) {
        char *rest;
        uint64_t person = strtoull(line, &rest, DECIMAL);
        uint64_t session = strtoull(rest, NULL, DECIMAL);
        if (person != 0 && session != 0) {
            (void)add(sign_outs, person, session);
        }
    }
    sign_outs->saved = sign_outs->count;
    (void)fclose(file);
}

/* ---- recording ---- */

static void answer(struct ending *ending)
{
    if (ending->request != NULL) {
        answer_json(ending->request, json_object());
        ending->request = NULL;
    }
}

/* If a sign-out is still unrecorded at its save_ms, saves all such to the file and answers them. */
static void save_late(struct sign_outs *sign_outs, uint64_t now_ms)
{
    uint64_t first =
        sign_outs->saved > sign_outs->recorded ? sign_outs->saved : sign_outs->recorded;
    if (first < sign_outs->count && at(sign_outs, first)->save_ms <= now_ms) {
        save(sign_outs);
        for (uint64_t i = first; i < sign_outs->count; i++) {
            answer(at(sign_outs, i));
        }
    }
}

static void record_next(struct sign_outs *sign_outs);

static void on_recorded(void *arg, const struct nodes_answer *result)
{
    struct sign_outs *sign_outs = arg;
    sign_outs->is_sending = false;
    bool is_final = result->code == GRPC_OK || result->code == GRPC_INVALID_ARGUMENT ||
        status_details_has(result->details, STATUS_DETAILS_VERDICT);
    if (!is_final) {
        sign_outs->retry_ms = uv_now(sign_outs->portal->loop) + RETRY_MS;
        return;
    }
    if (result->code != GRPC_OK) { /* No retry: the journal would refuse the entry again. */
        (void)fprintf(stderr,
            "zhurnal-portal: school %" PRIu64 ": the end of a session is not recorded: %s\n",
            sign_outs->portal->config.school, result->sentence);
    }
    answer(at(sign_outs, sign_outs->recorded++));
    if (sign_outs->recorded == sign_outs->saved) { /* All endings in the file are recorded. */
        if (sign_outs->recorded < sign_outs->count) {
            save_late(sign_outs, UINT64_MAX);
        } else {
            save(sign_outs);
        }
    }
    record_next(sign_outs);
}

/* Records the next sign-out. Each attempt has a new entry id, since a duplicate does no harm. */
static void record_next(struct sign_outs *sign_outs)
{
    struct draft_builder builder;
    Zhurnal__V1__SessionEnded ended = ZHURNAL__V1__SESSION_ENDED__INIT;
    const struct ending *ending = at(sign_outs, sign_outs->recorded);
    if (sign_outs->recorded == sign_outs->count || sign_outs->is_sending || sign_outs->is_closed) {
        return;
    }
    draft_builder_init(&builder, sign_outs->portal->config.school);
    draft_builder_set_actor(&builder, 0, ZHURNAL__V1__ROLE__ROLE_SYSTEM);
    uuid7(wall_clock_ms(), builder.id);
    builder.event.day = credential_entry_day();
    builder.event.kind_case = ZHURNAL__V1__EVENT__KIND_SESSION_ENDED;
    builder.event.session_ended = &ended;
    ended.person = ending->person;
    ended.session = ending->session;
    sign_outs->is_sending = true;
    nodes_call(sign_outs->portal->cluster, &builder.request.base, on_recorded, sign_outs);
}

static void on_tick(uv_timer_t *timer)
{
    struct sign_outs *sign_outs = timer->data;
    save_late(sign_outs, uv_now(timer->loop));
    if (sign_outs->recorded == sign_outs->count) {
        (void)uv_timer_stop(timer);
    } else if (uv_now(timer->loop) >= sign_outs->retry_ms) {
        record_next(sign_outs);
    }
}

/* ---- what routes call ---- */

static void begin_ending(struct sign_outs *sign_outs, struct ending *ending)
{
    ending->save_ms = uv_now(sign_outs->portal->loop) + SIGN_OUT_ANSWER_MS;
    if (!uv_is_active((uv_handle_t *)&sign_outs->timer)) {
        (void)uv_timer_start(&sign_outs->timer, on_tick, TICK_MS, TICK_MS);
    }
    record_next(sign_outs);
}

void sign_out_device(struct sign_outs *sign_outs, const struct portal_session *session)
{
    struct ending *ending = session->card.device != 0 && !sign_outs->is_closed
        ? add(sign_outs, session->person, session->card.device)
        : NULL;
    if (ending != NULL) {
        begin_ending(sign_outs, ending);
    }
}

void sign_out_session(
    struct sign_outs *sign_outs, struct portal_session *session, struct http_request *request)
{
    bool is_lasting = session->ends_ms != 0;
    struct ending *ending =
        is_lasting && !sign_outs->is_closed ? add(sign_outs, session->person, session->id) : NULL;
    sessions_end_all_of(&sign_outs->portal->sessions, session);
    if (ending != NULL) {
        ending->request = request;
        begin_ending(sign_outs, ending);
    } else if (request != NULL && is_lasting) {
        answer_error(request, &(struct answer_error){.code = GRPC_UNAVAILABLE});
    } else if (request != NULL) {
        answer_json(request, json_object());
    }
}

bool sign_out_has_session(const struct sign_outs *sign_outs, const struct portal_session *session)
{
    for (uint64_t i = 0; i < sign_outs->count && i < SIGN_OUT_MAX; i++) {
        if (sign_outs->ring[i].session == session->id &&
            sign_outs->ring[i].person == session->person) {
            return true;
        }
    }
    return false;
}

struct sign_outs *sign_out_open(struct portal *portal)
{
    struct sign_outs *sign_outs = calloc(1, sizeof *sign_outs);
    if (sign_outs == NULL) {
        return NULL;
    }
    sign_outs->portal = portal;
    if (portal->config.settings[0] != '\0') {
        (void)snprintf(sign_outs->path, sizeof sign_outs->path, "%s.ended-%" PRIu64,
            portal->config.settings, portal->config.school);
    }
    load(sign_outs);
    (void)uv_timer_init(portal->loop, &sign_outs->timer);
    sign_outs->timer.data = sign_outs;
    (void)uv_timer_start(&sign_outs->timer, on_tick, TICK_MS, TICK_MS);
    return sign_outs;
}

void sign_out_close(struct sign_outs *sign_outs)
{
    if (sign_outs != NULL) {
        sign_outs->is_closed = true;
        save_late(sign_outs, UINT64_MAX);
        uv_close((uv_handle_t *)&sign_outs->timer, NULL);
    }
}

void sign_out_free(struct sign_outs *sign_outs)
{
    free(sign_outs);
}
