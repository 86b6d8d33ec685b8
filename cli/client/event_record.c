#include "cli/client/event_record.h"

#include "base/time/wall_clock.h"
#include "base/uuid.h"

enum grpc_code event_record(
    struct cli_session *session, Zhurnal__V1__Event *event, struct rpc_answer *answer)
{
    uint8_t id[UUID_SIZE];
    Zhurnal__V1__Event *events[] = {event};
    Zhurnal__V1__Draft draft = ZHURNAL__V1__DRAFT__INIT;
    Zhurnal__V1__AppendRequest request = ZHURNAL__V1__APPEND_REQUEST__INIT;
    uuid7(wall_clock_ms(), id);
    draft.entry_id = (ProtobufCBinaryData){.data = id, .len = sizeof id};
    draft.events = events;
    draft.n_events = 1;
    request.draft = &draft;
    const struct rpc_stream_options call = {.path = "/zhurnal.v1.JournalService/Append",
        .response = &zhurnal__v1__append_response__descriptor};
    return session_call(session, &call, &request.base, answer);
}
