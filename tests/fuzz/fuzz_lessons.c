/* A file as the readers of plans and timetables get it. What they return, the journal must take. */
#include "documents/import/columns.h"
#include "documents/tables/lessons/timetable_list.h"
#include "documents/tables/lessons/topics.h"
#include "tests/fuzz/input.h"

enum { YEAR_BEGINS = 20260901, WEEKDAYS = 7 };

/* jansson takes only UTF-8. */
static void expect_text(const char *text)
{
    json_t *string = json_string(text);
    expect(string != NULL);
    json_decref(string);
}

static void read_topics(const struct workbook *book, struct notes *notes)
{
    struct topics_list list;
    topics_read(&list, book, YEAR_BEGINS, 5, &(struct finder_options){.choices = NULL}, notes);
    if (notes->arena->status != STATUS_OK) {
        return;
    }
    for (size_t i = 0; i < list.count; i++) {
        expect(list.at[i].number > (i > 0 ? list.at[i - 1].number : 0));
        expect(list.at[i].hours >= 1 && list.at[i].hours <= TOPIC_HOURS_MAX);
        expect(list.at[i].topic[0] != '\0');
        expect_text(list.at[i].topic);
        expect_text(list.at[i].homework);
    }
    const struct columns_source source = {
        .book = book, .tables = &list.table, .table_count = list.table.sheet != NULL};
    json_t *sheets = columns_describe(&source, notes);
    expect(sheets != NULL);
    json_decref(sheets);
}

static void check_hours(const struct timetable_list *list)
{
    for (size_t i = 0; i < list->count; i++) {
        const struct listed_hour *hour = &list->at[i];
        expect((hour->is_of_load || hour->weekday >= 1) && hour->weekday <= WEEKDAYS);
        expect(hour->week <= 2 && hour->shift <= TIMETABLE_SHIFTS);
        expect((hour->is_of_load || hour->slot >= 1) && hour->slot <= TIMETABLE_SLOTS_MAX);
        expect(hour->class_title.grade != 0 && hour->subject[0] != '\0');
        expect_text(hour->subject);
        expect_text(hour->teacher);
        expect_text(hour->room);
        expect_text(hour->group);
    }
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    struct arena arena;
    struct notes notes;
    struct workbook book = {0};
    struct timetable_list list = {0};
    const struct bytes content = bytes_of(data, size);
    arena_init(&arena, WORKBOOK_ARENA_LIMIT);
    notes_init(&notes, &arena, NOTES_RUSSIAN);
    if (workbook_form_of(content) == WORKBOOK_XML) {
        timetable_asc_read(&list, "file", content, &notes);
    } else if (topics_open(&book, NULL, content, &notes) == STATUS_OK) {
        read_topics(&book, &notes);
        for (size_t i = 0; i < book.count; i++) {
            timetable_list_read(&list, &book.sheets[i], &(struct timetable_options){0}, &notes);
        }
    }
    if (arena.status == STATUS_OK) {
        check_hours(&list);
    }
    arena_reset(&arena);
    return 0;
}
