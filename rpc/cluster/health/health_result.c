#include "rpc/cluster/health/health_result.h"

void health_result_add(
    struct check_result *result, enum check_level level, const struct finding *finding)
{
    char english[FINDING_LINE_SIZE], russian[FINDING_LINE_SIZE];
    check_result_add(result, level, finding_text(finding, LANGUAGE_ENGLISH, english),
        finding_has_list(finding->key) ? finding_rows[finding->key].key : "",
        finding_text(finding, LANGUAGE_RUSSIAN, russian));
}

static void add_all(struct check_result *result, const struct health *health,
    enum health_level wanted, enum check_level level)
{
    for (unsigned i = 0; i < health->line_count; i++) {
        if (health->levels[i] == wanted) {
            health_result_add(result, level, &health->findings[i]);
        }
    }
}

void health_result(struct check_result *result, const struct health *health)
{
    result->level = CHECK_LEVEL_OK;
    result->has_leader = health->leader != 0 || health->leads != 0;
    result->lines[0] = '\0';
    if (!result->has_leader) {
        health_result_add(result, CHECK_LEVEL_CRITICAL, &health->no_leader);
    }
    add_all(result, health, HEALTH_CRITICAL, CHECK_LEVEL_CRITICAL);
    add_all(result, health, HEALTH_PROBLEM, CHECK_LEVEL_PROBLEM);
    add_all(result, health, HEALTH_WARNING, CHECK_LEVEL_WARNING);
}
