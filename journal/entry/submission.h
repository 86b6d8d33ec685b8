/* A submission: an AppendRequest that has passed every check that needs no log. It keeps the bytes
 * of the draft as the client sent them, because these bytes are recorded and hashed.
 *
 * A request that fails here is not recorded, and its entry id stays free. Pure; any thread. */
#ifndef JOURNAL_ENTRY_SUBMISSION_H
#define JOURNAL_ENTRY_SUBMISSION_H

#include "base/arena.h"
#include "base/sha256.h"
#include "base/status.h"
#include <zhurnal/v1/entry.pb-c.h>

enum {
    SUBMISSION_REQUEST_MAX = 2 << 20,
    SUBMISSION_DRAFT_MAX = 1 << 20,
    SUBMISSION_EVENTS_MAX = 1000,
    SUBMISSION_PARTS_MAX = 4000,         /* Enough to register 1,000 persons. */
    SUBMISSION_LESSON_PUPILS_MAX = 1000, /* The largest class has 40. */
    /* The most fields in a request, with those of nested messages. An event of a busy lesson has
     * 200. A field of two bytes can take 200 bytes of memory, so without this limit a small request
     * could stop the event loop for a long time. */
    SUBMISSION_FIELDS_MAX = 50000,
    SUBMISSION_ARENA_LIMIT = 24 << 20, /* The arena's limit for submission_parse(). */
    SUBMISSION_FIELD_SIZE = 128,
    ENTRY_ID_SIZE = 16,
    SALT_SIZE = 16,
};

/* The largest id that a client may choose. JavaScript's numbers are exact up to here. */
#define SUBMISSION_ID_MAX ((UINT64_C(1) << 53) - 1)

struct submission {
    struct bytes slice;              /* The bytes of the draft. Borrowed from the request. */
    const Zhurnal__V1__Draft *draft; /* The decoded form of `slice`, in the arena. */
    const uint8_t *entry_id;         /* ENTRY_ID_SIZE bytes in the draft. */
    Zhurnal__V1__Personal **personal;
    size_t personal_count;
    struct bytes signature;
    uint64_t session; /* 0: none. */
    bool check_only;
    /* The field at fault, such as "draft.events[2].mark_set.pupil". Elements count from 1. Empty:
     * the request as a whole is at fault, or nothing is. */
    char field[SUBMISSION_FIELD_SIZE];
};

/* raw and arena must outlive the submission. STATUS_OK, STATUS_MALFORMED, STATUS_INVALID,
 * STATUS_TOO_LARGE or STATUS_NO_MEMORY. err names the part at fault and says what to do. */
int submission_parse(
    struct bytes raw, struct arena *arena, struct submission *submission, struct error *err);

/* Does what submission_parse() does, without the checks of form.h, which old entries may fail. */
int submission_decode(
    struct bytes raw, struct arena *arena, struct submission *submission, struct error *err);

/* SHA-256(salt ‖ subject u64 BE ‖ basis u8 ‖ text). A client that signs its draft puts this hash
 * into Draft.parts. */
void submission_part_hash(
    const Zhurnal__V1__Personal *part, struct bytes salt, uint8_t out[SHA256_SIZE]);

/* Checks the limits of a draft: a 16-byte entry id, 1 to 1,000 events, no list of pupils beyond
 * SUBMISSION_LESSON_PUPILS_MAX. STATUS_OK or STATUS_INVALID. */
int submission_check_draft(const Zhurnal__V1__Draft *draft, struct error *err);

#endif
