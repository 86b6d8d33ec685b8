/* The listener of [metrics]: GET /metrics in the text format of Prometheus, and /health.
 * docs/man/zhurnal-portal.8 lists the numbers. arg is the struct site. Threads: the loop's. */
#ifndef PORTAL_METRICS_H
#define PORTAL_METRICS_H

#include "portal/http/http.h"

/* These two functions are the callbacks handle and admit_large of struct http_options. */
void portal_metrics_take(void *arg, struct http_request *request);
unsigned portal_metrics_refuse_large(void *arg, struct http_request *request);

#endif
