/* LMDB's file, read without LMDB. LMDB trusts its pages, and shows neither their numbers nor the
 * pages above the rows. This reads them by pread(), and trusts nothing.
 *
 * The layout is that of LMDB 0.9 on a machine with 64 bits. Numbers are in the machine's order.
 *
 * Threads: any. A transaction must keep the pages from being used again meanwhile. */
#ifndef STORAGE_PAGES_H
#define STORAGE_PAGES_H

#include "base/bytes.h"

enum {
    PAGES_META = 2, /* The first two pages are meta pages. Transaction N writes page N % 2. */
    PAGES_HEAD = 16,
    PAGES_TREE_SIZE = 48, /* The size of a tree's record in a meta page or the table of tables. */
    PAGES_DEPTH_MAX = 32,
};

enum pages_kind { PAGES_BRANCH = 1, PAGES_LEAF = 2, PAGES_OVERFLOW = 4 };

struct pages_file {
    int fd;
    size_t page_size;
};

struct pages_tree {
    uint16_t flags;
    uint16_t depth; /* 0: the tree is empty. 1: the root is a leaf. */
    uint64_t pages; /* The number of its pages, of all kinds. */
    uint64_t root;  /* The root's page, or UINT64_MAX if the tree is empty. */
};

struct pages_meta {
    struct pages_tree free, tables;
    uint64_t last_page, txn;
};

/* Reads bytes from this page on. Returns false if two attempts have failed. */
bool pages_read(struct pages_file file, uint64_t page, void *data, size_t size);
bool pages_read_meta(struct pages_file file, uint64_t txn, struct pages_meta *meta);
struct pages_tree pages_tree_of(const uint8_t record[PAGES_TREE_SIZE]);
uint64_t pages_u64(const uint8_t *at);

/* A branch page or a leaf page. Its bytes from `lower` to `upper` are not in use. */
struct page {
    struct bytes all;
    size_t lower, upper;
    size_t count; /* The number of nodes. */
};

/* Reads a page into `room`, a page-sized buffer. False: it has not this number and kind. */
bool page_read(struct page *page, struct pages_file file, uint64_t number, enum pages_kind kind,
    uint8_t *room);

struct page_node {
    struct bytes key;   /* The key of a branch's first node has no meaning. */
    uint64_t below;     /* The child of a branch; the first page of a large value; otherwise 0. */
    struct bytes value; /* Only in a leaf. For a large value only the size is set. */
};

/* Gets a node of the page. Returns false if the node does not fit into the page. */
bool page_node(const struct page *page, size_t index, struct page_node *node);

/* Returns how many pages a large value takes, or 0 if this page does not begin a large value. */
uint64_t page_run(const uint8_t head[PAGES_HEAD], uint64_t number);

/* Asks the kernel to read the leaves with the keys from `from` up to `to`, and does not wait for
 * them. An empty `to` is the end of the table. Passes over damaged pages. */
void pages_read_ahead(
    struct pages_file file, struct pages_tree tree, struct bytes from, struct bytes to);

/* Compares keys in the order that they have in LMDB's tables. */
static inline bool key_is_less(struct bytes a, struct bytes b)
{
    size_t size = a.size < b.size ? a.size : b.size;
    int order = size > 0 ? memcmp(a.data, b.data, size) : 0;
    return order != 0 ? order < 0 : a.size < b.size;
}

#endif
