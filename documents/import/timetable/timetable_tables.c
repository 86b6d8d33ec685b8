/* Reads the files of a timetable or a teaching load. The preview shows each table, and asks for the
 * class or the weekday if the file does not specify it. */
#include "base/time_units.h"
#include "documents/import/model/shown.h"
#include "documents/import/timetable/timetable.h"
#include "documents/tables/lessons/timetable_cell.h"
#include "proto/words/words.h"

#include <string.h>

struct lesson_tables {
    struct lists *l;
    struct timetable_list *list;
    struct timetable_import *import;
    struct job_choice *weekdays;
    struct shown_table *last;
    bool is_of_teachers; /* The current table is by teacher: a class may have lessons at once. */
    size_t first;        /* The index in `list` of the first hour of `last`. */
    struct notes before; /* The notes as they were when `last` began. */
    bool is_waiting;
    bool is_weekday_asked; /* The file does not specify the weekday of `last`. */
    bool has_odd_sheet; /* A sheet is for odd weeks. Only then does «чет» mean even weeks. */
};

static struct lookup_key key_of(
    struct lists *l, const struct listed_hour *hour, const char *subject)
{
    return LOOKUP_KEY(SHOWN_TIME,
        lookup_text(job_format(l, "%u%s %u %u %u", hour->class_title.grade,
            hour->class_title.letter, hour->weekday, hour->slot, hour->week)),
        lookup_name(subject));
}

/* Asks about a table that has lessons at times that are taken, and is not just a copy. It may be
 * substitutions, or an earlier version, written below the timetable. */
static void ask_about_repeat(struct lesson_tables *t)
{
    struct lists *l = t->l;
    const struct listed_hour *taken = NULL;
    bool has_news = false;
    for (size_t i = t->first; i < t->list->count; i++) {
        const struct listed_hour *hour = &t->list->at[i];
        const bool is_taken =
            !hour->is_of_load && lookup_first(&l->shown, key_of(l, hour, "")) != NULL;
        taken = taken == NULL && is_taken ? hour : taken;
        has_news |= lookup_first(&l->shown, key_of(l, hour, hour->subject)) == NULL;
    }
    if (taken == NULL || !has_news || t->is_of_teachers) {
        return;
    }
    struct job_choice *choices = NULL;
    const Zhurnal__V1__TimetableHour time = {
        .weekday = taken->weekday, .slot = taken->slot, .week = taken->week};
    shown_offer(l, &choices, "read",
        SAY(l, "add its lessons to each week", "Добавить её уроки в каждую неделю"));
    (void)shown_settle(l, t->last,
        (struct shown_setting){"repeats", SAY(l, "times that are taken", "Время уже занято"),
            .choices = choices,
            .question = job_format(l,
                SAY(l,
                    "%u%s has %s in an earlier table too. Leave out the later ones of this sheet "
                    "if they are substitutions or another version",
                    "У %u%s %s есть и в одной из прежних таблиц. Если здесь замены или другой "
                    "вариант расписания, не загружайте такие таблицы этого листа"),
                taken->class_title.grade, taken->class_title.letter, timetable_time_text(l, &time)),
            .otherwise = "read",
            .shared_by =
                job_format(l, "%td", sheet_whole(t->last->found->sheet) - l->book.sheets)});
}

static void finish_table(void *arg)
{
    struct lesson_tables *t = arg;
    ask_about_repeat(t);
    t->is_waiting |= shown_finish(t->l, t->last, t->list->has_unclear);
    if (t->last->is_left_out) {
        /* The errors of a table that is left out must not block the import. */
        t->list->count = t->first;
        t->l->notes.count = t->before.count;
        memcpy(t->l->notes.counts, t->before.counts, sizeof t->before.counts);
    }
    const size_t count = t->list->count - t->first;
    struct timetable_part *part = job_array(t->l, 1, sizeof *part);
    *part = (struct timetable_part){t->last, t->first, t->list->count, t->is_of_teachers};
    lookup_add(t->l, &t->import->lookup, LOOKUP_KEY(TIMETABLE_PARTS, 0, 0), part);
    for (size_t i = t->first; i < t->list->count; i++) {
        const struct listed_hour *hour = &t->list->at[i];
        (void)lookup_claim(t->l, &t->l->shown, key_of(t->l, hour, ""), t);
        (void)lookup_claim(t->l, &t->l->shown, key_of(t->l, hour, hour->subject), t);
    }
    const bool is_load = strcmp(t->last->kind, "teaching") == 0;
    t->last->counts[0] = (struct shown_count){is_load ? "posts" : "lessons", count};
    t->last->summary = is_load
        ? job_format(t->l, SAY(t->l, "assignments %zu", "Назначений: %zu"), count)
        : job_format(t->l, SAY(t->l, "lessons %zu", "Уроков: %zu"), count);
}

static void show_bells(
    struct lists *l, struct shown_table *shown, const struct timetable_table *table)
{
    struct shown_line *column = shown_column(l, shown, 0);
    column->label = table->weekdays == 0 ? SAY(l, "other days", "Все дни без своих звонков") : "";
    for (unsigned day = 1; day <= DAYS_IN_WEEK; day++) {
        if ((table->weekdays >> day & 1) != 0) {
            column->label = job_format(l, "%s%s%s", column->label,
                column->label[0] != '\0' ? ", " : "", words_of(WORDS_WEEKDAY, day)->screen_short);
        }
    }
    for (unsigned slot = 0; slot <= TIMETABLE_SLOTS_MAX; slot++) {
        const struct listed_bell bell = table->bells[slot];
        if (bell.to_minute != 0) {
            struct shown_line *row = shown_row(l, shown, slot);
            row->label = job_format(l, "%u", slot);
            shown_put(l, row, column, timetable_bell_text(l, bell.from_minute, bell.to_minute));
        }
    }
    shown->counts[0] = (struct shown_count){"bells", shown->rows.count};
    shown->summary = job_format(l, SAY(l, "bells %zu", "Звонков: %zu"), shown->rows.count);
}

static bool settle_weekday(struct lesson_tables *t, struct timetable_table *table)
{
    struct lists *l = t->l;
    const char *weekday = table->weekday != 0 ? job_format(l, "%u", table->weekday) : NULL;
    /* Ask if the weekday comes only from the table above: this table may be for the next day. */
    t->is_weekday_asked =
        weekday == NULL || (t->is_weekday_asked && table->found->facts.weekday == 0);
    const char *value = shown_settle(l, t->last,
        (struct shown_setting){"weekday", SAY(l, "weekday", "День"),
            t->is_weekday_asked ? NULL : weekday, table->found->own.weekday != 0, t->weekdays,
            .question = shown_question(l, t->last,
                SAY(l, "on which weekday are these lessons?", "В какой день недели эти уроки?")),
            .otherwise = weekday,
            .shared_by = table->found->unknown != NULL && !table->found->is_first
                ? table->found->unknown
                : t->last->key});
    table->weekday = 0;
    return value != NULL && value_weekday(value, &table->weekday);
}

/* Returns the weeks (odd, even) that a row's caption or lone cell names. Footnotes do not count. */
static unsigned weeks_of_row(const struct sheet *sheet, size_t row)
{
    unsigned weeks = 0;
    for (size_t column = 0; column < sheet->rows[row].count; column++) {
        const markup_role role = markup_role_at(sheet, row, column);
        const char *text = sheet_text(sheet, row, column);
        unsigned week = 0;
        if (role == AS_CAPTION && text[0] != '*') {
            weeks |= timetable_weeks_in(text, value_has(text, "неделя|нед"));
        } else if (role == AS_WEEK && text[0] != '\0' && timetable_is_band(sheet, row)) {
            (void)timetable_cell_week(text, &week);
            weeks |= week != 0 ? week : ODD_WEEK | EVEN_WEEK;
        }
    }
    return weeks;
}

/* Marks a caption that gives only the week as read. It would otherwise be reported as unread. */
static void mark_as_week(const struct sheet *sheet, size_t row, struct notes *notes)
{
    size_t column;
    const struct title title =
        title_read(finder_row_text(sheet, row, notes), (struct title_subjects){0}, notes);
    if (table_filled(sheet, row, &column) == 1 && !title_has_facts(&title.facts)) {
        markup_set(sheet, row, column, AS_WEEK);
    }
}

/* Determines the table's week from the nearest row above the lessons, or else from the sheet's
 * name. Most schools have no odd and even weeks, and do not see this setting. */
static unsigned settle_week(struct lesson_tables *t, const struct found_table *found)
{
    static const char *const keys[] = {
        [ODD_WEEK] = "odd", [EVEN_WEEK] = "even", [ODD_WEEK | EVEN_WEEK] = "every"};
    struct lists *l = t->l;
    struct job_choice *choices = NULL;
    unsigned weeks = 0;
    size_t row = found->begin;
    while (found->kinds[row] != TABLE_DATA) {
        row++;
    }
    while (weeks == 0 && row > 0) {
        weeks = weeks_of_row(found->sheet, --row);
    }
    const bool is_own = weeks != 0 && row >= found->begin;
    if (weeks != 0) {
        mark_as_week(found->sheet, row, &l->notes);
    } else if (found->sheet->title != NULL) {
        weeks = timetable_weeks_in(found->sheet->title, t->has_odd_sheet);
    }
    if (weeks == 0) {
        return 0;
    }
    shown_offer(l, &choices, "every", SAY(l, "every week", "Каждая неделя"));
    shown_offer(l, &choices, "odd", SAY(l, "odd weeks", "Нечётная неделя"));
    shown_offer(l, &choices, "even", SAY(l, "even weeks", "Чётная неделя"));
    const char *value = shown_settle(l, t->last,
        (struct shown_setting){
            "week", SAY(l, "week", "Неделя"), keys[weeks], is_own, .choices = choices});
    return value != NULL ? timetable_weeks_in(value, false) : 0;
}

static bool speaks_of_shifts(const struct sheet *sheet)
{
    for (size_t row = 0; row < sheet->row_count; row++) {
        for (size_t at = 0; at < sheet->rows[row].count; at++) {
            if (value_has(sheet_text(sheet, row, at), "смена|смены")) {
                return true;
            }
        }
    }
    return false;
}

static bool settle_table(void *arg, struct timetable_table *table)
{
    struct lesson_tables *t = arg;
    struct lists *l = t->l;
    t->first = t->list->count;
    t->before = l->notes;
    t->is_of_teachers = table->is_of_teachers;
    t->last = shown_add(l, table->found,
        table->is_load             ? "teaching"
            : table->bells != NULL ? "bells"
                                   : "timetable");
    t->last->corner = table->is_load ? SAY(l, "subject", "Предмет") : SAY(l, "lesson", "Урок");
    if (table->bells != NULL) {
        show_bells(l, t->last, table);
    }
    bool is_settled = !t->last->is_left_out;
    if (table->needs_class && !t->last->is_left_out) {
        is_settled = shown_settle_class(l, t->last, &table->class_title, false);
    }
    if (table->needs_weekday && !t->last->is_left_out) {
        is_settled = settle_weekday(t, table) && is_settled;
    }
    if (!table->is_load && table->bells == NULL && !t->last->is_left_out) {
        table->week = settle_week(t, table->found);
        t->import->speaks_of_shifts |=
            table->found->is_first && speaks_of_shifts(table->found->sheet);
    }
    return is_settled;
}

static void ask_about_zero(struct lists *l, struct place place)
{
    struct job_note *note = job_note(l, SECTION_QUESTIONS, place, "%s",
        SAY(l, "the file has a lesson 0, but the journal counts from 1",
            "В файле есть нулевой урок, а журнал считает уроки с первого"));
    job_choice(l, note, "first",
        SAY(l, "it is the first, and every lesson and bell gets the next number",
            "Считать его первым: все уроки и звонки файла получат следующий номер"));
    job_choice(l, note, "skip", SAY(l, "leave these lessons out", "Пропустить нулевые уроки"));
    (void)job_ask(l, note, "lesson-0", NULL);
}

void timetable_read_files(struct timetable_import *import)
{
    struct lists *l = import->l;
    struct lesson_tables t = {.l = l, .list = &import->list, .import = import};
    struct timetable_options options = {shown_finder_options(l), settle_table, finish_table, &t};
    const char *class = job_answer(l, "class");
    options.finder.skips_file_name =
        class != NULL && value_class(class, &options.finder.class_title);
    import->list.counts_from_zero = l->xml == NULL && job_answer_is(l, "lesson-0", "first");
    for (unsigned day = 1; day <= DAYS_IN_WEEK; day++) {
        shown_offer(l, &t.weekdays, job_format(l, "%u", day), words_of(WORDS_WEEKDAY, day)->screen);
    }
    for (size_t i = 0; i < l->book.count; i++) {
        const char *title = l->book.sheets[i].title;
        t.has_odd_sheet |= title != NULL && timetable_weeks_in(title, false) == ODD_WEEK;
    }
    if (l->xml != NULL) {
        timetable_asc_read(&import->list, l->xml->name, l->xml->content, &l->notes);
    }
    for (size_t i = 0; i < l->book.count; i++) {
        timetable_list_read(&import->list, &l->book.sheets[i], &options, &l->notes);
    }
    job_check_memory(l);
    if (import->list.zero_place.row != 0) {
        ask_about_zero(l, import->list.zero_place);
    } else if (import->list.counts_from_zero && !t.is_waiting) {
        job_fault(l, NOWHERE, "%s",
            SAY(l, "the answer lesson-0 does not fit: the file has no lesson 0",
                "В файле больше нет нулевого урока. Выберите его снова"));
    } else if (import->list.count == 0 && !import->list.has_bells && !t.is_waiting &&
        l->open_count == 0 && !job_has_faults(l)) {
        job_fault(l, NOWHERE, "%s",
            SAY(l,
                "nothing was found to record. In a timetable, mark the cells of lessons, classes, "
                "weekdays and numbers. In a teaching load, mark hours, teachers, subjects and "
                "classes",
                "Не нашли, что записать. На шаге «Лист» выделите в расписании уроки, классы, дни "
                "недели и номера уроков, а в нагрузке – часы, учителей, предметы и классы"));
    }
}

void timetable_warn_of_load(struct lists *l, const struct sheet *sheet)
{
    if (teaching_load_fits(sheet, &l->notes)) {
        job_warn(l, sheet_place(sheet, SHEET_WHOLE, SHEET_WHOLE), "%s",
            SAY(l, "this seems to be a teaching load: import it without the answer kind",
                "Похоже, это нагрузка. Чтобы назначить учителей, выберите на первом шаге "
                "«Нагрузка»"));
    }
}
