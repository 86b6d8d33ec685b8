#include "proto/codec/api_method.h"

#include <zhurnal/v1/account.pb-c.h>
#include <zhurnal/v1/act.pb-c.h>
#include <zhurnal/v1/backup.pb-c.h>
#include <zhurnal/v1/cluster.pb-c.h>
#include <zhurnal/v1/file.pb-c.h>
#include <zhurnal/v1/journal.pb-c.h>
#include <zhurnal/v1/log.pb-c.h>
#include <zhurnal/v1/notice.pb-c.h>
#include <zhurnal/v1/proof.pb-c.h>
#include <zhurnal/v1/reads.pb-c.h>
#include <zhurnal/v1/report.pb-c.h>
#include <zhurnal/v1/views.pb-c.h>
#include <zhurnal/v1/watch.pb-c.h>

#include <assert.h>
#include <stdio.h>
#include <string.h>

/* A new service is added here. JournalService comes first, because it gets most calls. */
static const ProtobufCServiceDescriptor *const services[] = {
    &zhurnal__v1__journal_service__descriptor,
    &zhurnal__v1__account_service__descriptor,
    &zhurnal__v1__notice_service__descriptor,
    &zhurnal__v1__log_service__descriptor,
    &zhurnal__v1__cluster_service__descriptor,
    &zhurnal__v1__report_service__descriptor,
    &zhurnal__v1__backup_service__descriptor,
    &zhurnal__v1__file_service__descriptor,
    &zhurnal__v1__reads_service__descriptor,
    &zhurnal__v1__witness_service__descriptor,
    &zhurnal__v1__act_service__descriptor,
    &zhurnal__v1__watch_service__descriptor,
    &zhurnal__v1__views_service__descriptor,
};
enum { SERVICE_COUNT = sizeof services / sizeof *services };

static struct api_method describe(
    const ProtobufCServiceDescriptor *service, const ProtobufCMethodDescriptor *row)
{
    return (struct api_method){
        .service = service, .name = row->name, .request = row->input, .response = row->output};
}

bool api_method_at(unsigned number, struct api_method *method)
{
    for (size_t i = 0; i < SERVICE_COUNT; i++) {
        if (number < services[i]->n_methods) {
            *method = describe(services[i], &services[i]->methods[number]);
            return true;
        }
        number -= services[i]->n_methods;
    }
    return false;
}

bool api_method_find(const char *name, struct api_method *method)
{
    const char *slash = strrchr(name, '/');
    const char *wanted = slash != NULL ? slash + 1 : name;
    size_t size = slash != NULL ? (size_t)(slash - name) : 0;
    for (size_t i = 0; i < SERVICE_COUNT; i++) {
        const ProtobufCServiceDescriptor *service = services[i];
        if (slash != NULL &&
            (strlen(service->short_name) != size || memcmp(service->short_name, name, size) != 0)) {
            continue;
        }
        const ProtobufCMethodDescriptor *row =
            protobuf_c_service_descriptor_get_method_by_name(service, wanted);
        if (row != NULL) {
            *method = describe(service, row);
            return true;
        }
    }
    return false;
}

struct api_method api_method_of(const ProtobufCMessage *request)
{
    struct api_method method = {0};
    for (unsigned i = 0; method.request != request->descriptor; i++) {
        const bool has_more = api_method_at(i, &method);
        assert(has_more);
    }
    return method;
}

bool api_method_compares_all_pages(const ProtobufCMessage *request)
{
    const Zhurnal__V1__GetControlRequest *control = (const void *)request;
    return request->descriptor == &zhurnal__v1__get_control_request__descriptor &&
        control->with_changes && control->page == 0;
}

const char *api_method_path(const struct api_method *method, char path[API_PATH_SIZE])
{
    (void)snprintf(path, API_PATH_SIZE, "/%s/%s", method->service->name, method->name);
    return path;
}
