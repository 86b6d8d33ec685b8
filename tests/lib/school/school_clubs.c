/* The chess club and the after-school group (ГПД) of a school in good order. Each has own times,
 * and every third pupil of two grades. The family has a child in each. */
#include "tests/lib/school/school_set_up.h"

#include <assert.h>
#include <stdio.h>

enum { MINUTE_MS = 60 * 1000, EVERY_PUPIL = 3 };
enum { CHESS, AFTER_SCHOOL };

static const struct {
    const char *subject, *group, *room;
    Zhurnal__V1__SubjectKind kind;
    unsigned grades[2];
    const char *topics[3];
} kinds[SCHOOL_CLUBS] = {
    [CHESS] = {"Шахматы", "Белая ладья", "Библиотека", ZHURNAL__V1__SUBJECT_KIND__SUBJECT_KIND_CLUB,
        {5, 7}, {"Разбор партий", "Решение задач", "Турнир"}},
    [AFTER_SCHOOL] = {"ГПД", "Продлёнка", "Игровая",
        ZHURNAL__V1__SUBJECT_KIND__SUBJECT_KIND_AFTER_SCHOOL, {1, 3},
        {"Прогулка, чтение вслух", "Прогулка, настольные игры", "Прогулка, рисование"}},
};

/* The club meets while its teacher is free in the second shift. */
static void place_chess(struct school *school, struct school_club *club)
{
    club->teacher = school->pages[school_family_page(school)].teacher;
    unsigned *busy = school->teachers[club->teacher].busy;
    for (unsigned i = 0; club->weekdays == 0; i++) {
        const unsigned weekday = i % school->options.week_days;
        const unsigned slot = 1 + i / school->options.week_days;
        assert(slot <= CALENDAR_SLOTS);
        if ((busy[weekday] >> (slot - 1) & 1) == 0) {
            busy[weekday] |= 1U << (slot - 1);
            club->weekdays = 1U << weekday;
            club->times = school_afternoon_bell(slot);
        }
    }
}

/* The teacher of grade 1 keeps the group, and so she is nobody's substitute. */
static void place_after_school(struct school *school, struct school_club *club)
{
    club->teacher = school->classes[0].teacher;
    club->weekdays = (1U << school->options.week_days) - 1;
    club->times = (struct school_bell){13 * 60, 16 * 60};
    for (unsigned weekday = 0; weekday < school->options.week_days; weekday++) {
        school->teachers[club->teacher].busy[weekday] = (1U << CALENDAR_SLOTS) - 1;
    }
}

void school_form_clubs(struct school *school)
{
    struct random_stream ids = draw_stream(school->options.seed, STREAM_CLUBS);
    school->club_count = SCHOOL_CLUBS;
    for (unsigned i = 0; i < SCHOOL_CLUBS; i++) {
        school->clubs[i].subject = draw_id(&ids);
        school->clubs[i].group = draw_id(&ids);
        school->clubs[i].page = draw_id(&ids);
    }
    place_chess(school, &school->clubs[CHESS]);
    place_after_school(school, &school->clubs[AFTER_SCHOOL]);
}

static bool is_member(
    const struct school *school, unsigned number, const struct school_pupil *pupil)
{
    const unsigned grade = school->classes[pupil->class_number].grade;
    return pupil->number % EVERY_PUPIL == 0 &&
        (grade == kinds[number].grades[0] || grade == kinds[number].grades[1]);
}

/* ---- the set-up ---- */

static void form_group(struct school *school, unsigned number)
{
    struct school_draft *draft = &school->draft;
    Zhurnal__V1__GroupFormed *formed = DRAFT_ADD(draft, group_formed, GROUP_FORMED);
    formed->group = school->clubs[number].group;
    formed->year = school->year_id;
    formed->name = draft_text(draft, kinds[number].group);
    formed->is_optional = true;
    for (unsigned i = 0; i < school->pupil_count; i++) {
        if (is_member(school, number, &school->pupils[i])) {
            Zhurnal__V1__GroupJoined *joined = DRAFT_ADD(draft, group_joined, GROUP_JOINED);
            joined->group = formed->group;
            joined->pupil = school->pupils[i].id;
        }
    }
}

static void open_page(struct school *school, const struct school_club *club)
{
    Zhurnal__V1__PageOpened *opened = DRAFT_ADD(&school->draft, page_opened, PAGE_OPENED);
    opened->page = club->page;
    opened->subject = club->subject;
    opened->year = school->year_id;
    opened->owner_case = ZHURNAL__V1__PAGE_OPENED__OWNER_GROUP;
    opened->group = club->group;
    Zhurnal__V1__TeachingAssigned *assigned =
        DRAFT_ADD(&school->draft, teaching_assigned, TEACHING_ASSIGNED);
    assigned->teacher = school->teachers[club->teacher].id;
    assigned->page = club->page;
    assigned->from_day = school->draft.day;
}

static void set_hours(struct school *school, unsigned number)
{
    struct school_draft *draft = &school->draft;
    const struct school_club *club = &school->clubs[number];
    Zhurnal__V1__TimetableSet *set = DRAFT_ADD(draft, timetable_set, TIMETABLE_SET);
    set->page = club->page;
    set->hours = draft_alloc(draft, CALENDAR_WEEK_DAYS_MAX * sizeof *set->hours);
    for (unsigned weekday = 0; weekday < CALENDAR_WEEK_DAYS_MAX; weekday++) {
        if (club->weekdays >> weekday & 1) {
            Zhurnal__V1__TimetableHour *hour =
                draft_message(draft, &zhurnal__v1__timetable_hour__descriptor);
            hour->weekday = weekday + 1;
            hour->slot = CALENDAR_SLOTS + 1;
            hour->room = draft_text(draft, kinds[number].room);
            hour->from_minute = club->times.begin;
            hour->to_minute = club->times.end;
            set->hours[set->n_hours++] = hour;
        }
    }
}

void set_up_club(struct school *school, unsigned number, char *label)
{
    act_as_deputy(school);
    school->draft.day = calendar_first_day(school->year, school->options.week_days);
    Zhurnal__V1__SubjectDefined *defined =
        DRAFT_ADD(&school->draft, subject_defined, SUBJECT_DEFINED);
    defined->subject = school->clubs[number].subject;
    defined->name = draft_text(&school->draft, kinds[number].subject);
    defined->subject_kind = kinds[number].kind;
    form_group(school, number);
    open_page(school, &school->clubs[number]);
    set_hours(school, number);
    (void)snprintf(label, SCHOOL_LABEL_SIZE, "%s: группа и расписание", kinds[number].subject);
}

/* ---- the days ---- */

void school_plan_clubs(struct school *school, struct random_stream *ids)
{
    for (unsigned i = 0; i < school->club_count; i++) {
        const struct school_club *club = &school->clubs[i];
        if (club->weekdays >> calendar_weekday(school->today) & 1) {
            const uint64_t lesson = draw_id_of_day(ids, school->today);
            queue_add(&school->queue,
                &(struct school_action){.kind = ACTION_CLUB,
                    .at_ms = school_local_ms(school, school->today, club->times.begin) + MINUTE_MS,
                    .day = school->today,
                    .page = i,
                    .lesson = lesson,
                    .seed = random_next(ids)});
        }
    }
}

/* Besides the ill, one child in ten has gone home. */
static void take_attendance(
    struct school *school, const struct school_action *action, struct random_stream *stream)
{
    struct school_draft *draft = &school->draft;
    Zhurnal__V1__AttendanceTaken *e = DRAFT_ADD(draft, attendance_taken, ATTENDANCE_TAKEN);
    e->lesson = action->lesson;
    e->exceptions = draft_alloc(draft, school->pupil_count * sizeof *e->exceptions);
    for (unsigned i = 0; i < school->pupil_count; i++) {
        const struct school_pupil *pupil = &school->pupils[i];
        if (is_member(school, action->page, pupil) &&
            (pupil->ill_until >= calendar_ordinal(action->day) || draw_chance(stream, 100))) {
            Zhurnal__V1__AttendanceException *absent =
                draft_message(draft, &zhurnal__v1__attendance_exception__descriptor);
            absent->pupil = pupil->id;
            absent->code = ZHURNAL__V1__ATTENDANCE_CODE__ATTENDANCE_CODE_ABSENT;
            e->exceptions[e->n_exceptions++] = absent;
        }
    }
}

void school_write_club(struct school *school, const struct school_action *action, char *label)
{
    enum { TOPICS = sizeof kinds[0].topics / sizeof *kinds[0].topics };
    const struct school_club *club = &school->clubs[action->page];
    struct random_stream stream = {.state = action->seed};
    draft_set_actor(&school->draft, school->teachers[club->teacher].id,
        ZHURNAL__V1__ROLE__ROLE_SUBJECT_TEACHER);
    Zhurnal__V1__LessonHeld *held = DRAFT_ADD(&school->draft, lesson_held, LESSON_HELD);
    held->lesson = action->lesson;
    held->page = club->page;
    held->slot = CALENDAR_SLOTS + 1;
    held->topic =
        draft_text(&school->draft, kinds[action->page].topics[draw_below(&stream, TOPICS)]);
    take_attendance(school, action, &stream);
    (void)snprintf(label, SCHOOL_LABEL_SIZE, "%s: занятие", kinds[action->page].subject);
}
