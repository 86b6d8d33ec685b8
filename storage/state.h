/* The file `state`: who this node is, and the term and vote it has promised. A promise must be on
 * stable storage before any message of that term leaves (Raft, figure 3.1 of Ongaro's thesis).
 *
 * Two slots of 4 KiB hold the same promise. A new one is written to one slot and flushed, then to
 * the other and flushed, and only then may the node act on it. So a slot that does not verify,
 * because its write was torn or a bit flipped since, loses nothing: the other holds the last
 * promise that the node acted on. If both verify and differ, the one with the greater sequence
 * was being written when the power failed. Either is safe, and the newer one is taken.
 *
 * Each write of a slot counts the sequence up, and sequence s is in slot (s - 1) mod 2. Both
 * slots are written in full when the file is made, so later writes need no room on the disk. All is
 * little-endian:
 *
 *     offset  size  field
 *          0     8  "zhurnal" and a NUL
 *          8     4  format: 1, 2, or 3 while the node is uncertain about the end of its log
 *         12     4  group
 *         16     8  sequence, from 1
 *         24    16  cluster
 *         40     8  epoch
 *         48    16  directory
 *         64     8  node
 *         72     8  term
 *         80     8  vote
 *         88     4  what was lost (enum state_loss); then format is not 1, so that no older
 *                   version takes the log for whole
 *         92        zeros
 *       4092     4  CRC-32C over all before it
 *
 * <path>.new is a state that no node has acted on yet (storage/founding.h).
 *
 * The file `identity` beside it has the same format. It says who the node is, and that it has lost
 * its terms and votes. If `state` is lost, it takes its place.
 *
 * One group a file for now; further groups get slots behind the first two. The caller holds the
 * data directory's lock.
 *
 * Threads: the loop only. */
#ifndef STORAGE_STATE_H
#define STORAGE_STATE_H

#include "base/bytes.h"
#include "base/status.h"
#include "base/uuid.h"
#include "storage/disk/file_io.h"

enum { STATE_SLOT_SIZE = 4096, STATE_SLOTS = 2 };

struct state_identity {
    uint8_t cluster[UUID_SIZE];
    uint64_t epoch;
    uint8_t directory[UUID_SIZE]; /* A random id of the data directory. It reveals a wiped node. */
    uint64_t node;
    uint32_t group;
};

/* What a node knows that it has lost. It takes no part in Raft until other members restore that. */
enum state_loss {
    STATE_WHOLE = 0,
    STATE_LOG_LOST = 1,      /* The log lacks entries that were already flushed to it. */
    STATE_PROMISES_LOST = 2, /* Terms and votes: `state` is gone, or an old copy was put back. */
    STATE_LOG_DAMAGED = 4,   /* The damaged log must still be set aside. */
};

struct state {
    struct file_io io;
    int fd; /* The file that state_open() has opened, or -1 with another io. */
    struct state_identity identity;
    uint64_t term;
    uint64_t vote; /* The node that got the vote in this term. 0: none. */
    unsigned loss; /* A combination of the bits of enum state_loss. */
    /* The log may have lost its last write. Only state_end_uncertainty() clears this. */
    bool is_uncertain;
    uint64_t sequence;
};

/* Writes and flushes <path>.new and its directory, replacing any old file. After a failure the
 * caller removes what is left. */
int state_prepare(
    const char *path, const struct state_identity *identity, uint64_t term, struct error *err);

/* Renames <path>.new to path in one step, and flushes that. STATUS_EXISTS: there is a state
 * already. After a failure <path>.new is still there. */
int state_install(const char *path, struct error *err);

/* Reads the file, and writes nothing: a start that is refused leaves it as it was.
 * STATUS_NOT_FOUND; STATUS_CORRUPT: neither slot verifies; STATUS_UNIMPLEMENTED: a newer version
 * wrote one. state may not move until it is closed. state_renew() is due before the node acts on
 * what was read. */
int state_open(struct state *state, const char *path, struct error *err);
void state_close(struct state *state);

/* Reads only the identity from the file, even while a node runs. Fails as state_open() does. */
int state_identify(const char *path, struct state_identity *identity);

/* Like state_prepare() and state_open(), over any io. state_format() writes both slots. term 0: the
 * node knows who it is, but not what it has promised. */
int state_format(struct state *state, const struct file_io *io,
    const struct state_identity *identity, uint64_t term);
int state_load(struct state *state, const struct file_io *io);

/* Writes the file `identity`, unless it has this identity already. */
int state_note_identity(const char *path, const struct state_identity *identity);
/* Puts the file `identity` in the place of a state that is missing or does not verify. The old one
 * is kept as <path>.damaged. Fails as state_identify() does. */
int state_replace(const char *path, const char *identity_path);

/* Writes the loaded state to both slots again. After a failed flush it may be only in the page
 * cache: the node would act on it, and a power cut would lose it. Fails as state_save() does. */
int state_renew(struct state *state);

/* Stores the term and the vote in both slots, and flushes them. After any failure the contents of
 * the file are unknown: the process must end. */
int state_save(struct state *state, uint64_t term, uint64_t vote);
/* Like state_save(), but stores what was lost (enum state_loss). */
int state_mark(struct state *state, unsigned loss);

/* Notes that the log may have lost its last frame, and enters the next term, in one write. The old
 * leader may still count an acknowledgement of that frame. A member that has entered the new term
 * does not help it to commit. Both fail as state_save() does. */
int state_begin_uncertainty(struct state *state);
int state_end_uncertainty(struct state *state);

/* Moves the node to another epoch of its cluster, with a newer term in which it has not voted yet.
 * Fails as state_save() does. */
int state_begin_epoch(struct state *state, uint64_t epoch, uint64_t term);

#endif
