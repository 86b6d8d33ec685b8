#include "tests/lib/page_fault.h"

#include <assert.h>
#include <stdlib.h>
#include <unistd.h>

enum { AT_KIND = 10, AT_LOWER = 12, AT_UPPER = 14, TRIES = 5000, TABLES_ONCE_IN = 40 };

const char *const page_fault_names[PAGE_FAULTS] = {"a bit of a branch", "a bit of a leaf's head",
    "a bit of a row", "a lost write", "a misplaced write", "a sector of garbage"};

static unsigned u16_at(const uint8_t *at)
{
    uint16_t number;
    memcpy(&number, at, sizeof number);
    return number;
}

/* ---- images ---- */

// NOLINTNEXTLINE(misc-no-recursion): as deep as the tree
static void note_live(struct page_image *image, uint64_t number, unsigned depth)
{
    const uint8_t *at = image->data + number * image->page_size;
    const struct page page = {.all = bytes_of(at, image->page_size)};
    struct page_node node;
    image->live[image->live_count++] = number;
    for (size_t i = 0; depth > 1 && PAGES_HEAD + 2 * i < u16_at(at + AT_LOWER); i++) {
        if (page_node(&page, i, &node)) {
            note_live(image, node.below, depth - 1);
        }
    }
}

void page_image_take(struct page_image *image, struct env *env)
{
    const struct env_table tables = {.dbi = 1};
    struct txn txn;
    struct cursor cursor;
    struct bytes name;
    struct bytes record;
    struct pages_meta meta = {0};
    page_image_free(image);
    *image = (struct page_image){.size = env_used(env), .page_size = env->page_size};
    image->data = malloc(image->size);
    image->live = malloc(image->size / image->page_size * sizeof *image->live);
    txn_begin_read(&txn, env);
    bool is_read = image->data != NULL && image->live != NULL &&
        pages_read(env->free_list.file, 0, image->data, image->size) &&
        pages_read_meta(env->free_list.file, txn_number(&txn), &meta);
    assert(is_read && txn.status == STATUS_OK);
    image->tables = meta.tables.root;
    note_live(image, image->tables, 1);
    cursor_open(&cursor, &txn, tables);
    while (cursor_next(&cursor, &name, &record)) {
        const struct pages_tree tree = pages_tree_of(record.data);
        if (tree.depth > 0) {
            note_live(image, tree.root, tree.depth);
        }
    }
    cursor_close(&cursor);
    txn_abort(&txn);
}

void page_image_free(struct page_image *image)
{
    free(image->data);
    free(image->live);
    *image = (struct page_image){0};
}

bool page_image_is_leaf(const struct page_image *image, uint64_t page)
{
    return (page + 1) * image->page_size <= image->size &&
        u16_at(image->data + page * image->page_size + AT_KIND) == PAGES_LEAF;
}

/* ---- faults ---- */

static bool fits(enum page_fault_kind kind, const struct page_image *now,
    const struct page_image *earlier, uint64_t page)
{
    size_t at = page * now->page_size;
    if (kind == PAGE_LOST) {
        return at >= earlier->size ||
            memcmp(now->data + at, earlier->data + at, now->page_size) != 0;
    }
    return kind > PAGE_LOST || page_image_is_leaf(now, page) == (kind != PAGE_BRANCH_BIT);
}

static void flip(uint8_t *page, size_t from, size_t to, struct random_stream *random)
{
    page[from + random_below(random, (unsigned)(to - from))] ^=
        (uint8_t)(1U << random_below(random, 8));
}

void page_fault_garble(uint8_t *page, size_t size, struct random_stream *random)
{
    size_t sector = random_below(random, (unsigned)(size / PAGE_FAULT_SECTOR));
    for (size_t i = 0; i < PAGE_FAULT_SECTOR; i++) {
        page[sector * PAGE_FAULT_SECTOR + i] = (uint8_t)random_next(random);
    }
}

void page_fault_draw(struct page_fault *fault, enum page_fault_kind kind,
    const struct page_image *now, const struct page_image *earlier, struct random_stream *random)
{
    size_t size = now->page_size;
    uint8_t *page = fault->content;
    bool is_found = false;
    assert(size <= sizeof fault->content);
    for (int i = 0; i < TRIES && !is_found; i++) {
        fault->page = i == 0 && random_below(random, TABLES_ONCE_IN) == 0
            ? now->tables
            : now->live[random_below(random, (unsigned)now->live_count)];
        is_found = fits(kind, now, earlier, fault->page);
    }
    size_t at = fault->page * size;
    fault->size = size;
    memcpy(page, now->data + at, size);
    if (!is_found) {
        return;
    }
    if (kind == PAGE_LOST && at >= earlier->size) {
        memset(page, 0, size);
    } else if (kind == PAGE_LOST) {
        memcpy(page, earlier->data + at, size);
    } else if (kind == PAGE_MISPLACED) {
        unsigned others = (unsigned)(now->size / size) - PAGES_META;
        memcpy(page, now->data + (PAGES_META + random_below(random, others)) * size, size);
    } else if (kind == PAGE_GARBAGE) {
        page_fault_garble(page, size, random);
    } else if (kind == PAGE_HEAD_BIT || (kind == PAGE_BRANCH_BIT && random_below(random, 4) == 0)) {
        flip(page, 0, u16_at(page + AT_LOWER), random);
    } else {
        flip(page, u16_at(page + AT_UPPER), size, random);
    }
}

void page_fault_put(const struct page_fault *fault, int fd)
{
    ssize_t written = pwrite(fd, fault->content, fault->size, (off_t)(fault->page * fault->size));
    assert(written == (ssize_t)fault->size);
    (void)written;
}
