/* member replace: lists the old machine's own configuration, which the new machine does not get. */
#include "base/config/config_keys.h"
#include "base/hex.h"
#include "cli/common/text.h"
#include "cli/setup/member/member.h"
#include "cli/setup/pairing/join_machine.h"

#include <stdio.h>

/* Keys that differ on every machine, and those that join writes. A row without a value fits any. */
static const char *const USUAL[] = {"[node] data", "[node] listen", "[node] join",
    "[tls] authority", "[tls] certificate", "[tls] key", "[metrics] listen = 127.0.0.1:7401",
    "[backup] directory = /var/lib/zhurnal-backup", "[backup] full_every = 30 d",
    "[backup] keep = 2", "[portal] school", "[portal] listen", "[portal] address", "[portal] key",
    "[portal] sub_name", "[portal] own_sub_name", "[school N] key", "[cluster] node",
    "[cluster] authority", "[cluster] certificate", "[cluster] key", "[cluster] orders",
    "[proxy] address_header = X-Forwarded-For"};

static bool is_row(const char *line, const char *row)
{
    return strncmp(line, row, strlen(row)) == 0 && strchr(" \n", line[strlen(row)]) != NULL;
}

static bool is_usual(const char *keys, const char *line)
{
    static const char BACKUPS[] = "[backup] directory = ";
    char data[JOIN_PATH_SIZE], backups[JOIN_PATH_SIZE];
    for (size_t i = 0; i < sizeof USUAL / sizeof *USUAL; i++) {
        if (is_row(line, USUAL[i])) {
            return true;
        }
    }
    return strncmp(line, BACKUPS, strlen(BACKUPS)) == 0 &&
        config_keys_value(keys, "node", "data", data, sizeof data) &&
        is_row(line + strlen(BACKUPS), join_backups_beside(data, backups));
}

static void say_keys(const char *file, const char *keys)
{
    const char *line = keys;
    bool is_first = true;
    while (line[0] != '\0') {
        const size_t size = strcspn(line, "\n");
        if (!is_usual(keys, line)) {
            if (is_first) {
                say("the old machine had these settings in %s. The new one does not get them:",
                    file);
            }
            is_first = false;
            (void)fputs("    ", stderr);
            text_write(line, size, stderr);
            (void)fputc('\n', stderr);
        }
        line += size + (line[size] == '\n');
    }
}

/* Returns the most recently heard caller whose name contains `id` or equals `other`. NULL: no such
 * caller has reported its configuration keys. */
static const Zhurnal__V1__CallerStatus *find(
    Zhurnal__V1__CallerStatus *const *list, size_t count, const char *id, const char *other)
{
    const Zhurnal__V1__CallerStatus *found = NULL;
    for (size_t i = 0; i < count; i++) {
        const Zhurnal__V1__Principal *principal = list[i]->principal;
        if (principal != NULL && list[i]->configured != NULL &&
            (strstr(principal->name, id) != NULL || strcmp(principal->name, other) == 0) &&
            (found == NULL || list[i]->last_ms > found->last_ms)) {
            found = list[i];
        }
    }
    return found;
}

void member_say_configured(const struct leader_search *cluster, uint64_t node, const char *portal)
{
    const Zhurnal__V1__StatusResponse *status = cluster->status;
    const Zhurnal__V1__CallerStatus *of_node = NULL, *of_portal = NULL;
    char id[HEX_ID_SIZE];
    if (status != NULL && status->orders != NULL) {
        of_node = find(status->orders->nodes, status->orders->n_nodes, hex_id(node, id), "");
        of_portal = find(status->callers, status->n_callers, id, portal);
    }
    (void)fflush(stdout);
    if (of_node != NULL) {
        say_keys("zhurnald.conf", of_node->configured->keys);
    }
    if (of_portal != NULL) {
        say_keys("portal.conf", of_portal->configured->keys);
    }
    if (of_node == NULL || (of_portal == NULL && portal[0] != '\0')) {
        say("the leader does not know all settings in the configuration files of the old machine. "
            "Check whether the new machine is missing one, such as [notices]");
    }
}
