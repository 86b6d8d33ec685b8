#include "rpc/cluster_health/health_result.h"

static void add_all(struct check_result *result, const struct health *health,
    enum health_level wanted, enum check_level level)
{
    for (unsigned i = 0; i < health->line_count; i++) {
        if (health->levels[i] == wanted) {
            check_result_add(result, level, health->lines[i]);
        }
    }
}

void health_result(struct check_result *result, const struct health *health)
{
    result->level = CHECK_LEVEL_OK;
    result->has_leader = health->leader != 0 || health->leads != 0;
    result->lines[0] = '\0';
    if (!result->has_leader) {
        check_result_add(
            result, CHECK_LEVEL_CRITICAL, health->answers == 0 ? CHECK_NO_NODE : CHECK_NO_LEADER);
    }
    add_all(result, health, HEALTH_CRITICAL, CHECK_LEVEL_CRITICAL);
    add_all(result, health, HEALTH_PROBLEM, CHECK_LEVEL_PROBLEM);
    add_all(result, health, HEALTH_WARNING, CHECK_LEVEL_WARNING);
}
