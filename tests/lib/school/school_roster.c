#include "tests/lib/school/school_roster.h"

#include "tests/lib/school/school_model.h"

#include <assert.h>
#include <inttypes.h>
#include <stdarg.h>
#include <string.h>

/* JSON with a row in each line. No text of the school has a quote or a backslash in it. */

struct writer {
    struct school *school;
    FILE *out;
    bool is_first; /* Of its table. */
};

static void begin_table(struct writer *w, const char *name)
{
    (void)fprintf(w->out, "%s\n  \"%s\": [", w->is_first ? "" : "\n  ],", name);
    w->is_first = true;
}

__attribute__((format(printf, 2, 3))) static void row(struct writer *w, const char *format, ...)
{
    va_list arguments;
    (void)fputs(w->is_first ? "\n    {" : ",\n    {", w->out);
    w->is_first = false;
    va_start(arguments, format);
    (void)vfprintf(w->out, format, arguments);
    va_end(arguments);
    (void)fputc('}', w->out);
}

static const char *date(uint32_t day, char out[16])
{
    (void)snprintf(out, 16, "%u-%02u-%02u", day / 10000, day / 100 % 100, day % 100);
    return out;
}

/* ---- the year ---- */

static void write_sessions(struct writer *w)
{
    const struct school *school = w->school;
    char from[16];
    char to[16];
    begin_table(w, "academicSessions");
    row(w,
        "\"sourcedId\": %" PRIu64 ", \"type\": \"schoolYear\", \"title\": \"%u/%02u\", "
        "\"startDate\": \"%s\", \"endDate\": \"%s\", \"weekDays\": %u",
        school->year_id, school->year, (school->year + 1) % 100,
        date(calendar_first_day(school->year, school->options.week_days), from),
        date(calendar_last_day(school->year, school->options.week_days), to),
        school->options.week_days);
    for (unsigned i = 0; i < PERIOD_YEAR; i++) {
        const struct calendar_days days = school_period_days(school, i);
        bool is_half_year = i >= PERIOD_HALF_YEARS;
        row(w,
            "\"sourcedId\": %" PRIu64 ", \"type\": \"%s\", \"startDate\": \"%s\", \"endDate\": "
            "\"%s\", \"grades\": \"%s\"",
            school->period_ids[i], is_half_year ? "semester" : "term", date(days.first, from),
            date(days.last, to), is_half_year ? "10-11" : "1-9");
    }
}

static void write_holidays(struct writer *w)
{
    const struct school *school = w->school;
    unsigned week_days = school->options.week_days;
    int32_t last = calendar_ordinal(calendar_last_day(school->year, week_days));
    char text[16];
    begin_table(w, "holidays");
    for (int32_t at = calendar_ordinal(calendar_first_day(school->year, week_days)); at < last;
         at++) {
        uint32_t day = calendar_day(at);
        if (calendar_weekday(day) < week_days && !calendar_is_school_day(day, week_days)) {
            row(w, "\"startDate\": \"%s\"", date(day, text));
        }
    }
}

static void write_bells(struct writer *w)
{
    begin_table(w, "bells");
    for (unsigned weekday = 0; weekday < 2; weekday++) {
        const char *others = w->school->options.week_days == 6 ? "2-6" : "2-5";
        const char *days = weekday == 0 ? "1" : others;
        for (unsigned slot = 1; slot <= CALENDAR_SLOTS; slot++) {
            unsigned from = calendar_bell_begin(weekday, slot);
            unsigned to = calendar_bell_end(weekday, slot);
            row(w,
                "\"weekday\": \"%s\", \"slot\": %u, \"startTime\": \"%02u:%02u\", \"endTime\": "
                "\"%02u:%02u\"",
                days, slot, from / 60, from % 60, to / 60, to % 60);
        }
    }
}

static void write_courses(struct writer *w)
{
    begin_table(w, "courses");
    for (unsigned s = 0; s < SUBJECT_COUNT; s++) {
        const struct school_subject_info *info = curriculum_subject((enum school_subject)s);
        row(w, "\"sourcedId\": %" PRIu64 ", \"title\": \"%s\", \"scale\": \"%s\", \"homework\": %s",
            w->school->subject_ids[s], info->name, info->passed ? "pass" : "five",
            info->homework ? "true" : "false");
    }
}

/* ---- people ---- */

static void write_user(struct writer *w, uint64_t id, const char *role,
    const struct school_name *name, const char *rest)
{
    char surname[NAME_TEXT_SIZE];
    char given[NAME_TEXT_SIZE];
    char patronymic[NAME_TEXT_SIZE];
    name_surname(name, surname);
    name_given(name, given);
    name_patronymic(name, patronymic);
    row(w,
        "\"sourcedId\": %" PRIu64 ", \"role\": \"%s\", \"familyName\": \"%s\", \"givenName\": "
        "\"%s\", \"middleName\": \"%s\"%s",
        id, role, surname, given, patronymic, rest);
}

/* The guardians come before the pupil, who names them. */
static void write_pupil(struct writer *w, const struct school_pupil *pupil)
{
    struct school_guardian guardians[GUARDIANS_MAX];
    unsigned count = school_guardians(pupil, guardians);
    char rest[256];
    char born[16];
    size_t used = (size_t)snprintf(rest, sizeof rest,
        ", \"birthDate\": \"%s\", \"agentSourcedIds\": [", date(pupil->born, born));
    for (unsigned i = 0; i < count; i++) {
        if (pupil->sibling == 0) {
            write_user(w, guardians[i].id, "guardian", &guardians[i].name, "");
        }
        used += (size_t)snprintf(
            rest + used, sizeof rest - used, "%s%" PRIu64, i > 0 ? ", " : "", guardians[i].id);
    }
    (void)snprintf(rest + used, sizeof rest - used, "]");
    write_user(w, pupil->id, "student", &pupil->name, rest);
}

static void write_users(struct writer *w)
{
    struct school *school = w->school;
    const struct {
        uint64_t id;
        const char *role;
    } office[] = {
        {school->head, "head"}, {school->deputy, "deputy"}, {school->secretary, "secretary"}};
    begin_table(w, "users");
    for (size_t i = 0; i < sizeof office / sizeof *office; i++) {
        struct school_name name = school_draw_person(school);
        write_user(w, office[i].id, office[i].role, &name, "");
    }
    for (int i = 0; i < school->teacher_count; i++) {
        write_user(w, school->teachers[i].id, "teacher", &school->teachers[i].name, "");
    }
    for (unsigned i = 0; i < school->pupil_count; i++) {
        write_pupil(w, &school->pupils[i]);
    }
}

/* ---- classes and pages ---- */

static void write_page(struct writer *w, const struct school_page *page)
{
    const struct school *school = w->school;
    char owner[128] = "";
    char name[8];
    school_name_class(&school->classes[page->class_number], name);
    if (page->pupil != NOBODY) {
        (void)snprintf(
            owner, sizeof owner, "\"userSourcedId\": %" PRIu64, school->pupils[page->pupil].id);
    } else if (page->half != 0) {
        (void)snprintf(owner, sizeof owner, "\"title\": \"%s, группа %u\"", name, page->half);
    } else {
        (void)snprintf(owner, sizeof owner, "\"classSourcedId\": %" PRIu64,
            school->classes[page->class_number].id);
    }
    row(w,
        "\"sourcedId\": %" PRIu64 ", \"classType\": \"scheduled\", \"courseSourcedId\": %" PRIu64
        ", %s",
        page->id, school->subject_ids[page->subject], owner);
}

static void write_classes(struct writer *w)
{
    const struct school *school = w->school;
    begin_table(w, "classes");
    for (unsigned c = 0; c < school->class_count; c++) {
        char name[8];
        school_name_class(&school->classes[c], name);
        row(w, "\"sourcedId\": %" PRIu64 ", \"classType\": \"homeroom\", \"title\": \"%s\"",
            school->classes[c].id, name);
    }
    for (unsigned p = 0; p < school->page_count; p++) {
        write_page(w, &school->pages[p]);
    }
}

static void enrol(struct writer *w, uint64_t class, uint64_t user, const char *role)
{
    row(w, "\"classSourcedId\": %" PRIu64 ", \"userSourcedId\": %" PRIu64 ", \"role\": \"%s\"",
        class, user, role);
}

static void write_enrolments(struct writer *w)
{
    const struct school *school = w->school;
    begin_table(w, "enrollments");
    for (unsigned c = 0; c < school->class_count; c++) {
        const struct school_class *class = &school->classes[c];
        enrol(w, class->id, school->teachers[class->teacher].id, "teacher");
        for (unsigned i = 0; i < class->pupils; i++) {
            enrol(w, class->id, school->pupils[class->list[i]].id, "student");
        }
    }
    for (unsigned p = 0; p < school->page_count; p++) {
        const struct school_page *page = &school->pages[p];
        uint64_t members = page->half != 0 ? school_page_members(school, page) : 0;
        enrol(w, page->id, school->teachers[page->teacher].id, "teacher");
        for (unsigned i = 0; members >> i != 0; i++) {
            if (members >> i & 1) {
                enrol(w, page->id, school_page_pupil(school, page, i)->id, "student");
            }
        }
    }
}

bool school_is_lesson(const struct school *school, unsigned number, unsigned weekday, unsigned slot)
{
    const struct school_page *page = &school->pages[number];
    if (page->pupil != NOBODY) {
        return page->weekday == weekday && slot == CALENDAR_SLOTS;
    }
    /* The second half of a class has its lessons when the first has. */
    unsigned planned = page->half == 2 ? number : number + 1;
    return school->classes[page->class_number].timetable[weekday][slot - 1] == planned;
}

/* Each teacher has a room. */
static void write_timetable(struct writer *w)
{
    enum { FIRST_ROOM = 20 };
    const struct school *school = w->school;
    unsigned slots = school->options.week_days * CALENDAR_SLOTS;
    begin_table(w, "timetable");
    for (unsigned p = 0; p < school->page_count; p++) {
        for (unsigned i = 0; i < slots; i++) {
            unsigned weekday = i / CALENDAR_SLOTS;
            unsigned slot = i % CALENDAR_SLOTS + 1;
            if (school_is_lesson(school, p, weekday, slot)) {
                row(w,
                    "\"classSourcedId\": %" PRIu64
                    ", \"weekday\": %u, \"slot\": %u, \"room\": \"%d\"",
                    school->pages[p].id, weekday + 1, slot, FIRST_ROOM + school->pages[p].teacher);
            }
        }
    }
}

void school_write_roster(struct school *school, FILE *out)
{
    struct writer w = {.school = school, .out = out, .is_first = true};
    assert(school->step == 0 && school->step_at == 0);
    (void)fputc('{', out);
    begin_table(&w, "orgs");
    row(&w, "\"sourcedId\": %" PRIu64 ", \"name\": \"%s\", \"utcOffsetMinutes\": %d", school->id,
        school->name, school->options.utc_offset_minutes);
    write_sessions(&w);
    write_holidays(&w);
    write_bells(&w);
    write_courses(&w);
    write_users(&w);
    write_classes(&w);
    write_enrolments(&w);
    write_timetable(&w);
    (void)fputs("\n  ]\n}\n", out);
}
