#include "portal/auth/session_check.h"

#include "base/wall_clock.h"
#include "portal/auth/card_proof.h"
#include "portal/auth/cookies.h"
#include "portal/auth/family.h"
#include "proto/feature_levels.h"

#include <stdlib.h>
#include <string.h>

struct waiter {
    session_check_cb done;
    void *arg;
    struct waiter *next;
};

struct session_check {
    struct portal *portal;
    /* A copy of the session, whose checked_ms and old_reads are those of this check. The real
     * session may end meanwhile, so it is found again by its token. */
    struct portal_session of;
    struct accounts_found found;
    struct waiter *waiters;
    LIST_ENTRY(session_check) link;
};

/* ---- the rules ---- */

/* Whether the session is of the current epoch, or the cluster was restored only just now. Older
 * sessions end soon after a restore, because it may have lost their SessionEnded events. */
static bool is_just_restored(const struct portal *portal, const struct portal_session *session)
{
    uint64_t changed_ms = nodes_epoch_changed_ms(portal->cluster);
    return nodes_epoch(portal->cluster) == session->epoch ||
        (changed_ms != 0 && uv_now(portal->loop) - changed_ms < SESSION_RESTORE_MS);
}

bool session_check_is_due(
    const struct portal *portal, const struct portal_session *session, uint64_t age_ms)
{
    return !session->is_confirmed || uv_now(portal->loop) - session->checked_ms >= age_ms ||
        session->checked_ms <= portal->cards_changed_ms ||
        session->old_reads != nodes_old_reads(portal->cluster) ||
        (session->ends_ms != 0 && nodes_epoch_changed_ms(portal->cluster) != 0 &&
            !is_just_restored(portal, session));
}

bool session_check_has_old_card(
    const struct portal_session *session, const struct accounts_found *found)
{
    return found->card.is_protected && card_proof_is_shown(&session->card) &&
        session->card.nonce != found->card.nonce;
}

static bool holds(const struct portal *portal, const struct portal_session *session,
    const struct accounts_found *found)
{
    if (found->code != GRPC_OK || found->person != session->person || found->is_ended ||
        session_check_has_old_card(session, found) ||
        memcmp(found->credential, session->credential, sizeof session->credential) != 0) {
        return false;
    }
    if (session->ends_ms == 0) {
        return true;
    }
    /* A confirmed session may outlive its cookie's expiry, unless it is a family's long session. */
    bool needs_ticket = !session->is_confirmed || session->stays;
    return cookies_trust_issuers(portal, session) &&
        (!needs_ticket || wall_clock_ms() < session->ends_ms) &&
        (found->epoch == session->epoch ||
            (session->is_confirmed && is_just_restored(portal, session)));
}

/* ---- a check ---- */

static void validate(struct session_check *check, const struct family_found *family)
{
    const struct accounts_found *found = &check->found;
    struct sessions *sessions = &check->portal->sessions;
    struct portal_session *session = sessions_of_token(sessions, check->of.token_sha256);
    if (session == NULL ||
        memcmp(session->credential, check->of.credential, sizeof session->credential) != 0) {
        return; /* The session has ended, or its password was just changed at this portal. */
    }
    if (!holds(check->portal, session, found)) {
        sessions_end(sessions, session);
        return;
    }
    if (!session->is_confirmed) {
        sessions_end_copies(sessions, session);
    }
    family_limit_session(session, &found->card, family);
    session->is_confirmed = true;
    session->checked_ms = check->of.checked_ms;
    session->old_reads = check->of.old_reads;
    session->epoch = session->ends_ms == 0 ? found->epoch : session->epoch;
    session->may_be_renewed =
        found->as_of_ms == 0 && found->epoch == session->epoch && found->level >= LEVEL_OF_PROMISES;
}

static void end_check(void *arg, const struct family_found *family)
{
    struct session_check *check = arg;
    const enum grpc_code code = family->code != GRPC_OK ? family->code : check->found.code;
    bool is_answered = family->code == GRPC_OK && (code == GRPC_OK || code == GRPC_UNAUTHENTICATED);
    LIST_REMOVE(check, link);
    if (is_answered) {
        validate(check, family);
    }
    struct waiter *next;
    for (struct waiter *waiter = check->waiters; waiter != NULL; waiter = next) {
        next = waiter->next;
        waiter->done(waiter->arg, is_answered ? GRPC_OK : code);
        free(waiter);
    }
    free(check);
}

/* If the session has given no numbered code, its rights depend on the person's roles. */
static void on_checked(void *arg, const struct accounts_found *found)
{
    struct session_check *check = arg;
    check->found = *found;
    if (found->code == GRPC_OK && found->card.is_protected &&
        check->of.card.proof != CARD_PROOF_CODE) {
        family_find_roles(check->portal, found->person, end_check, check);
    } else {
        end_check(check, &(struct family_found){.code = GRPC_OK});
    }
}

static struct session_check *find(struct portal *portal, const struct portal_session *session)
{
    struct session_check *check = LIST_FIRST(&portal->checks);
    while (
        check != NULL && memcmp(check->of.token_sha256, session->token_sha256, SHA256_SIZE) != 0) {
        check = LIST_NEXT(check, link);
    }
    return check;
}

void session_check_begin(
    struct portal *portal, const struct portal_session *session, session_check_cb done, void *arg)
{
    struct waiter *waiter = malloc(sizeof *waiter);
    if (waiter == NULL) {
        done(arg, GRPC_RESOURCE_EXHAUSTED);
        return;
    }
    *waiter = (struct waiter){.done = done, .arg = arg};
    struct session_check *check = find(portal, session);
    if (check != NULL) {
        waiter->next = check->waiters;
        check->waiters = waiter;
        return;
    }
    check = malloc(sizeof *check);
    if (check == NULL) {
        free(waiter);
        done(arg, GRPC_RESOURCE_EXHAUSTED);
        return;
    }
    *check = (struct session_check){.portal = portal, .of = *session, .waiters = waiter};
    check->of.checked_ms = uv_now(portal->loop);
    check->of.old_reads = nodes_old_reads(portal->cluster);
    LIST_INSERT_HEAD(&portal->checks, check, link);
    const struct accounts_attempt attempt = {.login = check->of.login,
        .session = session->id,
        .device = session->card.device,
        .takes_address = session->by_mail,
        .may_be_expired = session->by_proxy || session->by_mail};
    accounts_check(portal, &attempt, on_checked, check);
}
