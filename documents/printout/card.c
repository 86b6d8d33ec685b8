/* The report card of a pupil (табель). The card of a pupil who leaves also has the marks of lessons
 * in the periods that have no final mark yet. */
#include "documents/printout/job.h"
#include "proto/feature_levels.h"
#include "proto/short_names.h"
#include "proto/words/name_order.h"

#include <inttypes.h>

struct work {
    uint64_t pupil;
    const Zhurnal__V1__GetReportCardResponse *card;
    uint32_t signs; /* Bits, 1 << mark_kind: the kinds of marks to explain in the legend. */
};

static const Zhurnal__V1__Mark *final_of(const Zhurnal__V1__CardSubject *subject, uint64_t period)
{
    for (size_t i = 0; i < subject->n_results; i++) {
        if (subject->results[i]->period == period) {
            return subject->results[i]->final_mark;
        }
    }
    return NULL;
}

/* Exams and the overall mark get a column only in the table of marks, and only if one is set. */
static bool has_column(const struct work *w, size_t i, bool of_marks)
{
    const Zhurnal__V1__PeriodDefined *period = w->card->periods[i]->period;
    bool found = period != NULL && period->period_kind <= PERIOD(YEAR);
    for (size_t k = 0; period != NULL && of_marks && k < w->card->n_subjects; k++) {
        found = found || final_of(w->card->subjects[k], period->period) != NULL;
    }
    return found;
}

static const char *class_name_of(const Zhurnal__V1__PeriodDefined *period)
{
    return period->period_kind == PERIOD(YEAR) ? "part whole" : "part";
}

static void begin_table(struct html *html, const struct work *w, bool of_marks)
{
    char text[WORDS_SIZE];
    html_begin(html, "table", "full");
    html_begin(html, "thead", NULL);
    html_begin(html, "tr", NULL);
    html_put(html, "th", "text", of_marks ? "Предмет" : "Пропуски");
    for (size_t i = 0; i < w->card->n_periods; i++) {
        const Zhurnal__V1__PeriodDefined *period = w->card->periods[i]->period;
        if (has_column(w, i, of_marks)) {
            html_put(html, "th", class_name_of(period), words_period(period, text));
        }
    }
    html_end(html, "tr");
    html_end(html, "thead");
}

static void write_mark(
    struct html *html, struct work *w, const Zhurnal__V1__Mark *mark, struct html_place place)
{
    html_mark(html, mark, place);
    if (mark != NULL && (uint32_t)mark->mark_kind <= MARK_KIND(EXEMPT)) {
        w->signs |= 1U << mark->mark_kind;
    }
}

static void write_subject(
    struct html *html, struct work *w, const Zhurnal__V1__CardSubject *subject)
{
    const bool is_course =
        subject->overall_name[0] != '\0' && strcmp(subject->overall_name, subject->name) != 0;
    html_begin(html, "tr", NULL);
    html_put(html, "td", "text", subject->name);
    for (size_t i = 0; i < w->card->n_periods; i++) {
        if (!has_column(w, i, true)) {
            continue;
        }
        const Zhurnal__V1__PeriodDefined *period = w->card->periods[i]->period;
        const Zhurnal__V1__Mark *mark = final_of(subject, period->period);
        html_begin(html, "td", class_name_of(period));
        write_mark(html, w, mark, (struct html_place){0, subject->subject, period->period});
        if (mark != NULL && is_course && period->period_kind == PERIOD(OVERALL)) {
            html_text(html, " ");
            html_put(html, "small", NULL, subject->overall_name);
        }
        html_end(html, "td");
    }
    html_end(html, "tr");
}

/* Returns the number of marks in the period. If html is NULL, it only counts them. */
static size_t write_current_marks(
    struct html *html, struct work *w, const Zhurnal__V1__CardSubject *subject, uint64_t period)
{
    size_t count = 0;
    for (size_t i = 0; i < subject->n_marks; i++) {
        const Zhurnal__V1__BroughtMark *mark = subject->marks[i];
        count += mark->period == period;
        if (mark->period == period && html != NULL) {
            html_text(html, count > 1 ? ", " : "");
            write_mark(html, w, mark->mark, (struct html_place){0, subject->subject, mark->day});
            if (mark->weight > 1) {
                html_format(html, " (вес %" PRIu32 ")", mark->weight);
            }
        }
    }
    return count;
}

/* Whether a final mark covers the period at position `at`. The final mark of a half-year is stored
 * with the next quarter. */
static bool is_settled(const struct printout *printout, const struct work *w,
    const Zhurnal__V1__CardSubject *subject, size_t at)
{
    const Zhurnal__V1__PeriodDefined *period = w->card->periods[at]->period;
    const Zhurnal__V1__PeriodDefined *next =
        at + 1 < w->card->n_periods ? w->card->periods[at + 1]->period : NULL;
    return final_of(subject, period->period) != NULL ||
        (next != NULL && final_of(subject, next->period) != NULL &&
            printout_school_skips_mark(printout, period, w->card->grade, subject->subject));
}

static void write_current(struct printout *printout, struct work *w, size_t at)
{
    struct html *html = &printout->html;
    const Zhurnal__V1__PeriodDefined *period = w->card->periods[at]->period;
    char text[WORDS_SIZE];
    bool has_begun = false;
    for (size_t i = 0; period != NULL && i < w->card->n_subjects; i++) {
        const Zhurnal__V1__CardSubject *subject = w->card->subjects[i];
        if (is_settled(printout, w, subject, at) ||
            write_current_marks(NULL, w, subject, period->period) == 0) {
            continue;
        }
        if (!has_begun) {
            html_begin(html, "h2", NULL);
            html_format(html, "Текущие отметки, %s", words_period(period, text));
            html_end(html, "h2");
            html_begin(html, "table", "full current");
        }
        has_begun = true;
        html_begin(html, "tr", NULL);
        html_put(html, "td", "text", subject->name);
        html_begin(html, "td", "text");
        (void)write_current_marks(html, w, subject, period->period);
        html_end(html, "td");
        html_end(html, "tr");
    }
    if (has_begun) {
        html_end(html, "table");
    }
}

static void write_marks(struct printout *printout, struct work *w)
{
    struct html *html = &printout->html;
    const char *before = "";
    char text[WORDS_SIZE];
    if (w->card->grade == 1) {
        html_put(html, "p", "none", "В первом классе отметок не ставят.");
        return;
    }
    begin_table(html, w, true);
    for (size_t i = 0; i < w->card->n_subjects; i++) {
        write_subject(html, w, w->card->subjects[i]);
    }
    html_end(html, "table");
    printout_school_write_half_years(printout, w->card->grade, 0);
    for (size_t i = 0; i < w->card->n_periods; i++) {
        write_current(printout, w, i);
    }
    html_begin(html, "p", "key");
    for (uint32_t kind = MARK_KIND(PASSED); kind <= MARK_KIND(EXEMPT); kind++) {
        const Zhurnal__V1__Mark mark = {.mark_kind = (Zhurnal__V1__MarkKind)kind};
        if ((w->signs >> kind & 1) != 0) {
            html_format(html, "%s%s – %s", before, words_mark(&mark, text),
                words_of(WORDS_MARK_KIND, kind)->screen);
            before = "; ";
        }
    }
    html_end(html, "p");
}

static void write_absences(struct html *html, const struct work *w, uint32_t last_day)
{
    static const char *const titles[] = {
        "Пропущено уроков", "из них по болезни", "без уважительной причины"};
    begin_table(html, w, false);
    for (size_t row = 0; row < sizeof titles / sizeof *titles; row++) {
        html_begin(html, "tr", NULL);
        html_put(html, "td", "text", titles[row]);
        for (size_t i = 0; i < w->card->n_periods; i++) {
            const Zhurnal__V1__CardPeriod *in = w->card->periods[i];
            const uint32_t counts[] = {in->absences, in->ill, in->unexcused};
            if (!has_column(w, i, false)) {
                continue;
            }
            html_begin(html, "td", class_name_of(in->period));
            if (in->period->first_day <= last_day) {
                html_format(html, "%" PRIu32, counts[row]);
            }
            html_end(html, "td");
        }
        html_end(html, "tr");
    }
    html_end(html, "table");
}

static void write_number(struct html *html, const char *title, const char *number)
{
    if (number[0] != '\0') {
        html_format(html, "%s № ", title);
        html_text(html, number);
        html_text(html, ". ");
    }
}

static void write_decision(struct html *html, const Zhurnal__V1__PupilYear *pupil)
{
    const Zhurnal__V1__YearDecided *decided = decision_last(pupil);
    if (decided == NULL) {
        return;
    }
    html_begin(html, "div", "decision");
    html_begin(html, "p", NULL);
    html_text(html, "Решение педагогического совета: ");
    decision_write(html, decided->decision, pupil->grade);
    html_text(html, ".");
    html_end(html, "p");
    html_begin(html, "p", NULL);
    write_number(html, "Протокол", decided->protocol_number);
    write_number(html, "Приказ", decided->order_number);
    html_end(html, "p");
    html_begin(html, "p", NULL);
    decision_write_debts(html, pupil, NULL);
    html_end(html, "p");
    html_end(html, "div");
}

static void write_heading(struct printout *printout, const struct work *w, const char *year)
{
    const bool is_leaver = printout->options.kind == PRINTOUT_LEAVER;
    struct html *html = &printout->html;
    char day[WORDS_SIZE];
    job_set_title(printout, is_leaver ? "Справка об отметках" : "Табель", w->card->name);
    html_begin(html, "h1", NULL);
    html_text(html, is_leaver ? "Справка об отметках за " : "Табель успеваемости за ");
    html_text(html, year);
    html_text(html, " учебный год");
    html_end(html, "h1");
    html_begin(html, "p", "whom");
    html_put(html, "b", NULL, w->card->name);
    html_text(html, ", ");
    const char *signed_class = printout->signed_state.drawn_at != 0
        ? printout_school_class_name(printout, w->card->class_id)
        : "";
    html_text(html, signed_class[0] != '\0' ? signed_class : w->card->class_name);
    html_text(html, " класс");
    if (is_leaver && w->card->left_day != 0) {
        html_format(html, ", по %s", words_date(w->card->left_day, day));
    }
    html_end(html, "p");
}

/* ---- calls ---- */

static int take_decision(
    struct printout *printout, const ProtobufCMessage *reply, struct error *err)
{
    const Zhurnal__V1__GetYearResultsResponse *results = (const void *)reply;
    struct work *w = printout->work;
    struct html *html = &printout->html;
    const Zhurnal__V1__SchoolYearOpened *year = printout_school_year(printout, w->card->year);
    const uint32_t left = w->card->left_day;
    const uint32_t to_day =
        left >= year->first_day && left < year->last_day ? left : year->last_day;
    char name[WORDS_NAME_SIZE];
    html_begin(html, "section", printout->options.kind == PRINTOUT_LEAVER ? "card leaver" : "card");
    html_put(html, "p", "school", printout_school_name(printout, to_day));
    write_heading(printout, w, year->label);
    write_marks(printout, w);
    write_absences(html, w, to_day < printout->today ? to_day : printout->today);
    if (results->n_pupils > 0) {
        write_decision(html, results->pupils[0]);
    }
    html_begin(html, "div", "signs");
    job_sign(printout, "Классный руководитель", words_initials(w->card->class_teacher_name, name));
    job_sign(printout, "Директор (М. П.)", words_initials(w->card->head_name, name));
    if (printout->options.kind != PRINTOUT_LEAVER) {
        job_sign(printout, "Родитель (законный представитель)", NULL);
    }
    html_end(html, "div");
    html_end(html, "section");
    const Zhurnal__V1__PeriodDefined *first =
        w->card->n_periods > 0 ? w->card->periods[0]->period : NULL;
    return job_end_section(printout,
        (struct document){.of = w->pupil,
            .from_day = year->first_day,
            .to_day = to_day,
            .period = first != NULL ? first->period : 0,
            .year_label = year->label},
        err);
}

/* Requests the council's decision. First it gives the card of a signed year the subject names as
 * they were signed. Persons keep their current names, because the family gets the card. */
static int ask_decision(struct printout *printout, struct error *err)
{
    const struct work *w = printout->work;
    const Zhurnal__V1__GetReportCardResponse *card = w->card;
    (void)err;
    if (printout->signed_state.drawn_at != 0 && card->n_subjects > 0) {
        for (size_t i = 0; i < card->n_subjects; i++) {
            Zhurnal__V1__CardSubject *row = card->subjects[i];
            const Zhurnal__V1__SubjectDefined *then =
                printout_school_subject(printout, row->subject);
            row->name = then != NULL ? then->name : row->name;
        }
        name_order_sort_subjects(card->subjects, card->n_subjects);
    }
    return decision_ask(printout, card->year, card->class_id, w->pupil, take_decision);
}

static int take_card(struct printout *printout, const ProtobufCMessage *reply, struct error *err)
{
    struct work *w = printout->work;
    w->card = (const void *)reply;
    printout->signed_state.index = printout->level >= LEVEL_OF_FAMILIES ? w->card->signed_index : 0;
    return signed_state_enter(printout, w->card->year, ask_decision, err);
}

int card_ask(struct printout *printout, uint64_t pupil)
{
    const Zhurnal__V1__ClassFormed *formed = printout->options.kind == PRINTOUT_CARDS
        ? printout_school_class(printout, printout->options.id)
        : NULL;
    Zhurnal__V1__GetReportCardRequest *request = JOB_NEW(printout, get_report_card_request);
    struct work *w = arena_alloc(&printout->replies, sizeof *w);
    if (request == NULL || w == NULL) {
        return STATUS_NO_MEMORY;
    }
    printout->work = w;
    request->pupil = w->pupil = pupil;
    request->for_next_school = printout->options.kind == PRINTOUT_LEAVER;
    if (formed != NULL || printout->period != NULL) {
        request->year = formed != NULL ? formed->year : printout->period->year;
    } else if (printout->options.day != printout->today) {
        request->year = printout_school_year(printout, 0)->year;
    }
    return job_call(printout, request, take_card);
}

static int take_whose(struct printout *printout, const ProtobufCMessage *reply, struct error *err)
{
    const Zhurnal__V1__GetYearResultsResponse *results = (const void *)reply;
    for (size_t i = 0; i < results->n_pupils; i++) {
        job_add_id(printout, results->pupils[i]->pupil);
    }
    return job_end_section(printout, (struct document){0}, err);
}

int card_ask_whose(struct printout *printout, struct error *err)
{
    const Zhurnal__V1__ClassFormed *formed = printout_school_class(printout, printout->options.id);
    if (formed == NULL) {
        return error_set(err, STATUS_NOT_FOUND, "there is no such class: GetSchool lists them");
    }
    job_set_title(printout, "Табели", printout_school_class_name(printout, formed->class_id));
    return decision_ask(printout, formed->year, formed->class_id, 0, take_whose);
}
