#include "journal/reports/extract.h"

#include "journal/entry/kind.h"
#include "journal/evolve.h"
#include "journal/facts/entries.h"
#include "journal/rules/event_table.h"

#include <stdlib.h>

enum { BATCH_ENTRIES = 2000, ANY_GROUP = 1 };

int extract_open(struct extract *extract, const char *directory, struct error *err)
{
    const struct journal_options options = {0};
    uint64_t index;
    *extract = (struct extract){.level = 1};
    arena_init(&extract->arena, SIZE_MAX);
    arena_init(&extract->kept_arena, SIZE_MAX);
    return journal_open(&extract->journal, directory, ANY_GROUP, &options, &index, err);
}

void extract_close(struct extract *extract)
{
    if (extract->in_txn) {
        txn_abort(&extract->txn);
    }
    journal_close(&extract->journal, true);
    arena_reset(&extract->kept_arena);
}

static int fail(int status, struct error *err)
{
    return error_set(err, status,
        "the temporary tables of the export cannot be written: %s. Set TMPDIR to a directory with "
        "more room",
        status_text(status));
}

/* ---- records that are read again ---- */

/* The kinds whose events reads/shared/schedule.h reads from the log. */
static bool is_read_again(const Zhurnal__V1__Event *event)
{
    return event->kind_case == KIND(TIMETABLE_SET) || event->kind_case == KIND(CALENDAR_DAY_SET) ||
        event->kind_case == KIND(BELL_SCHEDULE_SET);
}

static void keep(struct extract *x, const struct record *record)
{
    struct record *kept =
        arena_grow(&x->kept_arena, x->kept, x->kept_count, sizeof *kept, &x->kept_room);
    const char *copy = arena_copy(&x->kept_arena, record->payload.data, record->payload.size);
    if (kept == NULL || copy == NULL) {
        txn_fail(&x->txn, STATUS_NO_MEMORY);
        return;
    }
    x->kept = kept;
    kept[x->kept_count] = *record;
    kept[x->kept_count++].payload = bytes_of(copy, record->payload.size);
}

static int by_index(const void *key, const void *item)
{
    uint64_t index = *(const uint64_t *)key;
    const struct record *record = item;
    return (index > record->index) - (index < record->index);
}

/* Of struct journal_reader. A record that was not kept fails the export: its tables would be wrong.
 */
static bool read_kept(void *arg, uint64_t index, struct record *record)
{
    struct extract *x = arg;
    const struct record *found = x->kept_count > 0
        ? bsearch(&index, x->kept, x->kept_count, sizeof *x->kept, by_index)
        : NULL;
    if (found == NULL) {
        txn_fail(&x->txn, STATUS_NOT_FOUND);
        return false;
    }
    *record = *found;
    return true;
}

/* ---- adding ---- */

static void evolve(struct extract *x, const struct record *record, const struct entry *entry,
    const struct verdict *verdict)
{
    static const struct event_verdict not_judged;
    const Zhurnal__V1__Draft *draft = entry->draft;
    const struct evolve_at at = {.entries = x->journal.entries,
        .verdicts = x->journal.verdicts,
        .index = record->index,
        .level = x->level};
    struct verdicts_draft places = {0};
    struct evolution e;
    struct facts facts;
    bool is_kept = false;
    facts_init(&facts, &x->txn, x->journal.facts, &x->arena, draft->school);
    evolve_begin(&e, &facts, &at, entry, &x->arena);
    for (size_t k = 1; k <= draft->n_events; k++) {
        const Zhurnal__V1__Event *event = draft->events[k - 1];
        if (event_table_find((uint32_t)event->kind_case) != NULL) { /* Or a later version has it. */
            (void)evolve_event(&e, k, event, &not_judged);
        }
        is_kept = is_kept || is_read_again(event);
        if (event->kind_case == KIND(FEATURE_LEVEL_RAISED)) {
            x->level = event->feature_level_raised->level;
        }
    }
    evolve_end(&e, &places.places);
    entries_add(&x->txn, x->journal.entries, draft->school, draft->entry_id.data, record->index);
    verdicts_add(&x->txn, x->journal.verdicts, record->index, verdict, &places, &x->arena);
    if (is_kept) {
        keep(x, record);
    }
}

static int commit(struct extract *x)
{
    x->in_txn = false;
    x->batch = 0;
    return journal_commit(&x->txn, &x->journal);
}

int extract_add(struct extract *extract, const struct record *record, const struct verdict *verdict,
    struct error *err)
{
    struct entry entry;
    if (verdict->outcome != VERDICT_ACCEPTED) {
        return STATUS_OK;
    }
    if (!extract->in_txn) {
        journal_begin(&extract->txn, &extract->journal);
        extract->in_txn = true;
    }
    /* The stamp tells with which level the log began. It is behind only just after a raise. */
    uint32_t stamped = entry_stamped_level(record->payload);
    extract->level = stamped > extract->level ? stamped : extract->level;
    extract->journal.now.index = record->index;
    txn_fail(&extract->txn, entry_decode(record->payload, &extract->arena, &entry));
    if (extract->txn.status == STATUS_OK) {
        evolve(extract, record, &entry, verdict);
    }
    arena_reset(&extract->arena);
    int status = extract->txn.status;
    if (status == STATUS_OK && ++extract->batch == BATCH_ENTRIES) {
        status = commit(extract);
    }
    return status == STATUS_OK ? status : fail(status, err);
}

int extract_read(struct extract *extract, const struct journal_reader **reader, struct error *err)
{
    int status = extract->in_txn ? commit(extract) : STATUS_OK;
    if (status != STATUS_OK) {
        return fail(status, err);
    }
    txn_begin_read(&extract->txn, &extract->journal.views.env);
    extract->in_txn = true;
    extract->reader = (struct journal_reader){.views = &extract->txn,
        .journal = &extract->journal,
        .read_record = read_kept,
        .arg = extract};
    *reader = &extract->reader;
    return STATUS_OK;
}
