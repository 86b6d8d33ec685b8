#include "rpc/reflection.h"

#include "base/bytes.h"
#include "rpc/call_private.h"
#include "rpc/descriptors.h"
#include <grpc/reflection/v1/reflection.pb-c.h>

#include <stdlib.h>

/* The messages of v1alpha have the same bytes, so those of v1 serve both. */
typedef Grpc__Reflection__V1__ServerReflectionRequest Request;
typedef Grpc__Reflection__V1__ServerReflectionResponse Response;

#define ASKS(what)    GRPC__REFLECTION__V1__SERVER_REFLECTION_REQUEST__MESSAGE_REQUEST_##what
#define ANSWERS(what) GRPC__REFLECTION__V1__SERVER_REFLECTION_RESPONSE__MESSAGE_RESPONSE_##what

enum { REQUEST_MAX = 4 << 10, SERVICES_MAX = 32 };

/* The state of one call. */
struct conversation {
    uint64_t sent; /* The files that the caller has got, a bit for each. */
};

/* A wrong name is no reason to end the call: tools try several. */
static void send_error(
    struct rpc_call *call, Response response, enum grpc_code code, const char *sentence)
{
    Grpc__Reflection__V1__ErrorResponse error = GRPC__REFLECTION__V1__ERROR_RESPONSE__INIT;
    error.error_code = (int32_t)code;
    error.error_message = (char *)(uintptr_t)sentence;
    response.message_response_case = ANSWERS(ERROR_RESPONSE);
    response.error_response = &error;
    (void)rpc_call_send(call, &response.base);
}

static ProtobufCBinaryData data_of(unsigned file)
{
    struct bytes bytes = descriptors_file(file);
    return (ProtobufCBinaryData){.len = bytes.size, .data = (uint8_t *)(uintptr_t)bytes.data};
}

/* The file comes first, and then its imports that this call has not got yet. */
static void send_file(struct rpc_call *call, Response response, unsigned file)
{
    struct conversation *conversation = rpc_call_user(call);
    ProtobufCBinaryData data[DESCRIPTORS_FILES_MAX] = {data_of(file)};
    Grpc__Reflection__V1__FileDescriptorResponse files =
        GRPC__REFLECTION__V1__FILE_DESCRIPTOR_RESPONSE__INIT;
    uint64_t wanted = descriptors_with_imports(file) & ~conversation->sent;
    files.file_descriptor_proto = data;
    files.n_file_descriptor_proto = 1;
    for (unsigned other = 0; other < DESCRIPTORS_FILES_MAX; other++) {
        if (other != file && (wanted >> other & 1) != 0) {
            data[files.n_file_descriptor_proto++] = data_of(other);
        }
    }
    conversation->sent |= wanted;
    response.message_response_case = ANSWERS(FILE_DESCRIPTOR_RESPONSE);
    response.file_descriptor_response = &files;
    (void)rpc_call_send(call, &response.base);
}

/* Answers with an empty list: our .proto files are all proto3, so no type has extensions. */
static void send_no_extensions(struct rpc_call *call, Response response, char *type)
{
    Grpc__Reflection__V1__ExtensionNumberResponse none =
        GRPC__REFLECTION__V1__EXTENSION_NUMBER_RESPONSE__INIT;
    none.base_type_name = type;
    response.message_response_case = ANSWERS(ALL_EXTENSION_NUMBERS_RESPONSE);
    response.all_extension_numbers_response = &none;
    (void)rpc_call_send(call, &response.base);
}

/* Lists only the services that this server has registered. */
static void send_services(struct rpc_call *call, Response response)
{
    struct descriptors_service all[SERVICES_MAX];
    Grpc__Reflection__V1__ServiceResponse rows[SERVICES_MAX];
    Grpc__Reflection__V1__ServiceResponse *pointers[SERVICES_MAX];
    Grpc__Reflection__V1__ListServiceResponse list =
        GRPC__REFLECTION__V1__LIST_SERVICE_RESPONSE__INIT;
    size_t count = descriptors_services(all, SERVICES_MAX);
    list.service = pointers;
    for (size_t i = 0; i < count; i++) {
        if (registry_find(&call->server->registry, bytes_of_text(all[i].first_path)) != NULL) {
            grpc__reflection__v1__service_response__init(&rows[i]);
            rows[i].name = all[i].name;
            pointers[list.n_service++] = &rows[i];
        }
    }
    response.message_response_case = ANSWERS(LIST_SERVICES_RESPONSE);
    response.list_services_response = &list;
    (void)rpc_call_send(call, &response.base);
}

static void on_message(struct rpc_call *call, const ProtobufCMessage *message, struct bytes encoded)
{
    (void)encoded;
    Request *request = (Request *)(uintptr_t)message;
    Response response = GRPC__REFLECTION__V1__SERVER_REFLECTION_RESPONSE__INIT;
    response.valid_host = request->host;
    response.original_request = request;
    unsigned file;
    unsigned asked = request->message_request_case;
    if (asked == ASKS(LIST_SERVICES)) {
        send_services(call, response);
    } else if ((asked == ASKS(FILE_BY_FILENAME) &&
                   descriptors_find_file(bytes_of_text(request->file_by_filename), &file)) ||
        (asked == ASKS(FILE_CONTAINING_SYMBOL) &&
            descriptors_find_symbol(bytes_of_text(request->file_containing_symbol), &file))) {
        send_file(call, response, file);
    } else if (asked == ASKS(ALL_EXTENSION_NUMBERS_OF_TYPE) &&
        descriptors_find_symbol(bytes_of_text(request->all_extension_numbers_of_type), &file)) {
        send_no_extensions(call, response, request->all_extension_numbers_of_type);
    } else if (asked == 0) {
        send_error(call, response, GRPC_INVALID_ARGUMENT,
            "the request asks for nothing: set one field of message_request");
    } else {
        send_error(call, response, GRPC_NOT_FOUND,
            "the API has nothing with this name: ask for the list of services");
    }
}

static void on_start(struct rpc_call *call)
{
    rpc_call_set_user(call, calloc(1, sizeof(struct conversation)));
    if (rpc_call_user(call) == NULL) {
        rpc_call_finish(call, GRPC_RESOURCE_EXHAUSTED, "out of memory", bytes_of(NULL, 0));
    }
}

static void on_half_close(struct rpc_call *call)
{
    rpc_call_finish(call, GRPC_OK, NULL, bytes_of(NULL, 0));
}

static void on_done(struct rpc_call *call)
{
    free(rpc_call_user(call));
}

#define METHOD(version)                                                                 \
    {                                                                                   \
        .path = "/grpc.reflection." version ".ServerReflection/ServerReflectionInfo",   \
        .kind = RPC_BIDI_STREAM, .request_max = REQUEST_MAX,                            \
        .request = &grpc__reflection__v1__server_reflection_request__descriptor,        \
        .on_start = on_start, .on_message = on_message, .on_half_close = on_half_close, \
        .on_done = on_done                                                              \
    }

static const struct rpc_method methods[] = {METHOD("v1"), METHOD("v1alpha")};

int reflection_register(struct rpc_server *server)
{
    return rpc_server_register(server, methods, sizeof methods / sizeof methods[0], NULL);
}
