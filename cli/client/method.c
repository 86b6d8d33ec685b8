#include "cli/client/method.h"

#include "base/time_units.h"
#include "cli/common/object_table.h"
#include "cli/common/text.h"
#include "proto/codec/json.h"

#include <jansson.h>

#include <stdio.h>
#include <stdlib.h>

static int print(void *arg, const ProtobufCMessage *message)
{
    const struct context *context = arg;
    json_t *object = json_of(message);
    char *line = context->json ? json_line(object) : NULL;
    bool printed = context->json
        ? line != NULL && puts(line) != EOF
        : object != NULL && object_table_write(object, text_columns(stdout), stdout) == STATUS_OK;
    free(line);
    json_decref(object);
    printed = printed && fflush(stdout) == 0; /* A stream's next message may take hours. */
    if (!printed && !ferror(stdout)) {
        say("the answer cannot be shown: out of memory");
    }
    return printed ? EXIT_OK : EXIT_REFUSED;
}

struct method_run {
    struct method_taker taker;
    int code; /* The exit code of the last take(). */
};

static bool take(void *arg, const ProtobufCMessage *message, struct bytes encoded)
{
    struct method_run *run = arg;
    (void)encoded;
    run->code = run->taker.take(run->taker.arg, message);
    return run->code == EXIT_OK;
}

int method_call(
    struct cli_session *session, const ProtobufCMessage *request, const struct method_taker *taker)
{
    const struct method_taker printer = {.take = print, .arg = (void *)session->context};
    struct method_run run = {.taker = taker != NULL ? *taker : printer};
    struct outcome outcome = outcome_of(request);
    struct session_stream stream = {.take = take,
        .arg = &run,
        .timeout_ms = session->context->timeout_s * MS_IN_S,
        .outcome = &outcome};
    for (unsigned tries = 0; tries < session->context->endpoint_count; tries++) {
        if (!session_stream(session, session->current, request, &stream)) {
            say("%s", stream.sentence);
            return outcome.is_unknown ? say_failure(stream.code, outcome.sentence) : EXIT_REFUSED;
        }
        if (run.code != EXIT_OK || stream.code == GRPC_OK) {
            return run.code;
        }
        if ((stream.code != GRPC_UNAVAILABLE && !outcome.needs_other_node) || stream.has_begun) {
            break;
        }
        session_next(session);
    }
    return say_failure(stream.code, stream.sentence);
}
