/* The output of append: a line for each entry, progress, and a summary at the end. */
#ifndef CLI_SCHOOL_APPEND_REPORT_H
#define CLI_SCHOOL_APPEND_REPORT_H

#include "cli/common/command.h"
#include "cli/school/append_source.h"
#include "journal/rules/verdict.h"
#include <zhurnal/v1/journal.pb-c.h>

struct append_report {
    bool json, progress, check_only;
    FILE *acknowledged; /* Of --acknowledged, or NULL. */
    uint64_t accepted, refused, unanswered, retries;
    uint64_t listed;        /* How many accepted entries have got a line. */
    uint32_t *latencies_us; /* Of the accepted entries. */
    size_t latency_count, latency_capacity;
    uint64_t begun_us, last_us, longest_gap_us;
    uint64_t shown_us;
};

int append_report_begin(
    struct append_report *report, const char *acknowledged, bool json, struct error *err);
/* Returns false, after it has said so, if the list of acknowledged entries is incomplete. */
bool append_report_deinit(struct append_report *report);

void append_report_answer(struct append_report *report, const struct append_item *item,
    const Zhurnal__V1__AppendResponse *response, uint64_t latency_us);
/* verdict is NULL if the entry has none. */
void append_report_refusal(struct append_report *report, const struct append_item *item,
    enum grpc_code code, const char *sentence, const struct verdict *verdict);
/* code and sentence: the last failure. */
void append_report_unanswered(struct append_report *report, const struct append_item *item,
    enum grpc_code code, const char *sentence, bool may_be_recorded);
void append_report_retry(struct append_report *report);

/* Prints the summary. stopped: the run ended before its source did. Returns the exit code. */
int append_report_end(struct append_report *report, bool stopped);

#endif
