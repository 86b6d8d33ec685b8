/* ListErasures: the blocks of one school or of all, and what has become of each. */
#include "journal/facts/blocks.h"
#include "journal/facts/clock_resets.h"
#include "journal/facts/merges.h"
#include "journal/model/quote.h"
#include "journal/model/recording.h"
#include "journal/reads/calls.h"
#include "journal/rules/deadlines.h"
#include "journal/rules/validator.h"
#include "proto/short_names.h"

#include <stdlib.h>

#define STATE(name) ZHURNAL__V1__ERASURE_STATE__ERASURE_STATE_##name

/* An answer ends after this many blocks, but never within an entry. */
enum { PAGE_BLOCKS = 500 };

struct found {
    struct source *source; /* A source for the block's school. */
    struct fact block;
};

struct search {
    struct reading *reading;
    const Zhurnal__V1__ListErasuresRequest *asked;
    struct found **at;
    size_t n_at;
};

static bool is_asked(const struct search *s, struct facts *facts, const struct fact *block)
{
    const Zhurnal__V1__ListErasuresRequest *asked = s->asked;
    return (asked->before_index == 0 || block->index < asked->before_index) &&
        (asked->person == 0 ||
            merges_kept(facts, block->block.person) == merges_kept(facts, asked->person));
}

/* Keeps the school's newest blocks of texts, voided ones too, up to one entry more than an answer
 * takes. All blocks of a district would not fit into the answer's arena. False: no memory. */
static bool search_school(struct search *s, uint64_t school)
{
    const struct source *all = &s->reading->source;
    struct source *source = arena_alloc(all->arena, sizeof *source);
    struct arena arena;
    struct facts facts;
    if (source == NULL) {
        return false;
    }
    source_init(source, all->reader, school, 0, all->arena);
    arena_init(&arena, JOURNAL_ARENA_LIMIT);
    facts_init(&facts, all->facts.txn, all->facts.table, &arena, school);
    const struct fact_list list = blocks_list(&facts, KIND(TEXTS_BLOCKED));
    bool ok = true, is_full = false;
    for (size_t i = list.count, taken = 0; i > 0 && ok && !is_full; i--) {
        const struct fact *block = &list.at[i - 1];
        if (!is_asked(s, &facts, block)) {
            continue;
        }
        is_full = taken++ >= PAGE_BLOCKS && s->at[s->n_at - 1]->block.index != block->index;
        struct found *found = arena_alloc(all->arena, sizeof *found);
        ok = SOURCE_ADD(source, s, at, found);
        if (ok) {
            *found = (struct found){.source = source, .block = *block};
        }
    }
    arena_reset(&arena);
    return ok;
}

static int compare_newest_first(const void *left, const void *right)
{
    const struct fact *a = &(*(struct found *const *)left)->block;
    const struct fact *b = &(*(struct found *const *)right)->block;
    if (a->index != b->index) {
        return a->index > b->index ? -1 : 1;
    }
    return (a->event < b->event) - (a->event > b->event);
}

/* Sets whether the block is in force, erased or lifted. Returns its newest event, or NULL. */
static const Zhurnal__V1__Recording *put_state(
    struct source *source, const struct fact *block, Zhurnal__V1__Erasure *erasure)
{
    const struct fact *erasure_record = blocks_erasure_of(&source->facts, block);
    struct fact voiding;
    if (erasure_record != NULL) {
        const Zhurnal__V1__Event *event = source_event(source, erasure_record);
        erasure->state = STATE(ERASED);
        erasure->erased = recording_of(source, erasure_record);
        if (event->kind_case != KIND(TEXTS_ERASED)) {
            return NULL;
        }
        erasure->act_number = event->texts_erased->act_number;
        return erasure->erased;
    }
    if (block->gone_index == 0) {
        erasure->state = STATE(BLOCKED);
        return erasure->blocked;
    }
    erasure->state = STATE(LIFTED);
    if (source_find_event(source, block->gone_index, block->gone_event, &voiding)) {
        voiding.day = block->day;
        erasure->lifted = recording_of(source, &voiding);
    }
    return erasure->lifted;
}

static bool add_erasure(const struct found *found, Zhurnal__V1__ListErasuresResponse *out)
{
    struct source *source = found->source;
    const struct fact *block = &found->block;
    const Zhurnal__V1__Event *event = source_event(source, block);
    Zhurnal__V1__Erasure *erasure = source_new(source, &zhurnal__v1__erasure__descriptor);
    if (event->kind_case != KIND(TEXTS_BLOCKED) || !SOURCE_ADD(source, out, erasures, erasure)) {
        return false;
    }
    erasure->school = source->facts.school;
    erasure->number = block->block.number;
    erasure->block = event->texts_blocked;
    erasure->block->person = block->block.person; /* The id as recorded, without later merges. */
    erasure->blocked = recording_of(source, block);
    erasure->person_name = recording_name(source, block->block.person);
    const uint32_t level = journal_progress(source->reader->views, source->reader->journal).level;
    const int64_t blocked_ms = level >= LEVEL_OF_SIGNATURES
        ? clock_resets_time_of(&source->facts, block)
        : block->recorded_at_ms;
    erasure->erasable_at_ms =
        blocked_ms < INT64_MAX - BLOCKS_WAIT_MS ? blocked_ms + BLOCKS_WAIT_MS : INT64_MAX;
    const Zhurnal__V1__Recording *newest = put_state(source, block, erasure);
    if (newest == NULL) {
        return false;
    }
    erasure->school_name = quote_school_name(source, newest->day);
    erasure->utc_offset_minutes = deadlines_offset_minutes(&source->facts, newest->recorded_at_ms);
    return erasure->school_name != NULL && erasure->blocked != NULL && erasure->person_name != NULL;
}

int reads_list_erasures(struct reading *reading, const void *request, void *reply)
{
    Zhurnal__V1__ListErasuresResponse *out = reply;
    const struct journal_reader *reader = reading->source.reader;
    struct search s = {.reading = reading, .asked = request};
    if (!recording_may_list(reading)) {
        return reading_refuse(reading);
    }
    uint64_t school = s.asked->school;
    bool ok = school == 0 || search_school(&s, school);
    while (ok && s.asked->school == 0 &&
        journal_next_school(reader->views, reader->journal, &school)) {
        ok = search_school(&s, school);
    }
    if (ok && s.n_at > 0) {
        qsort(s.at, s.n_at, sizeof(struct found *), compare_newest_first);
    }
    for (size_t i = 0; ok && i < s.n_at; i++) {
        if (i >= PAGE_BLOCKS && s.at[i]->block.index != s.at[i - 1]->block.index) {
            out->next_before_index = s.at[i - 1]->block.index;
            break;
        }
        ok = add_erasure(s.at[i], out);
    }
    return ok ? STATUS_OK : reading_no_memory(reading);
}
