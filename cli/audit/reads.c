/* zhurnalctl reads: who has read a pupil's data, and what a reader has read. */
#include "base/civil_day.h"
#include "base/time/time_units.h"
#include "cli/audit/reads_show.h"
#include "cli/client/session.h"
#include "cli/common/options.h"
#include "proto/codec/json.h"
#include <zhurnal/v1/journal.pb-c.h>

#include <inttypes.h>
#include <stdlib.h>

enum { USUAL_LINES = 100, PAGE_LINES = 1000, NAMESAKES_MAX = 10 };

static struct {
    uint64_t school, limit;
    const char *pupil, *reader;
    uint32_t from_day, to_day;
    bool summary, all;
    Zhurnal__V1__Actor actor;
} asked = {.actor = ZHURNAL__V1__ACTOR__INIT};

/* ---- whom ---- */

static int choose_person(
    const Zhurnal__V1__ListPersonsResponse *list, const char *name, uint64_t *id)
{
    if (list->n_persons == 1) {
        *id = list->persons[0]->person;
        return EXIT_OK;
    }
    say(list->n_persons == 0 ? "the school has nobody whose name begins with '%s'"
                             : "several names begin with '%s'. Give the id:",
        name);
    for (size_t i = 0; i < list->n_persons; i++) {
        const Zhurnal__V1__Person *person = list->persons[i];
        say("  %" PRIu64 "  %s %s %s", person->person, person->surname, person->given_name,
            person->patronymic);
    }
    return EXIT_WRONG_USE;
}

static bool is_number(const char *text)
{
    return text[0] != '\0' && text[strspn(text, "0123456789")] == '\0';
}

/* text is an id, or the beginning of a name. */
static int find_person(struct cli_session *session, const Zhurnal__V1__ListReadsRequest *request,
    const char *text, uint64_t *id)
{
    Zhurnal__V1__ListPersonsRequest search = ZHURNAL__V1__LIST_PERSONS_REQUEST__INIT;
    struct rpc_answer answer;
    if (is_number(text)) {
        return options_number(text == asked.pupil ? "pupil" : "reader", text, 1, 0, id)
            ? EXIT_OK
            : EXIT_WRONG_USE;
    }
    if (request->school == 0 || text[0] == '\0') {
        say("to find '%s' by name, give --school ID; or give the person's id", text);
        return EXIT_WRONG_USE;
    }
    search.actor = request->actor;
    search.school = request->school;
    search.surname = (char *)text;
    search.limit = NAMESAKES_MAX;
    enum grpc_code status = session_call(session, &search.base, &answer);
    int code = status == GRPC_OK ? choose_person((const void *)answer.message, text, id)
                                 : say_failure(status, answer.sentence);
    rpc_answer_deinit(&answer);
    return code;
}

static int find_both(struct cli_session *session, Zhurnal__V1__ListReadsRequest *request)
{
    int code =
        asked.pupil != NULL ? find_person(session, request, asked.pupil, &request->pupil) : EXIT_OK;
    if (code != EXIT_OK || asked.reader == NULL) {
        return code;
    }
    const char *slash = strchr(asked.reader, '/');
    if (!is_number(asked.reader) &&
        identity_name_is_valid(slash != NULL ? slash + 1 : asked.reader)) {
        request->certificate = (char *)asked.reader;
        return EXIT_OK;
    }
    return find_person(session, request, asked.reader, &request->reader);
}

/* ---- when ---- */

static bool check_day(const char *option, uint32_t day)
{
    if (day != 0 && !civil_day_exists(day)) {
        say("--%s %" PRIu32 " is no day of the calendar: a day is written as 20261123", option,
            day);
        return false;
    }
    return true;
}

static int64_t begin_of(uint32_t day, int32_t offset_minutes)
{
    int64_t time_ms = civil_day_number(day) * MS_IN_DAY - (int64_t)offset_minutes * MS_IN_MINUTE;
    return time_ms > 2 ? time_ms : 2; /* In a request, 0 is no limit. */
}

/* The days are the school's, and only an answer tells its time zone. So this asks for the first
 * millisecond of 1970, which needs no search. */
static int set_period(struct cli_session *session, Zhurnal__V1__ListReadsRequest *request)
{
    struct rpc_answer answer;
    if (asked.from_day == 0 && asked.to_day == 0) {
        return EXIT_OK;
    }
    request->to_ms = 1;
    enum grpc_code status = session_call(session, &request->base, &answer);
    int code = status == GRPC_OK ? EXIT_OK : say_failure(status, answer.sentence);
    if (code == EXIT_OK) {
        const Zhurnal__V1__ListReadsResponse *reply = (const void *)answer.message;
        const int32_t offset = reply->utc_offset_minutes;
        request->from_ms = asked.from_day != 0 ? begin_of(asked.from_day, offset) : 0;
        request->to_ms = asked.to_day != 0 ? begin_of(asked.to_day, offset) + MS_IN_DAY - 1 : 0;
    }
    rpc_answer_deinit(&answer);
    return code;
}

/* ---- the answers ---- */

static int print_json(const ProtobufCMessage *message)
{
    struct error err;
    char *line;
    if (json_encode(message, &line, &err) != STATUS_OK) {
        return say_error(&err);
    }
    puts(line);
    free(line);
    return EXIT_OK;
}

static int ask(
    struct cli_session *session, Zhurnal__V1__ListReadsRequest *request, struct reads_shown *shown)
{
    uint64_t left = asked.all ? UINT64_MAX : asked.limit != 0 ? asked.limit : USUAL_LINES;
    char token[READS_TEXT_SIZE] = "";
    int code;
    do {
        struct rpc_answer answer;
        request->limit = left < PAGE_LINES ? (uint32_t)left : PAGE_LINES;
        request->token = token;
        enum grpc_code status = session_call(session, &request->base, &answer);
        code = status == GRPC_OK ? EXIT_OK : say_failure(status, answer.sentence);
        if (code == EXIT_OK) {
            const Zhurnal__V1__ListReadsResponse *reply = (const void *)answer.message;
            reads_show_add(shown, reply);
            (void)snprintf(token, sizeof token, "%s", reply->next_token);
            left -= left < reply->n_reads ? left : reply->n_reads;
            code = session->context->json ? print_json(answer.message) : EXIT_OK;
        }
        rpc_answer_deinit(&answer);
    } while (code == EXIT_OK && token[0] != '\0' && left > 0);
    request->token = NULL;
    return code;
}

static int run(const struct context *context, int argc, char **argv)
{
    static struct cli_session session;
    static struct reads_shown shown;
    struct context as = *context;
    Zhurnal__V1__ListReadsRequest request = ZHURNAL__V1__LIST_READS_REQUEST__INIT;
    (void)argc, (void)argv;
    if (asked.pupil == NULL && asked.reader == NULL) {
        say("whose reads? give --pupil ID or --reader NAME; see 'zhurnalctl reads --help'");
        return EXIT_WRONG_USE;
    }
    if (!check_day("from", asked.from_day) || !check_day("to", asked.to_day)) {
        return EXIT_WRONG_USE;
    }
    if (asked.to_day != 0 && asked.from_day > asked.to_day) {
        say("--from %" PRIu32 " is after --to %" PRIu32, asked.from_day, asked.to_day);
        return EXIT_WRONG_USE;
    }
    request.actor = asked.actor.person != 0 ? &asked.actor : NULL;
    request.school = asked.school;
    request.summary = asked.summary;
    as.usual = request.actor != NULL ? "frontend" : as.usual;
    int code = session_open(&session, &as);
    if (code != EXIT_OK) {
        return code;
    }
    code = find_both(&session, &request);
    code = code == EXIT_OK ? set_period(&session, &request) : code;
    reads_show_init(&shown, &request);
    code = code == EXIT_OK ? ask(&session, &request, &shown) : code;
    session_close(&session);
    code = code == EXIT_OK ? reads_show_end(&shown, !context->json) : code;
    reads_show_deinit(&shown);
    return code;
}

static const struct option_row options[] = {
    {"pupil", .text = &asked.pupil},
    {"reader", .text = &asked.reader},
    {"school", .number = &asked.school, .low = 1},
    {"from", .day = &asked.from_day},
    {"to", .day = &asked.to_day},
    {"summary", .flag = &asked.summary},
    {"limit", .number = &asked.limit, .low = 1},
    {"all", .flag = &asked.all},
    OPTIONS_ACTOR(asked.actor),
    {0},
};

const struct command reads_command = {
    .name = "reads",
    .summary = "shows who has read a pupil's data",
    .help = "zhurnalctl reads --pupil ID\n"
            "    Shows who has read this pupil's diary or card, a page or a class that has\n"
            "    the pupil, or the whole school. Refusals are shown too.\n"
            "zhurnalctl reads --reader NAME\n"
            "    Shows what was read with the certificate of this name, or by the person\n"
            "    with this id.\n"
            "    All members are asked. If one is silent, it is named, and the exit code is\n"
            "    3. Auditors and heads see names, and may give a surname for an id.\n"
            "  --school ID    only this school\n"
            "  --from DAY     from this day of the school on, such as 20260901\n"
            "  --to DAY       up to this day\n"
            "  --summary      one line for all days of the same reader and call\n"
            "  --limit COUNT  the newest so many lines (100)\n"
            "  --all          all lines\n"
            "  --person ID    asks as a front end, for the head with this id\n"
            "  --role ROLE    in this role\n",
    .options = options,
    .run = run,
};
