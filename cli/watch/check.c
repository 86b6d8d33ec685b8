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
    .summary = "prints OK, WARNING or CRITICAL, for Nagios and cron",
    .help = "zhurnalctl check [--config FILE]\n"
            "    Checks the cluster as \"status\" does, and prints one line for each problem,\n"
            "    the most serious first. It omits the hints that \"status\" prints. It queries\n"
            "    only the nodes given as endpoints, so list all members there, or see\n"
            "    --config.\n"
            "\n"
            "    The exit code is 0 for OK, 1 for WARNING, 2 for CRITICAL and 3 for UNKNOWN.\n"
            "    CRITICAL means that writes are refused, that a node's journal cannot be\n"
            "    trusted, or that a certificate has expired. UNKNOWN means wrong options, or\n"
            "    that the certificates are not accepted.\n"
            "  --config FILE  Uses the certificate from this node configuration. If no\n"
            "                 endpoints are given, the command queries all cluster members.\n"
            "                 On a node, the default is that node's configuration, unless you\n"
            "                 specify a certificate.\n",
    .options = options,
    .wrong_use = CHECK_UNKNOWN,
    .run = run,
};
