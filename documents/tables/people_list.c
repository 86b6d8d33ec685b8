#include "documents/tables/people_list.h"

#include "documents/tables/people_private.h"
#include "proto/words/fold.h"
#include "proto/words/words.h"

#include <stdio.h>
#include <string.h>

enum { HASHES = 1 << 14, ALIKE_MAX = 64 };

/* ---- titles and totals ---- */

/* Compares the title's class with the sheet's name, as sheets are often copied with the title. */
static void check_title(struct people_reading *r, size_t row)
{
    struct class_title named;
    const struct class_title *title = &r->class_title;
    if (value_class(r->sheet->title, &named) && named.letter[0] != '\0' &&
        strlen(named.letter) <= 2 && named.letter[0] != '-' &&
        (named.grade != title->grade || strcmp(named.letter, title->letter) != 0)) {
        notes_add(r->notes, NOTE_WARNING, sheet_place(r->sheet, row, SHEET_WHOLE),
            NOTES_IN(r->notes,
                "the list is called '%s', but this title says %u%s. The title is used",
                "Список называется «%s», а в заголовке стоит %u%s. Прочитано по заголовку"),
            notes_excerpt(r->notes, r->sheet->title), title->grade, title->letter);
    }
}

/* A total such as «Итого: 145» shows whether a row was lost. */
static void check_total(struct people_reading *r, size_t row)
{
    const char *text = finder_row_text(r->sheet, row, r->notes);
    char word[VALUE_WORD_SIZE];
    unsigned total = 0;
    size_t numbers = 0;
    for (const char *at = text; value_next_word(&at, word);) {
        numbers += value_number(word, &total);
    }
    if (numbers == 1 && r->rows_since_total > 0 && total != r->rows &&
        total != r->rows_since_total && !value_has(text, "мальчик*|девоч*|них|числе")) {
        notes_add(r->notes, NOTE_WARNING, sheet_place(r->sheet, row, SHEET_WHOLE),
            NOTES_IN(r->notes, "the total is %u, but the list above it has %zu people",
                "В итоге стоит %u, а людей в списке над ним: %zu"),
            total, r->rows_since_total);
    }
    r->rows_since_total = 0;
}

/* ---- the cells of a row ---- */

bool people_read_class(
    struct notes *notes, const char *text, struct place place, struct class_title *title)
{
    if (value_class_cell(text, title)) {
        return true;
    }
    notes_add(notes, NOTE_FAULT, place,
        NOTES_IN(
            notes, "'%s' is not a class. Write it as 5А", "«%s» — не класс. Запишите его так: 5А"),
        notes_excerpt(notes, text));
    return false;
}

const char *people_next_piece(const char *text, const char *separators, char piece[PIECE_SIZE])
{
    text += strspn(text, " ");
    size_t size = strcspn(text, separators);
    (void)snprintf(piece, PIECE_SIZE, "%.*s", (int)(size < PIECE_SIZE ? size : PIECE_SIZE), text);
    return text[size] != '\0' ? text + size + 1 : NULL;
}

/* Parses roles such as «Завуч, учитель химии». A piece may be no role: «Учитель физики, химии». */
static uint32_t roles_of(const char *text)
{
    char piece[PIECE_SIZE];
    uint32_t roles = 0;
    while (text != NULL) {
        Zhurnal__V1__Role role;
        text = people_next_piece(text, ",;/\n", piece);
        roles |= value_role(piece, &role) ? 1U << role : 0;
    }
    return roles;
}

static bool read_roles(struct people_reading *r, size_t row, struct listed_person *person)
{
    size_t column = table_column(r->table, PEOPLE_ROLE);
    const char *text = sheet_lines(r->sheet, row, column);
    person->roles = value_is_none(text) ? r->roles : roles_of(text);
    if (person->roles == 0) {
        notes_add(r->notes, NOTE_WARNING, sheet_place(r->sheet, row, column),
            NOTES_IN(r->notes,
                "%s is left out: the journal has no role '%s'. It has pupil, parent, teacher, "
                "deputy, secretary and head",
                "%s: строка не прочитана, в журнале нет роли «%s». Есть ученик, родитель, "
                "учитель, завуч, секретарь и директор"),
            person_name_text(r->notes, &person->name),
            notes_excerpt(r->notes, sheet_spread(r->sheet, row, column)));
    }
    return person->roles != 0;
}

static bool read_class_of(
    struct people_reading *r, size_t row, const char *text, struct listed_person *person)
{
    const char *leads = table_text(r->table, row, PEOPLE_LEADS);
    const char *letter = table_text(r->table, row, PEOPLE_LETTER);
    struct place place = table_place(r->table, row, PEOPLE_CLASS);
    if (person->roles != ROLE_BIT(PUPIL) && !value_is_none(leads)) {
        person->roles |= ROLE_BIT(CLASS_TEACHER);
        return people_read_class(
            r->notes, leads, table_place(r->table, row, PEOPLE_LEADS), &person->class_title);
    }
    if ((person->roles & ROLE_BIT(CLASS_TEACHER)) != 0 && value_is_none(text)) {
        (void)value_class_within(table_text(r->table, row, PEOPLE_ROLE), &person->class_title);
        return true;
    }
    if ((person->roles & (ROLE_BIT(PUPIL) | ROLE_BIT(CLASS_TEACHER))) == 0) {
        if (!value_is_none(text)) {
            notes_add(r->notes, NOTE_NOT_READ, place, "%s",
                NOTES_IN(r->notes,
                    "the class is not read: this is neither a pupil nor a class teacher",
                    "Класс не прочитан: это не ученик и не классный руководитель"));
        }
        return true;
    }
    if (value_is_none(text)) {
        person->class_title = r->class_title;
        return true;
    }
    if (!value_is_none(letter)) {
        text = notes_format(r->notes, "%s %s", text, letter);
    }
    if (!people_read_class(r->notes, text, place, &person->class_title)) {
        return false;
    }
    if (person->class_title.letter[0] == '\0' &&
        person->class_title.grade == r->class_title.grade) {
        person->class_title = r->class_title;
    }
    r->class_title = r->carries_class ? person->class_title : r->class_title;
    return true;
}

/* ---- people ---- */

static size_t hash_of(const struct person_name *name)
{
    char folded[FOLD_SIZE];
    size_t hash = 0;
    for (int part = 0; part < 2; part++) {
        for (const char *at = fold_name(part == 0 ? name->surname : name->given, folded);
             *at != '\0'; at++) {
            hash = hash * 31 + (uint8_t)*at;
        }
    }
    return hash % HASHES;
}

/* Whether the two rows are one pupil who is listed again to add a parent. Within one sheet only a
 * date of birth distinguishes that from a namesake. */
static bool is_named_again(const struct listed_person *a, const struct listed_person *b)
{
    bool is_same_sheet = a->place.file == b->place.file && a->place.sheet == b->place.sheet;
    bool has_both_days = a->born != 0 && b->born != 0;
    bool has_both_classes = a->class_title.grade != 0 && b->class_title.grade != 0;
    return a->roles == ROLE_BIT(PUPIL) && b->roles == a->roles &&
        a->parent_count + b->parent_count > 0 &&
        (has_both_days ? a->born == b->born : !is_same_sheet && has_both_classes) &&
        (a->id[0] == '\0' || b->id[0] == '\0' || strcmp(a->id, b->id) == 0) &&
        (!has_both_classes ||
            (a->class_title.grade == b->class_title.grade &&
                strcmp(a->class_title.letter, b->class_title.letter) == 0)) &&
        people_is_same_name(&a->name, &b->name);
}

static void add_person(struct people_reading *r, struct listed_person *person)
{
    struct people_list *list = r->list;
    size_t *head = &list->by_hash[hash_of(&person->name)];
    size_t same = 0;
    size_t same_count = 0;
    for (size_t at = *head, steps = 0; at != 0 && steps < ALIKE_MAX;
         at = list->at[at - 1].earlier, steps++) {
        if (is_named_again(&list->at[at - 1], person)) {
            same = at;
            same_count++;
        }
    }
    if (same_count == 1) {
        struct listed_person *known = &list->at[same - 1];
        people_take_over(r, known, person);
        known->born_place = known->born != 0 ? known->born_place : person->born_place;
        known->born = known->born != 0 ? known->born : person->born;
        known->class_title =
            known->class_title.grade != 0 ? known->class_title : person->class_title;
        r->last = same;
        return;
    }
    struct listed_person *at =
        arena_grow(r->notes->arena, list->at, list->count, sizeof *at, &list->room);
    if (at != NULL) {
        person->earlier = *head;
        list->at = at;
        at[list->count++] = *person;
        *head = list->count;
        r->last = list->count;
    }
}

/* A row that has only a parent belongs to the pupil above it. */
static bool continues_pupil(const struct people_reading *r, size_t row)
{
    for (size_t column = 0; column < r->sheet->rows[row].count; column++) {
        int field = r->table->fields[column];
        bool is_of_parent = field >= PEOPLE_PARENT && field <= PEOPLE_PHONE;
        if (!is_of_parent && (field != TABLE_NOT_READ || column < r->name_column) &&
            sheet_text(r->sheet, row, column)[0] != '\0') {
            return false;
        }
    }
    return r->last != 0 && r->sheet->rows[row - 1].number + 1 == r->sheet->rows[row].number;
}

static void read_row(struct people_reading *r, size_t row)
{
    const struct table *table = r->table;
    if (continues_pupil(r, row)) {
        struct listed_person *above = &r->list->at[r->last - 1];
        if (sheet_spread(r->sheet, row, r->name_column)[0] == '\0') {
            notes_add(r->notes, NOTE_WARNING, sheet_place(r->sheet, row, SHEET_WHOLE),
                NOTES_IN(r->notes,
                    "the row names no pupil, so its parent is read as that of %s above it",
                    "В строке нет ученика, поэтому родитель отнесён к ученику выше: %s"),
                person_name_text(r->notes, &above->name));
        }
        people_read_parents(r, row, above);
        return;
    }
    const char *born = table_text(table, row, PEOPLE_BORN);
    const char *class_text = table_text(table, row, PEOPLE_CLASS);
    const char *name =
        people_cut_line(r, sheet_spread(r->sheet, row, r->name_column), &born, &class_text);
    struct listed_person person = {.place = sheet_place(r->sheet, row, r->name_column),
        .id = table_text(table, row, PEOPLE_ID),
        .born_place = table_place(table, row, PEOPLE_BORN)};
    size_t faults = r->notes->counts[NOTE_FAULT];
    r->last = 0;
    r->rows++;
    r->rows_since_total++;
    if (!people_read_name(r, row, name, &person.name) || !read_roles(r, row, &person)) {
        return;
    }
    person.born = value_date_at(born, &r->dates, person.born_place, r->notes);
    (void)read_class_of(r, row, class_text, &person);
    people_read_parents(r, row, &person);
    people_read_groups(r, row, &person);
    if (r->notes->counts[NOTE_FAULT] == faults) {
        add_person(r, &person);
    }
}

/* ---- a sheet ---- */

static struct value_dates learn_dates(const struct table *table, uint32_t today)
{
    /* Nobody is born in the years ahead, so "30" is 1930. */
    struct value_dates dates = {.near = today > 100000 ? today - 100000 : 0};
    size_t column = table_column(table, PEOPLE_BORN);
    for (size_t row = table->begin; row < table->end && column != SHEET_WHOLE; row++) {
        value_dates_learn(&dates, sheet_text(table->sheet, row, column));
    }
    return dates;
}

/* Whether each class is named once, in the row of its first pupil, and most cells are empty. */
static bool carries_class(const struct people_reading *r)
{
    size_t column = table_column(r->table, PEOPLE_CLASS);
    const char *last = NULL;
    size_t rows = 0;
    size_t filled = 0;
    for (size_t row = r->table->begin; row < r->table->end && column != SHEET_WHOLE; row++) {
        const char *text = sheet_spread(r->sheet, row, column);
        if (r->table->kinds[row] != TABLE_DATA) {
            continue;
        }
        if (last == NULL ? text[0] == '\0' : strcmp(text, last) == 0) {
            return false;
        }
        last = text[0] != '\0' ? text : last;
        filled += text[0] != '\0';
        rows++;
    }
    return filled > 0 && 2 * filled <= rows;
}

/* Returns false if the table is left out. */
static bool begin_table(struct people_reading *r, const struct found_table *found)
{
    bool needs_class = false;
    for (size_t row = found->begin; row < found->end && !r->carries_class; row++) {
        needs_class |= found->kinds[row] == TABLE_DATA &&
            value_is_none(table_text(r->table, row, PEOPLE_CLASS));
    }
    if (!r->carries_class || found->own.class_title.grade != 0 || r->rows == 0) {
        r->class_title = found->facts.class_title;
    }
    if (found->is_first && found->own.class_title.grade != 0 && found->begin < found->header) {
        check_title(r, found->begin);
    }
    needs_class = needs_class && r->roles == ROLE_BIT(PUPIL);
    return r->options->settle == NULL ||
        r->options->settle(r->options->arg, found, needs_class ? &r->class_title : NULL);
}

/* A total follows the last row of its table. */
static void read_table(struct people_reading *r, const struct found_table *found)
{
    r->roles = r->of_rows[found->end - 1].roles;
    const bool is_read = begin_table(r, found);
    for (size_t row = found->begin; row < r->table->end && r->notes->arena->status == STATUS_OK &&
         (row < found->end || found->kinds[row] != TABLE_DATA);
         row++) {
        r->roles = r->of_rows[row].roles;
        if (found->kinds[row] == TABLE_DATA && is_read) {
            read_row(r, row);
            continue;
        }
        r->last = 0;
        r->table->kinds[row] = found->kinds[row] == TABLE_DATA ? TABLE_OTHER : r->table->kinds[row];
        if (found->kinds[row] == TABLE_TOTAL) {
            check_total(r, row);
        }
    }
}

/* Whether the table, like «ФИО | Подпись», only names the people who sign another list. */
static bool has_signatures(const struct table *table, const struct header *header)
{
    bool is_signed = false;
    for (size_t column = 0; column < table->sheet->width; column++) {
        if (table->fields[column] > PEOPLE_PATRONYMIC && table->fields[column] != PEOPLE_ROLE) {
            return false;
        }
        is_signed |= value_is(table->headings[column], "подпись");
    }
    return is_signed && (header->rows_begin > 0 || header->next != NULL);
}

/* `arg` is a people_reading with the state that all lists of the sheet share. Its `next` is the
 * first list, and its `before` the last one so far. */
static void read_header(void *arg, struct header *header)
{
    struct people_reading *all = arg;
    struct arena *arena = all->notes->arena;
    const struct sheet *sheet = header->sheet;
    struct people_reading *r = arena_alloc(arena, sizeof *r);
    struct table *table = arena_alloc(arena, sizeof *table);
    if (header->rows_begin == 0) {
        all->shown = arena_alloc(arena, (sheet->row_count + 1) * sizeof *all->shown);
        all->of_rows = arena_alloc(arena, (sheet->row_count + 1) * sizeof *r->of_rows);
    }
    if (r == NULL || table == NULL || all->shown == NULL || all->of_rows == NULL ||
        !table_of_header(table, header, &people_form, all->options->finder.choices, all->notes)) {
        return;
    }
    /* Copy one row more: the kind of the next header's first row is needed too. */
    memcpy(all->shown + table->begin, header->kinds + table->begin,
        (table->end - table->begin + 1) * sizeof *all->shown);
    table->kinds = all->shown;
    people_columns_settle(table, all->notes);
    *r = *all;
    r->table = table;
    r->sheet = sheet;
    r->name_column = people_name_column(table);
    r->next = NULL;
    *(all->before != NULL ? &all->before->next : &all->next) = r;
    header->columns = all->before = r;
    if (r->name_column == SHEET_WHOLE) {
        notes_add(r->notes, NOTE_NOT_READ,
            sheet_place(sheet, header->rows_begin > 0 ? header->begin : SHEET_WHOLE, SHEET_WHOLE),
            "%s",
            NOTES_IN(r->notes,
                "not read: no column has the names of people. Call one «ФИО» or \"Name\"",
                "Не прочитано: нет столбца с именами. Назовите его «ФИО»"));
        return;
    }
    r->dates = learn_dates(table, r->options->today);
    r->carries_class = carries_class(r);
    if (r->carries_class) {
        notes_add(r->notes, NOTE_WARNING, table_place(table, SHEET_WHOLE, PEOPLE_CLASS), "%s",
            NOTES_IN(r->notes, "an empty cell of this column is read as the class above it",
                "Пустая ячейка этого столбца прочитана как класс, который стоит над ней"));
    }
    r->signs = has_signatures(table, header);
    people_sort_rows(r, header->kinds);
}

void people_list_read(struct people_list *list, const struct sheet *sheet,
    const struct people_options *options, struct notes *notes)
{
    struct people_reading all = {.list = list, .options = options, .notes = notes};
    const struct table_kind kind = {.form = &people_form, .read = read_header, .arg = &all};
    struct found_tables found = {0};
    if (list->by_hash == NULL) {
        list->by_hash = arena_alloc(notes->arena, HASHES * sizeof *list->by_hash);
    }
    if (list->by_hash == NULL || !table_wants(options->finder.choices, sheet, notes)) {
        return;
    }
    (void)finder_find(&found, sheet, &kind, &options->finder, notes);
    for (size_t i = 0; i < found.count; i++) {
        struct people_reading *r = found.at[i].head->columns;
        if (r != NULL && r->name_column != SHEET_WHOLE) {
            read_table(r, &found.at[i]);
        }
    }
    for (const struct people_reading *r = all.next; r != NULL; r = r->next) {
        if (r->name_column != SHEET_WHOLE) {
            table_report(r->table, notes);
        }
    }
    struct table *tables = arena_grow(
        notes->arena, list->tables, list->table_count, sizeof *tables, &list->table_room);
    list->tables = tables != NULL ? tables : list->tables;
    if (tables != NULL && all.next != NULL) {
        tables[list->table_count++] = *all.next->table;
    }
}

const char *people_list_shown(const struct table *table, size_t row, size_t column,
    const struct people_options *options, struct notes *notes)
{
    const char *text = sheet_spread(table->sheet, row, column);
    int field = column < table->sheet->width ? table->fields[column] : TABLE_NOT_READ;
    struct person_name name;
    struct class_title title;
    char written[WORDS_SIZE];
    uint32_t day;
    if (field == TABLE_NOT_READ || table->kinds[row] != TABLE_DATA || value_is_none(text)) {
        return "";
    }
    if (field == PEOPLE_BORN) {
        /* Only a date with slashes needs the whole column. */
        struct value_dates dates = {.near = options->today > 100000 ? options->today - 100000 : 0};
        if (value_date(text, &dates, &day) == VALUE_DATE_AMBIGUOUS) {
            dates = learn_dates(table, options->today);
        }
        return value_date(text, &dates, &day) == VALUE_DATE_OK
            ? notes_format(notes, "%s", words_date(day, written))
            : "";
    }
    if (field == PEOPLE_CLASS || field == PEOPLE_LEADS) {
        return value_class(text, &title) ? notes_format(notes, "%u%s", title.grade, title.letter)
                                         : "";
    }
    if (field != PEOPLE_NAME && field != PEOPLE_GIVEN_FIRST) {
        if (field > PEOPLE_PATRONYMIC &&
            (field < PEOPLE_PARENT || field > PEOPLE_PARENT_PATRONYMIC)) {
            return text;
        }
        bool is_read = person_name_join(notes->arena, text, "x", "", &name) != PERSON_NAME_NONE;
        return is_read ? name.surname : text;
    }
    if (people_split_name(notes, field, text, &name) >= PERSON_NAME_ONE_WORD) {
        return "";
    }
    return notes_format(notes, "%s · %s%s%s", name.surname, name.given,
        name.patronymic[0] != '\0' ? " " : "", name.patronymic);
}
