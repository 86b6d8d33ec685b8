/* The sheet has shown each lesson with its group, teacher and room. Here each is compared with
 * where it has gone, so that none is lost, doubled or given to other pupils without a warning. */
#include "documents/import/timetable/timetable.h"

#include <string.h>

enum { COUNTED_GROUPS_MIN = 30 }; /* A shorter timetable may well have groups in most lessons. */

/* One warning for each class, subject and text is enough. */
static void warn_once(
    struct timetable_load *load, const struct timetable_lesson *lesson, const char *text)
{
    const char *name = job_format(load->l, "%s, %s", lesson->class->name, lesson->subject->name);
    const struct lookup_key key =
        LOOKUP_KEY(TIMETABLE_WARNED, lookup_text(name), lookup_text(text));
    if (lookup_claim(load->l, &load->lookup, key, text) == NULL) {
        job_note(load->l, SECTION_WARNINGS, lesson->hour->place, "%s", text)->name = name;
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

/* Two pages of the whole class are compared later, with the lessons that the journal has. */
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

/* An earlier lesson of the file for the same pupils and time, or NULL. */
static const struct timetable_lesson *find_clash(
    const struct timetable_load *load, const struct timetable_lesson *lesson)
{
    const struct lookup_item *at = lookup_all(&load->lookup,
        timetable_time_key(TIMETABLE_LESSONS_OF_CLASS, lesson->class->id, lesson->hour));
    for (unsigned i = 0; at != NULL && at->thing != lesson && i < TIMETABLE_COMPARED_MAX;
         i++, at = at->next) {
        if (has_own_hour(at->thing) && is_clash(at->thing, lesson)) {
            return at->thing;
        }
    }
    return NULL;
}

/* A copy may leave out the group, the teacher and the room, but it names no other. */
static bool is_copy(const struct timetable_lesson *lesson, const struct timetable_lesson *of)
{
    const struct listed_hour *hour = lesson->hour;
    return (hour->group[0] == '\0' || strcmp(hour->group, of->hour->group) == 0) &&
        (lesson->teacher == NULL || of->teacher == NULL || lesson->teacher == of->teacher) &&
        (hour->room[0] == '\0' || strcmp(hour->room, of->hour->room) == 0);
}

/* NULL if the pupils whom the file names get the lesson. */
static const char *other_pupils_text(struct lists *l, const struct timetable_lesson *lesson)
{
    const struct timetable_page *page = lesson->page;
    if (lesson->label[0] != '\0' && page->group == 0) {
        return SAY(l,
            "the file has groups, but the journal has one page, so the whole class gets the "
            "lesson. Divide the class in the portal, and import the file again",
            "В файле группы, а в журнале одна страница: урок получит весь класс. Нажмите в "
            "нагрузке «Разделить на группы» и загрузите файл ещё раз");
    }
    if (lesson->is_parallel) {
        return SAY(l, "several teachers have it at once, so each of them has a group",
            "Его ведут сразу несколько учителей: у каждого будет своя группа");
    }
    if (lesson->is_in_other_group && !lesson->hour->is_group_counted) {
        return job_format(l,
            SAY(l, "by the teachers in the journal, the group %s of the file is '%s'",
                "Судя по учителям в журнале, группа %s из файла – это «%s»"),
            lesson->label, page->group_name);
    }
    if (lesson->label[0] != '\0' || page->group == 0) {
        return NULL;
    }
    if (lesson->page_count > 1) {
        /* A post that fits no group has a question. */
        return lesson->hour->is_of_load
            ? NULL
            : job_format(l,
                  SAY(l,
                      "%s has no group, but the class is divided: each group gets it, with its own "
                      "teacher",
                      "Класс поделён на группы, а %s в файле без группы: его получит каждая "
                      "группа, со своим учителем"),
                  time_text(l, lesson->hour));
    }
    const bool adds_nothing = lesson->joined != NULL ||
        (lesson->hour->is_of_load && timetable_has_teacher(&page->teachers, lesson->teacher));
    return adds_nothing
        ? NULL
        : job_format(l,
              SAY(l, "the file names no group here, but only '%s' gets such lessons",
                  "Здесь в файле нет группы, но такие уроки получит только «%s»"),
              page->group_name);
}

/* «Химия / Физика» and later «Физика / Химия» may be two groups that take turns, or the same groups
 * in another order. Two groups of one subject in one cell leave no such doubt. */
static void check_position(struct timetable_load *load, const struct timetable_lesson *lesson)
{
    const struct timetable_lesson *first = lookup_claim(load->l, &load->lookup,
        LOOKUP_KEY(TIMETABLE_FIRST_COUNTED, lesson->class->id, lesson->subject->id), lesson);
    const bool has_opened_page =
        lookup_claim(load->l, &load->lookup,
            LOOKUP_KEY(TIMETABLE_FIRST_COUNTED, 0, lesson->page->id), lesson) == NULL;
    if (first != NULL && has_opened_page &&
        (first->hour->weekday != lesson->hour->weekday ||
            first->hour->slot != lesson->hour->slot)) {
        warn_once(load, lesson,
            SAY(load->l,
                "the subject changes its position in the cells, so it gets several groups. If "
                "these are the same pupils, name their group",
                "Предмет стоит в клетках на разных местах, поэтому у него будет несколько групп. "
                "Если ученики те же, назовите их группу: «Поправить предмет, учителя или "
                "кабинет»"));
    }
}

/* If the file names no groups, another teacher may mean other pupils. */
static void check_teacher(struct timetable_load *load, const struct timetable_lesson *lesson)
{
    const bool has_named_group = lesson->label[0] != '\0' && !lesson->hour->is_group_counted;
    if (has_named_group || lesson->teacher == NULL || lesson->page->named.count < 2 ||
        lesson->page->named.at[0] == lesson->teacher) {
        return;
    }
    warn_once(load, lesson,
        job_format(load->l,
            SAY(load->l,
                "%s and %s get the same journal page. If they teach different pupils, name their "
                "groups",
                "%s и %s получат одну страницу журнала. Если у них разные ученики, назовите их "
                "группы"),
            lesson->page->named.at[0]->name, lesson->teacher->name));
}

static void check_lesson(struct timetable_load *load, const struct timetable_lesson *lesson)
{
    struct lists *l = load->l;
    const char *other_pupils = lesson->page_count > 0 ? other_pupils_text(l, lesson) : NULL;
    if (other_pupils != NULL) {
        warn_once(load, lesson, other_pupils);
    } else if (lesson->joined != NULL && !is_copy(lesson, lesson->joined)) {
        warn_once(load, lesson,
            job_format(l,
                SAY(l,
                    "the file has %s twice, with another group, teacher or room. It is recorded "
                    "once, with the room of the first",
                    "В файле %s стоит дважды, с другой группой, учителем или кабинетом. Запишем "
                    "один урок, с кабинетом первого"),
                time_text(l, lesson->hour)));
    } else if (lesson->page_count == 1) {
        check_teacher(load, lesson);
    }
    /* A workbook may hold several versions of a timetable, which would become one. */
    const struct timetable_lesson *other = has_own_hour(lesson) ? find_clash(load, lesson) : NULL;
    if (other != NULL) {
        warn_once(load, lesson,
            job_format(l,
                SAY(l, "the same pupils have two lessons at once, %s: %s and %s",
                    "У одних и тех же учеников два урока сразу, %s: %s и %s"),
                time_text(l, lesson->hour), other->page->name, lesson->page->name));
    }
}

void timetable_check_lessons(struct timetable_load *load, const struct timetable_lesson *lessons)
{
    size_t counted = 0;
    for (size_t i = 0; i < load->list.count; i++) {
        counted += lessons[i].hour->is_group_counted;
    }
    if (counted >= COUNTED_GROUPS_MIN && 3 * counted > 2 * load->list.count) {
        job_warn(load->l, NOWHERE, "%s",
            SAY(load->l,
                "most lessons are read as several groups. Check that no teacher or room is taken "
                "for a second subject",
                "Большинство уроков прочитано как несколько групп. Проверьте на шаге «Лист», не "
                "принят ли учитель или кабинет за второй предмет"));
    }
    for (size_t i = 0; i < load->list.count; i++) {
        check_lesson(load, &lessons[i]);
    }
    for (size_t i = 0; i < load->list.count; i++) {
        if (lessons[i].hour->is_group_counted && lessons[i].page_count > 0 &&
            lessons[i].page->is_new) {
            check_position(load, &lessons[i]);
        }
    }
}
