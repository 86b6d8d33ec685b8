/* Parses the HTML of an archive into cells.
 *
 * A later release may change the design of printouts, and must still compare today's archives. But
 * a forger can show another mark by a style alone. So the design need not be the current one, but
 * must be one that a release has written. Add to the two lists, and never remove from them. */
#include "base/hex.h"
#include "documents/archive/archive_cells.h"
#include "proto/proof/proof_text.h"

#include <ctype.h>
#include <stdio.h>

/* The SHA-256 of each style and each caption of a QR code, as add_to_design() reads them. */
static const char *const RELEASED_DESIGNS[] = {
    /* 0.3.0: the style of index.html, that of the printouts, and their caption. */
    "7f578bb6b473870e231c152b77f7b194daa1c19fc30399e8335937323d6e5557",
    "cc36b802de8b5f9f6e86c75751ffcdc333d5c73beeaf96be9340d9a80b6ce54e",
    "ad23a9af2cd1707c2c63019ed3d08c7c34dd1fdbdf92da730003acfaa4b4a844",
    /* The style of the printouts of 0.3.0 and 0.4.0 whose QR code has whole pixels. */
    "c83693bd43b0578b06bebf614cfb9ddff89d47a661e1d689dc3729f10df1fb04",
};

/* The role of an element, which decides where the element is allowed. */
enum role { BOX, TABLE, GROUP, ROW, CELL, BLOCK, INLINE, STYLE, PICTURE, CAPTION };

static const struct element {
    const char *name;
    enum role role;
    bool is_empty;
    /* The allowed attribute texts, separated by "|". Spans, links and paths are cut off before. */
    const char *forms;
} ELEMENTS[] = {
    {"!doctype", BOX, true, "| html|"},
    {"html", BOX, false, "| lang=\"ru\"|"},
    {"head", BOX, false, "||"},
    {"meta", BOX, true,
        "| charset=\"utf-8\"| name=\"viewport\" content=\"width=900\""
        "| name=\"viewport\" content=\"width=device-width\"|"},
    {"title", BLOCK, false, "||"},
    {"style", STYLE, false, "||"},
    {"body", BOX, false, "||"},
    {"main", BOX, false, "||"},
    {"article", BOX, false, "| class=\"paper n0\"|"},
    {"section", BOX, false, "| class=\"cover\"| class=\"list\"| class=\"page\"| class=\"bound\"|"},
    {"div", BOX, false, "| class=\"signs\"|"},
    {"ul", BOX, false, "||"},
    {"h1", BLOCK, false, "|| class=\"school\"|"},
    {"h2", BLOCK, false, "||"},
    {"li", BLOCK, false, "||"},
    {"pre", BLOCK, false, "||"},
    {"p", BLOCK, false,
        "|| class=\"class\"| class=\"key\"| class=\"none\"| class=\"sign\"| class=\"seal\""
        "| class=\"alarm\"|"},
    {"table", TABLE, false,
        "| class=\"persons\"| class=\"marks\"| class=\"marks full\"| class=\"topics\""
        "| class=\"sheet\"|"},
    {"thead", GROUP, false, "||"},
    {"tbody", GROUP, false, "||"},
    {"tr", ROW, false, "|| class=\"subjects\"| class=\"year\"|"},
    {"th", CELL, false,
        "|| class=\"caption\"| class=\"no\"| class=\"name\"| class=\"month\"| class=\"end\""
        "| class=\"period\"| class=\"decided\"|"},
    {"td", CELL, false,
        "|| class=\"no\"| class=\"name\"| class=\"text\"| class=\"date\"| class=\"mean\""
        "| class=\"end\"| class=\"period\"| class=\"absences\"| class=\"decided\"|"},
    {"span", INLINE, false, "|| class=\"post\"| class=\"line\"|"},
    {"small", INLINE, false, "||"},
    {"a", INLINE, false, "||"},
    {"br", INLINE, true, "||"},
    {"figure", PICTURE, false, "| class=\"qr\"|"},
    {"figcaption", CAPTION, false, "||"},
    {"svg", PICTURE, false, "| role=\"img\" aria-label=\"QR-код\"|"},
    {"desc", PICTURE, false, "||"},
    {"symbol", PICTURE, false, "||"},
    {"path", PICTURE, true, "||"},
    {"use", PICTURE, true, "||"},
};

enum { DEPTH_MAX = 16, COLUMNS_MAX = 256, FORM_SIZE = 128, HASH_DIGITS = 2 * SHA256_SIZE };

struct page_reader {
    struct archive_cells *out;
    struct bytes rest;
    uint32_t line;
    const struct element *open[DEPTH_MAX];
    size_t depth;
    uint32_t top, column;
    uint16_t covered[COLUMNS_MAX]; /* Per column: the rows that a cell above still spans. */
    bool has_cell; /* A cell was begun in `out` for the open HTML block or table cell. */
    bool has_text, needs_space;
    struct sha256 designs[ARCHIVE_DESIGNS];
};

bool archive_design_is_released(const uint8_t hash[SHA256_SIZE])
{
    char digits[HASH_DIGITS + 1];
    bool is_known = false;
    (void)hex_encode(hash, SHA256_SIZE, digits);
    for (size_t i = 0; i < sizeof RELEASED_DESIGNS / sizeof *RELEASED_DESIGNS; i++) {
        is_known = is_known || strcmp(digits, RELEASED_DESIGNS[i]) == 0;
    }
    return is_known;
}

static bool is_in(const struct page_reader *r, const char *name)
{
    return r->depth > 0 && strcmp(r->open[r->depth - 1]->name, name) == 0;
}

static enum role open_role(const struct page_reader *r)
{
    return r->depth > 0 ? r->open[r->depth - 1]->role : BOX;
}

/* ---- text ---- */

/* A style contains the hash of the printout's text, for the footer. That hash is skipped. */
static void add_to_design(struct sha256 *design, struct bytes text)
{
    size_t from = 0;
    size_t digits = 0;
    for (size_t i = 0; i < text.size; i++) {
        digits = isxdigit(text.data[i]) ? digits + 1 : 0;
        if (digits == HASH_DIGITS) {
            sha256_update(design, text.data + from, i + 1 - HASH_DIGITS - from);
            sha256_update(design, "<>", 2); /* Marks the skipped hash. No text contains "<>". */
            from = i + 1;
            digits = 0;
        }
    }
    sha256_update(design, text.data + from, text.size - from);
}

/* A block without text makes no row, so a row is begun only at the block's first letter. */
static void add_letters(struct page_reader *r, struct bytes letters)
{
    if (!r->has_cell) {
        archive_cells_begin_row(r->out,
            (struct archive_row){
                .line = r->line, .top = (uint32_t)archive_cells_row_count(r->out)});
        archive_cells_begin_cell(r->out, (struct archive_cell){.width = 1, .height = 1});
        r->has_cell = true;
    }
    archive_cells_add_text(r->out, bytes_of(" ", r->has_text && r->needs_space));
    archive_cells_add_text(r->out, letters);
    r->has_text = true;
    r->needs_space = false;
}

static struct bytes take_letter(struct bytes *text)
{
    static const char *const entities[][2] = {
        {"&amp;", "&"}, {"&lt;", "<"}, {"&gt;", ">"}, {"&quot;", "\""}, {"&#39;", "'"}};
    for (size_t i = 0; text->data[0] == '&' && i < sizeof entities / sizeof *entities; i++) {
        if (proof_take_word(text, entities[i][0])) {
            return bytes_of(entities[i][1], 1);
        }
    }
    *text = bytes_of(text->data + 1, text->size - 1);
    return bytes_of(text->data - 1, 1);
}

static void take_text(struct page_reader *r, struct bytes text)
{
    static const char spaces[] = {' ', '\t', '\r', '\n'};
    const enum role role = open_role(r);
    if (role == STYLE || role == CAPTION) {
        add_to_design(
            &r->designs[role == STYLE ? ARCHIVE_DESIGN_STYLE : ARCHIVE_DESIGN_CAPTION], text);
    }
    const bool is_unseen = role == STYLE || role == CAPTION || is_in(r, "desc");
    while (text.size > 0) {
        const struct bytes from = text;
        const struct bytes letter = take_letter(&text);
        r->line += letter.data[0] == '\n';
        if (is_unseen || memchr(spaces, letter.data[0], sizeof spaces) != NULL) {
            r->needs_space = true;
        } else if (role == CELL || role == BLOCK || role == INLINE) {
            add_letters(r, letter);
        } else {
            archive_cells_note_fault(r->out, r->line, "a text is out of place: ", from);
        }
    }
}

/* ---- tags ---- */

/* Removes ` NAME="VALUE"` from the end of the tag, where printouts write it. */
static struct bytes take_attribute(struct bytes *tag, const char *start, const char *letters)
{
    const size_t size = strlen(start);
    const bool has_slash = tag->size > 0 && tag->data[tag->size - 1] == '/';
    const size_t end = tag->size - has_slash;
    if (end < size + 1 || tag->data[end - 1] != '"') {
        return bytes_of("", 0);
    }
    size_t from = end - 1;
    while (
        from > size && tag->data[from - 1] != 0 && strchr(letters, tag->data[from - 1]) != NULL) {
        from--;
    }
    if (memcmp(tag->data + from - size, start, size) != 0) {
        return bytes_of("", 0);
    }
    const struct bytes value = bytes_of(tag->data + from, end - 1 - from);
    tag->size = from - size;
    return value;
}

static uint16_t take_span(struct bytes *tag, const char *start)
{
    const struct bytes digits = take_attribute(tag, start, "0123456789");
    unsigned span = 0;
    for (size_t i = 0; i < digits.size && span < COLUMNS_MAX; i++) {
        span = span * 10 + (unsigned)(digits.data[i] - '0');
    }
    /* To a browser, a span of 0 means all rows. */
    return digits.size == 0 ? 1 : span > 0 && span < COLUMNS_MAX ? (uint16_t)span : COLUMNS_MAX;
}

static bool has_form(const struct element *element, struct bytes form)
{
    char between_bars[FORM_SIZE];
    return form.size < FORM_SIZE - 2 && memchr(form.data, '|', form.size) == NULL &&
        memchr(form.data, 0, form.size) == NULL &&
        snprintf(between_bars, FORM_SIZE, "|%.*s|", (int)form.size, (const char *)form.data) > 0 &&
        strstr(element->forms, between_bars) != NULL;
}

static bool may_open(const struct page_reader *r, const struct element *element)
{
    const enum role above = open_role(r);
    switch ((int)element->role) {
    case GROUP:
        return above == TABLE;
    case ROW:
        return above == GROUP;
    case CELL:
        return above == ROW;
    case INLINE:
        return above == CELL || above == BLOCK || above == INLINE;
    case CAPTION:
        return is_in(r, "figure");
    case PICTURE: /* A drawing must be in the figure, or it could cover marks. */
        return strcmp(element->name, "figure") == 0 ? is_in(r, "article") : above == PICTURE;
    default:
        return above == BOX;
    }
}

static void begin_row(struct page_reader *r)
{
    archive_cells_begin_row(r->out,
        (struct archive_row){.line = r->line, .top = r->top, .is_heading = is_in(r, "thead")});
    for (size_t i = 0; i < COLUMNS_MAX; i++) {
        r->covered[i] = (uint16_t)(r->covered[i] > 0 ? r->covered[i] - 1 : 0);
    }
    r->column = 0;
}

static void begin_cell(struct page_reader *r, struct bytes *form)
{
    const uint16_t height = take_span(form, " rowspan=\"");
    const uint16_t width = take_span(form, " colspan=\"");
    while (r->column < COLUMNS_MAX && r->covered[r->column] > 0) {
        r->column++;
    }
    archive_cells_begin_cell(
        r->out, (struct archive_cell){.column = r->column, .width = width, .height = height});
    for (uint16_t i = 0; i < width && r->column < COLUMNS_MAX; i++) {
        r->covered[r->column++] = height;
    }
    r->has_cell = true;
    r->has_text = false;
}

/* Opens an element. Returns the attributes of its tag that were not consumed. */
static struct bytes begin_element(
    struct page_reader *r, const struct element *element, struct bytes form)
{
    static const char path_letters[] = "abcdefghijklmnopqrstuvwxyzADEMR0123456789 ./-";
    if (element->role == TABLE) {
        r->top = (uint32_t)archive_cells_row_count(r->out);
    } else if (element->role == GROUP) { /* A rowspan ends with its thead or tbody. */
        memset(r->covered, 0, sizeof r->covered);
    } else if (element->role == ROW) {
        begin_row(r);
    } else if (element->role == CELL) {
        begin_cell(r, &form);
    } else if (element->role == BLOCK) {
        r->has_cell = r->has_text = false;
    }
    if (strcmp(element->name, "title") == 0) { /* Mark it, so it differs from a visible text. */
        add_letters(r, bytes_of_text("<title>"));
    } else if (strcmp(element->name, "a") == 0) {
        add_letters(r, bytes_of("<", 1));
        add_letters(r, take_attribute(&form, " href=\"", path_letters));
        add_letters(r, bytes_of(">", 1));
    } else if (strcmp(element->name, "symbol") == 0) {
        (void)take_attribute(&form, " viewBox=\"", "0123456789 ");
        (void)take_attribute(&form, " id=\"", path_letters);
    } else if (strcmp(element->name, "use") == 0) {
        (void)take_attribute(&form, " href=\"#", path_letters);
    } else if (strcmp(element->name, "path") == 0) {
        (void)take_attribute(&form, " d=\"", path_letters);
    }
    r->needs_space |= strcmp(element->name, "br") == 0;
    return form;
}

static const struct element *take_name(struct bytes *tag)
{
    const uint8_t *space = memchr(tag->data, ' ', tag->size);
    const struct bytes name =
        bytes_of(tag->data, space != NULL ? (size_t)(space - tag->data) : tag->size);
    *tag = bytes_of(tag->data + name.size, tag->size - name.size);
    for (size_t i = 0; i < sizeof ELEMENTS / sizeof *ELEMENTS; i++) {
        if (bytes_equal(name, bytes_of_text(ELEMENTS[i].name))) {
            return &ELEMENTS[i];
        }
    }
    return NULL;
}

/* `tag` is the text between < and >. Returns false if no release writes this tag at this place. */
static bool take_tag(struct page_reader *r, struct bytes tag)
{
    const bool is_end = proof_take_word(&tag, "/");
    const struct element *element = take_name(&tag);
    if (element == NULL || (is_end ? !is_in(r, element->name) : !may_open(r, element))) {
        return false;
    }
    if (is_end) {
        r->depth--;
        return tag.size == 0;
    }
    if (r->depth == DEPTH_MAX) {
        return false;
    }
    tag = begin_element(r, element, tag);
    if (!element->is_empty) {
        r->open[r->depth++] = element;
    }
    return has_form(element, tag);
}

void archive_cells_read_html(struct bytes file, struct archive_cells *out)
{
    struct page_reader r = {.out = out, .rest = file, .line = 1};
    struct bytes piece;
    for (size_t i = 0; i < ARCHIVE_DESIGNS; i++) {
        sha256_init(&r.designs[i]);
    }
    while (!out->has_failed && proof_take_until(&r.rest, '<', &piece)) {
        take_text(&r, piece);
        const bool has_end = proof_take_until(&r.rest, '>', &piece);
        if (!has_end || !take_tag(&r, piece)) {
            archive_cells_note_fault(out, r.line, "no release writes this here: ",
                has_end ? bytes_of(piece.data - 1, piece.size + 2) : bytes_of("<", 1));
        }
    }
    take_text(&r, r.rest);
    if (r.depth > 0) {
        archive_cells_note_fault(out, r.line, "it is truncated", bytes_of("", 0));
    }
    for (size_t i = 0; i < ARCHIVE_DESIGNS; i++) {
        sha256_final(&r.designs[i], out->designs[i]);
    }
}
