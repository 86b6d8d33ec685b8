/* The tables of a plain list in the preview: each with its class, and its people as they are read.
 */
#include "documents/import/marks/marks.h"
#include "documents/import/model/shown.h"
#include "documents/import/steps.h"

#include <string.h>

struct people_tables {
    struct lists *l;
    struct job_choice *classes;
    struct shown_table *last;
    size_t first; /* The first of l->people who stands in it. */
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
    shown_put(t->l, row, column, text);
}

static void show_people(struct people_tables *t)
{
    struct lists *l = t->l;
    for (size_t i = t->first; t->last != NULL && i < l->people.count; i++) {
        const struct listed_person *person = &l->people.at[i];
        struct shown_line *row = shown_row(l, t->last, i);
        row->label = person_name_text(&l->notes, &person->name);
        show_cell(t, row, 0, SAY(l, "class", "Класс"), class_text(l, person->class_title));
        if (person->born != 0) {
            show_cell(t, row, 1, SAY(l, "born", "Дата рождения"), job_day(l, person->born));
        }
        for (size_t k = 0; k < person->parent_count; k++) {
            show_cell(t, row, 2, SAY(l, "parents", "Родители"),
                person_name_text(&l->notes, &person->parents[k].name));
        }
    }
    if (t->last != NULL) {
        t->last->summary = job_format(l, SAY(l, "people %zu", "Людей: %zu"), t->last->rows.count);
    }
    t->first = l->people.count;
}

/* A list may well have no classes. It is a question only where a heading has ended one. */
static void settle_class(struct people_tables *t, struct class_title *title)
{
    struct lists *l = t->l;
    const struct found_table *found = t->last->found;
    const char *above = class_text(l, found->above.class_title);
    const bool is_lost = title->grade == 0 && found->above.class_title.grade != 0;
    const char *unknown = notes_excerpt(&l->notes, found->unknown != NULL ? found->unknown : "");
    shown_offer(l, &t->classes, above, above);
    const char *value = shown_settle(l, t->last,
        (struct shown_setting){"class", SAY(l, "class", "Класс"),
            is_lost ? NULL : class_text(l, *title), found->own.class_title.grade != 0, t->classes,
            .input = "class",
            .question = job_format(l,
                SAY(l,
                    "the heading '%s' below %s is not understood: in which class are these pupils?",
                    "Заголовок «%s» после %s непонятен. В каком классе эти ученики?"),
                unknown, above),
            .shared_by = job_format(l, "%s|%s", unknown, above)});
    *title = (struct class_title){0};
    if (value != NULL && strcmp(value, "-") != 0 && !value_class(value, title)) {
        job_fault(l, sheet_place(found->sheet, found->begin, SHEET_WHOLE),
            SAY(l, "the answer '%s' is no class. Write it as 5А",
                "Ответ «%s» — не класс. Запишите его так: 5А"),
            notes_excerpt(&l->notes, value));
    }
}

static bool settle_table(void *arg, const struct found_table *found, struct class_title *title)
{
    struct people_tables *t = arg;
    show_people(t);
    t->last = shown_add(t->l, found, "people");
    t->last->corner = SAY(t->l, "name", "ФИО");
    if (title != NULL && !t->last->is_left_out) {
        settle_class(t, title);
    }
    return !t->last->is_left_out;
}

void people_tables_read(struct lists *l)
{
    struct people_tables t = {.l = l};
    struct people_options options = l->people_options;
    options.settle = settle_table;
    options.arg = &t;
    shown_offer(l, &t.classes, "-", SAY(l, "no class", "Без класса"));
    for (const struct lookup_item *at = holdings_all(l, EVENT_KIND(CLASS_FORMED), 0, 0); at != NULL;
         at = at->next) {
        const char *name = holdings_class_name(l, held_event(at->thing)->class_formed->class_id);
        shown_offer(l, &t.classes, name, name);
    }
    for (size_t i = 0; i < l->book.count; i++) {
        if (!marks_claims(l, &l->book.sheets[i])) {
            (void)people_list_read(&l->people, &l->book.sheets[i], &options, &l->notes);
        }
    }
    show_people(&t);
}
