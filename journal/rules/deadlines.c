#include "journal/rules/deadlines.h"

#include "base/civil_day.h"
#include "base/numbers.h"
#include "base/time_units.h"
#include "journal/facts/people.h"
#include "proto/short_names.h"

enum {
    NOON = 12 * 60,
    ZONES_APART_MS = 26 * MS_IN_HOUR, /* The largest difference: from -12:00 to +14:00. */
    DAYS_OFF_MAX = 30, /* The search for a school day stops after this many days off in a row. */
    /* The regulation's defaults, which apply where a school sets no value. */
    CHECKING_DAYS = 7,
    COMPOSITION_DAYS = 10,
    MARKS_MINIMUM = 3,
    FIRST_SENIOR_GRADE = 10,
};

/* ---- the school's time ---- */

struct zone {
    int64_t offset_ms;
    int64_t until_ms; /* When the next zone begins. INT64_MAX: none does. */
};

static struct zone zone_at(struct facts *facts, int64_t at_ms)
{
    int32_t minutes = 0;
    int64_t from_ms = INT64_MIN;
    int64_t until_ms = INT64_MAX;
    FOR_EACH_FACT (fact, facts, ROW_SCHOOL, 0, KIND(SCHOOL_REGISTERED), KIND(UTC_OFFSET_SET)) {
        if (fact->kind == KIND(SCHOOL_REGISTERED) && from_ms == INT64_MIN) {
            minutes = fact->school.utc_offset_minutes;
        } else if (fact->kind == KIND(UTC_OFFSET_SET) && fact->utc_offset.from_ms > at_ms) {
            until_ms = fact->utc_offset.from_ms < until_ms ? fact->utc_offset.from_ms : until_ms;
        } else if (fact->kind == KIND(UTC_OFFSET_SET) && fact->utc_offset.from_ms >= from_ms) {
            minutes = fact->utc_offset.minutes;
            from_ms = fact->utc_offset.from_ms;
        }
    }
    return (struct zone){.offset_ms = (int64_t)minutes * MS_IN_MINUTE, .until_ms = until_ms};
}

int32_t deadlines_offset_minutes(struct facts *facts, int64_t at_ms)
{
    return (int32_t)(zone_at(facts, at_ms).offset_ms / MS_IN_MINUTE);
}

/* Whether days and time limits ignore earlier time zones, and use only the zone of at_ms. That
 * holds until the school records a zone at feature level 12. The test uses facts, not the level,
 * because a read call does not know an earlier moment's level, and must agree with the verdicts. */
static bool goes_by_one_zone(struct facts *facts, int64_t at_ms)
{
    if (facts->until_level_11) {
        return true;
    }
    FOR_EACH_FACT (fact, facts, ROW_SCHOOL, 0, KIND(UTC_OFFSET_SET)) {
        if (fact->utc_offset.is_from_level_12 && fact->recorded_at_ms <= at_ms) {
            return false;
        }
    }
    return true;
}

/* The result is rounded down, also for times before 1970. */
static int64_t day_number_at(int64_t local_ms)
{
    return local_ms / MS_IN_DAY - (local_ms % MS_IN_DAY < 0);
}

/* Returns the latest day that the school's clocks have shown, so the day never goes back when the
 * time zone changes. Otherwise what ended with a day, such as an unlock, would apply again. */
uint32_t deadlines_day_at(struct facts *facts, int64_t at_ms)
{
    const bool looks_back = at_ms > 0 && !goes_by_one_zone(facts, at_ms);
    struct zone zone = zone_at(facts, looks_back ? at_ms - ZONES_APART_MS : at_ms);
    int64_t shown_ms = INT64_MIN;
    while (zone.until_ms != INT64_MAX && zone.until_ms <= at_ms) {
        shown_ms = max_i64(shown_ms, zone.until_ms + zone.offset_ms);
        zone = zone_at(facts, zone.until_ms);
    }
    return civil_day_of_number(day_number_at(max_i64(shown_ms, at_ms + zone.offset_ms)));
}

/* Returns when the school's clocks first reach `minutes` after the day's midnight. So a new time
 * zone never moves a limit that has passed. */
static int64_t moment(
    struct facts *facts, int64_t day_number, uint32_t minutes, int64_t validated_at_ms)
{
    const int64_t local_ms = day_number * MS_IN_DAY + (int64_t)minutes * MS_IN_MINUTE;
    if (goes_by_one_zone(facts, validated_at_ms)) {
        return local_ms - zone_at(facts, validated_at_ms).offset_ms;
    }
    int64_t from_ms = local_ms - ZONES_APART_MS;
    struct zone zone = zone_at(facts, from_ms);
    while (local_ms - zone.offset_ms > zone.until_ms) {
        from_ms = zone.until_ms;
        zone = zone_at(facts, from_ms);
    }
    return max_i64(from_ms, local_ms - zone.offset_ms);
}

/* ---- the school's policy ---- */

static uint32_t or_else(uint32_t said, uint32_t otherwise)
{
    return said != 0 ? said : otherwise;
}

struct deadlines_policy deadlines_policy_of(struct facts *facts, uint32_t day)
{
    const struct fact *policy = NULL;
    FOR_EACH_FACT (fact, facts, ROW_SCHOOL, 0, KIND(POLICY_ADOPTED)) {
        if (fact->day <= day && (policy == NULL || fact->day >= policy->day)) {
            policy = fact;
        }
    }
    static const struct fact none;
    const struct fact *said = policy != NULL ? policy : &none;
    return (struct deadlines_policy){
        .day_end_minutes = or_else(said->policy.day_end_minutes, MINUTES_IN_DAY),
        .next_day_minutes = or_else(said->policy.next_day_minutes, NOON),
        .checking_days = or_else(said->policy.checking_days, CHECKING_DAYS),
        .composition_days = or_else(said->policy.composition_days, COMPOSITION_DAYS),
        .refuse_after_days = said->policy.refuse_after_days,
        .marks_minimum = or_else(said->policy.marks_minimum, MARKS_MINIMUM),
        .next_school_day = said->policy.next_school_day};
}

/* ---- written works ---- */

static bool is_senior_class(struct facts *facts, uint64_t class_id)
{
    const struct fact *formed = facts_first(facts, ROW_CLASS, class_id, KIND(CLASS_FORMED));
    return formed != NULL && formed->class_formed.grade >= FIRST_SENIOR_GRADE;
}

static bool is_senior_on(struct facts *facts, const struct fact *page, uint64_t pupil, uint32_t day)
{
    const struct fact *enrolled = people_enrolment(facts, pupil, day);
    return enrolled != NULL && is_senior_class(facts, enrolled->move.to) &&
        people_on_page(facts, page, pupil, day) != NULL;
}

static bool is_senior_page(struct facts *facts, uint64_t id, uint32_t day)
{
    const struct fact *page = facts_newest(facts, ROW_PAGE, id, KIND(PAGE_OPENED));
    if (page == NULL) {
        return false;
    }
    if (page->page.owner_kind == ZHURNAL__V1__PAGE_OPENED__OWNER_PUPIL) {
        return is_senior_on(facts, page, page->page.owner, day);
    }
    if (page->page.owner_kind != ZHURNAL__V1__PAGE_OPENED__OWNER_GROUP) {
        return is_senior_class(facts, page->page.owner);
    }
    FOR_EACH_FACT (fact, facts, ROW_GROUP, page->page.owner, KIND(GROUP_JOINED)) {
        if (is_senior_on(facts, page, fact->move.pupil, day)) {
            return true;
        }
    }
    return false;
}

uint32_t deadlines_last_checking_day(struct facts *facts, const struct deadline_work *work)
{
    const struct deadlines_policy policy = deadlines_policy_of(facts, work->day);
    bool is_long = work->is_composition &&
        (work->of_any_grade || is_senior_page(facts, work->page, work->day));
    uint32_t days = is_long ? policy.composition_days : policy.checking_days;
    return civil_day_add(work->day, days);
}

/* ---- the next day ---- */

static unsigned week_days_on(struct facts *facts, uint32_t day)
{
    FOR_EACH_FACT_BACKWARDS (fact, facts, ROW_YEARS, 0, KIND(SCHOOL_YEAR_OPENED)) {
        if (fact->year.first_day <= day && day <= fact->year.last_day) {
            return fact->year.week_days;
        }
    }
    return 6;
}

static bool has_lessons(struct facts *facts, uint32_t day)
{
    FOR_EACH_FACT_BACKWARDS (fact, facts, ROW_CALENDAR, 0, KIND(CALENDAR_DAY_SET)) {
        if (fact->day == day && fact->calendar.whole_school) {
            return !fact->calendar.no_lessons;
        }
    }
    return civil_day_weekday(day) <= week_days_on(facts, day);
}

static int64_t next_day(struct facts *facts, uint32_t day, const struct deadlines_policy *policy)
{
    int64_t next = civil_day_number(day) + 1;
    for (int i = 0; policy->next_school_day && i < DAYS_OFF_MAX; i++) {
        if (has_lessons(facts, civil_day_of_number(next))) {
            break;
        }
        next++;
    }
    return next;
}

/* ---- limits ---- */

/* A midnight belongs to the day that it ends. */
static uint32_t day_of_limit(struct facts *facts, int64_t limit_ms)
{
    return deadlines_day_at(facts, limit_ms - 1);
}

/* If extensions cover the limit, returns the end of the latest day to which they move it. */
static int64_t extend(
    struct facts *facts, const struct deadline_question *question, int64_t limit_ms)
{
    uint32_t day = 0;
    int64_t extended_ms = limit_ms;
    FOR_EACH_FACT (fact, facts, ROW_SCHOOL, 0, KIND(DEADLINE_EXTENDED)) {
        if ((fact->extension.page != 0 && fact->extension.page != question->page) ||
            (fact->extension.teacher != 0 && fact->extension.teacher != question->author)) {
            continue;
        }
        day = day != 0 ? day : day_of_limit(facts, limit_ms);
        if (fact->extension.from_day <= day && day <= fact->extension.to_day) {
            int64_t until_ms = moment(
                facts, civil_day_number(fact->extension.due_day) + 1, 0, question->recorded_at_ms);
            extended_ms = until_ms > extended_ms ? until_ms : extended_ms;
        }
    }
    return extended_ms;
}

struct limits {
    int64_t on_time_ms, late_ms; /* Between these two moments the timeliness is GRACE. */
};

static struct limits limits_of(struct facts *facts, const struct deadline_question *question)
{
    const struct deadlines_policy policy = deadlines_policy_of(facts, question->day);
    int64_t at_ms = question->recorded_at_ms;
    struct limits limits;
    if (question->limit == LIMIT_LESSON_DAY || question->limit == LIMIT_NEXT_DAY) {
        limits.late_ms =
            moment(facts, next_day(facts, question->day, &policy), policy.next_day_minutes, at_ms);
        limits.on_time_ms = question->limit == LIMIT_NEXT_DAY
            ? limits.late_ms
            : moment(facts, civil_day_number(question->day), policy.day_end_minutes, at_ms);
    } else {
        limits.late_ms = moment(facts, civil_day_number(question->day) + 1, 0, at_ms);
        limits.on_time_ms = limits.late_ms;
    }
    return limits;
}

/* Nobody is late before 12:00 of the day after it first became possible to record the event. */
static int64_t possible_until(struct facts *facts, const struct deadline_question *question)
{
    if (question->possible_since_ms == 0) {
        return INT64_MIN;
    }
    int64_t day = civil_day_number(deadlines_day_at(facts, question->possible_since_ms));
    return moment(facts, day + 1, NOON, question->recorded_at_ms);
}

void deadlines_validate(
    struct facts *facts, const struct deadline_question *question, struct event_verdict *result)
{
    result->timeliness = ZHURNAL__V1__TIMELINESS__TIMELINESS_NA;
    if (question->limit == LIMIT_NONE || question->day == 0) {
        return;
    }
    const struct limits limits = limits_of(facts, question);
    int64_t at_ms = question->recorded_at_ms;
    int64_t extended_ms = extend(facts, question, limits.on_time_ms);
    int64_t late_ms = max_i64(extended_ms, extend(facts, question, limits.late_ms));
    late_ms = max_i64(late_ms, possible_until(facts, question));
    result->due_at_ms = late_ms;
    if (at_ms < limits.on_time_ms) {
        result->timeliness = ZHURNAL__V1__TIMELINESS__TIMELINESS_ON_TIME;
    } else if (at_ms >= extended_ms && at_ms < limits.late_ms) {
        result->timeliness = ZHURNAL__V1__TIMELINESS__TIMELINESS_GRACE;
    } else if (at_ms < late_ms) {
        result->timeliness = ZHURNAL__V1__TIMELINESS__TIMELINESS_EXTENDED;
    } else {
        result->timeliness = ZHURNAL__V1__TIMELINESS__TIMELINESS_LATE;
    }
}
