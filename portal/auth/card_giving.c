#include "portal/auth/card_giving.h"

#include "base/integer.h"
#include "base/wall_clock.h"
#include "portal/api/answer.h"
#include "portal/api/calls.h"
#include "portal/auth/accounts.h"
#include "portal/auth/card_code.h"
#include "portal/auth/card_signin.h"
#include "portal/auth/signin.h"
#include "portal/http/body.h"
#include "proto/credentials/card_entry.h"
#include "proto/credentials/credential_entry.h"

#include <jansson.h>

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

static void refuse(
    struct http_request *request, enum grpc_code code, const char *message, const char *russian)
{
    answer_error(
        request, &(struct answer_error){.code = code, .message = message, .russian = russian});
}

/* Returns the session, or NULL after it has answered the request with an error. */
static const struct portal_session *admit(struct portal *portal, struct http_request *request)
{
    const struct portal_session *session = signin_session(portal, request);
    if (session == NULL || session->needs_password) {
        refuse(request, GRPC_UNAUTHENTICATED, NULL, NULL);
        return NULL;
    }
    if (!calls_admit(portal, request, session, SHARE_OF_SECRET)) {
        refuse(request, GRPC_RESOURCE_EXHAUSTED, NULL, NULL);
        return NULL;
    }
    return session;
}

/* ---- the number of the fresh code ---- */

static void on_drawn(void *request, const struct card_drawn *drawn)
{
    if (drawn->number != 0) {
        answer_json(request, json_pack("{s:i}", "number", (int)drawn->number));
    } else if (drawn->refusal != NULL) {
        answer_refusal(request, drawn->refusal);
    } else {
        refuse(request, GRPC_UNAVAILABLE, NULL, NULL);
    }
}

void card_giving_take_draw(struct portal *portal, struct http_request *request)
{
    const struct portal_session *session = admit(portal, request);
    if (session != NULL) {
        card_code_draw(portal, session, on_drawn, request);
    }
}

/* ---- one entry of the head ---- */

struct giving {
    struct portal *portal;
    struct http_request *request;
    struct portal_session of;
    char typed[KEYS_SECRET_MAX + 1];
    struct session_card shown; /* The card's code given for this request. Zeros: none needed. */
    struct draft_builder builder;
    Zhurnal__V1__ProtectionSet protection;
    size_t count; /* The number of cards. 0: the entry switches two-factor sign-in. */
    Zhurnal__V1__CardIssued issued[CARDS_AT_ONCE];
    Zhurnal__V1__Event events[CARDS_AT_ONCE], *list[CARDS_AT_ONCE];
};

static void end_giving(struct giving *giving)
{
    explicit_bzero(giving, sizeof *giving);
    free(giving);
}

static json_t *list_codes(
    const struct keys *keys, const struct keys_card *card, unsigned before, unsigned count)
{
    json_t *codes = json_array();
    for (unsigned number = before + 1; number <= before + count; number++) {
        char code[KEYS_CARD_CODE_SIZE];
        keys_card_code(keys, card, number, code);
        (void)json_array_append_new(codes, json_string(code));
    }
    return codes;
}

static json_t *describe_cards(const struct giving *giving)
{
    const struct keys *keys = &giving->portal->keys;
    json_t *cards = json_array();
    for (size_t i = 0; i < giving->count; i++) {
        const struct keys_card card = {
            {giving->of.school, giving->issued[i].person}, giving->issued[i].nonce};
        (void)json_array_append_new(cards,
            json_pack("{s:o, s:o, s:o}", "person", json_sprintf("%" PRIu64, card.owner.person),
                "codes", list_codes(keys, &card, 0, KEYS_CARD_CODES), "reserve",
                list_codes(keys, &card, KEYS_CARD_CODES, KEYS_CARD_RESERVE_CODES)));
    }
    return cards;
}

/* The head has just given a code, so her session remains valid when two-factor sign-in starts, and
 * when her own card is replaced. */
static void keep_session(struct giving *giving)
{
    struct session_card card = giving->shown;
    for (size_t i = 0; i < giving->count; i++) {
        if (giving->issued[i].person == giving->of.person) {
            card = (struct session_card){.nonce = giving->issued[i].nonce, .proof = card.proof};
        }
    }
    if (card.proof == CARD_PROOF_CODE &&
        (giving->of.card.proof != CARD_PROOF_CODE || giving->of.card.nonce != card.nonce)) {
        (void)card_signin_prove(giving->portal, giving->request, &giving->of, &card);
    }
}

static void on_recorded(void *arg, const struct nodes_answer *answer)
{
    struct giving *giving = arg;
    if (answer->code == GRPC_OK) {
        const uint64_t index = accounts_note_change(giving->portal, answer);
        giving->portal->cards_changed_ms = uv_now(giving->portal->loop);
        keep_session(giving);
        answer_json(giving->request,
            json_pack("{s:o, s:o*}", "index", json_sprintf("%" PRIu64, index), "cards",
                giving->count > 0 ? describe_cards(giving) : NULL));
    } else if (answer->is_unknown && giving->count > 0) {
        refuse(giving->request, answer->code, answer->sentence,
            "Неизвестно, действуют ли ещё прежние карточки. Напечатайте новые ещё раз.");
    } else {
        answer_refusal(giving->request, answer);
    }
    end_giving(giving);
}

/* The entry's id is derived from the code. So the journal accepts only one entry for each code,
 * even if several portals send one. */
static void name_entry(struct giving *giving)
{
    uint8_t said[KEYS_KEY_SIZE] = "entry", mac[KEYS_KEY_SIZE];
    const uint64_t numbers[] = {giving->of.person, giving->shown.nonce, giving->shown.number};
    for (size_t i = 0; i < sizeof numbers / sizeof *numbers; i++) {
        put_u64_be(said + (i + 1) * sizeof *numbers, numbers[i]);
    }
    keys_card_sign(&giving->portal->keys, said, mac);
    memcpy(giving->builder.id, mac, sizeof giving->builder.id);
}

/* Checks a new code of the card: not the one of the sign-in. False: it has sent an error. */
static bool take_code(struct giving *giving, const struct accounts_card *card)
{
    const struct session_card *before = &giving->of.card;
    const bool is_fresh = before->nonce != card->nonce || before->number != card->drawn;
    const struct card_answer answer = {.nonce = card->nonce,
        .number = is_fresh ? card->drawn : 0,
        .asked_ms = card->drawn_ms,
        .typed = giving->typed};
    if (!card_code_check(giving->portal, giving->request, &giving->of, &answer)) {
        return false;
    }
    giving->shown = (struct session_card){
        .nonce = card->nonce, .number = (uint16_t)card->drawn, .proof = CARD_PROOF_CODE};
    name_entry(giving);
    return true;
}

/* Switching two-factor sign-in on needs a code: it proves that the head's card was printed. */
static void on_account(void *arg, const struct accounts_found *found)
{
    struct giving *giving = arg;
    const bool needs_code = found->card.is_announced || giving->protection.on;
    if (found->code != GRPC_OK || found->as_of_ms != 0) {
        refuse(
            giving->request, found->code != GRPC_OK ? found->code : GRPC_UNAVAILABLE, NULL, NULL);
    } else if (found->person != giving->of.person) {
        refuse(giving->request, GRPC_UNAUTHENTICATED, NULL, NULL);
    } else if (needs_code && giving->typed[0] == '\0') {
        refuse(giving->request, GRPC_FAILED_PRECONDITION,
            "this needs a fresh code: get its number from /api/cards/number, and send it as code",
            "Для этого нужен код с вашей карточки. Обновите страницу.");
    } else if (!needs_code || take_code(giving, &found->card)) {
        nodes_append(giving->portal->cluster, &giving->builder.request.base, on_recorded, giving);
        return;
    }
    end_giving(giving);
}

/* A function of this type returns what is wrong with the body, or NULL. */
typedef const char *(*giving_reader)(struct giving *giving, const json_t *body);

static void give(struct portal *portal, struct http_request *request, giving_reader read_body)
{
    const struct portal_session *session = admit(portal, request);
    struct giving *giving = session != NULL ? calloc(1, sizeof *giving) : NULL;
    if (giving == NULL) {
        if (session != NULL) {
            refuse(request, GRPC_RESOURCE_EXHAUSTED, NULL, NULL);
        }
        return;
    }
    giving->portal = portal;
    giving->request = request;
    giving->of = *session;
    draft_builder_init(&giving->builder, session->school);
    draft_builder_set_actor(&giving->builder, session->person, ZHURNAL__V1__ROLE__ROLE_HEAD);
    giving->builder.request.session = session->id;
    uuid7(wall_clock_ms(), giving->builder.id);

    json_t *body = body_read(request);
    const char *typed = body_text(body, "code", KEYS_SECRET_MAX);
    const char *fault = read_body(giving, body);
    (void)snprintf(giving->typed, sizeof giving->typed, "%s", typed != NULL ? typed : "");
    json_decref(body);
    if (fault != NULL) {
        refuse(request, GRPC_INVALID_ARGUMENT, fault, NULL);
        end_giving(giving);
        return;
    }
    const struct accounts_attempt attempt = {
        .login = giving->of.login, .session = session->id, .may_be_expired = session->by_proxy};
    accounts_check(portal, &attempt, on_account, giving);
}

/* ---- the two requests ---- */

static const char *read_cards(struct giving *giving, const json_t *body)
{
    enum { DECIMAL = 10, DIGITS_MAX = 19 };
    static const char fault[] = "persons must list 1 to 200 different ids, each as a string";
    const json_t *persons = json_object_get(body, "persons");
    giving->count = json_array_size(persons);
    if (giving->count == 0 || giving->count > CARDS_AT_ONCE) {
        return fault;
    }
    for (size_t i = 0; i < giving->count; i++) {
        const char *text = json_string_value(json_array_get(persons, i));
        const size_t digits = text != NULL ? strspn(text, "0123456789") : 0;
        if (digits == 0 || digits > DIGITS_MAX || text[digits] != '\0') {
            return fault;
        }
        const uint64_t person = strtoull(text, NULL, DECIMAL);
        for (size_t k = 0; k < i; k++) {
            if (giving->issued[k].person == person) {
                return fault;
            }
        }
        zhurnal__v1__event__init(giving->list[i] = &giving->events[i]);
        card_entry_fill_event(&giving->events[i], &giving->issued[i], person);
    }
    giving->builder.draft.events = giving->list;
    giving->builder.draft.n_events = giving->count;
    return NULL;
}

void card_giving_take_cards(struct portal *portal, struct http_request *request)
{
    give(portal, request, read_cards);
}

static const char *read_protection(struct giving *giving, const json_t *body)
{
    const json_t *on = json_object_get(body, "on"), *day = json_object_get(body, "fromDay");
    const json_int_t from_day = json_integer_value(day);
    if (!json_is_boolean(on) || (day != NULL && !json_is_integer(day)) || from_day < 0 ||
        from_day > UINT32_MAX) {
        return "send {\"on\": true} or {\"on\": false}, and perhaps \"fromDay\": 20270901";
    }
    zhurnal__v1__protection_set__init(&giving->protection);
    giving->protection.on = json_is_true(on);
    giving->protection.from_day = (uint32_t)from_day;
    giving->builder.event.day = credential_entry_day();
    giving->builder.event.kind_case = ZHURNAL__V1__EVENT__KIND_PROTECTION_SET;
    giving->builder.event.protection_set = &giving->protection;
    return NULL;
}

void card_giving_take_protection(struct portal *portal, struct http_request *request)
{
    give(portal, request, read_protection);
}
