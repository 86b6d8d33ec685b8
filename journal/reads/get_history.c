/* GetHistory: every value that a fact has had, the voided one too. */
#include "journal/authored.h"
#include "journal/model/addressees.h"
#include "journal/model/event_scope.h"
#include "journal/model/quote.h"
#include "journal/model/recorded.h"
#include "journal/model/recording.h"
#include "journal/reads/calls.h"
#include "journal/verdicts.h"
#include "proto/short_names.h"

struct response {
    struct reading *reading;
    struct source *source;
    struct fact_list row; /* The row that has all versions. */
    Zhurnal__V1__GetHistoryResponse *reply;
};

/* ---- the chain of versions ---- */

static uint64_t find_entry(
    const struct response *r, const Zhurnal__V1__EventRef *ref, struct bytes *places)
{
    return ref != NULL ? source_find_entry(r->source, ref->entry_id, places) : 0;
}

/* Returns the event's first fact, and sets r->row to its row. NULL: the event is not known, or left
 * no fact. */
static const struct fact *find_fact(struct response *r, const Zhurnal__V1__EventRef *ref)
{
    struct facts *facts = &r->source->facts;
    struct bytes places;
    struct fact_row place;
    uint64_t index = find_entry(r, ref, &places);
    if (index == 0 || !verdicts_next_place(&places, facts->school, ref->event, &place)) {
        return NULL;
    }
    r->row = facts_stored(facts, &place);
    return facts_find(facts, &place, index, ref->event);
}

/* If `ref` is an EntryVoided, returns the fact that it voids. */
static const struct fact *find_voided(struct response *r, const Zhurnal__V1__EventRef *ref)
{
    struct bytes places;
    struct fact voiding;
    uint64_t index = find_entry(r, ref, &places);
    if (index == 0 || !source_find_event(r->source, index, ref->event, &voiding)) {
        return NULL;
    }
    const Zhurnal__V1__Event *event = source_event(r->source, &voiding);
    return event->kind_case == KIND(ENTRY_VOIDED) ? find_fact(r, event->entry_voided->ref) : NULL;
}

/* Finds an event that left no fact, such as most printouts. Only its author may read it here. */
static bool find_own(struct response *r, const Zhurnal__V1__EventRef *ref, struct fact *own)
{
    struct source *source = r->source;
    struct bytes places;
    struct verdict verdict;
    uint64_t index = find_entry(r, ref, &places);
    return index != 0 && index <= source_index(source) &&
        journal_verdict(
            source->facts.txn, source->reader->journal, index, source->arena, &verdict) &&
        verdict.outcome == VERDICT_ACCEPTED && source_find_event(source, index, ref->event, own) &&
        event_scope_may_read(r->reading, own, &(struct event_scope){.is_message = true});
}

static const struct fact *find_first(const struct response *r, const struct fact *fact)
{
    for (size_t i = (size_t)(fact - r->row.at); i > 0; i--) {
        const struct fact *before = &r->row.at[i - 1];
        if (before->kind == fact->kind && before->gone_index == fact->index &&
            before->gone_event == fact->event) {
            fact = before;
        }
    }
    return fact;
}

/* Returns the next version of the fact, or NULL if the fact is in force or was voided. */
static const struct fact *find_next(const struct response *r, const struct fact *fact)
{
    for (size_t i = 0; i < r->row.count && !fact_stood_at(fact, r->source->facts.as_of); i++) {
        const struct fact *next = &r->row.at[i];
        if (next->kind == fact->kind && next->index == fact->gone_index &&
            next->event == fact->gone_event) {
            return next;
        }
    }
    return NULL;
}

/* ---- versions ---- */

static bool may_read_fact(void *arg, uint32_t k, const struct fact *fact)
{
    struct reading *reading = arg;
    const struct event_scope about = event_scope_fact(&reading->source, fact);
    (void)k;
    return event_scope_may_read(reading, fact, &about);
}

/* A version is quoted whole, and an inspection has the remarks on many pages. So the actor needs
 * the right to each page. */
static bool may_read_version(
    struct reading *reading, const struct fact *fact, struct event_scope about)
{
    return event_scope_may_read(reading, fact, &about) &&
        (about.page == 0 || recorded_each_of_event(&reading->source, fact, may_read_fact, reading));
}

static bool add_version(struct response *r, const struct fact *fact)
{
    Zhurnal__V1__Version *version = source_new(r->source, &zhurnal__v1__version__descriptor);
    if (version == NULL || !SOURCE_ADD(r->source, r->reply, versions, version)) {
        return false;
    }
    const struct message_reader actor = addressees_actor(r->reading);
    version->fact = quote_fact(
        r->source, fact, fact->kind != KIND(MESSAGE_SENT) || !messages_is_withheld(&actor, fact));
    version->index = fact->index;
    version->recorded_at_ms = fact->recorded_at_ms;
    version->author = fact->author;
    version->author_name = source_person_name(r->source, fact->author);
    version->timeliness = (Zhurnal__V1__Timeliness)fact->timeliness;
    version->disowned = read_rights_to_work_letters(&r->reading->access) &&
        authored_is_disowned(&r->source->facts, fact->author,
            recording_session(r->source, fact->index), fact->index);
    return version->fact != NULL && version->author_name != NULL;
}

/* A correction may limit to one pupil what was for all, so each version is checked. A void needs
 * the same right as the version that it voids. */
static bool read_versions(struct response *r, const struct fact *fact)
{
    const struct fact *last = NULL;
    struct fact voiding;
    bool ok = true, may = false;
    for (; ok && fact != NULL; fact = find_next(r, fact)) {
        const struct event_scope about = event_scope_fact(r->source, fact);
        may = may_read_version(r->reading, fact, about);
        r->source->hides_reasons &= about.person == 0;
        ok = !may || add_version(r, fact);
        last = fact;
    }
    return ok &&
        (!may || fact_stood_at(last, r->source->facts.as_of) ||
            !source_find_event(r->source, last->gone_index, last->gone_event, &voiding) ||
            add_version(r, &voiding));
}

int reads_get_history(struct reading *reading, const void *request, void *reply)
{
    const Zhurnal__V1__GetHistoryRequest *asked = request;
    struct response r = {.reading = reading, .source = &reading->source, .reply = reply};
    struct fact own;
    /* The request may name a version newer than as_of_index, so later facts must be seen too. */
    reading->source.facts.last_index = 0;
    const struct fact *fact = find_fact(&r, asked->ref);
    fact = fact != NULL ? fact : find_voided(&r, asked->ref);
    if (fact == NULL && find_own(&r, asked->ref, &own)) {
        reading->source.hides_reasons = false;
        return add_version(&r, &own) ? STATUS_OK : reading_no_memory(reading);
    }
    if (fact != NULL ? !may_read_version(reading, fact, event_scope_fact(r.source, fact))
                     : !read_rights_to_all(&reading->access, READ_RIGHTS_PAGE)) {
        return reading_refuse(reading);
    }
    const struct fact *first = fact != NULL ? find_first(&r, fact) : NULL;
    if (first == NULL || first->index > source_index(&reading->source)) {
        return error_set(reading->err, STATUS_NOT_FOUND,
            "no such event in this school: name it as `ref` does in the answers of other calls");
    }
    return read_versions(&r, first) ? STATUS_OK : reading_no_memory(reading);
}
