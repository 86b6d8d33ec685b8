/* Calls any method of the API, and prints its answer. */
#ifndef CLI_CLIENT_METHOD_H
#define CLI_CLIENT_METHOD_H

#include "cli/client/session.h"

/* take returns an exit code. Any but EXIT_OK ends the call, and take has then said what is wrong.
 */
struct method_taker {
    int (*take)(void *arg, const ProtobufCMessage *message);
    void *arg;
};

/* Gives each message of the answer to the taker. Without one, it prints them: as tables, or with
 * -o json as lines of JSON. While no answer comes it tries the next endpoint. Returns the exit
 * code, after it has said what is wrong. */
int method_call(
    struct cli_session *session, const ProtobufCMessage *request, const struct method_taker *taker);

#endif
