/* What witnesses have handed to this node: for each school and witness, the newest cosigned
 * checkpoint and the newest alarm. They are no entries, and no node passes them on.
 *
 * Each pair of a school and a witness has a place of its own, which only the certificate of that
 * name can fill. A place is the file witnesses/<school>-<name>.statement of the data directory: an
 * encoded WitnessStatement. The node checks each signature, but it does not know whose key deserves
 * trust. The portal decides that, by the keys that the head has recorded.
 *
 * Threads: the loop's, except statement_save(). */
#ifndef NODE_SERVICE_STATEMENTS_H
#define NODE_SERVICE_STATEMENTS_H

#include "base/arena.h"
#include "base/directory.h"
#include "proto/proof/alarm.h"
#include "rpc/cluster/signed_settings/signed_settings.h"

#include <sys/queue.h>

enum {
    STATEMENT_NOTE_MAX = 1024,
    STATEMENTS_OF_WITNESS_MAX = 1024, /* The most schools of one witness. */
    STATEMENTS_OF_SCHOOL_MAX = 16,    /* The most witnesses, without revoked ones. */
    /* A statement may be dated at most this far ahead. Otherwise it would keep out later ones. */
    STATEMENT_AHEAD_SECONDS = 600,
};

struct statement_note {
    char text[STATEMENT_NOTE_MAX + 1]; /* Empty: there is none. */
    int64_t time;
};

/* All that one witness has said about one school. */
struct statement {
    uint64_t school;
    struct note_key key; /* The witness's key. Its name is that of the witness's certificate. */
    struct statement_note cosigned, alarm;
};

struct statement_place {
    struct statement statement; /* As it is on the disk. */
    bool is_saving;
    LIST_ENTRY(statement_place) link;
};

struct statements {
    char folder[DIRECTORY_PATH_SIZE];
    uint8_t cluster[UUID_SIZE];
    LIST_HEAD(, statement_place) places;
};

/* Reads the files. One that is damaged is left out, because its witness hands it in again. */
void statements_open(
    struct statements *statements, const char *data, const uint8_t cluster[UUID_SIZE]);
/* A zeroed struct may be closed too. */
void statements_close(struct statements *statements);

/* Checks one signed note, and makes a statement that holds only it. Fails with STATUS_INVALID. */
int statement_read(const struct statements *statements, const char *key, const char *note,
    struct statement *statement, struct error *err);

/* Reserves the stored statement of the same school and witness (*place), and completes the new one,
 * from statement_read(), with it. The caller then saves it, and calls statement_end(). Fails with
 * STATUS_PRECONDITION if the stored one is newer, STATUS_FULL beyond the limits, STATUS_BUSY or
 * STATUS_NO_MEMORY. */
int statement_begin(struct statements *statements, const struct signed_settings *settings,
    struct statement *statement, struct statement_place **place, struct error *err);
/* Writes and flushes the statement's file. Any thread may call it. */
int statement_save(const char *folder, const struct statement *statement, struct error *err);
/* Ends what statement_begin() began. `saved` is NULL if the statement could not be saved. */
void statement_end(struct statement_place *place, const struct statement *saved);

/* Appends a GetProofResponse that has only the field `witnesses`. */
int statements_encode(const struct statements *statements, uint64_t school, struct buffer *out);

struct cosignature {
    struct checkpoint checkpoint;
    struct bytes line; /* The witness's signature line, with its newline. */
};

struct cosignatures {
    struct cosignature items[STATEMENTS_OF_SCHOOL_MAX];
    size_t count;
};

/* The newest cosignature of each witness of the school that is not revoked. The lines are copied
 * into the arena, so another thread may read them. Returns STATUS_OK or STATUS_NO_MEMORY. */
int statements_copy_cosignatures(const struct statements *statements,
    const struct signed_settings *settings, uint64_t school, struct arena *arena,
    struct cosignatures *found);

#endif
