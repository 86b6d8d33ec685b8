#include "portal/district.h"

#include "base/file.h"
#include "base/steady_clock.h"
#include "base/wall_clock.h"
#include "portal/notifications/mailbox.h"
#include "rpc/client.h"
#include "rpc/cluster/health/health_result.h"
#include "rpc/cluster/signed_settings/exchange.h"
#include <zhurnal/v1/cluster.pb-c.h>

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { RETRY_MS = 1000, TIMEOUT_MS = 8000 };

/* One node's address, and that node's last answers. */
struct visited {
    struct district *district;
    char address[CONFIG_NAME_SIZE]; /* The node's address. Empty: this slot is free. */
    bool is_busy;                   /* A call is under way. */
    enum nodes_reach reach;
    char why[NODES_WHY_SIZE];
    uint64_t node;         /* The node's id. 0: it has never answered. */
    struct buffer refuses; /* The names of clients that the node refuses, each with its NUL. */
    struct buffer sent_by_others; /* Schools that another portal can notify, as uint64_t. */
    bool needs_attention;
    struct alert_heard alerts;
    bool has_complained; /* The failure of the last exchange was already logged. */
    struct settings_exchange exchange;
    Zhurnal__V1__PortalReport report;
    struct mailbox_report mailbox;
    uint64_t mailbox_number; /* The last mailbox report that the node answered. 0: none. */
    struct error err;        /* The error of the exchange's last answer. */
};

/* The newest membership that a node has named. */
struct membership {
    uint64_t epoch, index;
    struct {
        uint64_t node;
        char address[CONFIG_NAME_SIZE];
    } at[CONTACTS_NODES_MAX];
    size_t count;
};

struct district {
    const struct portal_config *config;
    struct trust *trust;
    struct contacts *contacts;
    struct nodes *nodes;
    struct district_events events;
    uv_timer_t timer;
    bool is_closed;
    uint64_t asked_ms;
    struct visited visited[CONTACTS_NODES_MAX];
    struct membership members;
    struct node_addresses further; /* Addresses of the nodes that the configuration lacks. */
    char path[CONFIG_TEXT_SIZE + sizeof ".members"]; /* The file that saves `further`, or "". */
    struct district_said said;
};

/* ---- members ---- */

/* Saves the learnt members, so that a restart finds a node after all configured ones are gone. */
static void save_further(const struct district *district)
{
    char text[CONTACTS_NODES_MAX * (CONFIG_NAME_SIZE + 1)];
    size_t size = 0;
    struct error err;
    for (unsigned i = 0; i < district->further.count; i++) {
        size += (size_t)snprintf(text + size, sizeof text - size, "%s\n", district->further.at[i]);
    }
    if (district->path[0] != '\0' &&
        file_replace(district->path, bytes_of(text, size), FILE_OF_DIRECTORY_OWNER, &err) !=
            STATUS_OK) {
        (void)fprintf(stderr,
            "zhurnal-portal: the addresses of the members that are not in the configuration cannot "
            "be saved: %s\n",
            err.text);
    }
}

static void load_further(struct district *district)
{
    char line[CONFIG_NAME_SIZE + 1];
    FILE *file = district->path[0] != '\0' ? fopen(district->path, "re") : NULL;
    if (file == NULL) {
        return;
    }
    while (fgets(line, sizeof line, file) != NULL) {
        line[strcspn(line, "\n")] = '\0';
        node_addresses_add(&district->further, line);
    }
    (void)fclose(file);
}

static bool is_configured(const struct district *district, const char *address)
{
    for (unsigned i = 0; i < district->config->node_count; i++) {
        if (strcmp(district->config->nodes[i], address) == 0) {
            return true;
        }
    }
    return false;
}

/* A node may have another address for the portal than for the members, as behind NAT. */
static bool is_reached_already(const struct district *district, uint64_t node, const char *address)
{
    for (size_t i = 0; i < CONTACTS_NODES_MAX; i++) {
        const struct visited *visited = &district->visited[i];
        if (visited->node == node && is_configured(district, visited->address)) {
            return true;
        }
    }
    return is_configured(district, address);
}

/* Learns the nodes that the configuration lacks, but only if a file keeps them over a restart. */
static void learn_further(struct district *district)
{
    struct node_addresses further = {0};
    for (size_t i = 0; i < CONTACTS_NODES_MAX; i++) {
        const struct visited *visited = &district->visited[i];
        if (visited->reach == NODES_UNKNOWN && is_configured(district, visited->address)) {
            return; /* Wait until it is known which node this configured address leads to. */
        }
    }
    if (district->members.count == 0 || district->path[0] == '\0') {
        return;
    }
    for (size_t i = 0; i < district->members.count; i++) {
        const char *address = district->members.at[i].address;
        if (!is_reached_already(district, district->members.at[i].node, address)) {
            node_addresses_add(&further, address);
        }
    }
    if (memcmp(&further, &district->further, sizeof further) != 0) {
        district->further = further;
        save_further(district);
    }
}

static void list_addresses(struct district *district)
{
    struct node_addresses *all = &district->said.addresses;
    *all = (struct node_addresses){0};
    for (unsigned i = 0; i < district->config->node_count; i++) {
        node_addresses_add(all, district->config->nodes[i]);
    }
    for (unsigned i = 0; i < district->further.count; i++) {
        node_addresses_add(all, district->further.at[i]);
    }
}

static bool is_member(const struct district *district, uint64_t node)
{
    for (size_t i = 0; i < district->members.count; i++) {
        if (district->members.at[i].node == node) {
            return true;
        }
    }
    return false;
}

/* Combines the nodes' answers. A removed node may still answer, with an outdated view. */
static void sum_up(struct district *district)
{
    char why[NODES_WHY_SIZE];
    district->said.needs_attention = false;
    district->said.alerts = (struct alert_heard){0};
    trust_forget_refused(district->trust);
    for (size_t i = 0; i < CONTACTS_NODES_MAX; i++) {
        const struct visited *visited = &district->visited[i];
        const struct bytes texts = buffer_bytes(&visited->refuses);
        if (!is_member(district, visited->node)) {
            continue;
        }
        district->said.needs_attention |= visited->reach == NODES_FRESH && visited->needs_attention;
        if (visited->reach == NODES_FRESH) {
            alert_heard_join(&district->said.alerts, &visited->alerts);
        }
        for (size_t at = 0; at < texts.size; at += strlen((const char *)texts.data + at) + 1) {
            trust_refuse(district->trust, (const char *)texts.data + at);
        }
    }
    /* Add the alert here: nodes disconnect a revoked portal before they could tell it why. */
    if (district->said.alerts.node == 0 && district_reach(district, why) == NODES_UNTRUSTED) {
        health_result_add(&district->said.alerts.result, CHECK_LEVEL_CRITICAL,
            FINDING_OF(FINDING_PORTAL_UNTRUSTED));
    }
    learn_further(district);
    list_addresses(district);
}

/* Tells the mailbox which of its reports all nodes have answered. A node whose exchanges fail is
 * left out, because it must not delay the e-mails. */
static void confirm_mailbox(const struct district *district)
{
    uint64_t lowest = UINT64_MAX;
    for (size_t i = 0; i < CONTACTS_NODES_MAX; i++) {
        const struct visited *visited = &district->visited[i];
        if (visited->reach >= NODES_UNKNOWN && !visited->has_complained &&
            visited->mailbox_number < lowest) {
            lowest = visited->mailbox_number;
        }
    }
    if (lowest != UINT64_MAX) {
        mailbox_confirm(district->config->mailbox, lowest, wall_clock_ms());
    }
}

/* ---- one visit: Status, then the exchange ---- */

static struct rpc_channel *channel_of(const struct district *district, const char *wanted)
{
    for (unsigned place = 0; place < CONTACTS_NODES_MAX; place++) {
        const char *address;
        struct rpc_channel *channel = nodes_channel(district->nodes, place, &address);
        if (channel != NULL && strcmp(address, wanted) == 0) {
            return channel;
        }
    }
    return NULL;
}

static void end_visit(struct visited *visited)
{
    struct district *district = visited->district;
    visited->is_busy = false;
    if (!district->is_closed) {
        sum_up(district);
        confirm_mailbox(district);
        district->events.answered(district->events.arg);
    }
}

static void call(struct visited *visited, const struct rpc_stream_options *given,
    const ProtobufCMessage *request)
{
    struct rpc_channel *channel = channel_of(visited->district, visited->address);
    struct rpc_stream_options options = *given;
    options.timeout_ms = TIMEOUT_MS;
    options.user = visited;
    visited->is_busy = channel != NULL && rpc_unary_start(channel, &options, request) != NULL;
}

static void on_signed_settings(
    struct rpc_stream *stream, const ProtobufCMessage *message, struct bytes raw)
{
    struct visited *visited = rpc_stream_user(stream);
    const Zhurnal__V1__ExchangeOrdersResponse *response = (const void *)message;
    (void)raw;
    visited->needs_attention = response->needs_attention;
    alert_heard_take(&visited->alerts, visited->node, response, (int64_t)steady_clock_ms());
    buffer_clear(&visited->sent_by_others);
    for (size_t i = 0; i < response->n_has_other_sender; i++) {
        (void)buffer_append(
            &visited->sent_by_others, &response->has_other_sender[i], sizeof(uint64_t));
    }
    for (size_t i = 0; i < response->n_mailboxes; i++) {
        mailbox_hear(visited->district->config->mailbox, response->mailboxes[i], wall_clock_ms());
    }
    visited->mailbox_number = visited->mailbox.message.number;
    (void)settings_exchange_take(&visited->exchange, response, &visited->err);
}

static void exchange(struct visited *visited);

static void on_exchanged(struct rpc_stream *stream, const struct rpc_result *result)
{
    struct visited *visited = rpc_stream_user(stream);
    bool has_failed = visited->err.status != STATUS_OK ||
        (result->answered && result->code != GRPC_OK && result->code != GRPC_UNIMPLEMENTED);
    if (result->code == GRPC_OK && !has_failed && visited->exchange.again) {
        exchange(visited);
        return;
    }
    if (has_failed && !visited->has_complained) {
        (void)fprintf(stderr,
            "zhurnal-portal: the signed settings cannot be exchanged with %s: %s\n",
            visited->address,
            visited->err.status != STATUS_OK ? visited->err.text : result->sentence);
    }
    if (result->code != GRPC_OK) {
        buffer_clear(&visited->sent_by_others);
        alert_heard_take(&visited->alerts, visited->node, NULL, 0);
    }
    visited->has_complained = has_failed;
    visited->district->said.has_settings |= result->answered;
    end_visit(visited);
}

static void exchange(struct visited *visited)
{
    static const struct rpc_stream_options options = {
        .on_message = on_signed_settings, .on_status = on_exchanged};
    const struct district_events *events = &visited->district->events;
    zhurnal__v1__portal_report__init(&visited->report);
    events->report(events->arg, &visited->report);
    visited->report.mailbox =
        mailbox_report(visited->district->config->mailbox, &visited->mailbox, wall_clock_ms());
    visited->exchange.request.portal = &visited->report;
    visited->exchange.request.alerts = events->report_alerts(events->arg);
    settings_exchange_tell(&visited->exchange, visited->district->config->configured);
    visited->err.status = STATUS_OK;
    call(visited, &options, &visited->exchange.request.base);
}

static void take_members(
    struct district *district, uint64_t epoch, const Zhurnal__V1__GroupStatus *group)
{
    struct membership *members = &district->members;
    if (group->n_members == 0 || epoch < members->epoch ||
        (epoch == members->epoch && group->membership_index < members->index)) {
        return;
    }
    /* The feature level only grows, except when a restore begins a new epoch. */
    if (epoch > members->epoch || group->level > district->said.level) {
        district->said.level = group->level;
    }
    district->said.epoch = epoch;
    *members = (struct membership){.epoch = epoch, .index = group->membership_index};
    for (; members->count < group->n_members && members->count < CONTACTS_NODES_MAX;
         members->count++) {
        const Zhurnal__V1__MemberStatus *member = group->members[members->count];
        members->at[members->count].node = member->node;
        (void)snprintf(
            members->at[members->count].address, CONFIG_NAME_SIZE, "%s", member->address);
    }
}

static void on_status_reply(
    struct rpc_stream *stream, const ProtobufCMessage *message, struct bytes raw)
{
    struct visited *visited = rpc_stream_user(stream);
    const Zhurnal__V1__StatusResponse *status = (const void *)message;
    (void)raw;
    visited->node = status->node;
    buffer_clear(&visited->refuses);
    for (size_t i = 0; i < status->n_refuses; i++) {
        (void)buffer_append(&visited->refuses, status->refuses[i], strlen(status->refuses[i]) + 1);
    }
    if (status->n_groups > 0) {
        take_members(visited->district, status->epoch, status->groups[0]);
    }
}

static void on_status_end(struct rpc_stream *stream, const struct rpc_result *result)
{
    struct visited *visited = rpc_stream_user(stream);
    const struct rpc_channel *channel = channel_of(visited->district, visited->address);
    if (result->code == GRPC_OK) {
        visited->reach = NODES_FRESH;
        settings_exchange_begin(&visited->exchange, trust_settings(visited->district->trust));
        exchange(visited);
        return;
    }
    if (result->code != GRPC_CANCELLED) {
        bool is_untrusted = channel != NULL && rpc_channel_untrusted(channel);
        visited->reach = is_untrusted ? NODES_UNTRUSTED : NODES_SILENT;
        (void)snprintf(
            visited->why, sizeof visited->why, "%s: %s", visited->address, result->sentence);
    }
    end_visit(visited);
}

/* ---- the rounds ---- */

/* Returns the slot of this address, and takes a free one if needed. NULL: all are in use. */
static struct visited *place_of(struct district *district, const char *address)
{
    struct visited *free_place = NULL;
    for (size_t i = 0; i < CONTACTS_NODES_MAX; i++) {
        struct visited *visited = &district->visited[i];
        if (strcmp(visited->address, address) == 0) {
            return visited;
        }
        free_place = visited->address[0] == '\0' && free_place == NULL ? visited : free_place;
    }
    if (free_place != NULL) {
        *free_place = (struct visited){.district = district, .reach = NODES_UNKNOWN};
        (void)snprintf(free_place->address, sizeof free_place->address, "%s", address);
    }
    return free_place;
}

static void forget_gone(struct district *district)
{
    for (size_t i = 0; i < CONTACTS_NODES_MAX; i++) {
        struct visited *visited = &district->visited[i];
        if (!visited->is_busy &&
            !node_addresses_have(&district->said.addresses, visited->address)) {
            buffer_deinit(&visited->refuses);
            buffer_deinit(&visited->sent_by_others);
            *visited = (struct visited){0};
        }
    }
}

/* The time between polls of the nodes. A portal must hear of another's alert before its own is due,
 * so short alert delays shorten it. */
static uint64_t round_ms(const struct district *district)
{
    const uint64_t for_alerts_ms = (uint64_t)district->config->alert_wait_ms / 4;
    return for_alerts_ms < DISTRICT_EVERY_MS ? for_alerts_ms : DISTRICT_EVERY_MS;
}

/* While no node answers, each is asked every second. */
static void on_time(uv_timer_t *timer)
{
    static const struct rpc_stream_options options = {
        .on_message = on_status_reply, .on_status = on_status_end};
    const Zhurnal__V1__StatusRequest request = ZHURNAL__V1__STATUS_REQUEST__INIT;
    struct district *district = timer->data;
    char why[NODES_WHY_SIZE];
    if (district->asked_ms != 0 && district->said.has_settings &&
        !mailbox_has_news(district->config->mailbox, wall_clock_ms()) &&
        district_reach(district, why) == NODES_FRESH &&
        uv_now(timer->loop) - district->asked_ms + RETRY_MS / 2 < round_ms(district)) {
        return;
    }
    district->asked_ms = uv_now(timer->loop);
    (void)nodes_follow(district->nodes, NULL);
    forget_gone(district);
    for (unsigned i = 0; i < district->said.addresses.count; i++) {
        struct visited *visited = place_of(district, district->said.addresses.at[i]);
        if (visited != NULL && !visited->is_busy) {
            call(visited, &options, &request.base);
        }
    }
}

void district_hurry(struct district *district)
{
    district->asked_ms = 0;
}

bool district_has_other_sender(const struct district *district, uint64_t school)
{
    for (size_t i = 0; i < CONTACTS_NODES_MAX; i++) {
        const struct visited *visited = &district->visited[i];
        const struct bytes schools = buffer_bytes(&visited->sent_by_others);
        for (size_t at = 0; visited->reach == NODES_FRESH && at < schools.size;
             at += sizeof school) {
            if (memcmp(schools.data + at, &school, sizeof school) == 0) {
                return true;
            }
        }
    }
    return false;
}

enum nodes_reach district_reach(const struct district *district, char why[NODES_WHY_SIZE])
{
    const struct visited *best = NULL;
    for (size_t i = 0; i < CONTACTS_NODES_MAX; i++) {
        const struct visited *visited = &district->visited[i];
        if (visited->address[0] != '\0' && (best == NULL || visited->reach > best->reach)) {
            best = visited;
        }
    }
    (void)snprintf(why, NODES_WHY_SIZE, "%s", best != NULL ? best->why : "");
    return best != NULL ? best->reach : NODES_UNKNOWN;
}

/* ---- start and end ---- */

struct district *district_create(const struct portal_config *config, struct trust *trust)
{
    struct district *district = calloc(1, sizeof *district);
    struct contacts *contacts = contacts_create();
    if (district == NULL || contacts == NULL) {
        free(district);
        contacts_destroy(contacts);
        return NULL;
    }
    district->config = config;
    district->trust = trust;
    district->contacts = contacts;
    if (config->settings[0] != '\0') {
        (void)snprintf(district->path, sizeof district->path, "%s.members", config->settings);
    }
    load_further(district);
    return district;
}

int district_renew(struct district *district, struct certificate *own, struct error *err)
{
    list_addresses(district);
    return trust_set_contacts(
        district->trust, 0, &district->said.addresses, district->contacts, own, err);
}

int district_start(struct district *district, uv_loop_t *loop, const struct district_events *events,
    struct error *err)
{
    district->events = *events;
    int status = nodes_open(&district->nodes, loop, district->contacts, err);
    if (district->nodes != NULL) {
        (void)uv_timer_init(loop, &district->timer);
        district->timer.data = district;
        (void)uv_timer_start(&district->timer, on_time, 0, RETRY_MS);
    }
    return status;
}

const struct district_said *district_said(const struct district *district)
{
    return &district->said;
}

struct nodes *district_nodes(const struct district *district)
{
    return district->nodes;
}

void district_close(struct district *district)
{
    if (district != NULL && district->nodes != NULL) {
        district->is_closed = true;
        uv_close((uv_handle_t *)&district->timer, NULL);
        nodes_close(district->nodes);
    }
}

void district_free(struct district *district)
{
    if (district == NULL) {
        return;
    }
    if (district->nodes != NULL) {
        nodes_free(district->nodes);
    }
    for (size_t i = 0; i < CONTACTS_NODES_MAX; i++) {
        buffer_deinit(&district->visited[i].refuses);
        buffer_deinit(&district->visited[i].sent_by_others);
    }
    contacts_destroy(district->contacts);
    free(district);
}
