/* Answers are compared by their descriptors, so a new field needs no code here. */
#include "cli/audit/compare/differences.h"

#include "base/hex.h"
#include "journal/entry/kind.h"
#include "journal/facts/people.h"
#include "journal/reads/shared/quote.h"
#include "journal/reads/shared/results.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define TYPE(name) PROTOBUF_C_TYPE_##name

/* One field of both answers. */
struct pair {
    const ProtobufCFieldDescriptor *field;
    struct cell_place place;
    struct differences *found;
    bool *has_memory;
};

/* The values of a field: none or one, or those of a list. */
struct items {
    const char *at;
    size_t count, size;
};

/* ---- fields ---- */

static size_t size_of_item(const ProtobufCFieldDescriptor *field)
{
    switch ((int)field->type) {
    case TYPE(INT64):
    case TYPE(SINT64):
    case TYPE(SFIXED64):
    case TYPE(UINT64):
    case TYPE(FIXED64):
    case TYPE(DOUBLE):
        return sizeof(uint64_t);
    case TYPE(STRING):
    case TYPE(MESSAGE):
        return sizeof(void *);
    case TYPE(BYTES):
        return sizeof(ProtobufCBinaryData);
    default:
        return sizeof(uint32_t);
    }
}

static const void *pointer_at(const char *item)
{
    const void *pointer;
    memcpy((void *)&pointer, item, sizeof pointer);
    return pointer;
}

static uint64_t number_at(const char *item, size_t size)
{
    uint64_t wide = 0;
    uint32_t narrow = 0;
    memcpy(size == sizeof wide ? (void *)&wide : (void *)&narrow, item, size);
    return wide | narrow;
}

static struct items items_of(const ProtobufCMessage *message, const ProtobufCFieldDescriptor *field)
{
    const char *base = (const char *)message;
    struct items items = {.at = base + field->offset, .count = 1, .size = size_of_item(field)};
    if (field->label == PROTOBUF_C_LABEL_REPEATED) {
        memcpy(&items.count, base + field->quantifier_offset, sizeof items.count);
        items.at = pointer_at(items.at);
    } else if ((field->flags & PROTOBUF_C_FIELD_FLAG_ONEOF) != 0) {
        items.count = number_at(base + field->quantifier_offset, sizeof(uint32_t)) == field->id;
    } else if (field->type == TYPE(MESSAGE)) {
        items.count = pointer_at(items.at) != NULL;
    }
    return items;
}

/* The first value of the field with this name and type. NULL: the message has none. */
static const char *find_item(const ProtobufCMessage *message, const char *name, ProtobufCType type)
{
    const ProtobufCFieldDescriptor *field =
        protobuf_c_message_descriptor_get_field_by_name(message->descriptor, name);
    const struct items items =
        field != NULL && field->type == type ? items_of(message, field) : (struct items){0};
    return items.count > 0 ? items.at : NULL;
}

static uint64_t find_number(const ProtobufCMessage *message, const char *name, uint64_t otherwise)
{
    const char *id = find_item(message, name, TYPE(FIXED64));
    const char *small = find_item(message, name, TYPE(UINT32));
    const uint64_t number = id != NULL ? number_at(id, sizeof(uint64_t))
        : small != NULL                ? number_at(small, sizeof(uint32_t))
                                       : 0;
    return number != 0 ? number : otherwise;
}

static const ProtobufCMessage *find_message(const ProtobufCMessage *message, const char *name)
{
    const char *item = find_item(message, name, TYPE(MESSAGE));
    return item != NULL ? pointer_at(item) : NULL;
}

/* What a message says of the place holds for all that is in it. */
static void enter_message(struct cell_place *place, const ProtobufCMessage *message)
{
    const bool is_pupil = message->descriptor == &zhurnal__v1__page_pupil__descriptor;
    const ProtobufCMessage *lesson = find_message(message, "lesson");
    place->subject = find_number(message, "subject", place->subject);
    place->page = find_number(message, "page", place->page);
    place->pupil = find_number(message, is_pupil ? "person" : "pupil", place->pupil);
    place->period = find_number(message, "period", place->period);
    /* The day of a result is only that of its entry. */
    if (message->descriptor != &zhurnal__v1__subject_result__descriptor) {
        place->day = (uint32_t)find_number(lesson != NULL ? lesson : message, "day", place->day);
    }
}

/* Tells which items of two lists are about the same thing. */
static uint64_t key_of(const ProtobufCMessage *message)
{
    static const char *const names[] = {
        "lesson", "work", "pupil", "person", "subject", "page", "period", "day", "slot"};
    static const uint64_t prime = UINT64_C(0x100000001b3);
    const ProtobufCMessage *parts[] = {message, find_message(message, "lesson")};
    const bool is_result = message->descriptor == &zhurnal__v1__subject_result__descriptor;
    uint64_t key = 0;
    for (size_t k = 0; k < 2 && parts[k] != NULL; k++) {
        for (size_t i = 0; i < sizeof names / sizeof *names; i++) {
            const bool counts = !is_result || strcmp(names[i], "day") != 0;
            key = (key ^ (counts ? find_number(parts[k], names[i], 0) : 0)) * prime;
        }
    }
    return key;
}

/* ---- values ---- */

void cell_value_set_text(struct cell_value *value, const char *text, const char *other)
{
    enum { BEFORE = 60, NEXT_BYTE_MASK = 0xc0, NEXT_BYTE = 0x80 };
    size_t same = 0;
    while (text[same] != '\0' && text[same] == other[same]) {
        same++;
    }
    size_t from = same > WORDS_NAME_SIZE / 2 ? same - BEFORE : 0;
    while (from > 0 && (text[from] & NEXT_BYTE_MASK) == NEXT_BYTE) {
        from--;
    }
    value->kind = text[0] != '\0' ? CELL_TEXT : CELL_NOTHING;
    (void)snprintf(value->text, sizeof value->text, "%s%s", from > 0 ? "…" : "", text + from);
    (void)words_cut(value->text);
}

/* Of a record that the other side lacks, its mark says most. */
static void show_message(struct cell_value *value, const ProtobufCMessage *message)
{
    const ProtobufCMessage *mark = find_message(message, "mark");
    mark = mark != NULL ? mark : find_message(message, "final_mark");
    mark = mark != NULL ? mark : message;
    if (mark->descriptor == &zhurnal__v1__mark__descriptor) {
        char words[WORDS_SIZE];
        (void)snprintf(
            value->text, sizeof value->text, "%s", words_mark((const void *)mark, words));
    }
    value->kind = value->text[0] != '\0' ? CELL_PLAIN : CELL_RECORD;
}

static void show_number(
    struct cell_value *value, const ProtobufCFieldDescriptor *field, uint64_t number)
{
    char words[WORDS_SIZE];
    const ProtobufCEnumValue *named = field->type == TYPE(ENUM)
        ? protobuf_c_enum_descriptor_get_value(field->descriptor, (int)number)
        : NULL;
    if (named != NULL || strcmp(field->name, "mean") == 0) {
        (void)snprintf(value->text, sizeof value->text, "%s",
            named != NULL ? named->name : words_mean((uint32_t)number, words));
        value->kind = value->text[0] != '\0' ? value->kind : CELL_NOTHING;
    } else {
        (void)snprintf(value->text, sizeof value->text, "%" PRIu64, number);
    }
}

/* Either item may be NULL. */
static void show_item(struct cell_value *value, const ProtobufCFieldDescriptor *field,
    const char *item, const char *other)
{
    value->kind = item != NULL ? CELL_PLAIN : CELL_NOTHING;
    if (item == NULL) {
        return;
    }
    if (field->type == TYPE(MESSAGE)) {
        show_message(value, pointer_at(item));
    } else if (field->type == TYPE(STRING)) {
        cell_value_set_text(value, pointer_at(item), other != NULL ? pointer_at(other) : "");
    } else if (field->type == TYPE(BYTES)) {
        enum { SHOWN = 12 };
        const ProtobufCBinaryData *bytes = (const void *)item;
        (void)hex_encode(bytes->data, bytes->len < SHOWN ? bytes->len : SHOWN, value->text);
    } else {
        show_number(value, field, number_at(item, size_of_item(field)));
    }
}

/* ---- comparing ---- */

static struct cell_place place_of(const struct question *question)
{
    return (struct cell_place){.class_id = question->class_id,
        .page = question->page,
        .pupil = question->pupil,
        .period = question->kind != QUESTION_CLASS ? question->period : 0};
}

struct difference *differences_add(struct differences *found)
{
    if (found->count == DIFFERENCES_IN_ANSWER) {
        return NULL;
    }
    found->at[found->count] =
        (struct difference){.question = found->question, .place = place_of(&found->question)};
    return &found->at[found->count++];
}

static void add_items(const struct pair *pair, const char *served, const char *rebuilt)
{
    struct difference *difference = differences_add(pair->found);
    if (difference == NULL) {
        return;
    }
    difference->place = pair->place;
    if (pair->field->type == TYPE(MESSAGE)) {
        enter_message(&difference->place, pointer_at(rebuilt != NULL ? rebuilt : served));
    }
    show_item(&difference->served, pair->field, served, rebuilt);
    show_item(&difference->rebuilt, pair->field, rebuilt, served);
}

static bool are_same_scalars(const ProtobufCFieldDescriptor *field, const char *a, const char *b)
{
    if (field->type == TYPE(BYTES)) {
        const ProtobufCBinaryData *x = (const void *)a, *y = (const void *)b;
        return x->len == y->len && (x->len == 0 || memcmp(x->data, y->data, x->len) == 0);
    }
    return field->type == TYPE(STRING) ? strcmp(pointer_at(a), pointer_at(b)) == 0
                                       : memcmp(a, b, size_of_item(field)) == 0;
}

static bool are_other_marks(const ProtobufCMessage *a, const ProtobufCMessage *b)
{
    char words[2][WORDS_SIZE];
    return a->descriptor == &zhurnal__v1__mark__descriptor &&
        strcmp(words_mark((const void *)a, words[0]), words_mark((const void *)b, words[1])) != 0;
}

/* The decoder limits the depth of a message. NOLINTBEGIN(misc-no-recursion) */

static void compare_messages(
    const struct pair *outer, const ProtobufCMessage *served, const ProtobufCMessage *rebuilt);

static void compare_items(const struct pair *pair, const char *served, const char *rebuilt)
{
    const bool is_message = pair->field->type == TYPE(MESSAGE);
    if (served == NULL || rebuilt == NULL ||
        (is_message ? are_other_marks(pointer_at(served), pointer_at(rebuilt))
                    : !are_same_scalars(pair->field, served, rebuilt))) {
        add_items(pair, served, rebuilt);
    } else if (is_message) {
        compare_messages(pair, pointer_at(served), pointer_at(rebuilt));
    }
}

static const char *item_at(struct items items, size_t i)
{
    return i < items.count ? items.at + i * items.size : NULL;
}

static void compare_in_order(const struct pair *pair, struct items served, struct items rebuilt)
{
    for (size_t i = 0; i < served.count || i < rebuilt.count; i++) {
        compare_items(pair, item_at(served, i), item_at(rebuilt, i));
    }
}

/* Where one mark is missing, all later ones would seem to differ. So each item is compared with the
 * one that has its key. */
static void compare_by_keys(const struct pair *pair, struct items served, struct items rebuilt)
{
    struct {
        uint64_t key;
        bool is_taken;
    } *own = calloc(served.count + 1, sizeof *own);
    if (own == NULL) {
        *pair->has_memory = false;
        return;
    }
    for (size_t k = 0; k < served.count; k++) {
        own[k].key = key_of(pointer_at(item_at(served, k)));
    }
    for (size_t i = 0; i < rebuilt.count; i++) {
        const uint64_t key = key_of(pointer_at(item_at(rebuilt, i)));
        size_t k = 0;
        while (k < served.count && (own[k].is_taken || own[k].key != key)) {
            k++;
        }
        own[k].is_taken = true;
        compare_items(pair, item_at(served, k), item_at(rebuilt, i));
    }
    for (size_t k = 0; k < served.count; k++) {
        if (!own[k].is_taken) {
            add_items(pair, item_at(served, k), NULL);
        }
    }
    free(own);
}

static void compare_messages(
    const struct pair *outer, const ProtobufCMessage *served, const ProtobufCMessage *rebuilt)
{
    struct differences *found = outer->found;
    struct pair pair = *outer;
    const size_t used = strlen(outer->place.field);
    enter_message(&pair.place, rebuilt);
    for (unsigned i = 0; i < rebuilt->descriptor->n_fields; i++) {
        pair.field = &rebuilt->descriptor->fields[i];
        const struct items a = items_of(served, pair.field), b = items_of(rebuilt, pair.field);
        const size_t before = found->count;
        if (before == DIFFERENCES_IN_ANSWER) {
            return;
        }
        (void)snprintf(pair.place.field + used, sizeof pair.place.field - used, "%s%s",
            used > 0 ? "." : "", pair.field->name);
        if (pair.field->type == TYPE(MESSAGE) && pair.field->label == PROTOBUF_C_LABEL_REPEATED) {
            compare_by_keys(&pair, a, b);
        }
        /* This also finds the same items in another order. */
        if (found->count == before) {
            compare_in_order(&pair, a, b);
        }
    }
}

/* NOLINTEND(misc-no-recursion) */

int differences_find(const struct question *question, const struct question_answer *served,
    const struct question_answer *rebuilt, struct differences *found)
{
    bool has_memory = true;
    found->question = *question;
    found->count = 0;
    if (served->message == NULL || rebuilt->message == NULL) {
        struct difference *whole =
            served->message != rebuilt->message ? differences_add(found) : NULL;
        if (whole != NULL) {
            (served->message != NULL ? &whole->served : &whole->rebuilt)->kind = CELL_RECORD;
        }
    } else if (rebuilt->message->descriptor == &zhurnal__v1__run_report_response__descriptor) {
        return report_rows_compare(
            (const void *)served->message, (const void *)rebuilt->message, found);
    } else if (!bytes_equal(served->encoded, rebuilt->encoded)) {
        const struct pair whole = {
            .place = place_of(question), .found = found, .has_memory = &has_memory};
        compare_messages(&whole, served->message, rebuilt->message);
    }
    return has_memory ? STATUS_OK : STATUS_NO_MEMORY;
}

static bool are_same_values(const struct cell_value *a, const struct cell_value *b)
{
    return a->kind == b->kind && strcmp(a->text, b->text) == 0;
}

bool difference_is_same(const struct difference *a, const struct difference *b)
{
    const struct cell_place *x = &a->place, *y = &b->place;
    return a->question.rank == b->question.rank && x->subject == y->subject && x->page == y->page &&
        x->pupil == y->pupil && x->period == y->period && x->day == y->day &&
        strcmp(x->field, y->field) == 0 && a->column == b->column && a->row_hash == b->row_hash &&
        are_same_values(&a->served, &b->served) && are_same_values(&a->rebuilt, &b->rebuilt);
}

/* ---- names ---- */

static void set_name(char name[WORDS_NAME_SIZE], const char *text)
{
    (void)snprintf(name, WORDS_NAME_SIZE, "%s", text != NULL ? text : "");
    (void)words_cut(name);
}

/* A page has a subject, and a pupil has a class. */
static void complete_place(struct source *source, uint64_t year, struct cell_place *place)
{
    const struct fact *opened = pages_find(source, place->page);
    const struct fact *period = results_find_period(source, place->period);
    const struct fact *of_year = pages_year(source, &(struct fact){.page.year = year});
    if (opened != NULL) {
        place->subject = place->subject != 0 ? place->subject : opened->page.subject;
        if (opened->page.owner_kind == ZHURNAL__V1__PAGE_OPENED__OWNER_CLASS_ID) {
            place->class_id = opened->page.owner;
        } else if (opened->page.owner_kind == ZHURNAL__V1__PAGE_OPENED__OWNER_PUPIL) {
            place->pupil = place->pupil != 0 ? place->pupil : opened->page.owner;
        }
    }
    const uint32_t day = place->day != 0 ? place->day
        : period != NULL                 ? results_list_day(source, period)
        : of_year != NULL                ? of_year->year.last_day
                                         : 0;
    const struct fact *enrolled = people_enrolment(&source->facts, place->pupil, day);
    if (place->class_id == 0 && enrolled != NULL) {
        place->class_id = enrolled->move.to;
    }
}

void difference_name(struct difference *difference, const struct journal_reader *reader)
{
    struct cell_place *place = &difference->place;
    struct source source;
    struct arena arena;
    arena_init(&arena, READING_ARENA_LIMIT);
    source_init(&source, reader, difference->question.school, 0, &arena);
    complete_place(&source, difference->question.year, place);
    difference->index = source_index(&source);
    set_name(difference->school_name, quote_school_name(&source, 0));
    if (place->class_id != 0) {
        set_name(difference->class_name, source_class_name(&source, place->class_id));
    }
    if (place->subject != 0) {
        set_name(difference->subject_name, source_subject_name(&source, place->subject));
    }
    if (place->pupil != 0) {
        set_name(difference->pupil_name, source_person_name(&source, place->pupil));
    }
    const struct fact *period = results_find_period(&source, place->period);
    const Zhurnal__V1__Event *event = period != NULL ? source_event(&source, period) : NULL;
    if (event != NULL && event->kind_case == KIND(PERIOD_DEFINED)) {
        (void)words_period(event->period_defined, difference->period_name);
    }
    arena_reset(&arena);
}

void difference_hide_texts(struct difference *difference)
{
    struct cell_value *const values[] = {&difference->served, &difference->rebuilt};
    for (size_t i = 0; i < 2; i++) {
        if (values[i]->kind == CELL_TEXT) {
            *values[i] = (struct cell_value){.kind = CELL_HIDDEN};
        }
    }
    difference->pupil_name[0] = difference->row_texts[0] = '\0';
}
