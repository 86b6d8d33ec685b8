/* Imports a school's lists into the journal, for `zhurnalctl import` and for the portal.
 *
 *     lists_new() ─▸ lists_read() ─▸ lists_next_read() and lists_take_read(), until all is read
 *                 ─▸ lists_compare() ─▸ lists_preview() ─▸ lists_entry(), one after the other
 *
 * To undo an import, leave out lists_read(), and call lists_take_back() in place of
 * lists_compare(). README.md describes the JSON of the preview and of the answers.
 *
 * Nothing here prints, or calls a node: the caller makes the calls. Nothing is kept between the
 * preview and its confirmation either. The caller does the same steps again, and compares the two
 * digests. That is also how an interrupted import is resumed.
 *
 * A `struct lists` owns all that it returns, except JSON values. Threads: one at a time. */
#ifndef DOCUMENTS_IMPORT_LISTS_H
#define DOCUMENTS_IMPORT_LISTS_H

#include "base/status.h"
#include "documents/import/model/lists_types.h"
#include <zhurnal/v1/journal.pb-c.h>

#include <jansson.h>

#include <stdbool.h>

struct lists;

/* Returns NULL if there is no memory. */
struct lists *lists_new(const struct lists_options *options);
void lists_free(struct lists *lists);

/* Reads one file of any kind, or the files of a folder. They are borrowed until lists_free(). What
 * is wrong with a file becomes an error in the preview. Like all functions here that return a
 * status, it fails only with STATUS_NO_MEMORY or STATUS_TOO_LARGE; then only call lists_free(). */
int lists_read(struct lists *lists, const struct lists_file *files, size_t count);
/* Returns the school of the options, or else of the file, or 0 if neither names one. */
uint64_t lists_school(const struct lists *lists);

/* Returns the next GetRoster request, or NULL when the journal has been read. The caller may set
 * its min_index, and the person of its actor. */
Zhurnal__V1__GetRosterRequest *lists_next_read(struct lists *lists);
/* Copies the answer. Returns STATUS_UNIMPLEMENTED if the node is of an earlier release. */
int lists_take_read(struct lists *lists, const Zhurnal__V1__GetRosterResponse *response);

/* Compares the files with the journal, and plans the entries. */
int lists_compare(struct lists *lists);
/* Plans the entries that undo an import. import: a number of lists_imports(); 0 is the newest. */
int lists_take_back(struct lists *lists, uint64_t import);

const struct lists_founding *lists_founding(const struct lists *lists);
/* Gets the time zone with which the files would create their school. False: they name none. */
bool lists_zone(struct lists *lists, int32_t *utc_offset_minutes);

/* These two return a new reference, or NULL if there is no memory. */
json_t *lists_preview(const struct lists *lists);
json_t *lists_imports(struct lists *lists);
/* Returns a new reference to the sheets' JSON (columns.h), or NULL. Call after lists_compare(). */
json_t *lists_sheets(struct lists *lists);

/* True if there is no error and no open question. Otherwise there are no entries. */
bool lists_is_ready(const struct lists *lists);
/* Returns a hash that changes whenever the preview does. */
const char *lists_digest(const struct lists *lists);

/* Returns the number by which this import can be undone once it is recorded. An earlier preview of
 * the same files has another number. */
uint64_t lists_import_number(const struct lists *lists);

/* Append the entries in this order, and stop at the first that fails. All that a list says about
 * one pupil and the parents is in one entry. */
size_t lists_entry_count(const struct lists *lists);
const struct lists_entry *lists_entry(const struct lists *lists, size_t number);

#endif
