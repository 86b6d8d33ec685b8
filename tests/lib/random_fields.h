/* Gives the fields of any message random values. Most of them fit the small school of
 * rules_fixture.h, so that rules accept them, and some are absurd. It goes by the types and names
 * of the fields, so it covers new ones by itself. */
#ifndef TESTS_LIB_RANDOM_FIELDS_H
#define TESTS_LIB_RANDOM_FIELDS_H

#include "tests/lib/random.h"
#include "tests/lib/rules_fixture.h"

struct random_fields {
    struct random_stream random;
    struct ledger *ledger; /* Its draft gives the memory, and takes the personal parts. */
    uint32_t today;
    uint64_t subject; /* Of the next part: the person who was named last. */
};

/* True once in so many calls. */
bool random_fields_once_in(struct random_fields *r, unsigned calls);
uint32_t random_fields_day(struct random_fields *r);
/* An id for a field with this name. */
uint64_t random_fields_id(struct random_fields *r, const char *name);

/* Changes about one field in `rarity`, also in the messages below. Each part that the message names
 * afterwards is in the draft. A reference to an event is left to the caller. */
void random_fields_change(struct random_fields *r, ProtobufCMessage *message, unsigned rarity);

#endif
