/* zhurnalctl events: shows who may record which event. It calls no node. */
#include "cli/common/command.h"
#include "cli/other/events_table.h"

#include <string.h>

static const char *form; /* The output format. NULL: use the -o before the command's name. */

static bool take_form(void *arg, const char *text)
{
    const char **taken = arg;
    *taken = text;
    if (strcmp(text, "table") == 0 || strcmp(text, "json") == 0 || strcmp(text, "markdown") == 0) {
        return true;
    }
    say("-o is table, json or markdown, not '%s'", text);
    return false;
}

static int run(const struct context *context, int argc, char **argv)
{
    (void)argc, (void)argv;
    const char *chosen = form != NULL ? form : context->json ? "json" : "table";
    int status = strcmp(chosen, "markdown") == 0 ? events_table_write_markdown(stdout)
        : strcmp(chosen, "json") == 0            ? events_table_write_json(stdout)
                                                 : events_table_write(stdout);
    if (status == STATUS_NO_MEMORY) {
        say("the table cannot be shown: out of memory");
    }
    return status == STATUS_OK ? EXIT_OK : EXIT_REFUSED;
}

static const struct option_row options[] = {
    {"output", .take = take_form, .arg = &form},
    {"o", .take = take_form, .arg = &form},
    {0},
};

const struct command events_command = {
    .name = "events",
    .summary = "lists all kinds of events, and who may record them",
    .help = "zhurnalctl events [-o table|json|markdown]\n"
            "    Lists all kinds of events in the journal: who may record each, when it\n"
            "    counts as late, and what must be recorded before it. The nodes validate\n"
            "    journal entries by the listed rules. The command does not connect to a node.\n"
            "    Its Markdown output is the page docs/api/events.md.\n",
    .options = options,
    .run = run,
};
