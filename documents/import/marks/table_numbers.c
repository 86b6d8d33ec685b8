/* Finds numbers that are not marks, such as 8 or 4,33. A 5 in the same column is probably no mark
 * either, so the whole column is held back until the user has said what such columns contain. */
#include "documents/import/marks/class_tables.h"
#include "documents/import/model/cell_results.h"
#include "proto/words/scales.h"

#include <string.h>

static struct odd_number *odd_beside(const struct tables *t, const struct listed_mark *mark)
{
    return &t->table.odd[mark->place.column - 1 - t->table.found->sheet->first_column];
}

bool table_numbers_hold_back(const struct tables *t, const struct listed_mark *mark)
{
    return odd_beside(t, mark)->text != NULL;
}

static void compare_with_scale(struct tables *t, const struct listed_mark *mark)
{
    struct lists *l = t->l;
    const Zhurnal__V1__SubjectDefined *subject =
        holdings_subject(l, class_tables_subject_of(t, mark));
    const struct scale *scale =
        subject != NULL ? scales_find((uint32_t)subject->scale, l->holdings->level) : NULL;
    if (scale != NULL && !scales_has_number(scale, mark->number)) {
        *odd_beside(t, mark) = (struct odd_number){mark->place, job_format(l, "%u", mark->number)};
    }
}

/* Asks what such columns hold. Only the portal requires an answer: existing scripts give none. */
static struct job_note *ask(struct lists *l, const struct odd_number *odd)
{
    struct job_note *note = job_note(l, SECTION_QUESTIONS, odd->place,
        strpbrk(odd->text, ".,") != NULL
            ? SAY(l, "'%s' seems to be a mean. What do the columns with such numbers hold?",
                  "Похоже, «%s» – это средний балл. Что в столбцах с такими числами?")
            : SAY(l,
                  "'%s' is not on the subject's scale. What do the columns with such numbers hold?",
                  "Отметки «%s» по этому предмету не бывает. Что в столбцах с такими числами?"),
        notes_excerpt(&l->notes, odd->text));
    job_choice(l, note, "omit",
        SAY(l, "means, or points of another scale: leave these columns out",
            "Средние или баллы другой шкалы: не загружать эти столбцы"));
    job_choice(l, note, "marks",
        SAY(l, "marks: take these columns, without such numbers",
            "Отметки: загрузить эти столбцы без таких чисел"));
    note->waits_in_portal = true;
    (void)job_ask(l, note, "numbers", "omit");
    return note;
}

/* One note reports the whole column, so its cells that are left out need no notes of their own. */
static void settle_column(struct tables *t, size_t column)
{
    const struct found_table *found = t->table.found;
    for (size_t row = found->begin; row < found->end; row++) {
        struct markup_cell *cell = markup_cell(found->sheet, row, column);
        if (cell->role == AS_VALUE && t->numbers->is_open) {
            cell->state = VALUE_WAITING;
        } else if (cell->role == AS_VALUE && cell->state == VALUE_UNTAKEN) {
            cell->state = VALUE_LEFT_OUT;
            cell_results_add(t->l, t->shown, sheet_place(found->sheet, row, column),
                SAY(t->l, "left out", "не запишем"));
        }
    }
}

void table_numbers_check(struct tables *t)
{
    struct lists *l = t->l;
    const struct found_table *found = t->table.found;
    const bool is_taken = job_answer_is(l, "numbers", "marks");
    const char *columns = "";
    for (size_t i = 0; i < t->table.count; i++) {
        const struct listed_mark *at = &t->table.at[i];
        if (at->kind == MARK_KIND(NUMBER) && !table_numbers_hold_back(t, at)) {
            compare_with_scale(t, at);
        }
    }
    for (size_t column = 0; column < found->sheet->width; column++) {
        struct odd_number *odd = &t->table.odd[column];
        if (odd->text == NULL) {
            continue;
        }
        t->numbers = t->numbers != NULL ? t->numbers : ask(l, odd);
        columns =
            job_format(l, "%s, %s", columns, notes_reference(&l->notes, 0, odd->place.column));
        if (is_taken) {
            odd->text = NULL;
        } else {
            settle_column(t, column);
        }
    }
    if (columns[0] == '\0') {
        return;
    }
    (void)shown_settle(l, t->shown,
        (struct shown_setting){"numbers",
            SAY(l, "columns with other numbers", "Столбцы с другими числами"), .otherwise = "omit",
            .note = t->numbers});
    if (!is_taken) {
        (void)job_note(l, SECTION_KEPT, sheet_place(found->sheet, found->begin, SHEET_WHOLE),
            SAY(l,
                "left out: the columns with numbers that are no marks: %s. --answer numbers=marks "
                "takes their other values",
                "Не запишем столбцы с числами, которые не бывают отметками: %s"),
            columns + strlen(", "));
    }
}
