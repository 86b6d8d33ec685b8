/* Writes the history of a district into the log of a stopped node, as its leaders would have
 * recorded it: the entries of realistic schools in the order of their times, committed.
 *
 *     district LOG_DIRECTORY SCHOOLS FIRST_DAY LAST_DAY [FOLDER]
 *
 * FIRST_DAY is a school day, such as 20160901. The node computes the views when it starts. FOLDER
 * gets the rest of that school year, for `zhurnalctl append --delimited`: a file for each day,
 * named by it. The output has a line for each school, with the ids of the school, its head, a pupil
 * and his guardian, as they are on LAST_DAY.
 *
 * Exit: 0 done, 1 failed, 2 wrong use. */
#include "base/integer.h"
#include "journal/entry/entry.h"
#include "journal/rules/decide.h"
#include "proto/codec/wire.h"
#include "storage/founding.h"
#include "tests/lib/random.h"
#include "tests/lib/school/school.h"
#include "tests/lib/school/school_calendar.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>

enum { SCHOOLS_MAX = 64, BATCH = 4000, NODE = 0xa1, MOSCOW_MINUTES = 180, WEEK_DAYS = 5 };
enum { FIRST_SEED = 1001, LARGE_EVERY = 6, FILL = 24 };

struct district {
    size_t count;
    struct school *schools[SCHOOLS_MAX];
    struct school_entry next[SCHOOLS_MAX]; /* Of each school. */
    struct log log;
    struct log_bounds bounds; /* With the records that wait. */
    struct record records[BATCH];
    uint8_t *payloads[BATCH];
    size_t waiting;
    struct random_stream salts;
    struct arena arena;
};

/* ---- the schools ---- */

static bool open_schools(struct district *district, uint32_t first_day)
{
    for (size_t i = 0; i < district->count; i++) {
        const struct school_options options = {.seed = FIRST_SEED + i,
            .parallels = i % LARGE_EVERY == 1 ? 3 : 2,
            .fill = FILL,
            .day = first_day,
            .utc_offset_minutes = MOSCOW_MINUTES};
        district->schools[i] = school_create(&options);
        if (district->schools[i] == NULL) {
            return false;
        }
        school_next(district->schools[i], &district->next[i]);
    }
    return true;
}

/* The number of the school that sends next. */
static size_t earliest(const struct district *district)
{
    size_t first = 0;
    for (size_t i = 1; i < district->count; i++) {
        first = district->next[i].at_ms < district->next[first].at_ms ? i : first;
    }
    return first;
}

static uint32_t sent_on(const struct school_entry *entry)
{
    return calendar_day(
        (int32_t)((entry->at_ms + (int64_t)MOSCOW_MINUTES * 60000) / CALENDAR_DAY_MS));
}

static void name_people(const struct district *district)
{
    for (size_t i = 0; i < district->count; i++) {
        const struct school *school = district->schools[i];
        struct school_people people = school_people(school, school_page_count(school) / 2);
        printf("%" PRIu64 " %" PRIu64 " %" PRIu64 " %" PRIu64 "\n", school_id(school), people.head,
            people.pupil, people.guardian);
    }
}

/* ---- the log ---- */

static int write_batch(struct district *district)
{
    const struct log_write write = {.records = district->records,
        .count = district->waiting,
        .committed = district->bounds.last_index,
        .last_stamp_ms = district->bounds.last_stamp_ms};
    int status = log_write(&district->log, &write);
    while (district->waiting > 0) {
        free(district->payloads[--district->waiting]);
    }
    return status;
}

static int encode(
    struct district *district, const struct school_entry *entry, uint8_t **payload, size_t *size)
{
    char founder[] = "district", portal[] = "portal";
    uint8_t certificate[SHA256_SIZE] = {0};
    uint64_t school = entry->school;
    bool is_founder = entry->sender == SCHOOL_SENDER_FOUNDER;
    Zhurnal__V1__Principal principal = ZHURNAL__V1__PRINCIPAL__INIT;
    principal.kind = is_founder ? ZHURNAL__V1__PRINCIPAL_KIND__PRINCIPAL_KIND_FOUNDER
                                : ZHURNAL__V1__PRINCIPAL_KIND__PRINCIPAL_KIND_FRONTEND;
    principal.name = is_founder ? founder : portal;
    principal.schools = &school;
    principal.n_schools = is_founder ? 0 : 1;
    principal.certificate_sha256 = (ProtobufCBinaryData){sizeof certificate, certificate};
    struct entry_stamp stamp = {.recorded_at_ms = district->bounds.last_stamp_ms,
        .principal = &principal,
        .received_by = NODE,
        .leader = NODE,
        .level = JOURNAL_LEVEL_MAX};
    for (size_t at = 0; at < sizeof stamp.salt_key; at += sizeof(uint64_t)) {
        put_u64_le(stamp.salt_key + at, random_next(&district->salts));
    }
    struct submission submission;
    struct error err;
    int status = submission_decode(entry->request, &district->arena, &submission, &err);
    if (status == STATUS_OK) {
        status = entry_encode(&submission, &stamp, payload, size);
    } else {
        (void)fprintf(
            stderr, "district: %" PRIu32 ", %s: %s\n", entry->day, entry->label, err.text);
    }
    arena_reuse(&district->arena);
    return status;
}

static int record(struct district *district, const struct school_entry *entry)
{
    struct log_bounds *bounds = &district->bounds;
    uint8_t **payload = &district->payloads[district->waiting];
    size_t size = 0;
    if (entry->at_ms > bounds->last_stamp_ms) {
        bounds->last_stamp_ms = entry->at_ms;
    }
    int status = encode(district, entry, payload, &size);
    if (status != STATUS_OK) {
        return status;
    }
    district->records[district->waiting++] = (struct record){.kind = RECORD_COMMAND,
        .index = ++bounds->last_index,
        .term = bounds->last_term,
        .payload = bytes_of(*payload, size)};
    return district->waiting == BATCH ? write_batch(district) : STATUS_OK;
}

static int record_until(struct district *district, uint32_t last_day)
{
    int status = log_flushed(&district->log, &district->bounds);
    size_t i = earliest(district);
    while (status == STATUS_OK && sent_on(&district->next[i]) <= last_day) {
        status = record(district, &district->next[i]);
        school_next(district->schools[i], &district->next[i]);
        i = earliest(district);
    }
    return status == STATUS_OK && district->waiting > 0 ? write_batch(district) : status;
}

/* ---- the days that follow ---- */

static int save_day(struct district *district, const char *folder, uint32_t day)
{
    char path[DIRECTORY_PATH_SIZE];
    (void)snprintf(path, sizeof path, "%s/%" PRIu32, folder, day);
    FILE *file = fopen(path, "we");
    if (file == NULL) {
        return STATUS_IO;
    }
    for (size_t i = earliest(district); sent_on(&district->next[i]) <= day;
         i = earliest(district)) {
        struct bytes request = district->next[i].request;
        uint8_t length[10];
        (void)fwrite(length, 1, (size_t)(wire_put_varint(length, request.size) - length), file);
        (void)fwrite(request.data, 1, request.size, file);
        school_next(district->schools[i], &district->next[i]);
    }
    bool failed = ferror(file) != 0;
    return fclose(file) != 0 || failed ? STATUS_IO : STATUS_OK;
}

static int save_days(struct district *district, const char *folder, uint32_t after)
{
    int status = STATUS_OK;
    uint32_t last = calendar_last_day(calendar_school_year(after), WEEK_DAYS);
    for (uint32_t day = school_day_after(after, WEEK_DAYS); status == STATUS_OK && day <= last;
         day = school_day_after(day, WEEK_DAYS)) {
        status = save_day(district, folder, day);
    }
    return status;
}

static int make(struct district *district, const char *path, uint32_t last_day, const char *folder)
{
    struct log_files files;
    struct error err;
    /* Nothing is lost with this log, so it does without the flushes and the write-ahead file. */
    const struct log_options options = {.must_exist = true, .no_ahead = true, .no_flush = true};
    int status = log_files_open(&files, path, &options, &err);
    if (status == STATUS_OK) {
        status = log_open(&district->log, &files, FOUNDING_GROUP, &err);
    }
    if (status != STATUS_OK) {
        (void)fprintf(stderr, "district: %s\n", err.text);
        log_files_close(&files);
        return status;
    }
    status = record_until(district, last_day);
    log_files_close(&files);
    name_people(district);
    if (status == STATUS_OK && folder != NULL) {
        status = save_days(district, folder, last_day);
    }
    if (status != STATUS_OK) {
        (void)fprintf(stderr, "district: %s\n", status_text(status));
    }
    return status;
}

int main(int argc, char **argv)
{
    static struct district district;
    bool has_all = argc == 5 || argc == 6;
    district.count = has_all ? strtoul(argv[2], NULL, 10) : 0;
    if (district.count == 0 || district.count > SCHOOLS_MAX) {
        (void)fprintf(stderr,
            "usage: district LOG_DIRECTORY SCHOOLS FIRST_DAY LAST_DAY [FOLDER], with 1 to %d "
            "schools\n",
            SCHOOLS_MAX);
        return 2;
    }
    arena_init(&district.arena, SUBMISSION_ARENA_LIMIT);
    int status = open_schools(&district, (uint32_t)strtoul(argv[3], NULL, 10))
        ? make(&district, argv[1], (uint32_t)strtoul(argv[4], NULL, 10), argv[5])
        : STATUS_NO_MEMORY;
    for (size_t i = 0; i < district.count; i++) {
        school_destroy(district.schools[i]);
    }
    arena_reset(&district.arena);
    return status != STATUS_OK;
}
