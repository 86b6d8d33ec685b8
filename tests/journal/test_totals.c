/* The department and its table, in a district whose schools differ in periods and time zones. */
#include "base/time_units.h"
#include "journal/reports/reports.h"
#include "journal/reports/totals/totals.h"
#include "proto/codec/json.h"
#include "proto/short_names.h"
#include "tests/lib/story.h"
#include "tests/lib/test.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/stat.h>

enum {
    TOWN = 1,             /* Moscow time. Quarters, and half-years for a tenth grade of four. */
    EAST = 2,             /* Nine hours ahead, with trimesters. */
    NEW = 3,              /* It has no school year. */
    TINY = LEDGER_SCHOOL, /* Three pupils. */
    DEPARTMENT = 9,
    SUM = 0,

    FIRST_QUARTER = 201,
    SECOND_QUARTER = 202,
    HALF_YEAR = 203,
    TRIMESTER = 204,

    TODAY = 20261201, /* In the east it is the next morning. */
    EAST_TODAY = 20261202,
    UNKNOWN = -1,
    HIDDEN = -2,
    TEXT_SIZE = 4096,
};

static struct rules_fixture *f;
static struct totals totals;
static struct arena of_table;
static const Zhurnal__V1__GetTotalsResponse *table;
static Zhurnal__V1__Principal front_end;

/* ---- recording ---- */

/* role 0: the founder records it. Otherwise the head does, who also teaches everything. */
__attribute__((format(printf, 4, 5))) static enum rule tell(
    uint64_t school, Zhurnal__V1__Role role, uint32_t day, const char *format, ...)
{
    char event[TEXT_SIZE];
    ProtobufCMessage *message;
    struct arena arena;
    struct error err;
    va_list arguments;
    va_start(arguments, format);
    assert_true(vsnprintf(event, sizeof event, format, arguments) < TEXT_SIZE);
    va_end(arguments);
    for (char *quote = event; (quote = strchr(quote, '\'')) != NULL;) {
        *quote = '"';
    }
    arena_init(&arena, 1 << 20);
    if (json_decode(&zhurnal__v1__event__descriptor, event, strlen(event), &arena, &message,
            &err) != STATUS_OK) {
        fail_msg("%s: %s", event, err.text);
    }
    struct school_draft *draft =
        role != 0 ? rules_begin(f, HEAD, role, day) : ledger_begin(&f->ledger, day);
    Zhurnal__V1__Event *said = (Zhurnal__V1__Event *)message;
    if (said->kind_case == ZHURNAL__V1__EVENT__KIND_PERSON_REGISTERED) {
        (void)draft_part(
            draft, said->person_registered->person, ZHURNAL__V1__BASIS__BASIS_LAW, "Тайнова");
    }
    said->day = day;
    draft->draft.school = school;
    draft->events[draft->draft.n_events++] = said;
    const enum rule rule = rules_end_as(f, role != 0 ? &front_end : &ledger_founder);
    arena_reset(&arena);
    return rule;
}

#define TELL(...)      (void)story_accepted(f, tell(__VA_ARGS__), __LINE__)
#define SET_UP(s, ...) TELL((s), ROLE(HEAD), SET_UP_DAY, __VA_ARGS__)

static void found_school(uint64_t school, const char *name, int hours)
{
    TELL(0, 0, SET_UP_DAY,
        "{'school_registered': {'school': %d, 'name': '%s', 'utc_offset_minutes': %d}}",
        (int)school, name, hours * MINUTES_IN_HOUR);
    TELL(school, 0, SET_UP_DAY, "{'role_granted': {'person': %d, 'role': 'ROLE_HEAD'}}", HEAD);
    SET_UP(school, STORY_PERSON, HEAD);
}

static void open_year(uint64_t school)
{
    SET_UP(school,
        "{'school_year_opened': {'year': %d, 'first_day': 20260901, 'last_day': 20270526, "
        "'week_days': 6}}",
        YEAR);
    SET_UP(school,
        "{'subject_defined': {'subject': %d, 'name': 'Алгебра', 'marked': true, 'scale': 1}}",
        SUBJECT);
}

static void define_period(uint64_t school, int period, const char *fields)
{
    SET_UP(school, "{'period_defined': {'period': %d, 'year': %d, %s}}", period, YEAR, fields);
}

/* The class has the id of its grade. Its page is 100 times that, and its pupils follow from 1000
 * times that on. */
static void enrol(uint64_t school, int grade, int number, uint32_t day)
{
    TELL(school, ROLE(HEAD), day, STORY_PERSON, grade * 1000 + number);
    TELL(school, ROLE(HEAD), day, STORY_ENROL, grade * 1000 + number, grade);
}

static void form_class(uint64_t school, int grade, int pupils)
{
    SET_UP(
        school, "{'class_formed': {'class_id': %d, 'year': %d, 'grade': %d}}", grade, YEAR, grade);
    SET_UP(school, "{'page_opened': {'page': %d, 'class_id': %d, 'subject': %d, 'year': %d}}",
        grade * 100, grade, SUBJECT, YEAR);
    SET_UP(school, "{'teaching_assigned': {'teacher': %d, 'page': %d, 'from_day': 20260901}}", HEAD,
        grade * 100);
    SET_UP(school,
        "{'class_teacher_assigned': {'teacher': %d, 'class_id': %d, 'from_day': 20260901}}", HEAD,
        grade);
    for (int i = 0; i < pupils; i++) {
        enrol(school, grade, i, SET_UP_DAY);
    }
}

static int hold_lesson(uint64_t school, int grade, uint32_t day)
{
    const int lesson = (int)day * 20 + grade;
    TELL(school, ROLE(SUBJECT_TEACHER), day, STORY_LESSON, lesson, grade * 100, 1);
    return lesson;
}

static void give_marks(uint64_t school, int grade, uint32_t day, const char *marks)
{
    const int lesson = hold_lesson(school, grade, day);
    for (int i = 0; marks[i] != '\0'; i++) {
        TELL(school, ROLE(SUBJECT_TEACHER), day, STORY_MARK, grade * 1000 + i, lesson,
            marks[i] - '0');
    }
}

/* The first pupils are absent, and the first of those are ill. */
static void call_roll(uint64_t school, int grade, uint32_t day, int absent, int ill)
{
    char list[TEXT_SIZE / 2] = "";
    for (int i = 0; i < absent; i++) {
        (void)snprintf(list + strlen(list), sizeof list - strlen(list),
            "%s{'pupil': %d, 'code': 1}", i > 0 ? ", " : "", grade * 1000 + i);
    }
    TELL(school, ROLE(SUBJECT_TEACHER), day,
        "{'attendance_taken': {'lesson': %d, 'exceptions': [%s]}}", hold_lesson(school, grade, day),
        list);
    for (int i = 0; i < ill; i++) {
        TELL(school, ROLE(CLASS_TEACHER), day,
            "{'absence_excused': {'pupil': %d, 'from_day': %u, 'to_day': %u, 'absence_reason': "
            "'ABSENCE_REASON_ILLNESS'}}",
            grade * 1000 + i, day, day);
    }
}

static void open_schools(void)
{
    found_school(TOWN, "Школа № 10", 3);
    found_school(EAST, "Школа № 2", 12);
    found_school(NEW, "Новая", 3);
    found_school(DEPARTMENT, "Управление", 3);
    TELL(DEPARTMENT, 0, SET_UP_DAY, "{'department_named': {}}");
    open_year(TOWN);
    define_period(TOWN, FIRST_QUARTER,
        "'period_kind': 1, 'number': 1, 'first_day': 20260901, 'last_day': 20261024, "
        "'first_grade': 1, 'last_grade': 9");
    define_period(TOWN, SECOND_QUARTER,
        "'period_kind': 1, 'number': 2, 'first_day': 20261105, 'last_day': 20261226, "
        "'first_grade': 1, 'last_grade': 9");
    define_period(TOWN, HALF_YEAR,
        "'period_kind': 3, 'number': 1, 'first_day': 20260901, 'last_day': 20261229, "
        "'first_grade': 10, 'last_grade': 11");
    form_class(TOWN, 5, 12);
    form_class(TOWN, 10, 4);
    open_year(EAST);
    define_period(EAST, TRIMESTER,
        "'period_kind': 2, 'number': 1, 'first_day': 20260901, 'last_day': 20261130");
    form_class(EAST, 6, 15);
    form_class(EAST, 7, 11);
}

static int set_up(void **state)
{
    static uint64_t schools[] = {TOWN, EAST, NEW, TINY, DEPARTMENT};
    assert_int_equal(rules_set_up(state), 0);
    f = *state;
    front_end = ledger_front_end;
    front_end.schools = schools;
    front_end.n_schools = sizeof schools / sizeof *schools;
    arena_init(&of_table, READING_ARENA_LIMIT);
    open_schools();
    for (int page = 600; page <= 700; page += 100) {
        SET_UP(EAST, "{'timetable_set': {'page': %d, 'hours': [{'weekday': 5, 'slot': 1}]}}", page);
    }
    rules_wait_until(f, 20261005, AT(9, 0));
    give_marks(TOWN, 5, 20261005, "55444333322");
    give_marks(TOWN, 10, 20261005, "2222");
    give_marks(EAST, 6, 20261005, "555544444333332");
    give_marks(EAST, 7, 20261005, "54333333333");
    enrol(EAST, 7, 11, 20261005);
    enrol(EAST, 7, 12, 20261005);
    TELL(EAST, ROLE(HEAD), 20261006, "{'pupil_left': {'pupil': 7012, 'class_id': 7}}");
    rules_wait_until(f, TUESDAY, AT(9, 0));
    call_roll(TOWN, 5, TUESDAY, 1, 1);
    give_marks(TOWN, 5, 20261110, "555555555544"); /* Late. */
    rules_wait_until(f, TODAY, AT(23, 30));
    call_roll(TOWN, 5, TODAY, 4, 3);
    (void)hold_lesson(TOWN, 10, TODAY);
    call_roll(EAST, 6, TODAY, 9, 9);
    call_roll(EAST, 6, EAST_TODAY, 2, 1);
    call_roll(EAST, 7, EAST_TODAY, 1, 0);
    return 0;
}

static int tear_down(void **state)
{
    totals_deinit(&totals);
    arena_reset(&of_table);
    return rules_tear_down(state);
}

/* ---- asking ---- */

struct asking {
    const Zhurnal__V1__Principal *caller; /* NULL: the front end. */
    uint64_t school, person;
    uint32_t day;
    int64_t asked_at_ms;
    unsigned steps_max; /* 0: until all are counted. */
    unsigned steps;     /* So many have counted something. */
};

struct opened {
    struct txn views;
    struct log_reader log;
    struct journal_reader reader;
};

static void open_reader(struct opened *o, const Zhurnal__V1__Principal *caller)
{
    txn_begin_read(&o->views, &f->journal.views.env);
    log_reader_open(&o->log, &f->ledger.log);
    o->reader = (struct journal_reader){.views = &o->views,
        .journal = &f->journal,
        .log = &o->log,
        .caller = caller,
        .now_ms = f->ledger.clock_ms};
}

static void close_reader(struct opened *o)
{
    assert_int_equal(log_reader_close(&o->log), STATUS_OK);
    txn_abort(&o->views);
}

static int try_totals(struct asking *asking)
{
    Zhurnal__V1__GetTotalsRequest request = ZHURNAL__V1__GET_TOTALS_REQUEST__INIT;
    Zhurnal__V1__Actor actor = ZHURNAL__V1__ACTOR__INIT;
    struct error err;
    struct totals_call call = {.request = &request, .arena = &of_table, .err = &err};
    struct opened o;
    actor.person = asking->person;
    request.actor = &actor;
    request.school = asking->school;
    request.day = asking->day;
    request.asked_at_ms = asking->asked_at_ms;
    open_reader(&o, asking->caller != NULL ? asking->caller : &front_end);
    int status = totals_check_request(&o.reader, &call);
    for (bool goes_on = status == STATUS_OK; goes_on;) {
        arena_reset(&of_table);
        assert_int_equal(totals_count_next(&totals, &o.reader, &call), STATUS_OK);
        asking->steps += call.has_more;
        goes_on = call.has_more && asking->steps != asking->steps_max;
    }
    if (status == STATUS_OK) {
        assert_int_equal(totals_answer(&totals, &o.reader, &call, &table), STATUS_OK);
        table = (const void *)ledger_as_received(&table->base, &of_table);
    }
    close_reader(&o);
    return status;
}

/* Returns how many schools were counted for it. */
static unsigned ask_for(uint32_t day)
{
    struct asking asking = {.school = DEPARTMENT, .person = HEAD, .day = day};
    assert_int_equal(try_totals(&asking), STATUS_OK);
    assert_int_equal(table->waiting, 0);
    return asking.steps;
}

static const Zhurnal__V1__TotalsRow *row_of(uint64_t school)
{
    for (size_t i = 0; i < table->n_rows; i++) {
        if (table->rows[i]->school == school) {
            return table->rows[i];
        }
    }
    assert_int_equal(school, SUM);
    return table->sum;
}

static const Zhurnal__V1__TotalsCell *cell_of(uint64_t school, const char *name)
{
    size_t i = 0;
    while (strcmp(table->columns[i]->name, name) != 0) {
        assert_true(++i < table->n_columns);
    }
    return row_of(school)->cells[i];
}

static int64_t value_of(uint64_t school, const char *name)
{
    const Zhurnal__V1__TotalsCell *cell = cell_of(school, name);
    return cell->value_case == ZHURNAL__V1__TOTALS_CELL__VALUE__NOT_SET ? UNKNOWN
        : cell->value_case == ZHURNAL__V1__TOTALS_CELL__VALUE_HIDDEN    ? HIDDEN
                                                                        : cell->number;
}

#define assert_value(school, name, wanted) assert_int_equal(value_of((school), (name)), (wanted))

/* ---- a school's own reports ---- */

struct own {
    uint64_t school;
    const char *report;
    int64_t first, second; /* Its arguments. */
    const char *rows_with; /* Only rows that have a cell with this text count. NULL: all. */
};

/* The sum of a column as the school's head gets it. column NULL: the number of rows. */
static int64_t own_sum(struct own own, const char *column)
{
    Zhurnal__V1__RunReportRequest request = ZHURNAL__V1__RUN_REPORT_REQUEST__INIT;
    Zhurnal__V1__Actor actor = ZHURNAL__V1__ACTOR__INIT;
    Zhurnal__V1__Argument arguments[] = {ZHURNAL__V1__ARGUMENT__INIT, ZHURNAL__V1__ARGUMENT__INIT};
    Zhurnal__V1__Argument *list[] = {&arguments[0], &arguments[1]};
    struct report report;
    struct query query = {0};
    struct query_answer answer = {0};
    struct error err;
    struct opened o;
    assert_true(catalogue_find(own.report, &report));
    for (size_t i = 0; i < report.parameter_count; i++) {
        arguments[i].name = report.parameters[i].name;
        arguments[i].value = i == 0 ? own.first : own.second;
    }
    actor.person = HEAD;
    request.actor = &actor;
    request.school = own.school;
    request.name = (char *)(uintptr_t)own.report;
    request.arguments = list;
    request.n_arguments = report.parameter_count;
    open_reader(&o, &front_end);
    while (answer.count == 0) {
        assert_int_equal(reports_run(&o.reader, &request, &query, &f->arena, &answer, &err), 0);
    }
    int64_t sum = 0;
    for (size_t r = 0; r < answer.parts->n_rows; r++) {
        bool counts = own.rows_with == NULL;
        int64_t number = column == NULL ? 1 : INT32_MIN;
        for (size_t i = 0; i < answer.parts->n_column_names; i++) {
            const Zhurnal__V1__Value *value = answer.parts->rows[r]->values[i];
            counts = counts ||
                (value->value_case == ZHURNAL__V1__VALUE__VALUE_TEXT &&
                    strcmp(value->text, own.rows_with) == 0);
            const bool is_it = column != NULL && strcmp(answer.parts->column_names[i], column) == 0;
            number = is_it ? value->number : number;
        }
        sum += counts ? number : 0;
    }
    close_reader(&o);
    return sum;
}

/* pairs: a column of the table and one of the report, and so on up to a NULL. */
static void compare(struct own own, const char *const *pairs)
{
    for (; *pairs != NULL; pairs += 2) {
        const int64_t wanted = own_sum(own, pairs[1]);
        if (value_of(own.school, pairs[0]) != wanted) {
            fail_msg("school %" PRIu64 ": %s is %" PRId64 ", but its own report has %" PRId64,
                own.school, pairs[0], value_of(own.school, pairs[0]), wanted);
        }
    }
}

#define COMPARE(own, ...) compare((own), (const char *const[]){__VA_ARGS__, NULL})
#define OWN(...)          ((struct own){__VA_ARGS__})

static void compare_school(uint64_t school, uint32_t day, int64_t period)
{
    const uint32_t month_ago = day - 99; /* November has 30 days. */
    assert_int_equal(row_of(school)->day, day);
    COMPARE(OWN(school, "attendance", day, day, "Всего"), "pupils", "pupils", "called",
        "with_roll_call", "absent", "absent", "absent_percent", "absent_percent", "ill", "ill");
    COMPARE(OWN(school, "movements", SET_UP_DAY, SET_UP_DAY, "зачислен"), "at_start", NULL);
    COMPARE(OWN(school, "movements", SET_UP_DAY + 1, day, "зачислен"), "came", NULL);
    COMPARE(OWN(school, "movements", SET_UP_DAY, day, "выбыл"), "left", NULL);
    COMPARE(OWN(school, "results", period, 0, "Всего"), "excellent", "excellent", "good", "good",
        "with_threes", "with_threes", "failing", "failing", "not_assessed", "not_assessed",
        "success_percent", "success", "quality_percent", "quality", "estimated", "estimated");
    COMPARE(OWN(school, "timeliness", month_ago, day, NULL), "entries", "entries", "on_time",
        "on_time", "next_day", "next_day", "late", "late", "lessons_missing", "lessons_missing");
    COMPARE(OWN(school, "readiness", day, 0, "в срок"), "ready_on_time", NULL);
    COMPARE(OWN(school, "readiness", day, 0, "с опозданием"), "ready_late", NULL);
    COMPARE(OWN(school, "readiness", day, 0, "не готово"), "not_ready", NULL);
}

/* ---- the tests ---- */

static void each_row_equals_the_own_reports_of_its_school(void **state)
{
    (void)state;
    (void)ask_for(0);
    compare_school(TOWN, TODAY, FIRST_QUARTER);
    compare_school(EAST, EAST_TODAY, TRIMESTER);
    assert_value(TOWN, "ill_percent", 2500);
    assert_true(cell_of(TOWN, "ill_percent")->alarming && !cell_of(EAST, "ill_percent")->alarming);
    assert_value(TOWN, "before_ill_percent", 830);
    assert_value(TOWN, "classes_silent", 1);
    assert_value(TOWN, "late", 13);
    assert_value(EAST, "next_day", 1);
    assert_value(EAST, "came", 2);
    assert_value(EAST, "schools_ready", 1);
    assert_value(SUM, "schools_ready", 1);
    assert_string_equal(cell_of(TOWN, "periods")->text, "1 четверть, 1–9 кл.");
    /* 4 of 39 pupils. The mean of the two percentages would be 14,4. */
    assert_value(SUM, "ill_percent", 1030);
    assert_value(SUM, "success_percent", 9190);
    (void)ask_for(TODAY);
    assert_value(EAST, "ill", 9);
}

static void few_pupils_are_hidden_also_from_the_sum(void **state)
{
    (void)state;
    rules_hold_lesson(f, LESSON, TODAY, 1);
    (void)STORY(f, TEACHER, TODAY,
        "{'attendance_taken': {'lesson': %d, 'exceptions': [{'pupil': %d, 'code': 1}]}}", LESSON,
        ANNA);
    (void)ask_for(0);
    static const char *const names[] = {"pupils", "at_start", "called", "absent", "entries"};
    for (size_t i = 0; i < sizeof names / sizeof *names; i++) {
        assert_value(TINY, names[i], HIDDEN);
        assert_value(SUM, names[i], value_of(TOWN, names[i]) + value_of(EAST, names[i]));
    }
    assert_value(TINY, "absent_percent", HIDDEN);
    assert_string_equal(cell_of(SUM, "absence_note")->text, "Учтено школ: 2 из 4");

    /* In a large school, the roll call of one small class. And ten pupils are enough. */
    call_roll(TOWN, 10, 20261130, 2, 2);
    for (int i = 4; i < 9; i++) {
        enrol(TOWN, 10, i, 20261127);
    }
    (void)ask_for(20261130);
    assert_value(TOWN, "ill", HIDDEN);
    assert_value(SUM, "ill", HIDDEN);
    enrol(TOWN, 10, 9, 20261127);
    f->ledger.clock_ms += TOTALS_KEPT_MS;
    (void)ask_for(20261130);
    assert_value(TOWN, "called", 10);
}

static void two_days_do_not_differ_by_the_results_of_a_small_class(void **state)
{
    (void)state;
    struct asking early = {.caller = &ledger_auditor, .day = EAST_TODAY + 1};
    assert_int_equal(try_totals(&early), STATUS_INVALID);
    rules_wait_until(f, 20270601, AT(9, 0));
    (void)ask_for(20261229);
    assert_value(TOWN, "assessed", 12);
    assert_value(TOWN, "failing", 0);
    (void)ask_for(20261230); /* The half-year has ended, and all four fail. */
    assert_value(TOWN, "assessed", 12);
    assert_value(TOWN, "failing", 0);
    assert_string_equal(cell_of(TOWN, "periods")->text,
        "2 четверть, 1–9 кл. 1 полугодие, 10–11 кл. Меньше 10 учеников: числа скрыты");

    /* A period for the seventh grade alone must not take it out of the trimester. */
    define_period(EAST, HALF_YEAR,
        "'period_kind': 3, 'number': 1, 'first_day': 20260901, 'last_day': 20261228, "
        "'first_grade': 7, 'last_grade': 7");
    (void)ask_for(20261231);
    assert_value(EAST, "assessed", 26);
    assert_string_equal(cell_of(EAST, "periods")->text, "1 триместр");
    define_period(EAST, HALF_YEAR + 10,
        "'period_kind': 4, 'number': 1, 'first_day': 20260901, 'last_day': 20270526");
    (void)ask_for(20270601);
    assert_string_equal(cell_of(EAST, "periods")->text, "год: отметок нет");
}

static void unknown_is_not_zero(void **state)
{
    (void)state;
    (void)ask_for(20261005);
    assert_value(NEW, "pupils", UNKNOWN);
    assert_value(NEW, "late", UNKNOWN);
    assert_value(NEW, "not_ready", 8);
    assert_string_equal(cell_of(NEW, "periods")->text, "Учебный год не открыт");
    assert_value(TOWN, "classes", 2);
    assert_value(TOWN, "absent", UNKNOWN);
    assert_value(TOWN, "ill_percent", UNKNOWN);
    assert_string_equal(cell_of(TOWN, "absence_note")->text, "Перекличек не было");
    assert_value(TOWN, "failing", UNKNOWN);
    assert_value(TOWN, "left", 0);
    assert_value(SUM, "failing", UNKNOWN);
    /* Where a small school has recorded nothing, nothing is hidden. */
    assert_value(TINY, "absent", UNKNOWN);
    assert_value(SUM, "ill_percent", UNKNOWN);
}

static void pupils_left_in_last_years_classes_are_noted(void **state)
{
    (void)state;
    rules_wait_until(f, 20270902, AT(9, 0));
    TELL(TOWN, ROLE(HEAD), 20270901,
        "{'school_year_opened': {'year': %d, 'first_day': 20270901, 'last_day': 20280526, "
        "'week_days': 6}}",
        YEAR + 500);
    (void)ask_for(20270831);
    assert_string_equal(cell_of(TOWN, "movement_note")->text, "");
    (void)ask_for(20270901);
    assert_value(TOWN, "pupils", 16);
    assert_string_equal(
        cell_of(TOWN, "movement_note")->text, "Учтены и оставшиеся в прошлогодних классах");
}

static void rows_come_one_by_one_and_a_failure_spoils_only_its_own(void **state)
{
    char path[DIRECTORY_PATH_SIZE];
    struct asking asking = {.school = DEPARTMENT, .person = HEAD, .steps_max = 1};
    (void)state;
    (void)snprintf(path, sizeof path, "%s/reports-%d", f->journal.views.path, EAST);
    assert_int_equal(mkdir(path, S_IRWXU), 0);
    assert_int_equal(try_totals(&asking), STATUS_OK);
    assert_int_equal(table->waiting, 3);
    assert_value(TOWN, "pupils", UNKNOWN);
    assert_int_equal(row_of(TOWN)->as_of_ms, 0);
    (void)ask_for(0);
    assert_true(row_of(EAST)->failed && !row_of(TOWN)->failed);
    assert_value(EAST, "pupils", UNKNOWN);
    assert_value(SUM, "pupils", 16);
    assert_int_equal(remove(path), 0);
    f->ledger.clock_ms += TOTALS_KEPT_MS;
    assert_int_equal(ask_for(0), 1);
    assert_value(EAST, "pupils", 27);
}

static void counts_are_kept_for_some_minutes_or_until_something_changes(void **state)
{
    (void)state;
    assert_int_equal(ask_for(0), 4);
    const int64_t first_ms = table->asked_at_ms;
    enrol(TOWN, 5, 12, TODAY);
    assert_int_equal(ask_for(0), 0);
    assert_value(TOWN, "pupils", 16);
    assert_int_equal(table->sum->as_of_ms, first_ms);
    assert_int_equal(row_of(EAST)->as_of_ms, f->ledger.clock_ms);
    f->ledger.clock_ms += TOTALS_KEPT_MS;
    struct asking goes_on = {.school = DEPARTMENT, .person = HEAD, .asked_at_ms = first_ms};
    assert_int_equal(try_totals(&goes_on), STATUS_OK);
    assert_int_equal(goes_on.steps, 0);
    assert_int_equal(ask_for(0), 1);
    assert_value(TOWN, "pupils", 17);
    /* Other days take the place of today's counts, whether they are counted or not. */
    for (uint32_t day = 20261101; day < 20261101 + TOTALS_KEPT_DAYS; day++) {
        struct asking once = {.caller = &ledger_auditor, .day = day, .steps_max = 1};
        assert_int_equal(try_totals(&once), STATUS_OK);
    }
    assert_int_equal(ask_for(20261101), 3);
    assert_int_equal(ask_for(0), 4);
}

static void only_its_own_entries_make_a_school_count_anew(void **state)
{
    (void)state;
    assert_int_equal(ask_for(TODAY), 4);
    f->ledger.clock_ms += 3 * (int64_t)MS_IN_DAY;
    assert_int_equal(ask_for(TODAY), 0);
    TELL(
        0, 0, SET_UP_DAY, "{'school_registered': {'school': %d, 'name': 'Лицей'}}", DEPARTMENT + 1);
    assert_int_equal(ask_for(TODAY), 1);
    enrol(TOWN, 5, 12, TODAY);
    assert_int_equal(ask_for(TODAY), 1);
    assert_value(TOWN, "pupils", 17);
    f->ledger.clock_ms -= MS_IN_DAY;
    assert_int_equal(ask_for(TODAY), 0);
}

static void the_rows_are_the_open_schools_by_name(void **state)
{
    static const uint64_t order[] = {NEW, TINY, EAST, TOWN};
    (void)state;
    TELL(NEW, 0, 20261130, "{'school_closed': {'reason': 'Приказ'}}");
    (void)ask_for(20261130);
    assert_string_equal(table->department, "Управление");
    assert_int_equal(table->n_rows, 4);
    for (size_t i = 0; i < table->n_rows; i++) {
        assert_int_equal(table->rows[i]->school, order[i]);
    }
    (void)ask_for(0);
    assert_int_equal(table->n_rows, 3);
}

static void a_full_official_name_is_abbreviated(void **state)
{
    (void)state;
    TELL(0, 0, SET_UP_DAY, "{'school_registered': {'school': %d, 'name': '%s'}}", DEPARTMENT + 1,
        "Муниципальное бюджетное общеобразовательное учреждение "
        "«Ахтынская средняя общеобразовательная школа № 5»");
    (void)ask_for(0);
    size_t i = 0;
    while (i + 1 < table->n_rows && table->rows[i]->school != DEPARTMENT + 1) {
        i++;
    }
    assert_string_equal(table->rows[i]->name, "МБОУ «Ахтынская СОШ № 5»");
}

static void the_table_has_the_names_of_its_day(void **state)
{
    (void)state;
    (void)ask_for(0);
    TELL(TINY, 0, TODAY, "{'school_renamed': {'name': 'Лицей'}}");
    TELL(DEPARTMENT, 0, TODAY, "{'school_renamed': {'name': 'Комитет'}}");
    (void)ask_for(0);
    assert_string_equal(row_of(TINY)->name, "Лицей");
    assert_string_equal(table->department, "Комитет");
    (void)ask_for(MONDAY);
    assert_string_not_equal(row_of(TINY)->name, "Лицей");
    assert_string_not_equal(table->department, "Комитет");
}

#define TRY(...) try_totals(&(struct asking){.steps_max = 1, __VA_ARGS__})

static void only_the_department_and_auditors_of_all_schools_ask(void **state)
{
    Zhurnal__V1__Principal of_some = ledger_auditor;
    (void)state;
    of_some.schools = front_end.schools;
    of_some.n_schools = front_end.n_schools;
    assert_int_equal(TRY(.caller = &ledger_auditor), STATUS_OK);
    assert_int_equal(TRY(.caller = &of_some, .school = DEPARTMENT), STATUS_DENIED);
    assert_int_equal(TRY(.school = TOWN, .person = HEAD), STATUS_DENIED);
    assert_int_equal(TRY(.school = DEPARTMENT, .person = SECRETARY), STATUS_DENIED);
    SET_UP(DEPARTMENT, STORY_PERSON, SECRETARY);
    SET_UP(DEPARTMENT, "{'role_granted': {'person': %d, 'role': 'ROLE_SECRETARY'}}", SECRETARY);
    assert_int_equal(TRY(.school = DEPARTMENT, .person = SECRETARY), STATUS_OK);
    assert_int_equal(TRY(.school = DEPARTMENT, .person = HEAD, .day = 20261301), STATUS_INVALID);
    TELL(DEPARTMENT, ROLE(HEAD), TODAY, "{'staff_dismissed': {'person': %d, 'last_day': 20261130}}",
        SECRETARY);
    assert_int_equal(TRY(.school = DEPARTMENT, .person = SECRETARY), STATUS_DENIED);
    TELL(DEPARTMENT, 0, TODAY, "{'department_withdrawn': {}}");
    assert_int_equal(TRY(.school = DEPARTMENT, .person = HEAD), STATUS_DENIED);
}

static void the_department_never_has_pupils(void **state)
{
    (void)state;
    assert_int_equal(tell(TINY, 0, TODAY, "{'department_named': {}}"), RULE_SCHOOL_HAS_PUPILS);
    assert_int_equal(tell(NEW, 0, TODAY, "{'department_withdrawn': {}}"), RULE_NOTHING_TO_END);
    open_year(DEPARTMENT);
    form_class(DEPARTMENT, 5, 0);
    SET_UP(DEPARTMENT, STORY_PERSON, ANNA);
    assert_int_equal(
        tell(DEPARTMENT, ROLE(HEAD), TODAY, STORY_ENROL, ANNA, 5), RULE_DEPARTMENT_ENROLS_NOBODY);
    TELL(DEPARTMENT, 0, TODAY, "{'department_withdrawn': {}}");
    TELL(DEPARTMENT, ROLE(HEAD), TODAY, STORY_ENROL, ANNA, 5);
}

#define TEST(name) cmocka_unit_test_setup_teardown(name, set_up, tear_down)

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST(each_row_equals_the_own_reports_of_its_school),
        TEST(few_pupils_are_hidden_also_from_the_sum),
        TEST(two_days_do_not_differ_by_the_results_of_a_small_class),
        TEST(unknown_is_not_zero),
        TEST(pupils_left_in_last_years_classes_are_noted),
        TEST(rows_come_one_by_one_and_a_failure_spoils_only_its_own),
        TEST(counts_are_kept_for_some_minutes_or_until_something_changes),
        TEST(only_its_own_entries_make_a_school_count_anew),
        TEST(the_rows_are_the_open_schools_by_name),
        TEST(a_full_official_name_is_abbreviated),
        TEST(only_the_department_and_auditors_of_all_schools_ask),
        TEST(the_department_never_has_pupils),
        TEST(the_table_has_the_names_of_its_day),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
