#include "cli/school/report_person.h"

#include "cli/client/method.h"
#include "cli/common/progress.h"
#include "documents/paper/person_file.h"
#include "proto/words/words.h"

#include <stdlib.h>

enum { COLUMNS = 10, NUMBER_COLUMN = COLUMNS - 1 };

static const char *const HEADINGS[COLUMNS] = {"Раздел", "День", "Предмет", "Запись", "Содержание",
    "Состояние", "Кто внёс", "Когда", "Событие", "Номер"};

struct taking {
    Zhurnal__V1__ExportPersonRequest *request;
    bool is_html, has_more, has_headings;
    struct person_file file;
    struct report_writer writer;
    struct progress progress;
    int status;
};

/* «5; Вес: 2». The caller frees it. NULL: no memory. */
static char *details_of(const Zhurnal__V1__PersonItem *item)
{
    char *text = NULL;
    size_t size;
    FILE *out = open_memstream(&text, &size);
    for (size_t i = 0; out != NULL && i < item->n_details; i++) {
        const Zhurnal__V1__PersonDetail *detail = item->details[i];
        (void)fprintf(out, "%s%s%s%s", i > 0 ? "; " : "", detail->label,
            detail->label[0] != '\0' ? ": " : "", detail->text);
    }
    if (out != NULL && fclose(out) != 0) {
        free(text);
        return NULL;
    }
    return text;
}

static int add_row(struct taking *taking, const Zhurnal__V1__PersonItem *item)
{
    char day[WORDS_SIZE];
    char *details = details_of(item);
    const char *texts[NUMBER_COLUMN] = {person_file_section(item->section),
        words_date(item->day, day), item->subject_name, item->title, details,
        person_file_state(item->state), item->author, item->recorded_at, item->kind};
    Zhurnal__V1__Value values[COLUMNS];
    Zhurnal__V1__Value *cells[COLUMNS];
    Zhurnal__V1__Row row = ZHURNAL__V1__ROW__INIT;
    Zhurnal__V1__Row *rows = &row;
    Zhurnal__V1__RunReportResponse part = ZHURNAL__V1__RUN_REPORT_RESPONSE__INIT;
    if (details == NULL) {
        return STATUS_NO_MEMORY;
    }
    for (size_t i = 0; i < COLUMNS; i++) {
        cells[i] = &values[i];
        zhurnal__v1__value__init(cells[i]);
        if (i == NUMBER_COLUMN) {
            values[i].value_case = ZHURNAL__V1__VALUE__VALUE_NUMBER;
            values[i].number = (int64_t)item->index;
        } else if (texts[i][0] != '\0') {
            values[i].value_case = ZHURNAL__V1__VALUE__VALUE_TEXT;
            values[i].text = (char *)(uintptr_t)texts[i];
        }
    }
    row.values = cells;
    row.n_values = COLUMNS;
    part.rows = &rows;
    part.n_rows = 1;
    int status = report_writer_add(&taking->writer, &part);
    free(details);
    return status;
}

static int add_rows(struct taking *taking, const Zhurnal__V1__ExportPersonResponse *answer)
{
    int status = STATUS_OK;
    if (!taking->has_headings) {
        Zhurnal__V1__RunReportResponse first = ZHURNAL__V1__RUN_REPORT_RESPONSE__INIT;
        first.index = answer->index;
        first.columns = (char **)(uintptr_t)HEADINGS;
        first.n_columns = COLUMNS;
        status = report_writer_add(&taking->writer, &first);
        taking->has_headings = true;
    }
    for (size_t i = 0; status == STATUS_OK && i < answer->n_items; i++) {
        status = add_row(taking, answer->items[i]);
    }
    return status;
}

static int take_answer(void *arg, const ProtobufCMessage *message)
{
    struct taking *taking = arg;
    const Zhurnal__V1__ExportPersonResponse *answer = (const void *)message;
    progress_end(&taking->progress);
    taking->status =
        taking->is_html ? person_file_add(&taking->file, answer) : add_rows(taking, answer);
    taking->has_more = person_file_ask_on(taking->request, answer);
    if (taking->has_more) {
        taking->progress.total = answer->index;
        progress_at(&taking->progress, answer->next_after_index);
    }
    return taking->status == STATUS_OK ? EXIT_OK : EXIT_REFUSED;
}

int report_person(struct cli_session *session, Zhurnal__V1__ExportPersonRequest *request,
    enum report_format format, bool is_html)
{
    struct taking taking = {.request = request, .is_html = is_html, .has_more = true};
    const struct method_taker taker = {.take = take_answer, .arg = &taking};
    int code = EXIT_OK;
    person_file_init(&taking.file);
    progress_begin(&taking.progress, "reading", 0);
    report_writer_init(&taking.writer, is_html ? REPORT_TABLE : format, stdout);
    while (code == EXIT_OK && taking.has_more) {
        code = method_call(session, &request->base, &taker);
    }
    progress_end(&taking.progress);
    int status = report_writer_end(&taking.writer);
    status = taking.status != STATUS_OK ? taking.status : status;
    if (code == EXIT_OK && is_html) {
        status = person_file_write(&taking.file, stdout);
    }
    person_file_deinit(&taking.file);
    if (status != STATUS_OK && !reader_has_left()) {
        say("the export cannot be written: %s", status_text(status));
        return EXIT_REFUSED;
    }
    return code;
}
