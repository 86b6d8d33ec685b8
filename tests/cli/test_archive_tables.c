/* `archive verify` finds each forged table, and no honest one.
 *
 * ZHURNAL_SEED=n chooses the random schools and edits, and ZHURNAL_SCHOOLS=n is how many. */
#include "cli/audit/archive/archive_directory.h"
#include "cli/audit/archive/tables_check.h"
#include "documents/archive/archive_compare.h"
#include "journal/rules/event_table.h"
#include "proto/short_names.h"
#include "tests/lib/archive_fixture.h"
#include "tests/lib/environment.h"
#include "tests/lib/person_fixture.h"
#include "tests/lib/random_school.h"
#include "tests/lib/story.h"
#include "tests/lib/test.h"

#include <stdlib.h>

enum { FILES_MAX = 200, TEXT_SIZE = 20000, TWIN = 44 };

#define MARKS   "tables/marks.csv"
#define JOURNAL "journal/001-journal-5a.html"
#define BLOCK   "{'texts_blocked': {'person': %d, 'categories': [1, 2, 3], 'reason': 2}}"

static struct archive_fixture maker;
static struct year_archive *made;
static struct archive_file files[FILES_MAX]; /* Of `made`, as a forger has edited them. */
static size_t file_count;
static struct arena edited;

/* ---- making, editing and verifying ---- */

static void forget_edits(void)
{
    file_count = year_archive_files(made).count;
    assert_true(file_count < FILES_MAX);
    memcpy(files, year_archive_files(made).at, file_count * sizeof *files);
    arena_reset(&edited);
}

static void make(uint64_t year)
{
    year_archive_free(made);
    made = archive_fixture_make(&maker, year);
    if (made == NULL) {
        fail_msg("the archive cannot be made: %s", maker.err.text);
    }
    forget_edits();
}

static struct archive_file *file_named(const char *name)
{
    const struct archive_file *file =
        archive_files_find((struct archive_files){files, file_count}, name);
    if (file == NULL) {
        fail_msg("the archive has no %s", name);
    }
    return &files[file - files];
}

static bool has_text(const char *name, const char *text)
{
    const struct bytes bytes = file_named(name)->bytes;
    return memmem(bytes.data, bytes.size, text, strlen(text)) != NULL;
}

static void splice(struct archive_file *file, size_t at, size_t size, const char *put)
{
    const struct bytes old = file->bytes;
    uint8_t *data = arena_alloc(&edited, old.size + strlen(put) + 1);
    uint8_t *end = mempcpy(mempcpy(data, old.data, at), put, strlen(put));
    end = mempcpy(end, old.data + at + size, old.size - at - size);
    file->bytes = bytes_of(data, (size_t)(end - data));
}

static void replace(const char *name, const char *old, const char *put)
{
    struct archive_file *file = file_named(name);
    const uint8_t *at = memmem(file->bytes.data, file->bytes.size, old, strlen(old));
    if (at == NULL) {
        fail_msg("%s has no «%s»", name, old);
    }
    splice(file, (size_t)(at - file->bytes.data), strlen(old), put);
}

static void remove_file(const char *name)
{
    *file_named(name) = files[file_count - 1];
    file_count--;
}

/* The outcome or the error, and each difference as JSON. SHA256SUMS is taken for right. */
static const char *verified(void)
{
    static const char *const outcomes[] = {"agree", "differ", "not compared"};
    static char text[TEXT_SIZE];
    struct tables_check check;
    struct error err;
    const int status = tables_check_run((struct archive_files){files, file_count},
        year_archive_findings(made), false, &check, &err);
    char *list = json_array_size(check.differences) > 0 ? json_dumps(check.differences, 0) : NULL;
    (void)snprintf(text, sizeof text, "%s%s%s",
        status != STATUS_OK ? err.text : outcomes[check.outcome],
        check.is_dated_early ? ", dated early" : "", list != NULL ? list : "");
    for (char *at = text; (at = strchr(at, '"')) != NULL;) {
        *at = '\'';
    }
    free(list);
    tables_check_deinit(&check);
    return text;
}

/* Undoes the edits. */
static void expect_said(const char *outcome, const char *words)
{
    const char *said = verified();
    if (strncmp(said, outcome, strlen(outcome)) != 0 || strstr(said, words) == NULL) {
        fail_msg("archive verify must say %s with «%s», and says: %s", outcome, words, said);
    }
    forget_edits();
}

static void expect_agreement(uint64_t year)
{
    make(year);
    assert_string_equal(verified(), "agree");
}

/* Anna has a 3, Boris a corrected 4, and Vera was absent. */
static struct rules_fixture *teach(void **state)
{
    struct rules_fixture *f = *state;
    archive_fixture_init(&maker, f);
    rules_wait_until(f, MONDAY, AT(9, 0));
    STORY(f, TEACHER, MONDAY,
        STORY_LESSON
        "," STORY_MARK
        ", {'attendance_taken': {'lesson': 1000, 'exceptions': [{'pupil': 43, 'code': 1}]}}",
        LESSON, PAGE, 1, ANNA, LESSON, 3);
    const struct rules_event mark = STORY(f, TEACHER, MONDAY, STORY_MARK, BORIS, LESSON, 2);
    struct school_draft *draft =
        rules_begin(f, TEACHER, ZHURNAL__V1__ROLE__ROLE_SUBJECT_TEACHER, MONDAY);
    rules_add_mark(draft, BORIS, 4);
    rules_replace(draft, &mark, 1);
    draft->events[0]->correction_reason_part =
        draft_part(draft, BORIS, ZHURNAL__V1__BASIS__BASIS_LAW, "Переписал работу");
    assert_int_equal(rules_end(f), 0);
    return f;
}

/* ---- forgeries ---- */

static void archive_verify_notices_edited_tables_with_new_sums(void **state)
{
    (void)teach(state);
    expect_agreement(YEAR);
    replace(MARKS, ";3;1;", ";5;1;");
    expect_said(
        "differ", "'file': 'tables/marks.csv', 'line': 2, 'column': 5, 'row': '23.11.2026; 5А; ");
    replace(MARKS, ";3;1;", ";5;1;");
    expect_said("differ", "'heading': 'Отметка', 'shown': '5', 'true': '3'}]");
    replace(JOURNAL, "<td>3</td>", "<td>5</td>");
    expect_said("differ", "ноябрь; 23', 'shown': '5', 'true': '3'}]");
    replace(JOURNAL, "Переписал работу", "Описка");
    expect_said("differ", "Переписал работу");
    replace("index.html", "tables/marks.csv", "tables/results.csv");
    expect_said("differ", "'file': 'index.html'");

    const struct bytes all = file_named(MARKS)->bytes;
    const uint8_t *second = (const uint8_t *)memchr(all.data, '\n', all.size) + 1;
    const size_t at = (size_t)(second - all.data);
    const size_t size = (size_t)((const uint8_t *)memchr(second, '\n', all.size - at) + 1 - second);
    splice(file_named(MARKS), at, size, "");
    expect_said("differ[{'kind': 'row_missing', 'file': 'tables/marks.csv', 'line': 2", "; 3; 1; ");
    splice(file_named(MARKS), at, 0, "24.11.2026;5\r\n");
    expect_said("differ[{'kind': 'row_added'", "'shown': '24.11.2026; 5', 'true': ''}]");
    remove_file(JOURNAL);
    expect_said("differ[{'kind': 'file_missing'", JOURNAL);
    const char *const added[] = {
        "journal/009-page.html", "marks.pdf", "SHA256SUMS.html", "schema/a.html"};
    for (size_t i = 0; i < sizeof added / sizeof *added; i++) {
        files[file_count++] = (struct archive_file){added[i], all};
        expect_said("differ[{'kind': 'file_added'", added[i]);
    }
}

static void archive_verify_notices_changed_views(void **state)
{
    struct rules_fixture *f = teach(state);
    struct facts facts;
    struct fact_rows rows;
    struct txn txn;
    STORY(
        f, TEACHER, MONDAY, STORY_LESSON "," STORY_MARK, LESSON + 1, PAGE, 2, VERA, LESSON + 1, 3);
    journal_begin(&txn, &f->journal);
    facts_init(&facts, &txn, f->journal.facts, &f->arena, LEDGER_SCHOOL);
    struct fact mark = *facts_first(&facts, ROW_LESSON, LESSON + 1, KIND(MARK_SET));
    event_table_rows(LEDGER_SCHOOL, &mark, &rows);
    facts_retire(&facts, &mark, &rows, mark.index, UINT16_MAX);
    mark.mark.number = 5;
    assert_true(facts_add(&facts, &mark, &rows, false));
    facts_write(&facts);
    assert_int_equal(journal_commit(&txn, &f->journal), STATUS_OK);
    make(YEAR);
    expect_said("differ", "'heading': 'Отметка', 'shown': '5', 'true': '3'");
    expect_said("differ", "ноябрь; 23', 'shown': '5', 'true': '3'");
}

/* The cells of each stay as they are, but a browser would show something else. */
static void archive_verify_notices_marks_that_a_look_changes(void **state)
{
    static const char *const tricks[][2] = {
        {"</style>", "td:nth-child(3)::after { content: '5' }</style>"},
        {"<main>", "<main><style>td { color: #fff }</style>"},
        {"<main>", "<main><script src=\"SHA256SUMS.js\"></script>"},
        {"<td>3</td>", "<td hidden>3</td>"},
        {"<td>3</td>", "<td class=\"qr\">3</td>"},
        {"<td>3</td>", "<td><!--3--></td>"},
        {"<td>3</td>", "<td><title>3</title></td>"},
        {"<td>3</td>", "<td><svg role=\"img\" aria-label=\"QR-код\"></svg>3</td>"},
        {"<td>3</td>", "<td>3<img src=\"data:,\"></td>"},
        {"<td>3</td>", "<td colspan=\"2\">3</td>"},
        {"<td>3</td>", "<td rowspan=\"0\">3</td>"},
        {"<td>3</td>", "<td>3</td>5"},
        {"<h2>Исправленные отметки</h2>", "<title>Исправленные отметки</title>"},
        {"</figcaption>", ". У всех пять</figcaption>"},
        {"<body>", "<body onload=\"\">"},
        {"</html>", ""},
    };
    (void)teach(state);
    make(YEAR);
    for (size_t i = 0; i < sizeof tricks / sizeof *tricks; i++) {
        replace(JOURNAL, tricks[i][0], tricks[i][1]);
        expect_said("differ", JOURNAL);
    }
}

static void a_table_that_a_spreadsheet_has_saved_is_one_difference(void **state)
{
    const char *const saved[] = {"Дата,Класс\r\n23.11.2026,5А\r\n", "\xc4\xe0\xf2\xe0;\xca\r\n"};
    (void)teach(state);
    make(YEAR);
    for (size_t i = 0; i < sizeof saved / sizeof *saved; i++) {
        file_named(MARKS)->bytes = bytes_of(saved[i], strlen(saved[i]));
        expect_said("differ[{'kind': 'markup'", "may have saved it', 'true': ''}]");
    }
}

static void another_look_has_the_same_cells(void **state)
{
    (void)teach(state);
    make(YEAR);
    replace(JOURNAL, "<td>3</td>", "\n  <td class=\"end\"> <span>3</span>\n</td>");
    replace(JOURNAL, "<table class=\"topics\">", "<p></p><table class=\"persons\">");
    replace(MARKS, ";3;1;", ";\"3\";1;");
    replace(MARKS, "\r\n", "\n");
    assert_string_equal(verified(), "agree");
}

static void archive_verify_notices_a_false_label(void **state)
{
    struct rules_fixture *f = teach(state);
    make(YEAR);
    struct year_archive *before = made;
    made = NULL;
    STORY(f, TEACHER, MONDAY, STORY_MARK, VERA, LESSON, 2);
    make(YEAR);
    for (size_t i = 0; i < year_archive_files(before).count; i++) { /* They hide the last mark. */
        const struct archive_file *label = &year_archive_files(before).at[i];
        if (strchr(label->name, '/') != NULL || strcmp(label->name, ARCHIVE_DRAWN) == 0) {
            *file_named(label->name) = *label;
        }
    }
    expect_said("differ", "row_missing");
    year_archive_free(before);
    remove_file(ARCHIVE_DRAWN);
    expect_said("differ", "'kind': 'file_missing', 'file': 'drawn'");
    replace(ARCHIVE_DRAWN, "format 3", "format 4");
    expect_said("it says that a later release", "forged");
    char newest[sizeof "nodes 99"];
    (void)snprintf(newest, sizeof newest, "nodes %d", JOURNAL_LEVEL_MAX);
    replace(ARCHIVE_DRAWN, newest, "nodes 10");
    expect_said("the file drawn was changed", "too old");
    replace(ARCHIVE_DRAWN, "nodes ", "nodes 9");
    replace(MARKS, ";3;1;", ";5;1;");
    expect_said("differ", MARKS);
    replace(ARCHIVE_DRAWN, "day 202611", "day 202609");
    expect_said("", "dated early");
    replace(ARCHIVE_DRAWN, "day ", "day 1");
    expect_said("the file drawn is damaged", "");
}

struct edit {
    uint32_t line;
    unsigned found;
};

static void note_difference(void *arg, const struct archive_difference *difference)
{
    struct edit *edit = arg;
    edit->found++;
    edit->line = difference->kind == ARCHIVE_CELL_DIFFERS ? difference->line : edit->line;
}

/* Whether a reader sees this byte: it is in no tag, style or picture. */
static bool is_seen(struct bytes file, size_t at, uint32_t *line)
{
    int last = '>';
    const uint8_t *body = memmem(file.data, file.size, "</figure>", strlen("</figure>"));
    *line = 1;
    for (size_t i = 0; i < at; i++) {
        last = file.data[i] == '<' || file.data[i] == '>' ? file.data[i] : last;
        *line += file.data[i] == '\n';
    }
    return last == '>' && (body == NULL || file.data + at > body);
}

static void each_digit_counts_and_no_edit_breaks_the_readers(void **state)
{
    static const char *const pieces[] = {"", "\"", ";", "\r", "\n", "<", ">", "&", "</td>", "<td>",
        "<tr>", "</table>", "<p>", "<a href=\"x\">", " rowspan=\"999\"", "\xD0", "<title>"};
    struct random_stream chance = {from_environment("ZHURNAL_SEED", 1)};
    unsigned digits = 0;
    (void)teach(state);
    make(YEAR);
    for (unsigned i = 0; i < 4000; i++) {
        struct archive_file *file = file_named(i % 2 == 0 ? MARKS : JOURNAL);
        const size_t at = random_below(&chance, (unsigned)file->bytes.size);
        const uint8_t old = file->bytes.data[at];
        struct edit edit = {0};
        uint32_t line;
        const bool is_digit = is_seen(file->bytes, at, &line) && old >= '0' && old <= '9';
        splice(file, at, is_digit || random_below(&chance, 2),
            !is_digit        ? pieces[random_below(&chance, sizeof pieces / sizeof *pieces)]
                : old == '5' ? "4"
                             : "5");
        assert_int_equal(archive_compare((struct archive_files){files, file_count},
                             year_archive_files(made), note_difference, &edit),
            STATUS_OK);
        if (is_digit) {
            assert_int_equal(edit.found, 1);
            assert_int_equal(edit.line, line);
            digits++;
        }
        forget_edits();
    }
    assert_true(digits > 50);
}

/* ---- honest archives ---- */

static void the_entries_keep_the_texts_that_tables_show_and_no_others(void **state)
{
    struct rules_fixture *f = teach(state);
    const char *const texts[] = {"Упражнение 7", "Упражнение 8", "Молодец"};
    struct rules_event homework[2];
    for (size_t i = 0; i < 2; i++) {
        struct school_draft *draft =
            rules_begin(f, TEACHER, ZHURNAL__V1__ROLE__ROLE_SUBJECT_TEACHER, MONDAY);
        rules_set_homework(draft, "", ANNA);
        draft->events[0]->homework_set->text_part =
            draft_part(draft, ANNA, ZHURNAL__V1__BASIS__BASIS_LAW, texts[i]);
        Zhurnal__V1__CommentAdded *comment = DRAFT_ADD(draft, comment_added, COMMENT_ADDED);
        comment->pupil = ANNA;
        comment->lesson = LESSON;
        comment->text_part = draft_part(draft, ANNA, ZHURNAL__V1__BASIS__BASIS_LAW, texts[2]);
        assert_int_equal(rules_end(f), 0);
        homework[i] = rules_event(f, 1);
    }
    assert_int_equal(story_void(f, TEACHER, MONDAY, homework[1]), 0);
    expect_agreement(YEAR);
    assert_true(has_text("tables/homework.csv", texts[0]) && has_text("entries", texts[0]));
    assert_false(has_text("entries", texts[1]) || has_text("entries", texts[2]));
}

static void it_agrees_after_a_rename_a_merge_a_block_and_an_erasure(void **state)
{
    struct rules_fixture *f = teach(state);
    maker.person = HEAD;
    STORY(f, SECRETARY, MONDAY, "{'person_updated': {'person': 42, 'surname_part': 1}}");
    expect_agreement(YEAR);
    assert_true(has_text(MARKS, "Текст"));
    STORY(f, SECRETARY, MONDAY, STORY_PERSON "," STORY_ENROL, TWIN, TWIN, CLASS);
    STORY(f, TEACHER, MONDAY, STORY_MARK, TWIN, LESSON, 5);
    STORY(f, HEAD, MONDAY, STORY_MERGE, VERA, TWIN);
    expect_agreement(YEAR);
    STORY(f, SECRETARY, MONDAY, "{'pupil_left': {'pupil': 42, 'class_id': 110}}");
    rules_wait_until(f, WEDNESDAY, AT(9, 0));
    const struct rules_event block = STORY(f, HEAD, WEDNESDAY, BLOCK, BORIS);
    expect_agreement(YEAR);
    assert_false(has_text(JOURNAL, "Переписал") || has_text("entries", "Переписал"));
    rules_wait_until(f, WEDNESDAY + 5, AT(9, 0));
    STORY(f, HEAD, WEDNESDAY + 5, "{'texts_erased': {'blocked': %s, 'act_number': '1'}}",
        story_ref(block));
    expect_agreement(YEAR);
}

/* Release 0.3.0 took the stays of a merged pupil in their recorded order, and let the end of a role
 * end a later one too. Its archives must still verify. */
static void only_the_first_format_computes_who_is_where(void **state)
{
    struct rules_fixture *f = *state;
    const int role = ZHURNAL__V1__ROLE__ROLE_DEPUTY;
    archive_fixture_init(&maker, f);
    rules_raise_level(f, 11);
    rules_wait_until(f, MONDAY, AT(8, 0));
    STORY(f, DEPUTY, 20261001, STORY_PERSON "," STORY_ENROL, TWIN, TWIN, OTHER_CLASS);
    STORY(f, HEAD, MONDAY, STORY_MERGE, TWIN, ANNA);
    STORY(f, HEAD, MONDAY,
        "{'role_granted': {'person': 21, 'role': %d, 'from_day': 20260901, 'to_day': 20261001}},"
        "{'role_granted': {'person': 21, 'role': %d, 'from_day': 20261101}},"
        "{'role_revoked': {'person': 21, 'role': %d, 'last_day': 20260915}}",
        role, role, role);
    make(YEAR);
    assert_false(has_text("tables/pupils.csv", "01.10.2026"));
    assert_false(has_text("tables/staff.csv", "завуч, учитель"));
    assert_string_equal(verified(), "agree");

    rules_raise_level(f, 12);
    STORY(f, DEPUTY, MONDAY, STORY_PERSON, TWIN + 1);
    make(YEAR);
    assert_true(has_text("tables/pupils.csv", "01.10.2026"));
    assert_true(has_text("tables/staff.csv", "завуч, учитель"));
    assert_string_equal(verified(), "agree");
}

static void it_agrees_with_imported_marks(void **state)
{
    struct rules_fixture *f = teach(state);
    STORY(f, DEPUTY, MONDAY, "{'journal_started': {}}");
    STORY(f, SECRETARY, MONDAY - 7, STORY_LESSON "," STORY_MARK, LESSON + 1, PAGE, 1, ANNA,
        LESSON + 1, 2);
    expect_agreement(YEAR);
    assert_true(has_text(MARKS, "16.11.2026"));
}

/* Anna's class of this grade has a year, with a year's mark and an overall one to come. */
static void go_through_year(struct rules_fixture *f, int id, int grade, int from_class)
{
    const int first = (2017 + grade) * 10000 + 901;
    const int last = first + 10000 - 901 + 526;
    const uint32_t today = (uint32_t)last;
    rules_wait_until(f, today, AT(9, 0));
    STORY(f, DEPUTY, (uint32_t)first,
        "{'school_year_opened': {'year': %d, 'label': 'Год %d', 'first_day': %d, 'last_day': %d, "
        "'week_days': 5}},"
        "{'class_formed': {'class_id': %d, 'year': %d, 'grade': %d, 'letter': 'А'}},"
        "{'pupil_moved': {'pupil': 41, 'from_class': %d, 'to_class': %d}},"
        "{'page_opened': {'page': %d, 'class_id': %d, 'subject': 120, 'year': %d}},"
        "{'teaching_assigned': {'teacher': 21, 'page': %d, 'from_day': %d}}",
        id, id, first, last, id + 10, id, grade, from_class, id + 10, id + 20, id + 10, id, id + 20,
        first);
    const int kinds[] = {3, 4, 6}; /* A half, the year, and overall. */
    for (int i = 0; i < 3; i++) {
        STORY(f, DEPUTY, today,
            "{'period_defined': {'period': %d, 'year': %d, 'period_kind': %d, 'number': 1, "
            "'first_day': %d, 'last_day': %d}}",
            id + 1 + i, id, kinds[i], i < 2 ? first : last + 1, i < 2 ? last : last + 100);
    }
    for (int i = 0; i < 2; i++) {
        STORY(f, TEACHER, today,
            "{'final_mark_set': {'pupil': 41, 'page': %d, 'period': %d, 'reason_part': 1, "
            "'mark': {'mark_kind': 1, 'number': 4}}}",
            id + 20, id + 1 + i);
    }
}

/* An overall mark is proposed from the marks of two years. The archive has only one of them. */
static void it_agrees_with_omitted_entries_and_while_the_next_year_runs(void **state)
{
    struct rules_fixture *f = teach(state);
    go_through_year(f, 200, 10, CLASS);
    go_through_year(f, 300, 11, 210);
    for (uint64_t year = YEAR; year <= 300; year += 100) {
        expect_agreement(year);
    }
    assert_true(year_archive_findings(made)->omitted >= 4);
}

/* ZHURNAL_SAMPLE=DIR keeps this archive, for tests/releases/archives/. */
static void it_agrees_in_a_school_with_every_kind_of_cell(void **state)
{
    struct rules_fixture *f = teach(state);
    const char *sample = getenv("ZHURNAL_SAMPLE"); // NOLINT(concurrency-mt-unsafe)
    struct error err;
    STORY(f, DEPUTY, MONDAY,
        "{'period_defined': {'period': 105, 'year': 100, 'period_kind': 4, 'number': 1, "
        "'first_day': 20260901, 'last_day': 20270526}},"
        "{'timetable_set': {'page': 130, 'hours': [{'weekday': 1, 'slot': 1, 'room': '12'}]}},"
        "{'subject_defined': {'subject': 122, 'name': 'Скрипка', 'scale': 1, 'marked': true}},"
        "{'page_opened': {'page': 132, 'pupil': 42, 'subject': 122, 'year': 100}},"
        "{'teaching_assigned': {'teacher': 21, 'page': 132, 'from_day': 20260901}}");
    STORY(f, TEACHER, MONDAY,
        "{'lesson_held': {'lesson': 1001, 'page': 132, 'slot': 2, 'topic_part': 1}},"
        "{'homework_set': {'lesson': 1000, 'text': '=§ 14; <b> & упр. 233'}},"
        "{'work_set': {'work': 5000, 'lesson': 1000, 'work_kind': 2, 'title': 'Дроби', 'marks': "
        "1}},"
        "{'mark_set': {'pupil': 41, 'work': 5000, 'mark': {'mark_kind': 1, 'number': 5}}}");
    STORY(f, CLASS_TEACHER, MONDAY,
        "{'absence_excused': {'pupil': 43, 'from_day': 20261123, 'to_day': 20261123, "
        "'absence_reason': 1, 'document_part': 1}}");
    STORY(f, SECRETARY, MONDAY,
        "{'marks_brought': {'pupil': 43, 'subject': 120, 'period': 101, "
        "'marks': [{'mark_kind': 1, 'number': 4}], 'document_part': 1}}");
    rules_wait_until(f, 20261230, AT(9, 0));
    STORY(f, TEACHER, 20261230, STORY_FINAL, ANNA, QUARTER, 4);
    rules_wait_until(f, 20270526, AT(9, 0));
    STORY(f, TEACHER, 20270526, STORY_FINAL, ANNA, 105, 4);
    STORY(f, HEAD, 20270526,
        "{'year_decided': {'pupil': 41, 'year': 100, 'decision': 'YEAR_DECISION_PROMOTED', "
        "'protocol_number': '7', 'next_class': '6А'}}");
    expect_agreement(YEAR);
    assert_true(has_text("tables/decisions.csv", "6А"));
    assert_true(sample == NULL ||
        archive_directory_write(sample, year_archive_files(made), &err) == STATUS_OK);
    for (size_t i = 0; i < file_count; i++) { /* So its markup is read, and must be known. */
        if (strstr(files[i].name, ".html") != NULL) {
            splice(&files[i], files[i].bytes.size, 0, "\n");
        }
    }
    assert_string_equal(verified(), "agree");
}

/* Each of these acts once, before the call that x->arg names. */
static void block_meanwhile(struct archive_fixture *x, const struct document_call *call)
{
    if (x->arg != NULL && strstr(call->request->descriptor->short_name, x->arg) != NULL) {
        STORY(x->f, HEAD, MONDAY,
            "{'texts_blocked': {'person': 42, 'categories': [3], 'reason': 2}}");
        x->arg = NULL;
    }
}

static void pass_midnight(struct archive_fixture *x, const struct document_call *call)
{
    if (x->arg != NULL && strstr(call->request->descriptor->short_name, x->arg) != NULL) {
        rules_wait_until(x->f, TUESDAY, AT(0, 1));
        x->arg = NULL;
    }
}

static void it_begins_again_after_a_block_or_at_midnight(void **state)
{
    (void)teach(state);
    maker.before_call = block_meanwhile;
    maker.arg = (char[]){"Replay"};
    expect_agreement(YEAR);
    assert_int_equal(maker.proofs, 2);
    assert_false(has_text(JOURNAL, "Переписал"));
    maker.before_call = pass_midnight;
    maker.arg = (char[]){"GetClass"};
    expect_agreement(YEAR);
    assert_int_equal(maker.proofs, 2);
    assert_true(has_text(ARCHIVE_DRAWN, "day 20261124"));
}

static void rename_meanwhile(struct archive_fixture *x, const struct document_call *call)
{
    if (x->arg != NULL && strstr(call->request->descriptor->short_name, x->arg) != NULL) {
        STORY(x->f, SECRETARY, MONDAY, "{'person_updated': {'person': 41, 'surname_part': 1}}");
        x->arg = NULL;
    }
}

static void below_level_11_only_an_older_node_under_writes_is_not_compared(void **state)
{
    struct rules_fixture *f = *state;
    rules_raise_level(f, 10);
    (void)teach(state);
    expect_agreement(YEAR);
    replace(MARKS, ";3;1;", ";5;1;");
    expect_said("differ", MARKS);
    remove_file(ARCHIVE_DRAWN);
    expect_said("not compared", "");
    remove_file(ARCHIVE_DRAWN);
    for (size_t i = file_count; i > 0; i--) {
        if (strstr(files[i - 1].name, "tables/") != NULL) {
            remove_file(files[i - 1].name);
        }
    }
    expect_said("differ", "'kind': 'file_missing', 'file': 'tables/'");
    maker.is_old_node = true;
    expect_agreement(YEAR);
    maker.before_call = rename_meanwhile;
    maker.arg = (char[]){"GetClass"};
    make(YEAR);
    expect_said("not compared[", MARKS);
}

/* ---- random schools ---- */

static void record_meanwhile(struct archive_fixture *x, const struct document_call *call)
{
    struct random_school *s = x->arg;
    (void)call;
    if (x->proofs == 1 && random_fields_once_in(&s->fields, 2) &&
        s->count < (s->round + 1) * ENTRIES_IN_ROUND) {
        random_school_record(s, 1);
    }
}

static size_t list_years(struct rules_fixture *f, uint64_t years[], size_t room)
{
    Zhurnal__V1__GetSchoolRequest request = ZHURNAL__V1__GET_SCHOOL_REQUEST__INIT;
    const ProtobufCMessage *reply;
    request.school = LEDGER_SCHOOL;
    const struct ledger_call call = {&ledger_auditor, reads_get_school, &request.base,
        &zhurnal__v1__get_school_response__descriptor};
    arena_reset(&f->arena);
    assert_int_equal(ledger_read(&f->ledger, &f->journal, &call, &f->arena, &reply, NULL), 0);
    const Zhurnal__V1__GetSchoolResponse *school = (const void *)reply;
    size_t count = 0;
    for (size_t i = 0; i < school->n_facts && count < room; i++) {
        if (school->facts[i]->event->kind_case == KIND(SCHOOL_YEAR_OPENED)) {
            years[count++] = school->facts[i]->event->school_year_opened->year;
        }
    }
    return count;
}

/* Returns how many archives it has verified. */
static unsigned run_round(struct random_school *s)
{
    unsigned agreed = 0;
    uint64_t years[3];
    random_school_record(s, ENTRIES_IN_ROUND * 3 / 4);
    for (size_t k = list_years(s->f, years, 3); k > 0; k--) {
        random_school_begin_step("archive", NULL);
        year_archive_free(made);
        maker.person = random_fields_once_in(&s->fields, 3) ? HEAD : 0;
        made = archive_fixture_make(&maker, years[k - 1]);
        if (made == NULL) { /* The head may have gone, or the year. */
            print_message("not made: %s\n", maker.err.text);
            continue;
        }
        forget_edits();
        const char *said = verified();
        if (strncmp(said, "agree", strlen("agree")) != 0) {
            fail_msg("an honest archive: %s", said);
        }
        agreed++;
    }
    return agreed;
}

static void it_agrees_in_random_schools_under_writes(void **state)
{
    static struct random_school s;
    unsigned agreed = 0;
    (void)state;
    const uint64_t schools = from_environment("ZHURNAL_SCHOOLS", 6);
    for (uint64_t i = 0; i < schools; i++) {
        random_school_open(&s, from_environment("ZHURNAL_SEED", 1) + i);
        archive_fixture_init(&maker, s.f);
        maker.before_call = record_meanwhile;
        maker.arg = &s;
        for (; s.round < ROUNDS; random_school_end_round(&s)) {
            agreed += run_round(&s);
        }
        random_school_close(&s);
    }
    assert_true(agreed >= 2 * schools);
}

#define TEST(name) cmocka_unit_test_setup_teardown(name, rules_set_up, rules_tear_down)

static void no_file_has_a_telephone(void **state)
{
    struct rules_fixture *f = teach(state);
    PERSON_SAYS(f, SECRETARY, SECRETARY, "31:Юсупова|31:+7 900 765-43-21",
        "{'person_updated': {'person': 31, 'surname_part': 1, 'phone_part': 2}}");
    expect_agreement(YEAR);
    assert_true(has_text("entries", "Юсупова"));
    for (size_t i = 0; i < file_count; i++) {
        assert_false(has_text(files[i].name, "765-43-21"));
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST(archive_verify_notices_edited_tables_with_new_sums),
        TEST(archive_verify_notices_changed_views),
        TEST(archive_verify_notices_marks_that_a_look_changes),
        TEST(archive_verify_notices_a_false_label),
        TEST(a_table_that_a_spreadsheet_has_saved_is_one_difference),
        TEST(another_look_has_the_same_cells),
        TEST(each_digit_counts_and_no_edit_breaks_the_readers),
        TEST(the_entries_keep_the_texts_that_tables_show_and_no_others),
        TEST(it_agrees_after_a_rename_a_merge_a_block_and_an_erasure),
        TEST(it_agrees_with_imported_marks),
        TEST(it_agrees_with_omitted_entries_and_while_the_next_year_runs),
        TEST(it_agrees_in_a_school_with_every_kind_of_cell),
        TEST(it_begins_again_after_a_block_or_at_midnight),
        cmocka_unit_test_setup_teardown(
            below_level_11_only_an_older_node_under_writes_is_not_compared, rules_set_up_at_level_4,
            rules_tear_down),
        cmocka_unit_test_setup_teardown(
            only_the_first_format_computes_who_is_where, rules_set_up_at_level_4, rules_tear_down),
        cmocka_unit_test(it_agrees_in_random_schools_under_writes),
        cmocka_unit_test_setup_teardown(no_file_has_a_telephone, rules_set_up, rules_tear_down),
    };
    arena_init(&edited, SIZE_MAX);
    const int failed = cmocka_run_group_tests(tests, NULL, NULL);
    year_archive_free(made);
    arena_reset(&edited);
    return failed;
}
