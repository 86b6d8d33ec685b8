/* The means and final marks of a year, and the marks that pupils have brought from other schools.
 *
 * A result belongs to a pupil and a subject, not to a page. So the results of all pages are kept
 * until the year ends, and each is written once, with the page that the pupil was on last. */
#include "base/array.h"
#include "base/numbers.h"
#include "documents/export/export_job.h"

#include <inttypes.h>
#include <stdlib.h>

static bool make_room(struct school_export *x, size_t more)
{
    struct export_result *grown =
        array_grow(x->results, x->result_count + more, sizeof *grown, &x->result_room);
    if (grown == NULL) {
        return false;
    }
    x->results = grown;
    return true;
}

bool year_results_take(struct school_export *x, const struct export_page *page,
    const Zhurnal__V1__GetPageResponse *answer)
{
    if (!make_room(x, answer->n_results)) {
        return false;
    }
    for (size_t i = 0; i < answer->n_results; i++) {
        const Zhurnal__V1__SubjectResult *said = answer->results[i];
        const held_fact *period = holdings_find(x->lists, KIND(PERIOD_DEFINED), said->period, 0);
        /* A proposed overall mark is not a recorded mark, so it is not exported. */
        const bool is_proposed = said->proposal != NULL || said->carried_by != 0;
        if (period == NULL || (is_proposed && said->final_mark == NULL)) {
            continue;
        }
        struct export_result result = {.page = page,
            .order = x->result_count,
            .pupil = export_person(x, said->pupil),
            .period = held_event(period)->period_defined,
            .mean = is_proposed ? 0 : said->mean,
            .marks = said->marks,
            .absences = said->absences};
        for (size_t k = 0; k < answer->n_pupils; k++) {
            const Zhurnal__V1__PagePupil *pupil = answer->pupils[k];
            if (pupil->person == said->pupil && pupil->from_day <= result.period->last_day) {
                result.last_day = pupil->to_day != 0 ? pupil->to_day : UINT32_MAX;
            }
        }
        if (said->final_mark != NULL) {
            result.final_kind = said->final_mark->mark_kind;
            result.final_number = said->final_mark->number;
            result.final_day = said->day;
        }
        x->results[x->result_count++] = result;
    }
    return true;
}

static const struct export_page *page_of_subject(const struct school_export *x, uint64_t subject)
{
    for (size_t i = 0; i < x->page_count; i++) {
        if (x->pages[i]->opened->subject == subject) {
            return x->pages[i];
        }
    }
    return NULL;
}

/* Adds a result for each MarksBrought (marks from another school), because the pupil may have no
 * page here for that subject or period. If a page has a result too, that one is used. */
static bool take_brought(struct school_export *x)
{
    for (const struct lookup_item *at =
             lookup_all(&x->documents, LOOKUP_KEY(KIND(MARKS_BROUGHT), 0, 0));
         at != NULL; at = at->next) {
        const Zhurnal__V1__MarksBrought *brought =
            ((const Zhurnal__V1__Event *)at->thing)->marks_brought;
        const held_fact *period = holdings_find(x->lists, KIND(PERIOD_DEFINED), brought->period, 0);
        const struct export_page *page = page_of_subject(x, brought->subject);
        if (period == NULL || held_event(period)->period_defined->year != x->year->year ||
            page == NULL) {
            continue;
        }
        if (!make_room(x, 1)) {
            return false;
        }
        x->results[x->result_count] = (struct export_result){.page = page,
            .order = x->result_count,
            .pupil = export_person(x, holdings_kept_id(x->lists, brought->pupil)),
            .period = held_event(period)->period_defined,
            .marks = (uint32_t)brought->n_marks,
            .final_kind = brought->final_mark != NULL ? brought->final_mark->mark_kind : 0,
            .final_number = brought->final_mark != NULL ? brought->final_mark->number : 0};
        x->result_count++;
    }
    return true;
}

/* ---- each result once ---- */

static int by_owner(const struct export_result *a, const struct export_result *b)
{
    int order = numbers_compare(a->pupil->person->person, b->pupil->person->person);
    order =
        order != 0 ? order : numbers_compare(a->page->opened->subject, b->page->opened->subject);
    return order != 0 ? order : numbers_compare(a->period->period, b->period->period);
}

static int last_page_first(const void *left, const void *right)
{
    const struct export_result *a = left;
    const struct export_result *b = right;
    int order = by_owner(a, b);
    order = order != 0 ? order : numbers_compare(b->last_day, a->last_day);
    return order != 0 ? order : numbers_compare(a->order, b->order);
}

static int as_read(const void *left, const void *right)
{
    return numbers_compare(
        ((const struct export_result *)left)->order, ((const struct export_result *)right)->order);
}

static void drop_repeats(struct school_export *x)
{
    size_t kept = 0;
    qsort(x->results, x->result_count, sizeof *x->results, last_page_first);
    for (size_t i = 0; i < x->result_count; i++) {
        if (kept == 0 || by_owner(&x->results[kept - 1], &x->results[i]) != 0) {
            x->results[kept++] = x->results[i];
        }
    }
    x->result_count = kept;
    qsort(x->results, x->result_count, sizeof *x->results, as_read);
}

/* ---- rows ---- */

/* Returns the id of the line item, which is written when it is first asked for. */
static const char *line_item(
    struct school_export *x, const struct export_result *result, bool is_brought)
{
    const struct lookup_key key =
        LOOKUP_KEY(is_brought, result->page->opened->page, result->period->period);
    const char *type = is_brought ? "brought" : "final";
    const char *id = lookup_first(&x->line_items, key);
    char title[WORDS_SIZE];
    if (id == NULL) {
        id = job_format(x->lists, "%s-%" PRIu64 "-%" PRIu64, type, key.a, key.b);
        lookup_add(x->lists, &x->line_items, key, id);
        ONEROSTER_ROW(&x->set, ONEROSTER_LINE_ITEMS, {"sourcedId", .text = id},
            {"title", .text = words_period(result->period, title)},
            {"assignDate", .day = result->period->first_day},
            {"dueDate", .day = result->period->last_day},
            {"classSourcedId", .text = result->page->sourced_id},
            {"categorySourcedId", .text = type},
            {"gradingPeriodSourcedId", .number = result->period->period},
            {"resultValueMin", .text = result->page->least},
            {"resultValueMax", .text = result->page->most}, {"type", .text = type});
    }
    return id;
}

static void write_brought_mark(struct school_export *x, const struct export_result *result,
    const Zhurnal__V1__Mark *mark, uint32_t position)
{
    export_score_write(x,
        &(struct export_score){.line_item = line_item(x, result, true),
            .pupil = result->pupil->person->person,
            .mark = mark,
            .day = result->period->last_day,
            .position = position});
    if (position != 0) {
        EXPORT_ROW(x->tabs[TAB_MARKS], spreadsheet_text(""),
            spreadsheet_text(export_class_on(x, result->pupil, result->period->last_day)),
            spreadsheet_text(result->page->subject), spreadsheet_text(result->pupil->name),
            export_mark_value(mark), spreadsheet_number(1), spreadsheet_text("из другой школы"));
    }
}

/* Writes the marks from other schools. Returns whether the final mark is one of them. */
static bool write_brought(struct school_export *x, const struct export_result *result)
{
    const struct lookup_key key = LOOKUP_KEY(
        KIND(MARKS_BROUGHT), result->pupil->person->person, result->page->opened->subject);
    bool has_final = false;
    uint32_t position = 0;
    for (const struct lookup_item *at = lookup_all(&x->documents, key); at != NULL; at = at->next) {
        const Zhurnal__V1__MarksBrought *brought =
            ((const Zhurnal__V1__Event *)at->thing)->marks_brought;
        if (brought->period != result->period->period) {
            continue;
        }
        for (size_t i = 0; i < brought->n_marks; i++) {
            write_brought_mark(x, result, brought->marks[i], ++position);
        }
        if (brought->final_mark != NULL && !has_final) {
            write_brought_mark(x, result, brought->final_mark, 0);
            has_final = true;
        }
    }
    return has_final;
}

static void write_result(struct school_export *x, const struct export_result *result)
{
    Zhurnal__V1__Mark mark = ZHURNAL__V1__MARK__INIT;
    char period[WORDS_SIZE];
    mark.mark_kind = result->final_kind;
    mark.number = result->final_number;
    const bool has_final = mark.mark_kind != ZHURNAL__V1__MARK_KIND__MARK_KIND_UNSPECIFIED;
    if (!write_brought(x, result) && has_final) {
        export_score_write(x,
            &(struct export_score){.line_item = line_item(x, result, false),
                .pupil = result->pupil->person->person,
                .mark = &mark,
                .day = result->final_day,
                .position = 1});
    }
    EXPORT_ROW(x->tabs[TAB_RESULTS],
        spreadsheet_text(export_class_on(x, result->pupil, result->period->last_day)),
        spreadsheet_text(result->page->subject), spreadsheet_text(result->pupil->name),
        spreadsheet_text(words_period(result->period, period)),
        result->mean != 0 ? spreadsheet_hundredths(result->mean) : spreadsheet_text(""),
        spreadsheet_number(result->marks), spreadsheet_number(result->absences),
        export_mark_value(has_final ? &mark : NULL));
}

bool year_results_write(struct school_export *x)
{
    if (!take_brought(x)) {
        return false;
    }
    if (x->result_count > 0) {
        drop_repeats(x);
    }
    for (size_t i = 0; i < x->result_count; i++) {
        write_result(x, &x->results[i]);
    }
    x->result_count = 0;
    return true;
}
