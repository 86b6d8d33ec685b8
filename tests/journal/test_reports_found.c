/* What each report finds: one fixture of each kind appears once, and nothing else does. */
#include "proto/short_names.h"
#include "tests/lib/report_fixture.h"
#include "tests/lib/story.h"
#include "tests/lib/test.h"

#define REASON(name) ZHURNAL__V1__CORRECTION_REASON__CORRECTION_REASON_##name
#define CODE(name)   ZHURNAL__V1__ATTENDANCE_CODE__ATTENDANCE_CODE_##name

enum { FIRST = SET_UP_DAY, LAST = 20270531, REMARK = 3100, FRIDAY = 20261127 };

#define WHOLE_YEAR .arguments = {{"from", FIRST}, {"to", LAST}}

static struct school_draft *begin(struct rules_fixture *f, uint32_t day)
{
    return rules_begin(f, TEACHER, ROLE(SUBJECT_TEACHER), day);
}

static struct school_draft *begin_office(struct rules_fixture *f, uint32_t day)
{
    return rules_begin(f, DEPUTY, ROLE(DEPUTY), day);
}

/* ---- lessons ---- */

static void take_roll_call_on(
    struct rules_fixture *f, uint32_t day, uint64_t lesson, uint64_t absent)
{
    struct school_draft *draft = begin(f, day);
    Zhurnal__V1__AttendanceTaken *taken = DRAFT_ADD(draft, attendance_taken, ATTENDANCE_TAKEN);
    taken->lesson = lesson;
    if (absent != 0) {
        Zhurnal__V1__AttendanceException *exception =
            draft_message(draft, &zhurnal__v1__attendance_exception__descriptor);
        exception->pupil = absent;
        exception->code = CODE(ABSENT);
        taken->exceptions = draft_alloc(draft, sizeof(void *));
        taken->exceptions[taken->n_exceptions++] = exception;
    }
    assert_int_equal(rules_end(f), 0);
}

static void take_roll_call(struct rules_fixture *f, uint64_t lesson, uint64_t absent)
{
    take_roll_call_on(f, MONDAY, lesson, absent);
}

static void add_mark(struct rules_fixture *f, uint64_t pupil, uint32_t number)
{
    rules_add_mark(begin(f, MONDAY), pupil, number);
    assert_int_equal(rules_end(f), 0);
}

/* R04 */
static void late_entries_are_counted_by_teacher(void **state)
{
    struct rules_fixture *f = *state;
    const struct report_call call = {.name = "timeliness", WHOLE_YEAR};
    rules_hold_lesson(f, LESSON, MONDAY, 1);
    add_mark(f, ANNA, 5);
    rules_wait_until(f, TUESDAY, AT(11, 59));
    add_mark(f, BORIS, 4);
    (void)report_run(f, &call); /* The next one counts on from here. */
    rules_wait_until(f, TUESDAY, AT(12, 0));
    add_mark(f, VERA, 3);
    assert_string_equal(report_run(f, &call),
        "Учитель | Записей | В срок | До 12:00 следующего дня | Срок продлён | Раньше было нельзя "
        "| "
        "Поздно | Поздно, % | Уроков не записано | Неверное время сервера\n"
        "Магомадов | 4 | 2 | 1 | 0 | 0 | 1 | 25,00 | 0 | 0\n");
}

/* Limits of these days are moved to the end of due_day; page and teacher may be 0. */
static void extend(struct rules_fixture *f, uint32_t day, uint64_t page, uint64_t teacher)
{
    struct school_draft *draft = begin_office(f, day);
    Zhurnal__V1__DeadlineExtended *extended =
        DRAFT_ADD(draft, deadline_extended, DEADLINE_EXTENDED);
    extended->from_day = day;
    extended->to_day = day;
    extended->due_day = WEDNESDAY;
    extended->page = page;
    extended->teacher = teacher;
    extended->reason_part =
        draft_part(draft, DEPUTY, ZHURNAL__V1__BASIS__BASIS_SERVICE, "Не было связи");
    assert_int_equal(rules_end(f), 0);
}

/* The verdicts stay: one entry in time, two before 12:00, and two late ones. */
static void what_an_extension_covers_afterwards_counts_as_extended(void **state)
{
    struct rules_fixture *f = *state;
    const struct report_call call = {.name = "timeliness", WHOLE_YEAR};
    const struct {
        uint32_t day;
        uint64_t page, teacher;
        const char *row;
    } cases[] = {{TUESDAY, OTHER_PAGE, 0, "Магомадов | 5 | 1 | 2 | 0 | 0 | 2 | 40,00 | 0 | 0\n"},
        {TUESDAY, 0, OTHER_TEACHER, "Магомадов | 5 | 1 | 2 | 0 | 0 | 2 | 40,00 | 0 | 0\n"},
        {TUESDAY, PAGE, TEACHER, "Магомадов | 5 | 1 | 2 | 1 | 0 | 1 | 20,00 | 0 | 0\n"},
        {MONDAY, 0, 0, "Магомадов | 5 | 1 | 0 | 3 | 0 | 1 | 20,00 | 0 | 0\n"}};
    rules_hold_lesson(f, LESSON, MONDAY, 1);
    rules_wait_until(f, TUESDAY, AT(9, 0));
    add_mark(f, ANNA, 5);
    take_roll_call(f, LESSON, BORIS);
    rules_wait_until(f, WEDNESDAY, AT(24, 0) - 1);
    add_mark(f, VERA, 3);
    rules_wait_until(f, WEDNESDAY + 1, 0);
    add_mark(f, BORIS, 4);
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        extend(f, cases[i].day, cases[i].page, cases[i].teacher);
        assert_string_equal(strchr(report_run(f, &call), '\n') + 1, cases[i].row);
    }
}

/* Two lessons a Monday by the timetable, and one of them is recorded. */
static void a_lesson_that_nobody_recorded_counts_after_its_limit(void **state)
{
    struct rules_fixture *f = *state;
    const struct report_call call = {
        .name = "timeliness", .arguments = {{"from", MONDAY}, {"to", LAST}}};
    report_set_timetable(f, PAGE, MONDAY, 2);
    rules_hold_lesson(f, LESSON, MONDAY, 1);
    rules_wait_until(f, TUESDAY, AT(11, 58));
    add_mark(f, ANNA, 5);
    assert_int_equal(report_count(report_run(f, &call), "| 0 | 0,00 | 0 | 0"), 1);
    rules_wait_until(f, TUESDAY, AT(12, 0));
    extend(f, TUESDAY, OTHER_PAGE, TEACHER);
    assert_int_equal(report_count(report_run(f, &call), "| 0 | 0,00 | 1 | 0"), 1);
}

/* The clocks were a day ahead for one mark, which therefore counts as late. The verdict stays. */
static void entries_with_a_later_time_than_the_clock_reset_after_them_are_marked(void **state)
{
    struct rules_fixture *f = *state;
    const struct report_call call = {.name = "timeliness", WHOLE_YEAR};
    rules_hold_lesson(f, LESSON, MONDAY, 1);
    rules_wait_until(f, TUESDAY, AT(13, 0));
    add_mark(f, ANNA, 5);
    f->ledger.clock_ms -= AT(24, 0);
    struct school_draft *draft = ledger_begin(&f->ledger, MONDAY);
    draft->draft.school = 0;
    (void)DRAFT_ADD(draft, clock_reset, CLOCK_RESET);
    assert_int_equal(rules_end_as(f, &ledger_operator), 0);
    add_mark(f, BORIS, 4);
    assert_string_equal(strchr(report_run(f, &call), '\n') + 1,
        "Магомадов | 3 | 2 | 0 | 0 | 0 | 1 | 33,33 | 0 | 1\n");
}

static void leave_class(struct rules_fixture *f, uint64_t pupil, uint32_t last_day)
{
    struct school_draft *draft = rules_begin(f, SECRETARY, ROLE(SECRETARY), last_day);
    Zhurnal__V1__PupilLeft *left = DRAFT_ADD(draft, pupil_left, PUPIL_LEFT);
    left->pupil = pupil;
    left->class_id = CLASS;
    left->order_number = draft_text(draft, "40 от 20.11.2026");
    assert_int_equal(rules_end(f), 0);
}

static void hold_without_topic(struct rules_fixture *f, uint64_t lesson, uint32_t slot)
{
    Zhurnal__V1__LessonHeld *held = DRAFT_ADD(begin(f, MONDAY), lesson_held, LESSON_HELD);
    held->lesson = lesson;
    held->page = PAGE;
    held->slot = slot;
    assert_int_equal(rules_end(f), 0);
}

/* R04, R13. The timetable has four lessons; the third was not recorded, and a fifth was. BORIS got
 * his mark before anybody recorded that he had left: that is no fault of his teacher. */
static void each_discrepancy_appears_once(void **state)
{
    struct rules_fixture *f = *state;
    const struct report_call call = {
        .name = "gaps", .arguments = {{"from", MONDAY}, {"to", FRIDAY}}};
    report_set_timetable(f, PAGE, SET_UP_DAY, 4);
    rules_hold_lesson(f, LESSON, MONDAY, 1);
    take_roll_call(f, LESSON, ANNA);
    add_mark(f, ANNA, 5);
    add_mark(f, BORIS, 4);
    add_mark(f, VERA, 4);
    rules_hold_lesson(f, LESSON + 1, MONDAY, 2);
    hold_without_topic(f, LESSON + 3, 4);
    take_roll_call(f, LESSON + 3, 0);
    rules_hold_lesson(f, LESSON + 4, MONDAY, 5);
    take_roll_call(f, LESSON + 4, 0);
    leave_class(f, BORIS, 20261120);
    assert_string_equal(report_run(f, &call),
        "День | Урок | Класс | Предмет | Учитель | Расхождение | Ученик\n"
        "23.11.2026 | 1 | 5А | Математика | Магомадов | отметка отсутствующему | Алиева\n"
        "23.11.2026 | 2 | 5А | Математика | Магомадов | посещаемость не отмечена | \n"
        "23.11.2026 | 3 | 5А | Математика | Магомадов | урок не записан | \n"
        "23.11.2026 | 4 | 5А | Математика | Магомадов | нет темы | \n"
        "23.11.2026 | 5 | 5А | Математика | Магомадов | урока нет в расписании | \n");
}

/* Of three planned lessons the first was not recorded, and the last is still to come. */
static void a_lesson_is_missing_once_a_later_one_is_recorded(void **state)
{
    struct rules_fixture *f = *state;
    const struct report_call call = {
        .name = "gaps", .arguments = {{"from", MONDAY}, {"to", FRIDAY}}};
    report_set_timetable(f, PAGE, SET_UP_DAY, 3);
    rules_hold_lesson(f, LESSON, MONDAY, 2);
    assert_int_equal(report_count(report_run(f, &call), "урок не записан"), 1);
    rules_wait_until(f, TUESDAY, AT(8, 0));
    take_roll_call(f, LESSON, 0);
    assert_int_equal(report_count(report_run(f, &call), "урок не записан"), 2);
}

/* to_day 0: he is still ill. */
static void excuse(struct rules_fixture *f, uint64_t pupil, uint32_t to_day)
{
    rules_excuse(rules_begin(f, CLASS_TEACHER, ROLE(CLASS_TEACHER), MONDAY), pupil, MONDAY, to_day);
    assert_int_equal(rules_end(f), 0);
}

static void absences_are_counted_with_their_reasons(void **state)
{
    struct rules_fixture *f = *state;
    const struct report_call call = {
        .name = "absences", .arguments = {{"class", CLASS}, {"from", FIRST}, {"to", LAST}}};
    for (uint32_t i = 0; i < 2; i++) {
        rules_hold_lesson(f, LESSON + i, MONDAY, 1 + i);
        take_roll_call(f, LESSON + i, i == 0 ? BORIS : ANNA);
    }
    excuse(f, BORIS, TUESDAY);
    assert_string_equal(report_run(f, &call),
        "Ученик | Дней с пропусками | Уроков пропущено | По болезни | По уважительной причине | "
        "Без уважительной причины | Причина не указана | Опозданий | В классе с | В классе "
        "по\n"
        "Алиева | 1 | 1 | 0 | 0 | 0 | 1 | 0 |  | \n"
        "Бакаев | 1 | 1 | 1 | 0 | 0 | 0 | 0 |  | \n"
        "Висаитова | 0 | 0 | 0 | 0 | 0 | 0 | 0 |  | \n");
    excuse(f, ANNA, 0);
    assert_int_equal(report_count(report_run(f, &call), "Алиева | 1 | 1 | 1 | 0 | 0 | 0 | 0"), 1);
}

/* ANNA missed a lesson of 5А on Monday, and one of 5Б on Tuesday, on which she moved. Her diary has
 * both, so the reports say since when she is in 5Б, and until when she was in 5А. */
static void an_absence_counts_for_the_class_of_that_day(void **state)
{
    struct rules_fixture *f = *state;
    const struct report_call calls[] = {
        {.name = "absences", .arguments = {{"class", CLASS}, {"from", FIRST}, {"to", LAST}}},
        {.name = "absences", .arguments = {{"class", OTHER_CLASS}, {"from", FIRST}, {"to", LAST}}}};
    struct school_draft *draft = begin_office(f, SET_UP_DAY);
    (void)rules_open_page(draft, LESSON + 10, OTHER_CLASS, SUBJECT);
    (void)rules_assign(draft, TEACHER, LESSON + 10, SET_UP_DAY);
    assert_int_equal(rules_end(f), 0);
    rules_hold_lesson(f, LESSON, MONDAY, 1);
    take_roll_call(f, LESSON, ANNA);
    rules_move_pupil(f, ANNA, CLASS, OTHER_CLASS, TUESDAY);
    draft = begin(f, TUESDAY);
    Zhurnal__V1__LessonHeld *held = DRAFT_ADD(draft, lesson_held, LESSON_HELD);
    held->lesson = LESSON + 1;
    held->page = LESSON + 10;
    held->slot = 1;
    assert_int_equal(rules_end(f), 0);
    take_roll_call_on(f, TUESDAY, LESSON + 1, ANNA);
    static const char *const rows[] = {"Алиева | 1 | 1 | 0 | 0 | 0 | 1 | 0 |  | 23.11.2026",
        "Алиева | 1 | 1 | 0 | 0 | 0 | 1 | 0 | 24.11.2026 | "};
    for (size_t i = 0; i < 2; i++) {
        assert_int_equal(report_count(report_run(f, &calls[i]), rows[i]), 1);
    }
}

static void the_last_day_in_a_class_may_end_a_month(void **state)
{
    struct rules_fixture *f = *state;
    const struct report_call call = {
        .name = "absences", .arguments = {{"class", CLASS}, {"from", FIRST}, {"to", LAST}}};
    rules_move_pupil(f, ANNA, CLASS, OTHER_CLASS, 20261201);
    leave_class(f, BORIS, 20261130);
    assert_int_equal(report_count(report_run(f, &call), "| 30.11.2026"), 2);
}

static void a_correction_shows_both_values_and_who(void **state)
{
    struct rules_fixture *f = *state;
    const struct report_call call = {.name = "corrections", WHOLE_YEAR};
    rules_hold_lesson(f, LESSON, MONDAY, 1);
    add_mark(f, ANNA, 3);
    struct rules_event first = rules_event(f, 1);
    struct school_draft *draft = begin(f, MONDAY);
    rules_add_mark(draft, ANNA, 4);
    rules_replace(draft, &first, REASON(REASSESSED));
    assert_int_equal(rules_end_at(f, TUESDAY, AT(13, 5)), 0);
    struct rules_event second = rules_event(f, 1);
    rules_void(begin(f, MONDAY), &second, REASON(SLIP));
    assert_int_equal(rules_end_at(f, TUESDAY, AT(14, 0)), 0);
    assert_string_equal(report_run(f, &call),
        "Исправлено | Что | Урок от | Ученик | Было | Стало | Кто | Причина | Замечание | Класс | "
        "Предмет | После подписи\n"
        "24.11.2026 13:05 | отметка | 23.11.2026 | Алиева | 3 | 4 | Магомадов | "
        "работа переоценена |  | 5А | Математика | \n"
        "24.11.2026 14:00 | отметка | 23.11.2026 | Алиева | 4 | снято | Магомадов | описка |  | 5А "
        "| Математика | \n");
}

/* The clocks go back from Tuesday to Monday, and a mark is corrected then. */
static void a_correction_after_a_clock_reset_is_marked_and_listed_on_both_days(void **state)
{
    static const char remark[] = "часы переводили назад";
    struct rules_fixture *f = *state;
    rules_hold_lesson(f, LESSON, MONDAY, 1);
    add_mark(f, ANNA, 3);
    struct rules_event event = rules_event(f, 1);
    rules_wait_until(f, TUESDAY, AT(11, 0));
    add_mark(f, BORIS, 4);
    f->ledger.clock_ms -= AT(20, 0);
    struct school_draft *draft = ledger_begin(&f->ledger, MONDAY);
    draft->draft.school = 0;
    (void)DRAFT_ADD(draft, clock_reset, CLOCK_RESET);
    assert_int_equal(rules_end_as(f, &ledger_operator), 0);
    draft = begin(f, MONDAY);
    rules_add_mark(draft, ANNA, 5);
    rules_replace(draft, &event, REASON(SLIP));
    assert_int_equal(rules_end(f), 0);
    event = rules_event(f, 1);
    rules_void(begin(f, MONDAY), &event, REASON(SLIP));
    assert_int_equal(rules_end_at(f, TUESDAY, AT(11, 30)), 0);
    for (uint32_t day = MONDAY; day <= TUESDAY; day++) {
        const char *rows = report_run(f,
            &(struct report_call){
                .name = "corrections", .arguments = {{"from", day}, {"to", day}}});
        assert_int_equal(report_count(rows, remark), 1);
        assert_int_equal(report_count(rows, "| 3 | 5 |"), 1);
        assert_int_equal(report_count(rows, "| 5 | снято |"), day == TUESDAY);
    }
}

static uint32_t add_reason(struct school_draft *draft, const char *text)
{
    return draft_part(draft, ANNA, ZHURNAL__V1__BASIS__BASIS_SERVICE, text);
}

static void a_reason_in_words_is_in_the_register(void **state)
{
    struct rules_fixture *f = *state;
    const struct report_call call = {.name = "corrections", WHOLE_YEAR};
    rules_hold_lesson(f, LESSON, MONDAY, 1);
    add_mark(f, ANNA, 3);
    struct rules_event event = rules_event(f, 1);
    struct school_draft *draft = begin(f, MONDAY);
    rules_add_mark(draft, ANNA, 4);
    draft_replace(
        draft, event.entry_id, event.number, REASON(OTHER), add_reason(draft, "Сданы долги"));
    assert_int_equal(rules_end(f), 0);
    event = rules_event(f, 1);
    draft = begin(f, MONDAY);
    Zhurnal__V1__EntryVoided *voided = DRAFT_ADD(draft, entry_voided, ENTRY_VOIDED);
    voided->ref = rules_ref(draft, &event);
    voided->reason = REASON(OTHER);
    voided->reason_part = add_reason(draft, "Не та строка");
    assert_int_equal(rules_end(f), 0);
    const char *rows = report_run(f, &call);
    assert_int_equal(report_count(rows, "| 3 | 4 | Магомадов | Сданы долги | "), 1);
    assert_int_equal(report_count(rows, "| 4 | снято | Магомадов | Не та строка | "), 1);
}

static struct school_draft *begin_roll_call(struct rules_fixture *f, uint64_t absent, uint64_t late)
{
    struct school_draft *draft = begin(f, MONDAY);
    Zhurnal__V1__AttendanceTaken *taken = DRAFT_ADD(draft, attendance_taken, ATTENDANCE_TAKEN);
    const uint64_t pupils[] = {absent, late};
    taken->lesson = LESSON;
    taken->exceptions = draft_alloc(draft, 2 * sizeof(void *));
    for (size_t i = 0; i < 2; i++) {
        Zhurnal__V1__AttendanceException *exception =
            draft_message(draft, &zhurnal__v1__attendance_exception__descriptor);
        exception->pupil = pupils[i];
        exception->code = i == 0 ? CODE(ABSENT) : CODE(LATE);
        taken->exceptions[taken->n_exceptions++] = exception;
    }
    return draft;
}

static void set_homework(struct rules_fixture *f, const char *text, uint32_t due_day)
{
    struct school_draft *draft = begin(f, MONDAY);
    Zhurnal__V1__HomeworkSet *set = DRAFT_ADD(draft, homework_set, HOMEWORK_SET);
    set->lesson = LESSON;
    set->due_day = due_day;
    set->text = draft_text(draft, text);
}

/* R14: ANNA came late after all, BORIS stays late, and VERA was there. */
static void the_register_has_whose_absence_and_which_homework_changed(void **state)
{
    struct rules_fixture *f = *state;
    const struct report_call call = {.name = "corrections", WHOLE_YEAR};
    rules_hold_lesson(f, LESSON, MONDAY, 1);
    begin_roll_call(f, ANNA, BORIS);
    assert_int_equal(rules_end_at(f, MONDAY, AT(10, 0)), 0);
    struct rules_event first = rules_event(f, 1);
    rules_replace(begin_roll_call(f, VERA, BORIS), &first, REASON(CAME_LATER));
    assert_int_equal(rules_end(f), 0);
    set_homework(f, "§ 14", WEDNESDAY);
    assert_int_equal(rules_end(f), 0);
    for (size_t i = 0; i < 2; i++) {
        first = rules_event(f, 1);
        set_homework(f, i == 0 ? "§ 14" : "§ 15", FRIDAY);
        rules_replace(f->ledger.draft, &first, REASON(UNSPECIFIED));
        assert_int_equal(rules_end(f), 0);
    }
    assert_string_equal(strchr(report_run(f, &call), '\n') + 1,
        "23.11.2026 10:00 | посещаемость | 23.11.2026 | Алиева | Н | был | Магомадов | "
        "ученик пришёл позже |  | 5А | Математика | \n"
        "23.11.2026 10:00 | посещаемость | 23.11.2026 | Висаитова | был | Н | Магомадов | "
        "ученик пришёл позже |  | 5А | Математика | \n"
        "23.11.2026 10:00 | домашнее задание | 23.11.2026 |  | § 14, к 25.11.2026 | "
        "§ 14, к 27.11.2026 | Магомадов |  |  | 5А | Математика | \n"
        "23.11.2026 10:00 | домашнее задание | 23.11.2026 |  | § 14, к 27.11.2026 | "
        "§ 15, к 27.11.2026 | Магомадов |  |  | 5А | Математика | \n");
}

static void few_marks_and_debts_are_counted_by_page(void **state)
{
    struct rules_fixture *f = *state;
    const struct report_call call = {.name = "marks", WHOLE_YEAR};
    rules_hold_lesson(f, LESSON, MONDAY, 1);
    add_mark(f, ANNA, 5);
    rules_add_mark(begin(f, MONDAY), BORIS, 0)->mark->mark_kind =
        ZHURNAL__V1__MARK_KIND__MARK_KIND_DEBT;
    assert_int_equal(rules_end(f), 0);
    assert_string_equal(report_run(f, &call),
        "Класс | Предмет | Учитель | Учеников | Отметок | На ученика | Без отметок | Меньше трёх | "
        "Долгов\n"
        "5А | История | Исаева | 3 | 0 | 0,00 | 3 | 3 | 0\n"
        "5А | Математика | Магомадов | 3 | 1 | 0,33 | 2 | 3 | 1\n");
    const struct report_call until_summer = {
        .name = "marks", .arguments = {{"from", FIRST}, {"to", 20270831}}};
    assert_int_equal(report_count(report_run(f, &until_summer), "5А | "), 2);
}

static void rename_pupil(struct rules_fixture *f, uint64_t pupil, const char *surname)
{
    struct school_draft *draft = rules_begin(f, SECRETARY, ROLE(SECRETARY), MONDAY);
    Zhurnal__V1__PersonUpdated *updated = DRAFT_ADD(draft, person_updated, PERSON_UPDATED);
    updated->person = pupil;
    updated->surname_part = draft_part(draft, pupil, ZHURNAL__V1__BASIS__BASIS_LAW, surname);
    assert_int_equal(rules_end(f), 0);
}

/* Also before there is a final mark. Two pupils may have the same name. */
static void a_sheet_has_a_column_for_each_subject(void **state)
{
    struct rules_fixture *f = *state;
    const struct report_call call = {
        .name = "sheet", .arguments = {{"class", CLASS}, {"period", QUARTER}}};
    const struct {
        uint64_t teacher, page, pupil;
    } marks[] = {{TEACHER, PAGE, ANNA}, {OTHER_TEACHER, OTHER_PAGE, ANNA}, {TEACHER, PAGE, VERA}};
    rename_pupil(f, BORIS, "Алиева");
    assert_string_equal(report_run(f, &call),
        "№ | Ученик | История | Математика\n"
        "1 | Алиева |  | \n"
        "2 | Алиева |  | \n"
        "3 | Висаитова |  | \n");
    rules_wait_until(f, 20261230, AT(9, 0));
    for (uint32_t i = 0; i < sizeof marks / sizeof *marks; i++) {
        struct school_draft *draft =
            rules_begin(f, marks[i].teacher, ROLE(SUBJECT_TEACHER), 20261230);
        Zhurnal__V1__FinalMarkSet *set = DRAFT_ADD(draft, final_mark_set, FINAL_MARK_SET);
        set->pupil = marks[i].pupil;
        set->page = marks[i].page;
        set->period = QUARTER;
        set->mark = rules_number(draft, 3 + i);
        assert_int_equal(rules_end(f), 0);
    }
    assert_string_equal(report_run(f, &call),
        "№ | Ученик | История | Математика\n"
        "1 | Алиева | 4 | 3\n"
        "2 | Алиева |  | \n"
        "3 | Висаитова |  | 5\n");
}

/* ---- control ---- */

static void add_remark(struct rules_fixture *f)
{
    struct school_draft *draft = begin_office(f, MONDAY);
    Zhurnal__V1__InspectionRecorded *inspection =
        DRAFT_ADD(draft, inspection_recorded, INSPECTION_RECORDED);
    inspection->pages = draft_alloc(draft, sizeof *inspection->pages);
    inspection->pages[inspection->n_pages++] = PAGE;
    Zhurnal__V1__Remark *remark = draft_message(draft, &zhurnal__v1__remark__descriptor);
    remark->remark = REMARK;
    remark->page = PAGE;
    remark->due_day = TUESDAY;
    remark->text_part =
        draft_part(draft, DEPUTY, ZHURNAL__V1__BASIS__BASIS_SERVICE, "Нет домашних заданий");
    inspection->remarks = draft_alloc(draft, sizeof(void *));
    inspection->remarks[inspection->n_remarks++] = remark;
    assert_int_equal(rules_end_at(f, MONDAY, AT(15, 0)), 0);
}

/* R34 */
static void open_remarks_are_listed_with_their_age(void **state)
{
    struct rules_fixture *f = *state;
    struct report_call call = {.name = "remarks", .arguments = {{"day", FRIDAY}}};
    add_remark(f);
    struct school_draft *draft = begin(f, TUESDAY);
    Zhurnal__V1__RemarkAnswered *answered = DRAFT_ADD(draft, remark_answered, REMARK_ANSWERED);
    answered->remark = REMARK;
    answered->text_part =
        draft_part(draft, TEACHER, ZHURNAL__V1__BASIS__BASIS_SERVICE, "Исправлено");
    assert_int_equal(rules_end_at(f, TUESDAY, AT(9, 30)), 0);
    Zhurnal__V1__RemarkClosed *closed =
        DRAFT_ADD(begin_office(f, FRIDAY + 3), remark_closed, REMARK_CLOSED);
    closed->remark = REMARK;
    assert_int_equal(rules_end_at(f, FRIDAY + 3, AT(9, 0)), 0);
    assert_string_equal(report_run(f, &call),
        "Проверка от | Класс | Предмет | Замечание | Кто проверил | Срок | Ответ | Дней | "
        "Состояние\n"
        "23.11.2026 | 5А | Математика | Нет домашних заданий | Юсупова | 24.11.2026 | "
        "24.11.2026 09:30 | 4 | просрочено\n");
    call.arguments[0].value = FRIDAY + 3;
    assert_int_equal(report_count(report_run(f, &call), "Нет домашних"), 0);
}

/* R08 */
static void documents_are_registered_with_number_actor_and_hash(void **state)
{
    static uint8_t hash[32] = {0xab, 0xcd};
    struct rules_fixture *f = *state;
    const struct report_call call = {.name = "documents", WHOLE_YEAR};
    for (uint32_t revision = 1; revision <= 2; revision++) {
        struct school_draft *draft = begin_office(f, 20261230);
        Zhurnal__V1__SummarySheetIssued *issued =
            DRAFT_ADD(draft, summary_sheet_issued, SUMMARY_SHEET_ISSUED);
        issued->class_id = CLASS;
        issued->period = QUARTER;
        issued->revision = revision;
        issued->sha256.data = hash;
        issued->sha256.len = sizeof hash;
        assert_int_equal(rules_end_at(f, 20261230, AT(9 + (int)revision, 0)), 0);
    }
    struct school_draft *draft = begin_office(f, 20261230);
    Zhurnal__V1__PageSignedOff *signed_off = DRAFT_ADD(draft, page_signed_off, PAGE_SIGNED_OFF);
    signed_off->page = PAGE;
    signed_off->period = QUARTER;
    signed_off->seen_index = f->ledger.last;
    assert_int_equal(rules_end_at(f, 20261230, AT(12, 0)), 0);
    Zhurnal__V1__PrintoutIssued *issued =
        DRAFT_ADD(begin_office(f, 20261230), printout_issued, PRINTOUT_ISSUED);
    issued->printout_kind = ZHURNAL__V1__PRINTOUT_KIND__PRINTOUT_KIND_DIARY;
    issued->of_case = ZHURNAL__V1__PRINTOUT_ISSUED__OF_PUPIL;
    issued->pupil = ANNA;
    issued->sha256 = (ProtobufCBinaryData){sizeof hash, hash};
    assert_int_equal(rules_end_at(f, 20261230, AT(13, 0)), 0);
    const char *rows = report_run(f, &call);
    assert_int_equal(report_count(rows, ""), 4);
    assert_int_equal(report_count(rows,
                         "Распечатка: дневник | 1 | 30.12.2026 13:00 | Алиева |  | Юсупова | abcd"),
        1);
    assert_int_equal(report_count(rows,
                         "Сводная ведомость | 2 | 30.12.2026 11:00 | 5А | 2 четверть | Юсупова | "
                         "abcd0000000000000000000000000000000000000000000000000000000000"),
        1);
    assert_int_equal(report_count(rows,
                         "Подпись страницы | 1 | 30.12.2026 12:00 | 5А, Математика | 2 четверть | "
                         "Юсупова |  | "),
        1);
    STORY(f, HEAD, 20261230,
        "{'printout_issued': {'printout_kind': %d, 'year': %d, 'from_day': 20261101, "
        "'to_day': 20261130, 'sha256': 'AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAE='}}",
        ZHURNAL__V1__PRINTOUT_KIND__PRINTOUT_KIND_FOUNDER, YEAR);
    assert_int_equal(report_count(report_run(f, &call), "| с 01.11.2026 по 30.11.2026 |"), 1);
}

/* The draft's last event, unless it is the first of its kind. */
static void correct(struct school_draft *draft, const struct rules_event *before)
{
    if (before->number != 0) {
        rules_replace(draft, before, REASON(UNSPECIFIED));
    }
}

/* The deputy opens the next year in August, and says it anew in October. */
static void a_later_correction_does_not_make_a_school_late(void **state)
{
    enum { NEXT_YEAR = 6000, NEXT_PERIOD, NEXT_CLASS, AUGUST = 20270825, OCTOBER = 20271004 };
    struct rules_fixture *f = *state;
    const struct report_call call = {.name = "readiness", .arguments = {{"day", 20270905}}};
    struct rules_event before[] = {{.number = 0}, {.number = 0}, {.number = 0}};
    for (uint32_t day = AUGUST; day <= OCTOBER; day += OCTOBER - AUGUST) {
        struct school_draft *draft = begin_office(f, AUGUST);
        Zhurnal__V1__SchoolYearOpened *year =
            DRAFT_ADD(draft, school_year_opened, SCHOOL_YEAR_OPENED);
        year->year = NEXT_YEAR;
        year->first_day = 20270901;
        year->last_day = day == AUGUST ? 20280531 : 20280526;
        year->week_days = 5;
        correct(draft, &before[0]);
        rules_define_period(draft, NEXT_PERIOD, ZHURNAL__V1__PERIOD_KIND__PERIOD_KIND_QUARTER,
            20270901, day == AUGUST ? 20271029 : 20271030)
            ->year = NEXT_YEAR;
        correct(draft, &before[1]);
        Zhurnal__V1__ClassFormed *formed = DRAFT_ADD(draft, class_formed, CLASS_FORMED);
        formed->class_id = NEXT_CLASS;
        formed->year = NEXT_YEAR;
        formed->grade = 6;
        formed->letter = draft_text(draft, "А");
        formed->shift = 1;
        correct(draft, &before[2]);
        assert_int_equal(rules_end_at(f, day, AT(9, 0)), 0);
        for (uint32_t i = 0; i < 3; i++) {
            before[i] = rules_event(f, i + 1);
        }
    }
    const char *rows = report_run(f, &call);
    assert_int_equal(report_count(rows, "Учебный год | 1 | 0 | 25.08.2027 09:00 | в срок"), 1);
    assert_int_equal(report_count(rows, "Учебные периоды | 1 | 0 | 25.08.2027 09:00 | в срок"), 1);
    assert_int_equal(report_count(rows, "Классы | 1 | 0 | 25.08.2027 09:00 | в срок"), 1);
}

/* R32: the small school lacks its timetable, and one class has no pupils, teacher or pages. */
static void readiness_is_validated_on_5_september(void **state)
{
    struct rules_fixture *f = *state;
    struct report_call call = {.name = "readiness", .arguments = {{"day", 20260905}}};
    const char *rows = report_run(f, &call);
    assert_int_equal(report_count(rows, ""), 8);
    assert_int_equal(report_count(rows, "Классы | 2 | 0 | 01.09.2026 "), 1);
    assert_int_equal(report_count(rows, "Расписание | 2 | 2 |  | не готово"), 1);
    assert_int_equal(report_count(rows, "Списки классов | 2 | 1 |  | не готово"), 1);
    rules_wait_until(f, 20260905, AT(23, 58));
    report_set_timetable(f, PAGE, 20260907, 1);
    rules_wait_until(f, 20260905, AT(23, 59));
    report_set_timetable(f, OTHER_PAGE, 20260907, 1);
    rules_wait_until(f, 20260906, AT(0, 1));
    Zhurnal__V1__ClassTeacherAssigned *assigned =
        DRAFT_ADD(begin_office(f, 20260906), class_teacher_assigned, CLASS_TEACHER_ASSIGNED);
    assigned->teacher = TEACHER;
    assigned->class_id = OTHER_CLASS;
    assigned->from_day = 20260906;
    assert_int_equal(rules_end(f), 0);
    rows = report_run(f, &call);
    assert_int_equal(report_count(rows, "Расписание | 2 | 0 | 05.09.2026 23:59 | в срок"), 1);
    assert_int_equal(report_count(rows, "Классные руководители | 2 | 1 |  | не готово"), 1);
    call.arguments[0].value = 20260906;
    assert_int_equal(report_count(report_run(f, &call),
                         "Классные руководители | 2 | 0 | 06.09.2026 00:01 | с опозданием"),
        1);
}

static void fail_notification(struct rules_fixture *f, uint32_t code)
{
    Zhurnal__V1__NoticeRef ref = ZHURNAL__V1__NOTICE_REF__INIT;
    struct school_draft *draft = rules_begin(f, 0, ROLE(SYSTEM), MONDAY);
    Zhurnal__V1__NoticeFailed *failed = DRAFT_ADD(draft, notice_failed, NOTICE_FAILED);
    ref.index = ref.event = 1;
    ref.pupil = ANNA;
    ref.person = GUARDIAN;
    ref.channel = ZHURNAL__V1__NOTICE_CHANNEL__NOTICE_CHANNEL_EMAIL;
    failed->notice = &ref;
    failed->code = code;
    assert_int_equal(rules_end(f), 0);
}

/* R24 */
static void notices_that_failed_are_counted_by_person(void **state)
{
    struct rules_fixture *f = *state;
    struct report_call call = {.name = "notices", WHOLE_YEAR};
    assert_int_equal(report_count(report_run(f, &call), ""), 0);
    rules_wait_until(f, MONDAY, AT(9, 0));
    fail_notification(f, 450);
    fail_notification(f, 550);
    const char *rows = report_run(f, &call);
    assert_int_equal(report_count(rows, ""), 1);
    assert_int_equal(report_count(rows, "| Алиева | почта | 2 | 23.11.2026 09:00 | 550"), 1);
}

static void movements_name_class_and_order(void **state)
{
    struct rules_fixture *f = *state;
    const struct report_call call = {
        .name = "movements", .person = SECRETARY, .arguments = {{"from", 20261101}, {"to", LAST}}};
    rules_move_pupil(f, BORIS, CLASS, OTHER_CLASS, TUESDAY);
    leave_class(f, BORIS, 20261120); /* So he was not moved. */
    assert_string_equal(report_run(f, &call),
        "День | Ученик | Движение | Из класса | В класс | Приказ\n"
        "20.11.2026 | Бакаев | выбыл | 5А |  | 40 от 20.11.2026\n");
}

static void a_late_move_is_registered_under_both_classes(void **state)
{
    struct rules_fixture *f = *state;
    const struct report_call call = {.name = "corrections", WHOLE_YEAR};
    rules_wait_until(f, FRIDAY, AT(9, 0));
    story_sign_off(f, PAGE, QUARTER);
    rules_move_pupil(f, BORIS, CLASS, OTHER_CLASS, MONDAY);
    const char *rows = report_run(f, &call);
    assert_int_equal(report_count(rows, "| 5А | все предметы | да"), 1);
    assert_int_equal(report_count(rows, "| 5Б | все предметы | да"), 1);
}

#define TEST(name) cmocka_unit_test_setup_teardown(name, rules_set_up, rules_tear_down)

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST(late_entries_are_counted_by_teacher),
        TEST(what_an_extension_covers_afterwards_counts_as_extended),
        TEST(a_lesson_that_nobody_recorded_counts_after_its_limit),
        TEST(entries_with_a_later_time_than_the_clock_reset_after_them_are_marked),
        TEST(a_correction_after_a_clock_reset_is_marked_and_listed_on_both_days),
        TEST(each_discrepancy_appears_once),
        TEST(a_lesson_is_missing_once_a_later_one_is_recorded),
        TEST(absences_are_counted_with_their_reasons),
        TEST(an_absence_counts_for_the_class_of_that_day),
        TEST(the_last_day_in_a_class_may_end_a_month),
        TEST(a_correction_shows_both_values_and_who),
        TEST(a_reason_in_words_is_in_the_register),
        TEST(the_register_has_whose_absence_and_which_homework_changed),
        TEST(few_marks_and_debts_are_counted_by_page),
        TEST(a_sheet_has_a_column_for_each_subject),
        TEST(open_remarks_are_listed_with_their_age),
        TEST(notices_that_failed_are_counted_by_person),
        TEST(documents_are_registered_with_number_actor_and_hash),
        TEST(readiness_is_validated_on_5_september),
        TEST(a_later_correction_does_not_make_a_school_late),
        TEST(movements_name_class_and_order),
        TEST(a_late_move_is_registered_under_both_classes),
    };
    return cmocka_run_group_tests_name("journal/reports/found", tests, NULL, NULL);
}
