#include "documents/import/model/shown.h"

#include "documents/import/model/cell_results.h"
#include "documents/import/model/holdings.h"
#include "documents/import/model/splits.h"

#include <stdlib.h>
#include <string.h>

enum {
    /* Once the preview has this many cells, further tables show only ROWS_SHOWN_AT_LEAST rows. */
    CELLS_SHOWN = 30000,
    ROWS_SHOWN = 100,
    ROWS_SHOWN_AT_LEAST = 3,
    ROWS_SHOWN_IF_ASKED = 2000,
    COLUMNS_SHOWN = 400,
};

static size_t sheet_number(const struct lists *l, const struct found_table *found)
{
    return (size_t)(sheet_whole(found->sheet) - l->book.sheets) + 1;
}

struct shown_table *shown_add(struct lists *l, const struct found_table *found, const char *kind)
{
    struct shown_table *table = job_array(l, 1, sizeof *table);
    *table = (struct shown_table){.found = found, .kind = kind, .corner = ""};
    table->key = job_key(l, "table", sheet_place(found->sheet, found->begin, 0),
        job_format(l, "%zu|%s", sheet_number(l, found), found->heading));
    const char *below = job_answer(l, job_format(l, "below-%zu", sheet_number(l, found)));
    const bool is_among_many = job_answer_is(l, "tables", "skip") ||
        (below != NULL && found->sheet->rows[found->begin].number >= strtoul(below, NULL, 10));
    table->is_left_out = job_answer_is(l, table->key, "skip") ||
        (is_among_many && !job_answer_is(l, table->key, "read"));
    if (table->is_left_out) {
        (void)job_note(l, SECTION_UNREAD, sheet_place(found->sheet, found->begin, SHEET_WHOLE),
            "%s",
            SAY(l, "the table is not read, as you have chosen",
                "Таблица не прочитана по вашему выбору"));
    }
    *(l->last_table != NULL ? &l->last_table->next : &l->tables) = table;
    l->last_table = table;
    return table;
}

/* ---- settings ---- */

const char *shown_answer(struct lists *l, const struct shown_table *table, const char *what)
{
    return job_answer(l, job_format(l, "%s-%s", table->key, what));
}

static bool has_choice(const struct job_choice *choices, const char *value)
{
    while (choices != NULL && strcmp(choices->value, value) != 0) {
        choices = choices->next;
    }
    return choices != NULL;
}

/* Months and weekdays are sorted by their number. Choices with an id are sorted by their text. */
static const char *order_of(const struct job_choice *choice)
{
    return strspn(choice->value, "0123456789") > 2 ? choice->text : choice->value;
}

void shown_offer(struct lists *l, struct job_choice **choices, const char *value, const char *text)
{
    if (has_choice(*choices, value)) {
        return;
    }
    struct job_choice *choice = job_array(l, 1, sizeof *choice);
    *choice = (struct job_choice){.value = value, .text = text};
    while (*choices != NULL && strverscmp(order_of(*choices), order_of(choice)) <= 0) {
        choices = &(*choices)->next;
    }
    choice->next = *choices;
    *choices = choice;
}

static struct job_note *ask(
    struct lists *l, const struct found_table *found, const struct shown_setting *setting)
{
    const struct lookup_key key = LOOKUP_KEY(SHOWN_QUESTION, lookup_text(setting->key), 0);
    struct job_note *note = lookup_first(&l->shown, key);
    if (note == NULL) {
        note = job_note(l, SECTION_QUESTIONS, sheet_place(found->sheet, found->begin, SHEET_WHOLE),
            "%s", setting->question);
        note->input = setting->input;
        for (const struct job_choice *at = setting->choices; at != NULL; at = at->next) {
            job_choice(l, note, at->value, at->text);
        }
        job_choice(l, note, "skip", SAY(l, "leave the table out", "Не загружать эту таблицу"));
        (void)job_ask(l, note, setting->key, setting->otherwise);
        lookup_add(l, &l->shown, key, note);
        return note;
    }
    for (struct job_choice *at = note->choices; at != NULL; at = at->next) {
        if (strcmp(at->value, "skip") == 0) {
            at->text = SAY(l, "leave out all tables with this question",
                "Не загружать все таблицы с этим вопросом");
        }
    }
    return note;
}

const char *shown_settle(struct lists *l, struct shown_table *table, struct shown_setting setting)
{
    setting.key = job_format(l, "%s-%s", table->key, setting.what);
    const char *answer = job_answer(l, setting.key);
    if (setting.note == NULL && answer != NULL &&
        (setting.input != NULL || has_choice(setting.choices, answer))) {
        setting.value = answer;
        setting.is_own = true;
    } else if (setting.note == NULL && answer != NULL) {
        setting.question = job_format(l, SAY(l, "%s: which one?", "%s: выберите"), setting.label);
        setting.note = ask(l, table->found, &setting);
    } else if (setting.note == NULL && setting.value == NULL) {
        setting.key =
            job_key(l, job_format(l, "tables-%s", setting.what), NOWHERE, setting.shared_by);
        setting.note = ask(l, table->found, &setting);
    }
    if (setting.note != NULL) {
        setting.key = setting.note->key;
        setting.value = setting.note->answer;
        setting.is_own = setting.otherwise == NULL || job_answer(l, setting.key) != NULL;
        table->is_left_out |= setting.value != NULL && strcmp(setting.value, "skip") == 0;
    }
    struct shown_setting **end = &table->settings;
    while (*end != NULL) {
        end = &(*end)->next;
    }
    *end = job_array(l, 1, sizeof **end);
    **end = setting;
    return table->is_left_out ? NULL : setting.value;
}

/* Omits the file, which the portal names once. It keeps the sheet, as another may be on screen. */
static const char *place_text(struct lists *l, struct place place)
{
    place.file = NULL;
    place.sheet = l->book.count > 1 ? place.sheet : NULL;
    return notes_place(&l->notes, place);
}

bool shown_finish(struct lists *l, struct shown_table *table, bool has_unclear)
{
    struct markup_count count;
    struct job_choice *choices = NULL;
    const bool is_misunderstood = markup_is_misunderstood(table->found, &count);
    bool is_waiting = !table->is_left_out && is_misunderstood && shown_wait_for_signs(l, table);
    if (!table->is_left_out && !is_waiting && (is_misunderstood || has_unclear)) {
        const char *first = place_text(l, count.first_wrong);
        shown_offer(
            l, &choices, "omit", SAY(l, "import the rest", "Пропустить их, загрузить остальное"));
        (void)shown_settle(l, table,
            (struct shown_setting){"cells", SAY(l, "unclear cells", "Непонятные клетки"),
                .choices = choices,
                .question = is_misunderstood
                    ? job_format(l,
                          SAY(l,
                              "the table seems to be misunderstood: %zu of its %zu values cannot "
                              "be read, first %s. Correct its markup",
                              "Похоже, таблица понята неверно: не читаются %zu из %zu клеток, "
                              "первая из них: %s. Проверьте разметку листа"),
                          count.wrong, count.values, first)
                    : job_format(l,
                          SAY(l, "the subjects and teachers of some cells are not clear, first %s",
                              "В некоторых клетках не понять предмет и учителя. Первая из них: %s"),
                          first),
                .shared_by = job_format(l, "%zu", sheet_number(l, table->found) - 1)});
    }
    for (const struct shown_setting *at = table->settings; at != NULL; at = at->next) {
        is_waiting |= at->value == NULL && !table->is_left_out;
    }
    table->unread = table->is_left_out ? count.filled : count.unread;
    if (table->is_left_out || is_waiting) {
        markup_settle(table->found, is_waiting ? VALUE_WAITING : VALUE_LEFT_OUT);
    }
    return is_waiting;
}

bool shown_skips_unclear(struct lists *l, const struct found_table *found)
{
    const char *sheet = job_format(l, "%zu", sheet_number(l, found) - 1);
    return job_answer_is(l, job_key(l, "tables-cells", NOWHERE, sheet), "skip");
}

const char *shown_question(struct lists *l, const struct shown_table *table, const char *question)
{
    const char *unknown = table->found->unknown;
    return unknown == NULL
        ? question
        : job_format(l,
              SAY(l, "the heading '%s' is not understood: %s", "Заголовок «%s» непонятен. %s"),
              notes_excerpt(&l->notes, unknown), question);
}

static struct job_choice *classes_to_choose(struct lists *l, bool may_be_none)
{
    const struct lookup_key key = LOOKUP_KEY(SHOWN_CLASSES, may_be_none, 0);
    struct job_choice *choices = lookup_first(&l->shown, key);
    if (choices != NULL) {
        return choices;
    }
    if (may_be_none) {
        shown_offer(l, &choices, "-", SAY(l, "no class", "Без класса"));
    }
    for (const struct lookup_item *at = holdings_all(l, KIND(CLASS_FORMED), 0, 0); at != NULL;
         at = at->next) {
        const char *name = holdings_class_name(l, held_event(at->thing)->class_formed->class_id);
        shown_offer(l, &choices, name, name);
    }
    if (choices != NULL) {
        lookup_add(l, &l->shown, key, choices);
    }
    return choices;
}

bool shown_settle_class(
    struct lists *l, struct shown_table *table, struct class_title *title, bool may_be_none)
{
    const struct found_table *found = table->found;
    const struct class_title *above = &found->above.class_title;
    const char *value = title->grade != 0  ? job_format(l, "%u%s", title->grade, title->letter)
        : may_be_none && above->grade == 0 ? "-"
                                           : NULL;
    value = shown_settle(l, table,
        (struct shown_setting){"class", SAY(l, "class", "Класс"), value,
            found->own.class_title.grade != 0, classes_to_choose(l, may_be_none), .input = "class",
            .question =
                shown_question(l, table, SAY(l, "which class is this?", "Какой это класс?")),
            /* A heading like «Прибывшие» may recur below each class, so ask once for each class. */
            .shared_by = found->unknown != NULL && !found->is_first
                ? job_format(l, "%s|%u%s", found->unknown, above->grade, above->letter)
                : table->key});
    *title = (struct class_title){0};
    if (value != NULL && !(may_be_none && strcmp(value, "-") == 0) && !value_class(value, title)) {
        job_fault(l, sheet_place(found->sheet, found->begin, SHEET_WHOLE),
            SAY(l, "the answer '%s' is not a class. Write it as 5А",
                "Ответ «%s» — не класс. Запишите его так: 5А"),
            notes_excerpt(&l->notes, value));
        return false;
    }
    return value != NULL;
}

/* ---- cells ---- */

static struct shown_line *line_of(
    struct lists *l, struct shown_lines *lines, struct lookup_key key, uint64_t order)
{
    struct shown_line *line = lookup_first(&l->shown, key);
    if (line == NULL) {
        line = job_array(l, 1, sizeof *line);
        line->order = order;
        lines->at = job_grow(l, lines->at, lines->count, sizeof *lines->at, &lines->room);
        lines->at[lines->count++] = line;
        lookup_add(l, &l->shown, key, line);
    }
    return line;
}

struct shown_line *shown_row(struct lists *l, struct shown_table *table, uint64_t key)
{
    return line_of(
        l, &table->rows, LOOKUP_KEY(SHOWN_ROW, (uintptr_t)table, key), table->rows.count);
}

struct shown_line *shown_column(struct lists *l, struct shown_table *table, uint64_t key)
{
    return line_of(l, &table->columns, LOOKUP_KEY(SHOWN_COLUMN, (uintptr_t)table, key), key);
}

struct shown_cell *shown_put(
    struct lists *l, struct shown_line *row, const struct shown_line *column, const char *text)
{
    struct shown_cell *cell = job_array(l, 1, sizeof *cell);
    *cell = (struct shown_cell){column, text, .next = row->cells};
    row->cells = cell;
    return cell;
}

/* ---- JSON ---- Each value is attached to l->json before a longjmp() can leak it. */

json_t *shown_append(struct lists *l, json_t *array, json_t *value)
{
    if (json_array_append_new(array, value) != 0) {
        longjmp(l->escape, 1);
    }
    return value;
}

/* Drops the bytes that are not UTF-8, which the name of a file may have. */
static const char *clean(struct lists *l, const char *text)
{
    return notes_format(&l->notes, "%s", text != NULL ? text : "");
}

static int compare_lines(const void *left, const void *right)
{
    const uint64_t a = (*(struct shown_line *const *)left)->order;
    const uint64_t b = (*(struct shown_line *const *)right)->order;
    return (a > b) - (a < b);
}

static void sort_lines(struct shown_lines *lines)
{
    if (lines->count > 0) {
        qsort(lines->at, lines->count, sizeof *lines->at, compare_lines);
    }
    for (size_t i = 0; i < lines->count; i++) {
        lines->at[i]->number = i;
    }
}

static void describe_row(struct lists *l, json_t *cells, const struct shown_line *row, size_t width)
{
    const char *texts[COLUMNS_SHOWN] = {0};
    for (const struct shown_cell *cell = row->cells; cell != NULL; cell = cell->next) {
        if (cell->column->number < width) {
            const char **text = &texts[cell->column->number];
            const char *own = cell->is_left_out
                ? notes_format(&l->notes, SAY(l, "%s (left out)", "%s (не запишем)"), cell->text)
                : cell->text;
            *text = *text == NULL ? own : notes_format(&l->notes, "%s / %.300s", own, *text);
        }
    }
    (void)shown_append(l, cells, json_string(row->label));
    for (size_t i = 0; i < width; i++) {
        (void)shown_append(l, cells, json_string(texts[i] != NULL ? texts[i] : ""));
    }
}

static size_t describe_cells(
    struct lists *l, json_t *object, struct shown_table *table, size_t rows)
{
    const size_t width =
        table->columns.count < COLUMNS_SHOWN ? table->columns.count : COLUMNS_SHOWN;
    json_t *head = json_object_get(object, "head");
    sort_lines(&table->columns);
    sort_lines(&table->rows);
    rows = rows < table->rows.count ? rows : table->rows.count;
    (void)shown_append(l, head, json_string(table->corner));
    for (size_t i = 0; i < width; i++) {
        (void)shown_append(l, head, json_string(table->columns.at[i]->label));
    }
    for (size_t i = 0; i < rows; i++) {
        describe_row(l, shown_append(l, json_object_get(object, "rows"), json_array()),
            table->rows.at[i], width);
    }
    return rows * (width + 1);
}

/* Adds the table's counts to `object`. It counts cells, or rows in a list of people. */
static void describe_counts(struct lists *l, json_t *object, const struct shown_table *table)
{
    size_t read = 0;
    size_t left_out = 0;
    for (size_t i = 0; i < table->rows.count; i++) {
        for (const struct shown_cell *at = table->rows.at[i]->cells; at != NULL; at = at->next) {
            read++;
            left_out += at->is_left_out;
        }
    }
    read = strcmp(table->kind, "people") == 0 ? table->rows.count : read;
    const size_t recorded = table->is_left_out ? 0 : read - left_out;
    const size_t all = read + table->unread;
    (void)json_object_set_new(object, "tally",
        json_pack("{s:I, s:I, s:I}", "file", (json_int_t)all, "recorded", (json_int_t)recorded,
            "left_out", (json_int_t)(all - recorded)));
    for (size_t i = 0; i < SHOWN_COUNTS_MAX && table->counts[i].what != NULL; i++) {
        (void)json_object_set_new(json_object_get(object, "counts"), table->counts[i].what,
            json_integer((json_int_t)table->counts[i].count));
    }
    (void)json_object_set_new(object, "summary", json_string(clean(l, table->summary)));
}

/* Returns the list's index in "choices". Hundreds of tables may share it, so it is written once. */
static json_int_t describe_choices(struct lists *l, const struct job_choice *choices)
{
    const struct lookup_key key = LOOKUP_KEY(SHOWN_CHOICES, (uintptr_t)choices, 0);
    json_t *lists = json_object_get(l->json, "choices");
    size_t *number = lookup_first(&l->shown, key);
    if (number == NULL) {
        number = job_array(l, 1, sizeof *number);
        *number = json_array_size(lists);
        lookup_add(l, &l->shown, key, number);
        json_t *list = shown_append(l, lists, json_array());
        for (const struct job_choice *at = choices; at != NULL; at = at->next) {
            (void)shown_append(
                l, list, json_pack("{s:s, s:s}", "value", at->value, "text", at->text));
        }
    }
    return (json_int_t)*number;
}

static void describe_setting(struct lists *l, json_t *settings, const struct shown_setting *setting)
{
    const struct job_note *note = setting->note;
    const json_int_t choices = describe_choices(l, note != NULL ? note->choices : setting->choices);
    const char *state = setting->value == NULL ? "unknown" : setting->is_own ? "known" : "guessed";
    (void)shown_append(l, settings,
        json_pack("{s:s, s:s, s:s, s:s, s:s*, s:s*, s:s*, s:I}", "what", setting->what, "label",
            setting->label, "key", setting->key, "state", state, "value", setting->value,
            "question", note != NULL ? note->text : NULL, "input", setting->input, "choices",
            choices));
}

/* Lists the keys of the questions about single rows of the table, such as an unknown pupil. */
static void describe_questions(struct lists *l, json_t *keys, const struct found_table *found)
{
    const struct place first = sheet_place(found->sheet, found->begin, 0);
    for (const struct job_note *note = l->sections[SECTION_QUESTIONS].first; note != NULL;
         note = note->next) {
        const struct place at = note->place;
        if (at.file == first.file && at.sheet == first.sheet && at.row >= first.row &&
            at.row <= found->sheet->rows[found->end - 1].number && note->key != NULL &&
            strncmp(note->key, "marks-of-", strlen("marks-of-")) == 0) {
            (void)shown_append(l, keys, json_string(note->key));
        }
    }
}

/* Adds to the view of a sheet what each of its values will be recorded as. */
static void describe_records(struct lists *l, json_t *view, const struct shown_table *table)
{
    const json_t *rows = json_object_get(view, "rows");
    const json_int_t first = json_integer_value(json_object_get(json_array_get(rows, 0), "number"));
    const json_int_t end = json_integer_value(json_object_get(view, "next_row"));
    for (const struct shown_text *at = table->texts; at != NULL; at = at->next) {
        if (at->place.row >= first && (end == 0 || at->place.row < end)) {
            (void)shown_append(l, json_object_get(view, "splits"),
                json_pack("{s:I, s:I, s:s, s:s, s:s}", "row", (json_int_t)at->place.row, "column",
                    (json_int_t)at->place.column, "key", at->split->key, "text", at->split->text,
                    "parts", at->split->parts));
        }
    }
    for (size_t i = 0; i < table->rows.count; i++) {
        for (const struct shown_cell *at = table->rows.at[i]->cells; at != NULL; at = at->next) {
            if (at->place.row >= first && (end == 0 || at->place.row < end)) {
                (void)shown_append(l, json_object_get(view, "records"),
                    json_pack("{s:I, s:I, s:s, s:s, s:s, s:b}", "row", (json_int_t)at->place.row,
                        "column", (json_int_t)at->place.column, "table", table->key, "where",
                        notes_format(
                            &l->notes, "%s, %s", table->rows.at[i]->label, at->column->label),
                        "text", at->text, "left_out", at->is_left_out));
            }
        }
    }
}

void shown_describe(struct lists *l)
{
    const char *wanted = job_answer(l, "show");
    size_t cells = 0;
    json_decref(l->json);
    l->json = json_pack("{s:[], s:[], s:o}", "tables", "choices", "markup",
        markups_describe(&l->markups, &l->book, &l->notes));
    json_t *view = json_object_get(json_object_get(l->json, "markup"), "view");
    cell_results_describe(l, view);
    for (struct shown_table *table = l->tables; table != NULL; table = table->next) {
        const struct found_table *found = table->found;
        const struct place place = sheet_place(found->sheet, found->begin, SHEET_WHOLE);
        const char *where = notes_place(&l->notes, (struct place){place.file, place.sheet, 0, 0});
        json_t *object = shown_append(l, json_object_get(l->json, "tables"),
            json_pack("{s:s, s:s, s:I, s:s, s:I, s:I, s:s, s:b, s:{}, s:[], s:[], s:[], s:[], s:I}",
                "key", table->key, "kind", table->kind, "sheet", (json_int_t)sheet_number(l, found),
                "where", clean(l, where), "first_row", (json_int_t)place.row, "last_row",
                (json_int_t)found->sheet->rows[found->end - 1].number, "heading", found->heading,
                "left_out", table->is_left_out, "counts", "settings", "questions", "head", "rows",
                "row_count", (json_int_t)table->rows.count));
        describe_counts(l, object, table);
        for (const struct shown_setting *at = table->settings; at != NULL; at = at->next) {
            describe_setting(l, json_object_get(object, "settings"), at);
        }
        describe_questions(l, json_object_get(object, "questions"), found);
        if (json_integer_value(json_object_get(view, "sheet")) ==
            (json_int_t)sheet_number(l, found)) {
            describe_records(l, view, table);
        }
        cells += describe_cells(l, object, table,
            wanted != NULL && strcmp(wanted, table->key) == 0 ? ROWS_SHOWN_IF_ASKED
                : cells < CELLS_SHOWN                         ? ROWS_SHOWN
                                                              : ROWS_SHOWN_AT_LEAST);
    }
}
