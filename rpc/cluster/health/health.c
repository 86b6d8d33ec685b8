#include "base/bytes.h"
#include "base/links.h"
#include "base/voters.h"
#include "rpc/cluster/health/health_private.h"

#include <string.h>

static void remove_line(struct health *health, unsigned at)
{
    for (health->line_count--; at < health->line_count; at++) {
        health->findings[at] = health->findings[at + 1];
        health->levels[at] = health->levels[at + 1];
    }
}

/* Merges the finding into a line before `end`. Returns that line, or `end` if none matches. */
static unsigned merge(
    struct health *health, unsigned end, enum health_level level, const struct finding *finding)
{
    for (unsigned i = 0; i < end; i++) {
        if (health->levels[i] == level && finding_merge(&health->findings[i], finding)) {
            return i;
        }
    }
    return end;
}

void health_add(struct health *health, enum health_level level, const struct finding *finding)
{
    unsigned at = merge(health, health->line_count, level, finding);
    if (at < health->line_count) {
        /* The merge has changed this finding, so it may now merge with an earlier one too. */
        if (merge(health, at, level, &health->findings[at]) < at) {
            remove_line(health, at);
            health->problems -= level > HEALTH_WARNING;
        }
        return;
    }
    health->problems += level > HEALTH_WARNING;
    /* The worst finding decides the result, so in a full list a worse one replaces the last. */
    const bool is_full = health->line_count == HEALTH_LINES_MAX;
    at = is_full ? HEALTH_LINES_MAX - 1 : health->line_count++;
    if (!is_full || level > health->levels[at]) {
        health->levels[at] = level;
        health->findings[at] = *finding;
    }
}

const struct health_node *health_find(
    const struct health_node *nodes, unsigned count, uint64_t node)
{
    for (unsigned i = 0; i < count; i++) {
        if (group_of(&nodes[i]) != NULL && nodes[i].status->node == node) {
            return &nodes[i];
        }
    }
    return NULL;
}

static size_t count_voters(const group_status *group)
{
    size_t voters = 0;
    for (size_t i = 0; i < group->n_members; i++) {
        voters += group->members[i]->voter ? 1 : 0;
    }
    return voters;
}

bool health_all_members_answer(const struct health_node *nodes, unsigned count)
{
    unsigned named = 0;
    for (unsigned i = 0; i < count; i++) {
        const group_status *group = group_of(&nodes[i]);
        for (size_t j = 0; group != NULL && j < group->n_members; j++, named++) {
            if (health_find(nodes, count, group->members[j]->node) == NULL) {
                return false;
            }
        }
    }
    return named > 0;
}

/* Whether `endpoint` is surely no member's address: all their addresses are known, and none equals
 * it. The node behind it could still be a member, because a node may have two names. */
static bool is_of_no_member(const struct health_node *nodes, unsigned count, const char *endpoint)
{
    unsigned others = 0;
    for (unsigned i = 0; i < count; i++) {
        const group_status *group = group_of(&nodes[i]);
        for (size_t j = 0; group != NULL && j < group->n_members; j++, others++) {
            const char *address = group->members[j]->address;
            if (address[0] == '\0' || strcmp(address, endpoint) == 0) {
                return false;
            }
        }
    }
    return others > 0;
}

/* ---- what nodes say of each other ---- */

/* Whether the member is an endpoint that does not answer. It then has a finding of its own. */
static bool is_silent_endpoint(
    const struct health_view *view, const Zhurnal__V1__MemberStatus *member)
{
    for (const struct health_node *node = view->nodes; node < view->nodes + view->count; node++) {
        if (node->status == NULL && strcmp(node->endpoint, member->address) == 0) {
            return health_find(view->nodes, view->count, member->node) == NULL;
        }
    }
    return false;
}

/* Checks what a node says of other members. A refusal that both sides report is added once. */
static void check_members(struct health *health, const struct health_view *view, struct detail name,
    const group_status *group)
{
    for (size_t i = 0; i < group->n_members; i++) {
        const Zhurnal__V1__MemberStatus *member = group->members[i];
        const struct detail other = health_host(view, member->node);
        if (member->refills && health_find(view->nodes, view->count, member->node) == NULL) {
            warning(health, FINDING_MEMBER_REFILLS, name, other);
        }
        if (member->unreachable[0] != '\0' && !is_silent_endpoint(view, member)) {
            problem(health, FINDING_UNREACHABLE, name, other, detail_sent(member->unreachable));
        }
        if (member->refused_by_member[0] != '\0') {
            problem(health, FINDING_REFUSES, other, name, detail_sent(member->refused_by_member));
        }
        if (member->refused_by_node[0] != '\0') {
            problem(health, FINDING_REFUSES, name, other, detail_sent(member->refused_by_node));
        }
    }
}

/* ---- two clusters after a recovery ---- */

/* A read-only restore has the newest epoch, so mark it as old if any ordinary node answers. */
void health_find_old(struct health_node *nodes, unsigned count)
{
    uint64_t newest = 0;
    bool has_cluster = false;
    for (unsigned i = 0; i < count; i++) {
        has_cluster |= nodes[i].status != NULL && !nodes[i].status->look_only;
    }
    for (unsigned i = 0; i < count; i++) {
        const node_status *status = nodes[i].status;
        nodes[i].is_old = status != NULL && status->look_only && has_cluster;
        newest =
            status != NULL && !nodes[i].is_old && status->epoch > newest ? status->epoch : newest;
    }
    for (unsigned i = 0; i < count; i++) {
        nodes[i].is_old |= nodes[i].status != NULL && nodes[i].status->epoch < newest;
    }
}

/* Reports nodes left from before a recovery. They may elect a leader and form a second cluster. */
static void check_epochs(struct health *health, const struct health_view *view)
{
    struct detail old = {0};
    bool has_old = false, lead = false;
    for (const struct health_node *node = view->nodes; node < view->nodes + view->count; node++) {
        const node_status *status = node->status;
        if (status != NULL && status->look_only) {
            warning(health, FINDING_READ_ONLY, detail_plain(node->endpoint));
        } else if (status != NULL && (node->is_old || status->newer_epoch > status->epoch)) {
            detail_add(&old, health_host(view, status->node));
            has_old = true;
            lead |= status->n_groups > 0 && status->groups[0]->leader != 0;
        }
    }
    if (lead) {
        critical(health, FINDING_TWO_CLUSTERS, old);
    } else if (has_old) {
        problem(health, FINDING_LEFT_BEHIND, old);
    }
}

/* ---- all of them ---- */

static uint64_t common_leader(const struct health_node *nodes, unsigned count)
{
    uint64_t leader = 0;
    for (unsigned i = 0; i < count; i++) {
        const group_status *group = group_of(&nodes[i]);
        if (group == NULL) {
            continue;
        }
        if (group->leader == 0 || (leader != 0 && leader != group->leader)) {
            return 0;
        }
        leader = group->leader;
    }
    return leader;
}

static uint64_t majority_leader(const struct health_node *nodes, unsigned count)
{
    for (unsigned i = 0; i < count; i++) {
        const group_status *group = group_of(&nodes[i]);
        size_t followers = 0;
        for (unsigned j = 0; group != NULL && group->leader != 0 && j < count; j++) {
            const group_status *other = group_of(&nodes[j]);
            followers += other != NULL && other->leader == group->leader;
        }
        if (followers > 0 && group->n_members > 0 && 2 * followers > group->n_members) {
            return group->leader;
        }
    }
    return 0;
}

/* Returns the leader's group status, or NULL if no node leads or the leader has not answered. */
static const group_status *group_that_leads(
    const struct health *health, const struct health_node *nodes, unsigned count)
{
    const struct health_node *node = health_find(nodes, count, health->leads);
    return node != NULL ? group_of(node) : NULL;
}

/* ---- whether a majority can record ---- */

static bool has_lost_data(const struct health_node *node)
{
    const group_status *group = node != NULL ? group_of(node) : NULL;
    return group != NULL && group->refill != NULL && group->refill[0] != '\0';
}

/* Returns what must be done before this voter records entries again; FINDING_KEYS: nothing. For a
 * voter that is not an endpoint, the leader's information is used. */
static enum finding_key cure_of(
    const struct health_node *node, const Zhurnal__V1__MemberStatus *member, unsigned silent_ms)
{
    if (node == NULL &&
        (member->unreachable[0] != '\0' || member->heard_ms_ago < 0 ||
            member->heard_ms_ago > silent_ms)) {
        return PHRASE_START;
    }
    if (node != NULL && node->status->disk_full) {
        return PHRASE_FREE_SPACE;
    }
    return has_lost_data(node) || member->refills ? PHRASE_AWAIT_DATA : FINDING_KEYS;
}

/* Checks that a majority can record. Even with a leader, it may be that no write is confirmed. */
static void check_writes(
    struct health *health, const struct health_view *view, const group_status *leading)
{
    struct detail cures = {0};
    size_t voters = 0;
    size_t able = 0;
    const struct health_node *leader = health_find(view->nodes, view->count, health->leader);
    unsigned silent_ms = links_timers(leader != NULL && leader->status->slow_links)->silent_ms;
    for (size_t i = 0; leading != NULL && i < leading->n_members; i++) {
        const Zhurnal__V1__MemberStatus *member = leading->members[i];
        if (!member->voter) {
            continue;
        }
        voters++;
        const enum finding_key cure =
            cure_of(health_find(view->nodes, view->count, member->node), member, silent_ms);
        if (cure == FINDING_KEYS) {
            able++;
            continue;
        }
        const struct detail step = detail_phrase(cure, health_host(view, member->node));
        cures = voters - able > 1 ? detail_phrase(PHRASE_OR, cures, step) : step;
    }
    if (voters > 0 && 2 * able <= voters) {
        critical(health, FINDING_NO_WRITES, detail_number(able), detail_number(voters), cures);
    }
}

/* Reports a cluster that can elect no leader, because too many voters have or may have lost data. A
 * node that has lost data votes only after a leader has resynced its log. */
static void check_losses(struct health *health, const struct health_view *view)
{
    const struct health_node *nodes = view->nodes;
    size_t voters = 0;
    size_t lost = 0;
    size_t uncertain = 0;
    const struct health_node *whole = NULL; /* The node with the longest log. */
    uint64_t last_index = 0;
    for (unsigned i = 0; i < view->count; i++) {
        const group_status *group = group_of(&nodes[i]);
        if (group == NULL) {
            continue;
        }
        size_t named = count_voters(group);
        voters = named > voters ? named : voters;
        uncertain += is_uncertain(group);
        if (has_lost_data(&nodes[i])) {
            lost++;
        } else if (whole == NULL || group->last_index > last_index) {
            whole = &nodes[i];
            last_index = group->last_index;
        }
    }
    if (health->leads != 0 || health->leader != 0 || lost == 0 || 2 * (lost + uncertain) < voters) {
        return;
    }
    if (whole != NULL) {
        critical(health, uncertain > 0 ? FINDING_MOST_UNCERTAIN : FINDING_MOST_LOST,
            health_host(view, whole->status->node));
    } else {
        critical(health, FINDING_ALL_LOST);
    }
}

/* Explains why there is no leader. Blames slow disks if it finds some and most members answer. */
static void find_no_leader(struct health *health, const struct health_view *view)
{
    struct detail slow = {0};
    size_t answers = 0, members = 0;
    bool has_slow = false;
    for (const struct health_node *node = view->nodes; node < view->nodes + view->count; node++) {
        const group_status *group = group_of(node);
        answers += group != NULL;
        members = group != NULL && group->n_members > members ? group->n_members : members;
        if (group != NULL && health_has_slow_disk(node->status)) {
            detail_add(&slow, health_host(view, node->status->node));
            has_slow = true;
        }
    }
    const enum finding_key key =
        has_slow && 2 * answers > members ? FINDING_NO_LEADER_SLOW_DISK : FINDING_NO_LEADER;
    health->no_leader = *FINDING_OF(health->answers > 0 ? key : FINDING_NO_NODE, slow);
}

/* A leader has every committed entry. If it lacks some, most members have lost their data and were
 * set up anew, or the node belongs to another copy of the cluster. */
static void check_leader(struct health *health, const struct health_view *view, struct detail name,
    const group_status *group, const group_status *leading)
{
    if (health->leads == 0 || group->leader == health->leads) {
        return;
    }
    const struct detail leader = health_host(view, health->leads);
    problem(health, FINDING_NOT_FOLLOWING, name, leader);
    if (leading != NULL && group->committed_index > leading->committed_index &&
        group->committed_index > leading->last_index) {
        critical(health, FINDING_LEADER_LACKS, leader, name,
            detail_number(leading->committed_index), detail_number(group->committed_index));
    }
}

/* Gets a node's digest number i, and returns its log index. The last is at the applied index. */
static uint64_t digest_at(const group_status *group, size_t i, struct bytes *digest)
{
    bool last = i >= group->n_digests;
    const ProtobufCBinaryData *data = last ? &group->digest : &group->digests[i]->digest;
    *digest = bytes_of(data->data, data->len);
    return last ? group->applied_index : group->digests[i]->index;
}

/* Returns the first index at which the digests of two nodes differ, or 0 if there is none. */
static uint64_t first_difference(const group_status *a, const group_status *b)
{
    for (size_t i = 0, j = 0; i <= a->n_digests && j <= b->n_digests;) {
        struct bytes mine;
        struct bytes theirs;
        uint64_t at = digest_at(a, i, &mine);
        uint64_t there = digest_at(b, j, &theirs);
        if (at == there && !bytes_equal(mine, theirs)) {
            return at;
        }
        i += at <= there;
        j += there <= at;
    }
    return 0;
}

/* Warns if only `strict` encrypts backups: the other node may have the example configuration. */
static void compare_backups(struct health *health, const struct health_view *view,
    const node_status *strict, const node_status *status)
{
    if (strict->backup_encrypted && status->backup_clear) {
        warning(health, FINDING_SAVES_CLEAR, health_host(view, status->node));
    }
}

static void compare(struct health *health, const struct health_view *view,
    const struct health_node *a, const struct health_node *b)
{
    if (group_of(a) == NULL || group_of(b) == NULL) {
        return;
    }
    uint64_t index = first_difference(group_of(a), group_of(b));
    if (index != 0) {
        critical(health, FINDING_DIGESTS_DIFFER, health_host(view, a->status->node),
            health_host(view, b->status->node), detail_number(index));
    }
    health_compare_refusals(health, view, a->status, b->status);
    health_compare_refusals(health, view, b->status, a->status);
    compare_backups(health, view, a->status, b->status);
    compare_backups(health, view, b->status, a->status);
}

uint64_t health_committed(struct health_node *nodes, unsigned count)
{
    uint64_t committed = 0;
    health_find_old(nodes, count);
    for (unsigned i = 0; i < count; i++) {
        const group_status *group = group_of(&nodes[i]);
        if (group != NULL && group->committed_index > committed) {
            committed = group->committed_index;
        }
    }
    return committed;
}

/* Whether the node being checked is a read-only restore: it needs no portals, voters or backups. */
static bool is_copy(const struct health_node *nodes, unsigned count)
{
    for (unsigned i = 0; i < count; i++) {
        if (group_of(&nodes[i]) != NULL && nodes[i].status->look_only) {
            return true;
        }
    }
    return false;
}

void health_check(struct health *health, struct health_node *nodes, unsigned count,
    uint64_t committed, int64_t now_ms)
{
    health_find_old(nodes, count);
    const struct health_view view = {.nodes = nodes, .count = count, .now_ms = now_ms};
    health->now_ms = now_ms;
    health->leader = common_leader(nodes, count);
    health->leads = majority_leader(nodes, count);
    health->answers = health->behind = health->line_count = health->hint_count = 0;
    health->problems = health->leader == 0 && health->leads == 0;
    bool complete = health_all_members_answer(nodes, count);
    const group_status *leading = group_that_leads(health, nodes, count);
    check_epochs(health, &view);
    check_writes(health, &view, leading);
    check_losses(health, &view);
    for (unsigned i = 0; i < count; i++) {
        const group_status *group = group_of(&nodes[i]);
        if (nodes[i].is_old) {
            health->answers++;
            continue;
        }
        if (group == NULL && complete) {
            warning(health, FINDING_REMOVED_ENDPOINT, detail_plain(nodes[i].endpoint));
            continue;
        }
        if (group == NULL) {
            health_check_silent(
                health, &nodes[i], is_of_no_member(nodes, count, nodes[i].endpoint));
            continue;
        }
        health->answers++;
        const struct detail name = health_host(&view, nodes[i].status->node);
        check_leader(health, &view, name, group, leading);
        health_check_machine(health, name, nodes[i].status, now_ms);
        /* With a full disk, pass 0 so that the node is not called behind: waiting won't help. */
        health_check_progress(health, &view, name, group,
            nodes[i].status->disk_full ? 0 : committed, health_has_slow_disk(nodes[i].status));
        if (group->leader == nodes[i].status->node) {
            health_check_clocks(health, &view, group);
        }
        check_members(health, &view, name, group);
        health_check_signed_settings(health, &view, name, &nodes[i]);
        for (unsigned j = 0; j < i; j++) {
            compare(health, &view, &nodes[j], &nodes[i]);
        }
    }
    health_check_crashes(health, &view);
    find_no_leader(health, &view);
    if (!is_copy(nodes, count)) {
        health_check_served(health, &view);
        health_check_copies(health, &view);
        health_check_callers(health, &view);
        health_check_overdue(health, &view);
        health_check_settings(health, &view);
    }
}

void health_advise(struct health *health, const struct health_node *nodes, unsigned count)
{
    size_t voters = 0;
    bool saves = false;
    if (is_copy(nodes, count)) {
        return;
    }
    for (unsigned i = 0; i < count; i++) {
        if (group_of(&nodes[i]) != NULL) {
            size_t here = count_voters(group_of(&nodes[i]));
            voters = here > voters ? here : voters;
            saves |= nodes[i].status->backup_every_ms != 0;
        }
    }
    if (voters > 0 && voters < MEMBERS_VOTERS_MIN) {
        warning(health, FINDING_FEW_VOTERS,
            detail_phrase(voters == 1 ? PHRASE_ONE_VOTES : PHRASE_TWO_VOTE));
    }
    if (health->answers > 0 && !saves) {
        warning(health, FINDING_NO_BACKUPS);
    }
    const struct health_view view = {.nodes = nodes, .count = count, .now_ms = health->now_ms};
    health_require_addresses(health, &view);
    health_require_copy(health, &view);
    health_require_alerts(health, &view);
}
