/* An alarm names an entry by its number in the school. Replay knows only the indexes of the whole
 * log, so the entry is found by binary search: some twenty calls, and only during an alarm. */
#include "base/time_units.h"
#include "portal/witness/school_check_job.h"
#include "proto/codec/decode.h"
#include "proto/codec/field_bytes.h"
#include "proto/codec/guard.h"
#include "proto/codec/json.h"
#include <zhurnal/v1/log.pb-c.h>

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>

enum { EVENTS_SHOWN = 40, ID_SIZE = 24 };

/* The school's first entry from this index on. NULL: there is none, or the call has failed. */
static const Zhurnal__V1__ReplayResponse *entry_from(
    struct school_check *check, unsigned place, uint64_t index)
{
    Zhurnal__V1__ReplayRequest request = ZHURNAL__V1__REPLAY_REQUEST__INIT;
    Zhurnal__V1__Actor actor = ZHURNAL__V1__ACTOR__INIT;
    uint64_t school = check->options->school;
    actor.person = check->options->person;
    request.actor = &actor;
    request.schools = &school;
    request.n_schools = 1;
    request.from_index = index;
    request.limit = 1;
    const Zhurnal__V1__ReplayResponse *record =
        school_check_ask(check, place, (struct nodes_question){.request = &request.base});
    return record != NULL && record->verdict != NULL ? record : NULL;
}

static const Zhurnal__V1__ReplayResponse *search(
    struct school_check *check, unsigned place, uint64_t school_index)
{
    const Zhurnal__V1__GetProofResponse *newest = school_check_ask_proof(check, place, 0, 0);
    uint64_t low = school_index, high = newest != NULL ? newest->index : 0;
    while (low <= high) {
        uint64_t middle = low + (high - low) / 2;
        const Zhurnal__V1__ReplayResponse *record = entry_from(check, place, middle);
        if (check->code != GRPC_OK) {
            break;
        }
        if (record != NULL && record->verdict->school_index == school_index) {
            return record;
        }
        if (record != NULL && record->verdict->school_index < school_index) {
            low = middle + 1;
        } else {
            high = middle - 1;
        }
    }
    return NULL;
}

/* Only marks are quoted. The head may not read all that other events say, such as who has written
 * to whom. */
static json_t *describe_event(const Zhurnal__V1__Event *event)
{
    const ProtobufCFieldDescriptor *field =
        decode_find_field(&zhurnal__v1__event__descriptor, (unsigned)event->kind_case);
    bool is_mark = event->kind_case == ZHURNAL__V1__EVENT__KIND_MARK_SET ||
        event->kind_case == ZHURNAL__V1__EVENT__KIND_FINAL_MARK_SET;
    char *text = NULL;
    json_t *quoted = is_mark && json_encode(&event->mark_set->base, &text, NULL) == STATUS_OK
        ? json_loads(text, 0, NULL)
        : NULL;
    free(text);
    return json_pack("{s:s, s:I, s:o*}", "kind", field != NULL ? field->name : "", "day",
        (json_int_t)event->day, "mark", quoted);
}

static json_t *describe(struct school_check *check, const Zhurnal__V1__ReplayResponse *record)
{
    char author[ID_SIZE];
    const Zhurnal__V1__Entry *entry = (const void *)guard_decode(
        &zhurnal__v1__entry__descriptor, field_bytes(record->entry), &check->reply, NULL);
    const Zhurnal__V1__Draft *draft = entry == NULL
        ? NULL
        : (const void *)guard_decode(
              &zhurnal__v1__draft__descriptor, field_bytes(entry->draft), &check->reply, NULL);
    if (draft == NULL) {
        return NULL;
    }
    json_t *events = json_array();
    for (size_t i = 0; i < draft->n_events && i < EVENTS_SHOWN; i++) {
        (void)json_array_append_new(events, describe_event(draft->events[i]));
    }
    (void)snprintf(
        author, sizeof author, "%" PRIu64, draft->actor != NULL ? draft->actor->person : 0);
    return json_pack("{s:I, s:I, s:I, s:s, s:o}", "number",
        (json_int_t)record->verdict->school_index, "index", (json_int_t)record->index, "recordedAt",
        (json_int_t)(entry->recorded_at_ms / MS_IN_S), "author", author, "events", events);
}

json_t *named_entry_find(struct school_check *check, uint64_t school_index)
{
    for (unsigned place = 0; place < CONTACTS_NODES_MAX; place++) {
        const Zhurnal__V1__ReplayResponse *record =
            check->is_fresh[place] ? search(check, place, school_index) : NULL;
        if (record != NULL) {
            return describe(check, record);
        }
    }
    return NULL;
}
