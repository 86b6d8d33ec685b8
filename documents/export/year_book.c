/* The workbook of a school year: adds its tabs, and fills those about the people and the set-up. */
#include "documents/export/export_job.h"
#include "proto/words/collate.h"

#define ADD_TAB(x, name, ...)                                                  \
    spreadsheet_add_tab((x)->book, (name), (const char *const[]){__VA_ARGS__}, \
        sizeof((const char *const[]){__VA_ARGS__}) / sizeof(const char *))
#define TEXT(text) spreadsheet_text(text)

static const char *joined(struct school_export *x, const char *list, const char *item)
{
    return job_format(x->lists, "%s%s%s", list, *list != '\0' ? ", " : "", item);
}

/* ---- people ---- */

static void write_parents(struct school_export *x, struct spreadsheet_tab *tab,
    const struct export_person *pupil, const char *class_name)
{
    EXPORT_EACH (x, at, GUARDIAN_LINKED, pupil->person->person, 0) {
        const Zhurnal__V1__GuardianLinked *link = export_link(x, at);
        if (link != NULL) {
            const bool is_trustee =
                link->guardian_kind == ZHURNAL__V1__GUARDIAN_KIND__GUARDIAN_KIND_TRUSTEE;
            EXPORT_ROW(tab, TEXT(class_name), TEXT(pupil->name),
                TEXT(export_person(x, holdings_kept_id(x->lists, link->guardian))->name),
                TEXT(is_trustee ? "опекун" : "родитель"),
                TEXT(link->restricted ? "закрыт" : "открыт"));
        }
    }
}

struct class_tabs {
    struct spreadsheet_tab *classes, *pupils, *parents;
};

/* Returns the number of pupils who are in the class at the end. */
static size_t write_pupils(
    struct school_export *x, const struct class_tabs *tabs, uint64_t class_id)
{
    const char *name = holdings_class_name(x->lists, class_id);
    size_t staying = 0;
    for (size_t i = 0; i < x->counts.persons; i++) {
        const struct export_person *pupil = x->persons[i];
        bool is_listed = false;
        for (size_t k = 0; k < pupil->enrolments.count; k++) {
            const struct held_span enrolment = pupil->enrolments.at[k];
            const bool enrolments = enrolment.to == 0 || enrolment.to >= x->year->last_day;
            if (enrolment.of == class_id && (enrolment.to == 0 || enrolment.to >= enrolment.from)) {
                EXPORT_ROW(tabs->pupils, TEXT(name), TEXT(pupil->person->surname),
                    TEXT(pupil->person->given_name), TEXT(pupil->person->patronymic),
                    spreadsheet_day(holdings_born(pupil->person)), spreadsheet_day(enrolment.from),
                    spreadsheet_day(enrolments ? 0 : enrolment.to));
                staying += enrolments;
                is_listed = true;
            }
        }
        if (is_listed) {
            write_parents(x, tabs->parents, pupil, name);
        }
    }
    return staying;
}

/* Returns the names of the teachers of a class or a page, and notes each teacher in `teaches`. */
static const char *teachers_of(
    struct school_export *x, uint32_t kind, uint64_t id, struct lookup *teaches)
{
    const char *names = "";
    for (const struct lookup_item *at = export_in_force(holdings_all(x->lists, kind, id, 0), kind);
         at != NULL; at = export_in_force(at->next, kind)) {
        const uint64_t teacher = holdings_key(x->lists, held_event(at->thing)).b;
        if (lookup_first(teaches, LOOKUP_KEY(kind, teacher, id)) == NULL) {
            lookup_add(x->lists, teaches, LOOKUP_KEY(kind, teacher, id), at->thing);
            lookup_add(x->lists, teaches, LOOKUP_KEY(kind, teacher, 0), at->thing);
            names = joined(x, names, export_person(x, teacher)->name);
        }
    }
    return names;
}

static bool comes_before(const Zhurnal__V1__ClassFormed *a, const Zhurnal__V1__ClassFormed *b)
{
    const int order = collate(a->letter, b->letter);
    return a->grade != b->grade ? a->grade < b->grade
        : order != 0            ? order < 0
                                : a->class_id < b->class_id;
}

/* Returns the year's class after `after`, by grade and letter. If `after` is NULL, the first. */
static const Zhurnal__V1__ClassFormed *next_class(
    struct school_export *x, const Zhurnal__V1__ClassFormed *after)
{
    const Zhurnal__V1__ClassFormed *next = NULL;
    EXPORT_EACH (x, at, CLASS_FORMED, 0, 0) {
        const Zhurnal__V1__ClassFormed *formed = held_event(at->thing)->class_formed;
        if (formed->year == x->year->year && (after == NULL || comes_before(after, formed)) &&
            (next == NULL || comes_before(formed, next))) {
            next = formed;
        }
    }
    return next;
}

static void write_classes(
    struct school_export *x, const struct class_tabs *tabs, struct lookup *teaches)
{
    for (const Zhurnal__V1__ClassFormed *formed = next_class(x, NULL); formed != NULL;
         formed = next_class(x, formed)) {
        const size_t pupils = write_pupils(x, tabs, formed->class_id);
        const char *teachers =
            teachers_of(x, KIND(CLASS_TEACHER_ASSIGNED), formed->class_id, teaches);
        const uint32_t shift = holdings_shift(x->lists, formed, x->lists->today);
        EXPORT_ROW(tabs->classes, TEXT(holdings_class_name(x->lists, formed->class_id)),
            spreadsheet_number(shift != 0 ? shift : 1), TEXT(teachers),
            spreadsheet_number((int64_t)pupils));
    }
}

static void write_staff(struct school_export *x, struct spreadsheet_tab *tab,
    const struct export_person *known, const struct lookup *teaches)
{
    static const struct {
        Zhurnal__V1__Role role;
        const char *name;
    } office[] = {{ROLE(HEAD), "директор"}, {ROLE(DEPUTY), "завуч"}, {ROLE(SECRETARY), "секретарь"},
        {ROLE(TECH), "технический специалист"}};
    const Zhurnal__V1__Person *person = known->person;
    const char *assignments = "";
    for (size_t i = 0; i < sizeof office / sizeof *office; i++) {
        if (x->options.is_first_format
                ? first_format_has_role(x->lists, person->person, office[i].role)
                : holdings_has_role(x->lists, person->person, office[i].role)) {
            assignments = joined(x, assignments, office[i].name);
        }
    }
    if (lookup_first(teaches, LOOKUP_KEY(KIND(TEACHING_ASSIGNED), person->person, 0))) {
        assignments = joined(x, assignments, "учитель");
    }
    if (lookup_first(teaches, LOOKUP_KEY(KIND(CLASS_TEACHER_ASSIGNED), person->person, 0))) {
        assignments = joined(x, assignments, "классный руководитель");
    }
    if (*assignments != '\0') {
        EXPORT_ROW(tab, TEXT(person->surname), TEXT(person->given_name), TEXT(person->patronymic),
            spreadsheet_day(holdings_born(person)), TEXT(assignments));
    }
}

/* ---- pages, periods, excuses and decisions ---- */

static void write_hours(
    struct school_export *x, struct spreadsheet_tab *tab, const struct export_page *page)
{
    static const char *const weeks[] = {"каждая", "нечётная", "чётная"};
    const Zhurnal__V1__Event *timetable = export_timetable(x, page->opened->page);
    for (size_t i = 0; timetable != NULL && i < timetable->timetable_set->n_hours; i++) {
        const Zhurnal__V1__TimetableHour *hour = timetable->timetable_set->hours[i];
        EXPORT_ROW(tab, TEXT(page->owner), TEXT(page->subject),
            TEXT(words_of(WORDS_WEEKDAY, hour->weekday)->screen), spreadsheet_number(hour->slot),
            TEXT(weeks[hour->week <= 2 ? hour->week : 0]), TEXT(hour->room),
            spreadsheet_day(timetable->day));
    }
}

static void write_periods(struct school_export *x)
{
    struct spreadsheet_tab *tab =
        ADD_TAB(x, "Периоды", "Период", "Первый день", "Последний день", "Классы");
    char name[WORDS_SIZE];
    EXPORT_EACH (x, at, PERIOD_DEFINED, 0, 0) {
        const Zhurnal__V1__PeriodDefined *period = held_event(at->thing)->period_defined;
        if (period->year == x->year->year) {
            const char *grades = export_grades(x, period);
            EXPORT_ROW(tab, TEXT(words_period(period, name)), spreadsheet_day(period->first_day),
                spreadsheet_day(period->last_day), TEXT(*grades != '\0' ? grades : "все"));
        }
    }
}

static void write_excuses(struct school_export *x)
{
    struct spreadsheet_tab *tab =
        ADD_TAB(x, "Причины пропусков", "Класс", "Ученик", "С", "По", "Причина");
    for (const struct lookup_item *at =
             lookup_all(&x->documents, LOOKUP_KEY(KIND(ABSENCE_EXCUSED), 0, 0));
         at != NULL; at = at->next) {
        const Zhurnal__V1__AbsenceExcused *excused =
            ((const Zhurnal__V1__Event *)at->thing)->absence_excused;
        const struct export_person *pupil =
            export_person(x, holdings_kept_id(x->lists, excused->pupil));
        if (excused->from_day <= x->year->last_day &&
            (excused->to_day == 0 || excused->to_day >= x->year->first_day)) {
            EXPORT_ROW(tab, TEXT(export_class_on(x, pupil, excused->from_day)), TEXT(pupil->name),
                spreadsheet_day(excused->from_day), spreadsheet_day(excused->to_day),
                TEXT(words_of(WORDS_ABSENCE_REASON, (uint32_t)excused->absence_reason)->screen));
        }
    }
}

/* A year without decisions has no such tab. No column is called «Новый класс»: the import would
 * take the whole workbook for a table of decisions. */
static void write_decisions(struct school_export *x)
{
    struct spreadsheet_tab *tab = NULL;
    for (size_t i = 0; i < 2 * x->counts.persons; i++) {
        const struct export_person *pupil = x->persons[i / 2];
        const Zhurnal__V1__Event *event =
            holdings_decision(x->lists, pupil->person->person, x->year->year, i % 2 == 0);
        if (event == NULL) {
            continue;
        }
        const Zhurnal__V1__YearDecided *e = event->year_decided;
        tab = tab != NULL ? tab
                          : ADD_TAB(x, "Решения педсовета", "Класс", "Ученик", "Дата", "Решение",
                                "Протокол", "Где будет учиться", "Приказ");
        EXPORT_ROW(tab, TEXT(export_class_on(x, pupil, x->year->last_day)), TEXT(pupil->name),
            spreadsheet_day(event->day),
            TEXT(words_of(WORDS_YEAR_DECISION, (uint32_t)e->decision)->report),
            TEXT(e->protocol_number), TEXT(e->next_class), TEXT(e->order_number));
    }
}

void year_book_begin(struct school_export *x)
{
    struct lookup teaches = {0};
    struct class_tabs tabs = {0};
    tabs.pupils = ADD_TAB(
        x, "Ученики", "Класс", "Фамилия", "Имя", "Отчество", "Дата рождения", "Зачислен", "Выбыл");
    tabs.parents = ADD_TAB(x, "Родители", "Класс", "Ученик", "Родитель", "Кто это", "Дневник");
    struct spreadsheet_tab *staff =
        ADD_TAB(x, "Сотрудники", "Фамилия", "Имя", "Отчество", "Дата рождения", "Должность");
    tabs.classes = ADD_TAB(x, "Классы", "Класс", "Смена", "Классный руководитель", "Учеников");
    struct spreadsheet_tab *pages = ADD_TAB(x, "Предметы", "Класс", "Предмет", "Учителя");
    struct spreadsheet_tab *hours = ADD_TAB(
        x, "Расписание", "Класс", "Предмет", "День", "Урок", "Неделя", "Кабинет", "Действует с");
    write_classes(x, &tabs, &teaches);
    for (size_t i = 0; i < x->page_count; i++) {
        const struct export_page *page = x->pages[i];
        const char *teachers =
            teachers_of(x, KIND(TEACHING_ASSIGNED), page->opened->page, &teaches);
        EXPORT_ROW(pages, TEXT(page->owner), TEXT(page->subject), TEXT(teachers));
        write_hours(x, hours, page);
    }
    for (size_t i = 0; i < x->counts.persons; i++) {
        write_staff(x, staff, x->persons[i], &teaches);
    }
    write_periods(x);
    x->tabs[TAB_LESSONS] =
        ADD_TAB(x, "Уроки", "Дата", "Урок", "Класс", "Предмет", "№", "Тема", "Кто записал");
    x->tabs[TAB_HOMEWORK] = ADD_TAB(
        x, "Задания", "Дата", "Класс", "Предмет", "На какой день", "Задание", "Только кому");
    x->tabs[TAB_MARKS] = ADD_TAB(x, "Отметки", "Дата", "Класс", "Предмет", "Ученик", "Отметка",
        "Вес", "За что", "Кто записал");
    x->tabs[TAB_RESULTS] = ADD_TAB(x, "Итоги", "Класс", "Предмет", "Ученик", "Период",
        "Средний балл", "Отметок", "Пропусков", "Итоговая отметка");
    x->tabs[TAB_ABSENCES] =
        ADD_TAB(x, "Пропуски", "Дата", "Урок", "Класс", "Предмет", "Ученик", "Что", "Минут");
    write_excuses(x);
    x->tabs[TAB_COMMENTS] =
        ADD_TAB(x, "Комментарии", "Дата", "Класс", "Предмет", "Ученик", "Комментарий");
    write_decisions(x);
}
