#include "portal/api/question.h"

#include "portal/api/answer.h"
#include "portal/api/calls.h"
#include "portal/api/listeners.h"
#include "portal/api/watch.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>

enum {
    PATIENCE_MS = 20000, /* How long a first question waits for its answer. */
    KEPT_MS = 100000,    /* How long a polling page stays a listener after its last poll. */
    PAGES_OF_PERSON = 10,
    ANSWER_SIZE = 96,
};

/* Pages with the same listener_wish share one asking_page. */
struct asking_page {
    struct listener listener; /* Must be the first field. */
    struct portal *portal;
    struct http_request *request; /* The first question. NULL: it was answered. */
    uint64_t since;               /* The listener has seen all changes after this index. */
    uint64_t changed_index;       /* The index of the newest change after `since`. 0: none. */
    uv_timer_t timer;
    LIST_ENTRY(asking_page) link; /* The page that has asked most recently is first. */
};

static void answer_question(
    const struct portal *portal, struct http_request *request, uint64_t index, bool changed)
{
    char text[ANSWER_SIZE];
    (void)snprintf(text, sizeof text, "{\"index\":\"%" PRIu64 "\",\"changed\":%s,\"mayWatch\":%s}",
        index, changed ? "true" : "false", watch_has_room(portal) ? "true" : "false");
    answer_text(request, text);
}

static void on_timer_closed(uv_handle_t *timer)
{
    free(timer->data);
}

static void forget_page(struct asking_page *page)
{
    if (page->request != NULL) {
        answer_error(page->request, &(struct answer_error){.code = GRPC_UNAVAILABLE});
    }
    listener_leave(&page->listener);
    LIST_REMOVE(page, link);
    page->portal->shared->asking_pages--;
    uv_close((uv_handle_t *)&page->timer, on_timer_closed);
}

static void on_timer(uv_timer_t *timer)
{
    forget_page(timer->data);
}

static void answer_from(struct asking_page *page, struct http_request *request, uint64_t after)
{
    const bool changed = page->changed_index > after;
    answer_question(page->portal, request, changed ? page->changed_index : after, changed);
    (void)uv_timer_start(&page->timer, on_timer, KEPT_MS, 0);
}

static void on_caught_up(struct listener *listener)
{
    struct asking_page *page = (struct asking_page *)listener;
    struct http_request *request = page->request;
    page->request = NULL;
    page->since = page->since != 0 ? page->since : listener->after;
    answer_from(page, request, page->since);
}

static void on_changes(struct listener *listener, const Zhurnal__V1__WatchChangesResponse *message)
{
    ((struct asking_page *)listener)->changed_index = message->index;
}

/* If the portal cannot tell what has changed, its answer makes the page read its data again. */
static void on_end(struct listener *listener, enum listener_end why)
{
    struct asking_page *page = (struct asking_page *)listener;
    if (page->request != NULL && why != LISTENER_LOST) {
        answer_question(page->portal, page->request, page->since, true);
        page->request = NULL;
    }
    forget_page(page);
}

/* Finds a page with this wish that has seen all changes since `after`. If there is none, makes room
 * for a new page of the person, and returns NULL. */
static struct asking_page *find_page(
    struct portal *portal, const struct listener_wish *wish, uint64_t after)
{
    struct asking_page *page;
    struct asking_page *oldest = NULL;
    unsigned count = 0;
    LIST_FOREACH(page, &portal->asking_pages[person_list_of(wish->person)], link)
    {
        if (page->listener.wish.person != wish->person) {
            continue;
        }
        if (page->request == NULL && page->since <= after &&
            listener_wishes_equal(&page->listener.wish, wish)) {
            return page;
        }
        oldest = page;
        count++;
    }
    if (count >= PAGES_OF_PERSON) {
        forget_page(oldest);
    }
    return NULL;
}

/* False: the page cannot be a listener. */
static bool add_page(struct portal *portal, struct http_request *request,
    const struct listener_wish *wish, uint64_t after)
{
    static const struct listener_events events = {
        .on_caught_up = on_caught_up, .on_changes = on_changes, .on_end = on_end};
    struct asking_page *page = malloc(sizeof *page);
    if (page == NULL) {
        return false;
    }
    *page = (struct asking_page){.listener = {.events = &events, .wish = *wish, .after = after},
        .portal = portal,
        .request = request,
        .since = after};
    if (!listener_join(portal->listeners, &page->listener)) {
        free(page);
        return false;
    }
    LIST_INSERT_HEAD(&portal->asking_pages[person_list_of(wish->person)], page, link);
    portal->shared->asking_pages++;
    (void)uv_timer_init(portal->loop, &page->timer);
    page->timer.data = page;
    (void)uv_timer_start(&page->timer, on_timer, PATIENCE_MS, 0);
    return true;
}

static void take_question(struct portal *portal, struct http_request *request,
    const struct portal_session *session, ProtobufCMessage *message)
{
    const Zhurnal__V1__WatchChangesRequest *asked = (const void *)message;
    struct listener_wish wish;
    (void)session;
    const bool fits = listener_wish_of(asked, &wish);
    struct asking_page *page = fits ? find_page(portal, &wish, asked->after_index) : NULL;
    if (page != NULL) {
        LIST_REMOVE(page, link);
        LIST_INSERT_HEAD(&portal->asking_pages[person_list_of(wish.person)], page, link);
        answer_from(page, request, asked->after_index);
    } else if (!fits || !add_page(portal, request, &wish, asked->after_index)) {
        answer_question(portal, request, asked->after_index, true);
    }
}

void question_take(struct portal *portal, struct http_request *request)
{
    calls_take_with(portal, request, WATCH_CALL, 1, take_question);
}
