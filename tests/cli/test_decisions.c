/* Tables of the council's decisions go through the list loader into a journal: single stories, and
 * seeded summers with steps in any order, interrupted anywhere. */
#include "base/civil_day.h"
#include "documents/import/lists.h"
#include "documents/printout/printout.h"
#include "proto/codec/encode.h"
#include "proto/words/promotion.h"
#include "proto/words/words.h"
#include "tests/lib/environment.h"
#include "tests/lib/random.h"
#include "tests/lib/read_calls.h"
#include "tests/lib/report_fixture.h"
#include "tests/lib/story.h"
#include "tests/lib/test.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define PLACE(name)    ZHURNAL__V1__PUPIL_PLACE__PUPIL_PLACE_##name
#define HEADER         "pupil;decision;nextClass;leaving;destination\n"
#define ADD(text, ...) snprintf((text) + strlen(text), TEXT_SIZE - strlen(text), __VA_ARGS__)

enum { NEXT_YEAR = 2000, THIRD_YEAR, WHOLE, OVERALL, GROUP, FIRST_CLASS = 2100, FREE_ID = 3000 };
enum { SENIORS = FIRST_CLASS + 9, SENIOR_PAGE = 2200 }; /* 11А */
enum { MAY = 20270527, JUNE = 20270625, SEPTEMBER = 20270901, OCTOBER = 20271013 };
enum { PUPILS = 11, TEXT_SIZE = 8 << 10, ALL = 1000, SEEDS = 12, STEPS = 30 };

/* Of the pupils 41 to 51. */
static const unsigned grades[PUPILS] = {5, 5, 5, 4, 4, 9, 9, 9, 9, 11, 11};

static void prepare(struct rules_fixture *f)
{
    for (int i = 3; i < PUPILS; i += 2) {
        STORY(f, DEPUTY, SET_UP_DAY,
            "{'class_formed': {'class_id': %d, 'year': 100, 'grade': %u, 'letter': '%s'}}",
            FIRST_CLASS + i, grades[i], i == 7 ? "К" : "А");
        for (int pupil = ANNA + i; pupil < ANNA + i + 2; pupil++) {
            STORY(
                f, DEPUTY, SET_UP_DAY, STORY_PERSON "," STORY_ENROL, pupil, pupil, FIRST_CLASS + i);
        }
    }
    rules_wait_until(f, MAY, AT(9, 0));
    for (int period = WHOLE; period <= OVERALL; period++) {
        STORY(f, DEPUTY, MAY,
            "{'period_defined': {'period': %d, 'year': 100, 'period_kind': %d, 'number': 1, "
            "'first_day': 20260901, 'last_day': %d}}",
            period, period == WHOLE ? 4 : 6, period == WHOLE ? 20270531 : 20270630);
        STORY(f, TEACHER, MAY, STORY_FINAL "," STORY_FINAL, ANNA, period, 5, BORIS, period, 2);
    }
}

static void open_year(struct rules_fixture *f, int year)
{
    const int later = (year - NEXT_YEAR) * 10000;
    STORY(f, DEPUTY, MAY,
        "{'school_year_opened': {'year': %d, 'first_day': %d, 'last_day': %d, 'week_days': 5}}",
        year, SEPTEMBER + later, 20280531 + later);
}

static void teach(struct rules_fixture *f, uint64_t class_id, uint32_t day)
{
    const int id = FREE_ID + (int)f->ledger.last;
    if (story_try(f, DEPUTY, day,
            "{'page_opened': {'page': %d, 'class_id': '%llu', 'subject': 120, 'year': %d}},"
            "{'teaching_assigned': {'teacher': 21, 'page': %d, 'from_day': %d}}",
            id, (unsigned long long)class_id, NEXT_YEAR, id, SEPTEMBER) == 0) {
        STORY(f, TEACHER, day, STORY_LESSON, id, id, 1);
    }
}

/* ---- the loader ---- */

struct run {
    const char *table; /* NULL: the newest load is taken back. */
    const char *year;
    const char *key, *answer; /* One more answer, or NULL. */
    bool is_cut;
    size_t cut_after; /* Entries. */
};

static char preview[4 * TEXT_SIZE];
static char import_names[TEXT_SIZE]; /* The steps of the loads that the last run has found. */

static void note_imports(struct lists *l)
{
    json_t *imports = lists_imports(l);
    import_names[0] = '\0';
    for (size_t i = 0; i < json_array_size(imports); i++) {
        const json_t *council = json_object_get(json_array_get(imports, i), "council");
        if (council != NULL) {
            ADD(import_names, "%s;", json_string_value(json_object_get(council, "step")));
        }
    }
    json_decref(imports);
}

static void append(struct rules_fixture *f, const struct lists_entry *entry)
{
    struct bytes encoded;
    assert_true(encode_message(&entry->request->base, &f->arena, &encoded));
    const uint64_t index = ledger_append(&f->ledger, encoded, &ledger_front_end);
    assert_int_equal(ledger_apply(&f->ledger, &f->journal, index, ALL), STATUS_OK);
    const struct verdict verdict = ledger_verdict(&f->journal, index);
    if (verdict.rule != 0) {
        fail_msg("rule %d refuses event %d of %s", (int)verdict.rule, (int)verdict.event, preview);
    }
}

/* As the deputy. Returns how many entries were planned, or -1 after a fault. */
static int run(struct rules_fixture *f, struct run how)
{
    json_t *answers =
        json_pack("{s:s, s:s}", "protocol", "7", "year", how.year != NULL ? how.year : "");
    if (how.key != NULL) {
        json_object_set_new(answers, how.key, json_string(how.answer));
    }
    struct lists *l = lists_new(&(struct lists_options){.school = LEDGER_SCHOOL,
        .person = DEPUTY,
        .role = ZHURNAL__V1__ROLE__ROLE_DEPUTY,
        .is_russian = true,
        .takes_back = how.table == NULL,
        .now_ms = f->ledger.clock_ms,
        .answers = answers});
    if (how.table != NULL) {
        const struct lists_file file = {"a.csv", bytes_of(how.table, strlen(how.table))};
        assert_int_equal(lists_read(l, &file, 1), STATUS_OK);
    }
    for (void *request; (request = lists_next_read(l)) != NULL;) {
        assert_int_equal(
            lists_take_read(
                l, views_read_as(f, 0, 0, VIEWS_CALL(get_roster, reads_get_roster), request)),
            STATUS_OK);
    }
    if (how.table == NULL) {
        note_imports(l);
    }
    assert_int_equal(how.table != NULL ? lists_compare(l) : lists_take_back(l, 0), STATUS_OK);
    json_t *json = lists_preview(l);
    memset(preview, 0, sizeof preview);
    (void)json_dumpb(json, preview, sizeof preview - 1, JSON_COMPACT);
    const int count = lists_is_ready(l) ? (int)lists_entry_count(l) : -1;
    for (size_t i = 0; i < lists_entry_count(l) && (!how.is_cut || i < how.cut_after); i++) {
        append(f, lists_entry(l, i));
    }
    lists_free(l);
    json_decref(json);
    json_decref(answers);
    return count;
}

#define IMPORT(f, rows) run(f, (struct run){.table = HEADER rows})
#define UNDO(f)         run(f, (struct run){0})

/* ---- what the journal says ---- */

static const Zhurnal__V1__GetYearResultsResponse *results_of(
    struct rules_fixture *f, uint64_t year, int pupil)
{
    Zhurnal__V1__GetYearResultsRequest request = ZHURNAL__V1__GET_YEAR_RESULTS_REQUEST__INIT;
    request.year = year;
    request.pupil = (uint64_t)pupil;
    return views_read_as(
        f, DEPUTY, 0, VIEWS_CALL(get_year_results, reads_get_year_results), &request);
}

/* "KEPT 5А;" for one pupil, or (0) for each. */
static const char *places(struct rules_fixture *f, int pupil)
{
    static const char *const words[] = {"", "", "left ", "waiting", "exams", "undecided"};
    static char text[TEXT_SIZE];
    const Zhurnal__V1__GetYearResultsResponse *results = results_of(f, YEAR, pupil);
    assert_int_equal(results->n_pupils, pupil != 0 ? 1 : PUPILS);
    text[0] = '\0';
    for (size_t i = 0; i < results->n_pupils; i++) {
        const Zhurnal__V1__PupilYear *row = results->pupils[i];
        ADD(text, "%s %s%s%s;",
            row->decided != NULL ? words_of(WORDS_YEAR_DECISION, row->decided->decision)->name
                                 : "-",
            words[row->place], row->next_class_name, row->destination);
    }
    return text;
}

static unsigned movements(struct rules_fixture *f, const char *with)
{
    const struct report_call call = {
        .name = "movements", .arguments = {{"from", MAY}, {"to", 20271231}}};
    return report_count(report_run(f, &call), with);
}

/* ---- stories ---- */

static void a_summer_leaves_nobody_behind(void **state)
{
    struct rules_fixture *f = *state;
    prepare(f);
    assert_true(
        IMPORT(
            f, "41;PROMOTED;6Б\n42;CONDITIONAL\n43;KEPT\n44;PROMOTED\n45;PROMOTED\n46;ADMITTED\n") >
        0);
    assert_string_equal(places(f, ANNA), "PROMOTED waiting;");
    assert_string_equal(places(f, 46), "- undecided;");
    rules_wait_until(f, JUNE, AT(9, 0));
    IMPORT(f,
        "46;GRADUATED\n47;GRADUATED\n48;GRADUATED\n49;EXAMS_IN_SEPTEMBER\n50;GRADUATED\n51;"
        "GRADUATED\n");
    assert_string_equal(places(f, 46), "GRADUATED undecided;");
    open_year(f, NEXT_YEAR);
    IMPORT(
        f, "41;;;;\n42;;;;\n43;;;;\n44;;;;\n45;;;;\n46;;10А\n47;;;COLLEGE;Педколледж\n48;;10 а\n");
    assert_string_equal(places(f, 0),
        "PROMOTED 5А;PROMOTED 5А;PROMOTED 6Б;CONDITIONAL 6А;KEPT 5А;GRADUATED 10А;"
        "GRADUATED left Педколледж;GRADUATED 10А;EXAMS_IN_SEPTEMBER exams;GRADUATED left "
        ";GRADUATED left ;");
    assert_non_null(results_of(f, YEAR, 46)->pupils[0]->admission);

    rules_wait_until(f, 20280527, AT(9, 0));
    assert_int_equal(results_of(f, NEXT_YEAR, VERA)->pupils[0]->proposal, YEAR_DECISION(PROMOTED));
    open_year(f, THIRD_YEAR);
    IMPORT(f, "43;PROMOTED\n");
    assert_string_equal(results_of(f, NEXT_YEAR, VERA)->pupils[0]->next_class_name, "6А");
    assert_int_equal(run(f, (struct run){.table = HEADER "43;KEPT;5А\n", .year = "2026/27"}), 0);
    assert_string_equal(places(f, VERA), "KEPT 5А;");
}

static void keeping_a_pupil_voids_the_move_until_lessons_begin(void **state)
{
    struct rules_fixture *f = *state;
    prepare(f);
    open_year(f, NEXT_YEAR);
    IMPORT(f, "41;PROMOTED\n42;CONDITIONAL\n");
    STORY(f, DEPUTY, SEPTEMBER,
        "{'group_formed': {'group': %d, 'year': %d, 'name': '6А, 1'}}, {'group_joined': {'group': "
        "%d, 'pupil': 42}}",
        GROUP, NEXT_YEAR, GROUP);
    IMPORT(f, "42;KEPT\n");
    assert_non_null(strstr(preview, "Группы нового года отменяются"));
    assert_string_equal(places(f, BORIS), "KEPT 5А;");
    assert_int_equal(movements(f, "Бакаев"), 1);
    UNDO(f);
    assert_non_null(strstr(preview, "Возвращается в свою группу"));
    assert_string_equal(places(f, BORIS), "CONDITIONAL 6А;");

    rules_wait_until(f, OCTOBER, AT(9, 0));
    teach(f, results_of(f, YEAR, BORIS)->pupils[0]->next_class_id, OCTOBER);
    IMPORT(f, "42;KEPT\n");
    assert_int_equal(movements(f, "13.10.2027 | Бакаев | переведён | 6А | 5А"), 1);
}

static void a_late_decision_moves_from_the_day_that_is_named(void **state)
{
    struct rules_fixture *f = *state;
    prepare(f);
    IMPORT(f, "41;PROMOTED\n");
    open_year(f, NEXT_YEAR);
    rules_wait_until(f, OCTOBER, AT(9, 0));
    struct run late = {
        .table = HEADER "41;;;;\n43;PROMOTED\n", .key = "from", .answer = "2027-09-15"};
    run(f, late);
    assert_int_equal(results_of(f, YEAR, ANNA)->pupils[0]->day, SEPTEMBER);
    assert_int_equal(results_of(f, YEAR, VERA)->pupils[0]->day, 20270915);
    assert_null(strstr(preview, "год уже идёт"));
    teach(f, results_of(f, YEAR, ANNA)->pupils[0]->next_class_id, OCTOBER);
    late.table = HEADER "44;PROMOTED\n42;PROMOTED\n";
    run(f, late);
    assert_int_equal(results_of(f, YEAR, BORIS)->pupils[0]->day, 20270915);

    run(f,
        (struct run){.table = HEADER "45;CONDITIONAL\n", .key = "retake", .answer = "2027-09-20"});
    assert_non_null(strstr(preview, "год уже идёт"));
    assert_non_null(strstr(preview, "20.09.2027 уже прошёл"));
}

static void imports_are_taken_back_one_after_the_other(void **state)
{
    static const char *const before[] = {"GRADUATED left Лицей;", "GRADUATED 10А;", "- undecided;"};
    struct rules_fixture *f = *state;
    prepare(f);
    open_year(f, NEXT_YEAR);
    IMPORT(f, "46;GRADUATED;10А\n");
    IMPORT(f, "46;;;OTHER_SCHOOL;Лицей\n");
    IMPORT(f, "46;;10Б\n");
    for (size_t i = 0; i < 3; i++) {
        assert_int_equal(UNDO(f), 1);
        assert_string_equal(places(f, 46), before[i]);
    }
    assert_int_equal(UNDO(f), -1);
}

static void an_import_is_named_by_a_step_only_if_all_of_it_fits_there(void **state)
{
    static const char *const cases[][2] = {
        {HEADER "41;PROMOTED;6А\n42;KEPT;5А\n", "Итоги года;"},
        {HEADER "46;ADMITTED\n50;NOT_ADMITTED\n", "Допуск к экзаменам;"},
        {HEADER "46;GRADUATED\n47;KEPT;9А\n50;GRADUATED\n", "Выпуск;"},
        {HEADER "46;GRADUATED;10А\n47;GRADUATED;;COLLEGE\n48;GRADUATED\n", "Приём в 10-й класс;"},
        {HEADER "41;PROMOTED;6А\n46;GRADUATED;10А\n", "Решения педсовета;"},
        {HEADER "50;GRADUATED\n46;GRADUATED;10А\n", "Решения педсовета;"},
        {HEADER "46;ADMITTED\n42;KEPT;5А\n", "Решения педсовета;"},
        {HEADER "46;ADMITTED\n50;GRADUATED\n", "Решения педсовета;"},
    };
    struct rules_fixture *f = *state;
    prepare(f);
    open_year(f, NEXT_YEAR);
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        print_message("%s", cases[i][0]);
        assert_true(run(f, (struct run){.table = cases[i][0]}) > 0);
        assert_true(UNDO(f) > 0);
        assert_string_equal(import_names, cases[i][1]);
    }
}

static void an_old_table_brings_nobody_back(void **state)
{
    struct rules_fixture *f = *state;
    prepare(f);
    open_year(f, NEXT_YEAR);
    IMPORT(f, "41;PROMOTED;6А\n");
    STORY(f, SECRETARY, JUNE, "{'pupil_left': {'pupil': 41, 'class_id': 110}}");
    assert_int_equal(IMPORT(f, "41;PROMOTED;6А\n"), 0);
    assert_int_equal(IMPORT(f, "41;;;;\n"), 0);
    /* Nor does a first decision, from a screen that was opened before the pupil left. */
    STORY(f, SECRETARY, JUNE, "{'pupil_left': {'pupil': 42, 'class_id': 110}}");
    IMPORT(f, "42;PROMOTED;6А\n");
    assert_string_equal(places(f, BORIS), "PROMOTED left ;");
}

/* A list of the new year has registered both pupils a second time. */
static void a_merged_pupil_is_kept_like_any_other(void **state)
{
    struct rules_fixture *f = *state;
    prepare(f);
    open_year(f, NEXT_YEAR);
    STORY(f, DEPUTY, SEPTEMBER,
        "{'class_formed': {'class_id': %d, 'year': %d, 'grade': 6, 'letter': 'А'}}", FIRST_CLASS,
        NEXT_YEAR);
    IMPORT(f, "41;PROMOTED\n");
    for (int pupil = ANNA; pupil <= BORIS; pupil++) {
        STORY(f, DEPUTY, SEPTEMBER, STORY_PERSON "," STORY_ENROL, FREE_ID + pupil, FREE_ID + pupil,
            FIRST_CLASS);
        STORY(f, HEAD, MAY, STORY_MERGE, pupil, FREE_ID + pupil);
    }
    IMPORT(f, "41;KEPT\n42;KEPT\n");
    assert_string_equal(places(f, ANNA), "KEPT 5А;");
    assert_string_equal(places(f, BORIS), "KEPT 5А;");
    UNDO(f);
    assert_string_equal(places(f, ANNA), "PROMOTED 6А;");
    assert_string_equal(places(f, BORIS), "- undecided;");
}

static void a_faulty_table_records_nothing(void **state)
{
    static const char *const cases[][2] = {{HEADER "41;KEPT;6А\n", "не подходит"},
        {HEADER "41;да\n", "Напишите одно из"}, {HEADER "41;KEPT\n41;KEPT\n", "две строки"},
        {HEADER "21;KEPT\n", "не было в школе"}, {HEADER "41;KEPT;пятый\n", "не класс"},
        {HEADER "41;KEPT;5А;COLLEGE\n", "оставьте одно"},
        {"ФИО;Решение;Новый класс\nТекст;оставлен\n", "несколько"}};
    struct rules_fixture *f = *state;
    prepare(f);
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        assert_int_equal(run(f, (struct run){.table = cases[i][0]}), -1);
        assert_non_null(strstr(preview, cases[i][1]));
    }
}

static void level_10_moves_pupils_without_decisions(void **state)
{
    struct rules_fixture *f = *state;
    rules_raise_level(f, LEVEL_OF_SECOND_YEAR - 1);
    prepare(f);
    open_year(f, NEXT_YEAR);
    for (int entries = 2; entries >= 0; entries -= 2) {
        assert_int_equal(IMPORT(f, "41;PROMOTED\n46;GRADUATED;;COLLEGE;Лицей\n"), entries);
    }
    assert_non_null(strstr(preview, "уровень возможностей 11"));
    assert_string_equal(places(f, ANNA), "- 6А;");
    assert_string_equal(places(f, 46), "- left ;");
}

static void family_education_is_loaded_from_level_13_on(void **state)
{
    struct rules_fixture *f = *state;
    const char *table = HEADER "41;PROMOTED;;на семейное образование\n";
    rules_raise_level(f, LEVEL_OF_SIGNATURES);
    prepare(f);
    assert_int_equal(run(f, (struct run){.table = table}), -1);
    assert_non_null(strstr(preview, "Семейное образование пока не записывается"));
    rules_raise_level(f, LEVEL_OF_FAMILIES);
    assert_true(run(f, (struct run){.table = table}) > 0);
    assert_int_equal(run(f, (struct run){.table = table}), 0);
    const struct report_call left = {"movements_out", DEPUTY, ZHURNAL__V1__ROLE__ROLE_DEPUTY,
        {{"from", MAY}, {"to", SEPTEMBER}}};
    assert_int_equal(report_count(report_run(f, &left), "5А | на семейное образование"), 1);
    /* The screens of release 0.4.0 fail on a later reason. */
    assert_int_equal(results_of(f, YEAR, ANNA)->pupils[0]->leaving_reason,
        ZHURNAL__V1__LEAVING_REASON__LEAVING_REASON_OTHER);
    assert_true(results_of(f, YEAR, ANNA)->pupils[0]->to_family_education);
    assert_string_equal(places(f, ANNA), "PROMOTED left ;");
}

/* ---- any order, any interruption ---- */

struct summer {
    struct rules_fixture *f;
    struct random_stream random;
    uint32_t today;
    bool has_next_year, has_others; /* Others than the loader have moved a pupil, or taught. */
    char table[TEXT_SIZE];
    char wanted[PUPILS][TEXT_SIZE]; /* What places() must say after the table; "": anything. */
};

static void add_row(struct summer *s, int i)
{
    const char *passed = grades[i] >= PROMOTION_BASIC ? "GRADUATED" : "PROMOTED";
    const char *letter = random_below(&s->random, 2) == 0 ? "А" : "Б";
    const unsigned choice = random_below(&s->random, 7);
    const bool is_kept = choice == 0 || grades[i] == PROMOTION_SECONDARY;
    if (choice < 3) {
        char class[WORDS_SIZE];
        snprintf(class, sizeof class, "%u%s", grades[i] + (is_kept ? 0 : 1), letter);
        ADD(s->table, "%d;%s;%s\n", ANNA + i, is_kept ? "KEPT" : passed, class);
        ADD(s->wanted[i], "%s %s;", is_kept ? "KEPT" : passed,
            s->has_next_year ? class : "waiting");
    } else if (choice == 3) {
        ADD(s->table, "%d;%s;;OTHER_SCHOOL;Лицей %s\n", ANNA + i, passed, letter);
        ADD(s->wanted[i], "%s left Лицей %s;", passed, letter);
    } else {
        const char *failed = grades[i] >= PROMOTION_BASIC ? "EXAMS_IN_SEPTEMBER" : "KEPT";
        ADD(s->table, "%d;%s;;;\n", ANNA + i, choice == 4 ? "" : choice == 5 ? passed : failed);
    }
}

static void import_any(struct summer *s)
{
    char before[TEXT_SIZE] = "";
    ADD(before, "%s", places(s->f, 0));
    snprintf(s->table, sizeof s->table, HEADER);
    for (int i = 0; i < PUPILS; i++) {
        s->wanted[i][0] = '\0';
        if (random_below(&s->random, 2) == 0) {
            add_row(s, i);
        }
    }
    const int entries = run(s->f,
        (struct run){.table = s->table, .is_cut = true, .cut_after = random_below(&s->random, 4)});
    assert_true(entries >= 0);
    if (random_below(&s->random, 4) == 0) {
        return; /* Nobody goes on with it. */
    }
    (void)run(s->f, (struct run){.table = s->table});
    if (run(s->f, (struct run){.table = s->table}) != 0) {
        fail_msg("%s records again: %s", s->table, preview);
    }
    for (int i = 0; i < PUPILS && !s->has_others; i++) {
        if (s->wanted[i][0] != '\0') {
            assert_string_equal(places(s->f, ANNA + i), s->wanted[i]);
        }
    }
    if (entries > 0 && random_below(&s->random, 3) == 0) {
        assert_true(UNDO(s->f) > 0);
        assert_string_equal(places(s->f, 0), before);
    }
}

static void take_step(struct summer *s)
{
    const int pupil = ANNA + (int)random_below(&s->random, PUPILS);
    const Zhurnal__V1__PupilYear row = *results_of(s->f, YEAR, pupil)->pupils[0];
    const bool has_come = s->today >= SEPTEMBER && row.next_class_id != 0;
    const unsigned choice = random_below(&s->random, 16);
    if (choice < 2 && !s->has_next_year) {
        open_year(s->f, NEXT_YEAR);
        STORY(s->f, DEPUTY, MAY, "{'group_formed': {'group': %d, 'year': %d, 'name': 'Хор'}}",
            GROUP, NEXT_YEAR);
        s->has_next_year = true;
    } else if (choice < 2 && row.next_class_id != 0) {
        (void)story_try(
            s->f, DEPUTY, SEPTEMBER, "{'group_joined': {'group': %d, 'pupil': %d}}", GROUP, pupil);
    } else if (choice < 4) {
        (void)UNDO(s->f);
    } else if (choice < 7 && has_come) {
        teach(s->f, row.next_class_id, s->today);
        s->has_others = true;
    } else if (choice == 7 && s->today > JUNE) {
        (void)story_try(s->f, SECRETARY, s->today,
            "{'pupil_left': {'pupil': %d, 'class_id': '%llu'}}", pupil,
            (unsigned long long)(has_come ? row.next_class_id : row.class_id));
        s->has_others = true;
    } else {
        import_any(s);
    }
}

/* Each pupil is listed once, and next year's classes have exactly those who are said to be there.
 */
static void check_counts(struct summer *s)
{
    uint64_t classes[PUPILS] = {0};
    unsigned seen = 0;
    const Zhurnal__V1__GetYearResultsResponse *results = results_of(s->f, YEAR, 0);
    assert_int_equal(results->n_pupils, PUPILS);
    for (size_t i = 0; i < PUPILS; i++) {
        const Zhurnal__V1__PupilYear *row = results->pupils[i];
        assert_int_equal(row->grade, grades[row->pupil - ANNA]);
        assert_true(
            row->place <= PLACE(LEFT) || strcmp(row->class_name_today, row->class_name) == 0);
        seen |= 1U << (row->pupil - ANNA);
        classes[row->pupil - ANNA] = row->next_class_id;
    }
    assert_int_equal(seen, (1U << PUPILS) - 1);
    results = s->has_next_year ? results_of(s->f, NEXT_YEAR, 0) : NULL;
    for (size_t i = 0; results != NULL && i < results->n_pupils; i++) {
        assert_int_equal(results->pupils[i]->class_id, classes[results->pupils[i]->pupil - ANNA]);
        classes[results->pupils[i]->pupil - ANNA] = 0;
    }
    for (size_t i = 0; i < PUPILS && !s->has_others; i++) {
        assert_int_equal(classes[i], 0);
    }
}

/* So that the papers have a lesson, an absence, and the marks of a class that graduates. */
static void fill_last_year(struct rules_fixture *f)
{
    const int graduate = ANNA + PUPILS - 1;
    STORY(f, TEACHER, MAY,
        STORY_LESSON
        "," STORY_MARK ","
        "{'attendance_taken': {'lesson': %d, 'exceptions': [{'pupil': 42, 'code': 1}]}}",
        LESSON, PAGE, 1, ANNA, LESSON, 4, LESSON);
    STORY(f, DEPUTY, MAY,
        "{'page_opened': {'page': %d, 'class_id': %d, 'subject': 120, 'year': 100}},"
        "{'teaching_assigned': {'teacher': 21, 'page': %d, 'from_day': %d}}",
        SENIOR_PAGE, SENIORS, SENIOR_PAGE, SET_UP_DAY);
    for (int period = WHOLE; period <= OVERALL; period++) {
        STORY(f, TEACHER, MAY,
            "{'final_mark_set': {'pupil': %d, 'page': %d, 'period': %d, 'mark': {'mark_kind': 1, "
            "'number': 4}}}",
            graduate, SENIOR_PAGE, period);
    }
}

/* The council's decision is the one thing that the summer adds to a paper, so it is left out. */
static struct bytes answer(struct rules_fixture *f, const ProtobufCMessage *request)
{
    size_t i = 0;
    struct bytes encoded;
    while (read_calls[i].request != request->descriptor) {
        assert_true(++i < READ_CALLS);
    }
    const struct reading_call call = {read_calls[i].reading, read_calls[i].reply};
    const void *reply = views_read_as(f, 0, 0, &call, (void *)request);
    const Zhurnal__V1__GetYearResultsResponse *results = reply;
    for (size_t k = 0; call.reading == reads_get_year_results && k < results->n_pupils; k++) {
        results->pupils[k]->decided = results->pupils[k]->admission = NULL;
    }
    assert_true(encode_message(reply, &f->arena, &encoded));
    return encoded;
}

/* The text of which the register keeps the hash. */
static void print_printout(
    struct rules_fixture *f, enum printout_kind kind, uint64_t id, uint64_t period, FILE *out)
{
    struct error err = {0};
    struct printout *printout = printout_create(&(struct printout_options){.kind = kind,
        .id = id,
        .period = period,
        .now_ms = f->ledger.clock_ms,
        .school = LEDGER_SCHOOL,
        .person = DEPUTY,
        .role = ZHURNAL__V1__ROLE__ROLE_DEPUTY});
    struct document_calls *calls = printout_calls(printout);
    while (strstr(calls->next.request->descriptor->short_name, "GetProof") == NULL) {
        if (calls->take(calls->arg, answer(f, calls->next.request), &err) != STATUS_OK) {
            fail_msg("%s: %s", printout_kind_name(kind), err.text);
        }
    }
    assert_true(calls->take_refusal(calls->arg, GRPC_FAILED_PRECONDITION));
    (void)fwrite(printout_text(printout).data, 1, printout_text(printout).size, out);
    printout_free(printout);
}

/* The caller frees it. */
static char *print_last_year(struct rules_fixture *f)
{
    char *text = NULL;
    size_t size;
    FILE *out = open_memstream(&text, &size);
    assert_non_null(out);
    for (int period = WHOLE; period <= OVERALL; period++) {
        const struct report_call results = {.name = "results", .arguments = {{"period", period}}};
        const struct report_call sheet = {
            .name = "sheet", .arguments = {{"class", CLASS}, {"period", period}}};
        (void)fputs(report_run(f, &results), out);
        (void)fputs(report_run(f, &sheet), out);
        print_printout(f, PRINTOUT_SHEET, CLASS, (uint64_t)period, out);
        print_printout(f, PRINTOUT_SHEET, SENIORS, (uint64_t)period, out);
    }
    print_printout(f, PRINTOUT_PAGE, PAGE, WHOLE, out);
    print_printout(f, PRINTOUT_PAGE, SENIOR_PAGE, WHOLE, out);
    print_printout(f, PRINTOUT_CARDS, CLASS, WHOLE, out);
    print_printout(f, PRINTOUT_CARDS, SENIORS, WHOLE, out);
    assert_int_equal(fclose(out), 0);
    return text;
}

/* The texts are too long for a message, so it shows where they part. */
static void expect_same(const char *before, const char *after)
{
    for (size_t i = 0; before[i] != '\0' || after[i] != '\0'; i++) {
        if (before[i] != after[i]) {
            const size_t from = i > 200 ? i - 200 : 0;
            fail_msg("before: %.400s\nafter: %.400s", before + from, after + from);
        }
    }
}

/* ZHURNAL_SEED and ZHURNAL_SEEDS ask for other summers. */
static void any_order_and_any_interruption_lose_no_pupil(void **state)
{
    static struct summer s;
    const uint64_t first = from_environment("ZHURNAL_SEED", 1);
    for (uint64_t seed = first; seed < first + from_environment("ZHURNAL_SEEDS", SEEDS); seed++) {
        print_message("seed %llu\n", (unsigned long long)seed);
        assert_int_equal(rules_set_up(state), 0);
        s = (struct summer){.f = *state, .random = {seed}, .today = MAY};
        prepare(s.f);
        fill_last_year(s.f);
        char *before = print_last_year(s.f);
        for (unsigned step = 0; step < STEPS; step++) {
            take_step(&s);
            check_counts(&s);
            s.today = civil_day_of_number(civil_day_number(s.today) + random_below(&s.random, 11));
            rules_wait_until(s.f, s.today, AT(10, (int64_t)step * 10));
        }
        char *after = print_last_year(s.f);
        expect_same(before, after);
        free(before);
        free(after);
        assert_int_equal(rules_tear_down(state), 0);
    }
}

/* It gives no stays and no posts, so a load would record them all a second time. */
static void a_node_of_an_earlier_release_is_refused(void **state)
{
    Zhurnal__V1__GetRosterResponse old = ZHURNAL__V1__GET_ROSTER_RESPONSE__INIT;
    struct lists *l = lists_new(&(struct lists_options){.school = LEDGER_SCHOOL});
    (void)state;
    old.level = old.known_level = LEVEL_OF_SECOND_YEAR;
    assert_int_equal(lists_take_read(l, &old), STATUS_UNIMPLEMENTED);
    lists_free(l);
}

#define TEST(name) cmocka_unit_test_setup_teardown(name, rules_set_up, rules_tear_down)

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST(a_summer_leaves_nobody_behind),
        TEST(keeping_a_pupil_voids_the_move_until_lessons_begin),
        TEST(a_late_decision_moves_from_the_day_that_is_named),
        TEST(imports_are_taken_back_one_after_the_other),
        TEST(an_import_is_named_by_a_step_only_if_all_of_it_fits_there),
        TEST(an_old_table_brings_nobody_back),
        TEST(a_merged_pupil_is_kept_like_any_other),
        TEST(a_faulty_table_records_nothing),
        cmocka_unit_test(a_node_of_an_earlier_release_is_refused),
        cmocka_unit_test_setup_teardown(
            level_10_moves_pupils_without_decisions, rules_set_up_at_level_4, rules_tear_down),
        cmocka_unit_test_setup_teardown(
            family_education_is_loaded_from_level_13_on, rules_set_up_at_level_4, rules_tear_down),
        cmocka_unit_test(any_order_and_any_interruption_lose_no_pupil),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
