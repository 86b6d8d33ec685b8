#include "portal/notifications/alert_heard.h"

#include "rpc/cluster/health/health_result.h"

#include <stdio.h>

void alert_heard_take(struct alert_heard *heard, uint64_t node,
    const Zhurnal__V1__ExchangeOrdersResponse *response, int64_t now_ms)
{
    const Zhurnal__V1__AlertAnswer *answer = response != NULL ? response->alerts : NULL;
    *heard = (struct alert_heard){.node = node, .has_details = answer != NULL};
    if (answer != NULL) {
        const ProtobufCBinaryData lines =
            answer->translated_lines.len > 0 ? answer->translated_lines : answer->lines;
        heard->result.level = check_level_of(answer->level);
        heard->result.has_leader = answer->has_leader;
        (void)snprintf(heard->result.lines, sizeof heard->result.lines, "%.*s", (int)lines.len,
            lines.len > 0 ? (const char *)lines.data : "");
        heard->record = alert_record_read(answer->record, now_ms);
        heard->rank = answer->rank;
        heard->senders = answer->senders;
    } else if (response != NULL && response->needs_attention) {
        health_result_add(&heard->result, CHECK_LEVEL_PROBLEM, FINDING_OF(FINDING_NO_DETAILS));
    } else if (response != NULL) {
        heard->result.level = CHECK_LEVEL_OK;
    }
}

/* Ranks a node's result. Like `check`, it prefers nodes with a leader: others may be cut off. */
static unsigned weight_of(const struct alert_heard *heard)
{
    const struct check_result *result = &heard->result;
    return result->level == CHECK_LEVEL_UNKNOWN
        ? 0
        : ((unsigned)heard->has_details + result->has_leader) * CHECK_LEVELS + result->level;
}

void alert_heard_join(struct alert_heard *all, const struct alert_heard *one)
{
    if (all->node == 0 || weight_of(one) > weight_of(all) ||
        (weight_of(one) == weight_of(all) && one->node != 0 && one->node < all->node)) {
        all->node = one->node;
        all->result = one->result;
        all->has_details = one->has_details;
    }
    if (alert_record_is_newer(&one->record, &all->record)) {
        all->record = one->record;
    }
    alert_record_repair_ages(&all->record, &one->record);
    /* Take the highest numbers: a node that has just started knows of fewer portals. */
    all->rank = one->rank > all->rank ? one->rank : all->rank;
    all->senders = one->senders > all->senders ? one->senders : all->senders;
}
