/* Gives the log of a stopped node texts to erase, as a leader would have recorded them.
 *
 *     erasable_log LOG_DIRECTORY SCHOOLS KILOBYTES   entries of realistic schools, whose ids begin
 *                                                    at 77. Then each head blocks all notes
 *     erasable_log LOG_DIRECTORY SCHOOLS acts        73 hours later each head erases them
 *
 * It prints the id of the first school's head. The entry id of a block is 15 bytes 0xb1 and a 0.
 * The same arguments give the same entries, so they can be given to all founders of a cluster. */
#include "base/integer.h"
#include "journal/entry/entry.h"
#include "journal/levels.h"
#include "storage/founding.h"
#include "storage/log.h"
#include "tests/lib/school/school_draft.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { FIRST_SCHOOL = 77, SCHOOLS_MAX = 32, FIRST_DAY = 20210901, BATCH = 500, NODE = 0xa1 };
enum { BLOCK_ID = 0xb1, ERASURE_ID = 0xac, HOUR_MS = 3600 * 1000 };

static struct {
    struct log log;
    struct log_bounds bounds; /* With the records that wait. */
    struct record records[BATCH];
    size_t waiting;
    uint64_t bytes;
    size_t school_count;
    struct school *schools[SCHOOLS_MAX];
    struct school_entry next[SCHOOLS_MAX];
    struct school_draft draft;
} maker;

static void must(int status, const char *what)
{
    if (status != STATUS_OK) {
        (void)fprintf(stderr, "erasable_log: %s: %s\n", what, status_text(status));
        exit(1); // NOLINT(concurrency-mt-unsafe): one thread
    }
}

static void flush(void)
{
    const struct log_write write = {.records = maker.records,
        .count = maker.waiting,
        .committed = maker.bounds.last_index,
        .last_stamp_ms = maker.bounds.last_stamp_ms};
    must(log_write(&maker.log, &write), "the log");
    while (maker.waiting > 0) {
        free((void *)(uintptr_t)maker.records[--maker.waiting].payload.data);
    }
}

static void append(const struct school_entry *entry, uint64_t school)
{
    char name[] = "erasable_log";
    Zhurnal__V1__Principal principal = ZHURNAL__V1__PRINCIPAL__INIT;
    principal.name = name;
    principal.kind = ZHURNAL__V1__PRINCIPAL_KIND__PRINCIPAL_KIND_FOUNDER;
    if (entry->sender == SCHOOL_SENDER_FRONTEND) {
        principal.kind = ZHURNAL__V1__PRINCIPAL_KIND__PRINCIPAL_KIND_FRONTEND;
        principal.schools = &school;
        principal.n_schools = 1;
    }
    if (entry->at_ms > maker.bounds.last_stamp_ms) {
        maker.bounds.last_stamp_ms = entry->at_ms;
    }
    struct entry_stamp stamp = {.recorded_at_ms = maker.bounds.last_stamp_ms,
        .principal = &principal,
        .received_by = NODE,
        .leader = NODE,
        .level = JOURNAL_LEVEL_MAX};
    put_u64_le(stamp.salt_key, ++maker.bounds.last_index);
    struct submission submission;
    struct arena arena;
    uint8_t *payload = NULL;
    size_t size = 0;
    arena_init(&arena, SUBMISSION_ARENA_LIMIT);
    must(submission_parse(entry->request, &arena, &submission, NULL), "a request");
    must(entry_encode(&submission, &stamp, &payload, &size), "an entry");
    arena_reset(&arena);
    maker.bytes += size;
    maker.records[maker.waiting++] = (struct record){.index = maker.bounds.last_index,
        .term = maker.bounds.last_term,
        .kind = RECORD_COMMAND,
        .payload = bytes_of(payload, size)};
    if (maker.waiting == BATCH) {
        flush();
    }
}

/* The schools live side by side. Each is set up before the first lesson of any. */
static void write_lives(uint64_t bytes)
{
    for (size_t i = 0; i < maker.school_count; i++) {
        while (school_set_up_next(maker.schools[i], &maker.next[i])) {
            append(&maker.next[i], FIRST_SCHOOL + i);
        }
        school_next(maker.schools[i], &maker.next[i]);
    }
    while (maker.bytes < bytes) {
        size_t first = 0;
        for (size_t i = 1; i < maker.school_count; i++) {
            first = maker.next[i].at_ms < maker.next[first].at_ms ? i : first;
        }
        append(&maker.next[first], FIRST_SCHOOL + first);
        school_next(maker.schools[first], &maker.next[first]);
    }
}

static void write_as_head(size_t i, bool is_erasure_record, int64_t at_ms)
{
    static Zhurnal__V1__TextCategory notes[] = {ZHURNAL__V1__TEXT_CATEGORY__TEXT_CATEGORY_NOTE};
    struct school_draft *draft = &maker.draft;
    struct school_entry entry = {0};
    uint8_t block_id[SCHOOL_ENTRY_ID_SIZE] = {0};
    memset(block_id, BLOCK_ID, sizeof block_id - 1);
    draft->day = FIRST_DAY;
    draft_begin(draft, FIRST_SCHOOL + i, at_ms, 1);
    draft_set_actor(draft, school_head(maker.schools[i]), ZHURNAL__V1__ROLE__ROLE_HEAD);
    memcpy(draft->entry_id, block_id, sizeof block_id);
    if (is_erasure_record) {
        Zhurnal__V1__TextsErased *erasure_record = DRAFT_ADD(draft, texts_erased, TEXTS_ERASED);
        draft->entry_id[0] = ERASURE_ID;
        erasure_record->blocked = draft_ref(draft, block_id, 1);
        erasure_record->act_number = draft_text(draft, "1");
    } else {
        Zhurnal__V1__TextsBlocked *block = DRAFT_ADD(draft, texts_blocked, TEXTS_BLOCKED);
        block->categories = notes;
        block->n_categories = 1;
        block->before_index = maker.bounds.last_index + 1;
        block->reason = ZHURNAL__V1__ERASURE_REASON__ERASURE_REASON_EXPIRED;
    }
    draft_end(draft, &entry);
    entry.at_ms = at_ms;
    append(&entry, FIRST_SCHOOL + i);
}

int main(int argc, char **argv)
{
    maker.school_count = argc == 4 ? strtoul(argv[2], NULL, 10) : 0;
    if (maker.school_count == 0 || maker.school_count > SCHOOLS_MAX) {
        (void)fputs("usage: erasable_log LOG_DIRECTORY SCHOOLS KILOBYTES|acts\n", stderr);
        return 2;
    }
    struct log_files files;
    const bool writes_erasures = strcmp(argv[3], "acts") == 0;
    must(log_files_open(&files, argv[1], &(struct log_options){.must_exist = true}, NULL), argv[1]);
    must(log_open(&maker.log, &files, FOUNDING_GROUP, NULL), argv[1]);
    must(log_flushed(&maker.log, &maker.bounds), argv[1]);
    for (size_t i = 0; i < maker.school_count; i++) {
        const struct school_options options = {.seed = i + 1,
            .school = FIRST_SCHOOL + i,
            .grade_from = maker.school_count == 1 ? 10 : 1,
            .parallels = maker.school_count == 1 ? 1 : 4,
            .day = FIRST_DAY,
            .utc_offset_minutes = 180};
        maker.schools[i] = school_create(&options);
        must(maker.schools[i] != NULL ? STATUS_OK : STATUS_NO_MEMORY, "a school");
    }
    if (!writes_erasures) {
        write_lives(strtoull(argv[3], NULL, 10) * 1000);
    }
    const int64_t at_ms = maker.bounds.last_stamp_ms + (writes_erasures ? 73 * HOUR_MS : 0);
    printf("%" PRIu64 "\n", school_head(maker.schools[0]));
    for (size_t i = 0; i < maker.school_count; i++) {
        write_as_head(i, writes_erasures, at_ms);
        school_destroy(maker.schools[i]);
    }
    flush();
    log_files_close(&files);
    return 0;
}
