/* RULE_TOO_MUCH: every version counts an entry alike, to the byte. The numbers here were measured
 * with a release that has their level. They change with the entries that the tests write, and with
 * nothing else. */
#include "journal/levels.h"
#include "proto/short_names.h"
#include "tests/lib/rules_fixture.h"
#include "tests/lib/test.h"
#include "tests/lib/year.h"

#include <stdlib.h>

struct validated {
    uint64_t count; /* Of all records together. */
    uint32_t rule;  /* Of the last one. */
};

/* Applies the records up to `to`. */
static struct validated validate(struct ledger *ledger, struct journal *journal, uint64_t to)
{
    struct validated validated = {0};
    struct log_reader log;
    struct txn txn;
    struct arena arena;
    uint64_t index = ledger_state(journal).index + 1;
    arena_init(&arena, JOURNAL_ARENA_LIMIT);
    log_reader_open(&log, &ledger->log);
    journal_begin(&txn, journal);
    for (; index <= to; index++) {
        struct record record;
        struct verdict verdict;
        assert_true(log_read(&log, index, &record));
        assert_int_equal(journal_apply(&txn, journal, &record, &arena, &verdict), STATUS_OK);
        validated.count += arena.used;
        validated.rule = verdict.rule;
        arena_reuse(&arena);
    }
    arena_reset(&arena);
    assert_int_equal(journal_commit(&txn, journal), STATUS_OK);
    assert_int_equal(log_reader_close(&log), STATUS_OK);
    return validated;
}

/* ---- a school year ---- */

static uint64_t count_year(uint32_t level)
{
    const struct school_options options = {.seed = 5,
        .grade_from = 9,
        .grade_to = 10,
        .fill = 5,
        .day = 20260901,
        .utc_offset_minutes = 180};
    struct journal journal;
    struct year *year = malloc(sizeof *year);
    assert_non_null(year);
    year_write(year, &options, level);
    (void)ledger_open_journal(&year->ledger, &journal, "views");
    uint64_t count = validate(&year->ledger, &journal, year->ledger.last).count;
    journal_close(&journal, true);
    year_close(year);
    free(year);
    return count;
}

static void a_school_year_counts_as_it_did(void **state)
{
    (void)state;
    assert_int_equal(count_year(1), 15121736);
    assert_int_equal(count_year(LEVEL_OF_PRESENCE), 43198696);
    assert_int_equal(count_year(LEVEL_OF_PROMISES), 45237664);
    assert_int_equal(count_year(LEVEL_OF_SECOND_YEAR), 45326016);
    assert_int_equal(count_year(LEVEL_OF_SIGNATURES), 45421088);
}

/* ---- entries at the limit ---- */

/* A new lesson is compared with all that stands on its day, and counts for each of those facts. So
 * a day on which much homework is due makes its lessons expensive. */
enum {
    DAYS = 4,
    HOMEWORK_ENTRIES = 14,
    HOMEWORK_IN_ENTRY = 250,
    SLOTS = 250,
    /* With so many lessons, and so many letters in the first topic, an entry is just accepted. */
    LESSONS = 824,
    LETTERS = 231247,
};

static const uint32_t days[DAYS] = {20261005, 20261015, 20261025, 20261105};

static int set_up(void **state)
{
    int status = rules_set_up_at_level_4(state);
    rules_raise_level(*state, LEVEL_OF_PRESENCE);
    return status;
}

static void set_much_homework(struct rules_fixture *f)
{
    for (uint32_t day = 0; day < DAYS; day++) {
        rules_hold_lesson(f, LESSON + day, MONDAY, day + 1);
        for (unsigned entry = 0; entry < HOMEWORK_ENTRIES; entry++) {
            struct school_draft *draft = rules_begin(f, TEACHER, ROLE(SUBJECT_TEACHER), MONDAY);
            for (unsigned i = 0; i < HOMEWORK_IN_ENTRY; i++) {
                Zhurnal__V1__HomeworkSet *set = DRAFT_ADD(draft, homework_set, HOMEWORK_SET);
                set->lesson = LESSON + day;
                set->due_day = days[day];
            }
            assert_int_equal(rules_end(f), 0);
        }
    }
}

/* A field of AttendanceException that no level knows. */
enum { NEW_FIELD = 99 };

/* A roll call of LESSON. Its pupil has NEW_FIELD, with this wire type and one byte, 0. */
static struct school_draft *call_roll(struct rules_fixture *f, ProtobufCWireType wire)
{
    struct school_draft *draft = rules_begin(f, TEACHER, ROLE(SUBJECT_TEACHER), MONDAY);
    Zhurnal__V1__AttendanceTaken *taken = DRAFT_ADD(draft, attendance_taken, ATTENDANCE_TAKEN);
    Zhurnal__V1__AttendanceException *absent =
        draft_message(draft, &zhurnal__v1__attendance_exception__descriptor);
    ProtobufCMessageUnknownField *unknown = draft_alloc(draft, sizeof *unknown);
    *unknown = (ProtobufCMessageUnknownField){NEW_FIELD, wire, 1, draft_alloc(draft, 1)};
    absent->base.unknown_fields = unknown;
    absent->base.n_unknown_fields = 1;
    absent->pupil = ANNA;
    absent->code = ZHURNAL__V1__ATTENDANCE_CODE__ATTENDANCE_CODE_ABSENT;
    taken->lesson = LESSON;
    taken->exceptions = draft_alloc(draft, sizeof(void *));
    taken->exceptions[taken->n_exceptions++] = absent;
    return draft;
}

/* That roll call and all the lessons: more than a struct school_draft holds. */
static uint64_t append_large(struct rules_fixture *f, bool is_plain, size_t letters)
{
    static Zhurnal__V1__Event events[LESSONS];
    static Zhurnal__V1__Event *list[1 + LESSONS];
    static Zhurnal__V1__LessonHeld lessons[LESSONS];
    static char topic[LETTERS + 1 + 1];
    static uint8_t encoded[SUBMISSION_DRAFT_MAX];
    struct school_draft *draft = call_roll(f, PROTOBUF_C_WIRE_TYPE_VARINT);
    list[0] = draft->events[0];
    list[0]->attendance_taken->exceptions[0]->base.n_unknown_fields = !is_plain;
    for (uint32_t i = 0; i < LESSONS; i++) {
        zhurnal__v1__event__init(list[1 + i] = &events[i]);
        zhurnal__v1__lesson_held__init(events[i].lesson_held = &lessons[i]);
        events[i].kind_case = ZHURNAL__V1__EVENT__KIND_LESSON_HELD;
        events[i].day = days[i / SLOTS];
        lessons[i].lesson = LESSON + DAYS + i;
        lessons[i].page = PAGE;
        lessons[i].slot = 1 + i % SLOTS;
    }
    memset(topic, 'a', letters);
    topic[letters] = '\0';
    lessons[0].topic = topic;
    draft->draft.events = list;
    draft->draft.n_events = 1 + LESSONS;
    assert_true(zhurnal__v1__append_request__get_packed_size(&draft->request) <= sizeof encoded);
    size_t size = zhurnal__v1__append_request__pack(&draft->request, encoded);
    return ledger_append(&f->ledger, bytes_of(encoded, size), &ledger_front_end);
}

/* An unknown field counts 32 bytes for its note and 16 for its value. */
enum { UNKNOWN_COST = 48 };

/* Three entries: two that have one letter too many, and one that just fits. */
static void append_at_limit(struct rules_fixture *f, bool is_plain)
{
    set_much_homework(f);
    append_large(f, true, LETTERS + 1);
    append_large(f, false, LETTERS + 1 - UNKNOWN_COST);
    append_large(f, is_plain, LETTERS - (is_plain ? 0 : UNKNOWN_COST));
}

static void check_at_limit(struct rules_fixture *f, struct journal *journal)
{
    (void)validate(&f->ledger, journal, f->ledger.last - 3);
    for (unsigned before = 2; before > 0; before--) {
        const struct validated refused = validate(&f->ledger, journal, f->ledger.last - before);
        assert_int_equal(refused.rule, RULE_TOO_MUCH);
        assert_int_equal(refused.count, 267015768);
    }
    const struct validated accepted = validate(&f->ledger, journal, f->ledger.last);
    assert_int_equal(accepted.rule, 0);
    assert_int_equal(accepted.count, 267412584);
}

static void the_limit_is_where_it_was(void **state)
{
    struct rules_fixture *f = *state;
    append_at_limit(f, true);
    check_at_limit(f, &f->journal);
}

/* ---- a later version ---- */

static ProtobufCMessageDescriptor *type_of(const ProtobufCMessageDescriptor *type, uint32_t field)
{
    return (void *)(uintptr_t)protobuf_c_message_descriptor_get_field(type, field)->descriptor;
}

/* Opens a journal whose AttendanceException has grown by NEW_FIELD, a number of level 10. */
static void open_later(struct rules_fixture *f, struct journal *later, struct arena *arena)
{
    enum { EVENTS = 4, EXCEPTIONS = 2, GROWTH = 16 };
    static const uint32_t added[] = {NEW_FIELD, 0};
    const ProtobufCMessageDescriptor *draft =
        &frozen_make(&zhurnal__v1__draft__descriptor, levels_messages, JOURNAL_LEVEL_MAX, arena)
             ->descriptor; /* A copy that may be changed. */
    ProtobufCMessageDescriptor *type = type_of(
        type_of(type_of(draft, EVENTS), ZHURNAL__V1__EVENT__KIND_ATTENDANCE_TAKEN), EXCEPTIONS);
    ProtobufCFieldDescriptor *fields = arena_alloc(arena, (type->n_fields + 1) * sizeof *fields);
    memcpy(fields, type->fields, type->n_fields * sizeof *fields);
    fields[type->n_fields++] = (ProtobufCFieldDescriptor){.name = "new_field",
        .id = NEW_FIELD,
        .label = PROTOBUF_C_LABEL_NONE,
        .type = PROTOBUF_C_TYPE_UINT64,
        .offset = (unsigned)type->sizeof_message};
    type->fields = fields;
    type->sizeof_message += GROWTH;

    size_t count = levels_messages.count;
    struct frozen_row *rows = arena_alloc(arena, (count + 1) * sizeof *rows);
    memcpy(rows, levels_messages.rows, count * sizeof *rows);
    rows[count] = (struct frozen_row){"AttendanceException", LEVEL_OF_PROMISES, GROWTH, added};
    (void)ledger_open_journal(&f->ledger, later, "later");
    levels_deinit(&later->levels);
    assert_int_equal(
        levels_init(&later->levels, draft, (struct frozen_list){rows, count + 1}), STATUS_OK);
}

static void check_one_more_field(struct rules_fixture *f, bool is_plain)
{
    struct journal later;
    struct arena arena;
    arena_init(&arena, SIZE_MAX);
    append_at_limit(f, is_plain);
    (void)validate(&f->ledger, &f->journal, f->ledger.last);
    open_later(f, &later, &arena);
    check_at_limit(f, &later);
    const struct journal_progress first = ledger_state(&f->journal);
    const struct journal_progress again = ledger_state(&later);
    assert_memory_equal(first.digest, again.digest, SHA256_SIZE);
    journal_close(&later, true);
    arena_reset(&arena);
}

static void one_more_field_changes_neither_verdict_nor_digest(void **state)
{
    check_one_more_field(*state, true);
}

static void nor_where_the_old_entry_has_that_field(void **state)
{
    check_one_more_field(*state, false);
}

/* The field has the wrong type on the wire. Nobody could know that when level 9 judged it. */
static void a_field_is_read_and_counts_from_its_level_on(void **state)
{
    struct rules_fixture *f = *state;
    struct journal later;
    struct arena arena;
    arena_init(&arena, SIZE_MAX);
    open_later(f, &later, &arena);
    rules_hold_lesson(f, LESSON, MONDAY, 1);
    call_roll(f, PROTOBUF_C_WIRE_TYPE_LENGTH_PREFIXED);
    assert_int_equal(validate(&f->ledger, &later, ledger_end(&f->ledger)).rule, 0);
    rules_raise_level(f, LEVEL_OF_PROMISES);
    call_roll(f, PROTOBUF_C_WIRE_TYPE_LENGTH_PREFIXED);
    assert_int_equal(validate(&f->ledger, &later, ledger_end(&f->ledger)).rule, RULE_UNDECODABLE);

    (void)validate(&f->ledger, &f->journal, f->ledger.last);
    call_roll(f, PROTOBUF_C_WIRE_TYPE_VARINT);
    uint64_t as_unknown = validate(&f->ledger, &f->journal, ledger_end(&f->ledger)).count;
    assert_int_equal(
        validate(&f->ledger, &later, f->ledger.last).count, as_unknown - UNKNOWN_COST + 16);
    journal_close(&later, true);
    arena_reset(&arena);
}

/* A final mark is compared with the mean, so all lessons of the period are read. */
static void reads_count_from_level_10_on(void **state)
{
    enum { NOTES = 200, FACT = 88 };
    struct rules_fixture *f = *state;
    uint64_t counts[2];
    rules_hold_lesson(f, LESSON, MONDAY, 1);
    struct school_draft *draft = rules_begin(f, TEACHER, ROLE(SUBJECT_TEACHER), MONDAY);
    for (unsigned i = 0; i < NOTES; i++) {
        ((Zhurnal__V1__NoteAdded *)DRAFT_ADD(draft, note_added, NOTE_ADDED))->lesson = LESSON;
    }
    assert_int_equal(rules_end(f), 0);
    for (uint32_t i = 0; i < 2; i++) {
        rules_raise_level(f, LEVEL_OF_PRESENCE + i);
        rules_add_final(rules_begin(f, TEACHER, ROLE(SUBJECT_TEACHER), MONDAY), ANNA + i, 4);
        const struct validated validated =
            validate(&f->ledger, &f->journal, ledger_end(&f->ledger));
        assert_int_equal(validated.rule, 0);
        counts[i] = validated.count;
    }
    assert_true(counts[1] >= counts[0] + (uint64_t)NOTES * FACT);
}

#define TEST(name) cmocka_unit_test_setup_teardown(name, set_up, rules_tear_down)

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_school_year_counts_as_it_did),
        TEST(the_limit_is_where_it_was),
        TEST(one_more_field_changes_neither_verdict_nor_digest),
        TEST(nor_where_the_old_entry_has_that_field),
        TEST(a_field_is_read_and_counts_from_its_level_on),
        TEST(reads_count_from_level_10_on),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
