/* What the printed act of an erasure says of its texts. */
#include "base/uuid.h"
#include "node/erasure/sheets.h"
#include "proto/codec/encode.h"
#include "tests/lib/test.h"

static bool says(uint32_t erased_before, const char *words)
{
    static const uint8_t cluster[UUID_SIZE];
    static const struct cluster_erasure progress = {.is_complete = true};
    Zhurnal__V1__TextCount count = ZHURNAL__V1__TEXT_COUNT__INIT, *list = &count;
    Zhurnal__V1__CountTextsResponse counts = ZHURNAL__V1__COUNT_TEXTS_RESPONSE__INIT;
    Zhurnal__V1__TextsBlocked block = ZHURNAL__V1__TEXTS_BLOCKED__INIT;
    Zhurnal__V1__Recording recording = ZHURNAL__V1__RECORDING__INIT;
    Zhurnal__V1__Erasure erasure = ZHURNAL__V1__ERASURE__INIT;
    Zhurnal__V1__GetActResponse act = ZHURNAL__V1__GET_ACT_RESPONSE__INIT;
    count.category = ZHURNAL__V1__TEXT_CATEGORY__TEXT_CATEGORY_NOTE;
    count.texts = 5;
    count.erased_before = erased_before;
    counts.counts = &list;
    block.categories = &count.category;
    counts.n_counts = block.n_categories = 1;
    erasure.block = &block;
    erasure.blocked = erasure.erased = &recording;

    const struct sheets_facts facts = {
        .erasure = &erasure, .counts = &counts, .progress = &progress, .cluster = cluster};
    struct arena arena;
    struct bytes encoded;
    arena_init(&arena, SIZE_MAX);
    assert_true(sheets_make(&facts, &arena, &act));
    assert_true(encode_message(&act.base, &arena, &encoded));
    const bool is_said = memmem(encoded.data, encoded.size, words, strlen(words)) != NULL;
    arena_reset(&arena);
    return is_said;
}

static void a_second_act_says_how_many_texts_were_gone_before(void **state)
{
    (void)state;
    assert_true(says(3, "(текстов: 5)"));
    assert_true(says(3, "из них уничтожено по прежним актам: 3"));
    assert_false(says(0, "по прежним актам"));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_second_act_says_how_many_texts_were_gone_before)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
