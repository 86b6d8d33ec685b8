/* A temporary directory for one test, under $TMPDIR or /tmp. */
#ifndef TESTS_LIB_TMPDIR_H
#define TESTS_LIB_TMPDIR_H

enum { TMPDIR_SIZE = 256 };

struct tmpdir {
    char path[TMPDIR_SIZE];
    char joined[TMPDIR_SIZE + 256]; /* Holds the result of tmpdir_path(). */
};

/* Puts all later directories of this process into memory, if the machine has room there. It
 * is for tests that flush very often, and do not test the real disk. Call it before any thread. */
void tmpdir_use_memory(void);

void tmpdir_make(struct tmpdir *dir);

/* Removes the directory and everything in it. */
void tmpdir_remove(struct tmpdir *dir);

/* Returns the path of a file in the directory, valid until the next call. */
const char *tmpdir_path(struct tmpdir *dir, const char *name);

#endif
