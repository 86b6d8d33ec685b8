/* zhurnalctl check: the same health check as `status`, for Nagios, cron and the like. */
#include "cli/client/revoked_nodes.h"
#include "cli/watch/survey.h"

#include <stdio.h>

/* The exit codes that Nagios and similar monitoring systems expect of a plugin. */
enum { CHECK_OK, CHECK_WARNING, CHECK_CRITICAL, CHECK_UNKNOWN };

static const char *config;

static void print_lines(const struct survey *survey, enum health_level level, const char *word)
{
    const struct health *health = &survey->health;
    for (unsigned i = 0; i < health->line_count; i++) {
        if (health->levels[i] == level) {
            survey_write(survey, word, &health->findings[i], "\n", stdout);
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

/* Many monitors show only the first line, so the worst problem comes first. Hints are left out,
 * because cron mails each line that does not begin with OK. */
static int report(const struct survey *survey)
{
    const struct health *health = &survey->health;
    unsigned count = survey->session.context->endpoint_count;
    bool leaderless = health->leader == 0 && health->leads == 0;
    if (leaderless) {
        survey_write(survey, "CRITICAL: ", &health->no_leader, "\n", stdout);
    }
    print_lines(survey, HEALTH_CRITICAL, "CRITICAL: ");
    print_lines(survey, HEALTH_PROBLEM, "WARNING: ");
    print_lines(survey, HEALTH_WARNING, "WARNING: ");
    if (survey->session.warning[0] != '\0') {
        survey_write(survey,
            "WARNING: ", FINDING_OF(PHRASE_TEXT, detail_sent(survey->session.warning)), "\n",
            stdout);
    }
    if (leaderless || has(health, HEALTH_CRITICAL)) {
        return CHECK_CRITICAL;
    }
    if (health->line_count > 0 || survey->session.warning[0] != '\0') {
        return CHECK_WARNING;
    }
    survey_write(survey, "OK: ",
        FINDING_OF(PHRASE_CHECK_OK,
            survey_host(survey, health->leads != 0 ? health->leads : health->leader),
            detail_number(health->answers), detail_number(count)),
        "\n", stdout);
    return CHECK_OK;
}

static int run(const struct context *context, int argc, char **argv)
{
    static struct survey survey;
    static const struct survey_patience patience;
    (void)argc, (void)argv;
    revoked_nodes_allow(WAY_BACK_TO_READ);
    if (survey_take(&survey, context, config, &patience) != EXIT_OK) {
        return CHECK_UNKNOWN;
    }
    int code = CHECK_UNKNOWN;
    if (survey.health.answers == 0 && session_is_untrusted(&survey.session) &&
        !has(&survey.health, HEALTH_CRITICAL)) {
        survey_write(&survey, "UNKNOWN: ", FINDING_OF(FINDING_CALLER_UNTRUSTED), "\n", stdout);
        print_lines(&survey, HEALTH_PROBLEM, "UNKNOWN: ");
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
            "    that the certificates are not accepted. These four words stay in English\n"
            "    after \"zhurnalctl set language ru\".\n"
            "  --config FILE  Uses the certificate from this node configuration. If no\n"
            "                 endpoints are given, the command queries all cluster members.\n"
            "                 On a node, the default is that node's configuration, unless you\n"
            "                 specify a certificate.\n",
    .options = options,
    .wrong_use = CHECK_UNKNOWN,
    .run = run,
};
