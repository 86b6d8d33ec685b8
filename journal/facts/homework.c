#include "journal/facts/homework.h"

#include "journal/entry/costs.h"
#include "journal/entry/submission.h"
#include "journal/facts/row.h"
#include "proto/short_names.h"

enum { PUPIL_SIZE = 8 };

static struct bytes encode_key(
    uint64_t school, uint64_t index, uint32_t offset, uint8_t key[FACTS_KEY_SIZE])
{
    uint8_t *at = row_put_u64(key, school);
    at = row_put_u8(at, ROW_HOMEWORK_PUPILS);
    at = row_put_u64(at, index);
    at = row_put_u64(at, offset);
    return bytes_of(key, (size_t)(at - key));
}

void homework_put_pupils(
    struct facts *facts, uint64_t index, uint32_t offset, const Zhurnal__V1__HomeworkSet *set)
{
    assert(set->n_pupils > 0);

    uint8_t key[FACTS_KEY_SIZE];
    uint8_t value[SUBMISSION_LESSON_PUPILS_MAX * PUPIL_SIZE];
    uint8_t *at = value;
    /* The rules refuse a longer list, but an export does not validate the entries that it
     * receives. */
    for (size_t i = 0; i < set->n_pupils && i < SUBMISSION_LESSON_PUPILS_MAX; i++) {
        at = row_put_u64(at, set->pupils[i]);
    }
    checked_put(facts->txn, facts->table, encode_key(facts->school, index, offset, key),
        bytes_of(value, (size_t)(at - value)));
}

void homework_get_pupils(
    struct facts *facts, const struct fact *fact, Zhurnal__V1__HomeworkSet *set)
{
    assert(fact->kind == KIND(HOMEWORK_SET));

    uint8_t room[FACTS_KEY_SIZE];
    const struct bytes key = fact->text.whole_index != 0
        ? encode_key(facts->school, fact->text.whole_index, fact->text.whole_offset, room)
        : encode_key(facts->school, fact->index, fact->offset, room);
    struct bytes value;
    if (!checked_get(facts->txn, facts->table, key, &value)) {
        return; /* The homework is for all pupils, or txn has failed. */
    }
    size_t count = value.size / PUPIL_SIZE;
    set->pupils =
        arena_alloc_as(facts->arena, count * sizeof *set->pupils, count * COST_HOMEWORK_PUPIL);
    if (set->pupils == NULL) {
        txn_fail(facts->txn, facts->arena->status);
        return;
    }
    struct row_reader reader = row_reader_of(value);
    while (set->n_pupils < count) {
        set->pupils[set->n_pupils++] = row_get_u64(&reader);
    }
}
