#include "journal/model/quote.h"

#include "journal/entry/form.h"
#include "journal/model/event_scope.h"
#include "journal/rules/deadlines.h"
#include "proto/short_names.h"
#include "proto/words/school_history.h"

#include <string.h>

struct numbers {
    struct arena *arena;
    uint32_t *at;
    size_t count, room;
    uint32_t largest;
    bool has_failed, hides_reasons;
};

/* Collects the numbers of personal texts. Entries of the first release may have too large ones. */
static void add_number(void *arg, const ProtobufCMessage *message,
    const ProtobufCFieldDescriptor *field, uint32_t number)
{
    struct numbers *numbers = arg;
    (void)message;
    if (number > SUBMISSION_PARTS_MAX || numbers->has_failed || form_names_a_phone(field) ||
        (numbers->hides_reasons && strstr(field->name, "reason") != NULL)) {
        return;
    }
    numbers->at =
        arena_grow(numbers->arena, numbers->at, numbers->count, sizeof number, &numbers->room);
    numbers->has_failed = numbers->at == NULL;
    if (numbers->at != NULL) {
        numbers->at[numbers->count++] = number;
        numbers->largest = number > numbers->largest ? number : numbers->largest;
    }
}

/* Text number n goes to parts[n - 1]. The positions of other events' texts stay empty. */
static bool add_parts(struct source *source, const struct fact *fact, Zhurnal__V1__Fact *quote)
{
    struct numbers numbers = {.arena = source->arena,
        .hides_reasons = source->hides_reasons && event_scope_fact(source, fact).person == 0};
    form_each_part(&quote->event->base, add_number, &numbers);
    quote->parts = arena_alloc(source->arena, (numbers.largest + 1) * sizeof *quote->parts);
    if (quote->parts == NULL || numbers.has_failed) {
        return false;
    }
    quote->n_parts = numbers.largest;
    for (size_t i = 0; i < quote->n_parts; i++) {
        quote->parts[i] = (char *)(uintptr_t)protobuf_c_empty_string;
    }
    for (size_t i = 0; i < numbers.count; i++) {
        Zhurnal__V1__TextState state;
        char *text = source_stated_part(source, fact, numbers.at[i], &state);
        if (state != 0 && quote->part_states == NULL) {
            quote->n_part_states = quote->n_parts;
            quote->part_states = arena_alloc(source->arena, quote->n_parts * sizeof state);
        }
        if (text == NULL || (state != 0 && quote->part_states == NULL)) {
            return false;
        }
        if (state != 0) {
            quote->part_states[numbers.at[i] - 1] = state;
        }
        quote->parts[numbers.at[i] - 1] = text;
    }
    return true;
}

static bool has_secret_parts(uint32_t kind)
{
    const struct event_row *row = event_table_find(kind);
    return row != NULL && (row->flags & EVENT_HAS_SECRET_PARTS) != 0;
}

Zhurnal__V1__Fact *quote_fact(struct source *source, const struct fact *fact, bool with_parts)
{
    Zhurnal__V1__Fact *quote = source_new(source, &zhurnal__v1__fact__descriptor);
    if (quote == NULL) {
        return NULL;
    }
    quote->ref = source_ref(source, fact);
    /* The cast is safe: the message is only encoded. */
    quote->event = (Zhurnal__V1__Event *)(uintptr_t)source_shown_event(source, fact);
    bool is_secret =
        has_secret_parts(fact->kind) || has_secret_parts((uint32_t)quote->event->kind_case);
    bool ok = quote->ref != NULL && (!with_parts || is_secret || add_parts(source, fact, quote));
    return ok ? quote : NULL;
}

static bool is_one_of(const struct fact *fact, const uint16_t *kinds, size_t count)
{
    for (size_t i = 0; i < count; i++) {
        if (fact->kind == kinds[i]) {
            return true;
        }
    }
    return false;
}

bool quote_kinds(struct source *source, struct fact_list from, const uint16_t *kinds, size_t count,
    bool with_parts, struct quote_list *list)
{
    bool ok = true;
    FOR_EACH_FACT_IN (fact, &source->facts, from, ANY_KIND) {
        /* Skip more facts of one event, unless a merge shows one enrolment on two days. */
        bool is_repeated = fact > from.at && fact->index == fact[-1].index &&
            fact->event == fact[-1].event &&
            (fact->kind != fact[-1].kind || fact->day == fact[-1].day);
        if (ok && is_one_of(fact, kinds, count) && !is_repeated) {
            Zhurnal__V1__Fact *quote = quote_fact(source, fact, with_parts);
            ok = SOURCE_ADD(source, list, at, quote);
        }
    }
    return ok;
}

char *quote_school_name(struct source *source, uint32_t last_day)
{
    static const uint16_t kinds[] = {KIND(SCHOOL_REGISTERED), KIND(SCHOOL_RENAMED)};
    struct quote_list names = {0};
    if (!quote_kinds(source, facts_with_history(&source->facts, ROW_SCHOOL, 0, 0), kinds,
            sizeof kinds / sizeof *kinds, false, &names)) {
        return NULL;
    }
    const struct school_history history = {.facts = names.at, .count = names.n_at};
    const uint32_t today = deadlines_day_at(&source->facts, source->reader->now_ms);
    return source_copy(
        source, school_history_name(history, school_history_document_day(last_day, today)));
}
