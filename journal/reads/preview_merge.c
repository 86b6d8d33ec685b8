/* PreviewMerge: what a PersonsMerged would change, and what prevents it.
 *
 * The merge is added to facts in memory, which are never written. So the preview shows what
 * facts/merges.h will do, and has no copy of its rules. */
#include "journal/facts/accounts.h"
#include "journal/facts/guardians.h"
#include "journal/facts/merges.h"
#include "journal/facts/people.h"
#include "journal/model/pages.h"
#include "journal/reads/calls.h"
#include "journal/rules/records.h"
#include "proto/short_names.h"

#include <inttypes.h>

struct preview {
    struct source *source; /* The journal as it is. */
    struct facts after;    /* The journal as it would be after the merge. */
    uint64_t person, dropped;
    uint32_t today;
    Zhurnal__V1__PreviewMergeResponse *reply;
};

static bool add_merge(struct preview *p)
{
    const struct facts *now = &p->source->facts;
    struct fact merge;
    struct fact_rows rows;
    facts_init(&p->after, now->txn, now->table, now->arena, now->school);
    fact_clear(&merge);
    merge.index = source_index(p->source) + 1;
    merge.event = 1;
    merge.kind = KIND(PERSONS_MERGED);
    merge.merge.person = p->person;
    merge.merge.dropped = p->dropped;
    event_table_rows(now->school, &merge, &rows);
    return facts_add(&p->after, &merge, &rows, false);
}

/* ---- who reads which diary ---- */

static bool is_pupil(struct preview *p, uint64_t id)
{
    return facts_newest(&p->source->facts, ROW_PUPIL, id, KIND(PUPIL_ENROLLED)) != NULL;
}

static bool is_listed(
    Zhurnal__V1__DiaryAccess **list, size_t count, uint64_t reader, uint64_t pupil)
{
    for (size_t i = 0; i < count; i++) {
        if (list[i]->reader == reader && list[i]->pupil == pupil) {
            return true;
        }
    }
    return false;
}

static Zhurnal__V1__DiaryAccess *access_of(struct source *source, uint64_t reader, uint64_t pupil)
{
    Zhurnal__V1__DiaryAccess *access = source_new(source, &zhurnal__v1__diary_access__descriptor);
    if (access == NULL) {
        return NULL;
    }
    access->reader = reader;
    access->reader_name = source_person_name(source, reader);
    access->pupil = pupil;
    access->pupil_name = source_person_name(source, pupil);
    return access->reader_name != NULL && access->pupil_name != NULL ? access : NULL;
}

/* Notes whether the merge gives or takes access to a diary. The merged-away id gains none, because
 * nobody signs in with it any more. */
static bool compare_access(struct preview *p, uint64_t reader, uint64_t pupil)
{
    Zhurnal__V1__PreviewMergeResponse *reply = p->reply;
    bool before = guardians_is(&p->source->facts, reader, pupil, p->today);
    bool after = guardians_is(
        &p->after, merges_kept(&p->after, reader), merges_kept(&p->after, pupil), p->today);
    if (before == after || !is_pupil(p, pupil) || (after && reader == p->dropped) ||
        is_listed(reply->gains, reply->n_gains, reader, pupil) ||
        is_listed(reply->losses, reply->n_losses, reader, pupil)) {
        return true;
    }
    Zhurnal__V1__DiaryAccess *access = access_of(p->source, reader, pupil);
    return after ? SOURCE_ADD(p->source, reply, gains, access)
                 : SOURCE_ADD(p->source, reply, losses, access);
}

/* The merged person may be the pupil of a link, or its guardian. */
static bool read_access(struct preview *p)
{
    bool ok = true;
    FOR_EACH_GUARDIAN_EVER (link, &p->after, p->person, p->today) {
        ok = ok && compare_access(p, link.guardian, link.pupil) &&
            compare_access(p, link.guardian, p->dropped);
    }
    FOR_EACH_CHILD_EVER (link, &p->after, p->person, p->today) {
        ok = ok && compare_access(p, link.guardian, link.pupil) &&
            compare_access(p, p->dropped, link.pupil);
    }
    /* A pupil who can sign in gains access to the diary of the dropped id. */
    if (ok && accounts_of_person(&p->source->facts, p->person) != NULL && is_pupil(p, p->dropped) &&
        !is_listed(p->reply->gains, p->reply->n_gains, p->person, p->dropped)) {
        Zhurnal__V1__DiaryAccess *access = access_of(p->source, p->person, p->dropped);
        ok = SOURCE_ADD(p->source, p->reply, gains, access);
    }
    return ok;
}

/* ---- records ---- */

static bool shares_cell(struct preview *p, const struct fact *mark)
{
    FOR_EACH_FACT (other, &p->source->facts, ROW_LESSON, mark->mark.lesson, KIND(MARK_SET)) {
        if (other->mark.pupil == p->person && other->mark.work == mark->mark.work &&
            other->slot == mark->slot) {
            return true;
        }
    }
    return false;
}

static bool count_record(void *arg, const struct fact *fact)
{
    struct preview *p = arg;
    if (fact->kind == KIND(MARK_SET)) {
        p->reply->marks++;
        p->reply->shared_cells += shares_cell(p, fact);
    } else if (fact->kind == KIND(ATTENDANCE_TAKEN)) {
        p->reply->absences +=
            fact->attendance.code == ZHURNAL__V1__ATTENDANCE_CODE__ATTENDANCE_CODE_ABSENT;
    } else if (fact->kind != KIND(COMMENT_ADDED) && fact->kind != KIND(HOMEWORK_HANDED_IN)) {
        p->reply->marks += fact->final.of_lessons;
        p->reply->final_marks += fact_is_final_mark(fact);
    }
    return true;
}

static bool add_final_mark(void *arg, const struct fact *fact)
{
    struct preview *p = arg;
    Zhurnal__V1__SubjectPeriod *two =
        source_new(p->source, &zhurnal__v1__subject_period__descriptor);
    if (!SOURCE_ADD(p->source, p->reply, two_final_marks, two)) {
        return false;
    }
    two->subject = fact->final.subject;
    two->subject_name = source_subject_name(p->source, fact->final.subject);
    two->period = fact->final.period;
    return two->subject_name != NULL;
}

static bool add_locked(void *arg, const struct fact *opened, const struct fact *period)
{
    struct preview *p = arg;
    Zhurnal__V1__PagePeriod *locked = source_new(p->source, &zhurnal__v1__page_period__descriptor);
    if (!SOURCE_ADD(p->source, p->reply, locked, locked)) {
        return false;
    }
    locked->page = pages_summary(
        p->source, opened, (struct day_span){period->period.first_day, period->period.last_day});
    locked->period = period->period.period;
    return locked->page != NULL;
}

static bool read_locked(struct preview *p)
{
    struct validation j = {
        .facts = &p->source->facts, .level = JOURNAL_LEVEL_MAX, .today = p->today};
    return records_locked(&j, p->person, p->dropped, add_locked, p);
}

/* ---- the call ---- */

static bool read_changes(struct preview *p)
{
    struct facts *now = &p->source->facts;
    if (!add_merge(p)) {
        return false;
    }
    const struct fact *enrolled = people_enrolment(&p->after, p->person, p->today);
    p->reply->class_id = enrolled != NULL ? enrolled->move.to : 0;
    p->reply->password_ends = accounts_of_person(now, p->dropped) != NULL;
    return read_access(p) && records_of_lessons(now, p->dropped, count_record, p) &&
        records_of_periods(now, p->dropped, count_record, p) &&
        records_clashing(now, p->person, p->dropped, add_final_mark, p);
}

static bool is_there(struct source *source, uint64_t id)
{
    return merges_dropping(&source->facts, id) == NULL &&
        facts_newest(&source->facts, ROW_PERSON, id, KIND(PERSON_REGISTERED)) != NULL;
}

int reads_preview_merge(struct reading *reading, const void *request, void *reply)
{
    const Zhurnal__V1__PreviewMergeRequest *asked = request;
    struct preview p = {.source = &reading->source,
        .person = asked->person,
        .dropped = asked->dropped,
        .today = reading->access.today,
        .reply = reply};
    if (!read_rights_to_all(&reading->access, READ_RIGHTS_ROSTER)) {
        return reading_refuse(reading);
    }
    bool is_merged = merges_dropping(&p.source->facts, p.dropped) != NULL &&
        merges_kept(&p.source->facts, p.dropped) == p.person;
    if (!is_merged && (!is_there(p.source, p.person) || !is_there(p.source, p.dropped))) {
        return error_set(reading->err, STATUS_NOT_FOUND,
            "no person %" PRIu64 " in school %" PRIu64 ": take both ids from ListPersons",
            is_there(p.source, p.person) ? p.dropped : p.person, p.source->facts.school);
    }
    if (p.person == p.dropped) {
        return error_set(
            reading->err, STATUS_INVALID, "person and dropped must be two different ids");
    }
    return (is_merged || read_changes(&p)) && read_locked(&p) ? STATUS_OK
                                                              : reading_no_memory(reading);
}
