#include "proto/codec/draft_builder.h"

void draft_builder_init(struct draft_builder *builder, uint64_t school)
{
    *builder = (struct draft_builder){.request = ZHURNAL__V1__APPEND_REQUEST__INIT,
        .draft = ZHURNAL__V1__DRAFT__INIT,
        .actor = ZHURNAL__V1__ACTOR__INIT,
        .event = ZHURNAL__V1__EVENT__INIT,
        .events = {&builder->event}};
    builder->request.draft = &builder->draft;
    builder->draft.entry_id = (ProtobufCBinaryData){.data = builder->id, .len = sizeof builder->id};
    builder->draft.school = school;
    builder->draft.events = builder->events;
    builder->draft.n_events = 1;
}

void draft_builder_set_actor(struct draft_builder *builder, uint64_t person, Zhurnal__V1__Role role)
{
    builder->actor.person = person;
    builder->actor.role = role;
    builder->draft.actor = &builder->actor;
}
