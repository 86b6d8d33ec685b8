/* Reads a table of decisions, and finds its school year and its pupils in the journal. */
#include "documents/import/decisions.h"
#include "proto/feature_levels.h"
#include "proto/words/words.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

enum { PUPIL, NAME, CLASS, DECISION, NEXT, LEAVING, DESTINATION, FIELDS };
enum { DECIMAL = 10, DESTINATION_MAX = 1000, HALF_YEAR_DAYS = 180 };

static const struct table_field fields[FIELDS] = {
    [PUPIL] = {"pupil", "Код ученика", "person", false},
    [NAME] = {"name", "ФИО", "ученик|фио ученика", false},
    [CLASS] = {"class", "Класс", "из класса", false},
    [DECISION] = {"decision", "Решение педсовета", "решение", false},
    [NEXT] = {"nextClass", "Новый класс", "следующий класс|в класс", false},
    [LEAVING] = {"leaving", "Выбытие", "причина выбытия", false},
    [DESTINATION] = {"destination", "Куда", "куда выбыл", false},
};
static const struct table_form form = {fields, FIELDS, NULL};

/* Needs the column of the next class too: a summary of marks also has a column of decisions. */
bool decisions_fit(struct lists *l)
{
    bool fits = job_answer_is(l, "kind", "decisions");
    for (size_t i = 0; i < l->book.count && !fits && job_answer(l, "kind") == NULL; i++) {
        struct table table;
        struct notes unused;
        notes_init(&unused, &l->arena, NOTES_ENGLISH);
        fits = !l->book.sheets[i].is_hidden &&
            table_find(&table, &l->book.sheets[i], &form, NULL, &unused) &&
            table_column(&table, DECISION) != SHEET_WHOLE &&
            table_column(&table, NEXT) != SHEET_WHOLE;
    }
    return fits;
}

struct job_note *decisions_name_in(
    struct lists *l, struct job_note *note, const struct decision_row *row)
{
    note->person = row->pupil;
    note->name = holdings_person_name(l, row->pupil);
    note->class_name = holdings_class_name(l, row->class != NULL ? row->class->class_id : 0);
    return note;
}

/* ---- the answers ---- */

static uint32_t answered_day(struct lists *l, const char *key)
{
    const char *text = job_answer(l, key);
    return text != NULL
        ? value_date_at(text, &(struct value_dates){.near = l->today}, NOWHERE, &l->notes)
        : 0;
}

/* Without the answer `year`, the newest year whose first half is over is chosen. */
static void find_years(struct decisions *d)
{
    struct lists *l = d->l;
    const char *wanted = job_answer(l, "year");
    IN_FORCE_EACH (at, l, SCHOOL_YEAR_OPENED, 0, 0) {
        const Zhurnal__V1__SchoolYearOpened *e = held_event(at->thing)->school_year_opened;
        const bool fits = wanted == NULL
            ? holdings_day_after(e->first_day, HALF_YEAR_DAYS) <= l->today
            : strcmp(wanted, e->label) == 0 ||
                strcmp(wanted, job_format(l, "%" PRIu64, e->year)) == 0;
        if (fits && (d->year == NULL || e->first_day > d->year->first_day)) {
            d->year = e;
        }
    }
    IN_FORCE_EACH (at, l, SCHOOL_YEAR_OPENED, 0, 0) {
        const Zhurnal__V1__SchoolYearOpened *e = held_event(at->thing)->school_year_opened;
        if (d->year != NULL && e->first_day > d->year->first_day &&
            (d->next_year == NULL || e->first_day < d->next_year->first_day)) {
            d->next_year = e;
        }
    }
}

/* ---- the pupils ---- */

/* Returns the pupil's class on the year's last day, or the year's first one after it, or NULL. */
static const Zhurnal__V1__ClassFormed *class_at_end(struct decisions *d, uint64_t pupil)
{
    const struct held_spans enrolments = holdings_enrolments(d->l, pupil);
    for (size_t i = 0; i < enrolments.count; i++) {
        const Zhurnal__V1__ClassFormed *class = holdings_class(d->l, enrolments.at[i].of);
        if (class != NULL && class->year == d->year->year &&
            (enrolments.at[i].to == 0 || enrolments.at[i].to >= d->year->last_day)) {
            return class;
        }
    }
    return NULL;
}

static void list_names(struct decisions *d)
{
    struct lists *l = d->l;
    for (size_t i = 0; i < l->holdings->person_count; i++) {
        const Zhurnal__V1__Person *person = l->holdings->persons[i];
        const Zhurnal__V1__ClassFormed *class = class_at_end(d, person->person);
        if (class == NULL) {
            continue;
        }
        const uint64_t names[] = {lookup_name(holdings_person_name(l, person->person)),
            lookup_name(job_format(l, "%s %s", person->surname, person->given_name))};
        const uint64_t of = lookup_name(holdings_class_name(l, class->class_id));
        for (size_t k = 0; k < (names[0] != names[1] ? 2U : 1U); k++) {
            lookup_add(l, &d->lookup, LOOKUP_KEY(DECISIONS_BY_NAME, names[k], 0), person);
            lookup_add(l, &d->lookup, LOOKUP_KEY(DECISIONS_BY_NAME, names[k], of), person);
        }
    }
}

static void list_classes(struct decisions *d)
{
    struct lists *l = d->l;
    IN_FORCE_EACH (at, l, CLASS_FORMED, 0, 0) {
        const Zhurnal__V1__ClassFormed *e = held_event(at->thing)->class_formed;
        if (e->year == d->year->year && e->grade > d->top_grade) {
            d->top_grade = e->grade;
        }
        if (d->next_year != NULL && e->year == d->next_year->year) {
            lookup_add(l, &d->lookup,
                LOOKUP_KEY(
                    DECISIONS_NEXT_CLASS, e->grade, lookup_name(decisions_title(l, e).letter)),
                e);
        }
    }
}

struct class_title decisions_title(struct lists *l, const Zhurnal__V1__ClassFormed *class)
{
    struct class_title title = {.grade = class->grade};
    if (!value_class(job_format(l, "%" PRIu32 " %s", class->grade, class->letter), &title) &&
        strlen(class->letter) < sizeof title.letter) {
        memcpy(title.letter, class->letter, strlen(class->letter));
    }
    return title;
}

/* Returns the pupil's id, or 0 after reporting an error. */
static uint64_t find_by_name(struct decisions *d, const struct table *table, size_t row)
{
    struct lists *l = d->l;
    const char *name = table_text(table, row, NAME);
    const char *class = table_text(table, row, CLASS);
    struct class_title title;
    if (value_class(class, &title)) {
        class = job_format(l, "%u%s", title.grade, title.letter);
    }
    const struct lookup_item *found = lookup_all(&d->lookup,
        LOOKUP_KEY(
            DECISIONS_BY_NAME, lookup_name(name), class[0] != '\0' ? lookup_name(class) : 0));
    if (found != NULL && found->next == NULL) {
        return ((const Zhurnal__V1__Person *)found->thing)->person;
    }
    job_fault(l, sheet_place(table->sheet, row, SHEET_WHOLE), "%s: %s",
        notes_excerpt(&l->notes, name),
        found == NULL ? SAY(l, "no such pupil at the end of the year: check the name and the class",
                            "такого ученика на конец года нет. Проверьте имя и класс")
                      : SAY(l, "several pupils have this name: add the class, or the column pupil",
                            "таких учеников несколько. Укажите класс или решите в «Итогах года»"));
    return 0;
}

/* ---- the rows ---- */

/* Turns «переведён условно» into the feminine «переведёна условно». value_is() takes ё for е. */
static const char *feminine(struct lists *l, const char *words)
{
    const size_t skipped = strncmp(words, "не ", strlen("не ")) == 0 ? strlen("не ") : 0;
    const size_t end = skipped + strcspn(words + skipped, " ");
    return job_format(l, "%.*sа%s", (int)end, words, words + end);
}

/* Returns the value of words.def that the cell names, or 0 for an empty cell and after an error. */
static uint32_t read_word(struct lists *l, const struct table *table, size_t row, int field)
{
    const enum words_list list = field == DECISION ? WORDS_YEAR_DECISION : WORDS_LEAVING_REASON;
    const char *prefix = field == DECISION ? "YEAR_DECISION_" : "LEAVING_REASON_";
    const char *text = table_text(table, row, field);
    const char *known = "";
    if (value_is_none(text)) {
        return 0;
    }
    text += strncmp(text, prefix, strlen(prefix)) == 0 ? strlen(prefix) : 0;
    for (uint32_t value = 1; words_of(list, value)->value != 0; value++) {
        const struct words_row *word = words_of(list, value);
        if (value_is(text, word->name) || value_is(text, word->screen) ||
            value_is(text, word->report) || value_is(text, feminine(l, word->report))) {
            return value;
        }
        known =
            job_format(l, "%s%s%s", known, value > 1 ? ", " : "", SAY(l, word->name, word->screen));
    }
    job_fault(l, table_place(table, row, field),
        SAY(l, "%s is not understood: write one of %s", "«%s» — непонятно. Напишите одно из: %s"),
        notes_excerpt(&l->notes, text), known);
    return 0;
}

static const char *check_row(struct decisions *d, struct decision_row *row, const char *next)
{
    struct lists *l = d->l;
    if (row->class == NULL) {
        return SAY(l, "was in no class at the end of the year: remove the row",
            "На конец года ученика не было в школе: уберите эту строку");
    }
    if (lookup_claim(l, &d->lookup, LOOKUP_KEY(DECISIONS_SEEN, row->pupil, 0), row->class) !=
        NULL) {
        return SAY(l, "has two rows: remove one", "У ученика две строки: уберите одну");
    }
    if (!value_is_none(next) && !value_class(next, &row->next)) {
        return job_format(l,
            SAY(l, "%s is not a class: write it like 8А", "«%s» — не класс. Напишите так: 8А"),
            notes_excerpt(&l->notes, next));
    }
    if (strlen(row->destination) > DESTINATION_MAX) {
        return SAY(l, "the destination is too long: shorten it", "Напишите короче, куда выбывает");
    }
    if (row->leaving == 0 && row->destination[0] != '\0') {
        row->leaving = ZHURNAL__V1__LEAVING_REASON__LEAVING_REASON_OTHER;
    }
    if (row->leaving == ZHURNAL__V1__LEAVING_REASON__LEAVING_REASON_FAMILY_EDUCATION &&
        !holdings_is_of_level(l, LEVEL_OF_FAMILIES)) {
        return SAY(l,
            "family education needs feature level 13: write OTHER, or have the level raised",
            "Семейное образование пока не записывается: напишите «Другое» или попросите "
            "администратора завершить обновление");
    }
    return row->leaving != 0 && row->next.grade != 0
        ? SAY(l, "has a next class and leaves: keep one of the two",
              "Указаны и новый класс, и выбытие: оставьте одно")
        : NULL;
}

static void read_row(struct decisions *d, const struct table *table, size_t number)
{
    struct lists *l = d->l;
    const size_t faults = l->sections[SECTION_FAULTS].count;
    const char *id = table_text(table, number, PUPIL);
    const char *destination = table_text(table, number, DESTINATION);
    struct decision_row row = {.place = sheet_place(table->sheet, number, SHEET_WHOLE),
        .destination = value_is_none(destination) ? "" : destination};
    char *end;
    row.pupil = holdings_kept_id(l, strtoull(id, &end, DECIMAL));
    row.pupil = id[0] == '\0' ? find_by_name(d, table, number) : *end == '\0' ? row.pupil : 0;
    row.decision = (Zhurnal__V1__YearDecision)read_word(l, table, number, DECISION);
    row.leaving = (Zhurnal__V1__LeavingReason)read_word(l, table, number, LEAVING);
    if (l->sections[SECTION_FAULTS].count > faults) {
        return;
    }
    row.class = row.pupil != 0 ? class_at_end(d, row.pupil) : NULL;
    const char *fault = check_row(d, &row, table_text(table, number, NEXT));
    if (fault != NULL) {
        (void)decisions_note(l, SECTION_FAULTS, &row, "%s", fault);
        return;
    }
    d->rows = job_grow(l, d->rows, d->count, sizeof *d->rows, &d->room);
    d->rows[d->count++] = row;
}

static void read_sheet(struct decisions *d, const struct sheet *sheet)
{
    struct lists *l = d->l;
    struct table table;
    if (!table_wants(l->choices, sheet, &l->notes) ||
        !table_find(&table, sheet, &form, l->choices, &l->notes)) {
        return;
    }
    if (table_column(&table, PUPIL) == SHEET_WHOLE && table_column(&table, NAME) == SHEET_WHOLE) {
        job_fault(l, sheet_place(sheet, SHEET_WHOLE, SHEET_WHOLE), "%s",
            SAY(l, "a table of decisions needs the columns name, decision and nextClass",
                "Нужны столбцы «ФИО», «Решение педсовета» и «Новый класс»"));
        return;
    }
    for (size_t row = 0; row < sheet->row_count; row++) {
        if (table.kinds[row] == TABLE_DATA) {
            read_row(d, &table, row);
        }
    }
    table_report(&table, &l->notes);
}

void decisions_read(struct decisions *d)
{
    struct lists *l = d->l;
    find_years(d);
    if (d->year == NULL) {
        job_fault(l, NOWHERE, "%s",
            SAY(l, "name the school year that ends, by an answer such as year=2026/27",
                "Непонятно, за какой год эти решения: выберите его в «Итогах года»"));
        return;
    }
    d->leaving_day = answered_day(l, "day");
    d->moving_day = answered_day(l, "from");
    if (d->next_year != NULL && d->moving_day > d->next_year->last_day) {
        job_fault(l, NOWHERE, "%s",
            SAY(l, "the first day in the new class is after the end of its year: check that day",
                "Первый день в новом классе позже конца учебного года: проверьте дату"));
    }
    d->retake_day = answered_day(l, "retake");
    d->commission_day = answered_day(l, "commission");
    if (d->commission_day != 0 && d->commission_day < d->retake_day) {
        job_fault(l, NOWHERE, "%s",
            SAY(l, "the commission comes before the first retake: check both days",
                "Пересдача с комиссией назначена раньше первой: проверьте оба срока"));
    }
    if (d->retake_day != 0 && d->retake_day < l->today) {
        job_warn(l, NOWHERE,
            SAY(l, "the deadline of the retake, %s, has passed: set a new one",
                "Срок пересдачи %s уже прошёл: назначьте новый"),
            job_day(l, d->retake_day));
    }
    list_names(d);
    list_classes(d);
    for (size_t i = 0; i < l->book.count; i++) {
        read_sheet(d, &l->book.sheets[i]);
    }
    job_check_memory(l);
}
