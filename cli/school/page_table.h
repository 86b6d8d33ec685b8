/* Prints a page of the journal in Russian, like the paper journal: a row for each pupil, and a
 * column for each lesson. Topics, works, homework and comments follow below. */
#ifndef CLI_SCHOOL_PAGE_TABLE_H
#define CLI_SCHOOL_PAGE_TABLE_H

#include "base/status.h"
#include <zhurnal/v1/journal.pb-c.h>

#include <stdio.h>

/* Writes the page. A line exceeds `width` only if one word or cell does. Returns STATUS_OK,
 * STATUS_NO_MEMORY or STATUS_IO. */
int page_table_write(const Zhurnal__V1__GetPageResponse *page, size_t width, FILE *out);

#endif
