/* Warns of a teacher, a room or a class that a timetable has in two places at once. The journal
 * still accepts such a timetable: two classes may share a lesson, or the gym. */
#include "base/time_units.h"
#include "documents/import/timetable/timetable.h"

#include <inttypes.h>

enum { OF_TEACHER, OF_ROOM, OF_CLASS };
enum { SLOT_BITS = 8, WEEKDAY_BITS = 3, SHIFT_BITS = 8 };

struct bookings {
    struct lists *l;
    const struct timetable_import *import;
    bool has_shifts; /* A shift has bells of its own, so its first lesson is at another time. */
    struct lookup lookup;
};

const char *timetable_time_text(struct lists *l, const Zhurnal__V1__TimetableHour *hour)
{
    static const char *const days[][DAYS_IN_WEEK] = {
        {"Mon", "Tue", "Wed", "Thu", "Fri", "Sat", "Sun"},
        {"пн", "вт", "ср", "чт", "пт", "сб", "вс"}};
    const char *week = hour->week == 1 ? SAY(l, " of odd weeks", " по нечётным неделям")
        : hour->week == 2 ? SAY(l, " of even weeks", " по чётным неделям")
                          : "";
    return job_format(l, SAY(l, "%s lesson %" PRIu32 "%s", "%s %" PRIu32 "-й урок%s"),
        days[l->options.is_russian ? 1 : 0][(hour->weekday + DAYS_IN_WEEK - 1) % DAYS_IN_WEEK],
        hour->slot, week);
}

bool timetable_share_week(unsigned a, unsigned b)
{
    return a == 0 || b == 0 || a == b;
}

struct lookup_key timetable_time_key(uint32_t kind, uint64_t id, const struct listed_hour *hour)
{
    return LOOKUP_KEY(kind, id, hour->weekday << SLOT_BITS | hour->slot);
}

/* Compares the bells too, because lessons with one number may be in different shifts. */
static bool is_at_once(const struct timetable_booking *a, const struct timetable_booking *b)
{
    return timetable_share_week(a->hour->week, b->hour->week) &&
        (a->bell == NULL || b->bell == NULL ||
            (a->bell->from_minute < b->bell->to_minute &&
                b->bell->from_minute < a->bell->to_minute));
}

const struct timetable_booking *timetable_find_clash(
    const struct lookup_item *booked, const struct timetable_booking *wanted)
{
    for (unsigned i = 0; booked != NULL && i < TIMETABLE_COMPARED_MAX; i++, booked = booked->next) {
        const struct timetable_booking *other = booked->thing;
        if (other->page != wanted->page && (other->place != NULL || wanted->place != NULL) &&
            is_at_once(other, wanted)) {
            return other;
        }
    }
    return NULL;
}

/* Whether both are one lesson, recorded for two groups of a class. That is not a clash. */
static bool are_sisters(const struct timetable_booking *a, const struct timetable_booking *b)
{
    return a->page->of_roster == NULL && a->page->group != 0 && b->page->group != 0 &&
        a->page->class == b->page->class && a->page->subject == b->page->subject &&
        strcmp(a->hour->room, b->hour->room) == 0;
}

/* The journal treats two lessons in one room as a joint lesson only if they share a teacher. */
static bool share_teacher(const struct timetable_page *a, const struct timetable_page *b)
{
    bool share = false;
    for (size_t i = 0; i < a->teachers.count; i++) {
        share |= timetable_has_teacher(&b->teachers, a->teachers.at[i]);
    }
    return share;
}

static void warn(struct lists *l, uint32_t kind, const char *who,
    const struct timetable_booking *first, const struct timetable_booking *second)
{
    const char *what = kind == OF_TEACHER
        ? SAY(l, "the teacher is in two places at once", "Учитель в двух местах сразу")
        : are_sisters(first, second)
        ? SAY(l,
              "two groups without a common teacher share the room, so the journal will show a "
              "conflict",
              "У двух групп один кабинет, но нет общего учителя, и журнал покажет накладку")
        : kind == OF_ROOM ? SAY(l, "the room has two lessons at once", "В кабинете два урока сразу")
                          : SAY(l, "the class has two lessons at once", "У класса два урока сразу");
    const struct place *place = second->place != NULL ? second->place : first->place;
    struct job_note *note =
        job_note(l, SECTION_WARNINGS, *place, SAY(l, "%s, %s: %s and %s", "%s, %s: %s и %s"), what,
            timetable_time_text(l, second->hour), first->page->name, second->page->name);
    note->pattern = what;
    /* The row and column are those of the page's first lesson, which may not be this one. */
    note->place.row = note->place.column = 0;
    note->name = kind == OF_ROOM ? job_format(l, SAY(l, "room %s", "Кабинет %s"), who) : who;
}

/* Returns the cell from which this lesson was read. If there is none, the column is 0. */
static struct place cell_of(
    const struct timetable_import *import, const struct timetable_booking *at)
{
    const struct timetable_lesson *lesson = timetable_lesson_on(import, at->page,
        &(struct listed_hour){
            .weekday = at->hour->weekday, .slot = at->hour->slot, .week = at->hour->week});
    return lesson != NULL ? lesson->hour->place : NOWHERE;
}

/* A cell that is merged across classes is one joint lesson, with one teacher in one room. */
static bool is_of_one_cell(const struct timetable_import *import, const struct timetable_booking *a,
    const struct timetable_booking *b)
{
    const struct place one = cell_of(import, a);
    const struct place other = cell_of(import, b);
    return one.column != 0 && one.column == other.column && one.row == other.row &&
        one.sheet == other.sheet && one.file == other.file;
}

static bool is_one_lesson(const struct timetable_import *import, uint32_t kind,
    const struct timetable_booking *a, const struct timetable_booking *b)
{
    return are_sisters(a, b) ? share_teacher(a->page, b->page)
                             : kind != OF_CLASS && is_of_one_cell(import, a, b);
}

static void book(struct bookings *bookings, uint32_t kind, uint64_t id, const char *who,
    struct timetable_booking wanted)
{
    const Zhurnal__V1__TimetableHour *hour = wanted.hour;
    const struct timetable_page *page = wanted.page;
    const uint64_t shift = (uint64_t)page->edition << SHIFT_BITS |
        (bookings->has_shifts && page->class != NULL ? page->class->shift : 1);
    const struct lookup_key key =
        LOOKUP_KEY(kind, id, ((shift << WEEKDAY_BITS | hour->weekday) << SLOT_BITS) | hour->slot);
    const struct timetable_booking *other =
        timetable_find_clash(lookup_all(&bookings->lookup, key), &wanted);
    if (other != NULL && !is_one_lesson(bookings->import, kind, other, &wanted)) {
        warn(bookings->l, kind, who, other, &wanted);
        return;
    }
    struct timetable_booking *booking = job_array(bookings->l, 1, sizeof *booking);
    *booking = wanted;
    lookup_add(bookings->l, &bookings->lookup, key, booking);
}

static void book_hour(struct bookings *bookings, const struct timetable_page *page,
    const Zhurnal__V1__TimetableHour *hour)
{
    const struct timetable_booking wanted = {.page = page,
        .place = page->listed != NULL ? &page->place : NULL,
        .hour = hour,
        .bell = page->of_roster != NULL ? bookings->import->bell_of(bookings->l,
                                              page->of_roster->homeroom, hour->weekday, hour->slot)
                                        : NULL};
    for (size_t i = 0; i < page->teachers.count; i++) {
        const struct timetable_teacher *teacher = page->teachers.at[i];
        book(bookings, OF_TEACHER, teacher->id != 0 ? teacher->id : (uintptr_t)teacher,
            teacher->name, wanted);
    }
    if (hour->room[0] != '\0') {
        book(bookings, OF_ROOM, lookup_name(hour->room), hour->room, wanted);
    }
    if (page->group == 0 && page->class != NULL) {
        book(bookings, OF_CLASS, page->class->id, page->class->name, wanted);
    }
}

void timetable_warn_of_clashes(struct timetable_import *import)
{
    struct bookings bookings = {
        .l = import->l, .import = import, .has_shifts = import->has_second_shift};
    IN_FORCE_EACH (at, import->l, BELL_SCHEDULE_SET, 0, 0) {
        bookings.has_shifts |= held_event(at->thing)->bell_schedule_set->shift > 1;
    }
    for (const struct timetable_page *page = import->pages; page != NULL; page = page->next) {
        for (size_t i = 0; page->result != NULL && i < page->result->n_hours; i++) {
            book_hour(&bookings, page, page->result->hours[i]);
        }
    }
}
