/* A list also names people who are no pupils of today, and parents who may not read a diary. Only
 * a heading or a remark tells so. Such a row or parent is left out, with a note. */
#include "documents/tables/people_private.h"

#include <string.h>

#define LEFT_WORDS "выбыл|выбыла|отчислен|отчислена"

/* ---- headings ---- */

/* «Список родителей учащихся» names parents, and «Список учащихся и родителей» pupils. */
static bool names_parents(const char *text)
{
    char word[VALUE_WORD_SIZE];
    bool is_found = value_is(text, "родительский комитет*");
    while (!is_found && value_next_word(&text, word) && !value_is(word, PEOPLE_PUPIL_WORDS)) {
        is_found = value_is(word, "родители|родителей|родителях|parents");
    }
    return is_found;
}

static bool lacks_children(const struct people_reading *r)
{
    const struct table *table = r->table;
    return table_column(table, PEOPLE_PARENT) == SHEET_WHOLE &&
        table_column(table, PEOPLE_PARENT_SURNAME) == SHEET_WHOLE &&
        table_column(table, PEOPLE_ROLE) == SHEET_WHOLE &&
        !value_has(table->headings[r->name_column], PEOPLE_PUPIL_WORDS);
}

bool people_heads_others(struct people_reading *r, const char *text, size_t row)
{
    const char *why = NULL;
    if (value_has(text, "выбывшие|выбывших|отчисленные|отчисленных") &&
        !value_has(text, "без|кроме|учётом")) {
        why = NOTES_IN(r->notes, "they have left", "они выбыли");
    } else if (names_parents(text) && strchr(text, ':') == NULL && lacks_children(r)) {
        why = NOTES_IN(r->notes,
            "they seem to be parents without their children. "
            "Call the column of the children «ФИО ученика»",
            "похоже, это родители без детей. Назовите "
            "столбец с детьми «ФИО ученика»");
    }
    if (why != NULL && r->others != OTHERS_IN_SHEET) {
        notes_add(r->notes, NOTE_NOT_READ, sheet_place(r->sheet, row, SHEET_WHOLE),
            NOTES_IN(r->notes, "the people under '%s' are not read: %s",
                "Люди под заголовком «%s» не прочитаны: %s"),
            notes_excerpt(r->notes, text), why);
        r->others = r->rows == 0 ? OTHERS_IN_SHEET : OTHERS_UP_TO_CLASS;
    }
    return why != NULL;
}

/* ---- remarks in a row ---- */

static bool says_left(const struct people_reading *r, size_t row, size_t column)
{
    const char *text = sheet_spread(r->sheet, row, column);
    int field = r->table->fields[column];
    uint32_t day;
    bool yes;
    if (text[0] == '\0' || (field >= PEOPLE_PARENT && field <= PEOPLE_PARENT_PATRONYMIC)) {
        return false;
    }
    if (field == TABLE_NOT_READ &&
        value_is(r->table->headings[column],
            LEFT_WORDS "|дата выбытия|дата отчисления|дата увольнения|выбытие|куда выбыл*")) {
        const struct value_dates dates = {.near = r->options->today};
        return value_date(text, &dates, &day) != VALUE_DATE_WRONG ? day < r->options->today
            : value_yes_no(text, &yes)                            ? yes
                                                                  : !value_is_none(text);
    }
    return value_has(text, LEFT_WORDS "|уволен|уволена") &&
        !value_has(text, "не|прибыл*|зачислен*|восстановлен*|вернул*");
}

bool people_has_left(struct people_reading *r, size_t row)
{
    for (size_t column = 0; column < r->sheet->rows[row].count; column++) {
        if (says_left(r, row, column)) {
            notes_add(r->notes, NOTE_WARNING, sheet_place(r->sheet, row, column),
                NOTES_IN(r->notes, "%s is left out: this cell says that the person has left",
                    "%s: строка не прочитана. Судя по этой ячейке, человек выбыл"),
                notes_excerpt(r->notes, sheet_spread(r->sheet, row, r->name_column)));
            return true;
        }
    }
    return false;
}

bool people_bars_parent(struct people_reading *r, size_t row, size_t column)
{
    const char *text = sheet_spread(r->sheet, row, column);
    bool is_barred = value_has(text, "прав|правах|родительских|родительские|род|рп") &&
        value_has(text, "лишён*|ограничен*");
    if (is_barred) {
        notes_add(r->notes, NOTE_WARNING, sheet_place(r->sheet, row, column),
            NOTES_IN(r->notes,
                "no parent is read because of the remark '%s', but it ends no access. Name only "
                "those who may read the "
                "diary",
                "Родитель не прочитан из-за пометки «%s», но прежний доступ она не закрывает. "
                "Оставьте только тех, кому можно читать "
                "дневник"),
            notes_excerpt(r->notes, text));
    }
    return is_barred;
}
