/* How old the data of a read is, and the reads that wait until it is new enough. */
#include "base/time_units.h"
#include "node/service/read.h"
#include "rpc/status_details.h"

#include <assert.h>

static_assert(RPC_AGE_UNKNOWN == UINT64_MAX, "as in fresh.h");

void read_note_age(struct read *read)
{
    uint64_t applied = driver_fresh(group_driver(read->service->group)).applied;
    read->fresh = applied > read->fresh ? applied : read->fresh;
}

uint64_t read_age_ms(const struct read *read)
{
    return fresh_age_ms(read->fresh, driver_stamp(group_driver(read->service->group)));
}

uint64_t read_call_age_ms(const struct rpc_call *call)
{
    const struct read *read = rpc_call_user(call);
    if (read != NULL) {
        return read_age_ms(read);
    }
    const struct service *service = rpc_call_context(call);
    struct driver *driver = group_driver(service->group);
    uint64_t applied = driver_fresh(driver).applied;
    return fresh_age_ms(applied, driver_stamp(driver));
}

static struct fresh_node node_freshness(struct service *service)
{
    struct driver *driver = group_driver(service->group);
    struct fresh_node node = {.fresh = driver_fresh(driver),
        .slow_links = service->config->slow_links,
        .copies = driver_status(driver).install_to != 0};
    node.now = driver_stamp(driver);
    if (service->started_stamp == 0) {
        service->started_stamp = node.now;
    }
    node.started = service->started_stamp;
    return node;
}

/* With the details, a client that finds no fresh node can choose the best of the stale ones. */
static void refuse(struct read *read, const struct journal_progress *applied, const char *sentence)
{
    const struct status_number numbers[] = {{STATUS_TOO_OLD_INDEX, applied->index},
        {STATUS_TOO_OLD_NEWEST, (uint64_t)applied->last_stamp_ms}};
    struct buffer details;
    buffer_init(&details);
    if (status_details_begin(&details, GRPC_UNAVAILABLE, sentence) != STATUS_OK ||
        status_details_add_reason(&details, STATUS_REASON_TOO_OLD, numbers,
            sizeof numbers / sizeof *numbers) != STATUS_OK) {
        buffer_clear(&details);
    }
    read_note_age(read);
    rpc_call_finish(read->call, GRPC_UNAVAILABLE, sentence, buffer_bytes(&details));
    buffer_deinit(&details);
}

void read_end_wait(struct read *read)
{
    if (read->start != NULL) {
        read->start = NULL;
        LIST_REMOVE(read, waiting);
    }
    group_unwatch(&read->watch);
}

/* Starts the read, unless it still waits for entries that the follower has held back. */
static void go_on(
    struct read *read, const struct fresh_node *node, const struct group_status *group)
{
    if (group->applied.index < read->gathered && group->parked == STATUS_OK &&
        node->now < read->wish.came + (uint64_t)GROUP_CATCH_UP_MS * US_IN_MS) {
        return;
    }
    void (*start)(struct read * read) = read->start;
    read_end_wait(read);
    read_note_age(read);
    start(read);
}

/* Returns true if the read waits for a confirmation. The read may be freed when this returns. */
static bool step(struct read *read, const struct fresh_node *node, const struct group_status *group)
{
    enum fresh_step next = fresh_step(node, read->wish);
    /* Keep to the leader's first confirmed index: a busy node may never reach the newest one. */
    if (next == FRESH_APPLY && read->promised == 0) {
        read->promised = node->fresh.stamp;
        read->watch.index = node->fresh.index;
        group_watch(read->service->group, &read->watch); /* Makes a follower apply without delay. */
    }
    if (read->promised != 0 && read->watch.index <= group->applied.index) {
        read->fresh = read->promised;
        go_on(read, node, group);
    } else if (next == FRESH_GO_ON) {
        go_on(read, node, group);
    } else if (node->copies ||
        (read->promised != 0 && (next == FRESH_REFUSE || group->parked != STATUS_OK))) {
        refuse(read, &group->applied,
            "this node is behind the others, and its data is older than zhurnal-max-age-ms "
            "allows: use another node");
    } else if (next == FRESH_REFUSE) {
        refuse(read, &group->applied,
            "this node has no contact with a majority, and its data may be older than "
            "zhurnal-max-age-ms allows: use another node");
    } else {
        return next == FRESH_ASK;
    }
    return false;
}

void read_start(struct read *read, void (*start)(struct read *read))
{
    read_start_within(read, rpc_call_max_age_ms(read->call), start);
}

void read_start_within(struct read *read, uint64_t max_age_ms, void (*start)(struct read *read))
{
    assert(!read_is_busy(read) && rpc_call_is_open(read->call));

    struct service *service = read->service;
    read->gathered = group_catch_up(service->group);
    if (max_age_ms == RPC_AGE_UNKNOWN && read->gathered == 0) {
        start(read);
        return;
    }
    const struct fresh_node node = node_freshness(service);
    const struct group_status group = group_status(service->group);
    read->wish = fresh_wish(node.now, max_age_ms);
    read->start = start;
    LIST_INSERT_HEAD(&service->waiting, read, waiting);
    (void)step(read, &node, &group);
}

bool read_turn(struct service *service)
{
    if (LIST_EMPTY(&service->waiting) && service->started_stamp != 0) {
        return false;
    }
    const struct fresh_node node = node_freshness(service);
    const struct group_status group = group_status(service->group);
    bool asks = false;
    struct read *next;
    for (struct read *read = LIST_FIRST(&service->waiting); read != NULL; read = next) {
        next = LIST_NEXT(read, waiting);
        asks |= step(read, &node, &group);
    }
    if (asks) {
        (void)group_hurry(service->group);
    }
    return !LIST_EMPTY(&service->waiting);
}
