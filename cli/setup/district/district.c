#include "cli/setup/district/district.h"

#include "base/steady_clock.h"
#include "base/time_units.h"
#include "base/wall_clock.h"
#include "cli/common/options.h"
#include "rpc/cluster/health/health.h"

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <string.h>
#include <sys/file.h>
#include <unistd.h>

enum { PAUSE_MS = 100 };

const char *district_path(
    const struct district_directory *district, const char *name, char path[CLI_PATH_SIZE])
{
    (void)snprintf(path, CLI_PATH_SIZE, "%s/%s", district->context.tls, name);
    return path;
}

bool district_has(const struct district_directory *district, const char *name)
{
    char path[CLI_PATH_SIZE];
    return access(district_path(district, name, path), F_OK) == 0;
}

int district_enter(
    struct district_directory *district, const struct context *context, bool may_be_new)
{
    char path[CLI_PATH_SIZE];
    struct error err;
    district->context = *context;
    district->lock = -1;
    if (context->tls == NULL || strlen(context->tls) > CLI_PATH_SIZE / 2) {
        say("where are the district's keys? give --tls DIR, such as --tls district");
        return EXIT_WRONG_USE;
    }
    if (access(context->tls, R_OK | X_OK) != 0) {
        if (errno == ENOENT && may_be_new) {
            return EXIT_OK;
        }
        say("%s cannot be read: %s. --tls names the directory that zhurnalctl setup has made",
            context->tls, strerrordesc_np(errno));
        return EXIT_REFUSED;
    }
    /* ca.key is the lock, as it is never replaced. signed_settings_save() locks the directory. */
    district->lock = open(district_path(district, "ca.key", path), O_RDONLY | O_CLOEXEC);
    if (district->lock >= 0 && flock(district->lock, LOCK_EX | LOCK_NB) != 0 &&
        errno == EWOULDBLOCK) {
        say("another zhurnalctl is using %s: wait until it has ended", context->tls);
        return EXIT_REFUSED;
    }
    int status =
        inventory_read(&district->inventory, district_path(district, INVENTORY_FILE, path), &err);
    district->has_inventory = status == STATUS_OK;
    if (status != STATUS_OK && status != STATUS_NOT_FOUND) {
        return say_error(&err);
    }
    return may_be_new && !district_has(district, "ca.pem")
        ? EXIT_OK
        : district_settings_open(&district->settings, &district->context, true);
}

static void disconnect(struct district_directory *district)
{
    if (district->is_connected) {
        leader_close(&district->cluster);
    }
    district->is_connected = false;
}

void district_leave(struct district_directory *district)
{
    disconnect(district);
    district_settings_close(&district->settings);
    if (district->lock >= 0) {
        (void)close(district->lock);
    }
}

/* The inventory is written first. Otherwise an interruption would leave certificates of a machine
 * that the repeated command does not know, and `check` would warn of them. */
int district_save(struct district_directory *district)
{
    char path[CLI_PATH_SIZE];
    struct error err;
    if (inventory_write(&district->inventory, district_path(district, INVENTORY_FILE, path),
            &err) != STATUS_OK) {
        return say_error(&err);
    }
    return district->settings.settings != NULL ? district_settings_save(&district->settings)
                                               : EXIT_OK;
}

/* ---- the cluster ---- */

static void list_members(const struct leader_search *cluster, struct context *context)
{
    const Zhurnal__V1__GroupStatus *group = leader_group(cluster);
    context->endpoint_count = 0;
    for (size_t i = 0; group != NULL && i < group->n_members && i < ENDPOINTS_MAX; i++) {
        /* Keep the endpoint that reached a restored node: its member address is that of a lost
         * machine until setup has changed it. */
        bool is_reached = group->members[i]->node == group->leader && group->n_members == 1 &&
            !cluster->context.own_endpoints;
        const char *address =
            is_reached ? cluster->context.endpoints[cluster->leader] : group->members[i]->address;
        if (founding_address_is_valid(address)) {
            (void)snprintf(
                context->endpoints[context->endpoint_count++], ENDPOINT_SIZE, "%s", address);
        }
    }
}

static bool has_address_twice(const struct context *members)
{
    for (unsigned i = 0; i < members->endpoint_count; i++) {
        for (unsigned k = 0; k < i; k++) {
            if (strcmp(members->endpoints[i], members->endpoints[k]) == 0) {
                return true;
            }
        }
    }
    return false;
}

int district_note_members(const struct leader_search *cluster, const char *dir)
{
    struct context members;
    list_members(cluster, &members);
    /* Keep the old file if two members have one address. They are swapping addresses, and only the
     * old file leads to one of them, which may be the leader. */
    return members.endpoint_count > 0 && !has_address_twice(&members)
        ? options_save_endpoints(dir, &members)
        : EXIT_OK;
}

int district_begin_at(struct district_directory *district, const char *address)
{
    disconnect(district);
    district->context.endpoint_count = 1;
    district->context.own_endpoints = false;
    (void)snprintf(district->context.endpoints[0], ENDPOINT_SIZE, "%s", address);
    return options_save_endpoints(district->context.tls, &district->context);
}

int district_await_leader(struct district_directory *district)
{
    const uint64_t until_ns = steady_clock_ns() + district->context.timeout_s * NS_IN_S;
    while (!leader_view(&district->cluster)) {
        if (steady_clock_ns() > until_ns) {
            return leader_say_silence(&district->cluster);
        }
        uv_sleep(PAUSE_MS);
    }
    return EXIT_OK;
}

/* If the nodes are called through a tunnel, the members' own addresses are of no use here. */
static struct context context_of_members(const struct district_directory *district)
{
    struct context members = district->context;
    if (!district->context.own_endpoints) {
        list_members(&district->cluster, &members);
    }
    return members;
}

int district_share(struct district_directory *district)
{
    struct cli_session session;
    int code = district_await_leader(district);
    if (code != EXIT_OK) {
        return code;
    }
    district->inventory.may_found = false;
    const struct context members = context_of_members(district);
    code = district_save(district);
    if (code == EXIT_OK) {
        code = district_note_members(&district->cluster, district->context.tls);
    }
    if (code == EXIT_OK) {
        code = session_open(&session, &members);
    }
    if (code != EXIT_OK) {
        return code;
    }
    code = district_settings_exchange(&district->settings, &session);
    session_close(&session);
    if (code == EXIT_OK && district->settings.reached == 0) {
        say("%s did not accept the signed settings: %s", members.endpoints[0],
            district->settings.why_not[0].text);
        return EXIT_REFUSED;
    }
    return code;
}

void district_advise(struct district_directory *district)
{
    static struct health health;
    const struct context members = context_of_members(district);
    struct cli_session session;
    struct rpc_answer answers[ENDPOINTS_MAX];
    struct health_node nodes[ENDPOINTS_MAX];
    if (session_open(&session, &members) != EXIT_OK) {
        return;
    }
    for (unsigned i = 0; i < members.endpoint_count; i++) {
        nodes[i] = (struct health_node){
            .endpoint = members.endpoints[i], .status = session_status(&session, i, &answers[i])};
    }
    health.now_ms = wall_clock_ms();
    health_hint(&health, nodes, members.endpoint_count);
    (void)fflush(stdout);
    for (unsigned i = 0; i < health.hint_count; i++) {
        if (health.hints[i].is_of_links || health.hints[i].is_of_settings) {
            say("%s", health.hints[i].text);
        }
    }
    const Zhurnal__V1__OrdersStatus *settings = district->cluster.status->orders;
    if (settings != NULL && settings->mail_waits) {
        char line[FINDING_LINE_SIZE];
        say("%s", finding_text(FINDING_OF(FINDING_MAIL_WAITS), LANGUAGE_ENGLISH, line));
    }
    for (unsigned i = 0; i < members.endpoint_count; i++) {
        rpc_answer_deinit(&answers[i]);
    }
    session_close(&session);
}

int district_connect(struct district_directory *district)
{
    disconnect(district);
    district->context.as = "operator";
    int code = leader_open(&district->cluster, &district->context);
    district->is_connected = code == EXIT_OK;
    code = code == EXIT_OK ? district_share(district) : code;
    /* Replace our own certificates if the cluster has just reported that they are revoked. */
    code = code == EXIT_OK ? district_complete(district) : code;
    if (code == EXIT_OK) {
        district_learn_portals(district);
    }
    return code;
}
