#include "portal/notifications/alert_plan.h"

#include "base/numbers.h"
#include "portal/notifications/alert_faults.h"
#include "rpc/cluster/health/health_result.h"

enum { DOUBLINGS_MAX = 5 };

static const int64_t NEVER = INT64_MAX / 2;

static void track(int64_t *since_ms, bool holds, int64_t now_ms)
{
    *since_ms = holds ? min_i64(*since_ms, now_ms) : NEVER;
}

void alert_plan_start(struct alert_plan *plan, const struct alert_record *saved, int64_t now_ms)
{
    *plan = (struct alert_plan){.wait_ms = plan->wait_ms,
        .sender = plan->sender,
        .address_order = plan->address_order,
        .record = *saved,
        .started_ms = now_ms,
        .seen_ms = now_ms,
        .try_ms = now_ms,
        .untold_ms = NEVER,
        .good_since_ms = NEVER,
        .new_since_ms = NEVER,
        .unnamed_since_ms = NEVER,
        .repaired_since_ms = NEVER};
    for (size_t level = 0; level < CHECK_LEVELS; level++) {
        plan->at_least_since_ms[level] = NEVER;
    }
}

/* ---- what has happened ---- */

static void take_record(struct alert_plan *plan, const struct alert_record *record, int64_t now_ms)
{
    const bool is_sign =
        record->number - record->signs == plan->record.number - plan->record.signs &&
        record->signs != plan->record.signs;
    if (!is_sign) {
        plan->untold[0] = '\0';
        plan->untold_ms = plan->new_since_ms = plan->repaired_since_ms = NEVER;
        plan->unnamed_since_ms = NEVER;
    }
    plan->record = *record;
    /* Restart the delays, or all portals would at once send what the new record makes overdue. */
    plan->not_before_ms = max_i64(plan->not_before_ms, now_ms);
}

static void see_result(struct alert_plan *plan, int64_t now_ms)
{
    const enum check_level level = plan->result.level;
    const struct alert_faults faults = alert_faults_of(plan->result.lines);
    const struct alert_faults *told = &plan->record.faults;
    const struct alert_faults named = alert_faults_join(told, &plan->record.earlier_faults);
    for (size_t each = 0; each < CHECK_LEVELS; each++) {
        track(&plan->at_least_since_ms[each], level >= each, now_ms);
    }
    track(&plan->good_since_ms, level == CHECK_LEVEL_OK, now_ms);
    track(&plan->new_since_ms, !alert_faults_are_in(&faults, told), now_ms);
    track(&plan->unnamed_since_ms, !alert_faults_are_in(&faults, &named), now_ms);
    track(&plan->repaired_since_ms,
        level > CHECK_LEVEL_OK &&
            (level < plan->record.level || !alert_faults_are_in(told, &faults)),
        now_ms);
    if (now_ms >= plan->new_since_ms + plan->wait_ms) {
        alert_faults_copy_new(plan->untold, sizeof plan->untold, plan->result.lines, told);
        plan->untold_ms = min_i64(plan->untold_ms, now_ms);
    }
}

void alert_plan_see(struct alert_plan *plan, const struct alert_heard *heard, int64_t now_ms)
{
    if (plan->address_order != plan->seen_address_order) { /* New recipients, or just started. */
        plan->seen_address_order = plan->address_order;
        plan->not_before_ms = now_ms + plan->wait_ms;
        plan->has_failed = plan->is_failing = false;
        plan->refusals = 0;
    }
    if (now_ms - plan->seen_ms > plan->wait_ms) { /* The portal was frozen, so its state is old. */
        plan->started_ms = now_ms;
        plan->not_before_ms = now_ms + plan->wait_ms;
    }
    plan->seen_ms = now_ms;
    if (alert_record_is_newer(&heard->record, &plan->record)) {
        take_record(plan, &heard->record, now_ms);
    }
    alert_record_repair_ages(&plan->record, &heard->record);
    if (heard->senders > 0) {
        if (heard->rank < plan->rank) { /* Restart the wait, or two portals could send together. */
            plan->not_before_ms = max_i64(plan->not_before_ms, now_ms);
        }
        plan->rank = heard->rank;
        plan->senders = heard->senders;
        const unsigned turn = (unsigned)(plan->record.signs % heard->senders);
        plan->sign_place = (heard->rank + heard->senders - turn) % heard->senders;
    }
    /* A node checks the cluster only while portals ask it. Until it has a result, our own last one
     * may be wrong: after a start it says that no node answers. */
    plan->awaits_result = heard->node != 0 && heard->result.level == CHECK_LEVEL_UNKNOWN;
    if (plan->awaits_result) {
        return;
    }
    plan->result = heard->result;
    if (heard->result.level == CHECK_LEVEL_UNKNOWN) {
        plan->result = (struct check_result){0};
        health_result_add(&plan->result, CHECK_LEVEL_CRITICAL, FINDING_OF(FINDING_NO_NODE));
    }
    see_result(plan, now_ms);
}

/* ---- what is due ---- */

/* An e-mail that is due, when the first portal should send it, and how many portals are ahead. */
struct due {
    enum alert_step step;
    int64_t from_ms;
    unsigned place;
};

/* This portal's position among the senders. It goes behind the others if it has started since the
 * last e-mail, because it may have missed events. */
static unsigned place_for_news(const struct alert_plan *plan)
{
    return plan->rank + (plan->started_ms > plan->record.sent_ms ? plan->senders : 0);
}

static struct due change_due(const struct alert_plan *plan)
{
    const struct alert_record *told = &plan->record;
    const int64_t settled_ms = ALERT_SETTLED_WAITS * plan->wait_ms;
    const int64_t quiet_ms = ALERT_QUIET_WAITS * plan->wait_ms;
    const int64_t quiet_end_ms = told->sent_ms + quiet_ms;
    if (plan->result.level > told->level) {
        return (struct due){
            ALERT_CHANGE, plan->at_least_since_ms[told->level + 1] + plan->wait_ms, plan->rank};
    }
    if (plan->result.level == CHECK_LEVEL_OK) {
        const int64_t good_ms = max_i64(plan->good_since_ms, told->sent_ms) +
            (told->relapses >= ALERT_RELAPSES_MAX ? quiet_ms : settled_ms);
        const int64_t untold_ms = max_i64(max_i64(plan->untold_ms, quiet_end_ms), good_ms);
        return (struct due){
            ALERT_CHANGE, told->level > CHECK_LEVEL_OK ? good_ms : untold_ms, place_for_news(plan)};
    }
    const int64_t from_ms = min_i64(plan->untold_ms, plan->repaired_since_ms + settled_ms);
    const int64_t addition_ms =
        told->additions < ALERT_ADDITIONS_MAX ? plan->unnamed_since_ms + plan->wait_ms : NEVER;
    return (struct due){ALERT_CHANGE, min_i64(addition_ms, max_i64(from_ms, quiet_end_ms)),
        plan->new_since_ms != NEVER ? plan->rank : place_for_news(plan)};
}

static struct due next_due(const struct alert_plan *plan, int64_t now_ms)
{
    if (plan->address_order > plan->record.address_order) {
        return (struct due){ALERT_FIRST, plan->started_ms, plan->rank};
    }
    const struct due change = change_due(plan);
    return now_ms >= change.from_ms
        ? change
        : (struct due){ALERT_SIGN, plan->record.sign_ms + ALERT_SIGN_WAITS * plan->wait_ms,
              plan->sign_place};
}

enum alert_step alert_plan_next(struct alert_plan *plan, int64_t now_ms)
{
    if (plan->address_order == 0 || plan->result.level == CHECK_LEVEL_UNKNOWN) {
        return ALERT_NONE;
    }
    if (plan->has_new_server) { /* Test it at once: the administrator waits for the result. */
        plan->is_failing = false;
        return ALERT_TRY_SERVER;
    }
    if (plan->awaits_result) {
        return ALERT_NONE;
    }
    const struct due due = next_due(plan, now_ms);
    const int64_t from_ms = max_i64(due.from_ms, plan->not_before_ms);
    if (plan->has_failed || now_ms < due.from_ms) {
        /* Test even a mail server that has worked, to find a fault before an alert is needed. */
        const int64_t rest_ms = plan->has_failed ? 0 : ALERT_TRY_WAITS * plan->wait_ms;
        plan->is_failing = plan->is_failing && plan->has_failed;
        return now_ms >= plan->try_ms + rest_ms ? ALERT_TRY_SERVER : ALERT_NONE;
    }
    /* Each portal waits 1.5 * wait_ms longer than the one before. That exceeds the time between
     * retries, so the order holds when a mail server comes back. */
    if (now_ms < from_ms + due.place * (plan->wait_ms * 3 / 2)) {
        return ALERT_NONE;
    }
    plan->sending = (struct alert_record){.address_order = plan->address_order,
        .level = plan->result.level,
        .faults = alert_faults_of(plan->result.lines)};
    return due.step;
}

/* ---- what was sent ---- */

static void note_sent(struct alert_plan *plan, enum alert_step step, int64_t now_ms)
{
    struct alert_record record = plan->record;
    const bool was_settled = now_ms - record.sent_ms >= ALERT_QUIET_WAITS * plan->wait_ms;
    const bool is_ok = plan->sending.level == CHECK_LEVEL_OK;
    record.number++;
    record.sender = plan->sender;
    if (step == ALERT_FIRST) {
        record.address_order = plan->sending.address_order;
        record.relapses = 0;
        record.sign_ms = now_ms;
    } else if (step == ALERT_SIGN) {
        record.signs++;
        record.sign_ms = now_ms;
    } else if (record.level == CHECK_LEVEL_OK && !is_ok) {
        record.relapses = was_settled ? 1 : record.relapses + 1;
    } else if (is_ok && record.relapses >= ALERT_RELAPSES_MAX) {
        record.relapses = 0;
    }
    if (step != ALERT_SIGN) {
        const bool begins_anew = was_settled || step == ALERT_FIRST;
        const bool is_addition = !is_ok && plan->sending.level <= record.level;
        record.additions = begins_anew ? 0 : record.additions + is_addition;
        record.earlier_faults = alert_faults_join(&record.faults, &record.earlier_faults);
        if (begins_anew || is_ok) {
            record.earlier_faults.count = 0;
        }
        record.level = plan->sending.level;
        record.faults = plan->sending.faults;
        record.sent_ms = now_ms;
    }
    take_record(plan, &record, now_ms);
}

void alert_plan_done(
    struct alert_plan *plan, enum alert_step step, bool is_accepted, int64_t now_ms)
{
    const bool had_failed = plan->has_failed;
    plan->has_failed = !is_accepted;
    plan->is_failing =
        step == ALERT_TRY_SERVER ? plan->is_failing || (had_failed && !is_accepted) : !is_accepted;
    if (step == ALERT_TRY_SERVER) {
        /* After an outage, wait before sending: other portals may have sent the alert meanwhile. */
        plan->try_ms = now_ms + plan->wait_ms;
        plan->not_before_ms = is_accepted && had_failed ? plan->try_ms : plan->not_before_ms;
    } else if (is_accepted) {
        plan->refusals = 0;
        note_sent(plan, step, now_ms);
    } else {
        /* Double the pause: a server may report a failure and still deliver every retry. */
        plan->try_ms = now_ms + (plan->wait_ms << plan->refusals);
        plan->refusals += plan->refusals < DOUBLINGS_MAX;
    }
}
