#include "journal/rules/decide.h"

#include "journal/entry/costs.h"
#include "journal/rules/event_table.h"
#include "proto/codec/wire.h"

#include <assert.h>

enum {
    DRAFT_EVENTS = 4,
    EVENT_KINDS = 100, /* Fields of Event from this number on are kinds. */
};

struct decision {
    const struct decide_state *state;
    const Zhurnal__V1__Draft *draft;
    const Zhurnal__V1__Principal *principal;
    struct verdict *verdict;
};

static bool refuse(struct decision *decision, enum rule rule, size_t event)
{
    decision->verdict->outcome = VERDICT_REFUSED;
    decision->verdict->rule = rule;
    decision->verdict->event = (uint32_t)event;
    return false;
}

/* The kind of an event, or 0 if its bytes hold none or several. Nodes with different schemas could
 * not agree on the decoded message: each skips kinds that it does not know, and keeps the last of
 * several. */
static uint32_t kind_of(struct bytes event)
{
    uint32_t kind = 0;
    size_t kinds = 0;
    struct wire_reader reader = wire_reader_of(event);
    struct wire_field field;
    while (wire_next(&reader, &field)) {
        if (field.number >= EVENT_KINDS) {
            kind = field.number;
            kinds++;
        }
    }
    return kinds == 1 ? kind : 0;
}

/* For a draft in plain form (proto/codec/decode.h): all was decoded, so kind_case is enough. */
static bool plain_kinds_are_known(struct decision *decision)
{
    for (size_t i = 0; i < decision->draft->n_events; i++) {
        if (!event_table_known(
                (uint32_t)decision->draft->events[i]->kind_case, decision->state->level)) {
            return refuse(decision, RULE_KIND_UNKNOWN, i + 1);
        }
    }
    return true;
}

static bool kinds_are_known(struct decision *decision, struct bytes slice)
{
    if (decision->state->is_plain) {
        return plain_kinds_are_known(decision);
    }
    size_t k = 0;
    struct wire_reader reader = wire_reader_of(slice);
    struct wire_field field;
    while (wire_next(&reader, &field)) {
        if (field.number == DRAFT_EVENTS) {
            k++;
            if (!event_table_known(kind_of(field.bytes), decision->state->level)) {
                return refuse(decision, RULE_KIND_UNKNOWN, k);
            }
        }
    }
    assert(k == decision->draft->n_events);
    return true;
}

static bool front_end_may(struct decision *decision)
{
    uint64_t school = decision->draft->school;
    if (school == 0) {
        return refuse(decision, RULE_CLUSTER_ONLY, 0);
    }
    for (size_t i = 0; i < decision->principal->n_schools; i++) {
        if (decision->principal->schools[i] == school) {
            return true;
        }
    }
    return refuse(decision, RULE_OUTSIDE_SCHOOLS, 0);
}

static bool is_about_files(const Zhurnal__V1__Draft *draft)
{
    bool is = true;
    for (size_t i = 0; i < draft->n_events && is; i++) {
        is = draft->events[i]->kind_case == ZHURNAL__V1__EVENT__KIND_FILE_STORED ||
            draft->events[i]->kind_case == ZHURNAL__V1__EVENT__KIND_FILE_DELETED;
    }
    return is;
}

/* A node may record only new members, clock skew and signed cluster settings, and in a school only
 * events about files. Below level 10, settings and files decode as events without a kind. */
static bool node_may(struct decision *decision)
{
    if (decision->draft->school != 0) {
        return is_about_files(decision->draft) || refuse(decision, RULE_MAY_NOT_WRITE, 0);
    }
    for (size_t i = 0; i < decision->draft->n_events; i++) {
        int kind = (int)decision->draft->events[i]->kind_case;
        if (kind != ZHURNAL__V1__EVENT__KIND_NODE_ADDED &&
            kind != ZHURNAL__V1__EVENT__KIND_CLOCK_SKEW_SEEN &&
            kind != ZHURNAL__V1__EVENT__KIND_ORDER_RECORDED) {
            return refuse(decision, RULE_MAY_NOT_WRITE, i + 1);
        }
    }
    return true;
}

static bool principal_may(struct decision *decision)
{
    switch ((int)decision->principal->kind) {
    case ZHURNAL__V1__PRINCIPAL_KIND__PRINCIPAL_KIND_FRONTEND:
        return front_end_may(decision);
    case ZHURNAL__V1__PRINCIPAL_KIND__PRINCIPAL_KIND_OPERATOR:
        return decision->draft->school == 0 || refuse(decision, RULE_OPERATOR_IN_SCHOOL, 0);
    case ZHURNAL__V1__PRINCIPAL_KIND__PRINCIPAL_KIND_FOUNDER:
        return true;
    case ZHURNAL__V1__PRINCIPAL_KIND__PRINCIPAL_KIND_NODE:
        return node_may(decision);
    default:
        return refuse(decision, RULE_MAY_NOT_WRITE, 0);
    }
}

bool decide_may_write(const Zhurnal__V1__Draft *draft, const Zhurnal__V1__Principal *principal,
    struct verdict *verdict)
{
    struct decision decision = {.draft = draft, .principal = principal, .verdict = verdict};
    return principal_may(&decision);
}

/* Checks a FeatureLevelRaised or ClockReset. Both change how all later entries are validated. */
static bool turning_point_may(struct decision *decision, size_t k)
{
    const Zhurnal__V1__Event *event = decision->draft->events[k - 1];
    if ((int)decision->principal->kind != ZHURNAL__V1__PRINCIPAL_KIND__PRINCIPAL_KIND_OPERATOR) {
        return refuse(decision, RULE_OPERATOR_ONLY, k);
    }
    if (decision->draft->school != 0) {
        return refuse(decision, RULE_WRONG_SCHOOL, k);
    }
    if (decision->draft->n_events != 1) {
        return refuse(decision, RULE_STANDS_ALONE, k);
    }
    if (event->kind_case == ZHURNAL__V1__EVENT__KIND_FEATURE_LEVEL_RAISED &&
        event->feature_level_raised->level != decision->state->level + 1) {
        return refuse(decision, RULE_LEVEL_NOT_NEXT, k);
    }
    return true;
}

static bool school_may(struct decision *decision, size_t k)
{
    if ((int)decision->principal->kind != ZHURNAL__V1__PRINCIPAL_KIND__PRINCIPAL_KIND_FOUNDER) {
        return refuse(decision, RULE_FOUNDER_ONLY, k);
    }
    return decision->draft->school == 0 || refuse(decision, RULE_WRONG_SCHOOL, k);
}

static bool event_may(struct decision *decision, size_t k)
{
    switch ((int)decision->draft->events[k - 1]->kind_case) {
    case ZHURNAL__V1__EVENT__KIND_SCHOOL_REGISTERED:
        return school_may(decision, k);
    case ZHURNAL__V1__EVENT__KIND_FEATURE_LEVEL_RAISED:
    case ZHURNAL__V1__EVENT__KIND_CLOCK_RESET:
        return turning_point_may(decision, k);
    default:
        return true;
    }
}

static bool events_may(struct decision *decision)
{
    for (size_t k = 1; k <= decision->draft->n_events; k++) {
        if (!event_may(decision, k)) {
            return false;
        }
    }
    return true;
}

static bool is_first(struct decision *decision)
{
    if (decision->state->first_index == 0) {
        return true;
    }
    decision->verdict->first_index = decision->state->first_index;
    if (!decision->state->same_draft) {
        return refuse(decision, RULE_ENTRY_ID_TAKEN, 0);
    }
    decision->verdict->outcome = VERDICT_DUPLICATE;
    return false;
}

static int accept(struct decision *decision, struct arena *arena)
{
    size_t count = decision->draft->n_events;
    struct event_verdict *events =
        arena_alloc_as(arena, count * sizeof *events, count * COST_EVENT_VERDICT);
    if (events == NULL) {
        return arena->status;
    }
    for (size_t i = 0; i < count; i++) {
        events[i].timeliness = ZHURNAL__V1__TIMELINESS__TIMELINESS_NA;
    }
    decision->verdict->outcome = VERDICT_ACCEPTED;
    decision->verdict->events = events;
    decision->verdict->count = count;
    return STATUS_OK;
}

int decide(const struct decide_state *state, struct bytes slice, const Zhurnal__V1__Draft *draft,
    const Zhurnal__V1__Principal *principal, struct arena *arena, struct verdict *verdict)
{
    assert(state->level >= 1 && state->level <= JOURNAL_LEVEL_MAX);
    assert(draft->n_events >= 1);

    struct decision decision = {
        .state = state, .draft = draft, .principal = principal, .verdict = verdict};
    /* Refuse a principal without write access before revealing whether the id exists. */
    if (!principal_may(&decision) || !is_first(&decision) || !kinds_are_known(&decision, slice) ||
        !events_may(&decision)) {
        return STATUS_OK;
    }
    return accept(&decision, arena);
}
