/* A pupil's week. Homework is shown at the lesson for which it is due, as in a paper diary.
 *
 * The journal has the hashes of diaries that were printed below LEVEL_OF_PROMISES. So a diary as of
 * such a level keeps its short text: the usual days of the week, without numbers, times or
 * changes. */
#include "base/civil_day.h"
#include "base/time_units.h"
#include "documents/printout/job.h"
#include "proto/feature_levels.h"
#include "proto/words/words.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { LAST_WEEKDAY = 7, COLUMNS = 5 };

/* A line of a diary in the older, short form: a lesson of the timetable, the journal, or both. */
struct line {
    uint32_t day, slot;
    uint64_t page;
    const char *subject;
    const Zhurnal__V1__DiaryLesson *held; /* NULL: nothing is recorded. */
};

struct work {
    uint64_t pupil;
    uint32_t from_day, to_day;
    const Zhurnal__V1__GetDiaryResponse *diary;
    struct line *lines;
    size_t line_count;
};

/* ---- the lines of the short text ---- */

static void add_planned(struct work *w, const Zhurnal__V1__GetTimetableResponse *timetable)
{
    for (size_t i = 0; i < timetable->n_lessons; i++) {
        const Zhurnal__V1__PlannedLesson *lesson = timetable->lessons[i];
        if (!lesson->cancelled && lesson->page != NULL) {
            w->lines[w->line_count++] = (struct line){.day = lesson->day,
                .slot = lesson->slot,
                .page = lesson->page->page,
                .subject = lesson->page->subject_name};
        }
    }
}

/* Finds the free line for a lesson. Slot 0, as homework has before its lesson, fits any slot. */
static struct line *find_line(struct work *w, const Zhurnal__V1__DiaryLesson *held)
{
    for (size_t i = 0; i < w->line_count; i++) {
        struct line *line = &w->lines[i];
        if (line->day == held->lesson->day && line->page == held->page && line->held == NULL &&
            (held->lesson->slot == 0 || held->lesson->slot == line->slot)) {
            return line;
        }
    }
    return NULL;
}

static void add_held(struct work *w)
{
    for (size_t i = 0; i < w->diary->n_lessons; i++) {
        const Zhurnal__V1__DiaryLesson *held = w->diary->lessons[i];
        if (held->lesson == NULL) {
            continue;
        }
        struct line *line = find_line(w, held);
        if (line == NULL) {
            line = &w->lines[w->line_count++];
            *line = (struct line){.day = held->lesson->day,
                .slot = held->lesson->slot,
                .page = held->page,
                .subject = held->subject_name};
        }
        line->held = held;
    }
}

static int by_time(const void *left, const void *right)
{
    const struct line *a = left;
    const struct line *b = right;
    /* Homework for a day without its lesson comes last. */
    uint32_t slot_a = a->slot != 0 ? a->slot : UINT32_MAX;
    uint32_t slot_b = b->slot != 0 ? b->slot : UINT32_MAX;
    return a->day != b->day ? (a->day > b->day) - (a->day < b->day)
        : slot_a != slot_b  ? (slot_a > slot_b) - (slot_a < slot_b)
                            : (a->page > b->page) - (a->page < b->page);
}

/* ---- writing ---- */

static void write_marks(struct html *html, const Zhurnal__V1__PageLesson *lesson)
{
    char text[WORDS_SIZE];
    html_begin(html, "td", "got");
    for (size_t i = 0; lesson != NULL && i < lesson->n_attendance; i++) {
        snprintf(text, sizeof text, "%s ",
            words_of(WORDS_ATTENDANCE_CODE, lesson->attendance[i]->code)->printout_short);
        html_put(html, "small", NULL, text);
    }
    for (size_t i = 0; lesson != NULL && i < lesson->n_marks; i++) {
        html_text(html, i > 0 ? " " : "");
        html_mark(html, lesson->marks[i]->mark,
            (struct html_place){0, lesson->lesson, lesson->marks[i]->work});
    }
    html_end(html, "td");
}

static void write_line(struct html *html, const struct line *line)
{
    const Zhurnal__V1__DiaryLesson *held = line->held;
    html_begin(html, "tr", NULL);
    html_put(html, "td", "subject", line->subject);
    html_begin(html, "td", "text");
    for (size_t i = 0; held != NULL && i < held->n_due; i++) {
        html_text(html, i > 0 ? "; " : "");
        html_text(html, held->due[i]->text);
    }
    for (size_t i = 0; held != NULL && i < held->lesson->n_comments; i++) {
        html_put(html, "em", NULL, held->lesson->comments[i]->text);
    }
    html_end(html, "td");
    write_marks(html, held != NULL ? held->lesson : NULL);
    html_end(html, "tr");
}

static void write_head(struct html *html, uint32_t day, size_t columns)
{
    char text[WORDS_SIZE];
    html_begin(html, "table", "day");
    html_begin(html, "thead", NULL);
    html_begin(html, "tr", NULL);
    html_begin_wide(html, "th", NULL, (struct html_span){.columns = columns - 1});
    html_text(html, words_of(WORDS_WEEKDAY, civil_day_weekday(day))->printout);
    html_format(html, ", %s", words_day(day, text));
    html_end(html, "th");
    html_put(html, "th", "got", "Отм.");
    html_end(html, "tr");
    html_end(html, "thead");
    html_begin(html, "tbody", NULL);
}

static void write_foot(struct html *html, bool is_free, size_t columns)
{
    if (is_free) {
        html_begin(html, "tr", NULL);
        html_begin_wide(html, "td", "text", (struct html_span){.columns = columns});
        html_text(html, "Уроков нет");
        html_end(html, "td");
        html_end(html, "tr");
    }
    html_end(html, "tbody");
    html_end(html, "table");
}

static void write_short_day(struct html *html, const struct work *w, uint32_t day)
{
    bool is_free = true;
    write_head(html, day, 3);
    for (size_t i = 0; i < w->line_count; i++) {
        if (w->lines[i].day == day) {
            write_line(html, &w->lines[i]);
            is_free = false;
        }
    }
    write_foot(html, is_free, 3);
}

/* ---- hours ---- */

/* Returns the diary's line with this number, from 1, or NULL if there is none. */
static const Zhurnal__V1__DiaryLesson *line_at(const struct work *w, uint32_t number)
{
    bool is_there = number != 0 && number <= w->diary->n_lessons &&
        w->diary->lessons[number - 1]->lesson != NULL;
    return is_there ? w->diary->lessons[number - 1] : NULL;
}

static void write_move(struct html *html, const char *title, uint32_t day, uint32_t slot)
{
    char text[WORDS_SIZE];
    html_begin(html, "b", NULL);
    html_format(html, "%s %s, %" PRIu32 "-й урок. ", title, words_day(day, text), slot);
    html_end(html, "b");
}

static void write_changes(struct html *html, const Zhurnal__V1__DiaryHour *hour)
{
    const char *kind = words_of(WORDS_SUBJECT_KIND, hour->subject_kind)->printout;
    if (hour->subject_kind != 0 && strcmp(kind, hour->subject_name) != 0) {
        html_format(html, "%s. ", kind);
    }
    if (hour->moved_to_day != 0) {
        write_move(html, "Перенесён на", hour->moved_to_day, hour->moved_to_slot);
    } else if (hour->cancelled) {
        html_put(
            html, "b", NULL, hour->subject_kind != 0 ? "Занятие отменено. " : "Урок отменён. ");
    } else if (hour->moved_from_day != 0) {
        write_move(html, "Перенесён с", hour->moved_from_day, hour->moved_from_slot);
    }
    if (hour->lesson_is_off) {
        html_put(html, "b", NULL,
            hour->due_line != 0 ? "Урока нет, задание перенесено. " : "Урока нет. ");
    }
    if (hour->remote != NULL && hour->slot != 0 && !hour->cancelled) {
        html_put(html, "b", NULL, "Дистанционно. ");
    }
    if (hour->substitute_name[0] != '\0') {
        html_begin(html, "b", NULL);
        html_text(html, "Замена: ");
        html_text(html, hour->substitute_name);
        html_text(html, hour->replaced_page != 0 ? ", вместо урока " : "");
        html_text(html, hour->replaced_subject_name);
        html_text(html, ". ");
        html_end(html, "b");
    }
}

static void write_task(struct html *html, const Zhurnal__V1__PageHomework *homework)
{
    html_text(html, homework->text);
    for (size_t k = 0; k < homework->n_attachments; k++) {
        html_text(html, k == 0 ? "\nФайлы: " : ", ");
        html_text(html, homework->attachments[k]->name);
    }
}

/* Writes the planned works in the reports' wording, which never changes, so the hash is stable. */
static void write_works(struct html *html, const struct work *w, const Zhurnal__V1__DiaryHour *hour)
{
    for (size_t i = 0; w->diary->level >= LEVEL_OF_SIGNATURES && i < w->diary->n_planned_works;
         i++) {
        const Zhurnal__V1__PlannedWork *work = w->diary->planned_works[i];
        if (work->page == hour->page && work->day == hour->day && work->slot == hour->slot) {
            html_begin(html, "b", NULL);
            html_format(html, "%s: %s", work->lesson_is_off ? "Не состоится" : "По плану",
                words_of(WORDS_WORK_KIND, work->work_kind)->report);
            html_text(html, work->title[0] != '\0' ? ". " : "");
            html_text(html, work->title);
            html_text(html, "\n");
            html_end(html, "b");
        }
    }
}

/* Writes the homework as the diary's feature level did, so an old printout keeps its hash. */
static void write_homework(
    struct html *html, const struct work *w, const Zhurnal__V1__DiaryHour *hour)
{
    const Zhurnal__V1__DiaryLesson *line = line_at(w, hour->due_line);
    const size_t carried = w->diary->level >= LEVEL_OF_SECOND_YEAR ? hour->n_carried : 0;
    const bool has_works = w->diary->level >= LEVEL_OF_SIGNATURES;
    size_t written = 0;
    for (size_t i = 0; i < carried; i++) {
        if (!has_works || !hour->carried[i]->is_announcement) {
            html_text(html, written++ > 0 ? "\n" : "");
            html_text(html, "С урока, которого не было: ");
            write_task(html, hour->carried[i]);
        }
    }
    for (size_t i = 0; line != NULL && i < line->n_due; i++) {
        if (!has_works || !line->due[i]->is_announcement) {
            html_text(html, written++ > 0 ? "\n" : "");
            write_task(html, line->due[i]);
        }
    }
}

/* Writes one lesson. It never says that homework is awaited: that depends on the printing day. */
static void write_hour(struct html *html, const struct work *w, const Zhurnal__V1__DiaryHour *hour)
{
    const Zhurnal__V1__DiaryLesson *held = line_at(w, hour->line);
    html_begin(html, "tr", hour->cancelled ? "off" : NULL);
    html_begin(html, "td", "at");
    if (hour->slot != 0 && (hour->subject_kind == 0 || hour->to_minute == 0)) {
        html_format(html, "%" PRIu32 ".", hour->slot);
    }
    if (hour->to_minute != 0 && !hour->cancelled) {
        html_format(html, " %" PRIu32 ":%02" PRIu32, hour->from_minute / MINUTES_IN_HOUR,
            hour->from_minute % MINUTES_IN_HOUR);
    }
    html_end(html, "td");
    html_put(html, "td", "subject", hour->subject_name);
    const bool is_at_home = hour->remote != NULL && w->diary->level >= LEVEL_OF_FAMILIES;
    html_put(html, "td", "room", hour->cancelled || is_at_home ? "" : hour->room);
    html_begin(html, "td", "text");
    write_changes(html, hour);
    write_works(html, w, hour);
    write_homework(html, w, hour);
    for (size_t i = 0; held != NULL && i < held->lesson->n_comments; i++) {
        html_begin(html, "em", NULL);
        html_text(html, " ");
        html_text(html, held->lesson->comments[i]->text);
        html_end(html, "em");
    }
    html_end(html, "td");
    write_marks(html, held != NULL ? held->lesson : NULL);
    html_end(html, "tr");
}

/* Returns whether it has written a day off. Printouts of earlier levels do not show the reason. */
static bool write_day_off(struct html *html, const struct work *w, uint32_t date)
{
    for (size_t i = 0; w->diary->level >= LEVEL_OF_FAMILIES && i < w->diary->n_days; i++) {
        const Zhurnal__V1__PupilDay *day = w->diary->days[i];
        if (day->day == date && day->is_day_off && day->begin_slot == 0) {
            html_begin(html, "tr", NULL);
            html_begin_wide(html, "td", "text", (struct html_span){.columns = COLUMNS});
            html_text(html, day->reason[0] != '\0' ? "Уроков нет: " : "Уроков нет");
            html_text(html, day->reason);
            html_end(html, "td");
            html_end(html, "tr");
            return true;
        }
    }
    return false;
}

/* A day off is written only if it has a lesson. */
static void write_day(struct html *html, const struct work *w, uint32_t day)
{
    bool is_free = true;
    for (size_t i = 0; i < w->diary->n_hours; i++) {
        is_free = is_free && w->diary->hours[i]->day != day;
    }
    if (is_free && day > w->to_day) {
        return;
    }
    write_head(html, day, COLUMNS);
    is_free = !write_day_off(html, w, day) && is_free;
    for (size_t i = 0; i < w->diary->n_hours; i++) {
        if (w->diary->hours[i]->day == day) {
            write_hour(html, w, w->diary->hours[i]);
        }
    }
    write_foot(html, is_free, COLUMNS);
}

/* ---- the week ---- */

static int write_week(struct printout *printout, const struct work *w, struct error *err)
{
    struct html *html = &printout->html;
    char first[WORDS_SIZE];
    char last[WORDS_SIZE];
    bool has_hours = w->diary->level >= LEVEL_OF_PROMISES;
    uint32_t to_day = w->to_day;
    for (size_t i = 0; has_hours && i < w->diary->n_hours; i++) {
        uint32_t day = w->diary->hours[i]->day;
        to_day = day > to_day && civil_day_exists(day) ? day : to_day;
    }
    job_set_title(printout, "Дневник", w->diary->name);
    html_begin(html, "h1", NULL);
    html_text(html, "Дневник. ");
    html_text(html, w->diary->name);
    html_text(html, w->diary->class_name[0] != '\0' ? ", " : "");
    html_text(html, w->diary->class_name);
    html_end(html, "h1");
    html_begin(html, "p", NULL);
    html_text(html, printout_school_name(printout, to_day));
    html_format(html, ". Неделя %s – %s", words_day(w->from_day, first), words_date(to_day, last));
    html_end(html, "p");
    for (int64_t day = civil_day_number(w->from_day); day <= civil_day_number(to_day); day++) {
        if (has_hours) {
            write_day(html, w, civil_day_of_number(day));
        } else {
            write_short_day(html, w, civil_day_of_number(day));
        }
    }
    html_begin(html, "div", "signs");
    job_sign(printout, "Классный руководитель", NULL);
    job_sign(printout, "Подпись родителей", NULL);
    html_end(html, "div");
    return job_end_section(printout,
        (struct document){.of = w->pupil, .from_day = w->from_day, .to_day = to_day}, err);
}

/* ---- calls ---- */

static int take_timetable(
    struct printout *printout, const ProtobufCMessage *reply, struct error *err)
{
    const Zhurnal__V1__GetTimetableResponse *timetable = (const void *)reply;
    struct work *w = printout->work;
    w->lines = arena_alloc(
        &printout->replies, (timetable->n_lessons + w->diary->n_lessons + 1) * sizeof *w->lines);
    if (w->lines == NULL) {
        return STATUS_NO_MEMORY;
    }
    add_planned(w, timetable);
    add_held(w);
    qsort(w->lines, w->line_count, sizeof *w->lines, by_time);
    return write_week(printout, w, err);
}

/* The older, short form names the class of the usual weekdays, so only those were read again. */
static int take_short_diary(
    struct printout *printout, const ProtobufCMessage *reply, struct error *err)
{
    struct work *w = printout->work;
    Zhurnal__V1__GetTimetableRequest *request = JOB_NEW(printout, get_timetable_request);
    (void)err;
    w->diary = (const void *)reply;
    if (request != NULL) {
        request->of_case = ZHURNAL__V1__GET_TIMETABLE_REQUEST__OF_PUPIL;
        request->pupil = w->pupil;
        request->from_day = w->from_day;
        request->to_day = w->to_day;
    }
    return job_call(printout, request, take_timetable);
}

static int ask_days(struct printout *printout, uint32_t to_day, bool with_hours, job_take take)
{
    const struct work *w = printout->work;
    Zhurnal__V1__GetDiaryRequest *request = JOB_NEW(printout, get_diary_request);
    if (request != NULL) {
        request->pupil = w->pupil;
        request->from_day = w->from_day;
        request->to_day = to_day;
        request->with_hours = with_hours;
    }
    return job_call(printout, request, take);
}

static int take_diary(struct printout *printout, const ProtobufCMessage *reply, struct error *err)
{
    struct work *w = printout->work;
    w->diary = (const void *)reply;
    return w->diary->level >= LEVEL_OF_PROMISES
        ? write_week(printout, w, err)
        : ask_days(printout, w->to_day, false, take_short_diary);
}

/* The number of the week's first day. */
static int64_t monday_of(const struct printout *printout)
{
    return civil_day_number(printout->options.day) -
        (int64_t)civil_day_weekday(printout->options.day) + 1;
}

/* Returns the last day of the school's usual week. */
static uint32_t last_day_of(const struct printout *printout)
{
    return civil_day_of_number(monday_of(printout) + printout_school_week_days(printout) - 1);
}

int diary_ask(struct printout *printout, uint64_t pupil, struct error *err)
{
    struct work *w = arena_alloc(&printout->replies, sizeof *w);
    (void)err;
    if (w == NULL) {
        return STATUS_NO_MEMORY;
    }
    w->pupil = pupil;
    w->from_day = civil_day_of_number(monday_of(printout));
    w->to_day = last_day_of(printout);
    printout->work = w;
    return ask_days(
        printout, civil_day_of_number(monday_of(printout) + LAST_WEEKDAY - 1), true, take_diary);
}

/* ---- which pupils' diaries are printed ---- */

static int take_printouts(
    struct printout *printout, const ProtobufCMessage *reply, struct error *err)
{
    const Zhurnal__V1__ListPrintoutsResponse *list = (const void *)reply;
    for (size_t i = 0; i < list->n_printouts; i++) {
        const Zhurnal__V1__Printout *asked = list->printouts[i];
        if (!asked->weekly || asked->printed_to_day < last_day_of(printout)) {
            job_add_id(printout, asked->pupil);
        }
    }
    if (printout->id_count == 0) {
        html_put(&printout->html, "p", NULL, "Эти дневники уже напечатаны.");
    }
    return job_end_section(printout, (struct document){0}, err);
}

int diary_ask_whose(struct printout *printout)
{
    return job_call(printout, JOB_NEW(printout, list_printouts_request), take_printouts);
}
