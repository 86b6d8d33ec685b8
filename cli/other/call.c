/* zhurnalctl call: calls any method of the API. */
#include "base/arena.h"
#include "cli/client/method.h"
#include "proto/codec/api_method.h"
#include "proto/codec/json.h"

#include <string.h>

enum { ARENA_LIMIT = 64 << 20 };

static int read_request(const ProtobufCMessageDescriptor *type, const char *text,
    struct arena *arena, ProtobufCMessage **request, struct error *err)
{
    if (strcmp(text, "-") != 0) {
        return json_decode(type, text, strlen(text), arena, request, err);
    }
    struct json_source source = {.file = stdin};
    int status = json_decode_next(type, &source, arena, request, err);
    return status != STATUS_NOT_FOUND ? status
                                      : error_set(err, status, "standard input has no request");
}

static int run(const struct context *context, int argc, char **argv)
{
    static struct cli_session session;
    struct api_method method;
    struct arena arena;
    struct error err;
    ProtobufCMessage *request;
    if (argc == 0) {
        for (unsigned i = 0; api_method_at(i, &method); i++) {
            printf("%s/%s\n", method.service->short_name, method.name);
        }
        return EXIT_OK;
    }
    if (!api_method_find(argv[0], &method)) {
        say("there is no method '%s': 'zhurnalctl call' lists them", argv[0]);
        return EXIT_WRONG_USE;
    }
    arena_init(&arena, ARENA_LIMIT);
    int code = EXIT_WRONG_USE;
    if (read_request(method.request, argc > 1 ? argv[1] : "{}", &arena, &request, &err) !=
        STATUS_OK) {
        say("the %s: %s", method.request->short_name, err.text);
    } else {
        code = session_open(&session, context);
        if (code == EXIT_OK) {
            code = method_call(&session, request, NULL);
            session_close(&session);
        }
    }
    arena_reset(&arena);
    return code;
}

const struct command call_command = {
    .name = "call",
    .summary = "calls any method of the API",
    .help = "zhurnalctl call [METHOD [JSON]]\n"
            "    Sends an API request in proto3 JSON, and prints the response. If JSON is -,\n"
            "    the request is read from standard input. Without JSON the request is empty.\n"
            "    Without METHOD the command lists all API methods.\n"
            "      zhurnalctl call JournalService/GetPage '{\"school\":\"77\",\"page\":\"5\"}'\n"
            "\n"
            "    A list that is too wide for the terminal is printed with one line for each\n"
            "    value, such as lesson.marks.1.mark.number.\n",
    .operands_max = 2,
    .run = run,
};
