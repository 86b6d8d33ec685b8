#include "tests/lib/contract.h"

#include <grpc/health/v1/health.pb-c.h>
#include <zhurnal/peer/v1/peer.pb-c.h>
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

const ProtobufCServiceDescriptor *const contract_services[CONTRACT_SERVICES] = {
    &grpc__health__v1__health__descriptor, &zhurnal__peer__v1__peer_service__descriptor,
    &zhurnal__v1__account_service__descriptor, &zhurnal__v1__backup_service__descriptor,
    &zhurnal__v1__cluster_service__descriptor, &zhurnal__v1__file_service__descriptor,
    &zhurnal__v1__journal_service__descriptor, &zhurnal__v1__log_service__descriptor,
    &zhurnal__v1__notice_service__descriptor, &zhurnal__v1__reads_service__descriptor,
    &zhurnal__v1__report_service__descriptor, &zhurnal__v1__witness_service__descriptor,
    &zhurnal__v1__act_service__descriptor, &zhurnal__v1__watch_service__descriptor,
    &zhurnal__v1__views_service__descriptor};

const ProtobufCMethodDescriptor *contract_method(
    unsigned number, const ProtobufCServiceDescriptor **service)
{
    for (unsigned i = 0; i < CONTRACT_SERVICES; i++) {
        if (number < contract_services[i]->n_methods) {
            if (service != NULL) {
                *service = contract_services[i];
            }
            return &contract_services[i]->methods[number];
        }
        number -= contract_services[i]->n_methods;
    }
    return NULL;
}
