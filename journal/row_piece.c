#include "journal/row_piece.h"

#include "base/integer.h"
#include "journal/facts/sums.h"
#include "proto/codec/field_bytes.h"

#include <string.h>

enum { ROW_FRAME_SIZE = 16 }; /* The bytes that a message needs around each row. */

void row_piece_init(struct row_piece *piece, uint64_t school, const Zhurnal__V1__RowChoice *choice,
    bool is_list, struct arena *arena)
{
    static const Zhurnal__V1__RowChoice first = ZHURNAL__V1__ROW_CHOICE__INIT;
    *piece = (struct row_piece){.school = school,
        .choice = choice != NULL ? choice : &first,
        .arena = arena,
        .is_list = is_list,
        .full_size = ROW_PIECE_SIZE};
    sha256_init(&piece->sha);
}

static struct bytes key_of(const Zhurnal__V1__StoredRow *row)
{
    return field_bytes(row->key);
}

int row_piece_order(const Zhurnal__V1__StoredRow *a, const Zhurnal__V1__StoredRow *b)
{
    if (a == NULL || b == NULL) {
        return (a == NULL) - (b == NULL);
    }
    const int order = strcmp(a->table, b->table);
    return order != 0 ? order
                      : key_is_less(key_of(b), key_of(a)) - key_is_less(key_of(a), key_of(b));
}

/* ---- adding rows ---- */

static ProtobufCBinaryData copy_bytes(struct arena *arena, struct bytes bytes)
{
    uint8_t *copy = (uint8_t *)arena_copy(arena, bytes.data, bytes.size);
    return (ProtobufCBinaryData){.len = copy != NULL ? bytes.size : 0, .data = copy};
}

static Zhurnal__V1__StoredRow *copy_row(
    struct arena *arena, const char *table, struct bytes key, struct bytes value)
{
    Zhurnal__V1__StoredRow *row = arena_alloc(arena, sizeof *row);
    if (row != NULL) {
        zhurnal__v1__stored_row__init(row);
        row->table = arena_copy(arena, table, strlen(table));
        row->key = copy_bytes(arena, key);
        row->value = copy_bytes(arena, value);
    }
    return arena->status == STATUS_OK ? row : NULL;
}

bool row_piece_wants_table(const struct row_piece *piece, const char *table, struct bytes *from)
{
    const Zhurnal__V1__StoredRow *first = piece->choice->from;
    const int order = first != NULL ? strcmp(table, first->table) : 1;
    *from = order == 0 ? key_of(first) : bytes_of("", 0);
    return order >= 0 && piece->next == NULL;
}

bool row_piece_goes_on_at(struct row_piece *piece, const char *table, struct bytes key)
{
    if (piece->size >= piece->full_size) {
        piece->next = copy_row(piece->arena, table, key, bytes_of("", 0));
    }
    return piece->next == NULL && piece->arena->status == STATUS_OK;
}

static void hash_bytes(struct sha256 *sha, struct bytes bytes)
{
    sha256_update_u32(sha, (uint32_t)bytes.size);
    sha256_update(sha, bytes.data, bytes.size);
}

void row_piece_add(struct row_piece *piece, const char *table, struct bytes key, struct bytes value)
{
    const struct bytes name = bytes_of_text(table);
    piece->size += ROW_FRAME_SIZE + name.size + key.size + value.size;
    if (!piece->is_list) {
        hash_bytes(&piece->sha, name);
        hash_bytes(&piece->sha, key);
        hash_bytes(&piece->sha, value);
        piece->count++;
        return;
    }
    Zhurnal__V1__StoredRow *row = copy_row(piece->arena, table, key, value);
    Zhurnal__V1__StoredRow **rows = arena_grow(
        piece->arena, piece->rows, piece->count, sizeof(Zhurnal__V1__StoredRow *), &piece->room);
    if (row != NULL && rows != NULL) {
        piece->rows = rows;
        rows[piece->count++] = row;
    }
}

/* ---- the views ---- */

struct views_table {
    const char *name;
    struct checked_table table;
    bool is_by_index; /* Its keys do not begin with a school. All its rows count as school 0's. */
};

/* Whether the row is a checksum over other rows (sums.h). Those are left out: they decide no
 * answer, and would only repeat each difference of a table. */
static bool is_sum(const struct views_table *table, struct bytes key)
{
    return strcmp(table->name, "state") == 0 && key.data[0] >= SUMS_KEY_FIRST &&
        key.data[0] < SUMS_KEY_FIRST + JOURNAL_SUMMED;
}

static void read_table(struct row_piece *piece, struct txn *views, const struct views_table *table)
{
    uint8_t first[sizeof piece->school];
    struct checked_walk walk;
    struct bytes from, key, value;
    if (!row_piece_wants_table(piece, table->name, &from) ||
        (table->is_by_index && piece->school != 0)) {
        return;
    }
    put_u64_be(first, piece->school);
    /* One byte, or the walk would skip the row of the feature level, whose key is that short. */
    const struct bytes lowest = bytes_of(first, table->is_by_index ? 1 : sizeof first);
    from = key_is_less(from, lowest) ? lowest : from;
    checked_walk_open(&walk, views, table->table, from, 0);
    while (checked_walk_next(&walk, &key, &value)) {
        const uint64_t school =
            table->is_by_index || key.size < sizeof first ? piece->school : get_u64_be(key.data);
        if (school != piece->school) {
            piece->next_school = row_piece_lower_school(piece->next_school, school);
            break;
        }
        if (!row_piece_goes_on_at(piece, table->name, key)) {
            break;
        }
        if (!is_sum(table, key)) {
            row_piece_add(piece, table->name, key, value);
        }
    }
    checked_walk_close(&walk);
}

int row_piece_read_views(struct row_piece *piece, struct txn *views, struct journal *journal)
{
    const struct views_table tables[] = {
        {"entries", journal->entries, false},
        {"facts", journal->facts, false},
        {"schools", journal->schools.table, false},
        {"state", journal->state, true},
        {"tree", journal->tree, false},
        {"verdicts", journal->verdicts, true},
    };
    enum { TABLES = sizeof tables / sizeof *tables };
    static_assert(TABLES == JOURNAL_SUMMED + 1, "verify compares each table");
    piece->index = journal_progress(views, journal).index;
    for (size_t i = 0; i < TABLES; i++) {
        read_table(piece, views, &tables[i]);
    }
    return views->status != STATUS_OK ? views->status : piece->arena->status;
}
