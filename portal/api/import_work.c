#include "portal/api/import_work.h"

#include "base/civil_day.h"
#include "documents/import/columns.h"
#include "documents/import/model/markups.h"
#include "documents/tables/lessons/topics.h"
#include "portal/common/nodes.h"
#include "proto/codec/guard.h"

#include <stdlib.h>
#include <string.h>

enum { DECIMAL = 10, LINE_MAX_SIZE = 1 << 20, FILE_NAME_MAX = 1000 };

static const char *asked_text(const struct import_work *work, const char *name)
{
    const char *text = json_string_value(json_object_get(work->asked, name));
    return text != NULL ? text : "";
}

/* ---- the request ---- */

static int read_files(struct import_work *work, struct error *err)
{
    const json_t *files = json_object_get(work->asked, "files");
    struct bytes rest = buffer_bytes(&work->content);
    if (json_array_size(files) > IMPORT_FILES_MAX) {
        return error_set(err, STATUS_INVALID, "send at most %d files at once", IMPORT_FILES_MAX);
    }
    for (size_t i = 0; i < json_array_size(files); i++) {
        const json_t *file = json_array_get(files, i);
        const char *name = json_string_value(json_object_get(file, "name"));
        json_int_t size = json_integer_value(json_object_get(file, "size"));
        if (size < 0 || (size_t)size > rest.size ||
            (name != NULL && strlen(name) > FILE_NAME_MAX)) {
            return error_set(err, STATUS_INVALID, "files[%zu] has a wrong size or name", i);
        }
        work->files[work->file_count++] =
            (struct lists_file){name, bytes_of(rest.data, (size_t)size)};
        rest = size > 0 ? bytes_of(rest.data + size, rest.size - (size_t)size) : rest;
    }
    bool needs_files = work->task != IMPORT_LIST && work->taken_back == 0;
    if (rest.size > 0 || needs_files != (work->file_count > 0) ||
        (work->task == IMPORT_TOPICS && work->file_count != 1)) {
        return error_set(err, STATUS_INVALID, "files must list what follows the first line");
    }
    return STATUS_OK;
}

int import_work_read_body(struct import_work *work, struct bytes body, struct error *err)
{
    const uint8_t *end = body.size > 0 ? memchr(body.data, '\n', body.size) : NULL;
    size_t size = end != NULL ? (size_t)(end - body.data) : body.size;
    size_t rest = end != NULL ? body.size - size - 1 : 0;
    if (size > LINE_MAX_SIZE || rest > WORKBOOK_FILE_MAX) {
        return error_set(
            err, STATUS_TOO_LARGE, "the files may have 10 MiB, and the first line 1 MiB");
    }
    work->asked = size > 0 ? json_loadb((const char *)body.data, size, 0, NULL) : NULL;
    const ProtobufCEnumValue *role = protobuf_c_enum_descriptor_get_value_by_name(
        &zhurnal__v1__role__descriptor, asked_text(work, "role"));
    const json_t *answers = json_object_get(work->asked, "answers");
    if (role == NULL || (answers != NULL && !json_is_object(answers))) {
        return error_set(err, STATUS_INVALID,
            "the first line must be a JSON object with a role, and answers must be an object");
    }
    work->taken_back =
        work->task != IMPORT_TOPICS ? strtoull(asked_text(work, "takeBack"), NULL, DECIMAL) : 0;
    work->options.role = (Zhurnal__V1__Role)role->value;
    work->options.answers = answers;
    work->options.is_russian = true;
    work->options.takes_back = work->taken_back != 0 || work->task == IMPORT_LIST;
    if (rest > 0 && buffer_append(&work->content, end + 1, rest) != STATUS_OK) {
        return error_no_memory(err);
    }
    return read_files(work, err);
}

/* Takes ownership of the object, which may be NULL. */
static int set_answer(struct import_work *work, json_t *object)
{
    work->answer = object != NULL ? json_dumps(object, JSON_COMPACT) : NULL;
    json_decref(object);
    return work->answer != NULL ? STATUS_OK : STATUS_NO_MEMORY;
}

/* ---- a plan of topics ---- */

static json_t *describe_notes(struct notes *notes, enum note_kind kind)
{
    json_t *array = json_array();
    for (size_t i = 0; array != NULL && i < notes->count; i++) {
        const struct note *note = &notes->at[i];
        if (note->kind == kind &&
            json_array_append_new(array,
                json_pack("{s:s, s:s}", "text", note->text, "where",
                    notes_place(notes, note->place))) != 0) {
            json_decref(array);
            array = NULL;
        }
    }
    return array;
}

static json_t *describe_topics(const struct topics_list *list)
{
    json_t *array = json_array();
    for (size_t i = 0; array != NULL && i < list->count && i < TOPICS_MAX; i++) {
        const struct listed_topic *at = &list->at[i];
        if (json_array_append_new(array,
                json_pack("{s:i, s:s, s:i, s:i, s:s}", "number", (int)at->number, "topic",
                    at->topic, "hours", (int)at->hours, "day", (int)at->day, "homework",
                    at->homework)) != 0) {
            json_decref(array);
            array = NULL;
        }
    }
    return array;
}

/* Describes how the cell of each topic will be recorded, for the sheet on the screen. */
static json_t *describe_markup(const struct markups *markups, const struct workbook *book,
    const struct topics_list *list, struct notes *notes)
{
    json_t *markup = markups_describe(markups, book, notes);
    json_t *records = json_object_get(json_object_get(markup, "view"), "records");
    for (size_t i = 0; records != NULL && i < list->count && i < TOPICS_MAX; i++) {
        const struct listed_topic *at = &list->at[i];
        (void)json_array_append_new(records,
            json_pack("{s:i, s:i, s:s, s:s}", "row", (int)at->place.row, "column",
                (int)at->place.column, "where",
                notes_format(notes, "тема %u, часов %u", at->number, at->hours), "text",
                at->topic));
    }
    return markup;
}

static json_t *describe_grades(const struct topics_list *list)
{
    json_t *array = json_array();
    for (int grade = 1; list->grades >> grade != 0; grade++) {
        if ((list->grades >> grade & 1) != 0 &&
            json_array_append_new(array, json_integer(grade)) != 0) {
            json_decref(array);
            return NULL;
        }
    }
    return array;
}

static int read_topics(struct import_work *work)
{
    struct arena arena;
    struct notes notes;
    struct workbook book = {0};
    struct topics_list list = {0};
    struct markups markups = {0};
    uint32_t begins = (uint32_t)json_integer_value(json_object_get(work->asked, "yearBegins"));
    const char *grade = json_string_value(json_object_get(work->options.answers, "grade"));
    arena_init(&arena, WORKBOOK_ARENA_LIMIT);
    notes_init(&notes, &arena, NOTES_RUSSIAN);
    (void)topics_open(&book, work->files[0].name, work->files[0].content, &notes);
    const struct table_choices choices = columns_choices(work->options.answers, &book, &notes);
    const struct finder_options options = {.choices = &choices, .edits = &markups.edits};
    const bool has_memory = markups_take(&markups, work->options.answers, &book, &notes);
    if (notes_status(&notes) == STATUS_OK) {
        topics_read(&list, &book, civil_day_exists(begins) ? begins : 0,
            grade != NULL ? (unsigned)strtoul(grade, NULL, DECIMAL) : 0, &options, &notes);
    }
    const struct columns_source source = {
        .book = &book, .tables = &list.table, .table_count = list.table.sheet != NULL};
    json_t *answer = arena.status != STATUS_OK || !has_memory
        ? NULL
        : json_pack("{s:o, s:o, s:i, s:o, s:o, s:o, s:o, s:o}", "topics", describe_topics(&list),
              "grades", describe_grades(&list), "statedHours", (int)list.stated_hours, "faults",
              describe_notes(&notes, NOTE_FAULT), "warnings", describe_notes(&notes, NOTE_WARNING),
              "unread", describe_notes(&notes, NOTE_NOT_READ), "sheets",
              columns_describe(&source, &notes), "markup",
              describe_markup(&markups, &book, &list, &notes));
    markups_deinit(&markups);
    int status = set_answer(work, answer);
    status = arena.status != STATUS_OK ? arena.status : status;
    arena_reset(&arena);
    return status;
}

/* ---- the lists of the office ---- */

static int take_roster(struct import_work *work)
{
    struct arena arena;
    arena_init(&arena, guard_arena_limit(NODES_REPLY_MAX));
    const void *response = guard_decode(
        &zhurnal__v1__get_roster_response__descriptor, buffer_bytes(&work->roster), &arena, NULL);
    int status = response != NULL ? lists_take_read(work->lists, response) : STATUS_TOO_LARGE;
    arena_reset(&arena);
    buffer_deinit(&work->roster);
    return status;
}

static int compare(struct import_work *work)
{
    if (work->task == IMPORT_LIST) {
        return set_answer(work, json_pack("{s:o}", "loads", lists_imports(work->lists)));
    }
    int status = work->taken_back != 0 ? lists_take_back(work->lists, work->taken_back)
                                       : lists_compare(work->lists);
    if (status != STATUS_OK) {
        return status;
    }
    work->is_agreed = work->task == IMPORT_RECORD && lists_is_ready(work->lists) &&
        strcmp(lists_digest(work->lists), asked_text(work, "digest")) == 0;
    if (work->is_agreed) {
        return STATUS_OK;
    }
    json_t *preview = lists_preview(work->lists);
    if (json_is_true(json_object_get(work->asked, "sheets")) &&
        json_object_set_new(preview, "sheets", lists_sheets(work->lists)) != 0) {
        json_decref(preview);
        preview = NULL;
    }
    return set_answer(work, preview);
}

static int step(struct import_work *work)
{
    if (work->task == IMPORT_TOPICS) {
        return read_topics(work);
    }
    int status = STATUS_OK;
    if (work->lists != NULL) {
        status = take_roster(work);
    } else if ((work->lists = lists_new(&work->options)) == NULL) {
        status = STATUS_NO_MEMORY;
    } else if (work->file_count > 0) {
        status = lists_read(work->lists, work->files, work->file_count);
    }
    work->next_read = status == STATUS_OK ? lists_next_read(work->lists) : NULL;
    return status == STATUS_OK && work->next_read == NULL ? compare(work) : status;
}

void import_work_step(struct import_work *work)
{
    work->status = step(work);
}

void import_work_deinit(struct import_work *work)
{
    if (work->lists != NULL) {
        lists_free(work->lists);
    }
    json_decref(work->asked);
    buffer_deinit(&work->content);
    buffer_deinit(&work->roster);
    free(work->answer);
}
