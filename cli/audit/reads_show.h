/* The answers of ListReads as a table, and what is missing from them. Threads: one. */
#ifndef CLI_AUDIT_READS_SHOW_H
#define CLI_AUDIT_READS_SHOW_H

#include "cli/common/command.h"
#include "cli/common/table.h"
#include <zhurnal/v1/reads.pb-c.h>

enum { READS_TEXT_SIZE = 512 };

/* Private. */
struct reads_shown {
    const Zhurnal__V1__ListReadsRequest *request;
    struct cli_table table;
    char title[READS_TEXT_SIZE];
    size_t count;
    bool has_more, has_silent;
    uint32_t first_day;
    /* One for each member that has failed on any page, or has lost reads. */
    struct {
        uint64_t node;
        char text[READS_TEXT_SIZE];
    } warnings[2 * ENDPOINTS_MAX];
    size_t warning_count;
    char removed[READS_TEXT_SIZE]; /* The names of the removed members, with commas. */
    size_t removed_count;
};

/* request is borrowed. */
void reads_show_init(struct reads_shown *shown, const Zhurnal__V1__ListReadsRequest *request);
void reads_show_add(struct reads_shown *shown, const Zhurnal__V1__ListReadsResponse *reply);
/* Prints the table if it is wanted, and the warnings on standard error. Returns the exit code. */
int reads_show_end(struct reads_shown *shown, bool wants_table);
void reads_show_deinit(struct reads_shown *shown);

#endif
