/* GetYearResults: each pupil of a school year, with debts, the council's decision, and where the
 * pupil has gone. */
#include "journal/facts/merges.h"
#include "journal/facts/people.h"
#include "journal/model/debts.h"
#include "journal/reads/calls.h"
#include "journal/reads/proposals.h"
#include "journal/rules/locks.h"
#include "proto/codec/encode.h"
#include "proto/short_names.h"
#include "proto/words/collate.h"
#include "proto/words/promotion.h"
#include "proto/words/words.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define PLACE(name) ZHURNAL__V1__PUPIL_PLACE__PUPIL_PLACE_##name

struct response {
    const Zhurnal__V1__GetYearResultsRequest *asked;
    Zhurnal__V1__GetYearResultsResponse *reply;
    struct source *source;
    struct debts_year year;
    uint32_t top_grade;
    bool own_pages; /* A teacher gets only the debts on the pages that he reads. */
};

/* ---- where the pupil is ---- */

static const struct fact *find_year(struct source *source, uint64_t year)
{
    return pages_year(source, &(struct fact){.page.year = year});
}

/* Returns the first day of the school year of the class that the move leads to, or 0. */
static uint32_t year_entered(struct source *source, const struct fact *move)
{
    const struct fact *formed = move != NULL
        ? facts_first(&source->facts, ROW_CLASS, move->move.to, KIND(CLASS_FORMED))
        : NULL;
    const struct fact *year = formed != NULL ? find_year(source, formed->class_formed.year) : NULL;
    return year != NULL ? year->year.first_day : 0;
}

/* The facts that have brought the pupil into the year's class, into the next year's, and out of the
 * school. Each may be NULL. */
struct way {
    const struct fact *own, *next, *left;
};

static struct way find_way(const struct response *r, uint64_t pupil)
{
    struct facts *facts = &r->source->facts;
    const struct fact_list list = facts_with_history(facts, ROW_PUPIL, pupil, 0);
    const uint32_t begins = r->year.opened->year.first_day;
    const uint32_t ends = r->year.opened->year.last_day;
    const struct fact *at_end = people_enrolment_in(facts, list, ends);
    struct way way = {.own = year_entered(r->source, at_end) == begins ? at_end : NULL};
    uint32_t next_begins = UINT32_MAX;
    FOR_EACH_FACT_IN (fact, facts, list, ANY_KIND) {
        if (fact->kind == KIND(PUPIL_LEFT) && (way.left == NULL || fact->day >= way.left->day)) {
            way.left = fact;
        }
        if (fact->day <= ends || people_enrolment_in(facts, list, fact->day) != fact) {
            continue;
        }
        const uint32_t entered = year_entered(r->source, fact);
        if (entered == begins && way.own == NULL) {
            way.own = fact;
        } else if (entered > begins &&
            (way.next == NULL || entered < next_begins ||
                (entered == next_begins && fact->day >= way.next->day))) {
            way.next = fact;
            next_begins = entered;
        }
    }
    way.left = people_enrolment_in(facts, list, UINT32_MAX) == NULL ? way.left : NULL;
    return way;
}

/* The council's screens of release 0.4.0 fail on a reason that their portal does not know. So
 * family education is given as another reason, and has a field of its own. */
static void put_leaving(struct source *source, const struct fact *fact,
    const Zhurnal__V1__PupilLeft *left, Zhurnal__V1__PupilYear *row)
{
    row->to_family_education =
        left->leaving_reason == ZHURNAL__V1__LEAVING_REASON__LEAVING_REASON_FAMILY_EDUCATION;
    row->leaving_reason = row->to_family_education
        ? ZHURNAL__V1__LEAVING_REASON__LEAVING_REASON_OTHER
        : left->leaving_reason;
    row->destination =
        source_stated_part(source, fact, left->destination_part, &row->destination_state);
}

static void put_order(struct source *source, const struct fact *fact, Zhurnal__V1__PupilYear *row)
{
    const Zhurnal__V1__Event *event = source_event(source, fact);
    row->day = fact->day;
    if (event->kind_case == KIND(PUPIL_MOVED)) {
        row->order_number = event->pupil_moved->order_number;
    } else if (event->kind_case == KIND(PUPIL_ENROLLED)) {
        row->order_number = event->pupil_enrolled->order_number;
    } else if (event->kind_case == KIND(PUPIL_LEFT)) {
        row->order_number = event->pupil_left->order_number;
        put_leaving(source, fact, event->pupil_left, row);
    }
}

static void put_place(struct response *r, struct way way, Zhurnal__V1__PupilYear *row)
{
    const struct fact *now =
        people_enrolment(&r->source->facts, row->pupil, r->year.reading->access.today);
    if (now != NULL) {
        row->class_name_today = source_class_name(r->source, now->move.to);
    }
    if (way.next != NULL) {
        row->place = PLACE(NEXT_CLASS);
        row->next_class_id = way.next->move.to;
        row->next_class_name = source_class_name(r->source, way.next->move.to);
        put_order(r->source, way.next, row);
    } else if (way.left != NULL) {
        row->place = PLACE(LEFT);
        put_order(r->source, way.left, row);
    } else if (row->decided != NULL &&
        row->decided->decision == YEAR_DECISION(EXAMS_IN_SEPTEMBER)) {
        row->place = PLACE(EXAMS);
    } else {
        bool has_class = row->decided != NULL && row->decided->next_class[0] != '\0';
        row->place = has_class ? PLACE(WAITING) : PLACE(UNDECIDED);
    }
}

/* ---- decisions ---- */

static Zhurnal__V1__YearDecided *decision_of(struct source *source, const struct fact *fact)
{
    const Zhurnal__V1__Event *event = fact != NULL ? source_event(source, fact) : NULL;
    return event != NULL && event->kind_case == KIND(YEAR_DECIDED) ? event->year_decided : NULL;
}

static const char *protocol_of(struct source *source, const struct fact *fact)
{
    const Zhurnal__V1__YearDecided *decided = decision_of(source, fact);
    return decided != NULL ? decided->protocol_number : "";
}

static bool is_later(const struct fact *a, const struct fact *b)
{
    if (a->day != b->day) {
        return a->day > b->day;
    }
    return a->index != b->index ? a->index > b->index : a->event > b->event;
}

/* Whether no later decision is about the same matter: the exams of that year, or its end. With
 * in_protocol, only decisions in the same minutes of the council count. */
static bool is_last_word(
    struct source *source, struct fact_list list, const struct fact *fact, bool in_protocol)
{
    FOR_EACH_FACT_IN (other, &source->facts, list, KIND(YEAR_DECIDED)) {
        if (other->decided.year == fact->decided.year &&
            promotion_is_admission(other->decided.decision) ==
                promotion_is_admission(fact->decided.decision) &&
            is_later(other, fact) &&
            (!in_protocol || strcmp(protocol_of(source, other), protocol_of(source, fact)) == 0)) {
            return false;
        }
    }
    return true;
}

static bool put_decisions(struct response *r, Zhurnal__V1__PupilYear *row)
{
    const struct fact_list list = facts_with_history(&r->source->facts, ROW_PERSON, row->pupil, 0);
    bool has_condition = false;
    bool ok = true;
    FOR_EACH_FACT_IN (fact, &r->source->facts, list, KIND(YEAR_DECIDED)) {
        if (!ok || fact->decided.year != r->asked->year) {
            continue;
        }
        Zhurnal__V1__YearDecided *decided = decision_of(r->source, fact);
        if (is_last_word(r->source, list, fact, false)) {
            *(promotion_is_admission(fact->decided.decision) ? &row->admission : &row->decided) =
                decided;
        } else if (protocol_of(r->source, fact)[0] != '\0' &&
            is_last_word(r->source, list, fact, true)) {
            ok = SOURCE_ADD(r->source, row, superseded, decided);
        }
        has_condition = has_condition || fact->decided.decision == YEAR_DECISION(CONDITIONAL);
    }
    row->was_conditional = has_condition && row->decided != NULL &&
        row->decided->decision != YEAR_DECISION(CONDITIONAL);
    return ok;
}

/* ---- debts of earlier years ---- */

static bool add_debts_of(struct response *r, const struct fact *opened, Zhurnal__V1__PupilYear *row)
{
    struct facts *facts = &r->source->facts;
    struct response then = *r;
    then.year.opened = opened;
    then.year.closed = locks_find_closing(facts, opened->year.year);
    const struct fact *move = find_way(&then, row->pupil).own;
    const struct fact *formed =
        move != NULL ? facts_first(facts, ROW_CLASS, move->move.to, KIND(CLASS_FORMED)) : NULL;
    if (formed == NULL) {
        return true;
    }
    Zhurnal__V1__PupilYear old = {.pupil = row->pupil, .grade = formed->class_formed.grade};
    bool ok = debts_add(&then.year, &old, r->own_pages);
    for (size_t i = 0; ok && i < old.n_debts; i++) {
        const Zhurnal__V1__Event *event = source_event(r->source, opened);
        old.debts[i]->year = opened->year.year;
        if (event->kind_case == KIND(SCHOOL_YEAR_OPENED)) {
            old.debts[i]->year_label = event->school_year_opened->label;
        }
        ok = SOURCE_ADD(r->source, row, earlier_debts, old.debts[i]);
    }
    return ok;
}

static bool add_earlier_debts(struct response *r, Zhurnal__V1__PupilYear *row)
{
    const struct fact_list list = facts_with_history(&r->source->facts, ROW_PERSON, row->pupil, 0);
    bool ok = true;
    FOR_EACH_FACT_IN (fact, &r->source->facts, list, KIND(YEAR_DECIDED)) {
        if (!ok || fact->decided.decision != YEAR_DECISION(CONDITIONAL) ||
            !is_last_word(r->source, list, fact, false)) {
            continue;
        }
        const struct fact *opened = find_year(r->source, fact->decided.year);
        if (opened != NULL && opened->year.first_day < r->year.opened->year.first_day) {
            ok = add_debts_of(r, opened, row);
        }
    }
    return ok;
}

static bool has_earlier_debt(const Zhurnal__V1__PupilYear *row)
{
    bool found = false;
    for (size_t i = 0; i < row->n_earlier_debts; i++) {
        found = found || !row->earlier_debts[i]->settled;
    }
    return found;
}

/* ---- the proposal ---- */

/* Adds the overall marks that the pupil should get on some page, but that are not recorded. */
static bool add_missing_overall(struct response *r, Zhurnal__V1__PupilYear *row)
{
    const uint64_t year = r->year.opened->year.year;
    const uint32_t today = r->year.reading->access.today;
    struct period_list periods = {0};
    struct subject_list subjects = {0};
    struct overall_pupil way;
    struct overall overall;
    bool ok = results_periods(
        r->source, (struct day_span){0, READING_LAST_DAY}, year, (uint8_t)row->grade, &periods);
    const struct fact *period = ok ? proposals_period(&periods) : NULL;
    if (period == NULL) {
        return ok;
    }
    const uint32_t day = period->period.last_day < today ? period->period.last_day : today;
    overall_open(&way, &r->source->facts, row->pupil, year, (uint8_t)row->grade);
    ok = proposals_subjects(r->source, &subjects);
    for (size_t i = 0; ok && i < subjects.n_at; i++) {
        const uint64_t subject = subjects.at[i]->subject.subject;
        const struct fact *opened =
            pages_find(r->source, overall_page_of(&way, subject, way.grade));
        if (opened == NULL || overall_carrier(way.courses, subject) != subject ||
            overall_final(&way, subject, period->period.period) != NULL) {
            continue;
        }
        overall_propose(&way, subject, &overall);
        if (overall.term_count > 0) {
            Zhurnal__V1__PageSummary *page =
                pages_summary(r->source, opened, (struct day_span){day, day});
            ok = SOURCE_ADD(r->source, row, missing_overall, page);
        }
    }
    pages_sort(row->missing_overall, ok ? row->n_missing_overall : 0);
    return ok;
}

/* Graduation needs all overall marks. They are checked only while the pupil's future is open. */
static bool propose_graduation(struct response *r, Zhurnal__V1__PupilYear *row)
{
    const bool waits =
        row->place == PLACE(EXAMS) || (row->place == PLACE(UNDECIDED) && row->decided == NULL);
    const bool ok = !waits || add_missing_overall(r, row);
    if (row->n_missing_overall == 0) {
        row->proposal = YEAR_DECISION(GRADUATED);
    }
    return ok;
}

static bool propose(struct response *r, const struct fact *formed, Zhurnal__V1__PupilYear *row)
{
    const Zhurnal__V1__Event *event = source_event(r->source, formed);
    bool has_debt = false;
    bool fails_year = false;
    for (size_t i = 0; i < row->n_debts; i++) {
        const bool is_of_year =
            row->debts[i]->period_kind == ZHURNAL__V1__PERIOD_KIND__PERIOD_KIND_YEAR;
        has_debt = has_debt || !row->debts[i]->settled;
        fails_year = fails_year || (is_of_year && !row->debts[i]->settled);
    }
    row->final_grade = promotion_has_exams(row->grade, r->top_grade);
    if (!row->final_grade && event->kind_case == KIND(CLASS_FORMED)) {
        char name[WORDS_NAME_SIZE];
        (void)snprintf(
            name, sizeof name, "%" PRIu32 "%s", row->grade + 1, event->class_formed->letter);
        row->proposed_class = source_copy(r->source, words_cut(name));
    }
    if (row->n_missing > 0 || has_earlier_debt(row)) {
        return true;
    }
    if (row->final_grade) {
        row->proposed_admission =
            fails_year ? YEAR_DECISION(NOT_ADMITTED) : YEAR_DECISION(ADMITTED);
        const bool is_barred =
            row->admission != NULL && row->admission->decision == YEAR_DECISION(NOT_ADMITTED);
        if (!has_debt && !is_barred) {
            return propose_graduation(r, row);
        }
        row->proposal = YEAR_DECISION(EXAMS_IN_SEPTEMBER);
    } else if (!has_debt) {
        row->proposal = YEAR_DECISION(PROMOTED);
    } else if (promotion_may_be_conditional(row->grade, r->top_grade)) {
        row->proposal = YEAR_DECISION(CONDITIONAL);
    }
    return true;
}

/* ---- pupils ---- */

/* Leaves row->pupil 0 if the answer does not list the pupil in this class. */
static bool read_pupil(
    struct response *r, const struct fact *formed, uint64_t pupil, Zhurnal__V1__PupilYear *row)
{
    const struct way way = find_way(r, pupil);
    if (way.own == NULL || way.own->move.to != formed->class_formed.class_id) {
        return true;
    }
    row->pupil = pupil;
    row->class_id = formed->class_formed.class_id;
    row->grade = formed->class_formed.grade;
    bool ok = debts_add(&r->year, row, r->own_pages) && add_earlier_debts(r, row) &&
        (r->own_pages || put_decisions(r, row));
    const bool is_conditional =
        row->decided != NULL && row->decided->decision == YEAR_DECISION(CONDITIONAL);
    if ((r->own_pages || r->asked->debts_only) && row->n_debts + row->n_earlier_debts == 0 &&
        !is_conditional) {
        row->pupil = 0;
        return ok;
    }
    row->class_name = source_class_name(r->source, row->class_id);
    if (ok && !r->own_pages) {
        put_place(r, way, row);
        ok = debts_add_missing(&r->year, row) && propose(r, formed, row);
    }
    return ok && r->source->arena->status == STATUS_OK;
}

/* The final marks of all years of a whole school would fill the arena. So each pupil is read in an
 * arena of his own, and only his row is copied. */
static bool add_pupil(struct response *r, const struct fact *formed, uint64_t pupil)
{
    Zhurnal__V1__PupilYear row = ZHURNAL__V1__PUPIL_YEAR__INIT;
    struct arena arena;
    struct reading reading = *r->year.reading;
    struct response own = *r;
    struct bytes encoded;
    arena_init(&arena, r->source->arena->limit);
    source_init(&reading.source, r->source->reader, r->source->facts.school, r->source->facts.as_of,
        &arena);
    own.source = &reading.source;
    own.year.reading = &reading;
    bool ok = read_pupil(&own, formed, pupil, &row);
    r->year.changed_marks = own.year.changed_marks;
    if (ok && row.pupil != 0) {
        Zhurnal__V1__PupilYear *copy = encode_message(&row.base, &arena, &encoded)
            ? zhurnal__v1__pupil_year__unpack(
                  &r->source->arena->allocator, encoded.size, encoded.data)
            : NULL;
        ok = SOURCE_ADD(r->source, r->reply, pupils, copy);
        if (ok) { /* Use the answer's source, so an entry with all names is read once. */
            copy->name = source_stated_name(r->source, pupil, &copy->name_state);
            ok = copy->name != NULL;
        }
    }
    arena_reset(&arena);
    return ok;
}

static bool add_class(struct response *r, const struct fact *formed)
{
    struct facts *facts = &r->source->facts;
    const uint64_t wanted = merges_kept(facts, r->asked->pupil);
    struct pupil_ids ids;
    bool ok = pages_pupils_of_row(
        r->source, facts_with_history(facts, ROW_CLASS, formed->class_formed.class_id, 0), &ids);
    for (size_t i = 0; ok && i < ids.count; i++) {
        ok = (wanted != 0 && ids.at[i] != wanted) || add_pupil(r, formed, ids.at[i]);
    }
    return ok;
}

static int by_class_and_name(const void *left, const void *right)
{
    const Zhurnal__V1__PupilYear *a = *(Zhurnal__V1__PupilYear *const *)left;
    const Zhurnal__V1__PupilYear *b = *(Zhurnal__V1__PupilYear *const *)right;
    int order = (int)a->grade - (int)b->grade;
    order = order != 0 ? order : collate(a->class_name, b->class_name);
    order = order != 0 ? order : collate(a->name, b->name);
    return order != 0 ? order : (a->pupil > b->pupil) - (a->pupil < b->pupil);
}

static bool add_classes(struct response *r)
{
    const struct fact_list list =
        facts_with_history(&r->source->facts, ROW_NAMED_BY, r->asked->year, 0);
    bool ok = true;
    FOR_EACH_FACT_IN (fact, &r->source->facts, list, KIND(CLASS_FORMED)) {
        if (fact->class_formed.grade > r->top_grade) {
            r->top_grade = fact->class_formed.grade;
        }
    }
    FOR_EACH_FACT_IN (fact, &r->source->facts, list, KIND(CLASS_FORMED)) {
        if (ok && (r->asked->class_id == 0 || r->asked->class_id == fact->class_formed.class_id)) {
            ok = add_class(r, fact);
        }
    }
    if (ok && r->reply->n_pupils > 1) {
        qsort(r->reply->pupils, r->reply->n_pupils, sizeof *r->reply->pupils, by_class_and_name);
    }
    return ok;
}

/* ---- the call ---- */

static uint64_t year_after(struct source *source, const struct fact *year)
{
    const struct fact *next = NULL;
    FOR_EACH_FACT (fact, &source->facts, ROW_YEARS, 0, KIND(SCHOOL_YEAR_OPENED)) {
        if (fact->year.first_day > year->year.first_day &&
            (next == NULL || fact->year.first_day < next->year.first_day)) {
            next = fact;
        }
    }
    return next != NULL ? next->year.year : 0;
}

int reads_get_year_results(struct reading *reading, const void *request, void *reply)
{
    const Zhurnal__V1__GetYearResultsRequest *asked = request;
    const struct read_rights *access = &reading->access;
    struct response r = {
        .asked = asked, .reply = reply, .source = &reading->source, .year.reading = reading};
    const bool is_of_school = asked->pupil == 0 && asked->class_id == 0;
    r.own_pages = !read_rights_to_all(access, READ_RIGHTS_CLASS) &&
        (asked->class_id == 0 || !read_rights_to_class(access, asked->class_id)) &&
        (asked->pupil == 0 || !reading_may_read_person(reading, READ_RIGHTS_DIARY, asked->pupil));
    if (r.own_pages && (!is_of_school || !read_rights_to_anything(access, READ_RIGHTS_PAGE))) {
        return reading_refuse(reading);
    }
    r.year.opened = find_year(r.source, asked->year);
    if (r.year.opened == NULL) {
        return error_set(
            reading->err, STATUS_NOT_FOUND, "there is no such school year: GetSchool lists them");
    }
    r.year.closed = locks_find_closing(&r.source->facts, asked->year);
    if (!add_classes(&r)) {
        return reading_no_memory(reading);
    }
    r.reply->next_year = year_after(r.source, r.year.opened);
    r.reply->closed_at_ms = r.year.closed != NULL ? r.year.closed->recorded_at_ms : 0;
    r.reply->changed_marks = r.own_pages ? 0 : r.year.changed_marks;
    return STATUS_OK;
}
