/* All services of the contract, for tests that go through every method. */
#ifndef TESTS_LIB_CONTRACT_H
#define TESTS_LIB_CONTRACT_H

#include <protobuf-c/protobuf-c.h>

enum { CONTRACT_SERVICES = 15 };

/* Sorted by name. tests/fuzz/seeds.py counts on it. */
extern const ProtobufCServiceDescriptor *const contract_services[CONTRACT_SERVICES];

/* The methods of all services in one row. NULL: there are not so many. *service may be NULL. */
const ProtobufCMethodDescriptor *contract_method(
    unsigned number, const ProtobufCServiceDescriptor **service);

#endif
