/* zhurnalctl reads: who has read a pupil's data, and what a reader has read. */
#include "base/civil_day.h"
#include "base/node_name.h"
#include "base/time_text.h"
#include "base/time_units.h"
#include "base/zone_text.h"
#include "cli/client/session.h"
#include "cli/common/command.h"
#include "cli/common/options.h"
#include "cli/common/table.h"
#include "cli/common/text.h"
#include "proto/codec/json.h"
#include "rpc/cluster/health/machine_name.h"
#include <zhurnal/v1/journal.pb-c.h>
#include <zhurnal/v1/reads.pb-c.h>

#include <ctype.h>
#include <inttypes.h>
#include <stdlib.h>

/* ---- the answers as a table, and what is missing from them ---- */

enum { READS_TEXT_SIZE = 512 };

struct reads_shown {
    const Zhurnal__V1__ListReadsRequest *request;
    struct cli_table table;
    char title[READS_TEXT_SIZE];
    size_t count;
    bool has_more, has_silent;
    uint32_t first_day;
    /* One warning for each member that has failed on any page, or has lost reads. */
    struct {
        uint64_t node;
        char text[READS_TEXT_SIZE];
    } warnings[2 * ENDPOINTS_MAX];
    size_t warning_count;
    char removed[READS_TEXT_SIZE]; /* The names of the removed members, with commas. */
    size_t removed_count;
};

enum { ROLE_SIZE = 32 };

typedef Zhurnal__V1__RecordedRead recorded_read;

/* ---- words ---- */

/* A call that is unknown here, because the node is newer, is shown by its name. */
static const char *words_of_call(const char *call)
{
    static const char *const words[][2] = {
#define CALL(service, Method, method, unnamed, whose, english, russian) {#Method, english},
#include "journal/reads/calls.def"
    };
    for (size_t i = 0; i < sizeof words / sizeof *words; i++) {
        if (strcmp(words[i][0], call) == 0) {
            return words[i][1];
        }
    }
    return call;
}

/* People type the names, so a name may have a tab or a line end, which would break the table. */
static void flatten(char *text)
{
    for (; *text != '\0'; text++) {
        *text = (char)(iscntrl((unsigned char)*text) ? ' ' : *text);
    }
}

static void name_person(const char *name, uint64_t id, char *out, size_t size)
{
    (void)snprintf(
        out, size, name[0] != '\0' ? "%.200s (%" PRIu64 ")" : "%sperson %" PRIu64, name, id);
    flatten(out);
}

static void name_call(const recorded_read *read, char out[READS_TEXT_SIZE])
{
    static const char report[] = "RunReport/";
    bool is_report = strncmp(read->call, report, sizeof report - 1) == 0;
    (void)snprintf(out, READS_TEXT_SIZE, "%s%s", is_report ? "report " : "",
        is_report ? read->call + sizeof report - 1 : words_of_call(read->call));
}

static void name_object(const recorded_read *read, char out[READS_TEXT_SIZE])
{
    const bool is_page = read->object_kind == ZHURNAL__V1__READ_OBJECT__READ_OBJECT_PAGE;
    if (read->object_kind == ZHURNAL__V1__READ_OBJECT__READ_OBJECT_PERSON) {
        name_person(read->object_name, read->object, out, READS_TEXT_SIZE);
    } else if (read->object_kind == ZHURNAL__V1__READ_OBJECT__READ_OBJECT_SCHOOL) {
        (void)snprintf(out, READS_TEXT_SIZE, read->school != 0 ? "whole school" : "all schools");
    } else if (read->object_kind == ZHURNAL__V1__READ_OBJECT__READ_OBJECT_FILE) {
        (void)snprintf(out, READS_TEXT_SIZE, "%016" PRIx64 "…", read->object);
    } else if (read->object_kind == ZHURNAL__V1__READ_OBJECT__READ_OBJECT_UNSPECIFIED) {
        (void)snprintf(out, READS_TEXT_SIZE, "-");
    } else if (read->object_name[0] != '\0') {
        (void)snprintf(out, READS_TEXT_SIZE, "%.200s", read->object_name);
        flatten(out);
    } else {
        (void)snprintf(
            out, READS_TEXT_SIZE, "%s %" PRIu64, is_page ? "page" : "class", read->object);
    }
}

static void name_role(const recorded_read *read, char out[ROLE_SIZE])
{
    const int role = (int)(read->role != 0 ? read->role : read->reader_role);
    const ProtobufCEnumValue *value = role != 0
        ? protobuf_c_enum_descriptor_get_value(&zhurnal__v1__role__descriptor, role)
        : NULL;
    (void)snprintf(out, ROLE_SIZE, "%s", value != NULL ? value->name + strlen("ROLE_") : "-");
    for (; *out != '\0'; out++) {
        *out = (char)(*out == '_' ? ' ' : tolower((unsigned char)*out));
    }
}

static const char *result_of(const char *status)
{
    return strcmp(status, "OK") == 0               ? "given"
        : strcmp(status, "PERMISSION_DENIED") == 0 ? "refused"
        : strcmp(status, "NOT_FOUND") == 0         ? "not found"
                                                   : "failed";
}

/* ---- the table ---- */

/* request is borrowed. */
static void reads_show_init(struct reads_shown *shown, const Zhurnal__V1__ListReadsRequest *request)
{
    *shown = (struct reads_shown){.request = request};
    table_init(&shown->table,
        request->summary ? "last time\treader\trole\tcertificate\twhat\tof\tresult\t>days"
                         : "time\treader\trole\tcertificate\twhat\tof\tresult");
}

static void add_row(struct reads_shown *shown, const Zhurnal__V1__ListReadsResponse *reply,
    const recorded_read *read)
{
    char time[TIME_TEXT_SIZE];
    char reader[READS_TEXT_SIZE] = "-";
    char role[ROLE_SIZE];
    char call[READS_TEXT_SIZE];
    char object[READS_TEXT_SIZE];
    char rest[READS_TEXT_SIZE] = "";
    char school[ROLE_SIZE] = "";
    (void)time_text(read->time_ms + (int64_t)reply->utc_offset_minutes * MS_IN_MINUTE,
        TIME_AS_SECOND_UTC, time);
    if (read->reader != 0) {
        name_person(read->reader_name, read->reader, reader, sizeof reader);
    }
    name_role(read, role);
    name_call(read, call);
    name_object(read, object);
    if (shown->request->summary && shown->request->pupil != 0 &&
        read->object_kind == ZHURNAL__V1__READ_OBJECT__READ_OBJECT_PAGE) {
        (void)snprintf(object, sizeof object, "pages with the pupil");
    }
    if (reply->school == 0 && read->school != 0) {
        (void)snprintf(school, sizeof school, " [school %" PRIu64 "]", read->school);
    }
    if (shown->request->summary) {
        (void)snprintf(rest, sizeof rest, "\t%zu", read->n_days);
    }
    table_add(&shown->table, "%.16s\t%s\t%s\t%s\t%s\t%s%s\t%s%s", time, reader, role,
        read->certificate, call, object, school, result_of(read->status), rest);
}

static void add_warning(struct reads_shown *shown, const Zhurnal__V1__ReadsOfMember *member)
{
    char id[NODE_NAME_SIZE], name[MACHINE_NAME_SIZE];
    size_t at = 0;
    while (at < shown->warning_count && shown->warnings[at].node != member->node) {
        at++;
    }
    if (at == sizeof shown->warnings / sizeof *shown->warnings ||
        (at < shown->warning_count && member->failure[0] == '\0')) {
        return;
    }
    shown->warning_count += at == shown->warning_count;
    shown->warnings[at].node = member->node;
    (void)machine_name(member->address, node_name(member->node, id), false, name);
    if (member->failure[0] != '\0') {
        shown->has_silent = true;
        (void)snprintf(shown->warnings[at].text, READS_TEXT_SIZE,
            "%s reads at member %.100s (%s) are missing: %s",
            member->damaged_days > 0 ? "some" : "the", name, member->address, member->failure);
    } else {
        (void)snprintf(shown->warnings[at].text, READS_TEXT_SIZE,
            "member %.100s (%s) could not record up to %" PRIu64 " reads of this period", name,
            member->address, member->lost);
    }
}

static void set_removed(struct reads_shown *shown, const Zhurnal__V1__ListReadsResponse *reply)
{
    size_t used = 0;
    for (size_t i = 0; i < reply->n_removed_members && used < sizeof shown->removed; i++) {
        char name[NODE_NAME_SIZE];
        used += (size_t)snprintf(shown->removed + used, sizeof shown->removed - used, "%s%s",
            i > 0 ? ", " : "", node_name(reply->removed_members[i], name));
        shown->removed_count = i + 1;
    }
}

static void set_title(struct reads_shown *shown, const Zhurnal__V1__ListReadsResponse *reply)
{
    const int minutes = reply->utc_offset_minutes;
    char pupil[READS_TEXT_SIZE / 2];
    char zone[ZONE_TEXT_SIZE] = "";
    if (minutes != 0) {
        (void)zone_text(minutes, zone);
    }
    name_person(reply->pupil_name, shown->request->pupil, pupil, sizeof pupil);
    if (shown->request->pupil != 0) {
        (void)snprintf(shown->title, sizeof shown->title,
            "Reads of the data of %s in school %" PRIu64 ". Times are in UTC%s.", pupil,
            reply->school, zone);
    } else {
        (void)snprintf(shown->title, sizeof shown->title, "Times are in UTC%s.", zone);
    }
}

static void reads_show_add(struct reads_shown *shown, const Zhurnal__V1__ListReadsResponse *reply)
{
    set_title(shown, reply);
    set_removed(shown, reply);
    for (size_t i = 0; i < reply->n_reads; i++) {
        add_row(shown, reply, reply->reads[i]);
    }
    for (size_t i = 0; i < reply->n_members; i++) {
        const Zhurnal__V1__ReadsOfMember *member = reply->members[i];
        if (member->failure[0] != '\0' || member->lost > 0) {
            add_warning(shown, member);
        }
        if (member->first_day != 0 &&
            (shown->first_day == 0 || member->first_day < shown->first_day)) {
            shown->first_day = member->first_day;
        }
    }
    shown->count += reply->n_reads;
    shown->has_more = reply->next_token[0] != '\0';
}

static int print_table(const struct reads_shown *shown)
{
    const uint32_t day = shown->first_day;
    const char *none = shown->has_silent
        ? "No such read was found, but a part of the access log is missing."
        : "No such read is recorded.";
    text_write(shown->title, strlen(shown->title), stdout);
    (void)putchar('\n');
    int status = shown->count > 0 ? table_write(&shown->table, stdout) : STATUS_OK;
    (void)fputs(shown->count == 0 ? none
            : shown->request->summary
            ? "The newest come first."
            : "A line stands for all such reads at one node in that hour.",
        stdout);
    if (day != 0) {
        char date[CIVIL_DAY_TEXT_SIZE];
        printf(" The access log begins on %s.", civil_day_text(day, date));
    }
    (void)puts(
        shown->has_more ? "\nThere are older lines: give --all, --to DAY or --summary." : "");
    return (status == STATUS_OK && fflush(stdout) == 0) || reader_has_left() ? EXIT_OK
                                                                             : EXIT_REFUSED;
}

/* Prints the table if it is wanted, and the warnings on standard error. Returns the exit code. */
static int reads_show_end(struct reads_shown *shown, bool wants_table)
{
    int code = wants_table ? print_table(shown) : EXIT_OK;
    for (size_t i = 0; i < shown->warning_count; i++) {
        say("%s", shown->warnings[i].text);
    }
    if (shown->removed_count > 0) {
        say("%s %s removed from the cluster. The reads at a removed member are listed only if "
            "another member has a copy of its access log: see \"Who has read what\" in the manual",
            shown->removed, shown->removed_count == 1 ? "was" : "were");
    }
    return code == EXIT_OK && shown->has_silent ? EXIT_UNREACHABLE : code;
}

/* ---- the options ---- */

enum { USUAL_LINES = 100, PAGE_LINES = 1000, NAMESAKES_MAX = 10 };

static struct {
    uint64_t school, limit;
    const char *pupil, *reader;
    uint32_t from_day, to_day;
    bool summary, all;
    Zhurnal__V1__Actor actor;
} asked = {.actor = ZHURNAL__V1__ACTOR__INIT};

/* ---- finding the person ---- */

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

/* `text` is a person's id, or the beginning of a name. */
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

/* ---- the period ---- */

static bool check_day(const char *option, uint32_t day)
{
    if (day != 0 && !civil_day_exists(day)) {
        say("--%s %" PRIu32 " is not a valid date: a day is written as 20261123", option, day);
        return false;
    }
    return true;
}

static int64_t begin_of(uint32_t day, int32_t offset_minutes)
{
    int64_t time_ms = civil_day_number(day) * MS_IN_DAY - (int64_t)offset_minutes * MS_IN_MINUTE;
    return time_ms > 2 ? time_ms : 2; /* Keep it positive: in a request, 0 means no limit. */
}

/* Days are in the school's time zone, which only an answer of a node gives. So this first asks for
 * the first millisecond of 1970, which needs no search. */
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
    table_deinit(&shown.table);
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
    .summary = "shows the access log: who has read a pupil's data",
    .help = "zhurnalctl reads [--pupil ID] [--reader NAME] [--school ID] [--from DAY]\n"
            "                 [--to DAY] [--summary | --limit COUNT | --all]\n"
            "                 [--person ID --role ROLE]\n"
            "    Shows the access log (who has read which data) of all cluster members,\n"
            "    including refused requests. The newest line comes first, and times are in\n"
            "    the school's time zone. Auditors and heads of schools see people's names;\n"
            "    operators see only ids. You must give --pupil or --reader.\n"
            "\n"
            "    If a cluster member does not answer, the command reports it and exits with\n"
            "    code 3. It also lists removed members, because their access logs may be\n"
            "    missing from the output.\n"
            "  --pupil ID     Shows who has read this pupil's diary or card, a journal page\n"
            "                 or class that includes the pupil, or the whole school. The id\n"
            "                 of a guardian or of a member of the staff finds the reads of\n"
            "                 that person's card, telephone and letters.\n"
            "  --reader NAME  Shows what was read with the certificate of this name, or by\n"
            "                 the person with this id.\n"
            "  --school ID    Shows only this school. Auditors and heads may then give the\n"
            "                 beginning of a surname instead of a person's id.\n"
            "  --from DAY     The first day to show, such as 20260901.\n"
            "  --to DAY       The last day to show.\n"
            "  --summary      Combines all days of one reader and API call into one line.\n"
            "  --limit COUNT  Shows only the newest COUNT lines (default: 100).\n"
            "  --all          Shows all lines.\n"
            "  --person ID --role ROLE\n"
            "                 The school's head on whose behalf a front end (a client\n"
            "                 application) asks.\n",
    .options = options,
    .run = run,
};
