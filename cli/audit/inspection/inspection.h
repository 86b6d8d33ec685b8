/* What one run of `audit` has found. */
#ifndef CLI_AUDIT_INSPECTION_INSPECTION_H
#define CLI_AUDIT_INSPECTION_INSPECTION_H

#include "cli/audit/verify_report.h"

enum conclusion {
    CONCLUSION_SAME,
    CONCLUSION_FIRST,      /* Nothing differs, and there was no past. */
    CONCLUSION_INCOMPLETE, /* Nothing differs, but a node was not heard or not compared. */
    CONCLUSION_FAILED,     /* The verification has not come to its end. */
    CONCLUSION_LOST,
    CONCLUSION_BEHIND,
    CONCLUSION_CHANGED,
    CONCLUSION_WRONG_LOG,
    CONCLUSION_WRONG_VIEWS,
    CONCLUSIONS
};

/* School 0 is one too. Times are seconds since 1970, and 0 if they are not known. */
struct inspected_school {
    uint64_t school;

    /* What earlier runs have kept. */
    uint64_t held;
    int64_t first_s, last_s; /* The first and the last run that kept its entries. */
    int64_t accepted_s;      /* When a loss was accepted last. */

    /* What this run has seen. */
    bool is_verified;
    bool was_recovered; /* Since the last run. */
    enum witness_word word;
    uint64_t entry; /* The first one that differs or is missing, as the school counts them. */
    int64_t seen_s; /* When a run first kept that one. */
    struct witness_copy shown; /* Its note is empty. */
};

struct inspection {
    enum conclusion conclusion;
    int64_t now_s;
    const char *by;
    struct school_names names;
    struct inspected_school *schools;
    size_t school_count, school_room;

    const char *silent[ENDPOINTS_MAX]; /* Endpoints that have not answered. */
    size_t silent_count;
    size_t heard, members; /* Nodes. */

    bool is_of_whole_log;  /* Otherwise each school was verified by itself. */
    bool has_compared_all; /* All that the nodes which answered serve. */
    char *comparison;      /* Its lines of the report, if it has found or left out something. */
    bool has_other_evidence;
    enum witness_word other_word; /* The gravest of what --against has named. */

    bool is_kept; /* The evidence has this run's entries. */
    bool cannot_keep;
    char *messages; /* What was said on standard error. */
};

#endif
