#include "cli/audit/inspection/entry_lines.h"

#include "cli/audit/inspection/lines.h"
#include "journal/entry/entry.h"
#include "journal/rules/event_table.h"
#include "proto/codec/values.h"
#include <zhurnal/v1/journal.pb-c.h>

#include <inttypes.h>

enum { EVENTS_SHOWN = 50, ARENA_LIMIT = 64 << 20 };

void entry_lines_write_person(const char *before, const char *name, uint64_t person, FILE *out)
{
    lines_text(before, name, out);
    if (name[0] == '\0' && person != 0) {
        (void)fprintf(out, "%sчеловек № %" PRIu64, before, person);
    }
}

const char *entry_lines_event_name(uint32_t kind)
{
    const struct event_row *row = event_table_find(kind);
    return row != NULL ? row->russian : "Прочие данные";
}

struct naming {
    struct cli_session *session; /* NULL: persons get only their numbers. */
    uint64_t school;
    const char *before; /* The text to print before the next person. */
};

static void write_named(struct naming *naming, uint64_t person, FILE *out)
{
    Zhurnal__V1__GetPersonRequest request = ZHURNAL__V1__GET_PERSON_REQUEST__INIT;
    struct rpc_answer answer = {0};
    char name[WORDS_NAME_SIZE] = "";
    request.school = naming->school;
    request.person = person;
    if (naming->session != NULL &&
        session_call(naming->session, &request.base, &answer) == GRPC_OK) {
        const Zhurnal__V1__Person *told = values_message(answer.message, "person");
        if (told != NULL && told->surname[0] != '\0') {
            (void)snprintf(name, sizeof name, "%s%s%s", told->surname,
                told->given_name[0] != '\0' ? " " : "", told->given_name);
        }
    }
    rpc_answer_deinit(&answer);
    entry_lines_write_person(naming->before, words_cut(name), person, out);
    naming->before = ", ";
}

/* Writes the persons and the marks in all fields of a message, so a new event needs no code here.
 * The decoder has limited the depth. NOLINTNEXTLINE(misc-no-recursion) */
static void write_fields(struct naming *naming, const ProtobufCMessage *message, FILE *out)
{
    char mark[WORDS_SIZE];
    if (message->descriptor == &zhurnal__v1__mark__descriptor) {
        lines_text(" – ", words_mark((const void *)message, mark), out);
    }
    for (unsigned i = 0; i < message->descriptor->n_fields; i++) {
        const ProtobufCFieldDescriptor *field = &message->descriptor->fields[i];
        const struct values values = values_of(message, field);
        const bool is_person = field->type == PROTOBUF_C_TYPE_FIXED64 &&
            (strcmp(field->name, "pupil") == 0 || strcmp(field->name, "pupils") == 0 ||
                strcmp(field->name, "person") == 0);
        for (size_t k = 0; k < values.count; k++) {
            if (field->type == PROTOBUF_C_TYPE_MESSAGE) {
                write_fields(naming, values_pointer(values, k), out);
            } else if (is_person && values_number(values, k) != 0) {
                write_named(naming, values_number(values, k), out);
            }
        }
    }
}

static void write_events(struct entry_lines *lines, const Zhurnal__V1__Draft *draft, FILE *out)
{
    char day[WORDS_SIZE];
    if (!lines->has_tried && !lines->inspection->hides_names) {
        lines->has_tried = true;
        lines->is_open = session_open(&lines->session, &lines->inspection->answering) == EXIT_OK;
    }
    for (size_t i = 0; i < draft->n_events && i < EVENTS_SHOWN; i++) {
        const Zhurnal__V1__Event *event = draft->events[i];
        struct naming naming = {lines->is_open ? &lines->session : NULL, draft->school, ": "};
        (void)fprintf(out, "  " DASH "%s", entry_lines_event_name(event->kind_case));
        lines_text(" за ", event->day != 0 ? words_date(event->day, day) : "", out);
        (void)fputs(event->replaces != NULL ? " (исправление)" : "", out);
        write_fields(&naming, &event->base, out);
        (void)fputs(".\n", out);
    }
    if (draft->actor != NULL && draft->actor->person != 0) {
        struct naming naming = {lines->is_open ? &lines->session : NULL, draft->school, ": "};
        (void)fputs("  " DASH "От чьего имени записано", out);
        write_named(&naming, draft->actor->person, out);
        (void)fputs(".\n", out);
    }
    if (draft->n_events > EVENTS_SHOWN) {
        (void)fprintf(
            out, "  " DASH "Остальное (%zu) не показано.\n", draft->n_events - EVENTS_SHOWN);
    }
}

void entry_lines_write(struct entry_lines *lines, struct bytes payload, FILE *out)
{
    struct arena arena;
    struct entry entry;
    arena_init(&arena, ARENA_LIMIT);
    if (payload.size > 0 && entry_decode(payload, &arena, &entry) == STATUS_OK) {
        write_events(lines, entry.draft, out);
    }
    arena_reset(&arena);
}

void entry_lines_close(struct entry_lines *lines)
{
    if (lines->is_open) {
        session_close(&lines->session);
    }
}

void entry_lines_write_reset_reason(struct bytes payload, FILE *out)
{
    struct arena arena;
    struct entry entry;
    arena_init(&arena, ARENA_LIMIT);
    if (entry_decode(payload, &arena, &entry) == STATUS_OK && entry.draft->n_events > 0 &&
        entry.draft->events[0]->kind_case == ZHURNAL__V1__EVENT__KIND_CLOCK_RESET &&
        entry.draft->events[0]->clock_reset->reason[0] != '\0') {
        lines_text(" Он назвал причину: «", entry.draft->events[0]->clock_reset->reason, out);
        (void)fputs("».", out);
    }
    arena_reset(&arena);
}
