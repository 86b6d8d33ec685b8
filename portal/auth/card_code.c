#include "portal/auth/card_code.h"

#include "base/wall_clock.h"
#include "portal/api/answer.h"
#include "portal/auth/accounts.h"
#include "portal/auth/card_proof.h"
#include "portal/auth/sign_in_entry.h"
#include "rpc/status_details.h"
#include <zhurnal/v1/journal.pb-c.h>

#include <stdlib.h>

/* ---- drawing ---- */

struct draw {
    struct portal *portal;
    struct portal_session of;
    card_drawn_cb done;
    void *arg;
};

static void end_draw(struct draw *draw, const struct card_drawn *drawn)
{
    draw->done(draw->arg, drawn);
    free(draw);
}

static void on_number(void *arg, const struct accounts_found *found)
{
    const struct draw *draw = arg;
    const bool is_drawn = found->code == GRPC_OK && found->person == draw->of.person &&
        found->card.drawn <= KEYS_CARD_CODES;
    end_draw(arg,
        &(struct card_drawn){
            .nonce = found->card.nonce, .number = is_drawn ? (uint16_t)found->card.drawn : 0});
}

static void on_recorded(void *arg, const struct nodes_answer *answer)
{
    struct draw *draw = arg;
    const Zhurnal__V1__AppendResponse *recorded = answer->message;
    const struct accounts_attempt attempt = {.login = draw->of.login,
        .session = draw->of.id,
        .min_index = recorded != NULL ? recorded->index : 0,
        .may_be_expired = draw->of.by_proxy};
    if (attempt.min_index != 0) {
        accounts_check(draw->portal, &attempt, on_number, draw);
    } else {
        const bool is_refused = status_details_has(answer->details, STATUS_DETAILS_VERDICT);
        end_draw(draw, &(struct card_drawn){.refusal = is_refused ? answer : NULL});
    }
}

void card_code_draw(
    struct portal *portal, const struct portal_session *session, card_drawn_cb done, void *arg)
{
    struct draw *draw = malloc(sizeof *draw);
    if (draw == NULL) {
        done(arg, &(struct card_drawn){0});
        return;
    }
    *draw = (struct draw){.portal = portal, .of = *session, .done = done, .arg = arg};
    sign_in_entry_draw(portal->cluster, session, on_recorded, draw);
}

/* ---- checking ---- */

static void refuse(struct http_request *request, enum grpc_code code, const char *message,
    const char *russian, unsigned wait_s)
{
    answer_error(request,
        &(struct answer_error){
            .code = code, .message = message, .russian = russian, .retry_after_s = wait_s});
}

/* Limits wrong guesses. The journal limits how often a code's number is drawn, so wrong numbered
 * codes count per session, and delay no other. Guesses of reserve codes count for all of the
 * person's sessions together, because any number of sessions can ask for one. */
bool card_code_check(struct portal *portal, struct http_request *request,
    const struct portal_session *session, const struct card_answer *answer)
{
    const bool is_reserve = answer->number > KEYS_CARD_CODES;
    const uint64_t key[] = {answer->nonce, session->person, is_reserve ? 0 : session->id};
    const struct keys_card card = {{session->school, session->person}, answer->nonce};
    struct login_limits *limits = &portal->login_limits;
    const uint64_t now_ms = uv_now(portal->loop);
    if (answer->number == 0 || wall_clock_ms() - answer->asked_ms >= CARD_ASKED_MS) {
        refuse(request, GRPC_FAILED_PRECONDITION,
            "no code is asked for, or its five minutes are over: begin again",
            "Время для этого кода вышло. Нажмите кнопку ещё раз: журнал назовёт другой номер.", 0);
        return false;
    }
    const unsigned wait_s =
        login_limits_wait_s(limits, key, sizeof key, LOGIN_LIMITS_OF_LOGIN, now_ms);
    if (wait_s > 0) {
        refuse(request, GRPC_RESOURCE_EXHAUSTED, "too many codes were wrong: wait",
            "Слишком много неудачных попыток. Подождите и попробуйте снова.", wait_s);
        return false;
    }
    if (answer->typed == NULL ||
        !keys_is_card_code(&portal->keys, &card, answer->number, answer->typed)) {
        login_limits_begin(limits, key, sizeof key, LOGIN_LIMITS_OF_LOGIN, now_ms);
        refuse(request, GRPC_INVALID_ARGUMENT, "this is not the code that was asked for",
            "Код не подошёл. Проверьте номер и все 8 цифр. Из двух карточек действует новая.", 0);
        return false;
    }
    if (!is_reserve) {
        sign_in_entry_confirm(portal->cluster, session);
    }
    return true;
}
