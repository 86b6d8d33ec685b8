/* Turns an answered call into lines of the access log. The server reports every call, so a call is
 * recorded unless its row in journal/reads/calls.def is UNRECORDED. */
#include "base/integer.h"
#include "base/text_match.h"
#include "base/time_units.h"
#include "journal/reports/catalogue.h"
#include "node/access_log/readers_private.h"
#include "node/service/limited.h"
#include "node/service/read.h"
#include "proto/codec/values.h"
#include <zhurnal/v1/log.pb-c.h>

#include <stdio.h>
#include <stdlib.h>

enum { SEEN_FIRST = 1 << 10, SEEN_MAX = 1 << 20 };

#define PUBLIC "/zhurnal.v1."

/* The services of gRPC itself and the service between members are not recorded. */
static bool is_recorded(const char *path)
{
    static const char *const others[] = {
#define UNRECORDED(service, Method) #service "Service/" #Method,
#include "journal/reads/calls.def"
    };
    if (text_begins_with(path, "/grpc.") || text_begins_with(path, "/zhurnal.peer.")) {
        return false;
    }
    bool is_public = text_begins_with(path, PUBLIC);
    for (size_t i = 0; is_public && i < sizeof others / sizeof *others; i++) {
        if (strcmp(path + strlen(PUBLIC), others[i]) == 0) {
            return false;
        }
    }
    return true;
}

/* With these codes the caller got neither data nor a refusal, and may try again. */
static bool is_no_answer(enum grpc_code code)
{
    return code == GRPC_UNAVAILABLE || code == GRPC_DEADLINE_EXCEEDED ||
        code == GRPC_RESOURCE_EXHAUSTED || code == GRPC_CANCELLED;
}

int64_t readers_now_ms(const struct readers *readers)
{
    struct group *group = readers->service->group;
    const struct group_status status = group_status(group);
    /* If the clock is far behind the log, use the log's time, or the line would soon be removed. */
    const int64_t newest_ms = status.applied.last_stamp_ms;
    const int64_t past_ms = newest_ms - group_untrusted_ms(group, newest_ms);
    const int64_t now_ms = status.clock_ms < past_ms - CLOCK_BEHIND_MS ? past_ms : status.clock_ms;
    return now_ms < 0 ? 0 : now_ms > READ_LINE_TIME_MAX ? READ_LINE_TIME_MAX : now_ms;
}

/* ---- one line an hour ---- */

void readers_forget(struct readers *readers)
{
    free(readers->seen.at);
    readers->seen.at = NULL;
    readers->seen.room = readers->seen.count = 0;
}

static uint64_t *place_of(uint64_t *table, size_t room, uint64_t hash)
{
    size_t place = (size_t)(hash >> 1) & (room - 1);
    while (table[place] != 0 && table[place] != hash) {
        place = (place + 1) & (room - 1);
    }
    return &table[place];
}

/* Enlarges the table of seen reads. If it cannot grow, it is emptied: some reads get two lines. */
static void make_room(struct readers *readers)
{
    const struct reads_seen old = readers->seen;
    const bool grows = old.room > 0 && old.room < SEEN_MAX;
    const size_t room = grows ? 2 * old.room : SEEN_FIRST;
    uint64_t *table = calloc(room, sizeof *table);
    for (size_t i = 0; grows && table != NULL && i < old.room; i++) {
        if (old.at[i] != 0) {
            *place_of(table, room, old.at[i]) = old.at[i];
        }
    }
    readers_forget(readers);
    if (table != NULL) {
        readers->seen.at = table;
        readers->seen.room = room;
        readers->seen.count = grows ? old.count : 0;
    }
}

static bool is_first(struct readers *readers, int64_t time_ms, uint64_t hash)
{
    struct reads_seen *seen = &readers->seen;
    if (seen->hour != time_ms / MS_IN_HOUR) {
        seen->hour = time_ms / MS_IN_HOUR;
        readers_forget(readers);
    }
    if (2 * seen->count >= seen->room) {
        make_room(readers);
    }
    uint64_t *place = seen->at != NULL ? place_of(seen->at, seen->room, hash | 1) : NULL;
    if (place != NULL && *place != 0) {
        return false;
    }
    if (place != NULL) {
        *place = hash | 1;
        seen->count++;
    }
    return true;
}

/* ---- lines ---- */

struct note {
    const struct identity *caller;
    const char *path;
    const char *report; /* The name of a report that this program has, or "". */
    const Zhurnal__V1__Actor *actor;
    const struct read_objects *objects;
    uint64_t as_of;
    enum grpc_code code;
};

/* The session is a caller's own text, and may be a login. So only a digest of it is kept. */
static uint64_t digest_of(const char *session)
{
    uint8_t digest[SHA256_SIZE];
    if (session[0] == '\0') {
        return 0;
    }
    sha256_of(bytes_of_text(session), digest);
    return get_u64_be(digest);
}

static void write_line(struct readers *readers, const struct note *note, struct read_line *line)
{
    const struct group_status status = group_status(readers->service->group);
    line->index = note->objects->index != 0 ? note->objects->index : status.applied.index;
    line->session = digest_of(note->actor->session);
    (void)snprintf(line->certificate, sizeof line->certificate, "%s/%s",
        identity_kind_text(note->caller->kind), note->caller->name);
    (void)snprintf(line->call, sizeof line->call, "%s%s%s", strrchr(note->path, '/') + 1,
        note->report[0] != '\0' ? "/" : "", note->report);
    readers_write(readers, line);
}

/* If the actor names no role, a certificate with only one role supplies it, even for a refusal. */
static uint32_t role_of(const struct note *note)
{
    const uint32_t roles = limited_roles(note->caller) & ~1U;
    const bool has_one = roles != 0 && (roles & (roles - 1)) == 0;
    return note->actor->role == 0 && note->actor->person != 0 && has_one
        ? (uint32_t)__builtin_ctz(roles)
        : (uint32_t)note->actor->role;
}

static void note_school(struct readers *readers, const struct note *note, uint64_t school)
{
    const bool is_wrong = note->code != GRPC_OK && note->code != GRPC_PERMISSION_DENIED;
    struct read_line line;
    line.time_ms = readers_now_ms(readers);
    line.school = school;
    line.status = note->code;
    for (size_t i = 0; i < note->objects->count; i++) {
        const struct read_object *object = &note->objects->at[i];
        line.person = object->reader != 0 ? object->reader : note->actor->person;
        const uint32_t role = object->role != 0 ? object->role : role_of(note);
        line.role = role <= ZHURNAL__V1__ROLE__ROLE_SYSTEM ? role : 0;
        /* A wrong request that names nobody must not be listed for every pupil of the school. */
        line.kind =
            is_wrong && object->kind == READ_OBJECT_SCHOOL ? READ_OBJECT_NONE : object->kind;
        line.object = object->id;
        /* This hash finds repeated reads. as_of counts: an old page may show other pupils. */
        const uint64_t numbers[] = {(uintptr_t)note->path, note->caller->kind, school, line.person,
            line.role, line.status, line.kind, line.object, object->version,
            object->version != 0 ? note->as_of : 0};
        uint64_t hash = read_line_mix_word(readers->seen.seed, note->caller->name);
        hash = read_line_mix_word(hash, note->report);
        for (size_t k = 0; k < sizeof numbers / sizeof *numbers; k++) {
            hash = read_line_mix(hash, numbers[k]);
        }
        if (is_first(readers, line.time_ms, hash)) {
            write_line(readers, note, &line);
        }
    }
}

/* ---- calls ---- */

static const Zhurnal__V1__Actor *actor_of(const ProtobufCMessage *request)
{
    static const Zhurnal__V1__Actor nobody = ZHURNAL__V1__ACTOR__INIT;
    const Zhurnal__V1__Actor *actor = request != NULL ? values_message(request, "actor") : NULL;
    return actor != NULL ? actor : &nobody;
}

static const char *report_of(const ProtobufCMessage *request)
{
    struct report report;
    const char *name = request->descriptor == &zhurnal__v1__run_report_request__descriptor
        ? ((const Zhurnal__V1__RunReportRequest *)request)->name
        : NULL;
    return name != NULL && catalogue_find(name, &report) ? name : "";
}

/* Whether one of the objects comes from a parameter that the report declares. A report ignores
 * other arguments, so those must not make a read of the whole school look like a narrow one. */
static bool is_narrowed(const char *name, const struct read_objects *objects)
{
    struct report report;
    const size_t count = catalogue_find(name, &report) ? report.parameter_count : 0;
    for (size_t i = 0; i < count; i++) {
        const char *parameter = report.parameters[i].name;
        const bool is_person = strcmp(parameter, "person") == 0 || strcmp(parameter, "pupil") == 0;
        const bool is_class = strcmp(parameter, "class") == 0;
        for (size_t k = 0; k < objects->count; k++) {
            if ((is_person && objects->at[k].kind == READ_OBJECT_PERSON) ||
                (is_class && objects->at[k].kind == READ_OBJECT_CLASS)) {
                return true;
            }
        }
    }
    return false;
}

/* An operator's replay gets no entries of a school, so its line names no object. */
static void note_replay(
    struct readers *readers, struct note *note, const Zhurnal__V1__ReplayRequest *request)
{
    static const struct read_objects nothing = {.count = 1};
    note->objects = note->caller->kind == IDENTITY_OPERATOR ? &nothing : note->objects;
    for (size_t i = 0; i < request->n_schools && i < IDENTITY_SCHOOLS_MAX; i++) {
        note_school(readers, note, request->schools[i]);
    }
    if (request->n_schools == 0) {
        note_school(readers, note, 0);
    }
}

void readers_note(struct readers *readers, struct rpc_call *call, const ProtobufCMessage *request,
    enum grpc_code code)
{
    const struct rpc_method *method = rpc_call_method(call);
    const struct identity *caller = rpc_call_identity(call);
    if (is_no_answer(code) || !is_recorded(method->path) || caller == NULL ||
        readers->service->group == NULL) {
        return;
    }
    const struct read *read = method->on_done == read_on_done ? rpc_call_user(call) : NULL;
    const bool has_answer = read != NULL && code == GRPC_OK && !read->running;
    struct read_objects named;
    struct note note = {.caller = caller,
        .path = method->path,
        .report = request != NULL ? report_of(request) : "",
        .actor = actor_of(request),
        .objects = has_answer ? read->objects : NULL,
        .code = code};
    if (note.objects == NULL) {
        read_objects_of_request(request, &named);
        note.objects = &named;
    } else if (request != NULL) {
        note.as_of = values_named(request, "as_of_index");
    }
    if (note.report[0] != '\0' && !is_narrowed(note.report, note.objects)) {
        static const struct read_objects all = {.count = 1, .at = {{.kind = READ_OBJECT_SCHOOL}}};
        note.objects = &all;
    }
    if (request != NULL && request->descriptor == &zhurnal__v1__replay_request__descriptor) {
        note_replay(readers, &note, (const void *)request);
        return;
    }
    uint64_t school = request != NULL ? values_named(request, "school") : 0;
    school = has_answer && read->school != 0 ? read->school : school;
    for (; note.objects != NULL; note.objects = note.objects->next) {
        note_school(readers, &note, school);
    }
}
