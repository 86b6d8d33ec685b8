/* zhurnalctl join: waits until the administrator makes this machine a node or a portal. */
#include "base/directory.h"
#include "base/duration.h"
#include "base/endpoint.h"
#include "base/steady_clock.h"
#include "base/time_units.h"
#include "cli/common/json_out.h"
#include "cli/setup/pairing/join_authority.h"
#include "cli/setup/pairing/join_door.h"
#include "cli/setup/pairing/join_machine.h"
#include "proto/codec/guard.h"
#include "rpc/cluster/health/machine_name.h"
#include "rpc/cluster/signed_settings/settings_file.h"

#include <arpa/inet.h>
#include <inttypes.h>
#include <stdio.h>
#include <sys/socket.h>
#include <unistd.h>

enum { CODE_LIFE_MS = MS_IN_HOUR, PORTS_TRIED = 100 };

static struct join {
    const char *dir, *wait, *new_authority;
    uint8_t fingerprint[FINGERPRINT_SIZE];
    bool no_start;
    struct join_machine machine;
    Zhurnal__Pairing__V1__Offer offer;
    struct tls_context *context;
    int listener; /* The listening socket. -1: the pairing code is used up. */
    char listen[ENDPOINT_SIZE];
} join = {.offer = ZHURNAL__PAIRING__V1__OFFER__INIT, .listener = -1};

/* ---- before the code is shown ---- */

static bool is_ip_and_port(const char *option, const char *text)
{
    char host[ENDPOINT_SIZE];
    struct in6_addr address;
    int port;
    if (text == NULL ||
        (endpoint_split(text, host, sizeof host, &port) &&
            (inet_pton(AF_INET, host, &address) == 1 ||
                inet_pton(AF_INET6, host, &address) == 1))) {
        return true;
    }
    say("--%s is an IP address and a port, such as 127.0.0.1:7410, not '%s'", option, text);
    return false;
}

static int start_listening(int *port, struct error *err)
{
    char host[ENDPOINT_SIZE] = "";
    struct sockaddr_storage bound = {0};
    socklen_t size = sizeof bound;
    struct join_machine *machine = &join.machine;
    *port = PAIRING_PORT;
    if (machine->listen != NULL) {
        (void)endpoint_split(machine->listen, host, sizeof host, port);
    }
    int status = join_door_listen(host, port, &join.listener, err);
    if (status == STATUS_LOCKED && join.offer.node_runs && machine->listen == NULL) {
        *port = PAIRING_SECOND_PORT;
        status = join_door_listen(host, port, &join.listener, err);
    }
    if (status != STATUS_OK) {
        return status;
    }
    machine->has_ipv6 = getsockname(join.listener, (struct sockaddr *)&bound, &size) == 0 &&
        bound.ss_family == AF_INET6;
    if (machine->listen != NULL) { /* The given port may have been 0, so store the real one. */
        bool is_v6 = machine->has_ipv6;
        (void)snprintf(join.listen, sizeof join.listen, "%s%s%s:%d", is_v6 ? "[" : "", host,
            is_v6 ? "]" : "", *port);
        machine->listen = join.listen;
    }
    return STATUS_OK;
}

static int make_keys(struct pairing_code *code, struct error *err)
{
    struct join_machine *machine = &join.machine;
    int status = key_pair_make(&machine->node.key, err);
    if (status == STATUS_OK) {
        status = key_pair_make(&machine->portal.key, err);
    }
    if (status != STATUS_OK) {
        return status;
    }
    const struct bytes portal_key = buffer_bytes(&machine->portal.key.public_key);
    join.offer.portal_public_key =
        (ProtobufCBinaryData){.data = (uint8_t *)portal_key.data, .len = portal_key.size};
    random_bytes(code->secret, sizeof code->secret);
    pairing_pin_of(buffer_bytes(&machine->node.key.public_key), code->pin);
    return pairing_context(&join.context, code, &machine->node.key, TLS_SERVER, err);
}

static int prepare(const struct context *context, struct error *err)
{
    struct pairing_code code;
    char text[PAIRING_CODE_TEXT_SIZE];
    int port = 0;
    int status = join_machine_find(&join.machine, join.dir, err);
    if (status == STATUS_OK) {
        status = join_machine_offer(&join.machine, &join.offer, err);
    }
    if (status == STATUS_OK && join.new_authority != NULL) {
        status = join_authority_prepare(&join.machine, &join.offer, err);
    }
    if (status == STATUS_OK) {
        status = start_listening(&port, err);
    }
    if (join.new_authority != NULL) {
        join.offer.new_authority =
            (ProtobufCBinaryData){.data = join.fingerprint, .len = FINGERPRINT_SIZE};
        join.offer.node_runs = false; /* join will stop the node, to give it a new certificate. */
    }
    if (status == STATUS_OK) {
        status = make_keys(&code, err);
    }
    if (status != STATUS_OK) {
        return status;
    }
    (void)pairing_code_text(&code, text);
    char cluster[2 * UUID_SIZE + 1];
    (void)hex_encode(join.machine.cluster, UUID_SIZE, cluster);
    if (context->json) {
        (void)json_out_print(json_pack("{si ss ss*}", "port", port, "code", text, "cluster",
            join.offer.node != 0 ? cluster : NULL));
    } else {
        printf("Waiting on port %d, for %s. Code: %s\n", port,
            join.wait != NULL ? join.wait : "an hour", text);
    }
    if (!context->json && join.offer.node != 0) {
        printf("This machine holds the journal of cluster %s.\n", cluster);
    }
    (void)fflush(stdout);
    return STATUS_OK;
}

/* ---- the portal's port ---- */

/* Whether this machine's portal is configured for `port` and is running. With --no-start, somebody
 * else starts the portal, so join cannot check that it runs. */
static bool is_own_port(const struct join_machine *machine, int port)
{
    char host[ENDPOINT_SIZE];
    char listen[ENDPOINT_SIZE];
    int own = 0;
    if (join_portal_has(machine, "portal", "listen", listen, sizeof listen)) {
        (void)endpoint_split(listen, host, sizeof host, &own);
    }
    return own == port && (!machine->starts || join_is_running(machine, &machine->portal));
}

static int check_portal_port(const struct join_machine *machine, struct error *err)
{
    char host[ENDPOINT_SIZE] = "";
    int port = 0;
    int listener;
    (void)endpoint_split(machine->portal_listen, host, sizeof host, &port);
    int status = join_door_listen(host, &port, &listener, NULL);
    if (status == STATUS_OK) {
        (void)close(listener);
    } else if (status == STATUS_LOCKED && !is_own_port(machine, port)) {
        return error_set(err, status,
            "another program listens on %s, which the portal needs. Stop it, or end join and give "
            "it another port by --portal-listen",
            machine->portal_listen);
    } else if (status != STATUS_LOCKED && machine->starts) {
        return error_set(err, status,
            "the portal cannot listen on %s. End join, and give it another address by "
            "--portal-listen",
            machine->portal_listen);
    }
    return STATUS_OK;
}

/* Keeps the loopback port of an existing portal. Otherwise, with --dir, it looks for a free port,
 * because several portals of one name may then run on one computer. */
static void choose_portal_port(struct join_machine *machine)
{
    char *chosen = machine->chosen_listen;
    char host[ENDPOINT_SIZE] = "";
    struct in_addr address;
    int first = 0;
    machine->portal_listen = JOIN_PORTAL_LISTEN;
    if (join_portal_has(machine, "portal", "listen", chosen, sizeof machine->chosen_listen) &&
        endpoint_split(chosen, host, sizeof host, &first) &&
        (strcmp(host, "::1") == 0 ||
            (inet_pton(AF_INET, host, &address) == 1 &&
                ntohl(address.s_addr) >> IN_CLASSA_NSHIFT == IN_LOOPBACKNET))) {
        machine->portal_listen = chosen;
        return;
    }
    (void)endpoint_split(machine->portal_listen, host, sizeof host, &first);
    for (int port = first; !machine->is_system && port < first + PORTS_TRIED; port++) {
        int listener;
        if (join_door_listen(host, &port, &listener, NULL) == STATUS_OK) {
            (void)close(listener);
            (void)snprintf(chosen, sizeof machine->chosen_listen, "%.15s:%d", host, port);
            machine->portal_listen = chosen;
            return;
        }
    }
}

/* ---- whose machine it is ---- */

static bool has_authority(const struct join_program *program, const struct assignment *assignment)
{
    char path[DIRECTORY_PATH_SIZE];
    struct certificate own;
    struct certificate given;
    return directory_join(path, program->keys, "ca.pem") == STATUS_OK &&
        certificate_describe(path, &own, NULL) == STATUS_OK &&
        certificate_parse(signed_settings_authority_pem(assignment->settings), &given, NULL) ==
        STATUS_OK &&
        memcmp(own.key_sha256, given.key_sha256, SHA256_SIZE) == 0;
}

/* Restored data has no ca.pem, but has signed settings that only its own CA can have signed. */
static bool has_signed_data(const struct join_machine *machine, const struct assignment *assignment)
{
    char path[DIRECTORY_PATH_SIZE];
    struct signed_settings *settings = NULL;
    struct certificate given;
    bool has = directory_join(path, machine->node.state, SIGNED_SETTINGS_FILE) == STATUS_OK &&
        certificate_parse(signed_settings_authority_pem(assignment->settings), &given, NULL) ==
            STATUS_OK &&
        !join_is_replaced(machine, &given) &&
        signed_settings_create(
            &settings, signed_settings_authority_pem(assignment->settings), NULL) == STATUS_OK &&
        signed_settings_load(settings, path, NULL, NULL) == STATUS_OK &&
        signed_settings_count(settings) > 0;
    signed_settings_destroy(settings);
    return has;
}

/* A machine with a journal or a portal obeys only the CA that these belong to. The cluster's id is
 * no proof of that, because anybody can write it into a CA of their own. A portal is accepted only
 * if it can have its port, because caddy publishes whatever listens there. */
static int admit(struct join_machine *machine, const Zhurnal__Pairing__V1__Offer *offer,
    const struct assignment *assignment, struct error *err)
{
    if (offer->new_authority.len > 0) {
        int status = join_authority_admit(machine, offer, assignment, err);
        return status == STATUS_OK && assignment->message->portal != NULL &&
                !machine->portal.keeps_config
            ? check_portal_port(machine, err)
            : status;
    }
    if (offer->node != 0 && !has_authority(&machine->node, assignment) &&
        !has_signed_data(machine, assignment)) {
        return error_set(err, STATUS_DENIED,
            "nothing on the machine shows that its journal belongs to this CA. If it does, copy "
            "the district's ca.pem to %s/ca.pem. If the CA has replaced the machine's CA, give "
            "join --new-authority",
            machine->node.keys);
    }
    if (offer->node == 0 && offer->portal[0] != '\0' &&
        !has_authority(&machine->portal, assignment)) {
        return error_set(err, STATUS_DENIED,
            "the machine has a portal of another CA. To discard that portal, move %s away",
            machine->portal.keys);
    }
    const Zhurnal__Pairing__V1__PortalAssignment *portal = assignment->message->portal;
    if (portal != NULL && portal->n_sub_names > 0 && machine->chooses_portal_listen) {
        choose_portal_port(machine);
    }
    return portal != NULL ? check_portal_port(machine, err) : STATUS_OK;
}

/* ---- the assignment ---- */

static int carry_out(const struct assignment *assignment, struct error *err)
{
    struct join_machine *machine = &join.machine;
    const Zhurnal__Pairing__V1__PortalAssignment *portal = assignment->message->portal;
    int status =
        join.new_authority != NULL ? join_authority_leave(machine, assignment, err) : STATUS_OK;
    if (status == STATUS_OK && assignment->node != 0) {
        join_stop(machine, &machine->node);
        status = join_write_node(machine, assignment, err);
        status = status == STATUS_OK ? join_start(machine, &machine->node, err) : status;
    }
    if (status == STATUS_OK && portal != NULL) {
        join_stop(machine, &machine->portal);
        status = join_write_portal(machine, assignment, err);
        status = status == STATUS_OK ? join_start(machine, &machine->portal, err) : status;
    }
    if (status == STATUS_OK && portal != NULL && !machine->portal.keeps_config) {
        join_caddy(machine, portal);
    }
    return status;
}

/* Prints the result. The cluster's id lets the administrator see that no stranger has paired it. */
static void report(const struct assignment *assignment, bool json)
{
    char cluster[2 * UUID_SIZE + 1];
    const Zhurnal__Pairing__V1__PortalAssignment *portal = assignment->message->portal;
    (void)hex_encode(assignment->cluster, UUID_SIZE, cluster);
    if (json) {
        (void)json_out_print(
            json_pack("{ss so so}", "cluster", cluster, "node", json_out_node(assignment->node),
                "portal", json_out_text(portal != NULL ? portal->name : "")));
    } else if (assignment->node != 0) {
        char id[HEX_ID_SIZE], name[MACHINE_NAME_SIZE];
        (void)snprintf(id, sizeof id, "%" PRIx64, assignment->node);
        printf("This machine is node %s of cluster %.8s.\n",
            machine_name(assignment->message->node->address, id, false, name), cluster);
    } else if (portal == NULL) {
        printf("This machine is in cluster %.8s already. Nothing has changed.\n", cluster);
    }
    if (portal != NULL && !json) {
        printf("It runs the portal https://%s/ of cluster %.8s.\n", portal->name, cluster);
    }
    for (unsigned i = 0; i < join.machine.remark_count; i++) {
        (void)fprintf(json ? stderr : stdout, "%s\n", join.machine.remarks[i]);
    }
}

static void send_receipt(struct join_door *door, const char *failure)
{
    char *remarks[JOIN_REMARKS_MAX];
    Zhurnal__Pairing__V1__Receipt receipt = ZHURNAL__PAIRING__V1__RECEIPT__INIT;
    for (unsigned i = 0; i < join.machine.remark_count; i++) {
        remarks[i] = join.machine.remarks[i];
    }
    receipt.failure = (char *)failure;
    receipt.remarks = remarks;
    receipt.n_remarks = join.machine.remark_count;
    (void)pairing_wire_send_message(&door->wire, &receipt.base, NULL);
}

/* Answers a new CA's request for this machine's keys. False: the message is no such request. */
static bool hand_back(struct join_door *door, struct bytes encoded)
{
    Zhurnal__Pairing__V1__Receipt receipt = ZHURNAL__PAIRING__V1__RECEIPT__INIT;
    struct buffer sealed = {0};
    struct arena arena;
    struct error err;
    arena_init(&arena, guard_arena_limit(PAIRING_MESSAGE_MAX));
    const Zhurnal__Pairing__V1__Assignment *message = (const void *)guard_decode(
        &zhurnal__pairing__v1__assignment__descriptor, encoded, &arena, NULL);
    const bool asks = message != NULL && message->holdings_request != NULL;
    if (asks && join_holdings(&join.machine, &join.offer, message, &sealed, &err) != STATUS_OK) {
        say("a caller with the right code was refused: %s", err.text);
        receipt.failure = err.text;
    }
    if (asks) {
        receipt.sealed_holdings = (ProtobufCBinaryData){.data = sealed.bytes, .len = sealed.size};
        (void)pairing_wire_send_message(&door->wire, &receipt.base, NULL);
    }
    buffer_deinit(&sealed);
    arena_reset(&arena);
    return asks;
}

/* A refused message changes nothing, and the code remains valid. The first accepted message uses
 * the code up, whatever happens then. */
static int take(struct join_door *door, struct bytes message, bool json, struct error *err)
{
    struct assignment assignment;
    if (hand_back(door, message)) {
        return STATUS_OK;
    }
    int status = assignment_read(
        &assignment, message, &join.offer, buffer_bytes(&join.machine.node.key.public_key), err);
    if (status == STATUS_OK) {
        status = admit(&join.machine, &join.offer, &assignment, err);
    }
    if (status == STATUS_OK) {
        (void)close(join.listener);
        join.listener = -1;
        status = carry_out(&assignment, err);
    } else {
        say("a caller with the right code was refused: %s", err->text);
    }
    send_receipt(door, status == STATUS_OK ? "" : err->text);
    if (status == STATUS_OK) {
        report(&assignment, json);
    }
    assignment_deinit(&assignment);
    return status;
}

static int wait_and_join(int64_t wait_ms, bool json, struct error *err)
{
    const int64_t until_ms = (int64_t)steady_clock_ms() + wait_ms;
    struct buffer message = {0};
    int status = STATUS_OK;
    for (bool again = true; again;) {
        struct join_door door;
        int64_t left_ms = until_ms - (int64_t)steady_clock_ms();
        status = join_door_open(&door, join.listener, join.context, &join.offer, err);
        if (status != STATUS_OK) {
            break;
        }
        status = pairing_wire_receive(&door.wire, left_ms > 0 ? (int)left_ms : 0, &message, err);
        again = status == STATUS_OK;
        if (status == STATUS_OK) {
            status = take(&door, buffer_bytes(&message), json, err);
            again = join.listener >= 0;
        } else {
            (void)error_set(err, status,
                "%s. The code is no longer valid: run zhurnalctl join again",
                status == STATUS_DEADLINE ? "nobody has paired with this machine in time"
                                          : "the process that listens has ended");
        }
        join_door_close(&door);
    }
    buffer_wipe(&message);
    return status;
}

static int run(const struct context *context, int argc, char **argv)
{
    struct error err;
    int64_t wait_ms = CODE_LIFE_MS;
    (void)argc, (void)argv;
    if (join.wait != NULL && (!duration_parse(join.wait, &wait_ms) || wait_ms > MS_IN_DAY)) {
        say("--wait is a time of up to a day, such as 10min or 3h, not '%s'", join.wait);
        return EXIT_WRONG_USE;
    }
    if (!is_ip_and_port("listen", join.machine.listen) ||
        !is_ip_and_port("portal-listen", join.machine.portal_listen)) {
        return EXIT_WRONG_USE;
    }
    if (join.new_authority != NULL && !fingerprint_parse(join.new_authority, join.fingerprint)) {
        say("--new-authority is the fingerprint that zhurnalctl cert init --cluster ID prints: ten "
            "groups of four digits. Without this option, join prints the ID");
        return EXIT_WRONG_USE;
    }
    join.machine.starts = !join.no_start;
    join.machine.chooses_portal_listen = join.machine.portal_listen == NULL;
    if (join.machine.chooses_portal_listen) {
        join.machine.portal_listen = JOIN_PORTAL_LISTEN;
    }
    int status = prepare(context, &err);
    if (status == STATUS_OK) {
        status = wait_and_join(wait_ms, context->json, &err);
    }
    tls_context_destroy(join.context);
    key_pair_deinit(&join.machine.node.key);
    key_pair_deinit(&join.machine.portal.key);
    return status == STATUS_OK ? EXIT_OK : say_error(&err);
}

static const struct option_row options[] = {
    {"dir", .text = &join.dir},
    {"listen", .text = &join.machine.listen},
    {"portal-listen", .text = &join.machine.portal_listen},
    {"wait", .text = &join.wait},
    {"new-authority", .text = &join.new_authority},
    {"no-start", .flag = &join.no_start},
    {0},
};

const struct command join_command = {
    .name = "join",
    .summary = "prepares this machine to become a node or a portal",
    .help = "zhurnalctl join [--dir DIR] [--listen IP:PORT] [--portal-listen IP:PORT]\n"
            "                [--wait TIME] [--no-start] [--new-authority FINGERPRINT]\n"
            "    Run this command as root on a new machine. It creates the machine's keys,\n"
            "    prints a one-time code, and waits on port 7400 (7402 if a node already runs\n"
            "    here). On your own machine, pass this join code as HOST=CODE to \"setup\",\n"
            "    \"member add\", \"member replace\" or \"portal add\".\n"
            "\n"
            "    Then join writes the keys and the configuration to /etc/zhurnal, enables and\n"
            "    starts the services, and exits. Without systemd it starts the programs in\n"
            "    the background, with their logs and process ids in /var/log.\n"
            "  --dir DIR         Sets up the machine without root and systemd. All files,\n"
            "                    including logs and process ids, go into DIR. The node's data\n"
            "                    goes into DIR/data.\n"
            "  --listen IP:PORT  The address on which join waits, and on which the node\n"
            "                    listens afterwards.\n"
            "  --portal-listen IP:PORT\n"
            "                    The address on which the portal listens\n"
            "                    (default: 127.0.0.1:8080). If all machines serve one DNS\n"
            "                    name, an existing portal keeps its port, and with --dir a\n"
            "                    new portal uses the next free port.\n"
            "  --wait TIME       How long the one-time join code is valid, such as 10min\n"
            "                    (default: 1h).\n"
            "  --new-authority FINGERPRINT\n"
            "                    Allows \"setup\" to move this machine's node and portal to a\n"
            "                    new certificate authority (CA). \"cert init\" prints the\n"
            "                    fingerprint. The machine's configuration is kept.\n"
            "  --no-start        Writes the keys and configuration, but does not start the\n"
            "                    services.\n",
    .options = options,
    .run = run,
};
