#include "portal/auth/start.h"

#include "base/arena.h"
#include "base/buffer.h"
#include "portal/api/answer.h"
#include "portal/api/calls.h"
#include "proto/codec/json.h"

#include <jansson.h>

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { START_READS = 3, START_BODY_SIZE = 48, START_ARENA_LIMIT = 1 << 20 };

struct start_read {
    struct start *start;
    struct api_method method;
};

struct start {
    struct http_request *request;
    struct places *places;
    json_t *object;
    struct buffer answers; /* The results of the reads, as JSON members for the answer's "start". */
    bool lacks_memory;
    unsigned awaited;
    struct start_read reads[START_READS];
};

static void add_text(struct start *start, const char *text)
{
    start->lacks_memory |= buffer_append(&start->answers, text, strlen(text)) != STATUS_OK;
}

/* The answers stay text: to parse and write them again would take five times as long. */
static void send_answers(struct start *start)
{
    const struct bytes answers = buffer_bytes(&start->answers);
    char *session = json_dumps(start->object, JSON_COMPACT | JSON_EMBED);
    char *text;
    if (session == NULL || answers.size == 0 || start->lacks_memory ||
        asprintf(&text, "{%s,\"start\":{%.*s}}", session, (int)answers.size,
            (const char *)answers.data) < 0) {
        (void)json_object_set_new(start->object, "start", json_object());
        answer_json(start->request, start->object);
    } else {
        answer_text(start->request, text);
        json_decref(start->object);
        free(text);
    }
    free(session);
}

static void count_down(struct start *start)
{
    if (--start->awaited > 0) {
        return;
    }
    places_give_back(start->places);
    send_answers(start);
    buffer_deinit(&start->answers);
    free(start);
}

/* A refusal and old data are left out. The browser then makes the call itself, and is told why, or
 * how old the data is. */
static void on_start_read(void *arg, const struct nodes_answer *answer)
{
    struct start_read *read = arg;
    char *text = NULL;
    if (answer->code == GRPC_OK && answer->as_of_ms == 0 &&
        json_encode(answer->message, &text, NULL) == STATUS_OK) {
        add_text(read->start, read->start->answers.size > 0 ? ",\"" : "\"");
        add_text(read->start, read->method.name);
        add_text(read->start, "\":");
        add_text(read->start, text);
    }
    free(text);
    count_down(read->start);
}

/* The reads are checked like a browser's calls: a session without its card code gains nothing. */
static void begin_reads(
    struct start *start, struct nodes *cluster, const struct portal_session *session)
{
    char own[START_BODY_SIZE];
    snprintf(own, sizeof own, "{\"person\": \"%" PRIu64 "\"}", session->person);
    const struct {
        const char *name, *body;
    } asked[START_READS] = {{"JournalService/GetAccess", ""}, {"JournalService/GetSchool", ""},
        {"JournalService/GetPerson", own}};
    struct arena arena;
    arena_init(&arena, START_ARENA_LIMIT);
    for (size_t i = 0; i < START_READS; i++) {
        struct start_read *read = &start->reads[i];
        ProtobufCMessage *message;
        struct error err;
        read->start = start;
        if (calls_find(asked[i].name, &read->method) &&
            calls_translate(&read->method, bytes_of_text(asked[i].body), session, &arena, &message,
                &err) == STATUS_OK) {
            start->awaited++;
            nodes_call(cluster, message, on_start_read, read);
        }
    }
    arena_reset(&arena);
}

/* While no node is fresh, the answer does not wait for reads, whose stale data would be dropped. */
static bool is_worth_reading(const struct portal *portal, const struct http_request *request,
    const struct portal_session *session)
{
    char why[NODES_WHY_SIZE];
    return http_query_has(request, "start") && !session->needs_password &&
        nodes_reach(portal->cluster, why) >= NODES_UNKNOWN;
}

void start_answer(struct portal *portal, struct http_request *request,
    const struct portal_session *session, json_t *object)
{
    struct start *start = is_worth_reading(portal, request, session) ? malloc(sizeof *start) : NULL;
    struct places *places = start != NULL
        ? person_limits_take(&portal->person_limits, session, START_READS, 0, uv_now(portal->loop))
        : NULL;
    if (places == NULL) {
        free(start);
        answer_json(request, object);
        return;
    }
    /* `awaited` starts at 1 until all reads have begun, because a call may end at once. */
    *start = (struct start){.request = request, .places = places, .object = object, .awaited = 1};
    begin_reads(start, portal->cluster, session);
    count_down(start);
}
