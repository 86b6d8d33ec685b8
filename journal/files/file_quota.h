/* How much a school and a family may upload. The validator asks here, and so does the node that
 * takes an upload, before it writes anything.
 *
 * Uploads of the staff are counted without the files of families, so families cannot take their
 * room. A family's upload must fit into the quota together with all files.
 *
 * Threads: those of the facts' transaction. */
#ifndef JOURNAL_FILES_FILE_QUOTA_H
#define JOURNAL_FILES_FILE_QUOTA_H

#include "journal/files/file_rows.h"
#include "journal/rules/verdict.h"

enum { FILE_QUOTA_FAMILY_DAY = 30 << 20 }; /* The daily limit of one pupil or guardian. */

/* The rule that refuses this upload; 0: none does. `state` is that of its file. */
uint32_t file_quota_refusal(struct facts *facts, const Zhurnal__V1__FileStored *upload,
    const struct file_state *state, uint32_t day);

/* Whether a family's photo of the usual size would be refused. */
bool file_quota_is_full(struct facts *facts, uint64_t quota);

#endif
