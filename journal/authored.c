#include "journal/authored.h"

#include "journal/facts/accounts.h"
#include "journal/facts/row.h"

enum {
    PREFIX_SIZE = 8 + 1 + 8,
    KEY_SIZE = PREFIX_SIZE + 8 + 8,
    /* A row's list is closed at this many bytes. It is short, because each entry rewrites it. */
    VALUE_FULL = 300,
};

static struct bytes make_key(
    uint8_t key[KEY_SIZE], const struct facts *facts, uint64_t person, uint64_t day, uint64_t index)
{
    uint8_t *at = row_put_u64(row_put_u8(row_put_u64(key, facts->school), ROW_AUTHORED), person);
    (void)row_put_u64(row_put_u64(at, day), index);
    return bytes_of(key, KEY_SIZE);
}

void authored_note(struct facts *facts, const struct entry *entry, uint64_t index)
{
    const Zhurnal__V1__Actor *actor = entry->draft->actor;
    if (actor == NULL || actor->person == 0 || actor->role == ZHURNAL__V1__ROLE__ROLE_GUARDIAN ||
        actor->role == ZHURNAL__V1__ROLE__ROLE_PUPIL) {
        return;
    }
    uint8_t open_room[KEY_SIZE], full_room[KEY_SIZE];
    uint8_t value[VALUE_FULL + 3 * ROW_NUMBER_MAX];
    struct bytes old = {0};
    const struct checked_table table = facts_table(facts, ROW_AUTHORED);
    const struct bytes open = make_key(open_room, facts, actor->person, UINT64_MAX, UINT64_MAX);
    if (checked_get(facts->txn, table, open, &old) && old.size >= VALUE_FULL) {
        checked_fail(facts->txn, table);
        return;
    }
    uint8_t *at = row_put_number(row_put(value, old.data, old.size), index);
    at = row_put_number(at, (uint64_t)entry->recorded_at_ms);
    at = row_put_number(at, entry_session(entry->payload));
    size_t size = (size_t)(at - value);
    if (size >= VALUE_FULL) {
        checked_put(facts->txn, table,
            make_key(full_room, facts, actor->person, accounts_day(entry->recorded_at_ms), index),
            bytes_of(value, size));
        size = 0;
    }
    checked_put(facts->txn, table, open, bytes_of(value, size));
}

void authored_each(
    struct facts *facts, uint64_t person, int64_t since_ms, authored_cb each, void *arg)
{
    uint8_t from[KEY_SIZE];
    struct checked_walk walk;
    struct bytes key, value;
    bool goes_on = true;
    checked_walk_open(&walk, facts->txn, facts->table,
        make_key(from, facts, person, accounts_day(since_ms), 0), PREFIX_SIZE);
    while (goes_on && checked_walk_next(&walk, &key, &value)) {
        for (struct row_reader row = row_reader_of(value); goes_on && row.rest.size > 0;) {
            struct authored_entry entry = {.index = row_get_number(&row)};
            entry.recorded_at_ms = (int64_t)row_get_number(&row);
            entry.session = row_get_number(&row);
            goes_on = entry.recorded_at_ms < since_ms || each(arg, &entry);
        }
    }
    checked_walk_close(&walk);
}

bool authored_is_disowned(struct facts *facts, uint64_t person, uint64_t session, uint64_t index)
{
    FOR_EACH_FACT (fact, facts, ROW_DISOWNED, person, ANY_KIND) {
        if (fact->session.id == session && index >= fact->session.from_index &&
            (fact->session.to_index == 0 || index <= fact->session.to_index)) {
            return true;
        }
    }
    return false;
}
