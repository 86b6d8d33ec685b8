/* The school as GetSchool describes it, in the year that the paper is about. */
#include "base/civil_day.h"
#include "base/time_units.h"
#include "documents/paper/job.h"
#include "proto/feature_levels.h"
#include "proto/words/quarters.h"
#include "proto/words/school_history.h"

#include <inttypes.h>
#include <stdio.h>

#define PERIOD(name) ZHURNAL__V1__PERIOD_KIND__PERIOD_KIND_##name
#define KIND(name)   ZHURNAL__V1__EVENT__KIND_##name

enum { WEEK_DAYS = 6, GRADE_SIZE = 11 };

struct asked {
    int (*then)(struct paper *paper, struct error *err);
    size_t years_tried; /* For a class that the year of the day does not have. */
};

static int ask_year(struct paper *paper, uint64_t year);

/* The i-th school year, from 0; 0: there is none. */
static uint64_t year_at(const struct paper *paper, size_t i)
{
    const Zhurnal__V1__GetSchoolResponse *school = paper->school;
    for (size_t k = 0; k < school->n_facts; k++) {
        const Zhurnal__V1__Event *event = school->facts[k]->event;
        if (event->kind_case == KIND(SCHOOL_YEAR_OPENED) && i-- == 0) {
            return event->school_year_opened->year;
        }
    }
    return 0;
}

/* The last year that had begun by then. In July that is the one that has ended. */
static const Zhurnal__V1__SchoolYearOpened *year_of_day(const struct paper *paper, uint32_t day)
{
    const Zhurnal__V1__GetSchoolResponse *school = paper->school;
    const Zhurnal__V1__SchoolYearOpened *found = NULL;
    for (size_t i = 0; i < school->n_facts; i++) {
        const Zhurnal__V1__Event *event = school->facts[i]->event;
        const Zhurnal__V1__SchoolYearOpened *year = event->school_year_opened;
        if (event->kind_case == KIND(SCHOOL_YEAR_OPENED) && year->first_day <= day &&
            (found == NULL || found->first_day < year->first_day)) {
            found = year;
        }
    }
    return found;
}

static uint32_t day_at(const struct paper *paper, int64_t at_ms)
{
    int64_t local_ms = at_ms + (int64_t)paper_school_offset(paper, at_ms) * MS_IN_MINUTE;
    return civil_day_of_number(local_ms / MS_IN_DAY);
}

static int take_school(struct paper *paper, const ProtobufCMessage *reply, struct error *err)
{
    struct asked *asked = paper->work;
    struct paper_options *options = &paper->options;
    paper->school = (const void *)reply;
    paper->level = options->level != 0 ? options->level : paper->school->index_level;
    if (options->named.index != 0) {
        options->now_ms = paper->school->index_ms;
        if (options->now_ms == 0) {
            return redraw_refuse_old_node(err);
        }
    }
    /* Only the day of printing says whose list it was. */
    paper->today = options->named.id != 0 && options->kind == PAPER_LIST
        ? options->day
        : day_at(paper, options->now_ms);
    options->day = options->day != 0 ? options->day : paper->today;
    paper->period = options->period != 0 ? paper_school_find_period(paper, options->period) : NULL;
    if (options->period != 0 && paper->period == NULL) {
        uint64_t year = year_at(paper, paper->years_tried++);
        return year != 0 ? ask_year(paper, year)
                         : error_set(err, STATUS_NOT_FOUND,
                               "there is no period %" PRIu64 ": GetSchool lists those of a year",
                               options->period);
    }
    const Zhurnal__V1__SchoolYearOpened *year = year_of_day(paper, options->day);
    if (options->period == 0 && year != NULL && paper->years_tried == 0) {
        paper->years_tried++;
        return ask_year(paper, year->year);
    }
    if (options->period == 0 && paper_is_of_class(options->kind) &&
        paper_school_class(paper, options->id) == NULL && year_at(paper, asked->years_tried) != 0) {
        return ask_year(paper, year_at(paper, asked->years_tried++));
    }
    return asked->then(paper, err);
}

static int ask_year(struct paper *paper, uint64_t year)
{
    Zhurnal__V1__GetSchoolRequest *request = JOB_NEW(paper, get_school_request);
    if (request != NULL) {
        request->year = year;
        request->with_time = paper->options.level == 0;
    }
    return job_call(paper, request, take_school);
}

int paper_school_ask(struct paper *paper, int (*then)(struct paper *paper, struct error *err))
{
    struct asked *asked = arena_alloc(&paper->lasting, sizeof *asked);
    if (asked == NULL) {
        return STATUS_NO_MEMORY;
    }
    asked->then = then;
    paper->work = asked;
    return ask_year(paper, 0);
}

/* ---- what it says ---- */

const char *paper_school_name(const struct paper *paper, uint32_t last_day)
{
    const uint32_t printed_day = paper->options.named.printed_day;
    const struct signed_state *state = &paper->signed_state;
    /* A name that was planned at the signing does not come into the paper on its day. */
    const uint32_t today = state->drawn_at != 0 && state->at_ms != 0 ? day_at(paper, state->at_ms)
        : printed_day > paper->today                                 ? printed_day
                                                                     : paper->today;
    return school_history_name(
        school_history_of(paper->school), school_history_document_day(last_day, today));
}

bool paper_school_has_new_name(const struct paper *paper)
{
    return paper_school_name(paper, 0) !=
        paper_school_name(paper, day_at(paper, paper->school->index_ms));
}

int32_t paper_school_offset(const struct paper *paper, int64_t at_ms)
{
    return school_history_offset(school_history_of(paper->school), at_ms);
}

const Zhurnal__V1__ClassFormed *paper_school_class(const struct paper *paper, uint64_t class_id)
{
    for (size_t i = 0; i < paper->school->n_facts; i++) {
        const Zhurnal__V1__Event *event = paper->school->facts[i]->event;
        if (event->kind_case == KIND(CLASS_FORMED) && event->class_formed->class_id == class_id) {
            return event->class_formed;
        }
    }
    return NULL;
}

const char *paper_school_class_name(struct paper *paper, uint64_t class_id)
{
    const Zhurnal__V1__ClassFormed *formed = paper_school_class(paper, class_id);
    size_t size = formed != NULL ? strlen(formed->letter) + GRADE_SIZE : 1;
    char *name = arena_alloc(&paper->lasting, size);
    if (formed != NULL && name != NULL) {
        snprintf(name, size, "%" PRIu32 "%s", formed->grade, formed->letter);
    }
    return name != NULL ? name : "";
}

const Zhurnal__V1__SchoolYearOpened *paper_school_year(const struct paper *paper, uint64_t id)
{
    static const Zhurnal__V1__SchoolYearOpened none = ZHURNAL__V1__SCHOOL_YEAR_OPENED__INIT;
    const Zhurnal__V1__SchoolYearOpened *found =
        id == 0 ? year_of_day(paper, paper->options.day) : NULL;
    for (size_t i = 0; i < paper->school->n_facts && found == NULL; i++) {
        const Zhurnal__V1__Event *event = paper->school->facts[i]->event;
        if (event->kind_case == KIND(SCHOOL_YEAR_OPENED) && event->school_year_opened->year == id) {
            found = event->school_year_opened;
        }
    }
    return found != NULL ? found : &none;
}

const char *paper_school_year_label(const struct paper *paper)
{
    return paper->period != NULL ? paper_school_year(paper, paper->period->year)->label : "";
}

uint32_t paper_school_class_day(const struct paper *paper)
{
    const Zhurnal__V1__ClassFormed *formed = paper_school_class(paper, paper->options.id);
    const Zhurnal__V1__SchoolYearOpened *year =
        paper_school_year(paper, formed != NULL ? formed->year : 0);
    if (year->last_day == 0 || year == year_of_day(paper, paper->today)) {
        return paper->today;
    }
    return paper->today < year->first_day ? year->first_day : year->last_day;
}

const Zhurnal__V1__SubjectDefined *paper_school_subject(const struct paper *paper, uint64_t subject)
{
    for (size_t i = 0; i < paper->school->n_facts; i++) {
        const Zhurnal__V1__Event *event = paper->school->facts[i]->event;
        if (event->kind_case == KIND(SUBJECT_DEFINED) &&
            event->subject_defined->subject == subject) {
            return event->subject_defined;
        }
    }
    return NULL;
}

bool paper_school_is_marked(const struct paper *paper, uint64_t subject)
{
    const Zhurnal__V1__SubjectDefined *defined = paper_school_subject(paper, subject);
    return defined == NULL || defined->marked;
}

Zhurnal__V1__SubjectKind paper_school_subject_kind(const struct paper *paper, uint64_t subject)
{
    const Zhurnal__V1__SubjectDefined *defined = paper_school_subject(paper, subject);
    return defined != NULL && paper->level >= LEVEL_OF_FAMILIES
        ? defined->subject_kind
        : ZHURNAL__V1__SUBJECT_KIND__SUBJECT_KIND_UNSPECIFIED;
}

uint32_t paper_school_week_days(const struct paper *paper)
{
    const Zhurnal__V1__SchoolYearOpened *year = year_of_day(paper, paper->options.day);
    return year != NULL && year->week_days == WEEK_DAYS - 1 ? WEEK_DAYS - 1 : WEEK_DAYS;
}

/* ---- periods ---- */

bool paper_school_has_period(const Zhurnal__V1__PeriodDefined *period, uint32_t grade)
{
    return grade == 0 || period->first_grade == 0 ||
        (period->first_grade <= grade && grade <= period->last_grade);
}

/* GetSchool gives only the lists of the paper's year, and the newest comes last. */
static bool is_listed_for_half_years(const struct paper *paper, uint32_t grade, uint64_t subject)
{
    bool is_listed = false;
    for (size_t i = 0; i < paper->school->n_facts; i++) {
        const Zhurnal__V1__Event *event = paper->school->facts[i]->event;
        const Zhurnal__V1__HalfYearMarksSet *set = event->half_year_marks_set;
        if (event->kind_case == KIND(HALF_YEAR_MARKS_SET) && set->grade == grade) {
            is_listed = false;
            for (size_t k = 0; k < set->n_subjects; k++) {
                is_listed = is_listed || set->subjects[k] == subject;
            }
        }
    }
    return is_listed;
}

bool paper_school_skips_mark(const struct paper *paper, const Zhurnal__V1__PeriodDefined *period,
    uint32_t grade, uint64_t subject)
{
    return quarters_begins_half(period->period_kind, period->number) &&
        is_listed_for_half_years(paper, grade, subject);
}

static bool has_quarters(const struct paper *paper, uint32_t grade)
{
    for (size_t i = 0; i < paper->school->n_facts; i++) {
        const Zhurnal__V1__Event *event = paper->school->facts[i]->event;
        if (event->kind_case == KIND(PERIOD_DEFINED) &&
            event->period_defined->period_kind == PERIOD(QUARTER) &&
            paper_school_has_period(event->period_defined, grade)) {
            return true;
        }
    }
    return false;
}

void paper_school_write_half_years(struct paper *paper, uint32_t grade, uint64_t subject)
{
    struct html *html = &paper->html;
    const bool applies = has_quarters(paper, grade);
    size_t count = 0;
    for (size_t i = 0; applies && i < paper->school->n_facts; i++) {
        const Zhurnal__V1__Event *event = paper->school->facts[i]->event;
        const Zhurnal__V1__SubjectDefined *defined = event->subject_defined;
        if (event->kind_case != KIND(SUBJECT_DEFINED) ||
            (subject != 0 && defined->subject != subject) ||
            !is_listed_for_half_years(paper, grade, defined->subject)) {
            continue;
        }
        if (count++ == 0) {
            html_begin(html, "p", "key");
        }
        html_text(html, count == 1 ? "Оценивание по полугодиям: " : ", ");
        names_put(paper, NAMED(SUBJECT, defined->subject, defined->name), NAME_WHOLE);
    }
    if (count > 0) {
        html_text(html, ". За I и III четверти отметку не ставят, за II и IV ставят полугодовую.");
        html_end(html, "p");
    }
}

const Zhurnal__V1__PeriodDefined *paper_school_find_period(
    const struct paper *paper, uint64_t period)
{
    for (size_t i = 0; i < paper->school->n_facts; i++) {
        const Zhurnal__V1__Event *event = paper->school->facts[i]->event;
        if (event->kind_case == KIND(PERIOD_DEFINED) && event->period_defined->period == period) {
            return event->period_defined;
        }
    }
    return NULL;
}

int paper_school_choose_period(struct paper *paper, uint32_t grade, struct error *err)
{
    for (size_t i = 0; i < paper->school->n_facts && paper->options.period == 0; i++) {
        const Zhurnal__V1__Event *event = paper->school->facts[i]->event;
        const Zhurnal__V1__PeriodDefined *period = event->period_defined;
        if (event->kind_case != KIND(PERIOD_DEFINED) || period->period_kind > PERIOD(YEAR) ||
            (period->period_kind == PERIOD(YEAR)) != paper->options.is_of_year ||
            !paper_school_has_period(period, grade) || period->first_day > paper->options.day) {
            continue;
        }
        if (paper->period == NULL || paper->period->first_day < period->first_day) {
            paper->period = period;
        }
    }
    return paper->period != NULL
        ? STATUS_OK
        : error_set(err, STATUS_NOT_FOUND, "no period of this class had begun by that day");
}
