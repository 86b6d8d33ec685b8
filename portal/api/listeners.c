#include "portal/api/listeners.h"

#include <zhurnal/v1/watch.pb-c.h>

#include <stdlib.h>
#include <string.h>

enum {
    TURN_MS = 100,        /* Entries that come within this time share one call of ListChanges. */
    CALL_LISTENERS = 500, /* This many listeners, with all their ids, fit into one request. */
    CATCH_UPS_MAX = 16,   /* The most calls for new listeners at one time. */
    FAILURES_MAX = 3,     /* New listeners end after this many watch failures in a row. */
    /* The other listeners end if the failures last this long, which outlasts an election. */
    LOST_MS = 10000,
    STEADY_MS = 10000,    /* A watch that lasts this long resets the count of failures. */
    OLD_NODES_MS = 60000, /* After this time the portal checks whether old nodes were upgraded. */
};

struct listeners {
    struct nodes *cluster;
    uint64_t school;
    TAILQ_HEAD(listener_list, listener) all; /* Those without is_admitted are at the end. */
    struct nodes_watch *watch;               /* NULL: there is none. */
    bool is_live;                            /* The watch has sent its first message. */
    bool is_dropped;                         /* The watch is cancelled: nobody listened. */
    bool is_closed;
    /* False: no listener needs a call of ListChanges. So a new listener does not cause a search
     * through all the idle ones. */
    bool may_be_due;
    uint64_t newest, epoch; /* The index and the epoch of the school's newest entry. */
    unsigned failures, catch_ups;
    /* By uv_now(): when the watch began, when it first failed, when the last turn ran, and until
     * when the nodes count as too old for listeners. */
    uint64_t watched_ms, failed_ms, turned_ms, old_until_ms;
    uv_timer_t turn;
};

/* One call of ListChanges. */
struct asking {
    struct listeners *school;
    uint64_t to_index, epoch;
    bool is_catch_up;
    size_t count;
    struct listener *listeners[]; /* An element is NULL if that listener has left. */
};

static void on_turn(uv_timer_t *timer);

static uint64_t now_ms(const struct listeners *school)
{
    return uv_now(school->turn.loop);
}

static void plan_turn(struct listeners *school)
{
    const uint64_t passed_ms = now_ms(school) - school->turned_ms;
    if (!school->is_closed && !uv_is_active((uv_handle_t *)&school->turn)) {
        (void)uv_timer_start(
            &school->turn, on_turn, passed_ms < TURN_MS ? TURN_MS - passed_ms : 0, 0);
    }
}

/* ---- listeners ---- */

bool listener_wish_of(const Zhurnal__V1__WatchChangesRequest *request, struct listener_wish *wish)
{
    if (request->n_pages + request->n_pupils > LISTENER_IDS_MAX) {
        return false;
    }
    *wish = (struct listener_wish){.person = request->actor->person,
        .epoch = request->epoch,
        .role = request->actor->role,
        .page_count = (unsigned)request->n_pages,
        .pupil_count = (unsigned)request->n_pupils};
    for (size_t i = 0; i < request->n_pages + request->n_pupils; i++) {
        wish->ids[i] =
            i < request->n_pages ? request->pages[i] : request->pupils[i - request->n_pages];
    }
    return true;
}

bool listener_wishes_equal(const struct listener_wish *a, const struct listener_wish *b)
{
    return a->person == b->person && a->role == b->role && a->epoch == b->epoch &&
        a->page_count == b->page_count && a->pupil_count == b->pupil_count &&
        memcmp(a->ids, b->ids, sizeof a->ids) == 0;
}

bool listener_join(struct listeners *school, struct listener *listener)
{
    if (school->is_closed || now_ms(school) < school->old_until_ms) {
        return false;
    }
    listener->school = school;
    TAILQ_INSERT_TAIL(&school->all, listener, link);
    plan_turn(school);
    return true;
}

void listener_leave(struct listener *listener)
{
    struct listeners *school = listener->school;
    if (school == NULL) {
        return;
    }
    if (listener->asked != NULL) {
        *listener->asked = NULL;
    }
    listener->asked = NULL;
    listener->school = NULL;
    TAILQ_REMOVE(&school->all, listener, link);
    if (TAILQ_EMPTY(&school->all)) {
        plan_turn(school);
    }
}

static void end_listener(struct listener *listener, enum listener_end why)
{
    listener_leave(listener);
    listener->events->on_end(listener, why);
}

static void end_all(struct listeners *school, enum listener_end why)
{
    while (!TAILQ_EMPTY(&school->all)) {
        end_listener(TAILQ_FIRST(&school->all), why);
    }
}

static void end_some(struct listeners *school, bool are_admitted, enum listener_end why)
{
    struct listener *next;
    for (struct listener *each = TAILQ_FIRST(&school->all); each != NULL; each = next) {
        next = TAILQ_NEXT(each, link);
        if (each->is_admitted == are_admitted) {
            end_listener(each, why);
        }
    }
}

/* Notes that a call has failed, and returns the reason with which its listeners end. */
static enum listener_end note_failure(struct listeners *school, enum grpc_code code)
{
    if (code == GRPC_UNIMPLEMENTED) {
        school->old_until_ms = now_ms(school) + OLD_NODES_MS;
        return LISTENER_UNFIT;
    }
    return code == GRPC_RESOURCE_EXHAUSTED ? LISTENER_NO_ROOM : LISTENER_LOST;
}

static void set_position(struct listener *listener, bool is_caught_up)
{
    const uint64_t newest = listener->school->newest;
    listener->position = listener->after < newest ? listener->after : newest;
    if (is_caught_up && !listener->is_caught_up) {
        listener->is_caught_up = true;
        listener->events->on_caught_up(listener);
    }
}

/* ---- asking which listeners get which changes ---- */

static void route_changes(
    const struct asking *asking, const Zhurnal__V1__ListChangesResponse *reply, uint64_t age_ms)
{
    for (size_t i = 0; i < reply->n_heard; i++) {
        const Zhurnal__V1__HeardChanges *heard = reply->heard[i];
        struct listener *listener =
            heard->listener < asking->count ? asking->listeners[heard->listener] : NULL;
        Zhurnal__V1__WatchChangesResponse message = ZHURNAL__V1__WATCH_CHANGES_RESPONSE__INIT;
        message.index = heard->index;
        message.changes = heard->changes;
        message.n_changes = heard->n_changes;
        message.epoch = asking->epoch;
        if (age_ms != UINT64_MAX) {
            message.age_case = ZHURNAL__V1__WATCH_CHANGES_RESPONSE__AGE_AGE_MS;
            message.age_ms = age_ms;
        }
        if (listener != NULL && heard->index > listener->after) {
            listener->events->on_changes(listener, &message);
        }
    }
}

/* Listeners that the answer has left out are included again in the next turn. */
static void on_answer(void *arg, const struct nodes_answer *answer)
{
    struct asking *asking = arg;
    struct listeners *school = asking->school;
    /* Stale data is ignored, because its access rights may be outdated. */
    const Zhurnal__V1__ListChangesResponse *reply = answer->as_of_ms == 0 ? answer->message : NULL;
    if (reply != NULL) {
        route_changes(asking, reply, answer->age_ms);
    }
    bool has_more = asking->is_catch_up || asking->to_index < school->newest;
    for (size_t i = 0; i < asking->count; i++) {
        struct listener *listener = asking->listeners[i];
        if (listener == NULL) {
            continue;
        }
        listener->asked = NULL;
        if (reply == NULL) {
            end_listener(listener, note_failure(school, answer->code));
        } else if (i < reply->listener_count) {
            has_more |= reply->index < asking->to_index;
            listener->after = reply->index > listener->after ? reply->index : listener->after;
            set_position(listener, reply->index >= asking->to_index);
        } else {
            has_more = true;
        }
    }
    school->catch_ups -= asking->is_catch_up;
    school->may_be_due = true;
    if (has_more) {
        plan_turn(school);
    }
    free(asking);
}

static bool is_due(const struct listener *listener)
{
    return listener->is_admitted && listener->asked == NULL &&
        (listener->after == 0 || listener->position < listener->school->newest);
}

struct asked_listeners {
    Zhurnal__V1__Listener *list[CALL_LISTENERS], listeners[CALL_LISTENERS];
    Zhurnal__V1__Actor actors[CALL_LISTENERS];
};

static void add_listener(
    struct asking *asking, struct asked_listeners *to, struct listener *listener)
{
    const size_t i = asking->count++;
    struct listener_wish *wish = &listener->wish;
    to->actors[i] = (Zhurnal__V1__Actor)ZHURNAL__V1__ACTOR__INIT;
    to->actors[i].person = wish->person;
    to->actors[i].role = wish->role;
    to->listeners[i] = (Zhurnal__V1__Listener)ZHURNAL__V1__LISTENER__INIT;
    to->listeners[i].actor = &to->actors[i];
    to->listeners[i].pages = wish->ids;
    to->listeners[i].n_pages = wish->page_count;
    to->listeners[i].pupils = wish->ids + wish->page_count;
    to->listeners[i].n_pupils = wish->pupil_count;
    to->list[i] = &to->listeners[i];
    asking->listeners[i] = listener;
    listener->asked = &asking->listeners[i];
}

/* Calls ListChanges for this listener and later ones at its position. All may end in here. */
static void ask_for(struct listeners *school, struct listener *first)
{
    Zhurnal__V1__ListChangesRequest request = ZHURNAL__V1__LIST_CHANGES_REQUEST__INIT;
    struct asking *asking = malloc(sizeof *asking + CALL_LISTENERS * sizeof *asking->listeners);
    struct asked_listeners *asked = malloc(sizeof *asked);
    if (asking == NULL || asked == NULL) {
        free(asking);
        free(asked);
        end_listener(first, LISTENER_LOST);
        return;
    }
    *asking = (struct asking){.school = school,
        .to_index = first->after != 0 ? school->newest : 0,
        .epoch = school->epoch,
        .is_catch_up = !first->is_caught_up};
    for (struct listener *each = first; each != NULL && asking->count < CALL_LISTENERS;
         each = TAILQ_NEXT(each, link)) {
        if (each->position == first->position && (each->after == 0) == (first->after == 0) &&
            is_due(each)) {
            add_listener(asking, asked, each);
        }
    }
    school->catch_ups += asking->is_catch_up;
    request.school = school->school;
    request.after_index = first->position;
    request.to_index = asking->to_index;
    request.min_index = school->newest;
    request.epoch = school->epoch;
    request.listeners = asked->list;
    request.n_listeners = asking->count;
    nodes_call(school->cluster, &request.base, on_answer, asking);
    free(asked);
}

/* Returns a listener that needs a call, or NULL. CATCH_UPS_MAX delays only new listeners. */
static struct listener *find_due(const struct listeners *school)
{
    struct listener *listener = TAILQ_FIRST(&school->all);
    while (listener != NULL &&
        !(is_due(listener) && (listener->is_caught_up || school->catch_ups < CATCH_UPS_MAX))) {
        listener = TAILQ_NEXT(listener, link);
    }
    return listener;
}

static struct listener *find_first_newcomer(struct listeners *school)
{
    struct listener *first = NULL;
    for (struct listener *each = TAILQ_LAST(&school->all, listener_list);
         each != NULL && !each->is_admitted; each = TAILQ_PREV(each, listener_list, link)) {
        first = each;
    }
    return first;
}

/* Most new listeners have just loaded their data, so they have missed nothing and need no call. */
static void admit_newcomers(struct listeners *school)
{
    struct listener *next;
    for (struct listener *each = find_first_newcomer(school); each != NULL; each = next) {
        next = TAILQ_NEXT(each, link);
        each->is_admitted = true;
        if (each->wish.epoch != 0 && each->wish.epoch != school->epoch) {
            end_listener(each, LISTENER_UNFIT);
        } else {
            const bool is_caught_up = each->after != 0 && each->after >= school->newest;
            school->may_be_due |= !is_caught_up;
            set_position(each, is_caught_up);
        }
    }
}

/* ---- the school's watch ---- */

static void on_newest(void *arg, const ProtobufCMessage *message)
{
    struct listeners *school = arg;
    const Zhurnal__V1__WatchChangesResponse *news = (const void *)message;
    if (news->epoch != school->epoch) { /* The listeners' indexes now name other entries. */
        end_some(school, true, LISTENER_LOST);
        school->epoch = news->epoch;
        school->newest = 0;
    }
    /* The index never goes back, although a new node may lag behind the previous one. */
    school->newest = news->index > school->newest ? news->index : school->newest;
    school->is_live = school->may_be_due = true;
    plan_turn(school);
}

static void on_watch_end(void *arg, const struct nodes_answer *answer)
{
    struct listeners *school = arg;
    const bool was_steady = school->is_live && now_ms(school) - school->watched_ms >= STEADY_MS;
    school->failures = school->is_dropped ? 0 : was_steady ? 1 : school->failures + 1;
    school->watch = NULL;
    school->is_live = school->is_dropped = false;
    school->failed_ms = school->failures == 1 ? now_ms(school) : school->failed_ms;
    const bool keeps_failing = school->failures >= FAILURES_MAX;
    if ((keeps_failing && now_ms(school) - school->failed_ms >= LOST_MS) ||
        answer->code == GRPC_UNIMPLEMENTED) {
        school->failures = 0;
        end_all(school, note_failure(school, answer->code));
    } else if (keeps_failing) {
        end_some(school, false, note_failure(school, answer->code));
    }
    if (!school->is_closed) {
        (void)uv_timer_start(&school->turn, on_turn, (uint64_t)school->failures * TURN_MS, 0);
    }
}

static void begin_watch(struct listeners *school)
{
    Zhurnal__V1__WatchSchoolRequest request = ZHURNAL__V1__WATCH_SCHOOL_REQUEST__INIT;
    const struct nodes_watch_events events = {
        .on_message = on_newest, .on_end = on_watch_end, .arg = school};
    request.school = school->school;
    school->watched_ms = now_ms(school);
    school->watch = nodes_watch(school->cluster, &request.base, &events);
    if (school->watch == NULL) {
        end_all(school, LISTENER_NO_ROOM);
    }
}

static void on_turn(uv_timer_t *timer)
{
    struct listeners *school = timer->data;
    if (TAILQ_EMPTY(&school->all)) {
        school->failures = 0;
        if (school->watch != NULL && !school->is_dropped) {
            school->is_dropped = true;
            nodes_watch_cancel(school->watch);
        }
    } else if (school->watch == NULL) {
        begin_watch(school);
    } else if (school->is_live && !school->is_dropped) {
        school->turned_ms = now_ms(school);
        admit_newcomers(school);
        for (struct listener *first; school->may_be_due && (first = find_due(school)) != NULL;) {
            ask_for(school, first);
        }
        school->may_be_due = false;
    }
}

struct listeners *listeners_open(uv_loop_t *loop, struct nodes *cluster, uint64_t school_id)
{
    struct listeners *school = calloc(1, sizeof *school);
    if (school != NULL) {
        school->cluster = cluster;
        school->school = school_id;
        TAILQ_INIT(&school->all);
        (void)uv_timer_init(loop, &school->turn);
        school->turn.data = school;
    }
    return school;
}

void listeners_close(struct listeners *school)
{
    if (school != NULL) {
        school->is_closed = true;
        end_all(school, LISTENER_LOST);
        uv_close((uv_handle_t *)&school->turn, NULL);
    }
}

void listeners_free(struct listeners *school)
{
    free(school);
}
