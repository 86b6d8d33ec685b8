#include "documents/tables/markup/markup_edits.h"

#include "documents/tables/lessons/timetable_list.h"
#include "documents/tables/markup/lesson_cells.h"

#include <ctype.h>
#include <limits.h>
#include <stdio.h>
#include <string.h>

enum { TAIL_MAX = 16, MARGIN_MAX = 3, SAMPLE_CELLS = 40, COPIES_AT_LEAST = 3, DAY_SIZE = 32 };

/* ---- ranges ---- */

const char *range_read(const char *text, struct range *range)
{
    *range = (struct range){1, 1, RANGE_OPEN, RANGE_OPEN};
    const char *end = notes_read_reference(text, &range->top, &range->left);
    const bool is_begun = end > text && !islower((unsigned char)*text); /* "all" is no column. */
    end = notes_read_reference(*end == ':' ? end + 1 : text, &range->bottom, &range->right);
    return is_begun && range->top > 0 && range->top <= range->bottom && range->left <= range->right
        ? end
        : NULL;
}

static const char *corner_text(uint32_t row, uint32_t column, struct notes *notes)
{
    return notes_reference(notes, row < RANGE_OPEN ? row : 0, column < RANGE_OPEN ? column : 0);
}

const char *range_text(struct range range, struct notes *notes)
{
    const char *first = corner_text(range.top, range.left, notes);
    return range.top == range.bottom && range.left == range.right
        ? first
        : notes_format(notes, "%s:%s", first, corner_text(range.bottom, range.right, notes));
}

/* ---- which edits apply to a sheet ---- */

static bool holds_for(const struct markup_edit *edit, const struct sheet *sheet)
{
    const struct sheet *whole = sheet_whole(sheet);
    return edit->sheet == whole ||
        (edit->reach != REACH_HERE &&
            like_pages_first(whole, edit->sheet, edit->page_top) < whole->row_count);
}

bool markup_edits_correct(const struct markup_edits *edits, const struct sheet *sheet)
{
    bool holds = false;
    for (size_t i = 0; edits != NULL && i < edits->count && !holds; i++) {
        holds = holds_for(&edits->at[i], sheet);
    }
    return holds;
}

/* Returns the first edit that applies. Edits before the sheet's last REACH_BLANK are ignored. */
static size_t first_in_force(const struct markup_edits *edits, const struct sheet *sheet)
{
    size_t first = edits != NULL ? edits->count : 0;
    while (first > 0 &&
        !(edits->at[first - 1].reach == REACH_BLANK && holds_for(&edits->at[first - 1], sheet))) {
        first--;
    }
    return first;
}

bool markup_edits_blank(const struct markup_edits *edits, const struct sheet *sheet)
{
    return first_in_force(edits, sheet) > 0;
}

/* ---- one range ---- */

/* One markup edit while it is applied: its role, and its range as indexes into `sheet`. */
struct marking {
    const struct header *header;
    const struct sheet *sheet;
    markup_role role;
    size_t top, left, bottom, right; /* `bottom` and `right` are exclusive. */
    bool is_open;                    /* The range is whole columns: it has no last row. */
    bool is_own; /* The user made the edit on this sheet, not on a similar one. */
    struct notes *notes;
};

static size_t filled_within(const struct marking *m, size_t row, const char **text)
{
    size_t count = 0;
    for (size_t column = m->left; column < m->right; column++) {
        if (sheet_text(m->sheet, row, column)[0] != '\0') {
            *text = sheet_text(m->sheet, row, column);
            count++;
        }
    }
    return count;
}

/* Layout detection may take the first lessons for header lines, and read only their numbers. */
static bool is_unread_lesson(const struct marking *m, size_t row)
{
    const struct sheet *sheet = m->sheet;
    size_t headings = 0;
    size_t first;
    const size_t filled = table_filled(sheet, row, &first);
    for (size_t column = first + 1; column < sheet->width; column++) {
        headings += markup_role_at(sheet, row, column) != AS_NONE;
    }
    return first < m->left && markup_role_at(sheet, row, first) == AS_SLOT &&
        2 * headings < filled && !sheet->rows[row].markup->is_corrected;
}

/* Whether a class's merged cell continues from the row of data above. Such a row may look like a
 * header, but is none. */
static bool is_within_class(const struct marking *m, size_t row)
{
    bool is = false;
    for (size_t column = 0; column < m->left && row > 0; column++) {
        const char *text = sheet_spread(m->sheet, row, column);
        is |= text != sheet_text(m->sheet, row, column) &&
            markup_role_at(m->sheet, row - 1, column) == AS_CLASS &&
            text == sheet_spread(m->sheet, row - 1, column) && text[0] != '\0';
    }
    return is && m->header->kinds[row - 1] == TABLE_DATA &&
        !m->sheet->rows[row].markup->is_corrected;
}

/* Whether the row is a header only because the user has marked its heading, but not its values. */
static bool awaits_values(const struct marking *m, size_t row)
{
    bool awaits = m->header->kinds[row] == TABLE_HEADER && m->sheet->rows[row].markup->is_corrected;
    for (size_t column = m->left; column < m->sheet->width && awaits; column++) {
        const struct markup_cell *cell = markup_cell(m->sheet, row, column);
        awaits = column < m->right ? cell->role == AS_NONE && !cell->is_pointed
                                   : !markup_is_axis(cell->role);
    }
    return awaits && filled_within(m, row, &(const char *){NULL}) > 0;
}

/* A range of columns skips headers, captions, and the rows that layout detection has set apart. */
static bool passes_over(const struct marking *m, size_t row)
{
    const enum table_row_kind kind = m->header->kinds[row];
    const bool is_caption = kind == TABLE_TITLE || kind == TABLE_HEADING;
    const bool is_blank =
        kind == TABLE_OTHER && m->header->lines == 0 && !m->sheet->rows[row].markup->is_corrected;
    return m->is_open && kind != TABLE_DATA && !is_blank &&
        !(m->role == AS_VALUE &&
            (is_unread_lesson(m, row) || is_within_class(m, row) || awaits_values(m, row))) &&
        !(is_caption && row >= m->header->end && m->role == AS_VALUE &&
            !m->sheet->rows[row].markup->is_corrected &&
            filled_within(m, row, &(const char *){NULL}) > 1);
}

/* A row that becomes a row of data is read as its neighbour is. Otherwise its marks would be given
 * to the pupil above it. */
static void follow_neighbour(const struct marking *m, size_t row)
{
    const struct sheet *sheet = m->sheet;
    const enum table_row_kind *kinds = m->header->kinds;
    const size_t other = row > 0 && kinds[row - 1] == TABLE_DATA ? row - 1 : row + 1;
    const bool has_other = other < sheet->row_count && kinds[other] == TABLE_DATA;
    const bool is_whole_row = m->left == 0 && m->right == sheet->width && has_other;
    for (size_t column = 0; column < sheet->width; column++) {
        const bool is_number = column < m->left && markup_role_at(sheet, row, column) == AS_SLOT;
        const markup_role role = is_number ? AS_SLOT
            : has_other                    ? markup_role_at(sheet, other, column)
                                           : AS_NONE;
        const bool is_outside = column < m->left || column >= m->right;
        const struct markup_cell *cell = markup_cell(sheet, row, column);
        const bool is_kept = kinds[row] == TABLE_OTHER ? cell->role != AS_NONE
                                                       : cell->is_pointed && cell->role >= AS_CLASS;
        if (is_whole_row || (is_outside && !is_kept)) {
            const bool is_empty_heading =
                markup_is_axis(role) && sheet_spread(sheet, row, column)[0] == '\0';
            markup_set(sheet, row, column, is_empty_heading ? AS_NONE : role);
        }
    }
}

/* A weekday that is alone in its row, above the first lesson, is no part of a lesson. */
static bool heads_day(const struct sheet *sheet, size_t row)
{
    size_t first;
    unsigned slot;
    return row + 1 < sheet->row_count && table_filled(sheet, row, &first) == 1 &&
        markup_role_at(sheet, row, first) == AS_WEEKDAY &&
        table_filled(sheet, row + 1, &first) > 0 &&
        timetable_slot(sheet_text(sheet, row + 1, first), &slot) && slot % TIMETABLE_SLOT_ZERO <= 1;
}

/* Sets the row's kind after an edit. It stays a row of data while it has a value, or an empty cell
 * for one that the edit has not touched. Otherwise the edit's role decides the kind. */
static void settle_row(const struct marking *m, size_t row, bool has_taken_values)
{
    const struct sheet *sheet = m->sheet;
    enum table_row_kind *kind = &m->header->kinds[row];
    const bool was_header = *kind == TABLE_HEADER;
    bool has_value = false;
    for (size_t column = 0; column < sheet->width; column++) {
        has_value |= markup_role_at(sheet, row, column) == AS_VALUE &&
            (sheet_spread(sheet, row, column)[0] != '\0' ||
                (!has_taken_values && m->role != AS_CAPTION));
    }
    const bool is_one_row = m->top + 1 == m->bottom && !m->is_open;
    const bool is_whole_row = m->left == 0 && m->right == sheet->width && !m->is_open;
    const bool is_of_lesson =
        markup_role_is(m->role, MARKUP_DETAIL) && !markup_role_is(m->role, MARKUP_NARROW);
    if (m->role == AS_VALUE && *kind != TABLE_DATA) {
        follow_neighbour(m, row);
        *kind = TABLE_DATA;
    } else if (m->is_open && markup_is_axis(m->role) && heads_day(sheet, row)) {
        *kind = TABLE_HEADER;
    } else if (has_value || m->role == AS_VALUE || m->role == AS_LABEL) {
        return;
    } else if (m->role == AS_NONE) {
        *kind = is_whole_row ? TABLE_OTHER : *kind;
    } else if (m->role == AS_CAPTION) {
        *kind = TABLE_HEADING;
    } else if (is_one_row && (m->role == AS_WEIGHT || m->role == AS_WORK)) {
        *kind = *kind == TABLE_HEADER ? TABLE_HEADER : TABLE_LINE;
    } else if (is_one_row) {
        /* Rooms below a row of lessons belong to it. Elsewhere they head their columns. */
        const bool is_below_data = row > 0 && kind[-1] == TABLE_DATA && *kind != TABLE_HEADER;
        *kind = is_of_lesson && (*kind == TABLE_DATA || is_below_data) ? TABLE_DATA : TABLE_HEADER;
    }
    sheet->rows[row].markup->is_corrected |= is_one_row || is_whole_row;
    for (size_t column = 0; column < sheet->width && *kind != TABLE_DATA; column++) {
        const markup_role role = markup_role_at(sheet, row, column);
        const bool is_stale = role == AS_VALUE || (role == AS_CAPTION && *kind == TABLE_HEADER) ||
            (role >= AS_CLASS && *kind == TABLE_HEADER && is_one_row &&
                sheet_spread(sheet, row, column)[0] == '\0' &&
                (column < m->left || column >= m->right) && !markup_role_is(role, MARKUP_NARROW));
        /* If the user marked a column before its header, its title («День») must become a label. */
        const bool is_label = !was_header && *kind == TABLE_HEADER && column < m->left &&
            role >= AS_CLASS && role <= AS_SLOT &&
            !looks_like_role(role, sheet_spread(sheet, row, column));
        markup_set(sheet, row, column, is_stale ? AS_NONE : is_label ? AS_LABEL : role);
    }
}

static size_t column_from(const struct sheet *sheet, uint32_t number)
{
    const size_t column = number > sheet->first_column ? number - sheet->first_column - 1 : 0;
    return column < sheet->width ? column : sheet->width;
}

/* «каб.» is repeated between the classes, and is not a class. */
static bool is_label_among_classes(const struct marking *m, size_t row, size_t column)
{
    const char *text = sheet_text(m->sheet, row, column);
    if (m->role != AS_CLASS || m->top + 1 != m->bottom || text[0] == '\0' ||
        strpbrk(text, "0123456789") != NULL) {
        return false;
    }
    size_t other = m->left;
    while (other < m->right &&
        (other == column || strcmp(sheet_text(m->sheet, row, other), text) != 0)) {
        other++;
    }
    return other < m->right;
}

/* Gives one cell the edit's role. An empty cell continues the heading before it, and gets no such
 * role unless `only`, the range's one heading, fills it. A single heading that the user removes
 * keeps its role, as HEADING_STRUCK: otherwise its values would go to its neighbour. */
static void mark_cell(const struct marking *m, size_t row, size_t column, const char *only)
{
    const struct sheet *sheet = m->sheet;
    struct markup_cell *cell = markup_cell(sheet, row, column);
    const bool is_whole_line = m->is_open || (m->left == 0 && m->right == sheet->width);
    const bool is_empty = cell->role == m->role
        ? markup_text(sheet, row, column)[0] == '\0' && !m->is_open
        : sheet_spread(sheet, row, column)[0] == '\0';
    cell->state = VALUE_UNTAKEN;
    cell->is_pointed = true;
    if (m->role == AS_NONE && !is_whole_line && !is_empty && markup_is_axis(cell->role)) {
        cell->state = HEADING_STRUCK;
    } else if ((m->role == AS_CLASS || m->role == AS_SLOT) && is_whole_line &&
        looks_like_role(AS_WEEKDAY, sheet_spread(sheet, row, column))) {
        markup_set(sheet, row, column, AS_WEEKDAY); /* The cells may include a weekday. */
    } else if (is_label_among_classes(m, row, column)) {
        markup_set(sheet, row, column, AS_LABEL);
    } else if (only != NULL && sheet_spread(sheet, row, column)[0] == '\0') {
        markup_set_text(sheet, row, column, m->role, only, m->notes);
    } else {
        markup_set(sheet, row, column, markup_is_axis(m->role) && is_empty ? AS_NONE : m->role);
    }
}

/* Tells the user why a range of columns has reached no filled cell. */
static void warn_if_idle(const struct marking *m, struct range range)
{
    size_t passed = SHEET_WHOLE;
    for (size_t row = m->bottom; row-- > m->top;) {
        const bool is_filled = filled_within(m, row, &(const char *){NULL}) > 0;
        if (is_filled && !passes_over(m, row)) {
            return;
        }
        passed = is_filled && m->header->kinds[row] != TABLE_HEADER && row >= m->header->end
            ? row
            : passed;
    }
    if (passed != SHEET_WHOLE) {
        notes_add(m->notes, NOTE_WARNING, sheet_place(m->sheet, passed, SHEET_WHOLE),
            NOTES_IN(m->notes,
                "marking %s has changed nothing: a marked column skips captions, and rows that are "
                "not read. Mark the cells themselves, or mark the sheet from scratch",
                "Выделение %s ничего не изменило: столбец обходит заголовки и зачёркнутые строки. "
                "Выделите сами клетки или разметьте лист заново"),
            range_text(range, m->notes));
    }
}

static void mark_range(struct marking m, struct range range)
{
    const struct sheet *sheet = m.sheet;
    const char *only = NULL;
    size_t filled = 0;
    m.top = sheet_row_from(sheet, range.top);
    m.bottom = sheet_row_from(sheet, range.bottom + 1);
    m.left = column_from(sheet, range.left);
    m.right = column_from(sheet, range.right + 1);
    for (size_t row = m.top; row < m.bottom && markup_is_axis(m.role); row++) {
        filled += filled_within(&m, row, &only);
    }
    if (m.is_open && m.is_own && m.role != AS_NONE) {
        warn_if_idle(&m, range);
    }
    only = filled == 1 && !m.is_open && range.right < RANGE_OPEN ? only : NULL;
    for (size_t row = m.top; row < m.bottom && m.left < m.right; row++) {
        if (passes_over(&m, row)) {
            /* The corner of a header may name the day or the class of its table. */
            if (m.header->kinds[row] == TABLE_HEADER &&
                (m.role == AS_WEEKDAY || m.role == AS_CLASS) &&
                looks_like_role(m.role, sheet_text(sheet, row, m.left))) {
                markup_set(sheet, row, m.left, m.role);
            }
            continue;
        }
        bool has_taken_values = false;
        for (size_t column = m.left; column < m.right; column++) {
            has_taken_values |= markup_role_at(sheet, row, column) == AS_VALUE;
            mark_cell(&m, row, column, only);
        }
        settle_row(&m, row, has_taken_values);
        sheet->rows[row].markup->is_corrected |= m.role == AS_VALUE && !m.is_open;
    }
}

/* ---- applying an edit to similar places ---- */

/* A cell that is alone in its row is a band: a weekday, a subject or a caption above its rows. */
static bool mark_bands(const struct marking *m, const struct markup_edit *edit)
{
    const struct sheet *source = edit->sheet;
    const size_t own = sheet_row_from(source, edit->range.top);
    size_t column;
    if (own == source->row_count || source->rows[own].number != edit->range.bottom ||
        table_filled(source, own, &column) != 1 ||
        (m->role != AS_CAPTION && m->role != AS_SUBJECT && m->role != AS_WEEKDAY &&
            m->role != AS_CLASS && m->role != AS_TEACHER && m->role != AS_PUPIL)) {
        return false;
    }
    const struct sheet *whole = sheet_whole(m->sheet);
    const char *text = sheet_text(source, own, column);
    const size_t top = like_pages_top(whole);
    const bool needs_twin = m->role == AS_WEEKDAY || m->role == AS_CLASS;
    for (size_t row = 0; row < whole->row_count; row++) {
        size_t first;
        const uint32_t number = whole->rows[row].number;
        if (table_filled(whole, row, &first) == 1 &&
            (needs_twin ? like_pages_are_twins(text, sheet_text(whole, row, first))
                        : first == column && (row > top || row >= own))) {
            mark_range(*m, (struct range){number, 1, number, RANGE_OPEN});
        }
    }
    return true;
}

static uint32_t filled_width(const struct sheet *sheet, size_t row)
{
    uint32_t width = sheet->width;
    while (width > 0 && sheet_spread(sheet, row, width - 1)[0] == '\0') {
        width--;
    }
    return width;
}

/* Whether no column to the left has the same heading. «каб.» is repeated beside each class. */
static bool is_single(const struct sheet *sheet, size_t row, size_t column)
{
    const char *text = sheet_text(sheet, row, column);
    while (column > 0 && strcmp(sheet_text(sheet, row, column - 1), text) != 0) {
        column--;
    }
    return column == 0;
}

/* Maps the edit's columns to a similar page. Pages with different numbers of days may end with the
 * same headings («Ср. балл | Итог»). Those columns are counted from the right, and other ranges
 * stop before them. `own` is the top row of the edit's page, and `row` that of the other. */
static struct range columns_on_page(
    const struct markup_edit *edit, size_t own, const struct sheet *sheet, size_t row)
{
    const struct sheet *source = edit->sheet;
    const uint32_t own_width = filled_width(source, own);
    const uint32_t width = filled_width(sheet, row);
    struct range range = edit->range;
    uint32_t own_tail = own_width; /* The number of columns before the common last headings. */
    uint32_t tail = width;
    while (own_width != width && own_tail > 1 && tail > 1 && width - tail < TAIL_MAX &&
        strcmp(sheet_text(source, own, own_tail - 1), sheet_text(sheet, row, tail - 1)) == 0 &&
        is_single(source, own, own_tail - 1)) {
        own_tail--;
        tail--;
    }
    if (tail == width) {
        /* A range up to the sheet's edge reaches it here too. So does one up to the page's last
         * heading, because notes may be written beside a page. */
        const uint32_t edge = range.right == source->width ? sheet->width
            : range.right == own_width                     ? width
                                                           : 0;
        if (range.left < range.right && range.right < edge && edit->role != AS_NONE) {
            range.right = edge;
        }
        return range;
    }
    /* The last days may be equal too. A range over all days covers all on the other page too. */
    const bool takes_all = range.left == own_tail + 1 && range.left < range.right &&
        strcmp(sheet_text(source, own, own_tail - 1), sheet_text(sheet, row, own_tail - 1)) == 0 &&
        is_single(source, own, own_tail - 1) && sheet_text(source, own, own_tail - 1)[0] != '\0';
    const bool is_in_tail = range.left > own_tail && !takes_all;
    const bool ends_at_tail =
        range.right > own_tail || (range.right == own_tail && range.left < range.right);
    range.left = is_in_tail ? range.left - own_tail + tail : range.left;
    if (range.right < RANGE_OPEN) {
        range.right = ends_at_tail ? range.right - own_tail + tail
            : range.right < tail   ? range.right
                                   : tail;
    }
    return range;
}

/* The first filled cells of a range, and how many of them look like a role. */
struct likeness_count {
    size_t filled, alike;
};

static struct likeness_count count_alike(
    const struct sheet *sheet, struct range range, markup_role role)
{
    struct likeness_count count = {0};
    const size_t bottom = sheet_row_from(sheet, range.bottom + 1);
    for (size_t row = sheet_row_from(sheet, range.top); row < bottom && count.filled < SAMPLE_CELLS;
         row++) {
        for (size_t at = range.left - 1; at < range.right && at < sheet->rows[row].count; at++) {
            const char *text = sheet_text(sheet, row, at);
            count.filled += text[0] != '\0';
            count.alike += text[0] != '\0' && looks_like_role(role, text);
        }
    }
    return count;
}

/* Also marks the columns that repeat this one: each class may have its own days and numbers. */
static void mark_copies(const struct marking *m, struct range range)
{
    const struct sheet *sheet = sheet_whole(m->sheet);
    const size_t own = range.left - 1;
    for (uint32_t column = 0; column < sheet->width; column++) {
        size_t filled = 0;
        size_t same = 0;
        for (size_t row = 0; row < sheet->row_count && row < TWIN_ROWS_MAX; row++) {
            const char *text = sheet_text(sheet, row, column);
            same += text[0] != '\0' && strcmp(text, sheet_text(sheet, row, own)) == 0 &&
                looks_like_role(m->role, text);
            filled += text[0] != '\0' &&
                (same > 0 || looks_like_role(m->role, text) || row > TITLE_ROWS_MAX);
        }
        if (column != own && same >= COPIES_AT_LEAST && 3 * same > 2 * filled) {
            mark_range(*m, (struct range){range.top, column + 1, range.bottom, column + 1});
        }
    }
}

/* A similar page may order its headings differently. Its times must not become lesson numbers. */
static void mark_on_page(const struct marking *m, struct range range, bool is_plain)
{
    const struct likeness_count count = count_alike(sheet_whole(m->sheet), range, m->role);
    if (is_plain && count.filled > 1 && count.alike == 0) {
        return;
    }
    mark_range(*m, range);
    if (count.alike > 0 && m->is_open && range.left == range.right) {
        mark_copies(m, range);
    }
}

static void mark_pages(const struct marking *m, const struct markup_edit *edit)
{
    const struct sheet *source = edit->sheet;
    const struct sheet *whole = sheet_whole(m->sheet);
    const struct range range = edit->range;
    const size_t top = edit->page_top;
    const struct likeness_count count = count_alike(source, range, m->role);
    const bool is_plain = 2 * count.alike > count.filled;
    if (top == source->row_count || (!m->is_open && range.top < source->rows[top].number)) {
        mark_on_page(m, range, is_plain);
        return;
    }
    if (m->is_open) {
        mark_on_page(
            m, columns_on_page(edit, top, whole, like_pages_first(whole, source, top)), is_plain);
        return;
    }
    size_t own = top; /* The top row of the printed page on which the edit was made. */
    for (size_t row = top; row < source->row_count && source->rows[row].number <= range.top;
         row++) {
        own = like_page_begins(source, row, source, top) ? row : own;
    }
    const uint32_t base = source->rows[own].number;
    const size_t below = sheet_row_from(source, range.bottom + 1);
    const bool is_to_end = range.top < range.bottom &&
        (m->role == AS_VALUE || markup_is_axis(m->role)) && count.filled > 1 &&
        (below == source->row_count || like_page_begins(source, below, source, top));
    for (size_t row = like_pages_first(whole, source, top), next; row < whole->row_count;
         row = next) {
        for (next = row + 1;
             next < whole->row_count && !like_page_begins(whole, next, source, top);) {
            next++;
        }
        const uint32_t first = whole->rows[row].number;
        const uint32_t last = next < whole->row_count ? whole->rows[next].number - 1 : RANGE_OPEN;
        const uint32_t bottom = range.bottom - base + first;
        struct range moved = columns_on_page(edit, own, whole, row);
        moved.top = range.top - base + first;
        moved.bottom = bottom < last && !is_to_end ? bottom : last;
        mark_on_page(m, moved, is_plain);
    }
}

/* ---- days ---- */

/* Returns the weekday or class that one of these rows names. A weekday may also have one letter in
 * each row. NULL: the first row has it already, or the rows have none or several. */
static const char *name_of_rows(const struct marking *m, size_t column, markup_role *role)
{
    char letters[DAY_SIZE] = "";
    const char *name = NULL;
    size_t count = 0;
    for (size_t row = m->top; row < m->bottom; row++) {
        const char *text = sheet_text(m->sheet, row, column);
        const markup_role own = markup_role_at(m->sheet, row, column);
        if (text[0] != '\0' && (own == AS_WEEKDAY || own == AS_CLASS)) {
            const size_t size = strlen(letters);
            (void)snprintf(letters + size, sizeof letters - size, "%s", text);
            name = text;
            *role = own;
            count++;
        }
    }
    if (count > 1) {
        return looks_like_role(AS_WEEKDAY, letters) && !looks_like_role(AS_WEEKDAY, name)
            ? notes_format(m->notes, "%s", letters)
            : NULL;
    }
    return sheet_spread(m->sheet, m->top, column)[0] == '\0' ? name : NULL;
}

/* Gives all rows the weekday or class that is written left of this column of lesson numbers. */
static void name_rows(const struct marking *m, size_t numbers)
{
    for (size_t column = numbers > MARGIN_MAX ? numbers - MARGIN_MAX : 0; column < numbers;
         column++) {
        markup_role role = AS_NONE;
        const char *name = name_of_rows(m, column, &role);
        for (size_t row = m->top; name != NULL && row < m->bottom; row++) {
            if (markup_role_at(m->sheet, row, numbers) == AS_SLOT ||
                markup_role_at(m->sheet, row, column) == role) {
                markup_set_text(m->sheet, row, column, role, name, m->notes);
            }
        }
    }
}

/* A day ends where the numbers of its lessons begin anew. */
static void spread_days(struct marking m)
{
    for (size_t column = 1; column < m.sheet->width; column++) {
        unsigned last = UINT_MAX;
        m.top = m.bottom = 0;
        for (size_t row = 0; row < m.sheet->row_count; row++) {
            unsigned slot;
            const bool is_header = m.header->kinds[row] == TABLE_HEADER;
            if (is_header || markup_role_at(m.sheet, row, column) != AS_SLOT ||
                !timetable_slot(sheet_spread(m.sheet, row, column), &slot)) {
                last = is_header ? UINT_MAX : last;
                continue;
            }
            if (slot % TIMETABLE_SLOT_ZERO < last) {
                name_rows(&m, column);
                m.top = row;
            }
            last = slot % TIMETABLE_SLOT_ZERO;
            m.bottom = row + 1;
        }
        name_rows(&m, column);
    }
}

/* ---- lessons ---- */

static void mark_lessons(const struct marking *m, struct range range)
{
    lesson_cells_number(m->header);
    for (size_t row = 0; row < m->sheet->row_count; row++) {
        for (size_t column = 0; column < m->sheet->width; column++) {
            const uint32_t within = markup_cell(m->sheet, row, column)->within;
            const uint32_t down = within / MARKUP_WITHIN_MAX;
            const uint32_t across = within % MARKUP_WITHIN_MAX;
            if (down >= range.top && down <= range.bottom && across >= range.left &&
                across <= range.right) {
                markup_set(m->sheet, row, column, m->role);
            }
        }
    }
}

/* ---- all edits ---- */

/* If no header was detected, a marked column also covers the title rows. This undoes that. */
static void free_title(const struct header *header)
{
    const struct sheet *sheet = header->sheet;
    size_t top = 0;
    while (top < sheet->row_count && header->kinds[top] != TABLE_HEADER) {
        top++;
    }
    if (header->lines > 0 || top == sheet->row_count || top > TITLE_ROWS_MAX ||
        table_filled(sheet, top, &(size_t){0}) == 1) {
        return;
    }
    for (size_t row = 0; row < top; row++) {
        if (header->kinds[row] == TABLE_DATA && !sheet->rows[row].markup->is_corrected) {
            const bool is_caption = table_filled(sheet, row, &(size_t){0}) == 1;
            header->kinds[row] = is_caption ? TABLE_TITLE : TABLE_OTHER;
            for (size_t column = 0; column < sheet->width; column++) {
                markup_set(sheet, row, column, is_caption ? AS_CAPTION : AS_NONE);
            }
        }
    }
}

void markup_edits_apply(
    const struct markup_edits *edits, const struct header *header, struct notes *notes)
{
    for (size_t i = first_in_force(edits, header->sheet); edits != NULL && i < edits->count; i++) {
        const struct markup_edit *edit = &edits->at[i];
        const struct marking m = {header, header->sheet, edit->role,
            .is_open = edit->range.bottom >= RANGE_OPEN,
            .is_own = edit->sheet == sheet_whole(header->sheet), .notes = notes};
        if (!holds_for(edit, header->sheet)) {
            continue;
        }
        if (edit->reach == REACH_EACH) {
            mark_lessons(&m, edit->range);
        } else if (edit->reach == REACH_HERE) {
            mark_range(m, edit->range);
        } else if (!mark_bands(&m, edit)) {
            mark_pages(&m, edit);
        }
        if (edit->reach == REACH_LIKE &&
            (m.role == AS_WEEKDAY || m.role == AS_CLASS || m.role == AS_SLOT)) {
            spread_days(m);
        }
    }
    free_title(header);
    lesson_cells_number(header);
    if (markup_edits_correct(edits, header->sheet)) {
        lesson_cells_follow_merges(header->sheet);
    }
}
