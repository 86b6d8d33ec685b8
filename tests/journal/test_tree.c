/* The trees in the views, against lists of leaves that are computed from the log. */
#include "base/integer.h"
#include "journal/reads/get_proof.h"
#include "proto/proof/tree_leaf.h"
#include "tests/lib/ledger.h"
#include "tests/lib/random.h"
#include "tests/lib/test.h"
#include <zhurnal/peer/v1/peer.pb-c.h>

#include <stdlib.h>

enum { SCHOOLS = 3, ENTRIES_MAX = 1000, ARENA = 16 << 20, MEMBERSHIP_MAX = 64 };

/* The last two share a place in the memory of schools.h, so each pushes the other out. */
static const uint64_t schools[SCHOOLS] = {0, LEDGER_SCHOOL, LEDGER_SCHOOL + SCHOOLS_KEPT};

struct expected {
    size_t count;
    uint8_t leaves[ENTRIES_MAX][SHA256_SIZE];
    uint64_t indexes[ENTRIES_MAX];
};

static struct fixture {
    struct ledger ledger;
    struct journal journal;
    struct random_stream random;
    struct arena arena;
    uint64_t epoch;
    uint64_t noted; /* `expected` has the log up to this index. */
    struct expected expected[SCHOOLS];
} f;

static void append_membership(uint64_t epoch, uint64_t certain_index)
{
    Zhurnal__Peer__V1__Membership membership = ZHURNAL__PEER__V1__MEMBERSHIP__INIT;
    uint8_t payload[MEMBERSHIP_MAX];
    membership.level = f.ledger.level;
    membership.epoch = f.epoch = epoch;
    membership.certain_index = certain_index;
    size_t size = zhurnal__peer__v1__membership__pack(&membership, payload);
    ledger_append_record(&f.ledger, RECORD_MEMBERSHIP, bytes_of(payload, size));
}

static int set_up(void **state)
{
    (void)state;
    memset(&f, 0, sizeof f);
    ledger_open(&f.ledger);
    f.ledger.level = JOURNAL_LEVEL_MAX;
    append_membership(1, 0);
    (void)ledger_open_journal(&f.ledger, &f.journal, "views");
    arena_init(&f.arena, ARENA);
    return 0;
}

static int tear_down(void **state)
{
    (void)state;
    arena_reset(&f.arena);
    journal_close(&f.journal, false);
    ledger_close(&f.ledger);
    return 0;
}

/* ---- the log ---- */

/* The rules refuse it, because no school is registered. One in three has a personal text. */
static void append_entry(uint64_t school)
{
    struct school_draft *draft = ledger_begin(&f.ledger, 20260901);
    draft->draft.school = school;
    Zhurnal__V1__PersonRegistered *person = DRAFT_ADD(draft, person_registered, PERSON_REGISTERED);
    person->person = f.ledger.entropy;
    if (random_below(&f.random, 3) == 0) {
        person->surname_part =
            draft_part(draft, person->person, ZHURNAL__V1__BASIS__BASIS_LAW, "Иванов");
    }
    (void)ledger_end(&f.ledger);
}

static void append_some(unsigned count)
{
    for (; count > 0; count--) {
        if (random_below(&f.random, 10) == 0) {
            ledger_append_record(&f.ledger, RECORD_BARRIER, bytes_of("", 0));
        }
        append_entry(schools[random_below(&f.random, SCHOOLS)]);
    }
}

static void note_entry(struct txn *txn, const struct record *record)
{
    struct verdict verdict;
    uint8_t hash[SHA256_SIZE];
    assert_true(journal_verdict(txn, &f.journal, record->index, &f.arena, &verdict));
    verdict_hash(&verdict, hash);
    const struct tree_entry entry = {.group = LEDGER_GROUP,
        .index = record->index,
        .payload = record->payload,
        .verdict_hash = hash};
    for (size_t i = 0; i < SCHOOLS; i++) {
        struct expected *expected = &f.expected[i];
        if (verdict.school_index != 0 && verdict.school == schools[i]) {
            assert_true(expected->count < ENTRIES_MAX);
            tree_leaf_of(&entry, expected->leaves[expected->count]);
            expected->indexes[expected->count++] = record->index;
            assert_int_equal(verdict.school_index, expected->count);
        }
    }
}

static void apply(uint64_t batch)
{
    struct log_reader log;
    struct record record;
    struct txn txn;
    assert_int_equal(ledger_apply(&f.ledger, &f.journal, f.ledger.last, batch), STATUS_OK);
    txn_begin_read(&txn, &f.journal.views.env);
    log_reader_open(&log, &f.ledger.log);
    while (f.noted < f.ledger.last) {
        assert_true(log_read(&log, ++f.noted, &record));
        if (record.kind == RECORD_COMMAND) {
            note_entry(&txn, &record);
        }
    }
    assert_int_equal(log_reader_close(&log), STATUS_OK);
    txn_abort(&txn);
}

/* ---- asking ---- */

static int ask(const Zhurnal__V1__GetProofRequest *request, struct get_proof *answer)
{
    struct txn txn;
    arena_reset(&f.arena);
    *answer = (struct get_proof){.checkpoint.epoch = f.epoch, .arena = &f.arena};
    txn_begin_read(&txn, &f.journal.views.env);
    int status = get_proof_answer(&txn, &f.journal, request, answer);
    txn_abort(&txn);
    return status;
}

static struct merkle_proof proof_of(const ProtobufCBinaryData *hashes, size_t count)
{
    struct merkle_proof proof = {0};
    for (size_t i = 0; i < count; i++) {
        assert_true(merkle_proof_add(&proof, bytes_of(hashes[i].data, hashes[i].len)));
    }
    return proof;
}

/* Asks for all three things about the entry with this school_index. */
static void check_entry(size_t school, uint64_t number)
{
    const struct expected *expected = &f.expected[school];
    Zhurnal__V1__GetProofRequest request = ZHURNAL__V1__GET_PROOF_REQUEST__INIT;
    struct get_proof answer;
    uint8_t root[SHA256_SIZE];
    request.school = schools[school];
    request.old_size = request.school_index = request.leaves_from = number;
    assert_int_equal(ask(&request, &answer), STATUS_OK);
    const Zhurnal__V1__GetProofResponse *reply = &answer.reply;
    const struct checkpoint *now = &answer.checkpoint;
    assert_int_equal(now->size, expected->count);
    merkle_root_of(bytes_of(expected->leaves, expected->count * SHA256_SIZE), root);
    assert_memory_equal(now->root, root, SHA256_SIZE);
    if (number == 0 || number > expected->count) {
        assert_int_equal(reply->n_consistency + reply->n_inclusion + reply->leaves.len, 0);
        return;
    }
    struct merkle_proof proof = proof_of(reply->inclusion, reply->n_inclusion);
    assert_true(
        merkle_is_included(expected->leaves[number - 1], number - 1, now->size, now->root, &proof));
    proof = proof_of(reply->consistency, reply->n_consistency);
    merkle_root_of(bytes_of(expected->leaves, number * SHA256_SIZE), root);
    assert_true(merkle_is_consistent(number, root, now->size, now->root, &proof));
    assert_int_equal(reply->leaves.len, (expected->count - number + 1) * SHA256_SIZE);
    assert_memory_equal(reply->leaves.data, expected->leaves[number - 1], reply->leaves.len);
}

static void check_all(void)
{
    for (size_t school = 0; school < SCHOOLS; school++) {
        for (uint64_t number = 0; number <= f.expected[school].count + 1; number++) {
            check_entry(school, number);
        }
        check_entry(school, UINT64_MAX);
    }
}

/* ---- tests ---- */

static void every_small_tree_proves_every_entry(void **state)
{
    (void)state;
    for (unsigned round = 0; round < 110; round++) {
        apply(1);
        check_all();
        append_some(1);
    }
}

static void trees_grow_in_batches_and_outlive_a_restart(void **state)
{
    (void)state;
    for (unsigned round = 0; round < 30; round++) {
        append_some(1 + random_below(&f.random, 60));
        apply(1 + random_below(&f.random, 50));
        if (round % 7 == 0) {
            journal_close(&f.journal, false);
            assert_int_equal(ledger_open_journal(&f.ledger, &f.journal, "views"), f.ledger.last);
        }
    }
    assert_true(f.expected[1].count > 256);
    check_all();
}

/* A leader judges entries before they are committed, and another leader may replace them. */
static void an_aborted_transaction_leaves_no_leaf(void **state)
{
    struct log_reader log;
    struct record record;
    struct verdict verdict;
    struct arena arena;
    struct txn txn;
    (void)state;
    append_some(20);
    apply(5);
    arena_init(&arena, JOURNAL_ARENA_LIMIT);
    log_reader_open(&log, &f.ledger.log);
    assert_true(log_read(&log, f.expected[1].indexes[0], &record));
    journal_begin(&txn, &f.journal);
    for (record.index = f.ledger.last + 1; record.index < f.ledger.last + 40; record.index++) {
        assert_int_equal(journal_apply(&txn, &f.journal, &record, &arena, &verdict), STATUS_OK);
        arena_reset(&arena);
    }
    txn_abort(&txn);
    assert_int_equal(log_reader_close(&log), STATUS_OK);
    check_all();
    append_some(100);
    apply(30);
    check_all();
}

static void a_payload_that_names_no_school_is_in_no_tree(void **state)
{
    (void)state;
    ledger_append_record(&f.ledger, RECORD_COMMAND, bytes_of("\xff", 1));
    apply(1);
    assert_int_equal(f.expected[0].count, 0);
    check_all();
}

static size_t count_up_to(const struct expected *expected, uint64_t index)
{
    size_t count = 0;
    while (count < expected->count && expected->indexes[count] <= index) {
        count++;
    }
    return count;
}

/* Index 0 is also what the recovery records of older releases give, which lack the field. */
static void kept_counts_the_entries_up_to_the_certain_index(void **state)
{
    Zhurnal__V1__GetProofRequest request = ZHURNAL__V1__GET_PROOF_REQUEST__INIT;
    struct get_proof answer;
    (void)state;
    append_some(150);
    uint64_t recoveries = f.ledger.last + 1;
    for (uint64_t certain = 0; certain < recoveries; certain++) {
        append_membership(1000 + certain, certain);
        append_membership(1000 + certain, 7); /* Only the first one of an epoch counts. */
    }
    append_some(60);
    apply(100);
    for (size_t school = 0; school < SCHOOLS; school++) {
        request.school = schools[school];
        assert_int_equal(ask(&request, &answer), STATUS_OK);
        assert_int_equal(answer.reply.n_recoveries, recoveries);
        for (uint64_t certain = 0; certain < recoveries; certain++) {
            assert_int_equal(answer.reply.recoveries[certain]->epoch, 1000 + certain);
            assert_int_equal(
                answer.reply.recoveries[certain]->kept, count_up_to(&f.expected[school], certain));
        }
    }
}

static void nothing_is_answered_before_the_first_record_of_the_epoch(void **state)
{
    const Zhurnal__V1__GetProofRequest request = ZHURNAL__V1__GET_PROOF_REQUEST__INIT;
    struct get_proof answer;
    (void)state;
    append_some(3);
    apply(1);
    append_membership(2, 1);
    assert_int_equal(ask(&request, &answer), STATUS_UNAVAILABLE);
    apply(1);
    assert_int_equal(ask(&request, &answer), STATUS_OK);
}

/* The leaves are put straight into the table, because so many entries would take too long. */
static void an_answer_has_a_limit_of_leaves(void **state)
{
    enum { SIZE = GET_PROOF_LEAVES_MAX + 20 };
    Zhurnal__V1__GetProofRequest request = ZHURNAL__V1__GET_PROOF_REQUEST__INIT;
    struct get_proof answer;
    struct txn txn;
    uint8_t leaf[SHA256_SIZE] = {0};
    (void)state;
    apply(1);
    journal_begin(&txn, &f.journal);
    struct school_row *row = schools_get(&txn, &f.journal.schools, 0);
    const struct tree tree = {.txn = &txn, .table = f.journal.tree, .tail = &row->tree};
    for (uint64_t number = 1; number <= SIZE; number++) {
        put_u64_be(leaf, number);
        tree_add(&tree, number, leaf);
    }
    row->is_changed = true;
    assert_int_equal(journal_commit(&txn, &f.journal), STATUS_OK);
    request.leaves_from = 3;
    assert_int_equal(ask(&request, &answer), STATUS_OK);
    assert_int_equal(answer.reply.leaves.len, (size_t)GET_PROOF_LEAVES_MAX * SHA256_SIZE);
    for (uint64_t i = 0; i < GET_PROOF_LEAVES_MAX; i++) {
        assert_int_equal(get_u64_be(answer.reply.leaves.data + i * SHA256_SIZE), 3 + i);
    }
}

/* A wrong root with a signature would look like a forgery. */
static void lost_rows_are_damage_and_give_no_root(void **state)
{
    Zhurnal__V1__GetProofRequest request = ZHURNAL__V1__GET_PROOF_REQUEST__INIT;
    struct get_proof answer;
    struct txn txn;
    (void)state;
    append_some(100);
    apply(10);
    txn_begin_write(&txn, &f.journal.views.env);
    txn_clear(&txn, f.journal.tree.table);
    assert_int_equal(txn_commit(&txn), STATUS_OK);
    request.school = LEDGER_SCHOOL;
    assert_int_equal(ask(&request, &answer), STATUS_VIEWS_DAMAGED);
    assert_true(journal_is_damaged(&f.journal));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST_WITH_FIXTURE(every_small_tree_proves_every_entry),
        TEST_WITH_FIXTURE(trees_grow_in_batches_and_outlive_a_restart),
        TEST_WITH_FIXTURE(an_aborted_transaction_leaves_no_leaf),
        TEST_WITH_FIXTURE(a_payload_that_names_no_school_is_in_no_tree),
        TEST_WITH_FIXTURE(kept_counts_the_entries_up_to_the_certain_index),
        TEST_WITH_FIXTURE(nothing_is_answered_before_the_first_record_of_the_epoch),
        TEST_WITH_FIXTURE(an_answer_has_a_limit_of_leaves),
        TEST_WITH_FIXTURE(lost_rows_are_damage_and_give_no_root),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
