/* Entries that need more memory than the judge has. They are refused alike on every node, and the
 * log goes on. No call can record such an entry today, so the test writes the records itself. */
#include "journal/journal.h"
#include "proto/codec/wire.h"
#include "tests/lib/rules_fixture.h"
#include "tests/lib/test.h"

#include <stdlib.h>

enum {
    DAY = MONDAY,
    LESSONS = 16,
    PUPILS = 1000, /* Absent in each lesson: together 16,000 rows of about 1 KiB. */
    PUPIL = 1,
    FIELD_SIZE = 2,
    TOO_MANY_FIELDS = 4 << 20,
    /* So many unknown fields leave the judge a few MiB. */
    MANY_FIELDS = 3 << 20,
    PAYLOAD_MAX = 16 << 20,
};

struct fixture {
    struct ledger ledger;
    struct journal journal;
    uint8_t *payload;
    size_t size;
};

static int set_up(void **state)
{
    static struct fixture f;
    ledger_ahead_size = WRITE_AHEAD_SIZE; /* These entries are larger than any that a node takes. */
    ledger_open(&f.ledger);
    (void)ledger_open_journal(&f.ledger, &f.journal, "views");
    f.payload = malloc(PAYLOAD_MAX);
    assert_non_null(f.payload);
    *state = &f;
    return 0;
}

static int tear_down(void **state)
{
    struct fixture *f = *state;
    journal_close(&f->journal, false);
    ledger_close(&f->ledger);
    free(f->payload);
    return 0;
}

/* ---- records ---- */

static void add_roll_call(struct school_draft *draft, Zhurnal__V1__AttendanceException *exceptions,
    Zhurnal__V1__AttendanceException **pointers, uint64_t lesson)
{
    Zhurnal__V1__LessonHeld *held = DRAFT_ADD(draft, lesson_held, LESSON_HELD);
    held->lesson = held->page = lesson;
    Zhurnal__V1__AttendanceTaken *taken = DRAFT_ADD(draft, attendance_taken, ATTENDANCE_TAKEN);
    taken->lesson = lesson;
    taken->n_exceptions = PUPILS;
    taken->exceptions = pointers;
    for (size_t i = 0; i < PUPILS; i++) {
        zhurnal__v1__attendance_exception__init(&exceptions[i]);
        exceptions[i].pupil = PUPIL + i;
        pointers[i] = &exceptions[i];
    }
}

/* Encodes an entry whose principal has so many fields that nobody knows. */
static void encode(struct fixture *f, const Zhurnal__V1__Draft *draft, size_t fields)
{
    static uint8_t encoded[SUBMISSION_DRAFT_MAX];
    Zhurnal__V1__Entry entry = ZHURNAL__V1__ENTRY__INIT;
    Zhurnal__V1__Principal principal = ledger_front_end;
    entry.draft =
        (ProtobufCBinaryData){.data = encoded, .len = zhurnal__v1__draft__pack(draft, encoded)};
    assert_true(entry.draft.len <= sizeof encoded);
    entry.recorded_at_ms = f->ledger.clock_ms;
    f->size = zhurnal__v1__entry__pack(&entry, f->payload);
    /* Entry.principal, by hand. */
    uint8_t known[128];
    size_t known_size = zhurnal__v1__principal__pack(&principal, known);
    size_t size = known_size + FIELD_SIZE * fields;
    f->payload[f->size++] = 0x2a;
    for (; size >= 0x80; size >>= 7) {
        f->payload[f->size++] = (uint8_t)(size | 0x80);
    }
    f->payload[f->size++] = (uint8_t)size;
    memcpy(f->payload + f->size, known, known_size);
    f->size += known_size;
    for (size_t i = 0; i < fields; i++) {
        f->payload[f->size++] = 0x78; /* Field 15, a number. */
        f->payload[f->size++] = 1;
    }
    assert_true(f->size <= PAYLOAD_MAX);
}

/* The digest is the same if records are applied one by one or together, and whatever was applied
 * in the same transaction is kept. */
static void apply(struct fixture *f)
{
    struct journal other;
    assert_int_equal(ledger_apply(&f->ledger, &f->journal, f->ledger.last, 1000), STATUS_OK);
    (void)ledger_open_journal(&f->ledger, &other, "other");
    assert_int_equal(ledger_apply(&f->ledger, &other, f->ledger.last, 1), STATUS_OK);
    struct journal_progress one = ledger_state(&f->journal);
    struct journal_progress two = ledger_state(&other);
    assert_memory_equal(one.digest, two.digest, SHA256_SIZE);
    journal_close(&other, false);
}

static uint64_t append_lesson(struct fixture *f)
{
    struct school_draft *draft = ledger_begin(&f->ledger, DAY);
    Zhurnal__V1__LessonHeld *held = DRAFT_ADD(draft, lesson_held, LESSON_HELD);
    held->lesson = held->page = 1 + f->ledger.entropy;
    return ledger_end(&f->ledger);
}

/* ---- the tests ---- */

static void an_entry_that_decodes_to_too_much_is_refused(void **state)
{
    struct fixture *f = *state;
    uint64_t before = append_lesson(f);
    struct school_draft *draft = ledger_begin(&f->ledger, DAY);
    (void)DRAFT_ADD(draft, lesson_held, LESSON_HELD);
    encode(f, &draft->draft, TOO_MANY_FIELDS);
    uint64_t index =
        ledger_append_record(&f->ledger, RECORD_COMMAND, bytes_of(f->payload, f->size));
    uint64_t after = append_lesson(f);
    apply(f);
    assert_int_equal(ledger_verdict(&f->journal, index).rule, RULE_UNDECODABLE);
    assert_int_equal(ledger_verdict(&f->journal, before).outcome, VERDICT_ACCEPTED);
    assert_int_equal(ledger_verdict(&f->journal, after).outcome, VERDICT_ACCEPTED);
}

/* Recorded before requests had a limit of fields. */
static void an_old_draft_of_very_many_fields_keeps_its_verdict(void **state)
{
    enum { FIELDS = 500000 };
    static ProtobufCMessageUnknownField fields[FIELDS];
    static uint8_t one = 1;
    struct fixture *f = *state;
    for (size_t i = 0; i < FIELDS; i++) {
        fields[i] = (ProtobufCMessageUnknownField){
            .tag = 15, .wire_type = PROTOBUF_C_WIRE_TYPE_VARINT, .len = 1, .data = &one};
    }
    struct school_draft *draft = ledger_begin(&f->ledger, DAY);
    (void)DRAFT_ADD(draft, lesson_held, LESSON_HELD);
    draft->draft.base.unknown_fields = fields;
    draft->draft.base.n_unknown_fields = FIELDS;
    encode(f, &draft->draft, 0);
    uint64_t index =
        ledger_append_record(&f->ledger, RECORD_COMMAND, bytes_of(f->payload, f->size));
    apply(f);
    assert_int_equal(ledger_verdict(&f->journal, index).outcome, VERDICT_ACCEPTED);
}

static void an_entry_that_concerns_too_much_is_refused(void **state)
{
    static Zhurnal__V1__AttendanceException exceptions[PUPILS];
    static Zhurnal__V1__AttendanceException *pointers[PUPILS];
    struct fixture *f = *state;
    uint64_t before = append_lesson(f);
    struct school_draft *draft = ledger_begin(&f->ledger, DAY);
    for (uint64_t i = 1; i <= LESSONS; i++) {
        add_roll_call(draft, exceptions, pointers, 100 + i);
    }
    encode(f, &draft->draft, 0);
    struct bytes payload = bytes_of(f->payload, f->size);
    uint64_t index = ledger_append_record(&f->ledger, RECORD_COMMAND, payload);
    encode(f, &draft->draft, MANY_FIELDS);
    /* Another id, but else the same. */
    const uint8_t *id = draft->draft.entry_id.data;
    uint8_t *found = memmem(f->payload, f->size, id, ENTRY_ID_SIZE);
    assert_non_null(found);
    found[ENTRY_ID_SIZE - 1] ^= 1;
    uint64_t heavy =
        ledger_append_record(&f->ledger, RECORD_COMMAND, bytes_of(f->payload, f->size));
    /* The id of a refused entry is taken. */
    uint64_t again =
        ledger_append_record(&f->ledger, RECORD_COMMAND, bytes_of(f->payload, f->size));
    uint64_t after = append_lesson(f);
    apply(f);
    assert_int_equal(ledger_verdict(&f->journal, index).outcome, VERDICT_ACCEPTED);
    assert_int_equal(ledger_verdict(&f->journal, heavy).rule, RULE_TOO_MUCH);
    assert_int_equal(ledger_verdict(&f->journal, heavy).school_index, 3);
    assert_int_equal(ledger_verdict(&f->journal, again).outcome, VERDICT_DUPLICATE);
    assert_int_equal(ledger_verdict(&f->journal, before).outcome, VERDICT_ACCEPTED);
    assert_int_equal(ledger_verdict(&f->journal, after).outcome, VERDICT_ACCEPTED);
}

/* Whatever the judge of level 2 allocates when its memory ends, the answer is a verdict. */
static void the_validator_may_run_out_of_memory_at_any_place(void **state)
{
    enum { STEP = 64, PARSED = 1 << 20 };
    struct rules_fixture *f = *state;
    struct school_entry entry = {0};
    struct submission submission;
    struct arena parsed;
    rules_hold_lesson(f, LESSON, MONDAY, 1);
    struct school_draft *draft =
        rules_begin(f, TEACHER, ZHURNAL__V1__ROLE__ROLE_SUBJECT_TEACHER, MONDAY);
    (void)rules_add_mark(draft, ANNA, 4);
    (void)rules_add_mark(draft, BORIS, 5);
    draft_end(draft, &entry);
    arena_init(&parsed, PARSED);
    assert_int_equal(submission_parse(entry.request, &parsed, &submission, NULL), STATUS_OK);
    size_t refused = 0;
    struct verdict verdict = {0};
    for (size_t limit = 0; verdict.outcome != VERDICT_ACCEPTED; limit += STEP) {
        const struct journal_check as = {
            .principal = &ledger_front_end, .recorded_at_ms = f->ledger.clock_ms};
        struct arena arena;
        struct txn txn;
        arena_init(&arena, limit);
        txn_begin_read(&txn, &f->journal.views.env);
        assert_int_equal(
            journal_check(&txn, &f->journal, &submission, &as, &arena, &verdict), STATUS_OK);
        assert_true(verdict.outcome == VERDICT_ACCEPTED || verdict.rule == RULE_TOO_MUCH);
        refused += verdict.outcome == VERDICT_REFUSED;
        txn_abort(&txn);
        arena_reset(&arena);
    }
    assert_true(refused > 10);
    arena_reset(&parsed);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST_WITH_FIXTURE(an_entry_that_decodes_to_too_much_is_refused),
        TEST_WITH_FIXTURE(an_old_draft_of_very_many_fields_keeps_its_verdict),
        TEST_WITH_FIXTURE(an_entry_that_concerns_too_much_is_refused),
        cmocka_unit_test_setup_teardown(
            the_validator_may_run_out_of_memory_at_any_place, rules_set_up, rules_tear_down),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
