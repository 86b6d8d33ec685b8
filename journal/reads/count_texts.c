/* CountTexts: how many texts a block covers. No table lists texts by person, so it goes through all
 * entries of the school that have texts. */
#include "journal/erasure/coverage.h"
#include "journal/facts/blocks.h"
#include "journal/facts/merges.h"
#include "journal/model/recording.h"
#include "journal/reads/calls.h"
#include "journal/rules/validator.h"
#include "journal/school_entries.h"
#include "journal/verdicts.h"
#include "proto/codec/wire.h"
#include "proto/short_names.h"

#include <stdlib.h>

#define CATEGORY(name) ZHURNAL__V1__TEXT_CATEGORY__TEXT_CATEGORY_##name

enum { NEWEST_MAX = 200, ENTRY_DRAFT = 1, DRAFT_ENTRY_ID = 1, DRAFT_ACTOR = 3, ACTOR_PERSON = 1 };
enum { STRETCH = 2048 }; /* Entries. A school's log is cached in stretches of this size. */

struct counting {
    struct source *source;
    Zhurnal__V1__CountTextsResponse *out;
    bool lists_texts;
    struct fact ids[MERGES_IDS_MAX];
    struct coverage_trial trial;
    struct arena arena; /* It holds the memory for one record. */
};

/* ---- the block ---- */

static void try_proposed(struct counting *c, const Zhurnal__V1__TextsBlocked *proposed)
{
    struct facts *facts = &c->source->facts;
    const struct merges_ids ids = proposed->person != 0
        ? merges_ids_of(facts, merges_kept(facts, proposed->person))
        : (struct merges_ids){.count = 1};
    for (size_t i = 0; i < ids.count; i++) {
        c->ids[i].index = source_index(c->source) + 1;
        blocks_describe(proposed, ids.at[i], &c->ids[i]);
        c->ids[i].block.is_of_level_12 = source_level(c->source) >= LEVEL_OF_SIGNATURES;
    }
    c->trial.block.count = ids.count;
}

/* Sets up the count for a recorded block. Returns false if the school has no such block. */
static bool try_recorded(struct counting *c, const Zhurnal__V1__EventRef *ref)
{
    struct facts *facts = &c->source->facts;
    struct bytes places;
    struct fact_row row;
    const uint64_t index = source_find_entry(c->source, ref->entry_id, &places);
    while (index != 0 && c->trial.block.count < MERGES_IDS_MAX &&
        verdicts_next_place(&places, facts->school, ref->event, &row)) {
        const struct fact *fact = facts_find(facts, &row, index, ref->event);
        if (fact != NULL && fact->kind == KIND(TEXTS_BLOCKED)) {
            c->ids[c->trial.block.count++] = *fact;
        }
    }
    c->trial.erasure_record =
        c->trial.block.count > 0 ? blocks_erasure_of(facts, &c->ids[0]) : NULL;
    return c->trial.block.count > 0;
}

/* ---- one text ---- */

/* The cast is safe: the message is only encoded. */
static char *name_of(uint32_t kind)
{
    return (char *)(uintptr_t)(kind != 0 ? event_table_name(kind) : "");
}

static bool add_to_count(struct counting *c, const struct coverage_tried *part)
{
    Zhurnal__V1__TextCount *count = NULL;
    for (size_t i = 0; i < c->out->n_counts && count == NULL; i++) {
        Zhurnal__V1__TextCount *other = c->out->counts[i];
        bool is_same =
            other->category == part->category && strcmp(other->kind, name_of(part->kind)) == 0;
        count = is_same ? other : NULL;
    }
    if (count == NULL) {
        count = source_new(c->source, &zhurnal__v1__text_count__descriptor);
        if (!SOURCE_ADD(c->source, c->out, counts, count)) {
            return false;
        }
        count->category = part->category;
        count->kind = name_of(part->kind);
    }
    count->texts++;
    count->erased_before += part->before == COVERAGE_ERASED;
    c->out->texts++;
    return true;
}

/* Whether the event is private mail: only its author and its recipients read it, not the head. */
static bool is_letter(uint16_t kind)
{
    const struct event_row *row = event_table_find(kind);
    const struct event_scope scope =
        row->scope != NULL ? row->scope(&(struct fact){.kind = kind}) : (struct event_scope){0};
    return scope.is_message && !scope.is_for_head;
}

/* Whether the preview of a proposed block of texts may quote this text. It must not reveal to the
 * head a text that no other call shows him. */
static bool may_show(struct counting *c, uint64_t index, const struct coverage_tried *part)
{
    struct verdict verdict;
    const struct journal_reader *reader = c->source->reader;
    return part->before == COVERAGE_OPEN && c->trial.erasure_record == NULL &&
        part->category != CATEGORY(CONTACT) && part->kind != 0 && !is_letter(part->kind) &&
        journal_verdict(reader->views, reader->journal, index, &c->arena, &verdict) &&
        verdict.outcome == VERDICT_ACCEPTED;
}

static bool add_to_list(struct counting *c, const struct record *record,
    const struct coverage_tried *part, struct bytes sealed)
{
    Zhurnal__V1__CoveredText *text = source_new(c->source, &zhurnal__v1__covered_text__descriptor);
    struct bytes draft = {0}, id = {0}, actor = {0};
    if (!SOURCE_ADD(c->source, c->out, newest, text)) {
        return false;
    }
    (void)wire_first(record->payload, ENTRY_DRAFT, &draft);
    (void)wire_first(draft, DRAFT_ENTRY_ID, &id);
    (void)wire_first(draft, DRAFT_ACTOR, &actor);
    /* The id points into the log, and is valid until the reader's transactions end. */
    text->entry_id = (ProtobufCBinaryData){.data = (uint8_t *)(uintptr_t)id.data, .len = id.size};
    text->index = record->index;
    text->recorded_at_ms = entry_recorded_at(record->payload);
    text->category = part->category;
    text->kind = name_of(part->kind);
    text->author_name = recording_name(c->source, wire_scalar(actor, ACTOR_PERSON, 0));
    text->text = recording_beginning(
        c->source, may_show(c, record->index, part) ? entry_text(sealed) : bytes_of("", 0));
    return text->author_name != NULL && text->text != NULL;
}

/* ---- the log ---- */

static void count_draft(void *arg, const struct coverage_draft *found)
{
    Zhurnal__V1__CountTextsResponse *out = arg;
    if (found->is_covered) {
        *(found->is_hidden ? &out->in_drafts : &out->shared) += found->texts;
    }
}

static void note_draft(void *is_found, const struct coverage_draft *found)
{
    (void)found;
    *(bool *)is_found = true;
}

static bool has_texts(struct counting *c, const struct record *record)
{
    bool is_found = entry_has_parts(record->payload);
    if (!is_found) {
        coverage_each_draft(
            c->source->facts.txn, &c->trial, record, &c->arena, note_draft, &is_found);
        arena_reuse(&c->arena);
    }
    return is_found;
}

static bool is_erased_now(struct counting *c, const struct record *record, size_t part)
{
    struct coverage_parts parts;
    (void)coverage_of_record(c->source->facts.txn, c->trial.journal, record, &c->arena, &parts);
    return coverage_of_part(&parts, part) == COVERAGE_ERASED;
}

static bool count_record(struct counting *c, const struct record *record)
{
    const struct coverage_tried *parts = NULL;
    const struct bytes *sealed = NULL;
    size_t count = coverage_try(c->source->facts.txn, &c->trial, record, &c->arena, &parts);
    const uint32_t before = c->out->texts;
    bool ok = true;
    for (size_t k = 0; k < count && ok; k++) {
        c->out->missed += parts[k].is_missed && !is_erased_now(c, record, k + 1);
        if (!parts[k].is_covered || !parts[k].is_erased) {
            c->out->shared += parts[k].is_covered;
            continue;
        }
        ok = add_to_count(c, &parts[k]);
        if (ok && c->lists_texts && c->out->n_newest < NEWEST_MAX) {
            sealed = sealed != NULL ? sealed : entry_sealed(record->payload, &c->arena, &count);
            ok = sealed != NULL && add_to_list(c, record, &parts[k], sealed[k]);
        }
    }
    c->out->entries += c->out->texts > before;
    coverage_each_draft(c->source->facts.txn, &c->trial, record, &c->arena, count_draft, c->out);
    return ok;
}

/* Finds the indexes of the entries with personal texts, in the stretch that begins at `first`. The
 * list is cached: few entries have such texts, and one screen counts for many blocks. An entry
 * never gains or loses a text, so the list depends on no row. */
static bool find_texts(
    struct counting *c, struct school_entries *entries, uint64_t first, struct bytes *indexes)
{
    struct source *source = c->source;
    const uint64_t left = entries->row.tree.size - first;
    const struct cache_key key = {.kind = CACHE_TEXTS,
        .school = entries->row.school,
        .from = first,
        .to = left < STRETCH ? left : STRETCH};
    uint64_t found[STRETCH];
    size_t count = 0;
    struct record record;
    if (source_find_part(source, &key, indexes)) {
        return true;
    }
    for (uint64_t i = 0; i < key.to; i++) {
        school_entries_go_to(entries, first + i);
        if (entries->next == SCHOOL_ENTRIES_END ||
            !log_read(source->reader->log, entries->next, &record)) {
            return false;
        }
        if (has_texts(c, &record)) {
            found[count++] = record.index;
        }
    }
    source_put_part(source, &key, &(struct cache_rows){0}, bytes_of(found, count * sizeof *found));
    *indexes =
        bytes_of(arena_copy(source->arena, found, count * sizeof *found), count * sizeof *found);
    return indexes->data != NULL;
}

static bool count_school(struct counting *c, uint64_t school)
{
    const struct journal_reader *reader = c->source->reader;
    const uint64_t last = c->ids[0].block.before_index - 1;
    struct school_entries entries;
    struct record record;
    bool ok = true;
    school_entries_open(&entries, reader->views, reader->journal, school, last);
    for (uint64_t n = (entries.position + STRETCH - 1) / STRETCH; ok && n > 0; n--) {
        struct bytes indexes = {0};
        uint64_t index;
        ok = find_texts(c, &entries, (n - 1) * STRETCH, &indexes);
        for (size_t at = indexes.size; ok && at > 0; at -= sizeof index) {
            memcpy(&index, indexes.data + at - sizeof index, sizeof index);
            ok =
                index > last || (log_read(reader->log, index, &record) && count_record(c, &record));
            ok = ok && source_status(c->source) == STATUS_OK;
            arena_reuse(&c->arena);
        }
    }
    return ok;
}

static int compare_counts(const void *left, const void *right)
{
    const Zhurnal__V1__TextCount *a = *(Zhurnal__V1__TextCount *const *)left;
    const Zhurnal__V1__TextCount *b = *(Zhurnal__V1__TextCount *const *)right;
    return a->category != b->category ? (int)a->category - (int)b->category
                                      : strcmp(a->kind, b->kind);
}

int reads_count_texts(struct reading *reading, const void *request, void *reply)
{
    const Zhurnal__V1__CountTextsRequest *asked = request;
    const struct journal_reader *reader = reading->source.reader;
    struct counting c = {.source = &reading->source,
        .out = reply,
        .lists_texts = reader->caller->kind == ZHURNAL__V1__PRINCIPAL_KIND__PRINCIPAL_KIND_FRONTEND,
        .trial.journal = reader->journal};
    c.trial.block.at = c.ids;
    if (!recording_may_list(reading) ||
        (asked->proposed != NULL && recording_is_for_operator(reader))) {
        return reading_refuse(reading);
    }
    if ((asked->blocked == NULL) == (asked->proposed == NULL) || asked->school == 0) {
        return error_set(
            reading->err, STATUS_INVALID, "name the school, and either `blocked` or `proposed`");
    }
    if (asked->proposed != NULL) {
        try_proposed(&c, asked->proposed);
    } else if (!try_recorded(&c, asked->blocked)) {
        return error_set(reading->err, STATUS_NOT_FOUND,
            "no such processing block in this school: ListErasures lists the blocks");
    }
    arena_init(&c.arena, JOURNAL_ARENA_LIMIT);
    bool ok = count_school(&c, asked->school) && count_school(&c, 0);
    arena_reset(&c.arena);
    if (ok && c.out->n_counts > 0) {
        qsort(c.out->counts, c.out->n_counts, sizeof(Zhurnal__V1__TextCount *), compare_counts);
    }
    return ok ? STATUS_OK : reading_no_memory(reading);
}
