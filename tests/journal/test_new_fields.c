/* A field that is new at level 13 or later counts only in entries of its level. An older node
 * cannot see it, so no verdict, answer, report or erasure may depend on it in an older entry. The
 * test walks messages.def, so it covers a new field by itself. */
#include "journal/levels.h"
#include "proto/codec/field.h"
#include "proto/codec/values.h"
#include "tests/lib/environment.h"
#include "tests/lib/event_examples.h"
#include "tests/lib/every_request.h"
#include "tests/lib/story.h"
#include "tests/lib/test.h"

#include <string.h>

struct trial {
    const struct frozen_row *row;
    uint32_t field;
    const Zhurnal__V1__Event *example;
    uint32_t level; /* Of the entry. */
    bool has_field;
};

static bool has_reports(void)
{
    return from_environment("ZHURNAL_WALK_REPORTS", 1) != 0;
}

/* NULL: it has no message of this name, at any depth. */
static ProtobufCMessage *find_message(const ProtobufCMessage *message, const char *name)
{
    ProtobufCMessage *found = NULL;
    if (strcmp(message->descriptor->short_name, name) == 0) {
        return (ProtobufCMessage *)(uintptr_t)message;
    }
    for (unsigned i = 0; i < message->descriptor->n_fields && found == NULL; i++) {
        const ProtobufCFieldDescriptor *field = &message->descriptor->fields[i];
        const struct values values = values_of(message, field);
        if (field->type == PROTOBUF_C_TYPE_MESSAGE && values.count > 0) {
            found = find_message(values_pointer(values, 0), name);
        }
    }
    return found;
}

static void set_field(struct school_draft *draft, ProtobufCMessage *message, uint32_t number)
{
    const ProtobufCFieldDescriptor *field =
        protobuf_c_message_descriptor_get_field(message->descriptor, number);
    void *place = (char *)message + field->offset;
    void *quantifier = (char *)message + field->quantifier_offset;
    if (field->label == PROTOBUF_C_LABEL_REPEATED) {
        *(size_t *)quantifier = 1;
        place = *(void **)place = draft_alloc(draft, field_value_size(field->type));
    } else if ((field->flags & PROTOBUF_C_FIELD_FLAG_ONEOF) != 0) {
        *(uint32_t *)quantifier = number;
    }
    if (field->type == PROTOBUF_C_TYPE_MESSAGE) {
        *(void **)place = draft_message(draft, field->descriptor);
    } else if (field->type == PROTOBUF_C_TYPE_STRING) {
        *(char **)place = draft_text(draft, "Новое");
    } else if (field->type == PROTOBUF_C_TYPE_BYTES) {
        *(ProtobufCBinaryData *)place = (ProtobufCBinaryData){1, (uint8_t *)draft_text(draft, "1")};
    } else if (field_value_size(field->type) == sizeof(uint64_t)) {
        *(uint64_t *)place = ANNA;
    } else {
        *(uint32_t *)place = strstr(field->name, "_day") != NULL ? MONDAY : 1;
    }
}

/* An every_value_cb. Bytes are left out: they are hashes, which follow from the entry's bytes. */
static void add_value(
    void *sha, ProtobufCMessage *message, const ProtobufCFieldDescriptor *field, void *place)
{
    (void)message;
    if (field->type == PROTOBUF_C_TYPE_STRING) {
        sha256_update(sha, *(char **)place, strlen(*(char **)place));
    } else if (field->type != PROTOBUF_C_TYPE_BYTES) {
        sha256_update(sha, place, field_value_size(field->type));
    }
}

static void add_answer(void *sha, const struct answered *answered)
{
    every_value(answered->reply, add_value, sha);
}

static void add_answers(struct rules_fixture *f, struct rules_event event, struct sha256 *sha)
{
    static const uint64_t actors[] = {0, HEAD, TEACHER, GUARDIAN};
    for (size_t i = 0; i < sizeof actors / sizeof *actors; i++) {
        every_request_ask(&(struct every_request){.f = f,
            .actor = actors[i],
            .persons = {ANNA, TEACHER, GUARDIAN},
            .pages = {PAGE},
            .classes = {CLASS},
            .refs = {event},
            .with_reports = actors[i] == HEAD && has_reports(),
            .check = add_answer,
            .arg = sha});
    }
}

/* The hash of the verdict and of all answers, before and after a block of the pupil's notes. */
static void run(struct trial trial, uint8_t hash[SHA256_SIZE])
{
    const struct event_row *row = event_table_find((uint32_t)trial.example->kind_case);
    struct example_school school;
    struct arena arena;
    struct sha256 sha;
    size_t column = 0;
    while ((row->by >> (column + 1) & 1) == 0) {
        column++;
    }
    arena_init(&arena, 1 << 20);
    sha256_init(&sha);
    examples_open_school(&school, row->kind);
    struct rules_fixture *f = school.f;
    const struct example_author *author = &example_authors[column];
    struct school_draft *draft =
        examples_draft(&school, (void *)(uintptr_t)ledger_as_received(&trial.example->base, &arena),
            column, author->person);
    draft->request.n_personal = 0;
    (void)draft_part(draft, HEAD, ZHURNAL__V1__BASIS__BASIS_SERVICE, "Не об Анне");
    if (trial.has_field) {
        set_field(draft, find_message(&draft->draft.base, trial.row->message), trial.field);
    }
    f->ledger.level = trial.level;
    sha256_update_u32(&sha, rules_end_as(f, author->certificate));
    const struct rules_event event = rules_event(f, 1);
    f->ledger.level = JOURNAL_LEVEL_MAX;
    add_answers(f, event, &sha);
    STORY(f, HEAD, MONDAY, "{'texts_blocked': {'person': 41, 'categories': [3], 'reason': 1}}");
    add_answers(f, event, &sha);
    sha256_final(&sha, hash);
    examples_close_school(&school);
    arena_reset(&arena);
}

static bool field_counts(struct trial trial, uint32_t level)
{
    uint8_t with[SHA256_SIZE], without[SHA256_SIZE];
    trial.level = level;
    run(trial, without);
    trial.has_field = true;
    run(trial, with);
    return memcmp(with, without, sizeof with) != 0;
}

/* The first example that contains the message. Each entry has a Draft and an Actor. */
static const Zhurnal__V1__Event *example_with(const char *name)
{
    const bool is_in_all = strcmp(name, "Draft") == 0 || strcmp(name, "Actor") == 0;
    for (size_t i = 0; i < example_count; i++) {
        const struct event_row *row = event_table_find((uint32_t)examples[i]->kind_case);
        if (is_in_all ? (row->by & BY_HEAD) != 0 : find_message(&examples[i]->base, name) != NULL) {
            return examples[i];
        }
    }
    return NULL;
}

/* A message that is new as a whole lies in a new field, or is a new kind of event. */
static bool is_older_message(const struct frozen_row *row)
{
    for (const struct frozen_row *other = levels_messages.rows; other < row; other++) {
        if (other->level < row->level && strcmp(other->message, row->message) == 0) {
            return true;
        }
    }
    return false;
}

static void check_field(const struct frozen_row *row, uint32_t field)
{
    const struct trial trial = {row, field, example_with(row->message), 0, false};
    if (trial.example == NULL) {
        fail_msg("no example in rights_events.json has a %s: add one", row->message);
    } else if (field_counts(trial, row->level - 1)) {
        fail_msg("field %u of %s counts in an older entry", field, row->message);
    } else if (has_reports() && !field_counts(trial, row->level)) {
        fail_msg("field %u of %s counts nowhere: let a read show it", field, row->message);
    }
}

static void a_new_field_counts_only_in_entries_of_its_level(void **state)
{
    unsigned walked = 0;
    (void)state;
    for (size_t i = 0; i < levels_messages.count; i++) {
        const struct frozen_row *row = &levels_messages.rows[i];
        assert_true(i == 0 || row->level >= row[-1].level); /* levels.c relies on this order. */
        if (row->level < LEVEL_OF_FAMILIES || !is_older_message(row)) {
            continue;
        }
        if (strcmp(row->message, "Principal") == 0) {
            continue; /* No draft has one. test_limited_messages.c checks its new field. */
        }
        for (const uint32_t *field = row->fields; *field != 0; field++) {
            if (strcmp(row->message, "Event") == 0 && event_table_find(*field) != NULL) {
                continue; /* test_event_table.c checks the level of a kind. */
            }
            check_field(row, *field);
            walked++;
        }
    }
    assert_true(walked > 0);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_new_field_counts_only_in_entries_of_its_level),
    };
    return cmocka_run_group_tests(tests, examples_read, examples_forget);
}
