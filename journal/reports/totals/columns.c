#include "journal/reports/totals/columns.h"

static const char YEAR[] = "В этом учебном году";
static const char DAY[] = "В этот день";
static const char PERIOD[] = "Последний законченный период";
static const char MONTH[] = "За 30 дней";
static const char PARTS[] = "Разделов журнала";

const struct totals_column totals_columns[TOTALS_COLUMNS] = {
    [TOTALS_PUPILS] = {"pupils", "", "Учеников", .kind = TOTALS_OF_PUPILS},
    [TOTALS_AT_START] = {"at_start", YEAR, "Было на первый день", .kind = TOTALS_OF_PUPILS},
    [TOTALS_CAME] = {"came", YEAR, "Прибыло", .kind = TOTALS_OF_PUPILS},
    [TOTALS_LEFT] = {"left", YEAR, "Выбыло", .kind = TOTALS_OF_PUPILS},
    [TOTALS_MOVEMENT_NOTE] = {"movement_note", "", "Примечание", .kind = TOTALS_NOTE,
        .whole = TOTALS_PUPILS},
    [TOTALS_CLASSES] = {"classes", DAY, "Классов с уроками", .kind = TOTALS_OF_SCHOOL},
    [TOTALS_CLASSES_SILENT] = {"classes_silent", DAY, "Из них без переклички",
        .kind = TOTALS_OF_SCHOOL, .alarming_from = 1},
    [TOTALS_CALLED] = {"called", DAY, "Учеников с перекличкой", .kind = TOTALS_OF_PUPILS},
    [TOTALS_ABSENT] = {"absent", DAY, "Нет в школе", .kind = TOTALS_OF_PUPILS},
    [TOTALS_ABSENT_PERCENT] = {"absent_percent", DAY, "Нет, %", .kind = TOTALS_PERCENT,
        .part = TOTALS_ABSENT, .whole = TOTALS_CALLED},
    [TOTALS_ILL] = {"ill", DAY, "Болеют", .kind = TOTALS_OF_PUPILS},
    [TOTALS_ILL_PERCENT] = {"ill_percent", DAY, "Болеют, %", .kind = TOTALS_PERCENT,
        .part = TOTALS_ILL, .whole = TOTALS_CALLED, .alarming_from = 20},
    [TOTALS_BEFORE_CALLED] = {"before_called", DAY, "Неделю назад с перекличкой",
        .kind = TOTALS_OF_PUPILS},
    [TOTALS_BEFORE_ILL] = {"before_ill", DAY, "Неделю назад болели", .kind = TOTALS_OF_PUPILS},
    [TOTALS_BEFORE_ILL_PERCENT] = {"before_ill_percent", DAY, "Болели неделю назад, %",
        .kind = TOTALS_PERCENT, .part = TOTALS_BEFORE_ILL, .whole = TOTALS_BEFORE_CALLED},
    [TOTALS_ABSENCE_NOTE] = {"absence_note", DAY, "Примечание", .kind = TOTALS_NOTE,
        .whole = TOTALS_CALLED},
    [TOTALS_ASSESSED] = {"assessed", PERIOD, "Учеников с отметками", .kind = TOTALS_OF_PUPILS},
    [TOTALS_EXCELLENT] = {"excellent", PERIOD, "На «5»", .kind = TOTALS_OF_PUPILS},
    [TOTALS_GOOD] = {"good", PERIOD, "На «4» и «5»", .kind = TOTALS_OF_PUPILS},
    [TOTALS_WITH_THREES] = {"with_threes", PERIOD, "С «3»", .kind = TOTALS_OF_PUPILS},
    [TOTALS_FAILING] = {"failing", PERIOD, "Не успевают", .kind = TOTALS_OF_PUPILS},
    [TOTALS_NOT_ASSESSED] = {"not_assessed", PERIOD, "С н/а", .kind = TOTALS_OF_PUPILS},
    [TOTALS_SUCCESSFUL] = {"successful", PERIOD, "Успевают", .kind = TOTALS_OF_PUPILS},
    [TOTALS_WITHOUT_THREES] = {"without_threes", PERIOD, "Без троек", .kind = TOTALS_OF_PUPILS},
    [TOTALS_SUCCESS_PERCENT] = {"success_percent", PERIOD, "Успеваемость, %",
        .kind = TOTALS_PERCENT, .part = TOTALS_SUCCESSFUL, .whole = TOTALS_ASSESSED},
    [TOTALS_QUALITY_PERCENT] = {"quality_percent", PERIOD, "Качество, %", .kind = TOTALS_PERCENT,
        .part = TOTALS_WITHOUT_THREES, .whole = TOTALS_ASSESSED},
    [TOTALS_ESTIMATED] = {"estimated", PERIOD, "Отметок по средней", .kind = TOTALS_OF_PUPILS},
    [TOTALS_PERIODS] = {"periods", PERIOD, "Период", .kind = TOTALS_NOTE, .whole = TOTALS_ASSESSED},
    [TOTALS_ENTRIES] = {"entries", MONTH, "Записей", .kind = TOTALS_OF_PUPILS},
    [TOTALS_ON_TIME] = {"on_time", MONTH, "В срок", .kind = TOTALS_OF_PUPILS},
    [TOTALS_NEXT_DAY] = {"next_day", MONTH, "На следующий день", .kind = TOTALS_OF_PUPILS},
    [TOTALS_EXTENDED] = {"extended", MONTH, "Срок продлён или отложен", .kind = TOTALS_OF_PUPILS},
    [TOTALS_LATE] = {"late", MONTH, "Поздно", .kind = TOTALS_OF_PUPILS},
    [TOTALS_LATE_PERCENT] = {"late_percent", MONTH, "Записано поздно, %", .kind = TOTALS_PERCENT,
        .part = TOTALS_LATE, .whole = TOTALS_ENTRIES, .alarming_from = 20},
    [TOTALS_LESSONS_MISSING] = {"lessons_missing", MONTH, "Уроков не записано",
        .kind = TOTALS_OF_SCHOOL},
    [TOTALS_JOURNAL_NOTE] = {"journal_note", "", "Примечание", .kind = TOTALS_NOTE,
        .whole = TOTALS_ENTRIES},
    [TOTALS_SCHOOLS_READY] = {"schools_ready", "", "Школ готово в срок", .kind = TOTALS_OF_SCHOOL},
    [TOTALS_READY_ON_TIME] = {"ready_on_time", PARTS, "Готово к 5 сентября",
        .kind = TOTALS_OF_SCHOOL},
    [TOTALS_READY_LATE] = {"ready_late", PARTS, "Готово позже", .kind = TOTALS_OF_SCHOOL},
    [TOTALS_NOT_READY] = {"not_ready", PARTS, "Не готово", .kind = TOTALS_OF_SCHOOL,
        .alarming_from = 1},
    [TOTALS_READINESS_NOTE] = {"readiness_note", "", "Чего не хватает", .kind = TOTALS_NOTE,
        .whole = TOTALS_NOT_READY},
};

static const uint32_t OF_TODAY[] = {TOTALS_PUPILS, TOTALS_CLASSES, TOTALS_CLASSES_SILENT,
    TOTALS_CALLED, TOTALS_ABSENT, TOTALS_ABSENT_PERCENT, TOTALS_ILL, TOTALS_ILL_PERCENT,
    TOTALS_BEFORE_ILL_PERCENT, TOTALS_ABSENCE_NOTE, TOTALS_SUCCESS_PERCENT, TOTALS_QUALITY_PERCENT,
    TOTALS_LATE_PERCENT};
static const uint32_t OF_MOVEMENT[] = {
    TOTALS_AT_START, TOTALS_CAME, TOTALS_LEFT, TOTALS_PUPILS, TOTALS_MOVEMENT_NOTE};
static const uint32_t OF_RESULTS[] = {TOTALS_ASSESSED, TOTALS_EXCELLENT, TOTALS_GOOD,
    TOTALS_WITH_THREES, TOTALS_FAILING, TOTALS_NOT_ASSESSED, TOTALS_SUCCESS_PERCENT,
    TOTALS_QUALITY_PERCENT, TOTALS_ESTIMATED, TOTALS_PERIODS};
static const uint32_t OF_JOURNAL[] = {TOTALS_ENTRIES, TOTALS_ON_TIME, TOTALS_NEXT_DAY,
    TOTALS_EXTENDED, TOTALS_LATE, TOTALS_LATE_PERCENT, TOTALS_LESSONS_MISSING, TOTALS_JOURNAL_NOTE};
static const uint32_t OF_READINESS[] = {TOTALS_SCHOOLS_READY, TOTALS_READY_ON_TIME,
    TOTALS_READY_LATE, TOTALS_NOT_READY, TOTALS_READINESS_NOTE};

#define COLUMNS(list) (list), sizeof(list) / sizeof *(list)

const struct totals_section totals_sections[TOTALS_SECTIONS] = {
    {"today", "Сегодня",
        "Доли считаются по ученикам, у которых была перекличка. Выделено: болеют от 20 %, записано "
        "поздно от 20 %.",
        COLUMNS(OF_TODAY)},
    {"movement", "Движение",
        "С первого дня учебного года школы. Кто выбывает в этот день, ещё считается учеником.",
        COLUMNS(OF_MOVEMENT)},
    {"results", "Успеваемость",
        "У каждой школы свои периоды. Первые классы не учтены. Где отметки за период нет, взята "
        "отметка по средней.",
        COLUMNS(OF_RESULTS)},
    {"journal", "Ведение журнала",
        "Записи учителей: уроки, переклички, задания, отметки. Сроки у каждой школы свои. "
        "Выделено: поздно от 20 %.",
        COLUMNS(OF_JOURNAL)},
    {"readiness", "Готовность к году",
        "Разделы: год, периоды, классы, списки, классные руководители, страницы, учителя, "
        "расписание, ученики прошлого года. С 1 июня – о следующем годе.",
        COLUMNS(OF_READINESS)},
};
