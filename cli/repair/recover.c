/* zhurnalctl recover: lets one node continue alone after a majority was permanently lost, or after
 * the node has lost the end of its log. */
#include "base/directory.h"
#include "base/hex.h"
#include "base/node_name.h"
#include "base/time_text.h"
#include "base/uuid.h"
#include "base/wall_clock.h"
#include "cli/client/later_state.h"
#include "cli/client/session.h"
#include "cli/common/command.h"
#include "cli/common/json_out.h"
#include "cli/repair/new_epoch.h"
#include "cli/repair/stopped.h"
#include "cli/watch/own_node.h"
#include "journal/entry/entry.h"
#include "rpc/cluster/health/machine_name.h"
#include "rpc/cluster/signed_settings/settings_file.h"
#include <zhurnal/peer/v1/peer.pb-c.h>

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

enum { CONFIRMED_DIGITS = 8, NODES_SIZE = 1024 };

static struct {
    const char *data, *yes, *by, *why;
    struct stopped node;
    struct context others; /* Its endpoints are the other members. */
    struct later_state later;
} recover;

/* ---- what the data directory contains ---- */

struct found {
    struct log_bounds bounds;
    int64_t certain_ms, newest_ms; /* Times of the last committed and last entry. 0: none. */
    char name[MACHINE_NAME_SIZE];
    char others[NODES_SIZE]; /* A list such as "b.example, c.example". */
    unsigned other_voters;
    uint64_t certain_index; /* The last index known to match what the cluster had committed. */
};

static int64_t time_at(struct log_reader *reader, uint64_t index)
{
    struct record record;
    for (; index > 0 && log_read(reader, index, &record); index--) {
        if (record_is_entry(record.kind)) {
            return entry_recorded_at(record.payload);
        }
    }
    return 0;
}

static const char *name_of(const Zhurnal__Peer__V1__Membership *membership,
    const Zhurnal__Peer__V1__Member *member, char name[MACHINE_NAME_SIZE])
{
    char id[NODE_NAME_SIZE];
    unsigned on_host = 0;
    for (size_t i = 0; i < membership->n_members; i++) {
        on_host += machine_has_same_host(member->address, membership->members[i]->address);
    }
    return machine_name(member->address, node_name(member->node, id), on_host > 1, name);
}

static void name_others(const struct record *record, struct found *found)
{
    char name[MACHINE_NAME_SIZE];
    size_t used = 0;
    Zhurnal__Peer__V1__Membership *membership =
        zhurnal__peer__v1__membership__unpack(NULL, record->payload.size, record->payload.data);
    for (size_t i = 0; membership != NULL && i < membership->n_members; i++) {
        const Zhurnal__Peer__V1__Member *member = membership->members[i];
        if (member->node == recover.node.state.identity.node) {
            (void)name_of(membership, member, found->name);
            continue;
        }
        (void)session_add_endpoint(&recover.others, member->address);
        if (member->role != ZHURNAL__PEER__V1__MEMBER_ROLE__MEMBER_ROLE_VOTER) {
            continue;
        }
        used += (size_t)snprintf(found->others + used, NODES_SIZE - used, "%s%s",
            found->other_voters > 0 ? ", " : "", name_of(membership, member, name));
        used = used < NODES_SIZE ? used : NODES_SIZE - 1;
        found->other_voters++;
    }
    zhurnal__peer__v1__membership__free_unpacked(membership, NULL);
}

static int inspect_data(struct found *found, struct error *err)
{
    struct log_reader reader;
    struct record membership;
    *found = (struct found){0};
    (void)node_name(recover.node.state.identity.node, found->name);
    log_reader_open(&reader, &recover.node.log);
    found->bounds = log_bounds(&reader);
    found->certain_ms = time_at(&reader, found->bounds.committed);
    found->newest_ms = time_at(&reader, found->bounds.last_index);
    if (log_find_membership(&reader, &membership)) {
        name_others(&membership, found);
        found->certain_index = new_epoch_certain_of_log(
            &membership, found->bounds.committed, recover.node.state.identity.epoch);
    }
    int status = log_reader_close(&reader);
    return status == STATUS_OK ? STATUS_OK : log_explain(&recover.node.log, 0, status, err);
}

/* Notes a revocation of this node. One tied to an epoch is skipped: the recovered cluster ignores a
 * revocation of its member from an epoch that it never had. */
static bool note_revocation(void *arg, const struct signed_setting *item)
{
    const struct identity *revoked = &item->certificate.identity;
    *(bool *)arg |= item->kind == SIGNED_REVOCATION && item->epoch == 0 &&
        revoked->kind == IDENTITY_NODE && revoked->node == recover.node.state.identity.node;
    return false;
}

/* Whether the directory (may be NULL) revokes this node. A warning needs no signature check. */
static bool is_revoked_in(const char *directory)
{
    char path[DIRECTORY_PATH_SIZE];
    bool is_revoked = false;
    struct settings_loading loading = {.wants = note_revocation, .arg = &is_revoked};
    if (directory != NULL && directory_join(path, directory, SIGNED_SETTINGS_FILE) == STATUS_OK) {
        (void)signed_settings_load(NULL, path, &loading, NULL);
    }
    return is_revoked;
}

/* Asks the other members whether they have newer data. It may use this node's certificate, because
 * the district's directory is seldom on a server. */
static void ask_others(const struct context *context, const struct found *found)
{
    char beside[DIRECTORY_PATH_SIZE];
    const struct state_identity *own = &recover.node.state.identity;
    struct context *others = &recover.others;
    recover.later = (struct later_state){.what = "this node's data",
        .epoch = own->epoch,
        .last_index = found->bounds.last_index,
        .newest_ms = found->newest_ms};
    memcpy(recover.later.cluster, own->cluster, UUID_SIZE);
    bool can_call = context->tls != NULL || context->cert != NULL;
    /* Look for zhurnald.conf beside the data first, where `join --dir` puts it. */
    if (!can_call && directory_join(beside, recover.data, "../zhurnald.conf") == STATUS_OK) {
        can_call = own_node_read_if_of(others, beside, recover.data) ||
            own_node_read_if_of(others, OWN_NODE_CONFIG, recover.data);
    }
    if (can_call) {
        later_state_ask_members(&recover.later, others);
    }
}

/* ---- the question ---- */

/* Warns even without a known revocation: a node that was replaced while off has not seen it. */
static void warn_of_revocation(const struct context *context, const struct found *found)
{
    const bool is_revoked = is_revoked_in(recover.data) || is_revoked_in(context->tls);
    if (is_revoked || (found->other_voters > 0 && !context->json)) {
        (void)fprintf(context->json ? stderr : stdout,
            "\n%s.\n"
            "zhurnalctl and the portals refuse such a node, so recover another node or\n"
            "restore a backup instead. If you have no newer data, go on and start this node.\n"
            "It saves a backup, if zhurnald.conf sets \"directory\" in the section [backup].\n"
            "Restore that backup with a new id: zhurnalctl backup restore FILE --node NEW\n",
            is_revoked ? "Warning: this node is revoked"
                       : "Skip this paragraph unless this node was replaced or removed earlier");
    }
}

static void explain(const struct found *found)
{
    char certain[TIME_TEXT_SIZE];
    char newest[TIME_TEXT_SIZE];
    const struct log_bounds *bounds = &found->bounds;
    printf("%s is the data of node %s. ", recover.data, found->name);
    if (found->other_voters > 0) {
        printf("The other members that vote are %s.\n\n", found->others);
    } else {
        printf("No other member votes.\n\n");
    }
    printf("Certain:     records 1 to %" PRIu64 ". The last entry is from %s.\n", bounds->committed,
        time_text(found->certain_ms, TIME_AS_SECOND_UTC, certain));
    if (bounds->last_index > bounds->committed) {
        printf("Kept too:    records %" PRIu64 " to %" PRIu64 ". The last entry is from %s.\n"
               "             Nobody knows any more if they were confirmed to their writers.\n",
            bounds->committed + 1, bounds->last_index,
            time_text(found->newest_ms, TIME_AS_SECOND_UTC, newest));
    }
    if (stopped_uncertain(&recover.node)) {
        printf(
            "In doubt:    the last write of this node, after record %" PRIu64 ", cannot be read.\n"
            "             If the power failed during it, this node had not confirmed it. If the\n"
            "             disk has destroyed it later, confirmed entries may be lost.\n",
            bounds->last_index);
    }
    if (found->other_voters == 0) {
        return;
    }
    printf(
        "May be lost: what %s recorded later, without this node. If this node was up to\n"
        "             date when they were lost, that is nothing.\n\n"
        "Do this only if a majority of the members is permanently lost. If another one is left,\n"
        "recover the one that has more records. Never start the others with their old data:\n"
        "they are refused from now on.\n",
        found->others);
}

/* To confirm, the user must type the beginning of the cluster's id. */
static bool is_confirmed(void)
{
    char cluster[2 * UUID_SIZE + 1];
    char typed[2 * UUID_SIZE + 2] = "";
    hex_encode(recover.node.state.identity.cluster, UUID_SIZE, cluster);
    if (recover.yes == NULL) {
        printf("\nTo go on, type the first eight characters of the cluster's id, %.8s: ", cluster);
        (void)fflush(stdout);
        if (fgets(typed, sizeof typed, stdin) == NULL) {
            puts("");
        }
        typed[strcspn(typed, "\n")] = '\0';
    } else {
        (void)snprintf(typed, sizeof typed, "%s", recover.yes);
    }
    return strlen(typed) >= CONFIRMED_DIGITS && strncmp(typed, cluster, strlen(typed)) == 0;
}

/* ---- the command ---- */

/* The new term exceeds the log's too, because a node may have lost its stored term and vote. */
static struct new_epoch plan(const struct found *found)
{
    const struct state *state = &recover.node.state;
    const struct log_bounds *bounds = &found->bounds;
    uint64_t newest = bounds->last_term > state->term ? bounds->last_term : state->term;
    return (struct new_epoch){.node = state->identity.node,
        .epoch = new_epoch_number(state->identity.epoch, wall_clock_ms()),
        .certain_index = found->certain_index,
        .term = newest + 1,
        .who = recover.by,
        .why = recover.why != NULL ? recover.why : NEW_EPOCH_WHY_RECOVERED};
}

/* Starts the new epoch. The file `state` is written before the log: after an interruption the node
 * then has no majority, and must be recovered again. In the opposite order it would lead alone in
 * the old epoch. is_uncertain is cleared last, so that a sole voter cannot start midway either. */
static int go_alone(const struct new_epoch *alone, struct error *err)
{
    struct state *state = &recover.node.state;
    int status = state_begin_epoch(state, alone->epoch, alone->term);
    if (status == STATUS_OK) {
        status = new_epoch_append(&recover.node.log, alone, err);
        if (status != STATUS_OK || !state->is_uncertain) {
            return status;
        }
        status = state_end_uncertainty(state);
    }
    return status == STATUS_OK ? STATUS_OK
                               : error_set(err, status, "%s/state cannot be written: %s",
                                     recover.data, status_text(status));
}

static int report(
    const struct context *context, const struct found *found, const struct new_epoch *alone)
{
    uint64_t node = alone->node;
    if (context->json) {
        (void)json_out_print(json_pack("{so sI sI so sI so*}", "node", json_out_node(node),
            "certain", (json_int_t)found->bounds.committed, "kept",
            (json_int_t)found->bounds.last_index, "epoch", json_out_decimal(alone->epoch),
            "certain_index", (json_int_t)alone->certain_index, "later",
            recover.later.count > 0 ? later_state_json(&recover.later) : NULL));
    } else {
        puts("");
        new_epoch_explain(alone);
        printf("Node %s is the only member now. Start it. Then name new machines to "
               "zhurnalctl setup, and the lost ones by --lost, which revokes them.\n",
            found->name);
    }
    later_state_print(&recover.later, context);
    return EXIT_OK;
}

static int recover_data(const struct context *context)
{
    struct found found;
    struct error err;
    recover.others = *context;
    if (inspect_data(&found, &err) != STATUS_OK) {
        return say_error(&err);
    }
    bool is_uncertain = stopped_uncertain(&recover.node);
    if (found.other_voters == 0 && !is_uncertain) {
        say("%s is the only member that votes, so nothing is to be recovered: start it",
            found.name);
        return EXIT_REFUSED;
    }
    ask_others(context, &found);
    later_state_print(&recover.later, context);
    if (!context->json) {
        explain(&found);
    }
    warn_of_revocation(context, &found);
    if (!is_confirmed()) {
        say("nothing was changed");
        return EXIT_REFUSED;
    }
    if (is_uncertain && stopped_accept_end(&recover.node, recover.data, &err) != STATUS_OK) {
        return say_error(&err);
    }
    const struct new_epoch alone = plan(&found);
    if (go_alone(&alone, &err) != STATUS_OK) {
        return say_error(&err);
    }
    return report(context, &found, &alone);
}

static int refuse(const struct error *err)
{
    int code = say_error(err);
    if (err->status == STATUS_CORRUPT) {
        say("if no other member has the journal, restore a backup: zhurnalctl backup restore");
    }
    return code;
}

static int run(const struct context *context, int argc, char **argv)
{
    struct error err;
    (void)argc, (void)argv;
    if (recover.data == NULL) {
        say("which node? give its data directory by --data DIR");
        return EXIT_WRONG_USE;
    }
    if (context->json && recover.yes == NULL) {
        say("with -o json there is no prompt: confirm by --yes CLUSTER");
        return EXIT_WRONG_USE;
    }
    int code = stopped_open(&recover.node, recover.data, &err) == STATUS_OK ? recover_data(context)
                                                                            : refuse(&err);
    later_state_close(&recover.later);
    stopped_close(&recover.node);
    return code;
}

static const struct option_row options[] = {
    {"data", .text = &recover.data},
    {"yes", .text = &recover.yes},
    {"by", .text = &recover.by},
    {"why", .text = &recover.why},
    {0},
};

const struct command recover_command = {
    .name = "recover",
    .summary = "lets one node continue alone after most nodes are lost forever",
    .help = "zhurnalctl recover --data DIR [--yes CLUSTER] [--by NAME] [--why TEXT]\n"
            "    Run this command on the data directory of a stopped node. It shows which\n"
            "    journal entries the node certainly has, and which may be lost. Confirm by\n"
            "    typing the first eight characters of the cluster's id. The node then becomes\n"
            "    the only member of its cluster, and refuses the former members. All\n"
            "    certificates stay valid. Afterwards, start the node and add new members. If\n"
            "    the command is interrupted, run it again. It first asks the other members,\n"
            "    and warns if one still answers and has more entries.\n"
            "\n"
            "    The command is also needed if the only voting node does not start because it\n"
            "    cannot tell whether the end of its log is complete.\n"
            "  --yes CLUSTER  Confirms without a question, for scripts. CLUSTER is the first\n"
            "                 eight or more characters of the cluster's id.\n"
            "  --by NAME, --why TEXT\n"
            "                 Your name and the reason, which are recorded in the log.\n",
    .options = options,
    .run = run,
};
