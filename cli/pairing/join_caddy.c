/* HTTPS for the portal by Debian's caddy. Its file is replaced only if nobody has changed it. */
#include "base/file.h"
#include "cli/common/text_buffer.h"
#include "cli/pairing/join_machine.h"
#include "rpc/certs/pem_file.h"

#include <stdio.h>

#define CADDYFILE "/etc/caddy/Caddyfile"
/* The hash of the other lines follows it. */
#define HEAD "# Written by zhurnalctl join, which replaces this file only while it is unchanged: "

/* Without handle_errors, caddy logs the address of each failed request, and that of a calendar is a
 * secret. A filter for the log would need global options, which cannot be added to any file. */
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

/* dpkg names the files of a package that differ from what it has installed. */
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

/* Returns why the lines are not in caddy's file. NULL: they are. */
static const char *install(struct bytes lines)
{
    struct buffer text = {0};
    const char *why = NULL;
    int status = pem_file_read(CADDYFILE, &text, NULL);
    if (status == STATUS_NOT_FOUND) {
        why = "caddy is not installed. Install it, and write these lines into " CADDYFILE;
    } else if (status != STATUS_OK || (!is_ours(buffer_bytes(&text)) && !is_debians())) {
        why = "somebody has changed " CADDYFILE ", so it stays. Add these lines to it";
    } else {
        buffer_clear(&text);
        add_head(&text, lines);
        text_buffer_add(&text, "%.*s", (int)lines.size, (const char *)lines.data);
        if (file_replace_if_changed(CADDYFILE, buffer_bytes(&text), FILE_PUBLIC, NULL) !=
            STATUS_OK) {
            why = "join cannot write " CADDYFILE ". Write these lines into it";
        }
    }
    buffer_deinit(&text);
    return why;
}

static bool reload(void)
{
    return join_run((const char *[]){"systemctl", "enable", "--quiet", "caddy", NULL}, NULL) == 0 &&
        join_run((const char *[]){"systemctl", "reload-or-restart", "caddy", NULL}, NULL) == 0;
}

void join_caddy(struct join_machine *machine, const char *name)
{
    char lines[JOIN_REMARK_SIZE];
    (void)snprintf(lines, sizeof lines, SITE("", "\t") "\n", name, machine->portal_listen);
    const char *why = machine->is_system
        ? install(bytes_of(lines, strlen(lines)))
        : "with --dir, join leaves caddy alone. Give it these lines";
    if (why != NULL) {
        join_remark(machine,
            "The portal has no HTTPS yet: %s, and reload caddy:\n" SITE("    ", "    "), why, name,
            machine->portal_listen);
    } else if (!machine->has_systemd || !machine->starts) {
        join_remark(machine, CADDYFILE " is written. Start caddy, or reload it.");
    } else if (!reload()) {
        join_remark(machine,
            "The portal has no HTTPS yet: caddy does not start. journalctl -u caddy says why.");
    }
}
