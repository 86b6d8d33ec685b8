#include "journal/reads/session_events.h"

#include "journal/model/event_scope.h"
#include "journal/model/pages.h"
#include "journal/model/recorded.h"
#include "proto/short_names.h"

struct described_entry {
    struct reading *reading;
    struct source *source;
    uint64_t person, index;
    Zhurnal__V1__SessionEvent **events; /* Event number k is at position k - 1. */
};

static bool set_kind(struct source *source, Zhurnal__V1__SessionEvent *event, uint32_t kind)
{
    const struct event_row *row = event_table_find(kind);
    event->kind = kind;
    event->title = source_copy(source, row != NULL ? row->russian : "");
    return event->title != NULL;
}

static bool set_page(struct source *source, Zhurnal__V1__SessionEvent *event, uint64_t page)
{
    const struct fact *opened = event->page == 0 && page != 0 ? pages_find(source, page) : NULL;
    if (opened != NULL) {
        event->page = page;
        event->class_name = pages_owner_name(source, opened);
        event->subject_name = source_subject_name(source, opened->page.subject);
    }
    return event->class_name != NULL && event->subject_name != NULL;
}

static Zhurnal__V1__PersonChange *find_change(
    struct source *source, Zhurnal__V1__SessionEvent *event, uint64_t person)
{
    for (size_t i = 0; i < event->n_persons; i++) {
        if (event->persons[i]->person == person) {
            return event->persons[i];
        }
    }
    Zhurnal__V1__PersonChange *change = source_new(source, &zhurnal__v1__person_change__descriptor);
    if (!SOURCE_ADD(source, event, persons, change)) {
        return NULL;
    }
    change->person = person;
    change->name = source_person_name(source, person);
    return change->name != NULL ? change : NULL;
}

static bool set_value(
    struct source *source, Zhurnal__V1__PersonChange *change, const struct fact *fact, bool is_new)
{
    if (fact->kind == KIND(ATTENDANCE_TAKEN)) {
        *(is_new ? &change->code : &change->former_code) =
            (Zhurnal__V1__AttendanceCode)fact->attendance.code;
    } else if (fact->kind == KIND(MARK_SET) || fact->kind == KIND(FINAL_MARK_SET)) {
        const bool is_final = fact->kind == KIND(FINAL_MARK_SET);
        Zhurnal__V1__Mark *mark = source_new(source, &zhurnal__v1__mark__descriptor);
        if (mark == NULL) {
            return false;
        }
        mark->mark_kind =
            (Zhurnal__V1__MarkKind)(is_final ? fact->final.mark_kind : fact->mark.mark_kind);
        mark->number = is_final ? fact->final.number : fact->mark.number;
        *(is_new ? &change->mark : &change->former_mark) = mark;
    }
    return true;
}

static bool add_fact(void *arg, uint32_t k, const struct fact *fact)
{
    struct described_entry *d = arg;
    Zhurnal__V1__SessionEvent *event = d->events[k - 1];
    const struct event_scope scope = event_scope_fact(d->source, fact);
    const bool is_new = fact->index == d->index;
    if (event->kind == KIND(ENTRY_VOIDED) || event->kind == KIND(ENTRY_CORRECTED)) {
        event->day = fact->day;
        if (!set_kind(d->source, event, fact->kind)) {
            return false;
        }
    }
    event->gone |= is_new && fact->gone_index != 0;
    if (scope.is_message || !event_scope_may_read(d->reading, fact, &scope)) {
        return true;
    }
    if (scope.person != 0 && scope.person != d->person) {
        Zhurnal__V1__PersonChange *change = find_change(d->source, event, scope.person);
        if (change == NULL || !set_value(d->source, change, fact, is_new)) {
            return false;
        }
    }
    return set_page(d->source, event, scope.page);
}

static Zhurnal__V1__SessionEvent *begin_event(
    struct source *source, const Zhurnal__V1__Draft *draft, uint32_t k)
{
    const Zhurnal__V1__Event *said = draft->events[k - 1];
    Zhurnal__V1__SessionEvent *event = source_new(source, &zhurnal__v1__session_event__descriptor);
    Zhurnal__V1__EventRef *ref = source_new(source, &zhurnal__v1__event_ref__descriptor);
    if (event == NULL || ref == NULL || !set_kind(source, event, (uint32_t)said->kind_case)) {
        return NULL;
    }
    ref->entry_id = draft->entry_id;
    ref->event = k;
    event->ref = ref;
    event->day = said->day;
    event->corrects = said->replaces != NULL || said->kind_case == KIND(ENTRY_CORRECTED);
    event->voids = said->kind_case == KIND(ENTRY_VOIDED);
    return event;
}

bool session_events_add(struct reading *reading, uint64_t person,
    const struct authored_entry *entry, Zhurnal__V1__ListSessionsResponse *reply)
{
    struct source *source = &reading->source;
    struct record record;
    struct entry decoded;
    if (!log_read(source->reader->log, entry->index, &record) ||
        entry_decode(record.payload, source->arena, &decoded) != STATUS_OK) {
        return source->arena->status == STATUS_OK; /* Otherwise source_status() says why. */
    }
    const size_t first = reply->n_events;
    const bool is_disowned =
        authored_is_disowned(&source->facts, person, entry->session, entry->index);
    for (uint32_t k = 1; k <= decoded.draft->n_events; k++) {
        Zhurnal__V1__SessionEvent *event = begin_event(source, decoded.draft, k);
        if (!SOURCE_ADD(source, reply, events, event)) {
            return false;
        }
        event->index = entry->index;
        event->recorded_at_ms = entry->recorded_at_ms;
        event->disowned = is_disowned;
    }
    struct described_entry d = {.reading = reading,
        .source = source,
        .person = person,
        .index = entry->index,
        .events = reply->events + first};
    return recorded_each(source, entry->index, add_fact, &d);
}
