#include "portal/notifications/backlog.h"

void backlog_note(struct backlog *backlog, const Zhurnal__V1__ListNoticesResponse *reply,
    uint32_t today, uint64_t now_ms)
{
    backlog->found += reply->n_notices;
    backlog->progress_index = reply->progress_index;
    for (size_t i = 0; i < reply->n_notices; i++) {
        if (reply->notices[i]->day < today) {
            backlog->first_ms = backlog->first_ms != 0 ? backlog->first_ms : now_ms;
            backlog->last_ms = now_ms;
        }
    }
}

bool backlog_is_whole(
    const struct backlog *backlog, bool is_more, uint64_t now_ms, uint64_t quiet_ms)
{
    const uint64_t silent_ms = now_ms - backlog->last_ms;
    const bool is_arriving = backlog->first_ms != 0 && silent_ms < BACKLOG_QUIET_MS &&
        silent_ms < quiet_ms && now_ms - backlog->first_ms < BACKLOG_WAIT_MAX_MS;
    return backlog->found >= BACKLOG_NOTIFICATIONS_MAX ||
        (backlog->found > 0 && !is_more && !is_arriving);
}
