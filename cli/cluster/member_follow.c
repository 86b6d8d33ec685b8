/* Shows how a new node copies the log and gets its vote. */
#include "cli/cluster/member.h"
#include "cli/common/node_name.h"

#include <stdio.h>
#include <unistd.h>

enum { PAUSE_MS = 500, NS_IN_MS = 1000000, MS_IN_S = 1000, HINT_MS = 3000 };
enum { PATIENCE_MS = 10 * 60 * MS_IN_S }; /* Without any progress. */

struct following {
    struct leader_search *cluster;
    uint64_t node, replaced;
    char name[NODE_NAME_SIZE];
    bool terminal;
    uint64_t begun_ms, moved_ms;
    /* What the new node had at first, and has now. */
    bool seen, hinted;
    uint64_t first_bytes, seen_ms;
    uint64_t copied, total;
    double rate; /* In MB/s. */
};

static uint64_t now_ms(void)
{
    return uv_hrtime() / NS_IN_MS;
}

void member_print_all(const struct leader_search *cluster)
{
    const Zhurnal__V1__GroupStatus *group = leader_group(cluster);
    char name[NODE_NAME_SIZE];
    printf("Members:");
    for (size_t i = 0; group != NULL && i < group->n_members; i++) {
        printf(" %s", node_name(group->members[i]->node, name));
    }
    (void)putchar('\n');
}

/* ---- progress ---- */

static void print_progress(const struct following *f, bool last)
{
    if (!f->terminal && !last) {
        return;
    }
    printf("%s%s joins, copies the log: %" PRIu64 " of %" PRIu64, f->terminal ? "\r" : "", f->name,
        f->copied, f->total);
    if (f->rate >= 1) { /* Of a short copy it says nothing. */
        printf(" (%.0f MB/s)", f->rate);
    }
    printf("%s%s", f->terminal ? "\033[K" : "", last ? "\n" : "");
    (void)fflush(stdout);
}

static void note_copy(struct following *f, const Zhurnal__V1__GroupStatus *its)
{
    static const double BYTES_IN_MB = 1e6;
    if (!f->seen) {
        f->seen = true;
        f->seen_ms = now_ms();
        f->first_bytes = its->log_bytes;
    }
    if (its->stored_index > f->copied) {
        f->copied = its->stored_index;
        f->moved_ms = now_ms();
        uint64_t took_ms = f->moved_ms - f->seen_ms;
        double grown = (double)(its->log_bytes - f->first_bytes) / BYTES_IN_MB;
        f->rate = took_ms >= PAUSE_MS ? grown * MS_IN_S / (double)took_ms : 0;
    }
}

/* The leader does not know how much a node has fetched in bulk, so this asks the node itself. */
static void look_at_new_node(struct following *f, const Zhurnal__V1__MemberStatus *member)
{
    struct rpc_answer answer;
    const Zhurnal__V1__GroupStatus *group = leader_group(f->cluster);
    f->total = group->committed_index;
    const Zhurnal__V1__StatusResponse *its = leader_ask(f->cluster, member->address, &answer);
    if (its != NULL && its->node == f->node && its->n_groups > 0) {
        note_copy(f, its->groups[0]);
        f->copied = f->copied < f->total ? f->copied : f->total;
        print_progress(f, false);
    } else if (!f->hinted && now_ms() - f->begun_ms >= HINT_MS) {
        f->hinted = true;
        printf("Waiting for %s at %s. If it is not started yet: zhurnald --join %s --node %s\n"
               "If it shall not come: zhurnalctl member remove %s\n",
            f->name, member->address, f->cluster->context.endpoints[f->cluster->leader], f->name,
            f->name);
        (void)fflush(stdout);
    }
    rpc_answer_deinit(&answer);
}

/* ---- the end ---- */

/* An earlier command may have added the node, and it may be dead since. */
static bool answers(const struct following *f, const Zhurnal__V1__MemberStatus *member)
{
    struct rpc_answer answer;
    const Zhurnal__V1__StatusResponse *its = leader_ask(f->cluster, member->address, &answer);
    bool itself = its != NULL && its->node == f->node;
    rpc_answer_deinit(&answer);
    return itself;
}

static int refuse_dead(const struct following *f, const Zhurnal__V1__MemberStatus *member)
{
    say("%s is a member already, but does not answer at %s: start it. If its data is lost, its id "
        "cannot be used again: zhurnalctl member replace %s --with NEW=HOST:PORT",
        f->name, member->address, f->name);
    return EXIT_REFUSED;
}

static int end(struct following *f)
{
    char name[NODE_NAME_SIZE];
    const Zhurnal__V1__GroupStatus *group = leader_group(f->cluster);
    /* A short log is copied before the first look. */
    f->copied = f->total = group->committed_index;
    print_progress(f, true);
    printf("%s votes", f->name);
    if (f->replaced != 0) {
        printf("; %s is removed", node_name(f->replaced, name));
    }
    printf(". ");
    member_print_all(f->cluster);
    return EXIT_OK;
}

static int give_up(const struct following *f)
{
    say("%s has made no progress for %d minutes. The cluster goes on by itself when the node "
        "answers: zhurnalctl member list shows how it stands",
        f->name, PATIENCE_MS / MS_IN_S / 60);
    return EXIT_UNREACHABLE;
}

int member_follow(struct leader_search *cluster, uint64_t node, uint64_t replaced)
{
    struct following f = {.cluster = cluster,
        .node = node,
        .replaced = replaced,
        .terminal = isatty(STDOUT_FILENO) == 1,
        .begun_ms = now_ms(),
        .moved_ms = now_ms()};
    (void)node_name(node, f.name);
    while (now_ms() - f.moved_ms < PATIENCE_MS) {
        if (leader_look(cluster)) {
            const Zhurnal__V1__MemberStatus *member = leader_member(cluster, node);
            if (member == NULL) {
                say("%s is not a member any more: somebody has removed it", f.name);
                return EXIT_REFUSED;
            }
            if (member->voter && (replaced == 0 || leader_member(cluster, replaced) == NULL)) {
                return f.seen || answers(&f, member) ? end(&f) : refuse_dead(&f, member);
            }
            look_at_new_node(&f, member);
        }
        uv_sleep(PAUSE_MS);
    }
    return give_up(&f);
}
