/* zhurnalctl member: lists and changes the members of the cluster. */
#include "base/hex.h"
#include "cli/client/revoked_nodes.h"
#include "cli/setup/guard/slip_guard.h"
#include "cli/setup/member_machine.h"
#include "cli/watch/own_node.h"

#include <stdio.h>
#include <string.h>

enum { WORDS_MAX = PAIRING_CODE_DIGITS + 2 };

static struct member {
    const char *with, *why;
    bool anyway;
    struct leader_search cluster;
} member = {.why = ""};

/* ---- arguments ---- */

static bool take_node(const char *text, uint64_t *node, const char **address)
{
    char id[HEX_ID_SIZE] = "";
    size_t size = strcspn(text, "=");
    if (size < sizeof id) {
        memcpy(id, text, size);
    }
    if (!hex_parse_id(id, node) || text[size] != '=') {
        say("name the node and its address as ID=HOST:PORT, not '%s'", text);
        return false;
    }
    *address = text + size + 1;
    return true;
}

/* ---- changing ---- */

static int run_change(Zhurnal__V1__ChangeMemberRequest *request)
{
    request->why = (char *)member.why;
    return member_change(&member.cluster, request);
}

/* Finds a node by its id, or else by the host of a member. */
static int take_member(const char *text, uint64_t *node)
{
    (void)leader_view(&member.cluster);
    return member.cluster.status != NULL || hex_parse_id(text, node)
        ? member_find(&member.cluster, text, node)
        : leader_say_silence(&member.cluster);
}

static enum slip_answer slip_answer(void)
{
    return member.anyway ? SLIP_ANYWAY : SLIP_REFUSES;
}

static int follow(uint64_t node, uint64_t replaced)
{
    int code = member_follow(&member.cluster, node, replaced);
    if (code == EXIT_OK && replaced != 0) {
        member_say_configured(&member.cluster, replaced, "");
    }
    if (code == EXIT_OK) {
        member_settle(&member.cluster, replaced, true, member.why);
    }
    return code;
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
    return code == EXIT_OK ? follow(request.node, 0) : code;
}

static int run_replace(const char *operand)
{
    Zhurnal__V1__ChangeMemberRequest request = ZHURNAL__V1__CHANGE_MEMBER_REQUEST__INIT;
    const char *address;
    request.change = ZHURNAL__V1__MEMBER_CHANGE__MEMBER_CHANGE_ADD;
    if (member.with == NULL) {
        say("which node replaces it? give --with HOST=CODE, or --with ID=HOST:PORT");
        return EXIT_WRONG_USE;
    }
    if (!take_node(member.with, &request.node, &address)) {
        return EXIT_WRONG_USE;
    }
    request.address = (char *)address;
    int code = take_member(operand, &request.replaces);
    if (code == EXIT_OK) {
        code = slip_guard_replacing(&member.cluster, request.replaces, request.node, slip_answer());
    }
    if (code == EXIT_OK) {
        code = member_await_files_to_replace(&member.cluster, request.replaces, request.node);
    }
    code = code == EXIT_OK ? run_change(&request) : code;
    return code == EXIT_OK ? follow(request.node, request.replaces) : code;
}

static int run_remove(const char *operand)
{
    Zhurnal__V1__ChangeMemberRequest request = ZHURNAL__V1__CHANGE_MEMBER_REQUEST__INIT;
    char name[MACHINE_NAME_SIZE];
    request.change = ZHURNAL__V1__MEMBER_CHANGE__MEMBER_CHANGE_REMOVE;
    int code = take_member(operand, &request.node);
    code = code == EXIT_OK ? slip_guard_ending_node(&member.cluster, request.node, slip_answer())
                           : code;
    if (code != EXIT_OK) {
        return code;
    }
    const Zhurnal__V1__MemberStatus *before = leader_member(&member.cluster, request.node);
    /* A node that has never voted is not revoked, because its id may be used again. */
    uint64_t gone = before != NULL && before->voter ? request.node : 0;
    (void)leader_name(&member.cluster, request.node, name);
    code = member_await_files(&member.cluster, request.node);
    code = code == EXIT_OK ? run_change(&request) : code;
    if (code == EXIT_OK) {
        (void)leader_view(&member.cluster);
        printf("%s is removed. ", name);
        member_print_all(&member.cluster);
        member_settle(&member.cluster, gone, false, member.why);
    }
    return code;
}

/* Nodes may have swapped their addresses. If `node` answers at the address of another member, that
 * member has left the address. Returns the id of that member, or 0. */
static uint64_t find_displaced(uint64_t node, const char *address)
{
    const Zhurnal__V1__GroupStatus *group = leader_group(&member.cluster);
    for (size_t i = 0; group != NULL && i < group->n_members; i++) {
        if (group->members[i]->node != node && strcmp(group->members[i]->address, address) == 0) {
            struct rpc_answer answer;
            const Zhurnal__V1__StatusResponse *its = leader_ask(&member.cluster, address, &answer);
            const bool is_there = its != NULL && its->node == node;
            rpc_answer_deinit(&answer);
            return is_there ? group->members[i]->node : 0;
        }
    }
    return 0;
}

static int run_move(const char *operand)
{
    Zhurnal__V1__ChangeMemberRequest request = ZHURNAL__V1__CHANGE_MEMBER_REQUEST__INIT;
    char name[MACHINE_NAME_SIZE];
    char named[ENDPOINT_SIZE];
    const size_t size = strcspn(operand, "=");
    request.change = ZHURNAL__V1__MEMBER_CHANGE__MEMBER_CHANGE_MOVE;
    if (operand[size] != '=') {
        say("name the member and its new address as HOST=NEW_HOST:PORT or ID=HOST:PORT, not '%s'",
            operand);
        return EXIT_WRONG_USE;
    }
    const char *address = operand + size + 1;
    (void)snprintf(named, sizeof named, "%.*s", (int)size, operand);
    int code = take_member(named, &request.node);
    if (code != EXIT_OK) {
        return code;
    }
    request.address = (char *)address;
    request.replaces = find_displaced(request.node, address);
    code = run_change(&request);
    if (code == EXIT_OK) {
        printf("the others now call %s at %s\n", leader_name(&member.cluster, request.node, name),
            address);
        if (request.replaces != 0) {
            printf("%s is still listed at that address: move it too\n",
                leader_name(&member.cluster, request.replaces, name));
        }
        code = member_certify_address(&member.cluster, request.node, address);
        member_settle(&member.cluster, 0, false, member.why);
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
    const char *const *words = (const char *const *)argv + 1;
    /* The shell splits a code with spaces into several words. */
    bool is_split = argc > 2 && strchr(argv[2], '=') == NULL;
    if (argc > 1 && strcmp(argv[0], "add") == 0 && (is_split || newcomer_has_code(argv[1]))) {
        return member_pair(context, NULL, words, (size_t)argc - 1, member.why, false);
    }
    if (argc > 1 && strcmp(argv[0], "replace") == 0 && member.with != NULL &&
        (is_split || newcomer_has_code(member.with))) {
        const char *replaced = argv[1];
        argv[1] = (char *)member.with;
        return member_pair(context, replaced, words, (size_t)argc - 1, member.why, member.anyway);
    }
    if (action == NULL) {
        say("use it like this: member list, add HOST=CODE, replace HOST --with HOST=CODE, "
            "add ID=HOST:PORT, replace ID --with ID=HOST:PORT, remove ID or move ID=HOST:PORT");
        return EXIT_WRONG_USE;
    }
    revoked_nodes_allow(action->run == run_list ? WAY_BACK_TO_READ : WAY_BACK_NONE);
    struct context own = *context;
    if (action->run == run_list && !own_node_take(&own)) {
        return EXIT_REFUSED;
    }
    int code = leader_open(&member.cluster, &own);
    if (code == EXIT_OK) {
        code = action->run(argc > 1 ? argv[1] : "");
        leader_close(&member.cluster);
    }
    return code;
}

static const struct option_row options[] = {
    {"with", .text = &member.with},
    {"why", .text = &member.why},
    {"anyway", .flag = &member.anyway},
    {0},
};

const struct command member_command = {
    .name = "member",
    .summary = "lists, adds, replaces or removes the nodes of the cluster",
    .help = "zhurnalctl member list\n"
            "    Shows for each member its address, whether it votes, how many entries it is\n"
            "    behind, its version, the highest feature level that it supports, its free\n"
            "    disk space, and the expiry date of its certificate. On a server it needs no\n"
            "    options.\n"
            "\n"
            "zhurnalctl member replace HOST --with HOST=CODE [--why TEXT] [--anyway]\n"
            "    Replaces a machine, which may have failed, with a new one. CODE is the code\n"
            "    that \"join\" printed on the new machine. The new node copies the log and\n"
            "    becomes a voting member. Then the old node is removed. If the old node still\n"
            "    runs, the command first waits until its homework files are copied, as\n"
            "    \"member remove\" does.\n"
            "\n"
            "    If you have the key of the certificate authority (CA), the certificates of\n"
            "    the old node and its portal are revoked. The new machine takes over the old\n"
            "    portal and its sub-name (a host name such as a.NAME). The command lists the\n"
            "    configuration keys that were added manually on the old machine.\n"
            "  --anyway  Replaces or removes a healthy member while another one is failing.\n"
            "            Without it that is refused, because the name may be a typing error.\n"
            "\n"
            "zhurnalctl member add HOST=CODE [--why TEXT]\n"
            "    Adds a node to the cluster. The new node votes after it has copied the log.\n"
            "\n"
            "zhurnalctl member remove ID | HOST [--why TEXT] [--anyway]\n"
            "    Permanently removes a node. If the node has ever voted, its id and\n"
            "    certificate are never accepted again. At least three voting members must\n"
            "    remain. If the node still runs, the command waits until a majority of the\n"
            "    other voting members has all homework files. The removal is refused if\n"
            "    copying these files makes no progress within --timeout.\n"
            "\n"
            "zhurnalctl member move ID=HOST:PORT [--why TEXT]\n"
            "    Changes the address of a node. The node does not have to be running. If you\n"
            "    have the CA's key, the new host is also added to the node's certificate.\n"
            "    In place of ID you may give the node's old host.\n"
            "\n"
            "zhurnalctl member replace ID --with ID=HOST:PORT [--why TEXT] [--anyway]\n"
            "zhurnalctl member add ID=HOST:PORT [--why TEXT]\n"
            "    Use these forms for a node whose certificate comes from \"cert issue\". Its\n"
            "    machine takes over no portal and no host name of the web site. Start the\n"
            "    node on that machine, before or after this command:\n"
            "      zhurnald --config FILE --join HOST:PORT --node ID\n"
            "\n"
            "    Only an operator may change the cluster's members, one node at a time. The\n"
            "    log records who made each change, and the reason from --why. If a command is\n"
            "    interrupted, the cluster continues the change; run the same command again to\n"
            "    finish it.\n",
    .options = options,
    .operands_max = WORDS_MAX,
    .run = run,
};
