/* Shows the tables of a plain list in the preview: each with its class, and its people as read. */
#include "documents/import/marks/marks.h"
#include "documents/import/model/shown.h"
#include "documents/import/steps.h"
#include "documents/import/timetable/timetable.h"
#include "documents/tables/marks_list.h"

#include <assert.h>

struct people_tables {
    struct lists *l;
    struct shown_table *last;
    size_t first; /* The index in l->people at which the people of the table `last` begin. */
};

static const char *class_text(struct lists *l, struct class_title title)
{
    return title.grade != 0 ? job_format(l, "%u%s", title.grade, title.letter) : "-";
}

static void show_cell(struct people_tables *t, struct shown_line *row, unsigned number,
    const char *label, const char *text)
{
    struct shown_line *column = shown_column(t->l, t->last, number);
    column->label = label;
    (void)shown_put(t->l, row, column, text);
}

static void show_people(struct people_tables *t)
{
    struct lists *l = t->l;
    for (size_t i = t->first; t->last != NULL && i < l->people.count; i++) {
        const struct listed_person *person = &l->people.at[i];
        struct shown_line *row = shown_row(l, t->last, i);
        row->label = person_name_text(&l->notes, &person->name);
        show_cell(t, row, 0, SAY(l, "class", "Класс"), class_text(l, person->class_title));
        lookup_add(l, &l->shown, LOOKUP_KEY(SHOWN_PERSON, i, 0), row->cells);
        if (person->born != 0) {
            show_cell(t, row, 1, SAY(l, "born", "Дата рождения"), job_day(l, person->born));
        }
        for (size_t k = 0; k < person->parent_count; k++) {
            const char *name = person_name_text(&l->notes, &person->parents[k].name);
            show_cell(t, row, 2, SAY(l, "parents", "Родители"),
                person->parents[k].is_barred || person->parents[k].uncertainty != NULL
                    ? job_format(l,
                          SAY(l, "%s (only by an answer)", "%s (спросим на шаге «Проверка»)"), name)
                    : name);
        }
        for (const struct listed_group *at = person->groups; at != NULL; at = at->next) {
            show_cell(t, row, 3 + at->place.column, at->heading, at->text);
        }
    }
    if (t->last != NULL) {
        t->last->summary = job_format(l, SAY(l, "people %zu", "Людей: %zu"), t->last->rows.count);
    }
    t->first = l->people.count;
}

static bool settle_table(void *arg, const struct found_table *found, struct class_title *title)
{
    struct people_tables *t = arg;
    show_people(t);
    t->last = shown_add(t->l, found, "people");
    t->last->corner = SAY(t->l, "name", "ФИО");
    if (title != NULL && !t->last->is_left_out) {
        (void)shown_settle_class(t->l, t->last, title, true);
    }
    return !t->last->is_left_out;
}

void people_tables_leave_out(struct lists *l, const struct listed_person *person)
{
    struct shown_cell *cell =
        lookup_first(&l->shown, LOOKUP_KEY(SHOWN_PERSON, person - l->people.at, 0));
    assert(cell != NULL); /* show_people() has added a cell with each person's class. */
    cell->is_left_out = true;
}

void people_tables_read(struct lists *l)
{
    struct people_tables t = {.l = l};
    struct people_options options = l->people_options;
    options.settle = settle_table;
    options.arg = &t;
    for (size_t i = 0; i < l->book.count; i++) {
        const struct sheet *sheet = &l->book.sheets[i];
        if (marks_claims(l, sheet)) {
            continue;
        }
        if (job_answer(l, "kind") == NULL && marks_list_is_turned(sheet)) {
            notes_add(&l->notes, l->book.count == 1 ? NOTE_FAULT : NOTE_NOT_READ,
                sheet_place(sheet, SHEET_WHOLE, SHEET_WHOLE), "%s",
                SAY(l,
                    "not read: the pupils' names are column headings. Answer kind=marks, and mark "
                    "the cells of pupils, days and marks",
                    "Не прочитано: ученики стоят в шапке. Выберите «Прежние отметки» и разметьте "
                    "лист"));
        } else {
            timetable_warn_of_load(l, sheet);
            people_list_read(&l->people, sheet, &options, &l->notes);
        }
    }
    show_people(&t);
}
