#include "storage/free_list.h"

#include "base/directory.h"
#include "base/integer.h"
#include "storage/disk/crc32c.h"

#include <lmdb.h>

#include <fcntl.h>
#include <stdlib.h>
#include <unistd.h>

enum {
    NUMBER_SIZE = 8, /* The size of a key (a transaction's number), and of a page number. */
    TREE_FLAGS = MDB_REVERSEKEY | MDB_DUPSORT | MDB_INTEGERKEY | MDB_DUPFIXED | MDB_INTEGERDUP |
        MDB_REVERSEDUP,
    AT_TABLES = 8,
    AT_SUM = 16,
    AT_CRC = 20,
    NOTE_SIZE = 24,
};

/* ---- walking through the list ---- */

struct walk {
    struct pages_file file;
    struct pages_meta meta;
    uint8_t *named;  /* A bit for each page seen so far. NULL: only the checksum is wanted. */
    uint64_t newest; /* The last key that was read: a transaction's number. */
    uint64_t floor;  /* The next key must be at least this, according to its branch page. */
    uint32_t sum;
    uint64_t from, beyond;
    bool lacks_memory;
};

static bool name_page(struct walk *walk, uint64_t page)
{
    uint8_t bit = (uint8_t)(1U << page % 8);
    if (page < PAGES_META || page > walk->meta.last_page ||
        (walk->named != NULL && (walk->named[page / 8] & bit) != 0)) {
        return false;
    }
    if (walk->named != NULL) {
        walk->named[page / 8] |= bit;
    }
    return true;
}

/* Returns memory for pages that hold the list itself, or NULL if the walk must fail. */
static uint8_t *take_pages(struct walk *walk, uint64_t first, uint64_t count)
{
    bool fits = count > 0;
    for (uint64_t i = 0; fits && i < count; i++) {
        fits = name_page(walk, first + i);
    }
    if (!fits) {
        return NULL;
    }
    uint8_t *room = malloc(count * walk->file.page_size);
    walk->lacks_memory = room == NULL;
    return room;
}

/* A row has a count, and that many page numbers in descending order. Unused bytes may follow. */
static bool walk_row(struct walk *walk, struct bytes row)
{
    if (row.size == 0 || row.size % NUMBER_SIZE != 0 ||
        pages_u64(row.data) >= row.size / NUMBER_SIZE) {
        return false;
    }
    uint64_t count = walk->named != NULL ? pages_u64(row.data) : 0;
    uint64_t before = UINT64_MAX;
    for (uint64_t i = 1; i <= count; i++) {
        uint64_t page = pages_u64(row.data + i * NUMBER_SIZE);
        if (page >= before || !name_page(walk, page)) {
            return false;
        }
        walk->beyond += page >= walk->from;
        before = page;
    }
    return true;
}

static bool walk_large_row(struct walk *walk, const struct page_node *node)
{
    uint8_t head[PAGES_HEAD];
    size_t size = PAGES_HEAD + node->value.size;
    uint64_t count =
        pages_read(walk->file, node->below, head, sizeof head) ? page_run(head, node->below) : 0;
    uint8_t *room =
        size <= count * walk->file.page_size ? take_pages(walk, node->below, count) : NULL;
    bool is_sound = room != NULL && pages_read(walk->file, node->below, room, size) &&
        walk_row(walk, bytes_of(room + PAGES_HEAD, node->value.size));
    if (is_sound) {
        walk->sum = crc32c(walk->sum, room, size);
    }
    free(room);
    return is_sound;
}

static bool walk_leaf_node(struct walk *walk, const struct page_node *node)
{
    uint64_t key = node->key.size == NUMBER_SIZE ? pages_u64(node->key.data) : 0;
    if (key <= walk->newest || key < walk->floor) {
        return false;
    }
    walk->newest = key;
    return node->below != 0 ? walk_large_row(walk, node) : walk_row(walk, node->value);
}

static bool pass_branch_key(struct walk *walk, struct bytes key)
{
    walk->floor = key.size == NUMBER_SIZE ? pages_u64(key.data) : 0;
    return walk->floor > walk->newest;
}

// NOLINTNEXTLINE(misc-no-recursion): as deep as the tree, at most PAGES_DEPTH_MAX
static bool walk_page(struct walk *walk, uint64_t number, unsigned depth)
{
    struct page page = {0};
    struct page_node node;
    uint8_t *room = take_pages(walk, number, 1);
    bool is_sound = room != NULL &&
        page_read(&page, walk->file, number, depth > 1 ? PAGES_BRANCH : PAGES_LEAF, room);
    if (is_sound) {
        walk->sum = crc32c(walk->sum, room, page.lower);
        walk->sum = crc32c(walk->sum, room + page.upper, page.all.size - page.upper);
    }
    for (size_t i = 0; is_sound && i < page.count; i++) {
        is_sound = page_node(&page, i, &node) &&
            (depth > 1 ? (i == 0 || pass_branch_key(walk, node.key)) &&
                        walk_page(walk, node.below, depth - 1)
                       : walk_leaf_node(walk, &node));
    }
    free(room);
    return is_sound;
}

static bool walk_list(struct walk *walk)
{
    const struct pages_tree tree = walk->meta.free;
    if ((tree.flags & TREE_FLAGS) != MDB_INTEGERKEY || tree.depth > PAGES_DEPTH_MAX) {
        return false;
    }
    return tree.depth == 0 ? tree.root == UINT64_MAX : walk_page(walk, tree.root, tree.depth);
}

/* ---- the file free.sum ---- */

static void encode_note(const struct walk *walk, uint8_t note[NOTE_SIZE])
{
    put_u64_le(note, walk->meta.txn);
    put_u64_le(note + AT_TABLES, walk->meta.tables.root);
    put_u32_le(note + AT_SUM, walk->sum);
    put_u32_le(note + AT_CRC, crc32c(0, note, AT_CRC));
}

static int open_note(const struct free_list *list, int flags)
{
    char path[DIRECTORY_PATH_SIZE];
    return directory_join(path, list->directory, FREE_LIST_NOTE) == STATUS_OK
        ? open(path, O_RDWR | O_CLOEXEC | flags, 0600)
        : -1;
}

void free_list_note(struct free_list *list, uint64_t txn, uint64_t pages_max)
{
    uint8_t note[NOTE_SIZE];
    struct walk walk = {.file = list->file};
    if (list->note_fd < 0) {
        list->note_fd = open_note(list, O_CREAT);
    }
    if (list->note_fd >= 0 && pages_read_meta(list->file, txn, &walk.meta) &&
        walk.meta.free.pages <= pages_max && walk_list(&walk)) {
        encode_note(&walk, note);
        ssize_t written = pwrite(list->note_fd, note, sizeof note, 0);
        (void)written;
    }
}

void free_list_close(struct free_list *list)
{
    if (list->note_fd >= 0) {
        (void)close(list->note_fd);
        list->note_fd = -1;
    }
}

/* Returns false if the checksum in free.sum shows damage. A free.sum from a later transaction is
 * emptied: a database that went back or is new will reach that number again, with another list. */
static bool fits_note(const struct free_list *list, const struct walk *walk)
{
    uint8_t found[NOTE_SIZE];
    uint8_t own[NOTE_SIZE];
    int fd = open_note(list, 0);
    if (fd < 0) {
        return true;
    }
    encode_note(walk, own);
    bool is_note = read(fd, found, sizeof found) == NOTE_SIZE &&
        get_u32_le(found + AT_CRC) == crc32c(0, found, AT_CRC);
    bool counts = is_note && memcmp(found, own, AT_SUM) == 0;
    if (is_note && !counts && get_u64_le(found) > walk->meta.txn && ftruncate(fd, 0) == 0) {
        (void)fsync(fd);
    }
    (void)close(fd);
    return !counts || memcmp(found, own, sizeof own) == 0;
}

/* ---- checking ---- */

/* Whether the free list's last key is the last transaction's number, as it is after all but the
 * first. One flipped bit in the meta page's number is accepted, because the log survives that. */
static bool is_current(const struct walk *walk, uint64_t txn)
{
    struct pages_meta other;
    uint64_t flipped = walk->newest ^ walk->meta.txn;
    if (flipped == 0 || walk->meta.free.depth == 0) {
        return true;
    }
    return walk->newest < walk->meta.txn && (flipped & (flipped - 1)) == 0 &&
        pages_read_meta(walk->file, txn + 1, &other) &&
        (other.txn == walk->newest + 1 || other.txn + 1 == walk->newest);
}

int free_list_check(const struct free_list *list, uint64_t txn, uint64_t from, uint64_t *beyond)
{
    struct walk walk = {.file = list->file, .from = from};
    *beyond = 0;
    if (!pages_read_meta(list->file, txn, &walk.meta)) {
        return STATUS_CORRUPT;
    }
    /* A damaged last_page could ask for any amount of memory. In a sound database only free pages
     * lie beyond the end of the file, and the file has a number for each. */
    if (walk.meta.last_page / list->file.page_size > from + PAGES_META) {
        return STATUS_CORRUPT;
    }
    walk.named = calloc(walk.meta.last_page / 8 + 1, 1);
    if (walk.named == NULL) {
        return STATUS_NO_MEMORY;
    }
    (void)name_page(&walk, walk.meta.tables.root);
    bool is_sound = walk_list(&walk);
    free(walk.named);
    *beyond = walk.beyond;
    if (walk.lacks_memory) {
        return STATUS_NO_MEMORY;
    }
    return is_sound && is_current(&walk, txn) && fits_note(list, &walk) ? STATUS_OK
                                                                        : STATUS_CORRUPT;
}
