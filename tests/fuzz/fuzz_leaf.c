/* The payload of an entry, as the tree of its school hashes it. The bits of the first byte say
 * which parts keep their text. */
#include "proto/proof/erased.h"
#include "proto/proof/tree_leaf.h"
#include "tests/fuzz/input.h"

static bool keeps(void *context, size_t part)
{
    return (*(const uint8_t *)context >> (part - 1) % 8 & 1) != 0;
}

static void leaf_of(struct bytes payload, uint8_t leaf[SHA256_SIZE])
{
    static const uint8_t verdict_hash[SHA256_SIZE];
    const struct tree_entry entry = {
        .group = 1, .index = 2, .payload = payload, .verdict_hash = verdict_hash};
    tree_leaf_of(&entry, leaf);
}

static void expect_same_leaf(struct bytes payload, struct bytes erased)
{
    uint8_t before[SHA256_SIZE];
    uint8_t after[SHA256_SIZE];
    leaf_of(payload, before);
    leaf_of(erased, after);
    expect(memcmp(before, after, SHA256_SIZE) == 0);
}

/* Here the bits say which parts go. */
static void make_record(struct bytes payload, bool is_erased, uint8_t covered)
{
    struct buffer out = {0};
    size_t count;
    const struct erased_plan plan = {
        .payload = payload, .is_erased = is_erased, .covers = keeps, .context = &covered};
    if (erased_make(&plan, &out, &count) == STATUS_OK && count > 0) {
        expect_same_leaf(payload, buffer_bytes(&out));
        expect(erased_are_same(payload, is_erased, buffer_bytes(&out), true));
    }
    buffer_deinit(&out);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    if (size == 0) {
        return 0;
    }
    uint8_t kept = data[0];
    const struct bytes payload = bytes_of(data + 1, size - 1);
    struct buffer bare = {0};
    struct buffer partly = {0};
    expect(tree_leaf_erase(payload, NULL, NULL, &bare) == STATUS_OK);
    expect(tree_leaf_erase(payload, keeps, &kept, &partly) == STATUS_OK);
    expect(tree_leaf_is_bare(buffer_bytes(&bare)));
    expect(tree_leaf_is_bare(payload) == bytes_equal(payload, buffer_bytes(&bare)));
    expect_same_leaf(payload, buffer_bytes(&bare));
    expect_same_leaf(payload, buffer_bytes(&partly));
    make_record(payload, false, kept);
    make_record(payload, true, kept);
    buffer_deinit(&bare);
    buffer_deinit(&partly);
    return 0;
}
