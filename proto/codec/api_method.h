/* The methods of the API. Each has its own type of request, so the request identifies the method,
 * and no caller spells out a path or the type of a response. The calls between nodes are not here.
 *
 * Pure; any thread. */
#ifndef PROTO_CODEC_API_METHOD_H
#define PROTO_CODEC_API_METHOD_H

#include <protobuf-c/protobuf-c.h>

#include <stdbool.h>

enum { API_PATH_SIZE = 128 };

struct api_method {
    const ProtobufCServiceDescriptor *service;
    const char *name; /* For example "GetPage". */
    const ProtobufCMessageDescriptor *request, *response;
};

/* Gets the method with this number, counted from 0. Returns false after the last method. */
bool api_method_at(unsigned number, struct api_method *method);
/* Finds a method by a name such as "GetPage" or "JournalService/GetPage". False: there is none. */
bool api_method_find(const char *name, struct api_method *method);
/* Returns the method that takes this message. The message must be the request of a method. */
struct api_method api_method_of(const ProtobufCMessage *request);

/* Whether the request compares all pages of a school with their signed versions. That takes as long
 * as a report, so nodes and portals treat it as one. */
bool api_method_compares_all_pages(const ProtobufCMessage *request);

/* Writes the gRPC path, such as "/zhurnal.v1.JournalService/GetPage". Returns path. */
const char *api_method_path(const struct api_method *method, char path[API_PATH_SIZE]);

#endif
