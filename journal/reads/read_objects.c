#include "journal/reads/read_objects.h"

#include "base/integer.h"
#include "journal/facts/guardians.h"
#include "journal/facts/homework.h"
#include "journal/facts/merges.h"
#include "journal/files/file_rows.h"
#include "journal/model/attachments.h"
#include "journal/model/event_scope.h"
#include "journal/model/pages.h"
#include "journal/model/read_rights.h"
#include "journal/model/recorded.h"
#include "journal/reads/answer_persons.h"
#include "journal/reads/object_list.h"
#include "journal/rules/deadlines.h"
#include "proto/codec/values.h"
#include "proto/short_names.h"
#include <zhurnal/v1/absence.pb-c.h>
#include <zhurnal/v1/account.pb-c.h>
#include <zhurnal/v1/act.pb-c.h>
#include <zhurnal/v1/backup.pb-c.h>
#include <zhurnal/v1/cluster.pb-c.h>
#include <zhurnal/v1/file.pb-c.h>
#include <zhurnal/v1/log.pb-c.h>
#include <zhurnal/v1/notice.pb-c.h>
#include <zhurnal/v1/reads.pb-c.h>
#include <zhurnal/v1/report.pb-c.h>
#include <zhurnal/v1/views.pb-c.h>
#include <zhurnal/v1/watch.pb-c.h>

enum { FAMILY_MAX = 8 };

#define REQUEST(name) (&zhurnal__v1__##name##_request__descriptor)

/* ---- requests ---- */

static enum read_object_kind unnamed_of(const ProtobufCMessage *request);

static void add_ids(
    struct read_objects *objects, enum read_object_kind kind, const uint64_t *ids, size_t count)
{
    for (size_t i = 0; i < count; i++) {
        object_list_add_id(objects, kind, ids[i]);
    }
}

/* Adds the classes and persons in a report's arguments. A report ignores arguments that it does not
 * declare, and node/access_log/note.c handles those. */
static void add_arguments(struct read_objects *objects, const Zhurnal__V1__RunReportRequest *report)
{
    for (size_t i = 0; i < report->n_arguments; i++) {
        const Zhurnal__V1__Argument *argument = report->arguments[i];
        if (strcmp(argument->name, "class") == 0) {
            object_list_add_id(objects, READ_OBJECT_CLASS, (uint64_t)argument->value);
        } else if (strcmp(argument->name, "person") == 0 || strcmp(argument->name, "pupil") == 0) {
            object_list_add_id(objects, READ_OBJECT_PERSON, (uint64_t)argument->value);
        }
    }
}

static void add_file(struct read_objects *objects, const Zhurnal__V1__GetFileRequest *file)
{
    uint64_t id = file->sha256.len >= sizeof id ? get_u64_be(file->sha256.data) : 0;
    object_list_add(objects, (struct read_object){.kind = READ_OBJECT_FILE, .id = id});
}

static void add_fields(struct read_objects *objects, const ProtobufCMessage *request)
{
    object_list_add_id(objects, READ_OBJECT_PERSON, values_named(request, "pupil"));
    object_list_add_id(objects, READ_OBJECT_PERSON, values_named(request, "person"));
    object_list_add_id(objects, READ_OBJECT_PERSON, values_named(request, "dropped"));
    object_list_add_id(objects, READ_OBJECT_PAGE, values_named(request, "page"));
    /* Skip the class for calls that name none of its pupils, such as its pages or timetable. */
    if (unnamed_of(request) == READ_OBJECT_SCHOOL) {
        object_list_add_id(objects, READ_OBJECT_CLASS, values_named(request, "class_id"));
    }
}

void read_objects_of_request(const ProtobufCMessage *request, struct read_objects *objects)
{
    objects->count = 0;
    objects->next = NULL;
    objects->index = request != NULL ? values_named(request, "as_of_index") : 0;
    if (request == NULL) {
        object_list_finish(objects, READ_OBJECT_NONE);
        return;
    }
    const ProtobufCMessageDescriptor *call = request->descriptor;
    if (call == REQUEST(get_diary)) {
        object_list_add_id(
            objects, READ_OBJECT_PERSON, ((const Zhurnal__V1__GetDiaryRequest *)request)->pupil);
    } else if (call == REQUEST(watch_changes)) {
        const Zhurnal__V1__WatchChangesRequest *watch = (const void *)request;
        add_ids(objects, READ_OBJECT_PERSON, watch->pupils, watch->n_pupils);
        add_ids(objects, READ_OBJECT_PAGE, watch->pages, watch->n_pages);
    } else if (call == REQUEST(run_report)) {
        add_arguments(objects, (const void *)request);
    } else if (call == REQUEST(get_file)) {
        add_file(objects, (const void *)request);
    } else {
        add_fields(objects, request);
    }
    object_list_finish(objects, objects->count == 0 ? unnamed_of(request) : READ_OBJECT_NONE);
}

/* ---- answers ---- */

/* Returns the actor of `message`, which is a request or a listener, or 0 if it has none. */
static uint64_t asker_of(struct source *source, const ProtobufCMessage *message)
{
    const Zhurnal__V1__Actor *actor = values_message(message, "actor");
    return merges_kept(&source->facts, actor != NULL ? actor->person : 0);
}

/* Each of these functions gets an empty `objects`, and adds the objects that the answer has. */
typedef void (*answer_cb)(
    struct source *source, const void *request, const void *reply, struct read_objects *objects);

/* Adds the objects that the request names. If it names no pupil, page or class, or names a person,
 * the answer's pupils are added too, because a guardian's data also lists his children. */
static void of_pupils(
    struct source *source, const void *request, const void *reply, struct read_objects *objects)
{
    add_fields(objects, request);
    if (objects->count == 0 || values_named(request, "person") != 0) {
        answer_persons_add_pupils(source, asker_of(source, request), reply, objects);
    }
}

static void of_persons(
    struct source *source, const void *request, const void *reply, struct read_objects *objects)
{
    const Zhurnal__V1__ListPersonsRequest *asked = request;
    const Zhurnal__V1__ListPersonsResponse *answer = reply;
    bool is_staff = asked->role != ROLE(UNSPECIFIED) && asked->role != ROLE(PUPIL) &&
        asked->role != ROLE(GUARDIAN);
    if (is_staff || answer->n_persons == 0) {
        return;
    }
    /* A family gets only its own children, so a few persons are logged singly, not as a class. */
    const bool is_class = asked->class_id != 0 && answer->n_persons > FAMILY_MAX;
    const uint64_t asker = asker_of(source, request);
    object_list_add_id(objects, READ_OBJECT_CLASS, is_class ? asked->class_id : 0);
    for (size_t i = 0; !is_class && i < answer->n_persons; i++) {
        object_list_add_id(objects, READ_OBJECT_PERSON, answer->persons[i]->person);
        answer_persons_add_pupils(source, asker, &answer->persons[i]->base, objects);
    }
}

/* An export also quotes the contents of a page that was voided later. */
static void add_own_pages(struct source *source, struct read_objects *objects)
{
    struct facts_walk walk;
    struct fact_row row;
    struct fact_list list;
    facts_walk_open(&walk, &source->facts, ROW_PAGES_OF, 0, 0);
    walk.as_stored = true;
    while (facts_walk_next(&walk, &row, &list)) {
        FOR_EACH_FACT_WITH_HISTORY (fact, list) {
            if (fact->page.owner_kind == ZHURNAL__V1__PAGE_OPENED__OWNER_PUPIL) {
                object_list_add_id(objects, READ_OBJECT_PAGE, fact->page.page);
            }
        }
    }
    facts_walk_close(&walk);
}

/* An export is only text, so its persons are found from the facts. It names a guardian's children,
 * and quotes a staff member's texts on pupils' own pages, even if his assignment was voided. */
static void of_export(
    struct source *source, const void *request, const void *reply, struct read_objects *objects)
{
    const uint64_t person = merges_kept(&source->facts, values_named(request, "person"));
    const struct fact_list list = facts_with_history(&source->facts, ROW_PERSON, person, 0);
    const uint64_t guardian = values_named(request, "guardian");
    const Zhurnal__V1__PersonHeading *heading = values_message(reply, "heading");
    bool is_staff = false;
    add_fields(objects, request);
    if (guardian != 0 ||
        (heading != NULL && heading->guardian_name != NULL && heading->guardian_name[0] != '\0')) {
        object_list_add_id(
            objects, READ_OBJECT_PERSON, guardian != 0 ? guardian : asker_of(source, request));
    }
    for (size_t i = 0; i < list.count; i++) {
        const struct fact *fact = &list.at[i];
        is_staff |=
            event_table_tie(fact) == PERSONS_ASSIGNMENT || event_table_tie(fact) == PERSONS_ROLE;
    }
    FOR_EACH_CHILD_EVER (link, &source->facts, person, 0) {
        object_list_add_id(objects, READ_OBJECT_PERSON, link.pupil);
    }
    if (is_staff) {
        add_own_pages(source, objects);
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
        object_list_add_id(objects, READ_OBJECT_PAGE, event->n_persons > 0 ? event->page : 0);
        for (size_t k = 0; event->page == 0 && k < event->n_persons; k++) {
            object_list_add_id(objects, READ_OBJECT_PERSON, event->persons[k]->person);
        }
    }
}

/* A listener who got changes has read the objects that he named, or else those that changed. */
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
        const bool hears_all = named.count == 0;
        const uint64_t asker = hears_all ? asker_of(source, &listener->base) : 0;
        for (size_t k = i; hears_all && k < answer->n_heard &&
             answer->heard[k]->listener == answer->heard[i]->listener;
             k++) {
            answer_persons_add_pupils(source, asker, &answer->heard[k]->base, &named);
        }
        object_list_finish(&named, READ_OBJECT_NONE);
        for (size_t k = 0; k < named.count; k++) {
            named.at[k].reader = listener->actor != NULL ? listener->actor->person : 0;
            named.at[k].role = listener->actor != NULL ? (uint32_t)listener->actor->role : 0;
            objects = object_list_add_unbounded(source, objects, named.at[k]);
        }
    }
}

/* The front end reads a notification on behalf of its subscriber, who gets it as mail. */
static void of_notifications(
    struct source *source, const void *request, const void *reply, struct read_objects *objects)
{
    const Zhurnal__V1__ListNoticesResponse *answer = reply;
    (void)request;
    for (size_t i = 0; i < answer->n_notices; i++) {
        const Zhurnal__V1__Notice *notification = answer->notices[i];
        const Zhurnal__V1__NoticeRef *ref = notification->ref;
        struct read_object line = {.kind = READ_OBJECT_PERSON,
            .id = ref->pupil != 0 ? ref->pupil : ref->person,
            .reader = ref->person};
        objects = object_list_add_unbounded(source, objects, line);
        if (notification->reporter != 0) {
            line.id = notification->reporter;
            objects = object_list_add_unbounded(source, objects, line);
        }
    }
}

static void of_credential(
    struct source *source, const void *request, const void *reply, struct read_objects *objects)
{
    (void)source, (void)request;
    object_list_add_id(
        objects, READ_OBJECT_PERSON, ((const Zhurnal__V1__GetCredentialResponse *)reply)->person);
}

struct adding {
    struct source *source;
    struct read_objects *objects;
};

/* A recorded_cb. What all families of a class may read, such as a topic, is not logged. */
static bool add_objects_of_fact(void *arg, uint32_t k, const struct fact *fact)
{
    const struct adding *a = arg;
    const struct event_scope scope = event_scope_fact(a->source, fact);
    const bool is_common =
        scope.is_for_page && answer_persons_of_own_page(a->source, scope.page) == 0;
    (void)k;
    object_list_add_id(
        a->objects, READ_OBJECT_PAGE, scope.person == 0 && !is_common ? scope.page : 0);
    object_list_add_id(a->objects, READ_OBJECT_PAGE, scope.also_page);
    object_list_add_id(a->objects, READ_OBJECT_PERSON, answer_persons_of_letter(fact));
    return true;
}

/* Adds the person whom the event is about, and the pages and addressees of all its facts. */
static void add_event(
    struct source *source, const Zhurnal__V1__EventRef *ref, struct read_objects *objects)
{
    const struct fact *fact = answer_persons_find_event(source, ref);
    if (fact != NULL) {
        const struct event_scope scope = event_scope_fact(source, fact);
        object_list_add_id(objects, READ_OBJECT_PERSON, scope.person);
        object_list_add_id(objects, READ_OBJECT_PERSON, scope.also_person);
        (void)recorded_each_of_event(
            source, fact, add_objects_of_fact, &(struct adding){source, objects});
    }
}

static void of_history(
    struct source *source, const void *request, const void *reply, struct read_objects *objects)
{
    const Zhurnal__V1__GetHistoryResponse *answer = reply;
    (void)request;
    for (size_t i = 0; i < answer->n_versions; i++) {
        add_event(source, answer->versions[i]->fact->ref, objects);
    }
    if (objects->count == 0) {
        answer_persons_add_pupils(source, asker_of(source, request), reply, objects);
    }
}

static void of_action(
    struct source *source, const void *request, const void *reply, struct read_objects *objects)
{
    (void)reply;
    add_event(source, ((const Zhurnal__V1__GetActRequest *)request)->act, objects);
}

static void of_requests(
    struct source *source, const void *request, const void *reply, struct read_objects *objects)
{
    const Zhurnal__V1__ListRequestsResponse *answer = reply;
    (void)source, (void)request;
    for (size_t i = 0; i < answer->n_requests; i++) {
        object_list_add_id(objects, READ_OBJECT_PERSON, answer->requests[i]->person);
    }
    for (size_t i = 0; i < answer->n_children; i++) {
        object_list_add_id(objects, READ_OBJECT_PERSON, answer->children[i]->person);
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
            object_list_add_id(objects, READ_OBJECT_PERSON, erasure->block->person);
        }
    }
}

struct file_owner {
    struct adding adding;
    struct reading reading;
    const uint8_t *sha256;
    uint64_t pupil; /* The pupil of the homework that names the file. */
    bool is_shared;
};

static void note_homework(struct file_owner *owner, const struct fact *homework)
{
    struct source *source = owner->adding.source;
    Zhurnal__V1__HomeworkSet set = ZHURNAL__V1__HOMEWORK_SET__INIT;
    const uint64_t of_page = answer_persons_of_own_page(source, homework->text.page);
    homework_get_pupils(&source->facts, homework, &set);
    const uint64_t pupil = of_page != 0 ? of_page : set.n_pupils == 1 ? set.pupils[0] : 0;
    owner->is_shared |= pupil == 0 || (owner->pupil != 0 && owner->pupil != pupil);
    owner->pupil = pupil;
}

/* The owner of a work or message is logged only if the actor may read the file there. Two families
 * may upload the same file, and neither must learn that the other opens it. */
static bool find_owner(void *arg, struct fact_list row, const struct fact *fact)
{
    struct file_owner *owner = arg;
    struct adding *a = &owner->adding;
    if (fact->kind == KIND(HOMEWORK_SET)) {
        note_homework(owner, fact);
    } else if (!attachments_may_read(&owner->reading, row, fact, owner->sha256)) {
        return true;
    } else if (fact->kind == KIND(HOMEWORK_HANDED_IN)) {
        object_list_add_id(a->objects, READ_OBJECT_PERSON, fact->handed_in.pupil);
    } else if (!fact->message.is_for_families || fact->message.about != 0) {
        object_list_add_id(
            a->objects, READ_OBJECT_PERSON, merges_kept(&a->source->facts, fact->message.about));
        (void)recorded_each_of_event(a->source, fact, add_objects_of_fact, a);
    }
    return true;
}

/* The file of homework is a pupil's data if all homework that names it is for this pupil alone. */
static void of_file(
    struct source *source, const void *asked, const void *reply, struct read_objects *objects)
{
    const Zhurnal__V1__GetFileRequest *request = asked;
    struct file_owner owner = {.adding = {source, objects}, .sha256 = request->sha256.data};
    struct error err;
    (void)reply;
    add_file(objects, request);
    if (request->sha256.len == SHA256_SIZE) {
        reading_begin(&owner.reading, source->reader, &request->base, source->arena, &err);
        (void)file_rows_each_naming(&source->facts, owner.sha256, find_owner, &owner);
    }
    object_list_add_id(objects, READ_OBJECT_PERSON, owner.is_shared ? 0 : owner.pupil);
}

/* ---- the rows of the calls ---- */

struct call_row {
    const ProtobufCMessageDescriptor *request;
    enum read_object_kind unnamed;
    answer_cb add_answer;
};

/* Looks the call up in calls.def. An unlisted call counts as a read of the whole school. */
static struct call_row row_of(const ProtobufCMessage *request)
{
    static const struct call_row rows[] = {
#define CALL(service, Method, method, unnamed, whose, ...) \
    {REQUEST(method), READ_OBJECT_##unnamed, whose},
#include "journal/reads/calls.def"
    };
    for (size_t i = 0; i < sizeof rows / sizeof *rows; i++) {
        if (rows[i].request == request->descriptor) {
            return rows[i];
        }
    }
    return (struct call_row){.unnamed = READ_OBJECT_SCHOOL};
}

static enum read_object_kind unnamed_of(const ProtobufCMessage *request)
{
    return row_of(request).unnamed;
}

/* Returns the object's version. The row of a class or group grows with each pupil who joins. */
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

/* Gives each object a role that the limited certificate allows. Otherwise the access log would show
 * the reader's first role, which the certificate may lack. */
static void add_roles_of_key(const struct journal_reader *reader, const ProtobufCMessage *request,
    struct read_objects *objects, struct arena *arena)
{
    const Zhurnal__V1__Actor *asker = values_message(request, "actor");
    Zhurnal__V1__Actor actor = ZHURNAL__V1__ACTOR__INIT;
    struct read_rights rights = {0};
    struct source now;
    if (asker != NULL && asker->role != ROLE(UNSPECIFIED)) {
        return;
    }
    source_init(&now, reader, values_named(request, "school"), 0, arena);
    for (; objects != NULL; objects = objects->next) {
        for (struct read_object *at = objects->at; at < objects->at + objects->count; at++) {
            const uint64_t person = at->reader != 0 || asker == NULL ? at->reader : asker->person;
            if (at->role == 0 && person != actor.person) {
                actor.person = person;
                read_rights_init(&rights, &now.facts, &actor, false,
                    deadlines_day_at(&now.facts, reader->now_ms));
                read_rights_limit(&rights, reader->caller_roles);
            }
            if (at->role == 0 && rights.count > 0) {
                at->role = (uint32_t)rights.grants[0]->role;
            }
        }
    }
}

const struct read_objects *read_objects_of_answer(const struct journal_reader *reader,
    const ProtobufCMessage *request, const ProtobufCMessage *reply, struct arena *arena)
{
    if (request->descriptor == REQUEST(get_diary) && reader->caller_roles == 0) {
        return NULL; /* A shortcut for the most frequent read: its request names the pupil. */
    }
    struct read_objects *objects = arena_alloc(arena, sizeof *objects);
    answer_cb add_answer = row_of(request).add_answer;
    struct source source;
    if (objects == NULL) {
        return NULL;
    }
    source_init(&source, reader, values_named(request, "school"),
        values_named(request, "as_of_index"), arena);
    read_objects_of_request(request, objects);
    if (add_answer != NULL) {
        objects->count = 0;
        add_answer(&source, request, reply, objects);
        /* Adults are not added for notifications, or if the whole school is logged anyway. */
        if (reply != NULL && add_answer != of_notifications && objects->count <= READ_OBJECTS_MAX) {
            answer_persons_add_adults(&source, reply, objects);
        }
        object_list_finish(objects, READ_OBJECT_NONE);
    }
    objects->index = source_index(&source);
    /* In an answer with a file, the first object is the file itself. */
    const uint64_t file = add_answer == of_file ? objects->at[0].id : 0;
    for (size_t i = 0; i < objects->count; i++) {
        objects->at[i].version = file != 0 ? file : version_of(&source, &objects->at[i]);
    }
    if (reader->caller_roles != 0) {
        add_roles_of_key(reader, request, objects, arena);
    }
    return objects;
}
