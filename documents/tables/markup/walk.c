#include "documents/tables/markup/walk.h"

#include <string.h>

typedef struct walk_heading **by_role[MARKUP_ROLE_COUNT];

/* ---- which heading applies ---- */

static bool has_text(const struct walk_heading *heading)
{
    return heading != NULL && heading->text[0] != '\0';
}

/* Whether `other` overrides `heading`, which reaches this column only across empty cells. The user
 * must have marked `other`, and it must be nearer: in the row, or further right in the header. */
static bool gives_way(const struct walk *walk, const struct walk_heading *heading,
    const struct walk_heading *other, size_t column)
{
    return heading != NULL && other != NULL && has_text(other) &&
        markup_cell(walk->sheet, other->row, other->column)->is_pointed &&
        (heading->is_band || markup_role_at(walk->sheet, heading->row, column) != heading->role) &&
        (other->is_above ? other->table == heading->table && !other->is_band &&
                    other->column > heading->column
                         : other->column < column);
}

struct walk_heading *walk_heading(const struct walk *walk, markup_role role, size_t column)
{
    struct walk_heading *above = walk->above[role] != NULL ? walk->above[role][column] : NULL;
    struct walk_heading *within = walk->within[role] != NULL ? walk->within[role][column] : NULL;
    if (within != NULL &&
        (within->table != walk->table ||
            (!within->is_above && within->last_row != walk->row &&
                markup_role_is(role, MARKUP_DETAIL)))) {
        within = NULL;
    }
    if (gives_way(walk, above, within, column) ||
        (role == AS_DAY && walk->above[AS_PERIOD] != NULL &&
            gives_way(walk, above, walk->above[AS_PERIOD][column], column))) {
        above = NULL;
    }
    /* A heading above the column wins over one that the row has for all its columns. */
    const bool is_over = has_text(above) &&
        (within == NULL ||
            (!within->is_above && (above->column > within->column || within->column > column)));
    return is_over ? above : has_text(within) ? within : NULL;
}

const char *walk_text(const struct walk *walk, markup_role role, size_t column)
{
    const struct walk_heading *heading = walk_heading(walk, role, column);
    return heading != NULL ? heading->text : "";
}

struct place walk_place(const struct walk *walk, const struct walk_heading *heading)
{
    return sheet_place(walk->sheet, heading->row, heading->column);
}

bool walk_has_value(const struct walk *walk, size_t column)
{
    const struct markup_cell *cell = markup_cell(walk->sheet, walk->row, column);
    return cell->role == AS_VALUE && cell->state != VALUE_WAITING;
}

void walk_settle(const struct walk *walk, size_t column, uint8_t state)
{
    markup_cell(walk->sheet, walk->row, column)->state = state;
}

bool walk_has_role(const struct walk *walk, markup_role role)
{
    const struct sheet *sheet = walk->sheet;
    bool has = false;
    for (size_t column = 0; walk->above[role] != NULL && column < sheet->width; column++) {
        has |= has_text(walk->above[role][column]);
    }
    for (size_t row = walk->table->begin; row < walk->table->end && !has; row++) {
        for (size_t column = 0; column < sheet->width; column++) {
            has |= markup_role_at(sheet, row, column) == role &&
                markup_text(sheet, row, column)[0] != '\0';
        }
    }
    return has;
}

/* ---- taking the headings of a row ---- */

struct row_shape {
    size_t first_value, last_value; /* Columns with values. SHEET_WHOLE and 0 if there are none. */
    bool is_band;                   /* It has one heading and nothing else. */
    bool has_narrow;
};

static struct row_shape shape_of(const struct sheet *sheet, size_t row)
{
    struct row_shape shape = {.first_value = SHEET_WHOLE};
    size_t first;
    shape.is_band = table_filled(sheet, row, &first) == 1;
    for (size_t column = sheet->width; column-- > 0;) {
        const markup_role role = markup_role_at(sheet, row, column);
        if (role == AS_VALUE) {
            shape.last_value = shape.first_value == SHEET_WHOLE ? column : shape.last_value;
            shape.first_value = column;
        }
        shape.is_band &= role == AS_NONE || role == markup_role_at(sheet, row, first);
        shape.has_narrow |= markup_role_is(role, MARKUP_NARROW);
    }
    return shape;
}

/* Returns the column in which the heading ends. A merged cell and its copies count as one. */
static size_t end_of(const struct walk *walk, size_t row, size_t column, bool is_narrow)
{
    const struct sheet *sheet = walk->sheet;
    const markup_role role = markup_role_at(sheet, row, column);
    const char *text = markup_text(sheet, row, column);
    const bool is_below_header = row > 0 && walk->table->kinds[row - 1] == TABLE_HEADER;
    size_t end = column + 1;
    for (; end < sheet->width; end++) {
        const markup_role next = markup_role_at(sheet, row, end);
        if (next == role && markup_text(sheet, row, end) == text &&
            (end == column + 1 || markup_role_at(sheet, row, end - 1) == role) &&
            sheet_text(sheet, row, end)[0] == '\0') {
            continue;
        }
        if (next == role ||
            (is_narrow &&
                (next != AS_NONE || sheet_spread(sheet, row, end)[0] != '\0' ||
                    (is_below_header && sheet_text(sheet, row - 1, end)[0] != '\0' &&
                        markup_role_at(sheet, row - 1, end) != AS_NONE && role != AS_MONTH)))) {
            break;
        }
    }
    return end;
}

static struct walk_heading *heading_at(
    const struct walk *walk, struct walk_heading *last, size_t row, size_t column)
{
    const struct sheet *sheet = walk->sheet;
    const char *text = markup_text(sheet, row, column);
    if (last != NULL && last->table == walk->table && last->text == text &&
        last->column == column && sheet_text(sheet, row, column)[0] == '\0') {
        last->last_row = row;
        return last;
    }
    const bool is_struck = markup_cell(sheet, row, column)->state == HEADING_STRUCK;
    struct walk_heading *heading = arena_alloc(walk->notes->arena, sizeof *heading);
    if (heading != NULL) {
        *heading = (struct walk_heading){markup_role_at(sheet, row, column), text, row, row, column,
            .is_above = walk->table->kinds[row] != TABLE_DATA, .table = walk->table,
            .is_checked = is_struck, .is_of_role = is_struck,
            .gives = is_struck ? AS_NONE : AS_VALUE};
    }
    return heading;
}

/* Stores the row's headings for the columns to their right. A heading that is alone in its row, or
 * after the values, applies to the whole row, except columns that have their own in the same
 * header. A detail (such as a room) between two values belongs to the value before it. */
static void take_row(struct walk *walk, by_role headings, size_t row, struct row_shape shape)
{
    const struct sheet *sheet = walk->sheet;
    const bool is_data = walk->table->kinds[row] == TABLE_DATA;
    size_t ends[MARKUP_ROLE_COUNT] = {0};
    for (size_t column = 0; column < sheet->width; column++) {
        const markup_role role = markup_role_at(sheet, row, column);
        const bool is_detail = markup_role_is(role, MARKUP_DETAIL) || role == AS_TEACHER;
        if (role < AS_CLASS || column < ends[role] ||
            (is_detail && column > shape.first_value && column < shape.last_value)) {
            continue;
        }
        if (headings[role] == NULL) {
            headings[role] = arena_alloc(walk->notes->arena, sheet->width * sizeof *headings[role]);
        }
        if (headings[role] == NULL) {
            return;
        }
        struct walk_heading *heading = heading_at(walk, headings[role][column], row, column);
        const bool is_of_row = is_data
            ? column > shape.first_value && (column > shape.last_value || role >= AS_PUPIL)
            : shape.is_band;
        if (heading != NULL) {
            heading->is_band = !is_data && shape.is_band;
        }
        const size_t begin = is_of_row && ends[role] == 0 ? 0 : column;
        ends[role] = end_of(
            walk, row, column, !is_data && !shape.is_band && markup_role_is(role, MARKUP_NARROW));
        for (size_t at = begin; at < ends[role]; at++) {
            const struct walk_heading *last = headings[role][at];
            const bool is_kept = !is_data && last != NULL && !last->is_band &&
                last->table == walk->table && (at < column || gives_way(walk, heading, last, at));
            headings[role][at] = is_kept ? headings[role][at] : heading;
        }
    }
}

/* A heading that the user has marked between two tables belongs to the table below it. */
static bool heads_table(const struct walk *walk, const struct walk_heading *heading)
{
    return heading->row >= walk->last_data && walk->sheet->rows[heading->row].markup->is_corrected;
}

/* Forgets the headings above this row: all, or only those whose role has MARKUP_NARROW. */
static void forget_above(struct walk *walk, size_t row, bool is_all)
{
    for (unsigned role = AS_CLASS; role < MARKUP_ROLE_COUNT; role++) {
        struct walk_heading **headings = walk->above[role];
        const bool is_meant = is_all || markup_role_is((markup_role)role, MARKUP_NARROW);
        for (size_t at = 0; headings != NULL && is_meant && at < walk->sheet->width; at++) {
            if (headings[at] != NULL && headings[at]->row < row &&
                !heads_table(walk, headings[at])) {
                headings[at] = NULL;
            }
        }
    }
}

void walk_begin(struct walk *walk, const struct found_table *table)
{
    const struct sheet *sheet = table->sheet;
    if (sheet != walk->sheet) {
        *walk = (struct walk){walk->options, walk->notes, walk->understands, walk->is_uncertain,
            walk->may_leave_out, .sheet = sheet};
    }
    walk->table = table;
    walk->has_asked = walk->is_waiting = false;
    size_t row = walk->next_row;
    /* A line such as «Вес» applies to its whole table, even if it is below the values. */
    for (; row < table->end ||
         (row < sheet->row_count &&
             (table->kinds[row] == TABLE_LINE || table->kinds[row] == TABLE_OTHER ||
                 table->kinds[row] == TABLE_TOTAL));
         row++) {
        if (row == table->head->begin && !sheet->rows[table->head->main].markup->is_corrected) {
            forget_above(walk, row, true);
        }
        if (table->kinds[row] == TABLE_HEADER || table->kinds[row] == TABLE_LINE) {
            const struct row_shape shape = shape_of(sheet, row);
            const bool is_header = table->kinds[row] == TABLE_HEADER;
            if (is_header && shape.has_narrow && !shape.is_band) {
                forget_above(walk, walk->last_data, false);
            }
            take_row(walk, is_header ? walk->above : walk->within, row, shape);
        }
    }
    walk->next_row = row;
    walk->last_data = table->end - 1;
    walk->row = table->begin - 1;
    for (walk->first_row = table->begin; table->kinds[walk->first_row] != TABLE_DATA;) {
        walk->first_row++;
    }
    walk->first_value = shape_of(sheet, walk->first_row).first_value;
}

/* ---- headings that are not understood ---- */

const char *walk_answer(const struct walk *walk, const struct text_question *question)
{
    const struct finder_options *options = walk->options;
    return options->ask != NULL ? options->ask(options->arg, question) : NULL;
}

/* Asks about an unclear heading. Only one with values needs an answer, but it applies to all. */
static void check(const struct walk *walk, struct walk_heading *heading, bool is_needed)
{
    const bool is_understood = walk->understands == NULL || walk->understands(heading, walk->notes);
    const bool is_questioned =
        is_understood && walk->is_uncertain != NULL && walk->is_uncertain(heading);
    /* A work's name like «вс» is looked up too: the user may have explained it on another page. */
    if (is_understood && !is_questioned && (heading->role != AS_WORK || !heading->is_above)) {
        heading->is_checked = true;
        return;
    }
    const struct text_question question = {walk_place(walk, heading), heading->role, heading->text,
        is_understood || !is_needed, .topic = is_questioned ? ASK_UNCERTAIN : ASK_HEADING,
        .may_be_left_out = walk->may_leave_out != NULL && walk->may_leave_out(heading)};
    const char *answer = walk_answer(walk, &question);
    heading->is_checked = answer != NULL || is_understood || is_needed;
    heading->is_waiting = answer == NULL && !question.is_optional;
    heading->is_of_role = answer != NULL && markup_role_find(answer, &heading->gives);
    if (answer != NULL && !heading->is_of_role && strcmp(answer, ANSWER_AS_WRITTEN) != 0) {
        heading->text = answer;
    }
    if (heading->is_waiting && walk->options->ask == NULL) {
        notes_add(walk->notes, NOTE_FAULT, question.place,
            NOTES_IN(walk->notes, "the heading '%s' is not understood", "Заголовок «%s» непонятен"),
            notes_excerpt(walk->notes, heading->text));
    }
}

/* Returns the role and state that the headings give a value in this column. If one heading takes
 * the value's role away, the others need no answer. */
static struct markup_cell check_column(const struct walk *walk, size_t column, bool is_needed)
{
    struct markup_cell cell = {.role = AS_VALUE};
    for (markup_role role = AS_CLASS; role < MARKUP_ROLE_COUNT && cell.role == AS_VALUE; role++) {
        struct walk_heading *heading = walk_heading(walk, role, column);
        if (heading != NULL && !heading->is_checked && (is_needed || heading->is_above)) {
            check(walk, heading, is_needed);
        }
        if (heading != NULL) {
            cell.role = heading->gives;
            cell.state = heading->is_waiting && cell.role == AS_VALUE ? VALUE_WAITING : cell.state;
        }
    }
    cell.state = cell.role == AS_VALUE ? cell.state : VALUE_UNTAKEN;
    return cell;
}

bool walk_ask(struct walk *walk)
{
    const struct sheet *sheet = walk->sheet;
    for (size_t column = 0; column < sheet->width && !walk->has_asked; column++) {
        bool has_values = false;
        bool is_filled = false;
        for (size_t row = walk->first_row; row < walk->table->end; row++) {
            const bool is_value = markup_role_at(sheet, row, column) == AS_VALUE;
            has_values |= is_value;
            is_filled |= is_value && sheet_spread(sheet, row, column)[0] != '\0';
        }
        const struct markup_cell cell = has_values ? check_column(walk, column, is_filled)
                                                   : (struct markup_cell){.role = AS_VALUE};
        walk->is_waiting |= cell.state == VALUE_WAITING;
        for (size_t row = walk->first_row; row < walk->table->end; row++) {
            if (markup_role_at(sheet, row, column) == AS_VALUE) {
                markup_set(sheet, row, column, cell.role);
            }
        }
    }
    walk->first_value = shape_of(sheet, walk->first_row).first_value;
    walk->has_asked = true;
    return !walk->is_waiting;
}

bool walk_next(struct walk *walk)
{
    const struct sheet *sheet = walk->sheet;
    do {
        walk->row++;
    } while (walk->row < walk->table->end && walk->table->kinds[walk->row] != TABLE_DATA);
    if (walk->row >= walk->table->end) {
        return false;
    }
    const struct row_shape shape = shape_of(sheet, walk->row);
    walk->first_value =
        shape.first_value < walk->first_value ? shape.first_value : walk->first_value;
    take_row(walk, walk->within, walk->row, shape);
    for (size_t column = shape.first_value; column <= shape.last_value; column++) {
        struct markup_cell *cell = markup_cell(sheet, walk->row, column);
        if (cell->role == AS_VALUE && sheet_spread(sheet, walk->row, column)[0] != '\0') {
            const struct markup_cell checked = check_column(walk, column, true);
            cell->role = checked.role;
            cell->state = checked.state;
        }
    }
    return walk->notes->arena->status == STATUS_OK;
}
