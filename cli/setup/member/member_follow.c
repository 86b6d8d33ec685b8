/* Shows how a new node copies the log and gets its vote. */
#include "cli/setup/member/member_follow.h"

#include "base/steady_clock.h"
#include "base/time_units.h"
#include "cli/setup/member/member.h"
#include "journal/files/file_rows.h"
#include "proto/feature_levels.h"

#include <inttypes.h>
#include <stdio.h>
#include <unistd.h>

enum { PAUSE_MS = 500, HINT_MS = 3000, GOES_ON = -1 };
enum { SILENT_POLLS_MAX = 10 };
enum { EXPLAIN_FIRST_MS = 5000, EXPLAIN_AGAIN_MS = 30000 };
enum { PATIENCE_MS = 10 * 60 * MS_IN_S }; /* The longest wait without any progress. */

void member_print_all(const struct leader_search *cluster)
{
    const Zhurnal__V1__GroupStatus *group = leader_group(cluster);
    char name[MACHINE_NAME_SIZE];
    printf("Members:");
    for (size_t i = 0; group != NULL && i < group->n_members; i++) {
        printf(" %s", leader_name(cluster, group->members[i]->node, name));
    }
    (void)putchar('\n');
}

/* ---- progress ---- */

static void print_progress(const struct member_following *f, bool last)
{
    if (!f->terminal && !last) {
        return;
    }
    printf("%s%s joins, copies the log: %" PRIu64 " of %" PRIu64, f->terminal ? "\r" : "", f->name,
        f->copied, f->total);
    if (f->rate >= 1) { /* A very short copy gives no useful rate, so none is shown. */
        printf(" (%.0f MB/s)", f->rate);
    }
    printf("%s%s", f->terminal ? "\033[K" : "", last ? "\n" : "");
    (void)fflush(stdout);
}

static void note_copy(struct member_following *f, const Zhurnal__V1__GroupStatus *its)
{
    static const double BYTES_IN_MB = 1e6;
    if (!f->seen) {
        f->seen = true;
        f->seen_ms = steady_clock_ms();
        f->first_bytes = its->log_bytes;
    }
    if (its->stored_index > f->copied) {
        f->copied = its->stored_index;
        f->moved_ms = steady_clock_ms();
        uint64_t took_ms = f->moved_ms - f->seen_ms;
        double grown = (double)(its->log_bytes - f->first_bytes) / BYTES_IN_MB;
        f->rate = took_ms >= PAUSE_MS ? grown * MS_IN_S / (double)took_ms : 0;
    }
}

/* The leader does not know how much a node has fetched in bulk, so this asks the node itself. */
static void poll_new_node(struct member_following *f, const Zhurnal__V1__MemberStatus *member)
{
    struct rpc_answer answer;
    const Zhurnal__V1__GroupStatus *group = leader_group(f->cluster);
    f->total = group->committed_index;
    const Zhurnal__V1__StatusResponse *its = leader_ask(f->cluster, member->address, &answer);
    if (its != NULL && its->node == f->node && its->n_groups > 0) {
        note_copy(f, its->groups[0]);
        f->copied = f->copied < f->total ? f->copied : f->total;
        print_progress(f, false);
    } else if (!f->is_paired && !f->hinted && steady_clock_ms() - f->begun_ms >= HINT_MS) {
        f->hinted = true;
        printf("Waiting for %s at %s. If it is not started yet: zhurnald --join %s --node %" PRIx64
               "\n"
               "To cancel adding it: zhurnalctl member remove %" PRIx64 "\n",
            f->name, member->address, f->cluster->context.endpoints[f->cluster->leader], f->node,
            f->node);
        (void)fflush(stdout);
    }
    rpc_answer_deinit(&answer);
}

/* A node votes before it has the homework files, so wait for them too. Otherwise replacing the next
 * two members at once could destroy the last copies of the files. */
static bool fetches_files(struct member_following *f, const Zhurnal__V1__MemberStatus *member)
{
    struct rpc_answer answer;
    const Zhurnal__V1__StatusResponse *its = leader_ask(f->cluster, member->address, &answer);
    const Zhurnal__V1__FilesStatus *files = its != NULL && its->node == f->node ? its->files : NULL;
    bool fetches = files != NULL && leader_group(f->cluster)->level >= LEVEL_OF_PROMISES &&
        (!files->compared || files->missing > files->unfetched);
    f->fetches = fetches;
    f->silent_polls = its != NULL ? 0 : f->silent_polls + 1;
    if (fetches && files->missing != f->files_left) {
        f->files_left = files->missing;
        f->moved_ms = steady_clock_ms();
        if (f->terminal) {
            printf("\r%s votes, and fetches the homework files: %" PRIu32 " left\033[K", f->name,
                f->files_left);
            (void)fflush(stdout);
        }
    } else if (!fetches && files != NULL && files->unfetched > 0) {
        say("%s could not fetch %" PRIu32 " of the homework files. Remove no other member until "
            "zhurnalctl status says that all is well",
            f->name, files->unfetched);
    }
    rpc_answer_deinit(&answer);
    return fetches || (f->silent_polls > 0 && f->silent_polls < SILENT_POLLS_MAX);
}

/* Returns why the leader and the member cannot communicate, or "" if they can. */
static const char *obstacle_of(const Zhurnal__V1__MemberStatus *member)
{
    return member->unreachable[0] != '\0'      ? member->unreachable
        : member->refused_by_member[0] != '\0' ? member->refused_by_member
                                               : member->refused_by_node;
}

void member_explain_wait(const struct member_following *f, const Zhurnal__V1__MemberStatus *member)
{
    char name[MACHINE_NAME_SIZE];
    printf("%s", f->terminal ? "\r\033[K" : "");
    (void)fflush(stdout);
    if (member == NULL) {
        say("waiting for a leader: zhurnalctl status says why there is none");
    } else if (obstacle_of(member)[0] != '\0') {
        say("waiting for the leader to reach %s: %s", f->name, obstacle_of(member));
    } else if (member->voter && leader_member(f->cluster, f->replaced) != NULL) {
        say("waiting for the leader to remove %s: %s votes already",
            leader_name(f->cluster, f->replaced, name), f->name);
    } else if (f->fetches) {
        say("waiting for %s to fetch the homework files: %" PRIu32 " left", f->name, f->files_left);
    } else if (!f->seen || member->voter) {
        say("waiting for %s to answer this computer at %s", f->name, member->address);
    } else if (f->copied < f->total) {
        say("waiting for %s to copy the log: %" PRIu64 " of %" PRIu64 " records", f->name,
            f->copied, f->total);
    } else {
        say("waiting for %s to become a voter: it has the log, and has confirmed %" PRIu64
            " of %" PRIu64 " records to the leader. If that does not change, restart its node",
            f->name, member->match_index, f->total);
    }
}

/* ---- the end ---- */

/* Whether the new node answers. An earlier command may have added it, and it may have failed. */
static bool answers(const struct member_following *f, const Zhurnal__V1__MemberStatus *member)
{
    struct rpc_answer answer;
    const Zhurnal__V1__StatusResponse *its = leader_ask(f->cluster, member->address, &answer);
    bool itself = its != NULL && its->node == f->node;
    rpc_answer_deinit(&answer);
    return itself;
}

static int refuse_dead(const struct member_following *f, const Zhurnal__V1__MemberStatus *member)
{
    say("%s is a member already, but does not answer at %s: start it. If its data is lost, its id "
        "cannot be used again: zhurnalctl member replace %s --with NEW=HOST:PORT",
        f->name, member->address, member->address);
    return EXIT_REFUSED;
}

static int end(struct member_following *f)
{
    const Zhurnal__V1__GroupStatus *group = leader_group(f->cluster);
    if (f->is_paired) {
        printf("%s", f->terminal ? "\r\033[K" : "");
        return EXIT_OK;
    }
    /* Show the copy as complete: a short log may be copied before any poll sees the progress. */
    f->copied = f->total = group->committed_index;
    print_progress(f, true);
    printf("%s votes", f->name);
    if (f->replaced != 0) {
        printf("; %s is removed", f->replaced_name);
    }
    printf(". ");
    member_print_all(f->cluster);
    return EXIT_OK;
}

static int give_up(const struct member_following *f)
{
    say("%s has made no progress for %d minutes. The cluster goes on by itself when the node "
        "answers: zhurnalctl member list shows the progress",
        f->name, PATIENCE_MS / MS_IN_S / 60);
    return EXIT_UNREACHABLE;
}

static int give_up_paired(const struct member_following *f, const Zhurnal__V1__MemberStatus *member)
{
    say("the node on %s does not answer at %s. It must reach the other nodes, and they must reach "
        "it: journalctl -u zhurnald there says more. Then repeat this command. If that machine has "
        "no node, run zhurnalctl join there again, and give the new code",
        f->name, member->address);
    return EXIT_UNREACHABLE;
}

/* Checks the progress in the leader's status. Returns the exit code, or GOES_ON. */
static int check_progress(struct member_following *f)
{
    const struct leader_search *cluster = f->cluster;
    const Zhurnal__V1__MemberStatus *member = leader_member(cluster, f->node);
    if (member == NULL) {
        say("%s is not a member any more: somebody has removed it", f->name);
        return EXIT_REFUSED;
    }
    bool is_done =
        member->voter && (f->replaced == 0 || leader_member(cluster, f->replaced) == NULL);
    if (is_done && (f->seen || answers(f, member))) {
        return fetches_files(f, member) ? GOES_ON : end(f);
    }
    if (is_done && !f->is_paired) {
        /* Do not call the node dead yet: with a short log it votes at once, and may be busy. */
        return steady_clock_ms() - f->begun_ms < HINT_MS ? GOES_ON : refuse_dead(f, member);
    }
    poll_new_node(f, member);
    bool is_late = steady_clock_ms() - f->begun_ms > cluster->context.timeout_s * MS_IN_S;
    return f->is_paired && !f->seen && is_late ? give_up_paired(f, member) : GOES_ON;
}

static int follow(struct member_following *f)
{
    f->terminal = isatty(STDOUT_FILENO) == 1;
    f->begun_ms = f->moved_ms = steady_clock_ms();
    f->explain_ms = f->begun_ms + EXPLAIN_FIRST_MS;
    while (steady_clock_ms() - f->moved_ms < PATIENCE_MS) {
        const bool has_leader = leader_view(f->cluster);
        int code = has_leader ? check_progress(f) : GOES_ON;
        if (code != GOES_ON) {
            return code;
        }
        if (steady_clock_ms() >= f->explain_ms) {
            f->explain_ms = steady_clock_ms() + EXPLAIN_AGAIN_MS;
            member_explain_wait(f, has_leader ? leader_member(f->cluster, f->node) : NULL);
        }
        uv_sleep(f->is_paired ? PAUSE_MS / 4 : PAUSE_MS);
    }
    return give_up(f);
}

int member_follow(struct leader_search *cluster, uint64_t node, uint64_t replaced)
{
    char name[MACHINE_NAME_SIZE], replaced_name[MACHINE_NAME_SIZE];
    struct member_following f = {.cluster = cluster, .node = node, .replaced = replaced};
    /* Name the replaced node from the old status: the next poll may no longer list that node. */
    f.replaced_name = leader_name(cluster, replaced, replaced_name);
    (void)leader_view(cluster);
    f.name = leader_name(cluster, node, name);
    return follow(&f);
}

int member_await(struct leader_search *cluster, uint64_t node, uint64_t replaced, const char *host)
{
    struct member_following f = {
        .cluster = cluster, .node = node, .replaced = replaced, .name = host, .is_paired = true};
    return follow(&f);
}
