/* LMDB reads its file through a memory map. If the disk cannot read a page, or a damaged page leads
 * behind the end of the file, the kernel sends SIGBUS. LMDB itself finds some damaged pages too,
 * and would abort the process.
 *
 * Readers of the log go on: for them the record is damaged. Anywhere else the process ends, and
 * says which file cannot be read. A node prepares its next start:
 *  - it deletes views, which are then rebuilt;
 *  - beside a log it makes the file BAD_PAGE_FILE. The next start reads the whole file to see if it
 *    can be used. After a second such crash the log counts as corrupt (node/common/store.c).
 *
 * Other damage makes LMDB crash, by SIGSEGV, SIGABRT or SIGFPE. So a node that crashes inside a
 * write transaction or a scan ends in the same way. Any other crash, and a signal that another
 * process has sent, goes to the previous handler: the default, or that of a sanitizer.
 * A node notes each crash. A crash at an entry need not mean damage: see crash_note.h.
 *
 * SIGBUS in LMDB's lock file is no damage: the disk is full. A node ends to be started again. */
#ifndef STORAGE_BAD_PAGE_H
#define STORAGE_BAD_PAGE_H

#include <stdbool.h>

#define BAD_PAGE_FILE "unreadable"
/* A start that retries the log renames BAD_PAGE_FILE to this, until it has written to the log. */
#define BAD_PAGE_TRIED "tried"

enum bad_page_end {
    BAD_PAGE_REFUSED = 1, /* Exit code: an operator must act. */
    BAD_PAGE_AGAIN = 3,   /* Exit code: the node is to be started again. */
};

/* Installs the signal handlers. Call it once at the start. `program` begins each message, and must
 * stay valid. */
void bad_page_catch(const char *program, bool is_node);

/* Gives this thread a signal stack, so that the handler can run after a stack overflow. Further
 * calls cost nothing. */
void bad_page_use_stack(void);

/* Calls work(arg). Returns false if work met an unreadable page and was abandoned there. So work
 * must hold no resource that the caller cannot release through arg. Calls must not be nested. */
bool bad_page_try(void (*work)(void *arg), void *arg);

/* From now on, a crash of this thread counts as damage of the database in that directory, or of no
 * database if it is NULL. The text is borrowed until the next call. Returns the previous one. */
const char *bad_page_blame(const char *directory);

/* Call it when LMDB has found a damaged page in this file. It is handled like an unreadable one. */
_Noreturn void bad_page_found(const char *path);

#endif
