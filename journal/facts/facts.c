#include "journal/facts/facts.h"

#include "journal/entry/costs.h"
#include "journal/facts/merges.h"
#include "journal/facts/packed.h"
#include "journal/facts/row.h"
#include "proto/short_names.h"
#include <zhurnal/v1/entry.pb-c.h>

#include <string.h>

struct loaded_row {
    struct fact_row row;
    struct fact *list;
    uint32_t count, capacity;
    bool is_changed;
    uint32_t unpacked;       /* How many facts are in the list while `packed` is not empty. */
    struct bytes packed;     /* The facts that are still packed. Borrowed from `row_cache`. */
    uint64_t turn;           /* The value of facts->turn when an entry last asked for this row. */
    struct loaded_row *next; /* The next row in the same bucket. */
    struct loaded_row *next_changed; /* The list of changed rows, latest first. */
    struct fact_list merged;         /* The row with merges of persons applied (merges_show()). */
    uint64_t merged_at;              /* A version number of `merged`. 0: it must be made again. */
};

enum {
    /* The next two never change: they affect whether an entry reaches its memory limit. */
    ROOM_TO_GROW = 4,
    BUCKET_BITS_FIRST = 6,

    KIND_PREFIX = 8 + 1, /* The bytes of school and kind at the start of a key. */
};

void facts_init(struct facts *facts, struct txn *txn, struct checked_table table,
    struct arena *arena, uint64_t school)
{
    *facts = (struct facts){.txn = txn,
        .table = table,
        .arena = arena,
        .school = school,
        .own.arena = arena,
        .brief.arena = arena,
        .shared.arena = arena};
}

void facts_init_validator(
    struct facts *facts, struct checked_table table, struct arena *shared, struct row_cache *kept)
{
    facts_init(facts, NULL, table, shared, 0);
    facts->row_cache = kept;
}

static void forget_recent(struct facts *facts)
{
    memset(facts->recent, 0, sizeof facts->recent);
}

void facts_next(struct facts *facts, struct txn *txn, struct arena *arena, uint64_t school)
{
    assert(facts->changed == NULL);

    facts->txn = txn;
    facts->arena = arena;
    facts->school = school;
    facts->own = (struct facts_rows){.arena = arena};
    row_cache_next(facts->row_cache);
    facts->brief = (struct facts_rows){.arena = &facts->row_cache->unpacked};
    facts->turn++;
    facts->merges.is_read = false;
    forget_recent(facts);
}

static struct bytes encode_key(const struct fact_row *row, uint8_t key[FACTS_KEY_SIZE])
{
    assert(row->b == 0 || fact_row_has_two_ids(row->kind));

    uint8_t *at = row_put_u64(key, row->school);
    at = row_put_u8(at, (uint8_t)row->kind);
    at = row_put_u64(at, row->a);
    at = fact_row_has_two_ids(row->kind) ? row_put_u64(at, row->b) : at;
    return bytes_of(key, (size_t)(at - key));
}

struct checked_table facts_table(const struct facts *facts, enum fact_row_kind kind)
{
    static const uint8_t regions[ROW_KINDS] = {
        [ROW_LESSON] = 1, [ROW_DAYS] = 2, [ROW_AUTHORED] = 3};
    struct checked_table table = facts->table;
    table.table.region = regions[kind];
    return table;
}

/* Allocates room for the facts of a stored row. Returns NULL if txn has failed. */
static struct fact *take_list(struct facts *facts, struct arena *arena, struct bytes packed)
{
    size_t count = packed_count(packed);
    struct fact *list = arena_take_as(arena, count * sizeof *list, count * COST_FACT);
    if (list == NULL) {
        txn_fail(facts->txn, arena->status);
    }
    return list;
}

/* Unpacks the facts of a stored row. If txn has failed, it returns NULL, and *count is 0. */
static struct fact *read_row(struct facts *facts, struct arena *arena, const struct fact_row *row,
    struct bytes packed, size_t *count)
{
    struct fact *list = take_list(facts, arena, packed);
    if (list != NULL && !packed_read(row, packed, list)) {
        checked_fail(facts->txn, facts->table);
        list = NULL;
    }
    *count = list != NULL ? packed_count(packed) : 0;
    if (facts->last_index != 0) {
        *count = fact_cut_row(row->kind, list, *count, facts->last_index);
    }
    return list;
}

/* ---- for cached parts of answers (cache.h) ---- */

/* Makes one key for all days and lessons of a page. A cached part of an answer depends on hundreds
 * of such rows, too many to list. No real row has this key. */
static struct bytes encode_page(uint64_t school, uint64_t page, uint8_t key[FACTS_KEY_SIZE])
{
    return encode_key(&(struct fact_row){.school = school, .kind = ROW_DAYS, .a = page}, key);
}

/* Returns the next page that the row belongs to, from fact number *at on, or 0. A lesson's row may
 * have several, because a voided lesson may be recorded again on another page. */
static uint64_t next_page(const struct loaded_row *row, size_t *at)
{
    if (row->row.kind == ROW_DAYS) {
        return (*at)++ == 0 ? row->row.b : 0;
    }
    while (row->row.kind == ROW_LESSON && *at < row->count) {
        const struct fact *fact = &row->list[(*at)++];
        if (fact->kind == KIND(LESSON_HELD) && fact->lesson.page != 0) {
            return fact->lesson.page;
        }
    }
    return 0;
}

static void note_read(const struct facts *facts, const struct loaded_row *row)
{
    uint8_t key[FACTS_KEY_SIZE];
    size_t at = 0;
    uint64_t page = next_page(row, &at);
    if (page != 0) {
        cache_note_row(facts->table.rows, encode_page(row->row.school, page, key));
    } else if (row->row.kind == ROW_LESSON) {
        /* This lesson has no page yet, but may get one, so the answer must not be cached. */
        cache_note_search(facts->table.rows, encode_key(&row->row, key), 0);
    } else {
        cache_note_row(facts->table.rows, encode_key(&row->row, key));
    }
}

/* Returns the table for writing this row. For a lesson or a day, the cache notes its page. */
static struct checked_table table_for(const struct facts *facts, const struct loaded_row *row)
{
    struct checked_table table = facts_table(facts, row->row.kind);
    uint8_t key[FACTS_KEY_SIZE];
    size_t at = 0;
    for (uint64_t page = next_page(row, &at); page != 0; page = next_page(row, &at)) {
        cache_note_change(
            facts->table.cache, encode_page(row->row.school, page, key), txn_number(facts->txn));
        table.cache = NULL;
    }
    return table;
}

/* ---- rows in memory ---- */

/* Only rows in `shared` stay unpacked between entries. Other kinds up to ROW_PERSON are charged as
 * if they did, so that an entry hits its memory limit where it did in old versions. */
static struct facts_rows *rows_of(struct facts *facts, enum fact_row_kind kind)
{
    if (kind <= ROW_SUBJECT || kind == ROW_PAGES_OF || kind == ROW_MERGES) {
        return &facts->shared;
    }
    return kind <= ROW_PERSON ? &facts->brief : &facts->own;
}

static struct loaded_row **bucket_of(const struct facts_rows *rows, const struct fact_row *row)
{
    return &rows->buckets[fact_row_hash(row) >> (64 - rows->bucket_bits)];
}

/* Makes room for one more row. False: no memory. */
static bool grow_buckets(struct facts_rows *rows)
{
    size_t count = rows->buckets != NULL ? (size_t)1 << rows->bucket_bits : 0;
    if (rows->count < count) {
        return true;
    }
    struct facts_rows wide = *rows;
    wide.bucket_bits = count > 0 ? rows->bucket_bits + 1 : BUCKET_BITS_FIRST;
    wide.buckets = arena_alloc_as(rows->arena, sizeof(struct loaded_row *) << wide.bucket_bits,
        (size_t)COST_BUCKET << wide.bucket_bits);
    if (wide.buckets == NULL) {
        return false;
    }
    for (size_t i = 0; i < count; i++) {
        for (struct loaded_row *loaded = rows->buckets[i]; loaded != NULL;) {
            struct loaded_row *next = loaded->next;
            struct loaded_row **bucket = bucket_of(&wide, &loaded->row);
            loaded->next = *bucket;
            *bucket = loaded;
            loaded = next;
        }
    }
    *rows = wide;
    return true;
}

/* Returns the cache that keeps rows of this kind packed for the next entries, or NULL. A district
 * has too many pupils to keep the unpacked facts of all. */
static struct row_cache *kept_of(struct facts *facts, enum fact_row_kind kind)
{
    return kind == ROW_PUPIL || rows_of(facts, kind) == &facts->brief ? facts->row_cache : NULL;
}

/* Reads a stored row, and does not note the read for the cache. */
static bool get_row(struct facts *facts, const struct fact_row *row, struct bytes *value)
{
    uint8_t key[FACTS_KEY_SIZE];
    struct checked_table table = facts_table(facts, row->kind);
    table.rows = NULL;
    return checked_get(facts->txn, table, encode_key(row, key), value);
}

/* Unpacks the row until `count` facts are unpacked. Returns false if txn has failed. */
static bool unpack(struct facts *facts, struct loaded_row *loaded, uint32_t count)
{
    if (!packed_read_some(&loaded->row, &loaded->packed, loaded->list, loaded->unpacked, count) ||
        (count == loaded->count) != (loaded->packed.size == 0)) {
        checked_fail(facts->txn, facts->table);
        return false;
    }
    loaded->unpacked = count;
    return true;
}

/* A row found in `row_cache` stays packed. A person's or class's row is put there only with
 * only_beginning: most other reads are about a pupil or a guardian, and are not repeated soon. */
static void fill_row(
    struct facts *facts, struct loaded_row *loaded, struct arena *arena, bool only_beginning)
{
    const struct fact_row *row = &loaded->row;
    struct row_cache *kept = kept_of(facts, row->kind);
    struct bytes value;
    size_t count = 0;
    if (kept != NULL && row_cache_find(kept, row, &value)) {
        loaded->list = take_list(facts, arena, value);
        count = loaded->list != NULL ? packed_count(value) : 0;
        loaded->packed = packed_facts(value);
    } else if (get_row(facts, row, &value)) {
        loaded->list = read_row(facts, arena, row, value, &count);
        if (kept != NULL &&
            (only_beginning || (row->kind != ROW_PERSON && row->kind != ROW_CLASS))) {
            row_cache_put(kept, row, value);
        }
    }
    loaded->capacity = loaded->count = (uint32_t)count;
    if (facts->table.rows != NULL) {
        note_read(facts, loaded);
    }
}

/* Charges the entry's memory limit for a row that is kept elsewhere. False: txn has failed. */
static bool charge_row(struct facts *facts, size_t count)
{
    if (arena_charge(facts->arena, COST_ROW + count * COST_FACT)) {
        return true;
    }
    txn_fail(facts->txn, facts->arena->status);
    return false;
}

/* Counts a row against the entry's memory limit when the entry first asks for it. */
static bool note_use(struct facts *facts, struct loaded_row *loaded)
{
    if (loaded->turn == facts->turn) {
        return true;
    }
    loaded->turn = facts->turn;
    return charge_row(facts, loaded->count);
}

/* Reads a row from the database, and adds it to `rows`. NULL: txn has failed. */
static struct loaded_row *read_stored_row(
    struct facts *facts, struct facts_rows *rows, const struct fact_row *row, bool only_beginning)
{
    struct loaded_row *loaded = arena_take_as(rows->arena, sizeof *loaded, COST_ROW);
    if (loaded == NULL || !grow_buckets(rows)) {
        txn_fail(facts->txn, rows->arena->status);
        return NULL;
    }
    *loaded =
        (struct loaded_row){.row = *row, .turn = rows->arena == facts->arena ? facts->turn : 0};
    fill_row(facts, loaded, rows->arena, only_beginning);
    if (facts->txn->status != STATUS_OK) {
        return NULL;
    }
    struct loaded_row **bucket = bucket_of(rows, row);
    loaded->next = *bucket;
    *bucket = loaded;
    rows->count++;
    return loaded;
}

/* Finds or reads a row. With only_beginning, some of its facts may still be packed. NULL: txn has
 * failed. */
static struct loaded_row *search_row(struct facts *facts, enum fact_row_kind kind, uint64_t school,
    uint64_t a, uint64_t b, bool only_beginning)
{
    const struct fact_row *row = &(struct fact_row){.school = school, .kind = kind, .a = a, .b = b};
    struct facts_rows *rows = rows_of(facts, kind);
    struct loaded_row *loaded = rows->buckets != NULL ? *bucket_of(rows, row) : NULL;
    while (loaded != NULL && !fact_row_equals(&loaded->row, row)) {
        loaded = loaded->next;
    }
    if (loaded == NULL) {
        loaded = read_stored_row(facts, rows, row, only_beginning);
    }
    if (loaded == NULL || !note_use(facts, loaded)) {
        return NULL;
    }
    facts->recent[row->kind] = loaded;
    return loaded;
}

/* The fast path of search_row(). An entry asks a hundred times, mostly for the same row as before.
 * The row is passed on in registers, so that this case needs no memory. */
static inline struct loaded_row *reach_row(
    struct facts *facts, const struct fact_row *row, bool only_beginning)
{
    struct loaded_row *loaded = facts->recent[row->kind];
    return loaded != NULL && fact_row_equals(&loaded->row, row)
        ? loaded
        : search_row(facts, row->kind, row->school, row->a, row->b, only_beginning);
}

static inline struct loaded_row *find_row(struct facts *facts, const struct fact_row *row)
{
    struct loaded_row *loaded = reach_row(facts, row, false);
    return loaded == NULL || loaded->packed.size == 0 || unpack(facts, loaded, loaded->count)
        ? loaded
        : NULL;
}

static struct fact_list list_of(const struct loaded_row *loaded)
{
    return loaded != NULL ? (struct fact_list){.at = loaded->list, .count = loaded->count}
                          : (struct fact_list){0};
}

struct fact_list facts_stored(struct facts *facts, const struct fact_row *row)
{
    return list_of(find_row(facts, row));
}

/* Returns the row with merges of persons applied. That is reused within an entry, until the row or
 * facts->changes changes. Kinds after ROW_LESSON also depend on other ids, so are not reused. */
static struct fact_list show_merged(struct facts *facts, struct loaded_row *loaded)
{
    uint64_t now = facts->turn + facts->changes + 1;
    if (loaded->merged_at != now || loaded->row.kind > ROW_LESSON) {
        loaded->merged = merges_show(facts, &loaded->row, list_of(loaded));
        loaded->merged_at = now;
    }
    return loaded->merged;
}

struct fact_list facts_row_with_history(struct facts *facts, const struct fact_row *row)
{
    struct loaded_row *loaded = find_row(facts, row);
    return loaded != NULL && merges_concern(facts, row->kind) ? show_merged(facts, loaded)
                                                              : list_of(loaded);
}

struct fact_list facts_with_history(
    struct facts *facts, enum fact_row_kind kind, uint64_t a, uint64_t b)
{
    const struct fact_row row = {.school = facts->school, .kind = kind, .a = a, .b = b};
    return facts_row_with_history(facts, &row);
}

const struct fact *facts_first(
    struct facts *facts, enum fact_row_kind kind, uint64_t a, uint16_t fact_kind)
{
    const struct fact_row row = {.school = facts->school, .kind = kind, .a = a};
    struct loaded_row *loaded = reach_row(facts, &row, true);
    for (uint32_t i = 0; loaded != NULL && i < loaded->count; i++) {
        if (loaded->packed.size > 0 && i == loaded->unpacked && !unpack(facts, loaded, i + 1)) {
            return NULL;
        }
        if (loaded->list[i].kind == fact_kind && facts_in_force(facts, &loaded->list[i])) {
            return &loaded->list[i];
        }
    }
    return NULL;
}

bool facts_scan(
    struct facts *facts, enum fact_row_kind kind, uint64_t a, facts_each_cb each, void *arg)
{
    const struct fact_row row = {.school = facts->school, .kind = kind, .a = a};
    struct bytes value;
    struct arena arena; /* A separate one: the rows of a year would fill the caller's arena. */
    if (!get_row(facts, &row, &value)) {
        return facts->txn->status == STATUS_OK;
    }
    size_t count = packed_count(value);
    if (facts->counts_reads && !charge_row(facts, count)) {
        return false;
    }
    struct arena_start start;
    arena_init_in(&arena, SIZE_MAX, &start);
    struct fact *list = read_row(facts, &arena, &row, value, &count);
    bool ok = list != NULL;
    if (ok && merges_concern(facts, kind)) {
        count = merges_rename_all(facts, list, count);
    }
    for (size_t i = 0; ok && i < count; i++) {
        ok = each(arg, &list[i]);
    }
    arena_reset(&arena);
    return ok;
}

const struct fact *facts_newest(
    struct facts *facts, enum fact_row_kind kind, uint64_t a, uint16_t fact_kind)
{
    return facts_newest_in(facts, facts_with_history(facts, kind, a, 0), fact_kind);
}

const struct fact *facts_newest_in(const struct facts *facts, struct fact_list list, uint16_t kind)
{
    FOR_EACH_FACT_BACKWARDS_IN (fact, facts, list, kind) {
        return fact;
    }
    return NULL;
}

const struct fact *facts_find(
    struct facts *facts, const struct fact_row *row, uint64_t index, uint32_t event)
{
    return facts_find_in(facts_stored(facts, row), index, event);
}

const struct fact *facts_find_in(struct fact_list list, uint64_t index, uint32_t event)
{
    FOR_EACH_FACT_WITH_HISTORY (fact, list) {
        if (fact->index == index && fact->event == event) {
            return fact;
        }
    }
    return NULL;
}

/* ---- changing ---- */

static void note_change(struct facts *facts, struct loaded_row *loaded)
{
    facts->changes += loaded->row.kind <= ROW_PUPIL;
    facts->merges.is_read = facts->merges.is_read && loaded->row.kind != ROW_MERGES;
    loaded->merged_at = 0;
    if (!loaded->is_changed) {
        loaded->is_changed = true;
        loaded->next_changed = facts->changed;
        facts->changed = loaded;
    }
}

static bool grow(struct facts *facts, struct loaded_row *loaded)
{
    if (loaded->count < loaded->capacity) {
        return true;
    }
    struct arena *arena = rows_of(facts, loaded->row.kind)->arena;
    uint32_t capacity = loaded->count + loaded->count / 2 + ROOM_TO_GROW;
    struct fact *list = arena_take_as(arena, capacity * sizeof *list, (size_t)capacity * COST_FACT);
    if (list == NULL) {
        txn_fail(facts->txn, arena->status);
        return false;
    }
    if (loaded->count > 0) {
        memcpy(list, loaded->list, loaded->count * sizeof *list);
    }
    loaded->list = list;
    loaded->capacity = capacity;
    return true;
}

/* Returns the position after the last fact that fact's event replaced or added, or the end. */
static size_t place_of(const struct loaded_row *loaded, const struct fact *fact)
{
    size_t at = loaded->count;
    while (at > 0 &&
        (loaded->list[at - 1].gone_index != fact->index ||
            loaded->list[at - 1].gone_event != fact->event) &&
        (loaded->list[at - 1].index != fact->index || loaded->list[at - 1].event != fact->event)) {
        at--;
    }
    return at > 0 ? at : loaded->count;
}

static void insert(struct loaded_row *loaded, const struct fact *fact, size_t at)
{
    assert(loaded->count < loaded->capacity);

    if (at < loaded->count) {
        memmove(
            &loaded->list[at + 1], &loaded->list[at], (loaded->count - at) * sizeof *loaded->list);
    }
    loaded->list[at] = *fact;
    loaded->count++;
}

bool facts_add(
    struct facts *facts, const struct fact *fact, const struct fact_rows *rows, bool in_place)
{
    struct loaded_row *loaded[FACT_ROWS_MAX];
    const size_t count = rows->count;
    for (size_t i = 0; i < count; i++) {
        loaded[i] = find_row(facts, &rows->at[i]);
        if (loaded[i] == NULL || loaded[i]->count >= FACTS_ROW_MAX || !grow(facts, loaded[i])) {
            return false;
        }
    }
    for (size_t i = 0; i < count; i++) {
        if (fact_row_is_single(rows->at[i].kind)) {
            loaded[i]->count = 0;
        }
        insert(loaded[i], fact, in_place ? place_of(loaded[i], fact) : loaded[i]->count);
        note_change(facts, loaded[i]);
    }
    return true;
}

/* An event may store several facts in one row, such as an attendance record and each absence. */
static bool is_same(const struct fact *a, const struct fact *b)
{
    return a->index == b->index && a->event == b->event &&
        memcmp((const char *)a + offsetof(struct fact, school),
            (const char *)b + offsetof(struct fact, school),
            sizeof *a - offsetof(struct fact, school)) == 0;
}

void facts_retire(struct facts *facts, const struct fact *fact, const struct fact_rows *rows,
    uint64_t index, uint32_t event)
{
    const struct fact gone = *fact; /* The loop below may change *fact itself. */
    for (size_t i = 0; i < rows->count; i++) {
        struct loaded_row *loaded = find_row(facts, &rows->at[i]);
        for (size_t k = loaded != NULL ? loaded->count : 0; k > 0; k--) {
            struct fact *found = &loaded->list[k - 1];
            if (found->gone_index == 0 && is_same(found, &gone)) {
                found->gone_index = index;
                found->gone_event = (uint16_t)event;
                note_change(facts, loaded);
                break;
            }
        }
    }
}

/* Room for the longest row that has changed. NULL: txn has failed. */
static uint8_t *take_room(struct facts *facts)
{
    size_t count = 0;
    for (struct loaded_row *loaded = facts->changed; loaded != NULL;
         loaded = loaded->next_changed) {
        count = loaded->count > count ? loaded->count : count;
    }
    uint8_t *room =
        arena_take_as(facts->arena, packed_room(count), COST_STORED_ROW + count * COST_STORED_FACT);
    if (room == NULL) {
        txn_fail(facts->txn, facts->arena->status);
    }
    return room;
}

void facts_write(struct facts *facts)
{
    uint8_t *packed = take_room(facts);
    if (facts->txn->status != STATUS_OK) {
        return; /* Keep the list of changed rows, because facts_undo() still needs it. */
    }
    for (struct loaded_row *loaded = facts->changed; loaded != NULL;
         loaded = loaded->next_changed) {
        uint8_t room[FACTS_KEY_SIZE];
        struct bytes key = encode_key(&loaded->row, room);
        size_t size = packed_write(&loaded->row, loaded->list, loaded->count, packed);
        checked_put(facts->txn, table_for(facts, loaded), key, bytes_of(packed, size));
        struct row_cache *kept = kept_of(facts, loaded->row.kind);
        if (kept != NULL) {
            row_cache_drop(kept, &loaded->row);
        }
        loaded->is_changed = false;
    }
    facts->changed = NULL;
}

void facts_undo(struct facts *facts)
{
    forget_recent(facts);
    for (; facts->changed != NULL; facts->changed = facts->changed->next_changed) {
        struct facts_rows *rows = rows_of(facts, facts->changed->row.kind);
        struct loaded_row **at = bucket_of(rows, &facts->changed->row);
        while (*at != facts->changed) {
            at = &(*at)->next;
        }
        *at = facts->changed->next; /* The row is read again when somebody asks for it. */
        rows->count--;
    }
}

/* ---- walking ---- */

void facts_walk_open(struct facts_walk *walk, struct facts *facts, enum fact_row_kind kind,
    uint64_t a, uint64_t from_b)
{
    const struct fact_row from = {.school = facts->school, .kind = kind, .a = a, .b = from_b};
    walk->facts = facts;
    walk->row = from;
    walk->as_stored = false;
    walk->is_of_merged = a != 0 && merges_concern(facts, kind) && merges_name(facts, a);
    size_t prefix = a != 0 ? KIND_PREFIX + 8 : KIND_PREFIX;
    checked_walk_open(&walk->walk, facts->txn, facts->table, encode_key(&from, walk->from), prefix);
}

void facts_walk_days(struct facts_walk *walk, struct facts *facts, uint64_t page)
{
    walk->facts = facts;
    walk->as_stored = walk->is_of_merged = false;
    cache_note_row(facts->table.rows, encode_page(facts->school, page, walk->from));
    checked_walk_begin(
        &walk->walk, facts->txn, facts_table(facts, ROW_DAYS), bytes_of(walk->from, KIND_PREFIX));
}

static bool step(struct facts_walk *walk, struct fact_row *row)
{
    struct bytes key;
    if (!checked_walk_next(&walk->walk, &key, &walk->value)) {
        return false;
    }
    struct row_reader reader = row_reader_of(key);
    row->school = row_get_u64(&reader);
    row->kind = row_get_u8(&reader);
    row->a = row_get_u64(&reader);
    row->b = reader.rest.size > 0 ? row_get_u64(&reader) : 0;
    walk->row = *row;
    return !walk->facts->counts_reads || charge_row(walk->facts, 0);
}

bool facts_walk_seek(struct facts_walk *walk, struct fact_row *row)
{
    checked_walk_seek(&walk->walk, encode_key(row, walk->from));
    return step(walk, row);
}

bool facts_walk_read(struct facts_walk *walk, struct fact_list *list)
{
    const struct fact *copy =
        read_row(walk->facts, walk->facts->arena, &walk->row, walk->value, &list->count);
    list->at = copy;
    if (list->count > 0 && !walk->as_stored && merges_concern(walk->facts, walk->row.kind)) {
        *list = merges_show(walk->facts, &walk->row, *list);
    }
    return copy != NULL;
}

bool facts_walk_next(struct facts_walk *walk, struct fact_row *row, struct fact_list *list)
{
    if (!walk->is_of_merged || walk->as_stored) {
        bool is_read;
        do { /* Skip the rows that were created after last_index. */
            is_read = step(walk, row) && facts_walk_read(walk, list);
        } while (is_read && list->count == 0 && walk->facts->last_index != 0);
        return is_read;
    }
    if (!merges_next_row(walk->facts, &walk->row)) {
        return false;
    }
    *row = walk->row;
    *list = facts_row_with_history(walk->facts, row);
    walk->row.b++;
    return row->b != UINT64_MAX;
}

void facts_walk_close(struct facts_walk *walk)
{
    checked_walk_close(&walk->walk);
}
