#include "portal/auth/card_signin.h"

#include "base/time_units.h"
#include "base/wall_clock.h"
#include "portal/api/answer.h"
#include "portal/auth/card_code.h"
#include "portal/auth/card_proof.h"
#include "portal/auth/cookies.h"
#include "portal/auth/sign_out.h"
#include "portal/auth/signin.h"
#include "portal/auth/start.h"
#include "portal/http/body.h"

#include <jansson.h>

#include <stdlib.h>

/* ---- personal devices ---- */

uint64_t card_signin_device(const struct portal *portal, const struct http_request *request)
{
    struct card_device device;
    return card_proof_read_device(cookies_get(portal, request, COOKIE_DEVICE), &device) ? device.id
                                                                                        : 0;
}

void card_signin_take_device(const struct portal *portal, const struct http_request *request,
    struct portal_session *session, const struct accounts_found *found)
{
    struct card_device device;
    struct portal_session claimed = *session;
    claimed.card.nonce = found->card.nonce;
    if (found->card.nonce == 0 || found->is_ended ||
        !cookies_read_device(portal, request, &claimed, &device)) {
        return;
    }
    claimed.id = device.id;
    if (!sign_out_has_session(portal->sign_outs, &claimed)) {
        session->card = (struct session_card){
            .nonce = found->card.nonce, .device = device.id, .proof = CARD_PROOF_CODE};
    }
}

/* ---- the question ---- */

struct asking {
    struct portal_session *session;
    uint16_t day_of_month;
    card_asked_cb done;
    void *arg;
};

static void on_drawn(void *arg, const struct card_drawn *drawn)
{
    const struct asking asking = *(struct asking *)arg;
    struct session_card *card = &asking.session->card;
    free(arg);
    asking.session->is_unrecorded = drawn->number == 0;
    if (drawn->refusal != NULL) {
        asking.done(asking.arg, answer_describe(drawn->refusal));
    } else if (drawn->number != 0) {
        *card = (struct session_card){.nonce = drawn->nonce, .number = drawn->number};
        asking.done(asking.arg, json_pack("{s:i}", "number", (int)card->number));
    } else {
        card->number = (uint16_t)(KEYS_CARD_CODES + asking.day_of_month);
        asking.done(asking.arg, json_pack("{s:i}", "reserveDay", (int)asking.day_of_month));
    }
}

void card_signin_ask(struct portal *portal, struct portal_session *session,
    const struct accounts_found *found, card_asked_cb done, void *arg)
{
    enum { MONTH = 100 };
    if (found->card.nonce == 0) {
        done(arg,
            json_pack("{s:s, s:s}", "rule", "RULE_NO_CARD", "ru",
                "Для работы в журнале нужна карточка с кодами. Попросите её у директора, а "
                "директору её выдаст администратор журнала."));
        return;
    }
    struct asking *asking = malloc(sizeof *asking);
    if (asking == NULL) {
        done(arg, answer_describe(&(struct nodes_answer){.code = GRPC_RESOURCE_EXHAUSTED}));
        return;
    }
    *asking = (struct asking){.session = session,
        .day_of_month = (uint16_t)(found->card.today % MONTH),
        .done = done,
        .arg = arg};
    session->card.nonce = found->card.nonce;
    if (found->as_of_ms != 0) { /* No node has contact with a majority. */
        on_drawn(asking, &(struct card_drawn){0});
    } else {
        card_code_draw(portal, session, on_drawn, asking);
    }
}

/* ---- the answer ---- */

struct portal_session *card_signin_prove(struct portal *portal, struct http_request *request,
    const struct portal_session *session, const struct session_card *card)
{
    char ticket[TICKET_TEXT_SIZE];
    struct portal_session proved = *session;
    proved.card = *card;
    if (card_proof_is_shown(card)) {
        const struct card_holder holder = {
            .is_protected = true, .is_staff = true, .family_role = proved.family_role};
        card_proof_limit_session(&proved, &holder, wall_clock_ms());
    }
    if (sign_out_has_session(portal->sign_outs, &proved) ||
        !cookies_issue(portal, request, &proved, ticket)) {
        return NULL;
    }
    struct portal_session *adopted =
        sessions_adopt(&portal->sessions, &proved, uv_now(portal->loop), ticket);
    if (adopted != NULL) {
        sessions_end_copies(&portal->sessions, adopted);
    }
    return adopted;
}

/* A device becomes a personal device only during a sign-in with a numbered code of the card, not a
 * reserve code. So a person who finds an open session cannot make the device a personal one. */
static void let_in(struct portal *portal, struct http_request *request,
    const struct portal_session *asked, struct session_card card, bool is_own)
{
    const struct card_device device = {.id = sessions_new_id(),
        .ends_ms = wall_clock_ms() + (int64_t)CARD_DEVICE_DAYS * MS_IN_DAY};
    card.device = is_own && card.proof == CARD_PROOF_CODE ? device.id : 0;
    const struct portal_session *session = card_signin_prove(portal, request, asked, &card);
    if (session == NULL) {
        answer_error(request, &(struct answer_error){.code = GRPC_UNAUTHENTICATED});
        return;
    }
    if (card.device != 0) {
        cookies_set_device(portal, request, session, &device);
    } else if (card.proof == CARD_PROOF_CODE) {
        cookies_forget_device(portal, request, session);
    }
    start_answer(portal, request, session, signin_describe_own(portal, session));
}

void card_signin_take_code(struct portal *portal, struct http_request *request)
{
    const struct portal_session *session = signin_session(portal, request);
    if (session == NULL) {
        answer_error(request, &(struct answer_error){.code = GRPC_UNAUTHENTICATED});
        return;
    }
    json_t *body = body_read(request);
    struct session_card card = session->card;
    const struct card_answer answer = {.nonce = card.nonce,
        .number = card.number,
        .asked_ms = session->began_ms,
        .typed = body_text(body, "code", KEYS_SECRET_MAX)};
    if (!card_proof_is_awaited(session)) {
        start_answer(portal, request, session, signin_describe_own(portal, session));
    } else if (json_is_true(json_object_get(body, "family"))) {
        let_in(
            portal, request, session, (struct session_card){.proof = CARD_PROOF_DECLINED}, false);
    } else if (card_code_check(portal, request, session, &answer)) {
        card.proof = card.number > KEYS_CARD_CODES ? CARD_PROOF_RESERVE : CARD_PROOF_CODE;
        let_in(portal, request, session, card, json_is_true(json_object_get(body, "own")));
    }
    json_decref(body);
}
