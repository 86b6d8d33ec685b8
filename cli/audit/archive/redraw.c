#include "cli/audit/archive/redraw.h"

#include "base/civil_day.h"
#include "base/time_units.h"
#include "cli/common/scratch.h"
#include "documents/archive/archive_entry.h"
#include "journal/reads/calls.h"
#include "journal/reports/extract.h"
#include "journal/rules/deadlines.h"
#include "proto/codec/encode.h"
#include "proto/words/words.h"
#include <zhurnal/v1/journal.pb-c.h>

#include <inttypes.h>
#include <stdlib.h>

#define READ(name)                                                    \
    {                                                                 \
        &zhurnal__v1__##name##_request__descriptor,                   \
        {                                                             \
            reads_##name, &zhurnal__v1__##name##_response__descriptor \
        }                                                             \
    }

/* The read calls that are needed to build the tables and journals. */
static const struct {
    const ProtobufCMessageDescriptor *request;
    struct reading_call call;
} READS[] = {READ(get_access), READ(get_school), READ(get_roster), READ(get_person),
    READ(list_persons), READ(get_class), READ(get_page), READ(get_history), READ(get_control),
    READ(get_year_results)};

static struct bytes entries_of(struct archive_files files)
{
    return archive_files_find(files, "entries")->bytes;
}

uint32_t redraw_entries_level(struct archive_files files)
{
    struct archive_entry entry;
    uint32_t level = 1;
    for (struct bytes rest = entries_of(files); archive_entry_take(&rest, &entry);) {
        const uint32_t stamped = entry_stamped_level(entry.payload);
        level = stamped > level ? stamped : level;
    }
    return level;
}

/* ---- entries to facts ---- */

static int add_entry(struct extract *extract, uint64_t school, const struct archive_entry *entry,
    struct arena *arena, struct error *err)
{
    const struct record record = {
        .kind = RECORD_COMMAND, .index = entry->index, .payload = entry->payload};
    struct verdict verdict = {.outcome = VERDICT_ACCEPTED,
        .school = school,
        .school_index = archive_entry_school_index(entry),
        .count = archive_entry_event_count(entry)};
    verdict.events = arena_alloc(arena, (verdict.count + 1) * sizeof *verdict.events);
    if (verdict.events == NULL) {
        return error_no_memory(err);
    }
    for (size_t i = 0; i < verdict.count; i++) {
        struct event_verdict *event = &verdict.events[i];
        event->timeliness = archive_entry_timeliness(entry, i, &event->due_at_ms);
    }
    return extract_add(extract, &record, &verdict, err);
}

static int add_registration(
    struct extract *extract, uint64_t school, const struct archive_drawn *drawn, struct error *err)
{
    static const uint8_t entry_id[UUID_SIZE] = {1};
    Zhurnal__V1__SchoolRegistered registered = ZHURNAL__V1__SCHOOL_REGISTERED__INIT;
    Zhurnal__V1__Event event = ZHURNAL__V1__EVENT__INIT;
    struct arena *arena = &extract->kept_arena;
    struct record record;
    registered.school = school;
    registered.name = arena_copy(arena, drawn->name.data, drawn->name.size);
    registered.utc_offset_minutes = drawn->utc_offset_minutes;
    event.kind_case = ZHURNAL__V1__EVENT__KIND_SCHOOL_REGISTERED;
    event.school_registered = &registered;
    return registered.name != NULL && extract_make_registration(&event, entry_id, arena, &record)
        ? extract_add(extract, &record, &(struct verdict){.outcome = VERDICT_ACCEPTED}, err)
        : error_no_memory(err);
}

/* Adds the entries to the extract, and raises *index to the index of the last one. */
static int add_entries(
    struct extract *extract, struct bytes rest, uint64_t school, uint64_t *index, struct error *err)
{
    struct archive_entry entry;
    struct arena arena;
    uint64_t last = 1; /* The previous entry's index. 1 is taken by the school's registration. */
    int status = STATUS_OK;
    arena_init(&arena, SIZE_MAX);
    while (status == STATUS_OK && archive_entry_take(&rest, &entry)) {
        if (entry.index <= last || entry.index > INT64_MAX) {
            status = error_set(err, STATUS_CORRUPT, "entry %" PRIu64 " has a wrong index",
                archive_entry_school_index(&entry));
        } else if (archive_entry_is_accepted(&entry)) {
            status = add_entry(extract, school, &entry, &arena, err);
        }
        last = entry.index;
        arena_reuse(&arena);
    }
    arena_reset(&arena);
    *index = last > *index ? last : *index;
    extract_reach(extract, *index);
    return status;
}

/* ---- facts to tables ---- */

/* Returns a time within that day in the school's zone. No read of an archive needs the hour. */
static int64_t noon_of(const struct journal_reader *reader, uint64_t school, uint32_t day)
{
    const int64_t utc_ms = civil_day_number(day) * (int64_t)MS_IN_DAY + MS_IN_DAY / 2;
    struct source source;
    struct arena arena;
    arena_init(&arena, READING_ARENA_LIMIT);
    source_init(&source, reader, school, 0, &arena);
    const int32_t offset = deadlines_offset_minutes(&source.facts, utc_ms);
    arena_reset(&arena);
    return utc_ms - (int64_t)offset * MS_IN_MINUTE;
}

static int answer(const struct journal_reader *reader, const struct document_calls *calls,
    struct arena *arena, struct error *err)
{
    const ProtobufCMessage *request = calls->next.request;
    const ProtobufCMessage *reply;
    struct bytes encoded;
    size_t i = 0;
    while (READS[i].request != request->descriptor) {
        if (++i == sizeof READS / sizeof *READS) {
            return error_set(
                err, STATUS_UNIMPLEMENTED, "%s needs a node", request->descriptor->short_name);
        }
    }
    int status = reading_answer(reader, &READS[i].call, request, arena, &reply, err);
    if (status == STATUS_OK && !encode_message(reply, arena, &encoded)) {
        status = error_no_memory(err);
    }
    return status == STATUS_OK ? calls->take(calls->arg, encoded, err) : status;
}

static int draw(const struct journal_reader *reader, const struct year_archive_options *options,
    struct year_archive **made, struct error *err)
{
    struct arena arena;
    *made = year_archive_create(options);
    if (*made == NULL) {
        return error_no_memory(err);
    }
    const struct document_calls *calls = year_archive_calls(*made);
    int status = STATUS_OK;
    arena_init(&arena, 2 * (size_t)READING_ARENA_LIMIT); /* For the answer and its bytes. */
    while (status == STATUS_OK && calls->next.request != NULL) {
        status = answer(reader, calls, &arena, err);
        arena_reuse(&arena);
    }
    arena_reset(&arena);
    return status == STATUS_OK ? year_archive_finish(*made, err) : status;
}

/* Returns the checkpoint without the witnesses' signatures at its end. The caller frees it. */
static char *checkpoint_of_cluster(struct archive_files files)
{
    const struct bytes note = archive_files_find(files, "checkpoint")->bytes;
    char *text = strndup((const char *)note.data, note.size);
    char *gap = text != NULL ? strstr(text, "\n\n") : NULL;
    char *end = gap != NULL ? strchr(gap + 2, '\n') : NULL;
    if (end != NULL) {
        end[1] = '\0';
    }
    return text;
}

static int redraw_with(struct extract *extract, struct archive_files files,
    const struct archive_findings *found, struct archive_drawn drawn, struct year_archive **made,
    struct error *err)
{
    Zhurnal__V1__Principal auditor = ZHURNAL__V1__PRINCIPAL__INIT;
    const uint64_t school = found->checkpoint.school;
    const struct journal_reader *facts;
    char year[WORDS_SIZE];
    extract->borrows_all = true;
    int status = add_registration(extract, school, &drawn, err);
    if (status == STATUS_OK) {
        status = add_entries(extract, entries_of(files), school, &drawn.index, err);
    }
    /* The tables depend on the feature level, which may have risen after the last entry. */
    if (drawn.format != ARCHIVE_FORMAT_FIRST && extract->level < archive_drawn_level(&drawn)) {
        extract->journal.now.level = archive_drawn_level(&drawn);
    }
    status = status == STATUS_OK ? extract_read(extract, &facts, err) : status;
    if (status != STATUS_OK) {
        return status;
    }
    struct journal_reader reader = *facts;
    auditor.kind = ZHURNAL__V1__PRINCIPAL_KIND__PRINCIPAL_KIND_AUDITOR;
    reader.caller = &auditor;
    reader.now_ms = drawn.day != 0 ? noon_of(&reader, school, drawn.day) : drawn.made_ms;
    (void)snprintf(year, sizeof year, "%" PRIu64, found->year);
    char *checkpoint = checkpoint_of_cluster(files);
    const struct year_archive_options options = {.school = school,
        .year = year,
        .now_ms = drawn.made_ms,
        .redraw = &drawn,
        .checkpoint = checkpoint};
    status = checkpoint != NULL ? draw(&reader, &options, made, err) : error_no_memory(err);
    free(checkpoint);
    return status;
}

int redraw_archive(struct archive_files files, const struct archive_findings *found,
    struct archive_drawn drawn, struct year_archive **made, struct error *err)
{
    char path[CLI_PATH_SIZE];
    struct extract extract;
    *made = NULL;
    if (!scratch_make(path)) {
        return error_set(err, STATUS_IO, "it needs a temporary directory: set TMPDIR");
    }
    int status = extract_open(&extract, path, err);
    if (status == STATUS_OK) {
        status = redraw_with(&extract, files, found, drawn, made, err);
        extract_close(&extract);
    }
    scratch_remove(path);
    return status;
}
