/* zhurnalctl department: the command line. */
#include "cli/common/moment.h"
#include "cli/common/options.h"
#include "cli/setup/department_naming.h"
#include "cli/setup/department_table.h"

#include <string.h>
#include <unistd.h>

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
    static struct context context; /* This command takes -o itself. */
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
    .summary = "adds the district's department, or prints its table",
    .help = "zhurnalctl department add --tls DIR --name NAME --zone ZONE --head NAME\n"
            "    Registers the department of education as a school without pupils. Prints\n"
            "    the address, the login and the one-time code of its head. You may repeat\n"
            "    it: that ends no password. zhurnalctl school head replaces the head.\n"
            "zhurnalctl department table [--day DAY] [-o table|json|xlsx]\n"
            "                            [--school ID --person ID --role ROLE]\n"
            "    Prints the counts of all schools, as the department sees them. It needs\n"
            "    an auditor's certificate, which it finds in the directory of setup. A front\n"
            "    end names the department and one of its people.\n"
            "zhurnalctl department withdraw --tls DIR\n"
            "    Takes the table from the department, which becomes an ordinary school.\n"
            "  --name NAME    of the department\n"
            "  --zone ZONE    such as +03:00, MSK+2 or Europe/Moscow\n"
            "  --head NAME    \"Корнеева Татьяна Михайловна\"\n"
            "  --school ID    its number among the schools (1000, or the next free one)\n"
            "  --login LOGIN  of the head (director)\n"
            "  --new-code     gives the head a new code, which ends the password\n"
            "  --card         prints a new card of codes for the head\n"
            "  --day DAY      such as 2027-02-10 (today in each school)\n"
            "  -o xlsx        a workbook, on standard output: add > schools.xlsx\n",
    .options = options,
    .operands_max = 1,
    .run = run,
};
