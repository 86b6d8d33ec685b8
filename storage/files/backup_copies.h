/* The files of homework beside backups. All backups of a directory share one copy of each file:
 *
 *     zhurnal-files/RECIPIENT/SCHOOL/HASH      a copy; empty if the school's head deleted it
 *     zhurnal-files/RECIPIENT/NODE-TIME.list   the files that one backup needs
 *
 * RECIPIENT is the first 16 digits of the public key, or "clear". NODE and TIME are from the
 * backup's head, so a backup may be renamed. docs/internals/formats.md has the bytes.
 *
 * Threads: any, but not an event loop. */
#ifndef STORAGE_FILES_BACKUP_COPIES_H
#define STORAGE_FILES_BACKUP_COPIES_H

#include "storage/backup.h"
#include "storage/files/blob.h"

#define BACKUP_COPIES_NAME "zhurnal-files"

/* The paths of the homework files of one backup. */
struct backup_copies {
    char directory[DIRECTORY_PATH_SIZE]; /* The directory that holds the backup. */
    char root[DIRECTORY_PATH_SIZE];      /* The folder zhurnal-files/RECIPIENT. */
    char list[DIRECTORY_PATH_SIZE];
    bool sealed, has_list; /* From the backup's header: it is encrypted; it has a list of files. */
};

/* Computes the paths, without access to the disk. STATUS_TOO_LARGE: the path is too long. */
int backup_copies_init(struct backup_copies *copies, const char *backup_path,
    const struct backup_head *head, struct error *err);

/* ---- one copy ---- */

size_t backup_copy_size(bool sealed, uint64_t size);
/* Encrypts a file into backup_copy_size(true, …) bytes at `out`. A plain copy is just the file. */
int backup_copy_seal(const struct stored_file *file, struct bytes data,
    const uint8_t recipient[BACKUP_CIPHER_KEY_SIZE], uint8_t *out, struct error *err);
/* Whether the copy is whole, as far as one can see without the private key. */
bool backup_copy_is_whole(bool sealed, const struct stored_file *file, struct bytes copy);

enum backup_copy_state { COPY_GOOD, COPY_MISSING, COPY_DAMAGED, COPY_DELETED, COPY_STATES };

/* Returns the state of the copy. It checks only the size, not the contents. */
enum backup_copy_state backup_copies_inspect(
    const struct backup_copies *copies, const struct stored_file *file);
/* Reads the copy from the disk. With a private key, or if it is not encrypted, the file's hash is
 * checked too, and *data gets its bytes, which the caller frees. Both pointers may be NULL. */
enum backup_copy_state backup_copies_read(const struct backup_copies *copies,
    const struct stored_file *file, const uint8_t *private_key, uint8_t **data);
/* Writes a copy. `leaves` is the disk space that must stay free, as for blob_write(). */
int backup_copies_write(const struct backup_copies *copies, const struct stored_file *file,
    struct bytes copy, uint64_t leaves, struct error *err);

/* ---- all copies ---- */

int backup_copies_write_list(
    const struct backup_copies *copies, const struct stored_files *files, struct error *err);
/* Adds the files of the backup's list. STATUS_NOT_FOUND: there is no list, and the head declares
 * none. STATUS_CORRUPT: it is lost or damaged. It may also return STATUS_IO or STATUS_NO_MEMORY. */
int backup_copies_read_list(const struct backup_copies *copies, struct stored_files *files);

/* Empties all copies of a file in this directory of backups, after the school's head has deleted
 * the file or an erasure covers it. False: a copy could be neither emptied nor removed. */
bool backup_copies_purge(const char *directory, const struct stored_file *file);

/* Removes the lists of backups that are no longer in the directory, and the copies that no other
 * list names. Returns how many copies it has removed. The list of `newest` is always kept: a later
 * backup may have displaced that backup, and have no list yet. It removes nothing if it cannot read
 * a backup or its list. */
size_t backup_copies_clean(const struct backup_copies *newest);

#endif
