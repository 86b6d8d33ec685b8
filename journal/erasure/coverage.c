#include "journal/erasure/coverage.h"

#include "journal/entry/lesson_texts.h"
#include "journal/erasure/text_uses.h"
#include "journal/facts/blocks.h"
#include "journal/facts/clock_resets.h"
#include "journal/levels.h"
#include "proto/codec/guard.h"
#include "proto/codec/wire.h"
#include "proto/short_names.h"

#define CATEGORY(name) ZHURNAL__V1__TEXT_CATEGORY__TEXT_CATEGORY_##name

enum {
    ENTRY_DRAFT = 1,
    DRAFT_ENTRY_ID = 1,
    DRAFT_SCHOOL = 2,
    DRAFT_EVENTS = 4,
    SEALED_SUBJECT = 1
};

/* The entry whose texts may be blocked or erased, and which TextsBlocked events to consider. */
struct question {
    struct facts *schools; /* The facts of the entry's school; for school 0, of all with blocks. */
    size_t school_count;
    const struct coverage_trial *trial; /* A block whose effect is being counted, or NULL. */
    uint64_t index;
    struct bytes entry_id;
    bool needs_level_12; /* Ignore blocks that were recorded below feature level 12. */
    uint64_t seen; /* A block that was voided after this index counts. 0: no voided one does. */
};

/* What covers a text. Each member is an enum coverage. */
struct cover {
    uint8_t recorded;   /* The result from only the blocks and erasures that are in the log. */
    uint8_t with_trial; /* The result if question.trial, the block being tried, is erased too. */
    uint8_t by_trial;   /* Whether the block being tried covers the text for any person. */
    uint8_t missed;     /* Whether that block would cover the text only if it were of level 12. */
};

static const struct cover no_use = {COVERAGE_ERASED, COVERAGE_ERASED, COVERAGE_OPEN, COVERAGE_OPEN};

static uint8_t higher(uint8_t a, uint8_t b)
{
    return a > b ? a : b;
}

static uint8_t lower(uint8_t a, uint8_t b)
{
    return a < b ? a : b;
}

/* Combines two results, of which one is enough to cover the text. */
static struct cover either(struct cover a, struct cover b)
{
    return (struct cover){higher(a.recorded, b.recorded), higher(a.with_trial, b.with_trial),
        higher(a.by_trial, b.by_trial), higher(a.missed, b.missed)};
}

/* Combines two results that are both needed to cover the text. */
static struct cover both(struct cover a, struct cover b)
{
    return (struct cover){lower(a.recorded, b.recorded), lower(a.with_trial, b.with_trial),
        higher(a.by_trial, b.by_trial), higher(a.missed, b.missed)};
}

/* ---- the rule ---- */

/* A block of all texts before an index does not cover passwords. Otherwise it would lock out the
 * whole school, and also the head, who could void the block. */
static bool covers(
    const struct question *q, const struct fact *block, const struct text_use *use, uint64_t person)
{
    const struct bytes entry_id = bytes_of(block->block.entry_id, sizeof block->block.entry_id);
    bool is_for_all = block->block.person == 0 && !block->block.has_entry_id;
    return q->index < block->block.before_index &&
        (block->block.categories & 1U << use->category) != 0 &&
        (block->block.person == 0 || block->block.person == person) &&
        (!block->block.has_entry_id || bytes_equal(entry_id, q->entry_id)) &&
        (!is_for_all || use->kind != KIND(CREDENTIAL_SET));
}

static bool reaches(const struct question *q, const struct fact *block)
{
    return !q->needs_level_12 || block->block.is_of_level_12;
}

static bool counts(const struct question *q, const struct fact *fact)
{
    const struct fact *erasure_record = q->trial != NULL ? q->trial->erasure_record : NULL;
    return (fact->gone_index == 0 || (q->seen != 0 && fact->gone_index > q->seen)) &&
        (erasure_record == NULL || fact->index < erasure_record->index ||
            (fact->index == erasure_record->index && fact->event < erasure_record->event));
}

static uint8_t by_list(
    const struct question *q, struct fact_list list, const struct text_use *use, uint64_t person)
{
    uint8_t most = COVERAGE_OPEN;
    FOR_EACH_FACT_WITH_HISTORY (fact, list) {
        if (counts(q, fact) && reaches(q, fact) && covers(q, fact, use, person)) {
            most =
                higher(most, fact->kind == KIND(TEXTS_ERASED) ? COVERAGE_ERASED : COVERAGE_BLOCKED);
        }
    }
    return most;
}

/* Returns what covers the text if it is about this person. Person 0: it is about nobody. */
static struct cover for_person(
    const struct question *q, const struct text_use *use, uint64_t person)
{
    struct cover cover = {0};
    for (size_t i = 0; i < q->school_count; i++) {
        struct facts *facts = &q->schools[i];
        uint8_t most = by_list(q, blocks_of_all(facts), use, person);
        if (person != 0) {
            most = higher(most, by_list(q, blocks_of_person(facts, person), use, person));
        }
        if (q->entry_id.size == ENTRY_ID_SIZE) {
            most = higher(most, by_list(q, blocks_of_entry(facts, q->entry_id.data), use, person));
        }
        cover.recorded = higher(cover.recorded, most);
    }
    for (size_t i = 0; q->trial != NULL && i < q->trial->block.count; i++) {
        const struct fact *block = &q->trial->block.at[i];
        if (covers(q, block, use, person)) {
            *(reaches(q, block) ? &cover.by_trial : &cover.missed) = COVERAGE_ERASED;
        }
    }
    cover.with_trial = higher(cover.recorded, cover.by_trial);
    return cover;
}

/* A name or a contact belongs to the person of its event, whatever Personal.subject says. So
 * blocking one person's texts can never hide the name of another. */
static struct cover for_use(const struct question *q, const struct text_use *use, uint64_t subject)
{
    struct cover cover = no_use;
    size_t count = 0;
    for (size_t k = 0; k < sizeof use->persons / sizeof *use->persons; k++) {
        for (size_t i = 0; i < use->persons[k].count; i++, count++) {
            cover = both(cover, for_person(q, use, use->persons[k].at[i]));
        }
    }
    if (count == 0) {
        cover = for_person(q, use, subject);
    } else if (use->category == CATEGORY(NOTE)) {
        cover = either(cover, for_person(q, use, subject));
    }
    if (use->since_level_12 != 0) {
        struct question later = *q;
        later.needs_level_12 = true;
        cover = either(cover, for_person(&later, use, use->since_level_12));
    }
    return cover;
}

/* A personal text that no event refers to is treated as a note. */
static const struct text_use stray = {.category = CATEGORY(NOTE)};

/* ---- entries ---- */

static uint64_t subject_of(struct bytes sealed)
{
    return wire_scalar(sealed, SEALED_SUBJECT, 0);
}

/* Whether the school has a block after this index. A voided one counts too. */
static bool has_block_after(struct facts *facts, uint64_t index)
{
    const struct fact *newest = blocks_newest(facts, KIND(TEXTS_BLOCKED));
    return newest != NULL && newest->index > index;
}

/* An event that does not decode names no part. Each event is decoded in a separate arena, because
 * one answer may ask about thousands of events. */
static void each_use(struct text_event *of, struct bytes encoded, text_use_cb each, void *arg)
{
    struct arena arena;
    struct arena_start start;
    arena_init_in(&arena, ENTRY_ARENA_LIMIT, &start);
    of->event = (const void *)guard_decode(&zhurnal__v1__event__descriptor, encoded, &arena, NULL);
    levels_clear_newer_fields(of->event, entry_stamped_level(of->payload));
    if (of->event != NULL) {
        text_uses_each(of, each, arg);
    } else if (arena.status == STATUS_NO_MEMORY) {
        txn_fail(of->facts->txn, STATUS_NO_MEMORY);
    }
    of->event = NULL;
    arena_reset(&arena);
}

/* ---- for readers ---- */

bool coverage_has_blocks(struct facts *facts)
{
    return has_block_after(facts, 0);
}

struct one_text {
    struct question question;
    uint32_t part;
    uint64_t subject;
    bool is_named;
    struct cover cover;
};

static void note_text(void *arg, const struct text_use *use)
{
    struct one_text *t = arg;
    if (use->part == t->part) {
        t->cover = both(t->cover, for_use(&t->question, use, t->subject));
        t->is_named = true;
    }
}

enum coverage coverage_of_text(
    struct journal *journal, struct facts *facts, const struct coverage_text *text)
{
    if (!has_block_after(facts, text->index) || text->offset >= text->payload.size) {
        return COVERAGE_OPEN;
    }
    struct text_event of = {
        .journal = journal, .facts = facts, .index = text->index, .payload = text->payload};
    struct one_text t = {.question = {.schools = facts, .school_count = 1, .index = text->index},
        .part = text->part,
        .subject = subject_of(text->sealed),
        .cover = no_use};
    struct wire_reader reader = wire_reader_of(
        bytes_of(text->payload.data + text->offset, text->payload.size - text->offset));
    struct wire_field event;
    if (wire_first(text->payload, ENTRY_DRAFT, &of.draft) && wire_next(&reader, &event) &&
        event.type == WIRE_BYTES) {
        (void)wire_first(of.draft, DRAFT_ENTRY_ID, &t.question.entry_id);
        each_use(&of, event.bytes, note_text, &t);
    }
    return t.is_named ? t.cover.recorded : for_use(&t.question, &stray, t.subject).recorded;
}

enum coverage coverage_of_note(
    struct facts *facts, uint64_t person, uint64_t index, struct bytes entry_id)
{
    const struct question q = {
        .schools = facts, .school_count = 1, .index = index, .entry_id = entry_id};
    return has_block_after(facts, index) ? for_person(&q, &stray, person).recorded : COVERAGE_OPEN;
}

/* ---- all schools ---- */

/* A node calls this and the next function at each start, so they do not wait for the scan of the
 * views. If a stale row hides an erasure, that erasure is done later. */
uint64_t coverage_newest_erasure(struct txn *txn, struct journal *journal)
{
    uint64_t index = 0;
    const char *begun = checked_glance_begin(txn);
    for (uint64_t school = 0; journal_next_school(txn, journal, &school);) {
        struct arena arena;
        struct arena_start start;
        struct facts facts;
        arena_init_in(&arena, JOURNAL_ARENA_LIMIT, &start);
        facts_init(&facts, txn, journal->facts, &arena, school);
        const struct fact *erasure_record = blocks_newest(&facts, KIND(TEXTS_ERASED));
        index =
            erasure_record != NULL && erasure_record->index > index ? erasure_record->index : index;
        arena_reset(&arena);
    }
    checked_glance_end(txn, begun);
    return index;
}

struct coverage_erasure coverage_erasure_after(
    struct txn *txn, struct journal *journal, uint64_t index)
{
    struct coverage_erasure first = {0};
    const char *begun = checked_glance_begin(txn);
    for (uint64_t school = 0; journal_next_school(txn, journal, &school);) {
        struct arena arena;
        struct facts facts;
        arena_init(&arena, JOURNAL_ARENA_LIMIT);
        facts_init(&facts, txn, journal->facts, &arena, school);
        const struct fact *newest = blocks_newest(&facts, KIND(TEXTS_ERASED));
        const struct fact_list erasure_records = newest != NULL && newest->index > index
            ? blocks_list(&facts, KIND(TEXTS_ERASED))
            : (struct fact_list){0};
        FOR_EACH_FACT_WITH_HISTORY (erasure_record, erasure_records) {
            if (erasure_record->index > index &&
                (first.index == 0 || erasure_record->index < first.index)) {
                first = (struct coverage_erasure){
                    erasure_record->index, clock_resets_time_of(&facts, erasure_record)};
            }
        }
        arena_reset(&arena);
    }
    checked_glance_end(txn, begun);
    return first;
}

/* ---- whole records ---- */

struct one_record {
    struct txn *txn;
    struct journal *journal;
    struct arena *arena;
    struct question question;
    struct facts own; /* The facts of the entry's school. */
    struct bytes payload, draft;
    struct bytes *sealed;
    size_t count;
    struct cover *covers;
    /* For each personal text. kind is UNNAMED until an event uses it. */
    struct coverage_tried *tried;
};

enum { UNNAMED = UINT16_MAX };

static void *take(struct one_record *r, size_t count, size_t size)
{
    void *memory = arena_alloc(r->arena, count * size);
    if (memory == NULL) {
        txn_fail(r->txn, r->arena->status);
    }
    return memory;
}

/* For an entry of school 0, uses the blocks of all schools: its client may have meant any one. */
static void ask_all_schools(struct one_record *r)
{
    size_t count = 0;
    for (uint64_t school = 0; journal_next_school(r->txn, r->journal, &school);) {
        count++;
    }
    struct question *q = &r->question;
    q->schools = take(r, count, sizeof *q->schools);
    for (uint64_t school = 0; q->schools != NULL && q->school_count < count &&
         journal_next_school(r->txn, r->journal, &school);) {
        struct facts *facts = &q->schools[q->school_count];
        facts_init(facts, r->txn, r->journal->facts, r->arena, school);
        q->school_count += has_block_after(facts, q->index);
    }
}

static bool is_refused(struct one_record *r)
{
    struct verdict verdict;
    return r->question.index <= journal_progress(r->txn, r->journal).index &&
        journal_verdict(r->txn, r->journal, r->question.index, r->arena, &verdict) &&
        verdict.outcome == VERDICT_REFUSED;
}

/* Returns false if no block or erasure record can cover a part of this record. */
static bool open_record(struct one_record *r, const struct record *record)
{
    struct question *q = &r->question;
    if (!record_is_entry(record->kind) || !entry_has_parts(record->payload) ||
        !wire_first(record->payload, ENTRY_DRAFT, &r->draft)) {
        return false;
    }
    q->index = record->index;
    r->payload = record->payload;
    (void)wire_first(r->draft, DRAFT_ENTRY_ID, &q->entry_id);
    facts_init(
        &r->own, r->txn, r->journal->facts, r->arena, wire_scalar(r->draft, DRAFT_SCHOOL, 0));
    if (r->own.school != 0) {
        q->schools = &r->own;
        q->school_count = has_block_after(&r->own, q->index);
    } else if (is_refused(r)) {
        ask_all_schools(r);
    } else {
        return false;
    }
    if (q->school_count == 0 && q->trial == NULL) {
        return false;
    }
    r->sealed = entry_sealed(record->payload, r->arena, &r->count);
    r->covers = take(r, r->count, sizeof *r->covers);
    r->tried = take(r, r->count, sizeof *r->tried);
    if (r->sealed == NULL) {
        txn_fail(r->txn, r->arena->status);
    }
    return r->sealed != NULL && r->covers != NULL && r->tried != NULL;
}

static void note_part(void *arg, const struct text_use *use)
{
    struct one_record *r = arg;
    if (use->part > r->count) {
        return;
    }
    const size_t k = use->part - 1;
    const struct cover cover = for_use(&r->question, use, subject_of(r->sealed[k]));
    if (r->tried[k].kind == UNNAMED || cover.by_trial > r->covers[k].by_trial) {
        r->tried[k].kind = (uint16_t)use->kind;
        r->tried[k].category = (uint8_t)use->category;
    }
    r->covers[k] = both(r->covers[k], cover);
}

static void cover_parts(struct one_record *r)
{
    struct text_event of = {.journal = r->journal,
        .facts = &r->own,
        .index = r->question.index,
        .payload = r->payload,
        .draft = r->draft};
    struct wire_reader reader = wire_reader_of(r->draft);
    struct wire_field field;
    for (size_t k = 0; k < r->count; k++) {
        r->covers[k] = no_use;
        r->tried[k].kind = UNNAMED;
    }
    while (wire_next(&reader, &field)) {
        if (field.number == DRAFT_EVENTS && field.type == WIRE_BYTES) {
            each_use(&of, field.bytes, note_part, r);
        }
    }
    for (size_t k = 0; k < r->count; k++) {
        if (r->tried[k].kind == UNNAMED) {
            struct text_use use = stray;
            use.part = (uint32_t)k + 1;
            note_part(r, &use);
        }
    }
}

int coverage_of_record(struct txn *txn, struct journal *journal, const struct record *record,
    struct arena *arena, struct coverage_parts *parts)
{
    return coverage_of_record_since(txn, journal, record, 0, arena, parts);
}

int coverage_of_record_since(struct txn *txn, struct journal *journal, const struct record *record,
    uint64_t seen, struct arena *arena, struct coverage_parts *parts)
{
    struct one_record r = {.txn = txn, .journal = journal, .arena = arena, .question.seen = seen};
    *parts = (struct coverage_parts){0};
    uint8_t *at = open_record(&r, record) ? take(&r, r.count, sizeof *at) : NULL;
    if (at == NULL) {
        return txn->status;
    }
    cover_parts(&r);
    uint8_t most = COVERAGE_OPEN;
    for (size_t k = 0; k < r.count; k++) {
        at[k] = r.covers[k].recorded;
        most = higher(most, at[k]);
    }
    if (most != COVERAGE_OPEN && txn->status == STATUS_OK) {
        *parts = (struct coverage_parts){.count = r.count, .at = at, .most = most};
    }
    return txn->status;
}

size_t coverage_try(struct txn *txn, const struct coverage_trial *trial,
    const struct record *record, struct arena *arena, const struct coverage_tried **parts)
{
    struct one_record r = {
        .txn = txn, .journal = trial->journal, .arena = arena, .question.trial = trial};
    if (!open_record(&r, record)) {
        return 0;
    }
    cover_parts(&r);
    for (size_t k = 0; k < r.count; k++) {
        r.tried[k].is_covered = r.covers[k].by_trial != COVERAGE_OPEN;
        r.tried[k].is_erased = r.covers[k].with_trial == COVERAGE_ERASED;
        r.tried[k].is_missed = r.covers[k].missed != COVERAGE_OPEN && !r.tried[k].is_covered;
        r.tried[k].before = r.covers[k].recorded;
    }
    *parts = r.tried;
    return txn->status == STATUS_OK ? r.count : 0;
}

/* ---- texts in drafts ---- */

static void note_draft(void *arg, const struct text_use *use)
{
    struct one_text *t = arg;
    t->cover = for_use(&t->question, use, 0);
    t->is_named = true;
}

static struct one_text ask_draft(const struct text_event *of, const struct coverage_trial *trial)
{
    struct one_text t = {
        .question = {.schools = of->facts, .school_count = 1, .trial = trial, .index = of->index}};
    (void)wire_first(of->draft, DRAFT_ENTRY_ID, &t.question.entry_id);
    text_uses_in_draft(of, note_draft, &t);
    return t;
}

enum coverage coverage_of_draft(struct journal *journal, struct facts *facts, uint64_t index,
    struct bytes payload, const Zhurnal__V1__Event *event)
{
    struct text_event of = {.journal = journal, .facts = facts, .index = index, .event = event};
    return has_block_after(facts, index) && wire_first(payload, ENTRY_DRAFT, &of.draft)
        ? ask_draft(&of, NULL).cover.recorded
        : COVERAGE_OPEN;
}

/* Most events are marks, and this check avoids decoding them. */
static bool may_have_lesson_texts(struct bytes event)
{
    struct wire_reader reader = wire_reader_of(event);
    struct wire_field field;
    while (wire_next(&reader, &field)) {
        if (lesson_texts_are_in(field.number)) {
            return true;
        }
    }
    return false;
}

void coverage_each_draft(struct txn *txn, const struct coverage_trial *trial,
    const struct record *record, struct arena *arena, coverage_draft_cb each, void *arg)
{
    struct facts facts;
    struct text_event of = {.journal = trial->journal, .facts = &facts, .index = record->index};
    struct wire_field field;
    if (!record_is_entry(record->kind) || !wire_first(record->payload, ENTRY_DRAFT, &of.draft)) {
        return;
    }
    facts_init(&facts, txn, trial->journal->facts, arena, wire_scalar(of.draft, DRAFT_SCHOOL, 0));
    struct wire_reader reader = wire_reader_of(of.draft);
    for (uint32_t number = 0; wire_next(&reader, &field);) {
        number += field.number == DRAFT_EVENTS;
        if (field.number != DRAFT_EVENTS || field.type != WIRE_BYTES ||
            !may_have_lesson_texts(field.bytes)) {
            continue;
        }
        of.event =
            (const void *)guard_decode(&zhurnal__v1__event__descriptor, field.bytes, arena, NULL);
        levels_clear_newer_fields(of.event, entry_stamped_level(record->payload));
        const uint32_t texts = of.event != NULL ? lesson_texts_count(of.event).in_draft : 0;
        const struct one_text t = texts > 0 ? ask_draft(&of, trial) : (struct one_text){0};
        if (t.is_named) {
            const struct coverage_draft found = {.event = number,
                .texts = texts,
                .is_covered = t.cover.by_trial != COVERAGE_OPEN,
                .is_hidden = t.cover.with_trial != COVERAGE_OPEN};
            each(arg, &found);
        }
    }
    txn_fail(txn, arena->status);
}
