/* zhurnalctl report: runs the reports for a head, a deputy or an inspector. */
#include "cli/client/method.h"
#include "cli/client/names.h"
#include "cli/client/session.h"
#include "cli/common/options.h"
#include "cli/common/progress.h"
#include "cli/school/report_format.h"
#include "documents/printout/person_file.h"
#include "proto/words/words.h"

#include <stdlib.h>
#include <string.h>
#include <unistd.h>

/* ---- report person ---- */

/* Writes the export about one person, as a report's table or as the portal's file for a parent. */

enum { COLUMNS = 10, NUMBER_COLUMN = COLUMNS - 1 };

static const char *const HEADINGS[COLUMNS] = {"Раздел", "День", "Предмет", "Запись", "Содержание",
    "Состояние", "Кто внёс", "Когда", "Событие", "Номер"};

struct taking {
    Zhurnal__V1__ExportPersonRequest *request;
    bool is_html, has_more, has_headings;
    struct person_file file;
    struct report_writer writer;
    struct progress progress;
    int status;
};

/* Returns a text such as «5; Вес: 2», which the caller frees, or NULL if memory runs out. */
static char *details_of(const Zhurnal__V1__PersonItem *item)
{
    char *text = NULL;
    size_t size;
    FILE *out = open_memstream(&text, &size);
    for (size_t i = 0; out != NULL && i < item->n_details; i++) {
        const Zhurnal__V1__PersonDetail *detail = item->details[i];
        (void)fprintf(out, "%s%s%s%s", i > 0 ? "; " : "", detail->label,
            detail->label[0] != '\0' ? ": " : "", detail->text);
    }
    if (out != NULL && fclose(out) != 0) {
        free(text);
        return NULL;
    }
    return text;
}

static int add_row(struct taking *taking, const Zhurnal__V1__PersonItem *item)
{
    char day[WORDS_SIZE];
    char *details = details_of(item);
    const char *texts[NUMBER_COLUMN] = {person_file_section(item->section),
        words_date(item->day, day), item->subject_name, item->title, details,
        person_file_state(item->state), item->author, item->recorded_at, item->kind};
    Zhurnal__V1__Value values[COLUMNS];
    Zhurnal__V1__Value *cells[COLUMNS];
    Zhurnal__V1__Row row = ZHURNAL__V1__ROW__INIT;
    Zhurnal__V1__Row *rows = &row;
    Zhurnal__V1__RunReportResponse part = ZHURNAL__V1__RUN_REPORT_RESPONSE__INIT;
    if (details == NULL) {
        return STATUS_NO_MEMORY;
    }
    for (size_t i = 0; i < COLUMNS; i++) {
        cells[i] = &values[i];
        zhurnal__v1__value__init(cells[i]);
        if (i == NUMBER_COLUMN) {
            values[i].value_case = ZHURNAL__V1__VALUE__VALUE_NUMBER;
            values[i].number = (int64_t)item->index;
        } else if (texts[i][0] != '\0') {
            values[i].value_case = ZHURNAL__V1__VALUE__VALUE_TEXT;
            values[i].text = (char *)(uintptr_t)texts[i];
        }
    }
    row.values = cells;
    row.n_values = COLUMNS;
    part.rows = &rows;
    part.n_rows = 1;
    int status = report_writer_add(&taking->writer, &part);
    free(details);
    return status;
}

static int add_rows(struct taking *taking, const Zhurnal__V1__ExportPersonResponse *answer)
{
    int status = STATUS_OK;
    if (!taking->has_headings) {
        Zhurnal__V1__RunReportResponse first = ZHURNAL__V1__RUN_REPORT_RESPONSE__INIT;
        first.index = answer->index;
        first.columns = (char **)(uintptr_t)HEADINGS;
        first.n_columns = COLUMNS;
        status = report_writer_add(&taking->writer, &first);
        taking->has_headings = true;
    }
    for (size_t i = 0; status == STATUS_OK && i < answer->n_items; i++) {
        status = add_row(taking, answer->items[i]);
    }
    return status;
}

static int take_answer(void *arg, const ProtobufCMessage *message)
{
    struct taking *taking = arg;
    const Zhurnal__V1__ExportPersonResponse *answer = (const void *)message;
    progress_end(&taking->progress);
    taking->status =
        taking->is_html ? person_file_add(&taking->file, answer) : add_rows(taking, answer);
    taking->has_more = person_file_ask_on(taking->request, answer);
    if (taking->has_more) {
        taking->progress.total = answer->index;
        progress_at(&taking->progress, answer->next_after_index);
    }
    return taking->status == STATUS_OK ? EXIT_OK : EXIT_REFUSED;
}

/* Requests all parts of the export, and writes them to standard output. With is_html, `format` is
 * ignored. Returns the exit code, after printing any error. */
static int report_person(struct cli_session *session, Zhurnal__V1__ExportPersonRequest *request,
    enum report_format format, bool is_html)
{
    struct taking taking = {.request = request, .is_html = is_html, .has_more = true};
    const struct method_taker taker = {.take = take_answer, .arg = &taking};
    int code = EXIT_OK;
    person_file_init(&taking.file);
    progress_begin(&taking.progress, "reading", 0);
    report_writer_init(&taking.writer, is_html ? REPORT_TABLE : format, stdout);
    while (code == EXIT_OK && taking.has_more) {
        code = method_call(session, &request->base, &taker);
    }
    progress_end(&taking.progress);
    int status = report_writer_end(&taking.writer);
    status = taking.status != STATUS_OK ? taking.status : status;
    if (code == EXIT_OK && is_html) {
        status = person_file_write(&taking.file, stdout);
    }
    person_file_deinit(&taking.file);
    if (status != STATUS_OK && !reader_has_left()) {
        say("the export cannot be written: %s", status_text(status));
        return EXIT_REFUSED;
    }
    return code;
}

/* ---- the options ---- */

enum { ARGUMENTS_MAX = 16, DECIMAL = 10 };

static struct {
    Zhurnal__V1__Actor actor;
    uint64_t school, min_index;
    struct max_age max_age;
    enum report_format format;
    bool is_html;
} asked = {.actor = ZHURNAL__V1__ACTOR__INIT};

static Zhurnal__V1__Actor *actor(void)
{
    return asked.actor.person != 0 || asked.actor.role != 0 ? &asked.actor : NULL;
}

/* ---- all reports ---- */

static int show_list(void *arg, const ProtobufCMessage *message)
{
    const Zhurnal__V1__ListReportsResponse *list = (const void *)message;
    struct cli_table table;
    (void)arg;
    table_init(&table, "name\targuments\ttitle");
    for (size_t i = 0; i < list->n_reports; i++) {
        const Zhurnal__V1__Report *report = list->reports[i];
        char arguments[256] = "";
        for (size_t k = 0, used = 0; k < report->n_parameters && used < sizeof arguments; k++) {
            used += (size_t)snprintf(arguments + used, sizeof arguments - used, "%s%s=…",
                k > 0 ? " " : "", report->parameters[k]->name);
        }
        table_add(&table, "%s\t%s\t%s", report->name, arguments, report->title);
    }
    int status = table_write(&table, stdout);
    table_deinit(&table);
    return status == STATUS_OK ? EXIT_OK : EXIT_REFUSED;
}

static int list_reports(struct cli_session *session)
{
    Zhurnal__V1__ListReportsRequest request = ZHURNAL__V1__LIST_REPORTS_REQUEST__INIT;
    const struct method_taker taker = {.take = show_list};
    request.actor = actor();
    request.school = asked.school;
    request.min_index = asked.min_index;
    return method_call(session, &request.base, asked.format == REPORT_JSON ? NULL : &taker);
}

/* ---- one report ---- */

static int show_part(void *arg, const ProtobufCMessage *message)
{
    int status = report_writer_add(arg, (const Zhurnal__V1__RunReportResponse *)message);
    return status == STATUS_OK ? EXIT_OK : EXIT_REFUSED;
}

static int find_name(struct cli_session *session, enum names_of of, const char *text,
    Zhurnal__V1__Argument *argument)
{
    Zhurnal__V1__GetSchoolRequest school = ZHURNAL__V1__GET_SCHOOL_REQUEST__INIT;
    uint64_t id = 0;
    school.actor = actor();
    school.school = asked.school;
    school.min_index = asked.min_index;
    int code = names_find(session, &school, of, text, &id);
    argument->value = (int64_t)id;
    return code;
}

/* Parses an argument such as "from=20260901". Returns the exit code, after printing any error. */
static int take_argument(struct cli_session *session, char *text, Zhurnal__V1__Argument *argument)
{
    char *equals = strchr(text, '=');
    char *end;
    if (equals == NULL || equals == text) {
        say("an argument is NAME=VALUE, as in from=20260901, not '%s'", text);
        return EXIT_WRONG_USE;
    }
    *equals = '\0';
    zhurnal__v1__argument__init(argument);
    argument->name = text;
    if (strcmp(text, "class") == 0) {
        return find_name(session, NAMES_OF_CLASSES, equals + 1, argument);
    }
    if (strcmp(text, "period") == 0) {
        return find_name(session, NAMES_OF_PERIODS, equals + 1, argument);
    }
    argument->value = strtoll(equals + 1, &end, DECIMAL);
    const bool is_number = end != equals + 1 && *end == '\0';
    if (!is_number && (strcmp(text, "person") == 0 || strcmp(text, "guardian") == 0)) {
        say("%s is an id, not '%s': zhurnalctl call ListPersons shows the ids", text, equals + 1);
        return EXIT_WRONG_USE;
    }
    if (!is_number) {
        say("%s is a number, and a day is written 20261123, not '%s'. Without NAME, report lists "
            "the arguments",
            text, equals + 1);
        return EXIT_WRONG_USE;
    }
    return EXIT_OK;
}

static int run_report(struct cli_session *session, int argc, char **argv)
{
    Zhurnal__V1__RunReportRequest request = ZHURNAL__V1__RUN_REPORT_REQUEST__INIT;
    Zhurnal__V1__Argument arguments[ARGUMENTS_MAX];
    Zhurnal__V1__Argument *list[ARGUMENTS_MAX];
    struct report_writer writer;
    const struct method_taker taker = {.take = show_part, .arg = &writer};
    for (int i = 1; i < argc; i++) {
        list[i - 1] = &arguments[i - 1];
        int taken = take_argument(session, argv[i], &arguments[i - 1]);
        if (taken != EXIT_OK) {
            return taken;
        }
    }
    request.actor = actor();
    request.school = asked.school;
    request.min_index = asked.min_index;
    request.name = argv[0];
    request.arguments = list;
    request.n_arguments = (size_t)argc - 1;
    report_writer_init(&writer, asked.format, stdout);
    int code = method_call(session, &request.base, &taker);
    if (code != EXIT_OK) {
        report_book_deinit(&writer.book); /* A partial workbook would look complete. */
    }
    int status = report_writer_end(&writer);
    if (status != STATUS_OK && !reader_has_left()) {
        say("the report cannot be written: %s", status_text(status));
        return EXIT_REFUSED;
    }
    return code;
}

/* Exports a person's data. That has its own call, because it can be longer than any report. */
static int run_person(struct cli_session *session, int argc, char **argv)
{
    Zhurnal__V1__ExportPersonRequest request = ZHURNAL__V1__EXPORT_PERSON_REQUEST__INIT;
    for (int i = 1; i < argc; i++) {
        Zhurnal__V1__Argument argument;
        int taken = take_argument(session, argv[i], &argument);
        if (taken != EXIT_OK) {
            return taken;
        }
        if (strcmp(argument.name, "person") == 0) {
            request.person = (uint64_t)argument.value;
        } else if (strcmp(argument.name, "guardian") == 0) {
            request.guardian = (uint64_t)argument.value;
        } else {
            say("report person takes person=ID and guardian=ID, not '%s'", argument.name);
            return EXIT_WRONG_USE;
        }
    }
    if (request.person == 0) {
        say("about whom? give person=ID; zhurnalctl call ListPersons shows the ids");
        return EXIT_WRONG_USE;
    }
    request.actor = actor();
    request.school = asked.school;
    request.min_index = asked.min_index;
    return report_person(session, &request, asked.format, asked.is_html);
}

static int run(const struct context *context, int argc, char **argv)
{
    static struct cli_session session;
    if (asked.school == 0) {
        say("of which school? give --school ID");
        return EXIT_WRONG_USE;
    }
    if (asked.format == REPORT_XLSX && (argc == 0 || isatty(STDOUT_FILENO))) {
        say("a workbook needs a report and a file, as in: report NAME … -o xlsx > report.xlsx");
        return EXIT_WRONG_USE;
    }
    bool is_person = argc > 0 && strcmp(argv[0], "person") == 0;
    if (asked.is_html && !is_person) {
        say("-o html is for the export about a person, as in: report person person=ID -o html");
        return EXIT_WRONG_USE;
    }
    static struct context with_format; /* This command parses -o itself. */
    with_format = *context;
    with_format.json = argc == 0 && asked.format == REPORT_JSON;
    int code = session_open(&session, &with_format);
    if (code == EXIT_OK) {
        session.max_age = asked.max_age;
        code = argc == 0 ? list_reports(&session)
            : is_person  ? run_person(&session, argc, argv)
                         : run_report(&session, argc, argv);
        session_close(&session);
    }
    return code;
}

static bool take_format(void *arg, const char *text)
{
    static const char *const names[] = {[REPORT_TABLE] = "table",
        [REPORT_JSON] = "json",
        [REPORT_CSV] = "csv",
        [REPORT_XLSX] = "xlsx"};
    asked.is_html = strcmp(text, "html") == 0;
    for (unsigned i = 0; i < sizeof names / sizeof *names; i++) {
        if (strcmp(text, names[i]) == 0) {
            *(enum report_format *)arg = (enum report_format)i;
            return true;
        }
    }
    if (!asked.is_html) {
        say("-o is table, json, csv or xlsx, not '%s'", text);
    }
    return asked.is_html;
}

static const struct option_row options[] = {
    {"school", .number = &asked.school, .low = 1},
    {"min-index", .number = &asked.min_index, .low = 1},
    {"max-age", .take = session_take_max_age, .arg = &asked.max_age},
    {"output", .take = take_format, .arg = &asked.format},
    {"o", .take = take_format, .arg = &asked.format},
    OPTIONS_ACTOR(asked.actor),
    {0},
};

const struct command report_command = {
    .name = "report",
    .summary = "runs a report, or lists the available reports",
    .help = "zhurnalctl report --school ID [NAME [ARGUMENT=VALUE]...]\n"
            "                  [-o table|json|csv|xlsx|html] [--min-index INDEX]\n"
            "                  [--max-age TIME] [--person ID --role ROLE]\n"
            "    Runs the report NAME. Without NAME it lists the reports and their arguments.\n"
            "    Write a day as 20261123, a class as its id or as 7Б, and a period as its id\n"
            "    or as quarter-2, trimester-1, half-year-1 or year.\n"
            "      zhurnalctl report --school 77 timeliness from=20260901 to=20261231\n"
            "      zhurnalctl report --school 77 sheet class=7Б period=quarter-2\n"
            "\n"
            "    The report \"person\" contains all that the journal stores about one person,\n"
            "    and nothing about other children. With guardian=ID it also contains that\n"
            "    guardian's own letters and requests about the pupil. Without guardian=ID the\n"
            "    report contains no data of any guardian.\n"
            "      zhurnalctl report --school 77 person person=41 guardian=31 -o html\n"
            "  -o html            Writes the report \"person\" as a page for a parent.\n"
            "  -o csv             Writes CSV for Excel: UTF-8, semicolons, decimal comma.\n"
            "  -o xlsx            Writes an Excel workbook to standard output.\n"
            "  --min-index INDEX  Waits until the node has applied the log up to INDEX.\n"
            "  --max-age TIME     Skips a node whose data may be older than TIME.\n"
            "  --person ID --role ROLE\n"
            "                     The person on whose behalf a front end (a client\n"
            "                     application) asks; auditors do not need these options. The\n"
            "                     school's head may run all reports, a deputy all except\n"
            "                     \"retention\" and \"access\", and class teachers those about\n"
            "                     their own class.\n",
    .options = options,
    .operands_max = 1 + ARGUMENTS_MAX,
    .usual_caller = "auditor",
    .run = run,
};
