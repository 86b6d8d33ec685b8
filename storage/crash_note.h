/* At which index this node has crashed while it applied entries, and how often in a row.
 *
 * The first crash may come from damaged views, so they are dropped. A second one at the same index
 * has happened on rebuilt views, and so it is a fault of the program. The node then keeps its
 * views, and stops applying before that index. It tries again when the file is deleted, and when
 * the program is another build.
 *
 *     log/crashed, little-endian: index u64 ‖ crashes u32 ‖ build u32 ‖ CRC-32C u32
 *
 * A process has one note, because its signal handler writes it (bad_page.h). Without
 * crash_note_open() nothing is noted. Threads: the one that applies; any may ask. */
#ifndef STORAGE_CRASH_NOTE_H
#define STORAGE_CRASH_NOTE_H

#include <stdbool.h>
#include <stdint.h>

#define CRASH_NOTE_FILE "log/crashed"

/* data is the data directory. Call it before the first entry is applied. */
void crash_note_open(const char *data);

/* The index of the last crash. 0: there was none, or that entry has been applied since. */
uint64_t crash_note_index(void);
/* The same if it was the second crash, and 0 otherwise. */
uint64_t crash_note_stop(void);

/* Forgets the note if its entry is applied now, or if somebody has deleted the file. */
void crash_note_review(uint64_t applied);

/* A crash of this thread is one at this index from now on. 0: it applies nothing. */
void crash_note_applying(uint64_t index);

/* ---- for the signal handler ---- */

/* True if this thread applies the entry of the last crash. */
bool crash_note_is_second(void);
/* Does nothing unless this thread applies an entry. */
void crash_note_write(void);

#endif
