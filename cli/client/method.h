/* Calls any method of the API, and prints its answer. */
#ifndef CLI_CLIENT_METHOD_H
#define CLI_CLIENT_METHOD_H

#include "cli/client/session.h"

/* `take` returns EXIT_OK, or prints an error and returns an exit code that ends the call. */
struct method_taker {
    int (*take)(void *arg, const ProtobufCMessage *message);
    void *arg;
};

/* Gives each message of the answer to the taker. Without a taker, prints the messages as tables, or
 * with -o json as lines of JSON. Tries the next endpoint while no answer comes. Returns the exit
 * code, after printing any error. */
int method_call(
    struct cli_session *session, const ProtobufCMessage *request, const struct method_taker *taker);

#endif
