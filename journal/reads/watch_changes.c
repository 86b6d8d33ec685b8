#include "journal/reads/watch_changes.h"

#include "base/numbers.h"
#include "journal/facts/guardians.h"
#include "journal/facts/merges.h"
#include "journal/facts/people.h"
#include "journal/facts/questions.h"
#include "journal/model/addressees.h"
#include "journal/model/event_scope.h"
#include "journal/model/pages.h"
#include "journal/model/recorded.h"
#include "journal/reads/calls.h"
#include "proto/short_names.h"

/* Above these limits, reading everything again is cheaper than finding what has changed. */
enum { SUMMED_ENTRIES_MAX = 1000, SUMMED_CHANGES_MAX = 500, SUMMED_BYTES_MAX = 8 << 20 };
/* Size limits of a ListChanges answer. It ends after the entry that reaches a LISTED_ limit, and
 * after the listener that reaches a HEARD_ limit. */
enum { LISTED_ENTRIES_MAX = 500, LISTED_FACTS_MAX = 4096, LISTED_BYTES_MAX = 8 << 20 };
enum { HEARD_CHECKS_MAX = 200000, HEARD_CHANGES_MAX = 20000, HEARD_BYTES_MAX = 24 << 20 };

struct response {
    struct reading *reading;
    struct source *source;
    const Zhurnal__V1__WatchChangesRequest *asked;
    Zhurnal__V1__WatchChangesResponse *reply;
    uint64_t summed_index; /* The current entry, if changes of several are summed up, or 0. */
};

/* ---- one change ---- */

static bool add_change(struct response *r, const struct fact *fact, uint64_t page, uint64_t pupil)
{
    for (size_t i = 0; i < r->reply->n_changes; i++) {
        Zhurnal__V1__Change *change = r->reply->changes[i];
        if (change->page == page && change->pupil == pupil && change->day == fact->day &&
            change->kind == fact->kind) {
            change->index = r->summed_index;
            return true;
        }
    }
    Zhurnal__V1__Change *change = source_new(r->source, &zhurnal__v1__change__descriptor);
    if (!SOURCE_ADD(r->source, r->reply, changes, change)) {
        return false;
    }
    change->page = page;
    change->pupil = pupil;
    change->day = fact->day;
    change->kind = fact->kind;
    change->index = r->summed_index;
    return true;
}

static bool wants_all(const struct response *r)
{
    return r->asked->n_pages == 0 && r->asked->n_pupils == 0;
}

/* Whether a substitution concerns the pupil. It is about a teacher, but diaries show it. */
static bool is_substituted(struct response *r, const struct fact *fact, uint64_t pupil)
{
    const struct event_scope page = {.page = fact->substitution.page};
    return page.page != 0 ? event_scope_has_pupil(r->source, fact, &page, pupil)
                          : people_teaches_pupil(&r->source->facts, fact->substitution.absent,
                                pupil, fact->substitution.from_day);
}

/* What concerns a whole page concerns each of its pupils: the roll call, a topic, homework. */
static bool add_for_pupil(
    struct response *r, const struct fact *fact, const struct event_scope *about, uint64_t pupil)
{
    bool is_for_all = about->is_for_page || about->is_heard_by_page;
    bool concerns = fact->kind == KIND(SUBSTITUTION_SET) ? is_substituted(r, fact, pupil)
        : about->person != 0                             ? about->person == pupil
                             : is_for_all && event_scope_has_pupil(r->source, fact, about, pupil);
    return !concerns || !read_rights_to_person(&r->reading->access, READ_RIGHTS_DIARY, pupil) ||
        add_change(r, fact, about->page, pupil);
}

static bool add_for_pupils(
    struct response *r, const struct fact *fact, const struct event_scope *about)
{
    const struct read_rights *access = &r->reading->access;
    bool ok = true;
    for (size_t i = 0; ok && i < r->asked->n_pupils; i++) {
        ok = add_for_pupil(r, fact, about, r->asked->pupils[i]);
    }
    for (size_t i = 0; ok && i < access->count && wants_all(r); i++) {
        ok = access->grants[i]->pupil == 0 ||
            add_for_pupil(r, fact, about, access->grants[i]->pupil);
    }
    return ok;
}

/* Only the family, the class teacher and the heads learn of a family's report of an absence. */
static bool concerns_pupil(const struct read_rights *access, uint64_t pupil)
{
    bool found = read_rights_to_anything(access, READ_RIGHTS_CLASS) &&
        read_rights_to_person(access, READ_RIGHTS_DIARY, pupil);
    for (size_t i = 0; i < access->count && !found; i++) {
        found = access->grants[i]->pupil == pupil;
    }
    return found;
}

/* Whether an answer to a message's question concerns the actor. Other families learn of it only if
 * a choice has a limited number of places, because they see those. */
static bool concerns_answer(
    const struct message_reader *actor, const struct read_rights *access, const struct fact *answer)
{
    const struct fact *sent = messages_of_action(actor->facts, answer);
    if (sent == NULL || messages_ways(actor, sent) == 0) {
        return false;
    }
    const struct question q = questions_open(actor->facts, sent, actor->today);
    bool concerns = sent->author == actor->person;
    for (size_t i = 0; i < sent->message.choices; i++) {
        concerns = concerns || q.places[i] != 0;
    }
    for (size_t i = 0; i < access->count; i++) {
        concerns = concerns || access->grants[i]->pupil == answer->message.of;
    }
    return concerns;
}

/* A message is a change for its readers. A read receipt is a change for the message's author. */
static bool concerns_actor(struct response *r, const struct fact *fact, uint64_t pupil)
{
    struct message_reader actor = addressees_actor(r->reading);
    actor.role = 0; /* Match any role: a browser caches the answers for all roles of its user. */
    switch (fact->kind) {
    case KIND(MESSAGE_SENT):
        return messages_ways_by_fact(&actor, fact) != 0;
    case KIND(MESSAGE_READ):
        return (actor.person == fact->author ||
                   actor.person == merges_kept(actor.facts, fact->message.message_author)) &&
            messages_key_knows_action(&actor, fact);
    case KIND(MESSAGE_WITHDRAWN):
    case KIND(REMINDER_SENT):
        fact = messages_of_action(actor.facts, fact);
        return fact != NULL && messages_ways(&actor, fact) != 0;
    case KIND(CHOICE_MADE):
        return concerns_answer(&actor, &r->reading->access, fact);
    default:
        return pupil != 0 && concerns_pupil(&r->reading->access, pupil);
    }
}

/* Whether a request about personal data, or its answer, concerns the actor. */
static bool concerns_head_or_requester(struct response *r, const struct fact *fact)
{
    const struct read_rights *access = &r->reading->access;
    return read_rights_to_report(access, BY_HEAD, 0) ||
        merges_kept(&r->source->facts, fact->request.requester) == access->person;
}

/* Whether the fact may change the list of pupils in a page that a browser has cached. All staff
 * learn of such facts, even of pupils who have left their pages or are not on them yet. */
static bool changes_stored_lists(const struct response *r, const struct fact *fact)
{
    return r->summed_index != 0 && read_rights_to_all(&r->reading->access, READ_RIGHTS_STAFF) &&
        event_table_find(fact->kind)->after_signing == SIGNED_SHOWN;
}

static bool is_unwatched(const struct fact *fact)
{
    const struct event_row *row = event_table_find(fact->kind);
    return row == NULL || (row->flags & EVENT_IS_UNWATCHED) != 0;
}

/* Only this function decides who is told about a fact. */
static bool add_changes(struct response *r, const struct fact *fact, struct event_scope about)
{
    const struct read_rights *access = &r->reading->access;
    if (about.is_heard_by_all) {
        return add_change(r, fact, 0, 0);
    }
    if (about.is_message) {
        bool concerns = about.is_for_head ? concerns_head_or_requester(r, fact)
                                          : concerns_actor(r, fact, about.person);
        return !wants_all(r) || !concerns || add_change(r, fact, 0, 0);
    }
    bool is_wanted = wants_all(r) || numbers_have(r->asked->pages, r->asked->n_pages, about.page);
    if (about.page != 0) {
        bool may = is_wanted && read_rights_to_page(access, pages_find(r->source, about.page));
        return may ? add_change(r, fact, about.page, about.person)
                   : add_for_pupils(r, fact, &about);
    }
    is_wanted = wants_all(r) || numbers_have(r->asked->pupils, r->asked->n_pupils, about.person);
    bool may = about.is_private ? read_rights_to_private(access, about.person)
        : about.person != 0     ? read_rights_to_person(access, READ_RIGHTS_ROSTER, about.person)
                                : read_rights_to_school(access);
    if (is_wanted && may) {
        return add_change(r, fact, 0, about.person);
    }
    /* When a guardian's link ends, his open screen must remove the child's data. */
    if (changes_stored_lists(r, fact) || (!may && guardians_is_link_of(fact, access->person))) {
        return add_change(r, fact, 0, 0);
    }
    return fact->kind != KIND(SUBSTITUTION_SET) || add_for_pupils(r, fact, &about);
}

static bool add_fact(void *arg, uint32_t k, const struct fact *fact)
{
    struct response *r = arg;
    (void)k;
    return is_unwatched(fact) || add_changes(r, fact, event_scope_fact(r->source, fact));
}

/* ---- for one actor ---- */

static int status_of(struct reading *reading, bool ok)
{
    int failed = source_status(&reading->source);
    return failed != STATUS_OK ? failed : ok ? STATUS_OK : reading_no_memory(reading);
}

int reads_watch_changes(struct reading *reading, const Zhurnal__V1__WatchChangesRequest *request,
    uint64_t index, Zhurnal__V1__WatchChangesResponse *reply)
{
    struct response r = {
        .reading = reading, .source = &reading->source, .asked = request, .reply = reply};
    reply->index = index;
    return status_of(reading, recorded_each(&reading->source, index, add_fact, &r));
}

int reads_sum_changes(
    struct reading *reading, uint64_t after, Zhurnal__V1__GetAccessResponse *reply)
{
    struct source *source = &reading->source;
    const Zhurnal__V1__WatchChangesRequest all = ZHURNAL__V1__WATCH_CHANGES_REQUEST__INIT;
    Zhurnal__V1__WatchChangesResponse sum = ZHURNAL__V1__WATCH_CHANGES_RESPONSE__INIT;
    struct response r = {.reading = reading, .source = source, .asked = &all, .reply = &sum};
    struct recorded_entries entries;
    bool is_few = recorded_entries_begin(&entries, source, after) <= SUMMED_ENTRIES_MAX;
    bool ok = true;
    while (ok && is_few && (r.summed_index = recorded_entries_next(&entries)) != 0) {
        ok = recorded_each(source, r.summed_index, add_fact, &r);
        is_few = sum.n_changes <= SUMMED_CHANGES_MAX && source->arena->used < SUMMED_BYTES_MAX;
    }
    reply->knows_changes = is_few;
    reply->changes = sum.changes;
    reply->n_changes = is_few ? sum.n_changes : 0;
    return status_of(reading, ok);
}

/* ---- for many actors: the entries are read once ---- */

struct listed_fact {
    uint64_t index; /* The entry that has recorded or voided the fact. */
    const struct fact *fact;
    struct event_scope about;
};

struct listing {
    struct reading *reading;
    Zhurnal__V1__ListChangesResponse *reply;
    uint64_t index; /* The entry that is being read. */
    struct listed_fact *facts;
    size_t count, room;
    size_t change_count;
};

static bool list_fact(void *arg, uint32_t k, const struct fact *fact)
{
    struct listing *l = arg;
    struct source *source = &l->reading->source;
    (void)k;
    if (is_unwatched(fact)) {
        return true;
    }
    l->facts = arena_grow(source->arena, l->facts, l->count, sizeof *l->facts, &l->room);
    if (l->facts != NULL) {
        l->facts[l->count++] = (struct listed_fact){l->index, fact, event_scope_fact(source, fact)};
    }
    return l->facts != NULL;
}

/* Reads the entries up to the reply's index, and lowers that index if they are too many. */
static bool list_entries(struct listing *l, uint64_t after)
{
    struct source *source = &l->reading->source;
    struct recorded_entries entries;
    bool ok = true;
    (void)recorded_entries_begin(&entries, source, after);
    for (unsigned count = 1;
         ok && (l->index = recorded_entries_next(&entries)) != 0 && l->index <= l->reply->index;
         count++) {
        ok = recorded_each(source, l->index, list_fact, l);
        if (count == LISTED_ENTRIES_MAX || l->count >= LISTED_FACTS_MAX ||
            source->arena->used >= LISTED_BYTES_MAX) {
            l->reply->index = l->index;
        }
    }
    return ok;
}

static bool add_heard(struct listing *l, const Zhurnal__V1__WatchChangesResponse *message)
{
    struct source *source = &l->reading->source;
    Zhurnal__V1__HeardChanges *heard = source_new(source, &zhurnal__v1__heard_changes__descriptor);
    if (!SOURCE_ADD(source, l->reply, heard, heard)) {
        return false;
    }
    heard->listener = l->reply->listener_count;
    heard->index = message->index;
    heard->changes = message->changes;
    heard->n_changes = message->n_changes;
    l->change_count += message->n_changes;
    return true;
}

static bool tell_listener(struct listing *l, const Zhurnal__V1__Listener *listener)
{
    struct read_rights *access = &l->reading->access;
    const Zhurnal__V1__WatchChangesRequest asked = {.n_pages = listener->n_pages,
        .pages = listener->pages,
        .n_pupils = listener->n_pupils,
        .pupils = listener->pupils};
    Zhurnal__V1__WatchChangesResponse message;
    struct response r = {
        .reading = l->reading, .source = &l->reading->source, .asked = &asked, .reply = &message};
    bool ok = true;
    read_rights_init(access, access->facts, listener->actor, access->reads_all, access->today);
    read_rights_limit(access, r.source->reader->caller_roles);
    for (size_t i = 0; ok && i < l->count;) {
        zhurnal__v1__watch_changes_response__init(&message);
        message.index = l->facts[i].index;
        for (; ok && i < l->count && l->facts[i].index == message.index; i++) {
            ok = add_changes(&r, l->facts[i].fact, l->facts[i].about);
        }
        ok = ok && (message.n_changes == 0 || add_heard(l, &message));
    }
    return ok;
}

int reads_list_changes(struct reading *reading, const void *request, void *reply)
{
    const Zhurnal__V1__ListChangesRequest *asked = request;
    Zhurnal__V1__ListChangesResponse *answer = reply;
    struct listing l = {.reading = reading, .reply = answer};
    if (asked->to_index != 0 && asked->to_index < answer->index) {
        answer->index = asked->to_index;
    }
    bool is_from_now = asked->after_index == 0 && asked->to_index == 0;
    bool ok = is_from_now || list_entries(&l, asked->after_index);
    bool has_room = true;
    while (ok && has_room && answer->listener_count < asked->n_listeners) {
        ok = l.count == 0 || tell_listener(&l, asked->listeners[answer->listener_count]);
        has_room = ++answer->listener_count * l.count < HEARD_CHECKS_MAX &&
            l.change_count < HEARD_CHANGES_MAX && reading->source.arena->used < HEARD_BYTES_MAX;
    }
    return status_of(reading, ok);
}
