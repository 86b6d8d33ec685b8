#include "journal/rules/import_turns.h"

#include "proto/codec/field_bytes.h"

static_assert(sizeof(struct fact){0}.ids == ENTRY_ID_SIZE, "a fact holds an entry id");

void import_turns_last_entry(struct facts *facts, uint8_t id[ENTRY_ID_SIZE])
{
    const struct fact_list list = facts_with_history(facts, ROW_LAST_IMPORT, 0, 0);
    memset(id, 0, ENTRY_ID_SIZE);
    if (list.count > 0) {
        memcpy(id, list.at[0].ids, ENTRY_ID_SIZE);
    }
}

bool import_turns_check(struct validation *j)
{
    const Zhurnal__V1__Draft *draft = j->entry->draft;
    uint8_t last[ENTRY_ID_SIZE];
    if (draft->last_load.len == 0) {
        return true;
    }
    /* Without this check, anybody who may write could make the school's running import fail. */
    if (draft->actor == NULL || (BY_OFFICE & 1U << draft->actor->role) == 0) {
        return validator_refuse(j, RULE_ROLE_MAY_NOT);
    }
    import_turns_last_entry(j->facts, last);
    return bytes_equal(field_bytes(draft->last_load), bytes_of(last, sizeof last)) ||
        validator_refuse(j, RULE_LOAD_OUTDATED);
}

void import_turns_note_entry(struct facts *facts, const Zhurnal__V1__Draft *draft, uint64_t index)
{
    struct fact_rows rows = {.school = facts->school};
    struct fact fact;
    if (draft->last_load.len == 0) {
        return;
    }
    fact_clear(&fact);
    fact.index = index;
    memcpy(fact.ids, draft->entry_id.data, ENTRY_ID_SIZE);
    fact_rows_add_one(&rows, ROW_LAST_IMPORT);
    (void)facts_add(facts, &fact, &rows, false); /* The row is never full. */
}
