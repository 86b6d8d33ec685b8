/* Cuts the plan into entries, each with its actor and its id. */
#include "documents/import/model/import_id.h"
#include "documents/import/model/plan.h"
#include "documents/import/model/roster.h"

#include <string.h>

/* These stay below an entry's limits of 1,000 events, 4,000 texts and 1 MiB. A PersonRemoved counts
 * as 25 events: it reads many rows, and the validator limits what one entry may read. */
enum { EVENTS_MAX = 500, PARTS_MAX = 2000, BYTES_MAX = 512 << 10, WEIGHT_OF_REMOVAL = 25 };

/* Events that follow each other, from `first` up to `end`. */
struct run {
    struct planned *first, *end;
    size_t events, weight, parts, bytes;
    enum plan_rank rank;
    bool ends_entry;
};

static struct run joined_from(struct planned *first)
{
    struct run run = {.first = first, .end = first};
    do {
        const struct planned *item = run.end;
        run.events++;
        run.weight += item->event->kind_case == KIND(PERSON_REMOVED) ? WEIGHT_OF_REMOVAL : 1;
        run.parts += item->part_count;
        run.bytes += zhurnal__v1__event__get_packed_size(item->event);
        for (size_t i = 0; i < item->part_count; i++) {
            run.bytes += strlen(item->parts[i]->text);
        }
        run.rank = item->rank > run.rank ? item->rank : run.rank;
        run.end = item->next;
        run.ends_entry = item->ends_entry;
    } while (run.end != NULL && run.end->joins && run.weight < EVENTS_MAX);
    return run;
}

static bool is_by_secretary(const struct lists *l, enum plan_rank rank)
{
    return l->options.person == 0 && rank == RANK_OFFICE && l->plan->secretary != 0;
}

static bool fits(const struct lists *l, const struct run *run, const struct run *more)
{
    const enum plan_thing a = run->first->thing;
    const enum plan_thing b = more->first->thing;
    return run->rank != RANK_FOUNDER &&
        is_by_secretary(l, run->rank) == is_by_secretary(l, more->rank) &&
        (a == b || (a < THING_LESSONS && b < THING_LESSONS)) &&
        run->weight + more->weight <= EVENTS_MAX && run->parts + more->parts <= PARTS_MAX &&
        run->bytes + more->bytes <= BYTES_MAX;
}

/* Renumbers an event's personal texts: an event counts its own from 1, and an entry counts all. */
static void shift_parts(ProtobufCMessage *message, size_t by)
{
    static const char suffix[] = "_part";
    for (unsigned i = 0; i < message->descriptor->n_fields; i++) {
        const ProtobufCFieldDescriptor *field = &message->descriptor->fields[i];
        const size_t size = strlen(field->name);
        if (size >= sizeof suffix &&
            strcmp(field->name + size - (sizeof suffix - 1), suffix) == 0) {
            uint32_t number;
            memcpy(&number, (char *)message + field->offset, sizeof number);
            number += number != 0 ? (uint32_t)by : 0;
            memcpy((char *)message + field->offset, &number, sizeof number);
        }
    }
}

static Zhurnal__V1__Actor *actor_of(struct lists *l, enum plan_rank rank)
{
    Zhurnal__V1__Actor *actor = JOB_MESSAGE(l, actor);
    if (l->options.person != 0) {
        actor->person = l->options.person;
        actor->role = l->options.role;
    } else {
        actor->person = is_by_secretary(l, rank) ? l->plan->secretary : l->plan->head;
        actor->role = is_by_secretary(l, rank) ? ROLE(SECRETARY) : ROLE(HEAD);
    }
    return actor;
}

/* Returns the number for the first entry's id: the journal's index, so that a resumed import
 * repeats no id. Two runs at once would repeat ids, and one would be refused for that. If the nodes
 * allow only one import at a time, the number is random, so the refusal names that reason. */
static uint32_t first_number(const struct lists *l)
{
    return (uint32_t)(l->holdings->last_load.len > 0 ? random_id() : l->holdings->index);
}

static ProtobufCBinaryData entry_before(const struct lists *l)
{
    const struct list_plan *plan = l->plan;
    return plan->entry_count > 0 && l->holdings->last_load.len > 0
        ? plan->entries[plan->entry_count - 1].request->draft->entry_id
        : l->holdings->last_load;
}

static Zhurnal__V1__Draft *draft_of(struct lists *l, const struct run *run, uint32_t number)
{
    Zhurnal__V1__Draft *draft = JOB_MESSAGE(l, draft);
    uint8_t *id = job_array(l, UUID_SIZE, 1);
    draft->entry_id = (ProtobufCBinaryData){.data = id, .len = UUID_SIZE};
    draft->events = job_array(l, run->events, sizeof *draft->events);
    if (run->first->event->kind_case != KIND(SCHOOL_REGISTERED)) {
        draft->school = l->roster->school;
    }
    if (run->rank == RANK_FOUNDER) {
        uuid7(l->options.now_ms, id);
        return draft;
    }
    draft->actor = actor_of(l, run->rank);
    draft->last_load = entry_before(l);
    import_id_write(&(struct import_id){.import = l->plan->import,
                        .input = l->input_mark,
                        .number = number,
                        .is_last = run->end == NULL,
                        .takes_back = l->plan->takes_back},
        id);
    return draft;
}

static void add_entry(struct lists *l, const struct run *run, uint32_t number)
{
    struct list_plan *plan = l->plan;
    Zhurnal__V1__AppendRequest *request = JOB_MESSAGE(l, append_request);
    const char **places = job_array(l, run->events, sizeof *places);
    Zhurnal__V1__Draft *draft = draft_of(l, run, number);
    request->draft = draft;
    request->personal = job_array(l, run->parts, sizeof *request->personal);
    for (const struct planned *item = run->first; item != run->end; item = item->next) {
        if (item->part_count > 0) {
            /* `mark_set` is a member of the event's union, so this works for any kind of event. */
            shift_parts(&item->event->mark_set->base, request->n_personal);
        }
        for (size_t i = 0; i < item->part_count; i++) {
            request->personal[request->n_personal++] = item->parts[i];
        }
        places[draft->n_events] = notes_place(&l->notes, item->place);
        draft->events[draft->n_events++] = item->event;
    }
    plan->entries =
        job_grow(l, plan->entries, plan->entry_count, sizeof *plan->entries, &plan->entry_room);
    plan->entries[plan->entry_count++] = (struct lists_entry){request, places};
}

void plan_cut(struct lists *l)
{
    uint32_t number = first_number(l);
    for (struct planned *next = l->plan->first; next != NULL;) {
        struct run run = joined_from(next);
        while (run.end != NULL && !run.ends_entry) {
            const struct run more = joined_from(run.end);
            if (!fits(l, &run, &more)) {
                break;
            }
            run.end = more.end;
            run.ends_entry = more.ends_entry;
            run.events += more.events;
            run.weight += more.weight;
            run.parts += more.parts;
            run.bytes += more.bytes;
        }
        add_entry(l, &run, number++);
        next = run.end;
    }
}
