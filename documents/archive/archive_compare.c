#include "documents/archive/archive_compare.h"

#include "base/hex.h"
#include "documents/archive/archive_cells.h"
#include "documents/archive/archive_drawn.h"
#include "proto/words/words.h"

#include <fnmatch.h>
#include <utf8proc.h>

enum {
    TEXT_SIZE = 400,
    /* The number of leading columns that identify a row. */
    NAMING_COLUMNS_OF_CSV = 5,
    NAMING_COLUMNS_OF_HTML = 2,
    ROWS_SPANNED_MAX = 16,
};

struct comparison {
    const char *file;
    struct archive_cells shown, truth;
    uint32_t naming_columns;
    size_t found;
    archive_difference_cb each;
    void *arg;
};

static void tell(struct comparison *c, struct archive_difference difference)
{
    const char **texts[] = {
        &difference.row, &difference.heading, &difference.shown, &difference.truth};
    for (size_t i = 0; i < sizeof texts / sizeof *texts; i++) {
        *texts[i] = *texts[i] != NULL ? *texts[i] : "";
    }
    difference.file = c->file;
    if (c->found++ < ARCHIVE_DIFFERENCES_MAX) {
        c->each(c->arg, &difference);
    }
}

/* ---- words for a place ---- */

/* Appends the cell's text, unless it is empty. Returns out. */
static const char *add_cell(
    const struct archive_cells *cells, const struct archive_cell *cell, char out[TEXT_SIZE])
{
    const struct bytes text = archive_cells_text(cells, cell);
    const size_t used = strlen(out);
    if (text.size > 0) {
        (void)snprintf(out + used, TEXT_SIZE - used, "%s%.*s", used > 0 ? "; " : "",
            text.size < TEXT_SIZE ? (int)text.size : TEXT_SIZE, (const char *)text.data);
    }
    return words_cut(out);
}

static const char *row_text(const struct archive_cells *cells, size_t at, char out[TEXT_SIZE])
{
    const struct archive_row *row = archive_cells_row(cells, at);
    *out = '\0';
    for (size_t i = 0; i < row->count; i++) {
        (void)add_cell(cells, &archive_cells_of(cells, row)[i], out);
    }
    return out;
}

/* Writes the cells that identify row `at`. One may begin rows above, as a pupil's name does. */
static void name_row(const struct comparison *c, size_t at, uint32_t column, char out[TEXT_SIZE])
{
    const uint32_t end = column < c->naming_columns ? column : c->naming_columns;
    const size_t top = archive_cells_row(&c->truth, at)->top;
    for (size_t k = at - top < ROWS_SPANNED_MAX ? top : at - ROWS_SPANNED_MAX; k <= at; k++) {
        const struct archive_row *row = archive_cells_row(&c->truth, k);
        for (size_t i = 0; i < row->count; i++) {
            const struct archive_cell *cell = &archive_cells_of(&c->truth, row)[i];
            const bool names_period = k == at && i == 0 && cell->column == end && end < column;
            if ((cell->column < end || names_period) && k + cell->height > at) {
                (void)add_cell(&c->truth, cell, out);
            }
        }
    }
}

static void name_column(const struct comparison *c, size_t at, uint32_t column, char out[TEXT_SIZE])
{
    for (size_t k = archive_cells_row(&c->truth, at)->top;
         k < at && archive_cells_row(&c->truth, k)->is_heading; k++) {
        const struct archive_row *row = archive_cells_row(&c->truth, k);
        for (size_t i = 0; i < row->count; i++) {
            const struct archive_cell *cell = &archive_cells_of(&c->truth, row)[i];
            if (cell->column <= column && column < cell->column + cell->width) {
                (void)add_cell(&c->truth, cell, out);
            }
        }
    }
}

/* ---- rows ---- */

static bool have_same_text(
    const struct comparison *c, const struct archive_cell *shown, const struct archive_cell *truth)
{
    return bytes_equal(archive_cells_text(&c->shown, shown), archive_cells_text(&c->truth, truth));
}

/* Two rows that are both past the ends of their files also count as the same. */
static bool are_same_rows(const struct comparison *c, size_t i, size_t k)
{
    const bool has_shown = i < archive_cells_row_count(&c->shown);
    if (!has_shown || k >= archive_cells_row_count(&c->truth)) {
        return !has_shown && k >= archive_cells_row_count(&c->truth);
    }
    const struct archive_row *shown = archive_cells_row(&c->shown, i);
    const struct archive_row *truth = archive_cells_row(&c->truth, k);
    bool is_same = shown->count == truth->count && shown->is_heading == truth->is_heading &&
        (shown->top == i) == (truth->top == k);
    for (size_t n = 0; is_same && n < shown->count; n++) {
        const struct archive_cell *a = &archive_cells_of(&c->shown, shown)[n];
        const struct archive_cell *b = &archive_cells_of(&c->truth, truth)[n];
        is_same = a->column == b->column && a->width == b->width && a->height == b->height &&
            have_same_text(c, a, b);
    }
    return is_same;
}

static void tell_cells(struct comparison *c, size_t i, size_t k)
{
    static const struct archive_cell none;
    const struct archive_row *shown = archive_cells_row(&c->shown, i);
    const struct archive_row *truth = archive_cells_row(&c->truth, k);
    const size_t before = c->found;
    for (size_t n = 0; (n < shown->count || n < truth->count) && c->found < ARCHIVE_DIFFERENCES_MAX;
         n++) {
        const struct archive_cell *a =
            n < shown->count ? &archive_cells_of(&c->shown, shown)[n] : &none;
        const struct archive_cell *b =
            n < truth->count ? &archive_cells_of(&c->truth, truth)[n] : &none;
        if (have_same_text(c, a, b)) {
            continue;
        }
        char texts[4][TEXT_SIZE] = {""};
        const uint32_t column = b != &none ? b->column : a->column;
        name_row(c, k, column, texts[0]);
        name_column(c, k, column, texts[1]);
        tell(c,
            (struct archive_difference){.kind = ARCHIVE_CELL_DIFFERS,
                .line = shown->line,
                .column = column + 1,
                .row = texts[0],
                .heading = texts[1],
                .shown = add_cell(&c->shown, a, texts[2]),
                .truth = add_cell(&c->truth, b, texts[3])});
    }
    if (c->found == before) {
        tell(c,
            (struct archive_difference){.kind = ARCHIVE_MARKUP_DIFFERS,
                .line = shown->line,
                .shown = "the cells of this row are in different positions"});
    }
}

/* Row i of the archive differs from the correct row k. The nearest matching rows show the cause. */
static enum archive_difference_kind find_cause(const struct comparison *c, size_t i, size_t k)
{
    const size_t shown_left = archive_cells_row_count(&c->shown) - i;
    const size_t true_left = archive_cells_row_count(&c->truth) - k;
    for (size_t n = 1; n <= shown_left || n <= true_left; n++) {
        if (n <= shown_left && n <= true_left && are_same_rows(c, i + n, k + n)) {
            return ARCHIVE_CELL_DIFFERS;
        }
        if (n <= true_left && are_same_rows(c, i, k + n)) {
            return ARCHIVE_ROW_MISSING;
        }
        if (n <= shown_left && are_same_rows(c, i + n, k)) {
            return ARCHIVE_ROW_ADDED;
        }
    }
    return ARCHIVE_CELL_DIFFERS; /* Not reached: the loop returns at the end of either file. */
}

static void compare_rows(struct comparison *c)
{
    const size_t shown_count = archive_cells_row_count(&c->shown);
    const size_t true_count = archive_cells_row_count(&c->truth);
    char text[TEXT_SIZE];
    for (size_t i = 0, k = 0;
         (i < shown_count || k < true_count) && c->found < ARCHIVE_DIFFERENCES_MAX;) {
        if (are_same_rows(c, i, k)) {
            i++;
            k++;
            continue;
        }
        struct archive_difference difference = {.kind = find_cause(c, i, k),
            .line = i < shown_count ? archive_cells_row(&c->shown, i)->line
                : i > 0             ? archive_cells_row(&c->shown, i - 1)->line + 1
                                    : 1};
        if (difference.kind == ARCHIVE_ROW_MISSING) {
            difference.truth = row_text(&c->truth, k++, text);
            tell(c, difference);
        } else if (difference.kind == ARCHIVE_ROW_ADDED) {
            difference.shown = row_text(&c->shown, i++, text);
            tell(c, difference);
        } else {
            tell_cells(c, i++, k++);
        }
    }
}

/* ---- files ---- */

static void compare_markup(struct comparison *c)
{
    static const char *const names[ARCHIVE_DESIGNS] = {"style", "caption of the QR code"};
    char digits[2 * SHA256_SIZE + 1];
    char text[TEXT_SIZE];
    if (c->shown.fault[0] != '\0') {
        tell(c,
            (struct archive_difference){.kind = ARCHIVE_MARKUP_DIFFERS,
                .line = c->shown.fault_line,
                .shown = c->shown.fault});
    }
    for (size_t i = 0; i < ARCHIVE_DESIGNS; i++) {
        const uint8_t *design = c->shown.designs[i];
        if (memcmp(design, c->truth.designs[i], SHA256_SIZE) != 0 &&
            !archive_design_is_released(design)) {
            (void)snprintf(text, sizeof text, "no release writes this %s (%s)", names[i],
                hex_encode(design, SHA256_SIZE, digits));
            tell(c, (struct archive_difference){.kind = ARCHIVE_MARKUP_DIFFERS, .shown = text});
        }
    }
}

static bool matches(const char *name, const char *pattern)
{
    return fnmatch(pattern, name, FNM_CASEFOLD) == 0;
}

/* Whether a spreadsheet has resaved the CSV. All cells would differ, and bury the real edits. */
static bool is_resaved_csv(const struct comparison *c)
{
    if (archive_cells_row_count(&c->shown) == 0 || archive_cells_row_count(&c->truth) == 0) {
        return false;
    }
    const struct archive_row *heading = archive_cells_row(&c->shown, 0);
    if (heading->count <= 1) {
        return archive_cells_row(&c->truth, 0)->count > 1;
    }
    const struct bytes first = archive_cells_text(&c->shown, archive_cells_of(&c->shown, heading));
    utf8proc_int32_t letter;
    return utf8proc_iterate(first.data, (utf8proc_ssize_t)first.size, &letter) < 0;
}

static int compare_file(struct comparison *c, struct bytes shown, struct bytes truth)
{
    const bool is_csv = matches(c->file, "*.csv");
    void (*read)(struct bytes, struct archive_cells *) =
        is_csv ? archive_cells_read_csv : archive_cells_read_html;
    c->naming_columns = is_csv ? NAMING_COLUMNS_OF_CSV : NAMING_COLUMNS_OF_HTML;
    read(shown, &c->shown);
    read(truth, &c->truth);
    const bool has_failed = c->shown.has_failed || c->truth.has_failed;
    if (!has_failed && is_csv && is_resaved_csv(c)) {
        tell(c,
            (struct archive_difference){.kind = ARCHIVE_MARKUP_DIFFERS,
                .line = 1,
                .shown = "it is not UTF-8 with semicolons, so its cells cannot be compared. A "
                         "spreadsheet may have saved it"});
    } else if (!has_failed) {
        compare_rows(c);
        compare_markup(c);
    }
    archive_cells_deinit(&c->shown);
    archive_cells_deinit(&c->truth);
    return has_failed ? STATUS_NO_MEMORY : STATUS_OK;
}

/* Whether this is a known file that is not rebuilt from the entries, and so is not compared. */
static bool is_no_table(const char *name)
{
    static const char *const names[] = {"entries", "omitted", "leaves", "year", "checkpoint",
        "keys", ARCHIVE_DRAWN, "README.txt", "verify.py", "cosigned/????????", "schema/*.proto"};
    const char *last = strrchr(name, '/') != NULL ? strrchr(name, '/') + 1 : name;
    /* Allow macOS's «._index.html», but not «SHA256SUMS.html», which a person could open. */
    bool is_known = archive_ignores(name) &&
        (*last == '.' || (!matches(name, "*htm*") && !matches(name, "*.csv")));
    for (size_t i = 0; i < sizeof names / sizeof *names; i++) {
        is_known = is_known || fnmatch(names[i], name, 0) == 0;
    }
    return is_known;
}

int archive_compare(
    struct archive_files shown, struct archive_files truth, archive_difference_cb each, void *arg)
{
    int status = STATUS_OK;
    for (size_t i = 0; status == STATUS_OK && i < truth.count; i++) {
        struct comparison c = {.file = truth.at[i].name, .each = each, .arg = arg};
        const struct archive_file *file = archive_files_find(shown, c.file);
        if (is_no_table(c.file)) {
            continue;
        }
        if (file == NULL) {
            tell(&c, (struct archive_difference){.kind = ARCHIVE_FILE_MISSING});
        } else if (!bytes_equal(file->bytes, truth.at[i].bytes)) {
            status = compare_file(&c, file->bytes, truth.at[i].bytes);
        }
    }
    for (size_t i = 0; i < shown.count; i++) {
        struct comparison c = {.file = shown.at[i].name, .each = each, .arg = arg};
        if (!is_no_table(c.file) && archive_files_find(truth, c.file) == NULL) {
            tell(&c, (struct archive_difference){.kind = ARCHIVE_FILE_ADDED});
        }
    }
    return status;
}
