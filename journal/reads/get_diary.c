/* GetDiary: one pupil, all subjects. Homework is shown at the lesson for which it is due, as in a
 * paper diary. */
#include "base/civil_day.h"
#include "journal/facts/days.h"
#include "journal/facts/merges.h"
#include "journal/facts/notifications.h"
#include "journal/model/contacts.h"
#include "journal/model/diary_cache.h"
#include "journal/model/lesson.h"
#include "journal/model/planned_works.h"
#include "journal/model/results.h"
#include "journal/reads/calls.h"
#include "journal/reads/diary_changes.h"
#include "journal/reads/diary_hours.h"
#include "journal/reads/diary_missed.h"
#include "journal/reads/diary_works.h"
#include "journal/reads/works_to_hand_in.h"
#include "proto/short_names.h"
#include "proto/words/promotion.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

struct diary {
    struct reading *reading;
    struct source *source;
    uint64_t pupil;
    struct day_span days;
    struct diary_lines lines; /* After read_lines(), one for each lesson of the reply. */
    Zhurnal__V1__GetDiaryResponse *reply;
};

/* ---- lines ---- */

static int by_time(const void *left, const void *right)
{
    const struct diary_line *a = *(struct diary_line *const *)left;
    const struct diary_line *b = *(struct diary_line *const *)right;
    uint64_t page_a = a->enrolment->opened->page.page;
    uint64_t page_b = b->enrolment->opened->page.page;
    return a->day != b->day  ? (a->day > b->day) - (a->day < b->day)
        : a->slot != b->slot ? (a->slot > b->slot) - (a->slot < b->slot)
                             : (page_a > page_b) - (page_a < page_b);
}

/* Whether a line has nothing to show, for example only homework for other pupils. */
static bool is_empty(const struct diary_line *line, const Zhurnal__V1__DiaryLesson *lesson)
{
    return line->record == NULL &&
        (line->is_outside ? lesson->lesson->n_marks == 0 : line->lesson == 0 && lesson->n_due == 0);
}

/* Returns the first enrolment period on this page that ends on that day or later, or NULL. */
static const struct page_enrolment *next_enrolment(
    const struct page_list *pages, const struct fact *opened, uint32_t day)
{
    const struct page_enrolment *next = NULL;
    for (size_t i = 0; i < pages->n_at; i++) {
        const struct page_enrolment *enrolment = pages->at[i];
        if (enrolment->opened->page.page == opened->page.page && enrolment->days.to >= day &&
            (next == NULL || enrolment->days.from < next->days.from)) {
            next = enrolment;
        }
    }
    return next;
}

static bool add_gap(struct diary *d, const struct fact *opened, struct day_span days)
{
    struct page_enrolment *gap = arena_alloc(d->source->arena, sizeof *gap);
    if (gap == NULL) {
        return false;
    }
    *gap = (struct page_enrolment){.opened = opened, .days = days};
    return diary_line_add_all(d->source, gap, &d->lines);
}

/* Adds the lines of the days on which the pupil was not on this page. A school order may be
 * backdated, and then the teacher may already have given him marks on those days. */
static bool add_outside(struct diary *d, const struct page_list *pages, const struct fact *opened)
{
    struct day_span year;
    days_of_year(&d->source->facts, opened->page.year, &year.from, &year.to);
    struct day_span left = day_span_common(d->days, year);
    size_t first = d->lines.n_at;
    bool ok = true;
    /* These days are only limits, so they need not be valid dates. */
    while (ok && left.from <= left.to) {
        const struct page_enrolment *next = next_enrolment(pages, opened, left.from);
        bool is_soon = next != NULL && next->days.from <= left.to;
        const struct day_span gap = {left.from, is_soon ? next->days.from - 1 : left.to};
        ok = gap.from > gap.to || add_gap(d, opened, gap);
        left.from = is_soon ? next->days.to + 1 : UINT32_MAX;
    }
    for (size_t i = first; i < d->lines.n_at; i++) {
        d->lines.at[i]->is_outside = true;
        d->lines.at[i]->has_due = false;
    }
    return ok;
}

static bool add_lines(struct diary *d, const struct page_list *pages)
{
    bool ok = true;
    for (size_t i = 0; ok && i < pages->n_at; i++) {
        struct page_enrolment *enrolment = pages->at[i];
        bool is_whole = enrolment->days.from == d->days.from && enrolment->days.to == d->days.to;
        ok = (enrolment->days.from > enrolment->days.to ||
                 diary_cache_add_lines(d->source, enrolment, d->days, &d->lines)) &&
            (is_whole || pages_is_again(pages, i) || add_outside(d, pages, enrolment->opened));
    }
    return ok;
}

static int read_lines(struct diary *d)
{
    struct reading_cut cut = {.reply = &d->reply->base};
    if (d->lines.n_at > 1) {
        qsort(d->lines.at, d->lines.n_at, sizeof *d->lines.at, by_time);
    }
    for (size_t i = 0; i < d->lines.n_at && cut.next_day == 0; i++) {
        struct diary_line *line = d->lines.at[i];
        Zhurnal__V1__DiaryLesson *lesson = diary_cache_read_line(d->source, line, d->pupil);
        if (lesson == NULL) {
            return reading_no_memory(d->reading);
        }
        if (is_empty(line, lesson)) {
            continue;
        }
        if (!SOURCE_ADD(d->source, d->reply, lessons, lesson)) {
            return reading_no_memory(d->reading);
        }
        d->lines.at[d->reply->n_lessons - 1] = line;
        reading_cut_at(d->reading, &cut, line->day, &lesson->base, &d->reply->n_lessons);
    }
    d->reply->next_day = cut.next_day;
    d->lines.n_at = d->reply->n_lessons;
    return STATUS_OK;
}

static int read_voided_marks(struct diary *d)
{
    struct voided_marks list = {0};
    bool ok = true;
    for (size_t i = 0; ok && i < d->lines.n_at; i++) {
        const struct diary_line *line = d->lines.at[i];
        ok = reading_voided_marks(
            d->source, line->enrolment->opened->page.page, line->lesson, d->pupil, &list);
    }
    d->reply->voided_marks = list.at;
    d->reply->n_voided_marks = list.n_at;
    return ok ? STATUS_OK : reading_no_memory(d->reading);
}

static int read_planned_works(
    struct diary *d, const struct page_list *pages, const Zhurnal__V1__GetDiaryRequest *asked)
{
    const bool is_listed = asked->with_hours || asked->with_planned_works;
    struct planned_works works = {.skips_homework = !is_listed, .pupil = d->pupil};
    struct day_span days = d->days;
    days.to = d->reply->next_day != 0 ? d->reply->next_day - 1 : days.to;
    bool ok = true;
    for (size_t i = 0; ok && i < pages->n_at; i++) {
        const struct day_span enrolment = day_span_common(pages->at[i]->days, days);
        ok = enrolment.from > enrolment.to ||
            planned_works_add(d->source, pages->at[i]->opened, enrolment, &works);
    }
    if (is_listed) {
        d->reply->planned_works = works.at;
        d->reply->n_planned_works = works.n_at;
    }
    if (ok && !asked->with_planned_works) {
        ok = diary_works_add_as_homework(d->source, &works, &d->lines, d->reply);
    }
    return ok ? STATUS_OK : reading_no_memory(d->reading);
}

/* ---- hours ---- */

static int check_days_of_hours(struct reading *reading, struct day_span days)
{
    if (days.from >= RANGES_FIRST_DAY && days.to <= RANGES_LAST_DAY &&
        civil_day_number(days.to) - civil_day_number(days.from) < DIARY_HOURS_DAYS_MAX) {
        return STATUS_OK;
    }
    return error_set(reading->err, STATUS_INVALID,
        "with_hours needs from_day and to_day, as 20261123, and at most %d days at once",
        (int)DIARY_HOURS_DAYS_MAX);
}

static bool was_conditional(struct diary *d)
{
    FOR_EACH_FACT (fact, &d->source->facts, ROW_PERSON, d->pupil, KIND(YEAR_DECIDED)) {
        if (fact->decided.decision == YEAR_DECISION(CONDITIONAL)) {
            return true;
        }
    }
    return false;
}

static int read_hours(struct diary *d)
{
    const struct read_rights *access = &d->reading->access;
    const struct fact *address =
        notifications_calendar(access->facts, access->person, d->pupil, access->today);
    struct day_span days = d->days;
    days.to = d->reply->next_day != 0 ? fact_day_beside(d->reply->next_day, -1) : days.to;
    d->reply->level = source_level(d->source);
    d->reply->was_conditional = was_conditional(d);
    d->reply->calendar_made_at_ms =
        address != NULL && !contacts_is_hidden(d->source, address) ? address->recorded_at_ms : 0;
    return diary_hours_read(d->source, d->pupil, days, &d->lines, d->reply) &&
            diary_changes_read(d->source, d->pupil, days, d->reply)
        ? STATUS_OK
        : reading_no_memory(d->reading);
}

/* ---- the call ---- */

static uint32_t monday_of(uint32_t day)
{
    return civil_day_of_number(civil_day_number(day) - (int64_t)civil_day_weekday(day) + 1);
}

static uint32_t sunday_of(uint32_t day)
{
    return civil_day_of_number(civil_day_number(day) - (int64_t)civil_day_weekday(day) + 7);
}

static bool add_weeks(struct diary *d, struct fact_list list)
{
    Zhurnal__V1__GetDiaryResponse *reply = d->reply;
    size_t count = reply->n_acknowledged_weeks;
    uint32_t *weeks = arena_alloc(d->source->arena, (count + list.count) * sizeof *weeks);
    int64_t *times = arena_alloc(d->source->arena, (count + list.count) * sizeof *times);
    if (weeks == NULL || times == NULL) {
        return false;
    }
    if (count > 0) {
        memcpy(weeks, reply->acknowledged_weeks, count * sizeof *weeks);
        memcpy(times, reply->acknowledged_at_ms, count * sizeof *times);
    }
    FOR_EACH_FACT_IN (fact, &d->source->facts, list, KIND(DIARY_ACKNOWLEDGED)) {
        if (monday_of(fact->day) <= d->days.to && sunday_of(fact->day) >= d->days.from) {
            times[count] = fact->recorded_at_ms;
            weeks[count++] = monday_of(fact->day);
        }
    }
    reply->acknowledged_weeks = weeks;
    reply->acknowledged_at_ms = times;
    reply->n_acknowledged_weeks = reply->n_acknowledged_at_ms = count;
    return true;
}

/* Reads the family's signatures of diary weeks. They are stored by month; a week may span two. */
static bool read_acknowledged(struct diary *d)
{
    struct facts_walk walk;
    struct fact_row row;
    struct fact_list list;
    bool is_open = d->days.to == READING_LAST_DAY;
    uint32_t from = d->days.from != 0 ? fact_month(monday_of(d->days.from)) : 0;
    uint32_t to = is_open ? UINT32_MAX : fact_month(sunday_of(d->days.to));
    bool ok = true;
    facts_walk_open(&walk, &d->source->facts, ROW_MESSAGES, d->pupil, from);
    while (ok && facts_walk_next(&walk, &row, &list) && row.b <= to) {
        ok = add_weeks(d, list);
    }
    facts_walk_close(&walk);
    return ok;
}

static bool read_head(struct diary *d, const struct page_list *pages)
{
    d->reply->name = source_stated_name(d->source, d->pupil, &d->reply->name_state);
    d->reply->class_name = source_copy(d->source, "");
    for (size_t i = 0; i < pages->n_at; i++) {
        const struct fact *opened = pages->at[i]->opened;
        if (opened->page.owner_kind == ZHURNAL__V1__PAGE_OPENED__OWNER_CLASS_ID &&
            pages->at[i]->days.from <= pages->at[i]->days.to) {
            d->reply->class_name = source_class_name(d->source, opened->page.owner);
            break;
        }
    }
    return d->reply->name != NULL && d->reply->class_name != NULL && read_acknowledged(d);
}

static bool read_results(struct diary *d, const struct period_list *periods)
{
    struct bytes encoded;
    return results_encoded(d->source, d->pupil, periods, &encoded) &&
        source_put_fields(d->source, &d->reply->base, encoded);
}

/* Finds the pages whose marks count in the results, each with its enrolment periods within the
 * requested days. A page may have none. */
static bool find_pages(struct diary *d, const struct period_list *periods, struct page_list *pages)
{
    struct day_span days = results_days(periods);
    days.from = d->days.from < days.from ? d->days.from : days.from;
    days.to = d->days.to > days.to ? d->days.to : days.to;
    bool ok = pages_of_marks(d->source, d->pupil, days, pages);
    for (size_t i = 0; i < pages->n_at; i++) {
        pages->at[i]->days = day_span_common(pages->at[i]->days, d->days);
    }
    return ok;
}

/* An id that is no pupil's gets an error, not an empty diary: it may be a parent of the same name.
 * A voided enrolment counts, because the pupil keeps its marks. */
static int check_pupil(struct reading *reading, uint64_t pupil)
{
    const struct fact_list list = facts_with_history(&reading->source.facts, ROW_PUPIL, pupil, 0);
    for (size_t i = 0; i < list.count; i++) {
        if (list.at[i].kind == KIND(PUPIL_ENROLLED)) {
            return STATUS_OK;
        }
    }
    return error_set(reading->err, STATUS_NOT_FOUND,
        "no pupil %" PRIu64 " in school %" PRIu64
        ": check both ids, or ask again with min_index if enrolled just now",
        pupil, reading->source.facts.school);
}

int reads_get_diary(struct reading *reading, const void *request, void *reply)
{
    const Zhurnal__V1__GetDiaryRequest *asked = request;
    struct diary d = {.reading = reading,
        .source = &reading->source,
        .pupil = merges_kept(&reading->source.facts, asked->pupil),
        .days = {asked->from_day, asked->to_day},
        .reply = reply};
    struct period_list periods = {0};
    struct page_list pages = {0};
    if (!reading_may_read_person(reading, READ_RIGHTS_DIARY, d.pupil)) {
        return reading_refuse(reading);
    }
    int status = check_pupil(reading, d.pupil);
    status = status == STATUS_OK ? reading_check_days(reading, &d.days) : status;
    if (status == STATUS_OK && asked->with_hours) {
        status = check_days_of_hours(reading, d.days);
    }
    if (status != STATUS_OK) {
        return status;
    }
    uint8_t grade = pages_pupil_grade(d.source, d.pupil, d.days.to);
    bool ok = results_periods(d.source, d.days, 0, grade, &periods) &&
        find_pages(&d, &periods, &pages) && read_head(&d, &pages) && read_results(&d, &periods) &&
        add_lines(&d, &pages);
    status = ok ? read_lines(&d) : reading_no_memory(reading);
    status = status == STATUS_OK && asked->with_voided_marks ? read_voided_marks(&d) : status;
    status = status == STATUS_OK ? read_planned_works(&d, &pages, asked) : status;
    status = status == STATUS_OK && asked->with_hours ? read_hours(&d) : status;
    if (status != STATUS_OK) {
        return status;
    }
    ok = diary_missed_read(d.source, d.pupil, &d.lines, d.reply) &&
        (!asked->with_handed_in || works_to_hand_in_of_diary(reading, d.pupil, d.days, d.reply));
    return ok ? STATUS_OK : reading_no_memory(reading);
}
