/* The rules of files in homework: who uploads, who reads, and how long a file is kept.
 *
 * A hash alone gives no right, because everybody who has seen a homework knows its hashes. So a
 * homework *has* a file only if it names it, and its author has uploaded the bytes, or it corrects
 * a homework that had the file. A head's deletion takes the file from all homework before it.
 * A block of a pupil's notes hides the files of homework for that pupil, and the act takes them.
 *
 * Threads: those of the source's transactions. Failures are the transactions'. */
#ifndef JOURNAL_READS_SHARED_ATTACHMENTS_H
#define JOURNAL_READS_SHARED_ATTACHMENTS_H

#include "journal/files/file_rows.h"
#include "journal/reads/shared/reading.h"

enum {
    ATTACHMENTS_UNUSED_DAYS = 30, /* After the last upload, and after the last homework is gone. */
    ATTACHMENTS_YEAR_DAYS = 366,  /* After the last day of a homework's school year. */
};

/* STATUS_DENIED: the actor may not set homework. STATUS_PRECONDITION: the level knows no files. */
int attachments_check_upload(struct reading *reading);

/* Finds a file that the actor may read. *name is in the arena. STATUS_NOT_FOUND and
 * STATUS_PRECONDITION are as GetFile describes them. */
int attachments_open(struct reading *reading, const uint8_t sha256[SHA256_SIZE],
    struct stored_file *file, const char **name);

/* What the homework calls the file; "" if that cannot be read. In the arena. */
char *attachments_name(
    struct source *source, const struct fact *homework, const uint8_t sha256[SHA256_SIZE]);

struct attachments_need {
    int64_t until_ms;          /* The file expires when the log has an entry of this time. */
    uint32_t homeworks;        /* So many in force have it. */
    const struct fact *newest; /* Of these, unless it is hidden; NULL: there is none. */
    bool is_erased; /* An act takes the file, and no other homework needs it. until_ms is 0. */
};
/* The one place that decides how long a stored file is needed. The source is of its school. */
struct attachments_need attachments_need_of(struct source *source, const struct file_state *state);

#endif
