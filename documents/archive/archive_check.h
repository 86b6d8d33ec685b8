/* Checks the archive of a school year, as its verify.py does. docs/audit.md says what that
 * proves.
 *
 * Pure; any thread. The files may come from anybody. */
#ifndef DOCUMENTS_ARCHIVE_ARCHIVE_CHECK_H
#define DOCUMENTS_ARCHIVE_ARCHIVE_CHECK_H

#include "proto/proof/checkpoint.h"

#define ARCHIVE_SUMS "SHA256SUMS"

enum { ARCHIVE_LABEL_SIZE = 64 };

struct archive_file {
    const char *name; /* The path within the archive, such as "tables/marks.csv". */
    struct bytes bytes;
};

struct archive_files {
    const struct archive_file *at;
    size_t count;
};

/* Returns NULL if there is no such file. */
const struct archive_file *archive_files_find(struct archive_files files, const char *name);

/* Trusted data from outside the archive. Without it, the check proves only internal consistency. */
struct archive_trust {
    /* The keys that must have signed the checkpoint: one of the log keys in it, if it has any, and
     * all witnesses in it. May be NULL. */
    const struct note_keys *keys;
    const uint8_t *sums_sha256; /* The expected hash of the file SHA256SUMS. May be NULL. */
};

struct archive_signer {
    struct note_key key;
    uint64_t size;  /* The number of entries that this key has signed. */
    int64_t time_s; /* When a witness has signed. */
};

struct archive_findings {
    struct checkpoint checkpoint;
    uint64_t year;
    char label[ARCHIVE_LABEL_SIZE]; /* The year's label, which a user has typed. */
    uint64_t first_of_year; /* The school_index of the year's first entry. None after is omitted. */
    uint64_t omitted;
    int64_t last_ms; /* When the last entry was recorded. */
    struct archive_signer signers[NOTE_KEYS_MAX];
    size_t signer_count;
    size_t file_count;                /* How many files SHA256SUMS lists. */
    uint8_t sums_sha256[SHA256_SIZE]; /* The fingerprint of the whole archive. */
};

/* Verifies the archive, and fills *findings. Returns STATUS_OK, STATUS_NO_MEMORY, or STATUS_CORRUPT
 * with a sentence that names the file or the entry. */
int archive_check(struct archive_files files, const struct archive_trust *trust,
    struct archive_findings *findings, struct error *err);

/* Whether the file may be present though SHA256SUMS does not list it: the signature of SHA256SUMS,
 * and files that file managers leave behind. */
bool archive_ignores(const char *name);

#endif
