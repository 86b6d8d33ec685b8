/* What somebody has kept of the journal's past, to compare the journal with: reports of `verify`,
 * checkpoints, receipts, archives and the directories of witnesses.
 *
 * Threads: one. */
#ifndef CLI_AUDIT_EVIDENCE_H
#define CLI_AUDIT_EVIDENCE_H

#include "proto/proof/comparison.h"
#include "proto/proof/receipt.h"
#include "proto/proof/witness_times.h"

enum { EVIDENCE_FILE_MAX = 16 << 20, EVIDENCE_PIECES_MAX = 4096 };

enum evidence_kind {
    EVIDENCE_REPORT,     /* The digest of the whole log. */
    EVIDENCE_CHECKPOINT, /* The root of one school. */
    EVIDENCE_RECEIPT,    /* One entry's leaf. The receipt's checkpoint is listed separately. */
    EVIDENCE_LEAVES,     /* All leaves of one school, from a witness or an archive. */
};

struct evidence_report {
    uint64_t records;
    uint64_t recoveries;
    int64_t made_s; /* The report's time since 1970 UTC. 0: it and `recoveries` are unknown. */
    uint8_t digest[SHA256_SIZE];
    /* The schools' checkpoints at the report's last record. They also prove entries with erased
     * texts. Reports up to release 0.2.0 have none. */
    struct buffer checkpoints;
};

/* In the text of a report, the checkpoints follow this word and their count. */
#define EVIDENCE_CHECKPOINTS_WORD "(checkpoints:"

struct evidence_checkpoints {
    const struct checkpoint *at;
    size_t count;
};
static inline struct evidence_checkpoints evidence_checkpoints(const struct buffer *list)
{
    return (struct evidence_checkpoints){
        (const void *)list->bytes, list->size / sizeof(struct checkpoint)};
}

struct evidence {
    enum evidence_kind kind;
    const char *file;             /* The path as given on the command line. */
    struct checkpoint checkpoint; /* A report sets only the cluster here. */
    struct buffer note;           /* The checkpoint with its signatures. It may have none. */
    struct evidence_report report;

    uint64_t school_index; /* A receipt only: its entry's position in the school, and leaf_data. */
    uint8_t leaf_data[TREE_LEAF_DATA_SIZE];

    struct buffer leaves;
    struct buffer recoveries; /* The school's recoveries, as an array of struct proof_recovery. */
    bool knows_recoveries;    /* Only a witness knows the recoveries. */
    struct buffer times;      /* An array of struct witness_time. A report has none. */
    uint32_t received_day;    /* The day on which a printout left the school. 0: not a printout. */
};

/* Whether the piece is a printout given to `audit` by --sheet, now or at an earlier run. */
static inline bool evidence_is_sheet(const struct evidence *piece)
{
    return piece->received_day != 0;
}

/* Initialize this with zeros. */
struct evidence_list {
    struct evidence *pieces;
    size_t count;
    size_t room;
};

/* Adds the evidence in a file or a directory; "-" is the standard input. `path` must outlive the
 * list. Fails, with the reason in err, if there is no evidence or if a piece is damaged. */
int evidence_read(struct evidence_list *list, const char *path, struct error *err);

/* Like evidence_read(), for the contents of a file. */
int evidence_parse(
    struct evidence_list *list, const char *name, struct bytes file, struct error *err);

/* Whether a report may quote this text. It may if no part of the text can be mistaken for evidence,
 * or for damaged evidence. */
bool evidence_may_quote(const char *text);

/* Moves the piece into the list. If that fails, the piece is freed. */
int evidence_add(struct evidence_list *list, struct evidence *piece, struct error *err);

/* Adds the history of one school, which may be empty, from a directory in the witness format. Takes
 * ownership of kept->held. last_s is one more time at which that history was seen, or 0. */
int evidence_add_held(struct evidence_list *list, const char *directory,
    struct witness_school *kept, int64_t last_s, struct error *err);

/* `audit` uses this name to sign the checkpoints that it has computed itself. */
#define EVIDENCE_AUDIT_SIGNER "zhurnalctl-audit"
bool evidence_is_of_audit(const struct evidence *piece);

void evidence_free(struct evidence_list *list);

/* ---- recoveries of a school ---- */

/* Wraps an array of struct proof_recovery, which it borrows, as a history without leaves. */
struct proof_history evidence_history(const struct buffer *recoveries);

/* Returns the epoch in which a log began, for a caller that has only an answer of GetProof. */
uint64_t evidence_first_epoch(const struct proof_history *shown, const struct checkpoint *present);

/* Returns how many of the school's first entries were not touched by any recovery since the piece
 * was made, or COMPARISON_NO_LIMIT. The piece must not be a report. */
uint64_t evidence_limit(
    const struct evidence *piece, const struct proof_history *shown, uint64_t first_epoch);
/* Like evidence_limit(), for a history that was seen in `epoch`. */
uint64_t evidence_limit_since(
    uint64_t epoch, const struct proof_history *shown, uint64_t first_epoch);

#endif
