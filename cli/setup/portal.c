/* zhurnalctl portal: its command line, and `add`, which pairs a machine that serves browsers. */
#include "cli/common/json_out.h"
#include "cli/setup/portal_known.h"
#include "cli/setup/shared_name.h"

#include <inttypes.h>
#include <stdio.h>

static struct {
    const char *name, *why;
    bool anyway;
    uint64_t school;
    char site[ASSIGNMENT_NAME_SIZE];
    struct district_directory district;
    struct newcomer machine;
} portal;

static int check_school(void)
{
    if (portal.school == 0 || district_has_school(&portal.district, portal.school)) {
        return EXIT_OK;
    }
    say("school %" PRIu64 " was not added from this directory: run zhurnalctl school add first",
        portal.school);
    return EXIT_REFUSED;
}

/* A further portal for all schools stands in for the first, under the same name. */
static int choose_site(void)
{
    const struct paired_machine *other = inventory_portal(&portal.district.inventory, 0);
    if (portal.name != NULL) {
        return EXIT_OK;
    }
    const char *name = other != NULL && portal.school == 0 ? other->site : portal.machine.host;
    return newcomer_site(name, portal.site) ? EXIT_OK : EXIT_WRONG_USE;
}

static void report(const struct paired_machine *record)
{
    if (portal.district.context.json) {
        (void)json_out_print(json_pack("{so ss++ so*}", "portal", json_out_text(record->portal),
            "address", "https://", record->site, "/", "records",
            shared_name_records(&portal.district, record)));
    } else if (record->school != 0) {
        printf("%s serves school %" PRIu64 ". The portal is https://%s/\n", portal.machine.name,
            record->school, record->site);
    } else {
        printf("%s serves all schools. The portal is https://%s/\n", portal.machine.name,
            record->site);
        (void)shared_name_records(&portal.district, record);
    }
    if (record->state == MACHINE_SENT) {
        say("%s has not confirmed this. If its portal does not run, run join there again",
            portal.machine.name);
    }
}

static int add(void)
{
    struct district_directory *district = &portal.district;
    struct newcomer_plan plan = {.site = portal.site, .school = portal.school};
    int code = newcomers_reach(district, &portal.machine, 1);
    code = code == EXIT_OK ? district_complete(district) : code;
    code = code == EXIT_OK ? district_connect(district) : code;
    code = code == EXIT_OK ? newcomers_refuse_clones(district, &portal.machine, 1) : code;
    code = code == EXIT_OK ? choose_site() : code;
    code = code == EXIT_OK ? check_school() : code;
    code = code == EXIT_OK ? shared_name_admit(district, &portal.machine, &plan) : code;
    if (code == EXIT_OK) {
        shared_name_warn_of_change(district, portal.site, &portal.machine, 1);
    }
    code = code == EXIT_OK ? newcomer_pair(district, &portal.machine, &plan) : code;
    code = code == EXIT_OK ? district_share(district) : code;
    if (code == EXIT_OK) {
        report(portal.machine.record);
    }
    return code;
}

static int run(const struct context *context, int argc, char **argv)
{
    size_t used = 0;
    const bool adds = portal.name != NULL || portal.school != 0;
    const bool removes = portal.why != NULL || portal.anyway;
    if (argc == 1 && strcmp(argv[0], "list") == 0 && !adds && !removes) {
        return portal_list(context);
    }
    if (argc == 2 && strcmp(argv[0], "remove") == 0 && !adds) {
        return portal_remove(context, argv[1], portal.why, portal.anyway);
    }
    if (argc < 2 || strcmp(argv[0], "add") != 0 || removes) {
        say("use it like this: portal add HOST=CODE [--name NAME] [--school ID], portal list, or "
            "portal remove NAME [--why TEXT] [--anyway]");
        return EXIT_WRONG_USE;
    }
    if (portal.name != NULL && !newcomer_site(portal.name, portal.site)) {
        return EXIT_WRONG_USE;
    }
    int code =
        newcomer_parse(&portal.machine, (const char *const *)argv + 1, (size_t)argc - 1, &used);
    if (code == EXIT_OK && used + 1 < (size_t)argc) {
        say("portal add takes one machine at a time");
        code = EXIT_WRONG_USE;
    }
    if (code == EXIT_OK) {
        code = district_enter(&portal.district, context, false);
        code = code == EXIT_OK ? add() : code;
        district_leave(&portal.district);
    }
    newcomer_close(&portal.machine);
    return code;
}

static const struct option_row options[] = {
    {"name", .text = &portal.name},
    {"school", .number = &portal.school, .low = 1, .high = IDENTITY_SCHOOL_MAX},
    {"why", .text = &portal.why},
    {"anyway", .flag = &portal.anyway},
    {0},
};

const struct command portal_command = {
    .name = "portal",
    .summary = "adds, lists or removes the machines that serve browsers",
    .help = "zhurnalctl portal add HOST=CODE --tls DIR [--name NAME] [--school ID]\n"
            "    The machine serves all schools, also those that are added later. It may be\n"
            "    a node too. CODE is what zhurnalctl join has printed on HOST.\n"
            "  --name NAME   browsers come to https://NAME/. Without it: the name of the\n"
            "                district's portal, or else HOST\n"
            "  --school ID   it serves only this school, and gets no key of another one\n"
            "zhurnalctl portal list\n"
            "    Shows each portal that the cluster knows, with its schools and its state.\n"
            "zhurnalctl portal remove NAME --tls DIR [--why TEXT] [--anyway]\n"
            "    Revokes the portal for good, and check expects none in its place. Says what\n"
            "    to do on the machine and in the DNS. NAME is as portal list shows it.\n"
            "  --why TEXT    the reason. Every holder of a certificate can read it\n"
            "  --anyway      also the last portal of a school\n",
    .options = options,
    .operands_max = PAIRING_CODE_DIGITS + 2,
    .run = run,
};
