/* Prints a page of the journal: first the marks, in blocks as wide as a sheet, then topics and
 * homework, and then the corrections. */
#include "documents/printout/job.h"
#include "proto/feature_levels.h"
#include "proto/short_names.h"
#include "proto/words/words.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>

#define AWAY "×"

enum {
    COLUMNS_MAX = 22, /* The most columns of marks that fit beside the names on a portrait sheet. */
    COLUMNS_FEW = 12, /* A table with fewer columns is not stretched to the width of the sheet. */
    CORRECTIONS_MAX = 1000, /* The most corrections printed. Each needs one more call to a node. */
    PERIODS_MAX = 32,
    PARTS_MAX = 400, /* The most GetPage answers: each has a day, and a year has fewer days. */
    MONTH = 100,
};

/* A column shows a lesson, or the means of a period, or its final marks. */
struct column {
    const Zhurnal__V1__PageLesson *lesson;
    const Zhurnal__V1__PeriodDefined *period;
    bool is_mean;
};

struct correction {
    const Zhurnal__V1__PageLesson *lesson;
    const Zhurnal__V1__PageMark *mark;
    const Zhurnal__V1__GetHistoryResponse *history;
};

struct work {
    uint64_t page;
    const Zhurnal__V1__GetPageResponse *parts[PARTS_MAX];
    size_t part_count;
    const Zhurnal__V1__GetControlResponse *control; /* The signatures. NULL: none are shown. */
    const struct work *present; /* Today's page, if this is the page as it was signed. */
    Zhurnal__V1__PagePupil **pupils;
    size_t pupil_count;
    bool has_days_away;
    const Zhurnal__V1__PageLesson **lessons;
    size_t lesson_count;
    const Zhurnal__V1__SubjectResult **results;
    size_t result_count;
    struct correction *corrections;
    size_t correction_count, next_correction;
    struct column *columns;
    size_t column_count;
    const Zhurnal__V1__PeriodDefined *periods[PERIODS_MAX]; /* The periods that have a column. */
    size_t period_count;
};

static bool has_mark(const Zhurnal__V1__PageLesson *lesson, uint64_t pupil)
{
    for (size_t i = 0; i < lesson->n_marks; i++) {
        if (lesson->marks[i]->pupil == pupil) {
            return true;
        }
    }
    return false;
}

/* Used below feature level LEVEL_OF_SIGNATURES. If a pupil has a mark after the day on which he
 * officially left, this moves his last day to the day of his last mark. */
static void keep_until_last_mark(const struct work *w)
{
    for (size_t i = 0; i < w->pupil_count; i++) {
        Zhurnal__V1__PagePupil *pupil = w->pupils[i];
        for (size_t k = 0; k < w->lesson_count && pupil->to_day != 0; k++) {
            const Zhurnal__V1__PageLesson *lesson = w->lessons[k];
            if (lesson->day > pupil->to_day && has_mark(lesson, pupil->person)) {
                pupil->to_day = lesson->day;
            }
        }
    }
}

/* Joins the lessons of all answers into one list, and their results into another. */
static bool join_parts(struct printout *printout, struct work *w)
{
    size_t lessons = 0;
    size_t results = w->present != NULL ? w->present->result_count : 0;
    for (size_t i = 0; i < w->part_count; i++) {
        lessons += w->parts[i]->n_lessons;
        results += w->parts[i]->n_results;
    }
    w->lessons = arena_alloc(&printout->replies, (lessons + 1) * sizeof *w->lessons);
    w->results = arena_alloc(&printout->replies, (results + 1) * sizeof *w->results);
    if (w->lessons == NULL || w->results == NULL) {
        return false;
    }
    for (size_t i = 0; i < w->part_count; i++) {
        for (size_t k = 0; k < w->parts[i]->n_lessons; k++) {
            w->lessons[w->lesson_count++] = w->parts[i]->lessons[k];
        }
        for (size_t k = 0; k < w->parts[i]->n_results; k++) {
            if (w->present == NULL || !signed_state_is_later(printout, w->parts[i]->results[k])) {
                w->results[w->result_count++] = w->parts[i]->results[k];
            }
        }
    }
    for (size_t i = 0; w->present != NULL && i < w->present->result_count; i++) {
        if (signed_state_is_later(printout, w->present->results[i])) {
            w->results[w->result_count++] = w->present->results[i];
        }
    }
    w->pupils = w->parts[0]->pupils;
    w->pupil_count = w->parts[0]->n_pupils;
    names_place_hidden(printout, w->pupils, w->pupil_count);
    if (printout->level < LEVEL_OF_SIGNATURES) {
        keep_until_last_mark(w);
    }
    return true;
}

/* ---- pupils whom a late school order has removed from the page for the whole period ---- */

static Zhurnal__V1__PagePupil *find_pupil(
    Zhurnal__V1__PagePupil *const *pupils, size_t count, uint64_t person)
{
    for (size_t i = 0; i < count; i++) {
        if (pupils[i]->person == person) {
            return pupils[i];
        }
    }
    return NULL;
}

/* Returns a pupil who has a mark but no row, or 0 if there is none. */
static uint64_t find_unlisted(const struct work *w)
{
    for (size_t i = 0; i < w->lesson_count; i++) {
        for (size_t k = 0; k < w->lessons[i]->n_marks; k++) {
            const uint64_t person = w->lessons[i]->marks[k]->pupil;
            if (find_pupil(w->pupils, w->pupil_count, person) == NULL) {
                return person;
            }
        }
    }
    return 0;
}

/* Pupils who have marks but no row get rows at the end, so that the printout lacks no mark. */
static bool add_unlisted(
    struct printout *printout, struct work *w, const Zhurnal__V1__GetPageResponse *year)
{
    size_t room = w->pupil_count;
    for (uint64_t person = find_unlisted(w); person != 0; person = find_unlisted(w)) {
        Zhurnal__V1__PagePupil *pupil = find_pupil(year->pupils, year->n_pupils, person);
        if (pupil == NULL && (pupil = JOB_NEW(printout, page_pupil)) != NULL) {
            pupil->person = person;
            pupil->name = NULL;
        }
        w->pupils = arena_grow(&printout->replies, w->pupils, w->pupil_count, sizeof pupil, &room);
        if (pupil == NULL || w->pupils == NULL) {
            return false;
        }
        w->pupils[w->pupil_count++] = pupil;
    }
    room = w->result_count;
    /* Append the year's results. A listed pupil's own result is earlier, so it is found first. */
    for (size_t i = 0; i < year->n_results; i++) {
        w->results =
            arena_grow(&printout->replies, w->results, w->result_count, sizeof(void *), &room);
        if (w->results == NULL) {
            return false;
        }
        w->results[w->result_count++] = year->results[i];
    }
    return true;
}

/* ---- columns ---- */

static const Zhurnal__V1__SubjectResult *find_result(
    const struct work *w, uint64_t pupil, uint64_t period)
{
    for (size_t i = 0; i < w->result_count; i++) {
        if (w->results[i]->pupil == pupil && w->results[i]->period == period) {
            return w->results[i];
        }
    }
    return NULL;
}

static bool has_results(const struct work *w, uint64_t period)
{
    for (size_t i = 0; i < w->result_count; i++) {
        /* The mean of a proposed mark is not shown: it needs years that an archive lacks, and a
         * proposal is not recorded. */
        const bool has_mean = w->results[i]->mean != 0 && w->results[i]->proposal == NULL;
        if (w->results[i]->period == period && (has_mean || w->results[i]->final_mark != NULL)) {
            return true;
        }
    }
    return false;
}

static int by_end(const void *left, const void *right)
{
    const Zhurnal__V1__PeriodDefined *a = *(const Zhurnal__V1__PeriodDefined *const *)left;
    const Zhurnal__V1__PeriodDefined *b = *(const Zhurnal__V1__PeriodDefined *const *)right;
    return a->last_day != b->last_day
        ? (a->last_day > b->last_day) - (a->last_day < b->last_day)
        : (a->period_kind > b->period_kind) - (a->period_kind < b->period_kind);
}

/* Chooses the printed period, and the periods inside it. */
static void choose_periods(const struct printout *printout, struct work *w)
{
    const Zhurnal__V1__PeriodDefined *whole = printout->period;
    for (size_t i = 0; i < printout->school->n_facts && w->period_count < PERIODS_MAX; i++) {
        const Zhurnal__V1__Event *event = printout->school->facts[i]->event;
        const Zhurnal__V1__PeriodDefined *period = event->period_defined;
        if (event->kind_case == KIND(PERIOD_DEFINED) && has_results(w, period->period) &&
            (period == whole || whole->period_kind == PERIOD(YEAR))) {
            w->periods[w->period_count++] = period;
        }
    }
    qsort(w->periods, w->period_count, sizeof *w->periods, by_end);
}

static void add_period(struct work *w, const Zhurnal__V1__PeriodDefined *period)
{
    if (period->period_kind <= PERIOD(YEAR)) {
        w->columns[w->column_count++] = (struct column){.period = period, .is_mean = true};
    }
    w->columns[w->column_count++] = (struct column){.period = period};
}

/* As in a paper journal, the marks of a quarter come after its last lesson. */
static bool make_columns(struct printout *printout, struct work *w)
{
    size_t next = 0;
    choose_periods(printout, w);
    w->columns = arena_alloc(
        &printout->replies, (w->lesson_count + 2 * w->period_count + 1) * sizeof *w->columns);
    if (w->columns == NULL) {
        return false;
    }
    for (size_t i = 0; i < w->lesson_count; i++) {
        while (next < w->period_count && w->periods[next]->last_day < w->lessons[i]->day) {
            add_period(w, w->periods[next++]);
        }
        w->columns[w->column_count++] = (struct column){.lesson = w->lessons[i]};
    }
    while (next < w->period_count) {
        add_period(w, w->periods[next++]);
    }
    return true;
}

/* ---- marks ---- */

static uint32_t month_of(const struct column *column)
{
    return column->lesson != NULL ? column->lesson->day / MONTH : 0;
}

static const char *name_of_work(const Zhurnal__V1__PageLesson *lesson)
{
    const char *name = "";
    for (size_t i = 0; i < lesson->n_works; i++) {
        const char *word = words_of(WORDS_WORK_KIND, lesson->works[i]->work_kind)->printout_short;
        name = word[0] != '\0' ? word : name;
    }
    return name;
}

static void write_period_head(struct html *html, const struct column *column)
{
    const Zhurnal__V1__PeriodDefined *period = column->period;
    const char *number = words_of(WORDS_PERIOD_NUMBER, period->number)->printout;
    html_begin_wide(html, "th", "end", (struct html_span){.rows = 2});
    if (column->is_mean) {
        html_text(html, "Ср.");
    } else {
        if (words_is_numbered(period->period_kind) && number[0] != '\0') {
            html_text(html, number);
            html_begin(html, "br", NULL);
        }
        html_text(html, words_of(WORDS_PERIOD_KIND, period->period_kind)->printout_short);
    }
    html_end(html, "th");
}

static void write_months(struct html *html, const struct column *columns, size_t count)
{
    for (size_t i = 0; i < count;) {
        size_t n = 1;
        if (columns[i].lesson == NULL) {
            write_period_head(html, &columns[i++]);
            continue;
        }
        while (i + n < count && month_of(&columns[i + n]) == month_of(&columns[i])) {
            n++;
        }
        html_begin_wide(html, "th", "month", (struct html_span){.columns = n});
        html_text(html, words_of(WORDS_MONTH, month_of(&columns[i]) % MONTH)->printout);
        html_end(html, "th");
        i += n;
    }
}

static void write_days(struct html *html, const struct column *columns, size_t count)
{
    for (size_t i = 0; i < count; i++) {
        if (columns[i].lesson != NULL) {
            html_begin(html, "th", NULL);
            html_format(html, "%" PRIu32, columns[i].lesson->day % MONTH);
            html_put(html, "small", NULL, name_of_work(columns[i].lesson));
            html_end(html, "th");
        }
    }
}

static void write_key(struct html *html, const struct work *w)
{
    const struct words_row *absent =
        words_of(WORDS_ATTENDANCE_CODE, ZHURNAL__V1__ATTENDANCE_CODE__ATTENDANCE_CODE_ABSENT);
    const struct words_row *late =
        words_of(WORDS_ATTENDANCE_CODE, ZHURNAL__V1__ATTENDANCE_CODE__ATTENDANCE_CODE_LATE);
    const struct words_row *debt =
        words_of(WORDS_MARK_KIND, ZHURNAL__V1__MARK_KIND__MARK_KIND_DEBT);
    char key[WORDS_NAME_SIZE];
    snprintf(key, sizeof key, "%s – %s, %s – %s, %s – %s.%s", absent->printout_short,
        absent->printout, late->printout_short, late->printout, debt->printout_short,
        debt->printout,
        w->has_days_away ? " " AWAY " – в этот день не учится на этой странице." : "");
    html_put(html, "p", "key", key);
}

static bool is_away(
    const struct printout *printout, const Zhurnal__V1__PagePupil *pupil, uint32_t day)
{
    bool is = printout->level >= LEVEL_OF_SIGNATURES;
    for (size_t i = 0; is && i < pupil->n_stays; i++) {
        is = !job_enrolment_meets(pupil->stays[i], day, day);
    }
    return is;
}

/* A mark shows even on a day when the pupil was not enrolled: his move may be recorded later. */
static void write_lesson_cell(struct printout *printout, struct work *w,
    const Zhurnal__V1__PageLesson *lesson, const Zhurnal__V1__PagePupil *listed)
{
    struct html *html = &printout->html;
    const uint64_t pupil = listed->person;
    uint64_t work = 0;
    bool has_mark = false;
    html_begin(html, "td", NULL);
    for (size_t i = 0; i < lesson->n_attendance; i++) {
        if (lesson->attendance[i]->pupil == pupil) {
            html_put(html, "small", NULL,
                words_of(WORDS_ATTENDANCE_CODE, lesson->attendance[i]->code)->printout_short);
        }
    }
    for (size_t i = 0; i < lesson->n_marks; i++) {
        const Zhurnal__V1__PageMark *mark = lesson->marks[i];
        if (mark->pupil == pupil) {
            html_text(html, !has_mark ? "" : mark->work == work && work != 0 ? "/" : " ");
            html_mark(html, mark->mark, (struct html_place){pupil, lesson->lesson, mark->work});
            has_mark = true;
            work = mark->work;
        }
    }
    if (!has_mark && is_away(printout, listed, lesson->day)) {
        html_put(html, "small", NULL, AWAY);
        w->has_days_away = true;
    }
    html_end(html, "td");
}

static void write_result_cell(
    struct html *html, const struct work *w, const struct column *column, uint64_t pupil)
{
    char text[WORDS_SIZE];
    const Zhurnal__V1__SubjectResult *result = find_result(w, pupil, column->period->period);
    html_begin(html, "td", column->is_mean ? "mean" : "end");
    if (result != NULL && column->is_mean) {
        html_text(html, words_mean(result->mean, text));
    } else if (result != NULL) {
        html_mark(
            html, result->final_mark, (struct html_place){pupil, result->subject, result->period});
    }
    html_end(html, "td");
}

/* Returns the page's summary, or NULL if `control` is NULL or does not describe the page. */
static const Zhurnal__V1__PageSummary *summary_of(const Zhurnal__V1__GetControlResponse *control)
{
    return control != NULL && control->n_pages > 0 ? control->pages[0]->page : NULL;
}

static void write_title(struct printout *printout, struct html *html, const struct work *w)
{
    char period[WORDS_SIZE];
    const Zhurnal__V1__GetPageResponse *page = w->parts[0];
    const Zhurnal__V1__PageSummary *summary = summary_of(w->control);
    if (summary != NULL) {
        names_put_owner(printout, summary, page->class_name);
    } else {
        html_text(html, page->class_name);
    }
    html_text(html, ", ");
    names_put(printout, NAMED(SUBJECT, page->subject, page->subject_name), NAME_WHOLE);
    html_format(html, ". %s, ", words_period(printout->period, period));
    html_text(html, page->year_label);
}

/* The head of each table names the page. It is repeated on every sheet, because sheets get lost. */
static void write_caption(
    struct printout *printout, struct html *html, const struct work *w, size_t columns)
{
    html_begin(html, "tr", NULL);
    html_begin_wide(html, "th", "caption", (struct html_span){.columns = columns});
    write_title(printout, html, w);
    html_end(html, "th");
    html_end(html, "tr");
}

static void write_block(struct printout *printout, struct work *w, size_t from, size_t count)
{
    struct html *html = &printout->html;
    const struct column *columns = w->columns + from;
    html_begin(html, "table", count < COLUMNS_FEW ? "marks" : "marks full");
    html_begin(html, "thead", NULL);
    write_caption(printout, html, w, count + 2);
    html_begin(html, "tr", NULL);
    html_begin_wide(html, "th", "no", (struct html_span){.rows = 2});
    html_text(html, "№");
    html_end(html, "th");
    html_begin_wide(html, "th", "name", (struct html_span){.rows = 2});
    html_text(html, "Фамилия, имя");
    html_end(html, "th");
    write_months(html, columns, count);
    html_end(html, "tr");
    html_begin(html, "tr", NULL);
    write_days(html, columns, count);
    html_end(html, "tr");
    html_end(html, "thead");
    html_begin(html, "tbody", NULL);
    for (size_t i = 0; i < w->pupil_count; i++) {
        const Zhurnal__V1__PagePupil *pupil = w->pupils[i];
        html_begin(html, "tr", NULL);
        html_begin(html, "td", "no");
        html_format(html, "%zu", i + 1);
        html_end(html, "td");
        html_begin(html, "td", "name");
        job_put_name(printout, w->pupils, w->pupil_count, i);
        html_end(html, "td");
        for (size_t k = 0; k < count; k++) {
            if (columns[k].lesson != NULL) {
                write_lesson_cell(printout, w, columns[k].lesson, pupil);
            } else {
                write_result_cell(html, w, &columns[k], pupil->person);
            }
        }
        html_end(html, "tr");
    }
    html_end(html, "tbody");
    html_end(html, "table");
}

/* Splits the columns into blocks of about the same width. */
static void write_marks(struct printout *printout, struct work *w)
{
    size_t blocks = (w->column_count + COLUMNS_MAX - 1) / COLUMNS_MAX;
    size_t done = 0;
    for (size_t i = 0; i < blocks; i++) {
        size_t count = (w->column_count - done + blocks - i - 1) / (blocks - i);
        write_block(printout, w, done, count);
        done += count;
    }
    write_key(&printout->html, w);
    printout_school_write_half_years(printout, w->parts[0]->grade, w->parts[0]->subject);
}

/* ---- topics ---- */

static struct named name_of_pupil(const struct work *w, uint64_t person)
{
    const Zhurnal__V1__PagePupil *pupil = find_pupil(w->pupils, w->pupil_count, person);
    return pupil != NULL ? names_of_row(pupil) : NAMED(PERSON, person, "");
}

static void write_homework(
    struct printout *printout, const struct work *w, const Zhurnal__V1__PageHomework *homework)
{
    struct html *html = &printout->html;
    html_text(html, homework->text);
    if (homework->n_pupils == 0 || printout->level < LEVEL_OF_SIGNATURES) {
        return;
    }
    for (size_t i = 0; i < homework->n_pupils; i++) {
        const struct named named = name_of_pupil(w, homework->pupils[i]);
        html_text(html, i == 0 ? " (только " : ", ");
        names_put(
            printout, named.name[0] != '\0' ? named : NAMED_NOBODY("выбывший ученик"), NAME_SHORT);
    }
    html_text(html, ")");
}

static void write_topic(
    struct printout *printout, const struct work *w, const Zhurnal__V1__PageLesson *lesson)
{
    struct html *html = &printout->html;
    char day[WORDS_SIZE];
    html_begin(html, "tr", NULL);
    html_begin(html, "td", "no");
    html_format(html, "%" PRIu32, lesson->number);
    html_end(html, "td");
    html_put(html, "td", "date", words_day(lesson->day, day));
    html_begin(html, "td", "text");
    html_text(html, lesson->topic);
    for (size_t i = 0; i < lesson->n_works; i++) {
        if (lesson->works[i]->title[0] != '\0') {
            html_text(html, ". ");
            html_text(html, lesson->works[i]->title);
        }
    }
    html_end(html, "td");
    html_begin(html, "td", "text");
    for (size_t i = 0; i < lesson->n_homework; i++) {
        html_text(html, i > 0 ? "; " : "");
        write_homework(printout, w, lesson->homework[i]);
    }
    html_end(html, "td");
    html_end(html, "tr");
}

static void write_topics(struct printout *printout, const struct work *w)
{
    static const char *const heads[] = {"№", "Дата", "Тема урока", "Домашнее задание"};
    struct html *html = &printout->html;
    html_begin(html, "table", "topics");
    html_begin(html, "thead", NULL);
    write_caption(printout, html, w, sizeof heads / sizeof *heads);
    html_begin(html, "tr", NULL);
    for (size_t i = 0; i < sizeof heads / sizeof *heads; i++) {
        html_put(html, "th", NULL, heads[i]);
    }
    html_end(html, "tr");
    html_end(html, "thead");
    html_begin(html, "tbody", NULL);
    for (size_t i = 0; i < w->lesson_count; i++) {
        write_topic(printout, w, w->lessons[i]);
    }
    html_end(html, "tbody");
    html_end(html, "table");
}

/* ---- corrections: the former mark stays legible ---- */

/* Returns the reason in the teacher's words, or one of the journal's standard reasons, or NULL. */
static const char *reason_of(const Zhurnal__V1__Fact *fact)
{
    const Zhurnal__V1__Event *event = fact->event;
    if (event->correction_reason_part > 0 && event->correction_reason_part <= fact->n_parts) {
        return fact->parts[event->correction_reason_part - 1];
    }
    const char *word = words_of(WORDS_CORRECTION_REASON, event->correction_reason)->printout;
    return word[0] != '\0' ? word : NULL;
}

static void write_correction(
    struct printout *printout, struct html *html, const struct work *w, const struct correction *c)
{
    char day[WORDS_SIZE];
    const Zhurnal__V1__Version *last = NULL;
    html_begin(html, "li", NULL);
    names_put(printout, name_of_pupil(w, c->mark->pupil), NAME_SHORT);
    html_format(html, ", %s: ", words_day(c->lesson->day, day));
    for (size_t i = 0; i < c->history->n_versions; i++) {
        const Zhurnal__V1__Version *version = c->history->versions[i];
        const Zhurnal__V1__Event *event = version->fact->event;
        if (event->kind_case != KIND(MARK_SET)) {
            continue;
        }
        html_text(html, last != NULL ? " → " : "");
        html_text(html, words_mark(event->mark_set->mark, day));
        last = version;
    }
    if (last != NULL) {
        html_text(html, ", ");
        names_put(printout, NAMED(PERSON, last->author, last->author_name), NAME_INITIALS);
        html_format(html, ", %s",
            words_moment(
                last->recorded_at_ms, printout_school_offset(printout, last->recorded_at_ms), day));
        const char *reason = reason_of(last->fact);
        html_text(html, reason != NULL ? ", " : "");
        html_text(html, reason != NULL ? reason : "");
    }
    html_end(html, "li");
}

/* Writes the marks that pupils brought from the page of a former class, or from another school. The
 * answer has the brought marks of the whole year. */
static void write_brought(struct printout *printout, struct html *html, const struct work *w)
{
    char day[WORDS_SIZE];
    bool is_first = true;
    for (size_t i = 0; i < w->pupil_count; i++) {
        const Zhurnal__V1__PagePupil *pupil = w->pupils[i];
        bool is_named = false;
        for (size_t k = 0; k < pupil->n_brought; k++) {
            const Zhurnal__V1__BroughtMark *brought = pupil->brought[k];
            if (brought->period != printout->period->period &&
                printout->period->period_kind != PERIOD(YEAR)) {
                continue;
            }
            if (is_first) {
                html_put(html, "h2", NULL, "Отметки с прежней страницы");
                html_begin(html, "ul", NULL);
                is_first = false;
            }
            if (!is_named) {
                html_begin(html, "li", NULL);
                names_put(printout, NAMED(PERSON, pupil->person, pupil->name), NAME_SHORT);
            }
            html_text(html, is_named ? "; " : ": ");
            is_named = true;
            html_mark(
                html, brought->mark, (struct html_place){pupil->person, w->page, brought->day});
            html_text(html, ", ");
            names_put(
                printout, NAMED(PERSON, brought->author, brought->author_name), NAME_INITIALS);
            if (brought->day != 0) {
                html_format(html, " %s", words_day(brought->day, day));
            }
        }
        if (is_named) {
            html_end(html, "li");
        }
    }
    if (!is_first) {
        html_end(html, "ul");
    }
}

static int write_page(struct printout *printout, struct work *w, struct error *err)
{
    struct html *html = &printout->html;
    if (!make_columns(printout, w)) {
        return STATUS_NO_MEMORY;
    }
    job_set_title(printout, w->parts[0]->class_name, w->parts[0]->subject_name);
    html_begin(html, "section", "page");
    html_put(html, "h1", "school", printout_school_name(printout, printout->period->last_day));
    const Zhurnal__V1__SubjectKind kind =
        printout_school_subject_kind(printout, w->parts[0]->subject);
    if (printout->options.kind == PRINTOUT_JOURNAL && kind != 0) {
        html_put(html, "h1", NULL, words_of(WORDS_SUBJECT_KIND, kind)->printout);
    }
    if (w->control != NULL) {
        signature_write(printout, w->control);
    }
    if (w->pupil_count > 0 && w->column_count > 0) {
        write_marks(printout, w);
    }
    if (w->lesson_count > 0) {
        write_topics(printout, w);
    } else {
        html_begin(html, "h2", NULL);
        write_title(printout, html, w);
        html_end(html, "h2");
        html_put(html, "p", "none", "Уроков в этом периоде не записано.");
    }
    if (w->correction_count > 0) {
        html_put(html, "h2", NULL, "Исправленные отметки");
        html_begin(html, "ul", NULL);
        for (size_t i = 0; i < w->correction_count; i++) {
            write_correction(printout, html, w, &w->corrections[i]);
        }
        html_end(html, "ul");
    }
    write_brought(printout, html, w);
    html_begin(html, "div", "signs");
    for (size_t i = 0; i < w->parts[0]->n_teachers; i++) {
        const Zhurnal__V1__PageTeacher *teacher = w->parts[0]->teachers[i];
        job_sign_person(printout, "Учитель", teacher->person, teacher->name);
    }
    job_sign(printout, "Проверил", NULL);
    html_end(html, "div");
    html_end(html, "section");
    return job_end_section(printout,
        (struct document){.of = w->page,
            .from_day = printout->period->first_day,
            .to_day = printout->period->last_day},
        err);
}

/* ---- calls ---- */

static int ask_correction(struct printout *printout, struct work *w, struct error *err);

static int take_correction(
    struct printout *printout, const ProtobufCMessage *reply, struct error *err)
{
    struct work *w = printout->work;
    w->corrections[w->next_correction++].history = (const void *)reply;
    return ask_correction(printout, w, err);
}

static int ask_correction(struct printout *printout, struct work *w, struct error *err)
{
    if (w->next_correction == w->correction_count) {
        return write_page(printout, w, err);
    }
    Zhurnal__V1__GetHistoryRequest *request = JOB_NEW(printout, get_history_request);
    if (request != NULL) {
        request->ref = w->corrections[w->next_correction].mark->ref;
        request->as_of_index = printout->signed_state.drawn_at;
    }
    return job_call(printout, request, take_correction);
}

static int find_corrections(struct printout *printout, struct work *w, struct error *err)
{
    size_t count = 0;
    for (size_t i = 0; i < w->lesson_count; i++) {
        for (size_t k = 0; k < w->lessons[i]->n_marks; k++) {
            count += w->lessons[i]->marks[k]->corrections > 0;
        }
    }
    w->corrections = arena_alloc(&printout->replies, (count + 1) * sizeof *w->corrections);
    if (w->corrections == NULL) {
        return STATUS_NO_MEMORY;
    }
    for (size_t i = 0; i < w->lesson_count; i++) {
        for (size_t k = 0; k < w->lessons[i]->n_marks; k++) {
            if (w->lessons[i]->marks[k]->corrections > 0 && w->correction_count < CORRECTIONS_MAX) {
                w->corrections[w->correction_count++] =
                    (struct correction){.lesson = w->lessons[i], .mark = w->lessons[i]->marks[k]};
            }
        }
    }
    return ask_correction(printout, w, err);
}

static int take_year(struct printout *printout, const ProtobufCMessage *reply, struct error *err)
{
    return add_unlisted(printout, printout->work, (const void *)reply)
        ? find_corrections(printout, printout->work, err)
        : STATUS_NO_MEMORY;
}

/* GetPage without a range of days returns all pupils of the page's year. */
static int ask_unlisted(struct printout *printout, struct work *w, struct error *err)
{
    if (find_unlisted(w) == 0) {
        return find_corrections(printout, w, err);
    }
    Zhurnal__V1__GetPageRequest *request = JOB_NEW(printout, get_page_request);
    if (request != NULL) {
        request->page = w->page;
        request->as_of_index = printout->signed_state.drawn_at;
    }
    return job_call(printout, request, take_year);
}

static int ask_days(struct printout *printout, struct work *w, uint32_t from_day);

static int ask_as_signed(struct printout *printout, struct error *err)
{
    struct work *present = printout->work;
    if (printout->signed_state.drawn_at == 0) {
        return ask_unlisted(printout, present, err);
    }
    struct work *w = arena_alloc(&printout->replies, sizeof *w);
    if (w == NULL) {
        return STATUS_NO_MEMORY;
    }
    w->page = present->page;
    w->control = present->control;
    w->present = present;
    printout->work = w;
    return ask_days(printout, w, printout->period->first_day);
}

static int take_control(struct printout *printout, const ProtobufCMessage *reply, struct error *err)
{
    struct work *w = printout->work;
    w->control = (const void *)reply;
    return signature_note(printout, w->control)
        ? signed_state_enter(printout, printout->period->year, ask_as_signed, err)
        : STATUS_NO_MEMORY;
}

static int take_page(struct printout *printout, const ProtobufCMessage *reply, struct error *err)
{
    const Zhurnal__V1__GetPageResponse *page = (const void *)reply;
    struct work *w = printout->work;
    if (printout->period == NULL) { /* The first call only finds the grade, which old nodes omit. */
        uint32_t grade =
            page->grade != 0 ? page->grade : (uint32_t)strtoul(page->class_name, NULL, 10);
        int status = printout_school_choose_period(printout, grade, err);
        return status == STATUS_OK ? ask_days(printout, w, printout->period->first_day) : status;
    }
    w->parts[w->part_count++] = page;
    if (page->next_day != 0 && w->part_count < PARTS_MAX) {
        return ask_days(printout, w, page->next_day);
    }
    if (!join_parts(printout, w)) {
        return STATUS_NO_MEMORY;
    }
    if (w->present != NULL) {
        return ask_unlisted(printout, w, err);
    }
    for (size_t i = 0; i < printout->control_count; i++) {
        const Zhurnal__V1__PageSummary *summary = summary_of(printout->controls[i]);
        if (summary != NULL && summary->page == w->page) {
            return take_control(printout, &printout->controls[i]->base, err);
        }
    }
    return printout->level >= LEVEL_OF_SIGNATURES
        ? signature_ask(printout, w->page, 0, take_control)
        : find_corrections(printout, w, err);
}

static uint32_t last_day(const struct printout *printout, uint32_t from_day)
{
    const Zhurnal__V1__PeriodDefined *period = printout->period;
    if (period == NULL) {
        return from_day; /* One day is enough, because only the page's grade is needed. */
    }
    /* A year ends with its exams, which come after its last day. */
    return period->period_kind == PERIOD(YEAR) ? 0 : period->last_day;
}

static int ask_days(struct printout *printout, struct work *w, uint32_t from_day)
{
    Zhurnal__V1__GetPageRequest *request = JOB_NEW(printout, get_page_request);
    if (request != NULL) {
        request->page = w->page;
        request->from_day = from_day;
        request->to_day = last_day(printout, from_day);
        request->as_of_index = printout->signed_state.drawn_at;
    }
    return job_call(printout, request, take_page);
}

int page_ask(struct printout *printout, uint64_t page, struct error *err)
{
    struct work *w = arena_alloc(&printout->replies, sizeof *w);
    (void)err;
    if (w == NULL) {
        return STATUS_NO_MEMORY;
    }
    w->page = page;
    printout->work = w;
    return ask_days(printout, w,
        printout->period != NULL ? printout->period->first_day : printout->options.day);
}
