#include "journal/model/file_keeping.h"

#include "base/array.h"
#include "base/civil_day.h"
#include "base/numbers.h"
#include "base/time_units.h"
#include "journal/facts/clock_resets.h"
#include "journal/facts/handed_in.h"
#include "journal/facts/merges.h"
#include "journal/facts/messages.h"
#include "journal/model/named_files.h"
#include "journal/model/pages.h"
#include "proto/short_names.h"

#include <stdlib.h>

/* ---- times ---- */

/* Returns when the record was recorded. If it cannot be read, the transaction fails. */
static int64_t time_of(struct source *source, uint64_t index)
{
    struct record record;
    if (!log_read(source->reader->log, index, &record)) {
        txn_fail(source->facts.txn, STATUS_CORRUPT);
        return 0;
    }
    return entry_recorded_at(record.payload);
}

/* Returns the time `days` days after the entry. A later ClockReset corrects the entry's time only
 * if that is still in the future, so a reset made under wrong clocks makes no file expire. */
static int64_t days_after(struct source *source, uint64_t index, int64_t recorded_ms, int days)
{
    const int64_t since_ms = recorded_ms > source->reader->now_ms
        ? clock_resets_cap(&source->facts, index, recorded_ms)
        : recorded_ms;
    return since_ms + days * (int64_t)MS_IN_DAY;
}

static int64_t days_after_fact(struct source *source, const struct fact *fact, int days)
{
    return days_after(source, fact->index, fact->recorded_at_ms, days);
}

static int64_t days_after_end(struct source *source, const struct fact *gone, int days)
{
    return days_after(source, gone->gone_index, time_of(source, gone->gone_index), days);
}

/* ---- one event ---- */

/* Homework uses the school year of its page, and a message uses the year of its day. Feature level
 * 1 accepts homework outside any year. */
static int64_t after_year_ms(struct source *source, const struct fact *fact)
{
    const bool is_message = fact->kind == KIND(MESSAGE_SENT);
    const struct fact *opened = is_message ? NULL : pages_find(source, fact->text.page);
    uint32_t last_day = fact->day;
    FOR_EACH_FACT (year, &source->facts, ROW_YEARS, 0, KIND(SCHOOL_YEAR_OPENED)) {
        const bool is_its = is_message ? year->year.first_day <= fact->day
                                       : opened != NULL && year->year.year == opened->page.year;
        if (is_its && year->year.last_day > last_day) {
            last_day = year->year.last_day;
        }
    }
    return civil_day_exists(last_day)
        ? (civil_day_number(last_day) + 1 + FILE_KEEPING_YEAR_DAYS) * (int64_t)MS_IN_DAY
        : fact->recorded_at_ms + FILE_KEEPING_YEAR_DAYS * (int64_t)MS_IN_DAY;
}

/* Returns the pupil's next HomeworkHandedIn for the same work, or NULL. It compares the ids as
 * recorded, because a merge may be a mistake, and must not make a work expire sooner. */
static const struct fact *replaced_by(struct source *source, const struct fact *work)
{
    const struct fact_row row = {
        .school = source->facts.school, .kind = ROW_LESSON, .a = work->handed_in.lesson};
    const struct fact_list lesson = facts_stored(&source->facts, &row);
    const struct fact *stored = facts_find_in(lesson, work->index, work->event);
    if (stored == NULL) {
        return NULL; /* The transaction has failed. */
    }
    FOR_EACH_FACT_WITH_HISTORY (fact, facts_from(lesson, stored + 1)) {
        if (fact->kind == KIND(HOMEWORK_HANDED_IN) &&
            fact->handed_in.work == stored->handed_in.work &&
            fact->handed_in.pupil == stored->handed_in.pupil) {
            return fact;
        }
    }
    return NULL;
}

/* Returns the teacher's answer or mark for this handed-in version, or NULL. A merged pupil always
 * gets NULL, because after a wrong merge the mark could be another pupil's. */
static const struct fact *checked_by(
    struct source *source, struct fact_list lesson, const struct fact *work)
{
    const struct handed_in last =
        handed_in_find(&source->facts, lesson, work->handed_in.work, work->handed_in.pupil);
    return last.fact == work && !merges_name(&source->facts, work->handed_in.pupil) ? last.checked
                                                                                    : NULL;
}

static int64_t of_work_ms(struct source *source, struct fact_list lesson, const struct fact *work)
{
    const struct fact *checked = checked_by(source, lesson, work);
    if (checked != NULL) {
        return days_after_fact(source, checked, FILE_KEEPING_CHECKED_DAYS);
    }
    const struct fact *next = replaced_by(source, work);
    const int64_t until_ms = days_after_fact(source, work, FILE_KEEPING_FAMILY_DAYS);
    if (next != NULL) {
        return min_i64(until_ms, days_after_fact(source, next, FILE_KEEPING_FAMILY_UNUSED_DAYS));
    }
    return facts_in_force(&source->facts, work)
        ? until_ms
        : min_i64(until_ms, days_after_end(source, work, FILE_KEEPING_FAMILY_UNUSED_DAYS));
}

int64_t file_keeping_until_ms(struct source *source, struct fact_list row, const struct fact *fact)
{
    if (fact->kind == KIND(HOMEWORK_HANDED_IN)) {
        return of_work_ms(source, row, fact);
    }
    if (fact->kind == KIND(MESSAGE_SENT) && !messages_is_of_staff(fact->message.author_role)) {
        return days_after_fact(source, fact, FILE_KEEPING_FAMILY_DAYS);
    }
    const int64_t until_ms = after_year_ms(source, fact);
    return facts_in_force(&source->facts, fact)
        ? until_ms
        : min_i64(until_ms, days_after_end(source, fact, FILE_KEEPING_UNUSED_DAYS));
}

/* ---- one file ---- */

struct needing {
    struct source *source;
    const struct file_state *state;
    struct file_need need;
    bool has_erased;        /* An erasure record covers the file in one of its events. */
    bool has_unchecked;     /* An event other than a checked work needs the file. */
    uint64_t checked_index; /* The log index of the newest checked work. */
};

static void note_checking(struct needing *n, struct fact_list row, const struct fact *fact)
{
    if (fact->kind != KIND(HOMEWORK_HANDED_IN)) {
        n->has_unchecked = true;
    } else if (checked_by(n->source, row, fact) != NULL) {
        n->checked_index = fact->index;
    } else {
        n->has_unchecked |= replaced_by(n->source, fact) == NULL;
    }
}

static bool add_need(void *arg, struct fact_list row, const struct fact *fact)
{
    struct needing *n = arg;
    /* An expired file still belongs to its events, because an erasure must find it in a backup. */
    const bool is_its = n->state->stored_index == 0 && fact->kind != KIND(HOMEWORK_SET)
        ? fact->index > n->state->head_index
        : named_files_has(&n->source->facts, n->state, row, fact);
    if (!is_its) {
        return true;
    }
    const Zhurnal__V1__TextState state = named_files_state(n->source, fact, n->state->file.sha256);
    if (state == ZHURNAL__V1__TEXT_STATE__TEXT_STATE_ERASED) {
        n->has_erased = true;
        return true;
    }
    const int64_t until_ms = file_keeping_until_ms(n->source, row, fact);
    n->need.until_ms = until_ms > n->need.until_ms ? until_ms : n->need.until_ms;
    n->need.messages += fact->kind == KIND(MESSAGE_SENT);
    note_checking(n, row, fact);
    if (fact->kind == KIND(HOMEWORK_SET) && facts_in_force(&n->source->facts, fact)) {
        n->need.homeworks++;
        n->need.newest = state == 0 ? fact : n->need.newest;
    }
    return true;
}

struct file_need file_keeping_need(struct source *source, const struct file_state *state)
{
    struct needing n = {.source = source, .state = state};
    (void)file_rows_each_naming(&source->facts, state->file.sha256, add_need, &n);
    n.need.is_erased = n.has_erased && n.need.until_ms == 0;
    /* A newer upload makes the file unchecked: its entry may still be waiting in a browser. */
    n.need.is_checked =
        state->of_family && !n.has_unchecked && n.checked_index == state->changed_index;
    const int64_t waits_until_ms = days_after(source, state->changed_index, state->uploaded_at_ms,
        state->of_family ? FILE_KEEPING_FAMILY_UNUSED_DAYS : FILE_KEEPING_UNUSED_DAYS);
    if (!n.need.is_erased && waits_until_ms > n.need.until_ms) {
        n.need.until_ms = waits_until_ms;
    }
    return n.need;
}

/* ---- a school that has little room ---- */

struct checked_file {
    struct stored_file file;
    int64_t until_ms;
};

struct search {
    const struct journal_reader *reader;
    uint64_t school;
    struct checked_file *at;
    size_t count, room;
};

/* Each file gets its own arena, because one arena could not hold the lessons of all files. */
static bool add_if_checked(void *arg, const struct file_state *state)
{
    struct search *s = arg;
    if (state->file.school != s->school || state->stored_index == 0 || !state->of_family) {
        return state->file.school == s->school;
    }
    struct arena arena;
    struct source source;
    arena_init(&arena, READING_ARENA_LIMIT);
    source_init(&source, s->reader, s->school, 0, &arena);
    const struct file_need need = file_keeping_need(&source, state);
    arena_reset(&arena);
    if (!need.is_checked) {
        return true;
    }
    struct checked_file *grown = array_grow(s->at, s->count + 1, sizeof *s->at, &s->room);
    if (grown == NULL) {
        txn_fail(s->reader->views, STATUS_NO_MEMORY);
        return false;
    }
    s->at = grown;
    s->at[s->count++] = (struct checked_file){state->file, need.until_ms};
    return true;
}

static int oldest_first(const void *left, const void *right)
{
    const struct checked_file *a = left;
    const struct checked_file *b = right;
    return (a->until_ms > b->until_ms) - (a->until_ms < b->until_ms);
}

void file_keeping_choose_early(const struct journal_reader *reader, uint64_t school, uint64_t quota,
    size_t most, struct stored_files *chosen)
{
    enum { PERCENT = 100 };
    const uint64_t limit = quota / PERCENT * FILE_KEEPING_CROWDED_PERCENT;
    struct search s = {.reader = reader, .school = school};
    struct arena arena;
    struct facts facts;
    arena_init(&arena, READING_ARENA_LIMIT);
    facts_init(&facts, reader->views, reader->journal->facts, &arena, school);
    struct file_use use = file_rows_use(&facts);
    if (use.bytes > limit && use.family_count > 0) {
        (void)file_rows_each(&facts, &(struct stored_file){.school = school}, add_if_checked, &s);
    }
    if (s.count > 1) {
        qsort(s.at, s.count, sizeof *s.at, oldest_first);
    }
    for (size_t i = 0; i < s.count && i < most && use.bytes > limit; i++) {
        if (!stored_files_add(chosen, &s.at[i].file)) {
            txn_fail(reader->views, STATUS_NO_MEMORY);
        }
        use.bytes -= s.at[i].file.size;
    }
    free(s.at);
    arena_reset(&arena);
}
