/* ClusterService.ChangeMember: an operator changes who takes part in the cluster. */
#include "base/hex.h"
#include "node/common/logline.h"
#include "node/service/service.h"
#include "rpc/certs/identity.h"
#include <zhurnal/v1/cluster.pb-c.h>

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>

enum { WHY_MAX = 500, WHO_SIZE = 16 + IDENTITY_NAME_SIZE };

/* A change that is in the log, but not certain yet. It holds a reference to its call. */
struct changing {
    struct service *service;
    struct rpc_call *call;
    struct group_watch watch;
    uint64_t term; /* The term in which the change was appended. */
};

/* ---- the request ---- */

static int kind_of(Zhurnal__V1__MemberChange change, enum members_change_kind *kind)
{
    switch ((int)change) {
    case ZHURNAL__V1__MEMBER_CHANGE__MEMBER_CHANGE_ADD:
        *kind = MEMBERS_ADD;
        return STATUS_OK;
    case ZHURNAL__V1__MEMBER_CHANGE__MEMBER_CHANGE_REMOVE:
        *kind = MEMBERS_REMOVE;
        return STATUS_OK;
    case ZHURNAL__V1__MEMBER_CHANGE__MEMBER_CHANGE_MOVE:
        *kind = MEMBERS_MOVE;
        return STATUS_OK;
    default:
        return STATUS_INVALID;
    }
}

static int read_request(const Zhurnal__V1__ChangeMemberRequest *request,
    struct members_change *change, struct error *err)
{
    if (kind_of(request->change, &change->kind) != STATUS_OK || request->node == 0) {
        return error_set(err, STATUS_INVALID, "the request must name a change and a node");
    }
    if (strlen(request->why) > WHY_MAX) {
        return error_set(err, STATUS_INVALID, "the reason may have %d bytes at most", WHY_MAX);
    }
    change->node = request->node;
    change->address = request->address;
    change->replaces = request->replaces;
    change->why = request->why;
    return STATUS_OK;
}

/* ---- the answer ---- */

/* Refuses the call, and names the leader, so that the caller can ask there. */
static void refuse_as_follower(const struct service *service, struct rpc_call *call)
{
    struct driver_member members[DRIVER_MEMBERS_MAX];
    struct error err;
    struct driver *driver = group_driver(service->group);
    uint64_t leader = driver_status(driver).leader;
    unsigned count = driver_members(driver, members);
    error_set(&err, STATUS_NOT_LEADER,
        "nothing was changed, because this node is not the leader and knows none: try again");
    for (unsigned i = 0; i < count; i++) {
        if (members[i].node == leader && leader != service->store->state.identity.node) {
            error_set(&err, STATUS_NOT_LEADER,
                "nothing was changed: %" PRIx64 " leads the cluster, ask it at %s", leader,
                members[i].address);
        }
    }
    rpc_call_fail(call, &err);
}

/* If the term has changed since the change was appended, another record may have its index. */
static void on_applied(struct group_watch *watch, bool stopped)
{
    struct changing *changing = (void *)((char *)watch - offsetof(struct changing, watch));
    const struct driver_status status = driver_status(group_driver(changing->service->group));
    if (stopped || status.term != changing->term) {
        const struct error err = {.status = STATUS_UNAVAILABLE,
            .text = "the leader has changed meanwhile: zhurnalctl member list shows whether the "
                    "change was recorded"};
        rpc_call_fail(changing->call, &err);
        return;
    }
    Zhurnal__V1__ChangeMemberResponse response = ZHURNAL__V1__CHANGE_MEMBER_RESPONSE__INIT;
    response.index = watch->index;
    rpc_call_reply(changing->call, &response.base);
}

static void on_done(struct rpc_call *call)
{
    struct changing *changing = rpc_call_user(call);
    if (changing != NULL) {
        group_unwatch(&changing->watch);
        free(changing);
    }
}

/* ---- the call ---- */

static void on_start(struct rpc_call *call)
{
    const struct identity *identity = rpc_call_identity(call);
    if (identity == NULL || identity->kind != IDENTITY_OPERATOR) {
        const struct error err = {.status = STATUS_DENIED,
            .text = "only an operator changes the members: use an operator's certificate"};
        rpc_call_fail(call, &err);
    } else if (((const struct service *)rpc_call_context(call))->is_read_only) {
        const struct error err = {.status = STATUS_PRECONDITION, .text = GROUP_READ_ONLY};
        rpc_call_fail(call, &err);
    }
}

static void change_members(
    struct changing *changing, const struct members_change *asked, struct rpc_call *call)
{
    struct members_change change = *asked;
    struct error err;
    char who[WHO_SIZE];
    char id[HEX_ID_SIZE];
    struct group *group = changing->service->group;
    (void)snprintf(who, sizeof who, "operator %s", rpc_call_identity(call)->name);
    change.who = who;
    int status = driver_change(group_driver(group), &change, &changing->watch.index, &err);
    if (status == STATUS_NOT_LEADER) {
        refuse_as_follower(changing->service, call);
    } else if (status != STATUS_OK) {
        rpc_call_fail(call, &err);
    } else {
        log_info("the members change: node=%s who=\"%s\" why=\"%s\" index=%" PRIu64,
            hex_id(change.node, id), who, change.why, changing->watch.index);
        changing->term = driver_status(group_driver(group)).term;
        group_watch(group, &changing->watch);
    }
}

static void on_message(struct rpc_call *call, const ProtobufCMessage *message, struct bytes encoded)
{
    (void)encoded;
    struct error err;
    struct members_change change = {0};
    if (read_request((const void *)message, &change, &err) != STATUS_OK) {
        rpc_call_fail(call, &err);
        return;
    }
    struct changing *changing = calloc(1, sizeof *changing);
    if (changing == NULL) {
        error_no_memory(&err);
        rpc_call_fail(call, &err);
        return;
    }
    changing->service = rpc_call_context(call);
    changing->call = call;
    changing->watch.reached = on_applied;
    rpc_call_set_user(call, changing); /* on_done() frees it. */
    change_members(changing, &change, call);
}

static const struct rpc_method methods[] = {
    {.path = "/zhurnal.v1.ClusterService/ChangeMember",
        .kind = RPC_UNARY,
        .vital = true,
        .request_max = SERVICE_QUERY_MAX,
        .request = &zhurnal__v1__change_member_request__descriptor,
        .on_start = on_start,
        .on_message = on_message,
        .on_done = on_done},
};

int service_member_register(struct service *service, struct rpc_server *server)
{
    return rpc_server_register(server, methods, sizeof methods / sizeof *methods, service);
}
