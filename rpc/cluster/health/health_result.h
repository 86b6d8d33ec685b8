/* Turns the result of a health check into the level and the lines of `zhurnalctl check`. Pure. */
#ifndef RPC_CLUSTER_HEALTH_HEALTH_RESULT_H
#define RPC_CLUSTER_HEALTH_HEALTH_RESULT_H

#include "rpc/cluster/health/health.h"
#include "rpc/cluster/signed_settings/check_result.h"

/* Adds one line, in both languages. */
void health_result_add(
    struct check_result *result, enum check_level level, const struct finding *finding);

/* Sets *result from the findings. Call it after health_check() and health_advise(). */
void health_result(struct check_result *result, const struct health *health);

#endif
