/* ListAbsences: the absences that families have reported to the school.
 *
 * Reports are about a child's health, so each reader gets only what he needs. A page's teachers get
 * the days. The office also gets who has reported them, and whether the school has answered. The
 * family and the class teacher get the reason. Only the author and the class teacher get the
 * text. */
#include "base/civil_day.h"
#include "journal/facts/days.h"
#include "journal/facts/guardians.h"
#include "journal/facts/merges.h"
#include "journal/facts/people.h"
#include "journal/model/pages.h"
#include "journal/model/schedule.h"
#include "journal/reads/calls.h"
#include "journal/rules/deadlines.h"
#include "journal/rules/lessons.h"
#include "proto/short_names.h"

#define OF(name) ZHURNAL__V1__LIST_ABSENCES_REQUEST__OF_##name

/* How many days after a report to search for a lesson. No school holidays are longer. */
enum { WAITING_DAYS_MAX = 120 };

struct listing {
    struct reading *reading;
    struct source *source;
    uint32_t today, from_day;
    const struct fact *opened; /* The requested page, or NULL. */
    struct bells bells;
    Zhurnal__V1__ListAbsencesResponse *reply;
};

/* ---- the school's answer ---- */

static const struct fact *find_answer(struct listing *l, const struct fact *report)
{
    const struct fact *found = NULL;
    FOR_EACH_FACT (
        fact, &l->source->facts, ROW_PERSON, report->excuse.pupil, KIND(ABSENCE_EXCUSED)) {
        const uint32_t from = fact->excuse.from_day;
        const uint32_t to = fact->excuse.to_day != 0 ? fact->excuse.to_day : READING_LAST_DAY;
        const bool answers = fact->index > report->index
            ? from <= report->excuse.to_day && to >= report->excuse.from_day
            : from <= report->excuse.from_day && to >= report->excuse.to_day &&
                fact->excuse.reason == report->excuse.reason;
        found = answers && (found == NULL || fact->index >= found->index) ? fact : found;
    }
    return found;
}

static bool put_answer(struct listing *l, const struct fact *fact, Zhurnal__V1__AbsenceReport *out)
{
    Zhurnal__V1__AbsenceAnswer *answer =
        source_new(l->source, &zhurnal__v1__absence_answer__descriptor);
    if (answer == NULL) {
        return false;
    }
    answer->from_day = fact->excuse.from_day;
    answer->to_day = fact->excuse.to_day;
    answer->absence_reason = (Zhurnal__V1__AbsenceReason)fact->excuse.reason;
    answer->recorded_at_ms = fact->recorded_at_ms;
    answer->author_name = source_person_name(l->source, fact->author);
    out->answer = answer;
    return answer->author_name != NULL;
}

static bool put_overdue(struct listing *l, const struct fact *fact, Zhurnal__V1__AbsenceReport *out)
{
    const uint32_t told = deadlines_day_at(&l->source->facts, fact->recorded_at_ms);
    struct page_list pages = {0};
    if (!pages_of_pupil(l->source, out->pupil, (struct day_span){told, l->today}, &pages)) {
        return false;
    }
    for (int i = 1; i <= WAITING_DAYS_MAX && civil_day_add(told, i) < l->today; i++) {
        for (size_t k = 0; k < pages.n_at; k++) {
            struct schedule schedule = {
                .source = l->source, .bells = &l->bells, .opened = pages.at[k]->opened};
            struct schedule_day lessons;
            if (!schedule_read_day(&schedule, civil_day_add(told, i), &lessons)) {
                return false;
            }
            if (lessons.n_at > 0) {
                out->overdue = true;
                return true;
            }
        }
    }
    return true;
}

/* ---- reports ---- */

static bool put_health(struct listing *l, const struct fact *fact, Zhurnal__V1__AbsenceReport *out)
{
    const struct read_rights *access = &l->reading->access;
    const bool is_family = read_rights_as_family(access, out->pupil);
    const bool reads_text = read_rights_as_class_teacher(access, out->class_id) ||
        (is_family && fact->author == access->person);
    if (is_family || reads_text) {
        out->absence_reason = (Zhurnal__V1__AbsenceReason)fact->excuse.reason;
    }
    const Zhurnal__V1__Event *event = reads_text ? source_event(l->source, fact) : NULL;
    if (event != NULL && event->kind_case == KIND(ABSENCE_REPORTED)) {
        out->text = source_stated_part(
            l->source, fact, event->absence_reported->text_part, &out->text_state);
    }
    return out->text != NULL;
}

/* A family is not shown the name of a parent whose guardian link is closed. */
static bool names_author(struct listing *l, const struct fact *fact)
{
    const struct read_rights *access = &l->reading->access;
    return !read_rights_as_family(access, fact->excuse.pupil) ||
        !guardians_is_closed(
            guardians_link(access->facts, fact->author, fact->excuse.pupil, access->today).state);
}

static bool add_report(struct listing *l, const struct fact *fact)
{
    struct source *source = l->source;
    Zhurnal__V1__AbsenceReport *out = source_new(source, &zhurnal__v1__absence_report__descriptor);
    if (!SOURCE_ADD(source, l->reply, reports, out)) {
        return false;
    }
    out->pupil = fact->excuse.pupil;
    out->from_day = fact->excuse.from_day;
    out->to_day = fact->excuse.to_day;
    if (l->opened != NULL) {
        return true;
    }
    const struct fact *enrolled = people_enrolment(&source->facts, out->pupil, l->today);
    const struct fact *answer = find_answer(l, fact);
    if (enrolled != NULL) {
        out->class_id = enrolled->move.to;
        out->class_name = source_class_name(source, out->class_id);
    }
    out->pupil_name = source_person_name(source, out->pupil);
    out->ref = source_ref(source, fact);
    out->day = fact->day;
    out->recorded_at_ms = fact->recorded_at_ms;
    if (names_author(l, fact)) {
        out->author = fact->author;
        out->author_name = source_person_name(source, fact->author);
    }
    return out->class_name != NULL && out->pupil_name != NULL && out->ref != NULL &&
        out->author_name != NULL && put_health(l, fact, out) &&
        (answer != NULL ? put_answer(l, answer, out) : put_overdue(l, fact, out));
}

static bool add_reports(struct listing *l, uint64_t pupil)
{
    struct facts_walk walk;
    struct fact_row row;
    struct fact_list list;
    bool ok = true;
    facts_walk_open(&walk, &l->source->facts, ROW_MESSAGES, pupil,
        fact_month(civil_day_add(l->from_day, -ABSENCES_AHEAD_DAYS)));
    while (ok && facts_walk_next(&walk, &row, &list)) {
        FOR_EACH_FACT_IN (fact, &l->source->facts, list, KIND(ABSENCE_REPORTED)) {
            ok = ok && (fact->excuse.to_day < l->from_day || add_report(l, fact));
        }
    }
    facts_walk_close(&walk);
    return ok;
}

/* ---- today's roll calls ---- */

static bool add_roll_call(struct listing *l, uint64_t pupil, const struct fact *held, bool *missed)
{
    const struct fact_list list =
        facts_with_history(&l->source->facts, ROW_LESSON, held->lesson.lesson, 0);
    if (facts_newest_in(&l->source->facts, list, KIND(ATTENDANCE_TAKEN)) == NULL) {
        return true;
    }
    Zhurnal__V1__PupilRollCall *call =
        source_new(l->source, &zhurnal__v1__pupil_roll_call__descriptor);
    if (!SOURCE_ADD(l->source, l->reply, roll_calls, call)) {
        return false;
    }
    call->pupil = pupil;
    call->day = held->day;
    call->slot = held->slot;
    FOR_EACH_FACT_IN (fact, &l->source->facts, list, KIND(ATTENDANCE_TAKEN)) {
        if (fact->attendance.pupil == pupil) {
            call->absent =
                fact->attendance.code == ZHURNAL__V1__ATTENDANCE_CODE__ATTENDANCE_CODE_ABSENT;
        }
    }
    *missed = *missed || call->absent;
    return true;
}

static bool add_roll_calls(struct listing *l, uint64_t pupil)
{
    const size_t before = l->reply->n_roll_calls;
    struct page_list pages = {0};
    bool missed = false;
    bool ok = pages_of_pupil(l->source, pupil, (struct day_span){l->today, l->today}, &pages);
    for (size_t i = 0; ok && i < pages.n_at; i++) {
        if (!pages_counts_absences(l->source, pages.at[i]->opened)) {
            continue;
        }
        FOR_EACH_FACT_IN (fact, &l->source->facts,
            days_on(&l->source->facts, pages.at[i]->opened->page.page, l->today),
            KIND(LESSON_HELD)) {
            ok = ok && add_roll_call(l, pupil, fact, &missed);
        }
    }
    l->reply->n_roll_calls = missed ? l->reply->n_roll_calls : before;
    return ok;
}

/* ---- the pupils of a page, a class or the school ---- */

static bool add_page(struct listing *l)
{
    struct pupil_ids ids = {0};
    bool ok = pages_pupils_ever(l->source, l->opened, &ids);
    for (size_t i = 0; ok && i < ids.count; i++) {
        ok = people_on_page(&l->source->facts, l->opened, ids.at[i], l->today) == NULL ||
            (add_reports(l, ids.at[i]) && add_roll_calls(l, ids.at[i]));
    }
    return ok;
}

static bool add_class(struct listing *l, uint64_t class_id, bool with_roll_calls)
{
    struct facts *facts = &l->source->facts;
    struct pupil_ids ids = {0};
    bool ok =
        pages_pupils_of_row(l->source, facts_with_history(facts, ROW_CLASS, class_id, 0), &ids);
    for (size_t i = 0; ok && i < ids.count; i++) {
        const struct fact *enrolled = people_enrolment(facts, ids.at[i], l->today);
        ok = enrolled == NULL || enrolled->move.to != class_id ||
            (add_reports(l, ids.at[i]) && (!with_roll_calls || add_roll_calls(l, ids.at[i])));
    }
    return ok;
}

/* Adds the reports of all classes. Past years are skipped: their classes have no pupils today. */
static bool add_school(struct listing *l)
{
    struct facts *facts = &l->source->facts;
    bool ok = true;
    FOR_EACH_FACT (year, facts, ROW_YEARS, 0, KIND(SCHOOL_YEAR_OPENED)) {
        if (year->year.last_day < l->from_day) {
            continue;
        }
        FOR_EACH_FACT (formed, facts, ROW_NAMED_BY, year->year.year, KIND(CLASS_FORMED)) {
            ok = ok && add_class(l, formed->class_formed.class_id, false);
        }
    }
    return ok;
}

static bool may_read(struct listing *l, const Zhurnal__V1__ListAbsencesRequest *asked)
{
    const struct read_rights *access = &l->reading->access;
    switch ((int)asked->of_case) {
    case OF(PUPIL):
        return read_rights_as_family(access, merges_kept(access->facts, asked->pupil)) ||
            (read_rights_to_anything(access, READ_RIGHTS_CLASS) &&
                read_rights_to_person(
                    access, READ_RIGHTS_DIARY, merges_kept(access->facts, asked->pupil)));
    case OF(CLASS_ID):
        return read_rights_to_class(access, asked->class_id);
    case OF(PAGE):
        return read_rights_to_page(access, l->opened);
    default:
        return read_rights_to_all(access, READ_RIGHTS_CLASS);
    }
}

static bool add_all(struct listing *l, const Zhurnal__V1__ListAbsencesRequest *asked)
{
    switch ((int)asked->of_case) {
    case OF(PUPIL):
        return add_reports(l, merges_kept(&l->source->facts, asked->pupil));
    case OF(CLASS_ID):
        return add_class(l, asked->class_id, true);
    case OF(PAGE):
        return l->opened == NULL || add_page(l);
    default:
        return add_school(l);
    }
}

int reads_list_absences(struct reading *reading, const void *request, void *reply)
{
    const Zhurnal__V1__ListAbsencesRequest *asked = request;
    struct listing l = {.reading = reading,
        .source = &reading->source,
        .today = reading->access.today,
        .from_day = asked->from_day != 0 ? asked->from_day : reading->access.today,
        .opened = asked->of_case == OF(PAGE) ? pages_find(&reading->source, asked->page) : NULL,
        .reply = reply};
    if (!may_read(&l, asked)) {
        return reading_refuse(reading);
    }
    if (!civil_day_exists(l.from_day) || l.from_day < RANGES_FIRST_DAY) {
        return error_set(
            reading->err, STATUS_INVALID, "from_day must be a day such as 20261123, or 0");
    }
    return bells_open(&l.bells, l.source) && add_all(&l, asked) ? STATUS_OK
                                                                : reading_no_memory(reading);
}
