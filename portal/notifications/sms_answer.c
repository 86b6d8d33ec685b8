#include "portal/notifications/sms_answer.h"

enum { SUCCESS = 200, MOVED = 300, BAD_REQUEST = 400, GONE = 410, UNPROCESSABLE = 422 };
enum { BAD_GATEWAY = 502, GATEWAY_TIMEOUT = 504 };

/* The documented errors of the SMS providers SMS.ru (status_code) and SMSC (error_code). The first
 * matching row counts. They are built in, so the setting stays readable for older portals. */
static const char OF_OPERATOR[] = "status_code:204";
static const struct {
    const char *texts;
    struct sms_meaning meaning;
} PUBLISHED[] = {
    {OF_OPERATOR,
        {COURIER_LATER, "the provider refused this mobile operator: connect it in your account"}},
    {"status_code:209 | status_code:214 | status_code:215 | status_code:230 | status_code:231 | "
     "status_code:232 | status_code:233 | error_code:8",
        {COURIER_ADDRESS_BUSY, "the provider sends nothing to this number now"}},
    {"status_code:220 | status_code:500", {COURIER_FAILED, "the provider accepts no messages"}},
    {"status:ERROR | error_code:1 | error_code:2 | error_code:3 | error_code:4 | error_code:5 | "
     "error_code:6 | error_code:7 | error_code:9",
        {COURIER_LATER, "the provider refused the message"}},
};

static bool has_good_status(const struct sms_answer *answer)
{
    return answer->status >= SUCCESS && answer->status < MOVED;
}

/* Providers report most refusals in the body, with the HTTP status 200. */
static struct sms_meaning read_failure(
    const struct sms_setting *sms, const struct sms_answer *answer)
{
    const bool is_own = sms->request[0] == '\0';
    const bool is_refused =
        answer->status == BAD_REQUEST || answer->status == GONE || answer->status == UNPROCESSABLE;
    if (is_own && is_refused) {
        /* The status may be about this one message, so only the body can blame the address. */
        return sms_setting_answer_has(answer->body, "error:unknown_address")
            ? (struct sms_meaning){COURIER_WRONG_ADDRESS, "the provider does not know the address"}
            : (struct sms_meaning){COURIER_REFUSED, "the provider refused the message"};
    }
    for (size_t i = 0; i < sizeof PUBLISHED / sizeof *PUBLISHED; i++) {
        if (sms_setting_answer_has(answer->body, PUBLISHED[i].texts)) {
            return PUBLISHED[i].meaning;
        }
    }
    /* Retry later: a wrong request template gets HTTP 400 for every message, and can be fixed. */
    if (is_refused || sms_setting_answer_has(answer->body, sms->refusal)) {
        return (struct sms_meaning){COURIER_LATER, "the provider refused the message"};
    }
    /* The provider's proxy may have passed the request on, and lost only the answer. */
    if (!is_own && (answer->status == BAD_GATEWAY || answer->status == GATEWAY_TIMEOUT)) {
        return (struct sms_meaning){COURIER_UNCLEAR, "the provider's proxy got no answer"};
    }
    if (answer->status >= MOVED) {
        return (struct sms_meaning){COURIER_FAILED, "the provider accepts no messages"};
    }
    if (!answer->is_whole) { /* A retry is safe at our own gateway: it sends each id only once. */
        return (struct sms_meaning){is_own ? COURIER_FAILED : COURIER_UNCLEAR,
            "the provider stopped answering during this message"};
    }
    return (struct sms_meaning){
        COURIER_UNCLEAR, "neither sms_success nor sms_refusal fits the provider's answer"};
}

struct sms_meaning sms_answer_read(const struct sms_setting *sms, const struct sms_answer *answer)
{
    if (!answer->was_asked) {
        return (struct sms_meaning){COURIER_DOWN, "no connection to the provider"};
    }
    /* An unconnected mobile operator is no fault of the account, though an older manual said so. */
    if (sms_setting_answer_has(answer->body, sms->account_fault) &&
        !sms_setting_answer_has(answer->body, OF_OPERATOR)) {
        return (struct sms_meaning){
            COURIER_DOWN, "the provider refused the account: check its password and its balance"};
    }
    if (sms_setting_answer_has(answer->body, sms->wrong_number)) {
        return (struct sms_meaning){COURIER_WRONG_ADDRESS, "the provider refused the number"};
    }
    const bool is_accepted = sms->success[0] != '\0'
        ? sms_setting_answer_has(answer->body, sms->success)
        : !sms_setting_answer_has(answer->body, sms->refusal);
    return answer->is_whole && has_good_status(answer) && is_accepted
        ? (struct sms_meaning){COURIER_SENT, NULL}
        : read_failure(sms, answer);
}
