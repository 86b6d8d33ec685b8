/* What a disk does to one page of a database: it flips a bit, loses a write, puts one in the wrong
 * place, or gives garbage for a sector.
 *
 * Threads: one. */
#ifndef TESTS_LIB_PAGE_FAULT_H
#define TESTS_LIB_PAGE_FAULT_H

#include "storage/env.h"
#include "tests/lib/random.h"

enum { PAGE_FAULT_SIZE_MAX = 32768, PAGE_FAULT_SECTOR = 512 };

enum page_fault_kind {
    PAGE_BRANCH_BIT,
    PAGE_HEAD_BIT, /* Before the rows of a leaf. */
    PAGE_ROW_BIT,
    PAGE_LOST,
    PAGE_MISPLACED,
    PAGE_GARBAGE,
    PAGE_FAULTS,
};

extern const char *const page_fault_names[PAGE_FAULTS];

/* A copy of the file. */
struct page_image {
    uint8_t *data;
    size_t size, page_size;
    uint64_t tables; /* The page that names all tables. */
    /* That page, and the branches and leaves of the tables. */
    uint64_t *live;
    size_t live_count;
};

/* image must be zeros, or an earlier one. */
void page_image_take(struct page_image *image, struct env *env);
void page_image_free(struct page_image *image);
bool page_image_is_leaf(const struct page_image *image, uint64_t page);

struct page_fault {
    uint64_t page;
    size_t size;
    uint8_t content[PAGE_FAULT_SIZE_MAX];
};

/* Chooses a page that is in use, and what the disk gives for it. A lost write leaves what the page
 * had in `earlier`. Small tables may have no page for this kind: then the content stays right. */
void page_fault_draw(struct page_fault *fault, enum page_fault_kind kind,
    const struct page_image *now, const struct page_image *earlier, struct random_stream *random);
void page_fault_put(const struct page_fault *fault, int fd);

/* Fills one of the sectors of the page with random bytes. */
void page_fault_garble(uint8_t *page, size_t size, struct random_stream *random);

#endif
