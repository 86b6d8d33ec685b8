/* GetSchool: the data that changes a few times a year, as its events were recorded. */
#include "journal/facts/department.h"
#include "journal/model/quote.h"
#include "journal/reads/calls.h"
#include "journal/reads/card_answers.h"
#include "journal/rules/closing.h"
#include "journal/rules/deadlines.h"
#include "journal/rules/imports.h"
#include "proto/short_names.h"

#define COUNT(array) (sizeof(array) / sizeof *(array))

struct response {
    struct source *source;
    struct quote_list facts;
    const struct fact *year; /* NULL: the school has none yet. */
};

static bool quote(struct response *r, struct fact_list list, uint16_t kind)
{
    return quote_kinds(r->source, list, &kind, 1, true, &r->facts);
}

/* Quotes the year's classes or groups, or all subjects. Each of them has its own row. */
static bool quote_rows(struct response *r, enum fact_row_kind row_kind, uint16_t kind)
{
    struct facts_walk walk;
    struct fact_row row;
    struct fact_list list;
    bool ok = true;
    facts_walk_open(&walk, &r->source->facts, row_kind, 0, 0);
    while (ok && facts_walk_next(&walk, &row, &list)) {
        const struct fact *fact = facts_newest_in(&r->source->facts, list, kind);
        uint64_t year = fact == NULL     ? 0
            : kind == KIND(CLASS_FORMED) ? fact->class_formed.year
            : kind == KIND(GROUP_FORMED) ? fact->group.year
                                         : 0;
        if (fact != NULL && (year == 0 || (r->year != NULL && year == r->year->year.year))) {
            ok = quote(r, (struct fact_list){.at = fact, .count = 1}, kind) &&
                (kind != KIND(CLASS_FORMED) || quote(r, list, KIND(CLASS_CLOSED)));
        }
    }
    facts_walk_close(&walk);
    return ok;
}

/* Quotes the periods or calendar days that belong to the year. */
static bool quote_year(struct response *r, enum fact_row_kind row_kind, uint16_t kind)
{
    if (r->year == NULL) {
        return true;
    }
    bool ok = true;
    FOR_EACH_FACT (fact, &r->source->facts, row_kind, 0, kind) {
        bool is_in = kind == KIND(PERIOD_DEFINED)
            ? fact->period.year == r->year->year.year
            : fact->day >= r->year->year.first_day && fact->day <= r->year->year.last_day;
        ok = ok && (!is_in || quote(r, (struct fact_list){.at = fact, .count = 1}, kind));
    }
    return ok;
}

static bool add_policy(struct source *source, uint32_t day, Zhurnal__V1__GetSchoolResponse *out)
{
    const struct deadlines_policy holds = deadlines_policy_of(&source->facts, day);
    Zhurnal__V1__PolicyAdopted *policy =
        source_new(source, &zhurnal__v1__policy_adopted__descriptor);
    Zhurnal__V1__PolicyInForce *in_force =
        source_new(source, &zhurnal__v1__policy_in_force__descriptor);
    if (policy == NULL || !SOURCE_ADD(source, out, policies, in_force)) {
        return false;
    }
    in_force->from_day = day;
    in_force->policy = policy;
    policy->day_end_minutes = holds.day_end_minutes;
    policy->next_day_minutes = holds.next_day_minutes;
    policy->next_school_day = holds.next_school_day;
    policy->checking_days = holds.checking_days;
    policy->composition_days = holds.composition_days;
    policy->refuse_after_days = holds.refuse_after_days;
    policy->marks_minimum = holds.marks_minimum;
    return true;
}

/* Returns the first day after this one on which a policy takes effect, or 0. */
static uint32_t next_policy_day(struct source *source, uint32_t day)
{
    uint32_t next = 0;
    FOR_EACH_FACT (fact, &source->facts, ROW_SCHOOL, 0, KIND(POLICY_ADOPTED)) {
        if (fact->day > day && (next == 0 || fact->day < next)) {
            next = fact->day;
        }
    }
    return next;
}

static bool add_policies(struct source *source, Zhurnal__V1__GetSchoolResponse *out)
{
    bool ok = add_policy(source, 0, out);
    for (uint32_t day = next_policy_day(source, 0); ok && day != 0;
         day = next_policy_day(source, day)) {
        ok = add_policy(source, day, out);
    }
    return ok;
}

int reads_get_school(struct reading *reading, const void *request, void *reply)
{
    const Zhurnal__V1__GetSchoolRequest *asked = request;
    Zhurnal__V1__GetSchoolResponse *out = reply;
    static const uint16_t of_school[] = {
        KIND(SCHOOL_REGISTERED), KIND(SCHOOL_RENAMED), KIND(UTC_OFFSET_SET), KIND(POLICY_ADOPTED)};
    static const uint16_t of_years[] = {KIND(SCHOOL_YEAR_OPENED), KIND(YEAR_CLOSED)};
    /* These two kinds stay in log order, because a change of shift ends a class's earlier bells. */
    static const uint16_t of_bells[] = {KIND(BELL_SCHEDULE_SET), KIND(CLASS_SHIFT_SET)};
    struct response r = {.source = &reading->source};
    if (!read_rights_to_school(&reading->access)) {
        return reading_refuse(reading);
    }
    int status = reading_find_year(reading, asked->year, &r.year);
    if (status != STATUS_OK) {
        return status;
    }
    struct facts *facts = &reading->source.facts;
    bool ok = quote_kinds(r.source, facts_with_history(facts, ROW_SCHOOL, 0, 0), of_school,
                  COUNT(of_school), true, &r.facts) &&
        quote_kinds(r.source, facts_with_history(facts, ROW_YEARS, 0, 0), of_years, COUNT(of_years),
            true, &r.facts) &&
        quote_year(&r, ROW_YEARS, KIND(PERIOD_DEFINED)) &&
        (r.year == NULL ||
            quote(&r, facts_with_history(facts, ROW_HALF_YEARS, r.year->year.year, 0),
                KIND(HALF_YEAR_MARKS_SET))) &&
        quote_year(&r, ROW_CALENDAR, KIND(CALENDAR_DAY_SET)) &&
        quote_kinds(r.source, facts_with_history(facts, ROW_CALENDAR, 0, 0), of_bells,
            COUNT(of_bells), true, &r.facts) &&
        quote_rows(&r, ROW_SUBJECT, KIND(SUBJECT_DEFINED)) &&
        quote_rows(&r, ROW_CLASS, KIND(CLASS_FORMED)) &&
        quote_rows(&r, ROW_GROUP, KIND(GROUP_FORMED)) && add_policies(r.source, out) &&
        card_answers_protection(reading, &out->protection);
    out->kept_from_day = imports_kept_from(facts);
    const struct fact *closed = closing_find(facts);
    out->closed_day = closed != NULL ? closed->day : 0;
    out->department = department_find_naming(facts) != NULL;
    if (asked->with_time) {
        out->index_ms = source_index_ms(r.source);
        out->index_level = source_index_level(r.source);
    }
    out->facts = r.facts.at;
    out->n_facts = r.facts.n_at;
    return ok ? STATUS_OK : reading_no_memory(reading);
}
