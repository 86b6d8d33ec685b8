#include "cli/watch/survey.h"

#include "base/links.h"
#include "base/steady_clock.h"
#include "base/time_units.h"
#include "cli/common/text.h"
#include "cli/watch/own_node.h"
#include "rpc/cluster/signed_settings/settings.h"

#include <time.h>

enum { PAUSE_MS = 100 };

static void forget_answers(struct survey *survey)
{
    for (unsigned i = 0; i < survey->session.context->endpoint_count; i++) {
        rpc_answer_deinit(&survey->answers[i]);
    }
}

static void ask_one(struct survey *survey, unsigned i)
{
    struct health_node *node = &survey->nodes[i];
    node->endpoint = survey->session.context->endpoints[i];
    node->status = session_status(&survey->session, i, &survey->answers[i]);
    node->error = node->status == NULL ? survey->answers[i].sentence : "it has no journal";
}

static void ask_all(struct survey *survey)
{
    const struct cli_session *session = &survey->session;
    unsigned hurried = 0; /* Nodes asked with the short timeout, before slow links were known. */
    for (unsigned i = 0; i < session->context->endpoint_count; i++) {
        hurried += !session->slow_links;
        ask_one(survey, i);
    }
    for (unsigned i = 0; session->slow_links && i < hurried; i++) {
        if (survey->nodes[i].status == NULL) {
            rpc_answer_deinit(&survey->answers[i]);
            ask_one(survey, i);
        }
    }
}

static bool is_pending(
    const struct survey *survey, const struct survey_patience *patience, uint64_t waited_ms)
{
    const struct health *health = &survey->health;
    /* Under load, a node may lack the newest entries for this length of time. */
    uint64_t behind_ms = 2 * (uint64_t)links_timers(survey->session.slow_links)->election_ms;
    uint64_t limit_ms = health->behind > 0 ? behind_ms : 0;
    if (patience->well_s > 0) {
        limit_ms = patience->well_s * MS_IN_S;
    } else if (health->leader == 0) {
        limit_ms = patience->leader_s * MS_IN_S;
    }
    return health->problems > 0 && waited_ms < limit_ms;
}

/* Asks until the cluster is healthy or the time is up. Every node must apply the entries that were
 * committed at the first round. */
static void ask(struct survey *survey, const struct survey_patience *patience)
{
    unsigned count = survey->session.context->endpoint_count;
    uint64_t begun_ms = steady_clock_ms();
    uint64_t committed = 0;
    for (bool first = true;; first = false) {
        ask_all(survey);
        committed = committed != 0 ? committed : health_committed(survey->nodes, count);
        health_check(
            &survey->health, survey->nodes, count, committed, (int64_t)time(NULL) * MS_IN_S);
        /* Ask again if a node seems behind: others may have gone on while we waited for one. */
        bool is_uncertain = first && survey->health.behind > 0;
        if (!is_uncertain && !is_pending(survey, patience, steady_clock_ms() - begun_ms)) {
            health_advise(&survey->health, survey->nodes, count);
            health_hint(&survey->health, survey->nodes, count);
            return;
        }
        forget_answers(survey);
        uv_sleep(PAUSE_MS);
    }
}

static void find_members(struct survey *survey)
{
    const Zhurnal__V1__StatusResponse *own =
        session_status(&survey->session, 0, &survey->answers[0]);
    session_add_members(&survey->context, &own, 1);
    rpc_answer_deinit(&survey->answers[0]);
}

/* If no node answers, the signed settings in the directory of --tls may still have the language. */
static enum language find_language(const struct survey *survey)
{
    const struct signed_settings *settings = survey->session.settings;
    const struct signed_setting *known =
        settings != NULL ? settings_held(settings, SETTING_LANGUAGE) : NULL;
    if (survey->context.json) {
        return LANGUAGE_ENGLISH;
    }
    return survey->health.answers == 0 && known != NULL
        ? language_of(known->value)
        : health_language(survey->nodes, survey->context.endpoint_count);
}

int survey_take(struct survey *survey, const struct context *context, const char *config,
    const struct survey_patience *patience)
{
    survey->context = *context;
    config = config == NULL && own_node_is_meant(context) ? OWN_NODE_CONFIG : config;
    if (config != NULL && !own_node_read(&survey->context, config)) {
        return EXIT_REFUSED;
    }
    int code = session_open(&survey->session, &survey->context);
    if (code != EXIT_OK) {
        return code;
    }
    survey->is_on_node = context->endpoint_count == 0;
    if (survey->is_on_node) {
        find_members(survey);
    }
    ask(survey, patience);
    survey->language = find_language(survey);
    return EXIT_OK;
}

void survey_end(struct survey *survey)
{
    forget_answers(survey);
    session_close(&survey->session);
}

void survey_write(const struct survey *survey, const char *before, const struct finding *finding,
    const char *after, FILE *out)
{
    char line[FINDING_LINE_SIZE];
    (void)finding_text(finding, survey->language, line);
    (void)fputs(before, out);
    text_write(line, strlen(line), out);
    (void)fputs(after, out);
}

struct detail survey_host(const struct survey *survey, uint64_t node)
{
    return health_node_host(survey->nodes, survey->context.endpoint_count, node);
}
