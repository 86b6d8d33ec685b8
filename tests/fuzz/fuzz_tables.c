/* A school's file of any format, read as a list of people and as a table of marks. All that comes
 * out is UTF-8, and a refusal has a note. FreeXL runs in a process of its own, so of an xls file
 * only our own reader of records is run here. */
#include "documents/tables/marks_list.h"
#include "documents/tables/people_list.h"
#include "documents/tables/xls_records.h"
#include "proto/codec/guard.h"
#include "tests/fuzz/input.h"

static void expect_text(const char *text)
{
    expect(guard_is_text(bytes_of(text, strlen(text))));
}

static void read_values(const char *text)
{
    unsigned a;
    unsigned b;
    struct class_title title;
    expect(!value_time(text, &a) || a < 24 * 60);
    expect(!value_range(text, &a, &b) || a <= b);
    if (value_class(text, &title)) {
        expect_text(title.letter);
    }
}

static void read_sheet(const struct sheet *sheet, struct notes *notes)
{
    static const char *const subjects[] = {"Труд"};
    const struct finder_options of_marks = {.subjects = {subjects, 1}};
    struct people_list people = {0};
    struct found_tables found = {0};
    struct walk walk = {&of_marks, .notes = notes};
    for (size_t column = 0; column < sheet->width; column++) {
        expect_text(sheet_lines(sheet, 0, column));
        read_values(sheet_text(sheet, 0, column));
    }
    people_list_read(&people, sheet, &(struct people_options){.today = 20261226}, notes);
    for (size_t i = 0; i < people.count; i++) {
        expect(people.at[i].name.given[0] != '\0' && people.at[i].roles != 0);
        expect_text(person_name_text(notes, &people.at[i].name));
    }
    (void)marks_list_fits(sheet, notes);
    marks_list_find(&found, sheet, &of_marks, notes);
    for (size_t i = 0; i < found.count; i++) {
        const struct found_table *at = &found.at[i];
        struct marks_table table;
        expect(at->begin < at->end && at->end <= at->sheet->row_count);
        expect_text(at->heading);
        expect_text(at->facts.subject != NULL ? at->facts.subject : "");
        marks_table_begin(&table, &walk, at);
        table.year_begins = 20260901;
        marks_table_read(&table, notes);
        for (size_t k = 0; k < table.count; k++) {
            expect_text(table.at[k].subject != NULL ? table.at[k].subject : "");
        }
    }
}

/* Damage would hardly ever get past the checksums of a zip. So a sheet of xlsx comes bare. */
static void read_bare_sheet(struct bytes sheet, struct workbook *book, struct notes *notes)
{
    static const char workbook[] = "<w><sheet name='a' id='s'/></w>";
    static const char relations[] = "<r><r Id='s' Type='worksheet' Target='s.xml'/></r>";
    const char *const names[] = {"xl/workbook.xml", "xl/_rels/workbook.xml.rels", "xl/s.xml",
        "xl/styles.xml", "xl/sharedStrings.xml"};
    const struct bytes parts[] = {bytes_of(workbook, sizeof workbook - 1),
        bytes_of(relations, sizeof relations - 1), sheet, sheet, sheet};
    zip_source_t *source = zip_source_buffer_create(NULL, 0, 0, NULL);
    zip_source_keep(source);
    zip_t *zip = zip_open_from_source(source, ZIP_TRUNCATE, NULL);
    for (size_t i = 0; i < sizeof names / sizeof *names; i++) {
        expect(zip_file_add(
                   zip, names[i], zip_source_buffer(zip, parts[i].data, parts[i].size, 0), 0) >= 0);
        expect(zip_set_file_compression(zip, i, ZIP_CM_STORE, 0) == 0);
    }
    zip_stat_t stat;
    expect(
        zip_close(zip) == 0 && zip_source_stat(source, &stat) == 0 && zip_source_open(source) == 0);
    uint8_t *data = arena_alloc(notes->arena, stat.size);
    expect(zip_source_read(source, data, stat.size) == (zip_int64_t)stat.size &&
        zip_source_close(source) == 0);
    zip_source_free(source);
    (void)workbook_read(book, "f", bytes_of(data, stat.size), notes);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    static struct xls_records records;
    struct arena arena;
    struct notes notes;
    struct workbook book = {0};
    const struct bytes content = bytes_of(data, size);
    arena_init(&arena, WORKBOOK_ARENA_LIMIT);
    notes_init(&notes, &arena, size % 2 == 0 ? NOTES_ENGLISH : NOTES_RUSSIAN);
    if (size > 0 && memmem(data, size, "\xD0\xCF\x11\xE0", 4) != NULL) {
        (void)xls_records_read(content, &arena, &records);
    } else if (size > 10 && memcmp(data, "<worksheet", 10) == 0) {
        read_bare_sheet(content, &book, &notes);
    } else {
        const int status = workbook_read(&book, "5А.csv", content, &notes);
        expect((status == STATUS_OK) == (notes.counts[NOTE_FAULT] == 0));
    }
    for (size_t i = 0; i < book.count; i++) {
        read_sheet(&book.sheets[i], &notes);
    }
    for (size_t i = 0; i < notes.count; i++) {
        expect_text(notes.at[i].text);
        expect_text(notes_place(&notes, notes.at[i].place));
    }
    arena_reset(&arena);
    return 0;
}
