/* A log as a leader would write it, and journals that apply it. Tests of the journal use it instead
 * of a node. If the fixture itself fails, assert() ends the test. */
#ifndef TESTS_LIB_LEDGER_H
#define TESTS_LIB_LEDGER_H

#include "journal/reads/calls.h"
#include "tests/lib/school/school_draft.h"
#include "tests/lib/tmpdir.h"

enum { LEDGER_SCHOOL = 77, LEDGER_GROUP = 1 };

struct ledger {
    struct tmpdir dir;
    struct log_files files;
    struct log log;
    uint64_t last;    /* Index of the last record. */
    int64_t clock_ms; /* Grows by one second with each entry. */
    uint64_t entropy; /* Makes the entry ids. */
    uint32_t level;   /* What the leader stamps: the one that the log begins with. */
    uint64_t session; /* What the next drafts are sent with. */
    struct school_draft *draft;
};

/* The size of the write-ahead file in ledgers that are opened from now on. It must hold eight of
 * the largest entries, and takes time to make. */
extern uint64_t ledger_ahead_size;
/* If it is set, all ledgers record what it returns in place of each request. */
extern struct bytes (*ledger_rewrite)(struct bytes request);
void ledger_open(struct ledger *ledger);
void ledger_close(struct ledger *ledger);

/* The front end of LEDGER_SCHOOL and of other schools. */
extern const Zhurnal__V1__Principal ledger_front_end;
extern const Zhurnal__V1__Principal ledger_founder;
extern const Zhurnal__V1__Principal ledger_operator;
extern const Zhurnal__V1__Principal ledger_auditor;
extern const Zhurnal__V1__Principal ledger_node;

/* Begins a draft of LEDGER_SCHOOL. Add events with DRAFT_ADD(). */
struct school_draft *ledger_begin(struct ledger *ledger, uint32_t day);
/* Encodes the draft and records it for the front end. Returns its index. */
uint64_t ledger_end(struct ledger *ledger);

/* Records an AppendRequest, also one that lacks what form.h wants, as old logs do. Returns its
 * index. */
uint64_t ledger_append(
    struct ledger *ledger, struct bytes request, const Zhurnal__V1__Principal *principal);
/* Index 1 of a log that begins with this feature level. */
void ledger_found(struct ledger *ledger, uint32_t level);
uint64_t ledger_append_record(struct ledger *ledger, enum record_kind kind, struct bytes payload);

/* Opens a journal in its own directory. Returns the index that it has applied. */
uint64_t ledger_open_journal(struct ledger *ledger, struct journal *journal, const char *name);

/* Applies records up to `to`, `batch` of them in each transaction. Returns the last status of
 * journal_apply(). */
int ledger_apply(struct ledger *ledger, struct journal *journal, uint64_t to, uint64_t batch);

/* Returns the verdict of the entry at index, without its events. */
struct verdict ledger_verdict(struct journal *journal, uint64_t index);
struct journal_progress ledger_state(struct journal *journal);

/* Answers a read call for this caller, at the time of the last entry. The caller provides the
 * arena, which then holds *reply. err may be NULL. */
struct ledger_call {
    const Zhurnal__V1__Principal *caller;
    reading_cb reading;
    const ProtobufCMessage *request;
    const ProtobufCMessageDescriptor *reply;
};
int ledger_read(struct ledger *ledger, struct journal *journal, const struct ledger_call *call,
    struct arena *arena, const ProtobufCMessage **reply, struct error *err);
/* The reply as the client decodes it. ledger_read() gives it so. */
const ProtobufCMessage *ledger_as_received(const ProtobufCMessage *reply, struct arena *arena);
/* GetPage, for an auditor. */
int ledger_page(struct ledger *ledger, struct journal *journal,
    const Zhurnal__V1__GetPageRequest *request, struct arena *arena,
    Zhurnal__V1__GetPageResponse **page);

#endif
