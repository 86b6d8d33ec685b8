/* A sheet with any gestures and answers, read as marks, as a timetable and as a plan. The input is
 * the answers as JSON, a form feed, and the file. Each filled value is used, or shown as not used.
 */
#include "documents/import/model/markups.h"
#include "documents/tables/lessons/timetable_list.h"
#include "documents/tables/lessons/topics.h"
#include "documents/tables/marks_list.h"
#include "tests/fuzz/input.h"

enum { YEAR_BEGINS = 20260901 };

static const char *ask(void *arg, const struct text_question *question)
{
    const struct markups *markups = arg;
    return json_string_value(json_object_get(markups->answers, question->text));
}

static void check_view(
    const struct markups *markups, const struct workbook *book, struct notes *notes)
{
    json_t *markup =
        notes->arena->status == STATUS_OK ? markups_describe(markups, book, notes) : NULL;
    expect(markup != NULL || notes->arena->status != STATUS_OK);
    json_decref(markup);
}

static void read_marks(
    const struct sheet *sheet, const struct finder_options *options, struct notes *notes)
{
    struct found_tables found = {0};
    struct walk walk = {options, .notes = notes};
    marks_list_find(&found, sheet, options, notes);
    for (size_t i = 0; i < found.count && notes->arena->status == STATUS_OK; i++) {
        struct marks_table table;
        marks_table_begin(&table, &walk, &found.at[i]);
        table.year_begins = YEAR_BEGINS;
        marks_table_inspect(&table);
        marks_table_read(&table, notes);
        for (size_t k = 0; k < table.count; k++) {
            const struct place place = table.at[k].place;
            const struct markup_cell *cell =
                markup_cell(sheet, sheet_row_from(sheet, place.row), place.column - 1);
            expect(cell->role == AS_VALUE && cell->state == VALUE_USED && table.at[k].work != NULL);
        }
    }
    markup_name_unread(sheet, notes);
}

static void read_lessons(
    const struct sheet *sheet, const struct finder_options *options, struct notes *notes)
{
    static struct timetable_list list;
    list = (struct timetable_list){0};
    timetable_list_read(&list, sheet, &(struct timetable_options){.finder = *options}, notes);
    for (size_t i = 0; i < list.count; i++) {
        const struct listed_hour *hour = &list.at[i];
        expect(hour->is_of_load || (hour->weekday >= 1 && hour->weekday <= DAYS_IN_WEEK));
        expect(hour->is_of_load || (hour->slot >= 1 && hour->slot <= TIMETABLE_SLOTS_MAX));
        expect(hour->class_title.grade != 0 && hour->subject[0] != '\0' && hour->week <= 2);
        expect(hour->teacher != NULL && hour->room != NULL && hour->group != NULL);
    }
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    static struct markups markups;
    const uint8_t *end = size > 0 ? memchr(data, '\f', size) : NULL;
    json_t *answers =
        end != NULL ? json_loadb((const char *)data, (size_t)(end - data), 0, NULL) : NULL;
    if (end == NULL || !json_is_object(answers)) {
        json_decref(answers);
        return 0;
    }
    struct arena arena;
    struct notes notes;
    struct workbook book = {0};
    struct topics_list topics;
    arena_init(&arena, WORKBOOK_ARENA_LIMIT);
    notes_init(&notes, &arena, NOTES_RUSSIAN);
    markups = (struct markups){0};
    (void)workbook_read(
        &book, "5А Труд.csv", bytes_of(end + 1, size - (size_t)(end + 1 - data)), &notes);
    expect(markups_take(&markups, answers, &book, &notes));
    const struct finder_options options = {.edits = &markups.edits,
        .has_captions_below = json_object_get(answers, "captions") != NULL,
        .ask = ask,
        .arg = &markups};
    topics_read(&topics, &book, YEAR_BEGINS, 0, &options, &notes);
    check_view(&markups, &book, &notes);
    for (size_t i = 0; i < book.count; i++) {
        read_marks(&book.sheets[i], &options, &notes);
        check_view(&markups, &book, &notes);
        read_lessons(&book.sheets[i], &options, &notes);
    }
    check_view(&markups, &book, &notes);
    markups_deinit(&markups);
    json_decref(answers);
    arena_reset(&arena);
    return 0;
}
