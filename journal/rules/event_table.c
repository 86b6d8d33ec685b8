#include "journal/rules/event_table.h"

#include "journal/rules/validator.h"
#include "proto/short_names.h"

#include <assert.h>

/* The build makes event_kinds.def from entry.proto (journal/events/list_kinds.sh). It has a
 * line EVENT(mark_set, 132) for each kind. */
#define EVENT(name, number) extern const struct event_row event_##name;
#include <event_kinds.def>
#undef EVENT

const struct event_row *const events_table[] = {
#define EVENT(name, number) &event_##name,
#include <event_kinds.def>
#undef EVENT
};
const size_t events_count = sizeof events_table / sizeof *events_table;

static const struct event_row *const by_kind[] = {
#define EVENT(name, number) [number] = &event_##name,
#include <event_kinds.def>
#undef EVENT
};

const struct event_row *event_table_find(uint32_t kind)
{
    return kind < sizeof by_kind / sizeof *by_kind ? by_kind[kind] : NULL;
}

bool event_table_known(uint32_t kind, uint32_t level)
{
    const struct event_row *row = event_table_find(kind);
    return row != NULL && row->level <= level && (level > row->gap_until || level == row->level);
}

uint32_t event_table_by(const struct event_row *row, uint32_t level)
{
    if (level >= LEVEL_OF_SIGNATURES) {
        return row->by;
    }
    if ((row->flags & EVENT_WAS_OF_FAMILIES) != 0) {
        return BY_FAMILY;
    }
    return (row->flags & EVENT_WAS_NOT_OF_HEADS) != 0 ? row->by & ~(uint32_t)BY_HEADS : row->by;
}

uint16_t event_table_giving(uint32_t role)
{
    switch (role) {
    case ZHURNAL__V1__ROLE__ROLE_SUBJECT_TEACHER:
        return KIND(TEACHING_ASSIGNED);
    case ZHURNAL__V1__ROLE__ROLE_CLASS_TEACHER:
        return KIND(CLASS_TEACHER_ASSIGNED);
    case ZHURNAL__V1__ROLE__ROLE_SUBSTITUTE:
        return KIND(SUBSTITUTION_SET);
    case ZHURNAL__V1__ROLE__ROLE_PUPIL:
        return KIND(PUPIL_ENROLLED);
    case ZHURNAL__V1__ROLE__ROLE_GUARDIAN:
        return KIND(GUARDIAN_LINKED);
    default:
        return 0;
    }
}

bool event_table_is_idle(const Zhurnal__V1__Event *event)
{
    return event->kind_case == KIND(ROLE_GRANTED) &&
        event_table_giving((uint32_t)event->role_granted->role) != 0;
}

const char *event_table_name(uint32_t kind)
{
    const ProtobufCFieldDescriptor *field =
        protobuf_c_message_descriptor_get_field(&zhurnal__v1__event__descriptor, kind);
    const ProtobufCMessageDescriptor *type = field != NULL ? field->descriptor : NULL;
    return type != NULL ? type->short_name : "unknown";
}

/* ---- functions that many rows name ---- */

void event_rows_of_school(struct fact_rows *rows, const struct fact *fact)
{
    (void)fact;
    fact_rows_add_one(rows, ROW_SCHOOL);
}

void event_rows_of_years(struct fact_rows *rows, const struct fact *fact)
{
    (void)fact;
    fact_rows_add_one(rows, ROW_YEARS);
}

struct event_scope event_scope_of_school(const struct fact *fact)
{
    (void)fact;
    return (struct event_scope){0};
}

bool event_key_is_row(const struct fact *a, const struct fact *b)
{
    (void)a;
    (void)b;
    return true;
}

/* ---- calls through the row of a kind ---- */

void event_table_derive(struct facts *facts, const struct fact *head,
    const Zhurnal__V1__Event *event, struct derive_target target, derive_cb add, void *arg)
{
    const struct event_row *row = event_table_find((uint32_t)event->kind_case);
    assert(row != NULL);
    if (row->derive == NULL) {
        return;
    }
    struct derivation d; /* No initializer: it would zero d.fact, which is cleared later anyway. */
    d.facts = facts;
    d.event = event;
    d.target = target;
    d.add = add;
    d.arg = arg;
    fact_clear(&d.fact);
    memcpy(&d.fact, head, offsetof(struct fact, ids));
    row->derive(&d);
}

/* A fact may come from the disk, so these functions do not trust its kind. */
enum event_tie event_table_tie(const struct fact *fact)
{
    const struct event_row *row = event_table_find(fact->kind);
    return row != NULL ? row->persons.tie : PERSONS_NONE;
}

size_t event_table_persons(struct fact *fact, uint64_t *fields[EVENT_PERSONS_MAX])
{
    const struct event_row *row = event_table_find(fact->kind);
    /* A page's owner counts only if it is a pupil: early levels let a class have a person's id. */
    if (row == NULL || row->persons.first == 0 ||
        (fact->kind == KIND(PAGE_OPENED) &&
            fact->page.owner_kind != ZHURNAL__V1__PAGE_OPENED__OWNER_PUPIL)) {
        return 0;
    }
    fields[0] = (void *)((char *)fact + row->persons.first);
    fields[1] = (void *)((char *)fact + row->persons.second);
    return row->persons.second != 0 ? 2 : 1;
}

void event_table_rows(uint64_t school, const struct fact *fact, struct fact_rows *rows)
{
    const struct event_row *row = event_table_find(fact->kind);
    rows->school = school;
    rows->count = 0;
    if (row != NULL && row->stored_in != NULL) {
        row->stored_in(rows, fact);
    }
}

struct fact_list event_table_first_row(struct facts *facts, const struct fact *fact)
{
    struct fact_rows rows;
    event_table_rows(facts->school, fact, &rows);
    return rows.count > 0 ? facts_row_with_history(facts, &rows.at[0]) : (struct fact_list){0};
}

bool event_table_same_key(uint64_t school, const struct fact *fact, const struct fact *other)
{
    if (fact->kind != other->kind || fact->day != other->day || fact->slot != other->slot) {
        return false;
    }
    struct fact_rows rows;
    struct fact_rows others;
    event_table_rows(school, fact, &rows);
    event_table_rows(school, other, &others);
    return rows.count > 0 && others.count > 0 && fact_row_equals(&rows.at[0], &others.at[0]) &&
        event_table_find(fact->kind)->same_key(fact, other);
}
