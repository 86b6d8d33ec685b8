/* zhurnalctl check: the same judgement as `status`, for Nagios, cron and the like. */
#include "base/node_name.h"
#include "cli/client/revoked_nodes.h"
#include "cli/common/text.h"
#include "cli/watch/survey.h"
#include "rpc/orders/check_result.h"

#include <stdio.h>
#include <string.h>

/* The exit codes that Nagios and similar monitoring systems expect of a plugin. */
enum { CHECK_OK, CHECK_WARNING, CHECK_CRITICAL, CHECK_UNKNOWN };

static const char *config;

static void print_lines(const struct health *health, enum health_level level, const char *word)
{
    for (unsigned i = 0; i < health->line_count; i++) {
        if (health->levels[i] == level) {
            (void)fputs(word, stdout);
            text_write(health->lines[i], strlen(health->lines[i]), stdout);
            (void)fputc('\n', stdout);
        }
    }
}

static bool has(const struct health *health, enum health_level level)
{
    for (unsigned i = 0; i < health->line_count; i++) {
        if (health->levels[i] == level) {
            return true;
        }
    }
    return false;
}

/* Many monitors show only the first line, so the worst stands there. Notices are left out: cron
 * mails each line that does not begin with OK. */
static int report(const struct survey *survey)
{
    const struct health *health = &survey->health;
    unsigned count = survey->session.context->endpoint_count;
    char leader[NODE_NAME_SIZE];
    bool leaderless = health->leader == 0 && health->leads == 0;
    if (health->answers == 0) {
        printf("CRITICAL: " CHECK_NO_NODE "\n");
    } else if (leaderless) {
        printf("CRITICAL: " CHECK_NO_LEADER "\n");
    }
    print_lines(health, HEALTH_CRITICAL, "CRITICAL: ");
    print_lines(health, HEALTH_PROBLEM, "WARNING: ");
    print_lines(health, HEALTH_WARNING, "WARNING: ");
    if (survey->session.warning[0] != '\0') {
        printf("WARNING: %s\n", survey->session.warning);
    }
    if (leaderless || has(health, HEALTH_CRITICAL)) {
        return CHECK_CRITICAL;
    }
    if (health->line_count > 0 || survey->session.warning[0] != '\0') {
        return CHECK_WARNING;
    }
    printf("OK: %s leads, and %u of %u nodes answer\n",
        node_name(health->leads != 0 ? health->leads : health->leader, leader), health->answers,
        count);
    return CHECK_OK;
}

static int run(const struct context *context, int argc, char **argv)
{
    static struct survey survey;
    static const struct survey_patience patience;
    (void)argc, (void)argv;
    revoked_nodes_allow(WAY_BACK_TO_LOOK);
    if (survey_take(&survey, context, config, &patience) != EXIT_OK) {
        return CHECK_UNKNOWN;
    }
    int code = CHECK_UNKNOWN;
    if (survey.health.answers == 0 && session_is_untrusted(&survey.session) &&
        !has(&survey.health, HEALTH_CRITICAL)) {
        printf("UNKNOWN: the nodes and this caller do not accept each other's certificates\n");
        print_lines(&survey.health, HEALTH_PROBLEM, "UNKNOWN: ");
    } else {
        code = report(&survey);
    }
    survey_end(&survey);
    return code;
}

static const struct option_row options[] = {{"config", .text = &config}, {0}};

const struct command check_command = {
    .name = "check",
    .summary = "says OK, WARNING or CRITICAL, for Nagios and cron",
    .help = "zhurnalctl check\n"
            "    Judges the cluster as status does, and prints a line for each problem, the\n"
            "    worst first. It leaves out the notices of status.\n"
            "    Exit 0 OK, 1 WARNING, 2 CRITICAL, 3 UNKNOWN.\n"
            "  --config FILE          calls as the node of this configuration, and asks all\n"
            "                         members. On a node that is the default, if no option\n"
            "                         names a certificate\n",
    .options = options,
    .wrong_use = CHECK_UNKNOWN,
    .run = run,
};
