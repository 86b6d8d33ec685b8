/* The summary sheet of a class (сводная ведомость): its final marks of a period, subject by
 * subject. Of a year each pupil has a line for every period in it, and the council's decision. */
#include "documents/paper/job.h"
#include "proto/feature_levels.h"
#include "proto/words/words.h"

#include <inttypes.h>
#include <stdlib.h>

#define KIND(name)   ZHURNAL__V1__EVENT__KIND_##name
#define PERIOD(name) ZHURNAL__V1__PERIOD_KIND__PERIOD_KIND_##name
#define ROLE(name)   ZHURNAL__V1__ROLE__ROLE_##name

enum { PERIODS_MAX = 16, SUBJECTS_MAX = 100 };

struct subject {
    uint64_t id;
    const char *name;
};

/* Pages by their subjects. */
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
    struct pages open, changed; /* These are not signed off; these differ from what was signed. */
    size_t next_page;
};

/* ---- what is in it ---- */

static int by_order(const void *left, const void *right)
{
    const Zhurnal__V1__PeriodDefined *a = *(const Zhurnal__V1__PeriodDefined *const *)left;
    const Zhurnal__V1__PeriodDefined *b = *(const Zhurnal__V1__PeriodDefined *const *)right;
    return a->period_kind != b->period_kind
        ? (a->period_kind > b->period_kind) - (a->period_kind < b->period_kind)
        : (a->number > b->number) - (a->number < b->number);
}

static void choose_periods(const struct paper *paper, struct work *w)
{
    const Zhurnal__V1__PeriodDefined *whole = paper->period;
    bool is_year = whole->period_kind == PERIOD(YEAR);
    w->periods[0] = whole;
    w->period_count = 1;
    for (size_t i = 0; i < paper->school->n_facts && w->period_count < PERIODS_MAX; i++) {
        const Zhurnal__V1__Event *event = paper->school->facts[i]->event;
        const Zhurnal__V1__PeriodDefined *period = event->period_defined;
        if (event->kind_case == KIND(PERIOD_DEFINED) && is_year && period != whole &&
            paper_school_has_period(period, w->grade)) {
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

/* Groups of a class have the same subject on several pages. A club has no column. */
static void choose_subjects(const struct paper *paper, struct work *w)
{
    for (size_t i = 0; i < w->class->n_pages; i++) {
        const Zhurnal__V1__PageSummary *page = w->class->pages[i];
        bool is_known = false;
        for (size_t k = 0; k < w->subject_count && !is_known; k++) {
            is_known = w->subjects[k].id == page->subject;
        }
        if (!is_known && paper_school_is_marked(paper, page->subject) &&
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

static void write_title(struct paper *paper)
{
    struct html *html = &paper->html;
    char text[WORDS_SIZE];
    html_text(html, "Сводная ведомость. ");
    names_put_class(paper);
    html_format(html, ", %s, ", words_period(paper->period, text));
    html_text(html, paper_school_year_label(paper));
}

static void write_head(struct paper *paper, const struct work *w)
{
    struct html *html = &paper->html;
    bool has_periods = w->period_count > 1;
    html_begin(html, "thead", NULL);
    html_begin(html, "tr", NULL);
    html_begin_wide(html, "th", "caption",
        (struct html_span){.columns = w->subject_count + 3 + has_periods + (w->decisions != NULL)});
    write_title(paper);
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
        names_put(paper, NAMED(SUBJECT, w->subjects[i].id, w->subjects[i].name), NAME_WHOLE);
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

static void write_results(struct paper *paper, const struct work *w, size_t period, uint64_t pupil)
{
    struct html *html = &paper->html;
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
    if (w->periods[period]->first_day <= paper->today) {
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

/* A pupil stands in a table body of its own, so that no sheet ends within it. */
static void write_pupil(struct paper *paper, const struct work *w, size_t number)
{
    struct html *html = &paper->html;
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
            job_put_name(paper, w->class->pupils, w->class->n_pupils, number);
            html_end(html, "td");
        }
        if (w->period_count > 1) {
            html_put(html, "td", "period", words_period(w->periods[i], text));
        }
        write_results(paper, w, i, w->class->pupils[number]->person);
        if (i == 0 && w->decisions != NULL) {
            write_decision(html, w, w->class->pupils[number]->person);
        }
        html_end(html, "tr");
    }
    html_end(html, "tbody");
}

static void write_pages(struct paper *paper, const char *heading, const struct pages *pages)
{
    struct html *html = &paper->html;
    if (pages->count == 0) {
        return;
    }
    html_begin(html, "p", "key");
    html_text(html, heading);
    for (size_t i = 0; i < pages->count; i++) {
        html_text(html, i > 0 ? ", " : "");
        const Zhurnal__V1__PageSummary *page = pages->at[i];
        names_put(paper, NAMED(SUBJECT, page->subject, page->subject_name), NAME_WHOLE);
        html_text(html, pages->is_at_home[i] ? " (на дому)" : "");
    }
    html_end(html, "p");
}

static int write_sheet(struct paper *paper, struct work *w, struct error *err)
{
    struct html *html = &paper->html;
    choose_subjects(paper, w);
    job_set_title(paper, "Сводная ведомость", paper_school_class_name(paper, paper->options.id));
    html_put(html, "h1", "school", paper_school_name(paper, paper->period->last_day));
    html_begin(html, "table", "sheet");
    write_head(paper, w);
    for (size_t i = 0; i < w->class->n_pupils; i++) {
        write_pupil(paper, w, i);
    }
    html_end(html, "table");
    if (paper->period->period_kind <= PERIOD(YEAR)) {
        paper_school_write_half_years(paper, w->grade, 0);
    }
    write_pages(paper, "Страницы журнала, которые ещё не подписаны: ", &w->open);
    write_pages(paper, "Страницы с пометкой «Изменена после подписи»: ", &w->changed);
    html_begin(html, "div", "signs");
    job_sign(paper, "Классный руководитель", NULL);
    job_sign(paper, "Заместитель директора", NULL);
    job_sign(paper, "Директор", "М. П.");
    html_end(html, "div");
    return job_end_section(paper,
        (struct document){.of = paper->options.id,
            .from_day = paper->period->first_day,
            .to_day = paper->period->last_day},
        err);
}

/* ---- calls ---- */

static int ask_class(struct paper *paper, struct work *w, job_take take)
{
    choose_periods(paper, w);
    Zhurnal__V1__GetClassRequest *request = JOB_NEW(paper, get_class_request);
    if (request != NULL) {
        request->class_id = paper->options.id;
        request->period = paper->period->period;
        request->all_periods = w->period_count > 1;
        request->as_of_index = paper->signed_state.drawn_at;
    }
    return job_call(paper, request, take);
}

static int take_signed_class(struct paper *paper, const ProtobufCMessage *reply, struct error *err)
{
    struct work *w = paper->work;
    w->class = signed_state_class(paper, (const void *)reply, w->class);
    return w->class != NULL ? write_sheet(paper, w, err) : STATUS_NO_MEMORY;
}

static int ask_as_signed(struct paper *paper, struct error *err)
{
    return paper->signed_state.drawn_at != 0 ? ask_class(paper, paper->work, take_signed_class)
                                             : write_sheet(paper, paper->work, err);
}

static int ask_control(struct paper *paper, struct work *w, struct error *err);

/* Groups of a class have a page each. */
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
static int take_control(struct paper *paper, const ProtobufCMessage *reply, struct error *err)
{
    struct work *w = paper->work;
    const Zhurnal__V1__PageSummary *page = w->class->pages[w->next_page++];
    const bool is_at_home = page->pupil != 0 && paper->level >= LEVEL_OF_SIGNATURES;
    for (size_t i = 0; i < w->period_count; i++) {
        const Zhurnal__V1__PeriodLock *lock =
            signature_find(paper, (const void *)reply, w->periods[i]);
        if (w->periods[i] == paper->period && (lock == NULL || lock->by_closing)) {
            add_page(&w->open, page, is_at_home);
        }
        if (w->periods[i] == paper->period) {
            signed_state_require(paper, (const void *)reply, lock);
        }
        if (lock != NULL && !signed_state_note(paper, lock)) {
            return STATUS_NO_MEMORY;
        }
        if (lock != NULL && lock->changed) {
            add_page(&w->changed, page, is_at_home);
        }
    }
    return ask_control(paper, w, err);
}

static int write_unknown_control(struct paper *paper, struct error *err)
{
    struct work *w = paper->work;
    w->open.count = w->changed.count = 0;
    return write_sheet(paper, w, err);
}

/* In the earlier form only the office may know what is signed off. Who checks a paper names no
 * role. */
static int ask_control(struct paper *paper, struct work *w, struct error *err)
{
    const bool is_class_teacher = paper->options.role == ROLE(CLASS_TEACHER);
    if (w->next_page == w->class->n_pages ||
        (is_class_teacher && paper->level < LEVEL_OF_SIGNATURES)) {
        return signed_state_enter(paper, paper->period->year, ask_as_signed, err);
    }
    int status = signature_ask(paper, w->class->pages[w->next_page]->page,
        w->period_count > 1 ? 0 : paper->period->period, take_control);
    paper->without =
        paper->options.named.id != 0 || is_class_teacher ? write_unknown_control : NULL;
    return status;
}

static int take_decisions(struct paper *paper, const ProtobufCMessage *reply, struct error *err)
{
    const Zhurnal__V1__GetYearResultsResponse *results = (const void *)reply;
    struct work *w = paper->work;
    for (size_t i = 0; i < results->n_pupils; i++) {
        w->decisions = decision_last(results->pupils[i]) != NULL ? results : w->decisions;
    }
    return ask_control(paper, w, err);
}

/* Below this level there are no decisions, and a node may not know the call. */
static int take_level(struct paper *paper, const ProtobufCMessage *reply, struct error *err)
{
    return ((const Zhurnal__V1__GetAccessResponse *)reply)->level >= LEVEL_OF_SECOND_YEAR
        ? decision_ask(paper, paper->period->year, paper->options.id, 0, take_decisions)
        : ask_control(paper, paper->work, err);
}

static int take_class(struct paper *paper, const ProtobufCMessage *reply, struct error *err)
{
    struct work *w = paper->work;
    w->class = (const void *)reply;
    return paper->period->period_kind == PERIOD(YEAR)
        ? job_call(paper, JOB_NEW(paper, get_access_request), take_level)
        : ask_control(paper, w, err);
}

int sheet_ask(struct paper *paper, struct error *err)
{
    const Zhurnal__V1__ClassFormed *formed = paper_school_class(paper, paper->options.id);
    struct work *w = arena_alloc(&paper->replies, sizeof *w);
    if (w == NULL) {
        return STATUS_NO_MEMORY;
    }
    if (formed == NULL) {
        return error_set(err, STATUS_NOT_FOUND, "there is no class %" PRIu64 " in that school year",
            paper->options.id);
    }
    int status = paper_school_choose_period(paper, formed->grade, err);
    if (status != STATUS_OK) {
        return status;
    }
    w->grade = formed->grade;
    paper->work = w;
    return ask_class(paper, w, take_class);
}
