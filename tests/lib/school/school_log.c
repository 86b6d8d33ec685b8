#include "tests/lib/school/school_log.h"

#include "base/integer.h"
#include "journal/entry/entry.h"
#include "journal/rules/decide.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>

enum { NODE = 0xa1 };

int school_log_begin(struct school_log *writer, const struct log *log)
{
    *writer = (struct school_log){.log = log, .level = JOURNAL_LEVEL_MAX};
    arena_init(&writer->arena, SUBMISSION_ARENA_LIMIT);
    return log_flushed(log, &writer->bounds);
}

static void drop_batch(struct school_log *writer)
{
    while (writer->waiting > 0) {
        free(writer->payloads[--writer->waiting]);
    }
}

static int write_batch(struct school_log *writer)
{
    const struct log_write write = {.records = writer->records,
        .count = writer->waiting,
        .committed = writer->bounds.last_index,
        .last_stamp_ms = writer->bounds.last_stamp_ms};
    int status = log_write(writer->log, &write);
    drop_batch(writer);
    return status;
}

static int encode(struct school_log *writer, const struct school_entry *entry, uint64_t session,
    uint8_t **payload, size_t *size)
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
    struct entry_stamp stamp = {.recorded_at_ms = writer->bounds.last_stamp_ms,
        .principal = &principal,
        .received_by = NODE,
        .leader = NODE,
        .level = writer->level};
    for (size_t at = 0; at < sizeof stamp.salt_key; at += sizeof(uint64_t)) {
        put_u64_le(stamp.salt_key + at, random_next(&writer->salts));
    }
    struct submission submission;
    struct error err;
    int status = submission_decode(entry->request, &writer->arena, &submission, &err);
    if (status == STATUS_OK) {
        submission.session = session;
        status = entry_encode(&submission, &stamp, payload, size);
    } else {
        (void)fprintf(stderr, "%" PRIu32 ", %s: %s\n", entry->day, entry->label, err.text);
    }
    arena_reuse(&writer->arena);
    return status;
}

int school_log_add(struct school_log *writer, const struct school_entry *entry, uint64_t session)
{
    struct log_bounds *bounds = &writer->bounds;
    uint8_t **payload = &writer->payloads[writer->waiting];
    size_t size = 0;
    if (entry->at_ms > bounds->last_stamp_ms) {
        bounds->last_stamp_ms = entry->at_ms;
    }
    int status = encode(writer, entry, session, payload, &size);
    if (status != STATUS_OK) {
        return status;
    }
    writer->records[writer->waiting++] = (struct record){.kind = RECORD_COMMAND,
        .index = ++bounds->last_index,
        .term = bounds->last_term,
        .payload = bytes_of(*payload, size)};
    return writer->waiting == SCHOOL_LOG_BATCH ? write_batch(writer) : STATUS_OK;
}

int school_log_end(struct school_log *writer, int status)
{
    if (status == STATUS_OK && writer->waiting > 0) {
        status = write_batch(writer);
    }
    drop_batch(writer);
    arena_reset(&writer->arena);
    return status;
}
