#include "cli/client/event_record.h"

#include "base/uuid.h"
#include "base/wall_clock.h"
#include "proto/codec/draft_builder.h"

enum grpc_code event_record(
    struct cli_session *session, Zhurnal__V1__Event *event, struct rpc_answer *answer)
{
    struct draft_builder builder;
    draft_builder_init(&builder, 0);
    builder.event = *event;
    uuid7(wall_clock_ms(), builder.id);
    return session_call(session, &builder.request.base, answer);
}
