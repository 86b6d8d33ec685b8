#include "journal/reports/reports.h"

#include "base/civil_day.h"
#include "journal/facts/people.h"
#include "journal/reads/calls.h"
#include "journal/reports/refresh.h"
#include "journal/reports/table_files.h"
#include "journal/rules/locks.h"
#include "proto/short_names.h"
#include "storage/crash_note.h"

#include <inttypes.h>
#include <stdio.h>

enum { MISSING_SIZE = 256 };

/* ---- rights and arguments ---- */

static uint64_t class_of(const struct query *query)
{
    for (size_t i = 0; i < query->report->parameter_count; i++) {
        if (query->report->parameters[i].kind ==
            ZHURNAL__V1__PARAMETER_KIND__PARAMETER_KIND_CLASS) {
            return (uint64_t)query->arguments[i];
        }
    }
    return 0;
}

static bool may_run(const struct read_rights *access, const struct query *query)
{
    return read_rights_to_report(access, query->report->roles, class_of(query));
}

static const Zhurnal__V1__Argument *find_argument(
    const Zhurnal__V1__RunReportRequest *request, const char *name)
{
    for (size_t i = 0; i < request->n_arguments; i++) {
        if (strcmp(request->arguments[i]->name, name) == 0) {
            return request->arguments[i];
        }
    }
    return NULL;
}

/* Names all missing arguments at once, so that the user need not find them one by one. */
static int say_missing(
    const Zhurnal__V1__RunReportRequest *request, const struct report *report, struct error *err)
{
    char names[MISSING_SIZE] = "";
    size_t used = 0;
    size_t count = 0;
    for (size_t i = 0; i < report->parameter_count && used < sizeof names; i++) {
        if (find_argument(request, report->parameters[i].name) == NULL) {
            used += (size_t)snprintf(names + used, sizeof names - used, "%s'%s'",
                count++ > 0 ? ", " : "", report->parameters[i].name);
        }
    }
    return error_set(err, STATUS_INVALID, "report %s needs the argument%s %s", report->name,
        count > 1 ? "s" : "", names);
}

static int read_arguments(
    const Zhurnal__V1__RunReportRequest *request, struct query *query, struct error *err)
{
    const struct report *report = query->report;
    for (size_t i = 0; i < report->parameter_count; i++) {
        const struct report_parameter *parameter = &report->parameters[i];
        const Zhurnal__V1__Argument *argument = find_argument(request, parameter->name);
        if (argument == NULL) {
            return say_missing(request, report, err);
        }
        bool is_day = parameter->kind == ZHURNAL__V1__PARAMETER_KIND__PARAMETER_KIND_DAY;
        if (is_day &&
            (argument->value > READING_LAST_DAY || !civil_day_exists((uint32_t)argument->value))) {
            return error_set(err, STATUS_INVALID,
                "argument '%s' must be a day, written as 20261123, not %" PRId64, parameter->name,
                argument->value);
        }
        query->arguments[i] = argument->value;
        if (i > 0 && is_day && strcmp(parameter->name, "to") == 0 &&
            argument->value < query->arguments[i - 1]) {
            return error_set(err, STATUS_INVALID, "the last day is before the first");
        }
    }
    return STATUS_OK;
}

bool reports_has_school(struct facts *facts)
{
    return facts_newest(facts, ROW_SCHOOL, 0, KIND(SCHOOL_REGISTERED)) != NULL;
}

int reports_check_school(struct reading *reading)
{
    struct facts *facts = &reading->source.facts;
    return reports_has_school(facts)
        ? STATUS_OK
        : error_set(reading->err, STATUS_NOT_FOUND, "there is no school %" PRIu64 " in the journal",
              facts->school);
}

/* Without this check, a wrong id would give an empty report, as if there was nothing to report. */
static int check_ids(struct reading *reading, const struct query *query)
{
    struct facts *facts = &reading->source.facts;
    if (reports_check_school(reading) != STATUS_OK) {
        return STATUS_NOT_FOUND;
    }
    for (size_t i = 0; i < query->report->parameter_count; i++) {
        uint64_t id = (uint64_t)query->arguments[i];
        int kind = (int)query->report->parameters[i].kind;
        bool is_known = kind == ZHURNAL__V1__PARAMETER_KIND__PARAMETER_KIND_CLASS
            ? facts_newest(facts, ROW_CLASS, id, KIND(CLASS_FORMED)) != NULL
            : kind != ZHURNAL__V1__PARAMETER_KIND__PARAMETER_KIND_PERIOD ||
                locks_find_period(facts, id) != NULL;
        if (!is_known) {
            return error_set(reading->err, STATUS_NOT_FOUND,
                "there is no such %s: GetSchool lists those of the year",
                query->report->parameters[i].name);
        }
    }
    return STATUS_OK;
}

/* ---- calls ---- */

static int use_tables(struct reading *reading, struct table_file *file, struct query *query,
    reports_use_cb use, void *arg)
{
    struct source *source = &reading->source;
    enum refresh_result result;
    int status = refresh_piece(
        source->reader, file->path, source->facts.school, NULL, &result, reading->err);
    query->is_filling = status == STATUS_OK && result == REFRESH_PARTIAL;
    if (status == STATUS_OK && result == REFRESH_COMPLETE) {
        status = use(arg, file->path, reading, query);
        result = status == STATUS_CORRUPT ? REFRESH_UNUSABLE : result;
    }
    if (status == STATUS_FULL && result != REFRESH_COMPLETE && !table_file_discard(file)) {
        return STATUS_OK; /* Other calls still use the tables. Space is freed when they end. */
    }
    if (result == REFRESH_UNUSABLE && !query->has_discarded) {
        query->has_discarded = query->is_filling = table_file_discard(file);
        return STATUS_OK;
    }
    if (result == REFRESH_UNUSABLE) {
        const struct error cause = *reading->err;
        return error_set(
            reading->err, STATUS_IO, "%s. Use another node, and test this one's disk", cause.text);
    }
    return status == STATUS_BUSY ? STATUS_OK : status;
}

int reports_use_tables(struct reading *reading, struct query *query, reports_use_cb use, void *arg)
{
    const struct journal_reader *reader = reading->source.reader;
    const char *directory = reader->journal->views.path;
    struct table_file file;
    int status = table_file_hold(
        &file, directory, reading->source.facts.school, reader->now_ms, reading->err);
    if (status == STATUS_OK) {
        table_files_evict(directory, query->disk_budget, reader->now_ms);
        status = use_tables(reading, &file, query, use, arg);
        table_file_release(&file);
    }
    /* With this status a portal asks the next node. */
    return status != STATUS_FULL
        ? status
        : error_set(reading->err, STATUS_UNAVAILABLE,
              "this node's disk is nearly full, and its last GiB is reserved for the journal: use "
              "another node, or free some space");
}

struct querying {
    const char *path;
    struct reading *reading;
    const struct query *query;
    struct query_answer *answer;
};

/* Runs the query. *size becomes the size of the answer's largest message, or 1/8 of all if that is
 * more: a portal joins the messages, and accepts only as much as 8 full ones. */
static int query_once(const struct journal_reader *reader, void *arg, size_t *size)
{
    enum { JOINED_PARTS = 8 };
    const struct querying *q = arg;
    const struct source *whole = &q->reading->source;
    struct source source;
    size_t all = 0;
    source_init(&source, reader, whole->facts.school, whole->facts.as_of, whole->arena);
    const int status = query_run(q->path, q->query, &source, q->answer, q->reading->err);
    for (size_t i = 0; status == STATUS_OK && i < q->answer->count; i++) {
        const size_t part = protobuf_c_message_get_packed_size(&q->answer->parts[i].base);
        all += part;
        *size = part > *size ? part : *size;
    }
    *size = all / JOINED_PARTS > *size ? all / JOINED_PARTS : *size;
    return status;
}

/* Runs the query, with shorter texts if the answer is too large. The tables keep whole texts. */
static int answer_query(
    void *answer, const char *path, struct reading *reading, struct query *query)
{
    return reading_fit(reading->source.reader, reading->source.arena, query_once,
        &(struct querying){path, reading, query, answer}, reading->err);
}

static int run_query(struct reading *reading, const Zhurnal__V1__RunReportRequest *request,
    struct query *query, struct query_answer *answer)
{
    int status = read_arguments(request, query, reading->err);
    if (status != STATUS_OK) {
        return status;
    }
    if (!may_run(&reading->access, query)) {
        return reading_refuse(reading);
    }
    status = check_ids(reading, query);
    return status == STATUS_OK ? reports_use_tables(reading, query, answer_query, answer) : status;
}

int reports_run(const struct journal_reader *reader, const Zhurnal__V1__RunReportRequest *request,
    struct query *query, struct arena *arena, struct query_answer *answer, struct error *err)
{
    struct reading reading;
    struct report report;
    struct crash_work work;
    char kind[CRASH_KIND_SIZE];
    *answer = (struct query_answer){0};
    if (!catalogue_find(request->name, &report) || report.roles == 0) {
        return error_set(
            err, STATUS_NOT_FOUND, "there is no such report: ListReports has their names");
    }
    query->report = &report;
    reading_begin(&reading, reader, &request->base, arena, err);
    (void)snprintf(kind, sizeof kind, "the report %s", report.name);
    int status = crash_note_begin(&work, kind, request->school, err);
    if (status == STATUS_OK) {
        status = run_query(&reading, request, query, answer);
    }
    crash_note_end(&work);
    query->report = NULL;
    int failed = source_status(&reading.source);
    return failed != STATUS_OK ? error_set(err, failed, "%s", status_text(failed)) : status;
}

bool reports_fill_piece(const struct journal_reader *reader, uint64_t school, uint64_t disk_budget)
{
    const char *directory = reader->journal->views.path;
    struct table_file file;
    enum refresh_result result;
    if (table_file_hold(&file, directory, school, reader->now_ms, NULL) != STATUS_OK) {
        return false;
    }
    table_files_evict(directory, disk_budget, reader->now_ms);
    int status = refresh_piece(reader, file.path, school, NULL, &result, NULL);
    if (status == STATUS_FULL) {
        (void)table_file_discard(&file);
    }
    table_file_release(&file);
    return status == STATUS_OK && result == REFRESH_PARTIAL;
}

static Zhurnal__V1__Report *describe(struct source *source, const struct report *report)
{
    Zhurnal__V1__Report *out = source_new(source, &zhurnal__v1__report__descriptor);
    if (out == NULL) {
        return NULL;
    }
    out->name = source_copy(source, report->name);
    out->title = source_copy(source, report->title);
    for (size_t i = 0; i < report->parameter_count; i++) {
        Zhurnal__V1__Parameter *parameter = source_new(source, &zhurnal__v1__parameter__descriptor);
        if (!SOURCE_ADD(source, out, parameters, parameter)) {
            return NULL;
        }
        parameter->name = source_copy(source, report->parameters[i].name);
        parameter->parameter_kind = report->parameters[i].kind;
        if (parameter->name == NULL) {
            return NULL;
        }
    }
    out->n_summed_columns = report->total_count;
    out->summed_columns = (void *)arena_copy(source->arena, report->totals, sizeof report->totals);
    return out->name != NULL && out->title != NULL && out->summed_columns != NULL ? out : NULL;
}

/* Whether the actor may run the report. A report of a class is tried with each of his classes. */
static bool may_run_any(const struct read_rights *access, const struct report *report)
{
    struct query query = {.report = report};
    bool may = may_run(access, &query);
    for (size_t i = 0; i < access->count && !may; i++) {
        for (size_t k = 0; k < report->parameter_count; k++) {
            query.arguments[k] = (int64_t)access->grants[i]->class_id;
        }
        may = may_run(access, &query);
    }
    return may;
}

/* Lists the reports that the actor may run with some arguments. */
int reads_list_reports(struct reading *reading, const void *request, void *reply)
{
    Zhurnal__V1__ListReportsResponse *out = reply;
    struct report report;
    const char *at = NULL;
    (void)request;
    while (catalogue_next(&at, &report)) {
        if (report.roles != 0 && may_run_any(&reading->access, &report) &&
            !SOURCE_ADD(&reading->source, out, reports, describe(&reading->source, &report))) {
            return reading_no_memory(reading);
        }
    }
    return STATUS_OK;
}
