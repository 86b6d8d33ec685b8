#include "journal/person/concern.h"

#include "journal/erasure/text_uses.h"
#include "journal/facts/conversations.h"
#include "journal/model/event_scope.h"
#include "journal/model/pages.h"
#include "journal/person/wording.h"
#include "journal/rules/event_table.h"
#include "proto/codec/wire.h"
#include "proto/short_names.h"

enum {
    /* How many references are followed. The longest valid chain: void, answer, request. */
    TARGETS_MAX = 4,
    THREAD_MAX = 2000, /* How many replies of a chain of messages are followed. */
    ENTRY_DRAFT = 1,
};

enum concern {
    CONCERN_NONE,
    CONCERN_HIS,
    /* The event, and any that refers to it, is private to another guardian or pupil. */
    CONCERN_FOREIGN,
};

struct question {
    struct source *source;
    const struct whom *whom;
};

/* ---- whom an event names ---- */

struct named {
    unsigned his;
    unsigned others;  /* Other pupils and guardians. Members of the staff do not count. */
    unsigned foreign; /* How many of the others are guardians to whom the event is private. */
    bool has_text;    /* One of the event's personal texts is about the person. */
    bool has_parts;
};

static void count_id(
    const struct whom *whom, enum wording_form form, uint64_t id, struct named *named)
{
    if (form != WORDING_PERSON && form != WORDING_GUARDIAN && form != WORDING_STAFF) {
        return;
    }
    bool is_other = id != 0 && form != WORDING_STAFF && !whom_is_either(whom, id);
    named->his += whom_is_person(whom, id);
    named->others += is_other;
    named->foreign += is_other && form == WORDING_GUARDIAN;
}

static void count_part(
    const struct whom *whom, const struct said *said, uint32_t part, struct named *named)
{
    named->has_parts |= part != 0;
    named->has_text |= part != 0 && whom_is_person(whom, said_subject(said, part));
}

/* Only ids and numbers of texts can name a person. Other fields need no search in wording.c. */
static bool may_name(const ProtobufCFieldDescriptor *field)
{
    return field->type == PROTOBUF_C_TYPE_FIXED64 ||
        (field->type == PROTOBUF_C_TYPE_UINT32 && strstr(field->name, "_part") != NULL);
}

/* This function is recursive. The schema limits how deep messages nest. */
static void count_named(const struct whom *whom, const struct said *said,
    const ProtobufCMessage *message, struct named *named)
{
    const ProtobufCMessageDescriptor *type = message->descriptor;
    for (unsigned i = 0; i < type->n_fields; i++) {
        const ProtobufCFieldDescriptor *field = &type->fields[i];
        const struct values values = values_of(message, field);
        const struct wording_field *row =
            values.count > 0 && may_name(field) ? wording_of_field(type, field) : NULL;
        for (size_t k = 0; k < values.count; k++) {
            if (field->type == PROTOBUF_C_TYPE_MESSAGE) {
                count_named(whom, said, values_pointer(values, k), named);
            } else if (row != NULL && field->type == PROTOBUF_C_TYPE_FIXED64) {
                count_id(whom, row->form, values_number(values, k), named);
            } else if (row != NULL) {
                count_part(whom, said, (uint32_t)values_number(values, k), named);
            }
        }
    }
}

static struct named named_by(const struct question *q, const struct said *said)
{
    struct named named = {0};
    count_named(q->whom, said, &said->event->base, &named);
    if (said->event != said->recorded) {
        count_part(q->whom, said, said->recorded->entry_corrected->reason_part, &named);
    }
    /* A correction belongs to the pupil of the corrected fact. The event itself may name another
     * pupil, if the two were merged by mistake when it was recorded. */
    bool is_correction = said->fact != NULL && said->recorded->replaces != NULL;
    uint64_t owner = is_correction && named.his + named.others == 1 &&
            said->event->kind_case != KIND(GUARDIAN_LINKED)
        ? event_scope_fact(q->source, said->fact).person
        : 0;
    if (owner != 0) {
        named.his = whom_is_person(q->whom, owner);
        named.others = !named.his;
    }
    return named;
}

bool concern_has_element(
    const struct whom *whom, const struct said *said, const ProtobufCMessage *element)
{
    struct named named = {0};
    count_named(whom, said, element, &named);
    const bool is_of_own_page = whom_lists(&whom->own_pages, values_named(element, "page"));
    /* A message's choices and files, and a work's photos, are shown whenever their event is. */
    const bool is_for_all = said->event->kind_case == KIND(MESSAGE_SENT) ||
        said->event->kind_case == KIND(HOMEWORK_HANDED_IN);
    return named.his > 0 || is_of_own_page || is_for_all ||
        (named.others == 0 &&
            (!named.has_parts || named.has_text || whom_is_person(whom, said->author)));
}

/* Whether another guardian or pupil has recorded the event. The role of a refused entry may be
 * untrue, and entries of the first feature level may have no role. */
static bool is_by_other_family(const struct whom *whom, const struct said *said)
{
    return !whom_is_either(whom, said->author) &&
        (event_table_is_family(said->role) ||
            ((said->role == 0 || !said->is_accepted) &&
                whom_lists(&whom->other_guardians, said->author)));
}

/* Whether this request for data may come from another guardian. The head records the letter of a
 * restricted or former guardian without naming a requester. */
static bool may_be_request_of_another(const struct whom *whom, const struct said *said)
{
    return said->event->kind_case == KIND(DATA_REQUESTED) &&
        said->event->data_requested->requester == 0 && !event_table_is_family(said->role) &&
        whom->other_guardians.count > 0;
}

/* ---- attendance records ---- */

static bool is_his_absence(const struct whom *whom, const struct fact *fact)
{
    return fact->kind == KIND(ATTENDANCE_TAKEN) && fact->attendance.code != 0 &&
        whom_is_person(whom, fact->attendance.pupil);
}

const struct fact *concern_absence(
    const struct whom *whom, struct fact_list lesson, uint64_t index, uint32_t event)
{
    const struct fact *found = NULL;
    FOR_EACH_FACT_WITH_HISTORY (fact, lesson) {
        /* If the record names two ids of a merged pupil, "late" wins over "absent". */
        if (fact->index == index && fact->event == event && is_his_absence(whom, fact) &&
            (found == NULL || fact->attendance.code > found->attendance.code)) {
            found = fact;
        }
    }
    return found;
}

bool concern_is_same_absence(const struct fact *a, const struct fact *b)
{
    return a == NULL || b == NULL ? a == b
                                  : a->attendance.code == b->attendance.code &&
            a->attendance.late_minutes == b->attendance.late_minutes;
}

static bool is_roll_call(const struct said *said)
{
    return said->fact != NULL && said->fact->kind == KIND(ATTENDANCE_TAKEN);
}

/* A correction repeats the whole attendance record, so check that it changed this pupil's line. */
static bool changes_his_presence(const struct whom *whom, const struct said *said)
{
    const struct fact *before = NULL;
    for (size_t i = 0; i < said->row.count; i++) {
        const struct fact *fact = &said->row.at[i];
        if (fact->gone_index == said->index && fact->gone_event == said->number &&
            is_his_absence(whom, fact)) {
            before = concern_absence(whom, said->row, fact->index, fact->event);
        }
    }
    return !concern_is_same_absence(
        before, concern_absence(whom, said->row, said->index, said->number));
}

/* ---- messages ---- */

static bool any_is(const struct whom *whom, bool (*is)(const struct whom *, uint64_t),
    const uint64_t *ids, size_t count)
{
    bool found = false;
    for (size_t i = 0; i < count && !found; i++) {
        found = is(whom, ids[i]);
    }
    return found;
}

/* A message together with all the messages that it answers. */
struct thread {
    struct said first;
    uint64_t about; /* The child that one of these messages names. */
    bool is_foreign;
    bool has_guardian; /* The guardian who gets the export wrote in the thread, or was named. */
    /* The person wrote or received the last message. The second is only for a family's role. */
    bool is_his, is_his_as_family;
};

static void note_party(const struct whom *whom, const struct said *said, struct thread *thread)
{
    bool is_his = whom_is_person(whom, said->author);
    thread->is_his |= is_his;
    thread->is_his_as_family |= is_his && event_table_is_family(said->role);
}

static struct thread read_thread(const struct question *q, const struct said *said)
{
    const struct whom *whom = q->whom;
    const Zhurnal__V1__MessageSent *sent = said->event->message_sent;
    bool is_named = any_is(whom, whom_is_person, sent->guardians, sent->n_guardians);
    struct thread thread = {.first = *said,
        .is_his = is_named || any_is(whom, whom_is_person, sent->staff, sent->n_staff),
        .is_his_as_family = is_named};
    for (unsigned count = 0; !thread.is_foreign; count++) {
        const struct said *last = &thread.first;
        struct said answered;
        if (count < 2) {
            note_party(whom, last, &thread);
        }
        thread.about = thread.about != 0 ? thread.about : last->event->message_sent->about;
        thread.is_foreign = is_by_other_family(whom, last) || count == THREAD_MAX;
        thread.has_guardian |= last->role == ROLE(GUARDIAN) && whom_is_guardian(whom, last->author);
        if (last->event->message_sent->reply_to == NULL ||
            !said_find_target(q->source, last, &answered) ||
            answered.event->kind_case != KIND(MESSAGE_SENT)) {
            break;
        }
        thread.first = answered;
    }
    sent = thread.first.event->message_sent;
    thread.has_guardian |= any_is(whom, whom_is_guardian, sent->guardians, sent->n_guardians);
    thread.is_foreign |= sent->n_guardians > 0 && sent->n_pupils == 0 && sent->class_id == 0 &&
        !any_is(whom, whom_is_either, sent->guardians, sent->n_guardians);
    return thread;
}

static bool is_his_teacher(struct facts *facts, uint64_t person, uint64_t pupil, uint32_t day)
{
    return conversations_tie(facts, person, pupil, day) <= TIE_PAGE;
}

/* A letter that names no child counts as this pupil's only if it cannot be about a sibling. */
static bool is_not_about_sibling(const struct question *q, const struct said *first)
{
    const Zhurnal__V1__MessageSent *sent = first->event->message_sent;
    const struct whom_ids *siblings = &q->whom->siblings;
    struct facts *facts = &q->source->facts;
    uint64_t teacher = merges_kept(facts,
        !event_table_is_family(first->role) ? first->author
            : sent->n_staff == 1            ? sent->staff[0]
                                            : 0);
    uint32_t day = first->event->day;
    bool is_certain = siblings->count == 0 ||
        (teacher != 0 && is_his_teacher(facts, teacher, q->whom->person.at[0], day));
    for (size_t i = 0; is_certain && i < siblings->count; i++) {
        is_certain = !is_his_teacher(facts, teacher, siblings->at[i], day);
    }
    return is_certain;
}

static bool reaches_pupil(const struct question *q, const Zhurnal__V1__Event *event)
{
    const Zhurnal__V1__MessageSent *sent = event->message_sent;
    const struct day_span day = {event->day, event->day};
    struct day_span enrolment;
    return any_is(q->whom, whom_is_person, sent->pupils, sent->n_pupils) ||
        (sent->class_id != 0 &&
            pages_enrolment_in(q->source, q->whom->person.at[0], sent->class_id, day, &enrolment));
}

static enum concern concern_of_message(const struct question *q, const struct said *said)
{
    const struct thread thread = read_thread(q, said);
    const Zhurnal__V1__MessageSent *first = thread.first.event->message_sent;
    bool is_first = thread.first.index == said->index && thread.first.number == said->number;
    bool is_for_pupils = first->n_pupils > 0 || first->class_id != 0;
    uint64_t subject = said_subject(said, said->event->message_sent->text_part);
    if (thread.is_foreign) {
        return CONCERN_FOREIGN;
    }
    /* A teacher's message to single families is those families' data, and not the teacher's. */
    if (thread.is_his_as_family ||
        (thread.is_his && first->n_pupils == 0 && first->n_guardians == 0)) {
        return CONCERN_HIS;
    }
    if (thread.about != 0) {
        return whom_is_person(q->whom, thread.about) ? CONCERN_HIS : CONCERN_NONE;
    }
    if (is_for_pupils && !reaches_pupil(q, thread.first.event)) {
        return CONCERN_NONE;
    }
    /* The school wrote the text about the guardian himself, as it does when it answers a
     * request. */
    bool is_guardians_own =
        whom_is_guardian(q->whom, subject) && !whom_is_guardian(q->whom, said->author);
    bool is_his = (is_for_pupils && (is_first || (first->n_pupils == 1 && first->class_id == 0))) ||
        (whom_is_person(q->whom, subject) && !thread.is_his) ||
        (thread.has_guardian && !is_guardians_own && is_not_about_sibling(q, &thread.first));
    return is_his ? CONCERN_HIS : CONCERN_NONE;
}

/* ---- the pupil's own pages ---- */

struct own_text {
    const struct whom *whom;
    uint32_t part;
    bool is_found;
};

/* A text_use_cb. It notes whether the text is about the pupil's own page. */
static void note_own_text(void *arg, const struct text_use *use)
{
    struct own_text *own = arg;
    own->is_found |= (own->part == 0 || own->part == use->part) &&
        whom_is_person(own->whom, use->since_level_12);
}

/* Uses the same test as an erasure, so the pupil sees each text that his erasure would remove. */
bool concern_has_text_on_own_page(
    struct source *source, const struct whom *whom, const struct said *said, uint32_t part)
{
    struct own_text own = {.whom = whom, .part = part};
    struct text_event event = {.journal = source->reader->journal,
        .facts = &source->facts,
        .index = said->index,
        .payload = said->payload,
        .event = said->recorded};
    if (whom->own_pages.count > 0 && wire_first(said->payload, ENTRY_DRAFT, &event.draft)) {
        text_uses_each(&event, note_own_text, &own);
    }
    return own.is_found;
}

/* The lessons on a pupil's own page are about him, even those that have no personal text. */
static bool is_of_own_lesson(const struct question *q, struct said *said)
{
    if (q->whom->own_pages.count == 0 ||
        wording_section((uint32_t)said->event->kind_case) !=
            ZHURNAL__V1__PERSON_SECTION__PERSON_SECTION_LESSONS) {
        return false;
    }
    said_find_fact(q->source, said);
    return said->fact != NULL &&
        whom_lists(&q->whom->own_pages, event_scope_fact(q->source, said->fact).page);
}

/* ---- all events ---- */

static bool is_correction(const Zhurnal__V1__Event *event)
{
    return event->replaces != NULL || event->kind_case == KIND(ENTRY_CORRECTED);
}

/* An event that names nobody is about the same person as the event that it refers to. */
static enum concern concern_of(const struct question *q, struct said *said, unsigned depth);
static enum concern concern_by_target(
    const struct question *q, struct said *said, const struct named *named, unsigned depth)
{
    struct said target;
    bool has_target = depth < TARGETS_MAX && said_find_target(q->source, said, &target);
    enum concern of_target = has_target ? concern_of(q, &target, depth + 1) : CONCERN_NONE;
    if (of_target == CONCERN_FOREIGN) {
        return CONCERN_FOREIGN;
    }
    bool is_author = whom_is_person(q->whom, said->author);
    if (said->event->kind_case == KIND(MESSAGE_READ)) { /* It concerns only its reader. */
        return is_author && (event_table_is_family(said->role) || of_target == CONCERN_HIS)
            ? CONCERN_HIS
            : CONCERN_NONE;
    }
    if (of_target == CONCERN_HIS || (is_author && event_table_is_family(said->role))) {
        return CONCERN_HIS;
    }
    /* The reason for voiding a mark is about the mark's pupil, whoever it is filed under. */
    bool is_about_others = is_author && has_target && named_by(q, &target).others > 0;
    bool is_own_service = is_author &&
        wording_section((uint32_t)said->event->kind_case) ==
            ZHURNAL__V1__PERSON_SECTION__PERSON_SECTION_SERVICES &&
        said->event->kind_case != KIND(PRINTOUT_ISSUED);
    return (named->has_text && !is_about_others) || is_own_service || is_of_own_lesson(q, said)
        ? CONCERN_HIS
        : CONCERN_NONE;
}

/* This function is recursive, at most TARGETS_MAX deep. */
static enum concern concern_of(const struct question *q, struct said *said, unsigned depth)
{
    if (said_message(said->event) == NULL) {
        return CONCERN_NONE;
    }
    /* A handed-in work belongs to the pupil, whoever of his family has sent it. */
    const bool is_work = said->is_accepted && said->event->kind_case == KIND(HOMEWORK_HANDED_IN);
    if ((is_by_other_family(q->whom, said) && !is_work) ||
        may_be_request_of_another(q->whom, said)) {
        return CONCERN_FOREIGN;
    }
    if (said->event->kind_case == KIND(MESSAGE_SENT)) {
        return concern_of_message(q, said);
    }
    if (is_correction(said->recorded)) {
        said_find_fact(q->source, said);
    }
    const struct named named = named_by(q, said);
    if (depth == 0 && named.others == 0 &&
        concern_has_text_on_own_page(q->source, q->whom, said, 0)) {
        return CONCERN_HIS;
    }
    if (named.his > 0 && said->event->kind_case == KIND(ATTENDANCE_TAKEN)) {
        said_find_fact(q->source, said);
    }
    if (is_roll_call(said)) {
        bool is_his = depth == 0
            ? changes_his_presence(q->whom, said)
            : concern_absence(q->whom, said->row, said->index, said->number) != NULL;
        return is_his ? CONCERN_HIS : CONCERN_NONE;
    }
    if (named.foreign > 0) {
        return CONCERN_FOREIGN;
    }
    if (named.his > 0) {
        return CONCERN_HIS;
    }
    if (named.others > 0) { /* For example, a guardian has signed his child's diary. */
        return whom_is_person(q->whom, said->author) && event_table_is_family(said->role)
            ? CONCERN_HIS
            : CONCERN_NONE;
    }
    return concern_by_target(q, said, &named, depth);
}

bool concern_has_item(struct source *source, const struct whom *whom, struct said *said)
{
    const struct question q = {.source = source, .whom = whom};
    return concern_of(&q, said, 0) == CONCERN_HIS;
}

bool concern_has_text(struct source *source, const struct whom *whom, const struct said *said,
    uint32_t part, bool is_reason)
{
    const struct question q = {.source = source, .whom = whom};
    uint64_t subject = said_subject(said, part);
    struct said target;
    if (whom_is_person(whom, subject)) {
        return true;
    }
    const struct named named = named_by(&q, said);
    bool has_others = named.others > 0 ||
        (said_find_target(source, said, &target) && named_by(&q, &target).others > 0);
    /* Show it even if `subject` differs: two sisters may share one text with their surname. */
    if (named.his > 0 && !has_others) {
        return true;
    }
    /* A remark on the pupil's own page is shown, although it is filed under the teacher. */
    if (!is_reason && !has_others && concern_has_text_on_own_page(source, whom, said, part)) {
        return true;
    }
    /* The reason for correcting an inspection may speak of any of its pages. */
    has_others |= said->event->kind_case == KIND(INSPECTION_RECORDED) &&
        said->event->inspection_recorded->n_pages > 1 && whom->own_pages.count > 0;
    /* The text of a message or homework for several pupils is filed under its author. */
    return (subject == said->author || whom_is_guardian(whom, subject)) &&
        !(is_reason && has_others);
}
