/* GetAccess: what the actor may do in this school. */
#include "journal/facts/blocks.h"
#include "journal/reads/calls.h"
#include "journal/reads/watch_changes.h"
#include "proto/short_names.h"

int reads_get_access(struct reading *reading, const void *request, void *reply)
{
    Zhurnal__V1__GetAccessResponse *access = reply;
    const Zhurnal__V1__GetAccessRequest *asked = request;
    /* The cast is safe: the message is only encoded. */
    access->principal = (Zhurnal__V1__Principal *)(uintptr_t)reading->source.reader->caller;
    access->grants = reading->access.grants;
    access->n_grants = reading->access.count;
    access->today = reading->access.today;
    access->level =
        journal_progress(reading->source.reader->views, reading->source.reader->journal).level;
    const struct fact *block = blocks_newest(&reading->source.facts, KIND(TEXTS_BLOCKED));
    access->blocked_index = block != NULL ? block->index : 0;
    return asked->changes_after != 0 ? reads_sum_changes(reading, asked->changes_after, access)
                                     : STATUS_OK;
}
