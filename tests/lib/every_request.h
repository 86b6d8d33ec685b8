/* Asks each read call about each thing of a small school. The requests are filled by the names and
 * types of their fields, so a new call is asked without a change here.
 *
 * Of the calls that have their own code in the node, it asks WatchChanges and RunReport.
 * tests/process/test_every_call.py asks all of them. */
#ifndef TESTS_LIB_EVERY_REQUEST_H
#define TESTS_LIB_EVERY_REQUEST_H

#include "tests/lib/read_calls.h"
#include "tests/lib/rules_fixture.h"

enum { EVERY_IDS_MAX = 4 };

struct answered {
    const struct read_call *call;
    const ProtobufCMessage *request, *reply;
    const struct journal_reader *reader; /* Its transactions are still open. */
    struct arena *arena;
};

struct every_request {
    struct rules_fixture *f;
    uint64_t actor;        /* 0: an auditor asks. */
    uint32_t caller_roles; /* As in struct journal_reader. */
    uint64_t as_of; /* Not 0: only calls with `as_of_index` are asked, and about this index. */
    /* What is asked about. Each list ends at its first 0. An id of another kind gets the persons.
     */
    uint64_t persons[EVERY_IDS_MAX], pages[EVERY_IDS_MAX], classes[EVERY_IDS_MAX];
    struct rules_event refs[EVERY_IDS_MAX];
    bool (*is_asked)(const struct read_call *call); /* NULL: all are. */
    bool with_reports;                              /* They take longer than all other calls. */
    void (*check)(void *arg, const struct answered *answered);
    void *arg;
};

/* Calls check() for each request that is answered, always in the same order. */
void every_request_ask(const struct every_request *every);

/* Gives each value of each field that is no message, at any depth. `place` points to the value. */
typedef void (*every_value_cb)(
    void *arg, ProtobufCMessage *message, const ProtobufCFieldDescriptor *field, void *place);
void every_value(const ProtobufCMessage *message, every_value_cb each, void *arg);

#endif
