#include "journal/facts/merges.h"

#include "journal/entry/costs.h"
#include "journal/entry/form.h"
#include "journal/rules/event_table.h"
#include "proto/short_names.h"

/* ---- ids ---- */

enum { WORD_BITS = 64, FILTER_BITS = 10 };

static_assert(sizeof((struct facts_merges *)0)->filter * 8 == 1 << FILTER_BITS, "a bit for a hash");

static unsigned hash_of(uint64_t person)
{
    return (unsigned)(person * UINT64_C(0x9E3779B97F4A7C15) >> (WORD_BITS - FILTER_BITS));
}

static void add_to_filter(struct facts_merges *merges, uint64_t person)
{
    unsigned hash = hash_of(person);
    merges->filter[hash / WORD_BITS] |= UINT64_C(1) << hash % WORD_BITS;
}

void merges_read(struct facts *facts)
{
    const struct fact_row row = {.school = facts->school, .kind = ROW_MERGES};
    const struct fact_list list =
        !facts->until_level_9 ? facts_stored(facts, &row) : (struct fact_list){0};
    struct facts_merges *merges = &facts->merges;
    *merges = (struct facts_merges){
        .as_of = merges->as_of, .is_read = true, .at = list.at, .count = list.count};
    FOR_EACH_FACT_WITH_HISTORY (fact, list) {
        if (fact_stood_at(fact, merges->as_of)) {
            add_to_filter(merges, fact->merge.person);
            add_to_filter(merges, fact->merge.dropped);
            merges->has_any = true;
        }
    }
}

/* The first merge in force that has dropped the id; or, with or_kept, has kept it. */
static const struct fact *find(struct facts *facts, uint64_t person, bool or_kept)
{
    const struct facts_merges *merges = &facts->merges;
    unsigned hash = hash_of(person);
    if (!merges_exist(facts) || (merges->filter[hash / WORD_BITS] >> hash % WORD_BITS & 1) == 0) {
        return NULL;
    }
    for (size_t i = 0; i < merges->count; i++) {
        const struct fact *fact = &merges->at[i];
        if ((fact->merge.dropped == person || (or_kept && fact->merge.person == person)) &&
            fact_stood_at(fact, merges->as_of)) {
            return fact;
        }
    }
    return NULL;
}

const struct fact *merges_dropping(struct facts *facts, uint64_t person)
{
    return find(facts, person, false);
}

bool merges_name(struct facts *facts, uint64_t person)
{
    return find(facts, person, true) != NULL;
}

bool merges_ever_name(struct facts *facts, uint64_t person)
{
    (void)merges_exist(facts); /* It reads the row. */
    for (size_t i = 0; i < facts->merges.count; i++) {
        const struct fact *fact = &facts->merges.at[i];
        if (fact->merge.person == person || fact->merge.dropped == person) {
            return true;
        }
    }
    return false;
}

/* The chain ends, because a merge never names a dropped id. */
uint64_t merges_kept(struct facts *facts, uint64_t person)
{
    for (const struct fact *merge = merges_dropping(facts, person); merge != NULL;
         merge = merges_dropping(facts, person)) {
        person = merge->merge.person;
    }
    return person;
}

struct merges_ids merges_ids_of(struct facts *facts, uint64_t person)
{
    struct merges_ids ids = {.count = 1, .at = {person}};
    for (size_t k = 0; k < ids.count && merges_name(facts, ids.at[k]); k++) {
        for (size_t i = 0; i < facts->merges.count && ids.count < MERGES_IDS_MAX; i++) {
            const struct fact *fact = &facts->merges.at[i];
            if (fact->merge.person == ids.at[k] && fact_stood_at(fact, facts->merges.as_of)) {
                ids.at[ids.count++] = fact->merge.dropped;
            }
        }
    }
    return ids;
}

/* ---- facts ---- */

/* Replaces dropped ids by kept ones, and returns whether the fact has changed. */
static bool rename_fact(struct facts *facts, struct fact *fact)
{
    uint64_t *fields[EVENT_PERSONS_MAX];
    bool changed = false;
    for (size_t i = event_table_persons(fact, fields); i > 0; i--) {
        uint64_t kept = merges_kept(facts, *fields[i - 1]);
        changed = changed || kept != *fields[i - 1];
        *fields[i - 1] = kept;
    }
    return changed;
}

/* NULL: the transaction has failed. */
static void *copy_of(struct facts *facts, const void *data, size_t size, size_t cost)
{
    void *copy = arena_take_as(facts->arena, size, cost);
    if (copy == NULL) {
        txn_fail(facts->txn, facts->arena->status);
        return NULL;
    }
    return memcpy(copy, data, size);
}

const struct fact *merges_rename_fact(struct facts *facts, const struct fact *fact)
{
    if (fact == NULL || !merges_exist(facts)) {
        return fact;
    }
    struct fact renamed = *fact;
    const struct fact *copy =
        rename_fact(facts, &renamed) ? copy_of(facts, &renamed, sizeof renamed, COST_FACT) : NULL;
    return copy != NULL ? copy : fact;
}

/* Returns an earlier fact of the same attendance record about the same pupil, or NULL. */
static struct fact *find_twin(struct fact *list, size_t count, const struct fact *fact)
{
    for (size_t i = count; i > 0 && fact->kind == KIND(ATTENDANCE_TAKEN); i--) {
        struct fact *other = &list[i - 1];
        if (other->index != fact->index || other->event != fact->event) {
            break;
        }
        if (other->attendance.pupil == fact->attendance.pupil) {
            return other;
        }
    }
    return NULL;
}

/* If an attendance record names two ids of one pupil, one fact stays, and "late" beats "absent". */
size_t merges_rename_all(struct facts *facts, struct fact *list, size_t count)
{
    size_t left = 0;
    bool has_changed = false;
    for (size_t i = 0; i < count; i++) {
        has_changed = rename_fact(facts, &list[i]) || has_changed;
        struct fact *twin = has_changed ? find_twin(list, left, &list[i]) : NULL;
        if (twin == NULL) {
            list[left++] = list[i];
        } else if (list[i].attendance.code == ZHURNAL__V1__ATTENDANCE_CODE__ATTENDANCE_CODE_LATE) {
            *twin = list[i];
        }
    }
    return left;
}

void merges_append(struct facts *facts, struct merges_list *list, const struct fact *fact)
{
    struct fact *grown =
        arena_grow_as(facts->arena, list->at, list->count, sizeof *grown, COST_FACT, &list->room);
    if (grown == NULL) {
        txn_fail(facts->txn, facts->arena->status);
        return;
    }
    list->at = grown;
    list->at[list->count++] = *fact;
}

/* ---- events ---- */

/* The state while ids in a message are replaced. `copy` is made at the first replacement. */
struct renaming {
    struct facts *facts;
    uint64_t *kept;
    const ProtobufCMessage *message;
    char *copy;
};

/* An id, or a pointer to a message: both have 8 bytes. */
union value {
    uint64_t id;
    const ProtobufCMessage *message;
};

static const ProtobufCMessage *rename_message(
    struct facts *facts, const ProtobufCMessage *message, uint64_t *kept);

/* Returns whether the value has changed. */
static bool rename_value(
    const struct renaming *r, const ProtobufCFieldDescriptor *field, union value *value)
{
    const union value before = *value;
    if (field->type == PROTOBUF_C_TYPE_MESSAGE) {
        value->message =
            before.message != NULL ? rename_message(r->facts, before.message, r->kept) : NULL;
        return value->message != before.message;
    }
    value->id = merges_kept(r->facts, before.id);
    if (value->id != before.id && r->kept != NULL) {
        *r->kept = value->id;
    }
    return value->id != before.id;
}

static void put_field(struct renaming *r, const ProtobufCFieldDescriptor *field, const void *value)
{
    if (r->copy == NULL) {
        r->copy =
            copy_of(r->facts, r->message, r->message->descriptor->sizeof_message, COST_RENAMED);
    }
    if (r->copy != NULL) {
        memcpy(r->copy + field->offset, value, sizeof(union value));
    }
}

static void rename_list(struct renaming *r, const ProtobufCFieldDescriptor *field)
{
    size_t count;
    const char *items;
    char *copy = NULL;
    union value value;
    memcpy(&count, (const char *)r->message + field->quantifier_offset, sizeof count);
    memcpy(&items, (const char *)r->message + field->offset, sizeof items);
    for (size_t i = 0; i < count; i++) {
        memcpy(&value, items + i * sizeof value, sizeof value);
        if (!rename_value(r, field, &value)) {
            continue;
        }
        if (copy == NULL) {
            copy = copy_of(r->facts, items, count * sizeof value, count * COST_RENAMED_ITEM);
        }
        if (copy != NULL) {
            memcpy(copy + i * sizeof value, &value, sizeof value);
            put_field(r, field, &copy);
        }
    }
}

static bool may_name_a_person(
    const ProtobufCMessage *message, const ProtobufCFieldDescriptor *field)
{
    uint32_t chosen = field->id;
    if ((field->flags & PROTOBUF_C_FIELD_FLAG_ONEOF) != 0) {
        memcpy(&chosen, (const char *)message + field->quantifier_offset, sizeof chosen);
    }
    return chosen == field->id &&
        (field->type == PROTOBUF_C_TYPE_MESSAGE ||
            (field->type == PROTOBUF_C_TYPE_FIXED64 && form_names_a_person(field)));
}

static const ProtobufCMessage *rename_message(
    struct facts *facts, const ProtobufCMessage *message, uint64_t *kept)
{
    struct renaming r = {.facts = facts, .message = message};
    r.kept = kept;
    for (unsigned i = 0; i < message->descriptor->n_fields; i++) {
        const ProtobufCFieldDescriptor *field = &message->descriptor->fields[i];
        union value value;
        if (!may_name_a_person(message, field)) {
            continue;
        }
        if (field->label == PROTOBUF_C_LABEL_REPEATED) {
            rename_list(&r, field);
            continue;
        }
        memcpy(&value, (const char *)message + field->offset, sizeof value);
        if (rename_value(&r, field, &value)) {
            put_field(&r, field, &value);
        }
    }
    return r.copy != NULL ? (const void *)r.copy : message;
}

const Zhurnal__V1__Event *merges_rename_event(
    struct facts *facts, const Zhurnal__V1__Event *event, uint64_t *kept)
{
    return merges_exist(facts) ? (const void *)rename_message(facts, &event->base, kept) : event;
}
