/* The files that a witness keeps in its directory beside the schools (proto/proof/witness_dir.h):
 *
 *     signing.key   its private key
 *     witness.pub   its public key, which the head records
 *     log.pub       every key with which the cluster has signed
 *     last          the time of its last check
 *     lock
 *
 * Threads: one. */
#ifndef CLI_AUDIT_WITNESS_HOME_H
#define CLI_AUDIT_WITNESS_HOME_H

#include "proto/proof/signed_note.h"
#include "storage/disk/lock.h"

struct witness_home {
    const char *dir; /* Borrowed. */
    struct file_lock lock;
    struct note_signer signer;
    bool is_new; /* The key was made just now. */
    struct note_keys log_keys;
    int64_t now; /* This check's time in seconds. It always grows, so nodes can sort the checks. */
};

/* Creates the missing files. `name` is the name in the witness's certificate. The keys of
 * tls/log.pub are added to the directory's; tls may be NULL. Always call witness_home_close(). */
int witness_home_open(struct witness_home *home, const char *dir, const char *name, const char *tls,
    struct error *err);
void witness_home_close(struct witness_home *home);

/* Adds a key to log.pub. If the key is there already, returns STATUS_EXISTS and no sentence. */
int witness_home_add_log_key(
    struct witness_home *home, const struct note_key *key, struct error *err);

/* Reads folder/log.pub. A file that is not there has no keys. */
int witness_home_read_log_keys(const char *folder, struct note_keys *keys, struct error *err);

#endif
