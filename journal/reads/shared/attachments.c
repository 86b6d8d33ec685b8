#include "journal/reads/shared/attachments.h"

#include "base/civil_day.h"
#include "base/time_units.h"
#include "journal/entry/kind.h"
#include "journal/facts/clock_resets.h"
#include "journal/facts/people.h"
#include "journal/reads/shared/lesson.h"
#include "journal/reads/shared/pages.h"
#include "journal/rules/event_table.h"
#include "proto/feature_levels.h"

#include <inttypes.h>

/* ---- which homework has the file ---- */

/* The version that this homework has corrected; NULL: it is the first. */
static const struct fact *corrected_by(struct fact_list lesson, const struct fact *homework)
{
    FOR_EACH_FACT_WITH_HISTORY (fact, lesson) {
        if (fact->kind == KIND(HOMEWORK_SET) && fact->gone_index == homework->index &&
            fact->gone_event == homework->event) {
            return fact;
        }
    }
    return NULL;
}

/* Only uploads and homework behind the index `after` count. */
static bool has_file(struct facts *facts, const uint8_t *sha256, uint64_t after,
    struct fact_list lesson, const struct fact *homework)
{
    while (
        homework != NULL && homework->index > after && file_rows_names(facts, sha256, homework)) {
        if (homework->text.whole_index == 0 &&
            file_rows_upload(facts, sha256, homework->author) > after) {
            return true;
        }
        homework = corrected_by(lesson, homework);
    }
    return false;
}

char *attachments_name(
    struct source *source, const struct fact *homework, const uint8_t sha256[SHA256_SIZE])
{
    const Zhurnal__V1__Event *event = source_event(source, homework);
    size_t count = event->kind_case == KIND(HOMEWORK_SET) ? event->homework_set->n_attachments : 0;
    for (size_t i = 0; i < count; i++) {
        const Zhurnal__V1__Attachment *named = event->homework_set->attachments[i];
        if (named->sha256.len == SHA256_SIZE &&
            memcmp(named->sha256.data, sha256, SHA256_SIZE) == 0) {
            return source_copy(source, named->name);
        }
    }
    return source_copy(source, "");
}

/* ---- uploading ---- */

int attachments_check_upload(struct reading *reading)
{
    const struct journal_reader *reader = reading->source.reader;
    const struct read_rights *access = &reading->access;
    uint32_t level = journal_progress(reader->views, reader->journal).level;
    if (level < LEVEL_OF_PROMISES) {
        return error_set(reading->err, STATUS_PRECONDITION,
            "files need feature level %d, and the cluster has level %" PRIu32
            ": upgrade all nodes, then run zhurnalctl level raise",
            LEVEL_OF_PROMISES, level);
    }
    uint32_t may = event_table_find(KIND(HOMEWORK_SET))->by;
    for (size_t i = 0; i < access->count; i++) {
        uint32_t role = (uint32_t)access->grants[i]->role;
        if ((may >> role & 1) != 0 && (access->role == 0 || access->role == role)) {
            return STATUS_OK;
        }
    }
    return error_set(reading->err, STATUS_DENIED,
        "only a person who may set homework can upload files: a subject teacher or a substitute");
}

/* ---- reading ---- */

/* A diary shows homework at the lesson where it was given, and on the day when it is due. */
static bool is_in_diary(
    struct reading *reading, const struct fact *opened, const struct fact *fact, uint64_t pupil)
{
    struct facts *facts = &reading->source.facts;
    if (!read_rights_to_person(&reading->access, READ_RIGHTS_DIARY, pupil) ||
        (people_on_page(facts, opened, pupil, fact->day) == NULL &&
            (fact->text.due_day == 0 ||
                people_on_page(facts, opened, pupil, fact->text.due_day) == NULL))) {
        return false;
    }
    Zhurnal__V1__PageHomework *homework = reading_homework(&reading->source, fact);
    return homework != NULL && reading_homework_narrow(homework, pupil);
}

/* The actor reads the homework on its page, or in the diary of somebody who was ever there. */
static bool may_read(struct reading *reading, const struct fact *homework)
{
    const struct fact *opened = pages_find(&reading->source, homework->text.page);
    bool may = read_rights_to_page(&reading->access, opened);
    if (may || opened == NULL) {
        return may;
    }
    if (opened->page.owner_kind == ZHURNAL__V1__PAGE_OPENED__OWNER_PUPIL) {
        return is_in_diary(reading, opened, homework, opened->page.owner);
    }
    bool is_class = opened->page.owner_kind == ZHURNAL__V1__PAGE_OPENED__OWNER_CLASS_ID;
    FOR_EACH_FACT (move, &reading->source.facts, is_class ? ROW_CLASS : ROW_GROUP,
        opened->page.owner, KIND(PUPIL_ENROLLED), KIND(PUPIL_MOVED), KIND(GROUP_JOINED)) {
        may = may || is_in_diary(reading, opened, homework, move->move.pupil);
    }
    return may;
}

/* What the homework in force that the actor may read says of the file. */
struct opening {
    struct reading *reading;
    struct file_state state;
    bool is_named;
    bool was_had;
    const struct fact *having; /* The newest that has the file; NULL: none. */
};

static bool look_at(void *arg, struct fact_list lesson, const struct fact *homework)
{
    struct opening *o = arg;
    struct facts *facts = &o->reading->source.facts;
    const uint8_t *sha256 = o->state.file.sha256;
    if (facts_in_force(facts, homework) && may_read(o->reading, homework) &&
        source_files_state(&o->reading->source, homework) == 0) {
        o->is_named = true;
        o->was_had = o->was_had || has_file(facts, sha256, 0, lesson, homework);
        if (has_file(facts, sha256, o->state.head_index, lesson, homework)) {
            o->having = homework;
        }
    }
    return true;
}

int attachments_open(struct reading *reading, const uint8_t sha256[SHA256_SIZE],
    struct stored_file *file, const char **name)
{
    struct source *source = &reading->source;
    struct opening o = {.reading = reading, .state = file_rows_state(&source->facts, sha256)};
    (void)file_rows_each_homework(&source->facts, sha256, look_at, &o);
    if (!o.is_named) {
        return error_set(reading->err, STATUS_NOT_FOUND,
            "no homework that this person may read has a file with this hash");
    }
    /* This answer is the same whether or not somebody else has uploaded the file. */
    if (!o.was_had) {
        return error_set(reading->err, STATUS_PRECONDITION,
            "the homework names this file, but its teacher has not uploaded it");
    }
    if (o.having == NULL || o.state.stored_index == 0) {
        return error_set(reading->err, STATUS_PRECONDITION, "%s",
            o.having == NULL ? "the head has deleted this file" : "this file has expired");
    }
    *file = o.state.file;
    *name = attachments_name(source, o.having, sha256);
    return *name != NULL ? STATUS_OK : reading_no_memory(reading);
}

/* ---- keeping ---- */

/* The last day of the homework's school year. Level 1 accepts homework outside any year. */
static uint32_t last_day_of(struct source *source, const struct fact *homework)
{
    const struct fact *opened = pages_find(source, homework->text.page);
    uint32_t day = homework->day;
    FOR_EACH_FACT (year, &source->facts, ROW_YEARS, 0, KIND(SCHOOL_YEAR_OPENED)) {
        if (opened != NULL && year->year.year == opened->page.year && year->year.last_day > day) {
            day = year->year.last_day;
        }
    }
    return day;
}

/* If the record cannot be read, the log's reader fails, and nothing is decided. */
static int64_t time_of(struct source *source, uint64_t index)
{
    struct record record;
    if (!log_read(source->reader->log, index, &record)) {
        txn_fail(source->facts.txn, STATUS_CORRUPT);
        return 0;
    }
    return entry_recorded_at(record.payload);
}

/* A file that the entry at this index has left unused stays until then. A ClockReset counts only
 * while the entry's time is still to come, so one that was made under wrong clocks deletes nothing.
 */
static int64_t unused_until_ms(struct source *source, uint64_t index, int64_t recorded_ms)
{
    const int64_t since_ms = recorded_ms > source->reader->now_ms
        ? clock_resets_cap(&source->facts, index, recorded_ms)
        : recorded_ms;
    return since_ms + ATTACHMENTS_UNUSED_DAYS * (int64_t)MS_IN_DAY;
}

/* How long this version of a homework needs its files. Whatever else ends a homework's claim on a
 * file belongs here. */
static int64_t needed_until_ms(struct source *source, const struct fact *homework)
{
    uint32_t last_day = last_day_of(source, homework);
    int64_t until_ms = civil_day_exists(last_day)
        ? (civil_day_number(last_day) + 1 + ATTACHMENTS_YEAR_DAYS) * (int64_t)MS_IN_DAY
        : homework->recorded_at_ms + ATTACHMENTS_YEAR_DAYS * (int64_t)MS_IN_DAY;
    if (facts_in_force(&source->facts, homework)) {
        return until_ms;
    }
    int64_t unused_ms =
        unused_until_ms(source, homework->gone_index, time_of(source, homework->gone_index));
    return unused_ms < until_ms ? unused_ms : until_ms;
}

struct needing {
    struct source *source;
    const struct file_state *state;
    struct attachments_need need;
    bool has_erased; /* An act covers the files of a homework that has it. */
};

static bool add_need(void *arg, struct fact_list lesson, const struct fact *homework)
{
    struct needing *n = arg;
    if (!has_file(
            &n->source->facts, n->state->file.sha256, n->state->head_index, lesson, homework)) {
        return true;
    }
    const Zhurnal__V1__TextState state = source_files_state(n->source, homework);
    if (state == ZHURNAL__V1__TEXT_STATE__TEXT_STATE_ERASED) {
        n->has_erased = true;
        return true;
    }
    int64_t until_ms = needed_until_ms(n->source, homework);
    n->need.until_ms = until_ms > n->need.until_ms ? until_ms : n->need.until_ms;
    if (facts_in_force(&n->source->facts, homework)) {
        n->need.homeworks++;
        n->need.newest = state == 0 ? homework : n->need.newest;
    }
    return true;
}

struct attachments_need attachments_need_of(struct source *source, const struct file_state *state)
{
    struct needing n = {.source = source, .state = state};
    (void)file_rows_each_homework(&source->facts, state->file.sha256, add_need, &n);
    n.need.is_erased = n.has_erased && n.need.until_ms == 0;
    /* The entry that names an upload may still wait in a browser. */
    const int64_t waits_until_ms =
        unused_until_ms(source, state->changed_index, state->uploaded_at_ms);
    if (!n.need.is_erased && waits_until_ms > n.need.until_ms) {
        n.need.until_ms = waits_until_ms;
    }
    return n.need;
}
