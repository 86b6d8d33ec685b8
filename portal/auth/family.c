#include "portal/auth/family.h"

#include "base/wall_clock.h"
#include "portal/api/subscriptions.h"
#include "portal/auth/card_proof.h"
#include <zhurnal/v1/journal.pb-c.h>

#include <stdio.h>
#include <stdlib.h>

struct search {
    struct portal *portal;
    uint64_t person;
    bool needs_address;
    struct family_found found;
    family_cb done;
    void *arg;
};

bool family_has_role(int role)
{
    return role == ZHURNAL__V1__ROLE__ROLE_GUARDIAN || role == ZHURNAL__V1__ROLE__ROLE_PUPIL;
}

bool family_is_staff(const struct family_found *family, const struct accounts_card *card)
{
    return family->is_staff || (card->is_protected && card->nonce != 0);
}

void family_limit_session(struct portal_session *session, const struct accounts_card *card,
    const struct family_found *family)
{
    const struct card_holder holder = {.is_protected = card->is_protected,
        .is_staff = family_is_staff(family, card),
        .family_role = family->role != 0 ? family->role : ZHURNAL__V1__ROLE__ROLE_GUARDIAN};
    card_proof_limit_session(session, &holder, wall_clock_ms());
}

static void end(struct search *search, enum grpc_code code)
{
    search->found.code = code;
    search->done(search->arg, &search->found);
    free(search);
}

static void on_subscriptions(void *arg, const struct nodes_answer *answer)
{
    struct search *search = arg;
    const Zhurnal__V1__ListSubscriptionsResponse *reply = answer->message;
    if (reply == NULL) {
        end(search, answer->code);
        return;
    }
    for (size_t i = 0; i < reply->n_subscriptions; i++) {
        const Zhurnal__V1__Subscription *subscription = reply->subscriptions[i];
        if ((int)subscription->channel == COURIER_EMAIL && !subscription->before_code &&
            subscriptions_is_proved(search->portal, search->person, subscription)) {
            (void)snprintf(
                search->found.address, sizeof search->found.address, "%s", subscription->address);
        }
    }
    end(search, GRPC_OK);
}

static void on_access(void *arg, const struct nodes_answer *answer)
{
    struct search *search = arg;
    const Zhurnal__V1__GetAccessResponse *access = answer->message;
    if (access == NULL) {
        end(search, answer->code);
        return;
    }
    for (size_t i = 0; i < access->n_grants; i++) {
        Zhurnal__V1__Role role = access->grants[i]->role;
        if (role != ZHURNAL__V1__ROLE__ROLE_TECH && role != ZHURNAL__V1__ROLE__ROLE_AUDITOR) {
            search->found.subscriber_role = (uint8_t)role;
        }
        if (!family_has_role((int)role)) {
            search->found.is_staff = true;
        } else if (search->found.role != ZHURNAL__V1__ROLE__ROLE_GUARDIAN) {
            search->found.role = (uint8_t)role;
        }
    }
    Zhurnal__V1__ListSubscriptionsRequest request = ZHURNAL__V1__LIST_SUBSCRIPTIONS_REQUEST__INIT;
    request.school = search->portal->config.school;
    request.person = search->person;
    request.min_index = access->index;
    if (!search->needs_address || search->found.is_staff ||
        search->found.role != ZHURNAL__V1__ROLE__ROLE_GUARDIAN) {
        end(search, GRPC_OK);
    } else {
        nodes_call(search->portal->cluster, &request.base, on_subscriptions, search);
    }
}

static void find(
    struct portal *portal, uint64_t person, bool needs_address, family_cb done, void *arg)
{
    Zhurnal__V1__GetAccessRequest request = ZHURNAL__V1__GET_ACCESS_REQUEST__INIT;
    Zhurnal__V1__Actor actor = ZHURNAL__V1__ACTOR__INIT;
    struct search *search = malloc(sizeof *search);
    if (search == NULL) {
        done(arg, &(struct family_found){.code = GRPC_RESOURCE_EXHAUSTED});
        return;
    }
    *search = (struct search){.portal = portal,
        .person = person,
        .needs_address = needs_address,
        .done = done,
        .arg = arg};
    actor.person = person;
    request.actor = &actor;
    request.school = portal->config.school;
    nodes_call(portal->cluster, &request.base, on_access, search);
}

void family_find(struct portal *portal, uint64_t person, family_cb done, void *arg)
{
    find(portal, person, true, done, arg);
}

void family_find_roles(struct portal *portal, uint64_t person, family_cb done, void *arg)
{
    find(portal, person, false, done, arg);
}
