/* A leader validates its entries while the others flush them. So the answer is ready when an entry
 * is committed. Until then the result is invisible, and it is discarded if another leader takes
 * over. */
#include "node/group/group_private.h"

/* The longest time that committed entries wait for uncommitted ones in the same transaction. */
enum { EARLY_WAIT_MS = 50 };

void group_validate_early(struct group *g)
{
    struct early *early = &g->early;
    uint64_t next = g->applied.index + 1;
    const struct pending *pending = TAILQ_FIRST(&g->pending.order);
    if (g->led_term == 0 || g->applying || g->parked != STATUS_OK || g->options.validates_late) {
        return;
    }
    while (pending != NULL && pending->index == next && early->count < EARLY_MAX) {
        early->payloads[early->count] = payload_ref(pending->payload);
        early->records[early->count++] = (struct record){.index = next++,
            .term = g->led_term,
            .kind = RECORD_COMMAND,
            .payload = payload_bytes(pending->payload)};
        pending = TAILQ_NEXT(pending, order);
    }
    if (early->count > 0) {
        early->term = g->led_term;
        early->since_ms = g->hooks.now_ms(g->world.arg);
        early->settled = false;
        g->applying = true;
        g->world.validate(g->world.arg, early->records, early->count);
    }
}

uint64_t group_early_deadline(const struct group *g)
{
    const struct early *early = &g->early;
    bool holds_up = early->count > 0 && !early->settled &&
        driver_status(g->driver).applicable > g->applied.index;
    return holds_up ? early->since_ms + EARLY_WAIT_MS : UINT64_MAX;
}

void group_settle_early(struct group *g)
{
    struct early *early = &g->early;
    const struct driver_status status = driver_status(g->driver);
    if (early->count == 0 || early->settled) {
        return;
    }
    bool leads = status.role == DRIVER_LEADER && status.term == early->term;
    bool committed = leads && status.applicable >= early->records[early->count - 1].index;
    if (committed || !leads || g->hooks.now_ms(g->world.arg) >= group_early_deadline(g)) {
        early->settled = true;
        g->awaited_ms = g->hooks.now_ms(g->world.arg);
        g->world.settle(g->world.arg, committed);
    }
}

void group_end_early(struct group *g)
{
    while (g->early.count > 0) {
        payload_unref(g->early.payloads[--g->early.count]);
    }
}
