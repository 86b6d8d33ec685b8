/* The department's table: asks until all schools are counted, and writes it as a workbook with a
 * sheet for each section. Threads: any, one at a time. */
#ifndef DOCUMENTS_EXPORT_TOTALS_BOOK_H
#define DOCUMENTS_EXPORT_TOTALS_BOOK_H

#include "base/arena.h"
#include "documents/document_calls.h"
#include "documents/export/spreadsheet.h"
#include <zhurnal/v1/report.pb-c.h>

/* The legend for the texts that are shown instead of figures. */
#define TOTALS_BOOK_LEGEND \
    "? – данных нет. скрыто – меньше 10 учеников. Ни то ни другое не входит в итог."

enum { TOTALS_BOOK_TITLE_SIZE = 1024, TOTALS_BOOK_COLUMNS_MAX = 32 /* The limit per section. */ };

struct totals_book {
    struct document_calls calls;
    Zhurnal__V1__GetTotalsRequest *request;
    struct arena arena;
    /* The last answer; NULL: none has come. Each row has a cell for each column. */
    const Zhurnal__V1__GetTotalsResponse *table;
};

/* The request is borrowed, and changed from call to call. The book must not move. */
void totals_book_init(struct totals_book *book, Zhurnal__V1__GetTotalsRequest *request);
/* May also be called on a book that is still zeroed. */
void totals_book_deinit(struct totals_book *book);

/* ---- after the last call ---- */

/* Returns the title, which says whose table it is, of which day, and how old its data is. */
const char *totals_book_title(const struct totals_book *book, char out[TOTALS_BOOK_TITLE_SIZE]);
struct spreadsheet_value totals_book_value(const Zhurnal__V1__TotalsCell *cell);
/* Works like spreadsheet_finish(). */
int totals_book_finish(const struct totals_book *book, FILE **file, struct error *err);

#endif
