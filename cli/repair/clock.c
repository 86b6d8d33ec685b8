/* zhurnalctl clock reset: allows writes again after the nodes' clocks showed a future time. */
#include "base/time_text.h"
#include "base/time_units.h"
#include "cli/client/event_record.h"
#include "cli/common/json_out.h"
#include "proto/codec/json.h"

#include <jansson.h>

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

enum { DIFFERENCE_S = 60 };

static const char *why;

static int show(const struct context *context, const Zhurnal__V1__AppendResponse *response)
{
    char date[TIME_TEXT_SIZE];
    if (context->json) {
        return json_out_print(json_of(&response->base));
    }
    printf("From entry %" PRIu64 " on, the journal's time continues from %s.\n", response->index,
        time_text(response->recorded_at_ms, TIME_AS_SECOND_UTC, date));
    if (llabs(response->recorded_at_ms / MS_IN_S - (int64_t)time(NULL)) > DIFFERENCE_S) {
        say("the clock of this machine shows another time. If it is right, set the clocks of the "
            "nodes, and give this command again");
    }
    return EXIT_OK;
}

static int reset(struct cli_session *session)
{
    struct rpc_answer answer;
    Zhurnal__V1__ClockReset clock = ZHURNAL__V1__CLOCK_RESET__INIT;
    Zhurnal__V1__Event event = ZHURNAL__V1__EVENT__INIT;
    clock.time_ms = (int64_t)time(NULL) * MS_IN_S;
    clock.reason = (char *)(uintptr_t)why;
    event.kind_case = ZHURNAL__V1__EVENT__KIND_CLOCK_RESET;
    event.clock_reset = &clock;
    enum grpc_code code = event_record(session, &event, &answer);
    int result = code == GRPC_OK ? show(session->context, (const void *)answer.message)
                                 : say_failure(code, answer.sentence);
    rpc_answer_deinit(&answer);
    return result;
}

static int run(const struct context *context, int argc, char **argv)
{
    static struct cli_session session;
    if (argc == 0 || strcmp(argv[0], "reset") != 0) {
        say("clock reset? see 'zhurnalctl clock --help'");
        return EXIT_WRONG_USE;
    }
    if (why == NULL || why[0] == '\0') {
        say("why is the clock reset? The journal keeps it: --why \"…\"");
        return EXIT_WRONG_USE;
    }
    int code = session_open(&session, context);
    if (code == EXIT_OK) {
        code = reset(&session);
        session_close(&session);
    }
    return code;
}

static const struct option_row options[] = {{"why", .text = &why}, {0}};

const struct command clock_command = {
    .name = "clock",
    .summary = "allows writes again after the nodes' clocks showed a future time",
    .help = "zhurnalctl clock reset --why TEXT\n"
            "    If the clocks of most nodes were ahead, the newest entry has a time in the\n"
            "    future, and the cluster refuses writes. First correct the clocks. Then run\n"
            "    this command as an operator. The reset records that the journal continues\n"
            "    from the current time. Earlier entries stay accepted or refused, and reports\n"
            "    flag the entries that have a time later than the reset. The leader accepts\n"
            "    no other write until the reset is recorded.\n"
            "  --why TEXT  The reason, which is recorded in the journal.\n",
    .options = options,
    .operands_max = 1,
    .run = run,
};
