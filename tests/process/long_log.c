/* Makes the log of a stopped node long in a short time. Appends COUNT committed entries with EVENTS
 * events each, as a leader would have recorded them: the secretary of tests/lib/alone.py registers
 * persons.
 *     long_log LOG_DIRECTORY SCHOOL COUNT [EVENTS [STRIDE PLACES]]
 * EVENTS is 1 by default. Each person has a row in the views. The row of the n-th person is at
 * place n * STRIDE mod PLACES. By default, rows are spread like the random ids of real clients:
 * neighbouring events then change distant rows. */
#include "base/integer.h"
#include "journal/entry/entry.h"
#include "storage/founding.h"
#include "storage/log.h"
#include "tests/lib/school/school_draft.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { BATCH = 1000, NODE = 0xa1 };

static const int64_t BEGUN_MS = 1756684800000;
static const uint64_t SCATTERED = 0x9E3779B97F4A7C15;

/* A person's id is his place, and below it his number, which nobody else has. */
enum { NUMBER_BITS = 29, PLACES_MAX = 1 << 23, SECRETARY = 8 };

struct maker {
    struct school_draft draft;
    struct log log;
    uint64_t school;
    uint64_t events; /* In each entry. */
    uint64_t stride, places;
    struct record records[BATCH];
    uint8_t *payloads[BATCH];
};

static void add_person(struct maker *maker, uint64_t number)
{
    Zhurnal__V1__PersonRegistered *registered =
        DRAFT_ADD(&maker->draft, person_registered, PERSON_REGISTERED);
    registered->person = number * maker->stride % maker->places << NUMBER_BITS | number;
}

static struct bytes request_of(struct maker *maker, uint64_t number)
{
    struct school_entry entry = {0};
    struct school_draft *draft = &maker->draft;
    draft_begin(draft, maker->school, BEGUN_MS + (int64_t)number, number);
    draft->day = 20250901;
    draft_set_actor(draft, SECRETARY, ZHURNAL__V1__ROLE__ROLE_SECRETARY);
    put_u64_be(draft->entry_id, number);
    for (uint64_t i = 0; i < maker->events; i++) {
        add_person(maker, number * maker->events + i);
    }
    draft_end(draft, &entry);
    return entry.request;
}

static int record(struct maker *maker, uint64_t index, struct record *record, uint8_t **payload)
{
    char name[] = "long_log";
    Zhurnal__V1__Principal principal = ZHURNAL__V1__PRINCIPAL__INIT;
    principal.kind = ZHURNAL__V1__PRINCIPAL_KIND__PRINCIPAL_KIND_FRONTEND;
    principal.name = name;
    principal.schools = &maker->school;
    principal.n_schools = 1;
    const struct entry_stamp stamp = {.recorded_at_ms = BEGUN_MS + (int64_t)index,
        .principal = &principal,
        .received_by = NODE,
        .leader = NODE,
        .level = 2};
    struct bytes request = request_of(maker, index);
    struct submission submission;
    struct arena arena;
    size_t size = 0;
    arena_init(&arena, SUBMISSION_ARENA_LIMIT);
    int status = submission_parse(request, &arena, &submission, NULL);
    if (status == STATUS_OK) {
        status = entry_encode(&submission, &stamp, payload, &size);
    }
    arena_reset(&arena);
    record->kind = RECORD_COMMAND;
    record->index = index;
    record->payload = bytes_of(*payload, size);
    return status;
}

static int write_batch(struct maker *maker, struct log_bounds bounds, size_t count)
{
    int status = STATUS_OK;
    for (size_t i = 0; i < count && status == STATUS_OK; i++) {
        status = record(maker, bounds.last_index + 1 + i, &maker->records[i], &maker->payloads[i]);
        maker->records[i].term = bounds.last_term;
    }
    if (status == STATUS_OK) {
        uint64_t last = bounds.last_index + count;
        const struct log_write write = {.records = maker->records,
            .count = count,
            .committed = last,
            .last_stamp_ms = BEGUN_MS + (int64_t)last};
        status = log_write(&maker->log, &write);
    }
    for (size_t i = 0; i < count; i++) {
        free(maker->payloads[i]);
        maker->payloads[i] = NULL;
    }
    return status;
}

static int write_all(struct maker *maker, uint64_t count)
{
    int status = STATUS_OK;
    while (count > 0 && status == STATUS_OK) {
        struct log_bounds bounds;
        size_t batch = count < BATCH ? (size_t)count : BATCH;
        status = log_flushed(&maker->log, &bounds);
        if (status == STATUS_OK) {
            status = write_batch(maker, bounds, batch);
        }
        count -= batch;
    }
    return status;
}

int main(int argc, char **argv)
{
    if (argc < 4 || argc == 6 || argc > 7) {
        (void)fputs(
            "usage: long_log LOG_DIRECTORY SCHOOL COUNT [EVENTS [STRIDE PLACES]]\n", stderr);
        return 2;
    }
    struct log_files files;
    struct error err;
    struct maker *maker = calloc(1, sizeof *maker);
    const struct log_options options = {0};
    if (maker == NULL || log_files_open(&files, argv[1], &options, &err) != STATUS_OK) {
        (void)fprintf(stderr, "long_log: %s\n", maker == NULL ? "out of memory" : err.text);
        return 1;
    }
    maker->school = strtoull(argv[2], NULL, 10);
    maker->events = argc > 4 ? strtoull(argv[4], NULL, 10) : 1;
    maker->stride = argc > 5 ? strtoull(argv[5], NULL, 10) : SCATTERED;
    maker->places = argc > 5 ? strtoull(argv[6], NULL, 10) : PLACES_MAX;
    int status = log_open(&maker->log, &files, FOUNDING_GROUP, &err);
    if (status == STATUS_OK) {
        status = write_all(maker, strtoull(argv[3], NULL, 10));
    }
    if (status != STATUS_OK) {
        (void)fprintf(stderr, "long_log: %s\n", status_text(status));
    }
    log_files_close(&files);
    free(maker);
    return status != STATUS_OK;
}
