/* zhurnalctl level: shows and raises the feature level, which selects the rules for new entries. */
#include "cli/client/event_record.h"
#include "cli/client/leader.h"
#include "journal/rules/decide.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

/* What each level adds to the one before. docs/operating/upgrade.md has the details. */
static const char *const NEWS[] = {
#define FEATURE_LEVEL(name, number, news) [name] = (news),
#include "proto/feature_levels.def"
#undef FEATURE_LEVEL
};

/* The levels that the software of the members knows. */
struct known {
    /* The highest level that all members know, and that any member knows. Only the members that
     * answer are counted. */
    uint32_t by_all, by_one;
    bool all_answer;
};

/* Asks each member, because the leader may be the last one to be upgraded. Prints the members that
 * keep the level from being raised. */
static struct known ask_members(struct leader_search *cluster, FILE *out)
{
    const Zhurnal__V1__GroupStatus *group = leader_group(cluster);
    uint32_t levels[ENDPOINTS_MAX] = {0}; /* 0: the member did not answer. */
    size_t count = group->n_members < ENDPOINTS_MAX ? group->n_members : ENDPOINTS_MAX;
    struct known known = {cluster->status->level_max, cluster->status->level_max, true};
    for (size_t i = 0; i < count; i++) {
        const Zhurnal__V1__MemberStatus *member = group->members[i];
        if (member->node == cluster->status->node) {
            levels[i] = cluster->status->level_max;
            continue;
        }
        struct rpc_answer answer;
        const Zhurnal__V1__StatusResponse *its = leader_ask(cluster, member->address, &answer);
        if (its != NULL && its->node == member->node) {
            levels[i] = its->level_max;
            known.by_all = levels[i] < known.by_all ? levels[i] : known.by_all;
            known.by_one = levels[i] > known.by_one ? levels[i] : known.by_one;
        }
        rpc_answer_deinit(&answer);
    }
    printf("The cluster has feature level %" PRIu32 ". The newest is %" PRIu32 ".\n", group->level,
        known.by_one);
    (void)fflush(stdout);
    for (size_t i = 0; i < count; i++) {
        char name[MACHINE_NAME_SIZE];
        (void)machine_name_of_node(group, group->members[i]->node, name);
        if (levels[i] == 0) {
            (void)fprintf(out,
                "%s does not answer. The leader uses the version that it last reported.\n", name);
            known.all_answer = false;
        } else if (levels[i] < known.by_one) {
            (void)fprintf(
                out, "%s supports only level %" PRIu32 ": upgrade it.\n", name, levels[i]);
        }
    }
    return known;
}

static void say_plan(uint32_t level, uint32_t to, bool raise, FILE *out)
{
    (void)fprintf(out, "%s the level to %" PRIu32 ". That adds:\n",
        raise ? "This raises" : "'zhurnalctl level raise' would raise", to);
    while (level++ < to) {
        (void)fprintf(out, "  %2" PRIu32 "  %s\n", level,
            level <= JOURNAL_LEVEL_MAX ? NEWS[level] : "see the manual of the nodes' version");
    }
    (void)fprintf(out,
        "It cannot be undone, and a version that does not know level %" PRIu32 " cannot run\n"
        "in this cluster afterwards. Verdicts of older entries do not change.\n",
        to);
}

/* Records the entry that raises the feature level. The new level applies from that entry on. */
static int raise_to(struct cli_session *session, uint32_t level)
{
    struct rpc_answer answer;
    Zhurnal__V1__FeatureLevelRaised raised = ZHURNAL__V1__FEATURE_LEVEL_RAISED__INIT;
    Zhurnal__V1__Event event = ZHURNAL__V1__EVENT__INIT;
    raised.level = level;
    event.kind_case = ZHURNAL__V1__EVENT__KIND_FEATURE_LEVEL_RAISED;
    event.feature_level_raised = &raised;
    enum grpc_code code = event_record(session, &event, &answer);
    int result = EXIT_OK;
    if (code == GRPC_OK) {
        const Zhurnal__V1__AppendResponse *response = (const void *)answer.message;
        printf("Level %" PRIu32 " holds from entry %" PRIu64 " on.\n", level, response->index);
    } else {
        result = say_failure(code, answer.sentence);
    }
    rpc_answer_deinit(&answer);
    return result;
}

static int show_or_raise(struct leader_search *cluster, bool raise)
{
    (void)leader_view(cluster);
    const Zhurnal__V1__GroupStatus *group = leader_group(cluster);
    if (group == NULL) {
        return leader_say_silence(cluster);
    }
    uint32_t level = group->level;
    /* Scripts read the level from the only line that `level` prints to standard output. */
    FILE *out = raise ? stdout : stderr;
    struct known known = ask_members(cluster, out);
    bool are_old = known.by_one < JOURNAL_LEVEL_MAX;
    if (are_old) {
        (void)fprintf(out,
            "This zhurnalctl knows level %d. To use it, upgrade the nodes and restart them.\n",
            JOURNAL_LEVEL_MAX);
    }
    if (level < known.by_all) {
        say_plan(level, known.by_all, raise, out);
    } else if (raise && !are_old && level >= known.by_one) {
        puts("Nothing is to be raised.");
    }
    (void)fflush(stdout);
    int code = EXIT_OK;
    while (raise && code == EXIT_OK && level < known.by_all) {
        code = raise_to(&cluster->session, ++level);
    }
    /* Also fail if a member is silent: it may be the only one that was upgraded. */
    if (raise && code == EXIT_OK && (level < known.by_one || (are_old && !known.all_answer))) {
        say("the level stays at %" PRIu32
            " until all members run the new version: then raise it again",
            level);
        return EXIT_REFUSED;
    }
    return code;
}

static int run(const struct context *context, int argc, char **argv)
{
    static struct leader_search cluster;
    if (argc > 0 && strcmp(argv[0], "raise") != 0) {
        say("level raise? see 'zhurnalctl level --help'");
        return EXIT_WRONG_USE;
    }
    int code = leader_open(&cluster, context);
    if (code == EXIT_OK) {
        code = show_or_raise(&cluster, argc > 0);
        leader_close(&cluster);
    }
    return code;
}

const struct command level_command = {
    .name = "level",
    .summary = "shows the feature level, or raises it after an upgrade",
    .help = "zhurnalctl level [raise]\n"
            "    The feature level selects the rules by which the nodes validate new journal\n"
            "    entries. An upgrade does not change the level, because all nodes must use\n"
            "    the same rules. Without \"raise\", the command shows the level and what each\n"
            "    higher level adds. All but the first line then goes to standard error.\n"
            "\n"
            "    When all nodes have the new version, run \"level raise\" as an operator to\n"
            "    turn on the new features. Raising the level cannot be undone. Older entries\n"
            "    stay accepted or refused, as they were. The level rises to the highest one\n"
            "    that all members support. If a member with an older version limits the\n"
            "    level, the command reports that member and exits with code 1.\n",
    .operands_max = 1,
    .run = run,
};
