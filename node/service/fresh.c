#include "node/service/fresh.h"

#include "base/links.h"
#include "base/time_units.h"

#include <assert.h>

struct fresh_wish fresh_wish(uint64_t now, uint64_t max_age_ms)
{
    struct fresh_wish wish = {.came = now};
    if (max_age_ms != UINT64_MAX) {
        bool is_before_boot = max_age_ms > (now - 1) / US_IN_MS;
        wish.needs = is_before_boot ? 1 : now - max_age_ms * US_IN_MS;
    }
    return wish;
}

enum fresh_step fresh_step(const struct fresh_node *node, struct fresh_wish wish)
{
    const struct driver_fresh *fresh = &node->fresh;
    uint64_t patience = (uint64_t)links_timers(node->slow_links)->fresh_ms * US_IN_MS;
    if (fresh->applied >= wish.needs) {
        return FRESH_GO_ON;
    }
    if (node->copies || node->now > wish.came + patience) {
        return FRESH_REFUSE;
    }
    if (fresh->stamp >= wish.needs) {
        return FRESH_APPLY;
    }
    uint64_t confirmed = fresh->stamp > node->started ? fresh->stamp : node->started;
    return node->now > confirmed + patience ? FRESH_REFUSE : FRESH_ASK;
}

uint64_t fresh_age_ms(uint64_t stamp, uint64_t now)
{
    assert(stamp <= now);
    return stamp == 0 ? UINT64_MAX : (now - stamp + US_IN_MS - 1) / US_IN_MS;
}
