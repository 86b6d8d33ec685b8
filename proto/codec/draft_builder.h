/* Builds an AppendRequest in one struct with all its parts, without allocating. Threads: any. */
#ifndef PROTO_CODEC_DRAFT_BUILDER_H
#define PROTO_CODEC_DRAFT_BUILDER_H

#include "base/uuid.h"
#include <zhurnal/v1/journal.pb-c.h>

/* The fields point to each other, so the struct must not be moved. */
struct draft_builder {
    Zhurnal__V1__AppendRequest request;
    Zhurnal__V1__Draft draft;
    Zhurnal__V1__Actor actor;
    Zhurnal__V1__Event event, *events[1];
    uint8_t id[UUID_SIZE];
};

/* Prepares a draft with one event and no actor. The caller fills `id` and `event`. For more events
 * it sets draft.events and draft.n_events. Pass school 0 for an entry of the cluster. */
void draft_builder_init(struct draft_builder *builder, uint64_t school);
void draft_builder_set_actor(
    struct draft_builder *builder, uint64_t person, Zhurnal__V1__Role role);

#endif
