/* A pupil's week: homework stands at the lesson it is due for, as in a paper diary. */
#include "portal/paper/job.h"
#include "proto/base/civil_day.h"
#include "proto/words/words.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>

enum { LEAF_DAYS = 3 }; /* As in a paper diary, on each of its two pages. */

/* A lesson of the timetable, of the journal, or of both. */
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

/* ---- lines ---- */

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

/* Homework for a day whose lesson is not recorded yet has no slot. */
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
    for (size_t i = 0; i < lesson->n_attendance; i++) {
        snprintf(text, sizeof text, "%s ",
            words_of(WORDS_ATTENDANCE_CODE, lesson->attendance[i]->code)->paper_short);
        html_put(html, "small", NULL, text);
    }
    for (size_t i = 0; i < lesson->n_marks; i++) {
        html_text(html, i > 0 ? " " : "");
        html_text(html, words_mark(lesson->marks[i]->mark, text));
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
    if (held != NULL) {
        write_marks(html, held->lesson);
    } else {
        html_put(html, "td", "got", "");
    }
    html_end(html, "tr");
}

static void write_day(struct html *html, const struct work *w, uint32_t day)
{
    char text[WORDS_SIZE];
    bool is_free = true;
    html_begin(html, "table", "day");
    html_begin(html, "thead", NULL);
    html_begin(html, "tr", NULL);
    html_begin_wide(html, "th", NULL, (struct html_span){.columns = 2});
    html_text(html, words_of(WORDS_WEEKDAY, civil_day_weekday(day))->paper);
    html_format(html, ", %s", words_day(day, text));
    html_end(html, "th");
    html_put(html, "th", "got", "Отм.");
    html_end(html, "tr");
    html_end(html, "thead");
    html_begin(html, "tbody", NULL);
    for (size_t i = 0; i < w->line_count; i++) {
        if (w->lines[i].day == day) {
            write_line(html, &w->lines[i]);
            is_free = false;
        }
    }
    if (is_free) {
        html_begin(html, "tr", NULL);
        html_begin_wide(html, "td", "text", (struct html_span){.columns = 3});
        html_text(html, "Уроков нет");
        html_end(html, "td");
        html_end(html, "tr");
    }
    html_end(html, "tbody");
    html_end(html, "table");
}

static int write_week(struct paper *paper, struct work *w, struct error *err)
{
    struct html *html = &paper->html;
    char first[WORDS_SIZE];
    char last[WORDS_SIZE];
    int64_t first_day = civil_day_number(w->from_day);
    int64_t end = civil_day_number(w->to_day);
    add_held(w);
    qsort(w->lines, w->line_count, sizeof *w->lines, by_time);
    job_set_title(paper, "Дневник", w->diary->name);
    html_begin(html, "h1", NULL);
    html_text(html, "Дневник. ");
    html_text(html, w->diary->name);
    html_text(html, w->diary->class_name[0] != '\0' ? ", " : "");
    html_text(html, w->diary->class_name);
    html_end(html, "h1");
    html_begin(html, "p", NULL);
    html_text(html, paper_school_name(paper));
    html_format(
        html, ". Неделя %s – %s", words_day(w->from_day, first), words_date(w->to_day, last));
    html_end(html, "p");
    html_begin(html, "div", "week");
    html_begin(html, "div", NULL);
    for (int64_t day = first_day; day <= end; day++) {
        if (day == first_day + LEAF_DAYS) {
            html_end(html, "div");
            html_begin(html, "div", NULL);
        }
        write_day(html, w, civil_day_of_number(day));
    }
    html_end(html, "div");
    html_end(html, "div");
    html_begin(html, "div", "signs");
    job_sign(paper, "Классный руководитель", NULL);
    job_sign(paper, "Подпись родителей", NULL);
    html_end(html, "div");
    return job_end_section(paper,
        (struct document){.of = w->pupil, .from_day = w->from_day, .to_day = w->to_day}, err);
}

/* ---- calls ---- */

static int take_timetable(struct paper *paper, const ProtobufCMessage *reply, struct error *err)
{
    const Zhurnal__V1__GetTimetableResponse *timetable = (const void *)reply;
    struct work *w = paper->work;
    w->lines = arena_alloc(
        &paper->replies, (timetable->n_lessons + w->diary->n_lessons + 1) * sizeof *w->lines);
    if (w->lines == NULL) {
        return STATUS_NO_MEMORY;
    }
    add_planned(w, timetable);
    return write_week(paper, w, err);
}

static int take_diary(struct paper *paper, const ProtobufCMessage *reply, struct error *err)
{
    struct work *w = paper->work;
    Zhurnal__V1__GetTimetableRequest *request = JOB_NEW(paper, get_timetable_request);
    (void)err;
    w->diary = (const void *)reply;
    if (request != NULL) {
        request->of_case = ZHURNAL__V1__GET_TIMETABLE_REQUEST__OF_PUPIL;
        request->pupil = w->pupil;
        request->from_day = w->from_day;
        request->to_day = w->to_day;
    }
    return job_ask(paper, "GetTimetable", request, take_timetable);
}

/* The number of the week's first day. */
static int64_t monday_of(const struct paper *paper)
{
    return civil_day_number(paper->order.day) - (int64_t)civil_day_weekday(paper->order.day) + 1;
}

/* A lesson on a day off is left out: with it, a diary that was printed before would get another
 * hash when it is printed again. */
static uint32_t last_day_of(const struct paper *paper)
{
    return civil_day_of_number(monday_of(paper) + paper_school_week_days(paper) - 1);
}

int diary_ask(struct paper *paper, uint64_t pupil, struct error *err)
{
    struct work *w = arena_alloc(&paper->replies, sizeof *w);
    Zhurnal__V1__GetDiaryRequest *request = JOB_NEW(paper, get_diary_request);
    (void)err;
    if (w == NULL || request == NULL) {
        return STATUS_NO_MEMORY;
    }
    w->pupil = pupil;
    w->from_day = civil_day_of_number(monday_of(paper));
    w->to_day = last_day_of(paper);
    request->pupil = pupil;
    request->from_day = w->from_day;
    request->to_day = w->to_day;
    paper->work = w;
    return job_ask(paper, "GetDiary", request, take_diary);
}

/* ---- whose ---- */

static int take_printouts(struct paper *paper, const ProtobufCMessage *reply, struct error *err)
{
    const Zhurnal__V1__ListPrintoutsResponse *list = (const void *)reply;
    for (size_t i = 0; i < list->n_printouts; i++) {
        const Zhurnal__V1__Printout *asked = list->printouts[i];
        if (!asked->weekly || asked->printed_to_day < last_day_of(paper)) {
            job_add_id(paper, asked->pupil);
        }
    }
    if (paper->id_count == 0) {
        html_put(&paper->html, "p", NULL, "Эти дневники уже напечатаны.");
    }
    return job_end_section(paper, (struct document){0}, err);
}

int diary_ask_whose(struct paper *paper)
{
    return job_ask(paper, "ListPrintouts", JOB_NEW(paper, list_printouts_request), take_printouts);
}
