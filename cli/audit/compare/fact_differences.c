/* Finds which facts in a row of the views differ, and whom they are about. */
#include "cli/audit/compare/differences.h"
#include "journal/facts/packed.h"
#include "journal/facts/row.h"
#include "journal/rules/event_table.h"
#include "proto/short_names.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>

struct stored_facts {
    struct fact *at; /* The row's facts. NULL if it is no row of facts, or is malformed. */
    size_t count;
};

static struct fact_row row_of_key(ProtobufCBinaryData key)
{
    struct row_reader reader = row_reader_of(field_bytes(key));
    struct fact_row row = {.school = row_get_u64(&reader)};
    row.kind = row_get_u8(&reader);
    row.a = row_get_u64(&reader);
    row.b = fact_row_has_two_ids(row.kind) ? row_get_u64(&reader) : 0;
    return row;
}

static void place_row(struct cell_place *place, const struct fact_row *row)
{
    const enum fact_row_kind kind = row->kind;
    place->class_id = kind == ROW_CLASS ? row->a : 0;
    place->lesson = kind == ROW_LESSON ? row->a : 0;
    place->page = kind == ROW_PAGE || kind == ROW_PLANNED ? row->a : kind == ROW_DAYS ? row->b : 0;
    place->subject = kind == ROW_SUBJECT ? row->a : kind == ROW_FINALS ? row->b : 0;
    place->pupil = kind == ROW_PERSON || kind == ROW_PUPIL || kind == ROW_FINALS ? row->a : 0;
}

static bool is_final(const struct fact *fact)
{
    return fact->kind == KIND(FINAL_MARK_SET) || fact->kind == KIND(MARKS_BROUGHT);
}

static void place_fact(struct difference *d, const struct fact *fact)
{
    struct cell_place *place = &d->place;
    struct fact copy = *fact;
    uint64_t *persons[EVENT_PERSONS_MAX];
    const uint64_t person = event_table_persons(&copy, persons) > 0 ? *persons[0] : 0;
    place->entry = fact->index;
    place->day = fact->day;
    place->event_kind = fact->kind;
    place->pupil = person != 0 ? person : place->pupil;
    if (is_final(fact)) {
        place->period = fact->final.period;
        place->page = fact->final.page;
        (void)snprintf(place->field, sizeof place->field, "final_mark");
    } else if (fact->kind == KIND(MARK_SET)) {
        place->page = fact->mark.page;
        (void)snprintf(place->field, sizeof place->field, "mark");
    }
    d->shown_in = fact->kind == KIND(YEAR_DECIDED) ? SHOWN_IN_CARD
        : is_final(fact) || place->class_id != 0   ? SHOWN_IN_CLASS
        : place->page != 0 || place->lesson != 0   ? SHOWN_IN_PAGE
        : place->pupil != 0                        ? SHOWN_IN_DIARY
                                                   : SHOWN_IN_VIEWS;
}

static struct cell_value show_fact(const struct fact *fact)
{
    struct cell_value value = {.kind = fact != NULL ? CELL_RECORD : CELL_NOTHING};
    Zhurnal__V1__Mark mark = ZHURNAL__V1__MARK__INIT;
    char words[WORDS_SIZE];
    if (fact != NULL && (is_final(fact) || fact->kind == KIND(MARK_SET))) {
        mark.mark_kind = is_final(fact) ? fact->final.mark_kind : fact->mark.mark_kind;
        mark.number = is_final(fact) ? fact->final.number : fact->mark.number;
        (void)snprintf(value.text, sizeof value.text, "%s", words_mark(&mark, words));
    }
    value.kind = value.text[0] != '\0' ? CELL_PLAIN : value.kind;
    return value;
}

static struct cell_value show_number(uint64_t number)
{
    struct cell_value value = {.kind = CELL_PLAIN};
    (void)snprintf(value.text, sizeof value.text, "%" PRIu64, number);
    return value;
}

/* Finds the member that differs between two facts that have the same mark, or no mark. */
static void show_other_member(struct difference *d, const struct fact *a, const struct fact *b)
{
    const bool is_decision = b->kind == KIND(YEAR_DECIDED);
    const struct {
        const char *name;
        uint64_t served, rebuilt;
    } members[] = {{"day", a->day, b->day}, {"gone_index", a->gone_index, b->gone_index},
        {"author", a->author, b->author}, {"timeliness", a->timeliness, b->timeliness},
        {"recorded_at_ms", (uint64_t)a->recorded_at_ms, (uint64_t)b->recorded_at_ms},
        {"decision", is_decision ? a->decided.decision : 0, is_decision ? b->decided.decision : 0}};
    d->served = d->rebuilt = (struct cell_value){.kind = CELL_RECORD};
    d->place.field[0] = '\0';
    for (size_t i = 0; i < sizeof members / sizeof *members; i++) {
        if (members[i].served != members[i].rebuilt) {
            (void)snprintf(d->place.field, sizeof d->place.field, "%s", members[i].name);
            d->served = show_number(members[i].served);
            d->rebuilt = show_number(members[i].rebuilt);
            return;
        }
    }
}

/* `d` has the location of the two facts. One of the facts may be NULL. */
static void add_facts(struct differences *found, struct difference d, const struct fact *served,
    const struct fact *rebuilt)
{
    d.served = show_fact(served);
    d.rebuilt = show_fact(rebuilt);
    if (served != NULL && rebuilt != NULL && strcmp(d.served.text, d.rebuilt.text) == 0) {
        show_other_member(&d, served, rebuilt);
    }
    differences_add(found, &d);
}

/* Unpacks the facts of the row `of` (NULL: a missing row, no facts). The caller frees `.at`. */
static struct stored_facts read_facts(const struct fact_row *row, const Zhurnal__V1__StoredRow *of)
{
    const struct bytes packed = of != NULL ? field_bytes(of->value) : bytes_of("", 0);
    struct stored_facts facts = {.count = packed_count(packed)};
    facts.at = calloc(facts.count + 1, sizeof *facts.at);
    if (facts.at != NULL && of != NULL && !packed_read(row, packed, facts.at)) {
        free(facts.at);
        facts.at = NULL;
    }
    return facts;
}

/* Walks both lists of facts. At a mismatch, the list with more facts left is taken to have an extra
 * one. If both have equally many left, the fact is taken to be changed. */
static void compare_facts(struct differences *found, const struct difference *whole,
    struct stored_facts served, struct stored_facts rebuilt)
{
    for (size_t i = 0, k = 0; i < served.count || k < rebuilt.count;) {
        const struct fact *a = i < served.count ? &served.at[i] : NULL;
        const struct fact *b = k < rebuilt.count ? &rebuilt.at[k] : NULL;
        if (a == NULL || b == NULL ||
            !bytes_equal(bytes_of(a, sizeof *a), bytes_of(b, sizeof *b))) {
            const bool is_added = served.count - i > rebuilt.count - k;
            struct difference difference = *whole;
            place_fact(&difference, is_added ? &served.at[i] : &rebuilt.at[k]);
            a = served.count - i < rebuilt.count - k ? NULL : a;
            b = is_added ? NULL : b;
            add_facts(found, difference, a, b);
        }
        i += a != NULL;
        k += b != NULL;
    }
}

void fact_differences_add(struct differences *found, struct row_pair pair, struct difference whole)
{
    const struct fact_row row = row_of_key(pair.named->key);
    const struct stored_facts served = read_facts(&row, pair.served);
    const struct stored_facts rebuilt = read_facts(&row, pair.rebuilt);
    const size_t before = found->count;
    place_row(&whole.place, &row);
    if (served.at != NULL && rebuilt.at != NULL) {
        compare_facts(found, &whole, served, rebuilt);
    }
    if (found->count == before) {
        differences_add(found, &whole);
    }
    free(served.at);
    free(rebuilt.at);
}
