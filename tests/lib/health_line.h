/* The text of a finding, for tests of the cluster's health. */
#ifndef TESTS_LIB_HEALTH_LINE_H
#define TESTS_LIB_HEALTH_LINE_H

#include "rpc/cluster/health/health.h"

/* In English, until the next call. Empty: there is no such line. */
static inline const char *health_line(const struct health *health, unsigned at)
{
    static char line[FINDING_LINE_SIZE];
    return at < health->line_count ? finding_text(&health->findings[at], LANGUAGE_ENGLISH, line)
                                   : "";
}

#endif
