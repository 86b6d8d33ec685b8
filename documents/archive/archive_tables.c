/* Writes the folder tables/: the tabs of the exported workbook of the year, as CSV for Excel. */
#include "base/civil_day.h"
#include "documents/archive/archive_job.h"
#include "proto/words/csv_text.h"

#include <inttypes.h>

/* The tab of comments is left out, because an archive keeps no personal text except names. */
static const char *const TABLES[][2] = {{"Ученики", "pupils"}, {"Родители", "parents"},
    {"Сотрудники", "staff"}, {"Классы", "classes"}, {"Предметы", "subjects"},
    {"Расписание", "timetable"}, {"Периоды", "periods"}, {"Уроки", "lessons"},
    {"Задания", "homework"}, {"Отметки", "marks"}, {"Итоги", "results"}, {"Пропуски", "absences"},
    {"Причины пропусков", "excuses"}, {"Решения педсовета", "decisions"}};

static void *add_tab(void *arg, const char *name, const char *const *titles, size_t count)
{
    char file[ARCHIVE_NAME_SIZE];
    struct archive_member *member = NULL;
    for (size_t i = 0; i < sizeof TABLES / sizeof *TABLES; i++) {
        if (strcmp(TABLES[i][0], name) == 0) {
            (void)snprintf(file, sizeof file, "tables/%s.csv", TABLES[i][1]);
            member = archive_begin(arg, file);
        }
        if (member != NULL) {
            member->heading = ARCHIVE_TABLES;
            member->title = TABLES[i][0];
            break;
        }
    }
    for (size_t i = 0; member != NULL && i < count; i++) {
        (void)fputs(i == 0 ? "\xEF\xBB\xBF" : ";", member->out);
        csv_text_write(titles[i], member->out);
        (void)fputs(i + 1 == count ? "\r\n" : "", member->out);
    }
    return member;
}

static void put_value(struct spreadsheet_value value, FILE *out)
{
    char text[WORDS_SIZE];
    switch (value.kind) {
    case SPREADSHEET_TEXT:
        csv_text_write(value.text, out);
        break;
    case SPREADSHEET_NUMBER:
        (void)fprintf(out, "%" PRId64, value.number);
        break;
    case SPREADSHEET_HUNDREDTHS:
        (void)fputs(words_mean((uint32_t)value.number, text), out);
        break;
    case SPREADSHEET_DAY:
        if (civil_day_exists((uint32_t)value.number)) {
            (void)fputs(words_date((uint32_t)value.number, text), out);
        }
        break;
    case SPREADSHEET_EMPTY:
        break;
    }
}

static void add_row(void *tab, const struct spreadsheet_value *values, size_t count)
{
    FILE *out = ((struct archive_member *)tab)->out;
    for (size_t i = 0; i < count; i++) {
        (void)fputs(i > 0 ? ";" : "", out);
        put_value(values[i], out);
    }
    (void)fputs("\r\n", out);
}

/* Lists each page that the export requests, once. It requests all of the year, some in pieces. */
static void note_page(struct year_archive *a, const ProtobufCMessage *request)
{
    if (request->descriptor != &zhurnal__v1__get_page_request__descriptor) {
        return;
    }
    const uint64_t page = ((const Zhurnal__V1__GetPageRequest *)request)->page;
    if (a->page_count > 0 && a->pages[a->page_count - 1].page == page) {
        return;
    }
    struct archive_page *pages =
        arena_grow(&a->lasting, a->pages, a->page_count, sizeof *pages, &a->page_room);
    if (pages != NULL) {
        a->pages = pages;
        a->pages[a->page_count++] = (struct archive_page){.page = page};
    }
}

static int ask_next(struct year_archive *a, struct error *err)
{
    a->calls.next = school_export_calls(a->export)->next;
    a->counts = school_export_counts(a->export);
    a->progress.done = a->counts.pages;
    a->progress.total = a->counts.pages_in_all;
    if (a->calls.next.request == NULL) {
        school_export_free(a->export);
        a->export = NULL;
        return archive_printouts_begin(a, err);
    }
    note_page(a, a->calls.next.request);
    return STATUS_OK;
}

static int take(struct year_archive *a, struct bytes message, struct error *err)
{
    const struct document_calls *calls = school_export_calls(a->export);
    int status = calls->take(calls->arg, message, err);
    return status == STATUS_OK ? ask_next(a, err) : status;
}

int archive_tables_begin(struct year_archive *a, struct error *err)
{
    a->sink = (struct spreadsheet_sink){.add_tab = add_tab, .add_row = add_row, .arg = a};
    a->export = school_export_create(&(struct school_export_options){.school = a->options.school,
        .person = a->options.person,
        .role = a->actor.role,
        .now_ms = a->options.now_ms,
        .year = a->year->year,
        .is_first_format = a->drawn.format == ARCHIVE_FORMAT_FIRST,
        .sink = &a->sink});
    a->take = take;
    return a->export != NULL ? ask_next(a, err) : error_no_memory(err);
}
