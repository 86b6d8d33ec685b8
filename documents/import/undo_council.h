/* What a load has recorded of the council's work, so that a deputy can tell such loads apart. The
 * journal does not know from which table a load came: that follows from its facts.
 * Memory and threads: see job.h. */
#ifndef DOCUMENTS_IMPORT_UNDO_COUNCIL_H
#define DOCUMENTS_IMPORT_UNDO_COUNCIL_H

#include "documents/import/model/holdings.h"

/* If the facts of a load speak of several steps, the last of these names it, unless the table of
 * that step cannot have them all. */
enum council_step {
    COUNCIL_NONE,
    COUNCIL_MOVES,
    COUNCIL_PROMOTION,
    COUNCIL_ADMISSION,
    COUNCIL_GRADUATION,
    COUNCIL_TENTH,
};

/* It begins as zeros. */
struct undo_council {
    enum council_step step;
    unsigned ruled_out;   /* Bits, 1 << step: their tables cannot have one of the facts. */
    bool has_other_facts; /* No table of decisions records those. */
    uint64_t year, pupil;
    const char *protocol, *order;
    struct lookup seen;
    size_t pupils;
};

void undo_council_add(struct lists *l, struct undo_council *council, const held_fact *fact);

/* A new reference to the member `council` of a load. NULL: the load is of another kind. */
json_t *undo_council_json(struct lists *l, const struct undo_council *council);

#endif
