/* Remembers the crashes of a node, and refuses the work that causes them.
 *
 * Each thread says what it works on. The signal handler (bad_page.h) appends that to a file, which
 * the next start reads. Work that has crashed twice for one school is refused for that school.
 *
 * An entry cannot be left out, so the node stops applying before it. It keeps its views until it
 * knows whether they are the cause (node/upkeep/crash_check.h):
 *
 *     a crash           CRASH_AWAITS_OTHERS
 *     then either       CRASH_REFUSED     another member has crashed there too
 *     or                CRASH_REBUILDS    the views were dropped, and the entry is tried again
 *     a second crash    CRASH_REFUSED     on rebuilt views, so it is a fault of the program
 *
 * All is forgotten when the file is deleted, and when the program is another build.
 *
 *     log/crashed, little-endian: a sequence of notes. The last one of a kind and school counts.
 *     a note      index u64 ‖ term u64 ‖ school u64 ‖ last_ms i64 ‖ crashes u32 ‖ fate u32 ‖
 *                 build u32 ‖ kind, 64 bytes that end in zeros ‖ first u64 ‖ CRC-32C u32
 * Other bytes are skipped, such as the shorter note of 0.4.0, which is another build.
 *
 * A process has one list of notes. Without crash_note_open() nothing is noted or refused.
 * Threads: any, after crash_note_open(). */
#ifndef STORAGE_CRASH_NOTE_H
#define STORAGE_CRASH_NOTE_H

#include "base/status.h"
#include "base/time_units.h"

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#define CRASH_NOTE_FILE "log/crashed"
/* The status of refused work. After STATUS_UNAVAILABLE a client would send the request to the next
 * node, crash that too, and avoid this node for all work. */
#define CRASH_NOTE_REFUSAL STATUS_INTERNAL

enum {
    CRASH_NOTES_MAX = 1024, /* If the list is full, a new note replaces the oldest. */
    CRASH_KIND_SIZE = 64,
    /* How long a crash is reported, and makes another count as the second. Covers a weekend. */
    CRASH_NOTE_KEPT_MS = 3 * MS_IN_DAY,
};

/* The numbers of these values are stored in the file. */
enum crash_fate { CRASH_NOTED, CRASH_REFUSED, CRASH_AWAITS_OTHERS, CRASH_REBUILDS, CRASH_FATES };

struct crash_note {
    char kind[CRASH_KIND_SIZE]; /* Empty: the thread had named no work. */
    uint64_t school;
    uint64_t index, term; /* They identify the entry. 0: the work was not an entry. */
    uint64_t first;       /* Any log record from `first` to `index` may have caused the crash. */
    int64_t last_ms;      /* The time of the last crash, by the machine's clock. */
    uint32_t crashes;
    enum crash_fate fate;
};

/* Reads the notes from the data directory `data`. Call it before other threads run. Returns how
 * many notes of other builds it has dropped. */
size_t crash_note_open(const char *data);

/* Iterates over the notes that are in force. *at begins at 0. Returns false at the end. */
bool crash_note_next(size_t *at, struct crash_note *note);

/* ---- work ---- */

/* Sets the name that a crash note gives this thread's work. Such work is never refused. kind may be
 * NULL, is borrowed until the next call, and must be our own ASCII text, never a client's. */
void crash_note_name(const char *kind);

struct crash_work { /* Private. */
    const char *kind;
    uint64_t school;
    const struct crash_work *outer;
};

/* Begins work that a crash is blamed on; the innermost counts. crash_note_end() must always follow.
 * CRASH_NOTE_REFUSAL: this work has crashed twice, so do not do it. err may be NULL. */
int crash_note_begin(struct crash_work *work, const char *kind, uint64_t school, struct error *err);
void crash_note_end(const struct crash_work *work);

bool crash_note_refuses(const char *kind, uint64_t school);

/* ---- entries ---- */

/* From now on, a crash of this thread is attributed to this record. Index 0: to no record. */
void crash_note_applying(uint64_t index, uint64_t term);
/* From now on, a crash is blamed on the records from `first` to that of crash_note_applying(). */
void crash_note_committing(uint64_t first);

/* Returns the index of the entry that crashed the node. 0: none, or it has been applied since. */
uint64_t crash_note_index(void);
/* Like crash_note_index(), but returns the first record that may have caused the crash. */
uint64_t crash_note_first(void);
/* Returns crash_note_index() if the node must stop before that entry, and 0 otherwise. */
uint64_t crash_note_stop(void);
/* Whether the node must stop before this record. The term is compared too, because a leader may
 * have crashed at a record that was never committed. */
bool crash_note_stops_at(uint64_t index, uint64_t term);

/* Ends the stop before the entry that crashed, if it is applied or the crash file was deleted. */
void crash_note_review(uint64_t applied);

bool crash_note_awaits_others(void);
/* Sets what to do with the entry that crashed the node. Only if crash_note_awaits_others(). */
void crash_note_decide(enum crash_fate fate);

/* Tells whether the node is the only voter. It then drops its views at the first crash at an entry,
 * because it cannot ask whether others crash there too. */
void crash_note_set_alone(bool is_alone);

/* ---- for the signal handler ---- */

/* True if this thread is applying an entry, and the views must be kept if it crashes now. */
bool crash_note_keeps_views(void);
/* Call it if another process has sent the signal, so that this thread's work is not blamed. */
void crash_note_blame_sender(void);
/* Notes a crash of this thread. False: crash_note_open() was not called. */
bool crash_note_write(void);

#endif
