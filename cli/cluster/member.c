/* zhurnalctl member: who takes part in the cluster. */
#include "cli/cluster/member.h"

#include "cli/common/node_name.h"
#include "proto/base/hex.h"

#include <stdio.h>
#include <string.h>

enum { MS_IN_S = 1000, NS_IN_MS = 1000000, PAUSE_MS = 200 };

static struct member {
    const char *with, *why;
    struct leader_search cluster;
} member;

/* ---- arguments ---- */

/* Takes "a4", or "a4=host:port" if address is not NULL. */
static bool take_node(const char *text, uint64_t *node, const char **address)
{
    char id[HEX_ID_SIZE] = "";
    size_t size = strcspn(text, "=");
    if (size < sizeof id) {
        memcpy(id, text, size);
    }
    if (!hex_parse_id(id, node) || (text[size] == '=') != (address != NULL)) {
        say(address != NULL ? "name the node and its address as ID=HOST:PORT, not '%s'"
                            : "name the node by its id of 1 to 16 hexadecimal digits, not '%s'",
            text);
        return false;
    }
    if (address != NULL) {
        *address = text + size + 1;
    }
    return true;
}

/* ---- changing ---- */

/* True if the cluster is as the request wants it: an earlier attempt was recorded. */
static bool is_done(
    const struct leader_search *cluster, const Zhurnal__V1__ChangeMemberRequest *request)
{
    const Zhurnal__V1__MemberStatus *found = leader_member(cluster, request->node);
    if (request->change == ZHURNAL__V1__MEMBER_CHANGE__MEMBER_CHANGE_REMOVE) {
        return found == NULL;
    }
    return found != NULL && strcmp(found->address, request->address) == 0 &&
        (request->replaces == 0 || found->replaces == request->replaces ||
            leader_member(cluster, request->replaces) == NULL);
}

static enum grpc_code send_to_leader(struct leader_search *cluster,
    const Zhurnal__V1__ChangeMemberRequest *request, struct rpc_answer *answer)
{
    const struct rpc_stream_options call = {.path = "/zhurnal.v1.ClusterService/ChangeMember",
        .response = &zhurnal__v1__change_member_response__descriptor};
    return session_call_at(&cluster->session, cluster->leader, &call, &request->base, answer);
}

/* ChangeMember has no verdict. But with these codes the leader has compared the change with the
 * newest membership, which an earlier attempt would have changed. */
static bool is_judged(enum grpc_code code)
{
    return code == GRPC_INVALID_ARGUMENT || code == GRPC_NOT_FOUND || code == GRPC_ALREADY_EXISTS ||
        code == GRPC_FAILED_PRECONDITION;
}

/* Sends the change until the leader takes or refuses it. The leader may be new, or busy with the
 * change before. Returns the exit code. */
static int change(struct leader_search *cluster, const Zhurnal__V1__ChangeMemberRequest *request)
{
    uint64_t until_ms = uv_hrtime() / NS_IN_MS + cluster->context.timeout_s * MS_IN_S;
    struct outcome outcome = outcome_of(&request->base);
    for (bool again = false;; again = true) {
        struct rpc_answer answer = {.code = GRPC_UNAVAILABLE};
        bool late = uv_hrtime() / NS_IN_MS >= until_ms;
        if (!leader_look(cluster)) {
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
        enum grpc_code code = send_to_leader(cluster, request, &answer);
        if ((code == GRPC_ALREADY_EXISTS || (outcome.is_unknown && is_judged(code))) &&
            leader_look(cluster)) {
            if (is_done(cluster, request)) {
                rpc_answer_deinit(&answer);
                return EXIT_OK; /* By an earlier attempt, or the same command was given before. */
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

static int run_change(Zhurnal__V1__ChangeMemberRequest *request)
{
    request->why = (char *)(member.why != NULL ? member.why : "");
    return change(&member.cluster, request);
}

/* ---- the subcommands ---- */

static int run_list(const char *operand)
{
    (void)operand;
    return member_list(&member.cluster);
}

static int run_add(const char *operand)
{
    Zhurnal__V1__ChangeMemberRequest request = ZHURNAL__V1__CHANGE_MEMBER_REQUEST__INIT;
    const char *address;
    request.change = ZHURNAL__V1__MEMBER_CHANGE__MEMBER_CHANGE_ADD;
    if (!take_node(operand, &request.node, &address)) {
        return EXIT_WRONG_USE;
    }
    request.address = (char *)address;
    int code = run_change(&request);
    return code == EXIT_OK ? member_follow(&member.cluster, request.node, 0) : code;
}

static int run_replace(const char *operand)
{
    Zhurnal__V1__ChangeMemberRequest request = ZHURNAL__V1__CHANGE_MEMBER_REQUEST__INIT;
    const char *address;
    request.change = ZHURNAL__V1__MEMBER_CHANGE__MEMBER_CHANGE_ADD;
    if (member.with == NULL) {
        say("which node comes instead? give --with ID=HOST:PORT");
        return EXIT_WRONG_USE;
    }
    if (!take_node(operand, &request.replaces, NULL) ||
        !take_node(member.with, &request.node, &address)) {
        return EXIT_WRONG_USE;
    }
    request.address = (char *)address;
    int code = run_change(&request);
    return code == EXIT_OK ? member_follow(&member.cluster, request.node, request.replaces) : code;
}

static int run_remove(const char *operand)
{
    Zhurnal__V1__ChangeMemberRequest request = ZHURNAL__V1__CHANGE_MEMBER_REQUEST__INIT;
    char name[NODE_NAME_SIZE];
    request.change = ZHURNAL__V1__MEMBER_CHANGE__MEMBER_CHANGE_REMOVE;
    if (!take_node(operand, &request.node, NULL)) {
        return EXIT_WRONG_USE;
    }
    int code = run_change(&request);
    if (code == EXIT_OK) {
        (void)leader_look(&member.cluster);
        printf("%s is removed. ", node_name(request.node, name));
        member_print_all(&member.cluster);
    }
    return code;
}

static int run_move(const char *operand)
{
    Zhurnal__V1__ChangeMemberRequest request = ZHURNAL__V1__CHANGE_MEMBER_REQUEST__INIT;
    char name[NODE_NAME_SIZE];
    const char *address;
    request.change = ZHURNAL__V1__MEMBER_CHANGE__MEMBER_CHANGE_MOVE;
    if (!take_node(operand, &request.node, &address)) {
        return EXIT_WRONG_USE;
    }
    request.address = (char *)address;
    int code = run_change(&request);
    if (code == EXIT_OK) {
        printf("the others now call %s at %s\n", node_name(request.node, name), address);
    }
    return code;
}

static const struct action {
    const char *name;
    int operands;
    int (*run)(const char *operand);
} actions[] = {
    {"list", 0, run_list},
    {"add", 1, run_add},
    {"replace", 1, run_replace},
    {"remove", 1, run_remove},
    {"move", 1, run_move},
};

static const struct action *find_action(int argc, char **argv)
{
    for (size_t i = 0; argc > 0 && i < sizeof actions / sizeof *actions; i++) {
        if (strcmp(argv[0], actions[i].name) == 0 && argc - 1 == actions[i].operands) {
            return &actions[i];
        }
    }
    return NULL;
}

static int run(const struct context *context, int argc, char **argv)
{
    const struct action *action = find_action(argc, argv);
    if (action == NULL) {
        say("use it like this: member list, add ID=HOST:PORT, replace ID --with ID=HOST:PORT, "
            "remove ID or move ID=HOST:PORT");
        return EXIT_WRONG_USE;
    }
    int code = leader_open(&member.cluster, context);
    if (code == EXIT_OK) {
        code = action->run(argc > 1 ? argv[1] : "");
        leader_close(&member.cluster);
    }
    return code;
}

static const struct option_row options[] = {
    {"with", .text = &member.with},
    {"why", .text = &member.why},
    {0},
};

const struct command member_command = {
    .name = "member",
    .summary = "shows and changes who takes part in the cluster",
    .help = "zhurnalctl member list\n"
            "    Shows each member: its address, whether it votes, how many entries it lacks,\n"
            "    its version and the newest feature level that this knows, the free space of\n"
            "    its disk, and its certificate's last day.\n"
            "zhurnalctl member replace ID --with ID=HOST:PORT [--why TEXT]\n"
            "    A new node takes the place of another one, which may be dead. The new node\n"
            "    copies the log, then it votes, and the other one is removed.\n"
            "zhurnalctl member add ID=HOST:PORT [--why TEXT]\n"
            "    One more node takes part.\n"
            "zhurnalctl member remove ID [--why TEXT]\n"
            "    Shuts a node out for good. Its id and its certificate are never accepted\n"
            "    again. At least three voters must remain.\n"
            "zhurnalctl member move ID=HOST:PORT [--why TEXT]\n"
            "    The node has another address. It may be off meanwhile.\n"
            "\n"
            "  Start the new node on its own machine, before or after this command:\n"
            "    zhurnald --config FILE --join HOST:PORT --node ID\n"
            "  If zhurnalctl is interrupted, the cluster goes on by itself. Run the same\n"
            "  command again to watch it. The log keeps who changed the members, and why.\n",
    .options = options,
    .operands_max = 2,
    .run = run,
};
