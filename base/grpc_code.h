/* Status codes of gRPC (https://grpc.github.io/grpc/core/md_doc_statuscodes.html). The program uses
 * STATUS_* inside; status_to_grpc() converts them. */
#ifndef BASE_GRPC_CODE_H
#define BASE_GRPC_CODE_H

#include <stdbool.h>

enum grpc_code {
    GRPC_OK = 0,
    GRPC_CANCELLED = 1,
    GRPC_UNKNOWN = 2,
    GRPC_INVALID_ARGUMENT = 3,
    GRPC_DEADLINE_EXCEEDED = 4,
    GRPC_NOT_FOUND = 5,
    GRPC_ALREADY_EXISTS = 6,
    GRPC_PERMISSION_DENIED = 7,
    GRPC_RESOURCE_EXHAUSTED = 8,
    GRPC_FAILED_PRECONDITION = 9,
    GRPC_ABORTED = 10,
    GRPC_OUT_OF_RANGE = 11,
    GRPC_UNIMPLEMENTED = 12,
    GRPC_INTERNAL = 13,
    GRPC_UNAVAILABLE = 14,
    GRPC_DATA_LOSS = 15,
    GRPC_UNAUTHENTICATED = 16,
};

/* Returns a static name such as "INVALID_ARGUMENT", or "UNKNOWN" if the number is not a code. */
const char *grpc_code_name(int code);

/* Returns true if the failure may be limited to one node, so that another node may answer. After
 * such a failure, the caller cannot know whether a write was recorded. */
bool grpc_code_is_of_node(enum grpc_code code);

#endif
