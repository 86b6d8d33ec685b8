/* AccountService and NoticeService: what a front end needs to sign people in, and to send notices.
 * The answers hold hashes and addresses, so no person reads them. ListSchools stands here too,
 * because a portal needs it before anybody signs in. */
#include "journal/reads/calls.h"
#include "node/service/access.h"
#include "node/service/read.h"
#include <zhurnal/v1/cluster.pb-c.h>

static void on_message(struct rpc_call *call, const ProtobufCMessage *message, struct bytes encoded)
{
    /* Each request begins with the school. */
    uint64_t school = ((const Zhurnal__V1__GetCredentialRequest *)message)->school;
    struct error err;
    (void)encoded;
    if (access_read_accounts(rpc_call_identity(call), school, &err) != STATUS_OK) {
        read_fail(call, message, &err);
    } else {
        read_answer(call, message);
    }
}

/* As Status, it answers every caller except a node that is no member. */
static void on_list_schools(
    struct rpc_call *call, const ProtobufCMessage *message, struct bytes encoded)
{
    const struct service *service = rpc_call_context(call);
    (void)encoded;
    if (service->peers == NULL || peers_admit(service->peers, call)) {
        read_answer(call, message);
    }
}

#define METHOD(name, message, function) READ_METHOD_BY(on_message, name, message, function)

static const struct read_method methods[] = {
    METHOD("/zhurnal.v1.AccountService/GetCredential", get_credential, reads_get_credential),
    METHOD("/zhurnal.v1.AccountService/SampleCredentials", sample_credentials,
        reads_sample_credentials),
    READ_METHOD_BY(on_list_schools, "/zhurnal.v1.ClusterService/ListSchools", list_schools,
        reads_list_schools),
    METHOD("/zhurnal.v1.NoticeService/ListNotices", list_notices, reads_list_notices),
    METHOD(
        "/zhurnal.v1.NoticeService/ListSubscriptions", list_subscriptions, reads_get_subscriptions),
};

static_assert(offsetof(Zhurnal__V1__GetCredentialRequest, school) ==
            offsetof(Zhurnal__V1__SampleCredentialsRequest, school) &&
        offsetof(Zhurnal__V1__GetCredentialRequest, school) ==
            offsetof(Zhurnal__V1__ListNoticesRequest, school) &&
        offsetof(Zhurnal__V1__GetCredentialRequest, school) ==
            offsetof(Zhurnal__V1__ListSubscriptionsRequest, school),
    "on_message() reads it");

int service_account_register(struct service *service, struct rpc_server *server)
{
    return read_register(service, server, methods, sizeof methods / sizeof *methods);
}
