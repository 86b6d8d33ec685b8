/* Sends a change of the membership to the leader. */
#include "base/steady_clock.h"
#include "base/time_units.h"
#include "cli/setup/member/member.h"

#include <string.h>

enum { PAUSE_MS = 200 };

/* Returns true if the membership is already as requested, because an earlier attempt succeeded. */
static bool is_done(
    const struct leader_search *cluster, const Zhurnal__V1__ChangeMemberRequest *request)
{
    const Zhurnal__V1__MemberStatus *found = leader_member(cluster, request->node);
    if (request->change == ZHURNAL__V1__MEMBER_CHANGE__MEMBER_CHANGE_REMOVE) {
        return found == NULL;
    }
    return found != NULL && strcmp(found->address, request->address) == 0 &&
        (request->change == ZHURNAL__V1__MEMBER_CHANGE__MEMBER_CHANGE_MOVE ||
            request->replaces == 0 || found->replaces == request->replaces ||
            leader_member(cluster, request->replaces) == NULL);
}

/* Whether the code shows that the leader refused the change after comparing it with the newest
 * membership. That membership would include the effect of a successful earlier attempt. */
static bool is_validated(enum grpc_code code)
{
    return code == GRPC_INVALID_ARGUMENT || code == GRPC_NOT_FOUND || code == GRPC_ALREADY_EXISTS ||
        code == GRPC_FAILED_PRECONDITION;
}

void member_say_repeated(const char *why)
{
    if (why[0] != '\0') {
        say("this change was recorded before, so it keeps its original --why");
    }
}

int member_change(struct leader_search *cluster, const Zhurnal__V1__ChangeMemberRequest *request)
{
    uint64_t until_ms = steady_clock_ms() + cluster->context.timeout_s * MS_IN_S;
    struct outcome outcome = outcome_of(&request->base);
    for (bool again = false;; again = true) {
        struct rpc_answer answer = {.code = GRPC_UNAVAILABLE};
        bool late = steady_clock_ms() >= until_ms;
        if (!leader_view(cluster)) {
            if (late) {
                int silent = leader_say_silence(cluster);
                return outcome.is_unknown ? say_failure(GRPC_UNAVAILABLE, outcome.sentence)
                                          : silent;
            }
            uv_sleep(PAUSE_MS);
            continue;
        }
        if (again && is_done(cluster, request)) {
            return EXIT_OK;
        }
        enum grpc_code code =
            session_call_at(&cluster->session, cluster->leader, &request->base, 0, &answer);
        if ((code == GRPC_ALREADY_EXISTS || (outcome.is_unknown && is_validated(code))) &&
            leader_view(cluster)) {
            if (is_done(cluster, request)) {
                member_say_repeated(again ? "" : request->why);
                rpc_answer_deinit(&answer);
                return EXIT_OK; /* An earlier attempt or an earlier command has made the change. */
            }
            outcome.is_unknown = false;
        }
        outcome_note_answer(&outcome, &answer);
        code = answer.code;
        int exit = code == GRPC_OK ? EXIT_OK : EXIT_REFUSED;
        if (code != GRPC_OK && (code != GRPC_UNAVAILABLE || late)) {
            exit = say_failure(code, answer.sentence);
        }
        rpc_answer_deinit(&answer);
        if (code != GRPC_UNAVAILABLE || late) {
            return exit;
        }
        uv_sleep(PAUSE_MS);
    }
}
