#include "journal/person/export_person.h"

#include "journal/entry/entry.h"
#include "journal/facts/guardians.h"
#include "journal/facts/requests.h"
#include "journal/model/addressees.h"
#include "journal/person/concern.h"
#include "journal/person/heading.h"
#include "journal/person/item.h"
#include "journal/rules/deadlines.h"
#include "journal/rules/event_table.h"
#include "journal/school_entries.h"
#include "proto/short_names.h"

#include <inttypes.h>
#include <stdio.h>

enum {
    BRIEF_RENEWED = 8 << 20, /* The source `brief` is reset when its arena holds this many bytes. */
    TALLY_LABELS_MAX = 128,  /* More than there are kinds of events. */
    NUMBER_SIZE = 24,
};

/* What a member of the staff has recorded on one day, apart from the events that have items. */
struct day_tally {
    uint32_t day;
    uint64_t index;
    size_t count;
    struct {
        const char *label;
        uint64_t events;
    } at[TALLY_LABELS_MAX];
};

struct export
{
    struct source *answer;
    Zhurnal__V1__ExportPersonResponse *reply;
    struct whom whom;
    struct arena entry_arena; /* Holds the entry that is being read. */
    struct arena brief_arena;
    struct source brief; /* A short-lived source for questions about single events. */
    struct day_tally tally;
    size_t events, bytes; /* The events that were read, and the bytes added to the answer. */
};

/* ---- items ---- */

static bool add_item(struct export *e, Zhurnal__V1__PersonItem *item)
{
    e->bytes += item != NULL ? protobuf_c_message_get_packed_size(&item->base) : 0;
    return SOURCE_ADD(e->answer, e->reply, items, item);
}

static bool end_tally(struct export *e)
{
    struct day_tally *tally = &e->tally;
    if (tally->count == 0) {
        return true;
    }
    Zhurnal__V1__PersonItem *item = source_new(e->answer, &zhurnal__v1__person_item__descriptor);
    if (item == NULL) {
        return false;
    }
    item->index = tally->index;
    item->day = tally->day;
    item->section = ZHURNAL__V1__PERSON_SECTION__PERSON_SECTION_RECORDED;
    item->title = source_copy(e->answer, "Внесено в журнал");
    bool ok = item->title != NULL;
    for (size_t i = 0; ok && i < tally->count; i++) {
        char number[NUMBER_SIZE];
        (void)snprintf(number, sizeof number, "%" PRIu64, tally->at[i].events);
        ok = item_add_detail(
            e->answer, &item->details, &item->n_details, tally->at[i].label, number);
    }
    tally->count = 0;
    return ok && add_item(e, item);
}

/* A staff member's event about pupils is only counted, and not listed. `label` is static. */
static bool add_to_tally(struct export *e, const struct said *said, const char *label)
{
    struct day_tally *tally = &e->tally;
    uint32_t day = deadlines_day_at(&e->answer->facts, entry_recorded_at(said->payload));
    if ((day != tally->day || tally->count == TALLY_LABELS_MAX) && !end_tally(e)) {
        return false;
    }
    size_t i = 0;
    while (i < tally->count && tally->at[i].label != label) {
        i++;
    }
    if (i == tally->count) {
        tally->at[tally->count].label = label;
        tally->at[tally->count++].events = 0;
    }
    tally->at[i].events++;
    tally->day = day;
    tally->index = said->index;
    return true;
}

/* ---- the log ---- */

static void renew_brief(struct export *e)
{
    const struct facts *facts = &e->answer->facts;
    arena_reset(&e->brief_arena);
    source_init(&e->brief, e->answer->reader, facts->school, facts->as_of, &e->brief_arena);
    e->brief.facts.merges.as_of = facts->merges.as_of;
    e->brief.facts.last_index = facts->last_index;
}

static bool read_event(
    struct export *e, struct said *said, const struct verdict *verdict, uint64_t on_behalf_of)
{
    static const char refused[] = "Не принято журналом";
    static const char corrected[] = "Исправлено за этого человека другим сотрудником";
    const struct item_sources sources = {.answer = e->answer, .brief = &e->brief};
    const struct event_row *row = event_table_find((uint32_t)said->event->kind_case);
    if (e->brief_arena.used > BRIEF_RENEWED) {
        renew_brief(e);
    }
    if (concern_has_item(&e->brief, &e->whom, said)) {
        return add_item(e, item_of(&sources, &e->whom, said, verdict));
    }
    if (whom_is_person(&e->whom, said->author)) {
        return add_to_tally(e, said, said->is_accepted && row != NULL ? row->russian : refused);
    }
    return !said->is_accepted || !whom_is_person(&e->whom, on_behalf_of) ||
        add_to_tally(e, said, corrected);
}

/* An entry that names no school is refused. Ids are unique only within a school, so such an entry
 * counts for this school only if its front end serves no other school. */
static bool is_of_school(const struct entry *entry, const struct verdict *verdict, uint64_t school)
{
    const Zhurnal__V1__Principal *from = entry->principal;
    return entry->draft->school == school ||
        (verdict->outcome == VERDICT_REFUSED && from != NULL && from->n_schools == 1 &&
            from->schools[0] == school);
}

/* False: no memory, or a transaction has failed. */
static bool read_entry(struct export *e, uint64_t index)
{
    const struct journal_reader *reader = e->answer->reader;
    struct record record;
    struct verdict verdict;
    struct entry entry;
    arena_reuse(&e->entry_arena);
    e->events++;
    if (!log_read(reader->log, index, &record) ||
        !journal_verdict(reader->views, reader->journal, index, &e->entry_arena, &verdict)) {
        return false;
    }
    int status = entry_decode(record.payload, &e->entry_arena, &entry);
    if (status != STATUS_OK || verdict.outcome == VERDICT_DUPLICATE ||
        !is_of_school(&entry, &verdict, e->answer->facts.school)) {
        return status != STATUS_NO_MEMORY;
    }
    static const Zhurnal__V1__Actor nobody = ZHURNAL__V1__ACTOR__INIT;
    const Zhurnal__V1__Actor *actor = entry.draft->actor != NULL ? entry.draft->actor : &nobody;
    bool ok = true;
    for (uint32_t k = 0; ok && k < entry.draft->n_events; k++) {
        struct said said = {.index = index,
            .number = k + 1,
            .payload = record.payload,
            .author = actor->person,
            .role = (uint32_t)actor->role,
            .is_accepted = verdict.outcome == VERDICT_ACCEPTED,
            .recorded = entry.draft->events[k],
            .event = entry.draft->events[k]};
        ok = read_event(e, &said, &verdict, actor->on_behalf_of) &&
            e->brief_arena.status == STATUS_OK;
    }
    e->events += entry.draft->n_events;
    return ok;
}

static bool read_entries(struct export *e, uint64_t after)
{
    enum { SCHOOLS = 2 };
    const struct journal_reader *reader = e->answer->reader;
    struct school_entries entries[SCHOOLS];
    school_entries_open(
        &entries[0], reader->views, reader->journal, e->answer->facts.school, after);
    school_entries_open(&entries[1], reader->views, reader->journal, 0, after);
    bool ok = true;
    while (ok && source_status(e->answer) == STATUS_OK) {
        uint64_t index = school_entries_next(entries, SCHOOLS);
        if (index > e->reply->index) {
            break;
        }
        if (e->events >= EXPORT_PERSON_EVENTS || e->bytes >= EXPORT_PERSON_BYTES) {
            e->reply->next_after_index = index - 1;
            break;
        }
        ok = read_entry(e, index);
        school_entries_pass(entries, SCHOOLS);
    }
    return ok && end_tally(e);
}

/* ---- who may have it ---- */

/* Whether the head has granted the actor's last answered request to see this person's data. */
static bool is_granted(struct reading *reading, uint64_t person)
{
    struct facts *now = reading->access.facts;
    const struct merges_ids ids = merges_ids_of(now, person);
    const struct fact *last = NULL;
    for (size_t k = 0; k < ids.count; k++) {
        FOR_EACH_FACT (asked, now, ROW_REQUESTS, ids.at[k], KIND(DATA_REQUESTED)) {
            bool is_his =
                asked->request.request_kind == ZHURNAL__V1__REQUEST_KIND__REQUEST_KIND_SEE &&
                merges_kept(now, asked->request.requester) == reading->access.person;
            const struct fact *answer = is_his ? requests_answer(now, asked) : NULL;
            last = answer != NULL && (last == NULL || answer->index >= last->index) ? answer : last;
        }
    }
    const Zhurnal__V1__Event *event = last != NULL ? source_event(&reading->source, last) : NULL;
    return event != NULL && event->kind_case == KIND(REQUEST_ANSWERED) &&
        event->request_answered->outcome == ZHURNAL__V1__REQUEST_OUTCOME__REQUEST_OUTCOME_DONE;
}

/* A guardian may ask about his child or about himself. A restricted link gives no grant. */
static bool is_own_family(const struct read_rights *access, uint64_t person)
{
    bool found = false;
    for (size_t i = 0; i < access->count && !found; i++) {
        found = access->grants[i]->role == ROLE(GUARDIAN) &&
            (access->grants[i]->pupil == person || access->person == person);
    }
    return found && (access->role == 0 || access->role == ROLE(GUARDIAN));
}

/* Sets *guardian to the guardian who gets the export. It checks the rights of today. */
static int check_rights(
    struct reading *reading, const Zhurnal__V1__ExportPersonRequest *asked, uint64_t *guardian)
{
    const struct read_rights *access = &reading->access;
    uint64_t person = merges_kept(access->facts, asked->person);
    *guardian = merges_kept(access->facts, asked->guardian);
    if (!read_rights_to_report(access, 1U << ROLE(HEAD), 0)) {
        bool is_own = *guardian == 0 || *guardian == access->person;
        *guardian = access->person != person ? access->person : 0;
        return is_own && is_own_family(access, person) && is_granted(reading, person)
            ? STATUS_OK
            : error_set(reading->err, STATUS_DENIED,
                  "only the head gets this export, or a guardian whose request to see these data "
                  "the head has granted");
    }
    if (facts_with_history(access->facts, ROW_PERSON, person, 0).count == 0) {
        return error_set(reading->err, STATUS_NOT_FOUND,
            "the school has no person %" PRIu64 ": ListPersons has the ids", asked->person);
    }
    if (*guardian == person) { /* The guardian has asked about himself. */
        *guardian = 0;
    }
    return *guardian == 0 || guardians_is(access->facts, *guardian, person, access->today)
        ? STATUS_OK
        : error_set(reading->err, STATUS_PRECONDITION,
              "person %" PRIu64 " is not a guardian of this pupil today, or he is restricted: he "
              "may not get the pupil's data",
              asked->guardian);
}

int reads_export_person(struct reading *reading, const void *request, void *reply)
{
    const Zhurnal__V1__ExportPersonRequest *asked = request;
    struct export e = {.answer = &reading->source, .reply = reply};
    struct facts *facts = &reading->source.facts;
    uint64_t guardian;
    /* Use today's merges: a wrong merge, voided since, would export another child's records. */
    facts->merges.as_of = facts->last_index = 0;
    int status = check_rights(reading, asked, &guardian);
    if (status != STATUS_OK) {
        return status;
    }
    uint64_t person = merges_kept(facts, asked->person);
    bool ok = whom_init(&e.whom, e.answer, person, guardian, reading->access.today);
    e.whom.reader = addressees_actor(reading);
    e.whom.reader.reads_all = read_rights_to_report(&reading->access, BY_HEAD, 0);
    if (ok && asked->after_index == 0) {
        e.reply->heading = heading_of(e.answer, &e.whom);
        ok = e.reply->heading != NULL;
    }
    arena_init(&e.entry_arena, JOURNAL_ARENA_LIMIT);
    arena_init(&e.brief_arena, JOURNAL_ARENA_LIMIT);
    renew_brief(&e);
    ok = ok && read_entries(&e, asked->after_index);
    arena_reset(&e.entry_arena);
    arena_reset(&e.brief_arena);
    return ok ? STATUS_OK : reading_no_memory(reading);
}
