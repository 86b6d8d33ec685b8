/* Guesses which rows of a sheet hold marks, and proposes their markup. Do not add rules here: a new
 * layout gets markup edits or a saved markup. */
#include "documents/tables/marks_private.h"
#include "documents/tables/markup/markup_edits.h"
#include "documents/tables/people_private.h"

#include <string.h>

enum { SAMPLE_ROWS = 60 };

struct marks_guess {
    const struct sheet *sheet;
    struct notes *notes;
    const struct finder_options *options;
    const struct header *head;
    struct marks_header header;
    const char *first_name; /* The first name below the header, while rows are classified. */
};

static const char *text_of(const struct marks_guess *r, size_t row, markup_role role)
{
    return sheet_spread(r->sheet, row, r->header.of[role]);
}

static bool has_marks(const struct sheet *sheet, const struct marks_header *header, size_t row)
{
    struct cell_marks marks;
    for (size_t column = 0; column < sheet->rows[row].count; column++) {
        if (header->columns[column].role == AS_VALUE &&
            marks_cell_read(sheet_text(sheet, row, column), &marks)) {
            return true;
        }
    }
    return false;
}

/* Whether a row without marks is still a pupil's: it has a row number, or a name like the one above
 * it. Any other such row may be a heading that names the subject of the rows below. */
static bool is_idle_row(const struct marks_guess *r, size_t row, bool is_last)
{
    size_t first;
    unsigned number;
    const size_t corner = r->head->corner;
    const size_t filled = table_filled(r->sheet, row, &first);
    const char *name = sheet_spread(r->sheet, row, corner);
    if (first < corner && value_number(sheet_text(r->sheet, row, first), &number)) {
        return true;
    }
    if (r->header.of[AS_PUPIL] == SHEET_WHOLE) {
        return filled > 1 || title_has_usual_subject(name) ||
            (!is_last && !value_period(name, &(struct value_period){0}) &&
                person_name_words(name) <= 1);
    }
    const size_t words = person_name_words(name);
    /* A row like «Основы Религий» is a heading if the list of pupils begins again below it. */
    const bool begins_anew =
        r->first_name != NULL && strcmp(sheet_text(r->sheet, row + 1, corner), r->first_name) == 0;
    return !title_has_usual_subject(name) && !((is_last || begins_anew) && filled == 1) &&
        (words > 1 || text_of(r, row, AS_GIVEN)[0] != '\0' ||
            (words == 1 && person_name_words(sheet_spread(r->sheet, row - 1, corner)) == 1));
}

/* In «Четверть: | 2» and «5Б класс | 25» the number belongs to the label, and is no mark. */
static bool is_label(const struct marks_guess *r, size_t row, const char *name)
{
    const struct title title =
        title_read(finder_row_text(r->sheet, row, r->notes), r->options->subjects, r->notes);
    return title_has_facts(&title.facts) &&
        (strchr(name, ':') != NULL || (title.unknown == NULL && title.facts.person == NULL));
}

/* Classifies a row. is_last is true if a header follows it. */
static enum table_row_kind kind_of(const struct marks_guess *r, size_t row, bool is_last)
{
    size_t first;
    const char *name = sheet_spread(r->sheet, row, r->head->corner);
    const size_t filled = table_filled(r->sheet, row, &first);
    const bool is_marked = has_marks(r->sheet, &r->header, row);
    if (r->head->kinds[row - 1] == TABLE_DATA &&
        sheet_text(r->sheet, row, r->head->corner)[0] == '\0' &&
        (text_of(r, row, AS_SUBJECT)[0] != '\0' || text_of(r, row, AS_DAY)[0] != '\0' ||
            text_of(r, row, AS_PERIOD)[0] != '\0') &&
        filled > 1) {
        return TABLE_DATA;
    }
    if ((filled > 1 &&
            value_begins(name[0] != '\0' ? name : sheet_text(r->sheet, row, first),
                "средний|средняя|тема|домашнее|качество|качества|успеваемост*|кол|количество")) ||
        (name[0] == '\0' && is_marked)) {
        return TABLE_OTHER;
    }
    /* Beside marks, a remark in brackets may say anything: «Сомов Лев (обучение на дому)». */
    const char *bare =
        is_marked ? notes_format(r->notes, "%.*s", (int)strcspn(name, "("), name) : name;
    const bool is_name = bare[0] != '\0' &&
        (r->header.of[AS_PUPIL] == SHEET_WHOLE && is_marked ? strchr(name, ':') == NULL
                                                            : !people_is_sentence(bare)) &&
        !value_begins(name, "учитель|подпись|классный|директор");
    if (is_marked) {
        /* An unclear row is TABLE_OTHER, which is reported. A heading would lose marks silently. */
        return is_name ? TABLE_DATA : is_label(r, row, name) ? TABLE_HEADING : TABLE_OTHER;
    }
    return is_name && is_idle_row(r, row, is_last) ? TABLE_DATA : TABLE_HEADING;
}

static void read_header(void *arg, struct header *head)
{
    struct marks_guess *r = arg;
    const struct table_choices *choices = r->options->choices;
    marks_header_read(head, r->options->subjects, r->notes);
    if (head->columns == NULL) {
        return;
    }
    r->sheet = head->sheet;
    r->head = head;
    r->first_name = NULL;
    r->header = *(struct marks_header *)head->columns;
    for (size_t at = 0; at < r->sheet->width; at++) {
        const char *chosen = table_chosen(choices, r->sheet, SHEET_WHOLE, at);
        if (chosen != NULL && chosen[0] == '\0' && at != head->corner) {
            size_t *first = &((struct marks_header *)head->columns)->of[r->header.columns[at].role];
            *first = *first == at ? SHEET_WHOLE : *first;
            r->header.columns[at].role = AS_NONE;
        }
    }
    for (size_t row = head->rows_begin; row < head->rows_end; row++) {
        enum table_row_kind *kind = &head->kinds[row];
        if (*kind == TABLE_DATA && table_chosen(choices, r->sheet, row, SHEET_WHOLE) == NULL) {
            *kind = kind_of(r, row, head->next != NULL && row + 1 == head->rows_end);
        }
        if (*kind == TABLE_DATA && r->first_name == NULL) {
            r->first_name = sheet_text(r->sheet, row, head->corner);
        }
    }
}

/* ---- the markup ---- */

/* An empty cell continues the pupil above it, and in one pupil's report the subject. */
static void propose_row(const struct marks_guess *r, const struct marks_header *header, size_t row)
{
    const struct sheet *sheet = r->sheet;
    for (size_t at = 0; at < sheet->width; at++) {
        const markup_role role = header->columns[at].role;
        const char *text = sheet_spread(sheet, row, at);
        const bool goes_on = text[0] == '\0' &&
            (role == AS_PUPIL || (role == AS_SUBJECT && header->of[AS_PUPIL] == SHEET_WHOLE));
        markup_set(sheet, row, at,
            goes_on || (role > AS_VALUE && at != header->of[role]) ? AS_NONE : role);
        if (role <= AS_VALUE && marks_year_within(text, r->notes) != 0) {
            markup_set(sheet, row, at, AS_YEAR);
        } else if (at == header->of[AS_PERIOD] && value_number(text, &(unsigned){0})) {
            markup_set_text(sheet, row, at, role,
                notes_format(r->notes, "%s %.40s", text, header->columns[at].heading), r->notes);
        }
    }
}

static void propose(void *arg, const struct found_table *table)
{
    struct marks_guess *r = arg;
    struct marks_header *header = table->head->columns;
    struct notes silent;
    notes_init(&silent, r->notes->arena, r->notes->language);
    r->sheet = table->sheet;
    if (header != NULL && !header->is_proposed) {
        /* If the user has edited the markup, drop the notes of the guess: they may be outdated. */
        marks_header_propose(table, r->options,
            markup_edits_correct(r->options->edits, r->sheet) ? &silent : r->notes);
    }
    for (size_t row = table->begin; header != NULL && row < table->end; row++) {
        if (table->kinds[row] == TABLE_DATA) {
            propose_row(r, header, row);
        }
    }
}

/* ---- a sheet ---- */

static bool is_full_name(const char *text)
{
    return person_name_words(text) > 1 && !title_has_usual_subject(text);
}

bool marks_list_is_turned(const struct sheet *sheet)
{
    for (size_t row = 0; row + 1 < sheet->row_count && row < SAMPLE_ROWS; row++) {
        size_t names = 0;
        size_t marked = 0;
        bool has_name_below = false;
        for (size_t at = 0; at < sheet->width; at++) {
            const char *below = sheet_text(sheet, row + 1, at);
            const bool is_name = at > 0 && is_full_name(sheet_text(sheet, row, at));
            struct cell_marks marks;
            names += is_name;
            marked += is_name && !marks_cell_is_empty(below) && marks_cell_read(below, &marks);
            has_name_below |= is_full_name(below);
        }
        if (names > 1 && marked > 0 && !has_name_below) {
            return true;
        }
    }
    return false;
}

void marks_list_find(struct found_tables *tables, const struct sheet *sheet,
    const struct finder_options *options, struct notes *notes)
{
    struct marks_guess r = {.notes = notes, .options = options};
    const struct table_kind kind = {
        NULL, marks_heading_of, marks_goes_on, read_header, &r, .propose = propose};
    if (table_wants(options->choices, sheet, notes) && markup_begin(sheet, notes)) {
        (void)finder_find(tables, sheet, &kind, options, notes);
    }
}

static size_t count_marks(const struct header *head, size_t column, size_t *others)
{
    const struct sheet *sheet = head->sheet;
    size_t count = 0;
    for (size_t row = head->end; row < sheet->row_count; row++) {
        struct cell_marks marks;
        size_t first;
        const char *text = sheet_text(sheet, row, column);
        /* The headings and the header of the next table do not count. */
        if (head->kinds[row] != TABLE_DATA || marks_cell_is_empty(text) || value_has(text, "м|ж")) {
            continue;
        }
        if (marks_cell_read(text, &marks) && marks.at[0].number <= 100) {
            count++;
        } else {
            *others += table_filled(sheet, row, &first) > 1 &&
                strchr(sheet_text(sheet, row, first), ':') == NULL;
        }
    }
    return count;
}

bool marks_list_fits(const struct sheet *sheet, struct notes *notes)
{
    const struct table_kind kind = {.heading_of = marks_heading_of};
    struct sheet top = *sheet;
    struct header head;
    size_t marks = 0;
    size_t others = 0;
    if (!header_find(&head, &top, &kind)) {
        return false;
    }
    marks_header_read(&head, (struct title_subjects){0}, notes);
    top.row_count = top.row_count < head.end + SAMPLE_ROWS ? top.row_count : head.end + SAMPLE_ROWS;
    const struct marks_header *header = head.columns;
    for (size_t at = 0; header != NULL && at < sheet->width; at++) {
        const struct marks_column *column = &header->columns[at];
        const char *subject = column->about.subject;
        if ((column->about.day != 0 || column->about.day_number != 0 || column->is_uncertain ||
                (column->role == AS_VALUE &&
                    (subject == NULL || title_has_usual_subject(subject)))) &&
            (head.kinds != NULL || header_find_rows(&head, &kind, NULL, notes))) {
            marks += count_marks(&head, at, &others);
        }
    }
    return marks > 0 && marks >= others;
}
