#include "journal/reads/read_objects.h"

#include "base/integer.h"
#include "journal/facts/homework.h"
#include "journal/files/file_rows.h"
#include "journal/reads/shared/event_scope.h"
#include "journal/reads/shared/pages.h"
#include "journal/verdicts.h"
#include <zhurnal/v1/absence.pb-c.h>
#include <zhurnal/v1/account.pb-c.h>
#include <zhurnal/v1/act.pb-c.h>
#include <zhurnal/v1/backup.pb-c.h>
#include <zhurnal/v1/cluster.pb-c.h>
#include <zhurnal/v1/file.pb-c.h>
#include <zhurnal/v1/notice.pb-c.h>
#include <zhurnal/v1/report.pb-c.h>
#include <zhurnal/v1/watch.pb-c.h>

enum { FAMILY_MAX = 8 };

#define REQUEST(name) (&zhurnal__v1__##name##_request__descriptor)
#define ROLE(name)    ZHURNAL__V1__ROLE__ROLE_##name

static void add(struct read_objects *objects, struct read_object object)
{
    for (size_t i = 0; i < objects->count && i < READ_OBJECTS_MAX; i++) {
        const struct read_object *known = &objects->at[i];
        if (known->kind == object.kind && known->id == object.id &&
            known->reader == object.reader && known->role == object.role) {
            return;
        }
    }
    if (objects->count++ < READ_OBJECTS_MAX) {
        objects->at[objects->count - 1] = object;
    }
}

static void add_id(struct read_objects *objects, enum read_object_kind kind, uint64_t id)
{
    if (id != 0) {
        add(objects, (struct read_object){.kind = kind, .id = id});
    }
}

/* Leaves from 1 to READ_OBJECTS_MAX objects. */
static void finish(struct read_objects *objects, enum read_object_kind otherwise)
{
    if (objects->count == 0 || objects->count > READ_OBJECTS_MAX) {
        objects->at[0] =
            (struct read_object){.kind = objects->count == 0 ? otherwise : READ_OBJECT_SCHOOL};
        objects->count = 1;
    }
}

/* ---- requests ---- */

uint64_t read_objects_number(const ProtobufCMessage *message, const char *name)
{
    const ProtobufCFieldDescriptor *field =
        protobuf_c_message_descriptor_get_field_by_name(message->descriptor, name);
    const char *base = (const char *)message;
    uint64_t number = 0;
    uint32_t chosen = 0;
    if (field == NULL || field->label == PROTOBUF_C_LABEL_REPEATED ||
        (field->type != PROTOBUF_C_TYPE_FIXED64 && field->type != PROTOBUF_C_TYPE_UINT64)) {
        return 0;
    }
    memcpy(&number, base + field->offset, sizeof number);
    if ((field->flags & PROTOBUF_C_FIELD_FLAG_ONEOF) == 0) {
        return number;
    }
    memcpy(&chosen, base + field->quantifier_offset, sizeof chosen);
    return chosen == field->id ? number : 0;
}

/* These calls give out data of a pupil only if the request or the answer names one. */
static bool is_impersonal(const ProtobufCMessageDescriptor *request)
{
    static const ProtobufCMessageDescriptor *const calls[] = {REQUEST(get_access),
        REQUEST(get_school), REQUEST(list_pages), REQUEST(get_timetable), REQUEST(get_control),
        REQUEST(get_history), REQUEST(get_proof), REQUEST(list_witnesses), REQUEST(list_reports),
        REQUEST(list_schools), REQUEST(watch_changes), REQUEST(list_messages),
        REQUEST(list_printouts), REQUEST(list_notices), REQUEST(get_credential),
        REQUEST(sample_credentials), REQUEST(list_files), REQUEST(get_file_use),
        REQUEST(list_backup_files), REQUEST(save_backup_file), REQUEST(list_requests),
        REQUEST(list_erasures), REQUEST(list_sessions), REQUEST(get_act), REQUEST(watch_school),
        REQUEST(list_changes), REQUEST(get_totals)};
    for (size_t i = 0; i < sizeof calls / sizeof *calls; i++) {
        if (calls[i] == request) {
            return true;
        }
    }
    return false;
}

static void add_ids(
    struct read_objects *objects, enum read_object_kind kind, const uint64_t *ids, size_t count)
{
    for (size_t i = 0; i < count; i++) {
        add_id(objects, kind, ids[i]);
    }
}

/* A report ignores arguments that it does not declare. node/access_log/note.c sees to those. */
static void add_arguments(struct read_objects *objects, const Zhurnal__V1__RunReportRequest *report)
{
    for (size_t i = 0; i < report->n_arguments; i++) {
        const Zhurnal__V1__Argument *argument = report->arguments[i];
        if (strcmp(argument->name, "class") == 0) {
            add_id(objects, READ_OBJECT_CLASS, (uint64_t)argument->value);
        } else if (strcmp(argument->name, "person") == 0 || strcmp(argument->name, "pupil") == 0) {
            add_id(objects, READ_OBJECT_PERSON, (uint64_t)argument->value);
        }
    }
}

static void add_file(struct read_objects *objects, const Zhurnal__V1__GetFileRequest *file)
{
    uint64_t id = file->sha256.len >= sizeof id ? get_u64_be(file->sha256.data) : 0;
    add(objects, (struct read_object){.kind = READ_OBJECT_FILE, .id = id});
}

static void add_fields(struct read_objects *objects, const ProtobufCMessage *request)
{
    add_id(objects, READ_OBJECT_PERSON, read_objects_number(request, "pupil"));
    add_id(objects, READ_OBJECT_PERSON, read_objects_number(request, "person"));
    add_id(objects, READ_OBJECT_PERSON, read_objects_number(request, "dropped"));
    add_id(objects, READ_OBJECT_PAGE, read_objects_number(request, "page"));
    /* The pages and the timetable of a class name none of its pupils. */
    if (!is_impersonal(request->descriptor)) {
        add_id(objects, READ_OBJECT_CLASS, read_objects_number(request, "class_id"));
    }
}

void read_objects_of_request(const ProtobufCMessage *request, struct read_objects *objects)
{
    const ProtobufCMessageDescriptor *call = request != NULL ? request->descriptor : NULL;
    objects->count = 0;
    objects->next = NULL;
    objects->index = request != NULL ? read_objects_number(request, "as_of_index") : 0;
    if (call == REQUEST(get_diary)) {
        add_id(objects, READ_OBJECT_PERSON, ((const Zhurnal__V1__GetDiaryRequest *)request)->pupil);
    } else if (call == REQUEST(watch_changes)) {
        const Zhurnal__V1__WatchChangesRequest *watch = (const void *)request;
        add_ids(objects, READ_OBJECT_PERSON, watch->pupils, watch->n_pupils);
        add_ids(objects, READ_OBJECT_PAGE, watch->pages, watch->n_pages);
    } else if (call == REQUEST(run_report)) {
        add_arguments(objects, (const void *)request);
    } else if (call == REQUEST(get_file)) {
        add_file(objects, (const void *)request);
    } else if (call != NULL) {
        add_fields(objects, request);
    }
    bool is_wide = objects->count == 0 && call != NULL && !is_impersonal(call);
    finish(objects, is_wide ? READ_OBJECT_SCHOOL : READ_OBJECT_NONE);
}

/* ---- answers ---- */

/* Each of these functions adds what the answer holds, to objects that are empty. */
typedef void (*answer_cb)(
    struct source *source, const void *request, const void *reply, struct read_objects *objects);

static void of_persons(
    struct source *source, const void *request, const void *reply, struct read_objects *objects)
{
    const Zhurnal__V1__ListPersonsRequest *asked = request;
    const Zhurnal__V1__ListPersonsResponse *answer = reply;
    bool is_staff = asked->role != ROLE(UNSPECIFIED) && asked->role != ROLE(PUPIL) &&
        asked->role != ROLE(GUARDIAN);
    (void)source;
    if (is_staff || answer->n_persons == 0) {
        return;
    }
    /* A family that asks for a class gets only its own children. */
    const bool is_class = asked->class_id != 0 && answer->n_persons > FAMILY_MAX;
    add_id(objects, READ_OBJECT_CLASS, is_class ? asked->class_id : 0);
    for (size_t i = 0; !is_class && i < answer->n_persons; i++) {
        add_id(objects, READ_OBJECT_PERSON, answer->persons[i]->person);
    }
}

static void of_messages(
    struct source *source, const void *request, const void *reply, struct read_objects *objects)
{
    const Zhurnal__V1__ListMessagesResponse *answer = reply;
    (void)source, (void)request;
    for (size_t i = 0; i < answer->n_messages; i++) {
        for (size_t k = 0; k < answer->messages[i]->n_pupils; k++) {
            add_id(objects, READ_OBJECT_PERSON, answer->messages[i]->pupils[k]);
        }
    }
}

/* The list of the whole school names only those who are ill. */
static void of_absences(
    struct source *source, const void *request, const void *reply, struct read_objects *objects)
{
    const Zhurnal__V1__ListAbsencesResponse *answer = reply;
    (void)source;
    add_fields(objects, request);
    const bool is_of_school = objects->count == 0;
    for (size_t i = 0; is_of_school && i < answer->n_reports; i++) {
        add_id(objects, READ_OBJECT_PERSON, answer->reports[i]->pupil);
    }
}

static void of_sessions(
    struct source *source, const void *request, const void *reply, struct read_objects *objects)
{
    const Zhurnal__V1__ListSessionsResponse *answer = reply;
    (void)source;
    add_fields(objects, request);
    for (size_t i = 0; i < answer->n_events; i++) {
        const Zhurnal__V1__SessionEvent *event = answer->events[i];
        add_id(objects, READ_OBJECT_PAGE, event->n_persons > 0 ? event->page : 0);
        for (size_t k = 0; event->page == 0 && k < event->n_persons; k++) {
            add_id(objects, READ_OBJECT_PERSON, event->persons[k]->person);
        }
    }
}

static void of_printouts(
    struct source *source, const void *request, const void *reply, struct read_objects *objects)
{
    const Zhurnal__V1__ListPrintoutsResponse *answer = reply;
    (void)source, (void)request;
    for (size_t i = 0; i < answer->n_printouts; i++) {
        add_id(objects, READ_OBJECT_PERSON, answer->printouts[i]->pupil);
    }
}

/* For answers with many readers. Returns the objects to which the next one is added. */
static struct read_objects *add_for_reader(
    struct source *source, struct read_objects *objects, struct read_object object)
{
    struct read_objects *next =
        objects->count == READ_OBJECTS_MAX ? arena_alloc(source->arena, sizeof *next) : NULL;
    if (next != NULL) {
        *next = (struct read_objects){.index = source_index(source)};
        objects = objects->next = next;
    }
    add(objects, object);
    return objects;
}

/* Each listener who has heard something has read what his own watch would have named. */
static void of_changes(
    struct source *source, const void *request, const void *reply, struct read_objects *objects)
{
    const Zhurnal__V1__ListChangesRequest *asked = request;
    const Zhurnal__V1__ListChangesResponse *answer = reply;
    for (size_t i = 0; i < answer->n_heard; i++) {
        const Zhurnal__V1__Listener *listener = asked->listeners[answer->heard[i]->listener];
        if (i > 0 && answer->heard[i - 1]->listener == answer->heard[i]->listener) {
            continue;
        }
        struct read_objects named = {0};
        add_ids(&named, READ_OBJECT_PERSON, listener->pupils, listener->n_pupils);
        add_ids(&named, READ_OBJECT_PAGE, listener->pages, listener->n_pages);
        finish(&named, READ_OBJECT_NONE);
        for (size_t k = 0; k < named.count; k++) {
            named.at[k].reader = listener->actor != NULL ? listener->actor->person : 0;
            named.at[k].role = listener->actor != NULL ? (uint32_t)listener->actor->role : 0;
            objects = add_for_reader(source, objects, named.at[k]);
        }
    }
}

/* The front end reads a notice for its subscriber, who gets it as mail. */
static void of_notices(
    struct source *source, const void *request, const void *reply, struct read_objects *objects)
{
    const Zhurnal__V1__ListNoticesResponse *answer = reply;
    (void)request;
    for (size_t i = 0; i < answer->n_notices; i++) {
        const Zhurnal__V1__NoticeRef *ref = answer->notices[i]->ref;
        objects = add_for_reader(source, objects,
            (struct read_object){.kind = READ_OBJECT_PERSON,
                .id = ref->pupil != 0 ? ref->pupil : ref->person,
                .reader = ref->person});
    }
}

static void of_credential(
    struct source *source, const void *request, const void *reply, struct read_objects *objects)
{
    (void)source, (void)request;
    add_id(
        objects, READ_OBJECT_PERSON, ((const Zhurnal__V1__GetCredentialResponse *)reply)->person);
}

static void of_history(
    struct source *source, const void *request, const void *reply, struct read_objects *objects)
{
    const Zhurnal__V1__GetHistoryResponse *answer = reply;
    const Zhurnal__V1__EventRef *ref =
        answer->n_versions > 0 ? answer->versions[0]->fact->ref : NULL;
    struct bytes places;
    struct fact_row place;
    (void)request;
    uint64_t index = ref != NULL ? source_find_entry(source, ref->entry_id, &places) : 0;
    const struct fact *fact =
        index != 0 && verdicts_next_place(&places, source->facts.school, ref->event, &place)
        ? facts_find(&source->facts, &place, index, ref->event)
        : NULL;
    const struct event_scope scope =
        fact != NULL ? event_scope_fact(source, fact) : (struct event_scope){0};
    add_id(objects, READ_OBJECT_PERSON, scope.person);
    add_id(objects, READ_OBJECT_PAGE, scope.person == 0 ? scope.page : 0);
}

static void of_requests(
    struct source *source, const void *request, const void *reply, struct read_objects *objects)
{
    const Zhurnal__V1__ListRequestsResponse *answer = reply;
    (void)source, (void)request;
    for (size_t i = 0; i < answer->n_requests; i++) {
        add_id(objects, READ_OBJECT_PERSON, answer->requests[i]->person);
    }
}

static void of_erasures(
    struct source *source, const void *request, const void *reply, struct read_objects *objects)
{
    const Zhurnal__V1__ListErasuresResponse *answer = reply;
    (void)request;
    for (size_t i = 0; i < answer->n_erasures; i++) {
        const Zhurnal__V1__Erasure *erasure = answer->erasures[i];
        if (erasure->school == source->facts.school && erasure->block != NULL) {
            add_id(objects, READ_OBJECT_PERSON, erasure->block->person);
        }
    }
}

struct file_owner {
    struct source *source;
    uint64_t pupil;
    bool is_shared;
};

static bool find_owner(void *arg, struct fact_list lesson, const struct fact *homework)
{
    struct file_owner *owner = arg;
    Zhurnal__V1__HomeworkSet set = ZHURNAL__V1__HOMEWORK_SET__INIT;
    const struct fact *opened = pages_find(owner->source, homework->text.page);
    (void)lesson;
    homework_get_pupils(&owner->source->facts, homework, &set);
    const bool is_own_page =
        opened != NULL && opened->page.owner_kind == ZHURNAL__V1__PAGE_OPENED__OWNER_PUPIL;
    const uint64_t pupil = is_own_page ? opened->page.owner : set.n_pupils == 1 ? set.pupils[0] : 0;
    owner->is_shared = pupil == 0 || (owner->pupil != 0 && owner->pupil != pupil);
    owner->pupil = pupil;
    return !owner->is_shared;
}

/* A file is a pupil's data if all homework that names it is for this pupil alone. */
static void add_owner(
    struct source *source, const Zhurnal__V1__GetFileRequest *request, struct read_objects *objects)
{
    struct file_owner owner = {.source = source};
    if (request->sha256.len == SHA256_SIZE) {
        (void)file_rows_each_homework(&source->facts, request->sha256.data, find_owner, &owner);
    }
    add_id(objects, READ_OBJECT_PERSON, owner.is_shared ? 0 : owner.pupil);
}

static answer_cb find_answer(const ProtobufCMessageDescriptor *request)
{
    static const struct {
        const ProtobufCMessageDescriptor *request;
        answer_cb add;
    } answers[] = {
        {REQUEST(list_persons), of_persons},
        {REQUEST(list_messages), of_messages},
        {REQUEST(list_absences), of_absences},
        {REQUEST(list_printouts), of_printouts},
        {REQUEST(list_notices), of_notices},
        {REQUEST(list_changes), of_changes},
        {REQUEST(get_credential), of_credential},
        {REQUEST(get_history), of_history},
        {REQUEST(list_requests), of_requests},
        {REQUEST(list_erasures), of_erasures},
        {REQUEST(list_sessions), of_sessions},
    };
    for (size_t i = 0; i < sizeof answers / sizeof *answers; i++) {
        if (answers[i].request == request) {
            return answers[i].add;
        }
    }
    return NULL;
}

/* The rows of a class and of a group grow with each pupil who comes. */
static uint64_t version_of(struct source *source, const struct read_object *object)
{
    const struct fact *opened =
        object->kind == READ_OBJECT_PAGE ? pages_find(source, object->id) : NULL;
    if (object->kind != READ_OBJECT_CLASS && opened == NULL) {
        return 0;
    }
    bool is_group =
        opened != NULL && opened->page.owner_kind == ZHURNAL__V1__PAGE_OPENED__OWNER_GROUP;
    const struct fact_row row = {.school = source->facts.school,
        .kind = is_group ? ROW_GROUP : ROW_CLASS,
        .a = opened != NULL ? opened->page.owner : object->id};
    return facts_stored(&source->facts, &row).count;
}

const struct read_objects *read_objects_of_answer(const struct journal_reader *reader,
    const ProtobufCMessage *request, const ProtobufCMessage *reply, struct arena *arena)
{
    if (request->descriptor == REQUEST(get_diary)) {
        return NULL; /* Most reads are diaries, so they take the shortest way. */
    }
    struct read_objects *objects = arena_alloc(arena, sizeof *objects);
    answer_cb add_answer = reply != NULL ? find_answer(request->descriptor) : NULL;
    struct source source;
    if (objects == NULL) {
        return NULL;
    }
    source_init(&source, reader, read_objects_number(request, "school"),
        read_objects_number(request, "as_of_index"), arena);
    read_objects_of_request(request, objects);
    if (add_answer != NULL) {
        objects->count = 0;
        add_answer(&source, request, reply, objects);
        finish(objects, READ_OBJECT_NONE);
    } else if (request->descriptor == REQUEST(get_file)) {
        add_owner(&source, (const void *)request, objects);
    }
    objects->index = source_index(&source);
    for (size_t i = 0; i < objects->count; i++) {
        objects->at[i].version = version_of(&source, &objects->at[i]);
    }
    return objects;
}
