/* The tree against the recursive definitions of RFC 6962, section 2.1. */
#include "base/hex.h"
#include "base/status.h"
#include "proto/proof/merkle.h"
#include "tests/lib/random.h"
#include "tests/lib/test.h"

enum { MOST = 70 };

static uint8_t leaves[MOST][SHA256_SIZE];

static int make_leaves(void **state)
{
    (void)state;
    for (size_t i = 0; i < MOST; i++) {
        merkle_leaf(bytes_of(&i, sizeof i), leaves[i]);
    }
    return 0;
}

static struct bytes first(size_t count)
{
    return bytes_of(leaves, count * SHA256_SIZE);
}

static size_t split(size_t count)
{
    size_t k = 1;
    while (2 * k < count) {
        k *= 2;
    }
    return k;
}

/* The definitions are recursive. NOLINTBEGIN(misc-no-recursion) */
static void rfc_root(size_t from, size_t count, uint8_t out[SHA256_SIZE])
{
    uint8_t right[SHA256_SIZE];
    if (count == 1) {
        memcpy(out, leaves[from], SHA256_SIZE);
        return;
    }
    size_t k = split(count);
    rfc_root(from, k, out);
    rfc_root(from + k, count - k, right);
    merkle_parent(out, right, out);
}

static void rfc_path(size_t m, size_t from, size_t count, struct merkle_proof *proof)
{
    size_t k = split(count);
    if (count > 1 && m < k) {
        rfc_path(m, from, k, proof);
        rfc_root(from + k, count - k, proof->hashes[proof->count++]);
    } else if (count > 1) {
        rfc_path(m - k, from + k, count - k, proof);
        rfc_root(from, k, proof->hashes[proof->count++]);
    }
}

static void rfc_subproof(size_t m, size_t from, size_t count, struct merkle_proof *proof)
{
    size_t k = split(count);
    if (m == count) {
        if (from > 0) {
            rfc_root(from, count, proof->hashes[proof->count++]);
        }
    } else if (m <= k) {
        rfc_subproof(m, from, k, proof);
        rfc_root(from + k, count - k, proof->hashes[proof->count++]);
    } else {
        rfc_subproof(m - k, from + k, count - k, proof);
        rfc_root(from, k, proof->hashes[proof->count++]);
    }
}
/* NOLINTEND(misc-no-recursion) */

static void assert_same_proof(const struct merkle_proof *a, const struct merkle_proof *b)
{
    assert_int_equal(a->count, b->count);
    assert_memory_equal(a->hashes, b->hashes, a->count * SHA256_SIZE);
}

static void empty_data_has_the_known_hashes(void **state)
{
    uint8_t hash[SHA256_SIZE];
    char hex[2 * SHA256_SIZE + 1];
    (void)state;
    merkle_root_of(first(0), hash);
    assert_string_equal(hex_encode(hash, sizeof hash, hex),
        "e3b0c44298fc1c149afbf4c8996fb92427ae41e4649b934ca495991b7852b855");
    merkle_leaf(bytes_of("", 0), hash);
    assert_string_equal(hex_encode(hash, sizeof hash, hex),
        "6e340b9cffb37a989ca544e6bb780a2c78901d3fb33738768511a30617afa01d");
}

static void every_root_and_proof_is_that_of_the_rfc(void **state)
{
    (void)state;
    for (size_t size = 1; size <= MOST; size++) {
        struct bytes list = first(size);
        const struct merkle_tree tree = merkle_tree_of(&list);
        uint8_t expected[SHA256_SIZE];
        uint8_t root[SHA256_SIZE];
        rfc_root(0, size, expected);
        merkle_root_of(list, root);
        assert_memory_equal(root, expected, SHA256_SIZE);
        assert_int_equal(merkle_root(&tree, root), STATUS_OK);
        assert_memory_equal(root, expected, SHA256_SIZE);
        for (size_t i = 0; i < size; i++) {
            struct merkle_proof proof;
            struct merkle_proof rfc = {0};
            uint8_t old_root[SHA256_SIZE];
            assert_int_equal(merkle_prove_inclusion(&tree, i, &proof), STATUS_OK);
            rfc_path(i, 0, size, &rfc);
            assert_same_proof(&proof, &rfc);
            assert_true(merkle_is_included(leaves[i], i, size, root, &proof));

            rfc.count = 0;
            assert_int_equal(merkle_prove_consistency(&tree, i + 1, &proof), STATUS_OK);
            rfc_subproof(i + 1, 0, size, &rfc);
            assert_same_proof(&proof, &rfc);
            rfc_root(0, i + 1, old_root);
            assert_true(merkle_is_consistent(i + 1, old_root, size, root, &proof));
        }
    }
}

static void flip(struct random_stream *random, uint8_t hash[SHA256_SIZE])
{
    hash[random_below(random, SHA256_SIZE)] ^= (uint8_t)(1 << random_below(random, 8));
}

/* Changes one of the inputs of a check. */
static void spoil(struct random_stream *random, uint8_t start[SHA256_SIZE],
    uint8_t root[SHA256_SIZE], struct merkle_proof *proof)
{
    unsigned how = random_below(random, proof->count > 0 ? 5 : 3);
    if (how == 0) {
        flip(random, start);
    } else if (how == 1) {
        flip(random, root);
    } else if (how == 2) {
        assert_true(merkle_proof_add(proof, bytes_of(root, SHA256_SIZE)));
    } else if (how == 3) {
        proof->count--;
    } else {
        flip(random, proof->hashes[random_below(random, (unsigned)proof->count)]);
    }
}

static void no_spoiled_proof_passes(void **state)
{
    enum { ROUNDS = 3000 };
    struct random_stream random = {6962};
    (void)state;
    for (int round = 0; round < ROUNDS; round++) {
        size_t size = 1 + random_below(&random, MOST);
        size_t at = random_below(&random, (unsigned)size);
        struct bytes list = first(size);
        const struct merkle_tree tree = merkle_tree_of(&list);
        struct merkle_proof proof;
        uint8_t start[SHA256_SIZE];
        uint8_t root[SHA256_SIZE];

        merkle_root_of(list, root);
        memcpy(start, leaves[at], SHA256_SIZE);
        assert_int_equal(merkle_prove_inclusion(&tree, at, &proof), STATUS_OK);
        assert_false(merkle_is_included(start, at + 1, size, root, &proof));
        spoil(&random, start, root, &proof);
        assert_false(merkle_is_included(start, at, size, root, &proof));

        merkle_root_of(list, root);
        merkle_root_of(first(at + 1), start);
        assert_int_equal(merkle_prove_consistency(&tree, at + 1, &proof), STATUS_OK);
        assert_false(merkle_is_consistent(at, start, size, root, &proof));
        spoil(&random, start, root, &proof);
        assert_false(merkle_is_consistent(at + 1, start, size, root, &proof));
    }
}

static int fail_to_read(void *context, unsigned level, uint64_t n, uint8_t out[SHA256_SIZE])
{
    (void)context, (void)level, (void)n;
    memset(out, 0, SHA256_SIZE);
    return STATUS_IO;
}

static void the_edges_are_refused(void **state)
{
    struct bytes list = first(5);
    const struct merkle_tree tree = merkle_tree_of(&list);
    const struct merkle_tree broken = {.size = 5, .subtree = fail_to_read};
    struct merkle_proof proof;
    uint8_t empty[SHA256_SIZE];
    uint8_t root[SHA256_SIZE];
    (void)state;
    assert_int_equal(merkle_root(&broken, root), STATUS_IO);
    assert_int_equal(merkle_prove_inclusion(&broken, 1, &proof), STATUS_IO);
    assert_int_equal(merkle_prove_consistency(&broken, 3, &proof), STATUS_IO);
    assert_int_equal(merkle_prove_inclusion(&tree, 5, &proof), STATUS_OUT_OF_RANGE);
    assert_int_equal(merkle_prove_consistency(&tree, 6, &proof), STATUS_OUT_OF_RANGE);
    assert_int_equal(merkle_prove_consistency(&tree, 0, &proof), STATUS_OK);
    merkle_root_of(first(0), empty);
    merkle_root_of(list, root);
    assert_true(merkle_is_consistent(0, empty, 5, root, &proof));
    assert_false(merkle_is_consistent(0, empty, 0, root, &proof));
    assert_false(merkle_is_consistent(6, root, 5, root, &proof));
    assert_false(merkle_is_included(root, UINT64_MAX - 1, UINT64_MAX, root, &proof));
    assert_false(merkle_is_consistent(1, root, UINT64_MAX, root, &proof));
    assert_false(merkle_proof_add(&proof, bytes_of(root, SHA256_SIZE - 1)));
    proof.count = MERKLE_PROOF_MAX;
    assert_false(merkle_proof_add(&proof, bytes_of(root, SHA256_SIZE)));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(empty_data_has_the_known_hashes),
        cmocka_unit_test(every_root_and_proof_is_that_of_the_rfc),
        cmocka_unit_test(no_spoiled_proof_passes),
        cmocka_unit_test(the_edges_are_refused),
    };
    return cmocka_run_group_tests(tests, make_leaves, NULL);
}
