#include "journal/rules/verdict.h"

#include "base/grpc_code.h"
#include "journal/entry/ranges.h"
#include "journal/rules/event_table.h"
#include "proto/codec/guard.h"

#include <assert.h>
#include <inttypes.h>
#include <stdio.h>

static_assert((int)VERDICT_ACCEPTED == (int)ZHURNAL__V1__OUTCOME__OUTCOME_ACCEPTED, "wire");
static_assert((int)VERDICT_REFUSED == (int)ZHURNAL__V1__OUTCOME__OUTCOME_REFUSED, "wire");
static_assert((int)VERDICT_DUPLICATE == (int)ZHURNAL__V1__OUTCOME__OUTCOME_DUPLICATE, "wire");

void verdict_hash(const struct verdict *verdict, uint8_t out[SHA256_SIZE])
{
    assert(verdict->count <= UINT32_MAX);

    struct sha256 sha;
    sha256_init(&sha);
    sha256_update_u8(&sha, (uint8_t)verdict->outcome);
    sha256_update_u32(&sha, verdict->rule);
    sha256_update_u32(&sha, verdict->event);
    sha256_update_u64(&sha, verdict->school);
    sha256_update_u64(&sha, verdict->school_index);
    sha256_update(&sha, verdict->school_chain, SHA256_SIZE);
    sha256_update_u64(&sha, verdict->first_index);
    sha256_update_u32(&sha, (uint32_t)verdict->count);
    for (size_t i = 0; i < verdict->count; i++) {
        sha256_update_u8(&sha, verdict->events[i].timeliness);
        sha256_update_u64(&sha, (uint64_t)verdict->events[i].due_at_ms);
        sha256_update_u32(&sha, verdict->events[i].warnings);
    }
    sha256_final(&sha, out);
}

static bool events_to_messages(
    const struct verdict *verdict, struct arena *arena, Zhurnal__V1__Verdict *message)
{
    Zhurnal__V1__EventVerdict *events = arena_alloc(arena, verdict->count * sizeof *events);
    message->events =
        arena_alloc(arena, verdict->count * sizeof(struct Zhurnal__V1__EventVerdict *));
    if (events == NULL || message->events == NULL) {
        return false;
    }
    for (size_t i = 0; i < verdict->count; i++) {
        zhurnal__v1__event_verdict__init(&events[i]);
        events[i].timeliness = (Zhurnal__V1__Timeliness)verdict->events[i].timeliness;
        events[i].due_at_ms = verdict->events[i].due_at_ms;
        events[i].warnings = verdict->events[i].warnings;
        message->events[i] = &events[i];
    }
    message->n_events = verdict->count;
    return true;
}

Zhurnal__V1__Verdict *verdict_to_message(const struct verdict *verdict, struct arena *arena)
{
    Zhurnal__V1__Verdict *message = arena_alloc(arena, sizeof *message);
    if (message == NULL) {
        return NULL;
    }
    zhurnal__v1__verdict__init(message);
    message->outcome = (Zhurnal__V1__Outcome)verdict->outcome;
    message->rule = verdict->rule;
    message->event = verdict->event;
    message->school = verdict->school;
    message->school_index = verdict->school_index;
    message->school_chain.data = arena_alloc(arena, SHA256_SIZE);
    if (message->school_chain.data == NULL) {
        return NULL;
    }
    memcpy(message->school_chain.data, verdict->school_chain, SHA256_SIZE);
    message->school_chain.len = SHA256_SIZE;
    message->first_index = verdict->first_index;
    message->about = verdict->about;
    message->kind = verdict->kind;
    if (verdict->count > 0 && !events_to_messages(verdict, arena, message)) {
        return NULL;
    }
    return message;
}

int verdict_encode(const struct verdict *verdict, struct arena *arena, struct bytes *out)
{
    Zhurnal__V1__Verdict *message = verdict_to_message(verdict, arena);
    if (message == NULL) {
        return STATUS_NO_MEMORY;
    }
    size_t size = zhurnal__v1__verdict__get_packed_size(message);
    uint8_t *data = arena_alloc(arena, size);
    if (data == NULL) {
        return STATUS_NO_MEMORY;
    }
    *out = bytes_of(data, zhurnal__v1__verdict__pack(message, data));
    assert(out->size == size);
    return STATUS_OK;
}

static int copy_events(
    const Zhurnal__V1__Verdict *message, struct arena *arena, struct verdict *verdict)
{
    struct event_verdict *events = arena_alloc(arena, message->n_events * sizeof *events);
    if (events == NULL) {
        return STATUS_NO_MEMORY;
    }
    for (size_t i = 0; i < message->n_events; i++) {
        if (message->events[i]->timeliness < 0 || (int)message->events[i]->timeliness > UINT8_MAX) {
            return STATUS_CORRUPT;
        }
        events[i] = (struct event_verdict){
            .timeliness = (uint8_t)message->events[i]->timeliness,
            .due_at_ms = message->events[i]->due_at_ms,
            .warnings = message->events[i]->warnings,
        };
    }
    verdict->events = events;
    verdict->count = message->n_events;
    return STATUS_OK;
}

int verdict_decode(struct bytes encoded, struct arena *arena, struct verdict *verdict)
{
    const Zhurnal__V1__Verdict *message =
        (const void *)guard_decode(&zhurnal__v1__verdict__descriptor, encoded, arena, NULL);
    if (message == NULL) {
        return arena->status != STATUS_OK ? STATUS_NO_MEMORY : STATUS_CORRUPT;
    }
    if ((int)message->outcome < VERDICT_ACCEPTED || (int)message->outcome > VERDICT_DUPLICATE ||
        message->school_chain.len != SHA256_SIZE) {
        return STATUS_CORRUPT;
    }
    *verdict = (struct verdict){
        .outcome = (enum verdict_outcome)message->outcome,
        .rule = message->rule,
        .event = message->event,
        .school = message->school,
        .school_index = message->school_index,
        .first_index = message->first_index,
        .about = message->about,
        .kind = message->kind,
    };
    memcpy(verdict->school_chain, message->school_chain.data, SHA256_SIZE);
    return message->n_events > 0 ? copy_events(message, arena, verdict) : STATUS_OK;
}

static const struct {
    uint32_t number;
    int grpc;
    const char *english, *russian;
} rules[] = {
#define RULE(name, grpc, english, russian) {RULE_##name, (grpc), english, russian},
#include "journal/rules/refusals.def"
#undef RULE
};

enum { RULES = sizeof rules / sizeof *rules };

/* Returns the rule's position in the table, or RULES if only a newer version knows it. */
static size_t find_rule(uint32_t number)
{
    size_t i = 0;
    while (i < RULES && rules[i].number != number) {
        i++;
    }
    return i;
}

int verdict_grpc_code(const struct verdict *verdict)
{
    if (verdict->outcome != VERDICT_REFUSED) {
        return GRPC_OK;
    }
    size_t i = find_rule(verdict->rule);
    return i < RULES ? rules[i].grpc : GRPC_FAILED_PRECONDITION;
}

/* ---- sentences ---- */

enum { VALUE_SIZE = 192, END_SIZE = 32 };

static void put_number(uint64_t number, char value[VALUE_SIZE])
{
    value[0] = '\0';
    if (number != 0) {
        (void)snprintf(value, VALUE_SIZE, "%" PRIu64, number);
    }
}

static const char *name_of(uint32_t kind, enum verdict_language language)
{
    const struct event_row *row = event_table_find(kind);
    return row == NULL ? "" : language == VERDICT_RUSSIAN ? row->russian : event_table_name(kind);
}

static void put_field(uint64_t path, enum verdict_language language, char value[VALUE_SIZE])
{
    char name[RANGES_NAME_SIZE];
    const struct field_range *range = ranges_explain(path, name);
    if (range != NULL && language == VERDICT_RUSSIAN) {
        (void)snprintf(value, VALUE_SIZE, "«%s» (%s)", range->russian, name);
    } else {
        (void)snprintf(value, VALUE_SIZE, "%s", name);
    }
}

/* Formats one end of a range. A day is 23.11.2026 in Russian, and 20261123 in English. */
static const char *end_text(const struct field_range *range, int64_t end,
    enum verdict_language language, char text[END_SIZE])
{
    if (range->unit == RANGE_DAY && language == VERDICT_RUSSIAN) {
        (void)snprintf(text, END_SIZE, "%02d.%02d.%d", (int)(end % 100), (int)(end / 100 % 100),
            (int)(end / 10000));
    } else {
        (void)snprintf(text, END_SIZE, "%" PRId64, end);
    }
    return text;
}

static void put_range(uint64_t path, enum verdict_language language, char value[VALUE_SIZE])
{
    char name[RANGES_NAME_SIZE], lowest[END_SIZE], highest[END_SIZE];
    const struct field_range *range = ranges_explain(path, name);
    const bool is_russian = language == VERDICT_RUSSIAN;
    value[0] = '\0';
    if (range == NULL) {
        return;
    }
    const char *unit = range->unit != RANGE_BYTES ? "" : is_russian ? " байт" : " bytes";
    (void)snprintf(value, VALUE_SIZE, is_russian ? "(можно от %s до %s%s)" : "(%s to %s%s)",
        end_text(range, range->lowest, language, lowest),
        end_text(range, range->highest, language, highest), unit);
}

/* Writes the value of a placeholder of refusals.def, or "" if it has none. */
static void put_value(const struct verdict *verdict, enum verdict_language language,
    const char *name, char value[VALUE_SIZE])
{
    if (strncmp(name, "{id}", 4) == 0) {
        put_number(verdict->about, value);
    } else if (strncmp(name, "{index}", 7) == 0) {
        put_number(verdict->first_index, value);
    } else if (strncmp(name, "{field}", 7) == 0) {
        put_field(verdict->about, language, value);
    } else if (strncmp(name, "{range}", 7) == 0) {
        put_range(verdict->about, language, value);
    } else {
        assert(strncmp(name, "{event}", 7) == 0);
        (void)snprintf(value, VALUE_SIZE, "%s", name_of((uint32_t)verdict->about, language));
    }
}

static void append(char out[VERDICT_SENTENCE_SIZE], const char *text, size_t size)
{
    size_t used = strlen(out);
    assert(used + size < VERDICT_SENTENCE_SIZE);
    memcpy(out + used, text, size);
    out[used + size] = '\0';
}

/* A placeholder without a value is removed together with the space before it. */
static void fill(const struct verdict *verdict, enum verdict_language language, const char *text,
    char out[VERDICT_SENTENCE_SIZE])
{
    const char *open;
    while ((open = strchr(text, '{')) != NULL) {
        char value[VALUE_SIZE];
        put_value(verdict, language, open, value);
        bool drops_space = value[0] == '\0' && open > text && open[-1] == ' ';
        append(out, text, (size_t)(open - text) - drops_space);
        append(out, value, strlen(value));
        text = strchr(open, '}') + 1;
    }
    append(out, text, strlen(text));
}

/* Writes the prefix that names the event, such as "event 2, MarkSet: " or «Отметка: ». */
static void put_event(
    const struct verdict *verdict, enum verdict_language language, char out[VERDICT_SENTENCE_SIZE])
{
    const char *name = name_of(verdict->kind, language);
    if (name[0] != '\0' && language == VERDICT_RUSSIAN) {
        (void)snprintf(out, VERDICT_SENTENCE_SIZE, "%s: ", name);
    } else if (name[0] != '\0') {
        (void)snprintf(
            out, VERDICT_SENTENCE_SIZE, "event %u, %s: ", (unsigned)verdict->event, name);
    }
}

const char *verdict_sentence(
    const struct verdict *verdict, enum verdict_language language, char out[VERDICT_SENTENCE_SIZE])
{
    static const char *const duplicate[] = {
        [VERDICT_ENGLISH] = "recorded before, under the same entry id: nothing changes",
        [VERDICT_RUSSIAN] = "эта запись уже внесена: ничего не изменилось",
    };
    static const char *const unknown[] = {
        [VERDICT_ENGLISH] =
            "refused by a rule that this version does not know: upgrade this node to read it",
        [VERDICT_RUSSIAN] = "запись отклонена по правилу новой версии журнала",
    };
    size_t i = find_rule(verdict->rule);
    out[0] = '\0';
    if (verdict->outcome == VERDICT_DUPLICATE) {
        append(out, duplicate[language], strlen(duplicate[language]));
        return out;
    }
    put_event(verdict, language, out);
    fill(verdict, language,
        i == RULES                        ? unknown[language]
            : language == VERDICT_RUSSIAN ? rules[i].russian
                                          : rules[i].english,
        out);
    return out;
}
