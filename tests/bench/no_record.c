/* Takes the place of the record of reads in zhurnald-without-record, so that the benchmark can tell
 * what it costs. The linker takes these functions, and leaves those of the product out. */
#include "node/access_log/readers.h"

// NOLINTBEGIN(misc-unused-parameters, readability-non-const-parameter): the header gives the types
#pragma GCC diagnostic ignored "-Wunused-parameter"

int readers_create(struct service *service, struct rpc_server *server, struct error *err)
{
    return STATUS_OK;
}

void readers_note(struct readers *readers, struct rpc_call *call, const ProtobufCMessage *request,
    enum grpc_code code)
{
}

void readers_turn(struct readers *readers)
{
}

void readers_stop(struct readers *readers)
{
}

void readers_destroy(struct readers *readers)
{
}
// NOLINTEND(misc-unused-parameters, readability-non-const-parameter)
