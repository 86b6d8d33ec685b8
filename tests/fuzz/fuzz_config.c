/* A configuration file, as the node and the portal read it. */
#include "node/common/config.h"
#include "portal/common/config.h"
#include "tests/fuzz/input.h"

#include <stdio.h>
#include <sys/mman.h>
#include <unistd.h>

static void check_lines(struct bytes content)
{
    struct ini ini;
    int number = 0;
    (void)ini_split(&ini, content, NULL);
    for (size_t i = 0; i < ini.count; i++) {
        const struct ini_line *line = &ini.lines[i];
        expect(line->number > number);
        number = line->number;
        expect(strchr(line->section, '\n') == NULL && strchr(line->value, '\n') == NULL);
        if (line->kind == INI_SETTING) {
            expect(line->name[0] != '\0' && line->value[0] != ' ');
            expect(strstr(line->value, " #") == NULL && strstr(line->value, " ;") == NULL);
            expect(!line->continues || (i > 0 && line[-1].name == line->name));
        }
    }
    ini_close(&ini);
}

/* Each message is one line, and none can steer a terminal. */
static void check_messages(const char *said, size_t size, unsigned count)
{
    for (size_t i = 0; i < size; i++) {
        count -= said[i] == '\n';
        expect(said[i] == '\n' || (uint8_t)said[i] >= ' ');
    }
    expect(count == 0);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    static struct node_config node;
    static struct portal_config portal;
    char path[32];
    char *said;
    size_t said_size;
    check_lines(bytes_of(data, size));
    int fd = memfd_create("fuzz", MFD_CLOEXEC);
    expect(fd >= 0 && write(fd, data, size) == (ssize_t)size);
    (void)snprintf(path, sizeof path, "/proc/self/fd/%d", fd);
    FILE *messages = open_memstream(&said, &said_size);
    struct config_file of_node = {.program = "fuzz", .path = path, .messages = messages};
    struct config_file of_portal = of_node;
    config_init(&node);
    node_config_read(&node, &of_node);
    expect(node.listen_count <= CONFIG_LISTEN_MAX && node.peer_count <= CONFIG_PEERS_MAX);
    expect(node.backup.keep > 0 && node.backup.every_ms > 0 && node.copy_rate > 0);
    portal_config_read(&portal, &of_portal);
    expect(of_portal.faults > 0 ||
        (portal.school > 0 && portal.listen.port > 0 && portal.node_count > 0));
    char value[CONFIG_NAME_SIZE];
    expect(!config_keys_value(portal.configured, "notices", "smtp", value, sizeof value));
    char *told = strndup((const char *)data, size); /* As another machine might tell it. */
    expect(told != NULL);
    expect(!config_keys_value(told, "portal", "address", value, sizeof value) ||
        config_keys_have(told, "portal", "address"));
    free(told);
    expect(fclose(messages) == 0);
    check_messages(
        said, said_size, of_node.faults + of_node.warnings + of_portal.faults + of_portal.warnings);
    free(said);
    (void)close(fd);
    return 0;
}
