/* GetCredential: by which password or code a person may sign in. */
#include "node/journal/facts/accounts.h"
#include "node/journal/reads/calls.h"

int reads_get_credential(struct reading *reading, const void *request, void *reply)
{
    const Zhurnal__V1__GetCredentialRequest *asked = request;
    Zhurnal__V1__GetCredentialResponse *credential = reply;
    uint64_t login[2];
    if (asked->login_hmac.len != ACCOUNTS_HMAC_SIZE) {
        return error_set(reading->err, STATUS_INVALID, "login_hmac has %zu bytes, not %d",
            asked->login_hmac.len, ACCOUNTS_HMAC_SIZE);
    }
    accounts_login(bytes_of(asked->login_hmac.data, asked->login_hmac.len), login);
    const struct fact *fact = accounts_of_login(&reading->source.facts, login);
    if (fact == NULL) {
        return error_set(reading->err, STATUS_NOT_FOUND, "nobody has this login");
    }
    const Zhurnal__V1__Event *event = source_event(&reading->source, fact);
    uint32_t part = event->kind_case == ZHURNAL__V1__EVENT__KIND_CREDENTIAL_SET
        ? event->credential_set->secret_part
        : 0;
    credential->person = fact->credential.person;
    credential->secret = source_part(&reading->source, fact, part);
    credential->one_time = fact->credential.one_time;
    credential->expires_ms = fact->credential.expires_ms;
    return STATUS_OK;
}
