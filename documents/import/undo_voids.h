/* Taking back a load that has voided moves or groups of pupils. No event undoes a void, so the
 * facts are recorded anew. Memory and threads: see model/job.h. */
#ifndef DOCUMENTS_IMPORT_UNDO_VOIDS_H
#define DOCUMENTS_IMPORT_UNDO_VOIDS_H

#include "documents/import/model/plan.h"

/* Whether the moves of this pupil that the load has voided still have their classes. */
bool undo_voids_can(struct lists *l, uint64_t load, uint64_t pupil);
/* Plans them anew, and the groups that still exist. */
void undo_voids_plan(struct lists *l, uint64_t load, uint64_t pupil);
/* For a fact that was recorded anew in this way, the first one; otherwise the fact itself. So it
 * keeps its load, and its place among the pupil's facts. */
const held_fact *undo_voids_origin(struct lists *l, const held_fact *fact);

#endif
