/* ListSessions: a person's sessions, what each has recorded, and what was disowned.
 *
 * An intruder with the password acts as the person, so no event can remove a listed item. */
#include "base/time_units.h"
#include "journal/facts/accounts.h"
#include "journal/model/recording.h"
#include "journal/reads/calls.h"
#include "journal/reads/session_events.h"
#include "journal/rules/deadlines.h"
#include "journal/rules/event_table.h"
#include "proto/short_names.h"

#include <stdlib.h>

enum {
    SESSIONS_LISTED_DAYS = 30,
    SESSIONS_LISTED_MAX = 2000, /* Sessions with entries are kept first, then the oldest. */
    EVENTS_IN_ANSWER = 500,     /* An answer ends with the entry that reaches this count. */
};

static const int64_t LISTED_MS = (int64_t)SESSIONS_LISTED_DAYS * MS_IN_DAY;

typedef Zhurnal__V1__SessionSummary Summary;

struct session_listing {
    struct reading *reading;
    struct source *source;
    const Zhurnal__V1__ListSessionsRequest *asked;
    Zhurnal__V1__ListSessionsResponse *reply;
    uint64_t person;
    int64_t since_ms;
    bool has_memory;
};

/* Calls each() for the facts in the person's rows of one kind, from the row `from` on. */
static void each_fact(struct session_listing *l, enum fact_row_kind kind, uint64_t from,
    void (*each)(struct session_listing *l, const struct fact *fact))
{
    struct facts_walk walk;
    struct fact_row row;
    struct fact_list list;
    facts_walk_open(&walk, &l->source->facts, kind, l->person, from);
    while (l->has_memory && facts_walk_next(&walk, &row, &list)) {
        FOR_EACH_FACT_IN (fact, &l->source->facts, list, ANY_KIND) {
            if (l->has_memory && fact->recorded_at_ms >= l->since_ms) {
                each(l, fact);
            }
        }
    }
    facts_walk_close(&walk);
}

/* Returns the person's first password or code after this time, or NULL. One that the session
 * `but_of` has set is skipped, because a session survives its own change of the password. */
static const struct fact *find_credential(
    struct source *source, uint64_t person, int64_t after_ms, uint64_t but_of)
{
    FOR_EACH_FACT (set, &source->facts, ROW_ACCOUNT, person, KIND(CREDENTIAL_SET)) {
        if (set->recorded_at_ms > after_ms &&
            (but_of == 0 || recording_session(source, set->index) != but_of)) {
            return set;
        }
    }
    return NULL;
}

/* ---- disownings: reports of «Это не я» ---- */

static bool add_disowning(struct session_listing *l, const struct fact *fact)
{
    Zhurnal__V1__Disowning *said = source_new(l->source, &zhurnal__v1__disowning__descriptor);
    if (!SOURCE_ADD(l->source, l->reply, disownings, said)) {
        return false;
    }
    said->index = fact->index;
    said->recorded_at_ms = fact->recorded_at_ms;
    said->person = fact->session.person;
    said->person_name = source_person_name(l->source, said->person);
    said->session = fact->session.id;
    said->from_index = fact->session.from_index;
    said->to_index = fact->session.to_index;
    said->by_session = recording_session(l->source, fact->index);
    const struct fact *credential =
        find_credential(l->source, said->person, fact->recorded_at_ms, 0);
    if (credential != NULL) {
        said->credential_at_ms = credential->recorded_at_ms;
        said->credential_session = recording_session(l->source, credential->index);
    }
    return said->person_name != NULL;
}

/* Adds the EntriesDisowned events. Returns the time of l->person's oldest listed one, or 0. */
static int64_t add_disownings(struct session_listing *l, bool of_all)
{
    int64_t oldest_ms = 0;
    const uint64_t first = accounts_period(l->since_ms);
    for (uint64_t period = accounts_period(l->source->reader->now_ms) + 1; period >= first;
         period--) {
        FOR_EACH_FACT_BACKWARDS (fact, &l->source->facts, ROW_DISOWNINGS, period, ANY_KIND) {
            const bool is_hers = fact->session.person == l->person;
            if (l->has_memory && fact->recorded_at_ms >= l->since_ms && (is_hers || of_all)) {
                l->has_memory = add_disowning(l, fact);
                oldest_ms = is_hers ? fact->recorded_at_ms : oldest_ms;
            }
        }
    }
    return oldest_ms;
}

/* ---- sessions ---- */

/* Returns the listed session, or NULL. Entries without a session are grouped by at_ms's day. */
static Summary *find_session(struct session_listing *l, uint64_t session, int64_t at_ms)
{
    struct facts *facts = &l->source->facts;
    for (size_t i = l->reply->n_sessions; i > 0; i--) {
        Summary *summary = l->reply->sessions[i - 1];
        if (summary->session == session) {
            return session != 0 ||
                    deadlines_day_at(facts, summary->first_at_ms) == deadlines_day_at(facts, at_ms)
                ? summary
                : NULL;
        }
    }
    return NULL;
}

/* Finds the session's summary, or adds one. Returns NULL if there is no room, or no memory. */
static Summary *add_session(
    struct session_listing *l, uint64_t session, uint64_t index, int64_t at_ms)
{
    Summary *summary = find_session(l, session, at_ms);
    if (summary != NULL || l->reply->n_sessions == SESSIONS_LISTED_MAX) {
        return summary;
    }
    summary = source_new(l->source, &zhurnal__v1__session_summary__descriptor);
    l->has_memory = SOURCE_ADD(l->source, l->reply, sessions, summary) &&
        (summary->front_end = recording_front_end(l->source, index)) != NULL;
    if (!l->has_memory) {
        return NULL;
    }
    summary->session = session;
    return summary;
}

static bool is_asked(const struct session_listing *l, uint64_t index)
{
    return index >= l->asked->from_index &&
        (l->asked->to_index == 0 || index <= l->asked->to_index);
}

static bool count_entry(void *arg, const struct authored_entry *entry)
{
    struct session_listing *l = arg;
    Summary *summary = is_asked(l, entry->index)
        ? add_session(l, entry->session, entry->index, entry->recorded_at_ms)
        : NULL;
    if (summary != NULL) {
        if (summary->entries++ == 0) {
            summary->first_index = entry->index;
            summary->first_at_ms = entry->recorded_at_ms;
        }
        summary->last_index = entry->index;
        summary->last_at_ms = entry->recorded_at_ms;
    }
    return l->has_memory;
}

static void note_sign_in(struct session_listing *l, const struct fact *fact)
{
    Summary *summary = add_session(l, fact->session.id, fact->index, fact->recorded_at_ms);
    const Zhurnal__V1__Event *event = summary != NULL ? source_event(l->source, fact) : NULL;
    if (event == NULL) {
        return;
    }
    if (event->kind_case != KIND(SESSION_BEGUN)) {
        summary->unfinished = false;
        summary->began_at_ms =
            summary->began_at_ms != 0 ? summary->began_at_ms : fact->recorded_at_ms;
        return;
    }
    const Zhurnal__V1__SessionBegun *begun = event->session_begun;
    if (summary->began_at_ms == 0) {
        /* A session with entries has finished signing in, even if its SessionConfirmed was lost. */
        summary->unfinished = begun->draws_code && summary->entries == 0;
        summary->began_at_ms = fact->recorded_at_ms;
        summary->device = begun->device;
        summary->browser = begun->browser;
        summary->one_time = begun->one_time;
    }
}

static void end_session(Summary *summary, const struct fact *by)
{
    if (summary != NULL && by != NULL &&
        (summary->ended_at_ms == 0 || by->recorded_at_ms < summary->ended_at_ms)) {
        summary->ended_at_ms = by->recorded_at_ms;
    }
}

static void note_end(struct session_listing *l, const struct fact *fact)
{
    end_session(find_session(l, fact->session.id, 0), fact);
}

static int64_t start_of(const Summary *summary)
{
    const bool has_begun_first = summary->began_at_ms != 0 &&
        (summary->entries == 0 || summary->began_at_ms < summary->first_at_ms);
    return has_begun_first ? summary->began_at_ms : summary->first_at_ms;
}

static void finish_session(struct session_listing *l, Summary *summary)
{
    FOR_EACH_FACT (fact, &l->source->facts, ROW_DISOWNED, l->person, ANY_KIND) {
        if (summary->session != 0 && fact->session.id == summary->session) {
            summary->disowned = true;
            end_session(summary, fact);
        } else if (summary->session == 0 && fact->session.id == 0) {
            summary->disowned |= fact->session.from_index <= summary->last_index &&
                fact->session.to_index >= summary->first_index;
        }
    }
    if (summary->session != 0) {
        end_session(
            summary, find_credential(l->source, l->person, start_of(summary), summary->session));
    }
}

static int compare_newest_first(const void *a, const void *b)
{
    const Summary *x = *(Summary *const *)a, *y = *(Summary *const *)b;
    return start_of(x) != start_of(y) ? (start_of(x) < start_of(y) ? 1 : -1)
                                      : (x->session < y->session) - (x->session > y->session);
}

static void add_sessions(struct session_listing *l)
{
    authored_each(&l->source->facts, l->person, l->since_ms, count_entry, l);
    each_fact(l, ROW_SESSIONS, accounts_day(l->since_ms), note_sign_in);
    each_fact(l, ROW_ENDED_SESSIONS, accounts_period(l->since_ms), note_end);
    for (size_t i = 0; l->has_memory && i < l->reply->n_sessions; i++) {
        finish_session(l, l->reply->sessions[i]);
    }
    if (l->has_memory && l->reply->n_sessions > 1) {
        qsort(l->reply->sessions, l->reply->n_sessions, sizeof(Summary *), compare_newest_first);
    }
}

/* ---- the call ---- */

static bool add_events(void *arg, const struct authored_entry *entry)
{
    struct session_listing *l = arg;
    if (entry->session != l->asked->session || !is_asked(l, entry->index)) {
        return true;
    }
    if (l->reply->n_events >= EVENTS_IN_ANSWER) {
        l->reply->next_index = entry->index;
        return false;
    }
    l->has_memory = session_events_add(l->reading, l->person, entry, l->reply);
    return l->has_memory;
}

int reads_list_sessions(struct reading *reading, const void *request, void *reply)
{
    const Zhurnal__V1__ListSessionsRequest *asked = request;
    const struct read_rights *access = &reading->access;
    const bool is_head = read_rights_to_report(access, BY_HEADS, 0);
    struct session_listing l = {.reading = reading,
        .source = &reading->source,
        .asked = asked,
        .reply = reply,
        .person = asked->person != 0 ? asked->person : access->person,
        .since_ms = reading->source.reader->now_ms - LISTED_MS,
        .has_memory = true};
    /* Only staff may ask. A technician lacks READ_RIGHTS_STAFF, but may read work messages. */
    if (!read_rights_to_anything(access, READ_RIGHTS_STAFF) &&
        !read_rights_to_work_letters(access)) {
        return reading_refuse(reading);
    }
    const int64_t disowned_ms = add_disownings(&l, is_head);
    /* The head may see a colleague's sessions only after an EntriesDisowned for that colleague. */
    if (l.person != access->person && !access->reads_all && (!is_head || disowned_ms == 0)) {
        return reading_refuse(reading);
    }
    l.since_ms = disowned_ms != 0 ? disowned_ms - LISTED_MS : l.since_ms;
    if (asked->events_of_case == ZHURNAL__V1__LIST_SESSIONS_REQUEST__EVENTS_OF_SESSION) {
        l.reply->n_disownings = 0;
        authored_each(&l.source->facts, l.person, l.since_ms, add_events, &l);
    } else if (!asked->only_disownings && l.person != 0) {
        add_sessions(&l);
    }
    return l.has_memory ? STATUS_OK : reading_no_memory(reading);
}
