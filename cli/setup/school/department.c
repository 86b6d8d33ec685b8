/* zhurnalctl department: sets the department of education, and shows the totals of all schools. */
#include "base/civil_day.h"
#include "base/wall_clock.h"
#include "cli/client/document_fetch.h"
#include "cli/common/command.h"
#include "cli/common/copy_out.h"
#include "cli/common/json_out.h"
#include "cli/common/moment.h"
#include "cli/common/options.h"
#include "cli/common/table.h"
#include "cli/common/text.h"
#include "cli/setup/school/school.h"
#include "documents/export/totals_book.h"
#include "proto/codec/draft_builder.h"
#include "proto/credentials/credential_entry.h"
#include "proto/feature_levels.h"
#include "proto/short_names.h"
#include <zhurnal/v1/report.pb-c.h>

#include <errno.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

/* ---- department add and withdraw ---- */

/* `add` and `withdraw` may be repeated. They print any error, and return an exit code. */

/* Lower numbers are left free for schools that have such a number in their name. */
enum { USUAL_NUMBER = 1000 };

/* The state of the journal before the command. */
struct found {
    uint64_t department; /* 0: no school is the department. */
    uint64_t named;      /* The school with the wanted number, or else the wanted name. 0: none. */
    uint64_t free_number;
};

static int read_schools(
    struct district_directory *district, const struct school_wish *wish, struct found *found)
{
    struct rpc_answer answer;
    int code = district_complete(district);
    code = code == EXIT_OK ? district_connect(district) : code;
    code = code == EXIT_OK ? school_list_all(district, &answer) : code;
    if (code != EXIT_OK) {
        return code;
    }
    const Zhurnal__V1__ListSchoolsResponse *all = (const void *)answer.message;
    *found = (struct found){.free_number = USUAL_NUMBER};
    for (size_t i = 0; i < all->n_schools; i++) {
        const Zhurnal__V1__ListedSchool *listed = all->schools[i];
        const bool is_named = wish->school != 0
            ? listed->school == wish->school
            : wish->name != NULL && school_has_name(listed, wish->name);
        found->named = is_named ? listed->school : found->named;
        if (listed->department && (found->department == 0 || is_named)) {
            found->department = listed->school;
        }
        found->free_number += listed->school == found->free_number; /* The list is sorted. */
    }
    rpc_answer_deinit(&answer);
    return EXIT_OK;
}

static int record(const struct district_directory *district, uint64_t school, bool is_named)
{
    Zhurnal__V1__DepartmentNamed named = ZHURNAL__V1__DEPARTMENT_NAMED__INIT;
    Zhurnal__V1__DepartmentWithdrawn withdrawn = ZHURNAL__V1__DEPARTMENT_WITHDRAWN__INIT;
    struct draft_builder builder;
    draft_builder_init(&builder, school);
    uuid7(wall_clock_ms(), builder.id);
    builder.event.day = credential_entry_day();
    if (is_named) {
        builder.event.kind_case = KIND(DEPARTMENT_NAMED);
        builder.event.department_named = &named;
    } else {
        builder.event.kind_case = KIND(DEPARTMENT_WITHDRAWN);
        builder.event.department_withdrawn = &withdrawn;
    }
    return school_append(district, "founder", &builder.request, GRPC_OK);
}

static int record_naming(const struct district_directory *district, uint64_t school)
{
    return record(district, school, true);
}

static int choose_school(
    const struct district_directory *district, const struct found *found, struct school_wish *wish)
{
    const uint32_t level = leader_group(&district->cluster)->level;
    const bool names_one = wish->school != 0 || wish->name != NULL;
    if (level < LEVEL_OF_SECOND_YEAR) {
        say("a department needs feature level %d, and the cluster has level %" PRIu32
            ". Upgrade all nodes, and run zhurnalctl level raise",
            LEVEL_OF_SECOND_YEAR, level);
        return EXIT_REFUSED;
    }
    if (found->department != 0 && names_one && found->named != found->department) {
        say("the district has a department already, under the number %" PRIu64
            ". To rename it, use zhurnalctl school change. To replace it, run zhurnalctl "
            "department withdraw first",
            found->department);
        return EXIT_REFUSED;
    }
    const uint64_t known = found->department != 0 ? found->department : found->named;
    if (known == 0 && (wish->name == NULL || wish->zone == NULL || wish->head == NULL)) {
        say("a new department needs --name, --zone and --head: see 'zhurnalctl department --help'");
        return EXIT_WRONG_USE;
    }
    wish->school = known != 0 ? known : wish->school != 0 ? wish->school : found->free_number;
    return EXIT_OK;
}

static int department_add(const struct context *context, const struct school_wish *given)
{
    static struct district_directory district;
    struct school_wish wish = *given;
    struct found found = {0};
    int code = district_enter(&district, context, false);
    code = code == EXIT_OK ? read_schools(&district, &wish, &found) : code;
    code = code == EXIT_OK ? choose_school(&district, &found, &wish) : code;
    district_leave(&district);
    wish.when_registered = found.department == 0 ? record_naming : NULL;
    code = code == EXIT_OK ? school_add(context, &wish) : code;
    if (code == EXIT_OK && !context->json) {
        printf("%s\n"
               "Give its head the address, the login and the code: no public list has them.\n"
               "She sees the table of all schools, and adds her colleagues under «Сотрудники».\n",
            found.department != 0 ? "This was the department already." : "This is the department.");
    }
    return code;
}

/* If school is 0, withdraws whichever school is the department. */
static int department_withdraw(const struct context *context, uint64_t school)
{
    static struct district_directory district;
    struct found found = {0};
    int code = district_enter(&district, context, false);
    code = code == EXIT_OK
        ? read_schools(&district, &(struct school_wish){.school = school}, &found)
        : code;
    const uint64_t id = school == 0 || school == found.department ? found.department : 0;
    code = code == EXIT_OK && id != 0 ? record(&district, id, false) : code;
    district_leave(&district);
    if (code != EXIT_OK) {
        return code;
    }
    if (context->json) {
        return json_out_print(json_pack(
            "{so* sb}", "school", id != 0 ? json_out_decimal(id) : NULL, "changed", id != 0));
    }
    if (id == 0) {
        printf("There is no %sdepartment, so nothing has changed.\n", school != 0 ? "such " : "");
    } else {
        printf("School %" PRIu64 " is no longer the department, and appears in the public list.\n"
               "To close it: zhurnalctl school close --school %" PRIu64 " --why TEXT\n"
               "To undo this: zhurnalctl department add --school %" PRIu64 "\n",
            id, id, id);
    }
    return EXIT_OK;
}

/* ---- department table ---- */

#define CELL(name) ZHURNAL__V1__TOTALS_CELL__VALUE_##name

enum { HUNDRED = 100, TEN = 10 };

static void show_progress(const void *arg, struct progress *progress)
{
    const Zhurnal__V1__GetTotalsResponse *table = ((const struct totals_book *)arg)->table;
    if (table != NULL) {
        progress->what = "counting";
        progress->unit = "schools";
        progress->total = table->n_rows;
        progress_at(progress, table->n_rows - table->waiting);
    }
}

/* ---- JSON ---- */

static json_t *json_of_cell(const Zhurnal__V1__TotalsCell *cell)
{
    switch ((int)cell->value_case) {
    case CELL(NUMBER):
        return json_integer(cell->number);
    case CELL(DECIMAL):
        return json_real((double)cell->decimal / HUNDRED);
    case CELL(TEXT):
        return json_out_text(cell->text);
    default:
        return json_null();
    }
}

static int print_json_row(
    const Zhurnal__V1__GetTotalsResponse *table, const Zhurnal__V1__TotalsRow *row)
{
    char day[CIVIL_DAY_TEXT_SIZE];
    json_t *values = json_object();
    json_t *hidden = json_array();
    int failures = 0;
    for (size_t i = 0; i < table->n_columns; i++) {
        const char *name = table->columns[i]->name;
        failures += json_object_set_new(values, name, json_of_cell(row->cells[i])) != 0;
        failures += row->cells[i]->value_case == CELL(HIDDEN) &&
            json_array_append_new(hidden, json_out_text(name)) != 0;
    }
    json_t *line = json_pack("{so so ss sI sb so so}", "school",
        row == table->sum ? json_null() : json_out_decimal(row->school), "name",
        json_out_text(row->name), "day", civil_day_text(row->day, day), "asOfMs",
        (json_int_t)row->as_of_ms, "failed", row->failed, "values", values, "hidden", hidden);
    if (failures > 0) {
        json_decref(line);
    }
    return json_out_print(failures > 0 ? NULL : line);
}

static int print_json(const Zhurnal__V1__GetTotalsResponse *table)
{
    int code = print_json_row(table, table->sum);
    for (size_t i = 0; i < table->n_rows && code == EXIT_OK; i++) {
        code = print_json_row(table, table->rows[i]);
    }
    return code;
}

/* ---- for a terminal ---- */

/* Columns are numbered, because their headings would make the table far wider than a terminal. */
static void put_head(FILE *line, const Zhurnal__V1__GetTotalsResponse *table,
    const Zhurnal__V1__TotalsSection *section)
{
    (void)fputs("Школа", line);
    for (size_t i = 0; i < section->n_columns; i++) {
        const bool is_text = table->columns[section->columns[i]]->totals_kind ==
            ZHURNAL__V1__TOTALS_KIND__TOTALS_KIND_TEXT;
        (void)fprintf(line, "\t%s(%zu)", is_text ? "" : ">", i + 1);
    }
}

/* text_write() also removes tabs, because a tab would begin the next cell. */
static void put_row(
    FILE *line, const Zhurnal__V1__TotalsRow *row, const Zhurnal__V1__TotalsSection *section)
{
    text_write(row->name, strlen(row->name), line);
    for (size_t i = 0; i < section->n_columns; i++) {
        const struct spreadsheet_value value = totals_book_value(row->cells[section->columns[i]]);
        (void)fputc('\t', line);
        if (value.kind == SPREADSHEET_TEXT) {
            text_write(value.text, strlen(value.text), line);
        } else if (value.kind == SPREADSHEET_NUMBER) {
            (void)fprintf(line, "%" PRId64, value.number);
        } else {
            (void)fprintf(
                line, "%" PRId64 ",%" PRId64, value.number / HUNDRED, value.number % HUNDRED / TEN);
        }
    }
}

/* Line 0 has the headings, and line 1 the sums. The caller frees the result. NULL: no memory. */
static char *make_line(const Zhurnal__V1__GetTotalsResponse *table,
    const Zhurnal__V1__TotalsSection *section, size_t number)
{
    char *text = NULL;
    size_t size;
    FILE *line = open_memstream(&text, &size);
    if (line == NULL) {
        return NULL;
    }
    if (number == 0) {
        put_head(line, table, section);
    } else {
        put_row(line, number == 1 ? table->sum : table->rows[number - 2], section);
    }
    if (fclose(line) != 0) {
        free(text);
        return NULL;
    }
    return text;
}

static void print_text(const char *text)
{
    text_wrap(text, strlen(text), 0, text_columns(stdout), stdout);
}

static bool print_section(
    const Zhurnal__V1__GetTotalsResponse *table, const Zhurnal__V1__TotalsSection *section)
{
    struct cli_table lines = {0};
    const char *group = "";
    bool has_memory = true;
    (void)putchar('\n');
    print_text(section->title);
    for (size_t i = 0; i < section->n_columns; i++) {
        const Zhurnal__V1__TotalsColumn *column = table->columns[section->columns[i]];
        if (column->group[0] != '\0' && strcmp(column->group, group) != 0) {
            (void)fputs("  ", stdout);
            print_text(column->group);
        }
        group = column->group;
        printf("  %s(%zu) ", group[0] != '\0' ? "  " : "", i + 1);
        print_text(column->heading);
    }
    for (size_t i = 0; i < table->n_rows + 2 && has_memory; i++) {
        char *text = make_line(table, section, i);
        has_memory = text != NULL;
        if (has_memory && i == 0) {
            table_init(&lines, text);
        } else if (has_memory) {
            table_add(&lines, "%s", text);
        }
        free(text);
    }
    has_memory = has_memory && table_write(&lines, stdout) != STATUS_NO_MEMORY;
    table_deinit(&lines);
    print_text(section->explanation);
    return has_memory;
}

static int print_sections(const struct totals_book *book)
{
    char title[TOTALS_BOOK_TITLE_SIZE];
    print_text(totals_book_title(book, title));
    print_text(TOTALS_BOOK_LEGEND);
    for (size_t i = 0; i < book->table->n_sections; i++) {
        if (!print_section(book->table, book->table->sections[i])) {
            say("out of memory");
            return EXIT_REFUSED;
        }
    }
    return EXIT_OK;
}

/* ---- any form ---- */

static int print_book(const struct totals_book *book)
{
    struct error err;
    FILE *file;
    if (totals_book_finish(book, &file, &err) != STATUS_OK) {
        return say_error(&err);
    }
    if (!copy_out(file, stdout)) {
        say("the workbook cannot be written: %s", strerrordesc_np(errno));
        return EXIT_REFUSED;
    }
    return EXIT_OK;
}

static int say_failed(const Zhurnal__V1__GetTotalsResponse *table)
{
    int code = EXIT_OK;
    for (size_t i = 0; i < table->n_rows; i++) {
        if (table->rows[i]->failed) {
            say("school %" PRIu64 " could not be counted, and the node's log says why. Use another "
                "node",
                table->rows[i]->school);
            code = EXIT_REFUSED;
        }
    }
    return code;
}

/* Asks until all schools are counted, and prints the table. Returns the exit code, which is
 * EXIT_REFUSED if the table lacks a school. */
static int department_table_print(
    const struct context *context, Zhurnal__V1__GetTotalsRequest *request, bool is_book)
{
    static struct cli_session session;
    struct totals_book book;
    int code = session_open(&session, context);
    if (code != EXIT_OK) {
        return code;
    }
    totals_book_init(&book, request);
    code = document_fetch(&session, &book.calls, show_progress, &book);
    session_close(&session);
    if (code == EXIT_OK) {
        code = is_book      ? print_book(&book)
            : context->json ? print_json(book.table)
                            : print_sections(&book);
    }
    code = code == EXIT_OK ? say_failed(book.table) : code;
    totals_book_deinit(&book);
    return code;
}

/* ---- the command line ---- */

static struct {
    struct school_wish wish;
    const char *day, *format;
    Zhurnal__V1__Actor actor;
} asked = {.format = "table", .actor = ZHURNAL__V1__ACTOR__INIT};

static bool describes_department(void)
{
    const struct school_wish *wish = &asked.wish;
    return wish->name != NULL || wish->zone != NULL || wish->head != NULL || wish->login != NULL ||
        wish->new_code || wish->new_card;
}

static int run_table(const struct context *context)
{
    Zhurnal__V1__GetTotalsRequest request = ZHURNAL__V1__GET_TOTALS_REQUEST__INIT;
    const bool is_book = strcmp(asked.format, "xlsx") == 0;
    if (asked.day != NULL && !moment_parse_day(asked.day, &request.day)) {
        say("--day is a day such as 2027-02-10, not '%s'", asked.day);
        return EXIT_WRONG_USE;
    }
    if (is_book && isatty(STDOUT_FILENO)) {
        say("a workbook needs a file, as in: department table -o xlsx > schools.xlsx");
        return EXIT_WRONG_USE;
    }
    request.school = asked.wish.school;
    request.actor = asked.actor.person != 0 ? &asked.actor : NULL;
    return department_table_print(context, &request, is_book);
}

static int run(const struct context *given, int argc, char **argv)
{
    static struct context context; /* A copy, because this command parses -o itself. */
    const char *verb = argc > 0 ? argv[0] : "";
    context = *given;
    context.json = strcmp(asked.format, "json") == 0;
    const bool is_plain = context.json || strcmp(asked.format, "table") == 0;
    if (!is_plain && strcmp(asked.format, "xlsx") != 0) {
        say("-o is table, json or xlsx, not '%s'", asked.format);
        return EXIT_WRONG_USE;
    }
    if (strcmp(verb, "table") == 0 && !describes_department()) {
        context.usual = "auditor";
        return run_table(&context);
    }
    const bool fits = is_plain && asked.day == NULL && asked.actor.person == 0;
    if (strcmp(verb, "add") == 0 && fits) {
        return department_add(&context, &asked.wish);
    }
    if (strcmp(verb, "withdraw") == 0 && fits && !describes_department()) {
        return department_withdraw(&context, asked.wish.school);
    }
    say("use it like this: department add --name NAME --zone ZONE --head NAME, department table "
        "[--day DAY], or department withdraw");
    return EXIT_WRONG_USE;
}

static const struct option_row options[] = {
    {"name", .text = &asked.wish.name},
    {"zone", .text = &asked.wish.zone},
    {"head", .text = &asked.wish.head},
    {"school", .number = &asked.wish.school, .low = 1, .high = IDENTITY_SCHOOL_MAX},
    {"login", .text = &asked.wish.login},
    {"new-code", .flag = &asked.wish.new_code},
    {"card", .flag = &asked.wish.new_card},
    {"day", .text = &asked.day},
    {"output", .text = &asked.format},
    {"o", .text = &asked.format},
    OPTIONS_ACTOR(asked.actor),
    {0},
};

const struct command department_command = {
    .name = "department",
    .summary = "adds the department of education, or prints its statistics",
    .help = "zhurnalctl department add --tls DIR --name NAME --zone ZONE --head NAME\n"
            "    Registers the district's department of education as a school without pupils.\n"
            "    The department's head, deputies and secretaries can see a table with\n"
            "    statistics of all schools. Prints the web address, and the login and\n"
            "    one-time code of the department's head. Repeating the command resets no\n"
            "    password. To replace the head, use \"school head\".\n"
            "  --name NAME    The name of the department.\n"
            "  --zone ZONE    The time zone, such as +03:00, MSK+2 or Europe/Moscow.\n"
            "  --head NAME    The head's full name, such as \"Корнеева Татьяна Михайловна\".\n"
            "  --school ID    The department's number among the schools (default: 1000, or\n"
            "                 the next free number).\n"
            "  --login LOGIN  The head's login (default: director).\n"
            "  --new-code     Gives the head a new one-time sign-in code. The old password\n"
            "                 stops working.\n"
            "  --card         Prints a new card of sign-in codes for the head.\n"
            "\n"
            "zhurnalctl department table [--day DAY] [-o table|json|xlsx]\n"
            "                      [--school ID --person ID --role ROLE]\n"
            "    Prints the statistics of all schools, as the department sees them. It uses\n"
            "    the auditor's certificate in the directory that \"setup\" created. With the\n"
            "    certificate of a front end (a client application), specify the department\n"
            "    with --school, and one of its staff with --person and --role. Exits with\n"
            "    code 1 if the figures of a school could not be computed.\n"
            "  --day DAY      A past day, such as 2027-02-10 (default: today in each school's\n"
            "                 time zone).\n"
            "  -o xlsx        Writes an Excel workbook to standard output.\n"
            "\n"
            "zhurnalctl department withdraw --tls DIR\n"
            "    Ends the department's access to the statistics. The department becomes an\n"
            "    ordinary school.\n",
    .options = options,
    .operands_max = 1,
    .run = run,
};
