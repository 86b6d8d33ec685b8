/* The order of the calls: the roster, the pupils' documents, then the pages of each year. */
#include "documents/export/export_job.h"
#include "proto/codec/api_method.h"
#include "proto/codec/guard.h"

#include <assert.h>
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

enum { REPLY_MAX = 32 << 20, YEAR = 10000, CENTURY = 100 };

static int take_reply(void *arg, struct bytes reply, struct error *err);

struct school_export *school_export_create(const struct school_export_options *options)
{
    struct school_export *x = calloc(1, sizeof *x);
    if (x == NULL) {
        return NULL;
    }
    x->options = *options;
    x->set.is_unwanted = options->sink != NULL;
    x->lists = lists_new(&(struct lists_options){.school = options->school,
        .person = options->person,
        .role = options->role,
        .is_russian = true,
        .is_large = true,
        .now_ms = options->now_ms});
    if (x->lists == NULL) {
        free(x);
        return NULL;
    }
    arena_init(&x->reply, guard_arena_limit(REPLY_MAX));
    zhurnal__v1__actor__init(&x->actor);
    x->actor.person = options->person;
    x->actor.role = options->role;
    Zhurnal__V1__Actor *actor = options->person != 0 ? &x->actor : NULL;
    zhurnal__v1__get_roster_request__init(&x->get_roster);
    zhurnal__v1__get_person_request__init(&x->get_person);
    zhurnal__v1__get_page_request__init(&x->get_page);
    x->get_roster.actor = x->get_person.actor = x->get_page.actor = actor;
    x->get_roster.school = x->get_person.school = x->get_page.school = options->school;
    x->calls = (struct document_calls){
        .next = {.request = &x->get_roster.base}, .take = take_reply, .arg = x};
    return x;
}

void school_export_free(struct school_export *x)
{
    if (x == NULL) {
        return;
    }
    for (size_t i = 0; i < x->book_count; i++) {
        (void)fclose(x->books[i].file);
    }
    spreadsheet_discard(x->book);
    oneroster_deinit(&x->set);
    arena_reset(&x->reply);
    free(x->results);
    lists_free(x->lists);
    free(x);
}

struct document_calls *school_export_calls(struct school_export *x)
{
    return &x->calls;
}

struct school_export_counts school_export_counts(const struct school_export *x)
{
    return x->counts;
}

/* ---- years ---- */

static const struct lookup_item *find_year(
    const struct school_export *x, const struct lookup_item *at)
{
    at = export_in_force(at, KIND(SCHOOL_YEAR_OPENED));
    while (at != NULL && x->options.sink != NULL &&
        held_event(at->thing)->school_year_opened->year != x->options.year) {
        at = export_in_force(at->next, KIND(SCHOOL_YEAR_OPENED));
    }
    return at;
}

static int begin_year(struct school_export *x, struct error *err)
{
    x->year = held_event(x->year_at->thing)->school_year_opened;
    x->pages = export_pages_of_year(x, x->year->year, &x->page_count);
    x->page_at = 0;
    x->counts.pages_in_all = x->options.sink != NULL ? x->page_count : x->counts.pages_in_all;
    x->book =
        x->options.sink != NULL ? spreadsheet_create_for(x->options.sink) : spreadsheet_create();
    if (x->book == NULL) {
        return error_set(err, STATUS_IO, "no temporary file can be made in %s", P_tmpdir);
    }
    year_book_begin(x);
    return STATUS_OK;
}

/* The file name is made of numbers, because a year's label is free text that a user has typed. */
static const char *book_name(struct school_export *x)
{
    const char *name = job_format(x->lists, "journal-%" PRIu32 "-%02" PRIu32 ".xlsx",
        x->year->first_day / YEAR, x->year->last_day / YEAR % CENTURY);
    for (size_t i = 0; i < x->book_count; i++) {
        if (strcmp(x->books[i].name, name) == 0) {
            return job_format(x->lists, "journal-%" PRIu64 ".xlsx", x->year->year);
        }
    }
    return name;
}

static int end_year(struct school_export *x, struct error *err)
{
    if (!year_results_write(x)) {
        return error_no_memory(err);
    }
    x->year_at = find_year(x, x->year_at->next);
    if (x->options.sink != NULL) {
        spreadsheet_discard(x->book);
        x->book = NULL;
        return STATUS_OK;
    }
    x->books = job_grow(x->lists, x->books, x->book_count, sizeof *x->books, &x->book_room);
    struct zip_member *member = &x->books[x->book_count];
    member->name = book_name(x);
    struct spreadsheet *book = x->book;
    x->book = NULL;
    int status = spreadsheet_finish(book, &member->file, err);
    x->book_count += status == STATUS_OK;
    return status;
}

/* Requests the next page. It finishes and begins years until one of them has a page left. */
static int ask_next_page(struct school_export *x, struct error *err)
{
    int status = STATUS_OK;
    x->calls.next = (struct document_call){0};
    while (status == STATUS_OK && x->year_at != NULL && x->calls.next.request == NULL) {
        if (x->book == NULL) {
            status = begin_year(x, err);
        } else if (x->page_at == x->page_count) {
            status = end_year(x, err);
        } else {
            x->get_page.page = x->pages[x->page_at]->opened->page;
            x->get_page.from_day = 0;
            x->calls.next.request = &x->get_page.base;
        }
    }
    return status;
}

static int ask_next_pupil(struct school_export *x, struct error *err)
{
    while (x->person_at < x->counts.persons) {
        const struct export_person *known = x->persons[x->person_at++];
        if (known->enrolments.count > 0) {
            x->get_person.person = known->person->person;
            x->calls.next.request = &x->get_person.base;
            return STATUS_OK;
        }
    }
    x->year_at = find_year(x, holdings_all(x->lists, KIND(SCHOOL_YEAR_OPENED), 0, 0));
    return ask_next_page(x, err);
}

/* ---- answers ---- */

static int take_roster(struct school_export *x, const void *answer, struct error *err)
{
    if (!x->options.is_first_format && !holdings_gives_spans(answer)) {
        return error_set(err, STATUS_UNIMPLEMENTED,
            "the export needs a newer zhurnald: upgrade all nodes first");
    }
    holdings_take(x->lists, answer);
    const struct holdings *held = x->lists->holdings;
    x->get_roster.token = held->request.token;
    x->get_roster.min_index = x->get_person.min_index = x->get_page.min_index = held->index;
    if (!held->is_whole) {
        return STATUS_OK;
    }
    if (holdings_find(x->lists, KIND(SCHOOL_REGISTERED), 0, 0) == NULL) {
        return error_set(
            err, STATUS_NOT_FOUND, "the journal has no school %" PRIu64, x->options.school);
    }
    /* Teachers write during the export. All pages are read as of one index, so means fit marks. */
    x->get_page.as_of_index = x->counts.index = held->index;
    x->counts.today = x->lists->today;
    const struct school_history history = holdings_history(x->lists);
    x->school_name = school_history_name(history, x->counts.today);
    x->utc_offset_minutes = school_history_offset(history, x->options.now_ms);
    x->persons = export_persons(x, &x->counts.persons);
    set_school_write(x);
    set_people_write(x);
    return ask_next_pupil(x, err);
}

static int take_person(
    struct school_export *x, const Zhurnal__V1__GetPersonResponse *answer, struct error *err)
{
    set_people_take_documents(x, x->get_person.person, answer);
    return ask_next_pupil(x, err);
}

static int take_page(
    struct school_export *x, const Zhurnal__V1__GetPageResponse *answer, struct error *err)
{
    const struct export_page *page = x->pages[x->page_at];
    page_rows_write(x, page, answer);
    if (!year_results_take(x, page, answer)) {
        return error_no_memory(err);
    }
    if (answer->next_day > x->get_page.from_day) {
        x->get_page.from_day = answer->next_day;
        return STATUS_OK;
    }
    x->page_at++;
    x->counts.pages++;
    return ask_next_page(x, err);
}

static int take(struct school_export *x, struct bytes reply, struct error *err)
{
    const bool is_roster = x->calls.next.request == &x->get_roster.base;
    const bool is_page = x->calls.next.request == &x->get_page.base;
    const ProtobufCMessageDescriptor *type = api_method_of(x->calls.next.request).response;
    arena_reuse(&x->reply);
    const void *answer = guard_decode(type, reply, &x->reply, err);
    return answer == NULL ? err->status
        : is_roster       ? take_roster(x, answer, err)
        : is_page         ? take_page(x, answer, err)
                          : take_person(x, answer, err);
}

static int take_reply(void *arg, struct bytes reply, struct error *err)
{
    struct school_export *x = arg;
    assert(x->calls.next.request != NULL);
    if (setjmp(x->lists->escape) != 0) {
        return error_set(err, STATUS_NO_MEMORY, "the people of the school do not fit into memory");
    }
    return take(x, reply, err);
}

/* ---- the zip ---- */

static FILE *write_readme(const struct school_export *x)
{
    char moment[WORDS_SIZE];
    const int32_t offset = x->utc_offset_minutes;
    FILE *out = tmpfile();
    if (out == NULL) {
        return NULL;
    }
    (void)fprintf(out,
        "\xEF\xBB\xBF%s\r\nЖурнал выгружен %s, по запись %" PRIu64 " включительно.\r\n",
        x->school_name, words_moment(x->options.now_ms, offset, moment), x->counts.index);
    if (x->calls.old_ms != 0) {
        (void)fprintf(out, "Связи с журналом не было. Данные на %s.\r\n",
            words_moment(x->calls.old_ms, offset, moment));
    }
    (void)fprintf(out,
        "Людей: %zu. Классов: %zu. Уроков: %zu. Отметок: %zu. Пропусков и опозданий: %zu.\r\n\r\n"
        "Файлы .xlsx открываются в Excel: по одному на каждый учебный год.\r\n"
        "Файлы .csv — те же данные в формате OneRoster 1.1. Чтобы перенести школу в другой "
        "журнал, передайте ему весь архив.\r\n\r\n"
        "В архиве персональные данные детей и родителей. Храните его так же, как личные дела.\r\n",
        x->counts.persons, x->counts.classes, x->counts.lessons, x->counts.marks,
        x->counts.absences);
    return out;
}

int school_export_finish(struct school_export *x, FILE **zip, struct error *err)
{
    assert(x->calls.next.request == NULL && x->options.sink == NULL);
    struct zip_member *members = calloc(1 + x->book_count + ONEROSTER_FILES, sizeof *members);
    FILE *readme = write_readme(x);
    size_t count = 0;
    int status = members != NULL && readme != NULL
        ? oneroster_finish(&x->set, members + 1 + x->book_count, &count, err)
        : error_set(err, STATUS_IO, "no temporary file can be made in %s", P_tmpdir);
    if (status == STATUS_OK && members != NULL) {
        members[0] = (struct zip_member){.name = "README.txt", .file = readme};
        for (size_t i = 0; i < x->book_count; i++) {
            members[1 + i] = x->books[i];
        }
        status = zip_file_pack(members, 1 + x->book_count + count, zip, err);
    }
    if (readme != NULL) {
        (void)fclose(readme);
    }
    free(members);
    return status;
}
