/* Sets up HTTPS for the portal with Debian's caddy. A Caddyfile edited by hand is not replaced. */
#include "base/file.h"
#include "cli/common/text_buffer.h"
#include "cli/setup/pairing/join_machine.h"
#include "cli/setup/pairing/sub_name.h"
#include "rpc/certs/pem_file.h"

#include <errno.h>
#include <stdio.h>
#include <sys/stat.h>
#include <unistd.h>

/* ---- the Caddyfile of a machine that shares its name with others ---- */

/* How often caddy tries each other machine for an ACME challenge. Once may not be enough:
 * challenges that come at the same time share one round robin, so each may skip a machine. */
enum { ROUNDS = 5 };

static void add_challenges(
    struct buffer *text, const Zhurnal__Pairing__V1__PortalAssignment *portal)
{
    text_buffer_add(text,
        "\n# The authority may ask any machine for the proof that one of them has prepared. caddy\n"
        "# answers its own challenges before these lines. It passes the others on, but only once.\n"
        "http://%.*s {\n"
        "\thandle /.well-known/acme-challenge/* {\n"
        "\t\t@passed header Zhurnal-Passed *\n"
        "\t\tabort @passed\n"
        "\t\treverse_proxy",
        sub_name_host_size(portal->name), portal->name);
    for (size_t i = 0; i < portal->n_sub_names; i++) {
        const char *other = portal->sub_names[i];
        if (strcmp(other, portal->own_sub_name) != 0) {
            text_buffer_add(text, " %.*s:80", sub_name_host_size(other), other);
        }
    }
    text_buffer_add(text,
        " {\n"
        "\t\t\theader_up Zhurnal-Passed 1\n"
        "\t\t\tlb_policy round_robin\n"
        "\t\t\tlb_retries %zu\n"
        "\t\t\ttransport http {\n"
        "\t\t\t\tdial_timeout 1s\n"
        "\t\t\t\tresponse_header_timeout 2s\n"
        "\t\t\t\tkeepalive off\n"
        "\t\t\t}\n"
        "\t\t}\n"
        "\t}\n"
        "\thandle {\n"
        "\t\tredir https://%s{uri} 308\n"
        "\t}\n"
        "}\n",
        ROUNDS * (portal->n_sub_names - 1), portal->name);
}

/* Gives each name its own e-mail address. Debian's caddy 2.6 registers all ACME accounts at once;
 * those with one address share and damage their files, and no certificate is ever issued. */
static void add_site(struct buffer *text, const char *name, const char *listen)
{
    text_buffer_add(text, "\n%s {\n", name);
    if (!sub_name_is_local(name)) {
        text_buffer_add(text,
            "\ttls {\n"
            "\t\tissuer acme {\n"
            "\t\t\t# Each name needs an account of its own. The mailbox need not exist.\n"
            "\t\t\temail hostmaster@%.*s\n"
            "\t\t\t# A challenge inside TLS cannot be passed on to another machine.\n"
            "\t\t\tdisable_tlsalpn_challenge\n"
            "\t\t}\n"
            "\t}\n",
            sub_name_host_size(name), name);
    }
    text_buffer_add(text,
        "\treverse_proxy %s\n"
        "\t# Otherwise caddy logs the address of each failed request, and that of a calendar is a "
        "secret.\n"
        "\thandle_errors {\n"
        "\t\trespond \"\" {err.status_code}\n"
        "\t}\n"
        "}\n",
        listen);
}

/* `portal` must have passed assignment_read(), and have sub-names. `listen` is its IP:PORT. */
static void caddyfile_add(
    struct buffer *text, const Zhurnal__Pairing__V1__PortalAssignment *portal, const char *listen)
{
    text_buffer_add(text,
        "{\n"
        "\t# Over HTTP/3, a browser would not notice that the port is closed.\n"
        "\tservers {\n"
        "\t\tprotocols h1 h2\n"
        "\t}\n"
        "}\n");
    add_site(text, portal->name, listen);
    add_site(text, portal->own_sub_name, listen);
    if (!sub_name_is_local(portal->name) && portal->n_sub_names > 1) {
        add_challenges(text, portal);
    }
}

/* ---- installing it ---- */

#define CADDYFILE "/etc/caddy/Caddyfile"
#define OF_CADDY  "/etc/systemd/system/caddy.service.d"
#define OF_PORTAL "/etc/systemd/system/zhurnal-portal.service.d"
#define DROP_IN   "/zhurnal-join.conf"
#define BINDING   "/share/zhurnal/caddy-with-portal.conf"
/* The first line of the Caddyfile. It ends with the hash of the other lines. */
#define HEAD "# Written by zhurnalctl join, which replaces this file only while it is unchanged: "

/* Without handle_errors, caddy logs the URL of each failed request, and a calendar's URL is secret.
 * A filter for the log would need global options, which cannot be added to every Caddyfile. */
#define SITE(margin, indent)                                         \
    margin "%s {\n" margin indent "reverse_proxy %s\n" margin indent \
           "handle_errors {\n" margin indent indent                  \
           "respond \"\" {err.status_code}\n" margin indent "}\n" margin "}"

enum { SUM_SIZE = 8, HEAD_SIZE = (int)sizeof HEAD + 2 * SUM_SIZE };

static void add_head(struct buffer *text, struct bytes lines)
{
    uint8_t sum[SHA256_SIZE];
    char digits[2 * SUM_SIZE + 1];
    sha256_of(lines, sum);
    text_buffer_add(text, HEAD "%s\n", hex_encode(sum, SUM_SIZE, digits));
}

static bool is_ours(struct bytes file)
{
    struct buffer head = {0};
    if (file.size < HEAD_SIZE) {
        return false;
    }
    add_head(&head, bytes_of(file.data + HEAD_SIZE, file.size - HEAD_SIZE));
    bool same = bytes_equal(buffer_bytes(&head), bytes_of(file.data, HEAD_SIZE));
    buffer_deinit(&head);
    return same;
}

/* Whether the Caddyfile is still as Debian ships it: `dpkg --verify` lists changed files. */
static bool is_debians(void)
{
    struct buffer listed = {0};
    struct buffer changed = {0};
    bool same = join_run((const char *[]){"dpkg", "--listfiles", "caddy", NULL}, &listed) == 0 &&
        join_run((const char *[]){"dpkg", "--verify", "caddy", NULL}, &changed) == 0;
    const struct bytes all = buffer_bytes(&listed);
    const struct bytes some = buffer_bytes(&changed);
    same = same && all.size > 0 &&
        memmem(all.data, all.size, CADDYFILE, strlen(CADDYFILE)) != NULL &&
        (some.size == 0 || memmem(some.data, some.size, CADDYFILE, strlen(CADDYFILE)) == NULL);
    buffer_deinit(&listed);
    buffer_deinit(&changed);
    return same;
}

/* Writes the lines into the Caddyfile. Returns NULL on success, and otherwise the reason. */
static const char *install(struct bytes lines)
{
    struct buffer text = {0};
    const char *why = NULL;
    int status = pem_file_read(CADDYFILE, &text, NULL);
    if (status == STATUS_NOT_FOUND) {
        why = "caddy is not installed. Install it, and write the portal's lines into " CADDYFILE;
    } else if (status != STATUS_OK || (!is_ours(buffer_bytes(&text)) && !is_debians())) {
        why = "somebody has changed " CADDYFILE
              ", so join does not replace it. Add the portal's lines to it";
    } else {
        buffer_clear(&text);
        add_head(&text, lines);
        text_buffer_add(&text, "%.*s", (int)lines.size, (const char *)lines.data);
        if (file_replace_if_changed(CADDYFILE, buffer_bytes(&text), FILE_PUBLIC, NULL) !=
            STATUS_OK) {
            why = "join cannot write " CADDYFILE ". Write the portal's lines into it";
        }
    }
    buffer_deinit(&text);
    return why;
}

/* ---- caddy's unit ---- */

static bool make_public(const char *directory)
{
    const mode_t mode = S_IRWXU | S_IRGRP | S_IXGRP | S_IROTH | S_IXOTH;
    return mkdir(directory, mode) == 0 ? chmod(directory, mode) == 0 : errno == EEXIST;
}

/* Uses a symbolic link, because a unit that is bound to a missing unit cannot start. Once zhurnal
 * is removed, the link leads nowhere, and the binding ends. */
static bool bind_to_portal(void)
{
    static const char *const PLACES[] = {"/usr" BINDING, "/usr/local" BINDING};
    static const char WANTS[] = "# Written by zhurnalctl join.\n[Unit]\nWants=caddy.service\n";
    for (size_t i = 0; i < sizeof PLACES / sizeof *PLACES; i++) {
        if (access(PLACES[i], R_OK) == 0) {
            return make_public(OF_CADDY) && make_public(OF_PORTAL) &&
                file_replace_if_changed(
                    OF_PORTAL DROP_IN, bytes_of_text(WANTS), FILE_PUBLIC, NULL) == STATUS_OK &&
                file_remove(OF_CADDY DROP_IN, NULL) == STATUS_OK &&
                symlink(PLACES[i], OF_CADDY DROP_IN) == 0;
        }
    }
    return false;
}

/* Makes caddy's systemd unit depend on the portal's, or removes that dependency. A Caddyfile that
 * was changed by hand may have other sites, which must not depend on the portal. */
static void set_binding(struct join_machine *machine, bool is_bound)
{
    bool has_changed = is_bound;
    if (is_bound && !bind_to_portal()) {
        join_remark(machine,
            "join cannot link " OF_CADDY DROP_IN " to /usr" BINDING
            ". So caddy answers 502 while the portal is down, and first visits fail.");
    } else if (!is_bound) {
        has_changed = unlink(OF_CADDY DROP_IN) == 0;
        has_changed = unlink(OF_PORTAL DROP_IN) == 0 || has_changed;
    }
    if (has_changed) {
        (void)join_run((const char *[]){"systemctl", "daemon-reload", NULL}, NULL);
    }
}

/* `start` waits for a start with the old Caddyfile, which the portal's unit may have begun. */
static bool reload(void)
{
    (void)join_run((const char *[]){"systemctl", "start", "caddy", NULL}, NULL);
    return join_run((const char *[]){"systemctl", "enable", "--quiet", "caddy", NULL}, NULL) == 0 &&
        join_run((const char *[]){"systemctl", "reload-or-restart", "caddy", NULL}, NULL) == 0;
}

/* ---- the whole setup of caddy ---- */

/* Writes caddy's lines to a separate file, because they are too many for a remark. */
static void offer_file(struct join_machine *machine, struct bytes lines, const char *why)
{
    char path[CLI_PATH_SIZE];
    struct error err;
    (void)snprintf(path, sizeof path, "%s/Caddyfile", machine->home);
    const bool is_written = file_replace_if_changed(path, lines, FILE_PUBLIC, &err) == STATUS_OK;
    join_remark(machine, "The portal on %s has no HTTPS yet: %s, and reload caddy. %s %s",
        machine->portal_listen, why,
        is_written ? "The lines are in the file" : "The lines could not be saved:",
        is_written ? path : err.text);
}

void join_caddy(struct join_machine *machine, const Zhurnal__Pairing__V1__PortalAssignment *portal)
{
    const bool is_shared = portal->n_sub_names > 0;
    struct buffer lines = {0};
    if (is_shared) {
        caddyfile_add(&lines, portal, machine->portal_listen);
    } else {
        text_buffer_add(&lines, SITE("", "\t") "\n", portal->name, machine->portal_listen);
    }
    const char *why = machine->is_system
        ? install(buffer_bytes(&lines))
        : "with --dir, join leaves caddy alone. Give it the portal's lines";
    if (machine->has_systemd) {
        set_binding(machine, is_shared && why == NULL);
    }
    if (why != NULL && is_shared) {
        offer_file(machine, buffer_bytes(&lines), why);
    } else if (why != NULL) {
        join_remark(machine,
            "The portal has no HTTPS yet: %s, and reload caddy:\n" SITE("    ", "    "), why,
            portal->name, machine->portal_listen);
    } else if (!machine->has_systemd || !machine->starts) {
        join_remark(machine, CADDYFILE " is written. Start caddy, or reload it.");
    } else if (!reload()) {
        join_remark(machine,
            "The portal has no HTTPS yet: caddy does not start. journalctl -u caddy says why.");
    }
    buffer_deinit(&lines);
}
