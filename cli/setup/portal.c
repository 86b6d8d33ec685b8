/* zhurnalctl portal: pairs, lists and removes the machines that serve browsers. */
#include "base/duration.h"
#include "cli/client/session.h"
#include "cli/client/settings_round.h"
#include "cli/common/json_out.h"
#include "cli/common/table.h"
#include "cli/common/text.h"
#include "cli/setup/dns/shared_name.h"
#include "cli/setup/guard/slip_guard.h"
#include "cli/setup/member/member.h"
#include "rpc/cluster/health/served.h"
#include "rpc/cluster/signed_settings/settings_sign.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <strings.h>

/* ---- portal list and remove ---- */

/* `list` and `remove` rely on the cluster, not on the local inventory. They return exit codes. */

enum { SCHOOLS_MAX = 1024 };

/* A copy of a text from another machine. It outlives the answers, and fills one cell of a table. */
struct shown {
    char text[HEALTH_LINE_SIZE];
};

static struct settings_round asked;
static struct served served;
static struct inventory paired;

static struct shown shown_of(const char *text)
{
    struct shown shown;
    (void)snprintf(shown.text, sizeof shown.text, "%s", text);
    for (char *at = shown.text; *at != '\0'; at++) {
        *at = (char)(*at == '\t' ? ' ' : *at);
    }
    return shown;
}

static int compare(const void *left, const void *right)
{
    const struct served_portal *a = left, *b = right;
    return served_has_ended(a) != served_has_ended(b) ? served_has_ended(a) - served_has_ended(b)
                                                      : strcmp(a->name, b->name);
}

/* Asks the nodes for the portals, into `served`. Always call settings_round_close() afterwards. */
static int ask(const struct context *context, bool must_sign)
{
    bool is_told = false;
    int code = settings_round_open(&asked, context, must_sign);
    if (code != EXIT_OK) {
        return code;
    }
    if (asked.is_online) {
        settings_round_ask_again(&asked); /* Opening may have given the nodes new settings. */
    }
    for (unsigned i = 0; i < asked.context.endpoint_count; i++) {
        is_told = is_told || (asked.status[i] != NULL && asked.status[i]->orders != NULL);
    }
    if (!is_told) {
        say("no node reports the portals: give a running node with --endpoint, and call as an "
            "operator");
        return EXIT_UNREACHABLE;
    }
    settings_round_find_portals(&asked, &served);
    qsort(served.portals, served.count, sizeof *served.portals, compare);
    return EXIT_OK;
}

/* ---- list ---- */

static size_t list_schools(const struct served_portal *portal, uint64_t schools[SCHOOLS_MAX])
{
    size_t count = 0;
    for (uint64_t id = 0; count < SCHOOLS_MAX && (id = served_next_school(portal, id)) != 0;) {
        schools[count++] = id;
    }
    return count;
}

/* Programs read these words, so do not change them. */
static const char *state_of(const struct served_portal *portal)
{
    static const char *const words[] = {[SERVED_REPORTS] = "ok",
        [SERVED_AWAITED] = "awaited",
        [SERVED_SILENT] = "silent",
        [SERVED_REVOKED] = "revoked",
        [SERVED_REMOVED] = "removed"};
    if (portal->state == SERVED_REPORTS && served_address_fails(portal)) {
        return "unreachable";
    }
    for (uint64_t id = 0;
         portal->state == SERVED_REPORTS && (id = served_next_school(portal, id)) != 0;) {
        if (!served_works(&served, portal, id)) {
            return "faulty";
        }
    }
    return words[portal->state];
}

static const Zhurnal__V1__PortalReport *report_of(const struct served_portal *portal)
{
    static const Zhurnal__V1__PortalReport none = ZHURNAL__V1__PORTAL_REPORT__INIT;
    return portal->report != NULL ? portal->report : &none;
}

static json_t *text_or_null(const char *text)
{
    return json_out_text(text[0] != '\0' ? text : NULL);
}

static int print_json(const struct served_portal *portal)
{
    const Zhurnal__V1__PortalReport *report = report_of(portal);
    json_t *schools = json_array();
    for (uint64_t id = 0; (id = served_next_school(portal, id)) != 0;) {
        (void)json_array_append_new(schools, json_out_decimal(id));
    }
    return json_out_print(
        json_pack("{so so so so so so so ss so}", "portal", json_out_text(portal->name), "schools",
            schools, "address", text_or_null(report->address), "subName",
            text_or_null(report->sub_name), "ip", text_or_null(served_ip(&served, portal)), "node",
            settings_round_node_of(&asked, portal) != 0
                ? json_out_node(settings_round_node_of(&asked, portal))
                : json_null(),
            "version", text_or_null(report->version), "state", state_of(portal), "reportedMs",
            portal->report != NULL ? json_integer(portal->reported_ms) : json_null()));
}

static void add_row(struct cli_table *table, const struct served_portal *portal)
{
    const Zhurnal__V1__PortalReport *report = report_of(portal);
    const uint64_t id = settings_round_node_of(&asked, portal);
    uint64_t schools[SCHOOLS_MAX];
    char listed[TEXT_SCHOOLS_SIZE], node[MACHINE_NAME_SIZE], since[DURATION_SIZE];
    table_add(table, "%s\t%s\t%s\t%s\t%s\t%s\t%s\t%s%s", portal->name,
        text_schools(schools, list_schools(portal, schools), listed),
        shown_of(report->address).text, shown_of(report->sub_name).text,
        machine_name_of_node(settings_round_group_of(&asked, id), id, node),
        shown_of(report->version).text, state_of(portal),
        portal->report != NULL ? duration_text(served.now_ms - portal->reported_ms, since) : "-",
        portal->report != NULL ? " ago" : "");
}

static bool has_living_portal(uint64_t school)
{
    for (size_t i = 0; i < served.count; i++) {
        if (!served_has_ended(&served.portals[i]) &&
            served_next_school(&served.portals[i], school - 1) == school) {
            return true;
        }
    }
    return false;
}

/* Whether the portal has ended, and need not be listed. A revoked one stays listed while one of its
 * schools has no other portal, because `check` still expects it. */
static bool is_history(const struct served_portal *portal)
{
    for (uint64_t id = 0;
         portal->state == SERVED_REVOKED && (id = served_next_school(portal, id)) != 0;) {
        if (!has_living_portal(id)) {
            return false;
        }
    }
    return served_has_ended(portal);
}

static int portal_list(const struct context *context)
{
    struct cli_table table;
    size_t hidden = 0;
    int code = ask(context, false);
    table_init(&table, "PORTAL\tSCHOOLS\tADDRESS\tSUB-NAME\tNODE\tVERSION\tSTATE\tREPORTED");
    for (size_t i = 0; code == EXIT_OK && i < served.count; i++) {
        if (context->json) {
            code = print_json(&served.portals[i]);
        } else if (is_history(&served.portals[i])) {
            hidden++;
        } else {
            add_row(&table, &served.portals[i]);
        }
    }
    if (code == EXIT_OK && !context->json && served.count == hidden) {
        printf("The cluster knows no portal. To pair one: zhurnalctl portal add HOST=CODE\n");
    } else if (code == EXIT_OK && !context->json && table_write(&table, stdout) != STATUS_OK) {
        code = EXIT_REFUSED;
    }
    if (hidden > 0) {
        printf("Former portals that only -o json shows: %zu.\n", hidden);
    }
    table_deinit(&table);
    settings_round_close(&asked);
    return code;
}

/* ---- remove ---- */

static bool is_other(const struct served_portal *portal, const char *name)
{
    return strcmp(portal->name, name) != 0 && !served_has_ended(portal);
}

/* Whether no other portal can serve the school instead. A failing one cannot replace a good one. */
static bool is_last(const struct served_portal *portal, uint64_t school)
{
    for (size_t i = 0; i < served.count; i++) {
        const struct served_portal *other = &served.portals[i];
        if (is_other(other, portal->name) && served_next_school(other, school - 1) == school &&
            (served_works(&served, other, school) || !served_works(&served, portal, school))) {
            return false;
        }
    }
    return true;
}

static int check_not_last(const struct served_portal *portal)
{
    uint64_t schools[SCHOOLS_MAX];
    char listed[TEXT_SCHOOLS_SIZE];
    size_t count = 0;
    for (size_t i = 0, all = list_schools(portal, schools); i < all; i++) {
        schools[count] = schools[i];
        count += is_last(portal, schools[i]);
    }
    if (count == 0) {
        return EXIT_OK;
    }
    say("no other portal serves %s %s. Add one first: zhurnalctl portal add. If nobody needs to "
        "sign in there, add --anyway. Nothing was removed",
        count > 1 ? "the schools" : "school", text_schools(schools, count, listed));
    return EXIT_REFUSED;
}

/* The DNS records of a removed portal. The sub-name is empty if a replacement has taken it over. */
struct records {
    char name[HEALTH_LINE_SIZE], sub_name[HEALTH_LINE_SIZE];
    char machine[MACHINE_NAME_SIZE];
    struct shown ip;
    bool is_known;  /* The portal has reported its address. */
    bool is_shared; /* Other portals still serve the same name. */
    uint64_t waiting_notices;
};

static void find_records(const struct served_portal *portal, struct records *records)
{
    const Zhurnal__V1__PortalReport *report = report_of(portal);
    char host[HEALTH_LINE_SIZE];
    bool has_heir = false;
    *records = (struct records){
        .ip = shown_of(served_ip(&served, portal)), .is_known = report->address[0] != '\0'};
    (void)settings_round_name_portal(&asked, portal, records->machine);
    served_host(report->address, records->name);
    served_host(report->sub_name, records->sub_name);
    for (size_t i = 0; records->is_known && i < served.count; i++) {
        const Zhurnal__V1__PortalReport *other = report_of(&served.portals[i]);
        if (is_other(&served.portals[i], portal->name) &&
            strcmp(served_host(other->address, host), records->name) == 0) {
            records->is_shared = true;
            has_heir = has_heir || strcmp(other->sub_name, report->sub_name) == 0;
        }
    }
    if (has_heir) {
        records->sub_name[0] = records->ip.text[0] = '\0';
    }
    for (size_t i = 0; i < report->n_schools; i++) {
        records->waiting_notices += report->schools[i]->waiting_notices;
    }
}

static void print_steps(const char *name, const struct records *records)
{
    char line[4 * HEALTH_LINE_SIZE];
    printf("The portal %s is removed, and its certificates are revoked.\nOn its machine, run: "
           "systemctl disable --now zhurnal-portal\nThere, also take it out of caddy or your "
           "proxy, and delete /etc/zhurnal/portal, which has the key of the passwords.\n"
           "To undo this, run zhurnalctl join there, and then zhurnalctl portal add HOST=CODE.\n",
        name);
    if (records->sub_name[0] != '\0') {
        (void)snprintf(line, sizeof line,
            "In the DNS, remove the record of %s, and the record of %s with the same address%s%s. "
            "On the other machines, remove its sub_name from portal.conf, and reload the portal.",
            records->sub_name, records->name, records->ip.text[0] != '\0' ? ", " : "",
            records->ip.text);
    } else if (records->is_shared || !records->is_known) {
        (void)snprintf(line, sizeof line,
            "In the DNS, let %s resolve only to machines that still have a portal.",
            records->is_known ? records->name : "its name");
    } else {
        (void)snprintf(line, sizeof line, "In the DNS, remove the records of %s.", records->name);
    }
    text_write(line, strlen(line), stdout);
    (void)putchar('\n');
}

static int remove_known(const char *name, const char *why, bool anyway)
{
    const bool is_repeated = signed_settings_removal(asked.district.settings, name) != NULL;
    struct records records = {0};
    struct error err;
    bool is_known = is_repeated;
    if (slip_guard_ending_portal(&asked, name, anyway ? SLIP_ANYWAY : SLIP_REFUSES) != EXIT_OK) {
        return EXIT_REFUSED;
    }
    for (size_t i = 0; i < served.count; i++) {
        if (strcmp(served.portals[i].name, name) != 0) {
            continue;
        }
        if (!anyway && !is_repeated && check_not_last(&served.portals[i]) != EXIT_OK) {
            return EXIT_REFUSED;
        }
        is_known = true;
        find_records(&served.portals[i], &records);
    }
    if (!is_known) {
        say("no portal has the name '%s': zhurnalctl portal list shows the names", name);
        return EXIT_REFUSED;
    }
    if (slip_guard_revoking(&asked, IDENTITY_FRONTEND, name, why, anyway) != EXIT_OK) {
        return EXIT_REFUSED;
    }
    if (signed_settings_remove_portal(district_settings_signer(&asked.district, why), name, &err) !=
        STATUS_OK) {
        return say_error(&err);
    }
    int code = settings_round_spread(&asked);
    if (asked.district.reached == 0) {
        return code;
    }
    if (asked.context.json) {
        (void)json_out_print(json_pack("{so ss so so so}", "portal", json_out_text(name), "state",
            "removed", "name", text_or_null(records.name), "subName",
            text_or_null(records.sub_name), "ip", text_or_null(records.ip.text)));
    } else {
        print_steps(records.machine[0] != '\0' ? records.machine : name, &records);
    }
    settings_round_print(&asked);
    if (records.waiting_notices > 0) {
        say("at its last report %" PRIu64
            " notifications were waiting there. No other portal sends them",
            records.waiting_notices);
    }
    return code;
}

/* Returns whether `text` is the host or address of the portal's machine, or its sub-name. */
static bool is_at(const struct served_portal *portal, const char *text)
{
    const uint64_t node = settings_round_node_of(&asked, portal);
    const Zhurnal__V1__GroupStatus *group = settings_round_group_of(&asked, node);
    char host[HEALTH_LINE_SIZE];
    bool is =
        text[0] != '\0' && strcasecmp(served_host(report_of(portal)->sub_name, host), text) == 0;
    for (size_t i = 0; group != NULL && i < group->n_members; i++) {
        is = is ||
            (group->members[i]->node == node && member_is_at(group->members[i]->address, text));
    }
    /* Fall back on the local list of paired machines: only it has those without a member node. */
    for (size_t i = 0; group == NULL && i < paired.machine_count; i++) {
        is = is ||
            (strcmp(paired.machines[i].portal, portal->name) == 0 &&
                member_is_at(paired.machines[i].address, text));
    }
    return is;
}

/* Finds the name of a host's portal. A revoked or removed portal counts only if no other
 * matches. */
static int find_name(const char *text, char name[HEALTH_LINE_SIZE])
{
    char path[CLI_PATH_SIZE];
    const struct served_portal *found = NULL;
    struct error err;
    (void)snprintf(name, HEALTH_LINE_SIZE, "%s", text);
    if (signed_settings_certify(asked.district.settings, IDENTITY_FRONTEND, text)) {
        return EXIT_OK;
    }
    (void)snprintf(path, sizeof path, "%s/" INVENTORY_FILE, asked.context.tls);
    (void)inventory_read(&paired, path, &err); /* A hand-made district has no inventory. */
    for (const struct served_portal *portal = served.portals;
         portal < served.portals + served.count; portal++) {
        if (!is_at(portal, text) || (found != NULL && served_has_ended(portal))) {
            continue;
        }
        if (found != NULL) {
            say("several portals are at '%s': name one as zhurnalctl portal list shows it", text);
            return EXIT_WRONG_USE;
        }
        found = portal;
        (void)snprintf(name, HEALTH_LINE_SIZE, "%s", portal->name);
    }
    return EXIT_OK;
}

/* why may be NULL. With `anyway`, even the last portal of a school is removed. */
static int portal_remove(
    const struct context *context, const char *name, const char *why, bool anyway)
{
    char found[HEALTH_LINE_SIZE];
    int code = ask(context, true);
    code = code == EXIT_OK ? find_name(name, found) : code;
    code = code == EXIT_OK ? remove_known(found, why, anyway) : code;
    settings_round_close(&asked);
    return code;
}

/* ---- portal add, and the command line ---- */

static struct {
    const char *name, *why;
    bool anyway;
    uint64_t school;
    char site[SITE_NAME_SIZE];
    struct district_directory district;
    struct newcomer machine;
} portal;

static int check_school(void)
{
    if (portal.school == 0 || district_has_school(&portal.district, portal.school)) {
        return EXIT_OK;
    }
    say("school %" PRIu64 " was not added yet: run zhurnalctl school add first", portal.school);
    return EXIT_REFUSED;
}

/* Another portal for all schools is a substitute for the first one, and gets the same name. */
static int choose_site(void)
{
    const struct paired_machine *other = district_portal(&portal.district, 0);
    if (portal.name != NULL) {
        return EXIT_OK;
    }
    const char *name = other != NULL && portal.school == 0 ? other->site : portal.machine.host;
    if (portal.machine.offer == NULL && portal.machine.record->site[0] != '\0') {
        name = portal.machine.record->site;
    }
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
    code = code == EXIT_OK ? choose_site() : code;
    code = code == EXIT_OK ? slip_guard_pairing(district, &portal.machine, &plan, 1) : code;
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
    .summary = "adds, lists or removes portals (the journal's web servers)",
    .help = "zhurnalctl portal add HOST=CODE --tls DIR [--name NAME] [--school ID]\n"
            "    Sets up a portal (the journal's web server) on HOST. CODE is the code that\n"
            "    \"join\" printed there. The portal serves all schools, including those that\n"
            "    you add later. The machine may also be a node. If the machine had a portal\n"
            "    before, that portal's certificate is revoked.\n"
            "  --name NAME  Users open the portal at https://NAME/. The default is the host\n"
            "               name of the district's web site, or HOST if there is no such\n"
            "               site. If all machines share NAME, this machine needs its own or a\n"
            "               vacant sub-name, such as a.NAME. A subdomain of the shared host\n"
            "               name is refused as NAME.\n"
            "  --school ID  The portal serves only this school, and gets no keys of other\n"
            "               schools.\n"
            "\n"
            "zhurnalctl portal list\n"
            "    Lists the portals with their schools and states. A state is ok, faulty,\n"
            "    unreachable, silent (the portal does not report to the nodes), revoked,\n"
            "    removed, or awaited (the portal or a node is starting). Removed and replaced\n"
            "    portals are listed only with -o json.\n"
            "\n"
            "zhurnalctl portal remove NAME --tls DIR [--why TEXT] [--anyway]\n"
            "    Permanently revokes the portal's certificate, and \"check\" no longer expects\n"
            "    a portal in its place. Prints what you must do on the machine and in the\n"
            "    DNS. NAME is the host of its machine, or its name in \"portal list\". The\n"
            "    command also accepts a revoked portal, and is safe to repeat.\n"
            "  --why TEXT   The reason. Everyone who has a certificate can read it.\n"
            "  --anyway     Removes the portal even if it is the last one of a school, or the\n"
            "               last one that works, or if another portal is failing while this\n"
            "               one works, or if portals of several schools use this name.\n",
    .options = options,
    .operands_max = PAIRING_CODE_DIGITS + 2,
    .run = run,
};
