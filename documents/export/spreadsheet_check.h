/* Reads a finished workbook back, because libxlsxwriter does not check its writes to temporary
 * files. A lost piece may leave well-formed XML, so the cells are compared too: by the sum of their
 * hashes, which needs no memory. Threads: any. */
#ifndef DOCUMENTS_EXPORT_SPREADSHEET_CHECK_H
#define DOCUMENTS_EXPORT_SPREADSHEET_CHECK_H

#include <stdbool.h>
#include <stdint.h>

/* The hash of a cell. Its name is such as "B7". */
uint64_t spreadsheet_hash_text(const char *name, const char *text);
uint64_t spreadsheet_hash_number(const char *name, double number);

/* Whether each part of this workbook is XML, and the hashes of all cells add up to `sum`. */
bool spreadsheet_is_whole(const char *path, uint64_t sum);

#endif
