/* The summary sheet of a class (сводная ведомость): its final marks of a period, by subject. In the
 * sheet of a year, each pupil has a line for every period, and the council's decision. */
#include "documents/printout/job.h"
#include "proto/feature_levels.h"
#include "proto/short_names.h"
#include "proto/words/words.h"

#include <inttypes.h>
#include <stdlib.h>

enum { PERIODS_MAX = 16, SUBJECTS_MAX = 100 };

struct subject {
    uint64_t id;
    const char *name;
};

/* A list of pages in which a subject is not repeated for each group. */
struct pages {
    const Zhurnal__V1__PageSummary *at[SUBJECTS_MAX];
    bool is_at_home[SUBJECTS_MAX];
    size_t count;
};

struct work {
    uint32_t grade;
    const Zhurnal__V1__PeriodDefined *periods[PERIODS_MAX];
    size_t period_count;
    struct subject subjects[SUBJECTS_MAX];
    size_t subject_count;
    const Zhurnal__V1__GetClassResponse *class;
    const Zhurnal__V1__GetYearResultsResponse *decisions; /* NULL: the class has none. */
    struct pages open, changed; /* The unsigned pages, and those that changed after signing. */
    size_t next_page;
};

/* ---- contents ---- */

static int by_order(const void *left, const void *right)
{
    const Zhurnal__V1__PeriodDefined *a = *(const Zhurnal__V1__PeriodDefined *const *)left;
    const Zhurnal__V1__PeriodDefined *b = *(const Zhurnal__V1__PeriodDefined *const *)right;
    return a->period_kind != b->period_kind
        ? (a->period_kind > b->period_kind) - (a->period_kind < b->period_kind)
        : (a->number > b->number) - (a->number < b->number);
}

static void choose_periods(const struct printout *printout, struct work *w)
{
    const Zhurnal__V1__PeriodDefined *whole = printout->period;
    bool is_year = whole->period_kind == PERIOD(YEAR);
    w->periods[0] = whole;
    w->period_count = 1;
    for (size_t i = 0; i < printout->school->n_facts && w->period_count < PERIODS_MAX; i++) {
        const Zhurnal__V1__Event *event = printout->school->facts[i]->event;
        const Zhurnal__V1__PeriodDefined *period = event->period_defined;
        if (event->kind_case == KIND(PERIOD_DEFINED) && is_year && period != whole &&
            printout_school_has_period(period, w->grade)) {
            w->periods[w->period_count++] = period;
        }
    }
    qsort(w->periods, w->period_count, sizeof *w->periods, by_order);
}

static int by_name(const void *left, const void *right)
{
    const struct subject *a = left;
    const struct subject *b = right;
    return strcmp(a->name, b->name);
}

/* Each subject gets one column, even if several groups have pages for it. A club gets none. */
static void choose_subjects(const struct printout *printout, struct work *w)
{
    for (size_t i = 0; i < w->class->n_pages; i++) {
        const Zhurnal__V1__PageSummary *page = w->class->pages[i];
        bool is_known = false;
        for (size_t k = 0; k < w->subject_count && !is_known; k++) {
            is_known = w->subjects[k].id == page->subject;
        }
        if (!is_known && printout_school_is_marked(printout, page->subject) &&
            w->subject_count < SUBJECTS_MAX) {
            w->subjects[w->subject_count++] =
                (struct subject){.id = page->subject, .name = page->subject_name};
        }
    }
    qsort(w->subjects, w->subject_count, sizeof *w->subjects, by_name);
}

static const Zhurnal__V1__SubjectResult *find_result(
    const struct work *w, uint64_t period, uint64_t pupil, uint64_t subject)
{
    for (size_t i = 0; i < w->class->n_results; i++) {
        const Zhurnal__V1__SubjectResult *result = w->class->results[i];
        if (result->pupil == pupil && result->subject == subject && result->period == period) {
            return result;
        }
    }
    return NULL;
}

/* ---- writing ---- */

static void write_title(struct printout *printout)
{
    struct html *html = &printout->html;
    char text[WORDS_SIZE];
    html_text(html, "Сводная ведомость. ");
    names_put_class(printout);
    html_format(html, ", %s, ", words_period(printout->period, text));
    html_text(html, printout_school_year_label(printout));
}

static void write_head(struct printout *printout, const struct work *w)
{
    struct html *html = &printout->html;
    bool has_periods = w->period_count > 1;
    html_begin(html, "thead", NULL);
    html_begin(html, "tr", NULL);
    html_begin_wide(html, "th", "caption",
        (struct html_span){.columns = w->subject_count + 3 + has_periods + (w->decisions != NULL)});
    write_title(printout);
    html_end(html, "th");
    html_end(html, "tr");
    html_begin(html, "tr", "subjects");
    html_put(html, "th", "no", "№");
    html_put(html, "th", "name", "Фамилия, имя");
    if (has_periods) {
        html_put(html, "th", "period", "");
    }
    for (size_t i = 0; i < w->subject_count; i++) {
        html_begin(html, "th", NULL);
        html_begin(html, "span", NULL);
        names_put(printout, NAMED(SUBJECT, w->subjects[i].id, w->subjects[i].name), NAME_WHOLE);
        html_end(html, "span");
        html_end(html, "th");
    }
    html_begin(html, "th", NULL);
    html_put(html, "span", NULL, "Пропущено уроков");
    html_end(html, "th");
    if (w->decisions != NULL) {
        html_put(html, "th", "decided", "Решение педсовета");
    }
    html_end(html, "tr");
    html_end(html, "thead");
}

static void write_results(
    struct printout *printout, const struct work *w, size_t period, uint64_t pupil)
{
    struct html *html = &printout->html;
    uint32_t absences = 0;
    for (size_t i = 0; i < w->subject_count; i++) {
        const Zhurnal__V1__SubjectResult *result =
            find_result(w, w->periods[period]->period, pupil, w->subjects[i].id);
        html_begin(html, "td", NULL);
        if (result != NULL) {
            html_mark(html, result->final_mark,
                (struct html_place){pupil, result->subject, result->period});
        }
        html_end(html, "td");
        absences += result != NULL ? result->absences : 0;
    }
    html_begin(html, "td", "absences");
    if (w->periods[period]->first_day <= printout->today) {
        html_format(html, "%" PRIu32, absences);
    }
    html_end(html, "td");
}

static void write_decision(struct html *html, const struct work *w, uint64_t pupil)
{
    html_begin_wide(html, "td", "decided", (struct html_span){.rows = w->period_count});
    for (size_t i = 0; i < w->decisions->n_pupils; i++) {
        const Zhurnal__V1__PupilYear *row = w->decisions->pupils[i];
        const Zhurnal__V1__YearDecided *decided = row->pupil == pupil ? decision_last(row) : NULL;
        if (decided != NULL) {
            decision_write(html, decided->decision, row->grade);
            html_text(html, decided->protocol_number[0] != '\0' ? ", протокол № " : "");
            html_text(html, decided->protocol_number);
        }
    }
    html_end(html, "td");
}

/* Each pupil has a separate table body, so that no page break falls within the pupil's rows. */
static void write_pupil(struct printout *printout, const struct work *w, size_t number)
{
    struct html *html = &printout->html;
    char text[WORDS_SIZE];
    const struct html_span all = {.rows = w->period_count};
    html_begin(html, "tbody", NULL);
    for (size_t i = 0; i < w->period_count; i++) {
        html_begin(html, "tr", w->periods[i]->period_kind == PERIOD(YEAR) ? "year" : NULL);
        if (i == 0) {
            html_begin_wide(html, "td", "no", all);
            html_format(html, "%zu", number + 1);
            html_end(html, "td");
            html_begin_wide(html, "td", "name", all);
            job_put_name(printout, w->class->pupils, w->class->n_pupils, number);
            html_end(html, "td");
        }
        if (w->period_count > 1) {
            html_put(html, "td", "period", words_period(w->periods[i], text));
        }
        write_results(printout, w, i, w->class->pupils[number]->person);
        if (i == 0 && w->decisions != NULL) {
            write_decision(html, w, w->class->pupils[number]->person);
        }
        html_end(html, "tr");
    }
    html_end(html, "tbody");
}

static void write_pages(struct printout *printout, const char *heading, const struct pages *pages)
{
    struct html *html = &printout->html;
    if (pages->count == 0) {
        return;
    }
    html_begin(html, "p", "key");
    html_text(html, heading);
    for (size_t i = 0; i < pages->count; i++) {
        html_text(html, i > 0 ? ", " : "");
        const Zhurnal__V1__PageSummary *page = pages->at[i];
        names_put(printout, NAMED(SUBJECT, page->subject, page->subject_name), NAME_WHOLE);
        html_text(html, pages->is_at_home[i] ? " (на дому)" : "");
    }
    html_end(html, "p");
}

static int write_sheet(struct printout *printout, struct work *w, struct error *err)
{
    struct html *html = &printout->html;
    choose_subjects(printout, w);
    job_set_title(
        printout, "Сводная ведомость", printout_school_class_name(printout, printout->options.id));
    html_put(html, "h1", "school", printout_school_name(printout, printout->period->last_day));
    html_begin(html, "table", "sheet");
    write_head(printout, w);
    for (size_t i = 0; i < w->class->n_pupils; i++) {
        write_pupil(printout, w, i);
    }
    html_end(html, "table");
    if (printout->period->period_kind <= PERIOD(YEAR)) {
        printout_school_write_half_years(printout, w->grade, 0);
    }
    write_pages(printout, "Страницы журнала, которые ещё не подписаны: ", &w->open);
    write_pages(printout, "Страницы с пометкой «Изменена после подписи»: ", &w->changed);
    html_begin(html, "div", "signs");
    job_sign(printout, "Классный руководитель", NULL);
    job_sign(printout, "Заместитель директора", NULL);
    job_sign(printout, "Директор", "М. П.");
    html_end(html, "div");
    return job_end_section(printout,
        (struct document){.of = printout->options.id,
            .from_day = printout->period->first_day,
            .to_day = printout->period->last_day},
        err);
}

/* ---- calls ---- */

static int ask_class(struct printout *printout, struct work *w, job_take take)
{
    choose_periods(printout, w);
    Zhurnal__V1__GetClassRequest *request = JOB_NEW(printout, get_class_request);
    if (request != NULL) {
        request->class_id = printout->options.id;
        request->period = printout->period->period;
        request->all_periods = w->period_count > 1;
        request->as_of_index = printout->signed_state.drawn_at;
    }
    return job_call(printout, request, take);
}

static int take_signed_class(
    struct printout *printout, const ProtobufCMessage *reply, struct error *err)
{
    struct work *w = printout->work;
    w->class = signed_state_class(printout, (const void *)reply, w->class);
    return w->class != NULL ? write_sheet(printout, w, err) : STATUS_NO_MEMORY;
}

static int ask_as_signed(struct printout *printout, struct error *err)
{
    return printout->signed_state.drawn_at != 0
        ? ask_class(printout, printout->work, take_signed_class)
        : write_sheet(printout, printout->work, err);
}

static int ask_control(struct printout *printout, struct work *w, struct error *err);

/* Adds the page unless its subject is listed: each group of a class has its own page. */
static void add_page(struct pages *pages, const Zhurnal__V1__PageSummary *page, bool is_at_home)
{
    for (size_t i = 0; i < pages->count; i++) {
        if (strcmp(pages->at[i]->subject_name, page->subject_name) == 0 &&
            pages->is_at_home[i] == is_at_home) {
            return;
        }
    }
    if (pages->count < SUBJECTS_MAX) {
        pages->is_at_home[pages->count] = is_at_home;
        pages->at[pages->count++] = page;
    }
}

/* The sheet of a year has the marks of all periods, so a change in any of them counts. */
static int take_control(struct printout *printout, const ProtobufCMessage *reply, struct error *err)
{
    struct work *w = printout->work;
    const Zhurnal__V1__PageSummary *page = w->class->pages[w->next_page++];
    const bool is_at_home = page->pupil != 0 && printout->level >= LEVEL_OF_SIGNATURES;
    for (size_t i = 0; i < w->period_count; i++) {
        const Zhurnal__V1__PeriodLock *lock =
            signature_find(printout, (const void *)reply, w->periods[i]);
        if (w->periods[i] == printout->period && (lock == NULL || lock->by_closing)) {
            add_page(&w->open, page, is_at_home);
        }
        if (w->periods[i] == printout->period) {
            signed_state_require(printout, (const void *)reply, lock);
        }
        if (lock != NULL && !signed_state_note(printout, lock)) {
            return STATUS_NO_MEMORY;
        }
        if (lock != NULL && lock->changed) {
            add_page(&w->changed, page, is_at_home);
        }
    }
    return ask_control(printout, w, err);
}

static int write_unknown_control(struct printout *printout, struct error *err)
{
    struct work *w = printout->work;
    w->open.count = w->changed.count = 0;
    return write_sheet(printout, w, err);
}

/* Asks who has signed the next page. At older feature levels a class teacher may not ask. A refusal
 * is tolerated for a class teacher, and for a reprint from a QR code, which has no role. */
static int ask_control(struct printout *printout, struct work *w, struct error *err)
{
    const bool is_class_teacher = printout->options.role == ROLE(CLASS_TEACHER);
    if (w->next_page == w->class->n_pages ||
        (is_class_teacher && printout->level < LEVEL_OF_SIGNATURES)) {
        return signed_state_enter(printout, printout->period->year, ask_as_signed, err);
    }
    int status = signature_ask(printout, w->class->pages[w->next_page]->page,
        w->period_count > 1 ? 0 : printout->period->period, take_control);
    printout->without =
        printout->options.named.id != 0 || is_class_teacher ? write_unknown_control : NULL;
    return status;
}

static int take_decisions(
    struct printout *printout, const ProtobufCMessage *reply, struct error *err)
{
    const Zhurnal__V1__GetYearResultsResponse *results = (const void *)reply;
    struct work *w = printout->work;
    for (size_t i = 0; i < results->n_pupils; i++) {
        w->decisions = decision_last(results->pupils[i]) != NULL ? results : w->decisions;
    }
    return ask_control(printout, w, err);
}

/* Below LEVEL_OF_SECOND_YEAR there are no decisions, and a node may not know GetYearResults. */
static int take_level(struct printout *printout, const ProtobufCMessage *reply, struct error *err)
{
    return ((const Zhurnal__V1__GetAccessResponse *)reply)->level >= LEVEL_OF_SECOND_YEAR
        ? decision_ask(printout, printout->period->year, printout->options.id, 0, take_decisions)
        : ask_control(printout, printout->work, err);
}

static int take_class(struct printout *printout, const ProtobufCMessage *reply, struct error *err)
{
    struct work *w = printout->work;
    w->class = (const void *)reply;
    return printout->period->period_kind == PERIOD(YEAR)
        ? job_call(printout, JOB_NEW(printout, get_access_request), take_level)
        : ask_control(printout, w, err);
}

int sheet_ask(struct printout *printout, struct error *err)
{
    const Zhurnal__V1__ClassFormed *formed = printout_school_class(printout, printout->options.id);
    struct work *w = arena_alloc(&printout->replies, sizeof *w);
    if (w == NULL) {
        return STATUS_NO_MEMORY;
    }
    if (formed == NULL) {
        return error_set(err, STATUS_NOT_FOUND, "there is no class %" PRIu64 " in that school year",
            printout->options.id);
    }
    int status = printout_school_choose_period(printout, formed->grade, err);
    if (status != STATUS_OK) {
        return status;
    }
    w->grade = formed->grade;
    printout->work = w;
    return ask_class(printout, w, take_class);
}
