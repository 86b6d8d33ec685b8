/* Who uploads files, and who reads them.
 *
 * The file of a homework is for whoever may read that homework, and the file of a message for
 * whoever may read its text. The photos of a work are for the pupil's family and for those who read
 * the page. An auditor gets no file of a family.
 *
 * Threads: those of the source's transactions. Failures are recorded in the transactions. */
#ifndef JOURNAL_MODEL_ATTACHMENTS_H
#define JOURNAL_MODEL_ATTACHMENTS_H

#include "journal/files/file_rows.h"
#include "journal/model/reading.h"

/* Checks whether the actor may upload. Returns STATUS_DENIED if he may record no event that has
 * files, and STATUS_PRECONDITION if the feature level does not yet allow files from him. */
int attachments_check_upload(struct reading *reading);

/* Whether the actor may read the file in this event, which names it. `row` is the row of the fact.
 */
bool attachments_may_read(struct reading *reading, struct fact_list row, const struct fact *fact,
    const uint8_t sha256[SHA256_SIZE]);

/* Finds a file that the actor may read. *name is in the arena. STATUS_NOT_FOUND and
 * STATUS_PRECONDITION are as GetFile describes them. */
int attachments_open(struct reading *reading, const uint8_t sha256[SHA256_SIZE],
    struct stored_file *file, const char **name);

struct attached_files {
    Zhurnal__V1__AttachedFile **at;
    size_t n_at;
};
/* Adds the files of a handed-in work or of a message, for an answer. A message needs no `row`.
 * False: no memory. */
bool attachments_list(struct source *source, struct fact_list row, const struct fact *fact,
    struct attached_files *files);

#endif
