#include "journal/facts/sums.h"

#include "base/array.h"
#include "base/integer.h"
#include "storage/bad_page.h"

#include <stdlib.h>

enum { PART_SIZE = 8, KEY_SIZE = 1 + PART_SIZE, SUM_SIZE = 8 };

/* CRC-32C is linear, so changes of several rows could cancel in a plain sum. */
static uint64_t mix(uint32_t checksum)
{
    uint64_t x = (checksum + UINT64_C(1)) * UINT64_C(0x9E3779B97F4A7C15);
    return (x ^ x >> 29) * UINT64_C(0xD6E8FEB86659FD93);
}

static uint64_t part_of(const struct sums *sums, struct bytes key)
{
    return sums->shift < SUMS_ONE_PART && key.size >= PART_SIZE
        ? get_u64_be(key.data) >> sums->shift
        : 0;
}

/* ---- the rows of sums ---- */

static struct bytes key_of(const struct sums *sums, uint64_t part, uint8_t key[KEY_SIZE])
{
    key[0] = (uint8_t)(SUMS_KEY_FIRST + sums->number);
    put_u64_be(key + 1, part);
    return bytes_of(key, KEY_SIZE);
}

/* Returns the part's sum, or 0 if it has no row. *next is the next part with a sum, or 0. */
static uint64_t read_sum(struct txn *txn, const struct sums *sums, uint64_t part, uint64_t *next)
{
    uint8_t from[KEY_SIZE];
    struct checked_walk walk;
    struct bytes key;
    struct bytes value;
    uint64_t sum = 0;
    *next = 0;
    checked_walk_open(&walk, txn, sums->state, key_of(sums, part, from), 1);
    while (*next == 0 && checked_walk_next(&walk, &key, &value)) {
        if (key.size != KEY_SIZE || value.size != SUM_SIZE || get_u64_be(key.data + 1) < part) {
            checked_fail(txn, sums->state);
        } else if (get_u64_be(key.data + 1) == part) {
            sum += get_u64_be(value.data);
        } else {
            *next = get_u64_be(key.data + 1);
        }
    }
    checked_walk_close(&walk);
    return sum;
}

/* ---- writing ---- */

static void write_change(struct txn *txn, struct sums *sums, size_t slot)
{
    uint8_t room[KEY_SIZE];
    uint8_t sum[SUM_SIZE];
    struct bytes old;
    const struct bytes key = key_of(sums, sums->changes[slot].part, room);
    bool has_old = checked_get(txn, sums->state, key, &old) && old.size == SUM_SIZE;
    put_u64_be(sum, (has_old ? get_u64_be(old.data) : 0) + sums->changes[slot].by);
    checked_put(txn, sums->state, key, bytes_of(sum, sizeof sum));
}

static void change(struct txn *txn, struct sums *sums, struct bytes key, uint64_t by)
{
    uint64_t part = part_of(sums, key);
    size_t slot = part % SUMS_SLOTS;
    bool is_used = (sums->used >> slot & 1) != 0;
    if (is_used && sums->changes[slot].part == part) {
        sums->changes[slot].by += by;
        return;
    }
    if (is_used) {
        write_change(txn, sums, slot);
    }
    sums->changes[slot].part = part;
    sums->changes[slot].by = by;
    sums->used |= UINT64_C(1) << slot;
}

void sums_add(struct txn *txn, struct sums *sums, struct bytes key, uint32_t checksum)
{
    change(txn, sums, key, mix(checksum));
}

void sums_subtract(struct txn *txn, struct sums *sums, struct bytes key, uint32_t checksum)
{
    change(txn, sums, key, 0 - mix(checksum));
}

void sums_begin(struct sums *sums)
{
    sums->used = 0;
}

void sums_write(struct txn *txn, struct sums *sums)
{
    for (; sums->used != 0; sums->used &= sums->used - 1) {
        write_change(txn, sums, (size_t)__builtin_ctzll(sums->used));
    }
}

/* ---- scanning ---- */

static struct bytes first_key(const struct sums *sums, uint64_t part, uint8_t key[PART_SIZE])
{
    put_u64_be(key, sums->shift < SUMS_ONE_PART ? part << sums->shift : 0);
    return bytes_of(key, PART_SIZE);
}

/* A cursor moves from one leaf page of LMDB to the next, so it may read a damaged page that a
 * search from the root mistakes for a branch. So each page's first row is also looked up by key. */
static bool is_found_from_root(struct txn *txn, const struct sums *sums, struct bytes before,
    struct bytes key, struct bytes value)
{
    struct bytes row;
    bool is_same_page = ((uintptr_t)before.data ^ (uintptr_t)key.data) < txn->env->page_size;
    return is_same_page ||
        (key.size > 0 && key.size <= ENV_KEY_MAX && txn_get(txn, sums->rows.table, key, &row) &&
            row.data == value.data);
}

/* Adds up the rows from `from` up to `to`, or to the end if that is empty. */
static uint64_t add_rows(
    struct txn *txn, const struct sums *sums, struct bytes from, struct bytes to, uint64_t *bytes)
{
    struct checked_walk walk;
    struct bytes before = {0};
    struct bytes key;
    struct bytes value;
    uint64_t sum = 0;
    checked_walk_open(&walk, txn, sums->rows, from, 0);
    while (checked_walk_next(&walk, &key, &value) && (to.size == 0 || key_is_less(key, to))) {
        if (!key_is_less(before, key) || !is_found_from_root(txn, sums, before, key, value)) {
            checked_fail(txn, sums->rows);
        }
        sum += mix(checked_checksum(value));
        *bytes += key.size + value.size;
        before = key;
    }
    checked_walk_close(&walk);
    return sum;
}

/* The pages of a part lie all over the file. If they are not in memory, reading them is many times
 * faster when the disk gets all requests at once. */
uint64_t sums_scan(struct txn *txn, struct sums *sums, uint64_t *part, bool reads_ahead)
{
    uint8_t first[PART_SIZE];
    uint8_t end[PART_SIZE];
    uint64_t bytes = 0;
    const char *blamed = bad_page_blame(txn->env->free_list.directory);
    const struct bytes from = first_key(sums, *part, first);
    uint64_t sum = read_sum(txn, sums, *part, part);
    const struct bytes to = *part != 0 ? first_key(sums, *part, end) : bytes_of(NULL, 0);
    if (reads_ahead) {
        txn_read_ahead(txn, sums->name, from, to);
    }
    if (add_rows(txn, sums, from, to, &bytes) != sum || txn->status == STATUS_CORRUPT) {
        checked_fail(txn, sums->rows);
    }
    (void)bad_page_blame(blamed);
    return bytes;
}

/* ---- the first use ---- */

static bool add_part(struct sums *sums, size_t *capacity, uint64_t part)
{
    struct sums_part *grown = array_grow(sums->parts, sums->count + 1, sizeof *grown, capacity);
    if (grown == NULL) {
        return false;
    }
    sums->parts = grown;
    sums->parts[sums->count].part = part;
    atomic_init(&sums->parts[sums->count++].is_checked, false);
    return true;
}

void sums_open(struct txn *txn, struct sums *sums)
{
    size_t capacity = 0;
    uint64_t part = 0;
    do {
        if (!add_part(sums, &capacity, part)) {
            txn_fail(txn, STATUS_NO_MEMORY);
        }
        (void)read_sum(txn, sums, part, &part);
    } while (part != 0);
    atomic_store(&sums->unchecked, sums->count);
}

void sums_close(struct sums *sums)
{
    free(sums->parts);
    sums->parts = NULL;
    sums->count = 0;
    atomic_store(&sums->unchecked, 0);
}

/* Scans a part once, before any write to it. So even in a write transaction its sum is unchanged,
 * and no new sum lies between it and the next part. Two threads may do the same scan. */
static uint64_t check(struct txn *txn, struct sums *sums, struct sums_part *first)
{
    uint64_t part = first->part;
    if (atomic_load(&first->is_checked)) {
        return 0;
    }
    uint64_t bytes = sums_scan(txn, sums, &part, true);
    if (txn->status == STATUS_OK && !atomic_exchange(&first->is_checked, true)) {
        atomic_fetch_sub(&sums->unchecked, 1);
    }
    return bytes;
}

/* Returns the group of rows, of those present at the process's start, whose scan covers the key. */
static struct sums_part *find_part(const struct sums *sums, struct bytes key)
{
    uint64_t part = part_of(sums, key);
    size_t low = 0; /* parts[0] is always part 0, so it is never above `part`. */
    for (size_t high = sums->count; high - low > 1;) {
        size_t middle = low + (high - low) / 2;
        if (sums->parts[middle].part <= part) {
            low = middle;
        } else {
            high = middle;
        }
    }
    return &sums->parts[low];
}

void sums_check_first(struct txn *txn, struct sums *sums, struct bytes key)
{
    if (atomic_load(&sums->unchecked) > 0) {
        (void)check(txn, sums, find_part(sums, key));
    }
}

bool sums_is_checked(const struct sums *sums, struct bytes key)
{
    return atomic_load(&sums->unchecked) == 0 || atomic_load(&find_part(sums, key)->is_checked);
}

uint64_t sums_scan_unchecked(struct txn *txn, struct sums *sums)
{
    for (size_t i = 0; i < sums->count; i++) {
        if (!atomic_load(&sums->parts[i].is_checked)) {
            return check(txn, sums, &sums->parts[i]);
        }
    }
    return 0;
}
