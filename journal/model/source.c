#include "journal/model/source.h"

#include "journal/entry/entry.h"
#include "journal/entry/lesson_texts.h"
#include "journal/erasure/coverage.h"
#include "journal/facts/blocks.h"
#include "journal/facts/entries.h"
#include "journal/facts/merges.h"
#include "journal/facts/restate.h"
#include "journal/levels.h"
#include "journal/model/long_texts.h"
#include "journal/verdicts.h"
#include "proto/codec/guard.h"
#include "proto/codec/wire.h"
#include "proto/short_names.h"
#include "proto/words/words.h"
#include <zhurnal/v1/entry.pb-c.h>

#include <assert.h>
#include <inttypes.h>
#include <stdio.h>

enum {
    ENTRY_DRAFT = 1,
    DRAFT_ENTRY_ID = 1,
    DRAFT_ACTOR = 3,
    DRAFT_EVENTS = 4,
    ACTOR_PERSON = 1,
    SEALED_ALG = 3,
    LIST_FIRST = 4,
};

#define STATE(name) ZHURNAL__V1__TEXT_STATE__TEXT_STATE_##name

void source_init(struct source *source, const struct journal_reader *reader, uint64_t school,
    uint64_t as_of, struct arena *arena)
{
    *source = (struct source){.reader = reader, .arena = arena};
    facts_init(&source->facts, reader->views, reader->journal->facts, arena, school);
    source->facts.as_of = source->facts.last_index = source->facts.merges.as_of = as_of;
}

int source_status(const struct source *source)
{
    const struct journal_reader *reader = source->reader;
    return reader->views->status != STATUS_OK || reader->log == NULL
        ? reader->views->status
        : log_reader_status(reader->log);
}

uint64_t source_index(const struct source *source)
{
    return source->facts.as_of != 0
        ? source->facts.as_of
        : journal_progress(source->reader->views, source->reader->journal).index;
}

const struct fact *source_latest(
    const struct source *source, struct fact_list list, uint16_t kind, uint32_t day)
{
    const struct fact *found = NULL;
    FOR_EACH_FACT_IN (fact, &source->facts, list, kind) {
        if (fact->day <= day && (found == NULL || fact->day >= found->day)) {
            found = fact;
        }
    }
    return found;
}

/* ---- parts ---- */

/* The cache has only current data, with whole texts. A read of the past uses only the parts that do
 * not depend on the index. */
static bool uses_cache(const struct source *source, const struct cache_key *key)
{
    return source->reader->text_max == 0 &&
        (source->facts.as_of == 0 || key->kind == CACHE_ENTRY_ID || key->kind == CACHE_TEXTS);
}

bool source_find_part(struct source *source, const struct cache_key *key, struct bytes *part)
{
    const struct cache_reader reader = {.arena = source->arena,
        .rows = source->facts.table.rows,
        .txn = txn_number(source->facts.txn)};
    return uses_cache(source, key) &&
        cache_find(source->reader->journal->cache, key, &reader, part);
}

void source_begin_part(struct source *part, const struct source *source, struct cache_rows *rows)
{
    source_init(part, source->reader, source->facts.school, source->facts.as_of, source->arena);
    part->facts.merges.as_of = source->facts.merges.as_of;
    part->facts.last_index = source->facts.last_index;
    part->facts.table.rows = rows;
    part->is_shared = true;
}

void source_put_part(struct source *source, const struct cache_key *key,
    const struct cache_rows *rows, struct bytes part)
{
    cache_note_rows(source->facts.table.rows, rows);
    if (uses_cache(source, key) && source_status(source) == STATUS_OK) {
        cache_put(source->reader->journal->cache, key, txn_number(source->facts.txn), rows, part);
    }
}

/* ---- the log ---- */

static bool read_entry(struct source *source, struct source_entry *entry)
{
    struct record record;
    struct bytes draft;
    const struct journal_reader *reader = source->reader;
    if (reader->log != NULL ? !log_read(reader->log, entry->index, &record)
                            : !reader->read_record(reader->arg, entry->index, &record)) {
        return false;
    }
    entry->payload = record_is_entry(record.kind) ? record.payload : bytes_of("", 0);
    entry->level = entry_stamped_level(entry->payload);
    if (!wire_first(entry->payload, ENTRY_DRAFT, &draft) ||
        !wire_first(draft, DRAFT_ENTRY_ID, &entry->entry_id)) {
        entry->entry_id = bytes_of("", 0);
    }
    return true;
}

/* Returns the source's item for this index, and adds one if there is none. NULL: no memory. */
static struct source_entry *find_entry(struct source *source, uint64_t index)
{
    struct source_entry **bucket = &source->buckets[index % SOURCE_BUCKETS];
    struct source_entry *entry = *bucket;
    while (entry != NULL && entry->index != index) {
        entry = entry->next;
    }
    if (entry == NULL) {
        entry = arena_alloc(source->arena, sizeof *entry);
        if (entry == NULL) {
            txn_fail(source->reader->views, source->arena->status);
            return NULL;
        }
        *entry = (struct source_entry){.index = index, .next = *bucket};
        *bucket = entry;
    }
    return entry;
}

static bool open_entry(struct source *source, uint64_t index)
{
    source->entry = find_entry(source, index);
    return source->entry != NULL &&
        (source->entry->payload.data != NULL || read_entry(source, source->entry));
}

/* The id is cached: thousands of diaries may refer to one entry with a class's final marks. */
static struct bytes entry_id(struct source *source, uint64_t index)
{
    const struct cache_key key = {.kind = CACHE_ENTRY_ID, .id = index};
    const struct cache_rows none = {0}; /* The id never changes, so it depends on no row. */
    struct source_entry *entry = find_entry(source, index);
    if (entry == NULL) {
        return bytes_of("", 0);
    }
    if (entry->entry_id.data == NULL && !source_find_part(source, &key, &entry->entry_id) &&
        read_entry(source, entry)) {
        source_put_part(source, &key, &none, entry->entry_id);
    }
    return entry->entry_id;
}

static const Zhurnal__V1__Event empty = ZHURNAL__V1__EVENT__INIT;

static const Zhurnal__V1__Event *event_at(struct source *source, uint64_t index, uint32_t offset)
{
    if (!open_entry(source, index) || source->entry->payload.size <= offset) {
        return &empty;
    }
    struct wire_reader reader = wire_reader_of(
        bytes_of(source->entry->payload.data + offset, source->entry->payload.size - offset));
    struct wire_field field;
    if (!wire_next(&reader, &field) || field.type != WIRE_BYTES) {
        return &empty;
    }
    const ProtobufCMessageDescriptor *type = &zhurnal__v1__event__descriptor;
    const size_t most = source->reader->text_max;
    const ProtobufCMessage *event = most != 0
        ? long_texts_decode(type, field.bytes, most, source->arena)
        : guard_decode(type, field.bytes, source->arena, NULL);
    levels_clear_newer_fields(event, source->entry->level);
    return event != NULL ? (const Zhurnal__V1__Event *)event : &empty;
}

/* This reads the row of the newest block of texts, so each new block invalidates cached answers. */
static enum coverage coverage_at(
    struct source *source, uint64_t index, const Zhurnal__V1__Event *event)
{
    return coverage_has_blocks(&source->facts) && open_entry(source, index)
        ? coverage_of_draft(
              source->reader->journal, &source->facts, index, source->entry->payload, event)
        : COVERAGE_OPEN;
}

/* Copies a lesson's personal texts into the string fields where clients expect them, or hides them.
 * Only the text of homework stays a numbered part, because answers say whether it is hidden. */
static const Zhurnal__V1__Event *with_texts(struct source *source, uint64_t index, uint32_t offset)
{
    const Zhurnal__V1__Event *event = event_at(source, index, offset);
    struct lesson_text text;
    if (lesson_texts_count(event).in_draft > 0 &&
        coverage_at(source, index, event) != COVERAGE_OPEN) {
        lesson_texts_hide(event, words_hidden_text(false));
    }
    for (size_t i = event->kind_case == KIND(HOMEWORK_SET); lesson_texts_at(event, i, &text); i++) {
        if (text.part != NULL && *text.part != 0) {
            const struct fact at = {.index = index, .offset = offset};
            *text.in_draft = source_part(source, &at, *text.part);
            *text.part = 0;
        }
        if (*text.in_draft == NULL) {
            txn_fail(source->reader->views, source->arena->status);
            return &empty;
        }
    }
    return event;
}

Zhurnal__V1__TextState source_draft_state(const char *text)
{
    return text == words_hidden_text(false) ? STATE(BLOCKED) : STATE(UNSPECIFIED);
}

/* Turns an EntryCorrected into the whole corrected event. That needs the fact's data, which a fact
 * from source_find_event(), of kind 0, does not have. */
static const Zhurnal__V1__Event *make_whole(
    struct source *source, const struct fact *fact, const Zhurnal__V1__Event *event)
{
    if (event->kind_case != KIND(ENTRY_CORRECTED) || fact->kind == 0) {
        return event;
    }
    Zhurnal__V1__Event *whole = restate(&source->facts, event, fact);
    if (whole == NULL || whole->kind_case != KIND(HOMEWORK_SET)) {
        return whole != NULL ? whole : &empty;
    }
    const Zhurnal__V1__Event *first =
        with_texts(source, fact->text.whole_index, fact->text.whole_offset);
    if (first->kind_case != KIND(HOMEWORK_SET)) {
        return &empty; /* Without the first HomeworkSet, the homework's pupils are not known. */
    }
    *whole->homework_set = *first->homework_set;
    whole->homework_set->text = event->entry_corrected->homework;
    whole->homework_set->text_part = 0;
    return whole;
}

/* In an event about merged persons, the kept ids replace the dropped ones, so that it agrees with
 * its fact as facts/merges.h shows it. Events that define a person's identity are not changed. */
static const Zhurnal__V1__Event *as_merged(
    struct source *source, const struct fact *fact, const Zhurnal__V1__Event *event)
{
    uint32_t kind = (uint32_t)event->kind_case;
    if (kind == KIND(PERSONS_MERGED) || kind == KIND(PERSON_REGISTERED) ||
        kind == KIND(PERSON_UPDATED) || !merges_exist(&source->facts)) {
        return event;
    }
    /* The cast is safe: each call decodes its own copy of the event. */
    Zhurnal__V1__Event *own = (void *)(uintptr_t)merges_rename_event(&source->facts, event, NULL);
    if (kind == fact->kind && kind == KIND(GUARDIAN_LINKED)) {
        own->guardian_linked->restricted = fact->guardian.restricted;
    } else if (kind == fact->kind &&
        (kind == KIND(PUPIL_ENROLLED) || kind == KIND(PUPIL_MOVED) || kind == KIND(GROUP_JOINED))) {
        own->day = fact->day;
    }
    return own;
}

Zhurnal__V1__TextState source_state_of(enum coverage coverage)
{
    return coverage == COVERAGE_ERASED ? STATE(ERASED)
        : coverage == COVERAGE_BLOCKED ? STATE(BLOCKED)
                                       : STATE(UNSPECIFIED);
}

/* This ignores merges of persons, because a later merge must not make a block hide more. */
Zhurnal__V1__TextState source_files_state(struct source *source, const struct fact *homework)
{
    if (!coverage_has_blocks(&source->facts)) {
        return STATE(UNSPECIFIED);
    }
    const bool is_corrected = homework->kind != 0 && homework->text.whole_index != 0;
    const uint64_t index = is_corrected ? homework->text.whole_index : homework->index;
    const Zhurnal__V1__Event *event =
        event_at(source, index, is_corrected ? homework->text.whole_offset : homework->offset);
    return source_state_of(coverage_at(source, index, event));
}

/* Returns the event as answers show it. Each call decodes it again, so it is safe to modify. */
static const Zhurnal__V1__Event *as_answered(
    struct source *source, const struct fact *fact, const Zhurnal__V1__Event *recorded)
{
    const Zhurnal__V1__Event *event = as_merged(source, fact, make_whole(source, fact, recorded));
    if (event->kind_case == KIND(HOMEWORK_SET) && event->homework_set->n_attachments > 0 &&
        source_files_state(source, fact) != STATE(UNSPECIFIED)) {
        event->homework_set->n_attachments = 0;
    }
    return event;
}

const Zhurnal__V1__Event *source_event(struct source *source, const struct fact *fact)
{
    return as_answered(source, fact, with_texts(source, fact->index, fact->offset));
}

const Zhurnal__V1__Event *source_shown_event(struct source *source, const struct fact *fact)
{
    const Zhurnal__V1__Event *event = with_texts(source, fact->index, fact->offset);
    return event->kind_case == KIND(ENTRY_CORRECTED) && entry_is_of_level_1(source->entry->payload)
        ? event
        : as_answered(source, fact, event);
}

/* Goes back to the last entry, because Raft's own records have no feature level. */
uint32_t source_index_level(struct source *source)
{
    uint32_t level = 0;
    for (uint64_t i = source_index(source); i > 0 && level == 0 && open_entry(source, i); i--) {
        level = source->entry->payload.size > 0 ? entry_stamped_level(source->entry->payload) : 0;
    }
    return level != 0 ? level : 1;
}

/* A reader without a log may lack the entry at the index, so it gets the current level. */
uint32_t source_level(struct source *source)
{
    if (source->level != 0) {
        return source->level;
    }
    return source->facts.as_of == 0 || source->reader->log == NULL
        ? journal_progress(source->reader->views, source->reader->journal).level
        : source_index_level(source);
}

int64_t source_index_ms(struct source *source)
{
    int64_t ms = 0;
    for (uint64_t i = source_index(source); i > 0 && ms == 0 && open_entry(source, i); i--) {
        ms = source->entry->payload.size > 0 ? entry_recorded_at(source->entry->payload) : 0;
    }
    return ms;
}

struct bytes source_payload(struct source *source, uint64_t index)
{
    return open_entry(source, index) ? source->entry->payload : bytes_of("", 0);
}

bool source_find_event(struct source *source, uint64_t index, uint32_t event, struct fact *fact)
{
    struct bytes draft;
    struct bytes actor;
    struct wire_field field;
    uint32_t number = 0;
    if (!open_entry(source, index) ||
        wire_slice(source->entry->payload, ENTRY_DRAFT, &draft) != STATUS_OK) {
        return false;
    }
    struct wire_reader reader = wire_reader_of(draft);
    while (wire_next(&reader, &field)) {
        if (field.number == DRAFT_EVENTS && ++number == event) {
            *fact = (struct fact){.index = index,
                .event = (uint16_t)event,
                .offset = (uint32_t)(field.whole.data - source->entry->payload.data),
                .recorded_at_ms = entry_recorded_at(source->entry->payload),
                .timeliness = ZHURNAL__V1__TIMELINESS__TIMELINESS_NA};
            fact->author = wire_slice(draft, DRAFT_ACTOR, &actor) == STATUS_OK
                ? wire_scalar(actor, ACTOR_PERSON, 0)
                : 0;
            return true;
        }
    }
    return false;
}

Zhurnal__V1__EventRef *source_ref(struct source *source, const struct fact *fact)
{
    Zhurnal__V1__EventRef *ref = arena_alloc(source->arena, sizeof *ref);
    if (ref == NULL) {
        return NULL;
    }
    zhurnal__v1__event_ref__init(ref);
    /* The id points into the log, and is valid until the reader's transactions end. */
    const struct bytes id = entry_id(source, fact->index);
    ref->entry_id = (ProtobufCBinaryData){.data = (uint8_t *)(uintptr_t)id.data, .len = id.size};
    ref->event = fact->event;
    return ref;
}

uint64_t source_find_entry(struct source *source, ProtobufCBinaryData id, struct bytes *places)
{
    struct journal *journal = source->reader->journal;
    struct txn *txn = source->facts.txn;
    struct verdicts_draft draft;
    uint64_t index = id.len == ENTRY_ID_SIZE
        ? entries_find(txn, journal->entries, source->facts.school, id.data)
        : 0;
    if (index == 0 || !verdicts_get_draft(txn, journal->verdicts, index, &draft)) {
        return 0;
    }
    *places = draft.places;
    return index;
}

/* ---- texts about persons ---- */

struct part {
    struct bytes text; /* Empty if it is hidden. */
    Zhurnal__V1__TextState state;
};

static struct part part_of(struct source *source, const struct fact *fact, uint32_t number)
{
    struct part part = {.text = bytes_of("", 0)};
    source->is_personal = source->is_personal || (source->is_shared && number != 0);
    if (number == 0 || source->is_shared || !open_entry(source, fact->index)) {
        return part;
    }
    struct source_entry *entry = source->entry;
    if (entry->parts == NULL) {
        entry->parts = entry_sealed(entry->payload, source->arena, &entry->part_count);
    }
    if (entry->parts == NULL) {
        txn_fail(source->reader->views, source->arena->status);
    }
    if (entry->parts == NULL || number > entry->part_count) {
        return part;
    }
    const struct coverage_text text = {.index = fact->index,
        .payload = entry->payload,
        .offset = fact->offset,
        .part = number,
        .sealed = entry->parts[number - 1]};
    if (coverage_has_blocks(&source->facts)) {
        part.state =
            source_state_of(coverage_of_text(source->reader->journal, &source->facts, &text));
    }
    if (part.state == STATE(UNSPECIFIED)) {
        part.text = entry_text(text.sealed);
    }
    const char *shortened = source->reader->text_max != 0 ? source_text(source, part.text) : NULL;
    if (shortened != NULL) {
        part.text = bytes_of_text(shortened);
    }
    /* The stored text may be erased although no erasure record covers it: a recovery may have lost
     * that. But Replay sends blocked texts as if erased, so a known block takes priority. */
    if (part.state == STATE(UNSPECIFIED) && wire_scalar(text.sealed, SEALED_ALG, 0) != 0) {
        part.state = STATE(ERASED);
    }
    return part;
}

char *source_stated_part(
    struct source *source, const struct fact *fact, uint32_t number, Zhurnal__V1__TextState *state)
{
    const struct part part = part_of(source, fact, number);
    *state = part.state;
    return part.state == STATE(UNSPECIFIED)
        ? source_text(source, part.text)
        : source_copy(source, words_hidden_text(part.state == STATE(ERASED)));
}

char *source_part(struct source *source, const struct fact *fact, uint32_t number)
{
    Zhurnal__V1__TextState state;
    return source_stated_part(source, fact, number, &state);
}

Zhurnal__V1__TextState source_part_state(
    struct source *source, const struct fact *fact, uint32_t number)
{
    return part_of(source, fact, number).state;
}

char *source_open_part(struct source *source, const struct fact *fact, uint32_t number)
{
    return source_text(source, part_of(source, fact, number).text);
}

/* ---- names ---- */

/* Returns the number shown in place of a hidden name: that of the first block of the name, even a
 * voided one, so it never changes. An id of 16 digits would be too long in a list. */
static uint64_t number_of_hidden(struct source *source, uint64_t person)
{
    const struct fact_list list = blocks_of_person(&source->facts, person);
    FOR_EACH_FACT_WITH_HISTORY (fact, list) {
        if ((fact->block.categories >> ZHURNAL__V1__TEXT_CATEGORY__TEXT_CATEGORY_NAME & 1) != 0) {
            return fact->block.number;
        }
    }
    return person; /* A recovery has lost the block of the name, so the id is shown. */
}

/* Takes the newest value of each part, because PersonUpdated omits unchanged parts. */
void source_name_of(struct source *source, uint64_t person, struct source_name *name)
{
    struct bytes *const parts[] = {
        &name->surname, &name->given_name, &name->patronymic, &name->birth_date};
    for (size_t k = 0; k < sizeof parts / sizeof *parts; k++) {
        *parts[k] = bytes_of("", 0);
    }
    Zhurnal__V1__TextState states[sizeof parts / sizeof *parts] = {0};
    FOR_EACH_FACT (
        fact, &source->facts, ROW_PERSON, person, KIND(PERSON_REGISTERED), KIND(PERSON_UPDATED)) {
        const uint32_t numbers[] = {fact->person.surname, fact->person.given_name,
            fact->person.patronymic, fact->person.birth_date};
        for (size_t k = 0; k < sizeof parts / sizeof *parts; k++) {
            if (numbers[k] != 0) {
                const struct part part = part_of(source, fact, numbers[k]);
                *parts[k] = part.text;
                states[k] = part.state;
            }
        }
    }
    name->state = states[0];
    name->lacks_part = states[0] != 0 || states[1] != 0 || states[2] != 0;
    if (name->state != STATE(UNSPECIFIED)) {
        char words[WORDS_SIZE];
        const char *placeholder = source_copy(source,
            words_hidden_name(
                name->state == STATE(ERASED), number_of_hidden(source, person), words));
        if (placeholder != NULL) {
            name->surname = bytes_of_text(placeholder);
        }
    }
}

char *source_text(struct source *source, struct bytes text)
{
    const size_t most = source->reader->text_max;
    return long_texts_shorten(source->arena, text, most != 0 ? most : text.size);
}

char *source_stated_name(struct source *source, uint64_t person, Zhurnal__V1__TextState *state)
{
    struct source_name parts;
    source_name_of(source, person, &parts);
    *state = parts.state;
    const struct bytes words[] = {parts.surname, parts.given_name, parts.patronymic};
    size_t size = parts.surname.size + parts.given_name.size + parts.patronymic.size;
    char *name = arena_alloc(source->arena, size + sizeof words / sizeof *words);
    char *at = name;
    for (size_t i = 0; name != NULL && i < sizeof words / sizeof *words; i++) {
        if (words[i].size > 0) {
            if (at != name) {
                *at++ = ' ';
            }
            memcpy(at, words[i].data, words[i].size);
            at += words[i].size;
        }
    }
    return name;
}

char *source_person_name(struct source *source, uint64_t person)
{
    Zhurnal__V1__TextState state;
    return source_stated_name(source, person, &state);
}

/* Returns one byte with the class's grade, followed by its name. */
static char *make_class(struct source *source, uint64_t class_id)
{
    enum { GRADE_SIZE = 11 };
    const struct fact *formed =
        facts_newest(&source->facts, ROW_CLASS, class_id, KIND(CLASS_FORMED));
    const Zhurnal__V1__Event *event = formed != NULL ? source_event(source, formed) : NULL;
    bool is_readable = event != NULL && event->kind_case == KIND(CLASS_FORMED);
    const char *letter = is_readable ? event->class_formed->letter : "";
    size_t size = strlen(letter) + GRADE_SIZE;
    char *made = arena_alloc(source->arena, 1 + size);
    if (made != NULL && formed != NULL) {
        made[0] = (char)formed->class_formed.grade;
    }
    if (made != NULL && is_readable) {
        (void)snprintf(made + 1, size, "%" PRIu32 "%s", event->class_formed->grade, letter);
    }
    return made;
}

/* The name is cached: every diary needs it, and the class's row is large with all its pupils. */
static char *find_class(struct source *source, uint64_t class_id)
{
    const struct cache_key key = {
        .kind = CACHE_CLASS, .school = source->facts.school, .id = class_id};
    struct cache_rows rows = {0};
    struct source part;
    struct bytes kept;
    if (source_find_part(source, &key, &kept)) {
        return (char *)(uintptr_t)kept.data;
    }
    source_begin_part(&part, source, &rows);
    char *made = make_class(&part, class_id);
    if (made != NULL) {
        source_put_part(source, &key, &rows, bytes_of(made, 1 + strlen(made + 1)));
    }
    return made;
}

char *source_class_name(struct source *source, uint64_t class_id)
{
    char *found = find_class(source, class_id);
    return found != NULL ? found + 1 : NULL;
}

uint8_t source_class_grade(struct source *source, uint64_t class_id)
{
    const char *found = find_class(source, class_id);
    return found != NULL ? (uint8_t)found[0] : 0;
}

char *source_group_name(struct source *source, uint64_t group)
{
    const struct fact *formed = facts_newest(&source->facts, ROW_GROUP, group, KIND(GROUP_FORMED));
    const Zhurnal__V1__Event *event = formed != NULL ? source_event(source, formed) : NULL;
    return event != NULL && event->kind_case == KIND(GROUP_FORMED) ? event->group_formed->name
                                                                   : source_copy(source, "");
}

Zhurnal__V1__SubjectKind source_subject_kind(struct source *source, uint64_t subject)
{
    const struct fact *defined =
        facts_newest(&source->facts, ROW_SUBJECT, subject, KIND(SUBJECT_DEFINED));
    return (Zhurnal__V1__SubjectKind)(defined != NULL ? defined->subject.subject_kind : 0);
}

char *source_subject_name(struct source *source, uint64_t subject)
{
    const struct fact *defined =
        facts_newest(&source->facts, ROW_SUBJECT, subject, KIND(SUBJECT_DEFINED));
    const Zhurnal__V1__Event *event = defined != NULL ? source_event(source, defined) : NULL;
    return event != NULL && event->kind_case == KIND(SUBJECT_DEFINED) ? event->subject_defined->name
                                                                      : source_copy(source, "");
}

/* ---- memory ---- */

void *source_new(struct source *source, const ProtobufCMessageDescriptor *descriptor)
{
    ProtobufCMessage *message = arena_alloc(source->arena, descriptor->sizeof_message);
    if (message != NULL) {
        protobuf_c_message_init(descriptor, message);
    }
    return message;
}

bool source_put_fields(struct source *source, ProtobufCMessage *message, struct bytes fields)
{
    assert(message->n_unknown_fields == 0);

    struct wire_reader reader = wire_reader_of(fields);
    struct wire_field first;
    ProtobufCMessageUnknownField *all = arena_alloc(source->arena, sizeof *all);
    if (all == NULL || !wire_next(&reader, &first)) {
        return all != NULL;
    }
    /* The data begins after the first field's tag, which is one byte: its number is below 16. */
    *all = (ProtobufCMessageUnknownField){.tag = first.number,
        .wire_type = (ProtobufCWireType)first.type,
        .len = fields.size - 1,
        .data = (uint8_t *)(uintptr_t)(fields.data + 1)};
    message->unknown_fields = all;
    message->n_unknown_fields = 1;
    return true;
}

void *source_grow(struct source *source, void *items, size_t count)
{
    bool is_full = count == 0 || (count >= LIST_FIRST && (count & (count - 1)) == 0);
    if (!is_full) {
        return items;
    }
    size_t room = count == 0 ? LIST_FIRST : 2 * count;
    void *grown = arena_alloc(source->arena, room * sizeof(void *));
    if (grown != NULL && count > 0) {
        memcpy(grown, items, count * sizeof(void *));
    }
    return grown;
}

char *source_copy(struct source *source, const char *text)
{
    return arena_copy(source->arena, text, strlen(text));
}
