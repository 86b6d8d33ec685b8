#include "journal/entry/form.h"

#include "base/numbers.h"
#include "base/text_match.h"
#include "journal/entry/lesson_texts.h"
#include "proto/codec/decode.h"
#include "proto/codec/guard.h"
#include "proto/codec/values.h"
#include <zhurnal/v1/journal.pb-c.h>

#include <assert.h>
#include <inttypes.h>
#include <stdarg.h>
#include <stdio.h>

/* The schema and guard_check() both limit how deep messages nest. */
enum { PATH_STEPS_MAX = GUARD_DEPTH_MAX + 2 };

struct step {
    const char *name;
    size_t number; /* The position in a list, from 1. 0: the field is not a list. */
};

struct form {
    struct submission *submission;
    struct error *err;
    bool *named; /* For each part, whether an event names it. */
    /* The path from the draft to the current field. It is turned into text only for a refusal. */
    struct step path[PATH_STEPS_MAX];
    size_t depth;
    /* The persons whom the current event names. */
    uint64_t *persons;
    size_t person_count;
    /* The event refers to another event, or is a remark on a page. So a text may be about a person
     * whom that other event names, or about the teacher of the page. */
    bool refers;
    bool is_message;
};

/* ---- the contract ---- */

/* The fields that may be left out, or be 0. All other fields are required. */
static const struct {
    const char *message, *field;
} optional[] = {
#define MESSAGE(...)
#define OPTIONAL(message, field) {#message, #field},
#include "journal/entry/messages.def"
#undef OPTIONAL
#undef MESSAGE
};

static bool is_optional(
    const ProtobufCMessageDescriptor *type, const ProtobufCFieldDescriptor *field)
{
    for (size_t i = 0; i < sizeof optional / sizeof *optional; i++) {
        if (strcmp(optional[i].field, field->name) == 0 &&
            strcmp(optional[i].message, type->short_name) == 0) {
            return true;
        }
    }
    return false;
}

/* In the .proto files every field with the id of a person has one of these names. */
bool form_names_a_person(const ProtobufCFieldDescriptor *field)
{
    static const char *const names[] = {"person", "pupil", "pupils", "guardian", "guardians",
        "teacher", "absent", "substitute", "staff", "dropped", "requester", "about"};
    for (size_t i = 0; i < sizeof names / sizeof *names; i++) {
        if (names[i][0] == field->name[0] && strcmp(names[i], field->name) == 0) {
            return true;
        }
    }
    return false;
}

/* Every field with the number of a part is named `*_part`. */
bool form_names_a_part(const ProtobufCFieldDescriptor *field)
{
    return text_ends_with(field->name, "_part");
}

bool form_names_a_phone(const ProtobufCFieldDescriptor *field)
{
    return strcmp(field->name, "phone_part") == 0;
}

void form_each_part(const ProtobufCMessage *message, form_part_cb each, void *arg)
{
    for (unsigned i = 0; i < message->descriptor->n_fields; i++) {
        const ProtobufCFieldDescriptor *field = &message->descriptor->fields[i];
        const struct values values = values_of(message, field);
        for (size_t k = 0; k < values.count; k++) {
            if (field->type == PROTOBUF_C_TYPE_MESSAGE) {
                form_each_part(values_pointer(values, k), each, arg);
            } else if (field->type == PROTOBUF_C_TYPE_UINT32 && values_number(values, k) != 0 &&
                form_names_a_part(field)) {
                each(arg, message, field, (uint32_t)values_number(values, k));
            }
        }
    }
}

/* ---- fields of a decoded message ---- */

static const void *place_of(const ProtobufCMessage *message, const ProtobufCFieldDescriptor *field)
{
    return (const uint8_t *)message + field->offset;
}

/* Returns the length of a list, or the number of the field that is set in a oneof. */
static size_t quantifier_of(const ProtobufCMessage *message, const ProtobufCFieldDescriptor *field)
{
    const uint8_t *place = (const uint8_t *)message + field->quantifier_offset;
    if (field->label == PROTOBUF_C_LABEL_REPEATED) {
        return *(const size_t *)(const void *)place;
    }
    return *(const uint32_t *)(const void *)place;
}

static bool is_alternative(const ProtobufCFieldDescriptor *field)
{
    return (field->flags & PROTOBUF_C_FIELD_FLAG_ONEOF) != 0;
}

/* ---- the path of a field ---- */

static void enter(struct form *form, const char *name, size_t number)
{
    assert(form->depth < PATH_STEPS_MAX);
    form->path[form->depth++] = (struct step){.name = name, .number = number};
}

static void leave(struct form *form)
{
    form->depth--;
}

/* The path is cut where submission->field has no room. */
static void write_path(const struct form *form)
{
    char *field = form->submission->field;
    size_t size = (size_t)snprintf(field, SUBMISSION_FIELD_SIZE, "draft");
    for (size_t i = 0; i < form->depth && size < SUBMISSION_FIELD_SIZE; i++) {
        const struct step *step = &form->path[i];
        size_t room = SUBMISSION_FIELD_SIZE - size;
        int more = step->number > 0
            ? snprintf(field + size, room, ".%s[%zu]", step->name, step->number)
            : snprintf(field + size, room, ".%s", step->name);
        size += (size_t)more;
    }
}

static int refuse(struct form *form, const char *what)
{
    write_path(form);
    return error_set(form->err, STATUS_INVALID, "%s %s", form->submission->field, what);
}

static int refuse_field(struct form *form, const ProtobufCFieldDescriptor *field, const char *what)
{
    enter(form, field->name, 0);
    return refuse(form, what);
}

/* ---- ids and values ---- */

static int check_message(struct form *form, const ProtobufCMessage *message);

static int check_id(struct form *form, const ProtobufCFieldDescriptor *field, uint64_t id)
{
    /* Only the check of personal texts needs the list of persons. */
    if (form->submission->personal_count > 0 && form_names_a_person(field)) {
        form->persons[form->person_count++] = id;
    }
    return id != 0 ? STATUS_OK : refuse(form, "is 0: ids begin with 1");
}

static int check_element(
    struct form *form, const ProtobufCFieldDescriptor *field, const void *elements, size_t i)
{
    enter(form, field->name, i + 1);
    int status = field->type == PROTOBUF_C_TYPE_MESSAGE
        ? check_message(form, ((ProtobufCMessage *const *)elements)[i])
        : check_id(form, field, ((const uint64_t *)elements)[i]);
    if (status == STATUS_OK) {
        leave(form);
    }
    return status;
}

static int check_list(
    struct form *form, const ProtobufCMessage *message, const ProtobufCFieldDescriptor *field)
{
    size_t count = quantifier_of(message, field);
    const void *elements = *(const void *const *)place_of(message, field);
    int status = STATUS_OK;
    for (size_t i = 0; i < count && status == STATUS_OK; i++) {
        status = check_element(form, field, elements, i);
    }
    return status;
}

static int check_single(
    struct form *form, const ProtobufCMessage *message, const ProtobufCFieldDescriptor *field)
{
    const void *place = place_of(message, field);
    bool is_message = field->type == PROTOBUF_C_TYPE_MESSAGE;
    bool is_empty =
        is_message ? *(const void *const *)place == NULL : *(const uint64_t *)place == 0;
    if (is_empty && is_optional(message->descriptor, field)) {
        return STATUS_OK;
    }
    enter(form, field->name, 0);
    int status = !is_message ? check_id(form, field, *(const uint64_t *)place)
        : is_empty           ? refuse(form, "is missing")
                             : check_message(form, *(ProtobufCMessage *const *)place);
    if (status == STATUS_OK) {
        leave(form);
    }
    return status;
}

static int check_field(
    struct form *form, const ProtobufCMessage *message, const ProtobufCFieldDescriptor *field)
{
    if (is_alternative(field)) {
        size_t chosen = quantifier_of(message, field);
        if (chosen == 0) {
            return refuse_field(form, field, "is missing, and so are its alternatives");
        }
        if (chosen != field->id) {
            return STATUS_OK;
        }
    }
    if (field->type != PROTOBUF_C_TYPE_MESSAGE && field->type != PROTOBUF_C_TYPE_FIXED64) {
        return STATUS_OK;
    }
    return field->label == PROTOBUF_C_LABEL_REPEATED ? check_list(form, message, field)
                                                     : check_single(form, message, field);
}

static int check_mark(struct form *form, const Zhurnal__V1__Mark *mark)
{
    if (mark->mark_kind == ZHURNAL__V1__MARK_KIND__MARK_KIND_UNSPECIFIED) {
        enter(form, "mark_kind", 0);
        return refuse(form, "is missing: the mark has no value");
    }
    if (mark->mark_kind == ZHURNAL__V1__MARK_KIND__MARK_KIND_NUMBER && mark->number == 0) {
        enter(form, "number", 0);
        return refuse(form, "is missing: the mark has no value");
    }
    return STATUS_OK;
}

/* This function is recursive. The schema limits how deep messages nest. */
static int check_message(struct form *form, const ProtobufCMessage *message)
{
    const ProtobufCMessageDescriptor *type = message->descriptor;
    if (type == &zhurnal__v1__mark__descriptor) {
        return check_mark(form, (const Zhurnal__V1__Mark *)message);
    }
    form->refers = form->refers || type == &zhurnal__v1__event_ref__descriptor ||
        type == &zhurnal__v1__remark__descriptor;
    int status = STATUS_OK;
    for (unsigned i = 0; i < type->n_fields && status == STATUS_OK; i++) {
        status = check_field(form, message, &type->fields[i]);
    }
    return status;
}

/* ---- parts ---- */

/* Whether the personal text in this field may have the actor as its subject. A reason may be about
 * nobody, and a message or a request is often not about the persons whom it names. */
static bool is_from_actor(const struct form *form, const ProtobufCFieldDescriptor *field)
{
    const ProtobufCMessageDescriptor *asked = &zhurnal__v1__data_requested__descriptor;
    return strstr(field->name, "reason_part") != NULL || form->is_message ||
        field == protobuf_c_message_descriptor_get_field_by_name(asked, "text_part");
}

static bool may_be_about(
    const struct form *form, const ProtobufCFieldDescriptor *field, uint64_t subject)
{
    const Zhurnal__V1__Actor *actor = form->submission->draft->actor;
    return numbers_have(form->persons, form->person_count, subject) ||
        (form->person_count == 0 && form->refers) ||
        ((form->person_count != 1 || is_from_actor(form, field)) &&
            (actor == NULL || actor->person == subject));
}

static int check_part(struct form *form, const ProtobufCFieldDescriptor *field, uint32_t number)
{
    const struct submission *submission = form->submission;
    if (number > submission->personal_count) {
        return refuse(form, "names a part that is not there: parts count from 1, 0 is none");
    }
    form->named[number - 1] = true;
    return may_be_about(form, field, submission->personal[number - 1]->subject)
        ? STATUS_OK
        : refuse(form,
              "names a part about somebody else: its subject must be a person in the event, or the "
              "actor if the event has none");
}

/* Does nothing if the number is not that of a part. */
static int check_number(struct form *form, const ProtobufCFieldDescriptor *field, uint32_t number)
{
    if (number == 0 || !form_names_a_part(field)) {
        return STATUS_OK;
    }
    enter(form, field->name, 0);
    int status = check_part(form, field, number);
    if (status == STATUS_OK) {
        leave(form);
    }
    return status;
}

static int check_parts(struct form *form, const ProtobufCMessage *message);

static int check_parts_of_list(
    struct form *form, const ProtobufCMessage *message, const ProtobufCFieldDescriptor *field)
{
    size_t count = quantifier_of(message, field);
    ProtobufCMessage *const *elements = *(ProtobufCMessage *const *const *)place_of(message, field);
    int status = STATUS_OK;
    for (size_t i = 0; i < count && status == STATUS_OK; i++) {
        enter(form, field->name, i + 1);
        status = check_parts(form, elements[i]);
        if (status == STATUS_OK) {
            leave(form);
        }
    }
    return status;
}

/* Checks the parts that the message names, and those that the items of its lists name. */
static int check_parts(struct form *form, const ProtobufCMessage *message)
{
    const ProtobufCMessageDescriptor *type = message->descriptor;
    int status = STATUS_OK;
    for (unsigned i = 0; i < type->n_fields && status == STATUS_OK; i++) {
        const ProtobufCFieldDescriptor *field = &type->fields[i];
        if (type == &zhurnal__v1__event__descriptor && is_alternative(field)) {
            break; /* The remaining fields are the members of the oneof Event.kind. */
        }
        if (field->label == PROTOBUF_C_LABEL_REPEATED) {
            status = field->type == PROTOBUF_C_TYPE_MESSAGE
                ? check_parts_of_list(form, message, field)
                : STATUS_OK;
        } else if (field->type == PROTOBUF_C_TYPE_UINT32 &&
            (!is_alternative(field) || quantifier_of(message, field) == field->id)) {
            status = check_number(form, field, *(const uint32_t *)place_of(message, field));
        }
    }
    return status;
}

/* ---- the request ---- */

static int check_kind(struct form *form, const Zhurnal__V1__Event *event)
{
    const ProtobufCFieldDescriptor *field =
        decode_find_field(&zhurnal__v1__event__descriptor, (unsigned)event->kind_case);
    assert(field != NULL);
    /* The oneof is a union of pointers, so any member gives the message. */
    const ProtobufCMessage *kind = &event->school_registered->base;
    enter(form, field->name, 0);
    int status = check_message(form, kind);
    if (status == STATUS_OK) {
        status = check_parts(form, kind);
    }
    if (status == STATUS_OK) {
        leave(form);
    }
    return status;
}

static int check_event(struct form *form, size_t k)
{
    const Zhurnal__V1__Draft *draft = form->submission->draft;
    const Zhurnal__V1__Event *event = draft->events[k - 1];
    enter(form, "events", k);
    form->person_count = 0;
    form->is_message = event->kind_case == ZHURNAL__V1__EVENT__KIND_MESSAGE_SENT;
    /* A lesson's personal text may be about the page's only pupil, who is not known here. */
    form->refers = lesson_texts_count(event).in_parts > 0;
    if (event->day == 0 && draft->school != 0) {
        enter(form, "day", 0);
        return refuse(form, "is missing: write the 23rd of November 2026 as 20261123");
    }
    /* The validator refuses an event without a kind, or of a kind unknown to this version. */
    int status =
        event->kind_case != ZHURNAL__V1__EVENT__KIND__NOT_SET ? check_kind(form, event) : STATUS_OK;
    if (status == STATUS_OK) {
        status = check_parts(form, &event->base);
    }
    if (status == STATUS_OK) {
        leave(form);
    }
    return status;
}

static int check_actor(struct form *form)
{
    const Zhurnal__V1__Actor *actor = form->submission->draft->actor;
    if (actor == NULL || actor->person != 0 || (int)actor->role == ZHURNAL__V1__ROLE__ROLE_SYSTEM) {
        return STATUS_OK;
    }
    enter(form, "actor.person", 0);
    return refuse(form, "is 0: name the person who acts, or leave out the actor");
}

static int check_all_named(struct form *form)
{
    for (size_t i = 0; i < form->submission->personal_count; i++) {
        if (!form->named[i]) {
            char *field = form->submission->field;
            (void)snprintf(field, SUBMISSION_FIELD_SIZE, "personal[%zu]", i + 1);
            return error_set(form->err, STATUS_INVALID,
                "%s is named by no event: leave it out, or put its number into one", field);
        }
    }
    return STATUS_OK;
}

int form_check(struct submission *submission, struct arena *arena, struct error *err)
{
    const Zhurnal__V1__Draft *draft = submission->draft;
    struct form form = {.submission = submission, .err = err};
    form.named = arena_alloc(arena, submission->personal_count * sizeof *form.named);
    /* Each id takes eight bytes of the draft. */
    form.persons = arena_take(arena, submission->slice.size + sizeof *form.persons);
    if (form.named == NULL || form.persons == NULL) {
        return error_set(err, arena->status, "%s", status_text(arena->status));
    }
    int status = check_actor(&form);
    for (size_t k = 1; k <= draft->n_events && status == STATUS_OK; k++) {
        status = check_event(&form, k);
    }
    return status == STATUS_OK ? check_all_named(&form) : status;
}
