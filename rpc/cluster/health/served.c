#include "rpc/cluster/health/served.h"

#include "rpc/cluster/health/health_private.h"

#include <stdio.h>

typedef Zhurnal__V1__PortalProbe portal_probe;

static const Zhurnal__V1__ProbeResult WORKS = ZHURNAL__V1__PROBE_RESULT__PROBE_RESULT_WORKS;
static const Zhurnal__V1__ProbeResult FAILS = ZHURNAL__V1__PROBE_RESULT__PROBE_RESULT_FAILS;
static const Zhurnal__V1__ProbeResult NEVER = ZHURNAL__V1__PROBE_RESULT__PROBE_RESULT_NEVER_WORKED;

/* ---- addresses ---- */

static bool share_address(const struct served_portal *a, const struct served_portal *b)
{
    return a->report != NULL && b->report != NULL &&
        strcmp(a->report->address, b->report->address) == 0;
}

static const portal_probe *probe_by(const struct served_portal *prober, const char *sub_name)
{
    for (size_t i = 0; i < prober->report->n_probes; i++) {
        if (strcmp(prober->report->probes[i]->sub_name, sub_name) == 0) {
            return prober->report->probes[i];
        }
    }
    return NULL;
}

/* Ranks a probe; higher is better. A success beats a failure, which may be due to the prober's own
 * network. Probes from other machines rank first: a machine may reach itself while others can't. */
static int weight_of(const portal_probe *probe, bool is_of_itself)
{
    if (probe == NULL || (probe->result != WORKS && probe->result != FAILS)) {
        return probe != NULL && probe->result == NEVER;
    }
    return 2 + (probe->result == WORKS) + (is_of_itself ? 0 : 2);
}

/* Returns the best probe of one machine's DNS name ("": of the public name), among those made by
 * portals with the same public address. */
static const portal_probe *best_probe(
    const struct served *served, const struct served_portal *portal, const char *sub_name)
{
    const portal_probe *best = NULL;
    int best_weight = 0;
    for (const struct served_portal *at = served->portals; at < served->portals + served->count;
         at++) {
        const portal_probe *probe = at->state == SERVED_REPORTS && share_address(at, portal)
            ? probe_by(at, sub_name)
            : NULL;
        int weight = weight_of(probe,
            probe != NULL && sub_name[0] != '\0' && strcmp(at->report->sub_name, sub_name) == 0);
        best = weight > best_weight ? probe : best;
        best_weight = weight > best_weight ? weight : best_weight;
    }
    return best;
}

/* Whether a machine behind the public name is down. That may explain a failure of that name. */
static bool is_a_machine_out(const struct served *served, const struct served_portal *portal)
{
    for (size_t i = 0; i < portal->report->n_probes; i++) {
        const char *sub_name = portal->report->probes[i]->sub_name;
        const portal_probe *best = best_probe(served, portal, sub_name);
        if (sub_name[0] != '\0' && (best == NULL || best->result == FAILS)) {
            return true;
        }
    }
    return false;
}

static const portal_probe *find_probe(
    const struct served *served, const struct served_portal *portal)
{
    const portal_probe *of_name = best_probe(served, portal, "");
    if (portal->report->sub_name[0] == '\0' ||
        (of_name != NULL && of_name->result == FAILS && !is_a_machine_out(served, portal))) {
        return of_name;
    }
    return best_probe(served, portal, portal->report->sub_name);
}

static void find(struct served *served, const struct health_view *view)
{
    health_list_portals(view, served);
    for (size_t i = 0; i < served->count; i++) {
        struct served_portal *portal = &served->portals[i];
        portal->probe = portal->report != NULL ? find_probe(served, portal) : NULL;
    }
}

void served_find(struct served *served, struct health_node *nodes, unsigned count, int64_t now_ms)
{
    health_find_old(nodes, count);
    find(served, &(struct health_view){.nodes = nodes, .count = count, .now_ms = now_ms});
}

/* Prefers the IP address that another portal has seen: a machine may see only its local one. */
const char *served_ip(const struct served *served, const struct served_portal *portal)
{
    const char *ip = "";
    for (const struct served_portal *at = served->portals; at < served->portals + served->count;
         at++) {
        const portal_probe *probe = share_address(at, portal) && portal->report->sub_name[0] != '\0'
            ? probe_by(at, portal->report->sub_name)
            : NULL;
        if (probe != NULL && probe->ip[0] != '\0' &&
            (ip[0] == '\0' || (at != portal && at->state == SERVED_REPORTS))) {
            ip = probe->ip;
        }
    }
    return ip;
}

const char *served_host(const char *address, char host[HEALTH_LINE_SIZE])
{
    const char *scheme_end = strstr(address, "://");
    const char *name = scheme_end != NULL ? scheme_end + strlen("://") : address;
    (void)snprintf(host, HEALTH_LINE_SIZE, "%.*s", (int)strcspn(name, ":/"), name);
    return host;
}

/* ---- schools ---- */

static const Zhurnal__V1__PortalSchool *reported(const struct served_portal *portal, uint64_t id)
{
    for (size_t i = 0; portal->report != NULL && i < portal->report->n_schools; i++) {
        if (portal->report->schools[i]->school == id) {
            return portal->report->schools[i];
        }
    }
    return NULL;
}

static uint64_t lower_of(uint64_t least, uint64_t school, uint64_t after)
{
    return school > after && (least == 0 || school < least) ? school : least;
}

uint64_t served_next_school(const struct served_portal *portal, uint64_t after)
{
    uint64_t least = 0;
    for (size_t i = 0; portal->report != NULL && i < portal->report->n_schools; i++) {
        least = lower_of(least, portal->report->schools[i]->school, after);
    }
    for (size_t i = 0; portal->settings != NULL && i < portal->settings->n_schools; i++) {
        least = lower_of(least, portal->settings->schools[i], after);
    }
    return least;
}

bool served_works(const struct served *served, const struct served_portal *portal, uint64_t school)
{
    const Zhurnal__V1__PortalSchool *at = reported(portal, school);
    if (served_next_school(portal, school - 1) != school || served_address_fails(portal)) {
        return false;
    }
    if (portal->state != SERVED_REPORTS) {
        return portal->state == SERVED_AWAITED;
    }
    return at != NULL ? at->fault == ZHURNAL__V1__PORTAL_FAULT__PORTAL_FAULT_UNSPECIFIED
                      : health_is_just_certified(portal->settings, served->now_ms);
}

/* Whether a school lacks a working portal. If all its portals are revoked, the last revocation
 * shows whether that was intended. A school that is not in the journal needs no portal. */
static bool is_out(const struct served *served, uint64_t school)
{
    bool has_portal = false, was_lost = false;
    uint64_t last_number = 0;
    for (const struct served_portal *portal = served->portals;
         portal < served->portals + served->count; portal++) {
        const Zhurnal__V1__PortalSchool *at = reported(portal, school);
        const bool is_unknown =
            at != NULL && at->fault == ZHURNAL__V1__PORTAL_FAULT__PORTAL_FAULT_UNKNOWN_SCHOOL;
        if (is_unknown && portal->state == SERVED_REPORTS) {
            return false;
        }
        if (served_next_school(portal, school - 1) != school || is_unknown) {
            continue;
        }
        if (served_works(served, portal, school)) {
            return false;
        }
        const uint64_t number = portal->settings != NULL ? portal->settings->ended_number : 0;
        has_portal = has_portal || !served_has_ended(portal);
        if (served_has_ended(portal) && number >= last_number) {
            last_number = number;
            was_lost = portal->state == SERVED_REVOKED;
        }
    }
    return has_portal || was_lost;
}

/* Returns the lowest school above `after` that has no working address, or 0 if there is none. */
static uint64_t next_out(const struct served *served, uint64_t after)
{
    for (;;) {
        uint64_t least = 0;
        for (size_t i = 0; i < served->count; i++) {
            least = lower_of(least, served_next_school(&served->portals[i], after), after);
        }
        if (least == 0 || is_out(served, least)) {
            return least;
        }
        after = least;
    }
}

unsigned served_count_out(const Zhurnal__V1__StatusResponse *status)
{
    const struct health_node node = {.status = status};
    const struct health_view view = {
        .nodes = &node, .count = 1, .now_ms = status->machine_clock_ms, .is_of_one_node = true};
    struct served served;
    unsigned count = 0;
    find(&served, &view);
    for (uint64_t school = 0; !status->look_only && (school = next_out(&served, school)) != 0;) {
        count += !health_lacks_school(&view, school);
    }
    return count;
}

/* ---- the lines ---- */

static void check_schools(
    struct health *health, const struct health_view *view, const struct served *served)
{
    for (uint64_t school = 0; (school = next_out(served, school)) != 0;) {
        if (health_lacks_school(view, school)) {
            problem(health, FINDING_LACKS_SCHOOL, detail_number(school));
        } else {
            critical(health, FINDING_NO_ADDRESS, detail_number(school));
        }
    }
}

/* Whether a newer portal has replaced this one, and uses the same DNS name for its machine. */
static bool has_heir(const struct served *served, const struct served_portal *portal)
{
    for (const struct served_portal *at = served->portals; at < served->portals + served->count;
         at++) {
        if (!served_has_ended(at) && at->reported_ms > portal->reported_ms &&
            share_address(at, portal) &&
            strcmp(at->report->sub_name, portal->report->sub_name) == 0) {
            return true;
        }
    }
    return false;
}

/* Whether a portal with this address works. If none does, removing a DNS record cannot help. */
static bool has_working_sibling(const struct served *served, const struct served_portal *portal)
{
    for (const struct served_portal *at = served->portals; at < served->portals + served->count;
         at++) {
        if (at->state == SERVED_REPORTS && share_address(at, portal) && !served_address_fails(at)) {
            return true;
        }
    }
    return false;
}

/* Advises removing a dead portal's DNS record: new visitors may try it first, and wait minutes. */
static void check_record(struct health *health, const struct health_view *view,
    const struct served *served, const struct served_portal *portal)
{
    char name[HEALTH_LINE_SIZE], sub_name[HEALTH_LINE_SIZE];
    const char *ip = served_ip(served, portal);
    const struct finding *record =
        FINDING_OF(ip[0] != '\0' ? FINDING_DEAD_RECORD_OF_IP : FINDING_DEAD_RECORD,
            detail_plain(served_host(portal->report->sub_name, sub_name)),
            detail_plain(strchr(ip, ':') != NULL ? "AAAA" : "A"),
            detail_plain(served_host(portal->report->address, name)), detail_plain(ip));
    struct finding *machine =
        portal->state == SERVED_SILENT ? health_silent_machine(health, view, portal->name) : NULL;
    if (machine != NULL) {
        machine->arguments[MACHINE_SILENT_RECORD] = detail_phrase(PHRASE_AND, detail_of(record));
    } else {
        health_add(health, HEALTH_WARNING, record);
    }
}

void health_check_served(struct health *health, const struct health_view *view)
{
    struct served served;
    find(&served, view);
    check_schools(health, view, &served);
    for (const struct served_portal *portal = served.portals;
         portal < served.portals + served.count; portal++) {
        const bool fails = served_address_fails(portal);
        const char *at = fails ? portal->probe->sub_name : "";
        if (fails && portal->state == SERVED_REPORTS && at[0] != '\0') {
            problem(health, FINDING_ADDRESS_FAILS_AT, detail_plain(portal->report->address),
                detail_plain(at), detail_sent(portal->probe->failure));
        } else if (fails && portal->state == SERVED_REPORTS) {
            problem(health, FINDING_ADDRESS_FAILS, detail_plain(portal->report->address),
                detail_sent(portal->probe->failure));
        }
        if (portal->report != NULL && portal->report->sub_name[0] != '\0' &&
            portal->state != SERVED_REMOVED && (at[0] != '\0' || portal->state == SERVED_SILENT) &&
            !has_heir(&served, portal) && has_working_sibling(&served, portal)) {
            check_record(health, view, &served, portal);
        }
    }
}

/* ---- addresses that are not proven ---- */

enum proof { PROOF_NONE, PROOF_FROM_BEFORE_RESTORE, PROOF_HOLDS };

/* Finds whether the address is proven to have worked, by a probe or a browser. A probe that has
 * worked once is proof even if it fails now: its result then decides. A revoked or removed portal
 * may have been on another machine, so its probes do not count. */
static enum proof find_proof(const struct health_view *view, const struct served *served,
    const struct served_portal *portal, const char *sub_name)
{
    uint64_t epoch = 0;
    enum proof proof = PROOF_NONE;
    for (unsigned i = 0; i < view->count; i++) {
        epoch = group_of(&view->nodes[i]) != NULL ? view->nodes[i].status->epoch : epoch;
    }
    for (const struct served_portal *at = served->portals; at < served->portals + served->count;
         at++) {
        const portal_probe *probe =
            share_address(at, portal) && !served_has_ended(at) ? probe_by(at, sub_name) : NULL;
        if (probe == NULL) {
            continue;
        }
        if ((at->state == SERVED_REPORTS && (probe->result == WORKS || probe->result == FAILS)) ||
            (epoch != 0 && (probe->probed_epoch == epoch || probe->browser_epoch == epoch))) {
            return PROOF_HOLDS;
        }
        proof = probe->browser_epoch != 0 ? PROOF_FROM_BEFORE_RESTORE : proof;
    }
    return proof;
}

/* Whether a missing proof is a warning. A proof from before a restore turns the requirement on,
 * because after a restore by hand `setup` has not done so. */
static bool is_required(const struct health_view *view, enum proof proof)
{
    return proof == PROOF_FROM_BEFORE_RESTORE
        ? !health_is_switched_off(view, SETTING_REQUIRE_ADDRESS)
        : proof == PROOF_NONE && health_requires(view, SETTING_REQUIRE_ADDRESS);
}

/* The finding shows the address in the form that is typed into a browser. */
static void require_address(struct health *health, const struct health_view *view,
    const struct served *served, const struct served_portal *portal, const char *sub_name)
{
    char at_sub_name[HEALTH_LINE_SIZE];
    const char *address = portal->report->address;
    if (!is_required(view, find_proof(view, served, portal, sub_name))) {
        return;
    }
    (void)snprintf(at_sub_name, sizeof at_sub_name, "%.*s://%s/", (int)strcspn(address, ":"),
        address, sub_name);
    const struct detail shown = detail_plain(sub_name[0] != '\0' ? at_sub_name : address);
    const portal_probe *probe = best_probe(served, portal, sub_name);
    warning(health, FINDING_ADDRESS_REQUIRED,
        probe != NULL ? detail_phrase(PHRASE_WITH_REASON, shown, detail_sent(probe->failure))
                      : shown);
}

void health_require_addresses(struct health *health, const struct health_view *view)
{
    struct served served;
    find(&served, view);
    for (const struct served_portal *portal = served.portals;
         portal < served.portals + served.count; portal++) {
        if (portal->state != SERVED_REPORTS || portal->report->address[0] == '\0') {
            continue;
        }
        require_address(health, view, &served, portal, "");
        if (portal->report->sub_name[0] != '\0') {
            require_address(health, view, &served, portal, portal->report->sub_name);
        }
    }
}

void health_hint_unproven(struct health_hint *hint, const struct health_view *view)
{
    struct served served;
    find(&served, view);
    for (const struct served_portal *portal = served.portals;
         portal < served.portals + served.count; portal++) {
        const portal_probe *probe = portal->probe;
        if (portal->state != SERVED_REPORTS || probe == NULL || probe->result != NEVER) {
            continue;
        }
        const enum proof proof = find_proof(view, &served, portal, probe->sub_name);
        if (proof == PROOF_HOLDS || is_required(view, proof)) {
            continue;
        }
        hint_add(hint, FINDING_UNPROVEN_ADDRESS,
            detail_phrase(PHRASE_WITH_REASON,
                detail_plain(
                    probe->sub_name[0] != '\0' ? probe->sub_name : portal->report->address),
                detail_sent(probe->failure)));
    }
}
