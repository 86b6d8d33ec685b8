/* A copy of the log to verify. It comes from a running node, from the data directory of a stopped
 * node, or from a backup.
 *
 * Threads: one. */
#ifndef CLI_AUDIT_VERIFY_COPY_H
#define CLI_AUDIT_VERIFY_COPY_H

#include "base/node_name.h"
#include "base/uuid.h"
#include "cli/audit/compare/comparison.h"
#include "cli/client/records.h"
#include "cli/repair/backup_find.h"

struct verify_copy {
    const char *name;      /* HOST:PORT, the directory or the file. */
    const char *directory; /* A stopped node's data. NULL for a running node, as is `backup`. */
    const char *backup;
    struct backup_paths paths;            /* Set for a backup that is given as several paths. */
    struct backup_chain *chain;           /* verify_copy_describe() sets this for a backup. */
    const struct context *context;        /* Tells where the private key of a backup may be. */
    const char *backup_key;               /* NULL if no key was given. */
    unsigned endpoint;                    /* The endpoint of a running node. */
    struct served_comparison *comparison; /* A running node is added to this comparison. */
    uint64_t node;
    char host[MACHINE_NAME_SIZE]; /* A running node's name in messages. Otherwise empty. */
    uint8_t cluster[UUID_SIZE];
    uint32_t group;
    uint64_t last; /* The last index to read: it is committed, and a running node has applied it. */
    /* A running node's own digests. */
    struct {
        uint64_t index;
        uint8_t digest[SHA256_SIZE];
    } digests[16];
    size_t digest_count;
};

/* Fills in the fields that the caller has not set. Returns an exit code, after printing errors. */
int verify_copy_describe(struct verify_copy *copy, struct cli_session *session);
void verify_copy_close(struct verify_copy *copy);

/* Calls taker for each record from index 1 to `last`. Only running nodes have verdicts. Returns as
 * records_read() does. */
int verify_copy_read(const struct verify_copy *copy, struct cli_session *session,
    const struct records_taker *taker, struct error *err);

#endif
