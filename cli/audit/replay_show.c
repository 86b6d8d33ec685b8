#include "cli/audit/replay_show.h"

#include "base/hex.h"
#include "base/integer.h"
#include "base/time_text.h"
#include "cli/common/text.h"
#include "proto/codec/field_bytes.h"
#include "proto/codec/guard.h"
#include "proto/codec/json.h"
#include "proto/words/words.h"
#include "storage/record.h"
#include <zhurnal/peer/v1/peer.pb-c.h>

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

enum { ID_TEXT_SIZE = 33, ARENA_LIMIT = 64 << 20 };
enum { RAW_HEADER_SIZE = 8 + 1 + 4 };

/* A message is NULL if the record has none, or if it does not decode. */
struct decoded {
    struct arena arena;
    const Zhurnal__V1__Entry *entry;
    const Zhurnal__V1__Draft *draft;
    const Zhurnal__Peer__V1__Membership *membership;
};

/* The caller frees the messages with arena_reset(&decoded->arena). */
static void decode(const Zhurnal__V1__ReplayResponse *record, struct decoded *decoded)
{
    struct bytes payload = field_bytes(record->entry);
    *decoded = (struct decoded){0};
    arena_init(&decoded->arena, ARENA_LIMIT);
    if (record->kind == ZHURNAL__V1__RECORD_KIND__RECORD_KIND_MEMBERSHIP) {
        decoded->membership = (const void *)guard_decode(
            &zhurnal__peer__v1__membership__descriptor, payload, &decoded->arena, NULL);
    }
    if (record_is_entry((enum record_kind)record->kind) && payload.size > 0) {
        decoded->entry = (const void *)guard_decode(
            &zhurnal__v1__entry__descriptor, payload, &decoded->arena, NULL);
    }
    if (decoded->entry != NULL) {
        decoded->draft = (const void *)guard_decode(&zhurnal__v1__draft__descriptor,
            field_bytes(decoded->entry->draft), &decoded->arena, NULL);
    }
}

static const char *outcome_text(const Zhurnal__V1__Verdict *verdict)
{
    switch (verdict == NULL ? 0 : (int)verdict->outcome) {
    case ZHURNAL__V1__OUTCOME__OUTCOME_ACCEPTED:
        return "accepted";
    case ZHURNAL__V1__OUTCOME__OUTCOME_REFUSED:
        return "refused";
    case ZHURNAL__V1__OUTCOME__OUTCOME_DUPLICATE:
        return "duplicate";
    default:
        return "-";
    }
}

static const char *kind_text(Zhurnal__V1__RecordKind kind)
{
    switch ((int)kind) {
    case ZHURNAL__V1__RECORD_KIND__RECORD_KIND_COMMAND:
        return "command";
    case ZHURNAL__V1__RECORD_KIND__RECORD_KIND_BARRIER:
        return "barrier";
    case ZHURNAL__V1__RECORD_KIND__RECORD_KIND_MEMBERSHIP:
        return "membership";
    case ZHURNAL__V1__RECORD_KIND__RECORD_KIND_ERASED:
        return "erased";
    default:
        return "unknown kind";
    }
}

static const char *event_text(const Zhurnal__V1__Event *event)
{
    if ((int)event->kind_case == 0) {
        return "unknown_event";
    }
    const ProtobufCFieldDescriptor *field = protobuf_c_message_descriptor_get_field(
        &zhurnal__v1__event__descriptor, (unsigned)event->kind_case);
    return field != NULL ? field->name : "unknown_event";
}

/* Prints untrusted text that comes from a caller or a server. */
static void show_text(const char *before, const char *text, FILE *out)
{
    (void)fputs(before, out);
    text_write(text, strlen(text), out);
}

/* Prints the kinds of the events. A run of equal kinds is counted, as in "mark_set ×3". */
static void show_events(const Zhurnal__V1__Draft *draft, FILE *out)
{
    for (size_t i = 0; i < draft->n_events;) {
        const char *name = event_text(draft->events[i]);
        size_t same = 1;
        while (i + same < draft->n_events && event_text(draft->events[i + same]) == name) {
            same++;
        }
        (void)fprintf(out, i > 0 ? ", %s" : "  %s", name);
        if (same > 1) {
            (void)fprintf(out, " ×%zu", same);
        }
        i += same;
    }
}

static void show_outcome(const Zhurnal__V1__Verdict *verdict, FILE *out)
{
    (void)fprintf(out, "  %s", outcome_text(verdict));
    if (verdict != NULL && verdict->rule != 0) {
        (void)fprintf(out, " by rule %u", verdict->rule);
    }
}

/* Prints "-" for entries of the cluster, which have no school. */
static void show_school(uint64_t school, FILE *out)
{
    if (school != 0) {
        (void)fprintf(out, "  school %" PRIu64, school);
    } else {
        (void)fputs("  -", out);
    }
}

static void show_command(
    const Zhurnal__V1__ReplayResponse *record, const struct decoded *decoded, FILE *out)
{
    char time[TIME_TEXT_SIZE];
    if (decoded->draft != NULL) {
        const Zhurnal__V1__Principal *who = decoded->entry->principal;
        (void)fputs(time_text(decoded->entry->recorded_at_ms, TIME_AS_ISO, time), out);
        show_school(decoded->draft->school, out);
        show_text("  ", who != NULL ? who->name : "-", out);
        show_outcome(record->verdict, out);
        show_events(decoded->draft, out);
    } else if (record->entry.len == 0 && record->verdict != NULL) {
        (void)fputs("command, not shown to this caller", out);
        show_school(record->verdict->school, out);
        show_outcome(record->verdict, out);
    } else {
        (void)fputs("command that does not decode", out);
    }
}

static void show_lacking(
    const Zhurnal__V1__ReplayResponse *record, const struct decoded *decoded, FILE *out)
{
    size_t lacking = 0;
    for (size_t i = 0; decoded->entry != NULL && i < decoded->entry->n_sealed; i++) {
        lacking += decoded->entry->sealed[i]->alg != 0;
    }
    if (record->n_withheld_parts > 0) {
        (void)fprintf(out, "  texts blocked: %zu", record->n_withheld_parts);
    }
    if (lacking > record->n_withheld_parts) {
        (void)fprintf(out, "  texts erased: %zu", lacking - record->n_withheld_parts);
    }
    if (record->n_uncovered_parts > 0) {
        (void)fprintf(out, ", without an act: %zu", record->n_uncovered_parts);
    }
}

static void show_members(const Zhurnal__Peer__V1__Membership *membership, FILE *out)
{
    for (size_t i = 0; i < membership->n_members; i++) {
        const Zhurnal__Peer__V1__Member *member = membership->members[i];
        (void)fprintf(out, "  %" PRIx64, member->node);
        show_text("=", member->address, out);
    }
    show_text("  by ", membership->who, out);
    if (membership->why[0] != '\0') {
        show_text(": ", membership->why, out);
    }
}

void replay_show_line(const Zhurnal__V1__ReplayResponse *record, FILE *out)
{
    struct decoded decoded;
    decode(record, &decoded);
    (void)fprintf(out, "%" PRIu64 "  ", record->index);
    if (record_is_entry((enum record_kind)record->kind)) {
        show_command(record, &decoded, out);
        show_lacking(record, &decoded, out);
    } else {
        (void)fputs(kind_text(record->kind), out);
    }
    if (decoded.membership != NULL) {
        show_members(decoded.membership, out);
    }
    (void)fputc('\n', out);
    arena_reset(&decoded.arena);
}

static void show_marks(const Zhurnal__V1__Draft *draft, FILE *out)
{
    enum { SHOWN_MAX = 40 };
    char text[WORDS_SIZE];
    char day[WORDS_SIZE];
    unsigned shown = 0;
    for (size_t i = 0; i < draft->n_events && shown <= SHOWN_MAX; i++) {
        const Zhurnal__V1__Event *event = draft->events[i];
        const bool is_final = event->kind_case == ZHURNAL__V1__EVENT__KIND_FINAL_MARK_SET;
        if (!is_final && event->kind_case != ZHURNAL__V1__EVENT__KIND_MARK_SET) {
            continue;
        }
        if (shown++ == SHOWN_MAX) {
            (void)fputs("; …", out);
            continue;
        }
        (void)fprintf(out, "; %s for pupil %" PRIu64 " on %s",
            words_mark(is_final ? event->final_mark_set->mark : event->mark_set->mark, text),
            is_final ? event->final_mark_set->pupil : event->mark_set->pupil,
            words_date(event->day, day));
    }
}

void replay_show_entry(const Zhurnal__V1__ReplayResponse *record, FILE *out)
{
    struct decoded decoded;
    decode(record, &decoded);
    show_command(record, &decoded, out);
    if (decoded.draft != NULL && decoded.draft->actor != NULL) {
        (void)fprintf(out, "  by person %" PRIu64, decoded.draft->actor->person);
    }
    if (decoded.draft != NULL) {
        show_marks(decoded.draft, out);
    }
    arena_reset(&decoded.arena);
}

void replay_show_id(const Zhurnal__V1__ReplayResponse *record, FILE *out)
{
    struct decoded decoded;
    char id[ID_TEXT_SIZE];
    decode(record, &decoded);
    if (decoded.draft != NULL && decoded.draft->entry_id.len == 16) {
        (void)fprintf(out, "%" PRIu64 " %s %" PRIu64 " %s\n", decoded.draft->school,
            hex_encode(decoded.draft->entry_id.data, 16, id), record->index,
            outcome_text(record->verdict));
    }
    arena_reset(&decoded.arena);
}

/* Writes "name":message, or null if there is no message. */
static int write_member(
    const char *name, const ProtobufCMessage *message, FILE *out, struct error *err)
{
    char *text = NULL;
    int status = message != NULL ? json_encode(message, &text, err) : STATUS_OK;
    if (status == STATUS_OK) {
        (void)fprintf(out, "\"%s\":%s", name, text != NULL ? text : "null");
    }
    free(text);
    return status;
}

int replay_show_json(const Zhurnal__V1__ReplayResponse *record, FILE *out, struct error *err)
{
    struct decoded decoded;
    decode(record, &decoded);
    const struct {
        const char *name;
        const void *message;
    } members[] = {{"record", record}, {"entry", decoded.entry}, {"draft", decoded.draft},
        {"membership", decoded.membership}};
    int status = STATUS_OK;
    for (size_t i = 0; i < sizeof members / sizeof *members && status == STATUS_OK; i++) {
        (void)fputc(i == 0 ? '{' : ',', out);
        status = write_member(members[i].name, members[i].message, out, err);
    }
    (void)fputs("}\n", out);
    arena_reset(&decoded.arena);
    return status;
}

void replay_show_raw(const Zhurnal__V1__ReplayResponse *record, FILE *out)
{
    uint8_t header[RAW_HEADER_SIZE];
    put_u64_be(header, record->index);
    header[8] = (uint8_t)record->kind;
    put_u32_be(header + 9, (uint32_t)record->entry.len);
    (void)fwrite(header, 1, sizeof header, out);
    if (record->entry.len > 0) {
        (void)fwrite(record->entry.data, 1, record->entry.len, out);
    }
}
