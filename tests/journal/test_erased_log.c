/* A log whose parts are erased is judged as it was before, and the verifier tells an honest erasure
 * from a forged one. */
#include "journal/verifier.h"
#include "proto/proof/erased.h"
#include "proto/short_names.h"
#include "tests/lib/story.h"
#include "tests/lib/test.h"
#include "tests/lib/year.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>

/* Returns the record with these parts erased. Its payload is then in `room`. */
static struct record erase(
    struct record record, bool (*covers)(void *, size_t), void *context, struct buffer *room)
{
    const struct erased_plan order = {
        record.payload, record.kind == RECORD_ERASED, covers, context};
    size_t count = 0;
    buffer_clear(room);
    if (record_is_entry(record.kind)) {
        assert_int_equal(erased_make(&order, room, &count), STATUS_OK);
    }
    if (count > 0) {
        record.kind = RECORD_ERASED;
        record.payload = buffer_bytes(room);
    }
    return record;
}

/* ---- any parts, at every level ---- */

/* About a third of the parts. The choice is asked for more than once, so it has no state. */
static bool by_chance(void *seed, size_t part)
{
    uint64_t mixed = (*(const uint64_t *)seed * 4099 + part) * UINT64_C(0x9E3779B97F4A7C15);
    return (mixed >> 40) % 3 == 0;
}

struct validating {
    struct journal journal;
    struct txn txn;
    struct arena arena;
    uint8_t verdict_hash[SHA256_SIZE];
    size_t used; /* What counts for RULE_TOO_MUCH. */
};

static void begin_validating(struct validating *j, struct ledger *ledger, const char *name)
{
    (void)ledger_open_journal(ledger, &j->journal, name);
    arena_init(&j->arena, JOURNAL_ARENA_LIMIT);
    journal_begin(&j->txn, &j->journal);
}

static void validate(struct validating *j, const struct record *record)
{
    struct verdict verdict;
    assert_int_equal(journal_apply(&j->txn, &j->journal, record, &j->arena, &verdict), STATUS_OK);
    verdict_hash(&verdict, j->verdict_hash);
    j->used = j->arena.used;
    arena_reuse(&j->arena);
}

static void assert_same_table(struct validating *a, struct checked_table of_a, struct validating *b,
    struct checked_table of_b)
{
    struct checked_walk walks[2];
    struct bytes keys[2], values[2];
    checked_walk_open(&walks[0], &a->txn, of_a, bytes_of("\0", 1), 0);
    checked_walk_open(&walks[1], &b->txn, of_b, bytes_of("\0", 1), 0);
    size_t rows = 0;
    for (; checked_walk_next(&walks[0], &keys[0], &values[0]); rows++) {
        assert_true(checked_walk_next(&walks[1], &keys[1], &values[1]));
        assert_true(bytes_equal(keys[0], keys[1]) && bytes_equal(values[0], values[1]));
    }
    assert_false(checked_walk_next(&walks[1], &keys[1], &values[1]));
    assert_true(rows > 0);
    checked_walk_close(&walks[0]);
    checked_walk_close(&walks[1]);
}

/* The table `tree` has all leaves and inner hashes, so equal tables give equal roots and receipts.
 */
static void assert_same_views(struct validating *a, struct validating *b)
{
    assert_memory_equal(a->journal.now.digest, b->journal.now.digest, SHA256_SIZE);
    schools_write(&a->txn, &a->journal.schools);
    schools_write(&b->txn, &b->journal.schools);
    assert_same_table(a, a->journal.facts, b, b->journal.facts);
    assert_same_table(a, a->journal.verdicts, b, b->journal.verdicts);
    assert_same_table(a, a->journal.entries, b, b->journal.entries);
    assert_same_table(a, a->journal.schools.table, b, b->journal.schools.table);
    assert_same_table(a, a->journal.tree, b, b->journal.tree);
}

static void end_validating(struct validating *j)
{
    txn_abort(&j->txn);
    arena_reset(&j->arena);
    journal_close(&j->journal, true);
}

/* Each record is erased twice, as by two acts. Returns how many records have changed. */
static uint64_t compare_with_erased(struct ledger *ledger, uint64_t last, uint64_t seed)
{
    static struct validating whole, erased;
    struct buffer rooms[2] = {0};
    struct log_reader log;
    struct record record;
    uint64_t changed = 0;
    begin_validating(&whole, ledger, "whole");
    begin_validating(&erased, ledger, "erased");
    log_reader_open(&log, &ledger->log);
    for (uint64_t index = 1; index <= last; index++) {
        assert_true(log_read(&log, index, &record));
        validate(&whole, &record);
        for (size_t round = 0; round < 2; round++) {
            uint64_t chance = (seed * 2 + round) * last + index;
            record = erase(record, by_chance, &chance, &rooms[round]);
        }
        changed += record.kind == RECORD_ERASED;
        validate(&erased, &record);
        assert_memory_equal(whole.verdict_hash, erased.verdict_hash, SHA256_SIZE);
        assert_int_equal(whole.used, erased.used);
    }
    assert_int_equal(log_reader_close(&log), STATUS_OK);
    assert_same_views(&whole, &erased);
    end_validating(&whole);
    end_validating(&erased);
    buffer_deinit(&rooms[0]);
    buffer_deinit(&rooms[1]);
    return changed;
}

/* The copies get the verdict "duplicate". */
static void repeat_some(struct ledger *ledger)
{
    enum { EVERY = 40 };
    struct buffer copy = {0};
    struct log_reader log;
    struct record record;
    for (uint64_t index = 2, last = ledger->last; index <= last; index += EVERY) {
        log_reader_open(&log, &ledger->log);
        assert_true(log_read(&log, index, &record));
        buffer_clear(&copy);
        assert_int_equal(buffer_append(&copy, record.payload.data, record.payload.size), STATUS_OK);
        assert_int_equal(log_reader_close(&log), STATUS_OK);
        (void)ledger_append_record(ledger, record.kind, buffer_bytes(&copy));
    }
    buffer_deinit(&copy);
}

/* Levels that do not know all events of the year refuse many entries, so those are tested too. */
static void erased_parts_change_nothing_at_any_level(void **state)
{
    static struct year year;
    (void)state;
    for (uint32_t level = 1; level <= JOURNAL_LEVEL_MAX; level++) {
        const struct school_options options = {.seed = level,
            .grade_from = 5,
            .grade_to = 5,
            .fill = 5,
            .day = 20260901,
            .utc_offset_minutes = 180};
        year_write(&year, &options, level);
        repeat_some(&year.ledger);
        assert_true(compare_with_erased(&year.ledger, year.ledger.last, level) > 10);
        year_close(&year);
    }
}

/* ---- an entry that is sent again ---- */

static bool all(void *context, size_t part)
{
    (void)context, (void)part;
    return true;
}

static void an_erased_entry_is_still_known_when_it_is_sent_again(void **state)
{
    struct rules_fixture *f = *state;
    static uint8_t salt[SALT_SIZE] = {1, 2, 3};
    struct school_draft *draft = rules_begin(f, TEACHER, ROLE(SUBJECT_TEACHER), MONDAY);
    Zhurnal__V1__CommentAdded *added = DRAFT_ADD(draft, comment_added, COMMENT_ADDED);
    added->text_part = draft_part(draft, ANNA, ZHURNAL__V1__BASIS__BASIS_LAW, "Опоздала");
    struct school_entry sent = {0};
    struct submission submission;
    struct error err;
    draft_end(draft, &sent);
    assert_int_equal(submission_decode(sent.request, &f->arena, &submission, &err), STATUS_OK);
    Zhurnal__V1__Personal *part = submission.personal[0];
    part->salt = (ProtobufCBinaryData){.data = salt, .len = sizeof salt};
    const struct entry_stamp stamp = {.principal = &ledger_front_end, .level = 1};
    uint8_t *payload;
    size_t size;
    struct buffer room = {0};
    assert_int_equal(entry_encode(&submission, &stamp, &payload, &size), STATUS_OK);
    const struct record erased =
        erase((struct record){.kind = RECORD_COMMAND, .payload = bytes_of(payload, size)}, all,
            NULL, &room);

    assert_true(entry_same(&submission, erased.payload));
    part->text = draft_text(draft, "Другое");
    assert_false(entry_same(&submission, erased.payload));
    part->salt.len = 0;
    assert_true(entry_same(&submission, erased.payload));
    part->subject = BORIS;
    assert_false(entry_same(&submission, erased.payload));
    free(payload);
    buffer_deinit(&room);
}

/* ---- the verifier ---- */

/* The indexes of three entries with a comment each. Anna's was erased by an act, Boris's is only
 * blocked, and Vera's is open. */
struct school {
    struct rules_fixture *f;
    uint64_t anna, boris, vera;
    struct verifier verifier;
    struct error err;
};

/* How one copy of the log differs from what was written. */
struct copy {
    uint64_t erased; /* The entry whose text it lacks; 0: none. */
    bool has_changed_mark, keeps_kind, keeps_text;
    uint32_t withheld; /* The part of that entry which the node says it has; 0: none. */
    uint64_t last;     /* 0: the copy is as long as the log. */
};

static uint64_t comment_on(struct rules_fixture *f, int pupil)
{
    STORY(f, TEACHER, MONDAY,
        STORY_MARK ", {'comment_added': {'pupil': %d, 'lesson': 1000, 'text_part': 1}}", pupil,
        LESSON, 3, pupil);
    return f->ledger.last;
}

static void open_school(struct school *s, struct rules_fixture *f)
{
#define BLOCK_LAST                                                                                \
    "{'texts_blocked': {'person': %d, 'before_index': %" PRIu64 ", 'categories': [3], 'reason': " \
    "1}}"
    *s = (struct school){.f = f};
    rules_hold_lesson(f, LESSON, MONDAY, 1);
    s->anna = comment_on(f, ANNA);
    s->boris = comment_on(f, BORIS);
    s->vera = comment_on(f, VERA);
    STORY(f, HEAD, MONDAY, BLOCK_LAST, BORIS, s->boris + 1);
    const struct rules_event block = STORY(f, HEAD, MONDAY, BLOCK_LAST, ANNA, s->anna + 1);
    rules_wait_until(f, MONDAY + 4, AT(9, 0));
    STORY(
        f, HEAD, MONDAY, "{'texts_erased': {'blocked': %s, 'act_number': '1'}}", story_ref(block));
}

static struct record change(struct record record, const struct copy *copy, struct buffer *room)
{
    static const uint8_t mark_3[] = {0x08, 0x01, 0x10, 0x03};
    const struct record erased = erase(record, all, NULL, room);
    if (copy->keeps_text) {
        uint8_t trailer[ERASED_TRAILER_SIZE];
        memcpy(trailer, room->bytes + room->size - sizeof trailer, sizeof trailer);
        buffer_clear(room);
        assert_int_equal(buffer_append(room, record.payload.data, record.payload.size), STATUS_OK);
        assert_int_equal(buffer_append(room, trailer, sizeof trailer), STATUS_OK);
    }
    if (copy->has_changed_mark) {
        uint8_t *mark = memmem(room->bytes, room->size, mark_3, sizeof mark_3);
        assert_non_null(mark);
        mark[sizeof mark_3 - 1] = 5;
    }
    record.kind = copy->keeps_kind ? record.kind : erased.kind;
    record.payload = buffer_bytes(room);
    return record;
}

/* The first call begins a verification. *found is set if the result is STATUS_OK. */
static int verify(struct school *s, struct copy copy, bool is_first, struct erased_findings *found)
{
    static char path[1024];
    static unsigned number;
    struct buffer room = {0};
    struct log_reader log;
    struct record record;
    int status = STATUS_OK;
    if (is_first) {
        snprintf(path, sizeof path, "%s%u", tmpdir_path(&s->f->ledger.dir, "verifier"), number++);
        assert_int_equal(verifier_open(&s->verifier, path, LEDGER_GROUP, &s->err), STATUS_OK);
    }
    log_reader_open(&log, &s->f->ledger.log);
    const uint64_t last = copy.last != 0 ? copy.last : s->f->ledger.last;
    for (uint64_t i = 1; i <= last && status == STATUS_OK; i++) {
        assert_true(log_read(&log, i, &record));
        record = i == copy.erased ? change(record, &copy, &room) : record;
        if (i == copy.erased && copy.withheld != 0) {
            s->verifier.withheld = (struct erased_withheld){
                .parts = &copy.withheld, .count = 1, .is_stored_whole = true};
        }
        status =
            (is_first ? verifier_take : verifier_compare)(&s->verifier, &record, NULL, &s->err);
    }
    assert_int_equal(log_reader_close(&log), STATUS_OK);
    buffer_deinit(&room);
    if (status == STATUS_OK && is_first) {
        status = verifier_end(&s->verifier, &s->err);
    }
    return status == STATUS_OK ? verifier_check_erased(&s->verifier, found, &s->err) : status;
}

static void copies_that_were_scrubbed_at_different_times_agree(void **state)
{
    struct school s;
    struct erased_findings found = {0};
    open_school(&s, *state);
    for (unsigned first = 0; first < 2; first++) {
        for (unsigned i = 0; i < 3; i++) {
            const bool is_scrubbed = i % 2 == first;
            const struct copy copy = {.erased = is_scrubbed ? s.anna : 0};
            assert_int_equal(verify(&s, copy, i == 0, &found), STATUS_OK);
            assert_int_equal(found.parts, is_scrubbed);
            assert_int_equal(found.uncovered, 0);
        }
        const struct journal_progress state_now = ledger_state(&s.f->journal);
        assert_memory_equal(s.verifier.digest, state_now.digest, SHA256_SIZE);
        verifier_close(&s.verifier);
    }
}

static void an_erased_part_without_an_act_is_named(void **state)
{
    struct school s;
    struct erased_findings found = {0};
    open_school(&s, *state);
    const struct copy forged[] = {
        {.erased = s.vera}, {.erased = s.boris}, {.erased = s.vera, .keeps_kind = true}};
    for (size_t i = 0; i < sizeof forged / sizeof *forged; i++) {
        for (unsigned copy = 0; copy < 2; copy++) {
            assert_int_equal(verify(&s, forged[i], copy == 0, &found), STATUS_OK);
            assert_int_equal(found.uncovered, 1);
            assert_int_equal(found.index, forged[i].erased);
            assert_int_equal(found.part, 1);
        }
        verifier_close(&s.verifier);
    }
}

static void expect_named(const struct school *s, int status, uint64_t index)
{
    char begin[32];
    snprintf(begin, sizeof begin, "index %" PRIu64 ": ", index);
    assert_int_equal(status, STATUS_CORRUPT);
    assert_memory_equal(s->err.text, begin, strlen(begin));
}

static void a_withheld_part_needs_a_block(void **state)
{
    struct school s;
    struct erased_findings found = {0};
    open_school(&s, *state);
    const struct rules_event block = STORY(s.f, HEAD, MONDAY, BLOCK_LAST, VERA, s.vera + 1);
    const uint64_t block_index = s.f->ledger.last;
    assert_int_equal(story_void(s.f, HEAD, MONDAY, block), 0);
    const struct copy honest[] = {{.erased = s.anna, .withheld = 1},
        {.erased = s.boris, .withheld = 1}, {.erased = s.vera, .withheld = 1, .last = block_index}};
    for (size_t i = 0; i < sizeof honest / sizeof *honest; i++) {
        assert_int_equal(verify(&s, honest[i], i == 0, &found), STATUS_OK);
        assert_int_equal(found.parts + found.uncovered + found.unblocked.count, 0);
    }
    const struct copy forged = {.erased = s.vera, .withheld = 1};
    assert_int_equal(verify(&s, forged, false, &found), STATUS_OK);
    assert_int_equal(found.unblocked.count, 1);
    assert_int_equal(found.unblocked.index, s.vera);
    assert_int_equal(found.unblocked.part, 1);
    verifier_close(&s.verifier);

    /* A part that is not withheld must not make the digest take a changed entry on trust. */
    for (uint32_t part = 1; part <= 2; part++) {
        const struct copy pretended = {
            .erased = s.boris, .has_changed_mark = true, .keeps_text = true, .withheld = part};
        expect_named(&s, verify(&s, pretended, true, &found), s.boris);
        verifier_close(&s.verifier);
    }
}

/* The digest of all these copies is right. */
static void a_mark_is_not_changed_under_cover_of_an_erasure(void **state)
{
    struct school s;
    struct erased_findings found;
    open_school(&s, *state);
    const struct copy copies[] = {
        {0}, {.erased = s.anna}, {.erased = s.anna, .has_changed_mark = true}};
    for (size_t honest = 0; honest < 2; honest++) {
        for (size_t first = 0; first < 2; first++) {
            assert_int_equal(verify(&s, copies[first ? honest : 2], true, &found), STATUS_OK);
            expect_named(&s, verify(&s, copies[first ? 2 : honest], false, &found), s.anna);
            verifier_close(&s.verifier);
        }
    }
    const struct copy pretended = {.erased = s.vera, .has_changed_mark = true, .keeps_text = true};
    expect_named(&s, verify(&s, pretended, true, &found), s.vera);
    verifier_close(&s.verifier);
}

int main(void)
{
#define TEST(name) cmocka_unit_test_setup_teardown(name, rules_set_up, rules_tear_down)
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(erased_parts_change_nothing_at_any_level),
        TEST(an_erased_entry_is_still_known_when_it_is_sent_again),
        TEST(copies_that_were_scrubbed_at_different_times_agree),
        TEST(an_erased_part_without_an_act_is_named),
        TEST(a_withheld_part_needs_a_block),
        TEST(a_mark_is_not_changed_under_cover_of_an_erasure),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
