/* The loads that the journal has, and taking one back. Memory and threads: see job.h. */
#ifndef DOCUMENTS_IMPORT_UNDO_H
#define DOCUMENTS_IMPORT_UNDO_H

#include "documents/import/model/job.h"

/* The number for what is planned: that of an interrupted load of the same files, or a new one. */
uint64_t undo_import_to_resume(struct lists *l);
/* Sets l->json to what lists_imports() returns. */
void undo_list_imports(struct lists *l);
/* Plans what takes the load back, and notes what stays. load 0: the newest. */
void undo_plan(struct lists *l, uint64_t import);

#endif
