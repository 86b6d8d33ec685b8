#include "storage/pages.h"

#include <fcntl.h>
#include <stdlib.h>
#include <unistd.h>

enum {
    /* Offsets in the head of a page, which begins with the page's number. */
    AT_KIND = 10,
    AT_LOWER = 12,
    AT_UPPER = 14,
    AT_RUN = 12,
    /* Offsets in a meta page. */
    AT_FREE = 40,
    AT_TABLES = AT_FREE + PAGES_TREE_SIZE,
    AT_LAST_PAGE = AT_TABLES + PAGES_TREE_SIZE,
    AT_TXN = AT_LAST_PAGE + 8,
    META_SIZE = AT_TXN + 8,
    /* Offsets in a tree's record. */
    AT_FLAGS = 4,
    AT_DEPTH = 6,
    AT_BRANCHES = 8,
    AT_LEAVES = 16,
    AT_LARGE = 24,
    AT_ROOT = 40,
    /* A node begins with its value's size. In a branch, size and flags hold the child's page. */
    AT_NODE_FLAGS = 4,
    AT_KEY_SIZE = 6,
    NODE_HEAD = 8,
    NODE_IS_LARGE = 1,
};

static uint16_t u16_at(const uint8_t *at)
{
    uint16_t number;
    memcpy(&number, at, sizeof number);
    return number;
}

static uint32_t u32_at(const uint8_t *at)
{
    uint32_t number;
    memcpy(&number, at, sizeof number);
    return number;
}

uint64_t pages_u64(const uint8_t *at)
{
    uint64_t number;
    memcpy(&number, at, sizeof number);
    return number;
}

bool pages_read(struct pages_file file, uint64_t page, void *data, size_t size)
{
    enum { TRIES = 2 };
    bool is_read = false;
    for (int i = 0; i < TRIES && !is_read && page < INT64_MAX / file.page_size; i++) {
        is_read = pread(file.fd, data, size, (off_t)(page * file.page_size)) == (ssize_t)size;
    }
    return is_read;
}

struct pages_tree pages_tree_of(const uint8_t record[PAGES_TREE_SIZE])
{
    return (struct pages_tree){.flags = u16_at(record + AT_FLAGS),
        .depth = u16_at(record + AT_DEPTH),
        .pages = pages_u64(record + AT_BRANCHES) + pages_u64(record + AT_LEAVES) +
            pages_u64(record + AT_LARGE),
        .root = pages_u64(record + AT_ROOT)};
}

bool pages_read_meta(struct pages_file file, uint64_t txn, struct pages_meta *meta)
{
    uint8_t page[META_SIZE];
    if (!pages_read(file, txn % PAGES_META, page, sizeof page)) {
        return false;
    }
    *meta = (struct pages_meta){.free = pages_tree_of(page + AT_FREE),
        .tables = pages_tree_of(page + AT_TABLES),
        .last_page = pages_u64(page + AT_LAST_PAGE),
        .txn = pages_u64(page + AT_TXN)};
    return true;
}

bool page_read(
    struct page *page, struct pages_file file, uint64_t number, enum pages_kind kind, uint8_t *room)
{
    if (!pages_read(file, number, room, file.page_size)) {
        return false;
    }
    size_t lower = u16_at(room + AT_LOWER);
    *page = (struct page){.all = bytes_of(room, file.page_size),
        .lower = lower,
        .upper = u16_at(room + AT_UPPER),
        .count = (lower - PAGES_HEAD) / 2};
    return pages_u64(room) == number && u16_at(room + AT_KIND) == kind && lower > PAGES_HEAD &&
        lower % 2 == 0 && lower <= page->upper && page->upper <= file.page_size;
}

bool page_node(const struct page *page, size_t index, struct page_node *node)
{
    size_t offset = u16_at(page->all.data + PAGES_HEAD + 2 * index);
    if (offset < page->upper || offset + NODE_HEAD > page->all.size) {
        return false;
    }
    const uint8_t *at = page->all.data + offset;
    size_t left = page->all.size - offset - NODE_HEAD;
    uint64_t flags = u16_at(at + AT_NODE_FLAGS);
    *node = (struct page_node){.key = bytes_of(at + NODE_HEAD, u16_at(at + AT_KEY_SIZE))};
    if (node->key.size > left) {
        return false;
    }
    if (u16_at(page->all.data + AT_KIND) == PAGES_BRANCH) {
        node->below = flags << 32 | u32_at(at);
        return true;
    }
    left -= node->key.size;
    node->value = bytes_of(node->key.data + node->key.size, u32_at(at));
    if (flags == NODE_IS_LARGE && left >= sizeof node->below) {
        node->below = pages_u64(node->value.data);
        return node->below != 0;
    }
    return flags == 0 && node->value.size <= left;
}

uint64_t page_run(const uint8_t head[PAGES_HEAD], uint64_t number)
{
    bool is_head = pages_u64(head) == number && u16_at(head + AT_KIND) == PAGES_OVERFLOW;
    return is_head ? u32_at(head + AT_RUN) : 0;
}

/* ---- reading ahead ---- */

struct ahead {
    struct pages_file file;
    struct bytes from, to;
    uint64_t first, count; /* A run of adjacent leaves, which is requested at once. */
};

static void ask(struct ahead *ahead)
{
    size_t size = ahead->file.page_size;
    if (ahead->count > 0) {
        (void)posix_fadvise(ahead->file.fd, (off_t)(ahead->first * size),
            (off_t)(ahead->count * size), POSIX_FADV_WILLNEED);
    }
    ahead->count = 0;
}

static void want(struct ahead *ahead, uint64_t leaf)
{
    if (ahead->count == 0 || leaf != ahead->first + ahead->count) {
        ask(ahead);
        ahead->first = leaf;
    }
    ahead->count++;
}

/* Requests the wanted leaves below this page. `room` holds one page for each level of branches. */
// NOLINTNEXTLINE(misc-no-recursion): as deep as the tree, at most PAGES_DEPTH_MAX
static void descend(struct ahead *ahead, uint64_t number, unsigned depth, uint8_t *room)
{
    struct page page;
    struct page_node node;
    struct page_node next;
    if (depth == 1) {
        want(ahead, number);
        return;
    }
    bool more =
        page_read(&page, ahead->file, number, PAGES_BRANCH, room) && page_node(&page, 0, &node);
    for (size_t i = 1; more; i++) {
        more = i < page.count && page_node(&page, i, &next);
        if (!more || key_is_less(ahead->from, next.key)) {
            descend(ahead, node.below, depth - 1, room + ahead->file.page_size);
        }
        more = more && (ahead->to.size == 0 || key_is_less(next.key, ahead->to));
        node = more ? next : node;
    }
}

void pages_read_ahead(
    struct pages_file file, struct pages_tree tree, struct bytes from, struct bytes to)
{
    struct ahead ahead = {.file = file, .from = from, .to = to};
    bool has_branches = tree.depth > 1 && tree.depth <= PAGES_DEPTH_MAX;
    uint8_t *room = has_branches ? malloc(tree.depth * file.page_size) : NULL;
    if (room != NULL) {
        descend(&ahead, tree.root, tree.depth, room);
        ask(&ahead);
    }
    free(room);
}
