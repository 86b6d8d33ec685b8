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
#include "proto/codec/wire.h"
#include "storage/founding.h"
#include "tests/lib/school/school.h"
#include "tests/lib/school/school_calendar.h"
#include "tests/lib/school/school_log.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>

enum { SCHOOLS_MAX = 64, MOSCOW_MINUTES = 180, WEEK_DAYS = 5 };
enum { FIRST_SEED = 1001, LARGE_EVERY = 6, FILL = 24 };

struct district {
    size_t count;
    struct school *schools[SCHOOLS_MAX];
    struct school_entry next[SCHOOLS_MAX]; /* Of each school. */
    struct log log;
    struct school_log writer;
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

static int record_until(struct district *district, uint32_t last_day)
{
    int status = school_log_begin(&district->writer, &district->log);
    size_t i = earliest(district);
    while (status == STATUS_OK && sent_on(&district->next[i]) <= last_day) {
        status = school_log_add(&district->writer, &district->next[i], 0);
        school_next(district->schools[i], &district->next[i]);
        i = earliest(district);
    }
    return school_log_end(&district->writer, status);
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
    int status = open_schools(&district, (uint32_t)strtoul(argv[3], NULL, 10))
        ? make(&district, argv[1], (uint32_t)strtoul(argv[4], NULL, 10), argv[5])
        : STATUS_NO_MEMORY;
    for (size_t i = 0; i < district.count; i++) {
        school_destroy(district.schools[i]);
    }
    return status != STATUS_OK;
}
