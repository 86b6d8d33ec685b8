#include "rpc/outcome.h"

#include "rpc/status_details.h"
#include <zhurnal/v1/cluster.pb-c.h>
#include <zhurnal/v1/file.pb-c.h>
#include <zhurnal/v1/journal.pb-c.h>

#include <stdio.h>
#include <string.h>

struct outcome outcome_of(const ProtobufCMessage *request)
{
    bool records = request->descriptor == &zhurnal__v1__append_request__descriptor &&
        !((const Zhurnal__V1__AppendRequest *)request)->check_only;
    return (struct outcome){.is_write = records ||
            request->descriptor == &zhurnal__v1__change_member_request__descriptor,
        .is_upload = request->descriptor == &zhurnal__v1__put_file_request__descriptor};
}

bool outcome_is_left_open(enum grpc_code code)
{
    return grpc_code_is_of_node(code) || code == GRPC_CANCELLED || code == GRPC_UNKNOWN;
}

/* Of all error messages, only that of RULE_FILES_FULL mentions the key quota_mib. */
bool outcome_names_quota(const char *sentence)
{
    return strstr(sentence, "quota_mib") != NULL;
}

/* Of all error messages, only that of RULE_TOO_MANY_FILES_TODAY says "daily limit". */
bool outcome_names_daily_limit(const char *sentence)
{
    return strstr(sentence, "daily limit") != NULL;
}

static struct rpc_result note_upload(struct outcome *outcome, const struct rpc_result *result)
{
    if (outcome->needs_other_node && grpc_code_is_of_node(result->code)) {
        return (struct rpc_result){.code = GRPC_FAILED_PRECONDITION, .sentence = outcome->sentence};
    }
    outcome->needs_other_node = result->code == GRPC_FAILED_PRECONDITION &&
        !outcome_names_quota(result->sentence) && !outcome_names_daily_limit(result->sentence);
    (void)snprintf(outcome->sentence, sizeof outcome->sentence, "%s", result->sentence);
    return *result;
}

struct rpc_result outcome_note(struct outcome *outcome, const struct rpc_result *result)
{
    if (outcome->is_upload) {
        return note_upload(outcome, result);
    }
    struct rpc_result told = *result;
    bool is_settled =
        result->code == GRPC_OK || status_details_has(result->details, STATUS_DETAILS_VERDICT);
    outcome->is_unknown = outcome->is_write && !is_settled &&
        (outcome->is_unknown || (!result->not_sent && outcome_is_left_open(result->code)));
    if (!outcome->is_unknown) {
        return told;
    }
    told.code = result->code == GRPC_DEADLINE_EXCEEDED ? result->code : GRPC_UNAVAILABLE;
    /* Prefer the error of a node that was reached to "connection refused". */
    if (!result->not_sent || outcome->sentence[0] == '\0') {
        (void)snprintf(outcome->sentence, sizeof outcome->sentence,
            "nobody knows whether it was recorded: %s",
            result->sentence[0] != '\0' ? result->sentence : grpc_code_name((int)result->code));
    }
    told.sentence = outcome->sentence;
    told.details = bytes_of(NULL, 0);
    told.not_sent = false;
    return told;
}

void outcome_note_answer(struct outcome *outcome, struct rpc_answer *answer)
{
    const struct rpc_result result = {.code = answer->code,
        .sentence = answer->sentence,
        .details = answer->details,
        .not_sent = answer->not_sent};
    const struct rpc_result told = outcome_note(outcome, &result);
    if (outcome->is_unknown) {
        answer->code = told.code;
        answer->details = told.details;
        answer->not_sent = told.not_sent;
        (void)snprintf(answer->sentence, sizeof answer->sentence, "%s", outcome->sentence);
    }
}
