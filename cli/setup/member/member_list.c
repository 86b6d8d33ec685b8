#include "base/node_name.h"
#include "base/time_text.h"
#include "cli/common/json_out.h"
#include "cli/common/table.h"
#include "cli/setup/member/member.h"

#include <jansson.h>

#include <stdio.h>
#include <time.h>

enum { TEXT_SIZE = 32 };

struct row {
    const Zhurnal__V1__MemberStatus *member;
    const char *role;
    bool answers;
    uint64_t behind;
    char version[TEXT_SIZE];
    uint32_t level; /* The highest feature level that the member knows. */
    uint64_t disk_left;
    int64_t certificate_ends_ms;
};

/* A cluster always has a voter. So if the answer lists none, the node runs the first release, which
 * does not report who votes. In that release all members vote. */
static bool votes(const Zhurnal__V1__GroupStatus *group, const Zhurnal__V1__MemberStatus *member)
{
    for (size_t i = 0; i < group->n_members; i++) {
        if (group->members[i]->voter) {
            return member->voter;
        }
    }
    return true;
}

static const char *role_of(
    const Zhurnal__V1__GroupStatus *group, const Zhurnal__V1__MemberStatus *member)
{
    return member->node == group->leader ? "leader" : votes(group, member) ? "voter" : "joining";
}

/* Fills the row by asking the member itself, because the leader does not know all fields. */
static void fill(struct leader_search *cluster, struct row *row)
{
    struct rpc_answer answer;
    const Zhurnal__V1__GroupStatus *group = leader_group(cluster);
    const Zhurnal__V1__StatusResponse *its = leader_ask(cluster, row->member->address, &answer);
    row->role = role_of(group, row->member);
    row->answers = its != NULL && its->node == row->member->node && its->n_groups > 0;
    if (row->answers) {
        uint64_t stored = its->groups[0]->stored_index;
        row->behind = group->committed_index > stored ? group->committed_index - stored : 0;
        row->level = its->level_max;
        row->disk_left = its->disk_left_bytes;
        row->certificate_ends_ms = its->certificate_ends_ms;
        (void)snprintf(row->version, sizeof row->version, "%s", its->version);
    }
    rpc_answer_deinit(&answer);
}

static const char *day_of(int64_t ms, char date[TIME_TEXT_SIZE])
{
    return ms > 0 ? time_text(ms, TIME_AS_DAY, date) : "-";
}

static const char *size_of(uint64_t bytes, char text[TEXT_SIZE])
{
    static const double GB = 1e9;
    (void)snprintf(text, TEXT_SIZE, "%.1f GB", (double)bytes / GB);
    return bytes > 0 ? text : "-";
}

static void add_row(struct cli_table *table, const struct row *row)
{
    char name[NODE_NAME_SIZE];
    char date[TIME_TEXT_SIZE];
    char size[TEXT_SIZE];
    if (!row->answers) {
        table_add(table, "%s\t%s\t%s\t-\tno answer", node_name(row->member->node, name),
            row->member->address, row->role);
        return;
    }
    table_add(table, "%s\t%s\t%s\t%" PRIu64 "\t%s\t%" PRIu32 "\t%s\t%s",
        node_name(row->member->node, name), row->member->address, row->role, row->behind,
        row->version, row->level, size_of(row->disk_left, size),
        day_of(row->certificate_ends_ms, date));
}

static int print_json(const struct row *row)
{
    char date[TIME_TEXT_SIZE];
    json_t *line = json_pack("{so ss ss sb}", "node", json_out_node(row->member->node), "address",
        row->member->address, "role", row->role, "answers", row->answers);
    if (row->answers) {
        json_t *more = json_pack("{sI ss sI sI ss}", "behind", (json_int_t)row->behind, "version",
            row->version, "level", (json_int_t)row->level, "diskLeftBytes",
            (json_int_t)row->disk_left, "certificateEnds", day_of(row->certificate_ends_ms, date));
        (void)json_object_update_missing_new(line, more);
    }
    return json_out_print(line);
}

/* Exits with 0 even if a member does not answer: zhurnalctl status checks the cluster's health. */
int member_list(struct leader_search *cluster)
{
    struct cli_table table;
    int code = EXIT_OK;
    if (!leader_view(cluster) && leader_group(cluster) == NULL) {
        return leader_say_silence(cluster);
    }
    const Zhurnal__V1__GroupStatus *group = leader_group(cluster);
    table_init(
        &table, "node\taddress\trole\t>behind\tversion\t>level\t>disk free\tcertificate until");
    for (size_t i = 0; i < group->n_members && code == EXIT_OK; i++) {
        struct row row = {.member = group->members[i]};
        fill(cluster, &row);
        if (cluster->context.json) {
            code = print_json(&row);
        } else {
            add_row(&table, &row);
        }
    }
    if (!cluster->context.json && table_write(&table, stdout) != STATUS_OK) {
        code = EXIT_REFUSED;
    }
    table_deinit(&table);
    if (group->leader == 0) {
        say("the cluster has no leader now: zhurnalctl status says why");
        return EXIT_REFUSED;
    }
    return code;
}
