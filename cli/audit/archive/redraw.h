/* Rebuilds the tables of an archive from the archive's own entries. Meanwhile the facts are stored
 * in a temporary directory, without any text. Threads: one. */
#ifndef CLI_AUDIT_ARCHIVE_REDRAW_H
#define CLI_AUDIT_ARCHIVE_REDRAW_H

#include "documents/archive/year_archive.h"

/* Returns the highest feature level that is recorded in any entry of the archive. */
uint32_t redraw_entries_level(struct archive_files files);

/* Rebuilds the archive into *made, which the caller always frees. `found` is from a successful
 * archive_check(). drawn.index is ignored: all entries are used. A drawn.day of 0 means the day of
 * drawn.made_ms. */
int redraw_archive(struct archive_files files, const struct archive_findings *found,
    struct archive_drawn drawn, struct year_archive **made, struct error *err);

#endif
