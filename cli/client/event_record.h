/* Records one event of the cluster: an entry of an operator that belongs to no school. */
#ifndef CLI_CLIENT_EVENT_RECORD_H
#define CLI_CLIENT_EVENT_RECORD_H

#include "cli/client/session.h"
#include <zhurnal/v1/journal.pb-c.h>

/* If a leader is lost meanwhile, the next node gets the same bytes: the entry is recorded once. The
 * answer's message is an AppendResponse. Call rpc_answer_deinit() in every case. */
enum grpc_code event_record(
    struct cli_session *session, Zhurnal__V1__Event *event, struct rpc_answer *answer);

#endif
