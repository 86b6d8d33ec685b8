/* The school and its years: what stands before the first lesson. */
#include "node/journal/entry/kind.h"
#include "node/journal/facts/people.h"
#include "node/journal/rules/known.h"
#include "node/journal/rules/rules.h"
#include "proto/words/scales.h"

enum {
    MINUTES_IN_DAY = 24 * 60,
    OFFSET_MIN = -12 * 60, /* The clocks of the world, from UTC. */
    OFFSET_MAX = 14 * 60,
    POLICY_DAYS_MAX = 366,
    GRADE_MAX = 12, /* Evening schools have a twelfth. */
    WEEKDAYS = 7,
};

static bool check(struct judgement *j, bool is_valid)
{
    return is_valid || judge_refuse(j, RULE_VALUE_MISSING);
}

static bool is_text(const char *text)
{
    return text != NULL && text[0] != '\0';
}

/* False, with the entry refused: the id is taken. */
static bool check_free(struct judgement *j, enum fact_row_kind row, uint64_t id, uint16_t kind)
{
    const struct fact *holder = people_in_force(facts_of(j->facts, row, id, 0), kind);
    return check(j, id != 0) &&
        (holder == NULL || judge_replaces(j, holder) || judge_refuse_clash(j, holder));
}

/* ---- the school ---- */

bool rule_school_registered(struct judgement *j)
{
    const Zhurnal__V1__SchoolRegistered *school = j->event->school_registered;
    const struct fact_row row = {.school = school->school, .kind = ROW_SCHOOL};
    if (!check(j,
            school->school != 0 && is_text(school->name) &&
                school->utc_offset_minutes >= OFFSET_MIN &&
                school->utc_offset_minutes <= OFFSET_MAX)) {
        return false;
    }
    const struct fact *holder = people_in_force(facts_row(j->facts, &row), KIND(SCHOOL_REGISTERED));
    return holder == NULL || judge_refuse_clash(j, holder);
}

/* Entries that were judged by the old offset stay as they are, so it never changes for the past. */
bool rule_utc_offset_set(struct judgement *j)
{
    const Zhurnal__V1__UtcOffsetSet *set = j->event->utc_offset_set;
    if (set->from_ms <= j->entry->recorded_at_ms) {
        return judge_refuse(j, RULE_IN_PAST);
    }
    return check(j, set->minutes >= OFFSET_MIN && set->minutes <= OFFSET_MAX);
}

/* Lessons of earlier days keep the limits that their teachers knew. */
bool rule_policy_adopted(struct judgement *j)
{
    const Zhurnal__V1__PolicyAdopted *policy = j->event->policy_adopted;
    if (!known_day(j)) {
        return false;
    }
    if (j->event->day < j->today) {
        return judge_refuse(j, RULE_IN_PAST);
    }
    return check(j,
        policy->day_end_minutes <= MINUTES_IN_DAY && policy->next_day_minutes <= MINUTES_IN_DAY &&
            policy->checking_days <= POLICY_DAYS_MAX &&
            policy->composition_days <= POLICY_DAYS_MAX &&
            policy->refuse_after_days <= POLICY_DAYS_MAX);
}

/* ---- years and periods ---- */

static bool overlap(uint32_t first_a, uint32_t last_a, uint32_t first_b, uint32_t last_b)
{
    return first_a <= last_b && first_b <= last_a;
}

bool rule_school_year_opened(struct judgement *j)
{
    const Zhurnal__V1__SchoolYearOpened *opened = j->event->school_year_opened;
    if (!check(j,
            opened->year != 0 && opened->first_day != 0 && opened->last_day != 0 &&
                (opened->week_days == 5 || opened->week_days == 6)) ||
        !known_days(j, opened->first_day, opened->last_day)) {
        return false;
    }
    const struct fact_list list = facts_of(j->facts, ROW_YEARS, 0, 0);
    for (size_t i = 0; i < list.count; i++) {
        const struct fact *fact = &list.at[i];
        if (fact->kind == KIND(SCHOOL_YEAR_OPENED) && fact->gone_index == 0 &&
            !judge_replaces(j, fact) &&
            (fact->year.year == opened->year ||
                overlap(opened->first_day, opened->last_day, fact->year.first_day,
                    fact->year.last_day))) {
            return judge_refuse_clash(j, fact);
        }
    }
    return true;
}

/* 0 and 0 are all grades. */
static bool share_a_grade(const struct fact *a, const Zhurnal__V1__PeriodDefined *b)
{
    uint32_t last_a = a->period.last_grade != 0 ? a->period.last_grade : UINT8_MAX;
    uint32_t last_b = b->last_grade != 0 ? b->last_grade : UINT8_MAX;
    return overlap(a->period.first_grade, last_a, b->first_grade, last_b);
}

static bool check_other_periods(struct judgement *j, const Zhurnal__V1__PeriodDefined *defined)
{
    const struct fact_list list = facts_of(j->facts, ROW_YEARS, 0, 0);
    for (size_t i = 0; i < list.count; i++) {
        const struct fact *fact = &list.at[i];
        if (fact->kind != KIND(PERIOD_DEFINED) || fact->gone_index != 0 ||
            judge_replaces(j, fact)) {
            continue;
        }
        if (fact->period.period == defined->period) {
            return judge_refuse_clash(j, fact);
        }
        if (fact->period.period_kind == (uint32_t)defined->period_kind &&
            share_a_grade(fact, defined) &&
            overlap(defined->first_day, defined->last_day, fact->period.first_day,
                fact->period.last_day)) {
            return judge_refuse_about(j, RULE_PERIOD_OVERLAPS, fact->period.period);
        }
    }
    return true;
}

/* Its days say which lessons are locked. */
static bool is_signed_off(struct judgement *j, const struct fact *period)
{
    const struct fact_list pages = facts_of(j->facts, ROW_NAMED_BY, period->period.year, 0);
    for (size_t i = 0; i < pages.count; i++) {
        if (pages.at[i].kind != KIND(PAGE_OPENED)) {
            continue;
        }
        const struct fact_list list = facts_of(j->facts, ROW_PAGE, pages.at[i].page.page, 0);
        for (size_t k = 0; k < list.count; k++) {
            if (list.at[k].kind == KIND(PAGE_SIGNED_OFF) &&
                list.at[k].control.period == period->period.period) {
                return true;
            }
        }
    }
    return false;
}

bool rule_period_defined(struct judgement *j)
{
    const Zhurnal__V1__PeriodDefined *defined = j->event->period_defined;
    if (!check(j,
            defined->period != 0 && defined->number != 0 && defined->first_day != 0 &&
                defined->last_day != 0 &&
                defined->period_kind >= ZHURNAL__V1__PERIOD_KIND__PERIOD_KIND_QUARTER &&
                defined->period_kind <= ZHURNAL__V1__PERIOD_KIND__PERIOD_KIND_OVERALL &&
                defined->first_grade <= GRADE_MAX && defined->last_grade <= GRADE_MAX &&
                (defined->last_grade == 0 || defined->first_grade <= defined->last_grade)) ||
        !known_days(j, defined->first_day, defined->last_day)) {
        return false;
    }
    const struct fact *year = known_year(j, defined->year);
    if (year == NULL) {
        return false;
    }
    if (j->replaced != NULL && is_signed_off(j, j->replaced)) {
        return judge_refuse_about(j, RULE_SIGNED_OFF, defined->period);
    }
    /* Exams come after the last lesson. */
    bool has_lessons = defined->period_kind <= ZHURNAL__V1__PERIOD_KIND__PERIOD_KIND_YEAR;
    if (defined->first_day < year->year.first_day ||
        (has_lessons && defined->last_day > year->year.last_day)) {
        return judge_refuse_about(j, RULE_OUTSIDE_YEAR, defined->year);
    }
    return check_other_periods(j, defined);
}

/* ---- days and bells ---- */

static bool check_classes(struct judgement *j, const uint64_t *classes, size_t count)
{
    for (size_t i = 0; i < count; i++) {
        if (known_class(j, classes[i], j->event->day) == NULL) {
            return false;
        }
    }
    return true;
}

bool rule_calendar_day_set(struct judgement *j)
{
    const Zhurnal__V1__CalendarDaySet *set = j->event->calendar_day_set;
    return known_day(j) &&
        check(j, set->as_weekday <= WEEKDAYS && set->no_lessons == (set->as_weekday == 0)) &&
        check_classes(j, set->class_ids, set->n_class_ids);
}

static bool are_bells(const Zhurnal__V1__BellScheduleSet *set)
{
    for (size_t i = 0; i < set->n_weekdays; i++) {
        if (set->weekdays[i] == 0 || set->weekdays[i] > WEEKDAYS) {
            return false;
        }
    }
    for (size_t i = 0; i < set->n_bells; i++) {
        const Zhurnal__V1__Bell *bell = set->bells[i];
        uint32_t slot_before = i > 0 ? set->bells[i - 1]->slot : 0;
        if (bell->slot <= slot_before || bell->slot > UINT8_MAX ||
            bell->from_minute >= bell->to_minute || bell->to_minute > MINUTES_IN_DAY) {
            return false;
        }
    }
    return set->n_weekdays > 0 && set->n_bells > 0;
}

bool rule_bell_schedule_set(struct judgement *j)
{
    const Zhurnal__V1__BellScheduleSet *set = j->event->bell_schedule_set;
    return known_day(j) && check(j, are_bells(set)) &&
        check_classes(j, set->class_ids, set->n_class_ids);
}

/* ---- classes, groups and subjects ---- */

bool rule_class_formed(struct judgement *j)
{
    const Zhurnal__V1__ClassFormed *formed = j->event->class_formed;
    return check(j, formed->grade >= 1 && formed->grade <= GRADE_MAX) &&
        known_year(j, formed->year) != NULL &&
        check_free(j, ROW_CLASS, formed->class_id, KIND(CLASS_FORMED)) &&
        known_as_free(j, formed->class_id);
}

bool rule_class_closed(struct judgement *j)
{
    uint64_t class_id = j->event->class_closed->class_id;
    return known_day(j) && known_class(j, class_id, 0) != NULL &&
        check_free(j, ROW_CLASS, class_id, KIND(CLASS_CLOSED));
}

bool rule_subject_defined(struct judgement *j)
{
    const Zhurnal__V1__SubjectDefined *defined = j->event->subject_defined;
    bool has_scale = scales_find(defined->scale, j->level) != NULL;
    return check(j, is_text(defined->name) && (has_scale || !defined->marked)) &&
        check_free(j, ROW_SUBJECT, defined->subject, KIND(SUBJECT_DEFINED));
}

bool rule_group_formed(struct judgement *j)
{
    const Zhurnal__V1__GroupFormed *formed = j->event->group_formed;
    return known_year(j, formed->year) != NULL &&
        check_free(j, ROW_GROUP, formed->group, KIND(GROUP_FORMED)) &&
        known_as_free(j, formed->group);
}

/* ---- pages ---- */

/* False, with the entry refused: the owner does not stand, or belongs to another year. */
static bool check_owner(struct judgement *j, const Zhurnal__V1__PageOpened *opened, uint64_t *owner)
{
    const struct fact *fact;
    uint64_t year = opened->year;
    switch ((int)opened->owner_case) {
    case ZHURNAL__V1__PAGE_OPENED__OWNER_CLASS_ID:
        *owner = opened->class_id;
        fact = known_class(j, *owner, j->event->day);
        year = fact != NULL ? fact->class_formed.year : 0;
        break;
    case ZHURNAL__V1__PAGE_OPENED__OWNER_GROUP:
        *owner = opened->group;
        fact = known_group(j, *owner);
        year = fact != NULL ? fact->group.year : 0;
        break;
    case ZHURNAL__V1__PAGE_OPENED__OWNER_PUPIL:
        *owner = opened->pupil;
        fact = known_pupil(j, *owner);
        break;
    default:
        return judge_refuse(j, RULE_VALUE_MISSING);
    }
    return fact != NULL &&
        (year == opened->year || judge_refuse_about(j, RULE_OUTSIDE_YEAR, opened->year));
}

/* An owner has one page in a subject and year. */
bool rule_page_opened(struct judgement *j)
{
    const Zhurnal__V1__PageOpened *opened = j->event->page_opened;
    uint64_t owner = 0;
    if (known_year(j, opened->year) == NULL || known_subject(j, opened->subject) == NULL ||
        !check_owner(j, opened, &owner) ||
        !check_free(j, ROW_PAGE, opened->page, KIND(PAGE_OPENED))) {
        return false;
    }
    const struct fact_list list = facts_of(j->facts, ROW_PAGES_OF, owner, 0);
    for (size_t i = 0; i < list.count; i++) {
        const struct fact *fact = &list.at[i];
        if (fact->gone_index == 0 && fact->page.subject == opened->subject &&
            fact->page.year == opened->year && !judge_replaces(j, fact)) {
            return judge_refuse_clash(j, fact);
        }
    }
    return true;
}

/* A plan is the teacher's own, and nobody else's. It is made before the year begins: whoever holds
 * the page on the first day may write it already. */
bool rule_plan_set(struct judgement *j)
{
    const Zhurnal__V1__PlanSet *set = j->event->plan_set;
    const struct fact *page = known_page(j, set->page);
    const struct fact *year = page != NULL ? known_year(j, page->page.year) : NULL;
    if (year == NULL) {
        return false;
    }
    uint32_t day = j->today < year->year.first_day ? year->year.first_day : j->today;
    if (people_teaching(j->facts, j->entry->draft->actor->person, set->page, day) == NULL) {
        return judge_refuse_about(j, RULE_NOT_OWN_PAGE, set->page);
    }
    uint32_t number = 0;
    for (size_t i = 0; i < set->n_topics; i++) {
        if (set->topics[i]->number <= number || !is_text(set->topics[i]->topic)) {
            return judge_refuse(j, RULE_VALUE_MISSING);
        }
        number = set->topics[i]->number;
    }
    return check(j, set->n_topics > 0);
}

/* Without hours the page has no lessons from that day on. */
bool rule_timetable_set(struct judgement *j)
{
    const Zhurnal__V1__TimetableSet *set = j->event->timetable_set;
    if (!known_day(j) || known_page(j, set->page) == NULL) {
        return false;
    }
    for (size_t i = 0; i < set->n_hours; i++) {
        const Zhurnal__V1__TimetableHour *hour = set->hours[i];
        if (hour->weekday == 0 || hour->weekday > WEEKDAYS || hour->slot == 0 ||
            hour->slot > UINT8_MAX || hour->week > 2) {
            return judge_refuse(j, RULE_VALUE_MISSING);
        }
    }
    return true;
}
