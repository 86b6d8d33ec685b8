/* The calls that one function answers, for tests that send any request to each. */
#ifndef TESTS_LIB_READ_CALLS_H
#define TESTS_LIB_READ_CALLS_H

#include "journal/reads/calls.h"
#include <zhurnal/v1/account.pb-c.h>
#include <zhurnal/v1/cluster.pb-c.h>
#include <zhurnal/v1/file.pb-c.h>
#include <zhurnal/v1/notice.pb-c.h>
#include <zhurnal/v1/report.pb-c.h>
#include <zhurnal/v1/watch.pb-c.h>

static const struct read_call {
    reading_cb reading;
    const ProtobufCMessageDescriptor *request, *reply;
    const char *name, *callers;
} read_calls[] = {
#define READ(service, Method, method, callers, ...)                \
    {reads_##method, &zhurnal__v1__##method##_request__descriptor, \
        &zhurnal__v1__##method##_response__descriptor, #Method, #callers},
#include "journal/reads/calls.def"
};
enum { READ_CALLS = sizeof read_calls / sizeof *read_calls };

#endif
