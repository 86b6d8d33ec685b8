/* The bare payload, the erased record, and the leaf of a school's tree. The vectors were made by a
 * second implementation, in Python, from the words of docs/internals/formats.md. */
#include "base/hex.h"
#include "journal/entry/leaf.h"
#include "proto/proof/erased.h"
#include "proto/proof/tree_leaf.h"
#include "tests/lib/random.h"
#include "tests/lib/test.h"

enum { PAYLOAD_MAX = 256, INDEX = 5, ROUNDS = 20000 };

static const char PAYLOAD[] =
    "0a0564726166741a2909070000000000000010012a1c000102030405060708090a0b0c0d0e0fd098d0b2d0b0"
    "d0bdd0bed0b22001";
static const char BARE[] =
    "0a0564726166741a2f090700000000000000100118012a20382d9964c0e34170dd7bf7d40323ad4dd57457a0"
    "113f53e4a0f9677ec2e5b6002001";
/* As a record of the kind 4 would have it: with the first hash of the payload in field 12. */
static const char ERASED[] =
    "0a0564726166741a2f090700000000000000100118012a20382d9964c0e34170dd7bf7d40323ad4dd57457a0"
    "113f53e4a0f9677ec2e5b600200162206170823f5a7ae94a7e172d0bd15b72d1269123ab98b77c929065a155"
    "07b6c2f2";
static const char TREE_LEAF[] = "a81a834da2ed063aa5aca68052cf55cafc57bc3700f7c827555c22b60e17ae69";
/* Three parts: without subject and basis, with an empty text, and with a basis of two bytes. */
static const char THREE[] =
    "0a0564726166741a132a1100000000000000000000000000000000611a1d09050000000000008010022a1000"
    "0102030405060708090a0b0c0d0e0f20011a2209090000000000000010c8012a14101112131415161718191a"
    "1b1c1d1e1f74657874";
static const char THREE_BUT_SECOND[] =
    "0a0564726166741a2418012a2057150e0a611f9f0932f8fe7300428a08e5c1c5952ec50aec659071fb8024db"
    "881a1d09050000000000008010022a10000102030405060708090a0b0c0d0e0f20011a300909000000000000"
    "0010c80118012a205a04e5057bbb205da7915f981aa685812f38b3036092667d520b74cf987cf4cb";
static const char THREE_LEAF[] = "91ee41453a5eab53b35aab2bf9573711ec7bf516dd633974206c451537724b14";

static const uint8_t zeros[SHA256_SIZE];

struct payload {
    uint8_t data[PAYLOAD_MAX];
    size_t size;
};

static struct payload payload_of(const char *hex)
{
    struct payload payload = {.size = strlen(hex) / 2};
    assert_true(payload.size <= PAYLOAD_MAX && hex_decode(hex, payload.data, payload.size));
    return payload;
}

static struct bytes all_of(const struct payload *payload)
{
    return bytes_of(payload->data, payload->size);
}

static void leaf_of(struct bytes payload, uint8_t leaf[SHA256_SIZE])
{
    const struct tree_entry entry = {
        .group = 1, .index = INDEX, .payload = payload, .verdict_hash = zeros};
    tree_leaf_of(&entry, leaf);
}

static void assert_leaf(const char *payload_hex, const char *leaf_hex)
{
    const struct payload payload = payload_of(payload_hex);
    uint8_t leaf[SHA256_SIZE];
    char hex[2 * SHA256_SIZE + 1];
    leaf_of(all_of(&payload), leaf);
    assert_string_equal(hex_encode(leaf, sizeof leaf, hex), leaf_hex);
}

static void assert_erased(const char *from, bool (*keeps)(void *, size_t), const char *expected)
{
    const struct payload payload = payload_of(from);
    const struct payload wanted = payload_of(expected);
    struct buffer out = {0};
    assert_int_equal(tree_leaf_erase(all_of(&payload), keeps, NULL, &out), STATUS_OK);
    assert_true(bytes_equal(buffer_bytes(&out), all_of(&wanted)));
    buffer_deinit(&out);
}

static bool is_second(void *context, size_t part)
{
    (void)context;
    return part == 2;
}

static void erasing_gives_the_vectors(void **state)
{
    (void)state;
    assert_erased(PAYLOAD, NULL, BARE);
    assert_erased(ERASED, NULL, BARE);
    assert_erased(BARE, NULL, BARE);
    assert_erased(THREE, is_second, THREE_BUT_SECOND);
}

static void erasing_changes_no_leaf(void **state)
{
    (void)state;
    assert_leaf(PAYLOAD, TREE_LEAF);
    assert_leaf(BARE, TREE_LEAF);
    assert_leaf(ERASED, TREE_LEAF);
    assert_leaf(THREE, THREE_LEAF);
    assert_leaf(THREE_BUT_SECOND, THREE_LEAF);
}

/* This includes the bytes that erasing writes anew, such as the tags of a part. */
static void every_changed_byte_changes_the_leaf(void **state)
{
    struct payload payload = payload_of(THREE);
    uint8_t right[SHA256_SIZE];
    uint8_t leaf[SHA256_SIZE];
    (void)state;
    leaf_of(all_of(&payload), right);
    for (size_t at = 0; at < payload.size; at++) {
        for (unsigned change = 1; change <= UINT8_MAX; change++) {
            payload.data[at] ^= (uint8_t)change;
            leaf_of(all_of(&payload), leaf);
            assert_memory_not_equal(leaf, right, SHA256_SIZE);
            payload.data[at] ^= (uint8_t)change;
        }
    }
}

/* ---- erased records ---- */

static bool is_in_mask(void *context, size_t part)
{
    return (*(const unsigned *)context >> (part - 1) % 8 & 1) != 0;
}

/* Erases the parts whose bits are set. Returns the status, and sets *count to their number. */
static int erase(struct payload *payload, bool is_erased, unsigned mask, size_t *count)
{
    struct buffer out = {0};
    const struct erased_plan order = {
        .payload = all_of(payload), .is_erased = is_erased, .covers = is_in_mask, .context = &mask};
    const int status = erased_make(&order, &out, count);
    if (status == STATUS_OK && *count > 0) {
        assert_true(out.size <= PAYLOAD_MAX);
        memcpy(payload->data, buffer_bytes(&out).data, out.size);
        payload->size = out.size;
    }
    buffer_deinit(&out);
    return status;
}

static void assert_cannot_be_erased(struct bytes bytes, bool is_erased)
{
    struct payload payload = {.size = bytes.size};
    size_t count;
    memcpy(payload.data, bytes.data, bytes.size);
    assert_int_equal(erase(&payload, is_erased, 0, &count), STATUS_OK);
    assert_int_equal(erase(&payload, is_erased, 1, &count), STATUS_MALFORMED);
}

static void an_erased_record_is_the_vector_and_stays_it(void **state)
{
    struct payload payload = payload_of(PAYLOAD);
    const struct payload wanted = payload_of(ERASED);
    size_t count;
    (void)state;
    assert_int_equal(erase(&payload, false, 1, &count), STATUS_OK);
    assert_int_equal(count, 1);
    assert_true(bytes_equal(all_of(&payload), all_of(&wanted)));
    assert_int_equal(erase(&payload, true, 1, &count), STATUS_OK);
    assert_int_equal(count, 0);
}

static void two_erasures_give_the_same_record_as_one(void **state)
{
    const struct payload first = payload_of(THREE);
    struct payload twice = first;
    struct payload once = first;
    uint8_t hash[SHA256_SIZE];
    size_t count;
    (void)state;
    assert_int_equal(erase(&twice, false, 4, &count), STATUS_OK);
    assert_int_equal(erase(&twice, true, 5, &count), STATUS_OK);
    assert_int_equal(count, 1);
    assert_int_equal(erase(&once, false, 5, &count), STATUS_OK);
    assert_true(bytes_equal(all_of(&twice), all_of(&once)));
    sha256_of(all_of(&first), hash);
    assert_memory_equal(erased_first_hash(all_of(&twice)), hash, SHA256_SIZE);
}

static void a_payload_with_an_odd_end_is_not_erased(void **state)
{
    struct payload payload = payload_of(PAYLOAD);
    (void)state;
    assert_cannot_be_erased(all_of(&payload), true); /* It lacks field 12. */
    payload.data[payload.size++] = 0xff;
    assert_cannot_be_erased(all_of(&payload), false);
}

static void an_erased_record_with_any_changed_byte_is_another_entry(void **state)
{
    const struct payload first = payload_of(PAYLOAD);
    struct payload erased = payload_of(ERASED);
    (void)state;
    assert_true(erased_are_same(all_of(&first), false, all_of(&erased), true));
    for (size_t at = 0; at < erased.size; at++) {
        erased.data[at] ^= 1;
        assert_false(erased_are_same(all_of(&first), false, all_of(&erased), true));
        erased.data[at] ^= 1;
    }
}

/* ---- odd payloads ---- */

/* Each would give the leaf of PAYLOAD, if erasing only decoded the part and wrote it anew. */
static void nothing_hides_in_a_part(void **state)
{
    static const char *const forms[] = {
        /* With key_epoch. */
        ("0a0564726166741a2b090700000000000000100120012a1c000102030405060708090a0b0c0d0e0fd098d0b2"
         "d0b0d0bdd0bed0b22001"),
        /* With a field twice. */
        ("0a0564726166741a2b090700000000000000100210012a1c000102030405060708090a0b0c0d0e0fd098d0b2"
         "d0b0d0bdd0bed0b22001"),
        /* With another order. */
        ("0a0564726166741a2910010907000000000000002a1c000102030405060708090a0b0c0d0e0fd098d0b2d0b0"
         "d0bdd0bed0b22001"),
        /* With a basis of 257. */
        ("0a0564726166741a2a0907000000000000001081022a1c000102030405060708090a0b0c0d0e0fd098d0b2d0"
         "b0d0bdd0bed0b22001"),
        /* With a second text. */
        ("0a0564726166741a2c09070000000000000010012a01782a1c000102030405060708090a0b0c0d0e0fd098d0"
         "b2d0b0d0bdd0bed0b22001"),
    };
    uint8_t leaf[SHA256_SIZE];
    const struct payload right = payload_of(TREE_LEAF);
    (void)state;
    for (size_t i = 0; i < sizeof forms / sizeof *forms; i++) {
        const struct payload payload = payload_of(forms[i]);
        assert_true(tree_leaf_is_bare(all_of(&payload)));
        assert_cannot_be_erased(all_of(&payload), false);
        leaf_of(all_of(&payload), leaf);
        assert_memory_not_equal(leaf, right.data, SHA256_SIZE);
    }
}

/* The node relies on this: for a bare payload it takes the leaf of the digest. */
static void assert_properties(struct bytes payload)
{
    struct buffer bare = {0};
    uint8_t leaf[SHA256_SIZE];
    uint8_t other[SHA256_SIZE];
    assert_int_equal(tree_leaf_erase(payload, NULL, NULL, &bare), STATUS_OK);
    assert_true(tree_leaf_is_bare(buffer_bytes(&bare)));
    assert_int_equal(tree_leaf_is_bare(payload), bytes_equal(buffer_bytes(&bare), payload));
    leaf_of(payload, leaf);
    const struct record record = {
        .index = INDEX, .kind = RECORD_COMMAND, .payload = buffer_bytes(&bare)};
    leaf_hash(1, &record, zeros, other);
    assert_memory_equal(leaf, other, SHA256_SIZE);
    buffer_deinit(&bare);
}

static void any_bytes_have_the_leaf_of_their_bare_form(void **state)
{
    struct random_stream random = {1};
    (void)state;
    for (unsigned round = 0; round < ROUNDS; round++) {
        struct payload payload = payload_of(round % 2 == 0 ? THREE : ERASED);
        for (unsigned changes = random_below(&random, 4); changes > 0; changes--) {
            payload.data[random_below(&random, (unsigned)payload.size)] =
                (uint8_t)random_next(&random);
        }
        payload.size -= round % 5 == 0 ? random_below(&random, (unsigned)payload.size) : 0;
        assert_properties(all_of(&payload));
        const struct payload before = payload;
        const bool is_erased = round % 3 == 0;
        size_t count;
        if (erase(&payload, is_erased, random_below(&random, 8), &count) == STATUS_OK &&
            count > 0) {
            assert_true(erased_are_same(all_of(&before), is_erased, all_of(&payload), true));
        }
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(erasing_gives_the_vectors),
        cmocka_unit_test(erasing_changes_no_leaf),
        cmocka_unit_test(every_changed_byte_changes_the_leaf),
        cmocka_unit_test(an_erased_record_is_the_vector_and_stays_it),
        cmocka_unit_test(two_erasures_give_the_same_record_as_one),
        cmocka_unit_test(a_payload_with_an_odd_end_is_not_erased),
        cmocka_unit_test(an_erased_record_with_any_changed_byte_is_another_entry),
        cmocka_unit_test(nothing_hides_in_a_part),
        cmocka_unit_test(any_bytes_have_the_leaf_of_their_bare_form),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
