/* The interface of the import of old marks. Memory and threads: see model/job.h. */
#ifndef DOCUMENTS_IMPORT_MARKS_MARKS_H
#define DOCUMENTS_IMPORT_MARKS_MARKS_H

#include "documents/import/model/model.h"

/* Whether marks_plan() reads this sheet. Not for lineItems and results, which l->roster has. */
bool marks_claims(struct lists *l, const struct sheet *sheet);
bool marks_are_in_files(struct lists *l);
/* Plans the old marks. Call it after all other steps. */
void marks_plan(struct lists *l);
/* Whether events of this kind are undone by marks_take_back(). */
bool marks_has_kind(const Zhurnal__V1__Event *event);
/* Plans to undo the old marks among `facts`, which are those of one import, the newest first. */
void marks_take_back(struct lists *l, const held_fact *const *facts, size_t count);

#endif
