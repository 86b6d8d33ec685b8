/* Warns if two lessons of a file are merged into one, or if the same pupils have two lessons at
 * once. No single cell of the sheet can show that. */
#include "documents/import/timetable/timetable.h"

#include <string.h>

/* One warning for each class, subject and text is enough. */
static void warn_once(
    struct timetable_import *import, const struct timetable_lesson *lesson, const char *text)
{
    const char *name = job_format(import->l, "%s, %s", lesson->class->name, lesson->subject->name);
    const struct lookup_key key =
        LOOKUP_KEY(TIMETABLE_WARNED, lookup_text(name), lookup_text(text));
    if (lookup_claim(import->l, &import->lookup, key, text) == NULL) {
        job_note(import->l, SECTION_WARNINGS, lesson->hour->place, "%s", text)->name = name;
    }
}

static const char *time_text(struct lists *l, const struct listed_hour *hour)
{
    const Zhurnal__V1__TimetableHour time = {
        .weekday = hour->weekday, .slot = hour->slot, .week = hour->week};
    return timetable_time_text(l, &time);
}

static bool is_of_whole_class(const struct timetable_lesson *lesson)
{
    return lesson->label[0] == '\0' && (lesson->page->group == 0 || lesson->page_count > 1);
}

/* Whether a group's lesson clashes with another. Two of the whole class are compared later. */
static bool is_clash(const struct timetable_lesson *a, const struct timetable_lesson *b)
{
    const bool is_one_group =
        a->label[0] != '\0' && strcmp(a->label, b->label) == 0 && a->subject != b->subject;
    return timetable_share_week(a->hour->week, b->hour->week) &&
        (a->page->group != 0 || b->page->group != 0) &&
        (is_one_group || is_of_whole_class(a) || is_of_whole_class(b));
}

static bool has_own_hour(const struct timetable_lesson *lesson)
{
    return lesson->page_count > 0 && !lesson->hour->is_of_load && lesson->joined == NULL;
}

static const struct timetable_lesson *find_clash(
    const struct timetable_import *import, const struct timetable_lesson *lesson)
{
    const struct lookup_item *at = lookup_all(&import->lookup,
        timetable_time_key(TIMETABLE_LESSONS_OF_CLASS, lesson->class->id, lesson->hour));
    for (unsigned i = 0; at != NULL && at->thing != lesson && i < TIMETABLE_COMPARED_MAX;
         i++, at = at->next) {
        if (has_own_hour(at->thing) && is_clash(at->thing, lesson)) {
            return at->thing;
        }
    }
    return NULL;
}

/* Whether `lesson` repeats `of`. It may omit the group, teacher and room, but not change them. */
static bool is_copy(const struct timetable_lesson *lesson, const struct timetable_lesson *of)
{
    const struct listed_hour *hour = lesson->hour;
    return (hour->group[0] == '\0' || strcmp(hour->group, of->hour->group) == 0) &&
        (lesson->teacher == NULL || of->teacher == NULL || lesson->teacher == of->teacher) &&
        (hour->room[0] == '\0' || strcmp(hour->room, of->hour->room) == 0);
}

static void check_lesson(struct timetable_import *import, const struct timetable_lesson *lesson)
{
    struct lists *l = import->l;
    if (lesson->joined != NULL && !is_copy(lesson, lesson->joined)) {
        warn_once(import, lesson,
            job_format(l,
                SAY(l,
                    "the file has %s twice, with another group, teacher or room. It is recorded "
                    "once, with the room of the first",
                    "В файле %s стоит дважды, с другой группой, учителем или кабинетом. Запишем "
                    "один урок, с кабинетом первого"),
                time_text(l, lesson->hour)));
    }
    /* Warn of a clash: the workbook may hold several versions, which the import would merge. */
    const struct timetable_lesson *other = has_own_hour(lesson) ? find_clash(import, lesson) : NULL;
    if (other != NULL) {
        warn_once(import, lesson,
            job_format(l,
                SAY(l, "the same pupils have two lessons at once, %s: %s and %s",
                    "У одних и тех же учеников два урока сразу, %s: %s и %s"),
                time_text(l, lesson->hour), other->page->name, lesson->page->name));
    }
}

void timetable_check_lessons(
    struct timetable_import *import, const struct timetable_lesson *lessons)
{
    for (size_t i = 0; i < import->list.count; i++) {
        check_lesson(import, &lessons[i]);
    }
}
