#include "cli/audit/compare/questions.h"

#include "base/civil_day.h"
#include "base/integer.h"
#include "journal/entry/kind.h"
#include "journal/reads/calls.h"
#include "journal/reads/diary_hours.h"
#include "journal/reads/shared/results.h"
#include "journal/rules/deadlines.h"
#include "proto/codec/guard.h"
#include "proto/codec/values.h"

#include <stdlib.h>
#include <string.h>

#define PARAMETER(name) ZHURNAL__V1__PARAMETER_KIND__PARAMETER_KIND_##name

enum {
    SAMPLE_PAGES = 20,
    SAMPLE_PUPILS = 10,
    SAMPLE_EARLIER = 3,      /* Of each kind, from all other years together. */
    YEAR_DAYS_MAX = 3 * 366, /* Level 1 accepted a year of any length. */
    ANSWER_LIMIT = 256 << 20,
};

static const struct day_span always = {0, READING_LAST_DAY};

struct listing {
    struct source *source;
    uint64_t seed;
    uint32_t today;
    struct question of_year; /* What all questions about the year have in common. */
    struct day_span days;    /* Of the year. 0: the calendar does not have them. */
    struct buffer *list;
    bool has_failed;
};

/* ---- all questions ---- */

static uint64_t rank_of(uint64_t seed, const struct question *q)
{
    const uint64_t numbers[] = {seed, q->kind, q->school, q->year, q->class_id, q->period, q->page,
        q->pupil, q->days.from, q->days.to};
    uint8_t hash[SHA256_SIZE];
    struct sha256 sha;
    sha256_init(&sha);
    for (size_t i = 0; i < sizeof numbers / sizeof *numbers; i++) {
        sha256_update_u64(&sha, numbers[i]);
    }
    sha256_update(&sha, q->report, strlen(q->report));
    sha256_final(&sha, hash);
    return get_u64_be(hash);
}

static void add_question(struct listing *l, enum question_kind kind, struct question question)
{
    question.kind = kind;
    question.report = question.report != NULL ? question.report : "";
    question.school = l->of_year.school;
    question.year = l->of_year.year;
    question.is_of_present_year = l->of_year.is_of_present_year;
    question.rank = rank_of(l->seed, &question);
    l->has_failed |= buffer_append(l->list, &question, sizeof question) != STATUS_OK;
}

static bool has_parameter(const struct report *report, Zhurnal__V1__ParameterKind kind)
{
    for (size_t i = 0; i < report->parameter_count; i++) {
        if (report->parameters[i].kind == kind) {
            return true;
        }
    }
    return false;
}

/* A whole year may have more rows than a report gives. A report of one day gets one day of each
 * month. */
static void add_months(struct listing *l, const struct report *report, struct question question)
{
    enum { DAY_DIGITS = 100 };
    const bool is_of_one_day =
        strcmp(report->parameters[report->parameter_count - 1].name, "day") == 0;
    if (l->days.from == 0) {
        return;
    }
    const int64_t last = civil_day_number(l->days.to);
    for (int64_t first = civil_day_number(l->days.from), end = first; first <= last;
         first = ++end) {
        while (end < last && civil_day_of_number(end + 1) % DAY_DIGITS != 1) {
            end++;
        }
        question.days = (struct day_span){civil_day_of_number(first), civil_day_of_number(end)};
        if (question.days.from > l->today) {
            return;
        }
        if (is_of_one_day) {
            question.days.from +=
                (uint32_t)(rank_of(l->seed, &question) % (uint64_t)(end - first + 1));
            question.days.to = question.days.from;
        }
        add_question(l, QUESTION_REPORT, question);
    }
}

/* class_id 0: the reports about the whole school. */
static void add_reports(struct listing *l, uint64_t class_id, const struct period_list *periods)
{
    struct report report;
    for (const char *at = NULL; catalogue_next(&at, &report);) {
        struct question question = {.report = report.name, .class_id = class_id};
        if (report.roles == 0 || has_parameter(&report, PARAMETER(CLASS)) != (class_id != 0) ||
            has_parameter(&report, PARAMETER(PERSON))) {
            continue;
        }
        if (has_parameter(&report, PARAMETER(DAY))) {
            add_months(l, &report, question);
            continue;
        }
        for (size_t i = 0; i < periods->n_at; i++) {
            question.period = periods->at[i]->period.period;
            add_question(
                l, strcmp(report.name, "sheet") == 0 ? QUESTION_SHEET : QUESTION_REPORT, question);
        }
    }
}

static void add_pupil(struct listing *l, uint64_t pupil)
{
    struct question question = {.pupil = pupil};
    add_question(l, QUESTION_CARD, question);
    if (l->days.from == 0) {
        add_question(l, QUESTION_DIARY, question);
        return;
    }
    const int64_t last = civil_day_number(l->days.to);
    for (int64_t first = civil_day_number(l->days.from); first <= last;
         first += DIARY_HOURS_DAYS_MAX) {
        const int64_t end = first + DIARY_HOURS_DAYS_MAX - 1;
        question.days.from = civil_day_of_number(first);
        question.days.to = civil_day_of_number(end < last ? end : last);
        add_question(l, QUESTION_DIARY, question);
    }
}

/* GetClass gives the results of all periods, but only for the pupils of one. So each pupil leads to
 * the first period that he has spent in the class. */
static void add_class(struct listing *l, const struct fact *formed, struct fact_list row)
{
    const uint64_t class_id = formed->class_formed.class_id;
    struct period_list periods = {0};
    struct pupil_ids pupils = {0};
    l->has_failed |= !results_periods(l->source, always, l->of_year.year,
                         formed->class_formed.grade, &periods) ||
        !pages_pupils_of_row(l->source, row, &pupils);
    for (size_t i = 0; i < pupils.count && !l->has_failed; i++) {
        add_pupil(l, pupils.at[i]);
        for (size_t k = 0; k < periods.n_at; k++) {
            const struct fact *period = periods.at[k];
            struct day_span days = {period->period.first_day, period->period.last_day};
            if (pages_stay_in(l->source, pupils.at[i], class_id, days, &days)) {
                add_question(l, QUESTION_CLASS,
                    (struct question){.class_id = class_id, .period = period->period.period});
                break;
            }
        }
    }
    add_reports(l, class_id, &periods);
}

static void add_rows(struct listing *l, enum fact_row_kind kind)
{
    struct facts_walk walk;
    struct fact_row row;
    struct fact_list list;
    facts_walk_open(&walk, &l->source->facts, kind, 0, 0);
    while (facts_walk_next(&walk, &row, &list)) {
        const struct fact *formed = source_find(l->source, list, KIND(CLASS_FORMED));
        const struct fact *opened = source_find(l->source, list, KIND(PAGE_OPENED));
        if (kind == ROW_CLASS && formed != NULL && formed->class_formed.year == l->of_year.year) {
            add_class(l, formed, list);
        } else if (kind == ROW_PAGE && opened != NULL && opened->page.year == l->of_year.year) {
            add_question(l, QUESTION_PAGE, (struct question){.page = opened->page.page});
        }
    }
    facts_walk_close(&walk);
}

/* Each year has an arena of its own, because ten years of a school need much memory. */
static void add_year(
    struct listing *l, const struct journal_reader *reader, const struct fact *year)
{
    const struct day_span days = {year->year.first_day, year->year.last_day};
    const bool has_days = civil_day_exists(days.from) && civil_day_exists(days.to) &&
        civil_day_number(days.from) >= 0 &&
        civil_day_number(days.to) - civil_day_number(days.from) < YEAR_DAYS_MAX;
    struct period_list periods = {0};
    struct source source;
    struct arena arena;
    arena_init(&arena, SIZE_MAX);
    source_init(&source, reader, l->of_year.school, 0, &arena);
    // cppcheck-suppress autoVariables ; it is taken back below
    l->source = &source;
    l->of_year.year = year->year.year;
    l->days = has_days ? days : (struct day_span){0};
    add_rows(l, ROW_CLASS);
    add_rows(l, ROW_PAGE);
    l->has_failed |= !results_periods(&source, always, year->year.year, 0, &periods);
    add_reports(l, 0, &periods);
    l->source = NULL;
    arena_reset(&arena);
}

/* ---- the sample ---- */

/* The sample takes some questions from each group. Each report of the present year is a group. */
static int compare_groups(const struct question *a, const struct question *b)
{
    return a->kind != b->kind                            ? (int)a->kind - (int)b->kind
        : a->is_of_present_year != b->is_of_present_year ? (a->is_of_present_year ? -1 : 1)
        : a->is_of_present_year                          ? strcmp(a->report, b->report)
                                                         : 0;
}

static int by_rank(const void *left, const void *right)
{
    const struct question *a = left, *b = right;
    const int order = compare_groups(a, b);
    return order != 0 ? order : (a->rank > b->rank) - (a->rank < b->rank);
}

static size_t sample_size(const struct question *question)
{
    static const size_t sizes[QUESTION_KINDS] = {[QUESTION_CLASS] = SIZE_MAX,
        [QUESTION_SHEET] = SIZE_MAX,
        [QUESTION_PAGE] = SAMPLE_PAGES,
        [QUESTION_DIARY] = SAMPLE_PUPILS,
        [QUESTION_CARD] = SAMPLE_PUPILS,
        [QUESTION_REPORT] = 1};
    return question->is_of_present_year ? sizes[question->kind] : SAMPLE_EARLIER;
}

/* A question that was added twice has the same rank, and is kept once. */
static void choose_questions(struct buffer *list, bool is_all)
{
    struct question *all = (void *)list->bytes;
    const size_t count = list->size / sizeof *all;
    size_t kept = 0;
    size_t of_group = 0;
    if (count > 1) {
        qsort(all, count, sizeof *all, by_rank);
    }
    for (size_t i = 0; i < count; i++) {
        of_group = kept > 0 && compare_groups(&all[kept - 1], &all[i]) == 0 ? of_group : 0;
        if (of_group == 0 ||
            (all[kept - 1].rank != all[i].rank && (is_all || of_group < sample_size(&all[i])))) {
            all[kept++] = all[i];
            of_group++;
        }
    }
    list->size = kept * sizeof *all;
}

int questions_list(const struct journal_reader *reader, uint64_t school,
    struct question_choice choice, struct buffer *list)
{
    Zhurnal__V1__GetSchoolRequest request = ZHURNAL__V1__GET_SCHOOL_REQUEST__INIT;
    const struct fact *present = NULL;
    struct reading reading;
    struct arena arena;
    request.school = school;
    arena_init(&arena, READING_ARENA_LIMIT);
    reading_begin(&reading, reader, &request.base, &arena, NULL);
    (void)reading_find_year(&reading, 0, &present);
    struct listing l = {
        .seed = choice.seed, .today = reading.access.today, .of_year.school = school, .list = list};
    const struct fact_list years = facts_of(&reading.source.facts, ROW_YEARS, 0, 0);
    for (size_t i = 0; i < years.count && present != NULL; i++) {
        const struct fact *year = &years.at[i];
        if (year->kind == KIND(SCHOOL_YEAR_OPENED) && source_holds(&reading.source, year)) {
            l.of_year.is_of_present_year = year->year.year == present->year.year;
            add_year(&l, reader, year);
        }
    }
    const int status = l.has_failed ? STATUS_NO_MEMORY : source_status(&reading.source);
    arena_reset(&arena);
    choose_questions(list, choice.is_all);
    return status;
}

/* ---- calls ---- */

static void make_report_call(const struct question *question, struct question_call *call)
{
    Zhurnal__V1__RunReportRequest *request = &call->request.report;
    (void)catalogue_find(question->report, &call->report); /* The name comes from there. */
    call->local.reply = &zhurnal__v1__run_report_response__descriptor;
    zhurnal__v1__run_report_request__init(request);
    request->name = (char *)(uintptr_t)question->report; /* The message is only read. */
    request->arguments = call->argument_list;
    request->n_arguments = call->report.parameter_count;
    for (size_t i = 0; i < request->n_arguments; i++) {
        struct report_parameter *parameter = &call->report.parameters[i];
        Zhurnal__V1__Argument *argument = call->argument_list[i] = &call->arguments[i];
        zhurnal__v1__argument__init(argument);
        argument->name = parameter->name;
        argument->value = parameter->kind == PARAMETER(CLASS) ? (int64_t)question->class_id
            : parameter->kind == PARAMETER(PERIOD)            ? (int64_t)question->period
            : strcmp(parameter->name, "to") == 0              ? question->days.to
                                                              : question->days.from;
    }
}

#define BEGIN_CALL(call, name, member)                                                        \
    ((call)->local =                                                                          \
            (struct reading_call){reads_##name, &zhurnal__v1__##name##_response__descriptor}, \
        zhurnal__v1__##name##_request__init(&(call)->request.member))

static void set_number(ProtobufCMessage *request, const char *name, uint64_t number)
{
    const ProtobufCFieldDescriptor *field =
        protobuf_c_message_descriptor_get_field_by_name(request->descriptor, name);
    memcpy((char *)request + field->offset, &number, sizeof number);
}

/* No question names an earlier index: people read the present, which a node makes otherwise. */
void question_make_call(
    const struct question *question, uint64_t min_index, struct question_call *call)
{
    *call = (struct question_call){0};
    if (question->kind == QUESTION_CLASS) {
        BEGIN_CALL(call, get_class, of_class);
        call->request.of_class.class_id = question->class_id;
        call->request.of_class.period = question->period;
        call->request.of_class.all_periods = true;
    } else if (question->kind == QUESTION_PAGE) {
        BEGIN_CALL(call, get_page, page);
        call->request.page.page = question->page;
        call->request.page.from_day = question->days.from;
    } else if (question->kind == QUESTION_DIARY) {
        BEGIN_CALL(call, get_diary, diary);
        call->request.diary.pupil = question->pupil;
        call->request.diary.from_day = question->days.from;
        call->request.diary.to_day = question->days.to;
        call->request.diary.with_hours = question->days.to != 0;
    } else if (question->kind == QUESTION_CARD) {
        BEGIN_CALL(call, get_report_card, card);
        call->request.card.pupil = question->pupil;
        call->request.card.year = question->year;
        call->request.card.for_next_school = true;
    } else {
        make_report_call(question, call);
    }
    set_number(&call->request.base, "school", question->school);
    set_number(&call->request.base, "min_index", min_index);
}

/* ---- answers ---- */

void question_answer_init(struct question_answer *answer)
{
    *answer = (struct question_answer){0};
    arena_init(&answer->arena, ANSWER_LIMIT);
}

void question_answer_clear(struct question_answer *answer)
{
    arena_reset(&answer->arena);
    question_answer_init(answer);
}

static int add_part(struct question_answer *answer, const Zhurnal__V1__RunReportResponse *part)
{
    Zhurnal__V1__RunReportResponse *whole = (void *)answer->message;
    answer->row_room = answer->row_room != 0 ? answer->row_room : whole->n_rows;
    for (size_t i = 0; i < part->n_rows; i++) {
        Zhurnal__V1__Row **rows = arena_grow(&answer->arena, whole->rows, whole->n_rows,
            sizeof(Zhurnal__V1__Row *), &answer->row_room);
        if (rows == NULL) {
            return answer->arena.status;
        }
        whole->rows = rows;
        rows[whole->n_rows++] = part->rows[i];
    }
    return STATUS_OK;
}

int question_answer_add(struct question_answer *answer, const struct question_call *call,
    struct bytes encoded, struct error *err)
{
    const char *copy = arena_copy(&answer->arena, encoded.data, encoded.size);
    ProtobufCMessage *message = copy != NULL
        ? guard_decode(call->local.reply, bytes_of(copy, encoded.size), &answer->arena, NULL)
        : NULL;
    int status = message != NULL ? STATUS_OK : STATUS_MALFORMED;
    if (message != NULL && answer->message == NULL) {
        answer->message = message;
        answer->encoded = bytes_of(copy, encoded.size);
    } else if (message != NULL) {
        status = call->local.reading == NULL ? add_part(answer, (const void *)message)
                                             : STATUS_MALFORMED;
    }
    status = answer->arena.status != STATUS_OK ? answer->arena.status : status;
    return error_set(err, status, "the answer cannot be read: %s", status_text(status));
}

uint64_t question_answer_index(const struct question_answer *answer)
{
    return values_named(answer->message, "index");
}

uint32_t question_answer_next_day(const struct question_answer *answer)
{
    if (answer->message == NULL) {
        return 0;
    }
    const ProtobufCMessageDescriptor *type = answer->message->descriptor;
    return type == &zhurnal__v1__get_page_response__descriptor
        ? ((const Zhurnal__V1__GetPageResponse *)answer->message)->next_day
        : type == &zhurnal__v1__get_diary_response__descriptor
        ? ((const Zhurnal__V1__GetDiaryResponse *)answer->message)->next_day
        : 0;
}
