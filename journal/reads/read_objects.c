#include "journal/reads/read_objects.h"

#include "base/integer.h"
#include "journal/entry/kind.h"
#include "journal/facts/guardians.h"
#include "journal/facts/homework.h"
#include "journal/facts/merges.h"
#include "journal/facts/messages.h"
#include "journal/facts/notices.h"
#include "journal/files/file_rows.h"
#include "journal/reads/shared/event_scope.h"
#include "journal/reads/shared/excuses.h"
#include "journal/reads/shared/pages.h"
#include "journal/reads/shared/recorded.h"
#include "journal/reads/unusual_acts.h"
#include "journal/verdicts.h"
#include "proto/codec/values.h"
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

static enum read_object_kind unnamed_of(const ProtobufCMessage *request);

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
    add_id(objects, READ_OBJECT_PERSON, values_named(request, "pupil"));
    add_id(objects, READ_OBJECT_PERSON, values_named(request, "person"));
    add_id(objects, READ_OBJECT_PERSON, values_named(request, "dropped"));
    add_id(objects, READ_OBJECT_PAGE, values_named(request, "page"));
    /* The pages and the timetable of a class name none of its pupils. */
    if (unnamed_of(request) == READ_OBJECT_SCHOOL) {
        add_id(objects, READ_OBJECT_CLASS, values_named(request, "class_id"));
    }
}

void read_objects_of_request(const ProtobufCMessage *request, struct read_objects *objects)
{
    const ProtobufCMessageDescriptor *call = request != NULL ? request->descriptor : NULL;
    objects->count = 0;
    objects->next = NULL;
    objects->index = request != NULL ? values_named(request, "as_of_index") : 0;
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
    finish(objects, call != NULL && objects->count == 0 ? unnamed_of(request) : READ_OBJECT_NONE);
}

/* ---- answers ---- */

/* Each of these functions adds what the answer holds, to objects that are empty. */
typedef void (*answer_cb)(
    struct source *source, const void *request, const void *reply, struct read_objects *objects);

struct asker {
    uint64_t person; /* 0: there is no actor. */
    struct facts *facts;
};

static bool has_text(const char *text)
{
    return text != NULL && text[0] != '\0';
}

/* `message` is a request or a listener. */
static struct asker asker_of(struct source *source, const ProtobufCMessage *message)
{
    const Zhurnal__V1__Actor *actor = values_message(message, "actor");
    const uint64_t person = merges_kept(&source->facts, actor != NULL ? actor->person : 0);
    return (struct asker){person, &source->facts};
}

static bool is_of_family(struct asker asker, uint64_t pupil)
{
    if (asker.person == 0) {
        return pupil == 0;
    }
    FOR_EACH_CHILD_EVER (link, asker.facts, asker.person, 0) {
        if (link.pupil == pupil) {
            return true;
        }
    }
    return asker.person == pupil;
}

/* Adds the pupils of each field `pupil` or `pupils`, at any depth. For the staff a page stands for
 * its pupils, so a teacher who hears of many marks does not count as a reader of the whole school.
 * In the same way a class stands for the receipts of a message to it.
 * A family hears only of its own child, and must not count as a reader of the classmates. */
static void add_pupils(
    struct asker asker, const ProtobufCMessage *message, struct read_objects *objects)
{
    for (unsigned i = 0; i < message->descriptor->n_fields; i++) {
        const ProtobufCFieldDescriptor *field = &message->descriptor->fields[i];
        const bool is_nested = field->type == PROTOBUF_C_TYPE_MESSAGE;
        if (!is_nested &&
            (field->type != PROTOBUF_C_TYPE_FIXED64 ||
                strncmp(field->name, "pupil", strlen("pupil")) != 0)) {
            continue;
        }
        const struct values values = values_of(message, field);
        for (size_t k = 0; k < values.count; k++) {
            if (field->descriptor == &zhurnal__v1__receipts__descriptor &&
                values_named(message, "class_id") != 0) {
                add_id(objects, READ_OBJECT_CLASS, values_named(message, "class_id"));
            } else if (is_nested) {
                add_pupils(asker, values_pointer(values, k), objects);
            } else if (values_number(values, k) != 0) {
                const uint64_t page = values_named(message, "page");
                const uint64_t pupil = values_number(values, k);
                const bool is_page = page != 0 && !is_of_family(asker, pupil);
                add_id(objects, is_page ? READ_OBJECT_PAGE : READ_OBJECT_PERSON,
                    is_page ? page : pupil);
            }
        }
    }
}

/* What the request names, and each pupil of the answer. A pupil, a page or a class in the request
 * says all, but the card of a guardian also tells of children. */
static void of_pupils(
    struct source *source, const void *request, const void *reply, struct read_objects *objects)
{
    add_fields(objects, request);
    if (objects->count == 0 || values_named(request, "person") != 0) {
        add_pupils(asker_of(source, request), reply, objects);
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
    /* A family that asks for a class gets only its own children. */
    const bool is_class = asked->class_id != 0 && answer->n_persons > FAMILY_MAX;
    const struct asker asker = asker_of(source, request);
    add_id(objects, READ_OBJECT_CLASS, is_class ? asked->class_id : 0);
    for (size_t i = 0; !is_class && i < answer->n_persons; i++) {
        add_id(objects, READ_OBJECT_PERSON, answer->persons[i]->person);
        add_pupils(asker, &answer->persons[i]->base, objects);
    }
}

/* An export also quotes what stood on a page that was voided since. */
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
                add_id(objects, READ_OBJECT_PAGE, fact->page.page);
            }
        }
    }
    facts_walk_close(&walk);
}

/* The answer is only words. It names a guardian's children, and quotes what a member of the staff
 * has written about a pupil's own page. It does so also if his post was voided since. */
static void of_export(
    struct source *source, const void *request, const void *reply, struct read_objects *objects)
{
    const uint64_t person = merges_kept(&source->facts, values_named(request, "person"));
    const struct fact_list list = facts_with_history(&source->facts, ROW_PERSON, person, 0);
    const uint64_t guardian = values_named(request, "guardian");
    const Zhurnal__V1__PersonHeading *heading = values_message(reply, "heading");
    bool is_staff = false;
    add_fields(objects, request);
    if (guardian != 0 || (heading != NULL && has_text(heading->guardian_name))) {
        add_id(objects, READ_OBJECT_PERSON,
            guardian != 0 ? guardian : asker_of(source, request).person);
    }
    for (size_t i = 0; i < list.count; i++) {
        const struct fact *fact = &list.at[i];
        is_staff |= event_table_tie(fact) == PERSONS_POST || event_table_tie(fact) == PERSONS_ROLE;
    }
    FOR_EACH_CHILD_EVER (link, &source->facts, person, 0) {
        add_id(objects, READ_OBJECT_PERSON, link.pupil);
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
        add_id(objects, READ_OBJECT_PAGE, event->n_persons > 0 ? event->page : 0);
        for (size_t k = 0; event->page == 0 && k < event->n_persons; k++) {
            add_id(objects, READ_OBJECT_PERSON, event->persons[k]->person);
        }
    }
}

/* For lines that a line about the school must not replace, however many they are. Returns the
 * objects to which the next one is added. */
static struct read_objects *add_unbounded(
    struct source *source, struct read_objects *objects, struct read_object object)
{
    struct read_objects *next =
        objects->count == READ_OBJECTS_MAX ? arena_alloc(source->arena, sizeof *next) : NULL;
    if (next != NULL) {
        *next = (struct read_objects){.index = source_index(source)};
        objects = objects->next = next;
    }
    if (objects->count < READ_OBJECTS_MAX) {
        add(objects, object);
    } else { /* There is no memory. */
        objects->at[READ_OBJECTS_MAX - 1] = (struct read_object){.kind = READ_OBJECT_SCHOOL};
    }
    return objects;
}

/* Each listener who has heard something has read what he has named, or else what he has heard. */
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
        const struct asker asker =
            hears_all ? asker_of(source, &listener->base) : (struct asker){0};
        for (size_t k = i; hears_all && k < answer->n_heard &&
             answer->heard[k]->listener == answer->heard[i]->listener;
             k++) {
            add_pupils(asker, &answer->heard[k]->base, &named);
        }
        finish(&named, READ_OBJECT_NONE);
        for (size_t k = 0; k < named.count; k++) {
            named.at[k].reader = listener->actor != NULL ? listener->actor->person : 0;
            named.at[k].role = listener->actor != NULL ? (uint32_t)listener->actor->role : 0;
            objects = add_unbounded(source, objects, named.at[k]);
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
        const Zhurnal__V1__Notice *notice = answer->notices[i];
        const Zhurnal__V1__NoticeRef *ref = notice->ref;
        struct read_object line = {.kind = READ_OBJECT_PERSON,
            .id = ref->pupil != 0 ? ref->pupil : ref->person,
            .reader = ref->person};
        objects = add_unbounded(source, objects, line);
        if (!has_text(notice->reported_by)) {
            continue;
        }
        FOR_EACH_GUARDIAN_EVER (link, &source->facts, ref->pupil, 0) {
            if (excuses_is_reported(source, ref->pupil, notice->day, link.guardian)) {
                line.id = link.guardian;
                objects = add_unbounded(source, objects, line);
            }
        }
    }
}

static void of_credential(
    struct source *source, const void *request, const void *reply, struct read_objects *objects)
{
    (void)source, (void)request;
    add_id(
        objects, READ_OBJECT_PERSON, ((const Zhurnal__V1__GetCredentialResponse *)reply)->person);
}

struct adding {
    struct source *source;
    struct read_objects *objects;
};

static uint64_t owner_of_own_page(struct source *source, uint64_t page)
{
    const struct fact *opened = pages_find(source, page);
    return opened != NULL && opened->page.owner_kind == ZHURNAL__V1__PAGE_OPENED__OWNER_PUPIL
        ? opened->page.owner
        : 0;
}

/* Whose personal text a letter is, by this fact of it. 0: nobody's. */
static uint64_t subject_of_letter(const struct fact *fact)
{
    const bool is_of_person =
        fact->kind == KIND(MESSAGE_SENT) && (fact->message.audience & AUDIENCE_OF_CLASS) == 0;
    return is_of_person && !(fact->message.of == fact->author && fact->message.is_of_work)
        ? fact->message.of
        : 0;
}

/* A recorded_cb. What all families of a class read, such as a topic, is no pupil's data. */
static bool add_objects_of_fact(void *arg, uint32_t k, const struct fact *fact)
{
    const struct adding *a = arg;
    const struct event_scope scope = event_scope_fact(a->source, fact);
    const bool is_common = scope.is_for_page && owner_of_own_page(a->source, scope.page) == 0;
    (void)k;
    add_id(a->objects, READ_OBJECT_PAGE, scope.person == 0 && !is_common ? scope.page : 0);
    add_id(a->objects, READ_OBJECT_PAGE, scope.also_page);
    add_id(a->objects, READ_OBJECT_PERSON, subject_of_letter(fact));
    return true;
}

static const struct fact *find_event(struct source *source, const Zhurnal__V1__EventRef *ref)
{
    struct bytes places;
    struct fact_row place;
    uint64_t index = ref != NULL ? source_find_entry(source, ref->entry_id, &places) : 0;
    return index != 0 && verdicts_next_place(&places, source->facts.school, ref->event, &place)
        ? facts_find(&source->facts, &place, index, ref->event)
        : NULL;
}

/* Adds whom the event is about, and the pages and addressees of all its facts. */
static void add_event(
    struct source *source, const Zhurnal__V1__EventRef *ref, struct read_objects *objects)
{
    const struct fact *fact = find_event(source, ref);
    if (fact != NULL) {
        const struct event_scope scope = event_scope_fact(source, fact);
        add_id(objects, READ_OBJECT_PERSON, scope.person);
        add_id(objects, READ_OBJECT_PERSON, scope.also_person);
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
        add_pupils(asker_of(source, request), reply, objects);
    }
}

static void of_act(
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
        add_id(objects, READ_OBJECT_PERSON, answer->requests[i]->person);
    }
    for (size_t i = 0; i < answer->n_children; i++) {
        add_id(objects, READ_OBJECT_PERSON, answer->children[i]->person);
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
    const uint64_t of_page = owner_of_own_page(owner->source, homework->text.page);
    (void)lesson;
    homework_get_pupils(&owner->source->facts, homework, &set);
    const uint64_t pupil = of_page != 0 ? of_page : set.n_pupils == 1 ? set.pupils[0] : 0;
    owner->is_shared = pupil == 0 || (owner->pupil != 0 && owner->pupil != pupil);
    owner->pupil = pupil;
    return !owner->is_shared;
}

/* A file is a pupil's data if all homework that names it is for this pupil alone. */
static void of_file(
    struct source *source, const void *asked, const void *reply, struct read_objects *objects)
{
    const Zhurnal__V1__GetFileRequest *request = asked;
    (void)reply;
    add_file(objects, request);
    struct file_owner owner = {.source = source};
    if (request->sha256.len == SHA256_SIZE) {
        (void)file_rows_each_homework(&source->facts, request->sha256.data, find_owner, &owner);
    }
    add_id(objects, READ_OBJECT_PERSON, owner.is_shared ? 0 : owner.pupil);
}

/* ---- those for whom no page and no class stands ---- */

static void add_person(struct adding *a, uint64_t person)
{
    if (person != 0) {
        a->objects = add_unbounded(
            a->source, a->objects, (struct read_object){.kind = READ_OBJECT_PERSON, .id = person});
    }
}

static void add_if_guardian(struct adding *a, uint64_t person)
{
    FOR_EACH_CHILD_EVER (link, &a->source->facts, person, 0) {
        add_person(a, person);
        break;
    }
}

/* A recorded_cb. */
static bool add_subject_of_letter(void *arg, uint32_t k, const struct fact *fact)
{
    (void)k;
    add_person(arg, subject_of_letter(fact));
    return true;
}

static void add_addressee(struct adding *a, const Zhurnal__V1__Message *letter)
{
    const struct fact *sent =
        letter->announcement || letter->text_withheld ? NULL : find_event(a->source, letter->ref);
    if (sent != NULL) {
        (void)recorded_each_of_event(a->source, sent, add_subject_of_letter, a);
    }
}

/* A pupil's birth date is covered by the line of his class. */
static void add_card(struct adding *a, const Zhurnal__V1__Person *card)
{
    const bool is_pupil =
        facts_with_history(&a->source->facts, ROW_PUPIL, card->person, 0).count > 0;
    if (has_text(card->phone) || (has_text(card->birth_date) && !is_pupil)) {
        add_person(a, card->person);
    }
}

static void add_asker_of_printout(struct adding *a, const Zhurnal__V1__Printout *printout)
{
    const struct fact *asked = notices_printout(&a->source->facts, printout->pupil);
    if (asked != NULL && has_text(printout->author_name)) {
        add_if_guardian(a, merges_kept(&a->source->facts, asked->author));
    }
}

/* The reason for a change of the teacher of a pupil's own page is a text about that pupil. */
static void add_pupil_of_post(struct adding *a, const Zhurnal__V1__Fact *quote)
{
    if (quote->n_parts > 0 && quote->event != NULL &&
        quote->event->kind_case == KIND(TEACHING_ASSIGNED)) {
        add_person(a, owner_of_own_page(a->source, quote->event->teaching_assigned->page));
    }
}

struct noting {
    struct adding *adding;
    int64_t recorded_at_ms;
};

/* For unusual_search.each. */
static void add_other_of_act(void *arg, const struct unusual_act *act)
{
    const struct noting *noting = arg;
    add_person(noting->adding, act->recorded_at_ms == noting->recorded_at_ms ? act->other : 0);
}

/* A note about a new link has the name of that parent. */
static void add_other_of_note(struct adding *a, const Zhurnal__V1__AccessNote *note)
{
    struct noting noting = {a, note->recorded_at_ms};
    const struct unusual_search search = {
        .source = a->source, .each = add_other_of_act, .arg = &noting};
    unusual_acts_find(&search, note->person);
}

/* Adds those whose texts stand in this message without a guardian's id. */
static void add_subjects(struct adding *a, const ProtobufCMessage *message)
{
    if (message->descriptor == &zhurnal__v1__person__descriptor) {
        add_card(a, (const void *)message);
    } else if (message->descriptor == &zhurnal__v1__message__descriptor) {
        add_addressee(a, (const void *)message);
    } else if (message->descriptor == &zhurnal__v1__printout__descriptor) {
        add_asker_of_printout(a, (const void *)message);
    } else if (message->descriptor == &zhurnal__v1__fact__descriptor) {
        add_pupil_of_post(a, (const void *)message);
    } else if (message->descriptor == &zhurnal__v1__access_note__descriptor) {
        add_other_of_note(a, (const void *)message);
    }
}

static bool may_name_guardian(const ProtobufCFieldDescriptor *field)
{
    static const char *const names[] = {"person", "author", "reader", "requester"};
    bool may = false;
    for (size_t i = 0; !may && i < sizeof names / sizeof *names; i++) {
        may = strcmp(field->name, names[i]) == 0;
    }
    return may;
}

/* A page or a class stands only for its pupils, so each adult in an answer needs his own line. The
 * mere name of a member of the staff gets none, because every timetable shows it. */
static void add_adults(struct adding *a, const ProtobufCMessage *message)
{
    add_subjects(a, message);
    for (unsigned i = 0; i < message->descriptor->n_fields; i++) {
        const ProtobufCFieldDescriptor *field = &message->descriptor->fields[i];
        const bool is_nested = field->type == PROTOBUF_C_TYPE_MESSAGE;
        if (!is_nested && (field->type != PROTOBUF_C_TYPE_FIXED64 || !may_name_guardian(field))) {
            continue;
        }
        const struct values values = values_of(message, field);
        for (size_t k = 0; k < values.count; k++) {
            if (is_nested) {
                add_adults(a, values_pointer(values, k));
            } else {
                add_if_guardian(a, values_number(values, k));
            }
        }
    }
}

/* ---- the rows of the calls ---- */

struct call_row {
    const ProtobufCMessageDescriptor *request;
    enum read_object_kind unnamed;
    answer_cb add_answer;
};

/* A call without a row counts as a read of the whole school. */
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
        /* Each notice has a reader of its own, and a line about the school stands for everybody. */
        if (reply != NULL && add_answer != of_notices && objects->count <= READ_OBJECTS_MAX) {
            add_adults(&(struct adding){&source, objects}, reply);
        }
        finish(objects, READ_OBJECT_NONE);
    }
    objects->index = source_index(&source);
    for (size_t i = 0; i < objects->count; i++) {
        objects->at[i].version = version_of(&source, &objects->at[i]);
    }
    return objects;
}
