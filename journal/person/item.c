#include "journal/person/item.h"

#include "base/civil_day.h"
#include "journal/entry/entry.h"
#include "journal/entry/lesson_texts.h"
#include "journal/model/excuses.h"
#include "journal/model/pages.h"
#include "journal/person/concern.h"
#include "journal/person/wording.h"
#include "journal/rules/deadlines.h"
#include "journal/rules/event_table.h"
#include "journal/rules/locks.h"
#include "proto/short_names.h"
#include "proto/words/words.h"

#include <inttypes.h>
#include <stdio.h>

#define SECTION(name) ZHURNAL__V1__PERSON_SECTION__PERSON_SECTION_##name
#define STATE(name)   ZHURNAL__V1__PERSON_ITEM_STATE__PERSON_ITEM_STATE_##name

static const int64_t LAST_MS = INT64_C(253370764800000); /* 1 January 9999 */

/* The state of one item while it is made. A NULL text means that memory is lacking. */
struct making {
    struct source *answer, *brief;
    const struct whom *whom;
    const struct said *said;
    struct fact at; /* The event's place in the log, for source_part(). */
    Zhurnal__V1__PersonItem *item;
    bool ok;
};

/* ---- details ---- */

bool item_add_detail(struct source *source, Zhurnal__V1__PersonDetail ***details, size_t *count,
    const char *label, const char *text)
{
    Zhurnal__V1__PersonDetail *detail = source_new(source, &zhurnal__v1__person_detail__descriptor);
    Zhurnal__V1__PersonDetail **grown = source_grow(source, (void *)*details, *count);
    if (detail == NULL || grown == NULL || text == NULL) {
        return false;
    }
    detail->label = source_copy(source, label);
    detail->text = source_copy(source, text);
    *details = grown;
    grown[(*count)++] = detail;
    return detail->label != NULL && detail->text != NULL;
}

char *item_moment(struct source *source, int64_t ms)
{
    char text[WORDS_SIZE];
    return source_copy(source,
        ms > 0 && ms < LAST_MS
            ? words_moment(ms, deadlines_offset_minutes(&source->facts, ms), text)
            : "");
}

static char *join(struct source *source, const char *first, const char *second)
{
    if (first == NULL || second == NULL) {
        return NULL;
    }
    size_t size = strlen(first) + strlen(second) + sizeof ", ";
    char *joined = arena_alloc(source->arena, size);
    if (joined != NULL) {
        (void)snprintf(
            joined, size, "%s%s%s", first, first[0] != 0 && second[0] != 0 ? ", " : "", second);
    }
    return joined;
}

/* An empty text adds nothing. */
static void add(struct making *m, const char *label, const char *text)
{
    if (text == NULL || text[0] != '\0') {
        m->ok = m->ok &&
            item_add_detail(m->answer, &m->item->details, &m->item->n_details, label, text);
    }
}

/* ---- names ---- */

/* Returns "" for a staff member who is also the child's other guardian, whose name is private. */
static const char *staff_name(struct making *m, uint64_t person)
{
    return person == 0 || whom_lists(&m->whom->other_guardians, person)
        ? ""
        : source_person_name(m->answer, merges_kept(&m->answer->facts, person));
}

static const char *name_in_field(struct making *m, const struct wording_field *row, uint64_t id)
{
    const struct whom *whom = m->whom;
    if (row->form == WORDING_STAFF) {
        /* In a refused event a field for staff may name anybody, so others' names are hidden. */
        return m->said->is_accepted || whom_is_person(whom, id) ? staff_name(m, id) : "";
    }
    bool may_name = row->label[0] != '\0' && !whom_is_person(whom, id) &&
        (whom_is_guardian(whom, id) || whom_lists(&whom->children, id));
    return may_name ? source_person_name(m->answer, merges_kept(&m->answer->facts, id)) : "";
}

static char *author_of(struct making *m)
{
    const struct said *said = m->said;
    bool may_name = said->is_accepted || whom_is_either(m->whom, said->author);
    return join(m->answer, may_name ? staff_name(m, said->author) : "",
        wording_of_enum(&zhurnal__v1__role__descriptor, (int)said->role));
}

/* Returns the newest fact of this kind, even if it is no longer in force. */
static const struct fact *newest(struct fact_list list, uint16_t kind)
{
    for (size_t i = list.count; i > 0; i--) {
        if (list.at[i - 1].kind == kind) {
            return &list.at[i - 1];
        }
    }
    return NULL;
}

static const struct fact *find(struct making *m, enum fact_row_kind row, uint64_t id, uint16_t kind)
{
    return id != 0 ? newest(facts_with_history(&m->brief->facts, row, id, 0), kind) : NULL;
}

static void set_subject(struct making *m, uint64_t subject)
{
    const char *name = source_subject_name(m->brief, subject);
    if (m->item->subject_name[0] == '\0') {
        char *copy = name != NULL ? source_copy(m->answer, name) : NULL;
        m->ok = m->ok && copy != NULL;
        m->item->subject_name = copy != NULL ? copy : m->item->subject_name;
    }
}

/* Sets the item's school subject, and returns whom the page is for, such as a class's name. */
static const char *read_page(struct making *m, uint64_t page)
{
    const struct fact *opened = find(m, ROW_PAGE, page, KIND(PAGE_OPENED));
    if (opened == NULL) {
        return "";
    }
    set_subject(m, opened->page.subject);
    return opened->page.owner_kind == ZHURNAL__V1__PAGE_OPENED__OWNER_PUPIL
        ? "индивидуальные занятия"
        : pages_owner_name(m->brief, opened);
}

static void read_lesson(struct making *m, uint64_t lesson)
{
    const struct fact *held = find(m, ROW_LESSON, lesson, KIND(LESSON_HELD));
    if (held != NULL) {
        (void)read_page(m, held->lesson.page);
    }
}

static const char *read_work(struct making *m, uint64_t work)
{
    const struct fact *set = find(m, ROW_WORK, work, KIND(WORK_SET));
    const Zhurnal__V1__Event *event = set != NULL ? source_event(m->brief, set) : NULL;
    if (event == NULL || event->kind_case != KIND(WORK_SET)) {
        return "";
    }
    read_lesson(m, set->work.lesson);
    return event->work_set->title[0] != '\0'
        ? event->work_set->title
        : words_of(WORDS_WORK_KIND, set->work.work_kind)->screen;
}

static const char *period_name(struct making *m, uint64_t period, char out[WORDS_SIZE])
{
    const struct fact *fact = locks_find_period(&m->brief->facts, period);
    const Zhurnal__V1__Event *event = fact != NULL ? source_event(m->brief, fact) : NULL;
    return event != NULL && event->kind_case == KIND(PERIOD_DEFINED)
        ? words_period(event->period_defined, out)
        : "";
}

/* ---- values ---- */

static const char *mark_text(const Zhurnal__V1__Mark *mark, char out[WORDS_SIZE])
{
    const char *word = words_of(WORDS_MARK_KIND, mark->mark_kind)->screen;
    return word[0] != '\0' ? word : words_mark(mark, out);
}

static const char *part_text(struct making *m, const struct wording_field *row, uint32_t part)
{
    const Zhurnal__V1__Event *event = m->said->event;
    if (event->kind_case == KIND(SUBSCRIPTION_SET) &&
        event->subscription_set->channel != ZHURNAL__V1__NOTICE_CHANNEL__NOTICE_CHANNEL_EMAIL &&
        event->subscription_set->channel != ZHURNAL__V1__NOTICE_CHANNEL__NOTICE_CHANNEL_SMS) {
        return ""; /* An app's or a push's address is only a token, so it is not shown. */
    }
    const char *withheld =
        event->kind_case == KIND(MESSAGE_SENT) ? whom_withheld(m->whom, m->said) : NULL;
    if (withheld != NULL) {
        return withheld;
    }
    return concern_has_text(m->brief, m->whom, m->said, part, row->form == WORDING_REASON_PART)
        ? source_part(m->brief, &m->at, part)
        : "(текст может касаться другого человека, поэтому он здесь не приведён)";
}

/* A date of birth is stored as YYYY-MM-DD. Any other text, such as the note that it is blocked,
 * stays as it is. */
static const char *birth_date_text(const char *text, char out[WORDS_SIZE])
{
    if (text == NULL || strlen(text) != strlen("YYYY-MM-DD") || text[4] != '-' || text[7] != '-') {
        return text;
    }
    (void)snprintf(out, WORDS_SIZE, "%.2s.%.2s.%.4s", text + 8, text + 5, text);
    return out;
}

/* `value` must not be 0. */
static const char *number_text(struct making *m, const struct wording_field *row,
    const ProtobufCFieldDescriptor *field, uint64_t value, char out[WORDS_SIZE])
{
    switch ((int)row->form) {
    case WORDING_PERSON:
    case WORDING_GUARDIAN:
    case WORDING_STAFF:
        return name_in_field(m, row, value);
    case WORDING_CLASS:
        return source_class_name(m->brief, value);
    case WORDING_GROUP:
        return source_group_name(m->brief, value);
    case WORDING_SUBJECT:
        set_subject(m, value);
        return "";
    case WORDING_PAGE:
        return read_page(m, value);
    case WORDING_LESSON:
        read_lesson(m, value);
        return "";
    case WORDING_WORK:
        return read_work(m, value);
    case WORDING_PERIOD:
        return period_name(m, value, out);
    case WORDING_PART:
    case WORDING_REASON_PART: {
        const char *text = part_text(m, row, (uint32_t)value);
        return strcmp(row->name, "birth_date_part") == 0 ? birth_date_text(text, out) : text;
    }
    case WORDING_DAY:
        return words_date((uint32_t)value, out);
    case WORDING_MOMENT:
        return item_moment(m->brief, (int64_t)value);
    case WORDING_MEAN:
        return words_mean((uint32_t)value, out);
    case WORDING_FLAG:
        return row->label;
    case WORDING_ENUM:
        return wording_of_enum(field->descriptor, (int)value);
    default:
        assert(row->form == WORDING_NUMBER);
        (void)snprintf(out, WORDS_SIZE, "%" PRIu64, value);
        return value == 1 && strcmp(row->name, "weight") == 0 ? "" : out; /* 1 is the default. */
    }
}

static void add_message(struct making *m, const ProtobufCMessage *message);

/* All values of a list go into one detail. */
static void add_field(
    struct making *m, const ProtobufCMessage *message, const ProtobufCFieldDescriptor *field)
{
    const struct wording_field *row = wording_of_field(message->descriptor, field);
    const struct values values = values_of(message, field);
    const char *all = "";
    if (row == NULL || row->form == WORDING_LEFT_OUT || row->form == WORDING_REFERENCE) {
        return;
    }
    for (size_t i = 0; i < values.count; i++) {
        char buffer[WORDS_SIZE];
        const char *text = "";
        if (row->form == WORDING_NESTED) {
            if (concern_has_element(m->whom, m->said, values_pointer(values, i))) {
                add_message(m, values_pointer(values, i));
            }
        } else if (row->form == WORDING_STRING) {
            text = values_pointer(values, i);
        } else if (row->form == WORDING_MARK) {
            text = mark_text(values_pointer(values, i), buffer);
        } else if (values_number(values, i) != 0) {
            text = number_text(m, row, field, values_number(values, i), buffer);
        }
        all = text == NULL || text[0] != '\0' ? join(m->brief, all, text) : all;
    }
    add(m, row->form == WORDING_FLAG ? "" : row->label, all);
}

/* This function is recursive. The schema limits how deep messages nest. */
static void add_message(struct making *m, const ProtobufCMessage *message)
{
    for (unsigned i = 0; i < message->descriptor->n_fields; i++) {
        add_field(m, message, &message->descriptor->fields[i]);
    }
}

static void add_named_field(struct making *m, const ProtobufCMessage *message, const char *name)
{
    const ProtobufCFieldDescriptor *field =
        protobuf_c_message_descriptor_get_field_by_name(message->descriptor, name);
    assert(field != NULL);
    add_field(m, message, field);
}

/* ---- attendance records ---- */

static const char *reason_of_absence(struct making *m, uint32_t day)
{
    const uint8_t reason = excuses_reason(m->answer, m->whom->person.at[0], day);
    return reason != 0 ? words_of(WORDS_ABSENCE_REASON, reason)->screen : "не указана";
}

/* Returns the fact that decides the item's state. */
static const struct fact *add_roll_call(struct making *m)
{
    const struct said *said = m->said;
    const struct fact *absence = concern_absence(m->whom, said->row, said->index, said->number);
    char minutes[WORDS_SIZE];
    (void)read_page(m, said->fact->attendance.page);
    if (absence == NULL) {
        add(m, "", "был на уроке");
    } else {
        add(m, "", words_of(WORDS_ATTENDANCE_CODE, absence->attendance.code)->screen);
        (void)snprintf(minutes, sizeof minutes, "%u", (unsigned)absence->attendance.late_minutes);
        add(m, "Минут", absence->attendance.late_minutes != 0 ? minutes : "");
        bool is_absent =
            absence->attendance.code == ZHURNAL__V1__ATTENDANCE_CODE__ATTENDANCE_CODE_ABSENT;
        add(m, "Причина", is_absent ? reason_of_absence(m, absence->day) : "");
    }
    /* Skip corrections that changed only other pupils: they leave this item in force. */
    const struct fact *last = absence != NULL ? absence : said->fact;
    while (!fact_stood_at(last, m->brief->facts.as_of)) {
        const struct fact *roll = facts_find_in(said->row, last->gone_index, last->gone_event);
        const struct fact *next =
            concern_absence(m->whom, said->row, last->gone_index, last->gone_event);
        if (roll == NULL || !concern_is_same_absence(absence, next)) {
            break;
        }
        last = next != NULL ? next : roll;
    }
    return last;
}

/* ---- what became of the event ---- */

static void add_number_of_entry(struct making *m, const char *label, uint64_t index)
{
    char text[WORDS_SIZE];
    (void)snprintf(text, sizeof text, "№ %" PRIu64, index);
    add(m, label, text);
}

static void put_state(struct making *m, const struct fact *fact)
{
    struct fact gone;
    if (fact == NULL || fact_stood_at(fact, m->brief->facts.as_of) ||
        !source_find_event(m->brief, fact->gone_index, fact->gone_event, &gone)) {
        return;
    }
    uint32_t kind = (uint32_t)source_event(m->brief, &gone)->kind_case;
    bool is_voided = kind == KIND(ENTRY_VOIDED) || kind == KIND(PERSON_REMOVED);
    m->item->state = is_voided ? STATE(VOIDED) : STATE(CORRECTED);
    add(m, is_voided ? "Когда отменена" : "Когда исправлена",
        item_moment(m->brief, gone.recorded_at_ms));
}

/* Adds why the entry was refused. The usual sentence is given without its id, which may be another
 * pupil's, and without its advice to the author. */
static void put_refusal(struct making *m, const struct verdict *verdict)
{
    const struct verdict bare = {.outcome = verdict->outcome, .rule = verdict->rule};
    char sentence[VERDICT_SENTENCE_SIZE];
    (void)verdict_sentence(&bare, VERDICT_RUSSIAN, sentence);
    sentence[strcspn(sentence, ":")] = '\0';
    m->item->state = STATE(REFUSED);
    m->item->section = SECTION(REFUSED);
    add(m, "Почему не принята",
        verdict->event == 0 || verdict->event == m->said->number
            ? sentence
            : "ошибка в другой части той же записи");
}

/* ---- the whole item ---- */

static const char *title_of(uint32_t kind)
{
    const struct event_row *row = event_table_find(kind);
    return row != NULL ? row->russian : "Запись";
}

/* Describes the event that this one refers to. A void goes into that event's section. */
static void add_target(struct making *m)
{
    const struct said *said = m->said;
    struct said target;
    if (!said_find_target(m->brief, said, &target)) {
        return;
    }
    uint32_t kind = (uint32_t)target.event->kind_case;
    bool is_correction = said->recorded->replaces != NULL || said->event != said->recorded;
    if (wording_section((uint32_t)said->event->kind_case) == SECTION(UNSPECIFIED)) {
        m->item->section = wording_section(kind);
        add(m, "", title_of(kind));
        if (target.fact != NULL) {
            const struct event_row *row = event_table_find(target.fact->kind);
            const struct event_scope scope = row->scope(target.fact);
            (void)read_page(m, scope.page);
            read_lesson(m, scope.lesson);
        }
    }
    /* Do not refer to an earlier attendance record, because the export may not list it. */
    if (kind != KIND(ATTENDANCE_TAKEN)) {
        add_number_of_entry(m, is_correction ? "Вместо записи" : "К записи", target.index);
    }
}

static void add_reason_of_correction(struct making *m)
{
    const Zhurnal__V1__Event *recorded = m->said->recorded;
    if (m->said->event != recorded) {
        add(m, "Причина исправления",
            words_of(WORDS_CORRECTION_REASON, recorded->entry_corrected->reason)->screen);
        add_named_field(m, &recorded->entry_corrected->base, "reason_part");
    } else {
        add_named_field(m, &recorded->base, "correction_reason");
        add_named_field(m, &recorded->base, "correction_reason_part");
    }
}

Zhurnal__V1__PersonItem *item_of(const struct item_sources *sources, const struct whom *whom,
    struct said *said, const struct verdict *verdict)
{
    struct making m = {.answer = sources->answer,
        .brief = sources->brief,
        .whom = whom,
        .said = said,
        .item = source_new(sources->answer, &zhurnal__v1__person_item__descriptor)};
    Zhurnal__V1__PersonItem *item = m.item;
    said_find_fact(m.brief, said);
    const ProtobufCMessage *message = said_message(said->event);
    if (item == NULL || message == NULL ||
        !source_find_event(m.brief, said->index, said->number, &m.at)) {
        return NULL;
    }
    uint32_t kind = (uint32_t)said->event->kind_case;
    const struct fact *fact = said->fact;
    if (lesson_texts_at(said->event, 0, &(struct lesson_text){0})) { /* Texts may be blocked. */
        message = said_message(source_event(m.brief, fact != NULL ? fact : &m.at));
    }
    m.ok = true;
    item->index = said->index;
    item->event = said->number;
    item->section = wording_section(kind);
    item->day = civil_day_exists(said->event->day)
        ? said->event->day
        : deadlines_day_at(&m.answer->facts, m.at.recorded_at_ms);
    if (fact != NULL && fact->kind == KIND(ATTENDANCE_TAKEN)) {
        fact = add_roll_call(&m);
    } else if (message != NULL) {
        add_message(&m, message);
    }
    add_target(&m);
    /* The staff's work on a pupil's own page is listed with his lessons. */
    if ((item->section == SECTION(WORK) || item->section == SECTION(UNSPECIFIED)) &&
        concern_has_text_on_own_page(m.brief, whom, said, 0)) {
        item->section = SECTION(LESSONS);
    }
    add_reason_of_correction(&m);
    if (said->is_accepted) {
        put_state(&m, fact);
    } else {
        put_refusal(&m, verdict);
    }
    item->kind = source_copy(m.answer, event_table_name(kind));
    item->title = source_copy(m.answer, title_of(kind));
    item->author = author_of(&m);
    item->recorded_at = item_moment(m.answer, m.at.recorded_at_ms);
    return m.ok && item->kind != NULL && item->title != NULL && item->author != NULL &&
            item->recorded_at != NULL
        ? item
        : NULL;
}
