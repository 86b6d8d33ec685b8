/* zhurnalctl import: loads a school's lists by documents/import/, or takes a load back. */
#include "cli/school/import/import.h"

#include "base/time/wall_clock.h"
#include "cli/common/json_out.h"
#include "cli/school/import/calls.h"
#include "cli/school/import/files.h"
#include "cli/school/import/show.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { ANSWERS_MAX = 4096 };

struct import {
    struct import_request request;
    struct context context;
    char caller[ENDPOINT_SIZE];
    struct cli_session session;
    struct import_files files;
    json_t *answers;
    struct lists *lists;
    uint64_t head;
};

/* ---- the plan ---- */

static int take_answers(struct import *import)
{
    import->answers = json_object();
    for (size_t i = 0; i < import->request.answer_count; i++) {
        const char *text = import->request.answers[i];
        const char *value = strchr(text, '=');
        if (value == NULL ||
            json_object_setn_new(
                import->answers, text, (size_t)(value - text), json_string(value + 1)) != 0) {
            say("--answer takes KEY=VALUE, as a question shows it: %s", text);
            return EXIT_WRONG_USE;
        }
    }
    return EXIT_OK;
}

/* Begins anew. founds: without the journal. */
static int begin(struct import *import, bool founds)
{
    const struct import_request *request = &import->request;
    lists_free(import->lists);
    import->lists = lists_new(&(struct lists_options){.school = request->school,
        .founds = founds,
        .is_large = request->large,
        .takes_back = request->undo || request->lists_loads,
        .now_ms = wall_clock_ms(),
        .answers = import->answers});
    if (import->lists == NULL) {
        return import_status(STATUS_NO_MEMORY);
    }
    return import->files.count == 0
        ? EXIT_OK
        : import_status(lists_read(import->lists, import->files.at, import->files.count));
}

static void show_tables(const struct import *import, const json_t *preview)
{
    if (import->request.dry_run && !import->request.quiet && !import->context.json) {
        import_show_tables(preview);
    }
}

static int refuse(const struct import *import, const json_t *preview)
{
    import_show_refusal(preview, import->request.path);
    if (import->context.json && !import->request.quiet) {
        (void)import_show_json(preview);
    }
    return EXIT_REFUSED;
}

/* Checks all that needs no node. */
static int check(struct import *import)
{
    int code = import_files_read(&import->files, import->request.path, import->request.large);
    code = code == EXIT_OK ? begin(import, true) : code;
    code = code == EXIT_OK ? import_status(lists_compare(import->lists)) : code;
    if (code != EXIT_OK) {
        return code;
    }
    import->request.school = lists_school(import->lists);
    import->head = lists_founding(import->lists)->head;
    if (lists_is_ready(import->lists)) {
        return EXIT_OK;
    }
    json_t *preview = lists_preview(import->lists);
    show_tables(import, preview);
    import_show_doubts(preview, false);
    code = refuse(import, preview);
    json_decref(preview);
    return code;
}

/* ---- the founder's part ---- */

static void say_founded(const struct import *import, bool is_new)
{
    const struct lists_founding *founding = lists_founding(import->lists);
    const char *verb = import->request.dry_run ? "would be" : "are";
    if (is_new && founding->name == NULL) {
        say("warning: the file does not name the school, so it is «Школа № %" PRIu64
            "». --answer name=… gives another name",
            import->request.school);
    }
    if (is_new && !founding->names_head) {
        say("warning: the file names no head, so the head is a new person, whose name is to be "
            "corrected in the portal. --answer head=SOURCEDID appoints one of its users");
    }
    if (import->request.quiet) {
        return;
    }
    if (import->context.json) {
        json_t *founded = json_pack("{so so}", "school", json_out_decimal(import->request.school),
            "head", json_out_decimal(import->head));
        (void)json_dumpf(founded, stdout, 0); /* This line is released with spaces. */
        (void)putchar('\n');
        json_decref(founded);
    } else if (import->head == 0) {
        printf("the school %" PRIu64 " is in the journal already\n", import->request.school);
    } else {
        printf("the school %" PRIu64 " and its head, person %" PRIu64 ", %s in the journal\n",
            import->request.school, import->head, verb);
    }
}

static int found(struct import *import)
{
    const size_t count = lists_entry_count(import->lists);
    struct import_progress progress = {0};
    bool is_new = false;
    int code = EXIT_OK;
    for (size_t i = 0; i < count && code == EXIT_OK; i++) {
        const struct lists_entry *entry = lists_entry(import->lists, i);
        const bool stands = import_stands(&import->session, entry);
        if (i == 0) { /* It registers the school. The others appoint heads. */
            is_new = !stands;
        } else if (!is_new && !lists_founding(import->lists)->names_head) {
            import->head = stands ? import->head : 0; /* A class list appoints no second head. */
            break;
        }
        progress.wanted = progress.events + 1;
        code = stands || import->request.dry_run
            ? EXIT_OK
            : import_record(&import->session, entry, &progress);
    }
    if (code == EXIT_OK) {
        say_founded(import, is_new);
    }
    return code;
}

/* ---- the school's part ---- */

static int record(struct import *import, json_t *preview)
{
    struct import_progress progress = {
        .wanted = (size_t)json_integer_value(json_object_get(preview, "events"))};
    int code = EXIT_OK;
    for (size_t i = 0; i < lists_entry_count(import->lists) && code == EXIT_OK; i++) {
        code = import_record(&import->session, lists_entry(import->lists, i), &progress);
    }
    (void)json_object_set_new(preview, "recorded", json_integer((json_int_t)progress.events));
    if (!import->request.quiet && !import->context.json) {
        printf("%zu events recorded in %zu entries\n", progress.events, progress.entries);
    }
    return code;
}

static int show_and_record(struct import *import, json_t *preview)
{
    const struct import_request *request = &import->request;
    const bool has_faults = json_integer_value(json_object_get(preview, "fault_count")) > 0;
    show_tables(import, preview);
    int code = request->quiet || import->context.json || has_faults
        ? EXIT_OK
        : import_show_plan(preview, request->undo);
    import_show_doubts(preview, request->undo);
    if (!lists_is_ready(import->lists)) {
        return refuse(import, preview);
    }
    code = code == EXIT_OK && !request->dry_run ? record(import, preview) : code;
    if (import->context.json && !request->quiet) {
        const int shown = import_show_json(preview);
        code = code == EXIT_OK ? shown : code;
    }
    return code;
}

static int load(struct import *import)
{
    const struct import_request *request = &import->request;
    int code = begin(import, false);
    /* Without a file any id will do, until the log has told the head's. */
    code = code == EXIT_OK ? import_read_journal(&import->session, import->lists,
                                 import->head != 0 ? import->head : UINT64_MAX)
                           : code;
    if (code == EXIT_OK && !request->lists_loads) {
        code = import_status(request->undo ? lists_take_back(import->lists, request->load)
                                           : lists_compare(import->lists));
    }
    if (code != EXIT_OK) {
        return code;
    }
    json_t *value =
        request->lists_loads ? lists_loads(import->lists) : lists_preview(import->lists);
    code = value == NULL        ? import_status(STATUS_NO_MEMORY)
        : !request->lists_loads ? show_and_record(import, value)
        : import->context.json  ? import_show_json(value)
                                : import_show_loads(value);
    json_decref(value);
    return code;
}

/* ---- the command ---- */

static int with_session(struct import *import)
{
    struct import_request *request = &import->request;
    int code = session_open(&import->session, &import->context);
    if (code != EXIT_OK) {
        return code;
    }
    const struct identity *identity = tls_context_identity(import->session.tls);
    if (request->school == 0 && identity->school_count == 1) {
        request->school = identity->schools[0];
    }
    if (request->school == 0) {
        say("name the school by --school ID");
        code = EXIT_WRONG_USE;
    } else {
        code = request->found ? found(import) : load(import);
    }
    session_close(&import->session);
    return code;
}

static void import_free(struct import *import)
{
    lists_free(import->lists);
    import_files_free(&import->files);
    json_decref(import->answers);
}

int import_peek(const struct import_request *request, uint64_t *school, char name[IMPORT_NAME_SIZE])
{
    struct import import = {.request = *request};
    int code = take_answers(&import);
    code = code == EXIT_OK ? check(&import) : code;
    if (code == EXIT_OK) {
        const char *named = lists_founding(import.lists)->name;
        *school = import.request.school;
        (void)snprintf(name, IMPORT_NAME_SIZE, "%s", named != NULL ? named : "");
    }
    import_free(&import);
    return code;
}

int import_run(const struct context *context, const struct import_request *request)
{
    struct import import = {.request = *request, .context = *context};
    int code = take_answers(&import);
    code = code == EXIT_OK && request->path != NULL ? check(&import) : code;
    (void)snprintf(import.caller, sizeof import.caller, "school-%" PRIu64, import.request.school);
    import.context.usual = request->found ? "founder" : import.caller;
    code = code == EXIT_OK ? with_session(&import) : code;
    if (request->head_out != NULL) {
        *request->head_out = import.head;
    }
    import_free(&import);
    return code;
}

static struct import_request given;
static const char *answers[ANSWERS_MAX];

static bool take_answer(void *arg, const char *text)
{
    (void)arg;
    if (given.answer_count == ANSWERS_MAX) {
        say("at most %d answers can be given: mend the file instead", (int)ANSWERS_MAX);
        return false;
    }
    answers[given.answer_count++] = text;
    given.answers = answers;
    return true;
}

static int run(const struct context *context, int argc, char **argv)
{
    struct error err;
    if (given.found + given.undo + given.lists_loads > 1 || (given.lists_loads && argc > 0)) {
        say("--found, --undo and --loads exclude each other, and --loads takes no file");
        return EXIT_WRONG_USE;
    }
    if (given.undo && argc > 0 &&
        option_rows_number("undo", argv[0], 1, 0, &given.load, &err) != STATUS_OK) {
        say("--undo takes the number of a load, which 'zhurnalctl import --loads' shows");
        return EXIT_WRONG_USE;
    }
    if (!given.undo && !given.lists_loads && argc == 0) {
        say("name a JSON file, a table, a zip, or a directory of CSV files: see 'zhurnalctl import "
            "--help'");
        return EXIT_WRONG_USE;
    }
    given.path = given.undo || given.lists_loads ? NULL : argv[0];
    return import_run(context, &given);
}

static const struct option_row options[] = {
    {"found", .flag = &given.found},
    {"dry-run", .flag = &given.dry_run},
    {"school", .number = &given.school, .low = 1},
    {"answer", .take = take_answer},
    {"large", .flag = &given.large},
    {"loads", .flag = &given.lists_loads},
    {"undo", .flag = &given.undo},
    {0},
};

const struct command import_command = {
    .name = "import",
    .summary = "brings a school, or one of its lists, into the journal",
    .help = "zhurnalctl import FILE | DIRECTORY [--found] [--dry-run] [--school ID]\n"
            "                  [--answer KEY=VALUE]... [--large]\n"
            "zhurnalctl import --loads [--school ID]\n"
            "zhurnalctl import --undo [LOAD] [--dry-run] [--school ID]\n"
            "    Reads a list of people (xlsx, xls, CSV), or a whole school: one JSON file,\n"
            "    or a directory or zip with orgs.csv, users.csv, classes.csv …, also as\n"
            "    OneRoster 1.1 or 1.2. It checks all of it first and names each faulty line.\n"
            "    Then it says by name what is new, changed, moved, missing or doubtful, and\n"
            "    records what the journal lacks. A second run changes nothing.\n"
            "  --found      records only the school itself and its head, as the founder:\n"
            "                   zhurnalctl --as founder import school.json --found\n"
            "                   zhurnalctl --as frontend import school.json\n"
            "  --dry-run    shows each table as it would be recorded, and its choices\n"
            "  --school ID  instead of the sourcedId in orgs\n"
            "  --answer KEY=VALUE\n"
            "               answers a question of the preview. Also: class=5А for a list\n"
            "               without classes, day=DATE for newcomers and moves, moves=yes\n"
            "  --large      takes files a hundred times as large, such as an export\n"
            "  --loads      lists the loads that can be taken back\n"
            "  --undo       takes a load back, the newest by default, and says what stays\n",
    .options = options,
    .operands_max = 1,
    .run = run,
};
