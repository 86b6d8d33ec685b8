#include "cli/import/import_plan.h"

#include <stdlib.h>
#include <string.h>

enum { ITEMS_AT_FIRST = 1024 };

void *import_message(struct import_plan *plan, const ProtobufCMessageDescriptor *type)
{
    ProtobufCMessage *message = arena_alloc(&plan->roster->arena, type->sizeof_message);
    if (message == NULL) {
        plan->no_memory = true;
        message = (void *)plan->scratch;
    }
    protobuf_c_message_init(type, message);
    return message;
}

void *import_array(struct import_plan *plan, size_t count, size_t size)
{
    void *array = arena_alloc(&plan->roster->arena, count * size);
    plan->no_memory = plan->no_memory || array == NULL;
    return array;
}

static struct import_item *add_item(struct import_plan *plan, const struct import_item *item)
{
    if (plan->count == plan->capacity) {
        size_t capacity = plan->capacity == 0 ? ITEMS_AT_FIRST : 2 * plan->capacity;
        struct import_item *grown = reallocarray(plan->items, capacity, sizeof *grown);
        if (grown == NULL) {
            plan->no_memory = true;
            return NULL;
        }
        plan->items = grown;
        plan->capacity = capacity;
    }
    plan->items[plan->count] = *item;
    return &plan->items[plan->count++];
}

void *import_add(struct import_plan *plan, const struct import_item *item,
    const ProtobufCMessageDescriptor *type, Zhurnal__V1__Event__KindCase kind)
{
    Zhurnal__V1__Event *event = import_message(plan, &zhurnal__v1__event__descriptor);
    struct import_item *added = plan->no_memory ? NULL : add_item(plan, item);
    void *fact = import_message(plan, type);
    if (added != NULL && !plan->no_memory) {
        event->day = plan->first_day;
        event->kind_case = kind;
        event->mark_set = fact; /* All members of the union are pointers to messages. */
        added->event = event;
    }
    return fact;
}

uint32_t *import_day(struct import_plan *plan)
{
    return plan->no_memory ? (void *)plan->scratch : &plan->items[plan->count - 1].event->day;
}

void import_undated(struct import_plan *plan, uint32_t *since, uint64_t of)
{
    if (!plan->no_memory) {
        plan->items[plan->count - 1].since = since;
        plan->items[plan->count - 1].of = of;
    }
}

uint32_t import_part(struct import_plan *plan, uint64_t person, const char *text)
{
    if (text[0] == '\0' || plan->no_memory) {
        return 0;
    }
    struct import_item *item = &plan->items[plan->count - 1];
    Zhurnal__V1__Personal *part = import_message(plan, &zhurnal__v1__personal__descriptor);
    part->subject = person;
    part->basis = ZHURNAL__V1__BASIS__BASIS_LAW;
    part->text = (char *)(uintptr_t)text; /* protobuf-c never writes to what it packs. */
    item->parts[item->part_count++] = part;
    return (uint32_t)item->part_count;
}

bool import_names_of(const Zhurnal__V1__Event *event, uint32_t *names[IMPORT_NAMES])
{
#define NAMES(person)                                                          \
    names[0] = &(person)->surname_part, names[1] = &(person)->given_name_part, \
    names[2] = &(person)->patronymic_part, names[3] = &(person)->birth_date_part
    switch ((int)event->kind_case) {
    case ZHURNAL__V1__EVENT__KIND_PERSON_REGISTERED:
        NAMES(event->person_registered);
        return true;
    case ZHURNAL__V1__EVENT__KIND_PERSON_UPDATED:
        NAMES(event->person_updated);
        return true;
    default:
        return false;
    }
#undef NAMES
}

void import_plan_make(struct import_plan *plan, struct roster *roster, uint64_t school)
{
    *plan = (struct import_plan){.roster = roster, .school = school};
    import_school(plan);
    import_persons(plan);
    import_year(plan);
    import_subjects(plan);
    import_classes(plan);
    import_pupils(plan);
    import_pages(plan);
    import_timetable(plan);
    if (roster->faults == 0) {
        import_doubles(plan);
    }
}

void import_plan_deinit(struct import_plan *plan)
{
    free(plan->items);
    plan->items = NULL;
}
