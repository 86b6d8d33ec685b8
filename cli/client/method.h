/* Any method of the API, by its name. */
#ifndef CLI_CLIENT_METHOD_H
#define CLI_CLIENT_METHOD_H

#include "cli/client/session.h"

#include <protobuf-c/protobuf-c.h>

enum { METHOD_PATH_SIZE = 128 };

struct method {
    const ProtobufCMethodDescriptor *descriptor; /* Its input and output are the messages. */
    char path[METHOD_PATH_SIZE];                 /* "/zhurnal.v1.JournalService/GetPage" */
};

/* name is "GetPage" or "JournalService/GetPage". Returns false if there is none. */
bool method_find(const char *name, struct method *method);

/* Prints every method, one a line. */
void method_list(FILE *out);

/* Calls the method and prints each message of the answer: as tables, or with -o json as a line of
 * JSON. While no answer comes it tries the next endpoint. Returns the exit code, after it has said
 * what is wrong. */
int method_call(
    struct cli_session *session, const struct method *method, const ProtobufCMessage *request);

/* The same with another way to print a message. take returns an exit code; any but EXIT_OK ends the
 * call, and take has then said what is wrong. */
struct method_taker {
    int (*take)(void *arg, const ProtobufCMessage *message);
    void *arg;
};
int method_call_with(struct cli_session *session, const struct method *method,
    const ProtobufCMessage *request, const struct method_taker *taker);

#endif
