#include "cli/other/events_table.h"

#include "cli/common/json_out.h"
#include "cli/common/table.h"
#include "journal/rules/event_table.h"

#include <jansson.h>

#include <string.h>

enum { TEXT_SIZE = 512 };

/* ---- words ---- */

/* The names of those who may record an event, indexed by the bits of enum event_by. */
static const char *const who[] = {NULL, "head", "deputy", "subject teacher", "class teacher",
    "substitute", "secretary", "tech", "pupil", "guardian", "auditor", "system", "founder",
    "operator", "node"};
enum { WHO_COUNT = sizeof who / sizeof *who };

static const char *const limits[] = {
    [LIMIT_NONE] = "–",
    [LIMIT_LESSON_DAY] = "lesson day",
    [LIMIT_NEXT_DAY] = "next day 12:00",
    [LIMIT_MARK] = "lesson day, or day of checking",
    [LIMIT_PERIOD] = "period",
    [LIMIT_REMARK] = "as the remark says",
};

static void append(char text[TEXT_SIZE], const char *separator, const char *word)
{
    size_t used = strlen(text);
    snprintf(text + used, TEXT_SIZE - used, "%s%s", used > 0 ? separator : "", word);
}

static const char *list_who(const struct event_row *row, char text[TEXT_SIZE])
{
    text[0] = '\0';
    for (size_t i = 1; i < WHO_COUNT; i++) {
        if ((row->by & 1U << i) != 0) {
            append(text, ", ", who[i]);
        }
    }
    return text;
}

static const ProtobufCMessageDescriptor *message_of(const struct event_row *row)
{
    return protobuf_c_message_descriptor_get_field(&zhurnal__v1__event__descriptor, row->kind)
        ->descriptor;
}

static bool is_choice(const ProtobufCFieldDescriptor *field)
{
    return (field->flags & PROTOBUF_C_FIELD_FLAG_ONEOF) != 0;
}

/* Lists the event's fields as "a, b / c", where only one of b and c can be set. */
static const char *list_fields(const struct event_row *row, char text[TEXT_SIZE])
{
    const ProtobufCMessageDescriptor *message = message_of(row);
    text[0] = '\0';
    for (unsigned i = 0; i < message->n_fields; i++) {
        bool is_other =
            i > 0 && is_choice(&message->fields[i]) && is_choice(&message->fields[i - 1]);
        append(text, is_other ? " / " : ", ", message->fields[i].name);
    }
    return text;
}

static const char *or_dash(const char *text)
{
    return text[0] != '\0' ? text : "–";
}

/* Lists the feature levels of an event: "2", or "1, 10+" if the levels between do not know it. */
static const char *list_levels(const struct event_row *row, char out[TEXT_SIZE])
{
    if (row->gap_until != 0) {
        (void)snprintf(out, TEXT_SIZE, "%u, %u+", row->level, row->gap_until + 1U);
    } else {
        (void)snprintf(out, TEXT_SIZE, "%u", row->level);
    }
    return out;
}

/* ---- for a terminal ---- */

int events_table_write(FILE *out)
{
    struct cli_table table;
    char by[TEXT_SIZE];
    char levels[TEXT_SIZE];
    table_init(&table, ">NO.\tEVENT\tLEVEL\tRECORDED BY");
    for (size_t i = 0; i < events_count; i++) {
        const struct event_row *row = events_table[i];
        table_add(&table, "%u\t%s\t%s\t%s", row->kind, event_table_name(row->kind),
            list_levels(row, levels), list_who(row, by));
    }
    int status = table_write(&table, out);
    table_deinit(&table);
    return status;
}

/* ---- for programs ---- */

static json_t *names_of(const struct event_row *row)
{
    json_t *names = json_array();
    for (size_t i = 1; i < WHO_COUNT; i++) {
        if ((row->by & 1U << i) != 0) {
            (void)json_array_append_new(names, json_string(who[i]));
        }
    }
    return names;
}

int events_table_write_json(FILE *out)
{
    char fields[TEXT_SIZE];
    for (size_t i = 0; i < events_count; i++) {
        const struct event_row *row = events_table[i];
        /* The newest feature level knows every event, so last_level is always 0. */
        json_t *object = json_pack("{si ss si si si so ss ss ss ss}", "number", row->kind, "event",
            event_table_name(row->kind), "level", row->level, "last_level", 0, "gap_until",
            row->gap_until, "recorded_by", names_of(row), "fields", list_fields(row, fields),
            "limit", limits[row->limit], "needs", row->needs, "meaning", row->meaning);
        const int status = json_out_write(object, out);
        if (status != STATUS_OK) {
            return status;
        }
    }
    return ferror(out) ? STATUS_IO : STATUS_OK;
}

/* ---- for docs/ ---- */

static const char INTRODUCTION[] =
    "# Events\n"
    "\n"
    "An event is one fact, and has exactly one kind. Every event has `day`, the school's day "
    "that it belongs to. It may have\n"
    "`occurred_at_ms`, which the client sets and no rule uses. An event of an unknown kind "
    "is refused by all nodes alike, but\n"
    "its bytes are stored and replayed unchanged. School 0 means the cluster itself.\n"
    "\n"
    "| Column | Meaning |\n"
    "|---|---|\n"
    "| No. | The field of this kind in `Event` (`proto/zhurnal/v1/entry.proto`). The numbers "
    "have gaps. |\n"
    "| Fields | `a / b` means that one of the two is set. A field `*_part` holds the number of "
    "a [personal text](writing.md#text-about-persons). The client chooses the ids, which are "
    "unique within the school. |\n"
    "| Level | The [feature level](README.md#feature-levels) from which the event is known. `1, "
    "10+` means level 1, and from level 10 on. |\n"
    "| Recorded by | The roles in which a person may record it. Founder, operator and node are "
    "kinds of certificates. The school office also [imports old marks](writing.md#old-marks). |\n"
    "| Limit | When the event becomes late, by the default [time limits](rules.md#time-limits). |\n"
    "| Requires | What must already be recorded, or be true, before the event is accepted. |\n"
    "\n"
    "`zhurnalctl events -o markdown` writes this page, from the table that the rules read. Do "
    "not edit it by hand.\n";

/* The sections of the page. Each begins with the event of this kind. */
static const struct {
    uint16_t kind;
    const char *title;
} sections[] = {
    {ZHURNAL__V1__EVENT__KIND_SCHOOL_REGISTERED, "School and year (школа и учебный год)"},
    {ZHURNAL__V1__EVENT__KIND_PERSON_REGISTERED, "People (люди)"},
    {ZHURNAL__V1__EVENT__KIND_LESSON_HELD, "Lessons (уроки)"},
    {ZHURNAL__V1__EVENT__KIND_HOMEWORK_SET, "Entries (записи)"},
    {ZHURNAL__V1__EVENT__KIND_FINAL_MARK_SET, "Periods and control (периоды и контроль)"},
    {ZHURNAL__V1__EVENT__KIND_NODE_ADDED, "The cluster (кластер)"},
    {ZHURNAL__V1__EVENT__KIND_CREDENTIAL_SET, "Accounts (учётные записи)"},
    {ZHURNAL__V1__EVENT__KIND_SUBSCRIPTION_SET,
        "Notifications and printouts (рассылка и распечатки)"},
};

static void begin_section(uint16_t kind, FILE *out)
{
    for (size_t i = 0; i < sizeof sections / sizeof *sections; i++) {
        if (sections[i].kind == kind) {
            (void)fprintf(out,
                "\n## %s\n\n"
                "| No. | Event | Fields | Level | Recorded by | Limit | Requires | Meaning |\n"
                "|---|---|---|---|---|---|---|---|\n",
                sections[i].title);
        }
    }
}

int events_table_write_markdown(FILE *out)
{
    char fields[TEXT_SIZE];
    char by[TEXT_SIZE];
    char levels[TEXT_SIZE];
    (void)fputs(INTRODUCTION, out);
    for (size_t i = 0; i < events_count; i++) {
        const struct event_row *row = events_table[i];
        begin_section(row->kind, out);
        (void)fprintf(out, "| %u | %s | %s | %s | %s | %s | %s | %s |\n", row->kind,
            event_table_name(row->kind), list_fields(row, fields), list_levels(row, levels),
            list_who(row, by), limits[row->limit], or_dash(row->needs), row->meaning);
    }
    return ferror(out) ? STATUS_IO : STATUS_OK;
}
