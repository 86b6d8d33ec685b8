#include "journal/facts/blocks.h"

#include "base/integer.h"
#include "journal/facts/gather.h"
#include "proto/short_names.h"

/* In the key of a ROW_BLOCKS row, the second id is one of these. It says what the first id is. */
enum { OF_PERSON, OF_ENTRY, OF_ALL };

/* Uses the second half of the UUID, which is random. The id of a row must never be 0. */
static uint64_t id_of_entry(const uint8_t entry_id[16])
{
    return get_u64_be(entry_id + 8) | 1;
}

struct fact_list blocks_of_person(struct facts *facts, uint64_t person)
{
    return facts_with_history(facts, ROW_BLOCKS, person, OF_PERSON);
}

struct fact_list blocks_of_entry(struct facts *facts, const uint8_t entry_id[16])
{
    return facts_with_history(facts, ROW_BLOCKS, id_of_entry(entry_id), OF_ENTRY);
}

struct fact_list blocks_of_all(struct facts *facts)
{
    return facts_with_history(facts, ROW_BLOCKS, 1, OF_ALL);
}

static bool is_first(const struct fact *fact)
{
    return fact->block.fact_count > 0;
}

void blocks_rows(struct fact_rows *rows, const struct fact *fact)
{
    if (fact->block.person != 0) {
        fact_rows_add(rows, ROW_BLOCKS, fact->block.person, OF_PERSON);
    } else if (fact->block.has_entry_id) {
        fact_rows_add(rows, ROW_BLOCKS, id_of_entry(fact->block.entry_id), OF_ENTRY);
    } else {
        fact_rows_add(rows, ROW_BLOCKS, 1, OF_ALL);
    }
    if (is_first(fact)) {
        fact_rows_add(rows, ROW_NEWEST_BLOCK, fact->kind, 0);
    }
}

const struct fact *blocks_newest(struct facts *facts, uint16_t kind)
{
    return facts_with_history(facts, ROW_NEWEST_BLOCK, kind, 0).at;
}

struct fact_list blocks_list(struct facts *facts, uint16_t kind)
{
    return facts_gather(facts, ROW_BLOCKS, kind, is_first);
}

const struct fact *blocks_erasure_of(struct facts *facts, const struct fact *block)
{
    struct fact_rows rows = {.school = facts->school};
    blocks_rows(&rows, block);
    FOR_EACH_FACT_IN (erasure_record, facts, facts_stored(facts, &rows.at[0]), KIND(TEXTS_ERASED)) {
        if (erasure_record->block.number == block->block.number) {
            return erasure_record;
        }
    }
    return NULL;
}

void blocks_describe(const Zhurnal__V1__TextsBlocked *event, uint64_t person, struct fact *fact)
{
    bool is_narrower = event->before_index != 0 && event->before_index < fact->index;
    fact->block.person = person;
    fact->block.before_index = is_narrower ? event->before_index : fact->index;
    fact->block.has_entry_id = event->entry_id.len == sizeof fact->block.entry_id;
    if (fact->block.has_entry_id) {
        memcpy(fact->block.entry_id, event->entry_id.data, sizeof fact->block.entry_id);
    }
    fact->block.categories = 0;
    for (size_t i = 0; i < event->n_categories; i++) {
        uint32_t category = (uint32_t)event->categories[i];
        if (category <= ZHURNAL__V1__TEXT_CATEGORY__TEXT_CATEGORY_NOTE) {
            fact->block.categories |= (uint8_t)(1U << category);
        }
    }
}
