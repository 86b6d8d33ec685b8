/* The .proto files of the contract as protoc describes them: one encoded FileDescriptorProto for
 * each file. The build puts them into the program. Files are counted from 0.
 *
 * Pure; any thread. */
#ifndef RPC_DESCRIPTORS_H
#define RPC_DESCRIPTORS_H

#include "base/bytes.h"

enum { DESCRIPTORS_FILES_MAX = 64, DESCRIPTORS_NAME_SIZE = 128 };

/* Returns the description of a file, or no bytes if there are not so many files. */
struct bytes descriptors_file(unsigned file);

/* name is a path, such as "zhurnal/v1/log.proto". Returns false if there is no such file. */
bool descriptors_find_file(struct bytes name, unsigned *file);

/* Finds the file that declares a service, method, message, field, enum or value of an enum. symbol
 * is its full name, such as "zhurnal.v1.LogService.Replay". */
bool descriptors_find_symbol(struct bytes symbol, unsigned *file);

/* Returns the file and all that it imports, directly or not, as a mask: bit n is file n. */
uint64_t descriptors_with_imports(unsigned file);

struct descriptors_service {
    char name[DESCRIPTORS_NAME_SIZE];       /* "zhurnal.v1.LogService" */
    char first_path[DESCRIPTORS_NAME_SIZE]; /* "/zhurnal.v1.LogService/Replay" */
};

/* Fills in the services of all files, up to count_max of them. Returns their number. */
size_t descriptors_services(struct descriptors_service *services, size_t count_max);

#endif
