#include "base/civil_day.h"
#include "base/integer.h"
#include "base/sha256.h"
#include "base/time_units.h"
#include "documents/import/columns.h"
#include "documents/import/decisions.h"
#include "documents/import/marks/marks.h"
#include "documents/import/model/splits.h"
#include "documents/import/steps.h"
#include "documents/import/timetable/timetable.h"
#include "documents/import/undo.h"

#include <stdlib.h>
#include <string.h>

enum { MOSCOW_MS = 3 * 3600 * 1000 };

/* Allocated in one piece, since all of it must exist before an arena allocation can fail. */
struct whole {
    struct lists lists;
    struct roster roster;
    struct holdings holdings;
    struct list_plan plan;
};

struct lists *lists_new(const struct lists_options *options)
{
    struct whole *whole = calloc(1, sizeof *whole);
    if (whole == NULL) {
        return NULL;
    }
    struct lists *l = &whole->lists;
    l->options = *options;
    l->roster = &whole->roster;
    l->holdings = &whole->holdings;
    l->plan = &whole->plan;
    l->roster->school = options->school;
    l->book.is_large = options->is_large;
    l->today =
        civil_day_of_number((options->now_ms + MOSCOW_MS) / MS_IN_DAY); /* The zone is unknown. */
    arena_init(
        &l->arena, (size_t)WORKBOOK_ARENA_LIMIT * (options->is_large ? WORKBOOK_LARGE_FACTOR : 1));
    notes_init(&l->notes, &l->arena, options->is_russian ? NOTES_RUSSIAN : NOTES_ENGLISH);
    zhurnal__v1__get_roster_request__init(&l->holdings->request);
    zhurnal__v1__actor__init(&l->holdings->actor);
    l->holdings->actor.person = options->person;
    l->holdings->actor.role = options->role;
    l->holdings->request.actor = &l->holdings->actor;
    l->holdings->request.with_records = options->takes_back;
    l->holdings->request.with_old_marks = options->takes_back;
    return l;
}

void lists_free(struct lists *l)
{
    if (l != NULL) {
        json_decref(l->json);
        markups_deinit(&l->markups);
        arena_reset(&l->arena);
        free(l);
    }
}

/* Runs a step. The functions of job.h jump back here if memory runs out. */
static int guarded(struct lists *l, void (*step)(struct lists *, const void *), const void *arg)
{
    if (setjmp(l->escape) != 0) {
        return l->arena.status != STATUS_OK ? l->arena.status : STATUS_NO_MEMORY;
    }
    step(l, arg);
    job_take_notes(l);
    return STATUS_OK;
}

/* ---- the files ---- */

struct files {
    const struct lists_file *at;
    size_t count;
};

static void mark_input(struct lists *l, const struct files *files)
{
    struct sha256 sha;
    uint8_t digest[SHA256_SIZE];
    sha256_init(&sha);
    for (size_t i = 0; i < files->count; i++) {
        if (files->at[i].content.size > 0) {
            sha256_update(&sha, files->at[i].content.data, files->at[i].content.size);
        }
    }
    sha256_final(&sha, digest);
    l->input_mark = (uint16_t)get_u64_be(digest);
}

/* Whether the file has the name of a roster's table, such as users.csv or manifest.csv. */
static bool is_named_as_table(struct lists *l, const struct lists_file *file)
{
    const char *slash = file->name != NULL ? strrchr(file->name, '/') : NULL;
    const char *name = slash != NULL ? slash + 1 : file->name != NULL ? file->name : "";
    return file->content.data != NULL &&
        roster_table_find(job_format(l, "%.*s", (int)strcspn(name, "."), name)) !=
        ROSTER_TABLE_COUNT;
}

/* Whether this is one of the other files of a OneRoster set, whose errors must not be ignored. */
static bool is_part_of_set(const struct lists_file *file)
{
    const char *name = file->name != NULL ? file->name : "";
    return strcasestr(name, "manifest.") != NULL || strcasestr(name, "lineItems.") != NULL ||
        strcasestr(name, "results.") != NULL || strcasestr(name, "categories.") != NULL;
}

/* Reads an extra file that comes with a roster. If it is unreadable, the import still continues. */
static void read_beside_set(struct lists *l, const struct lists_file *file)
{
    job_take_notes(l);
    (void)workbook_read(&l->book, file->name, file->content, &l->notes);
    for (size_t i = 0; i < l->notes.count; i++) {
        struct note *note = &l->notes.at[i];
        if (note->kind == NOTE_FAULT) {
            note->kind = NOTE_NOT_READ;
            note->text = job_format(l, SAY(l, "not read: %s", "Файл не прочитан. %s"), note->text);
            l->notes.counts[NOTE_FAULT]--;
            l->notes.counts[NOTE_NOT_READ]++;
        }
    }
}

static void read_files(struct lists *l, const void *arg)
{
    const struct files *files = arg;
    bool has_set = false;
    mark_input(l, files);
    for (size_t i = 0; i < files->count && !has_set; i++) {
        has_set = is_named_as_table(l, &files->at[i]);
    }
    for (size_t i = 0; i < files->count; i++) {
        const struct lists_file *file = &files->at[i];
        const enum workbook_form form =
            file->content.size > 0 ? workbook_form_of(file->content) : WORKBOOK_TABLES;
        if (files->count > 1 && (file->content.data == NULL || form != WORKBOOK_TABLES)) {
            (void)job_note(l, SECTION_UNREAD, (struct place){.file = file->name}, "%s",
                SAY(l, "not read: this is not a table", "Файл не прочитан: это не таблица"));
        } else if (has_set && !is_named_as_table(l, file) && !is_part_of_set(file)) {
            read_beside_set(l, file);
        } else if (form == WORKBOOK_TABLES) {
            (void)workbook_read(&l->book, file->name, file->content, &l->notes);
        } else if (form == WORKBOOK_JSON) {
            roster_read_json(l, file);
        } else {
            l->xml = file;
        }
    }
    if (!markups_take(&l->markups, l->options.answers, &l->book, &l->notes)) {
        longjmp(l->escape, 1);
    }
    l->options.answers = l->markups.answers;
    struct table_choices *choices = job_array(l, 1, sizeof *choices);
    *choices = columns_choices(l->options.answers, &l->book, &l->notes);
    l->choices = choices;
    l->is_unreadable = job_has_faults(l);
    if (!l->is_unreadable && (l->roster->is_set || roster_read_sheets(l))) {
        l->is_unreadable = job_has_faults(l);
        roster_prepare(l);
    }
    l->holdings->request.with_old_marks = marks_are_in_files(l) || half_years_are_in_files(l);
}

int lists_read(struct lists *l, const struct lists_file *files, size_t count)
{
    return guarded(l, read_files, &(struct files){files, count});
}

uint64_t lists_school(const struct lists *l)
{
    return l->roster->school;
}

/* ---- the journal ---- */

Zhurnal__V1__GetRosterRequest *lists_next_read(struct lists *l)
{
    l->holdings->request.school = lists_school(l);
    return l->holdings->is_whole || l->options.founds ? NULL : &l->holdings->request;
}

static void take_read(struct lists *l, const void *response)
{
    holdings_take(l, response);
}

int lists_take_read(struct lists *l, const Zhurnal__V1__GetRosterResponse *response)
{
    return holdings_gives_spans(response) ? guarded(l, take_read, response) : STATUS_UNIMPLEMENTED;
}

/* ---- the plan ---- */

static void read_day(struct lists *l)
{
    const char *day = job_answer(l, "day");
    if (day != NULL &&
        value_date(day, &(struct value_dates){.near = l->today}, &l->school->day) !=
            VALUE_DATE_OK) {
        job_fault(l, NOWHERE, SAY(l, "the day %s is not a date", "«%s» — не дата"),
            notes_excerpt(&l->notes, day));
    }
}

static void plan_school(struct lists *l)
{
    read_day(l);
    years_plan(l);
    periods_plan(l);
    subjects_plan(l);
    classes_plan(l);
    half_years_plan(l);
    if (l->roster->is_set) {
        people_read_roster(l);
    } else {
        people_read_lists(l);
    }
    calendar_plan(l);
    bells_plan(l);
    match_prepare(l);
    people_check(l);
    match_people(l);
    people_sort(l);
    school_plan(l);
    persons_plan(l);
    pages_plan(l);
    assignments_plan(l);
    members_plan(l);
    roster_plan_timetable(l);
    persons_sum_up(l);
    marks_plan(l);
}

/* Plans only the school and its head. The journal was not read, so only errors are certain: other
 * notes are dropped, but questions and unread parts are kept if there is an error. */
static void plan_founding(struct lists *l)
{
    const bool has_faults = job_has_faults(l);
    for (unsigned section = SECTION_FAULTS + 1; section < SECTION_COUNT; section++) {
        if (!has_faults || (section != SECTION_QUESTIONS && section != SECTION_UNREAD)) {
            l->sections[section] = (struct job_notes){0};
        }
    }
    *l->plan = (struct list_plan){0};
    l->open_count = 0;
    school_found(l);
}

static void name_withheld(struct lists *l)
{
    for (unsigned thing = 0; thing < THING_COUNT; thing++) {
        if (l->plan->withheld[thing] > 0) {
            (void)job_note(l, SECTION_DEPUTY, NOWHERE,
                SAY(l, "not recorded in your role: %s, %zu",
                    "С вашей ролью не записываются %s: %zu"),
                plan_thing_name(l, (enum plan_thing)thing), l->plan->withheld[thing]);
        }
    }
}

/* Reports unused answers, because on the command line a key may be mistyped. */
static void name_idle_answers(struct lists *l)
{
    static const char general[] =
        "moves|namesakes|teachers|dates|order|class|role|org|head|name|division|"
        "subject|subjects|classes|staff|sheet*|column*|row*|markup|markups|view|captions|"
        "kept-from";
    const char *key;
    json_t *value;
    json_object_foreach((json_t *)(uintptr_t)l->options.answers, key, value)
    {
        if (lookup_first(&l->asked, LOOKUP_KEY(0, lookup_text(key), 0)) == NULL &&
            !value_is(key, general) && !value_begins(key, "mark|heading") &&
            json_object_get(l->markups.chosen, key) == NULL) {
            job_warn(l, NOWHERE, "no question has the key %s", notes_excerpt(&l->notes, key));
        }
    }
}

/* Reports an error if cells were marked in a list of people, where that would have no effect. */
static void check_markup_edits(struct lists *l)
{
    const struct sheet *sheet = l->markups.edits.count > 0 ? l->markups.edits.at->sheet : NULL;
    if (sheet != NULL && job_answer(l, "kind") == NULL && l->people.count > 0 &&
        sheet->row_count > 0 && !marks_claims(l, sheet)) {
        job_fault(l, NOWHERE, "%s",
            "cells are marked, but not the kind of the file: answer kind=marks or kind=timetable");
    }
}

static void finish(struct lists *l)
{
    check_markup_edits(l);
    name_withheld(l);
    shown_describe(l);
    splits_describe(l);
    timetable_describe_weeks(l);
    if (l->options.person == 0 && !l->options.founds) {
        name_idle_answers(l);
        l->plan->head = l->plan->head != 0 ? l->plan->head : holdings_holder(l, ROLE(HEAD), 0);
    }
    job_take_notes(l);
    job_digest(l);
    if (lists_is_ready(l)) {
        plan_cut(l);
    }
}

static void compare(struct lists *l, const void *unused)
{
    (void)unused;
    l->school = job_array(l, 1, sizeof *l->school);
    if (!l->is_unreadable && l->open_count == 0) {
        if (!l->roster->is_set && decisions_fit(l)) {
            decisions_plan(l);
        } else if (!l->roster->is_set && job_answer_is(l, "kind", "groups")) {
            read_day(l);
            members_plan_alone(l);
        } else if (!l->roster->is_set && timetable_fits(l)) {
            timetable_plan(l);
        } else {
            plan_school(l);
        }
        if (l->options.founds) {
            plan_founding(l);
        }
    }
    l->plan->import = undo_import_to_resume(l);
    finish(l);
}

int lists_compare(struct lists *l)
{
    return guarded(l, compare, NULL);
}

static void take_back(struct lists *l, const void *import)
{
    l->plan->import = (uint64_t)l->options.now_ms;
    l->plan->takes_back = true;
    undo_plan(l, *(const uint64_t *)import);
    finish(l);
}

int lists_take_back(struct lists *l, uint64_t import)
{
    return guarded(l, take_back, &import);
}

static void list_imports(struct lists *l, const void *unused)
{
    (void)unused;
    undo_list_imports(l);
}

json_t *lists_imports(struct lists *l)
{
    json_t *imports = guarded(l, list_imports, NULL) == STATUS_OK ? json_incref(l->json) : NULL;
    json_decref(l->json);
    l->json = NULL;
    return imports;
}

/* ---- results ---- */

static const char *shown_of_people(
    const struct table *table, size_t row, size_t column, const void *options, struct notes *notes)
{
    return people_list_shown(table, row, column, options, notes);
}

json_t *lists_sheets(struct lists *l)
{
    const struct timetable_list *hours = l->timetable != NULL ? &l->timetable->list : NULL;
    const struct columns_source source = hours != NULL
        ? (struct columns_source){&l->book, hours->tables, hours->table_count, NULL, NULL}
        : (struct columns_source){&l->book, l->people.tables, l->people.table_count,
              shown_of_people, &l->people_options};
    return columns_describe(&source, &l->notes);
}

const struct lists_founding *lists_founding(const struct lists *l)
{
    return &l->founding;
}

bool lists_zone(struct lists *l, int32_t *utc_offset_minutes)
{
    const struct roster_row *org = l->roster != NULL ? l->roster->org : NULL;
    if (org == NULL || org->fields[COLUMN_UTC_OFFSET][0] == '\0' || lists_entry_count(l) == 0) {
        return false;
    }
    const Zhurnal__V1__Event *first = lists_entry(l, 0)->request->draft->events[0];
    const bool registers = first->kind_case == KIND(SCHOOL_REGISTERED);
    *utc_offset_minutes = registers ? first->school_registered->utc_offset_minutes : 0;
    return registers;
}

bool lists_is_ready(const struct lists *l)
{
    return l->sections[SECTION_FAULTS].count == 0 && l->open_count == 0;
}

const char *lists_digest(const struct lists *l)
{
    return l->digest;
}

uint64_t lists_import_number(const struct lists *l)
{
    return l->plan->import;
}

size_t lists_entry_count(const struct lists *l)
{
    return l->plan->entry_count;
}

const struct lists_entry *lists_entry(const struct lists *l, size_t number)
{
    return &l->plan->entries[number];
}
