#include "portal/api/unsubscribe.h"

#include "base/civil_day.h"
#include "base/time_units.h"
#include "base/wall_clock.h"
#include "portal/api/calls.h"
#include "portal/api/school_list.h"
#include "portal/auth/family.h"
#include "proto/codec/draft_builder.h"
#include "proto/feature_levels.h"
#include <zhurnal/v1/notice.pb-c.h>

#include <stdlib.h>
#include <string.h>

/* ---- the pages ---- */

enum page { PAGE_QUESTION, PAGE_ENDED, PAGE_NOTHING_TO_END, PAGE_WRONG_LINK, PAGE_FAILED };

#define BUTTON                                                                     \
    "<form method=\"post\"><br><p><button class=\"go\" name=\"List-Unsubscribe\" " \
    "value=\"One-Click\">Отписаться</button></p></form>\n"

static void answer_page(const struct portal *portal, struct http_request *request, enum page page)
{
    static const struct {
        enum grpc_code code;
        const char *html;
    } pages[] = {
        [PAGE_QUESTION] = {GRPC_OK,
            "<p>Больше не присылать письма из дневника на этот адрес? Код для входа на него тоже "
            "не придёт.</p>\n" BUTTON},
        [PAGE_ENDED] = {GRPC_OK,
            "<p>Вы отписались. Подписаться снова можно в дневнике, в разделе «Уведомления».</p>\n"},
        [PAGE_NOTHING_TO_END] = {GRPC_OK,
            "<p>Письма из дневника на этот адрес уже не отправляются.</p>\n"},
        [PAGE_WRONG_LINK] = {GRPC_NOT_FOUND,
            "<p>Эта ссылка не действует. Откройте её из письма целиком или отпишитесь в дневнике, "
            "в разделе «Уведомления».</p>\n"},
        [PAGE_FAILED] = {GRPC_UNAVAILABLE,
            "<p>Отписаться не удалось: журнал сейчас недоступен. Повторите чуть "
            "позже.</p>\n" BUTTON},
    };
    school_list_answer_page(request, pages[page].code, portal->name, pages[page].html);
}

/* ---- ending the subscription ---- */

struct ending {
    struct portal *portal;
    struct http_request *request;
    uint64_t person;
    Zhurnal__V1__Role role;
    bool has_tried; /* The journal has refused the entry once, and this is the second attempt. */
};

static void end(struct ending *ending, enum page page)
{
    answer_page(ending->portal, ending->request, page);
    free(ending);
}

static void on_newest(void *arg, uint64_t index);

static void on_recorded(void *arg, const struct nodes_answer *answer)
{
    struct ending *ending = arg;
    if (answer->code == GRPC_OK) {
        end(ending, PAGE_ENDED);
    } else if (answer->code == GRPC_PERMISSION_DENIED && ending->role == 0) {
        end(ending, PAGE_NOTHING_TO_END); /* A person without a role gets no notifications. */
    } else if (!answer->is_unknown && !ending->has_tried) {
        ending->has_tried = true; /* Look again: a second click may have unsubscribed first. */
        nodes_newest(ending->portal->cluster, on_newest, ending);
    } else {
        end(ending, PAGE_FAILED);
    }
}

static void record_end(struct ending *ending, int64_t school_time_ms)
{
    struct draft_builder builder;
    Zhurnal__V1__SubscriptionEnded ended = ZHURNAL__V1__SUBSCRIPTION_ENDED__INIT;
    const int64_t now_ms = wall_clock_ms();
    ended.channel = ZHURNAL__V1__NOTICE_CHANNEL__NOTICE_CHANNEL_EMAIL;
    draft_builder_init(&builder, ending->portal->config.school);
    draft_builder_set_actor(&builder, ending->person,
        ending->role != 0 ? ending->role : ZHURNAL__V1__ROLE__ROLE_GUARDIAN);
    uuid7(now_ms, builder.id);
    builder.event.day =
        civil_day_of_number((school_time_ms != 0 ? school_time_ms : now_ms) / MS_IN_DAY);
    builder.event.kind_case = ZHURNAL__V1__EVENT__KIND_SUBSCRIPTION_ENDED;
    builder.event.subscription_ended = &ended;
    nodes_append(ending->portal->cluster, &builder.request.base, on_recorded, ending);
}

/* Whether the person's e-mails still go to the address that has got this link. */
static bool has_address(
    const struct ending *ending, const Zhurnal__V1__ListSubscriptionsResponse *reply)
{
    char secret[UNSUBSCRIBE_SECRET_SIZE];
    const struct keys_owner owner = {
        .school = ending->portal->config.school, .person = ending->person};
    for (size_t i = 0; i < reply->n_subscriptions; i++) {
        if ((int)reply->subscriptions[i]->channel == COURIER_EMAIL) {
            unsubscribe_link_secret(
                &ending->portal->keys, &owner, reply->subscriptions[i]->address, secret);
            return strcasecmp(secret, ending->request->path + strlen(UNSUBSCRIBE_PATH)) == 0;
        }
    }
    return false;
}

static void on_subscriptions(void *arg, const struct nodes_answer *answer)
{
    struct ending *ending = arg;
    const Zhurnal__V1__ListSubscriptionsResponse *reply =
        answer->as_of_ms == 0 ? answer->message : NULL;
    if (reply != NULL && !has_address(ending, reply)) {
        end(ending, PAGE_NOTHING_TO_END);
    } else if (reply != NULL && !ending->has_tried) {
        record_end(ending, reply->school_time_ms);
    } else {
        end(ending, PAGE_FAILED);
    }
}

/* Reads at the newest index: a lagging node would miss a newer subscription to another address. */
static void on_newest(void *arg, uint64_t index)
{
    struct ending *ending = arg;
    Zhurnal__V1__ListSubscriptionsRequest request = ZHURNAL__V1__LIST_SUBSCRIPTIONS_REQUEST__INIT;
    request.school = ending->portal->config.school;
    request.person = ending->person;
    request.min_index = index;
    nodes_call(ending->portal->cluster, &request.base, on_subscriptions, ending);
}

static void on_family(void *arg, const struct family_found *found)
{
    struct ending *ending = arg;
    const bool is_staff = found->role == 0 && ending->portal->shared->level >= LEVEL_OF_SIGNATURES;
    ending->role = (Zhurnal__V1__Role)(is_staff ? found->subscriber_role : found->role);
    if (found->code == GRPC_OK) {
        nodes_newest(ending->portal->cluster, on_newest, ending);
    } else {
        end(ending, PAGE_FAILED);
    }
}

void unsubscribe_take(struct portal *portal, struct http_request *request)
{
    const uint64_t person = unsubscribe_link_person(
        &portal->keys, portal->config.school, request->path + strlen(UNSUBSCRIBE_PATH));
    if (person == 0 || strcmp(request->method, "POST") != 0) {
        answer_page(portal, request, person == 0 ? PAGE_WRONG_LINK : PAGE_QUESTION);
        return;
    }
    /* Counted like a watch, so a holder of the link can use only half of its owner's limit. */
    const struct portal_session owner = {.school = portal->config.school, .person = person};
    struct ending *ending =
        calls_admit(portal, request, &owner, SHARE_OF_WATCH) ? malloc(sizeof *ending) : NULL;
    if (ending == NULL) {
        answer_page(portal, request, PAGE_FAILED);
        return;
    }
    *ending = (struct ending){.portal = portal, .request = request, .person = person};
    family_find(portal, person, on_family, ending);
}
