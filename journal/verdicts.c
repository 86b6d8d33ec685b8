#include "journal/verdicts.h"

#include "journal/entry/costs.h"
#include "journal/facts/row.h"

#include <assert.h>

enum {
    KEY_SIZE = 8,
    /* Flags in the first byte of an encoded verdicts_place: several events; row.b is repeated. */
    HAS_MORE = 0x80,
    SAME_B = 0x40,
    PLACE_MAX = 1 + 4 * ROW_NUMBER_MAX,
    RUN_MAX = 1 + 3 * ROW_NUMBER_MAX,
    VERDICT_MAX = 1 + SHA256_SIZE + 8 * ROW_NUMBER_MAX, /* A verdict without its runs. */
};

/* ---- places ---- */

static_assert((int)ROW_KINDS <= (int)SAME_B, "a kind and two flags share a byte");

bool verdicts_encode_places(
    const struct verdicts_place *places, size_t count, struct arena *arena, struct bytes *encoded)
{
    uint8_t *start = arena_take_as(arena, count * PLACE_MAX, count * COST_STORED_PLACE);
    uint8_t *at = start;
    for (size_t i = 0; start != NULL && i < count; i++) {
        const struct verdicts_place *place = &places[i];
        uint64_t more = (uint64_t)place->last - place->first;
        bool same_b = i > 0 && place->row.b == places[i - 1].row.b;
        at = row_put_u8(
            at, (uint8_t)(place->row.kind | (more > 0 ? HAS_MORE : 0U) | (same_b ? SAME_B : 0U)));
        at = row_put_number(at, place->first);
        at = more > 0 ? row_put_number(at, more) : at;
        at = row_put_number(at, place->row.a);
        at = same_b ? at : row_put_number(at, place->row.b);
    }
    *encoded = bytes_of(start, (size_t)(at - start));
    return start != NULL;
}

bool verdicts_next_place(struct bytes *rest, uint64_t school, uint32_t event, struct fact_row *row)
{
    struct row_reader reader = row_reader_of(*rest);
    bool found = false;
    while (!found && reader.rest.size > 0) {
        uint8_t head = row_get_u8(&reader);
        uint64_t first = row_get_number(&reader);
        uint64_t last = first + ((head & HAS_MORE) != 0 ? row_get_number(&reader) : 0);
        row->school = school;
        row->kind = head & (SAME_B - 1);
        row->a = row_get_number(&reader);
        if ((head & SAME_B) == 0) {
            row->b = row_get_number(&reader);
        }
        found = event >= first && event <= last && !reader.malformed;
    }
    *rest = reader.rest;
    return found;
}

/* ---- writing ---- */

static bool is_same(const struct event_verdict *a, const struct event_verdict *b)
{
    return a->timeliness == b->timeliness && a->due_at_ms == b->due_at_ms &&
        a->warnings == b->warnings;
}

static size_t run_at(const struct verdict *verdict, size_t start)
{
    size_t end = start + 1;
    while (end < verdict->count && is_same(&verdict->events[start], &verdict->events[end])) {
        end++;
    }
    return end - start;
}

static uint8_t *put_runs(uint8_t *at, const struct verdict *verdict)
{
    at = row_put_number(at, verdict->count);
    for (size_t i = 0, length; i < verdict->count; i += length) {
        length = run_at(verdict, i);
        at = row_put_number(at, length);
        at = row_put_u8(at, verdict->events[i].timeliness);
        at = row_put_number(at, (uint64_t)verdict->events[i].due_at_ms);
        at = row_put_number(at, verdict->events[i].warnings);
    }
    return at;
}

static uint8_t *put_verdict(uint8_t *at, const struct verdict *verdict)
{
    at = row_put_u8(at, (uint8_t)verdict->outcome);
    at = row_put_number(at, verdict->school);
    at = row_put_number(at, verdict->school_index);
    at = row_put(at, verdict->school_chain, SHA256_SIZE);
    if (verdict->outcome != VERDICT_ACCEPTED) {
        at = row_put_number(at, verdict->rule);
        at = row_put_number(at, verdict->event);
        at = row_put_number(at, verdict->about);
        at = row_put_number(at, verdict->kind);
        at = row_put_number(at, verdict->first_index);
    }
    return put_runs(at, verdict);
}

void verdicts_add(struct txn *txn, struct checked_table table, uint64_t index,
    const struct verdict *verdict, const struct verdicts_draft *draft, struct arena *arena)
{
    uint8_t key[KEY_SIZE];
    uint8_t size[ROW_NUMBER_MAX];
    size_t size_size = (size_t)(row_put_number(size, draft->places.size) - size);
    uint8_t *start = arena_take_as(arena, VERDICT_MAX + verdict->count * RUN_MAX,
        COST_STORED_VERDICT + verdict->count * COST_STORED_EVENT_VERDICT);
    if (start == NULL) {
        txn_fail(txn, STATUS_NO_MEMORY);
        return;
    }
    size_t rest = (size_t)(put_verdict(start, verdict) - start);
    size_t row_size = SHA256_SIZE + size_size + draft->places.size + rest;
    put_u64_be(key, index);
    uint8_t *row = checked_append_room(txn, table, bytes_of(key, sizeof key), row_size);
    if (row != NULL) {
        uint8_t *at = row_put(row, draft->hash, SHA256_SIZE);
        at = row_put(row_put(at, size, size_size), draft->places.data, draft->places.size);
        at = row_put(at, start, rest);
        assert(at == row + row_size);
        checked_seal(txn, table, bytes_of(key, sizeof key), row, row_size);
    }
}

/* ---- reading ---- */

static bool get_row(
    struct txn *txn, struct checked_table table, uint64_t index, struct row_reader *reader)
{
    uint8_t key[KEY_SIZE];
    struct bytes row = {0};
    put_u64_be(key, index);
    bool found = checked_get(txn, table, bytes_of(key, sizeof key), &row);
    *reader = row_reader_of(row);
    reader->malformed = !found;
    return found;
}

/* Fails the transaction and returns false if the row from get_row() is malformed or missing. */
static bool succeeds(struct txn *txn, struct checked_table table, const struct row_reader *reader)
{
    if (reader->malformed) {
        checked_fail(txn, table);
    }
    return !reader->malformed;
}

static void get_draft(struct row_reader *reader, struct verdicts_draft *draft)
{
    row_get_bytes(reader, draft->hash, SHA256_SIZE);
    uint64_t size = row_get_number(reader);
    draft->places = row_get_slice(reader, size);
}

static void get_head(struct row_reader *reader, struct verdict *verdict)
{
    *verdict = (struct verdict){.outcome = row_get_u8(reader)};
    verdict->school = row_get_number(reader);
    verdict->school_index = row_get_number(reader);
    row_get_bytes(reader, verdict->school_chain, SHA256_SIZE);
    if (verdict->outcome != VERDICT_ACCEPTED) {
        verdict->rule = (uint32_t)row_get_number(reader);
        verdict->event = (uint32_t)row_get_number(reader);
        verdict->about = row_get_number(reader);
        verdict->kind = (uint32_t)row_get_number(reader);
        verdict->first_index = row_get_number(reader);
    }
}

/* Expands the runs into one verdict for each event. */
static void get_events(struct row_reader *reader, struct event_verdict *events, size_t count)
{
    for (size_t i = 0; i < count && !reader->malformed;) {
        uint64_t length = row_get_number(reader);
        struct event_verdict event = {.timeliness = row_get_u8(reader)};
        event.due_at_ms = (int64_t)row_get_number(reader);
        event.warnings = (uint32_t)row_get_number(reader);
        reader->malformed |= length == 0 || length > count - i;
        for (; !reader->malformed && length > 0; length--) {
            events[i++] = event;
        }
    }
}

bool verdicts_get(struct txn *txn, struct checked_table table, uint64_t index, struct arena *arena,
    struct verdict *verdict)
{
    struct row_reader reader;
    struct verdicts_draft draft;
    get_row(txn, table, index, &reader);
    get_draft(&reader, &draft);
    get_head(&reader, verdict);
    verdict->count = row_get_number(&reader);
    verdict->events = arena_alloc(arena, verdict->count * sizeof *verdict->events);
    if (verdict->events == NULL) {
        txn_fail(txn, STATUS_NO_MEMORY);
        return false;
    }
    get_events(&reader, verdict->events, verdict->count);
    return succeeds(txn, table, &reader);
}

bool verdicts_get_draft(
    struct txn *txn, struct checked_table table, uint64_t index, struct verdicts_draft *draft)
{
    struct row_reader reader;
    get_row(txn, table, index, &reader);
    get_draft(&reader, draft);
    return succeeds(txn, table, &reader);
}
