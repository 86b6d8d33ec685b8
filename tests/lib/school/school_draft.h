/* Builds one AppendRequest: events go into the draft, texts about persons beside it. All memory
 * comes from one fixed arena, so a request is valid until the next one begins. */
#ifndef TESTS_LIB_SCHOOL_SCHOOL_DRAFT_H
#define TESTS_LIB_SCHOOL_SCHOOL_DRAFT_H

#include "tests/lib/school/school.h"
#include <zhurnal/v1/journal.pb-c.h>

enum {
    DRAFT_EVENTS_MAX = 256,
    DRAFT_PARTS_MAX = 512,
    DRAFT_ARENA_SIZE = 192 << 10,
    DRAFT_REQUEST_SIZE = 128 << 10,
};

struct school_draft {
    uint32_t day; /* The day of the events that are added next. */
    int64_t at_ms;
    uint8_t entry_id[SCHOOL_ENTRY_ID_SIZE];
    Zhurnal__V1__AppendRequest request;
    Zhurnal__V1__Draft draft;
    Zhurnal__V1__Actor actor;
    Zhurnal__V1__Event *events[DRAFT_EVENTS_MAX];
    Zhurnal__V1__Personal *parts[DRAFT_PARTS_MAX];
    size_t arena_used;
    _Alignas(16) uint8_t arena[DRAFT_ARENA_SIZE];
    uint8_t encoded[DRAFT_REQUEST_SIZE];
};

/* Begins an entry that is sent at at_ms. Its id is made from entropy. */
void draft_begin(struct school_draft *draft, uint64_t school, int64_t at_ms, uint64_t entropy);

/* Do not call this for entries of the founder. */
void draft_set_actor(struct school_draft *draft, uint64_t person, Zhurnal__V1__Role role);

/* Adds an event and returns its message, which the caller fills: DRAFT_ADD(draft, mark_set,
 * MARK_SET). */
#define DRAFT_ADD(draft, name, NAME) \
    draft_add(draft, &zhurnal__v1__##name##__descriptor, ZHURNAL__V1__EVENT__KIND_##NAME)
void *draft_add(struct school_draft *draft, const ProtobufCMessageDescriptor *descriptor,
    Zhurnal__V1__Event__KindCase kind);
/* Makes the event added last a correction of another one. reason_part may be 0. */
void draft_replace(struct school_draft *draft, const uint8_t entry_id[SCHOOL_ENTRY_ID_SIZE],
    uint32_t event, Zhurnal__V1__CorrectionReason reason, uint32_t reason_part);
Zhurnal__V1__EventRef *draft_ref(
    struct school_draft *draft, const uint8_t entry_id[SCHOOL_ENTRY_ID_SIZE], uint32_t event);
/* Returns the number of the last event. */
unsigned draft_last_event(const struct school_draft *draft);

/* Adds a text about a person and returns its number, or 0 for an empty text. */
uint32_t draft_part(
    struct school_draft *draft, uint64_t subject, Zhurnal__V1__Basis basis, const char *text);

/* Allocates a message inside an event. */
void *draft_message(struct school_draft *draft, const ProtobufCMessageDescriptor *descriptor);
/* Allocates zeroed memory. */
void *draft_alloc(struct school_draft *draft, size_t size);
/* Copies the text. */
char *draft_text(struct school_draft *draft, const char *text);

/* Encodes the request. Fills all fields of the entry except local_ms and the label. */
void draft_end(struct school_draft *draft, struct school_entry *entry);

#endif
