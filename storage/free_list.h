/* LMDB's list of free pages. Only writers read it, and they believe it: with one wrong bit they
 * write over pages that are in use, or crash at each start. So it is checked at each open.
 *
 * Its form is checked: keys rise, and the newest is the last transaction; pages are in range, and
 * are named once. That lets one flipped bit in seven pass. So each commit also writes the file
 * `free.sum` beside the database, little-endian:
 *
 *     offset  size  field
 *          0     8  the number of the transaction
 *          8     8  its root of the table of tables
 *         16     4  CRC-32C over the used bytes of the list's pages
 *         20     4  CRC-32C over all before it
 *
 * The file is not flushed. It counts only if its first two fields are those of the database.
 *
 * Threads: the one that opens or writes the database. */
#ifndef STORAGE_FREE_LIST_H
#define STORAGE_FREE_LIST_H

#include "storage/pages.h"

#define FREE_LIST_NOTE "free.sum"

struct free_list {
    struct pages_file file;
    const char *directory;
    int note_fd; /* The descriptor of free.sum, or -1 if it is not open yet. */
};

/* Checks the list as transaction `txn` has left it. The file has `from` pages, and *beyond gets the
 * number of free pages after them. Fails with STATUS_CORRUPT or STATUS_NO_MEMORY. */
int free_list_check(const struct free_list *list, uint64_t txn, uint64_t from, uint64_t *beyond);

/* Writes free.sum after the commit of `txn`, unless the list takes more than pages_max pages. A
 * failure is harmless: the file is then ignored. */
void free_list_note(struct free_list *list, uint64_t txn, uint64_t pages_max);

void free_list_close(struct free_list *list);

#endif
