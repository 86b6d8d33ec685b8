/* Keeps `member remove` and `member replace` from taking away copies of files that the other voters
 * still need. A successor votes before it has the files, so it does not count. */
#include "base/steady_clock.h"
#include "base/time_units.h"
#include "cli/setup/member/member.h"
#include "journal/files/file_rows.h"
#include "proto/feature_levels.h"
#include "storage/members.h"
#include <zhurnal/v1/file.pb-c.h>

#include <inttypes.h>

enum { PAUSE_MS = 500 };
/* A node notices a missing file a moment after it has applied the entry that names it. */
enum { GOOD_POLLS = 2 };
/* A member that misses one poll may only be busy. */
enum { SILENT_POLLS_MAX = 3 };

struct leaving {
    struct leader_search *cluster;
    uint64_t node;
    const char *name;
    bool is_replaced;
    uint64_t index; /* The committed index when the command began. It covers all earlier uploads. */
};

/* The result of one poll of the voters that remain. */
struct census {
    unsigned voters, complete;
    uint64_t missing;
};

/* A leader that does not know the call has no files. If it cannot answer now, it may have some. */
static bool may_have_files(const struct leaving *l)
{
    Zhurnal__V1__GetFileUseRequest request = ZHURNAL__V1__GET_FILE_USE_REQUEST__INIT;
    struct rpc_answer answer;
    enum grpc_code code =
        session_call_at(&l->cluster->session, l->cluster->leader, &request.base, 0, &answer);
    const Zhurnal__V1__GetFileUseResponse *use = (const void *)answer.message;
    bool may = code == GRPC_OK ? use->n_schools > 0
                               : code != GRPC_UNIMPLEMENTED && code != GRPC_PERMISSION_DENIED;
    rpc_answer_deinit(&answer);
    return may;
}

static void say_lack(const char *name, const Zhurnal__V1__FilesStatus *files, bool answers)
{
    if (files != NULL && files->missing > 0) {
        say("%s lacks %" PRIu32 " of the homework files%s%s", name, files->missing,
            files->unfetched > 0 ? ": " : "", files->unfetched > 0 ? files->failure : "");
    } else {
        say("%s %s", name,
            answers ? "has not compared its files with the journal yet" : "does not answer");
    }
}

/* With `explains`, prints why each voter does not count. */
static struct census count_voters(const struct leaving *l, bool explains)
{
    const Zhurnal__V1__GroupStatus *group = leader_group(l->cluster);
    struct census census = {0};
    for (size_t i = 0; group != NULL && i < group->n_members; i++) {
        const Zhurnal__V1__MemberStatus *member = group->members[i];
        struct rpc_answer answer;
        if (!member->voter || member->node == l->node) {
            continue;
        }
        const Zhurnal__V1__StatusResponse *its = leader_ask(l->cluster, member->address, &answer);
        bool answers = its != NULL && its->node == member->node && its->n_groups > 0;
        const Zhurnal__V1__FilesStatus *files = answers ? its->files : NULL;
        bool is_complete = files != NULL && files->compared && files->missing == 0 &&
            its->groups[0]->applied_index >= l->index;
        census.voters++;
        census.complete += is_complete;
        census.missing += files != NULL ? files->missing : 0;
        if (explains && !is_complete) {
            char name[MACHINE_NAME_SIZE];
            say_lack(leader_name(l->cluster, member->node, name), files, answers);
        }
        rpc_answer_deinit(&answer);
    }
    return census;
}

static bool is_safe(struct census census)
{
    return 2 * census.complete > census.voters;
}

static bool is_alive(const struct leaving *l, const char *address)
{
    bool itself = false;
    for (unsigned i = 0; i < SILENT_POLLS_MAX && !itself; i++) {
        struct rpc_answer answer;
        const Zhurnal__V1__StatusResponse *its = leader_ask(l->cluster, address, &answer);
        itself = its != NULL && its->node == l->node;
        rpc_answer_deinit(&answer);
    }
    return itself;
}

/* Waits while the other voters make progress, and gives up after --timeout without progress. */
static int await_copies(const struct leaving *l)
{
    uint64_t moved_ms = steady_clock_ms();
    uint64_t fewest = UINT64_MAX;
    bool has_said = false;
    for (unsigned good = 0;; uv_sleep(PAUSE_MS)) {
        const struct census census = count_voters(l, false);
        good = is_safe(census) ? good + 1 : 0;
        if (good == GOOD_POLLS) {
            return EXIT_OK;
        }
        if (census.missing < fewest) {
            fewest = census.missing;
            moved_ms = steady_clock_ms();
        }
        if (good == 0 && steady_clock_ms() - moved_ms > l->cluster->context.timeout_s * MS_IN_S) {
            break;
        }
        if (good == 0 && !has_said) {
            has_said = true;
            say("waiting until a majority of the other voters has all homework files");
        }
    }
    (void)count_voters(l, true);
    say("%s is not %s, because its copies of the files are still needed. Do what zhurnalctl "
        "status says, then repeat this command. To go on without its copies, stop it first",
        l->name, l->is_replaced ? "replaced" : "removed");
    return EXIT_REFUSED;
}

static int await_files(
    struct leader_search *cluster, uint64_t node, bool is_replaced, uint64_t successor)
{
    char name[MACHINE_NAME_SIZE];
    for (uint64_t begun_ms = steady_clock_ms(); !leader_view(cluster); uv_sleep(PAUSE_MS)) {
        if (steady_clock_ms() - begun_ms >= cluster->context.timeout_s * MS_IN_S) {
            return leader_say_silence(cluster);
        }
    }
    const Zhurnal__V1__GroupStatus *group = leader_group(cluster);
    const Zhurnal__V1__MemberStatus *member = leader_member(cluster, node);
    unsigned voters = is_replaced ? 1 : 0;
    for (size_t i = 0; member != NULL && i < group->n_members; i++) {
        voters += group->members[i]->voter != 0;
    }
    /* No need to wait for one of the last voters: the leader refuses to remove it, and says why. */
    if (member == NULL || !member->voter || voters <= MEMBERS_VOTERS_MIN ||
        group->level < LEVEL_OF_PROMISES || leader_member(cluster, successor) != NULL) {
        return EXIT_OK;
    }
    const struct leaving l = {.cluster = cluster,
        .node = node,
        .name = leader_name(cluster, node, name),
        .is_replaced = is_replaced,
        .index = group->committed_index};
    if (!may_have_files(&l)) {
        return EXIT_OK;
    }
    if (is_alive(&l, member->address)) {
        return await_copies(&l);
    }
    /* Only warn: nobody can fetch files from a dead member, so waiting would save none. */
    if (!is_safe(count_voters(&l, true))) {
        say("%s does not answer, and may have copies that the others lack. Keep its data directory "
            "until zhurnalctl status says that all is well",
            l.name);
    }
    return EXIT_OK;
}

int member_await_files(struct leader_search *cluster, uint64_t node)
{
    return await_files(cluster, node, false, 0);
}

int member_await_files_to_replace(struct leader_search *cluster, uint64_t node, uint64_t successor)
{
    return await_files(cluster, node, true, successor);
}
