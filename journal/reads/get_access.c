/* GetAccess: what the actor may do here. */
#include "journal/entry/kind.h"
#include "journal/erasure/blocks.h"
#include "journal/reads/calls.h"

int reads_get_access(struct reading *reading, const void *request, void *reply)
{
    Zhurnal__V1__GetAccessResponse *access = reply;
    (void)request;
    /* The cast is safe: the message is only encoded. */
    access->principal = (Zhurnal__V1__Principal *)(uintptr_t)reading->source.reader->caller;
    access->grants = reading->access.grants;
    access->n_grants = reading->access.count;
    access->level =
        journal_progress(reading->source.reader->views, reading->source.reader->journal).level;
    const struct fact *block = blocks_newest(&reading->source.facts, KIND(TEXTS_BLOCKED));
    access->blocked_index = block != NULL ? block->index : 0;
    return STATUS_OK;
}
