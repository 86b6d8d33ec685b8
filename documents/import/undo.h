/* Lists the past imports, and undoes one. Memory and threads: see model/job.h. */
#ifndef DOCUMENTS_IMPORT_UNDO_H
#define DOCUMENTS_IMPORT_UNDO_H

#include "documents/import/model/job.h"

/* Returns the import's number: that of an interrupted import of the same files, or a new one. */
uint64_t undo_import_to_resume(struct lists *l);
/* Sets l->json to what lists_imports() returns. */
void undo_list_imports(struct lists *l);
/* Plans the events that undo the import, and notes what is kept. import 0: the newest. */
void undo_plan(struct lists *l, uint64_t import);

#endif
