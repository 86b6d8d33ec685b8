/* zhurnalctl status: shows the state of each node, and says what is wrong. */
#include "base/hex.h"
#include "base/node_name.h"
#include "cli/client/revoked_nodes.h"
#include "cli/common/json_out.h"
#include "cli/common/table.h"
#include "cli/watch/survey.h"
#include "proto/codec/json.h"

#include <jansson.h>

#include <inttypes.h>
#include <stdio.h>

enum { WAIT_MAX_S = 3600, DIGEST_SHOWN = 4 };

static enum finding_key role_of(Zhurnal__V1__NodeRole role)
{
    switch ((int)role) {
    case ZHURNAL__V1__NODE_ROLE__NODE_ROLE_LEADER:
        return PHRASE_LEADER;
    case ZHURNAL__V1__NODE_ROLE__NODE_ROLE_FOLLOWER:
        return PHRASE_FOLLOWER;
    case ZHURNAL__V1__NODE_ROLE__NODE_ROLE_CANDIDATE:
        return PHRASE_CANDIDATE;
    default:
        return PHRASE_UNAVAILABLE;
    }
}

static uint64_t leader_of(const Zhurnal__V1__StatusResponse *status)
{
    return status->n_groups > 0 ? status->groups[0]->leader : 0;
}

/* ---- output ---- */

static struct survey_patience patience;
static const char *config;

static int exit_code(const struct survey *survey)
{
    if (survey->health.answers == 0) {
        return EXIT_UNREACHABLE;
    }
    bool good = patience.leader_s > 0 ? survey->health.leader != 0 : survey->health.problems == 0;
    return good ? EXIT_OK : EXIT_REFUSED;
}

/* Returns the address to show. For the local node, that is its address as a cluster member. */
static const char *endpoint_of(const struct survey *survey, const struct health_node *node)
{
    const Zhurnal__V1__GroupStatus *group = node->status->groups[0];
    for (size_t i = 0; survey->is_on_node && node == survey->nodes && i < group->n_members; i++) {
        if (group->members[i]->node == node->status->node &&
            group->members[i]->address[0] != '\0') {
            return group->members[i]->address;
        }
    }
    return node->endpoint;
}

static void add_row(
    struct cli_table *table, const struct survey *survey, const struct health_node *node)
{
    const enum language language = survey->language;
    char name[NODE_NAME_SIZE];
    char digest[2 * DIGEST_SHOWN + 1] = "";
    if (node->status == NULL || node->status->n_groups == 0) {
        table_add(
            table, "%s\t-\t%s", node->endpoint, finding_rows[PHRASE_NO_ANSWER].cause[language]);
        return;
    }
    const Zhurnal__V1__GroupStatus *group = node->status->groups[0];
    if (group->digest.len >= DIGEST_SHOWN) {
        hex_encode(group->digest.data, DIGEST_SHOWN, digest);
    }
    table_add(table, "%s\t%s\t%s\t%" PRIu64 "\t%" PRIu64 "\t%" PRIu64 "\t%s\t%s",
        endpoint_of(survey, node), node_name(node->status->node, name),
        finding_rows[role_of(group->role)].cause[language], group->term, group->last_index,
        group->applied_index, survey_host(survey, group->leader).in[language], digest);
}

/* Prints a summary such as "No leader. 2 of 3 nodes answer." */
static void summarize(const struct survey *survey, FILE *out)
{
    const struct health *health = &survey->health;
    uint64_t leader = health->leads != 0 ? health->leads : health->leader;
    if (leader != 0) {
        survey_write(survey, "", FINDING_OF(PHRASE_LEADS, survey_host(survey, leader)), " ", out);
    } else if (health->answers > 0) {
        survey_write(survey, "", FINDING_OF(PHRASE_NO_LEADER), " ", out);
    }
    survey_write(survey, "",
        FINDING_OF(PHRASE_ANSWERS, detail_number(health->answers),
            detail_number(survey->session.context->endpoint_count)),
        "", out);
    if (health->problems == 0) {
        survey_write(survey, " ",
            FINDING_OF(health->line_count > 0 ? PHRASE_WORKS_BUT : PHRASE_ALL_IS_WELL), "", out);
    }
    (void)fputc('\n', out);
    if (leader == 0 && health->no_leader.key == FINDING_NO_LEADER_SLOW_DISK) {
        survey_write(survey, "", &health->no_leader, "\n", out);
    }
    for (unsigned i = 0; i < health->line_count; i++) {
        survey_write(survey, "", &health->findings[i], "\n", out);
    }
}

static int show_table(const struct survey *survey)
{
    struct cli_table table;
    table_init(&table, finding_rows[PHRASE_COLUMNS].cause[survey->language]);
    for (unsigned i = 0; i < survey->session.context->endpoint_count; i++) {
        add_row(&table, survey, &survey->nodes[i]);
    }
    int status = table_write(&table, stdout);
    table_deinit(&table);
    summarize(survey, stdout);
    for (unsigned i = 0; i < survey->health.hint_count; i++) {
        survey_write(survey, finding_rows[PHRASE_HINT].cause[survey->language],
            &survey->health.hints[i].finding, "\n", stdout);
    }
    struct finding times;
    if (health_screen_times(
            &survey->health, survey->nodes, survey->session.context->endpoint_count, &times)) {
        survey_write(survey, "", &times, "\n", stdout);
    }
    return status == STATUS_OK ? EXIT_OK : EXIT_REFUSED;
}

/* Adds the ids in hexadecimal, as the other commands take them. In the message they are decimal. */
static json_t *node_to_json(const struct health_node *node)
{
    const Zhurnal__V1__StatusResponse *status = node->status;
    json_t *endpoint = json_out_text(node->endpoint);
    if (status == NULL) {
        return json_pack("{so so}", "endpoint", endpoint, "error", json_out_text(node->error));
    }
    return json_pack("{so so so so}", "endpoint", endpoint, "node", json_out_node(status->node),
        "leader", leader_of(status) != 0 ? json_out_node(leader_of(status)) : json_null(), "status",
        json_of(&status->base));
}

static json_t *hints_to_json(const struct health *health)
{
    json_t *hints = json_array();
    for (unsigned i = 0; i < health->hint_count; i++) {
        const struct health_hint *hint = &health->hints[i];
        json_t *one = json_pack("{ss so}", "kind", hint->kind, "text", json_out_text(hint->text));
        if (json_array_append_new(hints, one) != 0) {
            json_decref(hints);
            return NULL;
        }
    }
    return hints;
}

/* Programs expect one line for each endpoint, so each line has the hints of the whole cluster. They
 * read standard output, so problems go to standard error. */
static int show_json(const struct survey *survey)
{
    for (unsigned i = 0; i < survey->session.context->endpoint_count; i++) {
        json_t *line = node_to_json(&survey->nodes[i]);
        if (json_object_set_new(line, "notices", hints_to_json(&survey->health)) != 0) {
            json_decref(line);
            line = NULL;
        }
        if (json_out_print(line) != EXIT_OK) {
            return EXIT_REFUSED;
        }
    }
    if (exit_code(survey) != EXIT_OK) {
        summarize(survey, stderr);
    }
    return EXIT_OK;
}

static int run(const struct context *context, int argc, char **argv)
{
    static struct survey survey;
    (void)argc, (void)argv;
    revoked_nodes_allow(WAY_BACK_TO_READ);
    int code = survey_take(&survey, context, config, &patience);
    if (code != EXIT_OK) {
        return code;
    }
    int shown = context->json ? show_json(&survey) : show_table(&survey);
    code = exit_code(&survey);
    survey_end(&survey);
    return code != EXIT_OK ? code : shown;
}

static const struct option_row options[] = {
    {"wait", .number = &patience.well_s, .low = 1, .high = WAIT_MAX_S},
    {"wait-leader", .number = &patience.leader_s, .low = 1, .high = WAIT_MAX_S},
    {"config", .text = &config},
    {0},
};

const struct command status_command = {
    .name = "status",
    .summary = "shows the state of each node, and any problems",
    .help = "zhurnalctl status [--wait SECONDS | --wait-leader SECONDS] [--config FILE]\n"
            "    Queries each endpoint (a node that you specify), and describes each problem.\n"
            "    Exits with code 0 if it prints \"All is well\" or \"The journal works, but:\",\n"
            "    with 1 if anything else is wrong, and with 3 if no node answers. Unlisted\n"
            "    nodes are not queried, so list all members as endpoints, or see --config.\n"
            "\n"
            "    The journal works if every node answers, follows the same leader, has\n"
            "    applied the same log, and reaches the other nodes. Each node also needs free\n"
            "    disk space, a clock that agrees with the others, and a certificate that is\n"
            "    valid for 30 more days.\n"
            "\n"
            "    The command warns if fewer than three members vote, if no node saves\n"
            "    backups, or if a backup disk is not mounted. It also reports certificates of\n"
            "    the CA and of front ends (client applications) that expire soon, and portals\n"
            "    that do not report to the nodes or have the wrong key or school.\n"
            "\n"
            "    Hints, for example that the nodes run different versions, come last and\n"
            "    begin with \"Notice:\". They do not affect the exit code.\n"
            "\n"
            "    A line names a machine by its host. After \"zhurnalctl set language ru\" the\n"
            "    output is in Russian, except with -o json.\n"
            "  --wait SECONDS  Repeats the query until there are no problems, for at most\n"
            "                  this time.\n"
            "  --wait-leader SECONDS\n"
            "                  Repeats the query until all nodes that answer agree on a\n"
            "                  leader. Then it exits with code 0, even if there are other\n"
            "                  problems.\n"
            "  --config FILE   Uses the certificate from this node configuration. If no\n"
            "                  endpoints are given, the command queries all cluster members.\n"
            "                  On a node, the default is that node's configuration, unless\n"
            "                  you specify a certificate.\n",
    .options = options,
    .run = run,
};
