/* The settings of a whole table of marks: its year, months, class, pupil, subject and period. Each
 * is a choice in the preview, or one question if the file does not specify it. */
#include "documents/import/marks/class_tables.h"
#include "proto/words/words.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

enum { YEAR = 10000, MONTHS = 12, DECIMAL = 10 };

/* Determines one setting of the table. Returns its value, or NULL while the table waits for it. */
static const char *settle(struct tables *t, struct shown_setting setting)
{
    const struct found_table *found = t->table.found;
    if (t->shown->is_left_out) {
        return NULL;
    }
    setting.shared_by = setting.shared_by != NULL ? setting.shared_by
        : found->unknown != NULL                  ? found->unknown
                                                  : t->shown->key;
    const char *value = shown_settle(t->l, t->shown, setting);
    t->is_waiting |= value == NULL;
    return value;
}

static struct job_choice **choices_of_year(struct tables *t, uint32_t kind)
{
    const struct lookup_key key = LOOKUP_KEY(OLD_CHOICES, t->year->year, kind);
    struct job_choice **choices = lookup_first(&t->m->lookup, key);
    if (choices == NULL) {
        choices = job_array(t->l, 1, sizeof *choices);
        lookup_add(t->l, &t->m->lookup, key, choices);
    }
    return choices;
}

/* ---- what the days of the header need ---- */

static const char *year_text(struct lists *l, unsigned year)
{
    return job_format(l, "%u/%02u", year, (year + 1) % 100);
}

static void settle_year(struct tables *t)
{
    struct lists *l = t->l;
    const struct title_facts *facts = &t->table.found->above;
    const unsigned usual = t->usual_year->first_day / YEAR;
    const unsigned named = facts->year == TITLE_LAST_YEAR ? usual - 1 : facts->year;
    const bool is_usual =
        named == 0 || named == usual || (facts->is_calendar_year && named == usual + 1);
    HOLDINGS_EACH (at, l, SCHOOL_YEAR_OPENED, 0, 0) {
        const uint32_t first_day = held_event(at->thing)->school_year_opened->first_day;
        if (first_day <= l->today) {
            shown_offer(
                l, &t->years, year_text(l, first_day / YEAR), year_text(l, first_day / YEAR));
        }
    }
    const char *said = facts->is_calendar_year ? job_format(l, "%u", named) : year_text(l, named);
    const char *value = settle(t,
        (struct shown_setting){"year", SAY(l, "year", "Учебный год"),
            is_usual ? year_text(l, usual) : NULL, t->table.found->own.year != 0, t->years,
            .question = job_format(l,
                SAY(l,
                    "the file names the year %s, and now it is %s. Of which year are these marks? "
                    "In another year, their dates fall on other weekdays",
                    "В файле стоит %s год, а сейчас идёт %s. За какой год эти отметки? В другом "
                    "году те же числа придутся на другие дни недели"),
                said, year_text(l, usual)),
            .shared_by = said});
    t->year = NULL;
    for (const struct lookup_item *at = holdings_all(l, KIND(SCHOOL_YEAR_OPENED), 0, 0);
         value != NULL && at != NULL; at = at->next) {
        const Zhurnal__V1__SchoolYearOpened *year = held_event(at->thing)->school_year_opened;
        t->year = year->first_day / YEAR == strtoul(value, NULL, DECIMAL) ? year : t->year;
    }
    t->year = t->year != NULL && t->year->first_day / YEAR == usual ? t->usual_year : t->year;
    t->table.year_begins = t->year != NULL
        ? t->year->first_day
        : (is_usual ? usual : named) * YEAR + t->usual_year->first_day % YEAR;
}

static void settle_months(struct tables *t)
{
    struct lists *l = t->l;
    struct marks_table *table = &t->table;
    marks_table_inspect(table);
    if (table->needs_month) {
        for (unsigned month = 1; month <= MONTHS; month++) {
            shown_offer(
                l, &t->months, job_format(l, "%u", month), words_of(WORDS_MONTH, month)->screen);
        }
        const char *value = settle(t,
            (struct shown_setting){"month", SAY(l, "first month", "Первый месяц"),
                table->month != 0 ? job_format(l, "%u", table->month) : NULL,
                table->found->own.month != 0, t->months,
                .question = SAY(l,
                    "in which month is the first day of the table? If a row names the months, mark "
                    "that row instead",
                    "В каком месяце первый день таблицы? Если месяцы написаны на листе, лучше "
                    "выделите их строку и нажмите «Месяцы»"),
                .shared_by = t->shown->key});
        table->month = value != NULL ? (unsigned)strtoul(value, NULL, DECIMAL) : 0;
        marks_table_inspect(table);
    }
    if (table->has_odd_months) {
        struct job_choice *choices = NULL;
        shown_offer(l, &choices, "next", SAY(l, "the next month", "В следующем месяце"));
        shown_offer(l, &choices, "same", SAY(l, "the same month", "В том же месяце"));
        const char *value = settle(t,
            (struct shown_setting){"days", SAY(l, "a smaller day", "Меньшее число"),
                .choices = choices,
                .question = SAY(l,
                    "a day of the header is smaller than the one before it. In which month is it?",
                    "В шапке после большего числа идёт меньшее. В каком оно месяце?"),
                .shared_by = t->shown->key});
        table->keeps_month = value != NULL && strcmp(value, "same") == 0;
    }
}

/* ---- what the marks need ---- */

/* For each setting, the first mark that lacks it, and so needs the table's value. */
struct lacks {
    const struct listed_mark *class, *pupil, *subject, *period;
    bool has_numbers;
};

static struct lacks lacks_of(const struct marks_table *table)
{
    struct lacks lacks = {0};
    for (size_t i = table->count; i-- > 0;) {
        const struct listed_mark *mark = &table->at[i];
        lacks.class =
            mark->pupil == NULL || mark->pupil->class_title.grade == 0 ? mark : lacks.class;
        lacks.pupil = mark->pupil == NULL ? mark : lacks.pupil;
        lacks.subject = mark->subject == NULL ? mark : lacks.subject;
        lacks.period = mark->day == 0 && !value_has_period(mark->period) ? mark : lacks.period;
        lacks.has_numbers |= mark->kind == MARK_KIND(NUMBER);
    }
    return lacks;
}

/* Returns the pupil named above a report, or NULL. Any two capitalised words there are a name. */
static const struct marked_pupil *pupil_of_report(struct tables *t)
{
    const struct found_table *found = t->table.found;
    const char *name = found->facts.person != NULL ? found->facts.person : found->unknown;
    struct marked_pupil *row = job_array(t->l, 1, sizeof *row);
    row->place = sheet_place(found->sheet, found->begin, SHEET_WHOLE);
    return name != NULL && (name == found->facts.person || person_name_words(name) > 1) &&
            person_name_split(&t->l->arena, name, &row->name) != PERSON_NAME_NONE
        ? row
        : NULL;
}

/* Whether the names in the table are those of class `id`, the class of an earlier table. */
static bool has_pupils_of(struct tables *t, uint64_t id)
{
    const struct marked_pupil *last = NULL;
    const struct marked_pupil *named = pupil_of_report(t);
    size_t rows = 0;
    size_t fitting = 0;
    for (size_t i = 0; id != 0 && i < t->table.count; i++) {
        const struct marked_pupil *row =
            t->table.at[i].pupil != NULL ? t->table.at[i].pupil : named;
        if (row != last && row != NULL) {
            rows++;
            fitting += class_tables_fitting(t, id, row, &(uint64_t){0}) > 0;
        }
        last = row;
    }
    return 2 * fitting > rows;
}

static void settle_class(struct tables *t, const struct listed_mark *mark)
{
    struct lists *l = t->l;
    const struct found_table *found = t->table.found;
    const char *answer = shown_answer(l, t->shown, "class");
    struct class_title title = found->facts.class_title;
    if (answer != NULL) {
        (void)value_class(answer, &title);
    } else if (title.grade == 0 &&
        has_pupils_of(t, class_tables_class_id(t, found->above.class_title))) {
        title = found->above.class_title;
    }
    struct job_choice **choices = choices_of_year(t, KIND(CLASS_FORMED));
    LOOKUP_EACH (at, *choices == NULL ? holdings_all(l, KIND(CLASS_FORMED), 0, 0) : NULL) {
        const Zhurnal__V1__ClassFormed *class = held_event(at->thing)->class_formed;
        if (class->year == t->year->year) {
            const char *name = holdings_class_name(l, class->class_id);
            shown_offer(l, choices, name, name);
        }
    }
    /* A workbook may have a sheet for each subject, and name its class on none. */
    const bool goes_on = title.grade == 0 && t->last_class != NULL &&
        t->last_class->year == t->year->year && has_pupils_of(t, t->last_class->class_id);
    const struct class_answer *class =
        class_tables_class(t, title, mark->pupil != NULL ? mark->pupil->place : mark->place,
            found->is_first || found->unknown == NULL ? "" : t->shown->key,
            goes_on ? t->last_class->class_id : 0);
    t->table_class = class->id != 0 ? holdings_class(l, class->id) : NULL;
    t->last_class = t->table_class != NULL ? t->table_class : t->last_class;
    (void)settle(t,
        (struct shown_setting){"class", SAY(l, "class", "Класс"),
            class->id != 0 ? holdings_class_name(l, class->id) : NULL,
            found->own.class_title.grade != 0, *choices, .note = class->note});
}

static void settle_pupil(struct tables *t)
{
    struct lists *l = t->l;
    const struct marked_pupil *named = pupil_of_report(t);
    struct job_choice *choices = NULL;
    t->class = t->table_class;
    if (named != NULL) {
        t->table_pupil = class_tables_pupil(t, named);
        return;
    }
    LOOKUP_EACH (at, lookup_all(&t->m->lookup, LOOKUP_KEY(OLD_NAME, t->class->class_id, 0))) {
        const uint64_t id = ((const Zhurnal__V1__Person *)at->thing)->person;
        shown_offer(l, &choices, job_format(l, "%" PRIu64, id), holdings_person_name(l, id));
    }
    const char *value = settle(t,
        (struct shown_setting){"pupil", SAY(l, "pupil", "Ученик"), .choices = choices,
            .question =
                shown_question(l, t->shown, SAY(l, "whose marks are these?", "Чьи это отметки?")),
            .shared_by = t->shown->key});
    t->table_pupil = value != NULL ? strtoull(value, NULL, DECIMAL) : 0;
}

/* Determines the table's subject. Returns whether it has asked what the heading means. */
static bool settle_subject(struct tables *t, const struct listed_mark *mark)
{
    struct lists *l = t->l;
    const struct found_table *found = t->table.found;
    const char *name = shown_answer(l, t->shown, "subject");
    struct shown_setting setting = {"subject", SAY(l, "subject", "Предмет"),
        .is_own = found->own.subject != NULL, .choices = t->subjects};
    name = name != NULL ? name : found->facts.subject;
    name = name == NULL && (found->is_first || found->unknown == NULL) ? job_answer(l, "subject")
                                                                       : name;
    if (name != NULL) {
        const struct class_answer *subject = class_tables_subject(t, name, mark->place);
        t->table_subject = subject->id;
        setting.note = subject->note;
        setting.value = holdings_subject_name(l, subject->id);
        (void)settle(t, setting);
    } else {
        setting.question = shown_question(l, t->shown,
            SAY(l, "of which subject are these marks?", "По какому предмету эти отметки?"));
        name = settle(t, setting);
        t->table_subject = name != NULL ? class_tables_subject(t, name, mark->place)->id : 0;
    }
    return found->facts.subject == NULL;
}

static bool settle_period(struct tables *t)
{
    struct lists *l = t->l;
    const bool is_questioned = t->table.has_uncertain_finals;
    const struct value_period none = {0};
    const struct value_period said = is_questioned ? none : t->table.found->facts.period;
    struct job_choice **choices = choices_of_year(t, KIND(PERIOD_DEFINED));
    Zhurnal__V1__PeriodDefined named = ZHURNAL__V1__PERIOD_DEFINED__INIT;
    char text[WORDS_SIZE];
    named.period_kind = said.kind;
    named.number = said.number;
    HOLDINGS_EACH (at, l, PERIOD_DEFINED, 0, 0) {
        const Zhurnal__V1__PeriodDefined *period = held_event(at->thing)->period_defined;
        if (period->year == t->year->year) {
            const char *name = job_format(l, "%s", words_period(period, text));
            shown_offer(l, choices, name, name);
        }
    }
    const char *value = !value_has_period(said) ? NULL
        : said.kind == 0                        ? job_format(l, "%u период", said.number)
                                                : job_format(l, "%s", words_period(&named, text));
    value = settle(t,
        (struct shown_setting){"period", SAY(l, "period", "Период"), value,
            value_has_period(t->table.found->own.period), *choices,
            .question = is_questioned
                ? SAY(l,
                      "these marks have no day and no period over them. Marks of lessons cannot be "
                      "imported without their days: mark the days, or do not read these cells. If "
                      "they are final marks, for which period?",
                      "Над этими отметками нет ни дня, ни периода. Текущие отметки без дат "
                      "загрузить нельзя: покажите на листе дни или не читайте эти клетки. Если это "
                      "итоговые, то за какой период?")
                : shown_question(l, t->shown,
                      SAY(l, "for which period are these marks?", "За какой период эти отметки?")),
            /* If is_questioned, ask for each table: they may be of different periods. */
            .shared_by = is_questioned ? t->shown->key : NULL});
    (void)value_period(value != NULL ? value : "", &t->period);
    return !value_has_period(said);
}

static void settle_repeats(struct tables *t)
{
    struct lists *l = t->l;
    struct job_choice *choices = NULL;
    shown_offer(l, &choices, "final", SAY(l, "one final mark", "Одна итоговая отметка"));
    (void)settle(t,
        (struct shown_setting){"undated", SAY(l, "equal marks", "Одинаковые отметки"),
            .choices = choices,
            .question = SAY(l,
                "a row has several equal marks with no day over them. Marks of lessons cannot be "
                "imported without their days. Are these one final mark?",
                "В строке несколько одинаковых отметок без дат. Текущие отметки без дат загрузить "
                "нельзя. Это одна итоговая отметка?"),
            .otherwise = "final", .shared_by = t->shown->key});
}

/* Asks if the numbers are marks. In subjects' columns they may be absences, debts or a forecast. */
static void settle_kind(struct tables *t, bool is_explained)
{
    struct lists *l = t->l;
    const struct found_table *found = t->table.found;
    const bool is_uncertain = found->unknown != NULL && !is_explained &&
        !markup_edits_correct(t->options.edits, found->sheet) &&
        (found->is_half_understood || !t->table.has_days);
    struct job_choice *choices = NULL;
    if (!is_uncertain && !found->is_of_absences) {
        return;
    }
    /* For example, «Анализ успеваемости» has real marks, and «Прогноз оценок» does not. */
    const bool is_likely = !found->is_of_absences && found->names_marks &&
        !value_has(found->heading,
            "прогноз*|предварит*|ожидаем*|средн*|количеств*|пробн*|входн*|контрольн*|диагност*|впр|"
            "огэ|егэ|факультатив*|электив*|внеуроч*|поведени*");
    shown_offer(l, &choices, "marks", SAY(l, "they are marks", "Отметки"));
    (void)settle(t,
        (struct shown_setting){"kind", SAY(l, "kind", "Что это"), .choices = choices,
            .question = found->is_of_absences
                ? SAY(l, "the table seems to count absences. Are its numbers marks?",
                      "Похоже, это числа пропущенных уроков. Или это отметки?")
                : shown_question(l, t->shown, SAY(l, "are these marks?", "Это отметки?")),
            .shared_by = found->is_of_absences ? "absences" : NULL,
            .otherwise = is_likely ? "marks" : NULL});
}

bool table_facts_read(struct tables *t, const struct found_table *found)
{
    struct lists *l = t->l;
    struct notes notes;
    t->shown = shown_add(l, found, "marks");
    t->shown->corner = SAY(l, "pupil", "Ученик в журнале");
    marks_table_begin(&t->table, &t->walk, found);
    t->table_class = NULL;
    t->table_pupil = t->table_subject = 0;
    t->period = (struct value_period){0};
    t->is_waiting = false;
    if (t->shown->is_left_out) {
        return shown_finish(l, t->shown, false);
    }
    settle_year(t);
    settle_months(t);
    /* The errors of a table that is left out must not block the import. */
    notes_init(&notes, &l->arena, l->notes.language);
    marks_table_read(&t->table, &notes);
    job_check_memory(l);
    const struct lacks lacks = lacks_of(&t->table);
    if (t->year != NULL && !t->shown->is_left_out) {
        bool is_explained = lacks.pupil != NULL && found->facts.person == NULL;
        if (lacks.class != NULL) {
            settle_class(t, lacks.class);
        }
        if (lacks.pupil != NULL && t->table_class != NULL) {
            settle_pupil(t);
        }
        is_explained |=
            lacks.subject != NULL && !t->shown->is_left_out && settle_subject(t, lacks.subject);
        is_explained |= lacks.period != NULL && settle_period(t);
        if (t->table.repeats_finals) {
            settle_repeats(t);
        }
        if (lacks.has_numbers) {
            settle_kind(t, is_explained);
        }
    }
    for (size_t column = 0; column < found->sheet->width; column++) {
        /* Release 0.4.0 took mean marks for unclear cells, so that answer still skips the table. */
        t->shown->is_left_out |= t->table.odd[column].text != NULL && shown_skips_unclear(l, found);
    }
    t->is_waiting = shown_finish(l, t->shown, false);
    for (size_t i = 0; i < notes.count && !t->shown->is_left_out; i++) {
        notes_add(&l->notes, notes.at[i].kind, notes.at[i].place, "%s", notes.at[i].text);
    }
    return !t->shown->is_left_out;
}
