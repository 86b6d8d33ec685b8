/* Makes the tables of an archive again from its own entries. The facts stand in a temporary
 * directory meanwhile, without any text. Threads: one. */
#ifndef CLI_AUDIT_ARCHIVE_REDRAW_H
#define CLI_AUDIT_ARCHIVE_REDRAW_H

#include "documents/archive/year_archive.h"

/* The highest feature level that an entry of the archive is stamped with. */
uint32_t redraw_entries_level(struct archive_files files);

/* archive_check() has passed the files, and found this. Every entry counts, whatever index `drawn`
 * names. drawn->day 0: that of its moment. The caller frees *made, also after a failure. */
int redraw_archive(struct archive_files files, const struct archive_findings *found,
    struct archive_drawn drawn, struct year_archive **made, struct error *err);

#endif
