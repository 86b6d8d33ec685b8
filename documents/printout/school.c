/* The school as GetSchool describes it, in the year that the printout is about. */
#include "base/civil_day.h"
#include "base/time_units.h"
#include "documents/printout/job.h"
#include "proto/feature_levels.h"
#include "proto/short_names.h"
#include "proto/words/quarters.h"
#include "proto/words/school_history.h"

#include <inttypes.h>
#include <stdio.h>

enum { WEEK_DAYS = 6, GRADE_SIZE = 11 };

struct asked {
    int (*then)(struct printout *printout, struct error *err);
    size_t years_tried; /* Other years are searched if the day's year lacks the class. */
};

static int ask_year(struct printout *printout, uint64_t year);

/* Returns the id of the i-th school year, counted from 0, or 0 if there is none. */
static uint64_t year_at(const struct printout *printout, size_t i)
{
    const Zhurnal__V1__GetSchoolResponse *school = printout->school;
    for (size_t k = 0; k < school->n_facts; k++) {
        const Zhurnal__V1__Event *event = school->facts[k]->event;
        if (event->kind_case == KIND(SCHOOL_YEAR_OPENED) && i-- == 0) {
            return event->school_year_opened->year;
        }
    }
    return 0;
}

/* Returns the last school year that had begun by that day. In July that year has ended. */
static const Zhurnal__V1__SchoolYearOpened *year_of_day(
    const struct printout *printout, uint32_t day)
{
    const Zhurnal__V1__GetSchoolResponse *school = printout->school;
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

static uint32_t day_at(const struct printout *printout, int64_t at_ms)
{
    int64_t local_ms = at_ms + (int64_t)printout_school_offset(printout, at_ms) * MS_IN_MINUTE;
    return civil_day_of_number(local_ms / MS_IN_DAY);
}

static int take_school(struct printout *printout, const ProtobufCMessage *reply, struct error *err)
{
    struct asked *asked = printout->work;
    struct printout_options *options = &printout->options;
    printout->school = (const void *)reply;
    printout->level = options->level != 0 ? options->level : printout->school->index_level;
    if (options->named.index != 0) {
        options->now_ms = printout->school->index_ms;
        if (options->now_ms == 0) {
            return redraw_refuse_old_node(err);
        }
    }
    /* A class list shows the pupils of the day of printing, so a regenerated list uses that day. */
    printout->today = options->named.id != 0 && options->kind == PRINTOUT_LIST
        ? options->day
        : day_at(printout, options->now_ms);
    options->day = options->day != 0 ? options->day : printout->today;
    printout->period =
        options->period != 0 ? printout_school_find_period(printout, options->period) : NULL;
    if (options->period != 0 && printout->period == NULL) {
        uint64_t year = year_at(printout, printout->years_tried++);
        return year != 0 ? ask_year(printout, year)
                         : error_set(err, STATUS_NOT_FOUND,
                               "there is no period %" PRIu64 ": GetSchool lists those of a year",
                               options->period);
    }
    const Zhurnal__V1__SchoolYearOpened *year = year_of_day(printout, options->day);
    if (options->period == 0 && year != NULL && printout->years_tried == 0) {
        printout->years_tried++;
        return ask_year(printout, year->year);
    }
    if (options->period == 0 && printout_is_of_class(options->kind) &&
        printout_school_class(printout, options->id) == NULL &&
        year_at(printout, asked->years_tried) != 0) {
        return ask_year(printout, year_at(printout, asked->years_tried++));
    }
    return asked->then(printout, err);
}

static int ask_year(struct printout *printout, uint64_t year)
{
    Zhurnal__V1__GetSchoolRequest *request = JOB_NEW(printout, get_school_request);
    if (request != NULL) {
        request->year = year;
        request->with_time = printout->options.level == 0;
    }
    return job_call(printout, request, take_school);
}

int printout_school_ask(
    struct printout *printout, int (*then)(struct printout *printout, struct error *err))
{
    struct asked *asked = arena_alloc(&printout->lasting, sizeof *asked);
    if (asked == NULL) {
        return STATUS_NO_MEMORY;
    }
    asked->then = then;
    printout->work = asked;
    return ask_year(printout, 0);
}

/* ---- data from GetSchool ---- */

const char *printout_school_name(const struct printout *printout, uint32_t last_day)
{
    const uint32_t printed_day = printout->options.named.printed_day;
    const struct signed_state *state = &printout->signed_state;
    /* A signed section shows the school's name at the signing, even after a planned renaming. */
    const uint32_t today = state->drawn_at != 0 && state->at_ms != 0
        ? day_at(printout, state->at_ms)
        : printed_day > printout->today ? printed_day
                                        : printout->today;
    return school_history_name(
        school_history_of(printout->school), school_history_document_day(last_day, today));
}

bool printout_school_has_new_name(const struct printout *printout)
{
    return printout_school_name(printout, 0) !=
        printout_school_name(printout, day_at(printout, printout->school->index_ms));
}

int32_t printout_school_offset(const struct printout *printout, int64_t at_ms)
{
    return school_history_offset(school_history_of(printout->school), at_ms);
}

const Zhurnal__V1__ClassFormed *printout_school_class(
    const struct printout *printout, uint64_t class_id)
{
    for (size_t i = 0; i < printout->school->n_facts; i++) {
        const Zhurnal__V1__Event *event = printout->school->facts[i]->event;
        if (event->kind_case == KIND(CLASS_FORMED) && event->class_formed->class_id == class_id) {
            return event->class_formed;
        }
    }
    return NULL;
}

const char *printout_school_class_name(struct printout *printout, uint64_t class_id)
{
    const Zhurnal__V1__ClassFormed *formed = printout_school_class(printout, class_id);
    size_t size = formed != NULL ? strlen(formed->letter) + GRADE_SIZE : 1;
    char *name = arena_alloc(&printout->lasting, size);
    if (formed != NULL && name != NULL) {
        snprintf(name, size, "%" PRIu32 "%s", formed->grade, formed->letter);
    }
    return name != NULL ? name : "";
}

const Zhurnal__V1__SchoolYearOpened *printout_school_year(
    const struct printout *printout, uint64_t id)
{
    static const Zhurnal__V1__SchoolYearOpened none = ZHURNAL__V1__SCHOOL_YEAR_OPENED__INIT;
    const Zhurnal__V1__SchoolYearOpened *found =
        id == 0 ? year_of_day(printout, printout->options.day) : NULL;
    for (size_t i = 0; i < printout->school->n_facts && found == NULL; i++) {
        const Zhurnal__V1__Event *event = printout->school->facts[i]->event;
        if (event->kind_case == KIND(SCHOOL_YEAR_OPENED) && event->school_year_opened->year == id) {
            found = event->school_year_opened;
        }
    }
    return found != NULL ? found : &none;
}

const char *printout_school_year_label(const struct printout *printout)
{
    return printout->period != NULL ? printout_school_year(printout, printout->period->year)->label
                                    : "";
}

uint32_t printout_school_class_day(const struct printout *printout)
{
    const Zhurnal__V1__ClassFormed *formed = printout_school_class(printout, printout->options.id);
    const Zhurnal__V1__SchoolYearOpened *year =
        printout_school_year(printout, formed != NULL ? formed->year : 0);
    if (year->last_day == 0 || year == year_of_day(printout, printout->today)) {
        return printout->today;
    }
    return printout->today < year->first_day ? year->first_day : year->last_day;
}

const Zhurnal__V1__SubjectDefined *printout_school_subject(
    const struct printout *printout, uint64_t subject)
{
    for (size_t i = 0; i < printout->school->n_facts; i++) {
        const Zhurnal__V1__Event *event = printout->school->facts[i]->event;
        if (event->kind_case == KIND(SUBJECT_DEFINED) &&
            event->subject_defined->subject == subject) {
            return event->subject_defined;
        }
    }
    return NULL;
}

bool printout_school_is_marked(const struct printout *printout, uint64_t subject)
{
    const Zhurnal__V1__SubjectDefined *defined = printout_school_subject(printout, subject);
    return defined == NULL || defined->marked;
}

Zhurnal__V1__SubjectKind printout_school_subject_kind(
    const struct printout *printout, uint64_t subject)
{
    const Zhurnal__V1__SubjectDefined *defined = printout_school_subject(printout, subject);
    return defined != NULL && printout->level >= LEVEL_OF_FAMILIES
        ? defined->subject_kind
        : ZHURNAL__V1__SUBJECT_KIND__SUBJECT_KIND_UNSPECIFIED;
}

uint32_t printout_school_week_days(const struct printout *printout)
{
    const Zhurnal__V1__SchoolYearOpened *year = year_of_day(printout, printout->options.day);
    return year != NULL && year->week_days == WEEK_DAYS - 1 ? WEEK_DAYS - 1 : WEEK_DAYS;
}

/* ---- periods ---- */

bool printout_school_has_period(const Zhurnal__V1__PeriodDefined *period, uint32_t grade)
{
    return grade == 0 || period->first_grade == 0 ||
        (period->first_grade <= grade && grade <= period->last_grade);
}

/* Whether the subject is marked by half-years in this grade. GetSchool gives only this year's
 * lists, and the newest comes last, so the last list decides. */
static bool is_listed_for_half_years(
    const struct printout *printout, uint32_t grade, uint64_t subject)
{
    bool is_listed = false;
    for (size_t i = 0; i < printout->school->n_facts; i++) {
        const Zhurnal__V1__Event *event = printout->school->facts[i]->event;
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

bool printout_school_skips_mark(const struct printout *printout,
    const Zhurnal__V1__PeriodDefined *period, uint32_t grade, uint64_t subject)
{
    return quarters_begins_half(period->period_kind, period->number) &&
        is_listed_for_half_years(printout, grade, subject);
}

static bool has_quarters(const struct printout *printout, uint32_t grade)
{
    for (size_t i = 0; i < printout->school->n_facts; i++) {
        const Zhurnal__V1__Event *event = printout->school->facts[i]->event;
        if (event->kind_case == KIND(PERIOD_DEFINED) &&
            event->period_defined->period_kind == PERIOD(QUARTER) &&
            printout_school_has_period(event->period_defined, grade)) {
            return true;
        }
    }
    return false;
}

void printout_school_write_half_years(struct printout *printout, uint32_t grade, uint64_t subject)
{
    struct html *html = &printout->html;
    const bool applies = has_quarters(printout, grade);
    size_t count = 0;
    for (size_t i = 0; applies && i < printout->school->n_facts; i++) {
        const Zhurnal__V1__Event *event = printout->school->facts[i]->event;
        const Zhurnal__V1__SubjectDefined *defined = event->subject_defined;
        if (event->kind_case != KIND(SUBJECT_DEFINED) ||
            (subject != 0 && defined->subject != subject) ||
            !is_listed_for_half_years(printout, grade, defined->subject)) {
            continue;
        }
        if (count++ == 0) {
            html_begin(html, "p", "key");
        }
        html_text(html, count == 1 ? "Оценивание по полугодиям: " : ", ");
        names_put(printout, NAMED(SUBJECT, defined->subject, defined->name), NAME_WHOLE);
    }
    if (count > 0) {
        html_text(html, ". За I и III четверти отметку не ставят, за II и IV ставят полугодовую.");
        html_end(html, "p");
    }
}

const Zhurnal__V1__PeriodDefined *printout_school_find_period(
    const struct printout *printout, uint64_t period)
{
    for (size_t i = 0; i < printout->school->n_facts; i++) {
        const Zhurnal__V1__Event *event = printout->school->facts[i]->event;
        if (event->kind_case == KIND(PERIOD_DEFINED) && event->period_defined->period == period) {
            return event->period_defined;
        }
    }
    return NULL;
}

int printout_school_choose_period(struct printout *printout, uint32_t grade, struct error *err)
{
    for (size_t i = 0; i < printout->school->n_facts && printout->options.period == 0; i++) {
        const Zhurnal__V1__Event *event = printout->school->facts[i]->event;
        const Zhurnal__V1__PeriodDefined *period = event->period_defined;
        if (event->kind_case != KIND(PERIOD_DEFINED) || period->period_kind > PERIOD(YEAR) ||
            (period->period_kind == PERIOD(YEAR)) != printout->options.is_of_year ||
            !printout_school_has_period(period, grade) ||
            period->first_day > printout->options.day) {
            continue;
        }
        if (printout->period == NULL || printout->period->first_day < period->first_day) {
            printout->period = period;
        }
    }
    return printout->period != NULL
        ? STATUS_OK
        : error_set(err, STATUS_NOT_FOUND, "no period of this class had begun by that day");
}
