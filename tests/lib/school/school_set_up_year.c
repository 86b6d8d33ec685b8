#include "tests/lib/school/school_set_up.h"
#include "tests/lib/school/school_texts.h"

#include <assert.h>
#include <stdio.h>

/* What a school year needs beside classes and pages: periods, holidays, bells, groups, the
 * timetable, and the topics of each page. */

enum { WEEKS = 34 /* Of the plan of a page. */ };

/* ---- periods and days ---- */

struct calendar_days school_period_days(const struct school *school, unsigned period)
{
    unsigned week_days = school->options.week_days;
    bool is_half = period >= PERIOD_HALF_YEARS && period < PERIOD_YEAR;
    unsigned from = period == PERIOD_YEAR ? 0 : is_half ? (period - PERIOD_HALF_YEARS) * 2 : period;
    unsigned to = period == PERIOD_YEAR ? 3 : is_half ? from + 1 : period;
    return (struct calendar_days){
        .first = calendar_quarter(school->year, from, week_days).first,
        .last = calendar_quarter(school->year, to, week_days).last,
    };
}

void set_up_periods(struct school *school, unsigned number, char *label)
{
    (void)number;
    act_as_deputy(school);
    for (unsigned i = 0; i < PERIODS; i++) {
        const struct calendar_days days = school_period_days(school, i);
        Zhurnal__V1__PeriodDefined *e = DRAFT_ADD(&school->draft, period_defined, PERIOD_DEFINED);
        e->period = school->period_ids[i];
        e->year = school->year_id;
        e->first_day = days.first;
        e->last_day = days.last;
        e->number = 1;
        if (i == PERIOD_YEAR) {
            e->period_kind = ZHURNAL__V1__PERIOD_KIND__PERIOD_KIND_YEAR;
        } else if (i >= PERIOD_HALF_YEARS) {
            e->period_kind = ZHURNAL__V1__PERIOD_KIND__PERIOD_KIND_HALF_YEAR;
            e->number = i - PERIOD_HALF_YEARS + 1;
            e->first_grade = 10;
            e->last_grade = 11;
        } else {
            e->period_kind = ZHURNAL__V1__PERIOD_KIND__PERIOD_KIND_QUARTER;
            e->number = i + 1;
            e->first_grade = 1;
            e->last_grade = 9;
        }
    }
    (void)snprintf(label, SCHOOL_LABEL_SIZE, "четверти, полугодия и год");
}

/* Holidays, a day each. Days without lessons in every week need none. */
void set_up_calendar(struct school *school, unsigned number, char *label)
{
    (void)number;
    unsigned week_days = school->options.week_days;
    int32_t last = calendar_ordinal(calendar_last_day(school->year, week_days));
    act_as_deputy(school);
    for (int32_t at = calendar_ordinal(calendar_first_day(school->year, week_days)); at < last;
         at++) {
        uint32_t day = calendar_day(at);
        if (calendar_weekday(day) >= week_days || calendar_is_school_day(day, week_days)) {
            continue;
        }
        school->draft.day = day;
        Zhurnal__V1__CalendarDaySet *e =
            DRAFT_ADD(&school->draft, calendar_day_set, CALENDAR_DAY_SET);
        e->no_lessons = true;
    }
    (void)snprintf(
        label, SCHOOL_LABEL_SIZE, "каникулы и праздники: %u дн.", draft_last_event(&school->draft));
}

void set_up_bells(struct school *school, unsigned number, char *label)
{
    (void)number;
    act_as_deputy(school);
    school->draft.day = calendar_first_day(school->year, school->options.week_days);
    set_up_add_bells(school, SCHOOL_GRADE_MAX, 0, 1, CALENDAR_SLOTS);
    set_up_add_bells(school, SCHOOL_GRADE_MAX, 1, school->options.week_days, CALENDAR_SLOTS);
    (void)snprintf(label, SCHOOL_LABEL_SIZE, "расписание звонков");
}

/* ---- groups ---- */

static void form_group(struct school *school, const struct school_page *page)
{
    struct school_draft *draft = &school->draft;
    char name[64];
    char class_name[8];
    school_name_class(&school->classes[page->class_number], class_name);
    (void)snprintf(name, sizeof name, "%s, %s, группа %u", class_name,
        curriculum_subject(page->subject)->name, page->half);
    Zhurnal__V1__GroupFormed *formed = DRAFT_ADD(draft, group_formed, GROUP_FORMED);
    formed->group = page->group;
    formed->year = school->year_id;
    formed->name = draft_text(draft, name);
    uint64_t members = school_page_members(school, page);
    for (unsigned i = 0; members >> i != 0; i++) {
        if (members >> i & 1) {
            Zhurnal__V1__GroupJoined *joined = DRAFT_ADD(draft, group_joined, GROUP_JOINED);
            joined->group = page->group;
            joined->pupil = school_page_pupil(school, page, i)->id;
        }
    }
}

unsigned set_up_group_count(const struct school *school)
{
    unsigned count = 0;
    for (unsigned p = 0; p < school->page_count; p++) {
        count += school->pages[p].group != 0 ? 1 : 0;
    }
    return count;
}

void set_up_groups(struct school *school, unsigned number, char *label)
{
    unsigned p = 0;
    for (unsigned left = number; school->pages[p].group == 0 || left > 0; p++) {
        left -= school->pages[p].group != 0 ? 1 : 0;
    }
    act_as_deputy(school);
    form_group(school, &school->pages[p]);
    (void)snprintf(
        label, SCHOOL_LABEL_SIZE, "учебная группа: %u чел.", draft_last_event(&school->draft) - 1);
}

/* ---- lessons ---- */

/* A class has a room of its own, and its second groups meet a floor above. */
static void add_hour(struct school_draft *draft, const struct school_page *page,
    Zhurnal__V1__TimetableSet *set, unsigned weekday, unsigned slot)
{
    static const unsigned floor = 100;
    char room[8];
    Zhurnal__V1__TimetableHour *hour =
        draft_message(draft, &zhurnal__v1__timetable_hour__descriptor);
    hour->weekday = weekday + 1;
    hour->slot = slot;
    (void)snprintf(
        room, sizeof room, "%u", floor * (page->half == 2 ? 2 : 1) + page->class_number + 1);
    hour->room = draft_text(draft, room);
    set->hours[set->n_hours++] = hour;
}

static void add_hours(struct school *school, unsigned number)
{
    struct school_draft *draft = &school->draft;
    const struct school_page *page = &school->pages[number];
    Zhurnal__V1__TimetableSet *e = DRAFT_ADD(draft, timetable_set, TIMETABLE_SET);
    e->page = page->id;
    e->hours = draft_alloc(draft, (size_t)(page->hours + 1) * sizeof *e->hours);
    for (unsigned weekday = 0; weekday < school->options.week_days; weekday++) {
        for (unsigned slot = 1; slot <= CALENDAR_SLOTS; slot++) {
            if (school_is_lesson(school, number, weekday, slot)) {
                add_hour(draft, page, e, weekday, slot);
            }
        }
    }
}

void set_up_timetable(struct school *school, unsigned number, char *label)
{
    char name[8];
    act_as_deputy(school);
    school->draft.day = calendar_first_day(school->year, school->options.week_days);
    for (unsigned p = 0; p < school->page_count; p++) {
        if (school->pages[p].class_number == number) {
            add_hours(school, p);
        }
    }
    school_name_class(&school->classes[number], name);
    (void)snprintf(label, SCHOOL_LABEL_SIZE, "%s: расписание уроков", name);
}

/* By the teacher of the page. */
void set_up_plan(struct school *school, unsigned number, char *label)
{
    struct school_draft *draft = &school->draft;
    const struct school_page *page = &school->pages[number];
    struct text_lesson lesson = {.subject = page->subject,
        .grade = school->classes[page->class_number].grade,
        .total = WEEKS * page->hours};
    draft_set_actor(
        draft, school->teachers[page->teacher].id, ZHURNAL__V1__ROLE__ROLE_SUBJECT_TEACHER);
    Zhurnal__V1__PlanSet *e = DRAFT_ADD(draft, plan_set, PLAN_SET);
    e->page = page->id;
    e->topics = draft_alloc(draft, (size_t)lesson.total * sizeof *e->topics);
    for (lesson.number = 1; lesson.number <= lesson.total; lesson.number++) {
        char text[TEXT_SIZE];
        text_topic(&lesson, text);
        Zhurnal__V1__PlanTopic *topic = draft_message(draft, &zhurnal__v1__plan_topic__descriptor);
        topic->number = lesson.number;
        topic->topic = draft_text(draft, text);
        topic->hours = 1;
        e->topics[e->n_topics++] = topic;
    }
    (void)snprintf(
        label, SCHOOL_LABEL_SIZE, "%s: план на год", curriculum_subject(page->subject)->name);
}
