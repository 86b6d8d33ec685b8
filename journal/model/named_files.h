/* What one event says about a file that it names. The event is a homework, a handed-in work or a
 * message. `row` is the row of its fact, as file_rows_each_naming() gives it.
 *
 * A hash alone gives no right, because everybody who has seen a homework knows its hashes. So a
 * homework *has* a file only if its author has uploaded the bytes, or it corrects a homework that
 * had the file. A head's deletion removes the file from all earlier homework. For the other two
 * events the validator has checked the upload, and any deletion is permanent.
 *
 * Threads: those of the source's transactions. Failures are recorded in the transactions. */
#ifndef JOURNAL_MODEL_NAMED_FILES_H
#define JOURNAL_MODEL_NAMED_FILES_H

#include "journal/files/file_rows.h"
#include "journal/model/source.h"

/* Whether the file belongs to the event. For homework this may be true after the file expired. */
bool named_files_has(struct facts *facts, const struct file_state *state, struct fact_list row,
    const struct fact *fact);
/* Like named_files_has(), but as if the file had never been deleted. */
bool named_files_had(struct facts *facts, const uint8_t sha256[SHA256_SIZE], struct fact_list row,
    const struct fact *fact);

/* Whether a block hides the file in this event, or an erasure record erases it. */
Zhurnal__V1__TextState named_files_state(
    struct source *source, const struct fact *fact, const uint8_t sha256[SHA256_SIZE]);

/* Returns the file's name in this event, in the arena, or "" if it cannot be read. */
char *named_files_name(
    struct source *source, const struct fact *fact, const uint8_t sha256[SHA256_SIZE]);

#endif
