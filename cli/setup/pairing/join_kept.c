/* Carries settings over from an old portal.conf when several machines begin to serve one name. */
#include "base/config/ini.h"
#include "cli/common/text_buffer.h"
#include "cli/setup/pairing/join_machine.h"

#include <stdio.h>

static bool is_key(const struct ini_line *line, const char *section, const char *name)
{
    return line->kind == INI_SETTING && strcmp(line->section, section) == 0 &&
        (name == NULL || strcmp(line->name, name) == 0);
}

bool join_portal_has(const struct join_machine *machine, const char *section, const char *name,
    char *out, size_t size)
{
    struct ini old;
    const char *value = ini_load(&old, machine->portal.config, NULL) == STATUS_OK
        ? ini_value(&old, section, name, NULL)
        : NULL;
    const bool has = value != NULL && strlen(value) < size;
    (void)snprintf(out, size, "%s", has ? value : "");
    ini_close(&old);
    return has;
}

/* Whether join writes this setting anew in each pairing, so that its old value is not needed. */
static bool is_assigned(const struct ini_line *line)
{
    return is_key(line, "portal", "address") || is_key(line, "portal", "sub_name") ||
        is_key(line, "portal", "own_sub_name") || is_key(line, "cluster", "node");
}

/* Whether the setting must be dropped: it suits only a portal of one school, or without caddy. */
static bool would_break(const struct ini_line *line)
{
    return is_key(line, "portal", "school") || is_key(line, "proxy", "login_header") ||
        is_key(line, "proxy", "bound_logins") || is_key(line, "proxy", "sign_out") ||
        is_key(line, "https", NULL);
}

static void add_name(struct buffer *names, const struct ini_line *line)
{
    text_buffer_add(names, "%s[%s] %s", names->size > 0 ? ", " : "", line->section, line->name);
}

static void add_line(struct buffer *text, const struct ini_line *line, const char **section)
{
    if (*section == NULL || strcmp(*section, line->section) != 0) {
        text_buffer_add(text, "\n[%s]\n", line->section);
    }
    *section = line->section;
    text_buffer_add(
        text, "%s = %s\n", line->name, line->with_remark != NULL ? line->with_remark : line->value);
}

void join_keep_keys(struct join_machine *machine, struct buffer *text)
{
    struct ini old;
    struct ini new;
    struct buffer kept = {0};
    struct buffer lost = {0};
    struct buffer lines = {0};
    const char *section = NULL;
    bool is_read = ini_load(&old, machine->portal.config, NULL) == STATUS_OK;
    is_read = ini_split(&new, buffer_bytes(text), NULL) == STATUS_OK && is_read;
    for (size_t i = 0; is_read && i < old.count; i++) {
        const struct ini_line *line = &old.lines[i];
        if (line->kind != INI_SETTING || is_assigned(line)) {
            continue;
        }
        const char *written = ini_value(&new, line->section, line->name, NULL);
        if (written == NULL && !would_break(line)) {
            add_line(&lines, line, &section);
            add_name(&kept, line);
        } else if (written == NULL || strcmp(written, line->value) != 0) {
            add_name(&lost, line);
        }
    }
    if (kept.size > 0) {
        join_remark(machine,
            "Your settings in portal.conf are kept, but only on this machine: %.*s.%s",
            (int)kept.size, (const char *)kept.bytes,
            ini_value(&old, "notices", "smtp", NULL) != NULL ||
                    ini_value(&old, "notices", "sms", NULL) != NULL
                ? " To let all machines send mail: zhurnalctl set mail"
                : "");
    }
    if (lost.size > 0) {
        join_remark(machine, "These settings in portal.conf no longer have your values: %.*s.",
            (int)lost.size, (const char *)lost.bytes);
    }
    ini_close(&old);
    ini_close(&new);
    if (lines.size > 0) {
        text_buffer_add(text, "%.*s", (int)lines.size, (const char *)lines.bytes);
    }
    buffer_deinit(&kept);
    buffer_deinit(&lost);
    buffer_wipe(&lines);
}
