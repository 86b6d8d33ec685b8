#include "cli/audit/compare/differences.h"

#include "journal/facts/people.h"
#include "journal/facts/row.h"
#include "journal/model/quote.h"
#include "journal/model/results.h"
#include "proto/codec/guard.h"
#include "proto/short_names.h"

#include <stdio.h>
#include <string.h>

void differences_set_text(char *out, size_t size, struct bytes text)
{
    size_t taken = text.size < size ? text.size : size - 1;
    while (taken > 0 && !guard_is_text(bytes_of(text.data, taken))) {
        taken--;
    }
    for (size_t i = 0; i < taken; i++) {
        out[i] = (char)(text.data[i] >= ' ' ? text.data[i] : ' ');
    }
    out[taken] = '\0';
}

static bool are_same_values(const struct cell_value *a, const struct cell_value *b)
{
    return a->kind == b->kind && strcmp(a->text, b->text) == 0;
}

bool difference_is_of_mark(const struct difference *difference)
{
    const char *field = difference->place.field;
    return strcmp(field, "mark") == 0 || strcmp(field, "final_mark") == 0;
}

bool difference_is_same(const struct difference *a, const struct difference *b)
{
    const struct cell_place *x = &a->place, *y = &b->place;
    return x->school == y->school && x->entry == y->entry && x->event_kind == y->event_kind &&
        x->page == y->page && x->pupil == y->pupil && x->period == y->period && x->day == y->day &&
        strcmp(x->table, y->table) == 0 && strcmp(x->field, y->field) == 0 &&
        are_same_values(&a->served, &b->served) && are_same_values(&a->rebuilt, &b->rebuilt);
}

void differences_add(struct differences *found, const struct difference *difference)
{
    if (found->count < DIFFERENCES_IN_PIECE) {
        found->at[found->count++] = *difference;
    }
}

/* ---- names ---- */

static void set_name(char name[WORDS_NAME_SIZE], const char *text)
{
    (void)snprintf(name, WORDS_NAME_SIZE, "%s", text != NULL ? text : "");
    (void)words_cut(name);
}

/* Fills in missing ids: the page from the lesson, the subject from the page, the pupil's class. */
static void complete_place(struct source *source, struct cell_place *place)
{
    const struct fact_list lesson =
        facts_with_history(&source->facts, ROW_LESSON, place->lesson, 0);
    if (place->page == 0 && lesson.count > 0 && lesson.at[0].kind == KIND(LESSON_HELD)) {
        place->page = lesson.at[0].lesson.page;
    }
    const struct fact *opened = pages_find(source, place->page);
    if (opened != NULL) {
        place->subject = place->subject != 0 ? place->subject : opened->page.subject;
        if (opened->page.owner_kind == ZHURNAL__V1__PAGE_OPENED__OWNER_CLASS_ID) {
            place->class_id = opened->page.owner;
        } else if (opened->page.owner_kind == ZHURNAL__V1__PAGE_OPENED__OWNER_PUPIL) {
            place->pupil = place->pupil != 0 ? place->pupil : opened->page.owner;
        }
    }
    const struct fact *enrolled = people_enrolment(&source->facts, place->pupil, place->day);
    if (place->class_id == 0 && enrolled != NULL) {
        place->class_id = enrolled->move.to;
    }
}

static void add_names(struct difference *difference, const struct journal_reader *reader)
{
    struct cell_place *place = &difference->place;
    struct source source;
    struct arena arena;
    arena_init(&arena, READING_ARENA_LIMIT);
    source_init(&source, reader, place->school, 0, &arena);
    complete_place(&source, place);
    difference->index = source_index(&source);
    set_name(difference->school_name, quote_school_name(&source, 0));
    if (place->class_id != 0) {
        set_name(difference->class_name, source_class_name(&source, place->class_id));
    }
    if (place->subject != 0) {
        set_name(difference->subject_name, source_subject_name(&source, place->subject));
    }
    if (place->pupil != 0) {
        set_name(difference->pupil_name, source_person_name(&source, place->pupil));
        difference->is_of_adult =
            facts_with_history(&source.facts, ROW_PUPIL, place->pupil, 0).count == 0;
    }
    if (difference->is_of_adult && difference->shown_in == SHOWN_IN_DIARY) {
        difference->shown_in = SHOWN_IN_VIEWS;
    }
    const struct fact *period = results_find_period(&source, place->period);
    const Zhurnal__V1__Event *event = period != NULL ? source_event(&source, period) : NULL;
    if (event != NULL && event->kind_case == KIND(PERIOD_DEFINED)) {
        (void)words_period(event->period_defined, difference->period_name);
    }
    arena_reset(&arena);
}

void difference_hide_texts(struct difference *difference)
{
    struct cell_value *const values[] = {&difference->served, &difference->rebuilt};
    for (size_t i = 0; i < 2; i++) {
        if (values[i]->kind == CELL_TEXT) {
            *values[i] = (struct cell_value){.kind = CELL_HIDDEN};
        }
    }
    difference->pupil_name[0] = difference->row_texts[0] = '\0';
}

/* ---- rows ---- */

/* A row of the table `entries` or `verdicts` is about one entry. This finds that entry. */
static void find_entry(struct cell_place *place, const Zhurnal__V1__StoredRow *own,
    const struct journal_reader *reader)
{
    struct row_reader key = row_reader_of(field_bytes(own->key));
    struct row_reader value = row_reader_of(field_bytes(own->value));
    if (strcmp(own->table, "entries") == 0) {
        place->entry = row_get_number(&value);
    } else if (strcmp(own->table, "verdicts") == 0) {
        struct verdict verdict;
        struct arena arena;
        arena_init(&arena, JOURNAL_ARENA_LIMIT);
        place->entry = row_get_u64(&key);
        if (journal_verdict(reader->views, reader->journal, place->entry, &arena, &verdict)) {
            place->school = verdict.school;
        }
        arena_reset(&arena);
    }
}

static struct difference whole_rows(const struct row_piece *piece)
{
    return (struct difference){
        .shown_in = piece->choice->of_reports ? SHOWN_IN_REPORT : SHOWN_IN_VIEWS,
        .place.school = piece->school,
        .served.kind = CELL_RECORD,
        .rebuilt.kind = CELL_RECORD};
}

static void add_rows(struct differences *found, struct row_pair pair,
    const Zhurnal__V1__StoredRow *headings, const struct journal_reader *reader)
{
    const char *table = pair.named->table;
    struct difference whole = whole_rows(found->rebuilt);
    whole.served.kind = pair.served != NULL ? CELL_RECORD : CELL_NOTHING;
    whole.rebuilt.kind = pair.rebuilt != NULL ? CELL_RECORD : CELL_NOTHING;
    differences_set_text(whole.place.table, WORDS_SIZE, bytes_of_text(table));
    if (found->rebuilt->choice->of_reports) {
        const bool is_known = headings != NULL && strcmp(headings->table, table) == 0;
        table_differences_add(
            found, pair, whole, is_known ? field_bytes(headings->value) : bytes_of("", 0));
    } else if (strcmp(table, "facts") == 0) {
        fact_differences_add(found, pair, whole);
    } else {
        if (pair.rebuilt != NULL) {
            find_entry(&whole.place, pair.rebuilt, reader);
        }
        differences_add(found, &whole);
    }
}

/* If rows differ in size, the two pieces end at different rows. The extra rows of the longer piece
 * do not count as differences. */
static void compare_rows(const Zhurnal__V1__ListRowsResponse *served,
    const struct journal_reader *reader, struct differences *found)
{
    const struct row_piece *rebuilt = found->rebuilt;
    const Zhurnal__V1__StoredRow *end =
        row_piece_order(served->next, rebuilt->next) < 0 ? served->next : rebuilt->next;
    const Zhurnal__V1__StoredRow *headings = NULL;
    for (size_t i = 0, k = 0; found->count < DIFFERENCES_IN_PIECE;) {
        struct row_pair pair = {.served = i < served->n_rows ? served->rows[i] : NULL,
            .rebuilt = k < rebuilt->count ? rebuilt->rows[k] : NULL};
        const int order = row_piece_order(pair.served, pair.rebuilt);
        pair.named = order < 0 ? pair.served : pair.rebuilt;
        if (pair.named == NULL || row_piece_order(pair.named, end) >= 0) {
            return;
        }
        pair.served = order <= 0 ? pair.served : NULL;
        pair.rebuilt = order >= 0 ? pair.rebuilt : NULL;
        i += pair.served != NULL;
        k += pair.rebuilt != NULL;
        headings = pair.rebuilt != NULL && pair.rebuilt->key.len == 0 ? pair.rebuilt : headings;
        if (pair.served == NULL || pair.rebuilt == NULL ||
            !bytes_equal(field_bytes(pair.served->value), field_bytes(pair.rebuilt->value))) {
            add_rows(found, pair, headings, reader);
        }
    }
}

void differences_find(const Zhurnal__V1__ListRowsResponse *served, const struct row_piece *rebuilt,
    const struct journal_reader *reader, struct differences *found)
{
    found->rebuilt = rebuilt;
    found->count = 0;
    if (served != NULL) {
        compare_rows(served, reader, found);
    }
    if (found->count == 0) {
        const struct difference unknown = whole_rows(rebuilt);
        differences_add(found, &unknown);
    }
    for (size_t i = 0; i < found->count; i++) {
        add_names(&found->at[i], reader);
    }
}
