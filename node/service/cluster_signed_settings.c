#include "node/service/cluster_signed_settings.h"

#include "base/time_units.h"
#include "rpc/certs/copy_identity.h"
#include "rpc/cluster/health/health.h"
#include "rpc/cluster/health/machine_name.h"
#include "rpc/cluster/signed_settings/settings.h"
#include "storage/members.h"

#include <stdio.h>

enum { NAME_SIZE = IDENTITY_NAME_SIZE + 16 };

typedef Zhurnal__V1__CallerStatus caller_status;

struct filling {
    const struct signed_settings *settings;
    struct arena *arena;
    Zhurnal__V1__OrdersStatus *out;
    const Zhurnal__Peer__V1__Membership *membership; /* The newest members. NULL: not known. */
    int64_t now_ms;
    bool has_old_portal;
};

static void add_name(
    struct arena *arena, char **list, size_t *count, enum identity_kind kind, const char *name)
{
    char *text = arena_alloc(arena, NAME_SIZE);
    if (text != NULL) {
        (void)snprintf(text, NAME_SIZE, "%s %s", identity_kind_text(kind), name);
        list[(*count)++] = text;
    }
}

/* Appends the status of a certificate to the list. Returns NULL without memory. */
static caller_status *add_certificate(
    struct arena *arena, caller_status **list, size_t *count, const struct certificate *certificate)
{
    caller_status *status = arena_alloc(arena, sizeof *status);
    Zhurnal__V1__Principal *principal = arena_alloc(arena, sizeof *principal);
    if (status == NULL || principal == NULL) {
        return NULL;
    }
    callers_describe(certificate, status, principal);
    list[(*count)++] = status;
    return status;
}

/* The entry of this name in the list, or a new one with this certificate. NULL: no memory. */
static caller_status *find_or_add(
    struct arena *arena, caller_status **list, size_t *count, const struct certificate *certificate)
{
    for (size_t i = 0; i < *count; i++) {
        if (strcmp(list[i]->principal->name, certificate->identity.name) == 0) {
            return list[i];
        }
    }
    return add_certificate(arena, list, count, certificate);
}

/* Whether this is a front end named portal-ID or school-ID, which are the names from pairing. */
static bool is_paired_portal(const struct identity *identity)
{
    enum { PREFIX_SIZE = sizeof "portal-" - 1 };
    const char *name = identity->name;
    uint64_t id;
    return identity->kind == IDENTITY_FRONTEND && strlen(name) == PREFIX_SIZE + HEX_ID_SIZE - 1 &&
        (strncmp(name, "portal-", PREFIX_SIZE) == 0 ||
            strncmp(name, "school-", PREFIX_SIZE) == 0) &&
        hex_parse_id(name + PREFIX_SIZE, &id);
}

/* Whether this is the certificate of a node that a recovery or a restore has left out. The log
 * cannot name all such nodes: some joined after the backup. So a non-member counts if its
 * certificate is older than the epoch, which relies on a clock. Pairing makes a member at once, so
 * its long-lived certificates count at any age, even in the first epoch: a rehearsal may have
 * signed them. */
static bool is_left_behind(
    const Zhurnal__Peer__V1__Membership *membership, const struct certificate *of_node)
{
    const int64_t epoch_s = (int64_t)(membership->epoch >> MEMBERS_EPOCH_RANDOM_BITS) / MS_IN_S;
    return !members_have(membership, of_node->identity.node) &&
        (of_node->not_before_s + CERTIFICATE_EARLY_S < epoch_s ||
            certificate_life_is_long(of_node->not_after_s - of_node->not_before_s));
}

/* Whether a portal has recently reported whose version ignores revocations that name an epoch. */
static bool has_old_portal(const struct filling *f, const struct callers *callers)
{
    static const char FIRST_THAT_FOLLOWS[] = "0.4.0";
    for (size_t i = 0; i < callers->count; i++) {
        const caller_status *caller = callers->list[i];
        if (caller->portal != NULL && caller->reported_ms > f->now_ms - MS_IN_DAY &&
            strverscmp(caller->portal->version, FIRST_THAT_FOLLOWS) < 0 &&
            signed_settings_revocation(f->settings, IDENTITY_FRONTEND, caller->principal->name) ==
                NULL) {
            return true;
        }
    }
    return false;
}

/* Takes a removed node's host from its certificate, because the membership no longer has it. */
static void name_host(struct filling *f, caller_status *removed, const struct signed_setting *item)
{
    char *host = arena_alloc(f->arena, MACHINE_NAME_SIZE);
    if (host != NULL && certificate_host(signed_setting_der(item), 0, host, MACHINE_NAME_SIZE)) {
        removed->host = host;
    }
}

static void check_certificate(struct filling *f, const struct signed_setting *item)
{
    const struct certificate *certificate = &item->certificate;
    const struct identity *identity = &certificate->identity;
    Zhurnal__V1__OrdersStatus *out = f->out;
    const struct signed_setting *revocation =
        signed_settings_revocation(f->settings, identity->kind, identity->name);
    const bool is_trusted = revocation == NULL ||
        (revocation->epoch != 0 && identity->kind == IDENTITY_NODE && f->has_old_portal);
    if (!is_trusted || certificate->not_after_s * MS_IN_S <= f->now_ms) {
        return;
    }
    if (is_paired_portal(identity)) {
        caller_status *oldest = find_or_add(f->arena, out->portals, &out->n_portals, certificate);
        if (oldest != NULL && certificate->not_before_s * MS_IN_S < oldest->begins_ms) {
            callers_describe(certificate, oldest, oldest->principal);
        }
    } else if (identity->kind == IDENTITY_NODE && f->membership != NULL &&
        (members_was_removed(f->membership, identity->node) ||
            is_left_behind(f->membership, certificate))) {
        caller_status *longest = find_or_add(f->arena, out->removed, &out->n_removed, certificate);
        if (longest != NULL && certificate->not_after_s * MS_IN_S > longest->ends_ms) {
            callers_describe(certificate, longest, longest->principal);
        }
        if (longest != NULL && longest->host[0] == '\0') {
            name_host(f, longest, item);
        }
    }
}

/* Whether the certificate's owner has got another that is valid longer, even for a new key. */
static bool is_renewed(
    const struct signed_settings *settings, const struct certificate *certificate)
{
    const struct identity *own = &certificate->identity;
    for (size_t i = 0; i < signed_settings_count(settings); i++) {
        const struct signed_setting *item = signed_settings_at(settings, i);
        const struct identity *other = &item->certificate.identity;
        if (item->kind == SIGNED_CERTIFICATE &&
            item->certificate.not_after_s > certificate->not_after_s && other->kind == own->kind &&
            strcmp(other->name, own->name) == 0 &&
            (own->kind != IDENTITY_FRONTEND || own->school_count == 0 ||
                identity_names_school(other, own->schools[0]))) {
            return true;
        }
    }
    return false;
}

static void check_expiry(struct filling *f, const struct certificate *certificate)
{
    const struct identity *identity = &certificate->identity;
    if (health_watches_unused(identity->kind, identity->name) &&
        health_ends_soon(
            certificate->not_before_s * MS_IN_S, certificate->not_after_s * MS_IN_S, f->now_ms) &&
        !signed_settings_revoked(f->settings, identity) && !is_renewed(f->settings, certificate)) {
        (void)add_certificate(f->arena, f->out->ending, &f->out->n_ending, certificate);
    }
}

/* Lists a portal's schools. Revoked and expired certificates count: the school had a portal. */
static void list_schools(struct filling *f, Zhurnal__V1__PortalOrders *portal)
{
    struct buffer schools = {0};
    for (size_t i = 0; i < signed_settings_count(f->settings); i++) {
        const struct certificate *certificate = &signed_settings_at(f->settings, i)->certificate;
        const struct identity *identity = &certificate->identity;
        if (signed_settings_at(f->settings, i)->kind != SIGNED_CERTIFICATE ||
            identity->kind != IDENTITY_FRONTEND || strcmp(identity->name, portal->name) != 0) {
            continue;
        }
        if (certificate->not_before_s * MS_IN_S > portal->newest_begins_ms) {
            portal->newest_begins_ms = certificate->not_before_s * MS_IN_S;
        }
        for (size_t k = 0; k < identity->school_count; k++) {
            (void)buffer_append(&schools, &identity->schools[k], sizeof(uint64_t));
        }
    }
    portal->schools = schools.size > 0 ? arena_alloc(f->arena, schools.size) : NULL;
    if (portal->schools != NULL) {
        memcpy(portal->schools, buffer_bytes(&schools).data, schools.size);
        portal->n_schools = schools.size / sizeof(uint64_t);
    }
    buffer_deinit(&schools);
}

/* The cast is safe: the message is only encoded. */
static void fill_portal(struct filling *f, const struct identity *identity)
{
    Zhurnal__V1__OrdersStatus *out = f->out;
    for (size_t i = 0; i < out->n_portal_orders; i++) {
        if (strcmp(out->portal_orders[i]->name, identity->name) == 0) {
            return;
        }
    }
    Zhurnal__V1__PortalOrders *portal = arena_alloc(f->arena, sizeof *portal);
    if (portal == NULL) {
        return;
    }
    const struct signed_setting *removal = signed_settings_removal(f->settings, identity->name);
    const struct signed_setting *end = removal != NULL
        ? removal
        : signed_settings_revocation(f->settings, identity->kind, identity->name);
    zhurnal__v1__portal_orders__init(portal);
    portal->name = (char *)identity->name;
    portal->paired = is_paired_portal(identity);
    portal->ended_number = end != NULL ? end->number : 0;
    portal->removed = removal != NULL;
    if (portal->paired) {
        list_schools(f, portal);
    }
    out->portal_orders[out->n_portal_orders++] = portal;
}

static void check_signed_settings(struct filling *f)
{
    for (size_t i = 0; i < signed_settings_count(f->settings); i++) {
        const struct signed_setting *item = signed_settings_at(f->settings, i);
        const struct identity *identity = &item->certificate.identity;
        if (is_paired_portal(identity) ||
            (item->kind == SIGNED_REVOCATION && identity->kind == IDENTITY_FRONTEND)) {
            fill_portal(f, identity);
        }
        if (item->kind == SIGNED_CERTIFICATE) {
            check_certificate(f, item);
            check_expiry(f, &item->certificate);
        } else if (item ==
            signed_settings_revocation(f->settings, identity->kind, identity->name)) {
            add_name(f->arena, f->out->revoked, &f->out->n_revoked, identity->kind, identity->name);
        } else if (item ==
                signed_settings_any_revocation(f->settings, identity->kind, identity->name) &&
            !signed_settings_revoked(f->settings, identity)) {
            add_name(f->arena, f->out->ignored, &f->out->n_ignored, identity->kind, identity->name);
        }
    }
}

static void check_configuration(struct filling *f, const struct node_config *config)
{
    for (unsigned i = 0; i < config->refused_count; i++) {
        const struct config_refused *refused = &config->refused[i];
        if (!signed_settings_certify(f->settings, refused->kind, refused->name) &&
            signed_settings_revocation(f->settings, refused->kind, refused->name) == NULL) {
            add_name(f->arena, f->out->refuses_unknown, &f->out->n_refuses_unknown, refused->kind,
                refused->name);
        }
    }
}

/* The memory that the status points to. */
struct settings_status {
    Zhurnal__V1__Setting all[SETTING_COUNT], *list[SETTING_COUNT];
    Zhurnal__V1__Configured configured;
    Zhurnal__V1__AlertsStatus alerts;
};

/* The casts are safe: the message is only encoded. */
static void fill_settings(struct filling *f, const struct service *service, uint64_t epoch)
{
    Zhurnal__V1__OrdersStatus *out = f->out;
    struct settings_status *room = arena_alloc(f->arena, sizeof *room);
    if (room == NULL) {
        return;
    }
    out->settings = room->list;
    for (enum setting_id id = 0; id < SETTING_COUNT; id++) {
        const struct signed_setting *item = settings_held(f->settings, id);
        if (item != NULL) {
            zhurnal__v1__setting__init(&room->all[id]);
            room->all[id].key = (char *)item->key;
            room->all[id].value = (char *)item->value;
            room->list[out->n_settings++] = &room->all[id];
        }
    }
    zhurnal__v1__configured__init(&room->configured);
    room->configured.keys = (char *)service->config->configured;
    out->configured = &room->configured;
    zhurnal__v1__alerts_status__init(&room->alerts);
    room->alerts.senders =
        alert_board_senders(&service->alerts, f->settings, (int64_t)uv_now(service->loop));
    out->alerts = &room->alerts;
    out->needs_restart = service->needs_restart;
    out->created_with_requirements =
        settings_confirmed(f->settings, SETTINGS_PREFIX_REQUIREMENTS, MEMBERS_FIRST_EPOCH);
    out->restored_with_requirements = epoch != MEMBERS_FIRST_EPOCH &&
        settings_confirmed(f->settings, SETTINGS_PREFIX_REQUIREMENTS, epoch);
    out->mail_waits = settings_held(f->settings, SETTING_MAIL) != NULL &&
        !settings_confirmed(f->settings, SETTINGS_PREFIX_MAIL, epoch);
}

/* Nodes that only exchange signed settings go to `nodes`: programs expect none in `callers`. */
static void fill_callers(
    struct filling *f, const struct callers *callers, Zhurnal__V1__StatusResponse *out)
{
    out->callers = arena_alloc(f->arena, (callers->count + 1) * sizeof(caller_status *));
    f->out->nodes = arena_alloc(f->arena, (callers->count + 1) * sizeof(caller_status *));
    for (size_t i = 0; out->callers != NULL && f->out->nodes != NULL && i < callers->count; i++) {
        caller_status *caller = callers->list[i];
        if ((int)caller->principal->kind == IDENTITY_NODE && caller->configured != NULL) {
            f->out->nodes[f->out->n_nodes++] = caller;
        } else {
            out->callers[out->n_callers++] = caller;
        }
    }
}

/* Lists the off-site backup copies. Each is listed until it is retired, as its disk outlives its
 * certificate. So one that has reported is listed even without a certificate in the settings. */
static void fill_copies(struct filling *f, const struct callers *callers)
{
    Zhurnal__V1__OrdersStatus *out = f->out;
    out->copies = arena_alloc(f->arena,
        (callers->count + signed_settings_count(f->settings) + 1) * sizeof(caller_status *));
    for (size_t i = 0; out->copies != NULL && i < callers->count; i++) {
        caller_status *caller = callers->list[i];
        if (caller->copy != NULL &&
            signed_settings_revocation(f->settings, IDENTITY_WITNESS, caller->principal->name) ==
                NULL) {
            out->copies[out->n_copies++] = caller;
        }
    }
    for (size_t i = 0; out->copies != NULL && i < signed_settings_count(f->settings); i++) {
        const struct signed_setting *item = signed_settings_at(f->settings, i);
        const struct identity *identity = &item->certificate.identity;
        if (item->kind == SIGNED_CERTIFICATE && identity_is_copy(identity) &&
            !signed_settings_revoked(f->settings, identity)) {
            (void)find_or_add(f->arena, out->copies, &out->n_copies, &item->certificate);
        }
    }
}

static Zhurnal__V1__OrdersStatus *make_status(struct arena *arena, size_t count)
{
    Zhurnal__V1__OrdersStatus *out = arena_alloc(arena, sizeof *out);
    if (out == NULL) {
        return NULL;
    }
    zhurnal__v1__orders_status__init(out);
    out->count = (uint32_t)count;
    out->digest =
        (ProtobufCBinaryData){.data = arena_alloc(arena, SHA256_SIZE), .len = SHA256_SIZE};
    out->revoked = arena_alloc(arena, (count + 1) * sizeof(char *));
    out->ignored = arena_alloc(arena, (count + 1) * sizeof(char *));
    out->refuses_unknown = arena_alloc(arena, CONFIG_REFUSED_MAX * sizeof(char *));
    out->portals = arena_alloc(arena, (count + 1) * sizeof(caller_status *));
    out->portal_orders = arena_alloc(arena, (count + 1) * sizeof(Zhurnal__V1__PortalOrders *));
    out->ending = arena_alloc(arena, (count + 1) * sizeof(caller_status *));
    out->removed = arena_alloc(arena, (count + 1) * sizeof(caller_status *));
    return arena->status == STATUS_OK ? out : NULL;
}

/* The casts are safe: the message is only encoded. */
bool cluster_fill_signed_settings(
    const struct service *service, struct arena *arena, Zhurnal__V1__StatusResponse *out)
{
    struct settings_store *settings_store = service->settings_store;
    struct filling f = {.settings = settings_store->settings,
        .arena = arena,
        .out = make_status(arena, signed_settings_count(settings_store->settings)),
        .now_ms = out->machine_clock_ms};
    if (f.out == NULL) {
        return false;
    }
    if (driver_membership(group_driver(service->group), &f.membership) == 0) {
        f.membership = NULL;
    }
    signed_settings_digest(
        f.settings, false, f.out->digest.data); /* Omits limited certificates, as old nodes do. */
    f.has_old_portal = has_old_portal(&f, &settings_store->callers);
    check_signed_settings(&f);
    check_configuration(&f, service->config);
    fill_settings(&f, service, out->epoch);
    const struct signed_setting *recipient = signed_settings_recipient(f.settings);
    if (recipient != NULL) {
        f.out->recipient = (ProtobufCBinaryData){
            .data = (uint8_t *)recipient->recipient, .len = SIGNED_RECIPIENT_SIZE};
    }
    f.out->lineage = (Zhurnal__V1__Lineage *)signed_settings_lineage(f.settings);
    f.out->unrecorded = (uint32_t)group_unrecorded_statements(service->group);
    f.out->failure = settings_store->failure.text;
    callers_refresh(&settings_store->callers, f.now_ms);
    out->orders = f.out;
    fill_callers(&f, &settings_store->callers, out);
    fill_copies(&f, &settings_store->callers);
    return arena->status == STATUS_OK;
}
