/* What one run of `audit` has found. */
#ifndef CLI_AUDIT_INSPECTION_INSPECTION_H
#define CLI_AUDIT_INSPECTION_INSPECTION_H

#include "cli/audit/current_time.h"
#include "cli/audit/verify_report.h"

enum conclusion {
    CONCLUSION_SAME,
    CONCLUSION_FIRST,      /* Nothing differs, and there was no earlier evidence. */
    CONCLUSION_INCOMPLETE, /* Nothing differs, but a node did not answer or was not compared. */
    CONCLUSION_FAILED,     /* The verification did not finish. */
    CONCLUSION_BACKDATED,  /* This and all later values mean that a difference was found. */
    CONCLUSION_LOST,
    CONCLUSION_BEHIND,
    CONCLUSION_CHANGED,
    CONCLUSION_WRONG_LOG,
    CONCLUSION_WRONG_VIEWS,
    CONCLUSIONS
};

/* One school's results, also for the cluster's own entries (school 0). Times are seconds since
 * 1970, or 0 if they are not known. */
struct inspected_school {
    uint64_t school;

    /* These fields are read from the files of earlier runs. */
    uint64_t held, held_epoch;
    int64_t first_s, last_s;    /* The times of the first and last run that saved entries. */
    int64_t accepted_s;         /* When the auditor last accepted a loss of entries. */
    struct witness_time listed; /* Where the last list of changes to signed marks ended. */

    /* These fields are the results of this run. */
    bool is_verified;
    bool has_recoveries;
    enum witness_word word;
    uint64_t entry; /* The position in the school of the first entry that differs or is missing. */
    int64_t seen_s; /* When a run first saved that entry. */
    uint64_t index; /* The log index of the entry that is now at that position. 0: none. */
    struct buffer payload;     /* The bytes of the entry at `index`. */
    struct witness_copy shown; /* The school's current history, without a signed note. */
    bool has_changes;          /* `changes` was computed. It may be empty. */
    struct buffer changes;     /* A line of the page for each change of a signed result. */
};

enum { SHEET_NAME_SIZE = 64 };

/* The checkpoint of a printout. */
struct inspected_sheet {
    char name[SHEET_NAME_SIZE]; /* The name of the file that stores the checkpoint. */
    struct checkpoint checkpoint;
    struct buffer note;
    uint32_t received_day;
    int64_t added_s;
    bool is_new;  /* The printout was given on this run's command line. */
    bool was_cut; /* An earlier run has reported that a recovery dropped some of its entries. */

    bool is_compared;
    enum witness_word word;
    uint64_t shown_size; /* How many entries the printout's school has now. */
    int64_t last_s;      /* The time of the last entry that the checkpoint covers. */
};

struct inspected_node {
    const char *endpoint;
    uint64_t node; /* 0 if the endpoint has not answered. */
};

enum { INSPECTION_NAME_SIZE = 32, INSPECTION_BY_SIZE = 1024 };

/* The suffixes of the files that a run writes. */
#define INSPECTION_PAGE     ".txt"
#define INSPECTION_REPORT   ".verify.txt"
#define INSPECTION_FULL     ".full.txt"
#define INSPECTION_MESSAGES ".messages.txt"

/* The file with a line for each run that has found a difference. */
#define INSPECTION_FINDINGS "found"

struct inspection {
    enum conclusion conclusion;
    int64_t now_s;
    char name[INSPECTION_NAME_SIZE]; /* The common prefix of the run's file names. */
    char by[INSPECTION_BY_SIZE];
    bool hides_names;
    struct buffer earlier; /* The findings of earlier runs: the file INSPECTION_FINDINGS. */
    struct school_names names;
    struct inspected_school *schools;
    size_t school_count, school_room;
    const char *past; /* The `file` field of the evidence that earlier runs have saved. */
    struct inspected_sheet *sheets;
    size_t sheet_count, sheet_room;

    uint8_t cluster[UUID_SIZE]; /* The cluster that the certificate names. */
    uint64_t epoch;             /* The highest epoch that a node has. */
    bool has_other_cluster;     /* The saved evidence is of another cluster. */
    struct current_time current;
    struct buffer reported; /* The backdated entries that earlier runs have reported (dates.h). */
    struct backdated backdated; /* Only the findings that no earlier run has reported. */

    struct inspected_node endpoints[ENDPOINTS_MAX];
    size_t endpoint_count, silent_count;
    struct heard_nodes heard;
    struct context answering; /* A context with only the endpoints that have answered. */

    bool is_of_whole_log; /* If false, each school was verified separately. */
    bool has_compared;    /* The nodes' data was compared. If false, `comparison` is empty. */
    struct comparison_outcome comparison;
    struct wrong_record wrong;
    bool has_other_evidence;
    enum witness_word other_word; /* The most serious result of the evidence of --against. */

    bool is_kept; /* The hashes of this run's entries were saved for later runs. */
    bool cannot_keep;
    bool has_messages; /* Something was printed on standard error. */
};

#endif
