#include "journal/reads/watch_changes.h"

#include "journal/entry/kind.h"
#include "journal/facts/merges.h"
#include "journal/facts/people.h"
#include "journal/reads/shared/event_scope.h"
#include "journal/reads/shared/pages.h"
#include "journal/reads/shared/recorded.h"
#include "journal/schools.h"
#include "journal/tree.h"

/* Beyond these, reading all anew is cheaper than finding what has changed. */
enum { SUMMED_ENTRIES_MAX = 1000, SUMMED_CHANGES_MAX = 500, SUMMED_BYTES_MAX = 8 << 20 };

struct response {
    struct reading *reading;
    struct source *source;
    const Zhurnal__V1__WatchChangesRequest *asked;
    Zhurnal__V1__WatchChangesResponse *reply;
    uint64_t summed_index; /* Of the entry, where the changes of several are summed up. Else 0. */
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

static bool has_id(const uint64_t *ids, size_t count, uint64_t id)
{
    for (size_t i = 0; i < count; i++) {
        if (ids[i] == id) {
            return true;
        }
    }
    return false;
}

static bool wants_all(const struct response *r)
{
    return r->asked->n_pages == 0 && r->asked->n_pupils == 0;
}

/* A substitution is about a teacher, but a diary shows it. */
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
    bool is_for_all = about->is_for_page || fact->kind == KIND(ATTENDANCE_TAKEN);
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

/* A message, or a family's report of an absence, is a change for those who may read it. */
static bool concerns_actor(struct response *r, const struct fact *fact)
{
    const struct read_rights *access = &r->reading->access;
    const struct day_span day = {fact->day, fact->day};
    uint64_t of = fact->message.of;
    bool found = of == access->person ||
        (fact->kind == KIND(ABSENCE_REPORTED) &&
            read_rights_to_anything(access, READ_RIGHTS_CLASS) &&
            read_rights_to_person(access, READ_RIGHTS_DIARY, fact->excuse.pupil));
    for (size_t i = 0; i < access->count && !found; i++) {
        uint64_t child = access->grants[i]->pupil;
        struct day_span stay;
        found = child != 0 && (of == child || pages_stay_in(r->source, child, of, day, &stay));
    }
    return found;
}

/* Of a request about personal data, or of its answer. */
static bool concerns_head_or_requester(struct response *r, const struct fact *fact)
{
    const struct read_rights *access = &r->reading->access;
    return read_rights_to_report(access, BY_HEAD, 0) ||
        merges_kept(&r->source->facts, fact->request.requester) == access->person;
}

/* A teacher may not read of a pupil who has left her page, or is not there yet. But her stored page
 * lists its pupils, so she learns that somebody has moved. */
static bool changes_stored_lists(const struct response *r, const struct fact *fact)
{
    return r->summed_index != 0 && read_rights_to_all(&r->reading->access, READ_RIGHTS_STAFF) &&
        (fact->kind == KIND(PUPIL_ENROLLED) || fact->kind == KIND(PUPIL_LEFT) ||
            fact->kind == KIND(PUPIL_MOVED) || fact->kind == KIND(GROUP_JOINED));
}

/* Of recorded_each(). */
static bool add_fact(void *arg, uint32_t k, const struct fact *fact)
{
    struct response *r = arg;
    const struct read_rights *access = &r->reading->access;
    const struct event_scope about = event_scope_fact(r->source, fact);
    (void)k;
    if (fact->kind == KIND(NOTICE_PROGRESS) || fact->kind == KIND(DIGEST_PROGRESS) ||
        fact->kind == KIND(SESSION_BEGUN) || fact->kind == KIND(SESSION_CONFIRMED) ||
        fact->kind == KIND(SESSION_ENDED)) {
        return true; /* They follow most marks and each sign-in, and no screen follows them. */
    }
    if (fact->kind == KIND(TEXTS_BLOCKED) || fact->kind == KIND(TEXTS_ERASED)) {
        return add_change(r, fact, 0, 0); /* Any page or diary may have such a text. */
    }
    if (about.is_message) {
        bool concerns =
            about.is_for_head ? concerns_head_or_requester(r, fact) : concerns_actor(r, fact);
        return !wants_all(r) || !concerns || add_change(r, fact, 0, 0);
    }
    bool is_wanted = wants_all(r) || has_id(r->asked->pages, r->asked->n_pages, about.page);
    if (about.page != 0) {
        bool may = is_wanted && read_rights_to_page(access, pages_find(r->source, about.page));
        return may ? add_change(r, fact, about.page, about.person)
                   : add_for_pupils(r, fact, &about);
    }
    is_wanted = wants_all(r) || has_id(r->asked->pupils, r->asked->n_pupils, about.person);
    bool may = about.is_private ? read_rights_to_private(access, about.person)
        : about.person != 0     ? read_rights_to_person(access, READ_RIGHTS_ROSTER, about.person)
                                : read_rights_to_school(access);
    if (is_wanted && may) {
        return add_change(r, fact, 0, about.person);
    }
    if (changes_stored_lists(r, fact)) {
        return add_change(r, fact, 0, 0);
    }
    return fact->kind != KIND(SUBSTITUTION_SET) || add_for_pupils(r, fact, &about);
}

int reads_watch_changes(struct reading *reading, const Zhurnal__V1__WatchChangesRequest *request,
    uint64_t index, Zhurnal__V1__WatchChangesResponse *reply)
{
    struct response r = {
        .reading = reading, .source = &reading->source, .asked = request, .reply = reply};
    reply->index = index;
    bool ok = recorded_each(&reading->source, index, add_fact, &r);
    int failed = source_status(&reading->source);
    return failed != STATUS_OK ? failed : ok ? STATUS_OK : reading_no_memory(reading);
}

int reads_sum_changes(
    struct reading *reading, uint64_t after, Zhurnal__V1__GetAccessResponse *reply)
{
    struct source *source = &reading->source;
    const Zhurnal__V1__WatchChangesRequest all = ZHURNAL__V1__WATCH_CHANGES_REQUEST__INIT;
    Zhurnal__V1__WatchChangesResponse sum = ZHURNAL__V1__WATCH_CHANGES_RESPONSE__INIT;
    struct response r = {.reading = reading, .source = source, .asked = &all, .reply = &sum};
    /* The school's tree names its entries, so those of other schools are not read. */
    struct school_row row = {.school = source->facts.school};
    schools_read(source->facts.txn, source->reader->journal->schools.table, &row);
    const struct tree tree = {.txn = source->facts.txn,
        .table = source->reader->journal->tree,
        .school = row.school,
        .tail = &row.tree};
    uint64_t at = tree_size_at(&tree, after);
    bool is_few = row.tree.size - at <= SUMMED_ENTRIES_MAX;
    bool ok = true;
    for (; ok && is_few && at < row.tree.size; at++) {
        r.summed_index = tree_log_index(&tree, at);
        ok = r.summed_index != 0 && recorded_each(source, r.summed_index, add_fact, &r);
        is_few = sum.n_changes <= SUMMED_CHANGES_MAX && source->arena->used < SUMMED_BYTES_MAX;
    }
    reply->knows_changes = is_few;
    reply->changes = sum.changes;
    reply->n_changes = is_few ? sum.n_changes : 0;
    int failed = source_status(source);
    return failed != STATUS_OK ? failed : ok ? STATUS_OK : reading_no_memory(reading);
}
