#include "journal/model/recorded.h"

#include "journal/entry/entry.h"
#include "journal/facts/merges.h"
#include "journal/verdicts.h"
#include "proto/short_names.h"

struct reading {
    struct source *source;
    uint64_t index; /* The entry that is being read. */
    uint32_t k;     /* The number of the event in that entry that is being read. */
    recorded_cb each;
    void *arg;
};

/* Reports the facts that were voided together with `gone`, if that is a lesson or a work. */
static bool read_along(struct reading *r, const struct fact *gone)
{
    uint64_t lesson = gone->kind == KIND(LESSON_HELD) ? gone->lesson.lesson
        : gone->kind == KIND(WORK_SET)                ? gone->work.lesson
                                                      : 0;
    const struct fact_list row = lesson != 0
        ? facts_with_history(&r->source->facts, ROW_LESSON, lesson, 0)
        : (struct fact_list){0};
    bool ok = true;
    for (size_t i = 0; ok && i < row.count; i++) {
        ok = row.at[i].gone_index != r->index || row.at[i].gone_event != r->k ||
            r->each(r->arg, r->k, &row.at[i]);
    }
    return ok;
}

/* Reports the facts that event number `event` of the entry has left, in force or not. */
static bool read_event(struct reading *r, uint64_t index, struct bytes places, uint32_t event)
{
    struct facts *facts = &r->source->facts;
    struct fact_row place;
    bool ok = true;
    while (ok && verdicts_next_place(&places, facts->school, event, &place)) {
        const struct fact_list row = facts_stored(facts, &place);
        for (size_t i = 0; ok && i < row.count; i++) {
            ok = row.at[i].index != index || row.at[i].event != event ||
                (r->each(r->arg, r->k, merges_rename_fact(facts, &row.at[i])) &&
                    read_along(r, &row.at[i]));
        }
    }
    return ok;
}

/* Returns the event that this one replaces or voids, or NULL. An EntryCorrected of feature level 1
 * does not count, because the event that it names may be an older version, or may stay in force. */
static const Zhurnal__V1__EventRef *gone_by(
    const struct entry *entry, const Zhurnal__V1__Event *event)
{
    if (event->kind_case == KIND(ENTRY_CORRECTED) && !entry_is_of_level_1(entry->payload)) {
        return event->entry_corrected->ref;
    }
    return event->kind_case == KIND(ENTRY_VOIDED) ? event->entry_voided->ref : event->replaces;
}

static bool read_entry(struct reading *r, const struct entry *entry)
{
    const Zhurnal__V1__Draft *draft = entry->draft;
    struct bytes places;
    struct bytes gone_places;
    bool ok = true;
    r->index = source_find_entry(r->source, draft->entry_id, &places);
    if (r->index == 0) {
        return true;
    }
    for (r->k = 1; ok && r->k <= draft->n_events; r->k++) {
        ok = read_event(r, r->index, places, r->k);
        const Zhurnal__V1__EventRef *gone = gone_by(entry, draft->events[r->k - 1]);
        uint64_t index =
            ok && gone != NULL ? source_find_entry(r->source, gone->entry_id, &gone_places) : 0;
        ok = ok && (index == 0 || read_event(r, index, gone_places, gone->event));
    }
    return ok;
}

bool recorded_each(struct source *source, uint64_t index, recorded_cb each, void *arg)
{
    struct reading r = {.source = source, .each = each, .arg = arg};
    struct record record;
    struct entry entry;
    struct verdict verdict = {0};
    if (!log_read(source->reader->log, index, &record) || !record_is_entry(record.kind) ||
        entry_decode(record.payload, source->arena, &entry) != STATUS_OK ||
        entry.draft->school != source->facts.school ||
        !journal_verdict(
            source->facts.txn, source->reader->journal, index, source->arena, &verdict) ||
        verdict.outcome != VERDICT_ACCEPTED) {
        return source->arena->status == STATUS_OK; /* Only a lack of memory is an error. */
    }
    return read_entry(&r, &entry);
}

bool recorded_each_of_event(
    struct source *source, const struct fact *fact, recorded_cb each, void *arg)
{
    struct reading r = {.source = source, .index = fact->index, .each = each, .arg = arg};
    struct verdicts_draft draft;
    return verdicts_get_draft(
               source->facts.txn, source->reader->journal->verdicts, fact->index, &draft) &&
        read_event(&r, fact->index, draft.places, fact->event);
}

uint64_t recorded_entries_begin(
    struct recorded_entries *entries, struct source *source, uint64_t after)
{
    entries->row = (struct school_row){.school = source->facts.school};
    schools_read(source->facts.txn, source->reader->journal->schools.table, &entries->row);
    entries->tree = (struct tree){.txn = source->facts.txn,
        .table = source->reader->journal->tree,
        .school = entries->row.school,
        .tail = &entries->row.tree};
    entries->at = tree_size_at(&entries->tree, after);
    return entries->row.tree.size - entries->at;
}

uint64_t recorded_entries_next(struct recorded_entries *entries)
{
    return entries->at < entries->row.tree.size ? tree_log_index(&entries->tree, entries->at++) : 0;
}

uint64_t recorded_entries_newest(const struct recorded_entries *entries)
{
    const uint64_t count = entries->row.tree.size;
    return count > 0 ? tree_log_index(&entries->tree, count - 1) : 0;
}
