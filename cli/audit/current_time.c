#include "cli/audit/current_time.h"

#include "base/time_units.h"
#include "base/wall_clock.h"
#include <zhurnal/v1/proof.pb-c.h>

struct current_time current_time_ask(
    struct cli_session *session, unsigned endpoint, uint64_t school)
{
    Zhurnal__V1__GetProofRequest request = ZHURNAL__V1__GET_PROOF_REQUEST__INIT;
    struct rpc_answer answer;
    struct current_time found = {0};
    const struct max_age usual = session->max_age;
    const int64_t before_s = wall_clock_ms() / MS_IN_S;
    request.school = school;
    request.with_clock = true;
    session->max_age = (struct max_age){.is_set = true, .ms = 0};
    if (session_call_at(session, endpoint, &request.base, 0, &answer) == GRPC_OK) {
        const Zhurnal__V1__GetProofResponse *proof = (const void *)answer.message;
        if (proof->clock_ms >= MS_IN_S) {
            found = (struct current_time){before_s, proof->clock_ms / MS_IN_S};
        }
    }
    session->max_age = usual;
    rpc_answer_deinit(&answer);
    return found;
}
