#include "documents/import/model/markups.h"

#include "base/text_match.h"
#include "documents/import/model/sheet_view.h"

#include <stdlib.h>
#include <string.h>

enum { DECIMAL = 10, SHEETS_TRIED = 20, SAVED_MAX = 50, LIKE_CELLS_MAX = 12, LIKE_CELLS_SAVED = 3 };

enum { WORK_MAX = 200000000 };

/* Embeds the built-in markups. The compiler omits this dependency, so the Makefile lists it. */
__asm__(".pushsection .rodata\n"
        ".globl markups_ready\n"
        "markups_ready: .incbin \"documents/import/model/ready_markups.json\"\n"
        ".byte 0\n"
        ".popsection\n");
extern const char markups_ready[];

static const char *const reaches[] = {"", "-like", "-each", "all"};

static const char *text_of(const json_t *object, const char *key)
{
    const char *text = json_string_value(json_object_get(object, key));
    return text != NULL ? text : "";
}

/* ---- markup edits ---- */

/* Parses "mark-1-C2:T2-like". Returns the number of the sheet, or 0 if it is no markup edit. */
static size_t read_markup_edit(const char *key, const json_t *role, struct markup_edit *edit)
{
    char *end = NULL;
    const size_t number = strtoul(key + strlen("mark-"), &end, DECIMAL);
    if (*end++ != '-' || !json_is_string(role) ||
        !markup_role_find(json_string_value(role), &edit->role)) {
        return 0;
    }
    const char *reach = range_read(end, &edit->range);
    for (edit->reach = REACH_HERE; reach != NULL && edit->reach < REACH_BLANK; edit->reach++) {
        if (strcmp(reach, reaches[edit->reach]) == 0) {
            return number;
        }
    }
    edit->reach = REACH_BLANK;
    return strcmp(end, reaches[REACH_BLANK]) == 0 && edit->role == AS_NONE ? number : 0;
}

/* Adds the markup edits among `answers` to m->edits. Those of a saved markup are applied to
 * `sheet`, `shift` rows further down. For the user's own edits, `sheet` is NULL. */
static void take_markup_edits(struct markups *m, json_t *answers, const struct workbook *book,
    const struct sheet *sheet, int64_t shift, struct notes *notes)
{
    const char *key;
    json_t *role;
    json_object_foreach(answers, key, role)
    {
        struct markup_edit edit = {0};
        if (!text_begins_with(key, "mark-") ||
            (json_is_string(role) && json_string_length(role) == 0)) {
            continue;
        }
        const size_t number = read_markup_edit(key, role, &edit);
        if (number == 0 || (sheet == NULL && number > book->count)) {
            notes_add(notes, NOTE_FAULT, (struct place){0},
                NOTES_IN(notes,
                    "the answer %s names no sheet, cells and role. Write it as mark-1-C2:T2=day",
                    "Ответ «%s» не называет лист, клетки и то, что в них"),
                notes_excerpt(notes, key));
            return;
        }
        if (m->edits.count == MARKUP_EDITS_MAX) {
            notes_add(notes, NOTE_FAULT, (struct place){0},
                NOTES_IN(notes, "a markup has at most %d ranges: mark whole rows and columns",
                    "В разметке может быть не больше %d выделений: выделяйте целые строки и "
                    "столбцы"),
                MARKUP_EDITS_MAX);
            return;
        }
        struct range *range = &edit.range;
        edit.sheet = sheet != NULL ? sheet : &book->sheets[number - 1];
        const struct markup_edit *last =
            m->edits.count > 0 ? &m->edits.at[m->edits.count - 1] : NULL;
        edit.page_top =
            last != NULL && last->sheet == edit.sheet ? last->page_top : like_pages_top(edit.sheet);
        if (edit.reach < REACH_EACH && range->bottom + shift <= 0) {
            continue; /* This file has fewer title rows, so the edit's rows do not exist. */
        }
        if (edit.reach < REACH_EACH) {
            range->top = range->top + shift > 0 ? (uint32_t)(range->top + shift) : 1;
            range->bottom =
                range->bottom < RANGE_OPEN ? (uint32_t)(range->bottom + shift) : RANGE_OPEN;
        }
        m->edits.at[m->edits.count++] = edit;
    }
}

/* ---- saved markups ---- */

static bool has_cells(const struct sheet *sheet, json_t *like, int64_t shift)
{
    const char *key;
    json_t *text;
    json_object_foreach(like, key, text)
    {
        struct range cell;
        if (range_read(key, &cell) == NULL || !json_is_string(text) || cell.top + shift < 1) {
            return false;
        }
        const size_t row = sheet_row_from(sheet, (uint32_t)(cell.top + shift));
        const bool is_there = row < sheet->row_count && sheet->rows[row].number == cell.top + shift;
        if (!like_pages_are_twins(
                is_there ? sheet_text(sheet, row, cell.left - 1) : "", json_string_value(text))) {
            return false;
        }
    }
    return true;
}

/* Whether the sheet has the cells that identify the markup. Its title may shift their rows. */
static bool fits(const json_t *markup, const struct sheet *sheet, int64_t *shift)
{
    json_t *like = json_object_get(markup, "like");
    const bool is_known = json_object_size(like) > 0 && json_object_size(like) <= LIKE_CELLS_MAX;
    for (int i = 0; is_known && i < 2 * TITLE_ROWS_MAX; i++) {
        *shift = i < TITLE_ROWS_MAX ? i : TITLE_ROWS_MAX - 1 - i;
        if (has_cells(sheet, like, *shift)) {
            return true;
        }
    }
    return false;
}

static void take_chosen(struct markups *m, const struct workbook *book, struct notes *notes)
{
    const char *chosen = text_of(m->answers, "markup");
    const struct sheet *last = NULL;
    size_t number;
    json_t *markup;
    json_array_foreach(m->saved, number, markup)
    {
        json_t *answers = json_object_get(markup, "answers");
        const bool is_chosen = last == NULL && strcmp(text_of(markup, "key"), chosen) == 0;
        for (size_t i = 0; is_chosen && i < book->count && notes_status(notes) == STATUS_OK; i++) {
            int64_t shift;
            const struct sheet *sheet = &book->sheets[i];
            if (!markup_edits_correct(&m->edits, sheet) && fits(markup, sheet, &shift)) {
                take_markup_edits(m, answers, book, sheet, shift, notes);
                last = sheet;
            }
        }
        if (is_chosen && last != NULL) {
            (void)json_object_update_missing(m->answers, answers);
            m->chosen = answers;
        }
    }
    if (last == NULL) {
        notes_add(notes, NOTE_FAULT, (struct place){0},
            NOTES_IN(notes, "no saved markup '%s' fits this file",
                "Разметка «%s» не подходит к этому файлу"),
            notes_excerpt(notes, chosen));
    }
}

/* Limits the work, because each markup edit may visit all cells, also the empty ones. */
static void check_work(const struct markups *m, const struct workbook *book, struct notes *notes)
{
    size_t cells = 0;
    for (size_t i = 0; i < book->count; i++) {
        cells += book->sheets[i].row_count * book->sheets[i].width;
    }
    if (!book->is_large && cells * m->edits.count > WORK_MAX) {
        notes_add(notes, NOTE_FAULT, (struct place){0},
            NOTES_IN(notes, "files of this size can have at most %zu marked ranges: divide them",
                "В таких больших файлах может быть не больше %zu выделений: разделите их"),
            WORK_MAX / cells);
    }
}

bool markups_take(
    struct markups *m, const json_t *answers, const struct workbook *book, struct notes *notes)
{
    json_t *own = (json_t *)(uintptr_t)answers; /* jansson iterates only over mutable objects. */
    const char *kind = text_of(answers, "kind");
    const bool may_be_grid = kind[0] == '\0' || value_is(kind, "marks|timetable");
    json_t *ready = json_loads(may_be_grid && book->count > 0 ? markups_ready : "[]", 0, NULL);
    const char *saved = text_of(answers, "markups");
    m->answers = own != NULL ? json_copy(own) : json_object();
    /* Treat kind=teaching as kind=timetable: one reader takes both, and tells them by the cells. */
    const bool has_kind = strcmp(kind, "teaching") != 0 ||
        json_object_set_new(m->answers, "kind", json_string("timetable")) == 0;
    m->saved = json_loads(saved[0] != '\0' ? saved : "[]", 0, NULL);
    if (!json_is_array(m->saved) || json_array_size(m->saved) > SAVED_MAX) {
        notes_add(notes, NOTE_FAULT, (struct place){0},
            NOTES_IN(notes, "the saved markups are not a JSON array of at most %d",
                "Сохранённые разметки не читаются, или их больше %d"),
            SAVED_MAX);
        json_decref(m->saved);
        m->saved = json_array();
    }
    m->own_count = json_array_size(m->saved);
    const bool is_whole = m->answers != NULL && has_kind && json_array_extend(m->saved, ready) == 0;
    json_decref(ready);
    if (is_whole && book->count > 0 && text_of(answers, "markup")[0] != '\0') {
        take_chosen(m, book, notes);
    }
    if (book->count > 0) {
        take_markup_edits(m, own, book, NULL, 0, notes);
    }
    check_work(m, book, notes);
    return is_whole;
}

void markups_deinit(struct markups *m)
{
    json_decref(m->answers);
    json_decref(m->saved);
}

/* ---- the preview ---- */

static void add_offer(json_t *offers, const json_t *markup)
{
    (void)json_array_append_new(offers,
        json_pack("{s:s, s:s}", "key", text_of(markup, "key"), "name", text_of(markup, "name")));
}

/* Offers all the user's markups that fit, and the built-in one that matches the most cells. */
static json_t *describe_offers(const struct markups *m, const struct workbook *book)
{
    const char *kind = text_of(m->answers, "kind");
    json_t *offers = json_array();
    json_t *best = NULL;
    size_t number;
    json_t *markup;
    json_array_foreach(m->saved, number, markup)
    {
        const char *own_kind = text_of(json_object_get(markup, "answers"), "kind");
        bool is_fitting = false;
        for (size_t i = 0; i < book->count && i < SHEETS_TRIED && !is_fitting; i++) {
            is_fitting = (kind[0] == '\0' || own_kind[0] == '\0' || strcmp(kind, own_kind) == 0) &&
                fits(markup, &book->sheets[i], &(int64_t){0});
        }
        if (is_fitting && number < m->own_count) {
            add_offer(offers, markup);
        } else if (is_fitting &&
            json_object_size(json_object_get(markup, "like")) >
                json_object_size(json_object_get(best, "like"))) {
            best = markup;
        }
    }
    if (best != NULL) {
        add_offer(offers, best);
    }
    return offers;
}

static json_t *describe_likeness(const struct sheet *sheet, struct notes *notes)
{
    const size_t top = like_pages_top(sheet);
    const size_t row = top < sheet->row_count ? top : 0;
    json_t *like = json_object();
    for (size_t at = 0; at < sheet->width && json_object_size(like) < LIKE_CELLS_SAVED; at++) {
        const struct place place = sheet_place(sheet, row, at);
        const char *text = sheet_text(sheet, row, at);
        /* Do not recognise the layout by cells with days: the next file will have other days. */
        const bool is_day =
            strpbrk(text, "0123456789") != NULL && !like_pages_are_twins(text, "5А");
        if (text[0] != '\0' && (!is_day || json_object_size(like) == 0)) {
            (void)json_object_set_new(
                like, notes_reference(notes, place.row, place.column), json_string(text));
        }
    }
    return like;
}

/* Returns the markup to save for similar files. Cells set to `none` in this sheet alone are
 * specific to this file, and are left out. */
static json_t *describe_to_save(
    const struct markups *m, const struct sheet *sheet, struct notes *notes)
{
    json_t *answers = json_object();
    const char *key;
    json_t *value;
    for (size_t i = 0; i < m->edits.count; i++) {
        const struct markup_edit *at = &m->edits.at[i];
        if (at->reach == REACH_HERE ? at->sheet == sheet && at->role != AS_NONE
                                    : like_pages_match(at->sheet, sheet)) {
            key = notes_format(notes, "mark-1-%s%s",
                at->reach != REACH_BLANK ? range_text(at->range, notes) : "", reaches[at->reach]);
            (void)json_object_del(answers, key); /* A later edit wins. */
            (void)json_object_set_new(answers, key, json_string(markup_role_key(at->role)));
        }
    }
    json_object_foreach(m->answers, key, value)
    {
        if (value_begins(key, "heading|sign|split|captions|kind")) {
            (void)json_object_set(answers, key, value);
        }
    }
    return json_pack("{s:o, s:o}", "like", describe_likeness(sheet, notes), "answers", answers);
}

json_t *markups_describe(const struct markups *m, const struct workbook *book, struct notes *notes)
{
    char *end = NULL;
    const size_t viewed = strtoul(text_of(m->answers, "view"), &end, DECIMAL);
    const uint32_t from = *end == '-' ? (uint32_t)strtoul(end + 1, NULL, DECIMAL) : 0;
    json_t *sheets = json_array();
    size_t shown = 0; /* The sheet that is asked for, or the nearest one that is read. */
    const struct sheet *first = m->edits.count > 0 ? m->edits.at[0].sheet : NULL;
    for (size_t i = 0; i < book->count; i++) {
        const struct sheet *sheet = &book->sheets[i];
        if (sheet->row_count == 0 || sheet->rows->markup == NULL) {
            continue;
        }
        (void)json_array_append_new(sheets,
            json_pack("{s:I, s:s*, s:o}", "number", (json_int_t)i + 1, "title", sheet->title,
                "ranges", sheet_view_ranges(sheet, notes)));
        shown = shown < viewed ? i + 1 : shown;
        first = first != NULL ? first : sheet;
    }
    json_t *view =
        shown > 0 ? sheet_view_cells(book, shown - 1, shown == viewed ? from : 0, notes) : NULL;
    return json_pack("{s:o, s:o, s:o*, s:o*}", "sheets", sheets, "offers",
        text_of(m->answers, "markup")[0] == '\0' ? describe_offers(m, book) : json_array(), "view",
        view, "to_save", first != NULL ? describe_to_save(m, first, notes) : NULL);
}
