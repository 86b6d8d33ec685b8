#include "node/upkeep/slow_flush.h"

#include "base/numbers.h"

#include <stdbool.h>

static void move_on(struct slow_flush *flush, uint64_t now_ms)
{
    uint64_t passed = now_ms - flush->window_ms;
    const uint64_t window = SLOW_FLUSH_WINDOW_MS;
    if (passed >= window) {
        flush->last = passed < 2 * window ? flush->present : 0;
        flush->present = 0;
        flush->window_ms = now_ms;
    }
}

uint64_t slow_flush_note(struct slow_flush *flush, uint64_t now_ms, uint64_t took_ms)
{
    move_on(flush, now_ms);
    flush->present = max_u64(flush->present, took_ms);
    flush->unlogged = max_u64(flush->unlogged, took_ms);
    bool may_log = flush->line_ms == 0 || now_ms - flush->line_ms >= SLOW_FLUSH_LINE_EACH_MS;
    if (flush->unlogged <= SLOW_FLUSH_MS || !may_log) {
        return 0;
    }
    uint64_t slowest = flush->unlogged;
    flush->unlogged = 0;
    flush->line_ms = now_ms;
    return slowest;
}

uint64_t slow_flush_slowest(struct slow_flush *flush, uint64_t now_ms)
{
    move_on(flush, now_ms);
    return max_u64(flush->present, flush->last);
}
