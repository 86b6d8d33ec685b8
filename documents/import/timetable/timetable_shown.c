/* Shows the lessons as the journal will have them: below their cells, in their tables, and as the
 * week of each class. So it runs when all is matched and planned. */
#include "base/time_units.h"
#include "documents/import/model/cell_results.h"
#include "documents/import/timetable/timetable.h"
#include "proto/words/words.h"

#include <string.h>

enum { SLOT_BITS = 8 };

/* ---- a lesson ---- */

/* Returns the group's own name, without the classes and the division that come before it. */
static const char *group_text(struct lists *l, const struct timetable_page *page)
{
    const char *comma = page->division != 0 ? strrchr(page->group_name, ',') : NULL;
    const char *name = comma != NULL ? comma + strspn(comma, ", ") : page->group_name;
    return strncmp(name, "группа ", strlen("группа ")) == 0
        ? job_format(l, SAY(l, "group %s", "группа %s"), name + strlen("группа "))
        : name;
}

/* Formats a lesson for the preview, with the subject, teacher and room that `hour` has. */
static const char *hour_text(struct lists *l, const struct listed_hour *hour, const char *group)
{
    const char *const weeks[] = {"", SAY(l, "odd weeks", "нечёт."), SAY(l, "even weeks", "чёт.")};
    const char *const parts[] = {hour->is_of_load ? "" : hour->subject, group, hour->teacher,
        hour->room[0] != '\0' ? job_format(l, SAY(l, "room %s", "каб. %s"), hour->room) : "",
        hour->two_week_hours != 0 ? teaching_load_hours_text(hour->two_week_hours, &l->notes) : "",
        weeks[hour->week], hour->shift == 2 ? SAY(l, "shift 2", "2-я смена") : ""};
    const char *text = "";
    for (size_t i = 0; i < sizeof parts / sizeof *parts; i++) {
        text = parts[i][0] == '\0'
            ? text
            : job_format(l, "%s%s%s", text, text[0] != '\0' ? ", " : "", parts[i]);
    }
    return text;
}

static const char *text_as_read(struct lists *l, const struct listed_hour *hour)
{
    return hour_text(l, hour,
        hour->group[0] != '\0' ? job_format(l, SAY(l, "group %s", "группа %s"), hour->group) : "");
}

static const char *text_on_page(
    struct lists *l, const struct timetable_lesson *lesson, const struct timetable_placed *placed)
{
    const struct timetable_page *page = placed->page;
    const struct timetable_teacher *teacher = lesson->teacher;
    struct listed_hour hour = *lesson->hour;
    hour.subject = lesson->subject->name;
    hour.teacher = teacher != NULL ? teacher->name : hour.teacher;
    if (hour.teacher[0] != '\0' &&
        (teacher == NULL || teacher->id == 0 || !timetable_has_teacher(&page->teachers, teacher))) {
        const bool is_asked =
            lesson->is_asked || page->is_asked || (teacher != NULL && teacher->is_asked);
        hour.teacher = job_format(l, "%s (%s)", hour.teacher,
            is_asked ? SAY(l, "needs an answer", "нужен ответ")
                     : SAY(l, "not assigned", "не назначим"));
    }
    /* Show the page's hours, not this row's: an earlier row or a person may have set them. */
    hour.two_week_hours = hour.two_week_hours != 0 ? page->two_week_hours : 0;
    if (placed->hour != NULL) {
        hour.room = placed->hour->room;
        hour.week = placed->hour->week;
    }
    const bool has_lost_group = page->group == 0 && lesson->label[0] != '\0';
    return hour_text(
        l, &hour, has_lost_group ? SAY(l, "whole class", "весь класс") : group_text(l, page));
}

/* ---- bells ---- */

const char *timetable_bell_text(struct lists *l, unsigned from, unsigned to)
{
    return job_format(l, "%u:%02u–%u:%02u", from / MINUTES_IN_HOUR, from % MINUTES_IN_HOUR,
        to / MINUTES_IN_HOUR, to % MINUTES_IN_HOUR);
}

const char *timetable_bells_text(struct lists *l, const Zhurnal__V1__BellScheduleSet *set)
{
    const char *text = "";
    for (size_t i = 0; i < set->n_weekdays; i++) {
        text = job_format(l, "%s%s%s", text, i > 0 ? " " : "",
            words_of(WORDS_WEEKDAY, set->weekdays[i])->screen_short);
    }
    for (size_t i = 0; i < set->n_bells; i++) {
        const Zhurnal__V1__Bell *bell = set->bells[i];
        text = job_format(l, "%s%s %u) %s", text, i > 0 ? "," : ":", bell->slot,
            timetable_bell_text(l, bell->from_minute, bell->to_minute));
    }
    return text;
}

/* ---- the tables and their cells ---- */

/* Marks a merged cell as read, even if some of its lessons are not. Returns its first cell. */
static struct place mark_as_read(const struct sheet *sheet, struct place place)
{
    size_t row = sheet_row_from(sheet, place.row);
    size_t column = place.column - 1;
    const char *text = sheet_spread(sheet, row, column);
    while (text[0] != '\0' && sheet_text(sheet, row, column)[0] == '\0' &&
        sheet_spread(sheet, row, column - 1) == text) {
        column--;
    }
    while (text[0] != '\0' && sheet_text(sheet, row, column)[0] == '\0' &&
        sheet_spread(sheet, row - 1, column) == text) {
        row--;
    }
    struct markup_cell *cell = markup_cell(sheet, row, column);
    cell->state = cell->state == VALUE_LEFT_OUT ? VALUE_USED : cell->state;
    return sheet_place(sheet, row, column);
}

/* Adds the hour to the table, with its row and its column. *where names these two. */
static struct shown_cell *put_hour(
    struct lists *l, struct shown_table *shown, const struct listed_hour *hour, const char **where)
{
    const char *class = job_format(l, "%u%s", hour->class_title.grade, hour->class_title.letter);
    const uint64_t time = hour->weekday << SLOT_BITS | hour->slot;
    struct shown_line *column = shown_column(l, shown, lookup_text(class));
    struct shown_line *row =
        shown_row(l, shown, hour->is_of_load ? lookup_text(hour->subject) : time);
    column->order = column->label != NULL ? column->order : shown->columns.count;
    column->label = class;
    row->order = hour->is_of_load ? row->order : time;
    row->label = hour->is_of_load
        ? notes_excerpt(&l->notes, hour->subject)
        : job_format(l, "%s, %u", words_of(WORDS_WEEKDAY, hour->weekday)->screen_short, hour->slot);
    *where = job_format(l, "%s, %s: ", row->label, class);
    struct shown_cell *cell = shown_put(l, row, column, NULL);
    cell->place = mark_as_read(sheet_whole(shown->found->sheet), hour->place);
    return cell;
}

/* If import->lessons is NULL, nothing was matched, because of errors or of the user's role. */
static void show_lesson(
    const struct timetable_import *import, struct shown_table *table, size_t i, bool names_place)
{
    struct lists *l = import->l;
    const struct timetable_lesson *lesson = import->lessons != NULL ? &import->lessons[i] : NULL;
    struct listed_hour hour = import->list.at[i];
    const char *where;
    if (lesson != NULL && lesson->page_count > 0) {
        hour.subject = lesson->subject->name;
    }
    struct shown_cell *cell = put_hour(l, table, &hour, &where);
    const struct sheet *sheet = sheet_whole(table->found->sheet);
    /* A cell merged across classes may have been understood for only some of them. */
    const bool is_partly_read =
        markup_cell(sheet, sheet_row_from(sheet, cell->place.row), cell->place.column - 1)->state ==
        VALUE_WRONG;
    where = names_place || is_partly_read ? where : "";
    const struct lookup_key key = LOOKUP_KEY(TIMETABLE_PLACED, (uintptr_t)lesson, 0);
    LOOKUP_EACH (at, lesson != NULL ? lookup_all(&import->lookup, key) : NULL) {
        const struct timetable_placed *placed = at->thing;
        if (!placed->page->is_skipped) {
            const char *text = text_on_page(l, lesson, placed);
            cell_results_add(l, table, cell->place, job_format(l, "%s%s", where, text));
            cell->text = cell->text != NULL ? job_format(l, "%s / %s", cell->text, text) : text;
        }
    }
    if (cell->text == NULL) {
        const char *fate = l->open_count > 0 ? SAY(l, " (left out so far)", " (пока не запишем)")
                                             : SAY(l, " (left out)", " (не запишем)");
        cell->text = text_as_read(l, &hour);
        cell->is_left_out = lesson != NULL;
        cell_results_add(l, table, cell->place,
            job_format(l, "%s%s%s", where, cell->text, cell->is_left_out ? fate : ""));
    }
}

static struct lookup_key cell_key(const struct timetable_part *part, const struct listed_hour *hour)
{
    return cell_results_key(TIMETABLE_PLACES_OF_CELL, part, hour->place.row, hour->place.column);
}

static bool has_same_place(const struct listed_hour *a, const struct listed_hour *b)
{
    return a->weekday == b->weekday && a->slot == b->slot &&
        a->class_title.grade == b->class_title.grade &&
        strcmp(a->class_title.letter, b->class_title.letter) == 0;
}

/* Shows a table's lessons. Each names its class and time, unless its cell's position shows them. */
static void show_part(struct timetable_import *import, const struct timetable_part *part)
{
    for (size_t i = part->first; i < part->end; i++) {
        const struct listed_hour *hour = &import->list.at[i];
        const struct listed_hour *first = lookup_first(&import->lookup, cell_key(part, hour));
        if (first == NULL || !has_same_place(first, hour)) {
            lookup_add(import->l, &import->lookup, cell_key(part, hour), hour);
        }
    }
    for (size_t i = part->first; i < part->end; i++) {
        const struct listed_hour *hour = &import->list.at[i];
        const bool has_several = lookup_all(&import->lookup, cell_key(part, hour))->next != NULL;
        show_lesson(
            import, part->table, i, has_several || part->is_of_teachers || hour->is_of_load);
    }
}

void timetable_show_lessons(struct timetable_import *import)
{
    LOOKUP_EACH (at, lookup_all(&import->lookup, LOOKUP_KEY(TIMETABLE_PARTS, 0, 0))) {
        show_part(import, at->thing);
    }
}

/* ---- the weeks ---- Each value is attached to l->json before a longjmp() can leak it. */

static void describe_page(struct lists *l, json_t *lessons, const struct timetable_page *page,
    const struct timetable_subject *subject)
{
    const char *group = group_text(l, page);
    const char *replaced_on = page->later_day != 0 ? job_day(l, page->later_day) : NULL;
    for (size_t i = 0; page->result != NULL && i < page->result->n_hours; i++) {
        const Zhurnal__V1__TimetableHour *hour = page->result->hours[i];
        const json_t *lesson = shown_append(l, lessons,
            json_pack("{s:I, s:I, s:I, s:s, s:s, s:s, s:s*, s:[]}", "weekday",
                (json_int_t)hour->weekday, "slot", (json_int_t)hour->slot, "week",
                (json_int_t)hour->week, "subject", subject->name, "group", group, "room",
                hour->room, "replaced_on", replaced_on, "teachers"));
        for (size_t k = 0; k < page->teachers.count; k++) {
            if (page->teachers.at[k]->id != 0) {
                (void)shown_append(l, json_object_get(lesson, "teachers"),
                    json_string(page->teachers.at[k]->name));
            }
        }
    }
}

void timetable_describe_weeks(struct lists *l)
{
    struct timetable_import *import = l->timetable;
    (void)json_object_set_new(l->json, "weeks", json_array());
    for (size_t i = 0; import != NULL && import->lessons != NULL && i < import->list.count; i++) {
        const struct timetable_class *class = import->lessons[i].class;
        if (class->id == 0 || !class->has_hours ||
            lookup_claim(l, &import->lookup, LOOKUP_KEY(TIMETABLE_WEEK, class->id, 0), class) !=
                NULL) {
            continue;
        }
        const json_t *week = shown_append(l, json_object_get(l->json, "weeks"),
            json_pack("{s:s, s:[]}", "class", class->name, "lessons"));
        for (const struct timetable_subject *at = import->subjects; at != NULL; at = at->next) {
            const struct lookup_key key = LOOKUP_KEY(TIMETABLE_PAGES_OF_CLASS, class->id, at->id);
            LOOKUP_EACH (page, lookup_all(&import->lookup, key)) {
                describe_page(l, json_object_get(week, "lessons"), page->thing, at);
            }
        }
    }
}
