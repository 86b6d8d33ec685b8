/* Files of every format and encoding become the same cells, or a fault that names the cause. */
#include "base/buffer.h"
#include "documents/tables/xml.h"
#include "tests/documents/reading.h"
#include "tests/lib/random.h"

#include <zip.h>

#define COUNT(array) (sizeof(array) / sizeof *(array))

/* "[sheet] 1:a|b 2:c", with the text of a merged cell in all its cells. */
static const char *cells(void)
{
    const char *all = "";
    for (size_t s = 0; s < book.count; s++) {
        const struct sheet *sheet = &book.sheets[s];
        all = TEXT("%s[%s%s]", all, sheet->title, sheet->is_hidden ? " hidden" : "");
        for (size_t row = 0; row < sheet->row_count; row++) {
            all = TEXT(
                "%s %u%s:", all, sheet->rows[row].number, sheet->rows[row].is_hidden ? "h" : "");
            for (size_t column = 0; column < sheet->rows[row].count; column++) {
                all = TEXT("%s%s%s", all, column > 0 ? "|" : "", sheet_spread(sheet, row, column));
            }
        }
    }
    return all;
}

static void assert_read(struct bytes content, const char *expected)
{
    int status = read_bytes("f", content);
    assert_string_equal(said(NOTE_FAULT), "");
    assert_int_equal(status, STATUS_OK);
    assert_string_equal(cells(), expected);
}

static void assert_refused(struct bytes content, const char *cause)
{
    assert_int_not_equal(read_bytes("f", content), STATUS_OK);
    assert_int_equal(book.count, 0);
    assert_said(NOTE_FAULT, cause);
}

struct member {
    const char *name;
    struct bytes content;
};

static struct bytes zip_of(const struct member *members, size_t count)
{
    zip_source_t *source = zip_source_buffer_create(NULL, 0, 0, NULL);
    zip_source_keep(source);
    zip_t *zip = zip_open_from_source(source, ZIP_TRUNCATE, NULL);
    for (size_t i = 0; i < count; i++) {
        zip_source_t *data =
            zip_source_buffer(zip, members[i].content.data, members[i].content.size, 0);
        assert_int_equal(zip_file_add(zip, members[i].name, data, 0), i);
        assert_int_equal(zip_set_file_compression(zip, i, ZIP_CM_DEFLATE, 1), 0);
    }
    assert_int_equal(zip_close(zip), 0);
    zip_stat_t stat;
    assert_int_equal(zip_source_stat(source, &stat), 0);
    uint8_t *data = arena_alloc(&arena, stat.size);
    assert_int_equal(zip_source_open(source), 0);
    assert_int_equal(zip_source_read(source, data, stat.size), stat.size);
    assert_int_equal(zip_source_close(source), 0);
    zip_source_free(source);
    return bytes_of(data, stat.size);
}

/* The styles 1, 2 and 3 are a date, a time, and a number with a unit. */
static struct bytes xlsx_of(const char *properties, const char *strings, const char *sheet)
{
    const struct member members[] = {
        {"xl/workbook.xml",
            bytes_of_text(TEXT(
                "<workbook>%s<sheets><sheet name='Л' r:id='s'/></sheets></workbook>", properties))},
        {"xl/_rels/workbook.xml.rels",
            bytes_of_text("<R><Relationship Id='s' Type='x/worksheet' Target='/xl/s.xml'/></R>")},
        {"xl/styles.xml",
            bytes_of_text("<s><numFmts><numFmt numFmtId='164' formatCode='[$-419]dd\\.mm\\.yy'/>"
                          "<numFmt numFmtId='165' formatCode='[Red]0\" "
                          "days\"'/></numFmts><cellXfs><xf/><xf numFmtId='164'/>"
                          "<xf numFmtId='20'/><xf numFmtId='165'/></cellXfs></s>")},
        {"xl/sharedStrings.xml", bytes_of_text(TEXT("<sst>%s</sst>", strings))},
        {"xl/s.xml",
            bytes_of_text(TEXT("<worksheet><sheetData>%s</sheetData></worksheet>", sheet))},
    };
    return zip_of(members, COUNT(members));
}

/* ---- text ---- */

static void separators_and_quotes(void **state)
{
    static const char *const cases[][2] = {
        {"a;b\r\n1,5;2\r\n", "[f] 1:a|b 2:1,5|2"},
        {"Список, 5А\n\n;;\na;b\n1;2", "[f] 1:Список, 5А 4:a|b 5:1|2"},
        {"sep=|\na|b,c\r1|2", "[f] 2:a|b,c 3:1|2"},
        {"a, b\n1, \"x, \"\"y\"\"\" \n", "[f] 1:a|b 2:1|x, \"y\""},
        {"a\tb\n5 \"А\"\t\"Ромашка\" и др.\n", "[f] 1:a|b 2:5 \"А\"|\"Ромашка\" и др."},
        {"a,b,c\n1,\"Грозный,\nул. Мира, 5\",3\n4,5,6",
            "[f] 1:a|b|c 2:1|Грозный, ул. Мира, 5|3 4:4|5|6"},
        {"a;b\n=\"007\";'=1+1\n=2+2;\xC2\xA0 x\xE2\x80\x8B\x1B  y\xC2\xA0",
            "[f] 1:a|b 2:007|=1+1 3:=2+2|x y"},
        {"Маи\xCC\x86я", "[f] 1:Майя"},
    };
    (void)state;
    for (size_t i = 0; i < COUNT(cases); i++) {
        assert_read(bytes_of_text(cases[i][0]), cases[i][1]);
    }
    assert_read(bytes_of_text("a;b\n\"x \n\n y\";z"), "[f] 1:a|b 2:x y|z");
    assert_string_equal(sheet_lines(&book.sheets[0], 1, 0), "x\ny");
}

static void an_unclosed_quote_swallows_no_rows(void **state)
{
    static const char *const cases[] = {
        "a;b;c\n1;\"x;y\n2;z;w\n",
        "a;b;c\n1;\"x;y\n2;\"z\";w\n",
        "a;b;c\n1;\"x;y\n2;z\";w\n3;4;5\n",
        "a,b,c\n1,\"x,y\n2,z,w\n3,4\",5\n",
        "a;b\n1;\"x",
    };
    (void)state;
    for (size_t i = 0; i < COUNT(cases); i++) {
        assert_refused(bytes_of_text(cases[i]), "f:2, column B: a quote");
    }
    assert_refused(bytes_of_text("ФИО\n\"Ким Ян\nЛи Ада\"\n"), "f:2, column A: a quote");
}

static void encodings(void **state)
{
    static const char *const names[] = {
        "UTF-8", "UTF-16", "UTF-16LE", "UTF-16BE", "CP1251", "CP866", "KOI8-R", "MAC-CYRILLIC"};
    (void)state;
    for (size_t i = 0; i < COUNT(names); i++) {
        assert_read(encoded("ФИО;Класс\r\nЁлкина Майя Юрьевна;5А\r\n", names[i]),
            "[f] 1:ФИО|Класс 2:Ёлкина Майя Юрьевна|5А");
    }
    assert_read(encoded("ЖУКОВ ПЁТР", "CP866"), "[f] 1:ЖУКОВ ПЁТР");
    assert_read(encoded("ЖУКОВ ПЁТР", "CP1251"), "[f] 1:ЖУКОВ ПЁТР");
    assert_read(encoded("id,title\n5a,5А", "CP866"), "[f] 1:id|title 2:5a|5А");
    assert_read(encoded("José Müller", "CP1252"), "[f] 1:José Müller");
    assert_read(bytes_of_text("\xEF\xBB\xBF\"a\";b"), "[f] 1:a|b");
    assert_refused(
        bytes_of_text("Жуков Пётр\nЁлкина \xCC\xE0\xE9\xFF\n"), "f:2: the file is in UTF-8, but");
    assert_refused(bytes_of_text("Р–СѓРєРѕРІ РђРЅРЅР°"), "garbled");
}

static const char *random_cell(struct random_stream *random)
{
    static const char *const pieces[] = {
        "Иванова", "Пётр", "5", "01.02.2015", "x;y", "x,y", "\"", "и Анна", "Ann"};
    const char *text = pieces[random_below(random, 2)];
    for (unsigned i = random_below(random, 3); i > 0; i--) {
        text = TEXT("%s %s", text, pieces[random_below(random, COUNT(pieces))]);
    }
    return text;
}

static const char *quoted(const char *text)
{
    char *all = arena_alloc(&arena, 2 * strlen(text) + 1);
    for (char *to = all; *text != '\0'; text++) {
        *to++ = *text;
        if (*text == '"') {
            *to++ = '"';
        }
    }
    return TEXT("\"%s\"", all);
}

static void any_table_survives_any_way_of_saving(void **state)
{
    static const char *const names[] = {"UTF-8", "UTF-16", "UTF-16BE", "CP1251", "CP866"};
    static const char *const ends[] = {"\n", "\r\n", "\r"};
    (void)state;
    for (uint64_t seed = 1; seed <= 500; seed++) {
        struct random_stream random = {seed};
        begin_anew();
        const char separator[] = {";,\t"[random_below(&random, 3)], '"', '\0'};
        const char *end = ends[random_below(&random, COUNT(ends))];
        const unsigned width = 2 + random_below(&random, 4);
        const char *file = "";
        const char *expected = "[f]";
        for (unsigned row = 1, rows = 2 + random_below(&random, 6); row <= rows; row++) {
            expected = TEXT("%s %u:", expected, row);
            for (unsigned column = 0; column < width; column++) {
                const char *cell = row == 1 ? "Фамилия" : random_cell(&random);
                const bool is_quoted =
                    strpbrk(cell, separator) != NULL || random_below(&random, 4) == 0;
                file =
                    TEXT("%s%.*s%s", file, column > 0, separator, is_quoted ? quoted(cell) : cell);
                expected = TEXT("%s%s%s", expected, column > 0 ? "|" : "", cell);
            }
            file = TEXT("%s%s", file, end);
        }
        assert_read(encoded(file, names[random_below(&random, COUNT(names))]), expected);
    }
}

/* ---- workbooks ---- */

static void what_libreoffice_saves(void **state)
{
    static const char *const names[] = {"libreoffice.xlsx", "libreoffice.xls", "libreoffice.ods"};
    (void)state;
    for (size_t i = 0; i < COUNT(names); i++) {
        assert_int_equal(read_bytes("f", saved_file(names[i])), STATUS_OK);
        const char *all = cells();
        /* Merged cells; the results of three formulas; a hidden row; a hidden sheet with times. */
        assert_non_null(
            strstr(all, " 3:№|Ф.И.О. обучающегося (полностью)|Дата рождения|ФИО|Телефон|"));
        assert_non_null(strstr(all, "|2015-03-07|Газиева Хеда|89281234567|"));
        assert_non_null(strstr(all, " 5:2|Ежова Алёна|2015-06-01|"));
        assert_non_null(strstr(all, " 6h:3|Д'Артаньян Анна|42156 "));
        assert_non_null(strstr(all, "[тайна hidden] 1:08:30|2015-01-02 08:30|4.5|"));
        assert_string_equal(sheet_spread(&book.sheets[0], 1, 4), "Мать");
        assert_string_equal(
            notes_place(&notes, sheet_place(&book.sheets[0], 6, 2)), "f, sheet \"5А\", cell C7");
    }
    notes.language = NOTES_RUSSIAN;
    assert_string_equal(
        notes_place(&notes, sheet_place(&book.sheets[0], 6, 27)), "f, лист \"5А\", ячейка AB7");
}

static void cells_of_xlsx(void **state)
{
    (void)state;
    assert_read(
        xlsx_of("", "<si><r><t>Жу</t></r><r><t>ков_x000D_Пётр</t></r><rPh><t>no</t></rPh></si>",
            "<row><c t='s'><v>0</v></c><c "
            "t='inlineStr'><is><t>a</t></is></c><c><v>5.0</v></c><c><v>4.2156E4</v></c></row>"
            "<row r='7'><c r='B7' s='1'><v>4.2156E4</v></c><c s='2'><v>0.35416666</v></c><c "
            "s='3'><v>100</v></c>"
            "<c t='str'><f>WEBSERVICE(A1)</f><v>b</v></c><c "
            "t='d'><v>2015-03-07T00:00:00</v></c></row>"),
        "[Л] 1:Жуков Пётр|a|5|42156 7:|2015-06-01|08:30|100|b|2015-03-07");
    assert_read(xlsx_of("<workbookPr date1904='1'/>", "", "<row><c s='1'><v>40694</v></c></row>"),
        "[Л] 1:2015-06-01");
    assert_read(xlsx_of("", "", "<row><c><f>1+1</f></c></row>"), "[Л] 1:#NO_RESULT");
    assert_said(NOTE_WARNING, "cell A1: the formula has no saved result");
    assert_refused(xlsx_of("", "", "<row><c t='s'><v>0</v></c></row>"), "damaged");
}

static void merged_cells_with_one_shared_string_stay_apart(void **state)
{
    (void)state;
    assert_read(xlsx_of("", "<si><t>a</t></si>",
                    "<row><c t='s'><v>0</v></c><c r='C1' t='s'><v>0</v></c></row></sheetData>"
                    "<mergeCells><mergeCell ref='A1:B1'/></mergeCells><sheetData>"),
        "[Л] 1:a|a|a");
    assert_ptr_equal(sheet_spread(book.sheets, 0, 1), sheet_text(book.sheets, 0, 0));
    assert_ptr_not_equal(sheet_spread(book.sheets, 0, 1), sheet_text(book.sheets, 0, 2));
}

static void a_merged_cell_hides_the_texts_that_it_covers(void **state)
{
    (void)state;
    assert_read(xlsx_of("", "",
                    "<row><c><v>1</v></c><c><v>1</v></c></row><row><c><v>2</v></c></row>"
                    "<row><c><v>3</v></c></row></sheetData>"
                    "<mergeCells><mergeCell ref='A1:B2'/></mergeCells><sheetData>"),
        "[Л] 1:1 3:3");
    assert_string_equal(sheet_text(book.sheets, 0, 1), "");
    assert_string_equal(sheet_spread(book.sheets, 0, 1), "1");
}

static void what_programs_export_as_xls(void **state)
{
    (void)state;
    assert_read(encoded("<HTML><head><style>td{}</style></head><h1>5А</h1><table><tr><th "
                        "rowspan=2>ФИО<th colspan='2'>Мать"
                        "<tr><td>a&nbsp;&amp;<br>b<td>&#1071;</table>",
                    "CP1251"),
        "[f] 1:5А 2:ФИО|Мать 3:ФИО|a & b|Я");
    assert_read(
        bytes_of_text(
            "<?xml version='1.0'?><Workbook><Worksheet ss:Name='5А'><Table><Row ss:Index='2'>"
            "<Cell ss:MergeAcross='1'><Data>a</Data><Comment><Data>no</Data></Comment></Cell>"
            "<Cell><Data "
            "ss:Type='DateTime'>2015-03-07T00:00:00.000</Data></Cell></Row></Table></Worksheet></"
            "Workbook>"),
        "[5А] 2:a|a|2015-03-07");
    const struct member docx = {"word/document.xml",
        bytes_of_text("<w:document><w:p><w:t>5А</w:t></w:p><w:tbl><w:tr>"
                      "<w:tc><w:p><w:r><w:t>Ким</w:t></w:r></w:p><w:p><w:t>Ян</w:t></w:p></"
                      "w:tc><w:tc><w:p><w:t>b</w:t></w:p></w:tc></w:tr></w:tbl></w:document>")};
    assert_read(zip_of(&docx, 1), "[f] 1:5А 2:Ким Ян|b");
    const struct member with_formula = {"word/document.xml",
        bytes_of_text(
            "<w:document><w:tbl><w:tr><w:tc><w:p><w:drawing/></w:p></w:tc>"
            "<w:tc><w:p><w:t>График</w:t><w:object/></w:p></w:tc></w:tr></w:tbl></w:document>")};
    assert_read(zip_of(&with_formula, 1), "[f] 1:|График");
    assert_said(NOTE_WARNING, "column B: this text has a picture or a formula");
}

#define RUN(text)      "<w:r><w:t>" text "</w:t></w:r>"
#define CELL(inside)   "<w:tc><w:p>" inside "</w:p></w:tc>"
#define WITH(of, what) "<w:" of "Pr>" what "</w:" of "Pr>"

static void a_document_is_read_as_it_is_shown(void **state)
{
    static const char styles[] =
        "<w:styles><w:style w:styleId='h'><w:rPr><w:vanish/></w:rPr></w:style>"
        "<w:style w:styleId='s'><w:rPr><w:vanish w:val='0'/></w:rPr></w:style></w:styles>";
    /* Each is the start of a row, whose last cell has "z". */
    static const char *const cases[][2] = {
        {WITH("tr", "<w:gridBefore w:val='2'/>"), "||z"},
        {WITH("tr", "<w:trPrChange>" WITH("tr", "<w:gridBefore w:val='2'/>") "</w:trPrChange>"),
            "z"},
        {WITH("tr", "<w:del/>") CELL(RUN("x")) "</w:tr><w:tr>", "z"},
        {"<w:tc>" WITH("tc", "<w:cellDel/>") "<w:p>" RUN("x") "</w:p></w:tc>", "z"},
        {"<w:tc>" WITH("tc", "<w:tcPrChange><w:gridSpan w:val='2'/></w:tcPrChange>") "</w:tc>",
            "|z"},
        {"<w:tc><w:tbl><w:tr><w:tc>" WITH(
             "tc", "<w:gridSpan w:val='2'/>") "</w:tc></w:tr></w:tbl></w:tc>",
            "|z"},
        {CELL(RUN("a")) "<w:tc>" WITH("tc", "<w:hMerge/>") "</w:tc>", "a|a|z"},
        {CELL("<w:moveFrom>" RUN("x") "</w:moveFrom><w:moveTo>" RUN("a") "</w:moveTo>"), "a|z"},
        {CELL("<w:r>" WITH("r", "<w:vanish/>") "<w:t>x</w:t></w:r>" RUN("a")), "a|z"},
        {CELL("<w:r>" WITH("r", "<w:vanish w:val='0'/>") "<w:t>a</w:t></w:r>"), "a|z"},
        {CELL("<w:r>" WITH("r", "<w:rStyle w:val='h'/>") "<w:t>x</w:t></w:r>" RUN("a")), "a|z"},
        {CELL("<w:r>" WITH("r", "<w:rStyle w:val='s'/>") "<w:t>a</w:t></w:r>"), "a|z"},
        {CELL(WITH("p", "<w:pStyle w:val='h'/>")
                 RUN("x") "<w:r>" WITH("r", "<w:vanish w:val='0'/>") "<w:t>a</w:t></w:r>"),
            "a|z"},
        {CELL(WITH("p", WITH("r", "<w:del/>")) RUN("a") "</w:p><w:p>" RUN("b")), "ab|z"},
        {CELL(RUN("a") "\n  <wp:posOffset>635</wp:posOffset>" RUN("b")), "ab|z"},
        {CELL(RUN("a") "<w:r><w:cr/></w:r>" RUN("b")), "a b|z"},
        {CELL("<mc:Choice>" RUN("a") "</mc:Choice><mc:Fallback>" RUN("a") "</mc:Fallback>"), "a|z"},
        {CELL("<mc:Choice/><mc:Fallback>" RUN("a") "</mc:Fallback>"), "a|z"},
        {CELL("<w:txbxContent><w:p>" RUN("a") "</w:p></w:txbxContent>" RUN("b")), "a b|z"},
    };
    (void)state;
    for (size_t i = 0; i < COUNT(cases); i++) {
        const struct member word[] = {{"word/styles.xml", bytes_of_text(styles)},
            {"word/document.xml",
                bytes_of_text(TEXT("<w:document><w:tbl><w:tr>%s%s</w:tr></w:tbl></w:document>",
                    cases[i][0], CELL(RUN("z"))))}};
        assert_read(zip_of(word, COUNT(word)), TEXT("[f] 1:%s", cases[i][1]));
    }
    const struct member odt[] = {
        {"mimetype", bytes_of_text("application/vnd.oasis.opendocument.text")},
        {"content.xml",
            bytes_of_text(
                "<c><s:style s:name='T1'><s:text-properties text:display='none'/></s:style>"
                "<text:p>a<text:note><text:p>x</text:p></text:note><svg:desc>x</svg:desc>"
                "<text:span text:style-name='T1'>x</text:span></text:p></c>")}};
    assert_read(zip_of(odt, COUNT(odt)), "[f] 1:a");
}

static void a_zip_of_files(void **state)
{
    const struct member members[] = {{"../set/Users.CSV", bytes_of_text("a,b")},
        {"__MACOSX/set/._Users.CSV", bytes_of("\0\5\26", 3)},
        {"set\\photo.jpg", bytes_of_text("x")},
        {"5\x80.xlsx", xlsx_of("", "", "<row><c><v>1</v></c></row>")}};
    (void)state;
    assert_read(zip_of(members, COUNT(members)), "[Users] 1:a|b[Л] 1:1");
    assert_string_equal(book.sheets[1].file, "5А.xlsx");
    assert_string_equal(
        said(NOTE_NOT_READ), "photo.jpg: the file is not read: it is not a table\n");
}

static struct bytes changed(struct bytes content, struct bytes from, struct bytes to)
{
    uint8_t *copy = (uint8_t *)arena_copy(&arena, content.data, content.size);
    uint8_t *found = memmem(copy, content.size, from.data, from.size);
    assert_non_null(found);
    memcpy(found, to.data, to.size);
    return bytes_of(copy, content.size);
}

static void what_is_no_table_names_the_cause(void **state)
{
    const struct bytes xls = saved_file("libreoffice.xls");
    const struct bytes name = encoded("Workbook", "UTF-16LE");
    (void)state;
    assert_refused(bytes_of_text("%PDF-1.7"), "is PDF");
    assert_refused(bytes_of("a\0\1\2\3", 5), "nor text");
    assert_refused(changed(xls, name, encoded("EncryptedPackage", "UTF-16LE")), "password");
    assert_refused(changed(xls, name, encoded("WordDocument", "UTF-16LE")), "Word");
    assert_refused(changed(xls, name, encoded("PowerPoint", "UTF-16LE")), "another program");
    assert_refused(bytes_of(xls.data, xls.size / 2), "damaged");
    assert_refused(bytes_of(saved_file("libreoffice.xlsx").data, 2000), "damaged");
    assert_int_equal(workbook_form_of(bytes_of_text("\xEF\xBB\xBF {\"orgs\": []}")), WORKBOOK_JSON);
    assert_int_equal(
        workbook_form_of(encoded("<?xml version='1.0'?><timetable/>", "UTF-16")), WORKBOOK_XML);
}

static void old_and_protected_workbooks_are_not_called_damaged(void **state)
{
    const struct bytes xls = changed(saved_file("libreoffice.xls"), encoded("Workbook", "UTF-16LE"),
        encoded("WORKBOOK", "UTF-16LE"));
    const struct member ods[] = {{"mimetype", bytes_of_text("spreadsheet")},
        {"META-INF/manifest.xml",
            bytes_of_text("<m:manifest xmlns:m='m'><m:file-entry><m:encryption-data/>"
                          "</m:file-entry></m:manifest>")},
        {"content.xml", bytes_of_text("\x9C\x01")}};
    (void)state;
    assert_refused(xls, "this kind of xls");
    assert_refused(
        changed(xls, bytes_of("\x09\x08\x10\0\0\x06", 6), bytes_of("\x09\x08\x10\0\0\x05", 6)),
        "Excel 95");
    assert_refused(bytes_of("\x09\x04\x06\0\0\0\x10\0", 8), "Excel 4.0");
    assert_refused(zip_of(ods, COUNT(ods)), "password");
    assert_refused(zip_of(ods, COUNT(ods) - 1), "password");
}

static void damaged_workbooks_are_read_or_refused(void **state)
{
    static const char *const names[] = {
        "libreoffice.xls", "libreoffice.xls", "libreoffice.xlsx", "libreoffice.ods"};
    (void)state;
    for (uint64_t seed = 1; seed <= 200; seed++) {
        struct random_stream random = {seed};
        begin_anew();
        const struct bytes whole = saved_file(names[seed % COUNT(names)]);
        uint8_t *data = (uint8_t *)arena_copy(&arena, whole.data, whole.size);
        for (unsigned i = random_below(&random, 20); i > 0; i--) {
            data[random_below(&random, (unsigned)whole.size)] = (uint8_t)random_next(&random);
        }
        const int status = read_bytes("f", bytes_of(data, whole.size));
        assert_int_equal(status != STATUS_OK, notes.counts[NOTE_FAULT]);
    }
}

static int keep_name(void *context, const struct xml_element *element)
{
    *(const char **)context = TEXT("%s", xml_attribute(element, "name"));
    return STATUS_OK;
}

static void xml_has_no_entities(void **state)
{
    const char *name = "";
    const struct xml_handler handler = {.begin = keep_name, .context = &name};
    (void)state;
    assert_int_equal(
        xml_read("f",
            encoded("<?xml version='1.0' encoding='windows-1251'?><a name='5А'/>", "CP1251"),
            &handler, &notes),
        STATUS_OK);
    assert_int_equal(xml_read("f", bytes_of_text("<!DOCTYPE a [<!ENTITY e 'x'>]><a name='&e;'/>"),
                         &handler, &notes),
        STATUS_MALFORMED);
    assert_int_equal(
        xml_read("f", bytes_of_text("<!DOCTYPE a SYSTEM 'a.dtd'><a name='b'/>"), &handler, &notes),
        STATUS_MALFORMED);
    assert_string_equal(name, "5А");
    assert_said(NOTE_FAULT, "DOCTYPE");
}

/* ---- limits ---- */

static struct bytes repeated(const char *text, size_t count)
{
    const size_t size = strlen(text);
    char *all = arena_alloc(&arena, size * count + 1);
    for (size_t i = 0; i < size * count; i++) {
        all[i] = text[i % size];
    }
    return bytes_of(all, size * count);
}

static void limits(void **state)
{
    (void)state;
    assert_int_equal(read_bytes("f", repeated("a;b\n\n", WORKBOOK_ROWS_MAX)), STATUS_OK);
    assert_refused(repeated("a;b\n", WORKBOOK_ROWS_MAX + 1), "more than 50,000 rows");
    assert_refused(
        xlsx_of("", "",
            (const char *)repeated("<row><c><v>1</v></c></row>", WORKBOOK_ROWS_MAX + 1).data),
        "50,000 rows");
    assert_refused(xlsx_of("", "", "<row><c r='XFD1'><v>1</v></c></row>"), "1,000 columns");
    assert_refused(
        xlsx_of("", "", (const char *)repeated("<row><c r='ALL1'><v>1</v></c></row>", 5001).data),
        "5 million cells");
    assert_refused(repeated("a", 200000), "128 KB");
    const struct member ods[] = {{"mimetype", bytes_of_text("x")},
        {"content.xml",
            bytes_of_text("<spreadsheet><table>"
                          "<table-row number-rows-repeated='9999999'><table-cell "
                          "value='1'/></table-row></table></spreadsheet>")}};
    assert_refused(zip_of(ods, COUNT(ods)), "50,000 rows");
    book.is_large = true;
    assert_int_equal(read_bytes("f", repeated("a;b\n", WORKBOOK_ROWS_MAX + 1)), STATUS_OK);
}

static void large_files_are_refused_before_they_are_read(void **state)
{
    const struct bytes large = repeated("\n", WORKBOOK_FILE_MAX + 1);
    struct member members[10];
    (void)state;
    for (size_t i = 0; i < COUNT(members); i++) {
        members[i] = (struct member){TEXT("%zu.csv", i), large};
    }
    const struct bytes bomb = zip_of(members, COUNT(members));
    const size_t used = arena.used;
    assert_refused(large, "more than 10 MB. Divide it, or give --large");
    assert_refused(bomb, "unpacked it has more than 100 MB");
    assert_int_equal(book.unpacked, 0);
    assert_true(arena.used - used < 10000);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST_WITH_FIXTURE(separators_and_quotes),
        TEST_WITH_FIXTURE(an_unclosed_quote_swallows_no_rows),
        TEST_WITH_FIXTURE(encodings),
        TEST_WITH_FIXTURE(any_table_survives_any_way_of_saving),
        TEST_WITH_FIXTURE(what_libreoffice_saves),
        TEST_WITH_FIXTURE(cells_of_xlsx),
        TEST_WITH_FIXTURE(merged_cells_with_one_shared_string_stay_apart),
        TEST_WITH_FIXTURE(a_merged_cell_hides_the_texts_that_it_covers),
        TEST_WITH_FIXTURE(what_programs_export_as_xls),
        TEST_WITH_FIXTURE(a_document_is_read_as_it_is_shown),
        TEST_WITH_FIXTURE(a_zip_of_files),
        TEST_WITH_FIXTURE(what_is_no_table_names_the_cause),
        TEST_WITH_FIXTURE(old_and_protected_workbooks_are_not_called_damaged),
        TEST_WITH_FIXTURE(damaged_workbooks_are_read_or_refused),
        TEST_WITH_FIXTURE(xml_has_no_entities),
        TEST_WITH_FIXTURE(limits),
        TEST_WITH_FIXTURE(large_files_are_refused_before_they_are_read),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
