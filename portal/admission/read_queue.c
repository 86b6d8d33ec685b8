#include "portal/admission/read_queue.h"

#include <stdlib.h>

/* A school, or a person of it, who has reads that wait or run. */
struct read_user {
    uint64_t id;
    struct turn_counts counts;
    struct read_users persons; /* A school's persons who have reads. Unused for a person. */
    LIST_ENTRY(read_user) link;
};

void read_queue_init(struct read_queue *queue)
{
    *queue = (struct read_queue){0};
    TAILQ_INIT(&queue->running);
    for (size_t kind = 0; kind < READ_KINDS; kind++) {
        TAILQ_INIT(&queue->waiting[kind]);
    }
}

/* ---- the counts of each school and person ---- */

static struct read_user *find_user(struct read_users *users, uint64_t id)
{
    struct read_user *user = LIST_FIRST(users);
    while (user != NULL && user->id != id) {
        user = LIST_NEXT(user, link);
    }
    if (user == NULL && (user = calloc(1, sizeof *user)) != NULL) {
        user->id = id;
        LIST_INSERT_HEAD(users, user, link);
    }
    return user;
}

static void forget_if_idle(struct read_user *user)
{
    if (user != NULL && user->counts.waiting == 0 && user->counts.running == 0) {
        LIST_REMOVE(user, link);
        free(user);
    }
}

static unsigned count_in(const struct turn_counts *counts, enum read_state state)
{
    return state == READ_RUNS ? counts->running : counts->waiting;
}

static uint64_t limit_of(const struct read_queue *queue, enum read_kind kind, enum read_state state)
{
    const uint64_t limit = state == READ_RUNS
        ? READ_QUEUE_RUNNING + READ_QUEUE_RUNNING * queue->round_trip_ms / READ_QUEUE_TRIP_MS
        : READ_QUEUE_WAITING + (kind < READ_OF_SCREEN ? READ_QUEUE_RESERVED : 0);
    return kind == READ_IN_BACKGROUND ? limit / 2 : limit;
}

/* A person's own limit is the same for all kinds of reads. Otherwise even an idle portal would
 * refuse her prefetch when one screen makes many reads. */
static bool has_own_room(
    const struct read_queue *queue, const struct read_turn *turn, enum read_state state)
{
    return count_in(&turn->person->counts, state) <
        limit_of(queue, READ_OF_SCREEN, state) / READ_QUEUE_SHARE / READ_QUEUE_SHARE;
}

static bool is_over_own_share(const struct read_queue *queue, const struct read_turn *turn)
{
    return !has_own_room(queue, turn, READ_RUNS) || !has_own_room(queue, turn, READ_WAITS);
}

/* Whether the limits allow one more read in this state, which is READ_RUNS or READ_WAITS. */
static bool has_room(
    const struct read_queue *queue, const struct read_turn *turn, enum read_state state)
{
    const uint64_t limit = limit_of(queue, turn->kind, state);
    return count_in(&queue->all, state) < limit &&
        count_in(&turn->school->counts, state) < limit / READ_QUEUE_SHARE &&
        has_own_room(queue, turn, state);
}

/* ---- the states of a turn ---- */

static bool is_counted(enum read_state state)
{
    return state == READ_WAITS || state == READ_RUNS;
}

static struct read_turns *list_of(struct read_queue *queue, const struct read_turn *turn)
{
    return turn->state == READ_RUNS ? &queue->running : &queue->waiting[turn->kind];
}

static void count_turn(struct read_queue *queue, const struct read_turn *turn, bool is_added)
{
    struct turn_counts *const all[] = {&queue->all, &turn->school->counts, &turn->person->counts};
    for (size_t i = 0; i < sizeof all / sizeof *all; i++) {
        unsigned *count = turn->state == READ_RUNS ? &all[i]->running : &all[i]->waiting;
        *count = is_added ? *count + 1 : *count - 1;
    }
}

static void set_state(
    struct read_queue *queue, struct read_turn *turn, enum read_state state, uint64_t now_ms)
{
    if (is_counted(turn->state)) {
        TAILQ_REMOVE(list_of(queue, turn), turn, link);
        count_turn(queue, turn, false);
    }
    turn->state = state;
    turn->since_ms = now_ms;
    if (state == READ_IS_REFUSED && turn->kind == READ_IN_BACKGROUND) {
        queue->background_refusals++;
    } else if (state == READ_IS_REFUSED) {
        queue->screen_refusals++;
    }
    if (is_counted(state)) {
        TAILQ_INSERT_TAIL(list_of(queue, turn), turn, link);
        count_turn(queue, turn, true);
    } else {
        forget_if_idle(turn->person);
        forget_if_idle(turn->school);
        turn->person = turn->school = NULL;
    }
}

static void release_slow(struct read_queue *queue, uint64_t now_ms)
{
    struct read_turn *oldest;
    while ((oldest = TAILQ_FIRST(&queue->running)) != NULL &&
        now_ms - oldest->since_ms >= READ_QUEUE_SLOW_MS) {
        set_state(queue, oldest, READ_HAS_LEFT, now_ms);
    }
}

/* Returns the first turn that may run now, of the kind `last` or of a more urgent kind. */
static struct read_turn *find_startable(const struct read_queue *queue, enum read_kind last)
{
    for (enum read_kind kind = 0;
         kind <= last && queue->all.running < limit_of(queue, kind, READ_RUNS); kind++) {
        struct read_turn *turn;
        TAILQ_FOREACH (turn, &queue->waiting[kind], link) {
            if (has_room(queue, turn, READ_RUNS)) {
                return turn;
            }
        }
    }
    return NULL;
}

void read_queue_add(struct read_queue *queue, struct read_turn *turn, uint64_t school,
    uint64_t person, uint64_t now_ms)
{
    enum read_state state = READ_IS_REFUSED;
    release_slow(queue, now_ms);
    turn->state = READ_IS_REFUSED; /* The turn is in no list yet. */
    turn->school = find_user(&queue->schools, school);
    turn->person = turn->school != NULL ? find_user(&turn->school->persons, person) : NULL;
    if (turn->person != NULL && has_room(queue, turn, READ_RUNS) &&
        find_startable(queue, turn->kind) == NULL) {
        state = READ_RUNS;
    } else if (turn->person != NULL && has_room(queue, turn, READ_WAITS)) {
        state = READ_WAITS;
    }
    turn->is_over_own_share =
        state == READ_IS_REFUSED && turn->person != NULL && is_over_own_share(queue, turn);
    set_state(queue, turn, state, now_ms);
}

struct read_turn *read_queue_next(struct read_queue *queue, uint64_t now_ms)
{
    release_slow(queue, now_ms);
    struct read_turn *turn = find_startable(queue, READ_IN_BACKGROUND);
    if (turn != NULL) {
        set_state(queue, turn, READ_RUNS, now_ms);
        return turn;
    }
    for (size_t kind = 0; kind < READ_KINDS; kind++) {
        const uint64_t patience_ms =
            kind == READ_IN_BACKGROUND ? READ_QUEUE_BACKGROUND_MS : READ_QUEUE_SCREEN_MS;
        turn = TAILQ_FIRST(&queue->waiting[kind]);
        if (turn != NULL && now_ms - turn->since_ms >= patience_ms) {
            turn->is_over_own_share = is_over_own_share(queue, turn);
            set_state(queue, turn, READ_IS_REFUSED, now_ms);
            return turn;
        }
    }
    return NULL;
}

void read_queue_end(struct read_queue *queue, struct read_turn *turn)
{
    set_state(queue, turn, READ_HAS_LEFT, 0);
}

struct read_turn *read_queue_drop(struct read_queue *queue)
{
    for (size_t kind = 0; kind < READ_KINDS; kind++) {
        struct read_turn *turn = TAILQ_FIRST(&queue->waiting[kind]);
        if (turn != NULL) {
            read_queue_end(queue, turn);
            return turn;
        }
    }
    return NULL;
}
