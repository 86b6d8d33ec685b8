/* Classes, groups, subjects and their pages, with plans and timetables. */
#include "base/time_units.h"
#include "journal/facts/days.h"
#include "journal/facts/derive.h"
#include "journal/facts/people.h"
#include "journal/rules/known.h"
#include "journal/rules/references.h"
#include "journal/rules/validator.h"
#include "proto/short_names.h"
#include "proto/words/scales.h"

/* Refuses the entry and returns false if the id is 0 or already used. */
static bool check_free(
    struct validation *j, enum fact_row_kind row, uint64_t id, uint16_t fact_kind)
{
    const struct fact *holder = facts_newest(j->facts, row, id, fact_kind);
    return known_value(j, id != 0) &&
        (holder == NULL || validator_replaces(j, holder) || validator_refuse_clash(j, holder));
}

/* ---- classes, groups and subjects ---- */

static bool rule_class_formed(struct validation *j)
{
    const Zhurnal__V1__ClassFormed *formed = j->event->class_formed;
    return known_value(j, formed->grade >= 1 && formed->grade <= KNOWN_GRADE_MAX) &&
        known_year(j, formed->year) != NULL &&
        check_free(j, ROW_CLASS, formed->class_id, KIND(CLASS_FORMED)) &&
        known_as_free(j, formed->class_id);
}

static void derive_class_formed(struct derivation *d)
{
    const Zhurnal__V1__ClassFormed *e = d->event->class_formed;
    d->fact.class_formed.class_id = e->class_id;
    d->fact.class_formed.year = e->year;
    d->fact.class_formed.grade = derive_byte(e->grade);
    d->fact.class_formed.shift = derive_byte(e->shift);
    derive_add(d);
}

static void rows_of_class(struct fact_rows *rows, const struct fact *fact)
{
    fact_rows_add(rows, ROW_CLASS, fact->class_formed.class_id, 0);
    fact_rows_add(rows, ROW_NAMED_BY, fact->class_formed.year, 0);
}

static bool is_same_class(const struct fact *a, const struct fact *b)
{
    return a->class_formed.year == b->class_formed.year;
}

static bool is_class_referred_to(struct validation *j, const struct fact *fact)
{
    return references_in_row(j, ROW_CLASS, fact->class_formed.class_id, fact) ||
        references_in_row(j, ROW_PAGES_OF, fact->class_formed.class_id, fact);
}

const struct event_row event_class_formed = {
    .kind = KIND(CLASS_FORMED),
    .level = 1,
    .by = BY_HEADS,
    .flags = EVENT_ANY_WRITER_CORRECTS,
    .persons = {PERSONS_NONE},
    .texts = TEXTS_OF_NOBODY,
    .after_signing = SIGNED_HARMLESS,
    .shown_by = "*",
    .needs = "the year",
    .meaning = "a class (класс): «5А», first or second shift (смена)",
    .russian = "Класс",
    .rule = rule_class_formed,
    .derive = derive_class_formed,
    .stored_in = rows_of_class,
    .scope = event_scope_of_school,
    .same_key = is_same_class,
    .is_referred_to = is_class_referred_to,
};

/* The shift of past days cannot change, because the teachers' paid hours depend on it. */
static bool rule_class_shift_set(struct validation *j)
{
    const Zhurnal__V1__ClassShiftSet *set = j->event->class_shift_set;
    return known_day(j) && known_value(j, set->shift >= 1 && set->shift <= KNOWN_SHIFTS) &&
        known_class(j, set->class_id, j->event->day) != NULL &&
        (j->event->day >= j->today || validator_refuse(j, RULE_IN_PAST));
}

static void derive_class_shift_set(struct derivation *d)
{
    d->fact.class_formed.class_id = d->event->class_shift_set->class_id;
    d->fact.class_formed.shift = derive_byte(d->event->class_shift_set->shift);
    derive_add(d);
}

static void rows_of_shift(struct fact_rows *rows, const struct fact *fact)
{
    fact_rows_add(rows, ROW_CLASS, fact->class_formed.class_id, 0);
    fact_rows_add_one(rows, ROW_CALENDAR);
}

static bool may_void_shift(struct validation *j)
{
    return j->replaced->day >= j->today || validator_refuse(j, RULE_IN_PAST);
}

const struct event_row event_class_shift_set = {
    .kind = KIND(CLASS_SHIFT_SET),
    .level = LEVEL_OF_FAMILIES,
    .by = BY_HEADS,
    .flags = EVENT_ANY_WRITER_CORRECTS | EVENT_HAS_NO_LIMIT,
    .persons = {PERSONS_NONE},
    .texts = TEXTS_OF_NOBODY,
    .after_signing = SIGNED_HARMLESS,
    .shown_by = "*",
    .needs = "the class",
    .meaning = "the class learns in this shift (смена) from `day` on, which is not in the past",
    .russian = "Смена класса",
    .rule = rule_class_shift_set,
    .derive = derive_class_shift_set,
    .stored_in = rows_of_shift,
    .scope = event_scope_of_school,
    .same_key = event_key_is_row,
    .may_void = may_void_shift,
};

static bool rule_class_closed(struct validation *j)
{
    uint64_t class_id = j->event->class_closed->class_id;
    return known_day(j) && known_class(j, class_id, 0) != NULL &&
        check_free(j, ROW_CLASS, class_id, KIND(CLASS_CLOSED));
}

static void derive_class_closed(struct derivation *d)
{
    d->fact.class_formed.class_id = d->event->class_closed->class_id;
    derive_add(d);
}

const struct event_row event_class_closed = {
    .kind = KIND(CLASS_CLOSED),
    .level = 1,
    .by = BY_HEADS,
    .flags = EVENT_ANY_WRITER_CORRECTS,
    .persons = {PERSONS_NONE},
    .texts = TEXTS_OF_NOBODY,
    .after_signing = SIGNED_HARMLESS,
    .shown_by = "*",
    .needs = "the class",
    .meaning = "the class is closed; `day` is its last day",
    .russian = "Закрытие класса",
    .rule = rule_class_closed,
    .derive = derive_class_closed,
    .stored_in = rows_of_class,
    .scope = event_scope_of_school,
    .same_key = event_key_is_row,
};

static bool rule_subject_defined(struct validation *j)
{
    const Zhurnal__V1__SubjectDefined *defined = j->event->subject_defined;
    bool has_scale = scales_find(defined->scale, j->level) != NULL;
    const bool may_be_marked = has_scale && defined->subject_kind == 0;
    return known_value(j, known_is_text(defined->name) && (may_be_marked || !defined->marked)) &&
        check_free(j, ROW_SUBJECT, defined->subject, KIND(SUBJECT_DEFINED));
}

static void derive_subject_defined(struct derivation *d)
{
    const Zhurnal__V1__SubjectDefined *e = d->event->subject_defined;
    d->fact.subject.subject = e->subject;
    d->fact.subject.scale = derive_byte((uint32_t)e->scale);
    d->fact.subject.marked = e->marked;
    d->fact.subject.subject_kind = derive_byte((uint32_t)e->subject_kind);
    derive_add(d);
}

static void rows_of_subject(struct fact_rows *rows, const struct fact *fact)
{
    fact_rows_add(rows, ROW_SUBJECT, fact->subject.subject, 0);
}

static bool is_subject_referred_to(struct validation *j, const struct fact *fact)
{
    return references_in_row(j, ROW_NAMED_BY, fact->subject.subject, fact);
}

const struct event_row event_subject_defined = {
    .kind = KIND(SUBJECT_DEFINED),
    .level = 1,
    .by = BY_HEADS,
    .flags = EVENT_ANY_WRITER_CORRECTS,
    .persons = {PERSONS_NONE},
    .texts = TEXTS_OF_NOBODY,
    .after_signing = SIGNED_REGISTERED,
    .shown_by = "*",
    .needs = "",
    .meaning = "a subject (предмет) and its scale: 2–5, or зачёт and незачёт",
    .russian = "Предмет",
    .rule = rule_subject_defined,
    .derive = derive_subject_defined,
    .stored_in = rows_of_subject,
    .scope = event_scope_of_school,
    .same_key = event_key_is_row,
    .is_referred_to = is_subject_referred_to,
};

/* Checks a group's classes and division. Below feature level 11 these fields read as empty. */
static bool check_division(struct validation *j, const Zhurnal__V1__GroupFormed *formed)
{
    for (size_t i = 0; i < formed->n_class_ids; i++) {
        const struct fact *class = known_class(j, formed->class_ids[i], 0);
        if (class == NULL) {
            return false;
        }
        if (class->class_formed.year != formed->year) {
            return validator_refuse_about(j, RULE_OUTSIDE_YEAR, formed->year);
        }
    }
    return known_value(j,
        formed->division != 0 ? formed->n_class_ids > 0 && known_is_text(formed->division_name)
                              : !formed->is_without_lessons);
}

static bool rule_group_formed(struct validation *j)
{
    const Zhurnal__V1__GroupFormed *formed = j->event->group_formed;
    return known_year(j, formed->year) != NULL &&
        check_free(j, ROW_GROUP, formed->group, KIND(GROUP_FORMED)) &&
        known_as_free(j, formed->group) && check_division(j, formed);
}

static void derive_group_formed(struct derivation *d)
{
    const Zhurnal__V1__GroupFormed *e = d->event->group_formed;
    d->fact.group.group = e->group;
    d->fact.group.year = e->year;
    d->fact.group.is_across = e->n_class_ids > 1;
    derive_add(d);
}

static void rows_of_group(struct fact_rows *rows, const struct fact *fact)
{
    fact_rows_add(rows, ROW_GROUP, fact->group.group, 0);
    fact_rows_add(rows, ROW_NAMED_BY, fact->group.year, 0);
}

static bool is_same_group(const struct fact *a, const struct fact *b)
{
    return a->group.year == b->group.year;
}

static bool is_group_referred_to(struct validation *j, const struct fact *fact)
{
    return references_in_row(j, ROW_GROUP, fact->group.group, fact) ||
        references_in_row(j, ROW_PAGES_OF, fact->group.group, fact);
}

const struct event_row event_group_formed = {
    .kind = KIND(GROUP_FORMED),
    .level = 2,
    .by = BY_HEADS,
    .flags = EVENT_ANY_WRITER_CORRECTS,
    .persons = {PERSONS_NONE},
    .texts = TEXTS_OF_NOBODY,
    .after_signing = SIGNED_HARMLESS,
    .shown_by = "*",
    .needs = "the year",
    .meaning = "a study group (учебная группа), within a class or across classes",
    .russian = "Учебная группа",
    .rule = rule_group_formed,
    .derive = derive_group_formed,
    .stored_in = rows_of_group,
    .scope = event_scope_of_school,
    .same_key = is_same_group,
    .is_referred_to = is_group_referred_to,
};

/* ---- pages ---- */

/* Refuses the entry and returns false if the owner does not exist, or belongs to another year. */
static bool check_owner(
    struct validation *j, const Zhurnal__V1__PageOpened *opened, uint64_t *owner)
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
        return validator_refuse(j, RULE_VALUE_MISSING);
    }
    return fact != NULL &&
        (year == opened->year || validator_refuse_about(j, RULE_OUTSIDE_YEAR, opened->year));
}

/* A class, a group or a pupil has only one page for each subject and year. */
static bool rule_page_opened(struct validation *j)
{
    const Zhurnal__V1__PageOpened *opened = j->event->page_opened;
    uint64_t owner = 0;
    if (known_year(j, opened->year) == NULL || known_subject(j, opened->subject) == NULL ||
        !check_owner(j, opened, &owner) ||
        !check_free(j, ROW_PAGE, opened->page, KIND(PAGE_OPENED))) {
        return false;
    }
    FOR_EACH_FACT (fact, j->facts, ROW_PAGES_OF, owner, ANY_KIND) {
        if (fact->page.subject == opened->subject && fact->page.year == opened->year &&
            !validator_replaces(j, fact)) {
            return validator_refuse_clash(j, fact);
        }
    }
    return true;
}

static void derive_page_opened(struct derivation *d)
{
    const Zhurnal__V1__PageOpened *e = d->event->page_opened;
    d->fact.page.page = e->page;
    d->fact.page.subject = e->subject;
    d->fact.page.year = e->year;
    d->fact.page.owner_kind = derive_byte((uint32_t)e->owner_case);
    d->fact.page.owner = e->owner_case == ZHURNAL__V1__PAGE_OPENED__OWNER_CLASS_ID ? e->class_id
        : e->owner_case == ZHURNAL__V1__PAGE_OPENED__OWNER_GROUP                   ? e->group
        : e->owner_case == ZHURNAL__V1__PAGE_OPENED__OWNER_PUPIL                   ? e->pupil
                                                                                   : 0;
    derive_add(d);
}

static void rows_of_opened_page(struct fact_rows *rows, const struct fact *fact)
{
    fact_rows_add(rows, ROW_PAGE, fact->page.page, 0);
    fact_rows_add(rows, ROW_PAGES_OF, fact->page.owner, 0);
    fact_rows_add(rows, ROW_NAMED_BY, fact->page.year, 0);
    fact_rows_add(rows, ROW_NAMED_BY, fact->page.subject, 0);
}

static struct event_scope scope_of_page(const struct fact *fact)
{
    return (struct event_scope){.page = fact->page.page, .is_for_page = true};
}

static bool is_same_page(const struct fact *a, const struct fact *b)
{
    return a->page.owner == b->page.owner && a->page.subject == b->page.subject &&
        a->page.year == b->page.year;
}

static bool has_lesson(struct validation *j, uint64_t page)
{
    struct days days;
    struct fact_list list;
    uint32_t day;
    bool found = false;
    days_open(&days, j->facts, page, 0, UINT32_MAX);
    while (!found && days_next(&days, &day, &list)) {
        FOR_EACH_FACT_IN (fact, j->facts, list, ANY_KIND) {
            found = found || !days_is_result(fact);
        }
    }
    days_close(&days);
    return found;
}

static bool has_final_mark_of(struct validation *j, const struct fact *page, uint64_t pupil)
{
    FOR_EACH_FACT_OF_PAIR (
        fact, j->facts, ROW_FINALS, pupil, page->page.subject, KIND(FINAL_MARK_SET)) {
        if (fact->final.page == page->page.page) {
            return true;
        }
    }
    return false;
}

/* Final marks are stored by pupil, so this checks everybody who has ever been on the page. */
static bool has_final_mark(struct validation *j, const struct fact *page)
{
    if (page->page.owner_kind == ZHURNAL__V1__PAGE_OPENED__OWNER_PUPIL) {
        return has_final_mark_of(j, page, page->page.owner);
    }
    const bool is_group = page->page.owner_kind == ZHURNAL__V1__PAGE_OPENED__OWNER_GROUP;
    const struct fact_list moves =
        facts_with_history(j->facts, is_group ? ROW_GROUP : ROW_CLASS, page->page.owner, 0);
    FOR_EACH_FACT_WITH_HISTORY (fact, moves) {
        if (people_entered(fact) == page->page.owner &&
            has_final_mark_of(j, page, fact->move.pupil)) {
            return true;
        }
    }
    return false;
}

static bool has_only_plans(struct validation *j, uint64_t page)
{
    FOR_EACH_FACT (fact, j->facts, ROW_PAGE, page, ANY_KIND) {
        if (fact->kind != KIND(PAGE_OPENED) && fact->kind != KIND(PLAN_SET)) {
            return false;
        }
    }
    return true;
}

/* Only its teacher can void a plan. So from feature level 11 on, a plan does not prevent voiding
 * the page of a class or group. */
static bool is_page_referred_to(struct validation *j, const struct fact *fact)
{
    const uint64_t page = fact->page.page;
    const bool is_bare = j->level >= LEVEL_OF_SECOND_YEAR &&
        fact->page.owner_kind != ZHURNAL__V1__PAGE_OPENED__OWNER_PUPIL && has_only_plans(j, page);
    return (!is_bare && references_in_row(j, ROW_PAGE, page, fact)) || has_lesson(j, page) ||
        (j->level >= LEVEL_OF_SIGNATURES && has_final_mark(j, fact));
}

const struct event_row event_page_opened = {
    .kind = KIND(PAGE_OPENED),
    .level = 1,
    .by = BY_HEADS,
    .flags = EVENT_ANY_WRITER_CORRECTS,
    .persons = {PERSONS_NAMED, PERSON_AT(page.owner)},
    .texts = TEXTS_OF_PERSON,
    .after_signing = SIGNED_REGISTERED,
    .shown_by = "*",
    .needs = "the class, group or pupil, the subject and the year",
    .meaning = "a journal page (страница журнала): one class, group or pupil in one subject",
    .russian = "Страница журнала",
    .rule = rule_page_opened,
    .derive = derive_page_opened,
    .stored_in = rows_of_opened_page,
    .scope = scope_of_page,
    .same_key = is_same_page,
    .is_referred_to = is_page_referred_to,
};

/* Only the teacher of the page may set its plan. Plans are made before the year begins, so the
 * teacher who has the page on the first day may write the plan in advance. */
static bool rule_plan_set(struct validation *j)
{
    const Zhurnal__V1__PlanSet *set = j->event->plan_set;
    const struct fact *page = known_page(j, set->page);
    const struct fact *year = page != NULL ? known_year(j, page->page.year) : NULL;
    if (year == NULL) {
        return false;
    }
    uint32_t day = j->today < year->year.first_day ? year->year.first_day : j->today;
    if (people_teaching(j->facts, j->entry->draft->actor->person, set->page, day) == NULL) {
        return validator_refuse_about(j, RULE_NOT_OWN_PAGE, set->page);
    }
    uint32_t number = 0;
    for (size_t i = 0; i < set->n_topics; i++) {
        if (set->topics[i]->number <= number ||
            (set->topics[i]->topic_part == 0 && !known_is_text(set->topics[i]->topic))) {
            return validator_refuse(j, RULE_VALUE_MISSING);
        }
        number = set->topics[i]->number;
    }
    return known_value(j, set->n_topics > 0);
}

static void derive_plan_set(struct derivation *d)
{
    d->fact.page.page = d->event->plan_set->page;
    derive_add(d);
}

static void rows_of_page(struct fact_rows *rows, const struct fact *fact)
{
    fact_rows_add(rows, ROW_PAGE, fact->page.page, 0);
}

static bool may_void_plan(struct validation *j)
{
    uint64_t page = j->replaced->page.page;
    return people_teaching(j->facts, j->entry->draft->actor->person, page, j->today) != NULL ||
        validator_refuse_about(j, RULE_NOT_OWN_PAGE, page);
}

const struct event_row event_plan_set = {
    .kind = KIND(PLAN_SET),
    .level = 2,
    .by = BY_SUBJECT_TEACHER,
    .flags = EVENT_ANY_WRITER_CORRECTS,
    .persons = {PERSONS_NONE},
    .texts = TEXTS_OF_PAGE,
    .after_signing = SIGNED_HARMLESS,
    .shown_by = "GetPage GetTimetable GetClass GetDiary",
    .needs = "the page",
    .meaning = "the page's topics in their order (календарно-тематический план)",
    .russian = "Тематический план",
    .rule = rule_plan_set,
    .derive = derive_plan_set,
    .stored_in = rows_of_page,
    .scope = scope_of_page,
    .same_key = event_key_is_row,
    .may_void = may_void_plan,
};

/* An hour of a timetable has either both its own start and end, or neither. */
static bool are_own_times(const Zhurnal__V1__TimetableHour *hour)
{
    return hour->from_minute == 0
        ? hour->to_minute == 0
        : hour->from_minute < hour->to_minute && hour->to_minute <= MINUTES_IN_DAY;
}

/* A timetable without hours means that the page has no lessons from that day on. */
static bool rule_timetable_set(struct validation *j)
{
    const Zhurnal__V1__TimetableSet *set = j->event->timetable_set;
    if (!known_day(j) || known_page(j, set->page) == NULL) {
        return false;
    }
    for (size_t i = 0; i < set->n_hours; i++) {
        const Zhurnal__V1__TimetableHour *hour = set->hours[i];
        if (hour->weekday == 0 || hour->weekday > DAYS_IN_WEEK || hour->slot == 0 ||
            hour->slot > UINT8_MAX || hour->week > 2 || !are_own_times(hour)) {
            return validator_refuse(j, RULE_VALUE_MISSING);
        }
    }
    return true;
}

static void derive_timetable_set(struct derivation *d)
{
    d->fact.page.page = d->event->timetable_set->page;
    derive_add(d);
}

const struct event_row event_timetable_set = {
    .kind = KIND(TIMETABLE_SET),
    .level = 2,
    .by = BY_HEADS,
    .flags = EVENT_ANY_WRITER_CORRECTS,
    .persons = {PERSONS_NONE},
    .texts = TEXTS_OF_PAGE,
    .after_signing = SIGNED_HARMLESS,
    .shown_by = "GetPage GetTimetable GetDiary",
    .needs = "the page",
    .meaning = "the page's lessons in the week (расписание), from `day` on",
    .russian = "Расписание уроков",
    .rule = rule_timetable_set,
    .derive = derive_timetable_set,
    .stored_in = rows_of_page,
    .scope = scope_of_page,
    .same_key = event_key_is_row,
};
