/* Notices: what the operator should know of a cluster that works. They change no exit code.
 *
 * Monitors and scripts rely on the exit codes of `status` and `check`. So whatever may be true of a
 * healthy cluster that was set up by the manual of an earlier release is a notice, never a warning.
 * To add one, write a function and a row of NOTICES, and describe it in docs/man/zhurnalctl.1
 * and docs/operating/monitoring.md. */
#include "cli/cluster/health_private.h"
#include "cli/common/node_name.h"

#include <assert.h>
#include <inttypes.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

/* Adds to the end of the text, as far as there is room. */
__attribute__((format(printf, 2, 3))) static void add(
    struct health_notice *notice, const char *format, ...)
{
    size_t used = strlen(notice->text);
    va_list arguments;
    va_start(arguments, format);
    (void)vsnprintf(notice->text + used, sizeof notice->text - used, format, arguments);
    va_end(arguments);
}

/* Two releases once had the same version. They differ in the level that they know. */
static bool run_alike(const node_status *a, const node_status *b)
{
    return strcmp(a->version, b->version) == 0 && a->level_max == b->level_max;
}

static void mixed_versions(
    struct health_notice *notice, const struct health_node *nodes, unsigned count)
{
    const node_status *first = NULL;
    bool mixed = false;
    for (unsigned i = 0; i < count; i++) {
        if (group_of(&nodes[i]) != NULL) {
            first = first != NULL ? first : nodes[i].status;
            mixed |= !run_alike(first, nodes[i].status);
        }
    }
    if (!mixed) {
        return;
    }
    add(notice, "the nodes run different versions. Upgrade the older ones, one after another:");
    for (unsigned i = 0; i < count; i++) {
        char name[NODE_NAME_SIZE];
        const node_status *status = nodes[i].status;
        if (group_of(&nodes[i]) != NULL) {
            add(notice, "%s %s has %.32s (level %" PRIu32 ")", status == first ? "" : ",",
                node_name(status->node, name), status->version, status->level_max);
        }
    }
}

/* A member that has not answered may know less. A node that rebuilds its views is still at a level
 * of the past. */
static void low_level(struct health_notice *notice, const struct health_node *nodes, unsigned count)
{
    uint32_t level = 0;
    uint32_t known = UINT32_MAX;
    for (unsigned i = 0; i < count; i++) {
        const group_status *group = group_of(&nodes[i]);
        if (group != NULL) {
            level = !group->rebuilding && group->level > level ? group->level : level;
            known = nodes[i].status->level_max < known ? nodes[i].status->level_max : known;
        }
    }
    if (level > 0 && level < known && health_all_members_answer(nodes, count)) {
        add(notice,
            "the cluster judges by feature level %" PRIu32 ", and all nodes know level %" PRIu32
            ". To see what is new, and how to use it: zhurnalctl level",
            level, known);
    }
}

/* Programs read the kinds, so they never change. A function that writes no text finds nothing. */
static const struct {
    const char *kind;
    void (*find)(struct health_notice *notice, const struct health_node *nodes, unsigned count);
} NOTICES[] = {
    {"mixed-versions", mixed_versions},
    {"low-level", low_level},
};
static_assert(sizeof NOTICES / sizeof NOTICES[0] <= HEALTH_NOTICES_MAX, "all notices have room");

void health_notice(struct health *health, const struct health_node *nodes, unsigned count)
{
    health->notice_count = 0;
    for (size_t i = 0; i < sizeof NOTICES / sizeof NOTICES[0]; i++) {
        struct health_notice *notice = &health->notices[health->notice_count];
        *notice = (struct health_notice){.kind = NOTICES[i].kind};
        NOTICES[i].find(notice, nodes, count);
        health->notice_count += notice->text[0] != '\0';
    }
}
