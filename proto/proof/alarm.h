/* What a witness signs instead of a checkpoint, when a history is not the one that it holds:
 *
 *     zhurnal/alarm/v1
 *     word changed
 *     entry 17
 *     differing 1
 *     held 120
 *     seen 1790000000
 *     raised 1790086400
 *     <the three lines of the checkpoint that the witness was shown>
 *
 * It is the text of a signed note, and is signed like a cosignature. Its second line is no number,
 * so nobody can take it for a checkpoint. A witness signs it anew at each check. An alarm is in
 * force unless the same witness has made a cosignature with a later time.
 *
 * Times are seconds since 1970. Pure; any thread. */
#ifndef PROTO_PROOF_ALARM_H
#define PROTO_PROOF_ALARM_H

#include "proto/proof/checkpoint.h"
#include "proto/proof/comparison.h"

enum { ALARM_TEXT_SIZE = 192 + CHECKPOINT_TEXT_SIZE };

struct witness_alarm {
    enum witness_word word;  /* The result of the comparison. It is never WITNESS_SAME. */
    uint64_t entry;          /* The school_index of the first entry that differs or is missing. */
    uint64_t differing;      /* How many of the stored entries differ or are missing. */
    uint64_t held;           /* How many entries the witness had stored. */
    int64_t seen;            /* When the witness first saw the entry with the number `entry`. */
    int64_t raised;          /* When the witness raised the alarm. */
    struct checkpoint shown; /* The node's checkpoint. It names the cluster and the school. */
};

/* Writes the text of the alarm, in the form shown above. Returns out. */
char *alarm_text(const struct witness_alarm *alarm, char out[ALARM_TEXT_SIZE]);
/* The reverse of alarm_text(). It accepts only what that function writes. */
bool alarm_parse_text(struct bytes text, struct witness_alarm *alarm);

/* Writes the signed note to `note`, which must be empty. STATUS_OK or STATUS_NO_MEMORY. */
int alarm_sign(const struct witness_alarm *alarm, const struct note_signer *witness, int64_t time,
    struct buffer *note);
/* Reads a signed note. *time gets the time of the signature. STATUS_INVALID: it is no alarm.
 * STATUS_NOT_FOUND: this witness has not signed it. STATUS_CORRUPT: the signature is wrong. */
int alarm_open(struct bytes note, const struct note_key *witness, struct witness_alarm *alarm,
    int64_t *time, struct error *err);

#endif
