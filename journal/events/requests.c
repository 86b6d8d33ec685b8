/* Requests to see or to erase personal data, and the head's answers. Their time limits decide no
 * verdict, and are in rules/legal_days.h. */
#include "journal/facts/requests.h"

#include "base/civil_day.h"
#include "journal/facts/derive.h"
#include "journal/facts/guardians.h"
#include "journal/facts/merges.h"
#include "journal/rules/deadlines.h"
#include "journal/rules/known.h"
#include "journal/rules/validator.h"
#include "proto/short_names.h"

#define REQUEST(name) ZHURNAL__V1__REQUEST_KIND__REQUEST_KIND_##name
#define REASON(name)  ZHURNAL__V1__ERASURE_REASON__ERASURE_REASON_##name
#define OUTCOME(name) ZHURNAL__V1__REQUEST_OUTCOME__REQUEST_OUTCOME_##name

static void rows_of_request(struct fact_rows *rows, const struct fact *fact)
{
    fact_rows_add(rows, ROW_REQUESTS, fact->request.person, 0);
}

/* One guardian must not learn what the other has asked. */
static struct event_scope scope_of_request(const struct fact *fact)
{
    return (struct event_scope){
        .person = fact->request.person, .is_message = true, .is_for_head = true};
}

/* ---- the request ---- */

static bool has_child(struct validation *j, uint64_t person)
{
    FOR_EACH_FACT_WITH_HISTORY (fact, facts_with_history(j->facts, ROW_PERSON, person, 0)) {
        if (guardians_link_by_fact(j->facts, fact, person, j->today).state == LINK_OPEN) {
            return true;
        }
    }
    return false;
}

/* A guardian's link does not end when the child leaves the school, so he can still ask then. */
static bool check_guardian(struct validation *j, const Zhurnal__V1__DataRequested *asked)
{
    uint64_t actor = j->entry->draft->actor->person;
    bool may = asked->person == actor ? has_child(j, actor)
                                      : guardians_is(j->facts, actor, asked->person, j->today);
    return (may && (asked->requester == 0 || asked->requester == actor)) ||
        validator_refuse_about(j, RULE_MAY_NOT_ASK, asked->person);
}

/* The head may record a request about a removed person too, as the log still has his data. */
static bool check_written_request(struct validation *j, const Zhurnal__V1__DataRequested *asked)
{
    if (facts_with_history(j->facts, ROW_PERSON, asked->person, 0).count == 0) {
        return validator_refuse_about(j, RULE_PERSON_UNKNOWN, asked->person);
    }
    if (!civil_day_exists(j->event->day)) {
        return validator_refuse(j, RULE_DAY_MISSING);
    }
    if (j->event->day > j->today) {
        return validator_refuse(j, RULE_IN_FUTURE);
    }
    return asked->requester == 0 || asked->requester == asked->person ||
        guardians_is(j->facts, asked->requester, asked->person, j->today) ||
        validator_refuse_about(j, RULE_MAY_NOT_ASK, asked->person);
}

/* Refuses a repeat of an open request, so that nobody can flood the head's list or its storage. */
static bool check_not_open(struct validation *j, uint64_t requester)
{
    const Zhurnal__V1__DataRequested *asked = j->event->data_requested;
    const struct merges_ids ids = merges_ids_of(j->facts, asked->person);
    for (size_t k = 0; k < ids.count; k++) {
        FOR_EACH_FACT (fact, j->facts, ROW_REQUESTS, ids.at[k], KIND(DATA_REQUESTED)) {
            if (fact->request.request_kind == asked->request_kind &&
                merges_kept(j->facts, fact->request.requester) == requester &&
                requests_answer(j->facts, fact) == NULL) {
                return validator_refuse(j, RULE_REQUEST_OPEN);
            }
        }
    }
    return true;
}

static bool rule_data_requested(struct validation *j)
{
    const Zhurnal__V1__DataRequested *asked = j->event->data_requested;
    const Zhurnal__V1__Actor *actor = j->entry->draft->actor;
    bool is_valid = asked->request_kind == REQUEST(ERASE)
        ? (uint32_t)asked->reason <= REASON(UNLAWFUL)
        : asked->request_kind == REQUEST(SEE) && asked->reason == REASON(UNSPECIFIED);
    if (!known_value(j, is_valid && asked->person != 0)) {
        return false;
    }
    return actor->role == ZHURNAL__V1__ROLE__ROLE_GUARDIAN
        ? check_guardian(j, asked) && check_not_open(j, actor->person)
        : check_written_request(j, asked) && check_not_open(j, asked->requester);
}

/* A guardian's own request is dated by the node's clock, since its time limit counts from then. */
static void derive_data_requested(struct derivation *d)
{
    const Zhurnal__V1__DataRequested *e = d->event->data_requested;
    bool is_own = d->target.role == ZHURNAL__V1__ROLE__ROLE_GUARDIAN;
    bool has_no_reason = e->request_kind == REQUEST(ERASE) && e->reason == REASON(UNSPECIFIED);
    d->fact.request.requester = is_own ? d->fact.author : e->requester;
    d->fact.request.person = e->person;
    d->fact.request.received_day =
        is_own ? deadlines_day_at(d->facts, d->fact.recorded_at_ms) : d->fact.day;
    d->fact.request.request_kind = derive_byte((uint32_t)e->request_kind);
    d->fact.request.reason = has_no_reason ? REASON(WITHDRAWN) : derive_byte((uint32_t)e->reason);
    derive_add(d);
}

const struct event_row event_data_requested = {
    .kind = KIND(DATA_REQUESTED),
    .level = 10,
    .by = BY_GUARDIAN | BY_HEAD,
    .flags = EVENT_IS_ACTION | EVENT_IS_KEPT,
    .persons = {PERSONS_UNMERGED},
    .texts = TEXTS_OF_PERSON,
    .after_signing = SIGNED_HARMLESS,
    .shown_by = "",
    .needs = "a guardian who is not restricted",
    .meaning = "a request (запрос) to see or to erase personal data; the head records one that "
               "came on paper",
    .russian = "Запрос о данных",
    .rule = rule_data_requested,
    .derive = derive_data_requested,
    .stored_in = rows_of_request,
    .scope = scope_of_request,
};

/* ---- the answer ---- */

static bool check_block(struct validation *j, const Zhurnal__V1__EventRef *ref)
{
    const struct fact *block = j->find(j->find_arg, ref);
    if (block == NULL || block->kind != KIND(TEXTS_BLOCKED)) {
        return validator_refuse(j, RULE_EVENT_UNKNOWN);
    }
    return facts_in_force(j->facts, block) || validator_refuse(j, RULE_BLOCK_LIFTED);
}

static bool rule_request_answered(struct validation *j)
{
    const Zhurnal__V1__RequestAnswered *answer = j->event->request_answered;
    if (j->named == NULL || j->named->kind != KIND(DATA_REQUESTED)) {
        return validator_refuse(j, RULE_EVENT_UNKNOWN);
    }
    if (!known_value(j, answer->outcome == OUTCOME(DONE) || answer->outcome == OUTCOME(REFUSED))) {
        return false;
    }
    if (answer->outcome == OUTCOME(REFUSED) && answer->text_part == 0) {
        return validator_refuse(j, RULE_REFUSAL_UNEXPLAINED);
    }
    if (requests_answer(j->facts, j->named) != NULL) {
        return validator_refuse(j, RULE_ANSWERED_ALREADY);
    }
    return answer->blocked == NULL || check_block(j, answer->blocked);
}

static const Zhurnal__V1__EventRef *request_of_answer(const Zhurnal__V1__Event *event)
{
    return event->request_answered->request;
}

static void derive_request_answered(struct derivation *d)
{
    if (d->target.fact != NULL) {
        d->fact.request.requester = d->target.fact->request.requester;
        d->fact.request.person = d->target.fact->request.person;
    }
    d->fact.request.index = d->target.index;
    d->fact.request.event = (uint16_t)d->target.event;
    derive_add(d);
}

const struct event_row event_request_answered = {
    .kind = KIND(REQUEST_ANSWERED),
    .level = 10,
    .by = BY_HEAD,
    .flags = EVENT_IS_ACTION | EVENT_ANY_WRITER_CORRECTS,
    .persons = {PERSONS_UNMERGED},
    .texts = TEXTS_OF_TARGET,
    .after_signing = SIGNED_HARMLESS,
    .shown_by = "",
    .needs = "the request, still open",
    .meaning = "the head's answer (ответ на запрос): done, or refused with a reason; voiding it "
               "opens the request again",
    .russian = "Ответ на запрос",
    .rule = rule_request_answered,
    .refers_to = request_of_answer,
    .derive = derive_request_answered,
    .stored_in = rows_of_request,
    .scope = scope_of_request,
};
