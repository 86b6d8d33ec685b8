/* Makes the archive of the school of rules_fixture.h, with its ledger in the place of a node. A
 * witness has cosigned each checkpoint, and the first stream breaks once. */
#ifndef TESTS_LIB_ARCHIVE_FIXTURE_H
#define TESTS_LIB_ARCHIVE_FIXTURE_H

#include "documents/archive/year_archive.h"
#include "journal/reads/get_proof.h"
#include "tests/lib/rules_fixture.h"

struct archive_fixture {
    struct rules_fixture *f;
    struct note_signer log_key, witness_key;
    uint64_t person; /* Who makes it. 0: an auditor. */
    /* The node ignores as_of_index where the release of level 10 did, and names no level. */
    bool is_old_node;
    /* Runs before each call, and may record entries. May be NULL. */
    void (*before_call)(struct archive_fixture *x, const struct document_call *call);
    void *arg;
    unsigned proofs; /* How often GetProof was called. */
    struct error err;
};

void archive_fixture_init(struct archive_fixture *x, struct rules_fixture *f);
/* With all leaves, in the arena. */
void archive_fixture_read_proof(
    struct rules_fixture *f, struct arena *arena, struct get_proof *proof);
/* Answers all calls of an archive or a paper. Returns a status, and x->err says more. */
int archive_fixture_answer(struct archive_fixture *x, const struct document_calls *calls);
/* NULL: it could not be made, and x->err says why. */
struct year_archive *archive_fixture_make(struct archive_fixture *x, uint64_t year);

#endif
