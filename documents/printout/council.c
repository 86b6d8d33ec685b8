/* The lists for the minutes of the teachers' council: the pupils of a year, by decision and by the
 * minutes' number. Before the council has met, the lists are a draft. */
#include "documents/printout/job.h"
#include "proto/words/promotion.h"

#include <stdlib.h>

/* A pupil has a line for each decision about him, also for one that later minutes have changed. */
struct line {
    const Zhurnal__V1__PupilYear *pupil;
    size_t number; /* The pupil's position in the answer, which is sorted by class and name. */
    enum { DECIDED, PROPOSED, OPEN } state;
    Zhurnal__V1__YearDecision decision;
    const char *protocol;
    const Zhurnal__V1__YearDecided *decided; /* NULL in a draft. */
};

/* Returns 0 if both lines belong to the same list. */
static int by_list(const struct line *a, const struct line *b)
{
    int order = (int)a->state - (int)b->state;
    order = order != 0 ? order : (int)strlen(a->protocol) - (int)strlen(b->protocol);
    order = order != 0 ? order : strcmp(a->protocol, b->protocol);
    return order != 0 ? order : (int)a->decision - (int)b->decision;
}

static int by_place(const void *left, const void *right)
{
    const struct line *a = left;
    const struct line *b = right;
    const int order = by_list(a, b);
    return order != 0 ? order : (a->number > b->number) - (a->number < b->number);
}

static size_t fill_lines(const Zhurnal__V1__GetYearResultsResponse *results, struct line *lines)
{
    size_t count = 0;
    for (size_t i = 0; i < results->n_pupils; i++) {
        const Zhurnal__V1__PupilYear *pupil = results->pupils[i];
        const Zhurnal__V1__YearDecided *both[] = {pupil->admission, pupil->decided};
        for (size_t k = 0; k < 2 + pupil->n_superseded; k++) {
            const Zhurnal__V1__YearDecided *one = k < 2 ? both[k] : pupil->superseded[k - 2];
            if (one != NULL) {
                lines[count++] =
                    (struct line){pupil, i, DECIDED, one->decision, one->protocol_number, one};
            }
        }
        /* A draft never proposes a certificate: the lists of May are printed before the exams. */
        const Zhurnal__V1__YearDecision next =
            pupil->final_grade ? pupil->proposed_admission : pupil->proposal;
        if (decision_last(pupil) == NULL) {
            lines[count++] = (struct line){pupil, i, next != 0 ? PROPOSED : OPEN, next, "", NULL};
        }
    }
    return count;
}

static bool has_remark(const struct line *line)
{
    return line->decision != YEAR_DECISION(ADMITTED) &&
        (decision_has_debts(line->pupil, line->decided) ||
            (line->state == OPEN && line->pupil->n_missing > 0));
}

static void write_remark(struct html *html, const struct line *line)
{
    const Zhurnal__V1__PupilYear *pupil = line->pupil;
    html_text(html, ". ");
    for (size_t i = 0; i < pupil->n_missing; i++) {
        html_text(html, i == 0 ? "Нет годовой отметки: " : "");
        html_text(html, pupil->missing[i]->subject_name);
        html_text(html, i + 1 < pupil->n_missing ? ", " : ". ");
    }
    decision_write_debts(html, pupil, line->decided);
}

/* Pupils of a class share a row, unless one has a remark. Returns how many are in the row. */
static size_t write_row(struct html *html, const struct line *lines, size_t left)
{
    size_t count = 1;
    while (count < left && lines[count].pupil->class_id == lines->pupil->class_id &&
        !has_remark(lines) && !has_remark(&lines[count])) {
        count++;
    }
    html_begin(html, "tr", NULL);
    html_put(html, "td", NULL, lines->pupil->class_name);
    html_begin(html, "td", "text");
    for (size_t i = 0; i < count; i++) {
        html_text(html, i > 0 ? ", " : "");
        html_text(html, lines[i].pupil->name);
    }
    if (has_remark(lines)) {
        write_remark(html, lines);
    }
    html_end(html, "td");
    html_begin(html, "td", NULL);
    html_format(html, "%zu", count);
    html_end(html, "td");
    html_end(html, "tr");
    return count;
}

static void write_list(struct html *html, const struct line *lines, size_t count)
{
    static const char *const titles[] = {"Решили: ", "Проект решения: ", "Решения пока нет"};
    html_begin(html, "h2", NULL);
    if (lines->protocol[0] != '\0') {
        html_text(html, "Протокол № ");
        html_text(html, lines->protocol);
        html_text(html, ". ");
    }
    html_text(html, titles[lines->state]);
    decision_write(html, lines->decision, 0);
    html_format(html, " (%zu чел.)", count);
    html_end(html, "h2");
    html_begin(html, "table", "full council");
    for (size_t i = 0; i < count;) {
        i += write_row(html, lines + i, count - i);
    }
    html_end(html, "table");
}

static int take_results(struct printout *printout, const ProtobufCMessage *reply, struct error *err)
{
    const Zhurnal__V1__GetYearResultsResponse *results = (const void *)reply;
    const Zhurnal__V1__SchoolYearOpened *year =
        printout_school_year(printout, printout->options.id);
    struct html *html = &printout->html;
    size_t superseded = 0;
    for (size_t i = 0; i < results->n_pupils; i++) {
        superseded += results->pupils[i]->n_superseded;
    }
    struct line *lines =
        arena_alloc(&printout->replies, (2 * results->n_pupils + superseded + 1) * sizeof *lines);
    if (lines == NULL) {
        return STATUS_NO_MEMORY;
    }
    const size_t count = fill_lines(results, lines);
    qsort(lines, count, sizeof *lines, by_place);
    job_set_title(printout, "Списки к протоколу педсовета", year->label);
    html_put(html, "p", "school", printout_school_name(printout, year->last_day));
    html_put(html, "h1", NULL, "Списки к протоколу педагогического совета");
    html_begin(html, "p", NULL);
    html_text(html, year->label);
    html_format(html, " учебный год. Учеников на конец года: %zu.", results->n_pupils);
    if (superseded > 0) {
        html_text(html,
            " Под каждым протоколом стоит то, что решили тогда. Если об ученике решали снова, "
            "действует последнее решение.");
    }
    html_end(html, "p");
    for (size_t first = 0, i = 1; i <= count; i++) {
        if (i == count || by_list(&lines[first], &lines[i]) != 0) {
            write_list(html, lines + first, i - first);
            first = i;
        }
    }
    html_begin(html, "div", "signs");
    job_sign(printout, "Председатель", NULL);
    job_sign(printout, "Секретарь", NULL);
    html_end(html, "div");
    return job_end_section(printout,
        (struct document){.of = year->year,
            .from_day = year->first_day,
            .to_day = year->last_day,
            .year_label = year->label},
        err);
}

/* Refuses teachers: they would get only their own pupils' debts, in lists that seem complete. */
static int take_access(struct printout *printout, const ProtobufCMessage *reply, struct error *err)
{
    const Zhurnal__V1__GetAccessResponse *access = (const void *)reply;
    bool may = printout->options.person == 0;
    for (size_t i = 0; i < access->n_grants; i++) {
        const Zhurnal__V1__Role role = access->grants[i]->role;
        may = may ||
            (printout_may_register(PRINTOUT_COUNCIL, role) &&
                (printout->options.role == 0 || printout->options.role == role));
    }
    return may ? decision_ask(printout, printout->options.id, 0, 0, take_results)
               : error_set(err, STATUS_DENIED, "only the head and the deputies print these lists");
}

int council_ask(struct printout *printout)
{
    return job_call(printout, JOB_NEW(printout, get_access_request), take_access);
}
