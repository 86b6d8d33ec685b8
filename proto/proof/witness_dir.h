/* What a witness keeps of one school, in the folder DIR/<school, decimal>:
 *
 *     checkpoint        the newest checkpoint that it agreed with, cosigned if it has a key
 *     leaves            32 bytes for each entry of that checkpoint
 *     blocks            which block to check next, u64 little-endian; then the root of each whole
 *                       block of WITNESS_BLOCK leaves. It only saves work, and may be missing
 *     recoveries        lines of "<epoch> <kept>"
 *     seen              lines of "<time> <size>": when it first held so many entries
 *     current           lines of "<time> <size> <epoch>": when a majority of the nodes confirmed
 *                       that there were no more entries. It may be missing
 *     behind            the time since which it is shown too few entries, if it is
 *     checkpoints/DATE  the last checkpoint of each day (UTC) on which the tree grew
 *     cases/N/alarm     the text of an alarm. N counts from 1
 *     cases/N/held/     checkpoint, leaves and recoveries as the witness held them
 *     cases/N/shown/    the same three as it was shown them
 *     cases/N/accepted  the time at which a person ended the alarm
 *
 * `zhurnalctl witness` keeps its own files in DIR itself: see cli/audit/witness/home.h.
 *
 * `checkpoint` and `alarm` are written last, each in one step, and after all else is flushed. So a
 * crash leaves the state before or after, and a reader needs no lock. The caller keeps a second
 * writer away. Times are seconds since 1970. The calls wait for the disk; any thread. */
#ifndef PROTO_PROOF_WITNESS_DIR_H
#define PROTO_PROOF_WITNESS_DIR_H

#include "proto/proof/alarm.h"
#include "proto/proof/witness_files.h"

enum {
    /* Limits for one school. They bound the memory and disk that a node can make a witness use. */
    WITNESS_ENTRIES_MAX = 1 << 24,
    WITNESS_RECOVERIES_MAX = 4096,
    WITNESS_BLOCK = 4096, /* The number of leaves in a block. */
};

/* A history with its checkpoint. A zeroed struct is the history of a school that was never seen. */
struct witness_copy {
    struct buffer note; /* The signed checkpoint. Empty: there is none. */
    struct checkpoint checkpoint;
    /* One subtree root for each WITNESS_BLOCK older leaves, in place of those leaves. Empty, except
     * after witness_school_read_end(). */
    struct buffer blocks;
    struct buffer leaves;     /* The remaining leaves. With `blocks` they give checkpoint.root. */
    struct buffer recoveries; /* An array of struct proof_recovery. */
};

/* Returns the history with only the leaves in copy->leaves. It is valid until the copy changes. */
struct proof_history witness_copy_history(const struct witness_copy *copy);
/* Returns the number of leaves that the roots in `blocks` replace. */
uint64_t witness_copy_skipped(const struct witness_copy *copy);
/* True if copy->blocks and copy->leaves together hash to the checkpoint's root. */
bool witness_copy_fits(const struct witness_copy *copy);
void witness_copy_free(struct witness_copy *copy);

struct witness_case {
    unsigned number;
    struct witness_alarm alarm;
    int64_t accepted; /* When a person ended the alarm. 0: it is open. */
};

struct witness_school {
    char path[WITNESS_PATH_SIZE]; /* The school's folder. */
    struct witness_copy held;
    struct witness_case *cases; /* The oldest comes first. */
    size_t case_count;
    size_t case_room;
    uint64_t turn; /* Selects which block of old leaves is verified. Each checkpoint advances it. */
};

/* Lists the schools that have a folder, in ascending order. The caller frees *schools. */
int witness_dir_schools(const char *dir, uint64_t **schools, size_t *count, struct error *err);

/* Reads a school's folder, and checks no signature. A folder that is not there gives an empty copy.
 * STATUS_CORRUPT: a file is damaged, or the leaves do not give the checkpoint's root. Call
 * witness_school_free() whatever it returns. */
int witness_school_read(
    struct witness_school *kept, const char *dir, uint64_t school, struct error *err);
/* Like witness_school_read(), but it reads only the newest leaves, and verifies one block of older
 * ones in rotation. So the work does not grow. During an alarm it reads all leaves. */
int witness_school_read_end(
    struct witness_school *kept, const char *dir, uint64_t school, struct error *err);
/* Reads the leaves that witness_school_read_end() has left out. After a failure `kept` is as
 * before. */
int witness_school_read_rest(struct witness_school *kept, struct error *err);
void witness_school_free(struct witness_school *kept);

/* Returns the alarm in force: the oldest of the most serious open alarms. NULL: none is open. */
const struct witness_case *witness_school_alarm(const struct witness_school *kept);

/* ---- for witness_check.c ---- */

/* Stores `copy` as the witness's history, and leaves `copy` empty. With a signer, it cosigns the
 * checkpoint after the leaves are on the disk. Stored leaves are overwritten only while an alarm is
 * open. */
int witness_school_hold(struct witness_school *kept, struct witness_copy *copy,
    const struct note_signer *signer, int64_t now, struct error *err);
/* Notes that the school is behind at `now`. *since gets the time since which it has been behind. */
int witness_school_behind(
    const struct witness_school *kept, int64_t now, int64_t *since, struct error *err);
int witness_school_not_behind(const struct witness_school *kept, struct error *err);
int witness_school_open_case(struct witness_school *kept, const struct witness_alarm *alarm,
    const struct witness_copy *shown, struct error *err);
/* Reads the history that was shown in alarm `number`. Always call witness_copy_free() after it. */
int witness_school_read_shown(const struct witness_school *kept, unsigned number,
    struct witness_copy *shown, struct error *err);
/* Extends the history saved with alarm `number` to `shown`. `stored`: the old leaves' bytes. */
int witness_school_extend_shown(const struct witness_school *kept, unsigned number,
    const struct witness_copy *shown, size_t stored, struct error *err);
/* Ends all open alarms. */
int witness_school_accept(struct witness_school *kept, int64_t now, struct error *err);

#endif
